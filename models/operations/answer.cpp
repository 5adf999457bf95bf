#include "models/operations/answer.h"

#include "models/base/moment.h"
#include "models/operations/harm.h"
#include "models/operations/text.h"

#include <QJsonArray>

namespace models::operations {
namespace {

using namespace Qt::StringLiterals;

QJsonObject rowJson(const QList<Column>& columns, const PlainRow& row) {
    QJsonObject json;
    for (qsizetype i = 0; i < columns.size(); ++i)
        if (!columns[i].picture)
            json.insert(columns[i].id, i < row.cells.size() ? toJson(row.cells[i]) : QJsonValue());
    return json;
}

QJsonValue sectionJson(const Section& section) {
    const PlainTable& table = section.table;
    if (section.isRecord)
        return table.rows.isEmpty() ? QJsonValue() : QJsonValue(rowJson(table.columns, table.rows.first()));
    QJsonArray rows;
    for (const auto& row : table.rows)
        rows.append(rowJson(table.columns, row));
    return rows;
}

QJsonValue textOrNull(const QString& text) {
    return text.isEmpty() ? QJsonValue() : QJsonValue(text);
}

QString safetyName(Safety safety) {
    switch (safety) {
    case Safety::Safe:
        return u"safe"_s;
    case Safety::Disruptive:
        return u"disruptive"_s;
    case Safety::Destructive:
        break;
    }
    return u"destructive"_s;
}

QString affectedKindName(Affected::Kind kind) {
    switch (kind) {
    case Affected::Kind::Group:
        return u"group"_s;
    case Affected::Kind::Producers:
        return u"producers"_s;
    case Affected::Kind::User:
        return u"user"_s;
    case Affected::Kind::Connector:
        return u"connector"_s;
    case Affected::Kind::Clients:
        break;
    }
    return u"clients"_s;
}

} // namespace

QJsonValue toJson(const PlainCell& cell) {
    if (!cell.json.isUndefined())
        return cell.json;
    if (cell.number)
        return *cell.number >= 0 ? QJsonValue(*cell.number) : QJsonValue();
    return cell.text;
}

QJsonObject toJson(const Answer& answer) {
    QJsonObject json;
    QJsonObject certainties;
    for (const auto& section : answer.sections) {
        json.insert(section.id, sectionJson(section));
        certainties.insert(section.id, models::toJson(section.certainty));
    }
    json.insert(u"certainty"_s, certainties);
    json.insert(u"notes"_s, QJsonArray::fromStringList(answer.notes));
    json.insert(u"ok"_s, answer.ok);
    return json;
}

QJsonObject toJson(const Plan& plan) {
    QJsonArray lines;
    for (const auto& line : plan.lines)
        lines.append(QJsonObject{{u"what"_s, line.what},
                                 {u"before"_s, textOrNull(line.before)},
                                 {u"after"_s, textOrNull(line.after)},
                                 {u"note"_s, textOrNull(line.note)},
                                 {u"isContent"_s, line.isContent}});
    QJsonArray assumptions;
    for (const auto& assumption : plan.assumptions)
        if (!assumption.statement.isEmpty())
            assumptions.append(assumption.statement);
    QJsonArray affected;
    for (const auto& each : plan.affected)
        affected.append(QJsonObject{{u"kind"_s, affectedKindName(each.kind)},
                                    {u"name"_s, each.name},
                                    {u"effect"_s, each.effect},
                                    {u"isHarmed"_s, each.isHarmed}});
    QJsonArray harms;
    for (const auto& harm : plan.harms)
        harms.append(QJsonObject{{u"name"_s, nameOf(harm.kind)}, {u"text"_s, harm.text}});
    QJsonObject json{{u"kind"_s, plan.change ? QJsonValue(plan.change->auditKind()) : QJsonValue()},
                     {u"title"_s, plan.title},
                     {u"target"_s, plan.target},
                     {u"safety"_s, safetyName(plan.safety)},
                     {u"headline"_s, plan.headline},
                     {u"lines"_s, lines},
                     {u"affected"_s, affected},
                     {u"harms"_s, harms},
                     {u"losses"_s, QJsonArray::fromStringList(plan.losses)},
                     {u"warnings"_s, QJsonArray::fromStringList(plan.warnings)},
                     {u"consequences"_s, QJsonArray::fromStringList(plan.consequences + plan.details)},
                     {u"assumptions"_s, assumptions},
                     {u"canUndo"_s, static_cast<bool>(plan.undo)},
                     {u"undoText"_s, plan.undoText},
                     {u"undoes"_s, plan.undoes != 0 ? QJsonValue(plan.undoes) : QJsonValue()},
                     {u"typeToConfirm"_s, textOrNull(plan.typeToConfirm)},
                     {u"samsaCommand"_s, textOrNull(plan.samsaCommand)},
                     {u"kafkaCommand"_s, textOrNull(plan.command)}};
    // A restore says in its decided change how the result will differ from the backup.
    if (const QJsonValue differences = plan.change ? plan.change->toJson().value(u"differences") : QJsonValue();
        differences.isArray())
        json.insert(u"differences"_s, differences);
    return json;
}

PlainCell flagCell(bool value) {
    return {.text = value ? Text::tr("yes") : Text::tr("no"), .json = value};
}

PlainCell listCell(const QList<int>& values) {
    QStringList texts;
    QJsonArray json;
    for (const int value : values) {
        texts.append(QString::number(value));
        json.append(value);
    }
    return {.text = texts.join(u", "), .json = json};
}

PlainCell listCell(const QStringList& values) {
    return {.text = values.join(u", "), .json = QJsonArray::fromStringList(values)};
}

PlainCell timeCell(qint64 ms) {
    if (ms <= 0)
        return {.text = nullCell().text, .number = -1, .json = QJsonValue::Null};
    return {
        .text = format::dateTime(ms).section(u'.', 0, 0), .number = static_cast<double>(ms), .json = momentText(ms)};
}

PlainCell nullCell() {
    return {.text = u"\u2013"_s, .json = QJsonValue::Null};
}

PlainCell figureCell(const Figure& figure, Unit unit) {
    const QString value = unit == Unit::Bytes          ? format::bytes(figure.value)
                          : unit == Unit::Milliseconds ? format::duration(figure.value)
                                                       : format::count(figure.value);
    return {.text = qualifiedShort(value, figure.certainty),
            .number = static_cast<double>(figure.value),
            .json = models::toJson(figure)};
}

} // namespace models::operations
