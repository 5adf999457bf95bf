// Samsa's own client and librdkafka both obey the TLS lines of a settings file. The server reports real handshakes.
#include "models/client/cluster_handle.h"
#include "models/client/properties_file.h"
#include "models/http/client.h"
#include "models/wire/access_client.h"
#include "models/wire/admin_client.h"
#include "models/wire/connection_test.h"
#include "models/wire/wire_client.h"
#include "tests/support/loopback.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QTemporaryDir>
#include <QTest>
#include <csignal>
#include <future>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <thread>
#include <unistd.h>

using namespace models;
using namespace Qt::StringLiterals;

namespace {

template <auto Free, class T>
auto owned(T* object) {
    return std::unique_ptr<T, decltype(Free)>(object, Free);
}

client::ClientConfig settingsOf(const QString& lines) {
    return client::readProperties(lines).config;
}

} // namespace

class TlsSettingsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::shared_ptr<SSL_CTX> m_server{::SSL_CTX_new(::TLS_server_method()), ::SSL_CTX_free};

    auto written(const char* name) {
        return owned<::BIO_free>(::BIO_new_file(qPrintable(m_folder.filePath(QLatin1String(name))), "w"));
    }

    /// Returns "VERSION SUITE CURVE" of the first handshake, or "refused". `connect` returns what has to stay alive.
    QString handshakeOf(const QString& lines,
                        const std::function<std::shared_ptr<void>(client::ClientConfig)>& connect) {
        const auto [listening, port] = tests::listenOnLoopback();
        auto seen = std::async(std::launch::async, [this, listening = listening] {
            const int fd = ::accept(listening, nullptr, nullptr);
            ::shutdown(listening, SHUT_RDWR);
            const auto ssl = owned<::SSL_free>(::SSL_new(m_server.get()));
            ::SSL_set_fd(ssl.get(), fd);
            QString agreed = u"refused"_s;
            if (::SSL_accept(ssl.get()) == 1)
                agreed = QString::asprintf("%s %s %s", ::SSL_get_version(ssl.get()), SSL_get_cipher_name(ssl.get()),
                                           ::OBJ_nid2sn(static_cast<int>(SSL_get_negotiated_group(ssl.get()))));
            ::close(fd);
            return fd < 0 ? u"no connection"_s : agreed;
        });
        const auto client = connect(settingsOf(
            u"bootstrap.servers=127.0.0.1:%1\nsecurity.protocol=SSL\nssl.endpoint.identification.algorithm=\n"
            u"ssl.ca.location=DIR/ca.pem\n%2"_s.arg(QString::number(port), lines)
                .replace(u"DIR"_s, m_folder.path())));
        seen.wait_for(std::chrono::seconds(30));
        ::shutdown(listening, SHUT_RDWR);
        const QString agreed = seen.get();
        ::close(listening);
        return agreed;
    }

