// The charts that a terminal shows instead of a section's rows.
#include "app/commands/table_text.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class ChartTextTest : public QObject {
    Q_OBJECT

    static models::operations::Section sectionOf(const QList<qint64>& counts) {
        models::operations::Section section{.id = u"points"_s,
                                            .title = {},
                                            .table = {{{u"time"_s, u"Time"_s}, {u"count"_s, u"Count"_s, true}}},
                                            .plots = {{u"count"_s}, {u"count"_s, true}}};
        for (const qint64 count : counts) {
            const qint64 timeMs = 1'700'000'000'000 + section.table.rows.size() * 60'000;
            section.table.rows.append({{}, {models::operations::timeCell(timeMs), models::countCell(count)}});
        }
        return section;
    }

private slots:
    void unknownZeroAndFewLookDifferent() {
        const auto section = sectionOf({-1, -1, 0, 0, 0, 1, 400, 400, -1, 400, 0, -1, 0, 0, 0, 0, 0, 0, 0, 0});
        const QString text = app::commands::answerText({{section}}, {{.columns = 21, .hasUnicode = false}});
        QCOMPARE(text.section(u'\n', 0, 7), u"Count per 2 min\n"
                                            "     800 |?  # ?\n"
                                            "         |?  # ?\n"
                                            "         |?  ##?\n"
                                            "         |? .##?\n"
                                            "       0 +----~-----\n"
                                            "Count\n"
                                            "     400 |?  ##?"_s);
        QVERIFY(text.contains(u"? unknown   ~ approximate"));
        QVERIFY(app::commands::answerText({{section}}).startsWith(u"TIME"));
    }

    void itFitsTheScreen() {
        for (const int columns : {40, 80, 200}) {
            for (const qsizetype steps : {1, 7, 145, 2000}) {
                const auto section = sectionOf(QList<qint64>(steps, 123'456'789));
                const auto lines = app::commands::answerText({{section}}, {{.columns = columns}}).split(u'\n');
                QVERIFY(lines[1].contains(u'█'));
                QVERIFY(std::ranges::all_of(lines, [&](const QString& line) { return line.size() < columns; }));
            }
        }
    }
};

SAMSA_TEST(ChartTextTest)
#include "chart_text_test.moc"
