// The identity that the audit log names.
#include "models/changes/principal.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <openssl/pem.h>

using namespace Qt::StringLiterals;

class PrincipalTest : public QObject {
    Q_OBJECT
private slots:
    void eachLoginNamesItsOwnIdentity_data() {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<QString>("mechanism");
        QTest::addColumn<QString>("principal");
        QTest::newRow("no login") << u"PLAINTEXT"_s << u"PLAIN"_s << QString();
        QTest::newRow("certificate") << u"ssl"_s << QString()
                                     << uR"(1.2.840.113549.1.9.1=#1603614062,CN=a\=b,O=Example\, Inc.)"_s;
        QTest::newRow("SCRAM") << u"SASL_SSL"_s << u"SCRAM-SHA-512"_s << u"alice"_s;
        QTest::newRow("OAuth") << u"SASL_SSL"_s << u"OAUTHBEARER"_s << u"billing"_s;
        QTest::newRow("Kerberos") << u"SASL_PLAINTEXT"_s << u"GSSAPI"_s << u"etl@EXAMPLE.COM"_s;
        QTest::newRow("IAM is not known") << u"SASL_SSL"_s << u"AWS_MSK_IAM"_s << QString();
    }
    void eachLoginNamesItsOwnIdentity() {
        QFETCH(QString, protocol);
        QFETCH(QString, mechanism);
        QFETCH(QString, principal);
        models::client::ClientConfig config;
        config.properties = {{u"security.protocol"_s, protocol},
                             {u"sasl.mechanisms"_s, mechanism},
                             {u"sasl.username"_s, u"alice"_s},
                             {u"sasl.oauthbearer.client.id"_s, u"billing"_s},
                             {u"sasl.kerberos.principal"_s, u"etl@EXAMPLE.COM"_s},
                             {u"ssl.certificate.pem"_s, certificate()}};
        QCOMPARE(models::changes::principalOf(config), principal);
        config.properties = {{u"security.protocol"_s, protocol}, {u"sasl.mechanisms"_s, mechanism}};
        QCOMPARE(models::changes::principalOf(config), QString());
    }

private:
    static QString certificate() {
        const std::unique_ptr<EVP_PKEY, decltype(&::EVP_PKEY_free)> key(
            ::EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), ::EVP_PKEY_free);
        const std::unique_ptr<X509, decltype(&::X509_free)> made(::X509_new(), ::X509_free);
        for (const auto& [field, value] :
             {std::pair("O", "Example, Inc."), std::pair("CN", "a=b"), std::pair("emailAddress", "a@b")})
            ::X509_NAME_add_entry_by_txt(::X509_get_subject_name(made.get()), field, MBSTRING_ASC,
                                         reinterpret_cast<const unsigned char*>(value), -1, -1, 0);
        ::X509_set_issuer_name(made.get(), ::X509_get_subject_name(made.get()));
        ::X509_gmtime_adj(::X509_getm_notBefore(made.get()), 0);
        ::X509_gmtime_adj(::X509_getm_notAfter(made.get()), 60);
        ::X509_set_pubkey(made.get(), key.get());
        ::X509_sign(made.get(), key.get(), nullptr);
        const std::unique_ptr<BIO, decltype(&::BIO_free)> output(::BIO_new(::BIO_s_mem()), ::BIO_free);
        ::PEM_write_bio_X509(output.get(), made.get());
        QByteArray pem(4096, '\0');
        pem.resize(::BIO_read(output.get(), pem.data(), static_cast<int>(pem.size())));
        return QString::fromLatin1(pem);
    }
};

SAMSA_TEST(PrincipalTest)
#include "principal_test.moc"
