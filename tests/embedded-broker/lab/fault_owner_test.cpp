// The supervisor as the owner of faults and scripts, with real brokers. The effects of single verbs have their own
// tests.
#include "tests/embedded-broker/lab/lab_rig.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>
#include <future>

class FaultOwnerTest : public QObject {
    Q_OBJECT

    using Json = nlohmann::json;
    using NodeState = broker::cluster::NodeState;
    using Action = broker::cluster::Action;

    Json listed() { return m_rig->call("faults").value().at("faults"); }
    NodeState stateOf(std::size_t node) { return m_rig->status().value().nodes.at(node - 1).state; }
    std::string firedText() { return m_rig->call("fired").value().at("text"); }

    std::string refusalOf(std::string_view call, const Json& arguments) {
        const auto result = m_rig->call(call, arguments);
        return result ? "accepted" : result.error().message;
    }

    /// The phases of a fault on the timeline, without its hits.
    std::string phasesOf(const Json& fault) {
        std::string phases;
        const Json timeline = m_rig->call("timeline").value();
        for (const Json& entry : timeline.at("entries"))
            if (entry.value("fault", Json()) == fault.at("id") && entry.at("phase") != "hit")
                phases += entry.at("phase").get<std::string>() + ' ';
        return phases;
    }

    /// Writes to the topic that only this broker has: "x" if it answers with MESSAGE_TOO_LARGE, and "." if it accepts.
    std::string write(broker::NodeId node) {
        const auto result = m_rig->client("app").produce({"on" + std::to_string(node), 0}, {.values = {"v"}});
        return result ? "." : result.error().message == "MESSAGE_TOO_LARGE" ? "x" : result.error().message;
    }

    std::unique_ptr<tests::LabRig> m_rig;

private slots:
    void initTestCase() {
        m_rig = std::make_unique<tests::LabRig>(tests::LabOptions{.name = "owner"});
        LAB_OK(m_rig->start());
        for (const broker::NodeId node : {1, 2, 3})
            LAB_OK(m_rig->client().createTopic("on" + std::to_string(node), {.replicas = {node}}));
    }
    void cleanup() { LAB_OK(m_rig->heal()); }
    void cleanupTestCase() { m_rig.reset(); }

    void badInputChangesNothing() {
        QCOMPARE(refusalOf("fault", {{"words", {"cut", "1", "4"}}}),
                 std::string("the cluster has no broker 4; it has brokers 1, 2 and 3"));
        QVERIFY(refusalOf("fault", {{"words", {"cut", "1,2,3"}}}).contains("no other broker"));
        QVERIFY(refusalOf("fault", {{"words", "kill 2"}}).contains("list of strings"));
        QVERIFY(refusalOf("fault", {{"words", {"move-leader", "nothing:0"}}}).contains("nothing"));
        QVERIFY(refusalOf("heal", {{"id", 99}}).contains("no fault 99"));
        QVERIFY(refusalOf("script", {{"seed", -1}}).contains("seed"));
        QVERIFY(refusalOf("script", {{"name", "a.faults"}, {"text", "cut 1\nat 1s kill 7"}})
                    .starts_with("a.faults, line 2: the cluster has no broker 7"));
        const Json checked = LAB_VALUE(m_rig->call("check-fault", {{"words", {"cut", "3"}}}));
        QVERIFY(checked.at("title") == "Cut broker 3 from 1 and 2" && !checked.contains("id"));
        const Json state = LAB_VALUE(m_rig->call("faults"));
        QVERIFY(state.at("faults").empty() && state.at("likeKafka") == false && !state.contains("script"));
    }

    void countsAcrossBrokersAndKeepsUsedUpFaultsListed() {
        const Json fault = LAB_VALUE(m_rig->fault("error Produce MESSAGE_TOO_LARGE --nth 3 --times 2"));
        std::string outcomes;
        for (int i = 0; i < 6; ++i)
            outcomes += write(i % 3 + 1);
        QCOMPARE(outcomes, std::string("..xx.."));
        QVERIFY(listed().at(0).at("ended") == true && listed().at(0).at("hits") == 2);
        QVERIFY(LAB_VALUE(m_rig->call("heal", {{"id", fault.at("id")}})).at("healed").empty());
        QVERIFY(listed().empty());
        QCOMPARE(phasesOf(fault), std::string("start end "));
    }

