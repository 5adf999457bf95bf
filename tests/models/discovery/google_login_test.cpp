#include "models/client/cluster_handle.h"
#include "models/client/token_settings.h"
#include "models/connections/connection_text.h"
#include "models/wire/admin_client.h"
#include "tests/models/discovery/checks.h"
#include "tests/support/http_server.h"
#include "tests/support/wire_broker.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QUrlQuery>
#include <openssl/pem.h>

using namespace models;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using tests::HttpServer;

class GoogleLoginTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_directory;
    tests::FakeProvider::Certificates m_key = tests::FakeProvider(providers::Provider::Aiven).certificates();
    std::unique_ptr<HttpServer> m_endpoint;

    static QByteArray decoded(const QByteArray& jwt, int part) {
        return QByteArray::fromBase64(jwt.split('.').value(part), QByteArray::Base64UrlEncoding);
    }
    static QJsonValue claim(const QByteArray& jwt, int part, const char* name) {
        return QJsonDocument::fromJson(decoded(jwt, part))[QLatin1String(name)];
    }
    [[nodiscard]] bool isSigned(const QByteArray& jwt) const {
        const QByteArray pem = m_key.certificate.toLatin1();
        const QByteArray text = jwt.left(jwt.lastIndexOf('.'));
        const QByteArray signature = decoded(jwt, 2);
        const std::shared_ptr<BIO> input(::BIO_new_mem_buf(pem.constData(), -1), ::BIO_free);
        const std::shared_ptr<X509> certificate(::PEM_read_bio_X509(input.get(), nullptr, nullptr, nullptr),
                                                ::X509_free);
        const std::shared_ptr<EVP_MD_CTX> context(::EVP_MD_CTX_new(), ::EVP_MD_CTX_free);
        ::EVP_DigestVerifyInit(context.get(), nullptr, ::EVP_sha256(), nullptr, ::X509_get0_pubkey(certificate.get()));
        return ::EVP_DigestVerify(context.get(), reinterpret_cast<const unsigned char*>(signature.constData()),
                                  static_cast<std::size_t>(signature.size()),
                                  reinterpret_cast<const unsigned char*>(text.constData()),
                                  static_cast<std::size_t>(text.size())) == 1;
    }
    /// Google's token endpoint.
    [[nodiscard]] std::string answer(const std::string& request) const {
        const QUrlQuery form(QString::fromStdString(request).section(u"\r\n\r\n"_s, 1));
        const auto value = [&form](const char* name) {
            return form.queryItemValue(QLatin1String(name), QUrl::FullyDecoded).toLatin1();
        };
        QJsonObject body{{u"access_token"_s, u"ya29.access"_s}, {u"expires_in"_s, 3599}};
        bool valid = false;
        if (value("grant_type") == "refresh_token") {
            valid = value("refresh_token") == "1/refresh+" && value("client_id") == "gcloud";
            const auto claims = QJsonDocument(QJsonObject{{u"email"_s, u"user@example.org"_s}}).toJson();
            body.insert(
                u"id_token"_s,
                QString::fromLatin1(
                    "e30." + claims.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals) + ".x"));
        } else if (value("grant_type") == "urn:ietf:params:oauth:grant-type:jwt-bearer") {
            const QByteArray jwt = value("assertion");
            valid = isSigned(jwt) && claim(jwt, 1, "iss") == u"app@example.org"_s &&
                    claim(jwt, 1, "scope").toString().endsWith(u"/cloud-platform");
        }
        if (!valid)
            body = {{u"error"_s, u"invalid_grant"_s}};
        return HttpServer::reply(valid ? 200 : 400, QJsonDocument(body).toJson().toStdString());
    }
    QString write(const QString& name, QJsonObject credentials) {
        credentials.insert(u"token_uri"_s, QString::fromStdString(m_endpoint->url()));
        QFile file(m_directory.filePath(name));
        if (file.open(QIODevice::WriteOnly))
            file.write("\xEF\xBB\xBF" + QJsonDocument(credentials).toJson());
        return file.fileName();
    }
    QString writeServiceAccount() {
        return write(u"key.json"_s, {{u"type"_s, u"service_account"_s},
                                     {u"client_email"_s, u"app@example.org"_s},
                                     {u"private_key"_s, m_key.key}});
    }
    static client::ClientConfig loginTo(const QString& servers, const QString& protocol = u"SASL_SSL"_s) {
        return {servers, {{u"security.protocol"_s, protocol}, {u"sasl.mechanisms"_s, u"GOOGLE_IAM"_s}}, {}};
    }
    /// It contacts the token endpoint on loopback, and no broker.
    static Result<tokens::Token> tokenFor(const client::ClientConfig& config) {
        return TRY(client::tokenSourceOf(config))->token(tokens::patient(30s));
    }

