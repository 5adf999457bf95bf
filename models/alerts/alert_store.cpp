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
    if (m_database)
        read(true);
    else
        QMetaObject::invokeMethod(this, [this] { emit loaded({}); }, Qt::QueuedConnection);
}

void AlertStore::reload() {
    ++m_requests;
    if (m_database && !m_isReading)
        read(false);
}

void AlertStore::read(bool isFirst) {
    m_isReading = true;
    const auto work = [key = m_clusterKey](store::Connection& connection) { return readAlerts(connection, key); };
    const auto take = [this, isFirst, requests = m_requests](const Result<StoredAlerts>& stored) {
        if (stored && requests != m_requests)
            return read(isFirst);
        m_isReading = false;
        if (!stored)
            emit failed(stored.error());
        if (isFirst)
            emit loaded(stored.value_or(StoredAlerts()));
        else if (stored)
            emit reloaded(*stored);
    };
    whenStored(this, m_database->run<StoredAlerts>(work), take);
}

void AlertStore::write(const Write& work) {
    if (!m_database)
        return;
    ++m_requests;
    const auto run = [work, key = m_clusterKey](store::Connection& connection) {
        return connection.transaction([&](store::Connection& inside) { return work(inside, key); });
    };
    whenStored(this, m_database->run<void>(run), [this](const Result<void>& done) {
        if (!done)
            emit failed(done.error());
    });
}

} // namespace models::alerts
