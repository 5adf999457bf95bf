"""Backs topics up from Apache Kafka and restores them to our engine, and the other way round.

    SAMSA=... KAFKA_HOME=... python check.py --engine samsa [--kills 100] [--seed N] [--only places]

librdkafka compares both sides. One direction uses a folder, and the other an encrypted bucket in a real SeaweedFS.
`places` checks what buckets and other computers do to a place, and needs no Apache Kafka.
"""
import argparse
import contextlib
import functools
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import time

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from places import Places
from seaweed import INSTALLED, seaweed

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import samsa as run_samsa

SAMSA = os.environ["SAMSA"]
PATIENCE = 300
PARTITIONS = 3
CODECS = ("none", "gzip", "snappy", "lz4", "zstd")
TOPICS = {
    "codecs": {"retention.ms": "-1", "max.message.bytes": "3000000"},
    "ledger": {},
    "prices": {"cleanup.policy": "compact", "segment.ms": "200", "min.cleanable.dirty.ratio": "0.01"},
    "stamped": {"message.timestamp.type": "LogAppendTime"},
    "typed": {},
}


samsa = functools.partial(run_samsa, with_errors=True)


class Cluster:
    def __init__(self, name, *options):
        self.name = name
        samsa("cluster", "up", name, *options)
        variables = dict(line.split("=", 1) for line in samsa("cluster", "env", name).splitlines())
        self.settings = {"bootstrap.servers": variables["BOOTSTRAP_SERVERS"], "log_level": 2}
        self.registry = SchemaRegistryClient({"url": variables.get("SCHEMA_REGISTRY_URL", "http://localhost")})
        self.admin = AdminClient(self.settings)

    def create(self, topic, config, partitions=PARTITIONS):
        self.admin.create_topics([NewTopic(topic, partitions, config=config)])[topic].result()

    def consumer(self, group="check", isolation="read_committed"):
        return contextlib.closing(Consumer(self.settings | {
            "group.id": group, "enable.auto.commit": False, "enable.partition.eof": True, "check.crcs": True,
            "isolation.level": isolation, "fetch.wait.max.ms": 20, "fetch.queue.backoff.ms": 1}))

    def read(self, topic, isolation="read_committed"):
        """Each partition's messages, as (offset, content)."""
        found, ended, deadline = [[] for _ in range(PARTITIONS)], set(), time.monotonic() + PATIENCE
        with self.consumer(isolation=isolation) as consumer:
            consumer.assign([TopicPartition(topic, number, OFFSET_BEGINNING) for number in range(PARTITIONS)])
            while len(ended) < PARTITIONS:
                assert time.monotonic() < deadline, f"{topic} could not be read to its end"
                for message in consumer.consume(10_000, 0.05):
                    if not message.error():
                        content = (message.key(), message.value(), message.headers(), message.timestamp()[1])
                        found[message.partition()].append((message.offset(), content))
                    elif message.error().code() == KafkaError._PARTITION_EOF:
                        ended.add(message.partition())
        return found

    def positions(self, group, topic):
        with self.consumer(group) as consumer:
            return [each.offset for each in consumer.committed([TopicPartition(topic, n) for n in range(PARTITIONS)], 30)]

    def commit(self, group, topic, offsets):
        with self.consumer(group) as consumer:
            consumer.commit(offsets=[TopicPartition(topic, *each) for each in enumerate(offsets)], asynchronous=False)

    def own_settings(self, topic):
        (answer,) = self.admin.describe_configs([ConfigResource("topic", topic)]).values()
        return {name: entry.value for name, entry in answer.result().items() if entry.source == 1}


def fill(cluster, prefix, draw):
    for name, config in TOPICS.items():
        cluster.create(prefix + name, config)
    for codec in CODECS:
        producer = Producer(cluster.settings | {"compression.type": codec, "batch.num.messages": 40,
                                                "message.max.bytes": 3_000_000, "enable.idempotence": True})
        for i in range(600):
            producer.produce(prefix + "codecs", draw.choice([None, b"", draw.randbytes(50), b"text " * 100]),
                             draw.choice([None, b"", f"k{i}"]), i % PARTITIONS, timestamp=draw.randrange(1, 2**40),
                             headers=draw.choice([[], [("a", None), ("a", b""), ("ü", b"\0")]]))
            producer.produce(prefix + "prices", None if i % 9 == 0 else f"{codec} {i}", f"k{i % 50}", i % 50 % PARTITIONS)
            producer.produce(prefix + "stamped", f"{codec} {i}", partition=i % PARTITIONS)
        producer.produce(prefix + "codecs", draw.randbytes(2_000_000), partition=0)
        assert producer.flush(PATIENCE) == 0
        time.sleep(0.3)  # The compacted topic rolls its segments.
    writers = [Producer(cluster.settings | {"transactional.id": f"{prefix}{n}"}) for n in range(2)]
    for writer in writers:
        writer.init_transactions(PATIENCE)
    for turn in range(8):
        for writer in writers:
            writer.begin_transaction()
            for i in range(30):
                writer.produce(prefix + "ledger", f"{turn} {i}", partition=i % PARTITIONS)
            writer.flush(PATIENCE)
        for writer in writers:
            (writer.commit_transaction if draw.random() < 0.6 else writer.abort_transaction)(PATIENCE)
    money = {"type": "record", "name": "Money", "fields": [], "doc": prefix}
    cluster.registry.register_schema(prefix + "money", Schema(json.dumps(money), "AVRO"))
    fields = [{"name": "n", "type": "int"}, {"name": "price", "type": "Money"}]
    for version in range(2):
        order = {"type": "record", "name": "Order", "fields": fields, "doc": f"{prefix}{version}"}
        number = cluster.registry.register_schema(
            f"{prefix}typed-value", Schema(json.dumps(order), "AVRO", [SchemaReference("Money", prefix + "money", 1)]))
        for i in range(30):  # The keys are numbers that start like a schema's ID.
            producer.produce(prefix + "typed", b"\0" + number.to_bytes(4, "big") + bytes([2 * i]),
                             (number << 24).to_bytes(8, "big"), i % PARTITIONS)
    assert producer.flush(PATIENCE) == 0
    samsa("topic", "purge", prefix + "codecs", "--offset", "1:17", "-c", cluster.name, "--yes")


