#include "models/groups/verdict_text.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::groups;
using models::session::Assessment;
using models::session::Group;
using models::session::GroupHealth;
using models::session::GroupPace;
using models::session::Verdict;

class VerdictTextTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kNow = 1'800'000'000'000;
    static Assessment judged(Verdict verdict) {
        return {verdict, {QStringLiteral("orders"), 3}, 1, true, kNow - 130'400, 9000, 1204};
    }

private slots:
    void saysWhyWithTheFacts() {
        const auto why = [](const Assessment& judgement, qint64 lag = 1204) {
            return verdictReason(judgement, lag, kNow);
        };
        QCOMPARE(why(judged(Verdict::Stop)),
                 QStringLiteral("Nobody has read orders-3 for 2 min 10 s; 1,204 messages waiting."));
        QCOMPARE(why(judged(Verdict::Stall)),
                 QStringLiteral("The consumer of orders-3 has not advanced for 2 min 10 s; 1,204 messages waiting."));
        auto stuck = judged(Verdict::Stall); // a message that its reader cannot digest
        stuck.after = 1;
        QCOMPARE(why(stuck, 1),
                 QStringLiteral("The consumer of orders-3 has not advanced for 2 min 10 s; 1 message waiting."));
        QVERIFY(why(judged(Verdict::Warn))
                    .contains(QStringLiteral("has not fallen for 2 min 10 s: it went from 9,000 to 1,204")));
        QVERIFY(why(judged(Verdict::Rewind)).contains(QStringLiteral("went back from 9,000 to 1,204, 2 min ago")));
        QCOMPARE(why(judged(Verdict::Ok), 0), QStringLiteral("Fully caught up."));
        QVERIFY(why({}, -1).isEmpty());
    }

    void oneWordForAGroup() {
        const auto standing = [](Verdict verdict, GroupPace pace, qint64 lag = 5600) {
            Group group;
            group.judgement = judged(verdict);
            group.pace = pace;
            group.lag = lag;
            return groupHealth(group);
        };
        // What Burrow finds is never talked down by which way the sum goes.
        QVERIFY(standing(Verdict::Warn, GroupPace::CatchingUp) == GroupHealth::LagGrowing);
        QVERIFY(standing(Verdict::Stall, GroupPace::FallingBehind) == GroupHealth::Stalled);
        QVERIFY(standing(Verdict::Stop, GroupPace::UpToDate) == GroupHealth::Stopped);
        QVERIFY(standing(Verdict::Rewind, GroupPace::CatchingUp) == GroupHealth::Rewound);
        // A lag that falls now and then on each partition is fine for Burrow, also where it grows all the same.
        QVERIFY(standing(Verdict::Ok, GroupPace::FallingBehind) == GroupHealth::LagGrowing);
        QVERIFY(standing(Verdict::Ok, GroupPace::CatchingUp) == GroupHealth::Recovering);
        QVERIFY(standing(Verdict::Ok, GroupPace::Steady) == GroupHealth::Lagging);
        QVERIFY(standing(Verdict::Ok, GroupPace::Steady, 300) == GroupHealth::Fine);
        QVERIFY(standing(Verdict::Unknown, GroupPace::FallingBehind) == GroupHealth::LagGrowing);
        QVERIFY(standing(Verdict::Unknown, GroupPace::Stopped) == GroupHealth::Unknown);
        QVERIFY(standing(Verdict::Unknown, GroupPace::Unknown) == GroupHealth::Unknown);
        QVERIFY(standing(Verdict::Ok, GroupPace::Unknown) == GroupHealth::Fine);
    }

    void saysWhyAGroupStandsSo() {
        Group group;
        group.judgement = judged(Verdict::Ok);
        group.lag = 1200;
        group.lagPerSecond = 20.3;
        group.pace = GroupPace::FallingBehind;
        QCOMPARE(healthReason(group, kNow), QStringLiteral("Lag growing by 20 per second."));
        group.paceSinceMs = kNow - 600'000;
        QVERIFY(healthReason(group, kNow).startsWith(QStringLiteral("Lag growing by 20 per second, since ")));
        group.pace = GroupPace::CatchingUp;
        group.lagPerSecond = -100;
        QCOMPARE(healthReason(group, kNow), QStringLiteral("1,200 messages behind, about 12 s to go."));
        group.judgement = judged(Verdict::Stop);
        QCOMPARE(healthReason(group, kNow), verdictReason(group.judgement, group.lag, kNow));
    }

    void aStoppedGroupIsLessAlarmingThanAStalledOne() {
        QCOMPARE(healthState(GroupHealth::Stalled), QStringLiteral("error"));
        QCOMPARE(healthState(GroupHealth::Stopped), QStringLiteral("warning"));
        QCOMPARE(verdictState(Verdict::Stop), QStringLiteral("warning"));
        QVERIFY(GroupHealth::Stopped < GroupHealth::LagGrowing && GroupHealth::LagGrowing < GroupHealth::Stalled);
    }

    void anOffsetPastTheEndIsNamed() {
        Group group;
        group.lagCertainty = models::Certainty::unknown(QStringLiteral("it lies beyond the end"));
        group.judgement = judged(Verdict::Unknown);
        QCOMPARE(groupHealthText(group), QStringLiteral("past the end"));
        QCOMPARE(briefHealthReason(group, kNow), QStringLiteral("orders-3 ends before the committed offset."));
    }

    void theTableGetsAShortReason() {
        Group group;
        group.lag = 1204;
        group.judgement = judged(Verdict::Stall);
        QCOMPARE(briefHealthReason(group, kNow), QStringLiteral("orders-3 has not advanced for 2 min 10 s."));
    }

    void agesOfMessages() {
        QCOMPARE(lagTimeText({12'900, {}}), QStringLiteral("12 s"));
        QCOMPARE(lagTimeText({195'000, models::Certainty::atLeast({})}), QStringLiteral("3 min"));
        QCOMPARE(lagTimeText({0, {}}), QStringLiteral("0 s"));
        QCOMPARE(lagTimeText({}), QString());
    }
};

SAMSA_TEST(VerdictTextTest)
#include "verdict_text_test.moc"
