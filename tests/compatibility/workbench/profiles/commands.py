"""Runs Samsa's commands, and waits for their results."""

import json
import os
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import samsa

SAMSA = Path(os.environ["SAMSA"]).resolve()
PATIENCE_SECONDS = 120


def ask(command: str, cluster: str = "") -> Any:
    return json.loads(samsa(*command.split(), *(["-c", cluster] if cluster else []), "--json"))


def fields(rows: list[Any], *names: str) -> list[tuple[Any, ...]]:
    return sorted(tuple(row[name] for name in names) for row in rows)


def expect(what: str, read: Callable[[], object], expected: object) -> None:
    """Reads again until the value is right, because coordinators and the window load their data in the background."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while True:
        try:
            found = read()
        except (AssertionError, OSError, ValueError) as error:
            found = error
        if found == expected:
            return
        assert time.monotonic() < deadline, f"{what}:\n  found    {found}\n  expected {expected}"
        time.sleep(0.2)


def messages(cluster: str, topics: str, *options: str) -> list[Any]:
    output = samsa("search", "-c", cluster, "-t", topics, "--regex", "", "-q", *options)
    return [json.loads(line) for line in output.split("\n") if line]


def drift(state: Path, cluster: str) -> Any:
    return json.loads(samsa("state", "plan", state, "--prune", "-c", cluster, "--json"))["drift"]
