"""Holds what Samsa shows against the truth while a seeded run damages a cluster. See README.md."""
import argparse
import collections
import concurrent.futures
import itertools
import json
import os
import pathlib
import random
import signal
import subprocess
import sys
import tempfile
import threading
import time

import judge
import observer
from world import ABANDONED, PROCESSES, STUCK, World, steps

RULES = ["--only", ",".join(judge.CLUSTER_ALERTS), "--lag", f"app-billing={judge.LAG_LIMIT}",
         "--lag", f"*={judge.LAG_LIMIT}", "--lag", f"app-*={judge.TIME_LIMIT_SECONDS}s"]
STATES_IN_A_ROW = 3
ONCE_EVERY_STEPS = 7
# A verdict waits up to 150 s for a group that was never seen committing, and up to 300 s for any other.
FIRST_VERDICT_SECONDS, LAST_VERDICT_SECONDS = 175, 320


class Unsettled(Exception):
    pass


class Watch:
    """One `samsa watch` that stays connected through all steps."""

    def __init__(self, command):
        self.process = subprocess.Popen([*command, "--stalled", "*", "--stopped", "*", "--for", "0", "--state",
                                         "--state-interval", "1s"], stdout=subprocess.PIPE, text=True)
        self.changed = threading.Condition()
        self.latest = None  # the newest state, and the alerts that fire according to the events before it
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        firing: dict[tuple, set] = {}  # the subjects whose last event was "firing", by alert
        for line in map(json.loads, self.process.stdout):
            if line["status"] != "state":
                subjects = firing.setdefault((line["alert"], line.get("group"), line.get("pattern")), set())
                subject = line.get("problem", {}).get("subject")
                (subjects.add if line["status"] == "firing" else subjects.discard)(subject)
                continue
            with self.changed:
                self.latest = line, {key for key, subjects in firing.items() if subjects}
                self.changed.notify_all()

    def next_state(self, patience):
        deadline = time.monotonic() + patience
        with self.changed:
            while not self.changed.wait(2):
                if self.process.poll() is not None or time.monotonic() > deadline:
                    raise Unsettled(f"samsa watch prints no state; its exit code is {self.process.poll()}")
            return self.latest

    def close(self):
        self.process.terminate()
        return self.process.wait(60)


