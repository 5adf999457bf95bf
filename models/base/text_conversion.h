#pragma once
// Converts text between encodings with iconv, or with the code pages of Windows. Qt knows most encodings only if it was
// built with ICU, which is not the case everywhere. Any thread.

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace models {

/// What the window offers, by iconv's names. IBM037 and IBM1047 are EBCDIC.
inline constexpr std::array kTextEncodings{"UTF-16LE",     "UTF-16BE",     "Windows-1252", "ISO-8859-1", "ISO-8859-2",
                                           "Windows-1250", "Windows-1251", "Shift_JIS",    "EUC-KR",     "GB18030",
                                           "Big5",         "IBM037",       "IBM1047"};

/// The length of the byte order mark that UTF-8 text starts with; 0 without one.
inline std::size_t bomLength(std::string_view utf8) {
    constexpr std::string_view kMark = "\xEF\xBB\xBF";
    return utf8.starts_with(kMark) ? kMark.size() : 0;
}

/// None: the bytes are not valid in `from`, or `to` lacks one of the characters. A byte order mark is kept.
std::optional<std::string> convertText(std::string_view bytes, std::string_view from, std::string_view to);

} // namespace models
