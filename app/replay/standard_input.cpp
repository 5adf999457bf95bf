#include "app/replay/standard_input.h"

#include <QDir>
#include <QFile>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>
#include <vector>

namespace app::replay {

SpooledInput keepStandardInput() {
    const auto failed = [] { return SpooledInput{{}, QString::fromLocal8Bit(std::strerror(errno))}; };
    QByteArray name = QFile::encodeName(QDir::tempPath() + QStringLiteral("/samsa-import-XXXXXX"));
    const int file = ::mkostemp(name.data(), O_CLOEXEC);
    if (file < 0)
        return failed();
    ::unlink(name.constData());
    std::vector<char> piece(1 << 20);
    for (;;) {
        const auto got = ::read(STDIN_FILENO, piece.data(), piece.size());
        if (got == 0)
            return {QStringLiteral("/proc/self/fd/%1").arg(file), {}};
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return failed();
        for (ssize_t done = 0; done < got;) {
            const auto written = ::write(file, piece.data() + done, static_cast<std::size_t>(got - done));
            if (written < 0 && errno != EINTR)
                return failed();
            done += std::max<ssize_t>(written, 0);
        }
    }
}

} // namespace app::replay
