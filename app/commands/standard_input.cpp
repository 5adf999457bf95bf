#include "app/commands/standard_input.h"

#include "app/common/exit_code.h"
#include "app/common/interrupts.h"
#include "app/common/terminal.h"
#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/program_end.h"

#include <QDir>
#include <QFile>
#include <cerrno>
#include <cstring>
#include <vector>

namespace app::commands {

using namespace Qt::StringLiterals;

models::Result<QString> spoolStandardInput() {
    const auto failed = [] {
        const QString why = QString::fromLocal8Bit(std::strerror(errno));
        return models::fail(models::ErrorCode::Storage, u"cannot store standard input"_s, why);
    };
    const common::InterruptScope interrupts([] {
        common::printToStderr(u"interrupted before the input was complete; nothing was sent"_s);
        platform::ProgramEnd::abandon(kInterrupted);
    });
    auto [file, path] = platform::scratchFile(QFile::encodeName(QDir::tempPath()).toStdString());
    if (!file)
        return failed();
    std::vector<char> piece(1 << 20);
    for (std::int64_t got = 0; (got = platform::read(platform::kStandardInput, piece.data(), piece.size())) != 0;)
        if (got < 0 || !platform::writeAll(file.get(), {piece.data(), static_cast<std::size_t>(got)}))
            return failed();
    common::handleInterrupts();
    file.release(); // It stays open as long as the process lives.
    return QFile::decodeName(path.c_str());
}

} // namespace app::commands
