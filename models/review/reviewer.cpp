#include "models/review/reviewer.h"

#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/review/review_cluster.h"
#include "models/session/cluster_session.h"

namespace models::review {

namespace {

/// The brokers that are down, or have replicas out of sync. They decide whether another one may be stopped.
QList<int> weakBrokersOf(const session::ClusterSession& session) {
    QList<int> ids;
    if (session.brokers())
        for (const auto& broker : session.brokers()->brokers)
            if (isFailing(broker.state) || broker.notInSync > 0)
                ids.append(broker.id);
    return ids;
}

} // namespace

Reviewer::Reviewer(session::ClusterSession* session, changes::ChangeService* changes,
                   std::shared_ptr<store::Database> database)
    : QObject(session)
    , m_session(session)
    , m_changes(changes)
    , m_database(std::move(database))
    , m_reader(reviewCluster) {
    connect(session, &session::ClusterSession::stateChanged, this, &Reviewer::followState);
    connect(changes, &changes::ChangeService::applied, this, &Reviewer::followChange);
    loadSummary();
    followState();
}

Reviewer* Reviewer::of(const session::ClusterSession* session) {
    return session->findChild<Reviewer*>({}, Qt::FindDirectChildrenOnly);
}

void Reviewer::loadSummary() {
    if (!m_database)
        return;
    task::run(
        this, [database = m_database] { return summaries(*database); },
        [this](const Result<QHash<QString, Summary>>& all) {
            if (m_summary || !all || !all->contains(m_session->key()))
                return;
            m_summary = all->value(m_session->key());
            emit changed();
        });
}

void Reviewer::followState() {
    m_isOutdated = true;
    if (m_session->state() != session::SessionState::Connected)
        m_read.drop();
    else if (!m_review)
        poll();
    emit changed();
}

void Reviewer::followChange(const operations::Plan& plan) {
    if (plan.change && plan.change->type().needs.onlySavedSettings()) {
        m_mayMissAcceptance = isRunning();
        reloadAcceptances();
    } else {
        m_isOutdated = true;
        emit outdated();
    }
}

void Reviewer::poll() {
    const bool hasChanged = m_seenChanges != m_session->changes() || m_seenWeakBrokers != weakBrokersOf(*m_session);
    if (m_read.isRequested() || m_isOutdated || hasChanged || m_expiry.hasExpired())
        start();
}

void Reviewer::refreshIfOld() {
    start();
}

void Reviewer::refresh() {
    m_read.request();
    start();
}

void Reviewer::setRead(Read read) {
    m_reader = std::move(read);
    m_read.drop();
    start();
}

void Reviewer::start() {
    if (!m_read.isDue() || !m_changes || m_session->state() != session::SessionState::Connected)
        return;
    m_isOutdated = false;
    m_seenChanges = m_session->changes();
    m_seenWeakBrokers = weakBrokersOf(*m_session);
    task::run(
        this, [read = m_reader, context = m_changes->queryContext()]() mutable { return read(context); },
        m_read.begin([this](const Result<Review>& result) { take(result); }), task::Lane::Blocking);
    emit changed();
}

void Reviewer::take(const Result<Review>& result) {
    // Reviews that nobody asked for keep a cluster busy for at most a fiftieth of the time.
    constexpr qint64 kPauseFactor = 50, kPauseMinMs = 5000, kPauseMaxMs = 600'000, kRetryMs = 30'000;
    m_read.pause(result ? std::clamp(m_read.elapsedMs() * kPauseFactor, kPauseMinMs, kPauseMaxMs) : kRetryMs);
    m_expiry.setRemainingTime(std::chrono::hours(1));
    m_error = result ? std::nullopt : std::optional(result.error());
    m_isOutdated = m_isOutdated || !result || result->hadOutage();
    if (result)
        show(*result);
    if (std::exchange(m_mayMissAcceptance, false))
        reloadAcceptances();
    if (m_read.isRequested())
        start();
    emit changed();
}

void Reviewer::show(const Review& review) {
    m_review = review;
    m_summary = summaryOf(review);
    emit reviewed();
}

void Reviewer::reloadAcceptances() {
    if (!m_database || !m_review)
        return;
    const auto finish = [this](const Result<Review>& reloaded) {
        if (!reloaded || reloaded->takenMs != m_review->takenMs)
            return;
        show(*reloaded);
        emit changed();
    };
    task::run(
        this,
        [database = m_database, key = m_session->key(), last = *m_review] {
            return withAcceptances(*database, key, last);
        },
        finish);
}

} // namespace models::review
