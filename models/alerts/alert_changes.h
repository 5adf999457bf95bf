#pragma once
// The changes to a cluster's alerts. They write to samsa.db, which an open window follows.

#include "models/alerts/rule.h"
#include "models/alerts/webhook_sender.h"
#include "models/operations/change.h"
#include "models/secrets/secret_storage.h"

namespace models::alerts {

struct AlterRules {
    QList<Rule> set = {}; ///< A rule that exists stays muted if it is, and its alerts still resolve.
    QList<Rule> remove = {};
    SAMSA_CHANGE(AlterRules);
};

struct MuteRules {
    QList<Rule> rules = {}; ///< Only their names and `mutedUntilMs` count. A time of 0 unmutes a rule.
    SAMSA_CHANGE(MuteRules);
};

struct SetWebhook {
    std::optional<Webhook> webhook = {}; ///< None removes it. One that was read from JSON has no URL.
    secrets::SecretStorage storage = secrets::SecretStorage::Vault;
    SAMSA_CHANGE(SetWebhook);
};

} // namespace models::alerts
