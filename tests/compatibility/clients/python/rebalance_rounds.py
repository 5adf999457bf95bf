"""Kills and pauses a group's coordinator while members of the consumer protocol (KIP-848) come and go. No partition may
have two owners, every partition must get one, and no acknowledged commit may be lost.

    rebalance_rounds.py SAMSA [--rounds N] [--seed N] [--mixed] [--port N]

Creates a local cluster in a temporary SAMSA_HOME. With --mixed, half of the members are classic, so the group migrates."""
import argparse
import collections
import json
import os
import random
import subprocess
import sys
import tempfile
import threading
import time

from confluent_kafka import Consumer, KafkaException, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

NAME = "rebalances"  # of the cluster, the topic and the group
PARTITIONS = 12

lock = threading.Lock()  # guards the next four
owners = {}
acknowledged = collections.Counter()  # partition -> offset
counts = collections.Counter()
violations = []


class Member(threading.Thread):
    """Counts up the committed offsets of its partitions, so that a lost commit shows as a step back."""

    def __init__(self, config, protocol):
        super().__init__(daemon=True)
        self.leaving = threading.Event()
        self.config = config | {"group.id": NAME, "group.protocol": protocol, "enable.auto.commit": False}
        # FindCoordinator waits behind a fetch. If that takes longer than retry.backoff.ms, librdkafka fails the retried
        # commit itself and looks for the coordinator again, which can go on until the member's session has expired.
        self.config["fetch.wait.max.ms"] = 20
        if protocol == "classic":
            self.config |= {"heartbeat.interval.ms": 200, "session.timeout.ms": 15000}
        self.start()

    def assigned(self, _, partitions):
        with lock:
            for each in partitions:
                counts["assignments"] += 1
                if owners.setdefault(each.partition, self) is not self:
                    violations.append(f"partition {each.partition} has two owners")

    def revoked(self, _, partitions):
        with lock:
            for each in partitions:
                if owners.get(each.partition) is self:
                    del owners[each.partition]

    def commit(self, consumer):
        with lock:
            mine = {partition: acknowledged[partition] for partition, owner in owners.items() if owner is self}
        if not mine:
            return
        stored = consumer.committed([TopicPartition(NAME, partition) for partition in mine], timeout=5)
        with lock:
            violations.extend(f"partition {each.partition} went back from {mine[each.partition]} to {each.offset}"
                              for each in stored if not each.error and max(each.offset, 0) < mine[each.partition])
        offsets = [TopicPartition(NAME, partition, offset + 1) for partition, offset in mine.items()]
        for each in consumer.commit(offsets=offsets, asynchronous=False):
            if not each.error:
                with lock:
                    acknowledged[each.partition] = each.offset
                    counts["commits"] += 1

    def run(self):
        consumer = Consumer(self.config)
        consumer.subscribe([NAME], on_assign=self.assigned, on_revoke=self.revoked, on_lost=self.revoked)
        while not self.leaving.is_set():
            consumer.poll(0.05)
            try:
                self.commit(consumer)
            except KafkaException:
                pass  # not acknowledged; the next commit repeats it
        consumer.close()


def wait_for(what, look):
    deadline = time.monotonic() + 180
    while not violations and time.monotonic() < deadline:
        try:
            if seen := look():
                return seen
        except KafkaException:
            pass
        time.sleep(0.05)
    sys.exit("FAIL " + ("; ".join(violations) or f"timed out waiting for {what}"))


def balanced(members):
    with lock:
        shares = [list(owners.values()).count(member) for member in members]
    return sum(shares) == PARTITIONS and max(shares) - min(shares) <= 1


def describe(config):
    admin = AdminClient(config)  # a new one, with no cached coordinator
    return admin.describe_consumer_groups([NAME])[NAME].result()


def play(options, cluster):
    dice = random.Random(options.seed)
    timings = {"heartbeat.interval.ms": 200, "session.timeout.ms": 15000, "assignment.interval.ms": 0}
    settings = [f"--set=group.consumer.{bound}{key}={ms}" for key, ms in timings.items() for bound in ("", "min.")]
    if options.port:
        settings.append(f"--port={options.port}")
    config = {"bootstrap.servers": json.loads(cluster("up", "--json", *settings))["bootstrapServers"], "log_level": 0,
              "socket.timeout.ms": 3000, "reconnect.backoff.max.ms": 500}
    admin = AdminClient(config)
    admin.create_topics([NewTopic(NAME, PARTITIONS, 3)], request_timeout=60)[NAME].result()
    protocols = ["consumer", "classic"] if options.mixed else ["consumer"]
    members = [Member(config, dice.choice(protocols)) for _ in range(2)]
    everyone = set(members)
    wait_for("the first assignment", lambda: balanced(members))
    for number in range(1, options.rounds + 1):
        group = wait_for("the group", lambda: describe(config))
        broker = str(group.coordinator.id)
        dice.shuffle(members)
        for _ in range(dice.randrange(len(members))):
            members.pop().leaving.set()
        members.append(Member(config, dice.choice(protocols)))
        everyone.update(members)
        time.sleep(dice.uniform(0, 0.5))  # picks the moment within the rebalance
        fault, repair = dice.choice([("kill", "restart"), ("pause", "resume")])
        cluster(fault, broker)
        time.sleep(dice.uniform(0, 3))  # some pauses end before the broker is fenced
        cluster(repair, broker)
        wait_for("a balanced assignment", lambda: balanced(members))
        print(f"ok   round {number}: {fault} the coordinator of a {group.type.name.lower()} group", flush=True)
    for member in everyone:
        member.leaving.set()
    wait_for("the members to leave", lambda: not any(member.is_alive() for member in everyone))
    reader = Consumer(config | {"group.id": NAME})  # librdkafka's admin call can crash after the coordinator has moved
    partitions = [TopicPartition(NAME, partition) for partition in range(PARTITIONS)]
    stored = wait_for("the offsets", lambda: reader.committed(partitions, timeout=10))
    reader.close()
    if lost := acknowledged - collections.Counter({each.partition: each.offset for each in stored}):
        sys.exit(f"FAIL commits were lost: {lost}")
    print(f"ok   {counts['assignments']} assignments without a second owner, {counts['commits']} commits without a loss")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("samsa")
    parser.add_argument("--rounds", type=int, default=20)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--mixed", action="store_true")
    parser.add_argument("--port", type=int)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="samsa-rebalances-") as home:
        def cluster(verb, *arguments):
            return subprocess.check_output([options.samsa, "cluster", verb, NAME, *arguments],
                                           env=os.environ | {"SAMSA_HOME": home})
        try:
            play(options, cluster)
        finally:
            cluster("down")


main()
