#include "models/mirrors/topic_reader.h"

#include "models/mirrors/text.h"
#include "models/wire/topic_tail.h"

namespace models::mirrors {
namespace {

std::unexpected<Error> unreadableTopic(const QString& topic, const Error& error) {
    return fail(error.code, Text::tr("read %1").arg(topic), error.why, error.kafkaCode);
}

} // namespace

TopicReader::TopicReader(std::unique_ptr<wire::TopicScan> scan)
    : m_scan(std::move(scan)) {}

TopicReader::~TopicReader() = default;

Result<bool> TopicReader::readTail(const QString& topic, qint64 offsetsMax, const Visit& visit) {
    auto tails = TRY(ranges(topic, std::nullopt, true));
    bool isWhole = true;
    for (auto& range : tails)
        if (range.to - range.from > offsetsMax) {
            range.from = range.to - offsetsMax;
            isWhole = false;
        }
    TRY(read(topic, tails, true,
             [&visit](int, const wire::RawRecord& record) { visit(record.key, record.value, record.timestampMs); }));
    return isWhole;
}

Result<QList<wire::ScanRange>> TopicReader::ranges(const QString& topic, std::optional<qint64> fromMs,
                                                   bool readCommitted) {
    const std::lock_guard lock(m_mutex);
    const auto spans = m_scan->spans(topic, {.fromMs = fromMs, .partitions = {}, .readCommitted = readCommitted});
    if (!spans)
        return unreadableTopic(topic, spans.error());
    QList<wire::ScanRange> all;
    for (const auto& [partition, span] : spans->asKeyValueRange()) {
        if (span.error)
            return unreadableTopic(topic, *span.error);
        all.append({partition, span.begin, span.end});
    }
    return all;
}

Result<void> TopicReader::read(const QString& topic, QList<wire::ScanRange> ranges, bool readCommitted,
                               const VisitRecord& visit) {
    ranges.removeIf([](const wire::ScanRange& range) { return range.from >= range.to; });
    const std::lock_guard lock(m_mutex);
    const auto read = wire::visitRecords(
        *m_scan, topic, ranges, {.readCommitted = readCommitted, .patience = std::chrono::seconds(10)},
        [&visit](const wire::ScanBatch& batch, const wire::RawRecord& record) { visit(batch.partition, record); });
    if (!read || !read->problems.isEmpty())
        return unreadableTopic(topic, read ? read->problems.first().error : read.error());
    if (read->end != wire::ScanEnd::Finished)
        return unreadableTopic(topic, {ErrorCode::Cancelled, {}, Text::tr("it was cancelled")});
    return {};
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
