#!/usr/bin/env python3
"""Proves the lab with real clients. tests/compatibility/run --only lab prepares what it needs; see README.md."""
import argparse
import concurrent.futures
import os
import signal
import subprocess
import sys
import tempfile
import time
import traceback

import checkup
import faults
import guarantees
import history
import isolation
import libraries
import limits
import mistakes
import registry
import reports
import unused
import verdicts
from rig import Rig

ALL = ("java", "librdkafka", "franz-go")
NATIVE = ("librdkafka", "franz-go")
ONE = ("librdkafka",)
# The experiment, its clients, and the clients with which --core runs it.
EXPERIMENTS = [
    (unused.unused_lab, ALL, ()),
    (faults.lost_response, ALL, ALL),
    (checkup.planted_producers, ALL, ALL),
    (checkup.planted_churn, ALL, ()),
    (checkup.planted_consumers, ALL, NATIVE),
    (checkup.planted_rebalances, ALL, ()),
    (checkup.planted_silence, ALL, ()),
    (checkup.correct_under_chaos, ALL, ()),
    (mistakes.planted_mistakes, ALL, ()),
    (mistakes.corrected_mistakes, ALL, ()),
    (mistakes.thirty_faults, ("franz-go",), ()),
    (verdicts.right_verdicts, ONE, ()),
    (verdicts.no_false_verdicts, ONE, ()),
    (faults.cut_off_leader, ALL, ("franz-go",)),
    (history.snapshots_under_load, ALL, ()),
    (history.kafka_on_a_fork, ("java",), ()),
    (history.rewinds, ALL, ALL),
    (history.killed_rewinds, ALL, ()),
    (history.clock, ALL, ONE),
    (guarantees.acknowledged_after_a_retry, ONE, ()),
    (guarantees.acknowledged_despite_a_lost_disk, ONE, ()),
    (guarantees.leader_lacks_a_batch, ONE, ()),
    (guarantees.killed_during_a_creation, ONE, ()),
    (guarantees.missed_abort_stays_aborted, ONE, ()),
    (guarantees.missed_abort_blocks_no_reader, ONE, ()),
    (guarantees.missed_tombstone, ONE, ()),
    (guarantees.retry_across_a_jump, ONE, ()),
    (guarantees.transaction_across_a_jump, ONE, ()),
    (guarantees.voters_after_a_rewind, ONE, ()),
    (guarantees.damaged_snapshot, ONE, ()),
    (guarantees.snapshot_without_a_partition, ONE, ()),
    (guarantees.refused_rewind, ONE, ()),
    (registry.late_registry_writes, ONE, ()),
    (limits.huge_requests, ONE, ()),
    (isolation.other_user, ONE, ONE),
    (isolation.no_password_in_captures, ALL, NATIVE),
    (isolation.killed_suites, ONE, ONE),
    (isolation.simultaneous_starts, ONE, ()),
    (reports.duplicates_after_timeouts, ONE, ()),
    (reports.lost_in_a_leader_change, ("java",), ()),
    (reports.unknown_member, ONE, ()),
    (reports.fenced_without_a_rival, ONE, ()),
    (reports.timed_out_despite_retries, ONE, ()),
    (libraries.pytest_plugin, ONE, ONE),
    (libraries.junit_extension, ("java",), ()),
    (libraries.spring_boot, ("java",), ()),
    (libraries.go_example, ("franz-go",), ()),
    (libraries.node_example, ("kafkajs",), ()),
]


def run(experiment, kind, options):
    """Prints the outcome, and returns whether it is a failure."""
    name, began = f"{experiment.__name__} with {kind}", time.monotonic()
    rig = Rig(kind, options)
    try:
        with rig:
            note = experiment(rig)
    except isolation.Skipped as reason:
        print(f"SKIP {name}: {reason}\n", end="", flush=True)
    except Exception:
        words = "\n".join(client.last_words() for client in rig.clients[-4:])
        print(f"FAIL {name}\n{traceback.format_exc()}{words}\n", end="", flush=True)
        return name
    else:
        print(f"ok   {name} ({time.monotonic() - began:.0f} s){f': {note}' if note else ''}\n", end="", flush=True)
    return None


def give_up(*_):
    """Named clusters would outlive this process when a time limit ends it."""
    subprocess.run([os.environ["SAMSA"], "cluster", "down", "--all", "--delete"], check=False)
    os._exit(1)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help="an experiment or its module (default: all)")
    parser.add_argument("--core", action="store_true", help="only the short experiments, with 2 rewinds")
    parser.add_argument("--client", action="append", choices=ALL)
    parser.add_argument("--seeds", type=int, nargs="+", default=range(1, 21), help="of the chaos (default: 1 to 20)")
    parser.add_argument("--mistake", action="append", help="only this application of mistakes.py or verdicts.py")
    parser.add_argument("--runs", type=int, default=4, help="how many corrected applications of a client run at a time")
    parser.add_argument("--faults", type=int, default=10, help="per seed; ten include a broker's outage")
    parser.add_argument("--snapshots", type=int, default=20)
    parser.add_argument("--rewinds", type=int)
    parser.add_argument("--requests", type=int, default=2000, help="over which an unused lab's cost is counted")
    parser.add_argument("--jobs", type=int, default=3, help="how many experiments run at a time")
    options = parser.parse_args()
    options.rewinds = options.rewinds or (2 if options.core else 10)
    known = {name for experiment, _, _ in EXPERIMENTS for name in (experiment.__name__, experiment.__module__)}
    if unknown := set(options.names) - known:
        parser.error(f"no experiment is named {', '.join(unknown)}; the choices are {', '.join(sorted(known))}")
    chosen = [(experiment, kind) for experiment, kinds, core in EXPERIMENTS for kind in kinds
              if (kind in core or not options.core) and kind in (options.client or [kind])
              and (not options.names or {experiment.__name__, experiment.__module__} & set(options.names))]
    with tempfile.TemporaryDirectory(prefix="samsa-lab-", ignore_cleanup_errors=True) as home, \
            concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        os.environ["SAMSA_HOME"] = home
        signal.signal(signal.SIGTERM, give_up)
        failed = [name for name in pool.map(lambda each: run(*each, options), chosen) if name]
    print(f"{len(failed)} of {len(chosen)} experiments failed{': ' if failed else ''}{', '.join(failed)}")
    return 1 if failed or not chosen else 0


if __name__ == "__main__":
    sys.exit(main())
