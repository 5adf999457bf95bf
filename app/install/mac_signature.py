"""Checks a Mach-O file against its own signature. Apple silicon kills a process that touches a page which differs."""
import hashlib
import struct
import sys
from pathlib import Path

CODE_SIGNATURE = 0x1D
CODE_DIRECTORY = 0xFADE0C02
HASHES = {1: "sha1", 2: "sha256", 3: "sha256", 4: "sha384"}


def code_directories(content: bytes) -> list[int]:
    """Returns where the signature's lists of page hashes begin."""
    position = 32
    for _ in range(struct.unpack_from("<I", content, 16)[0]):
        command, size, signature = struct.unpack_from("<III", content, position)
        if command == CODE_SIGNATURE:
            count = struct.unpack_from(">I", content, signature + 8)[0]
            blobs = [signature + struct.unpack_from(">I", content, signature + 16 + 8 * n)[0] for n in range(count)]
            return [blob for blob in blobs if struct.unpack_from(">I", content, blob)[0] == CODE_DIRECTORY]
        position += size
    return []


def check_signature(file: Path) -> None:
    content = file.read_bytes()
    directories = code_directories(content)
    if not directories:
        sys.exit(f"{file} has no signature, so a Mac would not run it")
    for directory in directories:
        first, _, _, pages, end, size, kind, _, shift = struct.unpack_from(">5I4B", content, directory + 16)
        for page in range(pages):
            digest = hashlib.new(HASHES[kind], content[page << shift:min((page + 1) << shift, end)]).digest()
            if not content.startswith(digest[:size], directory + first + page * size):
                sys.exit(f"{file} was changed after it was signed; remove {file.parents[1]} and build again")
