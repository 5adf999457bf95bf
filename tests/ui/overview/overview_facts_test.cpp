// What the overview says, from made-up snapshots: facts, sentences and history.
#include "tests/support/test_registry.h"
#include "ui/overview/broker_facts.h"
#include "ui/overview/leadership_history.h"
#include "ui/overview/sentences.h"

#include <QTest>

using namespace ui::overview;
using models::localcluster::LocalCluster;
using models::localcluster::LocalNode;
using models::localcluster::NodeState;
using models::session::BrokersSnapshot;
using models::session::BrokerState;
using models::session::GroupsSnapshot;
using models::session::TopicsSnapshot;
using ui::theme::Tone;

class OverviewFactsTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kNow = 1'800'000'000'000;

    static BrokersSnapshot threeBrokers() {
        BrokersSnapshot brokers;
        for (int id = 1; id <= 3; ++id) {
            models::session::Broker broker;
            broker.id = id;
            broker.host = QStringLiteral("localhost");
            broker.port = 19090 + id;
            broker.state = BrokerState::Up;
            broker.leaders = 14;
            broker.replicas = 42;
            broker.messagesPerSecond = 100;
            broker.quorumLeader = id == 1;
            brokers.brokers.append(broker);
        }
        return brokers;
    }
    static TopicsSnapshot topics(int underReplicated, int inSync) {
        TopicsSnapshot all;
        models::session::Topic topic;
        topic.name = QStringLiteral("orders");
        for (int i = 0; i < 20; ++i) {
            models::session::Partition partition;
            partition.id = i;
            partition.leader = 1;
            partition.replicas = {1, 2, 3};
            partition.inSync = i < underReplicated ? partition.replicas.mid(0, inSync) : partition.replicas;
            topic.partitions.append(partition);
        }
        all.topics.append(topic);
        all.partitions = 20;
        all.underReplicated = underReplicated;
        return all;
    }

