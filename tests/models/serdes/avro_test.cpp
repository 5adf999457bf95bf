// Avro's unions, Connect's logical types, the single-object encoding and compressed containers.
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::serdes;
using namespace tests;

class AvroTest : public QObject {
    Q_OBJECT
private slots:
    void aUnionOfRecordsNamesItsBranch() {
        const SchemaPointer schema = *parseAvro(R"({"type":"record","name":"Envelope","namespace":"shop","fields":[
            {"name":"event","type":["null",{"type":"record","name":"Placed","fields":[{"name":"id","type":"string"}]},
                {"type":"record","name":"Cancelled","fields":[{"name":"id","type":"string"}]}]},
            {"name":"only","type":["null","Placed"]}]})");
        const auto was = openWith(schema, framed(QByteArray::fromHex("040261020262")));
        QCOMPARE(fieldsOf(was), R"({"event":{"@type":"shop.Cancelled","id":"a"},"only":{"id":"b"}})");
        QCOMPARE(payloadAfterEdit(was, R"({"event":{"@type":"shop.Cancelled","id":"c"}})"), "04026300");
        QCOMPARE(payloadAfterEdit(was, R"({"event":{"@type":"shop.Placed","id":"a"}})"), "02026100");
        QCOMPARE(payloadAfterEdit(was, R"({"event":{"@type":"Placed","id":"a"}})"), "02026100");
        QCOMPARE(payloadAfterEdit(was, R"({"event":{"@type":"Sent","id":"a"}})"),
                 R"(event.@type must be one of shop.Placed, shop.Cancelled, not "Sent".)");
        // Without the name the branch stays, and Avro's own JSON still selects one.
        QCOMPARE(payloadAfterEdit(was, R"({"event":{"id":"c"}})"), "04026300");
        QCOMPARE(payloadAfterEdit(was, R"({"event":{"shop.Placed":{"id":"c"}}})"), "02026300");
    }

    void connectTypes() {
        const SchemaPointer schema = *parseAvro(R"({"type":"record","name":"Row","fields":[
            {"name":"amount","type":["null",{"type":"record","name":"VariableScaleDecimal",
                "namespace":"io.debezium.data","fields":[{"name":"scale","type":"int"},{"name":"value","type":"bytes"}]}]},
            {"name":"day","type":{"type":"int","connect.name":"org.apache.kafka.connect.data.Date"}},
            {"name":"fee","type":{"type":"bytes","connect.name":"org.apache.kafka.connect.data.Decimal",
                "connect.parameters":{"scale":"1"}}}]})");
        const auto was = openWith(schema, framed(QByteArray::fromHex("02040601e24002020f")));
        QCOMPARE(fieldsOf(was), R"({"amount":1234.56,"day":"1970-01-02","fee":1.5})");
        QCOMPARE(payloadAfterEdit(was, R"({"amount":0.125,"day":"1970-01-03","fee":1.6})"), "0206027d040210");
        QCOMPARE(payloadAfterEdit(was, R"({"amount":{"scale":1,"value":"AQ=="},"day":1,"fee":1.5})"), "0202020102020f");
    }

    /// fastavro computed the fingerprint.
    void singleObjectEncoding() {
        const SchemaPointer schema =
            *parseAvro(R"({"type":"record","name":"Order","namespace":"shop","doc":"x","fields":[
            {"name":"id","type":{"type":"long","logicalType":"timestamp-millis"}},
            {"name":"state","type":{"type":"enum","name":"State","symbols":["NEW","PAID"]}},
            {"name":"tags","type":{"type":"map","values":{"type":"array","items":{"type":"fixed","name":"Tag","size":2}}}},
            {"name":"next","type":["null","Order"],"default":null}]})");
        const auto read = [&schema](const char* hex) {
            const auto bytes = QByteArray::fromHex(hex).toStdString();
            std::string json;
            JsonWriter writer(json);
            return schema->walk({.bytes = bytes}, writer) ? std::string("fault") : json;
        };
        QCOMPARE(read("c30169060d24d91d57e202020000"),
                 R"({"id":"1970-01-01T00:00:00.001Z","state":"PAID","tags":{},"next":null})");
        QCOMPARE(read("c30169060d24d91d57e302020000"), "fault");
    }

    /// fastavro wrote these.
    void compressedContainers() {
        const auto snappy = QByteArray::fromBase64("T2JqAQQUYXZyby5jb2RlYwxzbmFwcHkWYXZyby5zY2hlbWEQInN0cmluZyIAMDEyMzQ"
                                                   "1Njc4OWFiY2RlZgQgFQwkYWJjOgMABAJ4GdkthDAxMjM0NTY3ODlhYmNkZWY=");
        const auto zstandard =
            QByteArray::fromBase64("T2JqAQQUYXZyby5jb2RlYxJ6c3RhbmRhcmQWYXZyby5zY2hlbWEQInN0cmluZyIAMDEyMzQ1Njc4OWFiY2R"
                                   "lZgQqKLUv/SAVZQAAMCRhYmMCeAEAdo4IMDEyMzQ1Njc4OWFiY2RlZg==");
        const auto read = [](const QByteArray& bytes) {
            std::string json;
            Decoder().write({bytes.toStdString()}, json, false);
            return json;
        };
        QCOMPARE(read(snappy), R"(["abcabcabcabcabcabc","x"])");
        QCOMPARE(read(zstandard), R"(["abcabcabcabcabcabc","x"])");
        QCOMPARE(read(QByteArray(snappy).replace("$abc", "$abd")), ""); // the checksum no longer fits
    }

    void aContainerLimitsTheValuesOfAllBlocksTogether() {
        const QByteArray sync(16, 'S');
        const QByteArray head = QByteArray("Obj\1\2\26avro.schema\14\"null\"") + '\0' + sync;
        const auto read = [&](const char* blockHex, int blocks) {
            std::string json;
            const QByteArray bytes = head + QByteArray(QByteArray::fromHex(blockHex) + sync).repeated(blocks);
            Decoder().write({bytes.toStdString()}, json, false);
            return json;
        };
        QCOMPARE(read("0200", 2), "[null,null]");
        QVERIFY(!read("c09a0c00", 10).starts_with("[null")); // 100,000 values in each block
    }

    void aNamespaceHasALimit() {
        const QByteArray schema = R"({"type":"fixed","name":"F","size":1,"namespace":"%"})";
        QVERIFY(parseAvro(QByteArray(schema).replace('%', QByteArray(999, 'n'))));
        QVERIFY(!parseAvro(QByteArray(schema).replace('%', QByteArray(1000, 'n'))));
    }

    void aContainerCannotRepeatALongNameWithoutEnd() {
        const QByteArray sync(16, 'S');
        const QByteArray schema = QByteArray(R"({"type":"record","name":"R","fields":[{"type":"null","name":"%"}]})")
                                      .replace('%', QByteArray(8000, 'n'));
        const auto read = [&](const char* blockHex) {
            std::string json;
            const QByteArray bytes = "Obj\1\2\26avro.schema\x80\x80\1" + schema.leftJustified(8192) + '\0' + sync +
                                     QByteArray::fromHex(blockHex) + sync;
            Decoder().write({bytes.toStdString()}, json, false);
            return json;
        };
        QVERIFY(read("0200").starts_with("[{"));
        QVERIFY(!read("a09c0100").starts_with("[{")); // 10,000 records
    }
};

SAMSA_TEST(AvroTest)
#include "avro_test.moc"