def place_groups(cluster, topic, draw):
    ends = [messages[-1][0] + 1 for messages in cluster.read(topic, "read_uncommitted")]
    cluster.commit("middle", topic, [draw.randrange(end) for end in ends])
    cluster.commit("done", topic, ends)


def with_schema_texts(cluster, partitions):
    return [[(offset, (key, (cluster.registry.get_schema(int.from_bytes(value[1:5], "big")).schema_str, value[5:]), *rest))
             for offset, (key, value, *rest) in messages] for messages in partitions]


def compare(source, target, topic, saved, restored=None):
    """`saved` is what the source had. Nothing may be there twice, even for a reader of aborted messages."""
    restored = restored or topic
    found = target.read(restored, "read_uncommitted")
    if topic.endswith("typed"):
        assert found[0][0][1][1] != saved[0][0][1][1], "the schema should have another ID on the target"
        saved, found = with_schema_texts(source, saved), with_schema_texts(target, found)
    if topic.endswith("prices"):  # Either side may have been compacted since.
        latest = [[{content[0]: content for _, content in messages} for messages in side] for side in (saved, found)]
        assert latest[0] == latest[1], f"{topic} has other values"
        return
    for number in range(PARTITIONS):
        assert [each[1] for each in found[number]] == [each[1] for each in saved[number]], f"{topic}-{number} differs"
    for group in ("middle", "done"):
        for number, (was, now) in enumerate(zip(source.positions(group, topic), target.positions(group, restored), strict=True)):
            unread = [sum(offset >= position for offset, _ in side[number]) for side, position in ((saved, was), (found, now))]
            assert now >= 0 and unread[0] == unread[1], f"{group} has {unread} unread messages in {topic}-{number}"
    assert source.own_settings(topic).items() <= target.own_settings(restored).items(), f"{topic} has other settings"


def round_trip(source, target, place, draw):
    prefix = source.name + "."
    for size in range(2 * len(prefix) - 9):  # The two registries hand out different IDs.
        target.registry.register_schema(f"{prefix}{size}", Schema(json.dumps({"type": "fixed", "name": "F", "size": size}), "AVRO"))
    fill(source, prefix, draw)
    saved = {}
    for topic in (prefix + name for name in TOPICS):
        place_groups(source, topic, draw)
        saved[topic] = source.read(topic)
    samsa("backup", "create", *place, "-t", prefix + "*", "-c", source.name, "--yes")
    samsa("backup", "verify", *place)
    assert "Retention will delete" not in samsa("backup", "restore", *place, "-c", target.name, "--yes")
    for topic, messages in saved.items():
        compare(source, target, topic, messages)
    opened = Cluster("opened", "--from-backup", *place)
    for topic, messages in saved.items():
        assert topic.endswith("prices") or opened.read(topic, "read_uncommitted") == messages, f"{topic} has other offsets"
        assert opened.positions("middle", topic) == source.positions("middle", topic)
    typed = saved[prefix + "typed"]
    assert with_schema_texts(opened, typed) == with_schema_texts(source, typed)
    samsa("cluster", "down", "opened", "--delete")
    print(f"PASS from {source.name} to {target.name}", flush=True)


