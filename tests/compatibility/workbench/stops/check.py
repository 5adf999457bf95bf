"""Stops the brokers of random layouts, and checks that exactly the partitions fail that `broker check-stop` named.

    SAMSA=build/release/bin/samsa KAFKA_HOME=... python3 tests/compatibility/workbench/stops/check.py --engine apache

The cluster has four brokers in two racks, and the first three are the controllers. The check stops each broker, a
second one beside it, each rack, and a broker whose partitions are moving. The first rack costs the quorum.
It also applies and undoes each fix that the review offers for availability.
"""

import argparse
import itertools
import json
import os
import random
import signal
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[2]))
import probe
from probe import Partition
from support.rig import attempt, equal, samsa, samsa_cluster, timed, wait

NAME = "stops"
BROKERS = [1, 2, 3, 4]
RACKS = {"rack-1": [1, 3], "rack-2": [2, 4]}
STARTED_MS = int(time.time() * 1000)
MIN_IN_SYNC, UNCLEAN = "min.insync.replicas", "unclean.leader.election.enable"
Failures = dict[str, set[Partition]]


class Cluster:
    def __init__(self) -> None:
        self.ports = {node["id"]: node["port"] for node in self.nodes()}
        self.down: set[int] = set()

    @staticmethod
    def nodes() -> list[dict[str, Any]]:
        return list(json.loads(samsa_cluster("status", NAME, "--json", code=None))["nodes"])

    def running_ports(self) -> list[int]:
        return [port for broker, port in self.ports.items() if broker not in self.down]

    def states(self) -> dict[Partition, probe.State]:
        return probe.metadata(self.running_ports()[0])[1]

    def await_state(self, what: str, holds: Callable[[probe.State], bool]) -> None:
        """Waits until every running broker lists exactly the running ones, and `holds` is true of each partition."""
        def is_reached() -> bool:
            views = [probe.metadata(port) for port in self.running_ports()]
            return all(view == views[0] for view in views) and views[0][0] == set(BROKERS) - self.down and all(
                holds(state) for state in views[0][1].values())
        wait(what, is_reached, ignoring=OSError)

    def await_rest(self) -> None:
        self.await_state("the running replicas are in sync", lambda state: state.leader < 0 and set(state.replicas) <=
                         self.down or set(state.in_sync) == set(state.replicas) - self.down)

    def kill(self, brokers: list[int]) -> None:
        if len(brokers) > 1:  # They are frozen first, so that none of them takes over from another.
            for pid in [node["pid"] for node in self.nodes() if node["id"] in brokers]:
                os.kill(pid, signal.SIGSTOP)
        for broker in brokers:
            samsa_cluster("kill", NAME, broker)
        self.down |= set(brokers)

    def start_all(self) -> None:
        # A start may wait for the quorum, which the next start brings back.
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda broker: samsa_cluster("restart", NAME, broker), self.down))
        self.down.clear()
        self.await_rest()

    def failures(self, before: dict[Partition, probe.State], has_quorum: bool) -> Failures:
        """Writes to every partition with acks=all. Without a quorum, a write that waits for a dead replica times out."""
        states = self.states()
        found: Failures = {"offline": set(), "blocked": set()}
        for leader in {state.leader for state in states.values()}:
            led = [name for name, state in states.items() if state.leader == leader]
            if leader < 0 or leader in self.down:
                found["offline"].update(led)
                continue
            codes = probe.produce(self.ports[leader], led, probe.batch(1, STARTED_MS), -1, 30_000 if has_quorum else 2000)
            for name, code in codes.items():
                if code == probe.NOT_ENOUGH_REPLICAS or code == probe.REQUEST_TIMED_OUT and not has_quorum:
                    found["blocked"].add(name)
                elif code != 0:
                    raise ConnectionError(f"{name} answered with the error {code}")
        # On a busy machine, the controller may fence a running broker for a moment. That is not the stop's doing.
        for name, state in self.states().items():
            if state != states[name] or set(before[name].in_sync) - self.down - set(state.in_sync):
                raise ConnectionError(f"{name} has not settled: {state}")
        return found


def named_in(answer: dict[str, Any], section: str) -> set[Partition]:
    return {(row["topic"], row["partition"]) for row in answer[section] if not row["topic"].startswith("__")}


