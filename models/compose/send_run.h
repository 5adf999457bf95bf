#pragma once
// Inside models/compose: the parts of SendMessages that its plan, its sending and its command share.

#include "models/compose/composer.h"
#include "models/compose/send_messages.h"

namespace models::compose {

/// Makes the change's message with this number, from 0 on. An error is a sentence, and may quote the message.
std::expected<void, QString> composeMessage(const SendMessages& change, Composer& composer, qint64 number,
                                            client::Record& record);

/// Sends a planned change, and tells its control how many messages have arrived. The result is a text for the audit
/// log.
Result<QString> runSend(const SendMessages& change, const client::ApprovedPlan& approved, operations::Context& context);

/// Whether the seed makes a difference.
bool usesPlaceholders(const Draft& draft);

/// The `samsa topic send` command for a verbatim message.
QStringList topicSendWords(const Draft& draft);

/// The options of `samsa send`. Without content, as for the audit log, texts are named as files.
QStringList sendOptions(const Draft& draft, const Destination* destination, bool withContent);

} // namespace models::compose
