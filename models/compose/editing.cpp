// The samples, the formatting and the smaller functions of editing.h.
#include "models/compose/editing.h"

#include "models/compose/composer.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;
using serdes::OutlineType;

void breakLine(std::string& to, int depth) {
    to += '\n';
    to.append(2 * static_cast<std::size_t>(depth), ' ');
}

/// Writes a tree whose plain values have their source in `text`, and whose members have theirs in `name`.
void appendIndented(std::string& to, const JsonValue& value, int depth) {
    if (!value.isGroup()) {
        to += value.text;
        return;
    }
    const bool isObject = value.kind == JsonValue::Kind::Object;
    to += isObject ? '{' : '[';
    for (const auto& child : value.children) {
        if (&child != value.children.data())
            to += ',';
        breakLine(to, depth + 1);
        if (isObject)
            to += child.name + ": ";
        appendIndented(to, child, depth + 1);
    }
    if (!value.children.empty())
        breakLine(to, depth);
    to += isObject ? '}' : ']';
}

void restoreSource(JsonValue& value, const QByteArray& source) {
    if (value.nameBegin >= 0)
        value.name = source.mid(value.nameBegin, value.nameEnd - value.nameBegin).toStdString();
    if (!value.isGroup())
        value.text = source.mid(value.begin, value.end - value.begin).toStdString();
    for (auto& child : value.children)
        restoreSource(child, source);
}

/// Builds the tree of a sample for appendIndented().
class SampleBuilder {
public:
    explicit SampleBuilder(const serdes::Outline& outline)
        : m_outline(outline) {}

    JsonValue build(int index, const FieldName& field) {
        const auto& type = m_outline.at(index);
        if (type.kind == OutlineType::Kind::Choice) {
            const auto all = m_outline.alternatives(index);
            const auto first = std::ranges::find_if(all, [this](int each) {
                return m_outline.at(each).kind != OutlineType::Kind::Null && canExpand(each);
            });
            const bool mayBeNull = std::ranges::any_of(
                all, [this](int each) { return m_outline.at(each).kind == OutlineType::Kind::Null; });
            return first != all.end() ? build(*first, field) : source(mayBeNull ? "null" : "{{any}}");
        }
        if (!canExpand(index))
            return source("{{any}}");
        ++m_values;
        m_open.push_back(index);
        JsonValue value = type.kind == OutlineType::Kind::Record ? record(type, field)
                          : type.items >= 0                      ? collection(type, field)
                                                                 : source(scalar(type, field));
        m_open.pop_back();
        return value;
    }

private:
    static JsonValue source(std::string text) { return JsonValue::string(std::move(text)); }
    static std::string inQuotes(const std::string& text) { return '"' + text + '"'; }
    static std::string literal(const JsonValue& value) {
        std::string json;
        serdes::appendJson(json, value);
        return escapePlaceholders(QString::fromStdString(json)).toStdString();
    }

    [[nodiscard]] bool canExpand(int index) const {
        constexpr int kValuesMax = 2000;
        constexpr std::size_t kLevelsMax = 20;
        return m_outline.at(index).height < OutlineType::kEndless && m_values < kValuesMax &&
               m_open.size() < kLevelsMax && std::ranges::find(m_open, index) == m_open.end();
    }

    JsonValue record(const OutlineType& type, const FieldName& own) {
        JsonValue value = JsonValue::object({});
        std::vector<int> oneofs;
        for (const auto& field : type.fields) {
            if ((!field.isRequired && !canExpand(field.type)) || std::ranges::count(oneofs, field.oneof) > 0)
                continue;
            if (field.oneof >= 0)
                oneofs.push_back(field.oneof);
            value.children.push_back(build(field.type, {field.name, type.label, own.name.empty()})
                                         .named(literal(JsonValue::string(field.name))));
        }
        return value;
    }

