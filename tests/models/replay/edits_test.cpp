// What is changed in a message on its way: places and values as people type them, on keys, values and headers of
// several formats, and dead letters that go back.
#include "models/replay/edits.h"
#include "models/replay/rewriter.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>
#include <QtEndian>

using namespace models;
using namespace models::replay;
using Kind = Edit::Kind;

namespace {

QByteArray bigEndian(qint32 number) {
    QByteArray bytes(4, '\0');
    qToBigEndian(number, bytes.data());
    return bytes;
}

client::Record record(const QByteArray& value) {
    client::Record record;
    record.partition = 1;
    record.offset = 17;
    record.timestampMs = 1000;
    record.key = QByteArray("o-1");
    record.value = value;
    record.headers = {{"source", QByteArray("web")}, {"tries", bigEndian(3)}};
    return record;
}

Edits sets(const QStringList& texts) {
    Edits edits;
    for (const auto& text : texts) {
        const auto edit = parseSet(text);
        if (!edit)
            qFatal("%s", qPrintable(edit.error().toString()));
        edits.list.append(*edit);
    }
    return edits;
}

client::Record made(const Edits& edits, const client::Record& from) {
    const auto editor = Editor::open(edits, {});
    if (!editor)
        qFatal("%s", qPrintable(editor.error().toString()));
    const auto out = (*editor)->edit(from);
    if (!out)
        qFatal("%s", qPrintable(out.error()));
    return out->record;
}

} // namespace

class ReplayEditsTest : public QObject {
    Q_OBJECT
private slots:
    void everyOccurrenceOfANameIsChanged() {
        const auto from = record(R"({"a":1,"b":2,"a":3})");
        Edits edits = sets({"value.a=5"});
        QCOMPARE(made(edits, from).value.value_or(""), R"({"a":5,"b":2,"a":5})");
        edits.list[0].kind = Kind::Remove;
        QCOMPARE(made(edits, from).value.value_or(""), R"({"b":2})");
        edits.list[0] = parseSet("value.a=a + 10", Kind::Compute).value();
        QCOMPARE(made(edits, from).value.value_or(""), R"({"a":11,"b":2,"a":11})");
    }

    void anExpressionSeesTheMessageAsItWas() {
        const auto from =
            record(R"({"amount":19.99,"paid":false,"id":"7","to":{"n":1.10},"big":12345678901234567890})");
        const auto computed = [&from](const QString& text) {
            Edits edits = sets({"value.id=changed"});
            edits.list.append(parseSet(text, Kind::Compute).value());
            return Editor::open(*Edits::fromJson(edits.toJson()), {}).value()->edit(from);
        };
        for (const auto& [text, part] : QList<std::pair<QString, QByteArray>>{
                 {"value.amount=amount * 100", R"("amount":1999,)"},
                 {"value.amount=amount - 19.89", R"("amount":0.1,)"},
                 {"value.amount=-value.amount", R"("amount":-19.99,)"},
                 {"value.amount=amout * 100", R"("amount":19.99,)"},
                 {"value.paid=Amount > 5", R"("paid":true,)"},
                 {"value.id=CAST(id AS INTEGER)", R"("id":7,)"},
                 {"value.id=key || '/' || (headers->>'source') || offset", R"("id":"o-1/web17",)"},
                 {"value.id=\"to\"", R"("id":{"n":1.10},)"},
                 {"value.id=value->'$.to.n'", R"("id":1.10,)"},
                 {"value.big=big + 1", R"("big":12345678901234567891)"},
                 {"value.id=value.\"to\".n", R"("id":1.10,)"},
                 {"value.id=coalesce(other, big)", R"("id":12345678901234567890,)"}}) {
            const auto out = computed(text);
            QVERIFY2(out && out->record.value->contains(part), qPrintable(out ? *out->record.value : out.error()));
        }
        QCOMPARE(computed("key=id || 'x'")->record.key, QByteArray("7x"));
        auto tombstone = from;
        tombstone.value.reset();
        Edits wrapping;
        wrapping.list = {parseSet("value=json_object('total', amount)", Kind::Compute).value()};
        QVERIFY(!made(wrapping, tombstone).value);
        QCOMPARE(computed("key=NULL")->record.key, from.key);
        QCOMPARE(computed("timestamp=timestamp + 5")->record.timestampMs, 1005);
        for (const char* text :
             {"value.big=big * 1.5", "value.id=key * 2", "value.id=9000000000000000000 * 10", "timestamp='soon'",
              "key=x'ff'", "key=WITH r AS (SELECT 1 UNION ALL SELECT 1 FROM r) SELECT count(*) FROM r"})
            QVERIFY2(!computed(text), text);
        for (const char* text : {"key=", "key=1 +", "key=:id", "key=1)); SELECT ((2", "key=load_extension('x')"})
            QVERIFY2(!parseSet(text, Kind::Compute), text);
    }

