#!/usr/bin/env python3
"""Messages as other people's serializers write them, with what they mean: corpus.json beside this file.

    python3 -m venv build/corpus
    build/corpus/bin/pip install fastavro 'confluent-kafka[avro,json,protobuf]' msgpack cbor2 'cloudevents<2'
    build/corpus/bin/python tests/models/serdes/corpus/make.py          needs protoc and a JDK, too

Schemas have the numbers that a registry would give them; `expect` is the JSON that Samsa has to print, digit for digit.
"""
import base64
import datetime
import decimal
import io
import json
import pathlib
import struct
import subprocess
import tempfile
import uuid
import xml.etree.ElementTree as ET
import zlib

import attrs
import cbor2
import fastavro
import msgpack
from cloudevents import kafka as cloud_kafka
from cloudevents.http import CloudEvent
from confluent_kafka import schema_registry as confluent
from confluent_kafka.schema_registry.avro import AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

here = pathlib.Path(__file__).resolve().parent
schemas, subjects, cases = {}, {}, []
D = decimal.Decimal


class Raw(str):
    """JSON as it is."""


def js(value):
    if isinstance(value, Raw):
        return str(value)
    if isinstance(value, dict):
        return "{" + ",".join(json.dumps(k, ensure_ascii=False) + ":" + js(v) for k, v in value.items()) + "}"
    if isinstance(value, list):
        return "[" + ",".join(js(v) for v in value) + "]"
    if isinstance(value, bytes):
        return json.dumps(base64.b64encode(value).decode())
    if isinstance(value, D):
        return format(value, "f")
    return json.dumps(value, ensure_ascii=False)


def add(name, data, expect, fmt, headers=(), key=False, **more):
    cases.append({"name": name, "bytes": base64.b64encode(data).decode(), "key": key, "format": fmt,
                  "headers": [[n, base64.b64encode(v).decode()] for n, v in headers],
                  "expect": None if expect is None else js(expect), **more})


def schema(number, text, kind="AVRO", references=()):
    schemas[str(number)] = {"schema": text if isinstance(text, str) else json.dumps(text), "schemaType": kind,
                            "references": list(references)}


def avro(text, value, named=None):
    out = io.BytesIO()
    fastavro.schemaless_writer(out, fastavro.parse_schema(text, named_schemas=named if named is not None else {}), value)
    return out.getvalue()


def framed(number, payload):
    return b"\0" + struct.pack(">I", number) + payload


# ---- Avro ---------------------------------------------------------------------------------------------------------------
everything = {
    "type": "record", "name": "Everything", "namespace": "shop", "fields": [
        {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 20, "scale": 2}},
        {"name": "rate", "type": {"type": "fixed", "name": "Rate", "size": 4, "logicalType": "decimal", "precision": 9, "scale": 4}},
        {"name": "long", "type": "long"},
        {"name": "least", "type": "long"},
        {"name": "double", "type": "double"},
        {"name": "float", "type": "float"},
        {"name": "id", "type": {"type": "string", "logicalType": "uuid"}},
        {"name": "day", "type": {"type": "int", "logicalType": "date"}},
        {"name": "millis", "type": {"type": "int", "logicalType": "time-millis"}},
        {"name": "micros", "type": {"type": "long", "logicalType": "time-micros"}},
        {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}},
        {"name": "atMicros", "type": {"type": "long", "logicalType": "timestamp-micros"}},
        {"name": "atNanos", "type": {"type": "long", "logicalType": "timestamp-nanos"}},
        {"name": "local", "type": {"type": "long", "logicalType": "local-timestamp-millis"}},
        {"name": "took", "type": {"type": "fixed", "name": "Span", "size": 12, "logicalType": "duration"}},
        {"name": "colour", "type": {"type": "enum", "name": "Colour", "symbols": ["RED", "GREEN"]}},
        {"name": "tags", "type": {"type": "array", "items": "string"}},
        {"name": "counts", "type": {"type": "map", "values": "int"}},
        {"name": "note", "type": ["null", "string"]},
        {"name": "either", "type": ["null", "Colour", {"type": "record", "name": "Inner", "fields": [{"name": "colour", "type": "Colour"}]}]},
        {"name": "raw", "type": "bytes"},
    ]}
