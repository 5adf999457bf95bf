"""What the experiments share: clusters, the scriptable clients, and an independent look at what is stored."""
import contextlib
import functools
import os
import pathlib
import queue
import subprocess
import sys
import tempfile
import threading
import uuid

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaError, KafkaException, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from pytest_samsa import Cluster

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import equal, samsa_cluster, wait as wait_until

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[3]
WORK = ROOT / "build/compatibility"
PATIENCE = int(os.environ.get("LAB_PATIENCE", 90))  # Seconds until something that should happen counts as missing.


def java_command(main):
    libraries = pathlib.Path(os.environ["KAFKA_HOME"]) / "libs"
    jars = [WORK / "lab-java.jar", *libraries.glob("kafka-clients-*"), *libraries.glob("slf4j-api-*")]
    return ["java", "-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", os.pathsep.join(map(str, jars)), main]


def client_command(kind):
    return {"java": java_command("LabClient"),
            "librdkafka": [sys.executable, str(HERE / "clients/lab_client.py")],
            "franz-go": [str(WORK / "franz-go-lab")]}[kind]


wait = functools.partial(wait_until, seconds=PATIENCE, pause=0.1)


class Client:
    """One process of a scriptable client."""

    def __init__(self, kind, role, options):
        self.name = options["id"]
        self.events = []
        self.log = tempfile.TemporaryFile("w+")
        self.process = subprocess.Popen([*client_command(kind), role, *(f"{k}={v}" for k, v in options.items())],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.log, text=True)
        self._answers = queue.Queue()
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            (self._answers.put if line.startswith(("ok", "failed")) else self.events.append)(line.strip())
        self._answers.put("the client has exited")

    def tell(self, line):
        print(line, file=self.process.stdin, flush=True)

    def answer(self):
        try:
            return self._answers.get(timeout=PATIENCE)
        except queue.Empty:
            raise AssertionError(f"{self.name} did not answer") from None

    def attempt(self, line):
        self.tell(line)
        return self.answer()

    def do(self, line):
        answer = self.attempt(line)
        assert answer.startswith("ok"), f"{self.name}: {line[:60]}: {answer}"
        return [int(word) for word in answer.split()[1:]]

    def send(self, values, key=None):
        """Sends one record after the other, and returns the values, which have all been acknowledged."""
        for value in values:
            self.do(f"send {key or value} {value}")
        return list(values)

    def said(self, event):
        return [line.partition(" ")[2] for line in self.events if line.partition(" ")[0] == event]

    def received(self):
        return [line.split()[2] for line in self.said("got")]

    def wait_for(self, values):
        wait(f"{self.name} has received {len(values)} records up to {values[-1]}",
             lambda: set(values) <= set(self.received()))

    def close(self):
        self.process.stdin.close()
        equal(f"the exit code of {self.name}", self.process.wait(PATIENCE), 0)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def last_words(self):
        self.log.seek(0)
        return "\n".join([f"--- {self.name}", *(line[:200] for line in self.events[-8:]), self.log.read()[-1500:]])


