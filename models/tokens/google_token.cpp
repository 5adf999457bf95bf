#include "models/tokens/google_token.h"

#include "embedded-broker/platform/desktop.h"
#include "models/base/file_text.h"
#include "models/base/reason.h"
#include "models/tokens/oidc.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>
#include <memory>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>

namespace models::tokens {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kGoogleFileBytesMax = 1 << 20;
constexpr int kAssertionSeconds = 3600;

QByteArray base64Url(const QByteArray& bytes) {
    return bytes.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
}

QByteArray jwtPart(const QJsonObject& object) {
    return base64Url(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

QString googleCredentialsPath(const GoogleLogin& login) {
    if (!login.file.isEmpty())
        return login.file;
    if (QString named = qEnvironmentVariable("GOOGLE_APPLICATION_CREDENTIALS"); !named.isEmpty())
        return named;
    const QString settings = platform::isWindows() ? qEnvironmentVariable("APPDATA") : QDir::homePath() + u"/.config"_s;
    return qEnvironmentVariable("CLOUDSDK_CONFIG", settings + u"/gcloud"_s) +
           u"/application_default_credentials.json"_s;
}

Result<QJsonObject> readGoogleCredentials(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly))
        return fail(
            ErrorCode::NotFound, Attempt::tr("Google credentials"),
            Reason::tr(
                "%1 cannot be read; run `gcloud auth application-default login`, or name a service account's key "
                "file as google.key.file or GOOGLE_APPLICATION_CREDENTIALS")
                .arg(path));
    auto credentials = QJsonDocument::fromJson(convertedIfMarked(file.read(kGoogleFileBytesMax))).object();
    if (credentials[u"type"].toString().isEmpty())
        return fail(ErrorCode::Corrupt, Attempt::tr("Google credentials"),
                    Reason::tr("%1 is not a JSON credentials file").arg(path));
    return credentials;
}

/// Returns nothing if the text is not an unencrypted RSA key.
QByteArray signRs256(const QByteArray& pem, const QByteArray& text) {
    const std::unique_ptr<BIO, decltype(&::BIO_free)> input(
        ::BIO_new_mem_buf(pem.constData(), static_cast<int>(pem.size())), &::BIO_free);
    const auto noPassword = [](char*, int, int, void*) { return -1; };
    const std::unique_ptr<EVP_PKEY, decltype(&::EVP_PKEY_free)> key(
        ::PEM_read_bio_PrivateKey(input.get(), nullptr, noPassword, nullptr), &::EVP_PKEY_free);
    const std::unique_ptr<EVP_MD_CTX, decltype(&::EVP_MD_CTX_free)> context(::EVP_MD_CTX_new(), &::EVP_MD_CTX_free);
    QByteArray signature(key ? ::EVP_PKEY_get_size(key.get()) : 0, '\0');
    auto size = static_cast<std::size_t>(signature.size());
    const bool done = key && context && ::EVP_PKEY_is_a(key.get(), "RSA") == 1 &&
                      ::EVP_DigestSignInit(context.get(), nullptr, ::EVP_sha256(), nullptr, key.get()) == 1 &&
                      ::EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(signature.data()), &size,
                                       reinterpret_cast<const unsigned char*>(text.constData()),
                                       static_cast<std::size_t>(text.size())) == 1;
    ::ERR_clear_error();
    return done ? signature.left(static_cast<qsizetype>(size)) : QByteArray();
}

/// A service account signs an assertion (RFC 7523), and a user has a refresh token.
Result<QByteArray> googleGrant(const QJsonObject& credentials, const QString& path, const QString& tokenUrl) {
    const QString type = credentials[u"type"].toString();
    if (type == u"authorized_user") {
        QByteArray form = "grant_type=refresh_token";
        for (const auto name : {"client_id"_L1, "client_secret"_L1, "refresh_token"_L1})
            form += '&' + QByteArray(name.data()) + '=' + QUrl::toPercentEncoding(credentials[name].toString());
        return form;
    }
    if (type != u"service_account")
        return fail(
            ErrorCode::Unsupported, Attempt::tr("Google credentials"),
            Reason::tr(
                "%1 has the type %2; use a service account's key, or run `gcloud auth application-default login` "
                "without impersonation")
                .arg(path, type.left(40)));
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const QByteArray claims =
        jwtPart({{u"typ"_s, u"JWT"_s}, {u"alg"_s, u"RS256"_s}, {u"kid"_s, credentials[u"private_key_id"]}}) + '.' +
        jwtPart({{u"iss"_s, credentials[u"client_email"]},
                 {u"scope"_s, u"https://www.googleapis.com/auth/cloud-platform"_s},
                 {u"aud"_s, tokenUrl},
                 {u"iat"_s, now},
                 {u"exp"_s, now + kAssertionSeconds}});
    const QByteArray signature = signRs256(credentials[u"private_key"].toString().toUtf8(), claims);
    if (signature.isEmpty())
        return fail(ErrorCode::Corrupt, Attempt::tr("Google credentials"),
                    Reason::tr("%1 has no usable private key").arg(path));
    return QByteArray("grant_type=urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer&assertion=" + claims + '.' +
                      base64Url(signature));
}

} // namespace

Result<Token> googleKafkaToken(const GoogleLogin& login, const WaitLimit& patience) {
    const QString path = googleCredentialsPath(login);
    const auto credentials = TRY(readGoogleCredentials(path));
    OidcClient endpoint;
    endpoint.url = credentials[u"token_uri"].toString(u"https://oauth2.googleapis.com/token"_s);
    const auto grant = TRY(googleGrant(credentials, path, endpoint.url));
    QByteArray idToken;
    auto token = exchangeGrant(endpoint, grant, patience, &idToken);
    if (!token) {
        if (token.error().code == ErrorCode::AuthenticationFailed)
            token.error().why =
                credentials[u"type"] == u"authorized_user"_s
                    ? Reason::tr("%1; run `gcloud auth application-default login` again").arg(token.error().why)
                    : Reason::tr("%1; check that the key in %2 has not been disabled or deleted")
                          .arg(token.error().why, path);
        return token;
    }
    QStringList accounts{login.principal, qEnvironmentVariable("GOOGLE_MANAGED_KAFKA_AUTH_PRINCIPAL"),
                         credentials[u"client_email"].toString(), claimsOf(idToken).email,
                         credentials[u"account"].toString()};
    accounts.removeAll(QString());
    if (accounts.isEmpty())
        return fail(ErrorCode::Invalid, u"google.principal"_s,
                    Reason::tr("the credentials do not name their account; set google.principal to its email address"));
    token->principal = accounts.first();
    token->text = jwtPart({{u"typ"_s, u"JWT"_s}, {u"alg"_s, u"GOOG_OAUTH2_TOKEN"_s}}) + '.' +
                  jwtPart({{u"exp"_s, token->until.toSecsSinceEpoch()},
                           {u"iat"_s, QDateTime::currentSecsSinceEpoch()},
                           {u"iss"_s, u"Google"_s},
                           {u"scope"_s, u"kafka"_s},
                           {u"sub"_s, token->principal}}) +
                  '.' + base64Url(token->text);
    return token;
}

} // namespace models::tokens
