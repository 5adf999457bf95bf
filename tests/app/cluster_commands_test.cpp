// `samsa cluster ...` as a shell sees it: exit codes, sentences, JSON. The broker is a fake one.
#include "embedded-broker/platform/system.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QElapsedTimer>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QSet>
#include <QTest>
#include <csignal>
#include <poll.h>
#include <pty.h>
#include <sys/wait.h>

using namespace Qt::StringLiterals;
using tests::ClusterHome;
using tests::samsa;

namespace {

QString freePort() { return QString::number(ClusterHome::freePorts()); }

/// What a terminal shows until `text` is there; less when that takes too long or the other side has closed it.
QByteArray shownUntil(int terminal, const QByteArray& text) {
    constexpr int kWaitTimeoutMs = 60'000;
    QByteArray shown;
    while (!shown.contains(text)) {
        pollfd more{terminal, POLLIN, 0};
        char buffer[4096];
        const ssize_t size = ::poll(&more, 1, kWaitTimeoutMs) > 0 ? ::read(terminal, buffer, sizeof buffer) : 0;
        if (size <= 0)
            break;
        shown.append(buffer, size);
    }
    return shown;
}

bool isPending(pid_t process, int signal) {
    QFile file(u"/proc/%1/status"_s.arg(process));
    if (!file.open(QIODevice::ReadOnly))
        return false;
    const QByteArray text = file.readAll();
    const auto at = text.indexOf("ShdPnd:") + 7;
    return (text.mid(at, text.indexOf('\n', at) - at).trimmed().toULongLong(nullptr, 16) >> (signal - 1) & 1) != 0;
}

} // namespace

class ClusterCommandsTest : public QObject {
    Q_OBJECT
private slots:
    void upSaysWhereItServesAndDownStopsIt() {
        ClusterHome home;
        const QString port = freePort();
        const auto up = samsa({u"cluster"_s, u"up"_s, u"mine"_s, u"--brokers"_s, u"2"_s, u"--port"_s, port});
        QCOMPARE(up.code, 0);
        QVERIFY2(up.out.contains("mine: running at localhost:" + port.toLatin1()), up.out);
        QVERIFY(samsa({u"cluster"_s, u"list"_s}).out.contains("mine  running"));
        QCOMPARE(samsa({u"cluster"_s, u"up"_s, u"mine"_s}).code, 0); // again: nothing to do
        const auto down = samsa({u"cluster"_s, u"down"_s, u"mine"_s});
        QCOMPARE(down.code, 0);
        QCOMPARE(down.out, QByteArray("mine: stopped\n"));
        QVERIFY(samsa({u"cluster"_s, u"down"_s, u"mine"_s}).out.contains("was already down"));
        QCOMPARE(samsa({u"cluster"_s, u"status"_s, u"mine"_s, u"--json"_s}).json()[u"nodes"_s].toArray()[0].toObject()[u"pid"_s], QJsonValue());
        QCOMPARE(samsa({u"cluster"_s, u"down"_s, u"mine"_s, u"--delete"_s, u"--json"_s}).json(), (QJsonObject{{u"name"_s, u"mine"_s}, {u"removed"_s, true}}));
        QCOMPARE(samsa({u"cluster"_s, u"status"_s, u"mine"_s}).code, 3);
    }

