// What the overview says, from made-up snapshots: facts, sentences, history, rows of cards.
#include "tests/support/test_registry.h"
#include "ui/charts/time_chart.h"
#include "ui/overview/broker_facts.h"
#include "ui/overview/card_rows.h"
#include "ui/overview/chart_row.h"
#include "ui/overview/leadership_history.h"
#include "ui/overview/sentences.h"

#include <QTest>

using namespace ui::overview;
using models::localcluster::LocalCluster;
using models::localcluster::LocalNode;
using models::localcluster::NodeState;
using models::session::BrokersSnapshot;
using models::session::BrokerState;
using models::session::GroupPace;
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
    static GroupsSnapshot group(GroupPace pace, qint64 lag, double lagPerSecond, qint64 since = 0) {
        GroupsSnapshot groups;
        models::session::Group one;
        one.id = QStringLiteral("warehouse");
        one.pace = pace;
        one.lag = lag;
        one.lagPerSecond = lagPerSecond;
        one.paceSinceMs = since;
        groups.groups.append(one);
        return groups;
    }

    static QList<Sentence> sentencesOf(const QList<BrokerFacts>& facts, const BrokersSnapshot& brokers,
                                       const TopicsSnapshot* topics) {
        return healthSentences(facts, models::session::assessCluster(&brokers, topics), topics);
    }

