"""The shop that sends orders, and four applications that pay them with librdkafka. ../mistakes.py runs them.

The arguments are the name of a mistake, and `planted` or `corrected`.
"""
import json
import os
import signal
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

ORDERS = 100
SERVERS = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "client.id": "billing", "log_level": 0}
planted = sys.argv[2:] == ["planted"]
stopping = threading.Event()


def new_producer(**settings):
    return Producer({**SERVERS, "enable.idempotence": True, **settings})


def batches(size, **settings):
    """Yields the consumer with each batch of orders, until the process is asked to end."""
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    consumer = Consumer({**SERVERS, "group.id": "billing", "auto.offset.reset": "earliest",
                         "auto.commit.interval.ms": 200, **settings})
    consumer.subscribe(["orders"])
    while not stopping.is_set():
        if orders := [order for order in consumer.consume(size, 0.2) if not order.error()]:
            yield consumer, orders
    consumer.close()


def pay(producer, order, **options):
    producer.produce("payments", json.dumps({"order": json.loads(order.value())["id"]}), order.key(), **options)


def store(consumer, orders):
    """The next automatic commit includes these. An order that now belongs to another member is delivered again."""
    for order in orders:
        try:
            consumer.store_offsets(order)
        except KafkaException:
            return


def shop():
    """Sends its orders for long enough to meet the first outage of the chaos."""
    producer = new_producer(**{"client.id": "shop"})
    for number in range(ORDERS):
        producer.produce("orders", json.dumps({"id": number}), f"order-{number}")
        time.sleep(0.1)
    assert producer.flush(120) == 0


def auto_commit():
    """By default, librdkafka commits what it has handed over, whether or not it was processed."""
    producer = new_producer()
    for consumer, orders in batches(50, **{"enable.auto.offset.store": planted}):
        for order in orders:
            time.sleep(0.02)
            pay(producer, order)
        producer.flush()
        if not planted:
            store(consumer, orders)


def ignored_timeouts():
    """Nobody looks at the delivery reports, so a payment that timed out counts as sent."""
    producer = new_producer(**{"message.timeout.ms": 300})
    for consumer, orders in batches(50, **{"enable.auto.offset.store": False}):
        unpaid = orders
        while unpaid:
            failed = []
            for order in unpaid:
                pay(producer, order, on_delivery=lambda error, _, order=order, failed=failed: error and failed.append(order))
            producer.flush()
            unpaid = [] if planted else failed
        store(consumer, orders)


def slow_poll():
    """The first batch takes longer than the poll interval allows."""
    producer = new_producer()
    interval = 6_000 if planted else 300_000
    settings = {"enable.auto.offset.store": False, "session.timeout.ms": 6_000, "max.poll.interval.ms": interval}
    for number, (consumer, orders) in enumerate(batches(50, **settings)):
        time.sleep(7 if number == 0 else 0)
        for order in orders:
            pay(producer, order)
        producer.flush()
        store(consumer, orders)


def no_flush():
    """A job that ends with payments in its producer's buffer."""
    producer = new_producer(**{"linger.ms": 500})
    consumer = Consumer({**SERVERS, "group.id": "unused", "enable.auto.commit": False})
    consumer.assign([TopicPartition("orders", partition, 0) for partition in range(3)])
    for _ in range(ORDERS):
        while (order := consumer.poll(1)) is None or order.error():
            pass
        pay(producer, order)
    if not planted:
        producer.flush()


{each.__name__.replace("_", "-"): each
 for each in (shop, auto_commit, ignored_timeouts, slow_poll, no_flush)}[sys.argv[1]]()
