#pragma once
// What the headers of a message say of its failure. Any thread.
//
// | who | headers |
// |---|---|
// | Spring's dead letters | kafka_dlt-original-topic, kafka_dlt-exception-fqcn, ...; numbers are big-endian |
// | Spring's non-blocking retries | kafka_original-topic, kafka_exception-fqcn, retry_topic-attempts, ...; the same |
// | Spring Cloud Stream | x-original-topic, x-exception-fqcn, ...; numbers are big-endian |
// | SmallRye (Quarkus) | dead-letter-topic, dead-letter-reason, ...; numbers are text |
// | SmallRye's delayed retries | delayed-retry-topic, delayed-retry-reason, ...; the newest failure comes first |
// | SmallRye's deserializers | deserialization-failure-topic, deserialization-failure-reason, ...; no offset |
// | Silverback | x-source-topic, x-failure-reason, ...; numbers are text |
// | Karafka | source_topic, source_attempts, ..., which began with original_ before 2.5; numbers are text |
// | the user's applications | whatever setOwnFailureHeaders() names; numbers are text or big-endian |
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
    enum class Source {
        Spring,
        SpringRetry,
        Connect,
        Streams,
        SpringCloudStream,
        SmallRye,
        ShareGroup,
        Samsa,
        SmallRyeRetry,
        SmallRyeDeserializer,
        Silverback,
        Karafka,
        Own
    };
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

/// Whether a header of this name may be there because the message failed.
bool isFailureHeader(const QByteArray& name);
/// The headers that are there because the message failed. A name that applications use too, such as source_topic,
/// counts only if the other headers show that a framework has written it.
QList<Header> failureHeadersOf(const QList<Header>& headers);
/// Removes those headers, as for a message that is sent back.
void removeFailureHeaders(QList<Header>& headers);

/// The headers of an application that writes dead letters in its own way. Only `topic` is required.
struct FailureHeaderNames {
    QByteArray topic = {}, partition = {}, offset = {}, timestamp = {}, exception = {}, message = {}, group = {};
    bool operator==(const FailureHeaderNames&) const = default;
};
/// Makes these names known to the whole process, because masks must follow a letter wherever it is read.
void setOwnFailureHeaders(const QList<FailureHeaderNames>& all);

/// Whether the header's value is a topic in which the message has failed. It is fast enough for every message.
bool namesFailedTopic(std::string_view name);

/// "Spring", "Kafka Connect"
QString nameOf(DeadLetter::Source source);

/// "o.s.k.ListenerExecutionFailedException" -> "ListenerExecutionFailedException"
QString shortName(const QString& exception);

} // namespace models::client
