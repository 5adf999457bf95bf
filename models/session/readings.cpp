#include "models/session/readings.h"

#include <algorithm>
#include <limits>

namespace models::session {

using client::TopicPartition;

void Readings::setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs) {
    for (const auto& answer : answers) {
        if (answer.error || answer.offset < 0)
            continue;
        auto& reading = m_offsets[answer.partition];
        if (at == client::OffsetAt::Earliest) {
            reading.begin = answer.offset;
            continue;
        }
        reading.end = answer.offset;
        reading.takenNs = monotonicNs;
        reading.wantedNs.reset();
    }
}

void Readings::noteWanted(const TopicPartition& partition, qint64 monotonicNs) {
    if (const auto reading = m_offsets.find(partition); reading != m_offsets.end() && !reading->wantedNs)
        reading->wantedNs = monotonicNs;
}

qint64 Readings::dueNs(const Offsets& reading) const {
    const qint64 latestNs = reading.takenNs + m_restNs;
    return std::min(latestNs, reading.wantedNs.value_or(latestNs));
}

qint64 Readings::freshUntilNs(int leader, const TopicPartition& partition) const {
    qint64 untilNs = std::numeric_limits<qint64>::max();
    if (const auto* reading = offsets(partition))
        untilNs = dueNs(*reading) + m_offsetsFreshNs;
    if (const auto* known = size(leader, partition))
        untilNs = std::min(untilNs, known->takenNs + m_bytesFreshNs);
    return untilNs;
}

void Readings::setLogDirs(int broker, const wire::LogDirs& dirs, qint64 monotonicNs) {
    auto& sizes = m_sizes[broker];
    QSet<TopicPartition> seen;
    for (const auto& replica : dirs.replicas) {
        const TopicPartition partition{replica.topic, replica.partition};
        sizes[partition] = {replica.bytes, monotonicNs};
        seen.insert(partition);
    }
    sizes.removeIf([&seen](const auto& it) { return !seen.contains(it.key()); });
}

bool Readings::hasFreshEnd(const TopicPartition& partition, qint64 monotonicNs) const {
    const auto* reading = offsets(partition);
    return reading != nullptr && monotonicNs - dueNs(*reading) <= m_offsetsFreshNs;
}

bool Readings::hasFreshSize(int broker, const TopicPartition& partition, qint64 monotonicNs) const {
    const auto* known = size(broker, partition);
    return known != nullptr && monotonicNs - known->takenNs <= m_bytesFreshNs;
}

void Readings::keepOnly(const QSet<QString>& topics) {
    m_offsets.removeIf([&topics](const auto& it) { return !topics.contains(it.key().topic); });
    for (auto& sizes : m_sizes)
        sizes.removeIf([&topics](const auto& it) { return !topics.contains(it.key().topic); });
}

void Readings::forgetOffsets(const QString& topic) {
    m_offsets.removeIf([&topic](const auto& it) { return it.key().topic == topic; });
}

const Readings::Offsets* Readings::offsets(const TopicPartition& partition) const {
    const auto found = m_offsets.constFind(partition);
    return found == m_offsets.cend() ? nullptr : &*found;
}

const Readings::Sizes* Readings::sizes(int broker) const {
    const auto found = m_sizes.constFind(broker);
    return found == m_sizes.cend() ? nullptr : &*found;
}

const Readings::Size* Readings::size(int broker, const TopicPartition& partition) const {
    const auto* all = sizes(broker);
    if (all == nullptr)
        return nullptr;
    const auto found = all->constFind(partition);
    return found == all->cend() ? nullptr : &*found;
}

} // namespace models::session
