// The schema registry of a local cluster: switched on and off while it runs, alive after any kill, and changed from the
// window's own plans.
#include "models/client/cluster_handle.h"
#include "models/compose/draft_source.h"
#include "models/localcluster/local_cluster_service.h"
#include "models/operations/harm.h"
#include "models/registry/add_schema.h"
#include "models/registry/delete_schemas.h"
#include "models/registry/registry.h"
#include "models/registry/set_compatibility.h"
#include "models/registry/subject_client.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>
#include <csignal>

namespace models::registry {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using operations::Change;
using registry::AddSchema;
using registry::DeleteSchemas;
using registry::SetCompatibility;
using topics::CreateTopic;
using topics::DeleteTopic;
using namespace Qt::StringLiterals;
using tests::ClusterHome;
using tests::samsa;

namespace {

constexpr int kWaitMs = 60'000;
const QByteArray kOrder = R"({"type":"record","name":"Order","fields":[{"name":"id","type":"int"}]})";
const QByteArray kWorse =
    R"({"type":"record","name":"Order","fields":[{"name":"id","type":"int"},{"name":"city","type":"string"}]})";
const QByteArray kBetter =
    R"({"type":"record","name":"Order","fields":[{"name":"id","type":"int"},{"name":"city","type":"string","default":""}]})";

QJsonObject status() {
    return samsa({u"cluster"_s, u"status"_s, u"--json"_s}).json();
}
QJsonObject registryNow() {
    return status()[u"schemaRegistry"].toObject();
}

} // namespace

class RegistryClusterTest : public QObject {
    Q_OBJECT
    std::unique_ptr<ClusterHome> m_home;
    std::shared_ptr<client::ClusterHandle> m_handle;
    std::unique_ptr<tests::OperationRig> m_rig;
    client::ClientConfig m_config;

    /// Returns what was seen, or the error. The undo goes to `undo`.
    QString changed(const Change& change, Change* undo = nullptr) {
        const auto plan = m_rig->plan(change);
        if (plan && undo != nullptr)
            *undo = plan->undo;
        const auto applied = plan ? m_rig->apply(withHarmsAllowed(*plan)) : std::unexpected(plan.error());
        if (!applied)
            return u"error: "_s + applied.error().toString();
        return applied->verified + (applied->seen ? QString() : u", not seen"_s);
    }
    [[nodiscard]] QList<int> versions(bool deletedToo = false) const {
        return registry::SubjectClient(m_config).versions(u"orders-value"_s, deletedToo).value_or(QList<int>());
    }
    /// Registers a schema that no other subject has, and returns its ID.
    int registerNew(const QString& subject) {
        const QByteArray text = QByteArray(kOrder).replace("Order", subject.toUtf8());
        if (const QString outcome = changed(AddSchema{subject, {u"AVRO"_s, text, {}}}); outcome.startsWith(u"error"))
            qWarning() << outcome;
        return registry::SubjectClient(m_config).version(subject, 1, false).value_or(registry::SchemaVersion()).id;
    }
    void restartRegistry() {
        QCOMPARE(samsa({u"cluster"_s, u"up"_s, u"--no-registry"_s}).code, 0);
        QCOMPARE(samsa({u"cluster"_s, u"up"_s, u"--registry"_s}).code, 0);
    }
    QString cleanupPolicy() {
        const auto answer = m_handle->describeConfigs({client::ResourceKind::Topic, u"_schemas"_s});
        if (QTest::qWaitFor([&] { return answer.isFinished(); }, kWaitMs))
            for (const auto& entry : answer.result().value_or(QList<client::ConfigEntry>()))
                if (entry.name == u"cleanup.policy")
                    return entry.value.value_or(QString());
        return {};
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<ClusterHome>();
        qunsetenv("SAMSA_BROKER");
        const auto up = samsa(
            {u"cluster"_s, u"up"_s, u"--brokers"_s, u"3"_s, u"--port"_s, QString::number(ClusterHome::freePorts())});
        QVERIFY2(up.code == 0, up.err);
        QVERIFY(status()[u"schemaRegistry"].isNull());
        const auto on = samsa({u"cluster"_s, u"up"_s, u"--registry"_s, u"--json"_s});
        QVERIFY2(on.code == 0, on.err);
        const auto registry = on.json()[u"schemaRegistry"].toObject();
        QCOMPARE(registry[u"state"].toString(), u"running"_s);
        const auto environment = samsa({u"cluster"_s, u"env"_s});
        QVERIFY2(environment.out.contains("SCHEMA_REGISTRY_URL=" + registry[u"url"].toString().toUtf8()),
                 environment.out);

        // The connection knows it by itself.
        m_config.bootstrapServers = on.json()[u"bootstrapServers"].toString();
        for (const auto& [name, value] : localcluster::registrySettingsAt(m_config.servers()))
            m_config.set(name, value);
        QCOMPARE(m_config.properties.value(u"schema.registry.url"_s), registry[u"url"].toString());
        m_handle = client::ClusterHandle::open(m_config).value();
        m_rig = std::make_unique<tests::OperationRig>(m_config);
        models::registry::registerOperations(m_rig->registry);
    }
    void cleanupTestCase() {
        m_rig.reset();
        if (m_handle)
            m_handle->close();
        m_handle.reset();
        m_home.reset();
    }

