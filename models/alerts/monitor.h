#pragma once
// Runs the alert rules of one cluster: it follows the records of problems, keeps the history of what it announced, and
// hands that to the webhook. It measures nothing and has no clock; the cluster's Watcher evaluates it. Interface
// thread.

#include "models/alerts/history.h"
#include "models/alerts/webhook_sender.h"

#include <QMap>

namespace models::session {
class ClusterSession;
}

namespace models::alerts {

class Monitor : public QObject {
    Q_OBJECT
public:
    /// `session` must outlive it, and `database` may be null. It reads its rules in the background; changed() follows.
    Monitor(session::ClusterSession* session, std::shared_ptr<store::Database> database, QObject* parent = nullptr);

    [[nodiscard]] bool isLoaded() const { return m_isLoaded; }
    /// By Rule::id().
    [[nodiscard]] const QMap<QString, WatchedRule>& rules() const { return m_rules; }
    /// The number of rules with this status, without those that rest.
    [[nodiscard]] int count(Status status) const;
    /// Saves the rule, in place of the one with its ID. Its alerts keep firing until they are seen to end.
    void set(const Rule& rule);
    void removeRule(const QString& id);
    /// Each rule runs as `adjust` returns it, which must keep its ID. The saved rules stay as they are.
    void setAdjustment(std::function<Rule(const Rule&)> adjust);
    /// For a monitor without a database: the alerts that another process has announced count as firing here too.
    void adopt(const QList<Announcement>& announced) { m_announcements.restore(announced); }
    /// Deletes all rules and the history without announcing anything, for a cluster that was removed.
    void clear();

    /// A monitor is in charge from the start. Of the processes that watch one cluster, only one may be. The others
    /// know the status of each rule and follow the stored history, but announce nothing. One that takes charge first
    /// reads what was announced, and then posts what its predecessor could not deliver. The writes of one that gives
    /// up are in the database's queue, and must be done before another takes over.
    void setInCharge(bool isInCharge);
    [[nodiscard]] bool isInCharge() const { return m_charge != Charge::Elsewhere; }

    /// Brings the rules up to date with the session's problems, and announces what is due.
    void evaluate(qint64 nowMs);
    /// The rule's present status as events, which are neither recorded nor sent. The last one is about the whole rule.
    /// If its pattern has a wildcard, one for each alert comes before that.
    [[nodiscard]] QList<Event> statusEvents(const WatchedRule& watched, qint64 nowMs) const;
    /// The alerts that were announced, by any process, and whose problems this one has seen too. `isWanted` gets the
    /// Event::alertKey() of each.
    [[nodiscard]] QList<Event> firingEvents(const std::function<bool(const QString&)>& isWanted, qint64 nowMs) const;

    /// The event that says that the rules are being checked, or nothing if they are not.
    [[nodiscard]] std::optional<Event> heartbeat(qint64 nowMs) const;

    [[nodiscard]] session::ClusterSession& clusterSession() const { return *m_session; }
    [[nodiscard]] AlertStore& alertStore() { return m_store; }
    [[nodiscard]] History& history() { return m_history; }
    [[nodiscard]] const History& history() const { return m_history; }
    [[nodiscard]] WebhookSender& webhookSender() { return m_sender; }
    [[nodiscard]] const WebhookSender& webhookSender() const { return m_sender; }

signals:
    void changed();    ///< The rules have changed, the status of one, or who is in charge.
    void evaluating(); ///< This is the last moment to take the charge away before something is announced.
    void evaluated();  ///< The alerts and their figures may have changed.
    /// It is also emitted for what the process in charge has announced, once that shows in the stored history.
    void reported(const models::alerts::Event& event);
    void failed(const models::Error& error); ///< The database could not be read or written.

private:
    enum class Charge {
        Elsewhere,
        Reading,  ///< It is in charge, and waits to learn what was announced.
        Resuming, ///< It has yet to post what was left undelivered.
        Announcing,
    };

    void take(const StoredAlerts& stored);
    /// Derives the running rules from the saved ones, and subscribes to their problems. Returns whether they changed.
    bool applyRules();
    void resumeDelivery(qint64 nowMs);
    QList<News> followRecords(qint64 nowMs);
    [[nodiscard]] Event eventOf(const News& news, qint64 nowMs) const;
    void sendHeartbeatIfDue(qint64 nowMs);

    session::ClusterSession* m_session;
    AlertStore m_store;
    History m_history{m_store};
    WebhookSender m_sender;
    QList<Rule> m_saved; ///< With those that a production connection gets by default.
    std::function<Rule(const Rule&)> m_adjust;
    QMap<QString, WatchedRule> m_rules;
    Announcements m_announcements;
    Charge m_charge = Charge::Reading;
    qint64 m_firstRoundMs = 0; ///< A record that was last seen before this time may have ended long ago.
    qint64 m_lastRoundMs = 0;
    qint64 m_resumedMs = 0;   ///< The first round after the last break.
    qint64 m_heartbeatMs = 0; ///< When the last one was sent.
    bool m_isLoaded = false;
};

} // namespace models::alerts