utc = datetime.UTC
moment = datetime.datetime(2026, 11, 26, 14, 5, 0, 123000, utc)
value = {
    "amount": D("-123456789012345678.90"), "rate": D("1.2500"), "long": 9007199254740993, "least": -9223372036854775808,
    "double": 0.1, "float": 0.5, "id": uuid.UUID("12345678-1234-4234-8234-123456789abc"), "day": datetime.date(1969, 12, 31),
    "millis": datetime.time(23, 59, 59, 999000), "micros": datetime.time(0, 0, 0, 1), "at": moment, "atMicros": moment,
    "atNanos": 1795701900123456789, "local": moment.replace(tzinfo=None), "took": struct.pack("<III", 1, 2, 3004),
    "colour": "GREEN", "tags": ["a", "ä\n"], "counts": {"x": -1}, "note": None, "either": {"colour": "RED"}, "raw": b"\0\xff"}
expected = {**value, "id": str(value["id"]), "day": "1969-12-31", "millis": "23:59:59.999", "micros": "00:00:00.000001",
            "at": "2026-11-26T14:05:00.123Z", "atMicros": "2026-11-26T14:05:00.123000Z", "atNanos": "2026-11-26T14:05:00.123456789Z",
            "local": "2026-11-26T14:05:00.123", "took": "P1M2DT3.004S"}
schema(1, everything)
add("every type of Avro", framed(1, avro(everything, value)), expected, "Avro")

numbers = {"type": "record", "name": "Numbers", "fields": [{"name": "a", "type": "double"}, {"name": "b", "type": "double"}, {"name": "c", "type": "float"}]}
schema(2, numbers)
add("not a number, and infinity", framed(2, avro(numbers, {"a": float("nan"), "b": float("-inf"), "c": 0.1})),
    {"a": "NaN", "b": "-Infinity", "c": Raw("0.1")}, "Avro")

linked = {"type": "record", "name": "List", "namespace": "a.b", "fields": [{"name": "v", "type": "int"}, {"name": "next", "type": ["null", "List"]}]}
schema(3, linked)
deep, shown = None, None
for i in range(100):
    deep = {"v": i, "next": deep}
add("a recursive type", framed(3, avro(linked, deep)), deep, "Avro")

schema(4, ["null", linked, "string"])
add("a union at the top", framed(4, avro(["null", linked, "string"], "plain")), "plain", "Avro")
schema(5, '"string"')
add("a bare string as key", framed(5, avro("string", "o-1")), "o-1", "Avro", key=True)

customer = {"type": "record", "name": "Customer", "namespace": "shop.people", "fields": [{"name": "name", "type": "string"}]}
order = {"type": "record", "name": "Order", "namespace": "shop", "fields": [{"name": "total", "type": "int"}, {"name": "customer", "type": "shop.people.Customer"}]}
subjects["customer-value/3"] = {"schema": json.dumps(customer), "schemaType": "AVRO"}
schema(6, order, references=[{"name": "shop.people.Customer", "subject": "customer-value", "version": 3}])
named = {}
fastavro.parse_schema(customer, named_schemas=named)
add("a reference to another schema", framed(6, avro(order, {"total": 612, "customer": {"name": "anna"}}, named)),
    {"total": 612, "customer": {"name": "anna"}}, "Avro")
schema(7, order, references=[{"name": "shop.people.Customer", "subject": "gone", "version": 1}])
add("a reference that is gone", framed(7, b"\2\2a"), None, "hex", problem="shop.people.Customer")
add("a schema of another registry", framed(2, avro(order, {"total": 1, "customer": {"name": "anna"}}, named)), None, "hex", problem="another schema registry")
add("a schema that nobody has", framed(99, b"\2"), None, "hex", problem="99")

payload = avro(order, {"total": 7, "customer": {"name": "bo"}}, named)
guid = uuid.UUID("6fd8a0c2-1111-4222-8333-0123456789ab")
schemas[str(guid)] = schemas["6"]
want = {"total": 7, "customer": {"name": "bo"}}
add("by GUID", b"\1" + guid.bytes + payload, want, "Avro")
add("in a header, by GUID", payload, want, "Avro", headers=[("__value_schema_id", b"\1" + guid.bytes)])
add("in a header, by number; the last one counts", payload, want, "Avro", headers=[("__value_schema_id", framed(1, b"")), ("__value_schema_id", framed(6, b""))])
add("the key's header is not the value's", payload, want, "Avro", key=True, headers=[("__value_schema_id", framed(1, b"")), ("__key_schema_id", framed(6, b""))])
add("eight bytes of Apicurio 2", b"\0" + struct.pack(">q", 6) + payload, want, "Avro")
add("Apicurio's headers", payload, want, "Avro", headers=[("apicurio.value.contentId", struct.pack(">q", 6))])
add("Apicurio's global id in a header", payload, want, "Avro", headers=[("apicurio.value.globalId", struct.pack(">q", 6))])
for kind in ("globalId", "contentId"):
    add(f"Apicurio's {kind} of a key", payload, want, "Avro", key=True, headers=[(f"apicurio.key.{kind}", struct.pack(">q", 6))])
