"""Checks Samsa's way into Kubernetes with a real kubectl and API server. README.md says how to run it."""

import argparse
import contextlib
import http.server
import json
import os
import signal
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import traceback
from pathlib import Path
from typing import Any

from api_server import ADMIN_CONTEXT, ApiServer, Unavailable, make_certificate
from strimzi_cluster import (CLUSTER_ID, NODES, PASSWORD, StrimziCluster, build_kubelet, pod_of, pod_status, resource)

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import wait

SAMSA = Path(os.environ["SAMSA"]).resolve()


class Subjects(http.server.BaseHTTPRequestHandler):
    """Answers like a schema registry without subjects."""

    def do_GET(self) -> None:
        body = b"[]" if self.path.startswith(("/subjects", "/schemas")) else b'{"compatibilityLevel": "BACKWARD"}'
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


class Checks:
    def __init__(self, server: ApiServer, cluster: StrimziCluster) -> None:
        self.server, self.cluster = server, cluster
        (server.folder / "vault-password").write_text("the password of the vault")
        self.env = server.env | {"SAMSA_HOME": str(server.folder / "home"), "DBUS_SESSION_BUS_ADDRESS": "disabled:",
                                 "SAMSA_VAULT_PASSWORD_FILE": str(server.folder / "vault-password")}

    def run(self, *words: str, env: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
        """Every command of this check also proves that it prints no secret."""
        done = subprocess.run([SAMSA, *words], capture_output=True, text=True, timeout=300, stdin=subprocess.DEVNULL,
                              env=self.env | (env or {}))
        assert not any(text in done.stdout + done.stderr for text in (PASSWORD, "BEGIN PRIVATE KEY")), words
        return done

    def samsa(self, *words: str) -> str:
        done = self.run(*words)
        assert done.returncode == 0, f"samsa {' '.join(words)}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout

    def json(self, *words: str) -> Any:
        return json.loads(self.samsa(*words, "--json"))

    def fails(self, words: list[str], *phrases: str, env: dict[str, str] | None = None) -> None:
        done = self.run(*words, env=env)
        output = " ".join((done.stdout + done.stderr).split())
        assert done.returncode != 0 and all(phrase in output for phrase in phrases), f"{words}: {output}"

    def connect(self, name: str, *options: str) -> None:
        self.samsa("kubernetes", "connect", "my-cluster", "--name", name, "--yes", *options)

    def send(self, connection: str, topic: str, count: int) -> None:
        self.samsa("message", "send", "-t", topic, '{"id": "{{uuid}}"}', "--key", "{{uuid}}", "--generate", str(count),
                   "-c", connection, "--yes")

    def count(self, connection: str, topic: str) -> int:
        return len(self.samsa("search", "-t", topic, "--regex", "id", "-q", "-c", connection).splitlines())

    def fewest_in_sync(self) -> int:
        listed = self.run("topic", "describe", "orders", "-c", "app", "--json")
        if listed.returncode != 0:
            return -1
        return min(len(each["inSync"] or []) for each in json.loads(listed.stdout)["partitions"])

    def running(self, word: str) -> list[int]:
        """The processes that have this check's kubeconfig in their environment and this word in their arguments."""
        found = []
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if word.encode() in (process / "cmdline").read_bytes().split(b"\0") and \
                        f"KUBECONFIG={self.server.kubeconfig}".encode() in (process / "environ").read_bytes():
                    found.append(int(process.name))
        return found

    def the_cluster_is_found(self) -> None:
        assert [each["name"] for each in self.json("kubernetes", "contexts")["contexts"] if each["current"]] == \
            [ADMIN_CONTEXT]
        listed = self.json("kubernetes", "list")
        assert [(each["namespace"], each["name"], each["ready"]) for each in listed["clusters"]] == \
            [("kafka", "my-cluster", True)], listed
        assert listed["certainty"]["clusters"]["certainty"] == "exact", listed
        described = self.json("kubernetes", "describe", "my-cluster")
        assert described["cluster"]["clusterId"] == CLUSTER_ID
        assert [each["name"] for each in described["users"]] == ["app", "support"]
        self.fails(["kubernetes", "connect", "my-cluster", "--yes"], "--user", "app")

    def every_listener_works(self) -> None:
        self.connect("app", "--user", "app")
        self.connect("support", "--user", "support")
        self.connect("plain", "--listener", "plain")
        wait("all brokers", lambda: len(json.loads(
            self.run("broker", "list", "-c", "app", "--json").stdout).get("brokers", [])) == len(NODES))
        self.samsa("topic", "create", "orders", "--partitions", "6", "--replicas", "3", "-c", "app", "--yes")
        for sent, name in enumerate(("app", "support", "plain"), start=1):
            steps = self.json("connection", "test", name)["steps"]
            assert {each["result"] for each in steps} <= {"passed", "not needed"}, steps
            assert "orders" in [each["name"] for each in self.json("topic", "list", "-c", name)["topics"]]
            self.send(name, "orders", 100)
            assert self.count(name, "orders") == sent * 100
        self.samsa("topic", "set", "orders", "retention.ms=86400000", "-c", "support", "--yes")
        self.samsa("undo", "-c", "support", "--yes")
        wait("the port-forwards to end with Samsa", lambda: not self.running("port-forward"))

    def a_service_is_reached_and_its_name_verified(self) -> None:
        folder = self.server.folder
        make_certificate(folder / "registry", "registry", "DNS:schema-registry.kafka.svc", folder / "ca")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder / "registry.crt", folder / "registry.key")
        with http.server.ThreadingHTTPServer(("127.0.0.1", next(self.cluster.spare_ports)), Subjects) as registry:
            registry.socket = context.wrap_socket(registry.socket, server_side=True)
            threading.Thread(target=registry.serve_forever, daemon=True).start()
            self.cluster.add_pod("registry-1", {"app": "registry"}, {8443: registry.server_address[1]})
            spec = {"selector": {"app": "registry"}, "ports": [{"name": "https", "port": 8081, "targetPort": "main"}]}
            self.server.create(resource("Service", "schema-registry", {}, spec=spec))
            self.connect("with-registry", "--user", "app")
            assert self.json("schema", "list", "-c", "with-registry")["subjects"] == []
            self.server.create(resource("Service", "other-schema-registry", {}, spec=spec))
            self.connect("wrong-name", "--user", "app", "--service", "other-schema-registry")
            self.fails(["schema", "list", "-c", "wrong-name"], "other-schema-registry.kafka.svc", "certificate")
            registry.shutdown()

    def a_killed_port_forward_is_restarted(self) -> None:
        self.samsa("topic", "create", "slow", "--partitions", "3", "--replicas", "3", "-c", "app", "--yes")
        words = ["message", "send", "-t", "slow", '{"id": 1}', "--key", "{{uuid}}", "--generate", "600", "--rate", "20"]
        with subprocess.Popen([SAMSA, *words, "-c", "app", "--yes"], env=self.env, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as sender:
            try:
                wait("the first messages", lambda: self.count("plain", "slow") > 0)
                killed = self.running(":9093")
                assert killed and sender.poll() is None, "the sender ended before its port-forwards could be killed"
                for pid in killed:
                    os.kill(pid, signal.SIGKILL)
                output = sender.communicate(timeout=180)[0]
            finally:
                sender.kill()
        assert sender.returncode == 0, output
        assert self.count("app", "slow") == 600

    def a_killed_broker_is_passed_over(self) -> None:
        self.cluster.kill_broker(0)  # Its pod still counts as ready.
        wait("the broker to leave the in-sync sets", lambda: self.fewest_in_sync() == len(NODES) - 1)
        self.send("app", "orders", 100)
        assert self.count("support", "orders") == 400
        self.samsa("topic", "create", "later", "--partitions", "2", "--replicas", "2", "-c", "app", "--yes")
        self.cluster.start_broker(0)
        wait("the broker to catch up", lambda: self.fewest_in_sync() == len(NODES))
        self.samsa("connection", "test", "app")

    def pods_that_are_not_ready_are_named(self) -> None:
        self.server.set_status("pod", pod_of(1), pod_status(False, "Pending"))
        self.fails(["connection", "test", "app"], f"The pod {pod_of(1)} is not running", "describe pod")
        for node in NODES:
            self.server.set_status("pod", pod_of(node), pod_status(False))
        self.fails(["topic", "list", "-c", "app"], "is ready", "get pods")
        for node in NODES:
            self.server.set_status("pod", pod_of(node), pod_status(True))

    def grant(self, name: str, group: str, resources: list[str], verbs: list[str]) -> None:
        authorization = "rbac.authorization.k8s.io"
        self.server.create(
            resource("Role", name, {}, rules=[{"apiGroups": [group], "resources": resources, "verbs": verbs}]),
            resource("RoleBinding", name, {}, roleRef={"apiGroup": authorization, "kind": "Role", "name": name},
                     subjects=[{"apiGroup": authorization, "kind": "User", "name": "restricted"}]))

    def a_restricted_role_is_told_what_it_lacks(self) -> None:
        context = ["--context", "restricted"]
        self.fails(["kubernetes", "list", *context], "Name the namespace", "“list” on kafkas")
        self.grant("kafkas", "kafka.strimzi.io", ["kafkas", "kafkausers"], ["list"])
        listed = self.json("kubernetes", "list", *context)
        assert [each["name"] for each in listed["clusters"]] == ["my-cluster"]
        assert listed["certainty"]["clusters"]["certainty"] == "at-least" and "partial" in listed["notes"][0], listed
        self.fails(["kubernetes", "connect", "my-cluster", "--user", "app", "--yes", *context],
                   "secret app-login", "“get” on secrets")
        self.grant("secrets", "", ["secrets"], ["get"])
        self.connect("restricted", "--user", "app", *context)
        self.fails(["topic", "list", "-c", "restricted"], "“list” on pods")
        self.grant("pods", "", ["pods"], ["get", "list"])
        self.fails(["topic", "list", "-c", "restricted"], "“create” on pods/portforward")
        self.fails(["connection", "test", "restricted"], "The port-forward failed", "pods/portforward")
        self.grant("forwards", "", ["pods/portforward"], ["create"])
        assert self.count("restricted", "slow") == 600

    def logins_that_fail_say_what_to_do(self) -> None:
        def plugin(script: str, mode: str = "IfAvailable") -> dict[str, Any]:
            return {"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": "sh", "args": ["-c", script],
                             "interactiveMode": mode}}

        def over(context: str) -> list[str]:
            path = self.server.folder / f"{context}.properties"
            path.write_text(f"bootstrap.servers=my-cluster-kafka-bootstrap:9092\n"
                            f"samsa.proxy=kubernetes://{context}/kafka\n")
            return ["topic", "list", "-F", str(path)]

        logins = {"expired": {"token": "no-longer-valid"}, "prompts": plugin("read code && echo $code"),
                  "needs-terminal": plugin("true", "Always"), "no-login": {}}
        for name, login in logins.items():
            self.server.add_context(name, login)
            self.fails(["kubernetes", "list", "--context", name], "Log in again")
            self.fails(over(name), "Log in again")
        self.server.add_context("waits", plugin("exec sleep 617"))
        self.fails(over("waits"), "may be waiting for you")
        wait("the plug-in to end with Samsa", lambda: not self.running("617"))
        self.fails(over("absent"), "no context named absent")
        self.fails(["topic", "list", "-c", "app"], "kubectl was not found", env={"PATH": "/nonexistent"})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=("samsa", "apache"), default="samsa")
    parser.add_argument("--core", action="store_true", help="only discovery, the listeners and the kills")
    parser.add_argument("--port", type=int, default=0, help="the first of 25 free ports (default: any)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="samsa-kubernetes-") as folder:
        try:
            kubelet, server = build_kubelet(), ApiServer(Path(folder), options.port)
        except Unavailable as reason:
            print(f"SKIP Kubernetes, because {reason}")
            return
        with server:
            kafka_home = Path(os.environ["KAFKA_HOME"]).resolve() if options.engine == "apache" else None
            cluster = StrimziCluster(server, SAMSA, kafka_home, options.port + 5 if options.port else 0)
            cluster.start(kubelet)
            checks = Checks(server, cluster)
            parts = [checks.the_cluster_is_found, checks.every_listener_works,
                     checks.a_killed_port_forward_is_restarted, checks.a_killed_broker_is_passed_over]
            if not options.core:
                parts += [checks.a_service_is_reached_and_its_name_verified, checks.pods_that_are_not_ready_are_named,
                          checks.a_restricted_role_is_told_what_it_lacks, checks.logins_that_fail_say_what_to_do]
            failures = 0
            for part in parts:
                began = time.monotonic()
                try:
                    part()
                except AssertionError:
                    failures += 1
                    print(f"FAIL {part.__name__.replace('_', ' ')}\n{traceback.format_exc()}", flush=True)
                    continue
                print(f"PASS {part.__name__.replace('_', ' ')} ({time.monotonic() - began:.0f} s)", flush=True)
            raise SystemExit(1 if failures else 0)


if __name__ == "__main__":
    main()
