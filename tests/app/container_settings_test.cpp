#include "tests/app/container_fixture.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class ContainerSettingsTest : public QObject, tests::ContainerFixture {
    Q_OBJECT

private slots:
    void init() { m_root = std::make_unique<QTemporaryDir>(); }

    void translatesVariables_data() {
        QTest::addColumn<QStringList>("variables");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        const auto row = [](const char* title, const QStringList& variables, const char* name, const char* value) {
            QTest::newRow(title) << variables << QString::fromUtf8(name) << QString::fromUtf8(value);
        };
        row("no variable: listeners", {}, "listeners", "PLAINTEXT://0.0.0.0:9092,CONTROLLER://localhost:9093");
        row("no variable: address", {}, "advertised.listeners", "PLAINTEXT://localhost:9092");
        row("no variable: quorum", {}, "controller.quorum.voters", "1@localhost:9093");
        row("a single node can run transactions", {}, "transaction.state.log.min.isr", "1");
        row("several nodes keep Kafka's replicas", oneOfThree(), "offsets.topic.replication.factor", "(unset)");
        row("three replicas keep Kafka's minimum", {u"KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=3"_s},
            "transaction.state.log.min.isr", "(unset)");
        row("underscores", {u"KAFKA_LISTENER_NAME_A__B_SCRAM___SHA___256_SASL_JAAS_CONFIG= x "_s},
            "listener.name.a_b.scram-sha-256.sasl.jaas.config", "x");
        row("advertised listeners are bound", {u"KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9093"_s}, "listeners",
            "SAMSA_INSIDE://localhost:9591,PLAINTEXT://0.0.0.0:9093,CONTROLLER://localhost:9094");
        row("the host's name is advertised", oneOfThree(), "advertised.listeners", "PLAINTEXT://box:9092");
        row("the inner listener comes first",
            {u"KAFKA_LISTENERS=CONTROLLER://:1,SAFE://:2,OUT://:3,IN://:4"_s, u"KAFKA_INTER_BROKER_LISTENER_NAME=IN"_s,
             u"KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=CONTROLLER:PLAINTEXT,SAFE:SSL,OUT:PLAINTEXT,IN:PLAINTEXT"_s},
            "listeners", "IN://:4,OUT://:3,SAFE://:2,CONTROLLER://:1");
        row("an added controller gets a protocol", {u"KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT"_s},
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
        row("broker.id", {u"KAFKA_BROKER_ID=7"_s}, "controller.quorum.voters", "7@localhost:9093");
        row("a dynamic quorum of one", {u"KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=box:9093"_s},
            "controller.quorum.voters", "1@localhost:9093");
    }
    void translatesVariables() {
        QFETCH(QStringList, variables);
        QFETCH(QString, name);
        QFETCH(QString, value);
        QCOMPARE(setting(variables, name.toStdString()), value);
    }

    void refusesWithAdvice_data() {
        QTest::addColumn<QStringList>("variables");
        QTest::addColumn<QString>("advice");
        const auto row = [](const char* variable, const char* advice, QStringList others = {}) {
            QTest::newRow(variable) << (others << QString::fromUtf8(variable)) << QString::fromUtf8(advice);
        };
        row("KAFKA_CONFLUENT_AUTHORIZER_ACCESS_RULE_PROVIDERS=hunter2", "would protect nothing");
        row("KAFKA_SSL_KEYSTORE_PASWORD=hunter2", "would protect nothing");
        row("KAFKA_CFG_SSL_KEYSTORE_PASWORD=hunter2", "would protect nothing");
        row("KAFKA_SSL_KEYSTORE_FILENAME=kafka.jks", "openssl pkcs12");
        row("KAFKA_LISTENER_NAME_OUT_SSL_TRUSTSTORE_LOCATION=/trust.p12", "openssl pkcs12");
        row("KAFKA_SSL_KEY_CREDENTIALS=hunter2", "must name a readable file");
        row("KAFKA_OPTS=-Djava.security.auth.login.config=/no/such/jaas.conf", "mount it there");
        row("KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS=a:9093,b:9093", "KAFKA_CONTROLLER_QUORUM_VOTERS");
        row("KAFKA_AUTHORIZER_CLASS_NAME=any", "SAMSA_LINK_SECRET", oneOfThree());
        row("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:SSL,CONTROLLER:PLAINTEXT", "SAMSA_LINK_SECRET",
            oneOfThree());
        row("SAMSA_LINK_SECRET=hunter2", "32 or more");
        row("KAFKA_NODE_ID=one", "whole number");
        row("KAFKA_LISTENERS=9092", "NAME://host:port");
        row("SAMSA_REGISTRY=yes", "true or false");
        row("SAMSA_REGISTRY=true", "PLAINTEXT listener", {u"KAFKA_LISTENERS=SSL://:9092"_s});
    }
    void refusesWithAdvice() {
        QFETCH(QStringList, variables);
        QFETCH(QString, advice);
        const QString error = setting(variables, "listeners");
        QVERIFY2(error.contains(advice) && !error.contains(u"hunter2"), qPrintable(error));
    }

    void skipsTheSettingsOfTheJvmAndOfVendors() {
        const auto node =
            translated({u"KAFKA_HEAP_OPTS=-Xmx1g"_s, u"KAFKA_JMX_PORT=9101"_s, u"KAFKA_NUM_PARTITIONS=2"_s,
                        u"KAFKA_CONFLUENT_METRICS_REPORTER_SASL_JAAS_CONFIG=x"_s, u"PATH=/bin"_s});
        QVERIFY(node.has_value());
        QVERIFY(node->skipped == (std::vector<std::string>{"KAFKA_CONFLUENT_METRICS_REPORTER_SASL_JAAS_CONFIG",
                                                           "KAFKA_HEAP_OPTS", "KAFKA_JMX_PORT"}));
        QVERIFY(!node->settings.contains("jmx.port"));
    }

    void onlyAnOpenClusterHasThePublicLinkSecret() {
        QVERIFY(!translated(oneOfThree())->linkSecret.empty());
        QVERIFY(translated({})->linkSecret == translated(oneOfThree())->linkSecret);
        QVERIFY(translated({u"KAFKA_LISTENERS=PLAINTEXT://:9092,SASL_SSL://:9094"_s})->linkSecret.empty());
    }

    void variablesOverrideTheMountedFile() {
        mount(u"mnt/shared/config/server.properties"_s, "num.partitions=4\nlog.retention.hours=1\n");
        QCOMPARE(setting({u"KAFKA_NUM_PARTITIONS=5"_s}, "num.partitions"), u"5"_s);
        QCOMPARE(setting({u"KAFKA_NUM_PARTITIONS=5"_s}, "log.retention.hours"), u"1"_s);
    }

    void readsTheFilesOfOtherImages() {
        for (const QString& path : {u"etc/kafka/docker/server.properties"_s, u"etc/kafka/server.properties"_s,
                                    u"etc/kafka/kafka.properties"_s, u"opt/kafka/config/server.properties"_s,
                                    u"opt/kafka/config/kraft/server.properties"_s}) {
            init();
            mount(u"etc/kafka/kafka.properties"_s, "# The image has this file.\n");
            mount(path, "super.users=User:ann\n");
            QCOMPARE(setting({u"KAFKA_HEAP_OPTS=-Xmx1g"_s}, "super.users"), u"User:ann"_s);
            mount(u"mnt/shared/config/server.properties"_s, "num.partitions=4\n");
            QVERIFY(setting({}, "super.users").contains(path + u" has security settings"_s));
        }
    }

    void variablesReplaceApachesDefaultFile() {
        const QStringList variables{u"KAFKA_NODE_ID=1"_s};
        mount(u"etc/kafka/docker/server.properties"_s, "num.partitions=4\n");
        QCOMPARE(setting(variables, "num.partitions"), u"(unset)"_s);
        QVERIFY(translated(variables)->unusedFiles == std::vector<std::string>{"/etc/kafka/docker/server.properties"});
        mount(u"etc/kafka/docker/server.properties"_s, "authorizer.class.name=any\n");
        QVERIFY(setting(variables, "listeners").contains(u"would protect nothing"));
    }

    void usesAMountedDataFolderOfApachesImage() {
        QCOMPARE(setting({}, "log.dirs"), m_root->filePath(u"var/lib/kafka/data"_s));
        mount(u"tmp/kraft-combined-logs/meta.properties"_s, "");
        QCOMPARE(setting({}, "log.dirs"), m_root->filePath(u"tmp/kraft-combined-logs"_s));
    }

    void readsTheServersSectionsOfAJaasFile() {
        const QByteArray plain = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
        const auto jaas = [this](const QByteArray& text) {
            return QStringList{
                u"KAFKA_OPTS=-Xss1m -Djava.security.auth.login.config=%1 -ea"_s.arg(mount(u"jaas"_s, text))};
        };
        const auto variables = jaas("// Ann's {\nKafkaServer { /* ; */ " + plain +
                                    "user_ann=\"a;}//b\";\n"
                                    "org.apache.kafka.common.security.scram.ScramLoginModule required; };\n"
                                    "out.KafkaServer {" +
                                    plain + "user_bob=b; };\nClient { other.Module required; };");
        QCOMPARE(setting(variables, "sasl.jaas.config"), QString::fromUtf8(plain + "user_ann=\"a;}//b\";"));
        QCOMPARE(setting(variables, "listener.name.out.plain.sasl.jaas.config"),
                 QString::fromUtf8(plain + "user_bob=b;"));
        const QString error = setting(jaas("KafkaServer { my.Ldap required secret=hunter2; };"), "listeners");
        QVERIFY2(error.contains(u"PlainLoginModule") && !error.contains(u"hunter2"), qPrintable(error));
    }

    void findsPemStoresAndTheirPasswords() {
        mount(u"etc/kafka/secrets/password"_s, "hunter2\n");
        const QStringList variables{u"KAFKA_SSL_KEYSTORE_FILENAME=server.pem"_s, u"KAFKA_SSL_KEYSTORE_TYPE=PEM"_s,
                                    u"KAFKA_SSL_KEY_CREDENTIALS=password"_s};
        QCOMPARE(setting(variables, "ssl.keystore.location"), m_root->filePath(u"etc/kafka/secrets/server.pem"_s));
        QCOMPARE(setting(variables, "ssl.key.password"), u"hunter2"_s);
    }
};

SAMSA_TEST(ContainerSettingsTest)
#include "container_settings_test.moc"
