#pragma once
// A TableView for the cards of this page. Its rows keep their order, its cells wrap instead of being cut, and it is as
// high as its rows. A column that is empty in every row is hidden.

#include "models/base/snapshot_table_model.h"
#include "ui/widgets/table_view.h"

class QTimer;

namespace ui::schemas {

struct Cell {
    QString text = {};
    theme::Face face = theme::Face::Text;
    theme::Ink ink = theme::Ink::Primary;
    QString note = {}; ///< It follows the text, small and gray.
    std::optional<theme::Tone> pill = {};
    int indent = 0;
    std::optional<QString> icon = {}; ///< An empty name only keeps the icon's room.
    std::optional<bool> isTicked = {};
    std::optional<double> share = {}; ///< From 0 to 1, as a bar before the text.
    bool operator==(const Cell&) const = default;
};

struct CellRow {
    QString key;
    QList<Cell> cells;
    int position = 0; ///< The table sets it.
    bool operator==(const CellRow&) const = default;
};

class CellTable : public widgets::TableView {
    Q_OBJECT
public:
    /// The column `stretch` gets the width that is left, or the last one while that is hidden. Beyond the height of
    /// `rowsMax` lines, the table scrolls.
    CellTable(const QString& name, const QList<models::Column>& columns, int stretch, int rowsMax, QWidget* parent);
    /// A click then emits chosen(). With Ctrl or Shift, it only selects the row.
    void makeRowsClickable();
    void setRows(QList<CellRow> rows);
    void setColumnTitle(int column, const QString& title);
    [[nodiscard]] const Cell& cellAt(const QModelIndex& index) const;

signals:
    /// By a click, or by Space or Enter, for which `column` is -1.
    void chosen(const QString& key, int column);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    class Model;
    void hideEmptyColumns();
    void shareWidth();
    void fitHeight();

    Model* m_model;
    QTimer* m_refit;
    const int m_stretchColumn, m_rowsMax;
};

} // namespace ui::schemas
