// What would go and when, by Kafka's rules, on surveys made by hand.
#include "models/compaction/cleanup_preview.h"
#include "models/compaction/cleanup_words.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::compaction;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kNow = 1'800'000'000'000;
constexpr qint64 kMinute = 60'000, kHour = 3'600'000, kDay = 86'400'000;

/// A slice of 1,000 bytes and 10 records an offset range of 10.
Slice slice(int index, qint64 ageMs, double superseded = 0) {
    Slice made;
    made.first = index * 10;
    made.next = made.first + 10;
    made.records = 10;
    made.bytes = 1000;
    made.oldestMs = made.newestMs = kNow - ageMs;
    made.supersededBytes = superseded;
    made.supersededRecords = superseded / 100;
    return made;
}

PartitionSurvey survey(const QList<Slice>& slices) {
    PartitionSurvey made;
    made.slices = slices;
    made.takenMs = kNow;
    made.end = slices.isEmpty() ? 0 : slices.last().next;
    made.cleanAtMost = made.end;
    for (const auto& one : slices) {
        made.records += one.records;
        made.bytes += one.bytes;
    }
    return made;
}

CleanupSettings compacting() {
    CleanupSettings settings;
    settings.compact = true;
    settings.deleteOld = false;
    return settings;
}

PartitionSurvey withFiles(const QList<Slice>& slices, const QList<qint64>& segmentBases, qint64 cleanOffset = 0) {
    auto made = survey(slices);
    made.segmentBases = segmentBases;
    made.cleanOffset = cleanOffset;
    return made;
}

CompactionForecast compactionOf(const PartitionSurvey& one, const CleanupSettings& wanted) {
    return forecastCompaction(one, compacting(), wanted, kNow);
}

RetentionForecast retentionOf(const PartitionSurvey& one, const CleanupSettings& settings) {
    return forecastRetention(one, settings, settings, kNow);
}

} // namespace

class ForecastTest : public QObject {
    Q_OBJECT
private slots:
    void theActiveSegmentIsNeverCleaned() {
        const auto one = withFiles({slice(0, kHour), slice(1, kHour, 900), slice(2, kMinute, 900)}, {0, 10, 20});
        const auto forecast = compactionOf(one, compacting());
        QCOMPARE(dueText(forecast.next), u"now"_s);
        QCOMPARE(forecast.removableRecords, 9.0);
        QCOMPARE(forecast.eventualRecords, 18.0);
        QVERIFY(forecast.holds.activeSegment && !forecast.holds.minLag && !forecast.isEstimated);
    }

    void theShareOfDirtyBytesDecides() {
        // Four slices are clean, two are dirty and one is active, so a third is dirty.
        const auto one = withFiles({slice(0, kDay), slice(1, kDay), slice(2, kDay), slice(3, kDay),
                                    slice(4, kHour, 500), slice(5, kHour, 500), slice(6, kMinute)},
                                   {0, 40, 50, 60}, 40);
        auto settings = compacting();
        const auto forecast = compactionOf(one, settings);
        QVERIFY(!forecast.next.isNow() && forecast.holds.dirtyRatio && !forecast.holds.activeSegment);
        QCOMPARE(forecast.removableRecords, 10.0);
        settings.minCleanableDirtyRatio = 0.3;
        QVERIFY(compactionOf(one, settings).next.isNow());
        settings.minCleanableDirtyRatio = 1.0 / 3; // The ratio must be exceeded.
        QVERIFY(!compactionOf(one, settings).next.isNow());
    }

    void aFirstCompactionMayHaveLeftNoGap() {
        auto settings = compacting();
        settings.segmentMs = kHour;
        auto one = survey({slice(0, kDay), slice(1, kDay), slice(2, 3 * kHour, 500), slice(3, kMinute)});
        one.cleanAtMost = 20;
        const auto forecast = forecastCompaction(one, settings, settings, kNow);
        QCOMPARE(dueText(forecast.next), u"any time"_s);
        QVERIFY(holdSentences(forecast, settings).value(0).contains(u"min.cleanable.dirty.ratio"));
    }

    void minCompactionLagKeepsYoungSegments() {
        const auto one = withFiles({slice(0, kHour), slice(1, 5 * kMinute, 900), slice(2, kMinute)}, {0, 10, 20});
        auto settings = compacting();
        settings.minCompactionLagMs = 2 * kHour;
        const auto forecast = compactionOf(one, settings);
        QCOMPARE(forecast.removableRecords, 0.0);
        QCOMPARE(forecast.next.inMs, 2 * kHour - 5 * kMinute);
        QVERIFY(!forecast.next.isCertain); // An earlier run on the first segment lowers the ratio.
    }

