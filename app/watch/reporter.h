#pragma once
// Tells what one monitor knows: it prints events and the state as lines of JSON, posts to the webhook that the command
// line names, and feeds the metrics. If standard output cannot be written, it ends the event loop with kFailure.

#include "app/watch/options.h"
#include "models/alerts/monitor.h"
#include "models/workbench/lease.h"

#include <QDeadlineTimer>
#include <QSet>

namespace app::watch {

class MetricsServer;

/// For so long, the first status of a rule waits for answers that are on their way.
inline constexpr std::chrono::seconds kFirstAnswersTimeout{20};

/// Each returns false, and says why on standard error, if the line could not be written.
bool printJson(const QJsonObject& json);
bool printEvent(models::alerts::Event event, const Settings& settings);
bool printState(const models::alerts::Monitor& monitor, const Settings& settings);

/// Gives the events that wait a few seconds to reach their webhooks.
void drain(const QList<const models::alerts::WebhookSender*>& senders);

class Reporter : public QObject {
public:
    /// All three must outlive it. `metrics` may be null.
    Reporter(models::alerts::Monitor& monitor, const Settings& settings, MetricsServer* metrics);

    /// For a monitor whose events other processes report too. Of those that name the same webhook, only one posts.
    void shareWebhook();
    [[nodiscard]] const models::alerts::WebhookSender& sender() const { return m_sender; }

private:
    void report(const models::alerts::Event& event);
    void printFirstStatuses();
    /// Whether this process is the one that posts to the command line's webhook.
    bool isPoster();
    void postWhatFires();
    void post(models::alerts::Event event);
    void sendHeartbeatIfDue();
    void feed(MetricsServer& server);

    models::alerts::Monitor& m_monitor;
    const Settings& m_settings;
    models::alerts::WebhookSender m_sender;
    std::optional<models::workbench::Lease> m_postingLease;
    QHash<QString, qint64> m_postedProblems; ///< The IDs of those that it has posted as firing, by alert.
    QSet<QString> m_printedRules;
    QDeadlineTimer m_firstAnswers{kFirstAnswersTimeout};
    QDeadlineTimer m_nextHeartbeat{0};
};

} // namespace app::watch
