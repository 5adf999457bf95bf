"""Holds Samsa's predictions about ACLs against a real broker.

Another client writes random ACLs, some of which can match nobody. Each user then sends real requests, and exactly those
that `acl check` allows must succeed. Stories with a running consumer check the plans and the fixes of the review.
"""

import argparse
import json
import os
import random
import sys
import tempfile
from collections.abc import Callable
from concurrent.futures import Future
from pathlib import Path
from typing import Any

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import (AclBinding, AclBindingFilter, AclOperation, AclPermissionType, AdminClient,
                                   AlterConfigOpType, ConfigEntry, ConfigResource, NewPartitions, NewTopic,
                                   ResourcePatternType, ResourceType)

sys.path.append(str(Path(__file__).resolve().parents[1]))
from support.rig import check, equal, samsa, timed, wait

USERS = ["ana", "ben", "cy"]
PASSWORD = "only for this check"
NAMES = {"topic": ["pay", "pay.eu", "pay.us", "orders"], "group": ["bill", "bill-1", "ship"]}
FORBIDDEN_TOPIC = "forbidden"  # It does not exist.
PATTERNS = {"topic": ["pay", "pay.", "ord", "pay.*"], "group": ["bill", "bill-", "bill-*"]}
OPERATIONS = {"topic": "ALL ALL ALL READ READ WRITE CREATE DELETE ALTER DESCRIBE DESCRIBE_CONFIGS ALTER_CONFIGS".split(),
              "group": "ALL READ READ DELETE DESCRIBE".split()}
PRINCIPALS = [f"User:{user}" for user in USERS] * 2 + ["User:*", "User:*", "user:ana", "User:b*"]
HOSTS = ["*"] * 6 + ["127.0.0.1", "127.0.0.1", "192.0.2.1", "localhost"]
SUBNETS = ["127.0.0.0/8", "127.0.0.0/30", "192.0.2.0/24"]
REFUSALS = (KafkaError.TOPIC_AUTHORIZATION_FAILED, KafkaError.GROUP_AUTHORIZATION_FAILED)
EVERY_ACL = AclBindingFilter(ResourceType.ANY, None, ResourcePatternType.ANY, None, None, AclOperation.ANY,
                             AclPermissionType.ANY)

Right = tuple[str, str, str]  # A type of resource, a name and an operation.


def settings(user: str = "") -> dict[str, Any]:
    """Returns librdkafka's settings for this user, or for the administrator."""
    lines = Path(os.environ["LIBRDKAFKA_CONFIG"]).read_text().splitlines()
    own = dict(line.split("=", 1) for line in lines if "=" in line and not line.startswith("#"))
    login = {"sasl.username": user, "sasl.password": PASSWORD} if user else {}
    return own | {"bootstrap.servers": os.environ["BOOTSTRAP_SERVERS"], "log_level": 0} | login


def ask(*words: object, **options: Any) -> Any:
    return json.loads(samsa(*words, "-c", os.environ["SAMSA_CLUSTER"], "--json", **options))


def acl(kind: str, name: str, principal: str, operation: str, host: str = "*", *, prefixed: bool = False,
        denies: bool = False) -> AclBinding:
    return AclBinding(ResourceType[kind.upper()], name,
                      ResourcePatternType.PREFIXED if prefixed else ResourcePatternType.LITERAL, principal, host,
                      AclOperation[operation], AclPermissionType.DENY if denies else AclPermissionType.ALLOW)


def random_acl(chance: random.Random, hosts: list[str]) -> AclBinding:
    if chance.random() < 0.04:  # librdkafka calls the cluster a broker.
        return acl("broker", "kafka-cluster", chance.choice(PRINCIPALS), chance.choice(["CREATE", "ALL"]),
                   chance.choice(hosts))
    kind = chance.choice(["topic", "topic", "group"])
    name = chance.choice(NAMES[kind] + PATTERNS[kind] + ["*"])
    return acl(kind, name, chance.choice(PRINCIPALS), chance.choice(OPERATIONS[kind]), chance.choice(hosts),
               prefixed=name in PATTERNS[kind] and chance.random() < 0.7, denies=chance.random() < 0.15)


