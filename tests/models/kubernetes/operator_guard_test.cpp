#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "models/access/grant_access.h"
#include "models/changes/batch_change.h"
#include "models/connect/connect_changes.h"
#include "models/kubernetes/operator_guard.h"
#include "models/maintenance/alter_quota.h"
#include "models/maintenance/move_partitions.h"
#include "models/topics/add_partitions.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonDocument>
#include <QTest>

using namespace models;

namespace {

/// Resources in memory. Their JSON has single quotes.
struct Strimzi {
    explicit Strimzi(const QByteArray& spec = "'entityOperator':{'topicOperator':{},'userOperator':{}}") {
        add("Kafka", "prod", spec);
        rig.cluster.config.set("connect.main.url", "http://etl-connect-api.kafka.svc:8083");
    }
    void add(const QByteArray& kind, const QByteArray& name, const QByteArray& spec,
             const QByteArray& annotations = {}) {
        QByteArray json = "{'apiVersion':'kafka.strimzi.io/v1','kind':'" + kind + "','status':{},'spec':{" + spec +
                          "},'metadata':{'namespace':'kafka','uid':'u','name':'" + name + "','annotations':{" +
                          annotations + "}}}";
        objects[kind.toLower() + "s.kafka.strimzi.io"].append(
            QJsonDocument::fromJson(json.replace('\'', '"')).object());
    }
    Result<QList<QJsonObject>> list(const QString& resource, const QString& nameSpace) {
        reads.append(resource + u' ' + nameSpace);
        if (resource == forbidden)
            return fail(ErrorCode::NotAuthorized, {}, "Your role may not list them.");
        return objects.value(resource);
    }
    /// The warnings, notes and command as one text.
    QString advise(const operations::Change& change) {
        const kubernetes::ResourceReader reader{
            [this](const QString& resource, const QString& nameSpace, const QString&) -> Result<QJsonObject> {
                return TRY(list(resource, nameSpace)).first();
            },
            [this](const QString& resource, const QString& nameSpace, const QString&) {
                return list(resource, nameSpace);
            }};
        auto context = rig.context();
        advice = kubernetes::adviceFor(change, {"my context", "kafka", "prod"}, reader, context).value();
        return (advice.warnings + advice.notes).join(u'\n') + advice.command;
    }

    tests::OperationRig rig;
    QMap<QString, QList<QJsonObject>> objects;
    QString forbidden;
    QStringList reads;
    changes::OperatorAdvice advice;
};

topics::AlterConfig setting(const QString& topic, const QString& name, const QString& value) {
    using Op = client::ConfigChange::Op;
    return {{client::ResourceKind::Topic, topic}, {{value.isEmpty() ? Op::Reset : Op::Set, name, value}}};
}

client::AclRule readOf(const QString& principal, const QString& topic = "orders") {
    return {client::AclResource::Topic, topic, client::AclPattern::Literal, principal};
}

access::AlterScramUser password(const QString& user,
                                client::ScramMechanism mechanism = client::ScramMechanism::Sha512) {
    return {{user, mechanism, 8192, std::make_shared<const client::Secret>("hunter2")}};
}

} // namespace

#define VERIFY_HAS(text, part) QVERIFY2((text).contains(part), qPrintable(text))

class OperatorGuardTest : public QObject {
    Q_OBJECT

private slots:
    void aBatchGetsOneEditedResource() {
        Strimzi strimzi;
        strimzi.add("KafkaTopic", "v1",
                    "'topicName':'Orders_V1','partitions':3,'config':{'segment.ms':9007199254740993}",
                    "'kubectl.kubernetes.io/last-applied-configuration':'old'");
        const QString text =
            strimzi.advise(changes::makeBatch({setting("Orders_V1", "retention.ms", "1000"),
                                               topics::AddPartitions{"Orders_V1", 6}, topics::DeleteTopic{"x"}}));
        VERIFY_HAS(text, "will revert the settings of Orders_V1");
        VERIFY_HAS(text, "fewer partitions");
        VERIFY_HAS(text, "only a part");
        QVERIFY(strimzi.advice.command.startsWith("kubectl --context 'my context' apply -f - <<'EOF'\n"));
        QCOMPARE(changes::resourcesIn(strimzi.advice.command),
                 "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: v1\n  namespace: kafka\nspec:\n"
                 "  topicName: Orders_V1\n  partitions: 6\n  config:\n    retention.ms: \"1000\"\n"
                 "    segment.ms: 9007199254740993\n");
        QCOMPARE(strimzi.reads.size(), 2);
    }

