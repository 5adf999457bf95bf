// Each cause of a wrong count, on a model of a cluster.
#include "tests/models/past/topic_reading.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using tests::TopicReading;

class TopicDoubtsTest : public QObject {
    Q_OBJECT

    static qint64 at(qint64 step) { return TopicReading::at(step); }

private slots:
    void aPlainTopicIsExact() {
        for (const bool knowsNewestTimestamp : {true, false}) {
            TopicReading reading(8);
            reading.cluster.knowsNewestTimestamp = knowsNewestTimestamp;
            reading.write(2, 4);
            reading.write(6, 7, 1000);
            reading.write(3, 4, 1, 2);
            QCOMPARE(reading.read(), u"0 0 10 11 0 0 1000 0"_s);
            QCOMPARE(reading.log().partitions[0].firstMessageMs, at(2) + 1);
            QCOMPARE(reading.log().partitions[2].lastMessageMs, at(3) + 1);
            const auto ends = knownEnds(reading.log(), 0);
            QCOMPARE(ends.at(at(5)), 20.0);
            QCOMPARE(ends.points.last(), (timeline::Trail::Point{at(8), 1020}));
        }
    }

    void whatRetentionRemovedIsUnknownUnlessItWasRead() {
        TopicReading early(6), late(6);
        early.write(0, 6);
        late.write(0, 6);
        QCOMPARE(early.read(), u"10 10 10 10 10 10"_s);
        early.partition().begin = late.partition().begin = 25;
        QCOMPARE(early.read(), u"10 10 10 10 10 10"_s);
        QCOMPARE(late.read(), u"? ? ? 10 10 10"_s);

        const auto written = writtenIn(late.logs, partitionsOf(late.log()), late.period);
        QCOMPARE(written.doubts, (QList<series::Doubt>{{at(0), at(3), true, u"older messages have been deleted"_s}}));
        QCOMPARE(written.pieces.first(), (series::Piece{at(3), at(4), 10, series::Source::Reconstructed}));
    }

    void aPurgedTopicIsKnownFromTheFirstLookOn() {
        TopicReading reading(2);
        reading.write(0, 1);
        reading.partition().begin = 10;
        QCOMPARE(reading.read(), u"? ?"_s);
        reading.write(4, 5);
        reading.cluster.nowMs = reading.period.toMs = at(6);
        QCOMPARE(reading.read(), u"? ? 0 0 10 0"_s);
    }

    void aSmallUnknownPartitionMakesASumApproximateButNeverZero() {
        TopicReading reading(4);
        reading.write(0, 2, 100);
        reading.write(0, 1, 2, 1);
        reading.partition(1).begin = 2;
        QCOMPARE(reading.read(), u"~100 ~100 ? ?"_s);
    }

    void compactionGivesNoFalseZero() {
        for (const std::optional<bool> setting : {std::optional(true), std::optional(false), std::optional<bool>()}) {
            TopicReading reading(8);
            reading.topic().isCompacted = setting;
            reading.write(0, 3);
            reading.write(5, 7);
            for (qint64 offset = 10; offset < 20; ++offset)
                reading.partition().compacted.insert(offset);
            reading.partition().compacted.insert(45); // Without the setting, a sample has to meet a gap.
            QCOMPARE(reading.read(), u"? ? ~10 0 0 ~10 ~10 0"_s);
            QVERIFY(reading.counts[1].reason.contains(u"compaction removes messages from orders"));
        }
    }

    void compactionGivesNoFalseSpike() {
        TopicReading reading(8);
        reading.topic().isCompacted = true;
        reading.write(0, 8);
        reading.write(0, 8, 10, 1);
        for (qint64 offset = 15; offset < 60; ++offset)
            reading.partition().compacted.insert(offset);
        QCOMPARE(reading.read(), u"~20 ? ~10 ~10 ~10 ~10 ~20 ~20"_s);
    }

    void aSpikeOfOldMessagesIsApproximate() {
        TopicReading reading(8);
        reading.write(0, 7);
        QCOMPARE(reading.read(), u"10 10 10 10 10 10 10 0"_s);
        reading.cluster.write(reading.name, 0, {at(7) + 1});
        reading.cluster.write(reading.name, 0, tests::ModelOffsets::every(6000, at(1), at(2)));
        reading.write(8, 9);
        reading.cluster.nowMs = reading.period.toMs = at(9);
        QCOMPARE(reading.read(), u"10 10 10 10 10 10 10 ~101 10"_s);
    }

