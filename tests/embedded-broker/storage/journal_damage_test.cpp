// Records that only a journal has, and what happens to that journal, or to its log directory, while the broker is down.
#include "embedded-broker/base/log.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;

namespace {

const std::string kFirstJournal = "/data/1/.samsa-journal-0";
const std::string kJournalMarks = "/data/1/samsa.journal-marks";
const std::string kSecondDirectory = "/data/2";

/// Two partitions, each in a log directory of its own if there are two.
struct JournaledLogs : tests::StorageRig {
    explicit JournaledLogs(bool twoDirectories = false)
        : StorageRig(options(twoDirectories)) {
        broker::log::onNotice([this](std::string_view sentence) { notices += sentence; });
        open().value();
        manager->rememberBrokerEpoch(7);
        create("orders", 0);
        create("orders", 1);
        advance(milliseconds(100));
    }
    ~JournaledLogs() { broker::log::onNotice({}); }
    JournaledLogs(const JournaledLogs&) = delete;
    JournaledLogs& operator=(const JournaledLogs&) = delete;

    static storage::LogManagerOptions options(bool twoDirectories) {
        storage::LogManagerOptions options;
        options.directLogsMax = 0;
        options.writeBackDelay = seconds(10);
        if (twoDirectories)
            options.logDirs = {kSecondDirectory};
        return options;
    }
    void append(int partition, int count, LeaderEpoch epoch = 0) {
        for (int i = 0; i < count; ++i) {
            log("orders", partition)->appendAsLeader(tests::makeBatch(), epoch).value();
            settle();
        }
    }
    Offset end(int partition) { return log("orders", partition)->logEndOffset(); }
    [[nodiscard]] bool reports(std::string_view what) const {
        return manager->previousBrokerEpoch() == -1 && notices.contains(what);
    }

    std::string notices;
};

} // namespace

class JournalDamageTest : public QObject {
    Q_OBJECT
private slots:
    void entriesBehindDamageAreReplayedButLeaveNoGap() {
        for (const bool marks : {true, false}) { // earlier releases wrote none
            JournaledLogs rig;
            rig.append(0, 20);
            rig.append(1, 20);
            rig.kill();
            rig.disk.setContent(kFirstJournal, rig.disk.content(kFirstJournal)->replace(1024, 512, 512, '\0'));
            QVERIFY(marks || rig.disk.remove(kJournalMarks));
            QVERIFY(rig.open());
            QVERIFY(rig.reports("is damaged from byte"));
            QVERIFY(rig.end(0) > 0 && rig.end(0) < 10);
            QCOMPARE(rig.end(1), 20);
        }
    }

    void aLostDirectoryIsDamageIfALargeBatchBypassedTheJournal() {
        JournaledLogs rig;
        rig.create("fresh", 0);
        for (const std::size_t bytes : {10, 10, 600'000, 10}) {
            QVERIFY(rig.log("fresh", 0)->appendAsLeader(tests::makeBatch({.valueBytes = bytes}), 0));
            rig.settle();
        }
        rig.kill();
        QVERIFY(rig.disk.removeTree("/data/1/fresh-0"));
        QVERIFY(rig.open());
        QVERIFY(rig.reports("fresh-0 held"));
        QCOMPARE(rig.log("fresh", 0)->logEndOffset(), 2);
    }

    void aMissingJournalIsDamage() {
        JournaledLogs rig;
        rig.append(0, 5);
        rig.kill();
        QVERIFY(rig.disk.remove(kFirstJournal));
        QVERIFY(rig.open());
        QVERIFY(rig.reports(".samsa-journal-0 is missing"));
    }

    void anOlderJournalIsDamage() {
        JournaledLogs rig;
        rig.append(0, 5);
        const auto older = rig.disk.content(kFirstJournal).value();
        rig.append(0, 1);
        rig.kill();
        rig.disk.setContent(kFirstJournal, older);
        QVERIFY(rig.open());
        QVERIFY(rig.reports("an older copy"));
        QCOMPARE(rig.end(0), 5);
    }

    void theJournalOfAnEarlierRunDoesNotUndoATruncation() {
        JournaledLogs rig;
        rig.append(0, 5);
        const auto older = rig.disk.content(kFirstJournal).value();
        rig.kill();
        QVERIFY(rig.open());
        QVERIFY(rig.log()->truncateTo(2));
        rig.append(1, 1);
        rig.kill();
        rig.disk.setContent(kFirstJournal, older);
        QVERIFY(rig.open());
        QVERIFY(rig.reports("an older copy"));
        QCOMPARE(rig.end(0), 2);
    }

    void aPowerCutDuringAWriteIsNoDamage() {
        for (std::uint64_t seed = 1; seed <= 20; ++seed) {
            JournaledLogs rig;
            rig.append(0, 3);
            for (const int partition : {0, 1})
                QVERIFY(rig.log("orders", partition)->appendAsLeader(tests::makeBatch({.valueBytes = 600}), 0));
            rig.disk.powerOffAfter(1); // written, not synced
            rig.settle();
            rig.powerCut(*makeSeededRandom(seed));
            QVERIFY(rig.open());
            QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{7});
            QVERIFY(rig.end(0) >= 3);
        }
    }

