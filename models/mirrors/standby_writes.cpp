#include "models/mirrors/standby_writes.h"

#include "models/changes/cluster_reads.h"
#include "models/mirrors/topic_reader.h"
#include "models/wire/topic_scan.h"

namespace models::mirrors {

using namespace Qt::StringLiterals;

namespace {

Result<QString> topicSetting(operations::Context& context, const QString& topic, const QString& name) {
    for (const auto& entry : TRY(changes::settingsOf(context, {client::ResourceKind::Topic, topic})))
        if (entry.name == name)
            return entry.value.value_or(QString());
    return QString();
}

/// There is no such time if the whole topic can be compared.
Result<std::optional<qint64>> comparisonStart(TopicReader& reader, const QString& topic, qint64 failoverMs) {
    constexpr qint64 kEarlierOffsetsMax = 1'000'000, kFirstLeadMs = 7 * 86'400'000LL;
    const auto sumOfStarts = [&](std::optional<qint64> fromMs) -> Result<qint64> {
        qint64 sum = 0;
        for (const auto& range : TRY(reader.ranges(topic, fromMs, false)))
            sum += range.from;
        return sum;
    };
    const qint64 atFailover = TRY(sumOfStarts(failoverMs));
    std::optional<qint64> fromMs;
    for (qint64 leadMs = kFirstLeadMs; fromMs != failoverMs; leadMs /= 4) {
        if (atFailover - TRY(sumOfStarts(fromMs)) <= kEarlierOffsetsMax)
            break;
        fromMs = std::max<qint64>(0, failoverMs - leadMs);
    }
    return fromMs;
}

/// Remembers the home cluster's messages by their hashes. MirrorMaker keeps keys, values and timestamps.
class HomeMessages {
public:
    HomeMessages(bool isCompacted, bool keepsTimestamps)
        : m_isCompacted(isCompacted)
        , m_keepsTimestamps(keepsTimestamps) {}

    void add(const wire::RawRecord& record) {
        ++m_counts[hashOf(record)];
        if (m_isCompacted)
            m_newestMs.insert(hashOf(record.key), record.timestampMs);
    }

    /// Whether the home cluster has this message of the standby, or has replaced it with a newer one.
    bool covers(const wire::RawRecord& record) {
        // MirrorMaker may copy a message twice. Without timestamps, that cannot be told from a new, equal message.
        if (const auto found = m_counts.find(hashOf(record));
            found != m_counts.end() && (m_keepsTimestamps || (*found)-- > 0))
            return true;
        return m_isCompacted && m_newestMs.value(hashOf(record.key), -1) > record.timestampMs;
    }

private:
    static std::size_t hashOf(std::string_view bytes) { return std::hash<std::string_view>()(bytes); }
    [[nodiscard]] std::size_t hashOf(const wire::RawRecord& record) const {
        return qHashMulti(0, hashOf(record.key), hashOf(record.value), m_keepsTimestamps ? record.timestampMs : 0);
    }

    const bool m_isCompacted, m_keepsTimestamps;
    QHash<std::size_t, qint64> m_counts;
    QHash<std::size_t, qint64> m_newestMs; ///< By key.
};

} // namespace

Result<StandbyWrites> findStandbyWrites(operations::Context& home, operations::Context& standby, const QString& topic,
                                        qint64 failoverMs) {
    StandbyWrites writes;
    if (changes::topicIn(TRY(changes::metadataOf(standby)), topic) == nullptr)
        return writes;
    const bool isAtHome = changes::topicIn(TRY(changes::metadataOf(home)), topic) != nullptr;
    const auto atHome = [&](const QString& name) {
        return isAtHome ? topicSetting(home, topic, name) : Result<QString>();
    };
    const QString timestampType = u"message.timestamp.type"_s;
    const QStringList types{TRY(atHome(timestampType)), TRY(topicSetting(standby, topic, timestampType))};
    HomeMessages originals(TRY(atHome(u"cleanup.policy"_s)).contains(u"compact"), !types.contains(u"LogAppendTime"));

    auto& fromMs = writes.comparedFromMs;
    if (isAtHome) {
        auto* reader = TRY(home.backend<TopicReader>());
        fromMs = TRY(comparisonStart(*reader, topic, failoverMs));
        QHash<int, qint64> firstMs;
        // By default, MirrorMaker also copies aborted messages.
        const auto ranges = TRY(reader->ranges(topic, fromMs, false));
        TRY(reader->read(topic, ranges, false, [&](int partition, const wire::RawRecord& record) {
            originals.add(record);
            if (!firstMs.contains(partition))
                firstMs.insert(partition, record.timestampMs);
        }));
        // The copies of messages that have expired at home must not pass for new ones.
        const auto whole = TRY(reader->ranges(topic, std::nullopt, false));
        for (qsizetype i = 0; i < std::min(whole.size(), ranges.size()); ++i)
            if (whole[i].from > 0 && ranges[i].from <= whole[i].from)
                fromMs = std::clamp<qint64>(firstMs.value(whole[i].partition, failoverMs - 1) + 1, fromMs.value_or(0),
                                            failoverMs);
    }

    auto* reader = TRY(standby.backend<TopicReader>());
    QList<qint64> copiesMs;
    const auto compare = [&](int, const wire::RawRecord& record) {
        if (fromMs && record.timestampMs < *fromMs)
            return;
        if (originals.covers(record))
            return copiesMs.append(record.timestampMs);
        writes.oldestMs = writes.count++ == 0 ? record.timestampMs : std::min(writes.oldestMs, record.timestampMs);
    };
    TRY(reader->read(topic, TRY(reader->ranges(topic, fromMs, true)), true, compare));
    if (writes.count > 0)
        writes.copiesSince = std::ranges::count_if(copiesMs, [&](qint64 ms) { return ms >= writes.oldestMs; });
    return writes;
}

} // namespace models::mirrors
