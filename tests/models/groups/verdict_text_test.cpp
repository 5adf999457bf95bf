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
    void oneWordForAGroup() {
        const auto standing = [](Verdict verdict, GroupPace pace, qint64 lag = 5600) {
            Group group;
            group.judgement = judged(verdict);
            group.pace = pace;
            group.lag = lag;
            return groupHealth(group);
        };
        // An open problem is never talked down by which way the sum goes.
        QVERIFY(standing(Verdict::Warn, GroupPace::CatchingUp) == GroupHealth::LagGrowing);
        QVERIFY(standing(Verdict::Stall, GroupPace::FallingBehind) == GroupHealth::Stalled);
        QVERIFY(standing(Verdict::Stop, GroupPace::UpToDate) == GroupHealth::Stopped);
        QVERIFY(standing(Verdict::Rewind, GroupPace::CatchingUp) == GroupHealth::Rewound);
        // A lag that grows is only a wave until it has become a problem.
        QVERIFY(standing(Verdict::Ok, GroupPace::FallingBehind) == GroupHealth::Lagging);
        QVERIFY(standing(Verdict::Ok, GroupPace::CatchingUp) == GroupHealth::Recovering);
        QVERIFY(standing(Verdict::Ok, GroupPace::Steady) == GroupHealth::Lagging);
        QVERIFY(standing(Verdict::Ok, GroupPace::Steady, 300) == GroupHealth::Fine);
        QVERIFY(standing(Verdict::Unknown, GroupPace::FallingBehind) == GroupHealth::Lagging);
        QVERIFY(standing(Verdict::Unknown, GroupPace::Stopped) == GroupHealth::Unknown);
        QVERIFY(standing(Verdict::Unknown, GroupPace::Unknown) == GroupHealth::Unknown);
        QVERIFY(standing(Verdict::Ok, GroupPace::Unknown) == GroupHealth::Fine);
    }

    void aStoppedGroupIsLessAlarmingThanAStalledOne() {
        QVERIFY(GroupHealth::Stopped < GroupHealth::LagGrowing && GroupHealth::LagGrowing < GroupHealth::Stalled);
    }

    void anOffsetPastTheEndIsNamed() {
        Group group;
        group.lagCertainty = models::Certainty::unknown(QStringLiteral("it lies beyond the end"));
        group.judgement = judged(Verdict::Unknown);
        QCOMPARE(specialStatusText(group), QStringLiteral("past the end"));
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
