#include "models/deadletters/range_reader.h"

#include "models/sending/sampling.h"
#include "models/wire/fetch_reader.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QSet>
#include <algorithm>

namespace models::deadletters {
namespace {

struct RangeText {
    Q_DECLARE_TR_FUNCTIONS(DeadLetters)
};

constexpr std::chrono::seconds kRangeSilenceMax{15};
/// About one fetch. Across a longer gap, it is cheaper to seek.
constexpr qint64 kRangeGapMax = 3'000;

} // namespace

/// One call of read().
class RangeReader::Pass {
public:
    Pass(RangeReader& owner, const Visitor& visit)
        : m_owner(owner)
        , m_reader(*owner.m_reader)
        , m_visit(visit) {}

    Result<void> run(const QList<sending::Range>& sorted) {
        for (const auto& range : sorted)
            m_left[range.partition].append(range);
        TRY(start());
        const QString what = RangeText::tr("read %1").arg(m_owner.m_topic);
        m_lastError = {ErrorCode::TimedOut, what, RangeText::tr("the brokers did not answer in time")};
        for (QDeadlineTimer silence(kRangeSilenceMax); !m_left.isEmpty();) {
            if (m_owner.m_isCancelled && m_owner.m_isCancelled())
                return fail(ErrorCode::Cancelled, what, RangeText::tr("stopped"));
            if (silence.hasExpired())
                return std::unexpected(m_lastError);
            const auto batch = TRY(m_reader.poll(10'000, 4 << 20, std::chrono::milliseconds(100)));
            if (!batch.records.isEmpty() || batch.throttled.count() > 0)
                silence.setRemainingTime(kRangeSilenceMax + batch.throttled);
            TRY(take(batch));
        }
        return {};
    }

private:
    /// Leaves out the offsets that the partitions do not have, and assigns the rest.
    Result<void> start() {
        TRY(m_owner.learnExtents(m_left.keys()));
        QList<client::RecordReader::Start> starts;
        for (const int partition : m_left.keys()) {
            const auto extent = m_owner.m_extents.value(partition);
            for (auto& range : m_left[partition])
                range.until = std::min(range.until, extent.second);
            m_left[partition].removeIf([](const sending::Range& range) { return range.until <= range.first; });
            if (passTo(partition, extent.first))
                starts.append({partition, m_left[partition].first().first});
        }
        return starts.isEmpty() ? Result<void>() : m_reader.assign(starts);
    }

    /// Forgets what lies before `offset`, and returns whether anything is left of the partition.
    bool passTo(int partition, qint64 offset) {
        auto& ranges = m_left[partition];
        while (!ranges.isEmpty() && ranges.first().until <= offset)
            ranges.removeFirst();
        if (!ranges.isEmpty()) {
            ranges.first().first = std::max(ranges.first().first, offset);
            return true;
        }
        m_left.remove(partition);
        m_reader.drop(partition);
        return false;
    }

    Result<void> take(const client::RecordReader::Batch& batch) {
        QMap<int, qint64> positions;
        for (const auto& record : batch.records) {
            if (!m_left.contains(record.partition) || !passTo(record.partition, record.offset))
                continue;
            if (m_left[record.partition].first().first == record.offset)
                TRY(m_visit(record));
            passTo(record.partition, record.offset + 1);
            positions[record.partition] = record.offset + 1;
        }
        for (const auto& [partition, end] : batch.endOffset.asKeyValueRange())
            if (m_left.contains(partition))
                passTo(partition, end);
        for (const auto& [partition, position] : positions.asKeyValueRange())
            if (m_left.contains(partition) && m_left[partition].first().first > position + kRangeGapMax)
                TRY(m_reader.restart({partition, m_left[partition].first().first}));
        return takeFailures(batch.failed);
    }

    Result<void> takeFailures(const QHash<int, Error>& failed) {
        for (const auto& [partition, error] : failed.asKeyValueRange()) {
            if (partition >= 0 && !m_left.contains(partition))
                continue;
            m_lastError = error;
            if (client::RecordReader::isGone(error)) // Retention has deleted messages meanwhile.
                return start();
            if (!sending::isTemporary(error))
                return std::unexpected(error);
        }
        return {};
    }

    RangeReader& m_owner;
    client::RecordReader& m_reader;
    const Visitor& m_visit;
    QMap<int, QList<sending::Range>> m_left; ///< By partition, and sorted by their first offsets.
    Error m_lastError;
};

Result<RangeReader> RangeReader::open(const client::ClientConfig& config, const QString& topic, Isolation isolation,
                                      IsCancelled isCancelled) {
    RangeReader reader;
    reader.m_topic = topic;
    reader.m_isolation = isolation;
    reader.m_isCancelled = std::move(isCancelled);
    reader.m_reader =
        TRY(wire::openReader(config, topic, isolation == Isolation::Committed, true, client::RecordReader::Wait::Long));
    reader.m_partitionCount = static_cast<int>(TRY(reader.m_reader->topicState(kRangeSilenceMax)).partitions.size());
    return reader;
}

Result<void> RangeReader::read(QList<sending::Range> ranges, const Visitor& visit) {
    ranges.removeIf([this](const sending::Range& range) { return range.partition >= m_partitionCount; });
    std::sort(ranges.begin(), ranges.end());
    return Pass(*this, visit).run(ranges);
}

bool RangeReader::isWithinLog(int partition, qint64 offset) const {
    const auto extent = m_extents.value(partition);
    return offset >= extent.first && offset < extent.second;
}

Result<void> RangeReader::learnExtents(const QList<int>& partitions) {
    const auto answers = wire::partitionEnds(*m_reader, m_topic, partitions, m_isolation == Isolation::Committed);
    const auto offsetOf = [](const Result<QList<client::OffsetResult>>& all, int partition) {
        for (const auto& answer : all.value_or(QList<client::OffsetResult>()))
            if (answer.partition.partition == partition && !answer.error)
                return answer.offset;
        return qint64{-1};
    };
    for (const int partition : partitions) {
        std::pair extent(offsetOf(answers.firsts, partition), offsetOf(answers.ends, partition));
        if (extent.first < 0 || extent.second < 0) // Asked alone, it waits for a leader or says what is wrong.
            extent = TRY(m_reader->extent(partition, kRangeSilenceMax));
        m_extents.insert(partition, extent);
    }
    return {};
}

} // namespace models::deadletters
