#pragma once
// The Connect clusters that a connection names. Each has its settings under "connect.NAME.", followed by the names in
// models/client/endpoint_settings.h. Nothing here touches a file or the network.

#include "models/client/client_config.h"

namespace models::connect {

struct ConnectCluster {
    QString name;            ///< For a cluster that was given with --connect URL, the URL.
    QString prefix = {};     ///< "connect.NAME."
    QStringList urls = {};   ///< Its workers, without logins and final slashes.
    bool isCloud = false;    ///< Confluent Cloud, which is recognized by the path of its URL.
    QStringList hidden = {}; ///< The settings of connectors that "connect.NAME.hide" declares to be secrets.
    bool operator==(const ConnectCluster&) const = default;
};

/// Sorted by name.
QList<ConnectCluster> connectClustersOf(const client::ClientConfig& config);
/// "connect.NAME."
QString settingsPrefix(const QString& name);
/// A translated sentence, or an empty text. A name has only letters, digits, hyphens and underscores.
QString problemOfClusterName(const QString& name);
/// A translated sentence, or an empty text. Several URLs are separated by commas.
QString problemOfUrls(const QString& urls);
/// https://api.confluent.cloud/connect/v1/environments/ENVIRONMENT/clusters/CLUSTER
QString cloudUrl(const QString& environment, const QString& kafkaCluster);

/// Whether the value of --connect is an address instead of a name.
bool isAddress(const QString& nameOrUrl);
/// Makes sure that `config` has a Connect cluster at this URL. One that is added gets no saved login.
void addUnnamedCluster(client::ClientConfig& config, const QString& url);

} // namespace models::connect
