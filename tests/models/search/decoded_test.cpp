// Conditions over fields of messages that are not JSON.
#include "models/search/pattern.h"
#include "tests/models/search/message.h"
#include "tests/models/serdes/corpus.h"
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::search;
using namespace tests;

class DecodedTest : public QObject {
    Q_OBJECT
    const Corpus m_corpus;

    [[nodiscard]] Message messageOf(const char* name) const {
        for (const auto& one : m_corpus.cases)
            if (one.name == QLatin1String(name))
                return {.offset = 0, .key = std::nullopt, .value = one.bytes.toStdString()};
        qFatal("no such message");
    }
    struct Answer {
        bool matches = false;
        qint64 unread = 0;
        QString why;
    };
    [[nodiscard]] Answer ask(const char* condition, const Message& message, bool decoding = true) const {
        auto pattern = Pattern::make(PatternKind::Condition, QString::fromUtf8(condition));
        if (!pattern)
            qFatal("%s: %s", condition, qPrintable(toText(pattern.error())));
        const auto unread = std::make_shared<serdes::Unread>();
        if (decoding) {
            const auto decoder =
                std::make_shared<serdes::Decoder>(serdes::Choice(), std::make_shared<CorpusSource>(m_corpus));
            pattern->setDecoders({decoder, decoder, unread});
        }
        const EncodedMessages encoded({message}, 0);
        Evaluator evaluator(*Expression::parse(QString::fromUtf8(condition)), pattern->decoders());
        const bool matches = evaluator.matches(encoded.first(), 0);
        const auto reasons = unread->reasons();
        return {matches, unread->count(), reasons.isEmpty() ? QString() : reasons.first().first};
    }

private slots:
    void xmlTextIsWhatItIsComparedWith() {
        const Message xml{.offset = 0,
                          .key = std::nullopt,
                          .value = "<o><paid> 9 </paid><due>+10</due><gift>false</gift><zip>0123</zip></o>"};
        for (const char* condition : {"value.o.paid in [8, 9]", "value.o.paid < value.o.due", "value.o.gift == false",
                                      "!value.o.gift", R"(value.o.zip == "0123" && value.o.zip != "123")"})
            QVERIFY2(ask(condition, xml).matches, condition);
    }

    void jsonIsExactBeyondADouble() {
        const Message json{
            .offset = 0, .key = std::nullopt, .value = R"({"a":19.989999999999998,"b":123456789012345678.91})"};
        QVERIFY(ask("value.a == 19.99 && value.b == 123456789012345678.91 && value.b != 123456789012345678.92", json)
                    .matches);
    }

    void textIsFoundInTheChosenEncoding() {
        const EncodedMessages encoded({messageOf("text in utf-16-be")}, 0);
        const auto decoder =
            std::make_shared<serdes::Decoder>(serdes::Choice{serdes::Format::Encoded, {}, {}, u"UTF-16BE"_qs});
        for (const auto kind : {PatternKind::Text, PatternKind::Regex}) {
            auto pattern = Pattern::make(kind, u"Köln"_qs).value();
            pattern.setDecoders({decoder, decoder, std::make_shared<serdes::Unread>()});
            int found = 0;
            QVERIFY(Matcher(pattern).search(encoded.batch(), [&found](const auto&) { ++found; }));
            QCOMPARE(found, 1);
        }
    }

    void textIsFoundInDetectedEncodings() {
        for (const char* name : {"JSON in utf-16-le", "JSON in utf-16-be", "JSON in cp1252"}) {
            const EncodedMessages encoded({messageOf(name)}, 0);
            for (const auto& [kind, text, expected] : {std::tuple{PatternKind::Text, u"Zürich"_qs, 1},
                                                       {PatternKind::Text, u"total"_qs, 1},
                                                       {PatternKind::Text, u"Zurich"_qs, 0},
                                                       {PatternKind::Regex, u"Zü.ich"_qs, 1},
                                                       {PatternKind::Condition, u"value contains \"Zürich\""_qs, 1}}) {
                int found = 0;
                QVERIFY(Matcher(Pattern::make(kind, text).value()).search(encoded.batch(), [&found](const auto&) {
                    ++found;
                }));
                QVERIFY2(found == expected, qPrintable(name + u": "_qs + text));
            }
        }
    }

