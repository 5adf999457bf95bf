#include "models/client/failure_headers.h"

#include <algorithm>

namespace models::client {
namespace {

using Source = DeadLetter::Source;

constexpr const char* kFailurePrefixes[] = {
    "kafka_dlt-",   "kafka_original-",   "kafka_exception-",  "kafka_key-exception-",        "kafka_deliveryAttempt",
    "retry_topic-", "__connect.errors.", "__streams.errors.", "springDeserializerException", "__dlq.errors.",
    kSkippedPrefix,
};

/// These are matched in full because applications use the same prefixes, as in x-original-url.
constexpr const char* kFailureNames[] = {
    "x-original-topic",
    "x-original-partition",
    "x-original-offset",
    "x-original-timestamp",
    "x-original-timestamp-type",
    "x-exception-fqcn",
    "x-exception-message",
    "x-exception-stacktrace",
    "dead-letter-topic",
    "dead-letter-partition",
    "dead-letter-offset",
    "dead-letter-reason",
    "dead-letter-cause",
    "dead-letter-exception-class-name",
    "dead-letter-cause-class-name",
};

/// A framework that writes dead letters. Its headers for the origin are `origin` + "topic", "partition" and "offset".
struct DeadLetterWriter {
    Source source;
    const char* origin;
    bool numbersAreText;
};
constexpr DeadLetterWriter kWriters[] = {
    {Source::Samsa, kSkippedPrefix, true}, // It comes first, because a skipped message may be a dead letter itself.
    {Source::Spring, "kafka_dlt-original-", false},
    {Source::SpringRetry, "kafka_original-", false},
    {Source::Connect, "__connect.errors.", true},
    {Source::Streams, "__streams.errors.", true},
    {Source::ShareGroup, "__dlq.errors.", true},
    {Source::SmallRye, "dead-letter-", true},
    {Source::SpringCloudStream, "x-original-", false},
};

/// The first or the last header of that name that has a value.
const QByteArray* find(const QList<Header>& headers, const QByteArray& name, bool last) {
    const QByteArray* found = nullptr;
    for (const auto& header : headers)
        if (header.name == name && header.value && (last || found == nullptr))
            found = &*header.value;
    return found;
}

QString textOf(const QList<Header>& headers, const QByteArray& name, bool last = true) {
    const auto* value = find(headers, name, last);
    return value == nullptr ? QString() : QString::fromUtf8(*value);
}

/// Spring writes four or eight bytes, or as many as a BigInteger needs; Connect and Streams write digits.
qint64 numberOf(const QList<Header>& headers, const QByteArray& name, bool isText, bool last = false) {
    const auto* value = find(headers, name, last);
    if (value == nullptr || value->isEmpty())
        return kUnknown;
    bool isNumber = false;
    const qint64 digits = value->toLongLong(&isNumber);
    // Hand-written error handlers use Spring's names with digits. As binary, digits would be an absurdly large number.
    if (isText || std::ranges::all_of(*value, [](char c) { return c >= '0' && c <= '9'; }))
        return isNumber ? digits : kUnknown;
    if (value->size() > 8)
        return kUnknown;
    quint64 number = 0;
    for (const char byte : *value)
        number = number << 8 | static_cast<unsigned char>(byte);
    return static_cast<qint64>(number);
}

int countOf(qint64 number) {
    return static_cast<int>(std::clamp<qint64>(number, 0, INT_MAX));
}

/// Reads the headers `prefix` + "exception-...". A key that could not be deserialized has "key-exception-..." instead.
void readSpringFailure(const QList<Header>& headers, const QByteArray& prefix, DeadLetter& letter) {
    const auto part = [&](const char* name) {
        const QString ofValue = textOf(headers, prefix + "exception-" + name);
        return ofValue.isEmpty() ? textOf(headers, prefix + "key-exception-" + name) : ofValue;
    };
    // The container wraps every failure in the same exception, so the cause says more.
    const QString cause = part("cause-fqcn");
    letter.exception = cause.isEmpty() ? part("fqcn") : cause;
    letter.message = part("message");
    letter.stackTrace = part("stacktrace");
    letter.group = textOf(headers, prefix + "original-consumer-group");
    if (letter.group.isEmpty()) // retries keep it under the other name
        letter.group = textOf(headers, "kafka_dlt-original-consumer-group");
    letter.timestampMs = numberOf(headers, prefix + "original-timestamp", false);
    // The header holds the number of the next attempt.
    letter.attempts = std::max(0, countOf(numberOf(headers, "retry_topic-attempts", false, true)) - 1);
}

void readFailure(const QList<Header>& headers, DeadLetter& letter) {
    switch (letter.source) {
    case Source::Spring:
        readSpringFailure(headers, "kafka_dlt-", letter);
        break;
    case Source::SpringRetry:
        readSpringFailure(headers, "kafka_", letter);
        break;
    case Source::SpringCloudStream:
        readSpringFailure(headers, "x-", letter);
        break;
    case Source::Connect:
        letter.connector = textOf(headers, "__connect.errors.connector.name");
        if (!letter.connector.isEmpty())
            letter.group = QStringLiteral("connect-") + letter.connector; // unless the connector says otherwise
        letter.exception = textOf(headers, "__connect.errors.exception.class.name");
        letter.message = textOf(headers, "__connect.errors.exception.message");
        letter.stackTrace = textOf(headers, "__connect.errors.exception.stacktrace");
        break;
    case Source::Streams:
        letter.exception = textOf(headers, "__streams.errors.exception");
        letter.message = textOf(headers, "__streams.errors.message");
        letter.stackTrace = textOf(headers, "__streams.errors.stacktrace");
        break;
    case Source::SmallRye:
        letter.exception = textOf(headers, "dead-letter-cause-class-name");
        if (letter.exception.isEmpty())
            letter.exception = textOf(headers, "dead-letter-exception-class-name");
        letter.message = textOf(headers, "dead-letter-reason");
        if (const QString cause = textOf(headers, "dead-letter-cause"); !letter.message.contains(cause))
            letter.message = (letter.message + u'\n' + cause).trimmed();
        break;
    case Source::ShareGroup:
        letter.group = textOf(headers, "__dlq.errors.group");
        letter.message = textOf(headers, "__dlq.errors.message");
        letter.attempts = countOf(numberOf(headers, "__dlq.errors.delivery.count", true, true));
        break;
    case Source::Samsa:
        letter.group = textOf(headers, "samsa-dlt-group");
        letter.exception = QStringLiteral("Skipped");
        letter.message = textOf(headers, "samsa-dlt-reason");
        letter.timestampMs = numberOf(headers, "samsa-dlt-timestamp", true);
        break;
    }
}

} // namespace

std::optional<DeadLetter> deadLetterOf(const QList<Header>& headers) {
    if (headers.isEmpty())
        return std::nullopt;
    for (const auto& writer : kWriters) {
        const QByteArray origin = writer.origin;
        const auto* topic = find(headers, origin + "topic", false);
        if (topic == nullptr)
            continue;
        DeadLetter letter;
        letter.source = writer.source;
        letter.topic = QString::fromUtf8(*topic);
        letter.partition = static_cast<int>(
            std::clamp<qint64>(numberOf(headers, origin + "partition", writer.numbersAreText), -1, INT_MAX));
        letter.offset = numberOf(headers, origin + "offset", writer.numbersAreText);
        readFailure(headers, letter);
        return letter;
    }
    return std::nullopt;
}

bool isFailureHeader(const QByteArray& name) {
    return std::ranges::any_of(kFailurePrefixes, [&name](const char* prefix) { return name.startsWith(prefix); }) ||
           std::ranges::any_of(kFailureNames, [&name](const char* known) { return name == known; });
}

bool namesFailedTopic(std::string_view name) {
    constexpr std::string_view kSuffix = "topic";
    if (!name.ends_with(kSuffix))
        return false;
    name.remove_suffix(kSuffix.size());
    return std::ranges::any_of(kWriters, [name](const DeadLetterWriter& writer) { return name == writer.origin; });
}

QString nameOf(Source source) {
    switch (source) {
    case Source::Spring:
        return QStringLiteral("Spring");
    case Source::SpringRetry:
        return QStringLiteral("Spring retry");
    case Source::Connect:
        return QStringLiteral("Kafka Connect");
    case Source::Streams:
        return QStringLiteral("Kafka Streams");
    case Source::SpringCloudStream:
        return QStringLiteral("Spring Cloud Stream");
    case Source::SmallRye:
        return QStringLiteral("SmallRye (Quarkus)");
    case Source::ShareGroup:
        return QStringLiteral("Kafka (share group)");
    case Source::Samsa:
        return QStringLiteral("Samsa");
    }
    return {};
}

QString shortName(const QString& exception) {
    return exception.sliced(exception.lastIndexOf(u'.') + 1);
}

} // namespace models::client
