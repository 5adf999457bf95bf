#include "embedded-broker/base/disk.h"
#include "embedded-broker/base/file_system.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <ftw.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <sys/utsname.h>
#include <thread>
#include <unistd.h>

namespace broker {
namespace {

std::unexpected<Error> failed(std::string_view operation, std::string_view subject) {
    return std::unexpected<Error>(systemError(operation, subject, errno));
}

/// Without a new access time where the system allows that: a start reads tens of thousands of files, and the disk would
/// have to write an inode for each.
int openQuietly(const std::string& path, int flags) {
    for (flags |= O_NOATIME;;) {
        const int fd = ::open(path.c_str(), flags, 0600);
        if (fd < 0 && errno == EPERM && (flags & O_NOATIME) != 0)
            flags &= ~O_NOATIME; // somebody else owns the file
        else if (fd >= 0 || errno != EINTR)
            return fd;
    }
}

class PosixFile final : public File {
public:
    /// `writesSync`: opened with O_DSYNC.
    PosixFile(int fd, std::string path, bool writesSync = false)
        : m_fd(fd)
        , m_path(std::move(path))
        , m_writesSync(writesSync) {}
    PosixFile(const PosixFile&) = delete;
    PosixFile& operator=(const PosixFile&) = delete;
    ~PosixFile() override { ::close(m_fd); }

    Result<std::size_t> readAt(std::uint64_t position, std::span<std::byte> into) override {
        std::size_t done = 0;
        while (done < into.size()) {
            const auto n = ::pread(m_fd, into.data() + done, into.size() - done, static_cast<off_t>(position + done));
            if (n < 0 && errno == EINTR)
                continue;
            if (n < 0)
                return failed("read", m_path);
            if (n == 0)
                break;
            done += static_cast<std::size_t>(n);
        }
        return done;
    }

    Result<void> writeAt(std::uint64_t position, std::span<const Slice> pieces) override {
        if (m_syncFailed) {
            errno = EIO;
            return failed("write again after a failure", m_path);
        }
        std::array<iovec, 256> vectors; // NOLINT: filled before use
        std::size_t piece = 0;
        std::size_t skip = 0; // bytes of pieces[piece] that are written already
        while (piece < pieces.size()) {
            std::size_t count = 0;
            for (std::size_t i = piece; i < pieces.size() && count < vectors.size(); ++i) {
                const auto bytes = pieces[i].bytes().subspan(i == piece ? skip : 0);
                if (!bytes.empty())
                    vectors[count++] = {const_cast<std::byte*>(bytes.data()), bytes.size()};
            }
            if (count == 0)
                return {};
            const auto n = ::pwritev(m_fd, vectors.data(), static_cast<int>(count), static_cast<off_t>(position));
            if (n < 0 && (errno == EINTR || (errno == EINVAL && useCache())))
                continue;
            if (n < 0) {
                m_syncFailed = m_writesSync && errno != ENOSPC && errno != EDQUOT;
                return failed("write", m_path);
            }
            if (n == 0) {
                errno = EIO;
                return failed("write", m_path);
            }
            position += static_cast<std::uint64_t>(n);
            auto left = static_cast<std::size_t>(n);
            while (piece < pieces.size() && left >= pieces[piece].size() - skip) {
                left -= pieces[piece].size() - skip;
                skip = 0;
                ++piece;
            }
            skip += left;
        }
        return {};
    }

    Result<void> sync() override {
        if (m_writesSync)
            return {};
        // EINTR aside, an error means that pages may be lost and that a second call could say "fine": the caller gives up.
        while (::fdatasync(m_fd) != 0) {
            if (errno != EINTR)
                return failed("fdatasync", m_path);
        }
        return {};
    }

    void beginWriting(std::uint64_t position, std::uint64_t length) override {
        // What fails is remembered by the kernel, and told by the next sync.
        static_cast<void>(
            ::sync_file_range(m_fd, static_cast<off_t>(position), static_cast<off_t>(length), SYNC_FILE_RANGE_WRITE));
    }

    Result<void> truncate(std::uint64_t size) override {
        while (::ftruncate(m_fd, static_cast<off_t>(size)) != 0) {
            if (errno != EINTR)
                return failed("truncate", m_path);
        }
        return {};
    }

    Result<void> preallocate(std::uint64_t size) override {
        while (::fallocate(m_fd, FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(size)) != 0) {
            if (errno == EOPNOTSUPP || errno == ENOSYS)
                return {}; // a help, not a need
            if (errno != EINTR)
                return failed("preallocate", m_path);
        }
        return {};
    }

