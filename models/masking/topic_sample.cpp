#include "models/masking/topic_sample.h"

#include "models/registry/registry.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_tail.h"

namespace models::masking {
namespace {

constexpr qint64 kSampleBytesMax = 32 << 20;

} // namespace

Result<QList<client::Record>> sampleTopic(const client::ClientConfig& config, const QString& topic, qint64 countMax) {
    const auto scan = TRY(wire::TopicScan::open(config));
    const auto spans = TRY(scan->spans(topic, {}));
    const auto filled = std::ranges::count_if(spans, [](const auto& span) { return span.end > span.begin; });
    const qint64 each = std::max<qint64>(2, countMax / std::max<qint64>(1, filled));
    std::optional<Error> error;
    QList<wire::ScanRange> ranges;
    for (auto span = spans.cbegin(); span != spans.cend(); ++span) {
        if (span->error)
            error = span->error;
        else if (span->end > span->begin)
            ranges.append({span.key(), std::max(span->begin, span->end - each), span->end});
    }
    QList<client::Record> records;
    qint64 bytes = 0;
    const auto keep = [&](const wire::ScanBatch& batch, const wire::RawRecord& raw) {
        if (records.size() < countMax && bytes < kSampleBytesMax)
            bytes += records.emplace_back(wire::recordOf(batch, raw)).sizeBytes();
    };
    const auto read = TRY(wire::visitRecords(
        *scan, topic, ranges, {.bytesMax = kSampleBytesMax, .patience = std::chrono::seconds(10)}, keep));
    if (records.isEmpty() && (error || !read.problems.isEmpty()))
        return std::unexpected(error ? *error : read.problems.last().error);
    return records;
}

Result<bool> mayHoldTombstones(const client::ClientConfig& config, const QString& topic) {
    constexpr qint64 kReadBytesMax = 512 << 20;
    const auto scan = TRY(wire::TopicScan::open(config));
    const auto spans = TRY(scan->spans(topic, {}));
    QList<wire::ScanRange> ranges;
    for (auto span = spans.cbegin(); span != spans.cend(); ++span) {
        if (span->error)
            return true;
        if (span->end > span->begin)
            ranges.append({span.key(), span->begin, span->end});
    }
    bool isFound = false;
    const auto look = [&isFound](const wire::ScanBatch&, const wire::RawRecord& raw) {
        isFound = isFound || (raw.hasKey() && !raw.hasValue());
    };
    const auto read = TRY(wire::visitRecords(*scan, topic, ranges,
                                             {.bytesMax = kReadBytesMax, .patience = std::chrono::seconds(10)}, look));
    return isFound || read.end != wire::ScanEnd::Finished || !read.problems.isEmpty();
}

Result<TopicSuggestions> suggestForTopic(const client::ClientConfig& config, const Masks& masks, const QString& topic,
                                         const serdes::Choice& key, const serdes::Choice& value) {
    const auto sample = TRY(sampleTopic(config, topic));
    const auto schemas = registry::Registry::of(config);
    TopicSuggestions found{.suggestions = {}, .sampled = sample.size()};
    found.suggestions = suggestRules(sample, masks, topic, std::make_shared<serdes::Decoder>(key, schemas, topic),
                                     std::make_shared<serdes::Decoder>(value, schemas, topic), found.unreadable);
    return found;
}

} // namespace models::masking
