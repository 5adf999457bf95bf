// Where the demo load does not write: into topics that no demo made, and to clusters that are locked in the window,
// however they are called. It also has to cope with a cluster that hangs or gives stale answers.
#include "models/connections/connection_store.h"
#include "tests/support/cluster_home.h"
#include "tests/support/demo_lines.h"
#include "tests/support/process_cluster.h"
#include "tests/support/socks_server.h"
#include "tests/support/test_registry.h"

#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>
#include <csignal>

using namespace models;
using namespace Qt::StringLiterals;

class DemoGuardTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_home; ///< of each test

    /// Exit code and what was said.
    std::pair<int, QString> demo(const QStringList& arguments) {
        return samsa(QStringList{u"demo"_qs, u"--duration"_qs, u"1"_qs} + arguments);
    }
    QString written(const QString& name, const QByteArray& text) {
        QFile file(m_home->filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() ? file.fileName() : QString();
    }
    std::pair<int, QString> samsa(const QStringList& arguments) {
        QProcess process;
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_qs, m_home->path());
        process.setProcessEnvironment(environment);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(QStringLiteral(SAMSA_TEST_PROGRAM), arguments);
        if (!process.waitForFinished(120'000))
            return {-1, u"it does not end"_qs};
        return {process.exitCode(), QString::fromUtf8(process.readAll())};
    }

private slots:
    void init() { m_home = std::make_unique<QTemporaryDir>(); }

    void whatIsNotItsOwnIsNotTouched() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        const QString servers = QString::fromStdString(cluster.bootstrap());
        QCOMPARE(tests::ProcessCluster::run({"kcat", "-P", "-b", cluster.bootstrap(), "-t", "orders"}, "a real order\n")
                     .exitCode,
                 0);
        const auto refused = demo({u"-b"_qs, servers});
        QCOMPARE(refused.first, 1);
        QVERIFY2(refused.second.contains(u"the topic orders"_qs), qPrintable(refused.second));

        {
            connections::ConnectionStore store(store::Database::open(m_home->filePath(u"samsa.db"_qs)).value());
            connections::ConnectionProfile shop;
            shop.name = u"the shop"_qs;
            shop.production = true;
            shop.config.bootstrapServers = u"localhost:"_qs + servers.section(u':', -1); // reached as 127.0.0.1 below
            store.save(shop);
        }
        const QString address = u"127.0.0.1:"_qs + servers.section(u':', -1);
        const auto locked = demo({u"-b"_qs, address});
        QCOMPARE(locked.first, 3);
        QVERIFY2(locked.second.contains(u"'the shop'"_qs) && locked.second.contains(u"production"_qs),
                 qPrintable(locked.second));
        const auto unlocked = demo({u"-b"_qs, address, u"--unlock"_qs, u"the shop"_qs});
        QVERIFY2(unlocked.second.contains(u"the topic orders"_qs),
                 qPrintable(unlocked.second)); // the lock is one thing, this another

        // The same lock where a Java client's settings name the cluster, and for imports and replays.
        const auto settings = written(u"client.properties"_qs, "bootstrap.servers : " + address.toUtf8() +
                                                                   "\nkey.serializer org.example.Keys\n");
        const auto file = written(u"one.json"_qs, "{\"value\": 1}\n");
        for (const auto& command :
             {u"demo --duration 1 -F "_qs + settings, u"import %1 -y -t orders -b %2"_qs.arg(file, address)}) {
            const auto [code, output] = samsa(command.split(u' '));
            QVERIFY2(code != 0 && output.contains(u"'the shop'"), qPrintable(output));
        }

        const auto content =
            tests::ProcessCluster::run({"kcat", "-C", "-e", "-q", "-b", cluster.bootstrap(), "-t", "orders"}, "");
        QCOMPARE(QByteArray::fromStdString(content.out), QByteArray("a real order\n"));
    }

    void somebodyElsesGroupIsNotJoined() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        QCOMPARE(
            tests::ProcessCluster::run({"kcat", "-P", "-b", cluster.bootstrap(), "-t", "invoices"}, "one\n").exitCode,
            0);
        QCOMPARE(tests::ProcessCluster::run({"kcat", "-b", cluster.bootstrap(), "-X", "auto.offset.reset=earliest",
                                             "-e", "-G", "billing", "invoices"})
                     .exitCode,
                 0);
        const auto refused = demo({u"-b"_qs, QString::fromStdString(cluster.bootstrap())});
        QVERIFY2(refused.first == 1 && refused.second.contains(u"the group billing"), qPrintable(refused.second));
    }

    /// A cluster that only the proxy knows by its name.
    void itGoesTheWayThatIsSet() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        tests::SocksServer proxy;
        proxy.names = {{"kafka.far", cluster.port(1)}, {"localhost", 0}, {"127.0.0.1", 0}};
        const QString way = u"samsa.proxy=socks5://127.0.0.1:%1"_qs.arg(proxy.port());
        const auto done = demo({u"-b"_qs, u"kafka.far:9092"_qs, u"-X"_qs, way});
        QVERIFY2(done.first == 0, qPrintable(done.second));
        QVERIFY(proxy.asked().size() > 1);
        QCOMPARE(QByteArray::fromStdString(proxy.asked().front()), QByteArray("kafka.far:9092"));
        const auto nonsense = demo({u"-b"_qs, u"kafka.far:9092"_qs, u"-X"_qs, u"samsa.proxy=carrier-pigeon"_qs});
        QCOMPARE(nonsense.first, 2);
        QVERIFY2(nonsense.second.contains(u"samsa.proxy"_qs), qPrintable(nonsense.second));
    }

    void aSignalEndsItWhileTheClusterHangs() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_s, m_home->path());
        QProcess load;
        load.setProcessEnvironment(environment);
        load.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                   {u"demo"_s, u"--json"_s, u"-b"_s, QString::fromStdString(cluster.bootstrap())});
        QJsonObject last;
        QVERIFY(tests::readUntil(
            load, last, [](const QJsonObject& line) { return line[u"consumed"][u"billing"].toInteger() > 0; }));
        cluster.signalNode(1, SIGSTOP);
        const qint64 produced = last.value(u"produced").toInteger();
        QVERIFY(tests::readUntil(load, last, [produced](const QJsonObject& line) {
            return line[u"produced"].toInteger() > produced + 100;
        }));
        load.terminate();
        QVERIFY(load.waitForFinished(10'000));
        QCOMPARE(load.exitStatus(), QProcess::NormalExit);
        QCOMPARE(load.exitCode(), 1);
        const QByteArray rest = load.readAllStandardOutput() + load.readAllStandardError();
        // On a busy machine, the deadline may come before the summary.
        QVERIFY2(rest.contains("\"finished\"") || rest.contains("stopped without waiting"), rest.constData());
    }

    void aGroupRecoversFromStaleMetadata() {
        const auto cluster = [this](const QString& words) { return samsa((u"cluster "_s + words).split(u' ')).first; };
        const auto down = qScopeGuard([&] { cluster(u"down shop"_s); });
        QCOMPARE(cluster(u"up shop --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts())), 0);
        // The group's leader assigns partitions from the answer to its third Metadata request. Until then, the
        // group reads about 200 messages.
        for (const int member : {1, 2})
            QCOMPARE(cluster(u"fault shop error Metadata UNKNOWN_TOPIC_OR_PARTITION --nth 3 --client billing-%1"_s.arg(
                         member)),
                     0);
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_s, m_home->path());
        QProcess load;
        load.setProcessEnvironment(environment);
        load.start(QStringLiteral(SAMSA_TEST_PROGRAM), u"demo shop --json --duration 60"_s.split(u' '));
        QJsonObject last;
        QVERIFY2(
            tests::readUntil(load, last,
                             [](const QJsonObject& line) { return line[u"consumed"][u"billing"].toInteger() > 1500; }),
            QJsonDocument(last).toJson().constData());
        load.terminate();
        QVERIFY(load.waitForFinished(60'000));
        QCOMPARE(load.exitStatus(), QProcess::NormalExit);
    }

    void aClusterOfItsOwnIsLoadedAgainAndAgain() {
        tests::ProcessCluster cluster(1, 1);
        QVERIFY(cluster.start());
        for (int run = 0; run < 2; ++run) {
            const auto done = demo({u"-b"_qs, QString::fromStdString(cluster.bootstrap())});
            QVERIFY2(done.first == 0, qPrintable(done.second));
        }
    }
};

SAMSA_TEST(DemoGuardTest)
#include "demo_guard_test.moc"
