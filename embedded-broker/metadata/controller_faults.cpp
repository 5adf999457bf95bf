// What the lab asks of the controller: elections that nothing made necessary, and Kafka's slower failover.

#include "embedded-broker/metadata/controller_impl.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace broker::metadata {

void QuorumController::setLikeKafka(bool on) {
    if (std::exchange(m_impl->m_likeKafka, on) == on || on)
        return;
    for (const ImagePtr image = state(); const auto& [id, broker] : image->brokers())
        m_impl->probeAndFence(id); // One may have died in the meantime.
}

Duration QuorumController::Impl::sessionTimeout() const {
    constexpr Duration kKafkaSession = seconds(9);
    return m_likeKafka ? std::max(m_options.brokerSessionTimeout, kKafkaSession) : m_options.brokerSessionTimeout;
}

void QuorumController::moveLeader(const TopicPartition& moved, NodeId to, Reply<Result<LeaderMove>> reply) {
    const std::string name = fmt::format("{}-{}", moved.topic, moved.partition);
    const PartitionState* partition = m_impl->state().partition(moved.topic, moved.partition);
    if (partition == nullptr)
        return reply(fail(ErrorCode::NotFound, fmt::format("there is no partition {}", name)));
    if (partition->reassigning())
        return reply(fail(ErrorCode::Busy, fmt::format("{} is being reassigned; try again afterwards", name)));
    const NodeId from = partition->leader;
    if (from == kNoLeader)
        return reply(fail(ErrorCode::Unavailable, fmt::format("{} has no leader", name)));

    const TopicImage& topic = *m_impl->state().topic(moved.topic);
    auto options = m_impl->changeOptions(topic, *partition);
    // They begin after the leader, so that repeated moves visit every replica.
    auto candidates = partition->replicas;
    std::ranges::rotate(candidates, std::ranges::find(candidates, from));
    std::erase_if(candidates,
                  [&](NodeId node) { return node == from || !partition->inIsr(node) || !options.mayLead(node); });
    if (candidates.empty())
        return reply(
            fail(ErrorCode::Unavailable,
                 fmt::format("broker {} has the only in-sync replica of {}, so no other can lead", from, name)));
    if (to == kNoNode)
        to = candidates.front();
    if (std::ranges::count(candidates, to) == 0)
        return reply(
            fail(ErrorCode::InvalidArgument, fmt::format("broker {} {} {}; choose {}", to,
                                                         to == from ? "already leads" : "has no in-sync replica of",
                                                         name, fmt::join(candidates, " or "))));

    options.election = Election::Online;
    options.mayLead = [to](NodeId node) { return node == to; };
    Impl::Records records;
    if (auto change = changePartition(topic.id, moved.partition, *partition, options))
        records.emplace_back(std::move(*change));
    m_impl->write(
        std::move(records),
        [from, to, reply = std::move(reply)](bool committed) {
            if (!committed)
                return reply(fail(ErrorCode::Unavailable, "the controller lost its quorum during the election"));
            reply(LeaderMove{from, to});
        },
        "of a fault");
}

} // namespace broker::metadata
