"""Checks on a secure local cluster that Java's TLS lines cost no command, and that refusals are reported exactly."""

import json
import os
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.rig import attempt, check, run, samsa

if "LIBRDKAFKA_CONFIG" not in os.environ:
    with tempfile.TemporaryDirectory() as home:
        print(samsa("cluster", "run", "--brokers", 2, "--secure", "--", sys.executable, __file__, home,
                    env={"SAMSA_HOME": home, "XDG_CONFIG_HOME": home, "XDG_DATA_HOME": home}), end="")
    sys.exit()

FOLDER = Path(sys.argv[1])


def login(name, *lines):
    """Returns the options that connect with the administrator's settings, followed by these lines."""
    (FOLDER / name).write_text("\n".join([Path(os.environ["LIBRDKAFKA_CONFIG"]).read_text(), *lines]))
    return ["-b", os.environ["BOOTSTRAP_SERVERS"], "-F", FOLDER / name]


def failure(command, options):
    ended = attempt(os.environ["SAMSA"], *command.split(), *options, "--yes", "--json")
    assert ended.returncode != 0, f"{command} succeeded"
    return json.loads(ended.stdout), ended.stderr


admin = login("admin", "ssl.cipher.suites=TLS_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
              "ssl.enabled.protocols=TLSv1.2,TLSv1.3", "ssl.curves.list=X25519:P-256")
(FOLDER / "password").write_text("weak-password")
(FOLDER / "lines.jsonl").write_text('{"value": "one"}\n')
for command in ["topic create orders --partitions 2 --replicas 1", "topic create payments --replicas 1",
                "topic create empty --partitions 2 --replicas 1", f"import {FOLDER}/lines.jsonl --topic orders",
                "group reset shop --topic orders,payments --to-latest",
                f"user set weak --password-file {FOLDER}/password",
                "acl add weak --topic orders,payments,empty --group shop --on-cluster --operation Describe",
                "acl add weak --topic orders,payments,empty --on-cluster --operation DescribeConfigs",
                f"backup create {FOLDER}/backup --topic orders"]:
    samsa(*command.split(), *admin, "--yes")
for command in ["acl list", "user list", "quota list", "broker disks", "broker quorum", "transaction list",
                "partition moves"]:
    run(os.environ["SAMSA"], *command.split(), *admin)
print("ok   Java's cipher suites cost no command")

weak = login("weak", "sasl.username=weak", "sasl.password=weak-password")
for command in ["acl add eve --topic orders,payments --operation Read", "acl remove weak --all",
                "user delete weak --allow lockout",
                "topic delete orders,payments", "topic set orders,payments retention.ms=1000000",
                "group reset shop --set orders:0=0 --set payments=none", "partition set-replicas orders --replicas 2",
                "partition set-replicas orders --replicas 2 --throttle 1MB/s",
                f"backup restore {FOLDER}/backup --rename orders=restored",
                f"backup restore {FOLDER}/backup --rename orders=empty"]:
    answer, errors = failure(command, weak)
    check(f"{command} is refused, and not maybe applied", "maybeApplied" not in answer and "uthoriz" in errors + str(answer),
          errors)

samsa("acl", "add", "weak", "--topic", "orders", "--group", "shop", "--operation", "Read", *admin, "--yes")
answer, errors = failure("group reset shop --set orders=none --set payments:0=5", weak)
check("a refused first step changes nothing", "maybeApplied" not in answer, errors)
answer, errors = failure("group reset shop --set orders:0=7 --set payments:0=5", weak)
check("a reset that is refused in one of two topics is maybe applied", answer.get("maybeApplied") is True, errors)

samsa("acl", "add", "weak", "--topic", "made", "--operation", "Create", *admin, "--yes")
samsa("acl", "add", "weak", "--topic", "made", "--operation", "Describe", *admin, "--yes")
answer, errors = failure(f"backup restore {FOLDER}/backup --rename orders=made", weak)
check("a restore that has created its topic is maybe applied", answer.get("maybeApplied") is True, errors)

samsa("user", "set", "narrow", "--password-file", FOLDER / "password", *admin, "--yes")
samsa("group", "reset", "idle", "--topic", "orders", "--to-latest", *admin, "--yes")
samsa("acl", "add", "narrow", "--topic", "orders", "--group", "idle", "--operation", "Read", *admin, "--yes")
narrow = login("narrow", "sasl.username=narrow", "sasl.password=weak-password")
answer = json.loads(samsa("group", "describe", "idle", *narrow, "--json"))
check("a lag that only rights may hide is no failure", answer["group"]["lag"]["certainty"] != "exact", answer)
