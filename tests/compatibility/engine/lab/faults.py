"""Faults behave as they would in Kafka."""
from rig import equal, numbered, wait


def lost_response(rig):
    """The third response is lost: one duplicate without idempotence, and none with it."""
    rig.start()
    values = numbered("v", 6)
    for idempotence, expected in (("true", values), ("false", values[:3] + values[2:])):
        topic = f"idempotence-{idempotence}"
        rig.observer.create(topic)
        producer = rig.producer(topic, topic, idempotence=idempotence)
        producer.send(["first"])  # From now on the client knows the leader, so each record is one request.
        rig.cluster.fault(f"lose-response Produce --nth 3 --client {topic}")
        producer.send(values)
        equal(topic, rig.observer.values(topic), ["first", *expected])
    errors = [(found["rule"], found.get("clientName")) for found in rig.cluster.checkup() if found["level"] == "error"]
    equal("the check-up's errors", errors, [("no-idempotence", "idempotence-false")])


def cut_off_leader(rig):
    """A leader without followers acknowledges nothing at acks=all, and the replicas are equal after healing."""
    rig.start()
    rig.observer.create("orders")
    producer = rig.producer("shop", "orders")
    before = producer.send(numbered("v", 5))
    leader = rig.observer.partitions("orders")[0].leader
    followers = [str(broker) for broker in (1, 2, 3) if broker != leader]
    old_epoch = wait("the leader has written its log", lambda: rig.replicas("orders")[leader - 1])[-1]["leaderEpoch"]
    rig.cluster.call("traffic")
    cut = rig.cluster.fault(f"cut {leader} {','.join(followers)}")
    producer.tell("send during during")

    def writes():
        return [exchange for exchange in rig.cluster.call("traffic", limit=1000)["exchanges"]
                if exchange["api"] == "Produce" and exchange["broker"] == leader]

    wait("the cut-off leader has received the record", writes)
    majority = type(rig.observer)(",".join(f"localhost:{node['port']}" for node in rig.cluster.call("status")["nodes"]
                                           if node["id"] != leader))
    wait("the others have elected a leader",
         lambda: any(partition.leader != leader for partition in majority.partitions("orders").values()))
    equal("what the cut-off leader acknowledged",
          [one for one in writes() if "latencyMs" in one and not one["isError"]], [])
    rig.cluster.heal(cut)
    equal("the record's offset", producer.answer(), "ok 0 5")
    after = producer.send(numbered("w", 5))
    equal("the log", rig.observer.values("orders"), [*before, "during", *after])

    def equal_replicas():
        first, *others = rig.replicas("orders")
        return first if first and first[-1]["lastOffset"] == 10 and all(other == first for other in others) else None

    batches = wait("the replicas are equal", equal_replicas)
    assert batches[5]["leaderEpoch"] > old_epoch, f"the old leader's copy of the record survived: {batches[5]}"
