#include "app/mcp/tool_schema.h"

#include "app/common/empty_values.h"
#include "models/masking/saved_masks.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace app::mcp {
namespace {

using namespace Qt::StringLiterals;
using models::operations::Parameter;

bool isOnlyForUsers(const Parameter& parameter) {
    return parameter.type == Parameter::Type::Secret || parameter.name == models::masking::kShowOriginals ||
           parameter.name == models::operations::kEncodingParameter; // An assistant passes text instead of a file.
}

QString jsonType(const Parameter& parameter) {
    if (parameter.type == Parameter::Type::Integer)
        return u"integer"_s;
    return parameter.type == Parameter::Type::Flag ? u"boolean"_s : u"string"_s;
}

QString helpOf(const Parameter& parameter) {
    QString help = parameter.help;
    if (parameter.type == Parameter::Type::File)
        help += u" Give the content, not a path."_s;
    if (!parameter.defaultValue.isEmpty())
        help += u" The default is %1."_s.arg(parameter.defaultValue);
    return help;
}

/// Models often send a number for a string or the reverse, so the operation's own check decides what fits.
std::optional<QString> scalarText(const QJsonValue& value, const Parameter& parameter) {
    if (value.isObject() && parameter.type == Parameter::Type::File)
        return QString::fromUtf8(QJsonDocument(value.toObject()).toJson(QJsonDocument::Compact));
    if (value.isString() || value.isDouble() || value.isBool())
        return value.toVariant().toString();
    return std::nullopt;
}

} // namespace

bool isOffered(const models::operations::Operation& operation) {
    return operation.forAssistants && std::ranges::none_of(operation.parameters, [](const Parameter& each) {
               return each.type == Parameter::Type::Secret && each.required;
           });
}

QJsonObject inputSchema(const models::operations::Operation& operation) {
    QJsonObject properties;
    QJsonArray required;
    for (const auto& parameter : operation.parameters) {
        if (isOnlyForUsers(parameter))
            continue;
        QJsonObject schema{{u"type"_s, jsonType(parameter)}};
        if (!parameter.choices.isEmpty() && parameter.type == Parameter::Type::Text)
            schema.insert(u"enum", QJsonArray::fromStringList(parameter.choices));
        if (parameter.repeated)
            schema = QJsonObject{{u"type"_s, u"array"_s}, {u"items"_s, schema}};
        schema.insert(u"description", helpOf(parameter));
        properties.insert(parameter.name, schema);
        if (parameter.required)
            required.append(parameter.name);
    }
    return {{u"type"_s, u"object"_s},
            {u"properties"_s, properties},
            {u"required"_s, required},
            {u"additionalProperties"_s, false}};
}

QString signature(const models::operations::Operation& operation) {
    QStringList parameters;
    for (const auto& each : operation.parameters)
        if (!isOnlyForUsers(each))
            parameters.append(each.name + (each.required ? u": "_s : u"?: "_s) +
                              (each.choices.isEmpty() ? jsonType(each) : each.choices.join(u'|')) +
                              (each.repeated ? u"[]"_s : QString()));
    return u"%1 (%2): %3."_s.arg(operation.id, parameters.join(u", "), operation.title);
}

models::Result<models::operations::Arguments> argumentsOf(const models::operations::Operation& operation,
                                                          const QJsonObject& json) {
    models::operations::Arguments arguments;
    for (auto given = json.begin(); given != json.end(); ++given) {
        const auto parameter = std::ranges::find(operation.parameters, given.key(), &Parameter::name);
        if (parameter == operation.parameters.end() || isOnlyForUsers(*parameter))
            return models::fail(models::ErrorCode::Invalid, given.key(), u"there is no such argument"_s);
        const QJsonValue value = given.value();
        if (value.isNull() || (parameter->type == Parameter::Type::Flag && value == false))
            continue;
        const QJsonArray values = value.isArray() ? value.toArray() : QJsonArray{value};
        const auto isEmpty = [&parameter](const QJsonValue& each) {
            return each.isString() && common::isEmptyValue(each.toString(), parameter->repeated);
        };
        if (operation.query == nullptr && (values.isEmpty() || std::ranges::any_of(values, isEmpty)) &&
            !common::mayBeEmpty(operation.id, parameter->name))
            return models::fail(models::ErrorCode::Invalid, given.key(),
                                u"it is empty; give it a value, or leave it out"_s);
        for (const QJsonValue each : values) {
            const auto text = scalarText(each, *parameter);
            if (!text)
                return models::fail(models::ErrorCode::Invalid, given.key(),
                                    u"its type must be %1"_s.arg(jsonType(*parameter)));
            arguments.add(given.key(), *text);
        }
    }
    return models::operations::check(operation, arguments);
}

} // namespace app::mcp
