// Requests for data that have left the page cache wait in the pool, not on the loop.
#include "embedded-broker/storage/timestamp_search.h"
#include "tests/embedded-broker/storage/storage_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::storage;

class ColdReadsTest : public QObject {
    Q_OBJECT

    static constexpr WallMs kFirstTime = 1'700'000'000'000;
    static constexpr int kTriesMax = 100;
    std::unique_ptr<tests::StorageRig> m_rig;

    /// Repeats `ask`, with the pool running in between, until it is answered. It must never read cold data itself.
    void retry(const std::function<bool()>& ask) {
        for (int tries = 0; tries < kTriesMax; ++tries, m_rig->settle()) {
            const auto before = m_rig->disk.coldReads();
            const bool answered = ask();
            QCOMPARE(m_rig->disk.coldReads(), before);
            if (answered) {
                QVERIFY(tries > 0);
                return;
            }
        }
        QFAIL("never answered");
    }

private slots:
    void initTestCase_data() {
        QTest::addColumn<bool>("neverCached");
        QTest::addColumn<bool>("indexMissing");
        QTest::newRow("page cache") << false << false;
        QTest::newRow("no page cache") << true << false;
        QTest::newRow("index missing") << false << true;
    }
    void init() {
        QFETCH_GLOBAL(bool, neverCached);
        QFETCH_GLOBAL(bool, indexMissing);
        m_rig = std::make_unique<tests::StorageRig>();
        m_rig->config.segmentBytes = 2 << 20;
        QVERIFY(m_rig->open());
        m_rig->create();
        for (int i = 0; i < 100; ++i)
            QVERIFY(
                m_rig->log()->appendAsLeader(tests::makeBatch({.valueBytes = 50'000, .timestamp = kFirstTime + i}), 0));
        QVERIFY(m_rig->manager->shutdown(1));
        m_rig->kill();
        QVERIFY(m_rig->open());
        if (indexMissing)
            QVERIFY(m_rig->disk.remove("/data/1/orders-0/00000000000000000000.index"));
        m_rig->disk.dropCache(neverCached);
    }

    void fetch() {
        int woken = 0;
        m_rig->log()->onChecked([&woken] { ++woken; });
        ReadResult read;
        const auto ask = [&] { return !(read = m_rig->log()->read(7, 1 << 20, 10).value()).checking; };
        retry(ask);
        QVERIFY(woken > 0);
        QCOMPARE(read.firstOffset, 7);
        QCOMPARE(read.bytes / 50'000, 3);

        // Again, now that the index is loaded and the segment checked.
        m_rig->advance(seconds(31));
        m_rig->disk.dropCache();
        retry(ask);
        QCOMPARE(read.firstOffset, 7);
        m_rig->log()->onChecked({});
    }

    void coordinatorLoad() {
        retry([&] { return !m_rig->log()->read(7, 1 << 20, 10).value().checking; });
        const auto before = m_rig->disk.coldReads();
        QCOMPARE(m_rig->log()->readBytes(7, 1 << 20, 10).value().size() / 50'000, 3);
        QCOMPARE(m_rig->disk.coldReads(), before);
    }

    void offsetForTime() {
        TimestampSearch search(*m_rig->log(), kFirstTime + 60, 100);
        for (int tries = 0; tries < kTriesMax; ++tries) {
            const auto before = m_rig->disk.coldReads();
            const bool more = search.next();
            QCOMPARE(m_rig->disk.coldReads(), before);
            if (!more)
                break;
            search.look(SIZE_MAX);
            QVERIFY(search.needsDisk() || m_rig->disk.coldReads() == before);
        }
        QVERIFY(search.result() && *search.result());
        QCOMPARE((*search.result())->offset, 60);
    }

    void aSearchByTimeDoesNotReadDeletedRecords() {
        const auto waitsFor = [&](WallMs time) {
            m_rig->advance(seconds(31));
            m_rig->disk.dropCache(true);
            TimestampSearch search(*m_rig->log(), time, 100);
            int waits = 0;
            for (; waits < kTriesMax && search.next(); search.look(SIZE_MAX))
                waits += search.needsDisk() ? 1 : 0;
            return search.result().value().value().offset == 38 ? waits : kTriesMax;
        };
        m_rig->log()->setHighWatermark(100);
        QVERIFY(m_rig->log()->deleteRecordsBefore(38));
        QVERIFY(waitsFor(kFirstTime + 38) < kTriesMax); // This also loads the index.
        QCOMPARE(waitsFor(kFirstTime), waitsFor(kFirstTime + 38));
    }
};

SAMSA_TEST(ColdReadsTest)
#include "cold_reads_test.moc"
