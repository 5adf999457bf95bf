#!/usr/bin/env python3
"""Has OpenTofu and a real Kubernetes API server judge the exports and the guard. README.md says how to run it."""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "kubernetes"))

from api_server import ADMIN_CONTEXT, DOWNLOADS, ApiServer, Unavailable  # noqa: E402

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import samsa

SAMSA = Path(os.environ["SAMSA"]).resolve()
GOLDEN = Path(__file__).resolve().parents[3] / "models/state/golden"
PROVIDERS = ("kafka", "confluent", "aiven", "ovh")
ODD_NAME = 'a $${b} %{c} "d" \\ # é 订单'
STATE = {
    "topics": {
        "orders": {"partitions": 2, "config": {"retention.ms": "7d", "max.compaction.lag.ms": "9223372036854775807"}},
        "Orders_V1": {"partitions": 1, "config": {"cleanup.policy": "compact"}},
        "no": {"partitions": 1},
        "1e3": {"partitions": 1},
        "X" * 249: {"partitions": 1},
    },
    "acls": [
        {"principal": "User:alice", "resource": "group", "name": ODD_NAME, "operations": ["Read"]},
        {"principal": "User:CN=web", "resource": "topic", "name": "o", "pattern": "prefixed", "operations": ["Write"]},
        {"principal": "User:*", "resource": "topic", "name": "no", "operations": ["Describe"]},
    ],
    "quotas": [{"user": "alice", "limits": {"producer_byte_rate": 1024, "controller_mutation_rate": 0.5}}],
    "schemas": {"subjects": {"money": {"versions": [{"schema": '{"type": "fixed", "name": "Money", "size": 8}'}]}}},
}


def find_tofu() -> Path:
    prefix = DOWNLOADS / "opentofu"
    if not (prefix / "bin/tofu").exists():
        if not shutil.which("micromamba"):
            raise Unavailable("micromamba is not installed, so there is no OpenTofu")
        subprocess.run(["micromamba", "create", "-q", "-y", "-p", prefix, "-c", "conda-forge", "opentofu"],
                       check=True, timeout=1200)
    return prefix / "bin/tofu"


def check_terraform(program: Path, home: Path) -> None:
    (home / "tofurc").touch()
    environment = os.environ | {"HOME": str(home), "TF_CLI_CONFIG_FILE": str(home / "tofurc")}

    def tofu(folder: Path, *words: str, text: str = "") -> str:
        ended = subprocess.run([program, *words], cwd=folder, env=environment, input=text, capture_output=True,
                               text=True, timeout=120, check=False)
        assert ended.returncode == 0, f"tofu {' '.join(words)} in {folder.name}\n{ended.stdout}{ended.stderr}"
        return ended.stdout

    texts = {f"golden-{provider}": (GOLDEN / f"{provider}.tf").read_text() for provider in PROVIDERS}
    for provider in PROVIDERS:
        texts[provider] = samsa("state", "export", "--format", "terraform", "--provider", provider, "-c", "dev")
    for name, text in texts.items():
        folder = home / name
        folder.mkdir()
        (folder / "main.tf").write_text(text)
        tofu(folder, "fmt", "-check", "-diff")
        # This loads the module without its provider, and so finds duplicate names and bad import blocks.
        assert "provider[" in tofu(folder, "providers")
        print(f"ok   OpenTofu accepts {name}")
    literal = next(line for line in texts["kafka"].splitlines() if "resource_name" in line and "订单" in line)
    size = tofu(home, "console", text=f"length({literal.split(' = ', 1)[1]})\n")
    assert int(size) == len(ODD_NAME), literal
    print("ok   OpenTofu reads an escaped name back")


def spec_of(server: ApiServer, kind: str, name: str) -> Any:
    return json.loads(server.kubectl("-n", "kafka", "get", kind, name, "-o", "json").stdout)["spec"]


def check_strimzi(server: ApiServer) -> None:
    exported = samsa("state", "export", "--format", "strimzi", "--strimzi-cluster", "main", "-c", "dev")
    for text in ((GOLDEN / "strimzi.yaml").read_text(), exported):
        accepted = server.kubectl("-n", "kafka", "apply", "--dry-run=server", "-f", "-", stdin=text).stdout
        assert len(accepted.splitlines()) == text.count("\nkind: "), accepted
    server.kubectl("-n", "kafka", "create", "-f", "-", stdin=exported)
    topics = json.loads(server.kubectl("-n", "kafka", "get", "kafkatopics", "-o", "json").stdout)["items"]
    assert {each["spec"].get("topicName", each["metadata"]["name"]) for each in topics} == set(STATE["topics"])
    assert spec_of(server, "kafkatopic", "orders")["config"]["max.compaction.lag.ms"] == "9223372036854775807"
    acls = spec_of(server, "kafkauser", "alice")["authorization"]["acls"]
    assert ODD_NAME in [acl["resource"].get("name") for acl in acls]
    print(f"ok   the API server accepts the export, by {'Strimzi' if server.has_real_definitions else 'minimal'} rules")


