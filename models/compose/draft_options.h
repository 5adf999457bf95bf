#pragma once
// The options that `send`, `topic send` and `produce` share. Most are rows of the table in models/replay. A draft holds
// those that the page Compose can edit, and an Order holds the others.

#include "models/compose/destination.h"
#include "models/replay/send_option.h"

namespace models::compose {

/// The options --format and --key-format, which readFormat() reads.
QList<operations::Parameter> formatParameters();
/// All options that `send` and `topic send` share, except those for the content of the key and the value.
QList<operations::Parameter> draftParameters(replay::Command command);

/// Sets the draft's partition, timestamp, partitioner, rate and schemas. Returns the other options of sending.
Result<replay::Order> readDraftOptions(replay::Command command, const operations::Arguments& arguments, Draft& draft);
/// The reverse of readDraftOptions(). With a destination, the schemas are named as they were loaded.
QStringList draftOptionWords(replay::Command command, const Draft& draft, const Destination* destination,
                             replay::Order order);

/// Decides how the part is written. If `isNew`, it has no format yet and gets the topic's.
Result<void> readFormat(const operations::Arguments& arguments, const sending::TopicProfile& profile, bool ofKey,
                        bool isNew, DraftPart& part);

/// Decides between the topic's event types, or asks for one. The text of a part can only decide if `hasOneText`, which
/// says that the draft's texts are those of all messages.
Result<void> chooseEventTypes(const client::ClientConfig& config, const sending::TopicProfile& profile, bool hasOneText,
                              Draft& draft);

} // namespace models::compose
