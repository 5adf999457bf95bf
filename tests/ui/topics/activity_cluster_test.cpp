// A topic's Activity tab on a real cluster: Messages and Send again take exactly the messages that the panel counts.
#include "models/audit/audit_log.h"
#include "models/base/time_zone.h"
#include "models/changes/change_service.h"
#include "models/masking/cluster_masks.h"
#include "models/store/database.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "ui/messages/messages_page.h"
#include "ui/replay/copy_page.h"
#include "ui/theme/style.h"
#include "ui/topics/activity_card.h"
#include "ui/topics/activity_chart.h"
#include "ui/topics/activity_page.h"

#include <QTemporaryDir>
#include <QTest>
#include <librdkafka/rdkafka.h>

using namespace models;
using namespace Qt::StringLiterals;

class ActivityClusterTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;

    static bool produce(const tests::ProcessCluster& cluster, const QList<qint64>& timesMs) {
        auto* conf = rd_kafka_conf_new();
        rd_kafka_conf_set(conf, "bootstrap.servers", cluster.bootstrap().c_str(), nullptr, 0);
        rd_kafka_conf_set(conf, "enable.idempotence", "true", nullptr, 0);
        const std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> producer(
            rd_kafka_new(RD_KAFKA_PRODUCER, conf, nullptr, 0), rd_kafka_destroy);
        for (const std::int64_t timeMs : timesMs)
            rd_kafka_producev(producer.get(), RD_KAFKA_VTYPE_TOPIC, "orders", RD_KAFKA_VTYPE_PARTITION, 0,
                              RD_KAFKA_VTYPE_TIMESTAMP, timeMs, RD_KAFKA_VTYPE_VALUE, "x", size_t{1},
                              RD_KAFKA_VTYPE_END);
        return rd_kafka_flush(producer.get(), kWaitMs) == RD_KAFKA_RESP_ERR_NO_ERROR;
    }

private slots:
    void bothButtonsTakeExactlyTheSelectedPeriod() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        const auto restoreZone = qScopeGuard([] { zone::set({}); });
        QVERIFY(zone::set(u"Asia/Kathmandu"_s));
        const qint64 startMs =
            series::roundedDown(QDateTime::currentMSecsSinceEpoch(), series::kHourMs) - series::kDayMs;
        const qint64 endMs = startMs + 2 * series::kHourMs;
        const qint64 stepMs = past::Period::rounded(startMs, endMs).stepMs;
        const qint64 fromMs = startMs + stepMs;
        const qint64 toMs = startMs + 3 * stepMs;
        tests::ProcessCluster cluster(1, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        // Each boundary has its own number of messages, so that two mistakes cannot cancel each other.
        QVERIFY(produce(cluster, QList<qint64>(1, fromMs - 1) + QList<qint64>(2, fromMs) + QList<qint64>(4, toMs - 1) +
                                     QList<qint64>(8, toMs)));

        session::ClusterSession session(
            {.key = u"here"_s, .name = u"here"_s, .client = {QString::fromStdString(cluster.bootstrap()), {}, {}}});
        const QTemporaryDir home;
        const auto database = store::Database::open(home.filePath(u"samsa.db"_s)).value();
        const auto log = std::make_shared<audit::AuditLog>(database);
        const auto provide = [log](operations::Backends& backends) {
            backends.provide<audit::AuditLog>([log]() -> Result<std::shared_ptr<audit::AuditLog>> { return log; });
            backends.provide<masking::Masks>(
                []() -> Result<std::shared_ptr<masking::Masks>> { return std::make_shared<masking::Masks>(); });
        };
        changes::ChangeService changes(workbench::targetOf(&session, provide), log.get());
        session.connectToCluster();

        tests::FakePageContext context;
        ui::topics::ActivityPage page(context, &session, &changes);
        page.open({u"here"_s, u"activity"_s, u"orders"_s, {{u"period"_s, u"%1-%2"_s.arg(startMs).arg(endMs)}}});
        page.show();
        auto* card = page.findChild<ui::topics::ActivityCard*>();
        auto* chart = card->chart();
        QTRY_VERIFY2_WITH_TIMEOUT(chart->accessibleDescription().startsWith(u"15 message"),
                                  qPrintable(chart->accessibleDescription()), kWaitMs);
        QVERIFY(page.certainty().isExact());
        QTest::keyClick(chart, Qt::Key_Home);
        QTest::keyClick(chart, Qt::Key_Right);
        QTest::keyClick(chart, Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY2(chart->accessibleDescription().contains(u"Selected: 6 message"),
                 qPrintable(chart->accessibleDescription()));

        context.registry.find(u"activity.messages"_s)->trigger();
        ui::messages::MessagesPage messages(context, &session, {});
        messages.show();
        messages.open(context.went);
        QTRY_VERIFY_WITH_TIMEOUT(messages.search()->state() == search::Search::State::Over, kWaitMs);
        QCOMPARE(messages.search()->results()->rowCount(), 6);

        context.registry.find(u"activity.replay"_s)->trigger();
        const ui::sending::ReplayTools tools{
            .database = database,
            .clusters = [] { return QList<ui::sending::ClusterChoice>{{u"here"_s, u"here"_s}}; },
            .endpoint = [&](const QString&) { return ui::sending::Endpoint{&session, &changes}; }};
        ui::replay::CopyPage copy(context, tools, u"here"_s);
        copy.open(context.went);
        copy.show();
        const auto* apply = context.registry.find(u"copy.apply"_s);
        QTRY_VERIFY2_WITH_TIMEOUT(apply->isEnabled(), qPrintable(apply->refusal()), kWaitMs);
        QVERIFY2(apply->text().startsWith(u"Send 6 "), qPrintable(apply->text()));

        page.open({u"here"_s, u"activity"_s, u"orders"_s, {{u"period"_s, u"7d"_s}}});
        QTRY_VERIFY_WITH_TIMEOUT(chart->accessibleDescription().contains(u"15 message"), kWaitMs);
        QVERIFY(card->selection().isEmpty());
    }
};

SAMSA_TEST(ActivityClusterTest)
#include "activity_cluster_test.moc"
