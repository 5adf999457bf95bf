#include "embedded-broker/base/log.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace tests;

namespace {

constexpr const char* kOtherDir = "/data/2";
const TopicPartition kOrders{"orders", 0};

/// A follower's log on a node with two log directories, and what it must hold.
struct MovingLog : StorageRig {
    MovingLog()
        : StorageRig(twoDirectories()) {
        config.segmentBytes = 100'000;
        open().value();
        create();
    }
    static storage::LogManagerOptions twoDirectories() {
        storage::LogManagerOptions options;
        options.logDirs = {kOtherDir};
        options.directLogsMax = 0; // through the journal, as in a broker
        options.journalBytes = 64U << 10;
        return options;
    }
    void append(std::size_t bytes, Offset gap = 0) {
        const Offset offset = log()->logEndOffset() + gap;
        const Slice batch =
            makeBatch({.valueBytes = bytes, .text = std::to_string(++appends), .baseOffset = offset, .epoch = epoch});
        if (log()->appendAsFollower(batch))
            batches[offset] = batch;
    }
    void truncateLast() {
        if (batches.size() < 2)
            return;
        const Offset end = std::next(batches.rbegin())->first + 1;
        if (end == batches.rbegin()->first && log()->truncateTo(end))
            batches.erase(end);
        ++epoch;
    }
    void runFor(Duration time) {
        for (constexpr Duration kTick = milliseconds(10); time > Duration{}; time -= kTick)
            advance(kTick);
    }
    bool holdsAllBelow(Offset end) {
        return std::all_of(batches.begin(), batches.lower_bound(end), [&](const auto& batch) {
            const auto read = log()->readBytes(batch.first, batch.second.size(), batch.first + 1);
            return read && read->text() == batch.second.text();
        });
    }
    [[nodiscard]] bool hasFilesIn(const std::string& directory) const {
        return std::ranges::any_of(disk.files(),
                                   [&](const auto& path) { return path.starts_with(directory + "/orders-0"); });
    }
    /// Leaves a move of a megabyte under way.
    void beginSlowMove() {
        for (int i = 0; i < 20; ++i)
            append(50'000);
        runFor(milliseconds(200));
        manager->setMoveRate(100'000, seconds(1));
        manager->moveLog(kOrders, kOtherDir).value();
        runFor(seconds(2));
    }

    std::map<Offset, Slice> batches;
    int appends = 0;
    LeaderEpoch epoch = 0;
};

} // namespace

class LogMoverTest : public QObject {
    Q_OBJECT
private slots:
    void aThrottledMoveShowsItsProgressAndResumesAfterAStop() {
        MovingLog rig;
        rig.beginSlowMove();
        const auto copied = rig.manager->futureLogs().at(0).bytes;
        QVERIFY(copied > 200'000 && copied < 500'000);
        QVERIFY(rig.log()->deleteRecordsBefore(3));
        rig.batches.erase(rig.batches.begin(), rig.batches.find(3));
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        QVERIFY(rig.open());
        rig.runFor(seconds(1));
        QCOMPARE(rig.log()->rootDirectory(), std::string(kOtherDir));
        QVERIFY(rig.manager->futureLogs().empty() && !rig.hasFilesIn(rig.kDir));
        QCOMPARE(rig.log()->logStartOffset(), 3);
        QVERIFY(rig.holdsAllBelow(20));
    }

    void aLostHighWatermarkStaysLost() {
        MovingLog rig;
        rig.append(100);
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        QVERIFY(rig.disk.remove("/data/1/replication-offset-checkpoint"));
        QVERIFY(rig.open());
        QVERIFY(rig.manager->moveLog(kOrders, kOtherDir));
        rig.runFor(milliseconds(500));
        rig.kill();
        QVERIFY(rig.open());
        QCOMPARE(rig.log()->rootDirectory(), std::string(kOtherDir));
        QCOMPARE(rig.log()->knownCommitted(), std::nullopt);
    }

