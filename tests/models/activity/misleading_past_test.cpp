// Old timestamps and deleted messages must not make the past tell of something that did not happen.
#include "tests/models/activity/scripted_group.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using tests::ScriptedGroup;

class MisleadingPastTest : public QObject {
    Q_OBJECT
    std::shared_ptr<ScriptedGroup> m_group;

    static qint64 at(double minutes) { return ScriptedGroup::at(minutes); }

    [[nodiscard]] activity::GroupPast pastUntil(qint64 nowMs) const {
        m_group->offsets->nowMs = nowMs;
        past::Budget budget = past::Budget::ofGroup();
        activity::Reconstructor reconstructor(m_group->offsets, m_group, nullptr);
        return reconstructor.readGroup({m_group->name, past::Period::rounded(at(0), nowMs)}, budget).value();
    }
    static series::Pieces piecesOf(const activity::GroupPast& past, series::Quantity quantity) {
        return past.series.value({quantity, series::Scope::Group, past.group}).pieces;
    }
    static double longestDelayMs(const activity::GroupPast& past) {
        double longestMs = 0;
        for (const series::Piece& piece : piecesOf(past, series::Quantity::TimeBehind))
            longestMs = std::max(longestMs, piece.value());
        return longestMs;
    }

private slots:
    void init() { m_group = std::make_shared<ScriptedGroup>(); }

