#include "ui/groups/evidence_choice.h"

namespace ui::groups {

namespace {

/// Twice the default interval of automatic commits.
constexpr qint64 kWaitBeforeReadingMs = 10'000;
constexpr qsizetype kPassedMessagesMax = 8;

} // namespace

EvidenceRequest EvidenceChoice::requestFor(const models::session::GroupPartition& partition,
                                           const models::diagnosis::Diagnosis& diagnosis) const {
    using models::diagnosis::Cause;
    const auto* verdict = diagnosis.verdictOf(partition.partition);
    const Cause cause = verdict != nullptr ? verdict->cause : Cause::Unknown;
    if (cause == Cause::HotPartition)
        return {EvidenceRequest::Kind::Keys, partition.partition};
    const auto wait = m_waits.constFind(partition.partition);
    if (wait == m_waits.cend() || cause == Cause::OpenTransaction)
        return {};
    const EvidenceRequest message{EvidenceRequest::Kind::Message, partition.partition, wait->offset};
    // A message that crashes its consumer shows as rebalances, or as a group without members. One that is shown stays,
    // because the cause changes when the user stops the group to skip it.
    const bool hasWaited =
        partition.lagCertainty.isUpperBound() && diagnosis.takenMs - wait->sinceMs >= kWaitBeforeReadingMs;
    const bool isShown = message == m_last || cause == Cause::Stuck || cause == Cause::NoMembers ||
                         (hasWaited && (cause == Cause::Unknown || cause == Cause::Rebalancing));
    return isShown ? message : EvidenceRequest();
}

EvidenceRequest EvidenceChoice::choose(const models::session::Group& group,
                                       const models::diagnosis::Diagnosis& diagnosis,
                                       const std::optional<models::client::TopicPartition>& selected) {
    const auto before = std::exchange(m_waits, {});
    // A share group's start offset trails its acknowledgements, so it does not point to a message that the group waits
    // at.
    const bool isShare = group.type.compare(u"share", Qt::CaseInsensitive) == 0;
    for (const auto& each : group.partitions)
        if (!isShare && each.lag > 0 && each.position() >= 0) {
            const Wait known = before.value(each.partition);
            m_waits.insert(each.partition,
                           known.offset == each.position() ? known : Wait{each.position(), diagnosis.takenMs});
        }
    m_passed.removeIf([this](const auto& passed) { return m_waits.value(passed.partition).offset != passed.offset; });
    const auto& named = diagnosis.progress().partitions;
    EvidenceRequest best;
    std::tuple<bool, bool, bool, bool, bool, bool, qint64> bestRank;
    for (const auto& each : group.partitions) {
        const auto request = requestFor(each, diagnosis);
        if (request.kind == EvidenceRequest::Kind::None)
            continue;
        const bool isNew = !m_passed.contains(request), isLast = request == m_last;
        const bool isFirst = !named.isEmpty() && named.first() == each.partition;
        const std::tuple rank{selected == each.partition,
                              named.contains(each.partition),
                              isNew,
                              isNew && isLast,
                              isFirst,
                              isLast,
                              each.lag};
        if (best.kind == EvidenceRequest::Kind::None || rank > bestRank)
            std::tie(best, bestRank) = std::pair(request, rank);
    }
    return m_last = best;
}

bool EvidenceChoice::passOver() {
    if (m_passed.contains(m_last) || m_passed.size() >= kPassedMessagesMax)
        return false;
    m_passed.append(m_last);
    return true;
}

} // namespace ui::groups
