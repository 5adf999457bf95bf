#!/usr/bin/env python3
"""Packs an installed Samsa with the libraries that it needs, so that it runs from any folder on other distributions.

    make_archive.py INSTALLED OUT.tar.xz

INSTALLED is a prefix that `cmake --install` filled. OUT may also end in .tar.gz or .tar, which are quicker to make.
It needs Debian or Ubuntu, because the licenses come from dpkg.
"""
import os
import platform
import re
import shutil
import sys
import tempfile
from pathlib import Path

from bundling import Bundle, output

# The host provides these. They belong to its C library or its desktop, or libraries of the host that Samsa loads need
# them in the host's own version.
HOST_LIBRARIES = re.compile(r"(ld-linux.*|lib(c|m|dl|rt|pthread|resolv|gcc_s|z|expat|glib-2\.0|gobject-2\.0"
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

F1 opens the manual in the window, and `samsa help manual` lists its pages. Its files are in share/samsa/manual.

This folder can be moved. Stop local clusters first, with: samsa cluster down --all

The machine needs glibc {glibc} or later, and these libraries:

{libraries}

share/doc/samsa has the license of Samsa (copyright) and of all that it bundles (BUNDLED.txt).
The bundled libraries, such as OpenSSL, get no updates from your distribution. Replace this folder to update them.
"""


def make_relocatable(root: Path) -> None:
    folder = root / "lib/samsa"
    bundle = Bundle(folder, Path("/"), platform.machine())
    query = ["/usr/lib/qt6/bin/qtpaths", "--query"]
    for kind, names in [("plugins", QT_PLUGINS), ("translations", QT_TRANSLATIONS)]:
        source = Path(output(*query, f"QT_INSTALL_{kind.upper()}").strip())
        for name in names:
            bundle.add(source / name, folder / kind / name)
    bundle.binaries += [folder / "plugins" / name for name in QT_PLUGINS]
    left_to_host = bundle.add_libraries(HOST_LIBRARIES)
    (folder / "qt.conf").write_text("[Paths]\nPrefix = .\nPlugins = plugins\nTranslations = translations\n")
    bundle.add_licenses(root / "share/doc/samsa", COMPILED_IN, {})
    glibc = ".".join(map(str, bundle.newest_version("GLIBC")))
    (root / "README.txt").write_text(README.format(
        glibc=glibc, libraries="\n".join(f"    {name}" for name in sorted(left_to_host))))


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
