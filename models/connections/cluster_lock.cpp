#include "models/connections/cluster_lock.h"

#include "models/client/route_settings.h"
#include "models/network/name_lookup.h"

#include <QHash>
#include <QHostAddress>
#include <QSet>
#include <algorithm>
#include <chrono>

namespace models::connections {
namespace {

using namespace std::chrono_literals;

constexpr QLatin1String kKubernetesScheme("kubernetes://");

/// The parts of a Kubernetes route. They are empty for any other.
network::Route kubernetesRouteOf(const QString& route) {
    return route.startsWith(kKubernetesScheme) ? network::Route::parse(route).value_or(network::Route())
                                               : network::Route();
}

/// One spelling for "kafka", "kafka.NS", "kafka.NS.svc" and "kafka.NS.svc.cluster.local". The short forms count only
/// inside Kubernetes, where `nameSpace` is not empty. Other hosts give an empty text.
QString serviceNameOf(const QString& host, const QString& nameSpace) {
    const QStringList labels = host.split(u'.');
    if (const auto end = labels.lastIndexOf(QLatin1String("svc")); end >= 2)
        return labels.first(end + 1).join(u'.');
    if (nameSpace.isEmpty() || labels.size() > 2 || host.contains(u':') || host == QLatin1String("localhost"))
        return {};
    return (labels.size() == 1 ? host + u'.' + nameSpace : host) + QLatin1String(".svc");
}

/// Whether equal addresses say nothing about these two clusters. A context tells which Kubernetes cluster is meant. If
/// only one side has a context, the addresses count unless the clusters' IDs are known to differ.
bool areApart(const ConnectionProfile& profile, const ClusterIdentity& cluster) {
    const QString own = kubernetesRouteOf(profile.config.properties.value(client::kRouteSetting)).context;
    const QString other = kubernetesRouteOf(cluster.route).context;
    if (own == other)
        return false;
    return (!own.isEmpty() && !other.isEmpty()) ||
           (!profile.clusterId.isEmpty() && !cluster.id.isEmpty() && profile.clusterId != cluster.id);
}

/// Which cluster a connection changes through its provider's API. Empty if it names none.
QStringList nameAtProvider(const ConnectionProfile& profile) {
    QStringList parts;
    for (const char* name : {"provider.name", "provider.project", "provider.cluster"})
        parts.append(profile.config.properties.value(QLatin1String(name)).trimmed());
    return parts.last().isEmpty() ? QStringList() : parts;
}

/// "10.0.0.7:9092" of every address that a host has; the host itself where nobody knows it, or where the far side of a
/// route does.
class Places {
public:
    QSet<QString> of(const QStringList& servers, const QString& route) {
        QSet<QString> all;
        const QString nameSpace = kubernetesRouteOf(route).nameSpace;
        for (const auto& server : servers) {
            const auto colon = server.lastIndexOf(u':');
            QString host = (colon < 0 ? server : server.left(colon)).toLower();
            const QString port = colon < 0 ? QStringLiteral("9092") : server.mid(colon + 1);
            if (host.startsWith(u'[') && host.endsWith(u']'))
                host = host.mid(1, host.size() - 2);
            if (const QString service = serviceNameOf(host, nameSpace); !service.isEmpty())
                all.insert(service + u':' + port);
            if (!nameSpace.isEmpty() && !host.contains(u'.') && host != QLatin1String("localhost"))
                continue; // The bare name means something else in every namespace.
            if (!route.isEmpty()) {
                // Only what the far side calls itself is another machine by another route.
                const bool itself = host == QLatin1String("localhost") || QHostAddress(host).isLoopback();
                all.insert((itself ? route + QStringLiteral(" localhost") : host) + u':' + port);
                continue;
            }
            if (!m_known.contains(host))
                m_known.insert(host, network::lookUp(host, m_deadline, -1).value_or(QStringList()) << host);
            for (const auto& address : m_known.value(host))
                all.insert((address == QLatin1String("::1") ? QStringLiteral("127.0.0.1") : address) + u':' + port);
        }
        return all;
    }

private:
    const std::chrono::steady_clock::time_point m_deadline = std::chrono::steady_clock::now() + 5s;
    QHash<QString, QStringList> m_known;
};

} // namespace

QList<ConnectionProfile> locksOn(const QList<ConnectionProfile>& profiles, const ClusterIdentity& cluster) {
    Places places;
    std::optional<QSet<QString>> wanted;
    const auto used = std::ranges::find(profiles, cluster.connection, &ConnectionProfile::id);
    const QStringList atProvider = used == profiles.end() ? QStringList() : nameAtProvider(*used);
    const auto protects = [&](const ConnectionProfile& profile) {
        if (!profile.opensReadOnly())
            return false;
        if ((!cluster.connection.isEmpty() && profile.id == cluster.connection) ||
            (!cluster.id.isEmpty() && profile.clusterId == cluster.id))
            return true;
        if (!atProvider.isEmpty() && nameAtProvider(profile) == atProvider)
            return true;
        if (cluster.servers.isEmpty() || areApart(profile, cluster))
            return false;
        if (!wanted)
            wanted = places.of(cluster.servers, cluster.route);
        return places.of(profile.config.servers(), profile.config.properties.value(client::kRouteSetting))
            .intersects(*wanted);
    };
    QList<ConnectionProfile> locks;
    std::ranges::copy_if(profiles, std::back_inserter(locks), protects);
    std::ranges::stable_sort(locks, std::greater(), [&cluster](const ConnectionProfile& profile) {
        return std::pair(profile.access(), profile.id == cluster.connection);
    });
    return locks;
}

QString keyOfAddress(const client::ClientConfig& config) {
    const QString route = config.properties.value(client::kRouteSetting);
    return route.startsWith(kKubernetesScheme) ? route + u' ' + config.bootstrapServers : config.bootstrapServers;
}

client::ClientConfig addressOfKey(const QString& key) {
    if (!key.startsWith(kKubernetesScheme))
        return {key, {}, {}};
    return {key.section(u' ', 1), {{client::kRouteSetting, key.section(u' ', 0, 0)}}, {}};
}

} // namespace models::connections
