// Small files of a log that are not as they were written, or were never written: what they say decides which records a
// reader gets.
#include "embedded-broker/storage/journal.h"
#include "embedded-broker/storage/producer_state.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::storage;
using tests::makeBatch;
using tests::StorageRig;

namespace {

void endTransaction(StorageRig& rig, ProducerId producer, bool commit) {
    protocol::BatchOptions options;
    options.producerId = producer;
    options.producerEpoch = 0;
    options.transactional = true;
    options.control = true;
    protocol::RecordBatchBuilder builder(options);
    builder.appendControl(rig.scheduler->wallNow(),
                          commit ? protocol::ControlRecordType::Commit : protocol::ControlRecordType::Abort,
                          protocol::endTransactionMarkerValue(3));
    if (!rig.log()->appendAsLeader(builder.build(), 0, {.origin = AppendOptions::Origin::Coordinator}))
        qFatal("append");
}

void produce(StorageRig& rig, ProducerId producer, std::int32_t sequence) {
    if (!rig.log()->appendAsLeader(
            makeBatch({.producerId = producer, .producerEpoch = 0, .sequence = sequence, .transactional = true}), 0))
        qFatal("append");
}

/// Offsets 0 to 7: producer 1 aborts [0, 3], producer 2 commits [1, 5], producer 3 aborts [4, 7].
void fill(StorageRig& rig) {
    produce(rig, 1, 0);
    produce(rig, 2, 0);
    produce(rig, 1, 1);
    endTransaction(rig, 1, false);
    produce(rig, 3, 0);
    endTransaction(rig, 2, true);
    produce(rig, 3, 1);
    endTransaction(rig, 3, false);
}

std::string abortedIn(StorageRig& rig) {
    std::string all;
    for (const auto& each : rig.log()->abortedTransactions(0, 8))
        all += fmt::format("{}:{}-{}/{} ", each.producerId, each.firstOffset, each.lastOffset, each.lastStableOffset);
    return all;
}

const std::string kAborted = "1:0-3/1 3:4-7/8 ";

} // namespace

class SmallDamageTest : public QObject {
    Q_OBJECT
private slots:
    /// Whoever reads committed records only must not get those of an aborted transaction after a start, whatever came
    /// before it.
    void abortedTransactionsSurvive_data() {
        QTest::addColumn<bool>("rolled");
        QTest::addColumn<int>("how");
        for (const bool rolled : {false, true})
            for (const int how : {0, 1, 2, 3})
                QTest::addRow("%s, %s", rolled ? "closed segment" : "active segment",
                              std::array{"clean stop", "second clean stop", "kill -9",
                                         "power cut"}[static_cast<std::size_t>(how)])
                    << rolled << how;
    }
    void abortedTransactionsSurvive() {
        QFETCH(bool, rolled);
        QFETCH(int, how);
        for (std::uint64_t seed = 1; seed <= (how == 3 ? 40U : 1U); ++seed) {
            StorageRig rig;
            QVERIFY(rig.open());
            rig.create();
            if (how == 1) { // its indexes are there already
                QVERIFY(rig.manager->shutdown(1));
                rig.kill();
                QVERIFY(rig.open());
            }
            fill(rig);
            if (rolled)
                QVERIFY(rig.log()->roll());
            rig.advance(milliseconds(60));
            rig.log()->setHighWatermark(8);
            QCOMPARE(abortedIn(rig), kAborted);
            if (how < 2)
                QVERIFY(rig.manager->shutdown(2));
            else
                rig.advance(seconds(61)); // the snapshot of producers says that nobody has a transaction open
            const auto random = makeSeededRandom(seed);
            how == 3 ? rig.powerCut(*random) : rig.kill();
            if (how < 3)
                rig.disk.killed();
            QVERIFY(rig.open());
            QCOMPARE(rig.log()->logEndOffset(), Offset{8});
            QCOMPARE(abortedIn(rig), kAborted);
        }
    }

    /// Many logs get their small files together. Whatever step of that is the process's last, no snapshot comes without
    /// the index it relies on.
    void abortedTransactionsSurviveEachStepOfACheckpoint() {
        for (std::uint64_t steps = 0; steps < 40; ++steps) {
            LogManagerOptions options;
            options.groupLogsMin = 1;
            StorageRig rig(options);
            QVERIFY(rig.open());
            rig.create();
            fill(rig);
            rig.advance(milliseconds(60));
            rig.log()->setHighWatermark(8);
            rig.disk.powerOffAfter(steps);
            rig.advance(seconds(61));
            rig.kill();
            rig.disk.killed();
            QVERIFY(rig.open());
            QCOMPARE(rig.log()->logEndOffset(), Offset{8});
            QVERIFY2(abortedIn(rig) == kAborted, std::to_string(steps).c_str());
        }
    }

