"""`samsa cluster run` catches twelve applications with one mistake each, and passes their corrected forms."""
import concurrent.futures
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
from typing import NamedTuple

from rig import HERE, WORK, equal, java_command

ONCE = "orders -> payments by id=order"
AT_LEAST_ONCE = "orders -> payments at least once"
PYTHON = [sys.executable, str(HERE / "clients/billing.py")]
SHOP = [*PYTHON, "shop"]


class Mistake(NamedTuple):
    name: str
    expectation: str
    rules: set[str]  # The errors by which it is named. The report has these and no others.
    says: str
    is_job: bool = False  # It runs as part of the command, so it is never killed.
    may_stall: bool = False  # If it drops the last orders, no later commit passes them.


MISTAKES = {
    "java": [
        Mistake("early-commit", AT_LEAST_ONCE, {"lost"}, "Crashed billing"),
        Mistake("commit-outside-transaction", ONCE, {"doubled"}, "Crashed billing"),
        Mistake("no-seek-after-abort", ONCE, {"lost"}, "seek back", may_stall=True),
        Mistake("retry-forever", "orders -> payments, orders.DLT at least once", {"stuck", "stalled"}, "keeps retrying"),
    ],
    "librdkafka": [
        Mistake("auto-commit", AT_LEAST_ONCE, {"lost"}, "Crashed billing"),
        Mistake("ignored-timeouts", AT_LEAST_ONCE, {"lost"}, "has committed past them"),
        Mistake("no-flush", ONCE, {"lost"}, "has no result for", is_job=True),
        Mistake("slow-poll", AT_LEAST_ONCE, {"slow-poll"}, "polls too slowly"),
    ],
    "franz-go": [
        Mistake("commit-before-ack", AT_LEAST_ONCE, {"lost"}, "Crashed billing"),
        Mistake("no-transaction", ONCE, {"doubled"}, "Crashed billing"),
        Mistake("start-at-end", AT_LEAST_ONCE, {"lost"}, "auto.offset.reset=earliest"),
        Mistake("no-idempotence", ONCE, {"no-idempotence", "doubled"}, "duplicated", is_job=True),
    ],
}


def run(kind, mistake, form, *options):
    """Returns the exit code and the report."""
    program = {"java": java_command("Billing"), "librdkafka": PYTHON, "franz-go": [str(WORK / "franz-go-billing")]}[kind]
    billing = shlex.join([*program, mistake.name, form])
    done = subprocess.run(
        [os.environ["SAMSA"], "cluster", "run", "--state", HERE / "clients/topics.yaml", *options,
         "--expect", mistake.expectation, *(["--strict"] if mistake.name == "slow-poll" else []),
         *([] if mistake.is_job else ["--service", f"billing={billing}"]),
         "--", *(["sh", "-c", f"{shlex.join(SHOP)} & {billing} && wait $!"] if mistake.is_job else SHOP)],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=3000)
    return done.returncode, done.stderr


def errors_in(report):
    return set(re.findall(r"^  error .* \[([a-z-]+)\]$", report, re.M))


def has_errors(report, rules, may_stall):
    errors = errors_in(report)
    return errors == rules or (may_stall and "stalled" in errors and errors <= {*rules, "stalled", "stuck"})


def chosen(rig):
    return [mistake for mistake in MISTAKES[rig.kind] if mistake.name in (rig.options.mistake or [mistake.name])]


def planted_mistakes(rig):
    def catch(mistake):
        # The check-up does not blame a slow poll while faults could explain it, so that one runs without them.
        chaos = [] if mistake.name == "slow-poll" else ["--chaos", "--seed", "1", "--seeds", "20"]
        code, report = run(rig.kind, mistake, "planted", *chaos)
        last = report.rpartition("samsa: chaos with seed")[2]
        assert code == 3 and has_errors(last, mistake.rules, mistake.may_stall) and mistake.says in last, \
            f"{mistake.name} ended with {code}:\n{last[-5000:]}"
        seed = re.search(r"seed (\d+) failed", report)
        return f"{mistake.name} {f'at seed {seed[1]}' if seed else 'without faults'}"

    with concurrent.futures.ThreadPoolExecutor() as pool:
        return ", ".join(pool.map(catch, chosen(rig)))


def corrected_mistakes(rig):
    def problem(mistake, seed):
        code, report = run(rig.kind, mistake, "corrected", "--chaos", "--seed", str(seed))
        return f"{mistake.name} ended with {code} at seed {seed}:\n{report[-5000:]}" if code != 0 else None

    with concurrent.futures.ThreadPoolExecutor(rig.options.runs) as pool:
        runs = [pool.submit(problem, mistake, seed) for seed in rig.options.seeds for mistake in chosen(rig)]
    problems = [each.result() for each in runs if each.result()]
    assert not problems, f"{len(problems)} of {len(runs)} runs failed\n" + "\n".join(problems[:10])
    return f"{len(runs)} runs"


def thirty_faults(rig):
    """Only a crash just after a commit shows this mistake."""
    harmless = ["lose-response Produce --times 1", "error Fetch NOT_LEADER_OR_FOLLOWER --times 1", "move-leader orders:0",
                "error Produce NOT_ENOUGH_REPLICAS --times 1", "move-leader payments:1", "delay 20ms --times 2"]
    steps = [f"at {number * 200}ms {harmless[number % len(harmless)]}" for number in range(29)]
    steps.insert(11, "at 2s crash billing OffsetCommit --nth 2")
    folder = pathlib.Path(rig.enter_context(tempfile.TemporaryDirectory()))
    (folder / "all.faults").write_text("\n".join(steps))
    mistake = MISTAKES["franz-go"][0]
    code, report = run("franz-go", mistake, "planted", f"--chaos={folder}/all.faults", f"--shrink={folder}/few.faults")
    fired = re.search(r"shrunk to \d+ of the (\d+) faults", report)
    assert code == 3 and fired and int(fired[1]) >= 25, report[-5000:]  # A fault that hit nothing is left out at once.
    shrunk = (folder / "few.faults").read_text()
    assert len(re.findall(r"^at ", shrunk, re.M)) <= 3 and "crash billing" in shrunk, shrunk
    for form, expected in (("planted", 3), ("corrected", 0)):
        equal(f"the exit code of the {form} form", run("franz-go", mistake, form, f"--chaos={folder}/few.faults")[0], expected)
    return shrunk.splitlines()[0].removeprefix("# ")
