"""Lists, continues and forgets unfinished runs, and checks what a run promises and advises.

usage: commands_test.py SAMSA
"""
import base64
import os
import random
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

    def test_a_grown_or_copied_file_is_not_repeated(self) -> None:
        self.assert_ends(self.rig.samsa(*self.importing), 0, "exactly once")
        copy = self.rig.path / "copy.txt"
        copy.write_text(TEXT)
        self.assert_ends(self.rig.samsa("import", str(copy), *self.importing[2:]), 3, "--allow duplicates")
        self.file.write_text(f"{TEXT}new\n")
        self.assert_ends(self.rig.samsa(*self.importing), 3, f"tail -n +{len(LINES) + 1}")
        self.file.write_text("new\n")
        self.assert_ends(self.rig.samsa(*self.importing), 0, "exactly once")
        self.assertEqual(self.rig.read(self.topic), [*LINES, "new"])

    def test_a_continued_replay_sends_the_whole_transaction(self) -> None:
        self.rig.create("held")
        self.rig.write("held", [("key", "before")])
        end = self.rig.open_transaction("held", [("key", "first")])
        replay = ["replay", "held", "--to-topic", self.topic, "-c", "dev", "-y"]
        self.assert_ends(self.rig.samsa(*replay), 3, "sends the rest")
        writer = next(child for child in self.rig.children if child.stdin is not None)
        assert writer.stdin is not None
        writer.stdin.write("key|second\n")
        end(True)
        self.assert_ends(self.rig.samsa(*replay), 0, "exactly once")
        self.assertEqual(self.rig.read(self.topic), ["before", "first", "second"])

    def test_a_name_ends_with_a_purge_but_not_with_retention(self) -> None:
        seed = [*self.importing, "--id", "purged"]
        self.assert_ends(self.rig.samsa(*seed), 0, "exactly once")
        self.rig.must("topic", "purge", self.topic, "--allow", "data-loss", "-y")
        self.assert_ends(self.rig.samsa(*seed), 0, "exactly once")
        self.assertEqual(self.rig.read(self.topic), LINES)
        self.rig.must("topic", "purge", self.topic, "--allow", "data-loss", "-y")
        self.rig.must("topic", "set", self.topic, "retention.ms=1", "--allow", "data-loss", "-y")
        self.assert_ends(self.rig.samsa(*seed), 0, "is done")

    def test_a_purge_during_a_run_is_named(self) -> None:
        self.stop(*self.importing)
        self.rig.must("topic", "purge", self.topic, "--allow", "data-loss", "-y")
        ended = self.rig.samsa(*self.importing)
        self.assert_ends(ended, 0, "A purge or retention has deleted")
        self.assertNotIn("exactly once", ended.err)

    def test_a_key_field_may_differ_in_case_but_must_exist(self) -> None:
        table = self.rig.path / "people.csv"
        table.write_text("ID,name\n7,Ana\n8,Bo\n")
        importing = ["import", str(table), *self.importing[3:], "--key-field"]
        ended = self.rig.samsa(*importing, "number")
        self.assertNotEqual(ended.code, 0)
        self.assertIn("none would get a key", " ".join(ended.err.split()))
        self.assert_ends(self.rig.samsa(*importing, "id"), 0, "exactly once")
        self.assertEqual(self.rig.kcat("-C", "-e", "-t", self.topic, "-f", "%k "), "7 8 ")

    def test_plain_values_need_the_registry_of_a_topic_with_schemas(self) -> None:
        self.rig.write(self.topic, [("key", "\0\0\0\0\1\4ab")])
        target = ["-t", self.topic, "-b", self.rig.servers, "-y"]
        for words in (["produce", *target], ["import", str(self.file), "--lines", *target]):
            self.assert_ends(self.rig.samsa(*words, profile="stranger", stdin="{}\n"), 3, "--registry")
        forced = self.rig.samsa("produce", *target, "--format", "text", profile="stranger", stdin="{}\n")
        self.assertEqual(forced.code, 0, forced)

    def test_a_message_that_fits_only_with_compression(self) -> None:
        self.rig.must("topic", "set", self.topic, "max.message.bytes=50000", "-y")
        self.rig.create("mixed")
        self.rig.write("mixed", (("key", line) for line in LINES))
        self.rig.write("mixed", [("key", "x" * 100_000)], "-z", "zstd")
        self.rig.write("mixed", (("key", line) for line in LINES))
        self.rig.must("replay", "mixed", "--to-topic", self.topic, "-y")
        self.assertEqual(self.rig.read(self.topic), self.rig.read("mixed"))
        self.file.write_text("x" * 100_000 + "\n")
        self.assert_ends(self.rig.samsa(*self.importing), 3, "-z zstd")
        self.assert_ends(self.rig.samsa(*self.importing, "-z", "zstd"), 0, "exactly once")

    def test_a_message_that_fits_only_without_compression(self) -> None:
        self.rig.must("topic", "set", self.topic, "max.message.bytes=10000", "-y")
        self.rig.create("random")
        value = base64.b64encode(random.Random(1).randbytes(9925)).decode()
        self.rig.must("produce", "random", "--format", "base64", stdin=f"{value}\n")
        ended = self.rig.must("replay", "random", "--to-topic", self.topic, "-z", "gzip", "-y")
        self.assertNotIn("interrupted", ended.err)

    def test_a_plan_shortens_its_examples(self) -> None:
        self.rig.create("large")
        self.rig.write("large", [("key", '{"text": "' + "x" * 100_000 + '"}')])
        plan = self.rig.must("replay", "large", "--to-topic", self.topic, "--set", "value.text=y", "--plan",
                             "--details")
        self.assertLess(len(plan.out + plan.err), 5000)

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
