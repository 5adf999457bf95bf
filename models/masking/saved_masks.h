#pragma once
// The rules in samsa.db, and how operations get those of their cluster. The calls block.

#include "models/masking/masks.h"
#include "models/operations/context.h"

#include <functional>

namespace models::masking {

struct SavedRule {
    QString clusterKey;
    Rule rule;
};
/// The rules of all clusters, oldest first.
Result<QList<SavedRule>> savedRules(store::Database& database);
/// Removes and adds rules in one transaction.
Result<void> saveRules(store::Database& database, const QString& clusterKey, const QList<Rule>& added,
                       const QList<Rule>& removed);

/// Returns those of the given cluster keys that lead to the same cluster.
using SameCluster = std::function<Result<QStringList>(const QStringList& otherKeys)>;
/// The rules of `clusterKey`, and those that are saved under other keys of the same cluster. The pseudonyms' key is the
/// same whichever of them is used. If there are no rules, a key is created only if `needsKey`.
Masks loadMasks(store::Database& database, const QString& clusterKey, const SameCluster& sameCluster, bool needsKey);

/// The back end for reading messages. Unlike the back end Masks, it is read again for each call, and it creates neither
/// a database nor a key for a cluster without rules.
struct MaskSource {
    /// With `mayAskCluster`, the cluster is asked for its ID if that decides whose rules apply.
    std::function<Masks(bool mayAskCluster)> load;
    /// Writes to the audit log that originals are shown. It is null for assistants, who never see them.
    std::function<Result<void>(const QString& topic, const QString& what)> recordReveal = {};
    bool forAssistant = false;
};

/// The parameter with which a command asks for originals. The MCP server does not offer it.
inline constexpr QLatin1String kShowOriginals("show-originals");

/// The rules for reading a topic. With `showOriginals` there are none, once that is in the audit log.
Result<Masks> masksForReading(const operations::Context& context, const QString& topic, bool showOriginals);

} // namespace models::masking
