#!/usr/bin/env python3
"""Proves streams groups with Kafka's own Java code. See README.md."""
import argparse
import collections
import contextlib
import json
import os
import pathlib
import random
import select
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

from confluent_kafka import Consumer, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import run, samsa_cluster, wait

HERE = pathlib.Path(__file__).resolve().parent
WORK = HERE.parents[3] / "build/compatibility"
PATIENCE = 180  # Seconds until something that should happen counts as missing.
JAVA = ["java", "-Xmx192m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
QUICK = {"group.streams.min.heartbeat.interval.ms": 200, "group.streams.heartbeat.interval.ms": 200,
         "group.streams.initial.rebalance.delay.ms": 0, "group.streams.assignment.interval.ms": 0,
         "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1}


def kafka_version() -> str:
    return next(pathlib.Path(os.environ["KAFKA_HOME"]).glob("libs/kafka-clients-*.jar")).stem.split("-")[2]


def java(name: str) -> list[str]:
    """Compiles a program against the release in KAFKA_HOME, and returns the command that starts it."""
    folder = WORK / f"streams-groups-{kafka_version()}"
    if not (folder / ".complete").exists():
        run("mvn", "-q", "-B", "-f", HERE / "pom.xml", f"-Dkafka={kafka_version()}", "dependency:copy-dependencies",
            f"-DoutputDirectory={folder}")
        (folder / ".complete").touch()
    path = f"{folder}{os.pathsep}{folder}/*"
    sources, compiled = [HERE / f"{name}.java", HERE / "Wire.java"], folder / f"{name}.class"
    if not compiled.exists() or any(source.stat().st_mtime > compiled.stat().st_mtime for source in sources):
        run("javac", "-J-XX:TieredStopAtLevel=1", "-cp", path, "-d", folder, *sources)
    return [*JAVA, "-cp", path, name]


def engine_options(engine: str) -> list[str]:
    return ["--engine", engine, *(["--kafka-home", os.environ["KAFKA_HOME"]] if engine == "apache" else [])]


@contextlib.contextmanager
def cluster(engine: str, brokers: int, settings: dict[str, object]) -> Iterator[str]:
    """Yields the addresses of a new cluster, which is named after its engine."""
    pairs = [word for key, value in settings.items() for word in ("--set", f"{key}={value}")]
    port = ["--port", os.environ["STREAMS_PORT"]] if "STREAMS_PORT" in os.environ else []
    try:
        started = samsa_cluster("up", engine, "--json", "--brokers", brokers, *port, *engine_options(engine), *pairs)
        yield json.loads(started)["bootstrapServers"]
    finally:
        subprocess.run([os.environ["SAMSA"], "cluster", "down", engine, "--delete"], capture_output=True, timeout=300)


def create_topics(servers: str, partitions: int, *names: str) -> None:
    admin = AdminClient({"bootstrap.servers": servers})
    for created in admin.create_topics([NewTopic(name, partitions, -1) for name in names]).values():
        created.result(PATIENCE)


class Program(contextlib.AbstractContextManager):
    """A process that answers each line of its input with one line."""

    def __init__(self, command: list[str]) -> None:
        self.log = tempfile.TemporaryFile("w+")
        self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self.log,
                                        text=True)

    def __exit__(self, failure: object, *_: object) -> None:
        self.kill()
        if failure:
            self.log.seek(0)
            print(self.log.read()[-3000:], file=sys.stderr)
        self.log.close()

    def ask(self, line: str) -> str:
        with contextlib.suppress(BrokenPipeError):
            print(line, file=self.process.stdin, flush=True)
        assert select.select([self.process.stdout], [], [], PATIENCE)[0], f"no answer to {line}"
        answer = self.process.stdout.readline().strip()
        assert answer and not answer.startswith(("failed", "ERROR")), answer or "the program has ended"
        return answer

    def close(self) -> None:
        self.process.stdin.close()
        assert self.process.wait(PATIENCE) == 0, "the program failed while closing"

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


class Counting(contextlib.ExitStack):
    """Instances of WordCount with exactly-once processing, their input, and a strict look at their output."""

    def __init__(self, servers: str) -> None:
        super().__init__()
        self.servers = servers
        self.sent: collections.Counter[str] = collections.Counter()
        self.instances = 0
        create_topics(servers, 2, "words", "counts")

    def start(self, protocol: str = "streams") -> Program:
        self.instances += 1
        settings = {"bootstrap.servers": self.servers, "application.id": "count", "group.protocol": protocol,
                    "processing.guarantee": "exactly_once_v2", "commit.interval.ms": 100,
                    "application.server": f"instance-{self.instances}.invalid:80",  # Nothing connects to it.
                    "state.dir": self.enter_context(tempfile.TemporaryDirectory())}
        if protocol == "classic":
            settings |= {"session.timeout.ms": 6000, "heartbeat.interval.ms": 500}
        pairs = [f"{key}={value}" for key, value in settings.items()]
        return self.enter_context(Program([*java("WordCount"), "words", "counts", *pairs]))

    def send(self, count: int = 500) -> None:
        producer = Producer({"bootstrap.servers": self.servers, "enable.idempotence": True, "log_level": 0})
        for number in range(count):
            producer.produce("words", f"word-{number % 17}", partition=number % 2)
            self.sent[f"word-{number % 17}"] += 1
        assert producer.flush(PATIENCE) == 0

    def verify(self) -> None:
        """Each word's committed counts must be 1, 2, 3 and so on, up to the number of times that it was sent."""
        consumer = Consumer({"bootstrap.servers": self.servers, "group.id": "unused", "enable.auto.commit": False,
                             "isolation.level": "read_committed", "log_level": 0})
        seen: collections.Counter[str] = collections.Counter()

        def complete() -> bool:
            for message in consumer.consume(10_000, 0.5):
                if not message.error():
                    word = message.key().decode()
                    seen[word] += 1
                    assert int(message.value()) == seen[word] <= self.sent[word], f"{word} has a wrong count"
            return seen == self.sent

        with contextlib.closing(consumer):
            consumer.assign([TopicPartition("counts", partition, -2) for partition in range(2)])
            wait("all words are counted", complete)

    def tool(self, *arguments: str) -> str:
        return run(f"{os.environ['KAFKA_HOME']}/bin/kafka-streams-groups.sh", "--bootstrap-server", self.servers,
                   *arguments)

    def expect(self, arguments: str, *texts: str) -> None:
        output = self.tool(*arguments.split())
        assert all(text in output for text in texts), f"{arguments}: expected {texts} in\n{output}"


def until_state(instance: Program, state: str) -> None:
    wait(f"an instance reports {state}", lambda: instance.ask("state") == state)


def application(options: argparse.Namespace) -> str:
    settings = QUICK | {"group.streams.num.standby.replicas": 1, "group.streams.min.session.timeout.ms": 10_000,
                        "group.streams.session.timeout.ms": 10_000 if not options.core else 45_000}
    with cluster(options.engine, 1, settings) as servers, Counting(servers) as app:
        first = app.start()
        app.send()
        app.verify()
        app.expect("--describe --group count --members", "ACTIVE")
        if options.core:
            return f"{app.sent.total()} words"
        second = app.start()
        app.send()
        for instance in (first, second):
            until_state(instance, "RUNNING 2 1 2")
        app.expect("--list --state", "count", "Stable")
        app.expect("--describe --group count --offsets", "words", "count-counts-repartition")
        app.send()
        first.kill()
        app.send()
        until_state(second, "RUNNING 4 0 1")
        app.verify()
        second.close()
        wait("the group is empty", lambda: "Empty" in app.tool("--describe", "--group", "count", "--state"))
        app.expect("--reset-offsets --group count --input-topic words --to-earliest --dry-run", "words")
        app.expect("--reset-offsets --group count --input-topic words --to-latest --execute", "words")
        app.expect("--delete --group count --delete-all-internal-topics", "successful")
        assert "count" not in app.tool("--list")
        admin = AdminClient({"bootstrap.servers": servers})
        wait("the internal topics are gone", lambda: not any(name.startswith("count-")
                                                             for name in admin.list_topics(timeout=30).topics))
        return f"{app.sent.total()} words"


def migration(options: argparse.Namespace) -> str:
    """The group changes its protocol while it is empty, and keeps its offsets."""
    with cluster(options.engine, 1, QUICK) as servers, Counting(servers) as app:
        admin = AdminClient({"bootstrap.servers": servers})
        for protocol in ("classic", "streams", "classic"):
            instance = app.start(protocol)
            app.send()
            app.verify()
            assert ("count" in app.tool("--list")) == (protocol == "streams")
            instance.close()
            if protocol == "classic":  # A classic member of a Streams application leaves by its session timeout.
                wait("the classic group is empty",
                     lambda: not admin.describe_consumer_groups(["count"])["count"].result(PATIENCE).members)
        return f"{app.sent.total()} words"


def lab(_: argparse.Namespace) -> str:
    """An application survives the lab's faults, and rejoins after a rewind to before or after its start."""
    with cluster("samsa", 1, QUICK) as servers, Counting(servers) as app:
        samsa_cluster("snapshot", "samsa", "before")
        instance = app.start()
        until_state(instance, "RUNNING 4 0 1")
        samsa_cluster("snapshot", "samsa", "running")
        for tag in ("running", "before"):
            samsa_cluster("rewind", "samsa", tag)
            wait("the application has rejoined", lambda: "Stable" in app.tool("--list", "--state"))
            until_state(instance, "RUNNING 4 0 1")
        instance.close()
        instance = app.start()
        until_state(instance, "RUNNING 4 0 1")
        member = app.tool("--describe", "--group", "count", "--members").split()
        client = next(word for word in member if "StreamThread" in word)
        for fault in (["rebalance", "count"], ["evict", "count", client]):
            app.send()
            samsa_cluster("fault", "samsa", *fault)
            app.verify()
        assert "a fault evicted" in samsa_cluster("timeline", "samsa")
        instance.close()
        wait("the group is empty", lambda: "Empty" in app.tool("--list", "--state"))
        samsa_cluster("clock", "samsa", "advance", "8d")
        wait("the group has expired", lambda: "count" not in app.tool("--list"))
        return f"{app.sent.total()} words"


def random_requests(options: argparse.Namespace) -> str:
    assert tuple(map(int, kafka_version().split(".")[:2])) >= (4, 4), "KAFKA_HOME must be Kafka 4.4 or later"
    # Unless warm-up tasks are off, a request that Kafka 4.4.0 refuses can cost a static member its target assignment.
    settings = QUICK | {"group.streams.max.size": 2, "group.streams.num.standby.replicas": 1,
                        "group.streams.num.warmup.replicas": 0}
    transcripts = []
    for engine in ("apache", "samsa"):
        with cluster(engine, 1, settings) as servers:
            transcripts.append(run(*java("RandomRequests"), servers, options.seeds, 150).splitlines())
        (WORK / f"streams-random-{engine}.log").write_text("\n".join(transcripts[-1]))
    differences: dict[str, str] = {}
    for theirs, ours in zip(*transcripts, strict=True):
        if theirs != ours:
            differences.setdefault(theirs.split(".")[0], f"apache: {theirs}\nsamsa:  {ours}")
    assert not differences, f"{len(differences)} seeds differ:\n" + "\n".join(list(differences.values())[:8])
    return f"{len(transcripts[0])} equal answers"


def kills(options: argparse.Namespace) -> str:
    """Each round kills or pauses a broker, usually the coordinator, while tasks are changing hands."""
    chance = random.Random(options.seed)
    name = options.engine
    with cluster(name, 3, QUICK | {"group.streams.num.standby.replicas": 1}) as servers:
        create_topics(servers, 6, "in")
        admin = AdminClient({"bootstrap.servers": servers, "log_level": 0})

        def is_whole() -> bool:
            topic = admin.list_topics(timeout=PATIENCE).topics["__consumer_offsets"]
            return len(topic.partitions[0].isrs) == 3

        with Program([*java("TaskOwners"), servers, str(options.seed)]) as members:
            handovers = members.ask("settle")
            for _ in range(options.rounds):
                coordinator = members.ask("shuffle")
                broker = coordinator if chance.random() < 0.8 else chance.randint(1, 3)
                fault, cure = chance.choice([("kill", "restart"), ("kill", "restart"), ("pause", "resume")])
                time.sleep(chance.random() / 10)
                samsa_cluster(fault, name, broker)
                members.ask("settle")
                members.ask("shuffle")
                samsa_cluster(cure, name, broker)
                handovers = members.ask("settle")
                wait("all replicas are in sync", is_whole)
    return f"{options.rounds} rounds, {handovers} handovers"


@contextlib.contextmanager
def kafka_on(node: pathlib.Path) -> Iterator[None]:
    """Runs Apache Kafka on the directory of a stopped node, without the timeouts that are too short for a JVM."""
    lines = (node / "broker.properties").read_text().splitlines()
    kept = [line for line in lines if not line.startswith(("broker.session", "broker.heartbeat"))]
    (node / "kafka.properties").write_text("\n".join(kept))
    start = f"{os.environ['KAFKA_HOME']}/bin/kafka-server-start.sh"
    with Program(["env", "KAFKA_HEAP_OPTS=-Xmx512m", start, str(node / "kafka.properties")]) as kafka:
        yield
        kafka.process.terminate()
        kafka.process.wait(PATIENCE)


def move(_: argparse.Namespace) -> str:
    """Members keep running while their cluster moves to Apache Kafka and back, in the middle of a rebalance."""
    settings = QUICK | {"group.streams.num.standby.replicas": 1, "group.streams.max.session.timeout.ms": 300_000,
                        "group.streams.session.timeout.ms": 300_000}
    with cluster("samsa", 1, settings) as servers:
        create_topics(servers, 6, "in")
        with Program([*java("TaskOwners"), servers, "1"]) as members:
            members.ask("settle")
            members.ask("shuffle")
            samsa_cluster("down", "samsa")
            with kafka_on(pathlib.Path(os.environ["SAMSA_HOME"]) / "clusters/samsa/node-1"):
                members.ask("shuffle")
                members.ask("settle")
                members.ask("shuffle")
            samsa_cluster("up", "samsa")
            members.ask("shuffle")
            handovers = members.ask("settle")
    return f"{handovers} handovers"


PARTS = {"application": application, "migration": migration, "lab": lab, "random": random_requests, "kills": kills,
         "move": move}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"of {', '.join(PARTS)} (default: all)")
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--core", action="store_true", help="only the start of 'application'")
    parser.add_argument("--seeds", type=int, default=90, help="sequences of 'random'")
    parser.add_argument("--seed", type=int, default=1, help="of 'kills'")
    parser.add_argument("--rounds", type=int, default=100, help="of 'kills'")
    options = parser.parse_args()
    if unknown := set(options.parts) - set(PARTS):
        parser.error(f"no such part: {', '.join(unknown)}")
    with tempfile.TemporaryDirectory(prefix="samsa-streams-") as home:
        os.environ["SAMSA_HOME"] = home
        for part in options.parts or (["application"] if options.core else PARTS):
            began = time.monotonic()
            note = PARTS[part](options)
            print(f"PASS {part}: {note} ({time.monotonic() - began:.0f} s)", flush=True)


if __name__ == "__main__":
    main()
