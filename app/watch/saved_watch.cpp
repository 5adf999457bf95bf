#include "app/watch/saved_watch.h"

#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/terminal.h"
#include "models/connections/stored_connections.h"
#include "models/watch/watcher.h"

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

} // namespace

SavedWatch::SavedWatch(const QString& onlyKey, const Settings& settings, MetricsServer* metrics)
    : m_onlyKey(onlyKey)
    , m_settings(settings)
    , m_metrics(metrics)
    , m_services(secrets::userKeychain(), {.isWindow = false, .onlyKey = onlyKey}) {}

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
    const auto update = [this, key] {
        chooseMonitor(key);
        tellState(key);
    };
    // They are queued, because a monitor must not be replaced while it is being evaluated.
    const Monitor* saved = m_services.alerts(key);
    connect(saved, &Monitor::changed, this, update, Qt::QueuedConnection);
    connect(saved, &Monitor::evaluated, this, update, Qt::QueuedConnection);
    connect(session, &ClusterSession::stateChanged, this, update, Qt::QueuedConnection);
    report(m_watched[key], *m_services.alerts(key));
}

void SavedWatch::report(Watched& watched, Monitor& monitor) {
    watched.reporter = std::make_unique<Reporter>(monitor, m_settings, m_metrics);
    watched.reporter->shareWebhook();
}

void SavedWatch::chooseMonitor(const QString& key) {
    Watched& watched = m_watched[key];
    Monitor& saved = *m_services.alerts(key);
    if (!saved.isLoaded() || saved.rules().isEmpty() == (watched.recommended != nullptr))
        return;
    watched.reporter.reset();
    if (!saved.rules().isEmpty()) {
        watched.recommended.reset();
        return report(watched, saved);
    }
    ClusterSession& session = saved.clusterSession();
    watched.recommended = std::make_unique<Monitor>(&session, nullptr);
    for (const auto& rule : alerts::recommendedRules(session.config().client))
        watched.recommended->set(rule);
    connect(m_services.watcher(key), &models::watch::Watcher::judged, watched.recommended.get(), &Monitor::evaluate);
    report(watched, *watched.recommended);
}

QString SavedWatch::noticeOf(const ClusterSession& session) {
    if (const QString obstacle = m_services.alertObstacle(session.key()); !obstacle.isEmpty())
        return obstacle;
    if (session.state() == SessionState::Idle)
        return session.lastAnswerMs() > 0 ? u"%1 is not watched while it is stopped or removed."_s.arg(session.name())
                                          : QString();
    if (m_watched[session.key()].recommended)
        return u"%1 has no saved rules, so the recommended ones are checked."_s.arg(session.name());
    if (!m_services.alerts(session.key())->isInCharge())
        return u"Another Samsa is in charge of %1. Its alerts are printed here too."_s.arg(session.name());
    return {};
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
