#include "models/search/escaped_text_finder.h"

#include <algorithm>
#include <optional>

namespace models::search {
namespace {

constexpr std::size_t kAnchorMin = 3; ///< a shorter part stands everywhere
constexpr std::size_t kPassesMax = 2; ///< so many searches cost less than to look around every hit of a short part
constexpr std::string_view kShort = "\"\\/bfnrt", kShortFor = "\"\\/\b\f\n\r\t";

bool mayBeEscaped(char c) {
    constexpr std::string_view signs = "\"\\/<>&'+=`\x7F";
    return static_cast<unsigned char>(c) < ' ' || static_cast<unsigned char>(c) >= 0x80 ||
           signs.find(c) != std::string_view::npos;
}

/// One character of UTF-8 at the beginning; what is none is taken byte by byte.
struct Character {
    char32_t code = 0;
    std::size_t size = 1;
};
Character characterAt(std::string_view text) {
    const auto first = static_cast<unsigned char>(text.front());
    const std::size_t size = first < 0xC2 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
    if (size == 1 || size > text.size())
        return {first, 1};
    char32_t code = first & (0x7FU >> size);
    for (std::size_t i = 1; i < size; ++i)
        code = (code << 6U) | (static_cast<unsigned char>(text[i]) & 0x3FU);
    return {code, size};
}

std::optional<char32_t> unitAt(std::string_view text) {
    if (text.size() < 6 || text[0] != '\\' || text[1] != 'u')
        return std::nullopt;
    char32_t code = 0;
    for (const char c : text.substr(2, 4)) {
        const char small = static_cast<char>(c | 0x20);
        const int digit = c >= '0' && c <= '9' ? c - '0' : small >= 'a' && small <= 'f' ? small - 'a' + 10 : -1;
        if (digit < 0)
            return std::nullopt;
        code = code * 16 + static_cast<char32_t>(digit);
    }
    return code;
}

/// How long the escaped character at the beginning is; 0 = it is not this one.
std::size_t escapedSize(std::string_view in, char32_t code) {
    if (in.size() < 2 || in[0] != '\\')
        return 0;
    if (const auto which = kShort.find(in[1]); which != std::string_view::npos)
        return static_cast<char32_t>(kShortFor[which]) == code ? 2 : 0;
    const auto unit = unitAt(in);
    if (!unit)
        return 0;
    if (code < 0x10000)
        return *unit == code ? 6 : 0;
    const auto low = unitAt(in.substr(6));
    return low && *unit == 0xD800 + ((code - 0x10000) >> 10U) && *low == 0xDC00 + ((code - 0x10000) & 0x3FFU) ? 12 : 0;
}

/// Where `text` ends when it begins at `at`; npos = it does not stand there.
std::size_t endAfter(std::string_view in, std::size_t at, std::string_view text) {
    while (!text.empty()) {
        const auto character = characterAt(text);
        if (const std::size_t size = escapedSize(in.substr(at), character.code); size > 0)
            at += size;
        else if (in.substr(at).starts_with(text.substr(0, character.size)))
            at += character.size;
        else
            return std::string_view::npos;
        text.remove_prefix(character.size);
    }
    return at;
}

/// Where `text` begins when it ends before `at`.
std::size_t beginBefore(std::string_view in, std::size_t at, std::string_view text) {
    while (!text.empty()) {
        std::size_t last = text.size() - 1;
        while (last > 0 && (static_cast<unsigned char>(text[last]) & 0xC0U) == 0x80)
            --last;
        const auto character = characterAt(text.substr(last));
        std::size_t size = 0;
        for (const std::size_t escaped : {12U, 6U, 2U})
            if (size == 0 && at >= escaped && escapedSize(in.substr(at - escaped, escaped), character.code) == escaped)
                size = escaped;
        if (size == 0 && in.substr(0, at).ends_with(text.substr(last)))
            size = text.size() - last;
        if (size == 0)
            return std::string_view::npos;
        at -= size;
        text = text.substr(0, last);
    }
    return at;
}

/// As Python writes it; PHP; Gson, which escapes only the signs of HTML; and System.Text.Json.
enum class Escaping { Ascii, AsciiAndSlashes, Html, DotNet };

std::string escaped(std::string_view text, Escaping way, bool capitals) {
    std::string out;
    const auto alone = [way](char32_t code) {
        const std::u32string_view signs = way == Escaping::Html     ? U"<>&'="
                                          : way == Escaping::DotNet ? U"<>&'+`\""
                                                                    : U"";
        return code < ' ' || signs.contains(code) || (way != Escaping::Html && code >= 0x80);
    };
    const auto unit = [&](char32_t code) {
        const char* digits = capitals ? "0123456789ABCDEF" : "0123456789abcdef";
        out += "\\u";
        for (int shift = 12; shift >= 0; shift -= 4)
            out += digits[(code >> static_cast<unsigned>(shift)) & 0xFU];
    };
    while (!text.empty()) {
        const auto [code, size] = characterAt(text);
        const auto which = kShortFor.find(static_cast<char>(code));
        if (code < 0x80 && which != std::string_view::npos && (code != '/' || way == Escaping::AsciiAndSlashes) &&
            (code != '"' || way != Escaping::DotNet)) {
            out += '\\';
            out += kShort[which];
        } else if (!alone(code)) {
            out += text.substr(0, size);
        } else if (code >= 0x10000) {
            unit(0xD800 + ((code - 0x10000) >> 10U));
            unit(0xDC00 + ((code - 0x10000) & 0x3FFU));
        } else {
            unit(code);
        }
        text.remove_prefix(size);
    }
    return out;
}

} // namespace

EscapedTextFinder::EscapedTextFinder(std::string text)
    : m_text(std::move(text)) {
    if (std::none_of(m_text.begin(), m_text.end(), mayBeEscaped)) {
        m_finders.emplace_back(m_text);
        return;
    }
    std::vector<std::string> ways{m_text};
    const auto add = [&](Escaping way, bool capitals) {
        if (auto written = escaped(m_text, way, capitals);
            ways.size() < kEscapingsMax && std::ranges::find(ways, written) == ways.end())
            ways.push_back(std::move(written));
    };
    for (const Escaping way : {Escaping::Ascii, Escaping::AsciiAndSlashes, Escaping::Html})
        for (const bool capitals : {false, true})
            add(way, capitals);
    const bool hasManyWays = ways.size() > kPassesMax;
    add(Escaping::DotNet, true); // It does not count above, or "status":"PAID" would stop at every "status".
    if (m_text.find_first_of("<>&") != std::string::npos) // Go and others each escape another choice of these signs.
        findAnchor(1);
    else if (ways.size() > 1)
        findAnchor(hasManyWays ? kAnchorMin : std::max(kAnchorMin, m_text.size() * 3 / 4));
    if (m_anchor == std::string::npos)
        for (auto& way : ways)
            m_finders.emplace_back(std::move(way));
}

/// The longest part that is written in one way only, if it is long enough to be rare.
void EscapedTextFinder::findAnchor(std::size_t sizeMin) {
    std::size_t best = sizeMin - 1;
    for (std::size_t begin = 0; begin < m_text.size();) {
        std::size_t end = begin;
        while (end < m_text.size() && !mayBeEscaped(m_text[end]))
            ++end;
        if (end - begin > best) {
            best = end - begin;
            m_anchor = begin;
        }
        begin = end + 1;
    }
    if (m_anchor != std::string::npos)
        m_finders.emplace_back(m_text.substr(m_anchor, best));
}

std::size_t EscapedTextFinder::beginAround(std::string_view in, std::size_t anchor) const {
    const std::string_view text(m_text);
    if (anchor >= m_anchor &&
        in.substr(anchor - m_anchor).starts_with(text)) // as it stands: also where backslashes are looked for
        return anchor - m_anchor;
    const std::size_t size = m_finders.front().text().size();
    if (endAfter(in, anchor + size, text.substr(m_anchor + size)) == std::string_view::npos)
        return std::string_view::npos;
    return beginBefore(in, anchor, text.substr(0, m_anchor));
}

std::size_t EscapedTextFinder::Cursor::next(std::size_t from) {
    constexpr auto npos = std::string_view::npos;
    std::size_t nearest = npos;
    for (std::size_t i = 0; i < m_of.m_finders.size(); ++i) {
        auto& hit = m_hits[i];
        const auto& finder = m_of.m_finders[i];
        if (m_of.m_anchor == std::string::npos) {
            if (hit == kUnknown || (hit != npos && hit < from))
                hit = finder.find(m_in, from);
        } else {
            // The hit is where the part begins; the text may begin before it.
            for (std::size_t anchor = finder.find(m_in, from);; anchor = finder.find(m_in, anchor + 1)) {
                hit = anchor == npos ? npos : m_of.beginAround(m_in, anchor);
                if (anchor == npos || (hit != npos && hit >= from))
                    break;
            }
        }
        nearest = std::min(nearest, hit);
    }
    return nearest;
}

} // namespace models::search
