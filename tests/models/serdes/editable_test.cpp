// Messages of other people's serializers, changed as JSON and written again: what did not change keeps its bytes, what
// did is read as it was meant, and a value that the schema does not take is refused by its name.
#include "models/serdes/editable.h"
#include "models/serdes/json_schema.h"
#include "tests/models/serdes/corpus.h"
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::serdes;
using namespace tests;
using Wait = SchemaSource::Wait;
using Kind = JsonValue::Kind;

namespace {

std::string jsonOf(const JsonValue& value) {
    std::string json;
    appendJson(json, value);
    return json;
}

/// Every value of the tree, groups too.
void visit(JsonValue& value, const std::function<void(JsonValue&)>& look) {
    look(value);
    for (auto& child : value.children)
        visit(child, look);
}

} // namespace

class EditableTest : public QObject {
    Q_OBJECT
    const Corpus m_corpus;
    std::shared_ptr<CorpusSource> m_source = std::make_shared<CorpusSource>(m_corpus);

    Editable opened(const CorpusCase& one, const QByteArray& bytes) {
        Choice choice;
        if (!one.file.isEmpty())
            choice.schemaFile = QStringLiteral(SAMSA_CORPUS "/") + one.file;
        if (const auto guess = Decoder().read({one.view()});
            guess.format == Format::Encoded) // an edit may leave only ASCII
            choice = {Format::Encoded, {}, {}, guess.encoding};
        const auto headers = one.views();
        return Editable::open(Decoder(choice, m_source),
                              {{bytes.constData(), static_cast<std::size_t>(bytes.size())}, one.ofKey, headers},
                              Wait::Yes);
    }

private slots:
    void everyMessage_data() {
        QTest::addColumn<int>("index");
        for (int i = 0; i < m_corpus.cases.size(); ++i)
            QTest::newRow(qPrintable(m_corpus.cases[i].name)) << i;
    }
    void everyMessage() {
        QFETCH(int, index);
        const auto& one = m_corpus.cases[index];
        const auto was = opened(one, one.bytes);
        // Everything that decodes has fields to edit, except container files, XML and Kafka's internal records.
        const bool editable = one.expect && !one.bytes.startsWith("Obj\1") && one.format != QLatin1String("XML") &&
                              one.format != QLatin1String("Kafka");
        QCOMPARE(was.hasFields(), editable);
        if (!editable) {
            QVERIFY(!was.write(JsonValue()));
            return;
        }
        // Opened and saved: the same bytes.
        const auto again = was.write(was.text());
        QVERIFY2(again.has_value(), again ? "" : qPrintable(again.error()));
        QCOMPARE(*again, one.bytes);
        // Each value in turn is another one, or gone.
        int written = 0, values = 0;
        JsonValue all = was.value();
        visit(all, [&](const JsonValue&) { ++values; });
        for (int target = 0; target < values && target < 300; ++target)
            for (const bool remove : {false, true}) {
                JsonValue now = was.value();
                int at = 0;
                visit(now, [&](JsonValue& value) {
                    if (at++ != target)
                        return;
                    if (remove && !value.children.empty())
                        value.children.pop_back();
                    else if (value.kind == Kind::Number)
                        value.text = value.text == "1" ? "0" : "1";
                    else if (value.kind == Kind::Bool)
                        value.truth = !value.truth;
                    else if (value.kind == Kind::Text)
                        value.text = value.text == "1970-01-02" ? "GREEN" : "1970-01-02";
                });
                const auto bytes = was.write(now);
                if (!bytes) {
                    QVERIFY(!bytes.error().isEmpty());
                    continue;
                }
                ++written;
                const auto read = opened(one, *bytes);
                QVERIFY2(read.hasFields(), qPrintable(read.why()));
                if (!remove) { // what is gone may be a default, or null
                    auto meant = jsonOf(now), found = jsonOf(read.value());
                    const auto moment = found.find("1970-01-02T00:00:00"); // a date is its midnight
                    if (moment == std::string::npos)
                        QCOMPARE(QByteArray::fromStdString(found).replace("1.0000", "1").replace("1.00", "1"),
                                 QByteArray::fromStdString(meant).replace("\"state\":1", "\"state\":\"PAID\""));
                }
                // And back: where nothing is lost on the way, the first bytes.
                if (const auto back = read.write(was.value()); !remove && back)
                    QCOMPARE(jsonOf(opened(one, *back).value()), jsonOf(was.value()));
            }
        QVERIFY(written > 0 || was.value().children.empty());
    }

