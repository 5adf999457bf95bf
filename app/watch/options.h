#pragma once
// Checks the options of `samsa watch`, which app/commands/watch_options.cpp declares. rule_options.h has those for
// rules.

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
    QString name; ///< If it is set, it replaces the cluster's name in what is printed and posted.
    std::optional<models::alerts::Webhook> webhook;
    qint64 stateIntervalMs = 0; ///< With 0, the state is not printed.
    std::optional<MetricsSettings> metrics;
};

/// It takes SAMSA_WEBHOOK_URL and SAMSA_WEBHOOK_HEADERS out of the environment, so call it before opening a cluster,
/// which may start other programs.
models::Result<Settings> settingsOf(const Arguments& given);

} // namespace app::watch
