"""An operator's 24 everyday questions and changes, done with samsa commands and checked with Kafka's own tools.

Usage: command_tasks.py SAMSA KAFKA_HOME samsa|apache [TASK...]

It starts a secure cluster under $SAMSA_HOME. tests/app/operator_*_test.cpp do the same tasks in the window.
"""
import contextlib
import http.server
import json
import os
import queue
import re
import signal
import subprocess
import sys
import threading
import time
import traceback

from confluent_kafka import Consumer, KafkaException, ShareConsumer
from confluent_kafka.admin import (AclBindingFilter, AclOperation, AclPermissionType, AdminClient, ResourcePatternType,
                                   ResourceType)
from kafka.protocol.consumer import JoinGroupRequest
from kafka.protocol.metadata import FindCoordinatorRequest
from kafka.protocol.producer import InitProducerIdRequest, ProduceRequest
from kafka.record.memory_records import MemoryRecordsBuilder
from task_cluster import NAME, TWO_HOURS_MS, Cluster, becomes, ids, row, same, until

TASKS = {}
WEEK_MS = "604800000"


class Skipped(Exception):
    pass


def task(function):
    TASKS[function.__name__.replace("_", "-")] = function
    return function


def exact(figure):
    same(figure["certainty"], "exact")
    return figure["value"]


def lag_of(c, group):
    return exact(c.ask("group", "describe", group)["group"]["lag"])


@contextlib.contextmanager
def consumer_group_member(c, group):
    """A member that uses the consumer protocol of Kafka 4 and commits nothing."""
    consumer = Consumer(c.client_settings({"group.id": group, "group.protocol": "consumer",
                                           "enable.auto.commit": False, "auto.offset.reset": "earliest"}))
    with contextlib.closing(consumer):
        consumer.subscribe(["orders"])
        until(lambda: consumer.poll(1) is not None)
        yield


@contextlib.contextmanager
def share_group_member(c, group):
    """A member that starts at the end of the topic."""
    def assigned():
        consumer.poll(1)
        return c.ask("group", "describe", group)["members"][0]["partitions"]

    with ShareConsumer(c.client_settings({"group.id": group})) as consumer:
        consumer.subscribe(["orders"])
        until(assigned)
        yield


@task
def which_group_is_behind(c):
    group = row(c.ask("group", "list")["groups"], group="billing", members=0)
    assert exact(group["timeLag"]) >= TWO_HOURS_MS, group
    same(exact(group["lag"]), 3)
    at = row(c.ask("group", "describe", "billing")["partitions"], topic="orders", partition=0)
    c.agrees("consumer-groups @ --describe --group billing",
             rf"^billing +orders +0 +{at['committed']} +{at['end']} +3 ")


@task
def which_topic_fills_the_disk(c):
    largest = c.ask("topic", "list", "--sizes")["topics"][0]
    same((largest["name"], exact(largest["messages"])), ("big", 14))
    c.agrees("log-dirs @ --describe --topic-list big", f'"big-0","size":{exact(largest["bytes"])},')


@task
def what_is_under_replicated_and_why(c):
    def under_replicated():
        return c.ask("partition", "list", "--under-replicated")["partitions"]

    before = c.replicas()["big", 0]
    c.change("partition", "set-replicas", "big", "--replicas", 3, "--throttle", "1kB/s")
    try:
        move = until(lambda: row(c.ask("partition", "moves")["moves"], state="copying"))
        same((move["from"], sorted(move["to"])), (before, [1, 2, 3]))
        same(under_replicated(), [])  # A replica that is being added is not missing.
        c.agrees("reassign-partitions @ --list", rf"^big-0: replicas: {ids(move['to'])}\. adding: {6 - sum(before)}")
    finally:
        c.change("partition", "cancel")
        c.finish_moves()
    becomes(lambda: c.replicas()["big", 0], before)

    stopped = before[1]
    expected = {key for key, replicas in c.replicas().items() if stopped in replicas}
    c.run("cluster", "kill", NAME, stopped)
    try:
        found = until(under_replicated, lambda rows: {(each["topic"], each["partition"]) for each in rows} == expected)
        same({each["why"] for each in found}, {f"broker {stopped} is down"})
        health = c.ask("broker", "health", code=3)["cluster"]
        same((health["brokersDown"]["value"], health["underReplicated"]["value"]), (1, len(expected)))
        said = c.agrees("topics @ --describe --under-replicated-partitions", *(
            rf"Topic: {each['topic']}\s+Partition: {each['partition']}\s.*Isr: {ids(each['inSync'])}\s"
            for each in found))
        same(said.count("Partition: "), len(found))
    finally:
        c.run("cluster", "restart", NAME, stopped)
        until(lambda: c.ask("broker", "health"))