    /// Epochs, producers and aborted transactions may all be rebuilt from batches that were taken for intact.
    void aDamagedBatchLengthNeverPreventsTheStart() {
        for (int variant = 0; variant < 8; ++variant) {
            const bool clean = (variant & 1) != 0, rolled = (variant & 2) != 0, epochs = (variant & 4) != 0;
            StorageRig rig;
            QVERIFY(rig.open());
            rig.create();
            for (int i = 0; i < 400; ++i) {
                QVERIFY(rig.log()->appendAsLeader(makeBatch({.producerId = 1, .producerEpoch = 0, .sequence = i}), 0));
                if (rolled && i == 200)
                    QVERIFY(rig.log()->roll());
            }
            rig.settle();
            rig.log()->setHighWatermark(400);
            QVERIFY(rig.manager->shutdown(1));
            rig.kill();
            const std::string path = "/data/1/orders-0/00000000000000000000.log";
            auto segment = rig.disk.content(path).value();
            segment[makeBatch({}).size() + 11] ^= 1; // the second batch's length
            rig.disk.setContent(path, segment);
            QVERIFY(clean || rig.disk.remove("/data/1/.kafka_cleanshutdown"));
            QVERIFY(rig.disk.remove(epochs ? "/data/1/orders-0/leader-epoch-checkpoint"
                                           : "/data/1/orders-0/00000000000000000400.snapshot"));
            QVERIFY2(rig.open(), std::to_string(variant).c_str());
            QCOMPARE(rig.log()->logEndOffset(), Offset{rolled ? 400 : 1});
        }
    }

