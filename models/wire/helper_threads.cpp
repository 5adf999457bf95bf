#include "models/wire/helper_threads.h"

#include "models/base/task.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>

namespace models::wire {

struct HelperThreads::Shared {
    std::mutex mutex; ///< guards all below
    std::condition_variable changed;
    std::deque<Work> waiting;
    int threads = 0;
    int idle = 0;
    bool stopped = false;

    static void serve(const std::shared_ptr<Shared>& shared) {
        constexpr auto kIdleMax = std::chrono::seconds(2);
        std::unique_lock lock(shared->mutex);
        for (;;) {
            ++shared->idle;
            shared->changed.wait_for(lock, kIdleMax, [&shared] { return shared->stopped || !shared->waiting.empty(); });
            --shared->idle;
            if (shared->waiting.empty()) {
                --shared->threads;
                return;
            }
            auto work = std::move(shared->waiting.front());
            shared->waiting.pop_front();
            lock.unlock();
            work();
            work = {};
            lock.lock();
        }
    }
};

HelperThreads::HelperThreads()
    : m_shared(std::make_shared<Shared>()) {}

HelperThreads::~HelperThreads() {
    const std::lock_guard lock(m_shared->mutex);
    m_shared->stopped = true;
    m_shared->waiting.clear();
    m_shared->changed.notify_all();
}

void HelperThreads::run(Work work) {
    const std::lock_guard lock(m_shared->mutex);
    m_shared->waiting.push_back(std::move(work));
    if (static_cast<int>(m_shared->waiting.size()) > m_shared->idle && m_shared->threads < kThreadsMax) {
        ++m_shared->threads;
        task::startThread("wire-helper", [shared = m_shared] { Shared::serve(shared); });
    }
    m_shared->changed.notify_one();
}

} // namespace models::wire
