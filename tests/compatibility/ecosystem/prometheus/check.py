"""Checks `samsa watch --metrics` and `samsa metrics` against a real Prometheus. README.md says how to run it."""

import argparse
import contextlib
import json
import os
import re
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import servers
from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicPartition
from confluent_kafka.admin import AdminClient
from servers import Prometheus, job, wait_for

sys.path.append(str(Path(__file__).resolve().parents[2]))
from support.rig import free_port, samsa, timed

SAMSA = Path(os.environ["SAMSA"]).resolve()
ODD_GROUP = 'odd "group" \\ (1)'
# For each shipped rule, series that must make it fire. They are in promtool's notation, with a value a minute.
CAUSES = {
    "SamsaMissing": {"other": "1x30"},
    "SamsaNotScraped": {"up": "1 0x30", "samsa_up": "1 stale"},
    "SamsaCannotTell": {'samsa_known{subject="groups"}': "0x30", "samsa_up": "1x30"},
    "SamsaCannotTellLag": {"samsa_consumergroup_lag_known": "0x30"},
    "SamsaCannotCheckAlert": {'samsa_alert_state{state="unknown"}': "1x30", "samsa_up": "1x30"},
    "KafkaUnreachable": {"samsa_up": "0x30"},
    "KafkaBrokerDown": {"samsa_broker_up": "0x30"},
    "KafkaQuorumLost": {"samsa_quorum_has_leader": "0x30"},
    "KafkaPartitionsOffline": {'samsa_partition_problem{problem="offline"}': "1x30"},
    "KafkaPartitionsUnderMinIsr": {'samsa_partition_problem{problem="under-min-isr"}': "1x30"},
    "KafkaPartitionsUnderReplicated": {'samsa_partition_problem{problem="under-replicated"}': "1x30"},
    "SamsaAlertFiring": {'samsa_alert_state{alert="disk",state="firing"}': "1x30"},
    "KafkaGroupStalled": {'samsa_consumergroup_verdict{verdict="stalled"}': "1x30"},
    "KafkaGroupStopped": {'samsa_consumergroup_verdict{verdict="stopped"}': "1x30", "kafka_consumergroup_members": "1 0x30"},
    "KafkaGroupLagGrowing": {'samsa_consumergroup_verdict{verdict="behind"}': "1x30"},
    "KafkaGroupFarBehind": {"samsa_consumergroup_lag_seconds": "1000x30", "kafka_consumergroup_members": "1x30"},
}


def show(*words: str) -> Any:
    return json.loads(samsa("metrics", "show", *words, "--since", "10min", "-c", "dev", "--json", code=None))


def last_values(*words: str) -> dict[str, Any]:
    return {line["name"]: line["last"] for line in show(*words).get("lines", [])}


def expect(expected: dict[str, float], *words: str, tolerance: float = 0.02) -> None:
    seen: dict[str, Any] = {}

    def matches() -> bool:
        nonlocal seen
        seen = last_values(*words)
        return seen.keys() == expected.keys() and all(
            seen[name] is not None and abs(seen[name] - value) <= tolerance * value for name, value in expected.items()
        )

    try:
        wait_for(f"{words} to be {expected}", matches, 60)
    except AssertionError as error:
        raise AssertionError(f"{error}, but it is {seen}: {show(*words)}") from None


@contextlib.contextmanager
def traffic(bootstrap: str) -> Iterator[None]:
    """Writes 50 messages of 1,000 bytes a second to the topic live, and reads them in a KIP-848 group."""
    stop = threading.Event()
    settings = {"bootstrap.servers": bootstrap, "log_level": 0}

    def work() -> None:
        producer = Producer(settings)
        consumer = Consumer(settings | {"group.id": "modern", "group.protocol": "consumer", "auto.offset.reset": "earliest"})
        consumer.subscribe(["live"])
        begin, sent = time.monotonic(), 0
        while not stop.wait(0.1):
            while sent < (time.monotonic() - begin) * 50:
                producer.produce("live", b"x" * 1000)
                sent += 1
            producer.poll(0)
            consumer.consume(1000, 0)
        consumer.close()

    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    try:
        yield
    finally:
        stop.set()
        thread.join(60)


