#pragma once
// What applications put around a whole value before they send it. It is recognized by its bytes, not by a header.

#include <QString>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace models::serdes {

enum class Wrapping {
    Gzip,
    Zlib,
    Zstd,
    Base64,     ///< It counts only around JSON or compressed bytes, because many ordinary words are valid base64.
    Base64Url,  ///< The same with - and _, and without padding.
    JsonString, ///< JSON that was serialized twice.
    Program,    ///< Only the user's own program can open it. It is always the outermost layer.
};

struct Unwrapped {
    std::vector<Wrapping> layers = {}; ///< The outermost comes first. It is empty if the value is not wrapped.
    std::string bytes = {};            ///< They are never wrapped themselves.
    QString problem = {};              ///< Why a wrapped value cannot be opened, as a translated sentence.
    /// Reverses Wrapping::Program.
    std::function<std::expected<std::string, QString>(std::string_view)> encode = {};

    /// "gzip in base64"
    [[nodiscard]] QString title() const;
    /// Puts the same layers around other bytes. Only a program can fail.
    [[nodiscard]] std::expected<std::string, QString> wrapped(std::string changed) const;
};

/// It looks at the first bytes only, and is fast enough for every message of a search.
[[gnu::always_inline]] inline bool mayBeWrapped(std::string_view bytes) {
    constexpr std::size_t kShortest = 8;
    if (bytes.size() < kShortest)
        return false;
    switch (bytes[0]) {
    case '\x1f':
        return bytes[1] == '\x8b' && bytes[2] == '\x08';
    case 'x':
        return bytes[1] == '\x01' || bytes[1] == '\x5e' || bytes[1] == '\x9c' || bytes[1] == '\xda';
    case '(':
        return bytes.starts_with("(\xb5/\xfd");
    case '"':
        return bytes[1] == '{' || bytes[1] == '[';
    case 'e': // These are "{", zlib, "[", white space, a byte order mark, gzip and zstd in base64.
        return bytes[1] == 'y' || bytes[1] == 'w' || bytes[1] == 'J' || bytes[1] == 'N';
    case 'W':
        return bytes[1] == 'w' || bytes[1] == 'y' || bytes[1] == 'z' || bytes[1] == '3';
    case 'I':
        return bytes[1] == 'H' || bytes[1] == 'C';
    case 'C':
        return bytes[1] == 'n' || bytes[1] == 'i';
    case 'D':
    case '7':
    case 'H':
    case 'K':
        return bytes.starts_with("DQp") || bytes.starts_with("77u") || bytes.starts_with("H4sI") ||
               bytes.starts_with("KLUv");
    default:
        return false;
    }
}

/// It gives up beyond kUnpackedMax bytes, or four layers.
Unwrapped unwrap(std::string_view bytes);
/// Reads base64 in either alphabet, with or without padding and line breaks.
std::optional<std::string> anyBase64Bytes(std::string_view text);
/// The text after a byte order mark and white space.
std::string_view withoutLeadingSpace(std::string_view text);
/// Whether the bytes are a JSON object or array.
bool isJsonGroup(std::string_view bytes);

} // namespace models::serdes
