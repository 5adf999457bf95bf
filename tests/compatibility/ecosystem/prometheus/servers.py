"""A real Prometheus, and targets that stand in for exporters which cannot be run here."""

import contextlib
import functools
import http.server
import json
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import wait

DOWNLOADS = Path(__file__).resolve().parents[4] / "build" / "compatibility" / "prometheus"
JMX_VERSION = "1.0.1"
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


wait_for = functools.partial(wait, pause=0.5, ignoring=OSError)  # A server may not be up yet.


def programs() -> Path | None:
    """The folder of prometheus and promtool, or None where Debian's package cannot be had."""
    folder = DOWNLOADS / "debian"
    if not folder.exists():
        DOWNLOADS.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=DOWNLOADS) as scratch:
            command = ["apt-get", "download", "prometheus"]
            if not shutil.which("apt-get") or subprocess.run(command, cwd=scratch, timeout=600).returncode != 0:
                return None
            subprocess.run(["dpkg", "-x", next(Path(scratch).glob("*.deb")), "unpacked"], cwd=scratch, check=True)
            (Path(scratch) / "unpacked").rename(folder)
    return folder / "usr" / "bin"


def jmx_agent() -> Path:
    path = DOWNLOADS / f"jmx_prometheus_javaagent-{JMX_VERSION}.jar"
    if not path.exists():
        artifact = f"-Dartifact=io.prometheus.jmx:jmx_prometheus_javaagent:{JMX_VERSION}"
        command = ["mvn", "-q", "-B", "dependency:copy", artifact, f"-DoutputDirectory={DOWNLOADS}"]
        subprocess.run(command, check=True, timeout=600, cwd=DOWNLOADS)
    return path


@contextlib.contextmanager
def running(command: list[Any], log: Path) -> Iterator[subprocess.Popen[bytes]]:
    with log.open("wb") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        try:
            yield process
        finally:
            process.kill()


def job(name: str, port: int, path: str = "/metrics", **labels: str) -> dict[str, Any]:
    target = {"targets": [f"127.0.0.1:{port}"], "labels": labels}
    return {"job_name": name, "metrics_path": path, "static_configs": [target]}


class Prometheus:
    def __init__(self, port: int) -> None:
        self.address = f"127.0.0.1:{port}"
        self.url = f"http://{self.address}"

    def command(self, binaries: Path, folder: Path, rules: Path, jobs: list[dict[str, Any]]) -> list[Any]:
        intervals = {"scrape_interval": "2s", "evaluation_interval": "2s"}
        config = folder / "prometheus.yml"
        config.write_text(json.dumps({"global": intervals, "rule_files": [str(rules)], "scrape_configs": jobs}))
        options = [f"--config.file={config}", f"--storage.tsdb.path={folder / 'tsdb'}"]
        return [binaries / "prometheus", *options, f"--web.listen-address={self.address}"]

    def get(self, path: str, **arguments: str) -> Any:
        with OPENER.open(f"{self.url}/api/v1/{path}?{urllib.parse.urlencode(arguments)}", timeout=60) as answer:
            return json.load(answer)["data"]

    def values(self, query: str) -> list[float]:
        return [float(each["value"][1]) for each in self.get("query", query=query)["result"]]

    def rules(self) -> list[Any]:
        return [rule for group in self.get("rules")["groups"] for rule in group["rules"]]

    def active_alerts(self) -> set[str]:
        return {rule["name"] for rule in self.rules() if rule["state"] != "inactive"}


class OtherExporters(http.server.BaseHTTPRequestHandler):
    """Each target takes in 1,000 bytes a second. /redpanda speaks like Redpanda, and any other path like Strimzi."""

    def do_GET(self) -> None:
        now = time.monotonic()
        if self.path == "/redpanda":
            produce = 'redpanda_request="produce"'
            lines = [
                f'redpanda_kafka_request_bytes_total{{{produce},redpanda_topic="orders"}} {now * 1000}',
                f'redpanda_kafka_request_bytes_total{{redpanda_request="consume",redpanda_topic="orders"}} {now}',
                f'redpanda_kafka_request_latency_seconds_bucket{{{produce},le="0.1"}} {now}',
                f'redpanda_kafka_request_latency_seconds_bucket{{{produce},le="+Inf"}} {now}',
            ]
        else:
            lines = [
                f"kafka_server_brokertopicmetrics_bytesinpersec_total {now * 1000}",
                f'kafka_server_brokertopicmetrics_bytesinpersec_total{{topic="orders"}} {now * 1000}',
                "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent 0.75",
            ]
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write("".join(f"{line} {time.time() * 1000:.0f}\n" for line in lines).encode())

    def log_message(self, *_: Any) -> None:
        pass


@contextlib.contextmanager
def other_exporters(port: int) -> Iterator[None]:
    with http.server.ThreadingHTTPServer(("127.0.0.1", port), OtherExporters) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()
