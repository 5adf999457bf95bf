// Values that are made from a schema alone are valid, believable and bounded, and what is decoded can be sent again.
#include "models/compose/message_template.h"
#include "tests/models/compose/offline_destination.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

using namespace models;
using namespace models::compose;
using namespace tests;
using namespace Qt::StringLiterals;

class GenerateTest : public QObject {
    Q_OBJECT

    static serdes::SchemaPointer protobufOrder() {
        return serdes::parseProtobuf(
                   {u"order.proto"_s,
                    quotesOf(
                        "syntax='proto3'; package shop; import 'money.proto'; import 'google/protobuf/timestamp.proto';"
                        "import 'google/protobuf/duration.proto'; import 'google/protobuf/wrappers.proto';"
                        "import 'google/protobuf/any.proto'; import 'google/protobuf/struct.proto';"
                        "message Other { int32 n=1; } message Order { enum State { STATE_UNSPECIFIED=0; NEW=1; DONE=2; "
                        "}"
                        "message Line { string sku=1; uint32 quantity=2; repeated Line parts=3; } string order_id=1;"
                        "State state=2; repeated Line lines=3; Money total=4; google.protobuf.Timestamp at=5;"
                        "google.protobuf.Duration ttl=6; google.protobuf.StringValue note=7; google.protobuf.Any "
                        "extra=8;"
                        "google.protobuf.Struct meta=9; map<int32,string> names=10; map<bool,Line> flags=11;"
                        "oneof payment { string iban=12; fixed64 card=13; } optional bytes blob=14; repeated sint64 "
                        "ns=15;"
                        "float ratio=16; Order parent=17; }")},
                   {{u"money.proto"_s, quotesOf("syntax='proto2'; package shop; message Money { required string "
                                                "currency=1; optional int64 cents=2; }")}})
            .value();
    }

    static QByteArray randomAvroType(QRandomGenerator& random, int depth, int& names) {
        static const QByteArrayList plain =
            QByteArray(
                "'boolean'|'int'|'long'|'float'|'double'|'bytes'|'string'|{'type':'int','logicalType':'date'}|"
                "{'type':'long','logicalType':'time-micros'}|{'type':'long','logicalType':'local-timestamp-nanos'}|"
                "{'type':'string','logicalType':'uuid'}|{'type':'bytes','logicalType':'big-decimal'}|"
                "{'type':'bytes','logicalType':'decimal','precision':4,'scale':4}|"
                "{'type':'bytes','logicalType':'decimal','precision':38,'scale':18}|"
                "{'type':'fixed','name':'#','size':2,'logicalType':'decimal','precision':3,'scale':1}|"
                "{'type':'fixed','name':'#','size':12,'logicalType':'duration'}|{'type':'fixed','name':'#','size':3}|"
                "{'type':'enum','name':'#','symbols':['A','B']}|['null','Root']|{'type':'array','items':'Root'}")
                .split('|');
        const auto inner = [&] { return randomAvroType(random, depth + 1, names); };
        const auto record = [&] {
            const QByteArray name = depth == 0 ? "Root" : 'N' + QByteArray::number(++names);
            QByteArrayList fields;
            for (const char* field : {"id", "email", "price", "createdAt", "birthDate", "latitude", "x"})
                if (random.bounded(2) == 0)
                    fields.append("{'name':'" + QByteArray(field) + "','type':" + inner() + '}');
            return QByteArray("{'type':'record','name':'" + name + "','fields':[" + fields.join(',') + "]}");
        };
        switch (depth == 0 ? 0 : depth > 2 ? 4 : random.bounded(10)) {
        case 0:
            return record();
        case 1:
            return "{'type':'array','items':" + inner() + '}';
        case 2:
            return "{'type':'map','values':" + inner() + '}';
        case 3:
            return "['null','string'," + record() + ',' + record() + ']';
        default:
            return QByteArray(plain[random.bounded(plain.size())]).replace('#', 'N' + QByteArray::number(++names));
        }
    }

