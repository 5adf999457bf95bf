#include "models/alerts/alert_rows.h"

#include "models/alerts/alert_wording.h"

namespace models::alerts {

using namespace Qt::StringLiterals;
using secrets::SecretStorage;

QString webhookOwner(const QString& clusterKey) {
    return u"webhook:"_s + clusterKey;
}

Result<StoredAlerts> readAlerts(store::Connection& connection, const QString& key) {
    StoredAlerts stored;
    const auto rules = TRY(connection.query("SELECT kind, group_id, unit, threshold, for_ms, firing_since_ms, "
                                            "silenced_until_ms, notified, pattern FROM alert_rule WHERE cluster_key=? "
                                            "ORDER BY kind, pattern, group_id",
                                            {key}));
    for (const auto& row : rules) {
        const auto kind = kindNamed(row[0].toString());
        if (!kind)
            continue;
        const auto measure = row[2].toString() == u"seconds" ? Rule::Measure::Seconds : Rule::Measure::Messages;
        const Rule saved{{}, measure, row[3].toLongLong(), row[4].toLongLong(), *kind, row[8].toString()};
        Alert alert(saved.withSubject(row[1].toString())); // The column group_id also holds topics.
        if (row[5].isValid())
            alert.resumeFiring(row[5].toLongLong());
        const WatchedRule watched{alert, row[6].toLongLong(), static_cast<Status>(row[7].toInt())};
        const auto& rule = alert.rule();
        if (rule.pattern.isEmpty() || rule.isPattern()) {
            stored.rules.append(watched);
        } else if (!stored.rules.isEmpty()) { // a pattern comes right before its groups
            auto& parent = stored.rules.last();
            if (parent.alert.rule().kind == rule.kind && parent.alert.rule().pattern == rule.pattern)
                parent.matches.insert(rule.subject(), watched);
        }
    }
    for (auto& watched : stored.rules) // the pattern may have been edited after its groups were saved
        watched.setRule(Rule(watched.alert.rule()));
    const auto events =
        TRY(connection.query("SELECT id, time_ms, kind, group_id, status, detail, delivery, error, pattern "
                             "FROM alert_event WHERE cluster_key=? ORDER BY position DESC",
                             {key}));
    for (const auto& row : events)
        if (const auto kind = kindNamed(row[2].toString()))
            stored.events.append(
                {row[0].toString(),
                 row[1].toLongLong(),
                 {},
                 Rule{.group = {}, .kind = *kind, .pattern = row[8].toString()}.withSubject(row[3].toString()),
                 static_cast<Status>(row[4].toInt()),
                 std::nullopt,
                 rewordedAlert(row[5].toString()),
                 static_cast<Delivery>(row[6].toInt()),
                 row[7].toString()});
    const auto webhooks = TRY(connection.query(
        "SELECT format, storage, heartbeat_ms, saved_ms FROM alert_webhook WHERE cluster_key=?", {key}));
    for (const auto& row : webhooks) {
        const QString storage = row[1].toString();
        stored.webhook = {static_cast<PayloadFormat>(row[0].toInt()),
                          storage == u"keychain" ? SecretStorage::Keychain
                          : storage == u"vault"  ? SecretStorage::Vault
                                                 : SecretStorage::Session,
                          row[2].toLongLong(), row[3].toLongLong()};
    }
    return stored;
}

Result<void> writeRule(store::Connection& connection, const QString& key, const WatchedRule& watched) {
    const auto& rule = watched.alert.rule();
    return connection.execute(
        "INSERT OR REPLACE INTO alert_rule(cluster_key, kind, group_id, unit, threshold, for_ms, firing_since_ms, "
        "silenced_until_ms, notified, pattern) VALUES(?,?,?,?,?,?,?,?,?,?)",
        {key, nameOf(rule.kind), rule.subject(), unitOf(rule), rule.threshold, rule.forMs,
         watched.alert.isFiring() ? QVariant(watched.alert.sinceMs()) : QVariant(), watched.silencedUntilMs,
         static_cast<int>(watched.notified), rule.pattern});
}

Result<void> deleteRule(store::Connection& connection, const QString& key, const Rule& rule) {
    return connection.execute(
        "DELETE FROM alert_rule WHERE cluster_key=? AND kind=? AND pattern=? AND (? OR group_id=?)",
        {key, nameOf(rule.kind), rule.pattern, rule.isPattern() ? 1 : 0, rule.subject()});
}

Result<void> writeWebhook(store::Connection& connection, const QString& key, const std::optional<WebhookEntry>& entry) {
    if (!entry)
        return connection.execute("DELETE FROM alert_webhook WHERE cluster_key=?", {key});
    const QString storage = entry->storage == SecretStorage::Keychain ? u"keychain"_s
                            : entry->storage == SecretStorage::Vault  ? u"vault"_s
                                                                      : u"session"_s;
    return connection.execute(
        "INSERT OR REPLACE INTO alert_webhook(cluster_key, format, storage, heartbeat_ms, saved_ms) VALUES(?,?,?,?,?)",
        {key, static_cast<int>(entry->format), storage, entry->heartbeatMs, entry->savedMs});
}

Result<void> deleteAlerts(store::Connection& connection, const QString& key) {
    TRY(connection.execute("DELETE FROM alert_rule WHERE cluster_key=?", {key}));
    TRY(connection.execute("DELETE FROM alert_event WHERE cluster_key=?", {key}));
    return writeWebhook(connection, key, std::nullopt);
}

} // namespace models::alerts
