// What would go and when, by Kafka's rules, on surveys made by hand.
#include "models/compaction/cleanup_preview.h"
#include "models/compaction/forecast.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::compaction;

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

CompactionSettings compacting() {
    CompactionSettings settings;
    settings.compacts = true;
    settings.deletes = false;
    return settings;
}

} // namespace

class ForecastTest : public QObject {
    Q_OBJECT
private slots:
    void theActiveSegmentIsNeverCleaned() {
        auto one = survey({slice(0, kHour), slice(1, kHour, 900), slice(2, kMinute, 900)});
        one.segmentBases = {0, 10, 20};
        const auto picture = forecast(one, compacting(), compacting(), kNow);
        QCOMPARE(picture.when, When::Now); // 100 % dirty
        QCOMPARE(picture.inMs, 0);
        QCOMPARE(picture.activeBytes, 1000.0);
        QCOMPARE(picture.removableBytes, 900.0); // not what only the active segment makes superfluous
        QCOMPARE(picture.dirtyBytes, 1100.0);
        QCOMPARE(picture.cleanBytes, 0.0);
        QCOMPARE(picture.dirtyRatio, 1.0);
        QCOMPARE(picture.uncleanable, 20);
        QVERIFY(!picture.segmentsEstimated && picture.cleanEstimated);
        QCOMPARE(picture.bytes(), one.bytes);
    }

    void theShareOfDirtyBytesDecides() {
        // 4 clean, 2 dirty, 1 active: a third of 6 is dirty.
        auto one = survey({slice(0, kDay), slice(1, kDay), slice(2, kDay), slice(3, kDay), slice(4, kHour, 500), slice(5, kHour, 500), slice(6, kMinute)});
        one.segmentBases = {0, 40, 50, 60};
        one.cleanOffset = 40;
        auto settings = compacting();
        auto picture = forecast(one, settings, settings, kNow);
        QVERIFY(std::abs(picture.dirtyRatio - 1.0 / 3) < 1e-9);
        QVERIFY(picture.when != When::Now);
        QCOMPARE(picture.removableBytes, 1000.0); // what would go if it were cleaned now
        settings.dirtyRatioMin = 0.3;
        QCOMPARE(forecast(one, compacting(), settings, kNow).when, When::Now);
        settings.dirtyRatioMin = 1.0 / 3; // more than, not as much as
        QVERIFY(forecast(one, compacting(), settings, kNow).when != When::Now);
    }

    void whatGoesOutOfTheCleanPartIsTakenFromIt() {
        auto dirty = slice(1, kHour, 600);
        dirty.supersededCleanBytes = 400;
        auto one = survey({slice(0, kDay), dirty, slice(2, kMinute)});
        one.segmentBases = {0, 10, 20};
        one.cleanOffset = 10;
        const auto picture = forecast(one, compacting(), compacting(), kNow);
        QCOMPARE(picture.removableBytes, 600.0);
        QCOMPARE(picture.cleanBytes, 600.0);
        QCOMPARE(picture.dirtyBytes, 800.0);
    }

    void minCompactionLagKeepsYoungSegments() {
        auto one = survey({slice(0, kHour), slice(1, 5 * kMinute, 900), slice(2, kMinute)});
        one.segmentBases = {0, 10, 20};
        auto settings = compacting();
        settings.lagMinMs = 10 * kMinute;
        auto picture = forecast(one, compacting(), settings, kNow);
        QCOMPARE(picture.waitingBytes, 1000.0);
        QCOMPARE(picture.removableBytes, 0.0);
        QCOMPARE(picture.when, When::Now); // of the first segment alone, and nothing goes
        settings.lagMinMs = 2 * kHour;
        picture = forecast(one, compacting(), settings, kNow);
        QCOMPARE(picture.waitingBytes, 2000.0);
        QCOMPARE(picture.when, When::ByRatio); // old enough in an hour
        QCOMPARE(picture.inMs, kHour);
        QCOMPARE(picture.removableLaterBytes, 0.0); // the second one is too young then, too
    }

    void maxCompactionLagOverridesTheShare() {
        auto one = survey({slice(0, 3 * kDay), slice(1, 2 * kHour, 100), slice(2, kMinute)});
        one.segmentBases = {0, 10, 20};
        one.cleanOffset = 10;
        auto settings = compacting();
        settings.dirtyRatioMin = 1;
        settings.lagMaxMs = 3 * kHour;
        auto picture = forecast(one, compacting(), settings, kNow);
        QCOMPARE(picture.when, When::ByLag);
        QCOMPARE(picture.inMs, kHour + 1);
        settings.lagMaxMs = kHour;
        QCOMPARE(forecast(one, compacting(), settings, kNow).when, When::Now);
        // The clean part is not late, however old it is.
        one.cleanOffset = 20;
        QVERIFY(forecast(one, compacting(), settings, kNow).when != When::Now);
    }

