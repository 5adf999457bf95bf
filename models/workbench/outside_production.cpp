#include "models/workbench/outside_production.h"

#include "models/client/route_settings.h"
#include "models/connections/cluster_lock.h"
#include "models/localcluster/local_cluster.h"
#include "models/store/peek.h"
#include "models/store/state_paths.h"
#include "models/workbench/text.h"

namespace models::workbench {
namespace {

using connections::ConnectionProfile;

/// All saved connections, or none if none of them is marked production.
Result<QList<ConnectionProfile>> connectionsIfAnyIsProduction(Workbench& workbench) {
    if (store::isKnownEmpty(store::databasePath(), "connection"))
        return QList<ConnectionProfile>();
    const auto profile = TRY(workbench.open({}));
    const auto saved = TRY(connections::storedProfiles(*TRY(profile->backend<store::Database>())));
    return std::ranges::any_of(saved, &ConnectionProfile::production) ? saved : QList<ConnectionProfile>();
}

/// False for a name that does not exist.
bool isOutsideProduction(Workbench& workbench, const QList<ConnectionProfile>& saved, const QString& name) {
    const auto cluster = workbench.open({.name = name, .onlyIdentity = true});
    if (!cluster)
        return false;
    const auto info = (*cluster)->info();
    connections::ClusterIdentity identity{
        {}, info.config.servers(), info.config.properties.value(client::kRouteSetting), info.key};
    if (const auto own = std::ranges::find(saved, info.key, &ConnectionProfile::id); own != saved.end())
        identity.id = own->clusterId;
    else if (const auto local = localcluster::findCluster(info.name))
        identity.id = local->clusterId;
    return std::ranges::none_of(connections::locksOn(saved, identity), &ConnectionProfile::production);
}

Error noSuchCluster(Workbench& workbench, const QString& name) {
    const auto names = namesOutsideProduction(workbench);
    if (!names)
        return names.error();
    return {ErrorCode::NotFound, name,
            names->isEmpty() ? Text::tr("no cluster is available under this name, nor under any other")
                             : Text::tr("no cluster is available under this name; choose one of %1")
                                   .arg(names->join(QLatin1String(", "))),
            0};
}

} // namespace

Result<QStringList> namesOutsideProduction(Workbench& workbench) {
    auto names = TRY(workbench.clusterNames());
    const auto saved = TRY(connectionsIfAnyIsProduction(workbench));
    if (!saved.isEmpty())
        names.removeIf([&](const QString& name) { return !isOutsideProduction(workbench, saved, name); });
    return names;
}

Result<void> requireOutsideProduction(Workbench& workbench, const QString& name) {
    const auto saved = TRY(connectionsIfAnyIsProduction(workbench));
    if (!saved.isEmpty() && !isOutsideProduction(workbench, saved, name))
        return std::unexpected(noSuchCluster(workbench, name));
    return {};
}

Result<std::shared_ptr<Cluster>> openOutsideProduction(Workbench& workbench, const ClusterAddress& address) {
    if (address.isEmpty() || TRY(connectionsIfAnyIsProduction(workbench)).isEmpty())
        return workbench.open(address);
    if (!address.name
             .isEmpty()) // This comes first, so that nothing logs in to a cluster that is known to be production.
        TRY(requireOutsideProduction(workbench, address.name));
    auto cluster = TRY(workbench.open(address));
    const auto lock = TRY(cluster->lock());
    if (!lock || !lock->production)
        return cluster;
    if (!address.name.isEmpty())
        return std::unexpected(noSuchCluster(workbench, address.name));
    return fail(ErrorCode::Refused, {},
                Text::tr("this is a production cluster, which is offered only if the user names its connection (-c)"));
}

} // namespace models::workbench
