#include "models/alerts/alert_store.h"

#include <QFutureWatcher>

namespace models::alerts {

namespace {

/// Unlike QFuture::then, never calls `take` before it returns.
template <class T, class Take>
void whenStored(QObject* context, const QFuture<T>& future, Take take) {
    auto* watcher = new QFutureWatcher<T>(context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, context, [watcher, take] {
        watcher->deleteLater();
        take(watcher->result());
    });
    watcher->setFuture(future);
}

} // namespace

AlertStore::AlertStore(std::shared_ptr<store::Database> database, QString clusterKey)
    : m_database(std::move(database))
    , m_clusterKey(std::move(clusterKey)) {}

void AlertStore::load() {
    if (!m_database) {
        QMetaObject::invokeMethod(this, [this] { emit loaded({}); }, Qt::QueuedConnection);
        return;
    }
    const auto read = [key = m_clusterKey](store::Connection& connection) { return readAlerts(connection, key); };
    whenStored(this, m_database->run<StoredAlerts>(read), [this](const Result<StoredAlerts>& stored) {
        if (!stored)
            emit failed(stored.error());
        emit loaded(stored.value_or(StoredAlerts()));
    });
}

void AlertStore::reload() {
    if (!m_database)
        return;
    const auto read = [key = m_clusterKey](store::Connection& connection) { return readAlerts(connection, key); };
    whenStored(this, m_database->run<StoredAlerts>(read),
               [this, writes = m_writes](const Result<StoredAlerts>& stored) {
                   if (!stored)
                       emit failed(stored.error());
                   else if (writes != m_writes) // What was read lacks the newest write.
                       reload();
                   else
                       emit reloaded(*stored);
               });
}

void AlertStore::write(const Write& work) {
    if (!m_database)
        return;
    ++m_writes;
    const auto run = [work, key = m_clusterKey](store::Connection& connection) { return work(connection, key); };
    whenStored(this, m_database->run<void>(run), [this](const Result<void>& done) {
        if (!done)
            emit failed(done.error());
    });
}

void AlertStore::execute(const char* sql, const QList<QVariant>& values) {
    write([sql, values](store::Connection& connection, const QString& key) {
        return connection.execute(sql, QList<QVariant>{key} + values);
    });
}

void AlertStore::saveRule(const WatchedRule& watched) {
    const auto& rule = watched.alert.rule();
    if (!rule.pattern.isEmpty() && !rule.isPattern() && !watched.alert.isFiring() && watched.notified == Status::Ok) {
        removeRule(rule);
        return;
    }
    const WatchedRule row{watched.alert, watched.silencedUntilMs, watched.notified};
    write([row](store::Connection& connection, const QString& key) { return writeRule(connection, key, row); });
}

void AlertStore::removeRule(const Rule& rule) {
    write([rule](store::Connection& connection, const QString& key) { return deleteRule(connection, key, rule); });
}

void AlertStore::addEvent(const Event& event) {
    execute("INSERT INTO alert_event(cluster_key, id, time_ms, kind, group_id, status, detail, delivery, error, "
            "pattern) VALUES(?,?,?,?,?,?,?,?,'',?)",
            {event.id, event.timeMs, nameOf(event.rule.kind), event.rule.subject(), static_cast<int>(event.status),
             event.text, static_cast<int>(event.delivery), event.rule.pattern});
    execute("DELETE FROM alert_event WHERE position IN "
            "(SELECT position FROM alert_event WHERE cluster_key=? ORDER BY position DESC LIMIT -1 OFFSET ?)",
            {kHistoryEventsMax});
}

void AlertStore::saveDelivery(const Event& event) {
    execute("UPDATE alert_event SET delivery=?3, error=?4 WHERE cluster_key=?1 AND id=?2",
            {event.id, static_cast<int>(event.delivery), event.deliveryError});
}

void AlertStore::clearEvents() {
    execute("DELETE FROM alert_event WHERE cluster_key=?");
}

void AlertStore::saveWebhook(const std::optional<WebhookEntry>& entry) {
    write([entry](store::Connection& connection, const QString& key) { return writeWebhook(connection, key, entry); });
}

} // namespace models::alerts
