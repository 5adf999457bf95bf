"""The lab is closed to other users, keeps no passwords and leaves nothing behind."""
import base64
import contextlib
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile

from rig import PATIENCE, Observer, equal, wait

ASK_SUPERVISOR = """
import socket, sys
connection = socket.socket(socket.AF_UNIX)
try:
    connection.connect("supervisor.sock")
    connection.sendall(b'{"id": 1, "call": "status"}\\n')
    print("answered" if connection.recv(1) else "closed")
except PermissionError:
    print("denied")
except ConnectionError:
    print("closed")
"""


class Skipped(Exception):
    pass


def other_user(rig):
    """The user nobody gets no answer from this experiment's own cluster, even when its files allow the connection."""
    if os.getuid() != 0:
        raise Skipped("only root can act as another user")
    cluster = rig.start("--brokers", "1")
    directory = pathlib.Path(cluster.call("status")["dataDirectory"])

    def ask(**user):
        return subprocess.check_output(["/usr/bin/python3", "-c", ASK_SUPERVISOR], cwd=directory, text=True, timeout=60,
                                       **user).strip()

    nobody = {"user": "nobody", "group": "nogroup", "extra_groups": []}
    equal("the owner", ask(), "answered")
    equal("another user", ask(**nobody), "denied")
    directory.chmod(0o711)
    (directory / "supervisor.sock").chmod(0o666)
    equal("another user, with open permissions", ask(**nobody), "closed")


def no_password_in_captures(rig):
    cluster = rig.start("--brokers", "1", "--secure")
    status = cluster.call("status")
    user = status["users"][0]
    rig.observer = Observer(cluster.bootstrap_servers, **{
        "security.protocol": "SASL_SSL", "sasl.mechanism": "PLAIN", "ssl.ca.location": status["caFile"],
        "sasl.username": user["name"], "sasl.password": user["password"]})
    rig.observer.create("orders")
    cluster.call("traffic", payloads=True)
    rig.producer("shop", "orders", user=user["name"], password=user["password"], ca=status["caFile"]).send(["visible"])

    def capture():
        exchanges = cluster.call("traffic", payloads=True, limit=1000)["exchanges"]
        return exchanges if any(one["api"] == "Produce" for one in exchanges) else None

    exchanges = wait("the record is captured", capture)
    assert any(one["api"] == "SaslAuthenticate" for one in exchanges), "the login was not captured"
    details = [cluster.call("exchange", id=one["id"]) for one in exchanges]
    everything = json.dumps([exchanges, details]).encode() + b"".join(
        base64.b64decode(one[side]["bytes"]) for one in details for side in ("request", "response") if one.get(side))
    assert b"visible" in everything, "the capture has no payloads, so it proves nothing"
    password = user["password"].encode()
    for form in (password, password.hex().encode(), password.hex(" ").encode()):
        assert form not in everything, "the capture holds the password"


def processes_in(home):
    found = []
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            # Without root, only the command lines of Samsa's processes can be read.
            if any(home.encode() in (process / name).read_bytes() for name in ("cmdline", "environ")):
                found.append(process.name)
    return found


def killed_suites(rig):
    """Eight suites run side by side. Half of them are killed alone, and half with their whole process group."""
    home = rig.enter_context(tempfile.TemporaryDirectory(prefix="samsa-suites-"))
    fixture = [sys.executable, "-c", "import pytest_samsa; first = pytest_samsa.Cluster(); first.snapshot('a');"
               "fork = first.fork('a'); fork.fault('pause 2'); first.fault('cut 1 2,3'); print(flush=True); input()"]
    command = [os.environ["SAMSA"], "cluster", "run", "--chaos", "--checkup", "--", "sh", "-c", "echo; read line"]
    suites = [rig.enter_context(subprocess.Popen(each, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                                 start_new_session=True,
                                                 env={**os.environ, "SAMSA_HOME": home}))
              for each in [fixture, command] * 4]
    for suite in suites:
        equal("a suite's first line", suite.stdout.readline(), b"\n")
    clusters = pathlib.Path(home, "clusters")
    equal("the clusters", len(list(clusters.glob("*/cluster.json"))), 12)
    assert len(processes_in(home)) >= 12 * 4, "the search does not find the clusters' processes"
    for number, suite in enumerate(suites):
        (os.kill if number < 4 else os.killpg)(suite.pid, signal.SIGKILL)
        suite.stdin.close()  # It ends the shell, which is the suite's own process and not Samsa's.
    wait("no process is left", lambda: not processes_in(home))
    equal("the directories that are left", [path.name for path in clusters.iterdir() if path.is_dir()], [])


def simultaneous_starts(rig):
    """Clusters that start at the same time in different state directories get different ports."""
    command, starts = [os.environ["SAMSA"], "cluster"], []
    for _ in range(6):
        environment = {**os.environ, "SAMSA_HOME": rig.enter_context(tempfile.TemporaryDirectory())}
        rig.callback(subprocess.run, [*command, "down", "--all", "--delete"], env=environment, capture_output=True)
        starts.append(subprocess.Popen([*command, "up", "--brokers", "1", "--json"], env=environment, text=True,
                                       stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
    outputs = [start.communicate(timeout=PATIENCE)[0] for start in starts]
    equal("the failures", [output for start, output in zip(starts, outputs, strict=True) if start.returncode], [])
    equal("the number of addresses", len({json.loads(output)["bootstrapServers"] for output in outputs}), len(starts))
