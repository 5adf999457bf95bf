// Finding clusters, and the connections that are made of them.

#include "models/kubernetes/discovery.h"

#include "models/connections/connection_operations.h"
#include "models/kubernetes/make_connection.h"
#include "models/kubernetes/settings.h"
#include "tests/models/kubernetes/kubectl_checks.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

using namespace models;
using namespace models::kubernetes;
using namespace tests;

namespace models::connections {
void registerOperations(operations::Registry& registry);
}
namespace models::kubernetes {
void registerOperations(operations::Registry& registry);
}

namespace {

constexpr const char* kSomeCertificate = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";

void addKubeSecret(FakeKubectl& kubectl, const char* name, const QMap<QString, QByteArray>& values) {
    QJsonObject data;
    for (const auto& [key, value] : values.asKeyValueRange())
        data.insert(key, QString::fromLatin1(value.toBase64()));
    kubectl.add("secrets", QJsonObject{{"metadata", QJsonObject{{"name", name}}}, {"data", data}});
}

void addStrimzi(FakeKubectl& kubectl) {
    kubectl.add(kKafkaResource,
                "{'apiVersion': 'kafka.strimzi.io/v1beta2', 'metadata': {'name': 'main'},"
                " 'spec': {'kafka': {'version': '4.3.1', 'listeners': ["
                "  {'name': 'plain', 'port': 9092, 'type': 'internal', 'tls': false},"
                "  {'name': 'tls', 'port': 9093, 'type': 'internal', 'tls': true, 'authentication': {'type': 'tls'}},"
                "  {'name': 'scram', 'port': 9094, 'type': 'cluster-ip', 'tls': false,"
                "   'authentication': {'type': 'scram-sha-512'}},"
                "  {'name': 'public', 'port': 9095, 'type': 'loadbalancer', 'tls': true}]}},"
                " 'status': {'clusterId': 'the-id', 'conditions': [{'type': 'Ready', 'status': 'True'}], 'listeners': ["
                "  {'name': 'public', 'bootstrapServers': 'kafka.example.org:9095', 'certificates': ['own CA']}]}}");
    kubectl.add(kKafkaUserResource, "{'metadata': {'name': 'app', 'labels': {'strimzi.io/cluster': 'main'}},"
                                    " 'spec': {'authentication': {'type': 'tls'}}, 'status': {'secret': 'app-login'}}");
    kubectl.add(kKafkaUserResource,
                "{'metadata': {'name': 'support', 'labels': {'strimzi.io/cluster': 'main'}},"
                " 'spec': {'authentication': {'type': 'scram-sha-512'}}, 'status': {'secret': 'support'}}");
    kubectl.add(kKafkaUserResource, "{'metadata': {'name': 'stranger', 'labels': {'strimzi.io/cluster': 'other'}}}");
    kubectl.add(kKafkaConnectResource, "{'metadata': {'name': 'sinks', 'namespace': 'apps'},"
                                       " 'spec': {'bootstrapServers': 'main-kafka-bootstrap.kafka.svc:9093'}}");
    kubectl.add(kKafkaConnectResource, "{'metadata': {'name': 'elsewhere', 'namespace': 'apps'},"
                                       " 'spec': {'bootstrapServers': 'main-kafka-bootstrap:9093'}}");
    kubectl.add("services", "{'metadata': {'name': 'main-kafka-brokers', 'labels': {'strimzi.io/cluster': 'main'}},"
                            " 'spec': {'clusterIP': 'None', 'ports': [{'port': 9092}]}}");
    kubectl.add("services", "{'metadata': {'name': 'schema-registry'}, 'spec': {'ports': [{'port': 8081}]}}");
    kubectl.add("services", "{'metadata': {'name': 'schema-registry-headless'}, 'spec': {'ports': [{'port': 8081}]}}");
    kubectl.add("services", "{'metadata': {'name': 'prometheus-server', 'namespace': 'monitoring'},"
                            " 'spec': {'ports': [{'port': 80, 'targetPort': 9090}]}}");
    addKubeSecret(kubectl, "main-cluster-ca-cert",
                  {{"ca.crt", kSomeCertificate}, {"ca-2026-01-01.crt", kSomeCertificate}, {"ca.password", "planted"}});
    addKubeSecret(kubectl, "app-login", {{"user.crt", kSomeCertificate}, {"user.key", "planted key"}});
    addKubeSecret(kubectl, "support", {{"password", "planted password"}});
}

} // namespace

