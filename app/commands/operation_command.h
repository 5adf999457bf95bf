#pragma once

#include "app/commands/syntax.h"

namespace app::commands {

/// Runs `samsa NOUN VERB` with the words that follow the verb, and returns the exit code.
int runOperation(const models::operations::Operation& operation, const QByteArrayList& words);

/// Runs `samsa send`, which differs from its operation only in that it reads standard input if it is given no value.
models::Result<int> runSend(const Parsed& parsed);
Syntax sendSyntax();

/// Runs `samsa review`, which is the short name of `samsa finding list`.
models::Result<int> runReview(const Parsed& parsed);
Syntax reviewSyntax();

} // namespace app::commands
