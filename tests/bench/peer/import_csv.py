"""Sends each row of a CSV file as a JSON object: import_csv.py BROKERS TOPIC FILE."""
import csv
import json
import sys

from confluent_kafka import Producer

brokers, topic, path = sys.argv[1:]
producer = Producer({"bootstrap.servers": brokers, "enable.idempotence": True, "linger.ms": 20,
                     "queue.buffering.max.messages": 0})
encode = json.JSONEncoder(separators=(",", ":"), ensure_ascii=False).encode
with open(path, newline="", encoding="utf-8") as table:
    for row in csv.DictReader(table):
        producer.produce(topic, encode(row))
sys.exit(producer.flush())
