"""A Samsa that has never seen the cluster must tell afterwards what a second one has watched, to within one commit.

    SAMSA=build/release/bin/samsa KAFKA_HOME=... python tests/compatibility/workbench/past/check.py --engine apache

A classic group, a KIP-848 group and a group that commits in transactions each go through a deployment, a reset and a
stall, during which they are diagnosed. A login that may not read __consumer_offsets must learn only what was written.
It takes about four minutes.
"""
import argparse
import collections
import concurrent.futures
import datetime
import json
import os
import pathlib
import sys
import tempfile
import threading
import time
import traceback

import members
from members import COMMIT_SECONDS, MESSAGES_PER_SECOND, PARTITIONS, TOPIC

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import attempt, check, samsa, wait

ONE_COMMIT = COMMIT_SECONDS * MESSAGES_PER_SECOND
CALM_SECONDS = 35  # Samsa takes changes within 30 s of each other for one.
STALL_SECONDS = 70  # It calls no silence of less than 52 s a stall.
DIAGNOSIS_SECONDS_MAX = 30  # Without the past, it would watch for at least 55 s.
RESET_BY = 100
Sighting = collections.namedtuple("Sighting", "began ended lag committed")


def seconds_of(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def text_of(seconds):
    return datetime.datetime.fromtimestamp(seconds, datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


class World:
    """A secure cluster of one broker, with the logins "admin" and "narrow"."""

    def __init__(self, options, folder):
        self.folder = folder
        up = ["cluster", "up", options.name, "--json", "--secure", "--brokers", 1,
              "--set", "offsets.topic.num.partitions=2", "--set", "transaction.state.log.num.partitions=1"]
        if options.engine == "apache":
            up += ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]]
        cluster = json.loads(samsa(*up, *(["--port", options.port] if options.port else [])))
        password = next(user["password"] for user in cluster["users"] if user["name"] == "admin")
        self.settings = {"bootstrap.servers": cluster["bootstrapServers"], "security.protocol": "SASL_SSL",
                         "ssl.ca.location": cluster["caFile"], "sasl.mechanism": "SCRAM-SHA-512",
                         "sasl.username": "admin", "sasl.password": password}
        logins = {"admin": {}, "narrow": {"sasl.username": "narrow", "sasl.password": "narrow-password"}}
        for name, own in logins.items():
            (folder / name).write_text("".join(f"{key}={value}\n" for key, value in (self.settings | own).items()))
        (folder / "password").write_text("narrow-password")
        self.ask("topic", "create", TOPIC, "--partitions", PARTITIONS, "--yes")
        self.ask("user", "set", "narrow", "--password-file", folder / "password", "--yes")
        self.ask("acl", "add", "narrow", "--topic", TOPIC, "--group", "classic", "--operation", "Read", "--yes")

    def ask(self, *words, login="admin", profile=None):
        """Without a profile, it runs a Samsa that has never run before."""
        home = profile or tempfile.mkdtemp(dir=self.folder)
        names = ("SAMSA_HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME", "XDG_STATE_HOME")
        return json.loads(samsa(*words, "-F", self.folder / login, "--json", env=dict.fromkeys(names, str(home))))


class Story:
    """What happens to one group, and what the second Samsa sees. Each moment is its earliest and its latest time."""

    def __init__(self, world, name):
        self.world, self.name = world, name
        self.group = members.Group(world.settings | {"log_level": 0}, name)
        self.moments = {"members-changed": [], "offsets-reset": [], "stalled": []}
        self.watched = []
        self.diagnosis = {}
        self.has_ended = threading.Event()

    def watch(self):
        while not self.has_ended.wait(2):
            began = time.time()
            answer = self.world.ask("group", "describe", self.name, profile=self.world.folder / f"watcher-{self.name}")
            if all(row["committed"] is not None for row in answer["partitions"]) and answer["partitions"]:
                end, committed = (sum(row[key] for row in answer["partitions"]) for key in ("end", "committed"))
                self.watched.append(Sighting(began, time.time(), end - committed, committed))

    def reset(self):
        began = time.time()
        self.world.ask("group", "reset", self.name, "--shift-by", -RESET_BY, "--yes")
        self.moments["offsets-reset"].append((began, time.time()))
        return True

    def play(self):
        began = time.time()
        self.group.deploy("v1")
        self.moments["members-changed"].append((began, time.time()))
        watcher = members.start(self.watch)
        time.sleep(CALM_SECONDS)

        began = time.time()
        self.group.deploy("v2")
        self.moments["members-changed"].append((began, time.time()))
        time.sleep(CALM_SECONDS)

        began = time.time()
        self.group.stop()
        wait("the group is reset", self.reset, pause=1, ignoring=AssertionError)
        time.sleep(2 * COMMIT_SECONDS)
        self.group.deploy("v3")
        self.moments["members-changed"].append((began, time.time()))
        time.sleep(20)

        self.group.is_stalled = True
        time.sleep(STALL_SECONDS)
        self.moments["stalled"].append((self.group.committed_at, self.group.committed_at))
        self.diagnosis = self.world.ask("group", "diagnose", self.name)["diagnosis"]
        self.group.is_stalled = False
        time.sleep(10)
        self.has_ended.set()
        watcher.join()


