#pragma once
// How far the metadata log has been synced, kept in its file "samsa.synced". A power cut can keep the end of a write
// and lose its middle. Without the mark, that hole would look like damage, and two controllers with a damaged log
// cannot elect a leader.
//
// Like the journal's marks, it is written after each sync and is not synced itself, so it may lag after a power cut.

#include "embedded-broker/base/disk.h"

#include <string>

namespace broker::storage {

class SyncMark {
public:
    /// The log now ends at this byte of this segment file.
    void written(const std::string& segment, std::uint64_t end);
    /// All that was written is on disk. Blocking.
    void synced(Disk& disk);
    /// Whether this byte of this segment file counts as synced. Without a readable mark, all do. Blocking.
    [[nodiscard]] static bool covers(Disk& disk, const std::string& segment, std::uint64_t position);

private:
    std::string m_path;
    std::string m_written;
    std::string m_stored;
};

} // namespace broker::storage