    /// Generates, encodes, decodes, encodes again and compares, for {{any}} and for the sample.
    static void checkRoundTrips(const serdes::SchemaPointer& schema, int count,
                                const serdes::EncoderOptions& options = {.ids = {7}}) {
        const Destination destination = destinationWith(schema, options);
        for (const QString& text : {u"{{any}}"_s, sampleText(destination.value)}) {
            const Draft draft{.value = {PartFormat::Schema, text}, .count = count};
            const auto problems = checkDraft(draft, destination);
            QVERIFY2(problems.isEmpty(), qPrintable(problems.value(0).sentence() + text));
            const auto rows = previewDraft(draft, destination, count).rows;
            QCOMPARE(rows.size(), count);
            for (const auto& row : rows) {
                QVERIFY2(row.record, qPrintable(row.problem));
                QVERIFY(row.record->value->size() < 50'000);
                const QString json = QString::fromUtf8(decodedValue(schema, *row.record));
                const auto again =
                    previewDraft({.value = {PartFormat::Schema, escapePlaceholders(json)}}, destination, 1)
                        .rows.value(0);
                QVERIFY2(again.record, qPrintable(again.problem + json));
                QCOMPARE(again.record->value, row.record->value);
            }
        }
    }

private slots:
    void randomAvroSchemas() {
        for (quint32 seed = 1; seed <= 60 && !QTest::currentTestFailed(); ++seed) {
            QRandomGenerator random(seed);
            int names = 0;
            checkRoundTrips(serdes::parseAvro(quotesOf(randomAvroType(random, 0, names))).value(), 5);
        }
    }

    void avroSchemasThatAreNoRecords() {
        for (const char* text :
             {"'string'", "'long'", "'bytes'", "['null','int']", "{'type':'array','items':'double'}"})
            checkRoundTrips(serdes::parseAvro(quotesOf(text)).value(), 5);
    }

    void everyFramingIsReadBack() {
        for (const auto placement : serdes::kIdPlacements) {
            if (placement == serdes::IdPlacement::None)
                continue;
            const serdes::SchemaIds ids{7, QByteArray(16, 'g'), 9};
            checkRoundTrips(avroOrder(), 3, {ids, placement});
            checkRoundTrips(protobufOrder(), 5, {ids, placement, u"Order"_s});
            checkRoundTrips(protobufOrder(), 2, {ids, placement, u"shop.Order.Line"_s});
        }
        QVERIFY(!serdes::Encoder::make(avroOrder(), {{7}, serdes::IdPlacement::GuidHeader}));
        QVERIFY(!serdes::Encoder::make(protobufOrder(), {.message = u"Nothing"_s}));
    }

    void protobufNamesItsTypeAndKeepsRequiredFields() {
        const auto bytesOf = [](const QString& message, const char* json) {
            const auto row =
                previewDraft(draftWith(json), destinationWith(protobufOrder(), {{7}, {}, message}), 1).rows.at(0);
            return row.record ? row.record->value->toHex() : row.problem.toUtf8();
        };
        QCOMPARE(bytesOf({}, "{'n':1}"), "0000000007000801");
        QCOMPARE(bytesOf(u"Line"_s, "{'quantity':1}"), "00000000070402001001");
        QVERIFY(bytesOf(u"Order"_s, "{'total':{'cents':1}}").startsWith("total.currency is missing"));
    }

    void jsonSchemaConstraintsAreMet_data() {
        QTest::addColumn<QByteArray>("property");
        for (const char* text :
             {"{'type':'integer','minimum':5000,'exclusiveMaximum':5003}",
              "{'type':'integer','maximum':-7,'multipleOf':7}",
              "{'type':'number','exclusiveMinimum':0,'maximum':0.001}",
              "{'type':'number','multipleOf':0.25,'minimum':1}",
              "{'type':'string','minLength':20,'maxLength':21}",
              "{'type':'string','maxLength':2}",
              "{'type':'string','pattern':'^[A-Z]{2}\\\\d{2,4}(-x)?$'}",
              "{'type':'string','format':'email'}",
              "{'type':'string','format':'date-time'}",
              "{'type':'string','format':'time'}",
              "{'type':'string','format':'ipv6'}",
              "{'type':['null','boolean']}",
              "{'enum':[1,'two',null]}",
              "{'const':{'a':[1]}}",
              "{'$ref':'#'}",
              "{'$ref':'address.json'}",
              "{'type':'array','items':{'enum':['a','b','c']},'minItems':3,'uniqueItems':true}",
              "{'type':'array','items':[{'type':'integer'},{'type':'string'}],'additionalItems':false}",
              "{'type':'object','additionalProperties':{'type':'integer'},'minProperties':2}",
              "{'allOf':[{'$ref':'address.json'},{'properties':{'n':{'type':'integer'}},'required':['n']}]}",
              ("{'oneOf':[{'properties':{'k':{'const':'a'}},'required':['k']},"
               "{'properties':{'k':{'const':'b'}},'required':['k']}]}")})
            QTest::newRow(text) << QByteArray(text);
    }
    void jsonSchemaConstraintsAreMet() {
        QFETCH(QByteArray, property);
        checkRoundTrips(
            serdes::jsonSchema(
                quotesOf("{'type':'object','additionalProperties':false,'properties':{'p':" + property + "}}"),
                {{u"address.json"_s,
                  quotesOf("{'type':'object','properties':{'zip':{'$ref':'#/definitions/z'}},"
                           "'required':['zip'],'definitions':{'z':{'type':'string','pattern':'^[0-9]{5}$'}}}")}}),
            10);
    }

    void aSchemaWithoutAnyValueIsReported() {
        const auto endless = serdes::parseAvro(
            quotesOf("{'type':'record','name':'A','fields':[{'name':'a','type':'A'},{'name':'b','type':'A'}]}"));
        for (const auto& schema : {serdes::SchemaPointer(endless.value()),
                                   serdes::SchemaPointer(serdes::jsonSchema(quotesOf("{'not':{}}")))}) {
            const Destination destination = destinationWith(schema);
            QVERIFY(!checkDraft(draftWith("{{any}}"), destination).at(0).isWarning);
            QVERIFY(sampleText(destination.value).size() < 1000);
        }
    }

    void namesGuideTheValues() {
        const auto schema = avroOrder();
        const Destination destination = destinationWith(schema);
        Draft draft = draftWith("{{any}}");
        draft.count = 60;
        chooseKey(draft, destination, {});
        QSet<QByteArray> keys;
        int customers = 0;
        for (const auto& row : previewDraft(draft, destination, 60).rows) {
            const auto order = QJsonDocument::fromJson(decodedValue(schema, row.record.value())).object();
            QCOMPARE(row.record->key.value(), order[u"orderId"].toString().toUtf8());
            keys.insert(*row.record->key);
            QVERIFY(order[u"total"].toDouble() >= 5 && order[u"total"].toDouble() <= 900);
            QVERIFY(order[u"placedAt"].toString() > u"2025-10-26" && order[u"placedAt"].toString() < u"2025-11-26");
            QVERIFY(order[u"items"][0][u"quantity"].toInt() >= 1 && order[u"items"][0][u"quantity"].toInt() <= 5);
            if (const auto customer = order[u"customer"].toObject(); !customer.isEmpty()) {
                QVERIFY(customer[u"email"].toString().endsWith(u"@example.com") && customer[u"age"].toInt() >= 18);
                ++customers;
            }
        }
        QCOMPARE(keys.size(), 60);
        QVERIFY(customers > 30 && customers < 60);
    }

    void aSchemaCannotAskForGigabytes() {
        for (const char* schema :
             {"{'type':'array','minItems':1000000000,'items':{'type':'string','minLength':1000000000}}",
              "{'type':'array','minItems':10000,'items':{'type':'string','minLength':1000000}}"}) {
            const Destination destination = destinationWith(serdes::jsonSchema(quotesOf(schema)));
            QVERIFY(!checkDraft(draftWith("{{any}}"), destination).at(0).isWarning);
            QVERIFY(sampleText(destination.value).size() < 16 << 20);
        }
    }

    void aDraftCannotAskForGigabytes() {
        const QByteArray tenMegabytes = "{{hex 10000000}}";
        QVERIFY(models::compose::MessageTemplate::parse(tenMegabytes.repeated(10), {}));
        QVERIFY(!models::compose::MessageTemplate::parse(tenMegabytes.repeated(11), {}));
    }
};

SAMSA_TEST(GenerateTest)
#include "generate_test.moc"
