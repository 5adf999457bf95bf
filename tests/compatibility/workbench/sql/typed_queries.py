"""Writes queries over the orders of typed_topics.py as an analyst would, for Samsa and for DuckDB.

Most of a query is the same for both. Where it is not, its text has «Samsa's words¦DuckDB's words».
"""

import json
import random
import re
from datetime import datetime, timedelta, timezone
from decimal import Decimal

NUMBERS = ["id", "qty", "kg", "price", "amount", "serial", "customer.age", "customer.score"]
TIMES = ["created", "shipped", "customer.since"]
FLAGS = ["vip", "customer.active"]
TEXTS = ["status", "customer.city"]
LOCAL_ZONE = "Asia/Kolkata"
COMPARISONS = ["=", "!=", "<", "<=", ">", ">="]


def either(samsa, duckdb):
    return f"«{samsa}¦{duckdb}»"


def for_samsa(query):
    return re.sub("«(.*?)¦.*?»", r"\1", query)


def for_duckdb(query):
    return re.sub("«.*?¦(.*?)»", r"\1", query)


class QueryWriter:
    def __init__(self, seed, orders_by_topic):
        self.draw = random.Random(seed)
        self.pick = self.draw.choice
        self.topics = list(orders_by_topic)
        self.topic = self.pick(self.topics)
        self.orders = orders_by_topic[self.topic]

    def one_of(self, *makers):
        return self.pick(makers)()

    def field(self, *paths):
        """One of these fields, in one of the spellings that Samsa has for it."""
        path = self.pick(paths)
        if path == "timestamp":
            return either(path, '"timestamp"')
        return either(self.pick([path] * 5 + [f"value.{path}", f"(value->>'$.{path}')"]), path)

    def sample(self, path):
        """A value that the field has, so that comparisons meet their boundaries."""
        values = self.orders
        for name in path.split("."):
            values = [each[name] for each in values if each[name] is not None]
        return self.pick(values)

    def spelled(self, time, with_offset=False):
        local = time.astimezone(timezone(timedelta(minutes=self.pick([0, 120, -210]))))
        spellings = [local.isoformat(), f"{time:%Y-%m-%dT%H:%M:%S.%f}"[:-3] + "Z"]
        return self.pick(spellings if with_offset else [*spellings, *(f"{time:%Y-%m-%d{clock}}" for clock in ("", " %H:%M", " %H:%M:%S"))])

    def constant(self, path):
        value = self.sample(path)
        if isinstance(value, datetime):
            kind, text = self.pick(["", "", "", "TIMESTAMPTZ "]), self.spelled(value)
            if "T" not in text:
                return either(f"{kind}'{text}'", f"(TIMESTAMP '{text}' AT TIME ZONE '{LOCAL_ZONE}')")
            return f"{kind}'{text}'"
        if isinstance(value, bool):
            return self.pick([str(value).lower()] * 3 + [f"'{str(value).lower()}'"])
        if isinstance(value, int | float | Decimal):
            digits = f"{value:f}" if isinstance(value, Decimal) else str(value)
            return self.pick([digits] * 4 + [f"'{digits}'"])
        return f"'{value}'"

    def instant(self):
        return f"'{self.spelled(self.sample('created'), with_offset=True)}'"

    def interval(self):
        return self.pick(["INTERVAL '90 minutes'", "INTERVAL 1 DAY", "INTERVAL '2' HOUR", "'1 day 6 hours'::interval"])

    def number(self):
        field = self.field
        return self.one_of(
            *[lambda: field(*NUMBERS)] * 5,
            lambda: f"{field('qty', 'kg', 'price', 'customer.score')} {self.pick('+-*/')} {self.pick([2, 3, 100])}",
            lambda: f"{field('price', 'kg')} * {field('qty', 'customer.age')}",
            lambda: f"{field('amount', 'price')} {self.pick('+-')} {field('price', 'qty')}",
            lambda: f"{field('qty', 'id')}::{self.pick(['double', 'numeric'])} / 4",
            lambda: f"{self.pick(['abs', 'round', 'floor'])}({field('kg', 'price', 'amount')})",
            lambda: f"coalesce({field('kg', 'price', 'amount', 'serial')}, 0)",
            lambda: f"{self.pick(['greatest', 'least'])}({field('price', 'amount')}, {field('qty', 'price')})",
            lambda: f"CASE WHEN {field(*FLAGS)} THEN {field('price', 'amount')} ELSE {self.pick([0, 'NULL'])} END",
            lambda: f"{field('price', 'amount')}::int",
            lambda: f"extract({self.pick(['hour', 'day', 'dow', 'year', 'week', 'epoch'])} FROM {self.time()})",
            lambda: f"extract(epoch FROM {field('shipped', 'timestamp')} - {field('created')})",
            lambda: f"date_diff('{self.pick(['minute', 'hour', 'day', 'month'])}', {field('created')}, {field('shipped')})",
        )

    def time(self):
        time = self.field(*TIMES, "timestamp")
        return self.pick([
            time, time, time,
            f"{time} {self.pick('+-')} {self.pick([self.interval(), 'INTERVAL 2 MONTH'])}",
            f"date_trunc('{self.pick(['hour', 'day', 'week', 'month'])}', {time})",
            f"time_bucket(INTERVAL '6 hours', {time})",
        ])  # fmt: skip

    def value(self):
        return self.one_of(
            self.number, self.number, self.number, self.time, self.time,
            lambda: self.field(*FLAGS, *TEXTS, "due"),
            lambda: self.pick(["{}::date", "CAST({} AS DATE)"]).format(self.field(*TIMES, "timestamp")),
            lambda: f"date_trunc('day', {self.field(*TIMES)} AT TIME ZONE 'America/New_York')",
            lambda: f"{self.field('shipped')} - {self.field('created', 'customer.since')}",
            lambda: self.pick(["upper({})", "split_part({}, '-', 1)", "left({}, 2)"]).format(self.field(*TEXTS)),
        )  # fmt: skip

    def test(self):
        path = self.pick([*NUMBERS, *TIMES, *TIMES, "timestamp", "due", *TEXTS])
        field, compare, flag = self.field(path), self.pick(COMPARISONS), self.pick(FLAGS)
        negated = self.pick(["", "", "NOT "])
        return self.one_of(
            *[lambda: f"{field} {compare} {self.constant(path)}"] * 6,
            lambda: f"{self.constant(path)} {compare} {field}",
            lambda: f"{field} {negated}BETWEEN {self.constant(path)} AND {self.constant(path)}",
            lambda: f"{field} {negated}IN ({self.constant(path)}, {self.constant(path)})",
            lambda: f"{field} IS {negated}NULL",
            lambda: f"{self.field(flag)} {self.pick(['=', '!='])} {self.constant(flag)}",
            lambda: negated + self.field(flag),
            lambda: f"{self.number()} {compare} {self.one_of(self.number, lambda: self.pick([0, 5, 12.5, 100]))}",
            lambda: f"{self.time()} {compare} {self.one_of(self.time, self.instant)}",
            lambda: f"{self.field('shipped')} - {self.field('created')} {compare} {self.interval()}",
            lambda: f"{self.field(*TIMES)}::date {compare} {self.field('due')}",
            lambda: f"{self.field(*TEXTS)} {negated}ILIKE '{self.pick(['pa%', '%Ü%', '_erlin'])}'",
            lambda: f"regexp_matches({self.field(*TEXTS)}, '{self.pick(['^[Pp]', 'i[dg]$'])}')",
            lambda: either("key", 'CAST("key" AS BIGINT)') + f" {compare} {self.pick([self.field('id'), 9, 40])}",
        )

    def where(self):
        if self.draw.random() < 0.7:
            return self.test()
        return self.pick(["", "", "NOT "]) + f"({self.test()} {self.pick(['AND', 'OR', 'OR'])} {self.test()})"

    def aggregate(self):
        return self.one_of(
            lambda: "count(*)",
            lambda: f"count(DISTINCT {self.value()})",
            lambda: f"{self.pick(['sum', 'sum', 'avg'])}({self.number()})",
            lambda: f"{self.pick(['min', 'max'])}({self.value()})",
            lambda: f"{self.pick(['min', 'max'])}({self.field(*NUMBERS, *TIMES)})",
            lambda: f"count(*) FILTER (WHERE {self.test()})",
            lambda: f"{self.pick(['bool_or', 'bool_and'])}({self.field(*FLAGS)})",
            lambda: f"{self.pick(['median', 'stddev', 'var_pop'])}({self.field('kg', 'qty', 'customer.score')})",
            lambda: f"percentile_{self.pick(['cont', 'disc'])}(0.75) WITHIN GROUP (ORDER BY {self.field('kg', 'qty')})",
        )

    def join(self):
        other = self.pick(self.topics)
        name = self.pick(["price", "amount", "serial", "created", "due", "kg"])
        link = self.pick([
            f"a.{name} = b.{name}", f"a.{name} = b.{name}", "a.shipped = b.created", "a.kg = b.qty", "a.price = b.qty",
            either("a.key", 'CAST(a."key" AS BIGINT)') + " = b.id",
            "a.id = " + either("b.key", 'CAST(b."key" AS BIGINT)'),
            "b.created BETWEEN a.created AND a.created + INTERVAL '1 hour'",
        ])  # fmt: skip
        return self.pick([
            f"SELECT count(*) a, count(b.id) b, sum(b.price) c FROM {self.topic} a {self.pick(['', 'LEFT'])} JOIN {other} b ON {link}",
            f"SELECT a.id FROM {self.topic} a WHERE NOT EXISTS (SELECT 1 FROM {other} b WHERE {link}) ORDER BY 1",
            f"SELECT id FROM {self.topic} WHERE {name} IN (SELECT {name} FROM {other} WHERE {self.where()}) ORDER BY 1",
            f"SELECT count(*) FROM (SELECT {name} FROM {self.topic} {self.pick(['UNION', 'EXCEPT'])} SELECT {name} FROM {other})",
        ])  # fmt: skip

    def mixed(self):
        """The field has numbers, numbers in quotes, and words. A word is unequal to every number, and counts nowhere else."""
        field, compare = either("mixed", "TRY_CAST(mixed AS BIGINT)"), self.pick(COMPARISONS)
        compare = either(compare, compare.replace("!=", "IS DISTINCT FROM"))
        return self.pick([
            f"SELECT id FROM {self.topic} WHERE {field} {compare} {self.draw.randrange(12)} ORDER BY 1",
            f"SELECT {self.pick(['sum', 'max', 'avg'])}({field}) FROM {self.topic}",
            f"SELECT count(*) FROM {self.topic} WHERE mixed = 'n/a'",
        ])  # fmt: skip

    def query(self):
        """A query orders its rows fully. It names its columns in alphabetical order, as the answer lists them."""
        rows, way = f"FROM {self.topic} WHERE {self.where()}", self.pick(["", " DESC"])
        group = self.pick(["status", "vip", "due", "customer.city"])
        return self.mixed() if self.draw.random() < 0.03 else self.one_of(
            *[lambda: f"SELECT id, {self.value()} AS x {rows} ORDER BY id"] * 3,
            *[lambda: f"SELECT {self.aggregate()} AS x, {self.aggregate()} AS y {rows}"] * 2,
            *[lambda: f"SELECT {self.value()} AS g, {self.aggregate()} AS x {rows} GROUP BY 1 ORDER BY g{way}"] * 2,
            *[self.join] * 2,
            lambda: f"SELECT id {rows} ORDER BY {self.value()}{way}, id LIMIT 7",
            lambda: f"SELECT DISTINCT {self.value()} {rows} ORDER BY 1{way}",
            lambda: f"WITH t AS (SELECT id, {self.value()} AS x {rows}) SELECT id FROM t WHERE x = (SELECT max(x) FROM t) ORDER BY 1",
            lambda: f"SELECT id, sum({self.number()}) OVER w AS x, lag({self.value()}) OVER w AS y {rows} "
                    f"WINDOW w AS (PARTITION BY {group} ORDER BY {self.time()}, id) ORDER BY id",
            lambda: f"SELECT DISTINCT ON ({group}) {group} AS g, id {rows} ORDER BY {group}, {self.value()}{way}, id",
            lambda: f"SELECT id {rows} QUALIFY rank() OVER (PARTITION BY {group} ORDER BY {self.value()}{way}) <= 2 ORDER BY id",
            lambda: f"SELECT tag, {self.aggregate()} AS x FROM {self.topic}, unnest(tags) AS t(tag) GROUP BY tag ORDER BY tag",
        )  # fmt: skip

    def condition(self, depth=0):
        """A condition of a search, and the same one in SQL."""
        if depth < 2 and self.draw.random() < 0.3:
            (left, left_sql), (right, right_sql) = self.condition(depth + 1), self.condition(depth + 1)
            return self.pick([
                (f"({left} && {right})", f"({left_sql} AND {right_sql})"),
                (f"({left} || {right})", f"({left_sql} OR {right_sql})"),
                (f"!({left})", f"(NOT {left_sql})"),
            ])  # fmt: skip
        path = self.pick([*NUMBERS, *TIMES, *TIMES, *FLAGS, *TEXTS, "due", "timestamp", "mixed"])
        value = self.sample(path)
        if isinstance(value, datetime):
            value = self.spelled(value)
        elif path in NUMBERS:
            value = Decimal(str(value))
            value = self.pick([value] * 4 + [f"{value:f}"])
        elif path == "due":
            value = str(value)
        written = f"{value:f}" if isinstance(value, Decimal) else json.dumps(value, ensure_ascii=False)
        compare = self.pick(COMPARISONS[:2] if path in FLAGS else COMPARISONS)
        place = path if path == "timestamp" else self.pick([path, f"value.{path}"])
        literal = written.replace('"', "'")
        if path != "timestamp" and self.draw.random() < 0.1:
            return self.pick([(f"{place} == null", f"{place} IS NULL"), (f"{place} != null", f"{place} IS NOT NULL")])
        return f"{place} {'==' if compare == '=' else compare} {written}", f"{place} {compare} {literal}"
