#include "tests/support/test_registry.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_axis.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace ui::charts;

class PeriodChoiceTest : public QObject {
    Q_OBJECT

    static constexpr int kRange = 5;

    struct Window : QWidget {
        TimeAxis axis;
        PeriodChoice choice{&axis, this};
        QSignalSpy chosen{&choice, &PeriodChoice::chosen};
        ui::widgets::SegmentedChoice* row = choice.findChild<ui::widgets::SegmentedChoice*>();
        Window() {
            resize(900, 600);
            show();
        }
    };

private slots:
    void theArrowsChooseAPeriod() {
        Window window;
        QCOMPARE(window.choice.period(), u"15min"_s);
        QTest::keyClick(window.row, Qt::Key_Right);
        QCOMPARE(window.choice.period(), u"1h"_s);
        QCOMPARE(window.axis.spanMs(), 3'600'000);
        window.choice.setCompact(true);
        QTest::keyClick(window.choice.focusProxy(), Qt::Key_Down);
        QCOMPARE(window.choice.period(), u"6h"_s);
        QCOMPARE(window.chosen.size(), 2);
    }

    void aLinkSetsOnlyAValidPeriod() {
        Window window;
        for (const auto& period : {u"7d"_s, u"1700000000000-1700003600000"_s}) {
            window.choice.setPeriod(period);
            for (const auto& wrong : u"8d,,5-3,-5-60000,1-9223372036854775807"_s.split(u','))
                window.choice.setPeriod(wrong);
            QCOMPARE(window.choice.period(), period);
        }
        QCOMPARE(window.axis.fromMs(), 1'700'000'000'000);
        QCOMPARE(window.chosen.size(), 0);
        window.axis.reset();
        QCOMPARE(window.choice.period(), u"7d"_s);
        QCOMPARE(window.chosen.size(), 1);
    }

    void aPeriodCanBeginAtAMomentAndStayLive() {
        Window window;
        const qint64 sinceMs = window.axis.nowMs() - 170'000;
        window.choice.setPeriod(PeriodChoice::since(sinceMs));
        QVERIFY(window.axis.isLive() && window.axis.spanMs() == 180'000);
        QVERIFY(window.row->accessibleDescription().startsWith(u"Since "));
        window.axis.tick(sinceMs + 3'000'000);
        QVERIFY(window.axis.fromMs() <= sinceMs && window.axis.spanMs() < 3'300'000);
        QCOMPARE(window.chosen.size(), 0);
        QTest::keyClick(window.row, Qt::Key_Left);
        QCOMPARE(window.choice.period(), u"7d"_s);
        QCOMPARE(window.axis.spanMs(), 604'800'000);
    }

    void aZoomedChartIsARangeThatCanBeTyped() {
        Window window;
        window.axis.zoom(2, 0);
        QCOMPARE(window.row->current(), kRange);
        QTest::keyClick(window.row, Qt::Key_Return);
        auto* dialog = window.findChild<ui::widgets::Dialog*>();
        QVERIFY(dialog != nullptr);
        const auto fields = dialog->findChildren<QLineEdit*>();
        fields[0]->setText(u"1 h ago"_s);
        fields[1]->setText(u"3 h ago"_s);
        QTest::keyClick(fields[1], Qt::Key_Return);
        QVERIFY(dialog->isVisible() && window.axis.isLive());
        fields[0]->setText(u"5 h ago"_s);
        QTest::keyClick(fields[1], Qt::Key_Return);
        QCOMPARE(window.axis.spanMs(), 7'200'000);
        QCOMPARE(window.choice.period(), u"%1-%2"_s.arg(window.axis.fromMs()).arg(window.axis.toMs()));
        QCOMPARE(window.chosen.size(), 1);
    }

    void aCancelledRangeChangesNothing() {
        Window window;
        window.choice.setPeriod(u"7d"_s);
        QTest::keyClick(window.row, Qt::Key_Right);
        window.findChild<ui::widgets::Dialog*>()->dismiss();
        QCOMPARE(window.row->current(), kRange - 1);
        QCOMPARE(window.chosen.size(), 0);
    }
};

SAMSA_TEST(PeriodChoiceTest)
#include "period_choice_test.moc"
