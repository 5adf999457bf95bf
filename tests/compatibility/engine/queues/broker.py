"""What scenarios cannot say about our broker: fetches that wait, limits, quotas, and the lab."""
import concurrent.futures
import contextlib
import time

from rig import ACCEPT, REJECT, RELEASE, acknowledgements, equal, samsa_cluster, unique, wait
from wire import Connection

NOT_LEADER, COORDINATOR_NOT_AVAILABLE, INVALID_RECORD_STATE, SESSION_LIMIT_REACHED = 6, 15, 121, 133


class Queue(contextlib.ExitStack):
    def __init__(self, cluster, settings=None):
        super().__init__()
        self.cluster, self.topic, self.group = cluster, unique("jobs"), unique("workers")
        self.topic_id, self.sessions = cluster.create(self.topic), {}
        cluster.configure(self.group, {"share.auto.offset.reset": "earliest", **(settings or {})})
        cluster.join(self.group, "first", self.topic)
        cluster.heartbeat(self.group, "first", -1)

    def produce(self, count, size=10):
        wait("the messages are stored", lambda: self.cluster.produce(self.topic, 0, [b"x" * size] * count) is not None)

    def ask(self, member, api, batches=(), **fields):
        if member not in self.sessions:
            self.sessions[member] = [self.enter_context(contextlib.closing(Connection(self.cluster.addresses[0]))), 0]
        connection, epoch = session = self.sessions[member]
        session[1] += 1
        topics = [{"topicId": self.topic_id, "partitions": [{"acknowledgementBatches": acknowledgements(batches)}]}]
        return connection.ask(api, 2, **{"groupId": self.group, "memberId": member, "shareSessionEpoch": epoch,
                                         "topics": topics, "minBytes": 1, "maxRecords": 500, "batchSize": 500, **fields})

    def fetch(self, member, **fields):
        """The partition's error if it has one, and otherwise the acquired ranges with their delivery counts."""
        for topic in self.ask(member, "share_fetch", **fields)["responses"]:
            partition = topic["partitions"][0]
            return partition["errorCode"] or [tuple(each.values()) for each in partition["acquiredRecords"]]
        return []

    def acknowledge(self, member, first, last, kind, **fields):
        answer = self.ask(member, "share_acknowledge", [(first, last, [kind])], **fields)
        return answer["responses"][0]["partitions"][0]["errorCode"]

    def fault(self, *words):
        samsa_cluster("fault", self.cluster.name, *words, "--group", self.group, "--times", "1")


def waiting_fetches_wake(cluster):
    with Queue(cluster) as queue, concurrent.futures.ThreadPoolExecutor(1) as pool:
        def woken(member, cause, **fields):
            fetch = pool.submit(queue.fetch, member, maxWaitMs=30000, **fields)
            assert not concurrent.futures.wait([fetch], 0.2).done, "the fetch did not wait"
            cause()
            return fetch.result(15)

        equal("after an append", woken("a", lambda: queue.produce(3)), [(0, 2, 1)])
        equal("after a release", woken("b", lambda: queue.acknowledge("a", 0, 2, RELEASE)), [(0, 2, 2)])
        equal("after a disconnect", woken("a", lambda: queue.sessions["b"][0].close()), [(0, 2, 3)])
        queue.produce(1)
        equal("with enough bytes", woken("a", lambda: queue.produce(1, 2000), minBytes=1000), [(3, 4, 1)])


def a_reset_takes_effect(cluster):
    with Queue(cluster) as queue:
        queue.produce(5)
        equal("the first fetch", queue.fetch("a", maxWaitMs=10000), [(0, 4, 1)])
        equal("closing", queue.acknowledge("a", 0, 4, ACCEPT, shareSessionEpoch=-1), 0)
        answer = cluster.ask_any("alter_share_group_offsets", 0, groupId=queue.group,
                                 topics=[{"topicName": queue.topic, "partitions": [{"startOffset": 2}]}])
        equal("the error of the reset", answer["errorCode"], 0)
        equal("the fetch after it", queue.fetch("b", maxWaitMs=10000), [(2, 4, 1)])


