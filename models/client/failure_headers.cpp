#include "models/client/failure_headers.h"

#include <QCoreApplication>
#include <algorithm>
#include <atomic>
#include <deque>
#include <mutex>

namespace models::client {
namespace {

using Source = DeadLetter::Source;

constexpr const char* kFailurePrefixes[] = {
    "kafka_dlt-",
    "kafka_original-",
    "kafka_exception-",
    "kafka_key-exception-",
    "kafka_deliveryAttempt",
    "retry_topic-",
    "__connect.errors.",
    "__streams.errors.",
    "springDeserializerException",
    "__dlq.errors.",
    kSkippedPrefix,
    "delayed-retry-",
    "deserialization-failure-",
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
    /// If applications use `origin` too, only a message with the header `proof` is a dead letter.
    const char* proof = nullptr;
};
constexpr DeadLetterWriter kWriters[] = {
    {Source::Samsa, kSkippedPrefix, true},
    {Source::Spring, "kafka_dlt-original-", false},
    {Source::SpringRetry, "kafka_original-", false},
    {Source::Connect, "__connect.errors.", true},
    {Source::Streams, "__streams.errors.", true},
    {Source::ShareGroup, "__dlq.errors.", true},
    {Source::SmallRye, "dead-letter-", true},
    {Source::SpringCloudStream, "x-original-", false},
    {Source::SmallRyeRetry, "delayed-retry-", true},
    {Source::SmallRyeDeserializer, "deserialization-failure-", true},
    {Source::Silverback, "x-source-", true, "x-source-consumer-group-id"},
    {Source::Karafka, "source_", true, "source_attempts"},
    {Source::Karafka, "original_", true, "original_attempts"},
};

/// Whether a writer with a `proof` adds a header of this name.
bool isWrittenBy(const DeadLetterWriter& writer, QByteArrayView name) {
    constexpr const char* kEndings[] = {"topic",          "partition", "offset",   "timestamp", "consumer-group-id",
                                        "consumer_group", "attempts",  "trace_id", "key"};
    if (writer.source == Source::Silverback && (name == "x-failure-reason" || name == "x-failed-attempts"))
        return true;
    const QByteArrayView origin(writer.origin);
    return name.startsWith(origin) &&
           std::ranges::any_of(kEndings, [&](const char* ending) { return name.sliced(origin.size()) == ending; });
}

/// Readers take no lock, so every list that was ever set stays in memory.
class OwnHeaders {
public:
    static OwnHeaders& instance() {
        static OwnHeaders own;
        return own;
    }
    [[nodiscard]] const QList<FailureHeaderNames>& current() const { return *m_current; }
    void set(const QList<FailureHeaderNames>& all) {
        const std::scoped_lock lock(m_mutex);
        if (all != current())
            m_current = &m_versions.emplace_back(all);
    }

private:
    std::mutex m_mutex;
    std::deque<QList<FailureHeaderNames>> m_versions = std::deque<QList<FailureHeaderNames>>(1);
    std::atomic<const QList<FailureHeaderNames>*> m_current = &m_versions.front();
};

bool isAmong(const FailureHeaderNames& own, const QByteArray& name) {
    const auto names = {&own.topic,     &own.partition, &own.offset, &own.timestamp,
                        &own.exception, &own.message,   &own.group};
    return !name.isEmpty() && std::ranges::any_of(names, [&name](const QByteArray* each) { return *each == name; });
}

bool isOnlyForFailures(const QByteArray& name) {
    return std::ranges::any_of(kFailurePrefixes, [&name](const char* prefix) { return name.startsWith(prefix); }) ||
           std::ranges::any_of(kFailureNames, [&name](const char* known) { return name == known; });
}

/// The first or the last header of that name that has a value.
const QByteArray* find(const QList<Header>& headers, const QByteArray& name, bool last) {
    const QByteArray* found = nullptr;
    for (const auto& header : headers)
        if (header.name == name && !name.isEmpty() && header.value && (last || found == nullptr))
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

/// Spring puts the listener's signature, or the words "Listener failed", before the message of the exception.
QString withoutListenerPrefix(const QString& message) {
    constexpr QStringView kFailed = u"Listener failed; ", kThrew = u"threw exception; ";
    QStringView rest = message;
    while (rest.startsWith(kFailed) || (rest.startsWith(u"Listener method ") && rest.contains(kThrew)))
        rest = rest.sliced(rest.startsWith(kFailed) ? kFailed.size() : rest.indexOf(kThrew) + kThrew.size());
    return rest.isEmpty() ? message : rest.toString();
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
    letter.message = withoutListenerPrefix(part("message"));
    letter.stackTrace = part("stacktrace");
    letter.group = textOf(headers, prefix + "original-consumer-group");
    if (letter.group.isEmpty()) // retries keep it under the other name
        letter.group = textOf(headers, "kafka_dlt-original-consumer-group");
    letter.timestampMs = numberOf(headers, prefix + "original-timestamp", false);
    // The header holds the number of the next attempt.
    letter.attempts = std::max(0, countOf(numberOf(headers, "retry_topic-attempts", false, true)) - 1);
}

/// Reads the headers `prefix` + "reason", "cause" and their class names.
void readSmallRyeFailure(const QList<Header>& headers, const QByteArray& prefix, bool last, DeadLetter& letter) {
    letter.exception = textOf(headers, prefix + "cause-class-name", last);
    if (letter.exception.isEmpty())
        letter.exception = textOf(headers, prefix + "exception-class-name", last);
    letter.message = textOf(headers, prefix + "reason", last);
    if (const QString cause = textOf(headers, prefix + "cause", last); !letter.message.contains(cause))
        letter.message = (letter.message + u'\n' + cause).trimmed();
}

void readFailure(const QList<Header>& headers, const QByteArray& origin, DeadLetter& letter) {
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
        readSmallRyeFailure(headers, origin, true, letter);
        break;
    case Source::SmallRyeRetry:
        readSmallRyeFailure(headers, origin, false, letter);
        letter.timestampMs = numberOf(headers, "delayed-retry-original-timestamp", true);
        letter.attempts = countOf(numberOf(headers, "delayed-retry-count", true, true)) + 1;
        break;
    case Source::SmallRyeDeserializer:
        readSmallRyeFailure(headers, origin, true, letter);
        letter.exception = QStringLiteral("DeserializationFailure");
        break;
    case Source::Silverback: // Its reason is "TYPE in ASSEMBLY".
        letter.message = textOf(headers, "x-failure-reason");
        letter.exception = letter.message.section(u' ', 0, 0);
        letter.group = textOf(headers, "x-source-consumer-group-id");
        letter.attempts = countOf(numberOf(headers, "x-failed-attempts", true, true));
        break;
    case Source::Karafka:
        letter.group = textOf(headers, origin + "consumer_group");
        letter.attempts = countOf(numberOf(headers, origin + "attempts", true, true));
        break;
    case Source::Own: // Its headers have no common prefix, so ownLetterOf() reads them.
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

int partitionOf(qint64 number) {
    return static_cast<int>(std::clamp<qint64>(number, -1, INT_MAX));
}

bool hasWritten(const DeadLetterWriter& writer, const QList<Header>& headers) {
    const auto has = [&](const char* ending) {
        return find(headers, QByteArray(writer.origin) + ending, false) != nullptr;
    };
    if (!has("topic"))
        return false;
    // Karafka also names the origin and the group of the messages that it pipes, but never their key.
    return writer.proof == nullptr || find(headers, writer.proof, false) != nullptr ||
           (writer.source == Source::Karafka && has("key") && has("consumer_group"));
}

/// The writer whose headers come last, because the others are left over from earlier failures. It may be null.
const DeadLetterWriter* lastWriterOf(const QList<Header>& headers) {
    const DeadLetterWriter* last = nullptr;
    for (const auto& header : headers) {
        if (!header.name.endsWith("topic"))
            continue;
        const QByteArrayView origin = QByteArrayView(header.name).chopped(qstrlen("topic"));
        for (const auto& writer : kWriters) {
            // These headers name no offset, and only add to those that SmallRye has written for the same failure.
            const bool isAddition = writer.source == Source::SmallRyeDeserializer && last != nullptr &&
                                    (last->source == Source::SmallRye || last->source == Source::SmallRyeRetry);
            if (origin == writer.origin && !isAddition && hasWritten(writer, headers))
                last = &writer;
        }
    }
    return last;
}

bool isRetryTopicOf(const QString& topic, const QString& original) {
    return topic.startsWith(original) && topic.sliced(original.size()).contains(u"retry", Qt::CaseInsensitive);
}

DeadLetter letterOf(const DeadLetterWriter& writer, const QList<Header>& headers) {
    const QByteArray origin = writer.origin;
    const bool isOriginLast = writer.source == Source::SmallRyeRetry;
    DeadLetter letter;
    letter.source = writer.source;
    letter.topic = textOf(headers, origin + "topic", isOriginLast);
    letter.partition = partitionOf(numberOf(headers, origin + "partition", writer.numbersAreText, isOriginLast));
    letter.offset = numberOf(headers, origin + "offset", writer.numbersAreText, isOriginLast);
    readFailure(headers, origin, letter);
    return letter;
}

/// Whether the user's headers are left over from a failure before the one that `writer` has described.
bool isLeftOver(const FailureHeaderNames& own, const DeadLetterWriter& writer, const QList<Header>& headers) {
    if (writer.source == Source::Samsa)
        return true;
    const QByteArray theirs = QByteArray(writer.origin) + "topic";
    const auto last = std::find_if(headers.rbegin(), headers.rend(),
                                   [&](const Header& each) { return each.name == own.topic || each.name == theirs; });
    const QString ownTopic = textOf(headers, own.topic, false), topic = textOf(headers, theirs);
    return last->name != own.topic && topic != ownTopic && !isRetryTopicOf(topic, ownTopic);
}

std::optional<DeadLetter> ownLetterOf(const QList<Header>& headers, const DeadLetterWriter* lastWriter) {
    for (const auto& own : OwnHeaders::instance().current()) {
        if (find(headers, own.topic, false) == nullptr ||
            (lastWriter != nullptr && isLeftOver(own, *lastWriter, headers)))
            continue;
        DeadLetter letter;
        letter.source = Source::Own;
        letter.topic = textOf(headers, own.topic, false);
        letter.partition = partitionOf(numberOf(headers, own.partition, false));
        letter.offset = numberOf(headers, own.offset, false);
        letter.timestampMs = numberOf(headers, own.timestamp, false);
        letter.exception = textOf(headers, own.exception);
        letter.message = textOf(headers, own.message);
        letter.group = textOf(headers, own.group);
        return letter;
    }
    return std::nullopt;
}

/// If a message has passed retry topics before it became a dead letter, their headers name its original.
void followRetries(const QList<Header>& headers, DeadLetter& letter) {
    for (const auto& writer : kWriters) {
        const bool retries = writer.source == Source::SpringRetry || writer.source == Source::SmallRyeRetry;
        if (!retries || writer.source == letter.source || !hasWritten(writer, headers))
            continue;
        const DeadLetter first = letterOf(writer, headers);
        // Spring's retry topics may have any name.
        const bool areBothSpring = letter.source == Source::Spring && writer.source == Source::SpringRetry;
        if (!areBothSpring && !isRetryTopicOf(letter.topic, first.topic))
            continue;
        letter.topic = first.topic;
        letter.partition = first.partition;
        letter.offset = first.offset;
        letter.timestampMs = first.timestampMs;
    }
}

bool isOfFailure(const Header& header, const QList<Header>& headers) {
    const auto isOfWriter = [&](const DeadLetterWriter& writer) {
        return writer.proof != nullptr && isWrittenBy(writer, header.name) && hasWritten(writer, headers);
    };
    const auto isOwn = [&](const FailureHeaderNames& own) {
        return isAmong(own, header.name) && find(headers, own.topic, false) != nullptr;
    };
    return isOnlyForFailures(header.name) || std::ranges::any_of(kWriters, isOfWriter) ||
           std::ranges::any_of(OwnHeaders::instance().current(), isOwn);
}

} // namespace

std::optional<DeadLetter> deadLetterOf(const QList<Header>& headers) {
    if (headers.isEmpty())
        return std::nullopt;
    const auto* writer = lastWriterOf(headers);
    if (auto own = ownLetterOf(headers, writer))
        return own;
    if (writer == nullptr)
        return std::nullopt;
    DeadLetter letter = letterOf(*writer, headers);
    if (letter.source != Source::Samsa) // A skipped message goes back to where it was skipped.
        followRetries(headers, letter);
    return letter;
}

bool isFailureHeader(const QByteArray& name) {
    const auto isOfWriter = [&name](const auto& writer) {
        return writer.proof != nullptr && isWrittenBy(writer, name);
    };
    return isOnlyForFailures(name) || std::ranges::any_of(kWriters, isOfWriter) ||
           std::ranges::any_of(OwnHeaders::instance().current(),
                               [&name](const auto& own) { return isAmong(own, name); });
}

QList<Header> failureHeadersOf(const QList<Header>& headers) {
    QList<Header> found = headers;
    found.removeIf([&headers](const Header& header) { return !isOfFailure(header, headers); });
    return found;
}

void removeFailureHeaders(QList<Header>& headers) {
    const QList<Header> all = headers;
    headers.removeIf([&all](const Header& header) { return isOfFailure(header, all); });
}

void setOwnFailureHeaders(const QList<FailureHeaderNames>& all) {
    OwnHeaders::instance().set(all);
}

bool namesFailedTopic(std::string_view name) {
    for (const auto& own : OwnHeaders::instance().current())
        if (own.topic == QByteArrayView(name))
            return true;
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
    case Source::SmallRyeRetry:
    case Source::SmallRyeDeserializer:
        return QStringLiteral("SmallRye (Quarkus)");
    case Source::Silverback:
        return QStringLiteral("Silverback");
    case Source::Karafka:
        return QStringLiteral("Karafka");
    case Source::Own:
        return QCoreApplication::translate("DeadLetters", "Your own headers");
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
