#include "models/operations/operation.h"

#include "models/base/file_text.h"
#include "models/operations/text.h"

#include <QRegularExpression>
#include <algorithm>

namespace models::operations {
namespace {

using namespace Qt::StringLiterals;

Result<void> checkValue(const Parameter& parameter, const QString& value) {
    const auto wrong = [&parameter](const QString& why) { return fail(ErrorCode::Invalid, parameter.spelling(), why); };
    if (parameter.type == Parameter::Type::Integer) {
        bool isInt = false;
        bool isLong = false;
        (void)value.toInt(&isInt);
        (void)value.toLongLong(&isLong);
        if (!isInt)
            return wrong(isLong ? Text::tr("%1 is out of range").arg(value)
                                : Text::tr("\"%1\" is not a whole number").arg(value));
    }
    if (parameter.type == Parameter::Type::Flag && value != u"true" && value != u"false")
        return wrong(Text::tr("\"%1\" is neither true nor false").arg(value));
    if (!parameter.choices.isEmpty() && !parameter.choices.contains(value))
        return wrong(Text::tr("\"%1\" is not one of %2").arg(value, parameter.choices.join(u", ")));
    return {};
}

/// No topic has a comma in its name, so "a,b" names two wherever several are allowed. The lists also stay as they were
/// written, under the parameter's name with an @ before it.
Arguments withTopicListsSplit(const Operation& operation, const Arguments& given) {
    static const QRegularExpression list(uR"(\A[\w.*?-]+(, ?[\w.*?-]+)+\z)"_s);
    Arguments split;
    for (const auto& name : given.names()) {
        const auto parameter = std::ranges::find(operation.parameters, name, &Parameter::name);
        const bool takesTopics = parameter != operation.parameters.end() && parameter->repeated &&
                                 parameter->completion == Parameter::Names::Topics;
        const QStringList values = given.texts(name);
        for (const auto& value : values)
            if (takesTopics && value.contains(list)) {
                split.add(u'@' + name, value);
                for (const auto& topic : value.split(u','))
                    split.add(name, topic.trimmed());
            } else {
                split.addBytes(name, values.size() == 1 ? given.bytes(name) : value.toUtf8());
            }
    }
    return split;
}

} // namespace

QString Parameter::spelling() const {
    return positional ? name.toUpper() : u"--"_s + name;
}

Parameter encodingParameter() {
    return {.name = kEncodingParameter,
            .help = Text::tr("The encoding of a file that has no byte order mark, such as Windows-1252."),
            .defaultValue = u"UTF-8"_s,
            .label = Text::tr("Encoding")};
}

QStringList Arguments::texts(const QString& name) const {
    QStringList all;
    for (const auto& value : m_values.value(name))
        all.append(QString::fromUtf8(value));
    return all;
}

Result<QString> Arguments::fileText(const QString& name) const {
    const QString path = text(u'@' + name);
    return decodeFile(bytes(name), path == u"-" ? QString() : path,
                      has(kEncodingParameter) ? std::optional(text(kEncodingParameter)) : std::nullopt);
}

int Arguments::integer(const QString& name, int otherwise) const {
    bool ok = false;
    const int value = text(name).toInt(&ok);
    return ok ? value : otherwise;
}

QList<int> Arguments::integers(const QString& name) const {
    QList<int> all;
    for (const auto& value : texts(name))
        all.append(value.toInt());
    return all;
}

Result<Arguments> check(const Operation& operation, Arguments arguments) {
    arguments = withTopicListsSplit(operation, arguments);
    for (const auto& name : arguments.names())
        if (!name.startsWith(u'@') &&
            std::ranges::find(operation.parameters, name, &Parameter::name) == operation.parameters.end())
            return fail(ErrorCode::Invalid, u"--"_s + name, Text::tr("%1 has no such option").arg(operation.id));
    for (const auto& parameter : operation.parameters) {
        if (!arguments.has(parameter.name) && !parameter.defaultValue.isEmpty())
            arguments.add(parameter.name, parameter.defaultValue);
        const QStringList values = arguments.texts(parameter.name);
        // An empty name is usually a shell variable that was not set, and must not come to mean "all".
        const bool isEmptyName =
            parameter.type == Parameter::Type::Text && parameter.positional && values.contains(QString());
        if (parameter.required && (values.isEmpty() || isEmptyName))
            return fail(ErrorCode::Invalid, parameter.spelling(), Text::tr("a value is required"));
        if (values.size() > 1 && !parameter.repeated && parameter.type != Parameter::Type::Flag)
            return fail(ErrorCode::Invalid, parameter.spelling(), Text::tr("only one value is allowed"));
        for (const auto& value : values)
            TRY(checkValue(parameter, value));
    }
    return arguments;
}

void Registry::add(Operation operation) {
    m_operations.append(std::move(operation));
}

void Registry::addKinds(const QList<StoredKind>& kinds, Result<Change> (*read)(const QJsonObject&)) {
    for (const auto& kind : kinds)
        if (read != nullptr || !m_kinds->contains(kind.name))
            m_kinds->insert(kind.name, {kind.title, read});
}

void Registry::addNestingKind(const StoredKind& kind, ReadNested read) {
    m_kinds->insert(kind.name, {kind.title, nullptr, read});
}

const Operation* Registry::find(const QString& id) const {
    const auto found = std::ranges::find(m_operations, id, &Operation::id);
    return found == m_operations.end() ? nullptr : &*found;
}

Result<Change> Registry::changeFromJson(const QJsonObject& json) const {
    const QString name = json[u"kind"].toString();
    const Kind kind = m_kinds->value(name);
    if (kind.readNested != nullptr)
        return kind.readNested(json, *this);
    if (kind.read == nullptr)
        return fail(ErrorCode::Corrupt, {}, Text::tr("\"%1\" is not a known kind of change").arg(name));
    return kind.read(json);
}

QString Registry::titleOfKind(const QString& name) const {
    return m_kinds->value(name, {name}).title;
}

Registry Registry::kindsOnly() const {
    Registry kinds;
    kinds.m_kinds = m_kinds;
    return kinds;
}

} // namespace models::operations
