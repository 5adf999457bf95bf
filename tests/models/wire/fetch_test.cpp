#include "models/wire/fetch.h"

#include "tests/support/test_registry.h"

using namespace Qt::StringLiterals;

class FetchTest : public QObject {
    Q_OBJECT

    static broker::Slice transactional(qint64 offset, qint64 producer) {
        broker::protocol::BatchOptions options;
        options.baseOffset = offset;
        options.producerId = producer;
        options.producerEpoch = 0;
        options.baseSequence = 0;
        options.transactional = true;
        broker::protocol::RecordBatchBuilder builder(options);
        builder.append(1000, std::nullopt, std::nullopt);
        return builder.build();
    }

private slots:
    void groupsThePositionsOfATopicAndAddsTheirLimits() {
        const QList<models::wire::FetchPosition> positions{
            {{u"orders"_s, 2}, 7, 100}, {{u"orders"_s, 0}, 8, 20}, {{u"refunds"_s, 1}, 9, 3}};
        const auto request = models::wire::fetchRequest(positions, {});
        QCOMPARE(int{request.isolationLevel}, 0);
        QCOMPARE(request.maxBytes, 123);
        QCOMPARE(request.topics.size(), std::size_t{2});
        const auto& orders = request.topics[0].partitions;
        QCOMPARE(orders.size(), std::size_t{2});
        QVERIFY(orders[0].partition == 2 && orders[0].fetchOffset == 7 && orders[0].partitionMaxBytes == 100);

        const auto limited = models::wire::fetchRequest(positions, {.readCommitted = true, .bytesMax = 50});
        QCOMPARE(int{limited.isolationLevel}, 1);
        QCOMPARE(limited.maxBytes, 50);
    }

    void anAbortedTransactionLastsFromItsFirstOffsetToItsMarker() {
        models::wire::FetchedData data;
        auto& transaction = data.abortedTransactions.emplace().emplace_back();
        transaction.producerId = 7;
        transaction.firstOffset = 1;
        models::wire::AbortedTransactions aborted(data);
        const auto isAborted = [&aborted](const broker::Slice& bytes) {
            const auto batch = broker::protocol::RecordBatchView::parse(bytes.bytes()).value();
            aborted.advanceTo(batch);
            return aborted.contains(batch);
        };
        QVERIFY(!isAborted(transactional(0, 7)));
        QVERIFY(isAborted(transactional(1, 7)));
        QVERIFY(!isAborted(transactional(2, 8)));
        QVERIFY(isAborted(transactional(3, 7)));
        QVERIFY(!isAborted(broker::protocol::endTransactionBatch(7, 0, false, 0, 1000)));
        QVERIFY(!isAborted(transactional(5, 7)));
    }
};

SAMSA_TEST(FetchTest)
#include "fetch_test.moc"
