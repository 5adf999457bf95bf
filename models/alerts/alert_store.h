#pragma once
// The alert tables of samsa.db, for one cluster. Interface thread; statements run on the database's thread, in order.

#include "models/alerts/alert_rows.h"

#include <QObject>

namespace models::alerts {

class AlertStore : public QObject {
    Q_OBJECT
public:
    using Write = std::function<Result<void>(store::Connection&, const QString& key)>;

    /// Without a database nothing is kept.
    AlertStore(std::shared_ptr<store::Database> database, QString clusterKey);

    [[nodiscard]] bool hasDatabase() const { return m_database != nullptr; }
    /// loaded() follows from the event loop, after a failure too.
    void load();
    /// Reads again what another process may have changed. reloaded() follows, unless that fails or loaded() is
    /// still to come.
    void reload();
    /// Runs `work` in one transaction.
    void write(const Write& work);

signals:
    /// Both include every write that was made before they are emitted.
    void loaded(const models::alerts::StoredAlerts& stored);
    void reloaded(const models::alerts::StoredAlerts& stored);
    void failed(const models::Error& error);

private:
    void read(bool isFirst);

    std::shared_ptr<store::Database> m_database;
    QString m_clusterKey;
    quint64 m_requests = 0; ///< It counts writes and reloads, so that an outdated answer is recognized.
    bool m_isReading = false;
};

} // namespace models::alerts
