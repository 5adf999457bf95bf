// A bit of a file is not as it was written when the process comes back.
#include "embedded-broker/storage/timestamp_search.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::storage;
using tests::makeBatch;
using tests::StorageRig;

namespace {

constexpr std::string_view kSegment = "/data/1/orders-0/00000000000000000000.log";

LogManagerOptions withChecker(CheckerOptions checker) {
    LogManagerOptions options;
    options.checker = checker;
    return options;
}

/// Ten batches of 9 kB, in one segment that was stopped cleanly.
struct Stopped {
    StorageRig rig;
    std::vector<std::uint64_t> positions; ///< where each batch begins
    std::vector<std::pair<TopicPartition, Offset>> damages;
    int checks = 0;

    explicit Stopped(CheckerOptions checker = {.bytesPerSecond = 0}, int records = 3)
        : rig(withChecker(checker)) {
        if (!rig.open())
            qFatal("open");
        std::uint64_t position = 0;
        for (int i = 0; i < 10; ++i) {
            const auto batch = makeBatch({.records = records,
                                          .valueBytes = static_cast<std::size_t>(9000 / records),
                                          .timestamp = 1'700'000'000'000 + i * 1000,
                                          .text = fmt::format("value {}", i)});
            positions.push_back(position);
            position += batch.size();
            if (i == 0)
                rig.create();
            if (!rig.log()->appendAsLeader(batch, 1))
                qFatal("append");
        }
        rig.settle();
        if (!rig.manager->shutdown(7))
            qFatal("shutdown");
        rig.kill();
    }
    void flip(std::string_view path, std::uint64_t byte, int bit) {
        auto content = *rig.disk.content(std::string(path));
        content[byte] = static_cast<char>(content[byte] ^ (1 << bit));
        rig.disk.setContent(std::string(path), content);
    }
    void start() {
        if (!rig.open())
            qFatal("open");
        rig.manager->onDamage([this](const TopicPartition& tp, Offset from) { damages.emplace_back(tp, from); });
        rig.log()->onChecked([this] { ++checks; });
    }
    /// Reads to the end as a consumer does; the offset at which it gets no further.
    Offset readAll(std::optional<ErrorCode>& why) {
        Offset next = 0;
        while (next < 30) {
            auto read = rig.log()->read(next, 1U << 20, 30);
            if (read && read->checking) {
                const int before = checks;
                rig.settle();
                if (checks == before)
                    qFatal("nobody says that the bytes were looked at");
                continue;
            }
            if (!read || read->bytes == 0) {
                why = read ? std::nullopt : std::optional(read.error().code);
                return next;
            }
            const auto& region = std::get<FileRegion>(read->records.parts().front());
            std::vector<std::byte> bytes(region.length);
            if (!region.file->readAt(region.position, bytes))
                qFatal("read");
            protocol::BatchWalker walker(bytes);
            while (const auto batch = walker.next()) {
                if (!batch->crcValid() || batch->baseOffset() != next)
                    qFatal("a reader got a batch that is not right");
                next = batch->nextOffset();
            }
        }
        return next;
    }
};

/// A follower that was killed after it had synced batches of three records at these offsets, each in its segment.
struct Crashed {
    StorageRig rig;

    static Slice batchAt(Offset offset) { return makeBatch({.records = 3, .baseOffset = offset, .epoch = 1}); }

    Crashed(std::initializer_list<Offset> offsets) {
        if (!rig.open())
            qFatal("open");
        rig.manager->rememberBrokerEpoch(7);
        const auto log = rig.create();
        for (const Offset offset : offsets) {
            if (!log->appendAsFollower(batchAt(offset)))
                qFatal("append");
            rig.settle();
        }
        rig.kill();
    }
    void flip(std::size_t batch, std::size_t bit) {
        auto content = *rig.disk.content(std::string(kSegment));
        auto& byte = content[batch * batchAt(0).size() + bit / 8];
        byte = static_cast<char>(byte ^ (1 << (bit % 8)));
        rig.disk.setContent(std::string(kSegment), content);
    }
};

} // namespace

