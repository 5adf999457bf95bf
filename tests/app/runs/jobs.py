"""The jobs of the model test. Each knows its command, the messages that the target must end up with, and its moves."""
import random
import signal
from collections import Counter
from collections.abc import Callable

from rig import Ended, Process, Rig, wait_until

MESSAGES = 5000
PADDING = "." * 480  # A file is then larger than what Samsa reads at once.
ATTEMPTS_MAX = 4

Move = Callable[[], None]


class Finished(Exception):
    """An unnamed job has succeeded, so its command would now start another one."""


class Job:
    def __init__(self, rig: Rig, seed: int, dice: random.Random) -> None:
        self.rig, self.dice = rig, dice
        self.name = f"seed-{seed}"
        self.target = f"{self.name}-target"
        self.topics = [self.target]
        self.profile, self.colleague = f"{self.name}-me", f"{self.name}-colleague"
        self.story: list[str] = []
        self.has_snapshot = False

    def moves(self) -> list[Move]:
        raise NotImplementedError

    def finish(self) -> None:
        raise NotImplementedError

    def play(self, move: Move) -> None:
        self.story.append(move.__name__)
        move()

    def compare(self, wanted: list[str], optional: frozenset[str] = frozenset(), repeats: int = 0) -> None:
        # A transaction that is being completed, or that a killed run has left open, hides the messages behind it.
        wait_until(lambda: not self.rig.has_open_transaction(self.target))
        found = Counter(self.rig.read(self.target))
        missing = Counter(wanted) - found
        extra = found - Counter(wanted) - Counter(optional)
        foreign = set(extra) - set(wanted) - optional
        assert not missing and not foreign and extra.total() <= repeats, (
            f"after exit code 0, {missing.total()} messages are missing, {len(foreign)} are foreign, and "
            f"{extra.total() - len(foreign)} are repeated where {repeats} were announced")

    def snapshot(self) -> None:
        if self.has_snapshot:
            self.rig.must("cluster", "delete-snapshot", self.name)
        self.rig.must("cluster", "snapshot", self.name)
        self.has_snapshot = True

    def rewind(self) -> None:
        self.rig.must("cluster", "rewind", self.name)

    def clean_up(self) -> None:
        self.rig.end_children()
        self.rig.samsa("topic", "delete", *self.topics, "--allow", "data-loss", "-y", "-c", "dev")
        if self.has_snapshot:
            self.rig.samsa("cluster", "delete-snapshot", self.name, "-c", "dev")


class Transfer(Job):
    """An import or a replay."""

    def __init__(self, rig: Rig, seed: int, dice: random.Random) -> None:
        super().__init__(rig, seed, dice)
        self.is_named = dice.random() < 0.5
        self.is_transactional = True
        self.partitions = dice.choice([1, 3])
        self.values = [f"{number} first {PADDING}" for number in range(MESSAGES)]
        self.optional: frozenset[str] = frozenset()
        # Whether the target may hold messages from which the job cannot continue, so that it may refuse.
        self.may_refuse = False
        rig.create(self.target, self.partitions)

    def launch(self, options: list[str], profile: str) -> Process:
        raise NotImplementedError

    def start(self, rate: int = 0, profile: str = "") -> Process:
        options = ["-b", self.rig.servers, "--json", "-y"]
        options += ["--id", self.name] if self.is_named else []
        options += ["--rate", str(rate)] if rate else []
        options += [] if self.is_transactional else ["--without-transactions"]
        return self.launch(options, profile or self.profile)

    def start_sending(self, rate: int, committed: bool = False, profile: str = "") -> Process:
        """Returns when more messages are in the target, or the run has ended."""
        before = len(self.rig.read(self.target, committed))
        run = self.start(rate, profile)
        wait_until(lambda: run.has_ended() or len(self.rig.read(self.target, committed)) > before)
        return run

    def judge(self, ended: Ended, planned: list[str] | None = None) -> None:
        self.story.append(f"({ended.code})")
        if ended.code != 0:
            assert "exactly once" not in ended.err, str(ended)
            return
        repeats = ended.json()["repeatedMax"]
        assert repeats == 0 or not self.is_transactional, str(ended)
        self.compare(planned or self.values, self.optional, repeats)
        if not self.is_named or planned:
            raise Finished

    def finish(self) -> None:
        for _ in range(ATTEMPTS_MAX):
            ended = self.start().wait()
            self.judge(ended)
            if ended.code == 0:
                return
            is_refusal = "--allow duplicates" in ended.err or "this name belongs" in ended.err
            assert is_refusal and self.may_refuse, f"it should have continued: {ended}"
            self.play(self.recreate_target)
        raise AssertionError(f"it never succeeds: {ended}")

    def stop(self) -> None:
        run = self.start_sending(1000)
        run.send(signal.SIGINT)
        self.judge(run.wait())

    def kill(self) -> None:
        run = self.start_sending(1000, committed=self.dice.random() < 0.7)
        run.send(signal.SIGKILL)
        self.judge(run.wait())

    def recreate_target(self) -> None:
        self.rig.delete(self.target)
        self.rig.create(self.target, self.partitions)
        self.may_refuse = False

    def meanwhile(self, move: Move) -> None:
        """Makes the move while a run is suspended that still has messages to send."""
        before = len(self.rig.read(self.target, committed=False)) - len(self.rig.read(self.target))
        run = self.start_sending(2000)
        run.send(signal.SIGSTOP)
        planned = list(self.values)
        if not run.has_ended() and len(self.rig.read(self.target, committed=False)) - before < len(planned):
            move()
        run.send(signal.SIGCONT)
        self.judge(run.wait(), planned if planned != self.values else None)

    def recreate_target_meanwhile(self) -> None:
        self.meanwhile(self.recreate_target)
        self.may_refuse = bool(self.rig.read(self.target))

    def send_and_rewind(self) -> None:
        self.snapshot()
        self.play(self.finish if self.is_named and self.dice.random() < 0.5 else self.stop)
        self.rewind()

    def rewind_meanwhile(self) -> None:
        self.snapshot()
        self.meanwhile(self.rewind)

    def finish_and_recreate_target(self) -> None:
        self.finish()
        self.recreate_target()

    def colleague_stops(self) -> None:
        run = self.start_sending(1000, profile=self.colleague)
        run.send(signal.SIGINT)
        self.judge(run.wait())

    def race_with_colleague(self) -> None:
        runs = [self.start(4000), self.start(4000, self.colleague)]
        for ended in [run.wait() for run in runs]:
            self.judge(ended)

    def own_moves(self) -> list[Move]:
        raise NotImplementedError

    def moves(self) -> list[Move]:
        """One interruption, and then moves of one theme."""
        themes = [self.own_moves(), self.own_moves(),
                  [self.recreate_target, self.recreate_target_meanwhile, self.send_and_rewind, self.rewind_meanwhile]]
        if self.is_named:
            themes += [[self.colleague_stops, self.race_with_colleague], [self.finish_and_recreate_target]]
        theme = self.dice.choice(themes)
        later = [self.dice.choice(theme + [self.kill]) for _ in range(self.dice.randint(0, 2))]
        return [self.dice.choice([self.stop, self.kill]), self.dice.choice(theme), *later]


