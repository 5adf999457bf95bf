"""Three brokers and the Kubernetes objects that Strimzi's operators would make for them.

The brokers advertise their pods' names, which nothing on this computer resolves. Each has three listeners for clients:
"tls" takes client certificates, "scram" takes passwords over TLS, and "plain" has an advertisedHost.
"""

import base64
import json
import shutil
import socket
import subprocess
import time
from pathlib import Path
from typing import Any

from api_server import DOWNLOADS, ApiServer, Unavailable, free_port, make_certificate

NODES = (0, 1, 2)
LISTENERS = {"plain": 9092, "tls": 9093, "scram": 9094}
BOOTSTRAP = "my-cluster-kafka-bootstrap.kafka.svc"
BROKERS = "my-cluster-kafka-brokers.kafka.svc"
CLUSTER_ID = "c2Ftc2Eta3ViZXJuZXRlcw"
PASSWORD = "planted-password-of-the-check"
CLUSTER_LABEL = {"strimzi.io/cluster": "my-cluster"}


def pod_of(node: int) -> str:
    return f"my-cluster-pool-{node}"


def pod_status(ready: bool, phase: str = "Running") -> dict[str, Any]:
    return {"phase": phase, "conditions": [{"type": "Ready", "status": str(ready)}]}


def resource(kind: str, name: str, labels: dict[str, str], **fields: Any) -> dict[str, Any]:
    group = "kafka.strimzi.io/" if kind.startswith("Kafka") else "rbac.authorization.k8s.io/" if "Role" in kind else ""
    return {"apiVersion": f"{group}v1", "kind": kind, "metadata": {"name": name, "labels": labels}, **fields}


def secret(name: str, values: dict[str, str]) -> dict[str, Any]:
    return resource("Secret", name, {}, data={key: base64.b64encode(text.encode()).decode()
                                              for key, text in values.items()})


def build_kubelet() -> Path:
    if not shutil.which("go"):
        raise Unavailable("Go is not installed, so the stand-in for the kubelet cannot be built")
    program = DOWNLOADS / "stand-in-kubelet"
    subprocess.run(["go", "build", "-buildvcs=false", "-o", program, "."], cwd=Path(__file__).parent / "kubelet",
                   check=True, timeout=900)
    return program