class FlippedBitsTest : public QObject {
    Q_OBJECT
private slots:
    void whatWasFoundIsLookedAtOnce() {
        Stopped stopped;
        stopped.start();
        QVERIFY(stopped.rig.log()->read(0, 100, 30)->checking);
        std::optional<ErrorCode> why;
        QCOMPARE(stopped.readAll(why), Offset{30});
        QVERIFY(!stopped.rig.log()->read(15, 100, 30)->checking);
        // What the process wrote itself needs no look, in memory or out of it.
        QVERIFY(stopped.rig.log()->appendAsLeader(makeBatch({.text = "new"}), 1));
        stopped.rig.settle();
        const int before = stopped.checks;
        QVERIFY(!stopped.rig.log()->read(30, 100, 31)->checking);
        QCOMPARE(stopped.checks, before);
        QVERIFY(stopped.damages.empty());
    }

    void readersGetNothingFromADamagedBatchOn_data() {
        QTest::addColumn<int>("byte"); // of the fifth batch
        QTest::newRow("base offset") << 7;
        QTest::newRow("length") << 9;
        QTest::newRow("magic") << 16;
        QTest::newRow("checksum") << 18;
        QTest::newRow("last offset delta") << 26;
        QTest::newRow("records") << 4000;
    }
    void readersGetNothingFromADamagedBatchOn() {
        QFETCH(int, byte);
        Stopped stopped;
        stopped.flip(kSegment, stopped.positions[4] + static_cast<std::uint64_t>(byte), 2);
        stopped.start();
        std::optional<ErrorCode> why;
        QCOMPARE(stopped.readAll(why), Offset{12});
        QCOMPARE(why, std::optional(ErrorCode::Corrupt));
        QCOMPARE(stopped.damages.size(), std::size_t{1});
        QCOMPARE(stopped.damages.front().second, Offset{12});
        // Cut there, it goes on with what another replica has.
        QVERIFY(stopped.rig.log()->truncateTo(12));
        QCOMPARE(stopped.rig.log()->logEndOffset(), Offset{12});
        for (Offset next = 12; next < 30; next += 3)
            QVERIFY(stopped.rig.log()->appendAsFollower(
                makeBatch({.records = 3, .valueBytes = 3000, .baseOffset = next, .epoch = 1})));
        stopped.rig.settle();
        QVERIFY(stopped.rig.manager->shutdown(8));
        stopped.rig.kill();
        stopped.start();
        QCOMPARE(stopped.readAll(why), Offset{30});
        QCOMPARE(stopped.damages.size(), std::size_t{1});
    }

    void onlyDamageThatStopsAFollowerIsNamed() {
        Stopped stopped;
        stopped.flip(kSegment, stopped.positions[4] + 4000, 2);
        stopped.start();
        QCOMPARE(stopped.rig.log()->damageFrom(6, 2), std::optional<Offset>(12));
        QCOMPARE(stopped.rig.log()->damageFrom(12, 2), std::optional<Offset>(12));
        QCOMPARE(stopped.rig.log()->damageFrom(15, 2), std::nullopt);
        const auto read = stopped.rig.log()->read(15, 100, 30); // The index leads to the damaged batch first.
        QVERIFY(read && read->firstOffset == 15);
    }

    void aCheckAtADamagedHeaderKeepsTheIndexBehindIt() {
        for (const int byte : {3, 8, 16}) { // These are in its offset, its length and its magic byte.
            Stopped stopped;
            stopped.flip(kSegment, stopped.positions[2] + byte, 6);
            stopped.start();
            QCOMPARE(stopped.rig.log()->damageFrom(9, 2), std::optional<Offset>(6));
            QCOMPARE(stopped.rig.log()->damageFrom(18, 2), std::nullopt);
            const auto read = stopped.rig.log()->read(18, 100, 30);
            QVERIFY(read && read->firstOffset == 18);
        }
    }

    void anIndexedBatchJustBehindADamagedHeaderStopsNoFollower() {
        Stopped stopped({.bytesPerSecond = 0}, 1);
        stopped.flip(kSegment, stopped.positions[2] + 16, 6);
        stopped.start();
        QCOMPARE(stopped.rig.log()->damageFrom(3, 2), std::nullopt);
        const auto read = stopped.rig.log()->read(3, 100, 10);
        QVERIFY(read && read->firstOffset == 3);
    }