class Import(Transfer):
    def __init__(self, rig: Rig, seed: int, dice: random.Random) -> None:
        super().__init__(rig, seed, dice)
        self.is_piped = dice.random() < 0.25
        self.file = rig.path / f"{self.name}.txt"
        self.file.touch()
        self.edits = 0
        self.save()

    def text(self) -> str:
        return "".join(f"{value}\n" for value in self.values)

    def save(self) -> None:
        with self.file.open("r+") as file:  # A running import keeps reading this file.
            file.write(self.text())
            file.truncate()

    def launch(self, options: list[str], profile: str) -> Process:
        return self.rig.start("import", "-" if self.is_piped else str(self.file), "--lines", "-t", self.target,
                              *options, profile=profile, stdin=self.text() if self.is_piped else "")

    def edit(self, indexes: range) -> None:
        self.edits += 1
        arrived = set(self.rig.read(self.target, committed=False))
        for index in indexes:
            self.may_refuse = self.may_refuse or self.values[index] in arrived
            self.values[index] = f"{index} edit number {self.edits} {PADDING}"
        self.save()

    def correct_last_line(self) -> None:
        self.edit(range(len(self.values) - 1, len(self.values)))

    def correct_first_line(self) -> None:
        self.edit(range(1))

    def append_lines(self) -> None:
        self.may_refuse = self.may_refuse or self.values[-1] in self.rig.read(self.target, committed=False)
        self.values += [f"{len(self.values) + number} appended" for number in range(10)]
        self.save()

    def rename_file(self) -> None:
        self.may_refuse = self.may_refuse or self.values[-1] in self.rig.read(self.target, committed=False)
        self.file = self.file.rename(self.file.with_name("renamed-" + self.file.name))

    def rewrite_file_meanwhile(self) -> None:
        self.meanwhile(lambda: self.edit(range(len(self.values))))

    def own_moves(self) -> list[Move]:
        return [self.correct_last_line, self.correct_first_line, self.append_lines, self.rename_file,
                self.rewrite_file_meanwhile]


class PlainImport(Import):
    """Without transactions, it may repeat as many messages as it says."""

    def moves(self) -> list[Move]:
        self.is_transactional = False
        self.values = self.values[:400]
        self.save()
        return [self.kill_before_checkpoint] * self.dice.randint(2, 3)

    def kill_before_checkpoint(self) -> None:
        before = len(self.rig.read(self.target))
        run = self.start(150)
        wait_until(lambda: run.has_ended() or len(self.rig.read(self.target)) > before + 240)
        run.send(signal.SIGKILL)
        self.judge(run.wait())


