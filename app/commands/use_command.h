#pragma once
// `samsa use`: shows, sets and clears the current cluster.

#include "app/commands/syntax.h"

namespace app::commands {

Syntax useSyntax();
models::Result<int> runUse(const Parsed& parsed);

} // namespace app::commands
