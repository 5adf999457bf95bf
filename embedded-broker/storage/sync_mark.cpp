#include "embedded-broker/storage/sync_mark.h"

#include <fmt/format.h>

namespace broker::storage {
namespace {

std::string markBeside(const std::string& segment) {
    return segment.substr(0, segment.rfind('/')) + "/samsa.synced";
}

/// All marks have the same length, so they sort like the places that they name.
std::string markOf(const std::string& segment, std::uint64_t position) {
    return fmt::format("{} {:020}\n", segment.substr(segment.rfind('/') + 1), position);
}

} // namespace

void SyncMark::written(const std::string& segment, std::uint64_t end) {
    m_path = markBeside(segment);
    m_written = markOf(segment, end);
}

void SyncMark::synced(Disk& disk) {
    if (m_written == m_stored)
        return;
    // The first mark of a run, and one that a truncation has moved back, must survive a power cut.
    const auto store = [&]() -> Result<void> {
        if (m_stored.empty() || m_written < m_stored)
            return writeFileAtomically(disk, m_path, m_written);
        const auto file = TRY(disk.open(m_path, OpenMode::ReadWrite));
        return file->writeAt(0, asBytes(m_written));
    };
    m_stored = store() ? m_written : std::string(); // After a failure, the next sync tries again.
}

bool SyncMark::covers(Disk& disk, const std::string& segment, std::uint64_t position) {
    const auto mark = readWholeFile(disk, markBeside(segment)).value_or("");
    const auto place = markOf(segment, position);
    return mark.size() != place.size() || !mark.ends_with('\n') || place < mark;
}

} // namespace broker::storage
