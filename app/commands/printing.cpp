#include "app/commands/printing.h"

#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "app/common/text.h"
#include "embedded-broker/platform/descriptor.h"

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
