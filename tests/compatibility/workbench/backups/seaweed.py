"""A real SeaweedFS on loopback, behind a relay that can delay or replace its answers."""

import contextlib
import hashlib
import hmac
import http.client
import http.server
import json
import os
import pathlib
import socket
import subprocess
import threading
import time
from collections.abc import Callable, Iterator

INSTALLED = pathlib.Path(__file__).resolve().parents[4] / "build/compatibility/seaweedfs"
KEY, SECRET = "samsa", "a secret/+key"
PATIENCE = 300
Answer = tuple[int, list[tuple[str, str]], bytes]
# It gets the method, the path, and a function that asks SeaweedFS. None closes the connection without an answer.
Hook = Callable[[str, str, Callable[[], Answer]], Answer | None]


def refusal(status: int, code: str) -> Answer:
    return status, [], f"<Error><Code>{code}</Code></Error>".encode()


class Relay(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):  # A backup that is stopped drops its connections.
            super().handle()

    def relay(self) -> None:
        service = self.server.service
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        headers = {name: value for name, value in self.headers.items() if name not in ("Expect", "Accept-Encoding")}
        service.signatures.append(headers.get("Authorization", ""))
        answer = service.hook(self.command, self.path, lambda: service.send(self.command, self.path, headers, body))
        self.close_connection = answer is None
        if answer:
            self.send_response_only(answer[0])
            for name, value in answer[1]:
                if name.lower() not in ("content-length", "transfer-encoding"):
                    self.send_header(name, value)
            self.send_header("Content-Length", str(len(answer[2])))
            self.end_headers()
            self.wfile.write(answer[2])

    do_GET = do_PUT = do_DELETE = relay


class Service:
    def __init__(self, process: subprocess.Popen[bytes], port: int, relay_port: int) -> None:
        self.process = process
        self.host = f"127.0.0.1:{port}"
        self.relay_url = f"http://127.0.0.1:{relay_port}"
        self.hook: Hook = lambda _method, _path, forward: forward()
        self.signatures: list[str] = []

    def place(self, name: str, relayed: bool = False) -> str:
        return f"s3://{name}?endpoint={self.relay_url if relayed else 'http://' + self.host}"

    @contextlib.contextmanager
    def hooked(self, hook: Hook) -> Iterator[None]:
        usual, self.hook = self.hook, hook
        try:
            yield
        finally:
            self.hook = usual

    def send(self, method: str, target: str, headers: dict[str, str], body: bytes) -> Answer:
        with contextlib.closing(http.client.HTTPConnection(self.host, timeout=PATIENCE)) as connection:
            connection.request(method, target, body, headers)
            response = connection.getresponse()
            return response.status, response.getheaders(), response.read()

    def ask(self, method: str, path: str, query: str = "", body: bytes = b"") -> bytes:
        """Sends a signed request past the relay. The path and the query must be in their canonical form."""
        now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        digest = hashlib.sha256(body).hexdigest()
        headers = {"host": self.host, "x-amz-content-sha256": digest, "x-amz-date": now}
        names, scope = ";".join(headers), f"{now[:8]}/us-east-1/s3/aws4_request"
        request = "\n".join([method, path, query, *(f"{name}:{text}" for name, text in headers.items()), "", names, digest])
        signed = f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{hashlib.sha256(request.encode()).hexdigest()}"
        key = f"AWS4{SECRET}".encode()
        for part in (*scope.split("/"), signed):
            key = hmac.digest(key, part.encode(), "sha256")
        headers["Authorization"] = f"AWS4-HMAC-SHA256 Credential={KEY}/{scope}, SignedHeaders={names}, Signature={key.hex()}"
        status, _, answer = self.send(method, f"{path}?{query}".rstrip("?"), headers, body)
        if status >= 300:
            raise OSError(f"{method} {path}: {status} {answer!r}")
        return answer


def free_ports(count: int) -> list[int]:
    with contextlib.ExitStack() as probes:
        return [probes.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


@contextlib.contextmanager
def seaweed(folder: pathlib.Path) -> Iterator[Service]:
    """It has the bucket `backups`. This process's environment gets its keys, and loses all other AWS settings."""
    if not (INSTALLED / "bin/weed").exists():
        subprocess.run(["micromamba", "create", "-q", "-y", "-p", INSTALLED, "-c", "conda-forge", "seaweedfs"],
                       check=True, timeout=1200)
    folder.mkdir()
    for name in [name for name in os.environ if name.startswith("AWS_")]:
        del os.environ[name]
    login = {"name": KEY, "credentials": [{"accessKey": KEY, "secretKey": SECRET}], "actions": ["Admin"]}
    (folder / "logins.json").write_text(json.dumps({"identities": [login]}))
    names = [f"{part}.port{kind}" for part in ("s3", "master", "volume", "filer") for kind in ("", ".grpc")]
    ports = free_ports(len(names))
    command = [INSTALLED / "bin/weed", "server", f"-dir={folder}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-s3",
               "-s3.ip.bind=127.0.0.1", f"-s3.config={folder}/logins.json", "-s3.port.iceberg=0", "-master.telemetry=false",
               "-master.volumeSizeLimitMB=256", "-volume.max=100", "-volume.minFreeSpace=0",
               *(f"-{name}={port}" for name, port in zip(names, ports, strict=True))]
    with ((folder / "log").open("w") as log,
          subprocess.Popen(command, cwd=folder, stdout=log, stderr=log) as process,
          http.server.ThreadingHTTPServer(("127.0.0.1", 0), Relay) as relay):
        service = relay.service = Service(process, ports[0], relay.server_port)
        threading.Thread(target=relay.serve_forever, daemon=True).start()
        os.environ.update(AWS_ACCESS_KEY_ID=KEY, AWS_SECRET_ACCESS_KEY=SECRET, AWS_EC2_METADATA_DISABLED="true",
                          AWS_CONFIG_FILE=str(folder / "config"), AWS_SHARED_CREDENTIALS_FILE=str(folder / "credentials"))
        try:
            deadline = time.monotonic() + PATIENCE
            while True:
                with contextlib.suppress(OSError):
                    service.ask("PUT", "/backups")
                    break
                assert process.poll() is None and time.monotonic() < deadline, (folder / "log").read_text()[-3000:]
                time.sleep(0.5)
            yield service
        finally:
            process.kill()
            relay.shutdown()
