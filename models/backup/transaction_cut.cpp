#include "models/backup/transaction_cut.h"

namespace models::backup {

TransactionCut::TransactionCut(const Offsets& stable, const Offsets& wanted)
    : m_wanted(wanted)
    , m_leastEnds(stable)
    , m_highWatermarks(stable)
    , m_rounds(stable.size()) {}

bool TransactionCut::addRound(const Offsets& highWatermarks) {
    ++m_lastRound;
    bool hasGrown = false;
    for (qsizetype i = 0; i < highWatermarks.size(); ++i)
        if (highWatermarks[i] > m_highWatermarks[i]) {
            m_highWatermarks[i] = highWatermarks[i];
            m_rounds[i].insert(highWatermarks[i], m_lastRound);
            hasGrown = true;
        }
    return hasGrown;
}

void TransactionCut::add(const Batch& batch) {
    const auto& rounds = m_rounds.at(batch.partition);
    const auto seen = rounds.lowerBound(batch.next);
    const int round = seen == rounds.end() ? m_lastRound : seen.value();
    const std::pair key(batch.partition, batch.producerId);
    switch (batch.kind) {
    case Batch::Kind::Plain:
        if (batch.first < m_wanted.at(batch.partition))
            m_leastEnds[batch.partition] = batch.next;
        break;
    case Batch::Kind::Transactional: {
        if (!m_openParts.contains(key)) {
            m_openParts.insert(key, m_parts.size());
            m_parts.append({batch.partition, batch.producerId, batch.first});
        }
        Part& part = m_parts[m_openParts.value(key)];
        part.next = batch.next;
        part.lastMessageRound = round;
        break;
    }
    case Batch::Kind::Commit:
    case Batch::Kind::Abort:
        if (round == kGroupRound && batch.kind == Batch::Kind::Commit)
            m_endedInGroupRound.insert(batch.producerId);
        m_hasLaterMarkers = m_hasLaterMarkers || round > kGroupRound;
        if (m_openParts.contains(key)) {
            Part& part = m_parts[m_openParts.take(key)];
            part.markerRound = round;
            part.isAborted = batch.kind == Batch::Kind::Abort;
        }
        break;
    }
}

TransactionCut::Outcome TransactionCut::find(const Producers& producers) const {
    const auto hasOffsets = [&producers](qint64 id) {
        return producers.allHaveOffsets || producers.withOffsets.contains(id);
    };
    if (std::ranges::any_of(producers.committing + m_endedInGroupRound, hasOffsets))
        return {Verdict::Impossible};

    Offsets least = m_leastEnds;
    // The last round with a marker of a part that the cut holds. What lies before the stable offsets counts as -1.
    QHash<qint64, int> reached;
    const auto isNeeded = [&](const Part& part) {
        if (part.markerRound <= kGroupRound || part.first < least.at(part.partition))
            return true;
        const int marker = reached.value(part.producerId, -1);
        const bool isKnownAsLater =
            marker < kGroupRound && (hasOffsets(part.producerId) || producers.ongoing.contains(part.producerId));
        return !isKnownAsLater && part.lastMessageRound <= marker + 1; // It may belong to the same transaction.
    };

    QList<Part> left = m_parts;
    left.removeIf([](const Part& part) { return part.isAborted; });
    for (qsizetype before = -1; before != left.size();) {
        before = left.size();
        for (const Part& part : std::exchange(left, {})) {
            if (!isNeeded(part)) {
                left.append(part);
                continue;
            }
            if (part.markerRound > kGroupRound && hasOffsets(part.producerId))
                return {Verdict::Impossible};
            if (part.markerRound >= m_lastRound) // Its transaction may have messages that no round has seen.
                return {Verdict::NeedsRounds};
            least[part.partition] = std::max(least.at(part.partition), part.next);
            reached.insert(part.producerId, std::max(reached.value(part.producerId, -1), part.markerRound));
        }
    }
    Offsets ends = m_highWatermarks;
    for (const Part& part : std::as_const(left))
        ends[part.partition] = std::min(ends.at(part.partition), part.first);
    return {Verdict::Found, ends};
}

} // namespace models::backup
