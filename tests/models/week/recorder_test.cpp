// What the recorder makes of awkward answers. The simulated week covers the ordinary ones.
#include "models/series/history.h"
#include "models/session/clock_watch.h"
#include "models/session/current_rate.h"
#include "models/session/recorder.h"
#include "models/timeline/timeline_store.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

namespace tests::recorder {

using namespace models;
using namespace Qt::StringLiterals;
using series::Quantity;
using timeline::Jump;

/// One partition that gets 100 messages a second, and a group that reads it.
struct Rig {
    void poll(qint64 slackMs = 0) {
        const timeline::Moment moment{nowMs + slackMs, slackMs};
        recorder.noteEnd(partition, topicId, end, moment);
        session::TopicsSnapshot topics;
        topics.topics.emplaceBack().name = partition.topic;
        topics.topics[0].partitions = {{0, 1, {1}, {1}, begin, end, bytes}};
        topics.rowOfName.insert(partition.topic, 0);
        recorder.noteTopics(topics, moment.timeMs);
        recorder.measure({}, topics, moment.timeMs);

        session::Group group;
        group.id = u"billing"_s;
        group.hasProtocol = hasProtocol;
        auto& seen = group.partitions.emplaceBack();
        seen.partition = partition;
        seen.begin = begin;
        seen.end = end;
        seen.committed = committed;
        seen.leaderEpoch = epoch;
        seen.lag = group.lag = end - seen.position();
        seen.deletedUnread = std::max<qint64>(0, begin - committed - markers);
        if (hasMember) {
            seen.memberId = u"one"_s;
            group.members = {{seen.memberId, {}, {}, {}, {partition}}};
        }
        recorder.noteGroup(group, moment);
        const session::Recording recording = recorder.take();
        if (recording.clockWentBackMs > 0)
            store.rewind(recording.rewoundToMs);
        store.add(recording.measurements);
    }
    /// The group reads `speed` messages a second, and commits every `commitSeconds`.
    void run(int seconds, qint64 speed, int commitSeconds = 5) {
        for (int second = 1; second <= seconds; ++second) {
            nowMs += 1000;
            end += 100;
            if (second % commitSeconds == 0)
                committed = std::min(end, committed + speed * commitSeconds);
            poll();
        }
    }
    [[nodiscard]] series::Pieces pieces(Quantity quantity) const {
        const auto* series = quantity == Quantity::ReadPerSecond
                                 ? store.series(recorder.timeline().readKey(u"billing"_s))
                                 : store.series({quantity, series::Scope::Topic, partition.topic});
        return series == nullptr ? series::Pieces() : series->pieces();
    }
    [[nodiscard]] double peak(Quantity quantity) const {
        double highest = 0;
        for (const auto& piece : pieces(quantity))
            highest = std::max(highest, piece.source == series::Source::Watched ? piece.value() : 0);
        return highest;
    }
    [[nodiscard]] qint64 total(Quantity quantity) const {
        return std::llround(series::totalOf(pieces(quantity), 0, 2 * nowMs).amount);
    }
    [[nodiscard]] QList<std::pair<Jump::Kind, qint64>> jumps() const {
        QList<std::pair<Jump::Kind, qint64>> all;
        for (const auto& jump : recorder.timeline().groupOf(u"billing"_s)->jumps)
            all.append({jump.kind, jump.to - jump.from});
        return all;
    }

    [[nodiscard]] double rate() const {
        return session::currentRate(recorder.timeline().logOf(partition)->ends, recorder.timeline().resumedMs);
    }
    /// One message arrives every 20 seconds, and is read at once.
    void trickle(int seconds) {
        for (int second = 0; second < seconds; ++second) {
            nowMs += 1000;
            committed = end += nowMs % 20'000 == 0 ? 1 : 0;
            poll();
        }
    }

