// The records of MirrorMaker, tiered storage and Kafka Streams. MirrorMaker 4.3.1 wrote the bytes of its records here.
#include "models/search/pattern.h"
#include "models/serdes/schema.h"
#include "tests/models/search/message.h"
#include "tests/models/serdes/one_schema.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using serdes::Format;

namespace {

std::string unhex(const char* digits) {
    return QByteArray::fromHex(digits).toStdString();
}

const std::string kHeartbeatKey = unhex("000477657374000465617374"), kHeartbeat = unhex("0000000001a2b49a42e2");
const std::string kCheckpointKey = unhex("000762696c6c696e67000b656173742e6f726465727300000000");
const std::string kCheckpoint = unhex("000000000000000001c200000000000001950000");
const std::string kSyncKey = unhex("00066f726465727300000000"), kSync = unhex("000000000000019c0000000000000194");
const std::string kStart = unhex("0000018bcfe56800"), kEnd = unhex("0000018bcfe65260"); // 22:13:20 and 22:14:20

std::shared_ptr<serdes::SchemaSource> avroStrings() {
    return std::make_shared<tests::OneSchema>(serdes::parseAvro("\"string\"").value());
}

/// With apostrophes for quotes.
QString decoded(const QString& topic, const serdes::Part& part, Format format = Format::Automatic) {
    std::string json;
    const serdes::Decoder decoder({format, {}, {}}, avroStrings(), topic);
    const auto reading = decoder.write(part, json, false, serdes::SchemaSource::Wait::Yes);
    return reading.hasTree ? QString::fromStdString(json).replace(u'"', u'\'').remove(u' ') : reading.name();
}

bool matches(const QString& topic, const QString& condition, const std::string& key, const std::string& value) {
    const auto decoder = std::make_shared<serdes::Decoder>(serdes::Choice(), avroStrings(), topic);
    const tests::EncodedMessages encoded({{.key = key, .value = value}}, 0);
    search::Evaluator evaluator(*search::Expression::parse(QString(condition).replace(u'\'', u'"')),
                                {decoder, decoder, std::make_shared<serdes::Unread>()});
    return evaluator.matches(encoded.first(), 0);
}

} // namespace

class MirrorDecodingTest : public QObject {
    Q_OBJECT
private slots:
    void mirrorMakersRecordsAreReadWithAnySeparator() {
        for (const auto& topic : {u"heartbeats"_s, u"east.heartbeats"_s, u"a.b.heartbeats"_s, u"east__heartbeats"_s}) {
            QCOMPARE(decoded(topic, {kHeartbeatKey, true}),
                     u"{'sourceClusterAlias':'west','targetClusterAlias':'east'}"_s);
            QCOMPARE(decoded(topic, {kHeartbeat, false, {}, kHeartbeatKey}),
                     u"{'timestamp':'2026-12-26T23:05:38.274Z'}"_s);
        }
        for (const auto& topic : {u"east.checkpoints.internal"_s, u"east_checkpoints_internal"_s}) {
            QCOMPARE(decoded(topic, {kCheckpointKey, true}),
                     u"{'group':'billing','topic':'east.orders','partition':0}"_s);
            QCOMPARE(decoded(topic, {kCheckpoint, false, {}, kCheckpointKey}),
                     u"{'upstreamOffset':450,'downstreamOffset':405,'metadata':''}"_s);
        }
        for (const auto& topic : {u"mm2-offset-syncs.east.internal"_s, u"mm2-offset-syncs-us-1-internal"_s}) {
            QCOMPARE(decoded(topic, {kSyncKey, true}), u"{'topic':'orders','partition':0}"_s);
            QCOMPARE(decoded(topic, {kSync, false, {}, kSyncKey}), u"{'upstreamOffset':412,'downstreamOffset':404}"_s);
        }
    }

    void aUsersOwnHeartbeatsAreWhatTheyAre() {
        const std::string avro = unhex("0000000001") + "\x08"
                                                       "beat"; // It is as long as a heartbeat, and starts like one.
        QCOMPARE(decoded(u"heartbeats"_s, {avro, false, {}, "device-7"}), u"'beat'"_s);
        QCOMPARE(decoded(u"heartbeats"_s, {avro, false, {}, avro}), u"'beat'"_s);
        QCOMPARE(decoded(u"heartbeats"_s, {avro, true}), u"'beat'"_s);
        QCOMPARE(decoded(u"heartbeats"_s, {"{\"up\":1}"}), u"JSON"_s);
        QVERIFY(!decoded(u"orders"_s, {kHeartbeatKey, true}).contains(u"sourceClusterAlias"));
    }

