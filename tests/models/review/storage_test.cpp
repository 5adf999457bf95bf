// The checks of disks and waste, on risks and on what only looks like one.
#include "models/changes/batch_change.h"
#include "models/topics/alter_config.h"
#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::review;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kTestMb = 1'000'000;
constexpr qint64 kTestGb = 1000 * kTestMb;

struct Written {
    qint64 bytes = 0;
    double fromDaysAgo = 0;
    double untilDaysAgo = 0;
    int partition = 0;
    qint64 start = 0;
};

/// Fills a partition with messages of 1 kB.
void writeEvenly(FactsBuilder& cluster, const QString& topic, const Written& written) {
    const auto timeOf = [](double days) { return kTestNowMs - std::llround(days * kTestDayMs); };
    cluster.log({topic, written.partition}, {written.start, written.start + written.bytes / 1000,
                                             timeOf(written.fromDaysAgo), timeOf(written.untilDaysAgo), written.bytes});
    cluster.facts.uses[topic].lastWriteMs = {timeOf(written.untilDaysAgo), {}};
}

FactsBuilder brokersOnTheirOwnHosts(int count = 3) {
    FactsBuilder cluster(count);
    for (auto& broker : cluster.facts.metadata.brokers)
        broker.host = u"kafka-%1"_s.arg(broker.id);
    return cluster;
}

/// Its disks of 1 TB hold 600 GB and gain 40 GB a day.
FactsBuilder clusterWithClicks(const QString& retentionMs) {
    auto cluster = brokersOnTheirOwnHosts();
    cluster.topic(u"clicks"_s).set(u"clicks"_s, u"retention.ms"_s, retentionMs);
    writeEvenly(cluster, u"clicks"_s, {600 * kTestGb, 15});
    return cluster;
}

QStringList subjectsFound(const FactsBuilder& cluster, const QString& kind) {
    return cluster.findings(kind).value(0).subjects;
}

void applySettings(FactsBuilder& cluster, const Finding& finding) {
    for (const auto& part : changes::partsOf(finding.fix.change))
        if (const auto* change = part.as<topics::AlterConfig>())
            for (const auto& setting : change->changes)
                cluster.set(change->resource.name, setting.name, setting.value);
}

/// What Kafka lets one partition grow to, at worst: its limit, and the segment that is deleted next.
qint64 peakOf(const FactsBuilder& cluster, const QString& topic, qint64 oldSegmentBytes) {
    const auto* settings = cluster.facts.settingsOf(topic);
    return settings->number(u"retention.bytes"_s).value() +
           std::max(oldSegmentBytes, settings->number(u"segment.bytes"_s).value());
}

void resizeDisks(FactsBuilder& cluster, qint64 totalBytes) {
    for (auto& directories : *cluster.facts.directories) {
        directories.first().usableBytes += totalBytes - directories.first().totalBytes;
        directories.first().totalBytes = totalBytes;
    }
}

bool wasLeftUnchecked(const FactsBuilder& cluster, const QString& kind) {
    return std::ranges::count(models::review::review(cluster.facts).gaps, kind, &Gap::kind) > 0;
}

} // namespace

