#pragma once
// Three real brokers, and a new topic for each test of snapshots.

#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/snapshot_store.h"
#include "tests/embedded-broker/lab/lab_rig.h"

#include <QTest>

namespace tests {

class SnapshotRig {
protected:
    using Action = broker::cluster::Action;
    using ErrorCode = broker::ErrorCode;
    using KafkaError = broker::protocol::KafkaError;

    std::unique_ptr<LabRig> m_rig;
    int m_topics = 0;
    broker::TopicPartition m_tp;

    broker::Result<nlohmann::json> snapshot(const std::string& tag) { return m_rig->call("snapshot", {{"tag", tag}}); }
    broker::Result<nlohmann::json> rewind(const std::string& tag) { return m_rig->call("rewind", {{"tag", tag}}); }
    broker::Result<broker::Offset> write(const std::string& value) {
        return m_rig->client().produce(m_tp, {.values = {value}});
    }
    std::string values() { return m_rig->client().readValues(m_tp).value_or("unreadable"); }
    [[nodiscard]] broker::cluster::ClusterPaths paths() const { return broker::cluster::pathsOf(m_rig->name()); }
    bool waitUntilServing() {
        return labWaitFor([this] { return m_rig->status().value_or(broker::cluster::ClusterStatus()).serving(); });
    }
    static std::string refusal(const broker::Result<nlohmann::json>& result) {
        return result ? "accepted" : result.error().message;
    }

    void startCluster() {
        m_rig = std::make_unique<LabRig>(LabOptions{.settings = {{"log.cleaner.backoff.ms", "10"}}});
        LAB_OK(m_rig->start());
    }
    void createTopic() {
        m_tp = {"topic" + std::to_string(++m_topics), 0};
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.replicas = {1, 2, 3}}));
    }
};

} // namespace tests
