#pragma once
// The rows of the alert tables of samsa.db. These functions run on the database's thread.

#include "models/alerts/announcements.h"
#include "models/alerts/payload.h"
#include "models/secrets/secret_storage.h"
#include "models/store/database.h"

namespace models::alerts {

inline constexpr int kHistoryEventsMax = 500;

/// Everything about a webhook but its URL and headers.
struct WebhookEntry {
    PayloadFormat format = PayloadFormat::Json;
    secrets::SecretStorage storage = secrets::SecretStorage::Session;
    qint64 heartbeatMs = 0;
    qint64 savedMs = 0; ///< It tells a window that a command has replaced the URL.
    bool operator==(const WebhookEntry&) const = default;
};

struct StoredAlerts {
    QList<Rule> rows;       ///< The rules that were saved. rulesFor() adds those that need no row.
    QStringList removedIds; ///< The rules that the user has removed.
    bool isProduction = false;
    QList<Announcement> announcements;
    QList<Event> events; ///< The newest comes first. They lack the cluster's name.
    std::optional<WebhookEntry> webhook;

    /// The cluster's rules. A production connection has each recommended rule that the user has not removed.
    [[nodiscard]] QList<Rule> rulesFor(const client::ClientConfig& config) const;
};

/// The name under which the keychain or the vault keeps a cluster's webhook.
QString webhookOwner(const QString& clusterKey);

Result<StoredAlerts> readAlerts(store::Connection& connection, const QString& key);
Result<void> writeRule(store::Connection& connection, const QString& key, const Rule& rule);
/// Also notes the removal, so that a recommended rule does not come back by default.
Result<void> deleteRule(store::Connection& connection, const QString& key, const Rule& rule);
/// Replaces all announcements of the cluster.
Result<void> writeAnnouncements(store::Connection& connection, const QString& key, const QList<Announcement>& all);
/// Adds the events, and deletes the oldest ones beyond the limit.
Result<void> writeEvents(store::Connection& connection, const QString& key, const QList<Event>& events);
Result<void> writeDelivery(store::Connection& connection, const QString& key, const Event& event);
Result<void> writeWebhook(store::Connection& connection, const QString& key, const std::optional<WebhookEntry>& entry);
/// Deletes all rows of the cluster, but not the webhook's secrets.
Result<void> deleteAlerts(store::Connection& connection, const QString& key);

} // namespace models::alerts
