#include "models/sql/table_query.h"

#include "models/sql/text.h"

namespace models::sql {

PlainCell cellOf(const Value& value) {
    std::string text;
    appendText(text, value);
    PlainCell cell{QString::fromStdString(text)};
    if (value.kind == Value::Kind::Null)
        cell = {QStringLiteral("NULL"), {}, CellState::Quiet, {}, QJsonValue::Null};
    else if (value.kind == Value::Kind::Integer)
        cell.json = qint64{value.integer};
    else if (value.kind == Value::Kind::Real)
        cell.json = value.real;
    return cell;
}

TableResult TableQuery::run(const QString& sql, const TableLimits& limits) {
    TableResult result;
    QStringList gaps;
    const auto collected = collect(sql, limits, result, gaps);
    if (!collected && collected.error().code == ErrorCode::Cancelled)
        gaps.append(Text::tr("the query was stopped"));
    else if (!collected)
        result.error = collected.error();
    for (qsizetype i = 0; i < result.table.columns.size(); ++i)
        result.types.append(m_query.typeOf(i));
    result.errorPosition = m_query.errorPosition();
    result.report = m_query.report();
    result.report.gaps = gaps + result.report.gaps;
    addNamedSources(result);
    return result;
}

/// The columns partition, offset and topic name a message if they come unchanged from one table.
void TableQuery::addNamedSources(TableResult& result) const {
    const auto indexOf = [&columns = result.table.columns](const char* id) {
        const auto found = std::ranges::find(columns, QLatin1String(id), &Column::id);
        return found == columns.end() ? -1 : found - columns.begin();
    };
    const qsizetype partition = indexOf("partition"), offset = indexOf("offset"), topic = indexOf("topic");
    const QString table = offset < 0 ? QString() : m_query.tableOf(offset);
    if (table.isEmpty() || partition < 0 || m_query.tableOf(partition) != table ||
        (topic >= 0 && m_query.tableOf(topic) != table))
        return;
    const QString onlyTopic = result.report.messages.size() == 1 ? result.report.messages.firstKey() : QString();
    for (qsizetype row = 0; row < result.sources.size(); ++row) {
        const auto& cells = result.table.rows[row].cells;
        const MessagePlace place{topic < 0 ? onlyTopic : cells[topic].text, cells[partition].json.toInt(-1),
                                 cells[offset].json.toInteger(-1)};
        if (!result.sources[row] && !place.topic.isEmpty() && place.partition >= 0 && place.offset >= 0)
            result.sources[row] = place;
    }
}

Result<void> TableQuery::collect(const QString& sql, const TableLimits& limits, TableResult& result,
                                 QStringList& gaps) {
    PlainTable& table = result.table;
    constexpr qsizetype kCellOverhead = sizeof(PlainCell) / sizeof(QChar);
    for (const auto& name : TRY(m_query.prepare(sql)))
        table.columns.append({name, name, true});
    for (qsizetype characters = 0; TRY(m_query.step());) {
        if (table.rows.size() == limits.rows || characters > limits.characters) {
            gaps.append(Text::tr("the query has more rows than these %1").arg(format::count(table.rows.size())));
            break;
        }
        if (table.rows.isEmpty())
            result.maskedFields = m_query.maskedFields();
        result.sources.append(m_query.source());
        table.rows.append({QString::number(table.rows.size()), {}});
        for (qsizetype i = 0; i < table.columns.size(); ++i) {
            auto cell = cellOf(m_query.value(i));
            if (const qsizetype most = limits.cellCharacters; cell.text.size() > most) {
                cell.text = cell.text.first(most - (cell.text[most].isLowSurrogate() ? 1 : 0)) + u'…';
                gaps = {Text::tr("a long text is cut")};
            }
            table.columns[i].numeric = table.columns[i].numeric && !cell.json.isUndefined();
            characters += cell.text.size() + kCellOverhead;
            table.rows.last().cells.append(cell);
        }
    }
    return {};
}

} // namespace models::sql
