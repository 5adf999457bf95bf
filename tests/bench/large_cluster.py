"""For benchmarks: the topics and ACLs of a large cluster, and a way to reach it from a distance."""
import os
import pathlib

from delaying_proxy import start_proxy

PARTITIONS_PER_TOPIC = 2


def topic_name(number: int) -> str:
    return f"team-{number % 50:02}.topic-{number:05}"


def write_state(topics: int) -> pathlib.Path:
    """Writes a state file with four ACLs for each topic. Each service writes ten topics and reads ten others."""
    lines = ["topics:"]
    for number in range(topics):
        lines.append(f"  {topic_name(number)}: {{partitions: {PARTITIONS_PER_TOPIC}, config: {{retention.ms: 3d}}}}")
    lines.append("acls:")
    for number in range(topics):
        for service, operation in ((number // 10, "Write"), (number // 10 + 1, "Read")):
            lines.append(f"  - {{principal: 'User:service-{service}', resource: topic, name: {topic_name(number)}, "
                         f"operations: [{operation}, Describe]}}")
    path = pathlib.Path(os.environ["SAMSA_HOME"], "state.yaml")
    path.write_text("\n".join(lines) + "\n")
    return path


def options_through_proxy(servers: str) -> str:
    """The options with which samsa reaches the secure cluster as its admin, at the distance of Proxy.delay."""
    home = pathlib.Path(os.environ["SAMSA_HOME"])
    path = home / "distant.properties"
    path.write_text((home / "clusters/bench/security/admin.properties").read_text() + f"\nsamsa.proxy={start_proxy()}\n")
    return f"-F {path} -b {servers}"
