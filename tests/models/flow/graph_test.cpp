// The graph that made-up snapshots give, and the part of it that is shown.
#include "models/flow/read_rates.h"
#include "models/flow/selection.h"
#include "models/flow/sources.h"
#include "tests/models/flow/made_up_cluster.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models::flow;
using tests::MadeUpCluster;

class FlowGraphTest : public QObject {
    Q_OBJECT
    using Connector = models::connect::Connector;
    using State = models::connect::State;

    /// "FROM > TO: EVIDENCE"
    static QStringList edges(const Graph& graph) {
        QStringList all;
        for (const auto& edge : graph.edges) {
            QStringList kinds;
            for (const auto& evidence : edge.evidence)
                kinds << idOf(evidence.kind);
            all << u"%1 > %2: %3"_s.arg(graph.nodes[edge.from].id, graph.nodes[edge.to].id, kinds.join(u' '));
        }
        return all;
    }
    static QStringList ids(const Graph& graph) {
        QStringList all;
        for (const auto& node : graph.nodes)
            all << node.id;
        return all;
    }
    static Node nodeOf(const Graph& graph, const QString& id) { return graph.nodes.value(graph.indexOf(id)); }
    static Edge edgeOf(const Graph& graph, const QString& from, const QString& to) {
        for (const auto& edge : graph.edges)
            if (graph.nodes[edge.from].id == from && graph.nodes[edge.to].id == to)
                return edge;
        return {.rate = -2};
    }
    static Connector connector(const QString& name, bool isSink, const models::connect::Config& config,
                               State state = State::Running) {
        return {.cluster = u"main"_s,
                .name = name,
                .type = isSink ? models::connect::ConnectorType::Sink : models::connect::ConnectorType::Source,
                .connectorClass = u"org.example.FileSinkConnector"_s,
                .state = state,
                .tasks = {{0, state}},
                .config = config};
    }
    static MadeUpCluster large() {
        MadeUpCluster cluster;
        for (int i = 0; i < 3000; ++i)
            cluster.addTopic(u"t%1"_s.arg(i));
        for (int i = 0; i < 300; ++i)
            cluster.addGroup(u"g%1"_s.arg(i), {u"t%1"_s.arg(i)});
        cluster.addGroup(u"second"_s, {u"t7"_s});
        return cluster;
    }

private slots:
    void drawsOnlyWhatItCanProve() {
        MadeUpCluster cluster;
        cluster.addTopic(u"orders"_s, 100, 420);
        cluster.addTopic(u"orders.DLT"_s, 0);
        cluster.addTopic(u"__consumer_offsets"_s).internal = true;
        cluster.addGroup(u"billing"_s, {u"orders"_s}, 3);
        cluster.addGroup(u"old"_s, {u"orders"_s}).partitions[0].memberId.clear();
        cluster.addGroup(u"queue"_s, {u"orders"_s}).type = u"share"_s;
        cluster.addGroup(u"replay"_s, {u"orders"_s}).isReplay = true;
        cluster.addGroup(u"workers"_s, {}).type = u"connect"_s;
        const Graph graph = buildGraph(cluster.inputs());
        QCOMPARE(
            edges(graph),
            QStringList({u"topic:orders > group:billing: assignment"_s, u"topic:orders > group:old: offsets"_s,
                         u"topic:orders > group:queue: assignment"_s, u"unknown:orders > topic:orders: messages"_s}));
        QCOMPARE(graph.nodes.size(), 6);
        QCOMPARE(graph.hiddenInternalTopics, 1);
        QCOMPARE(nodeOf(graph, u"group:queue"_s).summary, u"Share group, lag 0"_s);
        QCOMPARE(edgeOf(graph, u"topic:orders"_s, u"group:billing"_s).lag.value, 3);
        // The topic's rate is neither its producer's nor its readers'.
        QCOMPARE(nodeOf(graph, u"topic:orders"_s).rate, 420.0);
        for (const auto& edge : graph.edges)
            QCOMPARE(edge.rate, -1.0);
        QVERIFY(buildGraph(cluster.inputs(), true).indexOf(u"topic:__consumer_offsets"_s) >= 0);
    }

