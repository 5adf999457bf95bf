#pragma once
// Completes the names of topics, groups, subjects, brokers and connections. The scripts that app/install/help_pages.py
// writes know the commands and options, and call `samsa __complete` for names.

#include <QByteArrayList>
#include <QString>

namespace app::commands {

/// A command line up to the cursor, split as a shell would split it. Nothing in it is expanded or run.
struct TypedLine {
    QByteArrayList words; ///< The last one is being typed, and may be empty.
    char openQuote = 0;
    bool endsInBackslash = false;
};
TypedLine splitLine(const QByteArray& line);

/// Escapes `text` so that a shell reads it literally when it is appended to the line.
QByteArray continuation(const TypedLine& line, const QByteArray& text);

/// `samsa __complete LINE` prints the words that can replace the last one of LINE. `samsa __complete LINE WORD` is for
/// bash, which replaces only WORD and does not quote: it prints WORD with each escaped continuation. It never asks or
/// complains, and gives up after two seconds.
int runCompletion(const QByteArrayList& words);

} // namespace app::commands
