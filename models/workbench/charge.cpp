#include "models/workbench/charge.h"

#include "models/alerts/saved_webhook.h"
#include "models/series/history.h"
#include "models/session/cluster_session.h"

namespace models::workbench {

using session::ClusterSession;

Charge::Charge(alerts::Monitor& monitor, const alerts::SavedWebhook& webhook, std::shared_ptr<store::Database> profile,
               bool isWindow)
    : QObject(&monitor.clusterSession())
    , m_monitor(monitor)
    , m_webhook(webhook)
    , m_isWindow(isWindow)
    , m_lock(monitor.clusterSession().key())
    , m_profile(std::move(profile)) {
    constexpr std::chrono::milliseconds kCheckInterval{500};
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &Charge::check);
    connect(&monitor.clusterSession(), &ClusterSession::stateChanged, this, &Charge::check);
    timer->start(kCheckInterval);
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
    m_lock.setPriority(priority());
    const bool isHandingOver = m_lock.isHeld() && !m_monitor.isInCharge();
    const bool isInCharge = !isHandingOver && !m_lock.isOutranked() && m_lock.take();
    session.setWritesHistory(isInCharge);
    m_monitor.setInCharge(isInCharge);
    // The successor would repeat a post whose outcome has not been saved.
    if (!isInCharge && m_monitor.webhookSender().queuedCount() == 0)
        releaseAfterWrites();
}

void Charge::releaseAfterWrites() {
    const auto held = m_lock.release();
    for (const auto& database : {m_profile, m_history})
        if (held && database)
            database->run<void>([held](store::Connection&) { return Result<void>(); });
}

} // namespace models::workbench
