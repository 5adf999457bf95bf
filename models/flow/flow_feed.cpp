#include "models/flow/flow_feed.h"

#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/deadletters/waiting_counts.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"

#include <QDateTime>

namespace models::flow {

namespace {

/// The feed keeps its answers for this long without a page, so that a look at another page does not empty the map.
constexpr int kLingerMs = 10'000;
constexpr qsizetype kTopicRateSamples = 10;
constexpr qint64 kLongestIntervalMs = 60'000;
constexpr qint64 kLongestWritesIntervalMs = 10'000; ///< The brokers stop counting unless they are asked in time.

} // namespace

FlowFeed* FlowFeed::of(session::ClusterSession* session, changes::ChangeService* changes) {
    auto* feed = session->findChild<FlowFeed*>(QString(), Qt::FindDirectChildrenOnly);
    return feed != nullptr ? feed : new FlowFeed(session, changes);
}

FlowFeed::FlowFeed(session::ClusterSession* session, changes::ChangeService* changes)
    : QObject(session)
    , m_session(session)
    , m_changes(changes) {
    m_tick.setInterval(1000);
    connect(&m_tick, &QTimer::timeout, this, [this] {
        sampleTopicRates();
        poll();
        emit changed();
    });
    m_linger.setSingleShot(true);
    m_linger.setInterval(kLingerMs);
    connect(&m_linger, &QTimer::timeout, this, &FlowFeed::stop);
}

void FlowFeed::setWatching(const QObject* page, bool watching) {
    const bool wasWatched = !m_pages.isEmpty();
    if (watching)
        m_pages.insert(page);
    else
        m_pages.remove(page);
    if (wasWatched == !m_pages.isEmpty())
        return;
    if (watching) {
        m_linger.stop();
        m_tick.start();
        poll();
    } else {
        m_tick.stop();
        m_linger.start();
    }
}

void FlowFeed::refresh() {
    for (auto& [source, read] : m_reads)
        read.request();
    poll();
}

Inputs FlowFeed::inputs() const {
    Inputs inputs = m_inputs;
    inputs.topics = m_session->topics().data;
    inputs.groups = m_session->groups().data;
    inputs.waitingLetters = deadletters::WaitingCounts::of(m_session);
    inputs.timeline = m_session->timeline();
    inputs.problems = m_session->problems()->open();
    inputs.clusterId = m_session->brokers() ? m_session->brokers()->clusterId : QString();
    inputs.isQuorumLost = m_session->brokers() && m_session->brokers()->quorum.state == session::QuorumState::Lost;
    inputs.nowMs = QDateTime::currentMSecsSinceEpoch();
    return inputs;
}

void FlowFeed::sampleTopicRates() {
    auto& samples = m_inputs.recentTopicRates;
    if (!m_session->topics() || m_session->state() != session::SessionState::Connected)
        return samples.clear();
    if (samples.size() == kTopicRateSamples)
        samples.removeFirst();
    auto& rates = samples.emplace_back();
    for (const auto& topic : m_session->topics()->topics)
        if (topic.messagesPerSecond != 0)
            rates.insert(topic.name, topic.messagesPerSecond);
}

void FlowFeed::poll() {
    if (m_pages.isEmpty() || !m_changes || !m_session->topics())
        return;
    if (const auto sources = sourcesOf(m_changes->target().info()); sources != m_sources) {
        forget(); // The connection may have been edited.
        m_sources = sources;
    }
    for (const Source source : std::as_const(m_sources)) {
        const auto prerequisite = prerequisiteOf(source);
        const bool isReady = (!prerequisite || m_inputs.states.value(*prerequisite).answeredMs > 0) &&
                             (!needsKafka(source) || m_changes->target().connected());
        if (isReady && m_reads[source].isDue())
            start(source);
    }
}

void FlowFeed::start(Source source) {
    RepeatedRead& read = m_reads[source];
    if (!m_inputs.states.contains(source))
        m_inputs.states.insert(source, {});
    task::run(
        this,
        [source, before = inputs(), context = m_changes->queryContext()]() mutable {
            return readSource(source, before, context);
        },
        read.begin([this, source, &read](const Result<Update>& answer) {
            const auto connectorsBefore = m_inputs.connectors.connectors.size();
            record(m_inputs, source, answer, QDateTime::currentMSecsSinceEpoch());
            if (m_inputs.connectors.connectors.size() > connectorsBefore)
                m_reads[Source::ConnectTopics].request();
            // A source that is slow to answer is asked less often.
            const qint64 longestMs = source == Source::Writes ? kLongestWritesIntervalMs : kLongestIntervalMs;
            const qint64 backoffMs = answer ? std::min(read.elapsedMs() * 5, longestMs) : 0;
            read.pause(std::max<qint64>(intervalOf(source).count(), backoffMs));
            poll();
            emit changed();
        }),
        task::Lane::Blocking);
}

void FlowFeed::stop() {
    if (m_changes && m_inputs.writes.sinceMs > 0)
        task::start([context = m_changes->queryContext()] { stopCountingWrites(context); }, task::Lane::Blocking);
    forget();
}

void FlowFeed::forget() {
    m_reads.clear();
    m_inputs = {};
}

} // namespace models::flow