def stop(cluster: Cluster, brokers: list[int], *words: object) -> dict[str, Any]:
    ended = attempt(os.environ["SAMSA"], "broker", "check-stop", *(words or brokers), "-c", NAME, "--json")
    answer: dict[str, Any] = json.loads(ended.stdout)
    equal("the stopped brokers", answer["stop"]["brokers"], brokers)
    has_quorum = len({1, 2, 3} - cluster.down - set(brokers)) >= 2
    equal("the quorum", answer["stop"]["quorum"], "kept" if has_quorum else "lost")
    is_safe = has_quorum and not answer["offline"] + answer["blocked"] + answer["unclean"]
    equal("the exit code", ended.returncode, 0 if is_safe else 3)
    if len(brokers) == 1:
        plan = json.loads(samsa_cluster("fault", NAME, "kill", *brokers, "--plan", "--json"))["plan"]
        equal("what the lab warns of", plan["warnings"], [] if is_safe else answer["notes"])

    before = cluster.states()
    cluster.kill(brokers)
    if has_quorum:
        cluster.await_state("the controller has noticed the stop",
                            lambda state: state.leader < 0 or not cluster.down & set(state.in_sync))
    predicted = {section: named_in(answer, section) for section in ("offline", "blocked")}
    found = wait("every leader answers", lambda: cluster.failures(before, has_quorum), ignoring=OSError)
    for section, partitions in found.items():
        equal(f"the {section} partitions without {cluster.down}", sorted(partitions), sorted(predicted[section]))
    equal("the unclean elections", {name for name, state in cluster.states().items()
                                    if state.leader >= 0 and state.leader not in before[name].in_sync},
          named_in(answer, "unclean"))
    print(f"without {sorted(cluster.down)}: {len(found['offline'])} offline, {len(found['blocked'])} blocked, "
          f"{len(answer['unclean'])} unclean of {len(before)}, and the quorum is {answer['stop']['quorum']}", flush=True)
    return answer


def all_findings() -> dict[str, list[str]]:
    """The subjects of each finding about availability."""
    found = json.loads(samsa("review", "-c", NAME, "--json", code=(0, 3)))["findings"]
    return {each["id"]: each["subjects"] for each in found if each["area"] == "availability"}


def findings() -> dict[str, list[str]]:
    """Each move leaves its throttle, and removing that would take the move's place as the change to undo."""
    return {finding: subjects for finding, subjects in all_findings().items() if finding != "leftover-throttle"}


def change(cluster: Cluster, *words: str) -> None:
    samsa(*words, "-c", NAME, "--yes")
    samsa("partition", "moves", "--wait", "-c", NAME)
    cluster.await_rest()


def fix_and_undo(cluster: Cluster, finding: str, topic: str) -> None:
    wait(f"{finding} names {topic}", lambda: topic in findings().get(finding, []))
    before = findings()
    change(cluster, "finding", "fix", finding)
    wait(f"{finding} is gone", lambda: finding not in findings())
    change(cluster, "undo")
    wait(f"undo brings {finding} back", lambda: findings() == before)
    change(cluster, "finding", "fix", finding)


def each_fix_works(cluster: Cluster) -> None:
    risks: list[tuple[str, str, list[int], dict[str, object]]] = [
        ("single-replica", "single", [4], {MIN_IN_SYNC: 3}),
        ("min-insync-no-room:topics", "tight", [1, 2, 4], {MIN_IN_SYNC: 3}),
        ("min-insync-no-room:replicas", "pair", [3, 4], {MIN_IN_SYNC: 2}),
        ("min-insync-no-safety:topics", "unsafe", [2, 3, 4], {MIN_IN_SYNC: 1}),
        ("unclean-election:topics", "unclean", [1, 3, 4], {UNCLEAN: True}),
        ("stop-rack", "one-rack", [2, 4], {MIN_IN_SYNC: 1})]
    probe.create_topic(cluster.ports[1], "safe", [[1, 2, 3], [4, 3, 2]], {})
    for _, topic, replicas, settings in risks:
        probe.create_topic(cluster.ports[1], topic, [replicas], settings)
    cluster.await_rest()
    expected = {finding: [topic] for finding, topic, _, _ in risks} | {"few-racks": ["rack rack-1", "rack rack-2"]}
    wait("the review finds the risks and nothing else", lambda: findings() == expected)
    for finding, topic, _, _ in risks:
        fix_and_undo(cluster, finding, topic)
    for finding, setting in [("min-insync-no-room", f"{MIN_IN_SYNC}=3"), ("min-insync-no-safety", f"{MIN_IN_SYNC}=1"),
                             ("unclean-election", f"{UNCLEAN}=true")]:
        change(cluster, "broker", "set", "all", setting)
        fix_and_undo(cluster, f"{finding}:brokers", "safe")
    wait("only the racks are left", lambda: list(findings()) == ["few-racks"])

    assert stop(cluster, [4])["ok"]
    cluster.await_rest()
    assert "safe" in findings()["stop-broker"]
    change(cluster, "finding", "fix", "stop-broker")
    wait("another broker may stop", lambda: "stop-broker" not in findings())
    cluster.start_all()
    wait("the review finds the throttle", lambda: "leftover-throttle" in all_findings())
    change(cluster, "finding", "fix", "leftover-throttle")
    wait("the throttle is gone", lambda: "leftover-throttle" not in all_findings())


