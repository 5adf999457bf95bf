"""A small blocking Kafka client that sends any request as a dictionary. It reads the engine's schema files, and speaks
only flexible versions."""
import functools
import pathlib
import socket
import struct
import time

SCHEMAS = pathlib.Path(__file__).resolve().parents[4] / "embedded-broker/protocol/schema"
NUMBERS = {"bool": ">?", "int8": ">b", "int16": ">h", "uint16": ">H", "int32": ">i", "int64": ">q", "float64": ">d"}


def in_range(versions, version):
    low, _, high = versions.rstrip("+").partition("-")
    return int(low) <= version and (versions.endswith("+") or version <= int(high or low))


@functools.cache
def schema(name):
    """Returns the API key, and the request and the response. Each line is a pair of its words and the lines below it."""
    root = []
    stack = [(-1, root)]
    for line in next(SCHEMAS.glob(f"*/{name}.schema")).read_text().splitlines():
        if words := line.partition("#")[0].partition("//")[0].split():
            depth = len(line) - len(line.lstrip())
            while stack[-1][0] >= depth:
                stack.pop()
            stack[-1][1].append((words, children := []))
            stack.append((depth, children))
    parts = {words[0]: (words, children) for words, children in root}
    return int(parts["api"][0][1]), parts["request"][1], parts["response"][1]


def uvarint(number):
    out = bytearray()
    while number > 127:
        out.append(number & 127 | 128)
        number >>= 7
    return bytes([*out, number])


class Codec:
    def __init__(self, lines, version, data=b""):
        self.version, self.data, self.position = version, data, 0
        self.structs = {words[1]: children for words, children in lines if words[0] == "struct"}

    def fields(self, lines):
        return [(words, children) for words, children in lines
                if words[0] != "struct" and "tag" not in words[3:] and in_range(words[2], self.version)]

    def encode(self, lines, message):
        out = b""
        for words, children in self.fields(lines):
            default = words[words.index("default", 3) + 1] if "default" in words[3:] else None
            if words[0] in message:
                out += self.encode_value(words[1], children, message[words[0]])
            elif words[1] in NUMBERS:
                out += struct.pack(NUMBERS[words[1]], default == "true" if words[1] == "bool" else int(default or "0", 0))
            else:
                out += bytes(16) if words[1] == "uuid" else b"\0" if default == "null" else b"\1"
        return out + b"\0"

    def encode_value(self, kind, children, value):
        if value is None:
            return b"\0"
        if kind.startswith("["):
            return uvarint(len(value) + 1) + b"".join(self.encode_value(kind[1:-1], children, each) for each in value)
        if kind in NUMBERS:
            return struct.pack(NUMBERS[kind], value)
        if kind in ("string", "bytes", "records"):
            value = value.encode() if kind == "string" else value
            return uvarint(len(value) + 1) + value
        return value if kind == "uuid" else self.encode(children or self.structs[kind], value)

    def take(self, size):
        self.position += size
        return self.data[self.position - size:self.position]

    def uvarint(self):
        number = shift = 0
        while (byte := self.take(1)[0]) > 127:
            number, shift = number | (byte & 127) << shift, shift + 7
        return number | byte << shift

    def decode(self, lines):
        message = {}
        for words, children in self.fields(lines):
            nullable_struct = words[1][0].isupper() and "null" in words[3:]
            absent = nullable_struct and self.take(1) == b"\xff"
            message[words[0]] = None if absent else self.decode_value(words[1], children)
        for _ in range(self.uvarint()):
            self.uvarint()
            self.take(self.uvarint())
        return message

    def decode_value(self, kind, children):
        if kind in NUMBERS:
            return struct.unpack(NUMBERS[kind], self.take(struct.calcsize(NUMBERS[kind])))[0]
        if kind == "uuid":
            return self.take(16)
        if kind[0].isupper():
            return self.decode(children or self.structs[kind])
        if (size := self.uvarint() - 1) < 0:
            return None
        if kind.startswith("["):
            return [self.decode_value(kind[1:-1], children) for _ in range(size)]
        return self.take(size).decode() if kind == "string" else self.take(size)


class Connection:
    def __init__(self, address, timeout=40):
        self.socket = socket.create_connection(address, timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")

    def close(self):
        self.input.close()
        self.socket.close()

    def read(self, size):
        if len(data := self.input.read(size)) < size:
            raise ConnectionError("the broker closed the connection")
        return data

    def ask(self, api, version, /, **message):
        key, request, response = schema(api)
        frame = struct.pack(">hhih6sb", key, version, 0, 6, b"queues", 0) + Codec(request, version).encode(request, message)
        self.socket.sendall(struct.pack(">i", len(frame)) + frame)
        codec = Codec(response, version, self.read(struct.unpack(">i", self.read(4))[0])[4:])
        codec.decode([])  # The header's tagged fields.
        answer = codec.decode(response)
        assert codec.position == len(codec.data), f"the response to {api} has bytes left over"
        return answer


def crc_step(crc):
    for _ in range(8):
        crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc


CRC_TABLE = [crc_step(byte) for byte in range(256)]


def record_batch(values):
    records = b""
    for index, value in enumerate(values):
        record = b"\0\0" + uvarint(2 * index) + b"\1" + uvarint(2 * len(value)) + value + b"\0"
        records += uvarint(2 * len(record)) + record
    now = int(time.time() * 1000)
    body = struct.pack(">hiqqqhii", 0, len(values) - 1, now, now, -1, -1, -1, len(values)) + records
    crc = 0xFFFFFFFF
    for byte in body:
        crc = crc >> 8 ^ CRC_TABLE[(crc ^ byte) & 255]
    return struct.pack(">qiibI", 0, len(body) + 9, -1, 2, crc ^ 0xFFFFFFFF) + body


def batch_offsets(records):
    """The first and last offset of each batch."""
    found, position = [], 0
    while records and position < len(records):
        base, length, delta = struct.unpack_from(">qi11xi", records, position)
        found.append((base, base + delta))
        position += 12 + length
    return found
