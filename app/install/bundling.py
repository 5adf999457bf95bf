"""Puts libraries and their licenses beside programs, for the archive, the engine's packages and the image."""
import os
import platform
import re
import shutil
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2]


def output(*command: str | Path) -> str:
    run = subprocess.run(command, capture_output=True, text=True, check=False, env={**os.environ, "LC_ALL": "C"})
    if run.returncode != 0:
        sys.exit(f"{' '.join(map(str, command))} failed: {run.stderr.strip()}")
    return run.stdout


def copy(source: Path, target: Path) -> None:
    if not source.exists():
        sys.exit(f"{source} is missing; run app/setup")
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(source, target)


class Bundle:
    """A folder of programs. Their libraries come from `root`, which is this machine or the root of a cross build."""

    def __init__(self, folder: Path, root: Path, processor: str) -> None:
        self.folder = folder
        self.root = root
        self.processor = processor
        self.binaries = sorted(path for path in folder.iterdir() if not path.is_symlink())
        self.origins: dict[Path, Path] = {}  # Files that belong to packages.
        self._library_folders = [root / each / f"{processor}-linux-gnu" for each in ("usr/lib", "lib")]

    def add(self, origin: Path, target: Path) -> None:
        self.origins[target] = origin
        copy(origin, target)

    def add_libraries(self, of_host: re.Pattern[str]) -> set[str]:
        """Copies what the binaries need, and returns the names of the libraries that are left to the host."""
        left_to_host = set()
        for binary in self.binaries:  # The list grows.
            for name in output("patchelf", "--print-needed", binary).split():
                if of_host.fullmatch(name):
                    left_to_host.add(name)
                elif not (self.folder / name).exists():
                    found = [each / name for each in self._library_folders if (each / name).exists()]
                    if not found:
                        sys.exit(f"{binary.name} needs {name}, which is not installed")
                    self.add(found[0], self.folder / name)
                    self.binaries.append(self.folder / name)
        self._set_search_paths()
        return left_to_host

    def _set_search_paths(self) -> None:
        """A program's RPATH also serves the libraries and plugins that it loads, so most of those stay unmodified.
        Unlike LD_LIBRARY_PATH, it is not inherited by ssh, kubectl or java, and no variable can override it."""
        for binary in self.binaries:
            if binary.name.startswith("samsa") or output("patchelf", "--print-rpath", binary).strip():
                way = "" if binary.parent == self.folder else "/" + os.path.relpath(self.folder, binary.parent)
                output("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN" + way, binary)

    def _query(self, *arguments: str) -> str:
        command = ["dpkg-query", f"--admindir={self.root / 'var/lib/dpkg'}", *arguments]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout

    def _package_of(self, file: Path) -> str:
        # dpkg knows a file under /lib or under /usr/lib, whichever its package named.
        path = f"/{file.resolve().relative_to(self.root.resolve())}".removeprefix("/usr")
        found = self._query("-S", path, "/usr" + path)
        if not found:
            sys.exit(f"{file} belongs to no package, so its license is not known")
        return found.partition(": ")[0]

    def add_licenses(self, documents: Path, compiled_in: Sequence[str], others: Mapping[str, Path]) -> None:
        """`others` has the license files of the libraries that are not from a package."""
        files = {package: ["(compiled into the programs)"] for package in compiled_in}
        top = os.path.commonpath([documents, self.folder])
        for target, origin in sorted(self.origins.items()):
            files.setdefault(self._package_of(origin), []).append(str(target.relative_to(top)))
        lines = ["Each entry names a package, its source and version, its license file, and the files taken from it.",
                 "`apt-get source NAME=VERSION` fetches the source on the distribution where this was made:",
                 output("sh", "-c", '. /etc/os-release; echo "$PRETTY_NAME"').strip() + ".",
                 "Licenses that refer to /usr/share/common-licenses mean common-licenses/ in this folder.",
                 "The lib*.copyright files in this folder cover the other libraries.", ""]
        for package, names in sorted(files.items()):
            name = package.partition(":")[0]
            copy(self.root / "usr/share/doc" / name / "copyright", documents / f"bundled/{name}.copyright")
            source = self._query("-W", "-f", "${source:Package}=${source:Version}", package)
            lines += [f"{name}  {source}  bundled/{name}.copyright", *(f"    {each}" for each in names)]
        for name, license_file in others.items():
            copy(license_file, documents / f"{name}.copyright")
        shutil.copytree("/usr/share/common-licenses", documents / "common-licenses")
        (documents / "BUNDLED.txt").write_text("\n".join(lines) + "\n")

    def newest_version(self, prefix: str) -> tuple[int, ...]:
        """The newest version of GLIBC or GLIBCXX that a binary asks for."""
        versions = re.findall(rf"\b{prefix}_([\d.]+)\b", output("readelf", "--version-info", *self.binaries))
        return max(tuple(map(int, version.split("."))) for version in versions)


def cmake_settings(build: Path) -> dict[str, str]:
    return dict(re.findall(r"^(\w+):\w+=(.*)$", (build / "CMakeCache.txt").read_text(), re.MULTILINE))


def add_cpp_library(build: Path, folder: Path) -> Path:
    """Copies the compiler's libstdc++, which is newer than most systems', and returns its license."""
    settings = cmake_settings(build)
    copy(Path(settings["SAMSA_LIBSTDCXX"]), folder / "libstdc++.so.6")
    output(settings["CMAKE_STRIP"], folder / "libstdc++.so.6")
    return Path("/usr/share/doc/libstdc++6/copyright")


def bundle_programs(build: Path, programs: Sequence[str], folder: Path) -> tuple[Bundle, dict[str, Path]]:
    """Copies and strips programs of a build for Linux. Also returns the licenses of what is not from a package."""
    settings = cmake_settings(build)
    is_cross = (build / "root").is_dir()
    for program in programs:
        copy(build / "bin" / program, folder / program)
        output(settings["CMAKE_STRIP"], folder / program)
    # app/setup builds a librdkafka where the system's is too old.
    prefix = build / "root/usr/local" if is_cross else SOURCE / "build/prefix"
    others = {}
    if Path(settings["RDKAFKA_LIBDIR"]).resolve() == (prefix / "lib").resolve():
        copy(prefix / "lib/librdkafka.so.1", folder / "librdkafka.so.1")
        others["librdkafka"] = prefix / "share/licenses/librdkafka/LICENSES.txt"
    if not is_cross:
        others["libstdc++"] = add_cpp_library(build, folder)
    root, processor = (build / "root", "aarch64") if is_cross else (Path("/"), platform.machine())
    return Bundle(folder, root, processor), others
