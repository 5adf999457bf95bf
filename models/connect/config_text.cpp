#include "models/connect/config_text.h"

#include "embedded-broker/base/java_properties.h"
#include "models/connect/text.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

QString withoutByteOrderMark(const QString& text) {
    return text.startsWith(QChar(QChar::ByteOrderMark)) ? text.sliced(1) : text;
}

Result<QJsonDocument> parsedJson(const QString& text) {
    const QByteArray bytes = text.toUtf8();
    QJsonParseError error;
    auto document = QJsonDocument::fromJson(bytes, &error);
    if (error.error != QJsonParseError::NoError)
        return fail(ErrorCode::Invalid, {},
                    Text::tr("The JSON is not valid in line %1: %2.")
                        .arg(QString::number(bytes.left(error.offset).count('\n') + 1), error.errorString()));
    return document;
}

/// The JSON of a text, a number or a boolean.
QString scalarJson(const QJsonValue& value) {
    return QString::fromUtf8(QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact)).sliced(1).chopped(1);
}

Result<Config> configOfJson(const QString& text) {
    const auto document = TRY(parsedJson(text));
    if (!document.isObject())
        return fail(ErrorCode::Invalid, {}, Text::tr("The settings must be a JSON object."));
    QJsonObject object = document.object();
    if (object.value(u"config").isObject()) {
        const QJsonValue name = object.value(u"name");
        object = object.value(u"config").toObject();
        if (name.isString() && object.contains(u"name") && object.value(u"name") != name)
            return fail(ErrorCode::Invalid, {}, Text::tr("The JSON gives the connector two different names."));
        if (name.isString())
            object.insert(u"name", name);
    }
    Config config;
    for (auto setting = object.constBegin(); setting != object.constEnd(); ++setting) {
        const QJsonValue value = setting.value();
        if (value.isArray() || value.isObject())
            return fail(
                ErrorCode::Invalid, {},
                Text::tr("The value of %1 must be text. Write a list as one text with commas.").arg(setting.key()));
        if (!value.isNull())
            config.insert(setting.key(), value.isString() ? value.toString() : scalarJson(value));
    }
    return config;
}

Result<Config> configOfProperties(const QString& text) {
    Config config;
    for (const auto& property : broker::readJavaProperties(text.toStdString())) {
        if (!property.separated || property.name.empty())
            return fail(ErrorCode::Invalid, {}, Text::tr("Line %1 is not of the form name=value.").arg(property.line));
        if (!property.valid)
            return fail(ErrorCode::Invalid, {},
                        Text::tr("Line %1 has a \\u without four hexadecimal digits. Write a backslash as \\\\.")
                            .arg(property.line));
        config.insert(QString::fromStdString(property.name), QString::fromStdString(property.value).trimmed());
    }
    return config;
}

} // namespace

Result<Config> parseConfig(const QString& text) {
    const QString plain = withoutByteOrderMark(text);
    const QString start = plain.trimmed().left(1);
    return start == u"{" || start == u"[" ? configOfJson(plain) : configOfProperties(plain);
}

QString configJson(const Config& config) {
    QStringList names = config.keys();
    for (const auto& first : {u"connector.class"_s, u"name"_s})
        if (names.removeOne(first))
            names.prepend(first);
    QStringList lines;
    for (const auto& name : std::as_const(names))
        lines.append(u"  %1: %2"_s.arg(scalarJson(name), scalarJson(config.value(name))));
    return lines.isEmpty() ? u"{}\n"_s : u"{\n%1\n}\n"_s.arg(lines.join(u",\n"));
}

Result<QList<Offset>> parseOffsets(const QString& text) {
    const auto document = TRY(parsedJson(withoutByteOrderMark(text)));
    const QJsonValue list = document.isArray() ? QJsonValue(document.array()) : document.object().value(u"offsets");
    const auto malformed = fail(ErrorCode::Invalid, {},
                                Text::tr("Offsets must be a JSON array of objects, each with a \"partition\" object "
                                         "and an \"offset\" that is an object or null."));
    if (!list.isArray())
        return malformed;
    QList<Offset> offsets;
    for (const QJsonValue each : list.toArray()) {
        const QJsonValue offset = each[u"offset"];
        if (!each[u"partition"].isObject() || !(offset.isObject() || offset.isNull()))
            return malformed;
        offsets.append(
            {each[u"partition"].toObject(), offset.isNull() ? std::nullopt : std::optional(offset.toObject())});
    }
    return offsets;
}

QJsonObject offsetsJson(const QList<Offset>& offsets) {
    QJsonArray list;
    for (const auto& each : offsets)
        list.append(QJsonObject{{u"partition"_s, each.partition},
                                {u"offset"_s, each.offset ? QJsonValue(*each.offset) : QJsonValue()}});
    return {{u"offsets"_s, list}};
}

} // namespace models::connect
