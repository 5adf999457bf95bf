"""The C++ half of .ci/lint. Paths are relative to the root of the checkout."""
import itertools
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from typing import TypedDict

ROOT = pathlib.Path(__file__).resolve().parent.parent
WORK = ROOT / "build/lint"
FORMAT = "clang-format-19"  # Other releases format some lines in another way.
TIDY = "clang-tidy-22"  # This is the first release that skips system headers, which makes it several times faster.
COMPILER = "clang++-22"
FINDING = re.compile(
    r"^(\S+?):(\d+):\d+: (warning|error|fatal error): .*(?:\n(?!\S+:\d+:\d+: (?:warning|error)).*)*", re.M)

Lines = dict[str, set[int]]


class Command(TypedDict):
    directory: str
    file: str
    command: str


def changed_lines(diff: list[str]) -> Lines:
    """Returns the numbers of the lines that a diff without context adds, for each file that has any."""
    changed: Lines = {}
    path = ""
    for line in diff:
        if line.startswith("+++ b/"):
            path = line.removeprefix("+++ b/")
        elif (hunk := re.match(r"@@ .*? \+(\d+)(?:,(\d+))? @@", line)) and hunk[2] != "0":
            changed.setdefault(path, set()).update(range(int(hunk[1]), int(hunk[1]) + int(hunk[2] or 1)))
    return changed


def check_format(files: Lines, fix: bool) -> set[str]:
    """Returns the files whose changed lines are formatted."""
    def check(path: str) -> bool:
        runs = itertools.groupby(enumerate(sorted(files[path])), lambda pair: pair[1] - pair[0])
        ranges = [f"--lines={run[0][1]}:{run[-1][1]}" for run in (list(group) for _, group in runs)]
        formatted = subprocess.run([FORMAT, *ranges, path], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout
        if formatted == (ROOT / path).read_bytes():
            return True
        if fix:
            (ROOT / path).write_bytes(formatted)
        else:
            print(f"{path}: the changed lines are not formatted; run `.ci/lint --fix`", flush=True)
        return fix

    with ThreadPoolExecutor(os.cpu_count()) as pool:
        return {path for path, good in zip(files, pool.map(check, files), strict=True) if good}


def sources_of(command: Command) -> list[str]:
    paths = [command["file"]]
    if "/Unity/" in command["file"]:
        paths = re.findall(r'^#include "(.+)"', pathlib.Path(command["file"]).read_text(), re.M)
    return [path for path in (os.path.relpath(each, ROOT) for each in paths) if not path.startswith("build/")]


def headers_of(path: str, known: dict[str, set[str]]) -> set[str]:
    """Returns the project's headers that a file includes, directly or not."""
    if path not in known:
        known[path] = set()
        for name in re.findall(r'^#include "(.+\.h)"', (ROOT / path).read_text(), re.M):
            for header in (name, os.path.normpath(os.path.join(os.path.dirname(path), name))):
                if (ROOT / header).exists():
                    known[path] |= {header} | headers_of(header, known)
    return known[path]


def options_of(command: Command) -> list[str]:
    """Returns the options that say what the code means, and leaves out GCC's own."""
    options = ["-w", "-fPIC"]
    for before, word in itertools.pairwise(shlex.split(command["command"])):
        if word.startswith(("-D", "-I", "-isystem", "-std")) or before == "-isystem":
            options.append(word)
    return options


def precompile(command: Command) -> tuple[str, pathlib.Path]:
    """Builds one of the precompiled headers again, since Clang cannot read GCC's."""
    header = command["file"].removesuffix(".cxx")
    result = WORK / f"{pathlib.Path(header).parent.stem}.pch"
    subprocess.run([COMPILER, *options_of(command), "-fpch-instantiate-templates", "-x", "c++-header", header,
                    "-o", result], check=True)
    return header, result


def choose_sources(files: Lines, sources: list[str], includes: dict[str, set[str]]) -> set[str]:
    """Returns the changed sources, and for each changed header that none of them includes, a source that does."""
    chosen = {path for path in sources if path in files}
    covered = set().union(*(headers_of(path, includes) for path in chosen))
    for header in files:
        if header.endswith(".h") and header not in covered:
            users = [path for path in sources if header in headers_of(path, includes)]
            if users:
                user = min(users, key=lambda path: len(includes[path]))
                chosen.add(user)
                covered |= includes[user]
    return chosen


def check_tidy(files: Lines) -> set[str]:
    """Returns the files without findings on their changed lines."""
    if not files:
        return set()
    commands: list[Command] = json.loads((ROOT / "build/release/compile_commands.json").read_text())
    includes: dict[str, set[str]] = {}
    unread = choose_sources(files, [path for command in commands for path in sources_of(command)], includes)
    units: list[tuple[Command, list[str]]] = []
    for command in commands:  # A source that several programs share is read once.
        if sources := [path for path in sources_of(command) if path in unread]:
            unread.difference_update(sources)
            units.append((command, sources))
    read = {each for _, sources in units for path in sources for each in (path, *includes[path])}
    for path in sorted(files.keys() - read):
        print(f"{path}: only its format is checked, because the release build does not compile it")

    shutil.rmtree(WORK, ignore_errors=True)
    WORK.mkdir(parents=True)
    headers = [each for each in commands if each["file"].endswith("cmake_pch.hxx.cxx")
               and any(each["file"].removesuffix(".cxx") in command["command"] for command, _ in units)]

    def check(number: int) -> subprocess.CompletedProcess[str]:
        command, sources = units[number]
        unit = WORK / f"unit_{number}.cpp"
        unit.write_text("".join(f'#include "{ROOT / path}"\n' for path in sources))
        options = options_of(command)
        for header, result in precompiled.items():
            if header in command["command"]:
                options += ["-include-pch", str(result)]
        return subprocess.run([TIDY, "--quiet", f"--config-file={ROOT}/.clang-tidy", unit, "--", *options],
                              cwd=ROOT, capture_output=True, text=True, check=False)

    passed = set(files)
    reported: set[str] = set()
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        precompiled = dict(pool.map(precompile, headers))
        for (_, sources), result in zip(units, pool.map(check, range(len(units))), strict=True):
            if result.returncode != 0:  # The unit does not compile, so nothing in it counts as read.
                passed.difference_update(sources, *(includes[path] for path in sources))
                print(f"lint: clang-tidy failed on {' '.join(sources)}\n{result.stderr}", flush=True)
            for found in FINDING.finditer(result.stdout):
                path = os.path.relpath(found[1], ROOT)
                if found[3] != "warning" or int(found[2]) in files.get(path, ()):
                    passed.discard(path)
                    if (headline := found[0].partition("\n")[0]) not in reported:
                        reported.add(headline)
                        print(found[0].rstrip(), flush=True)
    return passed
