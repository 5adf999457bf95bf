#pragma once
// What the operations on topics share.

#include "models/base/certainty.h"
#include "models/client/kafka_types.h"
#include "models/operations/operation.h"

namespace models::topics {

/// NotFound if the login sees no such topic. `what` names the attempt in the error.
Result<client::TopicState> findTopic(operations::Context& context, const QString& name, const QString& what);

/// Returns the setting's value, or nothing if the login may not read the topic's settings.
std::optional<QString> topicSetting(operations::Context& context, const QString& topic, const QString& name);

inline constexpr int kReadersListedMax = 20; ///< changes::groupsOf() stops there.

/// Starts the requests of warnOfReaders() in the background. Call it before other slow reads.
void startLookingForReaders(operations::Context& context);
/// Lists the groups that have offsets in the topic as affected, warns about them, and says so if there may be others.
void warnOfReaders(operations::Context& context, const QString& topic, operations::Plan& plan);

/// Adds a harm if the topic is the one in which a schema registry keeps its data.
void protectRegistryTopic(const QString& topic, operations::Plan& plan);

/// "1 message", "1,204 messages"
QString messagesText(qint64 count);
/// "Up to 1,204 messages will be permanently deleted." The count comes from offsets, so it is an upper bound.
QString deletionSentence(qint64 count);

/// Turns an exact count of offsets into an upper bound if the cleanup policy includes compaction.
Figure allowingForCompaction(Figure messages, const QString& cleanupPolicy);

/// The option that names one existing topic for kafka-topics.sh, which reads it as a regular expression.
QString topicOption(const QString& topic);

/// The positional parameter "topic".
operations::Parameter topicParameter(const QString& help, bool repeated = false);

} // namespace models::topics
