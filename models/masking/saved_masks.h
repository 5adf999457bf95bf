#pragma once
// The rules in samsa.db, and how operations get those of their cluster. The calls block.

#include "models/masking/masks.h"
#include "models/operations/context.h"

#include <functional>

namespace models::masking {

struct Reached;
struct RuleOwners;

struct SavedRule {
    QString owner; ///< See RuleOwners.
    Rule rule;
};
/// The rules of all clusters, oldest first.
Result<QList<SavedRule>> readRules(store::Database& database);
/// Like findOwners(), once every new fork has got the rules of its original.
Result<RuleOwners> ownersOf(store::Database& database, const Reached& reached);
/// The rules of these owners, oldest first.
Result<QList<Rule>> rulesOf(store::Database& database, const RuleOwners& owners);
/// The rules of the cluster to which a key has led last. Kafka is not asked.
Result<QList<Rule>> rulesOf(store::Database& database, const QString& clusterKey);
/// Removes and adds rules in one transaction. Rules that are saved under a cluster key move to the cluster's ID later.
Result<void> saveRules(store::Database& database, const QString& owner, const QList<Rule>& added,
                       const QList<Rule>& removed);
/// Notes that these fields of the topic's keys repeat a masked value.
Result<void> saveKeyRepeats(store::Database& database, const QString& owner, const QString& topic,
                            const QStringList& fields);

/// The back end for reading messages. Unlike the back end Masks, it is read again for each call, and it creates neither
/// a database nor a key for a cluster without rules.
struct MaskSource {
    /// With `mayAskCluster`, the cluster is asked for its ID unless no cluster has rules.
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
