#pragma once
// Inside models/session: gathers what the answers say into snapshots and the timeline. Pure state, no threads, no clock
// of its own: testable.

#include "models/client/kafka_types.h"
#include "models/session/group_tracker.h"
#include "models/session/health_evidence.h"
#include "models/session/poll_schedule.h"
#include "models/session/readings.h"
#include "models/session/recorder.h"
#include "models/session/snapshots.h"
#include "models/session/visibility_tracker.h"
#include "models/wire/wire_client.h"

#include <QHash>

namespace models::session {

class ClusterView {
public:
    /// What a round asks of one leader.
    struct OffsetQueries {
        QList<client::OffsetQuery> latest;
        QList<client::OffsetQuery> earliest;
    };

    /// Returns whether it differs from the last, whoever answered.
    bool setMetadata(client::ClusterMetadata metadata, qint64 nowMs);
    void setDescription(const client::ClusterDescription& description);
    void setTopicDetails(const QList<client::TopicState>& topics);
    void setOffsets(const QList<client::OffsetResult>& answers, client::OffsetAt at, qint64 monotonicNs,
                    const timeline::Moment& moment);
    /// The last stable offsets of the partitions in which a group stands still; -1 where no transaction is open.
    [[nodiscard]] QHash<client::TopicPartition, qint64>& stableOffsets() { return m_stableOffsets; }
    void setLogDirs(int broker, const wire::LogDirs& dirs, qint64 monotonicNs);
    void
    setRetention(const QHash<QString, TopicRetention>& retention); ///< of some topics; what is known of others stays
    /// Takes a topic's min.insync.replicas, or the reason why it is unknown. Returns whether that is news.
    bool setMinIsr(const QString& topic, const Result<int>& value, qint64 steadyMs);
    /// Records whether a request that needs Describe on the cluster was denied.
    void setClusterDenied(bool denied) { m_clusterDenied = denied; }
    /// All that are under way. A replica that is still being copied to its new place is not missing.
    void setReassignments(const QList<wire::Reassignment>& reassignments);
    /// `complete`: what is not among them is gone.
    void setGroups(const QList<client::GroupListing>& listings, bool complete) { m_groups.setGroups(listings, complete); }
    /// All that one broker coordinates. `isListNew` is false if the request may have reused an earlier list.
    void setCoordinatedGroups(int broker, const wire::CoordinatedGroups& groups, const timeline::Moment& moment,
                              bool isListNew = true);
    void setGroupDescriptions(const QList<client::GroupDescription>& descriptions) { m_groups.setDescriptions(descriptions); }
    void setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                      const timeline::Moment& moment);
    /// The wall clock has moved by this much more than time has passed, as it does in a sleep. It may be negative.
    void noteClockStep(qint64 byMs);

    [[nodiscard]] Recorder& recorder() { return m_recorder; }

    // What to ask: cluster_view_questions.cpp
    [[nodiscard]] PollSchedule& schedule() { return m_schedule; }
    [[nodiscard]] const PollSchedule& schedule() const { return m_schedule; }
    /// Whether every listed broker and the quorum answer, and every partition has a leader and all its replicas.
    [[nodiscard]] bool isCalm() const;
    /// Returns the offsets that are due, by leader. They stay due until they have been answered.
    [[nodiscard]] QHash<int, OffsetQueries> takeOffsetQueries(bool withBegins, qint64 monotonicNs);
    /// Returns what is due of the broker's groups. That too stays due until it has been answered.
    [[nodiscard]] wire::GroupSelection takeGroupSelection(int broker, qint64 nowMs, qint64 monotonicNs);
    [[nodiscard]] QHash<int, QList<wire::BacklogQuery>> takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs,
                                                                           const FetchBudget& budget = {}) {
        return m_groups.takeBacklogQueries(busyLeaders, nowMs, m_readings, m_recorder.timeline(), budget);
    }

    [[nodiscard]] HealthEvidence& evidence() { return m_evidence; }
    [[nodiscard]] const HealthEvidence& evidence() const { return m_evidence; }
    [[nodiscard]] VisibilityTracker& visibilityOf(client::ResourceKind kind) {
        return kind == client::ResourceKind::Topic ? m_topicVisibility : m_groupVisibility;
    }
    [[nodiscard]] Visibility visibility() const;
    /// Not exact while the quorum is lost or in doubt, because brokers then keep serving their last metadata.
    [[nodiscard]] Certainty metadataCertainty() const;
    /// Topics that are short of replicas and whose min.insync.replicas was not read since `steadyMs`.
    [[nodiscard]] QStringList topicsNeedingMinIsr(qint64 steadyMs, int countMax) const;

    [[nodiscard]] bool hasMetadata() const { return m_hasMetadata; }
    [[nodiscard]] const client::ClusterMetadata& metadata() const { return m_metadata; }
    [[nodiscard]] int partitionCount() const { return m_partitionCount; }
    /// Names of topics whose id is not known yet, at most `countMax`.
    [[nodiscard]] QStringList topicsToDescribe(int countMax) const;
    [[nodiscard]] QStringList groupIds() const { return m_groups.ids(); }

    void countOnly(const QString& group) { m_groups.countOnly(group); }
    void setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs) { m_groups.setBacklog(parts, nowMs); }

    [[nodiscard]] BrokersSnapshot brokers(qint64 monotonicNs);
    [[nodiscard]] TopicsSnapshot topics(qint64 monotonicNs);
    /// `monotonicNs`: marks groups whose ends were read too long ago; -1 = does not look.
    /// It also records the groups whose offsets have been read since the last call.
    [[nodiscard]] GroupsSnapshot groups(qint64 nowMs, qint64 monotonicNs = -1);

    /// Readings count as fresh for this long after the next ones were due; stretched with the cadence.
    void setFreshness(qint64 offsetsNs, qint64 bytesNs) { m_readings.setFreshness(offsetsNs, bytesNs); }

