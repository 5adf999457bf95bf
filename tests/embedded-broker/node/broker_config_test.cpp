#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/settings/setting.h"
#include "tests/support/test_registry.h"

#include <QTest>

using broker::node::BrokerConfig;

namespace {

const std::string kCombined = "process.roles=broker,controller\n"
                              "node.id=1\n"
                              "listeners=PLAINTEXT://127.0.0.1:19092,CONTROLLER://127.0.0.1:19093\n"
                              "controller.listener.names=CONTROLLER\n"
                              "controller.quorum.voters=1@127.0.0.1:19093,2@127.0.0.1:29093\n"
                              "log.dirs=/data/1/,/data/b\n";

std::string errorOf(const std::string& text) {
    const auto config = BrokerConfig::parse(text);
    return config ? "none" : config.error().message;
}

} // namespace

class BrokerConfigTest : public QObject {
    Q_OBJECT
private slots:
    void readsAWholeFile() {
        const auto config = BrokerConfig::parse(kCombined + "num.partitions=6\n");
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        QVERIFY(config->isBroker && config->isController);
        QCOMPARE(config->nodeId, 1);
        QCOMPARE(config->listeners.size(), std::size_t(2));
        QCOMPARE(config->advertised.size(), std::size_t(1));
        QCOMPARE(config->advertised[0].endpoint.toString(), std::string("127.0.0.1:19092"));
        QCOMPARE(config->voters[1].endpoint.port, std::uint16_t(29093));
        QCOMPARE(config->logDirs, (std::vector<std::string>{"/data/1", "/data/b"}));
        QCOMPARE(config->metadataLogDir, std::string("/data/1"));
        QCOMPARE(config->number("num.partitions"), 6);
        QCOMPARE(config->number("broker.session.timeout.ms"), 9000);
        QVERIFY(config->flag("auto.create.topics.enable"));
        QVERIFY(!config->value("log.retention.ms"));
    }

    void theLargestIntervalIsStillALongTime() {
        const auto config = BrokerConfig::parse(kCombined + "replica.lag.time.max.ms=9223372036854775807\n");
        QVERIFY(config && config->durationMs("replica.lag.time.max.ms") > std::chrono::days(365));
    }

    /// A listener for containers beside the one of this machine, written as people write it for Kafka.
    void severalListenersForClients() {
        const std::string text =
            "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\nlog.dirs=/data\n"
            "listeners=DOCKER://0.0.0.0:9094, internal://localhost:9092, controller://localhost:9093\n"
            "advertised.listeners=DOCKER://host.docker.internal:29094,INTERNAL://localhost:9092\n"
            "controller.listener.names=controller\ninter.broker.listener.name=internal\n";
        const auto config = BrokerConfig::parse(
            text + "listener.security.protocol.map=docker:PLAINTEXT, INTERNAL : plaintext,Controller:PLAINTEXT\n");
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        QCOMPARE(config->listeners.size(), std::size_t(3));
        QVERIFY(config->isControllerListener("CONTROLLER"));
        QCOMPARE(config->interBrokerListener, std::string("INTERNAL"));
        QCOMPARE(config->advertised.size(), std::size_t(2));
        QCOMPARE(config->advertised[0].name, std::string("INTERNAL")); // the nodes' own first
        QCOMPARE(config->advertised[1].endpoint.toString(), std::string("host.docker.internal:29094"));
        QVERIFY(QString::fromStdString(
                    errorOf(text + "listener.security.protocol.map=INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT\n"))
                    .startsWith(QStringLiteral("listener.security.protocol.map has no entry for the listener DOCKER. "
                                               "Add its protocol, such as DOCKER:PLAINTEXT")));
    }

