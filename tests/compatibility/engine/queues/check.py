#!/usr/bin/env python3
"""Checks share groups with real clients, against Apache Kafka's answers, and under kills. See README.md."""
import argparse
import contextlib
import os
import pathlib
import sys
import time
import traceback

import broker
import clients
import kills
import progress
import sequences
from rig import started

PARTS = ["clients", "broker", "progress", "random", "kills"]


def passes(name, check, *arguments):
    began = time.monotonic()
    try:
        result = check(*arguments)
    except Exception:
        print(f"FAIL {name}\n{traceback.format_exc()}", flush=True)
        return False
    print(f"PASS {name} ({time.monotonic() - began:.0f} s){f': {result}' if isinstance(result, str) else ''}", flush=True)
    return True


def has_kafka_44():
    jar = next(pathlib.Path(os.environ["KAFKA_HOME"]).glob("libs/kafka-clients-*"))
    return tuple(map(int, jar.name.split("-")[2].split(".")[:2])) >= (4, 4)


def check_clients(options):
    has_letters = options.engine == "samsa" or has_kafka_44()
    settings = ["--set", "errors.deadletterqueue.auto.create.topics.enable=true"] if has_letters else []
    with started(options.engine, 3 if options.engine == "samsa" else 1, *settings) as cluster:
        for kind in ["java", "confluent-python"] + ([] if options.core else ["franz-go"]):
            yield passes(f"{kind} works a queue", clients.work_queue, cluster, kind)
        if not options.core:
            yield passes("Kafka's tools", clients.tools, cluster)
        if has_letters:
            yield passes("dead letters", clients.dead_letters, cluster)


def check_broker(options):
    if options.engine == "samsa":
        with started("samsa", 1, "--set", "group.share.max.share.sessions=200") as cluster:
            for check in broker.CHECKS:
                yield passes(check.__name__.replace("_", " "), check, cluster)


def check_progress(options):
    if options.engine == "samsa":
        for check in progress.CHECKS:
            yield passes(check.__name__.replace("_", " "), check)


def check_random(options):
    assert has_kafka_44(), "the random sequences need Kafka 4.4 or later in KAFKA_HOME"
    with contextlib.ExitStack() as stack:
        apache = stack.enter_context(started("apache", 1))
        other = apache if options.engine == "apache" else stack.enter_context(started("samsa", 1))
        yield passes("random sequences", sequences.compare, apache, other,
                     range(options.seed, options.seed + options.seeds), options.steps)


def check_kills(options):
    with started(options.engine, 3) as cluster:
        yield passes("kills and pauses", kills.survive, cluster, options.faults, options.seed)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"{', '.join(PARTS)}; all by default")
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--core", action="store_true", help="only Java, confluent-kafka, dead letters and the part broker")
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=20, help="how many random sequences")
    parser.add_argument("--steps", type=int, default=200, help="of each sequence")
    parser.add_argument("--faults", type=int, default=100, help="how many kills and pauses")
    options = parser.parse_args()
    if unknown := set(options.parts) - set(PARTS):
        parser.error(f"there is no part {unknown.pop()}; choose from {', '.join(PARTS)}")
    checks = {"clients": check_clients, "broker": check_broker, "progress": check_progress, "random": check_random,
              "kills": check_kills}
    results = [result for part in options.parts or (PARTS[:2] if options.core else PARTS) for result in checks[part](options)]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
