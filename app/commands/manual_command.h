#pragma once
// `samsa help PAGE [SECTION]` and `samsa help manual [PAGE [SECTION]]`. app/main.cpp has already turned
// `samsa help WORDS` into `samsa WORDS --help`.

#include "models/base/error.h"

#include <QStringList>
#include <optional>

namespace app::commands {

/// Prints what the words ask for, and returns the exit code. Returns nothing if they are not about the manual, or if
/// they begin with a command.
std::optional<int> printManual(const QStringList& words);

/// The error for a word that is neither a command nor a page, with the one that was probably meant.
models::Error unknownHelpSubject(const QString& word);

/// The last lines of a command's help, if a page has the same name or its plural. Otherwise it is empty.
QString manualPointer(const QString& command);

/// What can follow `samsa help` and these words: pages, commands, verbs or sections.
QStringList helpSubjects(const QStringList& words);

} // namespace app::commands
