#include "models/serdes/json_reader.h"

#include "models/base/reason.h"
#include "models/base/sentence_pattern.h"
#include "models/serdes/json_problem.h"
#include "models/serdes/json_value.h"

#include <algorithm>
#include <functional>

namespace models::serdes {
namespace {

constexpr qsizetype kIndentedMax = 64; ///< levels

QString problemTemplate() {
    return Reason::tr("%1 at byte %2");
}

/// What a walk meets, in order. Ranges are [begin, end) of the input.
struct Visitor {
    virtual ~Visitor() = default;
    virtual bool open(bool object, qsizetype begin) = 0;
    virtual bool close(qsizetype end) = 0;
    virtual bool name(qsizetype begin, qsizetype end) = 0; ///< of a member, with its quotes
    virtual bool leaf(JsonNode::Kind kind, qsizetype begin, qsizetype end) = 0;
};

class JsonWalker {
public:
    JsonWalker(const QByteArray& bytes, Visitor& visitor)
        : m_bytes(bytes)
        , m_visitor(visitor) {}

    bool walk() {
        if (!value(0))
            return false;
        space();
        return m_at == m_bytes.size() || fail(QT_TRANSLATE_NOOP("models::Reason", "unexpected text after the value"));
    }
    [[nodiscard]] QString problem() const {
        return m_reason == nullptr ? QString()
                                   : problemTemplate().arg(Reason::tr(m_reason), QString::number(m_problemAt));
    }
    [[nodiscard]] bool isTooDeep() const { return m_tooDeep; }

private:
    bool fail(const char* why) {
        if (m_reason == nullptr) {
            m_reason = why;
            m_problemAt = m_at;
        }
        return false;
    }
    [[nodiscard]] char peek() const { return m_at < m_bytes.size() ? m_bytes[m_at] : '\0'; }
    void space() {
        while (m_at < m_bytes.size() && (peek() == ' ' || peek() == '\n' || peek() == '\r' || peek() == '\t'))
            ++m_at;
    }
    bool value(int depth) {
        m_tooDeep = depth > kDepthMax;
        if (m_tooDeep)
            return fail(QT_TRANSLATE_NOOP("models::Reason", "more than 500 levels"));
        space();
        const auto begin = m_at;
        switch (peek()) {
        case '{': return container(true, depth);
        case '[': return container(false, depth);
        case '"':
            return string() && (m_visitor.leaf(JsonNode::Kind::String, begin, m_at) ||
                                fail(QT_TRANSLATE_NOOP("models::Reason", "too many values")));
        case 't': return word("true", JsonNode::Kind::Bool);
        case 'f': return word("false", JsonNode::Kind::Bool);
        case 'n': return word("null", JsonNode::Kind::Null);
        default: return number();
        }
    }
    bool container(bool object, int depth) {
        if (!m_visitor.open(object, m_at))
            return fail(QT_TRANSLATE_NOOP("models::Reason", "too many values"));
        ++m_at;
        space();
        const char end = object ? '}' : ']';
        if (peek() == end) {
            ++m_at;
            return m_visitor.close(m_at);
        }
        for (;;) {
            space();
            if (object) {
                const auto begin = m_at;
                if (peek() != '"' || !string())
                    return fail(QT_TRANSLATE_NOOP("models::Reason", "a member name is missing"));
                if (!m_visitor.name(begin, m_at))
                    return fail(QT_TRANSLATE_NOOP("models::Reason", "too many values"));
                space();
                if (peek() != ':')
                    return fail(QT_TRANSLATE_NOOP("models::Reason", "a colon is missing"));
                ++m_at;
            }
            if (!value(depth + 1))
                return false;
            space();
            if (peek() == ',') {
                ++m_at;
            } else if (peek() == end && m_at < m_bytes.size()) {
                ++m_at;
                return m_visitor.close(m_at);
            } else {
                return fail(QT_TRANSLATE_NOOP("models::Reason", "a comma or the end of an object or array is missing"));
            }
        }
    }
    /// Moves to the next character that means something in a string, and returns false if there is none.
    bool skipOrdinaryCharacters() {
        const auto isSpecial = [](char c) { return c == '"' || c == '\\' || static_cast<unsigned char>(c) < 0x20; };
        m_at = std::find_if(m_bytes.begin() + m_at, m_bytes.end(), isSpecial) - m_bytes.begin();
        return m_at < m_bytes.size();
    }
    bool string() {
        ++m_at;
        while (skipOrdinaryCharacters()) {
            const auto c = static_cast<unsigned char>(m_bytes[m_at]);
            if (c == '"') {
                ++m_at;
                return true;
            }
            if (c < 0x20)
                return fail(QT_TRANSLATE_NOOP("models::Reason", "a control character in a string"));
            if (c == '\\') {
                ++m_at;
                const char escape = peek();
                if (escape == 'u') {
                    for (int i = 1; i <= 4; ++i)
                        if (m_at + i >= m_bytes.size() || !isxdigit(static_cast<unsigned char>(m_bytes[m_at + i])))
                            return fail(QT_TRANSLATE_NOOP("models::Reason", "a bad \\u escape"));
                    m_at += 4;
                } else if (escape == '\0' || !QByteArrayView("\"\\/bfnrt").contains(escape)) {
                    return fail(QT_TRANSLATE_NOOP("models::Reason", "a bad escape"));
                }
            }
            ++m_at;
        }
        return fail(QT_TRANSLATE_NOOP("models::Reason", "unterminated string"));
    }
    bool word(const char* text, JsonNode::Kind kind) {
        const auto begin = m_at;
        const auto length = static_cast<qsizetype>(qstrlen(text));
        if (m_bytes.size() - m_at < length || qstrncmp(m_bytes.constData() + m_at, text, static_cast<size_t>(length)) != 0)
            return fail(QT_TRANSLATE_NOOP("models::Reason", "expected a value"));
        m_at += length;
        return m_visitor.leaf(kind, begin, m_at) || fail(QT_TRANSLATE_NOOP("models::Reason", "too many values"));
    }
    bool digits() {
        const auto begin = m_at;
        while (peek() >= '0' && peek() <= '9')
            ++m_at;
        return m_at > begin;
    }
    bool number() {
        const auto begin = m_at;
        if (peek() == '-')
            ++m_at;
        if (peek() == '0')
            ++m_at;
        else if (!digits())
            return fail(QT_TRANSLATE_NOOP("models::Reason", "expected a value"));
        if (peek() == '.') {
            ++m_at;
            if (!digits())
                return fail(QT_TRANSLATE_NOOP("models::Reason", "not a number"));
        }
        if (peek() == 'e' || peek() == 'E') {
            ++m_at;
            if (peek() == '+' || peek() == '-')
                ++m_at;
            if (!digits())
                return fail(QT_TRANSLATE_NOOP("models::Reason", "not a number"));
        }
        return m_visitor.leaf(JsonNode::Kind::Number, begin, m_at) ||
               fail(QT_TRANSLATE_NOOP("models::Reason", "too many values"));
    }

