#include "models/sending/sampling.h"

#include "models/sending/text.h"
#include "models/wire/fetch_reader.h"

#include <algorithm>
#include <numeric>

namespace models::sending {
namespace {

constexpr qint64 kSampledPerEnd = 1000;
constexpr qint64 kSampledNewest = 200;
constexpr int kSampledPartitionsMax = 32;
constexpr qint64 kSampledGapMax = 5'000; ///< a longer gap between two ranges is not read through
constexpr std::chrono::seconds kSamplingTimeMax{4};

struct SampleRead {
    QMap<int, qint64> positions; ///< by partition: every message before this offset was visited
    qint64 visited = 0;
    std::optional<Error> error;
};

/// Visits the first `countMax` messages of each partition's ranges.
SampleRead visitFirst(client::RecordReader& reader, const QList<Range>& ranges, qint64 countMax,
                      const RecordVisitor& visit) {
    SampleRead read;
    QMap<int, QList<Range>> left;
    QList<client::RecordReader::Start> starts;
    for (const auto& range : ranges) {
        if (!left.contains(range.partition))
            starts.append({range.partition, range.first});
        left[range.partition].append(range);
    }
    if (starts.isEmpty())
        return read;
    if (const auto assigned = reader.assign(starts); !assigned)
        return {{}, 0, assigned.error()};
    QHash<int, qint64> counts;
    const auto close = [&](int partition) {
        left.remove(partition);
        reader.drop(partition);
    };
    const auto deadline = std::chrono::steady_clock::now() + kSamplingTimeMax;
    while (!left.isEmpty() && std::chrono::steady_clock::now() < deadline) {
        const auto batch = reader.poll(1000, 4 << 20, std::chrono::milliseconds(100));
        if (!batch) {
            read.error = batch.error();
            break;
        }
        QSet<int> moved; // the rest of the batch lies before the offset at which these partitions are read now
        for (const auto& record : batch->records) {
            const int partition = record.partition;
            if (!left.contains(partition) || moved.contains(partition))
                continue;
            auto& wanted = left[partition];
            while (!wanted.isEmpty() && wanted.first().until <= record.offset)
                wanted.removeFirst();
            if (!wanted.isEmpty() && record.offset >= wanted.first().first) {
                visit(record);
                ++counts[partition];
                ++read.visited;
            }
            read.positions[partition] = record.offset + 1;
            if (wanted.isEmpty() || wanted.last().until <= record.offset + 1 || counts[partition] >= countMax)
                close(partition);
            else if (wanted.first().first > record.offset + kSampledGapMax &&
                     reader.restart({partition, wanted.first().first}))
                moved.insert(partition);
        }
        for (const int partition : batch->endReached)
            if (left.contains(partition) && !moved.contains(partition)) {
                read.positions[partition] = left[partition].last().until;
                close(partition);
            }
        for (auto it = batch->failed.cbegin(); it != batch->failed.cend(); ++it) {
            read.error = *it;
            if (!isTemporary(*it))
                close(it.key());
        }
    }
    if (!left.isEmpty() && !read.error)
        read.error = Error{ErrorCode::TimedOut, {}, Text::tr("the brokers did not answer in time")};
    return read;
}

/// The last `count` offsets of each partition's ranges.
QList<Range> lastOffsets(const QList<Range>& ranges, qint64 count) {
    QList<Range> last;
    QHash<int, qint64> taken;
    for (auto range = ranges.crbegin(); range != ranges.crend(); ++range) {
        const qint64 size = std::min(range->until - range->first, count - taken[range->partition]);
        if (size > 0)
            last.prepend({range->partition, range->until - size, range->until});
        taken[range->partition] += size;
    }
    return last;
}

} // namespace

QList<Range> leftOf(const QList<Range>& ranges, const QMap<int, qint64>& positions) {
    QList<Range> left;
    for (const auto& range : ranges) {
        const qint64 first = std::max(range.first, positions.value(range.partition, range.first));
        if (first < range.until)
            left.append({range.partition, first, range.until});
    }
    return left;
}

bool isTemporary(const Error& error) {
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::TimedOut || error.code == ErrorCode::Busy;
}

bool sampleBothEnds(client::RecordReader& reader, const QList<Range>& ranges, const RecordVisitor& visit) {
    QSet<int> partitions;
    for (const auto& range : ranges)
        partitions.insert(range.partition);
    const qint64 each = std::max<qint64>(20, kSampledPerEnd / std::max<qint64>(1, partitions.size()));
    const auto head = visitFirst(reader, ranges, each, visit);
    const auto rest = leftOf(ranges, head.positions);
    if (head.error && head.visited == 0)
        return false;
    const auto last = lastOffsets(rest, each);
    const auto tail = visitFirst(reader, last, each, visit);
    return last == rest && leftOf(last, tail.positions).isEmpty();
}

Result<void> sampleNewest(const client::ClientConfig& config, const QString& topic, int partitionCount,
                          const RecordVisitor& visit) {
    const auto reader = TRY(wire::openReader(config, topic));
    QList<int> partitions(partitionCount);
    std::iota(partitions.begin(), partitions.end(), 0);
    const auto answers = wire::partitionEnds(*reader, topic, partitions, false);
    std::optional<Error> error;
    QHash<int, qint64> begins;
    const auto earliest = TRY(answers.firsts), latest = TRY(answers.ends);
    for (const auto& answer : earliest) {
        if (answer.error)
            error = answer.error;
        else
            begins.insert(answer.partition.partition, answer.offset);
    }
    QList<Range> ranges;
    for (const auto& answer : latest) {
        const int partition = answer.partition.partition;
        if (answer.error)
            error = answer.error;
        else if (answer.offset > begins.value(partition, answer.offset) && ranges.size() < kSampledPartitionsMax)
            ranges.append({partition, begins.value(partition), answer.offset});
    }
    std::sort(ranges.begin(), ranges.end());
    const qint64 each = kSampledNewest / std::max<qint64>(1, ranges.size());
    const auto read = visitFirst(*reader, lastOffsets(ranges, each), each, visit);
    if (read.error)
        error = read.error;
    if (read.visited == 0 && error)
        return std::unexpected(*error);
    return {};
}

} // namespace models::sending
