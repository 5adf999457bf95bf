#include "models/prometheus/prometheus_settings.h"
#include "models/prometheus/read_measure.h"
#include "tests/models/prometheus/fake_prometheus.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;

namespace models::prometheus {
void registerOperations(operations::Registry& registry);
}

class ReadMeasureTest : public QObject {
    Q_OBJECT
    using Content = tests::FakePrometheus::Content;
    using Series = tests::FakePrometheus::Series;
    using Measure = models::prometheus::Measure;
    using Scope = models::series::Scope;
    using Code = models::ErrorCode;

    tests::FakePrometheus m_server;

    /// "job=a instance=b"
    static Series series(const QString& labels, const QString& value = u"1"_s) {
        Series made{{}, [value](qint64) { return value; }};
        for (const auto& each : labels.split(u' ', Qt::SkipEmptyParts))
            made.labels.insert(each.section(u'=', 0, 0), each.section(u'=', 1));
        return made;
    }
    models::client::ClientConfig config(const QString& selector = {}) const {
        return {{},
                {{models::prometheus::kUrlSetting, m_server.url()}, {models::prometheus::kSelectorSetting, selector}},
                {}};
    }
    models::Result<models::series::Traces>
    read(const Content& content, const models::prometheus::Question& question = {}, const QString& selector = {}) {
        m_server.set(content);
        return readerOf(config(selector), question).read({60'000, 300'000, 60'000});
    }

private slots:
    void selectorsAreReadAndCannotEscape() {
        using models::prometheus::parseSelector;
        QCOMPARE(parseSelector(u" { job = kafka, pod=~\"a,}.*\", } "_s).value(), u"job=\"kafka\",pod=~\"a,}.*\""_s);
        QCOMPARE(parseSelector({}).value(), QString());
        for (const auto& text :
             {u"job"_s, u"job="_s, u"a=\"b\"} or up{c=\"d\""_s, u"a=\"b"_s, u"a=b c=d"_s, u"__name__=up"_s})
            QVERIFY2(!parseSelector(text), qPrintable(text));
        QCOMPARE(models::prometheus::anyOf(u"g"_s, {u"a.b"_s, u"c\"|"_s}), u"g=~\"a\\\\.b|c\\\"\\\\|\""_s);
    }

    void findsTheNamesOfEachExporter() {
        for (const auto& [name, exporter] :
             {std::pair(u"kafka_server_BrokerTopicMetrics_BytesIn_total"_s, u"JMX exporter"_s),
              {u"kafka_server_brokertopicmetrics_bytesinpersec_total"_s, u"Metrics Reporter"_s},
              {u"redpanda_kafka_request_bytes_total"_s, u"Redpanda"_s}}) {
            const auto traces = read({.metricNames = {name}}, {}, u"env=prod"_s).value();
            QVERIFY2(traces.source.contains(exporter) && traces.source.contains(u"job=\"kafka\""),
                     qPrintable(traces.source));
            QVERIFY2(traces.query.contains(name + u"{env=\"prod\""_s), qPrintable(traces.query));
        }
        QVERIFY(read({}, {Measure::Lag, Scope::Group}).error().code == Code::NotFound);
        QVERIFY(read({.targets = {}}).error().code == Code::NotFound);
    }

    void gapsStayGaps() {
        const auto valueAt = [](qint64 ms) {
            return QStringList{u"1.5"_s, {}, u"NaN"_s, u"+Inf"_s, u"0"_s}.at(ms / 60'000 - 1);
        };
        const auto traces = read({.lines = {{{}, valueAt}}}).value();
        const auto buckets = traces.cut({}, 0, 360'000, 100);
        QCOMPARE(buckets.size(), 3);
        QCOMPARE(buckets[0].mean, 1.5);
        QVERIFY(buckets[1].isGap() && std::isnan(traces.valueAt({}, 180'000)));
        QCOMPARE(buckets[2].mean, 0.0);
    }

    void severalClustersAreNeverAddedUp() {
        Content content{
            .targets = {series(u"job=k namespace=a instance=1"_s), series(u"job=k namespace=b instance=2"_s)}};
        const auto refused = read(content);
        QVERIFY2(refused.error().why.endsWith(u"namespace=\"a\"; namespace=\"b\""), qPrintable(refused.error().why));
        QVERIFY(read(content, {}, u"namespace=~\"a|b\""_s));
        QVERIFY(!models::prometheus::testServer(config())->usable);

        content.targets = {series(u"job=k instance=1"_s), series(u"job=k instance=2"_s)};
        content.activeControllers = {series({}, u"1"_s)};
        QVERIFY(read(content));
        QVERIFY(models::prometheus::testServer(config())->usable);
        content.activeControllers = {series({}, u"2"_s)};
        QVERIFY(read(content).error().why.contains(u"several active controllers"));

        // An exporter covers a whole cluster, so two of them are two clusters unless a label says otherwise.
        content.metricNames = {u"kafka_consumergroup_lag_sum"_s};
        QVERIFY(read(content, {Measure::Lag, Scope::Group}).error().why.endsWith(u"instance=\"1\"; instance=\"2\""));
        content.targets = {series(u"strimzi_io_cluster=a instance=1"_s), series(u"strimzi_io_cluster=a instance=2"_s)};
        QVERIFY(read(content, {Measure::Lag, Scope::Group}));
    }

    void aMissingBrokerOrAWarningMakesTheSumPartial() {
        Content content{.targets = {series(u"instance=1"_s), series(u"instance=2"_s)}};
        QCOMPARE(read(content)->missing, QString());
        content.targets[1].valueAt = [](qint64 ms) { return ms < 200'000 ? u"1"_s : QString(); };
        QVERIFY(read(content)->missing.contains(u"not every broker"));
        QVERIFY(read({.warning = u"a store is down"_s})->missing.contains(u"a store is down"));
    }

    void strimzisPodsAreNamedByTheirIdsAndRanked() {
        const QString pod = u"strimzi_io_cluster=a kubernetes_pod_name=a-pool-"_s;
        const QList<Series> pods{series(pod + u'0', u"5"_s), series(pod + u'7', u"9"_s)};
        const auto traces = read({.targets = pods, .lines = pods}, {Measure::BytesIn, Scope::Broker, {}, 1}).value();
        QCOMPARE(traces.lines.size(), 1);
        QCOMPARE(traces.lines[0].name, u"7"_s);
        QVERIFY(traces.hasMoreLines);
    }

    void failuresSayWhatHappened() {
        QVERIFY(read({.status = 401}).error().code == Code::AuthenticationFailed);
        QVERIFY(read({.status = 503}).error().code == Code::Busy);
        QVERIFY(read({.body = "<html>"}).error().why.contains(u"check the address"));
        QVERIFY(read({.status = 422, .body = "{\"status\":\"error\",\"error\":\"too many samples\"}"})
                    .error()
                    .why.contains(u"too many samples"));
        m_server.set({.status = 0});
        const auto reader = models::prometheus::readerOf(config(), {});
        reader.cancel();
        QVERIFY(reader.read({0, 1000, 1000}).error().code == Code::Cancelled);
    }

    void onlyItsOwnLoginIsSent() {
        m_server.set({});
        auto settings = config();
        settings.set(u"basic.auth.user.info"_s, u"registry:secret"_s);
        QVERIFY(models::prometheus::testServer(settings));
        QVERIFY(!m_server.requests().last().contains(u"Authorization"));
        settings.set(u"prometheus.bearer.auth.token"_s, u"abc"_s);
        QVERIFY(models::prometheus::testServer(settings));
        QVERIFY(m_server.requests().last().contains(u"Authorization: Bearer abc"));
    }

    void theOperationsAnswer() {
        tests::OperationRig rig(config());
        models::prometheus::registerOperations(rig.registry);
        models::prometheus::provideBackends(*rig.backends, config());
        const auto valueAt = [](qint64 ms) { return ms % 120'000 < 60'000 ? u"2000"_s : QString(); };
        m_server.set({.lines = {{{{u"topic"_s, u"orders"_s}}, valueAt}}});
        const QJsonObject json =
            toJson(rig.query("metrics show",
                             {{"measure", "bytes-in"}, {"by", "topic"}, {"name", "orders"}, {"points", "true"}})
                       .value());
        QCOMPARE(json[u"lines"][0][u"name"].toString(), u"orders"_s);
        QCOMPARE(json[u"lines"][0][u"mean"].toDouble(), 2000.0);
        QVERIFY(json[u"points"][0][u"value"].isNull() != json[u"points"][1][u"value"].isNull());
        QCOMPARE(json[u"origin"][u"unit"].toString(), u"bytes/s"_s);
        QCOMPARE(rig.query("metrics show", {{"measure", "lag"}, {"by", "topic"}}).error().what, u"--by"_s);
        QCOMPARE(rig.query("metrics show", {{"measure", "lag"}, {"until", "2h"}}).error().what, u"--since"_s);

        QVERIFY(rig.query("metrics sources")->ok);
        m_server.set({.metricNames = {}});
        QVERIFY(!rig.query("metrics sources")->ok);
        const QString dashboard =
            toJson(rig.query("metrics export", {{"file", "dashboard"}}).value()).value(u"export")[u"text"].toString();
        QVERIFY(!QJsonDocument::fromJson(dashboard.toUtf8())[u"panels"].toArray().isEmpty());
        rig.cluster.config = {};
        QVERIFY(rig.query("metrics sources").error().why.contains(u"--prometheus-url"));
    }
};

SAMSA_TEST(ReadMeasureTest)
#include "read_measure_test.moc"
