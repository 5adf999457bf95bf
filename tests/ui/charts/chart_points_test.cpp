// The pure part of charts: points, scales, labels.
#include "tests/support/test_registry.h"
#include "ui/charts/chart_points.h"
#include "ui/charts/mark_labels.h"
#include "ui/charts/time_axis.h"

#include <QDateTime>
#include <QTest>
#include <cmath>

using namespace ui::charts;
using models::series::Series;

class ChartPointsTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kStep = 5000;

    /// A line with one column for each value. A negative value is not measured.
    static QVector<ChartPoint> lineOf(const QList<double>& values) {
        Series series;
        for (qsizetype i = 0; i < values.size(); ++i)
            if (values[i] >= 0)
                series.append(models::series::Piece::ofLevel(i * kStep, (i + 1) * kStep, values[i]));
        const qint64 endMs = values.size() * kStep;
        return pointsOf(series.cut(0, endMs, static_cast<int>(values.size())), endMs);
    }

private slots:
    void aColumnDrawsItsMean() {
        Series series;
        for (qint64 second = 0; second < 60; ++second)
            series.append({second * 1000, (second + 1) * 1000, second % 5 == 0 ? 5.0 : 0.0});
        const auto points = pointsOf(series.cut(0, 60'000, columnsFor(60'000, 600)), 60'000);
        QCOMPARE(points.size(), 12 + 2);
        for (const auto& point : points)
            QCOMPARE(point.value, 1.0);
    }

    void whatWasNotMeasuredIsUnknownAndNotZero() {
        const auto line = lineOf({-1, 5, 5, -1, -1, 7, -1});
        QCOMPARE(drawnValueAt(line, 3 * kStep - 1), 5.0);
        QCOMPARE(drawnValueAt(line, 5 * kStep + 1), 7.0);
        for (const qint64 column : {0, 3, 4, 6})
            QVERIFY(std::isnan(drawnValueAt(line, column * kStep + 1)));
        const auto drawn = drawnStretches({line, lineOf({-1, -1, 0, 0})});
        QCOMPARE(stretchesOutside(drawn, {0, 7 * kStep}),
                 (QList<Stretch>{{0, kStep}, {4 * kStep, 5 * kStep}, {6 * kStep, 7 * kStep}}));
    }

    void theScaleHoldsEvenABriefSpike() {
        const QList<double> calm(50, 6);
        QVERIFY(scaleFor(highestOf({lineOf(QList<double>{300, -1} + calm)}), Unit::Messages, {8, 2}).top >= 300);
    }

    void aLabelTouchesItsOwnLineAndCoversNoOtherLabelsLine() {
        const auto labels = placeMarkLabels({{100, 120, 2}, {150, 120, 2}, {300, 120, 0}, {580, 120, 1}}, 0, 600);
        QCOMPARE(labels.size(), 3);
        QCOMPARE(labels[0].left, 100);
        QCOMPARE(labels[0].marks, (QList<qsizetype>{0, 1}));
        QCOMPARE(labels[1].right, 580);
        QCOMPARE(labels[2].left, 300);
        QCOMPARE(placeMarkLabels({{400, 120, 2}, {620, 120, 0}}, 0, 640).last().left, 528); // It is cut, not merged.
        QCOMPARE(placeMarkLabels({{100, 120, 0}, {102, 120, 2}}, 0, 600).first().marks, (QList<qsizetype>{1, 0}));
    }

    void durationsAreRound() {
        QCOMPARE(scaleFor(42 * 60'000, Unit::Duration), (ValueScale{45 * 60'000, 15 * 60'000}));
        QCOMPARE(valueText(42 * 60'000 + 17'400, Unit::Duration), QStringLiteral("42 min"));
        QCOMPARE(valueText(43'700, Unit::Duration), QStringLiteral("44 s"));
        QCOMPARE(valueText(0, Unit::Duration), QStringLiteral("0 s"));
    }

    void midnightShowsItsDate() {
        const qint64 midnight = QDateTime(QDate(2026, 11, 26), QTime(0, 0)).toMSecsSinceEpoch();
        QCOMPARE(timeLabel(midnight, 3'600'000, QLocale::c()), QStringLiteral("26 Nov"));
        QCOMPARE(timeLabel(midnight + 3'600'000, 3'600'000, QLocale::c()), QStringLiteral("01:00"));
    }

    void scalesAreRoundAndCalm() {
        QCOMPARE(scaleFor(2750, Unit::MessagesPerSecond), (ValueScale{3200, 800}));
        QVERIFY(scaleFor(0.16, Unit::MessagesPerSecond).top < 0.25);
        QCOMPARE(scaleFor(0, Unit::Messages), (ValueScale{4, 1}));
        QCOMPARE(scaleFor(5, Unit::Messages).step, 2.0);
        // The axis stays while it is good enough, and grows at once.
        QCOMPARE(scaleFor(2000, Unit::MessagesPerSecond, {3200, 800}), (ValueScale{3200, 800}));
        QCOMPARE(scaleFor(3300, Unit::MessagesPerSecond, {3200, 800}), (ValueScale{4000, 1000}));
        QCOMPARE(scaleFor(500, Unit::MessagesPerSecond, {3200, 800}), (ValueScale{600, 150}));
    }

    void labelsCarryTheirUnit() {
        const QLocale c(QLocale::English, QLocale::UnitedStates);
        QCOMPARE(axisLabel(3200, {3200, 800}, Unit::MessagesPerSecond, c), QStringLiteral("3,200"));
        QCOMPARE(axisLabel(800, {3200, 800}, Unit::MessagesPerSecond, c), QStringLiteral("800"));
        QCOMPARE(axisLabel(750, {3000, 750}, Unit::Messages, c), QStringLiteral("750"));
        QCOMPARE(axisLabel(0.75, {1, 0.25}, Unit::MessagesPerSecond, c), QStringLiteral("0.75"));
        QCOMPARE(axisLabel(4e5, {1.6e6, 4e5}, Unit::Messages, c), QStringLiteral("400 k"));
        QCOMPARE(axisLabel(750, {3000, 750}, Unit::BytesPerSecond, c), QStringLiteral("750 B/s"));
        QCOMPARE(axisLabel(0, {3200, 800}, Unit::MessagesPerSecond, c), QStringLiteral("0"));
        QCOMPARE(axisLabel(3, {4, 1}, Unit::Messages, c), QStringLiteral("3"));
        QCOMPARE(axisLabel(1.2e6, {1.6e6, 4e5}, Unit::BytesPerSecond, c), QStringLiteral("1.2 MB/s"));
        const QLocale german(QLocale::German), chinese(QLocale::Chinese, QLocale::China);
        QCOMPARE(axisLabel(1.2e6, {1.6e6, 4e5}, Unit::Messages, german), QStringLiteral("1,2 Mio."));
        QCOMPARE(axisLabel(1.2e6, {1.6e6, 4e5}, Unit::Messages, chinese), QStringLiteral("120万"));
        QCOMPARE(axisLabel(1.2e6, {1.6e6, 4e5}, Unit::Bytes, chinese), QStringLiteral("1.2 MB"));
        QCOMPARE(valueText(2431.4, Unit::MessagesPerSecond, c), QStringLiteral("2,431/s"));
        QCOMPARE(valueText(models::series::kGap, Unit::Messages, c), QStringLiteral("\u2013"));
    }

    void timeTicksAreRoundInLocalTime() {
        const qint64 hour = 3'600'000;
        const auto ticks = timeTicks(10 * hour + 1, 10 * hour + 300'000, 600, 84, 0);
        QCOMPARE(ticks.stepMs, 60'000);
        QCOMPARE(ticks.timesMs.first(), 10 * hour + 60'000);
        QCOMPARE(ticks.timesMs.size(), 5);
        // Six hours a step, five and a half hours east of Greenwich: midnight there, not here.
        const auto east = timeTicks(0, 48 * hour, 800, 84, 5 * hour + hour / 2);
        QCOMPARE((east.timesMs.first() + 5 * hour + hour / 2) % east.stepMs, 0);
    }

    void theAxisHoldsAndFollows() {
        TimeAxis axis;
        axis.tick(1'000'000'000);
        QCOMPARE(axis.toMs(), 1'000'000'000);
        axis.pan(-60'000);
        QVERIFY(!axis.isLive());
        axis.tick(1'000'010'000);
        QCOMPARE(axis.toMs(), 999'940'000);
        axis.zoom(0.5, axis.fromMs());
        QCOMPARE(axis.spanMs(), TimeAxis::kSpanAtFirstMs / 2);
        QCOMPARE(axis.fromMs(), 999'640'000);
        axis.pan(600'000);
        QVERIFY(axis.isLive());
        QCOMPARE(axis.toMs(), 1'000'010'000);
        axis.zoom(1e-9, 0);
        QCOMPARE(axis.spanMs(), TimeAxis::kSpanMinMs);
        axis.reset();
        QCOMPARE(axis.spanMs(), TimeAxis::kSpanAtFirstMs);
    }

    void aYoungAxisGrowsInSteps() {
        constexpr qint64 kStart = 1'000'000'000;
        TimeAxis axis;
        axis.setDataStart(kStart);
        const auto spanAtAge = [&axis](qint64 ageMs) {
            axis.tick(kStart + ageMs);
            return axis.spanMs();
        };
        QCOMPARE(spanAtAge(4000), 60'000);
        QCOMPARE(spanAtAge(59'000), 60'000);
        QCOMPARE(spanAtAge(61'000), 120'000);
        QCOMPARE(spanAtAge(900'000), TimeAxis::kSpanAtFirstMs);
    }

    void momentsOfAnotherDaySayWhich() {
        const qint64 now = QDateTime(QDate(2026, 11, 26), QTime(16, 0)).toMSecsSinceEpoch();
        QCOMPARE(momentLabel(now - 3'600'000, now), QStringLiteral("15:00:00"));
        QCOMPARE(momentLabel(now - 86'400'000, now, QLocale::c()), QStringLiteral("25 Nov 16:00:00"));
        QVERIFY(momentLabel(now - 400 * 86'400'000LL, now, QLocale::c()).contains(QStringLiteral("2025")));
    }
};

SAMSA_TEST(ChartPointsTest)
#include "chart_points_test.moc"
