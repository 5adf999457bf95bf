#pragma once
// The options and commands that stand for a draft.

#include "models/compose/destination.h"
#include "models/operations/operation.h"

namespace models::compose {

/// The options --format, --subject and their kin, for the value or for the key.
QList<operations::Parameter> schemaParameters(bool ofKey);
/// Applies those options. If `isNew`, the part has no format yet and gets the topic's.
Result<void> readFormat(const operations::Arguments& arguments, const sending::TopicProfile& profile, bool ofKey,
                        bool isNew, DraftPart& part);

/// Whether the seed makes a difference.
bool usesPlaceholders(const Draft& draft);

/// The `samsa topic send` command for a message without placeholders. `destination` may be null.
QStringList topicSendWords(const Draft& draft, const Destination* destination);

/// The options of `samsa send`. Without content, as for the audit log, texts are named as files.
QStringList sendOptions(const Draft& draft, const Destination* destination, bool withContent);

/// The `samsa send` command that sends the same messages, with their content, for "Show as a command". It fails for
/// what the command cannot say, such as an edited message in a format of its own.
Result<QString> sendCommand(const Draft& draft, const Destination& destination, const operations::ClusterInfo& cluster);

} // namespace models::compose
