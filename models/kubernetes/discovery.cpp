#include "models/kubernetes/discovery.h"

#include "models/kubernetes/platforms.h"
#include "models/kubernetes/settings.h"
#include "models/kubernetes/text.h"

#include <QJsonArray>
#include <QUrl>
#include <algorithm>
#include <thread>

namespace models::kubernetes {

using namespace Qt::StringLiterals;

namespace {

/// The objects of one kind that the user's role may see.
struct ResourceListing {
    QList<QJsonObject> items = {};
    QStringList searched = {};         ///< The namespaces that were searched one by one. Empty if one call sufficed.
    std::optional<Error> refusal = {}; ///< Why one of those, or the only one, is missing.
    std::optional<Error> failure = {}; ///< An error that makes the whole search fail.
};

/// Lists a resource in `nameSpace`. If that means all namespaces and is forbidden, it tries each of `fallbacks`.
ResourceListing listResource(const network::Kubectl& kubectl, const QString& resource, const QString& nameSpace,
                             const QStringList& fallbacks) {
    ResourceListing listing;
    const auto add = [&](const QString& place) {
        const auto items = kubectl.list(resource, place);
        if (items)
            listing.items += *items;
        else if (items.error().code == ErrorCode::NotAuthorized)
            listing.refusal = items.error();
        else if (items.error().code != ErrorCode::Unsupported)
            listing.failure = items.error();
    };
    add(nameSpace);
    if (!listing.refusal || !nameSpace.isEmpty())
        return listing;
    listing = {.searched = fallbacks};
    listing.searched.removeDuplicates();
    for (const auto& place : std::as_const(listing.searched))
        if (!listing.failure)
            add(place);
    return listing;
}

Result<KubeContext> resolveContext(const QString& name, const KubectlLimits& limits) {
    const auto contexts = TRY(listContexts(limits));
    QStringList names;
    for (const auto& context : contexts) {
        if (name.isEmpty() ? context.isCurrent : context.name == name)
            return context;
        names.append(context.name);
    }
    if (names.isEmpty())
        return fail(ErrorCode::Invalid, u"kubectl config"_s,
                    Text::tr("Your kubeconfig has no contexts. Get one from the administrator of the Kubernetes "
                             "cluster, or set the variable KUBECONFIG."));
    const QString choices = names.mid(0, 10).join(u", "_s) + (names.size() > 10 ? u", …"_s : QString());
    return fail(ErrorCode::Invalid, u"kubectl config"_s,
                name.isEmpty()
                    ? Text::tr("Your kubeconfig has no current context. Choose one of these: %1.").arg(choices)
                    : Text::tr("Your kubeconfig has no context named %1. Choose one of these: %2.").arg(name, choices));
}

/// Says what a listing lacks. `subject` is the name of its resource.
void noteGaps(Discovery& discovery, const ResourceListing& listing, const QString& subject) {
    if (!listing.searched.isEmpty())
        discovery.notes.append(Text::tr("The list is partial: your role is not allowed to list all namespaces, so only "
                                        "these were searched: %1. Name another namespace to search it.")
                                   .arg(listing.searched.join(u", "_s)));
    if (listing.refusal)
        discovery.notes.append(Text::tr("Could not list %1. %2").arg(subject, listing.refusal->why));
}

int listenerRank(const FoundCluster& cluster, const Listener& listener) {
    const bool canLogIn = !needsLogin(listener) || !usersFor(cluster, listener).isEmpty();
    return (listener.bootstrapServers.isEmpty() ? 0 : 8) + (canLogIn ? 4 : 0) + (listener.isExternal ? 0 : 2) +
           (listener.tls ? 1 : 0);
}

} // namespace

Result<QList<KubeContext>> listContexts(const KubectlLimits& limits) {
    // Without --raw, kubectl leaves out keys and tokens, but not a login in a server's URL.
    const QJsonObject config = TRY(network::Kubectl({}, limits).json({u"config"_s, u"view"_s, u"--output=json"_s}));
    QHash<QString, QString> servers;
    for (const QJsonValue cluster : config[u"clusters"].toArray())
        servers.insert(cluster[u"name"].toString(),
                       QUrl(cluster[u"cluster"][u"server"].toString()).toString(QUrl::RemoveUserInfo));
    QList<KubeContext> contexts;
    for (const QJsonValue context : config[u"contexts"].toArray())
        contexts.append({.name = context[u"name"].toString(),
                         .server = servers.value(context[u"context"][u"cluster"].toString()),
                         .nameSpace = context[u"context"][u"namespace"].toString(),
                         .isCurrent = context[u"name"] == config[u"current-context"]});
    std::ranges::sort(contexts, {}, &KubeContext::name);
    return contexts;
}

Result<Discovery> findClusters(const QString& contextName, const QString& nameSpace, const KubectlLimits& limits) {
    const auto context = TRY(resolveContext(contextName, limits));
    const network::Kubectl kubectl(context.name, limits);
    const QStringList own{context.nameSpace.isEmpty() ? u"default"_s : context.nameSpace};
    // The first call goes alone, so that a login plug-in runs once and the others find its token.
    const auto kafkas = listResource(kubectl, kKafkaResource, nameSpace, own);
    if (kafkas.failure)
        return std::unexpected(*kafkas.failure);

    QStringList nearby = kafkas.items.isEmpty() ? own : QStringList(), userPlaces;
    for (const auto& kafka : kafkas.items) {
        nearby.append(metadataNamespace(kafka));
        userPlaces.append(strimziUserNamespace(kafka));
    }
    userPlaces.removeDuplicates();
    ResourceListing services, confluent, users, connects;
    {
        const QString confluentResource = u"kafkas.platform.confluent.io"_s;
        const std::jthread first([&] { services = listResource(kubectl, u"services"_s, nameSpace, nearby); });
        const std::jthread second([&] { confluent = listResource(kubectl, confluentResource, nameSpace, own); });
        if (!kafkas.items.isEmpty()) {
            const std::jthread third(
                [&] { connects = listResource(kubectl, kKafkaConnectResource, nameSpace, nearby); });
            users = listResource(kubectl, kKafkaUserResource, userPlaces.size() == 1 ? userPlaces.first() : QString(),
                                 userPlaces);
            users.searched.clear(); // No other namespace has users of these clusters.
        }
    }
    for (const auto* listing : {&services, &confluent, &users, &connects})
        if (listing->failure)
            return std::unexpected(*listing->failure);

    Discovery discovery;
    auto& clusters = discovery.clusters;
    for (const auto& kafka : kafkas.items) {
        clusters.append(readStrimziCluster(kafka, users.items, connects.items));
        clusters.last().usersKnown = !users.refusal;
    }
    for (const auto& kafka : std::as_const(confluent.items))
        clusters.append(readConfluentCluster(kafka));
    clusters += readChartClusters(services.items, clusters);
    if (clusters.isEmpty() && services.refusal) {
        auto error = kafkas.refusal.value_or(*services.refusal);
        if (nameSpace.isEmpty())
            error.why = Text::tr("Name the namespace that has your Kafka cluster. %1").arg(error.why);
        return std::unexpected(error);
    }

    noteGaps(discovery, kafkas, u"Kafka (Strimzi)"_s);
    noteGaps(discovery, confluent, u"Kafka (Confluent)"_s);
    noteGaps(discovery, users, u"KafkaUser"_s);
    noteGaps(discovery, connects, u"KafkaConnect"_s);
    noteGaps(discovery, services, u"Service"_s);
    for (auto& cluster : clusters) {
        cluster.context = context.name;
        const auto details =
            cluster.platform == Platform::Bitnami ? readBitnamiDetails(kubectl, cluster) : Result<void>();
        if (!details && details.error().code == ErrorCode::Cancelled)
            return std::unexpected(details.error());
        if (!details)
            discovery.notes.append(
                Text::tr("Could not read the security settings of %1. %2").arg(cluster.name, details.error().why));
    }
    addHttpServices(clusters, services.items);
    std::ranges::sort(clusters, {}, [](const FoundCluster& each) { return std::pair(each.nameSpace, each.name); });
    discovery.notes.removeDuplicates();
    discovery.isPartial = !discovery.notes.isEmpty();
    return discovery;
}

QList<ClusterUser> usersFor(const FoundCluster& cluster, const Listener& listener) {
    QList<ClusterUser> users;
    for (const auto& user : cluster.users)
        if (needsLogin(listener) && user.authentication == listener.authentication && !user.secret.isEmpty())
            users.append(user);
    return users;
}

bool needsLogin(const Listener& listener) {
    return listener.authentication != Authentication::None && listener.authentication != Authentication::Unknown;
}

qsizetype preferredListener(const FoundCluster& cluster) {
    const auto& all = cluster.listeners;
    const auto best =
        std::ranges::max_element(all, {}, [&cluster](const Listener& each) { return listenerRank(cluster, each); });
    return best == all.end() ? -1 : best - all.begin();
}

QString platformText(Platform platform) {
    switch (platform) {
    case Platform::Strimzi:
        return u"Strimzi"_s;
    case Platform::Bitnami:
        return u"Bitnami"_s;
    case Platform::Confluent:
        return u"Confluent for Kubernetes"_s;
    case Platform::Other:
        break;
    }
    return Text::tr("Headless service");
}

QString securityText(const Listener& listener) {
    const QString transport = listener.tls ? u"TLS"_s : Text::tr("No TLS");
    switch (listener.authentication) {
    case Authentication::None:
        return Text::tr("%1, no login").arg(transport);
    case Authentication::Tls:
        return Text::tr("%1, client certificate").arg(transport);
    case Authentication::Scram512:
        return transport + u", SCRAM-SHA-512"_s;
    case Authentication::Scram256:
        return transport + u", SCRAM-SHA-256"_s;
    case Authentication::Plain:
        return transport + u", PLAIN"_s;
    case Authentication::OAuth:
        return transport + u", OAuth"_s;
    case Authentication::Custom:
        return Text::tr("%1, custom login").arg(transport);
    case Authentication::Unknown:
        break;
    }
    return Text::tr("Unknown");
}

QString serviceKindText(ClusterService::Kind kind) {
    switch (kind) {
    case ClusterService::Kind::Registry:
        return Text::tr("Schema registry");
    case ClusterService::Kind::Connect:
        return u"Kafka Connect"_s;
    case ClusterService::Kind::Ksql:
        return u"ksqlDB"_s;
    case ClusterService::Kind::Prometheus:
        break;
    }
    return u"Prometheus"_s;
}

} // namespace models::kubernetes
