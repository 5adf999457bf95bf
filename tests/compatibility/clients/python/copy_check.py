"""samsa replay between two local clusters whose registries give the same IDs to different schemas.

Confluent's deserializers read the copies in all three formats. A masked copy of several topics is killed with -9 and
resumed, arrives exactly once, and leaves no original in the target's files or in Samsa's own.
It starts its own clusters. Needs SAMSA (the program); prints one line for each fact. COPY_MESSAGES: how many (9,000).
"""
import json
import os
import pathlib
import signal
import struct
import subprocess
import sys
import tempfile
import time
import zlib
from collections import Counter

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import attempt, check

SAMSA = os.environ["SAMSA"]
COUNT = int(os.environ.get("COPY_MESSAGES", "9000"))
SECRET = "planted"
PARTITIONS = 3


def samsa(*words):
    done = attempt(SAMSA, *words)
    printed.append(done.stdout + done.stderr)
    return done


class Cluster:
    def __init__(self, name):
        self.name = name
        started = samsa("cluster", "up", name, "--brokers", "1", "--registry")
        check(f"{name} starts", started.returncode == 0, started.stderr)
        running.append(name)
        env = dict(line.split("=", 1) for line in samsa("cluster", "env", name).stdout.splitlines())
        self.servers, self.url = env["BOOTSTRAP_SERVERS"], env["SCHEMA_REGISTRY_URL"]
        self.admin = AdminClient({"bootstrap.servers": self.servers, "log_level": 0})

    @property
    def registry(self):
        """A new client each time, because a client remembers what it has seen."""
        return SchemaRegistryClient({"url": self.url})

    def topics(self):
        return self.admin.list_topics(timeout=30).topics

    def fill(self, topic, messages, **settings):
        """The producer's partitioner is librdkafka's, CRC32."""
        self.admin.create_topics([NewTopic(topic, PARTITIONS, 1, config=settings)])[topic].result(30)
        producer = Producer({"bootstrap.servers": self.servers, "compression.type": "none"})
        for key, value, headers in messages:
            producer.produce(topic, value, key, headers=headers)
        producer.flush(60)

    def consumer(self):
        return Consumer({"bootstrap.servers": self.servers, "group.id": "check", "enable.auto.commit": False,
                         "enable.partition.eof": True, "isolation.level": "read_committed", "fetch.wait.max.ms": 20})

    def read(self, topic):
        consumer = self.consumer()
        left = set(self.topics()[topic].partitions)
        consumer.assign([TopicPartition(topic, each, 0) for each in left])
        found = []
        while left:
            for message in consumer.consume(1000, 0.2):
                left.discard(message.partition()) if message.error() else found.append(message)
        consumer.close()
        return found

    def has_committed(self, topic, offsets):
        if topic not in self.topics():
            return False
        consumer = self.consumer()
        total = sum(consumer.get_watermark_offsets(TopicPartition(topic, p), 10)[1] for p in range(PARTITIONS))
        consumer.close()
        return total >= offsets


def context(topic, headers=None, field=MessageField.VALUE):
    return SerializationContext(topic, field, headers)


def email(number):
    return f"{SECRET}{number}@mail.example"


def avro_customer(version):
    fields = [{"name": "n", "type": "int"}, {"name": "email", "type": "string"}, {"name": "home", "type": "shop.Address"}]
    fields += [{"name": f"since{each}", "type": "int", "default": 0} for each in range(2, version + 1)]
    return Schema(json.dumps({"type": "record", "name": "Customer", "namespace": "shop", "fields": fields}), "AVRO",
                  [SchemaReference("shop.Address", "shop.Address", 1)])


def protobuf_payment():
    """The class of a message whose file imports another file."""
    kinds = descriptor_pb2.FieldDescriptorProto
    money = descriptor_pb2.FileDescriptorProto(name="money.proto", package="shop", syntax="proto3")
    money.message_type.add(name="Money").field.add(name="cents", number=1, type=kinds.TYPE_INT64, label=1)
    payment = descriptor_pb2.FileDescriptorProto(name="payment.proto", package="shop", syntax="proto3",
                                                 dependency=["money.proto"])
    payment.message_type.add(name="Unused")
    fields = payment.message_type.add(name="Payment").field
    fields.add(name="n", number=1, type=kinds.TYPE_INT32, label=1)
    fields.add(name="email", number=2, type=kinds.TYPE_STRING, label=1)
    fields.add(name="amount", number=3, type=kinds.TYPE_MESSAGE, type_name=".shop.Money", label=1)
    pool = descriptor_pool.DescriptorPool()
    pool.Add(money)
    pool.Add(payment)
    return message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Payment"))


