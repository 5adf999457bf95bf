#include "models/maintenance/placement.h"

#include "models/maintenance/text.h"

#include <ranges>

namespace models::maintenance {

QString brokerList(const QList<int>& ids) {
    QStringList texts;
    for (const int id : ids)
        texts.append(QString::number(id));
    return texts.join(u", ");
}

Placement::Placement(const client::ClusterMetadata& metadata, const Sizes& sizes, const client::OngoingMoves& moving) {
    for (const auto& broker : metadata.brokers) {
        m_racks.insert(broker.id, broker.rack);
        m_loads.insert(broker.id, {});
    }
    for (const auto& topic : metadata.topics)
        for (const auto& state : topic.partitions) {
            const client::TopicPartition name{topic.name, state.partition};
            auto& partition = m_partitions[name] = {state, {}, sizes.value(name)};
            if (moving.contains(name))
                partition.original.replicas = moving[name].to;
            place(partition, partition.original.replicas);
        }
}

void Placement::place(Partition& partition, const QList<int>& replicas) {
    const auto count = [&](int sign) {
        for (const int id : std::as_const(partition.replicas)) {
            auto& load = m_loads[id];
            load.replicas += sign;
            load.bytes += sign * partition.bytes;
            load.preferred += id == partition.replicas.constFirst() ? sign : 0;
        }
    };
    count(-1);
    partition.replicas = replicas;
    count(1);
}

std::vector<Placement::Partition*> Placement::partitionsOf(const QStringList& topics) {
    const QSet<QString> wanted(topics.begin(), topics.end());
    std::vector<Partition*> all;
    for (auto& [name, partition] : m_partitions)
        if (wanted.isEmpty() || wanted.contains(name.topic))
            all.push_back(&partition);
    std::ranges::stable_sort(all, std::greater(), &Partition::bytes);
    return all;
}

int Placement::rackCount(const QList<int>& replicas) const {
    QSet<QString> racks;
    for (const int id : replicas)
        if (const auto rack = m_racks.value(id); !rack.isEmpty())
            racks.insert(rack);
    return static_cast<int>(racks.size());
}

int Placement::rackMates(const QList<int>& replicas, int broker) const {
    const QString rack = m_racks.value(broker);
    const auto isThere = [&](int id) { return id != broker && m_racks.value(id) == rack; };
    return rack.isEmpty() ? 0 : static_cast<int>(std::ranges::count_if(replicas, isThere));
}

int Placement::bestAddition(const QList<int>& replicas, int excluded) const {
    auto candidates = m_racks.keys();
    candidates.removeIf([&](int id) { return id == excluded || replicas.contains(id); });
    if (candidates.isEmpty())
        return -1;
    return std::ranges::min(candidates, {}, [&](int id) {
        return std::tuple(-rackCount(replicas + QList{id}), rackMates(replicas, id), m_loads[id].replicas,
                          m_loads[id].bytes);
    });
}

Result<void> Placement::moveOff(int broker, const QStringList& topics) {
    for (auto* partition : partitionsOf(topics)) {
        auto replicas = partition->replicas;
        const auto position = replicas.indexOf(broker);
        if (position < 0)
            continue;
        replicas.removeAt(position);
        const int successor = bestAddition(replicas, broker);
        if (successor < 0)
            return fail(ErrorCode::Invalid, {},
                        Text::tr("every other broker that is up already has a replica of some of its partitions; add a "
                                 "broker, or lower their replication factor first"));
        replicas.insert(position, successor);
        if (position == 0)
            replicas.move(
                replicas.indexOf(std::ranges::min(replicas, {}, [this](int id) { return m_loads[id].preferred; })), 0);
        place(*partition, replicas);
    }
    return {};
}

bool Placement::handOver(Partition& partition, int broker) {
    auto replicas = partition.replicas;
    if (replicas.contains(broker))
        return false;
    auto givers = replicas;
    givers.removeIf([&](int id) {
        auto after = replicas;
        after.replace(after.indexOf(id), broker);
        return m_loads[id].replicas <= m_loads[broker].replicas + 1 || rackCount(after) < rackCount(replicas);
    });
    if (givers.isEmpty())
        return false;
    const int leader = replicas.first();
    replicas.removeOne(
        std::ranges::max(givers, {}, [&](int id) { return std::pair(m_loads[id].replicas, id != leader); }));
    replicas.append(broker);
    const int margin = replicas.first() == leader ? 1 : 0;
    if (m_loads[broker].preferred + margin < m_loads[replicas.first()].preferred)
        replicas.move(replicas.size() - 1, 0);
    place(partition, replicas);
    return true;
}

Result<void> Placement::moveOnto(int broker, const QStringList& topics) {
    if (!m_racks.contains(broker))
        return fail(ErrorCode::Invalid, {}, Text::tr("the broker is down or does not exist"));
    auto candidates = partitionsOf(topics);
    qint64 total = 0;
    for (const auto* partition : candidates)
        total += partition->replicas.size();
    const auto held = std::erase_if(candidates, [&](const auto* each) { return each->replicas.contains(broker); });
    std::erase_if(candidates, [](const auto* each) { return each->original.leader < 0; });
    const qint64 wanted = total / m_racks.size() - static_cast<qint64>(held);
    // First at even steps through the list, which gives it large and small partitions; then whatever is missing.
    qint64 moved = 0, seen = 0;
    for (auto* partition : candidates)
        if (moved * std::ssize(candidates) < ++seen * wanted && handOver(*partition, broker))
            ++moved;
    for (auto* partition : candidates | std::views::reverse)
        if (moved < wanted && handOver(*partition, broker))
            ++moved;
    return {};
}

Result<void> Placement::setReplicationFactor(int factor, const QStringList& topics) {
    if (factor < 1 || factor > m_racks.size())
        return fail(ErrorCode::Invalid, {},
                    Text::tr("the replication factor must be between 1 and %1, the number of brokers that are up")
                        .arg(m_racks.size()));
    for (auto* partition : partitionsOf(topics)) {
        auto replicas = partition->replicas;
        while (replicas.size() < factor)
            replicas.append(bestAddition(replicas, -1));
        // The leader stays, and so do replicas that are in sync while there are others to drop.
        while (replicas.size() > factor)
            replicas.removeOne(std::ranges::max(replicas, {}, [&](int id) {
                auto rest = replicas;
                rest.removeOne(id);
                return std::tuple(id != partition->original.leader, !partition->original.inSync.contains(id),
                                  rackCount(rest), m_loads[id].replicas);
            }));
        place(*partition, replicas);
    }
    return {};
}

QList<int> Placement::spreadOverRacks(const client::TopicPartition& name) {
    auto& partition = m_partitions.at(name);
    for (;;) {
        auto replicas = partition.replicas;
        // Of the replicas in the fullest rack, the last one leaves, so that the preferred leader stays.
        const int leaving =
            std::ranges::max(replicas | std::views::reverse, {}, [&](int id) { return rackMates(replicas, id); });
        const auto position = replicas.indexOf(leaving);
        replicas.removeAt(position);
        const int joining = bestAddition(replicas, leaving);
        if (joining < 0 || rackMates(replicas, joining) >= rackMates(replicas, leaving))
            return partition.replicas;
        replicas.insert(position, joining);
        place(partition, replicas);
    }
}

Result<void> Placement::assign(const client::Assignment& targets) {
    for (const auto& [name, replicas] : targets.asKeyValueRange()) {
        const auto found = m_partitions.find(name);
        if (found == m_partitions.end())
            return fail(ErrorCode::NotFound, {}, Text::tr("there is no partition %1").arg(client::partitionName(name)));
        if (replicas.isEmpty() || QSet<int>(replicas.begin(), replicas.end()).size() != replicas.size())
            return fail(ErrorCode::Invalid, {},
                        Text::tr("%1 needs a list of different brokers").arg(client::partitionName(name)));
        for (const int id : replicas)
            if (!m_racks.contains(id) && !found->second.replicas.contains(id))
                return fail(ErrorCode::Invalid, {},
                            Text::tr("%1 cannot go to broker %2, which is down or does not exist")
                                .arg(client::partitionName(name))
                                .arg(id));
        place(found->second, replicas);
    }
    return {};
}

client::Assignment Placement::changes() const {
    client::Assignment changed;
    for (const auto& [name, partition] : m_partitions)
        if (partition.replicas != partition.original.replicas)
            changed.insert(name, partition.replicas);
    return changed;
}

const client::PartitionState& Placement::original(const client::TopicPartition& partition) const {
    return m_partitions.at(partition).original;
}

} // namespace models::maintenance
