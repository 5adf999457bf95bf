// A disk that is slow, full or failing while a rule says so. Reads always work, and a refused call changes nothing, so
// whatever was acknowledged is still there when the broker starts again.

#include "embedded-broker/base/file_system.h"
#include "embedded-broker/base/out_of_descriptors.h"
#include "embedded-broker/lab/active_rules.h"
#include "embedded-broker/lab/parts.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <mutex>
#include <thread>

namespace broker::lab {
namespace {

enum class DiskCall : std::uint8_t {
    Write,  ///< It needs space.
    Change, ///< It changes the disk without needing space.
    Sync,
};

/// What is wrong with the disk now. The loop changes it, and every thread reads it.
class DiskCondition {
public:
    DiskCondition(ActiveRules& rules, Scheduler& scheduler, NodeId self)
        : m_rules(rules)
        , m_scheduler(scheduler)
        , m_self(self) {}

    void readRules() {
        std::vector<ActiveRules::RulePtr> mine;
        std::ranges::copy_if(m_rules.all(), std::back_inserter(mine), [this](const auto& rule) {
            return rule->verb == faults::Verb::Disk && std::ranges::count(rule->nodes, m_self) > 0;
        });
        m_stopsWhenFull = m_rules.likeKafka();
        const std::lock_guard lock(m_mutex);
        m_faults = std::move(mine);
        publish();
    }

    /// A node that stops must not wait for a slow or full disk. One that has failed stays so.
    void releaseForStop() {
        const std::lock_guard lock(m_mutex);
        std::erase_if(m_faults, [](const auto& rule) { return rule->disk != faults::DiskFault::Fail; });
        publish();
    }

    [[nodiscard]] bool isHealthy() const { return !m_faulty.load(std::memory_order_relaxed); }

    [[nodiscard]] bool isFull() {
        const std::lock_guard lock(m_mutex);
        return find(faults::DiskFault::Full) != nullptr;
    }

    /// Makes the call, unless a fault refuses it.
    template <class Call>
    auto run(DiskCall kind, std::string_view operation, const std::string& path, const Call& call) -> decltype(call()) {
        if (!isHealthy())
            if (const int error = strike(kind); error != 0)
                return std::unexpected(graded(systemError(operation, path, error)));
        auto result = call();
        if (!result)
            result.error() = graded(std::move(result.error()));
        return result;
    }

private:
    /// The engine waits out NoSpace, and stops after IoError. Kafka stops after both.
    [[nodiscard]] Error graded(Error error) const {
        if (error.code == ErrorCode::NoSpace && m_stopsWhenFull && !isOutOfReach(error))
            error.code = ErrorCode::IoError;
        return error;
    }

    /// Returns the errno that refuses the call, or zero after any delay.
    int strike(DiskCall kind) {
        std::unique_lock lock(m_mutex);
        // A disk that stalled the loop would be a pause.
        if (kind == DiskCall::Sync && std::this_thread::get_id() != m_loopThread) {
            const auto start = std::chrono::steady_clock::now();
            if (const auto* slow = find(faults::DiskFault::Slow))
                countHit(*slow);
            while (const auto* slow = find(faults::DiskFault::Slow))
                if (m_changed.wait_until(lock, start + slow->duration) == std::cv_status::timeout)
                    break;
        }
        const auto* refusal = find(faults::DiskFault::Fail);
        if (refusal == nullptr && kind == DiskCall::Write)
            refusal = find(faults::DiskFault::Full);
        if (refusal == nullptr)
            return 0;
        countHit(*refusal);
        return refusal->disk == faults::DiskFault::Fail ? EIO : ENOSPC;
    }

    // These need the mutex.

    /// Of several slow rules, the slowest counts.
    [[nodiscard]] const faults::Rule* find(faults::DiskFault fault) const {
        const faults::Rule* found = nullptr;
        for (const auto& rule : m_faults)
            if (rule->disk == fault && (found == nullptr || rule->duration > found->duration))
                found = rule.get();
        return found;
    }
    void publish() {
        m_faulty = !m_faults.empty();
        m_changed.notify_all();
    }
    void countHit(const faults::Rule& rule) {
        m_scheduler.postFromAnyThread([&rules = m_rules, id = rule.id] { rules.countHits(id); });
    }

    ActiveRules& m_rules;
    Scheduler& m_scheduler;
    const NodeId m_self;
    const std::thread::id m_loopThread = std::this_thread::get_id();
    std::atomic<bool> m_faulty = false;
    std::atomic<bool> m_stopsWhenFull = false;
    std::mutex m_mutex; ///< Guards m_faults.
    std::condition_variable m_changed;
    std::vector<ActiveRules::RulePtr> m_faults;
};

class LabFile final : public File {
public:
    LabFile(std::shared_ptr<File> below, DiskCondition& condition)
        : m_below(std::move(below))
        , m_path(m_below->path())
        , m_condition(condition) {}

