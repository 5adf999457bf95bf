#include "models/session/readings.h"

#include <algorithm>
#include <limits>

namespace models::session {

using client::TopicPartition;

void Readings::setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs,
                          const timeline::Moment& moment) {
    for (const auto& answer : answers) {
        if (answer.error || answer.offset < 0)
            continue;
        auto& reading = m_offsets[answer.partition];
        if (at == client::OffsetAt::Earliest) {
            reading.begin = answer.offset;
            continue;
        }
        if (moment.isClearlyAfter(reading.metered) || reading.metered == timeline::Moment()) {
            reading.rate =
                reading.meter.update(static_cast<double>(answer.offset), monotonicNs - moment.slackMs * 1'000'000);
            reading.metered = moment;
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
        auto& size = sizes[partition];
        size.rate = size.meter.update(static_cast<double>(replica.bytes), monotonicNs);
        size.bytes = replica.bytes;
        size.takenNs = monotonicNs;
        seen.insert(partition);
    }
    sizes.removeIf([&seen](const auto& it) { return !seen.contains(it.key()); });
}

void Readings::restartRates() {
    for (auto& reading : m_offsets) {
        reading.meter.reset();
        reading.metered = {};
    }
    for (auto& sizes : m_sizes)
        for (auto& size : sizes)
            size.meter.reset();
}

double Readings::rateOf(const TopicPartition& partition, bool offline, qint64 monotonicNs) const {
    if (offline)
        return 0; // nobody can write to it: that is known
    const auto it = m_offsets.constFind(partition);
    return it == m_offsets.cend() || monotonicNs - dueNs(*it) > m_offsetsFreshNs ? series::kGap : it->rate;
}

double Readings::byteRateOf(int broker, const TopicPartition& partition, qint64 monotonicNs) const {
    const auto* known = size(broker, partition);
    return known == nullptr || monotonicNs - known->takenNs > m_bytesFreshNs ? series::kGap : known->rate;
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