    void editsReachThePayloadOfConnectsJson() {
        const QByteArray schema =
            R"({"schema":{"type":"struct","fields":[{"field":"amount","type":"int32"},{"field":"price","type":"bytes",)"
            R"("name":"org.apache.kafka.connect.data.Decimal","parameters":{"scale":"2"}},{"field":"day","type":"int32",)"
            R"("name":"org.apache.kafka.connect.data.Date"}]},"payload":)";
        const auto edited = [&schema](const char* text, Kind kind) -> QByteArray {
            Edits edits;
            edits.list = {parseSet(QString::fromUtf8(text), kind).value()};
            const auto out =
                Editor::open(edits, {}).value()->edit(record(schema + R"({"amount":5,"price":"AeI=","day":1}})"));
            return out ? QByteArray(*out->record.value).replace(schema, "") : QByteArray("refused");
        };
        const QByteArray seven = R"({"amount":7,"price":"AeI=","day":1}})";
        for (const char* text : {"value.amount=7", "amount=7", "value.payload.amount=7"})
            QCOMPARE(edited(text, Kind::Set), seven);
        for (const char* text : {"amount=amount + 2", "value.payload.amount=payload->>'amount' + 2",
                                 "amount=value->>'$.payload.amount' + 2", "value=json_set(value, '$.amount', 7)",
                                 "amount=(headers->>'tries') + 4"})
            QCOMPARE(edited(text, Kind::Compute), seven);
        const QByteArray doubled = R"({"amount":5,"price":"A8Q=","day":1}})";
        QCOMPARE(edited("price=price * 2", Kind::Compute), doubled);
        QCOMPARE(edited("price=9.64", Kind::Set), doubled);
        QCOMPARE(edited("price=A8Q=", Kind::Set), doubled);
        QCOMPARE(edited("day=1970-01-04", Kind::Set), R"({"amount":5,"price":"AeI=","day":3}})");
        QCOMPARE(edited(R"(price="1250")", Kind::Set), edited("price=1250.00", Kind::Set));
        for (const char* text : {"price=9.645", "price=9,64", "day=soon", "amount=3.5", "amount=2147483648"})
            QCOMPARE(edited(text, Kind::Set), "refused");
    }

    void aWholeDoubleIsDividedAsADouble() {
        using namespace Qt::StringLiterals;
        const auto messagePack = [](const char* bits) { return "\x81\xa2kg\xcb"_ba + QByteArray::fromHex(bits); };
        Edits edits;
        edits.value.format = serdes::Format::MessagePack;
        edits.list = {parseSet("kg=kg / 2", Kind::Compute).value()};
        QCOMPARE(made(edits, record(messagePack("4014000000000000"))).value, messagePack("4004000000000000"));
    }

    void anExpressionCannotReadAMaskedField() {
        const auto from = record(R"({"amount":2,"email":"a@example.org"})");
        Order order;
        order.sourceTopic = "orders";
        order.sourceMasks.key = QByteArray(32, 'k');
        order.sourceMasks.rules = {masking::parseRule("orders", "value.email").value()};
        const auto computed = [&](const QString& text) {
            order.edits = std::make_shared<Edits>(
                Edits{.list = {parseSet(text, Kind::Compute).value()}, .key = {}, .value = {}, .registry = {}});
            return Rewriter::open(order).value()->rewrite(from);
        };
        QCOMPARE(computed("value.amount=amount * 2")->record.value,
                 QByteArray(R"({"amount":4,"email":"a@example.org"})"));
        for (const char* text : {"key=hex(email)", "key=email LIKE 'b%'", "key=length(value)"})
            QVERIFY2(!computed(text), text);
    }

    void fieldsOfJson() {
        const auto from = record(R"({"amount": 9.10, "state": "NEW", "id": "7", "lines": [{"n":1},{"n":2}]})");
        const auto value = [&from](const QStringList& texts) { return *made(sets(texts), from).value; };
        QCOMPARE(value({"value.amount=12.5"}),
                 QByteArray(R"({"amount": 12.5, "state": "NEW", "id": "7", "lines": [{"n":1},{"n":2}]})"));
        QCOMPARE(value({"value.state=PAID", "value.id=8"}),
                 QByteArray(R"({"amount": 9.10, "state": "PAID", "id": "8", "lines": [{"n":1},{"n":2}]})"));
        QCOMPARE(value({"value.lines[*].n=0"}),
                 QByteArray(R"({"amount": 9.10, "state": "NEW", "id": "7", "lines": [{"n":0},{"n":0}]})"));
        QCOMPARE(value({"value.lines[1]=null"}),
                 QByteArray(R"({"amount": 9.10, "state": "NEW", "id": "7", "lines": [{"n":1},null]})"));
        Edits edits;
        edits.list = {{Kind::Remove, QStringLiteral("value.lines"), {}, {}},
                      {Kind::Replace, QStringLiteral("value.state"), QStringLiteral("NE"), QStringLiteral("VIE")}};
        QCOMPARE(*made(edits, from).value, QByteArray(R"({"amount": 9.10, "state": "VIEW", "id": "7"})"));
    }