class DiscoveryTest : public QObject {
    Q_OBJECT

private slots:
    void contextsComeFromTheKubeconfig() {
        FakeKubectl kubectl;
        kubectl.addContext("another");
        const auto contexts = listContexts().value();
        QCOMPARE(contexts.size(), 2);
        QVERIFY(!contexts[0].isCurrent && contexts[1].isCurrent);
        QCOMPARE(contexts[1].name, FakeKubectl::kContext);
        QCOMPARE(contexts[1].server, "https://127.0.0.1:1");
        VERIFY_FAILS(findClusters("typo", {}), Invalid, "another");
        const auto none = findClusters({}, {}).value();
        QVERIFY(none.clusters.isEmpty() && !none.isPartial);
    }

    void aStrimziClusterBecomesACompleteConnection() {
        FakeKubectl kubectl;
        addStrimzi(kubectl);
        const auto found = findClusters({}, {}).value();
        QVERIFY(!found.isPartial);
        QCOMPARE(found.clusters.size(), 1);
        QVERIFY(kubectl.calls("secrets").isEmpty());
        const auto& cluster = found.clusters[0];
        QVERIFY(cluster.isReady == true);
        QCOMPARE(cluster.users.size(), 2);
        QCOMPARE(cluster.listeners[preferredListener(cluster)].name, "tls");
        QCOMPARE(cluster.services.size(), 3);
        QCOMPARE(cluster.services[2].url, "http://prometheus-server.monitoring.svc:80");

        const auto made = makeConnection(cluster, {.user = "app"});
        VERIFY_GOOD(made);
        QCOMPARE(made->warnings, QStringList());
        QCOMPARE(made->profile.clusterId, "the-id");
        const auto& config = made->profile.config;
        QCOMPARE(config.bootstrapServers, "main-kafka-bootstrap.kafka.svc:9093");
        const QMap<QString, QString> expected{
            {"connect.sinks.url", "http://sinks-connect-api.apps.svc:8083"},
            {"kubernetes.cluster", "main"},
            {"kubernetes.context", FakeKubectl::kContext},
            {"kubernetes.namespace", "kafka"},
            {"samsa.proxy", network::Route::toKubernetes(FakeKubectl::kContext, "kafka", "main")->text()},
            {"schema.registry.url", "http://schema-registry.kafka.svc:8081"},
            {"security.protocol", "SSL"},
            {"ssl.ca.pem", QString(kSomeCertificate).repeated(2)},
            {"ssl.certificate.pem", kSomeCertificate}};
        QCOMPARE(config.properties, expected);
        QCOMPARE(config.secrets.value("ssl.key.pem"), "planted key");
        QCOMPARE(made->profile.secretNames, QStringList{"ssl.key.pem"});
        QVERIFY(strimziClusterOf(config) == StrimziCluster({FakeKubectl::kContext, "kafka", "main"}));

        const auto scram = makeConnection(cluster, {.user = "support"}).value().profile.config;
        QCOMPARE(scram.bootstrapServers, "main-kafka-scram-bootstrap.kafka.svc:9094");
        QCOMPARE(scram.properties.value("security.protocol"), "SASL_PLAINTEXT");
        QCOMPARE(scram.secrets.value("sasl.password"), "planted password");

        const auto external = makeConnection(cluster, {.listener = "public"}).value();
        QCOMPARE(external.profile.config.properties.value("ssl.ca.pem"), "own CA\n");
        QVERIFY(!external.profile.config.properties.contains("samsa.proxy"));
        QVERIFY(strimziClusterOf(external.profile.config));
        QVERIFY(external.warnings.join(' ').contains("schema-registry"));

        VERIFY_FAILS(makeConnection(cluster, {.listener = "typo"}), NotFound, "plain, tls, scram, public");
        VERIFY_FAILS(makeConnection(cluster, {.listener = "tls", .user = "support"}), Invalid, "cannot log in");
        VERIFY_FAILS(makeConnection(cluster, {.user = "typo"}), NotFound, "app");
        kubectl.forbid("secrets app-login");
        VERIFY_FAILS(makeConnection(cluster, {.user = "app"}), NotAuthorized, "“get” on secrets");
    }

