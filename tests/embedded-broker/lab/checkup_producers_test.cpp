// The check-up's rules about producers, with planted mistakes and with correct clients that look similar.
#include "tests/embedded-broker/lab/checkup_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

class CheckupProducersTest : public QObject {
    Q_OBJECT
    using Rig = tests::CheckupRig;
    using Kind = Rig::Kind;

    /// Stores a batch without a producer ID. Without `acknowledged`, no response is seen.
    static void store(Rig& rig, const Rig::Client& client, std::uint64_t connection, broker::Offset offset,
                      const std::vector<std::uint64_t>& records, std::optional<bool> acknowledged,
                      broker::LeaderEpoch epoch = 0) {
        const auto id = static_cast<std::int32_t>(offset);
        rig.see(
            client,
            {.connection = connection, .correlationId = id, .from = offset, .leaderEpoch = epoch, .records = records});
        if (acknowledged)
            rig.see(
                client,
                {.kind = Kind::Answered, .connection = connection, .correlationId = id, .acknowledged = *acknowledged});
    }

    /// Writes each key where `partitioner` puts it. Zero stands for partitions that the application chooses.
    static void writeKeys(Rig& rig, const Rig::Client& client, std::uint64_t connection, unsigned partitioner, int keys,
                          int partitions = 6, int knownPartitions = 0) {
        for (int i = 0; i < keys; ++i) {
            const std::string key = "customer-" + std::to_string(i);
            int partition = partitioner == 0 ? (i + static_cast<int>(connection)) % partitions : 0;
            while (partitioner != 0 &&
                   (broker::inspect::partitionersOf(broker::asBytes(key), partition,
                                                    knownPartitions != 0 ? knownPartitions : partitions) &
                    partitioner) == 0)
                ++partition;
            broker::protocol::RecordBatchBuilder builder({.producerId = 1});
            builder.append(1, broker::asBytes(key), broker::asBytes("value"));
            builder.append(1, std::nullopt, broker::asBytes("value"));
            const auto batch = builder.build();
            Rig::Observation seen{.connection = connection,
                                  .partition = {"orders", partition},
                                  .from = i,
                                  .producerId = 1,
                                  .partitionCount = partitions};
            broker::inspect::sampleBatch(*broker::protocol::RecordBatchView::parse(batch.bytes()), seen);
            rig.see(client, seen);
        }
    }

private slots:
    void saysNothingWithoutEvidence() { QVERIFY(Rig().findings().empty()); }

    void spellsTheFixForEachLibrary() {
        const std::vector<std::array<std::string, 3>> cases{
            {"a", "apache-kafka-java", "Set acks=all"},
            {"a", "confluent-kafka-python", "Set acks=all"},
            {"a", "kgo", "Use kgo.RequiredAcks(kgo.AllISRAcks())"},
            {"a", "sarama", "Set Producer.RequiredAcks = sarama.WaitForAll"},
            {"app@host (github.com/segmentio/kafka-go)", "", "Set Writer.RequiredAcks = kafka.RequireAll"},
            {"kafkajs", "", "Pass acks: -1 to send()"},
            {"a", "kafka-python", "Pass acks='all'"},
            {"aiokafka-producer-1", "", "Pass acks='all'"},
            {"a", "homemade", "Set acks=all (in Java's spelling; this client's library is unknown)"}};
        for (const auto& [name, software, fix] : cases) {
            Rig rig;
            rig.see(rig.client(name, 7, software), {.acks = 1});
            QCOMPARE(rig.level("weak-acks"), "warning");
            QCOMPARE(rig.finding("weak-acks").fix, fix);
        }
    }

    void doesNotPassWhatItMissed() {
        Rig rig;
        rig.see(rig.client("checkout"), {.producerId = 1});
        QCOMPARE(rig.level("weak-acks"), "passed");
        QCOMPARE(rig.level("no-idempotence"), "passed");
        for (const auto& finding : rig.checkup.findings(false))
            QCOMPARE(finding.level, Rig::Level::Unknown);
        rig.checkup.missed(rig.now, rig.now, 3);
        QCOMPARE(rig.level("weak-acks"), "unknown");
        QCOMPARE(rig.checkup.dropped(), 3);
    }

    void findsARetryWithOtherNeighbors() {
        Rig rig;
        const auto client = rig.client("checkout");
        store(rig, client, 1, 10, {1, 2}, false);
        QCOMPARE(rig.level("no-idempotence"), "warning");
        store(rig, client, 2, 12, {1, 2, 3}, true);
        const auto finding = rig.finding("no-idempotence");
        QCOMPARE(finding.level, Rig::Level::Error);
        QCOMPARE(finding.title, "1 batch from checkout is duplicated");
        QCOMPARE(finding.evidence.at(0).offsets, (std::vector<broker::Offset>{10, 12}));
        QCOMPARE(rig.checkup.takeDuplicates().size(), 1U);

        rig.entry({{"kind", "snapshot"}, {"rewound", true}});
        store(rig, client, 3, 20, {1, 2}, true);
        QCOMPARE(rig.finding("no-idempotence").title, finding.title);
        QVERIFY(rig.finding("no-idempotence").evidence.at(0).offsets.empty());
    }

