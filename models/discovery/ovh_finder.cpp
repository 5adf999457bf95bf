// OVHcloud: every list holds only IDs. The API hands out certificates, but never an existing password.

#include "models/discovery/finder_parts.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

namespace {

QString ovhProjectPath(const QString& project) {
    return u"/cloud/project/"_s + encoded(project);
}

QString ovhClusterPath(const QString& project, const QString& id) {
    return ovhProjectPath(project) + u"/database/kafka/"_s + encoded(id);
}

QString ovhAddress(const QJsonValue& service, QStringView component) {
    for (const QJsonValue endpoint : service[u"endpoints"].toArray())
        if (endpoint[u"component"].toString() == component)
            return addressOf(endpoint[u"domain"], endpoint[u"port"]);
    return {};
}

QString ovhAllowlistWarning(const QJsonValue& service) {
    const QStringList networks = textsOf(service[u"ipRestrictions"].toArray(), u"ip"_s);
    if (!service[u"ipRestrictions"].isArray() || networks.contains(u"0.0.0.0/0"))
        return {};
    return networks.isEmpty()
               ? Text::tr("The cluster's IP allowlist is empty, so connecting times out. Add this computer's public "
                          "address to its authorized IPs.")
               : Text::tr("The cluster's IP allowlist admits only %1. From any other address, connecting times out.")
                     .arg(networks.join(u", "_s));
}

class OvhFinder final : public Finder {
public:
    OvhFinder(const client::ClientConfig& signIn, const RestClientPtr& rest)
        : Finder(signIn, rest) {}

private:
    Result<ClusterList> readClusters() override {
        const auto projects =
            TRY(rest().list({.path = u"/cloud/project"_s, .what = Text::tr("list OVHcloud's projects")}));
        return readEach(textsOf(projects), [this](const QString& project) { return readProject(project); });
    }

    Result<ClusterList> readProject(const QString& project) {
        const QString what = Text::tr("list the clusters of %1").arg(project);
        const auto ids = TRY(rest().list({.path = ovhProjectPath(project) + u"/database/kafka"_s, .what = what}));
        if (ids.isEmpty())
            return ClusterList();
        // A login may lack the right to read the project itself, whose ID then serves as its name.
        const QString title =
            rest().call({.path = ovhProjectPath(project)}).value_or(QJsonValue())[u"description"].toString();
        return readEach(textsOf(ids), [&](const QString& id) -> Result<ClusterList> {
            const auto service = TRY(rest().call({.path = ovhClusterPath(project, id), .what = what}));
            const QString name = service[u"description"].toString();
            const QString state = service[u"status"].toString();
            return ClusterList{
                {{id, name.isEmpty() ? id : name, project, title.isEmpty() ? project : title,
                  service[u"nodes"][0][u"region"].toString(service[u"region"].toString()), service[u"plan"].toString(),
                  service[u"version"].toString(), state, state == u"READY" || state == u"UPDATING"}}};
        });
    }

    /// The IDs of the users, by their names.
    Result<QMap<QString, QString>> readUsers(const FoundCluster& cluster) {
        const QString path = ovhClusterPath(cluster.project, cluster.id) + u"/user"_s;
        const QString what = Text::tr("list the users of %1").arg(cluster.name);
        const auto ids = TRY(rest().list({.path = path, .what = what}));
        QMap<QString, QString> users;
        for (const auto& id : textsOf(ids)) {
            std::unique_lock lock(m_mutex);
            QString name = m_userNames.value(id);
            lock.unlock();
            if (name.isEmpty()) {
                const auto user = TRY(rest().call({.path = path + u'/' + encoded(id), .what = what}));
                name = user[u"username"].toString();
                lock.lock();
                m_userNames.insert(id, name);
            }
            users.insert(name, id);
        }
        return users;
    }

    Result<QList<Offer>> readOffers(const FoundCluster& cluster) override {
        const auto service = TRY(rest().call({.path = ovhClusterPath(cluster.project, cluster.id),
                                              .what = Text::tr("read the cluster %1").arg(cluster.name)}));
        const auto users = TRY(readUsers(cluster));
        if (users.isEmpty())
            return fail(ErrorCode::NotFound, cluster.name,
                        Text::tr("The cluster has no user. Create one at OVHcloud first."));
        FoundConnection common;
        if (const QString warning = ovhAllowlistWarning(service); !warning.isEmpty())
            common.warnings.append(warning);
        const QString registry = ovhAddress(service, u"kafkaSchemaRegistry");
        if (!registry.isEmpty())
            common.profile.config.set(u"schema.registry.url"_s, u"https://"_s + registry);

        QList<Offer> offers;
        const auto add = [&](QStringView component, const KafkaLogin& login) {
            common.profile.config.bootstrapServers = ovhAddress(service, component);
            if (!common.profile.config.bootstrapServers.isEmpty())
                offers.append({login, common});
        };
        const Field user = userChoice(users.keys());
        Field password{
            .setting = field::kPassword,
            .label = Text::tr("Password"),
            .help = Text::tr(
                "Only the schema registry needs it. OVHcloud shows it once, when the user is created or reset."),
            .secret = true,
            .required = false};
        add(u"kafka", {u"certificate"_s, Text::tr("Client certificate"),
                       registry.isEmpty() ? QList<Field>{user} : QList<Field>{user, password}});
        password.help = Text::tr("OVHcloud shows it once, when the user is created or reset.");
        password.required = true;
        add(u"kafkaSASL", {u"sasl"_s, Text::tr("User and password"), {user, password}});
        return offers;
    }

    Result<void> complete(const FoundCluster& cluster, Offer& offer, const Values& values) override {
        const QString path = ovhClusterPath(cluster.project, cluster.id);
        const QString what = Text::tr("read the certificates of %1").arg(cluster.name);
        const QString user = values.value(field::kUser);
        const QString password = values.value(field::kPassword);
        auto& config = offer.connection.profile.config;
        const auto authority = TRY(rest().call({.path = path + u"/certificates"_s, .what = what}));
        config.set(u"ssl.ca.pem"_s, authority[u"ca"].toString());
        if (offer.login.id == u"sasl") {
            useSasl(config, u"SCRAM-SHA-256"_s, user, password);
        } else {
            const auto users = TRY(readUsers(cluster));
            const auto access = TRY(
                rest().call({.path = path + u"/user/"_s + encoded(users.value(user)) + u"/access"_s, .what = what}));
            if (access[u"cert"].toString().isEmpty() || access[u"key"].toString().isEmpty())
                return fail(ErrorCode::NotFound, what,
                            Text::tr("The user %1 has no certificate yet. Try again in a minute.").arg(user));
            useCertificate(config, access[u"cert"].toString(), access[u"key"].toString());
        }
        const QString registry = config.properties.take(u"schema.registry.url"_s);
        if (!registry.isEmpty() && password.isEmpty())
            offer.connection.warnings.append(
                Text::tr("The schema registry was left out, because it needs the password of %1.").arg(user));
        else if (!registry.isEmpty())
            useService(config, u"schema.registry."_s, registry, user, password);
        return {};
    }

    std::mutex m_mutex;
    QMap<QString, QString> m_userNames; ///< By ID. Each costs a request, and a user cannot be renamed.
};

} // namespace

std::shared_ptr<Finder> ovhFinder(const client::ClientConfig& signIn, const RestClientPtr& rest) {
    return std::make_shared<OvhFinder>(signIn, rest);
}

} // namespace models::discovery
