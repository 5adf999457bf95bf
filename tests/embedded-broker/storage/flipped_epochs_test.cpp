// No checksum covers a batch's leader epoch, yet replicas compare their logs by it after a crash.
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <array>
#include <fmt/format.h>

using namespace broker;
using namespace broker::storage;

namespace {

constexpr std::array<LeaderEpoch, 6> kWrittenEpochs{0, 0, 0, 2, 2, 2};

/// A log that crashes with one record for each of kWrittenEpochs, none of them in the journal.
struct EpochFlip {
    Offset batchesPerSegment = 6;
    Offset recoveryPoint = 6;
    bool keepsCheckpoint = true;

    void recover(tests::StorageRig& rig, Offset flipped, int bit) const {
        QVERIFY(rig.open());
        rig.manager->rememberBrokerEpoch(7);
        const auto log = rig.create();
        for (const LeaderEpoch epoch : kWrittenEpochs) {
            if (log->logEndOffset() > 0 && log->logEndOffset() % batchesPerSegment == 0)
                QVERIFY(log->roll());
            QVERIFY(log->appendAsLeader(tests::makeBatch(), epoch));
            rig.settle();
        }
        rig.kill();
        const auto path = fmt::format("/data/1/orders-0/{:020}.log", flipped - flipped % batchesPerSegment);
        auto segment = rig.disk.content(path).value();
        auto& byte = segment.at(tests::makeBatch().size() * static_cast<std::size_t>(flipped % batchesPerSegment) + 15);
        byte = static_cast<char>(byte ^ (1 << bit));
        rig.disk.setContent(path, segment);
        rig.disk.setContent("/data/1/recovery-point-offset-checkpoint",
                            fmt::format("0\n1\norders 0 {}\n", recoveryPoint));
        rig.disk.setContent("/data/1/orders-0/leader-epoch-checkpoint", keepsCheckpoint ? "0\n2\n0 0\n2 3\n" : "");
        QVERIFY(rig.open());
    }
};

} // namespace

class FlippedEpochsTest : public QObject {
    Q_OBJECT
private slots:
    void aShortenedLogDoesNotEndInARaisedEpoch_data() {
        QTest::addColumn<EpochFlip>("flip");
        for (const int batches : {1, 2, 6})
            for (const int point : {0, 2, 5, 6})
                for (const bool kept : {false, true})
                    QTest::addRow("%d per segment, recovery point %d, checkpoint %s", batches, point,
                                  kept ? "kept" : "lost")
                        << EpochFlip{batches, point, kept};
    }
    void aShortenedLogDoesNotEndInARaisedEpoch() {
        QFETCH(EpochFlip, flip);
        for (Offset flipped = 0; flipped < 5; ++flipped) {
            for (const int bit : {0, 2}) {
                tests::StorageRig rig;
                flip.recover(rig, flipped, bit);
                QVERIFY(!QTest::currentTestFailed());
                const Offset end = rig.log()->logEndOffset();
                const auto which = fmt::format("bit {} of batch {}: the log ends at {}", bit, flipped, end);
                QVERIFY2(end == 6 || end == flipped, which.c_str());
                QVERIFY2(rig.log()->latestEpoch() == (end == 0 ? kNoEpoch : kWrittenEpochs.at(end - 1)), which.c_str());
                QVERIFY2(end == 6 || rig.manager->previousBrokerEpoch() == -1, which.c_str());
            }
        }
    }

    void theJournalCorrectsARaisedEpochAcrossAGap() {
        LogManagerOptions options;
        options.directLogsMax = 0;
        tests::StorageRig rig(options);
        rig.config.compact = true;
        QVERIFY(rig.open());
        QVERIFY(rig.create()->appendAsFollower(tests::makeBatch({.baseOffset = 0, .epoch = 1})));
        QVERIFY(rig.log()->appendAsFollower(tests::makeBatch({.baseOffset = 10, .epoch = 1})));
        rig.advance(seconds(61));
        QVERIFY(rig.log()->truncateTo(7));
        rig.advance(seconds(61));
        const std::string path = "/data/1/orders-0/00000000000000000000.log";
        auto synced = rig.disk.content(path).value();
        QVERIFY(rig.log()->appendAsFollower(tests::makeBatch({.baseOffset = 7, .epoch = 1})));
        rig.advance(milliseconds(5));
        rig.kill();
        synced.at(15) ^= 2;
        rig.disk.setContent(path, synced);
        QVERIFY(rig.open());
        QCOMPARE(rig.log()->logEndOffset(), Offset{8});
        QCOMPARE(rig.log()->latestEpoch(), LeaderEpoch{1});
    }

    void aLoweredEpochDoesNotCostTheSyncedBatchBeforeIt() {
        tests::StorageRig rig;
        EpochFlip().recover(rig, 4, 1);
        QVERIFY(!QTest::currentTestFailed());
        QCOMPARE(rig.log()->logEndOffset(), Offset{4});
    }
};

SAMSA_TEST(FlippedEpochsTest)
#include "flipped_epochs_test.moc"
