#include "models/client/endpoint_settings.h"

#include "models/client/key_store.h"
#include "models/client/registry_settings.h"
#include "models/client/route_settings.h"
#include "models/client/token_settings.h"
#include "models/tokens/oidc.h"

#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>
#include <QUrl>

namespace models::client {
namespace {

constexpr qint64 kServicePemBytesMax = 1 << 20;

class ServiceSettings {
    Q_DECLARE_TR_FUNCTIONS(ServiceSettings)
public:
    ServiceSettings(const ClientConfig& config, const Service& service)
        : m_config(config)
        , m_service(service) {}
    [[nodiscard]] QString prefix() const { return m_service.prefix; }
    [[nodiscard]] QString own(const char* name) const { return find(prefix() + QLatin1String(name)); }
    /// The service's own setting, or else the one without the prefix.
    [[nodiscard]] QString inherited(const char* name) const {
        return own(name).isEmpty() ? find(QLatin1String(name)) : own(name);
    }
    [[nodiscard]] QString login(const char* name) const {
        return m_service.ownsUnprefixedLogin ? inherited(name) : own(name);
    }
    /// Reads PEM from the setting `text`, or from the file that `store`.location names.
    [[nodiscard]] Result<QByteArray> pem(const QString& prefix, const char* text, const char* store) const {
        if (const QString given = find(prefix + QLatin1String(text)); !given.isEmpty())
            return pemWithLines(given).toUtf8();
        const QString name = prefix + QLatin1String(store);
        QFile file(find(name + QLatin1String(".location")));
        if (file.fileName().isEmpty())
            return {};
        const auto kind = storeKind(file.fileName());
        if (kind == StoreKind::Pkcs12)
            return TRY(certificatesOf(file.fileName(), find(name + QLatin1String(".password")),
                                      name.endsWith(u"keystore")))
                .toUtf8();
        if (kind == StoreKind::Pem && file.open(QIODevice::ReadOnly))
            return file.read(kServicePemBytesMax);
        return fail(
            ErrorCode::TlsFailed, file.fileName(),
            kind == StoreKind::Missing
                ? tr("the file cannot be read")
                : tr("it is neither PEM nor PKCS#12; convert it with keytool -importkeystore -deststoretype PKCS12"));
    }

private:
    [[nodiscard]] QString find(const QString& name) const {
        return m_config.properties.value(name, m_config.secrets.value(name)).trimmed();
    }
    const ClientConfig& m_config;
    Service m_service;
};

std::unexpected<Error> noOAuthToken(const QString& why) {
    return fail(ErrorCode::AuthenticationFailed, {},
                ServiceSettings::tr("no OAuth token (%1). Check the bearer.auth settings.").arg(why));
}

/// The service's OAuth client is described like a login to brokers, so that equal clients share their tokens.
http::FetchToken oauthTokensOf(ClientConfig login, const ServiceSettings& settings, bool inherits) {
    for (auto* values : {&login.properties, &login.secrets})
        values->removeIf(
            [](const auto& each) { return !isRouteSetting(each.key()) && !isTokenTrustSetting(each.key()); });
    login.set(QStringLiteral("security.protocol"), QStringLiteral("SASL_SSL"));
    login.set(QStringLiteral("sasl.mechanisms"), QStringLiteral("OAUTHBEARER"));
    login.set(QStringLiteral("sasl.oauthbearer.method"), QStringLiteral("oidc"));
    for (const auto& [own, brokers] :
         {std::pair{"bearer.auth.issuer.endpoint.url", "sasl.oauthbearer.token.endpoint.url"},
          {"bearer.auth.client.id", "sasl.oauthbearer.client.id"},
          {"bearer.auth.client.secret", "sasl.oauthbearer.client.secret"},
          {"bearer.auth.scope", "sasl.oauthbearer.scope"}})
        login.set(QLatin1String(brokers),
                  inherits && settings.login(own).isEmpty() ? settings.inherited(brokers) : settings.login(own));
    return
        [source = tokenSourceOf(login)](const http::Limits& limits, const QByteArray& rejected) -> Result<QByteArray> {
            if (!source)
                return noOAuthToken(source.error().why);
            auto token = (*source)->token({limits.deadline, limits.cancelFd});
            if (token && token->text == rejected) {
                (*source)->refused(*token);
                token = (*source)->token({limits.deadline, limits.cancelFd});
            }
            if (token)
                return token->text;
            return token.error().code == ErrorCode::Cancelled ? std::unexpected(token.error())
                                                              : noOAuthToken(token.error().toString());
        };
}

void addBearerLogin(const ClientConfig& config, const ServiceSettings& settings, http::Endpoint& endpoint) {
    const QString source = settings.login("bearer.auth.credentials.source").toUpper();
    const bool inherits = source == u"SASL_OAUTHBEARER_INHERIT";
    if (inherits || source == u"OAUTHBEARER")
        endpoint.fetchToken = oauthTokensOf(config, settings, inherits);
    else if (endpoint.token.isEmpty())
        return;
    // Confluent Cloud wants to know which cluster and identity pool a token is for.
    QString pool = settings.login("bearer.auth.identity.pool.id");
    if (inherits && pool.isEmpty())
        if (const auto extensions = tokens::extensionsOf(settings.inherited("sasl.oauthbearer.extensions")))
            pool = extensions->value(QStringLiteral("identityPoolId"));
    if (const QString cluster = settings.login("bearer.auth.logical.cluster"); !cluster.isEmpty())
        endpoint.headers.append("target-sr-cluster: " + cluster.toUtf8());
    if (!pool.isEmpty())
        endpoint.headers.append("Confluent-Identity-Pool-Id: " + pool.toUtf8());
}

http::Tls serviceTlsOf(const ServiceSettings& settings) {
    http::Tls tls;
    const auto own = [&](const char* text, const char* store) {
        const auto pem = settings.pem(settings.prefix(), text, store);
        if (!pem)
            tls.problem = pem.error().toString();
        return pem.value_or(QByteArray());
    };
    tls.authorities.pem = own("ssl.ca.pem", "ssl.ca") + own("ssl.truststore.certificates", "ssl.truststore");
    if (tls.authorities.pem.isEmpty())
        tls.authorities.pem = settings.pem({}, "ssl.ca.pem", "ssl.ca").value_or(QByteArray());
    tls.certificate = own("ssl.certificate.pem", "ssl.certificate");
    tls.key = own("ssl.key.pem", "ssl.key");
    if (tls.certificate.isEmpty()) // Java's key stores hold both.
        tls.certificate = tls.key = own("ssl.keystore.certificate.chain", "ssl.keystore");
    if (const QString key = settings.own("ssl.keystore.key"); !key.isEmpty())
        tls.key = pemWithLines(key).toUtf8();
    tls.keyPassword = settings.own("ssl.key.password");
    tls.checkHostName =
        settings.own("ssl.endpoint.identification.algorithm").compare(u"none", Qt::CaseInsensitive) != 0;
    return tls;
}

} // namespace

http::Endpoint endpointOf(const ClientConfig& config, const Service& service) {
    const ServiceSettings settings(config, service);
    http::Endpoint endpoint;
    for (const auto& text : settings.own("url").split(u',', Qt::SkipEmptyParts)) {
        if (!http::isUrl(text.trimmed()))
            continue;
        QUrl url(text.trimmed());
        if (!url.userName().isEmpty()) { // A login in the URL counts whatever the credentials source says.
            endpoint.user = url.userName(QUrl::FullyDecoded);
            endpoint.password = url.password(QUrl::FullyDecoded);
            url.setUserInfo({});
        }
        // A proxy would drop the dot of a registry's default context, and take the next segment for the context.
        url.setPath(url.path(QUrl::FullyEncoded).remove(QRegularExpression(QStringLiteral("/contexts/[.]/*$"))),
                    QUrl::TolerantMode);
        QString plain =
            url.toString(QUrl::FullyEncoded | QUrl::RemoveQuery | QUrl::RemoveFragment | QUrl::NormalizePathSegments);
        while (plain.endsWith(u'/'))
            plain.chop(1);
        endpoint.urls.append(plain);
    }
    if (endpoint.isEmpty())
        return {};
    const auto route = routeOf(config);
    if (!route) // Connecting to the brokers reports the bad route. Nothing may take another one meanwhile.
        return {};
    endpoint.route = *route;
    const auto login = serviceLoginOf(config, service);
    if (!login.user.isEmpty()) {
        endpoint.user = login.user;
        endpoint.password = login.password;
    }
    endpoint.token = login.token;
    addBearerLogin(config, settings, endpoint);
    endpoint.tls = serviceTlsOf(settings);
    return endpoint;
}

} // namespace models::client
