"""Checks the cluster `lab`, which holds what format 3 has added."""

import json
from pathlib import Path

from commands import ask, drift, expect, fields, messages, samsa

JOBS = [f"job-{number}" for number in range(10)]
DELIVERIES = [
    (0, 4, "acknowledged"),
    (4, 1, "unacknowledged"),
    (5, 1, "archived"),
    (6, 1, "acknowledged"),
    (7, 3, "unacknowledged"),
]


def values(cluster: str, topic: str) -> list[str]:
    return [message["value"] for message in messages(cluster, topic, "--committed")]


def check_queue(cluster: str) -> None:
    def deliveries() -> object:
        return fields(ask("group deliveries workers", cluster)["deliveries"], "first", "messages", "state")

    expect(f"the share group in {cluster}", deliveries, DELIVERIES)
    settings = fields(ask("group settings workers", cluster)["settings"], "name", "value")
    assert ("share.record.lock.duration.ms", "45000") in settings, settings


def check_masks(recorded: Path) -> None:
    """A pseudonym stays the same, also in the rest of a copy that the release began."""
    masked = values("lab", "customers")
    assert masked[0] == json.loads((recorded / "masked").read_text())["value"], masked[0]
    copy = ["-t", "customers", "--to-topic", "customers-copy", "--where", "value.id > 10", "--mask", "value.email"]
    samsa("replay", "-c", "lab", *copy, "--rate", 1000, "-y")
    emails = [json.loads(value)["email"] for value in masked[10:]]
    expect("the masked copy", lambda: [json.loads(value)["email"] for value in values("lab", "customers-copy")], emails)


def check_snapshot() -> None:
    samsa("cluster", "fork", "lab@seeded", "fork")
    samsa("cluster", "rewind", "lab", "seeded", "-y")
    for cluster in ("fork", "lab"):
        expect(f"the snapshot in {cluster}", lambda cluster=cluster: values(cluster, "jobs"), JOBS)
        check_queue(cluster)


def check_lab(recorded: Path) -> None:
    expect("the exported state", lambda: drift(recorded / "lab.yaml", "lab"), [])
    check_queue("lab")
    check_masks(recorded)
    rules = fields(ask("alert list", "lab")["rules"], "alert", "group", "threshold", "unit", "for")
    assert ("lag", "work*", 300, "seconds", 120_000) in rules, rules
    samsa("send", "--template", "nightly", "-c", "lab", "-y")
    expect("jobs", lambda: values("lab", "jobs"), [*JOBS, "after-the-snapshot", "job from a draft", "job from a template"])
    samsa("cluster", "chaos", "lab", recorded / "checkout.faults", "-y")
    assert fields(ask("cluster faults lab")["faults"], "title") == [("Lose Produce responses",)]
    samsa("cluster", "heal", "lab", "-y")
    check_snapshot()
