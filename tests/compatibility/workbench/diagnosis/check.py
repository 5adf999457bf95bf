"""Plants each cause of lag with real clients, side by side, and expects `samsa group diagnose` to name it.

    SAMSA=build/release/bin/samsa KAFKA_HOME=... python tests/compatibility/workbench/diagnosis/check.py [CASE...]

It takes about four minutes. --record tests/models/diagnosis/histories renews the histories of the quick tests.
"""
import argparse
import concurrent.futures
import contextlib
import json
import os
import pathlib
import subprocess
import sys
import threading
import time

import clients
from cases import CASES
from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

SCENE_SECONDS = 30


class World:
    """A cluster of three brokers, of which the third is down. Topics have one replica."""

    def __init__(self, options):
        self.name = "diagnosis-" + options.engine
        up = ["cluster", "up", self.name, "--json", "--brokers", "3", "--set", "offsets.topic.num.partitions=3",
              "--set", "transaction.state.log.num.partitions=3", "--set", "log.cleaner.backoff.ms=2000"]
        if options.engine == "apache":
            up += ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"],
                   "--set", "broker.session.timeout.ms=18000", "--set", "broker.heartbeat.interval.ms=2000"]
        if options.port:
            up += ["--port", str(options.port)]
        self.servers = ",".join(json.loads(self.samsa(*up))["bootstrapServers"].split(",")[:2])
        self.settings = {"bootstrap.servers": self.servers, "log_level": 0}
        self.admin = AdminClient(self.settings)
        self.traffic = None

    @staticmethod
    def samsa(*arguments):
        done = subprocess.run([os.environ["SAMSA"], *arguments], capture_output=True, text=True, timeout=600)
        if done.returncode != 0:
            raise RuntimeError(f"samsa {' '.join(arguments)} ended with {done.returncode}: {done.stdout}{done.stderr}")
        return done.stdout

    def create(self, name, partitions, settings=None):
        replicas = [[3 if (name, number) == ("unavailable", 1) else 1] for number in range(partitions)]
        topic = NewTopic(name, partitions, replica_assignment=replicas, config=settings or {})
        self.admin.create_topics([topic])[name].result()

    def lose_third_broker(self):
        """Kafka creates its internal topics only while it has three brokers."""
        self.create("first", 1)
        consumer = Consumer(self.settings | {"group.id": "first"})
        with contextlib.suppress(KafkaException):  # The coordinator may still be loading, but its topic exists then.
            consumer.committed([TopicPartition("first", 0)], 120)
        consumer.close()
        Producer(self.settings | {"transactional.id": "first"}).init_transactions(120)
        self.samsa("cluster", "kill", self.name, "3")
        deadline = time.monotonic() + 180
        while 3 in self.admin.list_topics(timeout=60).brokers:
            assert time.monotonic() < deadline, "the cluster still lists broker 3"
            time.sleep(1)
        self.traffic = clients.Traffic(self.settings)
        # A cold JVM would spend the scene on loading its coordinators.
        self.traffic.send("first", 0)
        for name in ("first", "second", "third", "fourth"):
            consumer = Consumer(self.settings | {"group.id": name, "auto.offset.reset": "earliest"})
            consumer.subscribe(["first"])
            assert consumer.poll(120), "the cluster serves no group"
            consumer.close()


def play(world, case, ready, watching):
    scene = case.play(world, case.name)
    next(scene)
    ready.set()
    watching.wait()
    next(scene, None)


def faults_of(case, answer):
    found = answer["diagnosis"]
    if found["cause"] not in case.causes:
        yield f"the cause is {found['cause']}, and not {' or '.join(case.causes)}"
    yield from (f"it also names {cause}" for cause in found["causes"][1:] if cause not in case.also)
    yield from (f"it lacks '{text}'" for text in case.shows if text not in json.dumps(answer))
    for row in answer["partitions"]:
        if row["cause"] not in ("none", "harmless", "unknown", *found["causes"]):
            yield f"partition {row['partition']} contradicts the headline"


def check(world, cases, record):
    for case in cases:
        world.create(case.name, case.partitions, case.topic_settings)
    world.lose_third_broker()
    for case in cases:
        world.traffic.producer.partitions_for(case.name)
    watching, ready = threading.Event(), {case.name: threading.Event() for case in cases}
    for case in cases:
        clients.start(play, world, case, ready[case.name], watching)
    time.sleep(SCENE_SECONDS)
    assert all(each.wait(120) for each in ready.values()), clients.failures
    watching.set()

    def diagnose(case):
        text = world.samsa("group", "diagnose", case.name, "--watch", f"{case.seconds}s", "--history", "--json",
                           "-b", world.servers)
        world.traffic.rates.pop(case.name, None)
        return json.loads(text)

    failed = 0
    with concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
        for case, answer in zip(cases, pool.map(diagnose, cases), strict=True):
            history = answer.pop("history")
            faults = list(faults_of(case, answer))
            failed += bool(faults)
            found = answer["diagnosis"]
            print(f"{'FAIL' if faults else 'PASS'} {case.name}: {found['summary']} {found['evidence'] or ''}", flush=True)
            if faults:
                print(f"    {case.play.__doc__} But {'; '.join(faults)}.\n    {json.dumps(answer)}")
            if record:
                kept = {"planted": case.play.__doc__, "causes": case.causes, "also": case.also, "history": history}
                (record / f"{case.name}.json").write_text(json.dumps(kept, separators=(",", ":")) + "\n")
    for failure in clients.failures:
        print("FAIL a client died:", failure)
    return failed == 0 and not clients.failures


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=", ".join(case.name for case in CASES))
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--port", type=int, help="the first of 20 free ports (default: any)")
    parser.add_argument("--record", type=pathlib.Path, metavar="FOLDER", help="write each history into this folder")
    options = parser.parse_args()
    if unknown := set(options.cases) - {case.name for case in CASES}:
        parser.error("there is no case " + ", ".join(sorted(unknown)))
    try:
        return check(World(options), [case for case in CASES if case.name in (options.cases or [case.name])],
                     options.record)
    finally:
        clients.stop.set()
        subprocess.run([os.environ["SAMSA"], "cluster", "down", "diagnosis-" + options.engine], capture_output=True)


if __name__ == "__main__":
    passed = main()
    sys.stdout.flush()
    os._exit(0 if passed else 1)  # Consumers would wait for the stopped cluster to let them leave.
