#pragma once
// Decides when Samsa looks for changes to a session's cluster, and hands the records to the session. models/inventory
// does the looking, on a thread of its own. Interface thread.

#include "models/client/client_config.h"
#include "models/inventory/change_finder.h"

#include <QElapsedTimer>
#include <QObject>

namespace models::problems {
struct Problem;
}
namespace models::session {
class ClusterSession;
}

namespace models::watch {

class ChangeWatch : public QObject {
public:
    /// `profile` is samsa.db, whose audit log tells Samsa's own changes. It may be null.
    ChangeWatch(session::ClusterSession* session, std::shared_ptr<store::Database> profile);
    ~ChangeWatch() override;

    /// Starts a look if one is due or wanted. Call it about once a second.
    void poll();
    /// Has the audit log read soon, because Samsa has changed something.
    void hurry();

private:
    void takeProblem(const problems::Problem& problem);
    [[nodiscard]] bool haveTopicsChanged();
    void start(const inventory::Look& look);
    void stop();

    session::ClusterSession* m_session;
    std::shared_ptr<store::Database> m_profile;
    client::ClientConfig m_config; ///< Of the finder.
    std::shared_ptr<inventory::ChangeFinder> m_finder;
    bool m_isLooking = false;
    std::optional<inventory::Look> m_wanted;
    QElapsedTimer m_sinceLook;
    QElapsedTimer m_sinceRoutine;
    QElapsedTimer m_sinceTopics;
    size_t m_topicsHash = 0;
};

} // namespace models::watch