    void aLongMinimumLagIsNamedAsTheCause() {
        auto settings = compacting();
        settings.minCompactionLagMs = 90 * kDay;
        const auto forecast = compactionOf(survey({slice(0, kHour), slice(1, kMinute, 900)}), settings);
        QCOMPARE(firstCompactionSentence(forecast), u"Compaction starts in 89 days at the earliest."_s);
        QCOMPARE(holdSentences(forecast, settings),
                 QStringList{u"Compaction keeps every message for at least 90 days (min.compaction.lag.ms)."_s});
    }

    void maxCompactionLagOverridesTheShare() {
        auto one = withFiles({slice(0, 3 * kDay), slice(1, 2 * kHour, 100), slice(2, kMinute)}, {0, 10, 20}, 10);
        auto settings = compacting();
        settings.minCleanableDirtyRatio = 1;
        QCOMPARE(dueText(compactionOf(one, settings).next), u"not within a year"_s);
        settings.maxCompactionLagMs = 3 * kHour;
        QVERIFY(compactionOf(one, settings).next == (Due{kHour + 1, Due::Kind::At, true}));
        settings.maxCompactionLagMs = kHour;
        QCOMPARE(dueText(compactionOf(one, settings).next), u"now"_s);
    }

    void onlyAWriteRollsTheActiveSegment() {
        const auto one = withFiles({slice(0, kDay), slice(1, kDay, 900)}, {0});
        auto settings = compacting();
        QVERIFY(compactionOf(one, settings).next == (Due{6 * kDay + 1, Due::Kind::At, false}));
        settings.maxCompactionLagMs = 2 * kDay;
        QCOMPARE(compactionOf(one, settings).next.inMs, kDay + 1);
        settings.segmentJitterMs = kHour;
        QCOMPARE(compactionOf(one, settings).next.inMs, 23 * kHour + 1);
        settings.maxCompactionLagMs = 5000;
        QCOMPARE(dueText(compactionOf(one, settings).next), u"after a write"_s);
    }

    void anOpenTransactionHoldsCompactionBack() {
        auto one = withFiles({slice(0, kHour), slice(1, kHour, 900), slice(2, kMinute)}, {0, 10, 20});
        one.openTransaction = 25;
        QVERIFY(!compactionOf(one, compacting()).holds.any());
        QCOMPARE(compactionOf(one, compacting()).removableRecords, 9.0);
        one.openTransaction = 5;
        const auto forecast = compactionOf(one, compacting());
        QCOMPARE(forecast.removableRecords, 0.0);
        QVERIFY(forecast.holds.openTransaction && !forecast.next.isCertain);
    }

    void expiredTombstonesAndMessagesWithoutAKeyGo() {
        auto one = withFiles({slice(0, kDay), slice(1, kHour), slice(2, kMinute)}, {0, 10, 20});
        QCOMPARE(dueText(compactionOf(one, compacting()).next), u"nothing to remove"_s);
        one.slices[0].tombstones = 5;
        one.slices[0].expired = 3;
        one.slices[1].keyless = 4;
        QCOMPARE(compactionOf(one, compacting()).removableRecords, 7.0);
        QCOMPARE(dueText(compactionOf(one, {}).next), u"never"_s);
    }

    void segmentsAreGuessedFromSizeAndTime() {
        auto settings = compacting();
        settings.segmentBytes = 2500;
        auto one = survey({slice(0, kDay), slice(1, kDay), slice(2, kDay), slice(3, kDay), slice(4, kDay)});
        auto segments = segmentsOf(one, settings).all;
        QCOMPARE(segments.size(), 3);
        QCOMPARE(segments[1].first, 20);
        // The last compaction ended at a segment.
        one.cleanAtLeast = 10;
        one.cleanAtMost = 30;
        segments = segmentsOf(one, settings).all;
        QCOMPARE(segments.size(), 3);
        QCOMPARE(segments[2].first, 30);
        settings.segmentBytes = 1 << 30;
        settings.segmentMs = kHour;
        one = survey({slice(0, 3 * kHour), slice(1, kHour + 2 * kMinute), slice(2, kMinute)});
        QCOMPARE(segmentsOf(one, settings).all.size(), 3);
        one.segmentBases = {0, 10}; // The newest segment has no file yet.
        QVERIFY(segmentsOf(one, settings).all.size() == 3 && !segmentsOf(one, settings).isKnown);
    }