    void remoteLogMetadataIsNoRegistryData() {
        // It starts with a one, like a message that names its schema by a GUID.
        const std::string finished = unhex("010100"
                                           "076f7264657273"
                                           "00000000000000000000000000000001"
                                           "00000002"
                                           "00"
                                           "00000000000000000000000000000002"
                                           "00"
                                           "00000001"
                                           "0000018bcfe56800"
                                           "00"
                                           "01"
                                           "00");
        const QString topic = u"__remote_log_metadata"_s;
        QVERIFY(matches(topic, u"value.remoteLogSegmentId.topicIdPartition.name == 'orders'"_s, "", finished));
        QVERIFY(decoded(topic, {finished}).endsWith(u"'remoteLogSegmentState':'COPY_SEGMENT_FINISHED'}"));
        const std::string newer = unhex("0163") + finished;
        const auto unknown = serdes::Decoder({}, nullptr, topic).read({newer});
        QVERIFY2(unknown.problem.contains(u"internal message"), qPrintable(unknown.problem));
    }

    void windowKeysKeepTheFormatOfTheirKey() {
        const QString changelog = u"shop-counts-changelog"_s, start = u"'windowStart':'2023-11-14T22:13:20"_s;
        const auto of = [](const QString& topic, const std::string& key, Format format = Format::Automatic) {
            return decoded(topic, {key, true}, format).remove(u".000"_s).remove(u'Z');
        };
        QCOMPARE(of(changelog, "ann" + kStart + unhex("00000003")), u"{'key':'ann',%1','sequence':3}"_s.arg(start));
        QCOMPARE(of(u"shop-x-repartition"_s, "{\"id\":7}" + kStart), u"{'key':{'id':7},%1'}"_s.arg(start));
        QCOMPARE(of(u"shop-x-repartition"_s, unhex("00000000000001f4") + kStart), u"{'key':500,%1'}"_s.arg(start));
        QCOMPARE(of(changelog, unhex("0000000007") +
                                   "\x06"
                                   "ann" +
                                   kEnd + kStart),
                 u"{'key':'ann',%1','windowEnd':'2023-11-14T22:14:20'}"_s.arg(start));
        QCOMPARE(of(changelog, "a key without a window"), u"text"_s);
        QCOMPARE(of(changelog, kStart), u"1700000000000"_s);

        QVERIFY(!of(u"counts"_s, "ann" + kStart).contains(u"windowStart"));
        QCOMPARE(of(u"counts"_s, "ann" + kStart, Format::WindowKey), u"{'key':'ann',%1'}"_s.arg(start));
        QVERIFY(of(u"counts"_s, "ann" + kEnd + kStart, Format::SessionKey).contains(u"windowEnd"));
        QCOMPARE(of(u"counts"_s, "ann", Format::SessionKey), u"hex"_s);
        const serdes::Choice choice{Format::SessionKey, {}, {}};
        QVERIFY(serdes::Choice::fromJson(choice.toJson()) == choice);
    }

    void searchesSeeTheSameFields() {
        const QString checkpoints = u"east.checkpoints.internal"_s, changelog = u"shop-counts-changelog"_s;
        QVERIFY(matches(checkpoints, u"key.group == 'billing' && value.upstreamOffset == 450"_s, kCheckpointKey,
                        kCheckpoint));
        QVERIFY(!matches(checkpoints, u"value.downstreamOffset > 405"_s, kCheckpointKey, kCheckpoint));
        QVERIFY(
            matches(changelog, u"key.key == 'ann' && key.windowStart >= '2023-11-14'"_s, "ann" + kEnd + kStart, "1"));
        // This key starts and ends with a brace.
        QVERIFY(matches(changelog, u"key.key.id == 7"_s, "{\"id\":7}" + kEnd + unhex("0000018bcfe5687d"), "1"));
    }

    void damagedBytesStayWithinTheirMessage() {
        QRandomGenerator random(27);
        const QList<std::tuple<QString, std::string, std::string>> samples{
            {u"heartbeats"_s, kHeartbeatKey, kHeartbeat},
            {u"east.checkpoints.internal"_s, kCheckpointKey, kCheckpoint},
            {u"mm2-offset-syncs.east.internal"_s, kSyncKey, kSync},
            {u"a-changelog"_s, "{\"id\":7}" + kEnd + kStart, kStart}};
        for (int round = 0; round < 2000; ++round) {
            auto [topic, key, value] = samples[round % samples.size()];
            auto& damaged = random.bounded(2) == 0 ? key : value;
            damaged[random.bounded(static_cast<quint32>(damaged.size()))] = static_cast<char>(random.bounded(256));
            if (random.bounded(3) == 0)
                damaged.resize(random.bounded(static_cast<quint32>(damaged.size())));
            const serdes::Decoder decoder({}, nullptr, topic);
            for (const serdes::Part& part : {serdes::Part{key, true}, serdes::Part{value, false, {}, key}})
                for (const auto& field : decoder.read(part).root.children)
                    QVERIFY(field.begin >= 0 && field.end <= std::ssize(part.bytes));
        }
    }
};

SAMSA_TEST(MirrorDecodingTest)
#include "decoding_test.moc"