    void jsonHasThePromisedShape() {
        ClusterHome home;
        const QString port = freePort();
        const auto up = samsa({u"cluster"_s, u"up"_s, u"--json"_s, u"--port"_s, port, u"--set"_s, u"num.partitions=3"_s, u"--set"_s, u"a=b"_s});
        QCOMPARE(up.code, 0);
        const QJsonObject json = up.json();
        QCOMPARE(json[u"name"_s].toString(), u"local"_s);
        QCOMPARE(json[u"engine"_s].toString(), u"samsa"_s);
        QCOMPARE(json[u"bootstrapServers"_s].toString().split(u',').size(), 3);
        QVERIFY(QFile::exists(json[u"dataDirectory"_s].toString()));
        const QJsonArray nodes = json[u"nodes"_s].toArray();
        QCOMPARE(nodes.size(), 3);
        for (int i = 0; i < 3; ++i) {
            const QJsonObject node = nodes[i].toObject();
            QCOMPARE(node[u"id"_s].toInt(), i + 1);
            QVERIFY(node[u"pid"_s].toInt() > 0);
            QCOMPARE(node[u"port"_s].toInt(), port.toInt() + i);
            QCOMPARE(node[u"state"_s].toString(), u"running"_s);
            QVERIFY(node[u"logDirectory"_s].toString().startsWith(json[u"dataDirectory"_s].toString()));
            QFile properties(node[u"propertiesFile"_s].toString());
            QVERIFY(properties.open(QIODevice::ReadOnly));
            const QByteArray text = properties.readAll();
            QVERIFY(text.contains("\nnum.partitions=3\n") && text.contains("\na=b\n"));
        }
        const auto killed = samsa({u"cluster"_s, u"kill"_s, u"local"_s, u"2"_s, u"--json"_s});
        QCOMPARE(killed.code, 0);
        QCOMPARE(killed.json()[u"nodes"_s].toArray()[1].toObject()[u"state"_s].toString(), u"killed"_s);
        QCOMPARE(samsa({u"cluster"_s, u"kill"_s, u"local"_s, u"2"_s}).code, 1);
        QCOMPARE(samsa({u"cluster"_s, u"restart"_s, u"local"_s, u"2"_s}).code, 0);
        QCOMPARE(samsa({u"cluster"_s, u"pause"_s, u"local"_s, u"1"_s, u"--json"_s}).json()[u"nodes"_s].toArray()[0].toObject()[u"state"_s].toString(),
                 u"paused"_s);
        QCOMPARE(samsa({u"cluster"_s, u"resume"_s, u"local"_s, u"1"_s}).code, 0);
        QCOMPARE(samsa({u"cluster"_s, u"add"_s, u"--json"_s}).json()[u"nodes"_s].toArray().size(), 4);
        QVERIFY(samsa({u"cluster"_s, u"logs"_s, u"local"_s, u"4"_s}).out.contains("fake broker: node 4"));
        const auto environment = samsa({u"cluster"_s, u"env"_s});
        QVERIFY(environment.out.startsWith("BOOTSTRAP_SERVERS=localhost:" + port.toLatin1()));
        QVERIFY(environment.out.contains("\nSAMSA_CLUSTER=local\n"));
        QCOMPARE(samsa({u"cluster"_s, u"reset"_s, u"--json"_s}).json()[u"nodes"_s].toArray()[3].toObject()[u"state"_s].toString(), u"running"_s);

        // What changed something waits for the audit log, which the window keeps.
        QFile notes(home.path() + u"/audit.notes"_s);
        QVERIFY(notes.open(QIODevice::ReadOnly));
        QStringList kinds;
        int done = 0, failed = 0;
        for (const auto& line : notes.readAll().split('\n')) {
            const QJsonObject note = QJsonDocument::fromJson(line).object();
            if (note.contains(u"kind"_s))
                kinds.append(note[u"kind"_s].toString());
            else if (!note.isEmpty())
                ++(note[u"done"_s].toBool() ? done : failed);
            if (note[u"kind"_s] == u"PauseBroker"_s) {
                QCOMPARE(note[u"command"_s].toString(), u"samsa cluster pause local 1 --json"_s);
                QCOMPARE(note[u"before"_s].toString(), u"running"_s);
            }
        }
        QCOMPARE(kinds, (QStringList{u"KillBroker"_s, u"KillBroker"_s, u"RestartBroker"_s, u"PauseBroker"_s,
                                     u"ResumeBroker"_s, u"AddBroker"_s, u"ResetCluster"_s}));
        QCOMPARE(done, 6);
        QCOMPARE(failed, 1);
    }

