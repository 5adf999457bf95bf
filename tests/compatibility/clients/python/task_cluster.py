"""The cluster of command_tasks.py, and the three ways to it: samsa, Kafka's tools and clients that others wrote."""
import json
import os
import re
import subprocess
import time

from confluent_kafka import ConsumerGroupTopicPartitions, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic
from kafka.net.compat import KafkaNetClient

NAME = f"ops-{os.getpid()}"  # Runs on both engines share a home, and each needs a new cluster.
TWO_HOURS_MS = 7_200_000

# Everything has two replicas, so that a broker can be emptied. A transaction can only hang if nothing verifies it.
SETTINGS = ["auto.leader.rebalance.enable=false", "min.insync.replicas=1", "offsets.topic.replication.factor=2",
            "offsets.topic.num.partitions=3", "transaction.state.log.replication.factor=2",
            "transaction.state.log.num.partitions=3", "transaction.state.log.min.isr=1",
            "transaction.partition.verification.enable=false", "broker.session.timeout.ms=18000",
            "share.coordinator.state.topic.replication.factor=2", "share.coordinator.state.topic.min.isr=1",
            "share.coordinator.state.topic.num.partitions=3"]
APACHE_SETTINGS = ["broker.heartbeat.interval.ms=2000"]


def same(actual, expected):
    assert actual == expected, f"expected {expected!r}, got {actual!r}"