    void topicsAreJudgedByTheirResources() {
        Strimzi strimzi;
        strimzi.add("KafkaTopic", "a", "'replicas':3,'config':{'retention.ms':1000}");
        strimzi.add("KafkaTopic", "free", "", "'strimzi.io/managed':'false'");
        strimzi.add("KafkaTopic", "paused", "", "'strimzi.io/pause-reconciliation':'true'");
        QCOMPARE(strimzi.advise(setting("a", "retention.ms", "1000")), "");
        QCOMPARE(strimzi.advise(setting("other", "retention.ms", "1")), "");
        QCOMPARE(strimzi.advise(topics::CreateTopic{{"other", 1, 1, {}}}), "");
        QCOMPARE(strimzi.advise(topics::AddPartitions{"a", 9}), "");
        VERIFY_HAS(strimzi.advise(setting("a", "retention.ms", "")), "replace --save-config");
        QVERIFY(!strimzi.advice.command.contains("retention.ms"));
        VERIFY_HAS(strimzi.advise(topics::DeleteTopic{"a"}), "delete --namespace kafka kafkatopic.kafka.strimzi.io/a");
        VERIFY_HAS(strimzi.advise(topics::DeleteTopic{"free"}), "leaves free alone");
        QVERIFY(strimzi.advice.warnings.isEmpty());
        VERIFY_HAS(strimzi.advise(setting("paused", "retention.ms", "1")), "only when it is resumed");
        const QString move =
            strimzi.advise(maintenance::MovePartitions{.throttle = 1, .targets = {{{"a", 0}, {1, 2}}}});
        VERIFY_HAS(move, "replicas: 2");
        VERIFY_HAS(move, "remove the throttle");
    }

    void usersWithoutAResourceGetANewOne() {
        Strimzi strimzi(
            "'entityOperator':{'userOperator':{'watchedNamespace':'apps'},'template':{'userOperatorContainer':"
            "{'env':[{'name':'STRIMZI_IGNORED_USERS_PATTERN','value':'ops-.*|ANONYMOUS'}]}}}");
        const QString text = strimzi.advise(
            changes::makeBatch({password("shop"), access::AlterAcls{{readOf("User:shop")}, {}},
                                maintenance::AlterQuota{{{"user", "shop"}}, {{"producer_byte_rate", 1024}}}}));
        for (const char* part : {"there is no KafkaUser", "namespace: apps", "scram-sha-512", "name: shop-password",
                                 "operations: [Read]", "producerByteRate: 1024"})
            VERIFY_HAS(text, part);
        QCOMPARE(text.count("kind: KafkaUser"), 1);
        QVERIFY(!text.contains("hunter2"));
        const access::AlterScramUser generated{{.user = "shop", .password = nullptr}, true};
        const QString grant =
            strimzi.advise(access::GrantAccess{{}, {}, {access::AlterAcls{{readOf("User:shop")}, {}}, generated}});
        VERIFY_HAS(grant, "operations: [Read]");
        VERIFY_HAS(grant, "name: shop-password");
        VERIFY_HAS(strimzi.advise(access::AlterAcls{{readOf("User:CN=web")}, {}}), "tls-external");
        VERIFY_HAS(strimzi.advise(access::AlterAcls{{readOf("User:*")}, {}}), "no KafkaUser can have such a name");
        QCOMPARE(strimzi.advice.command, "");
        VERIFY_HAS(strimzi.advise(password("ops-1")), "configured to ignore ops-1");
        QVERIFY(strimzi.advice.warnings.isEmpty());
        VERIFY_HAS(strimzi.advise(password("devops-1")), "will delete");
        QCOMPARE(strimzi.advise(password("shop", client::ScramMechanism::Sha256)), "");
        QCOMPARE(strimzi.advise(access::AlterAcls{{}, {readOf("User:shop")}}), "");
        QCOMPARE(strimzi.advise(maintenance::AlterQuota{{{"client-id", "c"}}, {{"producer_byte_rate", 1}}}), "");
    }

    void anExistingUserIsEdited() {
        Strimzi strimzi;
        strimzi.add("KafkaUser", "shop",
                    "'authentication':{'type':'scram-sha-512'},'quotas':{'consumerByteRate':5},'authorization':{'type':"
                    "'simple','acls':[{'resource':{'type':'topic','name':'orders'},'operations':['Read','Write']}]}");
        QCOMPARE(strimzi.advise(access::AlterAcls{{readOf("User:shop")}, {}}), "");
        QCOMPARE(strimzi.advise(maintenance::AlterQuota{{{"user", "shop"}}, {{"consumer_byte_rate", 5}}}), "");
        const QString text = strimzi.advise(access::AlterAcls{{readOf("User:shop", "refunds")}, {readOf("User:shop")}});
        for (const char* part : {"revert the ACLs of shop", "[Write]", "name: refunds", "consumerByteRate: 5"})
            VERIFY_HAS(text, part);
        VERIFY_HAS(strimzi.advise(access::AlterAcls{{readOf("User:CN=shop")}, {}}), "has no certificate");
        VERIFY_HAS(strimzi.advise(maintenance::AlterQuota{{{"user", "shop"}}, {{"request_percentage", 0.5}}}),
                   "cannot express");
        VERIFY_HAS(strimzi.advise(password("shop")), "revert the password of shop");
        VERIFY_HAS(strimzi.advise(access::AlterScramUser{{"shop", client::ScramMechanism::Unknown, 0, nullptr}}),
                   "create the password of shop again");
        QVERIFY(!strimzi.advice.command.contains("authentication"));
    }

