#include "models/client/token_settings.h"

#include "models/base/reason.h"
#include "models/client/google_settings.h"
#include "models/client/key_store.h"
#include "models/client/route_settings.h"
#include "models/tokens/aws_signature.h"
#include "models/tokens/google_token.h"
#include "models/tokens/oidc.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>
#include <map>
#include <mutex>

namespace models::client {
namespace {

constexpr QLatin1String kOAuthPrefix("sasl.oauthbearer."), kAwsPrefix("aws.");
constexpr qint64 kAuthorityBytesMax = 4 << 20;

/// Whatever else is set of OAuth is something that librdkafka knows how to do and we do not.
const QSet<QString>& knownOAuth() {
    static const QSet<QString> all{
        QStringLiteral("sasl.oauthbearer.method"), QStringLiteral("sasl.oauthbearer.token.endpoint.url"),
        QStringLiteral("sasl.oauthbearer.client.id"), QStringLiteral("sasl.oauthbearer.client.secret"),
        QStringLiteral("sasl.oauthbearer.scope"), QStringLiteral("sasl.oauthbearer.extensions"),
        // The endpoint's token goes to the broker as it is, so these two have no effect.
        QStringLiteral("sasl.oauthbearer.config"), QStringLiteral("sasl.oauthbearer.sub.claim.name")};
    return all;
}

struct Settings {
    const ClientConfig& config;
    [[nodiscard]] QString operator()(const char* name) const {
        const QString key = QLatin1String(name);
        return (ClientConfig::isSecretName(key) ? config.secrets : config.properties).value(key).trimmed();
    }
};

std::shared_ptr<tokens::TokenSource> shared(const ClientConfig& config, const QString& region, tokens::TokenSource::Fetch fetch) {
    static std::mutex mutex;
    static auto* const all = new std::map<QByteArray, std::weak_ptr<tokens::TokenSource>>; // never destroyed: threads of librdkafka outlive main()
    QCryptographicHash identity(QCryptographicHash::Sha256); // the secrets go with the last who logs in by them
    identity.addData(mechanismOf(config).toUtf8() + '\n' + region.toUtf8() + '\n');
    for (const auto* map : {&config.properties, &config.secrets})
        for (auto it = map->begin(); it != map->end(); ++it)
            if (it.key().startsWith(kOAuthPrefix) || it.key().startsWith(kAwsPrefix) ||
                it.key().startsWith(kGooglePrefix) || isRouteSetting(it.key()) || isTokenTrustSetting(it.key()))
                identity.addData(it.key().toUtf8() + '=' + it.value().toUtf8() + '\n');
    const std::lock_guard lock(mutex);
    std::erase_if(*all, [](const auto& each) { return each.second.expired(); });
    auto& known = (*all)[identity.result()];
    auto source = known.lock();
    if (!source)
        known = source = std::make_shared<tokens::TokenSource>(std::move(fetch));
    return source;
}

Result<std::shared_ptr<tokens::TokenSource>> ofMsk(const ClientConfig& config, const Settings& setting) {
    const QString region = setting("aws.region").isEmpty() ? tokens::awsRegionOf(config.bootstrapServers) : setting("aws.region");
    const tokens::AwsCredentials given{setting("aws.access.key.id"), setting("aws.secret.access.key"), setting("aws.session.token"), {}};
    if (region.isEmpty())
        return fail(ErrorCode::Invalid, QStringLiteral("aws.region"),
                    Reason::tr("the AWS region cannot be determined from the bootstrap servers"));
    return shared(
        config, region,
        [given, region, profile = setting("aws.profile")](const tokens::WaitLimit& patience) -> Result<tokens::Token> {
            // Not before it is needed: the secret may be in a vault that is locked while the settings are looked at.
            if (given.keyId.isEmpty() != given.secret.isEmpty())
                return fail(ErrorCode::Invalid, QStringLiteral("aws.access.key.id"),
                            Reason::tr("an access key has two parts, its ID and its secret, and one is missing"));
            const auto credentials =
                TRY(given.keyId.isEmpty() ? tokens::awsCredentials(profile, tokens::AwsEnvironment::here(), patience)
                                          : given);
            return tokens::mskToken(credentials, region, QDateTime::currentDateTimeUtc());
        });
}

/// Google's access token opens the user's whole cloud account. So settings from someone else must not be able to send
/// it anywhere but to Google's own brokers, or to this computer.
bool mayReceiveGoogleToken(const ClientConfig& config, const Settings& setting) {
    const auto is = [&setting](const char* name, const char* value) {
        return setting(name).compare(QLatin1String(value), Qt::CaseInsensitive) == 0;
    };
    const bool verified =
        is("security.protocol", "SASL_SSL") && setting("ssl.ca.pem").isEmpty() &&
        !is("ssl.endpoint.identification.algorithm", "none") &&
        (is("enable.ssl.certificate.verification", "") || is("enable.ssl.certificate.verification", "true"));
    static const QRegularExpression google(
        QStringLiteral(R"(\A[a-z0-9.-]+\.managedkafka\.[a-z0-9.-]+\.cloud\.goog(:\d+)?\z)"));
    static const QRegularExpression local(QStringLiteral(R"(\A(localhost|127\.0\.0\.1|\[::1\])(:\d+)?\z)"));
    const bool direct = config.properties.value(kRouteSetting).isEmpty();
    return std::ranges::all_of(config.servers(), [&](const QString& server) {
        return (verified && google.match(server.toLower()).hasMatch()) || (direct && local.match(server).hasMatch());
    });
}

std::shared_ptr<tokens::TokenSource> ofGoogle(const ClientConfig& config, const Settings& setting) {
    if (!mayReceiveGoogleToken(config, setting))
        return std::make_shared<tokens::TokenSource>([](const tokens::WaitLimit&) -> Result<tokens::Token> {
            return fail(ErrorCode::Invalid, kGoogleIam,
                        Reason::tr("a Google login is sent only to *.managedkafka.*.cloud.goog, over SASL_SSL with "
                                   "verified certificates and without ssl.ca.pem"));
        });
    const tokens::GoogleLogin login{config.properties.value(kGoogleKeyFile).trimmed(),
                                    config.properties.value(kGooglePrincipal).trimmed()};
    return shared(config, {},
                  [login](const tokens::WaitLimit& patience) { return tokens::googleKafkaToken(login, patience); });
}

/// Adds the PEM file or the directory at `location`. Returns false if it is neither.
bool addAuthoritiesAt(const QString& location, http::Authorities& authorities) {
    if (location.isEmpty() || location == QLatin1String("probe")) // librdkafka's word for the system's store
        return true;
    if (QFileInfo(location).isDir()) {
        authorities.directory = location;
        return true;
    }
    QFile file(location);
    const QByteArray pem =
        QFileInfo(location).isFile() && file.open(QIODevice::ReadOnly) ? file.read(kAuthorityBytesMax) : QByteArray();
    if (!pem.contains("CERTIFICATE-----"))
        return false;
    authorities.pem += pem + '\n';
    return true;
}

/// Reads files, so it runs when a token is fetched.
Result<http::Authorities> tokenAuthorities(const ClientConfig& config) {
    const Settings setting{config};
    http::Authorities authorities;
    addAuthoritiesAt(setting("ssl.ca.location"), authorities); // the connection to the brokers reports a bad one
    if (!addAuthoritiesAt(setting("https.ca.location"), authorities))
        return fail(ErrorCode::TlsFailed, QStringLiteral("https.ca.location"),
                    Reason::tr("%1 is not a readable PEM file or a directory").arg(setting("https.ca.location")));
    for (const char* name : {"ssl.ca.pem", "https.ca.pem"})
        if (const QString pem = setting(name); !pem.isEmpty())
            authorities.pem += pemWithLines(pem).toUtf8() + '\n';
    return authorities;
}

Result<std::shared_ptr<tokens::TokenSource>> ofOidc(const ClientConfig& config, const Settings& setting) {
    for (const auto* map : {&config.properties, &config.secrets})
        for (auto it = map->begin(); it != map->end(); ++it)
            if (it.key().startsWith(kOAuthPrefix) && !knownOAuth().contains(it.key()) && !it.value().isEmpty() &&
                !(it.key().endsWith(u".grant.type") && it.value() == u"client_credentials"))
                return std::shared_ptr<tokens::TokenSource>();
    if (setting("sasl.oauthbearer.method").compare(QLatin1String("oidc"), Qt::CaseInsensitive) != 0)
        return std::shared_ptr<tokens::TokenSource>();
    auto extensions = TRY(tokens::extensionsOf(setting("sasl.oauthbearer.extensions")));
    auto route = TRY(routeOf(config));
    const tokens::OidcClient client{setting("sasl.oauthbearer.token.endpoint.url"),
                                    setting("sasl.oauthbearer.client.id"),
                                    setting("sasl.oauthbearer.client.secret"),
                                    setting("sasl.oauthbearer.scope"),
                                    std::move(extensions),
                                    std::move(route)};
    if (!http::isSafeUrl(client.url))
        return fail(ErrorCode::Invalid, QStringLiteral("sasl.oauthbearer.token.endpoint.url"),
                    Reason::tr("the token endpoint URL must start with https://"));
    if (client.clientId.isEmpty())
        return fail(ErrorCode::Invalid, QStringLiteral("sasl.oauthbearer.client.id"),
                    Reason::tr("the client ID is missing"));
    ClientConfig trust;
    for (const auto& [name, value] : config.properties.asKeyValueRange())
        if (isTokenTrustSetting(name))
            trust.properties.insert(name, value);
    return shared(config, {}, [client, trust](const tokens::WaitLimit& patience) -> Result<tokens::Token> {
        auto trusting = client;
        trusting.authorities = TRY(tokenAuthorities(trust));
        auto token = tokens::fetchToken(trusting, patience);
        if (!token && token.error().code == ErrorCode::TlsFailed)
            token.error().why =
                Reason::tr("%1; if the token endpoint has a private CA, name its PEM file as https.ca.location")
                    .arg(token.error().why);
        return token;
    });
}

} // namespace

QString mechanismOf(const ClientConfig& config) {
    const auto property = [&config](const char* name) { return config.properties.value(QLatin1String(name)).trimmed(); };
    if (!property("security.protocol").startsWith(QLatin1String("sasl_"), Qt::CaseInsensitive))
        return {};
    const QString named = property("sasl.mechanisms").isEmpty() ? property("sasl.mechanism") : property("sasl.mechanisms");
    return named.isEmpty() ? QStringLiteral("GSSAPI") : named.toUpper();
}

Result<std::shared_ptr<tokens::TokenSource>> tokenSourceOf(const ClientConfig& config) {
    const QString mechanism = mechanismOf(config);
    if (mechanism == kMskIam)
        return ofMsk(config, {config});
    if (mechanism == kGoogleIam)
        return ofGoogle(config, {config});
    if (mechanism == QLatin1String("OAUTHBEARER"))
        return ofOidc(config, {config});
    return std::shared_ptr<tokens::TokenSource>();
}

bool isTokenSetting(const QString& property) {
    return property.startsWith(kAwsPrefix) || property.startsWith(kGooglePrefix) ||
           property.startsWith(QLatin1String("https.ca.")) || knownOAuth().contains(property);
}

bool isTokenTrustSetting(const QString& property) {
    static const QStringList names{QStringLiteral("https.ca.location"), QStringLiteral("https.ca.pem"),
                                   QStringLiteral("ssl.ca.location"), QStringLiteral("ssl.ca.pem")};
    return names.contains(property);
}

} // namespace models::client
