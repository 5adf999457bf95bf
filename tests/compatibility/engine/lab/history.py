"""Snapshots, forks, rewinds and the clock."""
import contextlib
import hashlib
import os
import pathlib
import random
import signal
import subprocess
import time

from pytest_samsa import SamsaError
from rig import Observer, equal, numbered, samsa_cluster, wait

KEYS = 7


def digest(cluster, tag):
    directory = pathlib.Path(cluster.call("status")["dataDirectory"]) / "snapshots" / tag
    files = sorted(path for path in directory.rglob("*") if path.is_file())
    assert files, f"{directory} is empty"
    return {str(path.relative_to(directory)): hashlib.sha256(path.read_bytes()).hexdigest() for path in files}


def holds(observer, plain, compacted):
    """Checks that a cluster has these acknowledged records, or newer values of their keys where it compacts."""
    equal("the acknowledged records", observer.values("plain")[:len(plain)], plain)
    latest = {key: int(value[1:]) for key, value in observer.records("compacted")}
    for number in range(len(compacted))[-KEYS:]:
        assert latest.get(f"k{number % KEYS}", -1) >= number, f"v{number} is missing from {latest}"


def take_snapshots(rig, count):
    """Returns each tag with what had been acknowledged before it, and with the digest of its files."""
    rig.start("--set", "log.cleaner.backoff.ms=100")
    rig.observer.create("plain")
    rig.observer.create("compacted", cleanup_policy="compact", segment_ms=100, min_cleanable_dirty_ratio=0.01)
    taken = []
    with rig.load(rig.producer("plain", "plain")) as plain, \
            rig.load(rig.producer("compacted", "compacted"), lambda number: f"k{number % KEYS}") as compacted:
        for tag in numbered("s", count):
            goal = max(len(plain), len(compacted)) + 20
            wait("more records are acknowledged", lambda goal=goal: min(len(plain), len(compacted)) >= goal)
            acknowledged = list(plain), list(compacted)
            rig.cluster.snapshot(tag)
            taken.append((tag, acknowledged, digest(rig.cluster, tag)))
        wait("the cleaner has run", lambda: len(rig.observer.records("compacted")) < len(compacted) - KEYS)
    return taken


def snapshots_under_load(rig):
    taken = take_snapshots(rig, rig.options.snapshots)
    rig.cluster.rewind(taken[0][0])
    rig.producer("late", "plain").send(numbered("late", 20))
    for tag, acknowledged, _ in taken:
        with rig.cluster.fork(tag) as fork:
            holds(Observer(fork.bootstrap_servers), *acknowledged)
    for tag, _, files in taken:
        assert digest(rig.cluster, tag) == files, f"the files of the snapshot {tag} have changed"