    void deletionTakesWholeSegments() {
        CleanupSettings settings;
        settings.retentionMs = 2 * kHour;
        const auto one =
            withFiles({slice(0, 5 * kHour), slice(1, 3 * kHour), slice(2, kHour), slice(3, kMinute)}, {0, 10, 30});
        QCOMPARE(retentionOf(one, settings).bytes, 1000.0);
        QCOMPARE(dueText(retentionOf(one, settings).next), u"now"_s);
        settings.retentionMs = 6 * kHour;
        QVERIFY(retentionOf(one, settings).next == (Due{kHour + 1, Due::Kind::At, true}));
        settings.retentionBytes = 2500;
        QCOMPARE(retentionOf(one, settings).bytes, 1000.0);
        settings.retentionBytes = 0; // The active segment goes, too.
        QCOMPARE(retentionOf(one, settings).bytes, 4000.0);
        settings.retentionMs = settings.retentionBytes = -1;
        QCOMPARE(dueText(retentionOf(one, settings).next), u"never"_s);
    }

    void theEarliestDeletionHoldsWhenWritesStop() {
        CleanupSettings settings;
        settings.retentionMs = 4 * kHour;
        const QList<Slice> slices{slice(0, 3 * kHour), slice(1, kHour)};
        QCOMPARE(retentionOf(withFiles(slices, {0}), settings).next.inMs, 3 * kHour + 1);
        // Without the files, a segment may end after any batch.
        QVERIFY(retentionOf(survey(slices), settings).next == (Due{kHour + 1, Due::Kind::At, false}));
        settings.retentionMs = 2 * kHour;
        QCOMPARE(dueText(retentionOf(survey(slices), settings).next), u"any time"_s);
        settings.retentionMs = kMinute;
        QCOMPARE(dueText(retentionOf(survey(slices), settings).next), u"now"_s);
    }

    void aSizeLimitIsReachedAtTheWriteRate() {
        CleanupSettings settings;
        settings.retentionBytes = 3000;
        const auto next = retentionOf(withFiles({slice(0, 2 * kHour), slice(1, kHour)}, {0, 10}), settings).next;
        QVERIFY(std::abs(next.inMs - 2 * kHour) <= 1 && !next.isCertain);
    }

