"""confluent-kafka-python with a schema registry: its serializers for Avro, Protobuf and JSON Schema write messages and read them back; a schema that
cannot read what is there is refused; levels, lookups, references and deletion answer as Confluent's registry does. Needs BOOTSTRAP_SERVERS and
SCHEMA_REGISTRY_URL; prints one line a fact."""
import decimal
import json
import os
import pathlib
import sys
import uuid

from confluent_kafka import Consumer, Producer
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import check

servers = os.environ["BOOTSTRAP_SERVERS"]
settings = {"url": os.environ["SCHEMA_REGISTRY_URL"]}
if "SCHEMA_REGISTRY_USER_INFO" in os.environ:
    settings["basic.auth.user.info"] = os.environ["SCHEMA_REGISTRY_USER_INFO"]
    settings["ssl.ca.location"] = os.environ["SCHEMA_REGISTRY_CA"]
run = uuid.uuid4().hex[:8]


def refused(fact, call, status, code):
    try:
        answer = call()
    except SchemaRegistryError as error:
        check(fact, error.http_status_code == status and error.error_code == code, f"{error.http_status_code}, {error.error_code}: {error}")
        return
    check(fact, False, f"it was taken: {answer}")


def order_messages():
    """shop.Order with an imported shop.Customer, as protoc would generate them."""
    customer = descriptor_pb2.FileDescriptorProto(name=f"customer_{run}.proto", package="shop", syntax="proto3")
    customer.message_type.add(name="Customer").field.add(name="name", number=1, type=9, label=1, json_name="name")
    order = descriptor_pb2.FileDescriptorProto(name=f"order_{run}.proto", package="shop", syntax="proto3", dependency=[customer.name])
    fields = order.message_type.add(name="Order").field
    fields.add(name="id", number=1, type=3, label=1, json_name="id")
    fields.add(name="customer", number=2, type=11, type_name=".shop.Customer", label=1, json_name="customer")
    pool = descriptor_pool.DescriptorPool()
    pool.Add(customer)
    pool.Add(order)
    return [message_factory.GetMessageClass(pool.FindMessageTypeByName(name)) for name in ("shop.Order", "shop.Customer")]


registry = SchemaRegistryClient(settings)
avro = json.dumps({"type": "record", "name": "Order", "namespace": "shop", "fields": [
    {"name": "id", "type": "long"}, {"name": "total", "type": {"type": "bytes", "logicalType": "decimal", "precision": 10, "scale": 2}, "default": ""}]})
schema_json = json.dumps({"$schema": "http://json-schema.org/draft-07/schema#", "title": "Order", "type": "object",
                          "properties": {"id": {"type": "integer"}, "city": {"type": "string"}}, "required": ["id"], "additionalProperties": False})
Order, Customer = order_messages()
ours = Order(id=2 ** 53 + 1, customer=Customer(name="Anna"))
formats = {
    "avro": (AvroSerializer(registry, avro), AvroDeserializer(SchemaRegistryClient(settings)), {"id": 2 ** 53 + 1, "total": decimal.Decimal("12.50")}),
    "json": (JSONSerializer(schema_json, registry), JSONDeserializer(None, schema_registry_client=SchemaRegistryClient(settings)), {"id": 2 ** 53 + 1, "city": "Zürich"}),
    "protobuf": (ProtobufSerializer(Order, registry, {"use.deprecated.format": False}),
                 ProtobufDeserializer(Order, {"use.deprecated.format": False}, SchemaRegistryClient(settings)), ours),
}
producer = Producer({"bootstrap.servers": servers, "acks": "all"} | ({"security.protocol": "PLAINTEXT"}))
for name, (serializer, deserializer, value) in formats.items():
    topic = f"registry-{name}-{run}"
    context = SerializationContext(topic, MessageField.VALUE)
    producer.produce(topic, serializer(value, context), key=name)
    producer.flush(30)
    consumer = Consumer({"bootstrap.servers": servers, "group.id": topic, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    message = None
    while message is None or message.error():
        message = consumer.poll(30)
    read = deserializer(message.value(), context)
    consumer.close()
    check(f"{name} is written and read back", read == value, f"{read} is not {value}")
    check(f"the subject of {name} has one version", registry.get_versions(f"{topic}-value") == [1])

subject = f"registry-avro-{run}-value"
latest = registry.get_latest_version(subject)
check("a schema is found by its id", json.loads(registry.get_schema(latest.schema_id).schema_str)["name"] == "Order")
check("the same schema gets the same id, however it is written",
      registry.register_schema(subject + "-copy", Schema(json.dumps(json.loads(avro), indent=4), "AVRO")) == latest.schema_id)
check("a schema is looked up", registry.lookup_schema(subject, Schema(avro, "AVRO")).version == 1)
more = json.loads(avro)
more["fields"].append({"name": "city", "type": "string"})
refused("a field without a default is refused", lambda: registry.register_schema(subject, Schema(json.dumps(more), "AVRO")), 409, 409)
check("the check before says the same", registry.test_compatibility(subject, Schema(json.dumps(more), "AVRO")) is False)
more["fields"][-1]["default"] = ""
check("with a default it is taken", registry.register_schema(subject, Schema(json.dumps(more), "AVRO")) > latest.schema_id)
check("levels are set for a subject", registry.set_compatibility(subject, "FULL_TRANSITIVE")["compatibility"] == "FULL_TRANSITIVE" and registry.get_compatibility(subject) == "FULL_TRANSITIVE")
refused("a schema that is none is refused", lambda: registry.register_schema(subject, Schema('{"type": "record"}', "AVRO")), 422, 42201)
refused("a subject that is not there is not found", lambda: registry.get_latest_version("nobody-" + run), 404, 40401)
refused("nor is a version", lambda: registry.get_version(subject, 99), 404, 40402)
refused("nor is an id", lambda: registry.get_schema(999_999), 404, 40403)

base = f"registry-address-{run}"
registry.register_schema(base, Schema('{"type":"record","name":"Address","namespace":"shop","fields":[{"name":"city","type":"string"}]}', "AVRO"))
using = Schema('{"type":"record","name":"Customer","namespace":"shop","fields":[{"name":"home","type":"shop.Address"}]}', "AVRO", [SchemaReference("shop.Address", base, 1)])
registry.register_schema(base + "-user", using)
check("a reference is kept", registry.get_latest_version(base + "-user").schema.references[0].subject == base)
refused("what others refer to is not deleted", lambda: registry.delete_version(base, 1), 422, 42206)

check("a subject is deleted", registry.delete_subject(subject) == [1, 2])
check("and not listed", subject not in registry.get_subjects())
check("its schemas can still be read", registry.get_schema(latest.schema_id).schema_str is not None)
check("and deleted for good", SchemaRegistryClient(settings).delete_subject(subject, permanent=True) == [1, 2])
