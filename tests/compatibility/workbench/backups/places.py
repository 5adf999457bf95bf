"""What buckets and other computers do to a place. Each Samsa folder stands for a computer."""

import json
import os
import pathlib
import re
import signal
import subprocess
import threading

from confluent_kafka import Producer
from seaweed import KEY, PATIENCE, SECRET, refusal


class Computer:
    def __init__(self, home, servers, **variables):
        self.servers = servers
        self.environment = os.environ | {"SAMSA_HOME": str(home)} | variables

    def start(self, verb, *words):
        cluster = ("-b", self.servers) if verb in ("create", "restore") else ()
        yes = () if verb in ("list", "verify") else ("--yes",)
        return subprocess.Popen([os.environ["SAMSA"], "backup", verb, *map(str, words), *cluster, *yes], text=True,
                                env=self.environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def run(self, *words, code=0):
        return ended(self.start(*words), code)


def ended(process, code=0):
    output = process.communicate(timeout=PATIENCE)[0]
    assert process.returncode == code, f"{process.args} ended with {process.returncode}: {output}"
    return output


class Places:
    def __init__(self, cluster, service, folder, secret):
        self.cluster, self.service, self.folder, self.secret = cluster, service, folder, secret
        self.here, self.there = (Computer(folder / name, cluster.settings["bootstrap.servers"]) for name in ("here", "there"))
        for topic in ("left", "right"):
            cluster.create(topic, {})
            self.write(topic)

    def write(self, topic):
        producer = Producer(self.cluster.settings)
        for number in range(30):
            producer.produce(topic, str(number), partition=number % 3)
        assert producer.flush(PATIENCE) == 0

    def assert_restores(self, place, topic):
        name = f"restored-{os.urandom(4).hex()}"
        self.there.run("restore", *place, "-t", topic, "--rename", f"{topic}={name}")
        assert self.cluster.read(name) == self.cluster.read(topic), f"{topic} differs"

    def two_backups_at_once(self):
        for place in ((self.folder / "shared", *self.secret), (self.service.place("backups/shared"), *self.secret)):
            for turn in (1, 2):  # They are first backups, and then later ones.
                self.write("left")
                for run in [self.here.start("create", *place, "-t", "left"), self.there.start("create", *place, "-t", "right")]:
                    ended(run)
                assert len(json.loads(self.here.run("list", *place, "--json"))["points"]) == 2 * turn
                self.here.run("verify", *place)
            self.assert_restores(place, "left")
            self.assert_restores(place, "right")

    def two_headers_at_once(self):
        place = (self.service.place("backups/claimed", relayed=True), *self.secret)
        both, statuses = threading.Barrier(2, timeout=PATIENCE), []
        in_turn = threading.Lock()

        def hook(method, path, forward):
            if method != "PUT" or not path.endswith("samsa-backup.json"):
                return forward()
            both.wait()
            with in_turn:
                statuses.append((answer := forward())[0])
            return answer

        with self.service.hooked(hook):
            for run in [self.here.start("create", *place, "-t", "left"), self.there.start("create", *place, "-t", "right")]:
                ended(run)
        assert statuses == [200, 412], statuses
        self.here.run("verify", *place)

    def a_backup_beside_a_prune(self):
        place = self.service.place("backups/pruned", relayed=True)
        self.here.run("create", place, "-t", "left")
        self.here.run("create", place, "-t", "right")

        def hook(method, path, forward):
            if method == "PUT" and "/points/" in path:
                self.there.run("prune", place, "--keep", "1")
            return forward()

        with self.service.hooked(hook):
            assert "was removed while the backup ran" in self.here.run("create", place, "-t", "left", code=1)
        self.there.run("verify", place)
        self.here.run("create", place, "-t", "left")
        self.assert_restores((place,), "left")

    def an_expired_header(self):
        place = (self.service.place("backups/expired"), *self.secret)
        self.here.run("create", *place, "-t", "left")
        header = self.service.ask("GET", "/backups/expired/samsa-backup.json")
        self.service.ask("DELETE", "/backups/expired/samsa-backup.json")
        self.assert_restores(place, "left")
        self.here.run("create", *place, "-t", "left")
        assert self.service.ask("GET", "/backups/expired/samsa-backup.json") == header

    def archived_files(self):
        """SeaweedFS has no cold storage, so the relay plays it."""
        place = self.service.place("backups/cold", relayed=True)
        self.here.run("create", place, "-t", "left")
        old = re.findall(r"<Key>(.*?)</Key>", self.service.ask("GET", "/backups", "list-type=2&prefix=cold%2F").decode())

        def hook(method, path, forward):
            if method == "GET" and path.removeprefix("/backups/") in old and "/data/" in path:
                return refusal(403, "InvalidObjectState")
            status, headers, body = forward()
            for key in old:
                body = re.sub(f"(<Key>{key}</Key>.*?<StorageClass>)STANDARD".encode(), rb"\1DEEP_ARCHIVE", body, count=1)
            return status, headers, body

        with self.service.hooked(hook):
            assert "retrieve" in self.there.run("verify", place, code=1)
            assert "archived" in self.here.run("create", place, "-t", "left")
            self.assert_restores((place,), "left")

    def versioning(self):
        self.service.ask("PUT", "/versions")
        self.service.ask("PUT", "/versions", "versioning=",
                         b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>")
        for bucket in ("backups", "versions"):
            place = self.service.place(f"{bucket}/old")
            for _ in range(2):
                self.here.run("create", place, "-t", "left", "--full")
            said = self.here.run("prune", place, "--keep", "1")
            assert ("has versioning" in said, "freed" in said) == (bucket == "versions", bucket == "backups"), said

    def timeouts(self):
        place = self.service.place("backups/slow", relayed=True)
        faults = [refusal(400, "RequestTimeout"), refusal(408, ""), "silence"]
        silent, over = threading.Event(), threading.Event()

        def hook(method, path, forward):
            if method != "PUT" or "/data/" not in path or not faults:
                return forward()
            if (fault := faults.pop()) != "silence":
                return fault
            silent.set()
            over.wait(PATIENCE)
            return None

        with self.service.hooked(hook):
            self.here.run("create", place, "-t", "left")
            silent.clear()
            faults.append("silence")
            stopped = self.here.start("create", place, "-t", "right")
            assert silent.wait(PATIENCE)
            stopped.send_signal(signal.SIGINT)
            assert "stopped" in stopped.communicate(timeout=30)[0] and stopped.returncode != 0
        over.set()
        self.here.run("verify", place)

    def a_profile(self):
        pathlib.Path(os.environ["AWS_CONFIG_FILE"]).write_text(
            f"[profile paris]\nregion = fr-par\nendpoint_url = {self.service.relay_url}\n"
            f"aws_access_key_id = {KEY}\naws_secret_access_key = {SECRET}\n")
        # If the endpoint were ignored, the request for Amazon would end at the relay, which is no proxy.
        guarded = Computer(self.folder / "here", self.here.servers, https_proxy=self.service.relay_url, no_proxy="")
        self.service.signatures.clear()
        guarded.run("create", "s3://backups/paris?profile=paris", "-t", "left")
        assert {each.split("/")[2] for each in self.service.signatures} == {"fr-par"}, self.service.signatures

    def check(self):
        for case in (self.two_backups_at_once, self.two_headers_at_once, self.a_backup_beside_a_prune, self.an_expired_header,
                     self.versioning, self.a_profile, self.timeouts, self.archived_files):
            case()
            print(f"PASS {case.__name__.replace('_', ' ')}", flush=True)
