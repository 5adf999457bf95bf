// Both Kafka clients, the connection test and the locks over a Kubernetes route.

#include "models/client/cluster_handle.h"
#include "models/connections/cluster_lock.h"
#include "models/connections/step_description.h"
#include "tests/models/kubernetes/kubectl_checks.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

using namespace models;
using namespace tests;

namespace {

client::ClientConfig forwardedConfig(FakeKubectl& kubectl, const QString& server) {
    client::ClientConfig config;
    config.bootstrapServers = server;
    config.set("samsa.proxy", freshRoute(kubectl).text());
    return config;
}

/// The steps as the user reads them.
QString testedSteps(const client::ClientConfig& config) {
    return connections::ticketText(wire::ConnectionTest(config).run().steps, config.bootstrapServers, {});
}

} // namespace

#define VERIFY_STEPS(config, phrase)                                                                                   \
    do {                                                                                                               \
        const QString steps = testedSteps(config);                                                                     \
        QVERIFY2(steps.contains(phrase), qPrintable(steps));                                                           \
    } while (false)

class ForwardedClientsTest : public QObject {
    Q_OBJECT

private slots:
    void bothClientsReachEveryBroker() {
        FakeKubectl kubectl;
        WireBroker first(0), second(1);
        first.peers = {&second};
        second.peers = {&first};
        for (auto* broker : {&first, &second}) {
            const QString pod = QString("main-pool-%1").arg(broker->id());
            broker->advertisedHost = pod.toStdString() + ".main-kafka-brokers.kafka.svc.cluster.local";
            broker->start();
            kubectl.addPod(pod, brokerLabels());
            kubectl.forward(pod, 9092, broker->port());
            kubectl.forward(pod, broker->port(), broker->port());
        }
        const auto config = forwardedConfig(kubectl, "main-kafka-bootstrap.kafka.svc:9092");
        const auto outcome = wire::ConnectionTest(config).run();
        const QString steps = connections::ticketText(outcome.steps, config.bootstrapServers, {});
        QVERIFY2(outcome.good && outcome.brokers == 2 && !steps.contains("[!]"), qPrintable(steps));
        for (const char* step :
             {"[ok] Log in with kubectl", "[ok] Find the pods", "kafka/main-pool-0", "[ok] Forward ports with kubectl"})
            QVERIFY2(steps.contains(step), qPrintable(steps));

        const auto handle =
            client::ClusterHandle::open(forwardedConfig(kubectl, "main-kafka-bootstrap.kafka.svc:9092")).value();
        const auto metadata = handle->metadata().result();
        VERIFY_GOOD(metadata);
        QCOMPARE(metadata->brokers.size(), 2);
        // librdkafka reconnects until it is destroyed, and would then call the kubectl of a later test.
        handle->close();
        QVERIFY(client::waitForDestroyed(std::chrono::minutes(1)));
    }

    void theCertificateIsCheckedAgainstThePodsName() {
        FakeKubectl kubectl;
        WireBroker broker;
        broker.advertisedHost = "main-pool-0.main-kafka-brokers.kafka.svc";
        const QByteArray authority = broker.useTls(broker.advertisedHost);
        broker.start();
        kubectl.addPod("main-pool-0", brokerLabels());
        kubectl.forward("main-pool-0", broker.port(), broker.port());
        const auto encrypted = [&](const char* host) {
            auto config = forwardedConfig(kubectl, QString("%1:%2").arg(host).arg(broker.port()));
            config.set("security.protocol", "SSL");
            config.set("ssl.ca.pem", QString::fromLatin1(authority));
            return config;
        };
        VERIFY_STEPS(encrypted("main-pool-0.main-kafka-brokers.kafka.svc"), "[ok] Connect to advertised addresses");
        VERIFY_STEPS(encrypted("main-kafka-bootstrap.kafka.svc"), "The certificate is for another host");
    }

    void theTestNamesTheStepThatFails() {
        FakeKubectl kubectl;
        const auto config = [&kubectl] { return forwardedConfig(kubectl, "main-kafka-bootstrap.kafka.svc:9092"); };
        kubectl.addPod("main-pool-0", brokerLabels(), false);
        VERIFY_STEPS(config(), "[x] Kubernetes: No ready pod was found");
        kubectl.addPod("main-pool-0", brokerLabels());
        VERIFY_STEPS(config(), "The pod main-pool-0 refuses connections to port 9092");
        kubectl.forbid("port-forward");
        VERIFY_STEPS(config(), "[x] Kubernetes: The port-forward failed");
        kubectl.failWhen("--raw", "error: You must be logged in to the server (Unauthorized)");
        VERIFY_STEPS(config(), "[x] Kubernetes: kubectl is not logged in");
        qputenv("PATH", "/nonexistent");
        VERIFY_STEPS(config(), "[x] Kubernetes: kubectl is not installed");
    }

    void aLockCoversOnlyItsOwnContext() {
        connections::ConnectionProfile production;
        production.id = "c-prod";
        production.production = true;
        production.config.bootstrapServers = "main-kafka-bootstrap.kafka.svc:9093";
        production.config.set("samsa.proxy", "kubernetes://prod/kafka?cluster=main");
        const auto isLocked = [&production](const char* route) {
            connections::ClusterIdentity cluster;
            cluster.servers = production.config.servers();
            cluster.route = route;
            return !connections::locksOn({production}, cluster).isEmpty();
        };
        QVERIFY(isLocked("kubernetes://prod/kafka"));
        QVERIFY(isLocked("kubernetes://prod/default"));
        QVERIFY(!isLocked("kubernetes://staging/kafka?cluster=main"));
    }
};

SAMSA_TEST(ForwardedClientsTest)
#include "forwarded_clients_test.moc"