    session::Recorder recorder;
    series::MetricsStore store;
    client::TopicPartition partition{u"orders"_s, 0};
    QString topicId = u"first"_s;
    qint64 nowMs = 1'800'000'000'000, begin = 0, end = 0, committed = 0;
    qint64 bytes = -1;
    qint64 markers = 0; ///< Offsets after the commit that are known to be no messages.
    int epoch = -1;
    bool hasMember = true, hasProtocol = true;
};

class RecorderTest : public QObject {
    Q_OBJECT
    using Jumps = QList<std::pair<Jump::Kind, qint64>>;

private slots:
    void readingIsSpreadBetweenCommits() {
        Rig rig;
        rig.poll();
        rig.run(1800, 1000, 30);
        QCOMPARE(rig.total(Quantity::ReadPerSecond), rig.committed);
        QVERIFY(rig.peak(Quantity::ReadPerSecond) < 105);
    }

    void aCommitJustAfterTheStartMakesNoSpike() {
        Rig rig;
        rig.end = 11'700;
        rig.poll();
        rig.run(3, 4000, 3);
        rig.run(600, 1000, 120);
        QVERIFY(rig.peak(Quantity::ReadPerSecond) > 95 && rig.peak(Quantity::ReadPerSecond) < 105);
    }

    void aSlowAnswerMakesNoSpike() {
        Rig rig;
        rig.poll();
        rig.run(10, 100);
        // The broker answers at once, but its answer takes three seconds to arrive.
        rig.nowMs += 1000;
        rig.end += 100;
        rig.poll(1500);
        rig.nowMs += 2000;
        rig.end += 200;
        rig.run(10, 100);
        QVERIFY(rig.peak(Quantity::MessagesPerSecond) < 135);
        QCOMPARE(rig.total(Quantity::MessagesPerSecond), rig.end);
    }

    void anAnswerFromBeforeASleepIsDropped() {
        using session::ClockWatch;
        QCOMPARE(ClockWatch::momentOf({1000, 0}, {1100, 100}), (std::optional(timeline::Moment{1050, 50})));
        QVERIFY(!ClockWatch::momentOf({1000, 0}, {6100, 100}));
        QVERIFY(!ClockWatch::momentOf({1000, 0}, {121'000, 120'000}));
        QVERIFY(!ClockWatch::momentOf({9000, 0}, {7100, 100}));
    }

    void aStepOfTheClockMakesNoSpike_data() {
        QTest::addColumn<qint64>("stepMs");
        for (const qint64 stepMs : {-3'600'000, -40'000, -900, 900, 20'000, 3'600'000})
            QTest::addRow("%lld", stepMs) << stepMs;
    }
    void aStepOfTheClockMakesNoSpike() {
        QFETCH(const qint64, stepMs);
        Rig rig;
        rig.poll();
        rig.run(120, 100);
        rig.nowMs += stepMs;
        if (stepMs < 0)
            rig.recorder.noteClockWentBack(-stepMs);
        rig.run(60, 100);
        QVERIFY(rig.peak(Quantity::MessagesPerSecond) < 101 && rig.peak(Quantity::ReadPerSecond) < 101);
        QCOMPARE(rig.total(Quantity::MessagesPerSecond), rig.end);
        QCOMPARE(rig.pieces(Quantity::MessagesPerSecond).last().endMs, rig.nowMs);
    }

    void aRecreatedTopicMakesNoSpikeAndNoReset() {
        for (const qint64 newEnd : {50, 90'000}) {
            Rig rig;
            rig.poll();
            rig.run(60, 100);
            rig.topicId = u"second"_s;
            rig.committed = rig.end = newEnd;
            rig.run(60, 100);
            QVERIFY(rig.peak(Quantity::MessagesPerSecond) < 101 && rig.peak(Quantity::ReadPerSecond) < 130);
            QCOMPARE(rig.jumps(), Jumps());
        }
    }

    void expiredMessagesAreNotRead_data() {
        QTest::addColumn<bool>("seenBefore");
        QTest::addColumn<bool>("toEnd");
        QTest::newRow("the deletion is seen first") << true << false;
        QTest::newRow("both are seen at once") << false << false;
        QTest::newRow("it continues at the end") << true << true;
    }
    void expiredMessagesAreNotRead() {
        QFETCH(const bool, seenBefore);
        QFETCH(const bool, toEnd);
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        rig.begin = rig.committed + 520;
        if (seenBefore)
            rig.run(2, 0);
        rig.committed = toEnd ? rig.end : rig.begin + 20;
        Jumps expected{{Jump::Kind::Expired, 520}};
        if (toEnd)
            expected.append({Jump::Kind::Skip, rig.end - rig.begin});
        rig.run(60, 10);
        QCOMPARE(rig.jumps(), expected);
        QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 20);
    }

