"""Sends seeded random sequences of share requests to two clusters and compares every answer.

The sequences avoid what depends on timing in Apache Kafka: locks do not end, a member fetches one partition, and a fetch
that acquires records releases none. Error messages, addresses and the epochs of members are not compared."""
import base64
import contextlib
import random
import time

from rig import ACCEPT, GAP, REJECT, RELEASE, RENEW, acknowledgements, unique, wait
from wire import Connection, batch_offsets

UNKNOWN_ID = bytes(range(1, 17))
IGNORED = {"errorMessage", "acknowledgeErrorMessage", "throttleTimeMs", "nodeEndpoints", "currentLeader"}
PARTITIONS = 2
RELEASE_SECONDS = 0.5  # A closed session's records are released in the background, and nothing says when.


class Side:
    """One cluster's copy of a sequence. The sequence says `$topic`, `$id`, `$live`, `$idle` and `$raw` for its names."""

    def __init__(self, cluster, settings):
        self.cluster, self.connections = cluster, {}
        self.names = {f"${name}": unique(name) for name in ("topic", "live", "idle", "raw")}
        topic, group = self.names["$topic"], self.names["$live"]
        self.names["$id"] = cluster.create(topic, PARTITIONS)
        cluster.configure(group, settings)
        self.epochs = {"anchor": cluster.join(group, "anchor", topic)}
        # This session keeps the partitions loaded.
        wait("the share partitions are loaded", lambda: [0] * PARTITIONS == [
            partition["errorCode"] for found in self.session("anchor", "share_fetch", 2, {
                "groupId": "$live", "memberId": "anchor", "maxWaitMs": 50, "maxRecords": 1, "batchSize": 1,
                "topics": [{"topicId": "$id", "partitions": [{"partitionIndex": i} for i in range(PARTITIONS)]}],
            })["responses"] for partition in found["partitions"]])

    def close(self):
        for connection in self.connections.values():
            connection.close()

    def real(self, value):
        if isinstance(value, dict):
            return {key: self.real(each) for key, each in value.items()}
        if isinstance(value, list):
            return [self.real(each) for each in value]
        return self.names.get(value, value)

    def comparable(self, value):
        if isinstance(value, dict):
            return {key: batch_offsets(each) if key == "records" else self.comparable(each)
                    for key, each in value.items() if key not in IGNORED}
        if isinstance(value, list):
            return sorted(map(self.comparable, value), key=repr)
        return next((name for name, real in self.names.items() if real == value), value)

    def session(self, member, api, version, message):
        if member not in self.connections:
            self.connections[member] = Connection(self.cluster.addresses[0])
        return self.comparable(self.connections[member].ask(api, version, **self.real(message)))

    def disconnect(self, member):
        if connection := self.connections.pop(member, None):
            connection.close()

    def produce(self, partition, count):
        return self.cluster.produce(self.names["$topic"], partition, [b"x" * 20] * count)

    def trim(self, partition, offset):
        return self.comparable(self.cluster.ask_any("delete_records", 2, timeoutMs=10000, topics=[
            {"name": self.names["$topic"], "partitions": [{"partitionIndex": partition, "offset": offset}]}]))

    def group(self, api, version, message):
        return self.comparable(self.cluster.ask_any(api, version, **self.real(message)))

    def state(self, group, api, version, fields):
        key = f"{self.names[group]}:{base64.urlsafe_b64encode(self.names['$id']).decode()[:22]}:{fields['partition']}"
        return self.comparable(self.cluster.ask_coordinator(
            key, 2, lambda answer: answer["results"][0]["partitions"][0]["errorCode"], api, version,
            groupId=self.names[group], topics=[{"topicId": self.names["$id"], "partitions": [fields]}]))

    def heartbeat(self, member, action):
        epoch = {"join": 0, "leave": -1, "beat": self.epochs.get(member, 1), "fenced": 9999, "invalid": -7}[action]
        answer = self.cluster.heartbeat(self.names["$live"], member, epoch, [self.names["$topic"]] if epoch == 0 else None)
        if answer["errorCode"] == 0 and epoch >= 0:
            self.epochs[member] = answer["memberEpoch"]
        return answer["errorCode"], answer["heartbeatIntervalMs"]

    def members(self, group):
        found = self.group("share_group_describe", 1, {"groupIds": [group]})["groups"][0]
        return found["errorCode"], found["groupState"], sorted(
            (each["memberId"], each["subscribedTopicNames"]) for each in found["members"])


