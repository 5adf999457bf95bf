#pragma once
// Standard input as a file: an import reads it twice, once before anything is sent.

#include <QString>

namespace app::commands {

struct SpooledInput {
    QString path;    ///< Valid as long as this process lives.
    QString problem; ///< Why the input could not be stored; empty on success.
};
/// Copies all of standard input to a temporary file. Nothing is left of it however the program ends.
SpooledInput keepStandardInput();

} // namespace app::commands
