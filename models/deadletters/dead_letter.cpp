#include "models/deadletters/dead_letter.h"

namespace models::deadletters {

using client::Header;
using client::kSkippedPrefix;

QList<Header> headersOfSkipped(const client::Record& record, const QString& topic, const QString& group) {
    QList<Header> headers = record.headers;
    headers.removeIf([](const Header& header) { return header.name.startsWith(kSkippedPrefix); });
    const auto add = [&headers](const char* name, const QByteArray& value) {
        headers.append({QByteArray(kSkippedPrefix) + name, value});
    };
    add("topic", topic.toUtf8());
    add("partition", QByteArray::number(record.partition));
    add("offset", QByteArray::number(record.offset));
    add("timestamp", QByteArray::number(record.timestampMs));
    add("group", group.toUtf8());
    add("reason", "The group was stuck on this message, so it was skipped with Samsa.");
    return headers;
}

} // namespace models::deadletters
