// Client settings as people have them. Kafka's own client logs in with each of these files.
#include "models/client/cluster_handle.h"
#include "models/client/key_store.h"
#include "models/client/properties_file.h"
#include "models/client/record_reader.h"
#include "models/client/registry_settings.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::client;
using namespace Qt::StringLiterals;

namespace {

const QString kScram = u"bootstrap.servers=localhost:9092\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n"
                       "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required "_qs;
const QByteArray kCertificate = "MIIC/zCCAeegAwIBAgIUGTSgkR4gCVcfRpFx+Oquk1sCpqIwDQYJKoZIhvcNAQEL";

ClientConfig config(const QString& text) {
    const auto read = readProperties(text);
    for (const auto& problem : read.problems)
        qWarning("%s", qPrintable(problem.toString()));
    return read.config;
}
QString setting(const ClientConfig& config, const char* name) {
    return config.properties.value(QLatin1String(name)) + config.secrets.value(QLatin1String(name));
}

} // namespace

class PropertiesFileTest : public QObject {
    Q_OBJECT
private slots:
    void mskIamIsRecognizedInItsOAuthForm() {
        const QString file = u"security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\nsasl.jaas.config=org.apache."
                             u"kafka.common.security."
                             "oauthbearer.OAuthBearerLoginModule required awsProfileName=\"work\";\n"_qs;
        const QString handler =
            u".callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler\n"_qs;
        const auto read = readProperties(file + u"sasl.login"_qs + handler + u"sasl.client"_qs + handler);
        QCOMPARE(setting(read.config, "sasl.mechanisms"), u"AWS_MSK_IAM"_qs);
        QCOMPARE(setting(read.config, "aws.profile"), u"work"_qs);
        QCOMPARE(read.ignored, QStringList());
        QCOMPARE(setting(config(file + u"sasl.login.callback.handler.class=a.Other\n"_qs), "sasl.mechanisms"),
                 u"OAUTHBEARER"_qs);
    }

    void aPlaceholderIsNotAPassword() {
        const auto read = readProperties(
            QStringLiteral("sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required "
                           "username='{{ CLUSTER_API_KEY }}' password='{{ CLUSTER_API_SECRET }}';\n"
                           "basic.auth.user.info={{ SR_API_KEY }}:{{ SR_API_SECRET }}\n"));
        QVERIFY(read.config.secrets.isEmpty());
        QCOMPARE(read.problems.size(), 1);
        QVERIFY(read.problems.first().why.contains(u"{{ CLUSTER_API_KEY }}"));
        QVERIFY(read.ignored.contains(u"basic.auth.user.info"));
    }

    void passwordsOfJaas_data() {
        QTest::addColumn<QString>("written");
        QTest::addColumn<QString>("password");
        QTest::newRow("double quotes") << u"username=\"alice\" password=\"secret\";"_qs << u"secret"_qs;
        QTest::newRow("single quotes") << u"username='alice' password='secret';"_qs << u"secret"_qs;
        QTest::newRow("no quotes") << u"username=alice password=Secret123;"_qs << u"Secret123"_qs;
        QTest::newRow("a quote inside") << u"username=\"alice\" password=\"pa\\\\\"ss\";"_qs
                                        << u"pa\"ss"_qs; // undone twice: of the file, then of JAAS
        QTest::newRow("written by Java") << u"username\\=\"alice\" password\\=\"secret\";"_qs << u"secret"_qs;
        QTest::newRow("dollar and brace") << u"username=\"alice\" password=\"x${9}y\";"_qs << u"x${9}y"_qs;
        QTest::newRow("beyond ASCII") << u"username=\"alice\" password=\"Z\\u00fcrich\";"_qs << u"Zürich"_qs;
        QTest::newRow("continued") << u"\\\n   username=\"alice\" \\\n   password=\"secret\";"_qs << u"secret"_qs;
    }
    void passwordsOfJaas() {
        QFETCH(QString, written);
        QFETCH(QString, password);
        const auto read = config(kScram + written);
        QCOMPARE(read.bootstrapServers, u"localhost:9092"_qs);
        QCOMPARE(setting(read, "sasl.username"), u"alice"_qs);
        QCOMPARE(setting(read, "sasl.password"), password);
        QCOMPARE(setting(read, "sasl.mechanisms"), u"SCRAM-SHA-512"_qs);
        QVERIFY(read.check());
    }

    /// librdkafka's files know no escapes.
    void librdkafkasOwnNamesAreTakenAsTheyStand() {
        const auto read = config(
            u"metadata.broker.list=a:1\nsasl.username=me\nsasl.password= a\\b\\users\\\\c=# \nssl.ca.location=/x y/ca.pem"_qs);
        QCOMPARE(read.bootstrapServers, u"a:1"_qs);
        QCOMPARE(setting(read, "sasl.password"), u"a\\b\\users\\\\c=#"_qs);
        QCOMPARE(setting(read, "ssl.ca.location"), u"/x y/ca.pem"_qs);
    }

