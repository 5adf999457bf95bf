#include "embedded-broker/platform/port_owner.h"
#include "tests/support/other_user.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <arpa/inet.h>
#include <sys/socket.h>

using namespace platform;
using tests::connectAs;
using tests::kOtherUser;

class PortOwnerTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 20'000;
    static constexpr int kSilenceMs = 300;

    static Descriptor accepted(const Descriptor& listener) {
        waitFor(listener.get(), kReadable, kWaitMs);
        return acceptFrom(listener.get());
    }

    /// A client that knows nothing of seals.
    static bool connectsFrom(const char* source, std::uint16_t port) {
        const Descriptor socket(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0));
        sockaddr_in address{};
        address.sin_family = AF_INET;
        ::inet_pton(AF_INET, source, &address.sin_addr);
        if (::bind(socket.get(), reinterpret_cast<sockaddr*>(&address), sizeof address) != 0)
            return false;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        address.sin_port = htons(port);
        static_cast<void>(::connect(socket.get(), reinterpret_cast<sockaddr*>(&address), sizeof address));
        return waitFor(socket.get(), kWritable, kSilenceMs) && connectionError(socket.get()) == 0;
    }

private slots:
    void thePeersUserIsFound_data() {
        QTest::addColumn<QString>("listens");
        QTest::addColumn<QString>("connects");
        const auto row = [](const char* listens, const char* connects) {
            QTest::addRow("%s to %s", connects, listens) << listens << connects;
        };
        row("127.0.0.1", "127.0.0.1");
        row("127.0.0.2", "127.0.0.2");
        row("::1", "::1");
        row("127.0.0.1", "::ffff:127.0.0.1"); // Java connects like this.
        row("::ffff:127.0.0.1", "127.0.0.1");
    }
    void thePeersUserIsFound() {
        QFETCH(QString, listens);
        QFETCH(QString, connects);
        const Descriptor listener = listenOn({IpAddress::parse(listens.toStdString()).value()}, 4);
        if (!listener)
            QSKIP("this machine has no such address");
        const std::uint32_t user = tests::canActAsOtherUser() ? kOtherUser : userId();
        const Descriptor client = connectAs(
            user, {IpAddress::parse(connects.toStdString()).value(), localAddress(listener.get()).value().port});
        if (!client)
            QSKIP("this machine has no IPv6");
        const Descriptor server = accepted(listener);
        QVERIFY(isLoopback(localAddress(server.get()).value().ip));
        const PeerUser peer = peerUser(server.get());
        QVERIFY(peer.kind == PeerUser::Kind::Known);
        QCOMPARE(peer.id, user);
    }

    void anotherUserIsRefusedAndReportedOnce() {
        if (!tests::canActAsOtherUser())
            QSKIP(tests::kNeedsOtherUser);
        const Descriptor listener = listenOn({IpAddress::loopback()}, 4);
        const SocketAddress address = localAddress(listener.get()).value();
        std::vector<std::string> reported;
        OwnerGate gate([&reported](const std::string& user) { reported.push_back(user); });
        for (int i = 0; i < 20; ++i) {
            const bool isOwner = i % 2 == 0;
            const Descriptor client = connectAs(isOwner ? 0 : kOtherUser, address);
            QCOMPARE(gate.admits(accepted(listener).get()), isOwner);
        }
        QCOMPARE(reported, std::vector{std::to_string(kOtherUser)});
    }

    void aPeerThatHasClosedIsNotTakenForRoot() {
        if (!tests::canActAsOtherUser())
            QSKIP(tests::kNeedsOtherUser);
        const Descriptor listener = listenOn({IpAddress::loopback()}, 4);
        OwnerGate gate([](const std::string&) {});
        for (const int resets : {0, 1}) {
            Descriptor client = connectAs(kOtherUser, localAddress(listener.get()).value());
            const linger ending{resets, 0};
            ::setsockopt(client.get(), SOL_SOCKET, SO_LINGER, &ending, sizeof ending);
            QCOMPARE(send(client.get(), "request", 7), 7);
            client.reset();
            QTest::qSleep(kSilenceMs); // The kernel forgets the user once the end is acknowledged.
            QVERIFY(!gate.admits(accepted(listener).get()));
        }
    }

    void theOwnerMayEndItsHalfFirst() {
        const Descriptor listener = listenOn({IpAddress::loopback()}, 4);
        const Descriptor client = connectAs(userId(), localAddress(listener.get()).value());
        endSending(client.get());
        QTest::qSleep(kSilenceMs);
        QVERIFY(OwnerGate([](const std::string&) {}).admits(accepted(listener).get()));
    }

    void aSealedPortAnswersOnlyThisProcess() {
        const Descriptor listener = listenOn({IpAddress::loopback()}, 8);
        const SocketAddress address = localAddress(listener.get()).value();
        QVERIFY(connectsFrom("127.0.0.2", address.port));
        const PortSeal seal(processId(), address.port);
        if (!seal)
            QSKIP("this kernel cannot seal a port");
        QVERIFY(!connectsFrom("127.0.0.1", address.port));
        QVERIFY(!connectsFrom("127.0.0.2", address.port));
        QVERIFY(connectAs(userId(), address));
    }

    void aForeignClientIsNoticed() {
        if (!tests::canActAsOtherUser())
            QSKIP(tests::kNeedsOtherUser);
        const Descriptor listener = listenOn({IpAddress::loopback()}, 4);
        const SocketAddress address = localAddress(listener.get()).value();
        const Descriptor own = connectAs(0, address);
        QVERIFY(!hasForeignClient(address.port));
        const Descriptor foreign = connectAs(kOtherUser, address);
        QVERIFY(hasForeignClient(address.port));
    }
};

SAMSA_TEST(PortOwnerTest)
#include "port_owner_test.moc"
