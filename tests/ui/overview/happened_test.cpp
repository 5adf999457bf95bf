// "What happened": what it says about a period, and its rows.
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "tests/support/test_registry.h"
#include "ui/charts/time_axis.h"
#include "ui/overview/happened_card.h"
#include "ui/overview/problem_lane.h"
#include "ui/overview/problems.h"
#include "ui/overview/sentences.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

class HappenedTest : public QObject {
    Q_OBJECT
    using Stretch = ui::overview::Stretch;
    static constexpr qint64 kNow = 1'800'000'000'000;
    static constexpr qint64 kHour = 3'600'000;

    static QStringList texts(const QWidget& card) {
        QStringList all;
        for (const auto* label : card.findChildren<QLabel*>())
            if (label->isVisibleTo(&card))
                all.append(label->text());
        return all;
    }

private slots:
    void aPeriodIsInDoubtUnlessAllOfItIsKnown() {
        const auto doubt = [](const QList<Stretch>& watched, const QList<Stretch>& reconstructed = {}) {
            return ui::overview::doubtAboutPeriod({kNow - 6 * kHour, kNow}, watched, reconstructed);
        };
        const Stretch lastHour{kNow - kHour, kNow};
        QCOMPARE(doubt({{kNow - 7 * kHour, kNow - 2000}}), QString());
        QCOMPARE(doubt({lastHour}, {{kNow - 6 * kHour, kNow - kHour}}), QString());
        QCOMPARE(doubt({}), u"Samsa knows nothing about this period."_s);
        QCOMPARE(doubt({{kNow - 6 * kHour, kNow - 5 * kHour}, lastHour}),
                 u"Samsa knows nothing about 4 h of this period."_s);
    }

    void listsChangesAmongTheProblems() {
        using models::timeline::ClusterChange;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        models::problems::ProblemLog log;
        const models::series::MetricsStore store;
        ui::charts::TimeAxis axis;
        axis.setDefaultSpan(6 * kHour);
        QAction allEvents(u"All events"_s);
        ui::overview::HappenedCard card(&log, &store, &axis, &allEvents);
        card.resize(1200, 300);
        card.show();
        card.refresh();
        QTRY_VERIFY(texts(card).contains(u"No earlier problems."_s));

        const auto stalled = models::problems::Problem::Kind::Stalled;
        log.report({.kind = stalled, .subject = u"billing"_s}, now - 2 * kHour);
        log.reportGone(stalled, u"billing"_s, now - 2 * kHour + 60'000);
        const ClusterChange shortened{.id = 7,
                                      .items = {{u"orders"_s, u"retention.ms"_s, u"604800000"_s, u"3600000"_s}},
                                      .fromMs = now - kHour,
                                      .toMs = now - kHour + 25'000,
                                      .canUndo = true};
        const ClusterChange recreated{.kind = ClusterChange::Kind::TopicRecreated,
                                      .items = {{u"refunds"_s}},
                                      .fromMs = now - 50 * kHour,
                                      .toMs = now - 3 * kHour,
                                      .wasWatched = false};
        ClusterChange old = recreated;
        old.toMs = now - 7 * kHour;
        card.setChanges(std::make_shared<QList<ClusterChange>>(QList{shortened, recreated, old}));
        card.refresh();
        const QStringList sentences = texts(card).filter(QRegularExpression(uR"(\.$)"_s));
        QCOMPARE(sentences.size(), 3);
        QVERIFY2(sentences[0].startsWith(u"retention.ms of orders went from 7 day"), qPrintable(sentences[0]));
        QVERIFY(sentences[1].contains(u"billing"));
        QCOMPARE(sentences[2], u"The topic refunds was deleted and created again."_s);

        auto doubts = card.findChildren<ui::widgets::Doubt*>();
        doubts.removeIf([](const QWidget* each) { return !each->isVisible(); });
        QCOMPARE(doubts.size(), 1);
        auto buttons = card.findChildren<ui::widgets::Button*>();
        buttons.removeIf([](const auto* each) { return !each->isVisible() || !each->text().startsWith(u"Undo"); });
        QCOMPARE(buttons.size(), 1);
        qint64 wanted = 0;
        connect(&card, &ui::overview::HappenedCard::undoWanted, this,
                [&wanted](const ClusterChange& change) { wanted = change.id; });
        buttons.first()->click();
        QCOMPARE(wanted, 7);
    }

    void timesFitTheLabelAndContainTheChange() {
        using models::problems::Problem;
        constexpr qint64 kMinute = 60'000;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        const qint64 start = now - now % kMinute - 30 * kMinute;
        models::problems::ProblemLog log;
        log.report({.kind = Problem::Kind::Behind, .subject = u"billing"_s}, start);
        log.report({.kind = Problem::Kind::Stopped, .subject = u"billing"_s, .startMs = start + 10 * kMinute},
                   start + 14 * kMinute);
        const auto open = ui::overview::attentionOf(u"shop"_s, models::watch::attentionOf(log, start + 14 * kMinute));
        const qint64 shownSinceMs = open.problems.first().sinceMs;
        log.reportGone(Problem::Kind::Stopped, u"billing"_s, start + 15 * kMinute);

        const models::series::MetricsStore store;
        ui::charts::TimeAxis axis;
        axis.setDefaultSpan(kHour);
        QAction allEvents(u"All events"_s);
        ui::overview::HappenedCard card(&log, &store, &axis, &allEvents);
        card.setChanges(std::make_shared<QList<models::timeline::ClusterChange>>(
            1, models::timeline::ClusterChange{.items = {{u"refunds"_s}},
                                               .fromMs = start + 30'000,
                                               .toMs = start + 3 * kMinute + 30'000,
                                               .wasWatched = false}));
        card.show();
        card.refresh();
        const auto range = [&](int from, int to) {
            return ui::overview::timeText(start + from * kMinute, now) + u'\u2013' +
                   ui::overview::timeText(start + to * kMinute, start + from * kMinute);
        };
        QCOMPARE(texts(card).filter(u"\u2013"_s), (QStringList{range(10, 15), range(0, 4)}));
        QCOMPARE(shownSinceMs, start + 10 * kMinute);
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
