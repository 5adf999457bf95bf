// A folder with a samsa.yaml, and the commands of `samsa cluster` in it.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;

class ProjectTest : public QObject {
    Q_OBJECT
    tests::ClusterHome m_home;
    QTemporaryDir m_files;
    const QString m_firstFolder = QDir::currentPath();

    static tests::Outcome samsa(const QString& line, const QByteArray& input = {}) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QProcess::splitCommand(line), input);
    }
    /// Whether the command ends with this code and prints the text.
    static bool says(const QString& line, const QByteArray& text, int code = 0) {
        const auto ended = samsa(line);
        const bool isExpected = ended.code == code && (ended.out + ended.err).contains(text);
        if (!isExpected)
            qWarning().noquote() << line << "ended with" << ended.code << ended.out << ended.err;
        return isExpected;
    }
    static QString up() { return u"cluster up --port %1"_s.arg(tests::ClusterHome::freePorts()); }
    static QByteArray orders(const QString& cluster) {
        return samsa(u"consume orders --format %k, -c "_s + cluster).out;
    }
    static void write(const QString& path, const QByteArray& content) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    void enterProject(const QString& folder, const QByteArray& more = {}) {
        QVERIFY(QDir().mkpath(m_files.filePath(folder)) && QDir::setCurrent(m_files.filePath(folder)));
        write(u"order.avsc"_s, R"({"type": "record", "name": "Order", "fields": [{"name": "id", "type": "string"}]})");
        write(u"orders.jsonl"_s, "{\"id\": \"a\"}\n{\"id\": \"b\"}\n");
        write(u"samsa.yaml"_s, "cluster: {brokers: 1}\n"
                               "topics: {orders: {partitions: 1}}\n"
                               "schemas: {subjects: {orders-value: {file: order.avsc}}}\n"
                               "seed: {orders: {file: orders.jsonl, key: id}}\n" +
                                   more);
    }

