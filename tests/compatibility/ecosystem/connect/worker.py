"""Starts a real Kafka Connect worker in distributed mode, on a loopback port, for any check that needs one."""

import json
import os
import subprocess
import sys
import tarfile
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import free_port, wait

DOWNLOADS = Path(__file__).resolve().parents[4] / "build" / "compatibility" / "connect"
DEBEZIUM_VERSION = "3.7.1.Final"
JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter"


def download(artifact: str, name: str) -> Path:
    """Fetches one file from Maven Central, unless it is there already."""
    path = DOWNLOADS / name
    if not path.exists():
        DOWNLOADS.mkdir(parents=True, exist_ok=True)
        command = ["mvn", "-q", "-B", "dependency:copy", f"-Dartifact={artifact}", f"-DoutputDirectory={DOWNLOADS}"]
        subprocess.run(command, check=True, timeout=600, cwd=DOWNLOADS)
    return path


def file_connectors(kafka_home: Path) -> Path:
    """The jar of FileStreamSource and FileStreamSink, in the version of the worker."""
    version = next(kafka_home.glob("libs/connect-runtime-*.jar")).stem.removeprefix("connect-runtime-")
    return download(f"org.apache.kafka:connect-file:{version}", f"connect-file-{version}.jar")


def debezium() -> Path:
    """A folder for plugin.path with Debezium's connector for PostgreSQL."""
    name = "debezium-connector-postgres"
    folder = DOWNLOADS / f"debezium-{DEBEZIUM_VERSION}"
    if not folder.exists():
        artifact = f"io.debezium:{name}:{DEBEZIUM_VERSION}:tar.gz:plugin"
        unpacked = DOWNLOADS / f"unpacking-{os.getpid()}"
        with tarfile.open(download(artifact, f"{name}-{DEBEZIUM_VERSION}-plugin.tar.gz")) as archive:
            archive.extractall(unpacked)
        unpacked.rename(folder)
    return folder


class Worker:
    """A context manager. ${file:PATH:KEY} may read the files in `folder`, which also gets the worker's log."""

    def __init__(
        self, kafka_home: Path, bootstrap: str, folder: Path, settings: dict[str, str] | None = None, port: int = 0
    ) -> None:
        self.url = f"http://127.0.0.1:{port or free_port()}"
        self.log = folder / "worker.log"
        self._kafka_home = kafka_home
        self._properties = folder / "worker.properties"
        self._process: subprocess.Popen[bytes] | None = None
        chosen = {
            "bootstrap.servers": bootstrap,
            "listeners": self.url,
            "group.id": "workers",
            "key.converter": JSON_CONVERTER,
            "value.converter": JSON_CONVERTER,
            "offset.flush.interval.ms": "1000",
            "scheduled.rebalance.max.delay.ms": "0",
            "plugin.discovery": "service_load",
            "config.providers": "file",
            "config.providers.file.class": "org.apache.kafka.common.config.provider.FileConfigProvider",
            "config.providers.file.param.allowed.paths": str(folder),
            "offset.storage.partitions": "1",
            "status.storage.partitions": "1",
        }
        for store, topic in (("config", "configs"), ("offset", "offsets"), ("status", "status")):
            chosen |= {f"{store}.storage.topic": f"connect-{topic}", f"{store}.storage.replication.factor": "-1"}
        chosen |= settings or {}
        self._properties.write_text("".join(f"{name}={value}\n" for name, value in chosen.items()))

    def start(self) -> None:
        home = self._kafka_home
        command = [
            "java",
            "-Xmx384m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            f"-Dlog4j2.configurationFile={home}/config/log4j2.properties",
            "-cp",
            f"{home}/libs/*:{file_connectors(home)}",
            "org.apache.kafka.connect.cli.ConnectDistributed",
            str(self._properties),
        ]
        with self.log.open("ab") as log:
            self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            wait("the worker to start", self._is_healthy, 300)
        except BaseException:
            self.stop()
            raise

    def stop(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.wait()
            self._process = None

    def request(self, method: str, path: str, body: Any = None) -> tuple[int, Any]:
        """Asks the worker directly, so that a check does not depend on Samsa for the truth."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.url + path, data, {"Content-Type": "application/json"}, method=method)
        try:
            response = urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=100)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            text = response.read()
        return response.status, json.loads(text) if text[:1] in (b"{", b"[") else text.decode()

    def task_states(self, connector: str) -> list[str]:
        status, answer = self.request("GET", f"/connectors/{connector}/status")
        return [task["state"] for task in answer["tasks"]] if status == 200 else []

    def _is_healthy(self) -> bool:
        if self._process is None or self._process.poll() is not None:
            raise RuntimeError("the worker ended while it started:\n" + self.log.read_text()[-3000:])
        try:
            return self.request("GET", "/health")[0] == 200
        except OSError:
            return False

    def __enter__(self) -> Worker:
        self.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
