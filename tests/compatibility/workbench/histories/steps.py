"""A history is a list of steps, one per line of text. A seed gives one.

Any list of steps can be played, because the player passes over a step that makes no sense at that moment. Every option
has a default. That is why a history can be shrunk by leaving out steps and options.
"""
import dataclasses
import random

# The player creates a topic when a step first needs it. The schemas of "events" are named by record, not by topic.
TOPICS = {"orders": {}, "events": {}, "prices": {"cleanup.policy": "compact"}}
SETTINGS = {
    "compacted": ("cleanup.policy", "compact"),
    "uncompacted": ("cleanup.policy", "delete"),
    "small": ("max.message.bytes", "1000"),
    "stamped": ("message.timestamp.type", "LogAppendTime"),
    "recent": ("message.timestamp.before.max.ms", "3600000"),
}


@dataclasses.dataclass(frozen=True)
class Step:
    verb: str
    options: dict

    def __str__(self):
        return " ".join([self.verb, *(name if value is True else f"{name}={value}"
                                      for name, value in self.options.items())])

    def without(self, option):
        return Step(self.verb, {name: value for name, value in self.options.items() if name != option})


def parse(text):
    def option(word):
        name, has_value, value = word.partition("=")
        return name, True if not has_value else int(value) if value.isdigit() else value

    lines = (line.partition("#")[0].split() for line in text.splitlines())
    return [Step(words[0], dict(map(option, words[1:]))) for words in lines if words]


