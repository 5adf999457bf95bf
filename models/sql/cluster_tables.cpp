#include "models/sql/cluster_tables.h"

#include "models/operations/operation.h"
#include "models/sql/text.h"

#include <QJsonArray>
#include <QJsonDocument>

// CMake generates these from the OPERATIONS of each folder.
namespace models::access {
void registerOperations(operations::Registry& registry);
}
namespace models::groups {
void registerOperations(operations::Registry& registry);
}
namespace models::maintenance {
void registerOperations(operations::Registry& registry);
}
namespace models::topics {
void registerOperations(operations::Registry& registry);
}

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

void bindJson(const Statement& statement, int parameter, const QJsonValue& json) {
    const std::string text = json.isArray() ? QJsonDocument(json.toArray()).toJson(QJsonDocument::Compact).toStdString()
                                            : json.toVariant().toString().toStdString();
    bindValue(statement, parameter,
              json.isBool()                           ? Value::of(json.toBool() ? 1 : 0)
              : json.isString() || json.isArray()     ? Value::ofText(text)
              : !json.isDouble()                      ? Value()
              : json.toInteger() == json.toInteger(1) ? Value::of(json.toInteger())
                                                      : Value::ofReal(json.toDouble()));
}

} // namespace

QStringList clusterTableNames() {
    return {u"acls"_s, u"groups"_s, u"partitions"_s, u"topics"_s};
}

Result<bool> addClusterTable(const Connection& connection, Reads& reads, const QString& name) {
    const QString table = name.toLower().sliced(name.startsWith(u"kafka_", Qt::CaseInsensitive) ? 6 : 0);
    if (!clusterTableNames().contains(table))
        return false;
    operations::Registry registry;
    for (const auto declare : {access::registerOperations, groups::registerOperations, maintenance::registerOperations,
                               topics::registerOperations})
        declare(registry);
    const auto& list = *registry.find(table.chopped(1) + u" list"_s);
    const auto answer = TRY(list.query(TRY(operations::check(list, {})), reads.context));
    const auto& section = answer.sections.first();
    const auto noteGap = [&](const QString& reason) {
        reads.account.gaps.append(Text::tr("the table %1 is incomplete (%2)").arg(table, reason));
    };
    if (!section.certainty.isUpperBound())
        noteGap(section.certainty.reason);
    if (section.table.rows.isEmpty())
        reads.account.notes += answer.notes;

    QStringList columns;
    for (const auto& column : section.table.columns)
        columns.append(quotedName(column.id));
    TRY(connection.execute(u"CREATE TABLE %1(%2)"_s.arg(quotedName(name), columns.join(u','))));
    const auto insert = TRY(connection.prepare(
        u"INSERT INTO %1 VALUES(%2)"_s.arg(quotedName(name), QStringList(columns.size(), u"?"_s).join(u','))));
    for (const auto& row : section.table.rows) {
        for (int i = 0; i < columns.size(); ++i) {
            const QJsonValue cell = operations::toJson(row.cells.value(i, operations::nullCell()));
            if (cell[u"certainty"].isString() && cell[u"certainty"] != u"exact"_s && cell[u"certainty"] != u"at-most"_s)
                noteGap(cell[u"reason"].toString());
            bindJson(insert, i + 1, cell.isObject() ? cell[u"value"] : cell);
        }
        TRY(connection.step(insert));
    }
    return true;
}

} // namespace models::sql
