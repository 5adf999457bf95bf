"""Many topics and groups whose offsets keep moving, without a client library."""
import socket
import struct
import time

PRODUCE, OFFSET_COMMIT, FIND_COORDINATOR, CREATE_TOPICS = (0, 3), (8, 2), (10, 0), (19, 2)  # API key and version
PARTITIONS_PER_TOPIC = 10


def string(text):
    return struct.pack(">h", len(text)) + text.encode()


def array(items):
    return struct.pack(">i", len(items)) + b"".join(items)


def record_batch():
    """One message "x", written now."""
    now = int(time.time() * 1000)
    covered = struct.pack(">hiqqqhii", 0, 0, now, now, -1, -1, -1, 1) + bytes([14, 0, 0, 0, 1, 2, ord("x"), 0])
    crc = 0xFFFFFFFF
    for byte in covered:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return struct.pack(">qiibI", 0, len(covered) + 9, -1, 2, crc ^ 0xFFFFFFFF) + covered


class Load:
    """Each group reads one topic at half its rate. Each round, every partition gets a message and a fifth of the groups commit.

    It writes the requests itself, because librdkafka would send one for each partition. Every broker gets all of them,
    and refuses what is not its own.
    """

    def __init__(self, servers, topics, groups):
        addresses = [server.rsplit(":", 1) for server in servers.split(",")]
        self.brokers = [socket.create_connection((host, int(port)), 300).makefile("rwb") for host, port in addresses]
        self.topics = [f"topic-{number:04}" for number in range(topics)]
        self.groups = groups
        self.rounds = 0
        for first in range(0, topics, 50):
            wanted = [string(name) + struct.pack(">ihii", PARTITIONS_PER_TOPIC, 1, 0, 0) for name in self.topics[first:first + 50]]
            self.send(CREATE_TOPICS, [array(wanted) + struct.pack(">i?", 120_000, False)], self.brokers[:1])
        self.send(FIND_COORDINATOR, [string("group")], self.brokers[:1])  # It creates the topic of offsets.

    @staticmethod
    def send(api, bodies, brokers):
        frames = [struct.pack(">hhi", *api, 0) + string("bench") + body for body in bodies]
        for broker in brokers:
            broker.write(b"".join(struct.pack(">i", len(frame)) + frame for frame in frames))
            broker.flush()
        for broker in brokers:
            for _ in frames:
                broker.read(struct.unpack(">i", broker.read(4))[0])

    def advance(self):
        batch = record_batch()
        messages = array([struct.pack(">ii", number, len(batch)) + batch for number in range(PARTITIONS_PER_TOPIC)])
        topics = array([string(topic) + messages for topic in self.topics])
        self.send(PRODUCE, [struct.pack(">hhi", -1, 1, 120_000) + topics], self.brokers)
        offsets = array([struct.pack(">iqh", number, self.rounds // 2, 0) for number in range(PARTITIONS_PER_TOPIC)])
        no_member = struct.pack(">ihq", -1, 0, -1)
        commits = [string(f"group-{number:04}") + no_member + array([string(self.topics[number % len(self.topics)]) + offsets])
                   for number in range(self.rounds % 5, self.groups, 5)]
        self.send(OFFSET_COMMIT, commits, self.brokers)
        self.rounds += 1
