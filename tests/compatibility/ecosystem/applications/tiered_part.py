"""Samsa shows which offsets of a tiered topic are remote, and warns before it reads them."""
import json
import tempfile

from confluent_kafka.admin import AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource
from rig import cluster, equal, jars, wait

MESSAGES = 3000


def check(dev):
    dev.create("archive", "--set", "remote.storage.enable=true", "--set", "local.retention.ms=1s",
               "--set", "segment.bytes=1MiB")
    dev.create("plain")
    dev.send("archive", [(None, f"{number:04} {'x' * 1000}") for number in range(MESSAGES)])
    dev.send("plain", [(None, "0000")])
    wait("old segments are remote", lambda: dev.json("topic", "describe", "archive")["tiers"][0]["firstLocalOffset"])
    tier, = dev.json("topic", "describe", "archive")["tiers"]
    equal("the remote offsets", tier["remoteOnly"], tier["firstLocalOffset"])
    assert tier["lastUploadedOffset"] >= tier["firstLocalOffset"] - 1, tier
    assert "Local size" in dev.run("topic", "describe", "archive", "-c", "dev").stdout
    assert "tiers" not in dev.json("topic", "describe", "plain")

    held = json.loads(dev.run("topic", "search", "archive", "--text", "0000 ", "-c", "dev", "--json", code=3).stdout)
    equal("the matches without --remote", held["messages"], [])
    assert "--remote" in held["certainty"]["messages"]["reason"], held
    found = dev.json("topic", "search", "archive", "--text", "0000 ", "--remote")
    equal("the matches with --remote", len(found["messages"]), 1)
    counted = dev.run("search", "--topic", "archive", "--text", "x", "--count", "-c", "dev")
    equal("all matches", int(counted.stdout), MESSAGES)
    assert "remote storage" in counted.stderr, counted.stderr
    local = dev.run("search", "--topic", "archive", "--text", "x", "--count", "--local-only", "-c", "dev")
    assert int(local.stdout) < MESSAGES, local.stdout
    plain = dev.run("search", "--topic", "plain", "--text", "0", "--count", "-c", "dev")
    assert "remote storage" not in plain.stderr

    def plan(*settings):
        return dev.json("topic", "set", "archive", *settings, "--plan")["plan"]

    # Plans refuse what Kafka refuses.
    admin = AdminClient({"bootstrap.servers": dev.servers})
    for name, value in (("remote.storage.enable", "false"), ("cleanup.policy", "compact"),
                        ("remote.log.copy.disable", "true"), ("local.retention.ms", "2592000000")):
        assert dev.run("topic", "set", "archive", f"{name}={value}", "--plan", "-c", "dev", code=None).returncode != 0, name
        topic = ConfigResource("topic", "archive",
                               incremental_configs=[ConfigEntry(name, value, incremental_operation=AlterConfigOpType.SET)])
        assert admin.incremental_alter_configs([topic])[topic].exception(), name
    off = plan("remote.storage.enable=false", "remote.log.delete.on.disable=true")
    assert any("remote storage" in each for each in off["losses"]), off


def run(engine):
    if engine != "apache":
        print("tiered: our engine has no tiered storage, so this part runs only on Apache Kafka")
        return
    jar, = jars("tiered").glob("*.jar")
    with tempfile.TemporaryDirectory(prefix="samsa-remote-") as remote:
        settings = {"remote.log.storage.system.enable": "true",
                    "remote.log.storage.manager.class.name":
                        "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                    "remote.log.storage.manager.class.path": jar,
                    "remote.log.metadata.manager.listener.name": "PLAINTEXT",
                    "rlmm.config.remote.log.metadata.topic.replication.factor": 1,
                    "rlmm.config.remote.log.metadata.topic.num.partitions": 1,
                    "rlmm.config.remote.log.metadata.topic.min.isr": 1,
                    "rsm.config.dir": remote,
                    "log.retention.check.interval.ms": 1000,
                    "log.initial.task.delay.ms": 1000,
                    "remote.log.manager.task.interval.ms": 1000}
        options = [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]
        with cluster(engine, *options) as dev:
            check(dev)