private:
    struct TopicNote {
        QString id;
        bool internal = false;
    };
    struct MinIsr {
        Result<int> value;
        qint64 readSteadyMs = 0;
    };
    struct Rates {
        double messages = series::kGap;
        double bytes = series::kGap;
    };
    /// Snapshots share it until something that it depends on changes.
    struct BuiltTopic {
        Topic topic;
        QList<Rates> rates; ///< Of its partitions.
        int notPreferred = 0;
        bool mayRest = true; ///< Its leaders answer, and its partitions have all their offsets and a rate.
        std::optional<qint64> currentUntilNs; ///< It has no value once the topic has to be built again.
    };
    void rebuildTopic(const QString& name);
    void rebuildAllTopics();
    /// Brings `m_built` up to date.
    void buildTopics(qint64 monotonicNs);
    [[nodiscard]] BuiltTopic buildTopic(const client::TopicState& state, qint64 monotonicNs) const;
    [[nodiscard]] bool mayRest(const Readings::OfPartition& reading, const timeline::Log* log, int leader) const;
    /// Tells the schedule what an answer with offsets shows. Call it before the readings take that answer.
    void scheduleAfterEnds(const QList<client::OffsetResult>& answers, qint64 monotonicNs);
    void scheduleAfterGroup(const Group& group, const Group* before, qint64 nowMs, qint64 monotonicNs);
    /// Fills in what is sure about the partitions' health, and counts those with problems.
    void judgeHealth(Topic& topic, const client::TopicState& state, const Certainty& metadata) const;
    [[nodiscard]] Rates ratesOf(const Partition& partition, const Readings::OfPartition& reading,
                                const timeline::Log* log, qint64 monotonicNs) const;
    /// Fills in the message counts, sizes and rates.
    void measure(BuiltTopic& built, qint64 monotonicNs) const;
    /// Without those that are being added and have not caught up.
    [[nodiscard]] QList<int> replicasOf(const QString& topic, const client::PartitionState& partition) const;
    void noteTopicId(const client::TopicState& topic);

    bool m_hasMetadata = false;
    client::ClusterMetadata m_metadata;
    int m_partitionCount = 0;
    bool m_lacksLeaders = false; ///< A partition has no leader, or a topic cannot be read.
    QHash<QString, int> m_rowOfTopic;
    QList<BuiltTopic> m_built;        ///< In the order of the metadata.
    QList<BrokerState> m_builtStates; ///< The evidence that they were built with.
    Certainty m_builtCertainty;
    QString m_clusterId;
    QHash<int, client::Node> m_known;      ///< every broker ever seen
    HealthEvidence m_evidence;
    VisibilityTracker m_topicVisibility{client::ResourceKind::Topic};
    VisibilityTracker m_groupVisibility{client::ResourceKind::Group};
    bool m_clusterDenied = false;
    QSet<QString> m_shortOfReplicas; ///< Only these topics can be under min.insync.replicas.
    QHash<QString, MinIsr> m_minIsr;
    QHash<QString, TopicNote> m_topicNotes;
    QHash<QString, TopicRetention> m_retention;
    Readings m_readings;
    QHash<client::TopicPartition, QList<int>> m_adding; ///< replicas, while a reassignment is under way
    GroupTracker m_groups;
    QHash<client::TopicPartition, qint64> m_stableOffsets;
    Recorder m_recorder;
    PollSchedule m_schedule;
    qint64 m_restMs = 0; ///< The longest rest that the schedule has ever allowed.
};

} // namespace models::session
