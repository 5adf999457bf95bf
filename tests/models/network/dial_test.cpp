// Connections that are tried at every address, and through a proxy that knows more names than this computer.
#include "models/network/dial.h"

#include "tests/support/loopback.h"
#include "tests/support/socks_server.h"
#include "tests/support/test_registry.h"

#include <QScopeGuard>
#include <QTest>
#include <cerrno>
#include <cstring>
#include <sys/eventfd.h>
#include <unistd.h>

using namespace models;
using namespace models::network;
using namespace std::chrono_literals;
using tests::SocksServer;

namespace {

Deadline soon() {
    return std::chrono::steady_clock::now() + 30s;
}
QString refused() {
    return QString::fromLocal8Bit(std::strerror(ECONNREFUSED));
}

/// A port that listens, and a connection to it that says a word.
struct Server {
    tests::LoopbackPort port = tests::listenOnLoopback();
    ~Server() { ::close(port.fd); }
    [[nodiscard]] bool hears(int client) const {
        const Descriptor here(::accept4(port.fd, nullptr, nullptr, SOCK_CLOEXEC));
        char word[5] = "";
        return ::send(client, "word", 4, MSG_NOSIGNAL) == 4 && ::recv(here.get(), word, 4, MSG_WAITALL) == 4 &&
               qstrcmp(word, "word") == 0;
    }
};

int closedPort() {
    return Server().port.port;
}

Route through(const SocksServer& proxy, const QString& login = {}) {
    return Route::parse(QStringLiteral("socks5://") + login + QStringLiteral("127.0.0.1:%1").arg(proxy.port())).value();
}

} // namespace

class DialTest : public QObject {
    Q_OBJECT
private slots:
    // A host may have several addresses, and only the last of them a server.
    void everyAddressIsTried() {
        const Server server;
        const QStringList addresses{QStringLiteral("127.0.0.9"), QStringLiteral("::1"), QStringLiteral("127.0.0.1")};
        const auto connection = dialAny(addresses, server.port.port, QStringLiteral("kafka"), soon());
        QVERIFY2(connection, connection ? "" : qPrintable(connection.error().toString()));
        QVERIFY(server.hears(connection->get()));
    }

