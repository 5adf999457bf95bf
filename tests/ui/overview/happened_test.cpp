// "What happened": what it says about a period, and its rows.
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "tests/support/test_registry.h"
#include "ui/charts/time_axis.h"
#include "ui/overview/happened_card.h"
#include "ui/overview/problem_lane.h"
#include "ui/overview/sentences.h"
#include "ui/widgets/button.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;

class HappenedTest : public QObject {
    Q_OBJECT
    using Stretch = ui::overview::Stretch;
    static constexpr qint64 kNow = 1'800'000'000'000;
    static constexpr qint64 kHour = 3'600'000;

    /// A test program has no plural forms.
    static QString said(const QList<Stretch>& watched, int endedCount = 0, bool hasOpenProblems = false) {
        return ui::overview::happenedSentence({kNow - 6 * kHour, kNow, kNow}, watched, endedCount, hasOpenProblems)
            .replace(u"(s)"_s, u"s"_s);
    }
    static QStringList texts(const QWidget& card) {
        QStringList all;
        for (const auto* label : card.findChildren<QLabel*>())
            if (label->isVisibleTo(&card))
                all.append(label->text());
        return all;
    }

private slots:
    void noProblemsIsSaidOnlyOfWatchedTime() {
        const Stretch whole{kNow - 7 * kHour, kNow - 2000};
        const Stretch lastHour{kNow - kHour, kNow};
        const QString start = ui::overview::timeText(lastHour.fromMs, kNow);
        QCOMPARE(said({whole}), u"No problems in the last 6 hours."_s);
        QCOMPARE(said({whole}, 0, true), u"No problem ended in this period."_s);
        QCOMPARE(said({}), u"Samsa has not watched the cluster in this period."_s);
        QCOMPARE(said({lastHour}), u"No problems since Samsa started watching at %1."_s.arg(start));
        QCOMPARE(said({{kNow - 6 * kHour, kNow - 5 * kHour}, lastHour}),
                 u"Samsa watched for only 2 h of this period, and saw no problem end."_s);
        QCOMPARE(said({whole}, 5), u"5 problems came and went in this period."_s);
        QVERIFY(said({lastHour}, 5).endsWith(u"Samsa has been watching since %1."_s.arg(start)));
    }

    void aReconstructedTimeIsKnownOnlyForSomeGroups() {
        const auto saidWithPast = [](const Stretch& watched) {
            return ui::overview::happenedSentence({kNow - 6 * kHour, kNow, kNow}, {watched}, 1, false, true);
        };
        const QString young = saidWithPast({kNow - kHour, kNow});
        QVERIFY(young.contains(u"Samsa has been watching since") &&
                young.contains(u"only for the groups in the chart"));
        QVERIFY(!saidWithPast({kNow - 7 * kHour, kNow}).contains(u"only"));
    }

    void aGapSplitsTheWatchedTime() {
        QCOMPARE(ui::overview::watchedStretches({{0, 10, 1, 1, 1}, {10, 20, 0, 0, 0}, {20, 50}, {50, 60, 2, 2, 2}}),
                 (QList<Stretch>{{0, 20}, {50, 60}}));
    }

    void listsTheProblemsThatEndedInThePeriod() {
        using models::problems::Problem;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        models::problems::ProblemLog log;
        for (int hours = 30; hours > 0; --hours) {
            const QString group = u"group-%1"_s.arg(hours);
            log.report({.kind = Problem::Kind::Stalled, .subject = group}, now - hours * kHour);
            log.reportGone(Problem::Kind::Stalled, group, now - hours * kHour + 60'000);
        }
        log.report({.kind = Problem::Kind::Stalled, .subject = u"still-open"_s}, now);
        const models::series::MetricsStore store;
        ui::charts::TimeAxis axis;
        axis.setDefaultSpan(6 * kHour + kHour / 2);
        QAction allEvents(u"All events"_s);
        ui::overview::HappenedCard card(&log, &store, &axis, &allEvents);
        card.resize(1200, 300);
        card.show();
        card.refresh();
        const auto sentences = [&card] { return texts(card).filter(u"stalled."_s); };
        QCOMPARE(sentences().size(), 5);
        QCOMPARE(sentences().first(), u"Group group-1 was stalled."_s);
        auto* more = card.findChild<ui::widgets::Button*>();
        QCOMPARE(more->text(), u"Show 1 more"_s);
        more->click();
        QCOMPARE(sentences().size(), 6);

        const auto* lane = card.findChild<ui::overview::ProblemLane*>();
        card.alignWith({660, 0, 520, 200});
        QVERIFY(lane->isVisible());
        card.alignWith({60, 0, 1120, 200}); // The charts are stacked.
        QVERIFY(!lane->isVisible());
    }
};

SAMSA_TEST(HappenedTest)
#include "happened_test.moc"
