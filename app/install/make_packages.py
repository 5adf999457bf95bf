#!/usr/bin/env python3
"""Packs the engine of one build as a wheel, a jar and an npm package, and prints their paths.

    make_packages.py BUILD DIST

BUILD is build/engine or the folder of a cross build. It needs Debian or Ubuntu, because the licenses come from dpkg.
"""
import base64
import hashlib
import io
import json
import re
import shutil
import sys
import tarfile
import tempfile
import zipfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from bundling import SOURCE, bundle_programs, cmake_settings, copy, output
from mac_signature import check_signature

PROGRAMS = ["samsa", "samsa-cli", "samsa-supervisor", "samsa-broker", "samsa-registry", "samsa-self-test"]
HOST_LIBRARIES = re.compile(r"(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|stdc\+\+|gcc_s))\.so.*")
NODE_PROCESSORS = {"x86_64": "x64", "aarch64": "arm64"}
NODE_SYSTEMS = {"linux": "linux", "windows": "win32", "mac": "darwin"}
# The system and the processor as Java names them, and the wheel's tag.
OTHER_SYSTEMS = {"windows-x64": ("windows", "x86_64", "win_amd64"),
                 "macos-arm64": ("mac", "aarch64", "macosx_13_0_arm64")}
SUMMARY = "Real Kafka clusters for tests, without Java or containers: the engine of Samsa"
LICENSE = "GPL-3.0-or-later"

Files = Mapping[str, bytes]


@dataclass
class Engine:
    version: str
    system: str
    processor: str
    wheel_tag: str
    files: Files  # They are in bin/ and licenses/.


def collect_other(build: Path, folder: Path) -> tuple[str, str, str]:
    """All libraries but OpenSSL are built into these programs. macOS has no registry."""
    for file in (build / "bin").iterdir():
        if file.suffix in (".dll", ".dylib") or file.name.removesuffix(".exe") in PROGRAMS:
            copy(file, folder / "bin" / file.name)
            if build.name == "macos-arm64":
                check_signature(file)
            if file.suffix in (".dll", ".exe"):
                output(cmake_settings(build)["CMAKE_STRIP"], folder / "bin" / file.name)
    shutil.copytree(build / "root/licenses", folder / "licenses")
    return OTHER_SYSTEMS[build.name]


def collect_linux(build: Path, folder: Path) -> tuple[str, str, str]:
    bundle, others = bundle_programs(build, PROGRAMS, folder / "bin")
    bundle.add_libraries(HOST_LIBRARIES)
    bundle.add_licenses(folder / "licenses", ["libcli11-dev", "nlohmann-json3-dev"], others)
    glibc = bundle.newest_version("GLIBC")
    # A wheel's tag names only glibc. The distributions with glibc 2.34 have GLIBCXX 3.4.29.
    if "libstdc++" not in others and bundle.newest_version("GLIBCXX") > (3, 4, 29):
        glibc = max(glibc, (2, 35))
    return "linux", bundle.processor, f"manylinux_{glibc[0]}_{glibc[1]}_{bundle.processor}"


def collect(build: Path, folder: Path) -> Engine:
    names = (collect_other if build.name in OTHER_SYSTEMS else collect_linux)(build, folder)
    copy(SOURCE / "LICENSE", folder / "licenses/LICENSE")
    files = {str(path.relative_to(folder)): path.read_bytes() for path in sorted(folder.rglob("*")) if path.is_file()}
    return Engine(cmake_settings(build)["CMAKE_PROJECT_VERSION"], *names, files)


def mode_of(name: str) -> int:
    return 0o755 if "/bin/samsa" in name else 0o644


def under(folder: str, files: Files) -> dict[str, bytes]:
    return {f"{folder}/{name}": content for name, content in files.items()}


def zipped(files: Files) -> bytes:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name, content in files.items():
            entry = zipfile.ZipInfo(name)
            entry.external_attr = (0o100000 | mode_of(name)) << 16
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    return packed.getvalue()


def wheel(engine: Engine) -> tuple[str, bytes]:
    name = f"samsa_engine-{engine.version}"
    tag = f"py3-none-{engine.wheel_tag}"
    module = (SOURCE / "app/install/samsa_engine/__init__.py").read_bytes()
    description = {
        "METADATA": f"Metadata-Version: 2.1\nName: samsa-engine\nVersion: {engine.version}\nSummary: {SUMMARY}\n"
                    f"License: {LICENSE}\nRequires-Python: >=3.15\n",
        "WHEEL": f"Wheel-Version: 1.0\nGenerator: samsa\nRoot-Is-Purelib: false\nTag: {tag}\n",
        "entry_points.txt": "[console_scripts]\nsamsa = samsa_engine:main\n"}
    files = under("samsa_engine", {"__init__.py": module, "py.typed": b"", **engine.files})
    files |= under(f"{name}.dist-info", {file: text.encode() for file, text in description.items()})
    record = ""
    for file, content in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
        record += f"{file},sha256={digest},{len(content)}\n"
    files[f"{name}.dist-info/RECORD"] = f"{record}{name}.dist-info/RECORD,,\n".encode()
    return f"{name}-{tag}.whl", zipped(files)


def jar(engine: Engine) -> tuple[str, bytes]:
    """junit-samsa unpacks it. The first line of `index` is a digest of the files, and the others name them."""
    name = f"samsa-engine-{engine.system}-{engine.processor}"
    pom = (f'<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>'
           f"<groupId>samsa</groupId><artifactId>{name}</artifactId><version>{engine.version}</version>"
           f"<description>{SUMMARY}</description><licenses><license><name>{LICENSE}</name></license></licenses>"
           f"</project>\n")
    index = "\n".join([hashlib.sha256(b"".join(engine.files.values())).hexdigest()[:16], *engine.files]) + "\n"
    files = {"META-INF/MANIFEST.MF": b"Manifest-Version: 1.0\n", f"META-INF/maven/samsa/{name}/pom.xml": pom.encode(),
             **under(f"samsa/engine/{engine.system}-{engine.processor}", {"index": index.encode(), **engine.files})}
    return f"{name}-{engine.version}.jar", zipped(files)


def npm_package(engine: Engine) -> tuple[str, bytes]:
    system, processor = NODE_SYSTEMS[engine.system], NODE_PROCESSORS[engine.processor]
    name = f"samsa-engine-{system}-{processor}"
    description = {"name": name, "version": engine.version, "description": SUMMARY, "license": LICENSE,
                   "os": [system], "cpu": [processor], **({"libc": ["glibc"]} if system == "linux" else {}),
                   "bin": {"samsa": "bin/samsa.exe" if system == "win32" else "bin/samsa"}, "preferUnplugged": True}
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz", compresslevel=6) as archive:
        files = {"package.json": json.dumps(description, indent=2).encode(), **engine.files}
        for file, content in under("package", files).items():
            entry = tarfile.TarInfo(file)
            entry.size, entry.mode = len(content), mode_of(file)
            archive.addfile(entry, io.BytesIO(content))
    return f"{name}-{engine.version}.tgz", packed.getvalue()


def main() -> int:
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        return 2
    build, dist = (Path(each).resolve() for each in sys.argv[1:])
    with tempfile.TemporaryDirectory() as folder:
        engine = collect(build, Path(folder))
    for pack in (wheel, jar, npm_package):
        name, content = pack(engine)
        (dist / name).write_bytes(content)
        print(dist / name)
    return 0


if __name__ == "__main__":
    sys.exit(main())
