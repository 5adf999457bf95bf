#pragma once
// Shares the width of a table among its columns, so that no text is cut while another column has room to spare.

#include <QList>

namespace ui::widgets {

struct ColumnDemand {
    int least = 0;  ///< A longer text may be cut to this width.
    int needed = 0; ///< Its title and its longest text fit.
    int usual = 0;  ///< It has this width where there is room, even if its texts are shorter.
};

/// Returns a width for each column. Texts of up to `shortText` pixels are served first, then the names in the first
/// column, and then all others in equal parts. The sum is less than `room` if every column has what it asks for, and
/// more if even the least widths do not fit.
[[nodiscard]] QList<int> shareWidth(const QList<ColumnDemand>& columns, int room, int shortText);

} // namespace ui::widgets
