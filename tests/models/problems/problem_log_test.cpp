// When a problem ends, and what survives a restart.
#include "models/problems/problem_log.h"
#include "models/problems/watched_problems.h"
#include "models/series/history.h"
#include "tests/support/test_registry.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using models::problems::Problem;
using models::problems::ProblemLog;

class ProblemLogTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kStartMs = 1'800'000'000'000;
    const Problem m_stalled{.kind = Problem::Kind::Stalled, .subject = u"billing"_s, .cause = u"stuck"_s};
    qint64 m_nowMs = kStartMs;

    /// Reports every five seconds that the subject is fine. Returns the seconds after which its problem ended, or -1.
    int recover(ProblemLog& log, const Problem& problem, int secondsMax) {
        for (int seconds = 0; seconds <= secondsMax; seconds += 5) {
            log.reportFine(problem.kind, problem.subject, m_nowMs += 5000);
            if (log.find(problem.kind, problem.subject) == nullptr)
                return seconds;
        }
        return -1;
    }

private slots:
    void init() { m_nowMs = kStartMs; }

    void aProblemEndsWhenItsRecoveryBegan() {
        ProblemLog log;
        log.report(m_stalled, m_nowMs);
        QCOMPARE(recover(log, m_stalled, 3600), 120);
        const Problem ended = log.ended(kStartMs, m_nowMs).value(0);
        QCOMPARE(ended.startMs, kStartMs);
        QCOMPARE(ended.endMs, kStartMs + 5000);
        QVERIFY(!ended.endedEarlier);

        const Problem broker{.kind = Problem::Kind::BrokerDown, .subject = u"2"_s};
        log.report(broker, m_nowMs);
        QCOMPARE(recover(log, broker, 3600), 10);
    }

    void thePastMovesAStartBackAndIsNotAnnounced() {
        ProblemLog log;
        Problem seen = m_stalled;
        seen.beganEarlier = true;
        log.report(seen, m_nowMs);
        const QSignalSpy began(&log, &ProblemLog::began);
        Problem lasting = m_stalled, over = m_stalled;
        lasting.startMs = kStartMs - 3'600'000;
        lasting.seenMs = kStartMs - 20'000;
        over.startMs = kStartMs - 7'200'000;
        over.seenMs = over.endMs = over.startMs + 600'000;
        for (int reading = 0; reading < 2; ++reading) {
            log.takePast(over);
            log.takePast(lasting);
        }
        QCOMPARE(log.open().size(), 1);
        QCOMPARE(log.open().first().startMs, lasting.startMs);
        QVERIFY(!log.open().first().beganEarlier && log.open().first().isReconstructed);
        QCOMPARE(log.ended(0, kStartMs).size(), 1);
        QCOMPARE(log.ended(0, kStartMs).first().endMs, over.endMs);
        QCOMPARE(began.size(), 0);
    }

    void aLongerPastReplacesTheFragmentThatAShorterOneSaw() {
        ProblemLog log;
        Problem past = m_stalled;
        past.startMs = kStartMs;
        past.seenMs = kStartMs + 3'600'000;
        log.takePast(past);
        QVERIFY(log.ended(0, past.seenMs).first().endedEarlier);
        past.startMs += 1'800'000;
        past.beganEarlier = true;
        past.seenMs = past.endMs = kStartMs + 10'800'000;
        log.takePast(past);
        const auto ended = log.ended(0, past.endMs);
        QCOMPARE(ended.size(), 1);
        QCOMPARE(ended.first().startMs, kStartMs);
        QCOMPARE(ended.first().endMs, past.endMs);
        QVERIFY(!ended.first().beganEarlier && !ended.first().endedEarlier);
    }

    void thePastTellsWhenAProblemEndedInABreak() {
        ProblemLog log;
        log.report(m_stalled, m_nowMs);
        m_nowMs += 36'000'000;
        QVERIFY(recover(log, m_stalled, 3600) > 0);
        QVERIFY(log.ended(0, m_nowMs).first().endedEarlier);
        Problem past = m_stalled;
        past.startMs = kStartMs - 1000;
        past.seenMs = past.endMs = kStartMs + 900'000;
        log.takePast(past);
        const auto ended = log.ended(0, m_nowMs);
        QCOMPARE(ended.size(), 1);
        QCOMPARE(ended.first().startMs, kStartMs);
        QCOMPARE(ended.first().endMs, past.endMs);
        QVERIFY(!ended.first().endedEarlier);
    }

    void aProblemThatLastedOrCameBackRecoversMoreSlowly() {
        ProblemLog log;
        const QSignalSpy began(&log, &ProblemLog::began);
        log.report(m_stalled, m_nowMs);
        QCOMPARE(recover(log, m_stalled, 100), -1);
        log.report(m_stalled, m_nowMs);
        QCOMPARE(began.size(), 1);
        QCOMPARE(recover(log, m_stalled, 3600), 240);

        log.report(m_stalled, m_nowMs += 86'400'000);
        log.report(m_stalled, m_nowMs += 86'400'000);
        QCOMPARE(recover(log, m_stalled, 3600), 900);
    }

    void timeThatWasNotWatchedProvesNoRecovery() {
        ProblemLog log;
        log.report(m_stalled, m_nowMs);
        m_nowMs += 300'000;
        QCOMPARE(recover(log, m_stalled, 20), -1);
        m_nowMs += 3'600'000;
        QCOMPARE(recover(log, m_stalled, 3600), 100);
        QVERIFY(log.findEnded(m_stalled.kind, m_stalled.subject)->endedEarlier);
    }

    void anotherKindKeepsTheRecordAndEndsItsMuting() {
        ProblemLog log;
        log.report(m_stalled, m_nowMs);
        const qint64 id = log.open().first().id;
        log.mute({id}, Problem::kUntilItChanges);
        log.report(m_stalled, m_nowMs += 5000);
        QVERIFY(log.open().first().isMuted(m_nowMs));
        log.report({.kind = Problem::Kind::Behind, .subject = m_stalled.subject}, m_nowMs += 5000);
        QCOMPARE(log.open().size(), 1);
        QCOMPARE(log.open().first().id, id);
        QCOMPARE(log.open().first().startMs, kStartMs);
        QVERIFY(!log.open().first().isMuted(m_nowMs));
    }

    void aStepOfTheClockKeepsDurations() {
        ProblemLog log;
        log.report(m_stalled, m_nowMs);
        QCOMPARE(recover(log, m_stalled, 60), -1);
        m_nowMs -= 3'600'000;
        log.shift(-3'600'000, m_nowMs);
        QCOMPARE(recover(log, m_stalled, 3600), 55);
        QCOMPARE(log.findEnded(m_stalled.kind, m_stalled.subject)->startMs, kStartMs - 3'600'000);
    }

    void aStepOfTheClockLeavesEndedProblemsWhereTheyWere() {
        ProblemLog log;
        for (const qint64 startMs : {kStartMs, kStartMs + 600'000}) {
            log.report(m_stalled, startMs);
            log.reportGone(m_stalled.kind, m_stalled.subject, startMs + 60'000);
        }
        QList<Problem> expected = log.ended(0, 2 * kStartMs);
        expected.first().endMs = kStartMs + 630'000;
        log.shift(-40'000, kStartMs + 630'000);
        QCOMPARE(log.ended(0, 2 * kStartMs), expected);
    }

    void aChangeOfKindOutlivesARestart() {
        const QTemporaryDir folder;
        const auto history = models::series::History::open(folder.filePath(u"history.db"_s)).value();
        const qint64 stoppedMs = kStartMs + 3'600'000;
        {
            ProblemLog log;
            log.attach(history, u"dev"_s);
            QTRY_VERIFY(!log.isReading());
            log.report({.kind = Problem::Kind::Behind, .subject = u"billing"_s}, kStartMs);
            QCOMPARE(log.open().first().kindSinceMs(), kStartMs);
            log.report({.kind = Problem::Kind::Stopped, .subject = u"billing"_s, .startMs = stoppedMs},
                       stoppedMs + 90'000);
        }
        ProblemLog log;
        log.attach(history, u"dev"_s);
        QTRY_VERIFY(!log.isReading());
        QCOMPARE(log.open().first().startMs, kStartMs);
        QCOMPARE(log.open().first().kindSinceMs(), stoppedMs);
        log.reportGone(Problem::Kind::Stopped, u"billing"_s, stoppedMs + 120'000);
        ProblemLog later;
        later.attach(history, u"dev"_s);
        QTRY_VERIFY(!later.isReading());
        QCOMPARE(later.findEnded(Problem::Kind::Stopped, u"billing"_s)->kindSinceMs(), stoppedMs);
    }

    void thePastDatesAChangeOfKind() {
        const qint64 stoppedMs = kStartMs + 600'000, resumedMs = kStartMs + 900'000;
        for (const bool sawItSlow : {false, true}) {
            ProblemLog log;
            if (sawItSlow)
                log.report({.kind = Problem::Kind::Behind, .subject = u"billing"_s}, kStartMs);
            Problem stop{
                .kind = Problem::Kind::Stopped, .subject = u"billing"_s, .startMs = resumedMs, .beganEarlier = true};
            log.report(stop, resumedMs + 20'000);
            QVERIFY(log.open().first().kindBeganEarlier());
            stop.startMs = kStartMs;
            stop.beganEarlier = false;
            stop.kindChangedMs = stoppedMs;
            stop.seenMs = resumedMs;
            log.takePast(stop);
            const Problem record = log.open().first();
            QCOMPARE(record.startMs, kStartMs);
            QCOMPARE(record.kindSinceMs(), stoppedMs);
            QVERIFY(!record.kindBeganEarlier());
        }
    }

    void commandsReadTheProblemsOfAWatcherThatHasNotLongStopped() {
        const QTemporaryDir folder;
        const auto history = models::series::History::open(folder.filePath(u"history.db"_s)).value();
        QVERIFY(history->claim(u"dev"_s, u"id"_s).result());
        ProblemLog log;
        log.attach(history, u"dev"_s);
        QTRY_VERIFY(!log.isReading());
        log.report(m_stalled, m_nowMs);
        const auto count = [&](const QString& key, const QString& clusterId) {
            return models::problems::readWatchedProblems(*history, key, clusterId, m_nowMs).size();
        };
        QCOMPARE(count(u"dev"_s, u"id"_s), 1);
        QCOMPARE(count(u"dev"_s, u"another"_s), 0);
        QCOMPARE(count(u"prod"_s, u"id"_s), 0);
        m_nowMs += 480'000;
        QCOMPARE(count(u"dev"_s, u"id"_s), 0);
        models::series::PiecesByKey measured;
        measured[{}].append({kStartMs, m_nowMs - 30'000, 10});
        QVERIFY(history->append(u"dev"_s, measured).result());
        QCOMPARE(count(u"dev"_s, u"id"_s), 1);
        m_nowMs += 480'000;
        QCOMPARE(count(u"dev"_s, u"id"_s), 0);
    }

    void aRecoveryOutlivesARestart() {
        const QTemporaryDir folder;
        const auto history = models::series::History::open(folder.filePath(u"history.db"_s)).value();
        qint64 recoveredMs = 0;
        {
            ProblemLog log;
            log.attach(history, u"dev"_s);
            QTRY_VERIFY(!log.isReading());
            log.report(m_stalled, m_nowMs);
            QCOMPARE(recover(log, m_stalled, 60), -1);
            recoveredMs = log.open().first().recoveringSinceMs;
        }
        m_nowMs += 600'000;
        ProblemLog log;
        log.attach(history, u"dev"_s);
        QTRY_VERIFY(!log.isReading());
        QVERIFY(recover(log, m_stalled, 3600) > 0);
        QCOMPARE(log.findEnded(m_stalled.kind, m_stalled.subject)->endMs, recoveredMs);
    }

    void aLossMayBeLargerAfterABreak() {
        const QTemporaryDir folder;
        const auto history = models::series::History::open(folder.filePath(u"history.db"_s)).value();
        const Problem loss{.kind = Problem::Kind::Expired, .subject = u"billing"_s, .amount = 520};
        const auto mayBeLarger = [](const ProblemLog& log) {
            return sentenceOf(log.open().first()).contains(u"perhaps more");
        };
        {
            ProblemLog log;
            log.attach(history, u"dev"_s);
            QTRY_VERIFY(!log.isReading());
            log.report(loss, m_nowMs);
            QCOMPARE(recover(log, loss, 200), -1);
            QVERIFY(!mayBeLarger(log));
        }
        ProblemLog restarted;
        restarted.attach(history, u"dev"_s);
        QTRY_VERIFY(!restarted.isReading());
        QVERIFY(mayBeLarger(restarted));

        ProblemLog woken;
        woken.report(loss, m_nowMs);
        woken.reportFine(loss.kind, loss.subject, m_nowMs += 600'000);
        QVERIFY(mayBeLarger(woken));
    }

    void savedProblemsMergeWithThoseThatWereReportedFirst() {
        const QTemporaryDir folder;
        const auto history = models::series::History::open(folder.filePath(u"history.db"_s)).value();
        const Problem loss{.kind = Problem::Kind::Expired,
                           .subject = u"billing"_s,
                           .amount = 520,
                           .partitions = {{u"orders"_s, 1}},
                           .lostUpTo = {{{u"orders"_s, 1}, 9000}}};
        Problem open, ended;
        {
            ProblemLog log;
            log.attach(history, u"dev"_s);
            QTRY_VERIFY(!log.isReading());
            log.report(loss, m_nowMs);
            log.reportGone(loss.kind, loss.subject, m_nowMs += 1000);
            log.report(m_stalled, m_nowMs);
            log.mute({log.open().first().id}, Problem::kUntilItChanges);
            open = log.open().first();
            ended = *log.findEnded(loss.kind, loss.subject);
        }
        ProblemLog log;
        const QSignalSpy began(&log, &ProblemLog::began);
        log.attach(history, u"dev"_s);
        log.report(m_stalled, m_nowMs += 86'400'000);
        log.report({.kind = Problem::Kind::Silent, .subject = u"orders"_s}, m_nowMs);
        QTRY_VERIFY(!log.isReading());
        open.seenMs = m_nowMs;
        QCOMPARE(log.open().size(), 2);
        QCOMPARE(log.open().first(), open);
        QCOMPARE(log.ended(0, m_nowMs), QList{ended});
        QCOMPARE(began.size(), 1);
        QCOMPARE(began.first().first().value<Problem>().subject, u"orders"_s);

        ProblemLog other;
        other.attach(history, u"prod"_s);
        QTRY_VERIFY(!other.isReading());
        QVERIFY(other.open().isEmpty());
    }
};

SAMSA_TEST(ProblemLogTest)
#include "problem_log_test.moc"
