#pragma once
// What the pages Copy and Import need of the rest of the program.

#include "models/changes/change_service.h"
#include "models/masking/cluster_masks.h"
#include "models/replay/selection.h"
#include "models/session/cluster_session.h"

namespace ui::sending {

struct ClusterChoice {
    QString key;
    QString name;
    bool local = false;
    bool stopped = false; ///< It is a local cluster that is not running.
    bool operator==(const ClusterChoice&) const = default;
};

/// The pointers are null if there is no such cluster. Do not keep them, because a connection can be removed.
struct Endpoint {
    models::session::ClusterSession* session = nullptr;
    models::changes::ChangeService* changes = nullptr;
    models::masking::ClusterMasks* masks = nullptr;
    [[nodiscard]] bool isConnected() const {
        return session != nullptr && session->state() == models::session::SessionState::Connected;
    }
};

struct ReplayTools {
    std::shared_ptr<models::store::Database> database; ///< Without it nothing is sent, because it could not be resumed.
    std::function<QList<ClusterChoice>()> clusters;    ///< All saved and local ones, connected or not.
    std::function<Endpoint(const QString& key)> endpoint;
    std::function<void(const QString& key)> connectTo = {};
    /// Starts a local cluster. `failed` gets the reason if that does not work.
    std::function<void(const QString& key, const std::function<void(const QString&)>& failed)> start = {};
    const models::replay::SelectionStore* selections = nullptr;
};

} // namespace ui::sending
