// What a log manager tidies up: deleted partitions, old segments. None of it may take a broker down, whatever the disk
// answers.
#include "embedded-broker/storage/checkpoint_files.h"
#include "embedded-broker/storage/producer_state.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/foreign_disk.h"
#include "tests/support/test_registry.h"

#include <QTest>

#include <algorithm>
#include <map>

using namespace broker;
using namespace broker::storage;
using tests::makeBatch;
using tests::StorageRig;

namespace {

/// Names in the log.dir that contain `part`.
std::vector<std::string> directoriesWith(StorageRig& rig, std::string_view part) {
    std::vector<std::string> names;
    const auto entries = rig.disk.list(StorageRig::kDir).value();
    for (const auto& entry : entries) {
        if (entry.directory && entry.name.contains(part))
            names.push_back(entry.name);
    }
    return names;
}

} // namespace

class HousekeepingTest : public QObject {
    Q_OBJECT
private slots:
    void aJumpKeepsAProducerThatHasJustWrittenAnOldTimestamp() {
        constexpr WallMs kNow = 1'700'000'000'000;
        constexpr std::int64_t kHourMs = 3'600'000;
        constexpr std::int64_t kDayMs = 24 * kHourMs;
        ProducerStates states;
        BatchHeader header{};
        header.producerId = 7;
        header.maxTimestamp = kNow - kHourMs;
        states.apply(header, {});
        const DataClock clock{{{kNow, 2 * kDayMs}}};
        states.expire(kNow, kDayMs, clock);
        QVERIFY(!states.empty());
        states.expire(kNow + kHourMs, kDayMs, clock);
        QVERIFY(states.empty());
    }

    void aBackfillIsKeptUntilItHasBeenSilent() {
        constexpr WallMs kNow = 1'700'000'000'000;
        constexpr std::int64_t kMinuteMs = 60'000;
        constexpr std::int64_t kDayMs = 1440 * kMinuteMs;
        // A shorter producer.id.expiration.ms shortens the wait, too.
        for (const auto& [expirationMs, keptMs] :
             {std::pair(kDayMs, 15 * kMinuteMs), std::pair(kMinuteMs, kMinuteMs)}) {
            for (const WallMs timestamp : {kNow - 2 * kDayMs, WallMs{-1}}) {
                ProducerStates states;
                BatchHeader header{};
                header.producerId = 7;
                header.maxTimestamp = timestamp;
                states.apply(header, {});
                states.expire(kNow, expirationMs);
                states.expire(kNow + keptMs, expirationMs);
                QVERIFY(!states.empty());
                states.expire(kNow + keptMs + 1, expirationMs);
                QVERIFY(states.empty());
            }
        }
    }

    void retiredNamesKeepWhatTellsThemApart() {
        const std::string id(32, 'a');
        QCOMPARE(retiredDirectoryName({"orders", 3}, id, "-delete"), "orders-3." + id + "-delete");
        const std::string longest(249, 't');
        const auto first = retiredDirectoryName({longest, 1}, id, "-delete");
        const auto second = retiredDirectoryName({longest, 12345}, id, "-stray");
        QVERIFY(first.size() == 255 && first.ends_with("t-1." + id + "-delete"));
        QVERIFY(second.size() == 255 && second.ends_with("t-12345." + id + "-stray"));
        QVERIFY(!parseDirectoryName(first) && !parseDirectoryName(second));
    }

    void aTopicWithALongNameIsDeleted() {
        for (const std::size_t length : {202, 203, 249}) {
            const std::string topic(length, 't');
            for (const bool stray : {false, true}) {
                StorageRig rig;
                QVERIFY(rig.open());
                for (int partition = 0; partition < 12; ++partition)
                    QVERIFY(rig.create(topic, partition)->appendAsLeader(makeBatch(), 0));
                rig.advance(milliseconds(60));
                for (int partition = 0; partition < 12; ++partition)
                    QVERIFY(stray ? rig.manager->markStray({topic, partition})
                                  : rig.manager->deleteLog({topic, partition}));
                rig.advance(milliseconds(60));
                QVERIFY2(!rig.fatal, rig.fatal ? rig.fatal->message.c_str() : "");
                QCOMPARE(directoriesWith(rig, "ttt").size(), std::size_t(stray ? 12 : 0));
                rig.kill();
                rig.disk.killed();
                QVERIFY(rig.open());
                QVERIFY(rig.manager->logs().empty());
                rig.advance(milliseconds(60));
                QVERIFY(!rig.fatal);
            }
        }
    }

