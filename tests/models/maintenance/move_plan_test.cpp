// Plans and queries in states that are hard to bring a real cluster into.
#include "models/maintenance/cancel_moves.h"
#include "models/maintenance/elect_leaders.h"
#include "models/maintenance/throttle_notes.h"
#include "models/maintenance/throttles.h"
#include "tests/models/maintenance/fake_brokers.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace models;
using namespace models::maintenance;
using namespace Qt::StringLiterals;

class MovePlanTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::FakeRig> m_rig;
    const client::TopicPartition m_orders{u"orders"_s, 0}, m_big{u"big"_s, 0};

    static QString throttleOf(const operations::Plan& plan, int broker) {
        for (const auto& line : plan.lines)
            if (line.what == u"throttle of broker %1"_s.arg(broker))
                return line.before + u" > "_s + line.after;
        return {};
    }
    QJsonObject ask(const char* id, const tests::OperationRig::Given& arguments = {}) const {
        return operations::toJson(m_rig->query(id, arguments).value());
    }

private slots:
    void init() {
        QLocale::setDefault(QLocale(QLocale::English));
        m_rig = std::make_unique<tests::FakeRig>();
        auto& state = m_rig->state;
        state.metadata.brokers = {{1, {}, 0, {}}, {2, {}, 0, {}}, {3, {}, 0, {}}};
        state.metadata.topics = {{u"big"_s, u"b"_s, false, {{0, 1, {1, 2}, {1, 2}}}, {}},
                                 {u"orders"_s, u"o"_s, false, {{0, 1, {1, 2}, {1, 2}}}, {}}};
        state.sizes = {{m_orders, 1'200'000}, {m_big, 7'000'000}};
    }

    void aLowerThrottleIsKeptUnlessAsked() {
        m_rig->state.moves = {{m_big, {{1}, {1, 2}}}};
        m_rig->state.rates = {{1, u"20000"_s}, {2, u"90000000"_s}};
        auto plan = m_rig->plan("partition set-replicas", {{"topic", "orders"}, {"replicas", "3"}}).value();
        QCOMPARE(throttleOf(plan, 1), u"20 kB/s > 20 kB/s"_s);
        QCOMPARE(throttleOf(plan, 2), u"90 MB/s > 50 MB/s"_s);
        QCOMPARE(throttleOf(plan, 3), u"no throttle > 50 MB/s"_s);
        QVERIFY(plan.warnings.join(u' ').contains(u"big-0"));
        QVERIFY(plan.consequences.join(u' ').contains(u"about 1 min at 20 kB/s"));
        QVERIFY(plan.command.contains(u"--throttle 20000 "));
        plan =
            m_rig->plan("partition assign", {{"assignment", "orders-0=1,2,3"}, {"replace-throttle", "true"}}).value();
        QCOMPARE(throttleOf(plan, 1), u"20 kB/s > 50 MB/s"_s);
        QVERIFY(
            plan.warnings.join(u' ').contains(u"big-0. Their throttle on broker 1 changes from 20 kB/s to 50 MB/s"));
    }
    void newReplicasOfASingleOneHoldUpWrites() {
        const auto warnings = [this] {
            return m_rig->plan("partition set-replicas", {{"topic", "orders"}, {"replicas", "3"}})->warnings.join(u' ');
        };
        QVERIFY(!warnings().contains(u"have to wait"));
        m_rig->state.metadata.topics[1].partitions = {{0, 1, {1}, {1}}};
        QVERIFY(warnings().contains(u"producers with acks=all have to wait: orders."));
    }
    void samsasOwnLeftoverIsNoLimit() {
        const QList<ThrottleSetting> own{{{client::ResourceKind::Broker, u"1"_s}, kLeaderThrottle, u"1000"_s, {}},
                                         {{client::ResourceKind::Broker, u"1"_s}, kFollowerThrottle, u"1000"_s, {}}};
        m_rig->state.rates = {{1, u"1000"_s}};
        QVERIFY(holdThrottleNotes(*m_rig->database, m_rig->cluster.key, own).result());
        QVERIFY(m_rig->plan("partition throttle", {{"remove", "true"}}).error().why.contains(u"just being started"));
        QVERIFY(forgetThrottleNotes(*m_rig->database, m_rig->cluster.key, own).result()); // Held notes stay.
        QVERIFY(releaseThrottleNotes(*m_rig->database, m_rig->cluster.key, own).result());
        QCOMPARE(m_rig->plan("partition throttle", {{"remove", "true"}}).value().lines.size(), 2);
        QCOMPARE(ask("partition moves")[u"throttles"][0][u"setBySamsa"], QJsonValue(true));
        const tests::OperationRig::Given move{{"assignment", "orders-0=1,2,3"}};
        QCOMPARE(throttleOf(m_rig->plan("partition assign", move).value(), 1), u"1 kB/s > 50 MB/s"_s);
        m_rig->state.moves = {{m_big, {{1}, {1, 2}}}};
        QCOMPARE(throttleOf(m_rig->plan("partition assign", move).value(), 1), u"1 kB/s > 1 kB/s"_s);
    }
    void aBrokenAssumptionStopsTheMove() {
        const auto start = m_rig->state;
        const QList<std::pair<QString, std::function<void(tests::FakeState&)>>> events{
            {u"throttle of broker 3"_s, [](auto& state) { state.rates[3] = u"5"_s; }},
            {u"another move"_s, [](auto& state) { state.moves.insert({u"other"_s, 0}, {{1}, {3}}); }},
            {u"orders"_s, [](auto& state) { state.metadata.topics[1].topicId = u"new"_s; }},
            {u"more replicas"_s, [](auto& state) { state.metadata.topics[0].partitions.append({1, 2, {2}, {2}}); }}};
        for (const auto& [says, happen] : events) {
            m_rig->state = start;
            const auto plan = m_rig->plan("broker drain", {{"broker", "2"}}).value();
            happen(m_rig->state);
            const Error error = m_rig->apply(plan).error();
            QVERIFY(error.code == ErrorCode::ChangedMeanwhile);
            QVERIFY2(error.why.contains(says), qPrintable(error.why));
        }
    }
    void hiddenReplicasAreNotLeftBehind() {
        m_rig->state.hidden = {{u"secret"_s, {}, false, {{0, 2, {2}, {2}}}, {}}};
        QVERIFY(m_rig->plan("broker drain", {{"broker", "2"}}).error().why.startsWith(u"broker 2 holds 1 replica"));
        QVERIFY(m_rig->plan("broker fill", {{"broker", "3"}}).error().code == ErrorCode::NotAuthorized);
        QVERIFY(m_rig->plan("broker drain", {{"broker", "1"}}));
        QVERIFY(m_rig->plan("broker drain", {{"broker", "2"}, {"topic", "orders"}}));
    }
    void anEmptyBrokerLeavesNothingToDo() {
        const auto drain = [this] { return m_rig->plan("broker drain", {{"broker", "3"}}).error(); };
        QVERIFY(drain().code == ErrorCode::NothingToDo);
        QCOMPARE(drain().why, u"no partition needs to move"_s);
        m_rig->state.moves = {{m_big, {{1}, {2}}}};
        QVERIFY(drain().code == ErrorCode::NothingToDo);
        QVERIFY(drain().why.contains(u"still moving"));
    }
    void offlinePartitionsAreNotTakenForAFilledBroker() {
        for (auto& topic : m_rig->state.metadata.topics)
            for (auto& partition : topic.partitions)
                partition.leader = -1;
        QVERIFY(m_rig->plan("broker fill", {{"broker", "3"}}).error().code == ErrorCode::Refused);
    }
    void aSilentBrokerIsNeitherUpNorUsed() {
        m_rig->state.silent = {1, 3};
        const auto brokers = ask("broker list")[u"brokers"].toArray();
        QCOMPARE(brokers[0][u"state"].toString(), u"not-responding"_s);
        QCOMPARE(brokers[1][u"state"].toString(), u"up"_s);
        const auto offline = ask("partition list", {{"offline", "true"}})[u"partitions"].toArray();
        QCOMPARE(offline.size(), 2);
        QCOMPARE(offline[0][u"why"].toString(), u"broker 1 is not responding"_s);
        QVERIFY(m_rig->plan("partition assign", {{"assignment", "orders-0=3"}}).error().why.contains(u"broker 3"));
    }
    void partitionsAreFilteredAndExplained() {
        m_rig->state.metadata.topics[1].partitions = {
            {0, 1, {1, 9}, {1}}, {1, 1, {1, 2, 3}, {1, 2}}, {2, -1, {9}, {9}}};
        const auto listed = [this](const char* filter) {
            QStringList rows;
            for (const QJsonValue row : ask("partition list", {{filter, "true"}}).value(u"partitions").toArray())
                rows.append(row[u"state"].toString() + u": "_s + row[u"why"].toString());
            return rows.join(u'|');
        };
        QCOMPARE(listed("under-min-isr"), u"under-min-isr: broker 9 is down"_s);
        QCOMPARE(listed("under-replicated"),
                 u"under-min-isr: broker 9 is down|under-replicated: broker 3 is up but has fallen behind"_s);
        QCOMPARE(listed("offline"), u"offline: broker 9 is down"_s);
    }
    void aPatternNeverStandsForAllTopics() {
        for (auto& topic : m_rig->state.metadata.topics)
            topic.partitions[0].leader = 2;
        const auto listed = ask("partition list", {{"topic", "o*"}}).value(u"partitions").toArray();
        QCOMPARE(listed.size(), 1);
        const auto movesOnlyOrders = [](const operations::Plan& plan) {
            const QString commands = plan.change->commands().first().join(u' ');
            return commands.contains(u"orders") && !commands.contains(u"big");
        };
        QVERIFY(movesOnlyOrders(m_rig->plan("partition elect", {{"topic", "o*"}}).value()));
        QVERIFY(movesOnlyOrders(m_rig->plan("partition set-replicas", {{"topic", "o*"}, {"replicas", "3"}}).value()));
        // Without topics, each of these commands takes the whole cluster.
        QVERIFY(m_rig->query("partition list", {{"topic", "x*"}}).error().code == ErrorCode::NotFound);
        for (const char* id : {"partition elect", "partition balance"})
            QVERIFY(m_rig->plan(id, {{"topic", "x*"}}).error().code == ErrorCode::NotFound);
        QVERIFY(m_rig->plan("broker drain", {{"broker", "1"}, {"topic", "x*"}}).error().code == ErrorCode::NotFound);
    }
    void aPreferredElectionIsSafe() {
        m_rig->production = true;
        m_rig->state.metadata.topics[1].partitions = {{0, 2, {1, 2}, {1, 2}}, {1, -1, {9, 3}, {9}}};
        const auto preferred = m_rig->plan(ElectLeaders{}).value();
        QVERIFY(preferred.safety == operations::Safety::Safe && preferred.typeToConfirm.isEmpty());
        QCOMPARE(m_rig->plan(ElectLeaders{true}).value().typeToConfirm, u"orders"_s);
    }
    void aWrongEntryOfAFileIsNamed_data() {
        QTest::addColumn<QString>("entry");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* entry, const char* says) { QTest::newRow(says) << entry << says; };
        row(R"("partition": 0, "replicas": [1])", "entry 2: \"topic\" must");
        row(R"("topic": "orders", "partition": "0", "replicas": [1])", "entry 2: \"partition\" must");
        row(R"("topic": "orders", "partition": 5, "replicas": [1])", "entry 2 (orders-5): there is no such partition");
        row(R"("topic": "big", "partition": 0, "replicas": [1])", "entry 2 (big-0): the partition is listed twice");
        row(R"("topic": "orders", "partition": 0, "replicas": [])", "entry 2 (orders-0): \"replicas\" must");
        row(R"("topic": "orders", "partition": 0, "replicas": [1, 1])", "entry 2 (orders-0): broker 1 is listed twice");
        row(R"("topic": "orders", "partition": 0, "replicas": [7])", "entry 2 (orders-0): broker 7 is down");
        row(R"("topic": "orders", "partition": 0, "replicas": [1], "log_dirs": [])",
            "entry 2 (orders-0): \"log_dirs\" must");
        row(R"("topic": "orders", "partition": 0, "replicas": [1], "log_dirs": ["/x"])",
            "entry 2 (orders-0): /x is not");
        row("\n,", "line 2 is not valid JSON");
    }
    void aWrongEntryOfAFileIsNamed() {
        QFETCH(QString, entry);
        QFETCH(QString, says);
        const QString file =
            uR"({"partitions": [{"topic": "big", "partition": 0, "replicas": [3]}, {%1}]})"_s.arg(entry);
        const auto change = m_rig->change("partition reassign", {{"file", file}});
        QVERIFY(!change);
        QVERIFY2(change.error().why.startsWith(says), qPrintable(change.error().why));
    }
    void aFileFromWindowsIsRead() {
        const QString file =
            u"\uFEFF{\"version\":1,\r\n\"partitions\":[{\"topic\":\"big\",\"partition\":0,\"replicas\":[3,1]}]}"_s;
        operations::Arguments arguments;
        arguments.addBytes(u"file"_s, QByteArray(reinterpret_cast<const char*>(file.utf16()), file.size() * 2));
        const auto change = m_rig->change("partition reassign", arguments).value();
        QCOMPARE(change->commands(), QList<QStringList>{u"partition assign big-0=3,1"_s.split(u' ')});
    }
    void storedUndoRecordsKeepTheirForm() {
        for (
            const auto* text :
            {R"({"kind":"MovePartitions","targets":[["orders",0,[2,1]]],"throttle":"50000000"})",
             R"({"broker":2,"kind":"MoveToDirectory","targets":[["orders",0,"/data"]]})",
             R"({"kind":"ThrottleMoves","throttle":"0"})",
             R"({"entity":{"client-id":null,"user":"alice"},"kind":"AlterQuota","limits":{"producer_byte_rate":1500000,"request_percentage":null}})"}) {
            const auto change = m_rig->registry.changeFromJson(QJsonDocument::fromJson(text).object()).value();
            QCOMPARE(QJsonDocument(change->toJson()).toJson(QJsonDocument::Compact), QByteArray(text));
        }
    }
};

SAMSA_TEST(MovePlanTest)
#include "move_plan_test.moc"
