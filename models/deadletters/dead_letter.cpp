#include "models/deadletters/dead_letter.h"

#include <QCoreApplication>
#include <ranges>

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

QString whyNotSendable(const client::Record& record) {
    const auto textOf = [&record](const char* name) -> std::optional<QString> {
        for (const auto& header : record.headers | std::views::reverse)
            if (header.name == name && header.value)
                return QString::fromUtf8(*header.value);
        return std::nullopt;
    };
    const auto topic = textOf("__dlq.errors.topic");
    // A key proves that the broker copied the record, so a missing value is then the original's tombstone.
    if (record.key || record.value || !topic)
        return {};
    return QCoreApplication::translate(
               "DeadLetters",
               "The share group did not copy the message (errors.deadletterqueue.copy.record.enable), so there is "
               "nothing here to send again. Send the original instead: %1, partition %2, offset %3.")
        .arg(topic->left(250), textOf("__dlq.errors.partition").value_or(QString()).left(20),
             textOf("__dlq.errors.offset").value_or(QString()).left(20));
}

} // namespace models::deadletters
