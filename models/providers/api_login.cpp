#include "models/providers/api_login.h"

#include "models/providers/rest_text.h"
#include "models/tokens/aws_signature.h"
#include "models/tokens/oidc.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QUrl>

namespace models::providers {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1String kLoginSettings[] = {setting::kToken,       setting::kKey,      setting::kSecret,
                                            setting::kConsumerKey, setting::kClientId, setting::kClientSecret};
constexpr int kAwsRenewalSeconds = 60;

struct OvhRegion {
    QLatin1String name;
    QLatin1String api;
    QLatin1String tokenHost;
};
constexpr OvhRegion kOvhRegions[] = {{"ovh-eu"_L1, "https://eu.api.ovh.com/1.0"_L1, "https://www.ovh.com"_L1},
                                     {"ovh-ca"_L1, "https://ca.api.ovh.com/1.0"_L1, "https://ca.ovh.com"_L1},
                                     {"ovh-us"_L1, "https://api.us.ovhcloud.com/1.0"_L1, "https://us.ovhcloud.com"_L1}};

/// Returns an empty text if the setting is missing. A bare host, as in HEROKU_DATA_HOST, means HTTPS.
Result<QString> replacedApiUrl(const client::ClientConfig& config, QLatin1String name) {
    const QString given = valueOf(config, name);
    if (given.isEmpty())
        return QString();
    const QUrl url(given.contains(u"://") ? given : u"https://"_s + given);
    QString text = url.toString(QUrl::FullyEncoded);
    if (!http::isSafeUrl(text) || !url.userInfo().isEmpty() || url.hasQuery() || url.hasFragment())
        return fail(ErrorCode::Invalid, name,
                    RestText::tr("the API's address must start with https:// and contain no login or query"));
    while (text.endsWith(u'/'))
        text.chop(1);
    return text;
}

} // namespace

ApiLogin::ApiLogin(Provider provider, client::ClientConfig config)
    : m_provider(provider)
    , m_config(std::move(config)) {}

Result<std::shared_ptr<ApiLogin>> ApiLogin::of(const client::ClientConfig& config) {
    const auto provider = providerOf(config);
    if (!provider)
        return fail(
            ErrorCode::Unsupported, setting::kName,
            RestText::tr("the connection does not name Heroku, Aiven, OVHcloud, Confluent Cloud or Amazon MSK"));
    // MSK falls back on the credentials that AWS's own tools would find.
    if (*provider != Provider::Msk && !hasApiLogin(config))
        return fail(
            ErrorCode::AuthenticationFailed, providerName(*provider),
            RestText::tr("the connection has no login to the provider's API; add one with samsa provider sign-in"));
    for (const auto name : kLoginSettings) {
        const QString text = valueOf(config, name);
        if (std::ranges::any_of(text, [](QChar letter) { return letter <= u' ' || letter > u'~'; }))
            return fail(ErrorCode::Invalid, name,
                        RestText::tr("it contains spaces, line breaks or unusual characters; copy it again"));
    }
    std::shared_ptr<ApiLogin> login(new ApiLogin(*provider, config));
    TRY(login->locate());
    return login;
}

Result<void> ApiLogin::locate() {
    const QString replaced = TRY(replacedApiUrl(m_config, setting::kUrl));
    const QString region = valueOf(m_config, setting::kRegion);
    switch (m_provider) {
    case Provider::Heroku:
        m_url = u"https://api.heroku.com"_s;
        m_dataUrl = TRY(replacedApiUrl(m_config, setting::kDataUrl));
        if (m_dataUrl.isEmpty())
            m_dataUrl = replaced.isEmpty() ? u"https://api.data.heroku.com"_s : replaced;
        break;
    case Provider::Aiven:
        m_url = u"https://api.aiven.io"_s;
        break;
    case Provider::Confluent:
        m_url = u"https://api.confluent.cloud"_s;
        break;
    case Provider::Msk: {
        static const QRegularExpression awsRegion(uR"(\A[a-z]{2,4}(-[a-z]+)+-\d+\z)"_s);
        if (!awsRegion.match(region).hasMatch())
            return fail(ErrorCode::Invalid, setting::kRegion, RestText::tr("enter an AWS region, such as eu-west-1"));
        m_url = u"https://kafka.%1.amazonaws.com%2"_s.arg(region, region.startsWith(u"cn-") ? u".cn"_s : QString());
        break;
    }
    case Provider::Ovh: {
        const auto* found = region.isEmpty() ? kOvhRegions : std::ranges::find(kOvhRegions, region, &OvhRegion::name);
        if (found == std::end(kOvhRegions))
            return fail(ErrorCode::Invalid, setting::kRegion, RestText::tr("choose ovh-eu, ovh-ca or ovh-us"));
        m_url = found->api;
        if (value(setting::kClientId).isEmpty() || value(setting::kClientSecret).isEmpty())
            break;
        const QString host = replaced.isEmpty() ? QString(found->tokenHost) : QUrl(replaced).toString(QUrl::RemovePath);
        const tokens::OidcClient client{host + u"/auth/oauth2/token"_s,
                                        valueOf(m_config, setting::kClientId),
                                        valueOf(m_config, setting::kClientSecret),
                                        u"all"_s,
                                        {}};
        m_oauth = std::make_unique<tokens::TokenSource>(
            [client](const tokens::WaitLimit& limit) { return tokens::fetchToken(client, limit); });
        break;
    }
    }
    if (!replaced.isEmpty())
        m_url = replaced;
    return {};
}