    void keysHeadersAndTimes() {
        const auto from = record("plain");
        const auto out = made(sets({"key=o-2", "value=other words", "headers.source=shop", "headers.tries=4",
                                    "headers.new=1", "timestamp=1970-01-02T00:00:00Z"}),
                              from);
        QCOMPARE(*out.key, QByteArray("o-2"));
        QCOMPARE(*out.value, QByteArray("other words"));
        QCOMPARE(out.timestampMs, 86'400'000);
        QCOMPARE(out.headers, (QList<client::Header>{
                                  {"source", QByteArray("shop")}, {"tries", bigEndian(4)}, {"new", QByteArray("1")}}));
        QVERIFY(!made(sets({"value=null"}), from).value);
    }

    void avroByItsSchema() {
        QTemporaryDir directory;
        QFile file(directory.filePath(QStringLiteral("order.avsc")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            R"({"type":"record","name":"Order","fields":[{"name":"amount","type":"double"},{"name":"id","type":"string"}]})");
        file.close();
        auto edits = sets({"value.amount=0.5"});
        edits.value.schemaFile = file.fileName();
        const QByteArray before("\0\0\0\0\1\0\0\0\0\0\0\xF0\x3F\4ab", 16),
            after("\0\0\0\0\1\0\0\0\0\0\0\xE0\x3F\4ab", 16);
        QCOMPARE(*made(edits, record(before)).value, after);
        auto wrong = sets({"value.amount=much"});
        wrong.value.schemaFile = file.fileName();
        QCOMPARE((*Editor::open(wrong, {}))->edit(record(before)).error(),
                 QStringLiteral("amount must be a number, not \"much\"."));
    }

    void anUncheckedEditIsReportedOnce() {
        const auto editor = Editor::open(sets({"value.a=2"}), {});
        for (int i = 0; i < 2; ++i)
            QVERIFY((*editor)->edit(record(QByteArray("\0\0\0\0\7", 5) + R"({"a":1})")));
        QCOMPARE((*editor)->unchecked(),
                 QStringList{QStringLiteral("The edit was not checked, because schema 7 is not available.")});
    }

    void whatCannotBeMeantIsSaid() {
        for (const auto* text :
             {"value.amount", "vlaue.amount=1", "headers=1", "partition=2", "value.a b=1", "timestamp=soon"})
            QVERIFY2(!parseSet(QLatin1String(text)), text);
        QVERIFY(!parseSet(QStringLiteral("value.total=…"))); // The audit log's command has this in place of the value.
        QVERIFY(!check({Kind::Replace, QStringLiteral("value"), QStringLiteral("a"), QStringLiteral("…")}));
        QVERIFY(!check({Kind::Remove, QStringLiteral("timestamp"), {}, {}}));
        QVERIFY(!check({Kind::Replace, QStringLiteral("value"), {}, {}}));
        const auto editor = Editor::open(sets({"value.a=1"}), {});
        QVERIFY((*editor)->edit(record("no fields")).error().startsWith(QLatin1String("value: ")));
    }

    void deadLettersGoBack() {
        auto from = record("{}");
        Edits edits = sets({"value.a=1"});
        edits.toOriginal = true;
        const auto editor = Editor::open(edits, {});
        QVERIFY(!(*editor)->edit(from));
        const auto kept = from.headers;
        from.headers += {{"kafka_dlt-original-topic", QByteArray("orders")},
                         {"kafka_dlt-original-partition", bigEndian(2)},
                         {"kafka_dlt-original-timestamp", QByteArray("\0\0\0\0\0\0\0\x09", 8)},
                         {"kafka_dlt-exception-message", QByteArray("no")}};
        const auto out = (*editor)->edit(from);
        QVERIFY2(out.has_value(), out ? "" : qPrintable(out.error()));
        QCOMPARE(out->topic, QStringLiteral("orders"));
        QCOMPARE(out->partition, 2);
        QCOMPARE(out->record.timestampMs, 9);
        QCOMPARE(out->record.headers, kept);
        QCOMPARE(*out->record.value, QByteArray(R"({"a":1})"));
        QCOMPARE((*editor)->uses().first().added, 1);

        edits.list += sets({"key=other"}).list;
        QCOMPARE(Editor::open(edits, {}).value()->edit(from).value().partition, -1);
    }

    void areKeptAsTheyAre() {
        Edits edits = sets({"value.amount=12.5"});
        edits.list.append({Kind::Replace, QStringLiteral("value.note"), QStringLiteral("a"), QStringLiteral("b")});
        edits.toOriginal = true;
        edits.value.schemaFile = QStringLiteral("/a.avsc");
        edits.registry = QStringLiteral("http://registry");
        QVERIFY(*Edits::fromJson(edits.toJson()) == edits);
        edits.registry = QStringLiteral("http://me:planted-secret@registry");
        QVERIFY(!edits.toJson().contains("planted-secret"));
        edits.registry = QStringLiteral("http://first,http://me:planted-secret@second");
        QVERIFY(!edits.toJson().contains("planted-secret"));
        QVERIFY(Edits().toJson().isEmpty() && !Edits::fromJson({}));
    }
};

SAMSA_TEST(ReplayEditsTest)
#include "edits_test.moc"
