"""Moves the world around a run. After exit code 0, another client must find exactly the model's messages.

usage: model_test.py SAMSA

A seed chooses a job and its moves (jobs.py). It does not decide at which message a run is interrupted, so the model
accepts every outcome that is right. SAMSA_RUNS_SEEDS chooses other seeds, as in "7,20-60". SAMSA_RUNS_PROGRAM replaces
the program, for example by an older version.
"""
import os
import random
import sys
import time

from jobs import Finished, Import, PlainImport, Replay, Resend
from rig import Rig

SEEDS = "6,7,14,26,29,35,47,72"
JOBS = [Import, Replay, Import, Resend, Import, Replay, Import, Resend, Import, PlainImport]


def seeds_of(text: str) -> list[int]:
    ranges = [[int(number) for number in part.split("-")] for part in text.split(",")]
    return [seed for ends in ranges for seed in range(ends[0], ends[-1] + 1)]


def passes(rig: Rig, seed: int) -> bool:
    began = time.monotonic()
    job = JOBS[seed % len(JOBS)](rig, seed, random.Random(seed))
    problem = ""
    try:
        for move in [*job.moves(), job.finish]:
            job.play(move)
    except Finished:
        pass
    except AssertionError as error:
        problem = f"\n    FAILED: {error}"
    job.clean_up()
    print(f"seed {seed}, {type(job).__name__}, {time.monotonic() - began:.0f} s: {' '.join(job.story)}{problem}",
          flush=True)
    return not problem


def main() -> int:
    rig = Rig(os.path.abspath(sys.argv[1]))
    try:
        failed = [seed for seed in seeds_of(os.environ.get("SAMSA_RUNS_SEEDS", SEEDS)) if not passes(rig, seed)]
    finally:
        rig.close()
    print(f"failed seeds: {failed}" if failed else "all seeds passed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