    void aBinaryMessageIsDecodedAfterATextInItsBatch() {
        const std::string number("\0\0\0\0\0\0\x30\x39", 8);
        const auto decoder = std::make_shared<serdes::Decoder>();
        auto pattern = Pattern::make(PatternKind::Text, u"12345"_qs).value();
        pattern.setDecoders({decoder, decoder, std::make_shared<serdes::Unread>()});
        for (const auto& second : {Message{.offset = 1, .value = number}, {.offset = 1, .key = number}}) {
            const EncodedMessages encoded({{.value = "hello"}, second}, 0);
            int found = 0;
            QVERIFY(Matcher(pattern).search(encoded.batch(), [&found](const auto&) { ++found; }));
            QCOMPARE(found, 1);
        }
    }

    void theOrderOfTermsDoesNotMatterInJsonThatIsCutOff() {
        const Message cut{.value = R"({"a":1,"b":2)"};
        QCOMPARE(ask("value.z == 1 || value.a == 1", cut).matches, ask("value.a == 1 || value.z == 1", cut).matches);
    }

    void aNumberBeyondADoubleIsNotZero() {
        const Message packed{.value = qCompress(R"({"a":1e999,"b":0})").sliced(4).toStdString()};
        QVERIFY(ask("value.b == 0", packed).matches);
        QVERIFY(!ask("value.a == 0", packed).matches);
    }

    void aWholeKeyIsDecoded() {
        const auto tombstone = [this](const char* key) {
            return Message{.offset = 0, .key = messageOf(key).value, .value = std::nullopt};
        };
        QVERIFY(ask(R"(key == "o-1" && key > "a" && value == null)", tombstone("a bare string as key")).matches);
        QVERIFY(!ask(R"(key != "o-1" || key < "a")", tombstone("a bare string as key")).matches);
        QVERIFY(ask(R"(key == "6fd8a0c2-1111-4222-8333-0123456789ab")", tombstone("a UUID in 16 bytes")).matches);
        QVERIFY(ask("key == 42.5", tombstone("a double of Kafka's own serializer")).matches);
        QVERIFY(ask("key in [1094861801]", {.offset = 0, .key = "ABC\xE9", .value = std::nullopt}).matches);
        QCOMPARE(ask(R"(key == "o-1")", tombstone("a schema that nobody has")).unread, 1);
        QCOMPARE(ask("key != null", tombstone("a schema that nobody has")).unread, 0);
    }

    void protobufWithoutASchemaIsCounted() {
        QVERIFY(ask("value.total > 5", messageOf("Protobuf with a descriptor set")).why.contains(u"schema file"));
    }

    void textIsFoundInDecodedValues() {
        const EncodedMessages encoded({messageOf("every type of Avro")}, 0);
        const auto decoder =
            std::make_shared<serdes::Decoder>(serdes::Choice(), std::make_shared<CorpusSource>(m_corpus));
        for (const auto kind : {PatternKind::Text, PatternKind::Regex})
            for (const auto& text : {u"GREEN"_qs, u"9007199254740993"_qs, u"1969-12-31"_qs, u"BLUE"_qs}) {
                auto pattern = Pattern::make(kind, text).value();
                pattern.setDecoders({decoder, decoder, std::make_shared<serdes::Unread>()});
                bool found = false;
                QVERIFY(Matcher(pattern).search(encoded.batch(), [&found](const auto&) { found = true; }));
                QVERIFY2(found == (text != u"BLUE"), qPrintable(text));
            }
    }