    Result<std::size_t> readAt(std::uint64_t position, std::span<std::byte> into) override {
        return m_below->readAt(position, into);
    }
    /// A full disk also refuses to overwrite, as on a copy-on-write file system. Otherwise the journal, which is filled
    /// with zeros beforehand, would hide the fault for a long time.
    Result<void> writeAt(std::uint64_t position, std::span<const Slice> pieces) override {
        return m_condition.run(DiskCall::Write, "write", m_path, [&] { return m_below->writeAt(position, pieces); });
    }
    Result<void> sync() override {
        return m_condition.run(DiskCall::Sync, "fdatasync", m_path, [&] { return m_below->sync(); });
    }
    Result<void> truncate(std::uint64_t size) override {
        return m_condition.run(DiskCall::Change, "truncate", m_path, [&] { return m_below->truncate(size); });
    }
    Result<void> preallocate(std::uint64_t size) override {
        return m_condition.run(DiskCall::Write, "preallocate", m_path, [&] { return m_below->preallocate(size); });
    }
    Result<std::uint64_t> size() override { return m_below->size(); }
    [[nodiscard]] bool isCached(std::uint64_t position, std::uint64_t length) const override {
        return m_below->isCached(position, length);
    }
    [[nodiscard]] int descriptor() const override { return m_below->descriptor(); }
    [[nodiscard]] const std::string& path() const override { return m_path; }
    void beginWriting(std::uint64_t position, std::uint64_t length) override {
        m_below->beginWriting(position, length);
    }

private:
    std::shared_ptr<File> m_below;
    const std::string& m_path;
    DiskCondition& m_condition;
};

class LabFileSystem final : public FileSystem {
public:
    LabFileSystem(std::shared_ptr<FileSystem> below, std::string directory, DiskCondition& condition)
        : m_below(std::move(below))
        , m_directory(std::move(directory))
        , m_condition(condition) {}

    Result<void> sync() override {
        return m_condition.run(DiskCall::Sync, "sync the file system of", m_directory, [&] { return m_below->sync(); });
    }

private:
    std::shared_ptr<FileSystem> m_below;
    std::string m_directory;
    DiskCondition& m_condition;
};

class LabDisk final : public Disk, public FileSystems {
public:
    LabDisk(Disk& below, ActiveRules& rules, Scheduler& scheduler, NodeId self)
        : m_below(below)
        , m_fileSystems(dynamic_cast<FileSystems*>(&below))
        , m_condition(std::make_shared<DiskCondition>(rules, scheduler, self)) {
        // The rules drop their handlers when the node begins to stop, and with them this pointer.
        const std::shared_ptr<DiskCondition> untilStop(
            m_condition.get(), [condition = m_condition](const DiskCondition*) { condition->releaseForStop(); });
        rules.onChange([untilStop] { untilStop->readRules(); });
    }

    Result<std::shared_ptr<File>> open(const std::string& path, OpenMode mode) override {
        if (mode == OpenMode::Read || mode == OpenMode::ReadWrite)
            return wrap(m_below.open(path, mode));
        return wrap(m_condition->run(creating(path), "open", path, [&] { return m_below.open(path, mode); }));
    }
    Result<std::shared_ptr<File>> openDirect(const std::string& path) override {
        return wrap(m_condition->run(creating(path), "open", path, [&] { return m_below.openDirect(path); }));
    }
    Result<std::vector<DirectoryEntry>> list(const std::string& path) override { return m_below.list(path); }
    Result<void> createDirectories(const std::string& path) override {
        return m_condition->run(creating(path), "create directory", path,
                                [&] { return m_below.createDirectories(path); });
    }
    Result<void> rename(const std::string& from, const std::string& to) override {
        return m_condition->run(DiskCall::Change, "rename", from, [&] { return m_below.rename(from, to); });
    }
    Result<void> remove(const std::string& path) override {
        return m_condition->run(DiskCall::Change, "remove", path, [&] { return m_below.remove(path); });
    }
    Result<void> removeTree(const std::string& path) override {
        return m_condition->run(DiskCall::Change, "remove", path, [&] { return m_below.removeTree(path); });
    }
    Result<void> syncDirectory(const std::string& path) override {
        return m_condition->run(DiskCall::Sync, "fsync", path, [&] { return m_below.syncDirectory(path); });
    }
    bool exists(const std::string& path) override { return m_below.exists(path); }
    Result<std::uint64_t> freeBytes(const std::string& path) override {
        if (!m_condition->isHealthy() && m_condition->isFull())
            return 0;
        return m_below.freeBytes(path);
    }
    Result<std::uint64_t> totalBytes(const std::string& path) override { return m_below.totalBytes(path); }
    Result<std::unique_ptr<DiskLock>> lock(const std::string& path) override { return m_below.lock(path); }
    [[nodiscard]] bool reservesDeviceNames() const override { return m_below.reservesDeviceNames(); }

    std::shared_ptr<FileSystem> fileSystemOf(const std::string& directory) override {
        auto below = m_fileSystems ? m_fileSystems->fileSystemOf(directory) : nullptr;
        return below ? std::make_shared<LabFileSystem>(std::move(below), directory, *m_condition) : nullptr;
    }
    [[nodiscard]] unsigned threadsToOpen() const override { return m_fileSystems ? m_fileSystems->threadsToOpen() : 1; }

private:
    DiskCall creating(const std::string& path) {
        return m_condition->isHealthy() || m_below.exists(path) ? DiskCall::Change : DiskCall::Write;
    }
    Result<std::shared_ptr<File>> wrap(Result<std::shared_ptr<File>> file) {
        if (!file)
            return file;
        return std::make_shared<LabFile>(std::move(*file), *m_condition);
    }

    Disk& m_below;
    FileSystems* m_fileSystems;
    std::shared_ptr<DiskCondition> m_condition;
};

} // namespace

std::unique_ptr<Disk> makeDiskFaults(Disk& disk, ActiveRules& rules, Scheduler& scheduler, NodeId self) {
    return std::make_unique<LabDisk>(disk, rules, scheduler, self);
}

} // namespace broker::lab
