"""Spark reads the right rows through generated sources."""
import json
import os
import subprocess
import sys

import samples
from rig import HERE, cluster, jars, pyspark


def row(offset, **fields):
    return {"kafka_key": "k", "kafka_offset": offset, **fields}


ORDER = {"status": "PAID", "total": 12.5, "at": "1970-01-02T00:00:00.000Z", "to": {"city": "Oslo"}, "tags": {"a": [1]}}
EXPECTED = {
    "shop.clicks": [{"_kafka_key": "k", "kafka_offset": 2, "id": 1, "it's `odd`": "é", "price": 2.0,
                     "to": {"city": "Oslo"}, "tags": ["a"]},
                    {"_kafka_key": "k", "kafka_offset": 4, "id": 2, "price": 2.5, "kafka_key": True}],
    "orders": [row(2, id=1, **ORDER), row(4, id=2, note="new", **ORDER)],
    "payments": [row(2, id=1, day="1970-01-02", to={"city": "Oslo"})],
    "events": [row(2, hash="YWI=", at="1970-01-01T00:00:02.000Z")],
    "users": [row(2, after={"id": 1}, source={"city": "Oslo"}, op="c")],
    "customers": [row(2, **{"id": 1, "o'name": "é", "tags": ["a"]})],
    "stock": [row(2, id=1)],
    "changes": [row(2, after={"id": 1, "name": "a"}, source={"db": "shop"}, op="c"),
                row(3, before={"id": 1, "name": "a"}, after={"id": 1, "name": "b"}, source={"db": "shop"}, op="u")],
    "lines": [{"kafka_offset": 2, "value": "é line"}],
    "readings": [row(2, id=1)],
}


def run(engine):
    path, library = jars("spark"), pyspark()
    with cluster(engine, "--secure", "--registry") as dev:
        samples.fill(dev)
        (dev.folder / "readings.desc").write_bytes(samples.descriptors())
        for topic in EXPECTED:
            (dev.folder / f"{topic}.py").write_text(samples.source(dev, topic, "spark"))
        environment = {**os.environ, "PYTHONPATH": str(library), "SPARK_HOME": str(library / "pyspark"),
                       "SPARK_LOCAL_IP": "127.0.0.1", "PYSPARK_PYTHON": sys.executable,
                       "KAFKA_PASSWORD": dev.login["sasl.password"]}
        done = subprocess.run([sys.executable, HERE / "spark_runner.py", path, *(f"{topic}.py" for topic in EXPECTED)],
                              cwd=dev.folder, env=environment, capture_output=True, text=True, timeout=900)
        assert done.returncode == 0, done.stderr[-3000:]
        found = json.loads(done.stdout.splitlines()[-1])
        wrong = [f"{(dev.folder / f'{topic}.py').read_text()}expected {rows}\n     got {found[topic]}"
                 for topic, rows in EXPECTED.items() if found[topic] != rows]
        assert not wrong, "\n\n".join(wrong)
