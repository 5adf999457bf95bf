// How many syncs it takes to keep many logs: each one is a wait for the disk, and some thousand of them are a broker
// that stands still.
#include "embedded-broker/storage/log_core.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::storage;
using tests::makeBatch;
using tests::StorageRig;

namespace {

constexpr int kLogs = 100;

LogManagerOptions smallJournal() {
    LogManagerOptions options;
    options.journalBytes = 128U << 10;
    return options;
}

struct ManyLogs {
    explicit ManyLogs(const LogManagerOptions& options = smallJournal(), int logCount = kLogs)
        : rig(options)
        , count(logCount) {}
    StorageRig rig;
    int count;
    std::vector<std::shared_ptr<Log>> logs;

    void open() {
        QVERIFY(rig.open());
        for (int i = 0; i < count; ++i)
            logs.push_back(rig.create("orders", i));
        rig.settle();
    }
    void wait(Duration duration) {
        constexpr Duration kStep = milliseconds(20);
        for (; duration > Duration{0}; duration -= kStep)
            rig.advance(kStep);
    }
    [[nodiscard]] long filesEndingIn(std::string_view suffix) {
        return std::ranges::count_if(rig.disk.files(), [&](const auto& path) { return path.ends_with(suffix); });
    }
    /// One batch for each, made durable together.
    void write(LeaderEpoch epoch = 0) {
        for (const auto& log : logs)
            QVERIFY(log->appendAsLeader(makeBatch(), epoch));
        rig.settle();
        for (const auto& log : logs)
            QCOMPARE(log->syncedEndOffset(), log->logEndOffset());
    }
};

} // namespace

class GroupSyncTest : public QObject {
    Q_OBJECT
private slots:
    /// A journal file may be used again when the segments of all logs in it are synced. One sync each was seconds for
    /// thousands of logs.
    void aFullJournalDoesNotCostASyncForEachLog() {
        ManyLogs many;
        many.open();
        many.write();
        const auto before = many.rig.disk.syncs();
        constexpr int kRounds = 60; // some ten files full
        for (int round = 0; round < kRounds; ++round)
            many.write();
        const auto syncs = many.rig.disk.syncs() - before;
        QVERIFY2(syncs < 4 * kRounds, std::to_string(syncs).c_str());
        auto random = makeSeededRandom(3);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        for (int i = 0; i < kLogs; ++i)
            QCOMPARE(many.rig.log("orders", i)->logEndOffset(), Offset{kRounds + 1});
    }

    /// With patience each log is written in its own time, several batches at once, and the sync that frees a journal
    /// file finds them written: a disk that gets thousands of writes in one moment keeps everybody waiting who needs a
    /// sync.
    void aFullJournalWaitsForItsLogs() {
        auto options = smallJournal();
        options.directLogsMax = 0;
        options.writeBackDelay = milliseconds(2000);
        options.writeBackPace = milliseconds(10);
        ManyLogs many(options);
        many.open();
        many.write();
        many.rig.advance(milliseconds(100));
        const auto before = many.rig.disk.syncs();
        int writes = 0;
        int most = 0;
        constexpr int kRounds = 100; // some ten files full
        for (int round = 0; round < kRounds; ++round) {
            int now = 0;
            many.rig.disk.onWrite(
                [&](const std::string& path, std::span<const Slice>) { now += path.ends_with(".log") ? 1 : 0; });
            many.write();
            many.rig.advance(milliseconds(200));
            writes += now;
            most = std::max(most, now);
        }
        many.rig.disk.onWrite({});
        const auto syncs = many.rig.disk.syncs() - before;
        QVERIFY2(syncs < 2 * kRounds, std::to_string(syncs).c_str());
        QVERIFY2(writes < kRounds * kLogs / 2, std::to_string(writes).c_str());
        QVERIFY2(most <= kLogs / 2, std::to_string(most).c_str());
        auto random = makeSeededRandom(6);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        for (int i = 0; i < kLogs; ++i)
            QCOMPARE(many.rig.log("orders", i)->logEndOffset(), Offset{kRounds + 1});
    }

