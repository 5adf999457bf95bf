"""Verifies and restores the backups of a released version, and adds a point to them."""

import json
import os
import re
import subprocess
import unicodedata
from pathlib import Path

from commands import ask, expect, fields, messages, samsa
from profile_folder import free_ports

RELEASE = "0b879056"
STORED_PORT = 22000
PASSPHRASE = "nächtliche Kopie"  # The release was given its decomposed form.


def contents(cluster: str, topic: str) -> list[str]:
    found = messages(cluster, topic, "--committed")
    found.sort(key=lambda message: (message["partition"], message["offset"]))
    return [json.dumps([each[name] for name in ("partition", "timestamp", "key", "value", "headers")]) for each in found]


def check_restore(place: list[object], name: str, count: int) -> None:
    samsa("backup", "verify", *place)
    samsa("backup", "restore", *place, "-t", "orders", "--rename", f"orders={name}", "-c", "old", "--yes")
    assert len(contents("old", "orders")) == count
    expect(f"the messages of {name}", lambda: contents("old", name), contents("old", "orders"))
    positions = fields(ask("group describe billing", "old")["partitions"], "topic", "committed")
    assert [offset for topic, offset in positions if topic == name] == [2, 4], positions


def check_backups(folder: Path) -> None:
    archive = Path(__file__).resolve().parent / f"{RELEASE}-backups.tar.xz"
    subprocess.run(["tar", "-xJf", archive, "--no-same-owner", "-C", folder], check=True)
    (folder / "passphrase").write_text(unicodedata.normalize("NFC", PASSPHRASE), encoding="utf-8")
    places: dict[str, list[object]] = {
        "plain": [folder / "plain"],
        "encrypted": [folder / "encrypted", "--passphrase-file", folder / "passphrase"],
    }
    os.environ["SAMSA_HOME"] = str(folder / "profile")
    port, description = free_ports(), folder / "profile/clusters/old/cluster.json"
    description.write_text(re.sub(r"\b220\d\d\b", lambda old: str(int(old[0]) - STORED_PORT + port), description.read_text()))
    try:
        samsa("cluster", "up", "old")
        for name, place in places.items():
            check_restore(place, name, 12)
        samsa("cluster", "up", "opened", "--from-backup", *places["encrypted"])
        prices = fields(messages("opened", "prices", "--decode"), "key", "decodedValue")
        assert prices == [("milk", {"cents": 34}), ("tea", {"cents": 35})], prices

        (folder / "plain/samsa-backup.json").unlink()
        samsa("topic", "send", "orders", "order 13", "-c", "old", "--yes")
        for name, place in places.items():
            samsa("backup", "create", *place, "-t", "orders", "-c", "old", "--yes")
            (folder / name / "samsa-backup.json").unlink()
            points = json.loads(samsa("backup", "list", *place, "--json"))["points"]
            assert [point["messages"] for point in points] == [11, 14, 13], points
            check_restore(place, f"{name}-later", 13)
    finally:
        samsa("cluster", "down", "--all", "--delete")
