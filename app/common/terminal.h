#pragma once
// Messages to the user, questions, and the reading of secrets.

#include "models/base/error.h"

#include <optional>

namespace app::common {

/// Sets what messages begin with; the default is "samsa". `prefix` must outlive the program's messages.
void setMessagePrefix(const char* prefix);
/// Prints "samsa: TEXT" as one line that is safe for a terminal, whatever a broker put into the text.
void printToStderr(const QString& text);

/// Whether a person can read a question on standard error and answer it on standard input.
bool canAsk();
/// Asks on the terminal, even if standard input is a pipe, and returns the trimmed answer. Returns nothing if there is
/// no terminal. `preface` is printed first, and must be safe for a terminal.
std::optional<QString> ask(const QString& question, const QString& preface = {});
bool isYes(const QString& answer);
/// Asks on the controlling terminal without echo. Locked if there is no terminal.
models::Result<QByteArray> askSecret(const QString& question);

/// Returns the content of a file, or of standard input for "-". Errors name `option` but never the path, which may be a
/// secret that was passed by mistake.
models::Result<QByteArray> readInput(const QString& option, const QString& path, qint64 bytesMax);
/// The same for a secret: it drops the line break at the end, and refuses an empty secret.
models::Result<QByteArray> readSecret(const QString& option, const QString& path);
/// The same, but a file with a byte order mark, as Windows' tools write it, becomes plain UTF-8. The vault's password
/// is not read this way, because a vault may have been made with such a file.
models::Result<QByteArray> readSecretText(const QString& option, const QString& path);

} // namespace app::common
