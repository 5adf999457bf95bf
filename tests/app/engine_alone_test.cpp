// The programs of the engine's packages, in a folder without the others. tests/compatibility/delivery/packages installs
// them.
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/socket.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {
const QByteArray kAdvanceCall = "{\"call\": \"advance\", \"by\": \"1s\"}\n";
}

class EngineAloneTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    std::optional<tests::ClusterHome> m_home;

    [[nodiscard]] tests::Outcome typed(const QString& line, const QByteArray& input = {}) const {
        return tests::run(m_folder.filePath(u"samsa"_s), QProcess::splitCommand(line), input);
    }
    /// What a command that has to succeed prints.
    [[nodiscard]] QByteArray printed(const QString& line, const QByteArray& input = {}) const {
        const auto outcome = typed(line, input);
        return outcome.code == 0 ? outcome.out : "it failed: " + outcome.err;
    }

    /// For a cluster whose brokers stop and start again: another test could take the default ports meanwhile.
    [[nodiscard]] static QString ownPorts() { return u" --port %1"_s.arg(tests::ClusterHome::freePorts()); }

private slots:
    void initTestCase() {
        const QDir built = QFileInfo(QStringLiteral(SAMSA_TEST_PROGRAM)).dir();
        const auto programs = QStringLiteral(SAMSA_ENGINE_PROGRAMS).split(u',');
        for (const auto& name : programs + built.entryList({u"librdkafka*"_s}))
            QVERIFY(QFile::copy(built.filePath(name), m_folder.filePath(name)));
    }
    void init() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        qunsetenv("SAMSA_SUPERVISOR");
    }
    void cleanup() { m_home.reset(); }

    void noProgramLoadsQt() {
        const auto programs = QDir(m_folder.path()).entryInfoList({u"samsa*"_s});
        QCOMPARE(programs.size(), 6);
        for (const auto& program : programs) {
            const auto libraries = tests::run(u"ldd"_s, {program.filePath()}).out;
            QVERIFY2(libraries.contains("libc.so") && !libraries.contains("libQt"), libraries.constData());
        }
    }

    void whatIsMissingSaysSo() {
        QVERIFY(printed({}).contains("engine alone"));
        QCOMPARE(printed(u"--help"_s), printed({}));
        for (const auto& line : {u"topic list -c dev"_s, u"demo"_s, u"--demo"_s, u"cluster traffic dev"_s,
                                 u"cluster run --expect a->b -- true"_s}) {
            const auto outcome = typed(line);
            QVERIFY2(outcome.code > 0 && outcome.err.contains("engine alone"), outcome.err.constData());
        }
    }

    void faultsAreSetListedAndHealed() {
        QCOMPARE(typed(u"cluster faults dev"_s).code, 3);
        QCOMPARE(typed(u"cluster up dev"_s).code, 0);
        QCOMPARE(printed(u"cluster fault dev cut 3 1,2 --one-way --for 5m -y"_s).right(10), "(fault 1)\n");
        QCOMPARE(typed(u"cluster fault dev --client shop delay 5ms --json"_s).json()[u"client"].toString(), u"shop"_s);
        QCOMPARE(typed(u"cluster fault dev kill 2 --plan"_s).code, 2);
        QCOMPARE(typed(u"cluster faults dev --json"_s).json()[u"faults"][0][u"oneWay"].toBool(), true);
        QCOMPARE(typed(u"cluster fault dev cut 1 2 --one-way=false"_s).code, 2);
        const auto refused = typed(u"cluster heal dev first --json"_s);
        QVERIFY(refused.code == 2 && refused.json()[u"error"].toString().contains(u"not a whole number"));
        QCOMPARE(printed(u"cluster heal dev 1"_s), "Faults healed: 1\n");
        QVERIFY(printed(u"cluster like-kafka dev on"_s).contains("like Apache Kafka"));
        QVERIFY(printed(u"cluster chaos dev - --seed 7"_s, "at 1h kill 1\n").contains("seed 7"));
        const auto faults = printed(u"cluster faults dev"_s);
        QVERIFY2(faults.contains("Delay") && faults.contains("script is running") && faults.contains("like Apache"),
                 faults.constData());
        QVERIFY(printed(u"cluster timeline dev"_s).contains("Cut broker 3"));
        QVERIFY(printed(u"cluster timeline dev --limit 2"_s).contains("incomplete"));
        QCOMPARE(printed(u"cluster clients dev"_s), "No client is connected.\n");
        QFile notes(QString::fromStdString(broker::cluster::stateDirectory()) + u"/audit.notes"_s);
        QVERIFY(notes.open(QIODevice::ReadOnly) && notes.readAll().contains("samsa cluster heal dev 1"));
    }

    void snapshotsTakeTheDataBack() {
        const QString servers =
            typed(u"cluster up dev --brokers 1 --json"_s + ownPorts()).json()[u"bootstrapServers"].toString();
        const auto kcat = [](const QString& address, const QString& mode, const QByteArray& input = {}) {
            return tests::run(u"kcat"_s, {mode, u"-qe"_s, u"-b"_s, address, u"-t"_s, u"orders"_s}, input).out;
        };
        kcat(servers, u"-P"_s, "paid\n");
        QCOMPARE(printed(u"cluster snapshot dev paid"_s), "Took the snapshot paid\n");
        QCOMPARE(printed(u"cluster clock dev advance 8d"_s), "Aged the data\n");
        QCOMPARE(kcat(servers, u"-C"_s), "");
        QCOMPARE(kcat(typed(u"cluster fork dev@paid copy --json"_s).json()[u"bootstrapServers"].toString(), u"-C"_s),
                 "paid\n");
        QVERIFY(printed(u"cluster rewind dev paid"_s).contains("rewind to before-rewind"));
        QCOMPARE(kcat(servers, u"-C"_s), "paid\n");
        QCOMPARE(typed(u"cluster delete-snapshot dev paid"_s).code, 2);
        QVERIFY(printed(u"cluster snapshots dev"_s).contains("paid"));
        QCOMPARE(typed(u"cluster delete-snapshot dev paid --yes"_s).code, 0);
        QCOMPARE(typed(u"cluster snapshots dev --json"_s).json()[u"snapshots"].toArray().size(), 1);
    }

    void aCheckupWithAnErrorExitsWith3() {
        const QString servers = typed(u"cluster up dev --brokers 1 --json"_s).json()[u"bootstrapServers"].toString();
        QVERIFY(printed(u"cluster checkup dev"_s).contains("nothing to check"));
        QCOMPARE(typed(u"cluster fault dev lose-response Produce --nth 1"_s).code, 0);
        QCOMPARE(tests::run(u"kcat"_s, {u"-PE"_s, u"-b"_s, servers, u"-t"_s, u"orders"_s}, "paid\n").code, 0);
        const auto outcome = typed(u"cluster checkup dev --for 100ms --json"_s);
        QCOMPARE(outcome.code, 3);
        QCOMPARE(outcome.json()[u"ok"], QJsonValue(false));
        QCOMPARE(typed(u"cluster checkup dev --reset --stop"_s).code, 0);
    }

    void topicsExistFromTheStart() {
        const auto listed = tests::run(m_folder.filePath(u"samsa"_s),
                                       {u"cluster"_s, u"run"_s, u"--topic"_s, u"orders:3,payments"_s, u"--topic"_s,
                                        u"refunds:1"_s, u"--"_s, u"sh"_s, u"-c"_s, u"kcat -L -b $BOOTSTRAP_SERVERS"_s});
        for (const char* topic : {"\"orders\" with 3 ", "\"payments\" with 6 ", "\"refunds\" with 1 "})
            QVERIFY2(listed.out.contains(topic), (listed.out + listed.err).constData());
        QCOMPARE(typed(u"cluster up dev --brokers 1 --secure --topic orders:3"_s).code, 0);
        const auto again = typed(u"cluster up dev --topic orders:3"_s);
        QVERIFY2(again.code == 0 && again.err.isEmpty(), again.err.constData());
        const auto other = typed(u"cluster up dev --topic orders:2"_s);
        QVERIFY2(other.code == 0 && other.err.contains("keeps its 3 partitions"), other.err.constData());
        const auto colliding = typed(u"cluster up dev --topic a.b,a_b"_s);
        QVERIFY2(colliding.code == 1 && colliding.err.contains("collides"), colliding.err.constData());
        for (const auto& list : {u"a/b"_s, u"orders:0"_s, u"orders:"_s, u"a,,b"_s, u"a:1,a:2"_s})
            QCOMPARE(typed(u"cluster up bad --topic "_s + list).code, 2);
        QCOMPARE(typed(u"cluster status bad"_s).code, 3);
    }

    void theForegroundStopsCleanlyAndKeepsItsData() {
        QProcess front;
        front.setReadChannel(QProcess::StandardError);
        const QString up = u"cluster up dev --brokers 1 --foreground"_s + ownPorts();
        const auto start = [&](const QString& topic) {
            front.start(m_folder.filePath(u"samsa"_s), QProcess::splitCommand(up + u" --topic "_s + topic));
            QByteArray said;
            while (!said.contains("is ready") && front.waitForReadyRead(60'000))
                said += front.readAll();
            return said;
        };
        const auto endsWith = [&](int code) {
            return front.waitForFinished(60'000) && front.exitStatus() == QProcess::NormalExit &&
                   front.exitCode() == code;
        };
        QVERIFY(start(u"orders:3"_s).contains("is ready"));
        QVERIFY(typed(u"cluster up dev --foreground"_s).err.contains("already running"));
        front.terminate();
        QVERIFY(endsWith(0));
        QCOMPARE(typed(u"cluster status dev --json"_s).json()[u"nodes"][0][u"state"].toString(), u"stopped"_s);
        QVERIFY(start(u"orders:1"_s).contains("keeps its 3 partitions"));
        QCOMPARE(typed(u"cluster kill dev 1"_s).code, 0);
        QCOMPARE(typed(u"cluster down dev"_s).code, 0);
        QVERIFY(endsWith(0));

        QVERIFY(start(u"orders"_s).contains("is ready"));
        const int pid = typed(u"cluster status dev --json"_s).json()[u"nodes"][0][u"pid"].toInt();
        QVERIFY(pid > 0);
        platform::signalProcess(pid, platform::Signal::Kill);
        QVERIFY(endsWith(1));
        QVERIFY(front.readAll().contains("all its brokers have died"));
    }

    void aStoppedClusterMovesToOtherPortsWithItsData() {
        const int first = tests::ClusterHome::freePorts();
        const auto portNow = [&] { return typed(u"cluster status dev --json"_s).json()[u"nodes"][0][u"port"].toInt(); };
        const auto hasItsTopic = [&](const QString& options = {}) {
            const auto up = typed(u"cluster up dev --topic orders:1 "_s + options);
            return up.code == 0 && up.err.contains("keeps its 3 partitions");
        };
        QCOMPARE(typed(u"cluster up dev --registry --topic orders:3 --port %1"_s.arg(first)).code, 0);
        QCOMPARE(typed(u"cluster snapshot dev old"_s).code, 0);
        QVERIFY(typed(u"cluster up dev --port %1"_s.arg(first + 1)).err.contains("is running"));
        QCOMPARE(typed(u"cluster down dev"_s).code, 0);

        const auto other = platform::listenOn({platform::IpAddress::loopback(), static_cast<std::uint16_t>(first)}, 16);
        QVERIFY(other);
        QVERIFY(typed(u"cluster up dev"_s).err.contains("samsa cluster up dev --port 0"));
        QVERIFY(typed(u"cluster up dev --port %1"_s.arg(first - 1)).err.contains("keeps its ports"));
        QCOMPARE(portNow(), first);

        // Each broker takes the port of the next.
        QVERIFY(hasItsTopic(u"--port %1"_s.arg(first + 1)));
        QCOMPARE(portNow(), first + 1);
        QVERIFY(printed(u"cluster env dev"_s).contains("http://localhost:" + QByteArray::number(first + 10)));
        QCOMPARE(typed(u"cluster rewind dev old"_s).code, 0);
        QVERIFY(hasItsTopic());
        QCOMPARE(portNow(), first + 1);
    }

    void twoListenersOnOneAddressShareARegistry() {
        const int port = tests::ClusterHome::freePorts();
        const auto up = typed(u"cluster up dev --brokers 1 --registry --secure --listen A://0.0.0.0:%1 "
                              "--advertise localhost --listen B://0.0.0.0:%2 --advertise localhost"_s.arg(port)
                                  .arg(port + 1));
        QVERIFY2(up.code == 0, up.err.constData());
    }

    void aLockThatCannotBeReadIsNotPassed() {
        QCOMPARE(typed(u"cluster up dev --brokers 1"_s).code, 0);
        QFile database(QString::fromStdString(broker::cluster::stateDirectory()) + u"/samsa.db"_s);
        QVERIFY(database.open(QIODevice::WriteOnly));
        QVERIFY(typed(u"cluster fault dev kill 1"_s).err.contains("may lock"));
        QVERIFY(printed(u"cluster serve dev"_s, kAdvanceCall).contains("may lock"));
        QCOMPARE(typed(u"cluster down dev --delete"_s).code, 3);
        QCOMPARE(typed(u"cluster snapshot dev one --unlock dev"_s).code, 0);
        QCOMPARE(printed(u"cluster faults dev"_s), "The cluster has no faults.\n");
        const QString script = u"\"$0\" cluster snapshot $SAMSA_CLUSTER new"_s;
        const QString samsa = m_folder.filePath(u"samsa"_s);
        QCOMPARE(tests::run(samsa, {u"cluster"_s, u"run"_s, u"--"_s, u"sh"_s, u"-c"_s, script, samsa}).code, 0);
    }

    void theWholeOfSamsaAsksTheLockForServe() {
        const QString servers =
            typed(u"cluster up dev --brokers 1 --json"_s + ownPorts()).json()[u"bootstrapServers"].toString();
        const auto whole = [](const QString& line) {
            return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QProcess::splitCommand(line), kAdvanceCall);
        };
        QCOMPARE(whole(u"topic list -c dev"_s).code, 0);
        QVERIFY(whole(u"cluster serve dev"_s).out.contains("\"aheadMs\":1000"));
        QCOMPARE(whole(u"connection add shop --production --secrets none --yes --servers "_s + servers).code, 0);
        const auto refused = whole(u"cluster serve dev"_s).out;
        QVERIFY2(refused.contains("\"ok\":false") && refused.contains("shop"), refused.constData());
        QVERIFY(whole(u"cluster serve dev --unlock shop"_s).out.contains("\"aheadMs\":2000"));
    }

    void aRunningClusterSurvivesAReinstall() {
        QCOMPARE(typed(u"cluster up dev --brokers 1"_s + ownPorts()).code, 0);
        const QDir old(m_folder.path() + u"-old"_s);
        QVERIFY(QDir().rename(m_folder.path(), old.path()) && QDir().mkdir(m_folder.path()));
        for (const auto& name : old.entryList(QDir::Files))
            QVERIFY(QFile::copy(old.filePath(name), m_folder.filePath(name)));
        QVERIFY(QDir(old).removeRecursively());
        QCOMPARE(typed(u"cluster restart dev 1"_s).code, 0);
    }

    void theSelfTestPassesAndLeavesNothing() {
        const auto report = printed(u"self-test"_s);
        QVERIFY2(report.count("\n  ok ") == 10 && report.endsWith("passed.\n"), report.constData());
        QVERIFY(printed(u"cluster list"_s).startsWith("no clusters"));
    }

    void aFailedSelfTestNamesNoFolder() {
        const QByteArray home = QByteArray::fromStdString(broker::cluster::stateDirectory());
        qputenv("SAMSA_BROKER", home + "/missing");
        const auto outcome = typed(u"self-test"_s);
        QCOMPARE(outcome.code, 1);
        QVERIFY2(outcome.out.contains("FAILED") && outcome.out.contains("SAMSA_HOME/missing") &&
                     !(outcome.out + outcome.err).contains(home),
                 outcome.out.constData());
    }
};

SAMSA_TEST(EngineAloneTest)
#include "engine_alone_test.moc"
