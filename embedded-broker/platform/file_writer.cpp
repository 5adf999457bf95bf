#include "embedded-broker/platform/file_writer.h"

#include "embedded-broker/platform/device_names.h"
#include "embedded-broker/platform/files.h"

#include <cerrno>
#include <filesystem>
#include <random>

namespace platform {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t kPendingBytesMax = 64 << 10;
constexpr int kLinksMax = 40;

fs::path pathOf(const std::string& text) {
    return std::u8string(text.begin(), text.end());
}

std::string textOf(const fs::path& path) {
    const std::u8string text = path.generic_u8string();
    return {text.begin(), text.end()};
}

/// Such a name may lead to an ordinary file that the shell has opened, perhaps to append to it.
bool namesDescriptor(std::string_view path) {
    return path == "/dev/stdout" || path == "/dev/stderr" || path.starts_with("/dev/fd/") ||
           path.starts_with("/proc/self/fd/");
}

/// The last link may lead to a file that does not exist yet.
std::string behindLinks(const std::string& given) {
    fs::path path = pathOf(given);
    for (int links = 0; links < kLinksMax && !namesDescriptor(textOf(path)); ++links) {
        std::error_code isNoLink;
        const fs::path target = fs::read_symlink(path, isNoLink);
        if (isNoLink)
            break;
        path = path.parent_path() / target;
    }
    return textOf(path);
}

Descriptor openStream(const std::string& path) {
    if (path == "/dev/stdout" || path == "/dev/fd/1")
        return duplicate(kStandardOutput);
    if (path == "/dev/stderr" || path == "/dev/fd/2")
        return duplicate(kStandardError);
    return openFile(path, Open::Append);
}

std::string newDraftPath(const std::string& folder) {
    std::random_device random;
    return folder + "/.samsa-" + std::to_string(random()) + std::to_string(random());
}

} // namespace

FileWriter::FileWriter(const std::string& path) {
    check(open(path));
}

FileWriter::~FileWriter() {
    const int error = errno;
    m_file.reset();
    if (!m_draft.empty())
        removeFile(m_draft);
    errno = error;
}

bool FileWriter::open(const std::string& path) {
    const std::string target = behindLinks(path);
    const bool isDevice =
        namesDescriptor(target) || (kHasWindowsFileRules && isDeviceName(textOf(pathOf(target).filename())));
    const auto old = factsOf(path);
    if (!old && !isDevice && errno != ENOENT) // The system may refuse a link that another user has made.
        return false;
    if (isDevice || (old && old->kind != FileFacts::Kind::File)) {
        m_file = openStream(target);
        return static_cast<bool>(m_file);
    }
    if (old && !openFile(target, Open::ReadWrite) && errno == EACCES) // A rename would ignore the write protection.
        return false;
    m_target = target;
    m_file = unnamedFile(folder());
    if (m_file)
        return true;
    const std::string draft = newDraftPath(folder());
    m_file = openFile(draft, Open::CreateNew);
    if (m_file)
        m_draft = draft;
    return static_cast<bool>(m_file);
}

std::string FileWriter::folder() const {
    const std::string parent = textOf(pathOf(m_target).parent_path());
    return parent.empty() && !m_target.empty() ? "." : parent;
}

bool FileWriter::check(bool succeeded) {
    if (m_error == 0 && !succeeded)
        m_error = errno != 0 ? errno : EIO;
    if (m_error != 0)
        errno = m_error;
    return m_error == 0;
}

bool FileWriter::write(std::string_view bytes) {
    if (m_pending.size() + bytes.size() > kPendingBytesMax)
        return check(m_error == 0 && flush() && writeAll(m_file.get(), bytes));
    m_pending += bytes;
    return check(true);
}

bool FileWriter::flush() {
    return writeAll(m_file.get(), std::exchange(m_pending, {}));
}

bool FileWriter::commit(Existing existing) {
    return check(m_error == 0 && flush() && (m_target.empty() || publish(existing)));
}

bool FileWriter::publish(Existing existing) {
    // A network disk may say only now that it is full. Some file systems cannot sync at all.
    if (!syncFile(m_file.get()) && errno != EINVAL && errno != ENOTSUP)
        return false;
    if (m_draft.empty()) {
        const std::string draft = newDraftPath(folder());
        if (!nameFile(m_file.get(), draft))
            return false;
        m_draft = draft;
    }
    m_file.reset();
    if (existing == Existing::Keep) {
        // Unlike a rename, a link never replaces a file. A file system without links gets the rename.
        std::error_code ignored;
        fs::create_hard_link(pathOf(m_draft), pathOf(m_target), ignored);
        if (exists(m_target))
            return true;
    }
    if (!rename(m_draft, m_target))
        return false;
    m_draft.clear();
    return true;
}

bool writeFile(const std::string& path, std::string_view bytes) {
    FileWriter file(path);
    return file.write(bytes) && file.commit();
}

} // namespace platform