add("AWS Glue", b"\3\0" + guid.bytes + payload, want, "Avro", file="order.avsc")
add("AWS Glue, compressed", b"\3\5" + guid.bytes + zlib.compress(payload), want, "Avro", file="order.avsc")
add("Azure's header", payload, want, "Avro", headers=[("content-type", b"avro/binary+" + guid.hex.encode())], file="order.avsc")
add("Azure's old way", b"\0\0\0\0" + guid.hex.encode() + payload, want, "Avro", file="order.avsc")
add("no framing, and a file", payload, want, "Avro", file="order.avsc")
(here / "order.avsc").write_text(json.dumps({**order, "fields": [order["fields"][0], {"name": "customer", "type": customer}]}, indent=2) + "\n")
for codec in ("null", "deflate"):
    out = io.BytesIO()
    fastavro.writer(out, fastavro.parse_schema(linked), [{"v": 1, "next": None}, {"v": 2, "next": None}], codec=codec, sync_marker=b"0123456789abcdef")
    add("a container file, " + codec, out.getvalue(), [{"v": 1, "next": None}, {"v": 2, "next": None}], "Avro")

rarer = {"type": "record", "name": "Rarer", "fields": [
    {"name": "micros", "type": {"type": "long", "logicalType": "local-timestamp-micros"}},
    {"name": "nanos", "type": {"type": "long", "logicalType": "local-timestamp-nanos"}},
    {"name": "id", "type": {"type": "fixed", "name": "Id", "size": 16, "logicalType": "uuid"}},
    {"name": "big", "type": {"type": "bytes", "logicalType": "big-decimal"}}]}
schema(8, rarer)
add("the rarer logical types", framed(8, avro(rarer, {"micros": moment.replace(tzinfo=None), "nanos": 1795701900123456789, "id": guid.bytes,
                                                      "big": avro("bytes", (1250).to_bytes(2, "big")) + avro("int", 2)})),
    {"micros": "2026-11-26T14:05:00.123000", "nanos": "2026-11-26T14:05:00.123456789", "id": str(guid), "big": D("12.50")}, "Avro")
renamed = {"type": "record", "name": "Client", "aliases": ["shop.people.Customer"], "fields": [
    {"name": "age", "type": "int", "default": 0}, {"name": "fullName", "aliases": ["name"], "type": "string"}]}
for number, version, record in ((9, customer, {"name": "anna"}), (10, renamed, {"age": 30, "fullName": "anna"})):
    schema(number, version)
    subjects[f"clients-value/{number - 8}"] = schemas[str(number)]
    add(f"version {number - 8} of a subject that got aliases", framed(number, avro(version, record)), record, "Avro")
schema(11, customer)
schemas["11"]["ruleSet"] = {"domainRules": [{"type": "ENCRYPT", "tags": ["PII"], "params": {"encrypt.kek.name": "customer-key"}}]}
add("an encrypted field", framed(11, avro(customer, {"name": "AQIDBA=="})), {"name": "AQIDBA=="}, "Avro")

# ---- Protobuf -----------------------------------------------------------------------------------------------------------
money = 'syntax = "proto3"; package google.type; message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }'
with tempfile.TemporaryDirectory() as folder:
    root = pathlib.Path(folder)
    (root / "shop").mkdir()
    (root / "google/type").mkdir(parents=True)
    (root / "shop/customer.proto").write_text((here / "customer.proto").read_text())
    (root / "google/type/money.proto").write_text(money)
    (root / "order.proto").write_text((here / "shop.proto").read_text())
    subprocess.run(["protoc", "-I", folder, "--include_imports", "--descriptor_set_out", str(here / "shop.desc"), "order.proto"], check=True)
files = descriptor_pb2.FileDescriptorSet.FromString((here / "shop.desc").read_bytes())
pool = descriptor_pool.DescriptorPool()
for each in files.file:
    pool.Add(each)
