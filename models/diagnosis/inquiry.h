#pragma once
// What a diagnosis needs beyond a session's snapshots. It is asked only about groups that are behind or being looked
// at, and reads no messages.

#include "models/client/admin_types.h"
#include "models/diagnosis/history.h"

#include <QHash>
#include <QSet>

namespace models::wire {
class AdminClient;
}

namespace models::diagnosis {

struct Inquiry {
    bool quotas = false;
    QSet<QString> retention = {};  ///< Topics.
    bool offsetsRetention = false; ///< It is asked only along with `retention`.
    QSet<client::TopicPartition> transactions = {};
    QSet<client::TopicPartition> earlierEnds = {};

    [[nodiscard]] bool isEmpty() const {
        return !quotas && retention.isEmpty() && transactions.isEmpty() && earlierEnds.isEmpty();
    }
};

/// Lacks whatever the cluster did not answer.
struct Replies {
    std::optional<QList<client::Quota>> quotas = {};
    QHash<QString, Retention> retention = {};
    std::optional<qint64> offsetsRetentionMs = {};
    QHash<client::TopicPartition, OpenTransaction> transactions = {}; ///< The oldest of each partition.
    QHash<client::TopicPartition, Trail> earlierEnds = {};
};

/// Blocks.
Replies inquire(wire::AdminClient& admin, const Inquiry& inquiry, qint64 nowMs);

} // namespace models::diagnosis
