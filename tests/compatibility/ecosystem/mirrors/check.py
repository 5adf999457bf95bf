"""Runs Apache Kafka's MirrorMaker with the configuration that Samsa generates, and fails over and back.

    SAMSA=... KAFKA_HOME=... python check.py --engine samsa|apache [--only properties|connectors]

`properties` is a dedicated MirrorMaker with the default policy and a source that needs a login. `connectors` is a
Connect worker with the identity policy and another separator.
"""
import argparse
import contextlib
import functools
import json
import os
import pathlib
import re
import shlex
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any, TypeVar

from confluent_kafka import Consumer, Producer, TopicPartition

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import equal, samsa, wait as wait_until

WORK = pathlib.Path(__file__).resolve().parents[4] / "build/compatibility"
KAFKA = pathlib.Path(os.environ["KAFKA_HOME"])
PATIENCE = 300
GROUP = "billing (Zürich)"  # It has to survive as a regular expression in a properties file.
MESSAGES = 500
ABORTED = 7
MOVED = 7  # The producers write these on the standby, before the group fails over.
READ = [443, 250, 0]  # What the group has read in each partition. It has no offset in the last one.
T = TypeVar("T")


def on_west(*words: str, code: int = 0) -> dict[str, Any]:
    return json.loads(samsa(*words, "-c", "west", "--json", code=code))


wait = functools.partial(wait_until, seconds=PATIENCE, pause=1)


def class_path() -> str:
    """Kafka's tools bring Connect along, but not MirrorMaker."""
    version = next(KAFKA.glob("libs/kafka-clients-*.jar")).stem.removeprefix("kafka-clients-")
    jars = WORK / f"mirror-{version}"
    for name in ("connect-mirror", "connect-mirror-client"):
        if not (jars / f"{name}-{version}.jar").exists():
            subprocess.run(["mvn", "-q", "-B", "dependency:copy", f"-Dartifact=org.apache.kafka:{name}:{version}",
                            f"-DoutputDirectory={jars}"], check=True, timeout=600, cwd=WORK)
    return f"{KAFKA}/libs/*:{jars}/*"


@contextlib.contextmanager
def cluster(name: str, engine: str, secure: bool) -> Iterator[dict[str, str]]:
    """Yields librdkafka's settings for the cluster."""
    options = ["--engine", "apache", "--kafka-home", str(KAFKA)] if engine == "apache" else []
    options += ["--secure", "--show-passwords"] if secure else []
    try:
        status = json.loads(samsa("cluster", "up", name, "--brokers", "1", "--json", *options,
                                  "--set", "offsets.topic.num.partitions=1",
                                  "--set", "transaction.state.log.num.partitions=1"))
        settings = {"bootstrap.servers": status["bootstrapServers"]}
        if secure:
            password = next(user["password"] for user in status["users"] if user["name"] == "admin")
            settings |= {"security.protocol": "SASL_SSL", "sasl.mechanisms": "SCRAM-SHA-512", "sasl.username": "admin",
                         "sasl.password": password, "ssl.ca.location": status["caFile"]}
        yield settings
    finally:
        subprocess.run([os.environ["SAMSA"], "cluster", "down", name], capture_output=True, timeout=PATIENCE)


def worker_arguments(folder: pathlib.Path, connectors: str, west: dict[str, str]) -> list[str]:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        port = probe.getsockname()[1]
    converter = "org.apache.kafka.connect.json.JsonConverter"
    files = {"worker.properties": f"bootstrap.servers={west['bootstrap.servers']}\nlisteners=http://127.0.0.1:{port}\n"
                                  f"key.converter={converter}\nvalue.converter={converter}\n"
                                  f"offset.storage.file.filename={folder}/offsets\noffset.flush.interval.ms=2000\n"
                                  "plugin.discovery=service_load\n"}
    files |= {f"{connector['name']}.json": json.dumps(connector) for connector in json.loads(connectors)}
    for name, text in files.items():
        (folder / name).write_text(text)
    return ["org.apache.kafka.connect.cli.ConnectStandalone", *(str(folder / name) for name in files)]


