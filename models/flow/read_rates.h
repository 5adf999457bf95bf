#pragma once
// How fast each group reads each topic, from its most recent commits. A rate is measured from one commit to
// another, because it would otherwise swing with the commit interval.

#include "models/session/group_snapshot.h"

#include <QHash>

namespace models::flow {

class ReadRates {
public:
    /// Takes the next snapshot. Groups whose offsets are not current start over.
    void add(const session::GroupsSnapshot& groups, qint64 nowMs);
    /// Messages per second as of the last add(). Negative if that is not known yet.
    [[nodiscard]] double rate(const QString& group, const QString& topic) const;

private:
    struct Commit {
        qint64 atMs = 0;
        qint64 sum = 0;
    };
    struct History {
        qint64 sinceMs = 0;
        qint64 sum = 0;     ///< Of the committed offsets.
        int partitions = 0; ///< How many have one.
        bool isCaughtUp = true;
        QList<Commit> commits = {};
    };
    void advance(History& history, const History& before) const;

    QHash<std::pair<QString, QString>, History> m_histories;
    qint64 m_nowMs = 0;
};

} // namespace models::flow
