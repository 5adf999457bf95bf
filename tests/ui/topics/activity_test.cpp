// The figures and the selection of a topic's Activity tab, on activities that are made by hand.
#include "tests/support/test_registry.h"
#include "ui/theme/style.h"
#include "ui/topics/activity_card.h"
#include "ui/topics/activity_chart.h"
#include "ui/widgets/doubt.h"

#include <QAction>
#include <QLabel>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace ui::topics;
using models::activity::Knowledge;

namespace {

constexpr qint64 kStartMs = 1'800'000'000'000;
constexpr qint64 kStepMs = 600'000;

/// Each partition gets its number of messages in each of ten steps.
TopicActivity steady(const QList<qint64>& messages, qint64 fromMs = kStartMs) {
    TopicActivity activity{.topic = u"orders"_s, .period = {fromMs, fromMs + 10 * kStepMs, kStepMs}};
    activity.readMs = activity.period.toMs;
    const qint64 sum = std::accumulate(messages.begin(), messages.end(), qint64{0});
    for (int step = 0; step < 10; ++step)
        activity.steps.append(
            {fromMs + step * kStepMs, fromMs + (step + 1) * kStepMs, sum, true, Knowledge::Reconstructed});
    for (int partition = 0; partition < messages.size(); ++partition) {
        activity.partitions.append({partition, QList<qint64>(10, messages[partition])});
        for (int boundary = 0; boundary <= 10; ++boundary)
            activity.partitions.last().ends.append(boundary * messages[partition]);
    }
    return activity;
}

models::session::Group groupAt(const QString& id, const QList<qint64>& commits) {
    models::session::Group group;
    group.id = id;
    for (int partition = 0; partition < commits.size(); ++partition) {
        group.partitions.emplaceBack().partition = {u"orders"_s, partition};
        group.partitions.last().committed = commits[partition];
    }
    return group;
}

} // namespace

class ActivityTest : public QObject {
    Q_OBJECT
    struct Shown {
        QAction open;
        QAction other;
        ActivityCard card{{&open, &other, &other}, &other, nullptr};
        ActivityChart* chart = card.chart();

        Shown() {
            card.setActivity(std::make_shared<TopicActivity>(steady({1, 2})), nullptr);
            card.resize(1200, 400);
            card.show();
        }
        void drag(int fromX, int toX) const {
            QTest::mousePress(chart, Qt::LeftButton, {}, {fromX, 100});
            QTest::mouseMove(chart, {toX, 100});
            QTest::mouseRelease(chart, Qt::LeftButton, {}, {toX, 100});
        }
    };

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void anAmountSaysHowSureItIs() {
        auto activity = steady({5});
        activity.steps[0] = {kStartMs, kStartMs + kStepMs, -1, false, Knowledge::Unknown, u"it was deleted"_s};
        activity.partitions[0].messages[0] = -1;
        activity.steps[1].messages = 0;
        activity.steps[9].isExact = false;
        activity.steps[9].reason = u"it is compacted"_s;
        QCOMPARE(amountOf(activity, {2, 4}).text(), u"10"_s);
        QCOMPARE(amountOf(activity, {0, 4}).text(), u"at least 10"_s);
        QCOMPARE(amountOf(activity, {8, 10}).text(), u"about 10"_s);
        QCOMPARE(amountOf(activity, {0, 10}).text(), u"about 40 known"_s);
        QCOMPARE(amountOf(activity, {0, 2}).text(), u"unknown"_s);
        QVERIFY(amountOf(activity, {1, 2}).isNone() && !amountOf(activity, {0, 2}).isNone());
        QCOMPARE(doubtsOf(activity, {0, 10}).join(u' '), u"The hatched time is unknown, because it was deleted. "
                                                         "Counts are approximate, because it is compacted."_s);
        QCOMPARE(amountOf(activity, {0, 10}).shortText(), u"40"_s);
        QCOMPARE(weekBeforeText(activity, {0, 10}), QString());
        activity.steps[2].weekBefore = 0;
        QCOMPARE(weekBeforeText(activity, {2, 3}), QString());
    }

