// What is asked of a cluster once in a while finds the broker that can answer, and waits for what passes.
#include "models/wire/admin_client.h"

#include "embedded-broker/protocol/messages/consumer_group_describe_response.h"
#include "embedded-broker/protocol/messages/describe_acls_request.h"
#include "embedded-broker/protocol/messages/describe_acls_response.h"
#include "embedded-broker/protocol/messages/find_coordinator_request.h"
#include "embedded-broker/protocol/messages/find_coordinator_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "models/wire/access_client.h"
#include "tests/support/loopback.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QTest>

#include <unistd.h>

using namespace models;
using namespace models::wire;
using namespace broker::protocol;
using namespace Qt::StringLiterals;
using tests::frameOf;
using tests::WireBroker;

namespace {

client::ClientConfig configOf(const WireBroker& broker) {
    return {QString::fromStdString(broker.address()), {}, {}};
}

} // namespace

class AdminClientTest : public QObject {
    Q_OBJECT
private slots:
    void aNewLeaderIsAskedAgainUntilItKnowsItsEnd() {
        WireBroker broker;
        broker.logs[0].push_back({0, 7, {}});
        broker.unavailableOffsets = 2;
        broker.start();
        const auto ends = AdminClient(configOf(broker)).offsets({{{u"orders"_s, 0}, client::OffsetAt::Latest}});
        QVERIFY(ends && !ends->first().error);
        QCOMPARE(ends->first().offset, 7);
    }

    /// As in Confluent's "Access control lists for Confluent Cloud", a principal comes back as a number unless the
    /// filter is UserV2:*.
    void confluentCloudsAclsHaveTheAccountsFormOfTheFile() {
        WireBroker broker;
        broker.versions = {{3, {0, 9}}, {18, {0, 0}}, {29, {1, 2}}};
        broker.onOther = [](const RequestHead& head, Reader& reader) {
            const auto request = DescribeAclsRequest::decode(reader, head.apiVersion).value();
            DescribeAclsResponse response;
            auto& resource = response.resources.emplace_back();
            resource.resourceType = 2;
            resource.resourceName = "orders";
            resource.patternType = 3;
            auto& acl = resource.acls.emplace_back();
            acl.principal = request.principalFilter == "UserV2:*" ? "User:sa-abc123" : "User:104233";
            acl.host = "*";
            acl.operation = acl.permissionType = 3;
            return frameOf(response, head.apiVersion, head.correlationId);
        };
        broker.start();
        auto config = configOf(broker);
        config.set(u"provider.name"_s, u"confluent"_s);
        AccessClient access(config);
        constexpr std::chrono::seconds kTimeout(20);
        const auto byId = access.acls(kTimeout).value();
        QCOMPARE(byId.at(0).principal, u"User:sa-abc123"_s);
        auto byNumber = byId;
        byNumber[0].principal = u"User:104233"_s;
        QCOMPARE(access.aclsLike(byId, kTimeout).value(), byId);
        QCOMPARE(access.aclsLike(byNumber, kTimeout).value(), byNumber);
        QVERIFY(!access.aclsLike(byId + byNumber, kTimeout));
    }

    /// The first server is down, the coordinator moves, and then it still reads its log.
    void aCoordinatorIsFoundAndWaitedFor() {
        const auto free = tests::listenOnLoopback();
        ::close(free.fd);
        std::atomic<int> found{0}, asked{0};
        WireBroker old(1), fresh(2);
        old.peers = {&fresh};
        old.versions = fresh.versions = {{3, {0, 9}}, {9, {8, 9}}, {10, {0, 3}}, {18, {0, 0}}};
        old.onOther = [&](const RequestHead& head, Reader&) -> std::vector<std::byte> {
            if (head.apiKey != FindCoordinatorRequest::kApiKey)
                return {};
            const auto& coordinator = ++found == 1 ? old : fresh;
            FindCoordinatorResponse response;
            response.nodeId = coordinator.id();
            response.host = "127.0.0.1";
            response.port = coordinator.port();
            return frameOf(response, head.apiVersion, head.correlationId);
        };
        fresh.onOther = old.onOther;
        old.groupFetchCodes = {16};
        fresh.groupFetchCodes = {14, 14};
        fresh.groups["billing"] = {{0, 42}};
        old.start();
        fresh.start();
        AdminClient admin(client::ClientConfig{
            u"127.0.0.1:%1,%2"_s.arg(free.port).arg(QString::fromStdString(old.address())), {}, {}});
        const auto committed = admin.committed(u"billing"_s);
        QVERIFY2(committed, committed ? "" : qPrintable(committed.error().toString()));
        QCOMPARE(committed->size(), 1);
        QCOMPARE(committed->first().offset, 42);
        QVERIFY(old.groupFetchCodes.empty() && fresh.groupFetchCodes.empty());
    }

