"""`samsa sql`, `search --latest`, `trace` and wrapped values, on untidy topics that another client writes and reads.

Generated queries must give the same rows as plain SQLite over the messages that confluent-kafka reads.
SQL_QUERIES says how many, and SQL_SEED which. It needs SAMSA, BOOTSTRAP_SERVERS and SCHEMA_REGISTRY_URL.
"""

import base64
import gzip
import io
import json
import os
import pathlib
import random
import sqlite3
import subprocess
import sys
import tempfile
import time
import unittest
import zlib

import fastavro
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.schema_registry import Schema, SchemaRegistryClient

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2]))
from support.rig import attempt

SERVERS = os.environ["BOOTSTRAP_SERVERS"]
REGISTRY = os.environ["SCHEMA_REGISTRY_URL"]
SEED = int(os.environ.get("SQL_SEED", "41"))
PARTITIONS = 3
BEGIN_MS = int(time.time() * 1000) - 3_600_000
FIELDS = {"orders": ["id", "status", "total", "customer", "note"], "payments": ["id", "status", "total", "note"]}
PATHS = ["$.customer.id", "$.customer.city", "$.lines[0].sku", "$.lines[#-1].count", "$.status", "$.total", "$.none"]
PAYMENT = [{"name": "id", "type": "long"}, {"name": "status", "type": "string"}, {"name": "total", "type": "double"}]
NOTE = {"name": "note", "type": ["null", "string"], "default": None}
SCHEMAS = [{"type": "record", "name": "Payment", "fields": fields} for fields in (PAYMENT, [*PAYMENT, NOTE])]


def samsa(*words):
    return attempt(os.environ["SAMSA"], *words, "-b", SERVERS, timeout=120)


def sql(query, *options, form="json"):
    return samsa("sql", "--registry", REGISTRY, "--format", form, query, *options)


def rows_of(done):
    return [list(json.loads(line).values()) for line in done.stdout.splitlines()]


def create(topic, partitions=PARTITIONS):
    admin = AdminClient({"bootstrap.servers": SERVERS})
    admin.create_topics([NewTopic(topic, partitions, config={"retention.ms": "-1"})])[topic].result()


def fill(topic, values, partitions=1):
    create(topic, partitions)
    producer = Producer({"bootstrap.servers": SERVERS, "enable.idempotence": True, "linger.ms": 100})
    for value in values:
        producer.poll(0)
        producer.produce(topic, **(value if isinstance(value, dict) else {"value": value}))
    assert producer.flush(60) == 0


def order(draw):
    value = {
        "id": draw.randrange(120),
        "status": draw.choice(["paid", "failed", "Paid", "übrig", "", None]),
        "total": draw.choice([draw.randrange(-500, 9000) / 100, draw.randrange(50), 2**53 + draw.randrange(9)]),
        "customer": {"id": draw.choice([draw.randrange(9), str(draw.randrange(9))]), "city": draw.choice("ABC")},
        "lines": [{"sku": f"s{draw.randrange(5)}", "count": draw.randrange(4)} for _ in range(draw.randrange(3))],
        "note": draw.choice([True, False, "a\n\"b\"", "7"]),
    }
    value.pop(draw.choice([*value, "", "", ""]), None)
    text = json.dumps(value, indent=draw.choice([None, None, 1]), ensure_ascii=draw.random() < 0.5).encode()
    return draw.choice([text] * 12 + [gzip.compress(text), b"plain text", b"[1,2]"])


def payment(draw, ids):
    version = draw.randrange(2)
    value = {"id": draw.randrange(120), "status": draw.choice(["paid", "failed"]), "total": draw.randrange(9000) / 100}
    out = io.BytesIO()
    fastavro.schemaless_writer(out, SCHEMAS[version], {**value, "note": draw.choice([None, "late"])})
    return b"\0" + ids[version].to_bytes(4, "big") + out.getvalue()


