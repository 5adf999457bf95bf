"""Kafka's guarantees hold where faults, compaction, the clock and snapshots meet."""
import contextlib
import os
import pathlib
import shutil
import signal

from confluent_kafka import ElectionType, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from pytest_samsa import SamsaError
from rig import PATIENCE, Observer, equal, numbered, samsa_cluster, wait

# With these options a slow follower stays in sync, sessions last as long as Kafka's, and leaders are not rebalanced.
PATIENT = ("--set", "replica.lag.time.max.ms=600000", "--set", "broker.session.timeout.ms=9000",
           "--set", "auto.leader.rebalance.enable=false")


def act(rig, verb, broker):
    samsa_cluster(verb, rig.cluster.name, str(broker))


def node(rig, broker):
    return rig.cluster.call("status")["nodes"][broker - 1]


def data_of(rig, broker):
    return pathlib.Path(node(rig, broker)["logDirectory"])


def log_of(rig, broker):
    return pathlib.Path(node(rig, broker)["logFile"]).read_text()


def stop_cleanly(rig, broker):
    os.kill(node(rig, broker)["pid"], signal.SIGTERM)
    wait(f"broker {broker} has stopped", lambda: not node(rig, broker)["pid"])
    assert (data_of(rig, broker) / ".kafka_cleanshutdown").exists(), f"broker {broker} did not stop cleanly"


def files_of(rig, tag):
    return pathlib.Path(rig.cluster.call("status")["dataDirectory"]) / "snapshots" / tag


def create_on(rig, topic, brokers, config=None):
    """Creates one partition, which the first of the brokers leads."""
    admin = AdminClient(rig.observer.settings)
    admin.create_topics([NewTopic(topic, 1, replica_assignment=[brokers], config=config or {})])[topic].result(PATIENCE)
    wait_for_leader(rig, topic, brokers[0])


def wait_for_leader(rig, topic, broker):
    wait(f"broker {broker} leads {topic}",
         lambda: any(partition.leader == broker for partition in rig.observer.partitions(topic).values()))


def wait_for_in_sync(rig, topic, brokers):
    wait(f"exactly the brokers {brokers} are in sync",
         lambda: any(sorted(partition.isrs) == brokers for partition in rig.observer.partitions(topic).values()))


def let_lead(rig, topic, broker):
    wait(f"broker {broker} is in sync",
         lambda: any(broker in partition.isrs for partition in rig.observer.partitions(topic).values()))
    if rig.observer.partitions(topic)[0].leader != broker:
        rig.cluster.fault(f"move-leader {topic}:0 --to {broker}")
    wait_for_leader(rig, topic, broker)


def served_by(rig, topic, broker):
    """The values that a broker serves as the leader. After a crash it may hand the lead back, and is elected again."""
    def leads():
        return "already leads" in (refusal(lambda: rig.cluster.fault(f"move-leader {topic}:0 --to {broker}")) or "")

    def read():
        if not leads():
            return None
        values = rig.observer.values(topic)
        return leads() and [values]

    return wait(f"broker {broker} leads {topic} throughout a read", read)[0]


def wait_for_batches(rig, topic, broker, count):
    wait(f"broker {broker} has {count} batches of {topic}",
         lambda: len(rig.cluster.call("batches", topic=topic, partition=0, broker=broker)["batches"]) >= count)


def compact_past_the_retention(rig, topic):
    """Afterwards the cleaner may have removed every tombstone, and every marker whose records are gone."""
    rig.cluster.call("compact", topic=topic)
    rig.cluster.call("compact", topic=topic)
    rig.cluster.advance("2d")
    rig.cluster.call("compact", topic=topic)


def refusal(call):
    """The error of a call, or None if it succeeds."""
    try:
        call()
    except SamsaError as error:
        return str(error)
    return None


