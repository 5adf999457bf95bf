"""The verdict of `samsa cluster run` follows the evidence: it tells stalls from losses, and gives the fix that fits."""
import concurrent.futures
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
from typing import NamedTuple

from mistakes import has_errors
from rig import HERE

PROGRAM = [sys.executable, str(HERE / "clients/payments.py")]
ONCE = "orders -> payments"
AT_LEAST_ONCE = "orders -> payments at least once"
SEEDS = ("--chaos", "--seed", "1", "--seeds", "20")
DISCONNECTS = "await-services\nat 1s disconnect\nat 2s disconnect\nat 3s disconnect\nat 4s disconnect\n"
AUDITED = ("--service", f"audit=exec {shlex.join([*PROGRAM, 'audit', 'corrected'])}")


class Case(NamedTuple):
    service: str
    form: str
    expectation: str
    rules: set[str]  # The errors of the report.
    says: str = ""
    options: tuple[str, ...] = ()
    script: str = ""
    keys: str = "binary"
    may_stall: bool = False


CASES = {
    "no-seek": Case("no-seek", "planted", ONCE, {"lost"}, "seek back", SEEDS, may_stall=True),
    "latest": Case("latest", "planted", AT_LEAST_ONCE, {"lost"}, "auto.offset.reset=earliest", SEEDS),
    "latest-without-faults": Case("latest", "planted", ONCE, set()),
    "hang": Case("hang", "planted", AT_LEAST_ONCE, {"stuck", "stalled"}, "has stopped committing"),
    "rebootstrap": Case("rebootstrap", "planted", ONCE, {"stuck", "stalled"}, "metadata.recovery.strategy=none",
                        ("--seeds", "20"), DISCONNECTS),
    "no-rebootstrap": Case("rebootstrap", "corrected", ONCE, set(), script=DISCONNECTS),
    "no-offsets": Case("latest", "corrected", AT_LEAST_ONCE, {"stuck", "stalled"}, "billing sent OffsetFetch",
                       script="error OffsetFetch NOT_COORDINATOR --times 4"),
    "open-transaction": Case("no-seek", "corrected", ONCE, set(), script="crash billing TxnOffsetCommit --nth 2"),
    "audited-loss": Case("drop", "planted", AT_LEAST_ONCE, {"lost"}, "has committed past them", AUDITED),
    "audited": Case("drop", "corrected", ONCE, set(), options=AUDITED),
    "customer-keys": Case("latest", "corrected", AT_LEAST_ONCE, {"unproved"}, "by orderId", keys="customers"),
    "unique-field": Case("latest", "corrected", "orders -> payments by id=value.id", set(), keys="customers"),
}
# The other services have the same two corrected forms.
CORRECTED = {"no-seek": Case("no-seek", "corrected", ONCE, set()),
             "latest": Case("latest", "corrected", AT_LEAST_ONCE, set())}


def run(name, case):
    """Returns the name, and which of several seeds failed."""
    with tempfile.TemporaryDirectory() as folder:
        script = pathlib.Path(folder) / "case.faults"
        script.write_text(case.script)
        done = subprocess.run(
            [os.environ["SAMSA"], "cluster", "run", "--state", HERE / "clients/topics.yaml", *case.options,
             *([f"--chaos={script}"] if case.script else []), "--expect", case.expectation, "--service-wait", "60s",
             "--service", f"billing=exec {shlex.join([*PROGRAM, case.service, case.form])}",
             "--", *PROGRAM, "shop", case.keys],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=3000)
    last = done.stderr.rpartition("samsa: chaos with seed")[2]
    is_right = has_errors(last, case.rules, case.may_stall) and case.says in last
    assert is_right and done.returncode == (3 if case.rules else 0), f"{name} ended with {done.returncode}:\n{last[-5000:]}"
    if fired := re.search(r"the faults that fired are in (.*)", last):
        numbers = re.findall(r"# fault (\d+)$", pathlib.Path(fired[1]).read_text(), re.M)
        assert set(re.findall(r"after fault (\d+)", last)) <= set(numbers), f"{name} names an unlisted fault:\n{last}"
    seed = re.search(r"failed, after (\d+) had passed", last)
    return f"{name} in run {int(seed[1]) + 1}" if seed else name


def run_all(rig, cases):
    with concurrent.futures.ThreadPoolExecutor(rig.options.runs) as pool:
        runs = [pool.submit(run, name, case) for name, case in cases.items()
                if name.partition(" ")[0] in (rig.options.mistake or CASES)]
    problems = [str(each.exception()) for each in runs if each.exception()]
    assert not problems, f"{len(problems)} of {len(runs)} runs failed\n" + "\n".join(problems[:10])
    return [each.result() for each in runs]


def right_verdicts(rig):
    return ", ".join(run_all(rig, CASES))


def no_false_verdicts(rig):
    cases = {f"{name} at seed {seed}": case._replace(options=("--chaos", "--seed", str(seed)))
             for seed in rig.options.seeds for name, case in CORRECTED.items()}
    return f"{len(run_all(rig, cases))} runs"