private slots:
    void init() {
        m_endpoint = std::make_unique<HttpServer>([this](const std::string& request) { return answer(request); });
        qputenv("CLOUDSDK_CONFIG", m_directory.path().toUtf8());
        qunsetenv("GOOGLE_APPLICATION_CREDENTIALS");
        qunsetenv("GOOGLE_MANAGED_KAFKA_AUTH_PRINCIPAL");
    }

    void bothClientsLogInAsAServiceAccount() {
        tests::WireBroker broker;
        broker.start();
        auto config = loginTo(QString::fromStdString(broker.address()), u"SASL_PLAINTEXT"_s);
        config.set(u"google.key.file"_s, writeServiceAccount());
        const auto source = client::tokenSourceOf(config).value(); // The clients share it, and so its token.
        const auto token = tokenFor(config);
        VERIFY_OK(token);
        QCOMPARE(claim(token->text, 0, "alg").toString(), u"GOOG_OAUTH2_TOKEN"_s);
        QCOMPARE(claim(token->text, 1, "sub").toString(), u"app@example.org"_s);
        QCOMPARE(claim(token->text, 1, "exp").toInteger(), token->until.toSecsSinceEpoch());
        QCOMPARE(decoded(token->text, 2), "ya29.access");
        {
            const auto lock = broker.lock();
            broker.bearerTokens = {token->text.toStdString()};
        }
        const auto own = wire::AdminClient(config).metadata();
        VERIFY_OK(own);
        const auto handle = client::ClusterHandle::open(config, {}).value();
        const auto byLibrary = handle->metadata().result();
        handle->close();
        VERIFY_OK(byLibrary);
        QCOMPARE(m_endpoint->requests.load(), 1);
    }

    void gcloudsUserCredentialsAreFound() {
        auto config = loginTo(u"localhost:1"_s);
        VERIFY_FAILS(tokenFor(config), NotFound, "gcloud auth application-default login");
        QJsonObject user{
            {u"type"_s, u"authorized_user"_s}, {u"client_id"_s, u"gcloud"_s}, {u"refresh_token"_s, u"1/refresh+"_s}};
        const QString name = u"application_default_credentials.json"_s;
        write(name, user);
        QCOMPARE(tokenFor(config).value().principal, u"user@example.org"_s);
        config.set(u"google.principal"_s, u"other@example.org"_s);
        QCOMPARE(tokenFor(config).value().principal, u"other@example.org"_s);
        user.insert(u"refresh_token"_s, u"revoked"_s);
        write(name, user);
        VERIFY_FAILS(tokenFor(config), AuthenticationFailed, "login` again");
        write(name, {{u"type"_s, u"external_account"_s}});
        VERIFY_FAILS(tokenFor(config), Unsupported, "external_account");
        write(name, {{u"type"_s, u"service_account"_s}});
        VERIFY_FAILS(tokenFor(config), Corrupt, "private key");
    }

    void theTokenIsOnlyForGooglesBrokers() {
        qputenv("GOOGLE_APPLICATION_CREDENTIALS", writeServiceAccount().toUtf8());
        const QString google = u"bootstrap.a.europe-west1.managedkafka.b.cloud.goog:9092"_s;
        auto ownAuthority = loginTo(google);
        ownAuthority.set(u"ssl.ca.pem"_s, m_key.authority);
        auto proxied = loginTo(u"localhost:1"_s);
        proxied.set(u"samsa.proxy"_s, u"socks5://127.0.0.1:1"_s);
        for (const auto& config :
             {loginTo(google + u",example.org:9092"_s), loginTo(google, u"SASL_PLAINTEXT"_s), ownAuthority, proxied})
            VERIFY_FAILS(tokenFor(config), Invalid, "sent only to");
        QCOMPARE(m_endpoint->requests.load(), 0);
        QVERIFY(tokenFor(loginTo(google)));
    }

    void javasSettingsAreRecognized() {
        const auto pasted = connections::parsePasted(
            u"bootstrap.servers=bootstrap.a.b.managedkafka.c.cloud.goog:9092\nsecurity.protocol=SASL_SSL\nsasl."
            u"mechanism=OAUTHBEARER\n"
            "sasl.login.callback.handler.class=com.google.cloud.hosted.kafka.auth.GcpLoginCallbackHandler\n"
            "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;\ngoogle.key.file=/k.json"_s);
        VERIFY_OK(pasted);
        QCOMPARE(pasted->service, u"google"_s);
        QCOMPARE(client::mechanismOf(pasted->config), u"GOOGLE_IAM"_s);
        QCOMPARE(pasted->config.properties.value(u"google.key.file"_s), u"/k.json"_s);
    }
};

SAMSA_TEST(GoogleLoginTest)
#include "google_login_test.moc"
