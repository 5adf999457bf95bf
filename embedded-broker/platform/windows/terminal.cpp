#include "embedded-broker/platform/terminal.h"

#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/screen.h"
#include "embedded-broker/platform/windows/native.h"

#include <atomic>
#include <cstdio>

namespace platform {

using namespace native;

namespace {

std::atomic<HANDLE> silencedConsole = nullptr;
DWORD modeBefore = 0;

std::string readLine(HANDLE console) {
    std::wstring line;
    DWORD count = 0;
    for (wchar_t letter = 0; ::ReadConsoleW(console, &letter, 1, &count, nullptr) && count == 1 && letter != L'\n';)
        if (letter != L'\r')
            line += letter;
    return narrow(line);
}

/// The result is invalid unless a person can see standard error.
Descriptor openConsole() {
    return isTerminal(kStandardError) ? openFile("//./CONIN$", Open::ReadWrite) : Descriptor();
}

void discard(DWORD stream, std::FILE* file) {
    std::freopen("NUL", file == stdin ? "r" : "w", file);
    ::SetStdHandle(stream, handleOf(openFile("//./NUL", Open::ReadWrite).release()));
}

} // namespace

bool isTerminal(int descriptor) {
    DWORD mode = 0;
    return ::GetConsoleMode(handleOf(descriptor), &mode);
}

std::string readAnswer(const std::string& question) {
    ::FlushConsoleInputBuffer(handleOf(kStandardInput));
    writeAll(kStandardError, question);
    return readLine(handleOf(kStandardInput));
}

std::optional<std::string> readTerminalAnswer(const std::string& question) {
    const Descriptor input = openConsole();
    if (!input)
        return std::nullopt;
    ::FlushConsoleInputBuffer(handleOf(input.get()));
    writeAll(kStandardError, question);
    return readLine(handleOf(input.get()));
}

std::optional<std::string> readSecretAnswer(const std::string& question) {
    const Descriptor input = openConsole();
    const HANDLE console = handleOf(input.get());
    if (!input || !::GetConsoleMode(console, &modeBefore))
        return std::nullopt;
    silencedConsole = console;
    ::SetConsoleMode(console, modeBefore & ~ENABLE_ECHO_INPUT);
    ::FlushConsoleInputBuffer(console);
    writeAll(kStandardError, question);
    std::string secret = readLine(console);
    restoreTerminal();
    return secret;
}

void restoreTerminal() {
    if (const HANDLE console = silencedConsole.exchange(nullptr); console != nullptr) {
        ::SetConsoleMode(console, modeBefore);
        writeAll(kStandardError, "\n");
    }
}

Descriptor leaveTerminal() {
    Descriptor output = duplicate(kStandardOutput);
    discard(STD_INPUT_HANDLE, stdin);
    discard(STD_OUTPUT_HANDLE, stdout);
    discardStandardError();
    return output;
}

void discardStandardError() {
    discard(STD_ERROR_HANDLE, stderr);
}

int columnsOf(char32_t character) {
    if (character > 0xffff)
        return 2; // These are mostly emoji and rare Chinese characters.
    const auto letter = static_cast<wchar_t>(character);
    WORD type = 0;
    ::GetStringTypeW(CT_CTYPE3, &letter, 1, &type);
    if ((type & C3_NONSPACING) != 0 && (type & C3_ALPHA) == 0 && character >= 0x300)
        return 0;
    const bool isHangul = character >= 0xac00 && character <= 0xd7a3;
    const bool isWide = (type & (C3_FULLWIDTH | C3_IDEOGRAPH | C3_HIRAGANA | C3_KATAKANA)) != 0 || isHangul;
    return isWide && (type & C3_HALFWIDTH) == 0 ? 2 : 1;
}

std::optional<int> screenColumns() {
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    if (!::GetConsoleScreenBufferInfo(handleOf(kStandardOutput), &screen))
        return std::nullopt;
    return screen.srWindow.Right - screen.srWindow.Left + 1;
}

bool screenShowsUnicode() {
    return true;
}

} // namespace platform
