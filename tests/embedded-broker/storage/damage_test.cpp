// Disks that lost something, and a broker that must not claim to have it.
#include "tests/embedded-broker/storage/compaction_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::storage;
using tests::makeBatch;
using tests::StorageRig;

namespace {

/// Everything is synced in its own file: the journal would bring lost directories back.
LogManagerOptions withoutJournal() {
    LogManagerOptions options;
    options.directLogsMax = 1000;
    return options;
}

/// Ten partitions with committed records, checkpointed; registered with epoch 7.
void fill(StorageRig& rig) {
    for (int partition = 0; partition < 10; ++partition)
        QVERIFY(rig.create("precious", partition)->appendAsLeader(makeBatch({.records = 5}), 0));
    rig.manager->rememberBrokerEpoch(7);
    rig.advance(milliseconds(60));
    for (const auto& log : rig.manager->logs())
        log->setHighWatermark(5);
    rig.advance(seconds(61));
}

using Change = std::function<void(StorageRig&)>;

/// Cuts the power at each step of a change to a compacted log with gaps. Returns the steps after which the next start
/// reports damage.
QList<int> stepsTakenForDamage(const LogManagerOptions& options, const Change& change) {
    QList<int> steps;
    for (int step = 0;; ++step) {
        tests::CompactionRig rig(options);
        rig.config.segmentBytes = 500;
        if (!rig.open())
            return {-1};
        rig.fillJournal();
        auto log = rig.create("precious", 0);
        // Each segment keeps only its first record, and is too large to be joined with the next.
        for (int segment = 0; segment < 4; ++segment) {
            rig.append(*log, {.records = {{"kept" + std::to_string(segment), std::string(250, 'v')}}});
            rig.append(*log, {.records = {{"replaced", "v"}}});
            rig.roll(*log);
        }
        log.reset();
        rig.compact();
        rig.advance(seconds(61));
        // The journal has an entry of this log again.
        for (const auto& each : rig.manager->logs())
            rig.append(*each, {.records = {{"last", "v"}}});
        rig.advance(milliseconds(5));
        rig.disk.powerOffAfter(static_cast<std::uint64_t>(step));
        change(rig);
        rig.advance(milliseconds(200));
        if (!rig.disk.poweredOff())
            return steps;
        rig.powerCut(*makeSeededRandom(static_cast<std::uint64_t>(step)));
        if (!rig.open() || !rig.manager->shortLogs().empty())
            steps.append(step);
    }
}

} // namespace

