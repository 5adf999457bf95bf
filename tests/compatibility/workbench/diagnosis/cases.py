"""Each case plants one cause in a group and a topic of its own name.

A case is a generator. Before its `yield` it sets the scene, which then runs for half a minute. After it, Samsa is
watching. Its docstring says what was planted.
"""
import dataclasses
import time
from collections.abc import Callable

from clients import Member, order, stop
from confluent_kafka import Consumer, Producer, TopicPartition

CALM = ("none", "harmless", "unknown")
CASES = []


@dataclasses.dataclass
class Case:
    name: str
    play: Callable
    causes: tuple  # The first cause must be one of these.
    partitions: int
    seconds: int
    also: tuple  # The causes that may be named after the first.
    shows: tuple  # Texts that the JSON must contain.
    topic_settings: dict


def case(causes, partitions=3, seconds=60, also=(), shows=(), **topic_settings):
    def declare(play):
        CASES.append(Case(play.__name__.replace("_", "-"), play, (causes,) if isinstance(causes, str) else causes,
                          partitions, seconds, also, shows,
                          {key.replace("_", "."): value for key, value in topic_settings.items()}))
        return play

    return declare


def members(world, name, *speeds, **options):
    return [Member(world.settings, name, f"{name}-{number}", speed=speed, **options)
            for number, speed in enumerate(speeds, 1)]


@case("no-members", seconds=110, shows=["no-members-1 on"], retention_ms="3600000")
def no_members(world, name):
    """The only member leaves."""
    world.traffic.rates[name] = [1, 1, 1]
    [member] = members(world, name, None)
    yield
    stop.wait(15)
    member.leave()


@case("unknown", shows=["may be restarting"])
def just_left(world, name):
    """The only member left 45 s ago, so it may still be restarting."""
    yield from no_members(world, name)


@case("stuck", shows=["field-type", "group skip stuck-partition stuck-partition --partition 1"])
def stuck_partition(world, name):
    """A member has paused one partition at a bad message, and continues with the others."""
    world.traffic.rates[name] = [2, 2, 2]
    members(world, name, None)
    stop.wait(20)
    world.traffic.send(name, 1, total="12,90")
    yield


@case("stuck", partitions=4, also=("slow-member",), shows=["field-type"])
def stuck_member(world, name):
    """One of two members blocks on a bad message, so both of its partitions stop."""
    world.traffic.rates[name] = [1, 1, 1, 1]
    members(world, name, None, None, blocks=True)
    stop.wait(22)
    world.traffic.send(name, 3, total="12,90")
    yield


@case("stuck", partitions=1, seconds=170, also=("harmless",), shows=["field-type"])
def stuck_alone(world, name):
    """The only member blocked before Samsa looked, so there is no commit to compare with."""
    world.traffic.rates[name] = [2]
    members(world, name, None, blocks=True)
    stop.wait(20)
    world.traffic.send(name, 0, total="12,90")
    yield


@case("slow-member", partitions=6, shows=["slow-member-2 is slower"])
def slow_member(world, name):
    """One of three members handles half of its share."""
    world.traffic.rates[name] = [2] * 6
    members(world, name, 30, 2, 30)
    yield


@case("hot-partition", shows=["big-customer"])
def hot_partition(world, name):
    """One key fills one partition."""
    world.traffic.keys[name, 2] = "big-customer"
    world.traffic.rates[name] = [1, 1, 10]
    members(world, name, 5, 5, 5)
    yield


@case("surge", partitions=2, shows=["which was enough before"])
def surge(world, name):
    """Producers write four times as much, since before Samsa looked."""
    world.traffic.rates[name] = [2, 2]
    members(world, name, 4, 4)
    stop.wait(25)
    world.traffic.rates[name] = [8, 8]
    yield


@case("too-slow", partitions=4, shows=['"membersNeeded": 4'])
def too_slow(world, name):
    """Two members with two topics handle two thirds of the load."""
    world.create(name + "-too", 4)
    world.traffic.rates |= {name: [2] * 4, name + "-too": [1] * 4}
    members(world, name, 4, 4, topics=[name, name + "-too"])
    yield


@case("rebalancing", shows=["restless"])
def rebalancing(world, name):
    """One member stays, and another keeps restarting."""
    world.traffic.rates[name] = [1, 1, 1]
    members(world, name, None)
    yield
    while not stop.is_set():
        member = Member(world.settings, name, "restless")
        stop.wait(9)
        member.leave()
        stop.wait(2)


