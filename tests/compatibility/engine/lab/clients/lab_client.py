"""The scriptable client for librdkafka. ../README.md describes its options and commands."""
import queue
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

options = dict(argument.split("=", 1) for argument in sys.argv[2:])


def say(*words):
    print(" ".join(map(str, words)).replace("\n", " "), flush=True)


def settings(fixed, chosen):
    """`chosen` maps a setting to the option that holds its value."""
    every = {"bootstrap.servers": options["servers"], "client.id": options["id"], **fixed,
             **{setting: options[option] for setting, option in chosen.items() if option in options}}
    if "user" in options:
        every |= {"security.protocol": "SASL_SSL", "sasl.mechanism": "PLAIN", "ssl.ca.location": options["ca"],
                  "sasl.username": options["user"], "sasl.password": options["password"]}
    return every


def new_producer():
    partitioner = "consistent_random" if "foreign_partitioner" in options else "murmur2_random"
    producer = Producer(settings(
        {"enable.idempotence": True, "linger.ms": 0, "partitioner": partitioner},
        {"acks": "acks", "enable.idempotence": "idempotence", "transactional.id": "transactional_id",
         "socket.timeout.ms": "request_timeout_ms", "request.timeout.ms": "request_timeout_ms",
         "message.timeout.ms": "delivery_timeout_ms"}))
    if "transactional_id" in options:
        producer.init_transactions()
    return producer


def send(producer, key, value):
    reports = []
    producer.produce(options["topic"], value, key, on_delivery=lambda *report: reports.append(report))
    while not reports:
        producer.poll(0.1)
    error, message = reports[0]
    if error:
        raise KafkaException(error)
    return message.partition(), message.offset()


def produce():
    producer = new_producer()
    say("ok")
    for line in sys.stdin:
        command, *words = line.split()
        try:
            if command == "send":
                say("ok", *send(producer, *words))
                continue
            if command == "reopen":
                producer = new_producer()
            else:
                getattr(producer, command + "_transaction")()
            say("ok")
        except KafkaException as error:
            say("failed", error)


def new_consumer():
    grouped = "group" in options
    consumer = Consumer(settings(
        {"group.id": "unused", "auto.offset.reset": "earliest", "auto.commit.interval.ms": 500,
         "enable.auto.commit": grouped and "commit" not in options, "heartbeat.interval.ms": 500},
        {"group.id": "group", "session.timeout.ms": "session_ms", "max.poll.interval.ms": "max_poll_ms",
         "isolation.level": "isolation"}))
    if grouped:
        consumer.subscribe([options["topic"]], on_assign=lambda *_: say("assigned"))
    else:
        consumer.assign([TopicPartition(options["topic"], 0, 0)])
    return consumer


def commit(consumer, partition, offset):
    try:
        consumer.commit(offsets=[TopicPartition(options["topic"], partition, offset)], asynchronous=False)
        say("committed", offset)
    except KafkaException as error:
        say("commit-failed", error)


def consume():
    commands = queue.Queue()

    def read():
        for line in sys.stdin:
            commands.put(line.split())
        commands.put(["close"])

    threading.Thread(target=read, daemon=True).start()
    consumer = new_consumer()
    say("ok")
    while True:
        if not commands.empty():
            match commands.get():
                case ["close"]:
                    consumer.close()
                    return
                case ["reopen"]:
                    consumer.close()
                    consumer = new_consumer()
                case ["pause"]:
                    consumer.pause(consumer.assignment())
                case ["commit", offset]:
                    commit(consumer, 0, int(offset))
                case unknown:
                    raise ValueError(unknown)
            say("ok")
        message = consumer.poll(0.1)
        if message is None:
            continue
        if message.error():
            say("error", message.error())
            continue
        say("got", message.partition(), message.offset(), message.value().decode())
        time.sleep(int(options.get("work_ms", 0)) / 1000)
        if options.get("commit") == "each":
            commit(consumer, message.partition(), message.offset() + 1)


{"produce": produce, "consume": consume}[sys.argv[1]]()