def kafka_on_a_fork(rig):
    (tag, acknowledged, _), = take_snapshots(rig, 1)
    rig.cluster.rewind(tag)  # Kafka then also reads the records that a rewind adds to the metadata log.
    rig.cluster.snapshot("rewound")
    name = rig.new_name()
    rig.cluster.call("fork", tag="rewound", name=name)
    nodes = rig.start(name).call("status")["nodes"]
    samsa_cluster("down", name)
    patience = ("broker.session.timeout.ms=18000\nbroker.heartbeat.interval.ms=2000\n"
                "initial.broker.registration.timeout.ms=240000\ncontroller.quorum.election.timeout.ms=5000\n"
                "controller.quorum.fetch.timeout.ms=10000\ncontroller.quorum.request.timeout.ms=8000\n")
    for node in nodes:
        ours = pathlib.Path(node["propertiesFile"])
        theirs = ours.with_name("kafka.properties")
        theirs.write_text(f"{ours.read_text()}\n{patience}")
        process = subprocess.Popen([f"{os.environ['KAFKA_HOME']}/bin/kafka-server-start.sh", theirs],
                                   env={**os.environ, "KAFKA_HEAP_OPTS": "-Xmx512m", "KAFKA_TIERED": "1"},
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        rig.callback(process.wait)
        rig.callback(process.kill)
    holds(rig.observer, *acknowledged)
    rig.producer("on-kafka", "plain").send(["on-kafka"])
    equal("the last record", rig.observer.values("plain")[-1], "on-kafka")


def rewinds(rig):
    """Connected clients carry on after each rewind, without a stall, a skip, an error or a dropped write."""
    rig.start()
    rig.observer.create("orders")
    veteran = rig.producer("veteran", "orders")  # The snapshot knows its producer ID.
    consumers = [rig.consumer("member", "orders", group="billing"), rig.consumer("assigned", "orders")]
    base = veteran.send(numbered("base", 10))
    wait("the group has committed", lambda: rig.observer.committed("billing") == len(base))
    rig.cluster.snapshot("base")
    newcomer = rig.producer("newcomer", "orders")  # Its producer IDs are issued after the snapshot.
    written = veteran.send(numbered("undone", 5)) + newcomer.send(numbered("lost", 5))
    for round_ in range(rig.options.rewinds):
        for consumer in consumers:
            consumer.wait_for(written)
        equal("the clients that need a restart", rig.cluster.rewind("base"), [])
        # The new history is longer and shorter by turns than the one that the consumers have read.
        count = 8 if round_ % 2 == 0 else 1
        written = newcomer.send(numbered(f"kept{round_}-", count))
        newcomer.do("reopen")
        written += newcomer.send(numbered(f"new{round_}-", count)) + veteran.send(numbered(f"old{round_}-", count))
        equal(f"the log after rewind {round_ + 1}", rig.observer.values("orders"), base + written)
    for consumer in consumers:
        consumer.wait_for(written)
    wait("the group has committed", lambda: rig.observer.committed("billing") == len(base + written))
    received = consumers[0].received()
    equal("what the member got twice", {value for value in received if received.count(value) > 1}, set())
    equal("the check-up's errors", [found for found in rig.cluster.checkup() if found["level"] == "error"], [])


def killed_rewinds(rig):
    """A rewind that is killed together with its cluster leaves the old history or the new one."""
    name = rig.new_name()
    rig.up(name)
    rig.observer.create("orders")
    producer = rig.producer("shop", "orders")
    base = producer.send(numbered("base", 10))
    rig.cluster.snapshot("base")
    began = time.monotonic()
    rig.cluster.rewind("base")
    lasts = time.monotonic() - began
    chance = random.Random(1)
    for round_ in range(rig.options.rewinds):
        producer.send(numbered(f"r{round_}-", 5))
        old = rig.observer.values("orders")
        supervisor = os.pidfd_open(rig.cluster.call("status")["supervisorPid"])
        rig.callback(os.close, supervisor)
        with subprocess.Popen([os.environ["SAMSA"], "cluster", "serve", name], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True) as rewind:
            rewind.stdout.readline()
            print('{"call": "rewind", "tag": "base"}', file=rewind.stdin, flush=True)
            time.sleep(lasts * (round_ + chance.random()) / rig.options.rewinds)
            rewind.kill()
            with contextlib.suppress(ProcessLookupError):
                signal.pidfd_send_signal(supervisor, signal.SIGKILL)

        def starts():
            with contextlib.suppress(AssertionError, SamsaError):  # The killed brokers may still hold their ports.
                return rig.up(name)

        wait("the cluster starts again", starts)
        found = rig.observer.values("orders")
        assert found in (old, base), f"kill {round_ + 1} left neither {old} nor {base}, but {found}"
        found += producer.send([f"after{round_}"])
        equal("the log", rig.observer.values("orders"), found)

        def replicas_agree():
            first, *others = rig.replicas("orders")
            return all(other == first for other in others)

        wait("the replicas are equal", replicas_agree)


def clock(rig):
    """Eight days later, old records and offsets are gone. New ones stay, also after a restart."""
    name = rig.new_name()
    rig.up(name)
    rig.observer.create("orders")
    producer = rig.producer("shop", "orders")

    def write_and_read(group):
        values = producer.send(numbered(group, 5))
        consumer = rig.consumer(group, "orders", group=group)
        consumer.wait_for(values)
        wait(f"{group} has committed", lambda: rig.observer.committed(group) > 0)
        consumer.close()
        return values

    old = write_and_read("old")
    rig.cluster.advance("6d")
    equal("after six days", (rig.observer.values("orders"), rig.observer.committed("old") > 0), (old, True))
    rig.cluster.advance("2d")
    equal("after eight days", (rig.observer.values("orders"), rig.observer.committed("old")), ([], 0))
    new = write_and_read("new")
    for moment in ("before a restart", "after a restart"):
        rig.cluster.advance("1h")  # It runs the sweeps.
        equal(moment, (rig.observer.values("orders"), rig.observer.committed("old"), rig.observer.committed("new") > 0),
              (new, 0, True))
        samsa_cluster("down", name)
        rig.up(name)
