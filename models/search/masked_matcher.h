#pragma once
// Asks a pattern about records that are no longer in a batch, such as masked ones. One thread.

#include "models/client/kafka_types.h"
#include "models/search/pattern.h"
#include "models/serdes/value_writer.h"

namespace models::search {

class MaskedMatcher {
public:
    explicit MaskedMatcher(const Pattern& pattern)
        : m_matcher(pattern) {}

    bool matches(const client::Record& record) {
        constexpr std::size_t kPadding = 256; // Parsers read a little beyond the end of a batch.
        std::string body(3, '\0');            // no attributes, and no distance from the batch's timestamp and offset
        const auto append = [&body](const std::optional<QByteArray>& bytes) {
            serdes::appendZigzag(body, bytes ? bytes->size() : -1);
            if (bytes)
                body.append(bytes->constData(), static_cast<std::size_t>(bytes->size()));
        };
        append(record.key);
        append(record.value);
        serdes::appendZigzag(body, record.headers.size());
        for (const auto& header : record.headers) {
            append(header.name);
            append(header.value);
        }
        std::string bytes;
        serdes::appendZigzag(bytes, std::ssize(body));
        bytes.append(body).append(kPadding, '\0');

        wire::ScanBatch batch;
        batch.partition = record.partition;
        batch.baseOffset = batch.lastOffset = batch.first = record.offset;
        batch.next = record.offset + 1;
        batch.recordCount = 1;
        batch.baseTimestampMs = batch.maxTimestampMs = record.timestampMs;
        batch.records = std::string_view(bytes).substr(0, bytes.size() - kPadding);
        bool found = false;
        return m_matcher.search(batch, [&found](const wire::RawRecord&) { found = true; }) && found;
    }
    [[nodiscard]] Evaluator::SkipCounts aside() const { return m_matcher.aside(); }

private:
    Matcher m_matcher;
};

} // namespace models::search
