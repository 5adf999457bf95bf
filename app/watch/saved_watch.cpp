#include "app/watch/saved_watch.h"

#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "models/connections/stored_connections.h"

#include <QCoreApplication>
#include <QEventLoop>

namespace app::watch {

using namespace models;
using namespace Qt::StringLiterals;
using alerts::Monitor;
using secrets::SecretStorage;
using session::ClusterSession;
using session::SessionState;
using workbench::Services;

namespace {

Result<void> unlockAndWait(secrets::SecretService& secrets, const QByteArray& password) {
    QEventLoop loop;
    std::optional<Result<void>> outcome;
    secrets.unlockVault(QString::fromUtf8(password), &loop, [&](const Result<void>& unlocked) {
        outcome = unlocked;
        loop.quit();
    });
    if (!outcome)
        loop.exec();
    return outcome.value_or(fail(ErrorCode::Cancelled, u"vault"_s, u"it was not unlocked"_s));
}

bool isRefused(const ClusterSession& session) {
    return session.state() == SessionState::Failed && session.handle() == nullptr;
}

/// The rules are saved, so that they hold whoever is in charge, and can be listed, muted and removed like any other.
void addRecommendedRules(Monitor& monitor, const alerts::StoredAlerts& stored) {
    const ClusterSession& session = monitor.clusterSession();
    auto missing = watchedRules(stored, session.config().client);
    missing.removeIf([&monitor](const alerts::Rule& rule) { return monitor.rules().contains(rule.id()); });
    if (missing.isEmpty() || session.state() == SessionState::Idle)
        return;
    for (const alerts::Rule& rule : std::as_const(missing))
        monitor.set(rule);
    common::printToStderr(
        u"Added the recommended rules to %1. To drop one, use samsa alert remove."_s.arg(session.name()));
}

} // namespace

SavedWatch::SavedWatch(const QString& onlyKey, const Adjustment& adjustment, const Settings& settings,
                       MetricsServer* metrics)
    : m_onlyKey(onlyKey)
    , m_adjustsRules(adjustment != nullptr)
    , m_settings(settings)
    , m_metrics(metrics)
    , m_services(secrets::userKeychain(), {.isWindow = false, .onlyKey = onlyKey}) {
    const auto adjust = [this, adjustment](const ClusterSession* session) {
        m_services.alerts(session->key())->setAdjustment(adjustment);
    };
    connect(&m_services, &Services::sessionCreated, this, adjust);
    std::ranges::for_each(m_services.sessions(), adjust);
}

Result<bool> SavedWatch::needsVault() {
    const auto profiles = TRY(connections::storedProfiles(*m_services.database));
    QStringList keys;
    for (const auto& cluster : m_services.local.clusters())
        keys.append(Services::localKey(cluster.name));
    const auto isWatched = [this](const QString& key) { return m_onlyKey.isEmpty() || key == m_onlyKey; };
    for (const auto& profile : profiles) {
        if (isWatched(profile.id) && profile.place == SecretStorage::Vault && !profile.missingSecrets().isEmpty())
            return true;
        keys.append(profile.id);
    }
    for (const auto& key : keys | std::views::filter(isWatched)) {
        const auto read = [&key](store::Connection& connection) { return alerts::readAlerts(connection, key); };
        const auto stored = TRY(m_services.database->run<alerts::StoredAlerts>(read).result());
        if (stored.webhook && stored.webhook->storage == SecretStorage::Vault)
            return true;
    }
    return false;
}

Result<void> SavedWatch::start() {
    if (!m_services.database)
        return fail(ErrorCode::Storage, u"samsa.db"_s, m_services.databaseProblem);
    if (const bool needed = TRY(needsVault()); needed) {
        const auto password = TRY(common::commandLineOptions().vaultPassword());
        TRY(unlockAndWait(*m_services.secrets, password));
    }
    connect(&m_services, &Services::historyFailed, this,
            [](const QString& why) { common::printToStderr(u"the history is not saved: "_s + why); });
    connect(&m_services, &Services::alertStoreFailed, this, &common::printToStderr);
    connect(&m_services, &Services::connectionRemoved, this, [this](const QString& key) {
        m_services.session(key)->disconnectFromCluster();
        if (!m_onlyKey.isEmpty())
            stopWith({ErrorCode::NotFound, m_services.session(key)->name(), u"the connection was removed"_s, 0});
    });
    connect(m_services.connections.get(), &connections::ConnectionStore::loaded, this, &SavedWatch::reread);
    connect(&m_services, &Services::sessionCreated, this, &SavedWatch::follow);
    for (auto* session : m_services.sessions())
        follow(session);
    reread();
    return {};
}

/// A command may have added connections or webhooks, and put their secrets into the vault.
void SavedWatch::reread() {
    auto& secrets = *m_services.secrets;
    secrets.rereadVault(this, [this, &secrets] {
        if (secrets.vault() == secrets::VaultState::Locked)
            if (const auto password = common::vaultPasswordFromFile()) // Asking would hold up the watching.
                secrets.unlockVault(QString::fromUtf8(*password), this, [](const Result<void>&) {});
        m_services.retryLocked();
        for (const auto& profile : QList(m_services.connections->profiles()))
            m_services.connectTo(profile.id);
    });
}

void SavedWatch::follow(ClusterSession* session) {
    const QString key = session->key();
    const auto tell = [this, key] { tellState(key); };
    Monitor* monitor = m_services.alerts(key);
    connect(monitor, &Monitor::changed, this, tell, Qt::QueuedConnection);
    connect(monitor, &Monitor::evaluated, this, tell, Qt::QueuedConnection);
    connect(session, &ClusterSession::stateChanged, this, tell, Qt::QueuedConnection);

    // After a read that failed, the user's rules would look missing. Only reloaded() says that one succeeded.
    alerts::AlertStore* store = &monitor->alertStore();
    connect(store, &alerts::AlertStore::reloaded, this,
            [monitor](const alerts::StoredAlerts& stored) { addRecommendedRules(*monitor, stored); });
    connect(store, &alerts::AlertStore::loaded, store, &alerts::AlertStore::reload);
    connect(session, &ClusterSession::stateChanged, store, &alerts::AlertStore::reload);
    store->reload();

    m_watched[key].reporter = std::make_unique<Reporter>(*monitor, m_settings, m_metrics);
    m_watched[key].reporter->shareWebhook();
}

QString SavedWatch::noticeOf(const ClusterSession& session) {
    if (const QString obstacle = m_services.alertObstacle(session.key()); !obstacle.isEmpty())
        return obstacle;
    if (session.state() == SessionState::Idle)
        return session.lastAnswerMs() > 0 ? u"%1 is not watched while it is stopped or removed."_s.arg(session.name())
                                          : QString();
    if (m_services.alerts(session.key())->isInCharge())
        return {};
    const QString notice = u"Another Samsa is in charge of %1. Its alerts are printed here too."_s.arg(session.name());
    return m_adjustsRules ? notice + u" They do not follow this command's limits, durations and mutes."_s : notice;
}

void SavedWatch::tellState(const QString& key) {
    const ClusterSession& session = *m_services.session(key);
    if (!m_onlyKey.isEmpty() && isRefused(session) && session.lastAnswerMs() == 0)
        return stopWith(session.stateError());
    if (const QString notice = noticeOf(session);
        std::exchange(m_watched[key].notice, notice) != notice && !notice.isEmpty())
        common::printToStderr(notice);
}

void SavedWatch::stopWith(const Error& error) {
    m_failure = error;
    QCoreApplication::exit(kFailure);
}

QList<const alerts::WebhookSender*> SavedWatch::senders() {
    QList<const alerts::WebhookSender*> senders;
    for (const auto& [key, watched] : m_watched)
        senders << &watched.reporter->sender() << &m_services.alerts(key)->webhookSender();
    return senders;
}

} // namespace app::watch
