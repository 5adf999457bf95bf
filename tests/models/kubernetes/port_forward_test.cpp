// The Kubernetes route: which pod a name leads to, and the life of its port-forwards.

#include "embedded-broker/platform/port_owner.h"
#include "embedded-broker/platform/system.h"
#include "models/http/client.h"
#include "tests/models/kubernetes/kubectl_checks.h"
#include "tests/support/http_server.h"
#include "tests/support/test_registry.h"

#include <csignal>

using namespace models;
using namespace models::network;
using namespace tests;

namespace {

/// Answers every request with the request's own head.
std::string echoRequest(const std::string& request) {
    return HttpServer::reply(200, request);
}

bool isAnswered(const Result<Descriptor>& socket) {
    pollfd readable{socket ? socket->get() : -1, POLLIN, 0};
    char first = 0;
    return socket && ::send(readable.fd, "GET /\r\n\r\n", 9, MSG_NOSIGNAL) == 9 && ::poll(&readable, 1, 60'000) == 1 &&
           ::recv(readable.fd, &first, 1, 0) == 1;
}

constexpr const char* kPodHost = "main-pool-0.main-kafka-brokers.kafka.svc";

} // namespace

class PortForwardTest : public QObject {
    Q_OBJECT

    HttpServer m_server{echoRequest};

private slots:
    void namesLeadToPods_data() {
        QTest::addColumn<QString>("host");
        QTest::addColumn<int>("port");
        QTest::addColumn<QString>("forward");
        const auto row = [](const char* host, int port, const char* forward) {
            QTest::addRow("%s:%d", host, port) << host << port << forward;
        };
        row(kPodHost, 9093, "pod/main-pool-0 :9093");
        row("Main-Pool-0.main-kafka-brokers.kafka.svc.cluster.local.", 9093, "pod/main-pool-0 :9093");
        row("main-kafka-bootstrap.kafka.svc", 9093, "pod/main-pool-1 :9093"); // The only one that is ready.
        row("main-kafka-bootstrap", 9093, "pod/main-pool-1 :9093");
        row("localhost", 19001, "pod/main-pool-1 :9092");
        row("broker-0.example.org", 443, "pod/main-pool-0 :9094");
        row("node-1.example.org", 9101, "pod/main-pool-1 :9095");
        row("chart.kafka.svc.corp.example", 9092, "pod/chart-0 :9192");
        row("chart.kafka", 9092, "pod/chart-0 :9192");
        row("chart-0.chart-headless.kafka.svc.cluster.local", 9071, "pod/chart-0 :9071");
        row("chart-0.chart-headless.kafka", 9192, "pod/chart-0 :9192");
        row("chart-0.chart-headless", 9192, "pod/chart-0 :9192");
        row("chart-0", 9192, "pod/chart-0 :9192");
        row("10.1.2.3", 9192, "pod/chart-0 :9192");
    }
    void namesLeadToPods() {
        QFETCH(QString, host);
        QFETCH(int, port);
        QFETCH(QString, forward);
        FakeKubectl kubectl;
        kubectl.addPod("main-pool-0", brokerLabels(), false);
        kubectl.addPod("main-pool-1", brokerLabels());
        kubectl.addPod("main-controllers-2", {{"strimzi.io/cluster", "main"}});
        kubectl.add(
            "kafkas.kafka.strimzi.io",
            "{'metadata': {'name': 'main'}, 'spec': {'kafka': {'listeners': ["
            "{'port': 9092, 'type': 'internal', 'configuration': {'brokers': ["
            "  {'broker': 0, 'advertisedHost': 'localhost', 'advertisedPort': 19000},"
            "  {'broker': 1, 'advertisedHost': 'localhost', 'advertisedPort': 19001}]}},"
            "{'port': 9094, 'type': 'ingress', 'configuration': {'hostTemplate': 'broker-{nodeId}.example.org'}},"
            "{'port': 9095, 'type': 'cluster-ip', 'configuration': {"
            "  'advertisedHostTemplate': 'node-{nodeId}.example.org',"
            "  'advertisedPortTemplate': '9100 + {nodeId}'}}]}}}");
        kubectl.add("services", "{'metadata': {'name': 'chart'}, 'spec': {'selector': {'app': 'chart'},"
                                " 'ports': [{'port': 9092, 'targetPort': 'client'}]}}");
        kubectl.add("pods", "{'metadata': {'name': 'chart-0', 'labels': {'app': 'chart'}},"
                            " 'spec': {'subdomain': 'chart-headless',"
                            "          'containers': [{'ports': [{'name': 'client', 'containerPort': 9192}]}]},"
                            " 'status': {'phase': 'Running', 'podIP': '10.1.2.3'}}");
        const auto route = freshRoute(kubectl);
        const auto socket = dial(route, host, port, inOneMinute());
        VERIFY_GOOD(socket);
        const QStringList forwards = kubectl.calls("port-forward").filter("--context=" + route.context);
        QCOMPARE(forwards.size(), 1);
        QVERIFY2(forwards[0].endsWith("--namespace=kafka --address=127.0.0.1 " + forward), qPrintable(forwards[0]));
    }

