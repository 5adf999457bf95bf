#pragma once
// The window's tabs in the order of the tab strip, in which those of one cluster are neighbors. It also remembers which
// tabs were used last and which were closed.

#include "ui/shell/tab.h"

namespace ui::shell {

class TabList {
public:
    [[nodiscard]] const QList<Tab*>& all() const { return m_tabs; }
    /// Null before the first tab is shown.
    [[nodiscard]] Tab* current() const { return m_current; }
    void setCurrent(Tab* tab);
    void markUsed(Tab* tab);
    /// The most recently used tab that passes `test`, or null.
    [[nodiscard]] Tab* lastUsed(const std::function<bool(const Tab&)>& test) const;

    /// Adds the tab after the others of its cluster. For a tab whose cluster has changed, it moves it there.
    void add(Tab* tab);
    /// Moves a tab to `index`, or as close to it as its cluster's group allows.
    void move(Tab* tab, qsizetype index);
    /// Returns the tab to show in its place, or null if it was the last one.
    Tab* close(Tab* tab);
    [[nodiscard]] bool canReopen() const { return !m_closed.isEmpty(); }
    /// Puts the tab that was closed last where it was.
    Tab* reopen();
    /// The closed tabs of this cluster can no longer be reopened.
    void forgetClosed(const QString& cluster);

private:
    QList<Tab*> m_tabs;
    QList<Tab*> m_used;                         ///< The most recent is last.
    QList<std::pair<Tab*, qsizetype>> m_closed; ///< With the index that each had.
    Tab* m_current = nullptr;
};

} // namespace ui::shell