    void namesWhatIsWrong_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("error");
        QTest::newRow("unknown") << "num.partition=3" << "There is no setting num.partition. Did you mean num.partitions?";
        QTest::newRow("far from all") << "colour=blue" << "There is no setting colour.";
        QTest::newRow("not a number") << "num.partitions=x" << "num.partitions must be a whole number of at least 1, not \"x\".";
        QTest::newRow("too small") << "num.partitions=0" << "num.partitions must be a whole number of at least 1, not \"0\".";
        QTest::newRow("not a choice")
            << "compression.type=rar"
            << "compression.type must be one of uncompressed, zstd, lz4, snappy, gzip, producer, not \"rar\".";
        QTest::newRow("twice") << "node.id=2" << "The setting node.id is given twice; keep one of the two lines.";
        QTest::newRow("no character")
            << "log.dirs=C:\\users"
            << "Line 7 has a \\u without four hexadecimal digits after it; write a literal backslash as \\\\.";
        QTest::newRow("authorizer")
            << "authorizer.class.name=a.B"
            << "authorizer.class.name can only be org.apache.kafka.metadata.authorizer.StandardAuthorizer here, not "
               "\"a.B\": no other "
               "authorizer can be loaded.";
        QTest::newRow("authorizer alone")
            << "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer"
            << "samsa.link.secret.file must be set when an authorizer is configured: without the cluster's secret any "
               "client "
               "could impersonate a node.";
        QTest::newRow("super user") << "super.users=admin" << "super.users has \"admin\", which is not of the form User:NAME.";
        QTest::newRow("one listener's") << "listener.name.plaintext.ssl.client.auth=maybe"
                                        << "listener.name.plaintext.ssl.client.auth: ssl.client.auth must be one of "
                                           "required, requested, none, not \"maybe\".";
        QTest::newRow("one listener's, unknown")
            << "listener.name.plaintext.num.partitions=2"
            << "There is no per-listener setting listener.name.plaintext.num.partitions.";
        QTest::newRow("heartbeat") << "broker.heartbeat.interval.ms=5000"
                                   << "broker.heartbeat.interval.ms must be at most half of broker.session.timeout.ms.";
        QTest::newRow("advertised") << "advertised.listeners=PLAINTEXT://0.0.0.0:1"
                                    << "advertised.listeners has \"PLAINTEXT://0.0.0.0:1\", which no client can connect to.";
    }
    void namesWhatIsWrong() {
        QFETCH(QString, line);
        QFETCH(QString, error);
        QCOMPARE(QString::fromStdString(errorOf(kCombined + line.toStdString() + "\n")), error);
    }

    static std::string secure(const std::string& more) {
        return "process.roles=broker,controller\nnode.id=1\nlisteners=SASL_SSL://127.0.0.1:19092,CONTROLLER://127.0.0.1:19093\n"
               "controller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@127.0.0.1:19093\nlog.dirs=/data\n"
               "listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL\ninter.broker.listener.name=SASL_SSL\n" +
               more;
    }

    void aSecureListenerSaysAllItNeeds() {
        const std::string keystore = "ssl.keystore.type=PEM\nssl.keystore.location=/k.pem\n";
        const std::string users = "listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_a=\"hidden\";\n";
        const auto config = BrokerConfig::parse(secure(keystore + users + "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512\nsamsa.link.secret.file=/s\n"));
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        QVERIFY(config->interBrokerProtocol == broker::node::SecurityProtocol::SaslSsl && config->controllerProtocol == broker::node::SecurityProtocol::SaslSsl);
        QCOMPARE(config->sasl.at("SASL_SSL").plainUsers.at("a"), std::string("hidden"));
        QCOMPARE(config->settingsOf("SASL_SSL")("ssl.client.auth"), std::string("none"));
        for (const auto& [text, word] : std::vector<std::pair<std::string, std::string>>{
                 {"", "ssl.keystore.location"},
                 {"ssl.keystore.location=/k.jks\n", "ssl.keystore.type must be PEM"},
                 {keystore, "sasl.enabled.mechanisms has GSSAPI"},
                 {keystore + "sasl.enabled.mechanisms=PLAIN\n",
                  "listener.name.sasl_ssl.plain.sasl.jaas.config must list"},
                 {keystore + "sasl.enabled.mechanisms=PLAIN\nsasl.jaas.config=X required user_a=\"hidden\"\n",
                  "sasl.jaas.config cannot be used"},
                 {keystore + users + "sasl.enabled.mechanisms=PLAIN\n", "samsa.link.secret.file must be set"},
                 {keystore + users +
                      "sasl.enabled.mechanisms=PLAIN\nsamsa.link.secret.file=/s\nssl.client.auth=required\n",
                  "ssl.truststore.location"}}) {
            const std::string error = errorOf(secure(text));
            QVERIFY2(error.find(word) != std::string::npos, error.c_str());
            QVERIFY2(error.find("hidden") == std::string::npos, error.c_str()); // a secret is never in an error
        }
    }

    void bootstrapServersStandInForVoters() {
        const std::string text = "process.roles=controller\nnode.id=4\nlisteners=CONTROLLER://localhost:9094\n"
                                 "controller.listener.names=CONTROLLER\ncontroller.quorum.bootstrap.servers=";
        QCOMPARE(BrokerConfig::parse(text + "a:1,b:2").value().bootstrapServers.size(), 2U);
        QVERIFY(errorOf(text).starts_with("controller.quorum.voters must list"));
        QVERIFY(errorOf(text + "1@a:1").ends_with("not of the form host:port."));
        const std::string secured = text + "a:1\nsamsa.link.secret.file=/secret\n";
        QVERIFY(errorOf(secured).contains("when samsa.link.secret.file is set"));
        QCOMPARE(errorOf(secured + "controller.quorum.voters=1@a:1"), "none");
    }

    void rolesAndVotersAgree() {
        QVERIFY(errorOf("node.id=1\n").starts_with("process.roles must specify"));
        std::string other = kCombined;
        other.replace(other.find("1@127"), 1, "3");
        QCOMPARE(errorOf(other),
                 std::string(
                     "controller.quorum.voters does not list this node, 1, though process.roles includes controller."));
    }

    /// What Apache Kafka takes is taken, and kept in the form that its readers expect.
    void readsAsKafkaReads() {
        const auto config = BrokerConfig::parse(
            kCombined +
            "compression.type=lz4\nlog.retention.hours= +48 \nauto.create.topics.enable=FALSE\nnum.io.threads=16\n"
            "remote.log.storage.system.enable=false\nrlmm.config.x=1\n"
            "listener.name.plaintext.max.connections=5\n");
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        QCOMPARE(config->number("log.retention.hours"), 48);
        QVERIFY(!config->flag("auto.create.topics.enable"));
        QCOMPARE(config->ignored(), (std::vector<std::string>{"listener.name.plaintext.max.connections",
                                                              "num.io.threads", "rlmm.config.x"}));
    }

    /// A file that starts Apache Kafka starts this engine: what it does not know is said, and passed over.
    void startsWithNamesThatItDoesNotKnow() {
        const std::string text =
            kCombined + "num.partition=4\nconfluent.support.metrics.enable=false\nlistener.name.plaintext.speed=1\n"
                        "num.partitions=3\nnum.partitions=5\n";
        QVERIFY(errorOf(text).find("num.partitions") != std::string::npos); // to whoever asks before
        const auto config = BrokerConfig::parse(text, broker::node::ConfigMistakes::Noted);
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        QCOMPARE(config->number("num.partitions"), 5);
        QVERIFY(!config->given("num.partition"));
        QCOMPARE(config->mistakes().size(), std::size_t{4});
        // What it knows must be right all the same.
        QVERIFY(!BrokerConfig::parse(kCombined + "num.io.threads=many\n", broker::node::ConfigMistakes::Noted));
    }

    /// Taken silently, these would leave something open that is believed to be guarded.
    void refusesWhatItCannotKeep_data() {
        QTest::addColumn<QString>("line");
        for (const auto* line : {"create.topic.policy.class.name=a.B", "config.providers=file",
                                 "remote.log.storage.system.enable=true", "sasl.server.callback.handler.class=a.B",
                                 "ssl.principal.mapping.rules=RULE:a/b/", "connections.max.reauth.ms=1000"})
            QTest::newRow(line) << line;
    }
    void refusesWhatItCannotKeep() {
        QFETCH(QString, line);
        const std::string error = errorOf(kCombined + line.toStdString() + "\n");
        QVERIFY2(error.starts_with(line.section('=', 0, 0).toStdString()) && error.find(": ") != std::string::npos,
                 error.c_str());
    }

    /// As Kafka: the last line counts.
    void aSettingMayStandTwice() {
        const auto config = BrokerConfig::parse(kCombined + "num.partitions=3\nnum.partitions = 5 \n",
                                                broker::node::ConfigMistakes::Noted);
        QVERIFY(config);
        QCOMPARE(config->number("num.partitions"), 5);
    }
};

SAMSA_TEST(BrokerConfigTest)
#include "broker_config_test.moc"
