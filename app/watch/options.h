#pragma once
// The options of `samsa watch`, as typed and as checked.

#include "models/alerts/webhook_sender.h"
#include "models/workbench/workbench.h"

#include <string>
#include <vector>

namespace app::watch {

struct Options {
    models::workbench::ClusterAddress cluster;
    std::string name;
    std::vector<std::string> only;
    std::vector<std::string> lags;      ///< GROUP=LIMIT
    std::vector<std::string> stalled;   ///< groups or patterns
    std::vector<std::string> stopped;   ///< groups or patterns
    std::vector<std::string> limits;    ///< ALERT=LIMIT
    std::vector<std::string> durations; ///< [ALERT=]DURATION
    std::vector<std::string> silences;  ///< [ALERT=]DURATION
    std::string webhookFile;
    std::string webhookFormat; ///< empty = by the URL
    std::string headersFile;
    std::string heartbeat;
    std::string stateInterval = "10s";
    std::string metrics;                    ///< [HOST:]PORT
    std::vector<std::string> metricsLabels; ///< NAME=VALUE
    bool noAlerts = false;
    bool state = false;
    bool testWebhook = false;
    bool once = false;
};

struct MetricsSettings {
    std::string host;
    std::uint16_t port = 0;
    QMap<QString, QString> labels = {}; ///< They are added to every series.
};

struct Settings {
    QString name;
    models::client::ClientConfig client;
    QList<models::alerts::Rule> rules;
    QMap<QString, qint64> silenceMs; ///< by rule id
    std::optional<models::alerts::Webhook> webhook;
    qint64 stateIntervalMs = 0; ///< 0 = the state is not printed
    std::optional<MetricsSettings> metrics;
};

/// Checks the options that do not depend on the cluster. It takes SAMSA_WEBHOOK_URL and SAMSA_WEBHOOK_HEADERS out of
/// the environment, so call it before opening the cluster, which may start other programs.
models::Result<Settings> settingsOf(const Options& options);
/// Fills in the name, the client and the rules.
models::Result<void> chooseRules(Settings& settings, const Options& options,
                                 const models::operations::ClusterInfo& cluster);

} // namespace app::watch
