"""Flink reads the right rows through generated sources, and Samsa recognizes a running job."""
import re

import samples
from rig import cluster, equal, java, wait

# The columns that are selected, and the rows.
EXPECTED = {
    "shop.clicks": ("id, `it's ``odd```, price, `to`.city, tags, kafka_key, _kafka_key, kafka_offset",
                    ["+I[1, é, 2.0, Oslo, [a], null, k, 2]", "+I[2, null, 2.5, null, null, true, k, 4]"]),
    "orders": ("id, note, status, total, `at`, `to`.city, `from`, tags['a']",
               ["+I[1, null, PAID, 12.50, 1970-01-02T00:00, Oslo, null, [1]]",
                "+I[2, new, PAID, 12.50, 1970-01-02T00:00, Oslo, null, [1]]"]),
    "payments": ("id, `day`, `to`.city", ["+I[1, 1970-01-02, Oslo]"]),
    "events": ("`hash`, `at`", ["+I[[97, 98], 2000000]"]),
    "users": ("id", ["+I[1]"]),
    "customers": ("id, `o'name`, tags, kafka_key", ['+I[1, é, ["a"], k]']),
    "stock": ("id, name", ["+I[1, null]"]),
    "changes": ("id, name", ["+I[1, a]", "-U[1, a]", "+U[1, b]"]),
    "lines": ("`value`, kafka_key", ["+I[é line, null]"]),
    "readings": ("kafka_offset", ["+I[2]"]),
}


def source(dev, topic, more):
    text = samples.source(dev, topic, "flink").replace("${KAFKA_PASSWORD}", dev.login["sasl.password"])
    text = text.replace("${SCHEMA_REGISTRY_USER_INFO}", samples.user_info(dev))
    return text.replace("'connector' = 'kafka',", f"'connector' = 'kafka', {more},")


def execute(dev, flink, script):
    file = dev.folder / "script.sql"
    file.write_text(script)
    print(file, file=flink.stdin, flush=True)
    lines = []
    for line in flink.stdout:
        if line == "done\n":
            return lines
        lines.append(line.rstrip("\n"))
    raise AssertionError(f"Flink has exited: {lines}")


def check_running_job(dev, flink):
    dev.create("copies")
    text = source(dev, "lines", "'properties.group.id' = 'copier'")
    connection = ", ".join(re.findall(r"^  ('properties\.(?:boot|sec|sasl|ssl).*'),?$", text, re.MULTILINE))
    equal("starting the job", execute(dev, flink, f"""{text}CREATE TABLE copies (line STRING) WITH (
        'connector' = 'kafka', 'topic' = 'copies', 'format' = 'raw', 'sink.delivery-guarantee' = 'exactly-once',
        'sink.transactional-id-prefix' = 'copier', 'properties.transaction.timeout.ms' = '600000', {connection});
INSERT INTO copies SELECT `value` FROM `lines`;
"""), [])

    def warned(*words):
        dev.send("lines", [(None, "more")])
        return (any(group["group"] == "copier" for group in dev.json("group", "list")["groups"]) and
                any("still commits" in each["text"] for each in dev.json(*words, "--plan")["plan"]["harms"]))

    wait("a reset warns", lambda: warned("group", "reset", "copier", "--to-earliest"))
    wait("deleting warns", lambda: warned("group", "delete", "copier"))
    equal("the state of the group", dev.json("group", "describe", "copier")["group"]["state"], "Empty")
    found, = wait("the job is listed", lambda: dev.json("application", "list")["applications"])
    equal("the application", [found[key] for key in ("application", "kind", "inputs", "outputs")],
          ["copier", "flink", ["lines"], ["copies"]])


def run(engine):
    with cluster(engine, "--secure", "--registry") as dev, java("flink", "FlinkRunner") as flink:
        samples.fill(dev)
        wrong = []
        for topic, (columns, rows) in EXPECTED.items():
            script = source(dev, topic, "'scan.bounded.mode' = 'latest-offset'") + f"SELECT {columns} FROM `{topic}`;\n"
            if (found := execute(dev, flink, script)) != rows:
                wrong.append(f"{script}expected {rows}\n     got {found}")
        assert not wrong, "\n\n".join(wrong)
        check_running_job(dev, flink)
