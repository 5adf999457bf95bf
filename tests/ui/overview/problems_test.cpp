// How the window shows what a watcher says.
#include "tests/support/test_registry.h"
#include "ui/overview/problems.h"
#include "ui/shell/sidebar.h"

#include <QTest>

using namespace Qt::StringLiterals;

class ProblemsTest : public QObject {
    Q_OBJECT
    using Tone = ui::theme::Tone;

    static Tone markOf(Tone before, const models::watch::Attention& attention) {
        ui::shell::SidebarCluster row;
        row.tone = before;
        ui::overview::showProblems(row, ui::overview::attentionOf(u"shop"_s, attention));
        return row.tone;
    }

private slots:
    void aRowLeadsToItsClusterAndMutesAllItsRecords() {
        const models::watch::ProblemRow row{
            .button = {u"See why"_s, {u"groups"_s, u"warehouse"_s}}, .records = {1}, .repeated = {2}};
        const auto shown = ui::overview::attentionOf(u"shop"_s, {.problems = {row}, .muted = row});
        QCOMPARE(shown.problems[0].place.toText(), u"samsa:shop/groups/warehouse"_s);
        QCOMPARE(shown.problems[0].records, (QList<qint64>{1, 2}));
        QCOMPARE(ui::shell::countOf(shown.problems), 1);
        QVERIFY(shown.muted->tone == Tone::Neutral);
    }

    void theMarkIsNoBetterThanTheWorstProblem() {
        const models::watch::ProblemRow severe{.isSevere = true, .records = {1}}, mild{.records = {2}};
        QVERIFY(markOf(Tone::Good, {.problems = {severe, mild}}) == Tone::Bad);
        QVERIFY(markOf(Tone::Good, {.problems = {mild}}) == Tone::Warn);
        QVERIFY(markOf(Tone::Bad, {.problems = {mild}}) == Tone::Bad);
        QVERIFY(markOf(Tone::Good, {.muted = severe}) == Tone::Good);
        QVERIFY(markOf(Tone::Bad, {.muted = severe, .isHealthMuted = true}) == Tone::Neutral);
    }
};

SAMSA_TEST(ProblemsTest)
#include "problems_test.moc"
