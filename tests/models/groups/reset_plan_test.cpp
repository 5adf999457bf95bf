// Where a group goes on reading: what each choice comes to, on a cluster made of values.
#include "models/changes/batch_change.h"
#include "models/groups/delete_group.h"
#include "models/groups/reset_offsets.h"
#include "models/operations/harm.h"
#include "models/wire/maintenance_client.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonDocument>
#include <QTest>

namespace models::groups {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;
using client::TopicPartition;
using groups::ResetOffsets;
using operations::Change;
using operations::Plan;
using operations::PlanLine;
using operations::Safety;
using To = ResetOffsets::To;

namespace {

/// The partitions of "orders" have the offsets 10 to 100, 0 to 50 and 0 to 7. The group "billing" has committed 40 and
/// 50 in the first two.
struct GroupCluster : wire::AdminClient {
    GroupCluster()
        : AdminClient(client::ClientConfig()) {}

    /// Gives a share group the same offsets.
    struct ShareOffsets : wire::MaintenanceClient {
        explicit ShareOffsets(GroupCluster& owner)
            : MaintenanceClient(owner.AdminClient::maintenance())
            , cluster(owner) {}
        Result<QList<client::CommittedOffset>> startOffsets(const QString& id) override {
            return cluster.committed(id);
        }
        GroupCluster& cluster;
    };
    ShareOffsets shareOffsets{*this};
    wire::MaintenanceClient& maintenance() override { return shareOffsets; }

    QString groupType;
    QString topicId = u"first"_s;
    QString groupState = QStringLiteral("Empty");
    QList<client::GroupMember> members;
    QMap<TopicPartition, std::pair<qint64, qint64>> bounds{{at(0), {10, 100}}, {at(1), {0, 50}}, {at(2), {0, 7}}};
    QMap<TopicPartition, client::CommittedOffset> now{{at(0), {at(0), 40, 3, QStringLiteral("note"), std::nullopt}},
                                                      {at(1), {at(1), 50, 3, {}, std::nullopt}}};

    static TopicPartition at(int partition) { return {QStringLiteral("orders"), partition}; }

    Result<client::ClusterMetadata> metadata() override {
        client::ClusterMetadata all;
        client::TopicState topic;
        topic.name = QStringLiteral("orders");
        topic.topicId = topicId;
        for (int i = 0; i < 3; ++i)
            topic.partitions.append({i, 1, {1}, {1}});
        all.topics.append(topic);
        return all;
    }
    Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries, bool) override {
        QList<client::OffsetResult> answers;
        for (const auto& query : queries) {
            const auto [begin, end] = bounds.value(query.partition, {-1, -1});
            // By time: 1000 finds offset 30 in the first partition, and nothing in the others.
            const qint64 offset = query.at == client::OffsetAt::Earliest                        ? begin
                                  : query.at == client::OffsetAt::Latest                        ? end
                                  : query.partition.partition == 0 && query.timestampMs == 1000 ? 30
                                                                                                : -1;
            answers.append({query.partition, offset, -1, std::nullopt});
        }
        return answers;
    }
    Result<client::GroupDescription> group(const QString& id) override {
        client::GroupDescription description;
        description.id = id;
        description.state = id == QStringLiteral("billing") ? groupState : QStringLiteral("Dead");
        description.members = members;
        description.type = groupType;
        return description;
    }
    Result<QList<client::CommittedOffset>> committed(const QString& id) override {
        return id == QStringLiteral("billing") ? now.values() : QList<client::CommittedOffset>();
    }
    /// As a broker would.
    void carryOut(const ResetOffsets& change) {
        for (const auto& target : change.targets) {
            if (target.offset < 0)
                now.remove(target.partition);
            else
                now[target.partition] = target;
        }
    }
};

ResetOffsets reset(To to, qint64 value = 0, const QString& topic = {}, const QList<TopicPartition>& partitions = {}) {
    return {QStringLiteral("billing"), to, value, topic, partitions, {}};
}

} // namespace

