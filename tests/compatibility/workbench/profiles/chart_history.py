"""Reads the messages of the topic "orders" from history.db, before and after Samsa has converted the file."""

import struct
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path

from profile_folder import SECONDS_PER_SLOT, query

ORDERS = "cluster = 'local:shop' AND quantity = 'messages/s' AND scope = 'topic' AND entity = 'orders'"
HAS_DISTANCE, HAS_DURATION, HAS_WHOLE_AMOUNT, HAS_REAL_AMOUNT = 0x04, 0x08, 0x10, 0x20

Piece = tuple[int, int, float]  # The start and the end in milliseconds, and the amount.


def finest_samples(database: Path) -> list[Piece]:
    """Returns the samples of schema 1 at the finest level that has any."""
    samples = f"FROM sample JOIN series ON series = id WHERE {ORDERS}"
    [(level,)] = query(database, f"SELECT min(level) {samples}")
    seconds = SECONDS_PER_SLOT[level]
    means = query(database, f"SELECT slot, total / count {samples} AND level = {level}")
    return [(slot * seconds * 1000, (slot + 1) * seconds * 1000, mean * seconds) for slot, mean in means]


def take_number(data: BytesIO) -> int:
    [byte] = data.read(1)
    return byte if byte < 0x80 else byte - 0x80 + (take_number(data) << 7)


def pieces_of(chunk: bytes) -> Iterator[Piece]:
    """Decodes a chunk as docs/developers/formats.md describes it."""
    data, end, duration = BytesIO(chunk), 0, 0
    while head := data.read(1):
        start = end + (take_number(data) if head[0] & HAS_DISTANCE else 0)
        if head[0] & HAS_DURATION:
            duration = take_number(data)
        amount: float = take_number(data) if head[0] & HAS_WHOLE_AMOUNT else 0
        if head[0] & HAS_REAL_AMOUNT:
            [amount] = struct.unpack("<d", data.read(8))
        end = start + duration
        yield start, end, amount


def converted_amount(database: Path, samples: list[Piece]) -> float:
    """Returns the number of messages that the pieces have during these samples."""
    chunks = query(database, f"SELECT data FROM chunk JOIN series ON chunk.id % (1 << 32) = series.id WHERE {ORDERS}")
    return sum(
        amount * max(0, min(end, sample_end) - max(start, sample_start)) / (end - start)
        for (chunk,) in chunks
        for start, end, amount in pieces_of(chunk)
        for sample_start, sample_end, _ in samples
    )
