#include "models/workbench/charge.h"

#include "models/alerts/saved_webhook.h"
#include "models/base/future_then.h"
#include "models/problems/problem_log.h"
#include "models/problems/problem_store.h"
#include "models/series/history.h"
#include "models/session/cluster_session.h"

namespace models::workbench {

using session::ClusterSession;

namespace {

/// A mute that one of this process's rules asks for stays.
void takeSavedMute(problems::ProblemLog& log, const problems::Problem& saved) {
    const problems::Problem* own = log.find(saved.kind, saved.subject);
    if (own == nullptr)
        return;
    qint64 untilMs = saved.mutedUntilMs;
    for (const problems::Subscription& each : log.subscriptions()) {
        if (each.covers(*own) && each.mutedUntilMs == own->mutedUntilMs)
            untilMs = std::max(untilMs, each.mutedUntilMs);
    }
    if (untilMs != own->mutedUntilMs)
        log.mute({own->id}, untilMs);
}

} // namespace

Charge::Charge(alerts::Monitor& monitor, const alerts::SavedWebhook& webhook, std::shared_ptr<store::Database> profile,
               bool isWindow)
    : QObject(&monitor.clusterSession())
    , m_monitor(monitor)
    , m_webhook(webhook)
    , m_isWindow(isWindow)
    , m_lease(monitor.clusterSession().key())
    , m_profile(std::move(profile)) {
    constexpr std::chrono::milliseconds kCheckInterval{500};
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &Charge::check);
    connect(&monitor.clusterSession(), &ClusterSession::stateChanged, this, &Charge::check);
    connect(&monitor, &alerts::Monitor::evaluating, this, &Charge::giveUpIfReplaced);
    timer->start(kCheckInterval);
    auto* mutesTimer = new QTimer(this);
    connect(mutesTimer, &QTimer::timeout, this, &Charge::followMutes);
    mutesTimer->start(std::chrono::seconds(2));
    check();
}

Charge::~Charge() {
    releaseAfterWrites();
}

WatchLock::Priority Charge::priority() const {
    if (m_monitor.clusterSession().handle() == nullptr)
        return WatchLock::Priority::None;
    if (!m_isWindow)
        return WatchLock::Priority::Normal;
    // A window whose vault is locked would hold back the posts that a command can send.
    const bool canPost = m_monitor.isLoaded() && !m_webhook.waitsForVault();
    return canPost ? WatchLock::Priority::High : WatchLock::Priority::Low;
}

void Charge::check() {
    ClusterSession& session = m_monitor.clusterSession();
    if (const auto history = session.history())
        m_history = history->database();
    giveUpIfReplaced();
    m_lease.setPriority(priority());
    const bool isHandingOver = m_lease.isHeld() && !m_monitor.isInCharge();
    const bool isInCharge = !isHandingOver && m_lease.renew();
    session.setWritesHistory(isInCharge);
    m_monitor.setInCharge(isInCharge);
    // The successor would repeat a post whose outcome has not been saved.
    if (!isInCharge && m_monitor.webhookSender().queuedCount() == 0)
        releaseAfterWrites();
}

/// What a process knows when it wakes is older than what its successor has saved, so it must save none of it.
void Charge::giveUpIfReplaced() {
    if (!m_monitor.isInCharge() || !m_lease.isLost())
        return;
    ClusterSession& session = m_monitor.clusterSession();
    if (const auto history = session.history())
        history->setReadOnly(session.key(), true);
    session.setWritesHistory(false);
    m_monitor.setInCharge(false);
}

/// Problems are muted in the process that is in charge, and the others learn of it from history.db.
void Charge::followMutes() {
    using Problems = QList<problems::Problem>;
    const ClusterSession& session = m_monitor.clusterSession();
    if (m_monitor.isInCharge() || !m_history || session.problems()->open().isEmpty())
        return;
    const auto read = [key = session.key()](store::Connection& connection) {
        return problems::readOpenProblems(connection, key);
    };
    task::then(m_history->run<Problems>(read), this, [this](const Result<Problems>& saved) {
        if (!saved || m_monitor.isInCharge())
            return;
        for (const problems::Problem& problem : *saved)
            takeSavedMute(*m_monitor.clusterSession().problems(), problem);
    });
}

void Charge::releaseAfterWrites() {
    const auto held = m_lease.release();
    for (const auto& database : {m_profile, m_history})
        if (held && database)
            database->run<void>([held](store::Connection&) { return Result<void>(); });
}

} // namespace models::workbench
