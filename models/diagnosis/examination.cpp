#include "models/diagnosis/examination.h"

#include "models/client/partition_names.h"

#include <QMap>

namespace models::diagnosis {

Examination::Examination(const History& seen, QString topic)
    : history(seen)
    , m_topic(std::move(topic)) {
    for (const auto& partition : history.partitions)
        m_all.append(&partition);
    for (const auto& each : history.members) {
        m_members.insert(each.id, &each);
        ++m_clientCounts[each.clientId];
    }
}

Partitions Examination::unexplained() const {
    Partitions open = m_all;
    open.removeIf([this](const auto* each) { return m_verdicts.contains(each); });
    return open;
}

QList<Reader> Examination::readers() const {
    QMap<QString, Partitions> byMember;
    for (const auto* each : unexplained())
        if (each->lag >= 0)
            byMember[each->memberId].append(each);
    QList<Reader> found;
    for (const auto& [id, partitions] : byMember.asKeyValueRange()) {
        Reader& reader = found.emplaceBack(measureReader(history, member(id), partitions));
        reader.name = reader.member != nullptr ? nameOf(*reader.member) : history.group;
    }
    return found;
}

Partitions Examination::reported(Partitions partitions) const {
    if (!m_topic.isEmpty())
        partitions.removeIf([this](const auto* each) { return each->partition.topic != m_topic; });
    std::ranges::stable_sort(partitions, std::greater(), &PartitionHistory::lag);
    return partitions;
}

Partitions Examination::waiting(Partitions partitions) const {
    partitions.removeIf([this](const auto* each) { return !isWaiting(history, *each); });
    return partitions;
}

qint64 Examination::seenSince(qint64 sinceMs) const {
    constexpr qint64 kPollMs = 3000;
    const bool isFirstSight =
        std::abs(sinceMs - history.fromMs) < kPollMs || std::abs(sinceMs - history.resumedMs) < kPollMs;
    return isFirstSight ? 0 : sinceMs;
}

Partitions Examination::explain(const Partitions& partitions, Cause cause, const QString& verdict, qint64 sinceMs) {
    for (const auto* each : partitions)
        if (!m_verdicts.contains(each))
            m_verdicts.insert(each, {each->partition, cause, verdict, seenSince(sinceMs)});
    return reported(partitions);
}

void Examination::add(Finding finding, const Partitions& partitions) {
    for (const auto* each : partitions)
        finding.partitions.append(each->partition);
    finding.sinceMs = seenSince(finding.sinceMs);
    findings.append(std::move(finding));
}

PartitionVerdict Examination::verdictOf(const PartitionHistory* partition) const {
    return m_verdicts.value(partition, {partition->partition});
}

const Member* Examination::member(const QString& id) const {
    return m_members.value(id);
}

QString Examination::nameOf(const Member& member) const {
    if (!member.instanceId.isEmpty())
        return member.instanceId;
    if (member.clientId.isEmpty())
        return member.id;
    // The IDs of members with the same client ID differ at their end.
    return m_clientCounts.value(member.clientId) > 1
               ? QStringLiteral("%1 (%2)").arg(member.clientId, member.id.right(6))
               : member.clientId;
}

QString Examination::namesOf(const Partitions& partitions) {
    QList<client::TopicPartition> named;
    for (const auto* each : partitions)
        named.append(each->partition);
    return client::partitionsText(named);
}

double Examination::shareOf(const Partitions& partitions) const {
    qint64 total = 0;
    for (const auto* each : m_all)
        if (m_topic.isEmpty() || each->partition.topic == m_topic)
            total += std::max<qint64>(0, each->lag);
    return total > 0 ? static_cast<double>(lagOf(partitions)) / static_cast<double>(total) : 0;
}

} // namespace models::diagnosis
