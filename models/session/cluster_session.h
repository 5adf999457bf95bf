#pragma once
// One connected cluster: its handle, its polling thread, its snapshots, metrics and events. Interface thread; all requests run elsewhere.
//
// States: Idle -> Connecting -> Connected -> Stale -> Connected ...; Connecting -> Failed -> Connecting (it goes on trying).
// Stale: nothing has answered for a while; the data stays, marked with its age. Disconnecting returns to Idle from any state.

#include "models/base/snapshot.h"
#include "models/client/cluster_handle.h"
#include "models/session/cluster_health.h"
#include "models/session/event_log.h"
#include "models/session/snapshots.h"

#include <QDeadlineTimer>
#include <QObject>
#include <atomic>
#include <chrono>
#include <memory>

class QTimer;

namespace models::series {
class History;
class MetricsStore;
class Recorder;
} // namespace models::series
namespace models::problems {
class ProblemLog;
}
namespace models::timeline {
struct ClusterChange;
struct GroupRecord;
struct Timeline;
} // namespace models::timeline

namespace models::session {

struct Recording;

enum class SessionState { Idle, Connecting, Connected, Stale, Failed };

/// How often is asked what. Rounds stretch by themselves when a cluster has very many partitions or answers slowly.
struct Cadence {
    int metadataMs = 1000;
    int offsetsMs = 1000;
    int groupsMs = 2000;
    int logDirsMs = 5000;
    static Cadence local() { return {300, 1000, 1000, 2000}; }
    static Cadence remote() { return {2000, 1000, 3000, 15000}; }
};

struct SessionConfig {
    QString key;  ///< stable: the profile's id, or "local:" and the cluster's name
    QString name; ///< shown
    client::ClientConfig client;
    bool local = false;
    bool readOnly = false;
    bool production = false;
    Cadence cadence = Cadence::remote();
    bool awaitsHistory = false; ///< setHistory() will be called, and nothing is recorded before the past is read.
};

class ClusterSession : public QObject {
    Q_OBJECT
public:
    explicit ClusterSession(SessionConfig config, QObject* parent = nullptr);
    ~ClusterSession() override; ///< disconnects; does not wait for brokers

    [[nodiscard]] const SessionConfig& config() const { return m_config; }
    [[nodiscard]] QString key() const { return m_config.key; }
    [[nodiscard]] QString name() const { return m_config.name; }
    [[nodiscard]] bool isReadOnly() const;
    /// The same for other threads.
    [[nodiscard]] std::shared_ptr<const std::atomic<bool>> readOnlyFlag() const { return m_readOnly; }
    void setReadOnly(bool readOnly); ///< unlocking is a deliberate act of the user
    /// May be changed until then; locks itself again, also when the computer slept meanwhile.
    void unlockFor(std::chrono::milliseconds duration);
    /// Wall clock; 0 = it is locked, or was never protected.
    [[nodiscard]] qint64 unlockedUntilMs() const { return isReadOnly() ? 0 : m_unlockedUntilMs; }
    /// Whether it is one of those that have to be unlocked at all.
    [[nodiscard]] bool isProtected() const { return m_config.production || m_config.readOnly || m_unlockedUntilMs > 0; }

    /// Starts connecting in the background; stateChanged tells. A new config (ports changed) is taken on the next connect.
    void connectToCluster();
    void disconnectFromCluster();
    /// Failed without having asked anybody: what it needs to connect is not at hand.
    void refuse(const Error& reason);
    /// After the connection was edited.
    void setIdentity(const QString& name, bool production);
    void setClientConfig(const client::ClientConfig& config);
    /// Asks everything again now.
    void refresh();
    /// A large cluster is rarely asked about quiet topics and groups. These calls have one asked about in every round
    /// for the next minute, so a page repeats them with each snapshot that it shows.
    void lookAtTopic(const QString& topic);
    void lookAtGroup(const QString& group);

    [[nodiscard]] SessionState state() const { return m_state; }
    /// Why it is Failed or Stale; empty otherwise.
    [[nodiscard]] const Error& stateError() const { return m_stateError; }
    [[nodiscard]] qint64 lastAnswerMs() const { return m_lastAnswerMs; } ///< wall clock, 0 = never

    [[nodiscard]] const Snapshot<BrokersSnapshot>& brokers() const { return m_brokers; }
    [[nodiscard]] const Snapshot<TopicsSnapshot>& topics() const { return m_topics; }
    [[nodiscard]] const Snapshot<GroupsSnapshot>& groups() const { return m_groups; }
    /// The newest one known, asked again when older than 2 s; configChanged(resource) follows. Null data before the first answer.
    Snapshot<ConfigSnapshot> configs(const client::ConfigResource& resource);
    void refreshConfigs(const client::ConfigResource& resource);
    /// Topics that somebody looks at: their Topic::keeps becomes known, and is asked again when older than a minute. Many go into one request; one at a time.
    void wantRetention(const QStringList& topics);

