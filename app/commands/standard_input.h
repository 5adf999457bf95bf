#pragma once
// Standard input as a file: an import reads it twice, once before anything is sent.

#include "models/base/error.h"

namespace app::commands {

/// Copies all of standard input to a temporary file, and returns a path that is valid as long as this process lives.
/// Nothing is left of it however the program ends. An interrupt ends the program, because Ctrl+C also ends the program
/// that writes the input, and what has come until then would look complete.
models::Result<QString> spoolStandardInput();

} // namespace app::commands
