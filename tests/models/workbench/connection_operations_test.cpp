// `samsa connection ...` on a profile without any running cluster.
#include "tests/models/workbench/bench.h"
#include "tests/support/test_registry.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>

using namespace models;
using namespace Qt::StringLiterals;
using tests::Bench;
using tests::codeOf;

class ConnectionOperationsTest : public QObject {
    Q_OBJECT
    const QString m_login = u"bootstrap.servers=127.0.0.1:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n"
                            "sasl.username=ann\nsasl.password=planted-4417\n"_s;
    std::unique_ptr<QTemporaryDir> m_home;

    bool anyFileContains(const QByteArray& text) {
        for (QDirIterator files(m_home->path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();)
            if (QFile file(files.next()); file.open(QIODevice::ReadOnly) && file.readAll().contains(text))
                return true;
        return false;
    }

private slots:
    void init() {
        m_home = std::make_unique<QTemporaryDir>();
        qputenv("SAMSA_HOME", m_home->path().toLocal8Bit());
    }

    void secretsGoToTheVaultAndNowhereElse() {
        {
            Bench bench("a few words");
            VERIFY_OK(bench.change("add", {{"name", u"shop"_s}, {"file", m_login}}));
            const auto described = QJsonDocument(bench.query("describe", {{"name", u"shop"_s}}).value()).toJson();
            QVERIFY(described.contains("sasl.password") && described.contains("vault") &&
                    !described.contains("planted"));
        }
        QVERIFY(anyFileContains("sasl.username") && !anyFileContains("planted-4417"));
        QCOMPARE(codeOf(Bench().open({u"shop"_s})), u"Locked"_s);
        QCOMPARE(codeOf(Bench("other words").open({u"shop"_s})), u"Locked"_s);
        Bench bench("a few words");
        const auto cluster = bench.open({u"shop"_s});
        VERIFY_OK(cluster);
        QCOMPARE((*cluster)->info().config.secrets.value(u"sasl.password"_s), u"planted-4417"_s);
    }

    void nothingIsSavedIfTheSecretsCannotBe() {
        QCOMPARE(codeOf(Bench().change("add", {{"name", u"shop"_s}, {"file", m_login}})), u"Locked"_s);
        QCOMPARE(codeOf(Bench("short").change("add", {{"name", u"shop"_s}, {"file", m_login}})), u"Invalid"_s);
        QCOMPARE(codeOf(Bench().change("add", {{"name", u"shop"_s}, {"file", m_login}, {"secrets", u"keychain"_s}})),
                 u"Unsupported"_s);
        QCOMPARE(Bench().clusterNames().value(), QStringList());
    }

    void removingDeletesTheSecretsAndUndoRestoresTheRest() {
        QMap<QString, QString> keychain;
        Bench bench({}, &keychain);
        VERIFY_OK(bench.change("add", {{"name", u"shop"_s}, {"file", m_login}}));
        QCOMPARE(keychain.size(), 1);
        const auto opened = bench.open({u"shop"_s});
        VERIFY_OK(opened);
        VERIFY_OK(bench.change("remove", {{"name", u"shop"_s}}));
        QVERIFY(keychain.isEmpty());
        QCOMPARE(codeOf(bench.open({u"shop"_s})), u"NotFound"_s);
        VERIFY_OK(tests::undoNewest(*bench.profile()));
        const auto listed = bench.query("list").value().value(u"connections").toArray().at(0).toObject();
        QCOMPARE(listed[u"id"].toString(), (*opened)->info().key);
        QCOMPARE(codeOf(bench.open({u"shop"_s})), u"Locked"_s);
        QVERIFY(!anyFileContains("planted-4417"));
    }

    void addRefusesWhatTheFormRefuses_data() {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("reason");
        const QString servers = u"bootstrap.servers=kafka.invalid:9092\n"_s;
        QTest::newRow("readable password")
            << servers + u"security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=a\nsasl.password=b"_s
            << u"--allow-unencrypted-password"_s;
        QTest::newRow("any certificate") << servers +
                                                u"security.protocol=SSL\nenable.ssl.certificate.verification=false"_s
                                         << u"--trust-any-certificate"_s;
        QTest::newRow("code") << servers + u"sasl.kerberos.kinit.cmd=true"_s << u"would run code"_s;
        QTest::newRow("no servers") << u"security.protocol=SSL"_s << u"--servers"_s;
    }
    void addRefusesWhatTheFormRefuses() {
        QFETCH(QString, file);
        QFETCH(QString, reason);
        const auto added = Bench().change("add", {{"name", u"shop"_s}, {"file", file}});
        QCOMPARE(codeOf(added), u"Invalid"_s);
        QVERIFY2(added.error().why.contains(reason), qPrintable(added.error().why));
    }

    void anAllowedRiskStillGivesAWarning() {
        Bench bench;
        VERIFY_OK(bench.change("add", {{"name", u"shop"_s},
                                       {"servers", u"127.0.0.1:1"_s},
                                       {"file", u"security.protocol=SSL\nenable.ssl.certificate.verification=false"_s},
                                       {"trust-any-certificate", u"true"_s}}));
        QVERIFY(bench.open({u"shop"_s}).value()->warnings().value(0).contains(u"certificate verification"_s));
    }

    void namesMustBeUsable() {
        Bench bench;
        VERIFY_OK(bench.change("add", {{"name", u"shop"_s}, {"servers", u"127.0.0.1:1"_s}}));
        QCOMPARE(codeOf(bench.change("add", {{"name", u"shop"_s}, {"servers", u"127.0.0.1:2"_s}})), u"AlreadyExists"_s);
        for (const auto& name : {u" "_s, u"-x"_s, u"local:dev"_s, u"a\nb"_s})
            QCOMPARE(codeOf(bench.change("add", {{"name", name}, {"servers", u"127.0.0.1:1"_s}})), u"Invalid"_s);
        QCOMPARE(codeOf(bench.query("describe", {{"name", u"other"_s}})), u"NotFound"_s);
    }

    void aLockIsGivenUpOnlyByName() {
        Bench bench;
        VERIFY_OK(bench.change("add", {{"name", u"shop"_s}, {"servers", u"127.0.0.1:1"_s}}));
        const auto added = tests::newestEntry(*bench.profile());
        VERIFY_OK(bench.change("set-access", {{"name", u"shop"_s}, {"access", u"production"_s}}));
        QVERIFY(tests::newestEntry(*bench.profile()).undo.isEmpty());
        QVERIFY(!bench.profile()->pipeline()->planUndo(added));
        QCOMPARE(codeOf(bench.change("remove", {{"name", u"shop"_s}})), u"Refused"_s);
        QCOMPARE(codeOf(bench.change("remove", {{"name", u"shop"_s}, {"confirm", u"yes"_s}})), u"Invalid"_s);
        QCOMPARE(codeOf(bench.change("set-access", {{"name", u"shop"_s}, {"access", u"read-only"_s}})), u"Refused"_s);

        VERIFY_OK(bench.change("remove", {{"name", u"shop"_s}, {"confirm", u"shop"_s}}));
        QVERIFY(tests::newestEntry(*bench.profile()).before.contains(u"production"_s));
        VERIFY_OK(tests::undoNewest(*bench.profile()));
        QVERIFY(bench.open({u"shop"_s}).value()->info().production);
    }

    void aFailedTestNamesItsStep() {
        Bench bench;
        VERIFY_OK(bench.change("add", {{"name", u"shop"_s}, {"servers", u"127.0.0.1:1"_s}}));
        const auto answer = bench.query("test", {{"name", u"shop"_s}}).value();
        QCOMPARE(answer[u"ok"].toBool(true), false);
        const auto ports = answer[u"steps"].toArray().at(1).toObject();
        QCOMPARE(ports[u"step"].toString(), u"ports"_s);
        QCOMPARE(ports[u"result"].toString(), u"failed"_s);
    }

    void assistantsCanOnlyLook() {
        QStringList offered;
        for (const auto& operation : workbench::allOperations().operations())
            if (operation.noun() == u"connection" && operation.forAssistants)
                offered.append(operation.verb());
        QCOMPARE(offered, (QStringList{u"list"_s, u"describe"_s}));
    }
};

SAMSA_TEST(ConnectionOperationsTest)
#include "connection_operations_test.moc"
