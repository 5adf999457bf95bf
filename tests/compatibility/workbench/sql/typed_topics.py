"""Orders with a field of every type. They are written to a topic in JSON, Avro or Protobuf, and to a table of DuckDB."""

import io
import json
import random
from datetime import UTC, datetime, timedelta, timezone
from decimal import Decimal

import fastavro
from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from confluent_kafka.schema_registry.confluent.types import decimal_pb2
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory, struct_pb2, timestamp_pb2

FORMATS = ["json", "avro", "protobuf"]
ORDERS = 48
BEGIN = datetime(2025, 12, 30, tzinfo=UTC)


def avro_type(base, logical, **more):
    return {"type": base, "logicalType": logical, **more}


# The type of each field in DuckDB, Avro and Protobuf.
CUSTOMER = {
    "age": ("BIGINT", "int", "int32"),
    "city": ("VARCHAR", "string", "string"),
    "score": ("DOUBLE", "double", "double"),
    "active": ("BOOLEAN", "boolean", "bool"),
    "since": ("TIMESTAMPTZ", avro_type("long", "timestamp-millis"), "google.protobuf.Timestamp"),
}
ORDER = {
    "id": ("BIGINT", "long", "int64"),
    "qty": ("BIGINT", "int", "sint32"),
    "kg": ("DOUBLE", "double", "double"),
    "price": ("DECIMAL(10,2)", avro_type("bytes", "decimal", precision=10, scale=2), "confluent.type.Decimal"),
    "amount": ("DECIMAL(38,18)", avro_type("bytes", "decimal", precision=38, scale=18), "confluent.type.Decimal"),
    "serial": ("UBIGINT", avro_type("bytes", "decimal", precision=20, scale=0), "uint64"),
    "vip": ("BOOLEAN", "boolean", "bool"),
    "created": ("TIMESTAMPTZ", avro_type("long", "timestamp-millis"), "google.protobuf.Timestamp"),
    "shipped": ("TIMESTAMPTZ", avro_type("long", "timestamp-micros"), "google.protobuf.Timestamp"),
    "due": ("DATE", avro_type("int", "date"), "string"),
    "status": ("VARCHAR", "string", "string"),
    "mixed": ("VARCHAR", ["long", "string"], "google.protobuf.Value"),
    "tags": ("VARCHAR[]", {"type": "array", "items": "string"}, "string"),
    "customer": ("STRUCT({})".format(", ".join(f"{name} {types[0]}" for name, types in CUSTOMER.items())), None, "Customer"),
}
IMPORTS = [timestamp_pb2.DESCRIPTOR, struct_pb2.DESCRIPTOR, decimal_pb2.DESCRIPTOR]


def draw_order(draw, number):
    def time():
        return BEGIN + timedelta(minutes=30 * draw.randrange(200), milliseconds=draw.choice([0, 0, 0, 250, 61_007]))

    def sometimes(value):
        return None if draw.random() < 0.12 else value

    created = time()
    long_fraction = Decimal(draw.randrange(10**21)).scaleb(-18)
    return {
        "id": number,
        "qty": sometimes(draw.randrange(-3, 12)),
        "kg": sometimes(draw.choice([float(draw.randrange(12)), draw.randrange(-8, 48) / 4])),
        "price": sometimes(Decimal(draw.choice([draw.randrange(-500, 9000), 100 * draw.randrange(30)])).scaleb(-2)),
        "amount": sometimes(draw.choice([long_fraction, long_fraction, Decimal(5000), Decimal("0.5"), Decimal("-12.25")])),
        "serial": sometimes(draw.choice([0, 2**53, 2**63 - 4, 2**64 - 9]) + draw.randrange(9)),
        "vip": sometimes(draw.random() < 0.4),
        "created": created,
        "shipped": sometimes(created + timedelta(minutes=draw.choice([0, 30, 90, 1440, 4000]))),
        "due": sometimes(time().date()),
        "status": sometimes(draw.choice(["paid", "Paid", "failed", "übrig", "ÜBRIG", "on-hold", ""])),
        "mixed": draw.choice([draw.randrange(12), draw.randrange(12), str(draw.randrange(12)), "n/a"]),
        "tags": draw.sample(["gift", "bulk", "rush", "eu"], draw.randrange(4)),
        "customer": {
            "age": draw.randrange(18, 30),
            "city": draw.choice(["Prague", "Berlin", "Zürich"]),
            "score": draw.randrange(12) / 2,
            "active": draw.random() < 0.5,
            "since": time(),
        },
        "timestamp": time(),
    }


