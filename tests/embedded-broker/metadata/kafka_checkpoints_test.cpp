// The two files that `kafka-storage.sh format --standalone` of Apache Kafka 3.9.1 wrote.
#include "embedded-broker/metadata/bootstrap.h"
#include "embedded-broker/protocol/messages/feature_level_record.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/raft/metadata_snapshot.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;

class KafkaCheckpointsTest : public QObject {
    Q_OBJECT

    /// The keys and values in a file. Kafka divides them into batches differently, and has other timestamps.
    static QByteArrayList recordsIn(const std::string& file) {
        QByteArrayList all;
        protocol::BatchWalker walker(asBytes(file));
        while (const auto batch = walker.next()) {
            const auto walked = protocol::forEachRecord(*batch, [&](const protocol::RecordView& record) {
                for (const auto& part : {record.key, record.value})
                    all.append(part ? QByteArray::fromStdString(std::string(asText(*part))).toHex() : "null");
                return true;
            });
            if (!walked)
                return {};
        }
        return all;
    }

private slots:
    void theBootstrapFile() {
        const auto kafkas =
            QByteArray::fromHex(
                "00000000000000000000004700000000020a6d1c92002000000000000001a2e098f967000001a2e098f967ffffffffffffff"
                "ffffffffffffff000000012a00000008000000031600000000000000000000000000000000000000010000004f0000000002"
                "2433c2c7000000000000000001a2e098f990000001a2e098f990ffffffffffffffffffffffffffff000000013a000000012e"
                "010c00116d657461646174612e76657273696f6e0015000000000000000000020000003f0000000002dc4301cf0020000000"
                "00000001a2e098f990000001a2e098f990ffffffffffffffffffffffffffff000000011a00000008000000040600000000")
                .toStdString();
        const auto records = metadata::parseBootstrap(kafkas);
        QVERIFY(records && records->size() == 1);
        const auto* level = records->front().get<protocol::FeatureLevelRecord>();
        QVERIFY(level != nullptr && level->name == "metadata.version" && level->featureLevel == 21);
        QCOMPARE(recordsIn(kafkas).size(), 6);
        QCOMPARE(recordsIn(metadata::printBootstrap(*records, 0)), recordsIn(kafkas));
    }

    void aSnapshotWithVoters() {
        constexpr WallMs kLastTimestamp = 0x1a2e098f99f;
        const auto kafkas =
            QByteArray::fromHex(
                "00000000000000000000009a00000000021d058400002000000002000001a2e098f9a9000001a2e098f9a9ffffffffffffff"
                "ffffffffffffff000000032a0000000800000003160000000001a2e098f99f00001e00000208000000050a00000001000082"
                "0100000408000000066e00000200000001d5a931cc2862456c9e5f0d4f4585bc79020b434f4e54524f4c4c45520a6c6f6361"
                "6c686f7374238500000000010000000000000000000000030000003f0000000002239f17ac002000000000000001a2e098f9"
                "b1000001a2e098f9b1ffffffffffffffffffffffffffff000000011a00000008000000040600000000")
                .toStdString();
        const auto snapshot = raft::parseSnapshot(Slice::copy(kafkas), {0, 0}, "the snapshot");
        QVERIFY(snapshot && snapshot->records.empty() && snapshot->voters.size() == 1);
        QCOMPARE(recordsIn(kafkas).size(), 8);
        QCOMPARE(recordsIn(raft::buildSnapshot({0, 0}, kLastTimestamp, 0, {}, snapshot->voters)), recordsIn(kafkas));
    }
};

SAMSA_TEST(KafkaCheckpointsTest)
#include "kafka_checkpoints_test.moc"
