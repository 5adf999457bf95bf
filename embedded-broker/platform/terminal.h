#pragma once
// The user's terminal or console.

#include "embedded-broker/platform/descriptor.h"

#include <optional>

namespace platform {

bool isTerminal(int descriptor);
/// Reads a line from standard input, after dropping what was typed before. It is empty at the end of input.
std::string readAnswer(const std::string& question);
/// Asks on the terminal, even if standard input is a pipe or a file. Returns nothing if there is no terminal.
std::optional<std::string> readTerminalAnswer(const std::string& question);
/// Asks on the terminal, without echo. Returns nothing if there is no terminal.
std::optional<std::string> readSecretAnswer(const std::string& question);
/// Turns the echo on again if readSecretAnswer() is waiting. Call it before the process exits. Any thread.
void restoreTerminal();
/// Makes sure that neither this program nor one that it starts can ask or print anything. Returns the real standard
/// output.
Descriptor leaveTerminal();
void discardStandardError();
/// A Chinese character takes two columns, and a combining accent none.
int columnsOf(char32_t character);

} // namespace platform
