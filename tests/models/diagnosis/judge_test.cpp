// Each planted problem gives one record, and healthy groups and topics give none.
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/group_status.h"
#include "models/diagnosis/judge.h"
#include "tests/models/diagnosis/judged_cluster.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using models::problems::Problem;
using tests::JudgedCluster;

class JudgeTest : public QObject {
    Q_OBJECT
    const QString m_name = u"a"_s;

private slots:
    void aStallIsRecordedFromItsStartToItsEnd() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        cluster.run(300);
        QCOMPARE(cluster.records(), u"");
        const qint64 stalledMs = cluster.nowMs;
        reader.speed = 0;
        cluster.run(90);
        QCOMPARE(cluster.records(), u"stalled a");
        QCOMPARE(cluster.openProblem().startMs, stalledMs);
        QCOMPARE(cluster.openProblem().cause, u"stuck");
        QVERIFY(!cluster.openProblem().beganEarlier);
        QCOMPARE(models::diagnosis::statusOf(cluster.session, cluster.session.groups()->groups.first()).name,
                 u"stalled");

        const qint64 resumedMs = cluster.nowMs;
        reader.speed = 1000;
        cluster.run(60);
        QCOMPARE(cluster.records(), u"stalled a");
        cluster.run(120);
        QCOMPARE(cluster.records(), u"stalled a ended");
        QVERIFY(cluster.session.problems()->ended(0, cluster.nowMs).first().endMs - resumedMs <= 15'000);
        QStringList titles;
        for (const auto& event : cluster.session.events()->events())
            titles.append(event.title);
        QCOMPARE(titles.join(u", "), u"group stalled, group no longer stalled");
    }

