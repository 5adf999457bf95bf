#include "models/masking/earlier_copies.h"

#include "models/masking/inherited_rules.h"
#include "models/store/database.h"

#include <algorithm>

namespace models::masking {
namespace {

struct EarlierCopy {
    QString source;
    QString target;
};

/// While the cluster does not answer, every target counts as still existing.
bool stillExists(const ManagedRules& managed, const QString& name, const QString& topicId) {
    return !managed.metadata || std::ranges::any_of(managed.metadata->topics, [&](const client::TopicState& topic) {
        return topic.name == name && (topicId.isEmpty() || topic.topicId == topicId);
    });
}

/// Replays note them in the table `arrival`. Dead letters that went back to their topic are no copy.
Result<QList<EarlierCopy>> earlierCopies(store::Database& database, const ManagedRules& managed) {
    const auto select = [owner = managed.owners.own](store::Connection& connection) {
        return connection.query("SELECT DISTINCT source_topic, topic, topic_id FROM arrival "
                                "WHERE 'id:' || cluster_id = ? AND sent_back = 0 AND source_topic != topic "
                                "ORDER BY 1, 2",
                                {owner});
    };
    QList<EarlierCopy> copies;
    for (const auto& row : TRY(database.run<QList<store::Row>>(select).result()))
        if (stillExists(managed, row[1].toString(), row[2].toString()))
            copies.append({row[0].toString(), row[1].toString()});
    return copies;
}

} // namespace

Result<QList<Rule>> rulesForEarlierCopies(const operations::Context& context, const ManagedRules& managed,
                                          const QList<Rule>& current, const QList<Rule>& added) {
    const auto copies = TRY(earlierCopies(*TRY(context.backend<store::Database>()), managed));
    QList<Rule> inherited;
    // Each round follows the copies one step further, and no chain is longer than their number.
    for (qsizetype round = 0; round < copies.size(); ++round) {
        const qsizetype before = inherited.size();
        for (const auto& [source, target] : copies)
            inherited += inheritedRules(Masks{added + inherited}.rulesFor(source),
                                        Masks{current + added + inherited}.rulesFor(target), target);
        if (inherited.size() == before)
            break;
    }
    return inherited;
}

} // namespace models::masking
