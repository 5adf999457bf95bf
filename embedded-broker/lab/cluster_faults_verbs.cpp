#include "embedded-broker/lab/cluster_faults_verbs.h"

#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/transactions/transaction_coordinator.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace broker::lab {
namespace {

Json notResponsible() {
    return {{"done", false}};
}

Json verbDone(const std::string& text) {
    return {{"done", true}, {"text", text}};
}

std::string listedChoices(std::vector<std::string> names) {
    constexpr std::size_t kListedMax = 12;
    if (names.empty())
        return "there are none";
    if (names.size() > kListedMax) {
        names.resize(kListedMax);
        names.emplace_back("...");
    }
    return fmt::format("the choices are {}", fmt::join(names, ", "));
}

/// `allNames` is the supervisor's answer to "all-names".
Error unknownName(const std::string& name, bool isGroup, const Result<Json>& allNames) {
    std::string text = fmt::format("there is no {} '{}'", isGroup ? "group" : "transactional ID", name);
    if (allNames)
        if (auto names = allNames->at(isGroup ? "groups" : "transactionalIds").get<std::vector<std::string>>();
            !names.empty() || allNames->at("complete") == true)
            text += "; " + listedChoices(std::move(names));
    return {ErrorCode::NotFound, text};
}

} // namespace

void ClusterVerbs::act(const faults::Rule& rule, const Reply& reply) {
    switch (rule.verb) {
    case faults::Verb::MoveLeader:
        return moveLeader(rule, reply);
    case faults::Verb::MoveCoordinator:
        return moveCoordinator(rule, reply);
    case faults::Verb::Rebalance:
    case faults::Verb::Evict:
        return disturbGroup(rule, reply);
    case faults::Verb::Fence:
    case faults::Verb::ExpireTransaction:
        return disturbProducer(rule, m_broker.scheduler.now() + seconds(10), reply);
    default:
        return reply(notResponsible());
    }
}

bool ClusterVerbs::isController() const {
    return m_broker.controller != nullptr && m_broker.controller->active();
}

void ClusterVerbs::refuseUnknown(const std::string& name, bool isGroup, const Reply& reply) {
    m_supervisor.ask("all-names", {{"name", name}}, [name, isGroup, reply](const Result<Json>& names) {
        reply(std::unexpected(unknownName(name, isGroup, names)));
    });
}

void ClusterVerbs::moveLeader(const faults::Rule& rule, const Reply& reply) {
    if (!isController())
        return reply(notResponsible());
    const auto image = m_broker.controller->state();
    const auto& [topic, index] = rule.partition;
    if (image->partition(topic, index) == nullptr)
        return reply(std::unexpected(unknownPartition(*image, rule.partition)));
    elect(rule.partition, rule, fmt::format("the leader of {}-{}", topic, index), reply);
}

void ClusterVerbs::moveCoordinator(const faults::Rule& rule, const Reply& reply) {
    if (!isController())
        return reply(notResponsible());
    m_supervisor.ask("all-names", {{"name", rule.name}}, [this, rule, reply](const Result<Json>& names) {
        if (!names)
            return reply(names);
        const auto has = [&](const char* kind) {
            const Json& list = names->at(kind);
            return std::find(list.begin(), list.end(), Json(rule.name)) != list.end();
        };
        // A coordinator that did not answer may have the group.
        const bool isGroup = has("groups") || (!has("transactionalIds") && names->at("complete") != true);
        const std::string topicName = isGroup ? "__consumer_offsets" : "__transaction_state";
        const auto* topic = m_broker.controller->state()->topic(topicName);
        if (topic == nullptr || (!isGroup && !has("transactionalIds")))
            return reply(std::unexpected(unknownName(rule.name, true, names)));
        elect({topicName, partitionOfId(rule.name, static_cast<std::int32_t>(topic->partitions.size()))}, rule,
              "the coordinator of " + rule.name, reply);
    });
}

void ClusterVerbs::elect(const TopicPartition& partition, const faults::Rule& rule, const std::string& role,
                         const Reply& reply) {
    m_broker.controller->moveLeader(
        partition, rule.peers.empty() ? kNoNode : rule.peers.front(),
        [role, reply](const Result<metadata::LeaderMove>& move) {
            if (!move)
                return reply(std::unexpected(move.error()));
            reply(verbDone(fmt::format("Moved {} from broker {} to {}", role, move->from, move->to)));
        });
}

