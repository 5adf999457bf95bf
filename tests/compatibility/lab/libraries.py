"""The libraries for pytest, JUnit and Node, and the examples of docs/test-suites.md as they are printed."""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from rig import ROOT, WORK


def succeeds(command, folder):
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600,
                          env={**os.environ, "NODE_PATH": os.pathsep.join([str(WORK / "node/node_modules"), str(ROOT / "app")]),
                               "PATH": os.path.dirname(os.environ["SAMSA"]) + os.pathsep + os.environ["PATH"]})
    assert done.returncode == 0, f"{' '.join(map(str, command))} ended with {done.returncode}:\n{done.stdout[-6000:]}"
    return done.stdout


def examples(rig, language, *files):
    """Writes the manual's blocks in a language to these files of a new folder."""
    folder = pathlib.Path(rig.enter_context(tempfile.TemporaryDirectory(prefix="samsa-example-")))
    blocks = re.findall(rf"^```{language}\n(.*?)^```", (ROOT / "docs/test-suites.md").read_text(), re.M | re.S)
    for file, block in zip(files, blocks, strict=True):
        (folder / file).parent.mkdir(parents=True, exist_ok=True)
        (folder / file).write_text(block)
    return folder


def example_file(rig, name):
    """Copies a file of docs/examples to a new folder."""
    folder = pathlib.Path(rig.enter_context(tempfile.TemporaryDirectory(prefix="samsa-example-")))
    shutil.copy(ROOT / "docs/examples" / name, folder)
    return folder


def pytest_plugin(rig):
    pytest = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider"]
    succeeds(pytest, ROOT / "app/pytest-samsa")
    succeeds(pytest, examples(rig, "python", "test_orders.py", "conftest.py"))


def junit_extension(rig):
    folder = examples(rig, "java", "src/test/java/OrdersTest.java")
    shutil.copytree(ROOT / "app/junit-samsa", folder, dirs_exist_ok=True, ignore=shutil.ignore_patterns("target"))
    assert "in OrdersTest" in succeeds(["mvn", "-B", "package"], folder), "Maven did not run the manual's example"


def go_example(rig):
    folder = example_file(rig, "orders_test.go")
    for name in ("go.mod", "go.sum"):
        shutil.copy(ROOT / "tests/compatibility/clients/go" / name, folder)
    assert "--- PASS" in succeeds(["go", "test", "-v", "-vet=off", "-count=1"], folder)


def node_example(rig):
    succeeds(["node", "--test"], ROOT / "app/node-samsa")
    assert re.search(r"pass 1\b", succeeds(["node", "--test"], example_file(rig, "orders.test.js")))
