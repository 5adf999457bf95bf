#include "ui/connect/sidebar_count.h"

#include "ui/connect/connector_feed.h"

namespace ui::connect {

SidebarCount::SidebarCount(QObject* session)
    : QObject(session) {
    m_expiry.setSingleShot(true);
    m_expiry.callOnTimeout(this, [this] { setCount({}); });
}

SidebarCount* SidebarCount::of(const QObject* session) {
    return session != nullptr ? session->findChild<SidebarCount*>(QString(), Qt::FindDirectChildrenOnly) : nullptr;
}

void SidebarCount::setCount(const shell::PageCount& count) {
    if (!count.text.isEmpty())
        m_expiry.start(kFreshMs);
    if (std::exchange(m_count, count) != count)
        emit changed();
}

} // namespace ui::connect