def write_untidy_topics():
    """Returns the Avro schemas by their IDs."""
    registry = SchemaRegistryClient({"url": REGISTRY})
    ids = [registry.register_schema("sql.payments-value", Schema(json.dumps(each), "AVRO")) for each in SCHEMAS]
    draw = random.Random(SEED)
    for topic in FIELDS:
        create("sql." + topic)
    producer = Producer({"bootstrap.servers": SERVERS, "transactional.id": "sql-check", "compression.type": "lz4"})
    producer.init_transactions(60)
    for transaction in range(20):
        producer.begin_transaction()
        for _ in range(60):
            topic = draw.choice(list(FIELDS))
            producer.produce(
                "sql." + topic,
                None if draw.random() < 0.1 else order(draw) if topic == "orders" else payment(draw, ids),
                draw.choice([None, *[str(draw.randrange(120))] * 9]),
                partition=draw.randrange(PARTITIONS),
                timestamp=BEGIN_MS + transaction * 1000 - draw.choice([0, 0, 0, 15_000]) + draw.randrange(1000),
                headers=[("source", draw.choice(["web", "app", None])) for _ in range(draw.randrange(3))],
            )
        producer.flush(60)
        (producer.abort_transaction if draw.random() < 0.25 else producer.commit_transaction)(60)
    return dict(zip(ids, SCHEMAS, strict=True))


def committed_messages(topic):
    settings = {"bootstrap.servers": SERVERS, "group.id": "sql-check", "enable.auto.commit": False}
    consumer = Consumer({**settings, "isolation.level": "read_committed", "enable.partition.eof": True})
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in range(PARTITIONS)])
    ended = set()
    while len(ended) < PARTITIONS:
        message = consumer.poll(60)
        if message.error() and message.error().code() == KafkaError._PARTITION_EOF:
            ended.add(message.partition())
        else:
            assert not message.error(), message.error()
            yield message
    consumer.close()


def text_of(value, schemas):
    if value and value[0] == 0:
        return json.dumps(fastavro.schemaless_reader(io.BytesIO(value[5:]), schemas[int.from_bytes(value[1:5], "big")]))
    return value and (gzip.decompress(value) if value[0] == 0x1F else value).decode()


def plain_database(schemas):
    database = sqlite3.connect(":memory:")
    for name, fields in FIELDS.items():
        columns = "".join(f", {field} AS ({arrow('value', '$.' + field, True)})" for field in fields)
        database.execute(
            f'CREATE TABLE "sql.{name}"(partition INTEGER, offset INTEGER, timestamp INTEGER, key TEXT, value, headers'
            f"{columns})"
        )
        for each in committed_messages("sql." + name):
            headers = json.dumps({header: value and value.decode() for header, value in each.headers() or []})
            place = (each.partition(), each.offset(), each.timestamp()[1], each.key() and each.key().decode())
            database.execute(
                f'INSERT INTO "sql.{name}" VALUES(?, ?, ?, ?, ?, ?)', (*place, text_of(each.value(), schemas), headers)
            )
        database.execute(
            f"""CREATE TABLE latest_{name} AS SELECT * FROM "sql.{name}" m WHERE value NOT NULL AND (partition, offset) = (
                SELECT partition, offset FROM "sql.{name}" n WHERE key = m.key AND offset = (
                    SELECT max(offset) FROM "sql.{name}" WHERE key = n.key AND partition = n.partition)
                ORDER BY timestamp DESC, partition DESC LIMIT 1)"""
        )
    return database


def arrow(column, path, plain):
    """SQLite's own operator fails on a text that is not JSON."""
    return f"CASE WHEN json_valid({column}) THEN {column}->>'{path}' END" if plain else f"({column}->>'{path}')"


