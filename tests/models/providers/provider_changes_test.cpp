// The operations on a real cluster that refuses the login's admin requests, through the providers' stand-ins.
#include "models/access/grant_access.h"
#include "models/changes/batch_change.h"
#include "models/changes/outcome_text.h"
#include "tests/models/providers/managed_cluster.h"
#include "tests/support/fake_aiven.h"
#include "tests/support/fake_heroku.h"
#include "tests/support/fake_ovh.h"
#include "tests/support/test_registry.h"

using namespace models;
using namespace Qt::StringLiterals;
using tests::ManagedRig;

#define VERIFY_SEEN(...)                                                                                               \
    do {                                                                                                               \
        const auto applied = (__VA_ARGS__);                                                                            \
        QVERIFY2(applied && applied->seen, qPrintable(applied ? applied->verified : applied.error().toString()));      \
    } while (false)
#define VERIFY_REFUSED(words, ...)                                                                                     \
    do {                                                                                                               \
        const auto refused = (__VA_ARGS__);                                                                            \
        QVERIFY(!refused);                                                                                             \
        QVERIFY2(refused.error().why.contains(u"" words), qPrintable(refused.error().why));                            \
    } while (false)

class ProviderChangesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ManagedCluster> m_cluster;

    static QJsonObject json(const Result<operations::Answer>& answer) {
        return answer ? toJson(*answer) : QJsonObject();
    }
    static QString auditText(const ManagedRig& rig) {
        QString text;
        for (const auto& entry : rig.entries())
            text += entry.before + entry.after + entry.detail + entry.command + entry.samsaCommand + entry.undo +
                    entry.leftBehind;
        return text;
    }
    [[nodiscard]] bool logsIn(const QString& user, const QString& password) const {
        return QTest::qWaitFor(
            [&] { return wire::AdminClient(m_cluster->login(user, password)).metadata().has_value(); }, 20'000);
    }

    /// Exports the topics with this prefix, and prunes one that was created afterwards.
    void exportAndPrune(tests::FakeManaged& provider, const QString& prefix) {
        const ManagedRig rig(m_cluster->attach(provider));
        const QString file = m_cluster->settingsFile(rig.cluster.config);
        const auto run = [&file](const QString& line) { return tests::samsa(line.split(u' ') << u"-F"_s << file); };
        const auto create = [&](const QString& name) {
            operations::Arguments arguments;
            arguments.add(u"partitions"_s, u"1"_s);
            arguments.add(u"name"_s, prefix + name);
            return rig.run("topic create", arguments);
        };
        const auto exists = [&](const QString& name) {
            return !m_cluster->setting(prefix + name, u"retention.ms"_s).isEmpty();
        };
        const QString exporting = u"state export --kind topics --prefix "_s + prefix;
        VERIFY_SEEN(create(u"kept"_s));
        tests::Outcome complete;
        const auto exportsCompletely = [&] {
            complete = run(exporting);
            return complete.code == 0;
        };
        QTRY_VERIFY2_WITH_TIMEOUT(exportsCompletely(), complete.err, 20'000);
        const QString state = m_cluster->write(u"state.yaml"_s, complete.out);
        VERIFY_SEEN(create(u"old"_s));
        QTRY_VERIFY_WITH_TIMEOUT(run(u"state apply %1 --prune --yes"_s.arg(state)).code == 0 && !exists(u"old"_s),
                                 20'000);
        QTRY_VERIFY(exists(u"kept"_s));

        // The provider lists this topic, but Kafka hides it from the login.
        VERIFY_SEEN(create(u"hidden"_s));
        operations::Arguments denial;
        denial.add(u"principal"_s, u"heroku"_s);
        denial.add(u"operation"_s, u"All"_s);
        denial.add(u"deny"_s, u"true"_s);
        denial.add(u"topic"_s, prefix + u"hidden"_s);
        VERIFY_SEEN(m_cluster->admin->run("acl add", denial));
        QTRY_VERIFY_WITH_TIMEOUT(run(exporting).out.contains("incomplete: [topics]"), 20'000);
        QCOMPARE(run(u"state plan "_s + state).code, 3);
        run(u"state apply %1 --prune --yes"_s.arg(state));
        QVERIFY(exists(u"hidden"_s));

        // A provider that refuses to answer confirms nothing, not even that a prefix has no topics.
        provider.failNext({}, provider.refusal(403, u"forbidden"_s), 1000);
        QCOMPARE(run(exporting + u"none"_s).code, 3);
    }

private slots:
    void initTestCase() {
        m_cluster = std::make_unique<tests::ManagedCluster>();
        QCOMPARE(m_cluster->start(), QString());
    }
    void cleanupTestCase() { m_cluster.reset(); }

    void withoutTheProviderKafkaRefuses() {
        tests::FakeHeroku heroku;
        auto config = m_cluster->attach(heroku);
        config.set(u"provider.admin"_s, u"kafka"_s);
        const ManagedRig rig(config);
        const auto plan = rig.plan("topic create", {{"name", "refused"}}).value();
        QVERIFY(plan.command.startsWith(u"kafka-topics.sh") && plan.consequences.isEmpty());
        QVERIFY(rig.apply(plan).error().code == ErrorCode::NotAuthorized);
        QVERIFY(heroku.requests().isEmpty());
    }

    void herokuCreatesChangesAndDeletesTopics() {
        tests::FakeHeroku heroku;
        ManagedRig rig(m_cluster->attach(heroku));
        const auto plan =
            rig.plan("topic create", {{"name", "h1"}, {"partitions", "1"}, {"set", "retention.ms=2d"}}).value();
        QCOMPARE(plan.consequences, QStringList{u"The change goes through Heroku's API."_s});
        QVERIFY(plan.command.isEmpty());
        rig.locked = true;
        QVERIFY(rig.apply(plan).error().code == ErrorCode::ReadOnly);
        QVERIFY(heroku.requests(u"POST"_s).isEmpty());
        rig.locked = false;
        heroku.setDelay(3);
        heroku.failNext(u"POST"_s, heroku.refusal(429, u"rate limit"_s));
        VERIFY_SEEN(rig.apply(plan));
        QCOMPARE(heroku.requests(u"POST"_s).size(), 2);
        heroku.setDelay(0);
        QVERIFY(QJsonDocument(json(rig.query("topic describe", {{"topic", "h1"}}))).toJson().contains("172800000"));

        VERIFY_SEEN(rig.run("topic set", {{"topic", "h1"}, {"setting", "cleanup.policy=compact,delete"}}));
        QCOMPARE(heroku.requests(u"PUT"_s).last().json.value(u"topic")[u"retention_time_ms"].toInteger(), 172'800'000);
        VERIFY_SEEN(rig.undo());
        VERIFY_SEEN(rig.run("topic set", {{"topic", "h1"}, {"setting", "cleanup.policy=compact"}}));
        QVERIFY(heroku.topic(u"h1"_s).value(u"retention_time_ms").isNull());
        QTRY_COMPARE(m_cluster->setting(u"h1"_s, u"cleanup.policy"_s), u"compact"_s);
        VERIFY_SEEN(rig.undo());
        QTRY_COMPARE(m_cluster->setting(u"h1"_s, u"retention.ms"_s), u"172800000"_s);
        QCOMPARE(heroku.topic(u"h1"_s).value(u"compaction").toBool(), false);

        // What another person changes after the plan is not overwritten.
        const auto stale = rig.plan("topic set", {{"topic", "h1"}, {"setting", "retention.ms=3d"}}).value();
        VERIFY_SEEN(
            ManagedRig(rig.cluster.config).run("topic set", {{"topic", "h1"}, {"setting", "cleanup.policy=compact"}}));
        QVERIFY(rig.apply(stale).error().code == ErrorCode::ChangedMeanwhile);

        VERIFY_REFUSED("cannot add partitions", rig.plan("topic add-partitions", {{"topic", "h1"}, {"total", "2"}}));
        VERIFY_REFUSED("cannot set segment.ms", rig.plan("topic set", {{"topic", "h1"}, {"setting", "segment.ms=1h"}}));
        VERIFY_REFUSED("at least", rig.plan("topic create", {{"name", "h2"}, {"set", "retention.ms=1h"}}));
        VERIFY_REFUSED("Heroku manages",
                       rig.plan("acl add", {{"principal", "a"}, {"topic", "a"}, {"operation", "Read"}}));
        VERIFY_REFUSED("Heroku manages", rig.plan("user generate-password", {{"user", "a"}}));
        heroku.setDelay(2);
        VERIFY_SEEN(rig.run("topic delete", {{"topic", "h1"}}));
        QVERIFY(heroku.topic(u"h1"_s).isEmpty());
    }

    void aSharedPlanHasAPrefixGroupsAndLimits() {
        tests::FakeHeroku heroku;
        heroku.setPrefix(u"wabash-1."_s);
        heroku.setPlan({.topicsMax = 2, .partitionReplicasMax = 9});
        const ManagedRig rig(m_cluster->attach(heroku));
        VERIFY_SEEN(rig.run("topic create", {{"name", "s1"}, {"partitions", "2"}, {"set", "cleanup.policy=compact"}}));
        QTRY_COMPARE(m_cluster->setting(u"wabash-1.s1"_s, u"cleanup.policy"_s), u"compact,delete"_s);
        const auto limits = json(rig.query("provider limits")).value(u"limits").toArray();
        QCOMPARE(limits[1][u"name"].toString(), u"partitionReplicas"_s);
        QCOMPARE(limits[1][u"used"].toInt(), 6);
        QCOMPARE(limits[0][u"used"].toInt(), 1);
        VERIFY_REFUSED("is 9: it uses 6, and this needs 6 more",
                       rig.plan("topic create", {{"name", "s2"}, {"partitions", "2"}}));
        const auto small = [&rig](const char* name) {
            return rig.change("topic create", {{"name", name}, {"partitions", "1"}}).value();
        };
        VERIFY_REFUSED("topics is 2: it uses 1, and this needs 2 more",
                       rig.plan(changes::makeBatch({small("s2"), small("s3")})));
        QVERIFY(rig.plan(changes::makeBatch(
            {rig.change("topic delete", {{"topic", "wabash-1.s1"}}).value(), small("s2"), small("s3")})));

        VERIFY_SEEN(rig.run("group create", {{"group", "idle"}}));
        const auto listed =
            tests::samsa({u"group"_s, u"list"_s, u"--json"_s, u"-F"_s, m_cluster->settingsFile(rig.cluster.config)});
        QVERIFY2(listed.out.contains("wabash-1.idle"), listed.out + listed.err);
        VERIFY_SEEN(rig.undo());
        QVERIFY(heroku.groups().isEmpty());
        VERIFY_SEEN(rig.run("group create", {{"group", "billing"}, {"topic", "wabash-1.s1"}}));
        VERIFY_SEEN(rig.run("group delete", {{"group", "billing"}}));
        QVERIFY(heroku.groups().isEmpty());
        VERIFY_SEEN(rig.undo());
        QCOMPARE(heroku.groups(), QStringList{u"billing"_s});
        QCOMPARE(m_cluster->admin->backends->get<wire::AdminClient>()
                     .value()
                     ->committed(u"wabash-1.billing"_s)
                     .value()
                     .size(),
                 2);
    }

    void aProviderThatIsDownDoesNotStopBrowsing() {
        tests::FakeHeroku heroku;
        const ManagedRig rig(m_cluster->attach(heroku));
        VERIFY_SEEN(rig.run("topic create", {{"name", "d1"}, {"partitions", "1"}}));
        heroku.failNext({}, heroku.refusal(503, u"maintenance"_s), 1000);
        const auto described = json(rig.query("topic describe", {{"topic", "d1"}}));
        QCOMPARE(described.value(u"partitions").toArray().size(), 1);
        QCOMPARE(described.value(u"certainty")[u"settings"][u"certainty"].toString(), u"unknown"_s);
        VERIFY_REFUSED("Heroku", rig.plan("topic delete", {{"topic", "d1"}}));
    }

    void copiesAndStateFilesUseTheProvider() {
        tests::FakeHeroku heroku;
        const QString file = m_cluster->settingsFile(m_cluster->attach(heroku));
        const auto run = [&file](const QString& line) { return tests::samsa(line.split(u' ') << u"-F"_s << file); };
        const QString state =
            m_cluster->write(u"state.yaml"_s, "version: 1\ntopics:\n  c1:\n    partitions: 1\n    replicas: 3\n    "
                                              "config:\n      retention.ms: 172800000\n");
        auto outcome = run(u"state apply %1 --yes"_s.arg(state));
        QVERIFY2(outcome.code == 0, outcome.out + outcome.err);
        QCOMPARE(heroku.topic(u"c1"_s).value(u"retention_time_ms").toInteger(), 172'800'000);
        outcome = run(u"state plan %1 --prefix c"_s.arg(state));
        QVERIFY2(outcome.code == 0, outcome.out + outcome.err);
        outcome = run(u"send -t c1 hello --yes"_s);
        QVERIFY2(outcome.code == 0, outcome.out + outcome.err);
        outcome = run(u"replay -t c1 --to-topic c2 --create-topics --without-transactions --yes"_s);
        QVERIFY2(outcome.code == 0, outcome.out + outcome.err);
        QCOMPARE(heroku.topic(u"c2"_s).value(u"retention_time_ms").toInteger(), 172'800'000);
    }

    void aProvidersListOfTopicsCompletesTheState() {
        tests::FakeHeroku heroku;
        exportAndPrune(heroku, u"ph-"_s);
        tests::FakeAiven aiven;
        exportAndPrune(aiven, u"pa-"_s);
        tests::FakeOvh ovh;
        exportAndPrune(ovh, u"po-"_s);
    }

    void aivenTopicsSurvive501AndSlowReads() {
        tests::FakeAiven aiven;
        const ManagedRig rig(m_cluster->attach(aiven));
        aiven.setDelay(3);
        aiven.failNext(u"POST"_s, aiven.refusal(501, u"not ready"_s), 1, true);
        VERIFY_SEEN(rig.run(
            "topic create",
            {{"name", "a1"}, {"partitions", "1"}, {"replicas", "2"}, {"set", "min.cleanable.dirty.ratio=0.25"}}));
        VERIFY_SEEN(rig.run("topic set", {{"topic", "a1"}, {"setting", "retention.ms=90min"}}));
        QTRY_COMPARE(m_cluster->setting(u"a1"_s, u"retention.ms"_s), u"5400000"_s);
        aiven.setDelay(0);
        VERIFY_SEEN(rig.undo());
        QTRY_COMPARE(m_cluster->setting(u"a1"_s, u"retention.ms"_s), u"604800000"_s);
        VERIFY_SEEN(rig.run("topic add-partitions", {{"topic", "a1"}, {"total", "2"}}));
        VERIFY_REFUSED("ignores", rig.plan("topic set", {{"topic", "a1"}, {"setting", "segment.ms=1s"}}));
        VERIFY_REFUSED("at least 2", rig.plan("topic create", {{"name", "a2"}, {"replicas", "1"}}));
        aiven.failNext(u"POST"_s, aiven.refusal(501, u"not ready"_s));
        VERIFY_SEEN(rig.run("topic create", {{"name", "a2"}}));
        VERIFY_SEEN(rig.undo());
    }

    void aivenKeepsBothKindsOfAclsApart() {
        tests::FakeAiven aiven;
        const ManagedRig rig(m_cluster->attach(aiven));
        VERIFY_SEEN(rig.run("acl add",
                            {{"principal", "bob"}, {"preset", "consumer"}, {"topic", "orders"}, {"group", "billing"}}));
        QCOMPARE(aiven.simpleAcls().size(), 1);
        QVERIFY(!aiven.nativeAcls().isEmpty());
        VERIFY_SEEN(rig.undo());
        QVERIFY(aiven.nativeAcls().isEmpty());

        VERIFY_SEEN(rig.run("acl add", {{"principal", "bob"}, {"topic", "logs-*"}, {"grant", "read"}}));
        QVERIFY(rig.query("acl check", {{"principal", "bob"}, {"topic", "logs-1"}, {"operation", "Read"}}).value().ok);
        QCOMPARE(json(rig.query("acl list")).value(u"providerAcls").toArray().size(), 2);
        VERIFY_REFUSED("--grant read",
                       rig.plan("acl remove", {{"principal", "bob"}, {"topic", "logs-"}, {"prefixed", "true"}}));
        VERIFY_SEEN(rig.run("acl remove", {{"principal", "bob"}, {"all", "true"}}));
        QCOMPARE(aiven.simpleAcls().size(), 1);
        VERIFY_SEEN(rig.undo());
        QCOMPARE(aiven.simpleAcls().last()[u"topic"].toString(), u"logs-*"_s);
        QVERIFY(aiven.nativeAcls().isEmpty());
        auto context = rig.context();
        QCOMPARE(providers::providerOf(context).resourceIds().value().simpleAcls.last().second,
                 aiven.simpleAcls().last()[u"id"].toString());
        VERIFY_REFUSED("Aiven or OVHcloud",
                       m_cluster->admin->plan("acl add", {{"principal", "bob"}, {"topic", "a"}, {"grant", "read"}}));
    }

    /// aiven.io/docs/tools/cli/service/kafka-acl allows * and ? in the names of users and resources.
    void aivensNativeAclsHaveWildcards() {
        tests::FakeAiven aiven;
        const ManagedRig rig(m_cluster->attach(aiven));
        const auto mayRead = [&rig](const char* user, const char* topic) {
            return rig.query("acl check", {{"principal", user}, {"topic", topic}, {"operation", "Read"}}).value().ok;
        };
        VERIFY_SEEN(rig.run("acl add", {{"principal", "analyst*"}, {"topic", "log?"}, {"operation", "Read"}}));
        QVERIFY(mayRead("analyst1", "logs") && !mayRead("bob", "logs") && !mayRead("analyst1", "logbook"));
        VERIFY_SEEN(
            rig.run("acl add", {{"principal", "*1"}, {"topic", "logs"}, {"operation", "Read"}, {"deny", "true"}}));
        QVERIFY(!mayRead("analyst1", "logs") && mayRead("analyst2", "logs"));
    }

    void aivenUsers() {
        tests::FakeAiven aiven;
        const ManagedRig rig(m_cluster->attach(aiven));
        VERIFY_SEEN(rig.run("user set", {{"user", "carol"}, {"password", "correct horse"}}));
        QVERIFY(logsIn(u"carol"_s, u"correct horse"_s));
        QVERIFY(!rig.run("user set", {{"user", "carol"}, {"password", "horse"}}));
        const auto plan = rig.plan("user generate-password", {{"user", "carol"}}).value();
        const QString shown = changes::outcomeText(plan, rig.apply(plan).value());
        QVERIFY(aiven.password(u"carol"_s).startsWith(u"AVNS_"));
        QVERIFY2(shown.contains(aiven.password(u"carol"_s)), qPrintable(shown));
        QVERIFY(!auditText(rig).contains(u"horse") && !auditText(rig).contains(u"AVNS_"));
        QCOMPARE(json(rig.query("user list")).value(u"users").toArray().size(), 2);
        VERIFY_REFUSED("primary", rig.plan("user delete", {{"user", "avnadmin"}}));
        VERIFY_SEEN(rig.run("user delete", {{"user", "carol"}}));
        QCOMPARE(aiven.password(u"carol"_s), QString());
    }

    void ovhAddressesEverythingById() {
        tests::FakeOvh ovh;
        const ManagedRig rig(m_cluster->attach(ovh));
        ovh.setDelay(3);
        ovh.failNext(u"POST"_s, ovh.refusal(429, u"slow down"_s));
        VERIFY_SEEN(rig.run("topic create", {{"name", "o1"}}));
        const auto user = rig.run("user generate-password", {{"user", "dave"}});
        VERIFY_SEEN(user);
        const QString password = user->verified.section(u'=', 1);
        QVERIFY(logsIn(u"dave"_s, password));
        QVERIFY(!auditText(rig).contains(password));
        ovh.setDelay(0);
        VERIFY_SEEN(rig.undo());
        QCOMPARE(ovh.objects(u"user"_s).size(), 1);
        VERIFY_REFUSED("generate-password", rig.plan("user set", {{"user", "dave"}, {"password", "correct horse"}}));

        VERIFY_SEEN(rig.run("topic set", {{"topic", "o1"}, {"setting", "retention.ms=5h"}}));
        QCOMPARE(ovh.requests(u"PUT"_s).last().json, (QJsonObject{{u"retentionHours"_s, 5}}));
        VERIFY_SEEN(rig.undo());
        VERIFY_REFUSED("steps", rig.plan("topic set", {{"topic", "o1"}, {"setting", "retention.ms=90min"}}));
        VERIFY_REFUSED("cannot set cleanup.policy",
                       rig.plan("topic set", {{"topic", "o1"}, {"setting", "cleanup.policy=compact"}}));
        VERIFY_SEEN(rig.run("topic add-partitions", {{"topic", "o1"}, {"total", "2"}}));

        VERIFY_REFUSED("grant more",
                       rig.plan("acl add", {{"principal", "dave"}, {"topic", "o1"}, {"operation", "Read"}}));
        const models::access::GrantAccess grant{{u"erin"_s, u"o1"_s, true, false, u"g"_s},
                                                std::make_shared<QByteArray>()};
        QVERIFY(rig.plan(grant).value().warnings.join(u' ').contains(u"also covers every consumer group"));
        VERIFY_SEEN(rig.run(grant));
        QVERIFY(logsIn(u"erin"_s, QString::fromUtf8(*grant.password)));
        QCOMPARE(ovh.objects(u"topicAcl"_s).size(), 1);
        VERIFY_SEEN(rig.undo());
        VERIFY_SEEN(rig.run("acl add", {{"principal", "dave"}, {"topic", "o1"}, {"grant", "read"}}));
        VERIFY_SEEN(rig.run("acl add", {{"principal", "dave"}, {"topic", "o2"}, {"operation", "Read"}}));
        QCOMPARE(ovh.objects(u"topicAcl"_s).size(), 2);
        VERIFY_SEEN(rig.undo());
        auto context = rig.context();
        const auto ids = providers::providerOf(context).resourceIds().value();
        QCOMPARE(ids.topics.value(u"o1"_s), ovh.objects(u"topic"_s).first().value(u"id").toString());
        QCOMPARE(ids.simpleAcls.first().second, ovh.objects(u"topicAcl"_s).first().value(u"id").toString());
        QCOMPARE(ids.users.keys(), QStringList{u"avnadmin"_s});
        VERIFY_SEEN(rig.run("topic delete", {{"topic", "o1"}}));
    }

    void kafkaHasTheNewOperationsToo() {
        const auto& rig = *m_cluster->admin;
        const auto user = rig.run("user generate-password", {{"user", "erin"}});
        VERIFY_SEEN(user);
        QVERIFY(logsIn(u"erin"_s, user->verified.section(u'=', 1)));
        QVERIFY(!auditText(rig).contains(user->verified.section(u'=', 1)));
        VERIFY_REFUSED("--topic", rig.plan("group create", {{"group", "early"}}));
        VERIFY_SEEN(rig.run("topic create", {{"name", "k1"}, {"partitions", "1"}}));
        VERIFY_SEEN(rig.run("group create", {{"group", "early"}, {"topic", "k1"}}));
        VERIFY_SEEN(rig.undo());
    }
};

SAMSA_TEST(ProviderChangesTest)
#include "provider_changes_test.moc"