def make_backlog(bootstrap: str, replicas: int) -> None:
    """Leaves two groups 10 + 30 messages behind in orders. Those were written an hour ago."""
    for topic, partitions in (("orders", "2"), ("live", "1")):
        samsa("topic", "create", topic, "--partitions", partitions, "--replicas", str(replicas), "-c", "dev", "--yes")
    producer = Producer({"bootstrap.servers": bootstrap})
    errors: list[Any] = []
    written = int(time.time() - 3600) * 1000
    for number in range(100):
        producer.produce("orders", b"x", partition=number % 2, timestamp=written, on_delivery=lambda e, _: errors.append(e))
    assert producer.flush(120) == 0 and not any(errors), errors
    admin = AdminClient({"bootstrap.servers": bootstrap})

    def commit(group: str) -> bool:
        """It fails while the coordinator is loading."""
        offsets = ConsumerGroupTopicPartitions(group, [TopicPartition("orders", 0, 40), TopicPartition("orders", 1, 20)])
        outcome = admin.alter_consumer_group_offsets([offsets], request_timeout=120)[group]
        return not outcome.exception() and not any(each.error for each in outcome.result().topic_partitions)

    wait_for("the commits", lambda: commit("billing") and commit(ODD_GROUP))


class Checks:
    def __init__(self, prometheus: Prometheus, binaries: Path, folder: Path, watch_port: int, brokers: int) -> None:
        self.prometheus = prometheus
        self.promtool = binaries / "promtool"
        self.folder = folder
        self.instance = f"127.0.0.1:{watch_port}"
        self.brokers = brokers

    def select(self, selector: str) -> None:
        options = ["--prometheus-url", self.prometheus.url, "--prometheus-selector", selector]
        samsa("connection", "set-services", *options, "-c", "dev", "--yes")

    def wait_for_values(self, query: str, values: list[float]) -> None:
        try:
            wait_for(f"{query} to be {values}", lambda: self.prometheus.values(query) == values, 90)
        except AssertionError as error:
            raise AssertionError(f"{error}, but samsa watch serves:\n{self.scrape()}") from None

    def scrape(self) -> str:
        with servers.OPENER.open(f"http://{self.instance}/metrics", timeout=20) as answer:
            assert answer.headers["Content-Type"].startswith("text/plain; version=0.0.4")  # Prometheus 3 insists.
            text = str(answer.read().decode())
        series = [line.rsplit(" ", 1) for line in text.splitlines() if not line.startswith("#")]
        assert len({name for name, _ in series}) == len(series) and all(float(value) >= 0 for _, value in series), text
        return text

    def evaluate_shipped_files(self) -> dict[str, list[float]]:
        """Returns what each panel of the dashboard shows."""
        wait_for("every rule to be evaluated", lambda: all(rule["health"] == "ok" for rule in self.prometheus.rules()))
        dashboard = json.loads(samsa("metrics", "export", "dashboard"))
        variables = {"job": "samsa", "instance": self.instance, "group": ".*", "topic": ".*", "__rate_interval": "1m"}

        def values(query: str) -> list[float]:
            return self.prometheus.values(re.sub(r"\$(\w+)", lambda match: variables[match[1]], query))

        for variable in dashboard["templating"]["list"]:
            if match := re.fullmatch(r"label_values\((.*), \w+\)", variable["query"]):
                assert values(match[1]) or not self.prometheus.values("kafka_consumergroup_members"), variable
        return {panel["title"]: values(panel["targets"][0]["expr"]) for panel in dashboard["panels"]}

    def prometheus_scrapes_the_truth(self) -> None:
        self.wait_for_values('kafka_brokers{job="samsa",cluster="dev"}', [self.brokers])
        self.wait_for_values('kafka_consumergroup_lag_sum{topic="orders"}', [40, 40])
        self.wait_for_values(f"sort(kafka_consumergroup_lag{{consumergroup={json.dumps(ODD_GROUP)}}})", [10, 30])
        self.wait_for_values('kafka_topic_partition_current_offset{topic="orders"}', [50, 50])
        self.wait_for_values('kafka_consumergroup_members{consumergroup="modern"}', [1])
        self.wait_for_values('kafka_consumergroup_members{consumergroup="billing"}', [0])
        self.wait_for_values('floor(samsa_consumergroup_lag_seconds{consumergroup="billing"} / 3600)', [1])
        self.wait_for_values('samsa_alert_state{alert="lag",consumergroup="billing",state="firing"}', [1])
        linted = subprocess.run([self.promtool, "check", "metrics"], input=self.scrape(), text=True, capture_output=True)
        # promtool dislikes two of kafka_exporter's names.
        assert all('"_sum" suffix' in line for line in (linted.stdout + linted.stderr).splitlines()), linted

    def every_panel_has_data_and_no_rule_fires(self) -> None:
        wait_for("data in every panel", lambda: all(self.evaluate_shipped_files().values()))
        wait_for("no alert", lambda: not self.prometheus.active_alerts())
        text = self.scrape()
        shipped = " ".join(rule["query"] for rule in self.prometheus.rules())
        for name in re.findall(r"\b(?:samsa|kafka)_\w+", shipped):
            assert f"\n{name}{{" in text, f"the rules use {name}, which samsa watch does not serve"

    def every_rule_can_fire(self) -> None:
        assert {rule["name"] for rule in self.prometheus.rules()} == CAUSES.keys()
        tests = []
        for name, causes in CAUSES.items():
            firing = f'count(ALERTS{{alertname="{name}",alertstate="firing"}})'
            outcome = {"expr": firing, "eval_time": "25m", "exp_samples": [{"labels": "{}", "value": 1}]}
            series = [{"series": each, "values": values} for each, values in causes.items()]
            tests.append({"interval": "1m", "input_series": series, "promql_expr_test": [outcome]})
        path = self.folder / "rules-test.yml"
        path.write_text(json.dumps({"rule_files": ["rules.yml"], "tests": tests}))
        subprocess.run([self.promtool, "test", "rules", path], check=True, timeout=300, stdout=subprocess.DEVNULL)

    def clusters_are_told_apart(self) -> None:
        self.wait_for_values('count(up{job="strimzi"} == 1)', [3])
        self.select("job=strimzi")
        advice = 'strimzi_io_cluster="east"; strimzi_io_cluster="west"'
        wait_for("the refusal", lambda: advice in show("bytes-in").get("error", {}).get("message", ""))
        samsa("metrics", "sources", "-c", "dev", code=3)
        self.select("strimzi_io_cluster=east")
        expect({"dev": 2000}, "bytes-in")
        expect({"orders": 2000}, "bytes-in", "--by", "topic")
        expect({"0": 1000, "1": 1000}, "bytes-in", "--by", "broker")
        expect({"dev": 75}, "idle-handlers", "--by", "cluster")
        self.select("job=redpanda")
        expect({"dev": 1000}, "bytes-in")
        expect({"orders": 1}, "bytes-out", "--by", "topic")
        expect({"dev": 99}, "produce-latency", "--by", "cluster")

    def lag_and_messages_come_back(self) -> None:
        self.select("job=samsa")
        expect({"billing": 40, ODD_GROUP: 40}, "lag", "billing", ODD_GROUP)
        assert {"billing", ODD_GROUP} <= last_values("lag").keys()
        expect({"live": 50}, "messages-in", "live", "--by", "topic", tolerance=0.3)
        expect({"dev": 50}, "messages-in", tolerance=0.3)

    def the_brokers_metrics_arrive(self) -> None:
        self.select('cluster="dev",job=~"samsa|kafka"')
        samsa("metrics", "sources", "-c", "dev")
        assert "JMX" in show("messages-in")["origin"]["source"]
        for measure in ("bytes-in", "bytes-out"):
            expect({"live": 51_000}, measure, "live", "--by", "topic", tolerance=0.2)
            expect({"dev": 51_000}, measure, tolerance=0.2)  # It would be twice that if the total were added, too.
        expect({"1": 50}, "messages-in", "--by", "broker", tolerance=0.2)
        for measure, highest in (("produce-latency", 60_000), ("fetch-latency", 60_000), ("idle-handlers", 100)):
            assert 0 < last_values(measure)["1"] <= highest, show(measure)

    def the_page_charts_them(self) -> None:
        environment = {
            "SAMSA_TEST_PROMETHEUS_URL": self.prometheus.url,
            "SAMSA_TEST_PROMETHEUS_SELECTOR": "cluster=dev",
            "SAMSA_TEST_PICTURES": str(servers.DOWNLOADS),
            "QT_QPA_PLATFORM": "offscreen",
            "LC_ALL": "C.UTF-8",
        }
        command = [SAMSA.parent / "models_prometheus_test", "PrometheusChartsTest", "aRealServerFillsEveryChart"]
        subprocess.run(command, check=True, timeout=600, env=os.environ | environment)

    def wait_for_alerts(self, *names: str) -> None:
        wait_for(f"the alerts {names}", lambda: set(names) <= self.prometheus.active_alerts())
        self.scrape()

    def dead_brokers_raise_alerts_and_leave_gaps(self) -> None:
        if self.brokers == 3:
            samsa("cluster", "kill", "dev", "3")
            self.wait_for_alerts("KafkaBrokerDown", "KafkaPartitionsUnderReplicated")
            self.wait_for_values("kafka_brokers", [2])
            self.wait_for_values('kafka_consumergroup_lag_sum{topic="orders"}', [40, 40])
            self.evaluate_shipped_files()
            samsa("cluster", "kill", "dev", "2")
            self.wait_for_alerts("KafkaQuorumLost", "SamsaCannotTell")
            self.wait_for_values("kafka_topic_partition_under_replicated_partition", [])
            assert self.evaluate_shipped_files()["Under-replicated"] == []
        samsa("cluster", "kill", "dev", "1")
        self.wait_for_alerts("KafkaUnreachable")
        assert "\nkafka_" not in self.scrape()
        panels = self.evaluate_shipped_files()
        assert panels["Cluster answers"] == [0] and panels["Lag in messages"] == panels["Offline partitions"] == [], panels
        self.select("cluster=dev")
        wait_for("a gap in the lag", lambda: last_values("lag", "billing") == {"billing": None})
        wait_for("a gap in the traffic", lambda: last_values("messages-in") == {"dev": None})

    def a_dead_watch_is_noticed(self, watch: subprocess.Popen[bytes]) -> None:
        watch.terminate()
        assert watch.wait(60) == 0
        wait_for("the alerts", lambda: {"SamsaNotScraped", "SamsaMissing"} <= self.prometheus.active_alerts())


