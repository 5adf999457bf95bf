"""Holds the forecasts of `samsa topic compaction` against a real broker, on random settings and write patterns.

No message may be lost before the earliest time that was forecast, and a loss that was called certain must come. Time
passes by the lab's clock (--clock lab), or really, with settings of a few seconds (--clock real). It also applies the
review's fixes for topics that are never compacted, and waits for the compaction.
"""

import argparse
import json
import math
import os
import random
import sys
import tempfile
import time
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.rig import check, samsa, wait

BROKER_SETTINGS = ("log.cleaner.backoff.ms=100", "log.retention.check.interval.ms=200", "log.initial.task.delay.ms=0",
                   "log.cleaner.dedupe.buffer.size=4194304")
HOUR_MS = 3_600_000
TOPICS = 12
ROUNDS = 4

Offsets = dict[str, set[int]]


@dataclass
class Forecast:
    topic: str
    row: dict
    earliest_ms: float  # No message is lost before this time.
    promised_ms: float  # A message is lost from this time on.


class Cluster:
    """One broker, and the time by which its messages age. The settings are multiples of `unit_ms`."""

    def __init__(self, clock: str) -> None:
        self.has_lab_clock = clock == "lab"
        self.unit_ms = HOUR_MS if self.has_lab_clock else 1000
        self.ahead_ms = 0
        self.written: Counter = Counter()
        self.config = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
        self.by_name = ("-c", os.environ["SAMSA_CLUSTER"])
        self.admin = AdminClient(self.config)
        self.producer = Producer(self.config | {"linger.ms": 50})

    def now_ms(self) -> float:
        return time.time() * 1000 + self.ahead_ms

    def advance(self, ms: int) -> None:
        samsa("cluster", "clock", os.environ["SAMSA_CLUSTER"], "advance", f"{ms}ms", "--yes")
        self.ahead_ms += ms

    def create(self, topics: dict[str, dict[str, object]]) -> None:
        wanted = [NewTopic(name, 1, 1, config={key: str(value) for key, value in settings.items()})
                  for name, settings in topics.items()]
        for created in self.admin.create_topics(wanted).values():
            created.result()
        for name in topics:
            wait(f"{name} has a leader",
                 lambda name=name: self.producer.list_topics(name, 10).topics[name].partitions)

    def write(self, topic: str, messages: list[tuple[str, str | None]], age_ms: float = 0) -> None:
        for key, value in messages:
            self.producer.produce(topic, value, key, timestamp=int(time.time() * 1000 - age_ms))
        assert self.producer.flush(60) == 0
        self.written[topic] += len(messages)

    def offsets(self, topics: list[str]) -> Offsets:
        consumer = Consumer(self.config | {"group.id": "check", "enable.auto.commit": False, "fetch.wait.max.ms": 10,
                                           "enable.partition.eof": True, "auto.offset.reset": "earliest"})
        consumer.assign([TopicPartition(topic, 0, OFFSET_BEGINNING) for topic in topics])
        found: Offsets = {topic: set() for topic in topics}
        unfinished = set(topics)
        while unfinished:
            message = consumer.poll(60)
            assert message is not None, f"{unfinished} could not be read"
            if not message.error():
                found[message.topic()].add(message.offset())
            elif message.error().code() == KafkaError._PARTITION_EOF:
                unfinished.discard(message.topic())
        consumer.close()
        return found

    def is_whole(self, topic: str) -> bool:
        return len(self.offsets([topic])[topic]) == self.written[topic]

    def row(self, topic: str, as_remote: bool = False) -> dict:
        """Another profile takes the cluster for a remote one, so it sees neither its files nor the lab's clock."""
        door = ("-b", os.environ["BOOTSTRAP_SERVERS"]) if as_remote else self.by_name
        profile = {"SAMSA_HOME": os.environ["SAMSA_HOME"] + "/other"} if as_remote else {}
        return json.loads(samsa("topic", "compaction", topic, *door, "--json", env=profile))["partitions"][0]


def random_settings(dice: random.Random, unit_ms: int) -> dict[str, object]:
    policy = dice.choice(["delete", "delete", "compact", "compact", "compact", "compact,delete"])
    segment = dice.choice([2, 5, 12, 1000])
    lag = dice.choice([0, 0, 4, 15, 25])
    settings = {"cleanup.policy": policy, "segment.ms": segment * unit_ms,
                "segment.jitter.ms": dice.choice([0, 0, 0, unit_ms]),
                "retention.bytes": dice.choice([-1, -1, -1, 0, 2000, 6000]),
                # The lab's clock also rolls a segment that reaches retention.ms, which Kafka does not do.
                "retention.ms": (dice.randint(4, 30) + (segment if "compact" in policy else 0)) * unit_ms,
                "min.compaction.lag.ms": lag * unit_ms, "delete.retention.ms": dice.choice([0, 3, 1000]) * unit_ms,
                "min.cleanable.dirty.ratio": dice.choice([0.01, 0.5, 0.5, 0.8, 1])}
    if dice.random() < 0.4:
        settings["max.compaction.lag.ms"] = (lag + dice.randint(3, 20)) * unit_ms
    return settings


