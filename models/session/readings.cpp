#include "models/session/readings.h"

#include <algorithm>
#include <limits>

namespace models::session {

using client::TopicPartition;

const Readings::Size* Readings::OfPartition::sizeOn(int broker) const {
    const auto* found = std::ranges::find(sizes, broker, &Size::broker);
    return found == sizes.end() ? nullptr : found;
}

const Readings::OfPartition& Readings::OfTopic::at(int id) const {
    static const OfPartition kUnread;
    const auto found = std::ranges::lower_bound(partitions, id, {}, &OfPartition::id);
    return found != partitions.end() && found->id == id ? *found : kUnread;
}

Readings::OfPartition& Readings::OfTopic::findOrAdd(int id) {
    const auto found = std::ranges::lower_bound(partitions, id, {}, &OfPartition::id);
    return found != partitions.end() && found->id == id ? *found : *partitions.insert(found, {.id = id});
}

void Readings::setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs) {
    for (const auto& answer : answers) {
        if (answer.error || answer.offset < 0)
            continue;
        auto& reading = m_topics[answer.partition.topic].findOrAdd(answer.partition.partition).offsets;
        if (!reading)
            reading = Offsets{};
        if (at == client::OffsetAt::Earliest) {
            reading->begin = answer.offset;
            continue;
        }
        reading->end = answer.offset;
        reading->takenNs = monotonicNs;
        reading->wantedNs.reset();
    }
}

void Readings::noteWanted(const TopicPartition& partition, qint64 monotonicNs) {
    auto& reading = m_topics[partition.topic].findOrAdd(partition.partition).offsets;
    if (reading && !reading->wantedNs)
        reading->wantedNs = monotonicNs;
}

qint64 Readings::dueNs(const Offsets& reading) const {
    const qint64 latestNs = reading.takenNs + m_restNs;
    return std::min(latestNs, reading.wantedNs.value_or(latestNs));
}

qint64 Readings::freshUntilNs(int leader, const OfPartition& partition) const {
    qint64 untilNs = std::numeric_limits<qint64>::max();
    if (partition.offsets)
        untilNs = dueNs(*partition.offsets) + m_offsetsFreshNs;
    if (const auto* known = partition.sizeOn(leader))
        untilNs = std::min(untilNs, known->takenNs + m_bytesFreshNs);
    return untilNs;
}

void Readings::setLogDirs(int broker, const wire::LogDirs& dirs, qint64 monotonicNs) {
    for (auto& topic : m_topics)
        for (auto& partition : topic.partitions)
            partition.sizes.removeIf([broker](const Size& size) { return size.broker == broker; });
    qint64 total = 0;
    for (const auto& replica : dirs.replicas) {
        auto& partition = m_topics[replica.topic].findOrAdd(replica.partition);
        // A replica that is moving between two directories is reported twice.
        if (partition.sizeOn(broker) != nullptr) {
            total -= partition.sizes.last().bytes;
            partition.sizes.removeLast();
        }
        partition.sizes.append({broker, replica.bytes, monotonicNs});
        total += replica.bytes;
    }
    m_bytesByBroker.insert(broker, total);
}

bool Readings::hasFreshEnd(const OfPartition& partition, qint64 monotonicNs) const {
    return partition.offsets && monotonicNs - dueNs(*partition.offsets) <= m_offsetsFreshNs;
}

bool Readings::hasFreshSize(int broker, const OfPartition& partition, qint64 monotonicNs) const {
    const auto* known = partition.sizeOn(broker);
    return known != nullptr && monotonicNs - known->takenNs <= m_bytesFreshNs;
}

void Readings::keepOnly(const QSet<QString>& topics) {
    for (const auto& name : m_topics.keys()) {
        if (topics.contains(name))
            continue;
        const OfTopic gone = m_topics.take(name);
        for (const auto& partition : gone.partitions)
            for (const auto& size : partition.sizes)
                m_bytesByBroker[size.broker] -= size.bytes;
    }
}

void Readings::forgetOffsets(const QString& topic) {
    for (auto& partition : m_topics[topic].partitions)
        partition.offsets.reset();
}

const Readings::OfTopic& Readings::of(const QString& topic) const {
    static const OfTopic kUnread;
    const auto found = m_topics.constFind(topic);
    return found == m_topics.cend() ? kUnread : *found;
}

const Readings::Offsets* Readings::offsets(const TopicPartition& partition) const {
    const auto& reading = of(partition.topic).at(partition.partition).offsets;
    return reading ? &*reading : nullptr;
}

std::optional<qint64> Readings::bytesOn(int broker) const {
    const auto found = m_bytesByBroker.constFind(broker);
    return found == m_bytesByBroker.cend() ? std::nullopt : std::optional(*found);
}

} // namespace models::session