    void aListenersOwnCertificateIsNotTakenForItsCa() {
        FakeKubectl kubectl;
        kubectl.add(kKafkaResource,
                    "{'metadata': {'name': 'main'}, 'spec': {'kafka': {'listeners': ["
                    "  {'name': 'public', 'port': 9095, 'type': 'ingress', 'tls': true,"
                    "   'configuration': {'brokerCertChainAndKey': {'secretName': 'own'}}}]}},"
                    " 'status': {'listeners': ["
                    "  {'name': 'public', 'bootstrapServers': 'kafka.example.org:443', 'certificates': ['leaf']}]}}");
        const auto cluster = findClusters({}, {}).value().clusters.first();
        const auto withoutCa = makeConnection(cluster, {.listener = "public"}).value();
        QVERIFY(!withoutCa.profile.config.properties.contains("ssl.ca.pem"));
        QVERIFY(withoutCa.warnings.join(' ').contains("CA was not found"));

        addKubeSecret(kubectl, "own", {{"ca.crt", kSomeCertificate}, {"tls.crt", "leaf"}, {"tls.key", "planted"}});
        const auto withCa = makeConnection(cluster, {.listener = "public"}).value();
        QCOMPARE(withCa.profile.config.properties.value("ssl.ca.pem"), QString(kSomeCertificate));
    }

    void aRegistryIsNotGuessedBetweenTwoClusters() {
        FakeKubectl kubectl;
        addStrimzi(kubectl);
        kubectl.add(kKafkaResource, "{'metadata': {'name': 'second'}, 'status': {'conditions': ["
                                    "{'type': 'NotReady', 'status': 'True', 'message': 'no disks'}]}}");
        const auto clusters = findClusters({}, "kafka").value().clusters;
        QCOMPARE(clusters.size(), 2);
        QVERIFY(clusters[1].isReady == false);
        QCOMPARE(clusters[1].problem, "no disks");
        const auto made = makeConnection(clusters[0], {.listener = "plain"}).value();
        QVERIFY(!made.profile.config.properties.contains("schema.registry.url"));
    }

    void aRestrictedRoleGetsAPartialList() {
        FakeKubectl kubectl;
        addStrimzi(kubectl);
        kubectl.add(kKafkaResource, "{'metadata': {'name': 'hidden', 'namespace': 'other'}}");
        kubectl.forbid("strimzi.io --all-namespaces");
        kubectl.forbid("kafkausers");
        const auto found = findClusters({}, {}).value();
        QVERIFY(found.isPartial);
        QCOMPARE(found.clusters.size(), 1);
        QVERIFY2(found.notes[0].contains("only these were searched: kafka"), qPrintable(found.notes[0]));
        QVERIFY(!found.clusters[0].usersKnown);
        const auto made = makeConnection(found.clusters[0], {.listener = "scram", .user = "support"});
        VERIFY_GOOD(made);
        QCOMPARE(made->profile.config.secrets.value("sasl.password"), "planted password");

        kubectl.forbid("get");
        VERIFY_FAILS(findClusters({}, {}), NotAuthorized, "Name the namespace");
    }

