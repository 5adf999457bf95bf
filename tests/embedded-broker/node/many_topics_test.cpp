// Real samsa-broker processes, and requests about more topics than a broker handles in one turn.

#include "embedded-broker/protocol/messages/create_topics_request.h"
#include "embedded-broker/protocol/messages/create_topics_response.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_request.h"
#include "embedded-broker/protocol/messages/incremental_alter_configs_response.h"
#include "tests/scenarios/runner/kafka_link.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker::protocol;
using scenarios::KafkaLink;
using tests::ProcessCluster;

class ManyTopicsTest : public QObject {
    Q_OBJECT
    static constexpr std::size_t kTopics = 800; ///< the response about them is over a megabyte

    static CreateTopicsRequest creation(const std::string& prefix) {
        CreateTopicsRequest request;
        request.timeoutMs = 60'000;
        for (std::size_t i = 0; i < kTopics; ++i) {
            auto& topic = request.topics.emplace_back();
            topic.name = prefix + std::to_string(i);
            topic.numPartitions = 1;
            topic.replicationFactor = 1;
        }
        return request;
    }

private slots:
    /// Node 1 is the controller; node 2 forwards the request and its answer.
    void eachTopicIsAnsweredWithItsSettings() {
        ProcessCluster cluster(2, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        for (const int node : {1, 2}) {
            const auto request = creation("via-" + std::to_string(node) + "-");
            const auto response = KafkaLink("127.0.0.1", cluster.port(node)).ask<CreateTopicsResponse>(request, 7);
            QCOMPARE(response.topics.size(), kTopics);
            for (std::size_t i = 0; i < kTopics; ++i) {
                const auto& topic = response.topics[i];
                QCOMPARE(topic.name, request.topics[i].name);
                QCOMPARE(int(topic.errorCode), 0);
                QVERIFY(topic.configs && !topic.configs->empty());
            }
        }
    }

    void aNewDefaultReachesExistingTopics() {
        ProcessCluster cluster(1, 1);
        QVERIFY2(cluster.start(), cluster.logs().c_str());
        KafkaLink link("127.0.0.1", cluster.port(1));
        static_cast<void>(link.ask<CreateTopicsResponse>(creation("topic-"), 7));
        const auto send = [&](const char* topic) {
            return ProcessCluster::run({"kcat", "-P", "-b", cluster.bootstrap(), "-t", topic}, std::string(2000, 'x'));
        };
        const auto sampled = {"topic-0", "topic-400", "topic-799"};
        for (const char* topic : sampled)
            QCOMPARE(send(topic).exitCode, 0);

        IncrementalAlterConfigsRequest change;
        auto& brokers = change.resources.emplace_back();
        brokers.resourceType = 4;
        auto& setting = brokers.configs.emplace_back();
        setting.name = "message.max.bytes";
        setting.value = "1000";
        QCOMPARE(int(link.ask<IncrementalAlterConfigsResponse>(change, 1).responses.at(0).errorCode), 0);
        for (const char* topic : sampled)
            QVERIFY(send(topic).err.contains("too large"));
    }
};

SAMSA_TEST(ManyTopicsTest)
#include "many_topics_test.moc"