    void aUnionsBranchCanBeAskedFor() {
        const auto schema = serdes::parseAvro(R"([
            {"type":"record","name":"shop.Placed","fields":[{"name":"id","type":"string"}]},
            {"type":"record","name":"shop.Cancelled","fields":[{"name":"id","type":"string"}]}])");
        const auto decoder = std::make_shared<serdes::Decoder>(serdes::Choice(), std::make_shared<OneSchema>(*schema));
        const EncodedMessages cancelled({{.value = framed(QByteArray::fromHex("020261")).toStdString()}}, 0);
        for (const auto& [kind, text, expected] :
             {std::tuple{PatternKind::Condition, uR"(value.@type == "shop.Cancelled" && value.id == "a")"_qs, 1},
              {PatternKind::Condition, uR"(value.@type endsWith "Placed")"_qs, 0},
              {PatternKind::Text, u"Cancelled"_qs, 1},
              {PatternKind::Text, u"Placed"_qs, 0}}) {
            auto pattern = Pattern::make(kind, text).value();
            pattern.setDecoders({decoder, decoder, std::make_shared<serdes::Unread>()});
            int found = 0;
            QVERIFY(Matcher(pattern).search(cancelled.batch(), [&found](const auto&) { ++found; }));
            QVERIFY2(found == expected, qPrintable(text));
        }
    }

    void duplicateAndEscapedNames() {
        const Message json{
            .offset = 0, .key = std::nullopt, .value = R"({"a":1,"b":{"c":1},"a":2,"b":{"c":2},"gr\u00f6\u00dfe":3})"};
        QVERIFY(ask("value.a == 1 && value.a == 2 && value.b.c == 2", json).matches);
        QVERIFY(!ask("value.a != 2", json).matches);
        QVERIFY(ask(R"(value["größe"] == 3)", json).matches);
    }

    void valuesWithoutFieldsAreCounted() {
        const EncodedMessages encoded({{.offset = 0, .key = std::nullopt, .value = "plain words"}}, 0);
        const auto decoder = std::make_shared<serdes::Decoder>();
        Evaluator evaluator(*Expression::parse(u"value.a == 1 or value.b == 2"_qs),
                            {decoder, decoder, std::make_shared<serdes::Unread>()});
        QVERIFY(!evaluator.matches(encoded.first(), 0));
        QCOMPARE(evaluator.aside().withoutFields, 1);
    }

    void protobufThatStartsLikeJson() {
        const Message message{.offset = 0, .key = std::nullopt, .value = "\n{" + std::string(123, 'x') + "\x12\x02ok"};
        QVERIFY(ask(R"(value["2"] == "ok")", message).matches);
    }

    void conditions_data() {
        QTest::addColumn<QByteArray>("message");
        QTest::addColumn<QByteArray>("condition");
        QTest::addColumn<bool>("matches");
        const auto add = [](const char* message, const char* condition, bool matches) {
            QTest::addRow("%s: %s", message, condition) << QByteArray(message) << QByteArray(condition) << matches;
        };
        const char* avro = "every type of Avro";
        add(avro, "value.long == 9007199254740993", true);
        add(avro, "value.long == 9007199254740992", false); // a double has no such number
        add(avro, "value.amount < -1000 and value.rate == 1.25", true);
        add(avro, "value.float == 0.5 && value.double == 0.1", true);
        add(avro, "value.at >= \"2026-11-26\" && value.at < \"2026-11-27\"", true);
        add(avro, "value.at > 1795701900000", true);
        add(avro, "at > '2026-11-26 14:00' && at < '2026-11-26 15:00' && at < 1795705200", true);
        add(avro, "amount < '-1000' && rate == '1.250' && long == '9007199254740993'", true);
        add(avro, "value.id startsWith \"12345678-\"", true);
        add(avro, "value.colour == \"GREEN\"", true);
        add(avro, "value.colour == 1", true);
        add(avro, "value.tags[0] == \"a\"", true);
        add(avro, "value.tags[*] contains \"ä\"", true);
        add(avro, "value.tags[2] == null", true);
        add(avro, "value.counts.x == -1", true);
        add(avro, "value.note == null", true);
        add(avro, "value.note", false);
        add(avro, "value.either.colour == \"RED\"", true);
        add(avro, "value.either contains \"RED\"", true);
        add(avro, "value.colour == value.either.colour", false);
        add(avro, "value.nothing == null", true);
        add("XML", "value.order.total[\"#text\"] > 600 && value.order.@id == 7 && value.order.@id == \"7\"", true);
        add("XML", R"(value.order.line[1] == "A-2" && value.order.city == "Zürich & more")", true);
        add("XML", R"(value.order.city[*] contains "rich")", true); // there might have been several
        add("XML", R"(value.order.line[*] == "A-3")", false);
        for (const char* json : {"JSON in utf-16", "JSON in utf-16-le", "JSON in utf-16-be", "JSON in cp1252",
                                 "JSON with a byte order mark"}) {
            add(json, R"(value.city == "Zürich" && value.total == 612)", true);
            add(json, "value.total > 612", false);
        }
        const char* connect = "Debezium in Connect's JSON";
        add(connect, "value.payload.before.price == 4.820", true);
        add(connect, "value.payload.before.price in [1, 4.82]", true);
        add(connect, "value.payload.after.price < value.payload.before.price", true);
        add(connect, R"(value.payload.before.price == "AeI=")", true); // as it is written
        add(connect, R"(value.payload.after.day == "2026-11-26")", true);
        add(connect, "value.payload.after.price == -123456789012345678.91", true);
        add(connect, "value.payload.after.price == -123456789012345678.92", false); // the same double
        add(connect, "value.payload.after.price < -123456789012345678", true);
        add(connect, "value.before.price == 4.820 and value.after.price < value.before.price", true);
        add(connect, R"(value.after.day == "2026-11-26")", true);
        add(connect, "value.before.price != 4.82", false);
        add(connect, "before.price == '4.82' && after.day > '2026-11-25 23:00'", true);
        add(connect, "after.day < '2026-01-01'", false);
        add(connect, "value.after == null", false);
        add(connect, R"(value.schema.type == "struct")", true);
        const char* proto = "every type of Protobuf";
        add(proto, "value.state == \"PAID\" && value.gift", true);
        add(proto, "value.customer.invited_by.name == \"bo\"", true);
        add(proto, "value.customer.invitedBy.name == \"bo\"", true);
        add(proto, "value.lines[*].count == 0", true);
        add(proto, "value.lines[1].sku == \"A-2\"", true);
        add(proto, "value.totals.eur == 1", true);
        add(proto, "value.extra.a[2]", true);
        add(proto, "value.detail.value.why == \"late\"", true);
        add(proto, "value.big > 18446744073709000000", true);
        add(proto, "value.big == 18446744073709551615", true);
        add(proto, "value.big == 18446744073709551614", false);
        add("MessagePack", "value.b.c == \"x\"", true);
        add("JSON Schema", "value.total == 42 && value.customer == \"anna\"", true);
        add("a schema of another registry", "value.a == null", true); // what is not known is missing, and counted
    }
    void conditions() {
        QFETCH(QByteArray, message);
        QFETCH(QByteArray, condition);
        QFETCH(bool, matches);
        QCOMPARE(ask(condition.constData(), messageOf(message.constData())).matches, matches);
    }

    void payloadIsOptionalOnlyInEnvelopes() {
        const auto matches = [this](const char* condition, const char* json) {
            return ask(condition, {.offset = 0, .key = json, .value = json}).matches;
        };
        for (const char* wrapped : {R"({"schema":null,"payload":{"id":7}})", R"({"payload":{"id":7},"schema":null})",
                                    "{\n  \"schema\": {\"type\": \"struct\"},\n  \"payload\": {\"id\": 7}\n}"})
            QVERIFY2(matches("value.id == 7 and key.id == 7 and value.payload.id == 7", wrapped), wrapped);
        QVERIFY(matches("value.payload.after.id == 7", R"({"after":{"id":7},"source":{},"op":"c"})"));
        QVERIFY(!matches("value.payload.after.id == 7", R"({"after":{"id":7}})"));
        QVERIFY(!matches("value.payload.id == 7", R"({"id":7,"source":{},"op":"c"})"));
        QVERIFY(!matches("value.id == 7", R"({"payload":{"id":7}})"));
        QVERIFY(matches("value.id == 1", R"({"schema":{},"payload":{"id":7},"id":1})"));
        // The payload is {"id":7,"to":"Prague"} in base64, so the bytes show neither the text nor the number.
        for (const char* condition : {"value.to == 'Prague'", "value.id > 6"})
            QVERIFY2(matches(condition, R"({"schema":{"id":1},"payload":"eyJpZCI6NywidG8iOiJQcmFndWUifQ=="})"),
                     condition);
    }

    void jsonBehindASchemasNumberIsJson() {
        const auto message = messageOf("JSON Schema");
        QVERIFY(ask("value.customer == \"anna\"", message, false).matches);
        QVERIFY(!ask("value.customer == \"bo\"", message, false).matches);
    }

    void whatCouldNotBeReadIsCounted() {
        const auto answer = ask("value.a == 1 or value.b == 2", messageOf("a schema that nobody has"));
        QVERIFY(!answer.matches);
        QCOMPARE(answer.unread, 1);
        QVERIFY2(answer.why.contains(QStringLiteral("99")), qPrintable(answer.why));
        QCOMPARE(ask("value.long > 1", messageOf("every type of Avro")).unread, 0);
        QCOMPARE(ask("value.long > 1", {.value = "plain text"}).unread,
                 0); // text has no fields, and everybody sees that
    }

    /// Spring's dead letters and Kafka's own serializers write numbers as bytes.
    void binaryNumbers() {
        using namespace std::string_literals;
        const Message message{
            .key = "\0\0\0\0\0\0\x12\x67"s,
            .value = "{}",
            .headers = {{"kafka_dlt-original-partition", "\0\0\0\3"s}, {"word", "abcd"}, {"text", "12"}}};
        QVERIFY(ask("headers[\"kafka_dlt-original-partition\"] == 3", message, false).matches);
        QVERIFY(ask("key == 4711", message, false).matches);
        QVERIFY(ask("key == '4711' && key > '999'", message).matches);
        QVERIFY(ask("headers.text == 12", message, false).matches);
        QVERIFY(!ask("headers.word > 0", message, false).matches);
    }
};

SAMSA_TEST(DecodedTest)
#include "decoded_test.moc"
