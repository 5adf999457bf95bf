// The one way to change anything, on a cluster made of values.
#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "models/changes/change_service.h"
#include "models/changes/undo_record.h"
#include "models/groups/delete_group.h"
#include "models/groups/reset_offsets.h"
#include "models/localcluster/broker_action.h"
#include "models/replay/produce_message.h"
#include "models/store/database.h"
#include "models/topics/add_partitions.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>
#include <mutex>

using namespace models;
using namespace models::changes;

namespace {

struct FakeCluster : ClusterOperations {
    std::mutex mutex; ///< guards all below
    client::ClusterMetadata state;
    QHash<QString, QList<client::ConfigEntry>> settings;
    qint64 end = 100; ///< below zero: the leaders do not answer
    int mutations = 0;
    std::optional<Error> failure;

    FakeCluster() {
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
    Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries) override {
        if (end < 0)
            return fail(ErrorCode::TimedOut, {}, {});
        QList<client::OffsetResult> answers;
        for (const auto& query : queries)
            answers.append({query.partition, query.at == client::OffsetAt::Earliest ? 0 : end, -1, std::nullopt});
        return answers;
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
    Result<void> setOffsets(const client::ApprovedPlan&, const QString&, const QList<client::CommittedOffset>&) override { return change(); }
    Result<client::OffsetResult> produce(const client::ApprovedPlan&, const ProduceMessage& message) override {
        return client::OffsetResult{{message.topic, 1}, 42, -1, std::nullopt};
    }
};

} // namespace

class ChangeServiceTest : public QObject {
    Q_OBJECT
private slots:
    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_cluster = std::make_shared<FakeCluster>();
        m_readOnly = m_production = false;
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
        QVERIFY(plan->undo != nullptr);
        QCOMPARE(m_cluster->mutations, 0);
        const auto done = applied(*plan);
        QVERIFY2(done.has_value(), done ? "" : qPrintable(done.error().toString()));
        QVERIFY(done->seen);
        const auto rows = m_audit->newest({}, 10).result().value();
        QCOMPARE(rows.size(), 1);
        QVERIFY(rows[0].outcome == audit::Outcome::Done);
        QCOMPARE(rows[0].kind, QStringLiteral("CreateTopic"));
        // And its undo is a change like any other.
        QVERIFY(applied(*planned(*plan->undo)).has_value());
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
        QVERIFY(plan->consequences.join(QString()).contains(QStringLiteral("300")));
        QVERIFY(plan->warnings.join(QString()).contains(QStringLiteral("billing")));
        QVERIFY(plan->undo == nullptr);
    }

    void aTopicThatCannotBeCountedIsNotCalledEmpty() {
        m_cluster->end = -1;
        QCOMPARE(
            planned(DeleteTopic{QStringLiteral("orders")})->consequences,
            QStringList{QStringLiteral("All its messages will be permanently deleted. They could not be counted.")});
        QVERIFY(!planned(DeleteRecords{QStringLiteral("orders"), {}}).has_value());
    }

    void aConnectionThatBecomesProductionAsksForTheName() {
        const AddPartitions change{QStringLiteral("orders"), 6};
        QCOMPARE(planned(change)->typeToConfirm, QString());
        m_production = true;
        QCOMPARE(planned(change)->typeToConfirm, QStringLiteral("orders"));
    }

    void whatIsSelectedTogetherIsPlannedAndDoneTogether() {
        m_cluster->add(QStringLiteral("pay.ments"), 1);
        m_cluster->add(QStringLiteral("stays"), 1);
        const auto plan =
            planned(together({DeleteTopic{QStringLiteral("orders")}, DeleteTopic{QStringLiteral("pay.ments")}}));
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(plan->lines.size(), 2);
        QCOMPARE(plan->typeToConfirm, QStringLiteral("2"));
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
        QVERIFY(!planned(together({DeleteTopic{QStringLiteral("stays")}, DeleteTopic{QStringLiteral("gone")}}))
                     .has_value());
        QVERIFY(std::holds_alternative<DeleteTopic>(together({DeleteTopic{QStringLiteral("stays")}})));
    }

    void readOnlyIsRefusedAndNothingIsSent() {
        const auto plan = planned(DeleteTopic{QStringLiteral("orders")});
        m_readOnly = true;
        QVERIFY(m_service->refusal()->code == ErrorCode::ReadOnly);
        const auto done = applied(*plan);
        QVERIFY(!done.has_value() && done.error().code == ErrorCode::ReadOnly);
        QCOMPARE(m_cluster->mutations, 0);
        QVERIFY(m_audit->newest({}, 10).result()->isEmpty());
    }

    void aResetThatMayShortenRetentionWarns() {
        auto& entry = m_cluster->settings[QStringLiteral("orders")][0];
        entry.source = client::ConfigSource::Topic;
        entry.isDefault = false;
        const AlterConfig reset{{client::ResourceKind::Topic, QStringLiteral("orders")},
                                {{client::ConfigChange::Op::Reset, entry.name, {}}}};
        QVERIFY(planned(reset)->safety == Safety::Disruptive); // the default is unknown
        entry.synonyms = {{QStringLiteral("log.retention.hours"), QStringLiteral("24"), client::ConfigSource::Default}};
        QVERIFY(planned(reset)->safety == Safety::Disruptive);
        QCOMPARE(planned(reset)->lines.first().after, QStringLiteral("86400000 (default)"));
        entry.synonyms[0].value = QStringLiteral("720");
        QVERIFY(planned(reset)->safety == Safety::Safe);
    }