    /// Kafka before 4.0 waits for a transaction only where the partition is named: asked for all of a group, it says
    /// that there is nothing.
    void aTransactionThatEndsIsWaitedFor() {
        int pending = 3;
        bool stableAsked = true;
        WireBroker broker;
        broker.versions = {{3, {0, 9}}, {9, {0, 7}}, {10, {0, 3}}, {18, {0, 0}}}; // as Kafka 2.8 has them
        broker.onOther = [&](const RequestHead& head, Reader&) -> std::vector<std::byte> {
            FindCoordinatorResponse response;
            response.nodeId = broker.id();
            response.host = "127.0.0.1";
            response.port = broker.port();
            return frameOf(response, head.apiVersion, head.correlationId);
        };
        broker.onOffsetFetch = [&](const OffsetFetchRequest& request, OffsetFetchResponse& response) {
            stableAsked = stableAsked && request.requireStable;
            response.topics.clear();
            if (!request.topics)
                return;
            auto& topic = response.topics.emplace_back();
            topic.name = request.topics->front().name;
            for (const auto index : request.topics->front().partitionIndexes) {
                auto& partition = topic.partitions.emplace_back();
                partition.partitionIndex = index;
                partition.committedOffset = pending > 0 ? -1 : 7;
                partition.errorCode = pending > 0 ? 88 : 0; // UNSTABLE_OFFSET_COMMIT
            }
            pending = std::max(0, pending - 1);
        };
        broker.start();
        AdminClient admin(configOf(broker));
        const auto stable = admin.stableCommitted(u"samsa-replay-r"_s, {{u"orders"_s, 0}, {u"orders"_s, 1}});
        QVERIFY2(stable, stable ? "" : qPrintable(stable.error().toString()));
        QCOMPARE(stable->size(), 2);
        QCOMPARE(stable->last().offset, 7);
        QVERIFY(stableAsked);
        QCOMPARE(pending, 0);
    }

    /// librdkafka before 2.10 calls them dead, without members: they could not be deleted, and a reset saw nobody.
    void aGroupOfTheConsumerProtocolHasItsMembers() {
        WireBroker broker;
        broker.versions = {{3, {0, 9}}, {10, {0, 3}}, {18, {0, 0}}, {69, {0, 1}}};
        broker.onOther = [&](const RequestHead& head, Reader&) -> std::vector<std::byte> {
            if (head.apiKey == FindCoordinatorRequest::kApiKey) {
                FindCoordinatorResponse response;
                response.nodeId = broker.id();
                response.host = "127.0.0.1";
                response.port = broker.port();
                return frameOf(response, head.apiVersion, head.correlationId);
            }
            ConsumerGroupDescribeResponse response;
            auto& group = response.groups.emplace_back();
            group.groupId = "billing";
            group.groupState = "Stable";
            group.members.emplace_back().clientId = "shop-1";
            return frameOf(response, head.apiVersion, head.correlationId);
        };
        broker.start();
        const auto group = AdminClient(configOf(broker)).group(u"billing"_s);
        QVERIFY2(group, group ? "" : qPrintable(group.error().toString()));
        QCOMPARE(group->state, u"Stable"_s);
        QCOMPARE(group->members.size(), 1);
        QCOMPARE(group->members.first().clientId, u"shop-1"_s);
    }

    void whoIsCancelledDoesNotWait() {
        WireBroker broker;
        broker.stopped = true;
        broker.start();
        AdminClient admin(configOf(broker));
        std::jthread canceller([&admin] { admin.cancel(); });
        QVERIFY(admin.metadata().error().code == ErrorCode::Cancelled);
        QVERIFY(!admin.groups());
    }
};

SAMSA_TEST(AdminClientTest)
#include "admin_client_test.moc"
