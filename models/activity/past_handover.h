#pragma once
// Inside models/activity: hands reconstructed records and problems to a session, once it has seen enough of the present
// to judge them. Interface thread.

#include "models/activity/group_past.h"

namespace models::session {
class ClusterSession;
}

namespace models::activity {

class PastHandover {
public:
    /// By then the first readings have shown open transactions, and a group that commits at the usual rate has moved.
    /// Both could otherwise look like a stall, the latter if the cluster's clock differs from this one.
    static constexpr qint64 kSettledMs = 9000;

    /// The record of a part that reaches the watched time is joined to the session's. The problems of a gap are certain
    /// only in its last part.
    void add(const GroupPast& part, bool isLast, const timeline::Timeline& watched);
    /// Call it whenever the session has news.
    void settle(session::ClusterSession& session);

private:
    struct Waiting {
        std::shared_ptr<const timeline::GroupRecord> record = {};
        QList<problems::Problem> problems = {};
        std::optional<problems::Problem> doubtfulStall = {}; ///< Only the present can confirm it.
    };
    QHash<QString, Waiting> m_waiting; ///< By group.
};

/// Since when the session has watched the group without a break. It is 0 until the group has been seen in this run.
qint64 watchedSinceMs(const timeline::Timeline& timeline, const QString& group);

} // namespace models::activity
