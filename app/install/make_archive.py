#!/usr/bin/env python3
"""Packs an installed Samsa with the libraries that it needs, so that it runs from any folder on other distributions.

    make_archive.py INSTALLED OUT.tar.xz

INSTALLED is a prefix that `cmake --install` filled. OUT may also end in .tar.gz or .tar, which are quicker to make.
It needs Debian or Ubuntu, because the licenses come from dpkg.
"""
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

# The host provides these. They belong to its C library or its desktop, or libraries of the host that Samsa loads need
# them in the host's own version.
HOST_LIBRARIES = re.compile(r"(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|stdc\+\+|gcc_s|z|expat|glib-2\.0|gobject-2\.0"
                            r"|gio-2\.0|dbus-1|fontconfig|freetype|harfbuzz|png16|X11|X11-xcb|xcb))\.so.*")
QT_PLUGINS = ["platforms/libqxcb.so", "platforms/libqoffscreen.so", "platforms/libqwayland-generic.so",
              "wayland-shell-integration/libxdg-shell.so", "wayland-decoration-client/libbradient.so",
              "platforminputcontexts/libcomposeplatforminputcontextplugin.so",
              "platforminputcontexts/libibusplatforminputcontextplugin.so",
              "iconengines/libqsvgicon.so", "imageformats/libqsvg.so"]
QT_TRANSLATIONS = ["qtbase_de.qm", "qtbase_zh_CN.qm"]
COMPILED_IN = ["fonts-inter", "fonts-jetbrains-mono", "libcli11-dev", "nlohmann-json3-dev"]

README = """Samsa, a desktop workbench for Apache Kafka

Run bin/samsa, or link it into a folder of your PATH:

    ln -s "$PWD/bin/samsa" ~/.local/bin/samsa

This folder can be moved. Stop local clusters first, with: samsa cluster down --all

The machine needs glibc {glibc} or later, a libstdc++ with GLIBCXX_{glibcxx}, and these libraries:

{libraries}

share/doc/samsa has the license of Samsa (copyright) and of all that it bundles (BUNDLED.txt).
The bundled libraries, such as OpenSSL, get no updates from your distribution. Replace this folder to update them.
"""


def output(*command: str | Path) -> str:
    run = subprocess.run(command, capture_output=True, text=True, check=False, env={**os.environ, "LC_ALL": "C"})
    if run.returncode != 0:
        sys.exit(f"archive: {' '.join(map(str, command))} failed: {run.stderr.strip()}")
    return run.stdout


def copy(source: Path, target: Path) -> None:
    if not source.exists():
        sys.exit(f"archive: {source} is missing; run app/setup")
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.copyfile(source, target)


def bundle_libraries(folder: Path, binaries: list[Path], origins: dict[Path, Path]) -> set[str]:
    """Copies what `binaries` need into `folder`, and returns the names of the libraries that are left to the host."""
    left_to_host = set()
    for binary in binaries:  # The list grows.
        found = dict(re.findall(r"^\t(\S+) => (/.*) \(0x", output("ldd", binary), re.MULTILINE))
        for name in output("patchelf", "--print-needed", binary).split():
            if HOST_LIBRARIES.fullmatch(name):
                left_to_host.add(name)
                continue
            if not (folder / name).exists():
                if name not in found:
                    sys.exit(f"archive: {binary.name} needs {name}, which is not installed")
                origins[folder / name] = Path(found[name])
                copy(Path(found[name]), folder / name)
                binaries.append(folder / name)
    return left_to_host


def set_search_paths(folder: Path, binaries: list[Path]) -> None:
    """A program's RPATH also serves the libraries and plugins that it loads, so most of those stay unmodified. Unlike
    LD_LIBRARY_PATH, it is not inherited by ssh, kubectl or java, and the user's environment cannot override it."""
    for binary in binaries:
        if binary.name.startswith("samsa") or output("patchelf", "--print-rpath", binary).strip():
            path = "$ORIGIN" if binary.parent == folder else f"$ORIGIN/{os.path.relpath(folder, binary.parent)}"
            output("patchelf", "--force-rpath", "--set-rpath", path, binary)


