#include "models/audit/audit_export.h"

#include "models/base/csv.h"
#include "models/base/utc.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace models::audit {
namespace {

using namespace Qt::StringLiterals;

QString utc(qint64 ms) {
    return ms <= 0 ? QString() : utcTime(ms).toString(Qt::ISODateWithMs);
}

/// Name and value of each field, in the order of the columns.
QList<std::pair<QString, QString>> fieldsOf(const AuditEntry& entry) {
    return {{u"id"_s, QString::number(entry.id)},
            {u"started"_s, utc(entry.startedMs)},
            {u"ended"_s, utc(entry.endedMs)},
            {u"cluster"_s, entry.clusterName},
            {u"kind"_s, entry.kind},
            {u"target"_s, entry.target},
            {u"outcome"_s, toString(entry.outcome)},
            {u"undone_by"_s, entry.undoneBy == 0 ? QString() : QString::number(entry.undoneBy)},
            {u"user"_s, entry.actor},
            {u"before"_s, entry.before},
            {u"after"_s, entry.after},
            {u"command"_s, entry.command},
            {u"detail"_s, entry.detail},
            {u"principal"_s, entry.principal},
            {u"via"_s, entry.via},
            {u"samsa_command"_s, entry.samsaCommand},
            {u"undoes"_s, entry.undoes == 0 ? QString() : QString::number(entry.undoes)}};
}

} // namespace

QByteArray toCsv(const QList<AuditEntry>& entries) {
    QStringList lines, head;
    for (const auto& [name, value] : fieldsOf({}))
        head.append(name);
    lines.append(spreadsheetTitles(head));
    for (const auto& entry : entries) {
        QList<SpreadsheetCell> cells;
        for (const auto& [name, value] : fieldsOf(entry)) {
            const bool isId = name == u"id" || name == u"undone_by" || name == u"undoes";
            cells.append({value, isId ? SpreadsheetCell::Kind::Number : SpreadsheetCell::Kind::Text});
        }
        lines.append(spreadsheetLine(cells));
    }
    return lines.join(u'\n').toUtf8() + '\n';
}

QByteArray toJson(const QList<AuditEntry>& entries) {
    QJsonArray all;
    for (const auto& entry : entries) {
        QJsonObject one;
        for (const auto& [name, value] : fieldsOf(entry))
            one.insert(name, value);
        one.insert(u"id"_s, entry.id);
        one.insert(u"undone_by"_s, entry.undoneBy == 0 ? QJsonValue() : QJsonValue(entry.undoneBy));
        one.insert(u"undoes"_s, entry.undoes == 0 ? QJsonValue() : QJsonValue(entry.undoes));
        one.insert(u"ended"_s, entry.endedMs <= 0 ? QJsonValue() : QJsonValue(utc(entry.endedMs)));
        all.append(one);
    }
    return QJsonDocument(all).toJson();
}

} // namespace models::audit
