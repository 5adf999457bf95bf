#pragma once
// Inside models/session: tells topics and groups that were deleted from those that the login may no longer see.
//
// Both simply vanish from Kafka's lists. A request that names them shows the difference, because Kafka denies it for
// the hidden ones. This class keeps the names that need such a request. It is pure state.

#include "models/session/event_log.h"
#include "models/session/snapshots.h"

#include <QSet>

namespace models::session {

class VisibilityTracker {
public:
    explicit VisibilityTracker(client::ResourceKind kind)
        : m_isTopic(kind == client::ResourceKind::Topic) {}

    /// Takes the names that the cluster lists now.
    void setListed(QSet<QString> names);
    /// Notes a name that the cluster has mentioned elsewhere, such as in a log directory.
    void noteMentioned(const QString& name);
    /// Has the hidden names checked again, because access may have been restored after they were deleted.
    void recheckHidden() { m_recheck = m_hidden; }

    [[nodiscard]] QStringList namesToCheck() const;
    /// Takes the names among `checked` to which access was denied, and returns an event for each that had vanished.
    QList<Event> takeCheck(const QStringList& checked, const Result<QSet<QString>>& denied, qint64 nowMs);
    /// Adds "visible again" for names that were only hidden. For a group, that replaces "appeared".
    void reportReturned(QList<Event>& events, qint64 nowMs);

    [[nodiscard]] QStringList hidden() const; ///< Sorted.
    /// Whether some names may yet turn out to be hidden.
    [[nodiscard]] bool isPending() const { return !m_vanished.isEmpty() || !m_mentioned.isEmpty(); }

private:
    const bool m_isTopic;
    QSet<QString> m_listed;
    QSet<QString> m_vanished;  ///< These were listed and have not been checked.
    QSet<QString> m_mentioned; ///< These were never listed and have not been checked.
    QSet<QString> m_strays;    ///< These were mentioned but are not hidden, like the leftovers of a deleted topic.
    QSet<QString> m_hidden;
    QSet<QString> m_recheck;
    QSet<QString> m_returned; ///< These are listed again, which has not been reported yet.
    int m_failedChecks = 0;
};

} // namespace models::session
