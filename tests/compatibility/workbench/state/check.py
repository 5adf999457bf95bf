#!/usr/bin/env python3
"""Checks that export, apply to an empty cluster and export again give the same file. README.md says how to run it."""

import argparse
import difflib
import json
import os
import sys
import tempfile
import time
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import samsa

SAMSA = Path(os.environ["SAMSA"]).resolve()
TOPICS = 1000
SETTLE_SECONDS = 60

SET_UP = [
    "topic create orders --partitions 6 --replicas 1 --set retention.ms=7d --set cleanup.policy=compact,delete",
    "topic create no --partitions 1 --replicas 1 --set min.cleanable.dirty.ratio=0.25",
    "topic create 1e3 --partitions 2 --replicas 1 --set max.compaction.lag.ms=9223372036854775807",
    "topic create Orders_V1 --partitions 1 --replicas 1",
    "broker set all log.retention.ms=14d",
    "broker set 1 log.cleaner.threads=2",
    "acl add alice --topic orders --operation Read --operation Describe",
    "acl add bob --group billing --operation Read",
    "quota set producer_byte_rate=1MB/s request_percentage=12.5 --user alice",
    "quota set consumer_byte_rate=2MB/s --default-user --client-id web",
    "quota set connection_creation_rate=50 --ip 10.0.0.7",
    'schema add money --text {"type":"fixed","name":"Money","size":4}',
    "schema set-compatibility NONE --subject money",
    'schema add money --text {"type":"fixed","name":"Money","size":8}',
    'schema add money --text {"type":"fixed","name":"Money","size":16}',
    "schema delete money 1",
    "schema set-compatibility FULL --subject money",
    'schema add basket --text {"type":"array","items":"Money"} --reference Money=money:3',
    'schema add notes-value --type JSON --text {"type":"object","properties":{"text":{"type":"string"}}}',
    "schema set-compatibility FORWARD --global",
]
PROTOBUF = 'syntax = "proto3";\npackage shop;\n\nmessage Order {\n\tstring id = 1;\n}\n'


def wait_until_applied(cluster: str, state: str) -> None:
    """Brokers hear of a change a moment after the controller."""
    deadline = time.monotonic() + SETTLE_SECONDS
    while drift := json.loads(samsa("state", "plan", "-", "-c", cluster, "--json", code=(0, 3), stdin=state))["drift"]:
        assert time.monotonic() < deadline, drift[:5]
        time.sleep(0.2)


def export_source() -> str:
    for line in SET_UP:
        samsa(*line.split(), "-c", "source", "--yes")
    samsa("schema", "add", "orders-value", "-", "-c", "source", "--yes", stdin=PROTOBUF)
    state = samsa("state", "export", "-c", "source")
    for expected in ("log.retention.ms", "log.cleaner.threads", '"1e3":', "User:bob", "12.5", "10.0.0.7", "Order {"):
        assert expected in state, f"{expected} is missing:\n{state}"
    wait_until_applied("source", state)
    return state


def check_round_trip(state: str) -> None:
    samsa("state", "plan", "-", "-c", "target", code=3, stdin=state)
    samsa("state", "apply", "-", "-c", "target", "--yes", stdin=state)
    wait_until_applied("target", state)
    again = samsa("state", "export", "-c", "target")
    assert again == state, "\n".join(difflib.unified_diff(state.splitlines(), again.splitlines(), lineterm=""))
    print("ok: the second export is the same file")


def check_many_topics() -> None:
    topics = "".join(f"  many.{n}: {{partitions: 1, replicas: 1}}\n" for n in range(TOPICS))
    for verb, section in (("created", f"\n{topics}"), ("pruned", " {}\n")):
        state = f"prefixes: [many.]\ntopics:{section}"
        started = time.monotonic()
        samsa("state", "apply", "-", "-c", "target", "--prune", "--yes", stdin=state)
        print(f"ok: {TOPICS} topics {verb} in {time.monotonic() - started:.1f} s")
        wait_until_applied("target", state)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--core", action="store_true", help="leave out the timing of many topics")
    options = parser.parse_args()
    shape = ["--brokers", "1", "--secure", "--registry"]
    if options.engine == "apache":
        shape += ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]]
    with tempfile.TemporaryDirectory(prefix="samsa-state-") as home:
        os.environ["SAMSA_HOME"] = home
        try:
            samsa("cluster", "up", "source", *shape)
            state = export_source()
            samsa("cluster", "down", "source")
            samsa("cluster", "up", "target", *shape)
            check_round_trip(state)
            if not options.core:
                check_many_topics()
        finally:
            samsa("cluster", "down", "--all", "--delete")


if __name__ == "__main__":
    main()
