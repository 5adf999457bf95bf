#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/files.h"
#include "embedded-broker/platform/poller.h"
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/socket.h"
#include "embedded-broker/platform/tcp_table.h"
#include "tests/support/test_registry.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace platform;
using namespace std::chrono_literals;

class SocketTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 20'000;

private slots:
    void aTakenPortAndAClosedOneSaySo() {
        Descriptor listener = listenOn({IpAddress::loopback()}, 1);
        const SocketAddress address = localAddress(listener.get()).value();
        QVERIFY(!listenOn(address, 1) && errno == EADDRINUSE);
        listener.reset();
        const Descriptor socket = startConnecting(address);
        int error = errno;
        if (socket && waitFor(socket.get(), kWritable, kWaitMs))
            error = connectionError(socket.get());
        QCOMPARE(error, ECONNREFUSED);
    }

    void aFlagStaysRaisedUntilItIsLowered() {
        const Flag flag;
        QVERIFY(!waitFor(flag.get(), kReadable, 0));
        flag.raise();
        flag.raise();
        QVERIFY(waitFor(flag.get(), kReadable, kWaitMs) && waitFor(flag.get(), kReadable, 0));
        flag.lower();
        QVERIFY(!waitFor(flag.get(), kReadable, 0));
    }

    void everyDescriptorHasItsTurn() {
        Poller poller;
        const std::vector<Flag> flags(Poller::kEventsMax + 50);
        for (std::size_t i = 0; i < flags.size(); ++i) {
            poller.add(flags[i].get(), kReadable, i);
            flags[i].raise();
        }
        poller.remove(flags[0].get());
        poller.change(flags[1].get(), 0, 1);
        std::set<std::uint64_t> seen;
        for (int round = 0; round < 2; ++round)
            for (const auto& event : poller.wait(20s))
                seen.insert(event.token);
        QCOMPARE(seen.size(), flags.size() - 2);
        QCOMPARE(*seen.begin(), 2U);
    }

    void aWakeUpEndsOneWait() {
        Poller poller;
        poller.wake();
        QVERIFY(poller.wait(std::chrono::nanoseconds::max()).empty());
        const auto before = std::chrono::steady_clock::now();
        QVERIFY(poller.wait(50ms).empty());
        QVERIFY(std::chrono::steady_clock::now() - before >= 30ms);
    }

    void localProgramsMeetAtALongPath() {
        const QTemporaryDir temporary;
        const std::string folder = temporary.path().toStdString() + "/Grüße " + std::string(150, 'x');
        QVERIFY(makeDirectories(folder));
        QVERIFY(!connectLocally(folder + "/door"));
        Descriptor listener = listenLocally(folder + "/door");
        const Descriptor client = connectLocally(folder + "/door");
        QVERIFY(client && waitFor(listener.get(), kReadable, kWaitMs));
        Descriptor server = acceptFrom(listener.get());
        QVERIFY(!isWindows() || waitFor(server.get(), kReadable, kWaitMs));
        QVERIFY(isTrustedPeer(server.get()));
        QVERIFY(!hasEnded(client.get()));
        if (isWindows()) { // Anyone can connect to the port there.
            const Descriptor stranger = startConnecting(localAddress(listener.get()).value());
            QVERIFY(waitFor(listener.get(), kReadable, kWaitMs) && waitFor(stranger.get(), kWritable, kWaitMs));
            const Descriptor accepted = acceptFrom(listener.get());
            QCOMPARE(platform::send(stranger.get(), std::string(32, '0').data(), 32), 32);
            QVERIFY(waitFor(accepted.get(), kReadable, kWaitMs) && !isTrustedPeer(accepted.get()));
        }
        server.reset();
        QVERIFY(waitFor(client.get(), kReadable, kWaitMs) && hasEnded(client.get()));
        listener.reset();
        QVERIFY(!connectLocally(folder + "/door"));
        QVERIFY(listenLocally(folder + "/door"));
    }

    void aConnectionLeadsToItsProcess() {
        const Descriptor listener = listenOn({IpAddress::loopback()}, 1);
        const Descriptor client = startConnecting(localAddress(listener.get()).value());
        QVERIFY(waitFor(client.get(), kWritable, kWaitMs));
        QCOMPARE(platform::send(client.get(), "x", 1), 1); // Wine knows the process only of a socket that was used.
        const auto ends = tcpEnds();
        const auto own = std::ranges::find_if(ends, [&](const TcpEnd& end) {
            return end.port == localAddress(client.get())->port && end.peerPort == peerAddress(client.get())->port;
        });
        QVERIFY(own != ends.end() && own->established && own->address == "127.0.0.1");
        QCOMPARE(holdersOf({own->inode}).at(own->inode), processId());
#ifdef __linux__
        // A process without sockets does not use up the search.
        QProcess idle;
        idle.start("sleep", {"60"});
        QVERIFY(idle.waitForStarted());
        const auto idlePid = static_cast<std::int32_t>(idle.processId());
        const auto holders = holdersOf({own->inode}, {idlePid, processId()}, socketsOf(idlePid).empty() ? 1 : 2);
        idle.kill();
        idle.waitForFinished();
        QVERIFY(holders.contains(own->inode));
#endif
    }

    void readsWhatLsofPrints() {
        const auto ends =
            readLsofTable("p41\nu501\nf3\nn*:9092\nTST=LISTEN\nf4\nn[::1]:50000->[::1]:9092\nTST=ESTABLISHED\n"
                          "p42\nu0\nf5\nn127.0.0.1:9092->10.0.0.1:50001\nTST=CLOSE_WAIT\nf6\nn->\nTST=ESTABLISHED\n");
        QCOMPARE(ends.size(), 2U);
        QVERIFY(ends[0].address == "::1" && ends[0].peerPort == 9092 && ends[0].established && ends[0].user == 501);
        QVERIFY(ends[1].peerAddress == "10.0.0.1" && !ends[1].established && ends[1].inode >> 32 == 42);
    }
};

SAMSA_TEST(SocketTest)
#include "socket_test.moc"
