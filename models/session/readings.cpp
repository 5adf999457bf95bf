#include "models/session/readings.h"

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
    }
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
    return it == m_offsets.cend() || monotonicNs - it->takenNs > m_offsetsFreshNs ? metrics::kGap : it->rate;
}

double Readings::byteRateOf(int broker, const TopicPartition& partition, qint64 monotonicNs) const {
    const auto* known = size(broker, partition);
    return known == nullptr || monotonicNs - known->takenNs > m_bytesFreshNs ? metrics::kGap : known->rate;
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
