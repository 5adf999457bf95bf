#pragma once
// Runs the alert rules of one cluster: evaluates them, records what they report and hands it to the webhook.
// Without rules it does nothing. Interface thread.

#include "models/alerts/backup_checks.h"
#include "models/alerts/broker_checks.h"
#include "models/alerts/connect_checks.h"
#include "models/alerts/history.h"
#include "models/alerts/webhook_sender.h"

#include <QMap>

namespace models::alerts {

class Monitor : public QObject {
    Q_OBJECT
public:
    /// A rule that cannot be checked for this long, although the cluster responds, is reported as Unknown.
    static constexpr qint64 kUnknownMsMax = 300'000;

    /// `session` must outlive it; `database` may be null. Reads its rules in the background; changed() follows.
    Monitor(session::ClusterSession* session, std::shared_ptr<store::Database> database, QObject* parent = nullptr);

    [[nodiscard]] bool isLoaded() const { return m_loaded; }
    /// By Rule::id().
    [[nodiscard]] const QMap<QString, WatchedRule>& rules() const { return m_rules; }
    [[nodiscard]] int count(Status status) const;
    /// Adds the rule, or replaces the one with its id. That one's silence stays, and if it is firing it still resolves.
    void set(const Rule& rule);
    void removeRule(const QString& id);
    /// Until then events are only recorded. If the alert's status has changed by then, that is notified. 0 ends it.
    void silence(const QString& id, qint64 untilMs);
    /// Deletes all rules and the history.
    void clear();
    /// Called every second and with each snapshot of the groups.
    void evaluate();
    /// For tests: replaces the wall clock.
    void setClock(std::function<qint64()> nowMs) { m_nowMs = std::move(nowMs); }

    [[nodiscard]] session::ClusterSession& clusterSession() const { return *m_session; }
    [[nodiscard]] AlertStore& alertStore() { return m_store; }
    [[nodiscard]] History& history() { return m_history; }
    [[nodiscard]] const History& history() const { return m_history; }
    [[nodiscard]] WebhookSender& webhookSender() { return m_sender; }
    [[nodiscard]] const WebhookSender& webhookSender() const { return m_sender; }

signals:
    void changed();                                    ///< the rules, or the status or silence of one
    void evaluated();                                  ///< readings may have changed
    void reported(const models::alerts::Event& event); ///< silenced ones too
    void failed(const models::Error& error);           ///< the database could not be read or written

private:
    void restore(const StoredAlerts& stored);
    void followStore(const StoredAlerts& stored);
    /// Takes the rule's new reading into account. Returns what there is to report.
    std::optional<Status> advance(WatchedRule& watched, qint64 nowMs) const;
    /// Whether another rule has already told people of the group's problem, when that had another kind.
    [[nodiscard]] bool isAnnouncedAsOtherKind(const Rule& rule) const;
    Event record(WatchedRule& watched, Status status, qint64 nowMs);
    void sendHeartbeatIfDue(qint64 nowMs);

    session::ClusterSession* m_session;
    std::function<qint64()> m_nowMs;
    AlertStore m_store;
    History m_history{m_store};
    WebhookSender m_sender;
    BrokerChecks m_checks;
    ConnectChecks m_connectChecks;
    BackupChecks m_backupChecks;
    QMap<QString, WatchedRule> m_rules;
    QTimer m_tick;
    qint64 m_heartbeatMs = 0; ///< when the last one was sent
    bool m_loaded = false;
};

} // namespace models::alerts
