#include "ui/shell/tab_list.h"

namespace ui::shell {

namespace {
constexpr int kClosedTabsMax = 25;
} // namespace

void TabList::setCurrent(Tab* tab) {
    m_current = tab;
    markUsed(tab);
}

void TabList::markUsed(Tab* tab) {
    m_used.removeOne(tab);
    m_used.append(tab);
}

Tab* TabList::lastUsed(const std::function<bool(const Tab&)>& test) const {
    const auto found = std::find_if(m_used.crbegin(), m_used.crend(), [&test](const Tab* tab) { return test(*tab); });
    return found == m_used.crend() ? nullptr : *found;
}

void TabList::add(Tab* tab) {
    m_tabs.removeOne(tab);
    const auto last = std::find_if(m_tabs.crbegin(), m_tabs.crend(),
                                   [tab](const Tab* other) { return other->cluster() == tab->cluster(); });
    m_tabs.insert(last == m_tabs.crend() ? m_tabs.size() : m_tabs.crend() - last, tab);
    if (!m_used.contains(tab))
        m_used.prepend(tab);
}

void TabList::move(Tab* tab, qsizetype index) {
    qsizetype at = m_tabs.indexOf(tab);
    while (at >= 0 && at != index) {
        const qsizetype next = at + (index > at ? 1 : -1);
        if (next < 0 || next >= m_tabs.size() || m_tabs[next]->cluster() != tab->cluster())
            return;
        m_tabs.swapItemsAt(at, next);
        at = next;
    }
}

Tab* TabList::close(Tab* tab) {
    const qsizetype index = m_tabs.indexOf(tab);
    m_tabs.removeAt(index);
    m_used.removeOne(tab);
    m_closed.append({tab, index});
    if (m_closed.size() > kClosedTabsMax)
        m_closed.takeFirst().first->forgetState();
    if (m_current != tab)
        return m_current;
    m_current = nullptr;
    // The user stays in the same cluster for as long as it has tabs.
    for (Tab* neighbor : {m_tabs.value(index), m_tabs.value(index - 1)})
        if (neighbor != nullptr && neighbor->cluster() == tab->cluster())
            return neighbor;
    return m_used.isEmpty() ? nullptr : m_used.last();
}

Tab* TabList::reopen() {
    const auto [tab, index] = m_closed.takeLast();
    add(tab);
    move(tab, index);
    return tab;
}

void TabList::forgetClosed(const QString& cluster) {
    m_closed.removeIf(
        [&cluster](const std::pair<Tab*, qsizetype>& closed) { return closed.first->cluster() == cluster; });
}

} // namespace ui::shell