    void aFutureTimestampHidesWhatFollows() {
        TopicReading reading(6);
        reading.write(0, 2);
        reading.cluster.write(reading.name, 0, {at(9)});
        reading.write(2, 6);
        reading.topic().mayRead = false; // It takes no sample to see this.
        QCOMPARE(reading.read(), u"~10 ? ? ? ? ?"_s);
        QVERIFY(reading.counts[3].reason.contains(u"future timestamp"));
        QVERIFY(!endAt(reading.log(), 0, at(4)));
        const auto points = knownEnds(reading.log(), 0).points;
        QCOMPARE(points.last(2), (QList<timeline::Trail::Point>{{at(1) + 1, 10}, {at(6), 61}}));
    }

    void aSampleFindsATimestampThatWasInTheFuture() {
        for (const qsizetype futureMessages : {1, 15}) {
            TopicReading reading(9);
            reading.write(0, 2);
            reading.cluster.write(reading.name, 0, QList<qint64>(futureMessages, at(6) + 5));
            reading.write(2, 9);
            QCOMPARE(reading.read(), u"10 ? ? ? ? ? ? 10 10"_s);
        }
    }

    void aResendAfterAPauseBlamesNoFutureTimestamp() {
        TopicReading reading(8);
        reading.write(0, 2);
        reading.cluster.write(reading.name, 0, {at(6) + 5});
        reading.cluster.write(reading.name, 0, tests::ModelOffsets::every(60'000, at(1), at(2)));
        QCOMPARE(reading.read(), u"10 10 0 0 0 0 ~11 0"_s);
    }

    void aVerdictOfAWrongClockIsNotKept() {
        TopicReading reading(6);
        reading.write(0, 2);
        reading.write(4, 6);
        reading.cluster.nowMs = reading.period.toMs = at(3);
        QVERIFY(reading.read().endsWith(u'?'));
        reading.reopen();
        reading.cluster.nowMs = reading.period.toMs = at(6);
        QCOMPARE(reading.read(), u"10 10 0 0 10 10"_s);
        QCOMPARE(reading.log().partitions[0].lastMessageMs, reading.partition().timestamps.last());
    }

    void disorderAndTransactionsAreApproximate() {
        TopicReading disordered(3), transactional(3);
        for (const qint64 timeMs : tests::ModelOffsets::every(10'000, at(0), at(3)))
            disordered.cluster.write(disordered.name, 0, {timeMs, timeMs - 300'000});
        QCOMPARE(disordered.read(), u"~120 ~120 ~120"_s);
        transactional.topic().isTransactional = true;
        transactional.write(0, 1);
        transactional.write(2, 3);
        QCOMPARE(transactional.read(), u"~10 0 ~10"_s);
        QVERIFY(transactional.counts[0].reason.contains(u"aborted"));
    }

    void messagesWithoutTimestampsAreUnknown() {
        TopicReading reading(2);
        reading.cluster.write(reading.name, 0, {-1, -1});
        QCOMPARE(reading.read(), u"? ?"_s);
        QCOMPARE(reading.counts[0].reason, u"the messages have no timestamps"_s);
    }

    void missingRightsAndLeadersAreNamed() {
        TopicReading reading(4);
        reading.write(0, 1);
        reading.write(2, 3);
        reading.topic().mayRead = false;
        QCOMPARE(reading.read(), u"~10 ? ~10 0"_s);
        QVERIFY(reading.counts[1].reason.contains(u"is not allowed to read the messages"));
        const auto refused = reading.cluster.sampled;
        reading.read();
        QCOMPARE(reading.cluster.sampled, refused);

        reading.topic().mayRead = true;
        reading.cluster.nowMs = at(6);
        QCOMPARE(reading.read(), u"10 0 10 0"_s);
        reading.partition(1).hasLeader = false;
        QCOMPARE(reading.read(), u"? ? ? ?"_s);
        QCOMPARE(reading.counts[0].reason, u"partition 1 has no reachable leader"_s);
        QVERIFY(mayKnowMoreLater(reading.log()));

        reading.logs.clear();
        reading.topic().mayDescribe = false;
        reading.read();
        QCOMPARE(countsIn(reading.log(), 0, reading.period).first(),
                 (past::StepCount{-1, u"this login is not allowed to describe the topic"_s}));
        QVERIFY(!mayKnowMoreLater(reading.log()));
    }

    void tieredStorageIsReadOnlyOnRequest() {
        TopicReading reading(5);
        reading.write(0, 5);
        reading.partition().localBegin = 25;
        QCOMPARE(reading.read(), u"? ? ? 10 10"_s);
        QVERIFY(reading.budget.hasLeftTieredStorage && reading.counts[0].reason.contains(u"tiered"));
        QCOMPARE(reading.cluster.remoteReads, 0);
        reading.budget.allowsTieredStorage = true;
        QCOMPARE(reading.read(), u"10 10 10 10 10"_s);
        QVERIFY(!reading.budget.hasLeftTieredStorage);
    }

    void theBudgetIsSpentOnTheNewestSteps() {
        TopicReading reading(144);
        reading.write(0, 144);
        reading.budget.limit.requests = 60;
        const QString first = reading.read();
        QVERIFY2(first.startsWith(u"? ? ?") && first.endsWith(u" 10"_s.repeated(40)), qPrintable(first));
        QVERIFY(reading.budget.hasRunOut && reading.budget.spent.requests <= 60);
        QCOMPARE(reading.counts.first().reason, past::budgetError().why);
        reading.read();
        QCOMPARE(reading.read(), u"10 "_s.repeated(144).trimmed());
    }

    void aQuietTopicCostsFewLookups() {
        TopicReading reading(144);
        reading.write(3, 4);
        reading.write(140, 141);
        reading.read();
        QCOMPARE_LE(reading.budget.spent.requests, 45);
        reading.write(300, 301);
        reading.cluster.nowMs = reading.period.toMs = at(301);
        QVERIFY(reading.read().endsWith(u" 0 0 10"));
        QCOMPARE_LE(reading.budget.spent.requests, 8);
    }

    void aLivePageAsksOnlyAboutThePresent() {
        TopicReading reading(48);
        reading.write(0, 48, 100);
        reading.read();
        const auto lookups = reading.log().partitions[0].lookups.size(), samples = reading.cluster.sampled.size();
        for (qint64 nowMs = at(48) + 5000; nowMs < at(49); nowMs += 5000) {
            reading.cluster.write(reading.name, 0, {nowMs - 1000, nowMs + 5});
            reading.period.toMs = nowMs;
            reading.cluster.nowMs = nowMs + 20;
            reading.read();
            QCOMPARE_LE(reading.budget.spent.requests, 4);
        }
        QCOMPARE_LE(reading.log().partitions[0].lookups.size(), lookups + 3);
        QCOMPARE(reading.cluster.sampled.size(), samples);
    }

    void theEarlierLifeOfARecreatedTopicIsUnknown() {
        TopicReading reading(3);
        reading.write(0, 3);
        reading.read();
        reading.topic() = {.id = u"second"_s};
        reading.partition();
        QCOMPARE(reading.read(), u"? ? ?"_s);
        reading.write(1, 3, 100);
        reading.reopen();
        QCOMPARE(reading.read(), u"? ~100 100"_s);
        QVERIFY(!endAt(reading.log(), 0, at(1)));
        QCOMPARE(knownEnds(reading.log(), 0).points.first(), (timeline::Trail::Point{at(1) + 1, 0}));
        reading.partition() = {}; // A truncation does not make the earlier life known.
        reading.write(2, 3);
        QCOMPARE(reading.read(), u"? ? 10"_s);
    }

    void theHistoryThatARewindAbandonedIsForgotten() {
        for (const qint64 messages : {30, 500}) {
            for (const bool isStored : {true, false}) {
                TopicReading reading(4);
                reading.write(0, 3);
                QCOMPARE(reading.read(), u"10 10 10 0"_s);
                reading.partition() = {};
                reading.write(3, 4, messages);
                if (isStored)
                    reading.reopen();
                else
                    reading.cluster.nowMs += series::kMinuteMs;
                QCOMPARE(reading.read(), u"0 0 0 %1"_s.arg(messages));
            }
        }
    }

    void aRewindOfOnlyTheLastMessagesIsNoticed() {
        TopicReading reading(2);
        reading.write(0, 1);
        QCOMPARE(reading.read(), u"10 0"_s);
        reading.partition().timestamps.last() = at(1) + 5;
        reading.reopen();
        QCOMPARE(reading.read(), u"9 1"_s);
    }

    void retentionAndCompactionAreNoRewind() {
        TopicReading reading(3);
        reading.topic().isCompacted = true;
        reading.write(0, 3);
        QCOMPARE(reading.read(), u"~10 ~10 ~10"_s);
        reading.partition().compacted = {20, 21};
        reading.reopen();
        QCOMPARE(reading.read(), u"~10 ~10 ~10"_s);
        reading.partition().begin = 25;
        reading.reopen();
        QCOMPARE(reading.read(), u"~10 ~10 ~10"_s);
    }

    void messagesLoadedAfterALookAreFound() {
        TopicReading reading(3);
        reading.partition();
        QCOMPARE(reading.read(), u"0 0 0"_s);
        reading.write(0, 1);
        QCOMPARE(reading.read(), u"10 0 0"_s);
        reading.write(1, 3);
        QCOMPARE(reading.read(), u"10 10 10"_s);
    }
};

SAMSA_TEST(TopicDoubtsTest)
#include "topic_doubts_test.moc"