class Author:
    """Draws a history from a few features only, so that these meet each other often."""

    FEATURES = ("transactions", "compaction", "groups", "queues", "purges", "copies", "recreation", "settings",
                "schemas", "rewinds", "outages", "kills", "times", "appends", "rivals", "upkeep")

    def __init__(self, seed):
        self.draw = random.Random(seed)
        self.features = self.draw.sample(self.FEATURES, self.draw.choice([1, 2, 2, 3, 3, 4, 4, 6]))
        self.topics = self.draw.sample(list(TOPICS), self.draw.choice([1, 1, 2]))
        if "compaction" in self.features and "prices" not in self.topics:
            self.topics[0] = "prices"
        if "groups" in self.features or "queues" in self.features:  # Groups are at risk only where offsets change.
            self.features += self.draw.sample(["copies", "appends"], 1)
        self.spread, self.tombstones = self.draw.choice([0, 0.3, 0.7]), self.draw.choice([0.2, 0.5])
        self.copies = 0
        self.meanwhile = random.Random(f"meanwhile {seed}")  # It draws what happens while a backup runs.

    def maybe(self, feature, chance, *choices):
        """One of the choices now and then, if the history has the feature."""
        wanted = (feature is None or feature in self.features) and self.draw.random() < chance
        return self.draw.choice(choices or [True]) if wanted else None

    def step(self, verb, **options):
        return Step(verb, {name: value for name, value in options.items() if value is not None})

    def on_topic(self, verb, **options):
        return self.step(verb, **{"topic": self.draw.choice(self.topics)} | options)

    def kill(self):
        return self.maybe("kills", 0.6, 1, 5, 15, 30, 60)

    def write(self):
        topic = self.draw.choice(self.topics)
        key = self.maybe("schemas", 0.15, "typed") or self.maybe(None, 1 if topic == "prices" else 0.4, "a", "a", "b")
        value = (self.maybe("schemas", 0.8, "typed", "short") or self.maybe("settings", 0.3, "large")
                 or (key and self.maybe(None, self.tombstones, "tombstone")))
        return self.step("write", topic=topic, count=self.maybe(None, 0.6, 2, 3, 5), key=key, value=value,
                         partition=self.maybe(None, self.spread, 1, "all", "all"),
                         txn=self.maybe("transactions", 0.6, 1, 2))

    def backup(self):
        options = {"full": self.maybe("upkeep", 0.2), "kill": self.kill(),
                   "down": self.maybe("outages", 0.4, "coordinator", "other"),
                   "busy": self.maybe("transactions", 0.15, *self.topics)}
        events = [event for feature, event in (("compaction", "compaction"), ("rewinds", "rewind"))
                  if feature in self.features]
        if options["busy"]:
            options["producers"] = self.meanwhile.choice([None, 2, 3])
        elif events and not options["kill"] and not options["down"] and self.meanwhile.random() < 0.3:
            options |= {"during": self.meanwhile.choice(events), "after": self.meanwhile.choice([None, 1, 2, 4])}
        return self.step("backup", **options)

    def restore(self):
        until = self.maybe("times", 0.8, 1, 1, 2)
        return self.on_topic(
            "restore", until=until, point=None if until else self.maybe(None, 0.2, 2, 3), kill=self.kill(),
            to=self.maybe("appends", 0.8, "home", "home", "again") or self.maybe("schemas", 0.7, "away", "away", "home")
            or self.maybe("recreation", 0.4, "home") or self.maybe(None, 0.1, "away", "home"),
            down=self.maybe("outages", 0.3, "other"), everything=self.maybe(None, 0.3) if self.topics[1:] else None)

    def undo(self):
        self.copies = max(0, self.copies - 1)
        return self.step("undo", kill=self.kill(), down=self.maybe("outages", 0.4, "other"))

    def deletion_with_copy(self):
        self.copies += 1
        verb = self.draw.choice(["delete", "delete", "delete", "purge", "purge", "shorten"])
        return self.on_topic(verb, copy=True, leave=self.maybe(None, 0.7, 1, 2, 4) if verb == "purge" else None,
                             down=self.maybe("outages", 0.4, "coordinator", "other"),
                             hanging=self.maybe("transactions", 0.03))

    def disturbance(self):
        draw, on_topic, step = self.draw, self.on_topic, self.step
        group = self.maybe(None, 0.25, "audit")
        choices = {
            "transactions": [step("commit", txn=1), step("commit", txn=2), step("abort", txn=draw.choice([1, 2])),
                             on_topic("offsets", txn=draw.choice([1, 2]))],
            "compaction": [step("compact", topic="prices", erase=self.maybe(None, 0.6, "clock", "setting"))],
            "groups": [on_topic("move", group=group, back=self.maybe(None, 0.7, 1, 2, 3)) for _ in range(2)]
            + [on_topic("purge", leave=draw.choice([3, 5]))],
            "queues": [on_topic("work")],
            "purges": [on_topic("purge", leave=self.maybe(None, 0.8, 1, 2, 4))] * 3
            + [on_topic("shorten"), step("age")],
            "recreation": [on_topic("delete"), on_topic("recreate"), on_topic("grow")],
            "settings": [on_topic("set", to=name) for name in SETTINGS] + [on_topic("compact")],
            "schemas": [on_topic("register"), on_topic("register"), on_topic("unregister")],
            "rewinds": [step("snapshot"), step("rewind"), step("rewind")],
            "outages": [step("restart", broker=draw.randint(1, 3))],
            "times": [step("mark")],
            "rivals": [on_topic("rival_restores"), step("rival_backups"), self.write(), self.write()],
            "upkeep": [step("prune", keep=draw.choice([1, 2])), step("hide_manifest")],
        }.get(draw.choice(self.features))
        return draw.choice(choices) if choices else self.write()

    def sequels(self, step):
        """What makes this step matter. Without them, few histories would get as far as a fault."""
        topic = step.options.get("topic")
        return {
            "backup": [self.restore()] if self.draw.random() < 0.5 else [],
            "compact": [self.backup()],
            "delete": [self.step("recommit", topic=topic)] if "groups" in self.features else [],
            "mark": [self.write(), self.disturbance(), self.backup()],
            "rewind": [self.write(), self.write(), self.backup()],
            "shorten": [self.step("age")],
            "snapshot": [self.write(), self.backup()],
        }.get(step.verb, [])

    def history(self):
        steps, copies = [], "copies" in self.features
        coming = [self.write(), self.write(), self.disturbance()]
        coming += [self.step(verb) for feature, verb in (("rewinds", "snapshot"), ("times", "mark"))
                   if feature in self.features]
        for _ in range(self.draw.randint(20, 30)):
            weights = {self.write: 4, self.disturbance: 8, self.backup: 0.5 if copies else 2,
                       self.restore: 0.5 * any(each.verb == "backup" for each in steps),
                       self.deletion_with_copy: 3 * copies, self.undo: 6 * (self.copies > 0)}
            is_planned = coming and (len(steps) < 2 or self.draw.random() < 0.75)
            steps.append(coming.pop(0) if is_planned else self.draw.choices(list(weights), weights.values())[0]())
            if self.draw.random() < 0.8:
                coming = self.sequels(steps[-1]) + coming
        steps += [self.undo() for _ in range(self.copies)]
        return [*steps, self.step("backup"), self.restore()]


def from_seed(seed):
    return Author(seed).history()
