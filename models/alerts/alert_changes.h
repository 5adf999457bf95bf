#pragma once
// The changes to a cluster's alerts. They write to samsa.db, which an open window follows.

#include "models/alerts/rule.h"
#include "models/alerts/webhook_sender.h"
#include "models/operations/change.h"
#include "models/secrets/secret_storage.h"

namespace models::alerts {

struct AlterRules {
    QList<Rule> set = {}; ///< A rule that exists keeps its silence, and still resolves if it is firing.
    QList<Rule> remove = {};
    SAMSA_CHANGE(AlterRules);
};

struct SilenceRules {
    QList<std::pair<Rule, qint64>> untilMs = {}; ///< 0 ends a rule's silence.
    SAMSA_CHANGE(SilenceRules);
};

struct SetWebhook {
    std::optional<Webhook> webhook = {}; ///< None removes it. One that was read from JSON has no URL.
    secrets::SecretStorage storage = secrets::SecretStorage::Vault;
    SAMSA_CHANGE(SetWebhook);
};

} // namespace models::alerts
