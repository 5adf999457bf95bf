"""Unpacks a stored profile folder and fits it to this machine and this day. It changes no file's format."""

import json
import os
import random
import re
import socket
import sqlite3
import subprocess
import time
from contextlib import closing
from pathlib import Path
from typing import Any

STORED_FOLDER = "/tmp/profile"
STORED_PORT = 18100
PORTS = 60
SECONDS_PER_SLOT = (1, 10, 60, 900, 3600)


def query(database: Path, statement: str, *values: object) -> list[Any]:
    with closing(sqlite3.connect(database)) as connection, connection:
        return connection.execute(statement, values).fetchall()


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def free_ports() -> int:
    """Returns the first port of a free block above those of local clusters and below those of outgoing connections."""
    starts = range(26000, 32000, PORTS)
    shuffled = random.Random(os.getpid()).sample(starts, len(starts))
    return next(start for start in shuffled if all(map(is_free, range(start, start + PORTS))))


def relocate(home: Path, port: int) -> None:
    def moved(text: str) -> str:
        text = re.sub(r"(?<=[: ])181[0-5]\d\b", lambda old: str(int(old[0]) - STORED_PORT + port), text)
        return text.replace(STORED_FOLDER, str(home))

    for pattern in ("*/cluster.json", "*/security/*.conf", "*/security/*.properties"):
        for file in (home / "clusters").glob(pattern):
            file.write_text(moved(file.read_text()))
    database = home / "samsa.db"
    for key, servers, properties in query(database, "SELECT id, servers, properties FROM connection"):
        statement = "UPDATE connection SET servers = ?, properties = ? WHERE id = ?"
        query(database, statement, moved(servers), moved(properties), key)


def make_history_recent(database: Path) -> None:
    """Samsa prunes old history, so the stored history is moved to end a few seconds ago."""
    [(newest,)] = query(database, "SELECT max(slot) FROM sample WHERE level = 0")
    seconds = int(time.time()) - newest - 5
    samples = query(database, "SELECT * FROM sample")
    with closing(sqlite3.connect(database)) as connection, connection:
        connection.execute("DELETE FROM sample")
        connection.executemany(
            "INSERT INTO sample VALUES (?, ?, ?, ?, ?, ?, ?)",
            [(key, level, slot + seconds // SECONDS_PER_SLOT[level], *rest) for key, level, slot, *rest in samples],
        )
        connection.execute("UPDATE event SET time_ms = time_ms + ?", (seconds * 1000,))


def unpack(archive: Path, folder: Path) -> tuple[Path, int]:
    """Returns the profile folder and the port of its first broker."""
    subprocess.run(["tar", "-xJf", archive, "--no-same-owner", "-C", folder], check=True)
    home, port = folder / "profile", free_ports()
    relocate(home, port)
    make_history_recent(home / "history.db")
    return home, port


def window_settings(home: Path) -> dict[tuple[str, str], Any]:
    """Returns what window.json holds, except for what changes with use."""
    sections = json.loads((home / "window.json").read_text())
    return {
        (section, name): value
        for section, values in sections.items()
        if isinstance(values, dict) and section != "tabs"
        for name, value in values.items()
        if name not in ("place", "position", "size", "messages/topic")
    }
