"""Every check belongs to a tier of CI: .ci/run or a part of .ci/extended runs it. tests/bench only measures."""
import os
import pathlib
import re
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
FILES = [path for path in sorted((ROOT / "tests").rglob("*"))
         if path.is_file() and not {"bench", "__pycache__", "target"} & set(path.relative_to(ROOT).parts)]
CORE = {"manual", "profiles"}  # The rest of what --core runs, .ci/extended runs on both engines.


def output(*command):
    return subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout


def code(path):
    """A comment that names a check does not run it."""
    return re.sub(r"(^|\s)#.*", "", path.read_text())


def names(text, word):
    return re.search(rf"(?<![\w-]){re.escape(word)}(?![\w/-])", text) is not None


def is_script(path):
    executable = os.access(path, os.X_OK) and path.read_bytes().startswith(b"#!")
    return executable or re.fullmatch(r"(\w+_)?(check|rounds|test)\.py", path.name)


EXTENDED = output(".ci/extended", "--commands")
CMAKE = "\n".join(code(path) for path in [*FILES, *ROOT.glob("app/*/CMakeLists.txt"), ROOT / "translations/CMakeLists.txt"]
                  if path.name == "CMakeLists.txt")
TESTS = "\n".join(re.findall(r"add_test\([^)]*\)", CMAKE))


def follow_scripts():
    """Returns the code of all scripts that CI reaches, and the scripts that it does not reach."""
    reached = "\n".join([code(ROOT / ".ci/run"), EXTENDED, TESTS])
    if re.search(r"app/cross \S+ test", EXTENDED):
        reached += code(ROOT / "app/cross")
    scripts = set(filter(is_script, FILES))
    left = set(scripts)

    def is_reached(path):
        if any(each.parent == path.parent and f"/{path.name}" in code(each) for each in scripts - left):
            return True
        if path.name == "check.py" and re.search(rf"(check_in|folder in)[\w ]* {path.parent.name}\b", reached):
            return True
        return names(reached, str(path.relative_to(ROOT))) or (path.name.endswith("_test.py") and path.name in TESTS)

    while found := set(filter(is_reached, left)):
        left -= found
        reached += "\n".join(map(code, found))
    return reached, sorted(str(path.relative_to(ROOT)) for path in left)


class TiersTest(unittest.TestCase):
    def test_every_foreign_check_is_run(self):
        listed = set(output("tests/compatibility/run", "--list").split())
        self.assertEqual(listed - CORE, set(re.findall(r"compatibility/run --only (\S+)", EXTENDED)))
        chosen_by_name = re.findall(r'"\$only" !?= ([\w-]+)', code(ROOT / "tests/compatibility/run"))
        self.assertEqual(set(chosen_by_name) - listed, set(), "add these to the names of tests/compatibility/run")

    def test_every_script_is_run(self):
        self.assertEqual(follow_scripts()[1], [], "add these to a part of .ci/extended")

    def test_every_program_is_run(self):
        users = "\n".join([follow_scripts()[0], *re.findall(r"TARGET_FILE:([\w-]+)", CMAKE)])
        users += "\n".join(path.read_text() for path in FILES if path.suffix == ".py" and path.name != "tiers_test.py")
        own = "\n".join(code(path) for path in FILES if path.name == "CMakeLists.txt")
        programs = re.findall(r"add_executable\(([\w-]+)", own)
        self.assertEqual([name for name in programs if not names(users, name)], [], "add these to a part of .ci/extended")

    def test_every_disabled_test_is_run(self):
        disabled = " ".join(re.findall(r"set_tests_properties\(([^)]*) PROPERTIES[^)]*DISABLED", CMAKE)).split()
        reached = follow_scripts()[0]
        self.assertEqual([name for name in disabled if f"bin/{name}" not in reached], [])

    def test_every_test_file_is_built(self):
        sources = [path for path in FILES if path.name.endswith(("_test.cpp", "_fuzz.cpp"))]
        self.assertEqual([path.name for path in sources if not names(CMAKE, path.name.replace("_fuzz.cpp", "_fuzz"))], [])


if __name__ == "__main__":
    unittest.main()