private slots:
    void aLostQuorumComesFirstAndSaysWhatToDo() {
        auto brokers = threeBrokers();
        brokers.quorum = {models::session::QuorumState::Lost, QStringLiteral("2 of its 3 voters do not answer"), 1, 1};
        brokers.brokers[0].state = brokers.brokers[1].state = BrokerState::NotResponding;
        auto old = topics(0, 3);
        old.health = models::Certainty::unknown(QStringLiteral("there is no quorum"));
        auto facts = factsOf(&brokers, std::nullopt);
        auto said = sentencesOf(facts, brokers, &old);
        QCOMPARE(said.size(), 3);
        QVERIFY(said[0].pill == u"no quorum" && said[0].tone == Tone::Bad);
        QCOMPARE(said[1].pill, QStringLiteral("brokers 1, 2 not responding"));
        QCOMPARE(said[2].pill, QStringLiteral("partition health unknown"));
        QCOMPARE(stateSentence(facts[0], kNow).pill, QStringLiteral("not responding"));
        QVERIFY(!facts[0].quorumLeader && !facts[2].leadership.isExact());

        facts[0].local = facts[1].local = true;
        facts[0].state = facts[1].state = BrokerFacts::State::Killed;
        said = sentencesOf(facts, brokers, &old);
        QCOMPARE(said[0].pill, QStringLiteral("no quorum: start 1 more broker(s)"));
        QCOMPARE(said[1].pill, QStringLiteral("2 broker(s) down"));
    }

    void partitionsUnderMinIsrAreRedAndLinkToTheirTopics() {
        const auto brokers = threeBrokers();
        auto shrunk = topics(14, 1);
        shrunk.underMinIsr = 14;
        const auto said = sentencesOf(factsOf(&brokers, std::nullopt), brokers, &shrunk);
        QCOMPARE(said[0].pill, QStringLiteral("14 partition(s) under min ISR"));
        QVERIFY(said[0].tone == Tone::Bad && said[0].only == u"under-min-isr");
    }

    void anUnreachableClusterLosesItsGreen() {
        auto brokers = threeBrokers();
        auto old = topics(0, 3);
        markStale(brokers, models::session::unansweredSince(kNow));
        markStale(old, brokers.certainty);
        const auto facts = factsOf(&brokers, std::nullopt);
        QVERIFY(facts[0].state == BrokerFacts::State::Unknown);
        QVERIFY(sentencesOf(facts, brokers, &old).isEmpty());
    }

    void aPartialLagIsNotKeepingUp() {
        auto groups = group(GroupPace::UpToDate, 0, 0);
        groups.completeness = models::Certainty::atLeast(QStringLiteral("broker 2 does not answer"));
        QVERIFY(lagSentence(&groups, kNow).tone == Tone::Neutral);
        groups.groups[0].lagCertainty = std::exchange(groups.completeness, {});
        QCOMPARE(lagSentence(&groups, kNow).pill, QStringLiteral("lag unknown"));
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
        QCOMPARE(stateSentence(facts[0], kNow).pill, QStringLiteral("quorum leader"));
        QCOMPARE(stateSentence(facts[2], kNow).pill, QString());
        QCOMPARE(facts[3].address, QStringLiteral("localhost:19094"));
        QCOMPARE(stateSentence(facts[3], kNow).pill, QStringLiteral("starting"));

        const auto remote = factsOf(&brokers, std::nullopt);
        QVERIFY(!remote[0].local);
        QVERIFY(factsOf(nullptr, std::nullopt).isEmpty());
    }

    void healthIsSaidInWords() {
        auto brokers = threeBrokers();
        auto facts = factsOf(&brokers, std::nullopt);
        const auto well = topics(0, 3);
        auto denied = brokers;
        denied.visibility.clusterDenied = true;
        const auto limited = sentencesOf(facts, denied, &well);
        QCOMPARE(limited.size(), 1);
        QVERIFY(limited[0].pill.contains(u"limited access"));
        auto said = sentencesOf(facts, brokers, &well);
        QCOMPARE(said.size(), 1);
        QVERIFY(said[0].tone == Tone::Good);
        QVERIFY(said[0].pill.startsWith(QStringLiteral("3 broker")));

        facts[1].state = BrokerFacts::State::Killed;
        brokers.brokers[1].state = BrokerState::Down;
        const auto under = topics(14, 2);
        said = sentencesOf(facts, brokers, &under);
        QCOMPARE(said.size(), 2);
        QVERIFY2(said[0].pill.endsWith(QStringLiteral("down, every partition has a leader")), qPrintable(said[0].pill));
        QVERIFY(said[0].tone == Tone::Bad);
        QVERIFY2(said[1].pill.startsWith(QStringLiteral("14 partition")) && said[1].pill.endsWith(QStringLiteral("2 of 3 replicas")), qPrintable(said[1].pill));

        // Without an answer about partitions nothing is claimed about them.
        said = sentencesOf(facts, brokers, nullptr);
        QCOMPARE(said.last().pill, QStringLiteral("partition health unknown"));
        QVERIFY(!said[0].pill.contains(QStringLiteral("leader")));
        auto offline = topics(20, 1);
        offline.offline = 3;
        said = sentencesOf(facts, brokers, &offline);
        QVERIFY(!said[0].pill.contains(QStringLiteral("every partition")));
        QVERIFY(said[1].pill.contains(QStringLiteral("without a leader")));
        for (auto& one : facts)
            one.state = BrokerFacts::State::Killed;
        QVERIFY(sentencesOf(facts, brokers, &offline)[0].pill.contains(QStringLiteral("all brokers down")));
    }

    void lagIsSaidInWords() {
        QVERIFY(lagSentence(nullptr, kNow) == Sentence{});
        const GroupsSnapshot none;
        QVERIFY(lagSentence(&none, kNow) == Sentence{}); // the chart says it
        QCOMPARE(emptyLagText(&none), QStringLiteral("No consumer groups in this cluster."));
        QVERIFY(!emptyLagText(nullptr).contains(QStringLiteral("No consumer groups"))); // nobody has answered yet
        auto groups = group(GroupPace::FallingBehind, 5600, 20.3, kNow - 600'000);
        auto said = lagSentence(&groups, kNow);
        QCOMPARE(said.pill, QStringLiteral("warehouse is falling behind"));
        QVERIFY(said.tone == Tone::Warn);
        QVERIFY2(said.rest.startsWith(QStringLiteral("Lag growing by 20 per second, since ")), qPrintable(said.rest));
        groups.groups[0].judgement = {models::session::Verdict::Stop, {QStringLiteral("orders"), 3}, 1, false, kNow - 130'400, 9000, 1204};
        said = lagSentence(&groups, kNow);
        QCOMPARE(said.pill, QStringLiteral("warehouse is stopped"));
        QVERIFY(said.tone == Tone::Warn);
        QCOMPARE(said.rest, QStringLiteral("Nobody has read orders-3 for 2 min 10 s; 1,204 messages waiting"));
        groups.groups[0].id = QStringLiteral("com.example.payments.settlement.retry-reader");
        QCOMPARE(lagSentence(&groups, kNow).pill, QStringLiteral("com.example.\u2026retry-reader is stopped"));
        groups = group(GroupPace::CatchingUp, 1200, -100);
        QVERIFY(lagSentence(&groups, kNow).rest.contains(QStringLiteral("12 s to go")));
        groups = group(GroupPace::UpToDate, 3, 0);
        QVERIFY(lagSentence(&groups, kNow).tone == Tone::Good);
        groups = group(GroupPace::Steady, 9100, 0);
        QCOMPARE(lagSentence(&groups, kNow).pill, QStringLiteral("warehouse is still behind"));
        groups = group(GroupPace::Unknown, 9100, 0);
        QVERIFY(lagSentence(&groups, kNow).pill.isEmpty());
        groups.groups[0].lagCertainty = models::Certainty::atLeast({});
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

    void rowsOfCardsAreEven() {
        QCOMPARE(CardRows::columnsFor(1140, 3, 270, 14), 3);
        QCOMPARE(CardRows::columnsFor(1140, 5, 270, 14), 3);
        QCOMPARE(CardRows::columnsFor(1140, 9, 270, 14), 3);
        QCOMPARE(CardRows::columnsFor(764, 3, 270, 14), 2);
        QCOMPARE(CardRows::columnsFor(100, 9, 270, 14), 1);
        QCOMPARE(CardRows::columnsFor(1140, 0, 270, 14), 1);
    }

    void linesDoNotComeAndGo() {
        const auto names = [](const char* text) { return QString::fromLatin1(text).split(u' '); };
        QCOMPARE(steadyTop({}, names("a b c d e f g")), names("a b c d e"));
        QCOMPARE(steadyTop(names("a b c d e"), names("f a b c e d g")), names("a b c d e"));
        QCOMPARE(steadyTop(names("a b c d e"), names("f g h i a b c d e")), names("a b c d f"));
    }

    void aGroupWithoutACoordinatorKeepsItsLine() {
        using models::metrics::Quantity;
        using models::metrics::Scope;
        const QStringList billing{QStringLiteral("billing")};
        models::metrics::MetricsStore store;
        const models::metrics::SeriesKey key{Quantity::Lag, Scope::Group, billing[0]};
        store.addRound(1'000'000, {{key, 5.0}});
        store.addRound(1'005'000, {});
        const QStringList others = QStringLiteral("a b c d e f g h i").split(u' ');
        const auto top = [&] {
            return steadyTop(billing, withInterruptedLines(others, billing, store, Quantity::Lag, Scope::Group));
        };
        QVERIFY(top().contains(billing[0]));
        store.addRound(1'200'000, {}); // By now it was probably deleted.
        QVERIFY(!top().contains(billing[0]));

        models::session::GroupsSnapshot groups;
        groups.groups.emplaceBack().id = others[0];
        groups.groups[0].members.resize(1);
        groups.completeness = models::Certainty::atLeast({});
        QSet<QString> active{billing[0]};
        QCOMPARE(withoutIdleGroups(others.mid(0, 1) + billing, groups, active), others.mid(0, 1) + billing);
    }

    void idleGroupsDoNotTakeOverTheLagChart() {
        const QStringList ranked{QStringLiteral("abandoned"), QStringLiteral("billing")};
        models::session::GroupsSnapshot groups;
        groups.groups.resize(2);
        groups.groups[0].id = ranked[0];
        groups.groups[1].id = ranked[1];
        QSet<QString> active;
        QCOMPARE(withoutIdleGroups(ranked, groups, active), ranked);
        groups.groups[1].members.resize(1);
        QCOMPARE(withoutIdleGroups(ranked, groups, active), ranked.mid(1));
        groups.groups[1].members.clear(); // Its consumer has just died, which is when its line matters most.
        QCOMPARE(withoutIdleGroups(ranked, groups, active), ranked.mid(1));
        groups.groups[0].lag = 233;
        QVERIFY(uncharted(groups, {}).endsWith(u"up to 233 for abandoned"));
        QCOMPARE(uncharted(groups,
                           {{ranked[0], {models::metrics::Quantity::Lag, models::metrics::Scope::Group, ranked[0]}}}),
                 QString());
    }
};

SAMSA_TEST(OverviewFactsTest)
#include "overview_facts_test.moc"
