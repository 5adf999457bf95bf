// Which topics and groups a round asks about, in virtual time.
#include "models/session/poll_schedule.h"

#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using models::session::GroupActivity;
using models::session::PollSchedule;

namespace {

constexpr qint64 kScheduleRoundMs = 5000;
constexpr int kRoundsPerMinute = 12;

/// One topic and one group on a large cluster, after their first rounds.
struct ScheduledCluster {
    struct Asked {
        int ends = 0;
        int begins = 0;
        int group = 0;
    };

    explicit ScheduledCluster(GroupActivity first)
        : activity(std::move(first)) {
        activity.topics = {u"orders"_s};
        schedule.setSize(10'000, 1000);
        run(2);
    }

    Asked run(int rounds, bool isWritten = false) {
        Asked asked;
        for (int i = 0; i < rounds; ++i) {
            nowMs += kScheduleRoundMs;
            const auto offsets = schedule.takeOffsets(u"orders"_s, false, nowMs);
            asked.ends += offsets != PollSchedule::Offsets::None ? 1 : 0;
            asked.begins += offsets == PollSchedule::Offsets::EndsAndBegins ? 1 : 0;
            if (isWritten)
                schedule.noteEndsMoved(u"orders"_s, nowMs);
            if (!schedule.isGroupDue(u"billing"_s, nowMs))
                continue;
            ++asked.group;
            schedule.noteGroup(u"billing"_s, activity, nowMs);
        }
        return asked;
    }

    PollSchedule schedule;
    GroupActivity activity;
    qint64 nowMs = 1'000'000;
};

} // namespace

class PollScheduleTest : public QObject {
    Q_OBJECT
private slots:
    void nothingRestsOnSmallClustersOrForCommands_data() {
        QTest::addColumn<bool>("isSmall");
        QTest::newRow("a small cluster") << true;
        QTest::newRow("a command") << false;
    }
    void nothingRestsOnSmallClustersOrForCommands() {
        QFETCH(bool, isSmall);
        ScheduledCluster cluster({});
        if (isSmall)
            cluster.schedule.setSize(300, 50);
        else
            cluster.schedule.askAboutEverything();
        const auto asked = cluster.run(30);
        QCOMPARE(asked.ends, 30);
        QCOMPARE(asked.group, 30);
        cluster.schedule.noteTopics(cluster.nowMs);
        QVERIFY(cluster.schedule.areTopicsDue(cluster.nowMs));
        cluster.schedule.noteList(1, {{u"billing"_s, u"Empty"_s, {}}}, true, cluster.nowMs);
        QVERIFY(cluster.schedule.selectGroups(1, cluster.nowMs).listed.isEmpty());
        QVERIFY(!cluster.schedule.fetchBudget(cluster.nowMs).bytes);
    }
    void quietThingsRest() {
        const auto unread = ScheduledCluster({}).run(10 * kRoundsPerMinute);
        QCOMPARE(unread.ends, 10);
        QCOMPARE(unread.begins, 5);
        QCOMPARE(unread.group, 10);
        const auto read = ScheduledCluster({.isRunning = true}).run(10 * kRoundsPerMinute);
        QCOMPARE(read.ends, 20);
        QCOMPARE(read.group, 10);
    }
    void turnsAreSpreadOverTheRounds() {
        PollSchedule schedule;
        schedule.setSize(10'000, 0);
        for (int round = 0; round <= kRoundsPerMinute; ++round) {
            int asked = 0;
            for (int topic = 0; topic < 2400; ++topic)
                asked += schedule.takeOffsets(u"prod.orders.%1"_s.arg(topic), false, round * kScheduleRoundMs) !=
                         PollSchedule::Offsets::None;
            QVERIFY2(round == 0 ? asked == 2400 : asked > 100 && asked < 300, qPrintable(QString::number(asked)));
        }
    }
    void movingEndsWakeTheReadersUntilAMinuteAfterwards() {
        ScheduledCluster cluster({.isRunning = true});
        QCOMPARE(cluster.run(1, true).group, 1);
        const auto busy = cluster.run(kRoundsPerMinute - 1);
        QCOMPARE(busy.ends, kRoundsPerMinute - 1);
        QCOMPARE(busy.group, kRoundsPerMinute - 1);
        QCOMPARE(cluster.run(kRoundsPerMinute).group, 1);
    }
    void anAbandonedGroupRestsWhileItsBacklogGrows() {
        ScheduledCluster cluster({.behindIn = {u"orders"_s}, .hasLag = true});
        const auto asked = cluster.run(10 * kRoundsPerMinute, true);
        QCOMPARE(asked.group, 10);
        QCOMPARE(asked.begins, 5);
    }
    void aGroupWithoutMembersIsAbandonedOnlyAfterFiveMinutes() {
        ScheduledCluster cluster({});
        cluster.activity.hasLag = true;
        QCOMPARE(cluster.run(4 * kRoundsPerMinute, true).group, 4 * kRoundsPerMinute);
        cluster.run(kRoundsPerMinute, true);
        QCOMPARE(cluster.run(kRoundsPerMinute, true).group, 1);
    }
    void aGroupWithLagStaysBusyWhileItsMemberMayReturn() {
        ScheduledCluster cluster({.hasLag = true});
        cluster.schedule.noteGroup(u"billing"_s, {.hasNewMembers = true, .hasLag = true}, cluster.nowMs);
        QCOMPARE(cluster.run(15 * kRoundsPerMinute).group, 15 * kRoundsPerMinute);
        cluster.run(kRoundsPerMinute);
        QCOMPARE(cluster.run(kRoundsPerMinute).group, 1);
    }
    void aRunningGroupThatIsBehindNeverRests() {
        const auto asked = ScheduledCluster({.behindIn = {u"orders"_s}, .isRunning = true, .hasLag = true}).run(100);
        QCOMPARE(asked.group, 100);
        QCOMPARE(asked.begins, 100);
    }
    void aCommitWakesTheGroupAndItsTopic() {
        ScheduledCluster cluster({});
        cluster.schedule.noteGroup(u"billing"_s, {.committedIn = {u"orders"_s}}, cluster.nowMs);
        const auto asked = cluster.run(5);
        QCOMPARE(asked.ends, 5);
        QCOMPARE(asked.group, 5);
    }
    void lookingAtAGroupWakesItAndItsTopics() {
        ScheduledCluster cluster({.hasLag = true});
        cluster.schedule.lookAtGroup(u"billing"_s, cluster.nowMs);
        const auto asked = cluster.run(5);
        QCOMPARE(asked.ends, 5);
        QCOMPARE(asked.group, 5);
        QVERIFY(cluster.schedule.fetchBudget(cluster.nowMs).exemptGroups.contains(u"billing"_s));
    }
    void aRefreshAsksAboutEverythingOnce() {
        ScheduledCluster cluster({});
        auto& schedule = cluster.schedule;
        schedule.noteTopics(cluster.nowMs);
        schedule.refresh();
        QVERIFY(schedule.areTopicsDue(cluster.nowMs));
        QVERIFY(schedule.isGroupDue(u"billing"_s, cluster.nowMs));
        QVERIFY(schedule.takeOffsets(u"orders"_s, false, cluster.nowMs) == PollSchedule::Offsets::EndsAndBegins);
        schedule.noteGroup(u"billing"_s, {}, cluster.nowMs);
        QVERIFY(!schedule.isGroupDue(u"billing"_s, cluster.nowMs));
        QVERIFY(schedule.takeOffsets(u"orders"_s, false, cluster.nowMs) == PollSchedule::Offsets::None);
    }
    void listsAreReusedUntilTheyAreOldOrInDoubt() {
        ScheduledCluster cluster({});
        auto& schedule = cluster.schedule;
        const qint64 nowMs = cluster.nowMs;
        schedule.noteGroup(u"billing"_s, {}, nowMs);
        schedule.noteTopics(nowMs);
        schedule.noteList(1, {{u"billing"_s, u"Empty"_s, {}}, {u"unread"_s, u"Stable"_s, {}}}, true, nowMs);
        QCOMPARE(schedule.selectGroups(1, nowMs).skipped, (QHash<QString, QString>{{u"billing"_s, u"Empty"_s}}));
        QCOMPARE(schedule.selectGroups(1, nowMs + 14'000).listed.size(), 2);
        QVERIFY(schedule.selectGroups(1, nowMs + 15'000).listed.isEmpty());
        QVERIFY(!schedule.areTopicsDue(nowMs + 29'000));
        QVERIFY(schedule.areTopicsDue(nowMs + 30'000));
        schedule.doubtLists();
        schedule.doubtTopics();
        QVERIFY(schedule.selectGroups(1, nowMs).listed.isEmpty());
        QVERIFY(schedule.areTopicsDue(nowMs));
    }
    void fetchesUseUpABudgetThatRefillsSlowly() {
        ScheduledCluster cluster({});
        QCOMPARE(cluster.schedule.fetchBudget(cluster.nowMs).bytes.value(), 16 << 20);
        cluster.schedule.noteFetched(20 << 20, cluster.nowMs);
        QCOMPARE(cluster.schedule.fetchBudget(cluster.nowMs).bytes.value(), 0);
        QCOMPARE(cluster.schedule.fetchBudget(cluster.nowMs + 60'000).bytes.value(), 300'000);
    }
};

SAMSA_TEST(PollScheduleTest)
#include "poll_schedule_test.moc"
