"""Checks the stand-ins of the managed services with the providers' own clients. README.md says how to run it."""

import argparse
import contextlib
import json
import os
import select
import shutil
import socket
import socketserver
import ssl
import subprocess
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import samsa, wait

HERE = Path(__file__).resolve().parent
WORK = HERE.parents[3] / "build/compatibility/providers"
SAMSA = Path(os.environ["SAMSA"]).resolve()
CLIENTS = ["aiven-client==4.18.0", "botocore==1.45.15", "ovh==1.2.0"]
HEROKU_PLUGIN = "heroku-kafka@3.0.4"
USER_PASSWORD = "fake-user-password"


def install_clients() -> Path | None:
    """Returns the folder of Heroku's plugin, or None without npm."""
    packages = WORK / "-".join(CLIENTS)
    if not (packages / ".ready").exists():
        subprocess.run([sys.executable, "-m", "pip", "-q", "install", "--target", packages, *CLIENTS], check=True)
        (packages / ".ready").touch()
    sys.path.insert(0, str(packages))
    if not shutil.which("npm"):
        return None
    folder = WORK / HEROKU_PLUGIN
    if not (folder / ".ready").exists():
        folder.mkdir(exist_ok=True)
        subprocess.run(
            ["npm", "install", "--silent", "--ignore-scripts", "--prefix", folder, HEROKU_PLUGIN], check=True
        )
        (folder / ".ready").touch()
    return folder / "node_modules/heroku-kafka"


def isolate(home: Path) -> None:
    """Removes every real login, keychain and proxy from the environment."""
    kept = {name: os.environ[name] for name in ("PATH", "JAVA_HOME", "KAFKA_TIERED", "TMPDIR") if name in os.environ}
    (home / "vault-password").write_text("correct horse battery")
    os.environ.clear()
    os.environ.update(
        kept,
        HOME=str(home),
        SAMSA_HOME=str(home / "samsa"),
        SAMSA_VAULT_PASSWORD_FILE=str(home / "vault-password"),
        DBUS_SESSION_BUS_ADDRESS="disabled:",
        LC_ALL="C.UTF-8",
        AWS_EC2_METADATA_DISABLED="true",
    )


@contextlib.contextmanager
def stand_ins(*arguments: str) -> Iterator[Any]:
    command = [SAMSA.parent / "fake_providers", *arguments]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        assert server.stdout
        yield json.loads(server.stdout.readline())


