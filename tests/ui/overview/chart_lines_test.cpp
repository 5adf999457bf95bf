#include "models/series/ranking.h"
#include "models/timeline/timeline.h"
#include "tests/models/series/recording.h"
#include "tests/support/test_registry.h"
#include "ui/overview/chart_card.h"
#include "ui/overview/chart_lines.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace ui::overview;
using models::problems::Problem;

class ChartLinesTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kNow = 1'800'000'000'000;

    /// Each letter is an entity. All weigh about the same, except for the idle "i".
    static QString chosen(const QString& troubled, const QString& ranked, const QString& shown) {
        const auto letters = [](const QString& text) { return text.split(QString(), Qt::SkipEmptyParts); };
        const auto weightOf = [](const QString& name) { return name == u"i" ? 1.0 : 1000.0 - name[0].unicode(); };
        return chooseLines({letters(troubled), letters(ranked), letters(shown), weightOf}).join(QString());
    }

private slots:
    void problemsComeFirstAndThenTheLargest() {
        QCOMPARE(chosen({}, u"abcdefg"_s, {}), u"abcde"_s);
        QCOMPARE(chosen(u"gz"_s, u"abcdefg"_s, u"abcde"_s), u"gzabc"_s);
    }

    void linesOfOneSizeDoNotComeAndGo() { QCOMPARE(chosen({}, u"fgedcba"_s, u"abcde"_s), u"abcde"_s); }

    void anIdleLineGivesWayToABusyOne() {
        QCOMPARE(chosen({}, u"abcdei"_s, u"abcdi"_s), u"abcde"_s);
        QCOMPARE(chosen({}, u"bcdef"_s, u"abcde"_s), u"bcdef"_s);
    }

    void aBurstInThePastEarnsALineAndTheLastTopicIsNamed() {
        using namespace models::series;
        const auto keyOf = [](const QString& name) {
            return SeriesKey{Quantity::MessagesPerSecond, Scope::Topic, name};
        };
        MetricsStore store;
        ChartCard::Entities entities{Quantity::MessagesPerSecond, Scope::Topic};
        entities.current = entities.likely = u"a b c d e f burst"_s.split(u' ');
        for (const auto& name : std::as_const(entities.current))
            store.add({{keyOf(name), {kNow - 30'000, kNow, name == u"burst" ? 3.0 : 6.0}}});
        ui::charts::TimeAxis axis;
        axis.tick(kNow);
        ChartCard card(&store, &axis, nullptr);
        card.showEntities(entities);
        QVERIFY(!card.drawn(entities.quantity, entities.scope).contains(u"burst"));
        store.fill(keyOf(u"burst"_s), kNow - 200'000, kNow - 170'000,
                   {{{kNow - 200'000, kNow - 170'000, 90, Source::Reconstructed}}});
        card.showEntities(entities);
        QCOMPARE(card.drawn(entities.quantity, entities.scope).first(), u"burst"_s);

        MetricsStore empty;
        ChartCard six(&empty, &axis, nullptr);
        entities.current = entities.likely = u"a b c d e f"_s.split(u' ');
        six.showEntities(entities);
        QCOMPARE(six.chart()->lines().last().name, u"f"_s);
    }

    void theWorstGroupOfAnEarlierRunGetsALine() {
        using namespace models::series;
        const auto keyOf = [](const QString& name) { return SeriesKey{Quantity::TimeBehind, Scope::Group, name}; };
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"history.db"_s);
        {
            tests::Recording earlier(path);
            earlier.settle();
            earlier.add(keyOf(u"worst"_s), {Piece::ofLevel(kNow - 720'000, kNow - 600'000, 420'000)});
        }
        tests::Recording run(path);
        run.settle();
        ChartCard::Entities entities{Quantity::TimeBehind, Scope::Group};
        entities.current = entities.likely = u"a b c d e f worst"_s.split(u' ');
        for (const auto& name : std::as_const(entities.current))
            run.add(keyOf(name), {Piece::ofLevel(kNow - 30'000, kNow, name == u"worst" ? 1000 : 3000)});
        ui::charts::TimeAxis axis;
        axis.setDefaultSpan(15 * kMinuteMs);
        axis.tick(kNow);
        ChartCard card(&run.store, &axis, nullptr);
        card.showEntities(entities);
        QTRY_VERIFY_WITH_TIMEOUT(!card.findChild<Ranking*>()->isLoading(), 60'000);
        card.showEntities(entities);
        QCOMPARE(card.drawn(entities.quantity, entities.scope).first(), u"worst"_s);
    }

    void withoutMeasurementsTheLargestLagComesFirst() {
        models::session::GroupsSnapshot groups;
        for (const int lag : {0, -1, 900, 20}) {
            groups.groups.emplaceBack().id = QString::number(lag);
            groups.groups.last().lag = lag;
        }
        QCOMPARE(likelyGroups(groups).join(u' '), u"900 20 0"_s);
        QCOMPARE(likelyGroups(groups, {models::problems::Problem{.subject = u"0"_s}}).join(u' '), u"0 900 20"_s);
    }

    void thePastOfGroupsWithEndedProblemsIsReadLongestFirst() {
        const QList<Problem> ended{{.subject = u"brief"_s, .startMs = 8, .endMs = 9},
                                   {.subject = u"long"_s, .startMs = 1, .endMs = 7},
                                   {.subject = u"brief"_s, .startMs = 1, .endMs = 3},
                                   {.kind = Problem::Kind::Silent, .subject = u"topic"_s, .startMs = 1, .endMs = 9}};
        QCOMPARE(formerlyTroubledGroups(ended).join(u' '), u"long brief"_s);
    }

    void theGravestProblemThatIsNotMutedComesFirst() {
        const QList<Problem> open{{.subject = u"old"_s, .startMs = 1},
                                  {.subject = u"severe"_s, .isSevere = true, .startMs = 2},
                                  {.subject = u"new"_s, .startMs = 3},
                                  {.subject = u"mended"_s, .isSevere = true, .startMs = 4, .recoveringSinceMs = 5},
                                  {.subject = u"muted"_s, .isSevere = true, .mutedUntilMs = kNow + 1},
                                  {.kind = Problem::Kind::Silent, .subject = u"topic"_s}};
        QCOMPARE(troubledSubjects(open, kNow, &Problem::isOfGroup).join(u' '), u"severe new old mended"_s);
    }

    void onlyMutedAndAbandonedGroupsAreLeftOut() {
        models::session::GroupsSnapshot groups;
        for (const auto& id : u"abandoned ancient died muted neglected recent running stopped undated"_s.split(u' ')) {
            auto& group = groups.groups.emplaceBack();
            group.id = id;
            group.lag = 233;
            group.members.resize(id == u"muted" || id == u"running" ? 1 : 0);
            group.unreadSinceMs = kNow - (id == u"ancient" ? 9 * models::series::kDayMs : 3'600'000);
            if (id == u"recent" || id == u"undated")
                group.unreadSinceMs = id == u"recent" ? kNow - 150'000 : -1;
        }
        models::timeline::Timeline timeline;
        timeline.groups[u"died"_s].runs = {{kNow - 600'000, kNow - 30'000}};
        timeline.groups[u"stopped"_s].runs = {{kNow - 7'200'000, kNow - 3'600'000}};
        const QList<Problem> open{{.subject = u"ancient"_s},
                                  {.subject = u"neglected"_s},
                                  {.subject = u"stopped"_s},
                                  {.subject = u"muted"_s, .mutedUntilMs = kNow + 1}};
        QCOMPARE(groupsLeftOut(groups, timeline, open, kNow - 900'000, kNow).join(u' '),
                 u"abandoned ancient muted neglected"_s);
    }

    void theWorstOfTheOthersIgnoresWhatIsLeftOut() {
        using namespace models::series;
        MetricsStore store;
        ChartCard::Entities entities{Quantity::Lag, Scope::Group};
        for (const int lag : {1, 2, 3, 4, 5, 6, 7, 9000}) {
            entities.current.append(QString::number(lag));
            store.add(
                {{{Quantity::Lag, Scope::Group, QString::number(lag)}, Piece::ofLevel(kNow - 60'000, kNow, lag)}});
        }
        entities.leftOut = {u"9000"_s};
        ui::charts::TimeAxis axis;
        axis.tick(kNow);
        ChartCard card(&store, &axis, nullptr);
        card.show();
        card.showEntities(entities);
        QCOMPARE(card.chart()->lines().first().name, u"7"_s);
        const QString summary = card.chart()->summary();
        QVERIFY2(summary.endsWith(u"Worst of 2 other(s) now 2, highest 2."), qPrintable(summary));
    }
};

SAMSA_TEST(ChartLinesTest)
#include "chart_lines_test.moc"
