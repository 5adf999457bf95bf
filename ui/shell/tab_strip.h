#pragma once
// The tabs at the top of the window, grouped under the names and colors of their clusters. It only shows values and
// reports clicks. Where room is short, other clusters fold into their labels, and then the remaining tabs get narrower.

#include "ui/shell/problem_badge.h"
#include "ui/shell/tab.h"

namespace ui::shell {

struct StripTab {
    TabLabel label;
    QString cluster;
    QString clusterName;
    QString clusterIcon; ///< "lock", "unlock" or empty.
    ProblemBadge clusterBadge = {};
    bool operator==(const StripTab&) const = default;
};

class TabStrip : public QWidget {
    Q_OBJECT
public:
    TabStrip(QAction* newTab, QWidget* parent);
    /// Tabs of one cluster must be neighbors. `current` may be -1.
    void setTabs(const QList<StripTab>& tabs, int current);
    /// It is empty while the tab is folded away.
    [[nodiscard]] QRect tabRect(int index) const;

signals:
    void chosen(int index);
    void closeWanted(int index);
    void moved(int from, int to);
    void menuWanted(int index, const QPoint& globalPosition);

protected:
    bool event(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    /// A tab, or the label of the group that begins with that tab.
    struct Item {
        int index = 0;
        bool isLabel = false;
        int hidden = 0; ///< For a label: the number of its tabs that are not shown.
        int width = 0;
    };
    class Cell;
    [[nodiscard]] QList<Item> itemsFor(int room) const;
    [[nodiscard]] Item measured(Item item) const;
    [[nodiscard]] int groupSize(int first) const;
    [[nodiscard]] Cell* cellAt(const QPoint& position) const;
    void arrange();
    void hover(const QPoint& position);
    void showGroupMenu(const Cell& label);

    QList<StripTab> m_tabs;
    int m_current = -1;
    QList<Cell*> m_cells;
    QAction* m_newTab;
    QWidget* m_newButton;
    QPoint m_pointer{-1, -1};
    QPoint m_pressedAt;
    int m_closing = -1; ///< The tab whose close button is pressed.
    bool m_pressedOnTab = false;
    bool m_selectedByPress = false;
    bool m_dragging = false;
};

} // namespace ui::shell