    void withoutWritesTheActiveSegmentStaysOpen() {
        auto one = survey({slice(0, kDay), slice(1, kDay)});
        one.segmentBases = {0, 20};
        one.cleanOffset = 20;
        QCOMPARE(forecast(one, compacting(), compacting(), kNow).when, When::NoWrites);
    }

    void theActiveSegmentIsClosedAfterItsTime() {
        // All of it is active, begun a day ago, and written to until now: closed in six days.
        auto one = survey({slice(0, kDay), slice(1, kMinute, 900)});
        one.segmentBases = {0};
        const auto picture = forecast(one, compacting(), compacting(), kNow);
        QCOMPARE(picture.when, When::ByRatio);
        QCOMPARE(picture.inMs, 6 * kDay);
        QCOMPARE(picture.removableBytes, 0.0);
        QCOMPARE(picture.removableLaterBytes, 900.0);
        auto settings = compacting();
        settings.lagMaxMs = 2 * kDay; // closes it sooner
        QCOMPARE(forecast(one, compacting(), settings, kNow).inMs, kDay);
    }

    void tombstonesPastTheirDeadlineGo() {
        auto first = slice(0, kDay);
        first.tombstones = 5;
        first.expired = 3;
        first.expiredBytes = 150;
        auto one = survey({first, slice(1, kHour), slice(2, kMinute)});
        one.segmentBases = {0, 10, 20};
        one.cleanOffset = 10;
        one.tombstones = 5;
        one.deadlines = {{kNow - 5, 3}, {kNow + kHour, 2}};
        const auto picture = forecast(one, compacting(), compacting(), kNow);
        QCOMPARE(picture.removableBytes, 150.0);
        QCOMPARE(picture.expiredTombstones, 3);
        QCOMPARE(picture.nextDeadlineMs, kNow + kHour);
        QCOMPARE(picture.cleanBytes, 850.0);
    }

    void segmentsAreGuessedFromSizeAndTime() {
        auto settings = compacting();
        settings.segmentBytes = 2500;
        auto one = survey({slice(0, kDay), slice(1, kDay), slice(2, kDay), slice(3, kDay), slice(4, kDay)});
        auto segments = segmentsOf(one, settings);
        QCOMPARE(segments.size(), 3);
        QCOMPARE(segments[1].first, 20);
        // The last compaction ended at a segment.
        one.cleanAtLeast = 10;
        one.cleanAtMost = 30;
        segments = segmentsOf(one, settings);
        QCOMPARE(segments.size(), 3);
        QCOMPARE(segments[2].first, 30);
        settings.segmentBytes = 1 << 30;
        settings.segmentMs = kHour;
        one = survey({slice(0, 3 * kHour), slice(1, kHour + 2 * kMinute), slice(2, kMinute)});
        QCOMPARE(segmentsOf(one, settings).size(), 3);
        QVERIFY(forecast(one, settings, settings, kNow).segmentsEstimated);
    }

    void deletionTakesWholeSegments() {
        CompactionSettings settings;
        settings.retentionMs = 2 * kHour;
        auto one = survey({slice(0, 5 * kHour), slice(1, 3 * kHour), slice(2, kHour), slice(3, kMinute)});
        one.segmentBases = {0, 10, 20, 30};
        auto picture = forecast(one, settings, settings, kNow);
        QCOMPARE(picture.removableBytes, 2000.0);
        QCOMPARE(picture.when, When::Now);
        settings.retentionMs = 6 * kHour;
        picture = forecast(one, settings, settings, kNow);
        QCOMPARE(picture.removableBytes, 0.0);
        QCOMPARE(picture.when, When::ByAge);
        QCOMPARE(picture.inMs, kHour);
        settings.retentionBytes = 2500;
        QCOMPARE(forecast(one, settings, settings, kNow).removableBytes, 1000.0);
        settings = {};
        settings.retentionMs = kNoLimit;
        QCOMPARE(forecast(one, settings, settings, kNow).when, When::Never);
        // One that is written to is closed first, and grows old then; one that rests goes as it is.
        one = survey({slice(0, kDay), slice(1, kMinute)});
        one.segmentBases = {0};
        settings.retentionMs = kHour;
        QCOMPARE(forecast(one, settings, settings, kNow).when, When::ByAge);
        QCOMPARE(forecast(one, settings, settings, kNow).inMs, 6 * kDay + kHour);
        one = survey({slice(0, kDay), slice(1, 2 * kHour)});
        one.segmentBases = {0};
        const auto rests = forecast(one, settings, settings, kNow);
        QCOMPARE(rests.when, When::Now);
        QCOMPARE(rests.removableBytes, 2000.0);
        QCOMPARE(rests.activeBytes, 0.0);
    }