    const QByteArray& m_bytes;
    Visitor& m_visitor;
    qsizetype m_at = 0;
    const char* m_reason = nullptr; ///< Most callers only ask whether it is JSON, so it is translated on demand.
    qsizetype m_problemAt = 0;
    bool m_tooDeep = false;
};

struct Checker : Visitor {
    bool open(bool, qsizetype) override { return true; }
    bool close(qsizetype) override { return true; }
    bool name(qsizetype, qsizetype) override { return true; }
    bool leaf(JsonNode::Kind, qsizetype, qsizetype) override { return true; }
};

struct Printer : Visitor {
    explicit Printer(const QByteArray& input) : bytes(input) {}
    const QByteArray& bytes;
    QString out;
    QList<QPair<bool, int>> levels; ///< object?, members so far
    bool named = false;

    void lead() {
        if (named) {
            named = false;
            return;
        }
        if (levels.isEmpty())
            return;
        out += levels.last().second++ > 0 ? QLatin1String(",\n") : QLatin1String("\n");
        out += QString(std::min(levels.size(), kIndentedMax) * 2, u' ');
    }
    QString text(qsizetype begin, qsizetype end) const { return safeText(bytes.sliced(begin, end - begin)); }
    bool open(bool object, qsizetype) override {
        lead();
        out += object ? u'{' : u'[';
        levels.append({object, 0});
        return true;
    }
    bool close(qsizetype) override {
        const auto level = levels.takeLast();
        if (level.second > 0)
            out += u'\n' + QString(std::min(levels.size(), kIndentedMax) * 2, u' ');
        out += level.first ? u'}' : u']';
        return true;
    }
    bool name(qsizetype begin, qsizetype end) override {
        lead();
        out += text(begin, end) + QLatin1String(": ");
        named = true;
        return true;
    }
    bool leaf(JsonNode::Kind, qsizetype begin, qsizetype end) override {
        lead();
        out += text(begin, end);
        return true;
    }
};

/// Characters that a writer escaped only to stay within ASCII, as themselves: "Z\u00fcrich" -> "Zürich". What has to be
/// escaped in a string stays so.
QByteArray readable(const QByteArray& string) {
    if (!string.contains('\\'))
        return string;
    QByteArray out;
    QString units; // halves of a pair come one after the other
    const auto flush = [&] {
        out += units.toUtf8();
        units.clear();
    };
    for (qsizetype i = 0; i < string.size(); ++i) {
        const bool escape = string[i] == '\\' && i + 1 < string.size();
        const char16_t unit = escape && string[i + 1] == 'u' ? string.sliced(i + 2, 4).toUShort(nullptr, 16) : u'\0';
        if (unit >= 0x20 && unit != u'"' && unit != u'\\') {
            units += QChar(unit);
            i += 5;
            continue;
        }
        flush();
        if (escape && string[i + 1] != '/')
            out += string[i++];
        else if (escape)
            ++i;
        out += string[i];
    }
    flush();
    return out;
}

struct TreeBuilder : Visitor {
    TreeBuilder(const QByteArray& input, JsonNode* root, int nodesMax, qsizetype from)
        : bytes(input)
        , offset(from)
        , path{root}
        , left(nodesMax) {}
    const QByteArray& bytes;
    const qsizetype offset;
    QList<JsonNode*> path; ///< the node to fill, then the open containers; parents only grow at their end while a child is open
    int left;
    QString pending;
    bool started = false;