    void aSilentLeaderAndALostQuorumAreProblems() {
        MadeUpCluster cluster;
        cluster.addTopic(u"orders"_s).leaderSilent = 1;
        cluster.addTopic(u"payments"_s);
        Inputs inputs = cluster.inputs();
        QVERIFY(nodeOf(buildGraph(inputs), u"topic:orders"_s).problem.contains(u"does not answer"));
        QCOMPARE(nodeOf(buildGraph(inputs), u"topic:payments"_s).problem, QString());
        inputs.isQuorumLost = true;
        QVERIFY(nodeOf(buildGraph(inputs), u"topic:payments"_s).problem.contains(u"no quorum"));
    }

    void foldsASinksGroupIntoItsConnector() {
        MadeUpCluster cluster;
        for (const auto& name : {u"orders"_s, u"rejects"_s, u"routed"_s, u"logs-a"_s})
            cluster.addTopic(name, 12, 50);
        cluster.addGroup(u"connect-search"_s, {u"orders"_s}, 9);
        Inputs inputs = cluster.inputs();
        inputs.connectors.connectors = {
            connector(u"search"_s, true,
                      {{u"topics"_s, u"orders,missing"_s}, {u"errors.deadletterqueue.topic.name"_s, u"rejects"_s}},
                      State::Failed),
            connector(u"archive"_s, true, {{u"topics.regex"_s, u"logs-.*"_s}}),
            connector(u"db"_s, false, {{u"topic"_s, u"orders"_s}})};
        inputs.connectTopics.active.insert({u"main"_s, u"db"_s}, {u"routed"_s});
        const Graph graph = buildGraph(inputs);
        QCOMPARE(edges(graph).filter(u"connector"_s),
                 QStringList({u"connector:main/db > topic:routed: active-topic"_s,
                              u"connector:main/search > topic:rejects: setting"_s,
                              u"topic:logs-a > connector:main/archive: setting"_s,
                              u"topic:orders > connector:main/search: setting assignment"_s}));
        QCOMPARE(graph.indexOf(u"group:connect-search"_s), -1);
        QCOMPARE(nodeOf(graph, u"connector:main/search"_s).status, u"Task 0 failed"_s);
        QCOMPARE(edgeOf(graph, u"topic:orders"_s, u"connector:main/search"_s).lag.value, 9);
        QCOMPARE(edgeOf(graph, u"connector:main/db"_s, u"topic:routed"_s).rate, -1.0);
        QCOMPARE(idOf(nodeOf(graph, u"topic:rejects"_s).kind), u"dead-letters"_s);
        QCOMPARE(graph.nodes[problemsOf(graph).first()].name, u"search"_s);

        inputs.clusterId = u"ours"_s;
        inputs.connectTopics.kafkaClusterIds.insert(u"main"_s, u"theirs"_s);
        QCOMPARE(ids(buildGraph(inputs)).filter(u"connector:"_s), QStringList());
        QVERIFY(buildGraph(inputs).notes.join(u' ').contains(u"another Kafka cluster"));
    }

