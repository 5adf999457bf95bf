"""Works a queue with confluent-kafka's share consumer: queue_worker.py SERVERS TOPIC GROUP DELIVERIES."""
import sys

from confluent_kafka import AcknowledgeType, ShareConsumer

servers, topic, group, left = *sys.argv[1:4], int(sys.argv[4])
consumer = ShareConsumer({"bootstrap.servers": servers, "group.id": group, "share.acknowledgement.mode": "explicit"})
consumer.subscribe([topic])
while left > 0:
    for message in consumer.poll(0.2):
        assert not message.error(), message.error()
        value, count = message.value().decode(), message.delivery_count()
        print("got", value, count)
        left -= 1
        fails = value.startswith("poison") or (value.startswith("flaky") and count == 1)
        consumer.acknowledge(message, AcknowledgeType.RELEASE if fails
                             else AcknowledgeType.REJECT if value.startswith("bad") else AcknowledgeType.ACCEPT)
    errors = consumer.commit_sync()
    assert not any(errors.values()), errors
consumer.close()
