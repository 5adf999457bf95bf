"""A real Kubernetes API server on loopback, for checks to import. No operator and no container runs.

    with ApiServer(folder) as server:
        server.kubectl("-n", "kafka", "apply", "--dry-run=server", "-f", "-", stdin=text)
"""

import contextlib
import json
import os
import secrets
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Self

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import free_port

DOWNLOADS = Path(__file__).resolve().parents[4] / "build/compatibility"
# An EKS name with an "@" added, so that every check meets the characters that a context may have.
ADMIN_CONTEXT = "admin@arn:aws:eks:eu-west-1:000000000000:cluster/test"
USERS = ("admin", "restricted")
STRIMZI_KINDS = ("Kafka", "KafkaTopic", "KafkaUser", "KafkaConnect", "KafkaConnector")


class Unavailable(Exception):
    """This computer lacks something that the check needs. The check prints SKIP and the reason."""


def programs() -> Path:
    """The folder with kube-apiserver, etcd and kubectl. They are installed from conda-forge on first use."""
    prefix = DOWNLOADS / "kubernetes"
    if not all((prefix / "bin" / name).exists() for name in ("kube-apiserver", "etcd", "kubectl")):
        if not shutil.which("micromamba"):
            raise Unavailable("micromamba is not installed, so there is no Kubernetes API server")
        packages = ["kubernetes-server", "kubernetes-client", "etcd"]
        subprocess.run(["micromamba", "create", "-q", "-y", "-p", prefix, "-c", "conda-forge", *packages],
                       check=True, timeout=1200)
    return prefix / "bin"


def make_certificate(stem: Path, subject: str, names: str = "", issuer: Path | None = None) -> None:
    """Writes STEM.crt and STEM.key. Without an issuer's stem, the certificate is a CA that signs itself."""
    words = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2",
             "-subj", f"/CN={subject}", "-keyout", f"{stem}.key", "-out", f"{stem}.crt"]
    words += ["-addext", f"subjectAltName={names}"] if names else []
    if issuer:
        words += ["-CA", f"{issuer}.crt", "-CAkey", f"{issuer}.key", "-addext", "basicConstraints=CA:FALSE"]
    subprocess.run(words, check=True, capture_output=True, timeout=60)


