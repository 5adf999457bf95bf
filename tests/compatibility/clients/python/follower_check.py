"""Consumers that set client.rack read from the replica in their rack, on a cluster made with --racks 3."""
import json
import os
import time
import uuid

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

servers = {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"]}
topic = f"racks-{uuid.uuid4().hex[:8]}"
admin = AdminClient(servers)
admin.create_topics([NewTopic(topic, 1, replica_assignment=[[1, 2, 3]])])[topic].result()
producer = Producer(servers)
sent = [f"{number:04}".encode() * 250 for number in range(300)]
for value in sent:
    producer.produce(topic, value, partition=0)
assert producer.flush(60) == 0

for rack, expected in ("rack-1", 1), ("rack-2", 2), ("rack-3", 3), ("nowhere", 1):
    statistics = []
    consumer = Consumer(servers | {"group.id": topic, "client.rack": rack, "enable.auto.commit": False,
                                   "statistics.interval.ms": 200, "stats_cb": statistics.append})
    consumer.assign([TopicPartition(topic, 0, 0)])
    read, deadline = [], time.monotonic() + 60
    while len(read) < len(sent) and time.monotonic() < deadline:
        read += [message.value() for message in consumer.consume(len(sent), 0.2)]
    assert read == sent, f"{rack}: read {len(read)} of {len(sent)} messages"
    count = len(statistics) + 2  # the next one may have been taken before the last message
    while len(statistics) < count and time.monotonic() < deadline:
        consumer.poll(0.1)
    received = {broker["nodeid"]: broker["rxbytes"] for broker in json.loads(statistics[-1])["brokers"].values()}
    consumer.close()
    served = [broker for broker, size in received.items() if size > 100_000]
    assert served == [expected], f"{rack}: bytes by broker {received}"
    print(f"ok   a consumer in {rack} reads from broker {expected}")
admin.delete_topics([topic])[topic].result()