    void chanceRepeatsItsDraws() {
        std::array<std::string, 3> outcomes;
        for (std::size_t run = 0; run < outcomes.size(); ++run) {
            LAB_OK(m_rig->fault(std::string("error Produce MESSAGE_TOO_LARGE --chance 0.5 --seed ") +
                                (run < 2 ? "1" : "2")));
            for (int i = 0; i < 16; ++i)
                outcomes[run] += write(1);
            QCOMPARE(listed().at(0).at("hits").get<std::ptrdiff_t>(), std::ranges::count(outcomes[run], 'x'));
            LAB_OK(m_rig->heal());
        }
        QVERIFY(outcomes[0].contains('x') && outcomes[0].contains('.'));
        QCOMPARE(outcomes[1], outcomes[0]);
        QVERIFY(outcomes[2] != outcomes[0]);
    }

    void faultsEndWithTheirTimeOrLease() {
        LAB_OK(m_rig->fault("error Produce MESSAGE_TOO_LARGE --for 20ms"));
        QVERIFY(tests::labWaitFor([this] { return listed().at(0).at("ended") == true; }));
        QCOMPARE(write(1), std::string("."));
        LAB_OK(m_rig->heal());
        {
            broker::cluster::LabClient holder(m_rig->name());
            LAB_OK(holder.call("fault", {{"words", {"error", "Produce", "MESSAGE_TOO_LARGE"}}, {"lease", true}}));
            LAB_OK(holder.call("script", {{"text", "like-kafka\ndelay 1ms\nat 1h heal"}, {"lease", true}}));
            LAB_OK(m_rig->fault("delay 2ms"));
            QCOMPARE(write(1), std::string("x"));
        }
        QVERIFY(tests::labWaitFor([this] { return listed().size() == 1; }));
        const Json state = LAB_VALUE(m_rig->call("faults"));
        QVERIFY(state.at("likeKafka") == false && !state.contains("script"));
        QCOMPARE(write(1), std::string("."));
    }

    void limitsTheNumberOfFaults() {
        std::string script;
        for (int i = 0; i < 101; ++i)
            script += "cut --client nobody\n";
        QVERIFY(refusalOf("script", {{"text", script}}).starts_with("line 101: a cluster has at most 100 faults"));
        QVERIFY(listed().empty());
    }

    void pausedAndRestartedBrokersGetTheRules() {
        const Json pause = LAB_VALUE(m_rig->fault("pause 2"));
        QVERIFY(refusalOf("fault", {{"words", {"pause", "2"}}}).contains("already paused"));
        const Json kill = LAB_VALUE(m_rig->fault("kill 3 --like-kafka"));
        LAB_OK(m_rig->fault("error Produce MESSAGE_TOO_LARGE"));
        const Json state = LAB_VALUE(m_rig->call("faults"));
        QVERIFY(state.at("unheard") == Json::array({2}) && state.at("likeKafka") == true);
        LAB_OK(m_rig->act(Action::ResumeNode, 2));
        QVERIFY(tests::labWaitFor([&] { return phasesOf(pause) == "start end "; }));
        LAB_OK(m_rig->call("heal", {{"id", kill.at("id")}}));
        QVERIFY(stateOf(3) == NodeState::Running);
        QCOMPARE(write(2) + write(3), std::string("xx"));
        QCOMPARE(listed().size(), 1U);
    }

    void healingBringsBackAMajorityAndAFailedDisk() {
        LAB_OK(m_rig->fault("disk 1 fail"));
        auto connection = LAB_VALUE(m_rig->client().connectToLeader({"on1", 0}));
        tests::sendProduce(connection, {"on1", 0}, {.values = {"v"}});
        QVERIFY(tests::labWaitFor([this] { return stateOf(1) == NodeState::Crashed; }));
        LAB_OK(m_rig->fault("kill 2"));
        LAB_OK(m_rig->fault("kill 3"));
        QCOMPARE(LAB_VALUE(m_rig->heal()).at("healed").size(), 3U);
        QVERIFY(LAB_VALUE(m_rig->status()).serving());
        QCOMPARE(write(1) + write(2) + write(3), std::string("..."));
    }