kinds = {name: message_factory.GetMessageClass(pool.FindMessageTypeByName(name)) for name in ("shop.Order", "shop.Refund", "shop.Order.Line", "shop.Order.Note")}
subjects["customer-proto/1"] = {"schema": (here / "customer.proto").read_text(), "schemaType": "PROTOBUF"}
schema(20, (here / "shop.proto").read_text(), "PROTOBUF", [{"name": "shop/customer.proto", "subject": "customer-proto", "version": 1}])

full = kinds["shop.Order"](id=-9007199254740993, state=1, steps=[-1, 300], locker=5, weight=1.5, gift=True, big=18446744073709551615, raw=b"\1\2")
full.customer.name = "anna"
full.customer.invited_by.name = "bo"
full.lines.add(sku="A-1", count=2)
full.lines.add(sku="A-2")
full.totals["eur"] = 1
full.at.FromDatetime(moment.replace(tzinfo=None))
full.took.FromMilliseconds(3500)
full.coupon.value = "ten"
full.extra.update({"a": [1.0, None, True]})
full.detail.Pack(kinds["shop.Refund"](order=1, why="late"))
full.price.currency_code = "EUR"
full.price.units = 12
want = {"totals": {"eur": 1}, "id": -9007199254740993, "customer": {"name": "anna", "invited_by": {"name": "bo"}}, "state": "PAID",
        "lines": [{"sku": "A-1", "count": 2}, {"sku": "A-2", "count": 0}], "steps": [-1, 300], "locker": 5, "weight": 1.5, "gift": True,
        "at": "2026-11-26T14:05:00.123Z", "took": "3.500s", "coupon": "ten", "extra": {"a": [1, None, True]},
        "detail": {"@type": "type.googleapis.com/shop.Refund", "value": {"order": 1, "why": "late"}},
        "price": {"currency_code": "EUR", "units": 12, "nanos": 0}, "big": 18446744073709551615, "raw": b"\1\2"}
bytes_of = full.SerializeToString(deterministic=True)
add("every type of Protobuf", framed(20, b"\0" + bytes_of), want, "Protobuf")
add("Protobuf with a descriptor set", bytes_of, want, "Protobuf", file="shop.desc")
empty = {"totals": {}, "id": 0, "state": "NEW", "lines": [], "steps": [], "weight": 0, "gift": False, "big": 0, "raw": b""}
add("defaults that are not written", framed(20, b"\0" + kinds["shop.Order"](id=0).SerializeToString()), empty, "Protobuf")
refund = kinds["shop.Refund"](order=5, why="late").SerializeToString()
add("the second message", framed(20, b"\2\2" + refund), {"order": 5, "why": "late"}, "Protobuf", title="shop.Refund")
add("the second message, by plain numbers", framed(20, b"\1\1" + refund), {"order": 5, "why": "late"}, "Protobuf", title="non-standard")
add("the first message, the long way", framed(20, b"\2\0" + bytes_of), want, "Protobuf")
add("no message is named", framed(20, bytes_of), want, "Protobuf")
note = kinds["shop.Order.Note"](text="hi").SerializeToString()
add("a message within a message", framed(20, b"\4\0\2" + note), {"text": "hi"}, "Protobuf")
add("the same, counted with the entries of maps", framed(20, b"\4\0\4" + note), {"text": "hi"}, "Protobuf")
add("message indexes in a header", refund, {"order": 5, "why": "late"}, "Protobuf", headers=[("__value_schema_id", framed(20, b"\2\2"))])
add("AWS Glue counts messages by name", b"\3\0" + guid.bytes + b"\4" + refund, {"order": 5, "why": "late"}, "Protobuf", file="shop.desc")
add("a state of a newer schema", framed(20, b"\0" + b"\x18\x07"), {**empty, "state": 7}, "Protobuf")
add("a field of a newer schema", framed(20, b"\0" + b"\xfa\x06\x01x"), {**empty, "111": "x"}, "Protobuf")
schema(21, 'syntax = "proto2"; message Old { optional group Part = 1 { optional string a = 2; } required int32 n = 3; optional int32 d = 4 [default = 9]; }', "PROTOBUF")
add("a group of proto2", framed(21, b"\0" + b"\x0b\x12\x01x\x0c\x18\x05"), {"part": {"a": "x"}, "n": 5}, "Protobuf")
schema(22, 'syntax = "proto3"; import "not/there.proto"; message M { not.There t = 1; string s = 2; }', "PROTOBUF")
add("an import that is missing", framed(22, b"\0" + b"\x0a\x03\x0a\x01y\x12\x01x"), {"t": {"1": "y"}, "s": "x"}, "Protobuf", title="not/there.proto")
proto_guid = uuid.UUID(int=guid.int + 1)
schemas[str(proto_guid)] = schemas["20"]
add("Protobuf by GUID", b"\1" + proto_guid.bytes + b"\2\2" + refund, {"order": 5, "why": "late"}, "Protobuf")
for part, header in (("value", "apicurio.protobuf.type"), ("key", "apicurio.protobuf.type.key")):
    add(f"Apicurio names the type of a {part}", refund, {"order": 5, "why": "late"}, "Protobuf", key=part == "key",
        headers=[(f"apicurio.{part}.contentId", struct.pack(">q", 20)), (header, b"shop.Refund")])
