#include "tests/ui/walk/maintenance_states.h"

#include "models/maintenance/quotas.h"
#include "ui/maintenance/brokers_page.h"
#include "ui/maintenance/quotas_page.h"
#include "ui/maintenance/transactions_page.h"

namespace tests {

using namespace models;
using namespace Qt::StringLiterals;

namespace {

maintenance::BrokerReport busyBrokers() {
    constexpr qint64 kGb = 1'000'000'000;
    const client::TopicPartition moving{Stage::longTopic(), 11}, local{u"orders"_s, 3};
    maintenance::BrokerReport report;
    for (int id = 1; id <= 5; ++id) {
        const QString host = u"broker-%1.kafka.example.org"_s.arg(id);
        report.brokers[id] = {
            {id, host, 9092, u"eu-west-1a"_s},
            id != 5,
            id == 5 ? 0 : 3400,
            10'200,
            id == 2 ? 1200 : 0,
            u"INTERNAL://%1:9092,EXTERNAL://%1:9094"_s.arg(host),
            {{u"metadata.version"_s, {25, 7, 30}}, {u"eligible.leader.replicas.version"_s, {1, 0, 1}}},
            u"50000000"_s,
            {{u"leader.replication.throttled.rate"_s, u"50000000"_s}}};
        if (id < 4)
            report.directories[id] = QList<client::LogDirectory>{
                {u"/data/a"_s, false, 900 * kGb, 150 * kGb * id, {{moving, {400 * kGb / id}}, {local, {9 * kGb}}}},
                {u"/data/b"_s, id == 3, 900 * kGb, 800 * kGb, {{local, {kGb, id == 1}}}}};
    }
    report.directories[4] = fail(ErrorCode::TimedOut, {}, u"no response"_s);
    report.quorum = QList<client::QuorumMember>{{1, true, true, 0, 0, u"CONTROLLER://broker-1:9093"_s},
                                                {5, true, false, 12'345, 90'000, {}},
                                                {4, false, false, 0, 200, {}}};
    report.moves = client::OngoingMoves{{moving, {{1, 5}, {1, 2}}}};
    report.moving[moving] = {11, 1, {1, 2, 5}, {1}};
    return report;
}

QList<client::Quota> someQuotas() {
    using namespace maintenance;
    return {
        {{{kQuotaUser, std::nullopt}}, {{u"producer_byte_rate"_s, 10e6}, {u"request_percentage"_s, 200}}},
        {{{kQuotaClient, std::nullopt}}, {{u"producer_byte_rate"_s, 1 << 20}}},
        {{{kQuotaUser, Stage::hostileGroup()}, {kQuotaClient, u"billing"_s}}, {{u"consumer_byte_rate"_s, 123'456'789}}},
        {{{kQuotaAddress, u"192.0.2.7"_s}}, {{u"connection_creation_rate"_s, 20}}}};
}

maintenance::TransactionReport someTransactions(qint64 nowMs) {
    const client::PartitionProducer lost{{Stage::longTopic(), 4}, 1, 4'001'002, 17, 3, nowMs - 8'040'000, 48'812'975};
    const client::PartitionProducer live{{u"orders"_s, 0}, 1, 4'001'007, 2, 3, nowMs - 900, 1200};
    return {{lost, live},
            {{Stage::hostileGroup(), u"Ongoing"_s, 1, live.id, 2, nowMs - 4000, 60'000, {live.partition}}},
            {{lost, {}, true}},
            std::nullopt};
}

} // namespace

void serveMaintenance(Stage& stage) {
    using namespace ui::maintenance;
    if (auto* poller = stage.main().page()->findChild<models::changes::Poller*>()) {
        poller->blockSignals(true); // The page gets its content below, and not from the query.
        poller->setQuery([](const operations::Arguments&, operations::Context&) -> Result<operations::Answer> {
            return operations::Answer();
        });
    }
    const bool full = stage.state() == State::Full;
    if (!full && stage.state() != State::Empty)
        return;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    if (auto* page = qobject_cast<BrokersPage*>(stage.main().page()))
        page->setContent(BrokersPage::Content(full ? busyBrokers() : maintenance::BrokerReport()));
    if (auto* page = qobject_cast<QuotasPage*>(stage.main().page()))
        page->setContent(full ? someQuotas() : QList<client::Quota>());
    if (auto* page = qobject_cast<TransactionsPage*>(stage.main().page()))
        page->setContent({full ? someTransactions(nowMs) : maintenance::TransactionReport(), nowMs});
}

} // namespace tests
