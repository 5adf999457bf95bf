#pragma once

#include <QByteArrayList>

namespace app::commands {

/// Runs `samsa undo` with the words that follow it, and returns the exit code.
int runUndo(const QByteArrayList& words);

} // namespace app::commands
