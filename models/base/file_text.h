#pragma once
// The one way from a user's file to text. A byte order mark says which encoding a file has. Without one, the file is in
// the encoding that the user has named, or else in UTF-8. Nothing is guessed. Any thread.

#include "models/base/error.h"

#include <optional>
#include <string>
#include <string_view>

namespace models {

/// Invalid if the file is not text in its encoding. The reason names the line if it can, and tells the user to save the
/// file as UTF-8. A caller that offers --encoding passes its value, and the reason then names that option too.
/// `name` becomes the error's `what`.
Result<QString> decodeFile(const QByteArray& bytes, const QString& name, const std::optional<QString>& encoding = {});

/// For secrets and other files that need not be text. A file with a byte order mark becomes plain UTF-8, and any other
/// keeps its bytes.
QByteArray convertedIfMarked(const QByteArray& bytes);

/// For client settings. Java's specification makes a .properties file ISO-8859-1, so that is how it is read if it has
/// no byte order mark and is not UTF-8.
QString decodeSettingsFile(const QByteArray& bytes);

/// Invalid if a file cannot be read in the encoding with this name. The empty name means UTF-8.
Result<void> checkEncoding(const QString& encoding);

/// Turns a file into UTF-8 piece by piece. It passes UTF-8 on unchecked, because the lines of some exports hold the raw
/// bytes of messages.
class FileDecoder {
public:
    explicit FileDecoder(const QString& encoding = {});

    /// The first piece must hold the whole byte order mark, and any piece may end inside a character. It returns false
    /// if the bytes are not valid in the encoding.
    bool append(std::string_view piece, std::string& to);
    /// Whether the last piece ended with a whole character.
    [[nodiscard]] bool isComplete() const { return m_unconverted.empty(); }
    /// It is known after the first piece, and it is empty for UTF-8.
    [[nodiscard]] QString encoding() const { return QString::fromStdString(m_encoding); }

private:
    void setEncoding(const char* name);

    std::string m_encoding;
    std::string m_unconverted;
    bool m_hasBegun = false;
};

} // namespace models
