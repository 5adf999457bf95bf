#!/usr/bin/env python3
"""Checks the syntax of all programs for macOS, with Apple's C library and Clang's C++ library.

    check_macos_syntax.py NATIVE CROSS [PATTERN]

It repeats the commands of the native build in the folder NATIVE, or those whose file matches PATTERN. CROSS is the
folder of `app/cross macos-arm64`. The headers of Qt and the other libraries are Debian's, so nothing can be linked.
"""
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

KEPT = re.compile(r"-D.*|-I.*|-isystem.+|-std=.*")


def target_options(native: Path, cross: Path) -> list[str]:
    """Zig cannot check syntax alone, so Debian's Clang gets the options that Zig would use."""
    shown = subprocess.run([cross / "tools/clang++", "-xc++", "-c", "-v", "/dev/null", "-o", cross / "empty.o",
                            f"-UNOT_CACHED_{time.time_ns()}"],
                           cwd=native, capture_output=True, text=True, check=True).stderr
    options = re.findall(r" (-isystem|-D) (\S+)", next(line for line in shown.splitlines() if " -cc1 " in line))
    libraries = cross / "headers"  # Debian keeps these beside headers of glibc, which the C++ library would pick up.
    for name in ("openssl", "curl"):
        shutil.copytree(f"/usr/include/x86_64-linux-gnu/{name}", libraries / name, dirs_exist_ok=True)
    # Zig brings its own C++ library. With the annotations, its headers refuse what Apple's lacks on this release.
    annotations = "_LIBCPP_HAS_VENDOR_AVAILABILITY_ANNOTATIONS"
    return ["clang++-22", "--target=arm64-apple-macos14", "-nostdinc", *(name + value for name, value in options),
            f"-U{annotations}", f"-D{annotations}=1",
            "-idirafter/usr/include", f"-idirafter{libraries}", "-Wno-unused-result",
            "-DQT_NO_OPENGL"]  # Its headers belong to a framework.


def main() -> int:
    if len(sys.argv) not in (3, 4):
        print(__doc__, file=sys.stderr)
        return 2
    native, cross = (Path(each).resolve() for each in sys.argv[1:3])
    compiler = target_options(native, cross)

    def check(entry: dict[str, str]) -> bool:
        words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
        header = ["-include", words[words.index("-include") + 1]] if "-include" in words else []
        # GCC's precompiled header lies beside that file, so Clang gets the header that it names.
        header[1:] = [re.findall(r"#include <(.*)>", Path(each).read_text())[0] for each in header[1:]]
        command = [*compiler, *filter(KEPT.fullmatch, words), *header, "-fsyntax-only", entry["file"]]
        return subprocess.run(command, cwd=native, check=False).returncode == 0

    entries = [entry for entry in json.loads((native / "compile_commands.json").read_text())
               if re.search(r" -o (app|models|ui|embedded-broker)/", entry["command"])
               and not re.search("cmake_pch|/linux/", entry["file"])
               and re.search("".join(sys.argv[3:]), entry["file"])]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(check, entries))
    print(f"{sum(results)} passed, {results.count(False)} failed")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
