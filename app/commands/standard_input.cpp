#include "app/commands/standard_input.h"

#include "app/common/interrupts.h"
#include "embedded-broker/platform/files.h"

#include <QDir>
#include <QFile>
#include <cerrno>
#include <cstring>
#include <vector>

namespace app::commands {

SpooledInput keepStandardInput() {
    const auto failed = [] { return SpooledInput{{}, QString::fromLocal8Bit(std::strerror(errno))}; };
    auto [file, path] = platform::scratchFile(QFile::encodeName(QDir::tempPath()).toStdString());
    if (!file)
        return failed();
    std::vector<char> piece(1 << 20);
    for (std::int64_t got = 0; (got = platform::read(platform::kStandardInput, piece.data(), piece.size())) != 0;)
        if (got < 0 || !platform::writeAll(file.get(), {piece.data(), static_cast<std::size_t>(got)}))
            return failed();
    common::handleInterrupts();
    file.release(); // It stays open as long as the process lives.
    return {QFile::decodeName(path.c_str()), {}};
}

} // namespace app::commands
