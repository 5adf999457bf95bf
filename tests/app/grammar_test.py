"""Holds every command to one grammar, and to the spellings that were released.

usage: grammar_test.py SAMSA
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent.parent / "app/install"))
import help_pages  # noqa: E402

SAMSA = os.path.abspath(sys.argv.pop(1))
OTHER_PROGRAMS = ("cluster", "demo", "self-test")
UNLISTED = ("message send", "topic send", "topic search", "topic query", "finding list")  # The help shows other ways.
COMMANDS = {}
SERVICES = "--connect-url --ksql-url --prometheus-url --prometheus-selector"
MAY_BE_EMPTY = {
    "send": "VALUE --key", "message send": "VALUE --key", "topic send": "VALUE --key", "produce": "--key --null-marker",
    "replay": "--replace",
    "connection add": f"{SERVICES} --registry-url --route", "connection edit": f"{SERVICES} --registry-url",
    "connection set-services": SERVICES, "backup open": "--name", "provider connect": "--name",
    "kubernetes connect": "--name --context --namespace",
}


def samsa(words, stdin=""):
    words = words.split() if isinstance(words, str) else words
    return subprocess.run([SAMSA, *words], input=stdin, capture_output=True, text=True, timeout=100, check=False)


def setUpModule():
    home = tempfile.TemporaryDirectory()
    unittest.addModuleCleanup(home.cleanup)
    os.chdir(home.name)
    pathlib.Path("1").touch()  # "1" is a valid number, size and file.
    os.environ.pop("SAMSA_CLUSTER", None)
    os.environ.update(SAMSA_HOME=home.name, XDG_CONFIG_HOME=home.name, XDG_DATA_HOME=home.name)
    commands = help_pages.flattened(help_pages.read_all(SAMSA)[1])
    COMMANDS.update({" ".join(each.path): each for each in commands if not each.subcommands})
    COMMANDS.update({name: help_pages.read_command(SAMSA, name.split()) for name in UNLISTED})


def start_cluster(name, brokers, add_cleanup):
    """A start fails if its ports are taken. These lie below the ports of outgoing connections."""
    add_cleanup(samsa, f"cluster down {name}")
    for port in range(9100, 9400, 20):
        up = samsa(f"cluster up {name} --brokers {brokers} --port {port}")
        if up.returncode == 0:
            return
        samsa(f"cluster down {name} --delete")
    raise AssertionError(up.stderr)


def spellings(command):
    return {name for option in command.options for name in option.names}


def tries(options):
    """Returns command lines that together use every spelling and every value once."""
    parts = [(names.split(","), values.split("|")) for names, _, values in (each.partition("=") for each in options)]
    for index in range(max([1, *(len(each) for part in parts for each in part)])):
        yield [word for names, values in parts if index < max(len(names), len(values))
               for word in [names[index % len(names)], *filter(None, values[index % len(values)].split("+"))]]


class GrammarTest(unittest.TestCase):
    def assert_accepted(self, lines):
        """The parser reports the first mistake, so it must get as far as a last, unknown option. Nothing runs."""
        with ThreadPoolExecutor(4) as pool:
            outcomes = list(pool.map(lambda line: samsa([*line[0].split(), *line[1], "--zzzzzz"]), lines))
        for (name, words), outcome in zip(lines, outcomes, strict=True):
            with self.subTest(command=name, words=words):
                message = f"unknown option --zzzzzz; see 'samsa {name} --help'"
                self.assertEqual((outcome.returncode, outcome.stderr), (2, f"samsa: {message}\n"))
                if "--json" in words:
                    self.assertEqual(json.loads(outcome.stdout), {"error": {"code": "Invalid", "message": message}})

    def test_every_command_follows_the_grammar(self):
        lines = []
        for name, command in COMMANDS.items():
            if command.path[0] in OTHER_PROGRAMS:
                continue
            listed = spellings(command)
            with self.subTest(command=name):
                self.assertTrue(command.examples)
                self.assertFalse(listed & {"--dry-run", "--execute"}, "The help lists an alias.")
                self.assertFalse({"--since", "--until"} <= listed, "A range of time begins with --from.")
            options = ["--json"]
            if "-b" in listed:
                options.append("--brokers=1")
            if "--topic" in listed or "TOPIC" in dict(command.positionals):
                options.append("-t,--topic=1")
            if {"--from", "--until"} <= listed:
                options += ["--from,--since=now", "--until,--before=now"]
            if listed & {"--partition", "--partitions"}:
                options.append("-p=1")
            if "--output" in listed:
                options.append("-o=1")
            lines += [(name, words) for words in tries(options)]
        self.assertGreater(len(lines), 150)
        self.assert_accepted(lines)

    def test_the_help_of_cluster_lists_every_verb_under_a_task(self):
        verbs = samsa("cluster").stderr.strip().partition("is followed by one of: ")[2].split(", ")
        listed = [each.path[1] for each in help_pages.read_command(SAMSA, ["cluster"]).subcommands]
        self.assertEqual(sorted(listed), sorted(verbs))
        self.assertIn("\nCommands to break a cluster:\n  kill ", samsa("cluster --help").stdout)

    def test_a_change_refuses_an_empty_value(self):
        cases = []
        for name, command in COMMANDS.items():
            if name == "state plan" or "--plan" in spellings(command):
                allowed = ["--unlock", "--confirm", "--registry", *MAY_BE_EMPTY.get(name, "").split()]
                for option in command.options:
                    if option.argument and option.names[-1] not in allowed:
                        cases.append([*command.path, option.names[-1], ""])
                if command.path[0] not in ("cluster", "undo"):  # Their positionals cannot be written as options.
                    cases += [[*command.path, f"--{each.lower()}", ""] for each, _ in command.positionals
                              if each not in allowed]
        cases += [["replay", "a", "--replace", "key", "", "x"], ["state", "apply", "1", "--prefix", ","],
                  ["cluster", "restart", "dev", ""], ["cluster", "heal", "dev", ""], ["cluster", "reset", ""],
                  ["cluster", "down", "", "--delete"], ["cluster", "upgrade", "dev", "--feature", ""],
                  ["cluster", "up", "dev", "--from-backup", "1", "--point", ""], ["undo", ""]]
        self.assertGreater(len(cases), 500)
        with ThreadPoolExecutor(4) as pool:
            for words, outcome in zip(cases, pool.map(samsa, cases), strict=True):
                with self.subTest(words=words):
                    self.assertEqual(outcome.returncode, 2)
                    self.assertIn("needs a value, but it is empty", outcome.stderr)

    def test_an_empty_value_is_accepted_where_it_has_a_meaning(self):
        lines = [(name, [word for each in options.split() for word in ([each, ""] if each[0] == "-" else [""])])
                 for name, options in MAY_BE_EMPTY.items() if name != "replay"]
        self.assert_accepted([*lines, ("replay", ["--replace", "key", "x", "", "--unlock", "", "--registry", ""])])

    def test_no_other_cluster_than_the_current_one_is_deleted_by_default(self):
        def refuses(line):
            outcome = samsa(line)
            return outcome.returncode == 2 and "the current cluster is 'other'" in outcome.stderr

        lines = ("cluster reset --yes", "cluster down --delete", "cluster upgrade")
        with mock.patch.dict(os.environ, SAMSA_CLUSTER="other"):
            self.assertTrue(all(map(refuses, lines)))
            self.assertFalse(refuses("cluster down local --delete"))
        self.assertEqual(samsa("connection add other --servers 127.0.0.1:1 --secrets none -y").returncode, 0)
        self.addCleanup(samsa, "use --clear")
        self.assertEqual(samsa("use other").returncode, 0)
        self.assertTrue(all(map(refuses, lines)))
        with mock.patch.dict(os.environ, SAMSA_CLUSTER="local"):
            self.assertFalse(any(map(refuses, lines)))
        self.assertIn("takes no name", samsa("cluster down local --all --delete").stderr)

    def test_given_servers_replace_those_that_a_file_disagrees_about(self):
        self.addCleanup(samsa, "connection remove bound -y")
        settings = "spring.kafka.bootstrap-servers=localhost:2\nspring.cloud.stream.kafka.binder.brokers=localhost:3\n"
        added = samsa("connection add bound --file - --servers localhost:1 -y", settings)
        self.assertEqual(added.returncode, 0, added.stderr)
        self.assertIn("localhost:1", samsa("connection describe bound").stdout)

    def test_a_connection_saves_the_registry_that_it_is_given(self):
        self.addCleanup(samsa, "connection remove typed -y")
        added = samsa("connection add typed --file - --registry http://localhost:2 -y", "KAFKA_BROKERS=localhost:1 # a")
        self.assertEqual(added.returncode, 0, added.stderr)
        self.assertIn("http://localhost:2", samsa("connection describe typed").stdout)

    def test_simultaneous_commands_save_a_name_once(self):
        self.addCleanup(samsa, "connection remove twin -y")
        with ThreadPoolExecutor(8) as pool:
            outcomes = list(pool.map(samsa, ["connection add twin --servers localhost:1 -y"] * 8))
        self.assertEqual(sum(each.returncode == 0 for each in outcomes), 1)
        self.assertEqual(samsa("connection list").stdout.count("twin"), 1)

    def test_wrong_usage_is_explained(self):
        for line, advice in {
            "search a --text a --regex b": "--text cannot be combined with --regex",
            "search a --text a --limit 0": "--limit needs a whole number",
            "search a --text a --rate 2XB": "--rate needs a size",
            "search a --text a --from noon": "--from needs a valid time",
            "search a --text a -F missing": "needs a file that exists",
            "sql 1 -f 1": "cannot be combined",
            "sql 1 --json --format csv": "cannot be combined",
            "replay a b": "too many arguments",
            "replay a --replace key x": "--replace needs PLACE TEXT WITH",
            "replay a --to-topic b --text --plan": "--text needs a value",
            "replay a --to-topic b --text=": "--text needs a value",
            "replay a --offsets 0:1 --partition 0": "cannot be combined",
            "watch --once --for 1s": "--once cannot be combined with --for",
            "watch --no-alerts": "--no-alerts needs --metrics",
            "topic list -X a=b": "name it with -F",
        }.items():
            with self.subTest(line=line):
                outcome = samsa(line)
                self.assertEqual(outcome.returncode, 2)
                self.assertIn(advice, outcome.stderr)


class OnAClusterTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        start_cluster("dev", 1, cls.addClassCleanup)
        cls.out("topic create --topic orders -p 3 --replication-factor 1 --config retention.ms=3600000 -y")
        for partition in range(3):
            cls.out(f"topic send n=-q{partition} -t orders -p {partition} -y")

    @staticmethod
    def out(words, stdin=""):
        outcome = samsa([*(words.split() if isinstance(words, str) else words), "-c", "dev"], stdin)
        assert outcome.returncode == 0, outcome.stderr
        return outcome.stdout

    def test_habits_reach_the_operation(self):
        self.assertIn("3600000", self.out("topic describe -t orders --json"))
        self.assertIn("orders", self.out("topic describe orders --config 1"))
        self.assertIn("Nothing to change", self.out("topic create orders --if-not-exists"))

    def test_a_change_that_is_not_needed_succeeds(self):
        self.out("topic create twice -p 1 -y")
        for line in ("group reset again --topic twice --to-earliest", "topic add-partitions twice --total 2",
                     "partition throttle --remove"):
            self.out(f"{line} -y")
            self.assertIn("nothingToDo", json.loads(self.out(f"{line} -y --json")), line)
        self.assertIn("no offset to shift", samsa("group reset nobody -t twice --shift-by 1 -y -c dev").stderr)

    def test_offsets_are_exported_and_set_again(self):
        self.out("group reset blue --topic orders:0 --to-latest -y")
        self.out("group reset blue --to-earliest -y")
        self.assertEqual(self.out("group export blue"), "orders,0,0\norders,1,0\norders,2,0\n")
        self.out("group export blue -t orders:0,2 -o blue.csv")
        self.out("group reset blue --to-latest -y")
        self.out("group reset green --from-group blue -y")
        self.out("group reset green --from-file blue.csv -y")
        self.assertEqual(self.out("group export green"), "orders,0,0\norders,1,1\norders,2,0\n")
        self.out("undo -y")
        self.assertEqual(self.out("group export green"), self.out("group export blue"))

    def test_a_message_that_compaction_has_removed_is_not_replaced_by_the_next(self):
        self.out("topic create prices -p 1 --set cleanup.policy=compact -y")
        self.out("produce prices -K :", "a:1\nb:broken\nc:1\nb:2\n")
        self.out("group reset till --topic prices --to-offset 1 -y")
        self.out("cluster compact prices")
        outcome = samsa("group skip till prices --partition 0 --offset 1 -y -c dev")
        self.assertEqual((outcome.returncode, self.out("group export till")), (3, "prices,0,1\n"))
        self.assertIn("Purged prices: it now begins at offset 4 in partition 0", self.out("topic purge prices -y"))

    def test_a_state_that_is_wholly_denied_is_not_maybe_applied(self):
        start_cluster("guarded", "1 --secure --topic a:1,b:1", self.addCleanup)
        allow = "acl add alice --topic a,b --on-cluster --operation Describe,DescribeConfigs -y -c guarded"
        self.assertEqual(samsa(allow).returncode, 0)
        values = dict(line.split("=", 1) for line in samsa("cluster env guarded").stdout.splitlines())
        alice = pathlib.Path(values["KAFKA_CLIENT_PROPERTIES"]).with_name("alice.properties")
        for topic in ("{partitions: 1, config: {retention.ms: 90d}}", "{partitions: 2}"):
            outcome = samsa(["state", "apply", "-", "-b", values["BOOTSTRAP_SERVERS"], "-F", str(alice), "-y", "--json"],
                            f"topics:\n  a: {topic}\n  b: {topic}\n")
            self.assertIn("nothing was changed", outcome.stderr)
            self.assertNotIn("maybeApplied", json.loads(outcome.stdout))

    def test_a_reader_warns_about_an_empty_value(self):
        outcome = samsa(["topic", "list", "", "-c", "dev"])
        self.assertEqual((outcome.returncode, "orders" in outcome.stdout), (0, True))
        self.assertIn("PATTERN is empty", outcome.stderr)

    def test_an_assistant_cannot_widen_a_change_with_an_empty_value(self):
        for topic in ("", [], [""], ["orders", ""]):
            arguments = {"operation": "group reset", "arguments": {"group": "g", "to-latest": True, "topic": topic}}
            calls = [("initialize", {"protocolVersion": "2025-06-18"}),
                     ("tools/call", {"name": "plan_change", "arguments": arguments})]
            lines = [json.dumps({"jsonrpc": "2.0", "id": index, "method": method, "params": parameters}) + "\n"
                     for index, (method, parameters) in enumerate(calls)]
            self.assertIn("topic: it is empty", self.out("mcp --allow-changes", "".join(lines)))

    def test_an_answer_that_lacks_a_broker_is_no_success(self):
        start_cluster("three", 3, self.addCleanup)
        self.assertEqual(samsa("broker disks -c three").returncode, 0)
        for words in ("topic create spread --partitions 3 --replicas 1 -y",
                      "group reset reader --topic spread --to-latest -y", "group describe reader"):
            self.assertEqual(samsa(f"{words} -c three").returncode, 0, words)
        self.assertEqual(samsa("cluster kill three 3").returncode, 0)
        for words in ("broker disks", "group describe reader"):
            outcome = samsa(f"{words} -c three --json")
            self.assertEqual((outcome.returncode, json.loads(outcome.stdout)["ok"]), (3, False), words)

    def test_values_mean_what_they_meant(self):
        for options, count in {"-torders -p 0 2": 2, "-p 0 1 orders": 2, "--topic=orders,orders -p [0,1] -p2": 3,
                               "-qt orders --limit=1": 1, "orders --bytes-max 2GiB --rate 20mb --latest=false": 3}.items():
            with self.subTest(options=options):
                self.assertEqual(self.out(f"search {options} --text -q --count"), f"{count}\n")
        self.assertEqual(json.loads(self.out(["sql", "-- all\nSELECT count(*) n FROM orders", "--json"])), {"n": 3})

    def test_a_decoder_needs_no_topic(self):
        pathlib.Path("text.avsc").write_text('"string"')
        self.out("topic create texts -y")
        self.out(["topic", "send", "texts", "\x04hi", "-y"])
        for schema in ("text.avsc", "texts=text.avsc"):
            for words in (["sql", "SELECT value FROM texts", "--json"], ["search", "texts", "--text", "", "--decode"],
                          ["trace", "hi", "-t", "texts", "--decode"]):
                self.assertRegex(self.out([*words, "--schema", schema]), r':"(\\")?hi')
            self.assertIn("Avro", self.out(f"topic profile texts --schema {schema}"))

    def test_replay_and_import_print_their_outcome(self):
        planned = json.loads(self.out("replay orders --to-topic copy --create-topics --keep-partitions --dry-run --json"))
        self.assertEqual((planned["applied"], "orders" in planned["plan"]["title"]), (False, True))
        sent = json.loads(self.out("replay -t orders --to-topic copy --create-topics -p 1,2 --replace value -q z --json"))
        self.assertEqual((sent["applied"], sent["finished"], sent["sent"]), (True, True, 2))
        self.assertEqual(self.out("search copy --text n=z --count"), "2\n")
        self.assertEqual(json.loads(self.out("import - -t copy --json", '{"n":1}\n'))["sent"], 1)
        failed = json.loads(samsa("import missing -t copy -c dev --json").stdout)
        self.assertEqual((failed["applied"], "missing" in failed["error"]["message"]), (False, True))

    def test_a_missing_topic_has_one_sentence(self):
        for line in ("topic describe ordrs", "topic profile ordrs", "topic search ordrs", "trace a -t ordrs",
                     "replay ordrs --to-topic orders", "group create billing -t ordrs", "partition list ordrs"):
            with self.subTest(line=line):
                outcome = samsa(line + " -c dev")
                self.assertEqual((outcome.returncode, outcome.stderr), (
                    1, "samsa: there is no topic ordrs, or this login is not allowed to see it; "
                       "did you mean orders?\n"))

    def test_a_mistyped_group_gets_a_suggestion(self):
        self.out("group create couriers -t orders -y")
        outcome = samsa("group describe curiers -c dev")
        self.out("group delete couriers -y")
        self.assertEqual(outcome.returncode, 1)
        self.assertIn("there is no such group; did you mean couriers?", outcome.stderr)


if __name__ == "__main__":
    unittest.main()
