#include "models/masking/formats.h"

#include "models/serdes/wrapped_fields.h"

namespace models::masking {
namespace {

class JsonMasking {
public:
    JsonMasking(std::string_view bytes, qsizetype begin, const Rewrite& rewrite, serdes::FieldOpener& opener)
        : m_at(bytes.data() + begin)
        , m_end(bytes.data() + bytes.size())
        , m_copied(bytes.data())
        , m_rules(rewrite.rules)
        , m_substitutes(rewrite.substitutes)
        , m_to(rewrite.to)
        , m_opener(opener) {}

    static std::optional<std::string> inside(std::string_view field, RuleNode& node, const Rewrite& rewrite,
                                             serdes::FieldOpener& opener, int depth) {
        const auto inner = opener.openJson(field);
        std::string masked;
        if (!inner ||
            JsonMasking(inner->bytes, 0, {rewrite.rules, rewrite.substitutes, masked}, opener).run(&node, depth) !=
                Obstacle::None)
            return std::nullopt;
        return masked == inner->bytes ? std::string(field) : *inner->wrapped(std::move(masked));
    }

    Obstacle run(RuleNode* node, int depth) {
        const bool good = value(node, depth);
        peek();
        copyUpTo(m_at);
        return good && m_at == m_end ? Obstacle::None : m_obstacle;
    }

private:
    void copyUpTo(const char* place) { m_to.append(std::exchange(m_copied, place), place); }
    /// Skips white space, and returns the next character, or 0 at the end.
    char peek() {
        while (m_at < m_end && (*m_at == ' ' || *m_at == '\n' || *m_at == '\r' || *m_at == '\t'))
            ++m_at;
        return m_at < m_end ? *m_at : '\0';
    }
    bool accept(char c) {
        if (m_at == m_end || *m_at != c)
            return false;
        ++m_at;
        return true;
    }
    bool digits() {
        const char* const begin = m_at;
        while (m_at < m_end && *m_at >= '0' && *m_at <= '9')
            ++m_at;
        return m_at > begin;
    }
    bool number() {
        accept('-');
        if ((!accept('0') && !digits()) || (accept('.') && !digits()))
            return false;
        if (!accept('e') && !accept('E'))
            return true;
        if (!accept('+'))
            accept('-');
        return digits();
    }
    bool word(std::string_view expected) {
        if (!std::string_view(m_at, m_end).starts_with(expected))
            return false;
        m_at += expected.size();
        return true;
    }
    /// Reads a string. If `text` is not null, it gets the content, which is valid until the next call.
    bool string(std::string_view* text) {
        const char* const begin = m_at;
        if (!accept('"'))
            return false;
        bool escaped = false;
        const char* at = m_at;
        for (; at < m_end && *at != '"'; ++at) {
            if (static_cast<unsigned char>(*at) < ' ' || (*at == '\\' && at + 1 == m_end))
                return false;
            if (*at == '\\') {
                escaped = true;
                ++at;
            }
        }
        m_at = at;
        if (!accept('"'))
            return false;
        if (text == nullptr)
            return true;
        *text = {begin + 1, at};
        if (!escaped)
            return true;
        m_unescaped = {};
        const bool good = serdes::readJson(QByteArray::fromRawData(begin, m_at - begin), &m_unescaped);
        *text = m_unescaped.text;
        return good;
    }

    bool value(RuleNode* node, int depth, bool isEventData = false) {
        const char first = peek();
        if (first == '{' || first == '[')
            return depth < serdes::kDepthMax && group(node, depth);
        const char* const begin = m_at;
        std::string_view text;
        const bool good = first == '"'   ? string(node != nullptr ? &text : nullptr)
                          : first == 't' ? word("true")
                          : first == 'f' ? word("false")
                          : first == 'n' ? word("null")
                                         : number();
        if (!good || node == nullptr)
            return good;
        if (!node->scalarMethod) {
            if (!mayHoldFields(text) && (!isEventData || first == 'n'))
                return true;
            const auto masked = inside(text, *node, {m_rules, m_substitutes, m_to}, m_opener, depth + 1);
            if (!masked) {
                m_obstacle = Obstacle::Embedded;
            } else if (*masked != text) {
                copyUpTo(begin);
                m_copied = m_at;
                serdes::appendJsonText(m_to, *masked);
            }
            return masked.has_value();
        }
        if (!serdes::isUtf8(text))
            return false;
        m_substitutes.metScalar(*node);
        copyUpTo(begin);
        m_copied = m_at;
        if (first == '"')
            serdes::appendJsonText(m_to, m_substitutes.text(*node->scalarMethod, text));
        else if (first == 't' || first == 'f' || first == 'n')
            m_to += first == 'n' ? "null" : "false";
        else
            m_to += m_substitutes.number(*node->scalarMethod, {begin, m_at});
        return true;
    }

    bool group(RuleNode* node, int depth) {
        const bool isObject = *m_at++ == '{';
        const char closing = isObject ? '}' : ']';
        if (node != nullptr)
            m_substitutes.metGroup(*node);
        const char* itemBegin = m_at; // It includes the comma before the item.
        if (peek() == closing)
            return accept(closing);
        bool keptAny = false;
        for (std::size_t index = 0;; ++index) {
            RuleNode* child = nullptr;
            bool isEventData = false;
            if (isObject) {
                std::string_view name;
                if (peek() != '"' || !string(node != nullptr ? &name : nullptr) || peek() != ':')
                    return false;
                ++m_at;
                child = m_rules.member(node, name);
                isEventData = name == "data_base64";
            } else {
                child = m_rules.element(node, index);
            }
            const bool removes = child != nullptr && child->method == Method::Remove;
            if (removes || (index > 0 && !keptAny)) {
                copyUpTo(itemBegin);
                m_copied += index > 0 && !keptAny ? 1 : 0; // The first item that stays loses its comma.
            }
            const std::size_t mark = m_to.size();
            if (!value(child, depth + 1, isEventData))
                return false;
            if (removes) {
                m_to.resize(mark);
                m_copied = m_at;
            }
            keptAny = keptAny || !removes;
            if (peek() == closing)
                return accept(closing);
            itemBegin = m_at;
            if (!accept(','))
                return false;
        }
    }

    const char* m_at;
    const char* const m_end;
    const char* m_copied; ///< The bytes before this position have been copied or replaced.
    RuleTree& m_rules;
    Substitutes& m_substitutes;
    std::string& m_to;
    serdes::FieldOpener& m_opener;
    serdes::JsonValue m_unescaped;
    Obstacle m_obstacle = Obstacle::Damaged;
};

} // namespace

Obstacle maskJson(std::string_view bytes, qsizetype begin, const Rewrite& rewrite) {
    serdes::FieldOpener opener;
    return JsonMasking(bytes, begin, rewrite, opener).run(rewrite.rules.root(), 0);
}

std::optional<std::string> maskInside(std::string_view field, RuleNode& node, const Rewrite& rewrite) {
    serdes::FieldOpener opener;
    return JsonMasking::inside(field, node, rewrite, opener, 0);
}

} // namespace models::masking
