// What watching reads from the cluster without any page.
#include "models/activity/earlier_traffic.h"
#include "models/activity/gap_filler.h"
#include "models/activity/past_jobs.h"
#include "models/alerts/monitor.h"
#include "models/diagnosis/judge.h"
#include "models/series/history.h"
#include "tests/models/activity/scripted_group.h"
#include "tests/models/diagnosis/judged_cluster.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using tests::JudgedCluster;
using tests::ScriptedGroup;

class GapFillerTest : public QObject {
    Q_OBJECT
    std::shared_ptr<ScriptedGroup> m_group;

    /// The cluster is first watched in minute 60.
    static qint64 at(double minutes) { return ScriptedGroup::at(minutes); }

    [[nodiscard]] std::shared_ptr<activity::Reconstructor>
    reconstructor(const std::shared_ptr<series::History>& history = {}) const {
        return std::make_shared<activity::Reconstructor>(m_group->offsets, m_group, history);
    }
    void playStall() {
        m_group->run(at(0), at(20));
        m_group->run(at(20), at(23.5), false);
        m_group->run(at(23.5), at(61));
        m_group->offsets->nowMs = at(61);
    }
    /// What the judge of silent topics finds at the cluster's present, with the topic's earlier traffic.
    QList<problems::Problem> silencesOf(const JudgedCluster& cluster) {
        const timeline::Timeline& timeline = *cluster.session.timeline();
        m_group->offsets->nowMs = cluster.nowMs;
        past::Budget budget = past::Budget::ofTopic();
        diagnosis::SilenceJudge judge;
        judge.takePast(reconstructor()
                           ->readTraffic(activity::partlyWatchedQuietTopics(timeline), 0, timeline.resumedMs, budget)
                           .value());
        problems::ProblemLog log;
        judge.judge({timeline, log, cluster.nowMs}, *cluster.session.topics());
        return log.open();
    }

private slots:
    void init() { m_group = std::make_shared<ScriptedGroup>(); }