    void avroSaysWhatItWants() {
        const SchemaPointer schema = *parseAvro(R"({"type":"record","name":"Order","namespace":"shop","fields":[
            {"name":"amount","type":{"type":"bytes","logicalType":"decimal","precision":6,"scale":2}},
            {"name":"count","type":"int"}, {"name":"state","type":{"type":"enum","name":"S","symbols":["NEW","PAID"]}},
            {"name":"note","type":["null","string"]}, {"name":"lines","type":{"type":"array","items":
                {"type":"record","name":"Line","fields":[{"name":"sku","type":"string"}]}}},
            {"name":"way","type":"string","default":"post"}]})");
        // 12.50, 3, PAID, null, one line "a", "van"
        const auto was = openWith(schema, framed(QByteArray("\x04\x04\xe2\x06\x02\x00\x02\x02"
                                                            "a\x00\x06van",
                                                            14)));
        QVERIFY2(was.hasFields(), qPrintable(was.why()));
        QCOMPARE(
            jsonOf(was.value()),
            std::string(R"({"amount":12.50,"count":3,"state":"PAID","note":null,"lines":[{"sku":"a"}],"way":"van"})"));
        QCOMPARE(was.title(), QStringLiteral("Avro, shop.Order"));
        const auto refused = [&was](const char* from, const char* to) {
            const auto made =
                was.write(QString::fromStdString(jsonOf(was.value())).replace(QLatin1String(from), QLatin1String(to)));
            return made ? QString() : made.error();
        };
        QCOMPARE(refused("12.50", "\"x\""),
                 QStringLiteral(
                     "amount must be a number of at most 6 digits, 2 of them after the decimal point, not \"x\"."));
        QVERIFY(refused("12.50", "1.234").startsWith(QLatin1String("amount must be")));
        QVERIFY(refused("12.50", "12345.00").startsWith(QLatin1String("amount must be")));
        QCOMPARE(refused("12.50", "1234.5"), QString());
        QCOMPARE(refused(":3", ":3000000000"), QStringLiteral("count must be a 32-bit integer, not 3000000000."));
        QCOMPARE(refused("PAID", "SENT"), QStringLiteral("state must be one of NEW, PAID, not \"SENT\"."));
        QCOMPARE(refused("null", "5"), QStringLiteral("note must be null or text in quotes, not 5."));
        QCOMPARE(refused("\"a\"", "7"), QStringLiteral("lines[0].sku must be text in quotes, not 7."));
        QCOMPARE(refused("\"count\":3", "\"cuont\":3"),
                 QStringLiteral("There is no field cuont. shop.Order has amount, count, state, note, lines, way."));
        QCOMPARE(refused("\"count\":3,", ""), QStringLiteral("count is missing. It must be a 32-bit integer."));
        QVERIFY(refused("\"count\":3", "\"count\":").contains(QLatin1String("line 1, column")));
        // What may be left out is null, or its default.
        const auto less = was.write(QStringLiteral(R"({"amount":12.50,"count":3,"state":"PAID","lines":[]})"));
        QVERIFY2(less.has_value(), less ? "" : qPrintable(less.error()));
        QVERIFY(jsonOf(openWith(schema, *less).value()).ends_with(R"("note":null,"lines":[],"way":"post"})"));
        // Avro's own JSON names the branch.
        const auto named = was.write(QString::fromStdString(jsonOf(was.value()))
                                         .replace(QLatin1String("null"), QLatin1String(R"({"string":"hi"})")));
        QVERIFY(named && jsonOf(openWith(schema, *named).value()).find(R"("note":"hi")") != std::string::npos);
    }

    /// Fields of a newer schema, in an order of the writer's own, with a number that is longer than it need be.
    void protobufKeepsWhatItDoesNotKnow() {
        const SchemaPointer schema =
            *parseProtobuf({QStringLiteral("o.proto"),
                            R"(syntax = "proto3"; package shop; message Order { int64 id = 1; string note = 2;
                repeated int32 steps = 3; map<string, int32> totals = 4; oneof way { string street = 5; int32 locker = 6; } })"});
        const QByteArray payload("\x00"                      // the first message
                                 "\xa2\x06\x03new"           // field 100
                                 "\x12\x02hi"                // note
                                 "\x08\x81\x80\x00"          // id: 1, in three bytes
                                 "\x1a\x03\x01\x82\x00"      // steps 1, 2, the second one in two bytes
                                 "\x22\x05\x0a\x01x\x10\x07" // totals.x
                                 "\x2a\x01s",
                                 30);
        const auto was = openWith(schema, framed(payload));
        QVERIFY2(was.hasFields(), qPrintable(was.why()));
        QCOMPARE(jsonOf(was.value()),
                 std::string(R"({"id":1,"note":"hi","steps":[1,2],"totals":{"x":7},"street":"s","100":"new"})"));
        const auto written = [&was](const char* from, const char* to) {
            const auto made =
                was.write(QString::fromStdString(jsonOf(was.value())).replace(QLatin1String(from), QLatin1String(to)));
            return made ? *made : made.error().toUtf8();
        };
        QCOMPARE(written("hi", "hello"), framed(QByteArray(payload).replace("\x12\x02hi", "\x12\x05hello")));
        QCOMPARE(written("[1,2]", "[1,2,3]"),
                 framed(QByteArray(payload).replace(QByteArray("\x1a\x03\x01\x82\x00", 5),
                                                    QByteArray("\x1a\x04\x01\x82\x00\x03", 6))));
        QCOMPARE(written("\"x\":7", "\"x\":8"), framed(QByteArray(payload).replace("\x10\x07", "\x10\x08")));
        QCOMPARE(written("\"street\":\"s\"", "\"locker\":9"),
                 framed(QByteArray(payload).replace("\x2a\x01s", "\x30\x09")));
        QCOMPARE(written(",\"100\":\"new\"", ""), framed(QByteArray(payload).replace("\xa2\x06\x03new", "")));
        QVERIFY(written("\"new\"", "\"old\"").startsWith("100 is not in the schema"));
        QCOMPARE(written("\"street\":\"s\"", "\"street\":\"s\",\"locker\":9"),
                 QByteArray("Only one of street and locker can be set."));
        QCOMPARE(written("\"id\":1", "\"id\":1.5"), QByteArray("id must be a 64-bit integer, not 1.5."));
    }

    /// Of a default each character is a byte, within a union, too; and a number can take the place of NaN.
    void avroDefaultsAndNaN() {
        const SchemaPointer schema =
            *parseAvro("{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"a\",\"type\":[\"bytes\",\"null\"],"
                       "\"default\":\"ab\\u00ff\"},{\"name\":\"d\",\"type\":\"double\"}]}");
        const auto was = openWith(schema, framed(QByteArray("\0\2x\0\0\0\0\0\0\xF8\x7F", 11)));
        QVERIFY2(was.hasFields(), qPrintable(was.why()));
        const auto made = was.write(QStringLiteral("{\"d\":\"5\"}"));
        QVERIFY2(made.has_value(), made ? "" : qPrintable(made.error()));
        QCOMPARE(*made, framed(QByteArray("\0\6ab\xFF\0\0\0\0\0\0\x14\x40", 13)));
    }

    void protobufOneofDoesNotFallBack() {
        const SchemaPointer schema =
            *parseProtobuf({QStringLiteral("w.proto"), "syntax = \"proto3\"; message Way { int64 id = 1; "
                                                       "oneof way { string street = 5; int32 locker = 6; } }"});
        // A locker, and then a street, which counts
        const auto was = openWith(schema, framed(QByteArray("\x00\x08\x01\x30\x05\x2a\x01s", 8)));
        QCOMPARE(jsonOf(was.value()), std::string("{\"id\":1,\"street\":\"s\"}"));
        const auto made = was.write(QStringLiteral("{\"id\":1}"));
        QVERIFY2(made.has_value(), made ? "" : qPrintable(made.error()));
        QCOMPARE(*made, framed(QByteArray("\x00\x08\x01", 3)));
    }

    void protobufMergesAMessageThatOccursTwice() {
        const SchemaPointer schema = *parseProtobuf(
            {QStringLiteral("m.proto"),
             "syntax = \"proto3\"; message M { P p = 1; oneof o { P q = 2; int32 n = 3; } map<bool, P> m = 4; } "
             "message P { int32 a = 1; repeated int32 b = 2; }"});
        const auto open = [&schema](const char* hex) { return openWith(schema, framed(QByteArray::fromHex(hex))); };
        const auto twice = open("00 0a05 0807 120101 1809 0a03 120102");
        QCOMPARE(fieldsOf(twice), R"({"p":{"a":7,"b":[1,2]},"n":9,"m":{}})");
        QCOMPARE(payloadAfterEdit(twice, R"({"p":{"a":0,"b":[2]},"n":9})"), "0018090a03120102");
        QCOMPARE(payloadAfterEdit(twice, R"({"p":{"a":8,"b":[1,2]},"n":9})"), "0018090a080808120101120102");

        // Another member of the oneof discards what came before it.
        const auto cleared = open("00 1202 0807 1809 1203 120101 1203 120102");
        QCOMPARE(fieldsOf(cleared), R"({"q":{"a":0,"b":[1,2]},"m":{}})");
        QCOMPARE(payloadAfterEdit(cleared, R"({"q":{"a":0,"b":[1]}})"), "001203120101");

        const auto entry = open("00 2209 1202 0807 1203 120102");
        QCOMPARE(fieldsOf(entry), R"({"m":{"false":{"a":7,"b":[2]}}})");
        QCOMPARE(payloadAfterEdit(entry, R"({"m":{"false":{"a":0,"b":[2]}}})"), "0022051203120102");
    }

    /// Java rounds a decimal to the precision that the message names.
    void protobufDecimalKeepsItsDigits() {
        const SchemaPointer schema =
            *parseProtobuf({QStringLiteral("d.proto"), "syntax = \"proto3\"; import \"confluent/type/decimal.proto\"; "
                                                       "message D { confluent.type.Decimal amount = 1; }"});
        // 12.5: 125, precision 3, scale 1
        const auto was = openWith(schema, framed(QByteArray("\x00\x0a\x07\x0a\x01\x7d\x10\x03\x18\x01", 10)));
        QCOMPARE(jsonOf(was.value()), std::string("{\"amount\":12.5}"));
        const auto made = was.write(QStringLiteral("{\"amount\":1234.5}"));
        QVERIFY2(made.has_value(), made ? "" : qPrintable(made.error()));
        QCOMPARE(*made, framed(QByteArray("\x00\x0a\x08\x0a\x02\x30\x39\x10\x05\x18\x01", 11)));
    }

    void protobufKnowsConfluentsVariant() {
        const auto schema =
            parseProtobuf({QStringLiteral("v.proto"), "syntax = \"proto3\"; import \"confluent/type/variant.proto\"; "
                                                      "message V { confluent.type.Variant data = 1; }"});
        QVERIFY(schema.has_value());
        const auto was = openWith(*schema, framed(QByteArray("\x00\x0a\x06\x0a\x01\x01\x12\x01\x04", 9)));
        QCOMPARE(jsonOf(was.value()), std::string(R"({"data":{"metadata":"AQ==","value":"BA=="}})"));
    }

    void messagePackWidensWhatDoesNotFit() {
        const auto was = openWith(nullptr, QByteArray("\x81\xa2\x61\x62\xca\x3f\xc0\x00\x00", 9));
        QCOMPARE(jsonOf(was.value()), std::string("{\"ab\":1.5}"));
        const auto made = was.write(QStringLiteral("{\"ab\":1e300}"));
        QVERIFY2(made.has_value(), made ? "" : qPrintable(made.error()));
        QCOMPARE(jsonOf(openWith(nullptr, *made).value()), std::string("{\"ab\":1e+300}"));
    }

    void jsonKeepsItsForm() {
        const auto was = openWith(nullptr, "{ \"a\" : 1.50,\n  \"b\": [1, 2],  \"c\":\"Z\\u00fcrich\"}\n");
        QCOMPARE(was.format(), Format::Json);
        JsonValue now = was.value();
        now.find("b")->children[1].text = "12345678901234567890123";
        QCOMPARE(*was.write(now),
                 QByteArray("{ \"a\" : 1.50,\n  \"b\": [1, 12345678901234567890123],  \"c\":\"Z\\u00fcrich\"}\n"));
        now = was.value();
        now.children.push_back(JsonValue::string("x").named("d"));
        QCOMPARE(*was.write(now),
                 QByteArray("{ \"a\" : 1.50,\n  \"b\": [1, 2],\n  \"c\":\"Z\\u00fcrich\",\n  \"d\" : \"x\"}\n"));
        now.children.erase(now.children.begin());
        QCOMPARE(*was.write(now), QByteArray("{ \"b\": [1, 2],\n  \"c\":\"Z\\u00fcrich\",\n  \"d\" : \"x\"}\n"));
    }

    void jsonSchemaIsAsked() {
        const SchemaPointer schema = jsonSchema(
            "{\"title\":\"Order\","
            "\"type\":\"object\",\"required\":[\"id\"],\"properties\":{\"id\":{\"type\":\"integer\"},\"amount\":{"
            "\"type\":\"number\",\"minimum\":0},"
            "\"lines\":{\"type\":\"array\",\"items\":{\"$ref\":\"#/definitions/line\"}}},"
            "\"definitions\":{\"line\":{\"type\":\"object\",\"properties\":{\"sku\":{\"type\":\"string\"}}}}}");
        const auto was = openWith(schema, framed(R"({"id":1,"amount":2.5,"lines":[{"sku":"a"}]})"));
        const auto said = [&was](const char* json) {
            const auto made = was.write(QString::fromLatin1(json));
            return made ? QString::fromUtf8(made->sliced(5)) : made.error();
        };
        QCOMPARE(said(R"({"id":1,"amount":3,"lines":[{"sku":"a"}]})"),
                 QStringLiteral(R"({"id":1,"amount":3,"lines":[{"sku":"a"}]})"));
        QCOMPARE(said(R"({"id":1,"amount":-3})"), QStringLiteral("amount must be a number of at least 0."));
        QCOMPARE(said(R"({"id":1,"lines":[{"sku":5}]})"), QStringLiteral("lines[0].sku must be text in quotes."));
        QCOMPARE(said(R"({"amount":1})"), QStringLiteral("id is missing."));
    }

    /// A text field makes a space of a no-break space, and lines of separators.
    void textIsSafeInAField() {
        const auto was = openWith(nullptr, "{\"a\":\"x\u00a0y\u2028z\u202e\"}");
        QCOMPARE(was.text(), QStringLiteral("{\n  \"a\": \"x\\u00a0y\\u2028z\\u202e\"\n}"));
        QCOMPARE(*was.write(was.text()), was.bytes());
    }
};

SAMSA_TEST(EditableTest)
#include "editable_test.moc"
