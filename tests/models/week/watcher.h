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
#include "models/watch/check_results.h"
#include "models/watch/watcher.h"
#include "tests/models/week/model_readers.h"
#include "tests/support/session_filler.h"

#include <QTest>

namespace tests::week {

using namespace models;
using session::ClockWatch;
using session::SessionFiller;

class Watcher {
public:
    Watcher(const ModelCluster& model, const QString& folder)
        : m_model(model)
        , m_history(series::History::open(folder + u"/history.db"_s).value())
        , m_session(configOf())
        , m_monitor(&m_session, store::Database::open(folder + u"/samsa.db"_s).value()) {
        new watch::Watcher(&m_session, {.alerts = &m_monitor,
                                        .clock = [&model] { return model.nowMs; },
                                        .checks = [] { return watch::CheckResults(); }});
        m_session.setHistory(m_history);
        m_view.recorder().awaitPast();
        m_view.setFreshness(qint64{60'000} * 1'000'000, qint64{60'000} * 1'000'000);
        SessionFiller::setState(m_session, session::SessionState::Connected);
    }

    /// Reads what earlier runs have left.
    [[nodiscard]] bool start() {
        poll();
        const bool isReady = QTest::qWaitFor(
            [this] {
                return SessionFiller::hasReadPast(m_session) && m_monitor.isLoaded() &&
                       !m_session.problems()->isReading();
            },
            60'000);
        m_view.recorder().resumeFrom(*m_session.timeline(), m_model.nowMs);
        return isReady;
    }

    /// What the cluster answers now. The request has taken `beforeMs` to get there.
    struct Answers {
        ClockWatch::Stamp asked;
        client::ClusterMetadata metadata;
        QList<client::OffsetResult> begins, ends;
        wire::CoordinatedGroups groups;
    };
    [[nodiscard]] Answers ask(qint64 beforeMs = 0) const {
        Answers answers;
        answers.asked = stampAt(m_model.nowMs - beforeMs);
        answers.metadata = {{{1, u"localhost"_s, 9092, {}}}, {}, u"week"_s, true, 1, {}};
        for (const auto& [name, topic] : m_model.topics.asKeyValueRange()) {
            answers.metadata.topics.append({name, name + QString::number(topic.generation), false, {}, {}});
            for (int p = 0; p < kPartitions; ++p) {
                answers.metadata.topics.last().partitions.append({p, 1, {1}, {1}});
                answers.begins.append({{name, p}, topic.begins.at(p), -1, {}});
                answers.ends.append({{name, p}, topic.ends.at(p), -1, {}});
            }
        }
        for (const auto& [id, group] : m_model.groups.asKeyValueRange())
            describe(id, group, answers.groups);
        return answers;
    }

    /// The answers arrive `afterMs` from now.
    void take(const Answers& answers, qint64 afterMs = 0) {
        const ClockWatch::Stamp now = stampAt(m_model.nowMs + afterMs);
        const qint64 nowNs = now.steadyMs * 1'000'000;
        if (const qint64 stepMs = m_clocks.takeStepMs(now); stepMs != 0)
            m_view.noteClockStep(stepMs);
        m_view.setMetadata(answers.metadata, now.wallMs);
        m_view.evidence().noteRequest(1, nullptr, now.steadyMs);
        m_view.evidence().noteQuorumNotVisible(u"it is a model"_s);
        m_view.evidence().update(now.wallMs, now.steadyMs);
        const auto moment = ClockWatch::momentOf(answers.asked, now);
        if (!moment)
            return;
        m_view.setOffsets(answers.begins, client::OffsetAt::Earliest, nowNs, *moment);
        m_view.setOffsets(answers.ends, client::OffsetAt::Latest, nowNs, *moment);
        m_view.setCoordinatedGroups(1, answers.groups, *moment);
        auto brokers = m_view.brokers(nowNs);
        auto topics = m_view.topics(nowNs);
        m_view.recorder().noteTopics(topics, now.wallMs);
        m_view.recorder().measure(brokers, topics, now.wallMs);
        auto groups = m_view.groups(now.wallMs, nowNs);
        SessionFiller::showRecorded(m_session, std::move(brokers), std::move(topics), std::move(groups),
                                    m_view.recorder().take(), now.wallMs);
    }
    void poll() { take(ask()); }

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

    [[nodiscard]] ClockWatch::Stamp stampAt(qint64 wallMs) const { return {wallMs, wallMs - kStartMs - m_sleptMs}; }

    const ModelCluster& m_model;
    std::shared_ptr<series::History> m_history;
    session::ClusterSession m_session;
    alerts::Monitor m_monitor;
    session::ClusterView m_view;
    ClockWatch m_clocks;
    qint64 m_sleptMs = 0;
};

} // namespace tests::week
