// A session on brokers of other makers and ages, on many of them, far away, without rights: what can be known is, and
// what cannot is said.
#include "models/session/cluster_session.h"

#include "embedded-broker/protocol/messages/consumer_group_describe_request.h"
#include "embedded-broker/protocol/messages/consumer_group_describe_response.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_request.h"
#include "embedded-broker/protocol/messages/describe_log_dirs_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_request.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/wire/wire_client.h"
#include "tests/support/product_versions.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QTest>

using namespace models;
using namespace models::session;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using tests::WireBroker;

namespace protocol = broker::protocol;

namespace {

constexpr int kWaitMs = 60'000;
using Versions = std::map<std::int16_t, std::pair<std::int16_t, std::int16_t>>;

SessionConfig configOf(const WireBroker& broker) {
    SessionConfig config;
    config.client.bootstrapServers = QString::fromStdString(broker.address());
    config.cadence = Cadence::local();
    return config;
}

/// Messages 0 to 99 in partition 0; "payments" has read 60 of them.
void fill(WireBroker& broker) {
    broker.logs[0].push_back({0, 100, {}});
    broker.groups["payments"] = {{0, 60}};
}

const Group* groupIn(const ClusterSession& session, const QString& id) {
    return session.groups() ? session.groups()->find(id) : nullptr;
}
const Topic* ordersIn(const ClusterSession& session) {
    return session.topics() ? session.topics()->find(u"orders"_s) : nullptr;
}
bool hasError(const QList<PartError>& errors, ErrorCode code) {
    return std::ranges::any_of(errors, [code](const auto& each) { return each.error.code == code; });
}

} // namespace

