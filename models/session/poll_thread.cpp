#include "models/session/poll_thread.h"

#include "models/base/reason.h"
#include "models/base/task.h"
#include "models/session/cluster_health.h"
#include "models/session/event_diff.h"

#include <QDateTime>

namespace models::session {

using client::OffsetAt;

namespace {

using namespace std::chrono_literals;

constexpr int kTopicsPerDescribe = 500;
/// In a single look, answers that arrive within this time are followed up together.
constexpr auto kFollowUpDelay = 2ms;

} // namespace

qint64 PollThread::wallMs() {
    return QDateTime::currentMSecsSinceEpoch();
}

qint64 PollThread::monotonicNs() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(Clock::now().time_since_epoch()).count();
}

QList<PartError> PollThread::listed(const QMap<QString, Error>& errors) {
    QList<PartError> all;
    for (auto it = errors.cbegin(); it != errors.cend(); ++it)
        all.append({it.key(), it.value()});
    return all;
}

bool PollThread::includesDenial(const QMap<QString, Error>& errors) {
    return std::ranges::any_of(errors, [](const Error& error) { return error.code == ErrorCode::NotAuthorized; });
}

PollThread::PollThread(std::shared_ptr<client::ClusterHandle> handle, const client::ClientConfig& config,
                       Cadence cadence, Publish publish)
    : m_handle(std::move(handle))
    , m_cadence(cadence)
    , m_publish(std::move(publish))
    , m_client(wire::WireClient::supportsConfig(config) ? std::make_unique<wire::WireClient>(config) : nullptr)
    , m_controllerClient(m_client ? std::make_unique<wire::WireClient>(config) : nullptr)
    , m_backlogClient(m_client ? std::make_unique<wire::WireClient>(config) : nullptr)
    , m_servers(wire::bootstrapAddresses(config)) {
    if (!m_client)
        m_view.schedule().askAboutEverything();
}

void PollThread::prepareCommand(const QString& group) {
    m_view.schedule().askAboutEverything();
    m_view.countOnly(group);
}

void PollThread::prepareSingleLook(bool withGroups, const QString& only) {
    m_singleLook = true;
    prepareCommand(only);
    // The ends are read after the commits, or a busy group's commit could seem to lie beyond them. They wait for the
    // groups for one round at most.
    m_offsetsAt = Clock::time_point::max();
    if (!withGroups)
        m_groups.at = Clock::time_point::max();
}

void PollThread::followUpSingleLook() {
    if (!m_singleLook)
        return;
    if (m_groupsReceived || m_groupsBefore) {
        const bool endsUnread = m_begins.at == Clock::time_point{};
        if (endsUnread && m_groupsInFlight.isEmpty() && m_committedInFlight.isEmpty())
            m_offsetsAt = {};
        publishGroups();
        if (usesWireClient())
            pollBacklogs();
    }
    publish(clusterRound(false));
}

void PollThread::start() {
    task::startThread("session-poll", [self = shared_from_this()] { self->run(); });
}

void PollThread::stop() {
    const std::lock_guard lock(m_mutex);
    m_stopped = true;
    m_messages.clear();
    m_changed.notify_all();
}

void PollThread::post(std::function<void()> message) {
    const std::lock_guard lock(m_mutex);
    if (m_stopped)
        return;
    m_messages.push_back(std::move(message));
    m_changed.notify_all();
}

void PollThread::refresh() {
    post([this] {
        for (auto* due : {&m_metadata, &m_description, &m_groups, &m_sizes, &m_begins, &m_quorum})
            due->at = {};
        m_offsetsAt = m_healthAt = m_hiddenRecheckAt = {};
        m_view.schedule().refresh();
    });
}

void PollThread::lookAtTopic(const QString& topic) {
    post([this, topic] {
        if (m_view.schedule().lookAtTopic(topic, steadyMs()))
            m_offsetsAt = {};
    });
}

void PollThread::lookAtGroup(const QString& group) {
    post([this, group] {
        if (m_view.schedule().lookAtGroup(group, steadyMs()))
            m_offsetsAt = m_groups.at = {};
    });
}

void PollThread::noteClientEvent(const client::ClientEvent& event) {
    if (event.kind != client::ClientEvent::Kind::Error || m_client)
        return; // who asks knows the reason
    post([this, event] {
        // While one broker answers, another that cannot be reached is news for the broker list, not for the connection.
        const bool fatal = event.code == ErrorCode::AuthenticationFailed || event.code == ErrorCode::TlsFailed || event.text.contains(QLatin1String("brokers are down"))
            || event.text.contains(QLatin1String("brokers down"));
        if (m_state != SessionState::Connected && fatal) {
            const auto reason = m_handle->lastError();
            fail(reason.why.isEmpty() ? Error{event.code, {}, event.text, 0} : reason);
        }
    });
}

