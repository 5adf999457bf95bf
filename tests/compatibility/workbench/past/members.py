"""A steady producer, and groups whose members can be replaced and stalled. Each client runs on a thread."""
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

TOPIC, PARTITIONS = "orders", 4
MESSAGES_PER_SECOND, COMMIT_SECONDS = 20, 2
failures = []


def start(work):
    def run():
        try:
            work()
        except Exception as error:  # A client that died would change the story, so the check must hear of it.
            failures.append(f"{work.__qualname__}: {error!r}")

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    return thread


class Traffic:
    """`times` has the timestamp of each message that the cluster has accepted, in seconds."""

    def __init__(self, settings):
        self.producer = Producer(settings | {"linger.ms": 50, "enable.idempotence": True})
        self.times = []
        start(self.run)

    def delivered(self, error, message):
        assert not error, error
        self.times.append(message.timestamp()[1] / 1000)

    def run(self):
        while True:
            for partition in range(PARTITIONS):
                self.producer.produce(TOPIC, b'{"total": 12.9}', partition=partition, on_delivery=self.delivered)
            self.producer.poll(0)
            time.sleep(PARTITIONS / MESSAGES_PER_SECOND)


class Member:
    def __init__(self, group, name):
        self.group = group
        self.consumer = Consumer(group.settings | {
            "group.id": group.name, "client.id": name, "auto.offset.reset": "earliest", "enable.auto.commit": False,
            "group.protocol": "consumer" if group.name == "kip-848" else "classic"})
        self.producer = None
        if group.name == "transactions":
            self.producer = Producer(group.settings | {"transactional.id": name})
            self.producer.init_transactions(120)
        self.positions = {}
        self.has_committed, self.leaving = threading.Event(), threading.Event()
        self.consumer.subscribe([TOPIC], on_revoke=lambda *_: self.positions.clear())
        self.thread = start(self.run)

    def run(self):
        rounds = 0
        while not self.leaving.is_set():
            for message in self.consumer.consume(100_000, COMMIT_SECONDS):
                if not message.error():
                    self.positions[message.partition()] = message.offset() + 1
            rounds += 1
            # If an aborted commit counted, it would show as a reset, and would end a stall.
            if self.producer and rounds % 3 == 0:
                self.commit_in_transaction([TopicPartition(TOPIC, 0, rounds)], aborts=True)
            if self.positions and not self.group.is_stalled:
                self.commit([TopicPartition(TOPIC, *position) for position in self.positions.items()])
        self.consumer.close()

    def commit(self, offsets):
        try:
            if not self.producer:
                self.consumer.commit(offsets=offsets, asynchronous=False)
            elif not self.commit_in_transaction(offsets, aborts=False):
                return
        except KafkaException:
            return  # The group is rebalancing.
        self.positions.clear()
        self.group.committed_at = time.time()
        self.has_committed.set()

    def commit_in_transaction(self, offsets, aborts):
        self.producer.begin_transaction()
        try:
            self.producer.send_offsets_to_transaction(offsets, self.consumer.consumer_group_metadata(), 60)
        except KafkaException:
            aborts = True  # The group is rebalancing.
        (self.producer.abort_transaction if aborts else self.producer.commit_transaction)(60)
        return not aborts


class Group:
    """Its name says how it works: "classic", "kip-848" or "transactions". A stalled group does not commit."""

    def __init__(self, settings, name):
        self.settings, self.name = settings, name
        self.members = []
        self.is_stalled = False
        self.committed_at = 0.0

    def deploy(self, version):
        """Replaces the members by two new ones, and returns when both have committed."""
        new = [Member(self, f"{self.name}-{version}-{number}") for number in range(2)]
        self.stop()
        self.members = new
        assert all(member.has_committed.wait(120) for member in new), f"{self.name} does not commit: {failures}"

    def stop(self):
        for member in self.members:
            member.leaving.set()
        for member in self.members:
            member.thread.join()
        self.members = []