class StrimziCluster:
    def __init__(self, server: ApiServer, samsa: Path, kafka_home: Path | None, port: int = 0) -> None:
        """The brokers are Apache Kafka's if there is a `kafka_home`. `port` is the first of 20."""
        self.server, self.samsa, self.kafka_home = server, samsa, kafka_home
        self.folder = server.folder
        self.spare_ports = iter([port + index if port else free_port() for index in range(20)])
        self.controller_port = next(self.spare_ports)
        self.ports = {node: {name: next(self.spare_ports) for name in (*LISTENERS, "replication")} for node in NODES}
        # Nothing listens on these, so a client that went around kubectl would fail.
        self.advertised_ports = {node: next(self.spare_ports) for node in NODES}
        self.forwards: dict[str, int] = {}
        self.processes: dict[int, subprocess.Popen[bytes]] = {}

    def start(self, kubelet: Path) -> None:
        folder, identity, port = self.folder, self.server.identity, next(self.spare_ports)
        make_certificate(folder / "ca", "cluster-ca")
        make_certificate(folder / "app", "app", issuer=folder / "ca")
        (folder / "scram-users").write_text(f"--add-scram\nSCRAM-SHA-512=[name=support,password={PASSWORD}]\n")
        for node in NODES:
            self._configure(node)
            self.start_broker(node)
        self.server.launch("kubelet", [kubelet, "-listen", f"127.0.0.1:{port}", "-cert", f"{identity}.crt",
                                       "-key", f"{identity}.key", "-ports", folder / "ports.json"])
        self.server.create(resource("Node", "node", {}, status={
            "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": port}}}))
        for node in NODES:
            self.add_pod(pod_of(node), CLUSTER_LABEL | {"strimzi.io/broker-role": "true"},
                         {inside: self.ports[node][name] for name, inside in LISTENERS.items()})
        self._create_resources()
        for node in NODES:
            self.wait_for_broker(node)

    def add_pod(self, name: str, labels: dict[str, str], ports: dict[int, int]) -> None:
        """`ports` maps the pod's ports to those on this computer. The first is named "main"."""
        self.forwards |= {f"kafka/{name}:{inside}": local for inside, local in ports.items()}
        (self.folder / "ports.json").write_text(json.dumps(self.forwards))
        container = {"name": "main", "image": "none", "ports": [{"name": "main", "containerPort": next(iter(ports))}]}
        self.server.create(resource("Pod", name, labels, spec={"nodeName": "node", "containers": [container]},
                                    status=pod_status(True)))

    def start_broker(self, node: int) -> None:
        properties = self.folder / f"node-{node}.properties"
        if self.kafka_home:
            words = [*self._java(), "kafka.Kafka", properties]
        else:
            words = [self.samsa.with_name("samsa-broker"), "--cluster-id", CLUSTER_ID, "--die-with-parent",
                     "--scram-users", self.folder / "scram-users", properties]
        self.processes[node] = self.server.launch(f"node-{node}", words)

    def kill_broker(self, node: int) -> None:
        self.processes[node].kill()
        self.processes[node].wait()

    def wait_for_broker(self, node: int) -> None:
        deadline = time.monotonic() + 240
        while True:
            with socket.socket() as probe:
                if probe.connect_ex(("127.0.0.1", self.ports[node]["plain"])) == 0:
                    return
            assert self.processes[node].poll() is None and time.monotonic() < deadline, \
                (self.folder / f"node-{node}.log").read_text()[-3000:]
            time.sleep(0.2)

    def _java(self) -> list[str]:
        return ["java", "-Xmx384m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{self.kafka_home}/libs/*"]

    def _configure(self, node: int) -> None:
        stem, host, ports = self.folder / f"node-{node}", f"{pod_of(node)}.{BROKERS}", self.ports[node]
        make_certificate(stem, pod_of(node), f"DNS:{host},DNS:{BOOTSTRAP}", self.folder / "ca")
        Path(f"{stem}.pem").write_text(Path(f"{stem}.key").read_text() + Path(f"{stem}.crt").read_text())
        listeners = [f"{name.upper()}://127.0.0.1:{port}" for name, port in ports.items()]
        has_controller = node == NODES[-1]  # The checks kill the first broker, which a bootstrap tries first.
        listeners += [f"CONTROLLER://127.0.0.1:{self.controller_port}"] if has_controller else []
        settings = {
            "process.roles": "broker,controller" if has_controller else "broker",
            "node.id": node,
            "controller.quorum.voters": f"{NODES[-1]}@127.0.0.1:{self.controller_port}",
            "controller.listener.names": "CONTROLLER",
            "listeners": ",".join(listeners),
            "advertised.listeners": f"PLAIN://localhost:{self.advertised_ports[node]},TLS://{host}:9093,"
                                    f"SCRAM://{host}:9094,REPLICATION://127.0.0.1:{ports['replication']}",
            "listener.security.protocol.map":
                "PLAIN:PLAINTEXT,TLS:SSL,SCRAM:SASL_SSL,REPLICATION:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "inter.broker.listener.name": "REPLICATION",
            "log.dirs": f"{stem}-data",
            "ssl.keystore.type": "PEM",
            "ssl.keystore.location": f"{stem}.pem",
            "ssl.truststore.type": "PEM",
            "ssl.truststore.location": self.folder / "ca.crt",
            "listener.name.tls.ssl.client.auth": "required",
            "sasl.enabled.mechanisms": "SCRAM-SHA-512",
            "listener.name.scram.scram-sha-512.sasl.jaas.config":
                "org.apache.kafka.common.security.scram.ScramLoginModule required;",
            "offsets.topic.num.partitions": 1,
            "transaction.state.log.num.partitions": 1,
            "broker.session.timeout.ms": 9000 if self.kafka_home else 3000,
            "broker.heartbeat.interval.ms": 500,
        }
        Path(f"{stem}.properties").write_text("".join(f"{name}={value}\n" for name, value in settings.items()))
        if self.kafka_home:
            subprocess.run([*self._java(), "kafka.tools.StorageTool", "format", "-t", CLUSTER_ID,
                            "-c", f"{stem}.properties", f"@{self.folder / 'scram-users'}"],
                           check=True, capture_output=True, timeout=240)

    def _create_resources(self) -> None:
        advertised = [{"broker": node, "advertisedHost": "localhost", "advertisedPort": self.advertised_ports[node]}
                      for node in NODES]
        extras: dict[str, dict[str, Any]] = {"plain": {"configuration": {"brokers": advertised}},
                                             "tls": {"authentication": {"type": "tls"}},
                                             "scram": {"authentication": {"type": "scram-sha-512"}}}
        authority = (self.folder / "ca.crt").read_text()
        listeners = [{"name": name, "port": port, "type": "internal", "tls": name != "plain", **extras[name]}
                     for name, port in LISTENERS.items()]
        addresses = [{"name": name, "bootstrapServers": f"{BOOTSTRAP}:{port}",
                      "certificates": [] if name == "plain" else [authority]} for name, port in LISTENERS.items()]
        self.server.create(
            resource("Kafka", "my-cluster", {}, spec={"kafka": {"listeners": listeners}}, status={
                "clusterId": CLUSTER_ID, "listeners": addresses, "conditions": [{"type": "Ready", "status": "True"}]}),
            *(resource("KafkaUser", name, CLUSTER_LABEL, spec={"authentication": {"type": kind}},
                       status={"secret": f"{name}-login"}) for name, kind in (("app", "tls"),
                                                                              ("support", "scram-sha-512"))),
            secret("app-login", {"user.crt": (self.folder / "app.crt").read_text(),
                                 "user.key": (self.folder / "app.key").read_text()}),
            secret("support-login", {"password": PASSWORD}))
