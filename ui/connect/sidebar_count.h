#pragma once
// What the sidebar says after "Connectors". Hidden pages do not poll, so the text expires instead of growing old.

#include "ui/shell/page_registry.h"

#include <QTimer>

namespace ui::connect {

class SidebarCount : public QObject {
    Q_OBJECT
public:
    explicit SidebarCount(QObject* session);
    /// Returns null if `session` is null or has none yet.
    static SidebarCount* of(const QObject* session);

    [[nodiscard]] const shell::PageCount& count() const { return m_count; }
    void setCount(const shell::PageCount& count);

signals:
    void changed();

private:
    shell::PageCount m_count;
    QTimer m_expiry;
};

} // namespace ui::connect
