#pragma once
// Guesses the encoding of a key or a value that is not UTF-8, for the decoder and for searches. Any thread.

#include <string_view>

namespace models::serdes {

/// "UTF-16LE" or "UTF-16BE", by a byte order mark or by starting with Latin letters; else empty.
std::string_view detectUtf16(std::string_view bytes);
/// A quick test that holds wherever detectUtf16() finds something.
inline bool mayBeUtf16(std::string_view bytes) {
    return bytes.size() > 1 && (bytes[0] == '\0' || bytes[1] == '\0' || static_cast<unsigned char>(bytes[0]) >= 0xFE);
}
/// "Windows-1252" for printable ASCII with a few other bytes in between, as Western European text is; else empty.
std::string_view detectLatin(std::string_view bytes);

} // namespace models::serdes
