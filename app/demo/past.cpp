#include "app/demo/past.h"

#include "embedded-broker/base/java_hash.h"

#include <algorithm>
#include <fmt/format.h>
#include <librdkafka/rdkafka.h>

namespace app::demo {
namespace {

using namespace std::chrono_literals;
using broker::TopicPartition;
using std::chrono::milliseconds;

/// It is a little longer than six hours, so that a chart of six hours does not show the shop's opening.
constexpr milliseconds kLength = 6h + 20min;
constexpr milliseconds kCampaignAgo = 5h, kCampaignWidth = 12min;
constexpr milliseconds kOutageAgo = 3h + 40min, kOutageLength = 12min;
constexpr milliseconds kDeploymentAgo = 92min, kDeploymentLength = 6s;
constexpr milliseconds kBrokenRefundAgo = 90min;
constexpr milliseconds kDeadLettersAgo = 35min, kDeadLettersApart = 17s;
/// A member can read this share of the shop's messages. None gets more than half as many.
constexpr double kMemberCapacity = 0.8;

} // namespace

Past::Past(Shop& shop, double rate, std::optional<int> schemaId, Present present)
    : m_shop(shop)
    , m_rate(rate)
    , m_schemaId(schemaId)
    , m_present(std::move(present))
    , m_timeMs(m_present.nowMs - kLength.count()) {
    m_groups[&kBilling].generation = kLiveGeneration - 1;
    setMembers(kBilling, m_present.members.at(&kBilling));
    setMembers(kWarehouse, formerMembers(kWarehouse, kWarehouse.clientIdPrefix));
    setMembers(kAccounting, formerMembers(kAccounting, "accounting-v41-"));
    writeScript();
}

void Past::writeScript() {
    const auto at = [this](milliseconds ago, std::function<void()> event) {
        m_script.emplace(m_present.nowMs - ago.count(), std::move(event));
    };
    const auto restart = [&](const ShopGroup& group, milliseconds leftAgo, milliseconds joinedAgo) {
        at(leftAgo, [this, &group] { setMembers(group, {}); });
        at(joinedAgo, [this, &group] { setMembers(group, m_present.members.at(&group)); });
    };
    restart(kWarehouse, kOutageAgo, kOutageAgo - kOutageLength);
    restart(kAccounting, kDeploymentAgo + kDeploymentLength, kDeploymentAgo);
    at(kBrokenRefundAgo, [this] { m_brokenRefund = write(brokenRefund(m_shop, m_logs[{kRefunds, 0}].end)).offset; });
    for (std::size_t i = 0; i < kDeadLetters; ++i)
        at(kDeadLettersAgo - static_cast<int>(i) * kDeadLettersApart, [this, i] { failOrder(i); });
}

std::vector<PastBatch> Past::advanceTo(std::int64_t untilMs) {
    while (m_timeMs < untilMs)
        step();
    std::vector<PastBatch> batches;
    for (auto& [partition, log] : m_logs) {
        if (!log.batch)
            continue;
        const std::int64_t firstOffset = log.end - log.batch->recordCount();
        batches.push_back({partition, firstOffset, log.batch->build()});
        log.batch.reset();
    }
    return batches;
}

/// Writes the shop's next message, and everything else that is due by then.
void Past::step() {
    for (const ShopGroup* group : kSampleGroups) {
        Group& state = m_groups[group];
        for (std::size_t i = 0; i < state.members.size(); ++i) {
            if (m_timeMs < state.nextCommitsMs[i])
                continue;
            state.nextCommitsMs[i] += group->sampleCommitIntervalMs;
            commit(*group, state.members[i]);
        }
    }
    while (!m_script.empty() && m_script.begin()->first <= m_timeMs)
        m_script.extract(m_script.begin()).mapped()();
    if (m_timeMs >= m_nextRefundMs)
        grantRefund();
    write(m_shop.next(m_timeMs));
    m_timeMs += std::llround(1'000 / rate());
}

double Past::rate() const {
    const double distance = static_cast<double>(m_present.nowMs - kCampaignAgo.count() - m_timeMs) /
                            static_cast<double>(kCampaignWidth.count());
    return m_rate * shopLevel(m_timeMs) * (1 + 0.5 * std::exp(-distance * distance));
}

void Past::grantRefund() {
    m_nextRefundMs = m_timeMs + refundIntervalMs(m_timeMs);
    write(refund(m_shop, m_logs[{kRefunds, 0}].end, m_schemaId));
}

void Past::failOrder(std::size_t number) {
    Message order = m_shop.unpaidOrder(m_timeMs);
    order.timestampMs = m_timeMs;
    const Position position = write(order);
    write(deadLetter(std::move(order), position, number));
}

/// Assigns the partitions by ranges, as the live members will.
void Past::setMembers(const ShopGroup& group, std::vector<RecordedMember> members) {
    Group& state = m_groups[&group];
    state.nextCommitsMs.clear();
    const auto count = static_cast<std::int32_t>(members.size());
    std::int32_t index = 0;
    for (auto& member : members) {
        for (const char* topic : group.topics) {
            const std::int32_t all = partitionsOf(topic);
            const auto firstOf = [all, count](std::int32_t i) { return i * (all / count) + std::min(i, all % count); };
            for (std::int32_t partition = firstOf(index); partition < firstOf(index + 1); ++partition)
                member.partitions.push_back({topic, partition});
        }
        state.nextCommitsMs.push_back(m_timeMs + group.sampleCommitIntervalMs);
        ++index;
    }
    state.members = std::move(members);
    write(group, membersRecord(group, state.members, ++state.generation, m_timeMs));
}

std::vector<RecordedMember> Past::formerMembers(const ShopGroup& group, const std::string& clientIdPrefix) {
    std::vector<RecordedMember> members = m_present.members.at(&group);
    int number = 0;
    for (auto& member : members) {
        const std::string hex = m_shop.traceId();
        member.clientId = clientIdPrefix + std::to_string(++number);
        member.id = fmt::format("{}-{}-{}-{}-{}-{}", member.clientId, hex.substr(0, 8), hex.substr(8, 4),
                                hex.substr(12, 4), hex.substr(16, 4), hex.substr(20));
    }
    return members;
}

/// A member that is behind divides its time by its partitions' lags. Like librdkafka, it repeats no offset.
void Past::commit(const ShopGroup& group, const RecordedMember& member) {
    auto& committed = m_groups[&group].committed;
    const auto readable = [&](const TopicPartition& partition) {
        const std::int64_t end = m_logs[partition].end;
        const auto before = committed.find(partition);
        return (partition.topic == kRefunds ? m_brokenRefund.value_or(end) : end) -
               (before == committed.end() ? 0 : before->second);
    };
    std::int64_t waiting = 0;
    for (const auto& partition : member.partitions)
        waiting += readable(partition);
    const double capacity = kMemberCapacity * rate() * group.sampleCommitIntervalMs / 1'000;
    const double share = std::min(1.0, capacity / static_cast<double>(std::max<std::int64_t>(waiting, 1)));
    for (const auto& partition : member.partitions) {
        const auto read = static_cast<std::int64_t>(std::ceil(share * static_cast<double>(readable(partition))));
        if (read > 0)
            write(group, commitRecord(group, commitOf(partition, committed[partition] += read), m_timeMs));
    }
}

RecordedCommit Past::commitOf(const TopicPartition& partition, std::int64_t offset) const {
    const Present::Topic& topic = m_present.topics.at(partition.topic);
    return {partition, topic.id, topic.leaderEpochs.at(static_cast<std::size_t>(partition.partition)), offset};
}

std::vector<RecordedCommit> Past::commitsOf(const ShopGroup& group) const {
    std::vector<RecordedCommit> commits;
    for (const auto& [partition, offset] : m_groups.at(&group).committed)
        commits.push_back(commitOf(partition, offset));
    return commits;
}

std::int32_t Past::partitionsOf(const std::string& topic) const {
    return static_cast<std::int32_t>(m_present.topics.at(topic).leaderEpochs.size());
}

/// A key gets the partition that the live producers choose for it.
Position Past::write(const Message& message) {
    std::vector<broker::protocol::HeaderView> headers;
    headers.reserve(message.headers.size());
    for (const auto& [name, value] : message.headers)
        headers.push_back({name, broker::asBytes(value)});
    const std::int32_t partition = rd_kafka_msg_partitioner_consistent(nullptr, message.key.data(), message.key.size(),
                                                                       partitionsOf(message.topic), nullptr, nullptr);
    return {partition,
            append({message.topic, partition}, broker::asBytes(message.key), broker::asBytes(message.value), headers)};
}

void Past::write(const ShopGroup& group, const GroupRecord& record) {
    append({kOffsetsTopic, broker::partitionOfId(group.name, partitionsOf(kOffsetsTopic))}, record.key.bytes(),
           record.value.bytes());
}

std::int64_t Past::append(const TopicPartition& partition, broker::Bytes key, broker::Bytes value,
                          std::span<const broker::protocol::HeaderView> headers) {
    Log& log = m_logs[partition];
    if (!log.batch)
        log.batch.emplace(broker::protocol::BatchOptions{.codec = broker::protocol::Codec::Zstd, .level = 1});
    log.batch->append(m_timeMs, key, value, headers);
    return log.end++;
}

} // namespace app::demo
