#include "ui/charts/chart_table.h"

#include "models/base/format.h"
#include "ui/charts/text.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QVBoxLayout>
#include <cmath>

namespace ui::charts {
namespace {

QList<models::Column> tableColumnsFor(const QStringList& names, bool showsOrigins) {
    QList<models::Column> columns{{QStringLiteral("time"), Text::tr("Time")}};
    for (qsizetype i = 0; i < names.size(); ++i)
        columns.append({QStringLiteral("line%1").arg(i), names[i], true});
    if (showsOrigins)
        columns.append({QStringLiteral("origin"), Text::tr("Source")});
    return columns;
}

/// An approximate value says so itself, and one that is unknown is a dash.
QString originsText(const QList<Origin>& origins) {
    QStringList words;
    if (origins.contains(Origin::Watched))
        words.append(Text::tr("watched"));
    if (origins.contains(Origin::Outside))
        words.append(Text::tr("from Prometheus"));
    if (origins.contains(Origin::Reconstructed) || origins.contains(Origin::Approximate))
        words.append(Text::tr("by message timestamp"));
    return words.join(u", ");
}

} // namespace

bool hasReconstructed(const QList<ChartTableRow>& rows) {
    return std::ranges::any_of(rows, [](const ChartTableRow& row) {
        return row.origins.contains(Origin::Reconstructed) || row.origins.contains(Origin::Approximate);
    });
}

bool ChartTableRow::operator==(const ChartTableRow& other) const {
    const auto same = [](double a, double b) { return a == b || (std::isnan(a) && std::isnan(b)); };
    return timeMs == other.timeMs && origins == other.origins &&
           std::equal(values.begin(), values.end(), other.values.begin(), other.values.end(), same);
}

ChartTableModel::ChartTableModel(const QStringList& names, Unit unit, bool showsOrigins, QObject* parent)
    : SnapshotTableModel(tableColumnsFor(names, showsOrigins), parent)
    , m_unit(unit) {}

QString ChartTableModel::keyOf(const ChartTableRow& row) const { return QString::number(row.timeMs); }

QVariant ChartTableModel::cell(const ChartTableRow& row, int column, int role) const {
    if (column > row.values.size())
        return role == Qt::DisplayRole || role == models::SortRole ? originsText(row.origins) : QVariant();
    if (role == Qt::DisplayRole)
        return column == 0 ? momentLabel(row.timeMs, QDateTime::currentMSecsSinceEpoch())
                           : valueText(row.values.value(column - 1, models::series::kGap), m_unit,
                                       row.origins.value(column - 1));
    if (role == models::SortRole)
        return column == 0 ? QVariant(row.timeMs) : QVariant(row.values.value(column - 1, models::series::kGap));
    if (role == models::NumberRole && column > 0)
        return row.values.value(column - 1, models::series::kGap);
    return {};
}

void showChartTable(const QString& title, const QString& summary, const QStringList& names, Unit unit, const QList<ChartTableRow>& rows, QWidget* near) {
    auto* dialog = new widgets::Dialog(title, summary, near);
    auto* model = new ChartTableModel(names, unit, hasReconstructed(rows), dialog);
    model->setRows(rows);
    auto* table = new widgets::TableView(dialog);
    table->setSource(model);
    table->setAccessibleName(title);
    table->setEmptyText(Text::tr("No data for this period."));
    table->setInitialWidths({{QStringLiteral("time"), 110}, {QStringLiteral("origin"), 200}}, QString());
    dialog->setBodyMargins(false);
    dialog->body()->addWidget(table, 1);
    dialog->setPanelSize({720, 560});
    dialog->addChoice(Text::tr("Copy"), theme::ButtonKind::Normal, [table] { table->copy(); });
    dialog->addChoice(Text::tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

} // namespace ui::charts
