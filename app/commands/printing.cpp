#include "app/commands/printing.h"

#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "embedded-broker/platform/descriptor.h"

#include <QJsonDocument>
#include <cerrno>
#include <cstring>

namespace app::commands {

using namespace Qt::StringLiterals;

int printOutput(const QString& text, int code) {
    if (const std::string bytes = text.toStdString();
        platform::writeAll(platform::kStandardOutput, bytes) || errno == EPIPE)
        return code;
    const QString reason = QString::fromLocal8Bit(std::strerror(errno));
    common::printToStderr(Text::tr("cannot write to standard output (%1)").arg(reason));
    return kFailure;
}

QString jsonText(const QJsonObject& json, bool inOneLine) {
    // Qt escapes only the characters below a space. Those escaped here can occur only inside strings.
    const QString plain = QString::fromUtf8(inOneLine ? QJsonDocument(json).toJson(QJsonDocument::Compact) + '\n'
                                                      : QJsonDocument(json).toJson());
    QString text;
    text.reserve(plain.size());
    for (const QChar character : plain) {
        const auto category = character.category();
        const bool isInvisible = category == QChar::Other_Control || category == QChar::Other_Format ||
                                 category == QChar::Separator_Line || category == QChar::Separator_Paragraph;
        if (isInvisible && character != u'\n')
            text += u"\\u%1"_s.arg(static_cast<uint>(character.unicode()), 4, 16, QLatin1Char('0'));
        else
            text += character;
    }
    return text;
}

int printError(const models::Error& error, bool json, QJsonObject document, bool inOneLine) {
    for (const auto& line : error.toString().split(u'\n'))
        common::printToStderr(line);
    const int code = common::exitCodeOf(error);
    if (!json)
        return code;
    QJsonObject described{{u"code"_s, toString(error.code)}, {u"message"_s, error.toString()}};
    if (error.kafkaCode != 0)
        described.insert(u"kafkaCode"_s, error.kafkaCode);
    document.insert(u"error"_s, described);
    return printOutput(jsonText(document, inOneLine), code);
}

} // namespace app::commands
