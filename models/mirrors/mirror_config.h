#pragma once
// Writes MirrorMaker's configuration for one flow. The result contains no secret, only references to environment
// variables. These functions ask no cluster.

#include "models/client/client_config.h"

namespace models::mirrors {

struct MirrorEnd {
    QString alias;
    client::ClientConfig config = {};
    int brokers = -1;   ///< -1 if it is not known.
    int minInSync = -1; ///< The brokers' min.insync.replicas, or -1 if it is not known.
};

struct MirrorSpec {
    enum class Form { Properties, Connectors };
    MirrorEnd source;
    MirrorEnd target;
    Form form = Form::Properties;
    QStringList topics = {}; ///< Names, in which * stands for any text. Empty means all.
    QStringList groups = {};
    bool keepsNames = false; ///< Whether to use IdentityReplicationPolicy.
    QString separator = QStringLiteral(".");
    int intervalSeconds = 10; ///< Between checkpoints. New topics and groups are found within six times as long.
};

struct MirrorConfig {
    QString text;
    QStringList notes = {}; ///< Sentences about what the user must still do or know.
};

/// Invalid if an alias or the separator cannot work.
Result<MirrorConfig> writeMirrorConfig(const MirrorSpec& spec);
/// An alias that resembles a cluster's name and does not contain the separator.
QString aliasFor(const QString& clusterName, const QString& separator);

} // namespace models::mirrors