void ClusterVerbs::disturbGroup(const faults::Rule& rule, const Reply& reply) {
    using groups::GroupError;
    const std::string& group = rule.name;
    if (m_broker.groups == nullptr)
        return reply(notResponsible());
    const auto members = m_broker.groups->members(group);
    const GroupError problem = members ? GroupError::None : members.error().error;
    if (problem == GroupError::GroupIdNotFound || (m_broker.groups->partitionCount() == 0 && isController()))
        return refuseUnknown(group, true, reply);
    if (problem == GroupError::NotCoordinator)
        return reply(notResponsible());
    if (!members)
        return reply(fail(ErrorCode::Unavailable, fmt::format("the coordinator of {} is still loading", group)));
    if (members->empty())
        return reply(fail(ErrorCode::NotFound, fmt::format("the group '{}' has no members", group)));

    std::string memberId;
    std::string text = "Made " + group + " rebalance";
    if (rule.verb == faults::Verb::Evict) {
        auto found = std::ranges::find_if(*members, [&rule](const auto& each) {
            return each.memberId == rule.member || each.instanceId == rule.member;
        });
        if (found == members->end())
            found = std::ranges::find(*members, rule.member, &groups::MemberNames::clientId);
        if (found == members->end()) {
            std::vector<std::string> choices;
            choices.reserve(members->size());
            for (const auto& each : *members)
                choices.push_back(
                    fmt::format("{} (client {})", each.instanceId.value_or(each.memberId), each.clientId));
            return reply(fail(ErrorCode::NotFound, fmt::format("the group '{}' has no member '{}'; {}", group,
                                                               rule.member, listedChoices(std::move(choices)))));
        }
        memberId = found->memberId;
        text = fmt::format("Evicted {} from {}", memberId, group);
    }
    m_broker.groups->disturb(group, memberId, [group, text, reply](GroupError error) {
        if (error == GroupError::RebalanceInProgress)
            return reply(verbDone(group + " was already rebalancing"));
        if (error != GroupError::None)
            return reply(fail(ErrorCode::Unavailable,
                              fmt::format("the change to {} could not be written: {}", group, toString(error))));
        reply(verbDone(text));
    });
}

void ClusterVerbs::disturbProducer(const faults::Rule& rule, Instant deadline, const Reply& reply) {
    using transactions::TransactionError;
    if (m_broker.transactions == nullptr)
        return reply(notResponsible());
    const auto known = m_broker.transactions->describe(rule.name);
    const TransactionError problem = known ? TransactionError::None : known.error();
    if (problem == TransactionError::TransactionalIdNotFound ||
        (m_broker.image->topic("__transaction_state") == nullptr && isController()))
        return refuseUnknown(rule.name, false, reply);
    if (problem == TransactionError::NotCoordinator)
        return reply(notResponsible());
    const auto then = [this, alive = std::weak_ptr(m_alive), rule, deadline, reply](TransactionError error) {
        if (!alive.expired())
            retryOrAnswer(rule, deadline, error, reply);
    };
    if (!known)
        return then(problem);
    if (rule.verb == faults::Verb::ExpireTransaction)
        return m_broker.transactions->timeOut(rule.name, then);
    // This is what a new producer does. The first attempt aborts an open transaction, and a later one bumps the epoch.
    m_broker.transactions->initProducer(rule.name, known->timeoutMs, std::nullopt,
                                        [then](TransactionError error, transactions::Producer) { then(error); });
}

void ClusterVerbs::retryOrAnswer(const faults::Rule& rule, Instant deadline, transactions::TransactionError error,
                                 const Reply& reply) {
    using transactions::TransactionError;
    if (error == TransactionError::None)
        return reply(verbDone(rule.verb == faults::Verb::Fence ? "Fenced the producer of " + rule.name
                                                               : "Expired the open transaction of " + rule.name));
    if (error == TransactionError::InvalidTransactionState)
        return reply(fail(ErrorCode::NotFound, fmt::format("'{}' has no open transaction", rule.name)));
    const bool passes =
        error == TransactionError::ConcurrentTransactions || error == TransactionError::CoordinatorLoadInProgress;
    if (!passes || m_broker.scheduler.now() >= deadline)
        return reply(fail(ErrorCode::Unavailable,
                          fmt::format("the coordinator of '{}' could not finish: {}", rule.name, toString(error))));
    m_broker.scheduler.after(milliseconds(10), [this, alive = std::weak_ptr(m_alive), rule, deadline, reply] {
        if (!alive.expired())
            disturbProducer(rule, deadline, reply);
    });
}

Error unknownPartition(const metadata::MetadataImage& image, const TopicPartition& partition) {
    if (const auto* topic = image.topic(partition.topic))
        return {ErrorCode::NotFound, fmt::format("the topic '{}' has no partition {}; its last one is {}",
                                                 partition.topic, partition.partition, topic->partitions.size() - 1)};
    std::vector<std::string> topics;
    for (const auto& [name, topic] : image.topics())
        if (!name.starts_with("__"))
            topics.push_back(name);
    return {ErrorCode::NotFound,
            fmt::format("there is no topic '{}'; {}", partition.topic, listedChoices(std::move(topics)))};
}

} // namespace broker::lab
