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
/// Answers --help and wrong usage, or else calls `run` and prints its error. Returns the exit code.
int runWords(const Syntax& syntax, const QByteArrayList& words,
             const std::function<models::Result<int>(const Parsed&)>& run);
/// `words` follow the command's name.
inline int runCommand(const Command& command, const QByteArrayList& words) {
    return runWords(command.syntax(), words, command.run);
}

/// If the error is about a topic that the arguments name and the cluster lacks, it gets the sentence that all commands
/// use for that, with a suggestion. If the topic `isTarget` of messages, the error also says how to create it.
models::Error explainMissingTopic(models::Error error, const Parsed& parsed, bool isTarget = false);

} // namespace app::commands
