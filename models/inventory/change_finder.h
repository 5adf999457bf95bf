#pragma once
// Looks at one cluster, compares it with the inventory, and records its changes. It decides how much each look asks,
// so that a large cluster costs little. The calls block, and must not overlap.

#include "models/base/error.h"
#include "models/timeline/cluster_change.h"

#include <QStringList>
#include <memory>

namespace models::operations {
class Context;
struct ClusterInfo;
} // namespace models::operations
namespace models::store {
class Database;
}

namespace models::inventory {

/// What a look asks. The default reads only the audit log.
struct Look {
    bool everything = false;     ///< For a command, which looks once.
    bool whatIsDue = false;      ///< Each part whose turn has come, and the settings of the next few topics.
    bool topics = false;         ///< The list of topics.
    qint64 troubleSinceMs = 0;   ///< The ACLs and quotas, unless they are many and have been read since this time.
    QStringList settingsOf = {}; ///< The settings of these topics.
};

struct Changes {
    QList<timeline::ClusterChange> records = {}; ///< The newest come first.
    QStringList unread = {};                     ///< Clauses that say what this look could not read.
    bool isFirstLook = false;                    ///< There was nothing to compare with.
};

class ChangeFinder {
public:
    /// `history` is history.db, and `profile` is samsa.db with the audit log, which may be null.
    ChangeFinder(const operations::ClusterInfo& cluster, std::shared_ptr<store::Database> history,
                 std::shared_ptr<store::Database> profile);
    ~ChangeFinder();

    /// If the cluster does not answer, the result has the earlier records and says so. It fails only for the database.
    Result<Changes> look(const Look& look);
    /// Ends what waits now, and lets every later request fail. Any thread.
    void cancel();

    /// The time between two looks at what is due.
    static constexpr qint64 kLookEveryMs = 25'000;

private:
    struct Private;
    const std::unique_ptr<Private> m_private;
};

/// The next look is compared with nothing. The records stay. It does not wait for the database.
void forgetInventory(store::Database& history, const QString& cluster);

/// One look for an operation, at the context's cluster.
Result<Changes> lookOnce(const operations::Context& context, const Look& look);
/// The records of the context's cluster, without a look.
Result<QList<timeline::ClusterChange>> recordedChanges(const operations::Context& context);

} // namespace models::inventory