def package_of(file: Path) -> str:
    # dpkg knows a file under /lib or under /usr/lib, whichever its package named.
    path = str(file.resolve()).removeprefix("/usr")
    run = subprocess.run(["dpkg-query", "-S", path, "/usr" + path], capture_output=True, text=True, check=False)
    if not run.stdout:
        sys.exit(f"archive: {file} belongs to no package, so its license is not known")
    return run.stdout.partition(": ")[0]


def add_licenses(root: Path, origins: dict[Path, Path]) -> None:
    documents = root / "share/doc/samsa"
    files = {package: ["(compiled into the programs)"] for package in COMPILED_IN}
    for target, origin in sorted(origins.items()):
        files.setdefault(package_of(origin), []).append(str(target.relative_to(root)))
    lines = ["Each entry names a package, its source and version, its license file, and the files taken from it.",
             "`apt-get source NAME=VERSION` fetches the source on the distribution that made this archive:",
             output("sh", "-c", '. /etc/os-release; echo "$PRETTY_NAME"').strip() + ".",
             "Licenses that refer to /usr/share/common-licenses mean common-licenses/ in this folder.",
             "The lib*.copyright files cover the other libraries in lib/samsa, and jsoncons.", ""]
    for package, names in sorted(files.items()):
        name = package.partition(":")[0]
        copy(Path("/usr/share/doc", name, "copyright"), documents / f"bundled/{name}.copyright")
        source = output("dpkg-query", "-W", "-f", "${source:Package}=${source:Version}", package)
        lines += [f"{name}  {source}  bundled/{name}.copyright", *(f"    {each}" for each in names)]
    shutil.copytree("/usr/share/common-licenses", documents / "common-licenses")
    (documents / "BUNDLED.txt").write_text("\n".join(lines) + "\n")


def newest_version(prefix: str, symbols: str) -> str:
    versions: list[str] = re.findall(rf"\b{prefix}_([\d.]+)\b", symbols)
    return max(versions, key=lambda version: [int(part) for part in version.split(".")])


def make_relocatable(root: Path) -> None:
    folder = root / "lib/samsa"
    origins: dict[Path, Path] = {}
    binaries = sorted(path for path in folder.iterdir() if not path.is_symlink())
    query = ["/usr/lib/qt6/bin/qtpaths", "--query"]
    for kind, names in [("plugins", QT_PLUGINS), ("translations", QT_TRANSLATIONS)]:
        source = Path(output(*query, f"QT_INSTALL_{kind.upper()}").strip())
        origins |= {folder / kind / name: source / name for name in names}
    for target, origin in origins.items():
        copy(origin, target)
    binaries += [folder / "plugins" / name for name in QT_PLUGINS]
    left_to_host = bundle_libraries(folder, binaries, origins)
    set_search_paths(folder, binaries)
    (folder / "qt.conf").write_text("[Paths]\nPrefix = .\nPlugins = plugins\nTranslations = translations\n")
    add_licenses(root, origins)
    symbols = output("objdump", "-p", *binaries)
    (root / "README.txt").write_text(README.format(
        glibc=newest_version("GLIBC", symbols), glibcxx=newest_version("GLIBCXX", symbols),
        libraries="\n".join(f"    {name}" for name in sorted(left_to_host))))


def main() -> int:
    if len(sys.argv) != 3 or not sys.argv[2].endswith((".tar", ".tar.gz", ".tar.xz")):
        print(__doc__, file=sys.stderr)
        return 2
    installed, archive = (Path(each).resolve() for each in sys.argv[1:])
    with tempfile.TemporaryDirectory(dir=archive.parent) as scratch:
        root = Path(scratch, archive.name.partition(".tar")[0])
        shutil.copytree(installed, root, symlinks=True)
        make_relocatable(root)
        packed = Path(scratch, archive.name)
        os.environ.setdefault("XZ_OPT", "-T0")
        output("tar", "--create", "--auto-compress", "--sort=name", "--owner=0", "--group=0", "--numeric-owner",
               "--mode=u+rwX,go=rX", "--file", packed, "--directory", scratch, root.name)
        packed.replace(archive)
    return 0


if __name__ == "__main__":
    sys.exit(main())