def killed(words, seconds):
    """Returns whether the command was still running after this time."""
    with subprocess.Popen([SAMSA, *map(str, words)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        try:
            output = process.communicate(timeout=seconds)[0]
        except subprocess.TimeoutExpired:
            process.kill()
            return True
    assert process.returncode == 0, output.decode()
    return False


def until_done(words, draw):
    """Kills a command at random moments until it gets through. Returns how often."""
    kills = 0
    while killed(words, draw.uniform(0.03, 0.25 + 0.1 * kills)):
        kills += 1
    return kills


def kills(source, target, place, draw, wanted):
    topic = source.name + "-bulk"
    source.create(topic, {})
    producer = Producer(source.settings | {"compression.type": "lz4", "queue.buffering.max.messages": 0})
    counts, turn = [0, 0], 0
    while min(counts) < wanted / 2:
        for i in range(12_000 if turn < 6 else 300):
            producer.produce(topic, draw.randbytes(1000), f"{turn} {i}", i % PARTITIONS)
        assert producer.flush(PATIENCE) == 0
        place_groups(source, topic, draw)
        create = ("backup", "create", *place, "-t", topic, "-c", source.name, "--yes")
        counts[0] += until_done(create + (("--full",) if turn % 2 else ()), draw)
        name = f"{topic}-{turn}"
        counts[1] += until_done(("backup", "restore", *place, "--rename", f"{topic}={name}", "-c", target.name, "--yes"), draw)
        compare(source, target, topic, source.read(topic), name)
        target.admin.delete_topics([name])[name].result()
        samsa("backup", "prune", *place, "--keep", "1", "--yes")
        turn += 1
    samsa("backup", "verify", *place)
    print(f"PASS {counts[0]} killed backups of {source.name}, and {counts[1]} killed restores to {target.name}", flush=True)


def broker_kills(source, target, place, draw):
    """The restore has to get through by itself, so the saved topic needs several replicas."""
    topic = source.name + "-bulk"
    saved = source.read(topic)
    for broker in (1, 2, 3):
        name = f"shaken-{broker}"
        words = ("backup", "restore", *place, "--rename", f"{topic}={name}", "-c", target.name, "--yes")
        with subprocess.Popen([SAMSA, *map(str, words)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            while process.poll() is None and not (pathlib.Path(os.environ["SAMSA_HOME"], "clusters", target.name)
                                                  / f"node-{broker}/data/{name}-0").exists():
                time.sleep(0.01)
            time.sleep(draw.uniform(0.1, 0.3))
            samsa("cluster", draw.choice(["kill", "restart"]), target.name, broker)
            output = process.communicate(timeout=PATIENCE)[0]
        assert process.returncode == 0, output.decode()
        samsa("cluster", "up", target.name)
        compare(source, target, topic, saved, name)
    print(f"PASS restores to {target.name} outlive a broker", flush=True)


def bucket_failures(cluster, server, place):
    create = ("backup", "create", *place, "-t", "left", "-c", cluster.name, "--yes")
    samsa(*create)
    os.environ["AWS_SECRET_ACCESS_KEY"] += "?"
    assert "check the AWS credentials" in samsa(*create, code=1)
    os.environ["AWS_SECRET_ACCESS_KEY"] = os.environ["AWS_SECRET_ACCESS_KEY"][:-1]
    assert "NoSuchBucket" in samsa("backup", "list", place[0].replace("//backups", "//missing"), code=1)
    assert "give its passphrase" in samsa("backup", "list", place[0], code=2)
    samsa("backup", "verify", *place)
    server.kill()
    server.wait()
    assert "s3://backups" in samsa(*create, code=1)
    print("PASS the bucket's failures are named", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", help="ignored, because both engines take part")
    parser.add_argument("--kills", type=int, default=100)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", choices=["places"])
    options = parser.parse_args()
    if not shutil.which("micromamba") and not INSTALLED.exists():
        print("SKIP backups: micromamba is not installed, so there is no SeaweedFS")
        return
    print(f"seed {options.seed}", flush=True)
    draw = random.Random(options.seed)
    small = ("--registry", "--set", "offsets.topic.num.partitions=1", "--set", "transaction.state.log.num.partitions=1",
             "--set", "log.cleaner.backoff.ms=200")
    with tempfile.TemporaryDirectory() as name, seaweed(pathlib.Path(name, "seaweed")) as service:
        folder = pathlib.Path(name)
        os.environ["SAMSA_HOME"] = str(folder / "home")
        (folder / "passphrase").write_text("correct horse battery\n")
        secret = ("--passphrase-file", folder / "passphrase")
        try:
            ours = Cluster("ours", *small, *(("--brokers", "1") if options.only else ()))
            if not options.only:
                apache = Cluster("apache", "--brokers", "1", "--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"], *small)
                round_trip(apache, ours, (folder / "from Apache",), draw)
                round_trip(ours, apache, (service.place("backups/nächtlich/a+b"), *secret), draw)
                kills(apache, ours, (service.place("backups/bulk"),), draw, options.kills / 2)
                kills(ours, apache, (folder / "bulk",), draw, options.kills / 2)
                broker_kills(ours, ours, (folder / "bulk",), draw)
            Places(ours, service, folder, secret).check()
            bucket_failures(ours, service.process, (service.place("backups/täglich/a+b"), *secret))
        finally:
            samsa("cluster", "down", "--all", "--delete")


if __name__ == "__main__":
    main()