def minimal_definition(kind: str) -> dict[str, Any]:
    """A resource definition that accepts any spec and status."""
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    version = {"name": "v1", "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}
    return {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": f"{plural}.kafka.strimzi.io"},
            "spec": {"group": "kafka.strimzi.io", "scope": "Namespaced", "versions": [version],
                     "names": {"kind": kind, "plural": plural}}}


class ApiServer:
    """It has the namespace "kafka" and Strimzi's kinds. Their definitions are Strimzi's own if the variable
    STRIMZI_CRDS names a folder with them. The context "restricted" is a user without any role."""

    def __init__(self, folder: Path, port: int = 0) -> None:
        """`port` is the first of three. The default is any that are free."""
        self.folder = folder / "kubernetes"
        self.programs = programs()
        self.ports = [port + index if port else free_port() for index in range(3)]
        self.identity = self.folder / "server"  # The stem of a certificate for 127.0.0.1.
        self.kubeconfig = self.folder / "kubeconfig"
        self.has_real_definitions = bool(os.environ.get("STRIMZI_CRDS"))
        self.env = os.environ | {"PATH": f"{self.folder / 'bin'}:{os.environ['PATH']}", "HOME": str(self.folder),
                                 "KUBECONFIG": str(self.kubeconfig)}
        self.cleanup = contextlib.ExitStack()

    def __enter__(self) -> Self:
        with contextlib.ExitStack() as on_failure:
            on_failure.push(self.cleanup)
            self._start()
            self._install_definitions()
            on_failure.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self.cleanup.close()

    def launch(self, name: str, words: list[Any]) -> subprocess.Popen[bytes]:
        """Starts a program that is killed with the server. Its output goes to NAME.log."""
        with open(self.folder / f"{name}.log", "ab") as log:
            process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self.env)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)
        return process

    def kubectl(self, *words: str, stdin: str = "", check: bool = True) -> subprocess.CompletedProcess[str]:
        done = subprocess.run([self.programs / "kubectl", *words], input=stdin, capture_output=True, text=True,
                              timeout=120, env=self.env)
        assert not check or done.returncode == 0, f"kubectl {' '.join(words)}: {done.stdout}{done.stderr}"
        return done

    def create(self, *objects: dict[str, Any]) -> None:
        """Creates the objects in the namespace "kafka", and gives them their status."""
        self.kubectl("-n", "kafka", "create", "-f", "-",
                     stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        for each in objects:
            if "status" in each and each["kind"] != "Node":
                self.set_status(each["kind"], each["metadata"]["name"], each["status"])

    def set_status(self, kind: str, name: str, status: dict[str, Any]) -> None:
        self.kubectl("-n", "kafka", "patch", kind, name, "--subresource=status", "--type=merge",
                     "-p", json.dumps({"status": status}))

    def add_context(self, name: str, user: dict[str, Any]) -> None:
        """`user` is a login as a kubeconfig has it."""
        config = json.loads(self.kubeconfig.read_text())
        config["users"].append({"name": name, "user": user})
        config["contexts"].append({"name": name, "context": {"cluster": "test", "user": name, "namespace": "kafka"}})
        self.kubeconfig.write_text(json.dumps(config))

    def _start(self) -> None:
        (self.folder / "bin").mkdir(parents=True)
        (self.folder / "bin/kubectl").symlink_to(self.programs / "kubectl")
        make_certificate(self.identity, "api", "IP:127.0.0.1")
        certificate, key = f"{self.identity}.crt", f"{self.identity}.key"
        tokens = {user: secrets.token_hex(16) for user in USERS}
        (self.folder / "tokens.csv").write_text(
            f"{tokens['admin']},admin,1,system:masters\n{tokens['restricted']},restricted,2\n")
        cluster = {"server": f"https://127.0.0.1:{self.ports[0]}", "certificate-authority": certificate}
        self.kubeconfig.write_text(json.dumps({"apiVersion": "v1", "kind": "Config", "current-context": ADMIN_CONTEXT,
                                               "clusters": [{"name": "test", "cluster": cluster}],
                                               "users": [], "contexts": []}))
        self.add_context(ADMIN_CONTEXT, {"token": tokens["admin"]})
        self.add_context("restricted", {"token": tokens["restricted"]})

        clients, peers = (f"http://127.0.0.1:{port}" for port in self.ports[1:])
        self.launch("etcd", [self.programs / "etcd", f"--data-dir={self.folder / 'etcd'}", "--unsafe-no-fsync",
                             f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}",
                             f"--listen-peer-urls={peers}", f"--initial-advertise-peer-urls={peers}",
                             f"--initial-cluster=default={peers}"])
        server = self.launch("api", [
            self.programs / "kube-apiserver", f"--etcd-servers={clients}", f"--secure-port={self.ports[0]}",
            "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
            f"--tls-cert-file={certificate}", f"--tls-private-key-file={key}", "--authorization-mode=RBAC",
            f"--token-auth-file={self.folder / 'tokens.csv'}", "--service-account-issuer=test",
            f"--service-account-key-file={certificate}", f"--service-account-signing-key-file={key}",
            "--disable-admission-plugins=ServiceAccount", "--service-cluster-ip-range=10.0.0.0/24"])
        deadline = time.monotonic() + 240
        while self.kubectl("get", "--raw=/readyz", check=False).returncode != 0:
            assert server.poll() is None and time.monotonic() < deadline, (self.folder / "api.log").read_text()[-3000:]
            time.sleep(1)

    def _install_definitions(self) -> None:
        self.kubectl("create", "namespace", "kafka")
        if self.has_real_definitions:
            for path in sorted(Path(os.environ["STRIMZI_CRDS"]).glob("*.yaml")):
                if "kind: CustomResourceDefinition" in path.read_text():
                    self.kubectl("create", "-f", str(path))
        present = self.kubectl("get", "crd", "-o", "jsonpath={.items[*].spec.names.kind}").stdout.split()
        if missing := [minimal_definition(kind) for kind in STRIMZI_KINDS if kind not in present]:
            self.create(*missing)
        self.kubectl("wait", "--for=condition=established", "crd", "--all", "--timeout=100s")
