#pragma once
// The masking rules of one cluster as the window sees them. It follows changes made by the window and by commands.

#include "models/masking/masks.h"

#include <QObject>
#include <functional>

namespace models::audit {
class AuditLog;
}

namespace models::masking {

/// Services::masks() has one for each cluster. Use it on the interface thread.
class ClusterMasks : public QObject {
    Q_OBJECT
public:
    /// `load` is called on a worker, now and for each reload(). Without `audit`, originals cannot be shown.
    ClusterMasks(QString clusterKey, QString clusterName, std::function<Masks()> load, audit::AuditLog* audit,
                 QObject* parent = nullptr);
    ~ClusterMasks() override;

    /// Until this is true, pages wait for changed() before they read messages.
    [[nodiscard]] bool isLoaded() const;
    /// It has a problem until it is loaded.
    [[nodiscard]] const Masks& current() const;
    void reload();
    /// Writes to the audit log that the user sees originals. `what` is "partition 1, offset 20" or "all messages". The
    /// caller shows them only after `done` has reported success.
    void recordReveal(const QString& topic, const QString& what, QObject* receiver,
                      std::function<void(Result<void>)> done);

signals:
    void changed();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::masking