    JsonValue collection(const OutlineType& type, const FieldName& own) {
        const bool isMap = type.kind == OutlineType::Kind::Map;
        const auto keyKind = type.keys < 0 ? OutlineType::Kind::Any : m_outline.at(type.keys).kind;
        const bool hasPlainKeys =
            type.keys < 0 || (keyKind == OutlineType::Kind::Text && m_outline.at(type.keys).pattern.empty());
        if (type.lengthMin > 1 || !type.branches.empty() || type.lengthMax == 0 || !hasPlainKeys)
            return source("{{any}}");
        JsonValue value{.kind = isMap ? JsonValue::Kind::Object : JsonValue::Kind::Array};
        if (type.lengthMin > 0 || canExpand(type.items))
            value.children.push_back(
                build(type.items, {own.name.empty() ? "item" : own.name, own.owner}).named("\"label\""));
        return value;
    }

    static std::string scalar(const OutlineType& type, const FieldName& field) {
        if (type.kind == OutlineType::Kind::Null)
            return "null";
        if (type.kind == OutlineType::Kind::Enum) {
            static const QRegularExpression word(u"^[A-Za-z_][A-Za-z0-9_.-]*$"_s);
            const auto symbols = likelySymbols(type);
            std::string choices;
            for (const auto& symbol : symbols) {
                if (!QString::fromStdString(symbol.text).contains(word) || symbols.size() > 12)
                    return symbols.size() == 1 ? literal(symbol) : "{{any}}";
                choices += ' ' + symbol.text;
            }
            return symbols.size() == 1 ? literal(symbols.front())
                   : symbols.empty()   ? "{{any}}"
                                       : inQuotes("{{pick" + choices + "}}");
        }
        if (type.kind == OutlineType::Kind::Any ||
            (type.kind == OutlineType::Kind::Text && (type.lengthMin > 1 || type.lengthMax)))
            return "{{any}}";
        const std::string guess = guessPlaceholders(field.name.empty() ? FieldName{"id", {}, true} : field, type);
        const bool isBare = type.kind == OutlineType::Kind::Bool || type.kind == OutlineType::Kind::Integer ||
                            type.kind == OutlineType::Kind::Number;
        return isBare ? guess : inQuotes(guess);
    }

    const serdes::Outline& m_outline;
    std::vector<int> m_open;
    int m_values = 0;
};

void collectFields(const JsonValue& value, const QString& path, QStringList& paths) {
    constexpr qsizetype kFieldsMax = 200;
    for (const auto& member : value.children) {
        const QString name = QString::fromStdString(member.name);
        if (paths.size() >= kFieldsMax || member.kind == JsonValue::Kind::Array || name.contains(u'.'))
            continue;
        if (member.isGroup())
            collectFields(member, path + u'.' + name, paths);
        else
            paths.append(path + u'.' + name);
    }
}

} // namespace

QString sampleText(const PartWriter& writer) {
    std::string text;
    if (writer.outline)
        appendIndented(text, SampleBuilder(*writer.outline).build(writer.outline->root, {}), 0);
    return QString::fromStdString(text);
}

std::optional<QString> formatText(const QString& text) {
    const QByteArray source = text.toUtf8();
    JsonValue tree;
    if (!serdes::readJson(maskPlaceholders(source), &tree))
        return std::nullopt;
    restoreSource(tree, source);
    std::string formatted;
    appendIndented(formatted, tree, 0);
    return QString::fromStdString(formatted);
}

QStringList keyFields(const Draft& draft, const Destination& destination) {
    const Draft onlyValue{.topic = draft.topic, .value = draft.value};
    Composer composer(onlyValue, destination);
    QStringList paths;
    const auto* text = composer.textOf(false);
    if (text == nullptr || !composer.problems().isEmpty())
        return paths;
    client::Record record;
    composer.compose(0, record);
    if (text->tree().kind == JsonValue::Kind::Object)
        collectFields(text->tree(), u"value"_s, paths);
    return paths;
}

QList<std::pair<qsizetype, qsizetype>> placeholderSpans(const QString& text) {
    const std::string narrow = text.toLatin1().toStdString(); // It has one byte for each QChar.
    QList<std::pair<qsizetype, qsizetype>> spans;
    for (auto mark = nextMark(narrow, 0); mark; mark = nextMark(narrow, mark->end))
        if (!mark->isEscape && mark->isClosed)
            spans.append({mark->begin, mark->end - mark->begin});
    return spans;
}

QString escapePlaceholders(const QString& text) {
    return QString(text).replace(u"{{"_s, u"{{{{"_s);
}

} // namespace models::compose