def stored(admin: AdminClient) -> set[AclBinding]:
    return set(admin.describe_acls(EVERY_ACL).result())


def replace_acls(admin: AdminClient, acls: set[AclBinding]) -> None:
    admin.delete_acls([EVERY_ACL])[EVERY_ACL].result()
    for created in admin.create_acls(list(acls)).values() if acls else []:
        created.result()
    wait("the broker has the new ACLs", lambda: stored(admin) == acls, pause=0.05)


def predicted_rights(user: str) -> set[Right]:
    rights = set()
    for kind in NAMES:
        for row in ask("acl", "check", user, f"--{kind}", "*", "--host", "127.0.0.1")["decisions"]:
            if row["verdict"] == "allowed":
                rights |= {(kind, name, row["operation"]) for name in row["names"]}
    return rights


def is_served(answers: dict[Any, Future[Any]]) -> bool:
    """Any other error than a refusal, such as that the topic exists, shows that the request was authorized."""
    try:
        result = next(iter(answers.values())).result(60)
        errors = [each.error for each in getattr(result, "topic_partitions", None) or [] if each.error]
    except KafkaException as failure:
        errors = [failure.args[0]]
    assert all(error.code() > 0 for error in errors), f"the broker did not answer: {errors}"
    return not any(error.code() in REFUSALS for error in errors)


def can_write(producer: Producer, topic: str) -> bool:
    errors = []
    producer.produce(topic, b"", partition=0, on_delivery=lambda error, _: errors.append(error))
    assert producer.flush(60) == 0 and (errors[0] is None or errors[0].code() in REFUSALS), errors
    return errors[0] is None


def topic_requests(client: AdminClient, producer: Producer, topic: str) -> dict[str, Callable[[], bool]]:
    setting = ConfigEntry("retention.ms", "604800000", incremental_operation=AlterConfigOpType.SET)
    requests = {
        "Describe": lambda: client.list_topics(topic, 60).topics[topic].error is None,
        "Create": lambda: is_served(client.create_topics([NewTopic(topic, 1, 1)], validate_only=True)),
        "Alter": lambda: is_served(client.create_partitions([NewPartitions(topic, 2)], validate_only=True)),
        "DescribeConfigs": lambda: is_served(client.describe_configs([ConfigResource("topic", topic)])),
        "AlterConfigs": lambda: is_served(client.incremental_alter_configs(
            [ConfigResource("topic", topic, incremental_configs=[setting])], validate_only=True)),
    }
    # Everyone is denied that topic, so only a right on the cluster gets past the authorizer. It deletes every topic.
    if is_served(client.delete_topics([FORBIDDEN_TOPIC])):
        requests["Delete"] = lambda: True
    if requests["Describe"]():  # The client sends the others only to a leader that it knows.
        requests["Write"] = lambda: can_write(producer, topic)
        requests.setdefault("Delete", lambda: is_served(client.delete_records([TopicPartition(topic, 0, 0)])))
    return requests


def observed_rights(user: str, predicted: set[Right]) -> dict[Right, bool]:
    client, producer = AdminClient(settings(user)), Producer(settings(user) | {"linger.ms": 0})
    seen = {("topic", topic, operation): request()
            for topic in NAMES["topic"] for operation, request in topic_requests(client, producer, topic).items()}
    for group in NAMES["group"]:
        seen["group", group, "Describe"] = is_served(
            client.list_consumer_group_offsets([ConsumerGroupTopicPartitions(group)]))
        if not seen["group", group, "Describe"]:
            continue
        # A commit needs Read on both. So it shows the right on one of them if the other is known to be allowed.
        for topic in NAMES["topic"]:
            commit = ConsumerGroupTopicPartitions(group, [TopicPartition(topic, 0, 0)])
            is_taken = is_served(client.alter_consumer_group_offsets([commit]))
            on_group, on_topic = ("group", group, "Read"), ("topic", topic, "Read")
            for right, other in [(on_group, on_topic), (on_topic, on_group)]:
                if is_taken or other in predicted:
                    seen[right] = is_taken
    return seen