@task
def who_may_write_to_orders(c):
    write = ("--operation", "Write")
    c.change("acl", "add", "shop", "--topic", "ord", "--prefixed", *write)
    c.change("acl", "add", "tester", "--topic", "*", *write)
    c.change("acl", "add", "tester", "--topic", "orders", "--deny", *write)
    becomes(lambda: len(c.ask("acl", "list", "--topic", "orders")["acls"]), 3)
    answer = c.ask("acl", "check", "--topic", "orders", *write)
    verdicts = {each["principal"]: each["verdict"] for each in answer["decisions"]}
    same((verdicts["User:shop"], verdicts["User:tester"]), ("allowed", "denied"))
    c.ask("acl", "check", "tester", "--topic", "orders", *write, code=3)
    c.agrees("acls @ --list --topic orders --resource-pattern-type match",
             "User:shop.*WRITE.*ALLOW", "User:tester.*WRITE.*ALLOW", "User:tester.*WRITE.*DENY")
    # Apache Kafka hides its super users, so the answer must not claim to be complete there.
    same((verdicts.get("User:admin"), answer["certainty"]["decisions"]["certainty"]),
         (None, "at-least") if c.apache else ("super-user", "exact"))
    c.agrees("configs @ --describe --all --entity-type brokers --entity-name 1",
             "super.users=null sensitive=true" if c.apache else "super.users=User:admin ")


@task
def which_groups_use_which_protocol(c):
    c.send(lambda: JoinGroupRequest(
        group_id="workers", session_timeout_ms=300_000, rebalance_timeout_ms=300_000, member_id="",
        group_instance_id="static", protocol_type="connect", protocols=[("default", b"")], max_version=5))
    with contextlib.ExitStack() as members:
        members.enter_context(consumer_group_member(c, "modern"))
        if c.apache:
            members.enter_context(share_group_member(c, "queue"))
        groups = c.ask("group", "list")["groups"]
    row(groups, group="billing", type="classic")
    row(groups, group="workers", type="classic", protocol="connect", status="no-offsets")
    row(groups, group="modern", type="consumer", members=1)
    if c.apache:
        row(groups, group="queue", type="share", members=1)
    said = c.agrees("groups @ --list", *(
        rf"^{each['group']} +{each['type'].title()} +{each['protocol'] or ''} *$" for each in groups))
    same(len(said.strip().splitlines()) - 1, len(groups))


@task
def quotas(c):
    describe = "configs @ --describe --entity-type users --entity-name shop"
    done = c.change("quota", "set", "producer_byte_rate=2MB/s", "--user", "shop")
    until(lambda: row(c.ask("quota", "list")["quotas"], producerByteRate=2_000_000))
    c.agrees(describe, "producer_byte_rate=2000000")
    c.undo(done)
    becomes(lambda: c.ask("quota", "list")["quotas"], [])
    c.agrees(describe, without="producer_byte_rate")


