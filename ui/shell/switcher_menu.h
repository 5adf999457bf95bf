#pragma once
// The menu of the cluster switcher. Its rows of clusters end with a note and a badge, which screen readers get as
// words.

#include "ui/shell/problem_badge.h"

#include <QMenu>

namespace ui::shell {

/// It deletes itself when it is closed.
class SwitcherMenu : public QMenu {
    Q_OBJECT
public:
    explicit SwitcherMenu(QWidget* parent);
    QAction* addRow(const QIcon& icon, const QString& name, const QString& note, const ProblemBadge& badge);

protected:
    void initStyleOption(QStyleOptionMenuItem* option, const QAction* action) const override;
    void paintEvent(QPaintEvent* event) override;

private:
    struct RowEnd {
        QString note;
        ProblemBadge badge;
    };
    QHash<const QAction*, RowEnd> m_ends;
};

} // namespace ui::shell
