"""The rules of app/release, in a tree with the project's versions and with fake scripts that build nothing."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
VERSIONED = ["CMakeLists.txt", "app/pytest-samsa/pyproject.toml", "app/junit-samsa/pom.xml", "app/node-samsa/package.json"]
VERSION = re.search(r"project\(samsa VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[1]
TAG = f"v{VERSION}"
CHECKS = "tests/compatibility/delivery"
MADE = {
    "app/package": [f"samsa_{VERSION}+1_amd64.deb"],
    "app/archive": [f"samsa-{VERSION}+1-linux-x86_64.tar.xz"],
    "app/image": ["dist/samsa-image.tar"],
    "app/wheel": [f"dist/samsa_engine-{VERSION}-py3-none-manylinux_2_34_x86_64.whl",
                  f"dist/pytest_samsa-{VERSION}-py3-none-any.whl",
                  f"dist/samsa-engine-linux-x86_64-{VERSION}.jar", f"dist/junit-samsa-{VERSION}.jar",
                  f"dist/samsa-engine-linux-x64-{VERSION}.tgz", f"dist/node-samsa-{VERSION}.tgz"],
}


class ReleaseTest(unittest.TestCase):
    def setUp(self):
        self.tree = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.folder = self.tree / "build" / TAG
        for name in ["app/release", *VERSIONED]:
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.tree / name)
        self.fake("bin/id", "echo 0")
        self.fake("app/setup", "mkdir -p build/dist")
        for script, files in MADE.items():
            self.fake(script, f"cd build && touch {' '.join(files)}")
        for check in ("package", "archive", "containers/podman", "packages"):
            self.fake(f"{CHECKS}/{check}", "true")

    def fake(self, name, command):
        script = self.tree / name
        script.parent.mkdir(parents=True, exist_ok=True)
        script.write_text(f"#!/bin/sh\n{command}\n")
        script.chmod(0o755)

    def release(self, *words, code):
        environment = {**os.environ, "PATH": f"{self.tree}/bin:{os.environ['PATH']}"}
        result = subprocess.run([self.tree / "app/release", *words], env=environment, capture_output=True, text=True)
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stderr

    def assert_nothing_was_built(self):
        self.assertFalse((self.tree / "build").exists())

    def test_the_projects_versions_agree(self):
        self.release(TAG, "version", code=0)
        self.assert_nothing_was_built()

    def test_another_tag_is_refused(self):
        for tag in (VERSION, f"{TAG}1", f"{TAG}-rc1", "v"):
            self.assertIn(f"the tag {tag} disagrees", self.release(tag, code=1))
        self.assert_nothing_was_built()

    def test_a_file_with_another_version_is_named(self):
        for name in VERSIONED:
            with self.subTest(name):
                (self.tree / name).write_text((ROOT / name).read_text().replace(VERSION, "99.0.0"))
                refusal = self.release(TAG, "image", code=1)
                shutil.copy(ROOT / name, self.tree / name)
                self.assertEqual(re.findall(r"(\S+) has the version '(.*)'", refusal), [(name, "99.0.0")])
        self.assert_nothing_was_built()

    def test_an_unknown_part_is_refused(self):
        self.assertIn("no part is named 'jar'", self.release(TAG, "package", "jar", code=2))
        self.assert_nothing_was_built()

    def test_a_user_who_cannot_try_the_files_is_refused(self):
        self.fake("bin/id", "echo 1000")
        self.assertIn("only root", self.release(TAG, code=1))
        self.assert_nothing_was_built()

    def test_the_folder_has_the_tried_files_and_their_checksums(self):
        self.fake("app/setup", f"mkdir -p build/dist && touch build/dist/samsa_engine-{VERSION}-py3-none-win_amd64.whl")
        self.release(TAG, code=0)
        names = [pathlib.Path(file).name for files in MADE.values() for file in files]
        self.assertCountEqual(os.listdir(self.folder), [*names, "SHA256SUMS"])
        self.assertCountEqual((self.folder / "SHA256SUMS").read_text().split()[1::2], names)

    def test_a_file_that_did_not_pass_is_not_released(self):
        for part, check, ending in [("package", "package", "deb"), ("archive", "archive", "xz"),
                                    ("image", "containers/podman", "tar"), ("engine", "packages", "jar")]:
            with self.subTest(part):
                self.release(TAG, code=0)
                self.fake(f"{CHECKS}/{check}", "exit 77")  # The check was left out.
                self.release(TAG, part, code=77)
                self.fake(f"{CHECKS}/{check}", "true")
                self.assertEqual(list(self.folder.glob(f"*.{ending}")), [])
                self.assertIn("lacks", self.release(TAG, "checksums", code=1))
                self.assertFalse((self.folder / "SHA256SUMS").exists())


if __name__ == "__main__":
    unittest.main()
