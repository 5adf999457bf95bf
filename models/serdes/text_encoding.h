#pragma once
// Text that is not UTF-8, converted by iconv. Any thread.

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace models::serdes {

/// What the window offers, by iconv's names. IBM037 and IBM1047 are EBCDIC.
inline constexpr std::array kTextEncodings{"UTF-16LE",     "UTF-16BE",     "Windows-1252", "ISO-8859-1", "ISO-8859-2",
                                           "Windows-1250", "Windows-1251", "Shift_JIS",    "EUC-KR",     "GB18030",
                                           "Big5",         "IBM037",       "IBM1047"};

inline constexpr std::string_view kUtf8Bom = "\xEF\xBB\xBF";
/// The length of the byte order mark that UTF-8 text starts with; 0 without one.
inline std::size_t bomLength(std::string_view utf8) {
    return utf8.starts_with(kUtf8Bom) ? kUtf8Bom.size() : 0;
}

/// None: the bytes are not valid in `from`, or `to` lacks one of the characters. A byte order mark is kept.
std::optional<std::string> convertText(std::string_view bytes, std::string_view from, std::string_view to);

/// "UTF-16LE" or "UTF-16BE", by a byte order mark or by starting with Latin letters; else empty.
std::string_view detectUtf16(std::string_view bytes);
/// A quick test that holds wherever detectUtf16() finds something.
inline bool mayBeUtf16(std::string_view bytes) {
    return bytes.size() > 1 && (bytes[0] == '\0' || bytes[1] == '\0' || static_cast<unsigned char>(bytes[0]) >= 0xFE);
}
/// Printable ASCII with a few other bytes in between, as Western European text is.
bool looksLikeLatin(std::string_view bytes);

} // namespace models::serdes
