#include "models/masking/topic_sample.h"

#include "models/registry/registry.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_scan.h"

namespace models::masking {
namespace {

constexpr qint64 kSampleSize = 2000;
constexpr qint64 kSampleBytesMax = 32 << 20;

class TopicSampleSink : public wire::ScanSink {
public:
    Result<void> take(int /*worker*/, const wire::ScanBatch& batch) override {
        const std::lock_guard lock(m_mutex);
        wire::RecordCursor cursor(batch);
        for (wire::RawRecord raw; records.size() < kSampleSize && m_bytes < kSampleBytesMax && cursor.next(raw);) {
            records.append(wire::recordOf(batch, raw));
            m_bytes += records.last().sizeBytes();
        }
        return {};
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::lock_guard lock(m_mutex);
        error = problem.error;
    }

    QList<client::Record> records;
    std::optional<Error> error;

private:
    std::mutex m_mutex;
    qint64 m_bytes = 0;
};

} // namespace

Result<QList<client::Record>> sampleTopic(const client::ClientConfig& config, const QString& topic) {
    const auto scan = TRY(wire::TopicScan::open(config));
    const auto spans = TRY(scan->spans(topic, {}));
    const auto filled = std::ranges::count_if(spans, [](const auto& span) { return span.end > span.begin; });
    const qint64 each = std::max<qint64>(2, kSampleSize / std::max<qint64>(1, filled));
    TopicSampleSink sink;
    QList<wire::ScanRange> ranges;
    for (auto span = spans.cbegin(); span != spans.cend(); ++span) {
        if (span->error)
            sink.error = span->error;
        else if (span->end > span->begin)
            ranges.append({span.key(), std::max(span->begin, span->end - each), span->end});
    }
    if (!ranges.isEmpty())
        TRY(scan->run(topic, ranges, {.bytesMax = kSampleBytesMax, .patience = std::chrono::seconds(10)}, sink));
    if (sink.records.isEmpty() && sink.error)
        return std::unexpected(*sink.error);
    return sink.records;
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