QString ApiLogin::urlOf(const QString& path) const {
    return (m_provider == Provider::Heroku && path.startsWith(u"/data/") ? m_dataUrl : m_url) + path;
}

Result<QByteArrayList> ApiLogin::headersFor(const http::Request& request, const http::Limits& limits) {
    switch (m_provider) {
    case Provider::Heroku:
        return QByteArrayList{"Authorization: Bearer " + value(setting::kToken)};
    case Provider::Aiven:
        return QByteArrayList{"Authorization: aivenv1 " + value(setting::kToken)};
    case Provider::Confluent:
        return QByteArrayList{"Authorization: Basic " +
                              QByteArray(value(setting::kKey) + ':' + value(setting::kSecret)).toBase64()};
    case Provider::Msk:
        return signForAws(request, limits);
    case Provider::Ovh:
        break;
    }
    if (m_oauth) {
        const auto token = TRY(m_oauth->token({limits.deadline, limits.cancelFd}));
        const std::lock_guard lock(m_mutex);
        m_token = token;
        return QByteArrayList{"Authorization: Bearer " + token.text};
    }
    if (!value(setting::kToken).isEmpty())
        return QByteArrayList{"Authorization: Bearer " + value(setting::kToken)};
    return signForOvh(request, limits);
}

Result<QByteArrayList> ApiLogin::signForOvh(const http::Request& request, const http::Limits& limits) {
    std::unique_lock lock(m_mutex);
    if (!m_clockOffset) {
        lock.unlock();
        http::Client clock({.confidential = true});
        const auto response = TRY(clock.send({urlOf(u"/auth/time"_s)}, limits));
        const qint64 seconds = response.body.trimmed().toLongLong();
        if (response.status != 200 || seconds <= 0)
            return fail(ErrorCode::Unreachable, QUrl(m_url).host(),
                        RestText::tr("the server did not tell its time (HTTP %1)").arg(response.status));
        lock.lock();
        m_clockOffset = seconds - QDateTime::currentSecsSinceEpoch();
    }
    const QByteArray time = QByteArray::number(QDateTime::currentSecsSinceEpoch() + *m_clockOffset);
    const QByteArrayList parts{value(setting::kSecret),
                               value(setting::kConsumerKey),
                               request.method,
                               request.url.toUtf8(),
                               request.body,
                               time};
    return QByteArrayList{"X-Ovh-Application: " + value(setting::kKey),
                          "X-Ovh-Consumer: " + value(setting::kConsumerKey), "X-Ovh-Timestamp: " + time,
                          "X-Ovh-Signature: $1$" +
                              QCryptographicHash::hash(parts.join('+'), QCryptographicHash::Sha1).toHex()};
}

Result<QByteArrayList> ApiLogin::signForAws(const http::Request& request, const http::Limits& limits) {
    if (QByteArrayView(request.method) != "GET")
        return fail(ErrorCode::Unsupported, {}, RestText::tr("Samsa only reads from the API of Amazon MSK"));
    std::unique_lock lock(m_mutex);
    const bool expires =
        m_aws.until.isValid() && QDateTime::currentDateTimeUtc().secsTo(m_aws.until) < kAwsRenewalSeconds;
    if (m_aws.keyId.isEmpty() || expires) {
        lock.unlock();
        Result<tokens::AwsCredentials> found = tokens::AwsCredentials{valueOf(m_config, setting::kKey),
                                                                      valueOf(m_config, setting::kSecret),
                                                                      valueOf(m_config, setting::kToken),
                                                                      {}};
        if (found->keyId.isEmpty())
            found = tokens::awsCredentials(valueOf(m_config, setting::kProfile), tokens::AwsEnvironment::here(),
                                           {limits.deadline, limits.cancelFd});
        if (!found)
            return fail(found.error().code == ErrorCode::Cancelled ? ErrorCode::Cancelled
                                                                   : ErrorCode::AuthenticationFailed,
                        found.error().what, found.error().why);
        lock.lock();
        m_aws = *found;
    }
    return tokens::awsSignedHeaders(m_aws, valueOf(m_config, setting::kRegion), "kafka", request.url,
                                    QDateTime::currentDateTimeUtc());
}

bool ApiLogin::renewAfter(const http::Response& response) {
    const std::lock_guard lock(m_mutex);
    if (m_oauth && response.status == 401) {
        m_oauth->refused(m_token);
        return true;
    }
    if (m_provider != Provider::Ovh || response.status != 400 || !response.body.contains("QUERY_TIME_OUT"))
        return false;
    m_clockOffset.reset(); // Our clock was set since the server's time was read.
    return true;
}

QString ApiLogin::withoutSecrets(QString text) const {
    const std::lock_guard lock(m_mutex);
    QStringList secrets = m_config.secrets.values();
    secrets << QString::fromUtf8(m_token.text) << m_aws.secret << m_aws.sessionToken
            << QString::fromUtf8(QByteArray(value(setting::kKey) + ':' + value(setting::kSecret)).toBase64());
    for (const auto& secret : std::as_const(secrets))
        if (const QString trimmed = secret.trimmed(); trimmed.size() > 4)
            text.replace(trimmed, u"..."_s);
    return text;
}

} // namespace models::providers
