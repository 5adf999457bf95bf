#include "models/alerts/alert_rows.h"

#include "models/alerts/stored_event.h"

namespace models::alerts {

using namespace Qt::StringLiterals;
using secrets::SecretStorage;

namespace {

/// Reads the kind and the pattern in the row's first two columns. A kind of a newer Samsa gives nothing.
std::optional<Rule> ruleNamedIn(const store::Row& row) {
    const auto kind = problems::problemKindOf(row[0].toString());
    return kind ? std::optional(defaultRule(*kind, row[1].toString())) : std::nullopt;
}

Result<void> readRuleRows(store::Connection& connection, const QString& key, StoredAlerts& stored) {
    const auto rows = TRY(connection.query("SELECT kind, pattern, unit, threshold, for_ms, muted_until_ms, recommended "
                                           "FROM alert_rule WHERE cluster_key=? ORDER BY kind, pattern",
                                           {key}));
    for (const auto& row : rows) {
        if (const auto named = ruleNamedIn(row))
            stored.rows.append({named->kind, named->pattern, storedUnit(named->kind, row[2].toString()),
                                row[3].toLongLong(), row[4].toLongLong(), row[5].toLongLong(), row[6].toBool()});
    }
    const auto removed = TRY(connection.query("SELECT kind, pattern FROM alert_removed WHERE cluster_key=?", {key}));
    for (const auto& row : removed) {
        if (const auto named = ruleNamedIn(row))
            stored.removedIds.append(named->id());
    }
    stored.isProduction = !TRY(connection.query("SELECT 1 FROM connection WHERE id=? AND production", {key})).isEmpty();
    return {};
}

Result<QList<Announcement>> readAnnouncements(store::Connection& connection, const QString& key) {
    const auto rows = TRY(connection.query("SELECT kind, pattern, subject, status, problem_id, start_ms, time_ms "
                                           "FROM alert_announced WHERE cluster_key=? ORDER BY time_ms, subject",
                                           {key}));
    QList<Announcement> announcements;
    for (const auto& row : rows) {
        if (const auto rule = ruleNamedIn(row))
            announcements.append({*rule, row[2].toString(), static_cast<Status>(row[3].toInt()), row[4].toLongLong(),
                                  row[5].toLongLong(), row[6].toLongLong()});
    }
    return announcements;
}

Result<QList<Event>> readEvents(store::Connection& connection, const QString& key) {
    const auto rows =
        TRY(connection.query("SELECT kind, pattern, subject, id, time_ms, status, detail, delivery, error, "
                             "data FROM alert_event WHERE cluster_key=? ORDER BY position DESC",
                             {key}));
    QList<Event> events;
    for (const auto& row : rows) {
        if (const auto rule = ruleNamedIn(row))
            events.append(withStoredData({.id = row[3].toString(),
                                          .timeMs = row[4].toLongLong(),
                                          .rule = *rule,
                                          .subject = row[2].toString(),
                                          .status = static_cast<Status>(row[5].toInt()),
                                          .text = row[6].toString(),
                                          .delivery = static_cast<Delivery>(row[7].toInt()),
                                          .deliveryError = row[8].toString()},
                                         row[9].toString()));
    }
    return events;
}

} // namespace

QList<Rule> StoredAlerts::rulesFor(const client::ClientConfig& config) const {
    QList<Rule> rules = rows;
    for (const Rule& rule : isProduction ? recommendedRules(config) : QList<Rule>()) {
        if (!removedIds.contains(rule.id()) && std::ranges::count(rows, rule.id(), &Rule::id) == 0)
            rules.append(rule);
    }
    std::ranges::sort(rules, {}, &Rule::id);
    return rules;
}

QString webhookOwner(const QString& clusterKey) {
    return u"webhook:"_s + clusterKey;
}

Result<StoredAlerts> readAlerts(store::Connection& connection, const QString& key) {
    StoredAlerts stored;
    TRY(readRuleRows(connection, key, stored));
    stored.announcements = TRY(readAnnouncements(connection, key));
    stored.events = TRY(readEvents(connection, key));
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

Result<void> writeRule(store::Connection& connection, const QString& key, const Rule& rule) {
    return connection.execute("INSERT OR REPLACE INTO alert_rule(cluster_key, kind, pattern, unit, threshold, for_ms, "
                              "muted_until_ms, recommended) VALUES(?,?,?,?,?,?,?,?)",
                              {key, nameOf(rule.kind), rule.pattern, nameOf(rule.unit), rule.limit, rule.forMs,
                               rule.mutedUntilMs, rule.isRecommended});
}

Result<void> deleteRule(store::Connection& connection, const QString& key, const Rule& rule) {
    const QList<QVariant> name{key, nameOf(rule.kind), rule.pattern};
    TRY(connection.execute("DELETE FROM alert_rule WHERE cluster_key=? AND kind=? AND pattern=?", name));
    return connection.execute("INSERT OR IGNORE INTO alert_removed(cluster_key, kind, pattern) VALUES(?,?,?)", name);
}

Result<void> writeAnnouncements(store::Connection& connection, const QString& key, const QList<Announcement>& all) {
    TRY(connection.execute("DELETE FROM alert_announced WHERE cluster_key=?", {key}));
    QList<QList<QVariant>> rows;
    for (const Announcement& each : all)
        rows.append({key, nameOf(each.rule.kind), each.rule.pattern, each.subject, static_cast<int>(each.status),
                     each.problemId, each.startMs, each.timeMs});
    return connection.executeEach("INSERT OR REPLACE INTO alert_announced(cluster_key, kind, pattern, subject, status, "
                                  "problem_id, start_ms, time_ms) VALUES(?,?,?,?,?,?,?,?)",
                                  rows);
}

Result<void> writeEvents(store::Connection& connection, const QString& key, const QList<Event>& events) {
    QList<QList<QVariant>> rows;
    for (const Event& event : events)
        rows.append({key, event.id, event.timeMs, nameOf(event.rule.kind), event.rule.pattern, event.subject,
                     static_cast<int>(event.status), event.text, static_cast<int>(event.delivery),
                     storedDataOf(event)});
    TRY(connection.executeEach("INSERT INTO alert_event(cluster_key, id, time_ms, kind, pattern, subject, status, "
                               "detail, delivery, error, data) VALUES(?,?,?,?,?,?,?,?,?,'',?)",
                               rows));
    return connection.execute(
        "DELETE FROM alert_event WHERE position IN "
        "(SELECT position FROM alert_event WHERE cluster_key=? ORDER BY position DESC LIMIT -1 OFFSET ?)",
        {key, kHistoryEventsMax});
}

Result<void> writeDelivery(store::Connection& connection, const QString& key, const Event& event) {
    return connection.execute("UPDATE alert_event SET delivery=?, error=? WHERE cluster_key=? AND id=?",
                              {static_cast<int>(event.delivery), event.deliveryError, key, event.id});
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
    TRY(connection.execute("DELETE FROM alert_removed WHERE cluster_key=?", {key}));
    TRY(connection.execute("DELETE FROM alert_event WHERE cluster_key=?", {key}));
    TRY(writeAnnouncements(connection, key, {}));
    return writeWebhook(connection, key, std::nullopt);
}

} // namespace models::alerts
