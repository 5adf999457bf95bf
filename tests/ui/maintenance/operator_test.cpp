// An operator's changes, made on the pages. The cluster is three brokers of our own, or those of SAMSA_TEST_SERVERS.
#include "models/client/config_scope.h"
#include "models/groups/delete_group.h"
#include "models/groups/remove_member.h"
#include "models/groups/reset_offsets.h"
#include "models/maintenance/abort_hanging_transaction.h"
#include "models/maintenance/elect_leaders.h"
#include "models/maintenance/move_partitions.h"
#include "models/maintenance/throttle_cleaner.h"
#include "models/maintenance/unregister_broker.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/share_deliveries.h"
#include "models/workbench/all_operations.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/operator_rig.h"
#include "tests/ui/maintenance/raw_clients.h"
#include "ui/maintenance/brokers_page.h"
#include "ui/maintenance/quotas_page.h"
#include "ui/maintenance/transactions_page.h"
#include "ui/topics/topics_page.h"

#include <QSignalSpy>

using namespace models;
using namespace models::maintenance;
using groups::DeleteGroup, groups::RemoveMember, groups::ResetOffsets;
using operations::Change, operations::Plan;
using topics::AlterConfig, topics::CreateTopic, topics::DeleteRecords, topics::DeleteTopic;
using namespace Qt::StringLiterals;

class OperatorTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    std::unique_ptr<tests::OperatorRig> m_rig;
    std::unique_ptr<wire::AdminClient> m_admin;
    std::unique_ptr<tests::RawClients> m_raw;
    const qint64 m_nowMs = QDateTime::currentMSecsSinceEpoch();

    [[nodiscard]] QString unique(const char* name) const { return u"op%1-%2"_s.arg(m_nowMs).arg(QLatin1String(name)); }
    client::PartitionState stateOf(const QString& topic) {
        for (const auto& each : m_admin->metadata().value_or(client::ClusterMetadata()).topics)
            if (each.name == topic)
                return each.partitions.value(0);
        return {};
    }
    bool create(const QString& topic, int replicas = 1) {
        return m_rig->apply(CreateTopic{{topic, 1, replicas, {{u"min.insync.replicas"_s, u"1"_s}}}}) &&
               tests::eventually([&] { return offset(topic, client::OffsetAt::Latest) == 0; });
    }
    /// The end is that of committed messages.
    qint64 offset(const QString& topic, client::OffsetAt at) {
        return m_admin->offsets({{{topic, 0}, at}}, true).value_or(QList<client::OffsetResult>()).value(0).offset;
    }
    QString setting(const QString& topic, const QString& name) {
        return setting({client::ResourceKind::Topic, topic}, name);
    }
    QString setting(const client::ConfigResource& resource, const QString& name) {
        for (const auto& entry : m_admin->configs(resource).value_or(QList<client::ConfigEntry>()))
            if (entry.name == name)
                return entry.value.value_or(QString());
        return u"?"_s;
    }
    /// By way of the text that the audit log keeps.
    bool undo(const Plan& plan) {
        return plan.undo && m_rig->apply(workbench::allOperations().changeFromJson(plan.undo->toJson()).value());
    }
    bool selectTopics(const QString& filter, int count = 1) {
        m_rig->open<ui::topics::TopicsPage>(u"topics"_s);
        auto* table = m_rig->table("Topics");
        table->setFilterText(filter);
        return tests::eventually([&] {
            table->selectAll();
            return table->selectedKeys().size() == count;
        });
    }
    session::Group group(const QString& id) {
        const auto* found = m_rig->session.groups() ? m_rig->session.groups()->find(id) : nullptr;
        return found != nullptr ? *found : session::Group();
    }
    bool supports(int api) { return m_admin->requests().value().contains(api); }