    void aLostHighWatermarkIsNotTakenForZero() {
        Stopped stopped;
        stopped.start();
        QCOMPARE(stopped.rig.log()->knownCommitted(), std::optional<Offset>(0));
        stopped.rig.kill();
        QVERIFY(stopped.rig.disk.remove("/data/1/replication-offset-checkpoint"));
        stopped.start();
        QVERIFY(stopped.rig.manager->shutdown(8));
        stopped.rig.kill();
        stopped.start();
        QCOMPARE(stopped.rig.log()->knownCommitted(), std::nullopt);
        stopped.rig.log()->setHighWatermark(3);
        QCOMPARE(stopped.rig.log()->knownCommitted(), std::optional<Offset>(3));
    }

    void aRaisedOffsetIsBlamedOnItsOwnBatch() {
        for (const bool compacted : {false, true}) {
            Stopped stopped;
            stopped.rig.config.compact = compacted;
            for (const int bit : {0, 1}) // The batch at 12 now claims the offset of the next one.
                stopped.flip(kSegment, stopped.positions[4] + 7, bit);
            stopped.start();
            QCOMPARE(stopped.rig.log()->damageFrom(15, 2), std::optional<Offset>(12));
        }
    }

    void aWrongEpochCountsOnlyIfTheBatchIsToBlame() {
        Stopped checkpoint;
        checkpoint.rig.disk.setContent("/data/1/orders-0/leader-epoch-checkpoint", "0\n1\n0 0\n");
        checkpoint.start();
        QCOMPARE(checkpoint.rig.log()->damageFrom(6, 9), std::nullopt);
        Stopped batch;
        batch.flip(kSegment, batch.positions[4] + 15, 1);
        batch.start();
        QCOMPARE(batch.rig.log()->damageFrom(6, 9), std::optional<Offset>(12));
    }

