#pragma once
// Checks the options of `samsa watch`, which app/commands/watch_options.cpp declares.

#include "models/alerts/webhook_sender.h"
#include "models/workbench/workbench.h"

#include <string>

namespace app::watch {

using models::operations::Arguments;
using models::workbench::ClusterAddress;

struct MetricsSettings {
    std::string host;
    std::uint16_t port = 0;
    QMap<QString, QString> labels = {}; ///< They are added to every series.
};

struct Settings {
    QString name;
    models::client::ClientConfig client;
    QList<models::alerts::Rule> rules;
    std::optional<models::alerts::Webhook> webhook;
    qint64 stateIntervalMs = 0; ///< 0 = the state is not printed
    std::optional<MetricsSettings> metrics;
};

/// Checks the options that do not depend on the cluster. It takes SAMSA_WEBHOOK_URL and SAMSA_WEBHOOK_HEADERS out of
/// the environment, so call it before opening the cluster, which may start other programs.
models::Result<Settings> settingsOf(const Arguments& given);
/// Fills in the name, the client and the rules.
models::Result<void> chooseRules(Settings& settings, const Arguments& given, const ClusterAddress& address,
                                 const models::operations::ClusterInfo& cluster);

} // namespace app::watch
