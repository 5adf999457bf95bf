"""Finds the truth with confluent-kafka alone: which partitions take a write, and what each group can still read."""
import dataclasses
import os
import time

from confluent_kafka import (OFFSET_BEGINNING, Consumer, ConsumerGroupTopicPartitions, KafkaError, KafkaException,
                             Producer, TopicPartition)
from confluent_kafka.admin import AdminClient

from world import GROUPS, PARTITIONS, PROCESSES


@dataclasses.dataclass
class Backlog:
    """What a group can still read. A partition that has neither a commit nor a member counts only in `most`, because
    nothing in the cluster says that the group wants it."""
    least: int
    most: int
    first_unread: float | None  # the oldest timestamp among the first unread messages of `least`, in seconds
    commits: dict
    assigned: set


def measure(function, world, timeout):
    """Runs a measurement in a process of its own. New clients remember no old leaders, and the process ends without
    closing them: librdkafka can hang or abort when it closes a client with requests to a dead broker."""
    for _ in range(5):
        receiver, sender = PROCESSES.Pipe(duplex=False)
        process = PROCESSES.Process(target=send_result, args=(function, world.settings(), timeout, sender))
        process.start()
        sender.close()
        try:
            if receiver.poll(timeout + 60):
                return receiver.recv()
        except EOFError:
            pass
        finally:
            process.kill()
            process.join()
    raise RuntimeError(f"{function.__name__} failed five times")


def send_result(function, settings, timeout, sender):
    for result in function(settings, timeout):  # It yields its result, so that its clients are still open here.
        sender.send(result)
        os._exit(0)


def refused_writes(settings, timeout):
    """Writes one message to each partition with acks=all, and yields the partitions that did not acknowledge it."""
    refused = set(PARTITIONS)
    producer = Producer(settings | {"acks": "all", "retries": 0, "linger.ms": 0})
    for topic, index in PARTITIONS:
        producer.produce(topic, b"probe", partition=index,
                         on_delivery=lambda error, _, key=(topic, index): error or refused.discard(key))
    producer.flush(timeout)
    yield refused


def read_partitions(consumer, timeout):
    """Returns the end and the committed messages, as offset and timestamp, of each partition that can be read."""
    consumer.assign([TopicPartition(topic, index, OFFSET_BEGINNING) for topic, index in PARTITIONS])
    messages, ends = {key: [] for key in PARTITIONS}, {}
    deadline = time.monotonic() + timeout
    while len(ends) < len(PARTITIONS) and time.monotonic() < deadline:
        for message in consumer.consume(1000, 0.05):
            key = message.topic(), message.partition()
            if not message.error():
                messages[key].append((message.offset(), message.timestamp()[1] / 1000))
            elif message.error().code() == KafkaError._PARTITION_EOF:
                ends[key] = message.offset()
    return {key: (end, messages[key]) for key, end in ends.items()}


def backlogs(settings, timeout):
    """Yields each group's backlog, or None if its coordinator or one of its partitions cannot be read."""
    admin = AdminClient(settings)
    consumer = Consumer(settings | {"group.id": "observer", "enable.auto.commit": False, "fetch.wait.max.ms": 50,
                                    "enable.partition.eof": True, "isolation.level": "read_committed"})
    asked = {group: (admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)])[group],
                     admin.describe_consumer_groups([group])[group]) for group in GROUPS}
    deadline = time.monotonic() + timeout
    logs = read_partitions(consumer, timeout)
    result = dict.fromkeys(GROUPS)
    for group, futures in asked.items():
        try:
            offsets, description = (future.result(max(0.1, deadline - time.monotonic())) for future in futures)
        except (KafkaException, TimeoutError):
            continue
        commits = {(each.topic, each.partition): each.offset for each in offsets.topic_partitions if each.offset >= 0}
        assigned = {(each.topic, each.partition) for member in description.members
                    for each in member.assignment.topic_partitions}
        result[group] = backlog_of(group, commits, assigned, logs)
    yield result


def backlog_of(group, commits, assigned, logs):
    known = assigned | set(commits)
    if any(key not in logs or commits.get(key, 0) > logs[key][0] for key in known):
        return None
    unread = {key: [stamp for offset, stamp in messages if offset >= commits.get(key, 0)]
              for key, (_, messages) in logs.items() if key[0] in GROUPS[group]}
    return Backlog(least=sum(len(unread[key]) for key in known), most=sum(map(len, unread.values())),
                   first_unread=min((unread[key][0] for key in known if unread[key]), default=None),
                   commits=commits, assigned=assigned)
