// The stored form of a topic's log: a version, the size, and a zlib stream, whose checksum reveals damage.
#include "models/past/topic_log_private.h"

#include <QDataStream>
#include <QtEndian>

namespace models::past {
namespace {

constexpr char kTopicLogVersion = 3;
/// It lacks the looks, and the first timestamp of each finding.
constexpr char kEarlierVersion = 2;
constexpr qsizetype kLookupsStoredMax = 2000;

void writePartitionLog(QDataStream& out, const PartitionFacts& facts, const PartitionLog& log) {
    out << facts.begin << facts.end << facts.localBegin << facts.localFromMs;
    out << log.firstMessageMs << log.lastMessageMs << log.datedBegin << log.datedEnd << log.provisionalMs;
    out << static_cast<qint32>(log.lookups.size());
    qint64 lastMs = 0, lastOffset = 0; // Differences compress well.
    for (const auto& [timeMs, lookup] : log.lookups.asKeyValueRange())
        out << timeMs - std::exchange(lastMs, timeMs) << lookup.offset - std::exchange(lastOffset, lookup.offset)
            << (lookup.timestampMs < 0 ? qint64{-1} : lookup.timestampMs - timeMs);
    out << static_cast<qint32>(log.findings.size());
    for (const auto& [offset, finding] : log.findings.asKeyValueRange())
        out << offset << finding.isDue << finding.hasOffset << finding.oldestMs << finding.disorderMs
            << finding.firstMs;
    auto misleadingFromMs = log.misleadingFromMs;
    misleadingFromMs.removeIf([](const auto& it) { return it.value() == 0; });
    out << misleadingFromMs;
    out << static_cast<qint32>(log.looks.size());
    for (const Look& look : log.looks)
        out << look.timeMs << look.begin << look.end;
}

/// Adds a stored difference. Returns false if it is negative or too large.
bool advanceBy(qint64& value, qint64 difference) {
    if (difference < 0 || difference > std::numeric_limits<qint64>::max() - value)
        return false;
    value += difference;
    return true;
}

bool readPartitionLog(QDataStream& in, char version, PartitionFacts& facts, PartitionLog& log) {
    in >> facts.begin >> facts.end >> facts.localBegin >> facts.localFromMs;
    in >> log.firstMessageMs >> log.lastMessageMs >> log.datedBegin >> log.datedEnd >> log.provisionalMs;
    qint32 count = 0;
    qint64 timeMs = 0, offset = 0;
    for (in >> count; count > 0 && in.status() == QDataStream::Ok; --count) {
        qint64 laterMs = 0, messages = 0, aheadMs = 0;
        in >> laterMs >> messages >> aheadMs;
        if (!advanceBy(timeMs, laterMs) || !advanceBy(offset, messages))
            return false;
        qint64 timestampMs = timeMs;
        log.lookups.insert(timeMs, {offset, advanceBy(timestampMs, aheadMs) ? timestampMs : -1});
    }
    for (in >> count; count > 0 && in.status() == QDataStream::Ok; --count) {
        Finding finding;
        in >> offset >> finding.isDue >> finding.hasOffset >> finding.oldestMs >> finding.disorderMs;
        if (version != kEarlierVersion)
            in >> finding.firstMs;
        log.findings.insert(offset, finding);
    }
    in >> log.misleadingFromMs;
    if (version != kEarlierVersion) {
        for (in >> count; count > 0 && in.status() == QDataStream::Ok; --count) {
            Look& look = log.looks.emplaceBack();
            in >> look.timeMs >> look.begin >> look.end;
        }
    }
    log.mayBeRewound = true;
    return in.status() == QDataStream::Ok;
}

/// Keeps the first lookup between two round times, which is the one at the round time if there is one. Each
/// lookup counts as `ageFactor` times as old as it is.
void keepOnePerTierStep(PartitionLog& log, qint64 nowMs, qint64 ageFactor) {
    std::optional<qint64> lastCellMs;
    for (auto each = log.lookups.begin(); each != log.lookups.end();) {
        qint64 stepMs = 5000;
        for (const auto& tier : series::kTiers)
            stepMs = nowMs - each.key() >= tier.ageMs / ageFactor ? tier.stepMs : stepMs;
        const qint64 cellMs = series::roundedDown(each.key(), stepMs);
        const bool isKept = std::exchange(lastCellMs, cellMs) != cellMs || each->timestampMs < 0;
        each = isKept ? std::next(each) : log.lookups.erase(each);
    }
}

QByteArray bytesWithLookups(const TopicLog& log, qsizetype lookupsMax) {
    QByteArray plain;
    QDataStream out(&plain, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_0);
    const TopicFacts& facts = log.facts;
    out << log.topic << facts.id << facts.readMs << facts.isCompacted.has_value() << facts.isCompacted.value_or(false)
        << facts.hasAppendTimes << facts.retentionMs << log.isTransactional << log.hasGaps << log.recreatedBeforeMs;
    out << static_cast<qint32>(log.partitions.size());
    for (qsizetype number = 0; number < log.partitions.size(); ++number) {
        PartitionLog partition = log.partitions[number];
        thinLookups(partition, facts.readMs, lookupsMax);
        writePartitionLog(out, facts.partitions.value(number), partition);
    }
    return kTopicLogVersion + qCompress(plain, 1);
}

} // namespace

void thinLookups(PartitionLog& log, qint64 nowMs, qsizetype lookupsMax) {
    if (log.lookups.size() > lookupsMax) {
        const qsizetype wanted = lookupsMax * 9 / 10;
        for (qint64 ageFactor = 1; ageFactor <= 64 && log.lookups.size() > wanted; ageFactor *= 4)
            keepOnePerTierStep(log, nowMs, ageFactor);
        while (log.lookups.size() > wanted)
            log.lookups.erase(log.lookups.begin());
    }
    while (log.findings.size() > lookupsMax)
        log.findings.erase(log.findings.begin());
}

QByteArray toBytes(const TopicLog& log, qsizetype bytesMax) {
    QByteArray bytes = bytesWithLookups(log, kLookupsStoredMax);
    for (qsizetype lookupsMax = kLookupsStoredMax / 2; bytes.size() > bytesMax && lookupsMax > 1; lookupsMax /= 2)
        bytes = bytesWithLookups(log, lookupsMax);
    return bytes;
}

TopicLog topicLogFromBytes(const QByteArray& bytes) {
    constexpr qint64 kZlibRatioMax = 1032;
    if (bytes.size() < 5 || (bytes[0] != kTopicLogVersion && bytes[0] != kEarlierVersion) ||
        qFromBigEndian<quint32>(bytes.constData() + 1) > bytes.size() * kZlibRatioMax)
        return {};
    const QByteArray plain = qUncompress(bytes.sliced(1));
    QDataStream in(plain);
    in.setVersion(QDataStream::Qt_6_0);
    TopicLog log;
    TopicFacts& facts = log.facts;
    bool hasSettings = false, isCompacted = false;
    in >> log.topic >> facts.id >> facts.readMs >> hasSettings >> isCompacted >> facts.hasAppendTimes >>
        facts.retentionMs >> log.isTransactional >> log.hasGaps >> log.recreatedBeforeMs;
    if (hasSettings)
        facts.isCompacted = isCompacted;
    qint32 count = 0;
    for (in >> count; count > 0; --count)
        if (!readPartitionLog(in, bytes[0], facts.partitions.emplaceBack(), log.partitions.emplaceBack()))
            return {};
    return in.status() == QDataStream::Ok && in.atEnd() ? log : TopicLog();
}

} // namespace models::past
