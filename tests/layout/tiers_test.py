"""Every check belongs to a tier of CI: .ci/run, .ci/extended or .ci/hunt runs it. tests/bench only measures."""
import os
import pathlib
import re
import subprocess
import unittest

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent
FILES = [path for path in sorted((ROOT / "tests").rglob("*"))
         if path.is_file() and not {"bench", "__pycache__", "target"} & set(path.relative_to(ROOT).parts)]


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
FOREIGN = output("tests/compatibility/run", "--commands") + output("tests/compatibility/run", "--commands", "--core")
STEPS = code(ROOT / "tests/compatibility/support/steps.sh")
CMAKE = "\n".join(code(path) for path in [*FILES, *ROOT.glob("app/*/CMakeLists.txt"), ROOT / "translations/CMakeLists.txt"]
                  if path.name == "CMakeLists.txt")
TESTS = "\n".join(re.findall(r"add_test\([^)]*\)", CMAKE))


def follow_scripts():
    """Returns the code of all scripts that CI reaches, and the scripts that it does not reach."""
    reached = "\n".join([code(ROOT / ".ci/run"), code(ROOT / ".ci/hunt"), EXTENDED, FOREIGN, STEPS, TESTS])
    if re.search(r"app/cross \S+ test", EXTENDED):
        reached += code(ROOT / "app/cross")
    scripts = set(filter(is_script, FILES))
    left = set(scripts)

    def is_reached(path):
        if any(each.parent == path.parent and f"/{path.name}" in code(each) for each in scripts - left):
            return True
        return names(reached, str(path.relative_to(ROOT))) or (path.name.endswith("_test.py") and path.name in TESTS)

    while found := set(filter(is_reached, left)):
        left -= found
        reached += "\n".join(map(code, found))
    return reached, sorted(str(path.relative_to(ROOT)) for path in left)


class TiersTest(unittest.TestCase):
    def test_every_foreign_check_is_run(self):
        core = re.findall(r"^\S+", output("tests/compatibility/run", "--commands", "--core"), re.MULTILINE)
        extended = re.findall(r"compatibility/run --only (\S+)", EXTENDED)
        self.assertEqual(set(output("tests/compatibility/run", "--list").split()), {*core, *extended})

    def test_each_part_has_its_own_name(self):
        parts = re.findall(r"^# (\S+)$", EXTENDED, re.MULTILINE)
        self.assertCountEqual(parts, set(parts))

    def test_the_guards_name_what_exists(self):
        rows = [line.split() for line in code(ROOT / ".ci/guards").splitlines() if line.strip()]
        parts = {"found", *re.findall(r"^# (\S+)$", EXTENDED, re.MULTILINE)}  # Without a finding, there is no part `found`.
        self.assertCountEqual([name for name, *_ in rows], parts)
        self.assertEqual([path for _, *paths in rows for path in paths if not (ROOT / path).exists()], [])

    def test_every_long_label_is_run(self):
        labels = set(re.findall(r"LABELS? (long-[\w-]+)", CMAKE))
        self.assertEqual(labels, set(re.findall(r"ctest .*-L (long-[\w-]+)", EXTENDED)))

    def test_the_table_names_what_exists(self):
        paths = re.findall(r"tests/compatibility/[\w./-]+", FOREIGN + STEPS)
        self.assertEqual([path for path in paths if not (ROOT / path).exists()], [])
        known = {"-", "control", *re.findall(r"^install_([\w-]+)\(|^ +(\w+)\) start_cluster|\" (\w+) \"", STEPS, re.MULTILINE)}
        known = {"".join(each) for each in known}
        for name, engine, needs, command in (line.split(maxsplit=3) for line in FOREIGN.splitlines()):
            self.assertIn(engine, ("samsa", "apache"), name)
            self.assertLessEqual({need for need in needs.split(",") if not need.startswith("kafka=")}, known, name)
            if command.isidentifier():
                self.assertIn(f"\n{command}() ", STEPS, name)

    def test_every_script_is_run(self):
        self.assertEqual(follow_scripts()[1], [], "add these to tests/compatibility/checks.txt or to .ci/extended")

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
