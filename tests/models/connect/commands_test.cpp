// The commands of Kafka Connect, with a real cluster and a stand-in worker.
#include "models/connect/connect_changes.h"
#include "models/localcluster/local_cluster.h"
#include "models/workbench/server_locks.h"
#include "models/workbench/workbench.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_connect.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using tests::FakeConnect;

#define VERIFY_EXIT(outcome, expected)                                                                                 \
    if (const tests::Outcome& ended = (outcome); true)                                                                 \
    QVERIFY2(ended.code == (expected), (ended.out + ended.err).constData())

class ConnectCommandsTest : public QObject {
    Q_OBJECT
    tests::ClusterHome m_home;
    FakeConnect m_worker;
    QString m_servers;
    QString m_clusterId;

    static tests::Outcome samsa(const QString& line) { return tests::samsa(line.split(u' ')); }
    static void send(const QString& topic, int partition, const QString& key, const QString& value) {
        VERIFY_EXIT(tests::samsa(u"send -c dev --yes --topic %1 --partition %2 --key %3"_s
                                     .arg(topic, QString::number(partition), key)
                                     .split(u' ')
                                 << value),
                    0);
    }
    static QJsonObject firstSuspect(const QString& connector) {
        return samsa(u"connector diagnose -c dev --json "_s + connector)
            .json()
            .value(u"suspects")
            .toArray()
            .at(0)
            .toObject();
    }

private slots:
    void initTestCase() {
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        const auto started =
            samsa(u"cluster up dev --brokers 1 --json --port %1"_s.arg(tests::ClusterHome::freePorts()));
        VERIFY_EXIT(started, 0);
        m_servers = started.json().value(u"bootstrapServers").toString();
        m_clusterId = models::localcluster::findCluster(u"dev"_s).value().clusterId;
        m_worker.setKafkaClusterId(m_clusterId);
        VERIFY_EXIT(samsa(u"connection set-services -c dev --yes --connect-url main="_s + m_worker.url()), 0);
        VERIFY_EXIT(samsa(u"topic create orders --partitions 2 --replicas 1 -c dev --yes"_s), 0);
        for (const auto& value : {u"{}"_s, u"{}"_s, u"{}"_s, u"oops here"_s, u"{}"_s})
            send(u"orders"_s, 1, u"plain-key"_s, value);
        send(u"orders"_s, 0, u"plain-key"_s, u"{}"_s);
    }

    void theBadMessageIsFoundBeyondTheCommittedOffset() {
        m_worker.addSink(u"search"_s, {},
                         {{u"topics.regex"_s, u"ord.*"_s}, {u"errors.deadletterqueue.topic.name"_s, u"dead"_s}});
        m_worker.setSinkOffset(u"search"_s, u"orders"_s, 1, 1);
        m_worker.failTask(u"search"_s, 0, FakeConnect::jsonTrace());
        const auto diagnosis = samsa(u"connector diagnose search -c dev --json"_s);
        VERIFY_EXIT(diagnosis, 3);
        QCOMPARE(diagnosis.json().value(u"diagnosis")[u"deadLetterTopic"].toString(), u"dead");
        QCOMPARE(diagnosis.json().value(u"suspects").toArray().size(), 1);
        const auto suspect = firstSuspect(u"search"_s);
        QCOMPARE(suspect[u"partition"].toInt(), 1);
        QCOMPARE(suspect[u"offset"].toInt(), 3);
        QCOMPARE(suspect[u"earlier"].toInt(), 2);
        QCOMPARE(suspect[u"confidence"].toString(), u"certain");

        VERIFY_EXIT(samsa(u"connector skip search -c dev --yes"_s), 3);
        VERIFY_EXIT(
            samsa(u"connector skip search -c dev --yes --with-earlier --topic orders --partition 1 --offset 30"_s), 1);
        VERIFY_EXIT(samsa(u"connector set-offsets search -c dev --yes --offset orders-1=30"_s), 2);
        QCOMPARE(m_worker.sinkOffset(u"search"_s, u"orders"_s, 1), 1);
        m_worker.setSinkOffset(u"search"_s, u"orders"_s, 1, 3);
        VERIFY_EXIT(samsa(u"connector skip search --connect main --yes"_s), 0);
        QCOMPARE(m_worker.sinkOffset(u"search"_s, u"orders"_s, 1), 4);
    }