@contextlib.contextmanager
def mirror_maker(arguments: list[str], folder: pathlib.Path, password: str) -> Iterator[subprocess.Popen[bytes]]:
    log = folder / "mirror.log"
    with log.open("w") as output:
        command = ["java", "-Xmx400m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", class_path(),
                   f"-Dlog4j2.configurationFile={KAFKA}/config/log4j2.properties", *arguments]
        process = subprocess.Popen(command, stdout=output, stderr=output,
                                   env=os.environ | {"MIRROR_SOURCE_PASSWORD": password})
    try:
        yield process
    except BaseException:
        print(log.read_text()[-6000:])
        raise
    finally:
        process.kill()
        process.wait()


def fill(east: dict[str, str]) -> None:
    """An aborted transaction comes first, so that offsets differ between the clusters."""
    for topic in ("shop.orders", "shop-orders"):
        samsa("topic", "create", topic, "--partitions", str(len(READ)), "-c", "east", "--yes")
    producer = Producer(east | {"transactional.id": "shop"})
    producer.init_transactions(PATIENCE)
    for count, end in ((ABORTED, producer.abort_transaction), (MESSAGES, producer.commit_transaction)):
        producer.begin_transaction()
        for partition in range(len(READ)):
            for number in range(count):
                producer.produce("shop.orders", str(number if count == MESSAGES else -1), partition=partition)
        producer.flush(PATIENCE)
        end(PATIENCE)
    consumer = Consumer(east | {"group.id": GROUP})
    consumer.commit(offsets=[TopicPartition("shop.orders", partition, ABORTED + 1 + count)
                             for partition, count in enumerate(READ) if count], asynchronous=False)
    consumer.close()


def resume(west: dict[str, str], topic: str) -> list[list[int]]:
    """What the group reads on the target. Without an offset it would skip everything."""
    consumer = Consumer(west | {"group.id": GROUP, "auto.offset.reset": "latest", "enable.partition.eof": True})
    consumer.subscribe([topic])
    numbers: list[list[int]] = [[] for _ in READ]
    ended: set[int] = set()
    while len(ended) < len(READ):
        message = consumer.poll(PATIENCE)
        assert message is not None, "the group did not reach the end of the copy"
        if message.error():
            ended.add(message.partition())
        else:
            numbers[message.partition()].append(int(message.value()))
    refusal = on_west("mirror", "fail-over", GROUP, "--plan", code=3)["error"]["message"]
    assert "stop it before failing over" in refusal, refusal
    consumer.close()
    return numbers


def is_ready(copy: str) -> bool:
    flows = on_west("mirror", "list")["flows"]
    if not flows or flows[0]["state"] != "copying":
        return False
    if {row["partition"] for row in on_west("mirror", "checkpoints")["checkpoints"]} != {0, 1}:
        return False
    return len(samsa("search", "-c", "west", "-t", copy, "--regex", ".").splitlines()) >= MESSAGES * len(READ)


def way_back(east: dict[str, str], dedicated: bool) -> None:
    """The guide has to find what the producers wrote on the standby before the group failed over."""

    def guide() -> tuple[int, list[str]]:
        answer = json.loads(samsa("mirror", "way-back", "west", "-c", "east", "--json"))
        [row] = [row for row in answer["written"] if row["topic"] == "shop.orders"]
        return row["standby"]["value"], [step["text"] for step in answer["steps"]]

    count, steps = guide()
    equal("the messages on the standby", count, MOVED)
    if dedicated:
        assert "samsa mirror generate west --topic shop.orders" in steps[0], steps
    else:
        [replay] = [step.partition(": samsa ")[2] for step in steps if "samsa replay" in step]
        before = len(values("east"))
        samsa(*shlex.split(replay), "--yes")
        wait("the replay is visible", lambda: len(values("east")) > before)
        equal("the messages at home", values("east"), values("west"))
        equal("what remains after the replay", guide()[0], 0)
    samsa("mirror", "fail-back", GROUP, "--standby", "west", "-c", "east", "--yes")
    with contextlib.closing(Consumer(east | {"group.id": GROUP})) as consumer:
        for each in consumer.committed([TopicPartition("shop.orders", n) for n in range(len(READ))], PATIENCE):
            assert READ[each.partition] <= each.offset <= ABORTED + MESSAGES + 2, f"the group continues at {each}"


