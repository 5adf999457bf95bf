#include "models/prometheus/prometheus_settings.h"
#include "models/prometheus/session_history.h"
#include "models/session/cluster_session.h"
#include "tests/models/prometheus/fake_prometheus.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/in_german.h"
#include "ui/charts/time_chart.h"
#include "ui/metrics/metrics_page.h"
#include "ui/theme/style.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QLabel>
#include <QTest>

using namespace Qt::StringLiterals;

class PrometheusChartsTest : public QObject {
    Q_OBJECT
    using Bucket = models::series::Bucket;
    using TimeChart = ui::charts::TimeChart;
    static constexpr int kPatienceMs = 60'000;

    static models::session::SessionConfig sessionWith(const QString& url, const QString& selector = {}) {
        return {.key = u"c-1"_s,
                .name = u"dev"_s,
                .client = {{},
                           {{models::prometheus::kUrlSetting, url}, {models::prometheus::kSelectorSetting, selector}},
                           {}}};
    }

    struct Window {
        explicit Window(const QString& url, const QString& selector = {})
            : session(sessionWith(url, selector))
            , page(new ui::metrics::MetricsPage(context, &session, &service, &widget)) {
            auto* layout = new QVBoxLayout(&widget);
            layout->setContentsMargins({});
            layout->addWidget(page);
            widget.resize(1100, 1150);
            widget.show();
        }
        bool shows(const QString& text) {
            return QTest::qWaitFor(
                [&] {
                    return std::ranges::any_of(widget.findChildren<QLabel*>(), [&text](const QLabel* label) {
                        return label->isVisible() && label->text().contains(text);
                    });
                },
                kPatienceMs);
        }
        [[nodiscard]] QList<TimeChart*> charts() const { return widget.findChildren<TimeChart*>(); }

        tests::OperationRig rig;
        models::changes::ChangeService service{rig.target(), rig.audit.get()};
        models::session::ClusterSession session;
        tests::FakePageContext context;
        QWidget widget;
        ui::metrics::MetricsPage* page;
    };

