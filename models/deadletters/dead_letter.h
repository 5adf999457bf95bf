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

namespace models::deadletters {

struct DeadLetter {
    enum class Source { Spring, SpringRetry, Connect, Streams, SpringCloudStream, SmallRye, ShareGroup, Samsa };
    Source source = Source::Spring;
    QString topic; ///< that it was read from when it failed first
    int partition = -1;
    qint64 offset = client::kUnknown;
    qint64 timestampMs = client::kUnknown;
    QString group;     ///< the consumer group that failed; empty = the headers do not say
    QString connector; ///< of Kafka Connect
    QString exception; ///< the class of what went wrong: the cause, where that is known
    QString message;   ///< in one line or several
    QString stackTrace;
    int attempts = 0; ///< 0 = not known
    bool operator==(const DeadLetter&) const = default;
};

/// None: no header speaks of a failure.
std::optional<DeadLetter> deadLetterOf(const QList<client::Header>& headers);

/// The headers of a dead letter for `record`, which `group` has skipped in `topic`: its own, and those of the failure.
QList<client::Header> headersOfSkipped(const client::Record& record, const QString& topic, const QString& group);

/// Explains, in translated sentences, why `record` cannot stand in for the message that failed. Empty if it can.
/// By default a share group's dead letter has headers only, so sending it back would write a tombstone.
QString whyNotSendable(const client::Record& record);

/// Whether the header is there because the message failed. It goes when the message is sent back.
bool isFailureHeader(const QByteArray& name);

/// "Spring", "Kafka Connect": names, not translated.
QString nameOf(DeadLetter::Source source);

/// "o.s.k.ListenerExecutionFailedException" -> "ListenerExecutionFailedException"
QString shortName(const QString& exception);

} // namespace models::deadletters