    void aTraceQuotesNothingOfAMaskedTopic() {
        m_worker.addSink(u"quoting"_s, u"orders"_s);
        m_worker.failTask(u"quoting"_s, 0, FakeConnect::jsonTrace(u"adaKing"_s));
        QVERIFY(samsa(u"connector describe quoting -c dev --json"_s).out.contains("adaKing"));
        VERIFY_EXIT(samsa(u"mask add orders value.name -c dev --yes"_s), 0);
        for (const auto& verb : {u"list"_s, u"describe quoting"_s, u"diagnose quoting"_s}) {
            const QByteArray shown = samsa(u"connector %1 -c dev --json"_s.arg(verb)).out;
            QVERIFY2(shown.contains("JsonParseException") && !shown.contains("adaKing"), shown.constData());
        }
        VERIFY_EXIT(samsa(u"mask remove orders value.name -c dev --yes"_s), 0);
        VERIFY_EXIT(samsa(u"connector delete quoting -c dev --yes"_s), 0);
    }

    void aGuessIsCalledAGuess() {
        m_worker.addSink(u"database"_s, u"orders"_s);
        m_worker.failTask(u"database"_s, 0, u"java.net.ConnectException: Connection refused"_s);
        QCOMPARE(firstSuspect(u"database"_s)[u"confidence"].toString(), u"possible");
        VERIFY_EXIT(samsa(u"connector skip database -c dev --yes"_s), 3);
        m_worker.failTask(u"database"_s, 0, u"DataException: Unknown magic byte!"_s);
        QVERIFY(samsa(u"connector diagnose database -c dev"_s).out.contains("skipping will not help"));

        m_worker.setKafkaClusterId(u"another"_s);
        QVERIFY(firstSuspect(u"database"_s).isEmpty());
        QVERIFY(
            samsa(u"connector restart database -c dev --plan"_s).out.contains("works for the Kafka cluster another"));
        VERIFY_EXIT(samsa(u"connector clusters -c dev"_s), 3);
        m_worker.setKafkaClusterId(m_clusterId);
    }

    void watchReportsFailedTasks() {
        const auto status = [] {
            return samsa(u"watch -c dev --once --only failed-tasks"_s).json().value(u"status").toString();
        };
        m_worker.addSink(u"database"_s, u"orders"_s);
        QCOMPARE(status(), u"ok");
        m_worker.failTask(u"database"_s, 0, FakeConnect::jsonTrace());
        QCOMPARE(status(), u"firing");
        m_worker.setTrouble(FakeConnect::Trouble::Unreachable);
        QCOMPARE(status(), u"unknown");
        m_worker.setTrouble(FakeConnect::Trouble::None);
    }