    void aStallThatEndedBeforeSamsaWatchedIsRecorded() {
        playStall();
        JudgedCluster cluster;
        cluster.readers[m_group->name] = {.written = 1, .end = 3600, .committed = 3600};
        activity::GapFiller filler(&cluster.session, [this] { return reconstructor(); });
        cluster.run(5);
        filler.advance();
        QVERIFY(!filler.hasLooked());
        QTRY_VERIFY_WITH_TIMEOUT(filler.hasLooked(), 60'000);
        QCOMPARE(cluster.records(), u"stalled orders ended"_s);
        const problems::Problem stall = cluster.session.problems()->ended(0, cluster.nowMs).first();
        QCOMPARE_LE(std::abs(stall.endMs - stall.startMs - 215'000), 25'000);
        QCOMPARE(filler.knownSinceMs(), at(0));
    }

    void theAlertOfAStopThatEndedInABreakHasItsTrueEnd() {
        m_group->run(at(0), at(60));
        m_group->leave(at(60) + 100, 1);
        m_group->run(at(60), at(70), false);
        m_group->join(at(70), 2);
        m_group->run(at(70), at(76));
        m_group->offsets->nowMs = at(76);
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_group->name] = {.written = 1, .member = 0, .end = 3600, .committed = 3600};
        alerts::Monitor monitor(&cluster.session, nullptr);
        QTRY_VERIFY_WITH_TIMEOUT(monitor.isLoaded(), 60'000);
        monitor.set(alerts::defaultRule(problems::Problem::Kind::Stopped, u"*"_s));
        connect(watch::Watcher::of(&cluster.session), &watch::Watcher::judged, &monitor, &alerts::Monitor::evaluate);
        cluster.run(300);
        delete watch::Watcher::of(&cluster.session);
        cluster.sleep(300);
        reader.member = 2;
        cluster.sleep(300);

        watch::Sources sources;
        sources.alerts = &monitor;
        sources.clock = [&cluster] { return cluster.nowMs; };
        sources.checks = [&cluster] { return cluster.checks; };
        sources.past = [this] { return reconstructor(); };
        watch::Watcher watcher(&cluster.session, sources);
        cluster.run(5);
        QTRY_VERIFY_WITH_TIMEOUT(watcher.hasReadPast(), 60'000);
        cluster.run(5);
        const alerts::Event event = monitor.history().events().value(0);
        QVERIFY(event.status == alerts::Status::Resolved && event.problem);
        QCOMPARE(event.problem->endMs, at(70) + 5000);
    }

    void aGapIsReadOnlyOnce() {
        playStall();
        const QTemporaryDir folder;
        const auto history = series::History::open(folder.filePath(u"history.db"_s)).value();
        activity::Reconstructor::SeenGroup group;
        group.present.description.id = m_group->name;
        for (int run = 0; run < 2; ++run) {
            activity::PastJob job{.reconstructor = reconstructor(history),
                                  .cluster = u"c-1"_s,
                                  .period = {at(-600), at(60), series::kMinuteMs},
                                  .watchedSinceMs = at(60),
                                  .budget = past::Budget::ofCluster()};
            QCOMPARE(activity::readClusterGaps(job, {group}, [](const auto&) {}).value(), at(0));
            QCOMPARE(m_group->walks.load(), 1);
        }
    }

    void membersThatNoPollSawAreCountedAndSkipNothing() {
        m_group->leave(at(1), 1);
        timeline::GroupRecord watched;
        watched.fromMs = watched.resumedMs = at(2);
        watched.nowMs = at(15);
        for (int life = 1; life <= 11; ++life) {
            const qint64 timeMs = at(3 + life);
            m_group->join(timeMs, 1 + life);
            m_group->commit(timeMs + 300, 10LL * life, -1);
            m_group->leave(timeMs + 600, 1 + life);
            watched.jumps.append(
                {timeline::Jump::Kind::Skip, timeMs + 2000, {m_group->name, 0}, 10LL * life - 10, 10LL * life});
        }
        watched.departed = {{.id = u"member-3"_s, .joinedMs = at(5) + 200, .leftMs = at(5) + 3200}};
        m_group->commit(at(14.5), 500, -1); // A tool really skips.
        const timeline::Jump skip{timeline::Jump::Kind::Skip, at(14.5) + 1000, {m_group->name, 0}, 110, 500};
        watched.jumps.append(skip);

        wire::PresentGroup present;
        present.description.id = m_group->name;
        past::Budget budget = past::Budget::ofGroup();
        const timeline::GroupRecord past = reconstructor()->readMembers(present, at(2), at(15), budget).value();
        for (int join = 0; join < 2; ++join) {
            timeline::joinPast(watched, past);
            QCOMPARE(watched.departed.size(), 11);
            QVERIFY(watched.jumps == QList{skip});
            QCOMPARE(watched.resumedMs, at(2));
        }
    }

    void aSingleWaitingMessageIsDatedThoughTheFirstPollTookItForAMarker() {
        m_group->run(at(0), at(10));
        m_group->write({at(11)});
        m_group->offsets->nowMs = at(20);
        past::Budget budget = past::Budget::ofGroup();
        const auto past = reconstructor()->readGroup({m_group->name, past::Period::rounded(at(0), at(20))}, budget);
        timeline::GroupRecord watched;
        watched.fromMs = watched.resumedMs = watched.nowMs = at(20);
        watched.partitions = {{.partition = {m_group->name, 0},
                               .commits = {{{at(20), 600}}},
                               .hasCommit = true,
                               .lag = 1,
                               .clearMs = at(20)}};
        timeline::joinPast(watched, past.value().record);
        QCOMPARE_LE(std::abs(watched.partitions.first().clearMs - at(11)), 10'000);
        QCOMPARE(watched.departed.value(0).id, u"member-1"_s); // It left just before the first poll.
    }

    void aPartitionThatAnswersLaterThanItsGroupGetsItsPast() {
        m_group->run(at(0), at(10));
        m_group->write({at(11)});
        m_group->offsets->nowMs = at(20);
        past::Budget budget = past::Budget::ofGroup();
        const auto past = reconstructor()->readGroup({m_group->name, past::Period::rounded(at(0), at(20))}, budget);
        timeline::GroupRecord watched;
        watched.fromMs = watched.resumedMs = at(20);
        watched.nowMs = at(20) + 2000;
        watched.partitions = {
            {.partition = {m_group->name, 0}, .commits = {{{watched.nowMs, 600}}}, .hasCommit = true, .lag = 1}};
        timeline::joinPast(watched, past.value().record);
        QCOMPARE_LE(watched.partitions.first().commits.stillSinceMs(), at(11));
    }

    void aGroupInTroubleIsReadAgain() {
        playStall();
        JudgedCluster cluster;
        auto& reader = cluster.readers[m_group->name] = {.written = 1, .end = 3600, .committed = 3600};
        activity::GapFiller filler(&cluster.session, [this] { return reconstructor(); });
        cluster.run(5);
        filler.advance();
        QTRY_VERIFY_WITH_TIMEOUT(filler.hasLooked(), 60'000);
        cluster.run(60, [&](int) { filler.advance(); });
        reader.member = 0;
        cluster.run(30);
        filler.advance();
        QTRY_COMPARE_WITH_TIMEOUT(m_group->walks.load(), 2, 60'000);
    }

    void aTopicThatWentSilentBeforeSamsaWatchedIsFound() {
        m_group->write(tests::ModelOffsets::every(1000, at(20), at(45)));
        JudgedCluster cluster;
        cluster.readers[m_group->name] = {.written = 0, .hasGroup = false, .end = 1500};
        cluster.run(150);
        const auto silences = silencesOf(cluster);
        QCOMPARE(silences.size(), 1);
        QCOMPARE_LE(std::abs(silences.first().startMs - at(45)), 1000);

        // Now it also ran a batch before, and paused for longer.
        m_group->log().timestamps =
            tests::ModelOffsets::every(1000, at(-40), at(-35)) + tests::ModelOffsets::every(1000, at(25), at(45));
        QCOMPARE(silencesOf(cluster).size(), 0);
    }

    void aTopicThatWasWatchedBrieflyIsSilentOnlyIfItWasBusyBefore() {
        using tests::ModelOffsets;
        m_group->write(ModelOffsets::every(1000, at(40), at(64)));
        JudgedCluster cluster;
        auto& topic = cluster.readers[m_group->name] = {.written = 1, .hasGroup = false, .end = 1200};
        cluster.run(240);
        topic.written = 0;
        cluster.run(340);
        QCOMPARE(cluster.records(), QString());
        const auto silences = silencesOf(cluster);
        QCOMPARE(silences.size(), 1);
        QCOMPARE(qRound(silences.first().amount), 1);

        // Now the earlier messages are one load, long ago.
        m_group->log().timestamps =
            ModelOffsets::every(50, at(-40), at(-39)) + ModelOffsets::every(1000, at(60), at(64));
        QCOMPARE(silencesOf(cluster).size(), 0);
    }
};

SAMSA_TEST(GapFillerTest)
#include "gap_filler_test.moc"