    /// What the old names left behind: one partition under a name that lost its number, the others where they were.
    void whatCollidedNamesLeftBehindIsCleaned() {
        const std::string topic(249, 't');
        StorageRig rig;
        QVERIFY(rig.open());
        for (int partition = 0; partition < 3; ++partition)
            QVERIFY(rig.create(topic, partition)->appendAsLeader(makeBatch(), 0));
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        const auto tail = "." + std::string(43, 'f');
        const auto at = std::string(StorageRig::kDir) + "/";
        QVERIFY(rig.disk.rename(at + topic + "-0", at + topic.substr(0, 255 - tail.size() - 7) + tail + "-delete"));
        QVERIFY(rig.disk.rename(at + topic + "-1", at + topic.substr(0, 255 - tail.size() - 6) + tail + "-stray"));
        QVERIFY(rig.open());
        rig.settle();
        QVERIFY(directoriesWith(rig, "-delete").empty());
        QVERIFY(rig.log(topic, 2) && rig.manager->logs().size() == 1);
        QVERIFY(rig.manager->markStray({topic, 2}));
        rig.settle();
        QVERIFY(!rig.fatal && directoriesWith(rig, "-stray").size() == 2);
    }

    void aTopicWaitsForTheDirectoryOfItsNamesakeInAnotherCase() {
        StorageRig rig;
        rig.view = tests::makeForeignDisk(rig.disk, tests::DiskRules::MacOs);
        QVERIFY(rig.open());
        QVERIFY(rig.create("Orders", 0, 1)->appendAsLeader(makeBatch({.text = "old"}), 0));
        rig.advance(milliseconds(60));
        QVERIFY(!rig.manager->createLog({"orders", 0}, tests::topicIdOf(2), rig.config));
        rig.disk.refuse([](std::string_view call, const std::string& path) {
            return call == "rename" && path.ends_with("/Orders-0");
        });
        QVERIFY(rig.manager->deleteLog({"Orders", 0}));
        QVERIFY(rig.create("orders", 0, 2)->appendAsLeader(makeBatch({.text = "new"}), 0));
        rig.advance(milliseconds(60));
        rig.disk.refuse({});
        rig.advance(seconds(10));
        QVERIFY(!rig.fatal && rig.manager->shutdown(1));
        QVERIFY(rig.disk.content("/data/1/orders-0/00000000000000000000.log").value_or("").contains("new"));
    }

    void aDirectoryThatCannotBeMovedOrRemovedIsTriedAgain() {
        for (const std::string refused : {"rename", "removeTree"}) {
            StorageRig rig;
            QVERIFY(rig.open());
            QVERIFY(rig.create("orders", 0, 1)->appendAsLeader(makeBatch({.text = "old"}), 0));
            auto other = rig.create("other");
            rig.advance(milliseconds(60));
            rig.disk.refuse([&refused](std::string_view call, const std::string& path) {
                return call == refused && path.contains("/orders-0");
            });
            QVERIFY(rig.manager->deleteLog({"orders", 0}));
            rig.advance(seconds(70));
            QVERIFY2(!rig.fatal, refused.c_str());
            QVERIFY(!rig.log("orders", 0));
            QVERIFY(!directoriesWith(rig, "orders-0").empty());
            // The broker goes on, and the name can be used again: what is written there waits for its directory, and is
            // not acknowledged before.
            QVERIFY(other->appendAsLeader(makeBatch(), 0));
            auto again = rig.create("orders", 0, 2);
            QVERIFY(again->appendAsLeader(makeBatch({.text = "new"}), 0));
            rig.advance(milliseconds(60));
            QCOMPARE(other->syncedEndOffset(), Offset{1});
            QCOMPARE(again->syncedEndOffset(), Offset{refused == "rename" ? 0 : 1});
            rig.disk.refuse({});
            rig.advance(seconds(70));
            QVERIFY(!rig.fatal && again->syncedEndOffset() == 1);
            QCOMPARE(directoriesWith(rig, "orders-0"), std::vector<std::string>{"orders-0"});
            rig.kill();
            rig.disk.killed();
            QVERIFY(rig.open());
            QVERIFY(rig.log("orders", 0) && rig.log("orders", 0)->topicId() == tests::topicIdOf(2));
            QVERIFY(rig.log("orders", 0)->readBytes(0, 1, 1).value().text().contains("new"));
        }
    }