def start_cluster(engine: str, port: int, folder: Path, jmx_port: int) -> tuple[str, int]:
    """Returns the bootstrap servers and the number of brokers. Apache Kafka has one, since the agent has one port."""
    brokers = 1 if engine == "apache" else 3
    up = ["cluster", "up", "dev", "--brokers", str(brokers), "--json", "--set", "offsets.topic.num.partitions=3"]
    if engine == "apache":
        (folder / "jmx.yml").write_text(samsa("metrics", "export", "jmx-exporter"))
        agent = f"-javaagent:{servers.jmx_agent()}=127.0.0.1:{jmx_port}:{folder / 'jmx.yml'}"
        os.environ["KAFKA_HEAP_OPTS"] = f"-Xmx512m -XX:TieredStopAtLevel=1 {agent}"
        up += ["--engine", "apache", "--kafka-home", str(Path(os.environ["KAFKA_HOME"]).resolve())]
    return json.loads(samsa(*up, *(["--port", str(port)] if port else [])))["bootstrapServers"], brokers


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=("samsa", "apache"), default="samsa")
    parser.add_argument("--port", type=int, default=0, help="the first of 24 free ports (default: any)")
    options = parser.parse_args()
    binaries = servers.programs()
    if binaries is None:
        print("SKIP Prometheus, because apt-get cannot download its package")
        return
    own, watched, jmx, other = (options.port + 20 + i if options.port else free_port() for i in range(4))
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="samsa-prometheus-")))
        os.environ["SAMSA_HOME"] = str(folder / "home")
        stack.callback(subprocess.run, [SAMSA, "cluster", "down", "dev"], capture_output=True, timeout=120)
        bootstrap, brokers = start_cluster(options.engine, options.port, folder, jmx)
        make_backlog(bootstrap, brokers)
        command = [SAMSA, "watch", "-c", "dev", "--metrics", f"127.0.0.1:{watched}", "--metrics-label", "cluster=dev"]
        command += ["--only", "lag,offline", "--lag", "billing=5", "--for", "0"]
        watch = stack.enter_context(servers.running(command, folder / "watch.log"))
        stack.enter_context(servers.other_exporters(other))
        jobs = [job("samsa", watched), job("redpanda", other, "/redpanda"), job("strimzi", other)]
        jobs[-1]["static_configs"] = [
            job("", other, strimzi_io_cluster=cluster, kubernetes_pod_name=f"{cluster}-pool-{node}")["static_configs"][0]
            for cluster, node in (("east", 0), ("east", 1), ("west", 0))
        ]
        if options.engine == "apache":
            jobs.append(job("kafka", jmx, cluster="dev", broker_id="1"))
        (folder / "rules.yml").write_text(samsa("metrics", "export", "rules"))
        prometheus = Prometheus(own)
        stack.enter_context(servers.running(prometheus.command(binaries, folder, folder / "rules.yml", jobs), folder / "log"))
        checks = Checks(prometheus, binaries, folder, watched, brokers)
        with traffic(bootstrap):
            timed(checks.prometheus_scrapes_the_truth)
            timed(checks.every_panel_has_data_and_no_rule_fires)
            timed(checks.every_rule_can_fire)
            timed(checks.clusters_are_told_apart)
            timed(checks.lag_and_messages_come_back)
            if options.engine == "apache":
                timed(checks.the_brokers_metrics_arrive)
                timed(checks.the_page_charts_them)
        timed(checks.dead_brokers_raise_alerts_and_leave_gaps)
        timed(checks.a_dead_watch_is_noticed, watch)


if __name__ == "__main__":
    main()