    JsonNode* next() {
        if (--left < 0)
            return nullptr;
        if (!started) {
            started = true;
            return path.last();
        }
        auto* parent = path.last();
        parent->children.append(JsonNode{});
        auto* node = &parent->children.last();
        node->name = parent->kind == JsonNode::Kind::Object ? std::exchange(pending, {}) : QString::number(parent->children.size() - 1);
        return node;
    }
    QString text(qsizetype begin, qsizetype end) const { return safeText(readable(bytes.sliced(begin, end - begin))); }
    bool open(bool object, qsizetype begin) override {
        const bool root = !started;
        auto* node = next();
        if (node == nullptr)
            return false;
        node->kind = object ? JsonNode::Kind::Object : JsonNode::Kind::Array;
        node->begin = offset + begin;
        if (!root)
            path.append(node);
        return true;
    }
    bool close(qsizetype end) override {
        path.last()->end = offset + end;
        if (path.size() > 1)
            path.removeLast();
        return true;
    }
    bool name(qsizetype begin, qsizetype end) override {
        pending = text(begin + 1, end - 1);
        return true;
    }
    bool leaf(JsonNode::Kind kind, qsizetype begin, qsizetype end) override {
        auto* node = next();
        if (node == nullptr)
            return false;
        node->kind = kind;
        node->begin = offset + begin;
        node->end = offset + end;
        node->text = text(begin, end);
        return true;
    }
};

/// A string without its quotes, as it is meant.
std::string meaningOf(const QByteArray& bytes, qsizetype begin, qsizetype end) {
    const std::string_view written(bytes.constData() + begin + 1, static_cast<std::size_t>(end - begin - 2));
    if (std::ranges::all_of(written, [](char c) { return c != '\\' && static_cast<unsigned char>(c) < 0x80; }))
        return std::string(written);
    std::string text;
    const auto unit = [&bytes](qsizetype at) {
        return static_cast<char16_t>(bytes.sliced(at, 4).toUShort(nullptr, 16));
    };
    for (qsizetype at = begin + 1; at < end - 1; ++at) {
        if (bytes[at] != '\\') {
            text += bytes[at];
            continue;
        }
        const char escape = bytes[++at];
        if (escape != 'u') {
            static constexpr std::string_view from = "nrtbf", to = "\n\r\t\b\f";
            const auto known = from.find(escape);
            text += known == std::string_view::npos ? escape : to[known];
            continue;
        }
        QString pair(QChar(unit(at + 1)));
        at += 4;
        if (pair[0].isHighSurrogate() && at + 6 < end && bytes[at + 1] == '\\' && bytes[at + 2] == 'u' &&
            QChar::isLowSurrogate(unit(at + 3))) {
            pair += QChar(unit(at + 3));
            at += 6;
        }
        text += pair.toStdString();
    }
    return isUtf8(text) ? text : QString::fromStdString(text).toStdString();
}

struct ValueBuilder : Visitor {
    ValueBuilder(const QByteArray& input, JsonValue* root, qsizetype from)
        : bytes(input)
        , offset(from)
        , top(root) {}
    const QByteArray& bytes;
    const qsizetype offset;
    JsonValue* top;
    std::vector<JsonValue*> path; ///< the open groups: a parent only grows while no child is open