@contextlib.contextmanager
def behind_tls(url: str, pem: Path) -> Iterator[str]:
    """Serves a stand-in over TLS, because Heroku's plugin insists on it. Yields host:port."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with (
                contextlib.suppress(OSError),
                context.wrap_socket(self.request, server_side=True) as outer,
                socket.create_connection(("127.0.0.1", urlsplit(url).port or 0)) as inner,
            ):
                while True:
                    source = select.select([outer, inner], [], [])[0][0]
                    if not (data := source.recv(1 << 16)):
                        return
                    (inner if source is outer else outer).sendall(data)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()


def fails(error: type[Exception], call: Callable[[], Any]) -> Any:
    try:
        call()
    except error as raised:
        return raised
    raise AssertionError(f"{error.__name__} was not raised")


def check_aiven(fakes: Any) -> None:
    from aiven.client import client

    api = client.AivenClient(base_url=fakes["aiven"]["url"])
    api.set_auth_token("wrong")
    assert fails(client.Error, api.get_projects).status == 403
    api.set_auth_token(fakes["token"])
    place = ("shop", "orders")
    assert [each["project_name"] for each in api.get_projects()] == ["shop", "test"]
    assert "orders" in [each["service_name"] for each in api.get_services("shop")]
    assert "avnadmin" in [each["username"] for each in api.get_service(*place)["users"]]
    assert api.get_project_ca("shop")["certificate"].startswith("-----BEGIN")

    def topics() -> list[str]:
        return [each["topic_name"] for each in api.list_service_topics(*place)]

    limits = {"min_insync_replicas": 1, "retention_bytes": -1, "retention_hours": None}
    api.create_service_topic(*place, "audit", partitions=2, replication=2, cleanup_policy="compact", **limits)
    wait("the topic", lambda: "audit" in topics())
    api.update_service_topic(*place, "audit", partitions=3, retention_ms=7_200_000, **limits)
    wait("the partitions", lambda: len(api.get_service_topic(*place, "audit")["partitions"]) == 3)
    assert api.get_service_topic(*place, "audit")["config"]["retention_ms"]["value"] == 7_200_000
    api.delete_service_topic(*place, "audit")
    wait("the deletion", lambda: "audit" not in topics())

    assert api.create_service_user(*place, "billing")["username"] == "billing"
    api.reset_service_user_password(*place, "billing", "a-new-password")
    rules = api.add_service_kafka_acl(*place, "read", "audit", "billing")["acl"]
    api.delete_service_kafka_acl(*place, next(each["id"] for each in rules if each["username"] == "billing"))
    api.service_kafka_native_acl_add(*place, "User:billing", "*", "audit", "Topic", "LITERAL", "Read", "ALLOW")
    (rule,) = api.service_kafka_native_acl_list(*place)["kafka_acl"]
    api.service_kafka_native_acl_delete(*place, rule["id"])
    assert api.service_kafka_native_acl_list(*place)["kafka_acl"] == []
    api.delete_service_user(*place, "billing")
    assert "billing" not in [each["username"] for each in api.get_service(*place)["users"]]


def check_ovh(fakes: Any) -> None:
    import ovh

    url = fakes["ovh"]["url"]
    ovh.client.ENDPOINTS["loopback"] = url
    ovh.client.OAUTH2_TOKEN_URLS["loopback"] = url.removesuffix("/1.0") + "/auth/oauth2/token"
    os.environ["OAUTHLIB_INSECURE_TRANSPORT"] = "1"

    def signed(key: str = fakes["key"], secret: str = fakes["secret"], consumer: str = fakes["consumerKey"]) -> Any:
        return ovh.Client("loopback", key, secret, consumer)

    fails(ovh.InvalidKey, lambda: signed(key="wrong").get("/cloud/project"))
    fails(ovh.BadParametersError, lambda: signed(secret="wrong").get("/cloud/project"))
    fails(ovh.InvalidCredential, lambda: signed(consumer="wrong").get("/cloud/project"))
    api = signed()
    service_account = ovh.Client("loopback", client_id=fakes["key"], client_secret=fakes["secret"])
    assert api.get("/cloud/project") == service_account.get("/cloud/project") != []

    cluster = f"/cloud/project/{fakes['ovh']['project']}/database/kafka/{fakes['ovh']['cluster']}"
    assert api.get(cluster)["status"] == "READY"
    retention = {"minInsyncReplicas": 1, "retentionHours": 24, "retentionBytes": -1}
    for kind, body in (
        ("topic", {"name": "audit", "partitions": 2, "replication": 2, **retention}),
        ("user", {"name": "billing"}),
        ("topicAcl", {"username": "avnadmin", "topic": "audit", "permission": "read"}),
    ):
        created = api.post(f"{cluster}/{kind}", **body)["id"]
        wait(kind, lambda kind=kind, created=created: created in api.get(f"{cluster}/{kind}"))
        if kind == "topic":
            api.put(f"{cluster}/topic/{created}", partitions=3)
            assert api.get(f"{cluster}/topic/{created}")["partitions"] == 3
        if kind == "user":
            assert api.post(f"{cluster}/user/{created}/credentials/reset")["password"]
        api.delete(f"{cluster}/{kind}/{created}")
        wait("the deletion", lambda kind=kind, created=created: created not in api.get(f"{cluster}/{kind}"))
    fails(ovh.ResourceNotFoundError, lambda: api.get(f"{cluster}/topic/missing"))


def check_msk(fakes: Any) -> None:
    import botocore.exceptions
    import botocore.session

    def client(secret: str) -> Any:
        return botocore.session.Session().create_client(
            "kafka",
            "eu-west-1",
            endpoint_url=fakes["msk"]["url"],
            aws_access_key_id=fakes["key"],
            aws_secret_access_key=secret,
            aws_session_token="session",
        )

    fails(botocore.exceptions.ClientError, client("wrong").list_clusters_v2)
    api = client(fakes["secret"])
    # botocore drops every member that its model does not have.
    orders, staging = api.get_paginator("list_clusters_v2").paginate().build_full_result()["ClusterInfoList"]
    assert (orders["ClusterName"], orders["State"], staging["ClusterType"]) == ("orders", "ACTIVE", "SERVERLESS")
    assert orders["Provisioned"]["CurrentBrokerSoftwareInfo"]["KafkaVersion"]
    assert orders["Provisioned"]["BrokerNodeGroupInfo"]["InstanceType"]
    servers = api.get_bootstrap_brokers(ClusterArn=orders["ClusterArn"])
    assert len([name for name in servers if name.startswith("BootstrapBrokerString")]) == 5


def check_heroku(fakes: Any, plugin: Path, shared: bool) -> None:
    pem = Path.home() / "loopback.pem"
    pem.write_text(fakes["certificate"] + fakes["privateKey"])
    url = fakes["sharedHerokuUrl"] if shared else fakes["heroku"]["url"]
    with behind_tls(url, pem) as host:
        environment = os.environ | {
            "HEROKU_HOST": f"https://{host}",
            "HEROKU_DATA_HOST": host,
            "HEROKU_PARTICLEBOARD_URL": f"https://{host}",
            "HEROKU_API_KEY": fakes["token"],
            "NODE_EXTRA_CA_CERTS": str(pem),
            "DISABLE_TELEMETRY": "true",
        }

        def heroku(line: str, succeeds: bool = True) -> str:
            command = ["node", HERE / "heroku.mjs", plugin, *line.split(), "--app", "shop"]
            ended = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120, input="")
            assert (ended.returncode == 0) == succeeds, f"{line}\n{ended.stdout}{ended.stderr}"
            assert not succeeds or ("undefined" not in ended.stdout and "NaN" not in ended.stdout), ended.stdout
            return ended.stdout + ended.stderr

        if shared:
            assert "river-123." in heroku("topics/create audit")
            heroku("consumer-groups/create billing")
            assert "billing" in heroku("consumer-groups/index")
            heroku("consumer-groups/destroy billing --confirm shop")
            assert "billing" not in heroku("consumer-groups/index")
            return
        heroku("topics/create audit --partitions 2 --replication-factor 3 --retention-time 2d")
        heroku("topics/compaction audit enable KAFKA_URL")
        assert "Compaction is enabled" in heroku("topics/info audit")
        assert "audit" in heroku("topics/index")
        heroku("topics/destroy audit --confirm shop")
        assert "not found" in heroku("topics/info audit", succeeds=False)
        assert "standard-0" in heroku("info")


def ask(line: str, **variables: str) -> Any:
    """Every command also proves that it prints no secret."""
    return json.loads(samsa(*line.split(), "--json", env=variables, secrets=("fake-", "PRIVATE KEY")))


def check_commands(engine: list[str]) -> None:
    cluster = ask(" ".join(["cluster up secure --secure --brokers 1", *engine]))
    try:
        password = Path.home() / "password"
        password.write_text(USER_PASSWORD)
        ask(f"user set avnadmin --mechanism SCRAM-SHA-256 --password-file {password} -c secure --yes")
        authority = next(Path(cluster["dataDirectory"]).rglob("ca.pem"))
        with stand_ins(cluster["bootstrapServers"], str(authority)) as fakes:
            connect_to_each(fakes, password)
    finally:
        subprocess.run([SAMSA, "cluster", "down", "secure"], capture_output=True, timeout=120)


def connect_to_each(fakes: Any, password: Path) -> None:
    token, key, secret = fakes["token"], fakes["key"], fakes["secret"]
    for provider, options, variables in (
        ("heroku", "", {"HEROKU_API_KEY": token}),
        ("aiven", "--login sasl", {"AIVEN_AUTH_TOKEN": token}),
        (
            "ovh",
            f"--login sasl --password-file {password}",
            {"OVH_APPLICATION_KEY": key, "OVH_APPLICATION_SECRET": secret, "OVH_CONSUMER_KEY": fakes["consumerKey"]},
        ),
        ("confluent", "--login new-key", {"CONFLUENT_CLOUD_API_KEY": key, "CONFLUENT_CLOUD_API_SECRET": secret}),
        ("msk", "", {"AWS_REGION": "eu-west-1", "AWS_ACCESS_KEY_ID": key, "AWS_SECRET_ACCESS_KEY": secret}),
    ):
        address = f"--api-url {fakes[provider]['url']}"
        listed = ask(f"provider clusters {provider} {address}", **variables)
        assert [each["name"] for each in listed["clusters"]] == ["orders", "staging"], listed
        ask(f"provider connect {provider} orders --name {provider} {address} {options} --yes", **variables)
        if "sasl" in options:  # The CA and the login that the stand-in handed out must open the real cluster.
            assert len(ask(f"broker list -c {provider}")["brokers"]) == 1
            assert ask(f"provider clusters {provider} --like {provider}") == listed
    ask("audit list")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--port", help="the first port of the cluster")
    options = parser.parse_args()
    engine = ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]] if options.engine == "apache" else []
    plugin = install_clients()
    with tempfile.TemporaryDirectory(prefix="samsa-providers-") as home:
        isolate(Path(home))
        with stand_ins() as fakes:
            for check in (check_aiven, check_ovh, check_msk):
                check(fakes)
                print("PASS", check.__name__, flush=True)
            if plugin:
                check_heroku(fakes, plugin, shared=False)
                check_heroku(fakes, plugin, shared=True)
            print("PASS check_heroku" if plugin else "SKIP Heroku's plugin needs npm", flush=True)
        check_commands(engine + (["--port", options.port] if options.port else []))
        print("PASS check_commands")


if __name__ == "__main__":
    main()
