#include "models/changes/throttle_keeper.h"

#include "models/session/cluster_session.h"

#include <QCoreApplication>

namespace models::changes {

namespace {

constexpr int kThrottleCheckMs = 1000;

QList<QVariant> throttleRow(const QString& cluster, const ThrottleSetting& setting) {
    // An empty QString may be null, which would be bound as NULL.
    const QString before = setting.before.isEmpty() ? QStringLiteral("") : setting.before;
    return {cluster,
            setting.resource.kind == client::ResourceKind::Topic,
            setting.resource.name,
            setting.name,
            setting.ours,
            before};
}

QFuture<Result<void>> forEachThrottle(store::Database& database, const char* sql, const QString& cluster,
                                      const QList<ThrottleSetting>& own) {
    QList<QList<QVariant>> rows;
    for (const auto& each : own)
        rows.append(throttleRow(cluster, each));
    return database.run<void>([sql, rows](store::Connection& connection) {
        return connection.transaction([&](store::Connection& inside) { return inside.executeEach(sql, rows); });
    });
}

Result<QList<ThrottleSetting>> readThrottles(store::Connection& connection, const QString& cluster) {
    const auto rows = TRY(connection.query(
        "SELECT of_topic, resource, setting, ours, replaced FROM throttle WHERE cluster_key=?", {cluster}));
    QList<ThrottleSetting> own;
    for (const auto& row : rows)
        own.append({{row[0].toBool() ? client::ResourceKind::Topic : client::ResourceKind::Broker, row[1].toString()},
                    row[2].toString(),
                    row[3].toString(),
                    row[4].toString()});
    return own;
}

/// Another move has begun, the cluster was locked, or it could not be reached.
bool isPassing(const Error& error) {
    using enum ErrorCode;
    return error.kafkaCode == 0 &&
           QList{ChangedMeanwhile, Refused, NotFound, ReadOnly, Unreachable}.contains(error.code);
}

} // namespace

ThrottleKeeper::ThrottleKeeper(session::ClusterSession* session, ChangeService* changes,
                               std::shared_ptr<store::Database> database)
    : QObject(changes)
    , m_session(session)
    , m_changes(changes)
    , m_database(std::move(database)) {
    changes->setThrottleNote([self = QPointer(this), database = m_database,
                              cluster = session->key()](const QList<ThrottleSetting>& own) -> Result<void> {
        // A list grows. A rate that replaces one of ours still stands for whatever that one replaced.
        constexpr auto kNote = "INSERT INTO throttle VALUES(?,?,?,?,?,?) ON CONFLICT DO UPDATE SET"
                               " ours = iif(of_topic, ours || ',' || excluded.ours, excluded.ours),"
                               " replaced = iif(excluded.replaced = ours, replaced, excluded.replaced)";
        TRY(forEachThrottle(*database, kNote, cluster, own).result());
        QMetaObject::invokeMethod(QCoreApplication::instance(), [self] {
            if (self)
                self->wake();
        });
        return {};
    });
    m_next.setInterval(kThrottleCheckMs);
    m_next.callOnTimeout(this, &ThrottleKeeper::check);
    connect(session, &session::ClusterSession::stateChanged, this, &ThrottleKeeper::wake);
    connect(session, &session::ClusterSession::readOnlyChanged, this, &ThrottleKeeper::wake);
    wake();
}

void ThrottleKeeper::wake() {
    m_next.start();
}

void ThrottleKeeper::check() {
    if (m_busy)
        return;
    m_next.stop();
    if (m_changes->refusal())
        return;
    m_busy = true;
    m_database
        ->run<QList<ThrottleSetting>>(
            [cluster = m_session->key()](store::Connection& connection) { return readThrottles(connection, cluster); })
        .then(this, [this](const Result<QList<ThrottleSetting>>& own) {
            m_busy = false;
            if (own && !own->isEmpty()) {
                wake();
                remove(*own);
            }
        });
}

void ThrottleKeeper::remove(QList<ThrottleSetting> own) {
    const auto& brokers = m_session->brokers();
    if (!brokers || !m_session->topics() || m_session->topics()->moving > 0)
        return;
    // Only a broker that is up takes a change of its settings.
    own.removeIf([&](const ThrottleSetting& each) {
        const auto* broker = brokers->find(each.resource.name.toInt());
        return each.resource.kind == client::ResourceKind::Broker &&
               (broker == nullptr || broker->state != session::BrokerState::Up);
    });
    if (own.isEmpty())
        return;
    const auto finish = [this, own](const Result<Applied>& outcome) {
        m_busy = false;
        if (outcome) {
            forget(own);
            emit removed();
        } else if (!isPassing(outcome.error())) {
            m_next.stop(); // trying again would only fill the audit log
            emit failed(outcome.error());
        }
    };
    m_busy = true;
    m_changes->plan(ThrottleMoves{0, own}, this, [this, own, finish](const Result<Plan>& plan) {
        if (plan)
            return m_changes->apply(*plan, this, finish);
        m_busy = false;
        if (plan.error().code == ErrorCode::NotFound) // somebody else was faster
            forget(own);
    });
}

void ThrottleKeeper::forget(const QList<ThrottleSetting>& own) {
    forEachThrottle(*m_database,
                    "DELETE FROM throttle"
                    " WHERE cluster_key=? AND of_topic=? AND resource=? AND setting=? AND ours=? AND replaced=?",
                    m_session->key(), own);
}

} // namespace models::changes
