#pragma once
// What the headers of a message say of its failure. Pure; any thread.
//
// | who | headers |
// |---|---|
// | Spring's dead letters | kafka_dlt-original-topic, kafka_dlt-exception-fqcn, ...; numbers are big-endian |
// | Spring's non-blocking retries | kafka_original-topic, kafka_exception-fqcn, retry_topic-attempts, ...; the same |
// | Spring Cloud Stream | x-original-topic, x-exception-fqcn, ...; numbers are big-endian |
// | SmallRye (Quarkus) | dead-letter-topic, dead-letter-reason, ...; numbers are text |
// | share groups (KIP-1191) | __dlq.errors.topic, ...; numbers are text |
// | Kafka Connect | __connect.errors.topic, ...; numbers are text |
// | Kafka Streams | __streams.errors.topic, ...; numbers are text |
// | `samsa group skip` | samsa-dlt-topic, samsa-dlt-group, ...; numbers are text |
//
// Where a message failed several times, the first header says where it came from and the last one why it failed.

#include "models/client/kafka_types.h"

namespace models::client {

/// The headers that `samsa group skip` adds begin with this.
inline constexpr const char* kSkippedPrefix = "samsa-dlt-";

struct DeadLetter {
    enum class Source { Spring, SpringRetry, Connect, Streams, SpringCloudStream, SmallRye, ShareGroup, Samsa };
    Source source = Source::Spring;
    QString topic; ///< that it was read from when it failed first
    int partition = -1;
    qint64 offset = kUnknown;
    qint64 timestampMs = kUnknown;
    QString group;     ///< the consumer group that failed; empty = the headers do not say
    QString connector; ///< of Kafka Connect
    QString exception; ///< the class of what went wrong: the cause, where that is known
    QString message;   ///< in one line or several
    QString stackTrace;
    int attempts = 0; ///< 0 = not known
    bool operator==(const DeadLetter&) const = default;
};

/// None: no header speaks of a failure.
std::optional<DeadLetter> deadLetterOf(const QList<Header>& headers);

/// Whether the header is there because the message failed. It goes when the message is sent back.
bool isFailureHeader(const QByteArray& name);

/// Whether the header's value is a topic in which the message has failed. It is fast enough for every message.
bool namesFailedTopic(std::string_view name);

/// "Spring", "Kafka Connect": names, not translated.
QString nameOf(DeadLetter::Source source);

/// "o.s.k.ListenerExecutionFailedException" -> "ListenerExecutionFailedException"
QString shortName(const QString& exception);

} // namespace models::client
