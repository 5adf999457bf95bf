#pragma once
// One run of Samsa on the model: the real view, recorder, session, judge, alerts and files. Only the poll thread's
// requests are played, in virtual time.

#include "models/activity/past_jobs.h"
#include "models/alerts/monitor.h"
#include "models/diagnosis/diagnoser.h"
#include "models/problems/problem_log.h"
#include "models/series/history.h"
#include "models/session/clock_watch.h"
#include "models/session/cluster_view.h"
#include "models/watch/watcher.h"
#include "tests/models/week/model_health.h"
#include "tests/models/week/model_readers.h"
#include "tests/support/session_filler.h"

#include <QTest>

namespace tests::week {

using namespace models;
using session::ClockWatch;
using session::SessionFiller;

/// QTest's limit on a test function ends a wait that never would.
inline void waitFor(const std::function<bool()>& isDone) {
    while (!isDone())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
}

class Watcher {
public:
    Watcher(const ModelCluster& model, const QString& folder, const QString& webhookUrl)
        : m_model(model)
        , m_history(series::History::open(folder + u"/history.db"_s).value())
        , m_session(configOf())
        , m_monitor(&m_session, store::Database::open(folder + u"/samsa.db"_s).value()) {
        new watch::Watcher(&m_session,
                           {.alerts = &m_monitor,
                            .local = [&model] { return localClusterOf(model); },
                            .clock = [&model] { return model.nowMs; },
                            .checks = [this] { return m_hasChecked ? checksOf(m_model) : watch::CheckResults(); }});
        m_monitor.webhookSender().setWebhook(alerts::Webhook{.url = webhookUrl});
        m_session.setHistory(m_history);
        m_view.recorder().awaitPast();
        m_view.setFreshness(qint64{60'000} * 1'000'000, qint64{60'000} * 1'000'000);
    }

    /// Reads what earlier runs have left. The history is read with the first answer of the cluster.
    void start() {
        poll();
        waitFor([this] { return m_monitor.isLoaded(); });
    }

    /// What the cluster answers now. The request has taken `beforeMs` to get there.
    struct Answers {
        ClockWatch::Stamp asked;
        Fault fault = Fault::None;
        client::ClusterMetadata metadata;
        QList<client::OffsetResult> begins, ends;
        wire::CoordinatedGroups groups;
    };
    [[nodiscard]] Answers ask(qint64 beforeMs = 0) const {
        Answers answers;
        answers.asked = stampAt(m_model.nowMs - beforeMs);
        answers.fault = m_model.fault;
        answers.metadata = metadataOf(m_model);
        for (const client::TopicState& state : std::as_const(answers.metadata.topics)) {
            const Topic& topic = *m_model.topics.constFind(state.name);
            for (const client::PartitionState& each : state.partitions) {
                if (each.leader < 0)
                    continue;
                answers.begins.append({{state.name, each.partition}, topic.begins.at(each.partition), -1, {}});
                answers.ends.append({{state.name, each.partition}, topic.ends.at(each.partition), -1, {}});
            }
        }
        for (const auto& [id, group] : m_model.groups.asKeyValueRange())
            describe(id, group, answers.groups);
        return answers;
    }

    /// The answers arrive `afterMs` from now.
    void take(const Answers& answers, qint64 afterMs = 0) {
        const ClockWatch::Stamp now = stampAt(m_model.nowMs + afterMs);
        if (const qint64 stepMs = m_clocks.takeStepMs(now); stepMs != 0)
            m_view.noteClockStep(stepMs);
        if (answers.fault == Fault::NetworkDown) {
            using enum session::SessionState;
            SessionFiller::setState(m_session, m_hasResumed ? Stale : Failed, {ErrorCode::TimedOut, {}, {}});
            watch::Watcher::of(&m_session)->judge();
        } else {
            takeHealth(answers, now);
            if (const auto moment = ClockWatch::momentOf(answers.asked, now))
                publish(answers, now, *moment);
        }
        waitFor([this] { return m_monitor.webhookSender().queuedCount() == 0; });
    }
    void poll() { take(ask()); }

    /// Reads the members that came and went between polls, as activity::GapFiller does for a group in trouble.
    void followMembers(const QString& id) {
        const timeline::GroupRecord* record = m_session.timeline()->groupOf(id);
        if (record == nullptr)
            return;
        wire::PresentGroup present;
        present.description.id = id;
        past::Budget budget = past::Budget::ofGroup();
        const qint64 fromMs = std::max(record->nowMs - 5 * kMinuteMs, m_session.timeline()->resumedMs);
        if (const auto past = reconstructorOf(m_model)->readMembers(present, fromMs, record->nowMs, budget);
            past && past->fromMs > 0)
            m_view.recorder().takePast(*past);
    }

