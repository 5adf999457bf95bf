"""What app/setup decides on each system. It runs in a folder of its own, where a stand-in replaces every program that
asks or changes the machine. The systems' descriptions are written out here, and not taken from running systems."""
import io
import os
import pathlib
import shutil
import subprocess
import tarfile
import tempfile
import unittest
from dataclasses import dataclass, replace

ROOT = pathlib.Path(__file__).resolve().parents[2]


@dataclass
class System:
    os_release: str
    glibc: str
    rdkafka: str  # The version that apt offers.
    has_headers: bool = False  # It offers jsoncons, and a dtl that is new enough.
    mirrors: str = "Ubuntu http://mirror.example/ubuntu/"  # The origin and the address of each package source.
    installed_rdkafka: str = ""
    gcc: str = "c++ (conda-forge gcc 16.2.0-7) 16.2.0"
    trouble: str = ""  # "source": a package source is dead. "conflict": an installed package excludes one of ours.


DEBIAN_MIRRORS = "Debian http://mirror.example/debian-security/\nDebian http://mirror.example/debian/"
DEBIAN_11 = System('PRETTY_NAME="Debian GNU/Linux 11 (bullseye)"\nVERSION_ID="11"\nVERSION_CODENAME=bullseye\nID=debian',
                   "2.31", "1.6.0-1", mirrors=DEBIAN_MIRRORS)
DEBIAN_12 = System('PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nVERSION_ID="12"\nVERSION_CODENAME=bookworm\nID=debian',
                   "2.36", "2.0.2-1", mirrors=DEBIAN_MIRRORS)
DEBIAN_13 = System('PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nVERSION_ID="13"\nVERSION_CODENAME=trixie\nID=debian',
                   "2.41", "2.8.0-1", True, DEBIAN_MIRRORS)
DEBIAN_TESTING = System('PRETTY_NAME="Debian GNU/Linux forky/sid"\nVERSION_CODENAME=forky\nID=debian',
                        "2.42", "2.13.0-1", True, DEBIAN_MIRRORS)
LMDE_6 = replace(DEBIAN_12, os_release='PRETTY_NAME="LMDE 6 (faye)"\nVERSION_ID="6"\nVERSION_CODENAME=faye\n'
                                       "ID=linuxmint\nID_LIKE=debian\nDEBIAN_CODENAME=bookworm")
UBUNTU_22 = System('PRETTY_NAME="Ubuntu 22.04.5 LTS"\nVERSION_ID="22.04"\nVERSION_CODENAME=jammy\n'
                   "ID=ubuntu\nID_LIKE=debian\nUBUNTU_CODENAME=jammy", "2.35", "1.8.0-1build1")
UBUNTU_23 = System('PRETTY_NAME="Ubuntu 23.10"\nVERSION_ID="23.10"\nVERSION_CODENAME=mantic\n'
                   "ID=ubuntu\nID_LIKE=debian\nUBUNTU_CODENAME=mantic", "2.38", "2.2.0-1")
UBUNTU_24 = System('PRETTY_NAME="Ubuntu 24.04.3 LTS"\nVERSION_ID="24.04"\nVERSION_CODENAME=noble\n'
                   "ID=ubuntu\nID_LIKE=debian\nUBUNTU_CODENAME=noble", "2.39", "2.3.0-1build2")
UBUNTU_26 = System('PRETTY_NAME="Ubuntu 26.04 LTS"\nVERSION_ID="26.04"\nVERSION_CODENAME=resolute\n'
                   "ID=ubuntu\nID_LIKE=debian\nUBUNTU_CODENAME=resolute", "2.43", "2.13.0-1", True)
MINT_21 = replace(UBUNTU_22, os_release='PRETTY_NAME="Linux Mint 21.3"\nVERSION_ID="21.3"\nVERSION_CODENAME=virginia\n'
                                        'ID=linuxmint\nID_LIKE="ubuntu debian"\nUBUNTU_CODENAME=jammy')
MINT_22 = replace(UBUNTU_24, os_release='PRETTY_NAME="Linux Mint 22"\nVERSION_ID="22"\nVERSION_CODENAME=wilma\n'
                                        'ID=linuxmint\nID_LIKE="ubuntu debian"\nUBUNTU_CODENAME=noble',
                  mirrors="linuxmint http://mint.example/\nUbuntu http://mirror.example/ubuntu/")
POP_24 = replace(UBUNTU_24, os_release='PRETTY_NAME="Pop!_OS 24.04 LTS"\nVERSION_ID="24.04"\nVERSION_CODENAME=noble\n'
                                       'ID=pop\nID_LIKE="ubuntu debian"\nUBUNTU_CODENAME=noble')

