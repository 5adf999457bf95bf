// Aiven: a service lists its ports as components, one for each way to log in and each network route.

#include "models/discovery/finder_parts.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

QString aivenProjectPath(const QString& project) {
    return u"/v1/project/"_s + encoded(project);
}

/// "dynamic" is the service's usual address, which is private if the service is in a VPC.
QString aivenLoginId(const QJsonValue& component) {
    const QString method = component[u"kafka_authentication_method"].toString(u"certificate"_s);
    const QString route = component[u"route"].toString();
    return route == u"dynamic" ? method : method + u'-' + route;
}

/// The URL of a registry or of Connect, on the same route as the brokers if it has one there.
QString aivenUrl(const QJsonValue& service, QStringView name, const QString& route) {
    QString url;
    for (const QJsonValue component : service[u"components"].toArray()) {
        const QString own = component[u"route"].toString();
        if (component[u"component"].toString() == name && (own == route || (own == u"dynamic" && url.isEmpty())))
            url = u"https://"_s + addressOf(component[u"host"], component[u"port"]);
    }
    return url;
}

/// Aiven replaces the secrets that a token may not read.
QString aivenSecret(const QJsonValue& service, const QString& user, QStringView name) {
    for (const QJsonValue each : service[u"users"].toArray())
        if (each[u"username"].toString() == user && each[name].toString() != u"<redacted>")
            return each[name].toString();
    return {};
}

QString aivenMechanism(const QJsonValue& service) {
    const QJsonValue allowed = service[u"user_config"][u"kafka_sasl_mechanisms"];
    return allowed[u"scram_sha_256"].toBool(true)   ? u"SCRAM-SHA-256"_s
           : allowed[u"scram_sha_512"].toBool(true) ? u"SCRAM-SHA-512"_s
                                                    : u"PLAIN"_s;
}

QString aivenAllowlistWarning(const QJsonValue& service) {
    QStringList networks;
    for (const QJsonValue entry : service[u"user_config"][u"ip_filter"].toArray())
        networks.append(entry.isObject() ? entry[u"network"].toString() : entry.toString());
    if (networks.isEmpty() || networks.contains(u"0.0.0.0/0"))
        return {};
    return Text::tr("The service's IP allowlist admits only %1. From any other address, connecting times out.")
        .arg(networks.join(u", "_s));
}

class AivenFinder final : public Finder {
public:
    AivenFinder(const client::ClientConfig& signIn, const RestClientPtr& rest)
        : Finder(signIn, rest) {}

private:
    Result<ClusterList> readClusters() override {
        const auto projects =
            TRY(rest().list({.path = u"/v1/project"_s, .what = Text::tr("list Aiven's projects")}, u"projects"_s));
        return readEach(textsOf(projects, u"project_name"_s),
                        [this](const QString& project) { return readProject(project); });
    }

    Result<ClusterList> readProject(const QString& project) {
        const auto services = TRY(rest().list({.path = aivenProjectPath(project) + u"/service"_s,
                                               .what = Text::tr("list the services of %1").arg(project)},
                                              u"services"_s));
        ClusterList list;
        for (const QJsonValue service : services) {
            const QString name = service[u"service_name"].toString();
            const QString state = service[u"state"].toString();
            if (service[u"service_type"].toString() == u"kafka")
                list.clusters.append({name, name, project, project, service[u"cloud_name"].toString(),
                                      service[u"plan"].toString(), service[u"user_config"][u"kafka_version"].toString(),
                                      state, state == u"RUNNING" || state == u"REBALANCING"});
        }
        return list;
    }

    Result<QJsonValue> readService(const QString& project, const QString& name, bool withSecrets) {
        const QString query = withSecrets ? u"?include_secrets=true"_s : QString();
        const auto response =
            TRY(rest().call({.path = aivenProjectPath(project) + u"/service/"_s + encoded(name) + query,
                             .what = Text::tr("read the service %1").arg(name)}));
        return response[u"service"];
    }

