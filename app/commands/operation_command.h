#pragma once

#include "models/operations/operation.h"

namespace app::commands {

/// Runs `samsa NOUN VERB` with the words that follow the verb, and returns the exit code.
int runOperation(const models::operations::Operation& operation, const QByteArrayList& words);

/// Runs `samsa send`, which differs from its operation only in that it reads standard input if it is given no value.
int runSend(const models::operations::Operation& operation, const QByteArrayList& words);

} // namespace app::commands
