#pragma once
// The text of a file as UTF-8, piece by piece, whether it is plain, gzip or zstd. FileDecoder says how its encoding is
// chosen. Memory is a few megabytes whatever the file holds. One worker.

#include <QString>
#include <functional>
#include <memory>
#include <string>

namespace models::formats {

class ImportText {
public:
    ImportText(const QString& path, const QString& encoding);
    ~ImportText();
    bool open();
    /// Appends a piece; false: there is no more, or it failed.
    bool more(std::string& to);
    [[nodiscard]] QString error() const;    ///< translated; empty = none
    [[nodiscard]] qint64 bytesRead() const; ///< of the file itself
    /// "gzip, UTF-16LE", known after the first piece; empty = plain UTF-8.
    [[nodiscard]] QString form() const;
    std::function<void(const char*, qsizetype)> onBytes; ///< all that is read of the file itself

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::formats