    void changesArePlannedAndUndone() {
        QCOMPARE(changed(AddSchema{u"orders-value"_s, {u"AVRO"_s, kOrder, {}}}), u"orders-value: version 1"_s);
        QVERIFY(changed(AddSchema{u"orders-value"_s, {u"AVRO"_s, kOrder, {}}})
                    .contains(u"it is already registered as version 1"));
        const QString refused = changed(AddSchema{u"orders-value"_s, {u"AVRO"_s, kWorse, {}}});
        QVERIFY2(refused.contains(u"city"), qPrintable(refused));
        QCOMPARE(versions(), QList<int>{1});
        Change undo;
        QCOMPARE(changed(AddSchema{u"orders-value"_s, {u"AVRO"_s, kBetter, {}}}, &undo), u"orders-value: version 2"_s);
        QVERIFY(undo);
        QCOMPARE(changed(undo), u"orders-value: deleted version 2"_s);
        QCOMPARE(versions(), QList<int>{1});

        QCOMPARE(changed(SetCompatibility{u"orders-value"_s, u"NONE"_s}, &undo), u"NONE"_s);
        QVERIFY(changed(undo).contains(u"orders-value"));
        QCOMPARE(registry::SubjectClient(m_config).level(u"orders-value"_s).value(), QString());

        QCOMPARE(changed(DeleteSchemas{u"orders-value"_s, {}, false}, &undo), u"orders-value: deleted version 1"_s);
        QVERIFY(versions().isEmpty());
        // Messages outlive their schemas.
        serdes::SchemaId id;
        id.kind = serdes::SchemaId::Kind::Number;
        id.number = 1;
        QVERIFY(registry::Registry(m_config).find(id, serdes::SchemaSource::Wait::Yes).schema);
        const QString restored = changed(undo);
        QCOMPARE(versions(), QList<int>{3});
        QVERIFY2(restored.contains(u"orders-value has version 3"), qPrintable(restored));
        QCOMPARE(registry::SubjectClient(m_config).version(u"orders-value"_s, 3, false).value().id, 1);

        m_rig->locked = true;
        QVERIFY(changed(DeleteSchemas{u"orders-value"_s, {}, true}).startsWith(u"error"));
        m_rig->locked = false;
        QCOMPARE(versions(true), (QList<int>{1, 2, 3}));
    }

    void aNameThatIsEncodedIsDeletedToo() {
        const QString subject = u":.staging:orders/paid 2"_s;
        QCOMPARE(changed(AddSchema{subject, {u"AVRO"_s, kOrder, {}}}), subject + u": version 1"_s);
        QCOMPARE(changed(DeleteSchemas{subject, {}, false}), subject + u": deleted version 1"_s);
        QVERIFY(!registry::SubjectClient(m_config).subjects(false).value().names.contains(subject));
        QVERIFY(!changed(DeleteSchemas{subject, {}, true}).startsWith(u"error"));
        QVERIFY(!registry::SubjectClient(m_config).subjects(true).value().names.contains(subject));
    }