private slots:
    void initTestCase() { qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH); }
    void cleanup() { QVERIFY(says(u"cluster down --all --delete"_s, "")); }
    void cleanupTestCase() { QDir::setCurrent(m_firstFolder); }

    void eachSeedMessageArrivesOnce() {
        enterProject(
            u"shop"_s,
            "users: [billing]\nacls: [{principal: 'User:billing', resource: group, name: g, operations: [Read]}]\n");
        const auto started = samsa(up());
        QVERIFY2(started.out.endsWith("State: applied 5 changes.\n"), (started.out + started.err).constData());
        QVERIFY(says(u"cluster up"_s, "using samsa.yaml from this folder for the cluster shop"));
        QVERIFY(says(u"consume orders --json -c shop"_s, R"("decodedValue":{"id":"a"})"));
        QVERIFY(says(u"cluster up"_s, "nothing to change"));
        QVERIFY(says(u"state plan samsa.yaml -c shop"_s, "matches"));
        QVERIFY(says(u"state export -c shop"_s, "  secure: true\nusers: [billing]\n"));
        QVERIFY(says(u"cluster env --user billing"_s, "/billing.conf"));
        qputenv("SPRING_CONFIG_ADDITIONALLOCATION", "file:/a b");
        QVERIFY(says(u"cluster env --export"_s, "export 'SPRING_CONFIG_ADDITIONALLOCATION=file:/a b,file:"));
        qunsetenv("SPRING_CONFIG_ADDITIONALLOCATION");
        const QString asBilling = u"schema list -c shop -F %1/clusters/shop/security/billing.conf"_s.arg(m_home.path());
        QVERIFY(says(asBilling, "orders-value"));
        QCOMPARE(orders(u"shop"_s), "a,b,");

        write(u"orders.jsonl"_s, "{\"id\": \"c\"}\n");
        QVERIFY(says(u"cluster up"_s, "The seed of orders has changed"));
        QVERIFY(says(u"state plan samsa.yaml -c shop"_s, "Seed messages", 3));
        QCOMPARE(orders(u"shop"_s), "a,b,");
        QVERIFY(says(u"cluster reset"_s, ""));
        QVERIFY(says(u"state apply samsa.yaml --kind topics --kind schemas --yes -c shop"_s, ""));
        QVERIFY(says(u"cluster snapshot shop empty"_s, ""));
        for (const auto& step : {u"cluster status"_s, u"cluster rewind shop empty --yes"_s}) {
            QVERIFY(says(step, ""));
            QVERIFY(says(u"cluster up"_s, "applied"));
            QCOMPARE(orders(u"shop"_s), "c,");
        }
    }

    void anInterruptedSeedContinues() {
        enterProject(u"shop"_s);
        QVERIFY(says(up() + u" --no-state --registry"_s, ""));
        QVERIFY(says(u"state apply samsa.yaml --kind topics --kind schemas --yes -c shop"_s, ""));
        QVERIFY(says(u"cluster fault shop error EndTxn TRANSACTIONAL_ID_AUTHORIZATION_FAILED"_s, ""));
        QVERIFY(samsa(u"cluster up"_s).code != 0);
        QVERIFY(says(u"cluster heal shop"_s, ""));
        QVERIFY(says(u"cluster up"_s, "applied 1 change"));
        QCOMPARE(orders(u"shop"_s), "a,b,");
    }

    void aSeedThatCannotBeReadIsRefusedBeforeAnyChange() {
        enterProject(u"shop"_s);
        write(u"orders.jsonl"_s, "{\"id\": \"a\"}\n{\"id\": \"K\xF6ln\"}\n");
        QVERIFY(says(up() + u" --no-state --registry"_s, ""));
        const auto refused = samsa(u"state apply samsa.yaml --yes -c shop"_s);
        QVERIFY2(refused.code != 0 && (refused.out + refused.err).contains("not UTF-8"), refused.err.constData());
        QVERIFY(!samsa(u"topic list -c shop"_s).out.contains("orders"));
    }

    void aSeedThatTheTopicHasLostIsSentAgain() {
        enterProject(u"shop"_s);
        QVERIFY(says(up(), ""));
        QVERIFY(says(u"topic purge orders --yes -c shop"_s, ""));
        QVERIFY(says(u"cluster up"_s, "applied 1 change"));
        QVERIFY(says(u"cluster up"_s, "nothing to change"));
        QCOMPARE(orders(u"shop"_s), "a,b,");
    }

    void aFileReachesOnlyItsOwnCluster() {
        enterProject(u"one/shop"_s);
        QVERIFY(says(up() + u" shop --brokers 1"_s, "shop: running"));
        QVERIFY(says(u"cluster down"_s, "shop-2", 3));
        QVERIFY(says(up() + u" --brokers 2"_s, "started with brokers: 2, so the file's 1 is not used"));
        enterProject(u"two/shop"_s);
        QVERIFY(says(u"cluster down --delete"_s, "shop-3", 3));
        enterProject(u"one/shop"_s);
        QVERIFY(says(u"cluster down"_s, "shop-2: stopped"));

        const QString servers = samsa(u"cluster status shop --json"_s).json().value(u"bootstrapServers").toString();
        QVERIFY(says(u"state plan samsa.yaml --kind topics -c shop"_s, "Create", 3));
        QVERIFY(says(u"connection add staging --servers %1 --yes"_s.arg(servers), ""));
        QVERIFY(says(u"state apply samsa.yaml --fit --yes -c staging"_s, "The section seed is skipped"));
        QCOMPARE(orders(u"shop"_s), "");
    }

    void aFileNamesNothingOutsideItsFolder() {
        enterProject(u"shop"_s);
        write(u"../secret"_s, "{}");
        QVERIFY(QFile::link(u"../secret"_s, u"link"_s));
        for (const QString& path : {u"../secret"_s, u"link"_s, m_files.filePath(u"secret"_s)}) {
            write(u"samsa.yaml"_s, "topics: {a: {}}\nseed: {a: '" + path.toUtf8() + "'}\n");
            QVERIFY(says(u"cluster up"_s, "must be a relative path that stays inside", 2));
        }
        write(u"samsa.yaml"_s, "cluster: {listen: 0.0.0.0}\nusers: [../x]\n");
        QVERIFY(says(u"cluster up"_s, "line 1: The key listen is unknown", 2));
        QVERIFY(says(u"cluster up"_s, "line 2: A user's name", 2));
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void aTestStartsFromTheFileOrFromABackup() {
        enterProject(u"shop"_s);
        const QString read = u"%1 consume orders --format %k,"_s.arg(QStringLiteral(SAMSA_TEST_PROGRAM));
        QCOMPARE(samsa(u"cluster run -- "_s + read).out, "a,b,");
        QVERIFY(says(u"cluster run --no-state --brokers 1 -- printenv SPRING_KAFKA_BOOTSTRAP_SERVERS "
                     "SPRING_KAFKA_CONSUMER_BOOTSTRAP_SERVERS SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS"_s,
                     "localhost:"));
        write(u"orders.jsonl"_s, "{\"id\": \"saved\"}\n");
        QVERIFY(says(up(), ""));
        QVERIFY(says(u"backup create incident -t orders -c shop --yes"_s, ""));
        QVERIFY(says(u"cluster down --delete"_s, ""));
        write(u"orders.jsonl"_s, "{\"id\": \"not in the backup\"}\n");
        // This is what a run leaves behind if it is killed while it opens its backup.
        QVERIFY(says(up() + u" killed --brokers 1"_s, ""));
        QVERIFY(QDir(m_home.path()).mkpath(u"opened-backups"_s));
        write(m_home.path() + u"/opened-backups/killed"_s, "");
        QCOMPARE(samsa(u"cluster run --from-backup incident -- "_s + read).out, "saved,");

        QProcess serve;
        serve.start(QStringLiteral(SAMSA_TEST_PROGRAM), {u"cluster"_s, u"serve"_s, u"--from-backup"_s, u"incident"_s});
        QVERIFY(serve.waitForReadyRead(120'000));
        const auto names = broker::cluster::clusterNames();
        QCOMPARE(names.size(), 1U);
        const QString name = QString::fromStdString(names.front());
        QCOMPARE(samsa(u"produce orders --key later -c "_s + name, "{\"id\": \"later\"}\n").code, 0);
        serve.readAll();
        serve.write("{\"call\": \"reset\"}\n");
        QVERIFY(serve.waitForReadyRead(120'000));
        QCOMPARE(orders(name), "saved,");
        serve.closeWriteChannel();
        QVERIFY(serve.waitForFinished(120'000));
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void otherSpellingsGiveTheSameProject() {
        enterProject(u"shop"_s);
        QVERIFY(QFile::remove(u"samsa.yaml"_s));
        const auto port = tests::ClusterHome::freePorts();
        write(u"samsa.yml"_s,
              "cluster: {brokers: 1, port: " + QByteArray::number(port) +
                  "}\ntopics: {orders: {partitions: 1}}\nseed: {orders: {file: .\\orders.jsonl, key: id}}\n");
        QVERIFY(says(u"cluster up"_s, "using samsa.yml"));
        QCOMPARE(orders(u"shop"_s), "a,b,");
        QVERIFY(!samsa(u"group list -c shop"_s).out.contains("seed"));
        QVERIFY(says(u"cluster up second --state samsa.yml"_s, "samsa.yml asks for port", 1));
    }

    void aGroupIsReproduced() {
        enterProject(u"shop"_s);
        QVERIFY(says(up(), ""));
        QVERIFY(says(u"group reset billing --topic orders --to-offset 1 --yes -c shop"_s, ""));
        QVERIFY(says(u"cluster up bug --from shop"_s, "needs --group", 2));
        QVERIFY(says(u"cluster up bug --from nowhere --group billing"_s, "nowhere: no saved connection", 1));
        const auto started = samsa(up() + u" --from shop --group billing --position orders:0:0 --json"_s);
        QVERIFY2(started.code == 0 && started.err.contains("Samsa reads"), started.err.constData());
        QCOMPARE(started.json().value(u"name").toString(), u"billing");
        QCOMPARE(orders(u"billing"_s), "a,b,");
        QVERIFY(says(up() + u" copy --from billing@start"_s, "copy: running"));
        QCOMPARE(orders(u"copy"_s), "a,b,");
    }

    void deletingWaitsForASupervisorThatNoLongerAnswers() {
        enterProject(u"shop"_s);
        QVERIFY(says(up() + u" --no-state --brokers 1"_s, ""));
        QVERIFY(says(u"cluster down"_s, ""));
        const std::string folder = broker::cluster::clusterDirectory("shop");
        auto lock = broker::cluster::lockFile(broker::cluster::ClusterPaths{folder}.lock(), true);
        write(QString::fromStdString(folder + '/' + broker::cluster::kSocketName), "");
        QProcess down;
        down.start(QStringLiteral(SAMSA_TEST_PROGRAM), {u"cluster"_s, u"down"_s, u"--delete"_s});
        QVERIFY(!down.waitForFinished(500));
        lock->reset();
        QVERIFY(down.waitForFinished(120'000));
        QCOMPARE(down.exitCode(), 0);
    }
};

SAMSA_TEST(ProjectTest)
#include "project_test.moc"
