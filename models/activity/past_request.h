#pragma once
// Fills the gaps of a session's timeline from the cluster, for what one page shows. It works in the background, and
// puts its results where watched ones are: series into the MetricsStore, problems into the ProblemLog, and commits and
// members into the timeline. Interface thread.
//
//     m_past = new PastRequest(session, this);
//     m_past->wantGroup(group, axis->fromMs(), axis->toMs());   // with every tick, and whenever the axis moves
//     m_past->pause();                                          // when the page is hidden

#include "models/activity/group_events.h"
#include "models/activity/topic_activity.h"

#include <QObject>
#include <functional>
#include <memory>

namespace models::session {
class ClusterSession;
}

namespace models::activity {

class Reconstructor;

class PastRequest : public QObject {
    Q_OBJECT
public:
    enum class State {
        Waiting, ///< Nothing is wanted, or the session is not connected yet.
        Reading,
        Done,
        Cancelled,
        Failed, ///< It tries again by itself.
    };

    using Open = std::function<std::shared_ptr<Reconstructor>()>;

    /// It does nothing once `session` is gone. Without `open`, it uses the session's connection settings.
    PastRequest(session::ClusterSession* session, QObject* parent, Open open = {});
    ~PastRequest() override;

    /// Each of these replaces what was wanted before. They are cheap, and ask the cluster only for what is missing.
    /// A topic's activity has round steps, includes the week before, and follows the present. The time behind of
    /// `readers` comes afterwards.
    void wantTopic(const QString& topic, const QStringList& readers, qint64 fromMs, qint64 toMs);
    /// Lag, time behind, written, read and events. It goes back further if the present problem began earlier.
    void wantGroup(const QString& group, qint64 fromMs, qint64 toMs);
    /// Messages a second of the topics, and the same as wantGroup() of the groups, within one smaller budget.
    void wantLines(const QStringList& topics, const QStringList& groups, qint64 fromMs, qint64 toMs);
    /// Messages a second of the whole cluster, in coarse steps and within a small budget. A cluster with thousands of
    /// partitions is not asked.
    void wantClusterTraffic(qint64 fromMs, qint64 toMs);
    /// Stops reading until something is wanted again.
    void pause();
    /// Stops reading until resume() is called, or another topic, group or length of period is wanted.
    void cancel();
    /// Reads on with a new budget, after cancel() or after the budget has run out.
    void resume();
    /// The same, and from now on it also reaches into tiered storage.
    void includeTieredStorage();

    [[nodiscard]] State state() const;
    [[nodiscard]] const Error& error() const; ///< Why it failed.
    /// The limit, what the present view has cost, and what it has left unread.
    [[nodiscard]] const past::Budget& budget() const;
    /// Of the wanted topic. It is null before the first answer.
    [[nodiscard]] std::shared_ptr<const TopicActivity> topicActivity() const;
    /// The events that reach into [fromMs, toMs), both watched and reconstructed, oldest first.
    [[nodiscard]] QList<GroupEvent> events(const QString& group, qint64 fromMs, qint64 toMs) const;

signals:
    void changed(); ///< The state or a result has changed.

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

} // namespace models::activity