    void theKafkaResourceIsPatched() {
        Strimzi strimzi("'kafka':{'version':'4.1.0'}");
        auto broker = setting({}, "log.cleaner.threads", "2");
        broker.resource.kind = client::ResourceKind::Broker;
        VERIFY_HAS(strimzi.advise(broker), "patch --namespace kafka kafka.kafka.strimzi.io/prod --type merge");
        QVERIFY(!strimzi.advice.command.contains("4.1.0"));
        broker.secrets = QStringList{"log.cleaner.threads"};
        VERIFY_HAS(strimzi.advise(broker), "may revert broker settings");
        QCOMPARE(strimzi.advice.command, "");
        VERIFY_HAS(strimzi.advise(maintenance::AlterQuota{{{"user", std::nullopt}}, {{"producer_byte_rate", 9}}}),
                   "type: kafka");
        QCOMPARE(strimzi.advise(password("shop")), ""); // It has no User Operator.
    }

    void connectorsNeverShowTheirSecrets() {
        Strimzi strimzi;
        const connect::CreateConnector creation{"main", "new", {{"connector.class", "X"}, {"db.password", "hunter2"}}};
        strimzi.add("KafkaConnect", "etl", "");
        QCOMPARE(strimzi.advise(creation), "");
        strimzi.objects.remove("kafkaconnects.kafka.strimzi.io");
        strimzi.add("KafkaConnect", "etl", "", "'strimzi.io/use-connector-resources':'true'");
        strimzi.add("KafkaConnector", "sink", "'class':'X','config':{'db.password':'hunter2','a':1,'b':2}");
        QString text = strimzi.advise(creation);
        VERIFY_HAS(text, "will delete the connector new");
        VERIFY_HAS(text, "${secrets:kafka/new-secrets:db.password}");
        VERIFY_HAS(text, "strimzi.io/cluster: etl");
        text += strimzi.advise(connect::EditConnector{"main", "sink", {{"tasks.max", "4"}}, {"a"}});
        VERIFY_HAS(strimzi.advice.command, "--type merge");
        VERIFY_HAS(strimzi.advice.command, "  tasksMax: 4\n  config:\n    a: null\nEOF");
        text += strimzi.advise(connect::SetConnectorState{"main", "sink", connect::State::Paused});
        VERIFY_HAS(strimzi.advice.command, "state: paused");
        QVERIFY(!text.contains("hunter2") && !text.contains("********"));
        QCOMPARE(strimzi.advise(connect::SetConnectorState{"main", "sink", connect::State::Running}), "");
        VERIFY_HAS(strimzi.advise(connect::DeleteConnector{"main", "sink"}), "kafkaconnector.kafka.strimzi.io/sink");
    }

    void whatCannotBeReadIsNeverCalledSafe() {
        Strimzi strimzi;
        QCOMPARE(strimzi.advise(connect::RestartConnector{"main", "sink"}), "");
        QVERIFY(strimzi.reads.isEmpty());
        strimzi.add("KafkaTopic", "a", "");
        strimzi.forbidden = "kafkatopics.kafka.strimzi.io";
        VERIFY_HAS(strimzi.advise(topics::DeleteTopic{"a"}), "could not check");
        VERIFY_HAS(strimzi.advice.warnings.first(), "Your role may not");
        strimzi.forbidden = "kafkas.kafka.strimzi.io";
        VERIFY_HAS(strimzi.advise(topics::DeleteTopic{"a"}), "will create a again");
        VERIFY_HAS(strimzi.advise(password("shop")), "could not check");
    }

    void onlyAStrimziConnectionHasAGuard() {
        operations::Backends backends;
        client::ClientConfig config;
        kubernetes::provideGuard(backends, config);
        QVERIFY(!backends.get<changes::OperatorCheck>());
        config.properties = {{"kubernetes.context", "c"}, {"kubernetes.namespace", "n"}, {"kubernetes.cluster", "k"}};
        kubernetes::provideGuard(backends, config);
        QVERIFY(backends.get<changes::OperatorCheck>());
    }
};

SAMSA_TEST(OperatorGuardTest)
#include "operator_guard_test.moc"
