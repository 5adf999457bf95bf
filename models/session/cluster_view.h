#pragma once
// Inside models/session: gathers what the answers say into snapshots and the timeline. Pure state, no threads, no clock of its own: testable.

#include "models/client/kafka_types.h"
#include "models/session/group_tracker.h"
#include "models/session/health_evidence.h"
#include "models/session/readings.h"
#include "models/session/recorder.h"
#include "models/session/snapshots.h"
#include "models/session/visibility_tracker.h"
#include "models/wire/wire_client.h"

#include <QHash>

namespace models::session {

class ClusterView {
public:
    void setMetadata(client::ClusterMetadata metadata, qint64 nowMs);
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
    /// All that one broker coordinates.
    void setCoordinatedGroups(int broker, const wire::CoordinatedGroups& groups, const timeline::Moment& moment);
    void setGroupDescriptions(const QList<client::GroupDescription>& descriptions) { m_groups.setDescriptions(descriptions); }
    void setCommitted(const QString& group, const Result<QList<client::CommittedOffset>>& committed,
                      const timeline::Moment& moment);
    /// The wall clock has moved by this much more than time has passed, as it does in a sleep. It may be negative.
    void noteClockStep(qint64 byMs);

    [[nodiscard]] Recorder& recorder() { return m_recorder; }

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
    /// Partitions that have a leader, by leader.
    [[nodiscard]] QHash<int, QList<client::TopicPartition>> partitionsByLeader() const;
    [[nodiscard]] int partitionCount() const { return m_partitionCount; }
    /// Names of topics whose id is not known yet, at most `countMax`.
    [[nodiscard]] QStringList topicsToDescribe(int countMax) const;
    [[nodiscard]] QStringList groupIds() const { return m_groups.ids(); }

    [[nodiscard]] QHash<int, QList<wire::BacklogQuery>> takeBacklogQueries(const QSet<int>& busyLeaders, qint64 nowMs) {
        return m_groups.takeBacklogQueries(busyLeaders, nowMs, m_readings, m_recorder.timeline());
    }
    void countOnly(const QString& group) { m_groups.countOnly(group); }
    void setBacklog(const QList<wire::BacklogPart>& parts, qint64 nowMs) { m_groups.setBacklog(parts, nowMs); }

    [[nodiscard]] BrokersSnapshot brokers(qint64 monotonicNs) const;
    [[nodiscard]] TopicsSnapshot topics(qint64 monotonicNs) const;
    /// `monotonicNs`: marks groups whose ends were read too long ago; -1 = does not look.
    /// It also records the groups whose offsets have been read since the last call.
    [[nodiscard]] GroupsSnapshot groups(qint64 nowMs, qint64 monotonicNs = -1);

    /// Readings count as fresh for this long after they were taken; stretched with the cadence.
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
    /// Fills in what is sure about the partitions' health, and counts those with problems.
    void judgeHealth(Topic& topic, const client::TopicState& state, const Certainty& metadata) const;
    /// Fills in the message counts, sizes and rates.
    void measure(Topic& topic, qint64 monotonicNs) const;
    /// Without those that are being added and have not caught up.
    [[nodiscard]] QList<int> replicasOf(const QString& topic, const client::PartitionState& partition) const;
    void noteTopicId(const client::TopicState& topic);

    bool m_hasMetadata = false;
    client::ClusterMetadata m_metadata;
    int m_partitionCount = 0;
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
};

} // namespace models::session
