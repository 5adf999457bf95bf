// Confluent Cloud: a cluster and its environment's schema registry each take their own API key, whose secret can be
// read only when the key is created.

#include "models/discovery/finder_parts.h"

#include <QRegularExpression>

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

QList<Field> confluentKeyFields(bool hasRegistry) {
    QList<Field> fields{
        {.setting = field::kUser, .label = Text::tr("Kafka API key"), .variables = {u"KAFKA_API_KEY"_s}},
        {.setting = field::kPassword,
         .label = Text::tr("Kafka API secret"),
         .secret = true,
         .variables = {u"KAFKA_API_SECRET"_s}}};
    if (hasRegistry)
        fields += {{.setting = field::kRegistryUser,
                    .label = Text::tr("Registry API key"),
                    .help = Text::tr("Leave it empty to connect without the schema registry."),
                    .required = false,
                    .variables = {u"SCHEMA_REGISTRY_API_KEY"_s}},
                   {.setting = field::kRegistryPassword,
                    .label = Text::tr("Registry API secret"),
                    .secret = true,
                    .required = false,
                    .variables = {u"SCHEMA_REGISTRY_API_SECRET"_s}}};
    return fields;
}

class ConfluentFinder final : public Finder {
public:
    ConfluentFinder(const client::ClientConfig& signIn, const RestClientPtr& rest)
        : Finder(signIn, rest) {}

private:
    Result<ClusterList> readClusters() override {
        const auto environments = TRY(rest().list(
            {.path = u"/org/v2/environments?page_size=100"_s, .what = Text::tr("list Confluent Cloud's environments")},
            u"data"_s));
        const QStringList ids = textsOf(environments, u"id"_s);
        return readEach(ids, [&](const QString& id) {
            return readEnvironment(id, environments.at(ids.indexOf(id))[u"display_name"].toString(id));
        });
    }

    Result<ClusterList> readEnvironment(const QString& id, const QString& name) {
        const auto clusters = TRY(rest().list({.path = u"/cmk/v2/clusters?page_size=100&environment="_s + encoded(id),
                                               .what = Text::tr("list the clusters of %1").arg(name)},
                                              u"data"_s));
        ClusterList list;
        for (const QJsonValue cluster : clusters) {
            const QJsonValue spec = cluster[u"spec"];
            const QString state = cluster[u"status"][u"phase"].toString();
            list.clusters.append({.id = cluster[u"id"].toString(),
                                  .name = spec[u"display_name"].toString(),
                                  .project = id,
                                  .projectName = name,
                                  .region = spec[u"region"].toString(),
                                  .plan = spec[u"config"][u"kind"].toString(),
                                  .state = state,
                                  .running = state == u"PROVISIONED"});
        }
        return list;
    }

    Result<QList<Offer>> readOffers(const FoundCluster& cluster) override {
        const QString query = u"?environment="_s + encoded(cluster.project);
        const QString what = Text::tr("read the cluster %1").arg(cluster.name);
        const auto described =
            TRY(rest().call({.path = u"/cmk/v2/clusters/"_s + encoded(cluster.id) + query, .what = what}));
        FoundConnection common;
        auto& config = common.profile.config;
        useService(config, u"connect.cloud."_s,
                   rest().urlOf(u"/connect/v1/environments/"_s + encoded(cluster.project) + u"/clusters/"_s +
                                encoded(cluster.id)),
                   providers::valueOf(signIn(), providers::setting::kKey),
                   providers::valueOf(signIn(), providers::setting::kSecret));

        const auto registries = rest().list({.path = u"/srcm/v3/clusters"_s + query, .what = what}, u"data"_s);
        if (!registries && registries.error().code == ErrorCode::Cancelled)
            return std::unexpected(registries.error());
        if (!registries)
            common.warnings.append(Text::tr("The schema registry could not be looked up, so it was left out. %1")
                                       .arg(registries.error().why));
        const QJsonValue registry = registries.value_or(QJsonArray()).at(0);

        // Each access point has an endpoint. The older member names one of them, which keeps the plain login IDs.
        const QJsonValue spec = described[u"spec"];
        const auto serversOf = [](const QJsonValue& endpoint) {
            return endpoint[u"kafka_bootstrap_endpoint"].toString().section(u"://"_s, -1);
        };
        const auto endpoints = spec[u"endpoints"].toObject();
        QList<Offer> offers;
        bool isListed = false;
        for (const auto& point : endpoints.keys()) {
            const QJsonValue endpoint = endpoints[point];
            config.bootstrapServers = serversOf(endpoint);
            const bool isDefault = config.bootstrapServers == serversOf(spec);
            isListed = isListed || isDefault;
            auto some = offersAt(cluster, common, registry, endpoint[u"connection_type"] != u"PUBLIC"_s);
            for (auto& offer : some)
                if (!isDefault && endpoints.size() + (serversOf(spec).isEmpty() ? 0 : 1) > 1)
                    offer.login = {offer.login.id + u':' + point,
                                   Text::tr("%1, through %2").arg(offer.login.title, point), offer.login.fields,
                                   offer.login.createsKey};
            offers = isDefault ? some + offers : offers + some;
        }
        config.bootstrapServers = isListed ? QString() : serversOf(spec);
        return offersAt(cluster, common, registry, spec[u"network"].isObject()) + offers;
    }