    void aSecondCrashLoopHasItsOwnStart() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        const auto crash = [&reader](int seconds) {
            reader.speed = 0;
            reader.member += seconds % 15 == 10 ? 1 : 0;
        };
        cluster.run(300);
        cluster.run(240, crash);
        ++reader.member;
        reader.speed = 1000;
        cluster.run(420);
        QCOMPARE(cluster.records(), u"stalled a ended");
        const qint64 againMs = cluster.nowMs;
        cluster.run(240, crash);
        QCOMPARE(cluster.records(), u"stalled a ended, stalled a");
        QCOMPARE_GE(cluster.openProblem().startMs, againMs);
    }

    void theWriteRateCountsOnlyTheTimeOfKnownEnds() {
        constexpr qint64 kNowMs = JudgedCluster::kStartMs;
        models::diagnosis::History history;
        history.fromMs = history.resumedMs = kNowMs - 600'000;
        history.nowMs = kNowMs;
        history.lag = {0, {}};
        auto& partition = history.partitions.emplaceBack();
        partition.hasCommit = true;
        partition.lag = 0;
        partition.commits.points = {{history.fromMs, 0}, {kNowMs, 300}};
        partition.log.ends.points = {{kNowMs - 10'000, 295}, {kNowMs, 300}};
        QCOMPARE(models::diagnosis::diagnose(history).writtenPerSecond, 0.5);
    }

    void aLossAcrossABreakIsNotCalledWhole() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        const auto overtake = [&reader](int seconds) {
            reader.speed = 2;
            reader.begin = seconds % 60 == 55 ? reader.committed + 300 : reader.begin;
        };
        const auto sentence = [&] {
            return sentenceOf(*cluster.session.problems()->find(Problem::Kind::Expired, m_name));
        };
        cluster.run(300);
        cluster.run(300, overtake);
        QVERIFY2(!sentence().contains(u"perhaps more"), qPrintable(sentence()));
        cluster.sleep(600);
        cluster.run(180, overtake);
        QVERIFY2(sentence().contains(u"perhaps more"), qPrintable(sentence()));
        models::diagnosis::Diagnosis found{.findings = {{.cause = models::diagnosis::Cause::Expired}, {}}};
        addRecordedLoss(found, *cluster.session.problems()->find(Problem::Kind::Expired, m_name));
        QVERIFY2(found.first().sentence.contains(u"perhaps more"), qPrintable(found.first().sentence));
    }

    void aDiagnosisGivesTheCountOfTheRecord() {
        using models::diagnosis::Cause;
        Problem loss{.kind = Problem::Kind::Expired, .subject = m_name, .amount = 500, .partitions = {{m_name, 0}}};
        const auto sentenceBeside = [&loss](qint64 counted) {
            models::diagnosis::Diagnosis found;
            if (counted > 0)
                found.findings.prepend({.cause = Cause::Expired, .figures = {{u"lost"_s, counted}}});
            addRecordedLoss(found, loss);
            return found.first().sentence;
        };
        for (const qint64 counted : {0, 300, 500, 700}) {
            QVERIFY2(sentenceBeside(counted).startsWith(u"About 500 "), qPrintable(sentenceBeside(counted)));
            QCOMPARE(sentenceBeside(counted).contains(u"perhaps more"), counted > 500);
        }
        for (const qint64 counted : {300, 500}) {
            models::diagnosis::Diagnosis recent;
            recent.findings.prepend(
                {.cause = Cause::Expired, .figures = {{u"lost"_s, counted}, {u"isLowerBound"_s, true}}});
            addRecordedLoss(recent, loss);
            QCOMPARE(recent.first().sentence.contains(u"perhaps more"), counted == 500);
        }
        loss.beganEarlier = true;
        QVERIFY(sentenceBeside(0).contains(u"perhaps more"));
    }

    void lossesThatThePastShowsLaterAreCountedOnce() {
        using models::timeline::Jump;
        JudgedCluster cluster;
        cluster.readers[m_name].begin = 10'000;
        cluster.readers[m_name].end = cluster.readers[m_name].committed = 20'000;
        cluster.run(900);
        models::timeline::Timeline timeline = *cluster.session.timeline();
        models::problems::ProblemLog log;
        models::diagnosis::LossJudge judge;
        const auto lostWithJump = [&](int seconds, qint64 from) {
            auto& jumps = timeline.groups[m_name].jumps;
            jumps.append(
                {Jump::Kind::Expired, JudgedCluster::kStartMs + seconds * 1000, {m_name, 0}, from, from + 100});
            std::ranges::sort(jumps, {}, &Jump::timeMs);
            for (int round = 0; round < 2; ++round)
                judge.judge({timeline, log, cluster.nowMs}, *cluster.session.groups(), *cluster.session.topics());
            return log.open().value(0).amount;
        };
        QCOMPARE(lostWithJump(60, 1000), 100);
        timeline.resumedMs = JudgedCluster::kStartMs + 600'000;
        QCOMPARE(lostWithJump(660, 5000), 200);
        QCOMPARE(lostWithJump(480, 4000), 300);
        QCOMPARE(lostWithJump(300, 3000), 400);
        QCOMPARE(lostWithJump(720, 6000), 500);
    }

    void aStallBeforeTheFirstCommitMayBeARareCommit() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name] = {.written = 0, .speed = 0};
        cluster.run(300);
        reader.written = 10;
        cluster.run(90);
        QCOMPARE(cluster.records(), u"stalled a");
        const auto row = [&cluster] {
            return models::watch::Watcher::of(&cluster.session)->attention().problems.value(0);
        };
        QCOMPARE(sentenceOf(cluster.openProblem()), u"Group a is stalled, or commits only rarely.");
        QCOMPARE(row().label, u"No commits");
        QCOMPARE(row().sentence, u"a is stuck in a-0, or commits only rarely.");
        cluster.run(900);
        QCOMPARE(row().label, u"Stalled");
        QCOMPARE(row().sentence, u"a is stuck in a-0.");
    }

    void aGroupThatCommitsRarelyIsNeverCalledStalled() {
        for (const int apartSeconds : {120, 200, 300}) {
            JudgedCluster cluster;
            auto& reader = cluster.readers[m_name] = {.written = 0, .speed = 0};
            cluster.run(300);
            reader.written = 10;
            QSet<QString> labels;
            cluster.run(3600, [&](int seconds) {
                reader.speed = seconds % apartSeconds == 100 ? 1000 : 0;
                for (const Problem& problem : cluster.session.problems()->open())
                    labels.insert(labelOf(problem));
            });
            QCOMPARE(labels, QSet{u"No commits"_s});
            QCOMPARE(cluster.records(), u"stalled a ended");
        }
    }

    void aCrashLoopStaysOneStall() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        cluster.run(300);
        reader.speed = 0;
        cluster.run(120);
        cluster.run(3600, [&](int seconds) {
            reader.member = seconds % 300 < 20 ? 2 + seconds / 300 : 0;
            QCOMPARE(cluster.records(), u"stalled a");
        });
        cluster.run(900);
        QCOMPARE(cluster.records(), u"stopped a");
    }

    void aGroupBehindAnOpenTransactionIsStalled() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        cluster.run(300);
        reader.speed = 0;
        reader.isHeldByTransaction = true;
        cluster.run(75); // A stream processor's checkpoints are often a minute apart.
        QCOMPARE(cluster.records(), u"");
        cluster.run(45);
        QCOMPARE(cluster.records(), u"stalled a");
        QCOMPARE(cluster.openProblem().cause, u"open-transaction");
    }

    void aShortOutageNeitherBeginsNorEndsAProblemOfAGroup() {
        JudgedCluster cluster;
        cluster.readers[u"healthy"_s] = cluster.readers[m_name] = {};
        cluster.run(300);
        cluster.readers[m_name].speed = 0;
        cluster.run(200);
        cluster.run(300, [&](int seconds) {
            for (auto& reader : cluster.readers)
                reader.isLeaderDown = seconds >= 10 && seconds < 60;
            cluster.readers[u"healthy"_s].speed = seconds < 60 ? 0 : 1000;
            QCOMPARE(cluster.records(), u"stalled a");
            QCOMPARE(cluster.openProblem().recoveringSinceMs, 0);
        });
    }

    void wavesOfTrafficDoNotEndFallingBehind() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        reader.speed = 60;
        cluster.run(300);
        cluster.run(3600, [&reader](int seconds) { reader.written = seconds % 600 < 240 ? 100 : 40; });
        QCOMPARE(cluster.records(), u"behind a");
        QVERIFY(cluster.openProblem().startMs < JudgedCluster::kStartMs + 400'000);
        reader.written = 10;
        cluster.run(1800);
        QCOMPARE(cluster.records(), u"behind a ended");
    }

    void aDeletedGroupEndsItsProblem() {
        JudgedCluster cluster;
        cluster.readers[m_name].member = 0;
        cluster.run(300);
        QCOMPARE(cluster.records(), u"stopped a");
        QVERIFY(cluster.openProblem().beganEarlier);
        cluster.readers[m_name].hasGroup = false;
        cluster.run(5);
        QCOMPARE(cluster.records(), u"stopped a ended");
    }

    void eachLostMessageIsCountedOnce() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        const auto lost = [&cluster, this] {
            const Problem* problem = cluster.session.problems()->find(Problem::Kind::Expired, m_name);
            return problem != nullptr ? problem->amount : 0;
        };
        cluster.run(60);
        reader.member = 0;
        cluster.run(600);
        reader.begin = reader.committed + 520;
        cluster.run(300);
        QCOMPARE(lost(), 520);
        reader.begin += 1200;
        cluster.run(60);
        QCOMPARE(lost(), 1720);
        reader.member = 2;
        cluster.run(60);
        QCOMPARE(lost(), 1720);
        cluster.run(3600);
        QCOMPARE(lost(), 0);
        QCOMPARE(cluster.records(), u"expired a ended, stopped a ended");
    }

    void aLossEndsSoonAfterTheGroupHasCaughtUp() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        const auto loss = [&] { return cluster.session.problems()->find(Problem::Kind::Expired, m_name); };
        const auto loseMessages = [&] {
            reader.member = 0;
            cluster.run(200);
            reader.begin = reader.committed + 520;
            cluster.run(10);
        };
        cluster.run(60);
        loseMessages();
        cluster.run(300); // The next deletion may still come.
        QVERIFY(!sentenceOf(*loss()).contains(u"no further loss since"));
        cluster.sleep(600);
        cluster.run(10);
        QVERIFY(!sentenceOf(*loss()).contains(u"no further loss since"));
        QVERIFY(std::ranges::none_of(models::watch::Watcher::of(&cluster.session)->attention().problems,
                                     &models::watch::ProblemRow::isRecovering));
        cluster.run(120);
        QVERIFY(sentenceOf(*loss()).contains(u"no further loss since"));
        reader.member = 2;
        cluster.run(150);
        QVERIFY(loss() == nullptr);
        QCOMPARE(models::diagnosis::statusOf(cluster.session, cluster.session.groups()->groups.first()).name,
                 u"keeping-up");

        loseMessages(); // Catching up has not protected it, so it no longer counts.
        reader.member = 3;
        cluster.run(600);
        QVERIFY(loss() != nullptr);
    }

    void aSlowConsumerThatContinuesAtTheEndHasOneLoss() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name] = {.written = 20, .speed = 10};
        cluster.run(3600, [&reader](int seconds) {
            if (seconds % 300 == 0)
                reader.begin = std::max<qint64>(0, reader.end - 3600);
            if (reader.begin > reader.committed)
                reader.committed = reader.end;
        });
        QVERIFY(cluster.session.problems()->find(Problem::Kind::Expired, m_name) != nullptr);
        QVERIFY(cluster.session.problems()->findEnded(Problem::Kind::Expired, m_name) == nullptr);
    }

    void aLossOutlivesTheCommitThatItPassed() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        reader.speed = 0;
        cluster.run(120);
        reader.committed = -1;
        cluster.run(10); // The start of the log is read later.
        reader.begin = 1200;
        reader.speed = 1000;
        cluster.run(60);
        QCOMPARE(cluster.records(), u"expired a");
        QCOMPARE(cluster.session.problems()->open().last().amount, 1100);
    }

    void aRewindEndsALossAndLetsItHappenAgain() {
        for (const qint64 written : {0, 10}) {
            JudgedCluster cluster;
            auto& reader = cluster.readers[m_name] = {.written = written, .member = 0, .end = 500};
            cluster.run(60);
            const auto snapshot = reader;
            for (int i = 0; i < 2; ++i) {
                cluster.run(60);
                reader.begin = 233;
                cluster.run(60);
                QCOMPARE(cluster.session.problems()->open().last().amount, 133);
                reader = snapshot;
                cluster.run(5);
                QVERIFY(cluster.session.problems()->find(Problem::Kind::Expired, m_name) == nullptr);
            }
        }
    }

    void aLimitedLoginSeesAStoppedGroupAsSoon() {
        JudgedCluster cluster;
        cluster.readers[m_name] = {.member = 0, .mayHaveHiddenTopics = true};
        cluster.run(40);
        QCOMPARE(cluster.records(), u"stopped a");
        cluster.brokers.visibility.clusterDenied = true;
        cluster.run(5);
        const auto hidden = models::diagnosis::Diagnoser::of(&cluster.session)->summary(u"hidden"_s);
        QVERIFY(hidden->first().evidence.contains(u"Describe permission"));
    }

    void aConsumerThatIsSeenOnceForAMomentIsAStall() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        cluster.run(300);
        reader.speed = 0;
        cluster.run(400, [&](int seconds) {
            reader.member = seconds == 30 ? 2 : 0;
            QVERIFY(cluster.records() == u"stalled a" || (seconds <= 70 && cluster.records().isEmpty()));
        });
        cluster.run(600);
        QCOMPARE(cluster.records(), u"stopped a");
    }

    void aBusyTopicThatGetsNothingIsSilent() {
        JudgedCluster cluster;
        auto& topic = cluster.readers[m_name];
        cluster.run(900);
        cluster.sleep(600);
        cluster.run(120);
        const qint64 lastMessageMs = cluster.nowMs;
        topic.written = 0;
        cluster.run(280);
        QCOMPARE(cluster.records(), u"");
        cluster.run(3600);
        QCOMPARE(cluster.records(), u"silent a");
        QCOMPARE(cluster.openProblem().startMs, lastMessageMs);
        QCOMPARE(qRound(cluster.openProblem().amount), 10);
        topic.written = 10;
        cluster.run(3600);
        QCOMPARE(cluster.records(), u"silent a ended");
        topic.written = 0; // Samsa has seen such a lull before.
        cluster.run(4000);
        QCOMPARE(cluster.records(), u"silent a ended");
    }

    void aSavedStallGoesOnIfTheSavedOffsetsAreOlder() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name];
        cluster.run(300);
        cluster.sleep(100);
        reader.speed = 0;
        const qint64 startMs = cluster.nowMs;
        cluster.sleep(200);
        cluster.session.problems()->report(
            {.kind = Problem::Kind::Stalled, .subject = m_name, .startMs = startMs, .partitions = {{m_name, 0}}},
            cluster.nowMs);
        cluster.run(200);
        QCOMPARE(cluster.records(), u"stalled a");
        QCOMPARE(cluster.openProblem().startMs, startMs);
    }

    void theUsualRateOfASilentTopicIsExact() {
        for (int busySeconds = 330; busySeconds < 900; busySeconds += 35) {
            JudgedCluster cluster;
            auto& topic = cluster.readers[m_name] = {.written = 2};
            cluster.run(busySeconds);
            topic.written = 0;
            cluster.run(340);
            QCOMPARE(qRound(100 * cluster.openProblem().amount), 200);
        }
    }

    void eightMinutesOfTrafficAreEnoughToBeMissed() {
        JudgedCluster cluster;
        auto& topic = cluster.readers[m_name] = {.written = 3};
        cluster.run(480);
        topic.written = 0;
        cluster.run(340);
        QCOMPARE(cluster.records(), u"silent a");
    }

    void aGroupThatKeepsLosingMessagesNeverRecovers() {
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_name] = {.written = 20, .speed = 5};
        const auto deleteOld = [&reader](int seconds) {
            if (seconds % 60 == 0)
                reader.begin = std::max<qint64>(0, reader.end - 3600);
        };
        cluster.run(600, deleteOld);
        cluster.run(120, [&](int seconds) {
            deleteOld(seconds);
            if (seconds == 60) { // Retention overtakes it twice while Samsa sleeps.
                cluster.sleep(60);
                deleteOld(0);
                cluster.sleep(60);
                deleteOld(0);
            }
        });
        cluster.run(1800, [&](int seconds) {
            deleteOld(seconds);
            const Problem* behind = cluster.session.problems()->find(Problem::Kind::Behind, m_name);
            QVERIFY(behind != nullptr && behind->recoveringSinceMs == 0);
            QCOMPARE(behind->cause, u"too-slow");
        });
        QCOMPARE(cluster.session.problems()->ended(0, cluster.nowMs).size(), 0);
    }

    void batchesAndLoadsAreNotSilent() {
        JudgedCluster cluster;
        auto& batches = cluster.readers[u"batches"_s];
        auto& loaded = cluster.readers[u"loaded"_s];
        auto& hourly = cluster.readers[u"hourly"_s];
        cluster.run(4 * 3600, [&](int seconds) {
            batches.written = seconds < 7200 && seconds % 600 < 60 ? 100 : 0;
            loaded.written = seconds < 300 ? 100 : 0;
            hourly.written = seconds % 3600 >= 2400 ? 100 : 0;
        });
        QCOMPARE(cluster.records(), u"");
    }

    void aBrokerThatIsDownHasOneRecordAndNoSecondEvent() {
        JudgedCluster cluster;
        cluster.brokers.brokers.resize(1);
        auto& broker = cluster.brokers.brokers.first();
        broker.id = 2;
        for (const auto state : {models::session::BrokerState::Down, models::session::BrokerState::Unknown}) {
            broker.state = state;
            cluster.run(60);
            QCOMPARE(cluster.records(), u"brokers-down 2");
        }
        broker.state = models::session::BrokerState::Up;
        cluster.run(30);
        QCOMPARE(cluster.records(), u"brokers-down 2 ended");
        QVERIFY(cluster.session.events()->events().isEmpty());
    }

    void groupsThatStayTheSameAreDiagnosedRarely() {
        JudgedCluster cluster;
        for (int i = 0; i < 100; ++i)
            cluster.readers[QString::number(i)].member = i < 10 ? 0 : 1;
        cluster.run(1300);
        QCOMPARE(cluster.session.problems()->open().size(), 10);
        models::diagnosis::ProgressJudge judge;
        int diagnoses = 0;
        cluster.run(120, [&](int) {
            judge.judge({*cluster.session.timeline(), *cluster.session.problems(), cluster.nowMs},
                        *cluster.session.groups(), [&](const QString& group) {
                            ++diagnoses;
                            return models::diagnosis::Diagnoser::of(&cluster.session)->summary(group);
                        });
        });
        QCOMPARE(diagnoses, 20);
    }
};

SAMSA_TEST(JudgeTest)
#include "judge_test.moc"