    Result<QList<Offer>> readOffers(const FoundCluster& cluster) override {
        const auto service = TRY(readService(cluster.project, cluster.id, false));
        const Field user = userChoice(textsOf(service[u"users"].toArray(), u"username"_s));
        QMap<QString, Offer> offers; // The key puts public routes first, because a desktop is rarely in the VPC.
        for (const QJsonValue component : service[u"components"].toArray()) {
            if (component[u"component"].toString() != u"kafka" ||
                addressOf(component[u"host"], component[u"port"]).isEmpty())
                continue;
            const QString id = aivenLoginId(component);
            const QString route = component[u"route"].toString();
            const QString method =
                id.startsWith(u"sasl") ? Text::tr("User and password") : Text::tr("Client certificate");
            const QString title = route == u"dynamic" ? method : Text::tr("%1, over the route %2").arg(method, route);
            offers.insert(QString::number(route == u"public"    ? 0
                                          : route == u"dynamic" ? 1
                                                                : 2) +
                              id,
                          {{id, title, {user}}, {}});
        }
        return offers.values();
    }

    Result<void> complete(const FoundCluster& cluster, Offer& offer, const Values& values) override {
        const auto service = TRY(readService(cluster.project, cluster.id, true));
        QJsonValue port;
        for (const QJsonValue component : service[u"components"].toArray())
            if (port.isNull() && component[u"component"].toString() == u"kafka" &&
                aivenLoginId(component) == offer.login.id)
                port = component;
        auto& config = offer.connection.profile.config;
        config.bootstrapServers = addressOf(port[u"host"], port[u"port"]);

        const QString user = values.value(field::kUser);
        const QString password = aivenSecret(service, user, u"password");
        const QString key = aivenSecret(service, user, u"access_key");
        const bool isSasl = offer.login.id.startsWith(u"sasl");
        if ((isSasl ? password : key).isEmpty())
            return fail(ErrorCode::NotAuthorized, cluster.name,
                        Text::tr("Aiven did not reveal the credentials of %1. The token needs the permission "
                                 "service:secrets:read, which the developer and operator roles have.")
                            .arg(user));
        if (isSasl)
            useSasl(config, aivenMechanism(service), user, password);
        else
            useCertificate(config, aivenSecret(service, user, u"access_cert"), key);
        if (port[u"kafka_ssl_ca"].toString() != u"letsencrypt") {
            const auto authority = TRY(rest().call({.path = aivenProjectPath(cluster.project) + u"/kms/ca"_s,
                                                    .what = Text::tr("read the CA of %1").arg(cluster.project)}));
            config.set(u"ssl.ca.pem"_s, authority[u"certificate"].toString());
        }

        const QString route = port[u"route"].toString();
        for (const auto& [name, prefix] : {std::pair(u"schema_registry"_s, u"schema.registry."_s),
                                           std::pair(u"kafka_connect"_s, u"connect.%1."_s.arg(cluster.id))})
            if (const QString url = aivenUrl(service, name, route); !url.isEmpty())
                useService(config, prefix, url, user, password);
        TRY(addConnectServices(cluster, service, route, offer.connection));
        if (const QString warning = aivenAllowlistWarning(service); !warning.isEmpty())
            offer.connection.warnings.append(warning);
        return {};
    }

    /// Connect can also run as a service of its own, with its own administrator.
    Result<void> addConnectServices(const FoundCluster& cluster, const QJsonValue& service, const QString& route,
                                    FoundConnection& found) {
        for (const QJsonValue integration : service[u"service_integrations"].toArray()) {
            if (integration[u"integration_type"].toString() != u"kafka_connect")
                continue;
            const QString name = integration[u"dest_service"].toString();
            const auto worker = readService(integration[u"dest_project"].toString(cluster.project), name, true);
            if (!worker && worker.error().code == ErrorCode::Cancelled)
                return std::unexpected(worker.error());
            const QString url = aivenUrl(worker.value_or(QJsonValue()), u"kafka_connect", route);
            const QJsonValue login = worker.value_or(QJsonValue())[u"service_uri_params"];
            const QString password = login[u"password"].toString();
            if (url.isEmpty() || password.isEmpty() || password == u"<redacted>")
                found.warnings.append(
                    Text::tr("The Connect service %1 could not be read, so it was left out.").arg(name));
            else
                useService(found.profile.config, u"connect.%1."_s.arg(name), url, login[u"user"].toString(), password);
        }
        return {};
    }
};

} // namespace

std::shared_ptr<Finder> aivenFinder(const client::ClientConfig& signIn, const RestClientPtr& rest) {
    return std::make_shared<AivenFinder>(signIn, rest);
}

} // namespace models::discovery
