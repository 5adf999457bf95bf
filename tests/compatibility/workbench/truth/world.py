"""A secure local cluster with topics and consumers, and the steps that damage and repair it."""
import concurrent.futures
import json
import multiprocessing
import subprocess
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import (AclBinding, AclBindingFilter, AclOperation, AclPermissionType, AdminClient, NewTopic,
                                   ResourcePatternType, ResourceType)

PROCESSES = multiprocessing.get_context("forkserver")
BROKERS = (1, 2, 3)
# Each topic has its min.insync.replicas and the replicas of each partition.
TOPICS = {
    "orders": (2, [[1, 2, 3], [2, 3, 1], [3, 1, 2]]),
    "strict": (3, [[1, 2, 3], [3, 2, 1]]),
    "solo": (1, [[1], [2]]),
    "ledger": (2, [[2, 1, 3]]),
    "backlog": (2, [[1, 2, 3], [3, 1, 2]]),
}
PARTITIONS = [(topic, index) for topic, (_, replicas) in TOPICS.items() for index in range(len(replicas))]
APPS = {"app-billing": ["orders", "solo"], "app-audit": ["ledger", "strict"], "app-shipping": ["orders"]}
# These two never move. The first has a member that has committed on one of its two partitions; the second has none.
STUCK, ABANDONED = "idle-stuck", "idle-abandoned"
GROUPS = APPS | {STUCK: ["backlog"], ABANDONED: ["backlog"]}
# The resources on which the watching user, alice, has an ACL that a step can withdraw.
RESOURCES = [("cluster", "kafka-cluster"), *(("topic", name) for name in TOPICS), *(("group", name) for name in GROUPS)]


def consume(settings, group, stalled):
    consumer = Consumer(settings | {
        "group.id": group, "auto.offset.reset": "earliest", "enable.auto.commit": False, "session.timeout.ms": 4000,
        "heartbeat.interval.ms": 500, "topic.metadata.refresh.interval.ms": 2000, "reconnect.backoff.max.ms": 1000})
    consumer.subscribe(GROUPS[group])
    uncommitted = False
    while multiprocessing.parent_process().is_alive():
        try:
            uncommitted = bool(consumer.consume(100, 0.2)) or uncommitted
            if uncommitted and not stalled.value:
                consumer.commit(asynchronous=False)
                uncommitted = False
        except KafkaException:
            time.sleep(0.2)  # The cluster is damaged on purpose, so the consumer keeps trying.