    void aSharedAdvertisedHostIsNotGuessed() {
        FakeKubectl kubectl;
        for (const char* name : {"blue", "green"}) {
            kubectl.addPod(QString(name) + "-pool-0", brokerLabels(name));
            const QByteArray kafka =
                QByteArray("{'metadata': {'name': 'NAME'}, 'spec': {'kafka': {'listeners': ["
                           "{'port': 9092, 'configuration': {'advertisedHostTemplate': 'kafka.test'}}]}}}")
                    .replace("NAME", name);
            kubectl.add("kafkas.kafka.strimzi.io", kafka.constData());
        }
        VERIFY_FAILS(dial(freshRoute(kubectl), "kafka.test", 9092, inOneMinute()), Unreachable, "?cluster=");
        QCOMPARE(podsBehind(freshRoute(kubectl, "green"), "kafka.test", 9092, inOneMinute()).value_or(QStringList()),
                 QStringList{"kafka/green-pool-0"});
    }

    void aBrokerOutsideTheClusterIsNeverDialled() {
        FakeKubectl kubectl;
        const int before = m_server.requests;
        VERIFY_FAILS(dial(freshRoute(kubectl), "127.0.0.1", m_server.port(), inOneMinute()), Unreachable,
                     "No service or pod");
        QCOMPARE(m_server.requests.load(), before);
    }

    void oneForwardIsSharedDrainedAndRestarted() {
        FakeKubectl kubectl;
        kubectl.addPod("main-pool-0", brokerLabels());
        kubectl.forward("main-pool-0", 9092, m_server.port());
        const auto route = freshRoute(kubectl), same = Route::parse(route.text()).value();
        QVERIFY(kubectl.calls().isEmpty());
        for (int i = 0; i < 10; ++i) {
            QVERIFY(isAnswered(dial(route, kPodHost, 9092, inOneMinute())));
            QVERIFY(isAnswered(dial(same, "main-kafka-bootstrap.kafka.svc", 9092, inOneMinute())));
        }
        QCOMPARE(kubectl.calls("port-forward").size(), 1);

        const pid_t first = pidOfCall(kubectl.calls("port-forward")[0]);
        ::kill(first, SIGKILL);
        QVERIFY(processEnds(first));
        QVERIFY(isAnswered(dial(route, kPodHost, 9092, inOneMinute())));
        QCOMPARE(kubectl.calls("port-forward").size(), 2);
    }