def fork_on_broker_5(rig, others):
    """Leaves broker 5 dead, with a later leader's record where the other replicas have an acknowledged one."""
    rig.start("--brokers", str(4 + len(others)), *PATIENT)
    create_on(rig, "orders", [*others, 5], {"min.insync.replicas": str(len(others))})
    first, second = (rig.producer(name, "orders", request_timeout_ms=2000) for name in ("first", "second"))
    first.send(["before"])
    rig.cluster.fault(f"cut {','.join(map(str, others))} 5")
    first.tell("send kept kept")
    for broker in others:
        wait_for_batches(rig, "orders", broker, 2)
    held = rig.cluster.fault("cut --client first")  # Its retry must not reach broker 5.
    let_lead(rig, "orders", 5)
    second.tell("send unacknowledged unacknowledged")
    wait_for_batches(rig, "orders", 5, 2)
    second.kill()
    act(rig, "kill", 5)
    wait_for_leader(rig, "orders", 4)
    rig.cluster.heal(held)
    equal("the answer to the retry", first.answer(), "ok 0 1")
    equal("the log before the crash", rig.observer.values("orders"), ["before", "kept"])


def acknowledged_after_a_retry(rig):
    """A record that a retry got acknowledged survives a crash, though another replica has a later leader's record."""
    fork_on_broker_5(rig, [4])
    act(rig, "kill", 4)
    rig.cluster.heal()
    act(rig, "restart", 5)
    act(rig, "restart", 4)
    for broker in (5, 4):
        let_lead(rig, "orders", broker)
        equal(f"the log of broker {broker}", rig.observer.values("orders"), ["before", "kept"])


def acknowledged_despite_a_lost_disk(rig):
    """Such a record also survives if two of three replicas had it, both crash, and one of them loses its disk."""
    fork_on_broker_5(rig, [4, 6])
    wait_for_in_sync(rig, "orders", [4, 6])
    act(rig, "kill", 6)
    wait_for_in_sync(rig, "orders", [4])
    act(rig, "kill", 4)
    shutil.rmtree(data_of(rig, 6))
    rig.cluster.heal()
    act(rig, "replace-disk", 6)
    act(rig, "restart", 5)
    wait_for_batches(rig, "orders", 5, 2)
    act(rig, "restart", 4)
    for broker in (5, 6, 4):
        equal(f"the log of broker {broker}", served_by(rig, "orders", broker), ["before", "kept"])


def leader_lacks_a_batch(rig):
    """A follower keeps a single committed batch, and says so, when its leader has committed another in its place."""
    rig.start("--brokers", "5", *PATIENT)
    topics = {"orders": "delete", "prices": "compact"}
    for topic, policy in topics.items():
        create_on(rig, topic, [5, 4], {"min.insync.replicas": "1", "cleanup.policy": policy})
        rig.producer("first", topic).send(["before"])
    stop_cleanly(rig, 4)
    data = data_of(rig, 4)
    older = shutil.copytree(data, data.with_name("older"))
    act(rig, "restart", 4)
    for topic in topics:
        wait_for_in_sync(rig, topic, [4, 5])
        rig.producer("second", topic).send(["kept"])
    stop_cleanly(rig, 5)
    stop_cleanly(rig, 4)
    # With the marks of its last clean stop, the broker cannot tell that the copy is older, and leads without comparing.
    for mark in (".kafka_cleanshutdown", "samsa.broker-epoch"):
        shutil.copy(data / mark, older)
    shutil.rmtree(data)
    older.rename(data)
    act(rig, "restart", 4)
    for topic in topics:
        wait_for_leader(rig, topic, 4)
        rig.producer("third", topic).send(["other"])
        equal(f"{topic} on the leader", rig.observer.values(topic), ["before", "other"])
    act(rig, "restart", 5)
    report = "leader 4 lacks the committed records from offset 1 to 2"
    wait("the follower reports both topics", lambda: all(f"{topic}-0: {report}" in log_of(rig, 5) for topic in topics))
    wait("the status has the report", lambda: report in samsa_cluster("status", rig.cluster.name))
    stop_cleanly(rig, 4)
    admin = AdminClient(rig.observer.settings)
    admin.elect_leaders(ElectionType.UNCLEAN, [TopicPartition(topic, 0) for topic in topics]).result(PATIENCE)
    for topic in topics:
        wait_for_leader(rig, topic, 5)
        equal(f"{topic} on the follower", rig.observer.values(topic), ["before", "kept"])


