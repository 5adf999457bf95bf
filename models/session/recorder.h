#pragma once
// The only writer of a cluster's timeline. It also derives the series that charts show from it, so that both tell the
// same story. It has no clock and sends nothing.

#include "models/session/commit_step.h"
#include "models/session/snapshots.h"
#include "models/session/sparse_backlogs.h"
#include "models/timeline/timeline.h"

#include <QMap>
#include <memory>

namespace models::session {

/// What has been recorded since the last one was taken.
struct Recording {
    std::shared_ptr<const timeline::Timeline> timeline; ///< Never null.
    QList<series::Measurement> measurements = {};
    qint64 clockWentBackMs = 0; ///< By how much the wall clock went back before these measurements,
    qint64 rewoundToMs = 0;     ///< and to which time.
};

class Recorder {
public:
    /// Records nothing until resumeFrom() is called.
    void awaitPast() { m_awaitsPast = true; }
    /// Continues this timeline, unless it is another cluster's.
    void resumeFrom(const timeline::Timeline& past, qint64 nowMs);
    void noteClusterId(const QString& id);
    void noteClockWentBack(qint64 byMs);
    /// Says that no member comes and goes between two readings, as in a replay of __consumer_offsets.
    void expectEveryMember() { m_seesEveryMember = true; }

    /// `topicId` may be empty.
    void noteEnd(const client::TopicPartition& partition, const QString& topicId, qint64 end,
                 const timeline::Moment& moment);
    /// Notes leaders and sizes, and forgets the topics that are gone. Call it only while the cluster answers.
    void noteTopics(const TopicsSnapshot& topics, qint64 nowMs);
    /// The group's offsets and members were true at that moment.
    void noteGroup(const Group& group, const timeline::Moment& moment);
    /// Nothing new was read of the group. That is recorded only if something prevents it.
    void noteUnreadGroup(const Group& group, qint64 nowMs);
    /// As timeline::joinPast().
    void takePast(const timeline::GroupRecord& past);
    void forgetGoneGroups(const GroupsSnapshot& groups);
    /// Every group that existed at that time has been noted.
    void noteAllGroupsSeen(qint64 timeMs) { m_allGroupsSeenMs = timeMs; }
    /// Extends the series of the cluster, its brokers and its topics as far as every partition has been read.
    void measure(const BrokersSnapshot& brokers, const TopicsSnapshot& topics, qint64 nowMs);

    [[nodiscard]] const timeline::Timeline& timeline() const { return m_timeline; }
    Recording take();

private:
    /// A part of a series: the growth of the trail, times the factor.
    struct Term {
        const timeline::Trail* trail = nullptr;
        double factor = 1;
    };
    using Terms = QList<Term>;
    using Logs = QList<const timeline::Log*>;
    /// After a longer silence of the whole cluster, such as a computer's sleep, what happened in between is not known.
    static constexpr qint64 kBreakMs = 30'000;
    /// Even a quiet partition or group is read more often than this while Samsa watches it.
    static constexpr qint64 kReadingsApartMaxMs = 150'000;

    void noteAnswer(qint64 nowMs);
    /// How many of the newest points a trail keeps as they were observed.
    [[nodiscard]] qsizetype observedMax() const;

    static double growthOf(const Terms& terms, qint64 fromMs, qint64 toMs);
    /// Adds by how much the terms have grown between the two times.
    void addPieces(const series::SeriesKey& key, Terms terms, qint64 fromMs, qint64 toMs);
    /// Adds the messages and bytes that were written from `untilMs` on, and moves that time as far as all ends are
    /// known. `key` is that of the messages.
    void countWritten(const series::SeriesKey& key, const Logs& logs, qint64& untilMs);
    void addBytes(const series::SeriesKey& key, const Logs& logs, qint64 fromMs, qint64 toMs);
    void addLevel(const series::SeriesKey& key, qint64 fromMs, qint64 toMs, double level);

    // recorder_groups.cpp
    struct Visit;
    [[nodiscard]] Visit visitOf(const timeline::GroupRecord& record, const Group& group, qint64 nowMs) const;
    void noteCoordinator(timeline::GroupRecord& record) const;
    void notePartitions(timeline::GroupRecord& record, const Group& group, Visit& visit);
    void noteCommit(timeline::GroupRecord& record, timeline::Progress& progress, const GroupPartition& seen,
                    Visit& visit);
    /// Explains the partition's open step, if it has one and the next has come, or gives up on it.
    void closeOpenStep(timeline::GroupRecord& record, timeline::Progress& progress, const GroupPartition& seen,
                       Visit& visit);
    /// Notes where a partition that is new to the group ended before the group had it.
    void noteOldEnd(const QString& group, const GroupPartition& seen, const Visit& visit);
    /// Returns how many offsets were read.
    qint64 noteFirstCommit(const QString& group, const timeline::Progress& progress, const GroupPartition& seen,
                           Visit& visit);
    void noteRun(timeline::GroupRecord& record, const Visit& visit) const;
    void countGroup(timeline::GroupRecord& record, const Group& group, const Visit& visit);
    void countReading(timeline::GroupRecord& record, const Visit& visit);

    timeline::Timeline m_timeline;
    SparseBacklogs m_sparseBacklogs;
    /// By group, for the partitions in which it has not committed yet.
    QHash<QString, QMap<client::TopicPartition, qint64>> m_oldEnds;
    /// By group. The line of reading waits for them.
    QHash<QString, QMap<client::TopicPartition, OpenStep>> m_openSteps;
    Recording m_recording;
    bool m_awaitsPast = false;
    bool m_seesEveryMember = false;
    int m_partitions = 0;
    qint64 m_allGroupsSeenMs = 0;
    qint64 m_measuredMs = 0; ///< When measure() was last called.
};

} // namespace models::session
