// The whole job on the command line: a colleague imports while the cluster is down, logs in, and reads.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

/// The command must end with this exit code, and print the text.
#define VERIFY_SAYS(outcome, exitCode, text)                                                                           \
    if (const tests::Outcome& ended = outcome; true)                                                                   \
    QVERIFY2(ended.code == (exitCode) && QByteArray(ended.out + ended.err).contains(text),                             \
             (ended.out + ended.err).constData())

class TeamClusterTest : public QObject {
    Q_OBJECT

private slots:
    void theFirstReadIsMaskedAndTheFirstChangeRefused() {
        const tests::ClusterHome home;
        const QTemporaryDir otherHome;
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QFile master(otherHome.filePath(u"master"_s));
        QVERIFY(master.open(QIODevice::WriteOnly) && master.write("correct horse battery\n") > 0 && master.flush());
        const auto userAt = [&master](const QString& path) {
            auto environment = QProcessEnvironment::systemEnvironment();
            environment.insert(u"SAMSA_HOME"_s, path);
            environment.insert(u"SAMSA_VAULT_PASSWORD_FILE"_s, master.fileName());
            return [environment](const QString& line, const QByteArray& input = {}) {
                return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' '), input, environment);
            };
        };
        const auto alice = userAt(home.path());
        const auto bob = userAt(otherHome.path());
        const QString folder = otherHome.filePath(u"team"_s);

        const auto started =
            alice(u"cluster up dev --brokers 1 --secure --json --port %1"_s.arg(tests::ClusterHome::freePorts()));
        VERIFY_SAYS(started, 0, "bootstrapServers");
        VERIFY_SAYS(alice(u"topic create orders -c dev --yes"_s), 0, "orders");
        VERIFY_SAYS(alice(u"produce orders -c dev"_s, "{\"id\":17,\"email\":\"ada@mail.test\"}\n"), 0, "");
        VERIFY_SAYS(alice(u"user set bob --password-file - -c dev --yes"_s, "his-password\n"), 0, "bob");
        VERIFY_SAYS(alice(u"acl add bob --topic orders --operation All -c dev --yes"_s), 0, "bob");
        VERIFY_SAYS(alice(u"connection add prod --production --secrets vault --yes --servers %1 --file "
                          "%2/clusters/dev/security/admin.properties"_s.arg(
                              started.json().value(u"bootstrapServers").toString(), home.path())),
                    0, "prod");
        VERIFY_SAYS(alice(u"mask add orders value.email -c prod --yes"_s), 0, "Masked");
        VERIFY_SAYS(alice(u"cluster down dev"_s), 0, "");

        VERIFY_SAYS(alice(u"team export %1 --only prod --details --yes"_s.arg(folder)), 0, "mask orders value.email");
        VERIFY_SAYS(bob(u"team import %1 --yes"_s.arg(folder)), 0, "samsa connection edit prod --user");
        QVERIFY(bob(u"topic list -c prod"_s).err.contains("no login yet"));
        VERIFY_SAYS(bob(u"connection edit prod --user bob --password-file - --secrets vault --yes"_s, "his-password\n"),
                    0, "Saved");
        VERIFY_SAYS(alice(u"cluster up dev"_s), 0, "");

        const auto first = bob(u"consume orders -c prod"_s);
        VERIFY_SAYS(first, 0, "@example.com");
        QVERIFY(!first.out.contains("ada@mail.test"));
        VERIFY_SAYS(bob(u"topic delete orders -c prod --yes"_s), 3, "--unlock prod");
        VERIFY_SAYS(bob(u"team import %1 --yes"_s.arg(folder)), 0, "Nothing to change");
        VERIFY_SAYS(bob(u"team export %1 --yes"_s.arg(folder)), 0, "Nothing to change");
    }
};

SAMSA_TEST(TeamClusterTest)
#include "team_cluster_test.moc"