class StorageTest : public QObject {
    Q_OBJECT
private slots:
    void aGrowingTopicFillsAllItsDisksInOneFinding() {
        auto cluster = clusterWithClicks(u"-1"_s);
        const auto finding = cluster.findings(u"disk-fills"_s).value(0);
        QCOMPARE(finding.subjects, (QStringList{u"broker 1"_s, u"broker 2"_s, u"broker 3"_s, u"clicks"_s}));
        QVERIFY(finding.severity == Severity::Severe && !finding.certainty.isExact());
        const auto forecast = finding.evidence.forecast.value();
        QCOMPARE((forecast.fullAtMs - kTestNowMs + kTestHourMs / 2) / kTestHourMs, 240);
        QCOMPARE(std::lround(forecast.past.first().share * 100), 4);
        QCOMPARE(std::lround(forecast.expected.last().share * 100), 100);
        QVERIFY(forecast.afterFix.last().share < 0.61);
        QVERIFY2(finding.fix.sentence.endsWith(u"About 15 days of messages will remain."),
                 qPrintable(finding.fix.sentence));
        QVERIFY(cluster.findings(u"unlimited-growth"_s).isEmpty());

        applySettings(cluster, finding);
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty());
    }

    void aSizeLimitSparesLargeBatchesAndTheKeysOfATable() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"images"_s).set(u"images"_s, u"retention.ms"_s, u"-1"_s);
        cluster.set(u"images"_s, u"max.message.bytes"_s, u"50000000"_s);
        writeEvenly(cluster, u"images"_s, {100 * kTestMb, 2});
        for (auto& directories : *cluster.facts.directories)
            directories.first().usableBytes = 500 * kTestMb;

        auto table = cluster;
        table.set(u"images"_s, u"cleanup.policy"_s, u"compact,delete"_s);
        QCOMPARE(table.findings(u"disk-fills"_s).size(), 1);
        QVERIFY(!table.findings(u"disk-fills"_s).first().fix.change);
        QVERIFY(table.findings(u"disk-fills"_s).first().fix.sentence.contains(u"limit of a compacted"));

        applySettings(cluster, cluster.findings(u"disk-fills"_s).value(0));
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty());
        QVERIFY(cluster.facts.settingsOf(u"images"_s)->number(u"segment.bytes"_s) >= 50 * kTestMb);
    }

    void aTimestampInTheFutureStopsRetentionAndTellsNoGrowth() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"clicks"_s).topic(u"next-zone"_s);
        writeEvenly(cluster, u"clicks"_s, {600 * kTestGb, -3650, -3651});
        writeEvenly(cluster, u"next-zone"_s, {kTestGb, 5, -0.1});
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty() && wasLeftUnchecked(cluster, u"disk-fills"_s));
        const auto finding = cluster.findings(u"unlimited-growth"_s).value(0);
        QCOMPARE(finding.sentence, u"A timestamp in the future stops retention in clicks."_s);
        applySettings(cluster, finding);
        QVERIFY(cluster.findings(u"unlimited-growth"_s).isEmpty());
    }

    void aLimitLeavesRoomForTheSegmentsThatExist() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"clicks"_s).set(u"clicks"_s, u"retention.ms"_s, u"-1"_s);
        writeEvenly(cluster, u"clicks"_s, {500 * kTestMb, 5}); // This is a single segment.
        auto tight = cluster;
        resizeDisks(tight, 600 * kTestMb);
        QVERIFY(!tight.findings(u"disk-fills"_s).first().fix.change);
        QVERIFY(tight.findings(u"disk-fills"_s).first().fix.sentence.contains(u"whole segments"));

        resizeDisks(cluster, 900 * kTestMb);
        applySettings(cluster, cluster.findings(u"disk-fills"_s).value(0));
        QVERIFY(peakOf(cluster, u"clicks"_s, 500 * kTestMb) < 900 * kTestMb);
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty());
    }

    void theLimitsOfAllPartitionsFitTheDisks() {
        constexpr int kPartitions = 50;
        auto cluster = brokersOnTheirOwnHosts();
        for (const auto& name : {u"events"_s, u"audit"_s}) {
            cluster.topic(name, kPartitions).set(name, u"retention.ms"_s, u"-1"_s);
            for (int partition = 0; partition < kPartitions; ++partition)
                writeEvenly(cluster, name, {.bytes = 20 * kTestMb, .fromDaysAgo = 300, .partition = partition});
        }
        auto tight = cluster;
        resizeDisks(tight, 3 * kTestGb);
        QVERIFY(!tight.findings(u"unlimited-growth"_s).first().fix.change);

        resizeDisks(cluster, 20 * kTestGb);
        applySettings(cluster, cluster.findings(u"unlimited-growth"_s).value(0));
        const qint64 peak = peakOf(cluster, u"events"_s, 20 * kTestMb) + peakOf(cluster, u"audit"_s, 20 * kTestMb);
        QVERIFY(kPartitions * peak < 12 * kTestGb);
        QVERIFY(cluster.facts.settingsOf(u"events"_s)->number(u"retention.bytes"_s) > 40 * kTestMb);
    }

    void aLargeDiskKeepsAnotherYear() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"events"_s).set(u"events"_s, u"retention.ms"_s, u"-1"_s);
        writeEvenly(cluster, u"events"_s, {10 * kTestGb, 10});
        applySettings(cluster, cluster.findings(u"unlimited-growth"_s).value(0));
        QVERIFY(cluster.facts.settingsOf(u"events"_s)->number(u"retention.bytes"_s) > 370 * kTestGb);
    }

    void aLimitDoesNotWakeADormantRetentionTime() {
        FactsBuilder cluster;
        cluster.topic(u"ledger"_s).set(u"ledger"_s, u"cleanup.policy"_s, u""_s);
        writeEvenly(cluster, u"ledger"_s, {10 * kTestMb, 100});
        applySettings(cluster, cluster.findings(u"unlimited-growth"_s).value(0));
        const auto* settings = cluster.facts.settingsOf(u"ledger"_s);
        QCOMPARE(settings->text(u"cleanup.policy"_s), u"delete"_s);
        QCOMPARE(settings->text(u"retention.ms"_s), u"-1"_s);
    }

    void anImportThatHasEndedIsNotRepeatedEveryHour() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"import"_s);
        writeEvenly(cluster, u"import"_s, {50 * kTestGb, 0.1, 0.09});
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty());
        writeEvenly(cluster, u"import"_s, {50 * kTestGb, 0.1});
        QCOMPARE(cluster.findings(u"disk-fills"_s).size(), 1);
    }

    void aTieredTopicIsForecastOrNamedAsAGap() {
        auto cluster = clusterWithClicks(u"-1"_s);
        cluster.set(u"clicks"_s, u"remote.storage.enable"_s, u"true"_s)
            .set(u"clicks"_s, u"local.retention.ms"_s, u"-2"_s);
        QCOMPARE(cluster.findings(u"disk-fills"_s).size(), 1);
        QVERIFY(!cluster.findings(u"disk-fills"_s).first().fix.change);
        cluster.set(u"clicks"_s, u"local.retention.ms"_s, u"86400000"_s);
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty() && wasLeftUnchecked(cluster, u"disk-fills"_s));
    }

    void aDiskWithoutASizeIsNamedAsAGap() {
        auto cluster = brokersOnTheirOwnHosts();
        QVERIFY(!wasLeftUnchecked(cluster, u"disk-fills"_s));
        (*cluster.facts.directories)[2].append({.path = u"/failed"_s, .offline = true, .replicas = {}});
        QVERIFY(wasLeftUnchecked(cluster, u"disk-fills"_s));
    }

    void noLimitIsChosenForAPartitionOfUnknownSize() {
        FactsBuilder cluster;
        cluster.topic(u"events"_s, 2).set(u"events"_s, u"retention.ms"_s, u"-1"_s);
        writeEvenly(cluster, u"events"_s, {kTestMb});
        cluster.facts.logs[{u"events"_s, 1}].bytes = -1;
        QCOMPARE(subjectsFound(cluster, u"unlimited-growth"_s), QStringList{u"events"_s});
        QVERIFY(!cluster.findings(u"unlimited-growth"_s).first().fix.change);
    }

    void retentionCapsTheForecast() {
        QVERIFY(clusterWithClicks(QString::number(20 * kTestDayMs)).findings(u"disk-fills"_s).isEmpty());
        QCOMPARE(clusterWithClicks(QString::number(30 * kTestDayMs)).findings(u"disk-fills"_s).size(), 1);
    }

    void aFullDiskThatIsLevelFillsOnlyAfterASurge() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"clicks"_s);
        writeEvenly(cluster, u"clicks"_s, {.bytes = 900 * kTestGb, .fromDaysAgo = 7.1, .start = 1000});
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty());
        cluster.facts.storage.pastEnds[{u"clicks"_s, 0}].insert(1, 600'000'000);
        QCOMPARE(cluster.findings(u"disk-fills"_s).size(), 1);
    }

    void brokersOnOneFileSystemFillItTogether() {
        FactsBuilder cluster;
        cluster.topic(u"clicks"_s).set(u"clicks"_s, u"retention.ms"_s, u"-1"_s);
        writeEvenly(cluster, u"clicks"_s, {100 * kTestGb, 5});
        QVERIFY(cluster.findings(u"disk-fills"_s).isEmpty()); // Each of three equal disks holds one replica.
        for (auto& directories : *cluster.facts.directories)
            directories.first().usableBytes = 600 * kTestGb;
        const auto forecast = cluster.findings(u"disk-fills"_s).value(0).evidence.forecast.value();
        QCOMPARE((forecast.fullAtMs - kTestNowMs + kTestHourMs / 2) / kTestHourMs, 10 * 24);
    }

    void aMeasuredGrowthIsNoLongerAnEstimate() {
        auto cluster = clusterWithClicks(u"-1"_s);
        auto& measured = cluster.facts.storage.measuredBytes[1];
        measured.insert(kTestNowMs - kTestDayMs, 560e9);
        QVERIFY(!cluster.findings(u"disk-fills"_s).value(0).certainty.isExact());
        measured.insert(kTestNowMs - 4 * kTestDayMs, 440e9);
        QVERIFY(cluster.findings(u"disk-fills"_s).value(0).certainty.isExact());
        measured.insert(kTestNowMs - 4 * kTestDayMs, 590e9);
        QVERIFY(!cluster.findings(u"disk-fills"_s).value(0).certainty.isExact());
    }

    void oneFullBrokerIsRelievedByMovingPartitions() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"clicks"_s, 6, 1).set(u"clicks"_s, u"retention.ms"_s, u"-1"_s);
        for (int partition = 0; partition < 6; ++partition) {
            cluster.partition({u"clicks"_s, partition}) = {partition, 1, {1}, {1}};
            for (auto& directories : *cluster.facts.directories)
                directories.first().replicas.remove({u"clicks"_s, partition});
            writeEvenly(cluster, u"clicks"_s, {.bytes = 120 * kTestGb, .fromDaysAgo = 30, .partition = partition});
        }
        const auto finding = cluster.findings(u"disk-fills"_s).value(0);
        QCOMPARE(finding.fix.change->auditKind(), u"BalancePartitions"_s);
        QCOMPARE(std::lround(finding.evidence.forecast->afterFix.first().share * 100), 24);
        QVERIFY(cluster.findings(u"skewed-brokers"_s).isEmpty());
    }

    void onlyATopicThatNothingTrimsGrowsWithoutLimit() {
        FactsBuilder cluster;
        for (const auto& name : {u"events"_s, u"compacted"_s, u"sized"_s, u"tiered"_s, u"app-x-repartition"_s,
                                 u"_schemas"_s, u"schema-history.shop"_s, u"archive"_s, u"decisions"_s}) {
            cluster.topic(name).set(name, u"retention.ms"_s, u"-1"_s);
            writeEvenly(cluster, name, {kTestMb});
        }
        cluster.set(u"compacted"_s, u"cleanup.policy"_s, u"compact"_s);
        cluster.set(u"sized"_s, u"retention.bytes"_s, u"1000000000"_s);
        cluster.set(u"tiered"_s, u"remote.storage.enable"_s, u"true"_s);
        writeEvenly(cluster, u"archive"_s, {kTestMb, 30, 10});
        writeEvenly(cluster, u"decisions"_s, {5000});
        QCOMPARE(subjectsFound(cluster, u"unlimited-growth"_s), QStringList{u"events"_s});
    }

    void aHotPartitionIsSkewedButAnOlderOneIsNot() {
        FactsBuilder cluster;
        cluster.topic(u"hot"_s, 2).topic(u"even"_s, 2).topic(u"widened"_s, 2).topic(u"tiny"_s, 2).topic(u"single"_s);
        for (const auto& name : {u"hot"_s, u"even"_s, u"single"_s})
            writeEvenly(cluster, name, {10 * kTestMb});
        writeEvenly(cluster, u"hot"_s, {.bytes = kTestMb, .partition = 1});
        writeEvenly(cluster, u"even"_s, {.bytes = 6 * kTestMb, .partition = 1});
        writeEvenly(cluster, u"widened"_s, {10 * kTestMb, 70});
        writeEvenly(cluster, u"widened"_s, {.bytes = kTestMb, .fromDaysAgo = 7, .partition = 1});
        writeEvenly(cluster, u"tiny"_s, {20'000});
        QCOMPARE(subjectsFound(cluster, u"skewed-partitions"_s), QStringList{u"hot"_s});
    }

    void brokersAreSkewedOnlyIfMovesHelp() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"orders"_s, 9, 1);
        writeEvenly(cluster, u"orders"_s, {10 * kTestMb});
        QVERIFY(cluster.findings(u"skewed-brokers"_s).isEmpty());
        for (const int partition : {3, 6})
            writeEvenly(cluster, u"orders"_s, {.bytes = 10 * kTestMb, .partition = partition});
        QCOMPARE(subjectsFound(cluster, u"skewed-brokers"_s), (QStringList{u"broker 1"_s, u"orders"_s}));
    }

    void aSmallDiskIsNotFilledToEvenOutTheBytes() {
        constexpr int kPartitions = 60;
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"orders"_s, kPartitions, 1);
        for (int partition = 0; partition < kPartitions; partition += 3)
            writeEvenly(cluster, u"orders"_s, {30 * kTestGb, 20, 10, partition});
        auto& small = (*cluster.facts.directories)[3].first();
        small.totalBytes = small.usableBytes = 210 * kTestGb;
        const auto table = cluster.findings(u"skewed-brokers"_s).value(0).fix.table;
        QCOMPARE(table.rows.value(2).key, u"3"_s);
        QCOMPARE(table.rows.last().cells.last().text, format::bytes(90 * kTestGb));
    }

    void aCopyToAnotherDirectoryIsNotCountedTwice() {
        auto cluster = brokersOnTheirOwnHosts();
        cluster.topic(u"orders"_s, 9, 1);
        for (const int partition : {0, 3, 6})
            writeEvenly(cluster, u"orders"_s, {.bytes = 10 * kTestMb, .partition = partition});
        const QString sentence = cluster.findings(u"skewed-brokers"_s).first().sentence;
        (*cluster.facts.directories)[1].append({.path = u"/new"_s, .replicas = {{{u"orders"_s, 0}, {kTestMb, true}}}});
        QCOMPARE(cluster.findings(u"skewed-brokers"_s).first().sentence, sentence);
    }

    void anIdleTopicHasNeitherWritesNorReaders() {
        FactsBuilder cluster;
        for (const auto& name :
             {u"legacy"_s, u"read"_s, u"table"_s, u"orders.DLQ"_s, u"monthly"_s, u"app-s-changelog"_s}) {
            cluster.topic(name).set(name, u"retention.ms"_s, QString::number(365 * kTestDayMs));
            writeEvenly(cluster, name, {kTestMb, 100, 90});
        }
        cluster.topic(u"backfill"_s); // It keeps messages for a week, so these have only just arrived.
        writeEvenly(cluster, u"backfill"_s, {kTestMb, 100, 90});
        cluster.topic(u"new"_s).set(u"table"_s, u"cleanup.policy"_s, u"compact"_s);
        cluster.facts.uses[u"new"_s].lastWriteMs = {0, {}};
        cluster.facts.uses[u"read"_s].readers = QStringList{u"billing"_s};
        writeEvenly(cluster, u"monthly"_s, {kTestMb, 100, 31});
        const auto finding = cluster.findings(u"idle-topic"_s).value(0);
        QCOMPARE(finding.sentence,
                 u"legacy (%1) has no message dated in the last 90 days, and no group reads it."_s.arg(
                     format::bytes(3 * kTestMb)));

        cluster.facts.groupVisibility = Certainty::atLeast(u"some groups are hidden"_s);
        QVERIFY(cluster.findings(u"idle-topic"_s).isEmpty() && wasLeftUnchecked(cluster, u"idle-topic"_s));
    }

    void compressionIsOfferedWhereASampleShrinks() {
        FactsBuilder cluster;
        for (const auto& name : {u"json"_s, u"images"_s, u"zstd"_s, u"small"_s}) {
            cluster.topic(name);
            writeEvenly(cluster, name, {(name == u"small" ? 3 : 10) * kTestMb});
            cluster.facts.storage.samples.insert(
                name, wire::BatchSample{.storedBytes = 1000, .compressedBytes = name == u"images" ? 990 : 200});
        }
        cluster.set(u"zstd"_s, u"compression.type"_s, u"zstd"_s);
        QCOMPARE(cluster.findings(u"uncompressed-topic"_s).value(0).sentence,
                 u"Compressing json would save about %1."_s.arg(format::bytes(24 * kTestMb)));
        cluster.facts.storage.samples.insert(u"json"_s, fail(ErrorCode::NotAuthorized, {}, u"denied"_s));
        QVERIFY(wasLeftUnchecked(cluster, u"uncompressed-topic"_s));
    }

    void disksWithoutSizesAreNotChecked() {
        auto cluster = clusterWithClicks(u"-1"_s);
        for (auto& directories : *cluster.facts.directories)
            directories.first().totalBytes = -1;
        QVERIFY(wasLeftUnchecked(cluster, u"disk-fills"_s));
        QCOMPARE(subjectsFound(cluster, u"unlimited-growth"_s), QStringList{u"clicks"_s});
    }
};

SAMSA_TEST(StorageTest)
#include "storage_test.moc"
