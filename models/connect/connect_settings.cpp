#include "models/connect/connect_settings.h"

#include "models/client/service_settings.h"
#include "models/connect/text.h"
#include "models/http/endpoint.h"

#include <QUrl>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

/// The settings of the cluster that --connect URL adds. No saved cluster can have this name.
constexpr QLatin1String kUnnamed("@");

bool isCloudUrl(const QString& url) {
    const QStringList path = QUrl(url).path().split(u'/', Qt::SkipEmptyParts);
    return path.size() == 6 && path[0] == u"connect" && path[1] == u"v1" && path[2] == u"environments" &&
           path[4] == u"clusters";
}

} // namespace

QList<ConnectCluster> connectClustersOf(const client::ClientConfig& config) {
    QList<ConnectCluster> clusters;
    for (auto setting = config.properties.begin(); setting != config.properties.end(); ++setting) {
        const QString name = setting.key().section(u'.', 1, 1);
        if (name.isEmpty() || setting.key() != settingsPrefix(name) + u"url"_s || setting->trimmed().isEmpty())
            continue;
        ConnectCluster cluster{name, settingsPrefix(name)};
        for (const auto& url : setting->split(u','))
            if (http::isUrl(url.trimmed()))
                cluster.urls.append(http::plainUrl(url));
        if (name == kUnnamed)
            cluster.name = cluster.urls.join(u',');
        cluster.hidden =
            config.properties.value(cluster.prefix + u"hide"_s).remove(u' ').split(u',', Qt::SkipEmptyParts);
        cluster.isCloud = isCloudUrl(cluster.urls.value(0));
        clusters.append(cluster);
    }
    std::ranges::sort(clusters, {}, &ConnectCluster::name);
    return clusters;
}

QString settingsPrefix(const QString& name) {
    return client::kConnect.prefix + name + u'.';
}

QString problemOfClusterName(const QString& name) {
    const auto isAllowed = [](QChar c) {
        return (c.unicode() < 128 && c.isLetterOrNumber()) || c == u'-' || c == u'_';
    };
    if (!name.isEmpty() && std::ranges::all_of(name, isAllowed))
        return {};
    return Text::tr("Name the Connect cluster with letters, digits, hyphens and underscores.");
}

QString problemOfUrls(const QString& urls) {
    const QStringList all = urls.split(u',', Qt::SkipEmptyParts);
    if (!all.isEmpty() && std::ranges::all_of(all, [](const QString& url) { return http::isUrl(url.trimmed()); }))
        return {};
    return Text::tr("The address of Kafka Connect must start with https:// or http://");
}

QString cloudUrl(const QString& environment, const QString& kafkaCluster) {
    return u"https://api.confluent.cloud/connect/v1/environments/%1/clusters/%2"_s.arg(environment.trimmed(),
                                                                                       kafkaCluster.trimmed());
}

bool isAddress(const QString& nameOrUrl) {
    return nameOrUrl.contains(u':') || nameOrUrl.contains(u'/');
}

void addUnnamedCluster(client::ClientConfig& config, const QString& url) {
    for (const auto& cluster : connectClustersOf(config))
        if (cluster.urls.contains(http::plainUrl(url)))
            return;
    config.set(settingsPrefix(kUnnamed) + u"url"_s, url);
}

} // namespace models::connect
