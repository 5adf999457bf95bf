"""A small Kafka client that repeats nothing, so that the check sees each broker's own answer."""

import functools
import io
import socket
import struct
from collections.abc import Callable, Iterable
from typing import NamedTuple, TypeVar

PRODUCE, METADATA, CREATE_TOPICS = 0, 3, 19
REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS = 7, 19

Item = TypeVar("Item")
Partition = tuple[str, int]


class State(NamedTuple):
    leader: int
    replicas: list[int]
    in_sync: list[int]


def string(text: str) -> bytes:
    return struct.pack(">h", len(text)) + text.encode()


def array(items: Iterable[bytes]) -> bytes:
    listed = list(items)
    return struct.pack(">i", len(listed)) + b"".join(listed)


def int32(number: int) -> bytes:
    return struct.pack(">i", number)


class Reader(io.BytesIO):
    def number(self, form: str = "i") -> int:
        return int(struct.unpack(">" + form, self.read(struct.calcsize(form)))[0])

    def string(self) -> str:
        return self.read(max(self.number("h"), 0)).decode()

    def array(self, item: Callable[[], Item]) -> list[Item]:
        return [item() for _ in range(self.number())]


def ask(port: int, key: int, version: int, body: bytes) -> Reader:
    with socket.create_connection(("localhost", port), timeout=60) as connection:
        request = struct.pack(">hhi", key, version, 1) + string("probe") + body
        connection.sendall(int32(len(request)) + request)
        with connection.makefile("rb") as stream:
            if not (size := stream.read(4)):
                raise ConnectionError(f"port {port} closed the connection")
            return Reader(stream.read(int.from_bytes(size, "big"))[4:])


def metadata(port: int) -> tuple[set[int], dict[Partition, State]]:
    """The brokers that are listed, and the partitions of all topics but Kafka's own."""
    answer = ask(port, METADATA, 1, int32(-1))
    brokers = answer.array(lambda: (answer.number(), answer.string(), answer.number(), answer.string()))
    answer.number()
    states = {}
    for _ in range(answer.number()):
        _, topic, _ = answer.number("h"), answer.string(), answer.number("b")
        for _ in range(answer.number()):
            _, index, leader = answer.number("h"), answer.number(), answer.number()
            states[topic, index] = State(leader, answer.array(answer.number), answer.array(answer.number))
    return {broker[0] for broker in brokers}, {name: state for name, state in states.items() if name[0][:2] != "__"}


def create_topic(port: int, name: str, layout: list[list[int]], settings: dict[str, object]) -> None:
    placed = array(int32(index) + array(map(int32, replicas)) for index, replicas in enumerate(layout))
    configs = array(string(key) + string(str(value).lower()) for key, value in settings.items())
    topic = string(name) + struct.pack(">ih", -1, -1) + placed + configs
    answer = ask(port, CREATE_TOPICS, 2, array([topic]) + int32(60_000) + b"\0")
    answer.read(8)
    _, code, message = answer.string(), answer.number("h"), answer.string()
    assert code == 0, f"{name} was not created: {message}"


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


@functools.cache
def batch(count: int, timestamp: int) -> bytes:
    """A batch of at most 64 records, each with 50 bytes. Below 64, a variable-length number is one byte."""
    bodies = (bytes([0, 0, 2 * offset, 1, 2 * 50]) + b"x" * 50 + b"\0" for offset in range(count))
    records = b"".join(bytes([2 * len(body)]) + body for body in bodies)
    checked = struct.pack(">hiqqqhii", 0, count - 1, timestamp, timestamp, -1, -1, -1, count) + records
    rest = struct.pack(">ibI", -1, 2, crc32c(checked)) + checked
    return struct.pack(">qi", 0, len(rest)) + rest


def produce(port: int, partitions: list[Partition], records: bytes, acks: int, timeout_ms: int) -> dict[Partition, int]:
    """Returns the error code of each partition."""
    data = int32(len(records)) + records
    topics = array(string(topic) + array(int32(index) + data for name, index in partitions if name == topic)
                   for topic in {name for name, _ in partitions})
    answer = ask(port, PRODUCE, 3, struct.pack(">hhi", -1, acks, timeout_ms) + topics)
    codes = {}
    for _ in range(answer.number()):
        topic = answer.string()
        for _ in range(answer.number()):
            index = answer.number()
            codes[topic, index] = answer.number("h")
            answer.read(16)
    return codes