    static QList<Offer> offersAt(const FoundCluster& cluster, FoundConnection common, const QJsonValue& registry,
                                 bool isPrivate) {
        if (common.profile.config.bootstrapServers.isEmpty())
            return {};
        if (isPrivate)
            common.warnings.prepend(
                Text::tr("The cluster belongs to a private network, and may be reachable only from there."));
        const QJsonValue spec = registry[u"spec"];
        const QString regional = spec[u"private_networking_config"][u"regional_endpoints"][cluster.region].toString();
        QStringList urls{isPrivate ? regional : QString(), spec[u"http_endpoint"].toString(), regional,
                         spec[u"private_http_endpoint"].toString()};
        urls.removeAll(QString());
        const QString url = urls.value(0);
        common.profile.config.set(u"schema.registry.url"_s, url);

        Offer created{{u"new-key"_s,
                       Text::tr("Create an API key"),
                       {{.setting = field::kOwner,
                         .label = Text::tr("Owner"),
                         .help = Text::tr(
                             "The ID of a service account or user. Leave it empty for the owner of the Cloud API key."),
                         .required = false}},
                       true},
                      common};
        created.connection.keys.append({cluster.id, {}, false});
        if (!url.isEmpty())
            created.connection.keys.append({registry[u"id"].toString(), {}, true});
        return QList<Offer>{{{u"key"_s, Text::tr("An existing API key"), confluentKeyFields(!url.isEmpty())}, common},
                            created};
    }

    Result<QString> ownerFrom(const Values& values) {
        static const QRegularExpression account(uR"(\A(sa|u)-[a-z0-9]+\z)"_s);
        QString owner = values.value(field::kOwner);
        if (owner.isEmpty()) {
            const auto key = TRY(rest().call(
                {.path = u"/iam/v2/api-keys/"_s + encoded(providers::valueOf(signIn(), providers::setting::kKey)),
                 .what = Text::tr("find the owner of the Cloud API key")}));
            owner = key[u"spec"][u"owner"][u"id"].toString();
        }
        if (!account.match(owner).hasMatch())
            return fail(ErrorCode::Invalid, field::kOwner,
                        Text::tr("enter the ID of a service account (sa-...) or a user (u-...)"));
        return owner;
    }

    Result<void> complete(const FoundCluster&, Offer& offer, const Values& values) override {
        auto& found = offer.connection;
        auto& config = found.profile.config;
        useSasl(config, u"PLAIN"_s, values.value(field::kUser), values.value(field::kPassword));
        if (offer.login.createsKey) {
            const QString owner = TRY(ownerFrom(values));
            for (auto& key : found.keys)
                key.owner = owner;
            return {};
        }
        if (values.contains(field::kRegistryUser) != values.contains(field::kRegistryPassword))
            return fail(ErrorCode::Invalid,
                        values.contains(field::kRegistryUser) ? field::kRegistryPassword : field::kRegistryUser,
                        Text::tr("the schema registry needs both its API key and its secret"));
        const QString url = config.properties.take(u"schema.registry.url"_s);
        if (values.contains(field::kRegistryUser))
            useService(config, u"schema.registry."_s, url, values.value(field::kRegistryUser),
                       values.value(field::kRegistryPassword));
        else if (!url.isEmpty())
            found.warnings.append(
                Text::tr("The schema registry was left out, because it needs an API key of its own."));
        return {};
    }
};

} // namespace

std::shared_ptr<Finder> confluentFinder(const client::ClientConfig& signIn, const RestClientPtr& rest) {
    return std::make_shared<ConfluentFinder>(signIn, rest);
}

} // namespace models::discovery
