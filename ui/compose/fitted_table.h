#pragma once
// A short table in a fixed order, whose columns may change and are as wide as their texts.

#include "models/base/plain_table.h"
#include "ui/widgets/table_view.h"

namespace ui::compose {

/// A column whose ID begins with this shows keys or values, in the mono face. It may be cut in a narrow table.
inline const QString kDataColumn = QStringLiteral("data:");

class FittedTable : public widgets::TableView {
    Q_OBJECT
public:
    FittedTable(const QString& name, QWidget* parent);

    /// The column `stretch` gets the spare room. Without room, those of `goFirst` are hidden in their order.
    void showTable(const models::PlainTable& table, const QString& stretch, const QStringList& goFirst = {});
    /// Fixes the height to that of so many rows.
    void setRowsShown(int rows);
    /// It may change the style that a cell has by its column and its state.
    using RowStyle = std::function<void(const models::PlainRow& row, int column, widgets::CellStyle& look)>;
    void setRowStyle(RowStyle style) { m_rowStyle = std::move(style); }

signals:
    /// By one click, or by Enter. `column` is the ID of the cell's column.
    void rowOpened(const QString& key, const QString& column);

private:
    [[nodiscard]] widgets::CellStyle styleOf(const QModelIndex& index) const;
    void fitWidths(const QString& stretch, const QStringList& goFirst);

    models::PlainTableModel* m_model = nullptr;
    models::PlainTable m_table;
    QHash<QString, int> m_widths;
    RowStyle m_rowStyle;
};

} // namespace ui::compose
