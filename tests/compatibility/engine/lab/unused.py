"""An unused lab adds no system call and no allocation to a request. tests/bench/lab uses this module, too."""
import collections
import json
import os
import pathlib
import re
import shlex
import subprocess
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
# How often a thread waits depends on the timing, and not on the request.
WAITS = {"futex", "epoll_wait", "epoll_pwait", "epoll_pwait2", "sched_yield", "timerfd_settime"}


def broker_script(folder, with_lab, prefix=()):
    """Writes a program for SAMSA_BROKER that runs the broker behind `prefix`, with or without --control-fd."""
    broker = pathlib.Path(os.environ["SAMSA"]).resolve().with_name("samsa-broker")
    script = pathlib.Path(folder, f"broker-{'with' if with_lab else 'without'}-lab")
    script.write_text(f"""#!/bin/bash
[[ " $* " == *" --control-fd "* ]] || exec {shlex.quote(str(broker))} "$@"
kept=()
while [ $# -gt 0 ]; do
  if [ "$1" = --control-fd ] && {str(not with_lab).lower()}; then shift 2; else kept+=("$1"); shift; fi
done
exec {shlex.join(map(str, [*prefix, broker]))} "${{kept[@]}}"
""")
    script.chmod(0o700)
    return str(script)


def cost_per_request(with_lab, prepare, requests):
    """Returns the system calls by name and the allocations of one broker, per request.

    `prepare` takes the broker's address and returns a function that makes a given number of requests.
    """
    with tempfile.TemporaryDirectory(prefix="samsa-unused-") as folder:
        trace, counter, library = (pathlib.Path(folder, name) for name in ("trace", "allocations", "count.so"))
        counter.write_bytes(bytes(8))
        subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", library, HERE / "count_allocations.c"], check=True)
        script = broker_script(folder, with_lab, ["strace", "-D", "-f", "-qq", "-e", "raw=all", "-o", trace, "-E",
                                                  f"LD_PRELOAD={library}", "-E", f"ALLOCATIONS_FILE={counter}"])
        with subprocess.Popen([os.environ["SAMSA"], "cluster", "serve", "--brokers", "1"], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, env={**os.environ, "SAMSA_BROKER": script}) as serve:
            request = prepare(json.loads(serve.stdout.readline())["bootstrapServers"])
            request(20)
            skipped, before = trace.stat().st_size, int.from_bytes(counter.read_bytes(), "little")
            request(requests)
            lines, after = trace.read_text()[skipped:], int.from_bytes(counter.read_bytes(), "little")
    calls = collections.Counter(re.findall(r"^\d+ +(\w+)\(", lines, re.M))
    return {name: count / requests for name, count in calls.most_common()}, (after - before) / requests


def without_waits(calls):
    return sum(count for name, count in calls.items() if name not in WAITS)


def unused_lab(rig):
    from rig import Observer, numbered

    def prepare(servers):
        rig.observer = Observer(servers)
        rig.observer.create("orders")
        producer = rig.producer("shop", "orders")
        return lambda count: producer.send(numbered("v", count))

    (calls, allocations), (plain_calls, plain_allocations) = (
        cost_per_request(with_lab, prepare, rig.options.requests) for with_lab in (True, False))
    figures = (f"{without_waits(calls):.2f} system calls and {allocations:.2f} allocations per request, and "
               f"{without_waits(plain_calls):.2f} and {plain_allocations:.2f} without the lab")
    assert plain_allocations >= 1 and without_waits(plain_calls) >= 2, f"the counters see nothing: {figures}"
    # Heartbeats and timers add fractions. A cost per request would add at least one.
    assert without_waits(calls) < without_waits(plain_calls) + 0.5, f"{figures}: {calls} and {plain_calls}"
    assert allocations < plain_allocations + 0.8, figures
    return figures
