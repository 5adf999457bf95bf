#pragma once
// The commands that are one word. Dispatch, help, completion, the man pages and the reference all read this table.

#include "app/commands/syntax.h"

namespace app::commands {

struct Command {
    QString name;
    QString summary;              ///< Its line in `samsa --help`.
    Syntax (*syntax)() = nullptr; ///< It is null if another program runs the command.
    /// Returns the exit code. It is called only with valid arguments, and the caller prints its error.
    models::Result<int> (*run)(const Parsed&) = nullptr;
};

const QList<Command>& commandTable();
/// Returns null unless this program runs such a command.
const Command* findCommand(const QString& name);
/// Runs the command with the words that follow its name, and returns the exit code.
int runCommand(const Command& command, const QByteArrayList& words);

} // namespace app::commands
