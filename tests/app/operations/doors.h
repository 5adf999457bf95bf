#pragma once
// The doors to a cluster beside the command line, and a look at what came through them.

#include "models/workbench/services.h"

namespace tests {

/// The window without its widgets. Each of its actions goes through the cluster's ChangeService.
class WindowDoor {
public:
    /// Waits until the session is connected and knows its lock.
    explicit WindowDoor(const QString& key);

    models::Result<models::operations::Plan> plan(const QString& operation,
                                                  const models::operations::Arguments& arguments);
    models::Result<models::operations::Plan> plan(const models::operations::Change& change);
    models::Result<models::changes::Applied> apply(const models::operations::Plan& plan);
    /// Plans and applies it. `service` is that of the cluster, unless one is given.
    models::Result<models::changes::Applied> run(const models::operations::Change& change,
                                                 models::changes::ChangeService* service = nullptr);

    models::workbench::Services services;
    models::session::ClusterSession* session = nullptr;
    models::changes::ChangeService* changes = nullptr;
};

/// Calls the tool `query` or `plan_change` of a server that may change `cluster`, and returns all that it answers.
QJsonObject askAssistant(const QString& cluster, const models::operations::Operation& operation,
                         const models::operations::Arguments& arguments);

/// What librdkafka reads of the users' topics, the registry's log, and the offsets of the group `billing`.
struct Observed {
    QStringList layout;
    QStringList ends;
    qint64 written = 0; ///< The sum of the end offsets of the topics that are not internal.
};
Observed observe(const models::client::ClientConfig& config);

} // namespace tests
