#pragma once

#include "models/operations/operation.h"

namespace app::commands {

/// Runs `samsa NOUN VERB` with the words that follow the verb, and returns the exit code.
int runOperation(const models::operations::Operation& operation, const QByteArrayList& words);

} // namespace app::commands
