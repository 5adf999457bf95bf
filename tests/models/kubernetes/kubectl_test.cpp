// Running kubectl: its arguments, its deadline, and what its failures tell the user.

#include "models/network/kubectl.h"

#include "models/client/route_settings.h"
#include "tests/models/kubernetes/kubectl_checks.h"
#include "tests/support/test_registry.h"

#include <future>
#include <sys/eventfd.h>

using namespace models;
using namespace models::network;
using namespace tests;

class KubectlTest : public QObject {
    Q_OBJECT

private slots:
    void aRouteKeepsAnyContext_data() {
        QTest::addColumn<QString>("context");
        for (const char* name : {"kind-dev", "arn:aws:eks:eu-west-1:1:cluster/prod", "default/api-x:6443/kube:admin",
                                 "admin:x@prod", "--kubeconfig=/tmp/other", "two words?cluster=x", "ünï"})
            QTest::newRow(name) << QString::fromUtf8(name);
    }
    void aRouteKeepsAnyContext() {
        QFETCH(QString, context);
        client::ClientConfig config;
        config.set("samsa.proxy", "kubernetes://" + context + "/kafka?cluster=main");
        QVERIFY(config.secrets.isEmpty());
        const auto route = client::routeOf(config);
        VERIFY_GOOD(route);
        QCOMPARE(route->context, context);
        QCOMPARE(route->nameSpace, "kafka");
        QCOMPARE(route->strimziCluster, "main");
        QCOMPARE(config.properties.value("samsa.proxy"), route->text());

        FakeKubectl kubectl;
        kubectl.addContext(context);
        const auto reached = reach(*route, inOneMinute());
        VERIFY_GOOD(reached);
    }

    void namesCannotBecomeOptions() {
        const FakeKubectl fake;
        for (const char* text : {"kubernetes://", "kubernetes://prod", "kubernetes:///kafka", "kubernetes://prod/-A",
                                 "kubernetes://prod/Kafka", "kubernetes://prod/kafka?cluster=",
                                 "kubernetes://prod/kafka?cluster=a,b=c", "kubernetes://a%0Ab/kafka"})
            QVERIFY2(!Route::parse(text), text);
        const Kubectl kubectl(FakeKubectl::kContext);
        VERIFY_FAILS(kubectl.get("secrets", "kafka", "--all"), Invalid, "cannot be a name");
        VERIFY_FAILS(kubectl.list("pods", "-A"), Invalid, "cannot be a name");
        QVERIFY(fake.calls().isEmpty());
    }

    void failuresSayWhatToDo_data() {
        QTest::addColumn<QString>("words");
        QTest::addColumn<QString>("expected");
        const QString logged = "E1227 04:35:36.815531   19840 memcache.go:265] could not get the API group list: ";
        const QString login = "AuthenticationFailed: Your Kubernetes login has expired";
        QTest::newRow("expired") << "error: You must be logged in to the server (Unauthorized)" << login;
        QTest::newRow("expired, with an old kubectl")
            << logged + "the server has asked for the client to provide credentials\n"
                        "error: the server doesn't have a resource type pods"
            << login;
        QTest::newRow("plug-in") << "Unable to connect to the server: getting credentials: exec: executable aws failed"
                                 << login;
        QTest::newRow("no plug-in") << "getting credentials: exec: executable kubelogin not found"
                                    << "AuthenticationFailed: The login plug-in kubelogin was not found";
        QTest::newRow("no VPN") << logged + "timeout\nUnable to connect to the server: i/o timeout"
                                << "Unreachable: The Kubernetes API server cannot be reached";
        QTest::newRow("role") << "FORBID"
                              << "NotAuthorized: Your Kubernetes role does not allow this. Ask an "
                                 "administrator for the verb “list” on pods";
        QTest::newRow("anything else") << "\x1b[31mpanic" << "Unreachable: kubectl failed";
    }
    void failuresSayWhatToDo() {
        QFETCH(QString, words);
        QFETCH(QString, expected);
        FakeKubectl fake;
        fake.failWhen("get", words);
        const QString seen = errorText(Kubectl(FakeKubectl::kContext).list("pods", "kafka"));
        QVERIFY2(seen.startsWith(expected), qPrintable(seen));
        QVERIFY2(!seen.contains("memcache") && !seen.contains(QChar(0x1b)), qPrintable(seen));
    }

    void missingThingsAreToldApart() {
        const FakeKubectl fake;
        const Kubectl kubectl(FakeKubectl::kContext);
        VERIFY_FAILS(kubectl.get("secrets", "kafka", "absent"), NotFound, "absent");
        VERIFY_FAILS(kubectl.list("kafkas.kafka.strimzi.io", {}), Unsupported, "kafkas");
        VERIFY_FAILS(Kubectl("other").list("pods", {}), Invalid, "no context named other");
        qputenv("PATH", "/nonexistent");
        const auto without = kubectl.list("pods", {});
        VERIFY_FAILS(without, Invalid, "Install it");
        QVERIFY(isKubectlMissing(without.error()));
    }

    void aWaitingPlugInIsKilled() {
        FakeKubectl fake;
        fake.hangWhen("get");
        const Descriptor cancel(::eventfd(0, EFD_CLOEXEC));
        auto call = std::async(std::launch::async, [&cancel] {
            return Kubectl(FakeKubectl::kContext, {inOneMinute(), cancel.get()}).list("pods", {});
        });
        QTRY_VERIFY_WITH_TIMEOUT(!fake.calls("plug-in").isEmpty(), 60'000);
        ::eventfd_write(cancel.get(), 1);
        VERIFY_FAILS(call.get(), Cancelled, "");
        for (const auto& each : fake.calls())
            QVERIFY2(processEnds(pidOfCall(each)), qPrintable(each));
        VERIFY_FAILS(Kubectl(FakeKubectl::kContext, {std::chrono::steady_clock::now()}).list("pods", {}), TimedOut,
                     "may be waiting for you");
    }
};

SAMSA_TEST(KubectlTest)
#include "kubectl_test.moc"
