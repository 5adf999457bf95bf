"""Unpacks a stored profile folder and fits it to this machine and this day. It changes no file's format."""

import hashlib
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


def digest(text: str, length: int) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:length]


def relocate_backups(home: Path) -> None:
    """A note's name and an undo have digests of the place's path. A kept copy expires a week after the day in its name."""
    moves = {f"{STORED_FOLDER}/nightly": str(home / "nightly")}
    for copy in sorted(home.glob("copies/*")):
        recent = copy.with_name(time.strftime("%Y%m%d", time.gmtime(time.time() - 86400)) + copy.name[8:])
        moves[f"{STORED_FOLDER}/copies/{copy.name}"] = str(copy.rename(recent))
    for old, new in moves.items():
        for note in sorted(home.glob("backups/*.json")):
            note.write_text(note.read_text().replace(old, new))
            note.rename(note.with_name(note.name.replace(digest(old, 16), digest(new, 16))))
        statement = "UPDATE audit SET undo = replace(undo, ?, ?), left_behind = replace(left_behind, ?, ?)"
        query(home / "samsa.db", statement, old, new, digest(old + "\n", 32), digest(new + "\n", 32))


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
    if (home / "backups").exists():
        relocate_backups(home)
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
