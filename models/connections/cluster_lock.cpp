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

/// "10.0.0.7:9092" of every address that a host has; the host itself where nobody knows it, or where the far side of a
/// route does.
class Places {
public:
    QSet<QString> of(const QStringList& servers, const QString& route) {
        QSet<QString> all;
        for (const auto& server : servers) {
            const auto colon = server.lastIndexOf(u':');
            QString host = (colon < 0 ? server : server.left(colon)).toLower();
            const QString port = colon < 0 ? QStringLiteral("9092") : server.mid(colon + 1);
            if (host.startsWith(u'[') && host.endsWith(u']'))
                host = host.mid(1, host.size() - 2);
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
    const auto protects = [&](const ConnectionProfile& profile) {
        if (!profile.opensReadOnly())
            return false;
        if ((!cluster.connection.isEmpty() && profile.id == cluster.connection) ||
            (!cluster.id.isEmpty() && profile.clusterId == cluster.id))
            return true;
        if (cluster.servers.isEmpty())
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

} // namespace models::connections
