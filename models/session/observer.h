#pragma once
// One look at a cluster, for commands. It runs the same polling as a session and returns the same snapshots, as soon as
// the answers have settled them. It cannot know a trend.

#include "models/client/client_config.h"
#include "models/session/snapshots.h"

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>

namespace models::timeline {
struct Timeline;
}

namespace models::session {

/// What a look found. Whatever had not answered in time is marked as uncertain in the snapshots.
struct Observation {
    std::shared_ptr<const BrokersSnapshot> brokers; ///< Never null.
    std::shared_ptr<const TopicsSnapshot> topics;   ///< Never null.
    std::shared_ptr<const GroupsSnapshot> groups;   ///< Null unless groups were asked for.
    qint64 takenMs = 0;
    std::shared_ptr<const timeline::Timeline> timeline = {}; ///< What this look has seen. Never null.
};

/// The calls block and need no event loop. Thread-safe.
class Observer {
public:
    explicit Observer(client::ClientConfig config, std::chrono::milliseconds timeout = std::chrono::seconds(15))
        : m_config(std::move(config))
        , m_timeout(timeout) {}

    /// Waits until it is known which brokers answer, whether the quorum has a leader, and how the partitions are doing.
    Result<Observation> observeHealth();
    /// Waits until the groups are listed and their unread messages are counted. If `only` names a group, the messages
    /// of the others are not counted.
    Result<Observation> observeGroups(const QString& only = {});
    /// Polls as a session does, and passes each new snapshot of the groups to `take` until that returns false. If the
    /// cluster stops answering, `take` gets stale snapshots. Only the unread messages of the group `only` are counted.
    Result<void> follow(const QString& only, const std::function<bool(const Observation&)>& take);
    /// Ends the looks that are under way, and makes later ones fail.
    void cancel();

private:
    struct Look;
    Result<std::shared_ptr<Look>> beginLook();
    Result<Observation> observe(bool withGroups, const QString& only);

    const client::ClientConfig m_config;
    const std::chrono::milliseconds m_timeout;
    std::mutex m_mutex; ///< Guards the members below.
    QList<std::weak_ptr<Look>> m_looks;
    bool m_cancelled = false;
};

} // namespace models::session
