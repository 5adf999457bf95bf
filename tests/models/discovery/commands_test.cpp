// `samsa provider ...` through the pipeline, with a keychain in memory.
#include "models/connections/connection_operations.h"
#include "models/discovery/sign_in.h"
#include "models/secrets/secret_client.h"
#include "tests/models/discovery/checks.h"
#include "tests/support/fake_keychain.h"
#include "tests/support/operation_rig.h"

#include <QDir>
#include <QJsonDocument>
#include <QStringEncoder>

using namespace models;
using namespace Qt::StringLiterals;
using providers::Provider;
using tests::FakeProvider;

namespace models::connections {
void registerOperations(operations::Registry& registry);
}
namespace models::discovery {
void registerOperations(operations::Registry& registry);
}

class ProviderCommandsTest : public QObject {
    Q_OBJECT
    using Given = tests::OperationRig::Given;
    QMap<QString, QString> m_keychain;
    std::optional<Error> m_keychainRefusal;
    std::unique_ptr<tests::OperationRig> m_rig;

    /// The options that sign in to the stand-in, and name its main cluster.
    static Given optionsFor(const FakeProvider& fake, Given more = {}, bool withCluster = true) {
        const auto signIn = fake.signIn();
        for (const auto* settings : {&signIn.properties, &signIn.secrets}) {
            for (const auto& [name, value] : settings->asKeyValueRange()) {
                const QString option = name.section(u'.', 1).replace(u'.', u'-');
                more.add(option == u"name" ? u"provider"_s : option == u"url" ? u"api-url"_s : option, value);
            }
        }
        if (withCluster)
            more.add(u"kafka"_s, u"orders"_s);
        return more;
    }
    [[nodiscard]] QList<connections::ConnectionProfile> saved() const {
        return connections::savedConnections(m_rig->context()).value();
    }
    [[nodiscard]] QString keychainText() const { return m_keychain.values().join(u' '); }
    /// Whether the plan, or samsa.db with its audit log, holds one of the stand-ins' secrets.
    [[nodiscard]] bool leaks(const operations::Plan& plan) const {
        QByteArray all = QJsonDocument(toJson(plan)).toJson() + QJsonDocument(plan.change->toJson()).toJson();
        for (const auto& entry : QDir(m_rig->directory.path()).entryInfoList(QDir::Files))
            if (QFile file(entry.filePath()); file.open(QIODevice::ReadOnly))
                all += file.readAll();
        return all.contains("fake-") || all.contains("PRIVATE KEY");
    }

private slots:
    void init() {
        for (const auto& form : discovery::providerForms())
            for (const auto& method : form.methods)
                for (const auto& field : method.fields)
                    for (const auto& variable : field.variables)
                        qunsetenv(qPrintable(variable));
        m_rig.reset();
        m_keychain.clear();
        m_keychainRefusal.reset();
        m_rig = std::make_unique<tests::OperationRig>();
        qputenv("SAMSA_HOME", m_rig->directory.path().toUtf8());
        connections::registerOperations(m_rig->registry);
        discovery::registerOperations(m_rig->registry);
        m_rig->backends->provide<secrets::SecretClient>([this]() -> Result<std::shared_ptr<secrets::SecretClient>> {
            const auto makeKeychain = [this] {
                auto keychain = std::make_unique<tests::FakeKeychain>(&m_keychain);
                keychain->refusal = m_keychainRefusal;
                return keychain;
            };
            return std::make_shared<secrets::SecretClient>(makeKeychain, m_rig->directory.filePath(u"vault"_s),
                                                           nullptr);
        });
    }
    void cleanupTestCase() { m_rig.reset(); }

    void connectSavesSecretsOnlyInTheKeychain_data() { tests::addProviderRows(); }
    void connectSavesSecretsOnlyInTheKeychain() {
        const FakeProvider fake(tests::providerOfRow());
        const auto more =
            fake.provider() == Provider::Confluent ? Given{{"user", "K"}, {"password", "fake-given"}} : Given();
        const auto plan = m_rig->plan("provider connect", optionsFor(fake, more));
        VERIFY_OK(plan);
        QVERIFY(plan->samsaCommand.contains(u"provider connect "_s + providerId(fake.provider()) + u" orders"_s));
        const auto applied = m_rig->apply(*plan);
        VERIFY_OK(applied);
        QCOMPARE(saved().value(0).name, u"orders"_s);
        QVERIFY(saved().first().place == secrets::SecretStorage::Keychain);
        QVERIFY(keychainText().contains(fake.signIn().secrets.first()));
        QVERIFY(!leaks(*plan));
        QVERIFY(m_rig->undo());
        QVERIFY(saved().isEmpty());
    }

