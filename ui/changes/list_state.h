#pragma once
// Keeps a table's filter and current row in its page's Location, so that each tab, Back and a restart bring them back.
// The view's keys are "filter" and "selected".

#include "ui/shell/page.h"

namespace ui::widgets {
class SearchField;
class TableView;
} // namespace ui::widgets

namespace ui::changes {

class ListState : public QObject {
public:
    /// Lets `search`, if there is one, filter `table`. The page's locationChanged() is emitted when either changes.
    void attach(shell::Page* page, widgets::TableView* table, widgets::SearchField* search = nullptr);
    /// Call it from Page::open(). A row that has not arrived yet is selected when it does. If the place names no row,
    /// the selection stays.
    void restore(const shell::Location& place);
    /// Returns `place` with the filter and the row, for Page::location().
    [[nodiscard]] shell::Location applyTo(shell::Location place) const;

private:
    widgets::TableView* m_table = nullptr;
    widgets::SearchField* m_search = nullptr;
    QString m_wanted; ///< The row of the last restored place, until the table has a current row.
    bool m_restoring = false;
};

} // namespace ui::changes