    void theConfigTopicIsMaskedButCopiedExactly() {
        for (const auto& topic : {u"connect-configs"_s, u"backup"_s})
            VERIFY_EXIT(samsa(u"topic create --partitions 1 --replicas 1 -c dev --yes "_s + topic), 0);
        send(u"connect-configs"_s, 0, u"connector-shop"_s, u"{\"properties\":{\"db.password\":\"hunter\"}}"_s);
        for (const auto& line :
             {u"search -c dev --text password -t connect-configs"_s, u"topic search connect-configs -c dev --json"_s}) {
            const auto found = samsa(line);
            QVERIFY2(found.out.contains("********") && !found.out.contains("hunter"),
                     (found.out + found.err).constData());
        }
        QVERIFY(samsa(u"search -c dev --text password -t connect-configs --show-originals"_s).out.contains("hunter"));
        const QString copy = u"replay -c dev -t connect-configs --to-topic backup --yes"_s;
        const auto refused = samsa(copy);
        VERIFY_EXIT(refused, 3);
        QVERIFY((refused.out + refused.err).contains("secrets of Kafka Connect") &&
                !(refused.out + refused.err).contains("hunter"));
        VERIFY_EXIT(samsa(copy + u" --show-originals"_s), 0);
        QVERIFY(samsa(u"search -c dev --text password -t backup"_s).out.contains("hunter"));

        for (const auto& option : {u" --show-originals"_s, QString()}) {
            QFile file(m_home.path() + u"/export.jsonl"_s);
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(samsa(u"search -c dev --text password -t connect-configs"_s + option).out);
            file.close();
            const auto planned = samsa(u"import -c dev -t backup --dry-run "_s + file.fileName());
            VERIFY_EXIT(planned, 0);
            QCOMPARE(planned.err.contains("masks in place of"), option.isEmpty());
        }
    }

    void aUrlNeedsNoKafkaAndGetsNoSavedLogin() {
        FakeConnect alone;
        alone.addSink(u"archive"_s, u"t"_s);
        const auto paused = samsa(u"connector pause archive --yes --json --connect "_s +
                                  alone.url().replace(u"://"_s, u"://app:hunter@"_s));
        VERIFY_EXIT(paused, 0);
        QVERIFY(alone.received().contains("Authorization") && !paused.out.contains("hunter"));
        VERIFY_EXIT(samsa(u"undo --yes %1"_s.arg(paused.json().value(u"auditId").toInt())), 0);
        QCOMPARE(alone.state(u"archive"_s), u"RUNNING");
        QVERIFY(!samsa(u"audit list --json"_s).out.contains("hunter"));

        QFile file(m_home.path() + u"/client.properties"_s);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("connect.own.url=" + m_worker.url().toUtf8() + "\nconnect.own.basic.auth.user.info=app:hunter\n");
        file.close();
        alone.clearRequests();
        m_worker.clearRequests();
        for (const auto& url : {alone.url(), m_worker.url()})
            VERIFY_EXIT(samsa(u"connector list -F %1 --connect %2"_s.arg(file.fileName(), url)), 0);
        QVERIFY(m_worker.received().contains("Authorization") && !alone.received().contains("Authorization"));
        QCOMPARE(tests::samsa({u"__complete"_s, u"samsa connector pause --connect %1 ar"_s.arg(alone.url())}).out,
                 "archive\n");
        QCOMPARE(tests::samsa({u"__complete"_s, u"samsa connector list --connect m"_s}).out, "main\n");
    }

    void productionLocksItsWorkersHoweverTheyAreNamed() {
        FakeConnect named;   // Only its URL gives it away.
        FakeConnect unnamed; // Only its Kafka cluster does.
        unnamed.setKafkaClusterId(m_clusterId);
        VERIFY_EXIT(samsa(u"connection add prod --production --yes --servers %1 --connect-url %2"_s.arg(m_servers,
                                                                                                        named.url())),
                    0);
        for (auto* worker : {&named, &unnamed}) {
            worker->addSink(u"a"_s, u"t"_s);
            const QString pause =
                u"connector pause a --yes --connect "_s + worker->url().replace(u"127.0.0.1"_s, u"localhost"_s);
            VERIFY_EXIT(samsa(pause), 3);
            QCOMPARE(worker->state(u"a"_s), u"RUNNING");
            const auto paused = samsa(pause + u" --unlock prod --json"_s);
            VERIFY_EXIT(paused, 0);
            VERIFY_EXIT(samsa(u"undo --yes %1"_s.arg(paused.json().value(u"auditId").toInt())), 3);
            QCOMPARE(worker->state(u"a"_s), u"PAUSED");
        }

        VERIFY_EXIT(samsa(u"connection remove prod --confirm prod --yes"_s), 0);
    }

