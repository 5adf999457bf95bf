// Requests that are small but would be expensive to answer.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/group_handlers.h"
#include "embedded-broker/handlers/register.h"
#include "embedded-broker/protocol/messages/describe_configs_request.h"
#include "embedded-broker/protocol/messages/describe_configs_response.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/describe_groups_response.h"
#include "embedded-broker/protocol/messages/list_config_resources_request.h"
#include "embedded-broker/protocol/messages/list_config_resources_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "tests/embedded-broker/groups/fake_offsets_log.h"
#include "tests/embedded-broker/handlers/replica_handlers_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>

using namespace broker;
using protocol::KafkaError;

namespace {

constexpr int kMentions = 200;
constexpr std::ptrdiff_t kAnswered = 33; // the first mention and 32 repeats

std::ptrdiff_t countWith(const auto& results, KafkaError error) {
    return std::ranges::count_if(results, [&](const auto& each) { return each.errorCode == protocol::code(error); });
}

/// A broker with the topic "t" that coordinates every group.
struct LimitsRig : tests::ReplicaHandlersRig {
    groups::FakeOffsetsLog offsets{*storage.scheduler};
    groups::GroupCoordinator coordinator{{}, *storage.scheduler, *random, offsets};
    Uuid topicId = createTopic("t");

    LimitsRig() {
        handlers::addMetadataHandler(table);
        handlers::addDescribeConfigsHandlers(table);
        handlers::addGroupHandlers(table);
        coordinator.setPartitionCount(1);
        coordinator.elected(0, 1);
        storage.settle();
        context->groups = &coordinator;
    }
    static protocol::OffsetCommitRequest commitOf(const std::string& group, std::size_t times) {
        protocol::OffsetCommitRequest request;
        request.groupId = group;
        request.topics.emplace_back().name = "t";
        request.topics.back().partitions.resize(times);
        return request;
    }
};

} // namespace

class RequestLimitsTest : public QObject {
    Q_OBJECT
private slots:
    void metadataAnswersEachTopicOnce() {
        LimitsRig rig;
        protocol::MetadataRequest byName;
        protocol::MetadataRequest byId;
        byName.allowAutoTopicCreation = false;
        for (int i = 0; i < kMentions; ++i) {
            byName.topics->emplace_back().name = i % 2 == 0 ? "t" : "missing";
            byId.topics->emplace_back().topicId = rig.topicId;
            byId.topics->back().name = std::to_string(i);
        }
        QCOMPARE(rig.call<protocol::MetadataResponse>(byName, 12).topics.size(), std::size_t{2});
        QCOMPARE(rig.call<protocol::MetadataResponse>(byId, 12).topics.size(), std::size_t{1});
    }

    void configsAreNotRepeatedWithoutEnd() {
        LimitsRig rig;
        protocol::DescribeConfigsRequest request;
        request.resources.emplace_back().resourceType = 2;
        request.resources.back().resourceName = "t";
        request.resources.resize(kMentions, request.resources.back());
        const auto results = rig.call<protocol::DescribeConfigsResponse>(request, 4).results;
        QCOMPARE(countWith(results, KafkaError::None), kAnswered);
        QCOMPARE(countWith(results, KafkaError::InvalidRequest), kMentions - kAnswered);

        protocol::ListConfigResourcesRequest list;
        list.resourceTypes.assign(kMentions, 2);
        QCOMPARE(rig.call<protocol::ListConfigResourcesResponse>(list, 1).configResources.size(), std::size_t{1});
    }

    void groupsAndOffsetsAreNotRepeatedWithoutEnd() {
        LimitsRig rig;
        const auto committed = rig.call<protocol::OffsetCommitResponse>(LimitsRig::commitOf("g", 1), 8);
        QCOMPARE(countWith(committed.topics.at(0).partitions, KafkaError::None), 1);

        protocol::DescribeGroupsRequest describe;
        describe.groups.assign(kMentions, "g");
        QCOMPARE(countWith(rig.call<protocol::DescribeGroupsResponse>(describe, 5).groups, KafkaError::None),
                 kAnswered);

        protocol::OffsetFetchRequest many;
        many.groups.emplace_back().groupId = "g";
        many.groups.back().topics.reset();
        many.groups.resize(kMentions, many.groups.back());
        QCOMPARE(countWith(rig.call<protocol::OffsetFetchResponse>(many, 8).groups, KafkaError::None), kAnswered);

        protocol::OffsetFetchRequest partitions;
        partitions.groupId = "g";
        partitions.topics.emplace().emplace_back().name = "t";
        partitions.topics->back().partitionIndexes.assign(kMentions, 0);
        const auto fetched = rig.call<protocol::OffsetFetchResponse>(partitions, 7);
        QCOMPARE(countWith(fetched.topics.at(0).partitions, KafkaError::None), kAnswered);
    }

    void aCommitRecordsTheTopicId() {
        LimitsRig rig;
        rig.call<protocol::OffsetCommitResponse>(LimitsRig::commitOf("g", 1), 8);
        QVERIFY(rig.coordinator.fetchOffsets("g").offsets.at({"t", 0}).topicId == rig.topicId);
    }
};

SAMSA_TEST(RequestLimitsTest)
#include "request_limits_test.moc"
