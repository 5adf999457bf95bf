#include "models/session/backlog.h"

#include "models/session/lag_text.h"

#include <algorithm>

namespace models::session {
namespace {

constexpr int kSampleBytes = 32 << 10;
constexpr int kPortionBytes = 1 << 20;
constexpr double kCountedBytesMax = 4 << 20;
/// This is longer than the default interval of automatic commits, so a working consumer is not counted between them.
constexpr qint64 kStillMs = 6000;
constexpr qint64 kFetchPauseMs = 5000;
/// Brokers log every denied request, and a batch that cannot be read stays unreadable.
constexpr qint64 kFutilePauseMs = 5 * 60'000;
constexpr qint64 kTimestampFreshMs = 30'000;
/// Compaction can shrink a backlog that nobody reads, so it is counted again, at no more than this rate.
constexpr qint64 kRecountMinMs = 60'000;
constexpr qint64 kRecountBytesPerMs = 1;
/// The pause doubles up to this limit while the group stands still, because clusters collect abandoned groups.
constexpr qint64 kRecountBackoffMaxMs = 30 * 60'000;

} // namespace

QString partitionName(const client::TopicPartition& partition) {
    return partition.topic + u'-' + QString::number(partition.partition);
}

void Backlog::moveTo(qint64 position, qint64 nowMs) {
    if (position != m_position)
        m_movedMs = nowMs;
    m_position = position;
}

bool Backlog::isWorthContinuing(qint64 end) const {
    if (m_counted.to >= end)
        return false;
    const double bytesPerOffset =
        static_cast<double>(m_counted.bytes) / static_cast<double>(std::max<qint64>(1, m_counted.to - m_counted.from));
    return bytesPerOffset * static_cast<double>(end - m_counted.from) <= kCountedBytesMax;
}

std::optional<wire::BacklogQuery> Backlog::nextQuery(const client::TopicPartition& partition, qint64 end,
                                                     bool needsTimestamp, qint64 nowMs) const {
    if (m_position < 0 || m_position >= end)
        return std::nullopt;
    const bool futile = m_error && (m_error->code == ErrorCode::NotAuthorized || m_error->code == ErrorCode::Corrupt);
    const bool paused =
        m_askedFrom >= 0 && !m_needsLargerSample && nowMs - m_askedMs < (futile ? kFutilePauseMs : kFetchPauseMs);
    const int sampleBytes = m_hasLargeBatches ? kPortionBytes : kSampleBytes;
    const auto query = [&](qint64 from, int bytesMax) { return wire::BacklogQuery{partition, from, end, bytesMax}; };

    if (!isCurrent() || m_counted.to > end) {
        const bool still = nowMs - m_movedMs >= kStillMs;
        const bool wantsTimestamp = needsTimestamp && nowMs - m_countedMs >= kTimestampFreshMs / 3;
        if (paused || (m_sampled && !still && !wantsTimestamp))
            return std::nullopt;
        return query(m_position, sampleBytes);
    }
    if (paused && !m_madeProgress)
        return std::nullopt;
    const qint64 backoffMs = std::clamp(m_countedMs - m_movedMs, kRecountMinMs, kRecountBackoffMaxMs);
    if (nowMs - m_countedMs >= std::max(backoffMs, m_counted.bytes / kRecountBytesPerMs))
        return query(m_position, m_counted.to == end ? kPortionBytes : sampleBytes);
    // Until a message turns up, the backlog may consist of nothing but aborted transactions.
    if (m_counted.to < end && (m_counted.messages == 0 || isWorthContinuing(end)) &&
        static_cast<double>(m_counted.bytes) <= kCountedBytesMax)
        return query(m_counted.to, kPortionBytes);
    return std::nullopt;
}

void Backlog::markAsked(qint64 from, qint64 nowMs) {
    m_askedFrom = from;
    m_askedMs = nowMs;
    m_madeProgress = false;
    m_needsLargerSample = false;
}

void Backlog::apply(const wire::BacklogPart& part, qint64 nowMs) {
    const bool continues = isCurrent() && part.from == m_counted.to && part.from != m_position;
    const bool lateSample = part.from == m_askedFrom && !isCurrent();
    if (!continues && !lateSample && part.from != m_position)
        return;
    m_error = part.error;
    if (part.error)
        return;
    m_hasGaps = m_hasGaps || part.transactional || part.messages != part.to - part.from;
    m_madeProgress = part.to > part.from;
    if (!m_madeProgress) {
        m_needsLargerSample = !m_hasLargeBatches && !part.transactional;
        m_hasLargeBatches = m_hasLargeBatches || !part.transactional;
        return;
    }
    m_sampled = true;
    if (!continues) {
        m_counted = part;
        m_countedMs = nowMs;
        return;
    }
    if (m_counted.messages == 0)
        m_counted.firstTimestampMs = part.firstTimestampMs;
    m_counted.to = part.to;
    m_counted.messages += part.messages;
    m_counted.bytes += part.bytes;
}

Figure Backlog::messages(const client::TopicPartition& partition, qint64 end) const {
    if (m_position >= end)
        return {0, {}};
    const bool counted = isCurrent() && m_counted.to <= end;
    const qint64 value = counted ? m_counted.messages + end - m_counted.to : end - m_position;
    if ((counted && m_counted.to == end) || isGapless())
        return {value, {}};
    if (m_hasGaps)
        return {value, Certainty::atMost(LagText::tr("%1 has offsets that are not messages, left by transactions or "
                                                     "compaction")
                                             .arg(partitionName(partition)))};
    if (m_error && m_error->code == ErrorCode::NotAuthorized)
        return {
            value,
            Certainty::atMost(
                LagText::tr("this login is not allowed to read %1, so its offsets are counted instead of its messages")
                    .arg(partition.topic))};
    return {value,
            Certainty::atMost(
                LagText::tr("the offsets of %1 were counted, but not its messages").arg(partitionName(partition)))};
}

qint64 Backlog::firstTimestampMs(bool allowRecent, qint64 nowMs) const {
    const bool recent = m_sampled && m_counted.from < m_position && nowMs - m_countedMs < kTimestampFreshMs;
    return isCurrent() || (allowRecent && recent) ? m_counted.firstTimestampMs : -1;
}

bool Backlog::isBeingCounted(qint64 end) const {
    if (m_position < 0 || m_position >= end || m_error)
        return false;
    if (!m_sampled)
        return !m_hasGaps;
    return isCurrent() && m_madeProgress && isWorthContinuing(end);
}

} // namespace models::session