@task
def which_transaction_hangs(c):
    c.create("payments")
    c.send(lambda: FindCoordinatorRequest(key="payer", key_type=1, max_version=3))
    producer = c.send(lambda: InitProducerIdRequest(transactional_id="payer", transaction_timeout_ms=300_000,
                                                    producer_id=-1, producer_epoch=-1, max_version=4))
    # The producer writes without telling its coordinator, which therefore never ends the transaction.
    batch = MemoryRecordsBuilder(2, 0, 1000, transactional=True, producer_id=producer.producer_id,
                                 producer_epoch=producer.producer_epoch, base_sequence=0)
    batch.append(int(time.time() * 1000) - TWO_HOURS_MS, None, b"x")
    batch.close()
    c.send(lambda: ProduceRequest(transactional_id="payer", acks=-1, timeout_ms=15_000, max_version=8,
                                  topic_data=[("payments", [(0, bytes(batch.buffer()))])]),
           lambda response: response.responses[0].partition_responses[0].error_code)

    hanging = until(lambda: row(c.ask("transaction", "list")["transactions"], state="hanging"))
    same(hanging["producer"], producer.producer_id)
    start = row(hanging["partitions"], topic="payments", partition=0)["startOffset"]
    find = "transactions @ find-hanging --topic payments --partition 0"
    c.agrees(find, rf"^payments\s+0\s+{hanging['producer']}\s+\d+\s+-?\d+\s+{start}\s")
    c.change("transaction", "abort", "--partition", "payments-0", "--start-offset", start)
    becomes(lambda: c.ask("transaction", "list")["transactions"], [])
    c.agrees(find, "^Topic", without="^payments")


@task
def racks_and_log_directories(c):
    brokers = c.ask("broker", "list")["brokers"]
    same([each["rack"] for each in brokers], ["rack-1", "rack-2", "rack-3"])
    c.agrees("cluster list-endpoints @", *(rf"^{each['id']} .* {each['rack']} " for each in brokers))
    ours = {(each["broker"], each["path"]): each["replicas"] for each in c.ask("broker", "disks")["directories"]}
    report = json.loads(c.tool("log-dirs @ --describe").splitlines()[-1])
    same(len(ours), 6)
    same(ours, {(broker["broker"], each["logDir"]): len(each["partitions"])
                for broker in report["brokers"] for each in broker["logDirs"]})


@task
def versions_and_feature_levels(c):
    version = row(c.ask("broker", "list")["brokers"], id=1)["version"]
    features = {each["name"]: each for each in c.ask("broker", "features")["features"]}
    metadata = features.pop("metadata.version")
    release = re.search(r"Kafka (\d+\.\d+)", metadata["note"])[1]
    highest = re.findall(r"\d+", str(metadata["supported"]))[-1]
    assert "transaction.version" in features, features
    # Kafka's tools have no name for the levels of later releases.
    c.agrees("features @ describe", rf"metadata.version.*SupportedMaxVersion: ({version}-|UNKNOWN {highest}\s)",
             rf"metadata.version.*FinalizedVersionLevel: ({release}-|UNKNOWN {metadata['level']}\s)",
             *(rf"Feature: {name}\s.*FinalizedVersionLevel: {each['level']}\s" for name, each in features.items()))


@task
def is_the_quorum_healthy(c):
    nodes = until(lambda: c.ask("broker", "quorum")["quorum"],
                  lambda rows: sorted(each["state"] for each in rows) == ["active", "following", "following"])
    health = c.ask("broker", "health")["cluster"]
    same((health["quorum"], health["quorumLeader"]), ("has-leader", row(nodes, role="leader")["id"]))
    c.agrees("metadata-quorum @ describe --replication",
             *(rf"^{each['id']}\s.*{'Leader' if each['role'] == 'leader' else 'Follower'}" for each in nodes))


@task
def what_changed_in_the_last_hour(c):
    create = ("topic", "create", "fresh", "--partitions", 2, "--replicas", 2)
    c.ask(*create, "--plan")
    c.ask(*create, code=3)  # Nobody confirmed it.
    assert ("fresh", 0) not in c.partitions()
    done = c.change(*create)
    row(c.ask("audit", "list", "--since", "1h")["entries"], id=done["auditId"], kind="CreateTopic", target="fresh",
        outcome="done", principal="admin")
    entry = c.ask("audit", "describe", done["auditId"], via=())["entry"]
    assert "kafka-topics.sh" in entry["kafkaCommand"] and "samsa topic create fresh" in entry["samsaCommand"], entry
    c.agrees("topics @ --describe --topic fresh", r"PartitionCount: 2\s+ReplicationFactor: 2\s")
    c.undo(done)
    until(lambda: ("fresh", 0) not in c.partitions())
    row(c.ask("audit", "list", "--since", "1h")["entries"], id=done["auditId"], outcome="undone")