# Each stand-in also writes its call into $CALLS.
STAND_INS = {
    "id": "echo 1000",
    "sudo": 'exec "$@"',
    "getconf": 'echo "glibc $GLIBC"',
    "c++": 'echo "$GCC"',
    "cmake": 'case $1 in --version) echo cmake version 4.4.0;; -S) grep -q upstream "$2/CMakeLists.txt";; esac',
    "pkg-config": '[ -z "$PKG_CONFIG_PATH" ] && [ -n "$INSTALLED_RDKAFKA" ] && echo "$INSTALLED_RDKAFKA"',
    "dpkg-query": '[ "$3" = librdkafka-dev ] && [ -n "$INSTALLED_RDKAFKA" ] && echo install ok installed',
    "dpkg-deb": """cd "$3" && mkdir -p usr/include/jsoncons usr/include/jsoncons_ext usr/include/dtl &&
        mkdir -p usr/share/doc/lib${3##*/}-dev && touch usr/share/doc/lib${3##*/}-dev/copyright""",
    "apt-cache": """case "$*" in
        'policy librdkafka-dev') printf 'librdkafka-dev:\\n  Installed: (none)\\n  Candidate: %s\\n' "$RDKAFKA";;
        'policy libjsoncons-dev') [ "$HAS_HEADERS" = False ] || echo Candidate: 1.3.2-1;;
        'policy libdtl-dev') [ "$HAS_HEADERS" = False ] && echo Candidate: 1.20-1 || echo Candidate: 1.21-1;;
        *) exit 100;;
    esac""",
    # As on a new machine, apt knows no package source until it has been updated.
    "apt-get": """case "$*" in
        '-qq update') touch "$CALLS.updated"; [ "$TROUBLE" != source ];;
        indextargets*) [ ! -e "$CALLS.updated" ] || echo "$MIRRORS";;
        *sourcelist*update) cat apt/sources.list >>"$CALLS"; ! grep -q outdated.example apt/sources.list;;
        *'source --download-only librdkafka') cp "$TARBALL" .; touch "${TARBALL##*/}.asc" librdkafka_2.13.0-1.debian.tar.xz;;
        *'download libjsoncons-dev') touch libjsoncons-dev_1.3.2-1_all.deb;;
        *'download libdtl-dev') touch libdtl-dev_1.21-1_all.deb;;
        '-qq install '*--no-remove*) [ "$TROUBLE" != conflict ];;
        '-qq install '*) ;;
        *) exit 100;;
    esac""",
}


