#pragma once
// A table of values that looks like the list of messages. It shows times as times and aligns decimals, but it sorts,
// copies and exports the values themselves.

#include "models/base/plain_table.h"
#include "ui/widgets/table_view.h"

namespace ui::messages {

class ValueGrid : public widgets::TableView {
public:
    /// What is known about a column. A cell that does not fit is shown as it is.
    enum class Holds {
        Anything,     ///< PlainCell::json tells numbers and NULL from texts.
        Numbers,      ///< A text of digits is a number too.
        Offsets,      ///< Whole numbers that get thousands separators.
        Times,        ///< Texts in ISO 8601. Without an offset they are in UTC.
        Milliseconds, ///< Times as numbers.
        Durations,    ///< In milliseconds.
        Booleans,     ///< 1 and 0.
        Documents,    ///< Whole values, which are shown more quietly than fields.
        Worded,       ///< Its texts are for people already, and PlainCell::number sorts them.
    };
    ValueGrid(const QString& name, QWidget* parent);

    /// Columns beyond `holds` hold anything. The rows keep their order, and no column is dropped for lack of room.
    void setTable(const models::PlainTable& table, const QList<Holds>& holds);
    /// What a cell shows. `row` is its place in the table that was set.
    [[nodiscard]] QString shownText(int row, int column) const;
};

} // namespace ui::messages