@task
def retention_of_one_topic(c):
    c.ask("topic", "set", "orders", "retention.ms=3d", "--plan")
    same(c.setting("orders", "retention.ms"), WEEK_MS)
    c.change("topic", "set", "orders", "retention.ms=3d")
    c.agrees("configs @ --describe --topic orders", "retention.ms=259200000 ")
    row(c.ask("topic", "describe", "orders")["settings"], name="retention.ms", value="259200000", set=True)
    c.change("undo")
    becomes(lambda: c.setting("orders", "retention.ms"), WEEK_MS)


@task
def retention_of_ten_topics(c):
    topics = [f"log-{number}" for number in range(10)]
    c.create(*topics)
    becomes(lambda: sorted(each["name"] for each in c.ask("topic", "list", "log-*")["topics"]), topics)
    done = c.change("topic", "set", ",".join(topics), "retention.ms=1d")
    c.agrees("topics @ --describe --topic log-.*", *(rf"^Topic: {name}\s.*retention.ms=86400000" for name in topics))
    c.undo(done)
    becomes(lambda: {c.setting(name, "retention.ms") for name in topics}, {WEEK_MS})


@task
def add_partitions(c):
    c.create("growing")
    done = c.change("topic", "add-partitions", "growing", "--total", 4)
    c.agrees("topics @ --describe --topic growing", r"PartitionCount: 4\s")
    same(done["plan"]["canUndo"], False)


@task
def replication_factor_and_emptying_a_broker(c):
    before = c.replicas()
    done = c.change("partition", "set-replicas", "orders", "--replicas", 3)
    c.finish_moves()
    now = until(lambda: row(c.ask("partition", "list", "orders")["partitions"], state="in-sync"),
                lambda partition: len(partition["inSync"]) == 3)
    c.agrees("topics @ --describe --topic orders", rf"Replicas: {ids(now['replicas'])}\s", without="throttled")
    c.undo(done)
    c.finish_moves()
    becomes(c.replicas, before)

    broker = before["big", 0][0]
    done = c.change("broker", "drain", broker)
    c.finish_moves()
    becomes(lambda: c.ask("partition", "list", "--broker", broker)["partitions"], [])
    said = c.agrees("topics @ --describe", "Topic: big", without=rf"Replicas: (\d,)*{broker}|throttled")
    same(len(re.findall(r"Replicas: \d,\d\s", said)), len(before))
    c.undo(done)
    c.finish_moves()
    becomes(c.replicas, before)


@task
def preferred_leader_election(c):
    def not_preferred():
        return [each["topic"] for each in c.ask("partition", "list", "--not-preferred")["partitions"]]

    c.create("led")
    first, second = c.replicas()["led", 0]
    c.change("partition", "assign", f"led-0={second},{first}")
    until(not_preferred, lambda topics: "led" in topics)
    c.change("partition", "elect")
    becomes(not_preferred, [])
    c.agrees("topics @ --describe --topic led", rf"Leader: {second}\s+Replicas: {second},{first}\s")


@task
def purge_a_topic(c):
    c.create("spam")
    c.produce("spam", 3)
    c.produce("spam", 1, age_ms=0)
    for options, first in ((("--before", "1 h ago"), 3), ((), 4)):
        plan = c.change("topic", "purge", "spam", *options)["plan"]
        assert plan["losses"] and plan["canUndo"], plan
        same(exact(c.ask("topic", "describe", "spam")["topic"]["messages"]), 4 - first)
        c.agrees("get-offsets @ --topic spam --time earliest", f"^spam:0:{first}$")