    void kerberosNamesItsKey() {
        const auto read = config(
            u"sasl.mechanism=GSSAPI\nsasl.kerberos.service.name=kafka\nsasl.jaas.config=com.sun.security.auth.module."
            u"Krb5LoginModule required \\\n    useKeyTab=true \\\n"
            "    storeKey=true  \\\n    keyTab=\"/etc/security/keytabs/kafka_client.keytab\" \\\n    principal=\"kafka-client-1@EXAMPLE.COM\";"_qs);
        QCOMPARE(setting(read, "sasl.kerberos.keytab"), u"/etc/security/keytabs/kafka_client.keytab"_qs);
        QCOMPARE(setting(read, "sasl.kerberos.principal"), u"kafka-client-1@EXAMPLE.COM"_qs);
    }

    void extensionsOfTokens() {
        const auto read =
            config(u"sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=https://id.example.org/token\n"
                   "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required "
                   "clientId='me' clientSecret='s' "
                   "extension_logicalCluster='lkc-1' extension_identityPoolId='pool-2';"_qs);
        QCOMPARE(setting(read, "sasl.oauthbearer.extensions"), u"identityPoolId=pool-2,logicalCluster=lkc-1"_qs);
        QCOMPARE(setting(read, "sasl.oauthbearer.method"), u"oidc"_qs);
    }

    void pemMayStandInOneLine_data() {
        QTest::addColumn<QString>("written");
        const QString half = QString::fromLatin1(kCertificate.left(40)),
                      rest = QString::fromLatin1(kCertificate.mid(40));
        QTest::newRow("continued lines")
            << u"-----BEGIN CERTIFICATE----- \\\n%1 \\\n%2 \\\n-----END CERTIFICATE-----"_qs.arg(half, rest);
        QTest::newRow("escaped ends") << u"-----BEGIN CERTIFICATE-----\\n%1\\n%2\\n-----END CERTIFICATE-----\\n"_qs.arg(
            half, rest);
        QTest::newRow("escaped twice")
            << u"-----BEGIN CERTIFICATE-----\\\\n%1\\\\n%2\\\\n-----END CERTIFICATE-----"_qs.arg(half, rest);
    }
    void pemMayStandInOneLine() {
        QFETCH(QString, written);
        const QString pem = u"-----BEGIN CERTIFICATE-----\n"_qs + QString::fromLatin1(kCertificate) +
                            u"\n-----END CERTIFICATE-----\n"_qs;
        QCOMPARE(setting(config(u"ssl.truststore.type=PEM\nssl.truststore.certificates="_qs + written), "ssl.ca.pem"),
                 pem);
        QCOMPARE(setting(config(u"ssl.ca.pem="_qs + written), "ssl.ca.pem"), pem);
    }

    void aWindowsPathKeepsItsBackslashes() {
        const QString path = uR"(C:\users\new.p12)"_qs;
        for (const QString& written : {path, uR"(C:\\users\\new.p12)"_qs, uR"(C\:\\users\\new.p12)"_qs})
            QCOMPARE(setting(config(u"ssl.keystore.type=PKCS12\nssl.keystore.location="_qs + written),
                             "ssl.keystore.location"),
                     path);
    }

    void storesAreKnownByWhatTheyAre() {
        QTemporaryDir home;
        const auto write = [&home](const char* name, const QByteArray& bytes) {
            QFile file(home.filePath(QLatin1String(name)));
            if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
                qFatal("the file was not written");
            return file.fileName();
        };
        const QString pkcs12 = write("user.jks", "\x30\x82\x01"), java = write("my store.jks", "\xFE\xED\xFE\xED\1"),
                      pem = write("user.pem", "-----BEGIN CERTIFICATE-----\n");
        auto read = config(
            u"ssl.keystore.type=PKCS12\nssl.keystore.location=%1\nssl.keystore.password=changeit"_qs.arg(pkcs12));
        QCOMPARE(setting(read, "ssl.keystore.location"), pkcs12);
        QCOMPARE(setting(read, "ssl.keystore.password"), u"changeit"_qs);
        read = config(u"ssl.keystore.location="_qs + pem);
        QCOMPARE(setting(read, "ssl.certificate.location") + setting(read, "ssl.key.location"), pem + pem);
        for (const char* which : {"keystore", "truststore"}) {
            const auto refused =
                parseProperties(u"ssl.%1.location=%2"_qs.arg(QLatin1String(which), java), u"a.properties"_qs);
            QVERIFY(!refused && refused.error().code == ErrorCode::Unsupported);
            QVERIFY2(
                refused.error().why.contains(
                    u"keytool -importkeystore -srckeystore '%1' -destkeystore 'my store.p12' -deststoretype PKCS12"_qs
                        .arg(java)),
                qPrintable(refused.error().why));
        }
    }

