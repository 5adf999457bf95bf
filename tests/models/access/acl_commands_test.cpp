// The `acl` and `user` commands, on a cluster that consists of ACLs and users.
#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "tests/support/operation_rig.h"
#include "tests/support/ruled_cluster.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace models::access {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;

namespace {

struct ClusterThatDeniesByDefault : tests::RuledCluster {
    Result<client::ClusterMetadata> metadata() override {
        auto metadata = RuledCluster::metadata();
        metadata->brokers.emplaceBack().id = 1;
        return metadata;
    }
    Result<QList<client::ConfigEntry>> configs(const client::ConfigResource&) override {
        return QList<client::ConfigEntry>{
            {.name = u"allow.everyone.if.no.acl.found"_s, .value = u"false"_s, .synonyms = {}}};
    }
};

} // namespace

class AclCommandsTest : public QObject {
    Q_OBJECT
    using Given = tests::OperationRig::Given;
    std::unique_ptr<tests::OperationRig> m_rig;
    std::shared_ptr<tests::RuledCluster> m_cluster;

    QJsonValue answer(const char* id, const Given& arguments) { return toJson(m_rig->query(id, arguments).value()); }
    /// "User:a allowed, User:b denied"
    static QString verdicts(const QJsonValue& json) {
        QStringList all;
        for (const QJsonValue row : json[u"decisions"].toArray())
            all.append(row[u"principal"].toString() + u' ' + row[u"verdict"].toString());
        return all.join(u", "_s);
    }

private slots:
    void init() {
        m_rig = std::make_unique<tests::OperationRig>(client::ClientConfig{u"a:1"_s, {}, {}});
        m_cluster = std::make_shared<ClusterThatDeniesByDefault>();
        m_rig->provide<wire::AdminClient>(m_cluster);
        models::access::registerOperations(m_rig->registry);
    }

    void aPresetIsAddedAndRemoved() {
        const Given consumer{
            {"principal", "billing"}, {"preset", "consumer"}, {"topic", "orders"}, {"group", "billing"}};
        const auto plan = m_rig->plan("acl add", consumer);
        QCOMPARE(plan->doneText, u"Added 3 ACLs for billing"_s);
        QCOMPARE(plan->change->commands().first().join(u' '),
                 u"acl add User:billing --topic orders --operation Read --operation Describe"_s);
        QVERIFY(m_rig->apply(*plan)->seen);
        QCOMPARE(answer("acl list", {{"topic", "orders"}})[u"acls"].toArray().size(), 2);
        QCOMPARE(answer("acl list", {{"principal", "other"}})[u"acls"].toArray().size(), 0);
        QVERIFY(m_rig->run("acl remove", consumer)->seen);
        QVERIFY(m_cluster->rules.isEmpty());
        QVERIFY(m_rig->undo()->seen);
        QCOMPARE(m_cluster->rules.size(), 3);
    }

    void aListNamesEachTopic() {
        const Given both{{"principal", "shop"}, {"topic", "orders,payments"}, {"operation", "Read"}};
        QVERIFY(m_rig->run("acl add", both)->seen);
        QCOMPARE(m_cluster->rules.size(), 2);
        auto legacy = m_cluster->rules.first();
        QCOMPARE(legacy.name, u"orders"_s);
        legacy.name = u"orders,payments"_s;
        m_cluster->rules.append(legacy);
        QVERIFY(m_rig->run("acl remove", both)->seen);
        QVERIFY(m_cluster->rules.size() == 2 && !m_cluster->rules.contains(legacy));
        QVERIFY(m_rig->run("acl remove", both)->seen);
        QVERIFY(m_cluster->rules.isEmpty());
        for (const char* name : {"orders,", "orders payments", "or*ders", ".."})
            QVERIFY2(!m_rig->plan("acl add", {{"principal", "shop"}, {"topic", name}, {"operation", "Read"}}), name);
    }

    void aPresetCoversEveryName() {
        const auto change = m_rig->change("acl add", {{"principal", "a"},
                                                      {"preset", "consumer"},
                                                      {"topic", "x"},
                                                      {"topic", "y"},
                                                      {"group", "g"},
                                                      {"group", "h"}});
        QCOMPARE(change->as<models::access::AlterAcls>()->add.size(), 6);
    }