class Replay(Transfer):
    def __init__(self, rig: Rig, seed: int, dice: random.Random) -> None:
        super().__init__(rig, seed, dice)
        self.source = f"{self.name}-source"
        self.topics.append(self.source)
        rig.create(self.source, self.partitions, compacted=True)
        rig.write(self.source, ((f"key-{number % 4000}", value) for number, value in enumerate(self.values)))

    def launch(self, options: list[str], profile: str) -> Process:
        return self.rig.start("replay", self.source, "--to-topic", self.target, *options, profile=profile)

    def compact_source(self) -> None:
        self.rig.must("cluster", "compact", self.source)
        self.optional |= frozenset(self.rig.read(self.target, committed=False)) - set(self.rig.read(self.source))
        self.values = self.rig.read(self.source)

    def hold_source_back(self) -> None:
        """It has to come first, because a replay's offsets are fixed when it begins."""
        held = [(f"held-{number}", f"held {number}") for number in range(5)]
        end = self.rig.open_transaction(self.source, held)
        self.rig.write(self.source, [("behind", "behind")])
        ended = self.start().wait()
        assert ended.code == 3, str(ended)
        commits = self.dice.random() < 0.5
        end(commits)
        self.values += [value for _, value in held if commits] + ["behind"]

    def abort_in_target(self) -> None:
        end = self.rig.open_transaction(self.target, [("other", "aborted by another producer")])
        run = self.start_sending(1000)
        run.send(signal.SIGINT)
        ended = run.wait()
        end(False)
        self.judge(ended)

    def own_moves(self) -> list[Move]:
        return [self.compact_source, self.abort_in_target]

    def moves(self) -> list[Move]:
        return [self.hold_source_back] if self.dice.random() < 0.2 else super().moves()


class Resend(Job):
    """Sends dead letters back to their topic. The letters have only headers, as Kafka Streams may write them."""

    def __init__(self, rig: Rig, seed: int, dice: random.Random) -> None:
        super().__init__(rig, seed, dice)
        self.letters = f"{self.target}.DLT"
        self.topics.append(self.letters)
        self.is_compacted = dice.random() < 0.5
        rig.create(self.target, compacted=self.is_compacted)
        rig.create(self.letters)
        self.originals = [(f"key-{number}", f'{{"id":{number},"amount":{number * 10}}}') for number in range(12)]
        rig.write(self.target, self.originals)
        self.values = [value for _, value in self.originals]
        self.unfailed = list(range(len(self.originals)))
        self.open: list[int] = []
        self.fail_more()

    def fail_more(self) -> None:
        for _ in range(2):
            offset = self.unfailed.pop(self.dice.randrange(len(self.unfailed)))
            headers = {"topic": self.target, "partition": 0, "offset": offset, "exception": "example.Timeout"}
            options = [word for name, value in headers.items() for word in ("-H", f"__streams.errors.{name}={value}")]
            self.rig.write(self.letters, [("", "")], "-Z", *options)
            self.open.append(offset)

    def overwrite_key(self) -> None:
        self.fail_more()
        offset = self.open.pop() if self.is_compacted else self.open[-1]
        self.values.append(f'{{"id":{offset},"amount":"newer"}}')
        self.rig.write(self.target, [(self.originals[offset][0], self.values[-1])])

    def start(self, profile: str, *options: str) -> Process:
        return self.rig.start("replay", self.letters, "--to-original", "--open", "-y", "-b", self.rig.servers, *options,
                              profile=profile)

    def kill_colleague(self) -> None:
        before = len(self.rig.read(self.target, committed=False))
        run = self.start(self.colleague, "--rate", "1")
        wait_until(lambda: run.has_ended() or len(self.rig.read(self.target, committed=False)) > before)
        run.send(signal.SIGKILL)
        run.wait()

    def resend(self, *profiles: str) -> None:
        runs = [self.start(profile) for profile in profiles]
        results = [run.wait() for run in runs]
        self.story += [f"({ended.code})" for ended in results]
        if len(profiles) > 1 and any(ended.code != 0 for ended in results):  # One has fenced the other.
            return self.resend(profiles[0])
        assert results[0].code == 0, str(results[0])
        self.values += [self.originals[offset][1] for offset in self.open]
        self.open = []
        return self.compare(self.values)

    def finish(self) -> None:
        self.resend(self.profile)

    def colleague_resends(self) -> None:
        self.resend(self.colleague)

    def race_in_one_profile(self) -> None:
        self.resend(self.profile, self.profile)

    def race_with_colleague(self) -> None:
        self.resend(self.profile, self.colleague)

    def send_and_rewind(self) -> None:
        self.snapshot()
        state = list(self.values), list(self.open)
        self.finish()
        self.rewind()
        self.values, self.open = state

    def moves(self) -> list[Move]:
        sending = [self.finish, self.colleague_resends, self.race_in_one_profile, self.race_with_colleague,
                   self.send_and_rewind, self.kill_colleague]
        return [self.dice.choice(sending), self.dice.choice([self.fail_more, self.overwrite_key]),
                self.dice.choice(sending)]
