#pragma once
// The name that a user has probably meant. Any thread.

#include "models/search/decoded_fields.h"

#include <QStringList>

namespace models::search {

/// Whether one letter is missing, extra or wrong, or two are swapped. It ignores case.
bool isTypoOf(const QString& typed, const QString& name);

/// The name in this message that `typed` may misspell, such as headers.correlationId for headers.correlation_id, or an
/// empty text. `place` is the header, key or value that `typed` names. It may wait for a schema.
QString similarName(const QString& typed, Operand::Kind place, const wire::RawRecord& record, const Decoders& decoders);

} // namespace models::search
