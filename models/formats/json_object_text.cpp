#include "models/formats/json_object_text.h"

#include <algorithm>
#include <string_view>

namespace models::formats {
namespace {

constexpr qsizetype kEscapeBytesMax = 6; // \u001f

bool needsEscape(char16_t c) {
    return c < 0x20 || c == u'"' || c == u'\\';
}

char* writeEscape(char* to, char c) {
    constexpr std::string_view kSpecial = "\"\\\b\f\n\r\t", kLetters = "\"\\bfnrt", kDigits = "0123456789abcdef";
    *to++ = '\\';
    if (const auto known = kSpecial.find(c); known != std::string_view::npos) {
        *to++ = kLetters[known];
        return to;
    }
    to = std::copy_n("u00", 3, to);
    *to++ = kDigits[static_cast<std::size_t>(c) / 16];
    *to++ = kDigits[static_cast<std::size_t>(c) % 16];
    return to;
}

} // namespace

JsonObjectText::JsonObjectText()
    : m_json(1000, Qt::Uninitialized) {}

void JsonObjectText::add(QStringView name, QStringView value) {
    append(m_size == 0 ? '{' : ',', name);
    append(':', value);
}

void JsonObjectText::append(char separator, QStringView text) {
    if (const qsizetype needed = m_size + kEscapeBytesMax * (text.size() + 1); m_json.size() < needed)
        m_json.resize(needed);
    char* to = m_json.data() + m_size;
    *to++ = separator;
    *to++ = '"';
    const char16_t* const end = text.utf16() + text.size();
    for (const char16_t* at = text.utf16(); at != end;) {
        if (needsEscape(*at)) {
            to = writeEscape(to, static_cast<char>(*at++));
        } else if (*at < 0x80) {
            *to++ = static_cast<char>(*at++);
        } else {
            const char16_t* const next = std::find_if(at, end, needsEscape);
            to = m_utf8.appendToBuffer(to, QStringView(std::exchange(at, next), next));
        }
    }
    *to++ = '"';
    m_size = to - m_json.constData();
}

QByteArray JsonObjectText::finish() && {
    if (m_size == 0)
        return "{}";
    m_json[m_size] = '}';
    return {m_json.constData(), m_size + 1};
}

} // namespace models::formats