    void anAvroDeadLetterIsRepairedOnTheCommandLine() {
        for (const auto& topic : {u"orders"_s, u"orders.DLT"_s})
            QVERIFY(!changed(CreateTopic{{topic, 2, 3, {}}}).startsWith(u"error"));
        const QList<client::Header> origin{{"kafka_dlt-original-topic", "orders"},
                                           {"kafka_dlt-original-partition", QByteArray("\0\0\0\1", 4)},
                                           {"kafka_dlt-exception-fqcn", "shop.BadId"}};
        QVERIFY(!changed(sendDraft(
                             compose::verbatimMessage(u"orders.DLT"_s, 0, "k", QByteArray("\0\0\0\0\1\1", 6), origin)))
                     .startsWith(u"error"));
        const auto run = [this](const QString& words) {
            return samsa(words.split(u' ') << u"-b"_s << m_config.bootstrapServers);
        };
        const auto sent = run(u"replay -t orders.DLT --set value.id=7 --to-original --yes"_s);
        QVERIFY2(sent.code == 0, sent.err);
        const auto found = run(u"search -t orders --where value.id==7 --decode"_s);
        QVERIFY2(found.json()[u"partition"].toInt() == 1 && found.out.contains("\"id\":7") &&
                     !found.out.contains("kafka_dlt"),
                 found.out + found.err);
    }

    void aKillCostsNoSchema() {
        const auto before = registryNow();
        const int pid = before[u"pid"].toInt();
        QVERIFY(pid > 1);
        QCOMPARE(::kill(pid, SIGKILL), 0);
        QTRY_VERIFY_WITH_TIMEOUT(
            registryNow()[u"pid"].toInt() != pid && registryNow()[u"state"].toString() == u"running", kWaitMs);
        QCOMPARE(registryNow()[u"url"], before[u"url"]);
        QCOMPARE(versions(), QList<int>{3});
        // Whichever broker leads _schemas: each is killed once.
        for (const auto* node : {"1", "2", "3"}) {
            QCOMPARE(samsa({u"cluster"_s, u"kill"_s, u"local"_s, QLatin1String(node)}).code, 0);
            const QString subject = u"after-%1"_s.arg(QLatin1String(node));
            const QString said = changed(AddSchema{subject, {u"AVRO"_s, kOrder, {}}});
            QVERIFY2(said.contains(subject + u": version 1"_s), qPrintable(said));
            const auto back = samsa({u"cluster"_s, u"restart"_s, u"local"_s, QLatin1String(node)});
            QVERIFY2(back.code == 0, back.err);
        }
        QCOMPARE(registry::SubjectClient(m_config).subjects(false).value().names.size(), 4);
    }

    void itGoesAndComesWithItsSchemas() {
        const int pid = registryNow()[u"pid"].toInt();
        const auto off = samsa({u"cluster"_s, u"up"_s, u"--no-registry"_s, u"--json"_s});
        QVERIFY2(off.code == 0, off.err);
        QVERIFY(off.json()[u"schemaRegistry"].isNull());
        QVERIFY(::kill(pid, 0) != 0);
        QCOMPARE(samsa({u"cluster"_s, u"up"_s, u"--registry"_s}).code, 0);
        QCOMPARE(versions(), QList<int>{3});
        const int again = registryNow()[u"pid"].toInt();
        QCOMPARE(samsa({u"cluster"_s, u"down"_s}).code, 0);
        QVERIFY(::kill(again, 0) != 0);
        QCOMPARE(registryNow()[u"state"].toString(), u"stopped"_s);
        const auto up = samsa({u"cluster"_s, u"up"_s});
        QVERIFY2(up.code == 0, up.err);
        QCOMPARE(registryNow()[u"state"].toString(), u"running"_s);
        QCOMPARE(versions(), QList<int>{3});
    }