    [[nodiscard]] EventLog* events() const { return m_events; }
    [[nodiscard]] series::MetricsStore* metrics() const { return m_metrics; }
    /// What has been observed, also by earlier runs. It is never null, and is as new as the snapshots.
    [[nodiscard]] const std::shared_ptr<const timeline::Timeline>& timeline() const { return m_timeline; }
    [[nodiscard]] problems::ProblemLog* problems() const { return m_problems; }
    using Changes = std::shared_ptr<const QList<timeline::ClusterChange>>;
    /// The changes to topics, settings, ACLs and quotas that the watcher has found, with the newest first. It is never
    /// null, and is replaced only when the list is different.
    [[nodiscard]] const Changes& changes() const { return m_changes; }
    void setChanges(const QList<timeline::ClusterChange>& changes);
    /// Returns null until the history knows which cluster answers.
    [[nodiscard]] std::shared_ptr<series::History> history() const;
    /// Puts a group's reconstructed past before what was watched of it, if the two meet.
    void takePast(std::shared_ptr<const timeline::GroupRecord> past);
    /// From now on the timeline, its series and the problems are kept there, and continue what was kept before. Call it
    /// once. Null says that there will be no history.
    void setHistory(const std::shared_ptr<series::History>& history);
    /// While another process is in charge of the cluster, the history is only read. With false, everything is saved
    /// first. With true, the session continues what the other process has saved.
    void setWritesHistory(bool writes);
    /// For calls of pages and changes; null while Idle.
    [[nodiscard]] std::shared_ptr<client::ClusterHandle> handle() const { return m_handle; }
    /// The verdict on the current snapshots.
    [[nodiscard]] ClusterHealth health() const { return assessCluster(m_brokers.data.get(), m_topics.data.get()); }
    /// Whether the cluster may hide topics or groups from this login. BrokersSnapshot::visibility has the details.
    [[nodiscard]] bool hasLimitedAccess() const;

signals:
    void stateChanged(models::session::SessionState state);
    void readOnlyChanged(bool readOnly);
    void brokersChanged();
    void topicsChanged();
    void groupsChanged();
    /// The snapshots, the timeline or the state are new. It comes before the snapshots are announced, so that problems
    /// which are reported now show in the groups' verdicts.
    void observed(qint64 nowMs);
    void configChanged(const models::client::ConfigResource& resource);

private:
    friend class PollThread;
    friend struct SessionFiller; ///< tests/support: shows a state that no cluster has to be brought into
    struct Round;
    void setState(SessionState state, const Error& error = {});
    void markSnapshotsStale();
    void take(std::shared_ptr<Round> round);
    [[nodiscard]] bool isOnCharts(const Event& event) const;
    void noteRetention(const QHash<QString, QList<client::ConfigEntry>>& entries);
    void claimHistory();
    void restoreEvents();
    void readTimeline();
    void saveTimeline();
    void takeRecording(const Recording& recording);

    SessionConfig m_config;
    std::shared_ptr<std::atomic<bool>> m_readOnly = std::make_shared<std::atomic<bool>>(m_config.readOnly);
    qint64 m_unlockedUntilMs = 0;
    QDeadlineTimer m_unlockEnds;
    QTimer* m_relock;
    SessionState m_state = SessionState::Idle;
    Error m_stateError;
    qint64 m_lastAnswerMs = 0;
    std::shared_ptr<client::ClusterHandle> m_handle;
    std::shared_ptr<class PollThread> m_poll;
    quint64 m_connection = 0; ///< counts connects: answers of an older one are dropped
    Snapshot<BrokersSnapshot> m_brokers;
    Snapshot<TopicsSnapshot> m_topics;
    Snapshot<GroupsSnapshot> m_groups;
    QHash<QString, Snapshot<ConfigSnapshot>> m_configs;
    QHash<QString, quint64> m_configsRequested;    ///< under way, by the connection that asked
    QHash<QString, qint64> m_retentionRequestedMs; ///< by topic
    quint64 m_retentionInFlight = 0;               ///< the connection that asks; 0 = none
    EventLog* m_events;
    series::MetricsStore* m_metrics;
    series::Recorder* m_recorder = nullptr;
    problems::ProblemLog* m_problems;
    std::shared_ptr<const timeline::Timeline> m_timeline;
    Changes m_changes;
    enum class Past { Unread, Reading, Read };
    Past m_past = Past::Unread; ///< Of the timeline in the history.
    bool m_eventsRestored = false;
    bool m_writesHistory = true;
};

} // namespace models::session
