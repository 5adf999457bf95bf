#include "embedded-broker/platform/terminal.h"

#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/screen.h"

#include <cstdlib>
#include <cwchar>
#include <mutex>
#include <string_view>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace platform {

namespace {

std::mutex silencedMutex; ///< Guards the next two.
int silencedTerminal = -1;
termios settingsBefore{};

std::string readLine(int terminal) {
    std::string line;
    for (char byte = 0; read(terminal, &byte, 1) > 0 && byte != '\n';)
        line += byte;
    return line;
}

/// The result is invalid unless a person can see standard error.
Descriptor openTerminal() {
    return isTerminal(kStandardError) ? openFile("/dev/tty", Open::ReadWrite) : Descriptor();
}

void discard(int stream) {
    ::dup2(duplicate(openFile("/dev/null", Open::ReadWrite).get()).get(), stream);
}

} // namespace

bool isTerminal(int descriptor) {
    return ::isatty(descriptor) != 0;
}

std::string readAnswer(const std::string& question) {
    ::tcflush(kStandardInput, TCIFLUSH);
    writeAll(kStandardError, question);
    return readLine(kStandardInput);
}

std::optional<std::string> readTerminalAnswer(const std::string& question) {
    const Descriptor terminal = openTerminal();
    // A job in the background would be stopped by reading the terminal.
    if (!terminal || ::tcgetpgrp(terminal.get()) != ::getpgrp())
        return std::nullopt;
    ::tcflush(terminal.get(), TCIFLUSH);
    writeAll(terminal.get(), question);
    return readLine(terminal.get());
}

std::optional<std::string> readSecretAnswer(const std::string& question) {
    const Descriptor terminal = openTerminal();
    std::unique_lock lock(silencedMutex);
    if (!terminal || ::tcgetattr(terminal.get(), &settingsBefore) != 0)
        return std::nullopt;
    termios silent = settingsBefore;
    silent.c_lflag = (silent.c_lflag & ~static_cast<tcflag_t>(ECHO)) | ECHONL;
    silencedTerminal = terminal.get();
    ::tcsetattr(terminal.get(), TCSAFLUSH, &silent);
    lock.unlock();
    writeAll(terminal.get(), question);
    std::string secret = readLine(terminal.get());
    lock.lock();
    ::tcsetattr(std::exchange(silencedTerminal, -1), TCSANOW, &settingsBefore);
    return secret;
}

void restoreTerminal() {
    const std::scoped_lock lock(silencedMutex);
    if (silencedTerminal < 0)
        return;
    ::tcsetattr(silencedTerminal, TCSAFLUSH, &settingsBefore);
    writeAll(silencedTerminal, "\n");
}

Descriptor leaveTerminal() {
    Descriptor output = duplicate(kStandardOutput);
    for (const int stream : {kStandardInput, kStandardOutput, kStandardError})
        discard(stream);
    ::setsid();
    return output;
}

void discardStandardError() {
    discard(kStandardError);
}

int columnsOf(char32_t character) {
    const int columns = ::wcwidth(static_cast<wchar_t>(character));
    return columns < 0 ? 1 : columns;
}

std::optional<int> screenColumns() {
    winsize size{};
    if (::ioctl(kStandardOutput, TIOCGWINSZ, &size) != 0 || size.ws_col == 0)
        return std::nullopt;
    return size.ws_col;
}

bool screenShowsUnicode() {
    // Qt may have changed the locale of the process, so the user's own is read from the environment.
    for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
        const char* value = std::getenv(name); // NOLINT(concurrency-mt-unsafe)
        if (const std::string_view locale = value != nullptr ? value : ""; !locale.empty())
            return locale.contains("UTF") || locale.contains("utf");
    }
    return false;
}

} // namespace platform