    void keepsAFailedSourceWithItsAge() {
        MadeUpCluster cluster;
        cluster.addTopic(u"orders"_s);
        Inputs inputs = cluster.inputs();
        const Update update = [](Inputs& into) {
            into.connectors.connectors = {connector(u"archive"_s, true, {{u"topics"_s, u"orders"_s}})};
        };
        record(inputs, Source::Connect, update, inputs.nowMs - 120'000);
        QVERIFY(buildGraph(inputs).certainty.isExact());
        record(inputs, Source::Connect, models::fail(models::ErrorCode::Unreachable, {}, u"No answer"_s), inputs.nowMs);
        const Graph graph = buildGraph(inputs);
        QVERIFY(!graph.certainty.isExact());
        QVERIFY(nodeOf(graph, u"connector:main/archive"_s).status.startsWith(u"Last seen at"));
        QCOMPARE(failuresOf(inputs).value(0).title, u"Connect: last read 2 min ago"_s);
    }

    void foldsInternalTopicsUnlessAnotherGroupReadsThem() {
        MadeUpCluster cluster;
        for (const auto& name : {u"in"_s, u"out"_s, u"shop-a-changelog"_s, u"shop-b-repartition"_s, u"ledger"_s})
            cluster.addTopic(name);
        auto& group = cluster.addGroup(u"shop"_s, {u"in"_s, u"shop-b-repartition"_s});
        group.type = u"streams"_s;
        group.topology = {{u"0"_s, {u"in"_s}, {u"shop-b-repartition"_s}, {u"shop-a-changelog"_s}}};
        group.members[0].clientId = u"shop-1-StreamThread-1-consumer"_s;
        Inputs inputs = cluster.inputs();
        inputs.writes.list = {{u"k"_s, u"shop-1-StreamThread-1-producer"_s, u"java"_s, u"out"_s, 7},
                              {u"k"_s, u"shop-1-StreamThread-1-producer"_s, u"java"_s, u"shop-a-changelog"_s, 7}};
        inputs.producers.transactions.emplace_back().id = u"books"_s;
        inputs.producers.transactions[0].producerId = 5;
        inputs.producers.producers = {{.partition = {u"ledger"_s, 0}, .id = 5}};
        QCOMPARE(edges(buildGraph(inputs)), QStringList({u"application:shop > topic:out: observed"_s,
                                                         u"topic:in > application:shop: assignment topology"_s,
                                                         u"transactional:books > topic:ledger: transaction"_s,
                                                         u"unknown:in > topic:in: messages"_s}));
        QCOMPARE(nodeOf(buildGraph(inputs), u"application:shop"_s).folded.size(), 2);
        QCOMPARE(ids(buildGraph(inputs)).filter(u"topic:shop"_s), QStringList());

        cluster.addGroup(u"audit"_s, {u"shop-a-changelog"_s});
        QCOMPARE(edges(buildGraph(cluster.inputs())).filter(u"changelog"_s),
                 QStringList({u"application:shop > topic:shop-a-changelog: topology"_s,
                              u"topic:shop-a-changelog > group:audit: assignment"_s}));
    }

    void givesEachObservedProducerItsOwnRate() {
        MadeUpCluster cluster;
        cluster.addTopic(u"in"_s, 100, 30);
        cluster.addTopic(u"out"_s);
        cluster.addGroup(u"worker"_s, {u"in"_s});
        Inputs inputs = cluster.inputs();
        inputs.writes.list = {{u"web@1"_s, u"web"_s, u"java"_s, u"in"_s, 10},
                              {u"web@2"_s, u"web"_s, u"java"_s, u"in"_s, 15},
                              {u"cron@3"_s, u"cron"_s, u"sh"_s, u"in"_s, -1},
                              {u"worker@4"_s, u"worker"_s, u"go"_s, u"out"_s, 5}};
        inputs.writes.connected.insert(u"worker"_s, u"worker@4"_s);
        const Graph graph = buildGraph(inputs);
        QCOMPARE(edgeOf(graph, u"producer:web/java"_s, u"topic:in"_s).rate, 25.0);
        QCOMPARE(edgeOf(graph, u"producer:cron/sh"_s, u"topic:in"_s).rate, -1.0);
        QCOMPARE(edgeOf(graph, u"group:worker"_s, u"topic:out"_s).rate, 5.0);
        QCOMPARE(ids(graph).filter(u"unknown:"_s), QStringList());
        // With a second process of that name, the group's member may be the other one.
        inputs.writes.connected.insert(u"worker"_s, u"worker@5"_s);
        QCOMPARE(edgeOf(buildGraph(inputs), u"producer:worker/go"_s, u"topic:out"_s).rate, 5.0);
    }

    void drawsQueriesMirrorsAndDeadLetters() {
        using models::mirrors::MirrorFlow;
        MadeUpCluster cluster;
        for (const auto& name : {u"east.orders"_s, u"big"_s, u"big.DLT"_s, u"east.heartbeats"_s})
            cluster.addTopic(name);
        cluster.addGroup(u"ksql-group"_s, {u"east.orders"_s});
        cluster.addGroup(u"mailer"_s, {u"big"_s});
        Inputs inputs = cluster.inputs();
        inputs.ksql.sources = {{u"ORDERS"_s, u"east.orders"_s, {}, {}}, {u"BIG"_s, u"big"_s, {}, {}}};
        inputs.ksql.queries = {{u"Q1"_s, u"RUNNING"_s, true, {}, {u"ORDERS"_s}, {u"BIG"_s}, u"ksql-group"_s, {}}};
        inputs.mirrors.flows = {
            {.source = u"east"_s,
             .state = MirrorFlow::State::Silent,
             .topics = {{u"orders"_s, u"east.orders"_s}},
             .heartbeatsTopic = u"east.heartbeats"_s},
            {.direction = MirrorFlow::Direction::Out, .target = u"west"_s, .topics = {{u"big"_s, {}}}}};
        inputs.deadLetters = {{u"big.DLT"_s, u"big"_s, u"mailer"_s}, {u"big.DLT"_s, u"no such topic"_s}};
        const Graph graph = buildGraph(inputs);
        QCOMPARE(edges(graph),
                 QStringList({u"group:mailer > topic:big.DLT: headers"_s,
                              u"mirror:from:east > topic:east.orders: mirror"_s, u"query:Q1 > topic:big: query"_s,
                              u"topic:big > group:mailer: assignment"_s, u"topic:big > mirror:to:west: mirror"_s,
                              u"topic:east.orders > query:Q1: query assignment"_s}));
        QCOMPARE(problemsOf(graph).size(), 2);

        inputs.waitingLetters = {{u"big.DLT"_s, {11, {}}}};
        QVERIFY(nodeOf(buildGraph(inputs), u"topic:big.DLT"_s).status.startsWith(u"11 dead letter"));
        inputs.waitingLetters = {{u"big.DLT"_s, {0, {}}}}; // All have been sent again.
        QCOMPARE(problemsOf(buildGraph(inputs)).size(), 1);
    }

    void averagesATopicsRateOverTheKnownSamples() {
        MadeUpCluster cluster;
        cluster.addTopic(u"a"_s, 0, 90);
        cluster.addTopic(u"b"_s, 0, -1);
        Inputs inputs = cluster.inputs();
        inputs.recentTopicRates = {{{u"a"_s, -1}}, {{u"b"_s, 5}}, {{u"a"_s, 90}}};
        QCOMPARE(nodeOf(buildGraph(inputs), u"topic:a"_s).rate, 45.0);
        QCOMPARE(nodeOf(buildGraph(inputs), u"topic:b"_s).rate, -1.0);
    }

    void measuresReadingFromCommitToCommit() {
        models::timeline::GroupRecord group;
        group.partitions = {{.partition = {u"t"_s, 0}, .hasCommit = true, .lag = 5}};
        const auto at = [&group](int second, qint64 committed) {
            group.nowMs = 1'000'000 + second * 1000;
            group.partitions[0].commits.note(group.nowMs, committed);
            return readRateOf(group, u"t"_s);
        };
        // It reads 100 messages a second, and commits every five seconds.
        for (int second = 2; second < 10; ++second)
            QCOMPARE(at(second, second / 5 * 500), -1.0);
        for (int second = 10; second < 100; ++second)
            QCOMPARE(at(second, second / 5 * 500), 100.0);
        QCOMPARE(at(120, 9500), -1.0);
        QCOMPARE(at(145, 9500), 0.0);
        QCOMPARE(at(146, 0), -1.0); // A rewind.
    }

    void showsRecordedProblemsUnlessTheyAreMuted() {
        using models::problems::Problem;
        MadeUpCluster cluster;
        cluster.addTopic(u"t"_s, 0);
        cluster.addFallingGroup(u"slow"_s, u"t"_s);
        auto inputs = cluster.inputs();
        inputs.problems = {{.kind = Problem::Kind::Behind, .subject = u"slow"_s, .startMs = 1000},
                           {.kind = Problem::Kind::Silent, .subject = u"t"_s, .startMs = 1000}};
        QCOMPARE(problemsOf(buildGraph(inputs)).size(), 2);
        QVERIFY(nodeOf(buildGraph(inputs), u"group:slow"_s).details.contains(u"It began on"));
        for (auto& problem : inputs.problems)
            problem.mutedUntilMs = Problem::kUntilItChanges;
        QCOMPARE(problemsOf(buildGraph(inputs)).size(), 0);
    }

    void marksOnlyTheEdgesThatAProblemConcerns() {
        MadeUpCluster cluster;
        cluster.addTopic(u"refunds"_s, 0);
        cluster.addTopic(u"shipments"_s, 0);
        cluster.addGroup(u"accounting"_s, {u"refunds"_s, u"shipments"_s}, 7);
        cluster.problems.append(models::problems::Problem{
            .subject = u"accounting"_s, .isSevere = true, .startMs = 1000, .partitions = {{u"refunds"_s, 0}}});
        const auto graph = buildGraph(cluster.inputs());
        QStringList marked;
        for (const auto& edge : graph.edges)
            if (edge.severity == models::flow::Severity::Error)
                marked.append(graph.nodes[edge.from].name);
        QCOMPARE(marked, QStringList{u"refunds"_s});
    }

    void showsWhatIsUpstreamAndDownstream() {
        MadeUpCluster cluster;
        for (const auto& name : {u"shop.a"_s, u"shop.b"_s, u"other"_s})
            cluster.addTopic(name, 0);
        cluster.addGroup(u"both"_s, {u"other"_s, u"shop.a"_s});
        cluster.addFallingGroup(u"slow"_s, u"shop.b"_s);
        const Graph graph = buildGraph(cluster.inputs());
        const auto shown = [&graph](const Scope& scope) { return ids(select(graph, scope).graph).join(u' '); };
        QCOMPARE(shown({.around = u"shop.a"_s}), u"group:both topic:shop.a"_s);
        QCOMPARE(shown({.around = u"group:both"_s}), u"group:both topic:other topic:shop.a"_s);
        QCOMPARE(shown({.around = u"shop.*"_s}), u"group:both group:slow topic:shop.a topic:shop.b"_s);
        QCOMPARE(shown({.find = u"SLO"_s}), u"group:slow topic:shop.b"_s);
        QCOMPARE(shown({.problemsOnly = true}), u"group:slow topic:shop.b"_s);
        QCOMPARE(shown({.around = u"shop.a"_s, .problemsOnly = true}), QString());
        QCOMPARE(shown({.find = u"(["_s}), QString());
    }

    void opensALargeClusterOnOneTopicOrOnTheProblems() {
        auto cluster = large();
        const auto near = select(buildGraph(cluster.inputs()), {.nodesMax = 150});
        QCOMPARE(ids(near.graph).join(u' '), u"group:g7 group:second topic:t7 unknown:t7"_s);
        QVERIFY2(near.leftOut.contains(u"connected to t7") && near.leftOut.contains(u"299 reader"),
                 qPrintable(near.leftOut));
        QCOMPARE(select(buildGraph(cluster.inputs()), {.nodesMax = 150, .anchor = u"topic:t9"_s}).anchor,
                 u"topic:t9"_s);

        const auto many = select(buildGraph(cluster.inputs()), {.find = u"t1"_s, .nodesMax = 150});
        QCOMPARE(many.graph.nodes.size(), 150);
        QVERIFY(many.graph.indexOf(u"topic:t1"_s) >= 0 && many.leftOut.contains(u"Left out"));

        cluster.addFallingGroup(u"slow"_s, u"t2000"_s);
        const auto problems = select(buildGraph(cluster.inputs()), {.nodesMax = 150});
        QCOMPARE(ids(problems.graph).join(u' '), u"group:slow topic:t2000 unknown:t2000"_s);
        QVERIFY(problems.leftOut.contains(u"shows the problems"));
    }
};

SAMSA_TEST(FlowGraphTest)
#include "graph_test.moc"
