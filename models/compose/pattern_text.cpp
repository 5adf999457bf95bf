#include "models/compose/pattern_text.h"

#include <bitset>
#include <cctype>
#include <charconv>
#include <optional>

namespace models::compose {

class PatternText::Reader {
public:
    explicit Reader(std::string_view pattern)
        : m_rest(pattern) {}

    bool whole(Term& root) { return group(root, 0) && m_rest.empty(); }

private:
    using Set = std::bitset<128>;
    static constexpr int kNestingMax = 32;
    static constexpr int kOpenRepeats = 7; ///< How many more than the least "*", "+" and "{3,}" yield.
    static constexpr int kRepeatsMax = 10'000;

    bool take(std::string_view text) {
        const bool found = m_rest.starts_with(text);
        m_rest.remove_prefix(found ? text.size() : 0);
        return found;
    }
    unsigned char takeByte() {
        const auto byte = static_cast<unsigned char>(m_rest.front());
        m_rest.remove_prefix(1);
        return byte;
    }
    std::optional<int> takeNumber(int base = 10, std::size_t digitsMax = 9) {
        int number = 0;
        const auto digits = m_rest.substr(0, digitsMax);
        const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
        if (read.ec != std::errc() || number < 0)
            return std::nullopt;
        m_rest.remove_prefix(static_cast<std::size_t>(read.ptr - m_rest.data()));
        return number;
    }
    static Set range(int first, int last) {
        Set set;
        for (int c = first; c <= last && c < 128; ++c)
            set.set(static_cast<std::size_t>(c));
        return set;
    }
    static Set letters() { return range('a', 'z') | range('A', 'Z'); }
    /// What a negated class leaves. Letters and digits are preferred, because they look like data.
    static Set allBut(const Set& excluded) {
        const Set plain = (letters() | range('0', '9')) & ~excluded;
        return plain.any() ? plain : range(' ', '~') & ~excluded;
    }

    /// Reads what follows a backslash. `single` receives the character if it is only one.
    std::optional<Set> escape(int& single) {
        single = -1;
        if (m_rest.empty())
            return std::nullopt;
        const int c = takeByte();
        const int lower = std::tolower(c);
        if (lower == 'd' || lower == 'w' || lower == 's') {
            const Set set = lower == 'd'   ? range('0', '9')
                            : lower == 'w' ? letters() | range('0', '9')
                                           : range(' ', ' ');
            return c == lower ? set : allBut(c == 'W' ? set | range('_', '_') : set);
        }
        if (c == 'p' && take("{") && m_rest.contains('}')) {
            const auto name = m_rest.substr(0, m_rest.find('}'));
            m_rest.remove_prefix(name.size() + 1);
            if (name.starts_with('N'))
                return range('0', '9');
            return name == "Lu" ? range('A', 'Z') : name.starts_with('L') ? range('a', 'z') : Set();
        }
        if (c == 'x' || c == 'u')
            single = takeNumber(16, c == 'x' ? 2 : 4).value_or(-1);
        else if (const auto control = std::string_view("nrt").find(static_cast<char>(c));
                 control != std::string_view::npos)
            single = static_cast<unsigned char>("\n\r\t"[control]);
        else if (std::isalnum(c) == 0)
            single = c;
        return single < 0 ? std::nullopt : std::optional(range(single, single));
    }

    std::optional<Set> classMember(int& single) {
        if (take("\\"))
            return escape(single);
        single = takeByte();
        return range(single, single);
    }

    std::optional<Set> characterClass() {
        const bool isNegated = take("^");
        Set set;
        while (!take("]")) {
            int first = -1, last = -1;
            const auto member = m_rest.empty() ? std::nullopt : classMember(first);
            if (!member)
                return std::nullopt;
            set |= *member;
            if (first >= 0 && m_rest.size() > 1 && m_rest[1] != ']' && take("-")) {
                const auto end = classMember(last);
                if (!end)
                    return std::nullopt;
                set |= *end | range(first, last);
            }
        }
        const Set printable = set & range(' ', '~');
        return isNegated ? allBut(set) : printable.any() ? printable : set;
    }

    bool atom(Term& term, int depth) {
        if (take("^") || take("$") || take("\\b") || take("\\B"))
            return true;
        if (take("(")) {
            const bool isLookaround = take("?=") || take("?!") || take("?<=") || take("?<!");
            if (!isLookaround && !take("?:") && m_rest.contains('>') && take("?<"))
                m_rest.remove_prefix(m_rest.find('>') + 1);
            Term ignored;
            return group(isLookaround ? ignored : term, depth + 1) && take(")");
        }
        std::optional<Set> set;
        int single = -1;
        if (take("[")) {
            set = characterClass();
        } else if (take("\\")) {
            set = escape(single);
        } else if (take(".")) {
            set = range('a', 'z');
        } else {
            do // all bytes of a UTF-8 character
                term.literal += static_cast<char>(takeByte());
            while (!m_rest.empty() && (static_cast<unsigned char>(m_rest.front()) & 0xC0) == 0x80);
            return term.literal != "*" && term.literal != "+" && term.literal != "?";
        }
        for (std::size_t c = 0; set && c < set->size(); ++c)
            if (set->test(c))
                term.characters += static_cast<char>(c);
        return !term.characters.empty();
    }

    bool quantifier(Term& term) {
        if (take("?")) {
            term.least = 0;
        } else if (take("*") || take("+")) {
            term.most = 1 + kOpenRepeats;
        } else if (m_rest.size() > 1 && std::isdigit(static_cast<unsigned char>(m_rest[1])) != 0 && take("{")) {
            term.least = takeNumber().value_or(0);
            term.most = take(",") ? takeNumber().value_or(term.least + kOpenRepeats) : term.least;
            if (!take("}") || term.most < term.least || term.least > kRepeatsMax)
                return false;
            term.most = std::min(term.most, term.least + 4 * kOpenRepeats);
        } else {
            return true;
        }
        take("?");
        return true;
    }

    bool group(Term& into, int depth) {
        if (depth > kNestingMax)
            return false;
        into.alternatives.emplace_back();
        while (!m_rest.empty() && m_rest.front() != ')') {
            if (take("|")) {
                into.alternatives.emplace_back();
                continue;
            }
            Term term;
            if (!atom(term, depth) || !quantifier(term))
                return false;
            into.alternatives.back().push_back(std::move(term));
        }
        return true;
    }

    std::string_view m_rest;
};

std::shared_ptr<const PatternText> PatternText::parse(std::string_view pattern) {
    auto parsed = std::make_shared<PatternText>();
    return Reader(pattern).whole(parsed->m_root) ? parsed : nullptr;
}

void PatternText::append(Random& random, std::string& to) const {
    int budget = 100'000; // Nested repetitions multiply.
    append(m_root, random, to, budget);
}

void PatternText::append(const Term& term, Random& random, std::string& to, int& budget) {
    auto count = term.least == term.most ? term.least : random.between(term.least, term.most);
    budget -= count == 0 ? 1 : 0;
    for (; count > 0 && --budget > 0; --count) {
        to += term.literal;
        if (!term.characters.empty())
            to += random.oneOf(term.characters);
        if (!term.alternatives.empty())
            for (const auto& inner : random.oneOf(term.alternatives))
                append(inner, random, to, budget);
    }
}

} // namespace models::compose