def random_layouts_fail_as_predicted(cluster: Cluster, seed: int) -> None:
    chance = random.Random(seed)
    for number in range(16):
        replicas = number % 4 + 1
        settings: dict[str, object] = {UNCLEAN: chance.random() < 0.3}
        if chance.random() < 0.8:  # The others have the brokers' default.
            settings[MIN_IN_SYNC] = chance.randint(1, replicas + 1)
        probe.create_topic(cluster.ports[1], f"random-{seed}-{number}",
                           [chance.sample(BROKERS, replicas) for _ in range(3)], settings)
    cluster.await_rest()
    for broker in BROKERS:
        stop(cluster, [broker])
        if broker == 4:
            stop(cluster, [chance.choice([1, 2, 3])])
        cluster.start_all()
    for rack, brokers in RACKS.items():
        # After the restarts, the leaders have gathered on the brokers that were stopped first.
        samsa("partition", "elect", "-c", NAME, "--yes")
        cluster.await_state("the first replicas lead", lambda state: state.leader == state.replicas[0])
        stop(cluster, brokers, "--rack", rack)
        cluster.start_all()


def fill(port: int, partitions: list[Partition]) -> None:
    wait("the leader takes writes",
         lambda: not any(probe.produce(port, partitions, probe.batch(64, STARTED_MS), 1, 30_000).values()))


def moving_partitions_fail_as_predicted(cluster: Cluster) -> None:
    layouts = {"single": [([4], [4, 1]), ([4], [2, 3]), ([1], [1, 4])],
               "pair": [([4, 2], [4, 2, 1]), ([2, 4], [2, 3]), ([1, 2], [1, 4])]}
    targets: dict[Partition, list[int]] = {}
    for (size, moves), least, unclean in itertools.product(layouts.items(), (1, 2, 3), (False, True)):
        topic = f"moving-{size}-{least}-{unclean}".lower()
        probe.create_topic(cluster.ports[1], topic, [old for old, _ in moves], {MIN_IN_SYNC: least, UNCLEAN: unclean})
        targets |= {(topic, index): after for index, (_, after) in enumerate(moves)}
    cluster.await_rest()
    states = cluster.states()
    for _, leader in itertools.product(range(60), (1, 2, 4)):
        led = [name for name in targets if states[name].leader == leader]
        fill(cluster.ports[leader], led)
    samsa("partition", "assign", *(f"{topic}-{index}={','.join(map(str, after))}" for (topic, index), after in targets.items()),
          "--throttle", "1kB/s", "-c", NAME, "--yes")
    wait("all brokers know of the moves", lambda: all(
        set(after) <= set(view[name].replicas)
        for view in [probe.metadata(port)[1] for port in cluster.running_ports()] for name, after in targets.items()))
    assert stop(cluster, [4])["unclean"], "the moves ended too early"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--seeds", type=int, nargs="*", default=[1])
    parser.add_argument("--port", help="the port of the first broker")
    options = parser.parse_args()
    up = ["--brokers", 4, "--racks", 2, "--set", "replica.fetch.max.bytes=4000"]
    up += ["--port", options.port] if options.port else []
    if options.engine == "apache":
        up += ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]]
    with tempfile.TemporaryDirectory() as home:
        os.environ["SAMSA_HOME"] = home
        try:
            samsa_cluster("up", NAME, *up)
            cluster = Cluster()
            timed(each_fix_works, cluster)
            for seed in options.seeds:
                timed(random_layouts_fail_as_predicted, cluster, seed)
            timed(moving_partitions_fail_as_predicted, cluster)
        finally:
            samsa_cluster("down", NAME, "--delete", code=None)


if __name__ == "__main__":
    main()