class ResetPlanTest : public QObject {
    Q_OBJECT
    std::shared_ptr<GroupCluster> m_cluster;
    std::unique_ptr<tests::OperationRig> m_rig;
    Result<Plan> planned(const Change& change) { return m_rig->plan(change); }
    bool isSeen(const Plan& plan) {
        auto context = m_rig->context();
        return plan.change->verify(plan, context)->seen;
    }
    /// "0:40->10 2:->7": what the plan sets.
    static QString targetsOf(const Plan& plan) {
        QStringList all;
        for (const auto& target : plan.change.as<ResetOffsets>()->targets)
            all.append(QStringLiteral("%1->%2").arg(target.partition.partition).arg(target.offset));
        return all.join(u' ');
    }

private slots:
    void init() {
        m_cluster = std::make_shared<GroupCluster>();
        m_rig = std::make_unique<tests::OperationRig>(client::ClientConfig{u"a:1"_s, {}, {}});
        m_rig->provide<wire::AdminClient>(m_cluster);
        groups::registerOperations(m_rig->registry);
    }

    void goesWhereItIsTold_data() {
        QTest::addColumn<ResetOffsets>("change");
        QTest::addColumn<QString>("targets");
        QTest::addColumn<QString>("command");
        const QString orders = QStringLiteral("orders");
        QTest::newRow("beginning")
            << reset(To::Earliest) << QStringLiteral("0->10 1->0 2->0")
            << QStringLiteral("--reset-offsets --group billing --topic orders:0,1,2 --to-earliest --execute");
        QTest::newRow("end; one is there already")
            << reset(To::Latest) << QStringLiteral("0->100 2->7")
            << QStringLiteral("--reset-offsets --group billing --topic orders:0,1,2 --to-latest --execute");
        QTest::newRow("topic, with one that had none")
            << reset(To::Earliest, 0, orders) << QStringLiteral("0->10 1->0 2->0")
            << QStringLiteral("--reset-offsets --group billing --topic orders --to-earliest --execute");
        QTest::newRow("chosen partitions")
            << reset(To::Offset, 5, {}, {GroupCluster::at(1), GroupCluster::at(2)}) << QStringLiteral("1->5 2->5")
            << QStringLiteral("--reset-offsets --group billing --topic orders:1,2 --to-offset 5 --execute");
        QTest::newRow("offset, cut to what there is")
            << reset(To::Offset, 5) << QStringLiteral("0->10 1->5")
            << QStringLiteral("--reset-offsets --group billing --all-topics --to-offset 5 --execute");
        QTest::newRow("time, the end where there is none")
            << reset(To::Time, 1000, orders) << QStringLiteral("0->30 2->7")
            << QStringLiteral(
                   "--reset-offsets --group billing --topic orders --to-datetime 1970-01-01T00:00:01.000Z --execute");
        QTest::newRow("back, not before the beginning")
            << reset(To::Shift, -35) << QStringLiteral("0->10 1->15")
            << QStringLiteral("--reset-offsets --group billing --all-topics --shift-by -35 --execute");
        QTest::newRow("ahead, not past the end")
            << reset(To::Shift, 1000) << QStringLiteral("0->100")
            << QStringLiteral("--reset-offsets --group billing --all-topics --shift-by 1000 --execute");
        QTest::newRow("shift leaves those without")
            << reset(To::Shift, -1, orders) << QStringLiteral("0->39 1->49")
            << QStringLiteral("--reset-offsets --group billing --topic orders --shift-by -1 --execute");
    }
    void goesWhereItIsTold() {
        QFETCH(ResetOffsets, change);
        QFETCH(QString, targets);
        QFETCH(QString, command);
        const auto plan = planned(change);
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(targetsOf(*plan), targets);
        QCOMPARE(plan->command, QStringLiteral("kafka-consumer-groups.sh --bootstrap-server a:1 ") + command);
        QVERIFY(plan->safety == Safety::Disruptive);
        // The plan's samsa command and its JSON describe the same reset.
        const QStringList words = plan->change->commands().first();
        operations::Arguments arguments;
        arguments.add(u"group"_s, words[2]);
        for (qsizetype i = 3; i < words.size(); ++i) {
            const QString name = words[i].mid(2);
            arguments.add(name, name.endsWith(u"est") ? u"true"_s : words[++i]);
        }
        QCOMPARE(targetsOf(m_rig->plan("group reset", arguments).value()), targets);
        QCOMPARE(targetsOf(planned(m_rig->registry.changeFromJson(change.toJson()).value()).value()), targets);
    }