class Sequence:
    def __init__(self, seed, clusters, stack):
        self.random = random.Random(seed)
        self.settings = {"share.auto.offset.reset": "earliest", "share.record.lock.duration.ms": 60000,
                         "share.delivery.count.limit": self.random.choice([2, 3, 5, 8]),
                         "share.partition.max.record.locks": self.random.choice([100, 4000])}
        self.sides = [stack.enter_context(contextlib.closing(Side(each, self.settings))) for each in clusters]
        self.history = [f"seed {seed}: {self.settings}"]
        self.boundaries = [[0] for _ in range(PARTITIONS)]  # Where batches begin, and where the log ends.
        self.trimmed = set()
        self.epochs = dict.fromkeys("abc", 0)
        self.held = {member: [] for member in self.epochs}
        self.state_epoch = self.leader_epoch = self.state_start = 0

    def both(self, action, *arguments):
        expected, actual = (getattr(side, action)(*arguments) for side in self.sides)
        self.history.append(f"{action} {arguments}\n    {expected}")
        assert actual == expected, "\n".join([*self.history, f"but the second cluster answered\n    {actual}"])
        return expected

    def chance(self, probability):
        return self.random.random() < probability

    def step(self):
        steps = {self.produce: 5, self.fetch: 12, self.acknowledge: 12, self.end_session: 1, self.trim: 0.4,
                 self.look_at_state: 3, self.membership: 2, self.change_offsets: 2, self.change_state: 5}
        self.random.choices(list(steps), list(steps.values()))[0]()

    def produce(self):
        partition, count = self.random.randrange(PARTITIONS), self.random.choice([1, 2, 5, 10, 40])
        self.both("produce", partition, count)
        self.boundaries[partition].append(self.boundaries[partition][-1] + count)

    def trim(self):
        """Kafka delivers deleted records again if the log now starts inside a batch, and holds its start offset back
        for deleted records that are still acquired. Our engine does neither, so the sequences avoid both."""
        partition = self.random.randrange(PARTITIONS)
        for member in "abc"[partition::PARTITIONS]:
            self.both("disconnect", member)
            self.epochs[member], self.held[member] = 0, []
        time.sleep(RELEASE_SECONDS)
        self.trimmed.add(partition)
        self.both("trim", partition, self.random.choice(self.boundaries[partition]))

    def batches(self, member, types):
        """Acknowledges some of what the member holds, and now and then something else."""
        batches, kept = [], []
        for first, last in sorted(self.held[member]):
            if self.chance(0.3):
                kept.append((first, last))
                continue
            until = self.random.randint(first, last) if self.chance(0.3) else last
            kept += [(until + 1, last)] if until < last else []
            batches.append((first, until, self.random.choices(types, k=until - first + 1 if self.chance(0.3) else 1)))
        # Kafka keeps deleted records in its cache for a while, which changes the code with which it refuses these.
        if self.chance(0.12) and "abc".index(member) % PARTITIONS not in self.trimmed:
            first = self.random.randint(0, max(map(max, self.boundaries)) + 3)
            return [(first, first + self.random.randint(-1, 4), self.random.choice([[ACCEPT], [ACCEPT], [], [9], [1, 1]]))]
        self.held[member] = kept
        return batches

    def in_session(self, member, api, batches, closes=False, **fields):
        epoch = -1 if closes else self.epochs[member] + (3 if self.chance(0.03) else 0)
        topics = [{"topicId": "$id", "partitions": [{"partitionIndex": "abc".index(member) % PARTITIONS,
                                                     "acknowledgementBatches": acknowledgements(batches)}]}]
        if self.chance(0.03):
            topics.append({"topicId": UNKNOWN_ID, "partitions": [{"partitionIndex": 0}]})
        if self.chance(0.03):
            topics[0]["partitions"].append({"partitionIndex": 7})
        if api == "share_fetch" and self.chance(0.2):
            fields["forgottenTopicsData"] = [{"topicId": UNKNOWN_ID, "partitions": [0]}, {"topicId": "$id", "partitions": [7]}]
        version = 2 if fields.get("isRenewAck") or fields.get("shareAcquireMode") else self.random.choice([1, 2])
        answer = self.both("session", member, api, version,
                           {"groupId": "$live", "memberId": member, "shareSessionEpoch": epoch, "topics": topics, **fields})
        if answer["errorCode"] == 0:
            self.epochs[member] = epoch + 1
        self.held[member] += [(each["firstOffset"], each["lastOffset"]) for topic in answer["responses"]
                              for partition in topic["partitions"] for each in partition.get("acquiredRecords", [])]

    def fetch(self):
        member = self.random.choice("abc")
        acknowledges = self.settings["share.partition.max.record.locks"] > 100 and self.epochs[member] and self.chance(0.3)
        self.in_session(member, "share_fetch", self.batches(member, [ACCEPT, REJECT]) if acknowledges else [],
                        minBytes=1, maxRecords=self.random.choice([1, 3, 10, 25, 500]),
                        batchSize=self.random.choice([1, 4, 20, 500]), shareAcquireMode=int(self.chance(0.4)))

    def acknowledge(self):
        member, renews = self.random.choice("abc"), self.chance(0.15)
        batches = self.batches(member, [GAP, ACCEPT, ACCEPT, REJECT, *[RELEASE] * 6, *[RENEW] * (5 if renews else 0)])
        self.in_session(member, "share_fetch" if self.chance(0.3) else "share_acknowledge", batches, isRenewAck=renews,
                        maxBytes=0)

    def end_session(self):
        member = self.random.choice("abc")
        if self.chance(0.5):
            self.both("disconnect", member)
        else:
            self.in_session(member, self.random.choice(["share_fetch", "share_acknowledge"]),
                            self.batches(member, [ACCEPT, RELEASE]), closes=True)
        self.epochs[member], self.held[member] = 0, []
        time.sleep(RELEASE_SECONDS)

    def describe_offsets(self, group):
        topics = None if self.chance(0.3) else [{"topicName": "$topic", "partitions": [0, 1]}]
        self.both("group", "describe_share_group_offsets", self.random.choice([0, 1]),
                  {"groups": [{"groupId": group, "topics": topics}]})

    def look_at_state(self):
        if self.chance(0.5):
            self.describe_offsets("$live")
        else:
            self.both("state", "$live", "read_share_group_state", 0, {"partition": self.random.randrange(PARTITIONS)})

    def membership(self):
        self.both("heartbeat", self.random.choice("abc"),
                  self.random.choice(["join", "join", "beat", "beat", "leave", "fenced", "invalid"]))
        self.both("members", self.random.choice(["$live", "$live", "$raw"]))

    def change_offsets(self):
        group, topic = "$live" if self.chance(0.2) else "$idle", "missing" if self.chance(0.1) else "$topic"
        if self.chance(0.7):
            # With only an unknown partition of a known topic, Kafka creates the group and our engine does not.
            partitions = [{"partitionIndex": index, "startOffset": self.random.randrange(20)}
                          for index in self.random.choice([[0], [1], [0, 1], [1, 7]])]
            self.both("group", "alter_share_group_offsets", 0,
                      {"groupId": group, "topics": [{"topicName": topic, "partitions": partitions}]})
        else:
            self.both("group", "delete_share_group_offsets", 0, {"groupId": group, "topics": [{"topicName": topic}]})
        self.describe_offsets(group)

    def change_state(self):
        api = self.random.choice(["initialize", "read", "read", "write", "write", "write", "write", "summary", "delete"])
        self.state_epoch += self.chance(0.1)
        self.leader_epoch += self.chance(0.1)
        self.state_start += self.random.choice([0, 0, 0, 3])
        first = self.state_start + self.random.randrange(20)
        fields = {"partition": 7 if self.chance(0.05) else 0,
                  "stateEpoch": max(0, self.state_epoch - self.chance(0.1)),
                  "leaderEpoch": max(0, self.leader_epoch - self.chance(0.1)),
                  "startOffset": -1 if self.chance(0.1) else self.state_start,
                  "deliveryCompleteCount": self.random.randrange(5),
                  "stateBatches": [{"firstOffset": first, "lastOffset": first + self.random.randrange(8),
                                    "deliveryState": self.random.choice([0, 2, 4]), "deliveryCount": self.random.randint(1, 3)}]}
        self.both("state", "$raw", "read_share_group_state_summary" if api == "summary" else f"{api}_share_group_state",
                  self.random.choice([0, 1]) if api in ("write", "summary") else 0, fields)


def compare(expected, actual, seeds, steps):
    """`expected` and `actual` are clusters of one broker. They may be the same, which checks the sequences themselves."""
    for seed in seeds:
        with contextlib.ExitStack() as stack:
            sequence = Sequence(seed, [expected, actual], stack)
            for _ in range(steps):
                sequence.step()
    return f"{len(seeds)} sequences of {steps} steps"