    void theBootstrapPassesOverDeadBrokers() {
        FakeKubectl kubectl;
        kubectl.addPod("main-pool-0", brokerLabels());
        kubectl.addPod("main-pool-1", brokerLabels());
        kubectl.forward("main-pool-1", 9092, m_server.port());
        const auto route = freshRoute(kubectl);
        const auto bootstrap = [&] { return dial(route, "main-kafka-bootstrap.kafka.svc", 9092, inOneMinute()); };
        // On a busy computer, the refusal may come too late for the first attempt.
        if (!isAnswered(bootstrap())) {
            QVERIFY(processEnds(pidOfCall(kubectl.calls("pod/main-pool-0")[0])));
            QTRY_VERIFY_WITH_TIMEOUT(isAnswered(bootstrap()), 60'000);
        }
        QCOMPARE(kubectl.calls("pod/main-pool-0").size(), 1);
    }

    void failuresAreOfTheConnectionAndSayWhatToDo() {
        FakeKubectl kubectl;
        const auto attempt = [&kubectl](const char* host) {
            return dial(freshRoute(kubectl), host, 9092, inOneMinute());
        };
        VERIFY_FAILS(attempt(kPodHost), Unreachable, "There is no pod main-pool-0");
        kubectl.addPod("main-pool-0", brokerLabels(), false, "Pending");
        VERIFY_FAILS(attempt(kPodHost), Unreachable, "describe pod main-pool-0");
        VERIFY_FAILS(attempt("main-kafka-bootstrap"), Unreachable, "No pod behind main-kafka-bootstrap is ready");
        kubectl.forbid("port-forward");
        VERIFY_FAILS(attempt(kPodHost), Unreachable, "pods/portforward");
        kubectl.forbid("get pods");
        VERIFY_FAILS(attempt("main-kafka-bootstrap"), Unreachable, "“list” on pods");
    }

    void anExpiredLoginIsNotTriedInALoop() {
        FakeKubectl kubectl;
        kubectl.failWhen("port-forward", "error: You must be logged in to the server (Unauthorized)");
        const auto route = freshRoute(kubectl);
        for (int i = 0; i < 3; ++i)
            VERIFY_FAILS(dial(route, kPodHost, 9092, inOneMinute()), Unreachable, "Log in again");
        QCOMPARE(kubectl.calls().size(), 1);
        QVERIFY(reach(route, inOneMinute())); // A test of the connection tries again at once.
        QVERIFY(!dial(route, kPodHost, 9092, inOneMinute()));
        QCOMPARE(kubectl.calls("port-forward").size(), 2);
    }

    void aWaitingLoginDoesNotHangADial() {
        FakeKubectl kubectl;
        kubectl.hangWhen("--context");
        for (const char* host : {kPodHost, "main-kafka-bootstrap"})
            VERIFY_FAILS(dial(freshRoute(kubectl), host, 9092, std::chrono::steady_clock::now()), TimedOut,
                         "may be waiting for you");
        QTRY_COMPARE_WITH_TIMEOUT(kubectl.calls("plug-in").size(), 2, 60'000);
    }

    void anotherProgramCannotUseTheForward() {
        const auto probe = platform::listenOn({platform::IpAddress::loopback()}, 1);
        if (!platform::PortSeal(platform::processId(), platform::localAddress(probe.get()).value().port))
            QSKIP("this system cannot seal a port");
        FakeKubectl kubectl;
        kubectl.addPod("main-pool-0", brokerLabels());
        kubectl.forward("main-pool-0", 9092, m_server.port());
        const Route route = freshRoute(kubectl);
        const auto own = dial(route, kPodHost, 9092, inOneMinute());
        QVERIFY(isAnswered(own));
        sockaddr_storage forward{};
        socklen_t size = sizeof forward;
        QCOMPARE(::getpeername(own->get(), reinterpret_cast<sockaddr*>(&forward), &size), 0);
        const Descriptor plain(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0));
        static_cast<void>(::connect(plain.get(), reinterpret_cast<sockaddr*>(&forward), size));
        QVERIFY(!platform::waitFor(plain.get(), platform::kWritable, 500));
    }

    void httpKeepsTheHostName() {
        FakeKubectl kubectl;
        kubectl.addPod("registry-1", {{"app", "registry"}});
        kubectl.add("services", "{'metadata': {'name': 'registry'}, 'spec': {'selector': {'app': 'registry'},"
                                " 'ports': [{'port': 80, 'targetPort': 8081}, {'port': 81}]}}");
        kubectl.forward("registry-1", 8081, m_server.port());
        http::Client client({.route = freshRoute(kubectl)});
        const auto get = [&client](const QString& url) { return client.send({url}, {inOneMinute()}); };
        const auto inside = get("http://registry.kafka.svc/subjects");
        VERIFY_GOOD(inside);
        QVERIFY2(inside->body.contains("Host: registry.kafka.svc\r\n"), inside->body.constData());

        const pid_t first = pidOfCall(kubectl.calls("port-forward")[0]);
        ::kill(first, SIGKILL);
        QVERIFY(processEnds(first));
        if (platform::backEnd() == platform::BackEnd::Portable) // There a thread reports the end, and then reaps it.
            QTRY_VERIFY_WITH_TIMEOUT(::kill(first, 0) != 0, 60'000);
        const auto again = get("http://registry.kafka.svc/subjects");
        VERIFY_GOOD(again);
        VERIFY_FAILS(get("http://registry.kafka.svc:82/"), Unreachable, "80, 81");
        VERIFY_FAILS(get("http://absent.kafka.svc/"), Unreachable, "No service or pod");

        // A host outside the cluster, such as an OAuth provider, is reached as usual.
        const auto calls = kubectl.calls().size();
        const auto outside = get(QString::fromStdString(m_server.url()));
        VERIFY_GOOD(outside);
        QCOMPARE(kubectl.calls().size(), calls);
    }
};

SAMSA_TEST(PortForwardTest)
#include "port_forward_test.moc"