    void namesOfOthersAreKeptOrListed() {
        const auto read = readProperties(
            u"spring.kafka.bootstrap-servers=a:1\nspring.kafka.properties.security.protocol=SSL\nspring.kafka.consumer."
            u"group-id=x\nmax.block.ms=1\n"
            "max.poll.interval.ms=2147483647\nkey.serializer=a.B\nacks=all\nschema.registry.url=https://u:p%40@r.example.org/x\n"_qs);
        QVERIFY(read.problems.isEmpty());
        QCOMPARE(read.config.bootstrapServers, u"a:1"_qs);
        QCOMPARE(setting(read.config, "security.protocol"), u"SSL"_qs);
        QCOMPARE(read.ignored, (QStringList{u"key.serializer"_qs, u"max.block.ms"_qs, u"max.poll.interval.ms"_qs,
                                            u"spring.kafka.consumer.group-id"_qs}));
        QVERIFY(read.config.check());
        QCOMPARE(registryOf(read.config), (RegistrySettings{u"https://r.example.org/x"_qs, u"u"_qs, u"p@"_qs, {}}));
        QVERIFY(!read.config.properties.value(u"schema.registry.url"_qs).contains(u"p%40"_qs));
    }

    /// No library knows it, and without it the connection would go directly.
    void theWayToTheClusterIsKept() {
        const auto read =
            readProperties(u"bootstrap.servers=a:1\nsamsa.proxy=socks5://me:planted@proxy.example.org:1080\n"_qs);
        QVERIFY(read.ignored.isEmpty());
        QCOMPARE(setting(read.config, "samsa.proxy"), u"socks5://me@proxy.example.org:1080"_qs);
        QCOMPARE(setting(read.config, "samsa.proxy.password"), u"planted"_qs);
    }

    void aRegistryMayHaveTheLoginOfTheCluster() {
        const auto read = config(
            u"sasl.username=me\nsasl.password=secret\nschema.registry.url=https://r\nschema.registry.basic.auth.credentials.source=SASL_INHERIT"_qs);
        QCOMPARE(registryOf(read), (RegistrySettings{u"https://r"_qs, u"me"_qs, u"secret"_qs, {}}));
    }

    void javasProvidersFillNothingInHere() {
        const QString line = u"sasl.password=${env:SECRET}\n"_qs;
        QCOMPARE(setting(config(line), "sasl.password"), u"${env:SECRET}"_qs);
        const auto refused =
            parseProperties(line + u"config.providers=env\nconfig.providers.env.class=a.B"_qs, u"a.properties"_qs);
        QVERIFY(!refused && refused.error().what.contains(u"sasl.password"_qs));
    }

    /// Amazon allows a few connections a second: whoever asks for a long pause gets it.
    void aPauseOfTheUsersOwnIsKept() {
        for (const char* lines : {"reconnect.backoff.ms=5000", "reconnect.backoff.max.ms=10",
                                  "reconnect.backoff.ms=100\nreconnect.backoff.max.ms=100", ""}) {
            const auto handle = ClusterHandle::open(
                config(u"bootstrap.servers=127.0.0.1:1\n"_qs +
                       QLatin1String(lines))); // nobody is there: what matters is that a client begins
            QVERIFY2(handle.has_value(), handle ? "" : qPrintable(handle.error().toString()));
            QVERIFY(RecordReader::open(config(u"bootstrap.servers=127.0.0.1:1\n"_qs + QLatin1String(lines)), u"t"_qs));
        }
    }

    void aFileMayBeOfAnyEncoding() {
        QTemporaryDir home;
        const QString path = home.filePath(u"client.properties"_qs);
        for (const QByteArray& bytes :
             {QByteArray("\xEF\xBB\xBF"
                         "bootstrap.servers=a:1\r\nsasl.username=J\xC3\xB6rg\r\n"),
              QByteArray(QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(
                  u"bootstrap.servers=a:1\r\nsasl.username=Jörg\r\n"_qs)),
              QByteArray("bootstrap.servers=a:1\nsasl.username=J\xF6rg")}) {
            QFile file(path);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
            file.close();
            const auto read = readPropertiesFile(path);
            QVERIFY(read);
            QCOMPARE(read->bootstrapServers, u"a:1"_qs);
            QCOMPARE(setting(*read, "sasl.username"), u"Jörg"_qs);
        }
        QFile unmarked(home.filePath(u"unmarked"_qs));
        QVERIFY(unmarked.open(QIODevice::WriteOnly) && unmarked.write("a\0=\0b\0", 6) == 6);
        unmarked.close();
        const auto refused = readPropertiesFile(unmarked.fileName());
        QVERIFY(!refused && refused.error().why.contains(u"save the file as UTF-8"));
        QVERIFY(readPropertiesFile(home.filePath(u"none"_qs)).error().code == ErrorCode::NotFound);
    }
};

SAMSA_TEST(PropertiesFileTest)
#include "properties_file_test.moc"
