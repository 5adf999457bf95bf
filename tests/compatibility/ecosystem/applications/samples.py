"""The topics that generated sources read. Each also has an aborted message, which no source may return."""
import decimal
import io
import json
import struct

import fastavro
from confluent_kafka import Producer
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from google.protobuf import descriptor_pb2
from rig import PATIENCE

ADDRESS = {"type": "record", "name": "Address", "fields": [{"name": "city", "type": "string"}]}
FIRST_ORDER = {"type": "record", "name": "Order", "namespace": "shop", "fields": [
    {"name": "id", "type": "long"},
    {"name": "status", "type": {"type": "enum", "name": "Status", "symbols": ["PLACED", "PAID"]}},
    {"name": "total", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
    {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}},
    {"name": "to", "type": ADDRESS},
    {"name": "from", "type": ["null", "Address"]},
    {"name": "tags", "type": {"type": "map", "values": {"type": "array", "items": "int"}}},
    {"name": "either", "type": ["int", "string"]},
    {"name": "parent", "type": ["null", "Order"]}]}
SECOND_ORDER = {**FIRST_ORDER,
                "fields": [{"name": "note", "type": ["null", "string"], "default": None}, *FIRST_ORDER["fields"]]}
PAYMENT = {"type": "record", "name": "Payment", "fields": [
    {"name": "id", "type": "int"}, {"name": "day", "type": {"type": "int", "logicalType": "date"}},
    {"name": "to", "type": ADDRESS}]}
HASH = {"type": "fixed", "name": "Hash", "size": 2}
EVENT = {"type": "record", "name": "Event", "fields": [
    {"name": "hash", "type": HASH}, {"name": "at", "type": {"type": "long", "logicalType": "timestamp-micros"}}]}
USER = {"type": "record", "name": "Value", "fields": [{"name": "id", "type": "int"}]}
ENVELOPE = {"type": "record", "name": "Envelope", "namespace": "db.users", "fields": [
    {"name": "before", "type": ["null", USER]}, {"name": "after", "type": ["null", "Value"]},
    {"name": "source", "type": ADDRESS}, {"name": "op", "type": "string"}]}
CUSTOMER = {"type": "object", "properties": {"id": {"type": "integer"}, "o'name": {"type": "string"},
                                             "tags": {"type": "array", "items": {"type": "string"}}}}
ROW = [{"field": "id", "type": "int32"}, {"field": "name", "type": "string", "optional": True}]
CHANGE = [{"field": "before", "type": "struct", "fields": ROW}, {"field": "after", "type": "struct", "fields": ROW},
          {"field": "source", "type": "struct", "fields": [{"field": "db", "type": "string"}]},
          {"field": "op", "type": "string"}]


def compact(value):
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False).encode()


def enveloped(fields, payload):
    return compact({"schema": {"type": "struct", "fields": fields}, "payload": payload})


def change(op, before, after):
    return enveloped(CHANGE, {"before": before, "after": after, "source": {"db": "shop"}, "op": op})


def descriptors():
    """What protoc would make of the schema of the topic `readings`."""
    files = descriptor_pb2.FileDescriptorSet()
    message = files.file.add(name="reading.proto", package="shop", syntax="proto3").message_type.add(name="Reading")
    message.field.add(name="id", number=1, type=descriptor_pb2.FieldDescriptorProto.TYPE_INT32, label=1)
    return files.SerializeToString()


def user_info(dev):
    return f"{dev.login['sasl.username']}:{dev.login['sasl.password']}"


def fill(dev):
    """Creates the topics. The first value of each is aborted."""
    registry = SchemaRegistryClient({"url": dev.registry, "ssl.ca.location": dev.login["ssl.ca.location"],
                                     "basic.auth.user.info": user_info(dev)})

    def frame(topic, text, kind):
        return struct.pack(">bI", 0, registry.register_schema(f"{topic}-value", Schema(text, kind)))

    def avro(topic, schema, value):
        body = io.BytesIO()
        fastavro.schemaless_writer(body, schema, value)
        return frame(topic, json.dumps(schema), "AVRO") + body.getvalue()

    def order(number, **more):
        return {"id": number, "status": "PAID", "total": decimal.Decimal("12.50"), "at": 86_400_000,
                "to": {"city": "Oslo"}, "from": None, "tags": {"a": [1]}, "either": "x", "parent": None, **more}

    customer = frame("customers", json.dumps(CUSTOMER), "JSON")
    reading = frame("readings", 'syntax = "proto3"; package shop; message Reading { int32 id = 1; }', "PROTOBUF")
    topics = {
        "shop.clicks": [compact({"id": 99}),
                        compact({"id": 1, "it's `odd`": "é", "price": 2, "to": {"city": "Oslo"}, "tags": ["a"]}),
                        None, compact({"id": 2, "price": 2.5, "kafka_key": True})],
        "orders": [avro("orders", FIRST_ORDER, order(99)), avro("orders", FIRST_ORDER, order(1)), None,
                   avro("orders", SECOND_ORDER, order(2, note="new"))],
        "payments": [avro("payments", PAYMENT, {"id": number, "day": 1, "to": {"city": "Oslo"}}) for number in (99, 1)],
        "events": [avro("events", EVENT, {"hash": b"ab", "at": micros}) for micros in (99, 2_000_000)],
        "users": [avro("users", ENVELOPE, {"before": None, "after": {"id": number}, "source": {"city": "Oslo"},
                                          "op": "c"}) for number in (99, 1)],
        "customers": [customer + compact({"id": 99}), customer + compact({"id": 1, "o'name": "é", "tags": ["a"]}),
                      None],
        "stock": [enveloped(ROW, {"id": number, "name": None}) for number in (99, 1)],
        "changes": [change("c", None, {"id": 99}), change("c", None, {"id": 1, "name": "a"}),
                    change("u", {"id": 1, "name": "a"}, {"id": 1, "name": "b"}), None],
        "lines": [b"aborted", "é line".encode()],
        "readings": [reading + b"\0\x08\x63", reading + b"\0\x08\x01"],
    }
    for topic in topics:
        dev.create(topic)
    producer = Producer(dev.settings(transactional_id="samples"))
    producer.init_transactions(PATIENCE)
    for part, end in ((slice(0, 1), producer.abort_transaction), (slice(1, None), producer.commit_transaction)):
        producer.begin_transaction()
        for topic, values in topics.items():
            for value in values[part]:
                producer.produce(topic, value, None if topic == "lines" else "k")
        producer.flush(PATIENCE)
        end(PATIENCE)


def source(dev, topic, tool):
    text = dev.run("topic", "source", topic, "--for", tool, "-c", "dev").stdout
    assert dev.login["sasl.password"] not in text, f"the source of {topic} contains the password"
    return text
