#include "models/state/strimzi_export.h"
#include "tests/models/state/export_sample.h"
#include "tests/support/operation_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

class StrimziExportTest : public QObject {
    Q_OBJECT

    static QJsonObject object(QByteArray json) { return QJsonDocument::fromJson(json.replace('\'', '"')).object(); }

private slots:
    void theSampleEqualsItsGoldenFile() {
        const auto exported = models::state::writeStrimzi(
            tests::sampleState(), {.cluster = "prod",
                                   .topicNamespace = "kafka",
                                   .userNamespace = "kafka",
                                   .connectUrls = {{"main", {"http://etl-connect-api.kafka.svc:8083"}}},
                                   .scramUsers = tests::sampleUsers()});
        QCOMPARE(exported.text, tests::goldenExport("strimzi.yaml", exported.text));
        for (const char* leftOut : {"log.cleaner.threads", "hidden", "Legacy_App", "CreateTokens", "request_percentage",
                                    "default client-id", "Old Sink", "money", "BACKWARD"})
            QVERIFY2(exported.notes.join(u' ').contains(leftOut), leftOut);
        QVERIFY(!exported.text.contains("********"));
    }

    void derivedNamesAreValidAndUnique() {
        models::state::ClusterState state;
        state.topics.emplace();
        const auto names = [&state] {
            QStringList found;
            const QString text = models::state::writeStrimzi(state, {.cluster = "prod"}).text;
            for (const auto& match : QRegularExpression("\\n  name: \"?([^\"\\n]*)").globalMatch(text))
                found.append(match.captured(1));
            return found;
        };
        const models::state::Topic topic{1, 1, models::state::Settings()};
        state.topics->insert("Orders", topic);
        const QString derived = names().value(0);
        for (const QString& name : QStringList{derived, "ORDERS", "orders", "_", "a..b", "a.-b", QString(249, u'X')})
            state.topics->insert(name, topic);
        QStringList all = names();
        QCOMPARE(all.size(), 8);
        QCOMPARE(all.removeDuplicates(), 0);
        QVERIFY(all.contains("orders"));
        for (const auto& name : all)
            QVERIFY2(QRegularExpression("\\A[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\z").match(name).hasMatch(),
                     qPrintable(name));
    }

    void existingResourcesKeepTheirNamesAndLogins() {
        const QString text =
            models::state::writeStrimzi(
                tests::sampleState(),
                {.cluster = "prod",
                 .existing = {object("{'kind':'KafkaTopic','metadata':{'name':'v1'},'spec':{'topicName':'Orders_V1'}}"),
                              object("{'kind':'KafkaUser','metadata':{'name':'audit'},"
                                     "'spec':{'authentication':{'type':'tls'}}}")}})
                .text;
        QVERIFY(text.contains("  name: v1\n"));
        QVERIFY(text.contains("type: tls\n") && !text.contains("tls-external"));
    }

    void aUserIsExportedWholeOrNotAtAll() {
        const auto whole = tests::sampleState();
        const auto rightsOf = [](const models::state::ClusterState& state, const QString& principal) {
            return std::ranges::count(state.acls.value(), principal, &models::client::AclRule::principal);
        };
        const auto rule =
            std::ranges::max(*whole.acls, {}, [&](const auto& each) { return rightsOf(whole, each.principal); });
        const models::state::ClusterState part{.acls = QList{rule}, .prefixes = {"none"}};
        auto completed = models::state::withUsersFrom(part, whole);
        QVERIFY(rightsOf(whole, rule.principal) > 1);
        QCOMPARE(rightsOf(completed, rule.principal), rightsOf(whole, rule.principal));
        QCOMPARE(completed.acls->size(), rightsOf(whole, rule.principal));
        QVERIFY(models::state::writeStrimzi(completed, {.cluster = "prod"}).text.contains("kind: KafkaUser"));
        completed.gaps.append({models::state::Kind::Quotas, "The quotas could not be read."});
        QVERIFY(!models::state::writeStrimzi(completed, {.cluster = "prod"}).text.contains("kind: KafkaUser"));
    }

    void anExportSaysWhatItCouldNotRead() {
        auto state = tests::sampleState();
        state.gaps.append({models::state::Kind::Topics, "A topic\nkind: is hidden."});
        tests::OperationRig rig;
        auto context = rig.context();
        const auto exported = models::state::toStrimzi(state, {}, context).value();
        QCOMPARE(exported.notes.filter("SCRAM users could not be read").size(), 1);
        QCOMPARE(exported.notes.filter("Kafka resource named dev").size(), 1);
        QVERIFY(exported.text.contains("# This file is incomplete. A topic kind: is hidden."));
        QVERIFY(!models::state::toStrimzi(state, {{"namespace", "Not valid"}}, context));
    }
};

SAMSA_TEST(StrimziExportTest)
#include "strimzi_export_test.moc"