    void theBackgroundFindsWhatNobodyReads() {
        Stopped stopped(CheckerOptions{.rangeBytes = 10'000, .bytesPerSecond = 1e6});
        stopped.flip(kSegment, stopped.positions[8] + 100, 0);
        stopped.start();
        for (int i = 0; i < 20; ++i)
            stopped.rig.advance(seconds(1));
        QCOMPARE(stopped.damages.size(), std::size_t{1});
        QCOMPARE(stopped.damages.front().second, Offset{24});
    }

    void coordinatorsGetNoDamagedBatch() {
        Stopped stopped;
        stopped.flip(kSegment, stopped.positions[2] + 70, 5);
        stopped.start();
        QVERIFY(stopped.rig.log()->readBytes(0, 1, 30));
        const auto read = stopped.rig.log()->readBytes(6, 1, 30);
        QVERIFY(!read && read.error().code == ErrorCode::Corrupt);
        stopped.rig.settle();
        QCOMPARE(stopped.damages.size(), std::size_t{1});
        QCOMPARE(stopped.damages.front().second, Offset{6});
    }

    void everyFlippedBitOfTheLastBatchIsNoticed() {
        for (std::size_t bit = 0; bit < Crashed::batchAt(0).size() * 8; ++bit) {
            if (bit / 8 >= 12 && bit / 8 < 16)
                continue; // the epoch takes a cluster: tests/simulation
            Crashed crashed{0, 3, 6};
            crashed.flip(2, bit);
            QVERIFY(crashed.rig.open());
            QVERIFY2(crashed.rig.log()->logEndOffset() == 6, qPrintable(QString::number(bit)));
            QVERIFY2(crashed.rig.manager->previousBrokerEpoch() == -1, qPrintable(QString::number(bit)));
        }
    }

    void aFlippedOffsetIsNotTakenForAGap() {
        for (std::size_t bit = 0; bit < 64; ++bit) {
            Crashed crashed{0, 10, 13, 16};
            crashed.flip(2, bit);
            QVERIFY(crashed.rig.open());
            QVERIFY2(crashed.rig.log()->logEndOffset() == 13, qPrintable(QString::number(bit)));
            QVERIFY2(crashed.rig.manager->previousBrokerEpoch() == -1, qPrintable(QString::number(bit)));
        }
    }

    void aCleanStopTellsAFlippedOffsetFromAGapAtTheEnd() {
        for (std::size_t bit = 0; bit <= 64; ++bit) {
            Crashed follower{0, 10, 13};
            QVERIFY(follower.rig.open() && follower.rig.manager->shutdown(7));
            follower.rig.kill();
            const bool flips = bit < 64;
            if (flips)
                follower.flip(2, bit);
            QVERIFY(follower.rig.open());
            QVERIFY2(follower.rig.log()->logEndOffset() == (flips ? 13 : 16), qPrintable(QString::number(bit)));
            QCOMPARE(follower.rig.manager->previousBrokerEpoch(), BrokerEpoch{flips ? -1 : 7});
        }
    }

    /// A follower of Apache Kafka has no clean offset until its own cleaner has run.
    void aLogThatWasStoppedInsideAGapKeepsItsEarlierGaps() {
        Crashed follower{0, 10, 20};
        auto& rig = follower.rig;
        QVERIFY(rig.open() && rig.log()->truncateTo(17));
        rig.settle();
        QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        QVERIFY(rig.disk.remove("/data/1/cleaner-offset-checkpoint"));
        QVERIFY(rig.open());
        QVERIFY(rig.log()->logEndOffset() >= 13);
    }

    void aSearchByTimePassesADamagedHeader() {
        Stopped stopped;
        stopped.flip(kSegment, protocol::batch_layout::kLastOffsetDelta + 1, 4);
        stopped.start();
        TimestampSearch search(*stopped.rig.log(), 1'700'000'001'000, 30);
        while (search.next())
            search.look(SIZE_MAX);
        QVERIFY(search.result() && *search.result());
        QCOMPARE((*search.result())->offset, 3);
    }

    void aGapIsNotTakenForAFlippedOffset() {
        Crashed crashed{0, 7, 11}; // each one bit away from where the batch before it ends
        QVERIFY(crashed.rig.open());
        QCOMPARE(crashed.rig.log()->logEndOffset(), Offset{14});
        QCOMPARE(crashed.rig.manager->previousBrokerEpoch(), BrokerEpoch{7});
    }

    /// Else every power cut would leave a partition without a replica that may lead.
    void aTornLastBatchIsNotDamage() {
        for (std::size_t missing = 8; missing <= Crashed::batchAt(0).size(); ++missing) {
            for (const bool zeros : {false, true}) {
                Crashed crashed{0, 3, 6};
                auto content = *crashed.rig.disk.content(std::string(kSegment));
                content.replace(content.size() - missing, missing, zeros ? missing : 0, '\0');
                crashed.rig.disk.setContent(std::string(kSegment), content);
                QVERIFY(crashed.rig.open());
                QCOMPARE(crashed.rig.log()->logEndOffset(), Offset{6});
                QCOMPARE(crashed.rig.manager->previousBrokerEpoch(), BrokerEpoch{7});
            }
        }
    }

    /// Every bit of both indexes in turn: whatever they say, readers find the right batch, or the index is made again.
    void indexesAreNotBelieved() {
        for (const auto* name : {"index", "timeindex"}) {
            const auto path = fmt::format("/data/1/orders-0/00000000000000000000.{}", name);
            Stopped stopped;
            const auto size = stopped.rig.disk.content(path)->size();
            QVERIFY(size > 0);
            for (std::uint64_t byte = 0; byte < size; byte += 3) {
                const auto whole = *stopped.rig.disk.content(path);
                stopped.flip(path, byte, static_cast<int>(byte % 8));
                stopped.start();
                for (const Offset offset : {Offset{17}, Offset{4}, Offset{29}, Offset{0}}) {
                    auto read = stopped.rig.log()->read(offset, 100, 30);
                    for (int i = 0; i < 4 && read && read->checking; ++i) {
                        stopped.rig.settle();
                        read = stopped.rig.log()->read(offset, 100, 30);
                    }
                    QVERIFY2(read, qPrintable(QString("%1, byte %2").arg(name).arg(byte)));
                    QCOMPARE(read->firstOffset, offset / 3 * 3);
                }
                const auto largest = stopped.rig.log()->maxTimestampOffset();
                QVERIFY(largest && *largest && (*largest)->offset == 29);
                QVERIFY(stopped.damages.empty());
                stopped.rig.kill();
                stopped.rig.disk.setContent(path, whole);
                stopped.rig.disk.setContent("/data/1/.kafka_cleanshutdown", R"({"version":0,"brokerEpoch":7})");
            }
        }
    }
};

SAMSA_TEST(FlippedBitsTest)
#include "flipped_bits_test.moc"