def write_randomly(cluster: Cluster, dice: random.Random, topic: str, ages: list[float]) -> None:
    """Writes one batch for each age, which is in the cluster's units."""
    keys = dice.choice([3, 30, 1_000_000])
    for age in ages:
        messages = [(f"k{dice.randrange(keys)}", None if dice.random() < 0.03 else "v" * dice.randint(1, 150))
                    for _ in range(dice.choice([1, 4, 20]))]
        cluster.write(topic, messages, age * cluster.unit_ms)


def random_ages(dice: random.Random) -> list[float]:
    """Writes that go on until now or stopped long ago, sometimes with their timestamps out of order."""
    stopped = dice.choice([0, 0, 3, 10])
    ages = sorted((stopped + dice.uniform(0, dice.choice([1, 15])) for _ in range(dice.randint(1, 6))), reverse=True)
    if dice.random() < 0.2:
        dice.shuffle(ages)
    return ages


def forecast(cluster: Cluster, topic: str, as_remote: bool = False) -> Forecast:
    asked_ms = cluster.now_ms()
    row = cluster.row(topic, as_remote)
    times = [(row["nextDeletionMs"], row["deletionIsCertain"]), (row["nextCompactionMs"], row["compactionIsCertain"])]
    earliest = min((ms for ms, _ in times if ms is not None), default=math.inf)
    promised = min((ms for ms, is_certain in times if ms is not None and is_certain), default=math.inf)
    return Forecast(topic, row, asked_ms + earliest, cluster.now_ms() + promised)


