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
    QStringList origins;
    for (qsizetype i = 0; i < result.table.columns.size(); ++i)
        if (const QString& id = result.table.columns[i].id; id == u"partition" || id == u"offset" || id == u"topic")
            origins.append(m_query.tableOf(i));
    result.namesMessages = std::ranges::count(result.table.columns, QStringLiteral("offset"), &Column::id) > 0 &&
                           origins.size() > 1 && !origins.first().isEmpty() &&
                           origins.count(origins.first()) == origins.size();
    result.errorPosition = m_query.errorPosition();
    result.report = m_query.report();
    result.report.gaps = gaps + result.report.gaps;
    return result;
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
