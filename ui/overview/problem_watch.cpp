#include "ui/overview/problem_watch.h"

#include "models/alerts/monitor.h"
#include "models/base/task.h"
#include "models/changes/poller.h"
#include "models/deadletters/waiting_counts.h"
#include "models/diagnosis/diagnoser.h"
#include "models/masking/cluster_masks.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

#include <QDateTime>

namespace ui::overview {

using models::session::SessionState;

namespace {

constexpr int kCheckEveryMs = 5000;
constexpr int kFirstChecksEveryMs = 1000;
/// Each check looks at the name of every topic, so a cluster with more topics than this is checked less often.
constexpr qsizetype kManyTopics = 200;
constexpr int kCheckManyEveryMs = 20'000;
constexpr qint64 kCheckFreshMs = 60'000;

bool hasUnknownCount(const QList<models::deadletters::WaitingLetters>& letters) {
    return std::ranges::any_of(letters, [](const auto& each) { return each.count.value < 0; });
}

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
    connect(session->problems(), &models::problems::ProblemLog::changed, this, &ProblemWatch::changed);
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
bool ProblemWatch::Check<T>::isFresh(qint64 nowMs) const {
    return std::abs(nowMs - takenMs) < kCheckFreshMs;
}

template <class T>
void ProblemWatch::finish(Check<T>& check, const T& result) {
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const bool wasFresh = check.isFresh(now);
    check = {result, now, false};
    record(result, wasFresh, now);
    emit changed();
}

void ProblemWatch::record(const models::connect::ConnectorList& list, bool wasWatching, qint64 nowMs) {
    constexpr auto kKind = Record::Kind::ConnectorFailed;
    auto* log = m_session->problems();
    QList<Record> failed;
    for (const auto& connector : list.connectors)
        if (hasFailed(connector))
            failed.append({.kind = kKind,
                           .subject = connector.name,
                           .isSevere = connector.state == models::connect::State::Failed,
                           .beganEarlier = !wasWatching});
    if (std::ranges::none_of(list.clusters, [](const auto& each) { return bool(each.error); }))
        return log->reportAll(kKind, failed, nowMs);
    // Nothing is known about the connectors of a Connect cluster that does not answer.
    for (const Record& record : std::as_const(failed))
        log->report(record, nowMs);
    for (const auto& connector : list.connectors)
        if (connector.staleSinceMs == 0 && std::ranges::count(failed, connector.name, &Record::subject) == 0)
            log->reportFine(kKind, connector.name, nowMs);
}

void ProblemWatch::record(const QList<models::deadletters::WaitingLetters>& letters, bool wasWatching, qint64 nowMs) {
    constexpr auto kKind = Record::Kind::DeadLetters;
    auto* log = m_session->problems();
    QHash<QString, models::Figure> counts;
    for (const auto& each : letters) {
        counts.insert(each.topic, each.count);
        if (each.count.value > 0)
            log->report({.kind = kKind,
                         .subject = each.topic,
                         .startMs = each.sinceMs,
                         .beganEarlier = each.sinceMs == 0 && !wasWatching,
                         .amount = static_cast<double>(each.count.value)},
                        nowMs);
    }
    // A topic without a count is empty or gone, and a negative count is unknown.
    for (const Record& record : log->open())
        if (record.kind == kKind && counts.value(record.subject, {0, {}}).value == 0)
            log->reportFine(kKind, record.subject, nowMs);
    models::deadletters::WaitingCounts::publish(m_session, counts);
}

void ProblemWatch::record(const QList<models::store::BackupNote>& notes, bool wasWatching, qint64 nowMs) {
    QList<Record> failed;
    for (const auto& note : notes)
        if (hasFailed(note))
            failed.append({.kind = Record::Kind::Backup, .subject = note.place, .beganEarlier = !wasWatching});
    m_session->problems()->reportAll(Record::Kind::Backup, failed, nowMs);
}

int ProblemWatch::checkEveryMs() const {
    const auto& topics = *m_session->topics();
    if (topics.topics.size() > kManyTopics && m_letters.takenMs != 0 && !hasUnknownCount(m_letters.result))
        return kCheckManyEveryMs;
    // The first offsets arrive a moment after the topics, and dead letters cannot be counted without them.
    return topics.pending ? kFirstChecksEveryMs : kCheckEveryMs;
}

bool ProblemWatch::hasConnect() const {
    return !models::connect::connectClustersOf(m_session->config().client).isEmpty();
}

void ProblemWatch::poll() {
    const auto state = m_session->state();
    if (!m_due.hasExpired() || !m_session->topics() ||
        (state != SessionState::Connected && state != SessionState::Stale))
        return;
    m_due.setRemainingTime(checkEveryMs());
    if (hasConnect())
        m_connectPoller->poll();
    else
        record(models::connect::ConnectorList(), true, QDateTime::currentMSecsSinceEpoch());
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
    const models::deadletters::LetterCountSource source{m_session->config().client, m_session->brokers()->clusterId,
                                                        m_session->topics().data, m_sources.database, m_letterMasks};
    models::task::run(
        this, [source, before = m_letters.result] { return models::deadletters::countWaitingLetters(source, before); },
        [this](const QList<models::deadletters::WaitingLetters>& letters) {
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
        return check.isFresh(now) ? std::optional(check.result) : std::nullopt;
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
        .records = m_session->problems()->open(),
        .nowMs = now,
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
