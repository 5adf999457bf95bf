#pragma once
// The options with which commands say how keys and values are decoded.

#include "models/operations/operation.h"
#include "models/serdes/decoder.h"

namespace app::common {

struct DecodingOptions {
    QString schema, keySchema;   ///< These are files.
    QString message;             ///< Protobuf's type in `schema`.
    QString program, keyProgram; ///< These are commands.
};

/// For the keys and for the values. It fails if a file cannot be used or a program does not exist.
models::Result<std::pair<models::serdes::Choice, models::serdes::Choice>> choicesOf(const DecodingOptions& options);

/// Reads options of the form [TOPIC=]FILE and [TOPIC=]COMMAND into the choices for each topic's values. One without a
/// topic is for all other topics. The topics must exist, or a mistyped one would silently go without its decoder.
models::Result<QMap<QString, models::serdes::Choice>>
choicesByTopic(models::operations::Context& context, const QStringList& schemas, const QStringList& programs);

} // namespace app::common