    void messagesThatWereReadBeforeTheirDeletionHaveNotExpired() {
        Rig rig;
        rig.poll();
        rig.run(300, 1000, 60);
        rig.run(50, 1000, 60);
        rig.begin = rig.end - 1000; // Retention is shorter than the time between two commits.
        rig.run(10, 1000, 60);
        rig.committed = rig.end;
        rig.run(1, 0);
        QCOMPARE(rig.jumps(), Jumps());
        QCOMPARE(rig.total(Quantity::ReadPerSecond), rig.committed);
    }

    void aStepThatIsTooFastForReadingIsALoss_data() {
        QTest::addColumn<int>("seconds");
        QTest::addColumn<int>("step");
        QTest::addColumn<bool>("isLoss");
        QTest::newRow("a short spurt") << 25 << 450 << false;
        QTest::newRow("the same step in less time") << 15 << 450 << true;
        QTest::newRow("a larger commit just after a poll") << 2 << 300 << false;
    }
    void aStepThatIsTooFastForReadingIsALoss() {
        QFETCH(const int, seconds);
        QFETCH(const int, step);
        QFETCH(const bool, isLoss);
        Rig rig;
        const auto pollAfter = [&rig](qint64 passedSeconds, qint64 length) {
            rig.nowMs += passedSeconds * 1000;
            rig.end += passedSeconds * 100;
            rig.committed += length;
            rig.poll();
        };
        for (int i = 0; i < 10; ++i)
            pollAfter(25, 250);
        const qint64 deleted = step - 50;
        rig.begin = rig.committed + deleted;
        pollAfter(seconds, step);
        QCOMPARE(rig.jumps(), (isLoss ? Jumps{{Jump::Kind::Expired, deleted}} : Jumps()));
    }

    void passingADeletedMarkerIsNoLoss() {
        Rig rig;
        rig.poll();
        rig.run(100, 1000);
        rig.markers = 1;
        rig.begin = ++rig.end;
        rig.end += 5000;
        rig.run(10, 1000);
        QCOMPARE(rig.jumps(), Jumps());
    }

    void aSkipIsNotReading() {
        for (const int epoch : {-1, 3}) {
            Rig rig;
            rig.hasMember = false;
            rig.poll();
            rig.run(60, 0);
            rig.epoch = epoch;
            rig.committed = 5000;
            rig.run(60, 0);
            QCOMPARE(rig.total(Quantity::ReadPerSecond), 0);
            QCOMPARE(rig.jumps(), epoch < 0 ? (Jumps{{Jump::Kind::Skip, 5000}}) : Jumps());
        }
    }

    void aConsumerThatCrashesBetweenTwoPollsSkipsNothing() {
        for (const bool namesEpochs : {false, true}) {
            Rig rig;
            rig.epoch = namesEpochs ? 3 : -1;
            rig.poll();
            rig.run(60, 100);
            rig.hasMember = false;
            rig.epoch = -1;
            rig.run(40, 0);
            rig.committed += 300;
            rig.run(40, 0);
            // Only the commit of a group whose consumers name epochs is certainly a tool's.
            QCOMPARE(rig.jumps(), namesEpochs ? (Jumps{{Jump::Kind::Skip, 300}}) : Jumps());
        }
    }

