#include "models/mirrors/topic_reader.h"

#include "models/mirrors/text.h"
#include "models/wire/topic_scan.h"

namespace models::mirrors {
namespace {

class VisitingSink final : public wire::ScanSink {
public:
    explicit VisitingSink(const TopicReader::Visit& visit)
        : m_visit(visit) {}

    Result<void> take(int, const wire::ScanBatch& batch) override {
        const std::lock_guard lock(m_mutex);
        wire::RecordCursor cursor(batch);
        for (wire::RawRecord record; cursor.next(record);)
            m_visit(record.key, record.value, record.timestampMs);
        if (cursor.broken())
            return fail(ErrorCode::Corrupt, {}, Text::tr("the batch at offset %1 is damaged").arg(batch.baseOffset));
        return {};
    }
    void problem(const wire::ScanProblem& problem) override {
        const std::lock_guard lock(m_mutex);
        m_error = m_error.value_or(problem.error);
    }
    /// Call it after the scan has ended.
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }

private:
    const TopicReader::Visit& m_visit;
    std::mutex m_mutex;
    std::optional<Error> m_error;
};

} // namespace

TopicReader::TopicReader(std::unique_ptr<wire::TopicScan> scan)
    : m_scan(std::move(scan)) {}

TopicReader::~TopicReader() = default;

Result<bool> TopicReader::readTail(const QString& topic, qint64 offsetsMax, const Visit& visit) {
    const auto unreadable = [&topic](const Error& error) {
        return fail(error.code, Text::tr("read %1").arg(topic), error.why, error.kafkaCode);
    };
    const std::lock_guard lock(m_mutex);
    const auto spans = m_scan->spans(topic, {.fromMs = {}, .partitions = {}, .readCommitted = true});
    if (!spans)
        return unreadable(spans.error());
    QList<wire::ScanRange> ranges;
    bool isWhole = true;
    for (const auto& [partition, span] : spans->asKeyValueRange()) {
        if (span.error)
            return unreadable(*span.error);
        const qint64 count = std::min(span.end - span.begin, offsetsMax);
        isWhole = isWhole && count == span.end - span.begin;
        if (count > 0)
            ranges.append({partition, span.end - count, span.end});
    }
    if (ranges.isEmpty())
        return isWhole;
    VisitingSink sink(visit);
    const auto end = m_scan->run(topic, ranges, {.readCommitted = true, .patience = std::chrono::seconds(10)}, sink);
    if (!end || sink.error())
        return unreadable(end ? *sink.error() : end.error());
    if (*end != wire::ScanEnd::Finished)
        return unreadable({ErrorCode::Cancelled, {}, Text::tr("it was cancelled")});
    return isWhole;
}

void TopicReader::cancel() {
    m_scan->cancel();
}

Result<bool> readTail(operations::Context& context, const QString& topic, qint64 offsetsMax,
                      const TopicReader::Visit& visit) {
    auto* reader = TRY(context.backend<TopicReader>());
    return reader->readTail(topic, offsetsMax, visit);
}

void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config) {
    backends.provide<TopicReader>([config]() -> Result<std::shared_ptr<TopicReader>> {
        const auto settings = TRY(config);
        auto scan = wire::TopicScan::open(settings);
        if (!scan)
            return std::unexpected(scan.error());
        return std::make_shared<TopicReader>(std::move(*scan));
    });
}

} // namespace models::mirrors
