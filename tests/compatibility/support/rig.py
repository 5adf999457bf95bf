"""What all of Python's checks share: running Samsa and other programs, judging, and waiting."""

import os
import socket
import subprocess
import sys
import time


def attempt(*command, stdin=None, timeout=600, env=None):
    """Returns the ended process, whatever its exit code. `env` adds to the environment."""
    source = {"stdin": subprocess.DEVNULL} if stdin is None else {"input": stdin}
    return subprocess.run(list(map(str, command)), **source, capture_output=True, encoding="utf-8", timeout=timeout,
                          env=os.environ | (env or {}), check=False)


def run(*command, code=0, secrets=(), with_errors=False, **options):
    """Returns the output of a command that ends with `code` and prints none of the `secrets`.

    `code` may be a tuple of exit codes, or None for any. A crash is never accepted.
    """
    ended = attempt(*command, **options)
    printed = ended.stdout + ended.stderr
    report = f"{' '.join(ended.args)} ended with {ended.returncode}:\n{ended.stdout[-8000:]}{ended.stderr[-8000:]}"
    assert ended.returncode >= 0 and (code is None or ended.returncode in (code if isinstance(code, tuple) else (code,))), report
    assert not any(secret in printed for secret in secrets), f"a secret was printed: {report}"
    return printed if with_errors else ended.stdout


def samsa(*words, **options):
    """Runs the program that SAMSA names, with the options of `run`."""
    return run(os.environ["SAMSA"], *words, **options)


def samsa_cluster(*words, **options):
    return samsa("cluster", *words, **options)


def check(fact, condition, detail=""):
    """Prints one line for the fact, and ends the check if it does not hold."""
    print(("ok   " if condition else "FAIL ") + fact + (f": {detail}" if detail and not condition else ""), flush=True)
    if not condition:
        sys.exit(1)


def equal(what, actual, expected):
    assert actual == expected, f"{what}:\nexpected {expected}\n     got {actual}"


def timed(part, *arguments):
    """Runs one part of a check, and prints its name and time."""
    started = time.monotonic()
    part(*arguments)
    print(f"PASS {part.__name__.replace('_', ' ')} ({time.monotonic() - started:.0f} s)", flush=True)


def wait(what, condition, seconds=180, pause=0.2, ignoring=()):
    """Returns the first true result of the condition. The exceptions in `ignoring` count as false results."""
    deadline, last_error = time.monotonic() + seconds, ""
    while True:
        try:
            if result := condition():
                return result
        except ignoring as error:
            last_error = f": {error}"
        if time.monotonic() > deadline:
            raise AssertionError(f"waited {seconds:.0f} s in vain for this: {what}{last_error}")
        time.sleep(pause)


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]