    Result<std::uint64_t> size() override {
        struct stat facts {};
        if (::fstat(m_fd, &facts) != 0)
            return failed("stat", m_path);
        return static_cast<std::uint64_t>(facts.st_size);
    }

    [[nodiscard]] bool isCached(std::uint64_t position, std::uint64_t length) const override {
        static const auto kPage = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
        const auto before = position % kPage, mapped = before + length;
        void* at = ::mmap(nullptr, mapped, PROT_READ, MAP_SHARED, m_fd, static_cast<off_t>(position - before));
        if (at == MAP_FAILED)
            return length == 0;
        std::vector<unsigned char> pages((mapped + kPage - 1) / kPage);
        const bool known = ::mincore(at, mapped, pages.data()) == 0;
        ::munmap(at, mapped);
        return known && std::ranges::all_of(pages, [](unsigned char page) { return (page & 1) != 0; });
    }
    [[nodiscard]] int descriptor() const override { return m_fd; }
    [[nodiscard]] const std::string& path() const override { return m_path; }

private:
    /// True: it went past the page cache until now, and this file system wants other alignments.
    bool useCache() const {
        const int flags = ::fcntl(m_fd, F_GETFL);
        return flags >= 0 && (flags & O_DIRECT) != 0 && ::fcntl(m_fd, F_SETFL, flags & ~O_DIRECT) == 0;
    }

    int m_fd;
    std::string m_path;
    bool m_writesSync;
    std::atomic<bool> m_syncFailed = false; ///< of a file whose writes sync
};

class PosixLock final : public DiskLock {
public:
    explicit PosixLock(int fd) : m_fd(fd) {}
    PosixLock(const PosixLock&) = delete;
    PosixLock& operator=(const PosixLock&) = delete;
    ~PosixLock() override { ::close(m_fd); }

private:
    int m_fd;
};

class PosixFileSystem final : public FileSystem {
public:
    PosixFileSystem(int fd, std::string path)
        : m_fd(fd)
        , m_path(std::move(path)) {}
    PosixFileSystem(const PosixFileSystem&) = delete;
    PosixFileSystem& operator=(const PosixFileSystem&) = delete;
    ~PosixFileSystem() override { ::close(m_fd); }

    Result<void> sync() override {
        // The second call says so if the file system has given up on its own journal: syncfs did not before Linux 5.17.
        if (::syncfs(m_fd) != 0 || ::fsync(m_fd) != 0)
            return failed("sync the file system of", m_path);
        return {};
    }

private:
    int m_fd;
    std::string m_path;
};

/// Before Linux 5.8 syncfs succeeded whatever became of the pages.
bool syncfsReportsErrors() {
    static const bool tells = [] {
        utsname system{};
        int major = 0;
        int minor = 0;
        return ::uname(&system) == 0 && std::sscanf(system.release, "%d.%d", &major, &minor) == 2 &&
               (major > 5 || (major == 5 && minor >= 8));
    }();
    return tells;
}

bool isDirectory(int parent, const dirent64& entry) {
    if (entry.d_type != DT_UNKNOWN && entry.d_type != DT_LNK)
        return entry.d_type == DT_DIR;
    struct stat facts{};
    return ::fstatat(parent, entry.d_name, &facts, 0) == 0 && S_ISDIR(facts.st_mode);
}

int removeEntry(const char* path, const struct stat*, int, struct FTW*) { return std::remove(path); }

class PosixDisk final : public Disk, public FileSystems {
public:
    std::shared_ptr<FileSystem> fileSystemOf(const std::string& directory) override {
        const int fd = syncfsReportsErrors() ? ::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
        return fd < 0 ? nullptr : std::make_shared<PosixFileSystem>(fd, directory);
    }

    Result<std::shared_ptr<File>> open(const std::string& path, OpenMode mode) override {
        int flags = O_CLOEXEC;
        switch (mode) {
        case OpenMode::Read: flags |= O_RDONLY; break;
        case OpenMode::ReadWrite: flags |= O_RDWR; break;
        case OpenMode::Create: flags |= O_RDWR | O_CREAT; break;
        case OpenMode::CreateNew: flags |= O_RDWR | O_CREAT | O_EXCL; break;
        case OpenMode::Truncate: flags |= O_RDWR | O_CREAT | O_TRUNC; break;
        }
        const int fd = openQuietly(path, flags);
        if (fd < 0)
            return failed("open", path);
        return std::make_shared<PosixFile>(fd, path);
    }

    Result<std::shared_ptr<File>> openDirect(const std::string& path) override {
        // Writes that sync are one call instead of two, and one order to the disk instead of two where it can do that.
        const int fd = ::open(path.c_str(), O_CLOEXEC | O_RDWR | O_CREAT | O_DIRECT | O_DSYNC, 0600);
        return fd < 0 ? open(path, OpenMode::Create) : std::make_shared<PosixFile>(fd, path, true);
    }

