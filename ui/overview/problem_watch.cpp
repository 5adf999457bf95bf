#include "ui/overview/problem_watch.h"

#include "models/alerts/monitor.h"
#include "models/base/task.h"
#include "models/changes/poller.h"
#include "models/diagnosis/diagnoser.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"

#include <QDateTime>

namespace ui::overview {

using models::session::SessionState;

namespace {

constexpr int kCheckEveryMs = 5000;
constexpr qint64 kCheckFreshMs = 60'000;

} // namespace

ProblemWatch::ProblemWatch(models::session::ClusterSession* session, models::changes::ChangeService* changes,
                           Sources sources)
    : QObject(session)
    , m_session(session)
    , m_sources(std::move(sources))
    , m_connectPoller(new models::changes::Poller(changes, models::connect::listQuery(), {}, this,
                                                  models::connect::kNeedsConnect)) {
    using models::changes::Poller;
    using models::connect::ConnectorList;
    connect(m_connectPoller, &Poller::answered, this, [this](const models::operations::Answer& answer) {
        finish(m_connectors, std::any_cast<const ConnectorList&>(answer.detail));
    });
    connect(m_connectPoller, &Poller::finished, this, [this] {
        if (m_connectPoller->error())
            finish(m_connectors, ConnectorList{{}, {{{}, m_connectPoller->error()}}, {}});
    });
    const auto checkSoon = [this] { m_due = {}; };
    connect(changes, &models::changes::ChangeService::applied, this, checkSoon);
    connect(session, &models::session::ClusterSession::stateChanged, this, checkSoon);
    if (m_sources.masks != nullptr)
        connect(m_sources.masks, &models::masking::ClusterMasks::changed, this, [this] {
            if (m_sources.masks->current() != m_letterMasks)
                m_letters = {.isRunning = m_letters.isRunning};
            m_due = {};
        });
}

template <class T>
void ProblemWatch::finish(Check<T>& check, const T& result) {
    check = {result, QDateTime::currentMSecsSinceEpoch(), false};
    emit checked();
}

bool ProblemWatch::hasConnect() const {
    return !models::connect::connectClustersOf(m_session->config().client).isEmpty();
}

void ProblemWatch::poll() {
    const auto state = m_session->state();
    if (!m_due.hasExpired() || !m_session->topics() ||
        (state != SessionState::Connected && state != SessionState::Stale))
        return;
    // The first offsets arrive a moment after the topics, and dead letters cannot be counted without them.
    m_due.setRemainingTime(m_session->topics()->pending ? kCheckEveryMs / 5 : kCheckEveryMs);
    if (hasConnect())
        m_connectPoller->poll();
    if (!std::exchange(m_backups.isRunning, true))
        models::task::run(
            this, [key = m_session->key()] { return models::store::readBackupNotes(key); },
            [this](const QList<models::store::BackupNote>& notes) { finish(m_backups, notes); });
    if (state == SessionState::Connected)
        pollLetters();
}

void ProblemWatch::pollLetters() {
    if (m_letters.isRunning || !m_session->brokers() || (m_sources.masks != nullptr && !m_sources.masks->isLoaded()))
        return;
    m_letters.isRunning = true;
    if (m_sources.masks != nullptr)
        m_letterMasks = m_sources.masks->current();
    const models::replay::LetterCountSource source{m_session->config().client, m_session->brokers()->clusterId,
                                                   m_session->topics().data, m_sources.database, m_letterMasks};
    models::task::run(
        this, [source, before = m_letters.result] { return models::replay::countWaitingLetters(source, before); },
        [this](const QList<models::replay::WaitingLetters>& letters) {
            m_letters.isRunning = false;
            // A new rule may mask the names that were read.
            if (m_sources.masks == nullptr || m_sources.masks->current() == m_letterMasks)
                finish(m_letters, letters);
        },
        models::task::Lane::Blocking);
}

Attention ProblemWatch::attention() const {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto fresh = [now](const auto& check) {
        return std::abs(now - check.takenMs) < kCheckFreshMs ? std::optional(check.result) : std::nullopt;
    };
    const auto state = m_session->state();
    Evidence evidence{
        .cluster = m_session->key(),
        .silentSinceMs = state == SessionState::Stale || state == SessionState::Failed ? m_session->lastAnswerMs() : 0,
        .brokers = m_session->brokers().data.get(),
        .topics = m_session->topics().data.get(),
        .groups = m_session->groups().data.get(),
        .local = m_sources.local != nullptr ? m_sources.local->cluster(m_sources.localName) : std::nullopt,
        .connectors = hasConnect() ? fresh(m_connectors) : models::connect::ConnectorList(),
        .letters = fresh(m_letters),
        .backups = fresh(m_backups),
        .diagnosisOf = [diagnoser = models::diagnosis::Diagnoser::of(m_session)](const QString& group) {
            return diagnoser->summary(group);
        }};
    if (evidence.local && !evidence.local->up) // Somebody has stopped it on purpose.
        evidence = {.cluster = evidence.cluster};
    if (m_sources.alerts == nullptr)
        evidence.alerts.emplace();
    else if (m_sources.alerts->isLoaded())
        evidence.alerts = m_sources.alerts->rules();
    return assess(evidence);
}

} // namespace ui::overview