def random_acls_are_predicted(admin: AdminClient, seeds: range, hosts: list[str]) -> None:
    outcomes: list[bool] = []
    for seed in seeds:
        chance = random.Random(seed)
        acls = {random_acl(chance, hosts) for _ in range(chance.choice([6, 30, 60, 60]))}
        acls.add(acl("topic", FORBIDDEN_TOPIC, "User:*", "ALL", denies=True))
        replace_acls(admin, acls)
        for user in USERS:
            predicted = predicted_rights(user)
            seen = observed_rights(user, predicted)
            wrong = {right: is_allowed for right, is_allowed in seen.items() if is_allowed != (right in predicted)}
            assert not wrong, f"seed {seed}: for {user}, the broker answered {wrong} with these ACLs: {acls}"
            outcomes += seen.values()
    check(f"{outcomes.count(True)} requests were allowed and {outcomes.count(False)} refused, as predicted",
          True in outcomes and False in outcomes)


def start_consumer(user: str, group: str, topic: str) -> Consumer:
    consumer = Consumer(settings(user) | {"group.id": group, "enable.auto.commit": False})
    consumer.subscribe([topic])
    wait(f"{group} has its partitions", lambda: consumer.poll(0.1) is None and consumer.assignment(), pause=0)
    return consumer


def can_commit(consumer: Consumer) -> bool:
    offsets = [TopicPartition(each.topic, each.partition, 0) for each in consumer.assignment()]
    try:
        return not any(each.error for each in consumer.commit(offsets=offsets, asynchronous=False))
    except KafkaException as failure:
        assert failure.args[0].code() in REFUSALS, failure
        return False


def stopped_groups(*words: str) -> list[str]:
    plan = ask(*words, "--plan")["plan"]
    return [each["name"] for each in plan["affected"] if each["kind"] == "group"]


def plans_name_the_groups_that_stop(admin: AdminClient) -> None:
    replace_acls(admin, set())
    ask("acl", "add", "user:ana", "--preset", "consumer", "--topic", "pay.*", "--group", "bill-*", "--yes")
    ask("acl", "add", "ben", "--preset", "consumer", "--topic", "pay.eu", "--group", "ship", "--yes")
    wait("the broker has the ACLs", lambda: len(stored(admin)) == 6)
    billing, shipping = start_consumer("ana", "bill-2", "pay.eu"), start_consumer("ben", "ship", "pay.eu")
    denial = ["acl", "add", "ana", "--deny", "--operation", "Read", "--topic"]
    equal("another topic", stopped_groups(*denial, "pay.us"), [])
    equal("another host", stopped_groups(*denial, "pay.eu", "--host", "192.0.2.1"), [])
    equal("a denial", stopped_groups(*denial, "pay.eu", "--host", "127.0.0.1"), ["bill-2"])
    equal("a deleted user", stopped_groups("user", "delete", "ben"), ["ship"])
    removal = ["acl", "remove", "ana", "--topic", "pay.*"]
    equal("a removal", stopped_groups(*removal), ["bill-2"])
    ask(*removal, "--yes")
    wait("the named group is refused", lambda: not can_commit(billing))
    check("the other group keeps running", can_commit(shipping))
    billing.close()
    shipping.close()


def access_findings() -> dict[str, list[str]]:
    kinds = ("wide-access", "ineffective-acl", "acl-without-user", "acl-without-topic")
    return {each["id"]: each["subjects"] for each in ask("review", code=(0, 3))["findings"] if each["kind"] in kinds}