    /// Without the login the tools end with an OutOfMemoryError.
    void theCommandHasTheLogin() {
        m_rig->cluster.config.set(u"security.protocol"_s, u"SASL_SSL"_s);
        QCOMPARE(planned(reset(To::Earliest))->command,
                 QStringLiteral("kafka-consumer-groups.sh --bootstrap-server a:1 --command-config client.properties "
                                "--reset-offsets --group billing --topic orders:0,1,2 --to-earliest --execute"));
    }

    void theStoredUndoKeepsItsShape() {
        const auto undo = planned(reset(To::Latest, 0, {}, {GroupCluster::at(0)}))->undo;
        QCOMPARE(QJsonDocument(undo->toJson()).toJson(QJsonDocument::Compact),
                 QByteArray(
                     "{\"group\":\"billing\",\"kind\":\"ResetOffsets\",\"offsets\":[{\"epoch\":3,\"metadata\":\"note\","
                     "\"offset\":\"40\",\"partition\":0,\"topic\":\"orders\"}]}"));
    }

    /// Kafka reports the start offset 0 and no lag for a share group that has acknowledged all 50 messages.
    void aShareGroupIsJudgedByItsLag() {
        m_cluster->groupType = u"share"_s;
        m_cluster->now = {{GroupCluster::at(1), {GroupCluster::at(1), 0, 0, {}, std::nullopt, 0}}};
        auto plan = planned(reset(To::Earliest));
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(plan->lines[0].note, u"50 read again"_s);
        QVERIFY(!plan->undo && plan->undoText.contains(u"acknowledgements"));
        QCOMPARE(planned(plan->change)->expectation, plan->expectation);

        plan = planned(reset(To::Latest));
        QVERIFY(!plan->consequences.join(u' ').contains(u"skipped"));
        QVERIFY2(plan->undoText.contains(u"up to 50 messages would be delivered again"), qPrintable(plan->undoText));
        QCOMPARE(plan->undo->toJson().value(u"kind").toString(), u"ResetShareOffsets"_s);

        m_cluster->now.first().lag = 8;
        QCOMPARE(planned(reset(To::Latest))->lines[0].note, u"8 skipped"_s);
        m_cluster->now.first().lag = 50; // Nothing is acknowledged.
        QVERIFY(planned(reset(To::Earliest)).error().code == ErrorCode::NothingToDo);
        m_cluster->now.first().lag = client::kUnknown;
        QVERIFY(planned(reset(To::Earliest))->details.join(u' ').contains(u"does not report this group's lag"));
    }

    void aRecreatedTopicStopsThePlan() {
        const auto resetting = planned(reset(To::Earliest));
        const auto deleting = planned(groups::DeleteGroup{u"billing"_s});
        m_cluster->topicId = u"second"_s;
        QVERIFY(m_rig->apply(*resetting).error().code == ErrorCode::ChangedMeanwhile);
        QVERIFY(m_rig->apply(*deleting).error().code == ErrorCode::ChangedMeanwhile);
    }

    void badArgumentsAreRefused() {
        const QList<tests::OperationRig::Given> all{
            {{"group", "billing"}},
            {{"group", "billing"}, {"to-earliest", "true"}, {"to-latest", "true"}},
            {{"group", "billing"}, {"to-offset", "-1"}},
            {{"group", "billing"}, {"shift-by", "some"}},
            {{"group", "billing"}, {"set", "orders=1"}},
            {{"group", "billing"}, {"set", "orders:0=1"}, {"set", "orders:0=2"}},
            {{"group", "billing"}, {"to-latest", "true"}, {"topic", "orders:"}},
            {{"group", "billing"}, {"to-latest", "true"}, {"topic", ""}}};
        for (const auto& arguments : all) {
            const auto change = m_rig->change("group reset", arguments);
            QVERIFY(!change && change.error().code == ErrorCode::Invalid);
        }
        QVERIFY(planned(reset(To::Latest, 0, {}, {GroupCluster::at(9)})).error().code == ErrorCode::NotFound);
        QCOMPARE(targetsOf(*planned(reset(To::Shift, std::numeric_limits<qint64>::max()))), u"0->100"_s);
    }