    void theSummaryHasOnlyFiguresThatAreKnown() {
        auto activity = steady({5, 7});
        activity.doubt = u"It is compacted."_s;
        auto summary = summaryOfActivity(activity, activity.readMs);
        QVERIFY(summary.figures.isEmpty() && summary.sentences.isEmpty());
        QCOMPARE(summary.doubt, activity.doubt);

        activity.partitions[0].lastMessageMs = activity.readMs - 12'000;
        activity.retentionMs = -1;
        summary = summaryOfActivity(activity, activity.readMs);
        QCOMPARE(summary.figures.size(), 2);
        QCOMPARE(summary.figures[0].value, u"12 s ago"_s);
        QVERIFY(!summary.figures[0].doubt.isEmpty());
        QCOMPARE(summary.figures[1].value, u"no time limit"_s);
        activity.lastMessageMs = activity.partitions[0].lastMessageMs;
        QCOMPARE(summaryOfActivity(activity, activity.readMs).figures[0].doubt, QString());
    }

    void thePanelDoesNotRepeatTheHeadlinesTotal() {
        Shown shown;
        const auto says = [&shown](const QString& start) {
            return std::ranges::any_of(shown.card.findChildren<QLabel*>(), [&start](const QLabel* label) {
                return label->isVisible() && label->text().startsWith(start);
            });
        };
        QVERIFY(says(u"30 message"_s));
        auto activity = steady({1, 2});
        activity.headlineHasTotal = true;
        shown.card.setActivity(std::make_shared<TopicActivity>(activity), nullptr);
        QVERIFY(!says(u"30 message"_s));
        shown.card.select({kStartMs, kStartMs + 2 * kStepMs});
        QVERIFY(says(u"6 message"_s));
    }

    void theKnownPartitionsOfAnUnknownStepCount() {
        auto activity = steady({5, 7});
        activity.steps[9].messages = activity.partitions[1].messages[9] = -1;
        activity.partitions[0].lastMessageMs = kStartMs;
        QCOMPARE(amountOf(activity, {8, 10}).text(), u"at least 17"_s);
        QCOMPARE(newestKnownMessageMs(activity), kStartMs);
    }

    void anUnconfirmedSilenceLeavesTheMessagesBeforeItExact() {
        auto activity = steady({5});
        activity.steps[9].messages = 0;
        activity.steps[9].isExact = false;
        activity.steps[9].reason = u"only timestamps tell"_s;
        QCOMPARE(amountOf(activity, {8, 10}).text(), u"5"_s);
        QCOMPARE(amountOf(activity, {9, 10}).title(), u"No message is dated then"_s);
        QCOMPARE(doubtsOf(activity, {0, 10}), QStringList());
    }

    void aGroupThatKeepsUpHasReadAllButTheNewest() {
        const auto activity = steady({10});
        models::session::GroupsSnapshot groups{{groupAt(u"fast"_s, {99}), groupAt(u"slow"_s, {50})}};
        groups.groups[1].partitions[0].unreadSinceMs = kStartMs + 5 * kStepMs;
        QCOMPARE(readBy(activity, {0, 10}, groups).text, QString());
        groups.groups[0].partitions[0].unreadSinceMs = activity.readMs - 2000;
        QCOMPARE(readBy(activity, {0, 10}, groups).waiting, QStringList{u"slow"_s});
        QVERIFY(readBy(activity, {0, 10}, groups).exceptsNewest && !readBy(activity, {0, 9}, groups).exceptsNewest);
    }

    void thePanelWarnsThatTheListMayHaveFewerMessages() {
        Shown shown;
        const auto warns = [&shown] {
            return std::ranges::any_of(shown.card.findChildren<ui::widgets::Doubt*>(), [](const QWidget* doubt) {
                return doubt->isVisible() && doubt->accessibleDescription().contains(u"may show fewer");
            });
        };
        QVERIFY(!warns());
        auto activity = steady({1, 2});
        activity.steps[9].isExact = false;
        shown.card.setActivity(std::make_shared<TopicActivity>(activity), nullptr);
        QTRY_VERIFY(warns());
        shown.drag(shown.chart->xOf(3), shown.chart->xOf(6));
        QVERIFY(!warns());
    }

    void aPeriodEndsWhereItsFiguresWereRead() {
        auto activity = steady({5});
        activity.readMs -= 1234;
        QCOMPARE(countedTime(activity, {1, 3}), (ui::charts::Stretch{kStartMs + kStepMs, kStartMs + 3 * kStepMs}));
        QCOMPARE(countedTime(activity, {1, 10}).toMs, activity.readMs);
        const qint64 messageMs = activity.readMs - 12'000;
        QCOMPARE(lastMessageText(activity, messageMs, activity.readMs + 5000), u"12 s ago"_s);
        QVERIFY(!lastMessageText(activity, messageMs, activity.readMs + kStepMs).contains(u"ago"));
    }

