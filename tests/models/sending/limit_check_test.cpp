// What a topic refuses or alters, whichever command the messages come from.
#include "models/sending/checks.h"
#include "models/sending/compression.h"
#include "models/sending/newer_values.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <limits>

using namespace models;
using namespace models::sending;
using namespace Qt::StringLiterals;

class LimitCheckTest : public QObject {
    Q_OBJECT
    using Level = Finding::Level;
    static constexpr qint64 kNowMs = 1'000'000'100'000;

    static Transfer copyTo(const QMap<QString, QString>& settings) {
        Transfer transfer{.target = {.topic = u"orders"_s, .partitionCount = 3},
                          .origin = Transfer::Origin::OtherCluster,
                          .source = {.messageBytesMax = 1'048'588},
                          .hasTimestamps = true};
        transfer.target.settings = {{u"max.message.bytes"_s, u"1048588"_s}, {u"cleanup.policy"_s, u"delete"_s}};
        transfer.target.settings.insert(settings);
        transfer.messages.add(
            {.timestampMs = kNowMs - 100'000, .key = "k", .value = QByteArray(79, 'v'), .headers = {}});
        return transfer;
    }
    static QString said(const Transfer& transfer, Level level) {
        QStringList texts;
        for (const auto& finding : checkLimits(transfer, kNowMs))
            if (finding.level == level)
                texts << finding.text;
        return texts.join(u'\n');
    }

private slots:
    void aSettingObjects_data() {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<bool>("blocks");
        QTest::addColumn<QString>("text");
        const auto row = [](const char* setting, bool blocks, const char* text) {
            QTest::newRow(setting) << QString::fromUtf8(setting) << blocks << QString::fromUtf8(text);
        };
        row("max.message.bytes=70", true, "max.message.bytes");
        row("max.message.bytes=1000", false, "max.message.bytes");
        row("message.timestamp.type=LogAppendTime", false, "Timestamps are not kept");
        row("message.timestamp.before.max.ms=1000", true, "older than");
        row("message.timestamp.difference.max.ms=1000", true, "(message.timestamp.difference.max.ms)");
    }
    void aSettingObjects() {
        QFETCH(QString, setting);
        QFETCH(bool, blocks);
        QFETCH(QString, text);
        QVERIFY(checkLimits(copyTo({}), kNowMs).isEmpty());
        const auto transfer = copyTo({{setting.section(u'=', 0, 0), setting.section(u'=', 1)}});
        QVERIFY(said(transfer, blocks ? Level::Blocker : Level::Warning).contains(text));
        QCOMPARE(said(transfer, Level::Blocker).isEmpty(), !blocks);
    }

    void retentionHarmsOnlyWhatNoRecentMessageProtects() {
        auto transfer = copyTo({{u"retention.ms"_s, u"1000"_s}});
        QCOMPARE(checkLimits(transfer, kNowMs).first().kind, HarmKind::Expiry);
        transfer.target.newest.newestMs = {{0, kNowMs}, {1, kNowMs}, {2, kNowMs - 900}};
        QCOMPARE(checkLimits(transfer, kNowMs).first().kind, HarmKind::Expiry);
        transfer.target.newest.newestMs[2] = kNowMs - 100;
        QVERIFY(checkLimits(transfer, kNowMs).isEmpty());
    }

    void compactionMattersOnlyWhereThereAreValues() {
        auto transfer = copyTo({{u"cleanup.policy"_s, u"compact"_s}});
        QVERIFY(!NewerValues::appliesTo(transfer));
        transfer.target.newest.messages = transfer.messages;
        QVERIFY(NewerValues::appliesTo(transfer));
        QVERIFY(NewerValues(transfer).findings().value(0).text.contains(u"even newer ones"));
    }

    /// The batch has 61 bytes of header, and the record has 2 + 3 + (1 + 1) + (2 + 79) + 1.
    void theBatchCountsTowardsTheSize() {
        QCOMPARE(said(copyTo({{u"max.message.bytes"_s, u"150"_s}}), Level::Blocker), QString());
        auto tight = copyTo({{u"max.message.bytes"_s, u"149"_s}});
        QVERIFY(said(tight, Level::Blocker).contains(u"takes 150"));
        tight.config.properties.insert(u"compression.type"_s, u"zstd"_s);
        QCOMPARE(said(tight, Level::Blocker), QString());
    }

    void aCopyKeepsItsCodecWhereTheTargetTakesIt() {
        auto transfer = copyTo({{u"max.message.bytes"_s, u"149"_s}});
        transfer.source.codec = u"lz4"_s;
        QCOMPARE(codecOf(transfer), u"lz4");
        QCOMPARE(said(transfer, Level::Blocker), QString());
        auto unpacked = transfer;
        unpacked.target.settings.insert(u"compression.type"_s, u"uncompressed"_s);
        QVERIFY(said(unpacked, Level::Blocker).contains(u"takes 150"));
        transfer.config.bootstrapServers = u"shop.servicebus.windows.net:9093"_s;
        QCOMPARE(codecOf(transfer), u"none");
        transfer.config.properties.insert(u"compression.codec"_s, u"gzip"_s);
        QCOMPARE(codecOf(transfer), u"gzip");
    }

    void keysAndPartitionsMustExist() {
        auto transfer = copyTo({{u"cleanup.policy"_s, u"compact"_s}});
        transfer.messages.add({});
        transfer.highestPartition = 3;
        QVERIFY(said(transfer, Level::Blocker).contains(u"needs a key"));
        QVERIFY(said(transfer, Level::Blocker).contains(u"needs 4; it has 3"));
        transfer.origin = Transfer::Origin::Form;
        QVERIFY(said(transfer, Level::Blocker).contains(u"needs a key"));
        QVERIFY(said(transfer, Level::Blocker).contains(u"has no partition 3"));
    }

    /// Before Kafka 4, the default limits are the largest number there is.
    void timestampsMayLieInTheFuture() {
        const auto any = QString::number(std::numeric_limits<qint64>::max());
        auto transfer =
            copyTo({{u"message.timestamp.before.max.ms"_s, any}, {u"message.timestamp.after.max.ms"_s, any}});
        transfer.messages.newestMs = kNowMs + 3'600'001;
        QCOMPARE(said(transfer, Level::Blocker), QString());
        transfer.target.settings[u"message.timestamp.after.max.ms"_s] = u"3600000"_s;
        QVERIFY(said(transfer, Level::Blocker).contains(u"message.timestamp.after.max.ms"));
        transfer.messages.newestMs = kNowMs + 3'600'000;
        QCOMPARE(said(transfer, Level::Blocker), QString());
    }

    void unknownSettingsAreNotTakenForGoodOnes() {
        auto transfer = copyTo({});
        transfer.target.settings.clear();
        QVERIFY(said(transfer, Level::Warning).contains(u"cannot be read"));
        transfer.origin = Transfer::Origin::Form;
        QVERIFY(said(transfer, Level::Note).contains(u"cannot be read"));
    }
};

SAMSA_TEST(LimitCheckTest)
#include "limit_check_test.moc"
