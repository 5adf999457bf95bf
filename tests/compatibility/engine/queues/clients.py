"""Unmodified share consumers work one queue each. A worker prints `got VALUE COUNT` for each delivery. It releases
`poison` always and `flaky` once, rejects `bad`, renews `slow` if it can, and accepts the rest."""
import contextlib
import subprocess
import sys

from confluent_kafka import Consumer, TopicPartition
from rig import HERE, PATIENCE, WORK, equal, java, unique, wait

DELIVERIES = {"good": 1, "slow": 1, "bad": 1, "flaky": 2, "poison": 3}
PARTITIONS = 3


def output(command, **options):
    done = subprocess.run(command, capture_output=True, text=True, timeout=2 * PATIENCE, **options)
    assert done.returncode == 0, f"{command[-6:]} ended with {done.returncode}:\n{done.stdout[-1500:]}{done.stderr[-2500:]}"
    return done.stdout


def worker(kind):
    if kind == "franz-go":
        output(["go", "build", "-o", WORK / "franz-go-queues", "."], cwd=HERE / "go")
    return {"java": java(HERE / "QueueWorker.java"), "confluent-python": [sys.executable, HERE / "queue_worker.py"],
            "franz-go": [WORK / "franz-go-queues"]}[kind]


def lag(cluster, group):
    answer = cluster.ask_coordinator(group, 0, lambda answer: answer["groups"][0]["errorCode"],
                                     "describe_share_group_offsets", 1, groups=[{"groupId": group, "topics": None}])
    return [partition["lag"] for topic in answer["groups"][0]["topics"] for partition in topic["partitions"]]


def work_queue(cluster, kind, settings=None):
    """Returns the topic and the group."""
    topic, group = unique("jobs"), unique(kind)
    cluster.create(topic, PARTITIONS)
    cluster.configure(group, {"share.auto.offset.reset": "earliest", "share.delivery.count.limit": 3, **(settings or {})})
    expected = []
    for partition in range(PARTITIONS):
        values = [f"{name}-{partition}-{i}" for i in range(2) for name in DELIVERIES]
        wait("the messages are stored", lambda partition=partition, values=values: cluster.produce(
            topic, partition, [value.encode() for value in values]) is not None)
        expected += [f"got {value} {count + 1}" for value in values for count in range(DELIVERIES[value.split("-")[0]])]
    cluster.join(group, "first", topic)  # The worker then need not wait for its second heartbeat.
    cluster.heartbeat(group, "first", -1)
    lines = output([*worker(kind), cluster.servers, topic, group, str(len(expected))]).splitlines()
    equal("the deliveries", sorted(line for line in lines if line.startswith("got ")), sorted(expected))
    wait("the group has no lag", lambda: lag(cluster, group) == [0] * PARTITIONS)
    return topic, group


def tools(cluster):
    """kafka-share-groups.sh and kafka-console-share-consumer.sh."""
    topic, group = work_queue(cluster, "confluent-python")

    def share_groups(*arguments):
        text = output(java("org.apache.kafka.tools.consumer.group.ShareGroupCommand", "--bootstrap-server",
                           cluster.servers, *arguments))
        return [line.split() for line in text.splitlines() if line.startswith(group)]

    equal("--list --state", share_groups("--list", "--state"), [[group, "Empty"]])
    equal("the lag of --describe", [row[-1] for row in share_groups("--describe", "--group", group)], ["0"] * PARTITIONS)
    equal("--reset-offsets", [row[-1] for row in share_groups(
        "--reset-offsets", "--group", group, "--topic", topic, "--to-earliest", "--execute")], ["0"] * PARTITIONS)
    count = 2 * len(DELIVERIES) * PARTITIONS
    again = output(java("org.apache.kafka.tools.consumer.ConsoleShareConsumer", "--bootstrap-server", cluster.servers,
                        "--topic", topic, "--group", group, "--max-messages", count))
    equal("the messages after the reset", len({line for line in again.split() if line.split("-")[0] in DELIVERIES}), count)
    share_groups("--delete-offsets", "--group", group, "--topic", topic)
    equal("the offsets after --delete-offsets", lag(cluster, group), [])
    share_groups("--delete", "--group", group)
    equal("--list after --delete", share_groups("--list"), [])


def dead_letters(cluster):
    """Needs Kafka 4.4, and a cluster that creates dead-letter topics."""
    answer = cluster.ask_any("update_features", 2, timeoutMs=30000, featureUpdates=[
        {"feature": "share.version", "maxVersionLevel": 2, "upgradeType": 1}])
    equal("the error of raising share.version", answer["errorCode"], 0)
    letters = unique("dlq.jobs")
    topic, group = work_queue(cluster, "confluent-python", {"errors.deadletterqueue.topic.name": letters,
                                                            "errors.deadletterqueue.copy.record.enable": "true"})
    reasons = {"bad": ("1", "Offset rejected by client."), "poison": ("3", "Offset delivery count exceeded the threshold.")}
    expected = {f"{name}-{partition}-{i}": [
        ("__dlq.errors.topic", topic), ("__dlq.errors.partition", str(partition)),
        ("__dlq.errors.offset", str(i * len(DELIVERIES) + list(DELIVERIES).index(name))), ("__dlq.errors.group", group),
        ("__dlq.errors.delivery.count", count), ("__dlq.errors.message", reason)]
        for name, (count, reason) in reasons.items() for partition in range(PARTITIONS) for i in range(2)}
    with contextlib.closing(Consumer({"bootstrap.servers": cluster.servers, "group.id": "unused"})) as consumer:
        consumer.assign([TopicPartition(letters, partition, 0) for partition in cluster.leaders(letters)[1]])
        messages = consumer.consume(len(expected), PATIENCE) + consumer.consume(1, 1)
    equal("the dead letters", sorted((each.value().decode(), [(key, value.decode()) for key, value in each.headers()])
                                     for each in messages), sorted(expected.items()))
