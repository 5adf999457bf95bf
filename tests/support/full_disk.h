#pragma once
// A disk that is full for this process, without any privilege.

#include <csignal>
#include <sys/resource.h>

namespace tests {

/// While it exists, no file can grow beyond `bytes`, and a write fails with EFBIG. That includes a file that receives
/// the test's output, so check results only afterwards.
class FullDisk {
public:
    explicit FullDisk(rlim_t bytes = 0)
        : m_handler(std::signal(SIGXFSZ, SIG_IGN)) {
        ::getrlimit(RLIMIT_FSIZE, &m_before);
        const rlimit limit{bytes, m_before.rlim_max};
        ::setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FullDisk() {
        ::setrlimit(RLIMIT_FSIZE, &m_before);
        std::signal(SIGXFSZ, m_handler);
    }
    FullDisk(const FullDisk&) = delete;
    FullDisk& operator=(const FullDisk&) = delete;

private:
    void (*m_handler)(int);
    rlimit m_before{};
};

/// Returns what `work` returns on a full disk.
auto onFullDisk(const auto& work, rlim_t bytes = 0) {
    const FullDisk full(bytes);
    return work();
}

} // namespace tests
