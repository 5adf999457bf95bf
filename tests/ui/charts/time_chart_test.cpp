// The chart as a widget: it draws, speaks, follows the theme and the keyboard.
#include "tests/support/test_registry.h"
#include "ui/charts/chart_legend.h"
#include "ui/charts/chart_plot.h"
#include "ui/charts/time_chart.h"
#include "ui/theme/fonts.h"
#include "ui/theme/style.h"
#include "ui/widgets/table_view.h"

#include <QApplication>
#include <QDateTime>
#include <QTemporaryDir>
#include <QSignalSpy>
#include <QTest>
#include <cmath>

using namespace ui::charts;
using namespace models::series;

class TimeChartTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kNow = 1'800'000'000'000;
    MetricsStore m_store;
    TimeAxis m_axis;

    static SeriesKey topic(const QString& name) { return {Quantity::MessagesPerSecond, Scope::Topic, name}; }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        for (int i = 0; i < 300; ++i) {
            const double dip = i > 200 && i < 206 ? 0.3 : 1;
            const qint64 startMs = kNow - (300 - i) * 1000LL;
            const auto add = [&](const QString& name, double rate) {
                m_store.add({{topic(name), {startMs, startMs + 1000, rate}}});
            };
            add(QStringLiteral("orders"), (2600 + 120 * std::sin(i * 1.7)) * dip);
            add(QStringLiteral("payments"), (1600 + 60 * std::sin(i * 2.3)) * dip);
            if (i <= 100 || i >= 120)
                add(QStringLiteral("shipments"), 700 + 30 * std::sin(i * 0.9));
        }
        m_store.addMark({kNow - 98'000, QStringLiteral("BrokerKilled"), QStringLiteral("broker 2 killed"), 2});
        m_store.addMark({kNow - 97'900, QStringLiteral("LeadersMoved"), QStringLiteral("14 leaders moved"), 1});
        m_axis.tick(kNow);
    }

    void savesItsNumbers() {
        TimeAxis axis;
        axis.tick(kNow);
        TimeChart chart(QStringLiteral("Messages per second"), Unit::MessagesPerSecond, &m_store, &axis);
        chart.setLines({{QStringLiteral("=orders, \"all\""), topic(QStringLiteral("orders"))}, {QStringLiteral("shipments"), topic(QStringLiteral("shipments"))}});
        const auto lines = chart.csv().split(u'\n');
        QCOMPARE(lines.first(), QStringLiteral("time,\"'=orders, \"\"all\"\"\",shipments"));
        QVERIFY(lines.size() > 290);
        const auto first = lines[1].split(u',');
        QCOMPARE(first.size(), 3);
        const auto time = QDateTime::fromString(first[0], Qt::ISODateWithMs);
        QVERIFY2(time.isValid() && std::abs(time.toMSecsSinceEpoch() - (kNow - 300'000)) <= 2000, qPrintable(first[0])); // the oldest first
        QVERIFY(std::abs(first[1].toDouble() - m_store.series(topic(QStringLiteral("orders")))->valueAt(time.toMSecsSinceEpoch())) < 1e-3);
        // What was not measured is empty, not zero.
        QVERIFY(std::any_of(lines.begin(), lines.end(), [](const QString& line) { return line.endsWith(u','); }));
    }

    void theLabelsOfALowPlotDoNotTouch() {
        for (const int height : {60, 70, 90, 200}) {
            ChartPlot plot;
            plot.setTime(kNow - 60'000, kNow);
            plot.setScale(scaleFor(7000, Unit::Messages, {}), Unit::Messages);
            plot.fit({400, height});
            const QImage image = plot.picture(1).toImage();
            int labels = 0, inkedRows = 0;
            for (int y = 0; y < plot.plotRect().bottom() + 8; ++y) {
                bool inked = false;
                for (int x = 0; x < plot.plotRect().left() - 4; ++x)
                    inked = inked || image.pixel(x, y) != image.pixel(0, 0);
                inkedRows = inked ? inkedRows + 1 : 0;
                labels += inkedRows == 1 ? 1 : 0;
                QVERIFY2(inkedRows < plot.fontMetrics().height(), qPrintable(QString::number(height)));
            }
            QVERIFY(labels >= (height == 200 ? 5 : 2));
        }
    }

    void theAxisGroupsDigitsAsTheLocaleDoes() {
        const auto pictureIn = [](const QLocale& locale) {
            const QLocale before;
            QLocale::setDefault(locale);
            ChartPlot plot;
            plot.setTime(kNow - 60'000, kNow);
            plot.setScale({6000, 1500}, Unit::Messages);
            plot.fit({400, 200});
            const QImage image = plot.picture(1).toImage();
            QLocale::setDefault(before);
            return image;
        };
        QVERIFY(pictureIn(QLocale(QLocale::English)) != pictureIn(QLocale::c())); // "6,000" and "6000"
    }

    void savesAPicture() {
        QTemporaryDir folder;
        TimeAxis axis;
        axis.tick(kNow);
        axis.setCursor(kNow - 50'000);
        TimeChart chart(QStringLiteral("Messages per second"), Unit::MessagesPerSecond, &m_store, &axis);
        chart.resize(90, 40); // in a strip of the window
        chart.setLines({{QStringLiteral("orders"), topic(QStringLiteral("orders"))}, {QStringLiteral("payments"), topic(QStringLiteral("payments"))}});
        const QString path = folder.filePath(QStringLiteral("chart.png"));
        QCOMPARE(chart.saveTo(path, TimeChart::Format::Png), QString());
        const QImage image(path);
        QVERIFY(image.width() > 2000 && image.height() > 800);
        if (const auto pictures = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !pictures.isEmpty())
            image.save(pictures + QStringLiteral("/chart-saved.png"));
        const auto& theme = ui::theme::of(&chart);
        QCOMPARE(image.pixelColor(2, 2), theme.panel);
        int line = 0;
        for (int y = 0; y < image.height(); ++y)
            line += image.pixelColor(image.width() / 3, y) == theme.series[0] ? 1 : 0;
        QVERIFY(line > 0);
        QCOMPARE(chart.width(), 90); // the one in the window is as it was
        QVERIFY(!chart.saveTo(folder.filePath(QStringLiteral("no/such/folder.png")), TimeChart::Format::Png).isEmpty());
        QCOMPARE(chart.saveTo(folder.filePath(QStringLiteral("chart.csv")), TimeChart::Format::Csv), QString());
    }

    void drawsInBothThemes() {
        QWidget window;
        TimeChart chart(QStringLiteral("Messages per second"), Unit::MessagesPerSecond, &m_store, &m_axis, &window);
        chart.setLines({{QStringLiteral("orders"), topic(QStringLiteral("orders"))}, {QStringLiteral("payments"), topic(QStringLiteral("payments"))},
            {QStringLiteral("shipments"), topic(QStringLiteral("shipments"))}});
        chart.legend()->setParent(&window);
        chart.legend()->setGeometry(10, 250, 680, 40);
        chart.setGeometry(0, 0, 700, 250);
        window.resize(700, 290);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        for (const auto scheme : {ui::theme::Scheme::Light, ui::theme::Scheme::Dark}) {
            const auto theme = ui::theme::make(scheme);
            ui::theme::apply(theme);
            QCoreApplication::processEvents();
            QTest::mouseMove(&chart, QPoint(theme.dark() ? 300 : 320, 120));
            QVERIFY(m_axis.cursorMs() > 0);
            QCoreApplication::processEvents();
            const QImage image = window.grab().toImage();
            if (const auto folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
                image.save(QStringLiteral("%1/chart-%2.png").arg(folder, theme.dark() ? QStringLiteral("dark") : QStringLiteral("light")));
            // The background and the first line's colour are this theme's.
            QCOMPARE(image.pixelColor(image.width() - 3, 40), theme.panel);
            int found = 0;
            for (int y = 0; y < image.height(); ++y)
                for (int x = 0; x < image.width(); ++x)
                    found += image.pixelColor(x, y) == theme.series[0];
            QVERIFY(found > 20);
            m_axis.setCursor(-1);
        }
    }

    void wordsStandOverTheLines() {
        TimeChart chart(QStringLiteral("Messages per second"), Unit::MessagesPerSecond, &m_store, &m_axis);
        chart.setLines({{QStringLiteral("orders"), topic(QStringLiteral("orders"))}});
        chart.resize(700, 250);
        chart.show();
        QVERIFY(QTest::qWaitForWindowExposed(&chart));
        QCoreApplication::processEvents();
        const auto& theme = ui::theme::of(&chart);
        const QImage image = chart.grab().toImage();
        const auto rowsOf = [&image](const QColor& colour) {
            int first = -1, last = -1;
            for (int y = 6; y < image.height() - 6; ++y) // within the ring of the focus
                for (int x = 60; x < image.width() - 6; ++x)
                    if (image.pixelColor(x, y) == colour) {
                        first = first < 0 ? y : first;
                        last = y;
                    }
            return std::pair(first, last);
        };
        const auto words = rowsOf(theme.toneBg(ui::theme::Tone::Bad)); // "broker 2 killed"
        const auto line = rowsOf(theme.series.at(static_cast<std::size_t>(chart.colourOf(u"orders"_qs))));
        QVERIFY(words.first >= 0 && line.first >= 0);
        QVERIFY2(line.first > words.second, qPrintable(QStringLiteral("%1 is not below %2").arg(line.first).arg(words.second)));
    }

    void theLegendHasTheValuesOfNowOrOfTheCursor() {
        const QString prefix = QStringLiteral("prod.eu-west-1.checkout.");
        MetricsStore store;
        store.add({{topic(prefix + u'a'), Piece::ofLevel(kNow - 200'000, kNow - 100'000, 10)},
                   {topic(prefix + u'a'), Piece::ofLevel(kNow - 100'000, kNow, 20)},
                   {topic(prefix + u'b'), Piece::ofLevel(kNow - 100'000, kNow, 0)},
                   {topic(prefix + u'c'), Piece::ofLevel(kNow - 200'000, kNow, 30)},
                   {topic(prefix + u'd'), Piece::ofLevel(kNow - 200'000, kNow, 40)}});
        TimeAxis axis;
        axis.tick(kNow);
        TimeChart chart({}, Unit::MessagesPerSecond, &store, &axis);
        chart.setLines({{prefix + u'a', topic(prefix + u'a')},
                        {prefix + u'b', topic(prefix + u'b')},
                        {QStringLiteral("rest"), othersKey(Quantity::MessagesPerSecond, Scope::Topic)}});
        chart.show();
        const auto legendAt = [&](qint64 cursorMs) {
            axis.setCursor(cursorMs);
            QStringList words;
            for (const auto& entry : chart.findChild<ChartLegend*>()->entries())
                words << entry.name << entry.value;
            return words.join(u' ');
        };
        QCOMPARE(legendAt(-1), QStringLiteral("a 20/s b 0/s rest 70/s"));
        QCOMPARE(legendAt(kNow - 150'000), QStringLiteral("a 10/s b \u2013 rest 70/s"));
        QCOMPARE(chart.namesNote(), QStringLiteral("Full names: prod.eu-west-1.checkout.*"));
    }

    void paintsOnlyWhenAPixelChanges() {
        struct PaintCounter : QObject {
            int paints = 0;
            bool eventFilter(QObject*, QEvent* event) override {
                paints += event->type() == QEvent::Paint ? 1 : 0;
                return false;
            }
        } counter;
        const SeriesKey key = topic(QStringLiteral("orders"));
        MetricsStore store;
        store.add({{key, Piece::ofLevel(kNow - kHourMs, kNow, 100)}});
        TimeAxis axis;
        axis.setDefaultSpan(kHourMs);
        axis.tick(kNow);
        TimeChart chart({}, Unit::MessagesPerSecond, &store, &axis);
        chart.setLines({{key.entity, key}});
        chart.resize(600, 200);
        chart.show();
        QVERIFY(QTest::qWaitForWindowExposed(&chart));
        chart.findChild<ChartPlot*>()->findChild<QWidget*>()->installEventFilter(&counter);
        for (qint64 nowMs = kNow + 1000; nowMs <= kNow + kMinuteMs; nowMs += 1000) {
            store.add({{key, Piece::ofLevel(nowMs - 1000, nowMs, 100)}});
            axis.tick(nowMs);
            QCoreApplication::processEvents();
            QCoreApplication::processEvents(); // The first turn draws, and the second paints.
        }
        QVERIFY2(counter.paints >= 3 && counter.paints <= 10, qPrintable(QString::number(counter.paints)));
    }

    void speaksAndKeepsColours() {
        TimeChart chart(QStringLiteral("Messages per second"), Unit::MessagesPerSecond, &m_store, &m_axis);
        chart.setLines({{QStringLiteral("orders"), topic(QStringLiteral("orders"))}, {QStringLiteral("payments"), topic(QStringLiteral("payments"))}});
        const QString summary = chart.summary();
        QVERIFY2(summary.startsWith(QStringLiteral("Messages per second in the last 5 min: orders now 2,")), qPrintable(summary));
        QVERIFY(summary.contains(QStringLiteral("highest 2,7")));
        const int payments = chart.colourOf(QStringLiteral("payments"));
        chart.setLines({{QStringLiteral("payments"), topic(QStringLiteral("payments"))}, {QStringLiteral("shipments"), topic(QStringLiteral("shipments"))}});
        QCOMPARE(chart.colourOf(QStringLiteral("payments")), payments);
        QVERIFY(chart.colourOf(QStringLiteral("shipments")) != payments);
        // One that comes back does not share its colour with whoever took it meanwhile.
        const int shipments = chart.colourOf(QStringLiteral("shipments"));
        chart.setLines({{QStringLiteral("shipments"), topic(QStringLiteral("shipments"))},
                        {QStringLiteral("orders"), topic(QStringLiteral("orders"))}});
        QCOMPARE(chart.colourOf(QStringLiteral("shipments")), shipments);
        QVERIFY(chart.colourOf(QStringLiteral("orders")) != shipments);
    }

    void aSlowTopicShowsItsRateBetweenTwoMessages() {
        MetricsStore store;
        for (int i = 0; i < 600; ++i)
            store.add({{topic(u"orders"_qs),
                        {kNow - (600 - i) * 1000LL, kNow - (599 - i) * 1000LL, i % 20 == 1 ? 1.0 : 0.0}}});
        TimeAxis axis;
        axis.tick(kNow);
        TimeChart chart({}, Unit::MessagesPerSecond, &store, &axis);
        chart.setLines({{u"orders"_qs, topic(u"orders"_qs)}});
        QVERIFY2(chart.summary().contains(u"orders now 0.05/s"), qPrintable(chart.summary()));
    }

    void aTopicHasItsColorAtEveryStart() {
        const auto colorAmong = [this](const QStringList& names) {
            TimeChart chart({}, Unit::MessagesPerSecond, &m_store, &m_axis);
            QList<ChartLine> lines;
            for (const auto& name : names)
                lines.append({name, topic(name)});
            chart.setLines(lines);
            return chart.colourOf(u"orders"_qs);
        };
        QCOMPARE(colorAmong({u"shipments"_qs, u"payments"_qs, u"orders"_qs}), colorAmong({u"orders"_qs}));
    }

    void worksByKeyboardAlone() {
        QWidget window;
        window.resize(900, 640);
        TimeChart chart(QStringLiteral("Messages per second"), Unit::MessagesPerSecond, &m_store, &m_axis, &window);
        chart.setLines({{QStringLiteral("orders"), topic(QStringLiteral("orders"))}});
        chart.setGeometry(0, 0, 700, 250);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        chart.setFocus();
        QTest::keyClick(&chart, Qt::Key_Space);
        QVERIFY(!m_axis.isLive());
        QTest::keyClick(&chart, Qt::Key_Home);
        QVERIFY(m_axis.isLive());
        QTest::keyClick(&chart, Qt::Key_Minus);
        QCOMPARE(m_axis.spanMs(), 2 * TimeAxis::kSpanAtFirstMs);
        QTest::keyClick(&chart, Qt::Key_Home);
        QTest::keyClick(&chart, Qt::Key_Left);
        QVERIFY(m_axis.cursorMs() > 0);
        QTest::keyClick(&chart, Qt::Key_T);
        auto* table = window.findChild<ui::widgets::TableView*>();
        QVERIFY(table != nullptr);
        QVERIFY2(table->shownCount() > 290, qPrintable(QString::number(table->shownCount())));
    }
};

SAMSA_TEST(TimeChartTest)
#include "time_chart_test.moc"