@task
def acls_for_a_new_service(c):
    done = c.change("acl", "add", "mailer", "--preset", "consumer", "--topic", "big", "--group", "mail")
    until(lambda: c.ask("acl", "check", "mailer", "--topic", "big", "--operation", "Read"))
    acls = c.ask("acl", "list", "mailer")["acls"]
    row(acls, resourceType="Group", name="mail", operation="Read")
    said = c.agrees("acls @ --list --principal User:mailer", *(
        rf"name={each['name']},.*\n(.*principal=.*\n)*.*operation={each['operation'].upper()}," for each in acls))
    same(said.count("principal=User:mailer"), len(acls))
    c.undo(done)
    mailer = AclBindingFilter(ResourceType.ANY, None, ResourcePatternType.ANY, "User:mailer", None, AclOperation.ANY,
                              AclPermissionType.ANY)
    becomes(lambda: c.admin.describe_acls(mailer).result(30), [])


@task
def a_scram_user(c):
    def can_log_in():
        client = AdminClient(c.client_settings({"sasl.username": "mailer", "sasl.password": "open sesame"}))
        with contextlib.suppress(KafkaException):
            return bool(client.list_topics(timeout=5).brokers)
        return False

    done = c.change("user", "set", "mailer", "--password-file", "-", stdin="open sesame\n")
    assert "sesame" not in json.dumps([done, c.ask("audit", "describe", done["auditId"], via=())])
    user = until(lambda: row(c.ask("user", "list")["users"], user="mailer"))
    c.agrees("configs @ --describe --entity-type users --entity-name mailer",
             f"{user['mechanism']}=iterations={user['iterations']}")
    until(can_log_in)
    c.undo(done)
    until(lambda: "mailer" not in c.admin.describe_user_scram_credentials().result(30))


def reset_offsets(c, group, tool, described):
    """The group has read two of the five messages in orders."""
    becomes(lambda: lag_of(c, group), 3)
    done = c.change("group", "reset", group, "--to-earliest")
    becomes(lambda: lag_of(c, group), 5)
    c.agrees(f"{tool} @ --describe --group {group}", rf"^{group} +orders +0 +{described}\b")
    c.undo(done)
    becomes(lambda: lag_of(c, group), 3)


@task
def reset_a_classic_group(c):
    reset_offsets(c, "billing", "consumer-groups", "0 +5 +5")
    same(c.committed("billing"), {"orders": 2})


@task
def reset_a_consumer_group(c):
    with consumer_group_member(c, "audit"):
        refused = c.ask("group", "reset", "audit", "--topic", "orders", "--to-latest", "--yes", code=3)
        assert "member" in refused["error"]["message"], refused
    c.commit("audit", 2)
    reset_offsets(c, "audit", "consumer-groups", "0 +5 +5")
    same(c.committed("audit"), {"orders": 2})
    same(c.ask("group", "describe", "audit")["group"]["type"], "consumer")


@task
def reset_a_share_group(c):
    with share_group_member(c, "jobs"):
        pass
    becomes(lambda: c.ask("group", "describe", "jobs")["members"], [])
    c.change("group", "reset", "jobs", "--topic", "orders", "--to-offset", 2)
    reset_offsets(c, "jobs", "share-groups", "0 +5")
    c.agrees("share-groups @ --describe --group jobs", r"^jobs +orders +0 +2 +3\b")


@task
def delete_a_dead_group(c):
    c.commit("legacy", 1)
    done = c.change("group", "delete", "legacy")
    c.agrees("consumer-groups @ --list", "^billing$", without="legacy")
    c.undo(done)
    becomes(lambda: c.committed("legacy"), {"orders": 1})