    void saysWhatItCosts() {
        auto plan = planned(reset(To::Earliest));
        QCOMPARE(plan->lines[0], (PlanLine{QStringLiteral("orders-0"), QStringLiteral("40"), QStringLiteral("10"),
                                           QStringLiteral("30 read again")}));
        QCOMPARE(plan->lines[1].note, QStringLiteral("50 read again"));
        QVERIFY2(plan->consequences.join(u' ').contains(QStringLiteral("80 messages will be read again")),
                 qPrintable(plan->consequences.join(u' ')));
        plan = planned(reset(To::Latest));
        QCOMPARE(plan->lines[0].note, QStringLiteral("60 skipped"));
        QVERIFY(plan->consequences.join(u' ').contains(QStringLiteral("60 messages will be skipped")));
        plan = planned(reset(To::Offset, 5));
        QVERIFY(plan->warnings.join(u' ').contains(QStringLiteral("orders-0")));
        // An offset that has been deleted meanwhile: only what is there can be read again.
        m_cluster->now[GroupCluster::at(0)].offset = 4;
        plan = planned(reset(To::Latest, 0, {}, {GroupCluster::at(0)}));
        QCOMPARE(plan->lines[0].note, QStringLiteral("90 skipped"));
    }

    void refusesWhileSomebodyReads() {
        client::GroupMember member;
        member.clientId = QStringLiteral("shop-1");
        member.host = QStringLiteral("/10.0.0.7");
        m_cluster->members.append(member);
        m_cluster->groupState = QStringLiteral("Stable");
        const auto plan = planned(reset(To::Earliest));
        QVERIFY(!plan && plan.error().code == ErrorCode::Refused);
        QVERIFY2(plan.error().why.contains(QStringLiteral("shop-1 on 10.0.0.7")), qPrintable(plan.error().why));
        // No members are told of, but it is not empty either.
        m_cluster->members.clear();
        m_cluster->groupState = QStringLiteral("PreparingRebalance");
        QVERIFY(planned(reset(To::Earliest)).error().code == ErrorCode::Refused);
    }

    void aRunningGroupDropsOnlyWhatItNoLongerReads() {
        m_cluster->groupState = u"Stable"_s;
        m_cluster->members.append({u"1"_s, {}, u"shop-1"_s, u"/10.0.0.7"_s, {{u"payments"_s, 0}}});
        const auto dropping = [this] {
            return m_rig->plan("group reset", {{"group", "billing"}, {"set", "orders=none"}});
        };
        QCOMPARE(dropping()->lines.size(), 2);
        QVERIFY(!m_rig->plan("group reset", {{"group", "billing"}, {"set", "orders:0=none"}, {"set", "orders:1=3"}}));
        m_cluster->members.first().assignment.append(GroupCluster::at(2));
        QVERIFY(dropping().error().why.contains(u"still reads orders (shop-1 on 10.0.0.7)"));
    }

    void refusesWhatIsNothing() {
        QVERIFY(planned(ResetOffsets{QStringLiteral("nobody"), To::Earliest, 0, {}, {}, {}}).error().code ==
                ErrorCode::NotFound);
        QVERIFY(planned(reset(To::Earliest, 0, QStringLiteral("no-such-topic"))).error().code == ErrorCode::NotFound);
        QVERIFY(planned(reset(To::Latest, 0, {}, {GroupCluster::at(1)})).error().code == ErrorCode::NothingToDo);
        m_cluster->bounds.remove(GroupCluster::at(1)); // no leader
        QVERIFY(planned(reset(To::Earliest)).error().code == ErrorCode::Unreachable);
    }

    void namesThePartitionsThatItLeavesOut() {
        QVERIFY(planned(reset(To::Shift, -1))->warnings.join(u' ').contains(u"gets no offset in orders-2"));
        QVERIFY(!planned(reset(To::Earliest))->warnings.join(u' ').contains(u"gets no offset"));
    }

    void aPartThatIsNotNeededDoesNotStopItsBatch() {
        const Change unneeded = reset(To::Latest, 0, {}, {GroupCluster::at(1)});
        const auto plan = planned(changes::makeBatch({unneeded, reset(To::Latest, 0, {}, {GroupCluster::at(0)})}));
        QCOMPARE(plan.value().lines.size(), 1);
        QVERIFY(planned(changes::makeBatch({unneeded, unneeded})).error().code == ErrorCode::NothingToDo);
    }