    /// Deleting a topic and making it again asks nothing of the disk while the loop waits, however much there is to
    /// remove.
    void makingATopicAgainDoesNotWaitForTheDisk() {
        StorageRig rig;
        QVERIFY(rig.open());
        for (int i = 0; i < 100; ++i)
            QVERIFY(rig.create()->appendAsLeader(makeBatch({.valueBytes = 10'000}), 0));
        const auto before = rig.disk.steps();
        for (std::uint8_t id = 2; id < 6; ++id) {
            QVERIFY(rig.manager->deleteLog({"orders", 0}));
            QVERIFY(rig.create("orders", 0, id)->appendAsLeader(makeBatch({.text = "topic " + std::to_string(id)}), 0));
        }
        QCOMPARE(rig.disk.steps(), before);
        rig.advance(milliseconds(60));
        QVERIFY(!rig.fatal && rig.log()->syncedEndOffset() == 1);
        QCOMPARE(directoriesWith(rig, "orders"), std::vector<std::string>{"orders-0"});
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        QVERIFY(rig.log()->topicId() == tests::topicIdOf(5) &&
                rig.log()->readBytes(0, 1, 1).value().text().contains("topic 5"));
    }

    void frequentRetentionDoesNotStarveCheckpoints() {
        LogManagerOptions options;
        options.retentionInterval = options.checkpointInterval / 4;
        StorageRig rig(options);
        QVERIFY(rig.open());
        QVERIFY(rig.create()->appendAsLeader(makeBatch(), 0));
        for (int i = 0; i < 10; ++i)
            rig.advance(options.retentionInterval);
        QVERIFY(rig.disk.content("/data/1/recovery-point-offset-checkpoint").value_or("").contains("orders 0 1"));
    }

    void aNewLogGoesWhereTheFewestAre() {
        tests::FakeDisk disk;
        tests::ManualScheduler scheduler;
        tests::ManualPool pool(scheduler);
        LogManagerOptions options;
        for (std::uint8_t i = 1; i <= 3; ++i) {
            options.logDirs.push_back("/data/" + std::to_string(i));
            QVERIFY(formatDirectory(disk, options.logDirs.back(), {"test-cluster", 1, tests::topicIdOf(i)}));
        }
        const auto counts = [](const LogManager& manager) {
            std::map<std::string, int> all;
            for (const auto& log : manager.logs())
                ++all[log->rootDirectory()];
            return std::vector<int>{all["/data/1"], all["/data/2"], all["/data/3"]};
        };
        LogManager first({disk, scheduler, pool}, options);
        QVERIFY(first.open());
        for (int partition = 0; partition < 30; ++partition)
            QVERIFY(first.createLog({"t", partition}, tests::topicIdOf(9), {}));
        QCOMPARE(counts(first), (std::vector<int>{10, 10, 10}));
        for (const auto& log : first.logs())
            if (log->rootDirectory() == "/data/2")
                QVERIFY(first.deleteLog(log->topicPartition()));
        QVERIFY(first.shutdown(1));
        LogManager second({disk, scheduler, pool}, options);
        QVERIFY(second.open());
        for (int partition = 100; partition < 113; ++partition)
            QVERIFY(second.createLog({"t", partition}, tests::topicIdOf(9), {}));
        QCOMPARE(counts(second), (std::vector<int>{11, 11, 11}));
    }

    /// Retention meets a file that cannot be removed: records come in all the same, and those behind it wait for their
    /// turn, so that a start never finds a hole.
    void aSegmentThatCannotBeRemovedIsTriedAgain() {
        StorageRig rig;
        rig.config.segmentBytes = 1000;
        rig.config.retentionBytes = 1500;
        QVERIFY(rig.open());
        auto log = rig.create();
        for (int i = 0; i < 50; ++i)
            QVERIFY(log->appendAsLeader(makeBatch({.valueBytes = 200}), 0));
        rig.advance(milliseconds(60));
        log->setHighWatermark(50);
        rig.disk.refuse([](std::string_view call, const std::string& path) {
            return call == "remove" && path.ends_with("/00000000000000000000.log");
        });
        rig.manager->applyRetention();
        rig.advance(milliseconds(60));
        QVERIFY(!rig.fatal && !log->storageFailed());
        QVERIFY(log->appendAsLeader(makeBatch(), 0));
        rig.settle();
        QCOMPARE(log->syncedEndOffset(), Offset{51});
        const auto start = log->logStartOffset();
        QVERIFY(start > 0);
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        log = rig.log();
        QCOMPARE(log->logEndOffset(), Offset{51});
        log->setHighWatermark(51);
        rig.disk.refuse({});
        rig.manager->applyRetention();
        rig.advance(milliseconds(60));
        QVERIFY(log->logStartOffset() >= start);
        QVERIFY(!rig.disk.content("/data/1/orders-0/00000000000000000000.log"));
    }
};

SAMSA_TEST(HousekeepingTest)
#include "housekeeping_test.moc"
