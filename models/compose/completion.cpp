// completionsAt() of editing.h. It scans the text up to the cursor, and tolerates JSON that is not finished.
#include "models/compose/editing.h"
#include "models/compose/placeholder.h"

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;
using serdes::OutlineType;

/// An object or a list that is open at the cursor.
struct OpenGroup {
    JsonValue seen; ///< For an object, its members so far, with those values that are strings.
    int type = -1;
    bool awaitsName = true;
    std::size_t element = 0;
};

struct Cursor {
    std::vector<OpenGroup> groups;
    qsizetype begin = 0, end = 0; ///< The string or the word at the cursor, with its quotes.
    QString typed;                ///< Its part before the cursor, without the quote.
};

bool isWordCharacter(QChar c) {
    return c.isLetterOrNumber() || c == u'_' || c == u'@';
}

/// Returns the position after the string that begins at `begin`. A string that is not closed ends with its line.
qsizetype endOfString(const QString& text, qsizetype begin, bool* isClosed) {
    qsizetype at = begin + 1;
    for (; at < text.size() && text[at] != u'"' && text[at] != u'\n'; ++at)
        at += text[at] == u'\\' ? 1 : 0;
    *isClosed = at < text.size() && text[at] == u'"';
    return std::min(text.size(), at + (*isClosed ? 1 : 0));
}

int typeOfNextValue(const std::vector<OpenGroup>& groups, const serdes::Outline& outline) {
    if (groups.empty())
        return outline.root;
    const auto& group = groups.back();
    if (group.seen.kind == JsonValue::Kind::Array)
        return outline.typeOfChild(group.type, std::to_string(group.element), &group.seen);
    return group.seen.children.empty() ? -1
                                       : outline.typeOfChild(group.type, group.seen.children.back().name, &group.seen);
}

/// `text` has no placeholders.
Cursor scanTo(const QString& text, qsizetype position, const serdes::Outline& outline) {
    Cursor cursor{{}, position, position, {}};
    auto& groups = cursor.groups;
    for (qsizetype at = 0; at < position; ++at) {
        const QChar c = text[at];
        if (c == u'"') {
            bool isClosed = false;
            const qsizetype end = endOfString(text, at, &isClosed);
            if (end > position || (end == position && !isClosed))
                return {std::move(groups), at, isClosed ? end : position, text.mid(at + 1, position - at - 1)};
            if (!groups.empty() && groups.back().seen.kind == JsonValue::Kind::Object) {
                auto& members = groups.back().seen.children;
                const std::string content = text.mid(at + 1, end - at - 2).toStdString();
                if (groups.back().awaitsName || members.empty())
                    members.push_back(JsonValue::string({}).named(content));
                else
                    members.back().text = content;
            }
            at = end - 1;
        } else if (c == u'{' || c == u'[') {
            groups.push_back({{.kind = c == u'{' ? JsonValue::Kind::Object : JsonValue::Kind::Array},
                              typeOfNextValue(groups, outline)});
        } else if (groups.empty()) {
            continue;
        } else if (c == u'}' || c == u']') {
            groups.pop_back();
        } else if (c == u':' || c == u',') {
            groups.back().awaitsName = c == u',';
            groups.back().element += c == u',' ? 1 : 0;
        }
    }
    while (cursor.begin > 0 && isWordCharacter(text[cursor.begin - 1]))
        --cursor.begin;
    while (cursor.end < text.size() && isWordCharacter(text[cursor.end]))
        ++cursor.end;
    cursor.typed = text.mid(cursor.begin, position - cursor.begin);
    return cursor;
}

/// The names of the members that follow `from` in the same object.
QSet<QString> laterNames(const QString& text, qsizetype from) {
    QSet<QString> names;
    QString last;
    for (qsizetype at = from, depth = 0; at < text.size() && depth >= 0; ++at) {
        const QChar c = text[at];
        bool isClosed = false;
        if (c == u'"') {
            const qsizetype end = endOfString(text, at, &isClosed);
            last = text.mid(at + 1, end - at - 2);
            at = end - 1;
        } else if (c == u':' && depth == 0) {
            names.insert(last);
        } else {
            depth += c == u'{' || c == u'[' ? 1 : c == u'}' || c == u']' ? -1 : 0;
        }
    }
    return names;
}

QString labelOfType(const serdes::Outline& outline, int type) {
    QStringList labels;
    for (const int each : outline.alternatives(type))
        labels.append(QString::fromStdString(outline.at(each).label));
    labels.removeAll(QString());
    return labels.join(u" | ");
}

QString templateOfValue(const JsonValue& value) {
    std::string json;
    serdes::appendJson(json, value);
    return escapePlaceholders(QString::fromStdString(json));
}