def fill_source(prod):
    registry = prod.registry
    registry.register_schema("shop.Address", Schema(json.dumps(
        {"type": "record", "name": "Address", "namespace": "shop", "fields": [{"name": "city", "type": "string"}]}), "AVRO"))
    writers = {}
    for version in (1, 2, 3):
        registry.register_schema("customers-value", avro_customer(version))
        writers[version] = AvroSerializer(registry, avro_customer(version), conf={"auto.register.schemas": False})

    def customer(number):
        # Version 3 is used only in the middle, where a plan's sample does not look.
        version = 1 if number < COUNT // 3 else 3 if abs(number - COUNT // 2) < 5 else 2
        value = {"n": number, "email": email(number % 500), "home": {"city": "Prague"}}
        return f"c-{number}".encode(), writers[version](value, context("customers")), [("trace", b"t")]

    prod.fill("customers", map(customer, range(COUNT)), **{"cleanup.policy": "compact", "max.message.bytes": "2000000"})

    write_payment = ProtobufSerializer(Payment, registry, {"schema.id.serializer": header_schema_id_serializer})

    def payment(number):
        headers = [("trace", b"t")]
        message = Payment(n=number, email=email(number % 500))
        message.amount.cents = 1250
        # The key is a 64-bit number whose first bytes look like schema ID 1.
        return struct.pack(">q", (1 << 24) + number), write_payment(message, context("payments", headers)), headers

    prod.fill("payments", map(payment, range(COUNT // 3)))

    registry.register_schema("shop.Place", Schema(json.dumps(
        {"title": "Place", "type": "object", "properties": {"city": {"type": "string"}}}), "JSON"))
    ticket = Schema(json.dumps({"title": "Ticket", "type": "object", "required": ["email"], "properties": {
        "n": {"type": "integer"}, "email": {"type": "string"}, "place": {"$ref": "place.json"}}}), "JSON",
        [SchemaReference("place.json", "shop.Place", 1)])
    write_ticket = JSONSerializer(ticket, registry)
    write_key = AvroSerializer(registry, '"string"')
    prod.fill("tickets", ((write_key(f"t-{n}", context("tickets", field=MessageField.KEY)),
                           write_ticket({"n": n, "email": email(n), "place": {"city": "Prague"}}, context("tickets")), [])
                          for n in range(60)))


def values(cluster, topic, kind):
    registry = cluster.registry
    read = (AvroDeserializer(registry) if kind == "customers" else JSONDeserializer(None, schema_registry_client=registry)
            if kind == "tickets" else ProtobufDeserializer(Payment, schema_registry_client=registry))
    found = []
    for message in cluster.read(topic):
        value = read(message.value(), context(topic, message.headers()))
        if kind == "payments":
            value = {"n": value.n, "email": value.email, "cents": value.amount.cents}
        found.append((message, value))
    return found


def check_refusals(prod, dev):
    copy = ["replay", "-c", "prod", "-t", "customers", "--to-cluster", "dev", "--yes"]
    mistyped = samsa(*copy, "--to-topic", "custmers")
    check("a plain replay does not create a mistyped topic",
          mistyped.returncode == 3 and "custmers" not in dev.topics(), mistyped.stderr)
    samsa("connection", "add", "elsewhere", "--servers", dev.servers, "--yes")
    remote = samsa("replay", "-c", "prod", "-t", "tickets", "--to-cluster", "elsewhere", "--mask", "value.email", "--yes")
    check("a target that is not local needs --create-topics",
          remote.returncode == 3 and "--create-topics" in remote.stderr and "tickets" not in dev.topics(), remote.stderr)
    dev.fill("kept", [])
    foreign = samsa(*copy, "--to-topic", "kept")
    check("IDs that mean something else stop the plan",
          foreign.returncode == 3 and "--copy-schemas" in foreign.stderr and not dev.read("kept"), foreign.stderr)
    kept = samsa(*copy, "--to-topic", "kept", "--keep-schema-ids", "--plan")
    check("unless they are to be kept", kept.returncode == 0 and "Warning: Schema ID" in kept.stderr, kept.stderr)
    with tempfile.NamedTemporaryFile("w", suffix=".ndjson") as export:
        export.write(subprocess.check_output([SAMSA, "search", "-q", "-c", "prod", "-t", "customers", "--where",
                                              "value.n < 3"], text=True))
        export.flush()
        imported = samsa("import", export.name, "-c", "dev", "-t", "kept", "--yes")
        check("the same holds for an export", imported.returncode == 3 and "--keep-schema-ids" in imported.stderr,
              imported.stderr)
    typo = samsa(*copy, "--copy-schemas", "--mask", "value.emial", "--yes")
    check("a rule that matches nothing stops the copy",
          typo.returncode == 3 and "No sampled message has value.emial" in typo.stderr, typo.stderr)
    check("a plan creates nothing", "customers" not in dev.topics() and
          "customers-value" not in dev.registry.get_subjects())

    good = [(b"k", json.dumps({"email": email(n)}).encode(), []) for n in range(1500)]
    prod.fill("broken", good + [(b"k", b'{"email": "' + email(0).encode(), [])] + good)
    broken = samsa("replay", "-c", "prod", "-t", "broken", "--to-cluster", "dev", "--mask", "value.email", "--yes")
    check("a message that cannot be masked stops the copy",
          broken.returncode == 3 and "offset 1500 cannot be masked" in broken.stderr and len(dev.read("broken")) <= 1500,
          broken.stderr)


def check_one_topic(prod, dev):
    done = samsa(*"replay -c prod -t customers --to-cluster dev --to-topic customers --copy-schemas --mask value.email --yes".split())
    check("a masked copy creates its topic", done.returncode == 0, done.stderr)
    resource = ConfigResource("topic", "customers")
    settings = dev.admin.describe_configs([resource])[resource].result(30)
    check("like the source", len(dev.topics()["customers"].partitions) == PARTITIONS and
          [settings[name].value for name in ("cleanup.policy", "max.message.bytes", "retention.ms")] ==
          ["compact", "2000000", "-1"])
    fields = [len(json.loads(dev.registry.get_version("customers-value", each).schema.schema_str)["fields"])
              for each in dev.registry.get_versions("customers-value")]
    check("versions are registered in order, also one met in mid-run", fields == [3, 4, 5], fields)
    before = {message.key(): (message, value) for message, value in values(prod, "customers", "customers")}
    after = values(dev, "customers", "customers")
    check("Confluent reads the Avro copy, and only the email differs", len(after) == COUNT and all(
        {**value, "email": ""} == {**before[message.key()][1], "email": ""} and SECRET not in value["email"]
        for message, value in after))
    check("equal emails get equal pseudonyms", len({(value["n"] % 500, value["email"]) for _, value in after}) == 500)
    check("keys keep their partitions, timestamps and headers", all(
        (message.partition(), message.timestamp(), message.headers()) ==
        (lambda was: (was.partition(), was.timestamp(), was.headers()))(before[message.key()][0]) for message, _ in after))

    part = samsa("replay", "-c", "prod", "-t", "payments", "--to-cluster", "dev", "--to-topic", "some", "--copy-schemas",
                 "--mask", "value.email=hide", "--where", f'value.email == "{email(7)}"', "--limit", "2", "--drop-headers")
    some = values(dev, "some", "payments") if part.returncode == 0 else []
    check("a condition and a limit choose messages, and only the schema's header stays",
          len(some) == 2 and all(value["n"] % 500 == 7 and [name for name, _ in message.headers()] == ["__value_schema_id"]
                                 for message, value in some), part.stderr)
    check("the schema is under the target's subject", "some-value" in dev.registry.get_subjects())

    keyed = samsa("replay", "-c", "prod", "-t", "customers", "--to-cluster", "dev", "--to-topic", "keyed", "--copy-schemas",
                  "--mask", "key", "--mask", "value.email", "--offsets", "0:0-29,2:17")
    masked = dev.read("keyed") if keyed.returncode == 0 else []
    check("a masked key chooses the partition", len(masked) == 31 and all(
        message.partition() == zlib.crc32(message.key()) % PARTITIONS for message in masked) and
        {message.key() for message in masked} != {message.key() for message in prod.read("customers")
          if message.offset() < 30 and message.partition() == 0}, keyed.stderr)


def check_killed_copy(prod, dev):
    samsa("topic", "delete", "customers", "-c", "dev", "--yes")
    dev.registry.delete_subject("customers-value")
    rule = samsa("mask", "add", "*", "value.email", "-c", "prod", "--yes")
    check("the source gets a rule of its own", rule.returncode == 0, rule.stderr)
    command = [SAMSA, "replay", "-c", "prod", "-t", "tickets,customers,payments", "--to-cluster", "dev", "--copy-schemas", "--yes"]
    for topic, offsets in (("customers", 1), ("customers", COUNT * 2 // 3), ("payments", 1)):
        process = subprocess.Popen(command + ["--rate", str(COUNT // 12)], stderr=subprocess.PIPE, text=True)
        deadline = time.monotonic() + 180
        while not dev.has_committed(topic, offsets) and process.poll() is None and time.monotonic() < deadline:
            pass
        process.send_signal(signal.SIGKILL)
        printed.append(process.communicate()[1])
        check(f"it is killed in {topic}", process.returncode == -signal.SIGKILL, printed[-1])
        if offsets == 1 and topic == "customers":
            removed = samsa("mask", "remove", "*", "value.email", "-c", "prod", "--yes")
            check("the rule is removed meanwhile", removed.returncode == 0, removed.stderr)
    last = samsa(*command[1:])
    check("the same command continues it", last.returncode == 0 and "Continues replay" in last.stderr, last.stderr)
    pseudonyms = set()
    for topic, count in (("customers", COUNT), ("payments", COUNT // 3), ("tickets", 60)):
        copied = values(dev, topic, topic)
        check(f"{topic}: Confluent reads each message exactly once",
              Counter(value["n"] for _, value in copied) == Counter(range(count)), len(copied))
        check(f"{topic}: it stayed masked", not any(SECRET in value["email"] for _, value in copied))
        pseudonyms |= {(value["n"] % 500, value["email"]) for _, value in copied}
    check("pseudonyms join across topics and runs", len(pseudonyms) == 500)
    check("a number is not taken for a schema ID",
          {each.key() for each in dev.read("payments")} == {each.key() for each in prod.read("payments")})
    read_key = AvroDeserializer(dev.registry)
    check("keys get the target's IDs", {read_key(each.key(), context("tickets", field=MessageField.KEY))
                                        for each in dev.read("tickets")} == {f"t-{n}" for n in range(60)})
    check("references are registered", {"shop.Address", "shop.Place", "money.proto"} <= set(dev.registry.get_subjects()))
    for name, word in (("prod", "CopyMessages"), ("dev", "ReplayMessages")):
        entries = json.loads(samsa("audit", "list", "-c", name, "--json").stdout)["entries"]
        newest = next(entry for entry in entries if entry["kind"] == word)
        shown = samsa("audit", "describe", str(newest["id"]), "-c", name).stdout
        check(f"the audit log of {name} names what was masked", "value.email" in shown, shown)


def check_files(home):
    """Samsa does not compress what it copies, so an original would be found as it is. The source shows that."""
    source = home / "clusters" / "prod"

    def holds_original(path):
        content = path.read_bytes()
        return any(SECRET.encode(encoding) in content for encoding in ("utf-8", "utf-16-le"))

    files = [path for path in home.rglob("*") if path.is_file()]
    check("the search finds originals in the source's files",
          any(holds_original(path) for path in files if source in path.parents))
    check("and unmasked fields in the target's",
          any(b"Prague" in path.read_bytes() for path in files if home / "clusters" / "dev" in path.parents))
    leaks = [str(path) for path in files if source not in path.parents and holds_original(path)]
    check("no other file has an original", not leaks, leaks)
    check("no command printed one", not any(SECRET in text for text in printed),
          next((text for text in printed if SECRET in text), ""))


printed, running = [], []
Payment = protobuf_payment()
with tempfile.TemporaryDirectory(prefix="samsa-copy-") as directory:
    os.environ["SAMSA_HOME"] = directory
    try:
        source_cluster, target_cluster = Cluster("prod"), Cluster("dev")
        for number in range(12):
            target_cluster.registry.register_schema(f"refunds{number}-value", Schema(json.dumps(
                {"type": "record", "name": f"Refund{number}", "fields": [{"name": "days", "type": "long"}]}), "AVRO"))
        fill_source(source_cluster)
        check_refusals(source_cluster, target_cluster)
        check_one_topic(source_cluster, target_cluster)
        check_killed_copy(source_cluster, target_cluster)
    finally:
        for cluster_name in running:
            samsa("cluster", "down", cluster_name)
    check_files(pathlib.Path(directory))
