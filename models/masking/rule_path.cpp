#include "models/masking/rule_path.h"

#include "models/masking/text.h"

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t kPathStepsMax = 32;

bool isNameCharacter(QChar c) {
    return c.isLetterOrNumber() || c == u'_' || c == u'-' || c == u'@' || c == u'$';
}

/// Reads what follows "[", and moves `at` past the "]".
std::optional<PathStep> readBracket(const QString& text, qsizetype& at) {
    PathStep step;
    if (const QChar quote = at < text.size() ? text[at] : QChar(); quote == u'"' || quote == u'\'') {
        QString name;
        for (++at; at < text.size() && text[at] != quote; ++at)
            name += text[at] == u'\\' && at + 1 < text.size() ? text[++at] : text[at];
        ++at;
        step.name = name.toStdString();
    } else {
        const qsizetype end = text.indexOf(u']', at);
        if (end < 0)
            return std::nullopt;
        const QString inside = text.sliced(at, end - at);
        at = end;
        step = inside == u"*" ? PathStep{.any = true} : PathStep{.name = inside.toStdString()};
        if (!step.any && !step.isIndex())
            return std::nullopt;
    }
    if (at >= text.size() || text[at] != u']')
        return std::nullopt;
    ++at;
    return step;
}

} // namespace

Result<RulePath> parsePath(const QString& field) {
    const auto wrong = [&field] {
        return fail(ErrorCode::Invalid, field,
                    Text::tr("write a field like value.customer.email, value.items[*].note, value[\"first name\"], key "
                             "or headers.trace-id"));
    };
    qsizetype at = 0;
    RulePath path;
    const auto word = [&] {
        const qsizetype begin = at;
        // Headers have no fields, so a dot belongs to the name.
        while (at < field.size() &&
               (isNameCharacter(field[at]) || (path.part == RulePath::Part::Headers && field[at] == u'.')))
            ++at;
        return field.sliced(begin, at - begin);
    };
    const QString part = word();
    if (part == u"key")
        path.part = RulePath::Part::Key;
    else if (part == u"headers")
        path.part = RulePath::Part::Headers;
    else if (part != u"value")
        return wrong();
    while (at < field.size()) {
        const QChar mark = field[at++];
        std::optional<PathStep> step;
        if (mark == u'[') {
            step = readBracket(field, at);
        } else if (mark == u'.' && at < field.size() && field[at] == u'*') {
            ++at;
            step = PathStep{.any = true};
        } else if (const QString name = mark == u'.' ? word() : QString(); !name.isEmpty()) {
            step = PathStep{.name = name.toStdString()};
        }
        if (!step || path.steps.size() == (path.part == RulePath::Part::Headers ? 1 : kPathStepsMax))
            return wrong();
        path.steps.push_back(std::move(*step));
    }
    return path;
}

QString toText(const RulePath& path) {
    const bool isHeader = path.part == RulePath::Part::Headers;
    QString text = isHeader ? u"headers"_s : path.part == RulePath::Part::Key ? u"key"_s : u"value"_s;
    for (const auto& step : path.steps) {
        QString name = QString::fromStdString(step.name);
        if (step.any)
            text += u"[*]";
        else if (step.isIndex())
            text += u'[' + name + u']';
        else if (!name.isEmpty() && std::ranges::all_of(name, [isHeader](QChar c) {
                     return isNameCharacter(c) || (isHeader && c == u'.');
                 }))
            text += u'.' + name;
        else
            text += u"[\""_s + name.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s) + u"\"]"_s;
    }
    return text;
}

} // namespace models::masking