class EveryKafkaTest : public QObject {
    Q_OBJECT
private slots:
    void itsNumbersAreKnown_data() { tests::addProductRows(); }
    void itsNumbersAreKnown() {
        QFETCH(Versions, versions);
        WireBroker broker;
        broker.versions = versions;
        fill(broker);
        broker.start();
        ClusterSession session(configOf(broker));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->lag == 40,
                                 kWaitMs);
        QCOMPARE(groupIn(session, u"payments"_s)->partitions.first().committed, 60);
        QTRY_VERIFY_WITH_TIMEOUT(ordersIn(session) && ordersIn(session)->messages == 100, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(hasError(session.brokers().errors, ErrorCode::Unsupported),
                                 kWaitMs); // sizes on disk: said, not taken for none
        QCOMPARE(session.brokers()->brokers.first().bytes, -1);
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Good, kWaitMs);
        QVERIFY(session.health().quorum.state == QuorumState::NotVisible);
    }

    /// A gateway may announce the request and still drop it.
    void aServiceThatDropsRequestsForTheQuorumIsHealthy() {
        WireBroker broker;
        broker.versions = {{1, {4, 12}}, {2, {1, 6}},  {3, {0, 12}}, {9, {1, 7}},
                           {15, {0, 5}}, {16, {0, 4}}, {18, {0, 3}}, {55, {0, 1}}};
        fill(broker);
        broker.start();
        ClusterSession session(configOf(broker));
        bool wasRed = false;
        connect(&session, &ClusterSession::brokersChanged, &session,
                [&] { wasRed = wasRed || session.health().level == HealthLevel::Bad; });
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(session.health().level == HealthLevel::Good, kWaitMs);
        QVERIFY(session.health().quorum.state == QuorumState::NotVisible);
        QVERIFY(!wasRed);
    }

    void librdkafkaAlsoNeedsAnAnswerFromEachBroker() {
        WireBroker first(1), second(2);
        const QByteArray certificate = first.useTls("127.0.0.1");
        first.logs = {{0, {}}, {1, {}}};
        first.leaders = {{0, 1}, {1, 2}};
        first.peers = {&second};
        second.start();
        first.start();
        second.stop(); // The first broker keeps listing it.
        auto config = configOf(first);
        config.client.set(u"security.protocol"_s, u"SSL"_s);
        config.client.set(u"ssl.ca.pem"_s, QString::fromLatin1(certificate));
        config.client.set(u"ssl.providers"_s, u"default"_s);
        QVERIFY(!wire::WireClient::supportsConfig(config.client));
        ClusterSession session(config);
        session.connectToCluster();
        QTRY_COMPARE_WITH_TIMEOUT(session.health().downIds, QList<int>{2}, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(session.brokers()->find(1)->state == BrokerState::Up, kWaitMs);
        QVERIFY(session.health().quorum.state == QuorumState::NotVisible);
        QCOMPARE(session.health().offline.value, 1);
    }

    void redpandasTieredStorageIsNotOnTheBrokersDisk() {
        WireBroker broker;
        broker.versions = {{1, {4, 12}}, {2, {1, 6}},  {3, {0, 12}}, {9, {1, 7}},
                           {15, {0, 5}}, {16, {0, 4}}, {18, {0, 3}}, {35, {0, 1}}};
        fill(broker);
        broker.onOther = [](const protocol::RequestHead& head, protocol::Reader&) {
            protocol::DescribeLogDirsResponse response;
            for (const auto& [path, bytes] :
                 {std::pair("/var/lib/redpanda", 1000), std::pair("remote://logs", 90'000)}) {
                auto& directory = response.results.emplace_back();
                directory.logDir = path;
                directory.topics.emplace_back().name = "orders";
                directory.topics[0].partitions.emplace_back().partitionSize = bytes;
            }
            return tests::frameOf(response, head.apiVersion, head.correlationId);
        };
        broker.start();
        ClusterSession session(configOf(broker));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(ordersIn(session) && ordersIn(session)->bytes > 0, kWaitMs);
        QCOMPARE(ordersIn(session)->bytes, 1000);
        QCOMPARE(session.brokers()->find(1)->bytes, 1000);
    }

    void aHundredBrokers() {
        std::vector<std::unique_ptr<WireBroker>> brokers;
        for (int id = 1; id <= 100; ++id)
            brokers.push_back(std::make_unique<WireBroker>(id));
        for (int id = 1; id <= 100; ++id) {
            auto& broker = *brokers[static_cast<std::size_t>(id - 1)];
            for (int partition = 0; partition < 100; ++partition) {
                broker.leaders[partition] = partition + 1;
                broker.logs[partition];
            }
            broker.logs[id - 1].push_back({0, 10, {}});
            broker.groups["group-" + std::to_string(id)] = {{id - 1, 4}};
            for (const auto& other : brokers)
                if (other->id() != id)
                    broker.peers.push_back(other.get());
        }
        for (const auto& broker : brokers)
            broker->start();
        ClusterSession session(configOf(*brokers[0]));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(ordersIn(session) && ordersIn(session)->messages == 1000, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(session.groups() && session.groups()->groups.size() == 100, kWaitMs);
        // Each group has 6 unread messages where it committed. It has no commit in the other 99 partitions, whose 10
        // messages each it may or may not read.
        const auto hasItsLag = [](const Group& group) {
            return group.lag == 6 + 99 * 10 && group.lagCertainty.kind == Certainty::Kind::AtMost &&
                   std::ranges::count_if(group.partitions,
                                         [](const auto& each) { return each.committed == 4 && each.lag == 6; }) == 1;
        };
        QTRY_VERIFY_WITH_TIMEOUT(std::ranges::all_of(session.groups()->groups, hasItsLag), kWaitMs);
        QCOMPARE(session.groups()->totalLag().value, 100 * 996);
    }

    /// 300 ms to and fro: connecting takes longer than any of the questions may.
    void farAway() {
        WireBroker broker;
        const QByteArray certificate = broker.useTls("127.0.0.1");
        broker.plainUsers = {{"me", "secret"}};
        broker.distance = 300ms;
        fill(broker);
        broker.start();
        auto config = configOf(broker);
        for (const auto& [name, value] :
             std::initializer_list<std::pair<QString, QString>>{{u"security.protocol"_s, u"SASL_SSL"_s},
                                                                {u"sasl.mechanism"_s, u"PLAIN"_s},
                                                                {u"sasl.username"_s, u"me"_s},
                                                                {u"sasl.password"_s, u"secret"_s},
                                                                {u"ssl.ca.pem"_s, QString::fromLatin1(certificate)}})
            config.client.set(name, value);
        ClusterSession session(config);
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->lag == 40,
                                 kWaitMs);
        QVERIFY(session.state() == SessionState::Connected);
    }

    void whatALoginMayNotSeeIsSaid() {
        WireBroker broker;
        broker.versions = {{1, {4, 12}}, {2, {1, 6}},  {3, {0, 12}}, {9, {1, 7}},
                           {15, {0, 5}}, {16, {0, 4}}, {18, {0, 3}}, {35, {0, 1}}};
        broker.onMetadata = [](protocol::MetadataResponse& response) { response.topics.clear(); };
        broker.onOther = [](const protocol::RequestHead& head, protocol::Reader&) {
            return head.apiKey == protocol::DescribeLogDirsRequest::kApiKey
                       ? tests::frameOf(protocol::DescribeLogDirsResponse{}, head.apiVersion,
                                        head.correlationId) // as before Kafka 3.2
                       : std::vector<std::byte>();
        };
        broker.start();
        ClusterSession session(configOf(broker));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(session.brokers() && hasError(session.brokers().errors, ErrorCode::NotAuthorized),
                                 kWaitMs);
        QVERIFY(session.hasLimitedAccess());
        QCOMPARE(session.brokers()->brokers.first().bytes, -1);
    }

    /// Paused, out of the cluster, back again: its groups and numbers are known throughout, and fresh in the end.
    void aBrokerThatLeavesAndComesBack() {
        std::atomic<bool> gone{false};
        WireBroker first(1), second(2);
        for (auto* broker : {&first, &second}) {
            broker->logs[0].push_back({0, 100, {}});
            broker->leaders[0] = 2;
        }
        second.groups["payments"] = {{0, 60}};
        first.peers = {&second};
        first.onMetadata = [&gone](protocol::MetadataResponse& response) {
            if (!gone)
                return;
            std::erase_if(response.brokers, [](const auto& each) { return each.nodeId == 2; });
            response.topics[0].partitions[0].leaderId = -1;
        };
        second.peers = {&first};
        first.start();
        second.start();
        ClusterSession session(configOf(first));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->lag == 40,
                                 kWaitMs);
        second.stopped = true;
        gone = true;
        QTRY_VERIFY_WITH_TIMEOUT(session.brokers()->find(2)->state == BrokerState::Down, kWaitMs);
        QVERIFY(groupIn(session, u"payments"_s) != nullptr);
        {
            const auto lock = second.lock();
            second.groups["payments"] = {{0, 90}};
        }
        gone = false;
        second.stopped = false;
        QTRY_VERIFY_WITH_TIMEOUT(groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->lag == 10,
                                 kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(groupIn(session, u"payments"_s)->lagCertainty.sinceMs, 0, kWaitMs);
    }

    /// The sum of those that answered would look like a small lag.
    void aLagOfWhichAPartIsMissingIsALowerBound() {
        WireBroker first(1), second(2);
        first.logs = {{0, {{0, 100, {}}}}, {1, {}}};
        second.logs = {{0, {}}, {1, {{0, 5000, {}}}}};
        first.leaders = second.leaders = {{0, 1}, {1, 2}};
        first.groups["payments"] = {{0, 60}, {1, 10}};
        first.peers = {&second};
        second.peers = {&first};
        second.stopped = true;
        first.start();
        second.start();
        ClusterSession session(configOf(first));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(
            groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->partitions.value(0).lag == 40, kWaitMs);
        QCOMPARE(groupIn(session, u"payments"_s)->lag, 40);
        QVERIFY(groupIn(session, u"payments"_s)->lagCertainty.kind == Certainty::Kind::AtLeast);
        second.stopped = false;
        QTRY_COMPARE_WITH_TIMEOUT(groupIn(session, u"payments"_s)->lag, 40 + 4990, kWaitMs);
    }

    void aReplicaOnItsWayIsNotMissing() {
        WireBroker broker;
        broker.versions = {{1, {4, 12}}, {2, {1, 6}},  {3, {0, 12}}, {9, {1, 7}},
                           {15, {0, 5}}, {16, {0, 4}}, {18, {0, 3}}, {46, {0, 0}}};
        fill(broker);
        broker.logs[1];
        broker.onMetadata = [](protocol::MetadataResponse& response) {
            for (auto& partition : response.topics[0].partitions) {
                partition.replicaNodes = {1, 2, 3};
                partition.isrNodes = {1, 2};
            }
        };
        broker.onOther = [](const protocol::RequestHead& head, protocol::Reader&) {
            protocol::ListPartitionReassignmentsResponse response;
            auto& topic = response.topics.emplace_back();
            topic.name = "orders";
            auto& partition = topic.partitions.emplace_back(); // of partition 1 a replica is missing
            partition.replicas = {1, 2, 3};
            partition.addingReplicas = {3};
            partition.removingReplicas = {1};
            return tests::frameOf(response, head.apiVersion, head.correlationId);
        };
        broker.start();
        ClusterSession session(configOf(broker));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(ordersIn(session) != nullptr, kWaitMs);
        QVERIFY(!ordersIn(session)->partitions[0].underReplicated()); // also at first sight
        QVERIFY(ordersIn(session)->partitions[1].underReplicated());
        QCOMPARE(ordersIn(session)->underReplicated, 1);
        QCOMPARE(session.brokers()->find(3)->notInSync, 1);
    }

    /// The marker that ends a transaction has an offset, and who commits after each message never commits past the last
    /// one.
    void aMarkerIsNotAnUnreadMessage() {
        WireBroker broker;
        protocol::RecordBatchBuilder messages({.producerId = 1, .producerEpoch = 0, .transactional = true});
        for (int i = 0; i < 100; ++i)
            messages.append(1, std::nullopt, broker::asBytes("paid"));
        protocol::RecordBatchBuilder marker(
            {.baseOffset = 100, .producerId = 1, .producerEpoch = 0, .transactional = true, .control = true});
        const std::array<std::byte, 6> value{};
        marker.appendControl(1, protocol::ControlRecordType::Commit, value);
        for (const auto& [first, next, batch] :
             {std::tuple(0, 100, messages.build()), std::tuple(100, 101, marker.build())})
            broker.logs[0].push_back({first, next, {batch.bytes().begin(), batch.bytes().end()}});
        broker.groups["payments"] = {{0, 100}};
        broker.groups["refunds"] = {{0, 99}};
        broker.start();
        ClusterSession session(configOf(broker));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->lag == 0, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(groupIn(session, u"refunds"_s)->lagFigure() == (Figure{1, {}}), kWaitMs);
    }

    /// KIP-848: described by a request of their own.
    void aGroupOfTheConsumerProtocolHasItsMembers() {
        WireBroker broker;
        broker.versions = {{1, {4, 12}}, {2, {1, 6}},  {3, {0, 12}}, {9, {1, 9}},
                           {15, {0, 5}}, {16, {0, 5}}, {18, {0, 3}}, {69, {0, 0}}};
        fill(broker);
        broker.groupType = "consumer";
        broker.onOther = [](const protocol::RequestHead& head, protocol::Reader&) {
            protocol::ConsumerGroupDescribeResponse response;
            auto& group = response.groups.emplace_back();
            group.groupId = "payments";
            group.groupState = "Stable";
            group.assignorName = "uniform";
            auto& member = group.members.emplace_back();
            member.memberId = "m-1";
            member.clientId = "billing";
            auto& topic = member.assignment.topicPartitions.emplace_back();
            topic.topicName = "orders";
            topic.partitions = {0};
            return tests::frameOf(response, head.apiVersion, head.correlationId);
        };
        broker.start();
        ClusterSession session(configOf(broker));
        session.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(
            groupIn(session, u"payments"_s) && groupIn(session, u"payments"_s)->members.size() == 1, kWaitMs);
        const auto* group = groupIn(session, u"payments"_s);
        QCOMPARE(group->state, u"Stable"_s);
        QCOMPARE(group->type.toLower(), u"consumer"_s);
        QCOMPARE(group->partitions.first().clientId, u"billing"_s);
        QCOMPARE(group->lag, 40);
    }
};

SAMSA_TEST(EveryKafkaTest)
#include "every_kafka_test.moc"