    void theEnvironmentSignsIn() {
        const FakeProvider fake(Provider::Ovh);
        const Given ovh{{"provider", "ovh"}, {"api-url", fake.url()}};
        VERIFY_FAILS(m_rig->query("provider clusters", ovh), Invalid, "--key or OVH_APPLICATION_KEY");
        qputenv("OVH_CLIENT_ID", FakeProvider::kKey.data());
        VERIFY_FAILS(m_rig->query("provider clusters", ovh), Invalid, "--client-secret-file or OVH_CLIENT_SECRET");
        qputenv("OVH_CLIENT_SECRET", FakeProvider::kSecret.data());
        QCOMPARE(m_rig->query("provider clusters", ovh).value().sections.first().table.rows.size(), 2);

        auto withToken = ovh; // An option wins, and its file may come from Windows.
        withToken.addBytes(u"token"_s, QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(
                                           FakeProvider::kToken + u"\r\n"_s));
        QVERIFY(m_rig->query("provider clusters", withToken));
        QCOMPARE(fake.requests(u"oauth2"_s).size(), 1);
        withToken.add(u"profile"_s, u"work"_s);
        VERIFY_FAILS(m_rig->query("provider clusters", withToken), Invalid, "no sign-in takes");
    }

    void aPartialListSaysSo() {
        FakeProvider fake(Provider::Aiven);
        fake.failNext(u"shop/service"_s, fake.refusal(403, u"not yours"_s), 2);
        const auto answer = m_rig->query("provider clusters", optionsFor(fake, {}, false)).value();
        QVERIFY(answer.sections.first().certainty.kind == Certainty::Kind::AtLeast);
        QVERIFY(answer.notes.first().startsWith(u"shop could not be read"));
        VERIFY_FAILS(m_rig->query("provider logins", optionsFor(fake)), NotFound, "no project that could be read");
        QCOMPARE(m_rig->query("provider logins", optionsFor(fake)).value().sections.first().table.rows.size(), 2);
        VERIFY_FAILS(m_rig->plan("provider connect", optionsFor(fake, {{"login", "iam"}})), Invalid,
                     "certificate, sasl");
        VERIFY_FAILS(m_rig->plan("provider connect", optionsFor(fake, {{"owner", "sa-1"}})), Invalid,
                     "does not take it");
    }

    void keysAreCreatedOnlyOnRequestAndOnlyWhenApplied() {
        const FakeProvider fake(Provider::Confluent);
        VERIFY_FAILS(m_rig->plan("provider connect", optionsFor(fake)), Invalid, "--login new-key");
        const auto plan = m_rig->plan("provider connect", optionsFor(fake, {{"login", "new-key"}}));
        VERIFY_OK(plan);
        QCOMPARE(plan->lines.first().after, u"owned by sa-4711"_s);
        QCOMPARE(fake.requests(u"POST"_s).size(), 0);
        const auto applied = m_rig->apply(*plan);
        VERIFY_OK(applied);
        QCOMPARE(fake.requests(u"POST"_s).size(), 2);
        QCOMPARE(saved().first().config.properties.value(u"sasl.username"_s), u"KEY-lkc-orders"_s);
        QVERIFY(keychainText().contains(u"KEY-lsrc-shop1:fake-user-password"));
        QVERIFY2(m_rig->lastEntry().detail.contains(u"KEY-lsrc-shop1"), qPrintable(m_rig->lastEntry().detail));
        QVERIFY(!leaks(*plan));
        const auto json = plan->change->toJson();
        QCOMPARE(m_rig->registry.changeFromJson(json).value()->toJson(), json);
    }

    void keysThatCannotBeSavedAreDeletedAgain() {
        FakeProvider fake(Provider::Confluent);
        m_keychainRefusal = Error{ErrorCode::Refused, {}, u"The keychain said no."_s};
        fake.failNext(u"DELETE /iam/v2/api-keys/KEY-lsrc"_s, fake.refusal(403, u"no"_s));
        const auto applied = m_rig->run("provider connect", optionsFor(fake, {{"login", "new-key"}}));
        QVERIFY(!applied);
        QVERIFY2(
            applied.error().why.contains(u"KEY-lkc-orders was deleted again. The new API key KEY-lsrc-shop1 is unused"),
            qPrintable(applied.error().why));
        QVERIFY(saved().isEmpty());
    }

    void aSavedSignInIsReusedAndRenewed() {
        FakeProvider fake(Provider::Aiven);
        QVERIFY(m_rig->run("provider connect", optionsFor(fake)));
        QVERIFY(m_rig->query("provider clusters", {{"provider", "aiven"}, {"like", "orders"}}));
        VERIFY_FAILS(m_rig->query("provider clusters", {{"provider", "heroku"}, {"like", "orders"}}), Invalid,
                     "keeps no sign-in");
        VERIFY_FAILS(
            m_rig->query("provider clusters", {{"provider", "aiven"}, {"like", "orders"}, {"api-url", fake.url()}}),
            Invalid, "cannot be combined");

        const Given renewal{{"name", "orders"}, {"token", "fake-renewed"}};
        VERIFY_FAILS(m_rig->plan("provider sign-in", renewal), AuthenticationFailed, "Aiven Console");
        fake.failNext(u"service/orders"_s, {200, QJsonObject()}, 2);
        const auto plan = m_rig->plan("provider sign-in", renewal);
        VERIFY_OK(plan);
        QVERIFY(m_rig->apply(*plan).value().seen);
        QVERIFY(keychainText().contains(u"fake-renewed") && keychainText().contains(u"PRIVATE KEY"));
        QVERIFY(!keychainText().contains(FakeProvider::kToken));
        QVERIFY(!leaks(*plan));
    }
};

SAMSA_TEST(ProviderCommandsTest)
#include "commands_test.moc"
