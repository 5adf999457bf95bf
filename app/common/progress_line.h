#pragma once
// The progress of a command that blocks, on standard error. A terminal gets one line that changes.

#include <QString>
#include <functional>
#include <future>
#include <thread>

namespace app::common {

class ProgressLine {
public:
    /// Another thread calls the functions until this object is gone. Either may be null. `tick` is called every 25 ms.
    explicit ProgressLine(std::function<QString()> line, std::function<void()> tick = {});
    ~ProgressLine();
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;

private:
    std::promise<void> m_over;
    std::thread m_reporter;
};

} // namespace app::common
