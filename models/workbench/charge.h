#pragma once
// Decides whether this process is in charge of a session's cluster, which means that it writes the history and
// announces the alerts. README.md has the rules. Interface thread.

#include "models/workbench/lease.h"

#include <QObject>

namespace models::alerts {
class Monitor;
class SavedWebhook;
} // namespace models::alerts
namespace models::store {
class Database;
}

namespace models::workbench {

class Charge : public QObject {
public:
    /// It becomes a child of the monitor's session. Create it after the children that save something when they are
    /// destroyed, so that it is destroyed after them. `profile` is samsa.db, and may be null.
    Charge(alerts::Monitor& monitor, const alerts::SavedWebhook& webhook, std::shared_ptr<store::Database> profile,
           bool isWindow);
    ~Charge() override;

private:
    [[nodiscard]] WatchLock::Priority priority() const;
    void check();
    void giveUpIfReplaced();
    void followMutes();
    void releaseAfterWrites();

    alerts::Monitor& m_monitor;
    const alerts::SavedWebhook& m_webhook;
    const bool m_isWindow;
    Lease m_lease;
    std::shared_ptr<store::Database> m_profile;
    std::shared_ptr<store::Database> m_history;
};

} // namespace models::workbench