def write_settings(name: str, context: str) -> None:
    variables = dict(line.split("=", 1) for line in samsa("cluster", "env", "dev").splitlines())
    settings = Path(variables["LIBRDKAFKA_CONFIG"]).read_text()
    settings += f"\nbootstrap.servers={variables['BOOTSTRAP_SERVERS']}"
    settings += f"\nkubernetes.context={context}\nkubernetes.namespace=kafka\nkubernetes.cluster=main\n"
    Path(os.environ["SAMSA_HOME"], f"{name}.properties").write_text(settings)


def plan(*words: str, settings: str = "admin", text: str = "") -> Any:
    file = str(Path(os.environ["SAMSA_HOME"], f"{settings}.properties"))
    return json.loads(samsa(*words, "-F", file, "--json", "--plan", stdin=text))["plan"]


def follow_advice(*words: str, text: str = "") -> None:
    """Runs the kubectl command of the plan. The same change must then have nothing left to warn of."""
    advised = plan(*words, stdin=text)
    assert advised["kafkaCommand"].startswith("kubectl ") and "Operator" in advised["warnings"][0], advised
    subprocess.run(["bash", "-ec", advised["kafkaCommand"]], check=True, timeout=120, capture_output=True)
    again = plan(*words, stdin=text)
    assert not [each for each in again["warnings"] if "Strimzi" in each], again
    print(f"ok   the guard's resource settles: {' '.join(words)}")


def check_guard(server: ApiServer) -> None:
    listener = {"name": "plain", "port": 9092, "type": "internal", "tls": False}
    server.create({"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "metadata": {"name": "main"},
                   "spec": {"kafka": {"listeners": [listener]},
                            "entityOperator": {"topicOperator": {}, "userOperator": {}}}})
    write_settings("admin", ADMIN_CONTEXT)
    write_settings("restricted", "restricted")
    # The resources were made with `kubectl create`, so `kubectl apply` could not remove this setting.
    follow_advice("topic", "unset", "orders", "retention.ms")
    assert list(spec_of(server, "kafkatopic", "orders")["config"]) == ["max.compaction.lag.ms"]
    follow_advice("state", "apply", "-", text="topics: {Orders_V1: {partitions: 4, config: {segment.ms: 1h}}}")
    follow_advice("acl", "add", "carol", "--topic", "orders", "--operation", "Read")
    follow_advice("quota", "set", "consumer_byte_rate=1MB/s", "--user", "alice")
    follow_advice("quota", "set", "consumer_byte_rate=1MB/s", "--default-user")
    follow_advice("broker", "set", "all", "log.cleaner.threads=2")
    assert spec_of(server, "kafka", "main")["kafka"]["listeners"] == [listener]
    follow_advice("topic", "delete", "no")
    assert "could not check" in plan("topic", "delete", "orders", settings="restricted")["warnings"][0]

    file = str(Path(os.environ["SAMSA_HOME"], "admin.properties"))
    applied = json.loads(samsa("topic", "set", "orders", "retention.ms=1d", "-F", file, "--json", "--yes"))
    shown = samsa("undo", str(applied["auditId"]), "-F", file, "--plan")
    assert "Topic Operator will revert" in shown and "\nkind: KafkaTopic\n" in shown, shown
    print("ok   a forbidden read and an undo are reported")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--port", type=int, default=0, help="the first of 30 ports; the default is any that are free")
    arguments = parser.parse_args()
    shape = ["--brokers", "1", "--secure", "--registry", *(["--port", str(arguments.port)] if arguments.port else [])]
    if arguments.engine == "apache":
        shape += ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]]
    with tempfile.TemporaryDirectory(prefix="samsa-exports-") as home:
        tofu = find_tofu()
        server = ApiServer(Path(home), arguments.port and arguments.port + 25)
        os.environ.update(server.env | {"SAMSA_HOME": home})
        try:
            samsa("cluster", "up", "dev", *shape)
            samsa("state", "apply", "-", "-c", "dev", "--yes", stdin=json.dumps(STATE, ensure_ascii=False))
            check_terraform(tofu, Path(home))
            with server:
                check_strimzi(server)
                check_guard(server)
        finally:
            samsa("cluster", "down", "--all", "--delete")


if __name__ == "__main__":
    try:
        main()
    except Unavailable as reason:
        print(f"SKIP {reason}")
