#pragma once
// A topic can hold several event types, under several subjects or as several messages of one Protobuf schema. Consumers
// act on the type, so Samsa does not guess it.

#include "models/sending/topic_profile.h"

namespace models::sending {

/// Those of the part's event types that agree with what `choice` says.
QList<EventType> eventTypesFor(const PartProfile& part, const SchemaChoice& choice);

/// A sentence that names these event types and asks for one of them.
QString askForEventType(const QString& topic, const QList<EventType>& types, bool ofKey);

/// Completes `choice` if it leaves several event types open and `json` fits exactly one of them. Otherwise such a
/// choice is Invalid. It asks the schema registry, so only workers call it.
Result<SchemaChoice> chooseEventType(const client::ClientConfig& config, const TopicProfile& profile,
                                     const SchemaChoice& choice, bool ofKey, const std::optional<QByteArray>& json);

} // namespace models::sending