    /// Listening beyond this machine without passwords has to be meant; the way back is one option, and nothing else
    /// changes.
    void listensElsewhereWhenThatIsMeant() {
        ClusterHome home;
        const QString port = freePort();
        const QStringList up{u"cluster"_s, u"up"_s, u"c"_s};
        const QStringList listen{u"--listen"_s, u"0.0.0.0"_s, u"--advertise"_s, u"host.docker.internal"_s};
        const auto refused = samsa(up + QStringList{u"--port"_s, port} + listen);
        QCOMPARE(refused.code, 2);
        QVERIFY2(refused.err.contains("--listen-without-password") && refused.err.contains("--secure"), refused.err);
        QCOMPARE(samsa({u"cluster"_s, u"status"_s, u"c"_s}).code, 3); // nothing was made
        const auto plain = samsa(up + QStringList{u"--port"_s, port});
        QCOMPARE(plain.code, 0);
        QCOMPARE(plain.out.contains("every user of this machine can use it"),
                 platform::backEnd() != platform::BackEnd::Linux);
        QCOMPARE(plain.out.contains("external: "), false);
        QCOMPARE(samsa({u"cluster"_s, u"down"_s, u"c"_s}).code, 0);

        // The listener gets a port of its own, because another test could take a default one while the cluster is down.
        const auto open = samsa(up + QStringList{u"--listen"_s, u"0.0.0.0:"_s + freePort(), u"--advertise"_s,
                                                 u"host.docker.internal"_s, u"--listen-without-password"_s});
        QVERIFY2(open.code == 0, open.err);
        QVERIFY2(open.out.contains("external: host.docker.internal:") &&
                     open.out.contains("anyone who can reach this machine"),
                 open.out);
        const QJsonObject status = samsa({u"cluster"_s, u"status"_s, u"c"_s, u"--json"_s}).json();
        QCOMPARE(status[u"bootstrapServers"_s].toString().section(u',', 0, 0), u"localhost:"_s + port);
        const QJsonObject external = status[u"listeners"_s].toArray()[1].toObject();
        QCOMPARE(external[u"name"_s].toString(), u"EXTERNAL"_s);
        QCOMPARE(external[u"bootstrapServers"_s].toString().split(u',').size(), 3);
        const auto environment = samsa({u"cluster"_s, u"env"_s, u"c"_s});
        QVERIFY2(environment.out.contains(
                     "\nBOOTSTRAP_SERVERS_EXTERNAL=" + external[u"bootstrapServers"_s].toString().toLatin1() + "\n"),
                 environment.out);
        const auto other = samsa(up + QStringList{u"--listen"_s, u"localhost"_s});
        QVERIFY2(other.code == 1 && other.err.contains("cluster down c"), other.err); // it runs with other settings

        QCOMPARE(samsa({u"cluster"_s, u"down"_s, u"c"_s}).code, 0);
        const auto again = samsa(up); // It listens as it did, without a question.
        QVERIFY2(again.out.contains("external: " + external[u"bootstrapServers"_s].toString().toLatin1()),
                 again.out + again.err);
        QCOMPARE(samsa({u"cluster"_s, u"down"_s, u"c"_s}).code, 0);
        const auto back = samsa(up + QStringList{u"--listen"_s, u"localhost"_s});
        QVERIFY2(back.code == 0 && !back.out.contains("external: "), back.out + back.err);
    }

    /// What a cluster that is down has claimed, by whatever option, no other gets.
    void portsStayWithTheirCluster() {
        ClusterHome home;
        const auto portsOf = [](const QString& name, const QStringList& options) {
            const auto up = samsa(QStringList{u"cluster"_s, u"up"_s, name, u"--json"_s} + options);
            samsa({u"cluster"_s, u"down"_s, name});
            QFile properties(up.json()[u"nodes"_s].toArray()[0].toObject()[u"propertiesFile"_s].toString());
            QSet<QByteArray> ports;
            if (properties.open(QIODevice::ReadOnly))
                for (const QByteArray& line : properties.readAll().split('\n'))
                    if (line.startsWith("listeners="))
                        for (const QByteArray& each : line.split(','))
                            ports.insert(each.mid(each.lastIndexOf(':') + 1));
            return ports;
        };
        const auto first = portsOf(u"a"_s, {u"--set"_s, u"listeners=PLAINTEXT://localhost:%1"_s.arg(freePort())});
        const auto second =
            portsOf(u"b"_s, {u"--listen"_s, u"localhost"_s, u"--advertise"_s, u"host.docker.internal"_s});
        const auto third = portsOf(u"c"_s, {});
        QCOMPARE(first.size() + second.size() + third.size(), 7);
        QCOMPARE((first + second + third).size(), 7);
    }

    void passwordsArePrintedWhenAskedFor() {
        ClusterHome home;
        const auto up = samsa({u"cluster"_s, u"up"_s, u"--secure"_s, u"--brokers"_s, u"1"_s, u"--port"_s, freePort()});
        QCOMPARE(up.code, 0);
        const QJsonObject json = samsa({u"cluster"_s, u"status"_s, u"--json"_s}).json();
        const QByteArray password = json[u"users"_s].toArray()[0].toObject()[u"password"_s].toString().toLatin1();
        QVERIFY(!password.isEmpty() && !up.out.contains(password));
        QVERIFY2(up.out.contains("users.json"), up.out);
        QVERIFY(samsa({u"cluster"_s, u"status"_s, u"--show-passwords"_s}).out.contains(password));
    }

