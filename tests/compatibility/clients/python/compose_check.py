"""Confluent's deserializers read what `samsa send` composes and generates and what `samsa import --encode` encodes, in
Avro, Protobuf and JSON Schema, with references and with the schema's ID in a header. Needs SAMSA, BOOTSTRAP_SERVERS and
SCHEMA_REGISTRY_URL; prints one line for each fact."""
import datetime
import decimal
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import uuid

from confluent_kafka import OFFSET_BEGINNING, Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONDeserializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import samsa

SAMSA, SERVERS, REGISTRY = (os.environ[name] for name in ("SAMSA", "BOOTSTRAP_SERVERS", "SCHEMA_REGISTRY_URL"))
RUN = uuid.uuid4().hex[:8]
HOME = tempfile.TemporaryDirectory()
admin = AdminClient({"bootstrap.servers": SERVERS})
registry = SchemaRegistryClient({"url": REGISTRY})


def fact(text, holds, seen=None):
    assert holds, f"{text}: {seen}"
    print("ok  ", text, flush=True)


def change(*words, **options):
    return samsa(*words, "-b", SERVERS, "--registry", REGISTRY, "--yes", env={"SAMSA_HOME": HOME.name}, with_errors=True, **options)


def create(name, partitions=1):
    topic = f"{name}-{RUN}"
    admin.create_topics([NewTopic(topic, partitions)])[topic].result()
    return topic


def read(topic):
    consumer = Consumer({"bootstrap.servers": SERVERS, "group.id": RUN, "enable.auto.commit": False,
                         "enable.partition.eof": True, "fetch.wait.max.ms": 20})
    left = set(consumer.list_topics(topic).topics[topic].partitions)
    consumer.assign([TopicPartition(topic, each, OFFSET_BEGINNING) for each in left])
    messages = []
    while left:
        message = consumer.poll(60)
        if message.error():
            left.discard(message.partition())
        else:
            messages.append(message)
    consumer.close()
    return messages


def value_of(deserialize, message):
    return deserialize(message.value(), SerializationContext(message.topic(), MessageField.VALUE, message.headers()))


def register(subject, kind, schema, references=()):
    registry.register_schema(subject, Schema(json.dumps(schema), kind, list(references)))


def avro(topic):
    register(f"{topic}-customer", "AVRO", {"type": "record", "name": "shop.Customer",
                                           "fields": [{"name": "email", "type": "string"}]})
    register(f"{topic}-value", "AVRO", {"type": "record", "name": "shop.Order", "fields": [
        {"name": "orderId", "type": "string"}, {"name": "customer", "type": "shop.Customer"},
        {"name": "total", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}, "default": "\0"},
        {"name": "at", "type": ["null", {"type": "long", "logicalType": "timestamp-millis"}], "default": None},
        {"name": "trace", "type": ["null", {"type": "string", "logicalType": "uuid"}], "default": None},
        {"name": "tags", "type": {"type": "map", "values": ["int", "string"]}, "default": {}}]},
        [SchemaReference("shop.Customer", f"{topic}-customer", 1)])
    return AvroDeserializer(registry)


def protobuf(topic):
    """The order is not the first type of its file, and imports the customer."""
    customer = descriptor_pb2.FileDescriptorProto(name=f"{topic}.proto", package="shop", syntax="proto3")
    customer.message_type.add(name="Customer").field.add(name="email", number=1, type=9, label=1, json_name="email")
    order = descriptor_pb2.FileDescriptorProto(name="order.proto", package="shop", syntax="proto3", dependency=[customer.name])
    order.message_type.add(name="Unused")
    fields = order.message_type.add(name="Order").field
    fields.add(name="order_id", number=1, type=9, label=1, json_name="orderId")
    fields.add(name="customer", number=2, type=11, type_name=".shop.Customer", label=1, json_name="customer")
    fields.add(name="counts", number=3, type=18, label=3, json_name="counts")
    pool = descriptor_pool.DescriptorPool()
    pool.Add(customer)
    pool.Add(order)
    kind = message_factory.GetMessageClass(pool.FindMessageTypeByName("shop.Order"))
    ProtobufSerializer(kind, registry)(kind(), SerializationContext(topic, MessageField.VALUE))  # registers both files
    deserialize = ProtobufDeserializer(kind, schema_registry_client=registry)
    return lambda data, context: json_format.MessageToDict(deserialize(data, context))


def json_schema(topic):
    register(f"{topic}-customer", "JSON", {"type": "object", "required": ["email"],
                                           "properties": {"email": {"type": "string", "format": "email"}}})
    register(f"{topic}-value", "JSON", {
        "$schema": "http://json-schema.org/draft-07/schema#", "title": "Order", "type": "object",
        "properties": {"orderId": {"type": "string", "pattern": "^A-[0-9]+$"}, "customer": {"$ref": "customer.json"},
                       "count": {"type": "integer", "exclusiveMinimum": 10, "maximum": 20, "multipleOf": 5}},
        "required": ["orderId", "customer"], "additionalProperties": False},
        [SchemaReference("customer.json", f"{topic}-customer", 1)])
    return JSONDeserializer(None, schema_registry_client=registry)


def order_text(number):
    return json.dumps({"orderId": f"A-{number}", "customer": {"email": f"c{number}@example.com"}})


