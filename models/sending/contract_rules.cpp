#include "models/sending/contract_rules.h"

#include "models/sending/text.h"

#include <QJsonArray>

namespace models::sending {

QList<Finding> checkContractRules(const registry::SchemaVersion& version) {
    const QJsonObject ruleSet = version.schema.contract[u"ruleSet"].toObject();
    bool hasRules = false, encrypts = false;
    for (const auto* list : {u"domainRules", u"encodingRules"}) {
        for (const auto& rule : ruleSet[QStringView(list)].toArray()) {
            if (rule[u"disabled"].toBool())
                continue;
            hasRules = true;
            encrypts = encrypts || rule[u"type"].toString().startsWith(u"ENCRYPT");
        }
    }
    if (encrypts)
        return {Finding::harm(HarmKind::Leak, Text::tr("The subject %1 has a rule that encrypts data. Samsa cannot run "
                                                       "it, so what Samsa writes would be stored unencrypted.")
                                                  .arg(version.subject))};
    if (hasRules)
        return {{Finding::Level::Warning,
                 Text::tr("The subject %1 has data contract rules, which Samsa does not run.").arg(version.subject)}};
    return {};
}

} // namespace models::sending
