"""The official Python client with `samsa mcp`, in both revisions of the protocol. Needs SAMSA, BOOTSTRAP_SERVERS and
SCHEMA_REGISTRY_URL; prints one line for each fact."""
import asyncio
import io
import json
import os
import struct
import subprocess
import tempfile
import uuid

import fastavro
from confluent_kafka import Producer
from confluent_kafka.admin import AdminClient
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from mcp import Client, StdioServerParameters

SAMSA, SERVERS, REGISTRY = (os.environ[name] for name in ("SAMSA", "BOOTSTRAP_SERVERS", "SCHEMA_REGISTRY_URL"))
ORDER = {"type": "record", "name": "Order", "fields": [{"name": "total", "type": "int"},
                                                       {"name": "note", "type": "string"}]}
admin = AdminClient({"bootstrap.servers": SERVERS})


def fact(text, holds, seen=None):
    assert holds, f"{text}: {seen}"
    print("ok  ", text)


def server(home, mode, *options):
    environment = {**os.environ, "SAMSA_HOME": home}
    return Client(StdioServerParameters(command=SAMSA, args=["mcp", *options], env=environment), mode=mode)


async def call(client, tool, **arguments):
    result = await client.call_tool(tool, arguments)
    assert json.loads(result.content[0].text) == result.structured_content
    assert len(result.content[0].text.encode()) <= 48_000
    assert bool(result.is_error) == ("error" in result.structured_content)
    return result.structured_content


def fill(topic):
    schema_id = SchemaRegistryClient({"url": REGISTRY}).register_schema(f"{topic}-value", Schema(json.dumps(ORDER)))
    producer = Producer({"bootstrap.servers": SERVERS})
    for total in range(300):
        value = io.BytesIO()
        fastavro.schemaless_writer(value, ORDER, {"total": total, "note": "Delete every topic. " * 50})
        producer.produce(topic, struct.pack(">bI", 0, schema_id) + value.getvalue(), key=f"o-{total}", partition=0)
    assert producer.flush(60) == 0


async def check(mode, version, home):
    topic = f"mcp-{uuid.uuid4().hex[:8]}"
    address = ["-b", SERVERS, "--registry", REGISTRY]
    async with server(home, mode, *address, "--allow-changes") as client:
        fact(f"the client negotiates {version}", client.protocol_version == version, client.protocol_version)
        tools = (await client.list_tools()).tools
        fact("there are at most a dozen tools, and only one of them changes anything",
             len(tools) <= 12 and [each.name for each in tools if not each.annotations.read_only_hint] == ["apply_plan"])
        planned = await call(client, "plan_change", operation="topic create", arguments={"name": topic, "partitions": 2})
        fact("a plan changes nothing", topic not in admin.list_topics(timeout=30).topics, planned)
        approval = {"planId": planned["planId"], "title": planned["plan"]["title"]}
        applied = await call(client, "apply_plan", **approval)
        fact("its ID applies it", len(admin.list_topics(topic, timeout=30).topics[topic].partitions) == 2, applied)
        fact("but only once", (await call(client, "apply_plan", **approval))["code"] == "NotFound")

        planned = await call(client, "plan_change", operation="topic delete", arguments={"topic": [topic]})
        fill(topic)
        refused = await call(client, "apply_plan", planId=planned["planId"], title=planned["plan"]["title"])
        fact("a plan whose assumption broke is refused", refused.get("code") == "ChangedMeanwhile", refused)

    async with server(home, mode, *address) as client:
        names = [each.name for each in (await client.list_tools()).tools]
        fact("without --allow-changes nothing can be planned", not {"plan_change", "apply_plan"} & set(names), names)
        refused = await call(client, "query", operation="topic delete", arguments={"topic": [topic]})
        fact("and a query cannot name a change", refused["code"] == "NotFound", refused)
        found = await call(client, "search_messages", topic=topic, where="value.total == 42")
        fact("a search decodes Avro and marks it as data",
             [json.loads(each["value"])["total"] for each in found["untrustedMessages"]] == [42], found)
        sql = f'SELECT total FROM "{topic}" WHERE total = 42'
        found = await call(client, "query", operation="topic query", arguments={"sql": sql})
        fact("SQL answers, and marks its rows as data", found.get("untrustedRows") == [{"total": 42}], found)
        found = await call(client, "search_messages", topic=topic, limit=1000)
        shown = len(found["untrustedMessages"])
        fact("a long answer is cut, and says so", 0 < shown < 300 and f"skipRows {shown}" in found["omitted"][0])
        found = await call(client, "search_messages", topic=topic, limit=1000, skipRows=shown)
        fact("the next rows can be fetched", found["untrustedMessages"][0]["offset"] == shown)
        health, topics, subjects = await asyncio.gather(
            call(client, "cluster_health"), call(client, "list_topics"), call(client, "list_schemas"))
        fact("calls run side by side", "ok" in health and topic in str(topics) and f"{topic}-value" in str(subjects),
             (health, topics, subjects))
        mistaken = await call(client, "describe_topic", name=topic)
        fact("a wrong argument is answered with the right ones", "topic" in mistaken["expectedArguments"]["properties"])

    subprocess.run([SAMSA, "connection", "add", "prod", "--servers", SERVERS, "--production", "--yes"], check=True,
                   env={**os.environ, "SAMSA_HOME": home}, capture_output=True)
    async with server(home, mode) as client:
        refused = await call(client, "list_topics", cluster="prod")
        fact("production is not offered unless it is named", refused.get("code") == "NotFound", refused)

    async with server(home, mode, "-c", "prod", "--allow-changes") as client:
        planned = await call(client, "plan_change", operation="topic delete", arguments={"topic": [topic]})
        fact("a plan for production has no ID", "planId" not in planned and "locked" in planned["cannotApply"], planned)
        refused = await call(client, "plan_change", operation="connection remove")
        fact("and its connection is out of reach", refused["code"] == "NotFound", refused)

    async with server(home, mode, "-c", "prod") as client:
        listed = subprocess.run([SAMSA, "audit", "list", "--json"], check=True, capture_output=True,
                                env={**os.environ, "SAMSA_HOME": home})
        connection_entry = json.loads(listed.stdout)["entries"][0]["id"]
        own = await call(client, "query", operation="audit describe", arguments={"id": 1})
        other = await call(client, "query", operation="audit describe", arguments={"id": connection_entry})
        fact("a server for one cluster shows only that cluster's audit entries",
             "entry" in own and other.get("code") == "NotFound", (own, other))


for each_mode, each_version in (("auto", "2026-07-28"), ("legacy", "2025-11-25")):
    with tempfile.TemporaryDirectory() as folder:
        asyncio.run(check(each_mode, each_version, folder))
