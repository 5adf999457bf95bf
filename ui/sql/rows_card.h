#pragma once
// The result of a query, with what it could not see above its rows.

#include "models/replay/selection.h"
#include "models/sql/table_query.h"
#include "ui/widgets/card.h"

class QMenu;

namespace ui::messages {
class ValueGrid;
}
namespace ui::widgets {
class PlainLabel;
class StateStack;
class StateView;
} // namespace ui::widgets

namespace ui::sql {

class NoteBand;
class ResultChart;

class RowsCard : public widgets::Card {
    Q_OBJECT
public:
    explicit RowsCard(QWidget* parent);

    /// Removes the rows, and returns the view to say why there are none.
    widgets::StateView* clear();
    void showRows(const models::sql::TableResult& result);

    [[nodiscard]] ui::messages::ValueGrid* table() const { return m_table; } ///< It is null without a result.
    /// It is empty unless rows are selected, and the current one is one message.
    [[nodiscard]] std::optional<models::sql::MessagePlace> currentMessage() const;
    /// The messages of the selected rows, or of all that are shown. It is empty unless each of them names a message of
    /// the same topic.
    [[nodiscard]] std::optional<models::replay::Selection> messages(bool selectedOnly) const;
    [[nodiscard]] bool namesMessages() const { return m_namesMessages; }
    [[nodiscard]] bool canChart() const;
    /// It stays chosen for later results.
    void setChartWanted(bool wanted);
    /// Keeps only the rows that have the current cell's value in its column, or only the others.
    void filterByCurrentCell(bool keepsEqual);
    /// These entries end the menu of a row.
    void setRowActions(const QList<QAction*>& actions) { m_rowActions = actions; }
    /// "3 rows selected", and the sums of their numbers.
    [[nodiscard]] const QStringList& selectionText() const { return m_selectionText; }

signals:
    void selectionChanged();
    void activated();

private:
    struct CellFilter {
        qsizetype column = 0;
        models::PlainCell cell;
        QString shown;
        bool keepsEqual = true;
    };
    [[nodiscard]] QStringList describeSelection() const;
    [[nodiscard]] QStringList shownKeys() const;
    void makeTable(const models::sql::TableResult& result);
    void fillRowMenu(QMenu* menu);
    void applyFilters();
    void showChart();

    NoteBand* m_note;
    QWidget* m_filterLine;
    widgets::PlainLabel* m_filterText;
    ResultChart* m_chart;
    QWidget* m_area;
    widgets::StateStack* m_stack;
    ui::messages::ValueGrid* m_table = nullptr;
    models::PlainTable m_rows;
    QList<std::optional<models::sql::MessagePlace>> m_sources; ///< By row.
    QStringList m_selectionText;
    QList<CellFilter> m_filters;
    QList<QAction*> m_rowActions;
    bool m_namesMessages = false;
    bool m_isComplete = false;
    bool m_isChartWanted = false;
};

} // namespace ui::sql
