"""A shop, and services with librdkafka whose mistakes a verdict can easily get wrong. ../verdicts.py runs them.

The arguments are `shop` and the kind of its keys, or the name of a service and `planted` or `corrected`.
"""
import contextlib
import json
import os
import random
import signal
import sys
import threading
import time
import uuid
from collections.abc import Callable, Iterator

from confluent_kafka import Consumer, KafkaException, Message, Producer, TopicPartition

ORDERS = 60
SERVERS = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "client.id": "billing", "log_level": 0}
planted = sys.argv[2] == "planted"
stopping = threading.Event()


def shop() -> None:
    """Every third binary key begins like a message with a schema ID."""
    producer = Producer({**SERVERS, "client.id": "shop", "enable.idempotence": True})
    for number in range(ORDERS):
        binary = bytes([number % 3]) + random.Random(number).randbytes(15)
        key = binary if sys.argv[2] == "binary" else f"customer-{number % 5}".encode()
        producer.produce("orders", json.dumps({"id": number}), key)
        time.sleep(0.1)
    assert producer.flush(120) == 0


def batches(start: str = "earliest", group: str = "billing") -> Iterator[tuple[Consumer, list[Message]]]:
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    consumer = Consumer({**SERVERS, "group.id": group, "auto.offset.reset": start, "enable.auto.commit": False})
    consumer.subscribe(["orders"])
    while not stopping.is_set():
        if orders := [order for order in consumer.consume(10, 0.2) if not order.error()]:
            yield consumer, orders
    consumer.close()


def pay(producer: Producer, orders: list[Message], dropped_offset: int = -1) -> list[TopicPartition]:
    """Returns the offsets to commit."""
    for order in orders:
        if order.offset() != dropped_offset:
            producer.produce("payments", order.value(), order.key())
    ends = {order.partition() or 0: (order.offset() or 0) + 1 for order in orders}
    return [TopicPartition("orders", partition, offset) for partition, offset in ends.items()]


def retried(call: Callable[[], object]) -> None:
    while True:
        try:
            call()
            return
        except KafkaException as error:
            if not error.args[0].retriable():
                raise


def at_least_once(start: str = "earliest", hangs: bool = False, drops: bool = False) -> None:
    producer = Producer({**SERVERS, "enable.idempotence": True})
    for consumer, orders in batches(start):
        offsets = pay(producer, orders, 2 if drops else -1)
        producer.flush()
        with contextlib.suppress(KafkaException):  # The orders come again, or a later commit covers them.
            consumer.commit(offsets=offsets, asynchronous=False)
        if hangs:
            stopping.wait()


def audit() -> None:
    """Reads the orders, but neither writes nor commits."""
    for _ in batches(group="audit"):
        pass


def exactly_once(seeks_back: bool = True, recovery: str = "none") -> None:
    """Each start has a new transactional ID, so nobody aborts what a killed process has left open."""
    producer = Producer({**SERVERS, "transactional.id": f"billing-{uuid.uuid4()}", "transaction.timeout.ms": 180_000,
                         "metadata.recovery.strategy": recovery})
    retried(producer.init_transactions)
    for consumer, orders in batches():
        producer.begin_transaction()
        try:
            commit(producer, consumer, pay(producer, orders))
        except KafkaException as error:
            if not error.args[0].txn_requires_abort():
                raise
            retried(producer.abort_transaction)
            for order in reversed(orders if seeks_back else []):
                consumer.seek(TopicPartition("orders", order.partition() or 0, order.offset() or 0))


def commit(producer: Producer, consumer: Consumer, offsets: list[TopicPartition]) -> None:
    retried(lambda: producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata()))
    retried(producer.commit_transaction)


PROGRAMS: dict[str, Callable[[], None]] = {
    "shop": shop,
    "no-seek": lambda: exactly_once(seeks_back=not planted),
    "rebootstrap": lambda: exactly_once(recovery="rebootstrap" if planted else "none"),
    "audit": audit,
    "drop": lambda: at_least_once(drops=planted),
    "hang": lambda: at_least_once(hangs=planted),
    "latest": lambda: at_least_once(start="latest" if planted else "earliest"),
}
PROGRAMS[sys.argv[1]]()
