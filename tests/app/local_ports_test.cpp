// Who can reach the brokers and the registry of a local cluster.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/other_user.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using tests::kOtherUser;

class LocalPortsTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    std::uint16_t m_port = 0;

    static tests::Outcome cluster(const QString& line) {
        return tests::samsa(QProcess::splitCommand(u"cluster "_s + line));
    }
    [[nodiscard]] tests::Outcome create(const QString& options = {}) const {
        return cluster(u"up dev --brokers 1 --registry --port %1 %2"_s.arg(m_port).arg(options));
    }

    /// The beginning of the answer, which is empty if the connection is closed instead.
    static QByteArray ask(std::uint32_t user, int port, const QByteArray& request) {
        const auto socket = tests::connectAs(user, {platform::IpAddress::loopback(), static_cast<std::uint16_t>(port)});
        platform::send(socket.get(), request.data(), static_cast<std::size_t>(request.size()));
        platform::waitFor(socket.get(), platform::kReadable, 60'000);
        QByteArray answer(4096, '\0');
        return answer.left(std::max<std::int64_t>(0, platform::receive(socket.get(), answer.data(), 4096)));
    }
    static bool kafkaAnswers(std::uint32_t user, int port) {
        const QByteArray apiVersions = QByteArray::fromHex("0000000a 0012 0000 00000001 ffff");
        return !ask(user, port, apiVersions).isEmpty();
    }
    [[nodiscard]] int registryStatus(const QByteArray& head, const QByteArray& body = {},
                                     std::uint32_t user = platform::userId()) const {
        const QByteArray request = head + "\r\nContent-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
        return ask(user, m_port + broker::cluster::kRegistryPortOffset, request).mid(9, 3).toInt();
    }
    [[nodiscard]] int listAs(const QByteArray& host, std::uint32_t user = platform::userId()) const {
        return registryStatus("GET /subjects HTTP/1.1\r\nHost: " + host, {}, user);
    }

private slots:
    void init() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        m_port = tests::ClusterHome::freePorts();
    }
    void cleanup() { m_home.reset(); }

    void otherUsersAreRefusedUntilTheyAreLetIn() {
        if (!tests::canActAsOtherUser())
            QSKIP(tests::kNeedsOtherUser);
        QCOMPARE(create().code, 0);
        for (const int port : {int{m_port}, m_port + broker::cluster::kControllerPortOffset}) {
            QVERIFY(kafkaAnswers(0, port));
            for (int retry = 0; retry < 10; ++retry)
                QVERIFY(!kafkaAnswers(kOtherUser, port));
        }
        QCOMPARE(listAs("localhost", kOtherUser + 1), 403);
        QTRY_COMPARE(cluster(u"status dev --json"_s).json()[u"refusedClients"].toArray().size(), 2);
        const QByteArray status = cluster(u"status dev"_s).out;
        QVERIFY2(status.contains("user 54321 was refused") && status.contains("user 54322 was refused") &&
                     status.contains("--listen 127.0.0.1 --listen-without-password"),
                 status);
        QCOMPARE(cluster(u"logs dev"_s).out.count("user 54321 was refused"), 1);

        QCOMPARE(cluster(u"down dev"_s).code, 0);
        QCOMPARE(cluster(u"up dev --listen 127.0.0.1"_s).code, 2);
        QVERIFY(cluster(u"up dev --listen 127.0.0.1 --listen-without-password"_s).out.contains("every user"));
        QCOMPARE(cluster(u"down dev"_s).code, 0);
        QCOMPARE(cluster(u"up dev"_s).code, 0); // It remembers.
        QVERIFY(kafkaAnswers(kOtherUser, m_port));
        QCOMPARE(listAs("localhost", kOtherUser), 200);

        QCOMPARE(cluster(u"down dev"_s).code, 0);
        QCOMPARE(cluster(u"up dev --listen localhost"_s).code, 0);
        QVERIFY(!kafkaAnswers(kOtherUser, m_port));
    }

    void aSecureClusterRefusesBeforeTheHandshake() {
        if (!tests::canActAsOtherUser())
            QSKIP(tests::kNeedsOtherUser);
        QCOMPARE(create(u"--secure"_s).code, 0);
        QVERIFY(!kafkaAnswers(kOtherUser, m_port));
        QTRY_VERIFY(cluster(u"status dev"_s).out.contains("user 54321 was refused"));
    }

    void theRegistryRefusesWebPages() {
        QCOMPARE(create(u"--listen localhost:%1 --advertise kafka.example.org"_s.arg(m_port + 5)).code, 0);
        const auto registers = [this](const QByteArray& headers) {
            return registryStatus("POST /subjects/s/versions HTTP/1.1\r\nHost: localhost\r\n" + headers,
                                  R"({"schema": "\"string\""})");
        };
        QCOMPARE(registers("Content-Type: text/plain; x=json"), 415);
        QCOMPARE(registers("Content-Type: application/json\r\nOrigin: https://page.example"), 403);
        QCOMPARE(registers("Origin: null"), 403);
        QCOMPARE(registryStatus("GET /subjects/s/versions HTTP/1.1\r\nHost: localhost"), 404);
        QCOMPARE(registers("Content-Type: Application/JSON ; charset=utf-8"), 200);
        QCOMPARE(registryStatus("DELETE /subjects/s HTTP/1.1\r\nHost: page.example"), 403);
        for (const char* host : {"page.example:8081", "localhost.page.example", "127.0.0.1.page.example", "desk"})
            QCOMPARE(listAs(host), 403);
        for (const char* host :
             {"LOCALHOST:1", "127.0.0.1:1", "[::1]:1", "host.docker.internal:1", "kafka.example.org.:1"})
            QCOMPARE(listAs(host), 200);
    }
};

SAMSA_TEST(LocalPortsTest)
#include "local_ports_test.moc"
