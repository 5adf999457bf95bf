#include "models/serdes/text_encoding.h"

#include "models/serdes/json_text.h"

#include <algorithm>

namespace models::serdes {
namespace {

bool isPrintableByte(char byte) {
    return static_cast<unsigned char>(byte) >= 0x20 || byte == '\t' || byte == '\n' || byte == '\r';
}

} // namespace

std::string_view detectUtf16(std::string_view bytes) {
    constexpr std::size_t kEvidence = 10; // 4 and 8 bytes are more likely numbers
    if (bytes.size() < kEvidence || bytes.size() % 2 != 0)
        return {};
    const auto startsLatin = [bytes](std::size_t low) {
        for (std::size_t at = 0; at < kEvidence; at += 2)
            if (!isPrintableByte(bytes[at + low]) || bytes[at + 1 - low] != '\0')
                return false;
        return true;
    };
    if (bytes.starts_with("\xFF\xFE") || startsLatin(0))
        return "UTF-16LE";
    return bytes.starts_with("\xFE\xFF") || startsLatin(1) ? "UTF-16BE" : "";
}

std::string_view detectLatin(std::string_view bytes) {
    const bool hasSizeOfNumber = bytes.size() == 4 || bytes.size() == 8;
    if (hasSizeOfNumber || isUtf8(bytes) || !std::ranges::all_of(bytes, isPrintableByte))
        return {};
    const auto others = std::ranges::count_if(bytes, [](unsigned char byte) { return byte >= 0x7F; });
    return 4 * others <= std::ssize(bytes) ? "Windows-1252" : "";
}

} // namespace models::serdes
