// Batches that unpack to far more than they take.
#include "models/backup/batches.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <QtEndian>

using namespace models;
namespace protocol = broker::protocol;

class BatchesTest : public QObject {
    Q_OBJECT

private slots:
    void aHugeBatchIsReadOneMessageAtATime() {
        QList<client::Record> written;
        for (qint64 i = 0; i < 5; ++i)
            written.append({0,
                            10 + 2 * i,
                            1000 + i,
                            client::TimestampType::CreateTime,
                            QByteArray::number(i),
                            QByteArray(i << 21, 'x'),
                            {}});
        const broker::Slice bytes = backup::batchOf(written, protocol::Codec::Zstd);
        std::vector<std::byte> batch(bytes.bytes().begin(), bytes.bytes().end());
        QList<client::Record> read;
        const auto readAll = [&] {
            return backup::forEachMessage(protocol::RecordBatchView::parse(batch).value(),
                                          [&read](const protocol::RecordView& record) -> Result<void> {
                                              read.append(backup::recordOf(record));
                                              return {};
                                          });
        };
        QVERIFY(readAll());
        QCOMPARE(read.size(), written.size());
        for (qsizetype i = 0; i < read.size(); ++i) {
            QCOMPARE(read[i].offset, written[i].offset);
            QCOMPARE(read[i].timestampMs, written[i].timestampMs);
            QVERIFY(read[i].key == written[i].key && read[i].value == written[i].value);
        }
        for (const qint32 wrongCount : {4, 6}) {
            qToBigEndian(wrongCount, &batch[protocol::batch_layout::kRecordCount]);
            QVERIFY(!readAll());
        }
    }
};

SAMSA_TEST(BatchesTest)
#include "batches_test.moc"
