#include "models/formats/import_units.h"

#include <algorithm>

namespace models::formats {

namespace {
bool isBlank(char c) {
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}
constexpr std::size_t kOversizePrefixBytes = 64;

qint64 countLineBreaks(std::string_view text) {
    qint64 count = 0;
    for (auto at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1))
        ++count;
    return count;
}

/// The line break that ends the row at `begin`. It is npos if a cell in quotes may continue after that line break.
std::size_t endOfSimpleRow(std::string_view text, std::size_t begin, char separator) {
    constexpr auto kNone = std::string_view::npos;
    const std::size_t end = text.find('\n', begin);
    if (end == kNone)
        return kNone;
    const std::string_view line = text.substr(begin, end - begin);
    for (auto opening = line.find('"'); opening != kNone;) {
        // A doubled quote counts as one that closes the cell and one that opens it again.
        const bool opensCell = opening == 0 || line[opening - 1] == separator || line[opening - 1] == '"';
        const std::size_t closing = line.find('"', opening + 1);
        if (!opensCell || closing == kNone)
            return kNone;
        opening = line.find('"', closing + 1);
    }
    return end;
}
} // namespace

/// Whether the JSON value ends with this character, or before it.
bool ImportUnits::isOverValue(char c) {
    if (m_inText) {
        if (m_escaped || c == '\\')
            m_escaped = !m_escaped;
        else
            m_inText = c != '"';
        return m_keep = !m_inText && m_depth == 0;
    }
    if (m_scalar && m_depth == 0) {
        m_keep = false;
        return isBlank(c) || c == ',' || c == ']' || c == '}';
    }
    m_keep = true;
    switch (c) {
    case '"':
        m_inText = true;
        return false;
    case '{':
    case '[':
        ++m_depth;
        return false;
    case '}':
    case ']':
        return --m_depth <= 0;
    default:
        m_scalar = m_depth == 0;
        return false;
    }
}

bool ImportUnits::isOverRow(char c) {
    m_keep = false;
    if (m_inText) {
        m_inText = c != '"'; // two of them are one of the text: it goes on with the next
        m_escaped = !m_inText;
        return false;
    }
    if (c == '"' && (m_cellBegins || m_escaped))
        m_inText = true;
    m_escaped = false;
    m_cellBegins = c == m_separator || (m_cellBegins && c == ' ');
    return c == '\n';
}

bool ImportUnits::isOver(char c) {
    return m_framing == Framing::Rows ? isOverRow(c) : isOverValue(c);
}

/// What stands between two values belongs to neither.
void ImportUnits::skipBetween() {
    if (m_framing != Framing::Values && m_framing != Framing::List)
        return;
    while (m_at < m_buffer.size()) {
        const char c = m_buffer[m_at];
        const bool bracket = m_framing == Framing::List && ((c == '[' && !m_inList) || (c == ']' && m_inList));
        if (!isBlank(c) && c != ',' && !bracket)
            return;
        m_inList = bracket ? c == '[' : m_inList;
        m_line += c == '\n' ? 1 : 0;
        ++m_at;
    }
}

bool ImportUnits::next(ImportUnit& unit) {
    unit = {};
    m_depth = 0;
    m_inText = m_escaped = m_scalar = false;
    m_cellBegins = true;
    skipBetween();
    std::size_t scanned = m_at;
    bool cut = false;
    for (;;) {
        std::size_t end = std::string::npos;
        if (m_framing == Framing::Lines) {
            end = m_buffer.find('\n', scanned);
            scanned = m_buffer.size();
        } else {
            if (m_framing == Framing::Rows && scanned == m_at)
                end = endOfSimpleRow(m_buffer, m_at, m_separator);
            while (scanned < m_buffer.size() && end == std::string::npos)
                if (isOver(m_buffer[scanned++]))
                    end = scanned - (m_keep ? 0 : 1);
        }
        if (end == std::string::npos && m_end) {
            if (m_at >= m_buffer.size())
                return false;
            end = m_buffer.size();
        }
        if (end != std::string::npos) {
            unit.text = std::string_view(m_buffer).substr(m_at, end - m_at);
            unit.line = m_line;
            unit.tooLong = cut;
            unit.number = ++m_number;
            m_line += m_framing == Framing::Lines ? 0 : countLineBreaks(unit.text);
            const bool ofLines = m_framing == Framing::Lines || m_framing == Framing::Rows;
            m_at = std::min(end + (ofLines ? 1 : 0), m_buffer.size());
            m_line += ofLines ? 1 : 0;
            if (ofLines && unit.text.ends_with('\r'))
                unit.text.remove_suffix(1);
            return true;
        }
        if (m_buffer.size() - m_at > static_cast<std::size_t>(kLineBytesMax)) {
            cut = true; // its rest is not kept
            m_line += std::count(m_buffer.begin() + static_cast<std::ptrdiff_t>(m_at + kOversizePrefixBytes),
                                 m_buffer.end(), '\n');
            m_buffer.resize(m_at + kOversizePrefixBytes);
        }
        if (m_at > 0)
            m_buffer.erase(0, m_at);
        m_at = 0;
        scanned = m_buffer.size();
        m_end = !m_text.more(m_buffer);
        if (scanned == 0) { // nothing of it was seen yet
            skipBetween();
            scanned = m_at;
        }
    }
}

} // namespace models::formats