    void aScriptWaitsForAClientAndReportsWhatFired() {
        const std::string script = "error Produce MESSAGE_TOO_LARGE --nth 1\n"
                                   "lose-response EndTxn\n"
                                   "at 10ms rebalance nobody\n"
                                   "at 10ms disk 1 slow 1ms\n"
                                   "when group late stable loading late 1ms\n"
                                   "at 1h kill 1\n";
        LAB_OK(m_rig->call("script", {{"text", script}, {"seed", 5}, {"waitForClient", true}}));
        QVERIFY(refusalOf("script", {{"text", "heal"}}).contains("still playing"));
        LAB_OK(m_rig->client("samsa").describe({"on1", 0}));
        QVERIFY(LAB_VALUE(m_rig->call("faults")).at("script").at("waiting") == true);
        QCOMPARE(write(1), std::string("x"));
        QVERIFY(tests::labWaitFor([this] { return firedText().contains("disk 1"); }));
        LAB_OK(m_rig->client().joinGroup({.group = "late", .topics = {"on1"}}));
        QVERIFY(tests::labWaitFor([this] { return firedText().contains("loading late"); }));

        const Json report = LAB_VALUE(m_rig->call("stop-script"));
        const auto numbered = report.at("text").get<std::string>();
        const auto text =
            QString::fromStdString(numbered).remove(QRegularExpression(QStringLiteral("  # fault \\d+"))).toStdString();
        QVERIFY2(numbered.contains("--nth 1  # fault "), numbered.c_str());
        QVERIFY2(text.starts_with("# What fired with seed 5.\nerror Produce MESSAGE_TOO_LARGE --nth 1\n"
                                  "# lose-response EndTxn (hit nothing)\n# at 10ms rebalance nobody (failed: ") &&
                     text.ends_with(")\nat 10ms disk 1 slow 1ms\nwhen group late stable loading late 1ms\n"),
                 text.c_str());
        QCOMPARE(LAB_VALUE(m_rig->call("check-script", {{"text", numbered}})).at("lines").size(), 3U);
        const Json& never = report.at("neverFired");
        QCOMPARE(never.size(), 3U);
        QVERIFY(never.at(0) == "line 2: lose-response EndTxn (nothing matched it)");
        QVERIFY(never.at(2) == "line 6: at 1h kill 1 (its time did not come)");
        QVERIFY(listed().empty());

        // The group is stable already, so no entry of the timeline says so.
        LAB_OK(m_rig->call("script", {{"text", "when group la* stable delay 1ms"}}));
        QVERIFY(tests::labWaitFor([this] { return listed().size() == 1; }));
    }

    void chaosIsLikeKafkaAndHealingStopsIt() {
        LAB_OK(m_rig->call("script", {{"seed", 3}}));
        QVERIFY(tests::labWaitFor([this] { return m_rig->call("faults")->at("script").at("fired") >= 2; }));
        QVERIFY(LAB_VALUE(m_rig->call("faults")).at("likeKafka") == true);
        LAB_OK(m_rig->heal());
        const Json state = LAB_VALUE(m_rig->call("faults"));
        QVERIFY(state.at("faults").empty() && state.at("likeKafka") == false && !state.contains("script"));
        QVERIFY(firedText().starts_with("# What fired with seed 3.\nlike-kafka\n# at 0s "));
        LAB_OK(m_rig->call("check-script", {{"text", firedText()}}));
    }

    void losesOnlyUnreplicatedRecords() {
        const broker::TopicPartition orders{"orders", 0};
        auto client = m_rig->client("app");
        LAB_OK(client.createTopic("orders"));
        LAB_OK(client.produce(orders, {.values = {"safe"}}));
        QVERIFY(refusalOf("fault", {{"words", {"lose-unreplicated", "on1:0"}}}).contains("no other in-sync replica"));
        QVERIFY(refusalOf("fault", {{"words", {"lose-unreplicated", "orders:0", "--for", "1ms"}}})
                    .contains("none was lost"));
        QVERIFY(listed().empty());

        auto connection = LAB_VALUE(client.connectToLeader(orders));
        auto loss = std::async(std::launch::async, [name = m_rig->name()] {
            return broker::cluster::LabClient(name).call(
                "fault", {{"words", {"lose-unreplicated", "orders:0", "--for", "30s"}}});
        });
        QVERIFY(tests::labWaitFor([this] { return !listed().empty(); }));
        // The leader is cut off now. It takes these writes until it is killed.
        QVERIFY(tests::labWaitFor([&] {
            tests::sendProduce(connection, orders, {.values = {"doomed"}, .acks = 1});
            return !tests::receiveProduce(connection);
        }));
        const Json fault = LAB_VALUE(loss.get());
        QVERIFY(fault.at("hits") > 0 && fault.at("destroys") == true);
        QVERIFY(LAB_VALUE(m_rig->status()).serving() && listed().empty());
        LAB_OK(client.produce(orders, {.values = {"after"}}));
        QCOMPARE(LAB_VALUE(client.readValues(orders)), std::string("safe,after"));
    }
};

SAMSA_TEST(FaultOwnerTest)
#include "fault_owner_test.moc"