    Result<std::vector<DirectoryEntry>> list(const std::string& path) override {
        const int fd = openQuietly(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        if (fd < 0)
            return failed("list", path);
        // Not readdir: it takes three more calls and 32 KB of memory for each of a start's thousands of directories.
        std::vector<DirectoryEntry> entries;
        alignas(dirent64) std::array<char, 8192> buffer; // NOLINT: filled by the kernel
        ssize_t got = 0;
        while ((got = ::getdents64(fd, buffer.data(), buffer.size())) > 0 || (got < 0 && errno == EINTR)) {
            for (ssize_t at = 0; at < got;) {
                const auto* entry = reinterpret_cast<const dirent64*>(buffer.data() + at);
                at += entry->d_reclen;
                if (const std::string_view name = entry->d_name; name != "." && name != "..")
                    entries.push_back({std::string(name), isDirectory(fd, *entry)});
            }
        }
        const int error = got < 0 ? errno : 0;
        ::close(fd);
        if (error != 0)
            return std::unexpected<Error>(systemError("list", path, error));
        std::ranges::sort(entries, {}, &DirectoryEntry::name);
        return entries;
    }

    Result<void> createDirectories(const std::string& path) override {
        if (::mkdir(path.c_str(), 0700) == 0)
            return {};
        if (errno == EEXIST) {
            struct stat facts {};
            if (::stat(path.c_str(), &facts) == 0 && S_ISDIR(facts.st_mode))
                return {};
            errno = EEXIST;
            return failed("create directory", path);
        }
        const auto slash = path.rfind('/');
        if (errno != ENOENT || slash == std::string::npos || slash == 0)
            return failed("create directory", path);
        TRY(createDirectories(path.substr(0, slash)));
        if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST)
            return failed("create directory", path);
        return {};
    }

    Result<void> rename(const std::string& from, const std::string& to) override {
        if (::rename(from.c_str(), to.c_str()) != 0)
            return failed("rename", from + " to " + to);
        return {};
    }

    Result<void> remove(const std::string& path) override {
        if (::unlink(path.c_str()) != 0)
            return failed("remove", path);
        return {};
    }

    Result<void> removeTree(const std::string& path) override {
        if (::nftw(path.c_str(), removeEntry, 16, FTW_DEPTH | FTW_PHYS) != 0 && errno != ENOENT)
            return failed("remove", path);
        return {};
    }

    Result<void> syncDirectory(const std::string& path) override {
        const int fd = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        if (fd < 0)
            return failed("open", path);
        const int result = ::fsync(fd);
        const int error = errno;
        ::close(fd);
        if (result != 0)
            return std::unexpected<Error>(systemError("fsync", path, error));
        return {};
    }

    [[nodiscard]] unsigned threadsToOpen() const override {
        return std::clamp(std::thread::hardware_concurrency(), 2U, 8U);
    }

    bool exists(const std::string& path) override { return ::access(path.c_str(), F_OK) == 0; }

    Result<std::uint64_t> freeBytes(const std::string& path) override {
        struct statvfs facts {};
        if (::statvfs(path.c_str(), &facts) != 0)
            return failed("stat file system", path);
        return static_cast<std::uint64_t>(facts.f_bavail) * facts.f_frsize;
    }

    Result<std::uint64_t> totalBytes(const std::string& path) override {
        struct statvfs facts {};
        if (::statvfs(path.c_str(), &facts) != 0)
            return failed("stat file system", path);
        return static_cast<std::uint64_t>(facts.f_blocks) * facts.f_frsize;
    }

    Result<std::unique_ptr<DiskLock>> lock(const std::string& path) override {
        const int fd = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
        if (fd < 0)
            return failed("open", path);
        // An open-file-description lock conflicts with the record lock that Java's FileChannel takes, and, unlike one, it
        // is not lost when some other descriptor of the same file is closed, and excludes a second node in one process.
        struct flock whole {};
        whole.l_type = F_WRLCK;
        whole.l_whence = SEEK_SET;
        if (::fcntl(fd, F_OFD_SETLK, &whole) != 0) {
            const int error = errno;
            ::close(fd);
            if (error == EAGAIN || error == EACCES)
                return fail(ErrorCode::Busy,
                            fmt::format("{} is locked by another process: stop the other engine first", path));
            return std::unexpected<Error>(systemError("lock", path, error));
        }
        return std::make_unique<PosixLock>(fd);
    }
};

} // namespace

std::unique_ptr<Disk> makePosixDisk() { return std::make_unique<PosixDisk>(); }

} // namespace broker
