// Charts of a past that was read from the cluster: what they hatch, and what they say about each value.
#include "tests/support/test_registry.h"
#include "ui/charts/chart_legend.h"
#include "ui/charts/past_status.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/label.h"

#include <QTest>

using namespace models::series;
using namespace ui::charts;
using namespace Qt::StringLiterals;

class ChartPastTest : public QObject {
    Q_OBJECT
    static qint64 at(int minute) { return 1'800'000'000'000 + minute * kMinuteMs; }

    /// An hour of which the last ten minutes were watched. Reading is unknown at first, and then approximate.
    struct Hour {
        const SeriesKey written{Quantity::MessagesPerSecond, Scope::Group, u"billing"_s};
        const SeriesKey read{Quantity::ReadPerSecond, Scope::Group, u"billing"_s};
        MetricsStore store;
        TimeAxis axis;
        TimeChart chart{{}, Unit::MessagesPerSecond, &store, &axis};

        Hour() {
            store.add({{written, Piece::ofLevel(at(50), at(60), 9)}, {read, Piece::ofLevel(at(50), at(60), 9)}});
            axis.setDefaultSpan(kHourMs);
            axis.tick(at(60));
            chart.setLines({{u"written"_s, written}, {u"read"_s, read, u"Reads unknown"_s}});
            chart.show();
            store.fill(written, at(0), at(50), {{{at(0), at(50), 8 * 3000, Source::Reconstructed}}});
            store.fill(read, at(0), at(50),
                       {{{at(20), at(50), 7 * 1800, Source::Approximate}},
                        {{at(0), at(20), true, u"the commits are gone"_s}, {at(20), at(50), false, u"of gaps"_s}}});
        }
    };

    /// A chart of the last ten minutes of a group's reading.
    struct Reading {
        const SeriesKey read{Quantity::ReadPerSecond, Scope::Group, u"billing"_s};
        MetricsStore store;
        TimeAxis axis;
        TimeChart chart{{}, Unit::MessagesPerSecond, &store, &axis};

        explicit Reading(const Pieces& pieces) {
            for (const Piece& piece : pieces)
                store.add({{read, piece}});
            axis.setDefaultSpan(10 * kMinuteMs);
            axis.tick(pieces.last().endMs);
            chart.setLines({{u"read"_s, read}});
            chart.resize(900, 300);
            chart.show();
        }
        QString valueAt(qint64 timeMs) {
            axis.setCursor(timeMs);
            return chart.findChild<ChartLegend*>()->entries().first().value;
        }
    };

private slots:
    void noReadingIsDrawnIntoAStall_data() {
        QTest::addColumn<qint64>("intoColumnMs");
        QTest::addColumn<double>("trickle");
        QTest::newRow("it ends between the polls around an edge") << 2000LL << 0.0;
        QTest::newRow("it ends late in a column") << 27'000LL << 0.0;
        QTest::newRow("another partition is still read") << 2000LL << 0.5;
        QTest::newRow("most of the messages are still read") << 2000LL << 8.0;
    }
    void noReadingIsDrawnIntoAStall() {
        QFETCH(const qint64, intoColumnMs);
        QFETCH(const double, trickle);
        const qint64 stoppedMs = at(3) + 10'000, seenMs = at(7) + intoColumnMs;
        Reading reading({Piece::ofLevel(at(0), stoppedMs, 2),
                         Piece::ofLevel(stoppedMs, seenMs - 5000, trickle),
                         {seenMs - 5000, seenMs, 420},
                         Piece::ofLevel(seenMs, at(10), 2)});
        for (qint64 timeMs = trickle > 0 ? at(5) : stoppedMs + 1; timeMs < seenMs; timeMs += 1000)
            QCOMPARE(reading.valueAt(timeMs), valueText(trickle, Unit::MessagesPerSecond));
        QVERIFY2(reading.valueAt(seenMs + 1).chopped(2).toDouble() > 10, qPrintable(reading.valueAt(seenMs + 1)));
    }

    void aFewSecondsMakeNoPointOfTheirOwn() {
        Reading reading({Piece::ofLevel(at(0), at(9), 30), {at(9), at(9) + 1000, 40}});
        QCOMPARE(reading.valueAt(at(9) + 1000), u"30/s"_s);
    }

