"""Checks `samsa connector` against a real Kafka Connect worker. README.md says how to run it."""

import argparse
import contextlib
import functools
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import postgres
from confluent_kafka import Producer
from worker import JSON_CONVERTER, Worker, debezium, free_port

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import samsa as run_samsa, timed, wait

SAMSA = Path(os.environ["SAMSA"]).resolve()
KAFKA_HOME = Path(os.environ["KAFKA_HOME"]).resolve()
SECRET = "correct-horse-battery"
STRING_CONVERTER = "org.apache.kafka.connect.storage.StringConverter"


# Every command of this check also proves that it prints no secret.
samsa = functools.partial(run_samsa, secrets=(SECRET, postgres.PASSWORD))


def connector(*words: str, code: int = 0) -> Any:
    return json.loads(samsa("connector", *words, "-c", "dev", "--json", "--yes", code=code))


def undo(change: Any) -> None:
    samsa("undo", str(change["auditId"]), "--yes")


def lines(path: Path) -> list[str]:
    return path.read_text().splitlines() if path.exists() else []


class Checks:
    def __init__(self, worker: Worker, bootstrap: str, folder: Path) -> None:
        self.worker = worker
        self.bootstrap = bootstrap
        self.folder = folder
        self.output = folder / "output.txt"

    def create(self, name: str, config: dict[str, str]) -> Any:
        path = self.folder / f"{name}.json"
        path.write_text(json.dumps({"name": name, "config": config}))
        return connector("create", "--file", str(path))

    def config(self, name: str) -> Any:
        return self.worker.request("GET", f"/connectors/{name}/config")[1]

    def offsets(self, name: str) -> list[Any]:
        return [each["offset"] for each in self.worker.request("GET", f"/connectors/{name}/offsets")[1]["offsets"]]

    def wait_for_tasks(self, name: str, state: str) -> None:
        wait(f"{name} to be {state}", lambda: self.worker.task_states(name) == [state])

    def deliver_earlier_and_skip(self, name: str, bad_offset: int) -> None:
        one_at_a_time = connector("edit", name, "--set", "consumer.override.max.poll.records=1")
        wait("the good messages", lambda: self.offsets(name) == [{"kafka_offset": bad_offset}])
        self.wait_for_tasks(name, "FAILED")
        assert connector("skip", name)["plan"]["losses"] == []
        self.wait_for_tasks(name, "RUNNING")
        undo(one_at_a_time)

    def a_bad_message_is_found_and_skipped(self) -> None:
        source = self.folder / "input.txt"
        source.write_text('{"n":1}\n{"n":2}\noops, no JSON\n{"n":3}\n')
        samsa("topic", "create", "lines", "--partitions", "1", "--replicas", "1", "-c", "dev", "--yes")
        settings = self.folder / "reader.properties"
        settings.write_text(f"connector.class=FileStreamSource\nfile={source}\nvalue.converter={STRING_CONVERTER}\n")
        connector("create", "reader", "--file", str(settings), "--set", "topic=lines")
        wait("the source", lambda: self.offsets("reader") == [{"position": source.stat().st_size}])
        converter = {"value.converter": JSON_CONVERTER, "value.converter.schemas.enable": "false"}
        sink = {"connector.class": "FileStreamSink", "topics": "lines", "file": str(self.output)}
        self.create("writer", sink | converter | {"archive.password": SECRET})
        self.wait_for_tasks("writer", "FAILED")

        listed = json.loads(samsa("connector", "list", "--connect", self.worker.url, "--json"))["connectors"]
        assert [(each["name"], each["state"]) for each in listed] == [("writer", "failed"), ("reader", "running")]
        assert '"firing"' in samsa("watch", "-c", "dev", "--once", "--only", "failed-tasks", code=3)
        [suspect] = connector("diagnose", "writer", code=3)["suspects"]
        assert (suspect["offset"], suspect["earlier"], suspect["confidence"]) == (2, 2, "certain"), suspect
        connector("skip", "writer", code=3)  # The two good messages would be lost.
        self.deliver_earlier_and_skip("writer", 2)
        wait("every good message", lambda: lines(self.output) == ["{n=1}", "{n=2}", "{n=3}"])

    def secrets_are_masked_and_survive_an_edit(self) -> None:
        before = self.config("writer")
        exported = json.loads(samsa("connector", "describe", "writer", "--export", "-c", "dev"))
        path = self.folder / "edited.json"
        path.write_text(json.dumps(exported | {"errors.log.enable": "true"}))
        edit = connector("edit", "writer", "--file", str(path))
        assert self.config("writer") == before | {"errors.log.enable": "true"} and before["archive.password"] == SECRET
        undo(edit)
        assert self.config("writer") == before

        provided = self.folder / "provided.properties"
        provided.write_text(f"size={SECRET}\n")
        assert connector("validate", "reader", "--set", f"batch.size=${{file:{provided}:size}}", code=3)["errors"]
        stored = samsa("search", "-c", "dev", "-t", "connect-configs", "--regex", ".")
        assert "archive.password" in stored and "session-key" in stored
        assert all("********" in line for line in stored.splitlines() if "session-key" in line)
        samsa("audit", "describe", str(edit["auditId"]))

    def offsets_are_changed_and_restored(self) -> None:
        wait("the sink's commit", lambda: self.offsets("writer") == [{"kafka_offset": 4}])
        connector("stop", "writer")
        connector("stop", "reader")
        for name, change in (("writer", ["set-offsets", "--offset", "lines-0=1"]), ("reader", ["reset-offsets"])):
            before = self.offsets(name)
            changed = connector(change[0], name, *change[1:])
            assert self.offsets(name) == ([{"kafka_offset": 1}] if name == "writer" else [])
            undo(changed)
            assert self.offsets(name) == before
        undo(connector("delete", "reader"))
        assert connector("describe", "reader")["connector"]["state"] in ("stopped", "starting")

    def dead_letters_plugins_and_loggers(self) -> None:
        settings = ["errors.tolerance=all", "errors.deadletterqueue.topic.name=lines-dead"]
        settings.append("errors.deadletterqueue.topic.replication.factor=1")
        connector("edit", "writer", *(word for each in settings for word in ("--set", each)))
        connector("reset-offsets", "writer")
        connector("resume", "writer")
        wait("the sink to pass the bad message", lambda: self.offsets("writer") == [{"kafka_offset": 4}])
        wait("the dead letter", lambda: connector("diagnose", "writer")["diagnosis"]["deadLetters"]["value"] == 1)
        undo(connector("pause", "writer"))
        connector("restart", "writer", "--all")
        self.wait_for_tasks("writer", "RUNNING")
        assert any(each["type"] == "transformation" for each in connector("plugins")["plugins"])
        change = connector("set-log-level", "org.example", "DEBUG")
        assert self.worker.request("GET", "/admin/loggers/org.example")[1]["level"] == "DEBUG"
        undo(change)
        assert connector("clusters")["ok"]

    def debezium_feeds_a_sink(self, database: postgres.Postgres) -> None:
        database.sql("create table stock(id int primary key, item text); insert into stock values (1, 'first')")
        samsa("topic", "create", "shop.public.stock", "--partitions", "1", "--replicas", "1", "-c", "dev", "--yes")
        source = {
            "connector.class": "io.debezium.connector.postgresql.PostgresConnector",
            "database.hostname": "127.0.0.1",
            "database.port": str(database.port),
            "database.user": "postgres",
            "database.password": postgres.PASSWORD,
            "database.dbname": "postgres",
            "plugin.name": "pgoutput",
            "topic.prefix": "shop",
            "table.include.list": "public.stock",
        }
        output = self.folder / "stock.txt"
        self.create("shop", source)
        self.create("stock", {"connector.class": "FileStreamSink", "topics": "shop.public.stock", "file": str(output)})
        wait("the snapshot", lambda: self.offsets("stock") == [{"kafka_offset": 1}])
        connector("edit", "shop", "--set", "database.password=wrong", code=2)
        connector("edit", "shop", "--set", "poll.interval.ms=100")
        assert self.config("shop")["database.password"] == postgres.PASSWORD

        producer = Producer({"bootstrap.servers": self.bootstrap})
        producer.produce("shop.public.stock", '{"no": "envelope"}')
        assert producer.flush(60) == 0
        self.wait_for_tasks("stock", "FAILED")
        database.sql("insert into stock values (2, 'second')")
        [suspect] = connector("diagnose", "stock", code=3)["suspects"]
        assert (suspect["offset"], suspect["earlier"]) == (1, 0) and "payload" in suspect["reason"], suspect
        connector("skip", "stock")
        wait("the next row", lambda: any("item=second" in line for line in lines(output)))
        assert connector("describe", "shop")["connector"]["topics"] == ["shop.public.stock"]
        assert not connector("delete", "shop", "stock")["plan"]["canUndo"]

    def the_window_repairs_a_pipeline(self, database: postgres.Postgres) -> None:
        database.sql("create table orders(id int primary key, item text)")
        database.sql("insert into orders values (1, 'tea'), (2, 'milk'), (3, 'honey')")
        environment = {
            "SAMSA_STORY_BOOTSTRAP": self.bootstrap,
            "SAMSA_STORY_CONNECT_URL": self.worker.url,
            "SAMSA_STORY_DIR": str(self.folder),
            "SAMSA_STORY_PG_PORT": str(database.port),
            "SAMSA_STORY_PG_PASSWORD": postgres.PASSWORD,
            "SAMSA_STORY_PSQL": str(database.psql),
            "PGPASSWORD": postgres.PASSWORD,
            "QT_QPA_PLATFORM": "offscreen",
            "LC_ALL": "C.UTF-8",
        }
        subprocess.run([SAMSA.parent / "ui_connect_story_test"], check=True, timeout=600, env=os.environ | environment)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=("samsa", "apache"), default="samsa")
    parser.add_argument("--core", action="store_true", help="only the file connectors")
    parser.add_argument("--port", type=int, default=0, help="the first of 22 free ports (default: any)")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="samsa-connect-")))
        os.environ["SAMSA_HOME"] = str(folder / "home")
        up = ["cluster", "up", "dev", "--brokers", "1", "--json", "--set", "group.initial.rebalance.delay.ms=0"]
        up += ["--set", "offsets.topic.num.partitions=1", *(["--port", str(options.port)] if options.port else [])]
        if options.engine == "apache":
            up += ["--engine", "apache", "--kafka-home", str(KAFKA_HOME)]
        stack.callback(subprocess.run, [SAMSA, "cluster", "down", "dev"], capture_output=True, timeout=120)
        bootstrap = json.loads(samsa(*up))["bootstrapServers"]
        programs = None if options.core else postgres.programs()
        settings = {"plugin.path": str(debezium())} if programs else {}
        port = options.port + 20 if options.port else free_port()
        worker = stack.enter_context(Worker(KAFKA_HOME, bootstrap, folder, settings, port))
        samsa("connection", "set-services", "--connect-url", worker.url, "-c", "dev", "--yes")
        checks = Checks(worker, bootstrap, folder)
        try:
            timed(checks.a_bad_message_is_found_and_skipped)
            timed(checks.secrets_are_masked_and_survive_an_edit)
            timed(checks.offsets_are_changed_and_restored)
            if options.core:
                return
            timed(checks.dead_letters_plugins_and_loggers)
            if programs is None:
                print("SKIP Debezium and the window, because PostgreSQL is not installed")
                return
            database = stack.enter_context(postgres.Postgres(programs, options.port + 21 if options.port else 0))
            timed(checks.debezium_feeds_a_sink, database)
            timed(checks.the_window_repairs_a_pipeline, database)
        except Exception:
            logged = [line for line in lines(worker.log) if not line.startswith("\t")]
            print("The end of the worker's log:", *logged[-20:], sep="\n", file=sys.stderr)
            raise


if __name__ == "__main__":
    main()