class Setup:
    """One run of app/setup."""

    def __init__(self, system):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            self.prepare(folder, system)
            environment = {
                "PATH": f"{folder}/bin:{os.environ['PATH']}", "OS_RELEASE": f"{folder}/os-release",
                "CALLS": f"{folder}/calls", "TARBALL": f"{folder}/librdkafka_2.13.0.orig.tar.gz", "GLIBC": system.glibc,
                "RDKAFKA": system.rdkafka, "INSTALLED_RDKAFKA": system.installed_rdkafka, "MIRRORS": system.mirrors,
                "HAS_HEADERS": str(system.has_headers), "TROUBLE": system.trouble, "GCC": system.gcc}
            done = subprocess.run(["bash", folder / "app/setup"], env=environment, text=True, check=False,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            self.code, self.output = done.returncode, done.stdout
            self.calls = (folder / "calls").read_text().splitlines()
            self.is_stamped = (folder / "build/.setup-run").exists()
        self.installed = {word for call in self.calls if call.startswith("apt-get -qq install") for word in call.split()}
        self.sources = [call for call in self.calls if call.startswith("deb")]
        self.builds_rdkafka = any(call.startswith("cmake --build") for call in self.calls)

    @staticmethod
    def prepare(folder, system):
        for path in ("app/install", "bin"):
            (folder / path).mkdir(parents=True)
        for path in ("app/setup", "app/install/debian.sh"):
            shutil.copy(ROOT / path, folder / path)
        (folder / "app/install/other_distribution").write_text("echo another distribution")
        (folder / "os-release").write_text(system.os_release)
        (folder / "calls").touch()
        for program, code in STAND_INS.items():
            (folder / "bin" / program).write_text(f'#!/bin/sh\necho "{program} $*" >>"$CALLS"\n{code}\n')
            (folder / "bin" / program).chmod(0o755)
        with tarfile.open(folder / "librdkafka_2.13.0.orig.tar.gz", "w:gz") as tarball:
            member = tarfile.TarInfo("confluentinc-librdkafka-abcdef/CMakeLists.txt")
            member.size = len(b"upstream")
            tarball.addfile(member, io.BytesIO(b"upstream"))


def sources(distribution, suite, mirror=None):
    """The lines with which librdkafka, jsoncons and dtl are fetched."""
    keyring = f"[signed-by=/usr/share/keyrings/{distribution}-archive-keyring.gpg]"
    address = mirror or f"http://mirror.example/{distribution}/"
    return [f"{kind} {keyring} {address} {suite}" for kind in ("deb-src", "deb", "deb")]


class SetupTest(unittest.TestCase):
    def succeed(self, system):
        setup = Setup(system)
        self.assertEqual((setup.code, setup.is_stamped), (0, True), setup.output)
        return setup

    def test_an_old_release_is_refused_before_sudo(self):
        for system, name, oldest in [(DEBIAN_11, "11 (bullseye)", "Debian 12"), (UBUNTU_22, "22.04.5 LTS", "Ubuntu 24.04"),
                                     (UBUNTU_23, "23.10", "Ubuntu 24.04"), (MINT_21, "Mint 21.3", "Ubuntu 24.04")]:
            with self.subTest(name):
                setup = Setup(system)
                self.assertEqual((setup.code, setup.is_stamped, setup.calls), (1, False, ["getconf GNU_LIBC_VERSION"]))
                self.assertIn(f"{name} is too old to build Samsa, which needs {oldest} or later", setup.output)
                self.assertEqual("archive" in setup.output, system is not DEBIAN_11)

    def test_an_old_compiler_is_refused_before_sudo(self):
        for gcc, found in [("c++ (Debian 12.2.0-14+deb12u1) 12.2.0", "12.2.0"), ("", "missing")]:
            with self.subTest(found):
                setup = Setup(replace(DEBIAN_12, gcc=gcc))
                self.assertEqual((setup.code, setup.is_stamped, setup.installed), (1, False, set()))
                self.assertIn(f"Samsa needs GCC 16 or later, but `c++` is {found}.", setup.output)

    def test_an_old_librdkafka_is_replaced_by_the_next_releases_upstream_source(self):
        of_debian, of_ubuntu = sources("debian", "trixie main"), sources("ubuntu", "resolute main universe")
        for system, expected in [(DEBIAN_12, of_debian), (LMDE_6, of_debian), (UBUNTU_24, of_ubuntu), (MINT_22, of_ubuntu),
                                 (POP_24, of_ubuntu), (replace(UBUNTU_24, rdkafka="(none)"), of_ubuntu)]:
            with self.subTest(system):
                setup = self.succeed(system)
                self.assertEqual(setup.sources, expected)
                self.assertTrue(setup.builds_rdkafka)
                self.assertEqual(setup.installed & {"librdkafka-dev", "libjsoncons-dev", "libdtl-dev", "qt6-base-dev"},
                                 {"qt6-base-dev"})

    def test_a_new_enough_librdkafka_is_installed(self):
        for system in DEBIAN_13, DEBIAN_TESTING, UBUNTU_26, replace(UBUNTU_26, rdkafka="1:2.6.1-1"):
            with self.subTest(system):
                setup = self.succeed(system)
                self.assertEqual((setup.sources, setup.builds_rdkafka), ([], False))
                self.assertLessEqual({"librdkafka-dev", "libjsoncons-dev", "libdtl-dev", "qt6-base-dev"}, setup.installed)

    def test_an_installed_librdkafka_is_used_only_if_it_is_new_enough(self):
        self.assertFalse(self.succeed(replace(UBUNTU_24, installed_rdkafka="2.11.0")).builds_rdkafka)
        self.assertTrue(self.succeed(replace(UBUNTU_26, installed_rdkafka="2.3.0")).builds_rdkafka)

    def test_a_mirror_without_the_next_release_is_passed_over(self):
        setup = self.succeed(replace(POP_24, mirrors="Ubuntu http://outdated.example/ubuntu/"))
        self.assertEqual(setup.sources[1::2], sources("ubuntu", "resolute main universe", "http://archive.ubuntu.com/ubuntu/"))

    def test_a_dead_package_source_does_not_stop_it(self):
        self.assertIn("qt6-base-dev", self.succeed(replace(UBUNTU_24, trouble="source")).installed)

    def test_removing_a_package_is_left_to_the_user(self):
        setup = Setup(replace(DEBIAN_13, trouble="conflict"))
        self.assertEqual((setup.code, setup.is_stamped), (1, False))
        self.assertRegex(setup.output, "sudo apt-get install .*qt6-base-dev")

    def test_nothing_is_installed_on_another_distribution(self):
        setup = self.succeed(System('PRETTY_NAME="Fedora Linux 43"\nID=fedora\nVERSION_ID=43', "2.42", ""))
        self.assertEqual((setup.output, setup.calls), ("another distribution\n", []))


if __name__ == "__main__":
    unittest.main()