    void aCatchUpDoesNotLastUntilThePresent() {
        Reading reading({{at(0), at(8) + 8000, 0},
                         {at(8) + 8000, at(8) + 10'000, 420},
                         Piece::ofLevel(at(8) + 10'000, at(8) + 52'000, 3)});
        QCOMPARE(reading.valueAt(at(8) + 52'000), u"3.0/s"_s);
    }

    void eachDoubtIsOneMark() {
        const Hour hour;
        const auto explain = [](const Stretch& time) { return UnknownStretch{time, u"Not watched"_s}; };
        const Stretch drawn = hour.chart.drawnTime();
        QCOMPARE(unknownStretches(hour.chart.coverage(), {drawn.fromMs, at(70)}, kMinuteMs, explain),
                 (QList<UnknownStretch>{{{at(60), at(70)}, u"Not watched"_s}}));
        const auto clock = [](int minute) { return minuteLabel(at(minute), at(60)); };
        const auto entries = hour.chart.findChild<ChartLegend*>()->entries();
        QCOMPARE(entries.first().doubt, QString());
        QCOMPARE(entries.last().doubt, u"This line is unknown before %1, because the commits are gone. "
                                       "This line is partly approximate, because of gaps."_s.arg(clock(20)));
        const auto* axis = hour.chart.findChild<ui::widgets::Doubt*>({}, Qt::FindDirectChildrenOnly);
        QTRY_VERIFY(axis->isVisible());
        QVERIFY(axis->accessibleDescription().endsWith(u"watching since %1."_s.arg(clock(50))));
        QVERIFY(axis->y() > hour.chart.plotRect().center().y() && (axis->focusPolicy() & Qt::TabFocus) != 0);
    }

    void theFootOfAChartIsHatchedWhereTheOthersAreUnknown() {
        const auto keyOf = [](const QString& name) { return SeriesKey{Quantity::Lag, Scope::Group, name}; };
        MetricsStore store;
        for (const auto& name : {u"shown"_s, u"other"_s})
            store.add({{keyOf(name), Piece::ofLevel(at(30), at(60), 9)}});
        store.fill(keyOf(u"shown"_s), at(0), at(30), {{{at(0), at(30), 9 * 1800, Source::Reconstructed}}});
        TimeAxis axis;
        axis.setDefaultSpan(kHourMs);
        axis.tick(at(60));
        TimeChart chart({}, Unit::Messages, &store, &axis);
        chart.setLines({{u"shown"_s, keyOf(u"shown"_s)}, {u"others"_s, othersKey(Quantity::Lag, Scope::Group)}});
        chart.resize(900, 300);
        chart.show();
        const QImage picture = chart.grab().toImage();
        const QRect plot = chart.plotRect();
        const auto isHatchedFrom = [&](int x) {
            QSet<QRgb> colours;
            for (int i = 0; i < 16; ++i)
                colours.insert(picture.pixel(x + i, plot.bottom() - 5));
            return colours.size() > 1;
        };
        QVERIFY(isHatchedFrom(plot.left() + plot.width() / 5));
        QVERIFY(!isHatchedFrom(plot.right() - plot.width() / 5));
    }

    void aChartKnowsWhereItsLineBegins() {
        const SeriesKey lag{Quantity::Lag, Scope::Group, u"billing"_s};
        MetricsStore store;
        store.add({{lag, Piece::ofLevel(at(57), at(60), 9)}});
        TimeAxis axis;
        axis.setDefaultSpan(kHourMs);
        axis.tick(at(60));
        TimeChart chart({}, Unit::Messages, &store, &axis);
        chart.setLines({{u"lag"_s, lag}});
        chart.show();
        QCOMPARE(chart.knownSinceMs(), at(57));
    }

    void eachValueSaysHowItIsKnown() {
        Hour hour;
        const auto readAt = [&hour](int minute) {
            hour.axis.setCursor(at(minute));
            return hour.chart.findChild<ChartLegend*>()->entries().last().value;
        };
        QCOMPARE((QStringList{readAt(10), readAt(30), readAt(55)}), (QStringList{u"\u2013"_s, u"7.0/s"_s, u"9.0/s"_s}));
        QStringList rows;
        for (const QString& line : hour.chart.csv().trimmed().split(u'\n'))
            rows.append(line.section(u',', 1));
        rows.removeDuplicates();
        QCOMPARE(rows, (QStringList{u"written,read,written source,read source"_s, u"8,,reconstructed,unknown"_s,
                                    u"8,7,reconstructed,approximate"_s, u"9,9,watched,watched"_s}));
    }

    void theLegendIsAsCalmAndAsCompleteAsTheLine() {
        Hour hour;
        const SeriesKey unwatched{Quantity::MessagesPerSecond, Scope::Group, u"new"_s};
        const auto values = [&hour] {
            QStringList texts;
            for (const auto& entry : hour.chart.findChild<ChartLegend*>()->entries())
                texts.append(entry.value);
            return texts.join(u'|');
        };
        hour.store.add({{hour.written, {at(60), at(60) + 1000, 18}}});
        hour.axis.tick(at(60) + 1000);
        hour.chart.setLines({{u"written"_s, hour.written}, {u"new"_s, unwatched}});
        hour.store.fill(unwatched, at(0), at(30), {{{at(0), at(30), 4 * 1800, Source::Reconstructed}}});
        QVERIFY2(values().startsWith(u"9.") && values().endsWith(u"|\u2013"), qPrintable(values()));
        hour.store.fill(unwatched, at(30), at(60), {{{at(30), at(60), 5 * 1800, Source::Reconstructed}}});
        QVERIFY2(values().endsWith(u"|5.0/s"), qPrintable(values()));
        QVERIFY(hour.chart.findChild<ChartLegend*>()->entries().last().doubt.contains(u"last reconstructed"));
    }

    void theStatusOffersOnlyWhatHelps() {
        using State = models::activity::PastRequest::State;
        models::activity::PastRequest request(nullptr, nullptr);
        PastStatus status(&request, nullptr);
        auto budget = models::past::Budget::ofGroup();
        const auto offered = [&](State state) {
            status.showState(state, budget);
            QStringList texts;
            for (const auto* button : status.findChildren<ui::widgets::Button*>())
                if (!button->isHidden())
                    texts.append(button->text());
            return texts.join(u'|');
        };
        QCOMPARE(offered(State::Reading), u"Cancel"_s);
        budget.spent.requests = 1634;
        QCOMPARE(offered(State::Done), QString());
        QCOMPARE(status.findChild<ui::widgets::PlainLabel*>()->text(), QString());
        QCOMPARE(offered(State::Cancelled), u"Continue reading"_s);
        budget.hasRunOut = budget.hasLeftTieredStorage = true;
        QCOMPARE(offered(State::Done), u"Continue reading|Include tiered storage"_s);
        QVERIFY(status.toolTip().contains(u"128 MB"));
    }
};

SAMSA_TEST(ChartPastTest)
#include "past_test.moc"