class Observer:
    """Reads a cluster under Samsa's own client ID, which faults and the check-up ignore."""

    def __init__(self, servers, **login):
        self.settings = {"bootstrap.servers": servers, "client.id": "samsa", "log_level": 0, **login}

    def create(self, topic, partitions=1, replicas=-1, **config):
        admin = AdminClient(self.settings)
        config = {key.replace("_", "."): str(value) for key, value in config.items()}
        admin.create_topics([NewTopic(topic, partitions, replicas, config=config)])[topic].result(PATIENCE)
        wait(f"{topic} has its leaders", lambda: self.partitions(topic))

    def partitions(self, topic):
        """Empty unless each partition has a leader."""
        with contextlib.suppress(KafkaException):
            found = AdminClient(self.settings).list_topics(timeout=5).topics.get(topic)
            if found and all(partition.leader > 0 for partition in found.partitions.values()):
                return found.partitions
        return {}

    def records(self, topic):
        """The keys and values of all partitions, as read_committed shows them. A tombstone's value is None."""
        waiting = set(wait(f"{topic} has its leaders", lambda: self.partitions(topic), 4 * PATIENCE))
        consumer = Consumer({**self.settings, "group.id": "unused", "enable.auto.commit": False,
                             "enable.partition.eof": True, "fetch.wait.max.ms": 10, "auto.offset.reset": "earliest"})
        with contextlib.closing(consumer):
            consumer.assign([TopicPartition(topic, partition, -2) for partition in waiting])
            found = []
            while waiting:
                message = consumer.poll(PATIENCE)
                assert message is not None, f"the end of {topic} was not reached"
                if not message.error():
                    value = message.value()
                    found.append((message.key().decode(), None if value is None else value.decode()))
                elif message.error().code() == KafkaError._PARTITION_EOF:
                    waiting.discard(message.partition())
            return found

    def values(self, topic):
        return [value for _, value in self.records(topic)]

    def committed(self, group):
        """The sum of a group's offsets."""
        admin = AdminClient(self.settings)
        offsets = admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)])[group].result(PATIENCE)
        return sum(max(partition.offset, 0) for partition in offsets.topic_partitions)


class Rig(contextlib.ExitStack):
    """One experiment with one kind of client. Whatever it starts ends with it."""

    def __init__(self, kind, options):
        super().__init__()
        self.kind, self.options = kind, options
        self.clients = []
        self.cluster = self.observer = None

    def use(self, cluster):
        self.cluster, self.observer = self.enter_context(cluster), Observer(cluster.bootstrap_servers)
        return cluster

    def start(self, *arguments):
        return self.use(Cluster(*arguments))

    def new_name(self):
        """A name for a cluster that outlives `serve`."""
        name = f"lab-{uuid.uuid4().hex[:8]}"
        self.callback(subprocess.run, [os.environ["SAMSA"], "cluster", "down", name, "--delete"], capture_output=True)
        return name

    def up(self, name, *arguments):
        samsa_cluster("up", name, *arguments)
        return self.start(name)

    def client(self, role, name, topic, **options):
        servers = self.observer.settings["bootstrap.servers"]
        client = Client(self.kind, role, {"servers": servers, "id": name, "topic": topic, **options})
        self.callback(client.kill)
        self.clients.append(client)
        equal(f"the start of {name}", client.answer(), "ok")
        return client

    def producer(self, name, topic, **options):
        return self.client("produce", name, topic, **options)

    def consumer(self, name, topic, **options):
        return self.client("consume", name, topic, **options)

    @contextlib.contextmanager
    def load(self, producer, key=None):
        """Sends records in the background. Yields the list of acknowledged values, which grows."""
        acknowledged, failures, stop = [], [], threading.Event()

        def send():
            try:
                while not stop.wait(0.01):
                    number = len(acknowledged)
                    acknowledged.extend(producer.send([f"v{number}"], key and key(number)))
            except (AssertionError, OSError) as error:
                failures.append(error)

        thread = threading.Thread(target=send)
        thread.start()
        try:
            yield acknowledged
        finally:
            stop.set()
            thread.join()
        assert not failures, failures[0]

    def finding(self, rule, level=None, patience=PATIENCE):
        """Waits until the check-up reports the rule."""
        levels = [level] if level else ["error", "warning", "info"]
        return wait(f"the check-up reports {rule} as {' or '.join(levels)}",
                    lambda: next((found for found in self.cluster.checkup()
                                  if found["rule"] == rule and found["level"] in levels), None), patience)

    def replicas(self, topic):
        """The batches of partition 0 on each of three brokers."""
        fields = ("baseOffset", "lastOffset", "bytes", "leaderEpoch", "producerId", "baseSequence", "maxTimestampMs")
        return [[{field: batch[field] for field in fields} for batch in
                 self.cluster.call("batches", topic=topic, partition=0, broker=broker, limit=1000)["batches"]]
                for broker in (1, 2, 3)]


def numbered(prefix, count):
    return [f"{prefix}{number}" for number in range(count)]