def check_format(prepare, framing):
    topic = create(f"{prepare.__name__}-{framing}")
    deserialize = prepare(topic)
    title = f"{prepare.__name__}, {framing}"
    # Only the first message says how it is written. Those after it follow the topic.
    first = ["--framing", framing] + (["--message", "Order"] if prepare is protobuf else [])
    change("send", "-t", topic, order_text(1), *first)
    change("send", "-t", topic, stdin=f"{order_text(2)}\n{order_text(3)}\n")
    change("import", "-", "-t", topic, "--encode", stdin=f"{order_text(4)}\n{order_text(5)}\n")
    change("send", "-t", topic, "--generate", "200", "--seed", "7")
    messages = read(topic)
    orders = [value_of(deserialize, message) for message in messages]
    fact(f"{title}: composed and imported messages are read",
         [(each["orderId"], each["customer"]["email"]) for each in orders[:5]] ==
         [(f"A-{number}", f"c{number}@example.com") for number in range(1, 6)], orders[:5])
    fact(f"{title}: generated messages are read, and their keys are their IDs", len(orders) == 205 and all(
        order["customer"]["email"].endswith("@example.com") and message.key().decode() == order["orderId"]
        for order, message in zip(orders[5:], messages[5:], strict=False)), orders[5:8])
    in_header = ["__value_schema_id" in dict(message.headers() or []) for message in messages]
    fact(f"{title}: all have the topic's framing", set(in_header) == {framing == "header"} and (
        framing == "header" or {message.value()[0] for message in messages} == {int(framing == "guid")}))

    bad = json.dumps({"orderId": "A-9", "customer": {"email": 9}})
    said = change("import", "-", "-t", topic, "--encode", stdin=f"{order_text(6)}\n{bad}\n", code=3)
    fact(f"{title}: the line that does not fit is named", "Line 2" in said and "customer.email" in said, said)
    exported = subprocess.run([SAMSA, "search", "-b", SERVERS, "-t", topic, "--where", "offset < 3", "-q"], text=True,
                              capture_output=True, check=True, env={**os.environ, "SAMSA_HOME": HOME.name}).stdout
    change("import", "-", "-t", topic, "--encode", stdin=exported)
    fact(f"{title}: messages that are encoded already pass unchanged",
         [(each.value(), each.headers()) for each in read(topic)[205:]] == [(each.value(), each.headers()) for each in messages[:3]])


def check_avro_types_and_keys():
    topic = create("types")
    deserialize = avro(topic)
    register(f"{topic}-key", "AVRO", "string")
    change("send", "-t", topic, "--key-field", "orderId", json.dumps({
        "orderId": "Zürich", "customer": {"email": "e"}, "total": -12.5, "at": "2026-11-26T14:00:00+01:00",
        "tags": {"plain": 1, "named": {"string": "x"}}}))
    change("import", "-", "-t", create("cells"), "--subject", f"{topic}-value",
          stdin='orderId,customer,total,at\n007,"{""email"": ""e""}",1.5,\n')
    message = read(topic)[0]
    order = value_of(deserialize, message)
    fact("logical types and both forms of unions arrive", order == {
        "orderId": "Zürich", "customer": {"email": "e"}, "total": decimal.Decimal("-12.50"), "trace": None,
        "at": datetime.datetime(2026, 11, 26, 13, tzinfo=datetime.UTC), "tags": {"plain": 1, "named": "x"}}, order)
    fact("the key is encoded too", deserialize(message.key(), SerializationContext(topic, MessageField.KEY)) == "Zürich")
    row = value_of(deserialize, read(f"cells-{RUN}")[0])
    fact("a table's cells get the types of their fields",
         (row["orderId"], row["total"], row["at"]) == ("007", decimal.Decimal("1.5"), None), row)


def check_following_a_producer():
    """librdkafka's partitioner is not Java's, and the subject is not named after the topic."""
    topic = create("foreign", 6)
    schema = json.dumps({"type": "record", "name": f"Click{RUN}", "fields": [{"name": "userId", "type": "string"}]})
    serialize = AvroSerializer(registry, schema, conf={"schema.id.serializer": header_schema_id_serializer,
                                                      "subject.name.strategy": lambda _context, name: name})
    producer = Producer({"bootstrap.servers": SERVERS})
    for number in range(1, 41):
        context = SerializationContext(topic, MessageField.VALUE, [])
        producer.produce(topic, serialize({"userId": "from Python"}, context), f"u-{number}", headers=context.headers)
    assert producer.flush(60) == 0
    change("send", "-t", topic, '{"userId": "from Samsa"}', "--key", "u-{{sequence}}", "--generate", "40")
    places = {"from Samsa": {}, "from Python": {}}
    deserialize = AvroDeserializer(registry)
    for message in read(topic):
        assert message.headers()
        places[value_of(deserialize, message)["userId"]][message.key()] = message.partition()
    fact("subject, framing and partitioner follow another producer",
         len(places["from Samsa"]) == 40 and places["from Samsa"] == places["from Python"], places)


for each_format in (avro, protobuf, json_schema):
    for each_framing in ("prefix", "header"):
        check_format(each_format, each_framing)
check_format(avro, "guid")
check_avro_types_and_keys()
check_following_a_producer()
