#include "models/client/client_config.h"

#include "models/base/reason.h"
#include "models/client/native.h"
#include "models/client/platform_settings.h"
#include "models/client/route_settings.h"
#include "models/client/service_settings.h"

#include <QRegularExpression>
#include <QUrl>

namespace models::client {

bool ClientConfig::isSecretName(const QString& name) {
    static const QStringList exact{QStringLiteral("ssl.key.pem"), QStringLiteral("ssl_key"), QStringLiteral("sasl.jaas.config"), QStringLiteral("ssl.keystore.key"),
        QStringLiteral("sasl.oauthbearer.config")};
    QString lower = name.trimmed().toLower();
    // The name of a Connect cluster says nothing about its settings.
    if (lower.startsWith(kConnect.prefix) && lower.count(u'.') > 1 && !exact.contains(lower.section(u'.', 1)))
        lower = kConnect.prefix + lower.section(u'.', 2);
    if (lower == QLatin1String("provider.consumer.key"))
        return true;
    for (const auto prefix : {kProviderPrefix, kKubernetesPrefix, kPrometheus.prefix})
        if (lower.startsWith(prefix) && exact.contains(lower.mid(prefix.size())))
            return true;
    if (lower.endsWith(QLatin1String("auth.user.info"))) // user and password of a schema registry
        return true;
    if (lower.endsWith(QLatin1String("credentials.source"))) // where they come from
        return false;
    for (const auto& part : {"password", "secret", "passphrase", "token", "credential", "private.key"})
        if (lower.contains(QLatin1String(part)) && lower != QLatin1String("sasl.oauthbearer.token.endpoint.url"))
            return true;
    return exact.contains(lower) || std::ranges::any_of(kServices, [&lower](const Service& service) {
               return exact.contains(QString(lower).remove(service.prefix));
           });
}

bool ClientConfig::isSafeForKinit(const QString& name, const QString& value) {
    static const QStringList written{QStringLiteral("sasl.kerberos.service.name"), QStringLiteral("sasl.kerberos.principal"), QStringLiteral("sasl.kerberos.keytab")};
    static const QRegularExpression plain(QStringLiteral("\\A[A-Za-z0-9._/@:+][A-Za-z0-9._/@:+-]*\\z"));
    return !written.contains(name.trimmed().toLower()) || value.isEmpty() || plain.match(value).hasMatch();
}

void ClientConfig::set(const QString& name, const QString& value) {
    if (name == QLatin1String("bootstrap.servers") || name == QLatin1String("metadata.broker.list")) {
        bootstrapServers = value;
    } else if (name == kRouteSetting) {
        QString route = value.trimmed();
        if (const QString password = network::takePassword(route); !password.isEmpty())
            secrets.insert(kRoutePassword, password);
        properties.insert(name, route);
    } else if (((name.startsWith(kConnect.prefix) && name.section(u'.', 2) == u"url") || name == u"prometheus.url") &&
               value.contains(u'@')) {
        QStringList urls;
        for (const auto& text : value.split(u',', Qt::SkipEmptyParts)) {
            const QUrl url(text.trimmed());
            if (!url.userName().isEmpty())
                secrets.insert(name.chopped(3) + QLatin1String("basic.auth.user.info"),
                               url.userName(QUrl::FullyDecoded) + u':' + url.password(QUrl::FullyDecoded));
            // What cannot be parsed may contain a password, so only the part after the login is kept.
            urls.append(url.userName().isEmpty() ? text.section(u'@', -1) : url.toString(QUrl::RemoveUserInfo));
        }
        properties.insert(name, urls.join(u','));
    } else {
        (isSecretName(name) ? secrets : properties).insert(name, value);
    }
}

Result<void> ClientConfig::check() const {
    TRY(native::makeConf(*this, {}));
    for (const auto& server : servers()) {
        const auto colon = server.lastIndexOf(u':');
        bool ok = true;
        if (colon > 0 && !server.endsWith(u']')) {
            const int port = server.mid(colon + 1).toInt(&ok);
            ok = ok && port > 0 && port < 65536;
        }
        if (!ok || server.contains(u' '))
            return fail(ErrorCode::Invalid, QStringLiteral("bootstrap.servers"),
                        Reason::tr("'%1' is not host:port").arg(server));
    }
    return {};
}

QStringList ClientConfig::servers() const {
    QStringList all;
    for (const auto& server : bootstrapServers.split(u',', Qt::SkipEmptyParts))
        if (const QString clean = server.trimmed(); !clean.isEmpty())
            all.append(clean);
    return all;
}

} // namespace models::client
