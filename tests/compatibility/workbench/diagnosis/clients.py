"""Producers and consumers that behave, or misbehave, at low rates. Each runs on a thread until `stop` is set."""
import json
import threading
import time

from confluent_kafka import Consumer, KafkaException
from kafka import KafkaProducer

stop = threading.Event()
failures = []


def start(work, *arguments):
    def run():
        try:
            work(*arguments)
        except Exception as error:  # A client that died would change the case, so the check must hear of it.
            failures.append(f"{work.__qualname__}: {error!r}")

    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    return thread


def order(number, total=12.9, padding=0):
    return json.dumps({"order": number, "total": total, "note": "x" * padding})


class Traffic:
    """One producer for all topics. A topic's rates are messages a second for each partition, and may be changed.

    It is kafka-python's, because librdkafka sends a request for each partition, which a busy broker cannot keep up with.
    """

    def __init__(self, settings):
        self.producer = KafkaProducer(bootstrap_servers=settings["bootstrap.servers"], linger_ms=100, acks=1,
                                      enable_idempotence=False)
        self.rates, self.padding, self.keys = {}, {}, {}
        self.count = 0
        start(self.run)

    def send(self, topic, partition, count=1, **fields):
        for _ in range(count):
            self.count += 1
            key = self.keys.get((topic, partition), f"key-{self.count % 50}")
            value = order(self.count, padding=self.padding.get(topic, 0), **fields)
            self.producer.send(topic, value=value.encode(), key=key.encode(), partition=partition)

    def run(self):
        owed, before = {}, time.monotonic()
        while not stop.wait(0.5):
            now = time.monotonic()
            for topic, rates in list(self.rates.items()):
                for partition, rate in enumerate(rates):
                    count, owed[topic, partition] = divmod(owed.get((topic, partition), 0) + rate * (now - before), 1)
                    self.send(topic, partition, int(count))
            before = now


class Member:
    """A consumer with the client's defaults, which commit every 5 s. It handles `speed` messages a second.

    A message whose total is no number makes it pause that partition, or block if `blocks` is set.
    """

    def __init__(self, settings, group, name, topics=None, speed=None, blocks=False, **overrides):
        own = {"group.id": group, "client.id": name, "auto.offset.reset": "earliest", "enable.auto.offset.store": False,
               "fetch.wait.max.ms": 1000, "fetch.min.bytes": 10_000}
        self.consumer = Consumer(settings | own | {key.replace("_", "."): value for key, value in overrides.items()})
        self.speed, self.blocks = speed, blocks
        self.leaving = threading.Event()
        self.consumer.subscribe(topics or [group])
        self.thread = start(self.run)

    def run(self):
        free = time.monotonic()
        while not stop.is_set() and not self.leaving.is_set():
            message = self.consumer.poll(1)
            if message is None or message.error():
                continue
            if isinstance(json.loads(message.value())["total"], str):
                if self.blocks:
                    stop.wait()
                self.consumer.pause([each for each in self.consumer.assignment() if each.partition == message.partition()])
                continue
            if self.speed:  # It keeps to its speed on a busy machine too.
                free = max(free, time.monotonic() - 1) + 1 / self.speed
                time.sleep(max(0, free - time.monotonic()))
            try:
                self.consumer.store_offsets(message)
            except KafkaException:
                pass  # The partition has just gone to another member.
        self.consumer.close()

    def leave(self):
        self.leaving.set()
        self.thread.join()
