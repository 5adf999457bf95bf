#pragma once
// A state with something of every kind that is hard to export, and the files that its exports must equal.

#include "models/state/cluster_state.h"

#include <QFile>
#include <QTest>

namespace tests {

inline models::state::ClusterState sampleState() {
    using namespace models;
    using client::AclOperation;
    using client::AclPattern;
    using client::AclResource;
    using state::Settings;
    state::ClusterState sample;
    sample.settings = state::BrokerSettings{Settings{{"log.cleaner.threads", "2"}}};
    sample.topics = {{{"shop.orders",
                       {6, 3,
                        Settings{{"cleanup.policy", "delete,compact"},
                                 {"max.compaction.lag.ms", "9223372036854775807"},
                                 {"min.cleanable.dirty.ratio", "0.25"},
                                 {"min.insync.replicas", "2"},
                                 {"retention.ms", "604800000"}}}},
                      {"Orders_V1", {1, 2, Settings{{"retention.ms", "90000"}, {"compression.gzip.level", "4"}}}},
                      {"3d", {1, 3, Settings{}}},
                      {"hidden", {1, 3}}}};
    sample.acls = {
        {{AclResource::Cluster, "kafka-cluster", AclPattern::Literal, "User:CN=audit", "10.0.0.1",
          AclOperation::DescribeConfigs, client::AclPermission::Deny},
         {AclResource::Group, "g-${x}%{y}\"\\", AclPattern::Literal, "User:Legacy_App"},
         {AclResource::Topic, "shop.", AclPattern::Prefixed, "User:shop"},
         {AclResource::Topic, "shop.", AclPattern::Prefixed, "User:shop", "*", AclOperation::Write},
         {AclResource::TransactionalId, "*", AclPattern::Literal, "User:shop", "*", AclOperation::Write},
         {AclResource::User, "User:other", AclPattern::Literal, "User:shop", "*", AclOperation::CreateTokens}}};
    sample.quotas = {
        {{{{"user", "shop"}},
          {{"producer_byte_rate", 1048576}, {"consumer_byte_rate", 2097152}, {"request_percentage", 12.5}}},
         {{{"client-id", std::nullopt}}, {{"consumer_byte_rate", 1000}}},
         {{{"client-id", "batch"}, {"user", "shop"}}, {{"controller_mutation_rate", 0.5}}}}};
    const registry::SchemaDraft money{"PROTOBUF", "syntax = \"proto3\";\nmessage Money {}\n", {}};
    const registry::SchemaDraft order{"PROTOBUF", "import \"money.proto\";\n", {{"money.proto", "money", 2}}};
    sample.schemas = state::Schemas{
        "BACKWARD", {{{"money", {"FULL", {money, money}, {3, 7}}}, {"shop.orders-value", {{}, {order}, {1}}}}}};
    const state::Connector sink{{{"connector.class", "JdbcSink"},
                                 {"tasks.max", "2"},
                                 {"connection.password", "********"},
                                 {"table.name.format", "${topic}"}},
                                connect::State::Paused};
    sample.connectors = {{{"main", {{"archive", sink}, {"Old Sink", {{{"connector.class", "FileStreamSink"}}}}}}}};
    return sample;
}

inline QList<models::client::ScramUser> sampleUsers() {
    return {{"shop", {{models::client::ScramMechanism::Sha512, 8192}}}};
}

/// Returns the golden file. With SAMSA_UPDATE_GOLDEN set, it writes `actual` there first.
inline QString goldenExport(const QString& name, const QString& actual) {
    QFile file(QStringLiteral(SAMSA_SOURCE_DIR "/tests/models/state/golden/") + name);
    if (qEnvironmentVariableIsSet("SAMSA_UPDATE_GOLDEN") && file.open(QIODevice::WriteOnly)) {
        file.write(actual.toUtf8());
        file.close();
    }
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

} // namespace tests
