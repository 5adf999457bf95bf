#include "embedded-broker/handlers/fetched_ranges.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/support/fake_disk.h"
#include "tests/support/test_registry.h"

#include <QTest>

class FetchedRangesTest : public QObject {
    Q_OBJECT
private slots:
    void onlyWholeBatchesCountWhereverThePayloadIsSplit() {
        broker::protocol::RecordBatchBuilder builder({.baseOffset = 10});
        std::string log;
        std::map<std::size_t, broker::Offset> nextByEnd{{0, 11}};
        for (int batch = 0; batch < 300; ++batch) {
            builder.append(1, std::nullopt, broker::asBytes("first"));
            builder.append(1, std::nullopt, broker::asBytes(std::string(batch == 100 ? 40'000 : 7, 'x')));
            log += builder.build().text();
            nextByEnd[log.size()] = builder.nextOffset();
        }
        tests::FakeDisk disk;
        disk.setContent("/log", log);
        auto opened = disk.open("/log", broker::OpenMode::Read);
        QVERIFY(opened);
        const std::shared_ptr<broker::File> file = std::move(*opened);

        for (const std::size_t size : {std::size_t{0}, std::size_t{30}, log.size() / 2, log.size() - 1, log.size()}) {
            for (const std::size_t inFile : {std::size_t{0}, std::min<std::size_t>(size, 10), size / 2, size}) {
                broker::Payload records;
                records.append(broker::FileRegion{file, 0, inFile});
                records.append(broker::Slice::copy(std::string_view(log).substr(inFile, size - inFile)));
                QCOMPARE(broker::handlers::offsetAfter(records, 11), std::prev(nextByEnd.upper_bound(size))->second);
            }
        }
    }
};

SAMSA_TEST(FetchedRangesTest)
#include "fetched_ranges_test.moc"