void PollThread::resumeFrom(std::shared_ptr<const timeline::Timeline> past) {
    post([this, past = std::move(past)] { m_view.recorder().resumeFrom(*past, wallMs()); });
    refresh(); // Whatever was read before has not been recorded.
}

void PollThread::takePast(std::shared_ptr<const timeline::GroupRecord> past) {
    post([this, past = std::move(past)] { m_view.recorder().takePast(*past); });
}

void PollThread::noteRetention(const QHash<QString, TopicRetention>& retention) {
    post([this, retention] {
        m_view.setRetention(retention);
        if (m_view.hasMetadata())
            publish(clusterRound(false));
    });
}

void PollThread::run() {
    std::unique_lock lock(m_mutex);
    while (!m_stopped) {
        if (m_messages.empty())
            m_changed.wait_until(lock, nextDue(), [this] { return m_stopped || !m_messages.empty(); });
        auto messages = std::exchange(m_messages, {});
        if (m_stopped)
            break;
        lock.unlock();
        if (const qint64 stepMs = m_clocks.takeStepMs(ClockWatch::now()); stepMs != 0)
            m_view.noteClockStep(stepMs);
        for (auto& message : messages)
            message();
        if (m_singleLook && !messages.empty())
            m_healthAt = std::min(m_healthAt, Clock::now() + kFollowUpDelay);
        messages.clear();
        pollDue(Clock::now());
        lock.lock();
    }
    lock.unlock();
    if (m_client) {
        m_client->cancel();
        m_controllerClient->cancel();
        m_backlogClient->cancel();
    }
}

int PollThread::stretched(int ms) const {
    // A round costs by the partition. Quick rounds slow down to one every two seconds first, then all stretch.
    const int partitions = m_view.partitionCount();
    return std::max({ms, std::min(2000, partitions * 4 / 3), ms * partitions / 2000});
}

int PollThread::offsetsMs() const {
    constexpr int kRoundWithRestsMaxMs = 10'000;
    const int roundMs = stretched(m_cadence.offsetsMs);
    if (m_view.schedule().restMs() == 0)
        return roundMs;
    return std::max(m_cadence.offsetsMs, std::min(roundMs, kRoundWithRestsMaxMs));
}

int PollThread::groupsMs() const {
    // Lag changes no faster than offsets are polled.
    constexpr int kRoundsPerRestMax = 12;
    return std::max(
        {m_cadence.groupsMs, stretched(0), static_cast<int>(m_view.schedule().restMs() / kRoundsPerRestMax)});
}

int PollThread::sizesMs() const {
    return std::max(stretched(m_cadence.logDirsMs), 5 * stretched(0));
}

PollThread::Clock::time_point PollThread::nextDue() const {
    auto next = Clock::now() + 5s;
    const auto consider = [&next](const Due& due) {
        if (!due.inFlight)
            next = std::min(next, due.at);
    };
    consider(m_metadata);
    if (m_metadata.inFlight)
        next = std::min(next, m_metadataNextAt);
    if (!m_view.hasMetadata())
        return next;
    // Only what pollDue() would ask then: what nobody asks stays due, and this thread would spin. (Begins go along with
    // offsets.)
    for (const auto* due : {&m_groups, &m_sizes})
        consider(*due);
    if (!usesWireClient()) {
        consider(m_description);
        consider(m_details);
    }
    next = std::min({next, m_offsetsAt, m_healthAt});
    if (m_samplePending)
        next = std::min(next, m_sampleDeadline);
    return next;
}

void PollThread::pollDue(Clock::time_point now) {
    if (m_metadata.ready(now))
        pollMetadata();
    else if (m_metadata.inFlight && now >= m_metadataNextAt)
        pollMetadataFromNext();
    if (!m_view.hasMetadata())
        return;
    if (m_samplePending && (m_offsetsInFlight.isEmpty() || now >= m_sampleDeadline))
        sample();
    if (m_description.ready(now) && !usesWireClient()) {
        m_description.inFlight = true;
        whenDone(m_handle->describeCluster(), [](PollThread* self, const Result<client::ClusterDescription>& answer) {
            self->m_description = {Clock::now() + (answer ? 30s : 5s), false};
            if (answer)
                self->m_view.setDescription(*answer);
        });
    }
    if (m_details.ready(now) && !usesWireClient())
        pollDetails();
    if (m_offsetsAt == Clock::time_point::max()) // See prepareSingleLook().
        m_offsetsAt = now + std::chrono::milliseconds(m_cadence.offsetsMs);
    if (now >= m_offsetsAt)
        pollOffsets(now);
    // A broker answers in order, and the request for sizes tells whether the login may describe the cluster. That must
    // be known before a list of groups is called complete.
    if (m_sizes.ready(now))
        pollSizes();
    if (m_groups.ready(now))
        pollGroups();
    if (now >= m_healthAt) {
        pollHealth(now);
        followUpSingleLook();
    }
}