    void readingAfterAStallIsNotDrawnIntoIt() {
        for (const int secondsBefore : {0, 60}) { // Without the first, the time between its commits is not known.
            Rig rig;
            rig.poll();
            rig.run(secondsBefore, 100);
            rig.run(300, 0);
            const qint64 wentOnMs = rig.nowMs;
            rig.run(120, 1000);
            // A piece is about five seconds long, so the first may begin a moment early.
            const auto inStall =
                series::totalOf(rig.pieces(Quantity::ReadPerSecond), wentOnMs - 290'000, wentOnMs - 1000);
            QCOMPARE(inStall.amount, 0.0);
            QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 1001);
            QVERIFY(secondsBefore == 0 || rig.total(Quantity::ReadPerSecond) == rig.committed);
        }
    }

    void aSlowTopicHasASteadyRateUntilItStops() {
        Rig rig;
        rig.trickle(60);
        for (int second = 0; second < 900; ++second) {
            rig.trickle(1);
            QCOMPARE(rig.rate(), 0.05);
        }
        rig.nowMs += 35'000; // Samsa is restarted.
        ++rig.end;
        rig.trickle(1);
        QVERIFY(rig.rate() > 0.04 && rig.rate() < 0.06);
        for (int second = 0; second < 70; ++second) {
            rig.nowMs += 1000;
            rig.poll();
        }
        QCOMPARE(rig.rate(), 0.0);
    }

    void aTopicThatGrewDuringALongBreakIsNotCalledIdleAtOnce() {
        Rig rig;
        rig.trickle(100);
        rig.nowMs += 3'600'000;
        rig.end += 180;
        rig.trickle(10);
        QVERIFY(std::isnan(rig.rate()));
        rig.trickle(60);
        QVERIFY(rig.rate() > 0.04 && rig.rate() < 0.06);
    }