def killed_during_a_creation(rig):
    """A broker that is killed before it has made a new partition's directory reports no loss."""
    rig.start("--brokers", "4", *PATIENT, "--set", "metadata.max.idle.interval.ms=0")
    # The broker is to hang when it syncs the topic's metadata, so no earlier record may be under way.
    create_on(rig, "earlier", [1])
    wait("broker 4 has caught up", lambda: Observer(rig.cluster.bootstrap_servers.split(",")[3]).partitions("earlier"))
    rig.cluster.fault("disk 4 slow 10m")
    create_on(rig, "orders", [1, 4], {"min.insync.replicas": "2"})
    wait_for_in_sync(rig, "orders", [1, 4])
    metadata, = data_of(rig, 4).glob("__cluster_metadata-0/*.log")
    wait("the topic is in the broker's metadata log", lambda: b"orders" in metadata.read_bytes())
    act(rig, "kill", 4)
    rig.cluster.heal()
    assert not (data_of(rig, 4) / "orders-0").exists(), "the kill came too late"
    act(rig, "restart", 4)
    assert "orders-0 is not on this broker's disk" in log_of(rig, 4), "the broker did not miss the partition"
    values = rig.producer("shop", "orders").send(["first"])
    equal("the records", served_by(rig, "orders", 4), values)
    equal("the broker's notice", node(rig, 4)["lastNotice"], "")


def abort_without_broker_3(rig):
    """Returns the producer."""
    rig.start()
    create_on(rig, "prices", [1, 2, 3], {"cleanup.policy": "compact"})
    producer = rig.producer("shop", "prices", transactional_id="shop")
    producer.do("begin")
    producer.send(["aborted"])
    wait_for_batches(rig, "prices", 3, 1)
    act(rig, "kill", 3)
    producer.do("abort")
    wait_for_batches(rig, "prices", 1, 2)
    return producer


def all_replicas_serve(rig, topic, values):
    equal("what broker 1 serves", rig.observer.values(topic), values)
    act(rig, "restart", 3)
    let_lead(rig, topic, 3)
    equal("what broker 3 serves", rig.observer.values(topic), values)


def missed_abort_stays_aborted(rig):
    """A broker that was down during an abort does not take the producer's next commit for that transaction's."""
    producer = abort_without_broker_3(rig)
    producer.do("begin")
    producer.send(["committed"])
    producer.do("commit")
    wait_for_batches(rig, "prices", 1, 4)
    compact_past_the_retention(rig, "prices")
    all_replicas_serve(rig, "prices", ["committed"])


def missed_abort_blocks_no_reader(rig):
    """The transaction does not stay open on a broker that was down during its abort."""
    abort_without_broker_3(rig)
    rig.producer("plain", "prices").send(["later"])
    for _ in range(2):
        compact_past_the_retention(rig, "prices")
    all_replicas_serve(rig, "prices", ["later"])


def missed_tombstone(rig):
    """A key that was deleted while a broker was down stays deleted when that broker leads."""
    rig.start()
    create_on(rig, "prices", [1, 2, 3], {"cleanup.policy": "compact"})
    shop = rig.producer("shop", "prices")
    shop.send(["deleted"])
    wait_for_batches(rig, "prices", 3, 1)
    act(rig, "kill", 3)
    deleter, errors = Producer(rig.observer.settings), []
    deleter.produce("prices", None, "deleted", on_delivery=lambda error, _: errors.append(error))
    deleter.flush(PATIENCE)
    equal("the errors of the tombstone", errors, [None])
    shop.send(["kept"])
    compact_past_the_retention(rig, "prices")
    act(rig, "restart", 3)
    let_lead(rig, "prices", 3)
    latest = dict(rig.observer.records("prices"))
    equal("the keys on broker 3", [key for key, value in latest.items() if value is not None], ["kept"])


def retry_across_a_jump(rig):
    """An idempotent producer's retry is no duplicate, however far the clock has jumped since the first attempt."""
    rig.start()
    create_on(rig, "orders", [1, 2, 3])
    producer = rig.producer("shop", "orders")
    rig.cluster.fault("error Produce REQUEST_TIMED_OUT --client shop")  # The broker appends before it answers so.
    producer.tell("send once once")
    wait("the first attempt is committed", lambda: rig.observer.values("orders"))
    rig.cluster.advance("2d")
    rig.cluster.heal()
    answer = producer.answer()
    equal("the log", rig.observer.values("orders"), ["once"])
    equal("the answer to the retry", answer, "ok 0 0")


