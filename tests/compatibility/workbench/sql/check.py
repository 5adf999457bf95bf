"""Samsa's SQL gives DuckDB's answer or refuses, and a search finds the messages that the same WHERE finds.

It needs SAMSA, BOOTSTRAP_SERVERS and SCHEMA_REGISTRY_URL. One `samsa mcp` answers all queries.

DuckDB is set to the two rules that the manual names: whole numbers divide without a fraction, and NULL sorts first.
Samsa runs in a time zone other than UTC, which may matter only where `timestamp` is compared with a plain text.
"""

import argparse
import collections
import decimal
import json
import math
import os
import subprocess
import sys
import uuid
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal

import duckdb
from typed_queries import LOCAL_ZONE, QueryWriter, for_duckdb, for_samsa
from typed_topics import write_orders

REFUSED_PERCENT_MAX = 5


class Samsa:
    def __init__(self, process):
        self.process = process
        self.request("initialize", protocolVersion="2025-11-25")

    def request(self, method, **parameters):
        print(json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": parameters}), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())["result"]

    def ask(self, operation, **arguments):
        result = self.request("tools/call", name="query", arguments={"operation": operation, "arguments": arguments})
        return json.loads(result["content"][0]["text"], parse_float=Decimal)


def instant_of(cell):
    if isinstance(cell, int):
        return datetime(1970, 1, 1, tzinfo=UTC) + timedelta(milliseconds=cell)
    time = datetime.fromisoformat(cell) if isinstance(cell, str) else cell
    return time if time.tzinfo else time.replace(tzinfo=UTC)


def is_same(cell, expected):
    """Only a double may differ, in its last digits."""
    if cell is None or expected is None or isinstance(expected, str):
        return cell == expected
    try:
        if isinstance(expected, datetime):
            return instant_of(cell) == instant_of(expected)
        if isinstance(expected, date):
            return cell == expected.isoformat()
        if isinstance(expected, timedelta):
            return cell == expected // timedelta(milliseconds=1)
        if isinstance(expected, float):
            return math.isclose(float(cell), expected, rel_tol=1e-11, abs_tol=1e-11)
        return Decimal(cell) == expected
    except (ValueError, AttributeError, OverflowError, decimal.InvalidOperation):
        return False


def first_difference(rows, expected):
    for number, (row, wanted) in enumerate(zip(rows, expected, strict=False), 1):
        if len(row) != len(wanted) or not all(map(is_same, row, wanted, strict=True)):
            return f"row {number} is {[str(each) for each in row]}, but DuckDB has {[str(each) for each in wanted]}"
    return None if len(rows) == len(expected) else f"it has {len(rows)} rows, but DuckDB has {len(expected)}"


def judge_query(samsa, database, writer):
    """Returns the verdict, the query, and what was seen."""
    written = writer.query()
    query, expected = for_samsa(written), database.execute(for_duckdb(written)).fetchall()
    answer = samsa.ask("topic query", sql=query, limit=1000)
    if "error" in answer:
        return "refused" if answer["code"] == "Invalid" else "WRONG", query, answer["error"]
    difference = first_difference([[row[name] for name in sorted(row)] for row in answer["untrustedRows"]], expected)
    if difference is None:
        return "right" if expected else "right and empty", query, None
    has_note = any("mixed" in note for note in answer.get("notes", []))
    return "noted" if has_note and "mixed" in query else "WRONG", query, difference


def judge_condition(samsa, writer):
    condition, where = writer.condition()
    text = f"{writer.topic}: {condition}   and   WHERE {where}"
    found = samsa.ask("topic search", topic=writer.topic, where=condition, limit=100)
    selected = samsa.ask("topic query", sql=f"SELECT offset FROM {writer.topic} WHERE {where}", limit=100)
    if "error" in found or "error" in selected:
        return "WRONG", text, f"the search says {found.get('error')}, and SQL says {selected.get('error')}"
    searched, queried = ({row["offset"] for row in rows} for rows in (found["untrustedMessages"], selected["untrustedRows"]))
    if searched != queried:
        return "WRONG", text, f"only the search has {sorted(searched - queried)}, and only SQL {sorted(queried - searched)}"
    return "right" if searched else "right and empty", text, None


def report(what, verdicts):
    """Prints all that is not right, the shortest first. Returns whether the check has passed."""
    counts = collections.Counter(verdict for verdict, _, _ in verdicts)
    for verdict, text, seen in sorted((each for each in verdicts if each[2]), key=lambda each: (each[0], len(each[1]))):
        print(f"{verdict}: {text}\n    {seen}")
    print(f"{len(verdicts)} {what}:", ", ".join(f"{count} {verdict}" for verdict, count in counts.most_common()))
    most_have_rows = counts["right"] > len(verdicts) / 2
    return most_have_rows and not counts["WRONG"] and counts["refused"] <= len(verdicts) * REFUSED_PERCENT_MAX / 100


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--queries", type=int, default=2000, help="how many; a quarter as many conditions are added")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    decimal.getcontext().prec = 60
    servers, registry = os.environ["BOOTSTRAP_SERVERS"], os.environ["SCHEMA_REGISTRY_URL"]
    database = duckdb.connect(config={"threads": 1, "autoinstall_known_extensions": False})
    database.execute("SET TimeZone = 'UTC'; SET integer_division = true; SET default_null_order = 'sqlite'")
    orders = write_orders(f"t{uuid.uuid4().hex[:4]}", servers, registry, database, options.seed)
    writers = [QueryWriter(options.seed * 1_000_000 + number, orders) for number in range(options.queries * 5 // 4)]
    command = [os.environ["SAMSA"], "mcp", "-b", servers, "--registry", registry]
    environment = {**os.environ, "TZ": LOCAL_ZONE}
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env=environment) as process:
        samsa = Samsa(process)
        queries = [judge_query(samsa, database, writer) for writer in writers[: options.queries]]
        conditions = [judge_condition(samsa, writer) for writer in writers[options.queries :]]
    return 0 if all([report("queries", queries), report("conditions", conditions)]) else 1


if __name__ == "__main__":
    sys.exit(main())
