"""Kills and pauses brokers while workers consume a queue. No message may be delivered by a fetch that began after its
acknowledgement was confirmed, and every message must be delivered and accepted in the end."""
import concurrent.futures
import contextlib
import random
import threading
import time

from rig import ACCEPT, RELEASE, Cluster, acknowledgements, samsa_cluster, unique, wait

PARTITIONS = 3


class Run:
    def __init__(self, cluster):
        self.cluster, self.topic, self.group = cluster, unique("jobs"), unique("workers")
        self.topic_id = cluster.create(self.topic, PARTITIONS)
        cluster.configure(self.group, {"share.auto.offset.reset": "earliest", "share.delivery.count.limit": 10,
                                       "share.record.lock.duration.ms": 15000})
        cluster.join(self.group, "first", self.topic)
        self.produced, self.accepted, self.confirmed, self.repeated = set(), set(), {}, []
        self.stop_producing, self.stop = threading.Event(), threading.Event()

    def produce(self):
        with contextlib.closing(Cluster(self.cluster.servers, timeout=2)) as cluster:
            while not self.stop_producing.wait(0.02):
                for partition in range(PARTITIONS):
                    with contextlib.suppress(OSError):
                        if (first := cluster.produce(self.topic, partition, [b"job"] * 5)) is not None:
                            self.produced.update((partition, first + i) for i in range(5))

    def work(self, member, partition, timeout):
        """A worker with a long timeout stays with a paused leader and is served by it when it resumes."""
        choices = random.Random(member)
        while not self.stop.wait(0.02):
            with contextlib.closing(Cluster(self.cluster.servers, timeout=timeout)) as cluster, contextlib.suppress(OSError):
                choices.shuffle(cluster.addresses)
                if found := cluster.leaders(self.topic):
                    self.session(cluster, found[1][partition], member, partition, choices)

    def session(self, cluster, leader, member, partition, choices):
        epoch, batches = 0, []
        while not self.stop.is_set():
            accepts = [(partition, offset) for offset, _, types in batches if types == [ACCEPT]]
            self.accepted.update(accepts)
            api = "share_acknowledge" if batches and choices.random() < 0.5 else "share_fetch"
            began = time.monotonic()
            answer = cluster.ask(leader, api, 2, groupId=self.group, memberId=member, shareSessionEpoch=epoch,
                                 maxWaitMs=100, minBytes=1, maxRecords=10, batchSize=10, shareAcquireMode=epoch % 2,
                                 topics=[{"topicId": self.topic_id, "partitions": [
                                     {"partitionIndex": partition, "acknowledgementBatches": acknowledgements(batches)}]}])
            if answer["errorCode"]:
                return
            epoch, batches = epoch + 1, []
            for result in (each for topic in answer["responses"] for each in topic["partitions"]):
                if not result.get("acknowledgeErrorCode", result["errorCode"]):
                    for message in accepts:
                        self.confirmed.setdefault(message, time.monotonic())
                for acquired in result.get("acquiredRecords", []):
                    for offset in range(acquired["firstOffset"], acquired["lastOffset"] + 1):
                        if self.confirmed.get((partition, offset), began) < began:
                            self.repeated.append((partition, offset))
                        releases = acquired["deliveryCount"] == 1 and choices.random() < 0.1
                        batches.append((offset, offset, [RELEASE if releases else ACCEPT]))
                if result["errorCode"]:
                    return

    def progress(self):
        """Waits until something new was acknowledged in every partition."""
        before = set(self.confirmed.copy())
        wait("every partition is consumed again",
             lambda: len({partition for partition, _ in self.confirmed.copy().keys() - before}) == PARTITIONS)


def survive(cluster, faults, seed):
    run, choices = Run(cluster), random.Random(seed)
    with concurrent.futures.ThreadPoolExecutor(1 + 2 * PARTITIONS) as pool:
        tasks = [pool.submit(run.produce)] + [pool.submit(run.work, f"worker-{partition}-{timeout}", partition, timeout)
                                              for partition in range(PARTITIONS) for timeout in (1, 20)]
        try:
            run.progress()
            for _ in range(faults):
                broker, pauses = str(choices.randint(1, 3)), choices.random() < 0.4
                samsa_cluster("pause" if pauses else "kill", cluster.name, broker)
                time.sleep(choices.choice([0.2, 3.5] if pauses else [0, 0.5]))
                samsa_cluster("resume" if pauses else "restart", cluster.name, broker)
                run.progress()
            run.stop_producing.set()
            tasks[0].result()
            wait("every message was delivered and accepted", lambda: run.produced <= run.accepted.copy())
        finally:
            run.stop_producing.set()
            run.stop.set()
            for task in tasks:
                task.result()
    assert not run.repeated, f"{len(run.repeated)} acknowledged messages were delivered again: {run.repeated[:20]}"
    return f"{faults} kills and pauses, {len(run.produced)} messages"
