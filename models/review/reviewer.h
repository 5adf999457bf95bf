#pragma once
// The window's review of one cluster, which its pages share. It reviews when the cluster first connects, and later only
// while something shows the result. The reading runs on a thread of its own. Use it on the interface thread.

#include "models/base/repeated_read.h"
#include "models/review/review_log.h"

namespace models::changes {
class ChangeService;
}
namespace models::session {
class ClusterSession;
}
namespace models::timeline {
struct ClusterChange;
}

namespace models::review {

class Reviewer : public QObject {
    Q_OBJECT
public:
    /// It is a child of `session`. `database` may be null.
    Reviewer(session::ClusterSession* session, changes::ChangeService* changes,
             std::shared_ptr<store::Database> database);
    /// Returns null if the session has none.
    static Reviewer* of(const session::ClusterSession* session);

    /// The last review, which stays while the cluster does not answer.
    [[nodiscard]] const std::optional<Review>& last() const { return m_review; }
    /// Before the first review, it is that of an earlier run of Samsa, if there was one.
    [[nodiscard]] const std::optional<Summary>& summary() const { return m_summary; }
    /// Why the last attempt failed.
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] bool isRunning() const { return m_read.isRunning(); }

    /// Reviews if the cluster has changed, a broker has failed or recovered, or the last review is an hour old. Call it
    /// while the result is shown.
    void poll();
    /// Reviews unless it has just done so. The longer a review takes, the longer it counts as fresh.
    void refreshIfOld();
    /// Reviews now, or as soon as the running review has ended.
    void refresh();

    using Read = std::function<Result<Review>(operations::Context&)>;
    /// Replaces reviewCluster(), for tests.
    void setRead(Read read);

signals:
    void changed();  ///< Anything is different, even if only isRunning().
    void reviewed(); ///< last() is different.
    void outdated(); ///< The user has changed the cluster.

private:
    void loadSummary();
    void followState();
    void followChange(const operations::Plan& plan);
    void start();
    void take(const Result<Review>& result);
    void show(const Review& review);
    void reloadAcceptances();

    session::ClusterSession* m_session;
    QPointer<changes::ChangeService> m_changes;
    std::shared_ptr<store::Database> m_database;
    Read m_reader;
    RepeatedRead m_read;
    std::optional<Review> m_review;
    std::optional<Summary> m_summary;
    std::optional<Error> m_error;
    QDeadlineTimer m_expiry;
    bool m_isOutdated = true;
    bool m_mayMissAcceptance = false; ///< One was changed while the review was running.
    // These two are as they were when the last review began.
    std::shared_ptr<const QList<timeline::ClusterChange>> m_seenChanges;
    QList<int> m_seenWeakBrokers;
};

} // namespace models::review
