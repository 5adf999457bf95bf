#pragma once
// A disk in memory that forgets what was not synced. Every call that changes something is a step; after powerOffAfter(n) steps all
// calls fail, as they do for a process that is about to be dead. powerOn() then shows what a real disk could have kept: of each
// file's unsynced sectors any subset, of each directory's unsynced entries any prefix.
//
//   FakeDisk disk;
//   disk.powerOffAfter(17);
//   ... run the code under test on it ...
//   disk.powerOn(random);
//   ... open again and compare ...

#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/file_system.h"
#include "embedded-broker/base/random.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace tests {

class FakeDisk final : public broker::Disk, public broker::FileSystems {
public:
    struct Node {
        std::vector<std::byte> now;
        std::vector<std::byte> synced;
        std::set<std::size_t>
            lost; ///< sectors that a failed sync left clean: in `now` only, until they are written again
        std::size_t dirtyFrom = 0; ///< `now` and `synced` agree outside [dirtyFrom, dirtyTo), apart from `lost`
        std::size_t dirtyTo = 0;
        bool cold = false; ///< not in the page cache
        void sync();
        void loseDirty(); ///< a sync has failed: what waited for it counts as clean
        void changed(std::size_t from, std::size_t to);
        void dirty(std::uint64_t position, std::uint64_t length);
    };

    FakeDisk();

    // --- faults
    void powerOffAfter(std::uint64_t steps) { m_stepsLeft = steps; }
    /// Loses what was not synced, by `random`'s choice, and lets calls succeed again. Open files of before are dead.
    void powerOn(broker::Random& random);
    /// The process died, the machine did not: nothing is lost, and still nothing more is synced. Open files of before are dead.
    void killed();
    [[nodiscard]] bool poweredOff() const { return m_off; }
    [[nodiscard]] std::uint64_t steps() const { return m_steps; }
    /// Writes that grow a file fail with NoSpace while set.
    void setFull(bool full) { m_full = full; }
    /// While set, no file can be renamed or removed, as on Windows when another program has it open.
    void setHeld(bool held) { m_held = held; }
    /// The next write to a file whose path ends so is cut short: its first bytes are there, and it fails with NoSpace.
    void cutShort(std::string ending, std::uint64_t bytes) { m_cut = {std::move(ending), bytes}; }
    /// As Linux does: what waited for this sync counts as written from then on, reads well, and is not on the disk.
    void failNextSync() { m_failSync = true; }
    /// Ends a full disk, and cancels a failed sync or a power cut that has not happened yet.
    void heal() {
        m_full = m_held = m_failSync = false;
        m_stepsLeft.reset();
    }
    /// Whether a file system can be synced as a whole.
    void setSyncsAll(bool syncs) { m_syncsAll = syncs; }
    /// Asked before each rename, remove and removeTree ("rename", path): true = it fails, as for an errno that nobody
    /// expected.
    void refuse(std::function<bool(std::string_view call, const std::string& path)> rule) {
        m_refuses = std::move(rule);
    }
    /// Called before each write, by who writes and without a lock: the moment at which other threads may come in between.
    void onWrite(std::function<void(const std::string& path, std::span<const broker::Slice> pieces)> hook) { m_onWrite = std::move(hook); }

    /// Every file is cold until it is next read. `forGood`: as on a file system that bypasses the page cache.
    void dropCache(bool forGood = false);

    // --- to look at
    [[nodiscard]] std::uint64_t coldReads() const { return m_coldReads; }
    [[nodiscard]] std::vector<std::string> files() const;
    [[nodiscard]] std::optional<std::string> content(const std::string& path) const;
    void setContent(const std::string& path, std::string_view content); ///< synced
    /// The files in which a power cut has left a hole: they have their new size, but not all of their new sectors.
    [[nodiscard]] const std::set<std::string>& torn() const { return m_torn; }
    [[nodiscard]] std::uint64_t syncs() const { return m_syncs; }

    broker::Result<std::shared_ptr<broker::File>> open(const std::string& path, broker::OpenMode mode) override;
    broker::Result<std::vector<broker::DirectoryEntry>> list(const std::string& path) override;
    broker::Result<void> createDirectories(const std::string& path) override;
    broker::Result<void> rename(const std::string& from, const std::string& to) override;
    broker::Result<void> remove(const std::string& path) override;
    broker::Result<void> removeTree(const std::string& path) override;
    broker::Result<void> syncDirectory(const std::string& path) override;
    std::shared_ptr<broker::FileSystem> fileSystemOf(const std::string& directory) override;
    [[nodiscard]] unsigned threadsToOpen() const override { return 1; } ///< the same steps in every run
    bool exists(const std::string& path) override;
    broker::Result<std::uint64_t> freeBytes(const std::string& path) override;
    broker::Result<std::uint64_t> totalBytes(const std::string& path) override;
    broker::Result<std::unique_ptr<broker::DiskLock>> lock(const std::string& path) override;
    [[nodiscard]] bool reservesDeviceNames() const override { return false; }

private:
    friend class FakeFile;
    friend class FakeFileSystem;
    friend class FakeLock;
    struct Tree {
        std::map<std::string, std::shared_ptr<Node>> files;
        std::set<std::string> directories;
    };
    struct Change {
        enum class Kind : std::uint8_t { MakeFile, MakeDirectory, Rename, Remove } kind = Kind::MakeFile;
        std::string directory; ///< whose sync makes it durable
        std::string path;
        std::string to;
        std::shared_ptr<Node> node;
    };
    broker::Result<void> step();
    [[nodiscard]] broker::Result<void> mayDo(std::string_view call, const std::string& path) const;
    void change(Change change);
    static void apply(Tree& tree, const Change& change);
    [[nodiscard]] static std::string parent(const std::string& path);

    mutable std::recursive_mutex m_mutex; ///< guards all below
    Tree m_now;
    Tree m_durable;
    std::vector<Change> m_changes;
    std::set<std::string> m_locks;
    std::set<std::string> m_torn;
    std::uint64_t m_generation = 1;
    std::uint64_t m_steps = 0;
    std::uint64_t m_syncs = 0;
    std::optional<std::uint64_t> m_stepsLeft;
    std::uint64_t m_coldReads = 0;
    bool m_neverCached = false;
    bool m_off = false;
    bool m_full = false;
    bool m_held = false;
    bool m_failSync = false;
    std::optional<std::pair<std::string, std::uint64_t>> m_cut;
    bool m_syncsAll = true;
    std::function<void(const std::string&, std::span<const broker::Slice>)> m_onWrite;
    std::function<bool(std::string_view, const std::string&)> m_refuses;
};

} // namespace tests
