// The files of Quarkus and Spring Cloud Stream lead to the cluster that the application uses, or to none.
#include "models/client/properties_file.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

class FrameworkSettingsTest : public QObject {
    Q_OBJECT

    /// `variables` has NAME=VALUE, separated by spaces.
    static models::client::PropertiesRead readWith(const QString& text, const QString& variables,
                                                   const QString& path = {}) {
        QProcessEnvironment environment;
        for (const auto& each : variables.split(u' ', Qt::SkipEmptyParts))
            environment.insert(each.section(u'=', 0, 0), each.section(u'=', 1));
        return models::client::readProperties(text, environment, path);
    }
    static void addColumns() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("variables");
        QTest::addColumn<QString>("expected");
    }
    static void row(const char* name, const char* text, const char* variables, const char* expected) {
        QTest::newRow(name) << QString::fromUtf8(text) << QString::fromUtf8(variables) << QString::fromUtf8(expected);
    }

    static constexpr const char* kProfiles = "kafka.bootstrap.servers=prod:1\n"
                                             "%dev,test.kafka.bootstrap.servers=dev:1";

private slots:
    void theClusterIsFound_data() {
        addColumns();
        row("Quarkus with a login",
            "kafka.bootstrap.servers=a:1\n"
            "kafka.security.protocol=SASL_SSL\n"
            "kafka.sasl.mechanism=PLAIN\n"
            "kafka.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"me\" "
            "password=\"p #1\";\n"
            "mp.messaging.incoming.orders.connector=smallrye-kafka",
            "", "a:1 sasl.mechanisms=PLAIN sasl.password=p #1 sasl.username=me security.protocol=SASL_SSL");
        row("a profile", kProfiles, "QUARKUS_PROFILE=dev", "dev:1");
        row("a variable over a profile", kProfiles, "QUARKUS_PROFILE=dev KAFKA_BOOTSTRAP_SERVERS=given:1", "given:1");
        row("a profile's variable", kProfiles, "QUARKUS_PROFILE=dev _DEV_KAFKA_BOOTSTRAP_SERVERS=given:1", "given:1");
        row("a parent",
            "quarkus.profile=local\n"
            "%local.quarkus.config.profile.parent=common\n"
            "%common.kafka.bootstrap.servers=common:1\n"
            "kafka.bootstrap.servers=prod:1",
            "", "common:1");
        row("a placeholder of the same name", "kafka.bootstrap.servers=${KAFKA_BOOTSTRAP_SERVERS:a:1}", "", "a:1");
        row("the connector",
            "mp.messaging.connector.smallrye-kafka.bootstrap.servers=connector:1\n"
            "kafka.bootstrap.servers=common:1",
            "", "connector:1");
        row("channels",
            "mp.messaging.incoming.new-orders.bootstrap.servers=a:1\n"
            "mp.messaging.outgoing.audit.bootstrap.servers=b:1\n"
            "mp.messaging.outgoing.audit.enabled=false",
            "", "a:1");
        row("a channel whose servers are cleared",
            "mp.messaging.incoming.orders.bootstrap.servers=\n"
            "kafka.bootstrap.servers=a:1",
            "", "a:1");
        row("Quarkus's Streams", "quarkus.kafka-streams.bootstrap-servers=a:1", "", "a:1");
        row("Quarkus's YAML",
            "kafka:\n"
            "  bootstrap.servers: prod:1\n"
            "\"%dev\":\n"
            "  kafka:\n"
            "    bootstrap:\n"
            "      servers: [a:1, b:2]\n",
            "QUARKUS_PROFILE=dev", "a:1,b:2");
        row("Java's file with a name like Quarkus's", "bootstrap.servers=a:1\nkafka.bootstrap.servers=b:1", "", "a:1");

        row("a binder",
            "spring:\n"
            "  cloud.stream.kafka.binder:\n"
            "    brokers: [a, 'b:2']\n"
            "    defaultBrokerPort: 7\n"
            "    configuration.security.protocol: PLAINTEXT\n"
            "    consumer-properties.security.protocol: SSL\n"
            "    producerProperties.security.protocol: SSL\n",
            "", "a:7,b:2 security.protocol=SSL");
        row("a binder and Spring Boot",
            "spring.cloud.stream.kafka.binder.brokers=a\n"
            "spring.kafka.security.protocol=SSL",
            "", "a:9092 security.protocol=SSL");
        row("a binder's variable", "spring.cloud.stream.kafka.binder.brokers=prod:1",
            "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS=given:1", "given:1");
        row("a named binder",
            "spring.cloud.stream.binders.one.environment.spring.cloud.stream.kafka.binder.brokers=a\n"
            "spring.cloud.stream.kafka.binder.default-broker-port=7",
            "", "a:7");
        row("a binder in a .env file",
            "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS=a\n"
            "SPRING_CLOUD_STREAM_KAFKA_BINDER_DEFAULTBROKERPORT=7",
            "", "a:7");
    }
    void theClusterIsFound() {
        QFETCH(const QString, text);
        QFETCH(const QString, variables);
        const auto read = readWith(text, variables);
        QVERIFY2(read.problems.isEmpty(), qPrintable(read.problems.value(0).toString()));
        auto all = read.config.properties;
        all.insert(read.config.secrets);
        QString summary = read.config.bootstrapServers;
        for (const auto& [name, value] : all.asKeyValueRange())
            summary += u' ' + name + u'=' + value;
        QTEST(summary, "expected");
    }

    void noClusterIsGuessed_data() {
        addColumns();
        const char* onlyProd = "%prod.kafka.bootstrap.servers=prod:1";
        row("no profile", kProfiles, "", "dev and prod");
        row("servers only for prod", onlyProd, "", "dev and prod");
        row("Dev Services", "%prod.kafka.bootstrap.servers=prod:1\n%dev.quarkus.http.port=1", "QUARKUS_PROFILE=dev",
            "Dev Services");
        row("a profile whose file is out of reach", kProfiles, "QUARKUS_PROFILE=local", "a file of its own");
        row("a channel elsewhere",
            "kafka.bootstrap.servers=a:1\n"
            "mp.messaging.outgoing.audit.bootstrap.servers=b:1",
            "", "differ");
        row("a channel that the code configures",
            "kafka.bootstrap.servers=a:1\n"
            "mp.messaging.outgoing.audit.kafka-configuration=other",
            "", "does not follow");
        row("other locations", "kafka.bootstrap.servers=a:1", "QUARKUS_CONFIG_LOCATIONS=x", "does not follow");
        row("perhaps not Quarkus", "kafka.bootstrap.servers=a:1", "KAFKA_BOOTSTRAP_SERVERS=b:1", "another program's");

        row("a binder elsewhere",
            "spring.kafka.bootstrap-servers=a:1\n"
            "spring.cloud.stream.kafka.binder.brokers=b:1",
            "", "differ");
        row("two binders",
            "spring.cloud.stream.binders.one.environment.spring.cloud.stream.kafka.binder.brokers=a:1\n"
            "spring.cloud.stream.binders.two.environment.spring.kafka.bootstrap-servers=b:1",
            "", "differ");
        row("a binder's profiles",
            "spring.cloud.stream.kafka.streams.binder.brokers=prod:1\n"
            "#---\n"
            "spring.config.activate.on-profile=local\n"
            "spring.cloud.stream.kafka.streams.binder.brokers=local:1",
            "", "default, local");
    }
    void noClusterIsGuessed() {
        QFETCH(const QString, text);
        QFETCH(const QString, variables);
        QFETCH(const QString, expected);
        const auto read = readWith(text, variables);
        const QString problem = read.problems.value(0).toString();
        QVERIFY2(problem.contains(expected), qPrintable(problem));
        QCOMPARE(read.config.bootstrapServers, QString());
    }

    void anEncryptedSecretIsNoPassword() {
        for (const QString& secret : {u"${aes-gcm-nopadding::DLTb}"_s, u"${shop.secret}"_s}) {
            const auto read = readWith(u"kafka.bootstrap.servers=a:1\n"
                                       "shop.secret=${jasypt::DLTb}\n"
                                       "kafka.ssl.key.password=%1"_s.arg(secret),
                                       {});
            const QString problem = read.problems.value(0).toString();
            QVERIFY2(problem.contains(u"only the application can decrypt"), qPrintable(problem));
            QVERIFY(read.config.secrets.isEmpty());
        }
    }

    void theOtherFilesOfQuarkusCountInItsOrder() {
        const QTemporaryDir folder;
        const auto write = [&folder](const QString& name, const QByteArray& text) {
            QFile file(folder.filePath(name));
            QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
            file.write(text);
        };
        const QString own = u"src/main/resources/application.properties"_s;
        const auto servers = [&] {
            return readWith(u"%dev.kafka.bootstrap.servers=own:1"_s, u"QUARKUS_PROFILE=dev"_s, folder.filePath(own))
                .config.bootstrapServers;
        };
        write(own, {});
        QCOMPARE(servers(), u"own:1"_s);
        write(u"src/main/resources/application-dev.properties"_s, "kafka.bootstrap.servers=profile:1");
        QCOMPARE(servers(), u"profile:1"_s);
        write(u"config/application.properties"_s, "kafka.bootstrap.servers=config:1");
        QCOMPARE(servers(), u"config:1"_s);
        write(u".env"_s, "KAFKA_BOOTSTRAP_SERVERS=dotenv:1");
        QCOMPARE(servers(), u"dotenv:1"_s);
    }
};

SAMSA_TEST(FrameworkSettingsTest)
#include "framework_settings_test.moc"
