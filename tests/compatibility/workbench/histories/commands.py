"""Runs `samsa`, and reads what its JSON says."""
import json
import os
import subprocess
import time

from cluster import PATIENCE
from model import Notice


def gaps_in(rows):
    return frozenset(Notice(row["topic"], "gap " + row["kind"]) for row in rows)


def differences_in(answer):
    return {Notice(each["topic"], "gap " + each["gap"] if each["kind"] == "gap" else each["kind"], each["group"])
            for each in (answer.get("plan") or {}).get("differences", [])}


def files_in(folders):
    found = set()
    for folder in folders:
        for parent, _, names in os.walk(folder):
            for name in names:
                try:
                    found.add((name, os.stat(os.path.join(parent, name)).st_mtime_ns))
                except FileNotFoundError:
                    pass
    return found


class Samsa:
    """Samsa on one computer. A second folder is a second computer."""

    def __init__(self, program, home, transcript):
        self.program, self.home, self.transcript = program, home, transcript

    def start(self, *words):
        return subprocess.Popen([self.program, *map(str, words), "--json"], stdin=subprocess.DEVNULL, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                                env=os.environ | {"SAMSA_HOME": str(self.home), "LC_ALL": "C.UTF-8"})

    def finish(self, process):
        """Returns the command's JSON, with its exit code under "exit"."""
        try:
            output, errors = process.communicate(timeout=3 * PATIENCE)
        finally:
            process.kill()
        command = " ".join(["samsa", *(word for word in process.args[1:-1] if not word.startswith("--set="))])
        assert process.returncode >= 0, f"{command} crashed: {errors}"
        answer = json.loads(output or "{}")
        answer = (answer if isinstance(answer, dict) else {}) | {"exit": process.returncode}
        plan = answer.get("plan") or {}
        said = [*plan.get("warnings", []), *plan.get("losses", []), answer.get("nothingToDo"), answer.get("verified"),
                answer.get("error", {}).get("message") or (process.returncode and errors.strip())]
        self.transcript += [f"{command}: exit {process.returncode}", *(f"    {each}" for each in said if each)]
        return answer

    def run(self, *words):
        return self.finish(self.start(*words))

    def must(self, *words):
        answer = self.run(*words)
        assert answer["exit"] == 0, "\n".join(self.transcript[-2:])
        return answer

    def run_and_kill(self, words, delay_ms):
        """Kills the command so long after it has first noted its progress. Returns None unless it was faster."""
        folders = [self.home / "backups"]
        before = files_in(folders)
        process = self.start(*words)
        deadline = time.monotonic() + PATIENCE
        while process.poll() is None and files_in(folders) == before and time.monotonic() < deadline:
            time.sleep(0.001)
        time.sleep(delay_ms / 1000)
        process.kill()
        if process.wait() >= 0:
            return self.finish(process)
        process.communicate()
        self.transcript.append(f"samsa {' '.join(process.args[1:-1])}: killed")
        return None
