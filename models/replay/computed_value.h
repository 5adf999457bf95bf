#pragma once
// What an SQL expression gives for a message.

#include "models/masking/masker.h"
#include "models/messages/message_export.h"
#include "models/serdes/editable.h"
#include "models/sql/formula.h"

namespace models::replay {

/// `hidden` masks what the user may not see, and may be null. An expression cannot use such a value, because its result
/// would show it. With `seesEnvelope`, it gets Kafka Connect's JSON as it is written, and otherwise the payload with
/// its decimals and times. An error is a sentence. `openedValue` keeps the message's value once it has been
/// parsed, for further expressions and for the edit.
std::expected<serdes::JsonValue, QString> computedValue(sql::Formula& formula, const client::Record& record,
                                                        const messages::Decoders& decoders, masking::Masker* hidden,
                                                        bool seesEnvelope,
                                                        std::optional<serdes::Editable>& openedValue);
/// The error for that. It quotes nothing of the message.
QString usesMaskedFieldText();

} // namespace models::replay