class Run:
    def __init__(self, world, watch_program, seed):
        self.world, self.seed = world, seed
        properties = pathlib.Path(os.environ["SAMSA_HOME"], f"alice-{seed}.properties")
        properties.write_text("".join(f"{key}={value}\n" for key, value in world.login("alice").items()))
        self.command = [watch_program, "watch", "--config", properties, *RULES]
        self.watch = None
        self.waiting = {}  # group -> its commits, and since when they have not moved although messages wait
        self.last_fault = None  # what the current step has waited for
        self.counts = collections.Counter()

    def overdue(self, backlogs):
        now = time.monotonic()
        for group, backlog in backlogs.items():
            if backlog and backlog.least == 0:
                self.waiting.pop(group, None)
            elif backlog and self.waiting.get(group, [None])[0] != backlog.commits:
                self.waiting[group] = backlog.commits, now
        return {group for group, (_, since) in self.waiting.items() if backlogs[group] and
                now - since > (FIRST_VERDICT_SECONDS if group in (STUCK, ABANDONED) else LAST_VERDICT_SECONDS)}

    def settle(self, look):
        """Measures the truth until `look` finds no fault in Samsa's view of it, or the deadline passes."""
        deadline = time.monotonic() + self.world.patience
        of_cluster = True
        for attempt in itertools.count():
            # A slow machine needs longer to tell a dead partition from a slow one.
            timeout = min(2 + attempt, 10) if self.world.down else 10
            if of_cluster or attempt % 4 == 0:  # Each write changes the lag, so it is repeated only when needed.
                refused = observer.measure(observer.refused_writes, self.world, timeout)
            backlogs = observer.measure(observer.backlogs, self.world, timeout)
            state, of_cluster, of_groups = look(refused, backlogs)
            if not of_cluster and not of_groups:
                self.counts[f"health {state['health']}"] += 1
                self.counts.update(f"lag {group['lag']['certainty']}" for group in state["groups"])
                return
            self.last_fault = (of_cluster + of_groups)[0]
            if time.monotonic() > deadline:
                raise Unsettled("\n".join([*of_cluster, *of_groups, f"down: {self.world.down}",
                                           f"withdrawn: {self.world.withdrawn}", f"backlogs: {backlogs}",
                                           json.dumps(state)]))

    def look_at_watch(self, refused, backlogs, more_faults=lambda state: []):
        overdue = self.overdue(backlogs)
        clean = 0
        for seen in itertools.count(1):
            state, events = self.watch.next_state(self.world.patience)
            of_cluster = list(judge.cluster_faults(state, self.world, refused))
            of_groups = [*judge.group_faults(state, self.world, backlogs, overdue),
                         *judge.notification_faults(state, events), *more_faults(state)]
            clean = 0 if of_cluster or of_groups else clean + 1
            if clean == STATES_IN_A_ROW or clean == 0 and seen >= 4:
                return state, of_cluster, of_groups

    def look_once(self, refused, backlogs):
        done = subprocess.run([*self.command, "--once", "--state"], stdout=subprocess.PIPE, text=True, timeout=120)
        state = json.loads(done.stdout.splitlines()[-1])
        if done.returncode != (0 if all(each["status"] == "ok" for each in state["alerts"]) else 3):
            raise Unsettled(f"samsa watch --once ended with {done.returncode}:\n{done.stdout}")
        return (state, list(judge.cluster_faults(state, self.world, refused)),
                list(judge.group_faults(state, self.world, backlogs, set())))

    def look_at_verdicts(self, refused, backlogs):
        return self.look_at_watch(refused, backlogs, lambda state: [
            *judge.expect(state, ["firing"], f"{STUCK} never commits", "stalled", STUCK, "*"),
            *judge.expect(state, ["firing"], f"{ABANDONED} has no member", "stopped", ABANDONED, "*")])

    def repair_all(self):
        self.world.repair(sorted(self.world.down))
        if self.world.withdrawn:
            self.world.grant()

    def step(self, number, text, action, *looks):
        began, self.last_fault = time.monotonic(), None
        try:
            action()
            for look in looks:
                self.settle(look)
        except Exception as error:
            print(f"seed {self.seed} step {number}: {text}: FAILED\n{error}", flush=True)
            raise
        waited = f"; until then, {self.last_fault}" if self.last_fault else ""
        print(f"seed {self.seed} step {number}: {text} ({time.monotonic() - began:.0f} s{waited})", flush=True)

    def run(self, count):
        try:
            self.world.populate()
            self.watch = Watch(self.command)
            self.step(0, "start", lambda: None, self.look_at_watch)
            for number, (text, action) in zip(range(1, count + 1), steps(self.world, random.Random(self.seed)),
                                              strict=False):
                once = [self.look_once] if number % ONCE_EVERY_STEPS == 0 else []
                self.step(number, text + ", then --once" * len(once), action, self.look_at_watch, *once)
            self.step("last", "repair everything", self.repair_all, self.look_once, self.look_at_verdicts)
        finally:
            code = self.watch.close() if self.watch else 0
            for group in list(self.world.consumers):
                self.world.stop(group)
        if code != 0:
            raise Unsettled(f"samsa watch ended with {code}")
        return self.counts


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("samsa", help="the samsa program")
    parser.add_argument("--steps", type=int, default=20, help="steps per seed")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1], help="each runs on its own cluster, side by side")
    parser.add_argument("--kafka-home", help="run Apache Kafka from this directory instead of Samsa's engine")
    parser.add_argument("--patience", type=int, default=200, help="seconds that a step may take to settle")
    parser.add_argument("--port", type=int, help="the first cluster's port; each further one starts 20 higher")
    parser.add_argument("--watch-with", help="another samsa program to run `samsa watch` with")
    arguments = parser.parse_args()
    settings = ["auto.create.topics.enable=false", "offsets.topic.num.partitions=3",
                "transaction.state.log.num.partitions=1", "group.min.session.timeout.ms=1000",
                f"broker.session.timeout.ms={6000 if arguments.kafka_home else 3000}"]
    options = [word for setting in settings for word in ("--set", setting)]
    if arguments.kafka_home:
        options += ["--engine", "apache", "--kafka-home", arguments.kafka_home]
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the clusters are stopped after a timeout, too
    PROCESSES.set_forkserver_preload(["confluent_kafka.admin", "confluent_kafka"])
    with tempfile.TemporaryDirectory(prefix="samsa-truth-") as home:
        os.environ["SAMSA_HOME"] = home
        pool = concurrent.futures.ThreadPoolExecutor(len(arguments.seeds))
        runs = {}
        try:
            # Clusters start one by one, so that each finds ports that are free.
            for index, seed in enumerate(arguments.seeds):
                port = ["--port", arguments.port + 20 * index] if arguments.port else []
                world = World(arguments.samsa, f"truth-{seed}", options + port, arguments.patience)
                runs[seed] = pool.submit(Run(world, arguments.watch_with or arguments.samsa, seed).run, arguments.steps)
            pool.shutdown()
        finally:
            subprocess.run([arguments.samsa, "cluster", "down", "--all"], stdout=subprocess.DEVNULL)
    for seed, run in runs.items():
        if error := run.exception():
            print(f"seed {seed} failed: {type(error).__name__}: {str(error).partition(chr(10))[0]}")
        else:
            print(f"seed {seed} passed {arguments.steps} steps; it saw {dict(sorted(run.result().items()))}")
    return 1 if any(run.exception() for run in runs.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
