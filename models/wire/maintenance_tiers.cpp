// Where the local part of a tiered partition begins, and where its remote part ends.
#include "models/base/reason.h"
#include "models/wire/conversions.h"
#include "models/wire/maintenance_calls.h"

namespace models::wire {

using namespace Qt::StringLiterals;

QList<client::OffsetResult> MaintenanceClient::tierOffsets(const client::ClusterMetadata& metadata,
                                                           const client::TopicState& topic, Tier tier) {
    const QString what = Attempt::tr("offsets of %1").arg(topic.name);
    QMap<int, client::OffsetResult> all;
    QHash<int, QList<client::OffsetQuery>> byLeader;
    for (const auto& state : topic.partitions) {
        const client::TopicPartition partition{topic.name, state.partition};
        all.insert(state.partition, {partition, client::kUnknown, client::kUnknown,
                                     Error{ErrorCode::Unreachable, what, Reason::tr("no leader")}});
        byLeader[state.leader].append({partition, client::OffsetAt::Timestamp, tier == Tier::FirstLocal ? -4 : -5});
    }
    auto leaders = metadata.brokers;
    leaders.removeIf([&](const auto& broker) { return !byLeader.contains(broker.id); });
    const auto requestFor = [&](int leader) {
        return offsetsRequest(byLeader[leader], RequestRouter::kWaitTimeout, false);
    };
    const Versions versions{.first = static_cast<std::int16_t>(tier == Tier::FirstLocal ? 8 : 9)};
    for (const auto& [leader, answer] :
         askEach<protocol::ListOffsetsResponse>(m_router, leaders, what, requestFor, versions)) {
        if (!answer)
            for (const auto& query : std::as_const(byLeader[leader]))
                all[query.partition.partition].error = answer.error();
        else
            for (const auto& result : offsetsIn(*answer))
                all.insert(result.partition.partition, result);
    }
    return all.values();
}

} // namespace models::wire
