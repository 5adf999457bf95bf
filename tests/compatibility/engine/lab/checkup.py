"""Each rule of the check-up fires on a client with that mistake, and stays silent on correct clients."""
import re
import time

from rig import equal, numbered, wait


def blames(rig, rule, client, level=None, **patience):
    found = rig.finding(rule, level, **patience)
    equal(f"the client that {rule} names", found.get("clientName"), client.name)
    assert found["evidence"], f"{rule} has no evidence: {found}"
    return found


def prepare(rig, *topics):
    rig.start("--brokers", "1").observe()
    for topic in topics:
        rig.observer.create(topic)


def planted_producers(rig):
    prepare(rig, "plain")
    weak = rig.producer("weak", "plain", acks=1, idempotence="false")
    weak.send(["weak"])
    spelling = {"java": ("acks=all", "enable.idempotence"), "librdkafka": ("acks=all", "enable.idempotence"),
                "franz-go": ("RequiredAcks", "DisableIdempotentWrite")}[rig.kind]
    for rule, setting in zip(("weak-acks", "no-idempotence"), spelling, strict=True):
        fix = blames(rig, rule, weak, "warning")["fix"]
        assert setting in fix, f"the fix for {rule} does not name {setting}: {fix}"

    rig.observer.create("keyed", partitions=8)
    rig.producer("murmur", "keyed").send(numbered("key", 20))
    rig.producer("foreign", "keyed", foreign_partitioner=1).send(numbered("key", 20))
    text = str(rig.finding("mixed-partitioners", "error"))
    for name in ("murmur2", "FNV-1a" if rig.kind == "franz-go" else "CRC32"):
        assert name in text, f"mixed-partitioners does not name {name}: {text}"


def planted_churn(rig):
    prepare(rig, "plain")
    producer = rig.producer("churn", "plain")
    for value in numbered("v", 21):
        producer.send([value])
        producer.do("reopen")
    blames(rig, "producer-churn", producer)


def planted_consumers(rig):
    prepare(rig, "each", "skip", "aborted")
    values = rig.producer("filler", "each").send(numbered("v", 110))
    each = rig.consumer("each", "each", group="each", commit="each")
    wait("each record is committed", lambda: str(len(values)) in each.said("committed"))
    blames(rig, "commit-each", each)

    producer = rig.producer("skipped-writer", "skip")
    skipper = rig.consumer("skipper", "skip", group="skipper", commit="never")
    skipper.wait_for(producer.send(numbered("v", 5)))
    skipper.do("commit 5")
    skipper.do("pause")
    producer.send(numbered("w", 20))  # A fetch that was already waiting may still deliver the first of them.
    skipper.do("commit 25")
    blames(rig, "skipped", skipper, "error")

    aborter = rig.producer("aborter", "aborted", transactional_id="aborter")
    aborter.do("begin")
    aborted = aborter.send(["aborted"])
    aborter.do("abort")
    reader = rig.consumer("dirty", "aborted", isolation="read_uncommitted")
    reader.wait_for(aborted)
    blames(rig, "reads-aborted", reader)


def planted_rebalances(rig):
    prepare(rig, "orders")
    values = rig.producer("shop", "orders").send(numbered("v", 5))
    consumer = rig.consumer("restless", "orders", group="restless", commit="never")
    for round_ in range(1, 8):
        wait("the consumer has read the topic again", lambda n=round_: len(consumer.received()) >= n * len(values))
        consumer.do("reopen")
    rig.finding("rebalance-storm")
    rig.finding("redelivered", "info")


def planted_silence(rig):
    """The mistakes that only a timeout reveals."""
    prepare(rig, "orders", "idle")
    producer = rig.producer("shop", "idle")
    stuck = rig.consumer("stuck", "idle", group="stuck")
    stuck.wait_for(producer.send(["first"]))
    wait("the consumer has committed", lambda: rig.observer.committed("stuck") == 1)
    stuck.do("pause")
    producer.send(numbered("v", 20))

    values = rig.producer("writer", "orders").send(["only"])
    vanishing = rig.consumer("vanishing", "orders", group="vanishing", session_ms=6000)
    vanishing.wait_for(values)
    vanishing.kill()
    slow = rig.consumer("slow", "orders", group="slow", session_ms=6000, max_poll_ms=7000, work_ms=15000, commit="each")
    slow.wait_for(values)
    rig.consumer("waiting", "orders", group="slow", session_ms=6000, max_poll_ms=7000)
    blames(rig, "no-close", vanishing)
    blames(rig, "slow-poll", slow)
    blames(rig, "stuck", stuck, "error", patience=150)


def survive(rig, seed):
    """Runs a correct application under the default chaos. Returns the rules that fired."""
    with type(rig)(rig.kind, rig.options) as run:
        run.clients = rig.clients
        run.start()
        run.observer.create("orders", partitions=3)
        run.cluster.observe()
        consumer = run.consumer("billing", "orders", group="billing")
        with run.load(run.producer("shop", "orders")) as acknowledged:
            wait("the group is stable", consumer.received)  # The chaos picks its targets from what it finds.
            run.cluster.like_kafka()
            run.cluster.chaos(seed=seed)
            wait(f"seed {seed} has fired {rig.options.faults} faults",
                 lambda: time.sleep(0.5) or run.cluster.call("faults")["script"]["fired"] >= rig.options.faults, 300)
            fired = run.cluster.call("stop-script")["text"]
        try:
            consumer.wait_for(acknowledged)
            consumer.close()
            equal("the records", sorted(run.observer.values("orders")), sorted(acknowledged))
            equal("the complaints", [one for one in run.cluster.checkup() if one["level"] in ("error", "warning")], [])
        except AssertionError as error:
            raise AssertionError(f"seed {seed}: {error}\n{fired}") from error
        return re.findall(r"^(?:# )?at \S+ (.*?)(?: \(hit nothing\))?  # fault \d+$", fired, re.M)


def correct_under_chaos(rig):
    first, *others = rig.options.seeds
    schedule = survive(rig, first)[:rig.options.faults]
    equal(f"the second run of seed {first}", survive(rig, first)[:rig.options.faults], schedule)
    schedules = [survive(rig, seed)[:rig.options.faults] for seed in others]
    assert not others or any(other != schedule for other in schedules), f"every seed gives {schedule}"