def fixes_keep_clients_running(admin: AdminClient) -> None:
    replace_acls(admin, {
        acl("topic", "*", "User:ana", "ALL"), acl("group", "bill-3", "User:ana", "READ"),
        acl("topic", "orders", "User:ana", "WRITE"), acl("topic", "pay", "User:cy", "WRITE", prefixed=True),
        acl("topic", "orders", "User:gone", "READ"), acl("topic", "deleted", "User:ben", "READ"),
        acl("topic", "pay.*", "User:ben", "WRITE", denies=True),
        acl("topic", "*", "User:admin", "ALL"), acl("topic", "*", "User:cy", "DESCRIBE"),
        acl("topic", "later.", "User:cy", "ALL", prefixed=True), acl("topic", "orders", "User:CN=web", "READ")})
    consumer, producer = start_consumer("ana", "bill-3", "pay.eu"), Producer(settings("ana"))
    assert can_write(producer, "orders")
    found = access_findings()
    equal("the findings", sorted(found),
          ["acl-without-topic", "acl-without-user:User:gone", "ineffective-acl:deny", "wide-access:User:ana"])
    before = stored(admin)
    for finding in ("wide-access:User:ana", "acl-without-user:User:gone"):  # Kafka cannot say who else uses them.
        ask("finding", "fix", finding, "--yes", code=3)
    equal("the ACLs after fixes whose harm was not allowed", stored(admin), before)
    for finding in found:
        ask("finding", "fix", finding, "--yes", "--allow", "lockout")
    equal("the findings after their fixes", access_findings(), {})
    check("the consumer and the producer keep running", can_commit(consumer) and can_write(producer, "orders"))
    client = AdminClient(settings("ana"))
    check("the wide right is gone", not is_served(client.delete_records([TopicPartition("orders", 0, 0)])))
    consumer.close()


def check_cluster(options: argparse.Namespace) -> None:
    admin = AdminClient(settings())
    for created in admin.create_topics([NewTopic(topic, 1, 1) for topic in NAMES["topic"]]).values():
        created.result()
    for user in USERS:
        ask("user", "set", user, "--password-file", "-", "--yes", stdin=PASSWORD)
    for group in NAMES["group"]:
        wait(f"{group} exists", lambda name=group: ask("group", "reset", name, "--topic", "pay", "--to-earliest", "--yes"),
             ignoring=AssertionError)
    is_open = options.inside == "open"
    if is_open:
        samsa("cluster", "upgrade", os.environ["SAMSA_CLUSTER"], "--feature", "metadata.version=32")
    # Apache Kafka 4.3 stores a subnet and ignores it. Our engine refuses it before its metadata.version, as 4.4 does.
    hosts = HOSTS + (SUBNETS if is_open or options.engine == "apache" else [])
    first = options.seeds + 1 if is_open else 1
    timed(random_acls_are_predicted, admin, range(first, first + options.seeds), hosts)
    if not is_open:
        timed(plans_name_the_groups_that_stop, admin)
        timed(fixes_keep_clients_running, admin)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--engine", choices=["samsa", "apache"], default="samsa")
    parser.add_argument("--seeds", type=int, default=5, help="for each cluster")
    parser.add_argument("--inside", choices=["closed", "open"], help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.inside:
        check_cluster(options)
        return
    is_apache = options.engine == "apache"
    engine = ["--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"]] if is_apache else []
    # Apache Kafka hides whether it allows everyone where no ACL exists, so Samsa makes no prediction about that.
    for mode in ["closed"] if is_apache else ["closed", "open"]:
        with tempfile.TemporaryDirectory() as home:
            everyone = ["--set", "allow.everyone.if.no.acl.found=true"] if mode == "open" else []
            print(samsa("cluster", "run", "--brokers", 1, "--secure", *engine, *everyone,
                        "--set", "group.initial.rebalance.delay.ms=0", "--set", "offsets.topic.num.partitions=1", "--",
                        sys.executable, __file__, *sys.argv[1:], "--inside", mode, env={"SAMSA_HOME": home}), end="")


if __name__ == "__main__":
    main()
