"""For benchmarks: a cluster with an authorizer behind the delaying proxy, and the topics and ACLs that make it large."""
import contextlib
import os
import pathlib
import struct
import tempfile
from collections.abc import Iterator

from delaying_proxy import start_proxy
from many_groups import Load, array, string
from side_by_side import cluster

CREATE_ACLS = (30, 1)  # API key and version
TOPIC, LITERAL, READ, ALLOW = 2, 3, 3, 3


@contextlib.contextmanager
def distant_cluster(port: int | None) -> Iterator[tuple[str, str]]:
    """Yields the bootstrap servers, and a properties file that reaches them at the distance of Proxy.delay."""
    settings = ["authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS", "min.insync.replicas=1"]
    options = [f"--set={each}" for each in settings] + ([f"--port={port}"] if port else [])
    with cluster(*options) as env, tempfile.NamedTemporaryFile("w") as properties:
        servers = env["BOOTSTRAP_SERVERS"]
        print(f"bootstrap.servers={servers}\nsamsa.proxy={start_proxy()}", file=properties, flush=True)
        yield servers, properties.name


def add_acls(load: Load, count: int) -> None:
    """Each principal may read ten topics."""
    acls = [struct.pack(">b", TOPIC) + string(f"topic-{number % (2 * len(load.topics)):04}") + struct.pack(">b", LITERAL)
            + string(f"User:service-{number // 10}") + string("*") + struct.pack(">bb", READ, ALLOW)
            for number in range(count)]
    load.send(CREATE_ACLS, [array(acls[first:first + 1000]) for first in range(0, count, 1000)], load.brokers[:1])


def topic_name(number: int) -> str:
    return f"team-{number % 50:02}.topic-{number:05}"


def write_state(topics: int) -> pathlib.Path:
    """Writes a state file with four ACLs for each topic. Each service writes ten topics and reads ten others."""
    lines = ["topics:"]
    for number in range(topics):
        lines.append(f"  {topic_name(number)}: {{partitions: 2, replicas: 1, config: {{retention.ms: 3d}}}}")
    lines.append("acls:")
    for number in range(topics):
        for service, operation in ((number // 10, "Write"), (number // 10 + 1, "Read")):
            lines.append(f"  - {{principal: 'User:service-{service}', resource: topic, name: {topic_name(number)}, "
                         f"operations: [{operation}, Describe]}}")
    path = pathlib.Path(os.environ["SAMSA_HOME"], "state.yaml")
    path.write_text("\n".join(lines) + "\n")
    return path