    void anOffsetBeyondTheEndIsAHarm() {
        const auto harms = planned(reset(To::Offset, 99'999)).value().harms;
        QVERIFY(harms.size() == 1 && harms.first().kind == models::operations::HarmKind::Skipping);
        QVERIFY(planned(reset(To::Latest)).value().harms.isEmpty());
        QVERIFY(planned(reset(To::Shift, 99'999)).value().harms.isEmpty());
    }

    void copiedOffsetsAreBroughtIntoRange() {
        auto plan = m_rig->plan("group reset", {{"group", "billing"}, {"from-file", "\xef\xbb\xbforders,0,3\r\n"}});
        QCOMPARE(targetsOf(plan.value()), u"0->10"_s);
        for (const auto& warning :
             {u"nearest valid ones are used: orders-0"_s, u"own offsets in orders-1"_s, u"no offset in orders-2"_s})
            QVERIFY2(plan->warnings.join(u' ').contains(warning), qPrintable(warning));
        QCOMPARE(planned(plan->change)->expectation, plan->expectation);
        plan = m_rig->plan("group reset", {{"group", "copy"}, {"from-group", "billing"}, {"topic", "orders:1"}});
        QCOMPARE(targetsOf(plan.value()), u"1->50"_s);
        QVERIFY(!m_rig->plan("group reset", {{"group", "copy"}, {"from-group", "billing"}, {"topic", "orders:1,2"}}));
        QVERIFY(!m_rig->plan("group reset", {{"group", "billing"}, {"from-group", "nobody"}}));
        QVERIFY(!m_rig->plan("group reset", {{"group", "billing"}, {"from-file", "orders,9,0"}}));
    }

    void aGroupThatIsNotThereIsMade() {
        const auto plan =
            planned(ResetOffsets{QStringLiteral("nobody"), To::Earliest, 0, QStringLiteral("orders"), {}, {}});
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(targetsOf(*plan), QStringLiteral("0->10 1->0 2->0"));
        QVERIFY2(plan->consequences.join(u' ').contains(QStringLiteral("will be created")),
                 qPrintable(plan->consequences.join(u' ')));
        QVERIFY(planned(ResetOffsets{QStringLiteral("nobody"), To::Shift, -5, QStringLiteral("orders"), {}, {}})
                    .error()
                    .code == ErrorCode::NotFound);
    }

    void whatWasShownIsWhatIsSet() {
        const auto plan = planned(reset(To::Latest));
        m_cluster->bounds[GroupCluster::at(0)].second = 5000; // the topic goes on growing
        const auto again = planned(plan->change);
        QVERIFY(again.has_value());
        QCOMPARE(again->expectation, plan->expectation);
        QCOMPARE(targetsOf(*again), QStringLiteral("0->100 2->7"));
        m_cluster->now[GroupCluster::at(0)].offset = 41; // somebody has read
        QVERIFY(planned(plan->change)->expectation != plan->expectation);
    }

    void undoBringsBackWhatWas() {
        const auto before = m_cluster->now;
        const auto plan = planned(reset(To::Earliest, 0, QStringLiteral("orders")));
        m_cluster->carryOut(*plan->change.as<ResetOffsets>());
        QVERIFY(isSeen(*plan));
        QCOMPARE(m_cluster->now.size(), 3);
        const auto undo = planned(plan->undo);
        QVERIFY2(undo.has_value(), undo ? "" : qPrintable(undo.error().toString()));
        QVERIFY(!isSeen(*undo));
        m_cluster->carryOut(*undo->change.as<ResetOffsets>());
        QVERIFY(isSeen(*undo));
        QCOMPARE(m_cluster->now.size(), before.size()); // the one that had none has none again
        QCOMPARE(m_cluster->now[GroupCluster::at(0)].offset, 40);
        QCOMPARE(m_cluster->now[GroupCluster::at(0)].leaderEpoch, 3);
        QCOMPARE(m_cluster->now[GroupCluster::at(0)].metadata, QStringLiteral("note"));
        QCOMPARE(undo->command,
                 QStringLiteral("kafka-consumer-groups.sh --bootstrap-server a:1 --reset-offsets --group billing "
                                "--from-file <(printf '%s\\n' orders,0,40 orders,1,50) --execute"));
    }
};

SAMSA_TEST(ResetPlanTest)
#include "reset_plan_test.moc"
