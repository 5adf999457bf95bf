#pragma once
// A cluster that exists only as values, for plans and queries. It cannot be changed.

#include "models/maintenance/move_partitions.h"
#include "models/wire/maintenance_client.h"
#include "tests/support/operation_rig.h"

namespace models::maintenance {
void registerOperations(operations::Registry& registry);
}

namespace tests {

struct FakeState {
    models::client::ClusterMetadata metadata;
    QList<models::client::TopicState> hidden; ///< These topics appear only in the log directories.
    QHash<models::client::TopicPartition, qint64> sizes;
    models::client::OngoingMoves moves;
    QMap<int, QString> rates; ///< The throttle of each broker.
    QSet<int> silent;         ///< These brokers are listed but do not answer.
};

class FakeMaintenance : public models::wire::MaintenanceClient {
public:
    FakeMaintenance(const MaintenanceClient& real, const FakeState& state)
        : MaintenanceClient(real)
        , m_state(state) {}

    models::Result<models::client::OngoingMoves> moves() override { return m_state.moves; }
    std::optional<QString> whyNotConfigurable(int) override { return std::nullopt; }
    models::Result<QList<models::client::QuorumMember>> quorum() override { return {}; }
    models::Result<QList<models::client::Node>> registeredBrokers() override { return m_state.metadata.brokers; }
    QMap<int, models::Result<models::client::FeatureLevels>> features(const QList<models::client::Node>&) override {
        QMap<int, models::Result<models::client::FeatureLevels>> all;
        for (const int id : m_state.silent)
            all.insert(id, timeout());
        return all;
    }
    models::client::LogDirectories logDirectories(const QList<models::client::Node>& brokers,
                                                  const std::optional<Partitions>&) override {
        models::client::LogDirectories all;
        for (const auto& node : brokers) {
            models::client::LogDirectory directory{QStringLiteral("/data"), false, -1, -1, {}};
            for (const auto& topic : m_state.metadata.topics + m_state.hidden)
                for (const auto& each : topic.partitions)
                    if (const models::client::TopicPartition name{topic.name, each.partition};
                        each.replicas.contains(node.id))
                        directory.replicas.insert(name, {m_state.sizes.value(name)});
            all.insert(node.id, QList{directory});
            if (m_state.silent.contains(node.id))
                all.insert(node.id, timeout());
        }
        return all;
    }
    Configs brokerConfigs(const QList<models::client::Node>& brokers, const QStringList& names) override {
        Configs all;
        for (const auto& node : brokers) {
            QList<models::client::ConfigEntry> entries;
            for (const auto& name : names)
                if (name.endsWith(u".rate") && m_state.rates.contains(node.id))
                    entries.append({name,
                                    m_state.rates[node.id],
                                    models::client::ConfigSource::DynamicBroker,
                                    false,
                                    false,
                                    false,
                                    {}});
            all.insert(QString::number(node.id), entries);
            if (m_state.silent.contains(node.id))
                all.insert(QString::number(node.id), timeout());
        }
        return all;
    }
    models::Result<Configs> topicConfigs(const QStringList& topics, const QStringList&) override {
        Configs all;
        for (const auto& topic : topics)
            all.insert(topic, QList<models::client::ConfigEntry>{{QStringLiteral("min.insync.replicas"),
                                                                  QStringLiteral("2"),
                                                                  models::client::ConfigSource::Default,
                                                                  true,
                                                                  false,
                                                                  false,
                                                                  {}}});
        for (const auto& topic : m_state.hidden)
            all.insert(topic.name,
                       models::fail(models::ErrorCode::NotAuthorized, topic.name, QStringLiteral("denied"), 29));
        return all;
    }

private:
    static std::unexpected<models::Error> timeout() {
        return models::fail(models::ErrorCode::TimedOut, {}, QStringLiteral("no answer"));
    }
    const FakeState& m_state;
};

class FakeBrokers : public models::wire::AdminClient, public FakeState {
public:
    FakeBrokers()
        : AdminClient({})
        , m_maintenance(AdminClient::maintenance(), *this) {}
    models::Result<models::client::ClusterMetadata> metadata() override { return FakeState::metadata; }
    models::wire::MaintenanceClient& maintenance() override { return m_maintenance; }

private:
    FakeMaintenance m_maintenance;
};

/// The operations of models/maintenance on a fake cluster.
struct FakeRig : OperationRig {
    FakeRig() {
        provide<models::wire::AdminClient>(brokers);
        models::maintenance::registerOperations(registry);
    }
    std::shared_ptr<FakeBrokers> brokers = std::make_shared<FakeBrokers>();
    FakeState& state = *brokers;
};

} // namespace tests
