"""A write of the schema registry that reaches the leader late undoes nothing."""
import socket
import struct

from confluent_kafka.schema_registry import Schema, SchemaRegistryClient
from guarantees import data_of
from rig import PATIENCE, equal, samsa_cluster, wait


def stored_batches(rig):
    content = (data_of(rig, 1) / "_schemas-0/00000000000000000000.log").read_bytes()
    while content:
        size = 12 + struct.unpack_from(">i", content, 8)[0]
        yield content[:size]
        content = content[size:]


def send_again(rig, batch):
    """Sends a stored batch as its producer did, without an offset, and returns the broker's error code."""
    header = struct.pack(">hhih4s", 0, 7, 1, 4, b"late")  # Produce v7
    body = struct.pack(">hhiih8siiiq", -1, -1, 30000, 1, 8, b"_schemas", 1, 0, len(batch), 0) + batch[8:]
    host, port = rig.cluster.bootstrap_servers.rsplit(":", 1)
    with socket.create_connection((host, int(port)), PATIENCE) as connection:
        connection.sendall(struct.pack(">i", len(header + body)) + header + body)
        answer = struct.Struct(">iiih8siih")  # It ends with the first partition's error code.
        return answer.unpack(connection.makefile("rb").read(answer.size))[-1]


def late_registry_writes(rig):
    """Copies of a registration and of a setting arrive after the subject was deleted and the setting changed."""
    name = rig.new_name()
    url = rig.up(name, "--brokers", "1", "--registry").schema_registry_url
    with SchemaRegistryClient({"url": url}) as client:
        client.register_schema("kept-value", Schema('"int"', "AVRO"))
        client.register_schema("deleted-value", Schema('"string"', "AVRO"))
        client.set_compatibility(level="NONE")
        wait("the setting is in the segment", lambda: any(b'"NONE"' in batch for batch in stored_batches(rig)))
        late = [batch for batch in stored_batches(rig) if b"deleted-value" in batch or b'"NONE"' in batch]
        client.delete_subject("deleted-value")
        client.set_compatibility(level="FULL")
    equal("the error codes of the late writes", [send_again(rig, batch) for batch in late], [0, 0])
    samsa_cluster("down", name)  # The registry reads its topic only when it starts.
    samsa_cluster("up", name)
    with SchemaRegistryClient({"url": url}) as client:
        equal("the subjects and the setting", (client.get_subjects(), client.get_compatibility()),
              (["kept-value"], "FULL"))
