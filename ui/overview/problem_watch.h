#pragma once
// The one source of a cluster's problems, for the overview and the sidebar. Most evidence is in the session already.
// Connectors, dead letters and backups are checked in the background, and only while somebody calls poll(). What those
// checks find is reported to the session's ProblemLog.

#include "ui/overview/problems.h"

#include <QDeadlineTimer>
#include <QObject>

namespace models::alerts {
class Monitor;
}
namespace models::changes {
class ChangeService;
class Poller;
} // namespace models::changes
namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}

namespace ui::overview {

class ProblemWatch : public QObject {
    Q_OBJECT
public:
    /// Those that are null are not consulted.
    struct Sources {
        models::localcluster::LocalClusterService* local = nullptr;
        QString localName = {};
        models::alerts::Monitor* alerts = nullptr;
        models::masking::ClusterMasks* masks = nullptr;
        std::shared_ptr<models::store::Database> database = {};
    };
    /// It becomes a child of `session`.
    ProblemWatch(models::session::ClusterSession* session, models::changes::ChangeService* changes, Sources sources);

    /// Starts the checks that are due. Call it about once a second for the cluster that the user sees.
    void poll();
    /// It is made from the open records and the newest snapshots. Its cost does not depend on the number of topics.
    [[nodiscard]] Attention attention() const;

signals:
    void changed(); ///< A check in the background has finished, or the log has changed.

private:
    /// The result of a check, which stops counting when it gets old.
    template <class T>
    struct Check {
        T result = {};
        qint64 takenMs = 0;
        bool isRunning = false;
        [[nodiscard]] bool isFresh(qint64 nowMs) const;
    };
    template <class T>
    void finish(Check<T>& check, const T& result);
    /// `wasWatching` says whether a problem that is new has begun since the check before.
    void record(const models::connect::ConnectorList& list, bool wasWatching, qint64 nowMs);
    void record(const QList<models::deadletters::WaitingLetters>& letters, bool wasWatching, qint64 nowMs);
    void record(const QList<models::store::BackupNote>& notes, bool wasWatching, qint64 nowMs);
    [[nodiscard]] int checkEveryMs() const;
    [[nodiscard]] bool hasConnect() const;
    void pollLetters();

    models::session::ClusterSession* m_session;
    Sources m_sources;
    models::changes::Poller* m_connectPoller;
    QDeadlineTimer m_due;
    Check<models::connect::ConnectorList> m_connectors;
    Check<QList<models::deadletters::WaitingLetters>> m_letters;
    models::masking::Masks m_letterMasks; ///< Those that the dead letters were read with.
    Check<QList<models::store::BackupNote>> m_backups;
};

} // namespace ui::overview