    void losingOneLogDirectoryCostsNothingInAnother() {
        JournaledLogs rig(true);
        QCOMPARE(rig.log("orders", 1)->rootDirectory(), kSecondDirectory);
        rig.append(0, 20);
        rig.append(1, 20);
        rig.kill();
        QVERIFY(rig.disk.removeTree(rig.kDir));
        QVERIFY(storage::formatDirectory(rig.disk, rig.kDir, {"test-cluster", 1, tests::topicIdOf(50)}));
        QVERIFY(rig.open());
        QCOMPARE(rig.end(1), 20);
    }

    /// Earlier releases kept the entries of all log directories in the first one.
    void aSharedJournalRestoresEveryDirectory() {
        JournaledLogs rig(true);
        rig.append(1, 20);
        rig.kill();
        QVERIFY(rig.disk.rename(kSecondDirectory + "/.samsa-journal-0", kFirstJournal));
        QVERIFY(rig.disk.remove(kSecondDirectory + "/samsa.journal-marks"));
        QVERIFY(rig.open());
        QCOMPARE(rig.end(1), 20);
        QCOMPARE(rig.log("orders", 1)->rootDirectory(), kSecondDirectory);
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{7});
    }

    void aMovedLogNoLongerNeedsItsOldDirectory() {
        for (const bool lost : {false, true}) {
            JournaledLogs rig(true);
            rig.append(0, 10);
            QVERIFY(rig.manager->moveLog({"orders", 0}, kSecondDirectory));
            for (int step = 0; step < 20; ++step)
                rig.advance(milliseconds(1));
            QCOMPARE(rig.log()->rootDirectory(), kSecondDirectory);
            rig.append(0, 2);
            QVERIFY(rig.log()->truncateTo(5));
            rig.append(0, 2, 1);
            rig.powerCut(*makeSeededRandom(1));
            QVERIFY(!lost || rig.disk.removeTree(rig.kDir));
            QVERIFY(!lost || storage::formatDirectory(rig.disk, rig.kDir, {"test-cluster", 1, tests::topicIdOf(50)}));
            QVERIFY(rig.open());
            QCOMPARE(rig.end(0), 7);
            QCOMPARE(rig.log()->latestEpoch(), 1);
        }
    }

    void aDirectoryFromAnEarlierCleanStopIsDamage() {
        JournaledLogs rig(true);
        QVERIFY(rig.manager->shutdown(7));
        rig.kill();
        QVERIFY(storage::writeCleanShutdown(rig.disk, kSecondDirectory, 3));
        QVERIFY(rig.open());
        QCOMPARE(rig.manager->previousBrokerEpoch(), BrokerEpoch{-1});
    }
};

SAMSA_TEST(JournalDamageTest)
#include "journal_damage_test.moc"
