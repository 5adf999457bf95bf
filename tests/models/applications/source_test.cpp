// The text of Flink and Spark sources. tests/compatibility/ecosystem/applications runs such sources.
#include "models/applications/topic_source.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

#define VERIFY_HAS(text, part) QVERIFY2(QString(text).contains(part), qPrintable(text))

namespace {

/// Values and schemas are written with apostrophes for quotation marks.
applications::TopicShape shapeOfValues(QByteArrayList values, const masking::Masks& masks = {}) {
    QList<client::Record> records;
    for (auto& value : values)
        records.emplace_back().value = value.replace('\'', '"');
    return applications::shapeOf(u"orders"_s, records, serdes::Decoder(), {}, masks);
}

applications::TopicShape shapeOfAvro(QByteArray schema) {
    return applications::shapeOf(u"orders"_s, {}, serdes::Decoder(),
                                 {{7, serdes::parseAvro(schema.replace('\'', '"')).value()}}, {});
}

const client::ClientConfig kPlainConnection{u"a:1"_s, {}, {}};

} // namespace

class TopicSourceTest : public QObject {
    Q_OBJECT
private slots:
    void sampledJsonIsWidenedAndQuoted() {
        const auto shape = shapeOfValues({"{'n':1,'m':1,'a`b':null,'x\\n':1,'big':123456789012345678901}",
                                          "{'n':1.5,'m':'x','list':[{'k':true}],'kafka_key':1}"});
        const QString flink = applications::flinkSource(shape, kPlainConnection);
        for (const auto* part : {"`n` DOUBLE", "`m` STRING", "`a``b` STRING", "`big` STRING", "`_kafka_key` STRING",
                                 "`list` ARRAY<ROW<`k` BOOLEAN>>", "'properties.isolation.level' = 'read_committed'"})
            VERIFY_HAS(flink, QLatin1String(part));
        QVERIFY(!flink.contains(u"`x"));
        const QString spark = applications::sparkSource(shape, kPlainConnection);
        VERIFY_HAS(spark, u"`list`: ARRAY<STRUCT<`k`: BOOLEAN>>");
        VERIFY_HAS(spark, u"read_committed");
    }

    void namesWithinMaskedFieldsStayHidden() {
        const QByteArrayList values{"{'id':1,'contacts':{'ann@example.org':1}}"};
        for (const masking::Masks& masks : {masking::Masks{{{u"orders"_s, u"value.contacts"_s}}},
                                            masking::Masks{.problem = u"the rules are unknown"_s}}) {
            const auto shape = shapeOfValues(values, masks);
            QVERIFY(!applications::flinkSource(shape, kPlainConnection).contains(u"ann@"));
            QVERIFY(!applications::sparkSource(shape, kPlainConnection).contains(u"ann@"));
        }
    }

    void aDeadLetterHidesTheNamesThatItsOriginMasks() {
        client::Record letter;
        letter.value = R"({"id":1,"contacts":{"ann@example.org":1}})";
        letter.headers = {{"x-original-topic", "orders"}};
        const auto shape = applications::shapeOf(u"rejects"_s, {letter}, serdes::Decoder(), {},
                                                 masking::Masks{{{u"orders"_s, u"value.contacts"_s}}});
        const QString source = applications::flinkSource(shape, kPlainConnection);
        QVERIFY2(source.contains(u"contacts") && !source.contains(u"ann@"), qPrintable(source));
    }

    void envelopesAreOpened() {
        const auto debezium = shapeOfValues({"{'before':null,'after':{'id':1},'source':{'db':'x'},'op':'c'}"});
        VERIFY_HAS(applications::flinkSource(debezium, kPlainConnection), u"'value.format' = 'debezium-json'");
        VERIFY_HAS(applications::sparkSource(debezium, kPlainConnection), u"`before`: STRUCT<`id`: BIGINT>");
        const auto connect = shapeOfValues(
            {"{'schema':{'type':'struct','fields':[{'field':'id','type':'int32'}]},'payload':{'id':null}}"});
        VERIFY_HAS(applications::flinkSource(connect, kPlainConnection), u"`payload` ROW<`id` INT>");
        VERIFY_HAS(applications::flinkSource(shapeOfValues({"a line"}), kPlainConnection), u"`value` STRING");
        VERIFY_HAS(applications::flinkSource(shapeOfValues({"\xff\xfe\x01"}), kPlainConnection), u"`value` BYTES");
    }