add("nothing but defaults, framed by a header", b"", {"order": 0, "why": ""}, "Protobuf", headers=[("__value_schema_id", framed(20, b"\2\2"))])
add("a Protobuf schema of another registry", framed(20, b"\2\2" + note), None, "hex", problem="another schema registry")

# ---- others -------------------------------------------------------------------------------------------------------------
schema(30, {"type": "object", "title": "Order"}, "JSON")
add("JSON Schema", framed(30, b'{"customer":"anna","total":42}'), Raw('{"customer":"anna","total":42}'), "JSON")
add("JSON Schema without a registry", framed(98, b'{"customer":"anna"}'), Raw('{"customer":"anna"}'), "JSON")
add("a JSON Schema of another registry", framed(30, payload), None, "hex", problem="another schema registry")
exact = {"price": D("12.50"), "debt": D("-123456789012345678901234.5"), "big": 2 ** 70, "low": -2 ** 70, "edge": -2 ** 64}
add("exact numbers in CBOR", cbor2.dumps(exact), exact, "CBOR")
add("JSON that is too deep", b"[" * 600 + b"]" * 600, None, "text", problem="500 levels")
add("MessagePack that is too deep", b"\x91" * 600 + b"\1", None, "hex", problem="500 levels")
plain = {"a": [1, -5, 2.5, None, True], "b": {"c": "x"}, "long": 2 ** 63}
add("MessagePack", msgpack.packb(plain), plain, "MessagePack")
add("CBOR", cbor2.dumps(plain), plain, "CBOR")
add("a number of Kafka's own serializer", struct.pack(">q", 4711), 4711, "number")
add("a double of Kafka's own serializer", struct.pack(">d", 42.5), 42.5, "number")
add("a UUID in 16 bytes", guid.bytes, str(guid), "UUID")

document = ET.Element("order", id="7")
ET.SubElement(document, "line").text = "A-1"
ET.SubElement(document, "total", currency="CHF").text = "612.50"
ET.SubElement(document, "line").text = "A-2"
ET.SubElement(document, "city").text = "Zürich & more"
ET.SubElement(document, "gift")
fields = {"order": {"@id": "7", "line": ["A-1", "A-2"], "total": {"@currency": "CHF", "#text": "612.50"}, "city": "Zürich & more", "gift": ""}}
add("XML", ET.tostring(document, "utf-8", xml_declaration=True), fields, "XML")
add("XML that is cut off", ET.tostring(document, "utf-8")[:-3], None, "text", problem="line 1")
for encoding in ("utf-16", "iso-8859-1"):
    add(f"XML in {encoding}", ET.tostring(document, encoding), fields, "encoded text")
address = {"city": "Zürich", "total": 612}
for encoding in ("utf-16", "utf-16-le", "utf-16-be", "cp1252"):
    add(f"JSON in {encoding}", js(address).encode(encoding), address, "encoded text")
    add(f"text in {encoding}", "Grüße aus Köln, 12 €".encode(encoding), "Grüße aus Köln, 12 €", "encoded text")
add("JSON with a byte order mark", js(address).encode("utf-8-sig"), address, "JSON")

event = CloudEvent({"type": "shop.order.placed", "source": "shop", "id": "1", "datacontenttype": "application/json",
                    "time": "2026-11-26T14:05:00Z"}, {"total": 612})
for mode, message in (("binary", cloud_kafka.to_binary(event)), ("structured", cloud_kafka.to_structured(event))):
    add(f"a CloudEvent, {mode}", message.value, Raw(message.value.decode()), "JSON", headers=message.headers.items(), title="CloudEvent shop.order.placed")
add("Spring's typed JSON", js([address]).encode(), [address], "JSON", title="java.util.ArrayList of shop.Address",
    headers=[("__TypeId__", b"java.util.ArrayList"), ("__ContentTypeId__", b"shop.Address")])
