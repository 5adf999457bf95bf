#include "embedded-broker/lab/link_faults_connection.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QTest>

namespace {

/// Stands in for the socket below a FaultyLink.
class RecordedSocket final : public broker::Connection {
public:
    void setHandler(Handler next) override { handler = std::move(next); }
    void send(broker::Payload frame) override { sent += std::get<broker::Slice>(frame.parts().front()).text(); }
    void close() override {}
    void setReading(bool on) override { reading = on; }
    [[nodiscard]] std::uint64_t queuedBytes() const override { return 0; }
    [[nodiscard]] std::string peer() const override { return {}; }
    [[nodiscard]] std::string peerHost() const override { return {}; }
    void setFrameBytesMax(std::uint32_t) override {}

    Handler handler;
    std::string sent;
    bool reading = true;
};

struct LinkBench {
    tests::ManualScheduler scheduler;
    std::shared_ptr<RecordedSocket> socket = std::make_shared<RecordedSocket>();
    int hits = 0;
    std::string received;
    std::shared_ptr<broker::lab::FaultyLink> link =
        std::make_shared<broker::lab::FaultyLink>(socket, scheduler, [this](std::int32_t) { ++hits; });
    const broker::lab::LinkEffect cut{.cut = true, .rules = {1}};

    LinkBench() {
        link->setHandler({[this](const broker::Slice& frame) { received += frame.text(); },
                          [this](broker::CloseReason) { received += "<closed>"; }});
    }
    void send(std::string_view text) const {
        broker::Payload frame;
        frame.append(broker::Slice::copy(text));
        link->send(std::move(frame));
    }
    void arrive(std::string_view text) const { socket->handler.onFrame(broker::Slice::copy(text)); }
    void wait(int ms) { scheduler.advance(broker::milliseconds(ms)); }
};

} // namespace

class LinkFaultsTest : public QObject {
    Q_OBJECT
private slots:
    void aCutHoldsFramesAndTheCloseUntilItIsHealed() {
        LinkBench bench;
        bench.link->setEffects(bench.cut, bench.cut);
        bench.send("a");
        bench.arrive("x");
        bench.socket->handler.onClosed(broker::CloseReason::Peer);
        bench.wait(3'600'000);
        QCOMPARE(bench.socket->sent + bench.received, "");
        QCOMPARE(bench.hits, 3);
        bench.link->setEffects({}, {});
        bench.send("b"); // It must not overtake.
        bench.wait(0);
        QCOMPARE(bench.socket->sent, "ab");
        QCOMPARE(bench.received, "x<closed>");
    }

    void aHealedLinkHoldsNothing() {
        LinkBench bench;
        bench.link->setEffects(bench.cut, bench.cut);
        bench.link->setEffects({}, {});
        bench.wait(0);
        bench.send("a");
        bench.arrive("x");
        QCOMPARE(bench.socket->sent + bench.received, "ax");
        QCOMPARE(bench.scheduler.pendingTimers(), 0U);
    }

    void delaysOverlapAndTransmissionsDoNot() {
        LinkBench bench;
        bench.link->setEffects({.delay = broker::milliseconds(200), .rules = {1}},
                               {.bytesPerSecond = 10, .rules = {2}});
        for (const char* text : {"ab", "cd"}) {
            bench.send(text);
            bench.arrive(text);
        }
        bench.wait(199);
        QCOMPARE(bench.socket->sent + bench.received, "");
        bench.wait(1);
        QCOMPARE(bench.socket->sent, "abcd");
        bench.wait(199);
        QCOMPARE(bench.received, "ab");
        bench.wait(1);
        QCOMPARE(bench.received, "abcd");
    }

    void aOneWayCutStopsReadingWhenMuchIsWaiting() {
        LinkBench bench;
        bench.link->setEffects({}, bench.cut);
        bench.send("a");
        bench.arrive(std::string(5U << 20, 'x'));
        bench.wait(0);
        QCOMPARE(bench.socket->sent, "a");
        QVERIFY(!bench.socket->reading);
        bench.link->setEffects({}, {});
        bench.wait(0);
        QVERIFY(bench.socket->reading);
        QCOMPARE(bench.received.size(), 5U << 20);
    }

    void aHandlerMayDropTheLink() {
        LinkBench bench;
        bench.link->setHandler({[&bench](const broker::Slice&) {
                                    bench.received += '1';
                                    bench.link->setHandler({});
                                    bench.link.reset();
                                },
                                {}});
        bench.link->setEffects({}, {.delay = broker::milliseconds(1), .rules = {1}});
        bench.arrive("x");
        bench.arrive("y");
        bench.wait(1);
        QCOMPARE(bench.received, "1");
        QCOMPARE(bench.scheduler.pendingTimers(), 0U);
    }
};

SAMSA_TEST(LinkFaultsTest)
#include "link_faults_test.moc"
