#include "models/registry/schema_usage.h"

#include "models/serdes/framing.h"
#include "models/wire/topic_tail.h"

namespace models::registry {

qint64 TopicSample::countOf(const SchemaVersion& version) const {
    const auto& counts = version.subject.endsWith(u"-key") ? keys : values;
    return counts.value(QString::number(version.id)) + (version.guid.isEmpty() ? 0 : counts.value(version.guid));
}

Result<TopicSample> sampleSchemaIds(const client::ClientConfig& connection, const QString& topic) {
    constexpr qint64 kMessages = 1000;
    const wire::ScanOptions options{.bytesMax = 16 << 20, .patience = std::chrono::seconds(5)};
    const auto scan = TRY(wire::TopicScan::open(connection));
    const auto spans = TRY(scan->spans(topic, {.fromMs = {}, .partitions = {}, .findsLocalBegin = true}));
    TopicSample sample;
    std::optional<Error> firstError;
    QList<wire::ScanRange> ranges;
    for (const auto& [partition, span] : spans.asKeyValueRange()) {
        if (span.error)
            firstError = firstError.value_or(*span.error);
        else
            ranges.append({partition, std::max(span.begin, span.localBegin), span.end});
    }
    const auto narrowed = TRY(wire::narrowToTail(*scan, topic, ranges, {.count = kMessages}, {}, options));
    const auto count = [&sample](const wire::ScanBatch&, const wire::RawRecord& record) {
        std::vector<serdes::HeaderView> headers;
        wire::HeaderCursor cursor(record);
        for (serdes::HeaderView header; cursor.next(header.name, header.value);)
            headers.push_back(header);
        ++sample.messages;
        if (const auto id = serdes::framingOf({record.key, true, headers}).id)
            ++sample.keys[id.text()];
        if (const auto id = serdes::framingOf({record.value, false, headers}).id)
            ++sample.values[id.text()];
    };
    const auto read = TRY(wire::visitRecords(*scan, topic, ranges, options, count));
    if (const auto problems = narrowed.problems + read.problems; !problems.isEmpty())
        firstError = firstError.value_or(problems.first().error);
    if (firstError && sample.messages == 0)
        return std::unexpected(*firstError);
    sample.isPartial = firstError || narrowed.end != wire::ScanEnd::Finished || read.end != wire::ScanEnd::Finished;
    return sample;
}

} // namespace models::registry
