// SCRAM logins with the engine's server, and with servers that cheat. The engine's tests have the exchange of RFC 7677.
#include "embedded-broker/security/scram.h"
#include "models/wire/login.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::wire;

class SaslTest : public QObject {
    Q_OBJECT

    static std::unique_ptr<Login> loginOf(const QByteArray& user) {
        Security security;
        security.sasl = Security::Sasl::ScramSha256;
        security.username = user;
        security.password = "pencil";
        return Login::of(security, {}, -1);
    }

private slots:
    void theBrokerMustKnowThePassword() {
        namespace security = broker::security;
        const auto mechanism = security::ScramMechanism::Sha256;
        security::ScramServer server(
            mechanism, [&](const std::string&) { return security::scramCredentialOf(mechanism, "pencil", 4096); });
        const auto reply = [&server](const QByteArray& message) {
            return QByteArray::fromStdString(server.step(message.toStdString()).value());
        };
        const auto login = loginOf("user");
        const QByteArray signature = reply(login->next(reply(login->first({}).value()), {}).value().value());
        for (const char* wrong : {"v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95H4=", "v=", "", "e=invalid-proof"})
            QVERIFY(!login->next(wrong, {}).has_value());
        QVERIFY(login->next("e=invalid-proof", {}).error().why.endsWith(u"invalid-proof"));
        const auto end = login->next(signature, {});
        QVERIFY(end.has_value() && !end->has_value());
    }

    void refusesCheats_data() {
        QTest::addColumn<QByteArray>("message");
        QTest::newRow("another nonce") << QByteArray("r=xNONCEabc,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
        QTest::newRow("our nonce alone") << QByteArray("r=NONCE,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096");
        QTest::newRow("few rounds") << QByteArray("r=NONCEabc,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=1");
        QTest::newRow("a year of rounds") << QByteArray("r=NONCEabc,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=2147483647");
        QTest::newRow("rounds that are none") << QByteArray("r=NONCEabc,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096x");
        QTest::newRow("no salt") << QByteArray("r=NONCEabc,s=,i=4096");
        QTest::newRow("salt that is none") << QByteArray("r=NONCEabc,s=!!!!,i=4096");
        QTest::newRow("nothing") << QByteArray();
    }
    void refusesCheats() {
        QFETCH(QByteArray, message);
        const auto login = loginOf("user");
        const QByteArray nonce = login->first({}).value().sliced(QByteArray("n,,n=user,r=").size());
        const auto proof = login->next(message.replace("NONCE", nonce), {});
        QVERIFY(!proof.has_value());
        QVERIFY(proof.error().code == ErrorCode::AuthenticationFailed);
        QVERIFY(!login->next("v=", {}).has_value()); // no signature is not a good one
    }

    void aNameCannotForgeAttributes() {
        QVERIFY(loginOf("a=b,n=admin")->first({})->startsWith("n,,n=a=3Db=2Cn=3Dadmin,r="));
    }

    void noncesDiffer() { QVERIFY(*loginOf("user")->first({}) != *loginOf("user")->first({})); }
};

SAMSA_TEST(SaslTest)
#include "sasl_test.moc"
