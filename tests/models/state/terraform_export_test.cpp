#include "models/state/terraform_export.h"
#include "tests/models/state/export_sample.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

class TerraformExportTest : public QObject {
    Q_OBJECT

    static models::providers::ResourceIds knownIds() {
        return {{{"shop.orders", "t-17"}},
                {{"shop", "u-4"}},
                {{{"shop", "shop.*", "readwrite"}, "acl-1"}},
                {{tests::sampleState().acls->first(), "acl-2"}}};
    }

private slots:
    void theSampleEqualsItsGoldenFile_data() {
        QTest::addColumn<QString>("provider");
        QTest::addColumn<QStringList>("leftOut");
        QTest::newRow("kafka") << "kafka" << QStringList{"CreateTokens", "client-id batch", "money", "archive"};
        QTest::newRow("confluent") << "confluent"
                                   << QStringList{"compression.gzip.level", "10.0.0.1", "request_percentage", "money"};
        QTest::newRow("aiven") << "aiven"
                               << QStringList{"compression.gzip.level", "controller_mutation_rate", "orders-value"};
        QTest::newRow("ovh") << "ovh" << QStringList{"retention.ms=90000", "CN=audit", "consumer_byte_rate", "archive"};
    }
    void theSampleEqualsItsGoldenFile() {
        QFETCH(QString, provider);
        QFETCH(QStringList, leftOut);
        models::state::TerraformTarget target{.provider = provider,
                                              .project = "acme",
                                              .service = "events",
                                              .servers = {"a.example:9093", "b.example:9093"},
                                              .securityProtocol = "sasl_ssl",
                                              .saslMechanism = "SCRAM-SHA-512",
                                              .scramUsers = tests::sampleUsers()};
        if (provider == u"ovh") {
            target.isSource = true;
            target.ids = knownIds();
        }
        const auto exported = models::state::writeTerraform(tests::sampleState(), target);
        QCOMPARE(exported.text, tests::goldenExport(provider + ".tf", exported.text));
        for (const auto& name : leftOut + QStringList{"hidden", "log.cleaner.threads"})
            QVERIFY2(exported.notes.join(u' ').contains(name), qPrintable(name));
        QVERIFY(!exported.text.contains("********"));
    }

    void opaqueIdsAreUsedOnlyForTheServiceThatGaveThem() {
        models::state::TerraformTarget target{.provider = "aiven", .isSource = true, .ids = knownIds()};
        const QString own = models::state::writeTerraform(tests::sampleState(), target).text;
        QVERIFY(own.contains("${var.project}/${var.service_name}/acl-1") && own.contains("/acl-2"));
        QCOMPARE(own.count("resource \"aiven_kafka_native_acl\""), 1); // The state's others come from simple ACLs.
        target.isSource = false;
        const auto other = models::state::writeTerraform(tests::sampleState(), target);
        QVERIFY(!other.text.contains("acl-1") && !other.text.contains("to = aiven_kafka_acl"));
        QCOMPARE(other.notes.filter("no import block").size(), 1);
    }

    void theConnectionChoosesTheProvider() {
        tests::OperationRig rig;
        rig.cluster.config.properties = {{"provider.name", "confluent"}, {"provider.cluster", "lkc-abc"}};
        auto context = rig.context();
        const auto state = tests::sampleState();
        QVERIFY(models::state::toTerraform(state, {}, context)->text.contains("default = \"lkc-abc\""));
        QVERIFY(!models::state::toTerraform(state, {{"provider", "aiven"}}, context)->text.contains("lkc-abc"));
        QVERIFY(!models::state::toTerraform(state, {{"provider", "other"}}, context));
    }

    void labelsStayApart() {
        models::state::ClusterState state;
        state.acls.emplace();
        for (const char* group : {"a b", "a.b", "a_b", "a|b"})
            state.acls->append(
                {models::client::AclResource::Group, group, models::client::AclPattern::Literal, "User:u"});
        const QString text = models::state::writeTerraform(state, {.provider = "kafka"}).text;
        QStringList heads = text.split(u'\n').filter("resource \"kafka_acl\"");
        QCOMPARE(heads.size(), 4);
        QCOMPARE(heads.removeDuplicates(), 0);
        QCOMPARE(text.count("import {"), 3);
    }
};

SAMSA_TEST(TerraformExportTest)
#include "terraform_export_test.moc"
