#include "models/kubernetes/make_connection.h"

#include "models/client/route_settings.h"
#include "models/connect/connect_settings.h"
#include "models/kubernetes/settings.h"
#include "models/kubernetes/text.h"

#include <algorithm>
#include <openssl/err.h>
#include <openssl/pem.h>

namespace models::kubernetes {

using namespace Qt::StringLiterals;

namespace {

using SecretValues = QMap<QString, QString>;

template <class Item>
QString joinedNames(const QList<Item>& items) {
    QStringList names;
    for (const auto& item : items.mid(0, 20))
        names.append(item.name);
    return names.join(u", "_s) + (items.size() > names.size() ? u", …"_s : QString());
}

Result<SecretValues> readKubernetesSecret(const network::Kubectl& kubectl, const QString& nameSpace,
                                          const QString& name) {
    const auto secret = kubectl.get(u"secrets"_s, nameSpace, name);
    if (!secret)
        return fail(
            secret.error().code, secret.error().what,
            Text::tr("Could not read the secret %1 in the namespace %2. %3").arg(name, nameSpace, secret.error().why));
    SecretValues values;
    const QJsonObject data = secret->value(u"data").toObject();
    for (auto it = data.begin(); it != data.end(); ++it)
        values.insert(it.key(), QString::fromUtf8(QByteArray::fromBase64(it.value().toString().toLatin1())));
    return values;
}

/// While a CA is being replaced, its secret has the old certificate under a name with a date.
QString authoritiesIn(const SecretValues& secret) {
    QString pem;
    for (const auto& [key, value] : secret.asKeyValueRange())
        if ((key.startsWith(u"ca") || key == u"kafka-ca.crt") && value.contains(u"-----BEGIN CERTIFICATE-----") &&
            !value.contains(u"PRIVATE KEY"))
            pem += value.trimmed() + u'\n';
    return pem;
}

bool hasSelfSignedCertificate(const QString& pem) {
    const QByteArray bytes = pem.toLatin1();
    BIO* input = ::BIO_new_mem_buf(bytes.constData(), static_cast<int>(bytes.size()));
    char noPassword[] = ""; // Without one, OpenSSL may prompt on the terminal.
    bool found = false;
    while (X509* certificate = ::PEM_read_bio_X509(input, nullptr, nullptr, noPassword)) {
        found = found || ::X509_self_signed(certificate, 0) == 1;
        ::X509_free(certificate);
    }
    ::BIO_free(input);
    ::ERR_clear_error();
    return found;
}

Result<Listener> chosenListener(const FoundCluster& cluster, const ConnectionChoice& choice) {
    auto candidates = cluster;
    if (!choice.listener.isEmpty()) {
        candidates.listeners.removeIf([&choice](const Listener& each) { return each.name != choice.listener; });
    } else if (!choice.user.isEmpty()) {
        const auto user = std::ranges::find(cluster.users, choice.user, &ClusterUser::name);
        candidates.listeners.removeIf([&](const Listener& each) {
            return !needsLogin(each) || (user != cluster.users.end() && each.authentication != user->authentication);
        });
        if (candidates.listeners.isEmpty())
            return fail(ErrorCode::Invalid, cluster.name,
                        Text::tr("No listener of this cluster takes the login of %1.").arg(choice.user));
    }
    if (cluster.listeners.isEmpty())
        return fail(ErrorCode::Invalid, cluster.name, Text::tr("This cluster has no listener for clients."));
    const auto index = preferredListener(candidates);
    if (index < 0)
        return fail(ErrorCode::NotFound, cluster.name,
                    Text::tr("This cluster has no listener named %1. Choose one of these: %2.")
                        .arg(choice.listener, joinedNames(cluster.listeners)));
    Listener listener = candidates.listeners.at(index);
    if (listener.bootstrapServers.isEmpty())
        return fail(ErrorCode::Busy, cluster.name,
                    Text::tr("The listener %1 has no address yet. Wait until the cluster is ready, or choose an "
                             "internal listener.")
                        .arg(listener.name));
    return listener;
}

Result<ClusterUser> chosenUser(const FoundCluster& cluster, const Listener& listener, const QString& name) {
    if (!needsLogin(listener))
        return fail(ErrorCode::Invalid, cluster.name,
                    Text::tr("Samsa knows of no login at the listener %1. Leave out the user, or choose another "
                             "listener.")
                        .arg(listener.name));
    const auto user = std::ranges::find(cluster.users, name, &ClusterUser::name);
    if (user == cluster.users.end() && !cluster.usersKnown && cluster.platform == Platform::Strimzi)
        return ClusterUser{name, cluster.nameSpace, listener.authentication, name}; // This is the secret's usual name.
    if (user == cluster.users.end()) {
        const auto others = usersFor(cluster, listener);
        return fail(ErrorCode::NotFound, cluster.name,
                    others.isEmpty() ? Text::tr("This cluster has no user named %1, nor any other for the listener %2.")
                                           .arg(name, listener.name)
                                     : Text::tr("This cluster has no user named %1. Choose one of these: %2.")
                                           .arg(name, joinedNames(others)));
    }
    if (user->authentication != listener.authentication)
        return fail(ErrorCode::Invalid, cluster.name,
                    Text::tr("The user %1 cannot log in at the listener %2 (%3). Choose another user or listener.")
                        .arg(name, listener.name, securityText(listener)));
    if (user->secret.isEmpty())
        return fail(ErrorCode::Busy, cluster.name,
                    Text::tr("The user %1 has no secret. Wait until its KafkaUser is ready, or supply its login "
                             "yourself.")
                        .arg(name));
    return *user;
}

Result<void> addUserLogin(const network::Kubectl& kubectl, const ClusterUser& user, client::ClientConfig& config) {
    const auto secret = TRY(readKubernetesSecret(kubectl, user.nameSpace, user.secret));
    const auto set = [&](const QString& setting, const QString& key, int index = -1) -> Result<void> {
        const QString value = index < 0 ? secret.value(key) : secret.value(key).section(u',', index, index);
        if (value.isEmpty())
            return fail(ErrorCode::Invalid, user.name,
                        Text::tr("The secret %1 has no %2 for this user. Choose another user or listener.")
                            .arg(user.secret, key));
        config.set(setting, value);
        return {};
    };
    if (user.authentication == Authentication::Tls) {
        TRY(set(u"ssl.certificate.pem"_s, u"user.crt"_s));
        return set(u"ssl.key.pem"_s, u"user.key"_s);
    }
    config.set(u"sasl.username"_s, user.name);
    return set(u"sasl.password"_s, user.passwordIndex < 0 ? u"password"_s : u"client-passwords"_s, user.passwordIndex);
}

QString saslMechanismOf(Authentication authentication) {
    switch (authentication) {
    case Authentication::Scram512:
        return u"SCRAM-SHA-512"_s;
    case Authentication::Scram256:
        return u"SCRAM-SHA-256"_s;
    case Authentication::Plain:
        return u"PLAIN"_s;
    case Authentication::OAuth:
        return u"OAUTHBEARER"_s;
    default:
        return {};
    }
}

Result<void> addListenerTrust(const network::Kubectl& kubectl, const FoundCluster& cluster, const Listener& listener,
                              MadeConnection& made) {
    QString pem = listener.certificates;
    // For a listener with its own certificate, Strimzi's status has that certificate's chain, usually without the root.
    // OpenSSL cannot verify against such a chain, and it would replace the CAs that this computer trusts.
    if (!listener.caSecret.isEmpty() && !hasSelfSignedCertificate(pem))
        pem.clear();
    if (pem.isEmpty() && !listener.caSecret.isEmpty()) {
        const auto secret = readKubernetesSecret(kubectl, cluster.nameSpace, listener.caSecret);
        if (secret)
            pem = authoritiesIn(*secret);
        else if (secret.error().code == ErrorCode::NotFound || secret.error().code == ErrorCode::NotAuthorized)
            made.warnings.append(secret.error().why);
        else
            return std::unexpected(secret.error());
    }
    if (pem.isEmpty())
        made.warnings.append(Text::tr("The cluster's CA was not found. Unless this computer trusts it already, add its "
                                      "certificate to the connection."));
    else
        made.profile.config.set(u"ssl.ca.pem"_s, pem);
    return {};
}

void addServiceUrls(const QList<ClusterService>& services, client::ClientConfig& config) {
    for (const auto& service : services) {
        QString setting;
        switch (service.kind) {
        case ClusterService::Kind::Registry:
            setting = u"schema.registry.url"_s;
            break;
        case ClusterService::Kind::Ksql:
            setting = u"ksql.url"_s;
            break;
        case ClusterService::Kind::Prometheus:
            setting = u"prometheus.url"_s;
            break;
        case ClusterService::Kind::Connect: {
            const QString name = QString(service.name).replace(u'.', u'-');
            setting = connect::settingsPrefix(name) + u"url"_s;
            for (int number = 2; config.properties.contains(setting); ++number) // It may recur in another namespace.
                setting = connect::settingsPrefix(u"%1-%2"_s.arg(name).arg(number)) + u"url"_s;
            break;
        }
        }
        if (!config.properties.contains(setting))
            config.set(setting, service.url);
    }
}

} // namespace

Result<MadeConnection> makeConnection(const FoundCluster& cluster, const ConnectionChoice& choice,
                                      const KubectlLimits& limits) {
    const network::Kubectl kubectl(cluster.context, limits);
    const auto listener = TRY(chosenListener(cluster, choice));
    const bool isStrimzi = cluster.platform == Platform::Strimzi;
    MadeConnection made;
    made.listener = listener;
    made.profile.name = cluster.name;
    made.profile.clusterId = cluster.clusterId;
    auto& config = made.profile.config;
    config.bootstrapServers = listener.bootstrapServers;
    if (isStrimzi) {
        config.set(kContextSetting, cluster.context);
        config.set(kNamespaceSetting, cluster.nameSpace);
        config.set(kClusterSetting, cluster.name);
    }
    auto services = choice.services.value_or(cluster.services);
    if (!choice.services)
        services.removeIf([](const ClusterService& each) { return !each.isSuggested; });
    if (!listener.isExternal) {
        const auto route =
            TRY(network::Route::toKubernetes(cluster.context, cluster.nameSpace, isStrimzi ? cluster.name : QString()));
        config.set(client::kRouteSetting, route.text());
        addServiceUrls(services, config);
    } else if (!services.isEmpty()) {
        made.warnings.append(Text::tr("An external listener is reached without kubectl, so these services inside "
                                      "Kubernetes are left out: %1.")
                                 .arg(joinedNames(services)));
    }

    const QString mechanism = saslMechanismOf(listener.authentication);
    if (!mechanism.isEmpty()) {
        config.set(u"security.protocol"_s, listener.tls ? u"SASL_SSL"_s : u"SASL_PLAINTEXT"_s);
        config.set(u"sasl.mechanisms"_s, mechanism);
    } else if (listener.tls) {
        config.set(u"security.protocol"_s, u"SSL"_s);
    }
    if (listener.tls)
        TRY(addListenerTrust(kubectl, cluster, listener, made));
    if (!choice.user.isEmpty())
        TRY(addUserLogin(kubectl, TRY(chosenUser(cluster, listener, choice.user)), config));
    made.lacksLogin = needsLogin(listener) && choice.user.isEmpty() && !choice.hasOwnLogin;
    if (made.lacksLogin)
        made.warnings.append(Text::tr("The listener %1 needs a login (%2). Add one to the connection.")
                                 .arg(listener.name, securityText(listener)));
    if (listener.authentication == Authentication::Unknown && !choice.hasOwnLogin)
        made.warnings.append(Text::tr("Kubernetes does not say how this cluster is secured. If it needs TLS or a "
                                      "login, add them to the connection."));
    if (cluster.isReady == false)
        made.warnings.append(Text::tr("Its operator reports that the cluster is not ready: %1").arg(cluster.problem));
    made.profile.secretNames = config.secrets.keys();
    return made;
}

} // namespace models::kubernetes
