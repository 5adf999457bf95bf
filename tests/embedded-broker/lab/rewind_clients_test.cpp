// Which clients a rewind names when brokers answer late or not at all.

#include "embedded-broker/cluster/lab_client.h"
#include "tests/embedded-broker/lab/snapshot_rig.h"
#include "tests/support/test_registry.h"

#include <thread>

class RewindClientsTest : public QObject, tests::SnapshotRig {
    Q_OBJECT

    broker::Result<nlohmann::json> plan() { return m_rig->call("rewind", {{"tag", "empty"}, {"dryRun", true}}); }

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::LabRig>(
            tests::LabOptions{.settings = {{"transaction.state.log.num.partitions", "1"}}});
        LAB_OK(m_rig->start());
        LAB_OK(snapshot("empty"));
    }
    void cleanupTestCase() { m_rig.reset(); }

    void slowBrokersAreWaitedFor() {
        auto client = m_rig->client("payer");
        LAB_OK(client.initProducer("payments"));
        auto holder = std::make_unique<broker::cluster::LabClient>(m_rig->name());
        LAB_OK(holder->call("hold-brokers", nlohmann::json::object()));
        const std::jthread thaw([&holder] {
            std::this_thread::sleep_for(std::chrono::seconds(4)); // The inspectors wait for three seconds.
            holder.reset();
        });
        const auto planned = LAB_VALUE(plan());
        QCOMPARE(planned.at("restart").size(), 1U);
        QVERIFY(!planned.contains("unheard"));
    }

    void aProducerMayBeConnectedToABrokerThatDoesNotAnswer() {
        LAB_OK(m_rig->client("payer").initProducer("payments"));
        const auto paused = LAB_VALUE(m_rig->client().transactionCoordinator("payments")) % 3 + 1;
        QVERIFY(tests::labWaitFor([this] {
            const auto planned = plan();
            return planned && planned->at("restart").empty();
        }));
        LAB_OK(m_rig->act(Action::PauseNode, paused));
        const auto planned = LAB_VALUE(plan());
        QCOMPARE(planned.at("restart").size(), 1U);
        QVERIFY(planned.at("unheard") == nlohmann::json::array({paused}));
        QVERIFY(LAB_VALUE(m_rig->call("transactional-ids")).at("unheard") == planned.at("unheard"));
    }
};

SAMSA_TEST(RewindClientsTest)
#include "rewind_clients_test.moc"
