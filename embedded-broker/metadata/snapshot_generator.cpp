#include "embedded-broker/metadata/snapshot_generator.h"

#include "embedded-broker/base/log.h"

#include <algorithm>
#include <utility>

namespace broker::metadata {

namespace {
constexpr std::uint64_t kBytesWorthAStop = 256U << 10; ///< a few thousand records
} // namespace

SnapshotGenerator::SnapshotGenerator(Options options, Scheduler& scheduler, Write write)
    : m_options(options), m_scheduler(scheduler), m_write(std::move(write)), m_since(scheduler.now()) {}

SnapshotGenerator::~SnapshotGenerator() { *m_alive = false; }

void SnapshotGenerator::loaded(WallMs timestamp) {
    m_unwritten.reset();
    m_bytes = 0;
    m_since = m_scheduler.now();
    m_timestamp = std::max(m_timestamp, timestamp);
}

void SnapshotGenerator::changed(const ImagePtr& image, std::uint64_t bytes, WallMs timestamp, bool inTransaction) {
    m_bytes += bytes;
    m_timestamp = std::max(m_timestamp, timestamp);
    m_unwritten = inTransaction ? nullptr : image;
    const bool late = m_options.interval > Duration::zero() && m_scheduler.now() - m_since >= m_options.interval;
    if (!m_stopped && !m_writing && m_unwritten && (m_bytes >= m_options.bytes || late))
        write();
}

void SnapshotGenerator::stop(std::function<void()> done) {
    m_stopped = true;
    if (!m_writing && (!m_unwritten || m_bytes < kBytesWorthAStop))
        return done();
    m_onStopped = std::move(done);
    if (!m_writing)
        write();
}

void SnapshotGenerator::write() {
    m_writing = true;
    m_bytes = 0;
    m_since = m_scheduler.now();
    const ImagePtr image = std::exchange(m_unwritten, nullptr);
    m_write(image, m_timestamp, [this, alive = m_alive, offset = image->offset()](Result<void> written) {
        if (!*alive)
            return;
        m_writing = false;
        if (written)
            log::info("metadata", "Wrote a metadata snapshot up to offset {}.", offset);
        else // the log still has everything: the next one comes when it is due
            log::warning("metadata", "Could not write a metadata snapshot up to offset {}: {}", offset,
                         written.error().message);
        if (const auto stopped = std::exchange(m_onStopped, nullptr))
            stopped();
    });
}

} // namespace broker::metadata