class DamageTest : public QObject {
    Q_OBJECT
private slots:
    /// A directory is gone, one of ten or all, after a crash or a clean stop: without its previous epoch the controller
    /// takes the broker out of the in-sync replicas. That stays so until it has registered anew, however often it is
    /// started.
    void aMissingLogIsDamage_data() {
        QTest::addColumn<bool>("clean");
        QTest::addColumn<int>("missing");
        for (const bool clean : {false, true})
            for (const int missing : {0, 1, 10})
                QTest::addRow("%s, %d missing", clean ? "clean stop" : "crash", missing) << clean << missing;
    }
    void aMissingLogIsDamage() {
        QFETCH(bool, clean);
        QFETCH(int, missing);
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        fill(rig);
        if (clean)
            QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        rig.disk.killed();
        for (int partition = 0; partition < missing; ++partition)
            QVERIFY(rig.disk.removeTree("/data/1/precious-" + std::to_string(partition)));
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{missing > 0 ? -1 : 7});
        QCOMPARE(rig.manager->logs().size(), std::size_t(10 - missing));
        for (int partition = 0; partition < missing; ++partition)
            QCOMPARE(rig.create("precious", partition)->logEndOffset(), Offset{0});
        rig.advance(seconds(61)); // the checkpoints do not speak of it any more
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{missing > 0 ? -1 : 7});
        rig.manager->rememberBrokerEpoch(9);
        rig.settle();
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{9});
    }

    void aHoleInTheMetadataIsDamageUnlessAPowerCutExplainsIt_data() {
        QTest::addColumn<QString>("change");
        for (const char* change : {"none", "synced", "no mark", "zeroed mark", "clean stop", "no zeros"})
            QTest::newRow(change) << change;
    }
    void aHoleInTheMetadataIsDamageUnlessAPowerCutExplainsIt() {
        QFETCH(QString, change);
        const std::string mark = "/data/1/__cluster_metadata-0/samsa.synced";
        const std::string path = "/data/1/__cluster_metadata-0/00000000000000000000.log";
        StorageRig rig;
        rig.config.metadataLog = true;
        QVERIFY(rig.open());
        const auto log = rig.create("__cluster_metadata", 0);
        QVERIFY(log->appendAsLeader(makeBatch(), 1));
        rig.settle();
        const auto early = rig.disk.content(mark).value();
        for (int i = 0; i < 3; ++i)
            QVERIFY(log->appendAsLeader(makeBatch({.valueBytes = 2000}), 1));
        rig.settle();
        if (change == "clean stop")
            QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        rig.disk.setContent(path, rig.disk.content(path)->replace(512, 512, 512, change == "no zeros" ? '?' : '\0'));
        if (change != "synced")
            rig.disk.setContent(mark, change == "zeroed mark" ? std::string(early.size(), '\0') : early);
        if (change == "no mark")
            QVERIFY(rig.disk.remove(mark));
        QVERIFY(rig.open());
        QCOMPARE(rig.log("__cluster_metadata", 0)->logEndOffset(), Offset{1});
        QCOMPARE(rig.manager->metadataDamaged(), change != "none");
    }

    void aLogIsMissedSoonAfterItsFirstRecords() {
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        QVERIFY(rig.create("precious", 0)->appendAsLeader(makeBatch({.records = 5}), 0));
        rig.advance(milliseconds(60));
        rig.manager->logs().front()->setHighWatermark(5);
        rig.advance(milliseconds(200));
        rig.kill();
        QVERIFY(rig.disk.removeTree("/data/1/precious-0"));
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->shortLogs().size(), std::size_t{1});
    }

    void aReplicaThatStartsAboveZeroIsMissedAsSoon() {
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        QVERIFY(rig.create("precious", 0)->truncateFullyAndStartAt(500));
        rig.advance(milliseconds(200));
        rig.kill();
        QVERIFY(rig.disk.removeTree("/data/1/precious-0"));
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->shortLogs().size(), std::size_t{1});
    }

    void aPowerCutWhileALogIsRemovedIsNoDamage() {
        const Change remove = [](StorageRig& rig) { QVERIFY(rig.manager->deleteLog({"precious", 0})); };
        QCOMPARE(stepsTakenForDamage({}, remove), QList<int>());
        QCOMPARE(stepsTakenForDamage(withoutJournal(), remove), QList<int>());
    }

    void aPowerCutWhileALogStartsAnewIsNoDamage() {
        const Change restart = [](StorageRig& rig) { QVERIFY(rig.log("precious", 0)->truncateFullyAndStartAt(500)); };
        QCOMPARE(stepsTakenForDamage({}, restart), QList<int>());
        QCOMPARE(stepsTakenForDamage(withoutJournal(), restart), QList<int>());
    }

    void theCheckpointClaimsNoStartThatIsNotSynced() {
        for (const std::size_t firstJob : {0U, 1U}) {
            StorageRig rig(withoutJournal());
            QVERIFY(rig.open());
            const auto log = rig.create("precious", 0);
            QVERIFY(log->appendAsLeader(makeBatch({.records = 5}), 0));
            rig.advance(milliseconds(60));
            log->setHighWatermark(5);
            QVERIFY(log->truncateFullyAndStartAt(500));
            rig.scheduler->advance(milliseconds(200));
            QCOMPARE(rig.pool->busyKeys(), std::size_t{2}); // The log's change and a checkpoint wait for the disk.
            rig.pool->runOne(firstJob);
            rig.kill();
            QVERIFY(rig.open());
            QVERIFY(rig.manager->shortLogs().empty());
        }
    }

    void theCheckpointClaimsNoRecordsThatAreNotSynced() {
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        const auto log = rig.create("precious", 0);
        QVERIFY(log->appendAsLeader(makeBatch({.records = 5}), 0));
        rig.advance(milliseconds(60));
        QVERIFY(log->appendAsLeader(makeBatch({.records = 5}), 0));
        log->setHighWatermark(10);
        rig.scheduler->advance(milliseconds(200)); // The disk has not run yet.
        rig.settle();
        QCOMPARE(*rig.disk.content("/data/1/replication-offset-checkpoint"), std::string("0\n1\nprecious 0 5\n"));
    }

    void anEmptiedDirectoryIsDamage() {
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        fill(rig);
        QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        QVERIFY(rig.disk.remove("/data/1/precious-3/00000000000000000000.log"));
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{-1});
    }

    /// One digit of leader-epoch-checkpoint is wrong, and epoch 2 seems to begin before the last records of epoch 1:
    /// what is cut there for it comes again from the leader, with its own epoch.
    void anEpochThatSeemsToBeginSoonerIsForgotten() {
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        auto log = rig.create("precious", 0);
        for (const LeaderEpoch epoch : {1, 1, 1, 2, 2})
            QVERIFY(log->appendAsLeader(makeBatch({.records = 5}), epoch));
        rig.settle();
        log->setHighWatermark(25);
        QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        QCOMPARE(rig.disk.content("/data/1/precious-0/leader-epoch-checkpoint"),
                 std::optional<std::string>("0\n2\n1 0\n2 15\n"));
        rig.disk.setContent("/data/1/precious-0/leader-epoch-checkpoint", "0\n2\n1 0\n2 5\n");
        QVERIFY(rig.open());
        log = rig.log("precious", 0);
        QVERIFY(log->truncateTo(10));
        QCOMPARE(log->latestEpoch(), LeaderEpoch{1});
        QVERIFY(log->appendAsLeader(makeBatch({.records = 5}), 1));
    }

    void aFlippedEpochHidesNoLaterOne_data() {
        QTest::addColumn<QString>("checkpoint");
        QTest::addColumn<int>("batch");
        QTest::newRow("an empty checkpoint, the first batch") << "" << 0;
        QTest::newRow("an empty checkpoint, the second batch") << "" << 1;
        QTest::newRow("a checkpoint that starts right after it") << "0\n2\n1 10\n2 15\n" << 1;
        QTest::newRow("a checkpoint that starts late and covers it") << "0\n2\n1 5\n2 15\n" << 4;
    }
    void aFlippedEpochHidesNoLaterOne() {
        QFETCH(QString, checkpoint);
        QFETCH(int, batch);
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        const auto log = rig.create("precious", 0);
        for (const LeaderEpoch epoch : {1, 1, 1, 2, 2})
            QVERIFY(log->appendAsLeader(makeBatch({.records = 5}), epoch));
        rig.settle();
        QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        const std::string path = "/data/1/precious-0/00000000000000000000.log";
        auto segment = rig.disk.content(path).value();
        segment[segment.size() / 5 * static_cast<std::size_t>(batch) + 14] ^= 64;
        rig.disk.setContent(path, segment);
        rig.disk.setContent("/data/1/precious-0/leader-epoch-checkpoint", checkpoint.toStdString());
        QVERIFY(rig.open());
        QCOMPARE(rig.log("precious", 0)->latestEpoch(), LeaderEpoch{2});
        QCOMPARE(rig.log("precious", 0)->endOffsetForEpoch(1).endOffset, Offset{15});
    }

    void aRaisedEpochInTheCheckpointLosesNothing_data() {
        QTest::addColumn<bool>("clean");
        QTest::newRow("after a clean stop") << true;
        QTest::newRow("after a kill") << false;
    }
    void aRaisedEpochInTheCheckpointLosesNothing() {
        QFETCH(bool, clean);
        StorageRig rig;
        QVERIFY(rig.open());
        QVERIFY(rig.create("precious", 0)->appendAsLeader(makeBatch({.records = 5}), 1));
        rig.settle();
        QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        QVERIFY(rig.open());
        QVERIFY(rig.log("precious", 0)->appendAsLeader(makeBatch({.records = 5}), 1));
        rig.settle();
        QVERIFY(!clean || rig.manager->shutdown(8));
        rig.kill();
        rig.disk.setContent("/data/1/precious-0/leader-epoch-checkpoint", "0\n1\n9 0\n");
        QVERIFY(rig.open());
        const auto log = rig.log("precious", 0);
        QVERIFY(log->correctLastEpoch(2));
        QCOMPARE(log->logEndOffset(), Offset{10});
        QCOMPARE(log->latestEpoch(), LeaderEpoch{1});
    }

    void aDeletedTopicIsNotMissed() {
        StorageRig rig(withoutJournal());
        QVERIFY(rig.open());
        fill(rig);
        for (int partition = 0; partition < 5; ++partition)
            QVERIFY(rig.manager->deleteLog({"precious", partition}));
        rig.settle();
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{7});
    }

    /// Acknowledged through the journal; the segment's own sync fails, and the kernel takes its pages for written. The
    /// next start reads them back as if they were on disk and lets the journal go; then the power does.
    void aFailedSyncLosesNothing_data() {
        QTest::addColumn<bool>("atOnce");
        QTest::addColumn<int>("restarts");
        for (const bool atOnce : {false, true})
            for (const int restarts : {1, 2})
                QTest::addRow("%s, %d restarts", atOnce ? "the file system synced" : "file by file", restarts)
                    << atOnce << restarts;
    }
    void aFailedSyncLosesNothing() {
        QFETCH(bool, atOnce);
        QFETCH(int, restarts);
        const int partitions = atOnce ? 80 : 10;
        for (std::uint64_t seed = 1; seed <= 5; ++seed) {
            StorageRig rig;
            rig.disk.setSyncsAll(atOnce);
            QVERIFY(rig.open());
            for (int partition = 0; partition < partitions; ++partition)
                rig.create("many", partition);
            rig.manager->rememberBrokerEpoch(7);
            rig.advance(milliseconds(60));
            for (int partition = 0; partition < partitions; ++partition)
                QVERIFY(rig.log("many", partition)->appendAsLeader(makeBatch({.records = 3, .valueBytes = 300}), 0));
            rig.advance(milliseconds(60)); // in the journal, synced, and in the segments, not synced
            for (int partition = 0; partition < partitions; ++partition)
                QCOMPARE(rig.log("many", partition)->syncedEndOffset(), Offset{3});
            for (int partition = 0; partition < partitions; ++partition) {
                const auto file = rig.disk.open(
                    "/data/1/many-" + std::to_string(partition) + "/00000000000000000000.log", OpenMode::ReadWrite);
                rig.disk.failNextSync();
                QVERIFY(file && !(*file)->sync());
            }
            for (int i = 0; i < restarts; ++i) {
                rig.kill();
                rig.disk.killed();
                QVERIFY(rig.open());
            }
            const auto random = makeSeededRandom(seed);
            rig.powerCut(*random);
            QVERIFY(rig.open());
            for (int partition = 0; partition < partitions; ++partition)
                QVERIFY2(rig.log("many", partition) && rig.log("many", partition)->logEndOffset() == 3,
                         std::to_string(partition).c_str());
        }
    }

    /// The same for what was not in the journal, when the broker knows that a sync failed: what it finds in the page
    /// cache is not on disk yet.
    void afterAFailedSyncThePageCacheIsNotBelieved() {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            StorageRig rig;
            QVERIFY(rig.open());
            auto log = rig.create();
            rig.manager->rememberBrokerEpoch(7);
            rig.advance(milliseconds(60));
            QVERIFY(log->appendAsLeader(makeBatch({.records = 3, .valueBytes = 2000}), 0));
            rig.disk.failNextSync();
            rig.settle();
            QVERIFY(rig.fatal);
            rig.manager->forgetBrokerEpoch();
            rig.kill();
            rig.disk.killed();
            QVERIFY(rig.open());
            const auto claimed = rig.log()->syncedEndOffset();
            const auto random = makeSeededRandom(seed);
            rig.powerCut(*random);
            QVERIFY(rig.open());
            QVERIFY(rig.log()->logEndOffset() >= claimed);
        }
    }

    /// KAFKA-20979: a clean stop, then the power goes. A time index of which only the beginning is there makes a
    /// segment look as old as its first records, and retention deletes what was written a moment ago.
    void aPowerCutAfterACleanStopLeavesTimestamps() {
        constexpr std::int64_t kDay = 24LL * 3600 * 1000;
        for (std::uint64_t seed = 1; seed <= 40; ++seed) {
            StorageRig rig;
            rig.config.indexIntervalBytes = 50;
            rig.config.retentionMs = kDay;
            rig.config.segmentMs = 100 * kDay;
            QVERIFY(rig.open());
            auto log = rig.create();
            const auto now = rig.scheduler->wallNow();
            // Two segments, each from ten days ago to now.
            for (int i = 0; i < 400; ++i) {
                if (i == 200)
                    QVERIFY(log->roll());
                QVERIFY(log->appendAsLeader(
                    makeBatch({.valueBytes = 100, .timestamp = now - 10 * kDay + (i % 200 + 1) * kDay / 20}), 0));
            }
            rig.advance(milliseconds(60));
            log->setHighWatermark(400);
            if (seed % 2 == 0)
                QVERIFY(rig.manager->shutdown(1));
            else
                rig.manager->writeCheckpoints(); // trusted as far as this
            rig.settle();
            const auto random = makeSeededRandom(seed);
            rig.powerCut(*random);
            QVERIFY(rig.open());
            log = rig.log();
            QCOMPARE(log->logEndOffset(), Offset{400});
            log->setHighWatermark(400);
            rig.manager->applyRetention();
            QCOMPARE(log->logStartOffset(), Offset{0});
        }
    }

    /// The journal's write is cut short by a full disk: an entry is there that nobody was told of. Its log goes on
    /// without the journal, is cut, and has another record in that place, acknowledged: a start must not put back the
    /// first one.
    void whatTheJournalCouldNotTakeDoesNotComeBack() {
        LogManagerOptions options;
        options.directLogsMax = 0; // everything goes through the journal
        StorageRig rig(options);
        QVERIFY(rig.open());
        const auto log = rig.create("orders", 0);
        const auto other = rig.create("orders", 1);
        rig.advance(milliseconds(60));
        rig.disk.cutShort(".samsa-journal-0", Disk::kDirectAlignment);
        QVERIFY(log->appendAsLeader(makeBatch({.text = "old"}), 0));
        QVERIFY(other->appendAsLeader(makeBatch({.valueBytes = 2 * Disk::kDirectAlignment}), 0));
        rig.settle();
        QVERIFY(log->syncedEndOffset() == 1 && other->syncedEndOffset() == 1);
        QVERIFY(rig.disk.content("/data/1/.samsa-journal-0")->find("old") != std::string::npos);
        QVERIFY(log->truncateTo(0));
        QVERIFY(log->appendAsFollower(makeBatch({.text = "new", .epoch = 1})));
        rig.settle();
        QCOMPARE(log->syncedEndOffset(), Offset{1});
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        QCOMPARE(rig.log()->logEndOffset(), Offset{1});
        QVERIFY(rig.log()->readBytes(0, 1, 1).value().text().contains("new"));
    }

    /// The next start takes indexes and snapshots as they are: they must not wait in the page cache for it.
    void whatACleanStopWritesIsOnTheDisk() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            StorageRig rig;
            QVERIFY(rig.open());
            for (int partition = 0; partition < 5; ++partition)
                for (int i = 0; i < 20; ++i)
                    QVERIFY(rig.create("orders", partition)
                                ->appendAsLeader(
                                    makeBatch({.valueBytes = 1000, .producerId = 7, .producerEpoch = 0, .sequence = i}),
                                    0));
            rig.settle();
            QVERIFY(rig.manager->shutdown(1));
            rig.kill();
            std::map<std::string, std::optional<std::string>> before;
            for (const auto& path : rig.disk.files())
                before[path] = rig.disk.content(path);
            const auto random = makeSeededRandom(seed);
            rig.disk.powerOn(*random);
            for (const auto& [path, content] : before)
                QVERIFY2(rig.disk.content(path) == content, path.c_str());
        }
    }

    void jitterNeverMakesEveryBatchASegment() {
        StorageRig rig;
        rig.config.segmentMs = 60'000;
        rig.config.segmentJitterMs = 600'000;
        QVERIFY(rig.open());
        std::set<std::size_t> counts;
        for (int partition = 0; partition < 20; ++partition) {
            auto log = rig.create("jitter", partition);
            for (int second = 0; second < 120; ++second)
                QVERIFY(log->appendAsLeader(makeBatch({.timestamp = 1'700'000'000'000 + second * 1000}), 0));
            rig.advance(milliseconds(60));
            std::size_t segments = 0;
            for (const auto& path : rig.disk.files())
                segments +=
                    path.contains("/jitter-" + std::to_string(partition) + "/") && path.ends_with(".log") ? 1 : 0;
            QVERIFY2(segments >= 2 && segments < 40, std::to_string(segments).c_str());
            counts.insert(segments);
        }
        QVERIFY(counts.size() > 1); // they do not all end together
    }
};

SAMSA_TEST(DamageTest)
#include "damage_test.moc"