    void aMoveThatEndsEarlyLeavesNoCopy() {
        for (const std::string_view reason : {"cancelled", "deleted", "disk full"}) {
            MovingLog rig;
            rig.beginSlowMove();
            QVERIFY(rig.hasFilesIn(kOtherDir));
            if (reason == "cancelled")
                QVERIFY(rig.manager->moveLog(kOrders, rig.kDir));
            if (reason == "deleted")
                QVERIFY(rig.manager->deleteLog(kOrders));
            rig.disk.setFull(reason == "disk full");
            rig.runFor(seconds(2));
            QVERIFY(!rig.fatal && !rig.hasFilesIn(kOtherDir));
            QVERIFY(reason == "deleted" || rig.holdsAllBelow(20));
        }
    }

    void aLogDeletedAtAnyStepOfItsMoveIsGone() {
        for (int steps = 0; steps < 8; ++steps) {
            MovingLog rig;
            rig.append(100);
            rig.runFor(milliseconds(200));
            QVERIFY(rig.manager->moveLog(kOrders, kOtherDir));
            for (int i = 0; i < steps; ++i) {
                rig.pool->runOne();
                rig.scheduler->advance(milliseconds(1));
            }
            QVERIFY(rig.manager->deleteLog(kOrders));
            rig.runFor(seconds(1));
            QVERIFY(!rig.fatal && !rig.hasFilesIn(kOtherDir) && !rig.hasFilesIn(rig.kDir));
        }
    }

    /// The log has gaps, as the copy of a compacted one does.
    void nothingAcknowledgedIsLostWhereverThePowerFails() {
        log::setLevel(log::Level::Off);
        const int seeds = std::max(qEnvironmentVariableIntValue("SAMSA_MOVE_SEEDS"), 300);
        int moved = 0;
        for (int seed = 1; seed <= seeds; ++seed) {
            const auto random = makeSeededRandom(static_cast<std::uint64_t>(seed));
            const QByteArray where = "seed " + QByteArray::number(seed);
            MovingLog rig;
            rig.config.segmentBytes = 2000;
            rig.manager->reconfigure(kOrders.topic, rig.config);
            rig.append(100);
            rig.runFor(milliseconds(100));
            for (int life = 0; life < 3; ++life) {
                rig.disk.powerOffAfter(random->below(300));
                while (!rig.disk.poweredOff()) {
                    const auto what = random->below(40);
                    if (what < 10)
                        rig.append(random->below(600), what == 0 && seed % 2 == 0 ? 3 : 0);
                    else if (what == 10)
                        rig.truncateLast();
                    else if (what == 11)
                        rig.manager->writeCheckpoints();
                    else if (what < 15)
                        QVERIFY(rig.manager->moveLog(kOrders,
                                                     rig.log()->rootDirectory() == kOtherDir ? rig.kDir : kOtherDir));
                    rig.pool->runOne(*random);
                    rig.scheduler->advance(milliseconds(random->below(8)));
                }
                const Offset acknowledged = rig.log()->syncedEndOffset();
                rig.kill();
                random->below(3) == 0 ? rig.disk.killed() : rig.disk.powerOn(*random);
                const auto opened = rig.open();
                QVERIFY2(opened, (where + ": " + (opened ? "" : opened.error().message.c_str())).constData());
                QVERIFY2(rig.log() && rig.holdsAllBelow(acknowledged), where.constData());
                moved += rig.log()->rootDirectory() == kOtherDir ? 1 : 0;
                QVERIFY(rig.log()->truncateTo(acknowledged));
                rig.batches.erase(rig.batches.lower_bound(acknowledged), rig.batches.end());
                ++rig.epoch;
            }
        }
        QVERIFY(moved > seeds / 2);
    }
};

SAMSA_TEST(LogMoverTest)
#include "log_mover_test.moc"