def until(look, accept=bool, seconds=90):
    """Returns what `look` returns once it is accepted. Brokers learn of a change a moment after the controller."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            seen = look()
            if accept(seen):
                return seen
        except (AssertionError, KafkaException, LookupError) as error:
            seen = error
        assert time.monotonic() < deadline, f"after {seconds} s, the last answer was {seen!r}"
        time.sleep(0.3)


def becomes(look, expected):
    until(look, lambda seen: seen == expected)


def row(rows, **cells):
    """Returns the only row that has these cells."""
    found = [each for each in rows if cells.items() <= each.items()]
    assert len(found) == 1, f"{len(found)} rows have {cells} in {rows}"
    return found[0]


def ids(brokers):
    return ",".join(map(str, brokers))


class Cluster:
    def __init__(self, samsa, kafka_home, apache):
        self.program, self.kafka_home, self.apache = samsa, kafka_home, apache
        self.tools_used = []

    def start(self):
        words = ["cluster", "up", NAME, "--secure", "--json", "--racks", "3", "--log-dirs", "2"]
        if self.apache:
            words += ["--engine", "apache", "--kafka-home", self.kafka_home]
            # The brokers live for minutes, so the JVM's optimizing compiler would cost more than it saves.
            os.environ.setdefault("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
        for setting in SETTINGS + (APACHE_SETTINGS if self.apache else []):
            words += ["--set", setting]
        self.connect(json.loads(self.run(*words).stdout))

    def connect(self, status):
        self.servers, self.ca_file = status["bootstrapServers"], status["caFile"]
        self.security = os.path.join(status["dataDirectory"], "security")
        self.password = row(status["users"], name="admin")["password"]
        self.admin = AdminClient(self.client_settings())

    def stop(self):
        self.run("cluster", "down", NAME, code=None)

    def run(self, *words, code=0, stdin=""):
        """Runs samsa, and checks its exit code unless `code` is None."""
        done = subprocess.run([self.program, *map(str, words)], input=stdin, capture_output=True, text=True,
                              timeout=300)
        assert code in (None, done.returncode), (
            f"samsa {' '.join(map(str, words))} exited with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done

    def ask(self, *words, via=("-c", NAME), **options):
        return json.loads(self.run(*words, *via, "--json", **options).stdout)

    def change(self, *words, **options):
        outcome = self.ask(*words, "--yes", **options)
        assert outcome["applied"], outcome
        return outcome

    def undo(self, outcome):
        undone = self.change("undo", outcome["auditId"], via=())
        same(undone["plan"]["undoes"], outcome["auditId"])
        return undone

    def finish_moves(self):
        """Waits for the moves to end, and removes the throttle that they had."""
        if self.ask("partition", "moves", "--wait", "--timeout", "120")["throttles"]:
            self.change("partition", "throttle", "--remove")
        becomes(lambda: self.ask("partition", "moves")["throttles"], [])

    def tool(self, command):
        """Runs kafka-NAME.sh. In `command`, @ stands for the options that lead to the cluster."""
        name, *words = command.split()
        at = words.index("@")
        words[at:at + 1] = ["--bootstrap-server", self.servers, "--command-config", f"{self.security}/admin.properties"]
        self.tools_used.append(f"kafka-{name}.sh")
        # The first tool saves the classes that it loaded, so that the others start faster.
        archive = os.path.join(os.environ["SAMSA_HOME"], "kafka-tools.jsa")
        option = "SharedArchiveFile" if os.path.exists(archive) else "ArchiveClassesAtExit"
        java = {"KAFKA_OPTS": f"-XX:{option}={archive} -XX:+UseSerialGC -Xlog:disable"}
        done = subprocess.run([f"{self.kafka_home}/bin/kafka-{name}.sh", *words], capture_output=True, text=True,
                              timeout=180, env={**os.environ, **java})
        assert done.returncode == 0, f"kafka-{command} failed:\n{done.stdout}{done.stderr}"
        return done.stdout

    def agrees(self, command, *patterns, without=None):
        """Returns a tool's output, which must match all patterns. A second try allows for a broker that lags."""
        for _ in range(2):
            said = self.tool(command)
            wrong = [f"lacks {each}" for each in patterns if not re.search(each, said, re.MULTILINE)]
            if without and re.search(without, said, re.MULTILINE):
                wrong.append(f"has {without}")
            if not wrong:
                return said
        raise AssertionError(f"the output of kafka-{command} {' and '.join(wrong)}:\n{said[-3000:]}")

    # The rest uses other clients. They set the scene and check each undo, which saves starting a JVM for it.

    def client_settings(self, more=None):
        return {"bootstrap.servers": self.servers, "security.protocol": "SASL_SSL", "sasl.mechanism": "SCRAM-SHA-512",
                "sasl.username": "admin", "sasl.password": self.password, "ssl.ca.location": self.ca_file,
                "log_level": 0, **(more or {})}

    def create(self, *topics):
        """Each topic has one partition with two replicas."""
        for future in self.admin.create_topics([NewTopic(name, 1, 2) for name in topics]).values():
            future.result(60)
        for name in topics:
            until(lambda name=name: self.partitions()[name, 0].leader > 0)

    def produce(self, topic, count, size=10, age_ms=TWO_HOURS_MS):
        producer = Producer(self.client_settings({"enable.idempotence": True}))
        errors = []
        for _ in range(count):
            producer.produce(topic, b"x" * size, timestamp=int(time.time() * 1000) - age_ms,
                             on_delivery=lambda error, _: errors.append(error))
        producer.flush(90)
        same(errors, [None] * count)

    def partitions(self):
        return {(name, number): partition for name, topic in self.admin.list_topics(timeout=30).topics.items()
                for number, partition in topic.partitions.items()}

    def replicas(self):
        return {key: partition.replicas for key, partition in self.partitions().items()}

    def setting(self, topic, name):
        resource = ConfigResource("topic", topic)
        return self.admin.describe_configs([resource])[resource].result(30)[name].value

    def commit(self, group, offset, topic="orders"):
        request = [ConsumerGroupTopicPartitions(group, [TopicPartition(topic, 0, offset)])]
        until(lambda: self.admin.alter_consumer_group_offsets(request)[group].result(30),
              lambda result: result.topic_partitions[0].error is None)

    def committed(self, group):
        result = self.admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)])[group].result(30)
        return {each.topic: each.offset for each in result.topic_partitions}

    def send(self, make_request, error_of=lambda response: response.error_code):
        """Sends a single request to each broker in turn, until one accepts it. No real client would stop there."""
        client = KafkaNetClient(bootstrap_servers=self.servers, security_protocol="SASL_SSL", ssl_cafile=self.ca_file,
                                sasl_mechanism="SCRAM-SHA-512", sasl_plain_username="admin",
                                sasl_plain_password=self.password)

        def attempt():
            errors = []
            for broker in (1, 2, 3):
                response = client.send_and_receive(broker, make_request())
                errors.append(error_of(response))
                if errors[-1] == 0:
                    return response
            raise AssertionError(f"the brokers answered with the errors {errors}")

        try:
            client.check_version(timeout_ms=30_000)
            return until(attempt, lambda _: True)
        finally:
            client.close()
