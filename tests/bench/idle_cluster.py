"""The topics and groups of a mostly idle cluster with one broker, without a client library."""
import dataclasses
import socket
import struct
import time

from many_groups import CREATE_TOPICS, FIND_COORDINATOR, OFFSET_COMMIT, PRODUCE, array, record_batch, string

JOIN_GROUP, HEARTBEAT, SYNC_GROUP = (11, 2), (12, 0), (14, 0)  # API key and version
COORDINATOR_IS_NOT_READY = {14, 15, 16}
PARTITIONS = 5
TOPICS_PER_REQUEST = 20
TIMEOUT_MS = 120_000
SESSION_MS = 1_800_000
SECONDS_PER_COMMIT = 5
SECONDS_PER_HEARTBEAT = 300
TEAMS = ["payments", "logistics", "catalog", "identity", "marketing", "warehouse", "support"]


def blob(data: bytes) -> bytes:
    return struct.pack(">i", len(data)) + data


def read_string(data: bytes, at: int) -> tuple[str, int]:
    """Returns the string and the position after it."""
    end = at + 2 + struct.unpack_from(">h", data, at)[0]
    return data[at + 2:end].decode(), end


@dataclasses.dataclass
class Group:
    service: str  # The part of its name that no other name has.
    name: str
    topic: str
    generation: int = -1
    member: str = ""

    def identity(self) -> bytes:
        return string(self.name) + struct.pack(">i", self.generation) + string(self.member)


class IdleCluster:
    """Each group reads one topic. A twentieth of the topics get a message a second in each partition, and a twentieth
    of the groups keep up with them. A tenth of the groups are abandoned, half of them on busy topics. All other groups
    have a member and nothing to read.
    """

    def __init__(self, server: str, topics: int, groups: int) -> None:
        host, port = server.rsplit(":", 1)
        self.broker = socket.create_connection((host, int(port)), 300).makefile("rwb")
        self.seconds = 0
        teams = [f"prod.eu-west-1.{TEAMS[number % len(TEAMS)]}" for number in range(topics)]
        names = [f"{team}.entity-{number:04}.created.v1" for number, team in enumerate(teams)]
        self.ends = dict.fromkeys(names, 0)
        everyone = [Group(f"service-{number:04}", f"{teams[number]}.service-{number:04}.consumer", names[number])
                    for number in range(groups)]
        busy, abandoned = groups // 20, groups // 10
        self.busy_topics = names[:topics // 20]
        self.busy_groups = everyone[:busy]
        self.quiet_groups = everyone[busy + abandoned:]
        self.members = self.busy_groups + self.quiet_groups

        # A broker that creates thousands of partitions at once can miss its own heartbeats.
        for first in range(0, topics, TOPICS_PER_REQUEST):
            some = names[first:first + TOPICS_PER_REQUEST]
            wanted = [string(name) + struct.pack(">ihii", PARTITIONS, 1, 0, 0) for name in some]
            self.ask(CREATE_TOPICS, array(wanted) + struct.pack(">i?", TIMEOUT_MS, False))
            self.wait_for_leaders(some)
        self.ask(FIND_COORDINATOR, string("group"))  # It creates the topic of offsets.
        for group in self.members:
            self.join(group)
            self.commit(group, self.ends[group.topic])
        for group in everyone[busy:busy + abandoned]:
            self.commit(group, 0)

    def ask(self, api: tuple[int, int], body: bytes) -> bytes:
        self.broker.write(blob(struct.pack(">hhi", *api, 0) + string("bench") + body))
        self.broker.flush()
        return self.broker.read(int.from_bytes(self.broker.read(4)))[4:]

    def ask_coordinator(self, api: tuple[int, int], body: bytes, error_at: int) -> bytes:
        for _ in range(300):
            answer = self.ask(api, body)
            error = struct.unpack_from(">h", answer, error_at)[0]
            if error == 0:
                return answer
            if error not in COORDINATOR_IS_NOT_READY:
                break
            time.sleep(0.1)
        raise RuntimeError(f"request {api[0]} failed with error {error}")

    def produce(self, topics: list[str]) -> list[str]:
        """Writes one message to each partition, and returns the topics that refused one."""
        batch = blob(record_batch())
        messages = array([struct.pack(">i", number) + batch for number in range(PARTITIONS)])
        data = array([string(topic) + messages for topic in topics])
        answer, at, refused = self.ask(PRODUCE, struct.pack(">hhi", -1, 1, TIMEOUT_MS) + data), 4, []
        for _ in topics:
            topic, at = read_string(answer, at)
            results = list(struct.iter_unpack(">ihqq", answer[at + 4:at + 4 + 22 * PARTITIONS]))
            at += 4 + 22 * PARTITIONS
            if any(error for _, error, _, _ in results):
                refused.append(topic)
            else:
                self.ends[topic] = min(offset for _, _, offset, _ in results) + 1
        return refused

    def wait_for_leaders(self, topics: list[str]) -> None:
        """Writes the first messages."""
        for _ in range(300):
            time.sleep(0.1)
            if not (topics := self.produce(topics)):
                return
        raise RuntimeError(f"{topics[0]} has no leader")

    def join(self, group: Group) -> None:
        subscription = struct.pack(">h", 0) + array([string(group.topic)]) + blob(b"")
        protocols = string("consumer") + array([string("range") + blob(subscription)])
        request = string(group.name) + struct.pack(">ii", SESSION_MS, TIMEOUT_MS) + string("") + protocols
        answer = self.ask_coordinator(JOIN_GROUP, request, 4)
        group.generation = struct.unpack_from(">i", answer, 6)[0]
        group.member, _ = read_string(answer, read_string(answer, 10)[1])  # The only member is the leader.
        numbers = array([struct.pack(">i", number) for number in range(PARTITIONS)])
        assignment = struct.pack(">h", 0) + array([string(group.topic) + numbers]) + blob(b"")
        self.ask_coordinator(SYNC_GROUP, group.identity() + array([string(group.member) + blob(assignment)]), 0)

    def commit(self, group: Group, offset: int) -> None:
        offsets = array([struct.pack(">iqh", number, offset, 0) for number in range(PARTITIONS)])
        request = group.identity() + struct.pack(">q", -1) + array([string(group.topic) + offsets])
        self.ask_coordinator(OFFSET_COMMIT, request, -2)

    def advance(self) -> None:
        """Does what the clients do in one second."""
        if refused := self.produce(self.busy_topics):
            raise RuntimeError(f"{refused[0]} refused a message")
        for group in self.busy_groups[self.seconds % SECONDS_PER_COMMIT::SECONDS_PER_COMMIT]:
            self.commit(group, self.ends[group.topic])
        for group in self.members[self.seconds % SECONDS_PER_HEARTBEAT::SECONDS_PER_HEARTBEAT]:
            self.ask_coordinator(HEARTBEAT, group.identity(), 0)
        self.seconds += 1

    def stall_busy_group(self) -> Group:
        """A group that has kept up stops committing."""
        return self.busy_groups.pop()

    def stall_quiet_group(self) -> Group:
        """Messages begin to arrive for a group that Samsa has never seen commit. This takes longest to notice."""
        group = self.quiet_groups[-1]
        self.busy_topics.append(group.topic)
        return group