private slots:
    void silentBrokersAreNeitherUpNorDown() {
        auto brokers = threeBrokers();
        brokers.quorum = {models::session::QuorumState::Lost, QStringLiteral("2 of its 3 voters do not answer"), 1, 1};
        brokers.brokers[0].state = BrokerState::NotResponding;
        const auto facts = factsOf(&brokers, std::nullopt);
        QCOMPARE(stateSentence(facts[0], kNow).text, QStringLiteral("not responding"));
        QVERIFY(!facts[0].quorumLeader && !facts[2].leadership.isExact());
    }

    void replicasAreInSyncOnlyWithFreshEvidence() {
        auto brokers = threeBrokers();
        auto all = topics(0, 3);
        const auto summary = [&] {
            return brokersSummary(factsOf(&brokers, std::nullopt), models::session::assessCluster(&brokers, &all)).text;
        };
        QCOMPARE(summary(), QStringLiteral("All 3 are up, and every replica is in sync."));
        all = topics(14, 2);
        QCOMPARE(summary(), QStringLiteral("3 of 3 up."));
        all = topics(0, 3);
        markStale(brokers, models::session::unansweredSince(kNow));
        markStale(all, brokers.certainty);
        QVERIFY2(summary().contains(u"no connection"), qPrintable(summary()));
        QVERIFY(stateSentence(factsOf(&brokers, std::nullopt)[0], kNow).tone == Tone::Neutral);
    }

    void noTrafficIsSaidOnlyOfRatesThatAreZero() {
        auto brokers = threeBrokers();
        auto all = topics(0, 3);
        const auto text = [&](bool bytes = false) { return emptyTrafficText(&brokers, &all, bytes); };
        for (const double rate : {-1.0, 28.0}) {
            all.topics[0].messagesPerSecond = rate;
            QCOMPARE(text(), QStringLiteral("Collecting data…"));
        }
        all.topics[0].messagesPerSecond = 0;
        auto& commits = all.topics.emplaceBack();
        commits.name = QStringLiteral("__consumer_offsets");
        commits.messagesPerSecond = 8;
        QVERIFY(text().startsWith(u"Only internal topics"));
        commits.messagesPerSecond = 0;
        QCOMPARE(text(), QStringLiteral("No traffic at the moment."));
        QCOMPARE(text(true), QStringLiteral("Collecting data…"));
    }

    void theSupervisorKnowsBetterThanKafka() {
        const auto brokers = threeBrokers();
        LocalCluster cluster;
        for (int id = 1; id <= 4; ++id) {
            LocalNode node;
            node.id = id;
            node.port = static_cast<quint16>(19090 + id);
            node.state = id == 2 ? NodeState::Killed : id == 4 ? NodeState::Starting : NodeState::Running;
            node.since = QDateTime::fromMSecsSinceEpoch(kNow - 14'600);
            cluster.nodes.append(node);
        }
        const auto facts = factsOf(&brokers, cluster);
        QCOMPARE(facts.size(), 4);
        QVERIFY(facts[0].local && !facts[0].isDead());
        QVERIFY(facts[1].isDead()); // Kafka still lists it
        QCOMPARE(facts[1].messagesPerSecond, -1.0);
        QVERIFY(stateSentence(facts[1], kNow) == (Sentence{QStringLiteral("killed 14 s ago"), Tone::Bad, {}}));
        QVERIFY(facts[0].quorumLeader);
        QCOMPARE(stateSentence(facts[2], kNow).text, QStringLiteral("up for 14 s"));
        QCOMPARE(facts[3].address, QStringLiteral("localhost:19094"));
        QCOMPARE(stateSentence(facts[3], kNow).text, QStringLiteral("starting"));

        const auto remote = factsOf(&brokers, std::nullopt);
        QVERIFY(!remote[0].local);
        BrokerFacts down = remote[0];
        down.state = BrokerFacts::State::Down;
        down.sinceMs = kNow - 22'400;
        QCOMPARE(stateSentence(down, kNow).text, QStringLiteral("down for 22 s"));
        QVERIFY(factsOf(nullptr, std::nullopt).isEmpty());
    }

    void anEmptyLagChartSaysWhy() {
        GroupsSnapshot groups;
        QCOMPARE(emptyLagText(&groups), QStringLiteral("No consumer groups in this cluster."));
        QVERIFY(!emptyLagText(nullptr).contains(QStringLiteral("No consumer groups"))); // nobody has answered yet
        groups.groups.emplaceBack().lagCertainty = models::Certainty::atLeast({});
        QVERIFY(emptyLagText(&groups, true).contains(u"whole lag"));
    }

    void historyKnowsWhoLedWhen() {
        LeadershipHistory history;
        history.note(1000, 2, Liveness::Up, 14);
        history.note(2000, 2, Liveness::Up, 14);
        history.note(60'000, 2, Liveness::Up, 7); // passing
        history.note(60'100, 2, Liveness::Down, 7);
        history.note(60'200, 2, Liveness::Down, 0);
        history.note(90'000, 2, Liveness::Up, 0);
        const auto spans = history.spans(2, 0, 100'000, 500);
        const QList<LeadershipSpan> wanted{
            {1000, 60'100, Liveness::Up, 14}, {60'100, 90'000, Liveness::Down, 7}, {90'000, 100'000, Liveness::Up, 0}};
        QCOMPARE(spans, wanted);
        QCOMPARE(history.spans(2, 70'000, 80'000).size(), 1);
        QVERIFY(history.spans(9, 0, 100'000).isEmpty());
        for (int i = 0; i < 5000; ++i)
            history.note(100'000 + i, 3, Liveness::Up, i);
        QVERIFY(history.spans(3, 0, 1'000'000).size() <= LeadershipHistory::kChangesMax);
    }
};

SAMSA_TEST(OverviewFactsTest)
#include "overview_facts_test.moc"