    /// The journal's first files are small and soon full. Writing all logs for each of them would be the cliff again.
    void aYoungJournalGrowsRatherThanHurryingItsLogs() {
        LogManagerOptions options;
        options.directLogsMax = 0;
        options.writeBackDelay = seconds(10);
        options.writeBackPace = milliseconds(100);
        ManyLogs many(options);
        many.open();
        many.wait(milliseconds(100));
        int writes = 0;
        many.rig.disk.onWrite(
            [&](const std::string& path, std::span<const Slice>) { writes += path.ends_with(".log") ? 1 : 0; });
        constexpr int kRounds = 50; // 5 MB in five seconds: the first file is full after one
        for (int round = 0; round < kRounds; ++round) {
            for (const auto& log : many.logs)
                QVERIFY(log->appendAsLeader(makeBatch({.valueBytes = 1000}), 0));
            many.wait(milliseconds(100));
        }
        many.rig.disk.onWrite({});
        QVERIFY2(writes > 0 && writes <= kRounds, std::to_string(writes).c_str()); // at their pace
        auto random = makeSeededRandom(8);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        for (int i = 0; i < kLogs; ++i)
            QCOMPARE(many.rig.log("orders", i)->logEndOffset(), Offset{kRounds});
    }

    /// What the file system has to write for thousands of new directories would otherwise reach the disk all at once.
    void newLogsAreMadeAndSyncedInPortions() {
        constexpr int kMany = 600;
        ManyLogs many({}, kMany);
        many.open();
        many.rig.advance(milliseconds(60));
        const auto made = many.filesEndingIn("/partition.metadata");
        QVERIFY2(made > 0 && made < kMany / 4, std::to_string(made).c_str());
        many.wait(seconds(1));
        QCOMPARE(many.filesEndingIn("/partition.metadata"), kMany);
        auto random = makeSeededRandom(9);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        QVERIFY(many.rig.manager->logs().size() >= 512);
    }

    /// Deleting must neither rewrite the checkpoints for each partition nor fill the pool that the journal needs.
    void deletingManyLogsHoldsUpNoOtherLog() {
        ManyLogs many;
        many.open();
        const auto other = many.rig.create("other", 0, 2);
        many.write();
        many.rig.manager->writeCheckpoints();
        many.wait(milliseconds(100));
        int rewrites = 0;
        many.rig.disk.onWrite([&](const std::string& path, std::span<const Slice>) {
            rewrites += path.contains("-offset-checkpoint") ? 1 : 0;
        });
        for (int i = 0; i < kLogs; ++i)
            QVERIFY(many.rig.manager->deleteLog({"orders", i}));
        many.rig.scheduler->run();
        QVERIFY(many.rig.pool->busyKeys() <= 2);
        QVERIFY(other->appendAsLeader(makeBatch(), 0));
        many.rig.settle();
        QCOMPARE(other->syncedEndOffset(), Offset{1});
        many.rig.disk.onWrite({});
        QCOMPARE(rewrites, 2); // recovery points and high watermarks
        QCOMPARE(many.filesEndingIn("/partition.metadata"), 1);
        auto random = makeSeededRandom(2);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        QCOMPARE(many.rig.manager->logs().size(), std::size_t{1});
    }

    void aRecreatedLogDoesNotWaitForOtherDeletions() {
        ManyLogs many;
        many.open();
        many.write();
        for (int i = 0; i < kLogs; ++i)
            QVERIFY(many.rig.manager->deleteLog({"orders", i}));
        many.rig.create("orders", kLogs - 1, 2);
        many.rig.scheduler->run();
        for (int job = 0; job < 2; ++job)
            QVERIFY(many.rig.pool->runOne());
        QVERIFY(!many.rig.disk.exists(fmt::format("{}/orders-{}", StorageRig::kDir, kLogs - 1)));
    }