@task
def alert_a_team(c):
    posts = queue.Queue()

    class Team(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            posts.put(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(204)
            self.end_headers()

        def log_message(self, *_):
            pass

    with http.server.HTTPServer(("127.0.0.1", 0), Team) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        watch = subprocess.Popen([c.program, "watch", "-c", NAME, "--only", "lag", "--lag", "billing=1", "--for", "1s"],
                                 env={**os.environ, "SAMSA_WEBHOOK_URL": f"http://127.0.0.1:{server.server_port}/"},
                                 stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            post = posts.get(timeout=90)
        finally:
            watch.terminate()
            watch.wait(30)
            server.shutdown()
    same((post["group"], post["status"]), ("billing", "firing"))
    c.agrees("consumer-groups @ --describe --group billing", rf"^billing +orders +0 +\d+ +\d+ +{post['value']} ")


@task
def a_restricted_login(c):
    """This is not one of the 24. It checks that Samsa claims no more than a login with few rights can know."""
    alice = ("-b", c.servers, "-F", f"{c.security}/alice.conf")

    def listed(*words):
        answer = c.ask(*words, via=alice)
        (section, certainty), = answer["certainty"].items()
        assert certainty["certainty"] != "exact" and certainty["reason"], answer
        return answer[section]

    def cannot_judge():
        c.run("watch", "--once", *alice, code=3)
        same(c.ask("broker", "health", via=alice, code=3)["cluster"]["health"], "unknown")

    until(lambda: c.ask("broker", "health"))  # The cluster is healthy, so only the rights make the difference.
    same(listed("topic", "list"), [])
    cannot_judge()

    c.change("acl", "add", "alice", "--topic", "orders", "--operation", "Read")
    becomes(lambda: [each["name"] for each in listed("topic", "list")], ["orders"])
    assert "incomplete" in c.run("topic", "list", *alice).stdout
    cannot_judge()
    same(listed("group", "list"), [])
    same(listed("transaction", "list"), [])
    same([each["state"] for each in c.ask("broker", "list", via=alice)["brokers"]], ["up"] * 3)
    for words in (("broker", "disks"), ("quota", "list")):
        same(c.ask(*words, via=alice, code=1)["error"]["code"], "NotAuthorized")

    # With all rights on the cluster and on one topic, a drain would leave the hidden topics behind.
    c.change("acl", "add", "alice", "--on-cluster", "--topic", "orders", "--operation", "All")
    until(lambda: c.ask("broker", "disks", via=alice))
    before = c.replicas()
    broker = next(each for each in before["orders", 0] if each in before["big", 0])
    refused = c.ask("broker", "drain", broker, "--yes", via=alice, code=1)
    assert not refused["applied"] and "cannot see" in refused["error"]["message"], refused
    c.agrees("reassign-partitions @ --list", "No partition reassignments")
    same(c.replicas(), before)


@task
def a_lost_quorum(c):
    """This is not one of the 24 either. The last broker keeps saying that the two dead ones are in sync."""
    big = c.partitions()["big", 0]
    try:
        for broker in big.replicas:
            c.run("cluster", "kill", NAME, broker)
        answer = until(lambda: c.ask("topic", "list"))
        topic = row(answer["topics"], name="big")
        assert topic["offline"] == 1 and topic["underReplicated"] != 0, answer
        same(c.ask("broker", "health", code=3)["cluster"]["brokersDown"]["value"], 2)
    finally:
        c.run("cluster", "up", NAME)


def perform(cluster, name):
    """Prints the task's line, and returns whether it failed."""
    cluster.tools_used.clear()
    started = time.monotonic()
    try:
        TASKS[name](cluster)
    except Skipped as reason:
        print(f"SKIP {name}: {reason}", flush=True)
    except Exception:
        print(f"FAIL {name}\n{traceback.format_exc()}", flush=True)
        return True
    else:
        tools = ", ".join(dict.fromkeys(cluster.tools_used))
        print(f"PASS {name} ({time.monotonic() - started:.0f} s; {tools})", flush=True)
    return False


def main():
    names = sys.argv[4:] or list(TASKS)
    if len(sys.argv) < 4 or sys.argv[3] not in ("samsa", "apache") or not set(names) <= TASKS.keys():
        sys.exit(f"{__doc__}\nThe tasks: {' '.join(TASKS)}")
    if not os.environ.get("SAMSA_HOME"):
        sys.exit("Set SAMSA_HOME to a directory for the test's cluster and audit log.")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # The cluster must stop after a timeout, too.
    cluster = Cluster(sys.argv[1], sys.argv[2], sys.argv[3] == "apache")
    try:
        cluster.start()
        cluster.create("orders", "big")
        cluster.produce("orders", 5)
        cluster.produce("big", 14, 900_000)
        cluster.commit("billing", 2)
        failed = [name for name in names if perform(cluster, name)]
    finally:
        cluster.stop()
    sys.exit(f"Failed: {' '.join(failed)}" if failed else 0)


if __name__ == "__main__":
    main()
