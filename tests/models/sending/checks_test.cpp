// What a plan says when messages do not fit the target's schemas or partitioner, and when it cannot tell.
#include "models/sending/checks.h"

#include "models/client/partitioner.h"
#include "tests/support/http_server.h"
#include "tests/support/test_registry.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace models;
using namespace models::sending;
using namespace Qt::StringLiterals;

namespace {

QString avroRecord(const char* name, const char* secondField) {
    return uR"({"type":"record","name":"%1","fields":[{"name":"id","type":"string"},{"name":"%2","type":"long"}]})"_s
        .arg(QLatin1String(name), QLatin1String(secondField));
}
const QString kPaymentSchema = avroRecord("Payment", "cents");
const QString kRefundSchema = avroRecord("Refund", "days");
const QByteArray kPaymentBody("\6A-1\xc4\x13");
const QByteArray kPaymentWithId1 = QByteArray("\0\0\0\0\1", 5) + kPaymentBody;

/// A registry with schemas by ID. `subjectId` is the only version of payments-value; 0 = there is no such subject.
class FixedRegistry {
public:
    FixedRegistry(const QMap<int, QString>& schemas, int subjectId)
        : m_server([schemas, subjectId](const std::string& request) {
            const QString path = QString::fromStdString(request).section(u' ', 1, 1).section(u'?', 0, 0);
            if (subjectId > 0 && path == u"/subjects/payments-value/versions")
                return tests::HttpServer::reply(200, "[1]");
            const int id = path.startsWith(u"/schemas/ids/")               ? path.section(u'/', 3).toInt()
                           : path.startsWith(u"/subjects/payments-value/") ? subjectId
                                                                           : 0;
            if (!schemas.contains(id))
                return tests::HttpServer::reply(404, R"({"error_code":40403,"message":"not found"})");
            const QJsonObject found{{u"id"_s, id}, {u"version"_s, 1}, {u"schema"_s, schemas.value(id)}};
            return tests::HttpServer::reply(200, QJsonDocument(found).toJson().toStdString());
        }) {}

    [[nodiscard]] client::ClientConfig config() const {
        return {{}, {{u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(m_server.port())}}, {}};
    }

private:
    tests::HttpServer m_server;
};

Transfer transferOf(const QByteArray& value, Transfer::Origin origin, const client::ClientConfig& target,
                    const QList<client::Header>& headers = {}) {
    Transfer transfer{.config = target, .target = {.topic = u"payments"_s, .partitionCount = 6}, .origin = origin};
    transfer.source.topic = u"payments"_s;
    client::Record record;
    record.key = "A-1";
    record.value = value;
    record.headers = headers;
    transfer.messages.add(record);
    return transfer;
}

QString textsOf(const QList<Finding>& findings, Finding::Level level = Finding::Level::Warning) {
    QStringList texts;
    for (const auto& finding : findings)
        if (finding.level == level)
            texts << finding.text;
    return texts.join(u'\n');
}

KeySample keysPlacedBy(client::Partitioner partitioner) {
    KeySample sample{6};
    for (int i = 0; i < 40; ++i) {
        const QByteArray key = "user-" + QByteArray::number(i);
        sample.keys.insert({key, client::partitionOfKey(partitioner, key, 6)});
    }
    return sample;
}

QList<Finding> schemasBeside(Transfer transfer, const MessageSummary& newest) {
    transfer.target.newest.messages = newest;
    return checkSchemas(transfer);
}

QList<Finding> partitionerBeside(Transfer transfer, const KeySample& keys) {
    transfer.target.newest.keys = keys;
    return checkPartitioner(transfer);
}

} // namespace

class ConsumerCheckTest : public QObject {
    Q_OBJECT
private slots:
    void anIdIsComparedBetweenRegistries_data() {
        QTest::addColumn<QString>("targetSchema");
        QTest::addColumn<QString>("warning");
        QTest::newRow("the same") << kPaymentSchema << QString();
        QTest::newRow("another record") << kRefundSchema << u"Payment in the source's registry, but Refund"_s;
        QTest::newRow("another version") << avroRecord("Payment", "euros") << u"different definition"_s;
        QTest::newRow("none") << QString() << u"Schema ID 1 was not found"_s;
    }
    void anIdIsComparedBetweenRegistries() {
        QFETCH(QString, targetSchema);
        QFETCH(QString, warning);
        const FixedRegistry source({{1, kPaymentSchema}}, 1);
        const FixedRegistry target({{targetSchema.isEmpty() ? 2 : 1, targetSchema}}, 0);
        const QList<client::Header> idHeader{{"__value_schema_id", kPaymentWithId1.left(5)}};
        for (auto transfer : {transferOf(kPaymentWithId1, Transfer::Origin::OtherCluster, target.config()),
                              transferOf(kPaymentBody, Transfer::Origin::OtherCluster, target.config(), idHeader)}) {
            transfer.source.config = source.config();
            const QString said = textsOf(checkSchemas(transfer));
            QVERIFY2(warning.isEmpty() ? said.isEmpty() : said.contains(warning), qPrintable(said));
        }
    }

    void anIdInAFileIsComparedWithTheSubject() {
        const auto check = [](const FixedRegistry& target) {
            return checkSchemas(transferOf(kPaymentWithId1, Transfer::Origin::File, target.config()));
        };
        QVERIFY(textsOf(check({{{1, kRefundSchema}, {2, kPaymentSchema}}, 2}))
                    .contains(u"Refund in the target's registry, which is not a version of the subject"));
        QVERIFY(textsOf(check({{{1, uR"("boolean")"_s}}, 0})).contains(u"does not fit"));
        const auto fitting = check({{{1, kPaymentSchema}}, 1});
        QCOMPARE(textsOf(fitting), QString());
        QVERIFY(textsOf(fitting, Finding::Level::Note).contains(u"could not compare"));
    }

