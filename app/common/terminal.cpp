#include "app/common/terminal.h"

#include "app/common/interrupts.h"
#include "app/common/text.h"
#include "models/base/format.h"
#include "models/serdes/decode.h"

#include <QFile>
#include <cerrno>
#include <cstdio>
#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

namespace app::common {
namespace {

using models::ErrorCode;
using models::fail;

constexpr qint64 kSecretBytesMax = 1 << 20;
constexpr qint64 kReadBytes = 64 << 10;
const char* messagePrefix = "samsa";

QByteArray readTypedLine(int terminal) {
    QByteArray line;
    for (char byte = 0;;) {
        const auto count = ::read(terminal, &byte, 1);
        if (count < 0 && errno == EINTR)
            continue;
        if (count <= 0 || byte == '\n')
            return line;
        line += byte;
    }
}

} // namespace

void setMessagePrefix(const char* prefix) {
    messagePrefix = prefix;
}

void printToStderr(const QString& text) {
    std::fprintf(stderr, "%s: %s\n", messagePrefix, qUtf8Printable(models::serdes::safeText(text)));
}

bool canAsk() {
    return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0;
}

QString ask(const QString& question) {
    ::tcflush(STDIN_FILENO, TCIFLUSH); // What was typed before the question is no answer to it.
    std::fprintf(stderr, "%s ", qUtf8Printable(models::serdes::safeText(question)));
    return QString::fromUtf8(readTypedLine(STDIN_FILENO));
}

models::Result<QByteArray> askSecret(const QString& question) {
    const int terminal = ::isatty(STDERR_FILENO) != 0 ? ::open("/dev/tty", O_RDWR | O_CLOEXEC) : -1;
    termios before{};
    if (terminal < 0 || ::tcgetattr(terminal, &before) != 0) {
        if (terminal >= 0)
            ::close(terminal);
        return fail(ErrorCode::Locked, {}, Text::tr("there is no terminal on which to ask for a password"));
    }
    termios silent = before;
    silent.c_lflag = (silent.c_lflag & ~static_cast<tcflag_t>(ECHO)) | ECHONL;
    restoreOnInterrupt(terminal, &before);
    ::tcsetattr(terminal, TCSAFLUSH, &silent);
    ::dprintf(terminal, "%s ", qUtf8Printable(models::serdes::safeText(question)));
    QByteArray secret = readTypedLine(terminal);
    ::tcsetattr(terminal, TCSANOW, &before);
    restoreOnInterrupt(-1, nullptr);
    ::close(terminal);
    return secret;
}

models::Result<QByteArray> readInput(const QString& option, const QString& path, qint64 bytesMax) {
    QFile file(path);
    const auto mode = QIODevice::ReadOnly | QIODevice::Unbuffered;
    if (!(path == u"-" ? file.open(STDIN_FILENO, mode) : file.open(mode)))
        return fail(ErrorCode::Invalid, option, Text::tr("the file cannot be opened: %1").arg(file.errorString()));
    QByteArray content;
    QByteArray piece(kReadBytes, Qt::Uninitialized);
    for (;;) {
        const qint64 count = file.read(piece.data(), piece.size());
        if (count < 0)
            return fail(ErrorCode::Invalid, option, Text::tr("the file cannot be read: %1").arg(file.errorString()));
        if (count == 0)
            return content;
        if (content.size() + count > bytesMax)
            return fail(ErrorCode::Invalid, option,
                        Text::tr("the file is larger than %1").arg(models::format::bytes(bytesMax)));
        content.append(piece.constData(), count);
    }
}

models::Result<QByteArray> readSecret(const QString& option, const QString& path) {
    QByteArray secret = TRY(readInput(option, path, kSecretBytesMax));
    if (secret.endsWith('\n'))
        secret.chop(secret.endsWith("\r\n") ? 2 : 1);
    if (secret.isEmpty())
        return fail(ErrorCode::Invalid, option, Text::tr("the file is empty"));
    return secret;
}

} // namespace app::common
