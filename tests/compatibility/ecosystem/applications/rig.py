"""What the parts share: jars, a cluster of one broker, the samsa command and Java processes."""
import contextlib
import functools
import json
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile

from confluent_kafka import Producer

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import equal, wait as wait_until

HERE = pathlib.Path(__file__).resolve().parent
WORK = HERE.parents[3] / "build/compatibility/applications"
PATIENCE = 240  # Seconds until something that should happen counts as missing.
JAVA = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]


def jars(profile):
    """Downloads the jars of a profile of pom.xml once, and returns their folder."""
    folder = WORK / profile
    pom = (HERE / "pom.xml").read_text()
    ready = folder / ".ready"
    if not ready.exists() or ready.read_text() != pom:
        shutil.rmtree(folder, ignore_errors=True)
        subprocess.run(["mvn", "-q", "-B", "-f", HERE / "pom.xml", f"-P{profile}", "dependency:copy-dependencies",
                        f"-DoutputDirectory={folder}"], check=True, timeout=1200)
        ready.write_text(pom)
    return folder


def pyspark():
    folder = WORK / "pyspark"
    if not (folder / ".ready").exists():
        subprocess.run([sys.executable, "-m", "pip", "-q", "install", "--no-compile", "--upgrade", "--target", folder,
                        "pyspark==4.3.0"], check=True, timeout=1800)
        (folder / ".ready").touch()
    return folder


wait = functools.partial(wait_until, seconds=PATIENCE, pause=0.5)


def free_ports():
    """Returns the first of 20 free loopback ports. SAMSA_TEST_PORT says where to start looking."""
    for first in range(int(os.environ.get("SAMSA_TEST_PORT", 24000)), 32000, 20):
        with contextlib.ExitStack() as held, contextlib.suppress(OSError):
            for port in range(first, first + 20):
                held.enter_context(socket.socket()).bind(("127.0.0.1", port))
            return first
    raise AssertionError("no ports are free")


class Cluster:
    def __init__(self, folder):
        self.folder = folder
        self.environment = {**os.environ, "SAMSA_HOME": str(folder / "home"), "KAFKA_TIERED": "1"}
        self.servers = ""
        self.registry = ""
        self.login = {}

    def run(self, *words, code=0):
        done = subprocess.run([os.environ["SAMSA"], *map(str, words)], capture_output=True, text=True,
                              env=self.environment, timeout=PATIENCE)
        assert code in (None, done.returncode), f"samsa {words}: {done.returncode}: {done.stdout}{done.stderr}"
        return done

    def json(self, *words):
        return json.loads(self.run(*words, "-c", "dev", "--json").stdout)

    def create(self, topic, *options):
        self.json("topic", "create", topic, "--partitions", "1", "--replicas", "1", *options, "--yes")

    def topics(self):
        return {topic["name"] for topic in self.json("topic", "list")["topics"]}

    def settings(self, **more):
        return {"bootstrap.servers": self.servers, "log_level": 0, **self.login,
                **{name.replace("_", "."): value for name, value in more.items()}}

    def send(self, topic, messages):
        producer = Producer(self.settings())
        for key, value in messages:
            producer.produce(topic, value, key)
        equal(f"messages that did not reach {topic}", producer.flush(PATIENCE), 0)


@contextlib.contextmanager
def cluster(engine, *options):
    with tempfile.TemporaryDirectory(prefix="samsa-applications-") as folder:
        dev = Cluster(pathlib.Path(folder))
        if engine == "apache":
            options += ("--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"],
                        "--set", "broker.session.timeout.ms=18000", "--set", "broker.heartbeat.interval.ms=2000")
        try:
            started = json.loads(dev.run("cluster", "up", "dev", "--brokers", 1, "--port", free_ports(), "--json",
                                         "--set", "offsets.topic.num.partitions=2",
                                         "--set", "transaction.state.log.num.partitions=1", *options).stdout)
            dev.servers = started["bootstrapServers"]
            variables = dict(line.partition("=")[::2] for line in dev.run("cluster", "env", "dev").stdout.splitlines())
            dev.registry = variables.get("SCHEMA_REGISTRY_URL", "")
            if "--secure" in options:
                lines = pathlib.Path(variables["LIBRDKAFKA_CONFIG"]).read_text().splitlines()
                dev.login = dict(line.split("=", 1) for line in lines if "=" in line)
            yield dev
        finally:
            subprocess.run([os.environ["SAMSA"], "cluster", "down", "dev"], capture_output=True, env=dev.environment,
                           timeout=PATIENCE)


@contextlib.contextmanager
def java(profile, name, *arguments):
    """Runs a program of this folder, which ends when its standard input is closed."""
    classes = WORK / "classes" / name
    path = f"{jars(profile)}/*{os.pathsep}{classes}"
    source, built = HERE / f"{name}.java", classes / f"{name}.class"
    if not built.exists() or built.stat().st_mtime < source.stat().st_mtime:
        subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", path, "-d", classes, source],
                       check=True, timeout=PATIENCE)
    with subprocess.Popen([*JAVA, "-Xmx700m", "-Dfile.encoding=UTF-8", "-cp", path, name, *map(str, arguments)],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8") as process:
        try:
            yield process
            process.stdin.close()
            equal(f"the exit code of {name}", process.wait(PATIENCE), 0)
        finally:
            process.kill()