    /// Compaction leaves gaps, which a start accepts only in a log that has a clean offset.
    void aKillDuringDeletionsLeavesTheCleanOffsetsOfThoseThatWait() {
        ManyLogs many;
        many.open();
        for (const auto& log : many.logs)
            for (const Offset offset : {0, 5, 6})
                QVERIFY(log->appendAsFollower(makeBatch({.baseOffset = offset, .epoch = 0})));
        many.rig.settle();
        many.rig.manager->rememberBrokerEpoch(7);
        many.rig.manager->writeCheckpoints();
        many.wait(milliseconds(100));
        for (int i = 0; i < kLogs; ++i)
            QVERIFY(many.rig.manager->deleteLog({"orders", i}));
        many.rig.scheduler->run();
        QVERIFY(many.rig.pool->runOne());
        many.rig.kill();
        many.rig.disk.killed();
        QVERIFY(many.rig.open());
        QCOMPARE(many.rig.manager->previousBrokerEpoch(), BrokerEpoch{7});
    }

    void aStopFinishesTheDeletionsThatWait() {
        ManyLogs many;
        many.open();
        many.write();
        for (int i = 0; i < kLogs; ++i)
            QVERIFY(many.rig.manager->deleteLog({"orders", i}));
        QVERIFY(many.rig.manager->shutdown(1));
        many.rig.kill();
        QVERIFY(many.rig.open());
        QVERIFY(many.rig.manager->logs().empty());
    }

    /// The kernel reports a lost write once. If a sync that nothing waits for hears of it, the next one must not count.
    void aFailureOfTheFileSystemIsNotForgotten() {
        constexpr int kMany = 256;
        LogManagerOptions options;
        options.directLogsMax = 0;
        ManyLogs many(options, kMany);
        many.open();
        many.wait(milliseconds(200));
        many.write();
        many.wait(milliseconds(20));
        many.rig.disk.failNextSync();
        many.wait(milliseconds(100)); // they are written back
        QVERIFY(!many.rig.fatal);
        const auto before = many.rig.disk.syncs();
        many.rig.manager->writeCheckpoints();
        many.rig.settle();
        QVERIFY2(many.rig.disk.syncs() - before >= kMany, "each log is asked by itself");
    }

    /// What waits for its turn to be written does so in memory. There is a limit for all logs together, however many of
    /// them wait.
    void whatWaitsStaysWithinItsMemory() {
        constexpr std::uint64_t kLimit = 256U << 10;
        constexpr std::size_t kBatch = 1000;
        LogManagerOptions options;
        options.directLogsMax = 0;
        options.writeBackDelay = seconds(60);
        options.writeBackPace = milliseconds(500);
        options.hotBytesAll = kLimit;
        ManyLogs many(options);
        many.open();
        many.write(); // makes the files
        many.rig.advance(seconds(61));
        const auto inMemory = [log = many.logs.front().get()] { return log->core()->context.hotBytesAll; };
        std::uint64_t most = 0;
        constexpr int kRounds = 20; // 100 kB each
        for (int round = 0; round < kRounds; ++round) {
            for (const auto& log : many.logs) {
                QVERIFY(log->appendAsLeader(makeBatch({.valueBytes = kBatch}), 0));
                many.rig.advance(microseconds(10));
                most = std::max(most, inMemory());
            }
        }
        QVERIFY2(most < kLimit + 2 * kBatch, std::to_string(most).c_str());
        QVERIFY(most > kLimit / 2); // and they do wait
        for (const auto& log : many.logs)
            for (Offset offset = 0; offset <= kRounds; ++offset)
                QCOMPARE(log->read(offset, 1, kRounds + 1)->firstOffset, offset);
    }

    void theMemoryOfALoadIsGivenBackWhenItEnds() {
        constexpr std::uint64_t kLimit = 256U << 10;
        LogManagerOptions options;
        options.hotBytesAll = kLimit;
        ManyLogs many(options);
        many.open();
        const auto inMemory = [log = many.logs.front().get()] { return log->core()->context.hotBytesAll; };
        constexpr int kRounds = 6;
        for (int round = 0; round < kRounds; ++round) {
            for (const auto& log : many.logs)
                QVERIFY(log->appendAsLeader(makeBatch({.valueBytes = 1000}), 0));
            many.wait(milliseconds(500));
        }
        QVERIFY(inMemory() > kLimit / 2);
        many.wait(seconds(2));
        QCOMPARE(inMemory(), 0U);
        for (const auto& log : many.logs)
            QCOMPARE(log->read(kRounds - 1, 1, kRounds)->firstOffset, kRounds - 1);
    }

