#include "models/session/cluster_session.h"

#include "models/base/future_then.h"
#include "models/base/reason.h"
#include "models/client/route_settings.h"
#include "models/problems/problem_log.h"
#include "models/series/metrics_store.h"
#include "models/series/recorder.h"
#include "models/session/poll_thread.h"
#include "models/session/provider_settings.h"
#include "models/timeline/cluster_change.h"
#include "models/timeline/timeline_store.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QPointer>
#include <QTimer>
#include <utility>

namespace models::session {
namespace {

constexpr qint64 kConfigFreshMs = 2000;
constexpr qint64 kRetentionFreshMs = 60'000;
constexpr int kTopicsPerRequest = 200;
const QStringList& keepsNames() {
    static const QStringList names{QStringLiteral("cleanup.policy"), QStringLiteral("retention.ms"),
                                   QStringLiteral("retention.bytes"), QStringLiteral("remote.storage.enable")};
    return names;
}
constexpr int kEventsRestored = 500;
/// The series are saved more often. After a crash, only the detail of partitions is this old.
constexpr std::chrono::minutes kSaveTimelineEvery(10);
/// A timeline that another process has saved on giving up its charge is at most this old.
constexpr qint64 kHandOverMs = 30'000;

QString keyOf(const client::ConfigResource& resource) { return QString::number(static_cast<int>(resource.kind)) + u':' + resource.name; }

series::PastEvent pastOf(const Event& event, bool onChart) {
    return {event.wallMs, nameOf(event.kind), event.severity, event.broker, event.topic, event.group, event.title, event.detail, event.sincePreviousMs, onChart};
}

/// Events of a handle come from its own thread, the first of them before there is a poll thread to take them: a refused connect is told once.
class EventRelay {
public:
    void pass(const client::ClientEvent& event) {
        const std::lock_guard lock(m_mutex);
        if (const auto poll = m_poll.lock())
            poll->noteClientEvent(event);
        else if (m_early.size() < 100)
            m_early.append(event);
    }
    void open(const std::shared_ptr<PollThread>& poll) {
        const std::lock_guard lock(m_mutex);
        m_poll = poll;
        for (const auto& event : std::exchange(m_early, {}))
            poll->noteClientEvent(event);
    }

private:
    std::mutex m_mutex; ///< guards both
    std::weak_ptr<PollThread> m_poll;
    QList<client::ClientEvent> m_early;
};

} // namespace

ClusterSession::ClusterSession(SessionConfig config, QObject* parent)
    : QObject(parent)
    , m_config(std::move(config))
    , m_relock(new QTimer(this))
    , m_events(new EventLog(this))
    , m_metrics(new series::MetricsStore(this))
    , m_problems(new problems::ProblemLog(this))
    , m_timeline(std::make_shared<const timeline::Timeline>())
    , m_changes(std::make_shared<const QList<timeline::ClusterChange>>()) {
    m_relock->setSingleShot(true);
    connect(m_relock, &QTimer::timeout, this, [this] { setReadOnly(true); });
    connect(m_events, &EventLog::added, this, [this](const Event& event) {
        if (isOnCharts(event))
            m_metrics->addMark({event.wallMs, nameOf(event.kind), event.title, std::max(0, event.severity)});
        if (m_recorder != nullptr)
            m_recorder->note(pastOf(event, isOnCharts(event)));
    });
}

bool ClusterSession::isOnCharts(const Event& event) const {
    // A broker that was killed goes missing a moment later: one line on the charts is enough.
    if (event.kind == EventKind::BrokerDied || event.kind == EventKind::BrokerNotResponding)
        for (const auto& before : m_events->events())
            if (before.id < event.id && before.broker == event.broker && event.wallMs - before.wallMs < 30'000 &&
                (before.kind == EventKind::BrokerKilled || before.kind == EventKind::BrokerDied ||
                 before.kind == EventKind::BrokerPaused || before.kind == EventKind::BrokerNotResponding))
                return false;
    // Charts carry what a line may bend at; the rest is for the list.
    const auto area = areaOf(event.kind);
    return area == EventArea::Brokers || area == EventArea::Elections || area == EventArea::Quorum;
}

ClusterSession::~ClusterSession() {
    saveTimeline();
    if (m_poll)
        m_poll->stop();
    if (m_handle)
        m_handle->close();
}

void ClusterSession::setHistory(const std::shared_ptr<series::History>& history) {
    if (m_recorder != nullptr)
        return;
    if (history == nullptr) {
        if (std::exchange(m_config.awaitsHistory, false) && m_poll)
            m_poll->resumeFrom(m_timeline);
        return;
    }
    history->setReadOnly(m_config.key, !m_writesHistory);
    auto* saving = new QTimer(this);
    connect(saving, &QTimer::timeout, this, &ClusterSession::saveTimeline);
    saving->start(kSaveTimelineEvery);
    m_recorder = new series::Recorder(m_metrics, history, m_config.key);
    for (const auto& event : m_events->events()) // what happened before the history was open
        m_recorder->note(pastOf(event, isOnCharts(event)));
    connect(m_metrics, &series::MetricsStore::historyChanged, this, &ClusterSession::restoreEvents);
    claimHistory();
}

void ClusterSession::setWritesHistory(bool writes) {
    if (std::exchange(m_writesHistory, writes) == writes || m_recorder == nullptr)
        return;
    const auto history = m_recorder->history();
    if (!writes) {
        m_recorder->flush();
        saveTimeline();
        m_problems->save();
    }
    history->setReadOnly(m_config.key, !writes);
    if (!writes || !m_recorder->isClaimed())
        return;
    m_recorder->claimAgain();
    m_problems->clear(); // The saved records replace those that this process has made of the same problems.
    m_problems->attach(history, m_config.key);
    readTimeline();
}

std::shared_ptr<series::History> ClusterSession::history() const {
    return m_recorder != nullptr && m_recorder->isClaimed() ? m_recorder->history() : nullptr;
}

void ClusterSession::setChanges(const QList<timeline::ClusterChange>& changes) {
    if (changes != *m_changes)
        m_changes = std::make_shared<const QList<timeline::ClusterChange>>(changes);
}

void ClusterSession::claimHistory() {
    if (m_recorder == nullptr || !m_brokers || m_state != SessionState::Connected)
        return;
    const bool wasClaimed = m_recorder->isClaimed();
    const QString before = m_recorder->clusterId();
    m_recorder->claim(m_brokers->clusterId); // at first, and with some services for ever, it is not known
    const bool isAnother = !before.isEmpty() && before != m_recorder->clusterId();
    if (isAnother)
        m_problems->clear();
    if (isAnother || !wasClaimed || m_past == Past::Unread)
        m_problems->attach(m_recorder->history(), m_config.key);
    if (m_past == Past::Unread)
        readTimeline();
}

void ClusterSession::readTimeline() {
    m_past = Past::Reading;
    task::then(timeline::readTimeline(*m_recorder->history(), m_config.key), this,
               [this](const Result<timeline::Timeline>& saved) {
                   m_past = Past::Read;
                   // A process that was killed has left less than this one has seen beside it.
                   if (saved && !saved->topics.isEmpty() && saved->nowMs > m_timeline->nowMs - kHandOverMs)
                       m_timeline = std::make_shared<const timeline::Timeline>(*saved);
                   if (m_poll)
                       m_poll->resumeFrom(m_timeline);
               });
}

void ClusterSession::saveTimeline() {
    if (m_past == Past::Read && m_timeline->nowMs > 0)
        timeline::saveTimeline(*m_recorder->history(), m_config.key, m_timeline);
}

void ClusterSession::restoreEvents() {
    // Not before it is known whose they are.
    if (m_recorder->clusterId().isEmpty() || std::exchange(m_eventsRestored, true))
        return;
    const qint64 before = m_events->events().isEmpty() ? QDateTime::currentMSecsSinceEpoch() : m_events->events().first().wallMs;
    task::then(m_recorder->history()->readEvents(m_config.key, before, kEventsRestored), this,
               [this](const Result<QList<series::PastEvent>>& past) {
                   QList<Event> events;
                   for (const auto& e : past.value_or(QList<series::PastEvent>()))
                       events.append({0, e.timeMs, kindOf(e.kind), e.severity, e.broker, e.topic, e.group, e.title,
                                      e.detail, e.sinceMs});
                   if (!events.isEmpty())
                       m_events->restore(events);
               });
}

bool ClusterSession::isReadOnly() const {
    // A timer may come late, and does not run while the computer sleeps: what was allowed until then is asked of both clocks.
    return m_config.readOnly || (m_unlockedUntilMs > 0 && (m_unlockEnds.hasExpired() || QDateTime::currentMSecsSinceEpoch() >= m_unlockedUntilMs));
}

void ClusterSession::setReadOnly(bool readOnly) {
    const bool lapsed = std::exchange(m_unlockedUntilMs, 0) != 0;
    m_relock->stop();
    if (m_config.readOnly == readOnly && !lapsed)
        return;
    *m_readOnly = m_config.readOnly = readOnly;
    emit readOnlyChanged(readOnly);
}

void ClusterSession::unlockFor(std::chrono::milliseconds duration) {
    *m_readOnly = m_config.readOnly = false;
    m_unlockedUntilMs = QDateTime::currentMSecsSinceEpoch() + duration.count();
    m_unlockEnds = QDeadlineTimer(duration);
    m_relock->start(duration);
    emit readOnlyChanged(false);
}

void ClusterSession::setIdentity(const QString& name, bool production) {
    m_config.name = name;
    m_config.production = production;
}

void ClusterSession::refuse(const Error& reason) {
    if (m_handle)
        disconnectFromCluster();
    setState(SessionState::Failed, reason);
}

void ClusterSession::setClientConfig(const client::ClientConfig& config) {
    // The same names lead to other brokers by another way.
    const bool elsewhere =
        config.servers() != m_config.client.servers() ||
        config.properties.value(client::kRouteSetting) != m_config.client.properties.value(client::kRouteSetting);
    m_config.client = config;
    if (!elsewhere)
        return;
    // What was known is another cluster's.
    const auto forget = [](auto& snapshot) {
        const auto generation = snapshot.generation;
        snapshot = {};
        snapshot.generation = generation + 1;
    };
    forget(m_brokers);
    forget(m_topics);
    forget(m_groups);
    m_configs.clear();
    m_configsRequested.clear();
    m_lastAnswerMs = 0;
    m_metrics->clear();
    m_problems->clear();
    m_timeline = std::make_shared<const timeline::Timeline>();
    m_past = Past::Unread;
    setChanges({});
    m_events->clear();
    emit brokersChanged();
    emit topicsChanged();
    emit groupsChanged();
}

void ClusterSession::connectToCluster() {
    if (m_state != SessionState::Idle)
        disconnectFromCluster();
    const quint64 connection = ++m_connection;
    const QPointer<ClusterSession> self(this);
    auto door = std::make_shared<EventRelay>();
    const auto opened = [&]() -> Result<std::shared_ptr<client::ClusterHandle>> {
        if (!wire::WireClient::supportsConfig(m_config.client))
            return client::ClusterHandle::open(m_config.client,
                                               [door](const client::ClientEvent& event) { door->pass(event); });
        TRY(m_config.client.check()); // producers will need these settings
        return client::ClusterHandle::onDemand(m_config.client);
    }();
    if (!opened) {
        setState(SessionState::Failed, opened.error());
        return;
    }
    m_handle = *opened;
    m_handle->setTimeout(std::chrono::milliseconds(5000));
    // The application object outlives every session, so it receives; whether this session still wants the round is asked there.
    m_poll = std::make_shared<PollThread>(m_handle, m_config.client, m_config.cadence, [self, connection](std::shared_ptr<Round> round) {
        QMetaObject::invokeMethod(
            QCoreApplication::instance(),
            [self, connection, round = std::move(round)]() mutable {
                if (self && self->m_connection == connection)
                    self->take(std::move(round));
            },
            Qt::QueuedConnection);
    });
    setState(SessionState::Connecting);
    if (m_past != Past::Read && (m_config.awaitsHistory || m_recorder != nullptr))
        m_poll->awaitPast();
    else
        m_poll->resumeFrom(m_timeline);
    m_poll->start();
    door->open(m_poll);
}

void ClusterSession::disconnectFromCluster() {
    ++m_connection;
    m_retentionRequestedMs.clear();
    if (m_poll)
        m_poll->stop();
    m_poll.reset();
    if (m_handle)
        m_handle->close();
    m_handle.reset();
    setState(SessionState::Idle);
}

bool ClusterSession::hasLimitedAccess() const {
    return m_brokers && m_brokers->visibility.isLimited();
}

void ClusterSession::refresh() {
    if (m_poll)
        m_poll->refresh();
}

void ClusterSession::lookAtTopic(const QString& topic) {
    if (m_poll)
        m_poll->lookAtTopic(topic);
}

void ClusterSession::lookAtGroup(const QString& group) {
    if (m_poll)
        m_poll->lookAtGroup(group);
}

void ClusterSession::takePast(std::shared_ptr<const timeline::GroupRecord> past) {
    if (m_poll)
        m_poll->takePast(std::move(past));
}

void ClusterSession::setState(SessionState state, const Error& error) {
    if (m_state == state && m_stateError == error)
        return;
    const auto before = m_state;
    m_state = state;
    m_stateError = error;
    if (before != state) {
        Event event;
        event.wallMs = QDateTime::currentMSecsSinceEpoch();
        if (state == SessionState::Stale) {
            event.kind = EventKind::ConnectionLost;
            event.severity = 2;
            event.title = tr("no response");
            event.detail = error.why;
            m_events->add(event);
        } else if (state == SessionState::Connected && before == SessionState::Stale) {
            event.kind = EventKind::ConnectionBack;
            event.title = tr("the cluster responds again"); // One answer does not mean that it is healthy.
            m_events->add(event);
        }
    }
    const bool lostConnection = before == SessionState::Connected && state != before;
    if (lostConnection)
        markSnapshotsStale();
    emit stateChanged(state);
    if (lostConnection) {
        emit brokersChanged();
        emit topicsChanged();
    }
}

void ClusterSession::markSnapshotsStale() {
    const auto mark = [stale = unansweredSince(m_lastAnswerMs)]<class T>(Snapshot<T>& snapshot) {
        if (!snapshot)
            return;
        auto copy = std::make_shared<T>(*snapshot);
        markStale(*copy, stale);
        snapshot.data = std::move(copy);
        ++snapshot.generation;
    };
    mark(m_brokers);
    mark(m_topics);
    mark(m_groups);
}

void ClusterSession::take(std::shared_ptr<Round> round) {
    const auto update = [](auto& snapshot, auto& data, QList<PartError>& errors, qint64 takenMs) {
        snapshot.data = std::move(data);
        snapshot.errors = std::move(errors);
        snapshot.takenMs = takenMs;
        ++snapshot.generation;
    };
    const auto now = QDateTime::currentMSecsSinceEpoch();
    if (round->answeredMs > 0)
        m_lastAnswerMs = round->answeredMs;
    const bool stale = round->state.value_or(m_state) == SessionState::Stale;
    const bool brokers = round->brokers != nullptr;
    const bool topics = round->topics != nullptr;
    const bool groups = round->groups != nullptr;
    if (brokers)
        update(m_brokers, round->brokers, round->brokerErrors, stale ? m_brokers.takenMs : now);
    if (topics)
        update(m_topics, round->topics, round->topicErrors, stale ? m_topics.takenMs : now);
    if (groups)
        update(m_groups, round->groups, round->groupErrors, round->groupErrors.isEmpty() ? now : m_groups.takenMs);
    if (round->recording)
        takeRecording(*round->recording);
    if (groups)
        emit observed(now);
    if (round->state)
        setState(*round->state, round->stateError);
    if (brokers)
        claimHistory();
    for (const auto& event : round->events)
        m_events->add(event);
    if (!groups && (topics || round->state))
        emit observed(now);
    if (brokers)
        emit brokersChanged();
    if (topics)
        emit topicsChanged();
    if (groups)
        emit groupsChanged();
}

void ClusterSession::takeRecording(const Recording& recording) {
    if (recording.timeline->nowMs > 0) // It is empty while the past is being read.
        m_timeline = recording.timeline;
    if (recording.clockWentBackMs > 0) {
        m_metrics->rewind(recording.rewoundToMs);
        m_problems->shift(-recording.clockWentBackMs, recording.rewoundToMs);
    }
    if (!recording.measurements.isEmpty())
        m_metrics->add(recording.measurements);
}

Snapshot<ConfigSnapshot> ClusterSession::configs(const client::ConfigResource& resource) {
    const auto it = m_configs.constFind(keyOf(resource));
    const bool fresh = it != m_configs.cend() && QDateTime::currentMSecsSinceEpoch() - it->takenMs < kConfigFreshMs;
    const auto known = it == m_configs.cend() ? Snapshot<ConfigSnapshot>{} : *it;
    if (!fresh)
        refreshConfigs(resource);
    return known;
}

void ClusterSession::refreshConfigs(const client::ConfigResource& resource) {
    if (!m_poll)
        return;
    const QString key = keyOf(resource);
    auto& asked = m_configsRequested[key];
    if (asked == m_connection)
        return; // under way
    asked = m_connection;
    const auto brokers = m_brokers ? *m_brokers : BrokersSnapshot{};
    withSettings(this, resource.kind, {resource.name}, m_poll->configs(resource.kind, {resource.name}, {}, brokers),
                 [this, resource, key, connection = m_connection](const Result<wire::ConfigsByName>& all) {
                     if (connection != m_connection)
                         return;
                     using Entries = Result<QList<client::ConfigEntry>>;
                     const Entries leftOut =
                         fail(ErrorCode::Corrupt, resource.name, Reason::tr("missing from the broker's response"));
                     const Entries answer =
                         all ? all->value(resource.name, leftOut) : Entries(std::unexpected(all.error()));
                     m_configsRequested.remove(key);
                     auto& snapshot = m_configs[key];
                     ++snapshot.generation;
                     snapshot.takenMs = QDateTime::currentMSecsSinceEpoch();
                     snapshot.errors.clear();
                     if (answer)
                         snapshot.data = std::make_shared<const ConfigSnapshot>(ConfigSnapshot{resource, *answer});
                     if (answer && resource.kind == client::ResourceKind::Topic)
                         noteRetention({{resource.name, *answer}});
                     if (!answer)
                         snapshot.errors.append({QStringLiteral("configuration"), answer.error()});
                     emit configChanged(resource);
                 });
}

void ClusterSession::wantRetention(const QStringList& topics) {
    if (!m_poll || m_retentionInFlight == m_connection)
        return;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    QStringList asked;
    for (const auto& topic : topics) {
        if (asked.size() >= kTopicsPerRequest)
            break; // the next call asks for the rest
        const auto before = m_retentionRequestedMs.constFind(topic);
        if (before == m_retentionRequestedMs.cend() || now - *before >= kRetentionFreshMs)
            asked.append(topic);
    }
    if (asked.isEmpty())
        return;
    m_retentionInFlight = m_connection;
    withSettings(
        this, client::ResourceKind::Topic, asked,
        m_poll->configs(client::ResourceKind::Topic, asked, keepsNames(), m_brokers ? *m_brokers : BrokersSnapshot{}),
        [this, asked, connection = m_connection](const Result<wire::ConfigsByName>& answer) {
            if (connection != m_connection)
                return;
            m_retentionInFlight = 0;
            if (m_retentionRequestedMs.size() > 2 * kTopicsPerRequest &&
                m_topics) // topics that are gone are forgotten here, too
                m_retentionRequestedMs.removeIf([this](const auto& it) { return m_topics->find(it.key()) == nullptr; });
            const qint64 answered = QDateTime::currentMSecsSinceEpoch();
            for (const auto& topic : asked)
                m_retentionRequestedMs.insert(topic, answered); // also where it failed: not again and again
            QHash<QString, QList<client::ConfigEntry>>
                known; // a topic that may not be asked, or is gone, is not among them
            const auto all = answer.value_or(wire::ConfigsByName());
            for (auto it = all.cbegin(); it != all.cend(); ++it)
                if (it.value())
                    known.insert(it.key(), *it.value());
            noteRetention(known);
        });
}

void ClusterSession::noteRetention(const QHash<QString, QList<client::ConfigEntry>>& entries) {
    QHash<QString, TopicRetention> all;
    for (auto it = entries.cbegin(); it != entries.cend(); ++it) {
        TopicRetention retention;
        for (const auto& entry : it.value()) {
            const auto take = [&entry](const QString& name, QString& to) {
                if (entry.name == name && entry.value)
                    to = *entry.value;
            };
            take(keepsNames()[0], retention.cleanupPolicy);
            take(keepsNames()[1], retention.retentionMs);
            take(keepsNames()[2], retention.retentionBytes);
            if (entry.name == keepsNames()[3])
                retention.tiered = entry.value == u"true";
        }
        if (!retention.cleanupPolicy.isEmpty())
            all.insert(it.key(), retention);
    }
    if (m_poll && !all.isEmpty())
        m_poll->noteRetention(all);
}

} // namespace models::session
