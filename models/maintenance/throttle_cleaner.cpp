#include "models/maintenance/throttle_cleaner.h"

#include "models/base/future_then.h"
#include "models/maintenance/throttle_notes.h"
#include "models/maintenance/throttles.h"
#include "models/session/cluster_session.h"

namespace models::maintenance {

namespace {

constexpr int kCleanerBusyMs = 1000;
constexpr int kCleanerIdleMs = 5000; ///< Commands in other processes add notes without telling the window.

/// Whether another move has begun, the cluster was locked, or it could not be reached.
bool isPassing(const Error& error) {
    using enum ErrorCode;
    return error.kafkaCode == 0 &&
           QList{ChangedMeanwhile, Refused, NotFound, NothingToDo, ReadOnly, Unreachable}.contains(error.code);
}

} // namespace

ThrottleCleaner::ThrottleCleaner(session::ClusterSession* session, changes::ChangeService* changes,
                                 std::shared_ptr<store::Database> database)
    : QObject(changes)
    , m_session(session)
    , m_changes(changes)
    , m_database(std::move(database)) {
    m_next.callOnTimeout(this, &ThrottleCleaner::check);
    connect(session, &session::ClusterSession::stateChanged, this, &ThrottleCleaner::retry);
    connect(session, &session::ClusterSession::readOnlyChanged, this, &ThrottleCleaner::retry);
    connect(changes, &changes::ChangeService::applied, this, &ThrottleCleaner::check);
    check();
}

void ThrottleCleaner::retry() {
    m_refused = false;
    updatePendingText();
    check();
}

void ThrottleCleaner::check() {
    m_next.start(kCleanerBusyMs);
    if (std::exchange(m_busy, true))
        return;
    task::then(readThrottleNotes(*m_database, m_session->key()), this, [this](const Result<ThrottleNotes>& notes) {
        m_busy = false;
        if (notes && notes->own != m_own) {
            m_own = notes->own;
            m_refused = false;
        }
        updatePendingText();
        if (m_changes->refusal())
            return m_next.stop();
        m_next.start(m_own.isEmpty() || m_refused || m_changes->locked() ? kCleanerIdleMs : kCleanerBusyMs);
        if (notes && !notes->held && !m_refused)
            remove();
    });
}

void ThrottleCleaner::remove() {
    const auto& brokers = m_session->brokers();
    if (!brokers || !m_session->topics() || m_session->topics()->moving > 0)
        return;
    // Only a broker that is up accepts a change of its settings.
    auto own = m_own;
    own.removeIf([&brokers](const ThrottleSetting& each) {
        const auto* broker = brokers->find(each.resource.name.toInt());
        return each.resource.kind == client::ResourceKind::Broker &&
               (broker == nullptr || broker->state != session::BrokerState::Up);
    });
    if (own.isEmpty())
        return;
    const auto finish = [this](const Result<changes::Applied>& outcome) {
        m_busy = false;
        if (outcome) {
            emit removed();
        } else if (!isPassing(outcome.error())) {
            m_refused = true;
            updatePendingText();
            emit failed(outcome.error());
        }
    };
    m_busy = true;
    // A locked cluster is planned for, too, to notice when somebody else has removed the throttle.
    m_changes->plan(ThrottleMoves{0, own}, this, [this, own, finish](const Result<operations::Plan>& plan) {
        if (plan && !m_changes->locked())
            return m_changes->apply(*plan, this, finish);
        m_busy = false;
        if (!plan && plan.error().code == ErrorCode::NothingToDo)
            forgetThrottleNotes(*m_database, m_session->key(), own);
    });
}

void ThrottleCleaner::updatePendingText() {
    QString text;
    if (!m_own.isEmpty()) {
        const auto& first = m_own.constFirst(); // Brokers come before topics.
        const QString name = m_session->name();
        const bool moving = m_session->topics() && m_session->topics()->moving > 0;
        text = first.resource.kind == client::ResourceKind::Broker
                   ? tr("Samsa's replication throttle of %1 is still set on %2.").arg(rateText(first.ours), name)
                   : tr("Samsa's replication throttle is still set on %1.").arg(name);
        text += u' ';
        text += m_refused              ? tr("The cluster refused to remove it.")
                : m_changes->refusal() ? tr("Samsa removes it once it is connected and the moves have ended.")
                : !m_changes->locked() ? tr("Samsa removes it after the moves end, but only while it is running.")
                : moving               ? tr("Unlock the cluster after the moves end, and Samsa removes it.")
                                       : tr("Unlock the cluster, and Samsa removes it.");
    }
    if (std::exchange(m_pendingText, text) != text)
        emit pendingChanged();
}

} // namespace models::maintenance