    /// Checkpoints and a clean stop write epochs, snapshots and indexes of each log.
    void checkpointsAndStopsDoNotEither() {
        ManyLogs many;
        many.open();
        many.write(1);
        many.write(2);
        auto before = many.rig.disk.syncs();
        many.rig.manager->writeCheckpoints();
        many.rig.settle();
        QVERIFY2(many.rig.disk.syncs() - before < 40, std::to_string(many.rig.disk.syncs() - before).c_str());
        many.write(3);
        before = many.rig.disk.syncs();
        QVERIFY(many.rig.manager->shutdown(1));
        QVERIFY2(many.rig.disk.syncs() - before < 40, std::to_string(many.rig.disk.syncs() - before).c_str());
        auto random = makeSeededRandom(4);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        QVERIFY(many.rig.manager->wasCleanStop());
        for (int i = 0; i < kLogs; ++i) {
            const auto log = many.rig.log("orders", i);
            QCOMPARE(log->logEndOffset(), Offset{3});
            QCOMPARE(log->endOffsetForEpoch(1).endOffset, Offset{1});
            QCOMPARE(log->latestEpoch(), LeaderEpoch{3});
        }
    }

    /// After a kill -9 nobody knows what of the page cache is on disk, and most logs have nothing new.
    void aStartAfterACrashDoesNotEither() {
        ManyLogs many;
        many.open();
        many.rig.advance(milliseconds(60)); // their directories are there
        many.rig.kill();
        many.rig.disk.killed();
        const auto before = many.rig.disk.syncs();
        QVERIFY(many.rig.open());
        QVERIFY2(many.rig.disk.syncs() - before < 20, std::to_string(many.rig.disk.syncs() - before).c_str());
        auto random = makeSeededRandom(6);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        QCOMPARE(many.rig.manager->logs().size(), std::size_t{kLogs});
    }

    /// Snapshots and indexes of thousands of logs are some ten thousand files: those that get little are not written
    /// for each minute of it.
    void whoGetsLittleAllTheTimeIsNotCheckpointedAllTheTime() {
        StorageRig rig;
        QVERIFY(rig.open());
        constexpr int kMany = 300;
        for (int i = 0; i < kMany; ++i)
            QVERIFY(rig.create("orders", i)->appendAsLeader(makeBatch(), 0));
        const auto snapshots = [&rig] {
            return std::ranges::count_if(rig.disk.files(),
                                         [](const auto& path) { return path.ends_with(".snapshot"); });
        };
        for (int second = 0; second < 150; ++second) {
            for (int i = 0; i < kMany; ++i)
                QVERIFY(rig.log("orders", i)->appendAsLeader(makeBatch(), 0));
            rig.advance(seconds(1));
        }
        QCOMPARE(snapshots(), 0);
        rig.advance(seconds(125)); // now they rest
        QCOMPARE(snapshots(), kMany);
    }

    /// The file system may have lost somebody else's file: the logs are asked one by one, and nothing stops.
    void aFailureElsewhereIsNotOurs() {
        ManyLogs many;
        many.open();
        many.write();
        many.rig.manager->writeCheckpoints();
        many.rig.scheduler->run();
        many.rig.disk.failNextSync();
        many.rig.settle();
        QVERIFY(!many.rig.fatal);
        many.write();
        auto random = makeSeededRandom(5);
        many.rig.powerCut(*random);
        QVERIFY(many.rig.open());
        for (int i = 0; i < kLogs; ++i)
            QCOMPARE(many.rig.log("orders", i)->logEndOffset(), Offset{2});
    }
};

SAMSA_TEST(GroupSyncTest)
#include "group_sync_test.moc"