    void productionLocksItsKsqlServer() {
        models::connections::ConnectionProfile prod;
        prod.id = u"c-prod"_s;
        prod.production = true;
        prod.config.set(u"ksql.url"_s, u"http://127.0.0.1:8088/"_s);
        for (const auto& url : {u"http://127.0.0.1:8088"_s, u"http://127.0.0.1:8089"_s}) {
            models::client::ClientConfig other;
            other.set(u"ksql.url"_s, url);
            const auto servers = models::client::Server::named(other, QLatin1String("ksql."));
            QCOMPARE(models::workbench::locksOnServer({prod}, servers, {}).isEmpty(), url.endsWith(u'9'));
        }
    }

    void anAssistantReachesOnlySavedWorkersAndFindsNoSecret() {
        FakeConnect elsewhere;
        const auto call = [](const QString& tool, const QJsonObject& arguments) {
            const QJsonObject request{{u"jsonrpc"_s, u"2.0"_s},
                                      {u"id"_s, 1},
                                      {u"method"_s, u"tools/call"_s},
                                      {u"params"_s, QJsonObject{{u"name"_s, tool}, {u"arguments"_s, arguments}}}};
            QProcess server;
            server.start(QStringLiteral(SAMSA_TEST_PROGRAM), {u"mcp"_s, u"-c"_s, u"dev"_s});
            server.write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
            while (!server.canReadLine() && server.waitForReadyRead(60'000)) {
            }
            server.closeWriteChannel();
            server.waitForFinished(60'000);
            return QJsonDocument::fromJson(server.readLine())[u"result"][u"structuredContent"];
        };
        const auto list = [&call](const QString& connect) {
            return call(u"query"_s, {{u"operation"_s, u"connector list"_s},
                                     {u"arguments"_s, QJsonObject{{u"connect"_s, connect}}}});
        };
        QVERIFY(list(u"main"_s)[u"connectors"].isArray());
        QCOMPARE(list(elsewhere.url())[u"code"].toString(), u"Refused");
        QCOMPARE(elsewhere.requestCount(), 0);
        const auto found = [&call](const QString& text) {
            return call(u"search_messages"_s,
                        {{u"topic"_s, u"connect-configs"_s}, {u"text"_s, text}})[u"untrustedMessages"]
                .toArray()
                .size();
        };
        QCOMPARE(found(u"password"_s), 1);
        QCOMPARE(found(u"hunter"_s), 0);
    }

    void aPatternTakesOnlyTheConnectorsThatItMatches() {
        for (const auto& name : {u"test-1"_s, u"test-2"_s, u"my-test-3"_s, u"odd-?"_s, u"odd-1"_s})
            m_worker.addSink(name, u"orders"_s);
        VERIFY_EXIT(samsa(u"connector pause test-* odd-? -c dev --yes"_s), 0);
        for (const auto& name : {u"test-1"_s, u"test-2"_s, u"odd-?"_s})
            QCOMPARE(m_worker.state(name), u"PAUSED");
        for (const auto& name : {u"my-test-3"_s, u"odd-1"_s})
            QCOMPARE(m_worker.state(name), u"RUNNING");
        QVERIFY(samsa(u"connector resume test-* none-* -c dev --yes"_s).code != 0);
        QCOMPARE(m_worker.state(u"test-1"_s), u"PAUSED");
    }

    void connectWorksWhileKafkaIsDown() {
        m_worker.addSink(u"archive"_s, u"orders"_s);
        VERIFY_EXIT(samsa(u"cluster down dev"_s), 0);
        VERIFY_EXIT(samsa(u"connector pause archive -c dev --yes"_s), 0);
        QCOMPARE(m_worker.state(u"archive"_s), u"PAUSED");
    }
};

SAMSA_TEST(ConnectCommandsTest)
#include "commands_test.moc"
