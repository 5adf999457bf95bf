// The one way to change anything, on a cluster made of values.
#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "models/changes/batch_change.h"
#include "models/changes/undo_record.h"
#include "models/groups/delete_group.h"
#include "models/groups/reset_offsets.h"
#include "models/localcluster/broker_action.h"
#include "models/store/database.h"
#include "models/topics/add_partitions.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>
#include <mutex>

using namespace models;
using namespace models::changes;
using namespace Qt::StringLiterals;
using groups::DeleteGroup;
using groups::ResetOffsets;
using localcluster::BrokerAction;
using models::access::AlterAcls;
using models::access::AlterScramUser;
using operations::Change;
using operations::Plan;
using operations::Safety;
using topics::AddPartitions;
using topics::AlterConfig;
using topics::CreateTopic;
using topics::DeleteRecords;
using topics::DeleteTopic;

namespace {

struct FakeCluster : wire::AdminClient {
    std::mutex mutex; ///< guards all below
    client::ClusterMetadata state;
    QHash<QString, QList<client::ConfigEntry>> settings;
    qint64 end = 100; ///< below zero: the leaders do not answer
    int mutations = 0;
    int lastTopicId = 0;
    std::optional<Error> failure;

    FakeCluster()
        : AdminClient({}) {
        state.brokers = {{1, QStringLiteral("a"), 1, {}}, {2, QStringLiteral("a"), 2, {}}, {3, QStringLiteral("a"), 3, {}}};
        add(QStringLiteral("orders"), 3);
        client::ConfigEntry retention;
        retention.name = QStringLiteral("retention.ms");
        retention.value = QStringLiteral("604800000");
        settings[QStringLiteral("orders")].append(retention);
    }
    void add(const QString& name, int partitions) {
        client::TopicState topic;
        topic.name = name;
        topic.topicId = QString::number(++lastTopicId);
        for (int i = 0; i < partitions; ++i)
            topic.partitions.append({i, 1, {1, 2, 3}, {1, 2, 3}});
        state.topics.append(topic);
    }
    Result<void> change() {
        ++mutations;
        if (failure)
            return std::unexpected(*failure);
        return {};
    }

    Result<client::ClusterMetadata> metadata() override {
        const std::lock_guard lock(mutex);
        return state;
    }
    Result<QList<client::ConfigEntry>> configs(const client::ConfigResource& resource) override {
        const std::lock_guard lock(mutex);
        return settings.value(resource.name);
    }
    Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries, bool) override {
        if (end < 0)
            return fail(ErrorCode::TimedOut, {}, {});
        QList<client::OffsetResult> answers;
        for (const auto& query : queries)
            answers.append({query.partition, query.at == client::OffsetAt::Earliest ? 0 : end, -1, std::nullopt});
        return answers;
    }
    Result<QList<client::OffsetResult>> offsetsQuickly(const QList<client::OffsetQuery>& queries) override {
        return offsets(queries, false);
    }
    Result<QList<client::GroupListing>> groups() override { return QList<client::GroupListing>{{QStringLiteral("billing"), {}, {}, false}}; }
    Result<client::GroupDescription> group(const QString& id) override {
        client::GroupDescription description;
        description.id = id;
        description.members.append(client::GroupMember{QStringLiteral("m"), {}, {}, {}, {}});
        return description;
    }
    Result<QList<client::CommittedOffset>> committed(const QString&) override { return QList<client::CommittedOffset>{{{QStringLiteral("orders"), 0}, 5, -1, {}, std::nullopt}}; }
    Result<void> createTopic(const client::ApprovedPlan&, const client::NewTopic& topic) override {
        const std::lock_guard lock(mutex);
        if (auto done = change(); !done)
            return done;
        add(topic.name, topic.partitions);
        return {};
    }
    Result<void> deleteTopic(const client::ApprovedPlan&, const QString& topic) override {
        const std::lock_guard lock(mutex);
        if (auto done = change(); !done)
            return done;
        state.topics.removeIf([&topic](const auto& each) { return each.name == topic; });
        return {};
    }
    Result<void> createPartitions(const client::ApprovedPlan&, const QString&, int) override { return change(); }
    Result<void> alterConfigs(const client::ApprovedPlan&, const client::ConfigResource& resource, const QList<client::ConfigChange>& changes) override {
        const std::lock_guard lock(mutex);
        if (auto done = change(); !done)
            return done;
        for (const auto& each : changes) {
            for (auto& entry : settings[resource.name]) {
                if (entry.name == each.name) {
                    entry.value = each.value;
                    entry.isDefault = each.op == client::ConfigChange::Op::Reset;
                }
            }
        }
        return {};
    }
    Result<QList<client::OffsetResult>> deleteRecords(const client::ApprovedPlan&,
                                                      const QList<client::DeleteBefore>&) override {
        return QList<client::OffsetResult>();
    }
    Result<void> deleteGroup(const client::ApprovedPlan&, const QString&) override { return change(); }
};

} // namespace