def values(name: str) -> list[int]:
    found = samsa("search", "-c", name, "-t", "shop.orders", "--regex", ".", "--committed")
    return sorted(int(json.loads(line)["value"]) for line in found.splitlines())


def check(form: str, engine: str, folder: pathlib.Path) -> None:
    dedicated = form == "properties"
    copy = "east.shop.orders" if dedicated else "shop.orders"
    with cluster("east", engine, dedicated) as east, cluster("west", engine, False) as west:
        fill(east)
        text = samsa("mirror", "generate", "east", "-c", "west", "--format", form, "--topic", "shop.*",
                     "--group", GROUP, "--interval", "1", *([] if dedicated else ["--keep-names", "--separator", "_"]))
        password = east.get("sasl.password", "none is needed")
        assert password not in text, "the configuration contains the password"
        if dedicated:
            (folder / "mm2.properties").write_text(text)
            arguments = ["org.apache.kafka.connect.mirror.MirrorMaker", str(folder / "mm2.properties")]
        else:
            arguments = worker_arguments(folder, text, west)

        with mirror_maker(arguments, folder, password) as process:
            wait("MirrorMaker has copied everything", lambda: process.poll() is not None or is_ready(copy))
            equal("MirrorMaker's exit code", process.poll(), None)
            described = on_west("mirror", "describe", "--other", "east")
            flow = described["flow"]
            equal("the flow", (flow["source"], flow["target"], flow["policy"]),
                  ("east", "west", "default" if dedicated else "identity"))
            equal("the topics", {row["source"]: row["state"] for row in described["topics"]},
                  {"shop.orders": "copied", "shop-orders": "missing"})
            compared = on_west("mirror", "compare", "east", "--only", "topics", code=3)
            equal("the differences", [row["name"] for row in compared["topics"]], ["shop-orders"])
            found = samsa("search", "-c", "west", "--decode", "--where", "key.partition == 1", "-t",
                          "east.checkpoints.internal" if dedicated else "east_checkpoints_internal")
            equal("a decoded checkpoint", json.loads(found.splitlines()[0])["decodedKey"]["group"], GROUP)
            expected = on_west("mirror", "checkpoints", GROUP, "--source", "east")["checkpoints"]
            informed = on_west("mirror", "fail-over", GROUP, "--source", "east", "--plan")["plan"]

        samsa("cluster", "down", "east")
        if dedicated:
            samsa("topic", "create", "shop.orders", "--partitions", str(len(READ)), "-c", "west", "--yes")
        producer = Producer(west)
        for number in range(MESSAGES, MESSAGES + MOVED):
            producer.produce("shop.orders", str(number), partition=0)
        equal("the unsent messages", producer.flush(PATIENCE), 0)
        plan = on_west("mirror", "fail-over", GROUP, "--source", "east", "--yes")["plan"]
        equal("the offsets without the source", [line["after"] for line in plan["lines"]],
              [line["after"] for line in informed["lines"]])
        again = 0
        for partition, numbers in enumerate(resume(west, copy)):
            repeated = expected[partition]["readAgain"]["value"]
            end = MESSAGES + (MOVED if partition == 0 and not dedicated else 0)
            equal(f"what partition {partition} delivered", numbers, list(range(READ[partition] - repeated, end)))
            again += repeated
        for each in (informed, plan):
            equal("the plan's number", re.findall(r"read again: \D*(\d+)", each["consequences"][0]), [str(again)])
        print(f"{form}: the group skipped nothing, and read {again} messages again as planned")
        samsa("cluster", "up", "east")
        way_back(east, dedicated)
        print(f"{form}: the way back found the {MOVED} messages of the standby")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--only", choices=["properties", "connectors"])
    options = parser.parse_args()
    for form in [options.only] if options.only else ["properties", "connectors"]:
        with tempfile.TemporaryDirectory(prefix="samsa-mirrors-") as folder:
            os.environ["SAMSA_HOME"] = f"{folder}/home"
            check(form, options.engine, pathlib.Path(folder))


if __name__ == "__main__":
    main()
