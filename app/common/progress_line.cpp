#include "app/common/progress_line.h"

#include "embedded-broker/platform/terminal.h"

#include <cstdio>

namespace app::common {

ProgressLine::ProgressLine(std::function<QString()> line, std::function<void()> tick)
    : m_reporter([line = std::move(line), tick = std::move(tick), ended = m_over.get_future()] {
        using namespace std::chrono_literals;
        using Clock = std::chrono::steady_clock;
        const bool terminal = platform::isTerminal(platform::kStandardError);
        auto nextLine = Clock::now() + (terminal ? 300ms : 2000ms);
        bool lineOpen = false;
        while (ended.wait_for(25ms) == std::future_status::timeout) {
            if (tick)
                tick();
            if (!line || Clock::now() < nextLine)
                continue;
            nextLine = Clock::now() + (terminal ? 200ms : 2000ms);
            const QString text = line();
            if (text.isEmpty())
                continue;
            std::fprintf(stderr, terminal ? "\r\033[K%s" : "samsa: %s\n", text.toUtf8().constData());
            lineOpen = terminal;
        }
        if (lineOpen)
            std::fputs("\r\033[K", stderr);
    }) {}

ProgressLine::~ProgressLine() {
    m_over.set_value();
    m_reporter.join();
}

} // namespace app::common