class ChangeServiceTest : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_rig = std::make_unique<tests::OperationRig>(client::ClientConfig{u"a:1"_s, {}, {}});
        m_cluster = std::make_shared<FakeCluster>();
        m_rig->provide<wire::AdminClient>(m_cluster);
        m_rig->registry.addChange<DeleteTopic>();
        m_rig->registry.addChange<AlterConfig>();
        m_rig->registry.addChange<ResetOffsets>();
        m_rig->registry.addChange<AlterAcls>();
        m_rig->registry.addChange<AlterScramUser>();
        m_rig->registry.addChange<BrokerAction>();
        startAgain();
    }
    void cleanup() {
        m_service.reset();
        m_audit.reset();
    }

    void createsATopic() {
        const auto plan = planned(CreateTopic{{QStringLiteral("payments"), 6, 3, {{QStringLiteral("retention.ms"), QStringLiteral("1000")}}}});
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(plan->command, QStringLiteral("kafka-topics.sh --bootstrap-server a:1 --create --topic payments --partitions 6 --replication-factor 3 --config retention.ms=1000"));
        QVERIFY(plan->safety == Safety::Safe);
        QVERIFY(plan->undo);
        QCOMPARE(m_cluster->mutations, 0);
        const auto done = applied(*plan);
        QVERIFY2(done.has_value(), done ? "" : qPrintable(done.error().toString()));
        QVERIFY(done->seen);
        const auto rows = m_audit->newest({}, 10).result().value();
        QCOMPARE(rows.size(), 1);
        QVERIFY(rows[0].outcome == audit::Outcome::Done);
        QCOMPARE(rows[0].kind, QStringLiteral("CreateTopic"));
        // And its undo is a change like any other.
        QVERIFY(applied(*planned(plan->undo)).has_value());
        QCOMPARE(m_cluster->state.topics.size(), 1);
    }

    void refusesWhatCannotBe_data() {
        QTest::addColumn<QString>("name");
        QTest::newRow("empty") << QString();
        QTest::newRow("exists") << QStringLiteral("orders");
        QTest::newRow("space") << QStringLiteral("a b");
        QTest::newRow("umlaut") << QStringLiteral("\u00e4");
        QTest::newRow("dots") << QStringLiteral("..");
        QTest::newRow("long") << QString(250, u'a');
    }
    void refusesWhatCannotBe() {
        QFETCH(QString, name);
        QVERIFY(!planned(CreateTopic{{name, 1, 1, {}}}).has_value());
    }

    void moreReplicasThanBrokersIsSaidBefore() { QVERIFY(!planned(CreateTopic{{QStringLiteral("x"), 1, 4, {}}}).has_value()); }

    void deletingNamesWhatIsLost() {
        const auto plan = planned(DeleteTopic{QStringLiteral("orders")});
        QVERIFY(plan->safety == Safety::Destructive);
        QCOMPARE(plan->typeToConfirm, QStringLiteral("orders"));
        QVERIFY(plan->losses.join(QString()).contains(QStringLiteral("300")));
        QVERIFY(plan->warnings.join(QString()).contains(QStringLiteral("billing")));
        QVERIFY(!plan->undo);
    }

    void aTopicThatCannotBeCountedIsNotCalledEmpty() {
        m_cluster->end = -1;
        const auto losses = planned(DeleteTopic{u"orders"_s})->losses;
        QCOMPARE(losses.size(), 1);
        QVERIFY(losses[0].startsWith(u"All its messages will be permanently deleted. They could not be counted"));
        QVERIFY(!planned(DeleteRecords{QStringLiteral("orders"), {}}).has_value());
    }

    void aConnectionThatBecomesProductionAsksForTheName() {
        const AddPartitions change{QStringLiteral("orders"), 6};
        QCOMPARE(planned(change)->typeToConfirm, QString());
        m_rig->production = true;
        QCOMPARE(planned(change)->typeToConfirm, QStringLiteral("orders"));
    }

    void whatIsSelectedTogetherIsPlannedAndDoneTogether() {
        m_cluster->add(QStringLiteral("pay.ments"), 1);
        m_cluster->add(QStringLiteral("stays"), 1);
        const auto plan =
            planned(makeBatch({DeleteTopic{QStringLiteral("orders")}, DeleteTopic{QStringLiteral("pay.ments")}}));
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        for (const auto& topic : {u"orders"_s, u"pay.ments"_s})
            QCOMPARE(std::ranges::count(plan->lines, topic, &models::operations::PlanLine::what), 1);
        QCOMPARE(plan->typeToConfirm, QStringLiteral("dev"));
        QVERIFY(plan->safety == Safety::Destructive);
        QVERIFY(plan->warnings.join(QString()).startsWith(QStringLiteral("orders: "))); // of one of them only
        QCOMPARE(plan->command,
                 QStringLiteral("kafka-topics.sh --bootstrap-server a:1 --delete --topic orders\nkafka-topics.sh "
                                "--bootstrap-server a:1 --delete --topic 'pay\\.ments'"));
        QCOMPARE(m_cluster->mutations, 0);
        const auto done = applied(*plan);
        QVERIFY2(done.has_value() && done->seen, done ? "" : qPrintable(done.error().toString()));
        QCOMPARE(m_cluster->state.topics.size(), 1);
        QCOMPARE(m_cluster->state.topics[0].name, QStringLiteral("stays"));
        const auto rows = m_audit->newest({}, 10).result().value();
        QCOMPARE(rows[0].kind, QStringLiteral("DeleteTopic"));
        QCOMPARE(rows[0].target, QStringLiteral("orders, pay.ments"));
        QVERIFY(!planned(makeBatch({DeleteTopic{QStringLiteral("stays")}, DeleteTopic{QStringLiteral("gone")}}))
                     .has_value());
        QVERIFY(makeBatch({DeleteTopic{QStringLiteral("stays")}}).as<DeleteTopic>());
    }

    void readOnlyIsRefusedAndNothingIsSent() {
        const auto plan = planned(DeleteTopic{QStringLiteral("orders")});
        m_rig->locked = true;
        QVERIFY(!m_service->refusal() && m_service->locked()->code == ErrorCode::ReadOnly);
        const auto done = applied(*plan);
        QVERIFY(!done.has_value() && done.error().code == ErrorCode::ReadOnly);
        QCOMPARE(m_cluster->mutations, 0);
        QVERIFY(m_rig->entries().first().outcome == audit::Outcome::Refused);
    }

    void aResetThatMayShortenRetentionWarns() {
        auto& entry = m_cluster->settings[QStringLiteral("orders")][0];
        entry.source = client::ConfigSource::Topic;
        entry.isDefault = false;
        const AlterConfig reset{{client::ResourceKind::Topic, QStringLiteral("orders")},
                                {{client::ConfigChange::Op::Reset, entry.name, {}}}};
        QVERIFY(planned(reset)->safety == Safety::Destructive); // the default is unknown
        entry.synonyms = {{QStringLiteral("log.retention.hours"), QStringLiteral("24"), client::ConfigSource::Default}};
        QVERIFY(planned(reset)->safety == Safety::Destructive);
        QCOMPARE(planned(reset)->lines.first().after, QStringLiteral("86400000 (default)"));
        entry.synonyms[0].value = QStringLiteral("720");
        QVERIFY(planned(reset)->safety == Safety::Safe);
    }

    void aPlanForSeveralTopicsCountsEach() {
        m_cluster->add(QStringLiteral("payments"), 3);
        const auto losses = planned(makeBatch({DeleteTopic{u"orders"_s}, DeleteTopic{u"payments"_s}}))->losses;
        QCOMPARE(losses.size(), 1);
        QVERIFY2(losses.first().contains(u"300") && losses.first().contains(u"applies to each of orders"),
                 qPrintable(losses.first()));
    }

    void aPlanThatNoLongerFitsIsRefused() {
        const auto plan = planned(AlterConfig{{client::ResourceKind::Topic, QStringLiteral("orders")}, {{client::ConfigChange::Op::Set, QStringLiteral("retention.ms"), QStringLiteral("1000")}}});
        QVERIFY(plan->safety == Safety::Destructive); // shorter retention loses messages
        m_cluster->settings[QStringLiteral("orders")][0].value = QStringLiteral("5");
        const auto done = applied(*plan);
        QVERIFY(!done.has_value() && done.error().code == ErrorCode::ChangedMeanwhile);
        QCOMPARE(m_cluster->mutations, 0);
    }

    void configsGoAndComeBack() {
        const auto plan = planned(AlterConfig{{client::ResourceKind::Topic, QStringLiteral("orders")}, {{client::ConfigChange::Op::Set, QStringLiteral("retention.ms"), QStringLiteral("1000")}}});
        QCOMPARE(plan->lines.size(), 1);
        QCOMPARE(plan->lines[0].after, QStringLiteral("1000"));
        const auto done = applied(*plan);
        QVERIFY(done.has_value() && done->seen);
        const auto& undo = *plan->undo.as<AlterConfig>();
        QVERIFY(undo.changes[0].op == client::ConfigChange::Op::Reset); // it was the default before
        QVERIFY(!planned(AlterConfig{{client::ResourceKind::Topic, QStringLiteral("orders")}, {{client::ConfigChange::Op::Set, QStringLiteral("no.such"), QStringLiteral("1")}}}).has_value());
    }

    void aChangeIsUndoneAfterARestart() {
        const client::ConfigResource orders{client::ResourceKind::Topic, QStringLiteral("orders")};
        QVERIFY(applied(*planned(AlterConfig{
                            orders,
                            {{client::ConfigChange::Op::Set, QStringLiteral("retention.ms"), QStringLiteral("1000")}}}))
                    .has_value());
        const auto entry = recorded();
        startAgain();
        QVERIFY(!entry.undo.isEmpty() && entry.undoneBy == 0);
        const auto undo = undone(entry);
        QVERIFY2(undo.has_value(), undo ? "" : qPrintable(undo.error().toString()));
        QCOMPARE(undo->lines.size(), 1);
        QCOMPARE(undo->lines[0].before, QStringLiteral("1000"));
        const auto done = applied(*undo);
        QVERIFY2(done.has_value(), done ? "" : qPrintable(done.error().toString()));
        QVERIFY(m_cluster->settings[QStringLiteral("orders")][0].isDefault);
        const auto rows = m_audit->newest({}, 10).result().value();
        QCOMPARE(rows[1].id, entry.id);
        QCOMPARE(rows[1].undoneBy, rows[0].id);
    }

    void whatWasChangedSinceIsNotUndone() {
        const client::ConfigResource orders{client::ResourceKind::Topic, QStringLiteral("orders")};
        QVERIFY(applied(*planned(AlterConfig{
                            orders,
                            {{client::ConfigChange::Op::Set, QStringLiteral("retention.ms"), QStringLiteral("1000")}}}))
                    .has_value());
        const auto entry = recorded();
        m_cluster->settings[QStringLiteral("orders")][0].value = QStringLiteral("77");
        const auto undo = undone(entry);
        QVERIFY(!undo.has_value());
        QVERIFY(undo.error().code == ErrorCode::ChangedMeanwhile);
        QCOMPARE(undo.error().why, QStringLiteral("retention.ms is now 77, but the change set it to 1000"));
    }

    void everyUndoIsTheSameAsText() {
        const client::AclRule rule{client::AclResource::Group,   QStringLiteral("a\"b"),
                                   client::AclPattern::Prefixed, QStringLiteral("User:\u00e4"),
                                   QStringLiteral("10.0.0.1"),   client::AclOperation::Describe,
                                   client::AclPermission::Deny};
        client::ScramUpsert user{QStringLiteral("alice"), client::ScramMechanism::Sha256, 8192, nullptr};
        const ResetOffsets offsets{
            QStringLiteral("billing"),
            ResetOffsets::To::Given,
            0,
            {},
            {},
            {{{QStringLiteral("orders"), 3}, 9'007'199'254'740'993, 7, QStringLiteral("note"), std::nullopt},
             {{QStringLiteral("orders"), 4}, client::kUnknown, -1, {}, std::nullopt}}};
        const AlterConfig config{{client::ResourceKind::Broker, QStringLiteral("2")},
                                 {{client::ConfigChange::Op::Set, QStringLiteral("a"), QStringLiteral("")},
                                  {client::ConfigChange::Op::Reset, QStringLiteral("b"), {}}}};
        const Change all =
            makeBatch({DeleteTopic{QStringLiteral("t")}, config, offsets, AlterAcls{{rule}, {}}, AlterScramUser{user},
                       BrokerAction{BrokerAction::Kind::Start, QStringLiteral("dev"), 2}});
        const QString text = toText(all);
        const auto read = changeFromText(text, m_rig->registry);
        QVERIFY2(read.has_value(), read ? "" : qPrintable(read.error().toString()));
        QCOMPARE(toText(*read), text);
        const auto parts = partsOf(*read);
        QCOMPARE(parts.size(), 6);
        QCOMPARE(parts[2].as<ResetOffsets>()->targets[0].offset, 9'007'199'254'740'993);
        QVERIFY(parts[1].as<AlterConfig>()->changes[0].op == client::ConfigChange::Op::Set);
        QVERIFY(parts[3].as<AlterAcls>()->add[0] == rule);
        // A password never gets there.
        user.password = std::make_shared<const client::Secret>(QByteArray("planted"));
        const QString withPassword = toText(makeBatch({DeleteTopic{u"t"_s}, AlterScramUser{user}}));
        QVERIFY(!withPassword.contains(u"planted") && !withPassword.contains(u"DeleteScramUser"));
        for (const char* bad : {"", "{}", "[1]", R"({"version":1,"kind":"Together","changes":[{"kind":"no"}]})"})
            QVERIFY(!changeFromText(QString::fromLatin1(bad), m_rig->registry).has_value());
        QVERIFY(changeFromText(QStringLiteral(R"({"version":2,"kind":"DeleteTopic","topic":"t"})"), m_rig->registry)
                    .error()
                    .code == ErrorCode::Unsupported);
    }

    void failuresAreKept() {
        const auto plan = planned(DeleteTopic{QStringLiteral("orders")});
        m_cluster->failure = Error{ErrorCode::NotAuthorized, {}, QStringLiteral("TOPIC_AUTHORIZATION_FAILED"), 29};
        QVERIFY(applied(*plan).error().code == ErrorCode::NotAuthorized);
        auto rows = m_audit->newest({}, 10).result().value();
        QVERIFY(rows[0].outcome == audit::Outcome::Failed);
        // No answer means that nobody knows.
        m_cluster->failure = Error{ErrorCode::TimedOut, {}, QStringLiteral("timed out"), 0};
        QVERIFY(!applied(*plan).has_value());
        rows = m_audit->newest({}, 10).result().value();
        QVERIFY(rows[0].outcome == audit::Outcome::Unknown);
    }

    void groupsWithMembersStay() { QVERIFY(planned(DeleteGroup{QStringLiteral("billing")}).error().code == ErrorCode::Refused); }

    void brokersElsewhereCannotBeKilled() {
        QVERIFY(planned(BrokerAction{BrokerAction::Kind::Kill, QStringLiteral("dev"), 2}).error().code == ErrorCode::Unsupported);
        QVERIFY(m_service->refusal(BrokerAction::type().needs).has_value());
    }

    void entriesOfEarlierVersionsAreUndone() {
        // These rows are as version 44a1f58 wrote them.
        m_cluster->add(u"payments"_s, 3);
        auto& retention = m_cluster->settings[u"orders"_s][0];
        retention.value = u"1000"_s;
        retention.source = client::ConfigSource::Topic;
        retention.isDefault = false;
        const auto stored = [this](const char* kind, const char* undo, const char* leftBehind) {
            const auto insert = [=](store::Connection& connection) {
                return connection.insert(
                    "INSERT INTO audit(started_ms, ended_ms, cluster_key, cluster_name, kind, target, before, after, "
                    "command,"
                    " outcome, detail, actor, undo, left_behind, undo_text) VALUES(1, 2, 'c-1', 'dev', ?, '', '', '', "
                    "'', 'Done', '', 'ann', ?, ?, '')",
                    {QString::fromUtf8(kind), QString::fromUtf8(undo), QString::fromUtf8(leftBehind)});
            };
            return m_audit->entry(m_rig->database->run<qint64>(insert).result().value()).result().value();
        };
        const auto created = stored(
            "CreateTopic", R"({"kind":"DeleteTopic","topic":"payments","version":1})",
            R"({"expectation":"aecd34ae018eeb8266fa154170505bc0","values":{"payments":"3 partitions, 3 replicas"}})");
        const auto changed = stored(
            "AlterConfig",
            R"({"changes":[{"kind":"AlterConfig","name":"orders","resource":0,"settings":[{"name":"retention.ms"}]}],"kind":"Together","version":1})",
            R"({"expectation":"774719a09d621bab2d7ece152020edc0","values":{"orders: retention.ms":"1000"}})");
        for (const auto& entry : {created, changed}) {
            const auto undo = undone(entry);
            QVERIFY2(undo.has_value(), undo ? "" : qPrintable(undo.error().toString()));
            QCOMPARE(toText(undo->change), entry.undo);
            QVERIFY(applied(*undo).has_value());
        }
        QCOMPARE(m_cluster->state.topics.size(), 1);
        QVERIFY(retention.isDefault);
    }

    void shellsReadTheCommand() {
        const auto plan = planned(DeleteGroup{QStringLiteral("x")});
        Q_UNUSED(plan)
        const auto create = planned(CreateTopic{{QStringLiteral("t"), 1, 1, {{QStringLiteral("cleanup.policy"), QStringLiteral("it's")}}}});
        QVERIFY2(create->command.contains(QStringLiteral("'cleanup.policy=it'\\''s'")), qPrintable(create->command));
    }

private:
    /// Samsa, on the same cluster and with the same database.
    void startAgain() {
        m_service.reset();
        m_audit.reset();
        m_audit = std::make_unique<audit::AuditLog>(store::Database::open(m_rig->database->path()).value());
        m_service = std::make_unique<ChangeService>(m_rig->target(), m_audit.get());
    }
    audit::AuditEntry recorded() { return m_rig->lastEntry(); }
    Result<Plan> undone(const audit::AuditEntry& entry) {
        std::optional<Result<Plan>> got;
        m_service->planUndo(entry, this, [&got](Result<Plan> plan) { got = std::move(plan); });
        const bool came = QTest::qWaitFor([&got] { return got.has_value(); }, 20'000);
        return came ? *got : fail(ErrorCode::TimedOut, {}, QStringLiteral("no plan came"));
    }
    Result<Plan> planned(const Change& change) {
        std::optional<Result<Plan>> got;
        m_service->plan(change, this, [&got](Result<Plan> plan) { got = std::move(plan); });
        const bool came = QTest::qWaitFor([&got] { return got.has_value(); }, 20'000);
        return came ? *got : fail(ErrorCode::TimedOut, {}, QStringLiteral("no plan came"));
    }
    Result<Applied> applied(const Plan& plan) {
        std::optional<Result<Applied>> got;
        m_service->apply(plan, this, [&got](Result<Applied> outcome) { got = std::move(outcome); });
        const bool came = QTest::qWaitFor([&got] { return got.has_value(); }, 20'000);
        return came ? *got : fail(ErrorCode::TimedOut, {}, QStringLiteral("no outcome came"));
    }

    std::unique_ptr<tests::OperationRig> m_rig;
    std::unique_ptr<audit::AuditLog> m_audit;
    std::shared_ptr<FakeCluster> m_cluster;
    std::unique_ptr<ChangeService> m_service;
};

SAMSA_TEST(ChangeServiceTest)
#include "change_service_test.moc"
