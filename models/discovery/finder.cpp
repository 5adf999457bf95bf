#include "models/connections/add_connection.h"
#include "models/connections/services.h"
#include "models/discovery/connect_with_new_keys.h"
#include "models/discovery/finder_parts.h"

namespace models::discovery {

using namespace Qt::StringLiterals;

Result<ClusterList> readEach(const QStringList& ids, const ReadPart& read) {
    ClusterList all;
    std::optional<Error> failure;
    bool hasRead = false;
    for (const auto& id : ids) {
        // Asking again would only prolong a rate limit or a timeout.
        const bool givesUp = failure && (failure->code == ErrorCode::Busy || failure->code == ErrorCode::TimedOut);
        const auto part = givesUp ? std::unexpected(*failure) : read(id);
        if (part) {
            hasRead = true;
            all.clusters += part->clusters;
            all.gaps += part->gaps;
        } else if (part.error().code == ErrorCode::Cancelled) {
            return part;
        } else {
            failure = part.error();
            all.gaps.append(Text::tr("%1 could not be read. %2").arg(id, failure->why));
        }
    }
    if (failure && !hasRead)
        return std::unexpected(*failure);
    return all;
}

QStringList textsOf(const QJsonArray& items, const QString& name) {
    QStringList texts;
    for (const QJsonValue item : items)
        texts.append((name.isEmpty() ? item : item[name]).toString());
    return texts;
}

Field userChoice(QStringList users) {
    users.sort();
    if (users.removeOne(u"avnadmin"_s))
        users.prepend(u"avnadmin"_s);
    return {.setting = field::kUser, .label = Text::tr("User"), .choices = users};
}

QString addressOf(const QJsonValue& host, const QJsonValue& port) {
    return host.toString().isEmpty() || port.toInt() <= 0 ? QString()
                                                          : host.toString() + u':' + QString::number(port.toInt());
}

void useSasl(client::ClientConfig& config, const QString& mechanism, const QString& user, const QString& password) {
    config.set(u"security.protocol"_s, u"SASL_SSL"_s);
    config.set(u"sasl.mechanisms"_s, mechanism);
    config.set(u"sasl.username"_s, user);
    config.set(u"sasl.password"_s, password);
}

void useCertificate(client::ClientConfig& config, const QString& certificate, const QString& key) {
    config.set(u"security.protocol"_s, u"SSL"_s);
    config.set(u"ssl.certificate.pem"_s, certificate);
    config.set(u"ssl.key.pem"_s, key);
}

void useService(client::ClientConfig& config, const QString& prefix, const QString& url, const QString& user,
                const QString& password) {
    config.set(prefix + u"url"_s, url);
    config.set(prefix + u"basic.auth.user.info"_s, user + u':' + password);
}

Finder::Finder(client::ClientConfig signIn, std::shared_ptr<providers::RestClient> rest)
    : m_signIn(std::move(signIn))
    , m_rest(std::move(rest)) {}

Result<std::shared_ptr<Finder>> Finder::open(const client::ClientConfig& signIn) {
    const auto rest = TRY(providers::RestClient::open(signIn));
    switch (rest->provider()) {
    case Provider::Heroku:
        return herokuFinder(signIn, rest);
    case Provider::Aiven:
        return aivenFinder(signIn, rest);
    case Provider::Ovh:
        return ovhFinder(signIn, rest);
    case Provider::Confluent:
        return confluentFinder(signIn, rest);
    case Provider::Msk:
        break;
    }
    return mskFinder(signIn, rest);
}

Result<ClusterList> Finder::clusters() {
    auto list = TRY(readClusters());
    std::ranges::sort(list.clusters, {}, [](const FoundCluster& cluster) {
        return std::tie(cluster.projectName, cluster.name, cluster.id);
    });
    return list;
}

Result<QList<KafkaLogin>> Finder::logins(const FoundCluster& cluster) {
    QList<KafkaLogin> logins;
    const auto offers = TRY(readOffers(cluster));
    for (const auto& offer : offers)
        logins.append(offer.login);
    if (logins.isEmpty())
        return fail(ErrorCode::Refused, cluster.name,
                    Text::tr("The cluster has no address for clients. Its state is %1; try again when it is running.")
                        .arg(cluster.state));
    return logins;
}

Result<FoundConnection> Finder::connection(const FoundCluster& cluster, const QString& loginId, const Values& values) {
    auto offers = TRY(readOffers(cluster));
    const auto offer = std::ranges::find(offers, loginId, [](const Offer& each) { return each.login.id; });
    if (offer == offers.end())
        return fail(ErrorCode::NotFound, cluster.name,
                    Text::tr("The cluster does not offer the login %1.").arg(loginId));
    const auto checked = TRY(checkValues(offer->login.fields, values));
    TRY(complete(cluster, *offer, checked));

    auto found = offer->connection;
    auto& profile = found.profile;
    auto& config = profile.config;
    const Provider provider = m_rest->provider();
    profile.name = cluster.name;
    profile.service = providers::providerId(provider);
    config.properties.insert(connections::service(profile.service).properties);
    if (provider == Provider::Confluent || provider == Provider::Msk) {
        config.set(providers::setting::kName, profile.service);
        config.set(providers::setting::kRegion, providers::valueOf(m_signIn, providers::setting::kRegion));
    } else {
        config.properties.insert(m_signIn.properties);
        config.secrets.insert(m_signIn.secrets);
        config.set(u"provider.servers"_s, config.bootstrapServers); // RestClient::open() compares them.
    }
    config.set(providers::setting::kProject, cluster.project);
    config.set(providers::setting::kCluster, cluster.id);
    for (auto* settings : {&config.properties, &config.secrets})
        settings->removeIf([](const QMap<QString, QString>::iterator& each) { return each.value().isEmpty(); });
    profile.secretNames = config.secrets.keys();
    if (!found.keys.isEmpty())
        found.signIn = m_signIn;
    if (!cluster.running)
        found.warnings.append(Text::tr("The cluster's state is %1, so it may not respond.").arg(cluster.state));
    return found;
}

Result<void> Finder::complete(const FoundCluster&, Offer&, const Values&) {
    return {};
}

void Finder::cancel() {
    m_rest->cancel();
}

operations::Change changeToAdd(const FoundConnection& found) {
    if (found.keys.isEmpty())
        return connections::AddConnection{found.profile, false, found.warnings};
    return ConnectWithNewKeys{found};
}

} // namespace models::discovery