class QueryWriter:
    """Writes the same query for Samsa and for plain SQLite, given the same seed."""

    def __init__(self, seed, plain):
        self.draw, self.plain = random.Random(seed), plain
        self.pick = self.draw.choice

    def table(self):
        name = self.pick(list(FIELDS))
        if self.draw.random() < 0.2:
            return f"latest_{name}" if self.plain else f"latest('sql.{name}')"
        return f'"sql.{name}"'

    def term(self, alias):
        column = self.pick(["partition", "offset", "timestamp", "key", "id", "status", "total", "note"])
        path = arrow(f"{alias}.value", self.pick(PATHS), self.plain)
        return self.pick([f"{alias}.{column}"] * 4 + [path, f"({alias}.headers->>'source')", f"({alias}.value IS NULL)"])

    def number(self, term):
        """Samsa reads a number in quotes as a number, and plain SQLite has to be told."""
        return f"CAST({term} AS NUMERIC)" if self.plain else term

    def comparison(self, alias, compare):
        """tests/compatibility/workbench/sql compares fields whose type varies."""
        nested = [arrow(f"{alias}.value", path, self.plain) for path in ("$.customer.id", "$.total", "$.none", "$.customer.city")]
        return self.pick([
            f"{self.number(self.pick([f'{alias}.id', f'{alias}.total', *nested[:3]]))} {compare} {self.pick([3, 7, 30.25])}",
            f"{self.pick([f'{alias}.status', nested[3]])} {compare} 'B'",
        ])  # fmt: skip

    def condition(self, alias, depth=0):
        compare = self.pick(["=", "<", "<=", ">", ">=", "!="])
        number = self.draw.randrange(220)
        if depth < 2 and self.draw.random() < 0.45:
            both = self.pick([" AND ", " AND ", " OR "]).join(self.condition(alias, depth + 1) for _ in range(2))
            return self.pick(["", "", "", "NOT "]) + f"({both})"
        return self.pick([
            f"{alias}.partition {compare} {self.pick([0, 1, 2, 5, -1, 1.5, repr('1'), 'NULL'])}",
            f"{alias}.partition IN ({self.pick(['0, 2', '1', '2, 7', '0, NULL', '1.0, 2'])})",
            f"{alias}.offset {compare} {self.pick([number, number + 0.5, repr(str(number)), 2**63 - 1])}",
            f"{alias}.offset IN ({number}, {number // 2}, 3)",
            f"{alias}.offset BETWEEN {number} AND {number + 40}",
            f"{alias}.timestamp {compare} {BEGIN_MS + self.draw.randrange(-16_000, 22_000)}",
            f"{self.number(f'{alias}.key')} {compare} {number // 2}",
            f"{alias}.key {compare} '{number // 2}'",
            f"{alias}.status = {self.pick([repr('paid'), 'lower(' + repr('FAILED') + ')'])}",
            self.comparison(alias, compare),
            f"{self.term(alias)} IS NULL",
        ])  # fmt: skip

    def link(self):
        return self.pick([
            "a.id = b.id", "a.key = b.key", f"{self.number('a.key')} = b.id", "a.offset = b.key", "a.id = CAST(b.key AS INTEGER)",
            "b.partition = a.partition AND b.offset = a.offset + 1", "b.timestamp BETWEEN a.timestamp AND a.timestamp + 9",
            "(a.id = b.id OR a.key = b.key)", "a.status = b.status COLLATE NOCASE AND a.id = b.id", "a.total IS b.total",
            f"{self.number(arrow('a.value', '$.customer.id', self.plain))} = b.id",
        ])  # fmt: skip

    def query(self):
        first, second, term, other = self.table(), self.table(), self.term("a"), self.term("a")
        where, inner = self.condition("a"), self.condition("b")
        join = self.pick(["", "LEFT", "RIGHT", "FULL"])
        return self.pick([
            f"SELECT a.partition, a.offset, {term}, {other} FROM {first} a WHERE {where}",
            f"SELECT {term}, count(*), sum(a.id), max(a.total), count(DISTINCT {other}) FROM {first} a WHERE {where} GROUP BY 1",
            f"SELECT a.offset, {term} FROM {first} a WHERE {where} ORDER BY a.timestamp DESC, a.partition, a.offset LIMIT 7",
            f"SELECT a.offset, b.offset, {self.term('b')} FROM {first} a {join} "
            f"JOIN {second} b ON {self.link()} AND {inner} WHERE {where}",
            f"SELECT a.partition, a.offset FROM {first} a WHERE {where} AND {self.pick(['', 'NOT'])} "
            f"EXISTS (SELECT 1 FROM {second} b WHERE {self.link()} AND {inner})",
            f"SELECT id, count(*) FROM {first} a JOIN {second} b USING (id) WHERE {where} GROUP BY id",
            f"SELECT {term} FROM {first} a WHERE a.id IN (SELECT id FROM {second} b WHERE {inner})",
            f"SELECT a.offset, sum(a.id) OVER (w ROWS 2 PRECEDING), lag({term}) OVER w FROM {first} a WHERE {where} "
            "WINDOW w AS (PARTITION BY a.key ORDER BY a.timestamp, a.partition, a.offset)",
            f"SELECT a.id, a.status FROM {first} a WHERE {where} {self.pick(['UNION ALL', 'EXCEPT'])} "
            f"SELECT b.id, b.status FROM {second} b WHERE {inner}",
        ])  # fmt: skip


