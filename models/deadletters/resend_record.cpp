#include "models/deadletters/resend_record.h"

#include <algorithm>

namespace models::deadletters {
namespace {

std::pair<int, qint64> startOfEarlier(const EarlierResend& earlier) {
    return {earlier.range.partition, earlier.range.first};
}

} // namespace

ResendRecord::ResendRecord(QString topicId, QString ownName, const QList<ResendEntry>& entries,
                           const QList<EarlierResend>& earlier)
    : m_topicId(std::move(topicId))
    , m_ownName(std::move(ownName)) {
    for (const auto& entry : entries) {
        for (qsizetype i = 0; i < entry.letters.size(); ++i) {
            const Row row{m_entries.size(), i};
            const auto& letter = entry.letters[i];
            if (!isOfEarlierTopic(entry))
                m_byLetter.insert({entry.partition, letter.offset}, row);
            if (letter.original)
                m_byOriginal.insert(*letter.original, row);
            if (letter.arrivedAt >= 0)
                m_byArrival.insert({entry.target, letter.arrivedAt}, row);
        }
        m_entries.append(entry);
    }
    for (const auto& each : earlier)
        m_earlierByRun[each.run].append(each);
    for (auto& ofRun : m_earlierByRun)
        std::ranges::sort(ofRun, {}, startOfEarlier);
}

void ResendRecord::learn(const LetterIdentity& letter) {
    if (const auto resend = letter.original ? earlierResendOf(letter) : std::nullopt)
        m_earlierByOriginal.insert(*letter.original, *resend);
}

QList<Resend> ResendRecord::resendsOf(const LetterIdentity& letter) const {
    QList<Row> rows = rowsOf({letter.partition, letter.offset}, letter.timestampMs, letter.original);
    const auto cause = causeRow(letter);
    if (cause) {
        // Sending the old letter once more deals with the new one, too.
        const Resend old = resendAt(*cause);
        rows += rowsOf({old.letterPartition, old.letterOffset}, old.letterMs, old.original);
        const auto isAfterFailure = [&](const Row& row) {
            return !precedes(row, letter) || (row != *cause && resendAt(row).original == letter.original);
        };
        rows.removeIf(std::not_fn(isAfterFailure));
    }
    std::ranges::sort(rows);
    rows.erase(std::ranges::unique(rows).begin(), rows.end());
    QList<Resend> resends;
    if (const auto earlier = earlierResendOf(letter))
        resends.append(*earlier);
    else if (!cause && letter.original && m_earlierByOriginal.contains(*letter.original))
        resends.append(m_earlierByOriginal.value(*letter.original));
    for (const auto& row : std::as_const(rows))
        resends.append(resendAt(row));
    std::ranges::stable_sort(resends, {}, &Resend::sentMs);
    return resends;
}

std::optional<Resend> ResendRecord::causeOf(const LetterIdentity& letter) const {
    const auto row = causeRow(letter);
    return row ? std::optional(resendAt(*row)) : std::nullopt;
}

QList<sending::Range> ResendRecord::sentRanges() const {
    QList<sending::Range> ranges = earlierRanges();
    for (const auto& entry : m_entries)
        if (!isOfEarlierTopic(entry))
            for (const auto& letter : entry.letters)
                ranges.append({entry.partition, letter.offset, letter.offset + 1});
    return ranges;
}

QList<sending::Range> ResendRecord::earlierRanges() const {
    QList<sending::Range> ranges;
    for (const auto& ofRun : m_earlierByRun)
        for (const auto& each : ofRun)
            ranges.append(each.range);
    return ranges;
}

QByteArrayList ResendRecord::expiredKeys(const QList<qint64>& firsts) const {
    QByteArrayList keys;
    // Repeats of a letter may follow it, so an entry stays until all that its partition held at the time has expired.
    for (const auto& entry : m_entries)
        if (!isOfEarlierTopic(entry) && firsts.value(entry.partition) >= std::max(entry.ends.value(entry.partition),
                                                                                  entry.letters.last().offset + 1))
            keys.append(entry.key());
    return keys;
}

bool ResendRecord::isOfEarlierTopic(const ResendEntry& entry) const {
    return !m_topicId.isEmpty() && !entry.topicId.isEmpty() && entry.topicId != m_topicId;
}

/// Whether a letter with this timestamp is the one that was sent, or was written before that resend.
bool ResendRecord::existedAt(const Row& row, qint64 letterMs) const {
    const auto& entry = m_entries[row.first];
    return letterMs == entry.letters[row.second].timestampMs || letterMs < entry.sentMs;
}

Resend ResendRecord::resendAt(const Row& row) const {
    const auto& entry = m_entries[row.first];
    const auto& letter = entry.letters[row.second];
    return {.letterPartition = entry.partition,
            .letterOffset = isOfEarlierTopic(entry) ? client::kUnknown : letter.offset,
            .run = entry.run,
            .sender = entry.sender,
            .isOwn = entry.sender == m_ownName,
            .sentMs = entry.sentMs,
            .isRepaired = entry.isRepaired,
            .place = entry.target,
            .offset = letter.arrivedAt,
            .placeId = entry.targetId,
            .letterMs = letter.timestampMs,
            .original = letter.original};
}

QList<ResendRecord::Row> ResendRecord::rowsOf(const Offset& offset, qint64 timestampMs,
                                              const OriginalId& original) const {
    QList<Row> rows = m_byLetter.values(offset);
    // Without topic IDs, only the timestamp tells a letter from an earlier one at its offset.
    rows.removeIf([&](const Row& row) { return m_entries[row.first].letters[row.second].timestampMs != timestampMs; });
    if (original)
        for (const Row& row : m_byOriginal.values(*original))
            if (!isOfEarlierTopic(m_entries[row.first]) || existedAt(row, timestampMs))
                rows.append(row);
    return rows;
}

std::optional<ResendRecord::Row> ResendRecord::causeRow(const LetterIdentity& letter) const {
    std::optional<Row> cause;
    for (const Row& row : m_byArrival.values({letter.from, letter.fromOffset}))
        if (precedes(row, letter) && (!cause || m_entries[row.first].sentMs > m_entries[cause->first].sentMs))
            cause = row;
    return cause;
}

/// Whether the letter was written after that resend had begun.
bool ResendRecord::precedes(const Row& row, const LetterIdentity& letter) const {
    const auto& entry = m_entries[row.first];
    if (!isOfEarlierTopic(entry))
        return letter.offset >= entry.ends.value(letter.partition);
    // The ends of another topic order nothing, so only the letters that the resend has dealt with count as older.
    return entry.letters[row.second].original != letter.original || !existedAt(row, letter.timestampMs);
}

std::optional<Resend> ResendRecord::earlierResendOf(const LetterIdentity& letter) const {
    std::optional<Resend> newest;
    for (const auto& ofRun : m_earlierByRun) {
        const auto after = std::ranges::upper_bound(ofRun, Offset(letter.partition, letter.offset), {}, startOfEarlier);
        if (after == ofRun.begin())
            continue;
        const EarlierResend& each = *std::prev(after);
        const bool covers = each.range.partition == letter.partition && letter.offset < each.range.until &&
                            letter.timestampMs <= each.newestMs;
        if (covers && (!newest || each.sentMs > newest->sentMs))
            newest = Resend{.letterPartition = letter.partition,
                            .letterOffset = letter.offset,
                            .run = each.run,
                            .sender = m_ownName,
                            .isOwn = true,
                            .sentMs = each.sentMs,
                            .letterMs = letter.timestampMs,
                            .original = letter.original};
    }
    return newest;
}

} // namespace models::deadletters
