#pragma once

#include "app/commands/syntax.h"

namespace app::commands {

Syntax undoSyntax();
models::Result<int> runUndo(const Parsed& parsed);

} // namespace app::commands
