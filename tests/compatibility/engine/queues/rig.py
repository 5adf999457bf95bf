"""What the checks of share groups have in common: clusters, topics, groups and Kafka's Java classes."""
import contextlib
import functools
import json
import os
import pathlib
import subprocess
import sys
import uuid

from wire import Connection, record_batch

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import equal as equal, samsa_cluster, wait as wait_until

HERE = pathlib.Path(__file__).resolve().parent
WORK = HERE.parents[3] / "build/compatibility"
PATIENCE = 90  # Seconds until something that should happen counts as missing.
GAP, ACCEPT, RELEASE, REJECT, RENEW = range(5)
COORDINATOR_NOT_READY = (14, 15, 16)


wait = functools.partial(wait_until, seconds=PATIENCE, pause=0.05)


def java(*arguments, tuned=True):
    """The command that runs a class of Kafka's or a source file of ours."""
    quick = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"] if tuned else []
    return ["java", "-Xmx384m", *quick, "-cp", os.environ["KAFKA_HOME"] + "/libs/*", *map(str, arguments)]


def unique(name):
    return f"{name}-{uuid.uuid4().hex[:8]}"


@contextlib.contextmanager
def started(engine, brokers, *options):
    """Yields a new cluster, and deletes it afterwards."""
    name = unique("queues")
    if engine == "apache":
        options += ("--engine", "apache", "--kafka-home", os.environ["KAFKA_HOME"],
                    "--set", "broker.session.timeout.ms=18000", "--set", "broker.heartbeat.interval.ms=2000")
    if port := os.environ.get("QUEUES_PORT"):
        options += ("--port", str(int(port) + (100 if engine == "apache" else 0)))
    try:
        samsa_cluster("up", name, "--brokers", str(brokers), "--set", "share.coordinator.state.topic.num.partitions=3", *options)
        with contextlib.closing(Cluster(json.loads(samsa_cluster("status", name, "--json"))["bootstrapServers"], name)) as cluster:
            yield cluster
    finally:
        subprocess.run([os.environ["SAMSA"], "cluster", "down", name, "--delete"], capture_output=True, timeout=120)


class Cluster:
    """One thread's connections to a cluster."""

    def __init__(self, servers, name=None, timeout=40):
        self.servers, self.name, self.timeout = servers, name, timeout
        self.addresses = [(host, int(port)) for host, port in (each.rsplit(":", 1) for each in servers.split(","))]
        self.connections = {}

    def close(self):
        while self.connections:
            self.connections.popitem()[1].close()

    def ask(self, address, api, version, /, **message):
        if address not in self.connections:
            self.connections[address] = Connection(address, self.timeout)
        try:
            return self.connections[address].ask(api, version, **message)
        except OSError:
            self.connections.pop(address).close()
            raise

    def ask_any(self, api, version, /, **message):
        try:
            return self.ask(self.addresses[0], api, version, **message)
        except OSError:
            self.addresses.append(self.addresses.pop(0))
            raise

    def leaders(self, topic):
        """The topic's ID and its leaders' addresses by partition, or None until every partition has one."""
        answer = self.ask_any("metadata", 12, topics=[{"name": topic}], allowAutoTopicCreation=False)
        brokers = {each["nodeId"]: (each["host"], each["port"]) for each in answer["brokers"]}
        found = answer["topics"][0]
        leaders = {each["partitionIndex"]: brokers.get(each["leaderId"]) for each in found["partitions"]}
        return (found["topicId"], leaders) if leaders and all(leaders.values()) else None

    def create(self, topic, partitions=1, **configs):
        answer = self.ask_any("create_topics", 7, timeoutMs=30000, topics=[{
            "name": topic, "numPartitions": partitions, "replicationFactor": -1,
            "configs": [{"name": key, "value": value} for key, value in configs.items()]}])
        equal(f"the error of creating {topic}", answer["topics"][0]["errorCode"], 0)
        return wait(f"{topic} has its leaders", lambda: self.leaders(topic))[0]

    def produce(self, topic, partition, values):
        """Returns the first offset, or None if the leader refused."""
        if not (found := self.leaders(topic)):
            return None
        answer = self.ask(found[1][partition], "produce", 12, acks=-1, timeoutMs=10000, topicData=[{
            "name": topic, "partitionData": [{"index": partition, "records": record_batch(values)}]}])
        result = answer["responses"][0]["partitionResponses"][0]
        return None if result["errorCode"] else result["baseOffset"]

    def configure(self, group, settings):
        """Returns when every broker has the settings."""
        resource = {"resourceType": 32, "resourceName": group}
        answer = self.ask_any("incremental_alter_configs", 1, resources=[
            {**resource, "configs": [{"name": key, "value": str(value)} for key, value in settings.items()]}])
        equal(f"the error of configuring {group}", answer["responses"][0]["errorMessage"] or 0, 0)

        def known(address):
            described = self.ask(address, "describe_configs", 4, resources=[{**resource, "configurationKeys": list(settings)}])
            return {each["name"]: each["value"] for each in described["results"][0]["configs"]} == {
                key: str(value) for key, value in settings.items()}

        wait(f"the brokers know the settings of {group}", lambda: all(map(known, self.addresses)))

    def ask_coordinator(self, key, key_type, error_of, api, version, /, **message):
        """Asks again while the coordinator is not ready."""
        def attempt():
            found = self.ask_any("find_coordinator", 6, keyType=key_type, coordinatorKeys=[key])["coordinators"][0]
            if found["errorCode"]:
                return None
            answer = self.ask((found["host"], found["port"]), api, version, **message)
            return None if error_of(answer) in COORDINATOR_NOT_READY else answer

        return wait(f"the coordinator of {key} answers {api}", attempt)

    def heartbeat(self, group, member, epoch, topics=None):
        return self.ask_coordinator(group, 0, lambda answer: answer["errorCode"], "share_group_heartbeat", 1,
                                    groupId=group, memberId=member, memberEpoch=epoch, subscribedTopicNames=topics)

    def join(self, group, member, topic):
        """Returns the member's epoch once it has an assignment, which shows that the group's state is initialized."""
        answer = self.heartbeat(group, member, 0, [topic])

        def assigned():
            nonlocal answer
            if answer["assignment"] and answer["assignment"]["topicPartitions"]:
                return answer["memberEpoch"]
            equal("the error of a heartbeat", answer["errorCode"], 0)
            answer = self.heartbeat(group, member, answer["memberEpoch"])
            return None

        return wait(f"{group} has an assignment", assigned)


def acknowledgements(batches):
    return [{"firstOffset": first, "lastOffset": last, "acknowledgeTypes": types} for first, last, types in batches]
