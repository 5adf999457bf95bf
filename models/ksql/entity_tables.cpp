#include "models/ksql/entity_tables.h"

#include "models/base/names.h"
#include "models/connect/secret_masking.h"
#include "models/ksql/statement.h"
#include "models/ksql/text.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace models::ksql {

using namespace Qt::StringLiterals;
using operations::Section;

namespace {

/// Writes a field's schema as a statement would: ARRAY<STRUCT<SKU STRING>>.
QString typeOf(const QJsonValue& schema) {
    QStringList parts;
    for (const auto& field : schema[u"fields"].toArray())
        parts.append(field[u"name"].toString() + u' ' + typeOf(field[u"schema"]));
    if (schema[u"memberSchema"].isObject())
        parts.append(typeOf(schema[u"memberSchema"]));
    const QString type = schema[u"type"].toString();
    if (const QJsonValue size = schema[u"parameters"]; type == u"DECIMAL" && size.isObject())
        return u"DECIMAL(%1, %2)"_s.arg(size[u"precision"].toInt()).arg(size[u"scale"].toInt());
    return parts.isEmpty() ? type : u"%1<%2>"_s.arg(type, parts.join(u", "));
}

PlainCell valueCell(const QString& name, const QJsonValue& value) {
    if (value.isNull() || value.isUndefined())
        return operations::nullCell();
    if (value.isString() && name.endsWith(u"trace")) // DESCRIBE CONNECTOR passes on the traces of Kafka Connect.
        return {connect::maskedText(value.toString())};
    if (value.isString())
        return {namesSecret(name) ? unquoted(kHidden) : value.toString()};
    if (name == u"schema" && value[u"type"].isString())
        return {.text = typeOf(value), .json = value};
    const QByteArray json = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
    return {.text = QString::fromUtf8(json.sliced(1, json.size() - 2)), .json = value};
}

/// "readQueries" becomes "Read queries".
QString titleOf(const QString& name) {
    QString title;
    for (const QChar character : name) {
        if (character.isUpper() && !title.isEmpty())
            title += u' ';
        title += title.isEmpty() ? character.toUpper() : character.toLower();
    }
    return title;
}

Section listSection(const QString& name, const QJsonArray& objects) {
    QStringList ids;
    for (const auto& object : objects)
        for (const auto& id : object.toObject().keys())
            if (!ids.contains(id) && id != u"@type")
                ids.insert(id == u"name" || id == u"id" ? 0 : ids.size(), id);
    Section section{name, titleOf(name), {}};
    section.emptyText = Text::tr("The list is empty.");
    for (const auto& id : std::as_const(ids))
        section.table.columns.append({id, titleOf(id)});
    for (const auto& object : objects) {
        PlainRow row{QString::number(section.table.rows.size()), {}};
        for (const auto& id : std::as_const(ids)) // SHOW PROPERTIES has the name of a secret beside its value.
            row.cells.append(valueCell(id == u"value" ? object[u"name"].toString() : id, object[id]));
        section.table.rows.append(row);
    }
    return section;
}

void collect(const QJsonObject& object, const QString& prefix, QList<Section>& lists, PlainTable& details) {
    for (auto member = object.begin(); member != object.end(); ++member) {
        const QJsonValue value = member.value();
        const QString name = prefix + member.key();
        if (value.isObject())
            collect(value.toObject(), object.size() == 1 ? prefix : name + u'.', lists, details);
        else if (value.isArray() && (value[0].isObject() || object.size() == 1))
            lists.append(listSection(member.key(), value.toArray()));
        else if (!value.isNull() && value != QString() && value != QJsonArray())
            details.rows.append({name, {{name}, valueCell(name, value)}});
    }
}

} // namespace

void appendEntities(operations::Answer& answer, const QJsonArray& entities) {
    for (const auto& each : entities) {
        QJsonObject entity = each.toObject();
        for (const auto& warning : entity.take(u"warnings").toArray())
            answer.notes.append(warning[u"message"].toString());
        entity.remove(u"@type");
        entity.remove(u"statementText");
        QList<Section> sections;
        PlainTable details{{{u"name"_s, Text::tr("Name")}, {u"value"_s, Text::tr("Value")}}};
        collect(entity, {}, sections, details);
        if (!details.rows.isEmpty())
            sections.append({u"details"_s, Text::tr("Details"), details});
        for (auto& section : sections) {
            if (std::ranges::any_of(answer.sections, [&](const Section& other) { return other.id == section.id; }))
                section.id += u'-' + QString::number(answer.sections.size() + 1);
            answer.sections.append(section);
        }
    }
}

} // namespace models::ksql
