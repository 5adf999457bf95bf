#pragma once
// `samsa produce`: sends the lines of standard input as they come.

#include "app/commands/syntax.h"

namespace app::commands {

Syntax produceSyntax();
models::Result<int> runProduce(const Parsed& parsed);

} // namespace app::commands