def as_json(value, draw):
    """Times come with several offsets and precisions, as they do from several producers."""
    if isinstance(value, dict):
        present = {name: each for name, each in value.items() if each is not None or draw.random() < 0.5}
        return "{" + ", ".join(f'"{name}": {as_json(each, draw)}' for name, each in present.items()) + "}"
    if isinstance(value, datetime):
        local = value.astimezone(timezone(timedelta(minutes=draw.choice([0, 0, 60, -300, 330]))))
        return json.dumps(local.isoformat(timespec=draw.choice(["auto", "milliseconds"])).replace("+00:00", "Z"))
    return f"{value:f}" if isinstance(value, Decimal) else json.dumps(value, default=str)


def avro_record(name, fields):
    def nullable(kind):
        return ["null", *(kind if isinstance(kind, list) else [kind or avro_record("Customer", CUSTOMER)])]

    return {"type": "record", "name": name, "fields": [{"name": each, "type": nullable(fields[each][1])} for each in fields]}


def as_avro(order):
    out = io.BytesIO()
    serial = None if order["serial"] is None else Decimal(order["serial"])
    fastavro.schemaless_writer(out, avro_record("Order", ORDER), {**order, "serial": serial})
    return out.getvalue()


def protobuf_schema():
    """Returns the text of the schema, and the class of its first message."""
    field_type = descriptor_pb2.FieldDescriptorProto
    file = descriptor_pb2.FileDescriptorProto(name="typed.proto", dependency=[each.name for each in IMPORTS])
    text = 'syntax = "proto3";\n' + "".join(f'import "{each.name}";\n' for each in IMPORTS)
    text = text.replace("confluent/types/", "confluent/type/")  # Registries have it under the name that Java uses.
    for name, fields in (("Order", ORDER), ("Customer", CUSTOMER)):
        message = file.message_type.add(name=name)
        text += f"message {name} {{\n"
        for number, (field, (_, _, kind)) in enumerate(fields.items(), 1):
            label = "repeated" if field == "tags" else "optional"
            scalar = getattr(field_type, "TYPE_" + kind.upper(), None)
            typed = {"type": scalar} if scalar else {"type": field_type.TYPE_MESSAGE, "type_name": "." + kind}
            message.field.add(name=field, number=number, label="LABEL_" + label.upper(), **typed)
            text += f"  {label} {kind} {field} = {number};\n"
        text += "}\n"
    pool = descriptor_pool.Default()
    pool.Add(file)
    return text, message_factory.GetMessageClass(pool.FindMessageTypeByName("Order"))


def protobuf_fields(order):
    def converted(name, value):
        if name == "mixed":
            return {"string_value" if isinstance(value, str) else "number_value": value}
        if isinstance(value, Decimal):
            scale = -value.as_tuple().exponent
            return {"value": int(value.scaleb(scale)).to_bytes(16, "big", signed=True), "scale": scale}
        return protobuf_fields(value) if name == "customer" else str(value) if name == "due" else value

    return {name: converted(name, value) for name, value in order.items() if value is not None}


def write_orders(prefix, servers, registry_url, database, seed):
    """Fills the topic and the table PREFIX_FORMAT for each format, and returns the orders by these names."""
    registry, admin = SchemaRegistryClient({"url": registry_url}), AdminClient({"bootstrap.servers": servers})
    producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True})
    proto_text, proto_class = protobuf_schema()
    schemas = {"avro": json.dumps(avro_record("Order", ORDER)), "protobuf": proto_text}
    draw, written = random.Random(seed), {}
    for form in FORMATS:
        topic = f"{prefix}_{form}"
        admin.create_topics([NewTopic(topic, 1, config={"retention.ms": "-1"})])[topic].result()
        if form in schemas:
            frame = b"\0" + registry.register_schema(f"{topic}-value", Schema(schemas[form], form.upper())).to_bytes(4, "big")
        columns = ", ".join(f"{name} {types[0]}" for name, types in ORDER.items())
        if form == "json":  # JSON has no type for decimals, so a fraction that a double can hold is one.
            columns = columns.replace(ORDER["price"][0], "DOUBLE")
        database.execute(f'CREATE TABLE {topic}({columns}, "timestamp" TIMESTAMPTZ, "key" VARCHAR)')
        written[topic] = [draw_order(draw, number) for number in range(ORDERS)]
        for order in written[topic]:
            fields = {name: order[name] for name in ORDER}
            if form == "json":
                value = as_json(fields, draw).encode()
            else:
                value = frame + (as_avro(fields) if form == "avro" else b"\0" + proto_class(**protobuf_fields(fields)).SerializeToString())
            key = str(draw.randrange(2 * ORDERS))
            producer.produce(topic, value, key, timestamp=round(order["timestamp"].timestamp() * 1000))
            database.execute(f"INSERT INTO {topic} VALUES({', '.join('?' * (len(order) + 1))})", [*order.values(), key])
    assert producer.flush(60) == 0
    return written
