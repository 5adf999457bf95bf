#!/usr/bin/env python3
"""Packs the programs of one build as a container image in the format of `docker save`, and prints its path.

    make_image.py BUILD DIST LEVEL
    make_image.py --programs

BUILD is build/release or the folder of the cross build for arm64, and LEVEL is gzip's. All other files come from the
packages of Debian or Ubuntu that `app/setup --image-files` names.
"""
import datetime
import gzip
import hashlib
import io
import json
import re
import shutil
import sys
import tarfile
import tempfile
from pathlib import Path

from bundling import SOURCE, Bundle, bundle_programs, cmake_settings, copy, output

PROGRAMS = ["samsa", "samsa-cli", "samsa-supervisor", "samsa-broker", "samsa-registry", "samsa-self-test",
            "samsa-commands", "samsa-demo", "samsa-container"]
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
SCRIPTS = SOURCE / "app/container/scripts"
# app/container/scripts/kafka-tool answers to all of these names.
KAFKA_TOOLS = ["acls", "broker-api-versions", "cluster", "configs", "console-consumer", "console-producer",
               "consumer-groups", "get-offsets", "metadata-quorum", "server-start", "storage", "topics"]
# Debian's BusyBox lacks most of these, and its nc has no -z. Each name in the image maps to that of the program.
SYSTEM_PROGRAMS = {"nc": "nc.openbsd"} | {
    name: name for name in ("bash", "busybox", "comm", "flock", "getent", "install", "join", "nice", "nohup", "printenv",
                            "split")}
USER_ID = 1000  # Kafka's images have the same, so their volumes fit.
# Testcontainers edits the start scripts, and writes into the working folder.
USERS_FOLDERS = ("etc/kafka", "etc/confluent", "home/appuser", "mnt/shared")
SHARED_FOLDERS = ("tmp", "var/lib/samsa")
# A new volume takes the mode of the image's folder, and would belong to root without one. Any user may write to these.
DATA_FOLDERS = ("bitnami", "bitnami/kafka", "bitnami/kafka/data", "kafka", "kafka/data", "kafka/kafka-logs", "kafka/logs",
                "opt/kafka/data", "opt/kafka/logs", "tmp/kafka-logs", "tmp/kraft-combined-logs", "var/lib/kafka",
                "var/lib/kafka/data", "var/lib/kraft-combined-logs")