    void otherChartsAreFoundByTheirServices() {
        FakeKubectl kubectl;
        kubectl.add("services", "{'metadata': {'name': 'bit', 'labels': {'app.kubernetes.io/name': 'kafka'}},"
                                " 'spec': {'ports': [{'name': 'tcp-client', 'port': 9092}]}}");
        for (const char* name : {"bit-controller-headless", "cfk", "own"}) {
            const QByteArray service =
                QByteArray("{'metadata': {'name': 'NAME'}, 'spec': {'clusterIP': 'None', 'ports': [{'port': 9092}]}}")
                    .replace("NAME", name);
            kubectl.add("services", service.constData());
        }
        // The volumes are those of bitnami/charts, kafka/templates/controller-eligible/statefulset.yaml.
        kubectl.add("configmaps", "{'metadata': {'name': 'own-settings'}, 'data': {'server.properties':"
                                  " 'listener.security.protocol.map=INTERNAL:SSL,CLIENT:SASL_PLAINTEXT\\n"
                                  "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256'}}");
        kubectl.add("statefulsets.apps",
                    "{'metadata': {'name': 'bit-controller'}, 'spec': {'template': {'spec': {"
                    "'initContainers': [{'env': [{'name': 'KAFKA_CLIENT_USERS',"
                    " 'value': 'user1,user2'}]}], 'volumes': [{'name': 'kafka-configmaps', 'configMap': {'name': "
                    "'own-settings'}},"
                    " {'name': 'kafka-sasl', 'projected': {'sources': [{'secret': {'name': 'own-passwords'}}]}}]}}}}");
        addKubeSecret(kubectl, "own-passwords", {{"client-passwords", "first,second"}});
        kubectl.add(
            "kafkas.platform.confluent.io",
            "{'metadata': {'name': 'cfk'}, 'status': {'phase': 'RUNNING'},"
            " 'spec': {'tls': {'secretRef': 'cfk-tls'}, 'listeners': {'internal': {'tls': {'enabled': true}}}}}");
        addKubeSecret(kubectl, "cfk-tls", {{"cacerts.pem", kSomeCertificate}, {"privkey.pem", "planted"}});

        const auto clusters = findClusters({}, {}).value().clusters;
        QCOMPARE(clusters.size(), 3);
        const auto bitnami = makeConnection(clusters[0], {.user = "user2"}).value().profile.config;
        QCOMPARE(bitnami.bootstrapServers, "bit.kafka.svc.cluster.local:9092");
        QCOMPARE(bitnami.properties.value("sasl.mechanisms"), "SCRAM-SHA-256");
        QCOMPARE(bitnami.secrets.value("sasl.password"), "second");
        QVERIFY(!strimziClusterOf(bitnami));
        const auto confluent = makeConnection(clusters[1], {}).value().profile.config;
        QCOMPARE(confluent.bootstrapServers, "cfk.kafka.svc.cluster.local:9071");
        QCOMPARE(confluent.properties.value("ssl.ca.pem"), kSomeCertificate);
        QVERIFY(makeConnection(clusters[2], {}).value().warnings.value(0).contains("does not say how"));
    }

    void theOperationsListAndSave() {
        FakeKubectl kubectl;
        addStrimzi(kubectl);
        OperationRig rig;
        connections::registerOperations(rig.registry);
        kubernetes::registerOperations(rig.registry);
        const QJsonObject listed = toJson(rig.query("kubernetes list").value());
        QCOMPARE(listed["clusters"][0]["platform"].toString(), "strimzi");
        const QJsonObject described = toJson(rig.query("kubernetes describe", {{"kafka", "main"}}).value());
        QCOMPARE(described["users"][1]["authentication"].toString(), "scram-sha-512");
        VERIFY_FAILS(rig.query("kubernetes describe", {{"kafka", "typo"}}), NotFound, "main");
        VERIFY_FAILS(rig.change("kubernetes connect", {{"kafka", "main"}}), Invalid, "(--user): app");

        const auto plan = rig.plan("kubernetes connect", {{"kafka", "main"},
                                                          {"user", "support"},
                                                          {"name", "prod"},
                                                          {"production", "true"},
                                                          {"service", "prometheus-server"},
                                                          {"secrets", "none"}});
        VERIFY_GOOD(plan);
        QVERIFY(!QJsonDocument(toJson(*plan)).toJson().contains("planted"));
        const auto applied = rig.apply(*plan);
        VERIFY_GOOD(applied);
        const auto saved = connections::savedConnections(rig.context()).value().value(0);
        QVERIFY(saved.name == "prod" && saved.production && saved.clusterId == "the-id");
        QVERIFY(strimziClusterOf(saved.config) == StrimziCluster({FakeKubectl::kContext, "kafka", "main"}));
        QVERIFY(saved.config.properties.value("samsa.proxy").startsWith("kubernetes://"));
        QVERIFY(saved.config.properties.contains("prometheus.url"));
        QVERIFY(!saved.config.properties.contains("schema.registry.url"));

        const auto own = rig.plan("kubernetes connect", {{"kafka", "main"},
                                                         {"listener", "scram"},
                                                         {"secrets", "none"},
                                                         {"file", "sasl.username=me\r\nsasl.password=mine\r\n"}});
        VERIFY_GOOD(own);
        QVERIFY(QJsonDocument(toJson(*own)).toJson().contains("sasl.username"));
    }
};

SAMSA_TEST(DiscoveryTest)
#include "discovery_test.moc"
