#include "models/backup/originals.h"

#include "models/audit/record_read.h"
#include "models/masking/cluster_rules.h"
#include "models/masking/inherited_rules.h"
#include "models/masking/saved_masks.h"
#include "models/store/database.h"

namespace models::backup {

Result<QList<masking::Rule>> rulesOfOriginal(operations::Context& context, const ChosenTopic& chosen) {
    if (chosen.isMasked)
        return {};
    auto rules = chosen.maskRules;
    auto* database = TRY(context.backend<store::Database>());
    // The key may have led to another cluster since, whose rules describe the same topics.
    for (const auto& key : {masking::ownerOfId(chosen.clusterId), chosen.clusterKey}) {
        const auto saved =
            context.once(QStringLiteral("backup/rules/") + key, [&] { return masking::rulesOf(*database, key); });
        for (const auto& rule : TRY(saved))
            if (!rules.contains(rule))
                rules.append(rule);
    }
    return rules;
}

Result<QList<masking::Rule>> rulesToInherit(operations::Context& context, const ChosenTopic& chosen,
                                            const QString& target, bool isAtHome) {
    if (chosen.isMasked || (isAtHome && target == chosen.topic.name))
        return {};
    const auto source = context.backend<masking::MaskSource>();
    const auto here = source ? (*source)->load(true) : masking::Masks();
    const masking::Masks original{TRY(rulesOfOriginal(context, chosen)) +
                                  (isAtHome ? here.rules : QList<masking::Rule>())};
    return masking::inheritedRules(original.rulesFor(chosen.topic.name), here.rulesFor(target), target);
}

Result<void> recordReveal(operations::Context& context, const QString& topic, const QString& where) {
    if (const auto source = context.backend<masking::MaskSource>(); source && (*source)->recordReveal)
        return (*source)->recordReveal(topic, where);
    const auto& cluster = context.cluster();
    TRY(audit::recordRead(*TRY(context.backend<audit::AuditLog>()), cluster.key, cluster.name, audit::kRevealKind,
                          topic, where, QStringLiteral("window"))
            .result());
    return {};
}

} // namespace models::backup