    void plainValuesAreNoticedInATopicWithASchema() {
        const FixedRegistry with({{1, kPaymentSchema}}, 1), without({}, 0);
        const auto json = [](const client::ClientConfig& target) {
            return transferOf("{}", Transfer::Origin::Form, target);
        };
        constexpr auto harm = Finding::Level::Harm;
        QVERIFY(textsOf(checkSchemas(json(with.config())), harm).contains(u"Avro, subject payments-value"));
        QVERIFY(textsOf(schemasBeside(json(with.config()), json({}).messages), harm).isEmpty());
        QVERIFY(checkSchemas(json(without.config())).isEmpty());
        const auto framed = transferOf(kPaymentWithId1, Transfer::Origin::Form, {}).messages;
        QVERIFY(textsOf(schemasBeside(json({}), framed), harm).contains(u"were written with a schema"));
        QVERIFY(schemasBeside(json({}), json({}).messages).isEmpty());
    }

    void aNumberIsNotTakenForASchemaId() {
        const FixedRegistry target({}, 0);
        const QByteArray timestamp = QByteArray::fromHex("0000018bcfe56800");
        QCOMPARE(textsOf(checkSchemas(transferOf(timestamp, Transfer::Origin::File, target.config()))), QString());
    }

    void aCheckThatCannotBeMadeIsNamed() {
        const tests::HttpServer locked([](const std::string&) { return tests::HttpServer::reply(401, "{}"); });
        const client::ClientConfig refusing{{}, {{u"schema.registry.url"_s, QString::fromStdString(locked.url())}}, {}};
        for (const auto& target : {client::ClientConfig(), refusing}) {
            const auto ids = transferOf(kPaymentWithId1, Transfer::Origin::OtherCluster, target);
            QVERIFY(textsOf(checkSchemas(ids)).contains(u"could not check what"));
            const auto plain = transferOf("{}", Transfer::Origin::Form, target);
            QVERIFY(textsOf(checkSchemas(plain), Finding::Level::Note)
                        .contains(u"could not check whether payments has a schema"));
        }
        auto blind = transferOf("{}", Transfer::Origin::File, {});
        blind.target.newest.error = Error{ErrorCode::NotAuthorized, {}, u"not authorized"_s};
        QVERIFY(textsOf(checkPartitioner(blind)).contains(u"could not check which partitioner"));
        blind.partitioner.isGiven = true;
        const auto unreadable = checkPartitioner(blind);
        QVERIFY(textsOf(unreadable, Finding::Level::Detail).contains(u"could not check which partitioner"));
    }

    void theHashesAreThoseOfOtherClients() {
        using client::Partitioner;
        QCOMPARE(client::partitionOfKey(Partitioner::Murmur2, "abc", 1000), 479'470'107 % 1000);
        QCOMPARE(client::partitionOfKey(Partitioner::Crc32, "abc", 1000), 0x352441c2 % 1000);
        QCOMPARE(client::partitionOfKey(Partitioner::Fnv1a, "abc", 1000), 0x1a47e90b % 1000);
        // KafkaJS 2.2.4 has computed these.
        const auto legacy = [](const QByteArray& key) {
            return client::partitionOfKey(Partitioner::KafkaJs, key, 0x7fffffff);
        };
        QCOMPARE(legacy(""), 275'646'684);
        QCOMPARE(legacy("abc"), 1'545'667'907);
        QCOMPARE(legacy("order-42"), 170'117'445);
        QCOMPARE(legacy("käse-über-9"), 931'175'681);
        QVERIFY(detectPartitioner(keysPlacedBy(Partitioner::KafkaJs)).partitioner == Partitioner::KafkaJs);
    }

    void anotherPartitionerIsNamed() {
        using client::Partitioner;
        auto transfer = transferOf("{}", Transfer::Origin::SameCluster, {});
        QVERIFY(partitionerBeside(transfer, keysPlacedBy(Partitioner::Murmur2)).isEmpty());
        QVERIFY(textsOf(partitionerBeside(transfer, keysPlacedBy(Partitioner::Crc32))).contains(u"=consistent_random"));
        QVERIFY(textsOf(partitionerBeside(transfer, keysPlacedBy(Partitioner::Fnv1a))).contains(u"=fnv1a_random"));
        auto grown = keysPlacedBy(Partitioner::Murmur2);
        grown.partitionCount = transfer.target.partitionCount = 7;
        QVERIFY(textsOf(partitionerBeside(transfer, grown)).contains(u"partitions were added"));

        transfer.target.partitionCount = 6;
        transfer.source.keys = keysPlacedBy(Partitioner::Crc32);
        QVERIFY(textsOf(partitionerBeside(transfer, KeySample{6})).contains(u"--keep-partitions"));
        QVERIFY(partitionerBeside(transfer, keysPlacedBy(Partitioner::Murmur2)).isEmpty()); // the target's keys decide
        transfer.config.set(u"partitioner"_s, u"consistent"_s);
        transfer.partitioner = choosePartitioner({}, transfer.config, keysPlacedBy(Partitioner::Fnv1a));
        QVERIFY(partitionerBeside(transfer, keysPlacedBy(Partitioner::Crc32)).isEmpty());
    }
};

SAMSA_TEST(ConsumerCheckTest)
#include "checks_test.moc"