    /// Fills the gaps since `fromMs` as the pages do. Returns the last part of each gap of each group.
    Result<QList<activity::GroupPast>> reconstruct(qint64 fromMs) {
        series::MetricsStore& store = *m_session.metrics();
        activity::PastJob job{.reconstructor = reconstructorOf(m_model, m_history),
                              .cluster = m_session.key(),
                              .period = past::Period::rounded(fromMs, m_model.nowMs),
                              .watchedSinceMs = m_session.timeline()->resumedMs,
                              .budget = past::Budget::ofGroup()};
        for (const auto& [key, series] : store.allSeries())
            job.recent.insert(key, series.pieces());
        for (const activity::Filling& each : TRY(activity::readTopicGaps(job, m_model.topics.keys())))
            store.fill(each.key, each.fromMs, each.toMs, each.series);
        QList<activity::GroupPast> pasts;
        const auto take = [&](const activity::GroupPast& part, bool isLast) {
            for (const auto& [key, series] : part.series.asKeyValueRange())
                store.fill(key, part.period.fromMs, part.period.toMs, series);
            m_view.recorder().takePast(part.record);
            if (isLast)
                pasts.append(part);
        };
        for (const QString& id : m_model.groups.keys())
            TRY(activity::readGroupGaps(job, {id, true, 6 * kHourMs, take}));
        return pasts;
    }

    /// The steady clock stands still while a computer sleeps.
    void hasSlept(qint64 ms) { m_sleptMs += ms; }

    /// The results of the background checks expire in a break, and come again after the next poll.
    void expireChecks() { m_hasChecked = false; }

    [[nodiscard]] watch::Attention attention() const { return watch::Watcher::of(&m_session)->attention(); }
    [[nodiscard]] session::ClusterSession& clusterSession() { return m_session; }
    [[nodiscard]] alerts::Monitor& monitor() { return m_monitor; }

private:
    static session::SessionConfig configOf() {
        session::SessionConfig config;
        config.key = config.name = u"week"_s;
        return config;
    }

    static void describe(const QString& id, const Group& group, wire::CoordinatedGroups& groups) {
        const QString state = group.hasMember ? u"Stable"_s : u"Empty"_s;
        QList<client::CommittedOffset> committed;
        for (int p = 0; p < kPartitions; ++p)
            committed.append({{group.topic, p}, group.commits.at(p), group.epoch, {}, {}});
        groups.listings.append({id, state, u"Classic"_s, false});
        groups.descriptions.append({id, state, {}, {}, {}, {}});
        if (group.hasMember)
            groups.descriptions.last().members = {memberOf(id, group, group.starts)};
        groups.committed.insert(id, committed);
    }

    void takeHealth(const Answers& answers, const ClockWatch::Stamp& now) {
        m_view.setMetadata(answers.metadata, now.wallMs);
        for (const client::Node& broker : answers.metadata.brokers)
            m_view.evidence().noteRequest(broker.id, nullptr, now.steadyMs);
        m_view.evidence().noteQuorum(1, quorumOf(answers.fault), now.steadyMs, now.steadyMs);
        m_view.evidence().update(now.wallMs, now.steadyMs);
        for (const QString& topic : m_view.topicsNeedingMinIsr(now.steadyMs, 1))
            m_view.setMinIsr(topic, 2, now.steadyMs);
    }

    void countBacklogs(qint64 nowMs) {
        QList<wire::BacklogPart> parts;
        for (const auto& [partition, from, to, bytesMax] : m_view.takeBacklogQueries({}, nowMs).value(1)) {
            const Topic& topic = *m_model.topics.constFind(partition.topic);
            parts.append({partition, from, to, to - from, topic.timestampMs(partition.partition, from)});
        }
        m_view.setBacklog(parts, nowMs);
    }

    void publish(const Answers& answers, const ClockWatch::Stamp& now, const timeline::Moment& moment) {
        const qint64 nowNs = now.steadyMs * 1'000'000;
        m_view.setOffsets(answers.begins, client::OffsetAt::Earliest, nowNs, moment);
        m_view.setOffsets(answers.ends, client::OffsetAt::Latest, nowNs, moment);
        for (const client::Node& broker : answers.metadata.brokers)
            m_view.setCoordinatedGroups(broker.id, broker.id == 1 ? answers.groups : wire::CoordinatedGroups(), moment);
        countBacklogs(now.wallMs);
        auto brokers = m_view.brokers(nowNs);
        auto topics = m_view.topics(nowNs);
        m_view.recorder().noteTopics(topics, now.wallMs);
        m_view.recorder().measure(brokers, topics, now.wallMs);
        auto groups = m_view.groups(now.wallMs, nowNs);
        SessionFiller::setState(m_session, session::SessionState::Connected);
        SessionFiller::showRecorded(m_session, std::move(brokers), std::move(topics), std::move(groups),
                                    m_view.recorder().take(), now.wallMs);
        if (!std::exchange(m_hasResumed, true)) {
            waitFor([this] {
                return SessionFiller::hasReadPast(m_session) && m_monitor.isLoaded() &&
                       !m_session.problems()->isReading();
            });
            m_view.recorder().resumeFrom(*m_session.timeline(), m_model.nowMs);
        }
        m_hasChecked = true;
    }

    [[nodiscard]] ClockWatch::Stamp stampAt(qint64 wallMs) const { return {wallMs, wallMs - kStartMs - m_sleptMs}; }

    const ModelCluster& m_model;
    std::shared_ptr<series::History> m_history;
    session::ClusterSession m_session;
    alerts::Monitor m_monitor;
    session::ClusterView m_view;
    ClockWatch m_clocks;
    qint64 m_sleptMs = 0;
    bool m_hasResumed = false;
    bool m_hasChecked = false;
};

} // namespace tests::week