    // One that does not answer must not keep the others from being tried, however long the deadline is.
    void oneThatIsSilentIsNotWaitedFor() {
        const int full = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(0x7F000002); // 127.0.0.2
        const Server server;
        address.sin_port = htons(static_cast<std::uint16_t>(server.port.port));
        QCOMPARE(::bind(full, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
        ::listen(full, 0);
        const auto closed = qScopeGuard([full] { ::close(full); });
        // Its queue takes one connection; later ones hear nothing.
        std::vector<Descriptor> fill;
        for (int i = 0; i < 3; ++i) {
            fill.emplace_back(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
            (void)::connect(fill.back().get(), reinterpret_cast<sockaddr*>(&address), sizeof address);
        }
        const auto connection = dialAny({QStringLiteral("127.0.0.2"), QStringLiteral("127.0.0.1")}, server.port.port,
                                        QStringLiteral("kafka"), std::chrono::steady_clock::now() + 1h);
        QVERIFY(connection);
        QVERIFY(server.hears(connection->get()));
    }

    void whoRefusesIsNamed() {
        const int port = closedPort();
        const auto connection = dial({}, QStringLiteral("localhost"), port, soon());
        QVERIFY(!connection);
        QVERIFY(connection.error().code == ErrorCode::Unreachable);
        QCOMPARE(connection.error().what, QStringLiteral("localhost:%1").arg(port));
        QCOMPARE(connection.error().why, refused());
    }

    void aProxyGetsTheName() {
        const Server server;
        SocksServer proxy;
        proxy.names = {{"kafka-1.far", server.port.port}};
        const auto connection = dial(through(proxy), QStringLiteral("kafka-1.far"), 9092, soon());
        QVERIFY2(connection, connection ? "" : qPrintable(connection.error().toString()));
        QVERIFY(server.hears(connection->get()));
        QCOMPARE(proxy.asked(), (std::vector<std::string>{"kafka-1.far:9092"}));
    }

    void addressesGoThroughAProxyToo() {
        const Server server;
        SocksServer proxy;
        proxy.names = {{"10.1.2.3", server.port.port}, {"fd00::7", server.port.port}};
        QVERIFY(dial(through(proxy), QStringLiteral("10.1.2.3"), 9092, soon()));
        QVERIFY(dial(through(proxy), QStringLiteral("fd00::7"), 9093, soon()));
        QCOMPARE(proxy.asked(), (std::vector<std::string>{"10.1.2.3:9092", "fd00::7:9093"}));
    }

    void aProxyMayWantALogin() {
        const Server server;
        SocksServer proxy;
        proxy.user = "me@example.org";
        proxy.password = "p:ss";
        proxy.names = {{"kafka-1.far", server.port.port}};
        QVERIFY(dial(through(proxy, QStringLiteral("me%40example.org:p%3Ass@")), QStringLiteral("kafka-1.far"), 9092,
                     soon()));
        for (const auto& login : {QString(), QStringLiteral("me%40example.org:planted-7261@")}) {
            const auto connection = dial(through(proxy, login), QStringLiteral("kafka-1.far"), 9092, soon());
            QVERIFY(!connection);
            QVERIFY(connection.error().code == ErrorCode::AuthenticationFailed);
            QVERIFY2(connection.error().what.contains(QStringLiteral("SOCKS5 proxy")),
                     qPrintable(connection.error().what));
            QVERIFY(!connection.error().toString().contains(QStringLiteral("planted")));
        }
        QCOMPARE(proxy.refusedLogins.load(), 1); // who has no login does not try one
    }

    /// Each failure names the one who failed.
    void whatFailed_data() {
        QTest::addColumn<int>("reply");
        QTest::addColumn<QString>("host");
        QTest::addColumn<QString>("why");
        QTest::newRow("the broker refuses") << 0 << "closed.far" << refused();
        QTest::newRow("the proxy does not know the name")
            << 0 << "unknown.far" << QString::fromLocal8Bit(std::strerror(EHOSTUNREACH));
        QTest::newRow("forbidden") << 2 << "closed.far"
                                   << "forbid";
        QTest::newRow("anything") << 1 << "closed.far"
                                  << "could not reach it";
    }
    void whatFailed() {
        QFETCH(int, reply);
        QFETCH(QString, host);
        QFETCH(QString, why);
        SocksServer proxy;
        proxy.reply = reply;
        proxy.names = {{"closed.far", closedPort()}};
        const auto connection = dial(through(proxy), host, 9092, soon());
        QVERIFY(!connection);
        QVERIFY(connection.error().code == ErrorCode::Unreachable);
        QCOMPARE(connection.error().what, host + QStringLiteral(":9092"));
        QVERIFY2(connection.error().why.contains(why), qPrintable(connection.error().why));
    }

    void aProxyThatIsNone() {
        const auto route = Route::parse(QStringLiteral("socks5://127.0.0.1:%1").arg(closedPort())).value();
        const auto away = dial(route, QStringLiteral("kafka-1.far"), 9092, soon());
        QVERIFY(!away);
        QCOMPARE(away.error().what, route.name());
        QCOMPARE(away.error().why, refused());
        SocksServer web;
        web.garbage = "HTTP/1.1 400 Bad Request\r\n\r\n";
        const auto wrong = dial(through(web), QStringLiteral("kafka-1.far"), 9092, soon());
        QVERIFY(!wrong);
        QVERIFY2(wrong.error().why.contains(QStringLiteral("not a SOCKS5 proxy")), qPrintable(wrong.error().why));
    }

    void aNameThatIsTooLongIsNotCut() {
        SocksServer proxy;
        QVERIFY(!dial(through(proxy), QString(256, u'x'), 9092, soon()));
        QVERIFY(proxy.asked().empty());
    }

    void aCancelEndsTheWait() {
        const Server silent; // takes the connection and says nothing
        const Descriptor cancel(::eventfd(1, EFD_CLOEXEC));
        const auto route = Route::parse(QStringLiteral("socks5://127.0.0.1:%1").arg(silent.port.port)).value();
        const auto connection =
            dial(route, QStringLiteral("kafka-1.far"), 9092, std::chrono::steady_clock::now() + 1h, cancel.get());
        QVERIFY(!connection);
        QVERIFY(connection.error().code == ErrorCode::Cancelled);
    }
};

SAMSA_TEST(DialTest)
#include "dial_test.moc"