@case("open-transaction", partitions=2, shows=["transaction abort forgetful"])
def open_transaction(world, name):
    """A producer never ends its transaction, and others write behind it."""
    world.traffic.rates[name] = [2, 2]
    members(world, name, None)
    producer = Producer(world.settings | {"transactional.id": "forgetful", "transaction.timeout.ms": 900_000})
    producer.init_transactions()
    stop.wait(15)
    producer.begin_transaction()
    producer.produce(name, order(0), partition=0)
    producer.flush()
    yield
    stop.wait()


@case("unavailable", partitions=2, shows=["broker 3"])
def unavailable(world, name):
    """The only replica of one partition is on a broker that is down."""
    world.traffic.rates[name] = [1]
    members(world, name, None)
    yield


@case("throttled", partitions=1, also=("too-slow",), shows=["quotaBytesPerSecond"])
def throttled(world, name):
    """A fast member may fetch half of what is written."""
    world.samsa("quota", "set", "consumer_byte_rate=4000", "--client-id", name + "-1", "--yes", "-c", world.name)
    world.traffic.padding[name] = 950
    world.traffic.rates[name] = [8]
    members(world, name, None)
    yield


@case("harmless", partitions=1, shows=['"reason": "reset"'])
def reset(world, name):
    """The member is stopped, the offsets are reset, and it starts again."""
    world.traffic.send(name, 0, 1000)
    world.traffic.rates[name] = [1]
    [member] = members(world, name, None)
    yield
    stop.wait(12)
    member.leave()
    tool = Consumer(world.settings | {"group.id": name})
    tool.commit(offsets=[TopicPartition(name, 0, 0)], asynchronous=False)
    tool.close()
    stop.wait(3)
    members(world, name, 8)


@case("harmless", partitions=2, shows=['"kind": "within"'])
def old_backlog(world, name):
    """A member works through a backlog from before Samsa looked, one partition after the other."""
    for partition in (0, 1):
        world.traffic.send(name, partition, 700)
    world.traffic.rates[name] = [1, 1]
    members(world, name, 10, topics=[name], max_partition_fetch_bytes=10_000)
    yield


@case("harmless", seconds=170, shows=["commits-rarely"])
def commits_each_minute(world, name):
    """A fast member commits once a minute."""
    world.traffic.rates[name] = [2, 2, 2]
    members(world, name, None, auto_commit_interval_ms=60_000)
    yield


@case(CALM)
def bursty(world, name):
    """A burst every 25 s takes the member 15 s."""
    members(world, name, 10)
    yield
    while not stop.is_set():
        for partition in range(3):
            world.traffic.send(name, partition, 50)
        stop.wait(25)


@case(CALM, partitions=2)
def transactional(world, name):
    """Transactions last 4 s, and every third is aborted. The second partition ends in an old marker."""
    members(world, name, None)
    producer = Producer(world.settings | {"transactional.id": name})
    producer.init_transactions()

    def transact(partition, seconds, commits):
        producer.begin_transaction()
        for number in range(10):
            producer.produce(name, order(number), partition=partition)
        producer.flush()
        stop.wait(seconds)
        (producer.commit_transaction if commits else producer.abort_transaction)()

    transact(1, 0, True)
    transact(1, 0, False)
    yield
    count = 0
    while not stop.is_set():
        count += 1
        transact(0, 4, count % 3 != 0)


@case(CALM, partitions=1, cleanup_policy="compact", segment_ms="5000", min_cleanable_dirty_ratio="0.01")
def compacted(world, name):
    """A new member reads a topic whose offsets are mostly gaps."""
    world.traffic.send(name, 0, 3000)
    world.traffic.rates[name] = [2]
    stop.wait(25)
    members(world, name, 10)
    yield


@case("none")
def idle(world, name):
    """Everything was read long ago."""
    world.traffic.send(name, 0, 20)
    members(world, name, None, None)
    yield


@case(CALM)
def just_deployed(world, name):
    """All three members are replaced, one after the other."""
    world.traffic.rates[name] = [2, 2, 2]
    running = members(world, name, 20, 20, 20)
    yield
    time.sleep(10)
    for number, member in enumerate(running):
        member.leave()
        stop.wait(5)
        Member(world.settings, name, f"new-{number}", speed=20)
        stop.wait(8)