add("Spring's typed key", js(address).encode(), address, "JSON", key=True, title="shop.Address", headers=[("__KeyTypeId__", b"shop.Address")])
row = {"type": "record", "name": "Row", "fields": [{"name": "city", "type": "string"}, {"name": "total", "type": "int"}]}
envelope = {"type": "record", "name": "Envelope", "fields": [
    {"name": "before", "type": ["null", row]}, {"name": "after", "type": ["null", "Row"]}, {"name": "op", "type": "string"}]}
schema(31, envelope)
deleted = {"before": address, "after": None, "op": "d"}
add("Debezium in Avro", framed(31, avro(envelope, deleted)), deleted, "Avro", title="Debezium delete")

# ---- framed by Confluent's own serializers ------------------------------------------------------------------------------
def confluent_registry(number):
    """Their client without a server: it gives every schema this number, and a GUID made of it."""
    client, name = confluent.SchemaRegistryClient.new_client({"url": "mock://"}), str(uuid.UUID(int=number))
    register = client.register_schema_full_response
    client.register_schema_full_response = lambda *a, **k: attrs.evolve(register(*a, **k), schema_id=number, guid=name)
    schemas[name] = schemas[str(number)]
    return client


for place, framing in (("prefix", confluent.prefix_schema_id_serializer), ("header", confluent.header_schema_id_serializer)):
    conf = {"schema.id.serializer": framing}
    for fmt, serializer, record, expect in (
            ("Avro", AvroSerializer(confluent_registry(9), json.dumps(customer), conf=conf), {"name": "anna"}, {"name": "anna"}),
            ("JSON", JSONSerializer(schemas["30"]["schema"], confluent_registry(30), conf=conf), {}, {}),
            ("Protobuf", ProtobufSerializer(kinds["shop.Order.Note"], confluent_registry(20), conf), kinds["shop.Order.Note"](text="hi"), {"text": "hi"})):
        context = SerializationContext("orders", MessageField.VALUE, [])
        add(f"Confluent's {fmt} serializer, {place}", serializer(record, context), expect, fmt, headers=context.headers)

# ---- written by Apache Kafka's own classes ------------------------------------------------------------------------------
kafka = subprocess.check_output([here.parents[2] / "compatibility/support/kafka/home"], text=True).strip()
lines = subprocess.check_output(["java", "-cp", f"{kafka}/libs/*", here / "KafkaRecords.java"], text=True).splitlines()
written = {name: base64.b64decode(data) for name, data in (line.split() for line in lines)}
at = "2026-11-26T14:05:00.123Z"
change = json.loads(written["connect"])
change["payload"]["before"] = {"price": D("4.82"), "day": "2026-11-26", "city": "Bern"}
change["payload"]["after"] = {"price": D("-123456789012345678.91"), "day": "2026-11-26", "city": "Bern"}
add("Debezium in Connect's JSON", written["connect"], change, "Connect JSON", title="Debezium update on shop.orders")


def internal(name, topic, key, value, expect, **more):
    add(name, written[value], expect, "Kafka" if expect else "hex", topic=topic, messageKey=base64.b64encode(written[key]).decode(), **more)


add("the key of a committed offset", written["offsetKey"], {"group": "billing", "topic": "orders", "partition": 3}, "Kafka", key=True, topic="__consumer_offsets")
offset = {"offset": 9007199254740993, "leaderEpoch": 2, "metadata": "", "commitTimestamp": at}
internal("a committed offset", "__consumer_offsets", "offsetKey", "offset3", offset, title="OffsetCommitValue")
internal("a committed offset with a tagged field", "__consumer_offsets", "offsetKey", "offset4", {**offset, "topicId": "AAAAAAAAAAEAAAAAAAAAAg"})
internal("a transaction", "__transaction_state", "transactionKey", "transaction", {
    "producerId": 4001, "producerEpoch": 1, "transactionTimeoutMs": 60000, "transactionStatus": "Ongoing",
    "transactionPartitions": [{"topic": "orders", "partitionIds": [0, 3]}], "transactionLastUpdateTimestampMs": at, "transactionStartTimestampMs": -1})
internal("an internal record of another type", "__transaction_state", "offsetKey", "offset3", None, problem="newer Kafka")

(here / "corpus.json").write_text(json.dumps({"schemas": schemas, "subjects": subjects, "cases": cases}, indent=1, ensure_ascii=False) + "\n")
print(len(cases), "messages")