void PollThread::fail(const Error& error) {
    if (error.code == ErrorCode::Cancelled)
        return;
    auto round = std::make_shared<ClusterSession::Round>();
    // One lost answer is not a lost cluster; silence is.
    const bool everConnected = m_lastAnswer != Clock::time_point{};
    if (everConnected && Clock::now() - m_lastAnswer < std::chrono::milliseconds(std::max(2500, 3 * m_cadence.metadataMs)))
        return;
    m_state = everConnected ? SessionState::Stale : SessionState::Failed;
    round->state = m_state;
    round->stateError = error;
    publish(std::move(round));
}

void PollThread::pollDetails() {
    const auto names = m_view.topicsToDescribe(kTopicsPerDescribe);
    if (names.isEmpty()) { // what stays due would make this thread spin
        m_details.at = Clock::now() + 1s;
        return;
    }
    m_details.inFlight = true;
    whenDone(m_handle->describeTopics(names), [](PollThread* self, const Result<QList<client::TopicState>>& answer) {
        // Where it is refused, names and flags of the metadata have to do.
        self->m_details = {Clock::now() + (answer ? 200ms : 60'000ms), false};
        if (answer)
            self->m_view.setTopicDetails(*answer);
        else
            self->m_topicErrors.insert(QStringLiteral("topic ids"), answer.error());
    });
}

void PollThread::pollOffsets(Clock::time_point now) {
    const auto interval = std::chrono::milliseconds(offsetsMs());
    // A steady beat: missed beats are skipped, not caught up.
    m_offsetsAt = m_offsetsAt + interval > now ? m_offsetsAt + interval : now + interval;
    m_view.setFreshness(std::chrono::nanoseconds(interval).count() * 5 / 2,
                        std::chrono::nanoseconds(std::chrono::milliseconds(sizesMs())).count() * 5 / 2);
    const bool begins = m_begins.ready(now);
    if (begins)
        m_begins.at = now + 5 * interval;
    const auto byLeader = m_view.takeOffsetQueries(begins, monotonicNs());
    for (auto it = byLeader.cbegin(); it != byLeader.cend(); ++it) {
        const int leader = it.key();
        if (m_offsetsInFlight.contains(leader))
            continue; // it has not answered the last one: its numbers are a gap
        m_offsetsInFlight.insert(leader);
        pollOffsetsFrom(leader, it->latest, it->earliest);
    }
    m_samplePending = true;
    m_sampleDeadline = now + interval * 7 / 10;
}

void PollThread::pollOffsetsFrom(int leader, const QList<client::OffsetQuery>& latest,
                                 const QList<client::OffsetQuery>& earliest) {
    const auto asked = ClockWatch::now();
    const auto takeBegins = [asked](PollThread* self, const Result<QList<client::OffsetResult>>& answer) {
        if (const auto moment = ClockWatch::momentOf(asked); answer && moment)
            self->m_view.setOffsets(*answer, OffsetAt::Earliest, monotonicNs(), *moment);
    };
    const auto takeEnds = [leader, asked](PollThread* self, const Result<QList<client::OffsetResult>>& answer) {
        self->takeOffsets(leader, asked, answer);
    };
    const auto asking = [](const QList<client::OffsetQuery>& queries) {
        return [queries](wire::WireClient& client, const wire::Address& address) {
            return client.listOffsets(address, queries, 3s);
        };
    };
    // A broker answers in order, so no lag is counted from a commit that lies before the first offset.
    if (!earliest.isEmpty())
        askBroker(leader, asking(earliest), takeBegins);
    if (askBroker(leader, asking(latest), takeEnds))
        return;
    if (usesWireClient()) { // a leader that the cluster no longer lists: it cannot be asked
        m_offsetsInFlight.remove(leader);
        return;
    }
    if (!earliest.isEmpty())
        whenDone(m_handle->listOffsets(earliest), takeBegins);
    whenDone(m_handle->listOffsets(latest), takeEnds);
}

void PollThread::takeOffsets(int leader, const ClockWatch::Stamp& asked,
                             const Result<QList<client::OffsetResult>>& answer) {
    m_offsetsInFlight.remove(leader);
    noteError(m_topicErrors, QStringLiteral("offsets of broker %1").arg(leader), answer);
    if (const auto moment = ClockWatch::momentOf(asked); answer && moment)
        m_view.setOffsets(*answer, OffsetAt::Latest, monotonicNs(), *moment);
    if (m_view.schedule().restMs() > 0 && m_view.schedule().areTopicsDue(steadyMs()))
        m_metadata.at = {};
    // librdkafka may report success without offsets when the leader is gone, so only an offset proves an answer.
    if (!m_client && answer && std::ranges::any_of(*answer, [](const auto& each) { return each.offset >= 0; }))
        noteRequest(leader, answer);
}

void PollThread::sample() {
    m_samplePending = false;
    publish(clusterRound(true));
}

std::shared_ptr<ClusterSession::Round> PollThread::clusterRound(bool withSamples) {
    const auto now = monotonicNs();
    auto round = std::make_shared<ClusterSession::Round>();
    m_view.setClusterDenied(includesDenial(m_brokerErrors));
    auto brokers = std::make_shared<BrokersSnapshot>(m_view.brokers(now));
    auto topics = std::make_shared<TopicsSnapshot>(m_view.topics(now));
    if (m_state != SessionState::Connected) {
        markStale(*brokers, unansweredSince(m_lastAnswerWallMs));
        markStale(*topics, brokers->certainty);
    }
    if (m_state == SessionState::Connected)
        round->events = eventsBetween(m_brokersBefore.get(), *brokers, m_topicsBefore.get(), *topics, wallMs());
    if (m_state == SessionState::Connected)
        m_view.recorder().noteTopics(*topics, wallMs());
    if (m_state == SessionState::Connected && withSamples)
        m_view.recorder().measure(*brokers, *topics, wallMs());
    round->answeredMs = m_lastAnswerWallMs;
    round->awaitsDetails = m_sizes.at == Clock::time_point{} || !m_sizesInFlight.isEmpty() || m_membersInFlight;
    m_brokersBefore = round->brokers = std::move(brokers);
    m_topicsBefore = round->topics = std::move(topics);
    round->brokerErrors = listed(m_brokerErrors);
    round->topicErrors = listed(m_topicErrors);
    return round;
}

void PollThread::pollSizes() {
    const auto brokers = m_brokers.keys();
    if (brokers.isEmpty()) {
        m_brokerErrors.insert(QStringLiteral("sizes"),
                              {ErrorCode::Unsupported, Attempt::tr("sizes on disk"),
                               Reason::tr("not available with this kind of login, which only librdkafka supports"), 0});
        m_sizes.at = Clock::now() + 60s;
        return;
    }
    // A rate takes two readings, so the second one does not wait for a stretched round.
    const bool isFirst = m_sizes.at == Clock::time_point{};
    m_sizes.at = Clock::now() + std::chrono::milliseconds(isFirst ? m_cadence.logDirsMs : sizesMs());
    for (const int broker : brokers) {
        if (m_sizesInFlight.contains(broker))
            continue;
        m_sizesInFlight.insert(broker);
        askBroker(
            broker, [](wire::WireClient& client, const wire::Address& address) { return client.logDirs(address, 5s); },
            [broker, asked = ClockWatch::now()](PollThread* self, const Result<wire::LogDirs>& answer) {
                self->m_sizesInFlight.remove(broker);
                noteError(self->m_brokerErrors, QStringLiteral("sizes on broker %1").arg(broker), answer);
                if (!answer || !ClockWatch::momentOf(asked))
                    return;
                self->m_view.setLogDirs(broker, *answer, monotonicNs());
                if (self->m_view.visibilityOf(client::ResourceKind::Topic).isPending())
                    self->m_healthAt = {};
            });
    }
}

void PollThread::publish(std::shared_ptr<ClusterSession::Round> round) {
    {
        const std::lock_guard lock(m_mutex);
        if (m_stopped)
            return;
    }
    if (round->groups) {
        QSet<QString> ids;
        for (const auto& group : round->groups->groups)
            ids.insert(group.id);
        m_view.visibilityOf(client::ResourceKind::Group).setListed(std::move(ids));
    }
    for (const auto kind : {client::ResourceKind::Topic, client::ResourceKind::Group})
        m_view.visibilityOf(kind).reportReturned(round->events, QDateTime::currentMSecsSinceEpoch());
    round->events = gathered(round->events);
    if (round->topics || round->groups)
        round->recording = m_view.recorder().take();
    m_publish(std::move(round));
}

} // namespace models::session
