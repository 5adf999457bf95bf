#include "embedded-broker/storage/removals.h"

#include "embedded-broker/base/log.h"
#include "embedded-broker/storage/pool_keys.h"

#include <utility>

namespace broker::storage {
namespace {

constexpr Duration kRetry = seconds(60);

} // namespace

Removals::Removals(Disk& disk, Scheduler& scheduler, DiskPool& pool)
    : m_disk(disk)
    , m_scheduler(scheduler)
    , m_pool(pool)
    , m_self(std::make_shared<Removals*>(this)) {}

Removals::~Removals() {
    *m_self = nullptr;
    m_scheduler.cancel(m_retryTimer);
}

void Removals::remove(std::string directory) {
    m_waiting.push_back(std::move(directory));
    next();
}

void Removals::next() {
    if (m_running || m_waiting.empty())
        return;
    m_running = true;
    auto removed = std::make_shared<Result<void>>();
    m_pool.submit(
        keyOf(PoolKey::Removal),
        [removed, &disk = m_disk, directory = m_waiting.front()] { *removed = disk.removeTree(directory); },
        [removed, self = m_self] {
            if (!*self)
                return;
            auto& all = **self;
            all.m_running = false;
            auto directory = std::move(all.m_waiting.front());
            all.m_waiting.pop_front();
            if (!*removed) {
                log::warning("storage", "{} still exists; will retry: {}", directory, removed->error().message);
                all.m_failed.push_back(std::move(directory));
                if (all.m_retryTimer == 0)
                    all.m_retryTimer = all.m_scheduler.after(kRetry, [self] {
                        if (!*self)
                            return;
                        (*self)->m_retryTimer = 0;
                        for (auto& each : std::exchange((*self)->m_failed, {}))
                            (*self)->remove(std::move(each));
                    });
            }
            all.next();
        });
}

} // namespace broker::storage
