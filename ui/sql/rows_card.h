#pragma once
// The result of a query, with what it could not see above its rows.

#include "models/sql/table_query.h"
#include "ui/shell/location.h"
#include "ui/widgets/card.h"

namespace ui::widgets {
class PlainLabel;
class StateStack;
class StateView;
class TableView;
} // namespace ui::widgets

namespace ui::sql {

class RowsCard : public widgets::Card {
    Q_OBJECT
public:
    explicit RowsCard(QWidget* parent);

    /// Removes the rows, and returns the view to say why there are none.
    widgets::StateView* clear();
    void showRows(const models::sql::TableResult& result);

    [[nodiscard]] widgets::TableView* table() const { return m_table; } ///< It is null without a result.
    /// The message that the current row stands for, without a cluster. It is empty if the row names none.
    [[nodiscard]] shell::Location currentMessage() const;
    /// "3 rows selected", and the sums of their numbers.
    [[nodiscard]] const QStringList& selectionText() const { return m_selectionText; }

signals:
    void selectionChanged();
    void activated();

private:
    [[nodiscard]] QStringList describeSelection() const;

    widgets::PlainLabel* m_gaps;
    widgets::PlainLabel* m_notes;
    QWidget* m_area;
    widgets::StateStack* m_stack;
    widgets::TableView* m_table = nullptr;
    models::PlainTable m_rows;
    QString m_onlyTopic;
    QStringList m_selectionText;
    bool m_namesMessages = false;
};

} // namespace ui::sql