class Trial:
    """The topics of one seed."""

    def __init__(self, cluster: Cluster, seed: int, tally: Counter) -> None:
        self.cluster, self.tally, self.dice = cluster, tally, random.Random(seed)
        self.settings = {f"seed{seed}-{number}": random_settings(self.dice, cluster.unit_ms) for number in range(TOPICS)}
        self.topics = list(self.settings)

    def run(self) -> None:
        self.cluster.create(self.settings)
        for topic in self.topics:
            write_randomly(self.cluster, self.dice, topic, random_ages(self.dice))
        for _ in range(ROUNDS):
            self.round()
            for topic in self.dice.sample(self.topics, TOPICS // 2):
                write_randomly(self.cluster, self.dice, topic, [0])
        for deleted in self.cluster.admin.delete_topics(self.topics).values():
            deleted.result()

    def round(self) -> None:
        before = self.cluster.offsets(self.topics)
        forecasts = [forecast(self.cluster, topic) for topic in self.topics]
        if self.cluster.ahead_ms == 0:
            forecasts += [forecast(self.cluster, topic, as_remote=True) for topic in self.topics
                          if self.is_predictable_remotely(topic)]
        held = self.cluster.offsets(self.topics)
        if self.cluster.has_lab_clock:
            self.jump(forecasts, held)
        else:
            self.watch(forecasts, held)
        for each in forecasts:
            if each.promised_ms <= self.cluster.now_ms():
                self.await_loss(each, before, "certain losses came")
        if not self.cluster.has_lab_clock:
            self.roll_what_waits_for_a_write(forecasts, before)

    def is_predictable_remotely(self, topic: str) -> bool:
        """Without the files, segments are only estimated once jitter or an earlier compaction has moved them."""
        settings = self.settings[topic]
        return settings["cleanup.policy"] == "delete" or (
            settings["segment.jitter.ms"] == 0 and self.cluster.is_whole(topic))

    def jump(self, forecasts: list[Forecast], held: Offsets) -> None:
        """Stops the clock just before the next forecasts, and then just after them."""
        for each in forecasts:  # The lab's clock rolls segments without a write.
            if each.row["nextCompactionMs"] is None and each.row["waitsForWrite"]:
                each.earliest_ms = 0
        margin_ms = HOUR_MS / 60
        times = sorted(each.earliest_ms for each in forecasts if self.cluster.now_ms() < each.earliest_ms < math.inf)
        for stop_ms in sorted(ms + side for ms in times[:3] for side in (-margin_ms, margin_ms)):
            if stop_ms - self.cluster.now_ms() >= 1:
                self.cluster.advance(min(int(stop_ms - self.cluster.now_ms()), 50 * HOUR_MS))
                self.judge(forecasts, held)

    def watch(self, forecasts: list[Forecast], held: Offsets) -> None:
        end_ms = self.cluster.now_ms() + 6 * self.cluster.unit_ms
        while self.cluster.now_ms() < end_ms:
            self.judge(forecasts, held)
            time.sleep(0.2)

    def judge(self, forecasts: list[Forecast], held: Offsets) -> None:
        left = self.cluster.offsets(self.topics)
        now_ms = self.cluster.now_ms()
        for each in forecasts:
            if now_ms < each.earliest_ms:
                lost = held[each.topic] - left[each.topic]
                assert not lost, f"{sorted(lost)} were lost {each.earliest_ms - now_ms:.0f} ms early: {self.about(each)}"
                self.tally["looks before an earliest time found no loss"] += 1

    def await_loss(self, each: Forecast, before: Offsets, fact: str) -> None:
        wait(f"the certain loss in {self.about(each)}",
             lambda: before[each.topic] - self.cluster.offsets([each.topic])[each.topic], seconds=60)
        self.tally[fact] += 1

    def roll_what_waits_for_a_write(self, forecasts: list[Forecast], before: Offsets) -> None:
        for each in forecasts:
            if each.row["waitsForWrite"] and each.row["compactionIsCertain"]:
                self.cluster.write(each.topic, [("roll", "v")])
                self.await_loss(each, before, "compactions came after a write")

    def about(self, each: Forecast) -> str:
        return f"{each.topic} with {self.settings[each.topic]}, forecast as {each.row}"


def fixes_let_compaction_run(cluster: Cluster) -> None:
    day_ms = 24 * HOUR_MS
    obstacles = {"min-lag": {"min.compaction.lag.ms": 90 * day_ms}, "dirty-ratio": {"min.cleanable.dirty.ratio": 1},
                 "active-segment": {"segment.ms": 365 * day_ms}}
    cluster.create({cause: {"cleanup.policy": "compact"} | settings for cause, settings in obstacles.items()})
    for cause in obstacles:
        cluster.write(cause, [("key", "old")] * 10, age_ms=10 * day_ms)
        cluster.write(cause, [("other", "new")])
    for cause in obstacles:
        check(f"{cause} is named as what holds compaction back", cause in cluster.row(cause)["heldBackBy"])
    refusal = samsa("topic", "set", "min-lag", "max.compaction.lag.ms=1d", "--plan", *cluster.by_name, code=(1, 2),
                    with_errors=True)
    refused = cluster.admin.create_topics([NewTopic("refused", 1, 1, config={
        "min.compaction.lag.ms": str(90 * day_ms), "max.compaction.lag.ms": str(day_ms)})])["refused"].exception()
    check("the plan and the broker refuse a maximum lag below the minimum", "must not exceed" in refusal and refused)
    for cause in obstacles:
        check(f"{cause} has kept its old values", len(cluster.offsets([cause])[cause]) == 11)
        fix = ("finding", "fix", f"never-compacted:{cause}", *cluster.by_name, "--yes")
        samsa(*fix, code=3)
        samsa(*fix, "--allow", "data-loss")

        def is_compacted(cause: str = cause) -> bool:
            cluster.write(cause, [("other", "new")])
            return 0 not in cluster.offsets([cause])[cause]

        wait(f"{cause} is compacted after its fix", is_compacted, seconds=60)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--clock", choices=["lab", "real"], default="lab")
    parser.add_argument("--seeds", type=int, nargs="+", default=[1])
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    arguments = parser.parse_args()
    if not arguments.inside:
        engine = ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]] if arguments.engine == "apache" else []
        settings = [word for setting in BROKER_SETTINGS for word in ("--set", setting)]
        with tempfile.TemporaryDirectory() as home:
            print(samsa("cluster", "run", "--brokers", 1, *engine, *settings, "--", sys.executable, "-B", *sys.argv,
                        "--inside", env={"SAMSA_HOME": home}, timeout=3600), end="")
        return
    cluster = Cluster(arguments.clock)
    fixes_let_compaction_run(cluster)
    tally: Counter = Counter()
    for seed in arguments.seeds:
        Trial(cluster, seed, tally).run()
    for fact, count in tally.items():
        print(f"ok   {count} {fact}")
    check("forecasts were tested in both directions", len(tally) >= 2)


if __name__ == "__main__":
    main()