private slots:
    void initTestCase() {
        std::signal(SIGPIPE, SIG_IGN);
        const auto key = owned<::EVP_PKEY_free>(::EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", std::size_t{2048}));
        const auto now = owned<::ASN1_TIME_free>(::X509_gmtime_adj(nullptr, -60));
        const auto later = owned<::ASN1_TIME_free>(::X509_gmtime_adj(nullptr, 3600));
        // Newer releases of OpenSSL do not look up a self-signed certificate in a revocation list.
        const auto authority = owned<::X509_free>(::X509_new()), leaf = owned<::X509_free>(::X509_new());
        const auto root = owned<::X509_free>(::X509_new()), issuing = owned<::X509_free>(::X509_new());
        const auto sibling = owned<::X509_free>(::X509_new());
        const auto ofAuthority =
            owned<::X509_EXTENSION_free>(::X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, "CA:TRUE"));
        // The broker's CA exists twice: signed by itself, and issued by a root that no client gets.
        for (const auto& [made, name, serial, issuer] : {std::tuple{authority.get(), "ca", 1, authority.get()},
                                                         {root.get(), "root", 2, root.get()},
                                                         {issuing.get(), "ca", 3, root.get()},
                                                         {sibling.get(), "another ca", 4, root.get()},
                                                         {leaf.get(), "broker", 7, authority.get()}}) {
            ::X509_set_version(made, X509_VERSION_3);
            if (made != leaf.get())
                ::X509_add_ext(made, ofAuthority.get(), -1);
            ::ASN1_INTEGER_set(::X509_get_serialNumber(made), serial);
            ::X509_set1_notBefore(made, now.get());
            ::X509_set1_notAfter(made, later.get());
            ::X509_set_pubkey(made, key.get());
            ::X509_NAME_add_entry_by_txt(::X509_get_subject_name(made), "CN", MBSTRING_ASC,
                                         reinterpret_cast<const unsigned char*>(name), -1, -1, 0);
            ::X509_set_issuer_name(made, ::X509_get_subject_name(issuer));
            QVERIFY(::X509_sign(made, key.get(), ::EVP_sha256()) > 0);
        }
        QVERIFY(::SSL_CTX_use_cert_and_key(m_server.get(), leaf.get(), key.get(), nullptr, 1) == 1);
        ::SSL_CTX_set_num_tickets(m_server.get(), 0);
        ::PEM_write_bio_X509(written("ca.pem").get(), authority.get());
        ::PEM_write_bio_X509(written("issuing.pem").get(), issuing.get());
        ::PEM_write_bio_X509(written("sibling.pem").get(), sibling.get());
        for (const auto& [name, serial] : {std::pair{"revoked.crl", 7}, {"other.crl", 8}}) {
            const auto list = owned<::X509_CRL_free>(::X509_CRL_new());
            ::X509_CRL_set_issuer_name(list.get(), ::X509_get_subject_name(authority.get()));
            ::X509_CRL_set1_lastUpdate(list.get(), now.get());
            ::X509_CRL_set1_nextUpdate(list.get(), later.get());
            const auto number = owned<::ASN1_INTEGER_free>(::ASN1_INTEGER_new());
            ::ASN1_INTEGER_set(number.get(), serial);
            X509_REVOKED* entry = ::X509_REVOKED_new();
            ::X509_REVOKED_set_serialNumber(entry, number.get());
            ::X509_REVOKED_set_revocationDate(entry, now.get());
            ::X509_CRL_add0_revoked(list.get(), entry);
            QVERIFY(::X509_CRL_sign(list.get(), key.get(), ::EVP_sha256()) > 0);
            ::PEM_write_bio_X509_CRL(written(name).get(), list.get());
        }
    }

    void bothClientsObey_data() {
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* lines, const char* expected) {
            QTest::newRow(lines) << QString::fromLatin1(expected);
        };
        row("ssl.cipher.suites=TLS_AES_128_GCM_SHA256", "TLSv1.3 TLS_AES_128_GCM_SHA256");
        row("ssl.cipher.suites=TLS_CHACHA20_POLY1305_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLSv1.3 TLS_CHACHA20_POLY1305_SHA256");
        row("ssl.cipher.suites=TLS_ECDH_RSA_WITH_AES_128_CBC_SHA,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLSv1.2 ECDHE-RSA-AES128-GCM-SHA256");
        row("ssl.cipher.suites=ECDHE-RSA-AES128-GCM-SHA256", "TLSv1.3");
        row("ssl.cipher.suites=ECDHE+CHACHA20:!aNULL\nssl.enabled.protocols=TLSv1.2,TLSv1.1",
            "TLSv1.2 ECDHE-RSA-CHACHA20-POLY1305");
        row("ssl.cipher.suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "refused");
        row("ssl.protocol=TLSv1.2", "TLSv1.2");
        row("ssl.curves.list=P-384", "secp384r1");
        row("ssl.sigalgs.list=RSA-PSS+SHA384", "TLSv1.3");
        row("ssl.sigalgs.list=ECDSA+SHA256", "refused");
        row("ssl.crl.location=DIR/other.crl", "TLSv1.3");
        row("ssl.crl.location=DIR/revoked.crl", "refused");
        row("ssl.ca.location=DIR/issuing.pem", "TLSv1.3");
        row("ssl.ca.location=DIR/sibling.pem", "refused");
        row("ssl.ca.location=DIR/issuing.pem\nssl.crl.location=DIR/revoked.crl", "refused");
        row("ssl.ca.location=DIR/issuing.pem\nssl.endpoint.identification.algorithm=https", "refused");
    }
    void bothClientsObey() {
        QFETCH(const QString, expected);
        const QString lines = QString::fromLatin1(QTest::currentDataTag());
        const QString own = handshakeOf(lines, [](const client::ClientConfig& config) {
            auto client = std::make_shared<wire::AdminClient>(config);
            (void)client->access().acls(std::chrono::seconds(10)); // librdkafka never carries this request.
            return client;
        });
        QVERIFY2(own.contains(expected), qPrintable(own));
        const QString library = handshakeOf(lines, [](const client::ClientConfig& config) {
            std::shared_ptr<client::ClusterHandle> handle = client::ClusterHandle::open(config).value();
            (void)handle->metadata();
            return handle;
        });
        QVERIFY2(library.contains(expected), qPrintable(library));
    }

    void theHttpClientTrustsAnIssuingCa() {
        const auto handshakeWith = [this](const QString& authority) {
            return handshakeOf(u"ssl.ca.location=DIR/"_s + authority, [](const client::ClientConfig& config) {
                QFile file(config.properties.value(u"ssl.ca.location"_s));
                const QByteArray pem = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
                (void)http::Client({.tls = {.authorities = {pem}, .checkHostName = false}})
                    .send({u"https://"_s + config.bootstrapServers},
                          {std::chrono::steady_clock::now() + std::chrono::seconds(30)});
                return nullptr;
            });
        };
        QVERIFY(handshakeWith(u"issuing.pem"_s).startsWith(u"TLS"));
        QCOMPARE(handshakeWith(u"sibling.pem"_s), u"refused"_s);
    }

    void theConnectionTestNamesTheCause() {
        const auto failureOf = [this](const QString& lines) {
            wire::TestEndpoint place;
            handshakeOf(lines, [&place](const client::ClientConfig& config) {
                place = wire::ConnectionTest(config).run().steps[static_cast<int>(wire::TestStep::Tls)].places.value(0);
                return nullptr;
            });
            return place;
        };
        QCOMPARE(failureOf(u"ssl.crl.location=DIR/revoked.crl"_s).detail, u"certificate revoked"_s);
        QVERIFY(failureOf(u"ssl.sigalgs.list=ECDSA+SHA256"_s).finding == wire::Finding::TlsRefused);
    }

    void aWrongValueIsNamed() {
        for (const QString& line :
             {u"ssl.cipher.suites=NONSENSE"_s, u"ssl.cipher.suites=TLS_AES_128_GCM_SHA256,TLS_NONSENSE"_s,
              u"ssl.cipher.suites=TLS_AES_128_GCM_SHA256\nssl.protocol=TLSv1.2"_s, u"ssl.enabled.protocols=TLSv1"_s,
              u"ssl.protocol=SSLv3"_s, u"ssl.curves.list=round"_s, u"ssl.sigalgs.list=ink"_s,
              u"ssl.crl.location="_s + m_folder.filePath(u"missing"_s)}) {
            const auto config = settingsOf(u"bootstrap.servers=127.0.0.1:1\nsecurity.protocol=SSL\n"_s + line);
            const QString name = line.section(u'=', 0, 0);
            const auto step = wire::ConnectionTest(config).run().steps[static_cast<int>(wire::TestStep::Tls)];
            QVERIFY2(step.finding == wire::Finding::SettingsUnusable && step.detail.startsWith(name), qPrintable(line));
            const auto opened = client::ClusterHandle::open(config);
            QVERIFY2(!opened && opened.error().toString().contains(name), qPrintable(line));
        }
    }

    void onlyRareSettingsNeedLibrdkafka() {
        const auto isOwn = [](const QString& lines) {
            return wire::WireClient::supportsConfig(
                settingsOf(u"bootstrap.servers=127.0.0.1:1\nsecurity.protocol=SASL_SSL\n"_s + lines));
        };
        QVERIFY(isOwn(u"ssl.ca.location=probe\nssl.ca.certificate.stores=Root\nssl.engine.id=dynamic"_s));
        QVERIFY(isOwn(u"sasl.kerberos.kinit.cmd=/usr/bin/kinit\nsasl.kerberos.min.time.before.relogin=60000"_s));
        QVERIFY(isOwn(u"sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://127.0.0.1:1\n"
                      u"sasl.oauthbearer.client.id=me\nsasl.oauthbearer.grant.type=client_credentials\n"
                      u"sasl.oauthbearer.sub.claim.name=sub\nsasl.oauthbearer.config=a=b"_s));
        QVERIFY(!isOwn(u"sasl.kerberos.kinit.cmd=kinit -R"_s));
        QVERIFY(!isOwn(u"ssl.providers=default"_s));
        QVERIFY(!isOwn(u"sasl.mechanism=OAUTHBEARER"_s));
    }

    void requestsCarryTheClientId() {
        std::string seen;
        tests::WireBroker broker;
        broker.versions = {{3, {0, 12}}, {18, {0, 3}}, {29, {1, 3}}};
        broker.onOther = [&seen](const broker::protocol::RequestHead& head, broker::protocol::Reader&) {
            seen = head.clientId.value_or("");
            return std::vector<std::byte>();
        };
        broker.start();
        wire::AdminClient client(settingsOf(u"client.id=support\nbootstrap.servers=127.0.0.1:%1"_s.arg(broker.port())));
        (void)client.access().acls(std::chrono::seconds(10));
        broker.stop();
        QCOMPARE(seen, "support");
    }
};

SAMSA_TEST(TlsSettingsTest)
#include "tls_settings_test.moc"
