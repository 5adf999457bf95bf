// Snapshots and rewinds that meet damaged or missing files, on real brokers.

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/rewind_commit.h"
#include "embedded-broker/cluster/snapshot_copy.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/embedded-broker/lab/snapshot_rig.h"
#include "tests/support/cluster_home.h"
#include "tests/support/test_registry.h"

#include <filesystem>
#include <fstream>

class SnapshotDamageTest : public QObject, tests::SnapshotRig {
    Q_OBJECT

    /// Flips one bit where the file has `text`, or flips it back. Returns the text that is there afterwards.
    static std::string flipBit(const std::string& path, std::string text) {
        const auto at = broker::cluster::readFile(path, 1U << 20).value_or("").find(text);
        text.front() = static_cast<char>(text.front() ^ 1);
        std::fstream(path, std::ios::binary | std::ios::in | std::ios::out).seekp(static_cast<std::streamoff>(at))
            << text;
        return text;
    }
    [[nodiscard]] std::string firstSegment() const { return '/' + m_tp.topic + "-0/00000000000000000000.log"; }

private slots:
    void initTestCase() { startCluster(); }
    void cleanupTestCase() { m_rig.reset(); }
    void init() { createTopic(); }

    void oneDamagedDiskIsNotCopiedToTheOthers() {
        LAB_OK(write("fragile"));
        LAB_OK(write("last"));
        LAB_OK(snapshot("sound"));
        LAB_OK(m_rig->stop());
        for (const broker::NodeId node : {1, 2, 3}) {
            LAB_OK(rewind("sound"));
            const auto segment = paths().logDirectory(node) + '/' + m_tp.topic + "-0/00000000000000000000.log";
            auto bytes = LAB_VALUE(broker::cluster::readFile(segment, 1U << 20));
            bytes.at(bytes.find("fragile")) = 'F';
            std::ofstream(segment, std::ios::binary) << bytes;
            const auto tag = "flipped" + std::to_string(node);
            LAB_OK(snapshot(tag));
            const auto stored = broker::cluster::snapshotPaths(paths(), tag).directory + "/logs/" + m_tp.topic +
                                "-0/00000000000000000000.log";
            QVERIFY(LAB_VALUE(broker::cluster::readFile(stored, 1U << 20)).contains("fragile"));
        }
        LAB_OK(rewind("sound"));
        LAB_OK(m_rig->start());
        QCOMPARE(values(), "fragile,last");
    }

    void aDamagedSnapshotIsRefusedBeforeAnythingChanges() {
        LAB_OK(write("fragile"));
        LAB_OK(snapshot("flipped"));
        LAB_OK(write("later"));
        const auto pid = LAB_VALUE(m_rig->status()).nodes.at(0).pid;
        const auto directory = broker::cluster::snapshotPaths(paths(), "flipped").directory;
        const auto isRefused = [this](const std::string& file) {
            const nlohmann::json fork{{"tag", "flipped"}, {"name", "new"}, {"dryRun", true}};
            return refusal(rewind("flipped")).contains(file) && refusal(m_rig->call("fork", fork)).contains(file);
        };
        const std::map<std::string, std::string> places{{"logs" + firstSegment(), "fragile"},
                                                        {"logs/recovery-point-offset-checkpoint", m_tp.topic},
                                                        {"layout.json", "partitions"}};
        for (const auto& [file, text] : places) {
            const auto path = (std::filesystem::path(directory) / file).generic_string();
            const auto flipped = flipBit(path, text);
            QVERIFY2(isRefused(file), file.c_str());
            flipBit(path, flipped);
        }

        const auto stranger = "logs/" + m_tp.topic + "-0/00000000000000000050.log";
        std::filesystem::copy_file(directory + "/logs" + firstSegment(), directory + '/' + stranger);
        QVERIFY(isRefused(stranger));
        std::filesystem::rename(directory + '/' + stranger, directory + "/logs/.DS_Store");
        LAB_OK(m_rig->call("rewind", {{"tag", "flipped"}, {"dryRun", true}}));

        // Earlier versions wrote no checksums.
        QVERIFY(std::filesystem::remove(directory + "/checksums.json"));
        const auto segment = directory + "/logs" + firstSegment();
        const auto bytes = LAB_VALUE(broker::cluster::readFile(segment, 1U << 20));
        flipBit(segment, "fragile");
        QVERIFY(isRefused(m_tp.topic));
        std::filesystem::resize_file(segment, 0);
        QVERIFY(isRefused(m_tp.topic));
        QCOMPARE(LAB_VALUE(m_rig->status()).nodes.at(0).pid, pid);
        QCOMPARE(values(), "fragile,later");
        std::ofstream(segment, std::ios::binary) << bytes;
        LAB_OK(rewind("flipped"));
        QCOMPARE(values(), "fragile");
    }