    JsonValue& addChild() {
        constexpr std::size_t kFirstCapacity = 4;
        auto& children = path.back()->children;
        children.reserve(kFirstCapacity);
        return children.emplace_back();
    }
    JsonValue* next(qsizetype begin) {
        auto* value = top;
        if (!path.empty()) // A member was added with its name.
            value = path.back()->kind == JsonValue::Kind::Object ? &path.back()->children.back() : &addChild();
        value->begin = offset + begin;
        return value;
    }
    bool open(bool object, qsizetype begin) override {
        path.push_back(next(begin));
        path.back()->kind = object ? JsonValue::Kind::Object : JsonValue::Kind::Array;
        return true;
    }
    bool close(qsizetype end) override {
        path.back()->end = offset + end;
        path.pop_back();
        return true;
    }
    bool name(qsizetype begin, qsizetype end) override {
        JsonValue& member = addChild();
        member.name = meaningOf(bytes, begin, end);
        member.nameBegin = offset + begin;
        member.nameEnd = offset + end;
        return true;
    }
    bool leaf(JsonNode::Kind kind, qsizetype begin, qsizetype end) override {
        auto* value = next(begin);
        value->end = offset + end;
        switch (kind) {
        case JsonNode::Kind::String:
            value->kind = JsonValue::Kind::Text;
            value->text = meaningOf(bytes, begin, end);
            break;
        case JsonNode::Kind::Number:
            value->kind = JsonValue::Kind::Number;
            value->text.assign(bytes.constData() + begin, static_cast<std::size_t>(end - begin));
            break;
        case JsonNode::Kind::Bool:
            value->kind = JsonValue::Kind::Bool;
            value->truth = bytes[begin] == 't';
            break;
        default:
            break;
        }
        return true;
    }
};

bool run(const QByteArray& bytes, Visitor& visitor, QString* problem, bool* tooDeep = nullptr) {
    JsonWalker walker(bytes, visitor);
    const bool good = walker.walk();
    if (!good && problem != nullptr)
        *problem = walker.problem();
    if (tooDeep != nullptr)
        *tooDeep = walker.isTooDeep();
    return good;
}

} // namespace

std::optional<JsonProblem> splitJsonProblem(const QString& problem) {
    int attemptsLeft = 100;
    const auto parts =
        SentencePattern(problemTemplate()).argumentsOf(problem, attemptsLeft, [](qsizetype index, QStringView text) {
            bool isNumber = false;
            (void)text.toLongLong(&isNumber);
            return index == 0 || isNumber ? std::optional(text.toString()) : std::nullopt;
        });
    if (!parts)
        return {};
    return JsonProblem{parts->at(0), parts->at(1).toLongLong()};
}

bool checkJson(const QByteArray& bytes, QString* problem, bool* tooDeep) {
    Checker checker;
    return run(bytes, checker, problem, tooDeep);
}

std::optional<QString> prettyJson(const QByteArray& bytes, QString* problem) {
    Printer printer(bytes);
    if (!run(bytes, printer, problem))
        return std::nullopt;
    return printer.out;
}

bool parseJson(const QByteArray& bytes, JsonNode* root, QString* problem, int nodesMax, qsizetype offset) {
    *root = {};
    TreeBuilder maker(bytes, root, nodesMax, offset);
    return run(bytes, maker, problem);
}

bool readJson(const QByteArray& bytes, JsonValue* value, QString* problem, qsizetype offset) {
    *value = {};
    ValueBuilder maker(bytes, value, offset);
    JsonWalker walker(bytes, maker);
    if (walker.walk())
        return true;
    if (problem != nullptr)
        *problem = walker.problem();
    *value = {};
    return false;
}

} // namespace models::serdes
