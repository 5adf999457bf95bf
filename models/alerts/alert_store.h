#pragma once
// The alert tables of samsa.db, for one cluster. Interface thread; statements run on the database's thread, in order.

#include "models/alerts/alert_rows.h"

#include <QObject>

namespace models::alerts {

inline constexpr int kHistoryEventsMax = 500;

class AlertStore : public QObject {
    Q_OBJECT
public:
    /// Without a database nothing is kept.
    AlertStore(std::shared_ptr<store::Database> database, QString clusterKey);

    /// loaded() follows from the event loop, after a failure too.
    void load();
    /// Reads again what a command may have changed. reloaded() follows, unless that fails.
    void reload();
    /// A pattern's groups are saved one by one, and only while they are firing or their resolution is unreported.
    void saveRule(const WatchedRule& watched);
    void removeRule(const Rule& rule);
    void addEvent(const Event& event);
    void saveDelivery(const Event& event);
    void clearEvents();
    void saveWebhook(const std::optional<WebhookEntry>& entry);

signals:
    void loaded(const models::alerts::StoredAlerts& stored);
    void reloaded(const models::alerts::StoredAlerts& stored);
    void failed(const models::Error& error);

private:
    using Write = std::function<Result<void>(store::Connection&, const QString& key)>;
    void write(const Write& work);
    /// The cluster's key is the first parameter, and `values` follow it.
    void execute(const char* sql, const QList<QVariant>& values = {});
    std::shared_ptr<store::Database> m_database;
    QString m_clusterKey;
    quint64 m_writes = 0;
};

} // namespace models::alerts