def is_documented_refusal(query, error):
    """Plain SQLite answers this kind of query, and Samsa may refuse it."""
    return "cannot be in a RIGHT or FULL JOIN" in error and ("RIGHT JOIN" in query or "FULL JOIN" in query)


def comparable(rows):
    """JSON does not tell 3.0 from 3."""
    return sorted(repr([int(cell) if isinstance(cell, float) and cell.is_integer() else cell for cell in row]) for row in rows)


class UntidyTopics(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        schemas = write_untidy_topics()
        for _ in range(100):  # The markers of the last transaction follow its commit.
            if sql('SELECT count(*) FROM "sql.orders" UNION SELECT count(*) FROM "sql.payments"').returncode == 0:
                break
            time.sleep(0.2)
        cls.plain = plain_database(schemas)

    def test_generated_queries_agree_with_plain_sqlite(self):
        count, with_rows, refused = int(os.environ.get("SQL_QUERIES", "500")), 0, 0
        for seed in range(SEED * 100_000, SEED * 100_000 + count):
            query = QueryWriter(seed, False).query()
            expected = self.plain.execute(QueryWriter(seed, True).query()).fetchall()
            with self.subTest(query=query):
                done = sql(query)
                if done.returncode == 2 and is_documented_refusal(query, done.stderr):
                    refused += 1
                    continue
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertEqual(comparable(rows_of(done)), comparable(expected))
            with_rows += bool(expected)
        self.assertGreater(with_rows, count // 2)
        print(f"{refused} of {count} queries were refused")
        self.assertLessEqual(refused, count // 50)

    def test_counts_and_plain_words_take_shortcuts_that_change_nothing(self):
        for query in (
            'SELECT status, count(*) FROM "sql.orders" GROUP BY 1',
            'SELECT total, id, count(*) FROM "sql.orders" WHERE id > 30 GROUP BY 1, 2 ORDER BY 1 DESC, 2',
            'SELECT status, (SELECT count(*) FROM (SELECT 1 FROM "sql.orders" b WHERE b.id < length(a.status) GROUP BY b.id)) FROM "sql.orders" a WHERE id = 7',
            "SELECT partition, offset FROM \"sql.orders\" WHERE status = 'paid'",
        ):
            self.assertEqual(comparable(rows_of(sql(query))), comparable(self.plain.execute(query).fetchall()), query)

    def test_search_has_the_same_latest_messages(self):
        done = samsa("search", "-t", "sql.orders", "--latest")
        found = [(each["partition"], each["offset"]) for each in map(json.loads, done.stdout.splitlines())]
        self.assertEqual(sorted(found), sorted(self.plain.execute("SELECT partition, offset FROM latest_orders")))

    def test_conditions_narrow_the_read_and_a_join_reads_once(self):
        total = self.plain.execute('SELECT count(*) FROM "sql.payments"').fetchone()[0]
        join = 'SELECT count(*) FROM "sql.orders" o WHERE EXISTS (SELECT 1 FROM "sql.payments" p WHERE p.id = o.id)'
        self.assertIn(f"sql.payments ({total})", sql(join).stderr)
        for where in ("partition = 1 AND offset < 90", f"timestamp >= {BEGIN_MS + 15_000}", "partition IN (0, 2)"):
            done = sql(f'SELECT count(*) FROM "sql.payments" WHERE {where}')
            self.assertIn(f"sql.payments ({rows_of(done)[0][0]})", done.stderr)

    def test_a_query_only_reads(self):
        with tempfile.TemporaryDirectory() as folder:
            for query in (
                f"ATTACH '{folder}/a' AS a", f"VACUUM INTO '{folder}/b'", "SELECT load_extension('x')", "CREATE TABLE t(a)",
                'DELETE FROM "sql.orders"', "PRAGMA temp_store_directory = '.'", "SELECT 1; SELECT 2", "COMMIT",
                "SELECT * FROM pragma_database_list",
            ):  # fmt: skip
                self.assertEqual(sql(query).returncode, 2, query)
            self.assertEqual(os.listdir(folder), [])

    def test_mistakes_are_explained(self):
        for query, advice in (
            ("SELECT * FROM sql.orders", "double quotes"),
            ('SELECT 1 FROM "sql.orders" WHERE status = "paid"', "single quotes"),
            ("SELECT 1 FROM \"sql.orders\" WHERE timestamp > 'soon'", "is a time"),
            ("SELECT * FROM missing", "no topic missing"),
            ("SELECT * FROM latest", "needs a topic"),
            ("SELECT :id", "needs a value"),
            ("SELECT 1 FROM WHERE", "^"),
        ):
            done = sql(query)
            self.assertTrue(done.returncode in (1, 2) and advice in done.stderr, done.stderr)

    def test_the_cluster_has_tables(self):
        done = sql("SELECT count(*) FROM partitions WHERE topic = :name", "--param", "name=sql.orders")
        self.assertEqual(rows_of(done), [[PARTITIONS]])


class OwnTopics(unittest.TestCase):
    def test_numbers_stay_exact(self):
        numbers = ["9007199254740993", "18446744073709551615", "0.1", "99999999999999.99", "0.30000000000000004"]
        fill("sql.numbers", [f'{{"n": {number}, "cents": 0.1}}' for number in numbers])
        done = sql('SELECT n, value->>\'n\' FROM "sql.numbers"', form="csv")
        self.assertEqual(done.stdout.replace("'", "").splitlines()[1:], [f"{number},{number}" for number in numbers])
        self.assertEqual([line[0] == "'" for line in done.stdout.splitlines()[1:]], [True, True, False, True, False])
        self.assertEqual(rows_of(sql('SELECT sum(cents), sum(n) FROM "sql.numbers" WHERE offset < 3')),
                         [[0.3, "18455751272964292608.1"]])  # fmt: skip

    def test_a_partial_answer_says_so(self):
        fill("sql.partial", [b'{"a": 1}', b'{"a": 2', b"\xff\xfe\xfd\0\x81"])
        self.assertEqual(sql('SELECT count(*) FROM "sql.partial"').returncode, 0)
        done = sql('SELECT sum(a) FROM "sql.partial"')
        self.assertEqual((done.returncode, rows_of(done)), (3, [[1]]))
        self.assertIn("2 messages of sql.partial could not be decoded", done.stderr)
        producer = Producer({"bootstrap.servers": SERVERS, "transactional.id": "sql-open"})
        producer.init_transactions(60)
        producer.begin_transaction()
        producer.produce("sql.partial", b"{}")
        producer.flush(60)
        done = sql('SELECT count(*) FROM "sql.partial"')
        producer.abort_transaction(60)
        self.assertEqual((done.returncode, rows_of(done), "open transaction" in done.stderr), (3, [[3]], True))

    def test_a_recreated_topic_is_noticed(self):
        fill("sql.again", [b"x" * 100_000] * 400)
        command = [os.environ["SAMSA"], "sql", "-q", "-b", SERVERS, "--format=json", 'SELECT value FROM "sql.again"']
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as query:
            query.stdout.read(1)  # The read has begun, and now waits for this pipe.
            admin = AdminClient({"bootstrap.servers": SERVERS})
            admin.delete_topics(["sql.again"])["sql.again"].result()
            time.sleep(1)
            fill("sql.again", [b"y" * 100_000] * 400)
            said = query.communicate(timeout=120)[1].decode()
        self.assertTrue(query.returncode == 3 and "incomplete" in said, said)

    def test_connects_json_is_its_payload_and_surprises_get_notes(self):
        price = {"field": "price", "type": "bytes", "name": "org.apache.kafka.connect.data.Decimal"}
        schema = {"type": "struct", "fields": [{**price, "parameters": {"scale": "2"}}]}
        fill("sql.connect", [json.dumps({"schema": schema, "payload": {"price": "B88="}}), '{"id": "7", "ID": 8}'])
        self.assertEqual(rows_of(sql("SELECT sum(price), sum(value->>'price') FROM \"sql.connect\"")), [[19.99, 19.99]])
        done = sql('SELECT id, ID FROM "sql.connect" WHERE id < 100')
        self.assertEqual((rows_of(done), "coalesce(ID, id)" in done.stderr), ([["7", 8]], True))

    def test_a_topic_may_be_named_like_a_table_of_sqlite(self):
        for topic in ("json_each", "dbstat", "sqlite_master"):
            fill(topic, ['{"all": [1, 2]}'])
            self.assertEqual(rows_of(sql(f"SELECT sum(e.value) FROM {topic}, json_each({topic}.value.\"all\") e")), [[3]])

    def test_a_failure_to_decode_is_not_blamed_on_the_query(self):
        fill("sql.closed", [b"\0\0\0\x03\xe7\x02a"])
        done = sql('SELECT status FROM "sql.closed"')
        self.assertTrue(done.returncode == 1 and "999" in done.stderr and "quotes" not in done.stderr, done.stderr)

    def test_an_index_beyond_64_bits_is_not_the_first_element(self):
        self.assertIn("is not a path", sql("SELECT '[7]'->>'$[99999999999999999999]'").stderr)

    def test_a_number_may_hide_in_what_cannot_be_decoded(self):
        fill("sql.unknown", [b"\0\0\0\x03\xe7\xce\x49\xff\xff"])
        self.assertEqual([samsa("trace", each, "-t", "sql.unknown").returncode for each in ("4711", "word")], [3, 0])

    def test_a_limit_on_bytes_ends_the_read(self):
        fill("sql.large", [os.urandom(100_000) for _ in range(120)])
        done = sql('SELECT count(*) FROM "sql.large"', "--bytes-max", "1MB")
        self.assertTrue(done.returncode == 3 and rows_of(done)[0][0] < 120, done.stderr)

    def test_wrapped_values_are_searched_edited_and_masked(self):
        text = b'{"id": "A-1042", "email": "buyer@example.org"}'
        packed = gzip.compress(text)
        zstd = b"\x28\xb5\x2f\xfd\x20" + bytes([len(text)]) + (len(text) << 3 | 1).to_bytes(3, "little") + text
        forms = [text, packed, zlib.compress(text), zstd, *map(base64.b64encode, (text, packed)), json.dumps(text.decode())]
        forms.append(base64.encodebytes(text + b" " * 60))
        fill("sql.wrapped", forms)
        for what in (("--text", "A-1042"), ("--regex", "A-1.42"), ("--where", 'value.id == "A-1042"')):
            self.assertEqual(samsa("search", "-t", "sql.wrapped", "--count", *what).stdout, f"{len(forms)}\n")

        create("sql.edited", 1)
        samsa("replay", "-t", "sql.wrapped", "--to-topic", "sql.edited", "--set", "value.id=B-7", "--yes")
        edited = [json.loads(line) for line in samsa("search", "-t", "sql.edited", "--text", "B-7").stdout.splitlines()]
        self.assertEqual(len(edited), len(forms))
        self.assertEqual(json.loads(gzip.decompress(base64.b64decode(edited[1]["value"])))["id"], "B-7")
        self.assertEqual(json.loads(gzip.decompress(base64.b64decode(edited[5]["value"])))["id"], "B-7")

        self.assertEqual(samsa("mask", "add", "sql.wrapped", "value.email", "--yes").returncode, 0)
        query = "SELECT count(id), sum(email = 'buyer@example.org' OR value LIKE '%buyer%') FROM \"sql.wrapped\""
        self.assertEqual(rows_of(sql(query)), [[len(forms), 0]])
        self.assertEqual(rows_of(sql(query, "--show-originals")), [[len(forms), len(forms)]])
        traced = samsa("trace", "A-1042", "-t", "sql.wrapped", "--decode").stdout
        self.assertEqual((traced.count("decodedValue"), "buyer" in traced), (len(forms), False))

    def test_a_wrapped_field_is_traced_counted_and_computed(self):
        body = base64.b64encode(gzip.compress(b'{"id": "F-77", "amount": 2.5}')).decode()
        fill("sql.inside", [json.dumps({"body": body})])
        self.assertEqual(json.loads(samsa("trace", "F-77", "-t", "sql.inside").stdout)["matched"], ["value.body.id"])
        self.assertIn("F-77", samsa("topic", "profile", "sql.inside", "--field", "value.body.id").stdout)
        create("sql.computed", 1)
        samsa("replay", "-t", "sql.inside", "--to-topic", "sql.computed", "--yes", "--compute",
              "value.body.amount=(body->>'amount') * 100")  # fmt: skip
        self.assertEqual(rows_of(sql("SELECT body->>'amount' FROM \"sql.computed\"")), [[250]])

    def test_a_replay_leaves_out_duplicates(self):
        def paid(order, partition, delay):
            return {"key": f"{partition}/{delay}", "value": order and json.dumps({"order": order}), "partition": partition,
                    "timestamp": BEGIN_MS + delay}  # fmt: skip

        untidy = {"key": "other", "value": "{}", "partition": 1}
        fill("sql.twice", [paid(7, 0, 5), paid("7", 0, 6), paid(8, 0, 7), paid(8, 0, 8), paid(None, 0, 9), paid(7, 1, 1), untidy], 2)
        create("sql.once", 1)
        command = ("replay", "-t", "sql.twice", "--to-topic", "sql.once", "--distinct", "value.order")
        plan = samsa(*command, "--plan")
        self.assertIn("2 left out", plan.stdout + plan.stderr)
        self.assertIn("null or empty in 1", plan.stdout + plan.stderr)
        self.assertEqual(samsa(*command, "--yes").returncode, 0)
        self.assertEqual(rows_of(sql('SELECT key FROM "sql.once" ORDER BY 1')), [["0/6"], ["0/7"], ["0/9"], ["1/1"], ["other"]])
        self.assertEqual(samsa(*command[:-1], "value.lines[*]", "--plan").returncode, 2)

    def test_of_a_repeated_name_the_first_counts_whatever_is_selected(self):
        message_pack = b"\x83\xa1a\x01\xa1a\x02\xa1b\x03"
        fill("sql.names", [b'{"a": 1, "a": 2, "b": 3}', message_pack])
        for columns in ("a", "a, value"):
            self.assertEqual([row[0] for row in rows_of(sql(f'SELECT {columns} FROM "sql.names"'))], [1, 1])

    def test_a_list_that_is_compared_in_part_makes_a_search_incomplete(self):
        fill("sql.list", [json.dumps({"all": [0] * 10_000 + [7], "one": 7})])
        done = samsa("search", "-t", "sql.list", "--where", "value.all[*] == value.one")
        self.assertTrue(done.returncode == 3 and "10,000" in done.stderr, done.stderr)

    def test_a_value_that_cannot_be_opened_is_reported(self):
        fill("sql.damaged", [b"{}", gzip.compress(b"A-1042" * 9)[:-6], gzip.compress(bytes(70 << 20))])
        done = samsa("search", "-t", "sql.damaged", "--text", "A-1042")
        fill("sql.field", ['{"body": "H4sIAAAAAAAA"}'])
        self.assertEqual(sql("SELECT body->>'id' FROM \"sql.field\"").returncode, 3)
        self.assertEqual(sql("SELECT 1", "--decoder", "sql.mistyped=cat").returncode, 2)
        self.assertTrue(done.returncode == 3 and "cut off" in done.stderr and "64 MB" in done.stderr, done.stderr)

    def test_a_trace_is_in_time_order_and_names_its_places(self):
        fill("trace.a", [{"key": "4711", "value": "{}", "timestamp": BEGIN_MS + 3}, '{"id": 147110, "total": 1.4711}'])
        fill("trace.b", [{"value": '{"lines": [{"order": 4711}]}', "timestamp": BEGIN_MS + 1}])
        fill("trace.c", [{"value": "x", "headers": {"order": "o-4711"}, "timestamp": BEGIN_MS + 2}])
        done = samsa("trace", "4711", "-t", "trace.*")
        self.assertEqual(
            [(each["topic"], each["matched"]) for each in map(json.loads, done.stdout.splitlines())],
            [("trace.b", ["value.lines[0].order"]), ("trace.c", ["headers.order"]), ("trace.a", ["key"])],
        )
        self.assertEqual((done.returncode, samsa("trace", "4711", "-t", "trace.*", "--limit", "1").returncode), (0, 3))

    def test_a_trace_finds_binary_headers_and_knows_a_replay(self):
        fill("traced.a", [{"value": "x", "headers": {"order": (4711).to_bytes(8, "big")}, "timestamp": BEGIN_MS}])
        self.assertEqual(samsa("replay", "-t", "traced.a", "--to-topic", "traced.a").returncode, 0)
        done = samsa("trace", "4711", "-t", "traced.a")
        self.assertEqual(
            [(each["matched"], each.get("step")) for each in map(json.loads, done.stdout.splitlines())],
            [(["headers.order"], None), (["headers.order"], "sent-again")],
        )
        self.assertIn("Sent again to traced.a", done.stderr)


if __name__ == "__main__":
    unittest.main()