    void asksTheNewLeaderWhetherBothCopiesSurvived() {
        for (const bool truncated : {false, true}) {
            Rig rig;
            const auto client = rig.client("checkout");
            store(rig, client, 1, 10, {1}, std::nullopt);
            rig.checkup.brokerDown(1, ++rig.now);
            store(rig, client, 2, 15, {1}, true, 1);
            rig.epochs = {{10, truncated ? 1 : 0}, {15, 1}};
            QCOMPARE(rig.level("no-idempotence"), truncated ? "warning" : "error");
        }
    }

    void identicalMessagesAreNoDuplicates() {
        Rig rig;
        const auto client = rig.client("checkout");
        store(rig, client, 1, 10, {1}, true);
        store(rig, client, 1, 11, {1}, true);
        store(rig, client, 2, 12, {1}, true);
        rig.checkup.brokerDown(1, ++rig.now);
        store(rig, client, 3, 13, {1}, true);
        store(rig, client, 3, 14, {2}, false);
        store(rig, rig.client("checkout", 8), 4, 15, {2}, true);
        QCOMPARE(rig.level("no-idempotence"), "warning");
    }

    void countsShortLivedProducersByProcess() {
        const auto levelOf = [](int producers, int batches, broker::WallMs pauseMs, bool sameProcess) {
            Rig rig;
            for (int i = 0; i < producers; ++i, rig.now += pauseMs)
                for (int n = 0; n < batches; ++n)
                    rig.see(rig.client("producer-" + std::to_string(i), sameProcess ? 7 : 100 + i), {.producerId = i});
            return rig.level("producer-churn");
        };
        QCOMPARE(levelOf(20, 2, 100, true), "warning");
        QCOMPARE(levelOf(600, 1, 100, true), "warning");
        QCOMPARE(levelOf(19, 2, 100, true), "passed");
        QCOMPARE(levelOf(30, 3, 100, true), "passed");
        QCOMPARE(levelOf(30, 1, 4000, true), "passed");
        QCOMPARE(levelOf(30, 1, 100, false), "passed");
    }

    void reconnectingIsNoChurn() {
        const auto levelOf = [](bool byBroker, std::int32_t pid) {
            Rig rig;
            for (std::uint64_t i = 1; i <= 30; ++i) {
                store(rig, rig.client("rdkafka", pid), i, static_cast<broker::Offset>(i), {i}, true);
                rig.see(rig.client("rdkafka", pid), {.kind = Kind::Closed, .connection = i, .byBroker = byBroker});
            }
            return rig.level("producer-churn");
        };
        QCOMPARE(levelOf(false, 7), "warning");
        QCOMPARE(levelOf(true, 7), "passed");
        QCOMPARE(levelOf(false, 0), "unknown");
    }

    void hashesKeysAsTheClientsDo() {
        using namespace broker::inspect;
        constexpr std::int32_t kAll = std::numeric_limits<std::int32_t>::max();
        // The known hashes are -790332482, 0xcbf43926 and 0xbf9cf968.
        QCOMPARE(partitionersOf(broker::asBytes("foobar"), -790332482 & kAll, kAll), kMurmur2);
        QCOMPARE(partitionersOf(broker::asBytes("123456789"), 0xcbf43926U % kAll, kAll), kCrc32);
        QCOMPARE(partitionersOf(broker::asBytes("foobar"), -static_cast<std::int32_t>(0xbf9cf968U), kAll), kFnv1a);
    }

    void namesTheMixedPartitioners() {
        Rig rig;
        writeKeys(rig, rig.client("stock", 8, "librdkafka"), 1, broker::inspect::kCrc32, 20);
        writeKeys(rig, rig.client("billing"), 2, broker::inspect::kMurmur2, 20);
        const auto finding = rig.finding("mixed-partitioners");
        QCOMPARE(finding.level, Rig::Level::Error);
        QVERIFY(finding.detail.starts_with("billing uses murmur2 and stock uses CRC32"));
        QCOMPARE(finding.fix, "Set partitioner=murmur2_random");
        QCOMPARE(finding.clientName, "stock");
    }

    void chosenAndAddedPartitionsAreNoMistake() {
        for (int partitions = 2; partitions <= 12; ++partitions) {
            for (const int keys : {1, 2, 3, 5, 30}) {
                Rig rig;
                writeKeys(rig, rig.client("a"), 1, broker::inspect::kMurmur2, keys, partitions);
                writeKeys(rig, rig.client("b"), 2, 0, keys, partitions);
                writeKeys(rig, rig.client("c"), 3, 0, keys, partitions);
                QVERIFY(rig.level("mixed-partitioners") != "error");
                writeKeys(rig, rig.client("a"), 1, broker::inspect::kMurmur2, keys, partitions + 1, partitions);
                writeKeys(rig, rig.client("d"), 4, broker::inspect::kMurmur2, keys, partitions + 1);
                QVERIFY(rig.level("mixed-partitioners") != "error");
            }
        }
    }
};

SAMSA_TEST(CheckupProducersTest)
#include "checkup_producers_test.moc"
