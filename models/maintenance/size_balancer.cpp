#include "models/maintenance/size_balancer.h"

#include "models/changes/cluster_reads.h"
#include "models/maintenance/broker_report.h"

namespace models::maintenance {
namespace {

QMap<int, QList<client::LogDirectory>> directoriesWithSizes(const client::LogDirectories& all) {
    QMap<int, QList<client::LogDirectory>> sized;
    for (const auto& [broker, directories] : all.asKeyValueRange())
        for (const auto& directory : directories.value_or(QList<client::LogDirectory>()))
            if (!directory.offline && directory.totalBytes > 0 && directory.usableBytes >= 0)
                sized[broker].append(directory);
    return sized;
}

/// A disk may become half full, or a little fuller than all disks are on average. It may always lose a tenth of its
/// free space, because brokers that share a file system are equally full.
QMap<int, double> spaceToReceive(const client::LogDirectories& all) {
    const auto sized = directoriesWithSizes(all);
    double total = 0;
    double free = 0;
    for (const auto& directories : sized)
        for (const auto& directory : directories) {
            total += static_cast<double>(directory.totalBytes);
            free += static_cast<double>(directory.usableBytes);
        }
    const auto spaceIn = [&](const client::LogDirectory& directory) {
        const double reserve = std::min(0.5, 0.8 * free / total) * static_cast<double>(directory.totalBytes);
        const auto usable = static_cast<double>(directory.usableBytes);
        return std::max(usable / 10, usable - reserve);
    };
    // Kafka spreads new replicas over a broker's directories by their number, whatever space those have.
    QMap<int, double> space;
    for (const auto& [broker, directories] : sized.asKeyValueRange())
        space.insert(broker,
                     spaceIn(std::ranges::min(directories, {}, spaceIn)) * static_cast<double>(directories.size()));
    return space;
}

} // namespace

SizeBalancer::SizeBalancer(const ReplicaLayout& layout, const QStringList& topics, int tolerancePercent)
    : m_sizes(partitionSizes(layout.directories))
    , m_placement(layout.metadata, m_sizes, layout.moves)
    , m_space(spaceToReceive(layout.directories)) {
    for (const auto& node : layout.metadata.brokers) {
        m_bytes[node.id] = m_placement.loads()[node.id].bytes + layout.hidden.value(node.id).bytes;
        m_mean += m_bytes[node.id];
    }
    m_mean /= std::max<qint64>(1, m_bytes.size());
    m_tolerance = m_mean * tolerancePercent / 100;
    const QSet<QString> wanted(topics.begin(), topics.end());
    const auto states = changes::partitionStates(layout.metadata);
    for (const auto& [partition, state] : states.asKeyValueRange()) {
        const bool healthy = state.leader >= 0 && state.inSync.size() == state.replicas.size();
        if (!healthy || layout.moves.contains(partition) || !(wanted.isEmpty() || wanted.contains(partition.topic)))
            continue;
        for (const int id : state.replicas)
            m_candidates[id].append(partition);
    }
    for (auto& candidates : m_candidates) {
        std::ranges::stable_sort(candidates, std::greater(), [this](const auto& each) { return m_sizes.value(each); });
        // The smallest replicas would be many moves that change nothing.
        for (qint64 tail = 0; !candidates.isEmpty(); candidates.removeLast())
            if (tail += m_sizes.value(candidates.constLast()); tail > m_mean / 100)
                break;
    }
}

client::Assignment SizeBalancer::run() {
    // The first pass never overshoots the mean. Later ones allow larger replicas where nothing else helps.
    for (int pass = 0; pass < 3; ++pass) {
        m_next.clear();
        while (moveOne(pass)) {
        }
    }
    return m_targets;
}

bool SizeBalancer::isBalanced() const {
    return std::ranges::all_of(m_bytes.values(),
                               [this](qint64 each) { return std::abs(each - m_mean) <= m_tolerance; });
}

bool SizeBalancer::moveOne(int pass) {
    auto emptiestFirst = m_bytes.keys();
    std::ranges::stable_sort(emptiestFirst, {}, [this](int id) { return m_bytes.value(id); });
    for (auto from = emptiestFirst.crbegin(); from != emptiestFirst.crend(); ++from)
        for (const int to : std::as_const(emptiestFirst))
            if (!m_receivers.contains(*from) && !m_givers.contains(to) && moveBetween(*from, to, pass))
                return true;
    return false;
}

bool SizeBalancer::moveBetween(int from, int to, int pass) {
    const qint64 excess = m_bytes[from] - m_mean, room = m_mean - m_bytes[to], gap = excess + room;
    if (gap <= m_tolerance || (excess <= m_tolerance && room <= m_tolerance))
        return false;
    const qint64 limit = pass == 0 ? std::min(excess, room) : pass == 1 ? gap / 2 : gap * 3 / 4;
    const double space = m_space.value(to, std::numeric_limits<double>::infinity());
    const auto candidates = m_candidates.value(from);
    // The limit only shrinks during a pass, so a replica that was passed over need not be looked at again.
    for (auto& next = m_next[{from, to}]; next < candidates.size(); ++next) {
        const auto& partition = candidates[next];
        const qint64 size = m_sizes.value(partition);
        const auto before = m_targets.value(partition, m_placement.original(partition).replicas);
        if (size > limit || static_cast<double>(size) > space || !before.contains(from) || before.contains(to))
            continue;
        auto after = before;
        after.replace(after.indexOf(from), to);
        if (m_placement.rackCount(after) < m_placement.rackCount(before))
            continue;
        m_targets.insert(partition, after);
        m_bytes[from] -= size;
        m_bytes[to] += size;
        m_space.insert(to, space - static_cast<double>(size));
        m_givers.insert(from);
        m_receivers.insert(to);
        return true;
    }
    return false;
}

} // namespace models::maintenance