    void checkAnswersBothQuestions() {
        QVERIFY(m_rig
                    ->run("acl add",
                          {{"principal", "User:*"}, {"topic", "ord"}, {"prefixed", "true"}, {"operation", "Write"}})
                    ->seen);
        QVERIFY(
            m_rig->run("acl add", {{"principal", "eve"}, {"topic", "orders"}, {"operation", "Write"}, {"deny", "true"}})
                ->seen);
        const auto may = [this](const char* user, const char* operation) {
            return m_rig->query("acl check", {{"principal", user}, {"topic", "orders"}, {"operation", operation}})->ok;
        };
        QVERIFY(may("bob", "Write") && may("bob", "Describe"));
        QVERIFY(!may("eve", "Write") && !may("bob", "Read") && !may("bob", "All"));
        const auto who = answer("acl check", {{"topic", "orders"}, {"operation", "Write"}});
        QCOMPARE(verdicts(who), u"User:* allowed, User:eve denied"_s);
        QCOMPARE(who[u"certainty"][u"decisions"][u"certainty"].toString(),
                 u"at-least"_s); // The super users are not known.

        m_cluster->refused = Error{ErrorCode::Unsupported, {}, {}, wire::kSecurityDisabled};
        QVERIFY(may("eve", "Write"));
        m_cluster->refused = Error{ErrorCode::NotAuthorized, {}, {}, 31};
        QVERIFY(!m_rig->query("acl list"));
    }

    void removingAccessKeepsDenials() {
        QVERIFY(m_rig->run("acl add", {{"principal", "a"}, {"topic", "orders"}, {"operation", "Read"}})->seen);
        QVERIFY(
            m_rig->run("acl add", {{"principal", "a"}, {"topic", "orders"}, {"operation", "Write"}, {"deny", "true"}})
                ->seen);
        QVERIFY(m_rig->run("acl remove", {{"principal", "a"}, {"topic", "orders"}})->seen);
        QCOMPARE(m_cluster->rules.size(), 1);
        QVERIFY(m_rig->change("acl remove", {{"principal", "a"}}).error().code == ErrorCode::Invalid);
        QVERIFY(m_rig->run("acl remove", {{"principal", "a"}, {"all", "true"}})->seen);
        QVERIFY(m_cluster->rules.isEmpty());
    }

    void badArgumentsAreRefused() {
        const QList<Given> all{{{"principal", "a"}, {"topic", "orders"}},
                               {{"principal", "a"}, {"operation", "Read"}},
                               {{"principal", "a"}, {"topic", "*"}, {"prefixed", "true"}, {"operation", "Read"}},
                               {{"principal", "a"}, {"group", "g"}, {"operation", "Write"}},
                               {{"principal", "a"}, {"preset", "consumer"}, {"topic", "orders"}},
                               {{"principal", "a"}, {"preset", "admin"}, {"topic", "orders"}},
                               {{"principal", "a"}, {"preset", "producer"}, {"topic", "orders"}, {"deny", "true"}}};
        for (const auto& arguments : all) {
            const auto plan = m_rig->plan("acl add", arguments);
            QVERIFY(!plan && plan.error().code == ErrorCode::Invalid);
        }
    }

    void aStoredPasswordChangeNeverBecomesADeletion() {
        const auto change = m_rig->change("user set", {{"user", "bob"}, {"password", "canary"}}).value();
        QVERIFY(m_rig->run(change)->seen);
        QCOMPARE(answer("user list", {})[u"users"][0][u"mechanism"].toString(), u"SCRAM-SHA-512"_s);
        QVERIFY(!QJsonDocument(change->toJson()).toJson().contains("canary"));
        QVERIFY(m_rig->plan(m_rig->registry.changeFromJson(change->toJson()).value()).error().code ==
                ErrorCode::Invalid);
        QVERIFY(m_rig->run("user delete", {{"user", "bob"}})->seen);
        QVERIFY(m_cluster->users.isEmpty());
    }

    void kafkasCommandsHaveTheLogin() {
        m_rig->cluster.config.set(u"security.protocol"_s, u"SASL_SSL"_s);
        QVERIFY(m_rig->plan("acl add", {{"principal", "a"}, {"preset", "admin"}})
                    ->command.startsWith(
                        u"kafka-acls.sh --bootstrap-server a:1 --command-config client.properties --add "));
        QVERIFY(
            m_rig->plan("user set", {{"user", "a"}, {"password", "x"}})
                ->command.startsWith(u"kafka-configs.sh --bootstrap-server a:1 --command-config client.properties "));
    }
};

SAMSA_TEST(AclCommandsTest)
#include "acl_commands_test.moc"
