// What two clusters say, and what follows for a replay.
#include "models/replay/facts.h"
#include "models/replay/replay_control.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::replay;
using Level = Finding::Level;

namespace {

Order order() {
    Order wanted;
    wanted.sourceTopic = QStringLiteral("orders");
    wanted.targetTopic = QStringLiteral("orders-again");
    wanted.ranges = {{0, 0, 100}, {3, 10, 50}};
    return wanted;
}

TargetFacts target() {
    TargetFacts facts;
    facts.clusterId = QStringLiteral("B");
    facts.exists = true;
    facts.partitions = 6;
    facts.brokers = 3;
    facts.configs = {{QStringLiteral("max.message.bytes"), QStringLiteral("1048588")}, {QStringLiteral("cleanup.policy"), QStringLiteral("delete")},
        {QStringLiteral("retention.ms"), QStringLiteral("604800000")}, {QStringLiteral("message.timestamp.type"), QStringLiteral("CreateTime")}};
    return facts;
}

SourceFacts source() {
    SourceFacts facts;
    facts.clusterId = QStringLiteral("A");
    facts.partitions = 4;
    facts.messageBytesMax = 1048588;
    return facts;
}

int count(const QList<Finding>& findings, Level level) {
    return static_cast<int>(std::count_if(findings.begin(), findings.end(), [level](const Finding& finding) { return finding.level == level; }));
}
bool says(const QList<Finding>& findings, Level level, const char* part) {
    return std::any_of(findings.begin(), findings.end(), [=](const Finding& finding) { return finding.level == level && finding.text.contains(QLatin1String(part)); });
}

} // namespace

class ReplayJudgeTest : public QObject {
    Q_OBJECT
private slots:
    void nothingStandsInTheWay() {
        const auto findings = judge(order(), source(), target(), true);
        QCOMPARE(count(findings, Level::Blocker), 0);
        QCOMPARE(count(findings, Level::Warning), 0);
        QVERIFY(says(findings, Level::Detail, "each message once"));
    }

    /// The position of many partitions has to fit into the offsets of few.
    void aPositionThatDoesNotFitIsKnownBefore() {
        auto wide = order();
        wide.ranges.clear();
        for (int p = 0; p < 600; ++p)
            wide.ranges.append({p, 0, 123'456'789});
        auto facts = target();
        facts.partitions = 2;
        QVERIFY(says(judge(wide, source(), facts, true), Level::Blocker, "does not fit"));
        QCOMPARE(count(judge(wide, source(), facts, false), Level::Blocker), 0);
        facts.partitions = 6;
        QCOMPARE(count(judge(wide, source(), facts, true), Level::Blocker), 0);
    }

    void whatTheTargetLacks() {
        auto facts = target();
        facts.exists = false;
        QVERIFY(says(judge(order(), source(), facts, true), Level::Blocker, "does not exist"));
        facts = target();
        facts.partitions = 3;
        QVERIFY(says(judge(order(), source(), facts, true), Level::Detail, "messages with the same key"));
    }

    void withoutTransactionsItSaysWhatMayRepeat() {
        auto facts = target();
        facts.transactions = false;
        const auto findings = judge(order(), source(), facts, false);
        QVERIFY(says(findings, Level::Warning, "may arrive twice"));
        QVERIFY(!says(findings, Level::Detail, "each message once"));
    }

    void onlyATargetWithoutTransactionsIsSaidToLackThem() {
        auto facts = target();
        facts.transactions = true;
        QVERIFY(says(judge(order(), source(), facts, false), Level::Note, "began without transactions"));
        facts.transactions = false;
        QVERIFY(says(judge(order(), source(), facts, false), Level::Warning, "does not support transactions"));
    }

    void rangesAreJoined() {
        const QList<Range> wanted{{0, 1, 8}, {1, 0, 2}};
        QCOMPARE(joined({{1, 0, 2}, {0, 5, 8}, {0, 1, 5}, {0, 3, 4}, {2, 7, 7}}), wanted);
    }

    void whatIsLeft() {
        const QList<Range> ranges{{0, 10, 20}, {0, 30, 40}, {1, 0, 5}};
        const QList<Range> after{{0, 35, 40}};
        QCOMPARE(leftOf(ranges, {{0, 35}, {1, 5}}), after);
        QCOMPARE(leftOf(ranges, {}), ranges);
    }

    void boundsAreRead() {
        QCOMPARE(parseBound(QStringLiteral("120")).value(), (Bound{Bound::Kind::Offset, 120}));
        QCOMPARE(parseBound(QString()).value(), Bound{});
        QCOMPARE(parseBound(QStringLiteral("2026-11-26T14:00:00Z")).value(), (Bound{Bound::Kind::Time, 1'795'701'600'000}));
        QVERIFY(!parseBound(QStringLiteral("-3")));
        QVERIFY(!parseBound(QStringLiteral("tomorrow")));
    }

    void throttleIsEven() {
        using namespace std::chrono_literals;
        Throttle throttle;
        auto now = Throttle::Clock::time_point(1h);
        int passed = 0;
        for (auto at = now; at < now + 2s; at += 1ms)
            passed += throttle.take(100, at) == Throttle::Clock::duration::zero() ? 1 : 0;
        QVERIFY2(passed >= 195 && passed <= 212, qPrintable(QString::number(passed)));
        QVERIFY(throttle.take(0, now) == Throttle::Clock::duration::zero());
    }
};

SAMSA_TEST(ReplayJudgeTest)
#include "judge_test.moc"