    void aDeletedTopicComesBackCompacted() {
        const QString schemas = u"_schemas"_s;
        QCOMPARE(registerNew(u"first"_s), 3);
        QVERIFY(!changed(DeleteTopic{schemas}).startsWith(u"error"));
        QCOMPARE(registerNew(u"second"_s), 4);
        QCOMPARE(cleanupPolicy(), u"compact"_s);
        restartRegistry();
        QCOMPARE(versions(), QList<int>{3});

        // Somebody else creates it again, as a client does that asks for its metadata.
        QVERIFY(!changed(DeleteTopic{schemas}).startsWith(u"error"));
        QVERIFY(!changed(CreateTopic{{schemas, 1, 3, {}}}).startsWith(u"error"));
        QCOMPARE(registerNew(u"third"_s), 5);
        QTRY_COMPARE_WITH_TIMEOUT(cleanupPolicy(), u"compact"_s, kWaitMs);
        restartRegistry();
        QCOMPARE(versions(), QList<int>{3});

        // The schemas are gone if the registry ends before it notices. Their IDs are still not used again.
        QVERIFY(!changed(DeleteTopic{schemas}).startsWith(u"error"));
        restartRegistry();
        QCOMPARE(registerNew(u"fourth"_s), 6);
    }

    void theCommandsWorkWithoutKafka() {
        auto config = m_config;
        config.bootstrapServers.clear();
        tests::OperationRig rig(config);
        models::registry::registerOperations(rig.registry);
        const auto plan = rig.plan("schema add", {{"subject", "carts-value"}, {"file", kOrder}});
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(plan->doneText, u"Registered carts-value, version 1"_s);
        QVERIFY(rig.apply(*plan)->seen);
        QVERIFY(rig.run("schema add", {{"subject", "carts-value"}, {"text", kBetter}})->seen);
        QVERIFY(rig.run("schema set-compatibility", {{"level", "FULL"}, {"subject", "carts-value"}})->seen);
        const auto removal = rig.plan("schema delete", {{"subject", "carts-value"}, {"versions", "2"}});
        QVERIFY(removal->warnings.join(u' ').contains(u"Kafka did not answer"));
        QVERIFY(rig.apply(*removal)->seen);

        const QJsonValue described = toJson(rig.query("schema describe", {{"subject", "carts-value"}}).value());
        QCOMPARE(described[u"subject"][u"compatibility"].toString(), u"FULL"_s);
        QCOMPARE(described[u"subject"][u"version"].toInt(), 1);
        QCOMPARE(described[u"versions"][1][u"deleted"].toBool(), true);
        QCOMPARE(QJsonDocument::fromJson(described[u"schema"][u"text"].toString().toUtf8()),
                 QJsonDocument::fromJson(kOrder));
        QVERIFY(rig.run("schema restore", {{"subject", "carts-value"}})->seen);
        const auto listed = toJson(rig.query("schema list", {{"pattern", "carts-*"}}).value())[u"subjects"].toArray();
        QCOMPARE(listed.size(), 1);
        QCOMPARE(listed[0][u"version"].toInt(), 3);
        QVERIFY(rig.query("schema describe", {{"subject", "nothing"}}).error().code == ErrorCode::NotFound);
        QVERIFY(rig.change("schema set-compatibility", {{"level", "NONE"}}).error().code == ErrorCode::Invalid);
    }

    void aSchemasFormatIsRecognized() {
        QCOMPARE(registry::guessSchemaType(kOrder), u"AVRO"_s);
        QCOMPARE(registry::guessSchemaType("// Orders\nsyntax = \"proto3\";\nmessage Order {}"), u"PROTOBUF"_s);
        QCOMPARE(registry::guessSchemaType("{\"type\":\"object\"}"), u"JSON"_s);
    }
};

SAMSA_TEST(RegistryClusterTest)
#include "registry_cluster_test.moc"