def is_near(text, moment):
    return moment[0] - COMMIT_SECONDS - 1 <= seconds_of(text) <= moment[1] + COMMIT_SECONDS + 1


def check_written(title, points, traffic):
    """The newest messages may still be on their way."""
    counted = points[:-10]
    first, end = seconds_of(counted[0]["time"]), seconds_of(points[len(counted)]["time"])
    found, sent = sum(point["written"] or 0 for point in counted), sum(first <= each < end for each in traffic.times)
    check(f"{title}: all {sent} messages are counted",
          found == sent and all(p["written"] is not None for p in counted), found)


def check_timeline(story, period, traffic):
    answer = story.world.ask("group", "timeline", story.name, *period)
    points, events = answer["points"], answer["events"]
    lags = [(seconds_of(point["time"]), point["lag"]) for point in points]
    worst = 0
    for began, ended, lag, _ in story.watched:
        around = [found for moment, found in lags if began - 1 <= moment <= ended + 1]
        if not around or None in around:
            check(f"{story.name}: the lag at {text_of(began)} is known", False, (around, answer["notes"]))
        worst = max(worst, min(around) - lag, lag - max(around))
    peak = max(each.lag for each in story.watched)
    check(f"{story.name}: {len(story.watched)} watched lags up to {peak} differ by at most {worst}",
          worst <= ONE_COMMIT and peak > 10 * ONE_COMMIT)
    check_written(story.name, points, traffic)
    for kind, moments in story.moments.items():
        found = [event for event in events if event["kind"] == kind]
        # Under load, the members of one change may come so far apart that Samsa shows two.
        is_complete = all(any(is_near(event["time"], moment) for event in found) for moment in moments)
        is_true = all(any(is_near(event["time"], moment) for moment in moments) for event in found)
        check(f"{story.name}: {kind} happened {len(moments)} time(s), at the right times", is_complete and is_true,
              ([[text_of(each) for each in moment] for moment in moments], events))
    check(f"{story.name}: the stall has ended, and there is no other event",
          all(event["kind"] in story.moments and event["until"] for event in events), events)
    first, last = story.watched[0], story.watched[-1]
    between = [point for point in points if first.ended <= seconds_of(point["time"]) < last.began - 1]
    read = sum(point["read"] or 0 for point in between)
    expected = last.committed - first.committed + RESET_BY * PARTITIONS
    edges = first.ended - first.began + last.ended - last.began + 3
    check(f"{story.name}: {read} of {expected} messages were read",
          abs(expected - read) <= 2 * ONE_COMMIT + edges * MESSAGES_PER_SECOND)


def check_diagnosis(story):
    found = story.diagnosis
    check(f"{story.name}: after {found['watchedMs'] / 1000:.0f} s, the diagnosis is '{found['headline']}'",
          found["cause"] == "stuck" and found["watchedMs"] <= DIAGNOSIS_SECONDS_MAX * 1000
          and is_near(found["since"], story.moments["stalled"][-1]), (story.moments["stalled"], found))


def check_narrow_login(world, period, traffic):
    answer = world.ask("group", "timeline", "classic", *period, login="narrow")
    check_written("without the right", answer["points"], traffic)
    check("without the right: lag and read are null, and the reason is given",
          all(point["lag"] is None and point["read"] is None and "not allowed to read __consumer" in point["reason"]
              for point in answer["points"]), answer)
    check("without the right: the answer begins with the present lag",
          answer.get("now", {}).get("lag", {}).get("value") is not None, answer.get("now"))


def check_all(options, folder):
    world = World(options, folder)
    began = int(time.time()) - 10
    traffic = members.Traffic(world.settings | {"log_level": 0})
    names = ["classic", "transactions"] + ([] if options.no_kip_848 else ["kip-848"])
    stories = [Story(world, name) for name in names]
    with concurrent.futures.ThreadPoolExecutor(len(stories)) as pool:
        list(pool.map(Story.play, stories))
    check("no client has died", not members.failures, members.failures)
    period = ["--from", text_of(began), "--step", "1s"]
    for story in stories:
        check_diagnosis(story)
        check_timeline(story, period, traffic)
    check_narrow_login(world, period, traffic)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--no-kip-848", action="store_true", help="for Kafka before 4.0")
    parser.add_argument("--port", type=int, help="the first of 20 free ports (default: any)")
    options = parser.parse_args()
    options.name = "past-" + options.engine
    try:
        with tempfile.TemporaryDirectory() as folder:
            check_all(options, pathlib.Path(folder))
        return True
    except SystemExit:
        return False
    except Exception:
        traceback.print_exc()
        return False
    finally:
        attempt(os.environ["SAMSA"], "cluster", "down", options.name)


if __name__ == "__main__":
    os._exit(0 if main() else 1)  # Consumers would wait for the stopped cluster to let them leave.
