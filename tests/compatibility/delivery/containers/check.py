"""Checks of the container image. `run` installs the clients, and starts this file beside Podman."""
import json
import pathlib
import subprocess
import sys
import tempfile
import threading
import unittest
import unittest.mock
import urllib.request
import uuid

from confluent_kafka import Consumer, KafkaError, Producer
from confluent_kafka.admin import AdminClient, NewTopic
from testcontainers.community.kafka import KafkaContainer

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import wait

HERE = pathlib.Path(__file__).resolve().parent
BUILD = HERE.parents[3] / "build"
WORK = BUILD / "compatibility/containers"
PATIENCE = 120
CONSUMER_GROUP = "reader-"
HOST = {"bootstrap.servers": "127.0.0.1:9092", "broker.address.family": "v4", "log_level": 0}


def run(*command, code=0):
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=3 * PATIENCE)
    assert code in (None, result.returncode), f"{command} ended with {result.returncode}:\n{result.stdout}"
    return result.stdout


def podman(*words, code=0):
    return run("podman", *words, code=code)


def setUpModule():
    """Podman leaves health checks to systemd, so a thread runs those of containers that are starting."""
    done = threading.Event()

    def check_health():
        while not done.wait(1):
            for container in podman("ps", "--quiet", "--filter", "health=starting", code=None).split():
                podman("healthcheck", "run", container, code=None)

    thread = threading.Thread(target=check_health)
    thread.start()
    unittest.addModuleCleanup(thread.join)
    unittest.addModuleCleanup(done.set)
    # Testcontainers for Python and for Node read the tag as Confluent's version.
    podman("tag", "samsa", "samsa:8.0.0")


def send(client, topic, value):
    """Returns the error, if there is one."""
    errors = []
    producer = Producer(client)
    producer.produce(topic, value, partition=0, on_delivery=lambda error, _: errors.append(error))
    producer.flush(PATIENCE)
    return errors[0]