    void manyPartitionsShowTheBusiestAndTheOthers() {
        QList<qint64> messages(100, 1);
        QCOMPARE(skewText(stripsOf(steady(messages), {0, 10}), 100), QString());
        messages[77] = 99;
        auto activity = steady(messages);
        auto strips = stripsOf(activity, {0, 10});
        QCOMPARE(strips.size(), kStripsMax);
        QCOMPARE(strips[10].partition, 77);
        QCOMPARE(strips[11].name(), u"89 others"_s);
        QCOMPARE(strips[11].amount.text(), u"890"_s);
        QVERIFY(skewText(strips, 100).contains(u"Partition 77 gets 50"));

        // A partition that cannot be read does not make the others look busier.
        activity.partitions[50].messages.fill(-1);
        strips = stripsOf(activity, {0, 10});
        QCOMPARE(strips[10].share, -1);
        QCOMPARE(strips[11].amount.text(), u"at least 880"_s);
        QCOMPARE(strips[11].messages.first(), -1);
        QCOMPARE(skewText(strips, 100), QString());
    }

    void readersAreCountedOnlyWhereThatIsKnown() {
        auto activity = steady({10, 20});
        models::session::GroupsSnapshot groups{{groupAt(u"fast"_s, {100, 200}), groupAt(u"slow"_s, {50, 60})}};
        QCOMPARE(readBy(activity, {1, 3}, groups).text, u"both groups"_s);
        QCOMPARE(readBy(activity, {1, 4}, groups).waiting, QStringList{u"slow"_s});
        activity.steps[2].isExact = false;
        QCOMPARE(readBy(activity, {1, 3}, groups).text, QString());
        activity.partitions[1].ends[2] = -1;
        QCOMPARE(readBy(activity, {1, 2}, groups).text, QString());
        groups.completeness = models::Certainty::atLeast(u"broker 2 does not answer"_s);
        QVERIFY(readBy(activity, {0, 1}, groups).text.startsWith(u"2 of 2 known"));
    }

    void draggingSnapsToBarsAndSurvivesNewSteps() {
        Shown shown;
        const auto* chart = shown.chart;
        shown.drag(chart->xOf(6) - 1, chart->xOf(3));
        QCOMPARE(shown.card.selection(), (Steps{3, 6}));
        shown.drag(chart->xOf(6) + 2, chart->xOf(8) + 9);
        QCOMPARE(shown.card.selection(), (Steps{3, 8}));
        shown.drag(chart->xOf(3) - 2, -50);
        QCOMPARE(shown.card.selection(), (Steps{0, 8}));
        shown.card.setActivity(std::make_shared<TopicActivity>(steady({1, 2}, kStartMs + 2 * kStepMs)), nullptr);
        QCOMPARE(shown.card.selection(), (Steps{0, 6}));
        QVERIFY(chart->accessibleDescription().contains(u"Selected: 18 message"));
    }

    void keysSelectOpenAndClear() {
        Shown shown;
        const QSignalSpy opened(&shown.open, &QAction::triggered);
        QTest::keyClicks(shown.chart, u"x"_s);
        QVERIFY(shown.card.selection().isEmpty());
        QTest::keyClick(shown.chart, Qt::Key_Left);
        QTest::keyClick(shown.chart, Qt::Key_Left);
        for (int i = 0; i < 2; ++i)
            QTest::keyClick(shown.chart, Qt::Key_Left, Qt::ShiftModifier);
        QCOMPARE(shown.card.selection(), (Steps{6, 9}));
        QTest::keyClick(shown.chart, Qt::Key_End, Qt::ShiftModifier);
        QCOMPARE(shown.card.selection(), (Steps{8, 10}));
        QTest::keyClick(shown.chart, Qt::Key_Return);
        QCOMPARE(opened.size(), 1);
        QTest::keyClick(shown.chart, Qt::Key_Escape);
        QVERIFY(shown.card.selection().isEmpty());
    }
};

SAMSA_TEST(ActivityTest)
#include "activity_test.moc"
