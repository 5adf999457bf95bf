#pragma once
// What a diagnosis needs beyond a session's snapshots. It is asked only about groups that are behind or being looked
// at, and reads messages only to check the timestamps after a pause.

#include "models/client/admin_types.h"
#include "models/diagnosis/history.h"

#include <QHash>
#include <QSet>

namespace models::client {
class ClusterHandle;
struct ClientConfig;
} // namespace models::client
namespace models::past {
class OffsetReader;
}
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

/// They share their connections.
struct InquiryClients {
    /// `library` is as for AdminClient.
    explicit InquiryClients(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library = {});
    /// Ends what waits now, and lets every later inquiry fail. Any thread.
    void cancel() const;

    std::shared_ptr<wire::AdminClient> admin;
    std::shared_ptr<past::OffsetReader> offsets;
};

/// Blocks. Inquiries with the same clients must not overlap.
Replies inquire(const InquiryClients& clients, const Inquiry& inquiry, qint64 nowMs);

} // namespace models::diagnosis