private slots:
    void initTestCase() {
        session::SessionConfig config;
        config.key = config.name = u"dev"_s;
        config.cadence = session::Cadence::local();
        config.client.bootstrapServers = qEnvironmentVariable("SAMSA_TEST_SERVERS");
        if (config.client.bootstrapServers.isEmpty()) {
            m_cluster = std::make_unique<tests::ProcessCluster>(
                3, 1, "auto.leader.rebalance.enable=false\nlog.dirs={dir},{dir}-b\n");
            QVERIFY(m_cluster->start());
            config.client.bootstrapServers = QString::fromStdString(m_cluster->bootstrap());
        }
        m_rig = std::make_unique<tests::OperatorRig>(config);
        m_admin = std::make_unique<wire::AdminClient>(config.client);
        m_raw = std::make_unique<tests::RawClients>(config.client);
        EVENTUALLY(m_rig->session.state() == session::SessionState::Connected);
    }
    void cleanup() {
        if (QTest::currentTestFailed())
            qWarning() << m_rig->notices << (m_rig->window ? m_rig->dialogText() : QString());
        m_rig->window.reset();
        m_rig->notices.clear();
    }
    void cleanupTestCase() { m_rig.reset(); }

    void brokersAreDescribed() {
        m_rig->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_rig->row("Brokers", uR"(^3\|.*\|4\.\d.*PLAINTEXT://)"_s) >= 0);
        EVENTUALLY(m_rig->row("Log directories", uR"(^2\|/.*B\|.*%)"_s) >= 0);
        EVENTUALLY(m_rig->row("Controllers", uR"(leader\|active controller\|0)"_s) >= 0);
        EVENTUALLY(m_rig->table("Settings that differ")->shownCount() > 0 ||
                   m_rig->table("Settings that differ")->emptyText().startsWith(u"All brokers have the same"));
        EVENTUALLY(m_rig->row("Features", uR"(^metadata.version\|\d\d)"_s) >= 0);
    }

    void aThrottledMoveIsShownCancelledAndFinished() {
        const QString topic = unique("moved"), throttled = u"follower.replication.throttled.replicas"_s;
        QVERIFY(create(topic));
        for (int i = 0; i < 16; ++i)
            EVENTUALLY(m_raw->produce(topic, m_nowMs, 900'000));
        const auto before = stateOf(topic).replicas;
        QVERIFY(selectTopics(topic) && m_rig->trigger("move"));
        m_rig->named<QSpinBox>("Replication factor")->setValue(2);
        m_rig->named<QLineEdit>("Throttle per broker")->setText(u"1 kB/s"_s);
        QVERIFY(m_rig->showPlan());
        QVERIFY(m_rig->dialogText().contains(u"Copies 14.4 MB, which takes about 4 h"));
        QVERIFY(m_rig->confirm());
        const Plan move = m_rig->applied.last();
        QCOMPARE(m_rig->went.kind, u"brokers"_s);
        EVENTUALLY(m_rig->row("Topics", u"moving 1 partition"_s) >= 0);
        EVENTUALLY(setting(topic, throttled).startsWith(u"0:"));

        m_rig->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_rig->row("Moves", topic + u".*MB.*copying"_s) >= 0);
        QVERIFY(m_rig->trigger("cancel") && m_rig->confirm());
        EVENTUALLY(stateOf(topic).replicas == before);
        EVENTUALLY(m_rig->page->header().pills.value(0).text == u"throttle still set");
        QCOMPARE(m_rig->applied.last().undo.as<MovePartitions>()->throttle, 1000);
        QVERIFY(undo(m_rig->applied.last()));
        EVENTUALLY(m_rig->trigger("throttle"));
        m_rig->named<QLineEdit>("Throttle per broker")->setText(u"1 GB/s"_s);
        QVERIFY(m_rig->confirm());
        EVENTUALLY(stateOf(topic).inSync.size() == 2 && m_rig->row("Moves", topic) < 0);
        QVERIFY(m_rig->trigger("unthrottle") && m_rig->confirm());
        EVENTUALLY(setting(topic, throttled).isEmpty() && m_rig->page->status().isEmpty());
        std::optional<Result<Plan>> back; // from the audit log, which compares the present with what the move left
        m_rig->changes.planUndo(m_rig->audit.find({.kind = u"MovePartitions"_s}).result().value().last(), this,
                                [&](const auto& plan) { back = plan; });
        EVENTUALLY(back);
        QVERIFY2(*back, *back ? "" : qPrintable(back->error().toString()));
        QVERIFY(undo(move));
        EVENTUALLY(stateOf(topic).replicas == before);
        EVENTUALLY(offset(topic, client::OffsetAt::Latest) == 16);
    }

    /// It waits for the end of the moves, a restart of Samsa and the unlocking of the cluster.
    void onlyOurOwnThrottleIsRemoved() {
        using client::ConfigChange;
        const QString topic = unique("kept"), replicas = u"leader.replication.throttled.replicas"_s;
        const QString leaderRate = u"leader.replication.throttled.rate"_s,
                      followerRate = u"follower.replication.throttled.rate"_s;
        QVERIFY(create(topic));
        for (int i = 0; i < 16; ++i)
            EVENTUALLY(m_raw->produce(topic, m_nowMs, 900'000));
        const client::ConfigResource leader{client::ResourceKind::Broker, QString::number(stateOf(topic).leader)};
        QVERIFY(m_rig->apply(
            AlterConfig{{client::ResourceKind::Topic, topic}, {{ConfigChange::Op::Set, replicas, u"7:7"_s}}}));
        const QString theirs = unique("theirs");
        const tests::OperationRig otherTool(m_rig->session.config().client); // It has its own samsa.db.
        QVERIFY(create(theirs) &&
                otherTool.run(MovePartitions{MovePartitions::Goal::ReplicationFactor, 3, {theirs}, 777}));
        EVENTUALLY(m_admin->maintenance().moves().value().isEmpty() && setting(leader, leaderRate) == u"777");

        auto cleaner = std::make_unique<ThrottleCleaner>(&m_rig->session, &m_rig->changes, m_rig->database);
        QVERIFY(m_rig->apply(MovePartitions{MovePartitions::Goal::ReplicationFactor, 2, {topic}, 1000, {}, true}));
        EVENTUALLY(setting(topic, replicas).startsWith(u"7:7,0:") && setting(leader, leaderRate) == u"1000");
        QVERIFY(!m_rig->apply(ThrottleMoves{0, {{leader, leaderRate, u"1000"_s, {}}}}));
        QVERIFY(m_rig->notices.last().contains(u"still moving"));
        cleaner.reset();
        QVERIFY(m_rig->apply(ThrottleMoves{1'000'000'000}));
        EVENTUALLY(m_admin->maintenance().moves().value().isEmpty());

        m_rig->session.setReadOnly(true);
        cleaner = std::make_unique<ThrottleCleaner>(&m_rig->session, &m_rig->changes, m_rig->database);
        EVENTUALLY(cleaner->pendingText().endsWith(u"Unlock the cluster, and Samsa removes it."));
        QCOMPARE(setting(leader, followerRate), u"1000000000"_s);
        QSignalSpy removed(cleaner.get(), &ThrottleCleaner::removed);
        m_rig->session.setReadOnly(false);
        EVENTUALLY(removed.size() == 1 && cleaner->pendingText().isEmpty());
        EVENTUALLY(setting(topic, replicas) == u"7:7" && setting(leader, leaderRate) == u"777");
        EVENTUALLY(setting(leader, followerRate) == u"777");
        QVERIFY(setting(theirs, replicas).startsWith(u"0:"));
        const auto entry = m_rig->audit.newest({}, 1).result().value().first();
        QVERIFY(entry.kind == u"ThrottleMoves" &&
                entry.command.contains(u"--delete-config follower.replication.throttled.replicas"));
        QVERIFY(m_rig->apply(ThrottleMoves{0}));
    }

    void anImpossibleMoveKeepsItsForm() {
        QVERIFY(create(unique("everywhere"), 3));
        m_rig->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_rig->trigger("move"));
        m_rig->submit();
        EVENTUALLY(m_rig->dialogText().contains(u"add a broker"));
        QVERIFY(m_rig->named<QComboBox>("Goal")->isVisible());
    }

    void thePreferredLeaderIsElected() {
        const QString topic = unique("led");
        QVERIFY(create(topic, 2));
        auto replicas = stateOf(topic).replicas;
        std::ranges::reverse(replicas);
        QVERIFY(m_rig->apply(MovePartitions{.targets = {{{topic, 0}, replicas}}}));
        m_rig->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        // A cluster other than our own may rebalance its leaders at any moment.
        if (m_cluster) {
            EVENTUALLY(m_rig->trigger("elect"));
            QVERIFY(m_rig->confirm());
        } else {
            m_rig->apply(ElectLeaders{});
        }
        EVENTUALLY(stateOf(topic).leader == replicas.first());
    }

    void aReplicaMovesToAnotherDirectory() {
        const client::TopicPartition partition{unique("stored"), 0};
        QVERIFY(create(partition.topic));
        EVENTUALLY(m_raw->produce(partition.topic, m_nowMs, 10));
        const int broker = stateOf(partition.topic).leader;
        const auto paths = [&](bool holding) {
            QStringList all;
            const auto directories =
                m_admin->maintenance().logDirectories(m_admin->metadata().value().brokers, std::nullopt);
            for (const auto& each : directories[broker].value_or(QList<client::LogDirectory>()))
                if (each.replicas.contains(partition) == holding)
                    all.append(each.path);
            return all;
        };
        const auto from = paths(true), to = paths(false).mid(0, 1);
        if (to.isEmpty())
            QSKIP("the brokers have one log directory each");
        m_rig->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_rig->select("Log directories", QRegularExpression::escape(from.first() + u'|')));
        QVERIFY(m_rig->trigger("moveReplicas"));
        EVENTUALLY(m_rig->named<ui::widgets::TableView>("Replicas")->selectKey(partitionName(partition)));
        QVERIFY(m_rig->confirm());
        EVENTUALLY(paths(true) == to);
        QVERIFY(undo(m_rig->applied.last()));
        EVENTUALLY(paths(true) == from);
        EVENTUALLY(offset(partition.topic, client::OffsetAt::Latest) == 1);
    }

    void purgingDeletesOnlyWhatThePlanShowed() {
        const QString topic = unique("purged");
        QVERIFY(create(topic));
        for (const int hours : {5, 4, 3, 1, 0})
            EVENTUALLY(m_raw->produce(topic, m_nowMs - hours * 3'600'000, 10));
        QVERIFY(selectTopics(topic) && m_rig->trigger("purge"));
        m_rig->named<QComboBox>("Delete")->setCurrentIndex(2);
        m_rig->named<QLineEdit>("Offset")->setText(u"1"_s);
        QVERIFY(m_rig->confirm(topic));
        QCOMPARE(offset(topic, client::OffsetAt::Earliest), 1);

        QVERIFY(m_rig->trigger("purge"));
        m_rig->named<QComboBox>("Delete")->setCurrentIndex(1);
        m_rig->named<QLineEdit>("Time")->setText(u"2 h ago"_s);
        QVERIFY(m_rig->confirm(topic));
        QCOMPARE(offset(topic, client::OffsetAt::Earliest), 3);

        QVERIFY(m_rig->trigger("purgeAll") && m_rig->showPlan());
        EVENTUALLY(m_raw->produce(topic, m_nowMs, 10));
        QVERIFY(m_rig->confirm(topic));
        QCOMPARE(offset(topic, client::OffsetAt::Earliest), 5);
    }

    void aCloneAndItsOriginalAreChangedTogether() {
        const QString topic = unique("twin"), copy = topic + u"-copy"_s, retention = u"retention.ms"_s;
        QVERIFY(m_rig->apply(CreateTopic{{topic, 2, 2, {{retention, u"5000000"_s}}}}));
        QVERIFY(selectTopics(topic) && m_rig->trigger("clone") && m_rig->confirm());
        EVENTUALLY(m_rig->row("Topics", copy + uR"(\|2\|2\|)"_s) >= 0 && setting(copy, retention) == u"5000000");
        QVERIFY(selectTopics(topic, 2) && m_rig->trigger("setting"));
        m_rig->named<QLineEdit>("Value")->setText(u"1 h"_s);
        QVERIFY(m_rig->confirm(u"dev"_s));
        EVENTUALLY(setting(topic, retention) == u"3600000" && setting(copy, retention) == u"3600000");
        // The rig has no ticks, so only the change itself can have updated the Retention column.
        EVENTUALLY(m_rig->row("Topics", copy + uR"(\|.*\|1 h)"_s) >= 0);
        QVERIFY(undo(m_rig->applied.last()));
        EVENTUALLY(setting(topic, retention) == u"5000000" && setting(copy, retention) == u"5000000");

        QVERIFY(selectTopics(copy) && m_rig->trigger("favorite"));
        m_rig->open<ui::topics::TopicsPage>(u"topics"_s);
        m_rig->page->open(m_rig->page->header().pills.last().place);
        EVENTUALLY(m_rig->table("Topics")->shownCount() == 1 && m_rig->row("Topics", copy) == 0);
    }

    void aQuotaIsSetExplainedAndRemoved() {
        const QString user = unique("user");
        m_rig->open<ui::maintenance::QuotasPage>(u"quotas"_s);
        EVENTUALLY(m_rig->trigger("add"));
        m_rig->named<QComboBox>("Applies to")->setCurrentIndex(2);
        m_rig->named<QLineEdit>("User")->setText(u"User:"_s + user);
        m_rig->named<QLineEdit>("Produce")->setText(u"fast"_s);
        m_rig->submit();
        QVERIFY(m_rig->dialogText().contains(u"Produce: Enter a rate"));
        m_rig->named<QLineEdit>("Produce")->setText(u"1.5 MB/s"_s);
        QVERIFY(m_rig->confirm());
        const Plan added = m_rig->applied.last();
        QVERIFY(added.command.endsWith(u" --add-config producer_byte_rate=1500000"));
        m_rig->named<QLineEdit>("User", m_rig->page)->setText(user);
        EVENTUALLY(m_rig->row("Effective quotas", u"^Produce.*500 kB/s.set for user %1, each client"_s.arg(user)) >= 0);
        QVERIFY(m_rig->select("Quotas", user) && m_rig->trigger("remove") && m_rig->confirm());
        EVENTUALLY(m_rig->row("Quotas", user) < 0);
        QVERIFY(undo(m_rig->applied.last()));
        EVENTUALLY(m_rig->row("Quotas", user + u", each client.*500 kB/s"_s) >= 0);
        QVERIFY(undo(added));
        EVENTUALLY(m_rig->row("Quotas", user) < 0);
    }

    void anOpenTransactionIsAborted() {
        const QString name = unique("open");
        QVERIFY(create(name));
        EVENTUALLY(m_raw->initTransactions(name));
        EVENTUALLY(m_raw->addToTransaction(name));
        EVENTUALLY(m_raw->produce(name, m_nowMs, 10, true));
        const auto producer = m_admin->maintenance().producers(m_admin->metadata().value(), {{name, 0}}).items.value(0);
        QVERIFY(!m_rig->apply(AbortHangingTransaction{producer})); // its coordinator could still commit the rest of it
        m_rig->open<ui::maintenance::TransactionsPage>(u"transactions"_s);
        EVENTUALLY(m_rig->select("Open transactions", name + uR"(\|open\|)"_s));
        QVERIFY(m_rig->row("Producers", uR"(^%1\|%2)"_s.arg(producer.id).arg(name)) >= 0);
        QCOMPARE(offset(name, client::OffsetAt::Latest), 0);
        QVERIFY(m_rig->trigger("abort") && m_rig->confirm(name));
        EVENTUALLY(offset(name, client::OffsetAt::Latest) == 2 && m_rig->row("Open transactions", name) < 0);
    }

    void aHangingTransactionIsFoundAndAborted() {
        const QString name = unique("hang");
        QVERIFY(create(name));
        QVERIFY(m_rig->apply(AlterConfig{
            client::allBrokers(),
            {{client::ConfigChange::Op::Set, u"transaction.partition.verification.enable"_s, u"false"_s}}}));
        EVENTUALLY(m_raw->initTransactions(name));
        EVENTUALLY(m_raw->produce(name, m_nowMs, 10, true)); // without telling the coordinator
        QVERIFY(undo(m_rig->applied.last()));
        m_rig->open<ui::maintenance::TransactionsPage>(u"transactions"_s);
        EVENTUALLY(m_rig->select("Open transactions", name + uR"(\|hanging\|)"_s));
        QCOMPARE(offset(name, client::OffsetAt::Latest), 0);
        QVERIFY(m_rig->trigger("abort") && m_rig->confirm(name));
        EVENTUALLY(offset(name, client::OffsetAt::Latest) == 2 && m_rig->row("Open transactions", name) < 0);
    }

    void aMemberIsRemoved() {
        const QString id = unique("classic");
        EVENTUALLY(m_raw->joinClassicGroup(id));
        EVENTUALLY(m_admin->group(id).value().members.size() == 1);
        const RemoveMember removal{id, m_admin->group(id).value().members.value(0)};
        QVERIFY(m_rig->apply(removal));
        EVENTUALLY(m_admin->group(id).value().members.isEmpty());
        QVERIFY(!m_rig->apply(removal));
    }

    void aConnectGroupIsListed() {
        const QString id = unique("workers");
        EVENTUALLY(m_raw->joinClassicGroup(id, "connect"));
        EVENTUALLY(group(id).type == u"connect" && group(id).members.size() == 1);
        QVERIFY(group(id).readsNothing());
    }

    void aShareGroupIsResetDeletedAndRestored() {
        if (!supports(91))
            QSKIP("the cluster has no share groups");
        const QString name = unique("share");
        QVERIFY(create(name));
        for (int i = 0; i < 3; ++i)
            EVENTUALLY(m_raw->produce(name, m_nowMs, 10));
        EVENTUALLY(m_raw->joinShareGroup(name, name));
        EVENTUALLY(group(name).type.toLower() == u"share" && group(name).members.value(0).assignment.size() == 1);
        const ResetOffsets reset{name, ResetOffsets::To::Offset, 1, name, {}, {}};
        QVERIFY(!m_rig->apply(reset));
        EVENTUALLY(m_raw->joinShareGroup(name, name, true));
        QVERIFY(m_rig->apply(reset));
        EVENTUALLY(group(name).lag == 2);
        EVENTUALLY(m_raw->releaseShared(name, m_rig->session.topics()->find(name)->id));
        const auto deliveries = [&] {
            const auto all = wire::shareDeliveries(*m_admin, m_rig->session.config().client, name);
            return all ? all->value({name, 0}).value(0) : wire::Deliveries();
        };
        EVENTUALLY(deliveries().first == 1 && deliveries().count >= 1);
        for (const auto& change : {Change(DeleteTopic{name}), Change(DeleteRecords{name, {}})}) {
            QStringList warnings;
            m_rig->changes.plan(change, this, [&](const auto& plan) { warnings = plan.value().warnings; });
            EVENTUALLY(!warnings.isEmpty());
            QCOMPARE(warnings.first(), u"1 group reads it: "_s + name);
        }
        QVERIFY(m_rig->apply(DeleteGroup{name}));
        QCOMPARE(m_rig->applied.last().undoText,
                 u"Undo restores the start offsets, but not the acknowledgements after them."_s);
        QCOMPARE(m_admin->group(name).value().state, u"Dead"_s);
        QVERIFY(undo(m_rig->applied.last()));
        QCOMPARE(m_admin->group(name).value().type, u"share"_s);
        QCOMPARE(m_admin->maintenance().startOffsets(name).value().value(0).offset, 1);
    }

    void aStreamsGroupHasItsTopologyAndTasks() {
        if (!supports(89))
            QSKIP("the cluster has no streams groups");
        const QString name = unique("streams");
        QVERIFY(create(name));
        EVENTUALLY(m_raw->joinStreamsGroup(name, name));
        EVENTUALLY(group(name).members.value(0).activeTasks == QStringList{u"0_0"_s});
        QCOMPARE(group(name).topology.value(0).reads, QStringList{name});
        QVERIFY(!m_rig->apply(DeleteGroup{name}));
        QVERIFY(m_rig->notices.last().contains(u"stop them first"));
    }

    void aLostBrokerIsReplacedAndUnregistered() {
        if (!m_cluster)
            QSKIP("it stops brokers");
        const QString topic = unique("lost");
        QVERIFY(create(topic));
        QVERIFY(m_rig->apply(MovePartitions{.targets = {{{topic, 0}, {3, 2}}}}));
        EVENTUALLY(stateOf(topic).replicas == QList({3, 2}) && stateOf(topic).inSync.size() == 2);
        QVERIFY(!m_rig->apply(UnregisterBroker{3}));
        m_cluster->killNode(2);
        EVENTUALLY(stateOf(topic).inSync == QList{3});
        const AlterConfig stricter{{client::ResourceKind::Topic, topic},
                                   {{client::ConfigChange::Op::Set, u"min.insync.replicas"_s, u"2"_s}}};
        QStringList warnings;
        m_rig->changes.plan(Change(stricter), this, [&](const auto& plan) { warnings = plan.value().warnings; });
        EVENTUALLY(warnings.join(u' ').contains(u"will fail at once"));
        m_cluster->killNode(3);
        EVENTUALLY(stateOf(topic).leader < 0);
        QVERIFY(m_cluster->startNode(2));
        m_rig->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_rig->apply(ElectLeaders{true, {{topic, 0}}}));
        EVENTUALLY(stateOf(topic).leader == 2);
        EVENTUALLY(m_rig->apply(MovePartitions{MovePartitions::Goal::OffBroker, 3, {topic}}));
        EVENTUALLY(!stateOf(topic).replicas.contains(3) && stateOf(topic).inSync.size() == 2);
        EVENTUALLY(m_rig->select("Brokers", uR"(^3\|down)"_s) && m_rig->trigger("unregister"));
        QVERIFY(m_rig->confirm());
        EVENTUALLY(m_admin->maintenance().registeredBrokers().value().size() == 2);
    }
};

SAMSA_TEST(OperatorTest)
#include "operator_test.moc"
