// The clients of a broker that cannot reach its controller.

#include "embedded-broker/base/descriptor_budget.h"
#include "embedded-broker/node/format.h"
#include "embedded-broker/node/node.h"
#include "tests/support/manual_pool.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace broker;

namespace {

struct SilentClient final : Connection {
    void setHandler(Handler) override {}
    void send(Payload) override {}
    void close() override {}
    void setReading(bool) override {}
    [[nodiscard]] std::uint64_t queuedBytes() const override { return 0; }
    [[nodiscard]] std::string peer() const override { return "127.0.0.1:50000"; }
    [[nodiscard]] std::string peerHost() const override { return "127.0.0.1"; }
    void setFrameBytesMax(std::uint32_t) override {}
};

/// It opens no socket, and no attempt to connect ever ends.
struct CutOffNetwork final : Network {
    struct Port final : Listener {
        [[nodiscard]] Endpoint endpoint() const override { return {"127.0.0.1", 9092}; }
    };
    OnAccept accept;
    Result<std::unique_ptr<Listener>> listen(const Endpoint&, std::uint32_t, OnAccept onAccept) override {
        accept = std::move(onAccept);
        return std::make_unique<Port>();
    }
    void connect(const Endpoint&, Duration, std::uint32_t, OnConnect) override {}
};

} // namespace

class SocketServerTest : public QObject {
    Q_OBJECT
private slots:
    void onlyTheNewestClientsWaitForTheCluster() {
        const auto restore = qScopeGuard([] { descriptorBudget() = {}; });
        descriptorBudget() = {.connections = 2};
        const QTemporaryDir directory;
        const auto disk = makeSystemDisk();
        const auto random = makeSeededRandom(1);
        tests::ManualScheduler scheduler;
        tests::ManualPool pool(scheduler);
        CutOffNetwork network;
        const auto config = node::BrokerConfig::parse(
            "process.roles=broker\nnode.id=2\ncontroller.quorum.voters=1@127.0.0.1:9093\n"
            "controller.listener.names=CONTROLLER\nlisteners=PLAINTEXT://127.0.0.1:9092\nlog.dirs=" +
            directory.filePath("data").toStdString());
        QVERIFY(config);
        QVERIFY(node::formatIfNeeded(*disk, *random, scheduler.wallNow(), *config, "4L6g3nShT-eMCtK--X86sw"));
        node::Node broker(*config, {scheduler, pool, *disk, network, *random});
        QVERIFY(broker.start());

        std::vector<std::weak_ptr<Connection>> clients;
        for (int i = 0; i < 4; ++i) {
            const auto client = std::make_shared<SilentClient>();
            clients.emplace_back(client);
            network.accept(client);
        }
        QVERIFY(clients[0].expired() && clients[1].expired());
        QVERIFY(!clients[2].expired() && !clients[3].expired());
    }
};

SAMSA_TEST(SocketServerTest)
#include "socket_server_test.moc"