def transaction_across_a_jump(rig):
    """A transaction that is open during a jump of the clock is read whole."""
    rig.start()
    create_on(rig, "payments", [1, 2, 3])
    producer = rig.producer("bank", "payments", transactional_id="bank")
    producer.do("begin")
    producer.send(["debit"])
    rig.cluster.advance("8d")
    producer.send(["credit"])
    producer.do("commit")
    equal("the transaction", wait("the commit is visible", lambda: rig.observer.values("payments")),
          ["debit", "credit"])


def voters_after_a_rewind(rig):
    """Three controllers survive the death of one after a rewind to a snapshot in which a voter had no disk."""
    rig.start()
    samsa_cluster("upgrade", rig.cluster.name, "--feature", "kraft.version=1")
    act(rig, "kill", 3)
    shutil.rmtree(data_of(rig, 3))
    rig.cluster.snapshot("two-disks")
    act(rig, "replace-disk", 3)
    rig.cluster.rewind("two-disks")
    act(rig, "kill", 2)

    def creates_a_topic():
        with contextlib.suppress(KafkaException):
            admin = AdminClient(rig.observer.settings)
            admin.create_topics([NewTopic("orders", 1, 2)], request_timeout=5)["orders"].result()
        return rig.observer.partitions("orders")

    wait("a topic can be created", creates_a_topic)


def damaged_snapshot(rig):
    """A rewind and a fork refuse a snapshot with a flipped bit, and the cluster keeps its data."""
    rig.start()
    rig.observer.create("orders")
    producer = rig.producer("shop", "orders")
    values = producer.send([value.ljust(1000, "x") for value in numbered("v", 100)], "key")
    rig.cluster.snapshot("flipped")
    values += producer.send(["later"])
    segment, = files_of(rig, "flipped").glob("logs/orders-0/*.log")
    content = bytearray(segment.read_bytes())
    content[content.index(b"v10x") + 100] ^= 1
    segment.write_bytes(content)
    error = refusal(lambda: rig.cluster.rewind("flipped"))
    assert error and "damaged" in error, f"the rewind was not refused for the damage: {error}"
    equal("the records", rig.observer.values("orders"), values)
    error = refusal(lambda: rig.cluster.call("fork", tag="flipped", name=rig.new_name()))
    assert error and "damaged" in error, f"the fork was not refused for the damage: {error}"


def snapshot_without_a_partition(rig):
    """A snapshot is refused while the only replica of a partition is on a missing disk."""
    rig.start()
    create_on(rig, "orders", [3], {"min.insync.replicas": "1"})
    values = rig.producer("shop", "orders").send(numbered("v", 5))
    act(rig, "kill", 3)
    data = data_of(rig, 3)
    away = data.rename(data.with_name("away"))
    error = refusal(lambda: rig.cluster.snapshot("incomplete"))
    assert error and "orders-0" in error, f"the snapshot was not refused for the missing partition: {error}"
    away.rename(data)
    rig.cluster.snapshot("complete")
    rig.cluster.rewind("complete")
    equal("the records", rig.observer.values("orders"), values)


def refused_rewind(rig):
    """A rewind that is refused heals no cut and starts no dead broker."""
    rig.start("--brokers", "4")
    create_on(rig, "orders", [1, 2])
    values = rig.producer("shop", "orders").send(numbered("v", 5))
    rig.cluster.snapshot("incomplete")
    shutil.rmtree(files_of(rig, "incomplete") / "logs/orders-0")
    cut = rig.cluster.fault("cut 3 4")
    act(rig, "kill", 4)
    assert refusal(lambda: rig.cluster.rewind("incomplete")), "the rewind was not refused"
    equal("the faults and broker 4", ([fault["id"] for fault in rig.cluster.faults()], node(rig, 4)["state"]),
          ([cut["id"]], "killed"))
    equal("the records", rig.observer.values("orders"), values)
