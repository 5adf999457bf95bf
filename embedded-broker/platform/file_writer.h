#pragma once
// The one way to write a file. A file is replaced only by a complete one that has reached the disk, so a full disk or a
// crash leaves its old content. The new file is private to its owner.

#include "embedded-broker/platform/descriptor.h"

#include <string>
#include <string_view>

namespace platform {

/// Symbolic links are followed. A pipe, a device or a name like /dev/stdout cannot be replaced, and is written
/// directly. After one call has failed, the later ones fail for the same reason.
class FileWriter {
public:
    explicit FileWriter(const std::string& path);
    /// Discards what was not committed.
    ~FileWriter();
    FileWriter(const FileWriter&) = delete;
    FileWriter& operator=(const FileWriter&) = delete;

    /// Small pieces are collected, so it may be a later call that reports their failure.
    bool write(std::string_view bytes);
    /// With Keep, a file that exists by now stays as it is, which is no failure.
    enum class Existing { Replace, Keep };
    bool commit(Existing existing = Existing::Replace);
    /// The folder of the file behind all links. It is empty for a pipe or a device.
    [[nodiscard]] std::string folder() const;

private:
    bool open(const std::string& path);
    bool flush();
    bool publish(Existing existing);
    /// Keeps errno if the first step fails, and sets it again on every later call.
    bool check(bool succeeded);

    std::string m_target; ///< Empty for a pipe or a device.
    std::string m_draft;  ///< The name of the new content, while it has one of its own.
    Descriptor m_file;
    std::string m_pending;
    int m_error = 0;
};

bool writeFile(const std::string& path, std::string_view bytes);

/// A file that ends with the process unless nameFile() gives it a name. Only Linux can do that, on most file systems.
Descriptor unnamedFile(const std::string& folder);
bool nameFile(int file, const std::string& path);

} // namespace platform
