#include "embedded-broker/handlers/fetched_ranges.h"
#include "embedded-broker/protocol/messages/fetch_request.h"
#include "embedded-broker/protocol/messages/fetch_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "tests/embedded-broker/handlers/replica_handlers_rig.h"
#include "tests/support/fake_disk.h"
#include "tests/support/test_registry.h"

#include <QTest>

class FetchedRangesTest : public QObject {
    Q_OBJECT

    struct RangeRecorder final : broker::handlers::ClientObserver {
        std::string events;

        void requested(const broker::handlers::RequestContext&) override {}
        void answered(const broker::handlers::Origin&, std::int32_t, const broker::Payload*,
                      broker::handlers::FaultMark) override {}
        void closed(const broker::handlers::Origin&, bool, std::int32_t) override {}
        void stored(const broker::handlers::RequestContext&, std::int16_t, const broker::TopicPartition&,
                    const broker::Slice&, broker::Offset base) override {
            events += "stored " + std::to_string(base) + ";";
        }
        void fetched(const broker::handlers::RequestContext&, const broker::TopicPartition&, broker::Offset from,
                     broker::Offset next, bool) override {
            events += "fetched " + std::to_string(from) + " to " + std::to_string(next) + ";";
        }
    };

private slots:
    void aBatchIsReportedOnceWhenItIsAppendedAndAgainWhenItIsFetched() {
        namespace wire = broker::protocol;
        RangeRecorder observer;
        tests::ReplicaHandlersRig rig;
        rig.context->observer = &observer;
        const auto produce = [&rig](const std::string& topic, std::int16_t acks, std::int32_t sequence) {
            wire::RecordBatchBuilder builder({.producerId = 1, .producerEpoch = 0, .baseSequence = sequence});
            builder.append(wire::kNoTimestamp, std::nullopt, broker::asBytes("a"));
            builder.append(wire::kNoTimestamp, std::nullopt, broker::asBytes("b"));
            wire::ProduceRequest request;
            request.acks = acks;
            request.timeoutMs = 1000;
            request.topicData.emplace_back().name = topic;
            request.topicData[0].partitionData.emplace_back().records = builder.build();
            const auto pending = rig.ask<wire::ProduceResponse>(request, 9, "shop", false);
            rig.storage.settle();
            return pending.answered();
        };
        rig.createTopic("replicated", {1, 2, 3});
        QVERIFY(!produce("replicated", -1, 0)); // The followers never fetch it.
        QCOMPARE(std::exchange(observer.events, {}), "stored 0;");

        rig.createTopic("t");
        QVERIFY(produce("t", -1, 0));
        QVERIFY(produce("t", -1, 0)); // A repeated batch.
        QVERIFY(produce("t", -1, 9)); // A refused one.
        produce("t", 0, 2);
        wire::FetchRequest fetch;
        fetch.topics.emplace_back().topic = "t";
        fetch.topics[0].partitions.emplace_back().partitionMaxBytes = 1000;
        fetch.topics[0].partitions[0].fetchOffset = 1;
        rig.ask<wire::FetchResponse>(fetch, 12, "shop", false);
        rig.storage.settle();
        QCOMPARE(observer.events, "stored 0;stored 2;fetched 1 to 4;");
    }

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