    void avroKeepsWhatSqlCanExpress() {
        const auto shape =
            shapeOfAvro("{'type':'record','name':'Order','doc':'internal','fields':["
                        "{'name':'status','type':{'type':'enum','name':'Status','symbols':['PAID']}},"
                        "{'name':'at','type':{'type':'long','logicalType':'timestamp-micros'}},"
                        "{'name':'parent','type':['null','Order']},{'name':'either','type':['int','string']}]}");
        const QString flink = applications::flinkSource(shape, kPlainConnection);
        VERIFY_HAS(flink, u"`at` BIGINT COMMENT 'timestamp-micros'");
        VERIFY_HAS(flink, u"'value.avro-confluent.schema'");
        VERIFY_HAS(shape.notes.join(u' '), u"parent, either");
        QVERIFY(serdes::parseAvro(shape.writerSchemas.value(7).toUtf8()));
        QVERIFY(shape.writerSchemas.value(7).contains(u"either") &&
                !shape.writerSchemas.value(7).contains(u"internal"));
        VERIFY_HAS(applications::sparkSource(shape, kPlainConnection), u"substring(value, 6)");
    }

    void noSecretIsWritten_data() {
        QTest::addColumn<QString>("settings");
        QTest::addColumn<QString>("expected");
        QTest::newRow("SCRAM") << u"sasl.mechanisms=SCRAM-SHA-512 sasl.username=o'x sasl.password=horse"_s
                               << u"username=\"o''x\" password=\"${KAFKA_PASSWORD}\";'"_s;
        QTest::newRow("OAuth") << u"sasl.mechanisms=OAUTHBEARER sasl.oauthbearer.client.secret=horse "
                                  "sasl.oauthbearer.token.endpoint.url=https://me:horse@id/t?k=horse"_s
                               << u"${KAFKA_CLIENT_SECRET}"_s;
        QTest::newRow("key store") << u"ssl.keystore.location=/k.p12 ssl.keystore.password=horse"_s
                                   << u"${KAFKA_KEYSTORE_PASSWORD}"_s;
        QTest::newRow("key") << u"ssl.certificate.pem=x ssl.key.pem=horse ssl.key.password=horse ssl.ca.pem=horse"_s
                             << u"${KAFKA_KEYSTORE_FILE}"_s;
        QTest::newRow("registry") << u"schema.registry.url=https://me:horse@r basic.auth.user.info=me:horse"_s
                                  << u"${SCHEMA_REGISTRY_USER_INFO}"_s;
    }
    void noSecretIsWritten() {
        QFETCH(QString, settings);
        QFETCH(QString, expected);
        client::ClientConfig config{u"a:1"_s, {{u"security.protocol"_s, u"sasl_ssl"_s}}, {}};
        for (const auto& setting : settings.split(u' '))
            config.set(setting.section(u'=', 0, 0), setting.section(u'=', 1));
        const auto shape = shapeOfAvro("{'type':'record','name':'R','fields':[{'name':'n','type':'int'}]}");
        const QString flink = applications::flinkSource(shape, config);
        VERIFY_HAS(flink, expected);
        QVERIFY(!flink.contains(u"horse") && !applications::sparkSource(shape, config).contains(u"horse"));
    }

    void textCannotLeaveAComment() {
        QCOMPARE(applications::commentLines(u"--"_s, {u"a\nDROP TABLE b;"_s}), u"-- a DROP TABLE b,\n"_s);
    }
};

SAMSA_TEST(TopicSourceTest)
#include "source_test.moc"
