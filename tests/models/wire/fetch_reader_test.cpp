// The reader behind the message list, against brokers that throttle, move partitions and delete messages.
#include "models/wire/fetch_reader.h"

#include "embedded-broker/protocol/record_batch.h"
#include "models/wire/admin_client.h"
#include "tests/support/product_versions.h"
#include "tests/support/test_registry.h"

using namespace models;
using namespace std::chrono_literals;
using tests::WireBroker;

class FetchReaderTest : public QObject {
    Q_OBJECT

    /// Offsets 0 to 99, in batches of ten with one codec after another.
    static void fill(WireBroker& broker, int partition = 0) {
        for (int first = 0; first < 100; first += 10) {
            broker::protocol::BatchOptions options;
            options.baseOffset = first;
            options.codec = static_cast<broker::protocol::Codec>(first / 10 % 5);
            broker::protocol::RecordBatchBuilder builder(options);
            for (int i = first; i < first + 10; ++i)
                builder.append(1000 + i, std::nullopt, broker::asBytes(std::to_string(i)));
            const auto built = builder.build();
            broker.logs[partition].push_back({first, first + 10, {built.bytes().begin(), built.bytes().end()}});
        }
    }
    static std::unique_ptr<client::RecordReader> open(const WireBroker& broker, qint64 from, bool strict = false) {
        auto reader =
            wire::openReader({QString::fromStdString(broker.address()), {}, {}}, u"orders"_qs, false, strict).value();
        (void)reader->assign({{0, from}});
        return reader;
    }
    struct Read {
        QList<int> values;
        std::optional<Error> error;
        bool throttled = false;
    };
    /// To the end of a partition, or to an error that does not pass.
    static Read read(client::RecordReader& reader) {
        Read all;
        for (const QDeadlineTimer deadline(60'000); !all.error && !deadline.hasExpired();) {
            const auto batch = reader.poll(7, 1 << 20, 10ms).value();
            for (const auto& record : batch.records)
                all.values.append(record.value->toInt());
            for (const auto& error : batch.failed)
                if (error.code != ErrorCode::Unreachable)
                    all.error = error;
            all.throttled = all.throttled || batch.throttled > 0ms;
            if (!batch.endReached.isEmpty())
                break;
        }
        return all;
    }
    static QList<int> range(int from, int to) {
        QList<int> all(to - from);
        std::iota(all.begin(), all.end(), from);
        return all;
    }

private slots:
    void readsEveryProduct_data() { tests::addProductRows(); }
    void readsEveryProduct() {
        QFETCH(decltype(WireBroker::versions), versions);
        WireBroker broker;
        broker.versions = versions;
        broker.groups["payments"] = {{0, 60}};
        fill(broker);
        broker.start();
        const auto reader = open(broker, 15);
        QCOMPARE(reader->extent(0, 60s).value().second, 100);
        QCOMPARE(read(*reader).values, range(15, 100));
        QCOMPARE(broker.connections.load(), 1);

        wire::AdminClient admin({QString::fromStdString(broker.address()), {}, {}});
        QCOMPARE(admin.offsets({{{u"orders"_qs, 0}, client::OffsetAt::Latest}}).value().first().offset, 100);
        QCOMPARE(admin.groups().value().first().id, u"payments"_qs);
    }

    void aSmallBatchCannotTakeMuchMemory() {
        WireBroker broker;
        fill(broker);
        broker::protocol::RecordBatchBuilder builder({.baseOffset = 100, .codec = broker::protocol::Codec::Zstd});
        builder.append(1000, std::nullopt, broker::asBytes(std::string(20 << 20, 'x')));
        const auto built = builder.build();
        broker.logs[0].push_back({100, 101, {built.bytes().begin(), built.bytes().end()}});
        broker.start();
        const auto found = read(*open(broker, 0));
        QCOMPARE(found.values, range(0, 100));
        QVERIFY(found.error && found.error->why.contains(u"more than"));
    }

    void theExtentsOfManyPartitionsTakeTwoRequests() {
        WireBroker broker;
        for (int partition = 0; partition < 5; ++partition)
            fill(broker, partition);
        broker.start();
        const auto reader =
            wire::openReader({QString::fromStdString(broker.address()), {}, {}}, u"orders"_qs, true).value();
        const auto extents = wire::committedExtents(*reader, u"orders"_qs, {0, 2, 3, 4}, 60s).value();
        QCOMPARE(extents.keys(), (QList<int>{0, 2, 3, 4}));
        for (const auto& extent : extents)
            QCOMPARE(extent, (std::pair<qint64, qint64>(0, 100)));
        QCOMPARE(broker.offsetRequests.load(), 2);
        QVERIFY(!wire::committedExtents(*reader, u"orders"_qs, {0, 7}, 0s));
    }

    void aSeekDiscardsWhatWasOnItsWay() {
        WireBroker broker;
        fill(broker);
        broker.start();
        const auto reader = open(broker, 50);
        QVERIFY(reader->topicState(60s));
        broker.stopped = true;
        QVERIFY(reader->poll(1, 1, 0ms)->records.isEmpty());
        QVERIFY(reader->restart({0, 5}));
        broker.stopped = false;
        QCOMPARE(read(*reader).values, range(5, 100));
    }

    void waitsOutAQuota() {
        WireBroker broker;
        fill(broker);
        broker.throttledFetches = 4;
        broker.throttleMs = 200;
        broker.start();
        const auto all = read(*open(broker, 0));
        QCOMPARE(all.values, range(0, 100));
        QVERIFY(all.throttled);
        const auto lock = broker.lock();
        QCOMPARE(broker.fetchesTooEarly, 0);
    }

    void givesRemoteStorageTime() {
        int waitMs = 0;
        WireBroker broker;
        fill(broker);
        broker.rawFetch = [&waitMs](const auto& request, auto&) {
            waitMs = request.maxWaitMs;
            return false;
        };
        broker.onFetch = [&waitMs](int, std::int64_t, auto& answer) {
            if (waitMs < 2000)
                answer.records = broker::protocol::Records(broker::Slice());
        };
        broker.start();
        QCOMPARE(read(*open(broker, 0)).values, range(0, 100));
    }

    void followsALeaderThatDied() {
        WireBroker first(1), second(2);
        fill(first);
        fill(second);
        first.peers = {&second};
        second.start();
        first.start();
        const auto reader = open(first, 0);
        QVERIFY(reader->topicState(60s));
        first.stop();
        QCOMPARE(read(*reader).values, range(0, 100));
    }

    void deletedMessagesAreSkippedUnlessStrict() {
        WireBroker broker;
        fill(broker);
        broker.logStart = 35;
        broker.start();
        QCOMPARE(read(*open(broker, 0)).values, range(35, 100));
        const auto strict = read(*open(broker, 0, true));
        QVERIFY(strict.values.isEmpty() && strict.error && client::RecordReader::isGone(*strict.error));
    }

    void nothingIsCopiedPastDamage() {
        WireBroker broker;
        fill(broker);
        broker.logs[0][5].bytes.back() ^= std::byte{1};
        broker.start();
        const auto all = read(*open(broker, 0, true));
        QCOMPARE(all.values, range(0, 50));
        QVERIFY(all.error && all.error->code == ErrorCode::Corrupt);
    }
};

SAMSA_TEST(FetchReaderTest)
#include "fetch_reader_test.moc"
