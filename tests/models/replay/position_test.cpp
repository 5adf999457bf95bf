// The position of a replay as offsets of a group: there and back, and what others wrote.
#include "models/replay/run/replay_position.h"
#include "models/replay/target_marks.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::replay;
using models::client::CommittedOffset;

class ReplayPositionTest : public QObject {
    Q_OBJECT
private slots:
    void endOffsetsShowWhatATargetHasLost() {
        using models::replay::TargetMarks;
        TargetMarks marks{.start = {10, 20}, .latest = {}, .sentAtStart = 0};
        marks.raise({15, 25});
        marks.raise({-1, 26});
        marks = TargetMarks::fromText(marks.toText());
        QVERIFY(!marks.showLoss({15, 26}, 11) && !marks.showLoss({15, 26, 4}, 15));
        QVERIFY(marks.showLoss({15, 26}, 12));
        QVERIFY(marks.showLoss({14, 99}, 11) && !marks.showTotalLoss({14, 99}));
        QVERIFY(marks.showTotalLoss({10, 3}));
        // A partition that does not answer proves nothing.
        QVERIFY(!marks.showLoss({-1, 26}, 99) && !marks.showTotalLoss({-1, 3}));
        QVERIFY(!TargetMarks::fromText({}).showLoss({0}, 99));
    }

    void thereAndBack() {
        const QString topic = QStringLiteral("again");
        TargetPosition position;
        for (int i = 0; i < 10; ++i)
            position.positions[i] = 1'000'000'000'000 + i;
        position.tally = {77, 1234, 0};
        const auto offsets = toCommitted(position, topic, 3);
        QVERIFY(offsets.has_value());
        QCOMPARE(offsets->size(), 3); // only partitions that the target has
        const auto back = fromCommitted(*offsets, topic);
        QVERIFY(back && *back);
        QCOMPARE((*back)->positions, position.positions);
        QCOMPARE((*back)->tally, position.tally);
    }

    void tooManyPartitionsAreAnError() {
        TargetPosition position;
        for (int i = 0; i < 1000; ++i)
            position.positions[i] = 1'000'000'000'000;
        QVERIFY(!toCommitted(position, QStringLiteral("again"), 1));
        QVERIFY(toCommitted(position, QStringLiteral("again"), 100).has_value());
    }

    /// The target got partitions in between, and what kept the position before is still there.
    void theFurthestCounts() {
        const QString topic = QStringLiteral("again");
        TargetPosition position;
        position.positions[5] = 10;
        const auto before = toCommitted(position, topic, 3);
        position.positions[5] = 20;
        const auto after = toCommitted(position, topic, 5);
        QVERIFY(before.has_value() && after.has_value());
        const auto back = fromCommitted(*after + *before, topic);
        QVERIFY(back && *back);
        QCOMPARE((*back)->positions, position.positions);
    }

    void othersAreLeftOut() {
        CommittedOffset foreign;
        foreign.partition = {QStringLiteral("again"), 0};
        foreign.offset = 5;
        foreign.metadata = QStringLiteral("somebody else's");
        const auto none = fromCommitted({foreign}, QStringLiteral("again"));
        QVERIFY(none && !*none);
        foreign.metadata = QStringLiteral("samsa1 0:x");
        QVERIFY(!fromCommitted({foreign}, QStringLiteral("again")));
        foreign.metadata = QStringLiteral("samsa1 0:-4");
        QVERIFY(!fromCommitted({foreign}, QStringLiteral("again")));
    }
};

SAMSA_TEST(ReplayPositionTest)
#include "position_test.moc"
