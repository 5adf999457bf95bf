"""Lists, continues and forgets unfinished runs, and checks what a run promises and advises.

usage: commands_test.py SAMSA
"""
import os
import signal
import sys
import unittest
from typing import Any

from rig import Ended, Process, Rig, wait_until

SAMSA = os.path.abspath(sys.argv.pop(1))
LINES = [f"line {number}" for number in range(5000)]
TEXT = "".join(f"{line}\n" for line in LINES)


class RunCommandsTest(unittest.TestCase):
    rig: Rig

    @classmethod
    def setUpClass(cls) -> None:
        cls.rig = Rig(SAMSA)
        cls.addClassCleanup(cls.rig.close)

    def setUp(self) -> None:
        self.topic = self.id().rpartition(".")[2]
        self.rig.create(self.topic)
        self.file = self.rig.path / f"{self.topic}.txt"
        self.file.write_text(TEXT)
        self.importing = ["import", str(self.file), "--lines", "-t", self.topic, "-c", "dev", "-y"]

    def start_slowly(self, *words: str, stdin: str = "") -> Process:
        run = self.rig.start(*words, "--rate", "20", stdin=stdin)
        wait_until(lambda: run.has_ended() or bool(self.rig.read(self.topic, committed=False)))
        return run

    def stop(self, *words: str, stdin: str = "") -> None:
        run = self.start_slowly(*words, stdin=stdin)
        run.send(signal.SIGINT)
        self.assert_ends(run.wait(), 130, "stopping")

    def listed(self) -> list[Any]:
        return [run for run in self.rig.samsa("run", "list", "--json").json()["runs"] if run["to"] == self.topic]

    def assert_ends(self, ended: Ended, code: int, words: str) -> None:
        self.assertEqual(ended.code, code, ended)
        self.assertIn(words, " ".join((ended.out + ended.err).split()))

    def assert_continues(self) -> None:
        [run] = self.listed()
        self.assertEqual((run["state"], run["sent"]["value"]), ("stopped", len(self.rig.read(self.topic))))
        self.rig.must("run", "continue", run["id"], "--rate", "0", "-y")
        self.assertEqual(self.rig.read(self.topic), LINES)
        self.assertEqual(self.listed(), [])

    def test_a_pipe_continues(self) -> None:
        self.stop("import", "-", *self.importing[2:], stdin=TEXT)
        self.assert_continues()

    def test_a_replay_continues(self) -> None:
        self.rig.create("source")
        self.rig.write("source", (("key", line) for line in LINES))
        self.stop("replay", "source", "--to-topic", self.topic, "-c", "dev", "-y")
        self.assert_continues()

    def test_forgetting_leaves_only_the_messages(self) -> None:
        piping = ["import", "-", *self.importing[2:], "--id", "given-up"]
        self.stop(*piping, stdin=TEXT)
        self.assertIn("samsa-replay-given-up", self.rig.must("group", "list", "--json").out)
        self.rig.must("run", "forget", "given-up", "-y")
        self.assertEqual(self.listed(), [])
        self.assertNotIn("samsa-replay-given-up", self.rig.must("group", "list", "--json").out)
        self.assertEqual(list(self.rig.path.glob("owner/piped/*given-up*")), [])
        self.assert_ends(self.rig.samsa(*piping, stdin=TEXT), 3, "--allow duplicates")

    def test_starting_over_ends_the_transaction_of_the_old_run(self) -> None:
        run = self.start_slowly(*self.importing)
        wait_until(lambda: 0 < len(self.rig.read(self.topic)) < len(self.rig.read(self.topic, committed=False)))
        run.send(signal.SIGKILL)
        run.wait()
        self.file.write_text(f"new\n{TEXT}")
        self.assert_ends(self.rig.samsa(*self.importing), 3, "Line 1 has changed since it was sent")
        self.assert_ends(self.rig.samsa(*self.importing, "--allow", "duplicates"), 0, "exactly once")
        self.assertEqual(self.rig.must("transaction", "list", "--json").out.count("Ongoing"), 0)
        self.assertEqual(self.rig.read(self.topic)[-len(LINES) - 1:], ["new", *LINES])
        self.assertEqual(self.listed(), [])

    def test_a_run_that_loses_its_topic_does_not_say_that_lines_arrived(self) -> None:
        run = self.start_slowly(*self.importing)
        wait_until(lambda: bool(self.rig.read(self.topic)))
        run.send(signal.SIGSTOP)
        self.rig.delete(self.topic)
        self.rig.create(self.topic)
        run.send(signal.SIGCONT)
        ended = run.wait()
        self.assertNotEqual(ended.code, 0)
        if "was deleted after sending began" in ended.err:  # A broker may refuse a batch before Samsa looks.
            self.assertNotRegex(ended.err, "Lines 1 to|arrived before that")

    def test_a_lost_position_is_no_success(self) -> None:
        self.stop(*self.importing, "--id", "lost")
        self.rig.must("group", "delete", "samsa-replay-lost", "-y")
        ended = self.rig.samsa(*self.importing, "--id", "lost")
        self.assert_ends(ended, 3, "has lost the position")
        self.assertNotIn("exactly once", ended.err)

    def test_a_lasting_refusal_does_not_advise_the_same_command(self) -> None:
        run = self.rig.start(*self.importing, "--rate", "1000")
        wait_until(lambda: run.has_ended() or bool(self.rig.read(self.topic, committed=False)))
        run.send(signal.SIGSTOP)
        self.rig.must("topic", "set", self.topic, "message.timestamp.before.max.ms=0", "-y")
        run.send(signal.SIGCONT)
        ended = run.wait()
        self.assertNotIn("same command", ended.err)
        self.assertTrue(ended.code != 0 or self.rig.read(self.topic) == LINES, ended)

    def test_z_a_name_ends_with_its_cluster(self) -> None:
        """It comes last, because it empties the cluster."""
        self.assert_ends(self.rig.samsa(*self.importing, "--id", "seed"), 0, "exactly once")
        self.assert_ends(self.rig.samsa(*self.importing, "--id", "seed"), 0, "is done")
        self.assertEqual(self.rig.samsa("cluster", "reset", "dev").code, 0)
        self.assert_ends(self.rig.samsa(*self.importing, "--id", "seed", "--create-topics"), 0, "exactly once")
        self.assertEqual(self.rig.read(self.topic), LINES)


class RightsTest(unittest.TestCase):
    def test_a_login_is_promised_transactions_only_if_it_may_use_them(self) -> None:
        rig = Rig(SAMSA, "--secure")
        self.addCleanup(rig.close)
        rig.must("user", "set", "ana", "--password-file", "-", "-y", stdin="a-long-password")
        for topic in ("from", "to"):
            rig.create(topic)
            rig.must("acl", "add", "ana", "--topic", topic, "--operation", "Read", "--operation", "Write", "-y")
        rig.must("produce", "from", stdin="one\n")
        login = rig.path / "ana.properties"
        login.write_text("security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.username=ana\n"
                         f"sasl.password=a-long-password\nssl.ca.location={rig.cluster['caFile']}\n")
        replay = ["replay", "from", "--to-topic", "to", "-F", str(login), "-y"]
        self.assertIn("not allowed to use transactions", " ".join(rig.must(*replay, "--plan").err.split()))
        rig.must("acl", "add", "ana", "--transactional-id", "*", "--operation", "Write", "-y")
        self.assertIn("none is missing", rig.must(*replay).err)


if __name__ == "__main__":
    unittest.main()
