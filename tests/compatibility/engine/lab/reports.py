"""Five public bug reports. Each is reproduced by a file of recipes/, and goes away with the fix that it names."""
import contextlib
import itertools
import time

from rig import HERE, equal, numbered, wait


@contextlib.contextmanager
def playing(rig, name):
    """A new cluster with the topic orders, on which the recipe begins with the first client request."""
    with type(rig)(rig.kind, rig.options) as run:
        run.clients = rig.clients
        run.start()
        run.observer.create("orders")
        run.cluster.chaos((HERE / f"recipes/{name}.faults").read_text(), seed=1)
        yield run
        equal("the rules that never fired", run.cluster.call("fired")["neverFired"], [])


def fired(run):
    return run.cluster.call("faults")["script"]["fired"]


def has_played(run):
    return not run.cluster.call("fired")["neverFired"] and all(fault["ended"] for fault in run.cluster.faults())


def duplicates_after_timeouts(rig):
    """https://github.com/confluentinc/librdkafka/issues/1958: after requests time out on a slow network, the consumer
    receives more records than the producer sent. The fix is idempotence."""
    values = numbered("v", 5)
    for idempotence in ("false", "true"):
        with playing(rig, "duplicates-after-timeouts") as run:
            run.producer("shop", "orders", idempotence=idempotence, request_timeout_ms=1000).send(values)
            if idempotence == "false":
                run.finding("no-idempotence", "error")
                equal("the records", sorted(run.observer.values("orders")), sorted([*values, "v2"]))
            else:
                wait("the held request has run", lambda: has_played(run))
                time.sleep(3)
                equal("the records", run.observer.values("orders"), values)


def lost_in_a_leader_change(rig):
    """https://github.com/apache/kafka/pull/22233 (KAFKA-20554): at acks=1, acknowledged records are lost when the
    leader moves as planned, without any failure. The fix is acks=all."""
    for options in ({"acks": 1, "idempotence": "false"}, {}):
        with playing(rig, "lost-in-a-leader-change") as run:
            with run.load(run.producer("shop", "orders", **options)) as acknowledged:
                wait("records are acknowledged", lambda: len(acknowledged) > 2)
                goal = fired(run) + 4
                wait("the leader has moved at least twice", lambda goal=goal: fired(run) >= goal)
                run.cluster.call("stop-script")
            run.producer("last", "orders").send(["last"])  # At acks=all, so that all earlier records are visible.
            missing = set(acknowledged) - set(run.observer.values("orders"))
            equal(f"whether records are missing with {options}", bool(missing), bool(options))


def unknown_member(rig):
    """https://github.com/confluentinc/confluent-kafka-dotnet/issues/875: a commit fails with "Unknown member", and the
    records are consumed again. There is no setting against it, so processing must tolerate repeats."""
    with playing(rig, "unknown-member") as run:
        run.producer("shop", "orders").send(["only"])
        consumer = run.consumer("worker", "orders", group="billing", commit="each", work_ms=6000)
        wait("a commit fails", lambda: any("UNKNOWN_MEMBER_ID" in error for error in consumer.said("commit-failed")))
        wait("the record is consumed again", lambda: consumer.received() == ["only", "only"])


def fenced_without_a_rival(rig):
    """https://github.com/confluentinc/librdkafka/issues/3928: the only producer with its transactional ID is told that
    a newer instance has fenced it. A transaction that times out has that effect. The fix is a new producer."""
    with playing(rig, "fenced-without-a-rival") as run:
        producer = run.producer("shop", "orders", transactional_id="payments")
        producer.do("begin")
        producer.send(["expired"])
        wait("the transaction has expired", lambda: has_played(run))
        run.cluster.call("stop-script")
        answer = producer.attempt("commit")
        assert answer.startswith("failed") and "fenced" in answer.lower(), answer
        for line in ("reopen", "begin", "send again again", "commit"):
            producer.do(line)
        wait("only the second transaction is visible", lambda: run.observer.values("orders") == ["again"])


def timed_out_despite_retries(rig):
    """https://github.com/confluentinc/librdkafka/issues/3635: an idempotent producer with endless retries gives up
    with "Message timed out" when it loses its connection. The fix is a delivery timeout that outlasts the outage."""
    for timeout_ms in (2000, 60000):
        with playing(rig, "timed-out-despite-retries") as run:
            producer = run.producer("shop", "orders", delivery_timeout_ms=timeout_ms)
            failures = []
            for number in itertools.takewhile(lambda _: not has_played(run), itertools.count()):
                if (answer := producer.attempt(f"send key v{number}")).startswith("failed"):
                    failures.append(answer)
            assert all("timed out" in failure.lower() for failure in failures), failures
            equal(f"whether sends fail with a timeout of {timeout_ms} ms", bool(failures), timeout_ms == 2000)
