"""For benchmarks: a throwaway local cluster, and commands that are timed in turns."""
import collections
import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
BIN = pathlib.Path(os.environ.get("SAMSA_BUILD", ROOT / "build/release")) / "bin"
SAMSA = BIN / "samsa"
Run = collections.namedtuple("Run", "seconds cpu megabytes output")


def build(target):
    """Builds a benchmark's own program, which tests/run leaves out."""
    subprocess.run(["cmake", "--build", BIN.parent, "--target", target], check=True, stdout=sys.stderr)


@contextlib.contextmanager
def cluster(*options):
    """Yields what `samsa cluster env` prints."""
    with tempfile.TemporaryDirectory(prefix="samsa-bench-") as home:
        os.environ["SAMSA_HOME"] = home
        subprocess.run([SAMSA, "cluster", "up", "bench", *options], check=True, stdout=subprocess.DEVNULL)
        try:
            lines = subprocess.check_output([SAMSA, "cluster", "env", "bench"], text=True).splitlines()
            yield dict(line.split("=", 1) for line in lines)
        finally:
            subprocess.run([SAMSA, "cluster", "down", "bench"], stdout=subprocess.DEVNULL,
                           env={**os.environ, "SAMSA_HOME": home})


def timed(command):
    """Runs a shell pipeline, which has to succeed. Memory is the peak of its largest process."""
    with tempfile.NamedTemporaryFile("r") as usage:
        begin = time.monotonic()
        done = subprocess.run(["time", "-f", "[%U, %S, %M]", "-o", usage.name, "bash", "-o", "pipefail", "-c", command], capture_output=True)
        seconds = time.monotonic() - begin
        if done.returncode != 0:
            raise SystemExit(f"{command} failed:\n{done.stderr.decode()}")
        user, system, kilobytes = json.load(usage)
    return Run(seconds, user + system, kilobytes / 1000, done.stdout)


def report(name, runs):
    """Prints a line and returns the median time."""
    times = [run.seconds for run in runs]
    print(f"{name:24} {statistics.median(times):6.2f} s ({min(times):.2f} to {max(times):.2f}), "
          f"{statistics.median(run.cpu for run in runs):.2f} s of CPU, {max(run.megabytes for run in runs):.0f} MB", flush=True)
    return statistics.median(times)