QList<Completion> fieldsAt(const QString& text, const Cursor& cursor, const serdes::Outline& outline) {
    const auto& group = cursor.groups.back();
    QSet<QString> used = laterNames(text, cursor.end);
    for (const auto& member : group.seen.children)
        used.insert(QString::fromStdString(member.name));
    const bool hasColon = QStringView(text).mid(cursor.end).trimmed().startsWith(u':');
    QList<Completion> found;
    for (const int each : outline.alternatives(group.type)) {
        const auto& fields = outline.at(each).fields;
        const bool isAnotherRecord = std::ranges::any_of(fields, [&](const serdes::OutlineField& field) {
            const auto& symbols = outline.at(field.type).symbols;
            const auto* given = symbols.size() == 1 ? group.seen.find(field.name) : nullptr;
            return given != nullptr && !given->text.empty() && given->text != symbols.front().text;
        });
        for (const auto& field : fields) {
            const QString name = QString::fromStdString(field.name);
            if (isAnotherRecord || used.contains(name) || !name.startsWith(cursor.typed, Qt::CaseInsensitive))
                continue;
            used.insert(name);
            found.append({Completion::Kind::Field, name, labelOfType(outline, field.type), cursor.begin, cursor.end,
                          templateOfValue(JsonValue::string(field.name)) + (hasColon ? QString() : u": "_s)});
        }
    }
    return found;
}

QList<Completion> symbolsAt(const Cursor& cursor, const serdes::Outline& outline) {
    QList<Completion> found;
    for (const int each : outline.alternatives(typeOfNextValue(cursor.groups, outline))) {
        const auto& type = outline.at(each);
        auto symbols = type.symbols;
        if (type.kind == OutlineType::Kind::Bool)
            symbols = {{.kind = JsonValue::Kind::Bool, .truth = true}, {.kind = JsonValue::Kind::Bool}};
        else if (type.kind == OutlineType::Kind::Null)
            symbols.resize(1);
        for (const auto& symbol : symbols) {
            const QString insertion = templateOfValue(symbol);
            const QString label =
                symbol.kind == JsonValue::Kind::Text ? QString::fromStdString(symbol.text) : insertion;
            if (label.startsWith(cursor.typed, Qt::CaseInsensitive))
                found.append({Completion::Kind::Symbol, label, QString::fromStdString(type.label), cursor.begin,
                              cursor.end, insertion});
        }
    }
    return found;
}

QList<Completion> placeholdersAt(const QString& text, qsizetype position, const Mark& mark) {
    const QString typed = text.mid(mark.begin + 2, position - mark.begin - 2);
    // An open placeholder may seem to be closed by the braces that end the JSON.
    const bool isWhole = mark.isClosed && parsePlaceholder(text.toLatin1().toStdString(), mark).has_value();
    const qsizetype end = isWhole ? mark.end : position + (QStringView(text).mid(position).startsWith(u"}}") ? 2 : 0);
    QList<Completion> found;
    for (const auto& each : placeholders())
        if (each.name.startsWith(typed, Qt::CaseInsensitive))
            found.append(
                {Completion::Kind::Placeholder, each.example, each.description, mark.begin, end, each.example});
    return found;
}

} // namespace

QList<Completion> completionsAt(const QString& text, qsizetype position, const PartWriter& writer) {
    position = std::clamp<qsizetype>(position, 0, text.size());
    const std::string narrow = text.toLatin1().toStdString(); // It has one byte for each QChar.
    QString masked = text;
    for (auto mark = nextMark(narrow, 0); mark; mark = nextMark(narrow, mark->end)) {
        const bool isAfterBraces = !mark->isEscape && position >= mark->begin + 2;
        const auto isName = [&] {
            return std::all_of(text.begin() + mark->begin + 2, text.begin() + position, isWordCharacter);
        };
        if (isAfterBraces && (mark->isClosed ? position <= mark->end - 2 : isName()))
            return placeholdersAt(text, position, *mark);
        std::fill(masked.begin() + mark->begin, masked.begin() + mark->end, u'x');
    }
    if (!writer.outline)
        return {};
    const Cursor cursor = scanTo(masked, position, *writer.outline);
    const QStringView before = QStringView(masked).first(cursor.begin).trimmed();
    if (!before.isEmpty() && !u"{[,:"_s.contains(before.back()))
        return {};
    const bool awaitsName = !cursor.groups.empty() && cursor.groups.back().seen.kind == JsonValue::Kind::Object &&
                            cursor.groups.back().awaitsName;
    return awaitsName ? fieldsAt(masked, cursor, *writer.outline) : symbolsAt(cursor, *writer.outline);
}

} // namespace models::compose
