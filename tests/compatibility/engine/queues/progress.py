"""A share group keeps its place when its consumer, its leader or its coordinator goes."""
import contextlib
import json
import subprocess

from clients import lag, output, worker
from confluent_kafka import Producer, ShareConsumer
from confluent_kafka.admin import AdminClient, NewTopic
from relay import Relay
from rig import PATIENCE, equal, java, samsa_cluster, started, wait

TOPIC, GROUP, OFFSETS = "jobs", "workers", "__consumer_offsets"
FENCED_STATE_EPOCH = 124
KAFKAS_SESSION = ("--set", "broker.session.timeout.ms=9000")


def create_on(cluster, topic, brokers):
    """Creates one partition, which the first of the brokers leads."""
    admin = AdminClient({"bootstrap.servers": cluster.servers})
    new = NewTopic(topic, 1, replica_assignment=[brokers], config={"min.insync.replicas": "1"})
    admin.create_topics([new])[topic].result(PATIENCE)
    wait_for_leader(cluster, topic, brokers[0])


def wait_for_leader(cluster, topic, broker):
    wait(f"broker {broker} leads {topic}",
         lambda: (found := cluster.leaders(topic)) and found[1][0] == cluster.addresses[broker - 1])


def send(cluster, values):
    errors = []
    producer = Producer({"bootstrap.servers": cluster.servers, "enable.idempotence": True, "log_level": 0})
    for value in values:
        producer.produce(TOPIC, value, on_delivery=lambda error, _: errors.append(error))
    producer.flush(PATIENCE)
    equal("the errors of the producer", errors, [None] * len(values))


def work(cluster, values):
    """A new consumer must get exactly these messages, each for the first time."""
    lines = output([*worker("confluent-python"), cluster.servers, TOPIC, GROUP, str(len(values))]).splitlines()
    equal("the deliveries", lines, [f"got {value} 1" for value in values])


def stored_starts(cluster):
    answer = cluster.ask_coordinator(GROUP, 0, lambda answer: answer["groups"][0]["errorCode"],
                                     "describe_share_group_offsets", 1, groups=[{"groupId": GROUP, "topics": None}])
    return [partition["startOffset"] for topic in answer["groups"][0]["topics"] for partition in topic["partitions"]]


@contextlib.contextmanager
def idle_at_latest(cluster):
    """Yields the polling function of a consumer that has fetched from broker 3, and has received nothing."""
    create_on(cluster, TOPIC, [3, 2, 1])
    cluster.configure(GROUP, {"share.auto.offset.reset": "latest"})
    send(cluster, ["old"])
    settings = {"bootstrap.servers": cluster.servers, "group.id": GROUP, "client.id": "idle", "log_level": 0}
    with contextlib.closing(ShareConsumer(settings)) as consumer:
        def poll():
            return [message.value().decode() for message in consumer.poll(0.2) if not message.error()]

        def has_begun():
            equal("the deliveries of old messages", poll(), [])
            return stored_starts(cluster) == [1]

        consumer.subscribe([TOPIC])
        wait("the group's start is stored", has_begun)
        yield poll


def latest_outlives_the_consumer():
    with started("samsa", 3, *KAFKAS_SESSION) as cluster:
        with idle_at_latest(cluster):
            pass
        send(cluster, ["meanwhile"])
        work(cluster, ["meanwhile"])


def latest_outlives_the_leader():
    with started("samsa", 3, *KAFKAS_SESSION) as cluster, idle_at_latest(cluster) as poll:
        samsa_cluster("fault", cluster.name, "cut", "--client", "idle")  # The message must reach the new leader first.
        samsa_cluster("kill", cluster.name, "3")
        wait_for_leader(cluster, TOPIC, 2)
        send(cluster, ["meanwhile"])
        samsa_cluster("heal", cluster.name)
        equal("the deliveries", wait("the consumer gets a message", poll), ["meanwhile"])


def late_change(api, *command):
    """Broker 3 is paused with its call to the share coordinator under way. It arrives after the group has moved on."""
    with Relay(3, api) as relay, started(
            "samsa", 3, *KAFKAS_SESSION, "--set", f"advertised.listeners=PLAINTEXT://127.0.0.1:{relay.first_port}",
            "--set", "offsets.topic.num.partitions=1",
            "--set", "share.coordinator.state.topic.num.partitions=1") as cluster:
        relay.forward_to([node["port"] for node in json.loads(samsa_cluster("status", cluster.name, "--json"))["nodes"]])
        cluster.servers = cluster.servers.split(",")[0]  # Clients must not begin with the paused broker.
        for topic, brokers in {OFFSETS: [3, 1], "__share_group_state": [2], TOPIC: [2]}.items():
            create_on(cluster, topic, brokers)
        cluster.configure(GROUP, {"share.auto.offset.reset": "earliest"})
        cluster.join(GROUP, "first", TOPIC)
        cluster.heartbeat(GROUP, "first", -1)

        relay.holding = True
        tool = java("org.apache.kafka.tools.consumer.group.ShareGroupCommand", "--bootstrap-server", cluster.servers,
                    "--timeout", 1000 * PATIENCE, "--group", GROUP, "--topic", TOPIC, *command)
        with subprocess.Popen(tool) as process:
            try:
                wait("the coordinator has sent its call", lambda: relay.held)
            finally:
                process.kill()  # Its retry at the next coordinator would be a new change, which is allowed.
        samsa_cluster("pause", cluster.name, "3")
        wait_for_leader(cluster, OFFSETS, 1)
        relay.holding = False
        send(cluster, ["a", "b", "c"])
        work(cluster, ["a", "b", "c"])
        equal("the lag before the late call", lag(cluster, GROUP), [0])

        errors = {answer["results"][0]["partitions"][0]["errorCode"] for answer in relay.release()}
        equal("the late call's error and the lag", (errors, lag(cluster, GROUP)), ({FENCED_STATE_EPOCH}, [0]))
        samsa_cluster("resume", cluster.name, "3")
        wait("broker 3 is back", lambda: len(cluster.ask_any("metadata", 12, topics=[])["brokers"]) == 3)
        send(cluster, ["d"])
        work(cluster, ["d"])


def a_late_reset_erases_nothing():
    late_change("initialize_share_group_state", "--reset-offsets", "--to-earliest", "--execute")


def a_late_deletion_erases_nothing():
    late_change("delete_share_group_state", "--delete-offsets")


CHECKS = [latest_outlives_the_consumer, latest_outlives_the_leader, a_late_reset_erases_nothing,
          a_late_deletion_erases_nothing]
