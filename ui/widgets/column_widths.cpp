#include "ui/widgets/column_widths.h"

#include <algorithm>
#include <numeric>

namespace ui::widgets {

namespace {

constexpr int kNameInShortTexts = 3; ///< A longer name waits for the rest of its width with the other texts.

/// Gives the columns equal parts of what is left of `room`, each until it has reached its goal.
void growTowards(QList<int>& widths, const QList<int>& goals, int room) {
    QList<qsizetype> growing;
    for (qsizetype i = 0; i < widths.size(); ++i)
        if (goals[i] > widths[i])
            growing.append(i);
    std::ranges::sort(growing, {}, [&](qsizetype i) { return goals[i] - widths[i]; });
    int left = std::max(0, room - std::accumulate(widths.cbegin(), widths.cend(), 0));
    auto waiting = static_cast<int>(growing.size());
    for (const qsizetype i : std::as_const(growing)) {
        const int part = std::min(goals[i] - widths[i], left / waiting--);
        widths[i] += part;
        left -= part;
    }
}

} // namespace

QList<int> shareWidth(const QList<ColumnDemand>& columns, int room, int shortText) {
    QList<int> widths;
    QList<int> shortTexts;
    QList<int> wholeTexts;
    QList<int> least;
    QList<int> usual;
    for (const ColumnDemand& column : columns) {
        widths.append(std::min(column.least, column.needed));
        shortTexts.append(column.needed <= shortText ? column.needed : 0);
        wholeTexts.append(column.needed);
        least.append(column.least);
        usual.append(column.usual);
    }
    QList<int> names(columns.size(), 0);
    QList<int> leastOfNames = names;
    if (!names.isEmpty()) {
        names.first() = std::min(columns.first().needed, kNameInShortTexts * shortText);
        leastOfNames.first() = columns.first().least;
    }
    for (const QList<int>& goals : {shortTexts, names, wholeTexts, leastOfNames, least, usual})
        growTowards(widths, goals, room);
    return widths;
}

} // namespace ui::widgets
