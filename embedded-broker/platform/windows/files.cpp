#include "embedded-broker/platform/files.h"

#include "embedded-broker/platform/windows/native.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <random>
#include <sddl.h>

namespace platform {

using namespace native;

namespace {

constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
constexpr DWORD kPauseMsMax = 1024;
constexpr DWORD kReadWrite = GENERIC_READ | GENERIC_WRITE;
constexpr std::size_t kTransferBytesMax = 1 << 30;
constexpr std::size_t kGatheredBytesMax = 1 << 20;
/// A locked byte can be neither read nor written, so locks lie where no file has any. Java's covers them all.
constexpr std::uint64_t kLockedByte = std::uint64_t{1} << 62;

/// The prefix lifts the limit of 260 characters.
std::wstring nativePath(const std::string& path) {
    constexpr std::size_t kPlainMax = 240;
    const std::wstring given = wide(path);
    std::wstring full(::GetFullPathNameW(given.c_str(), 0, nullptr, nullptr), L'\0');
    full.resize(::GetFullPathNameW(given.c_str(), full.size(), full.data(), nullptr));
    if (full.size() < kPlainMax || full.starts_with(LR"(\\?\)"))
        return full;
    return full.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + full.substr(1) : LR"(\\?\)" + full;
}

Descriptor create(const std::string& path, DWORD access, DWORD disposition, DWORD flags, DWORD share = kShareAll) {
    return own(::CreateFileW(nativePath(path).c_str(), access, share, nullptr, disposition, flags, nullptr));
}

/// Virus scanners and indexers keep files open for a moment, and so do our own readers.
template <class Call>
bool patiently(Call call) {
    for (DWORD pauseMs = 1; !call(); pauseMs *= 2) {
        const DWORD error = ::GetLastError();
        if (error != ERROR_ACCESS_DENIED && error != ERROR_SHARING_VIOLATION)
            return failed(error);
        if (pauseMs > kPauseMsMax) // Windows denies access when the target, or a file in the folder, is open.
            return failed(ERROR_SHARING_VIOLATION);
        ::Sleep(pauseMs);
    }
    return true;
}

OVERLAPPED at(std::uint64_t position) {
    OVERLAPPED place{};
    place.Offset = static_cast<DWORD>(position);
    place.OffsetHigh = static_cast<DWORD>(position >> 32);
    return place;
}

bool lockByte(int file, std::uint64_t offset, DWORD flags) {
    auto place = at(offset);
    return ::LockFileEx(handleOf(file), flags, 0, 1, 0, &place) || failed();
}

void unlockByte(int file, std::uint64_t offset) {
    auto place = at(offset);
    ::UnlockFileEx(handleOf(file), 0, 1, 0, &place);
}

/// Only this call replaces a file that a reader has open, and only NTFS has it. It leaves the last error as it was.
bool replaceOpenFile(const std::wstring& source, const std::wstring& target) {
    constexpr auto kRenameInfoEx = static_cast<FILE_INFO_BY_HANDLE_CLASS>(22);
    constexpr DWORD kReplaceAsPosix = 3;
    const DWORD before = ::GetLastError();
    std::vector<std::uint64_t> buffer((sizeof(FILE_RENAME_INFO) + target.size() * sizeof(wchar_t)) / 8 + 1);
    auto* info = reinterpret_cast<FILE_RENAME_INFO*>(buffer.data());
    std::memcpy(info, &kReplaceAsPosix, sizeof kReplaceAsPosix);
    info->FileNameLength = target.size() * sizeof(wchar_t);
    std::memcpy(reinterpret_cast<char*>(buffer.data()) + offsetof(FILE_RENAME_INFO, FileName), target.data(),
                info->FileNameLength);
    const Descriptor file = own(::CreateFileW(source.c_str(), DELETE, kShareAll, nullptr, OPEN_EXISTING, 0, nullptr));
    const bool isDone =
        file && ::SetFileInformationByHandle(handleOf(file.get()), kRenameInfoEx, info, buffer.size() * 8);
    ::SetLastError(before);
    return isDone;
}

/// For this user and the system alone, and so is everything that is created in it.
SECURITY_ATTRIBUTES* privateFolder() {
    static SECURITY_ATTRIBUTES attributes = [] {
        SECURITY_ATTRIBUTES made{sizeof made, nullptr, FALSE};
        const std::wstring rules = L"D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;" + userOf(processId()) + L')';
        ::ConvertStringSecurityDescriptorToSecurityDescriptorW(rules.c_str(), SDDL_REVISION_1,
                                                               &made.lpSecurityDescriptor, nullptr);
        return made;
    }();
    return &attributes;
}

std::string newTemporaryPath() {
    std::wstring folder(MAX_PATH + 1, L'\0');
    folder.resize(::GetTempPathW(folder.size(), folder.data()));
    std::random_device random;
    return narrowPath(folder) + "samsa-" + std::to_string(random()) + '-' + std::to_string(random());
}

} // namespace

Descriptor openFile(const std::string& path, Open mode, Links links) {
    constexpr std::array<DWORD, 6> kDispositions{OPEN_EXISTING, OPEN_EXISTING, OPEN_ALWAYS,
                                                 CREATE_NEW,    CREATE_ALWAYS, OPEN_ALWAYS};
    if (path == kStandardInputPath)
        return duplicate(kStandardInput);
    const DWORD access = mode == Open::Append ? GENERIC_READ | (FILE_GENERIC_WRITE & ~FILE_WRITE_DATA) : kReadWrite;
    for (DWORD pauseMs = 1;; pauseMs *= 2) {
        Descriptor file =
            create(path, mode == Open::Read ? GENERIC_READ : access, kDispositions.at(std::to_underlying(mode)),
                   links == Links::Follow ? FILE_ATTRIBUTE_NORMAL : FILE_FLAG_OPEN_REPARSE_POINT);
        if (file || errno != ETXTBSY || pauseMs > kPauseMsMax)
            return file;
        ::Sleep(pauseMs);
    }
}

Descriptor anonymousFile() {
    return create(newTemporaryPath(), kReadWrite, CREATE_NEW, FILE_ATTRIBUTE_TEMPORARY | FILE_FLAG_DELETE_ON_CLOSE);
}

ScratchFile scratchFile(const std::string& folder) {
    const std::string path = folder + "/samsa-scratch-" + std::to_string(std::random_device()());
    return {create(path, kReadWrite, CREATE_NEW, FILE_ATTRIBUTE_TEMPORARY | FILE_FLAG_DELETE_ON_CLOSE), path};
}

std::int64_t readAt(int file, std::uint64_t position, void* into, std::size_t size) {
    auto place = at(position);
    DWORD count = 0;
    if (::ReadFile(handleOf(file), into, std::min(size, kTransferBytesMax), &count, &place) ||
        ::GetLastError() == ERROR_HANDLE_EOF)
        return count;
    failed();
    return -1;
}

std::int64_t writeAt(int file, std::uint64_t position, std::span<const std::span<const std::byte>> pieces) {
    std::vector<std::byte> gathered; // Windows writes several pieces at once only if they are whole pages.
    for (const auto piece : pieces) {
        if (pieces.size() == 1 || gathered.size() + piece.size() > kGatheredBytesMax)
            break;
        gathered.insert(gathered.end(), piece.begin(), piece.end());
    }
    const auto bytes = gathered.empty() && !pieces.empty() ? pieces.front() : std::span<const std::byte>(gathered);
    auto place = at(position);
    if (DWORD count = 0;
        ::WriteFile(handleOf(file), bytes.data(), std::min(bytes.size(), kTransferBytesMax), &count, &place))
        return count;
    failed();
    return -1;
}

bool seek(int file, std::uint64_t position) {
    LARGE_INTEGER to{};
    to.QuadPart = static_cast<LONGLONG>(position);
    return ::SetFilePointerEx(handleOf(file), to, nullptr, FILE_BEGIN) || failed();
}

bool truncate(int file, std::uint64_t size) {
    FILE_END_OF_FILE_INFO end{};
    end.EndOfFile.QuadPart = static_cast<LONGLONG>(size);
    return ::SetFileInformationByHandle(handleOf(file), FileEndOfFileInfo, &end, sizeof end) || failed();
}

void copyTimes(int file, int to) {
    if (FILETIME read{}, written{}; ::GetFileTime(handleOf(file), nullptr, &read, &written))
        ::SetFileTime(handleOf(to), nullptr, &read, &written);
}

bool isCached(int, std::uint64_t, std::uint64_t) {
    return true;
}

bool syncFile(int file) {
    return ::FlushFileBuffers(handleOf(file)) || failed();
}

bool syncDirectory(const std::string& path) {
    const Descriptor directory = create(path, kReadWrite, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS);
    // A network share cannot do it.
    return directory &&
           (::FlushFileBuffers(handleOf(directory.get())) || ::GetLastError() == ERROR_INVALID_FUNCTION || failed());
}

std::optional<FileFacts> factsOf(int file) {
    constexpr std::int64_t kTicksBefore1970 = 116'444'736'000'000'000;
    BY_HANDLE_FILE_INFORMATION info{};
    FILE_BASIC_INFO basic{};
    if (!::GetFileInformationByHandle(handleOf(file), &info) ||
        !::GetFileInformationByHandleEx(handleOf(file), FileBasicInfo, &basic, sizeof basic)) {
        failed();
        return std::nullopt;
    }
    using enum FileFacts::Kind;
    return FileFacts{(info.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0 ? Directory : File,
                     std::uint64_t{info.nFileSizeHigh} << 32 | info.nFileSizeLow,
                     (basic.LastWriteTime.QuadPart - kTicksBefore1970) * 100,
                     (basic.ChangeTime.QuadPart - kTicksBefore1970) * 100,
                     info.dwVolumeSerialNumber,
                     std::uint64_t{info.nFileIndexHigh} << 32 | info.nFileIndexLow};
}

std::optional<FileFacts> factsOf(const std::string& path, Links links) {
    const DWORD flags = FILE_FLAG_BACKUP_SEMANTICS | (links == Links::Follow ? 0 : FILE_FLAG_OPEN_REPARSE_POINT);
    const Descriptor file = create(path, FILE_READ_ATTRIBUTES, OPEN_EXISTING, flags);
    auto facts = file ? factsOf(file.get()) : std::nullopt;
    if (FILE_ATTRIBUTE_TAG_INFO tag{};
        facts && links == Links::DoNotFollow &&
        ::GetFileInformationByHandleEx(handleOf(file.get()), FileAttributeTagInfo, &tag, sizeof tag) &&
        (tag.FileAttributes & FILE_ATTRIBUTE_REPARSE_POINT) != 0 && IsReparseTagNameSurrogate(tag.ReparseTag))
        facts->kind = FileFacts::Kind::Other;
    return facts;
}

bool exists(const std::string& path) {
    return ::GetFileAttributesW(nativePath(path).c_str()) != INVALID_FILE_ATTRIBUTES || failed();
}

bool mayRead(const std::string& path) {
    return exists(path);
}

bool mayExecute(const std::string& path) {
    return exists(path);
}

std::optional<Space> spaceAt(const std::string& path) {
    ULARGE_INTEGER available{};
    ULARGE_INTEGER total{};
    if (::GetDiskFreeSpaceExW(nativePath(path).c_str(), &available, &total, nullptr) || failed())
        return Space{available.QuadPart, total.QuadPart};
    return std::nullopt;
}

std::optional<std::vector<DirectoryEntry>> listDirectory(const std::string& path) {
    WIN32_FIND_DATAW found{};
    const HANDLE search =
        ::FindFirstFileExW(nativePath(path + "/*").c_str(), FindExInfoBasic, &found, FindExSearchNameMatch, nullptr, 0);
    if (search == INVALID_HANDLE_VALUE && !failed())
        return std::nullopt;
    std::vector<DirectoryEntry> entries;
    do {
        if (std::string name = narrow(found.cFileName); name != "." && name != "..")
            entries.push_back({std::move(name), (found.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0});
    } while (::FindNextFileW(search, &found));
    const bool isWhole = ::GetLastError() == ERROR_NO_MORE_FILES || failed();
    ::FindClose(search);
    return isWhole ? std::optional(std::move(entries)) : std::nullopt;
}

bool makeDirectory(const std::string& path) {
    return ::CreateDirectoryW(nativePath(path).c_str(), privateFolder()) || failed();
}

bool rename(const std::string& from, const std::string& to) {
    return patiently([source = nativePath(from), target = nativePath(to)] {
        return ::MoveFileExW(source.c_str(), target.c_str(), MOVEFILE_REPLACE_EXISTING) ||
               replaceOpenFile(source, target);
    });
}

bool removeFile(const std::string& path) {
    std::wstring name = nativePath(path);
    const DWORD attributes = ::GetFileAttributesW(name.c_str());
    constexpr DWORD kFolderLink = FILE_ATTRIBUTE_DIRECTORY | FILE_ATTRIBUTE_REPARSE_POINT;
    if (attributes != INVALID_FILE_ATTRIBUTES && (attributes & kFolderLink) == kFolderLink)
        return removeDirectory(path);
    if (attributes != INVALID_FILE_ATTRIBUTES &&
        (attributes & FILE_ATTRIBUTE_READONLY) != 0) // as Apache Kafka's snapshots are
        ::SetFileAttributesW(name.c_str(), FILE_ATTRIBUTE_NORMAL);
    // A file that is open keeps its name until it is closed, and so keeps its folder too. Then it is moved away first.
    if (const bool isOpen = !create(path, DELETE, OPEN_EXISTING, FILE_FLAG_OPEN_REPARSE_POINT, 0) && errno == ETXTBSY;
        isOpen)
        if (std::wstring away = nativePath(newTemporaryPath()); ::MoveFileExW(name.c_str(), away.c_str(), 0))
            name = std::move(away);
    return patiently([&name] { return ::DeleteFileW(name.c_str()); });
}

bool removeDirectory(const std::string& path) {
    return patiently([name = nativePath(path)] { return ::RemoveDirectoryW(name.c_str()); });
}

bool lock(int file, Lock kind, bool waits) {
    return lockByte(file, kLockedByte,
                    (kind == Lock::Exclusive ? LOCKFILE_EXCLUSIVE_LOCK : 0) | (waits ? 0 : LOCKFILE_FAIL_IMMEDIATELY));
}

bool lockLikeJava(int file) {
    return lock(file, Lock::Exclusive, false);
}

Descriptor openDirectoryLock(const std::string& path) {
    return openFile(path + "/.folder-lock", Open::Create);
}

void claimByte(int file, std::int64_t offset, bool isClaimed) {
    if (isClaimed)
        lockByte(file, offset, 0);
    else
        unlockByte(file, offset);
}

bool isByteClaimed(int file, std::int64_t offset) {
    if (!lockByte(file, offset, LOCKFILE_EXCLUSIVE_LOCK | LOCKFILE_FAIL_IMMEDIATELY))
        return errno == EAGAIN;
    unlockByte(file, offset);
    return false;
}

} // namespace platform
