#pragma once
// A connection as the settings of Java's Kafka client, with a placeholder for each secret.

#include "models/client/client_config.h"

namespace models::applications {

struct JavaSetting {
    QString name;
    QString value;
    /// The environment variable that holds this setting's secret; empty if it has none. The secret belongs between
    /// `value` and `valueEnd`.
    QString variable = {};
    QString valueEnd = {};
    bool quotesSecret = false; ///< The secret is a quoted value of JAAS.
};

struct JavaSettings {
    QList<JavaSetting> kafka;    ///< They include bootstrap.servers and isolation.level.
    QList<JavaSetting> registry; ///< By the names of Flink's format options. Empty if there is no registry.
    QStringList notes = {};      ///< Translated sentences about what the user has to add.
};

/// `packagePrefix` precedes the names of Kafka's classes, for a jar that has relocated them.
JavaSettings javaSettingsOf(const client::ClientConfig& config, const QString& packagePrefix);

} // namespace models::applications
