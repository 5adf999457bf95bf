#include "tests/ui/walk/page_rules.h"

#include "ui/shell/header_bar.h"
#include "ui/shell/main_window.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_delegate.h"
#include "ui/widgets/table_view.h"

#include <QBoxLayout>
#include <QHeaderView>

namespace tests {

using namespace Qt::StringLiterals;
using ui::shell::Action;

namespace {

constexpr int kFreeSpaceMin = 40; ///< Less than this does not look like free space.
constexpr int kAroundTitle = 34;  ///< A column's title needs its padding, and room for the mark of sorting.

template <class Widget>
QList<const Widget*> shownIn(const QWidget* root) {
    QList<const Widget*> shown;
    for (const auto* each : root->findChildren<Widget*>())
        if (each->isVisible())
            shown.append(each);
    return shown;
}

/// The width that the cells of `rows` need in a column. It is empty for a column of pictures.
std::optional<int> widthOfTexts(const ui::widgets::TableView& table, int column, const QModelIndexList& rows) {
    const auto* cells = qobject_cast<const ui::widgets::TableDelegate*>(table.itemDelegate());
    std::optional<int> widest;
    for (const QModelIndex& row : rows)
        if (const auto needed = cells->neededWidth(row.siblingAtColumn(column)))
            widest = std::max(widest.value_or(0), *needed);
    return widest;
}

QString tableFault(const ui::widgets::TableView& table) {
    constexpr int kRowsLookedAt = 300;
    QModelIndexList inSight;
    for (int row = std::max(0, table.rowAt(0));
         row < table.shownCount() && table.rowViewportPosition(row) < table.viewport()->height(); ++row)
        inSight.append(table.sourceIndex(table.model()->index(row, 0)));
    if (inSight.isEmpty())
        return {};
    const auto titleOf = [&table](int column) { return table.model()->headerData(column, Qt::Horizontal).toString(); };
    QList<int> columns;
    QString cut;
    for (int column = 0; column < table.model()->columnCount(); ++column) {
        if (table.isColumnHidden(column))
            continue;
        columns.append(column);
        if (widthOfTexts(table, column, inSight).value_or(0) > table.columnWidth(column))
            cut = titleOf(column);
    }
    if (cut.isEmpty())
        return {};
    const QString fault = u"the table \"%1\" cuts \"%2\", although "_s.arg(table.accessibleName(), cut);
    if (const int free = table.viewport()->width() - table.horizontalHeader()->length(); free >= kFreeSpaceMin)
        return fault + u"%1 pixels are free at its end"_s.arg(free);
    // Rows that are out of sight need their room too. A column's longest text stands for them.
    const QAbstractItemModel* all = table.source();
    const QFontMetrics titles(ui::theme::of(&table).font(ui::theme::Face::SmallMedium));
    for (const int column : columns) {
        QModelIndex longest = all->index(0, column);
        for (int row = 0; row < all->rowCount(); row += std::max(1, all->rowCount() / kRowsLookedAt))
            if (all->index(row, column).data().toString().size() > longest.data().toString().size())
                longest = all->index(row, column);
        const int width = table.columnWidth(column);
        const int title = titles.horizontalAdvance(titleOf(column)) + kAroundTitle;
        const int used = std::max(title, widthOfTexts(table, column, inSight + QList{longest}).value_or(width));
        const int ofButton =
            width - ui::theme::besideHeaderButton(table.horizontalHeader(), column, {0, 0, width, 1}).width();
        if (const int free = width - used - ofButton; free >= kFreeSpaceMin)
            return fault + u"\"%1\" has %2 pixels to spare"_s.arg(titleOf(column)).arg(free);
    }
    return {};
}

/// The width of the stretches in the rows of `layout` that hold `widget`. It is empty if the layout does not hold it.
std::optional<int> freeSpaceBeside(const QWidget* widget, const QLayout* layout) {
    std::optional<int> inside;
    int stretches = 0;
    for (int i = 0; layout != nullptr && i < layout->count(); ++i) {
        QLayoutItem* item = layout->itemAt(i);
        if (item->widget() == widget)
            inside = 0;
        else if (item->spacerItem() != nullptr)
            stretches += item->geometry().width() - item->sizeHint().width();
        else if (const auto nested = freeSpaceBeside(widget, item->layout()))
            inside = nested;
    }
    const auto* box = qobject_cast<const QBoxLayout*>(layout);
    const bool isRow = box != nullptr && box->direction() <= QBoxLayout::RightToLeft;
    return inside && isRow ? *inside + stretches : inside;
}

} // namespace

QStringList headerFaults(const ui::shell::MainWindow& window) {
    const auto* bar = window.findChild<ui::shell::HeaderBar*>();
    if (window.page() == nullptr || !bar->isVisible())
        return {};
    const ui::shell::PageHeader header = window.page()->header();
    const QString name = u"the header of "_s + window.place().kind;
    QStringList faults;
    QList<const Action*> commands;
    int menus = 0;
    for (const auto* button : shownIn<ui::widgets::Button>(bar)) {
        menus += button->text() == ui::shell::HeaderBar::tr("More") ? 1 : 0;
        if (const auto* action = qobject_cast<const Action*>(button->action()))
            commands.append(action);
    }
    if (commands.size() > 2 || menus > 1)
        faults.append(name + u" shows %1 commands and %2 menus"_s.arg(commands.size()).arg(menus));
    if (!commands.isEmpty() && commands.first()->safety() == ui::shell::Safety::Destructive)
        faults.append(name + u" begins with "_s + commands.first()->text());
    int chosen = 0;
    for (Action* action : header.actions) {
        if (action == nullptr || !action->isVisible())
            continue;
        chosen += header.quiet.contains(action) ? 0 : 1;
        if (!commands.contains(action) && (menus == 0 || !bar->moreCommands().contains(action)))
            faults.append(name + u" has lost "_s + action->text());
    }
    if (chosen > 2)
        faults.append(name + u" asks for %1 buttons, so its page has not chosen two"_s.arg(chosen));
    for (const auto& pill : header.pills)
        if (pill.tone == ui::theme::Tone::Bad && pill.text.front().isDigit() && pill.place.isEmpty())
            faults.append(name + u" does not open what \"%1\" counts"_s.arg(pill.text));
    return faults;
}

QStringList cutTextFaults(const QWidget* root) {
    QStringList faults;
    for (const auto* table : shownIn<ui::widgets::TableView>(root))
        if (const QString fault = tableFault(*table); !fault.isEmpty())
            faults.append(fault);
    for (const auto* label : shownIn<ui::widgets::PlainLabel>(root)) {
        if (label->wordWrap() || label->width() >= label->sizeHint().width() - 2)
            continue;
        if (const int free = freeSpaceBeside(label, label->parentWidget()->layout()).value_or(0); free >= kFreeSpaceMin)
            faults.append(u"the label \"%1\" is cut beside %2 free pixels"_s.arg(label->text().left(60)).arg(free));
    }
    return faults;
}

} // namespace tests
