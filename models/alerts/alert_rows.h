#pragma once
// The rows of the alert tables of samsa.db. These functions run on the database's thread.

#include "models/alerts/payload.h"
#include "models/alerts/watched_rule.h"
#include "models/secrets/secret_storage.h"
#include "models/store/database.h"

namespace models::alerts {

/// Everything about a webhook but its URL and headers.
struct WebhookEntry {
    PayloadFormat format = PayloadFormat::Json;
    secrets::SecretStorage storage = secrets::SecretStorage::Session;
    qint64 heartbeatMs = 0;
    qint64 savedMs = 0; ///< It tells a window that a command has replaced the URL.
    bool operator==(const WebhookEntry&) const = default;
};

struct StoredAlerts {
    QList<WatchedRule> rules;
    QList<Event> events; ///< newest first; without cluster name, value and limits
    std::optional<WebhookEntry> webhook;
};

/// The name under which the keychain or the vault keeps a cluster's webhook.
QString webhookOwner(const QString& clusterKey);

Result<StoredAlerts> readAlerts(store::Connection& connection, const QString& key);
Result<void> writeRule(store::Connection& connection, const QString& key, const WatchedRule& watched);
/// Deleting a pattern also deletes the state of its groups.
Result<void> deleteRule(store::Connection& connection, const QString& key, const Rule& rule);
Result<void> writeWebhook(store::Connection& connection, const QString& key, const std::optional<WebhookEntry>& entry);
/// Deletes the cluster's rules, events and webhook, but not the webhook's secrets.
Result<void> deleteAlerts(store::Connection& connection, const QString& key);

} // namespace models::alerts