    void aPolicyNotAppliedYet() {
        auto one = survey({slice(0, kHour, 0), slice(1, kHour, 700), slice(2, kMinute)});
        one.segmentBases = {0, 10, 20};
        CompactionSettings deleting;
        QCOMPARE(forecast(one, deleting, deleting, kNow).removableBytes, 0.0);
        QCOMPARE(forecast(one, deleting, compacting(), kNow).removableBytes, 700.0);
        // Messages without a key cannot stay in a compacted topic.
        one.slices[0].keyless = 4;
        one.slices[0].keylessBytes = 400;
        QCOMPARE(forecast(one, deleting, compacting(), kNow).removableBytes, 1100.0);
    }

    void oddNumbersGiveNoNonsense() {
        for (const auto& one : {survey({}), survey({slice(0, -kDay)}), survey({slice(0, kNow)})}) {
            auto settings = compacting();
            settings.deletes = true;
            settings.lagMinMs = kNoLimit;
            settings.segmentMs = kNoLimit;
            settings.retentionMs = 0;
            for (const qint64 lag : {qint64(0), kNoLimit}) {
                settings.lagMaxMs = lag;
                const auto picture = forecast(one, settings, settings, kNow);
                QVERIFY(picture.bytes() >= 0 && picture.bytes() <= one.bytes + 1e-6);
                QVERIFY(picture.inMs >= -1);
                QVERIFY(picture.dirtyRatio >= 0 && picture.dirtyRatio <= 1);
            }
        }
    }

    void settingsAreReadAsTheClusterTellsThem() {
        const auto settings = CompactionSettings::of({{QStringLiteral("cleanup.policy"), QStringLiteral("compact, delete")}, {QStringLiteral("min.cleanable.dirty.ratio"), QStringLiteral("0.3")},
            {QStringLiteral("retention.ms"), QStringLiteral("-1")}, {QStringLiteral("segment.bytes"), QStringLiteral("nonsense")}, {QStringLiteral("max.compaction.lag.ms"), QStringLiteral("9223372036854775807")}});
        QVERIFY(settings.compacts && settings.deletes);
        QCOMPARE(settings.dirtyRatioMin, 0.3);
        QCOMPARE(settings.retentionMs, kNoLimit);
        QCOMPARE(settings.segmentBytes, 1LL << 30);
        QCOMPARE(settings.lagMaxMs, kNoLimit);
    }

    void theTopicIsTheSumOfItsPartitions() {
        auto a = survey({slice(0, kHour), slice(1, kHour, 900), slice(2, kMinute)});
        a.segmentBases = {0, 10, 20};
        auto b = a;
        b.partition = 1;
        b.segmentBases.clear();
        const auto all = forecast(QList<PartitionSurvey>{a, b}, compacting(), compacting(), kNow);
        QCOMPARE(all.bytes, 6000.0);
        QCOMPARE(all.removableBytes, 900.0); // of b everything is held to be active
        QCOMPARE(all.when, When::Now);
        QVERIFY(all.estimated);
    }

    void thePreviewKeepsRetentionAndCompactionApart() {
        // Compaction removes 9 messages, and retention the 20 that are older than two hours.
        TopicSurvey topic;
        topic.partitions = {survey({slice(0, 5 * kHour), slice(1, 3 * kHour, 900), slice(2, kMinute)})};
        topic.partitions[0].segmentBases = {0, 10, 20};
        CompactionSettings deleting;
        deleting.retentionMs = 2 * kHour;
        const auto says = [](const CleanupPreview& preview, const char* text) {
            return preview.sentences.join(u' ').contains(QLatin1String(text));
        };
        auto preview = previewCleanup(&topic, deleting, deleting, kNow);
        QCOMPARE(preview.headline, QStringLiteral("Messages are deleted after 2 h"));
        QVERIFY(says(preview, "Retention permanently deletes about 20 messages") &&
                says(preview, "Compaction is off") &&
                says(preview, "Turning it on would remove about 9 of 30 messages"));
        QCOMPARE(preview.freedBytes, 2000);

        auto both = deleting;
        both.compacts = true;
        preview = previewCleanup(&topic, deleting, both, kNow);
        QCOMPARE(preview.headline, QStringLiteral("30 messages become 21"));
        QCOMPARE(preview.freedBytes, 900);
        QVERIFY(says(preview, "Compaction permanently removes 9 messages") &&
                says(preview, "Retention permanently deletes about 20 messages"));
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
        QVERIFY(preview().sentences.join(u' ').contains(u"once the active segments have rolled"));
        QVERIFY(preview().sentences.last().contains(u"max.compaction.lag.ms"));
        topic.partitions[0].weight = 2;
        QCOMPARE(preview().headline, QStringLiteral("20 messages become about 11"));
        topic.partitions[0].complete = false;
        QCOMPARE(preview().headline, QStringLiteral("A sample of 20 messages becomes about 11"));
        QVERIFY(!preview().keys.contains(u"Every") && preview().caveats.first().startsWith(u"Not all"));
        topic.partitions[0].keyless = 3;
        QVERIFY(preview().hasKeyless && preview().keys.contains(u"3 messages without a key"));
    }
};

SAMSA_TEST(ForecastTest)
#include "forecast_test.moc"
