#pragma once
// Runs the window's program after its window has closed, so that the same sessions keep watching, with the same
// secrets. Alerts are shown on the desktop. Use it on the interface thread.

#include "models/workbench/services.h"
#include "models/workbench/watch_lock.h"
#include "ui/shell/location.h"

#include <QCoreApplication>

namespace app::desktop {

/// Where a click on an alert's notification leads.
ui::shell::Location placeOfAlert(const QString& key, const models::alerts::Event& event);

class BackgroundWatch {
    Q_DECLARE_TR_FUNCTIONS(BackgroundWatch)
public:
    /// Ends what belongs to the window, and runs the event loop. It returns the link with which a window is to be
    /// opened, which may be empty, or nothing if the program is to end.
    std::optional<QString> run(models::workbench::Services& services);
    /// Makes run() return this link.
    void openWindow(const QString& link);

private:
    /// `samsa watch --stop` waits for this lock, so the object should outlive the services.
    std::optional<models::workbench::WatchLock> m_lock;
    std::optional<QString> m_link;
};

} // namespace app::desktop
