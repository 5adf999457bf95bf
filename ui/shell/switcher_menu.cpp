#include "ui/shell/switcher_menu.h"

#include <QPainter>
#include <QStyleOptionMenuItem>

namespace ui::shell {

SwitcherMenu::SwitcherMenu(QWidget* parent)
    : QMenu(parent) {
    setAttribute(Qt::WA_DeleteOnClose);
}

QAction* SwitcherMenu::addRow(const QIcon& icon, const QString& name, const QString& note, const ProblemBadge& badge) {
    QStringList words{note, badge.words()};
    words.removeAll(QString());
    // The words after the tab reserve the room in which the note and the badge are painted.
    QAction* action = addAction(icon, plainMenuText(name) + u'\t' + words.join(QStringLiteral(", ")));
    m_ends.insert(action, {note, badge});
    return action;
}

void SwitcherMenu::initStyleOption(QStyleOptionMenuItem* option, const QAction* action) const {
    QMenu::initStyleOption(option, action);
    if (m_ends.contains(action))
        option->text = option->text.section(u'\t', 0, 0);
}

void SwitcherMenu::paintEvent(QPaintEvent* event) {
    QMenu::paintEvent(event);
    const auto& t = theme::of(this);
    QPainter painter(this);
    for (QAction* action : actions()) {
        const RowEnd end = m_ends.value(action);
        const PieceLine line{
            {Piece::stretch(), Piece::text(end.note, theme::Face::Small, t.ink2), end.badge.piece(t)}, 8, 10};
        line.paint(&painter, actionGeometry(action), layoutDirection(), t);
    }
}

} // namespace ui::shell
