#pragma once

#include "app/commands/syntax.h"

namespace app::commands {

/// Returns the operation's arguments with the content of files and secrets in place of their paths. It asks on the
/// terminal for a required secret that has no file.
models::Result<Arguments> withInputs(const Syntax& syntax, const Parsed& parsed);

} // namespace app::commands