    void aTopicWhoseNameBeginsWithADotIsCheckedToo() {
        m_tp.topic = ".hidden";
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.replicas = {1, 2, 3}}));
        LAB_OK(write("fragile"));
        LAB_OK(snapshot("dotted"));
        flipBit(broker::cluster::snapshotPaths(paths(), "dotted").directory + "/logs" + firstSegment(), "fragile");
        QVERIFY(refusal(rewind("dotted")).contains(".hidden-0"));
    }

    void aDamagedLoneReplicaIsNotStored() {
        m_tp.topic += "-lone";
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.settings = {{"min.insync.replicas", "1"}}, .replicas = {3}}));
        LAB_OK(write("fragile"));
        LAB_OK(m_rig->act(Action::StopNode, 3));
        const auto segment = paths().logDirectory(3) + firstSegment();
        const auto bytes = LAB_VALUE(broker::cluster::readFile(segment, 1U << 20));
        flipBit(segment, "fragile");
        const auto flipped = refusal(snapshot("lone"));
        std::filesystem::resize_file(segment, 0);
        const auto shortened = refusal(snapshot("lone"));
        std::ofstream(segment, std::ios::binary) << bytes;
        LAB_OK(m_rig->act(Action::StartNode, 3));
        QVERIFY2(flipped.contains(m_tp.topic + "-0 is damaged"), flipped.c_str());
        QVERIFY2(shortened.contains(m_tp.topic + "-0 is damaged"), shortened.c_str());
    }

    /// The other replica lacks a record, so neither is fit to be copied to both.
    void aSnapshotIsRefusedIfTheLastInSyncReplicaIsDamaged() {
        m_tp.topic += "-pair";
        LAB_OK(
            m_rig->client().createTopic(m_tp.topic, {.settings = {{"min.insync.replicas", "1"}}, .replicas = {3, 2}}));
        LAB_OK(write("a"));
        LAB_OK(m_rig->act(Action::StopNode, 2));
        LAB_OK(write("b"));
        const auto segment = paths().logDirectory(3) + firstSegment();
        LAB_OK(m_rig->act(Action::StopNode, 3));
        const auto bytes = LAB_VALUE(broker::cluster::readFile(segment, 1U << 20));
        auto flipped = bytes;
        flipped.at(broker::protocol::batch_layout::kPartitionLeaderEpoch + 2) ^= 1;
        const auto refusalWith = [&](const std::string& content) {
            std::ofstream(segment, std::ios::binary) << content;
            auto refused = refusal(snapshot("epoch"));
            std::ofstream(segment, std::ios::binary) << bytes;
            return refused;
        };
        const auto whileInSync = refusalWith(flipped);
        // After an unclean start, broker 3 is not even eligible until broker 2 is back.
        for (const auto* mark : {"/.kafka_cleanshutdown", "/samsa.broker-epoch"})
            std::filesystem::remove(paths().logDirectory(3) + mark);
        LAB_OK(m_rig->act(Action::StartNode, 3));
        LAB_OK(m_rig->client().createTopic("registered", {.replicas = {3, 1}}));
        LAB_OK(m_rig->stop());
        const auto withoutLeader = {refusalWith(flipped), refusalWith("")};
        LAB_OK(m_rig->start());
        QVERIFY2(whileInSync.contains(m_tp.topic + "-0 is damaged"), whileInSync.c_str());
        for (const auto& refused : withoutLeader)
            QVERIFY2(refused.contains(m_tp.topic + "-0 differ, and none is in sync"), refused.c_str());
        QCOMPARE(values(), "a,b");
    }

    void aSnapshotIsRefusedWhileDataIsMissing() {
        m_tp.topic += "-lone";
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.settings = {{"min.insync.replicas", "1"}}, .replicas = {3}}));
        LAB_OK(write("a"));
        LAB_OK(m_rig->stop());
        const auto refusalWithout = [this](const std::vector<std::string>& directories) {
            for (const auto& each : directories)
                std::filesystem::rename(each, each + "-stray");
            auto refused = refusal(snapshot("complete"));
            for (const auto& each : directories)
                std::filesystem::rename(each + "-stray", each);
            return refused;
        };
        const auto withoutDisk = refusalWithout({paths().logDirectory(3)});
        const auto withoutLog = refusalWithout({paths().logDirectory(3) + '/' + m_tp.topic + "-0"});
        const auto withoutMajority = refusalWithout({paths().logDirectory(1), paths().logDirectory(2)});
        const auto withoutOneCopy = refusalWithout({paths().logDirectory(1)});
        LAB_OK(m_rig->start());
        QVERIFY2(withoutDisk.contains("-lone-0 are missing from broker 3"), withoutDisk.c_str());
        QVERIFY2(withoutLog.contains(m_tp.topic + "-0 are missing from broker 3"), withoutLog.c_str());
        QVERIFY2(withoutMajority.contains("metadata log is missing or incomplete on brokers 1 and 2"),
                 withoutMajority.c_str());
        QCOMPARE(withoutOneCopy, "accepted");
        LAB_OK(rewind("complete"));
        QCOMPARE(values(), "a");
    }

    void aRewindIsUndoneWithoutThePartitionsThatWereLostBeforeIt() {
        LAB_OK(m_rig->client().createTopic("lost", {.settings = {{"min.insync.replicas", "1"}}, .replicas = {3}}));
        LAB_OK(m_rig->client().produce({"lost", 0}, {.values = {"a"}}));
        LAB_OK(snapshot("whole"));
        LAB_OK(write("later"));
        LAB_OK(m_rig->act(Action::StopNode, 3));
        LAB_OK(broker::cluster::removeTree(paths().logDirectory(3) + "/lost-0"));
        QVERIFY(!LAB_VALUE(rewind("whole")).contains("emptied"));
        QCOMPARE(LAB_VALUE(rewind("before-rewind")).at("emptied").dump(), R"(["lost-0"])");
        QCOMPARE(values(), "later");
    }

    void aPartitionThatItsBrokerHasNotCreatedYetIsStoredAsEmpty() {
        m_tp.topic += "-new";
        LAB_OK(m_rig->client().createTopic(m_tp.topic, {.settings = {{"min.insync.replicas", "1"}}, .replicas = {3}}));
        LAB_OK(m_rig->act(Action::KillNode, 3));
        LAB_OK(broker::cluster::removeTree(paths().logDirectory(3) + '/' + m_tp.topic + "-0"));
        LAB_OK(snapshot("created"));
        LAB_OK(rewind("created"));
        QCOMPARE(LAB_VALUE(write("a")), 0);
    }

    void onlyARewindThatSucceedsHealsCutsAndStartsDeadBrokers() {
        LAB_OK(write("a"));
        LAB_OK(snapshot("blocked"));
        LAB_OK(write("b"));
        LAB_OK(m_rig->act(Action::KillNode, 3));
        LAB_OK(m_rig->fault("cut 2 3"));
        LAB_OK(m_rig->fault("disk 3 full"));
        const auto faults = [this] { return m_rig->call("faults").value_or(nlohmann::json())["faults"].size(); };
        // A rewind writes this file after it has stopped the brokers.
        const auto obstacle = paths().directory + '/' + broker::cluster::kRewindMarksFile;
        LAB_OK(broker::cluster::removeTree(obstacle));
        LAB_OK(broker::makeOneDirectory(obstacle));
        const auto refused = refusal(rewind("blocked"));
        LAB_OK(broker::cluster::removeTree(obstacle));
        QVERIFY2(refused.contains("keeps its data"), refused.c_str());
        QCOMPARE(faults(), 2U);
        QVERIFY(LAB_VALUE(m_rig->status()).nodes.at(2).state == broker::cluster::NodeState::Killed);
        QCOMPARE(values(), "a,b");

        LAB_OK(rewind("blocked"));
        QCOMPARE(faults(), 0U);
        QVERIFY(LAB_VALUE(m_rig->status()).serving());
        QCOMPARE(values(), "a");
    }
};

SAMSA_TEST(SnapshotDamageTest)
#include "snapshot_damage_test.moc"