# The start scripts of the other images, and the script of app/container/scripts that replaces each.
START_SCRIPTS = {
    "usr/bin/start-kafka.sh": "launch", "usr/bin/create-topics.sh": "hook", "__cacert_entrypoint.sh": "entrypoint",
    "entrypoint.sh": "entrypoint", "run.sh": "launch", "opt/bitnami/scripts/kafka/entrypoint.sh": "entrypoint",
    "opt/bitnami/scripts/kafka/run.sh": "launch", "opt/bitnami/scripts/kafka/setup.sh": "hook",
}
TEXT_FILES = {
    "etc/passwd": f"root:x:0:0::/root:/bin/sh\nappuser:x:{USER_ID}:{USER_ID}::/home/appuser:/bin/sh\n",
    "etc/group": f"root:x:0:\nappuser:x:{USER_ID}:\n",
    "etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n",
    "etc/kafka/kafka.properties": "# The settings come from the KAFKA_* variables.\n",
}
SECOND = 10**9
# It exposes no port, because Testcontainers for Node would wait under Podman for that port to be published.
CONFIG = {
    "User": f"{USER_ID}:{USER_ID}",
    "WorkingDir": "/home/appuser",
    "Env": ["PATH=/usr/local/bin:/usr/bin:/opt/kafka/bin", "LANG=C.UTF-8", "KAFKA_HOME=/opt/kafka",
            "SAMSA_HOME=/var/lib/samsa/state"],
    "Cmd": ["/etc/kafka/docker/run"],
    "Volumes": {"/var/lib/kafka/data": {}},
    "Healthcheck": {"Test": ["CMD", "samsa-container", "health"], "Interval": 2 * SECOND, "Timeout": 10 * SECOND,
                    "StartPeriod": 120 * SECOND, "StartInterval": SECOND // 5, "Retries": 3},
}


def link(root: Path, name: str, target: str) -> None:
    (root / name).parent.mkdir(parents=True, exist_ok=True)
    (root / name).symlink_to(target)


def add_system(bundle: Bundle, root: Path) -> None:
    """Adds the shell and its tools, all libraries including glibc, and the data that those read."""
    for name, program in SYSTEM_PROGRAMS.items():
        origin = bundle.root / "usr/bin" / program
        bundle.add(origin if origin.exists() else bundle.root / "bin" / program, root / "usr/bin" / name)
        bundle.binaries.append(root / "usr/bin" / name)
    bundle.add_libraries(re.compile(""))
    libraries = f"usr/lib/{bundle.processor}-linux-gnu"
    link(root, libraries, "samsa")
    for name, target in [("bin", "usr/bin"), ("sbin", "usr/bin"), ("lib", "usr/lib"), ("usr/bin/sh", "bash")]:
        link(root, name, target)
    loader = Path(output("patchelf", "--print-interpreter", bundle.folder / "samsa").strip())
    link(root, str(loader.relative_to("/")), f"/usr/lib/samsa/{loader.name}")
    for name in set(output("busybox", "--list").split()) - {"sh", *SYSTEM_PROGRAMS}:
        link(root, f"usr/bin/{name}", "busybox")

    for folder in (f"{libraries}/gconv", "usr/lib/locale/C.utf8", "usr/share/zoneinfo"):
        shutil.copytree(bundle.root / folder, root / folder, symlinks=True,
                        ignore=shutil.ignore_patterns("right", "posix", "localtime"))
        bundle.origins[root / folder] = bundle.root / folder
    # This machine's own bundle may hold private authorities, so the image gets only Mozilla's.
    authorities = sorted((bundle.root / "usr/share/ca-certificates/mozilla").glob("*.crt"))
    certificates = root / "usr/lib/ssl/cert.pem"
    bundle.add(authorities[0], certificates)
    certificates.write_bytes(b"\n".join(each.read_bytes() for each in authorities))
    link(root, "etc/ssl/certs/ca-certificates.crt", "/usr/lib/ssl/cert.pem")


def add_kafka_layout(root: Path) -> None:
    """Adds the folders, start scripts and tools that users of the replaced images rely on."""
    for vendor in ("kafka", "confluent"):
        for script in ("run", "configure", "ensure", "launch", "bash-config"):
            source = script if script in ("run", "launch") else "hook"
            copy(SCRIPTS / source, root / f"etc/{vendor}/docker/{script}")
    for file in SCRIPTS.iterdir():
        copy(file, root / "usr/lib/samsa" / file.name)
    for name, script in START_SCRIPTS.items():
        link(root, name, f"/usr/lib/samsa/{script}")
    link(root, "opt/bitnami/kafka/bin", "/opt/kafka/bin")
    for name in [f"kafka-{tool}" for tool in KAFKA_TOOLS]:
        link(root, f"opt/kafka/bin/{name}.sh", "/usr/lib/samsa/kafka-tool")
        link(root, f"usr/bin/{name}", "/usr/lib/samsa/kafka-tool")
    for name in ("cub", "ub", "zookeeper-server-start", "zookeeper-server-start.sh"):
        link(root, f"usr/bin/{name}", "/usr/lib/samsa/kafka-tool")
    link(root, "opt/kafka/config", "/mnt/shared/config")
    for folder in ("etc/kafka/secrets", "mnt/shared/config", "opt/bitnami/kafka/config", "home/appuser", "root",
                   "usr/sbin", *DATA_FOLDERS, *SHARED_FOLDERS):
        (root / folder).mkdir(parents=True, exist_ok=True)
    for name, text in TEXT_FILES.items():
        (root / name).write_text(text)


def collect(build: Path, root: Path) -> Bundle:
    bundle, others = bundle_programs(build, PROGRAMS, root / "usr/lib/samsa")
    add_system(bundle, root)
    add_kafka_layout(root)
    for name in ("samsa", "samsa-container"):
        link(root, f"usr/bin/{name}", "../lib/samsa/program")
    for name in ("libjsoncons", "libdtl"):
        unpacked = SOURCE / f"build/prefix/share/licenses/{name}/copyright"
        others[name] = unpacked if unpacked.exists() else Path(f"/usr/share/doc/{name}-dev/copyright")
    bundle.add_licenses(root / "usr/share/doc/samsa", ["libcli11-dev", "nlohmann-json3-dev"], others)
    copy(SOURCE / "LICENSE", root / "usr/share/doc/samsa/copyright")
    # The image has no window, and `samsa help` prints no pictures.
    left_out = shutil.ignore_patterns("pictures", "developers")
    shutil.copytree(SOURCE / "docs", root / "usr/share/samsa/manual", ignore=left_out)
    return bundle


def layer_of(root: Path) -> bytes:
    def normalize(entry: tarfile.TarInfo) -> tarfile.TarInfo:
        is_users = entry.name.startswith(USERS_FOLDERS)
        is_executable = entry.isdir() or re.match(r"usr/bin/|usr/lib/samsa/[^/]+$|etc/\w+/docker/", entry.name)
        # Platforms that choose the user's ID put it into group 0.
        entry.uid, entry.gid, entry.uname, entry.gname, entry.mtime = USER_ID if is_users else 0, 0, "", "", 0
        entry.mode = (0o755 if is_executable else 0o644) | (0o020 if is_users else 0)
        if entry.name in SHARED_FOLDERS:
            entry.mode = 0o1777
        elif entry.name in DATA_FOLDERS:
            entry.uid, entry.mode = USER_ID, 0o777
        return entry

    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for path in sorted(root.iterdir()):
            archive.add(path, path.name, filter=normalize)
    return packed.getvalue()


def image_files(layer: bytes, architecture: str, version: str, level: int) -> dict[str, bytes]:
    created = datetime.datetime.now(datetime.UTC).isoformat(timespec="seconds")
    labels = {"org.opencontainers.image.title": "Samsa", "org.opencontainers.image.version": version}
    config = json.dumps({
        "architecture": architecture, "os": "linux", "created": created, "config": {**CONFIG, "Labels": labels},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"]},
        "history": [{"created": created, "created_by": "app/image"}]}).encode()
    config_name = f"{hashlib.sha256(config).hexdigest()}.json"
    manifest = [{"Config": config_name, "RepoTags": ["samsa:latest", f"samsa:{version}"], "Layers": ["layer.tar.gz"]}]
    return {"manifest.json": json.dumps(manifest).encode(), config_name: config,
            "layer.tar.gz": gzip.compress(layer, level, mtime=0)}


def main() -> int:
    if sys.argv[1:] == ["--programs"]:
        print(*PROGRAMS)
        return 0
    if len(sys.argv) != 4:
        print(__doc__, file=sys.stderr)
        return 2
    build, dist = (Path(each).resolve() for each in sys.argv[1:3])
    if missing := [name for name in PROGRAMS if not (build / "bin" / name).exists()]:
        sys.exit(f"{build} lacks {', '.join(missing)}; build those, or run app/image without --build")
    with tempfile.TemporaryDirectory() as folder:
        bundle = collect(build, Path(folder))
        layer = layer_of(Path(folder))
    architecture = ARCHITECTURES[bundle.processor]
    files = image_files(layer, architecture, cmake_settings(build)["CMAKE_PROJECT_VERSION"], int(sys.argv[3]))
    image = dist / ("samsa-image.tar" if bundle.root == Path("/") else f"samsa-image-{architecture}.tar")
    dist.mkdir(parents=True, exist_ok=True)
    with tarfile.open(image, "w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            archive.addfile(entry, io.BytesIO(content))
    print(image)
    return 0


if __name__ == "__main__":
    sys.exit(main())
