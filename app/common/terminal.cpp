#include "app/common/terminal.h"

#include "app/common/interrupts.h"
#include "app/common/text.h"
#include "embedded-broker/platform/terminal.h"
#include "models/base/file_text.h"
#include "models/base/format.h"
#include "models/serdes/decode.h"

#include <QFile>
#include <cstdio>

namespace app::common {
namespace {

using models::ErrorCode;
using models::fail;

constexpr qint64 kSecretBytesMax = 1 << 20;
constexpr qint64 kReadBytes = 64 << 10;
const char* messagePrefix = "samsa";

} // namespace

void setMessagePrefix(const char* prefix) {
    messagePrefix = prefix;
}

void printToStderr(const QString& text) {
    std::fprintf(stderr, "%s: %s\n", messagePrefix, qUtf8Printable(models::serdes::safeText(text)));
}

bool canAsk() {
    return platform::isTerminal(platform::kStandardInput) && platform::isTerminal(platform::kStandardError);
}

std::optional<QString> ask(const QString& question, const QString& preface) {
    const std::string text = (preface + models::serdes::safeText(question) + u' ').toStdString();
    const auto answer = canAsk() ? std::optional(platform::readAnswer(text)) : platform::readTerminalAnswer(text);
    if (!answer)
        return std::nullopt;
    return QString::fromStdString(*answer).trimmed();
}

bool isYes(const QString& answer) {
    return answer.toLower() == u"y" || answer.toLower() == u"yes";
}

models::Result<QByteArray> askSecret(const QString& question) {
    const auto secret = platform::readSecretAnswer(models::serdes::safeText(question).toStdString() + ' ');
    if (!secret)
        return fail(ErrorCode::Locked, {}, Text::tr("there is no terminal on which to ask for a password"));
    return QByteArray::fromStdString(*secret);
}

models::Result<QByteArray> readInput(const QString& option, const QString& path, qint64 bytesMax) {
    QFile file(path);
    const auto mode = QIODevice::ReadOnly | QIODevice::Unbuffered;
    if (!(path == u"-" ? file.open(platform::kStandardInput, mode) : file.open(mode)))
        return fail(ErrorCode::Invalid, option, Text::tr("the file cannot be opened: %1").arg(file.errorString()));
    QByteArray content;
    QByteArray piece(kReadBytes, Qt::Uninitialized);
    for (;;) {
        const qint64 count = file.read(piece.data(), piece.size());
        if (count < 0)
            return fail(ErrorCode::Invalid, option, Text::tr("the file cannot be read: %1").arg(file.errorString()));
        if (count == 0) {
            handleInterrupts();
            return content;
        }
        if (content.size() + count > bytesMax)
            return fail(ErrorCode::Invalid, option,
                        Text::tr("the file is larger than %1").arg(models::format::bytes(bytesMax)));
        content.append(piece.constData(), count);
    }
}

namespace {

models::Result<QByteArray> secretIn(const QString& option, QByteArray secret) {
    if (secret.endsWith('\n'))
        secret.chop(secret.endsWith("\r\n") ? 2 : 1);
    if (secret.isEmpty())
        return fail(ErrorCode::Invalid, option, Text::tr("the file is empty"));
    return secret;
}

} // namespace

models::Result<QByteArray> readSecret(const QString& option, const QString& path) {
    return secretIn(option, TRY(readInput(option, path, kSecretBytesMax)));
}

models::Result<QByteArray> readSecretText(const QString& option, const QString& path) {
    const QByteArray bytes = TRY(readInput(option, path, kSecretBytesMax));
    return secretIn(option, models::convertedIfMarked(bytes));
}

} // namespace app::common