    void bytesFollowTheMessagesHoweverSizesAreRead() {
        Rig rig;
        rig.end = 1000;
        rig.bytes = 12'000;
        rig.poll();
        for (const int seconds : {15, 15, 1, 15, 2, 15, 15, 15}) {
            rig.run(seconds - 1, 0);
            rig.bytes = 12 * (rig.end + 100);
            rig.run(1, 0);
        }
        QCOMPARE(qRound(rig.peak(Quantity::BytesPerSecond)), 1200);
        QCOMPARE(rig.total(Quantity::BytesPerSecond), 12 * (rig.end - 1000));
        for (int i = 0; i < 8; ++i) { // The messages become ten times as large.
            rig.run(14, 0);
            rig.bytes += 120LL * 1500;
            rig.run(1, 0);
        }
        QCOMPARE(qRound(rig.pieces(Quantity::BytesPerSecond).last().value()), 12'000);
    }

    void aShortJobIsReadingOnceItHasARhythm() {
        Rig rig;
        rig.hasMember = false;
        rig.epoch = 3;
        rig.poll();
        rig.run(4 * 3600, 1000, 3600);
        QCOMPARE(rig.total(Quantity::ReadPerSecond), rig.committed / 2);
        rig.run(1500, 1000, 1500); // A tool skips to the end between two runs.
        QCOMPARE(rig.total(Quantity::ReadPerSecond), 2 * 360'000);
    }

    void aSkipIsNotReadingWhereConsumersNeverJoin() {
        Rig rig;
        rig.hasMember = rig.hasProtocol = false;
        rig.poll();
        rig.run(300, 1000);
        rig.run(1200, 0);
        rig.committed = rig.end;
        rig.run(300, 1000);
        QCOMPARE_GT(rig.total(Quantity::ReadPerSecond), 57'000);
        QCOMPARE_LE(rig.total(Quantity::ReadPerSecond), 60'000);
        QCOMPARE(rig.jumps(), Jumps());
    }

    void aSkipJustBeforeAConsumerStartsIsNotReading() {
        for (const auto& [epoch, seconds] : {std::pair(-1, 60), std::pair(3, 300)}) {
            Rig rig;
            rig.hasMember = false;
            rig.epoch = epoch;
            rig.poll();
            rig.run(seconds, 0);
            rig.committed = rig.end;
            rig.hasMember = true;
            rig.run(60, 100, 1);
            QVERIFY(rig.total(Quantity::ReadPerSecond) > 5000);
            QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 101);
        }
    }

    void anUndoneResetIsNotReading() {
        Rig rig;
        rig.poll();
        rig.run(300, 100);
        rig.hasMember = false;
        const qint64 committed = std::exchange(rig.committed, 0);
        rig.run(10, 0);
        rig.committed = committed;
        rig.epoch = 3;
        rig.hasMember = true;
        rig.run(60, 100, 1);
        QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 101);
    }

    void theFirstAnswerAfterAGroupWasStaleCounts() {
        Rig rig;
        rig.poll();
        rig.nowMs += 20'000;
        session::Group stale;
        stale.id = u"billing"_s;
        stale.lagCertainty = Certainty::stale(rig.nowMs - 20'000, {});
        rig.recorder.noteUnreadGroup(stale, rig.nowMs);
        rig.poll(10);
        QCOMPARE(rig.recorder.timeline().groupOf(stale.id)->partitions.first().lag, 0);
    }

    void expiredMessagesAreNotReadAfterASleep() {
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        rig.nowMs += 600'000;
        rig.end += 60'000;
        rig.committed += 6000;
        rig.run(20, 10);
        rig.begin = rig.committed + 520;
        rig.committed = rig.begin + 20;
        rig.run(60, 10);
        QCOMPARE(rig.jumps(), (Jumps{{Jump::Kind::Expired, 520}}));
        QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 20);
    }

    void theNextStepTellsWhetherTheFirstOneWasALoss_data() {
        QTest::addColumn<int>("speed");
        QTest::addColumn<int>("lost");
        QTest::newRow("a slow consumer has jumped") << 10 << 520;
        QTest::newRow("a fast consumer has read") << 110 << 0;
    }
    void theNextStepTellsWhetherTheFirstOneWasALoss() {
        QFETCH(const int, speed);
        QFETCH(const int, lost);
        Rig rig;
        rig.end = 50'000;
        rig.poll();
        rig.run(4, 0);
        rig.begin = 520;
        rig.committed = 550;
        rig.run(1, 0);
        rig.run(60, speed);
        QCOMPARE(rig.jumps(), (lost > 0 ? Jumps{{Jump::Kind::Expired, lost}} : Jumps()));
        QCOMPARE(rig.total(Quantity::ReadPerSecond), 60 * speed);
    }

    void aSpurtPastTheStartIsReadingOnlyIfItLasts_data() {
        QTest::addColumn<int>("nextSpeed");
        QTest::addColumn<bool>("isExact");
        QTest::newRow("it stays fast") << 15 << true;
        QTest::newRow("it is slow again") << 10 << false;
        QTest::newRow("it stops") << 0 << false;
    }
    void aSpurtPastTheStartIsReadingOnlyIfItLasts() {
        QFETCH(const int, nextSpeed);
        QFETCH(const bool, isExact);
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        const qint64 spurtMs = rig.nowMs;
        rig.run(4, 0);
        rig.begin = rig.committed + 40;
        rig.committed += 75;
        rig.run(1, 0);
        rig.run(120, nextSpeed);
        const auto total = series::totalOf(rig.pieces(Quantity::ReadPerSecond), spurtMs - 60'000, spurtMs + 60'000);
        QCOMPARE(total.isExact, isExact);
        QVERIFY(rig.pieces(Quantity::ReadPerSecond).last().endMs > spurtMs + 60'000);
        QCOMPARE(rig.jumps(), Jumps());
    }

    void aJumpCountsAlthoughRetentionHasMovedOnSince() {
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        rig.begin = rig.committed + 520;
        rig.run(4, 0);
        rig.committed = rig.begin + 50;
        rig.begin += 400;
        rig.run(1, 0);
        QCOMPARE(rig.jumps(), (Jumps{{Jump::Kind::Expired, 520}}));
        QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 20);
    }

    void aJumpCountsAlthoughItsCommitCameAfterTheNextDeletion() {
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        const qint64 earlierBegin = rig.committed + 520;
        rig.begin = earlierBegin + 400;
        rig.run(4, 0);
        rig.committed = earlierBegin + 50;
        rig.run(1, 0);
        QCOMPARE(rig.jumps(), (Jumps{{Jump::Kind::Expired, 520}}));
        QVERIFY(rig.peak(Quantity::ReadPerSecond) <= 20);
    }

    void oneJumpThatPassedForReadingHidesNoLaterOnes() {
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        rig.committed += 520; // The commit is seen before the deletion.
        rig.run(1, 0);
        rig.begin = rig.committed;
        for (int deletion = 0; deletion < 3; ++deletion) {
            rig.run(20, 10);
            rig.begin = rig.committed + 520;
            rig.run(4, 0);
            rig.committed = rig.begin + 20;
            rig.run(1, 0);
        }
        QCOMPARE(rig.jumps(), Jumps(3, {Jump::Kind::Expired, 520}));
    }

    void theSpeedOfAGroupIsStillKnownAfterItsMessagesExpired() {
        Rig rig;
        rig.poll();
        rig.run(100, 10);
        rig.begin = rig.committed + 520;
        rig.committed = rig.begin + 20;
        rig.run(10, 10);
        const auto& commits = rig.recorder.timeline().groupOf(u"billing"_s)->partitions.first().commits;
        QCOMPARE(commits.at(rig.nowMs) - commits.at(rig.nowMs - 60'000), 60 * 10 + 20);
    }

    void aLossMakesNoStepWhereThePastJoins() {
        Rig earlier;
        earlier.poll();
        earlier.run(100, 10);
        Rig rig;
        std::tie(rig.nowMs, rig.end, rig.committed) = std::tie(earlier.nowMs, earlier.end, earlier.committed);
        rig.poll();
        rig.run(30, 10);
        rig.begin = rig.committed + 520;
        rig.committed = rig.begin + 20;
        rig.run(30, 10);
        rig.recorder.takePast(*earlier.recorder.timeline().groupOf(u"billing"_s));
        const auto& commits = rig.recorder.timeline().groupOf(u"billing"_s)->partitions.first().commits;
        QCOMPARE(commits.last() - commits.points.first().offset, 160 * 10 + 20);
    }

    void thePastTellsWhatAMemberWithoutACommitOwes() {
        Rig earlier;
        earlier.committed = -1;
        earlier.poll();
        earlier.end = 5;
        earlier.nowMs += 20'000;
        earlier.poll();
        timeline::GroupRecord past = *earlier.recorder.timeline().groupOf(u"billing"_s);
        past.partitions.first().pastEnds = earlier.recorder.timeline().logOf(earlier.partition)->ends;
        Rig rig;
        std::tie(rig.nowMs, rig.end, rig.committed) = std::tie(earlier.nowMs, earlier.end, earlier.committed);
        rig.poll();
        rig.recorder.takePast(past);
        rig.nowMs += 1000;
        rig.poll();
        QCOMPARE(rig.recorder.timeline().groupOf(u"billing"_s)->partitions.first().clearMs, earlier.nowMs - 20'000);
    }

    void theTimelineOutlivesTheProgram() {
        const QTemporaryDir folder;
        const auto history = series::History::open(folder.filePath(u"history.db"_s)).value();
        // An earlier release has left the time at which a backlog began.
        const auto left = history->database()->run<qint64>([](store::Connection& connection) {
            return connection.insert("INSERT INTO log_end VALUES('dev', 'orders', 1, 40, 5000, 6000)");
        });
        QVERIFY(left.result().has_value());
        const auto released = timeline::readTimeline(*history, u"dev"_s).result().value();
        QCOMPARE(released.logOf({u"orders"_s, 1})->ends.stillSinceMs(), 5000);

        Rig rig;
        rig.poll();
        rig.run(600, 50);
        rig.committed = 7;
        rig.run(10, 50);
        QVERIFY(timeline::saveTimeline(*history, u"dev"_s, rig.recorder.take().timeline).result().has_value());
        QVERIFY(timeline::readTimeline(*history, u"dev"_s).result().value() == rig.recorder.timeline());
    }
};

SAMSA_TEST(RecorderTest)

} // namespace tests::recorder

#include "recorder_test.moc"
