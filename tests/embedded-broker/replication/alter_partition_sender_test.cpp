#include "embedded-broker/replication/alter_partition_sender.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::replication;

namespace {

/// Accepts everything, in a later turn.
struct AgreeingController final : ControllerLink {
    void alterPartition(const protocol::AlterPartitionRequest& request, OnAltered done) override {
        protocol::AlterPartitionResponse response;
        auto& topic = response.topics.emplace_back();
        topic.topicId = request.topics.at(0).topicId;
        for (const auto& partition : request.topics.at(0).partitions)
            topic.partitions.emplace_back().partitionIndex = partition.partitionIndex;
        sizes.push_back(topic.partitions.size());
        scheduler.post([response, done = std::move(done)]() mutable { done(response); });
    }
    tests::ManualScheduler scheduler;
    std::vector<std::size_t> sizes;
};

} // namespace

class AlterPartitionSenderTest : public QObject {
    Q_OBJECT
private slots:
    void manyProposalsGoInPortions() {
        AgreeingController controller;
        int accepted = 0;
        AlterPartitionSender sender(
            {.scheduler = controller.scheduler,
             .link = controller,
             .self = 1,
             .selfEpoch = [] { return BrokerEpoch{1}; },
             .answered = [&](const auto&, AlterIsrResult result, const auto&,
                             const auto&) { accepted += result == AlterIsrResult::Accepted ? 1 : 0; }});
        for (PartitionIndex index = 0; index < 2500; ++index)
            sender.propose({reservedUuid(9), index}, {});
        controller.scheduler.run();
        QCOMPARE(controller.sizes, (std::vector<std::size_t>{500, 500, 500, 500, 500}));
        QCOMPARE(accepted, 2500);
    }
};

SAMSA_TEST(AlterPartitionSenderTest)
#include "alter_partition_sender_test.moc"
