"""Checks the cluster `depot`, which holds what format 4 has added: a backup's notes, a restore and kept copies."""

from pathlib import Path

from commands import ask, expect, fields, samsa
from lab_cluster import values


def numbered(topic: str, *numbers: int) -> list[str]:
    return [f"{topic}-{number}" for number in numbers]


def check_backup(place: Path) -> None:
    places = fields(ask("backup status", "depot")["places"], "place", "topics", "state", "verdict")
    assert places == [(str(place), ["invoices"], "complete", "whole")], places
    rules = fields(ask("alert list", "depot")["rules"], "alert", "threshold")
    assert rules == [("backup", 48)], rules
    # The release has restored ten messages from the first point. Only its journal tells that they are the same.
    samsa("backup", "restore", place, "--rename", "invoices=invoices-restored", "--append", "-c", "depot", "--yes")
    expect("the continued restore", lambda: values("depot", "invoices-restored"), numbered("invoices", *range(1, 13)))


def check_copies() -> None:
    copies = fields(ask("backup copies")["copies"], "topics", "messages")
    # An earlier check has changed `orders`, and that has kept a copy too.
    assert sorted(topics for topics, _ in copies) == [["drafts"], ["events"], ["orders"]], copies
    assert [each for each in copies if each[0] != ["orders"]] == [(["drafts"], 10), (["events"], 6)], copies
    entries = {entry["target"]: entry["id"] for entry in ask("audit list", "depot")["entries"]
               if entry["kind"] in ("DeleteTopic", "DeleteRecords")}
    for topic in ("drafts", "events"):
        samsa("undo", entries[topic], "--yes")
    expect("the deleted topic", lambda: values("depot", "drafts"), numbered("drafts", *range(1, 11)))
    expect("the purged topic", lambda: values("depot", "events"), numbered("events", *range(7, 11), *range(1, 7)))
    settings = fields(ask("topic describe drafts", "depot")["settings"], "name", "value")
    assert ("max.message.bytes", "500000") in settings, settings
    expect("its group", lambda: fields(ask("group describe editors", "depot")["partitions"], "committed"), [(4,)])


def check_depot(home: Path) -> None:
    samsa("cluster", "up", "depot")
    check_backup(home / "nightly")
    check_copies()
