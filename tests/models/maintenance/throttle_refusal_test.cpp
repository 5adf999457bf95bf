// Plans for a cluster that refuses settings for a named broker, as Redpanda does.
#include "embedded-broker/protocol/messages/describe_configs_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "embedded-broker/protocol/messages/list_partition_reassignments_response.h"
#include "models/maintenance/move_partitions.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QTest>

using namespace broker::protocol;
using namespace models;
using models::maintenance::MovePartitions;
using namespace Qt::StringLiterals;

class ThrottleRefusalTest : public QObject {
    Q_OBJECT
private slots:
    void aMoveIsOfferedWithoutAThrottle_data() {
        QTest::addColumn<int>("errorCode");
        QTest::addColumn<bool>("throttled");
        QTest::newRow("accepted") << 0 << true;
        QTest::newRow("INVALID_CONFIG") << 40 << false;
        QTest::newRow("a passing error") << 7 << true;
    }
    void aMoveIsOfferedWithoutAThrottle() {
        QFETCH(int, errorCode);
        QFETCH(bool, throttled);
        std::atomic<int> probes{0}, changes{0};
        tests::WireBroker first(1), second(2);
        first.peers = {&second};
        second.peers = {&first};
        for (auto* each : {&first, &second}) {
            each->logs[0];
            each->leaders[0] = 1;
            each->versions = {{3, {0, 9}}, {18, {0, 0}}, {32, {1, 2}}, {44, {0, 1}}, {46, {0, 0}}};
            each->onMetadata = [](MetadataResponse& response) {
                response.controllerId = 1;
                auto& partition = response.topics.front().partitions.front();
                partition.replicaNodes = partition.isrNodes = {1};
            };
            each->onOther = [&](const RequestHead& head, Reader& reader) -> std::vector<std::byte> {
                if (head.apiKey == ListPartitionReassignmentsResponse::kApiKey)
                    return tests::frameOf(ListPartitionReassignmentsResponse(), head.apiVersion, head.correlationId);
                if (head.apiKey == DescribeConfigsResponse::kApiKey)
                    return tests::frameOf(DescribeConfigsResponse(), head.apiVersion, head.correlationId);
                const auto request = IncrementalAlterConfigsRequest::decode(reader, head.apiVersion).value();
                ++(request.validateOnly && request.resources.at(0).configs.empty() ? probes : changes);
                IncrementalAlterConfigsResponse response;
                auto& answer = response.responses.emplace_back();
                answer.errorCode = static_cast<std::int16_t>(errorCode);
                answer.errorMessage = "named brokers are unsupported";
                return tests::frameOf(response, head.apiVersion, head.correlationId);
            };
            each->start();
        }
        const tests::OperationRig rig({QString::fromStdString(first.address()), {}, {}});
        const MovePartitions move{.throttle = 50'000'000, .targets = {{{u"orders"_s, 0}, {2}}}};
        const auto plan = rig.plan(move);
        QVERIFY2(plan, plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(plan->change.as<MovePartitions>()->throttle, throttled ? move.throttle : 0);
        QCOMPARE(plan->undo.as<MovePartitions>()->throttle, throttled ? move.throttle : 0);
        QCOMPARE(plan->command.contains(u"--throttle"_s), throttled);
        QCOMPARE(plan->action, throttled ? u"Move partitions"_s : u"Move without a throttle"_s);
        QCOMPARE(plan->warnings.join(u' ').contains(u"named brokers are unsupported"_s), !throttled);
        QCOMPARE(probes.load(), 1);
        QCOMPARE(changes.load(), 0);
    }
};

SAMSA_TEST(ThrottleRefusalTest)
#include "throttle_refusal_test.moc"
