"""The plain model: what topics held at certain moments, and what has happened to them."""
import collections
import dataclasses
from dataclasses import dataclass, field
from typing import NamedTuple

SHARE_GROUP = "workers"


class Notice(NamedTuple):
    """A gap of a point, or a difference that a plan announces."""
    topic: str
    kind: str
    group: str | None = None


@dataclass(frozen=True)
class Message:
    offset: int
    number: int  # A header carries it, so a message is recognized wherever it is restored.
    transaction: int  # 0 outside of transactions.
    key_bytes: bytes | None
    key: object  # The bytes, or the text of their schema and the bytes after its ID. The same goes for the value.
    value: object
    timestamp: int
    headers: tuple


@dataclass
class Log:
    """A partition at one moment."""
    start: int = 0
    end: int = 0
    messages: list = field(default_factory=list)  # The committed ones, also those behind an open transaction.
    undecided: list = field(default_factory=list)  # Those of open transactions.
    purged: list = field(default_factory=list)
    compacted: list = field(default_factory=list)
    positions: dict = field(default_factory=dict)  # By group.

    def ever(self):
        return self.purged + self.compacted + self.messages


@dataclass
class Topic:
    """A topic at one moment."""
    name: str
    id: str
    replicas: int
    settings: dict
    logs: list
    schemas: list  # The versions of its values' subject that are not deleted, as texts.

    def log(self, partition):
        return self.logs[partition] if partition < len(self.logs) else Log()

    def where(self, is_wanted):
        """The same topic with fewer messages. `is_wanted` gets a partition and a message."""
        return dataclasses.replace(self, logs=[
            dataclasses.replace(log, messages=[each for each in log.messages if is_wanted(partition, each)])
            for partition, log in enumerate(self.logs)])


@dataclass
class Moment:
    """A point of the backup, a time for --until, or the moment of a deletion."""
    ms: int
    topics: dict
    causes: set  # What was out of the ordinary just then, as pairs of a cause and a topic.
    rewinds: int  # How often the cluster had been rewound.
    id: str = ""
    afterwards: dict | None = None  # The topics at the end of a backup during which a producer was writing.
    gaps: frozenset = frozenset()


@dataclass
class Memory:
    """What a client cannot read from a cluster. A rewind takes it back. A partition is a topic's ID and a number."""
    open: dict = field(default_factory=dict)  # The partitions and offsets of each open transaction.
    aborted: set = field(default_factory=set)
    seen: dict = field(default_factory=lambda: collections.defaultdict(dict))  # Each partition's messages, by offset.
    accepted: dict = field(default_factory=dict)  # How far the share group has worked through each partition.
    delivered: set = field(default_factory=set)  # What restores have brought to each topic, and from where.

    def copy_for_snapshot(self):
        """A rewind aborts the transactions that were open."""
        seen = collections.defaultdict(dict, {partition: dict(each) for partition, each in self.seen.items()})
        return dataclasses.replace(self, open={}, aborted=self.aborted.union(*self.open.values()), seen=seen,
                                   accepted=dict(self.accepted), delivered=set(self.delivered))

    def log(self, partition, start, end, stored, positions):
        """Sorts what a partition stores, which includes aborted messages, and notes what it has lost."""
        pending = {offset for each in self.open.values() for where, offset in each if where == partition}
        log = Log(start, end, positions=positions)
        for message in stored:
            if (partition, message.offset) not in self.aborted:
                (log.undecided if message.offset in pending else log.messages).append(message)
        offsets = {message.offset for message in stored}
        self.seen[partition] |= {message.offset: message for message in stored}
        for offset, message in sorted(self.seen[partition].items()):
            if offset not in offsets and offset not in pending and (partition, offset) not in self.aborted:
                (log.purged if offset < start else log.compacted).append(message)
        return log


@dataclass
class Expectation:
    """What a restore or an undo should bring to one topic."""
    saved: Topic
    before: Topic | None  # The target, if it exists.
    causes: set  # Everything that could justify a notice.
    replicas: int
    settings: list  # Each setting may be as in any of these.
    delivered: set  # See Memory.
    registered: list | None = None  # The versions that the target's subject had. An undo leaves schemas alone.
    later: Topic | None = None  # The saved topic some time later. Whole transactions of it may be there too.
    # With --until, the saved topic at the points around the time. Groups and schemas may be as at any of them.
    around: list | None = None
    until_ms: int = -1
    expired: set = field(default_factory=set)  # What a shortened retention has deleted, if the undo ends that.
