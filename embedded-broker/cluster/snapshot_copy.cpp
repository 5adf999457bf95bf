#include "embedded-broker/cluster/snapshot_copy.h"

#include "embedded-broker/base/file_copy.h"

#include <fcntl.h>
#include <filesystem>
#include <fmt/format.h>
#include <sys/stat.h>

namespace broker::cluster {

namespace {

constexpr std::uintmax_t kAheadBytesMin = 4U << 20;
constexpr std::size_t kAheadFilesMax = 256; ///< Each holds a file descriptor.

std::string epochFileStamp(const std::string& segment) {
    struct stat info{};
    ::stat((segment.substr(0, segment.rfind('/')) + "/leader-epoch-checkpoint").c_str(), &info);
    return fmt::format("{} {} {}.{}", info.st_ino, info.st_size, info.st_ctim.tv_sec, info.st_ctim.tv_nsec);
}

/// Deleted and stray partitions are not the cluster's data, and a move between log directories is given up.
bool isLeftOutOfSnapshots(std::string_view path) {
    return path.ends_with("-delete") || path.ends_with("-stray") || path.ends_with("-future");
}

} // namespace

NodeCopy::NodeCopy(ClusterPaths from, ClusterPaths to)
    : m_from(std::move(from))
    , m_to(std::move(to)) {}

void NodeCopy::copyAhead(const ClusterFile& file) {
    for (const auto& node : file.nodes) {
        for (const auto& directory : m_from.logDirectories(node.id, file.logDirectories)) {
            std::error_code error;
            for (std::filesystem::recursive_directory_iterator it(directory, error), end;
                 !error && it != end && m_ahead.size() < kAheadFilesMax; it.increment(error)) {
                const std::string path = it->path().string();
                if (isLeftOutOfSnapshots(path))
                    it.disable_recursion_pending();
                std::error_code gone;
                if (!path.ends_with(".log") || it->file_size(gone) < kAheadBytesMin || gone)
                    continue;
                Ahead ahead{{}, fmt::format("{}/ahead-{}", m_to.directory, m_ahead.size()), 0, epochFileStamp(path)};
                ahead.source.reset(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
                ahead.bytes = copyFileFrom(ahead.source.get(), 0, ahead.copy).value_or(0);
                if (ahead.bytes > 0)
                    m_ahead.emplace(path, std::move(ahead));
            }
        }
    }
}

/// Finishes a segment that was copied ahead, if it has only grown since.
bool NodeCopy::complete(const std::string& from, const std::string& to) const {
    const auto found = m_ahead.find(from);
    if (found == m_ahead.end())
        return false;
    const Ahead& ahead = found->second;
    struct stat then{};
    struct stat now{};
    return ::fstat(ahead.source.get(), &then) == 0 && ::stat(from.c_str(), &now) == 0 && now.st_ino == then.st_ino &&
           static_cast<std::uint64_t>(now.st_size) >= ahead.bytes && epochFileStamp(from) == ahead.epochs &&
           copyFileFrom(ahead.source.get(), ahead.bytes, ahead.copy) && movePath(ahead.copy, to);
}

Result<void> NodeCopy::finish(const ClusterFile& file) {
    const CopyFilter filter = [this](const std::string& from, const std::string& to) {
        return !isLeftOutOfSnapshots(from) && !complete(from, to);
    };
    for (const auto& node : file.nodes) {
        TRY(makeOneDirectory(m_to.node(node.id)));
        const auto from = m_from.logDirectories(node.id, file.logDirectories);
        const auto to = m_to.logDirectories(node.id, file.logDirectories);
        for (std::size_t i = 0; i < from.size(); ++i)
            if (pathExists(from[i] + "/meta.properties"))
                TRY(copyTree(from[i], to[i], filter));
    }
    return {};
}

} // namespace broker::cluster
