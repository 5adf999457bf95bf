#include "models/serdes/json_text.h"

#include "models/serdes/number_text.h"

#include <QByteArray>
#include <QString>
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <simdjson.h>

namespace models::serdes {

void appendJsonText(std::string& to, std::string_view utf8) {
    static constexpr char kHex[] = "0123456789abcdef";
    // JSON inside a text has a quote every few bytes, so quotes are escaped without a branch, in a small buffer.
    constexpr std::size_t kPieceBytes = 512;
    char buffer[kPieceBytes * 6];
    to += '"';
    for (std::size_t i = 0; i < utf8.size();) {
        char* out = buffer;
        for (const std::size_t end = std::min(utf8.size(), i + kPieceBytes); i < end; ++i) {
            auto c = static_cast<unsigned char>(utf8[i]);
            *out = '\\';
            if (c >= 0x20 && c < 0x7F) [[likely]] {
                out += static_cast<int>(c == '"') + static_cast<int>(c == '\\');
                *out++ = static_cast<char>(c);
            } else if (c == '\n' || c == '\r' || c == '\t') {
                out[1] = c == '\n' ? 'n' : c == '\r' ? 'r' : 't';
                out += 2;
            } else if (c < 0x80 ||
                       (c == 0xC2 && i + 1 < utf8.size() && static_cast<unsigned char>(utf8[i + 1]) < 0xA0)) {
                c = c < 0x80 ? c
                             : static_cast<unsigned char>(utf8[++i]); // U+0080 to U+009F are control characters, too.
                out = std::ranges::copy(std::array{'u', '0', '0', kHex[c >> 4], kHex[c & 15]}, out + 1).out;
            } else {
                *out++ = static_cast<char>(c);
            }
        }
        to.append(buffer, static_cast<std::size_t>(out - buffer));
    }
    to += '"';
}

bool isUtf8(std::string_view bytes) {
    return simdjson::validate_utf8(bytes.data(), bytes.size());
}

void appendBase64(std::string& to, std::string_view bytes) {
    const auto text = QByteArray::fromRawData(bytes.data(), static_cast<qsizetype>(bytes.size())).toBase64();
    to.append(text.constData(), static_cast<std::size_t>(text.size()));
}

bool JsonWriter::next() {
    if (m_to.size() - m_begin > m_bytesMax) {
        m_cut = true;
        return false;
    }
    if (m_levels.back().any)
        m_to += ',';
    m_levels.back().any = true;
    line();
    return true;
}

void JsonWriter::line() {
    if (m_style == Style::Line)
        return;
    m_to += '\n';
    m_to.append(2 * m_levels.size(), ' ');
}

bool JsonWriter::field(std::string_view name) {
    if (!next())
        return false;
    if (isUtf8(name))
        appendJsonText(m_to, name);
    else
        appendJsonText(m_to, QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size())).toStdString());
    m_to += m_style == Style::Line ? ":" : ": ";
    return true;
}

bool JsonWriter::element(std::size_t) {
    return next();
}

void JsonWriter::open(bool object, const ValueSpan&) {
    m_to += object ? '{' : '[';
    m_levels.push_back({object, false});
}

void JsonWriter::close(qsizetype) {
    const Level level = m_levels.back();
    m_levels.pop_back();
    if (level.any)
        line();
    m_to += level.object ? '}' : ']';
}

void JsonWriter::leaf(const Leaf& leaf, const ValueSpan&) {
    switch (leaf.kind) {
    case Leaf::Kind::Null:
        m_to += "null";
        break;
    case Leaf::Kind::Bool:
        m_to += leaf.truth ? "true" : "false";
        break;
    case Leaf::Kind::Integer:
        m_to += std::to_string(leaf.integer);
        break;
    case Leaf::Kind::Unsigned:
        m_to += std::to_string(static_cast<std::uint64_t>(leaf.integer));
        break;
    case Leaf::Kind::Real:
    case Leaf::Kind::Single: {
        const bool number = std::isfinite(leaf.real);
        m_to += number ? "" : "\"";
        appendReal(m_to, leaf.real, leaf.kind == Leaf::Kind::Single);
        m_to += number ? "" : "\"";
        break;
    }
    case Leaf::Kind::Decimal:
        m_to += leaf.text;
        break;
    case Leaf::Kind::Text:
    case Leaf::Kind::Name:
    case Leaf::Kind::Moment:
        if (isUtf8(leaf.text))
            appendJsonText(m_to, leaf.text);
        else
            appendJsonText(m_to,
                           QString::fromUtf8(leaf.text.data(), static_cast<qsizetype>(leaf.text.size())).toStdString());
        break;
    case Leaf::Kind::Bytes:
        m_to += '"';
        appendBase64(m_to, leaf.text);
        m_to += '"';
        break;
    }
}

void JsonWriter::restart() {
    m_to.resize(m_begin);
    m_levels.clear();
    m_cut = false;
}

} // namespace models::serdes
