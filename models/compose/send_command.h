#pragma once
// The options and commands that stand for a draft.

#include "models/compose/destination.h"
#include "models/operations/operation.h"
#include "models/replay/order.h"

namespace models::compose {

/// Whether the seed makes a difference.
bool usesPlaceholders(const Draft& draft);

/// The `samsa topic send` command for a message without placeholders. `destination` may be null.
QStringList topicSendWords(const Draft& draft, const Destination* destination, const replay::Order& order);

/// The options of `samsa send`. Without content, as for the audit log, texts are named as files.
QStringList sendOptions(const Draft& draft, const Destination* destination, const replay::Order& order,
                        bool withContent);

/// The `samsa send` command that sends the same messages, with their content, for "Show as a command". It fails for
/// what the command cannot say, such as an edited message in a format of its own.
Result<QString> sendCommand(const Draft& draft, const Destination& destination, const operations::ClusterInfo& cluster);

} // namespace models::compose