    /// One character for each column of ten milliseconds: a digit is a value, "_" a gap, and a space nothing.
    static QList<Bucket> bucketsOf(const QString& picture) {
        QList<Bucket> buckets;
        for (qsizetype i = 0; i < picture.size(); ++i) {
            const double value = picture[i] == u'_' ? models::series::kGap : picture[i].digitValue();
            if (picture[i] != u' ')
                buckets.append({i * 10, i * 10 + 10, value, value, value});
        }
        return buckets;
    }
    static QString filled(const QString& own, const QString& other, qint64 untilMs) {
        QString text;
        for (const auto& bucket : withHolesFilled(bucketsOf(own), bucketsOf(other), 10, untilMs))
            text += bucket.isGap() ? u"_"_s : QString::number(bucket.mean);
        return text;
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void outsideValuesFillOnlyTheHolesBeforeThisRun() {
        QCOMPARE(filled(u"   11"_s, u"22222"_s, 30), u"22211"_s);
        QCOMPARE(filled(u"1_  11_ 1"_s, u"222222222"_s, 40), u"122211_1"_s);
        QCOMPARE(filled(u"       11"_s, u"2_2"_s, 70), u"2_2_11"_s);
        QCOMPARE(filled(u"1_       1"_s, u"      222"_s, 90), u"1_2221"_s);
        QCOMPARE(filled({}, u"222"_s, 20), u"22"_s);
    }

    void aChartGainsTheTimeBeforeSamsaStarted() {
        tests::FakePrometheus server;
        server.set({.metricNames = {u"samsa_consumergroup_lag_messages"_s},
                    .lines = {{{{u"consumergroup"_s, u"billing"_s}}, [](qint64) { return u"700"_s; }}}});
        models::session::ClusterSession session(sessionWith({}));
        models::prometheus::attachHistory(&session);
        const models::series::SeriesKey key{models::series::Quantity::Lag, models::series::Scope::Group, u"billing"_s};
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        session.metrics()->add({{key, models::series::Piece::ofLevel(nowMs - 3000, nowMs - 2000, 3)}});
        ui::charts::TimeAxis axis;
        TimeChart chart(u"Lag"_s, ui::charts::Unit::Messages, session.metrics(), &axis);
        chart.setLines({{u"billing"_s, key}});
        chart.show();
        QVERIFY(!chart.traces().isLoading() && chart.summary().contains(u"now 3, highest 3"));

        session.setClientConfig(sessionWith(server.url()).client);
        chart.setTitle(u"Lag"_s, ui::charts::Unit::Messages); // It draws the chart again.
        QTRY_VERIFY_WITH_TIMEOUT(chart.sourceNote().startsWith(u"Earlier values are from Prometheus (samsa watch"),
                                 kPatienceMs);
        QVERIFY2(chart.summary().contains(u"now 3, highest 700"), qPrintable(chart.summary()));

        server.set({.status = 401});
        axis.zoom(20, axis.toMs());
        QTRY_VERIFY_WITH_TIMEOUT(chart.sourceNote().contains(u"refused the login"), kPatienceMs);
        QVERIFY(chart.summary().contains(u"now 3"));
    }

    void whatPrometheusDoesNotMeasureIsNotAskedFor() {
        using models::series::Quantity, models::series::Scope;
        tests::FakePrometheus server;
        models::session::ClusterSession session(sessionWith(server.url()));
        models::prometheus::attachHistory(&session);
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        const QList<models::series::SeriesKey> keys{{Quantity::ReadPerSecond, Scope::Group, u"billing"_s},
                                                    {Quantity::ReadPerSecond, Scope::GroupTopic, u"orders/billing"_s},
                                                    {Quantity::TimeBehind, Scope::Group, u"billing"_s},
                                                    {Quantity::MessagesPerSecond, Scope::Group, u"billing"_s},
                                                    models::series::othersKey(Quantity::Lag, Scope::Group)};
        for (const auto& key : keys) {
            models::series::PastView view(session.metrics());
            view.want({key}, nowMs - 60'000, nowMs, 60);
            QVERIFY(!view.outside().isLoading());
            QCOMPARE(view.outsideNote({key}, nowMs - 60'000, nowMs), QString());
        }
    }

    void thePageChartsWhatPrometheusHas() {
        tests::FakePrometheus server;
        Window window(server.url());
        window.page->open({u"c-1"_s, u"metrics"_s, u"orders"_s, {{u"span"_s, u"6h"_s}}});
        QVERIFY(window.shows(u"From Prometheus (JMX exporter, job=\"kafka\")."_s));
        QCOMPARE(window.charts().first()->lines().first().name, u"orders"_s);
        QCOMPARE(window.page->location().toText(), u"samsa:c-1/metrics/orders?by=topic&span=6h"_s);
        QVERIFY(window.charts().first()->width() > window.widget.width() / 3);
        const auto* bytesOut = window.charts().at(1);
        QTRY_VERIFY_WITH_TIMEOUT(bytesOut->sourceNote().contains(u"no metric"), kPatienceMs);
        QVERIFY(bytesOut->lines().isEmpty());
    }

    void thePageFitsASmallWindowInGerman() {
        const tests::InGerman german;
        tests::FakePrometheus server;
        Window window(server.url());
        window.page->open({u"c-1"_s, u"metrics"_s, u"orders"_s, {}});
        QVERIFY(window.shows(u"job=\"kafka\""_s));
        QCOMPARE(tests::faultsInASmallWindow(window.page), QString());
    }

    void aSlowServerIsCalledSlowAndHoldsNothingUp() {
        tests::FakePrometheus server;
        server.set({.status = 0});
        Window window(server.url());
        QTRY_COMPARE_WITH_TIMEOUT(window.charts().first()->sourceNote(), u"Prometheus is slow to answer."_s,
                                  kPatienceMs);
        QVERIFY(window.charts().first()->traces().isLoading());
    }

    void withoutAServerThePageOffersToSetOne() {
        Window window({});
        QVERIFY(window.shows(u"No Prometheus server"_s));
        QVERIFY(window.context.registry.find(u"metrics.setUp"_s)->isEnabled());
    }

    /// tests/compatibility/ecosystem/prometheus sets the variables.
    void aRealServerFillsEveryChart() {
        if (qEnvironmentVariableIsEmpty("SAMSA_TEST_PROMETHEUS_URL"))
            QSKIP("It needs a real Prometheus.");
        Window window(qEnvironmentVariable("SAMSA_TEST_PROMETHEUS_URL"),
                      qEnvironmentVariable("SAMSA_TEST_PROMETHEUS_SELECTOR"));
        window.page->open({u"c-1"_s, u"metrics"_s, {}, {{u"by"_s, u"topic"_s}, {u"span"_s, u"15min"_s}}});
        window.page->findChild<ui::charts::TimeAxis*>()->zoom(0.125, 0);
        for (const auto* chart : window.charts()) {
            QTRY_VERIFY2_WITH_TIMEOUT(chart->summary().contains(u"highest") && !chart->traces().isLoading(),
                                      qPrintable(chart->summary() + chart->sourceNote()), kPatienceMs);
            qInfo().noquote() << chart->summary() << chart->sourceNote();
        }
        QVERIFY(window.widget.grab().save(qEnvironmentVariable("SAMSA_TEST_PICTURES") + u"/metrics.png"_s));
    }
};

SAMSA_TEST(PrometheusChartsTest)
#include "charts_test.moc"
