"""A local cluster, the real program with any number of profiles, and kcat (librdkafka) as the second client."""
import json
import os
import pathlib
import signal
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

PATIENCE_S = 180


@dataclass
class Ended:
    code: int
    out: str
    err: str

    def json(self) -> Any:
        return json.loads(self.out)

    def __str__(self) -> str:
        return f"exit code {self.code}: {self.err[-1500:]}"


class Process:
    """Its output goes to files, so that it never waits for a reader."""

    def __init__(self, words: list[str], home: pathlib.Path, stdin: str) -> None:
        self.files = [tempfile.TemporaryFile("w+") for _ in range(3)]
        self.files[0].write(stdin)
        self.files[0].seek(0)
        environment = {name: value for name, value in os.environ.items() if name != "SAMSA_CLUSTER"}
        self.process = subprocess.Popen(words, stdin=self.files[0], stdout=self.files[1], stderr=self.files[2],
                                        env=environment | {"SAMSA_HOME": str(home)}, start_new_session=True)

    def has_ended(self) -> bool:
        return self.process.poll() is not None

    def send(self, number: signal.Signals) -> None:
        self.process.send_signal(number)

    def wait(self) -> Ended:
        try:
            code = self.process.wait(PATIENCE_S)
        finally:
            self.process.kill()
        texts = []
        for file in self.files:
            with file:
                file.seek(0)
                texts.append(file.read())
        return Ended(code, texts[1], texts[2])


def wait_until(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE_S
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError("a condition did not come true")
        time.sleep(0.02)


class Rig:
    def __init__(self, program: str, *cluster_options: str) -> None:
        self.program = os.environ.get("SAMSA_RUNS_PROGRAM", program)
        self.directory = tempfile.TemporaryDirectory()
        self.path = pathlib.Path(self.directory.name)
        self.children: list[subprocess.Popen[Any]] = []
        first = int(os.environ.get("SAMSA_RUNS_PORT", "9400"))
        for port in range(first, first + 100, 20):  # A start fails if its ports are taken.
            up = self.samsa("cluster", "up", "dev", "--brokers", "1", "--port", str(port), "--json", *cluster_options,
                            "--set", "offsets.topic.num.partitions=1", "--set", "auto.create.topics.enable=false",
                            "--set", "transaction.state.log.num.partitions=1")
            if up.code == 0:
                self.cluster = up.json()
                self.servers: str = self.cluster["bootstrapServers"]
                return
            self.samsa("cluster", "down", "dev", "--delete")
        raise AssertionError(str(up))

    def close(self) -> None:
        self.end_children()
        self.samsa("cluster", "down", "dev", "--delete")
        self.directory.cleanup()

    def end_children(self) -> None:
        while self.children:
            child = self.children.pop()
            child.kill()
            child.wait()

    def start(self, *words: str, profile: str = "owner", stdin: str = "") -> Process:
        """The cluster belongs to the profile `owner`. Any other knows it only by its address."""
        home = self.path / profile
        home.mkdir(exist_ok=True)
        started = Process([self.program, *words], home, stdin)
        self.children.append(started.process)
        return started

    def samsa(self, *words: str, profile: str = "owner", stdin: str = "") -> Ended:
        return self.start(*words, profile=profile, stdin=stdin).wait()

    def must(self, *words: str, stdin: str = "") -> Ended:
        ended = self.samsa(*words, "-c", "dev", stdin=stdin)
        assert ended.code == 0, f"{words}: {ended}"
        return ended

    def create(self, topic: str, partitions: int = 1, compacted: bool = False) -> None:
        policy = "compact" if compacted else "delete"
        self.must("topic", "create", topic, "--partitions", str(partitions), "--set", f"cleanup.policy={policy}", "-y")

    def delete(self, topic: str) -> None:
        self.must("topic", "delete", topic, "--allow", "data-loss", "-y")

    def kcat(self, *words: str, stdin: str = "") -> str:
        ended = subprocess.run(["kcat", "-q", "-b", self.servers, *words], input=stdin, capture_output=True, text=True,
                               timeout=PATIENCE_S, check=False)
        assert ended.returncode == 0, f"kcat {words}: {ended.stderr}"
        return ended.stdout

    def write(self, topic: str, messages: Iterable[tuple[str, str]], *options: str) -> None:
        self.kcat("-P", "-t", topic, "-K", "|", "-X", "partitioner=murmur2_random", *options,
                  stdin="".join(f"{key}|{value}\n" for key, value in messages))

    def read(self, topic: str, committed: bool = True) -> list[str]:
        level = "read_committed" if committed else "read_uncommitted"
        return self.kcat("-C", "-e", "-t", topic, "-X", f"isolation.level={level}",
                         "-X", "fetch.wait.max.ms=5").splitlines()

    def has_open_transaction(self, topic: str) -> bool:
        return topic in self.must("transaction", "list", "--json").out

    def open_transaction(self, topic: str, messages: list[tuple[str, str]]) -> Callable[[bool], None]:
        """Returns the function that commits it, or else aborts it."""
        before = len(self.read(topic, committed=False))
        options = ["-P", "-t", topic, "-K", "|", "-X", "partitioner=murmur2_random", "-X", f"transactional.id=t-{topic}",
                   "-X", "transaction.timeout.ms=600000"]
        kcat = subprocess.Popen(["kcat", "-q", "-b", self.servers, *options], stdin=subprocess.PIPE, text=True,
                                stderr=subprocess.DEVNULL)
        self.children.append(kcat)
        assert kcat.stdin is not None
        # kcat reads whole blocks, and skips empty lines.
        kcat.stdin.write("".join(f"{key}|{value}\n" for key, value in messages) + "\n" * 8192)
        kcat.stdin.flush()
        wait_until(lambda: len(self.read(topic, committed=False)) >= before + len(messages))

        def end(commits: bool) -> None:
            if not commits:
                kcat.kill()
                self.kcat(*options)  # The next producer of its ID aborts it.
            kcat.communicate(timeout=PATIENCE_S)
        return end