    /// Every bit of the index in turn, and every length.
    void theIndexOfAbortedTransactionsIsNotBelieved() {
        StorageRig rig;
        QVERIFY(rig.open());
        rig.create();
        fill(rig);
        rig.settle();
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        const std::string path = "/data/1/orders-0/00000000000000000000.txnindex";
        const auto whole = rig.disk.content(path).value();
        QCOMPARE(whole.size(), std::size_t{68});
        const auto check = [&](const std::string& content) {
            rig.disk.setContent(path, content);
            rig.disk.setContent("/data/1/.kafka_cleanshutdown", R"({"version":0,"brokerEpoch":7})");
            QVERIFY(rig.open());
            QCOMPARE(abortedIn(rig), kAborted);
            QCOMPARE(rig.disk.content(path).value(), whole); // made again
            rig.kill();
        };
        for (std::size_t bit = 0; bit < whole.size() * 8; ++bit) {
            auto flipped = whole;
            flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << bit % 8));
            check(flipped);
        }
        for (std::size_t length = 1; length < whole.size(); length += 11)
            if (length % 34 != 0)
                check(whole.substr(0, length));
    }

    /// The records before a damaged batch are still served, so their transactions must keep their outcome.
    void aDamagedBatchDoesNotOverruleTheIndexOfAbortedTransactions() {
        const std::string path = "/data/1/orders-0/00000000000000000000.log";
        QStringList wrong;
        for (std::size_t byte = 0, size = 1; byte < size; ++byte) {
            for (const bool clean : {true, false}) {
                StorageRig rig;
                QVERIFY(rig.open());
                rig.create();
                fill(rig);
                rig.advance(milliseconds(60));
                rig.log()->setHighWatermark(8);
                rig.advance(seconds(61));
                QVERIFY(!clean || rig.manager->shutdown(1));
                rig.kill();
                auto content = rig.disk.content(path).value();
                size = content.size();
                content[byte] = static_cast<char>(content[byte] ^ (clean ? 1 : 0x10));
                rig.disk.setContent(path, content);
                QVERIFY(rig.open());
                if (rig.log()->logEndOffset() == 8 && abortedIn(rig) != kAborted)
                    wrong << QString::fromStdString(fmt::format("byte {}, clean {}: {}", byte, clean, abortedIn(rig)));
            }
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    /// Without producer snapshots, as after a rewind, the index is compared with the earlier segments too.
    void aDamagedEarlierSegmentDoesNotOverruleTheIndex() {
        StorageRig rig;
        QVERIFY(rig.open());
        rig.create();
        produce(rig, 1, 0);
        QVERIFY(rig.log()->roll());
        produce(rig, 1, 1);
        endTransaction(rig, 1, false);
        rig.settle();
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        for (const auto& file : rig.disk.files())
            if (file.ends_with(".snapshot"))
                QVERIFY(rig.disk.remove(file));
        const std::string path = "/data/1/orders-0/00000000000000000000.log";
        auto content = rig.disk.content(path).value();
        content[5] ^= 1; // the first batch's offset
        rig.disk.setContent(path, content);
        QVERIFY(rig.open());
        QCOMPARE(abortedIn(rig), std::string("1:0-2/3 "));
    }

    /// The first release wrote the index only along with new entries of the offset index: beside a segment there may be
    /// none, or the beginning of one.
    void directoriesOfTheFirstReleaseAreWhole_data() {
        QTest::addColumn<bool>("large");
        QTest::addColumn<bool>("rolled");
        QTest::addColumn<bool>("some");
        QTest::addColumn<bool>("clean");
        for (int i = 0; i < 16; ++i)
            QTest::addRow("%s, %s, %s, %s", (i & 1) != 0 ? "large" : "small", (i & 2) != 0 ? "closed" : "active",
                          (i & 4) != 0 ? "half an index" : "no index", (i & 8) != 0 ? "clean stop" : "kill -9")
                << ((i & 1) != 0) << ((i & 2) != 0) << ((i & 4) != 0) << ((i & 8) != 0);
    }
    void directoriesOfTheFirstReleaseAreWhole() {
        QFETCH(bool, large);
        QFETCH(bool, rolled);
        QFETCH(bool, some);
        QFETCH(bool, clean);
        constexpr auto kMark = "/data/1/samsa.aborted-indexed";
        const std::string path = "/data/1/orders-0/00000000000000000000.txnindex";
        StorageRig rig;
        QVERIFY(rig.open());
        rig.create();
        fill(rig);
        for (int i = 0; large && i < 70; ++i)
            QVERIFY(rig.log()->appendAsLeader(makeBatch({.valueBytes = 1'000'000}), 0));
        if (rolled)
            QVERIFY(rig.log()->roll());
        rig.advance(milliseconds(60));
        rig.log()->setHighWatermark(rig.log()->logEndOffset());
        rig.advance(seconds(61));
        if (clean)
            QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        rig.disk.killed();
        const auto whole = rig.disk.content(path).value();
        QVERIFY(rig.disk.remove(kMark));
        if (some)
            rig.disk.setContent(path, whole.substr(0, 34));
        else
            QVERIFY(rig.disk.remove(path));
        for (int start = 0; start < 2; ++start) {
            QVERIFY(rig.open());
            QCOMPARE(abortedIn(rig), kAborted);
            QCOMPARE(rig.disk.content(path), std::optional(whole)); // so that the next start need not read all batches
            QVERIFY(rig.disk.exists(kMark));
            rig.kill();
            rig.disk.killed();
        }
    }

    /// All batches are read then. One that is damaged is no reason not to start.
    void aDamagedSegmentOfTheFirstReleaseIsOpened() {
        StorageRig rig;
        QVERIFY(rig.open());
        rig.create();
        fill(rig);
        QVERIFY(rig.log()->roll());
        QVERIFY(rig.log()->appendAsLeader(makeBatch(), 0));
        rig.advance(milliseconds(60));
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        const std::string path = "/data/1/orders-0/00000000000000000000.log";
        auto log = rig.disk.content(path).value();
        std::fill(log.begin() + static_cast<std::ptrdiff_t>(log.size() / 2), log.end(), '\x7f');
        rig.disk.setContent(path, log);
        QVERIFY(rig.disk.remove("/data/1/samsa.aborted-indexed"));
        QVERIFY(rig.open());
        QCOMPARE(rig.log()->logEndOffset(), Offset{9});
    }

    /// A log that was cut has no aborted transactions behind the cut, also when others come to their offsets.
    void aCutTakesAbortedTransactionsAlong() {
        StorageRig rig;
        QVERIFY(rig.open());
        rig.create();
        fill(rig);
        rig.advance(seconds(61));
        QVERIFY(rig.log()->truncateTo(0));
        for (int i = 0; i < 8; ++i)
            produce(rig, 1, i);
        endTransaction(rig, 1, true);
        rig.settle();
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        QVERIFY(rig.open());
        QCOMPARE(abortedIn(rig), std::string());
    }

    /// A crash after a cut may leave the index behind. The segment is too large to be read through at the start.
    void aStaleIndexDoesNotAbortALaterTransaction() {
        const std::string path = "/data/1/orders-0/00000000000000000000.txnindex";
        StorageRig rig;
        const auto restartWithStaleIndex = [&] {
            rig.settle();
            rig.kill();
            rig.disk.killed();
            rig.disk.setContent(path, encodeAborted({1, 5, 6, 7}));
            return rig.open();
        };
        QVERIFY(rig.open());
        rig.create();
        for (int i = 0; i < 5; ++i)
            QVERIFY(rig.log()->appendAsLeader(makeBatch({.valueBytes = 1'000'000}), 0));
        QVERIFY(restartWithStaleIndex());
        const auto left = rig.disk.content(path).value_or("");
        produce(rig, 1, 0);
        endTransaction(rig, 1, true);
        QVERIFY(restartWithStaleIndex()); // Earlier versions kept it.
        QCOMPARE(rig.log()->logEndOffset(), Offset{7});
        QCOMPARE(abortedIn(rig), std::string());
        QCOMPARE(left, std::string());
    }

    /// One digit of the checkpoint says that most of the log was deleted.
    void aFlippedDigitDeletesNothing() {
        StorageRig rig;
        QVERIFY(rig.open());
        auto log = rig.create();
        for (int i = 0; i < 100; ++i)
            QVERIFY(log->appendAsLeader(makeBatch(), 1));
        rig.settle();
        log->setHighWatermark(100);
        QVERIFY(log->deleteRecordsBefore(10));
        rig.settle();
        QVERIFY(rig.manager->shutdown(1));
        rig.kill();
        const std::string path = "/data/1/log-start-offset-checkpoint";
        QCOMPARE(rig.disk.content(path).value(), std::string("0\n1\norders 0 10\n"));
        rig.disk.setContent(path, "0\n1\norders 0 90\n");
        QVERIFY(rig.open());
        QCOMPARE(rig.log()->logStartOffset(), Offset{10});
        QVERIFY(rig.log()->read(10, 1000, 100));
        // What was deleted stays deleted, also by a process that is killed at once.
        rig.log()->setHighWatermark(100);
        QVERIFY(rig.log()->deleteRecordsBefore(50));
        rig.settle();
        rig.kill();
        rig.disk.killed();
        QVERIFY(rig.open());
        QCOMPARE(rig.log()->logStartOffset(), Offset{50});
    }

    /// Every bit of three journal entries in turn: what was acknowledged is there. One whose end did not reach the disk
    /// was not.
    void aFlippedBitHidesNothingOfTheJournal() {
        tests::FakeDisk disk;
        QVERIFY(disk.createDirectories("/d") && disk.syncDirectory("/"));
        std::vector<JournalEntry> entries;
        entries.reserve(3);
        for (int i = 0; i < 3; ++i)
            entries.push_back(
                {JournalKind::Data, {tests::topicIdOf(1), 0}, {makeBatch({.text = fmt::format("value {}", i)})}});
        {
            Journal journal(disk, "/d", 1U << 20);
            for (const auto& entry : entries)
                QVERIFY(journal.append({&entry, 1}));
        }
        const std::string path = "/d/.samsa-journal-0";
        auto whole = disk.content(path).value();
        const auto entryBytes = 44 + entries.front().pieces.front().size();
        QVERIFY(whole.size() >= 3 * entryBytes);
        whole.resize(3 * entryBytes); // the rest of the block is zeros
        const auto recovered = [&](const std::string& content) {
            disk.setContent(path, content);
            Journal journal(disk, "/d", 1U << 20);
            const auto partitions = journal.recover();
            if (!partitions)
                qFatal("recover");
            std::vector<std::string> texts;
            for (const auto& [key, partition] : *partitions)
                for (const auto& batch : partition.batches)
                    texts.emplace_back(batch.text());
            return texts;
        };
        const auto all = recovered(whole);
        QCOMPARE(all.size(), std::size_t{3});
        for (std::size_t bit = 0; bit < whole.size() * 8; ++bit) {
            auto flipped = whole;
            flipped[bit / 8] = static_cast<char>(flipped[bit / 8] ^ (1 << bit % 8));
            QVERIFY2(recovered(flipped) == all, std::to_string(bit).c_str());
        }
        for (std::size_t torn = 2 * entryBytes + 1; torn + 1 < whole.size(); ++torn) {
            auto zeros = whole;
            std::fill(zeros.begin() + static_cast<std::ptrdiff_t>(torn), zeros.end(), '\0');
            QVERIFY(recovered(zeros).size() == 2 || zeros == whole);
        }
    }
};

SAMSA_TEST(SmallDamageTest)
#include "small_damage_test.moc"
