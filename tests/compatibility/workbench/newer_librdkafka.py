"""Checks Samsa against a newer librdkafka than the one that it was built with, without a second build.

    newer_librdkafka.py [PREFIX]

PREFIX holds include/librdkafka and lib/librdkafka.so.1. Without it, micromamba fetches 2.14 from conda-forge. app/setup
does not install micromamba, so the check is skipped if it has neither.
"""

import json
import re
import shlex
import shutil
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.rig import check, run

ROOT = Path(__file__).resolve().parents[3]
BUILD = ROOT / "build/release"
USES_LIBRDKAFKA = re.compile(r"\brd_kafka_")
TESTS = [["models_client_test"], ["models_wire_test", "TlsSettingsTest"], ["models_replay_test"], ["models_compose_test"]]


def fetched_prefix():
    prefix = ROOT / "build/compatibility/librdkafka-2.14"
    if not (prefix / "lib/librdkafka.so.1").exists():
        if not shutil.which("micromamba"):
            print("SKIP install micromamba, or name the folder of a newer librdkafka after --")
            sys.exit(77)
        run("micromamba", "create", "-y", "-p", prefix, "--override-channels", "-c", "conda-forge", "librdkafka=2.14")
    return prefix


def check_syntax(prefix):
    """Compiles the product's files that call librdkafka, those of one batch together."""
    checked = 0
    with tempfile.TemporaryDirectory() as folder:
        # The prefix also has the headers of its own OpenSSL and curl, which must stay out.
        Path(folder, "librdkafka").symlink_to(prefix / "include/librdkafka")
        batch = Path(folder, "batch.cpp")
        for entry in json.loads((BUILD / "compile_commands.json").read_text()):
            file = Path(entry["file"])
            sources = re.findall(r'#include "(.+)"', file.read_text()) if "Unity" in file.parts else [str(file)]
            sources = [each for each in sources if each.startswith((f"{ROOT}/app/", f"{ROOT}/models/"))
                       and USES_LIBRDKAFKA.search(Path(each).read_text())]
            if sources:
                batch.write_text("".join(f'#include "{each}"\n' for each in sources))
                words = shlex.split(entry["command"])
                run(*words[:words.index("-o")], f"-I{folder}", "-fsyntax-only", batch)
                checked += len(sources)
    check(f"{checked} files compile with its headers", checked > 0)


def main():
    prefix = Path(sys.argv[1]).resolve() if len(sys.argv) > 1 else fetched_prefix()
    check_syntax(prefix)
    libraries = {"LD_LIBRARY_PATH": str(prefix / "lib"), "QT_QPA_PLATFORM": "offscreen"}
    for program, *words in TESTS:
        check(f"{program} loads it", f"{prefix}/lib/librdkafka" in run("ldd", BUILD / "bin" / program, env=libraries))
        run(BUILD / "bin" / program, *words, env=libraries)
        print(f"ok   {program} passes", flush=True)


main()