    void exitCodes_data() {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QByteArray>("says");
        QTest::newRow("no command") << QStringList{u"cluster"_s} << 2 << QByteArray("is followed by one of: up, down");
        QTest::newRow("unknown command") << QStringList{u"clutser"_s} << 2 << QByteArray("samsa --help");
        QTest::newRow("unknown option") << QStringList{u"cluster"_s, u"up"_s, u"--brokesr"_s, u"3"_s} << 2 << QByteArray("brokesr");
        QTest::newRow("too many brokers") << QStringList{u"cluster"_s, u"up"_s, u"--brokers"_s, u"10"_s} << 2 << QByteArray("1 to 9");
        QTest::newRow("set without value") << QStringList{u"cluster"_s, u"up"_s, u"--set"_s, u"x"_s} << 2 << QByteArray("KEY=VALUE");
        QTest::newRow("advertise without listen")
            << QStringList{u"cluster"_s, u"up"_s, u"--advertise"_s, u"x"_s} << 2 << QByteArray("--listen");
        QTest::newRow("listen everywhere by a setting")
            << QStringList{u"cluster"_s, u"up"_s, u"--set"_s, u"listeners=PLAINTEXT://:9092"_s} << 2
            << QByteArray("--listen-without-password");
        QTest::newRow("no such address") << QStringList{u"cluster"_s, u"up"_s, u"--listen"_s, u"192.0.2.1"_s,
                                                        u"--listen-without-password"_s}
                                         << 1 << QByteArray("192.0.2.1 is not an address of this machine");
        QTest::newRow("kill without id") << QStringList{u"cluster"_s, u"kill"_s, u"c"_s} << 2 << QByteArray("ID");
        QTest::newRow("run nothing") << QStringList{u"cluster"_s, u"run"_s, u"--"_s} << 2 << QByteArray("COMMAND");
        QTest::newRow("no such cluster") << QStringList{u"cluster"_s, u"kill"_s, u"nope"_s, u"1"_s} << 3 << QByteArray("samsa cluster list");
        QTest::newRow("down of none") << QStringList{u"cluster"_s, u"down"_s, u"nope"_s} << 3 << QByteArray("no cluster named 'nope'");
        QTest::newRow("bad name") << QStringList{u"cluster"_s, u"up"_s, u"a/b"_s} << 1
                                  << QByteArray("is not a valid cluster name");
        QTest::newRow("apache without home") << QStringList{u"cluster"_s, u"up"_s, u"--engine"_s, u"apache"_s} << 1 << QByteArray("--kafka-home");
        QTest::newRow("not a kafka home") << QStringList{u"cluster"_s, u"up"_s, u"--kafka-home"_s, u"/proc"_s} << 1 << QByteArray("libs/");
        QTest::newRow("help") << QStringList{u"--help"_s} << 0 << QByteArray("");
    }
    void exitCodes() {
        ClusterHome home;
        QFETCH(QStringList, arguments);
        QFETCH(QByteArray, says);
        const auto outcome = samsa(arguments);
        QTEST(outcome.code, "code");
        QVERIFY2(outcome.err.contains(says), outcome.err);
    }

    void aBrokerThatEndsAtOnceIsToldWithItsWords() {
        ClusterHome home;
        const auto up = samsa({u"cluster"_s, u"up"_s, u"--port"_s, freePort(), u"--set"_s, u"fake.exit=9"_s});
        QCOMPARE(up.code, 1);
        QVERIFY2(up.err.contains("ended with exit code 9") && up.err.contains("the setting fake.exit says so"), up.err);
        QVERIFY(samsa({u"cluster"_s, u"list"_s}).out.contains("local  down"));
    }

