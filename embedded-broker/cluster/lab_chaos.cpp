// What scripts and the default chaos need to know of the cluster.
#include "embedded-broker/cluster/lab_faults.h"
#include "embedded-broker/faults/words.h"

namespace broker::cluster {

namespace {

constexpr Duration kSurveyTimeout = seconds(5);
/// A broker lists at most this many partitions.
constexpr std::size_t kSurveyedPartitionsMax = 1000;

/// The number that the user's settings give the key, or else the cluster's default.
int settingOr(const ClusterFile& file, std::string_view key, int byDefault) {
    for (const auto& [name, value] : file.settings)
        if (name == key)
            byDefault = static_cast<int>(faults::parseNumber(value, key, 1, INT16_MAX).value_or(byDefault));
    return byDefault;
}

std::vector<faults::ClusterView::Broker> brokersOf(const ClusterFile& file) {
    std::vector<faults::ClusterView::Broker> brokers;
    brokers.reserve(file.nodes.size());
    for (const auto& node : file.nodes)
        brokers.push_back({node.id, node.controller});
    return brokers;
}

void addSurvey(NodeId node, const Json& survey, std::map<TopicPartition, faults::ClusterView::Partition>& partitions,
               std::map<std::string, bool>& isStable) {
    for (const Json& each : survey.at("partitions")) {
        const faults::ClusterView::Partition partition{
            .name = {each.at("topic").get<std::string>(), each.at("partition").get<PartitionIndex>()},
            .leader = each.at("leader").get<NodeId>(),
            .replicas = each.at("replicas").get<std::vector<NodeId>>(),
            .isr = each.at("isr").get<std::vector<NodeId>>(),
            .minIsr = each.at("minIsr").get<int>()};
        if (partition.leader == node || !partitions.contains(partition.name))
            partitions[partition.name] = partition;
    }
    for (const Json& each : survey.at("groups"))
        if (each.at("members") != 0)
            isStable[each.at("group").get<std::string>()] =
                faults::equalsIgnoringCase(each.at("state").get<std::string>(), "Stable");
}

faults::ClusterView viewOf(const LabHub& hub, const Faults& faults, const LabHub::Answers& answers) {
    const ClusterFile& file = hub.host().file;
    faults::ClusterView view{.brokers = brokersOf(file), .isWhole = hub.host().status().serving()};
    view.internalReplicas =
        std::min(settingOr(file, "offsets.topic.replication.factor", file.replicationFactor),
                 settingOr(file, "transaction.state.log.replication.factor", file.replicationFactor));
    view.internalMinIsr = std::max(settingOr(file, "min.insync.replicas", file.minInsyncReplicas),
                                   settingOr(file, "transaction.state.log.min.isr", file.minInsyncReplicas));
    std::map<TopicPartition, faults::ClusterView::Partition> partitions;
    std::map<std::string, bool> groups;
    for (const auto& [node, answer] : answers) {
        if (answer)
            addSurvey(node, *answer, partitions, groups);
        else
            view.isWhole = false;
    }
    const bool brokerHasFault = std::ranges::any_of(
        faults.listed(), [](const auto& each) { return !each.second->isOver() && !each.second->rule.nodes.empty(); });
    if (brokerHasFault || partitions.size() >= kSurveyedPartitionsMax)
        view.isWhole = false;
    view.partitions.reserve(partitions.size());
    for (auto& [name, partition] : partitions)
        view.partitions.push_back(std::move(partition));
    view.groups.reserve(groups.size());
    for (const auto& [group, isStable] : groups) {
        view.groups.push_back(group);
        if (isStable)
            view.stableGroups.push_back(group);
    }
    return view;
}

} // namespace

void surveyCluster(LabHub& hub, const Faults& faults, std::function<void(const faults::ClusterView&)> done) {
    hub.askAll("survey", Json::object(), kSurveyTimeout,
               [&hub, &faults, done = std::move(done)](const LabHub::Answers& answers) {
                   done(viewOf(hub, faults, answers));
               });
}

} // namespace broker::cluster