def read(client, topic, count):
    consumer = Consumer({**client, "group.id": f"{CONSUMER_GROUP}{uuid.uuid4()}", "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    messages = consumer.consume(count, PATIENCE)
    consumer.close()
    return [message.value() for message in messages]


def exchange(client, topic="orders"):
    """Makes a round trip, with an aborted and a committed transaction."""
    assert send(client, topic, b"plain") is None
    producer = Producer({**client, "transactional.id": topic})
    producer.init_transactions(PATIENCE)
    for value, end in [(b"aborted", producer.abort_transaction), (b"committed", producer.commit_transaction)]:
        producer.begin_transaction()
        producer.produce(topic, value, partition=0)
        producer.flush(PATIENCE)
        end(PATIENCE)
    assert (seen := read(client, topic, 2)) == [b"plain", b"committed"], seen


def partitions(client):
    topics = AdminClient(client).list_topics(timeout=PATIENCE).topics
    return {name: len(topic.partitions) for name, topic in topics.items() if not name.startswith("_")}


class Alone(unittest.TestCase):
    def start(self, *options, command=()):
        name = podman("run", "--detach", "--publish", "9092:9092", *options, "samsa", *command).split()[-1]
        self.addCleanup(podman, "rm", "--force", "--time", "0", "--ignore", name)
        self.await_start(name, 1)
        return name

    def await_start(self, name, count):
        def has_started():
            log = podman("logs", name)
            assert podman("inspect", "--format", "{{.State.Running}}", name).strip() == "true", podman("logs", name)
            return log.count("Kafka Server started") == count
        wait("the broker has started", has_started)

    def test_the_image_is_small_and_not_roots(self):
        self.assertLessEqual((BUILD / "dist/samsa-image.tar").stat().st_size, 90_000_000)
        user, version = podman("run", "--rm", "samsa", "sh", "-c", "id -u; samsa --version").splitlines()
        self.assertEqual(user, "1000")
        podman("image", "exists", version.replace(" ", ":"))

    def test_the_self_test_passes(self):
        self.assertIn("The self-test passed.", podman("run", "--rm", "--network", "none", "samsa", "samsa", "self-test"))

    def test_data_survives_a_stop_a_kill_and_a_new_container(self):
        name = self.start("--volume", "kept:/var/lib/kafka/data")
        exchange(HOST)
        podman("stop", "--time", str(PATIENCE), name)
        self.assertEqual(podman("wait", name).strip(), "0")
        podman("run", "--rm", "--volume", "kept:/kept", "samsa", "test", "-f", "/kept/.kafka_cleanshutdown")
        podman("start", name)
        self.await_start(name, 2)
        self.assertIsNone(send(HOST, "orders", b"later"))
        podman("rm", "--force", "--time", "0", name)
        self.start("--volume", "kept:/var/lib/kafka/data")
        self.assertEqual(read(HOST, "orders", 3), [b"plain", b"committed", b"later"])

    def test_topics_and_registry(self):
        name = self.start("--env", "SAMSA_TOPICS=orders:3:retention.ms=5000,payments", "--env", "SAMSA_REGISTRY=true",
                          "-p", "8081:8081")
        self.assertIn("retention.ms=5000", podman("exec", name, *"kafka-topics --bootstrap-server :9092 --describe".split()))
        self.assertEqual(partitions(HOST), {"orders": 3, "payments": 1})
        podman("healthcheck", "run", name)
        request = urllib.request.Request("http://127.0.0.1:8081/subjects/orders-value/versions",
                                         json.dumps({"schema": '"string"'}).encode(), {"Content-Type": "application/json"})
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        self.assertEqual(json.load(direct.open(request))["id"], 1)

    def test_the_lab(self):
        name = self.start("--env", "SAMSA_TOPICS=orders")
        lab = ("exec", name, "samsa", "cluster")
        podman(*lab, "fault", "local", "error", "Produce", "MESSAGE_TOO_LARGE")
        self.assertEqual(send(HOST, "orders", b"refused").code(), KafkaError.MSG_SIZE_TOO_LARGE)
        podman(*lab, "heal", "local")
        podman(*lab, "fault", "local", "kill", "1")
        podman("healthcheck", "run", name, code=1)
        podman(*lab, "heal", "local")
        podman(*lab, "fault", "local", "disk", "1", "fail")
        self.assertIsNotNone(send({**HOST, "message.timeout.ms": 2000}, "doomed", b"lost"))
        wait("the second notice", lambda: podman("logs", name).count("the container keeps running") == 2)
        podman(*lab, "heal", "local")
        exchange(HOST)

    def test_health_checks_and_refused_tools(self):
        name = self.start()
        for command in ["kafka-cluster.sh cluster-id -b :9092", "cub kafka-ready 1 5 -b localhost:9092",
                        "kafka-metadata-quorum --bootstrap-server :9092 describe --status"]:
            podman("exec", name, *command.split())
        for command, advice in [
                ("kafka-storage format -t x --add-scram 'SCRAM-SHA-256=[name=ann,password=secret]'", "samsa user"),
                ("kafka-topics --bootstrap-server :9092 --create --topic one --topic two", "twice"),
                ("echo security.protocol=SASL_PLAINTEXT >/tmp/client; KAFKA_OPTS=-Djava.security.auth.login.config=/jaas "
                 "kafka-topics --bootstrap-server :9092 --command-config /tmp/client --list", "sasl.jaas.config")]:
            self.assertIn(advice, podman("exec", name, "sh", "-c", command, code=2))

    def test_the_tools_print_kafkas_lines_whatever_is_advertised(self):
        name = self.start("--env", "KAFKA_LISTENERS=PLAINTEXT://:9092",
                          "--env", "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:29092")
        consumer = "kafka-console-consumer --topic t --from-beginning"
        for command, expected in [
                (r"printf 'a:1\nb:2\n' | kafka-console-producer --topic t --property parse.key=true "
                 "--property key.separator=:", "2 messages"),
                (f"{consumer} --max-messages 2 --property print.key=true", r"\Aa\t1\nb\t2\nProcessed a total of 2 messages"),
                ("kafka-topics --version", r"\Asamsa \d"),
                (f"{consumer} --max-messages 2 --timeout-ms 60000", r"\A1\n2\nProcessed a total of 2 messages"),
                ("kafka-console-consumer --topic t --timeout-ms 500", r"\AProcessed a total of 0 messages"),
                (r"printf 'a\036b\n' | kafka-console-producer -topic odd", "1 message"),
                ("kafka-console-consumer -topic=odd -from-beginning --max-messages 1 --timeout-ms 60000",
                 r"\Aa\x1eb\nProcessed a total of 1 messages"),
                ("kafka-configs --alter --topic t --add-config 'cleanup.policy=[compact,delete],segment.ms=9000'", "Completed"),
                ("kafka-topics --alter --topic t --partitions 2", "2"),
                ("kafka-topics --describe --topic t", r"PartitionCount: 2\tReplicationFactor: 1\tConfigs: cleanup.policy="
                 r"compact,delete,segment.ms=9000\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"),
                ("kafka-broker-api-versions",
                 r"\Alocalhost:29092 \(id: 1 rack: null\) -> \(\n\tProduce\(0\): (?s:.*)ApiVersions\(18\)"),
                ("kafka-metadata-quorum describe --status", r"LeaderId: +1\n"),
                ("kafka-cluster cluster-id", r"Cluster ID: \S{22}\n")]:
            with self.subTest(command):
                self.assertRegex(podman("exec", name, "sh", "-c", f"{command} --bootstrap-server localhost:9092"), expected)
        self.assertIn("1\n2\n", podman("exec", name, "samsa", "consume", "t", "--quiet"))

    def test_the_tools_of_init_containers(self):
        name = self.start("--env", "KAFKA_AUTHORIZER_CLASS_NAME=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                          "--env", "KAFKA_SUPER_USERS=User:ANONYMOUS", "--env", "SAMSA_TOPICS=t:1:retention.ms=5000000")
        self.assertEqual(podman("exec", name, "printenv", "KAFKA_HOME"), "/opt/kafka\n")
        consumer, groups = "kafka-console-consumer --topic t --group g --from-beginning", "kafka-consumer-groups --group g"
        for command, expected in [
                ("kafka-acls --add --allow-principal User:ann --producer --consumer --topic t --group g",
                 r"resourceType=GROUP, name=g, patternType=LITERAL\)`: \n \t\(principal=User:ann, host=\*, operation=READ"),
                ("kafka-acls --add --deny-principal 'User:CN=bob,O=shop' --operation DescribeConfigs --topic pay "
                 "--resource-pattern-type prefixed", "Adding ACLs"),
                ("kafka-acls --list --topic payments --resource-pattern-type match",
                 r"\ACurrent ACLs for resource `ResourcePattern\(resourceType=TOPIC, name=pay, patternType=PREFIXED\)`:\n"
                 r"\t\(principal=User:CN=bob,O=shop, host=\*, operation=DESCRIBE_CONFIGS, permissionType=DENY\)\n\n\Z"),
                (r"printf 'a\nb\nc\n' | kafka-console-producer --topic t", "3 messages"),
                (f"{consumer} --max-messages 2", r"\Aa\nb\nProcessed a total of 2 messages"),
                (f"{groups} --describe", r"CLIENT-ID\ng +t +0 +2 +3 +1 +- +- +-\n"),
                (f"{consumer} --max-messages 1 --property print.offset=true", r"\AOffset:2\tc\n"),
                (f"{groups} --reset-offsets --topic t --to-earliest --dry-run", r"NEW-OFFSET\ng +t +0 +0\n"),
                (f"{groups} --reset-offsets --all-topics --shift-by -2 --execute", r"NEW-OFFSET\ng +t +0 +1\n"),
                (f"{consumer} --max-messages 1", r"\Ab\n"),
                ("kafka-get-offsets --topic t", r"\At:0:3\n\Z"),
                ("kafka-configs --describe --topic t", r"\ADynamic configs for topic t are:\n  retention.ms=5000000 "
                 r"sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=5000000}\n\Z"),
                ("kafka-configs --alter --entity-type users --entity-name ann --add-config "
                 "'SCRAM-SHA-256=[iterations=8192,password=p],SCRAM-SHA-512=[password=p]'", "for user ann"),
                ("kafka-configs --describe --entity-type users",
                 "'ann' are SCRAM-SHA-256=iterations=8192, SCRAM-SHA-512=iterations=4096")]:
            with self.subTest(command):
                self.assertRegex(podman("exec", name, "sh", "-c", f"{command} --bootstrap-server localhost:9092"), expected)

    def test_a_pod_with_a_read_only_root(self):
        variables = ["KAFKA_PORT=tcp://10.96.0.7:9092", "KAFKA_SERVICE_PORT_TLS=9093", "KAFKA_PORT_9092_TCP_ADDR=10.96.0.7",
                     "KAFKA_LOG_DIRS=/tmp/kraft-combined-logs", "SAMSA_TOPICS=orders"]
        name = self.start("--read-only", "--read-only-tmpfs=false", "--user", "4711:4711", "--cap-drop", "all",
                          *(f"--env={each}" for each in variables))
        exchange(HOST)
        podman("healthcheck", "run", name)
        self.assertIn("orders", podman("exec", name, "samsa", "topic", "list"))
        self.assertIn(CONSUMER_GROUP, podman("exec", name, *"kafka-consumer-groups --bootstrap-server :9092 --list".split()))

    def test_a_tmp_in_memory_is_no_volume(self):
        name = self.start("--tmpfs", "/tmp", "--volume", "beside-tmp:/var/lib/kafka/data",
                          "--env", "KAFKA_LOG_DIRS=/tmp/kraft-combined-logs")
        podman("exec", name, "test", "-f", "/var/lib/kafka/data/meta.properties")

    def test_unusable_volumes_stay_untouched(self):
        for mode, stored, options, advice in [(0o777, "version=0\n", "rw", "with ZooKeeper"),
                                              (0o755, "version=1\n", "rw", 'user: "0"'),
                                              (0o777, "version=1\n", "ro", "read-only")]:
            with self.subTest(advice), tempfile.TemporaryDirectory() as folder:
                volume = pathlib.Path(folder)
                (volume / "meta.properties").write_text(stored)
                volume.chmod(mode)
                self.assertIn(advice, podman("run", "--rm", f"--volume={volume}:/bitnami/kafka/data:{options}", "samsa", code=1))
                self.assertEqual([each.read_text() for each in volume.iterdir()], [stored])

    def test_a_crash_ends_the_container(self):
        name = self.start()
        podman("exec", name, "sh", "-c", "kill -9 $(pidof samsa-broker)", code=None)
        self.assertEqual(podman("wait", name).strip(), "1")

    def test_commands_without_a_window(self):
        script = """set -e
            samsa self-test
            samsa cluster run --expect 'in -> out' -- sh -ec 'for topic in in out; do
              samsa topic create $topic -c $SAMSA_CLUSTER --yes
              samsa send v -t $topic --key k -c $SAMSA_CLUSTER --yes
            done'
            samsa cluster up dev --brokers 1
            samsa topic create orders -c dev --yes
            samsa send v -t orders -c dev --yes
            samsa backup create /tmp/backup -c dev -t orders --yes
            samsa watch -c dev --once"""
        podman("run", "--rm", "samsa", "sh", "-c", script)

    def test_any_user_and_scram_users_of_kafka_storage(self):
        script = """kafka-storage format -t "$(kafka-storage random-uuid)" -c /etc/kafka/kafka.properties \
            --add-scram 'SCRAM-SHA-512=[name="ann",password="ann-secret"]' && exec /etc/confluent/docker/run"""
        self.start("--user", "4711:0", "--env", "KAFKA_ADVERTISED_LISTENERS=SASL_PLAINTEXT://localhost:9092",
                   "--env", "KAFKA_SECURITY_INTER_BROKER_PROTOCOL=SASL_PLAINTEXT",
                   "--env", "KAFKA_SASL_ENABLED_MECHANISMS=SCRAM-SHA-512", command=("sh", "-c", script))
        exchange({**HOST, "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "SCRAM-SHA-512",
                  "sasl.username": "ann", "sasl.password": "ann-secret"})

    def test_tls_with_a_pem_store(self):
        secrets = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-subj", "/CN=localhost", "-passout", "pass:key-secret",
            "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1", "-keyout", secrets / "key", "-out", secrets / "ca")
        (secrets / "server.pem").write_text((secrets / "key").read_text() + (secrets / "ca").read_text())
        (secrets / "password").write_text("key-secret\n")
        run("chmod", "-R", "a+rX", secrets)
        variables = ["ADVERTISED_LISTENERS=SSL://localhost:9092,PLAINTEXT://localhost:19092", "SSL_KEYSTORE_TYPE=PEM",
                     "SSL_KEYSTORE_FILENAME=server.pem", "SSL_KEY_CREDENTIALS=password"]
        name = self.start("--volume", f"{secrets}:/etc/kafka/secrets", *(f"--env=KAFKA_{each}" for each in variables))
        exchange({**HOST, "security.protocol": "SSL", "ssl.ca.location": str(secrets / "ca")})
        self.assertNotIn("key-secret", podman("logs", name))

    def test_refusals_say_what_to_do(self):
        for options, code, advice in [
                (["--env", "KAFKA_DEFAULT_REPLICATION_FACTOR=3", "samsa"], 1, "KAFKA_CONTROLLER_QUORUM_VOTERS"),
                (["--env", "KAFKA_AUTHORIZER_CLASS_NAME=my.Authorizer", "samsa"], 1, "StandardAuthorizer"),
                (["--env", "SAMSA_TOPICS=orders:many", "samsa"], 1, "SAMSA_TOPICS"),
                (["samsa", "kafka-topics.sh", "--under-replicated-partitions"], 2, "samsa topic"),
                (["samsa", "kafka-console-consumer", "--include", "a.*"], 2, "samsa consume")]:
            with self.subTest(options):
                self.assertIn(advice, podman("run", "--rm", *options, code=code))


class Compose(unittest.TestCase):
    def compose(self, *words, code=0):
        return run(WORK / "compose/bin/docker-compose", "--file", HERE / f"compose/{self.layout}.yaml", *words, code=code)

    def up(self, layout, *services):
        self.layout = layout
        self.addCleanup(self.compose, "down", "--volumes", "--timeout", "0")
        try:
            self.compose("up", "--detach", "--wait", *services)
        except AssertionError as error:
            self.fail(f"{error}\n{self.compose('logs')}")

    def exchange_and_restart(self, client=HOST):
        exchange(client)
        self.compose("down")
        self.compose("up", "--detach", "--wait")
        self.assertEqual(read(client, "orders", 2), [b"plain", b"committed"])

    def await_brokers(self, count: int, client: dict = HOST) -> None:
        wait(f"{count} brokers are in one cluster",
             lambda: len(AdminClient(client).list_topics(timeout=PATIENCE).brokers) == count)

    def await_line(self, service: str, text: str) -> None:
        wait(f"{service} says '{text}'", lambda: text in self.compose("logs", service))

    def lose_volume(self, number: int) -> None:
        self.compose("rm", "--stop", "--force", f"kafka{number}")
        podman("volume", "rm", f"compose_data{number}")

    def test_confluent_with_zookeeper(self):
        self.up("confluent-zookeeper")
        self.compose("run", "--rm", "-T", "init")
        stray = "cub kafka-ready -b kafka:29092 1 120; kafka-topics --zookeeper other --create --topic stray; echo $?"
        for place in [("run", "--rm", "-T", "init"), ("exec", "-T", "kafka")]:
            self.assertRegex(self.compose(*place, "sh", "-c", stray), r"(?s)(?=.*--bootstrap-server).*\b2\n")
        self.assertEqual(partitions(HOST), {"orders": 2})
        self.exchange_and_restart()

    def test_confluent_local(self):
        self.up("confluent-local")
        self.exchange_and_restart()

    def test_wurstmeister(self):
        self.up("wurstmeister")
        self.assertEqual(partitions(HOST), {"orders": 3, "prices": 1})
        self.assertIn("cleanup.policy=compact",
                      self.compose("exec", "-T", "kafka1", *"kafka-topics.sh --zookeeper zookeeper --describe".split()))
        self.exchange_and_restart()

    def test_bitnami_with_zookeeper(self):
        self.up("bitnami-zookeeper")
        self.exchange_and_restart()

    def test_bitnami_with_kraft_and_users(self):
        self.up("bitnami-kraft")
        login = {**HOST, "security.protocol": "SASL_PLAINTEXT", "sasl.username": "bob", "sasl.password": "bob-secret"}
        self.exchange_and_restart({**login, "sasl.mechanism": "PLAIN"})
        self.assertIsNone(send({**login, "sasl.mechanism": "SCRAM-SHA-512"}, "orders", b"later"))

    def test_three_brokers_for_zookeeper_survive_any_order_and_a_lost_volume(self):
        self.up("three-zookeeper")
        self.await_brokers(3)
        exchange(HOST, "first")
        admin = AdminClient(HOST)
        admin.create_topics([NewTopic("orders", 1, 3)])["orders"].result(PATIENCE)
        self.assertIsNone(send(HOST, "orders", b"kept"))
        self.compose("down")
        self.compose("up", "--detach", "kafka3")
        self.await_line("kafka3", "waits for its cluster's metadata")
        self.compose("up", "--detach", "--wait", "kafka2", "kafka3")
        self.compose("up", "--detach", "--wait")
        self.lose_volume(1)
        self.compose("--profile", "later", "up", "--detach", "--wait")
        self.addCleanup(self.compose, "--profile", "later", "down", "--volumes", "--timeout", "0")
        self.await_brokers(4)
        self.assertEqual(read(HOST, "orders", 1), [b"kept"])

    def test_brokers_join_one_that_ran_alone_and_never_split(self):
        self.up("three-zookeeper", "kafka2")
        second = {**HOST, "bootstrap.servers": "127.0.0.1:9093"}
        exchange(second)
        self.compose("up", "--detach", "--wait", "kafka1")
        self.await_brokers(2)
        self.assertEqual(read(HOST, "orders", 2), [b"plain", b"committed"])
        self.compose("stop", "--timeout", "0")
        self.compose("up", "--detach", "--wait", "kafka3")  # Nothing tells it of the others.
        self.compose("up", "--detach", "kafka2")
        self.await_line("kafka2", "belongs to another cluster")
        self.lose_volume(3)
        self.lose_volume(2)
        self.compose("up", "--detach", "kafka1")
        self.await_line("kafka1", "waits for its cluster's metadata")
        self.compose("up", "--detach", "kafka2")
        self.await_line("kafka2", "its volume is now empty")

    def test_a_chain_of_brokers_with_unlike_names_meets_in_zookeeper(self):
        data = self.enterContext(tempfile.TemporaryDirectory())
        zookeeper = subprocess.Popen(["java", "-XX:TieredStopAtLevel=1", "-Dzookeeper.admin.enableServer=false", "-cp",
                                      f"{WORK}/zookeeper/*", "org.apache.zookeeper.server.ZooKeeperServerMain", "2181",
                                      data, "2000"], stdout=subprocess.DEVNULL)
        self.addCleanup(zookeeper.wait)
        self.addCleanup(zookeeper.kill)
        self.up("chain")
        self.await_brokers(3)
        exchange(HOST)
        self.compose("up", "--detach", "--wait", "--force-recreate", "--renew-anon-volumes", "--timeout", "0")
        self.await_brokers(3)  # The entries of the old containers were still in ZooKeeper.
        self.assertEqual(partitions(HOST), {})

    def test_brokers_on_the_hosts_network_form_one_cluster(self) -> None:
        self.up("host-network", "kafka1", "kafka2", "kafka3")
        inside = ("exec", "-T", "kafka1")
        self.compose(*inside, *"cub kafka-ready -b localhost:9092 3 120".split())
        topics = (*inside, "kafka-topics", "--zookeeper", "localhost", "--topic", "spread")
        self.compose(*topics, "--create", "--partitions", "3", "--replication-factor", "1")
        self.compose("up", "--detach", "last")
        self.await_line("last", "Set SAMSA_REGISTRY=true")
        self.assertNotIn("is ready", self.compose("logs", "last"))
        with unittest.mock.patch.dict("os.environ", REGISTRY="true"):
            self.compose("up", "--detach", "--wait", "last")
        self.assertEqual(self.compose(*inside, *"samsa consume orders -c local --quiet --format %o".split()), "01")
        self.compose("stop", "kafka3")
        wait("a partition has no leader", lambda: "Leader: none" in self.compose(*topics, "--describe"))

    def test_replicas_form_one_cluster_in_each_project(self):
        self.up("replicas")
        beside = ("--project-name", "beside")
        self.addCleanup(self.compose, *beside, "down", "--volumes", "--timeout", "0")
        self.compose(*beside, "up", "--detach", "--wait")
        outputs = [self.compose(*project, "run", "--rm", "-T", "client") for project in [(), beside]]
        for output in outputs:
            self.assertRegex(output, r"sent\nProcessed a total of 1 messages\norders:0:1\nCluster ID")
        self.assertNotEqual(*(output.split()[-1] for output in outputs))

    def test_brokers_with_logins_form_a_cluster_and_guard_their_controller(self):
        self.up("sasl-zookeeper")
        login = {**HOST, "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN", "sasl.username": "admin",
                 "sasl.password": "admin-secret"}
        self.await_brokers(2, login)
        self.assertEqual(read(login, "prices", 2), [b'{"price":5}', b'{"price":7}'])
        self.assertIn("CONTROLLER:SASL_PLAINTEXT", self.compose(
            "exec", "-T", "kafka1", "sh", "-c", "cat $SAMSA_HOME/clusters/local/cluster.json"))

    def test_the_projects_file(self):
        self.up("project-file")
        self.compose("down")
        self.compose("up", "--detach", "--wait")
        self.assertEqual(self.compose("exec", "-T", "kafka", *"samsa consume orders -c local --quiet".split()), '{"id":1}\n{"id":2}\n')
        login = {**HOST, "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "SCRAM-SHA-512",
                 "sasl.username": "billing", "sasl.password": "billing-secret"}
        self.assertEqual(read(login, "prices", 2), [b'{"price":5}', b'{"price":7}'])
        self.assertEqual(partitions(login), {"prices": 1})
        self.assertNotIn("-secret", self.compose("logs"))

    def test_a_cluster_gets_each_seed_message_once(self):
        self.up("project-cluster")
        inside = ("exec", "-T", "kafka", "sh", "-c")
        self.assertEqual(self.compose(*inside, "samsa consume prices -c local --quiet"), '{"price":5}\n{"price":7}\n')
        self.assertEqual(self.compose(*inside, "samsa consume orders -c local --quiet --format '%o '"), "0 1 ")
        self.assertRegex(self.compose(*inside, "kafka-topics --bootstrap-server $HOSTNAME:9092 --describe --topic prices"),
                         r"Topic: prices\t.*ReplicationFactor: 3")

    def test_inner_and_outer_listener(self):
        self.up("two-listeners", "kafka")
        exchange(HOST)
        self.assertIn("committed", self.compose("run", "--rm", "-T", "inside"))
        self.assertEqual(self.compose("logs", "kafka").count("KAFKA_JMX_PORT"), 1)

    def test_three_nodes(self):
        self.up("three-nodes")
        client = {**HOST, "bootstrap.servers": "127.0.0.1:19092,127.0.0.1:29092,127.0.0.1:39092"}
        exchange(client)
        partition = AdminClient(client).list_topics("orders", PATIENCE).topics["orders"].partitions[0]
        self.assertEqual(sorted(partition.replicas), [1, 2, 3])
        self.compose("kill", f"kafka-{partition.leader}")
        self.assertIsNone(send(client, "orders", b"later"))
        self.assertEqual(read(client, "orders", 3), [b"plain", b"committed", b"later"])
        self.compose("up", "--detach", "--wait")

    def test_separate_controller_with_an_authorizer(self):
        self.up("separate-controller")
        exchange(HOST)

    def test_sasl(self):
        self.up("sasl")
        login = {**HOST, "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN"}
        exchange({**login, "sasl.username": "admin", "sasl.password": "admin-secret"})
        denied = send({**login, "sasl.username": "ann", "sasl.password": "ann-secret"}, "orders", b"denied")
        self.assertEqual(denied.code(), KafkaError.TOPIC_AUTHORIZATION_FAILED)
        errors = []
        stranger = Producer({**login, "sasl.username": "admin", "sasl.password": "wrong-secret",
                             "error_cb": lambda error: errors.append(error.code())})
        wait("the stranger is refused", lambda: stranger.poll(0) >= 0 and KafkaError._AUTHENTICATION in errors)
        self.assertNotIn("-secret", self.compose("logs"))

    def test_init_container(self):
        self.up("init", "application")
        self.assertEqual(partitions(HOST), {"orders": 3, "payments": 1})
        self.assertRegex(self.compose("logs", "--no-log-prefix", "init"), r"\norders\npayments\n(?s:.*)compact")
        exchange(HOST)


class Testcontainers(unittest.TestCase):
    def test_python(self):
        with KafkaContainer("samsa:8.0.0").with_kraft() as kafka:
            exchange({"bootstrap.servers": kafka.get_bootstrap_server()})

    def test_python_with_zookeeper(self):
        with KafkaContainer("samsa") as kafka:
            exchange({"bootstrap.servers": kafka.get_bootstrap_server()})

    def test_java(self):
        output = run("java", "-XX:TieredStopAtLevel=1", "-cp", f"{WORK}/java/*", HERE / "java/Check.java")
        self.assertEqual(output.count("read [plain, committed]"), 2, output)

    def test_go(self):
        self.assertIn("read [plain committed]", run(WORK / "go-check"))

    def test_node(self):
        self.assertIn("read plain,committed", run("node", WORK / "node/check.js"))


if __name__ == "__main__":
    unittest.main()