    void aPartitionHoldsItsRetentionAndOneSegment() {
        CleanupSettings settings;
        settings.retentionMs = kHour;
        settings.segmentMs = kMinute;
        QCOMPARE(largestPartitionBytes(settings, 10).value_or(0), 36'600.0);
        settings.retentionBytes = 1000;
        QCOMPARE(largestPartitionBytes(settings, 10).value_or(0), 1600.0);
        QVERIFY(!largestPartitionBytes(compacting(), 10));
    }

    void oddNumbersGiveNoNonsense() {
        for (const auto& one : {survey({}), survey({slice(0, -kDay, 100)}), survey({slice(0, kNow + 1, 100)})}) {
            auto settings = compacting();
            settings.deleteOld = true;
            settings.minCompactionLagMs = settings.segmentMs = settings.retentionBytes = kNeverMs;
            for (const qint64 limit : {qint64(0), qint64(kNeverMs)}) {
                settings.maxCompactionLagMs = settings.retentionMs = limit;
                QVERIFY(compactionOf(one, settings).next.inMs >= 0 && retentionOf(one, settings).next.inMs >= 0);
                QVERIFY(retentionOf(one, settings).bytes <= one.bytes);
            }
        }
    }

    void settingsAreReadAsTheClusterTellsThem() {
        const auto settings = CleanupSettings::of({{u"cleanup.policy"_s, u"compact, delete"_s},
                                                   {u"min.cleanable.dirty.ratio"_s, u"0.3"_s},
                                                   {u"retention.ms"_s, u"-1"_s},
                                                   {u"segment.bytes"_s, u"nonsense"_s},
                                                   {u"max.compaction.lag.ms"_s, u"9223372036854775807"_s}});
        QVERIFY(settings.compact && settings.deleteOld);
        QCOMPARE(settings.minCleanableDirtyRatio, 0.3);
        QCOMPARE(settings.segmentBytes, 1 << 30);
        QVERIFY(!settings.hasRetentionLimit() && !settings.hasCompactionDeadline());
    }

    void theTopicIsTheSumOfItsPartitions() {
        const QList<Slice> slices{slice(0, kHour), slice(1, kHour, 900), slice(2, kMinute)};
        const auto all =
            forecastCompaction(QList{withFiles(slices, {0, 10, 20}), survey(slices)}, compacting(), compacting(), kNow);
        QCOMPARE(all.removableRecords, 9.0); // All of the second partition is taken to be active.
        QCOMPARE(all.eventualRecords, 18.0);
        QVERIFY(all.next.isNow() && all.finished.inMs > 6 * kDay && all.isEstimated);
    }

    void thePreviewKeepsRetentionAndCompactionApart() {
        // Compaction removes 9 messages, and retention the 20 that are older than two hours.
        TopicSurvey topic;
        topic.partitions = {survey({slice(0, 5 * kHour), slice(1, 3 * kHour, 900), slice(2, kMinute)})};
        topic.partitions[0].segmentBases = {0, 10, 20};
        CleanupSettings deleting;
        deleting.retentionMs = 2 * kHour;
        const auto says = [](const CleanupPreview& preview, const char* text) {
            return (preview.earliest + preview.sentences.join(u' ')).contains(QLatin1String(text));
        };
        auto preview = previewCleanup(&topic, deleting, deleting, kNow);
        QCOMPARE(preview.headline, QStringLiteral("Messages are deleted after 2 h"));
        QVERIFY(says(preview, "Retention permanently deletes about 20 messages") &&
                says(preview, "Compaction is off") &&
                says(preview, "Turning it on would remove about 9 of 30 messages"));
        QCOMPARE(preview.freedBytes, 2000);

        auto both = deleting;
        both.compact = true;
        preview = previewCleanup(&topic, deleting, both, kNow);
        QCOMPARE(preview.headline, QStringLiteral("30 messages become 21"));
        QCOMPARE(preview.freedBytes, 900);
        QVERIFY(says(preview, "Compaction can start at any time") &&
                says(preview, "Retention can permanently delete up to 20 messages"));
        QVERIFY(!says(previewCleanup(&topic, deleting, compacting(), kNow), "Retention"));
    }

    void thePreviewSaysWhatCompactionHasRemoved() {
        TopicSurvey topic;
        topic.partitions = {survey({slice(9, kHour)})}; // Only the last 10 of 100 offsets hold a message.
        const auto preview = [&topic] { return previewCleanup(&topic, compacting(), compacting(), kNow); };
        QCOMPARE(preview().headline, QStringLiteral("Compaction has removed 90 messages"));
        QVERIFY(preview().sentences.first().endsWith(u"which makes 10 messages."));
        topic.hasTransactions = true; // Their markers take offsets, too.
        QCOMPARE(preview().headline, QStringLiteral("Compaction has nothing to remove"));
    }

    void thePreviewClaimsNoMoreThanWasRead() {
        TopicSurvey topic;
        topic.partitions = {survey({slice(0, kHour), slice(1, kMinute, 900)})};
        const auto preview = [&topic] { return previewCleanup(&topic, {}, compacting(), kNow); };
        QVERIFY(preview().keys.startsWith(u"Every message has a key") && !preview().hasKeyless);
        QVERIFY(preview().sentences.join(u' ').contains(u"active segments alone until a new message rolls"));
        QCOMPARE(preview().earliest, u"Compaction starts in 6 days 23 h at the earliest."_s);
        QVERIFY(!preview().earliestDoubt.isEmpty());
        QVERIFY(preview().sentences.last().contains(u"max.compaction.lag.ms"));
        topic.partitions[0].weight = 2;
        QCOMPARE(preview().headline, QStringLiteral("20 messages become about 11"));
        topic.partitions[0].complete = false;
        QCOMPARE(preview().headline, QStringLiteral("A sample of 20 messages becomes about 11"));
        QVERIFY(!preview().keys.contains(u"Every") && preview().doubts.first().startsWith(u"Not all"));
        topic.partitions[0].keyless = 3;
        QVERIFY(preview().hasKeyless && preview().keys.contains(u"3 messages without a key"));
    }
};

SAMSA_TEST(ForecastTest)
#include "forecast_test.moc"