    void runGivesAFreshClusterAndCleansUp() {
        ClusterHome home;
        const auto run = samsa({u"cluster"_s, u"run"_s, u"--brokers"_s, u"2"_s, u"--set"_s, u"x=y"_s, u"--"_s, u"sh"_s, u"-c"_s,
                                u"echo $BOOTSTRAP_SERVERS; grep -c '^x=y' \"$SAMSA_HOME/clusters/$SAMSA_CLUSTER/node-2/broker.properties\"; exit 7"_s});
        QCOMPARE(run.code, 7);
        const auto lines = run.out.split('\n');
        QCOMPARE(lines[0].split(',').size(), 2);
        QVERIFY(lines[0].startsWith("localhost:"));
        QCOMPARE(lines[1], QByteArray("1"));
        QVERIFY(broker::cluster::clusterNames().empty());
        QCOMPARE(samsa({u"cluster"_s, u"run"_s, u"--brokers"_s, u"1"_s, u"--"_s, u"/no/such/program"_s}).code, 127);
        QCOMPARE(samsa({u"cluster"_s, u"run"_s, u"--brokers"_s, u"1"_s, u"--"_s, u"sh"_s, u"-c"_s, u"kill -KILL $$"_s}).code, 137);
        QCOMPARE(samsa({u"cluster"_s, u"run"_s, u"--brokers"_s, u"1"_s, u"--set"_s, u"fake.exit=1"_s, u"--"_s, u"true"_s}).code, 1);
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void oneInterruptFromATerminalIsOne() {
        ClusterHome home;
        const char* const counts = "n=0; trap 'n=$((n+1)); echo got $n' INT; trap 'echo $n in all; exit 5' TERM; echo "
                                   "run by $PPID.; while :; do sleep 1 & wait $!; done";
        int terminal = -1;
        const pid_t program = ::forkpty(&terminal, nullptr, nullptr, nullptr);
        if (program == 0) {
            ::execl(SAMSA_TEST_PROGRAM, "samsa", "cluster", "run", "--brokers", "1", "--", "sh", "-c", counts, nullptr);
            ::_exit(99);
        }
        const QByteArray begun = shownUntil(terminal, ".\r\n");
        QVERIFY2(begun.contains("run by " + QByteArray::number(program) + '.'), begun);
        // The command has dealt with it before samsa comes to it: two at once would be one.
        int status = 0;
        QCOMPARE(::kill(program, SIGSTOP), 0);
        QCOMPARE(::waitpid(program, &status, WUNTRACED), program);
        QCOMPARE(::write(terminal, "\x03", 1), 1);
        QVERIFY(shownUntil(terminal, "got 1").contains("got 1"));
        QCOMPARE(::kill(program, SIGCONT), 0);
        QTRY_VERIFY(!isPending(program, SIGINT));
        QCOMPARE(::kill(program, SIGTERM), 0); // what one process sends to another is passed on
        const QByteArray end = shownUntil(terminal, "in all");
        QVERIFY2(end.contains("1 in all"), end);
        QCOMPARE(::waitpid(program, &status, 0), program);
        QVERIFY(WIFEXITED(status) && WEXITSTATUS(status) == 5);
        ::close(terminal);
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void runCleansUpAfterAKilledSupervisor_data() {
        QTest::addColumn<bool>("runIsKilledToo");
        QTest::newRow("run survives") << false;
        QTest::newRow("the next run") << true;
    }
    void runCleansUpAfterAKilledSupervisor() {
        QFETCH(bool, runIsKilledToo);
        const ClusterHome home;
        const QStringList run{u"cluster"_s, u"run"_s, u"--brokers"_s, u"1"_s, u"--"_s};
        QProcess process;
        process.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                      run + QStringList{u"sh"_s, u"-c"_s, u"echo here; read line; true"_s});
        QVERIFY(process.waitForReadyRead(60'000));
        const std::string name = broker::cluster::clusterNames().at(0);
        const auto status = broker::cluster::clusterStatus(name);
        auto watcher = broker::cluster::ClusterClient::connect(name);
        QVERIFY(status && status->up() && watcher);
        QCOMPARE(::kill(status->supervisorPid, SIGKILL), 0);
        QVERIFY(watcher->waitForEnd(broker::seconds(60)));
        runIsKilledToo ? process.kill() : process.closeWriteChannel();
        QVERIFY(process.waitForFinished(60'000));
        if (runIsKilledToo) {
            QCOMPARE(samsa(run + QStringList{u"true"_s}).code, 0);
        } else {
            QCOMPARE(process.exitCode(), 1);
            QVERIFY(process.readAllStandardError().contains("supervisor was killed"));
        }
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void runThatIsKilledLeavesNothing() {
        ClusterHome home;
        QProcess process;
        process.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                      {u"cluster"_s, u"run"_s, u"--brokers"_s, u"2"_s, u"--"_s, u"sh"_s, u"-c"_s, u"echo here; read nothing"_s});
        QVERIFY(process.waitForReadyRead(30'000));
        const auto names = broker::cluster::clusterNames();
        QCOMPARE(names.size(), std::size_t(1));
        auto watcher = broker::cluster::ClusterClient::connect(names[0]);
        QVERIFY(watcher.has_value());
        process.kill();
        QVERIFY(process.waitForFinished());
        QVERIFY(watcher->waitForEnd(broker::seconds(30)).has_value());
        QVERIFY(broker::cluster::clusterNames().empty());
    }
};

SAMSA_TEST(ClusterCommandsTest)
#include "cluster_commands_test.moc"
