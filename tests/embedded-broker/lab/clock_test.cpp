#include "tests/embedded-broker/lab/lab_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

class ClockTest : public QObject {
    Q_OBJECT
    static constexpr std::int64_t kHourMs = 3'600'000;

    static broker::Result<void> advance(tests::LabRig& rig, std::int64_t hours) {
        TRY(rig.call("advance", {{"ms", hours * kHourMs}}));
        return {};
    }

private slots:
    void oldDataGoesAndNewDataStaysAlsoAfterARestart() {
        tests::LabRig rig({.name = "aging", .brokers = 1});
        LAB_OK(rig.start());
        auto client = rig.client();
        const broker::TopicPartition week{"week", 0};
        const broker::TopicPartition archive{"archive", 0};
        LAB_OK(client.createTopic(week.topic));
        LAB_OK(client.createTopic(archive.topic, {.settings = {{"retention.ms", "-1"}}}));
        LAB_OK(client.produce(week, {.values = {"old"}}));
        LAB_OK(client.produce(archive, {.values = {"old"}}));
        LAB_OK(client.commit({.group = "idle"}, week, 1));
        const auto producer = LAB_VALUE(client.initProducer("idle"));

        LAB_OK(advance(rig, 4 * 24));
        QCOMPARE(LAB_VALUE(client.readValues(week)), std::string("old"));
        QCOMPARE(LAB_VALUE(client.committed("idle", week)), broker::Offset{1});
        LAB_OK(advance(rig, 4 * 24));
        QCOMPARE(LAB_VALUE(client.readValues(week)), std::string());
        QCOMPARE(LAB_VALUE(client.committed("idle", week)), broker::kNoOffset);
        QVERIFY(LAB_VALUE(client.initProducer("idle")).id != producer.id);

        LAB_OK(client.produce(week, {.values = {"new"}}));
        LAB_OK(client.commit({.group = "busy"}, week, 2));
        LAB_OK(rig.stop());
        LAB_OK(rig.start());
        QCOMPARE(LAB_VALUE(rig.call("clock")).at("aheadMs").get<std::int64_t>(), 8 * 24 * kHourMs);
        LAB_OK(advance(rig, 1));
        QCOMPARE(LAB_VALUE(client.readValues(week)), std::string("new"));
        QCOMPARE(LAB_VALUE(client.readValues(archive)), std::string("old"));
        QCOMPARE(LAB_VALUE(client.committed("busy", week)), broker::Offset{2});
        QCOMPARE(LAB_VALUE(client.committed("idle", week)), broker::kNoOffset);

        for (const std::int64_t ms : {std::int64_t{0}, std::int64_t{-1}, std::numeric_limits<std::int64_t>::max()})
            QVERIFY(!rig.call("advance", {{"ms", ms}}));
        QCOMPARE(LAB_VALUE(rig.call("clock")).at("jumps").size(), std::size_t{3});
    }

    void compactingNowKeepsTheTopicsPromises() {
        tests::LabRig rig({.name = "compacting"});
        LAB_OK(rig.start());
        auto client = rig.client();
        const broker::TopicPartition prices{"prices", 0};
        const broker::TopicPartition lagging{"lagging", 0};
        LAB_OK(client.createTopic(prices.topic, {.settings = {{"cleanup.policy", "compact"}}}));
        LAB_OK(client.createTopic(lagging.topic,
                                  {.settings = {{"cleanup.policy", "compact"}, {"min.compaction.lag.ms", "7200000"}}}));
        LAB_OK(client.createTopic("plain"));
        for (const auto& partition : {prices, lagging}) {
            LAB_OK(client.produce(partition, {.values = {"a1", "a2"}, .key = "a"}));
            LAB_OK(client.produce(partition, {.values = {"b1", std::nullopt}, .key = "b"}));
        }
        const auto compact = [&](const broker::TopicPartition& partition) -> broker::Result<std::size_t> {
            TRY(rig.call("compact", {{"topic", partition.topic}}));
            return TRY(client.readAll(partition)).size();
        };

        QCOMPARE(LAB_VALUE(compact(prices)), std::size_t{2}); // The tombstone stays for delete.retention.ms.
        QCOMPARE(LAB_VALUE(compact(prices)), std::size_t{2});
        QCOMPARE(LAB_VALUE(compact(lagging)), std::size_t{4});
        LAB_OK(advance(rig, 25));
        QCOMPARE(LAB_VALUE(client.readAll(lagging)).size(), std::size_t{2});
        QCOMPARE(LAB_VALUE(compact(prices)), std::size_t{1});
        QCOMPARE(LAB_VALUE(client.readValues(prices)), std::string("a2"));
        const auto refused = rig.call("compact", {{"topic", "plain"}});
        QVERIFY(!refused && refused.error().message.contains("cleanup.policy"));

        LAB_OK(rig.act(broker::cluster::Action::PauseNode, 3));
        const auto partly = LAB_VALUE(rig.call("advance", {{"ms", kHourMs}}));
        QCOMPARE(std::ranges::count(partly.at("unheard").get<std::vector<int>>(), 3), 1);
    }
};

SAMSA_TEST(ClockTest)
#include "clock_test.moc"
