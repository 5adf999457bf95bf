"""A broker refuses requests that list far more partitions than a cluster has. No client sends them, so they are raw."""
import pathlib
import re
import socket
import struct

from guarantees import log_of, node
from rig import PATIENCE, equal, wait

TIMEOUT = struct.pack(">i", 30000)
# Each has its key, its version, and the bytes before the topics, after a partition's index and after the topics.
REQUESTS = {
    "Produce": (0, 9, b"\0\0\1" + TIMEOUT, b"\0\0", b""),
    "AlterPartitionReassignments": (45, 0, TIMEOUT, b"\0\0", b""),
    "ElectLeaders": (43, 2, b"\0", b"", TIMEOUT),
    "DescribeProducers": (61, 0, b"", b"", b""),
}


def uvarint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + uvarint(number >> 7)


def frame(api, partitions):
    """Lists four topics with that many partitions each."""
    key, version, before, after_index, after = REQUESTS[api]
    listed = uvarint(partitions + 1) + b"".join(struct.pack(">i", index) + after_index for index in range(partitions))
    topics = b"\5" + b"".join(b"\2" + name + listed + b"\0" for name in (b"a", b"b", b"c", b"d"))
    body = struct.pack(">hhih4sb", key, version, 1, 4, b"huge", 0) + before + topics + after + b"\0"
    return struct.pack(">i", len(body)) + body


def is_answered(rig, request):
    """Returns False if the broker reads the request and closes the connection."""
    host, port = rig.cluster.bootstrap_servers.rsplit(":", 1)
    with socket.create_connection((host, int(port)), PATIENCE) as connection:
        connection.sendall(request)
        return bool(connection.recv(1))


def peak_bytes(pid):
    return 1024 * int(re.search(r"VmHWM:\s*(\d+)", pathlib.Path(f"/proc/{pid}/status").read_text())[1])


def huge_requests(rig):
    """Each request meets a new process, so that an earlier peak cannot hide its cost."""
    notes = []
    for api in REQUESTS:
        with rig.start("--brokers", "1"):
            rig.observer.create("orders")
            assert is_answered(rig, frame(api, 200)), f"a small {api} of the same form was not answered"
            request, pid = frame(api, 999_990), node(rig, 1)["pid"]
            before = peak_bytes(pid)
            assert not is_answered(rig, request), f"the huge {api} was answered"
            wait("the broker says why", lambda api=api: f"the {api} request lists far more" in log_of(rig, 1))
            producer = rig.producer("shop", "orders")
            producer.send(["after"])
            producer.close()
            equal("the records", rig.observer.values("orders"), ["after"])
            rise = peak_bytes(pid) - before
            notes.append(f"{api} of {len(request) / 1e6:.0f} MB cost {rise / 1e6:.0f} MB")
            assert rise <= 5 * len(request), notes[-1]
    return ", ".join(notes)