class World:
    def __init__(self, samsa, name, options, patience):
        self.samsa, self.name, self.patience = samsa, name, patience
        self.down = {}  # broker -> "kill" or "pause"
        self.withdrawn = set()
        self.consumers = {}  # group -> its process, and the flag that stalls it
        self.cluster = json.loads(self.command("up", name, "--secure", "--json", "--show-passwords", *options))
        self.addresses = dict(zip(BROKERS, self.cluster["bootstrapServers"].split(","), strict=True))

    def command(self, *arguments):
        done = subprocess.run([self.samsa, "cluster", *map(str, arguments)], capture_output=True, text=True,
                              timeout=300)
        if done.returncode != 0:
            raise RuntimeError(f"samsa cluster {arguments} ended with {done.returncode}: {done.stderr}")
        return done.stdout

    def login(self, user):
        """SCRAM would take most of the run's processor time, because every measurement opens new connections."""
        password = next(each["password"] for each in self.cluster["users"] if each["name"] == user)
        return {"bootstrap.servers": self.cluster["bootstrapServers"], "security.protocol": "SASL_SSL",
                "sasl.mechanism": "PLAIN", "sasl.username": user, "sasl.password": password,
                "ssl.ca.location": self.cluster["caFile"]}

    def settings(self):
        """Returns the settings of a new client that starts from the running brokers."""
        running = [address for broker, address in self.addresses.items() if broker not in self.down]
        return self.login("admin") | {"bootstrap.servers": ",".join(running or self.addresses.values()), "log_level": 0}

    def retry(self, attempt, harmless=()):
        """Calls `attempt` with a new admin client until it succeeds. Leaders may still be moving."""
        deadline = time.monotonic() + self.patience
        while True:
            admin = AdminClient(self.settings())
            try:
                for future in (attempt(admin) or {}).values():
                    future.result(self.patience)
                return
            except KafkaException as error:
                if error.args[0].code() in harmless:
                    return
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.2)

    def populate(self):
        for topic in TOPICS:
            self.create(topic)
        self.retry(lambda admin: admin.create_acls(
            [self.acl(AclBinding, resource) for resource in [*RESOURCES, ("topic", "__")]]))
        for topic in TOPICS:
            self.write(topic, 12 if topic == "backlog" else 2)
        self.commit(STUCK, [TopicPartition("backlog", 0, 12)])
        self.commit(ABANDONED, [TopicPartition("backlog", 0, 1), TopicPartition("backlog", 1, 1)])
        self.start(STUCK, stalled=True)
        for group in APPS:
            self.start(group)

    # Brokers

    def at_once(self, commands):
        with concurrent.futures.ThreadPoolExecutor(len(BROKERS)) as pool:
            list(pool.map(lambda broker: self.command(commands[broker], self.name, broker), commands))

    def damage(self, how, brokers):
        """All go at once, so that a quorum that is lost has no time to record it in the metadata."""
        self.at_once(dict.fromkeys(brokers, how))
        self.down |= dict.fromkeys(brokers, how)

    def repair(self, brokers):
        """A restart returns once the broker is ready, which takes a quorum, so all of them start at once."""
        self.at_once({broker: "restart" if self.down.pop(broker) == "kill" else "resume" for broker in brokers})

    # Consumers

    def start(self, group, stalled=False):
        flag = PROCESSES.RawValue("b", stalled)
        process = PROCESSES.Process(target=consume, args=(self.login("admin") | {"log_level": 0}, group, flag),
                                    daemon=True)
        process.start()
        self.consumers[group] = process, flag

    def stop(self, group):
        process, _ = self.consumers.pop(group)
        process.kill()
        process.join()

    def stall(self, group):
        self.consumers[group][1].value = True

    def running(self):
        return [group for group in APPS if group in self.consumers and not self.consumers[group][1].value]

    def revive(self, group):
        if group in self.consumers:
            self.consumers[group][1].value = False
        else:
            self.start(group)

    def commit(self, group, offsets):
        def attempt(_):
            consumer = Consumer(self.settings() | {"group.id": group})
            try:
                for each in consumer.commit(offsets=offsets, asynchronous=False):
                    if each.error:
                        raise KafkaException(each.error)
            finally:
                consumer.close()
        self.retry(attempt)

    # ACLs

    @staticmethod
    def acl(make, resource):
        kind, name = resource
        types = {"cluster": ResourceType.BROKER, "topic": ResourceType.TOPIC, "group": ResourceType.GROUP}
        pattern = ResourcePatternType.PREFIXED if name == "__" else ResourcePatternType.LITERAL
        return make(types[kind], name, pattern, "User:alice", "*", AclOperation.ALL, AclPermissionType.ALLOW)

    def withdraw(self, resource):
        self.retry(lambda admin: admin.delete_acls([self.acl(AclBindingFilter, resource)], request_timeout=10))
        self.withdrawn.add(resource)

    def grant(self):
        self.retry(lambda admin: admin.create_acls([self.acl(AclBinding, each) for each in self.withdrawn],
                                                   request_timeout=10))
        self.withdrawn.clear()

    # Topics and messages

    def create(self, topic):
        minimum, replicas = TOPICS[topic]
        wanted = NewTopic(topic, len(replicas), replica_assignment=replicas,
                          config={"min.insync.replicas": str(minimum)})
        self.retry(lambda admin: admin.create_topics([wanted]), [KafkaError.TOPIC_ALREADY_EXISTS])

    def recreate(self, topic):
        readers = [group for group in self.running() if topic in GROUPS[group]]
        for group in readers:
            self.stop(group)
        self.retry(lambda admin: admin.delete_topics([topic]), [KafkaError.UNKNOWN_TOPIC_OR_PART])
        self.create(topic)
        self.write(topic, 3)
        for group in readers:
            self.start(group)

    def send(self, producer, topic, count, age_seconds=0):
        errors = []
        for index in range(len(TOPICS[topic][1])):
            for _ in range(count):
                producer.produce(topic, b"work", partition=index, timestamp=int((time.time() - age_seconds) * 1000),
                                 on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        for error in filter(None, errors):
            raise KafkaException(error)

    def write(self, topic, count, age_seconds=0):
        settings = self.settings() | {"message.timeout.ms": 10000}
        self.retry(lambda _: self.send(Producer(settings), topic, count, age_seconds))

    def abort(self, topic, count):
        def attempt(_):
            producer = Producer(self.settings() | {"transactional.id": "truth", "transaction.timeout.ms": 20000})
            producer.init_transactions(20)
            producer.begin_transaction()
            self.send(producer, topic, count)
            producer.abort_transaction(20)
        self.retry(attempt)

    def delete_records(self, topic, index):
        self.retry(lambda admin: admin.delete_records([TopicPartition(topic, index, -1)], request_timeout=10))


def steps(world, random):
    """Yields each step's description and action. Every kind comes once per round, in a random order."""
    def break_brokers(how, count):
        running = [broker for broker in BROKERS if broker not in world.down]
        chosen = sorted(random.sample(running, min(count, len(running))))
        return chosen and (f"{how} brokers {chosen}", lambda: world.damage(how, chosen))

    def repair():
        # One broker alone cannot start, so it never comes back into a cluster without a quorum.
        chosen = sorted(random.sample(sorted(world.down), random.randint(max(1, len(world.down) - 1), len(world.down))))
        return f"repair brokers {chosen}", lambda: world.repair(chosen)

    def on_any(text, action, choices, *arguments):
        choice = random.choice(choices) if choices else None
        return choice and (text.format(choice, *arguments), lambda: action(choice, *arguments))

    def with_quorum(step):
        return len(world.down) <= 1 and step

    kinds = [
        lambda: break_brokers("kill", 1),
        lambda: break_brokers("pause", 1),
        lambda: break_brokers(random.choice(["kill", "pause"]), random.choice([2, 2, 3])),
        lambda: on_any("stop {}", world.stop, [group for group in APPS if group in world.consumers]),
        lambda: on_any("stall {}", world.stall, world.running()),
        lambda: on_any("revive {}", world.revive, [group for group in APPS if group not in world.running()]),
        lambda: on_any("revive {}", world.revive, [group for group in APPS if group not in world.running()]),
        lambda: with_quorum(on_any("withdraw the ACL on {}", world.withdraw,
                                   [each for each in RESOURCES if each not in world.withdrawn])),
        lambda: with_quorum(on_any("write to {}: {} messages per partition, {} s old", world.write,
                                   ["orders", "ledger"], random.randint(5, 25), random.choice([0, 3600]))),
        lambda: with_quorum(on_any("abort a transaction on {} with {} messages per partition", world.abort,
                                   ["orders", "ledger"], random.randint(1, 25))),
        lambda: with_quorum(on_any("delete the records of {}-{}", world.delete_records, ["orders", "ledger"], 0)),
        lambda: not world.down and on_any("recreate {}", world.recreate, ["orders", "strict", "solo", "ledger"]),
    ]
    pending = []
    while True:
        # Damage lasts a few steps, so that faults overlap but the cluster is often healthy.
        if world.down and random.random() < (0.4 if len(world.down) == 1 else 0.8):
            yield repair()
        elif world.withdrawn and len(world.down) <= 1 and random.random() < 0.4:
            yield "grant all ACLs again", world.grant
        else:
            pending = pending or random.sample(kinds, len(kinds))
            if step := pending.pop()():
                yield step
