// On a real local cluster, the brokers name the producers for the page and for the command.
#include "models/lab/lab_access.h"
#include "models/workbench/services.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/test_registry.h"
#include "ui/flow/flow_page.h"
#include "ui/flow/map_view.h"
#include "ui/theme/style.h"

#include <QJsonArray>
#include <QTest>
#include <librdkafka/rdkafka.h>

using namespace Qt::StringLiterals;

class FlowClusterTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ClusterHome> m_home;
    QByteArray m_servers;

    /// Writes with a producer of its own, which is gone afterwards. With `failedIn`, the messages are dead letters.
    [[nodiscard]] bool write(const char* clientId, const char* topic, int count, const char* failedIn = nullptr) const {
        rd_kafka_conf_t* settings = rd_kafka_conf_new();
        rd_kafka_conf_set(settings, "bootstrap.servers", m_servers.constData(), nullptr, 0);
        rd_kafka_conf_set(settings, "client.id", clientId, nullptr, 0);
        rd_kafka_t* producer = rd_kafka_new(RD_KAFKA_PRODUCER, settings, nullptr, 0);
        char value[] = "x";
        for (int i = 0; i < count; ++i) {
            rd_kafka_headers_t* headers = rd_kafka_headers_new(1);
            if (failedIn != nullptr)
                rd_kafka_header_add(headers, "kafka_dlt-original-topic", -1, failedIn, -1);
            rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_VALUE(value, 1),
                              RD_KAFKA_V_HEADERS(headers), RD_KAFKA_V_END);
        }
        const bool flushed = rd_kafka_flush(producer, 60'000) == RD_KAFKA_RESP_ERR_NO_ERROR;
        rd_kafka_destroy(producer);
        return flushed;
    }
    static QJsonObject writes(bool on) {
        const auto answer = models::lab::callLab(u"mapped"_s, u"clients"_s, {{u"writes"_s, on}});
        return answer ? answer->value(u"writes").toObject() : QJsonObject{{u"error"_s, answer.error().why}};
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        m_home = std::make_unique<tests::ClusterHome>();
        qunsetenv("SAMSA_BROKER");
        const auto up = tests::samsa({u"cluster"_s, u"up"_s, u"mapped"_s, u"--json"_s, u"--brokers"_s, u"1"_s,
                                      u"--port"_s, QString::number(tests::ClusterHome::freePorts())});
        QVERIFY2(up.code == 0, up.err);
        m_servers = up.json()[u"bootstrapServers"].toString().toUtf8();
        for (const auto& topic : {u"orders"_s, u"orders.DLT"_s}) {
            const auto created = tests::samsa({u"topic"_s, u"create"_s, topic, u"-c"_s, u"mapped"_s, u"--yes"_s});
            QVERIFY2(created.code == 0, created.err);
        }
        QVERIFY(write("earlier", "orders", 1) && write("earlier", "orders.DLT", 2, "orders"));
    }
    void cleanupTestCase() { m_home.reset(); }

    void countsWritesOnlyWhileItIsAskedTo() {
        QCOMPARE(writes(true)[u"list"].toArray().size(), 0);
        QVERIFY(write("checkout", "orders", 3));
        QCOMPARE(writes(true)[u"list"].toArray().size(), 1);
        QCOMPARE(writes(false), QJsonObject());
        QVERIFY(write("unseen", "orders", 3));
        QCOMPARE(writes(true)[u"list"].toArray().size(), 0);
        QCOMPARE(writes(false), QJsonObject());
    }

    void namesEachProducerWithItsOwnRate() {
        models::workbench::Services services;
        const QString key = u"local:mapped"_s;
        services.local.refresh();
        QTRY_VERIFY_WITH_TIMEOUT(services.session(key) != nullptr, 30'000);
        services.connectTo(key);
        tests::FakePageContext context;
        ui::flow::FlowPage page(ui::flow::FlowPage::Mode::Map, context, services.session(key), services.changes(key),
                                {});
        page.open({key, u"flow"_s, {}, {}});
        page.show();
        const auto* map = page.findChild<ui::flow::MapView*>();
        const auto rateOf = [map](const QString& producer) {
            const auto& graph = map->scene().graph;
            for (const auto& edge : graph.edges)
                if (graph.nodes[edge.from].name == producer && graph.nodes[edge.to].name == u"orders")
                    return edge.rate;
            return -2.0;
        };
        const auto unknown = [map] {
            return map->scene().graph.nodes.value(map->scene().graph.indexOf(u"unknown:orders"_s));
        };
        QTRY_COMPARE_WITH_TIMEOUT(unknown().summary, u"Not identified yet"_s, 30'000);
        QCOMPARE(rateOf(u"Unknown producer"_s), -1.0);

        QVERIFY(write("web", "orders", 200) && write("cron", "orders", 2));
        QTRY_VERIFY_WITH_TIMEOUT(rateOf(u"cron"_s) >= 0 && rateOf(u"web"_s) > rateOf(u"cron"_s), 30'000);
        QCOMPARE(unknown().id, QString());
    }

    void theCommandGivesTheEvidence() {
        (void)writes(true);
        QVERIFY(write("mobile", "orders", 1));
        const auto shown = tests::samsa({u"flow"_s, u"show"_s, u"orders"_s, u"-c"_s, u"mapped"_s, u"--json"_s});
        QVERIFY2(shown.code == 0, shown.err);
        QStringList edges;
        for (const auto& value : shown.json()[u"edges"].toArray()) {
            const QJsonObject edge = value.toObject();
            edges << u"%1 %2 %3"_s.arg(edge[u"from"].toString().section(u'/', 0, 0), edge[u"to"].toString(),
                                       edge[u"evidence"][0][u"kind"].toString());
        }
        QVERIFY2(edges.contains(u"producer:mobile topic:orders observed"_s), shown.out);
        QVERIFY2(edges.contains(u"topic:orders topic:orders.DLT headers"_s), shown.out);
        const auto problems = tests::samsa({u"flow"_s, u"show"_s, u"--problems"_s, u"-c"_s, u"mapped"_s, u"--json"_s});
        QCOMPARE(problems.code, 3);
        QCOMPARE(problems.json()[u"certainty"][u"nodes"][u"certainty"].toString(), u"at-least");
        const auto missing = tests::samsa({u"flow"_s, u"show"_s, u"nothing"_s, u"-c"_s, u"mapped"_s});
        QVERIFY2(missing.code > 0 && missing.err.contains("has this name"), missing.err);
    }
};

SAMSA_TEST(FlowClusterTest)
#include "flow_cluster_test.moc"