    void oldTimestampsMakeNoStall_data() {
        QTest::addColumn<double>("stampedAt");
        QTest::addColumn<bool>("isRestarted");
        QTest::newRow("a resend of earlier messages") << 6.0 << false;
        QTest::newRow("a resend to a consumer that restarts") << 6.0 << true;
        QTest::newRow("a backfill into the idle time") << 12.0 << false;
    }
    void oldTimestampsMakeNoStall() {
        QFETCH(const double, stampedAt);
        QFETCH(const bool, isRestarted);
        m_group->run(at(0), at(10));
        if (isRestarted) {
            m_group->leave(at(15), 1);
            m_group->join(at(15.1), 2);
        }
        m_group->write(QList<qint64>(5, at(stampedAt)));
        m_group->commit(at(20), m_group->log().timestamps.size());
        m_group->run(at(25), at(30));
        const activity::GroupPast past = pastUntil(at(30));
        QCOMPARE(past.problems.size(), 0);
        QCOMPARE_LE(longestDelayMs(past), 10'000);
    }

    void aResendDoesNotBackdateTheStallThatItCauses() {
        m_group->run(at(0), at(10));
        m_group->write({at(6)});
        QCOMPARE(pastUntil(at(40)).problems.size(), 0);
    }

    void aStallInTheLastBatchIsStillFound() {
        m_group->run(at(0), at(10));
        m_group->write(QList<qint64>(10, at(11)));
        m_group->commit(at(11.1), m_group->log().timestamps.size() - 5);
        const auto problems = pastUntil(at(40)).problems;
        QCOMPARE(problems.size(), 1);
        QCOMPARE_LE(std::abs(problems.first().startMs - at(11.1)), 10'000);
    }

    void aGroupThatKeepsUpWithOldEventsIsNotBehind() {
        m_group->run(at(20), at(50), true, 15 * series::kMinuteMs);
        const activity::GroupPast past = pastUntil(at(50));
        QCOMPARE(past.problems.size(), 0);
        QCOMPARE_LE(longestDelayMs(past), 10'000);
    }

    void aStallEndsAtItsCommitAndHasNoReading() {
        m_group->run(at(0), at(10));
        m_group->run(at(10), at(13.5), false);
        m_group->run(at(13.5), at(30));
        const activity::GroupPast past = pastUntil(at(30));
        QCOMPARE(past.problems.size(), 1);
        QCOMPARE_LE(std::abs(past.problems.first().startMs - at(10)), 10'000);
        QCOMPARE(past.problems.first().endMs, at(13.5) + 5000);
        const series::Pieces read = piecesOf(past, series::Quantity::ReadPerSecond);
        QCOMPARE(qRound(series::totalOf(read, at(10.5), at(13.5)).amount), 0);
        QCOMPARE(qRound(series::totalOf(read, at(13.5), at(15)).amount), 300);
    }

    // Two messages a second arrive, the group reads one in two seconds, and retention keeps three minutes.
    void aGroupThatRetentionOvertakesGetsNoSurgeAndNoReadingForIt() {
        m_group->write(tests::ModelOffsets::every(500, at(0), at(20)));
        qint64 position = 0, lost = 0;
        for (qint64 timeMs = at(0) + 4000; timeMs <= at(20); timeMs += 4000) {
            if ((timeMs - at(0)) % 32'000 == 0)
                m_group->log().begin = std::max<qint64>(0, (timeMs - at(3)) / 500);
            lost += std::max<qint64>(0, m_group->log().begin - position);
            position = std::max(position, m_group->log().begin) + 2;
            m_group->commit(timeMs, position);
        }
        const activity::GroupPast past = pastUntil(at(20));
        for (const auto& problem : past.problems)
            QVERIFY2(problem.cause == u"too-slow" && problem.beganEarlier, qPrintable(problem.cause));
        for (const series::Piece& piece : piecesOf(past, series::Quantity::ReadPerSecond))
            QVERIFY2(piece.value() <= 0.7 && (piece.value() >= 0.3 || piece.endMs <= at(1)),
                     qPrintable(u"%1 at %2"_s.arg(piece.value()).arg(piece.startMs - at(0))));
        const timeline::Progress progress = past.record.partitions.value(0);
        QVERIFY(!progress.pastEnds.isEmpty());
        for (const auto& [timeMs, offset] : progress.pastEnds.points)
            QCOMPARE_LE(std::abs(offset - (timeMs - at(0)) / 500), 1);
        const timeline::Trail& commits = progress.commits;
        QCOMPARE_LE(commits.last() - commits.points.first().offset, (commits.lastMs() - commits.firstMs()) / 2000 + 2);
        qint64 found = 0;
        for (const timeline::Jump& jump : past.record.jumps)
            found += jump.kind == timeline::Jump::Kind::Expired ? jump.to - jump.from : 0;
        QVERIFY2(found <= lost && found >= lost * 9 / 10, qPrintable(u"%1 of %2"_s.arg(found).arg(lost)));
    }

    void aStopIsFoundAfterRetentionHasDeletedAllItsMessages() {
        m_group->offsets->topics[m_group->name].retentionMs = series::kMinuteMs;
        m_group->run(at(0), at(10));
        m_group->leave(at(10) + 100, 1);
        m_group->run(at(10), at(12.5), false);
        m_group->join(at(12.5), 2);
        m_group->run(at(12.5), at(14.5));
        m_group->log().begin = m_group->log().timestamps.size() - 60;
        const auto found = pastUntil(at(14.5)).problems;
        QCOMPARE(found.size(), 1);
        QCOMPARE_LE(std::abs(found.first().startMs - at(10)), 10'000);
        QCOMPARE(found.first().endMs, at(12.5) + 5000);
        QCOMPARE(sentenceOf(found.first()), u"Group orders was not reading, and messages may have expired unread."_s);
    }

    void aCatchUpCountsAtItsCommit() {
        m_group->run(at(0), at(5));
        m_group->run(at(5), at(10), false);
        m_group->commit(at(10) + 2000, m_group->log().timestamps.size());
        m_group->run(at(10), at(15));
        const series::Pieces read = piecesOf(pastUntil(at(15)), series::Quantity::ReadPerSecond);
        QCOMPARE(series::totalOf(read, at(6), at(10)).amount, 0.0);
        QCOMPARE_GE(series::totalOf(read, at(10), at(11)).amount, 300.0);
    }

    void aJobIsNotSaidToKeepRestarting() {
        m_group->leave(at(0) + 1000, 1);
        for (int run = 0; run < 8; ++run) {
            m_group->run(at(3 * run), at(3 * run + 2.5), false);
            m_group->join(at(3 * run + 2.5), 2 + run);
            m_group->run(at(3 * run + 2.5), at(3 * run + 3));
            m_group->leave(at(3 * run + 3) + 100, 2 + run);
        }
        QCOMPARE(pastUntil(at(24.5)).changes.last().title, u"The group ran from time to time"_s);
    }

    void aLargeStepOverMessagesThatWereDeletedLaterIsNoLoss() {
        m_group->run(at(0), at(5));
        m_group->run(at(5), at(8), false);
        m_group->run(at(8), at(20));
        m_group->log().begin = 450;
        QCOMPARE(pastUntil(at(20)).record.jumps.size(), 0);
    }
};

SAMSA_TEST(MisleadingPastTest)
#include "misleading_past_test.moc"