def sessions_are_limited(cluster):
    with Queue(cluster) as queue, contextlib.closing(Connection(cluster.addresses[0])) as connection:
        errors = [connection.ask("share_fetch", 2, groupId=queue.group, memberId=str(i))["errorCode"] for i in range(201)]
        equal("the first and the last of 201 sessions", (errors[0], errors[-1]), (0, SESSION_LIMIT_REACHED))
        connection.close()
        wait("a session can be opened", lambda: queue.ask(unique("a"), "share_fetch")["errorCode"] == 0)


def injected_errors_agree_with_the_state(cluster):
    with Queue(cluster) as queue:
        queue.produce(3)
        queue.fault("error", "ShareFetch", "NOT_LEADER_OR_FOLLOWER", "--topic", queue.topic)
        equal("a refused fetch", queue.fetch("a"), NOT_LEADER)
        equal("the next fetch", queue.fetch("a", maxWaitMs=10000), [(0, 2, 1)])
        queue.fault("error", "ShareAcknowledge", "INVALID_RECORD_STATE")
        equal("a refused acknowledgement", queue.acknowledge("a", 0, 0, ACCEPT), INVALID_RECORD_STATE)
        queue.fault("error", "ShareAcknowledge", "COORDINATOR_NOT_AVAILABLE", "--after")
        equal("one that took effect", queue.acknowledge("a", 1, 1, ACCEPT), COORDINATOR_NOT_AVAILABLE)
        queue.fault("lose-response", "ShareAcknowledge")
        with contextlib.suppress(ConnectionError):
            equal("a lost response", queue.acknowledge("a", 2, 2, ACCEPT), "lost")
        equal("what comes again", queue.fetch("b", maxWaitMs=10000), [(0, 0, 2)])


def the_timeline_explains_archived_messages(cluster):
    answer = cluster.ask_any("update_features", 2, timeoutMs=30000, featureUpdates=[
        {"feature": "share.version", "maxVersionLevel": 2, "upgradeType": 1}])
    equal("the error of raising share.version", answer["errorCode"], 0)
    with Queue(cluster, {"share.delivery.count.limit": 2, "errors.deadletterqueue.topic.name": "dlq.missing"}) as queue:
        queue.produce(2)
        equal("the first delivery", queue.fetch("a", maxWaitMs=10000), [(0, 1, 1)])
        queue.acknowledge("a", 0, 0, REJECT)
        queue.acknowledge("a", 1, 1, RELEASE)
        equal("the second delivery", queue.fetch("a", maxWaitMs=10000), [(1, 1, 2)])
        queue.acknowledge("a", 1, 1, RELEASE)
        for text in (f"offset 1 of {queue.topic}-0 reached the delivery limit", "the topic dlq.missing does not exist"):
            wait(f"the timeline says '{text}'", lambda text=text: text in samsa_cluster("timeline", cluster.name))


def the_clock_ages_messages(cluster):
    with Queue(cluster, {"share.auto.offset.reset": "by_duration:PT1H"}) as queue:
        queue.produce(2)
        samsa_cluster("clock", cluster.name, "advance", "2h")
        time.sleep(0.01)  # The next record must not have the jump's timestamp.
        queue.produce(3)
        equal("the last hour", queue.fetch("a", maxWaitMs=10000), [(2, 4, 1)])


def quotas_throttle(cluster):
    with Queue(cluster) as queue:
        answer = cluster.ask_any("alter_client_quotas", 1, entries=[{
            "entity": [{"entityType": "client-id", "entityName": "queues"}],
            "ops": [{"key": "consumer_byte_rate", "value": 1000.0}]}])
        equal("the error of setting a quota", answer["entries"][0]["errorCode"], 0)
        wait("a fetch is throttled",
             lambda: queue.produce(1, 6000) or queue.ask("a", "share_fetch", maxWaitMs=1000)["throttleTimeMs"] > 0)


CHECKS = [waiting_fetches_wake, a_reset_takes_effect, sessions_are_limited, injected_errors_agree_with_the_state,
          the_timeline_explains_archived_messages, the_clock_ages_messages, quotas_throttle]