    void aPlanForSeveralTopicsCountsEach() {
        m_cluster->add(QStringLiteral("payments"), 3);
        BatchChange both;
        for (const char* topic : {"orders", "payments"})
            both.changes.append(std::make_shared<const ChangeBox>(ChangeBox{DeleteTopic{QLatin1String(topic)}}));
        QVERIFY(planned(both)->consequences.first().startsWith(u"For each: Up to "));
    }

    void aPlanThatNoLongerFitsIsRefused() {
        const auto plan = planned(AlterConfig{{client::ResourceKind::Topic, QStringLiteral("orders")}, {{client::ConfigChange::Op::Set, QStringLiteral("retention.ms"), QStringLiteral("1000")}}});
        QVERIFY(plan->safety == Safety::Disruptive); // shorter retention loses messages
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
        const auto& undo = std::get<AlterConfig>(*plan->undo);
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
            together({DeleteTopic{QStringLiteral("t")}, config, offsets, AlterAcls{{rule}, {}}, AlterScramUser{user},
                      BrokerAction{BrokerAction::Kind::Start, QStringLiteral("dev"), 2}});
        const QString text = toText(all);
        const auto read = changeFromText(text);
        QVERIFY2(read.has_value(), read ? "" : qPrintable(read.error().toString()));
        QCOMPARE(toText(*read), text);
        const auto& parts = std::get<BatchChange>(*read).changes;
        QCOMPARE(parts.size(), 6);
        QCOMPARE(std::get<ResetOffsets>(parts[2]->change).targets[0].offset, 9'007'199'254'740'993);
        QVERIFY(std::get<AlterConfig>(parts[1]->change).changes[0].op == client::ConfigChange::Op::Set);
        QVERIFY(std::get<AlterAcls>(parts[3]->change).add[0] == rule);
        // A password never gets there.
        user.password = std::make_shared<const client::Secret>(QByteArray("planted"));
        QVERIFY(toText(AlterScramUser{user}).isEmpty());
        QVERIFY(toText(together({DeleteTopic{QStringLiteral("t")}, AlterScramUser{user}})).isEmpty());
        for (const char* bad : {"", "{}", "[1]", R"({"version":1,"kind":"Together","changes":[{"kind":"no"}]})"})
            QVERIFY(!changeFromText(QString::fromLatin1(bad)).has_value());
        QVERIFY(changeFromText(QStringLiteral(R"({"version":2,"kind":"DeleteTopic","topic":"t"})")).error().code ==
                ErrorCode::Unsupported);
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
        QVERIFY(m_service->refusal(BrokerAction{}).has_value());
    }

    void messagesSayWhereTheyWent() {
        const auto plan = planned(ProduceMessage{QStringLiteral("orders"), -1, QByteArray("k"), std::nullopt, {}});
        QVERIFY(plan->warnings.join(QString()).contains(QStringLiteral("tombstone")));
        QCOMPARE(applied(*plan)->verified, QStringLiteral("partition 1, offset 42"));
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
        m_audit =
            std::make_unique<audit::AuditLog>(store::Database::open(m_dir->filePath(QStringLiteral("t.db"))).value());
        Target target;
        target.key = QStringLiteral("c-1");
        target.name = QStringLiteral("payments");
        target.bootstrapServers = QStringLiteral("a:1");
        target.readOnly = [this] { return m_readOnly; };
        target.operations = [this] { return m_cluster; };
        target.follow = [this](Target& now) { now.production = m_production; };
        m_service = std::make_unique<ChangeService>(target, m_audit.get());
    }
    /// The newest row, once it is known what its change left.
    audit::AuditEntry recorded() {
        audit::AuditEntry entry;
        const bool came = QTest::qWaitFor(
            [&] {
                entry = m_audit->newest({}, 1).result().value().value(0);
                return !entry.leftBehind.isEmpty();
            },
            20'000);
        return came ? entry : audit::AuditEntry{};
    }
    Result<Plan> undone(const audit::AuditEntry& entry) {
        std::optional<Result<Plan>> got;
        m_service->planUndo(entry, this, [&got](Result<Plan> plan) { got = std::move(plan); });
        const bool came = QTest::qWaitFor([&got] { return got.has_value(); }, 20'000);
        return came ? *got : fail(ErrorCode::TimedOut, {}, QStringLiteral("no plan came"));
    }
    Result<Plan> planned(const Change& change) {
        std::optional<Result<Plan>> got;
        m_service->plan(change, this, [&got](Result<Plan> plan) { got = std::move(plan); });
        const bool came = QTest::qWaitFor([&got] { return got.has_value(); }, 5000);
        return came ? *got : fail(ErrorCode::TimedOut, {}, QStringLiteral("no plan came"));
    }
    Result<Applied> applied(const Plan& plan) {
        std::optional<Result<Applied>> got;
        m_service->apply(plan, this, [&got](Result<Applied> outcome) { got = std::move(outcome); });
        const bool came = QTest::qWaitFor([&got] { return got.has_value(); }, 8000);
        return came ? *got : fail(ErrorCode::TimedOut, {}, QStringLiteral("no outcome came"));
    }

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<audit::AuditLog> m_audit;
    std::shared_ptr<FakeCluster> m_cluster;
    std::unique_ptr<ChangeService> m_service;
    bool m_readOnly = false, m_production = false;
};

SAMSA_TEST(ChangeServiceTest)
#include "change_service_test.moc"
