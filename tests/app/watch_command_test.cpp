// `samsa watch` on a real cluster, with a webhook on loopback.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"
#include "tests/support/webhook_server.h"

#include <QTest>

using namespace Qt::StringLiterals;

class WatchCommandTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    static tests::Outcome samsa(const QString& line) { return tests::samsa(QProcess::splitCommand(line)); }
    /// The last event of this alert.
    static QJsonObject lastOf(const QByteArray& output, QStringView alert) {
        QJsonObject last;
        for (const auto& line : output.split('\n'))
            if (const auto event = QJsonDocument::fromJson(line).object(); event[u"alert"].toString() == alert)
                last = event;
        return last;
    }

private slots:
    void init() {
        qunsetenv("SAMSA_WEBHOOK_URL");
        qunsetenv("SAMSA_WEBHOOK_HEADERS");
    }

    void refusesBadOptions() {
        const tests::WebhookServer unused;
        const QString watch = u"watch -b %1 "_s.arg(unused.url().section(u'/', 2, 2));
        for (const auto& options :
             {u"--only disks"_s, u"--only lag"_s, u"--lag 100"_s, u"--limit disk=101"_s, u"--for soon"_s,
              u"--mute lag=1h"_s, u"--once --for 1s"_s, u"--test-webhook"_s, u"--stopped a --stopped a"_s,
              u"--heartbeat 1min"_s, u"--state --state-interval 0"_s, u"--webhook-headers-file s3cret"_s,
              u"--webhook-file %1"_s.arg(unused.url())}) {
            const auto outcome = samsa(watch + options);
            QVERIFY2(outcome.code == 2 && !outcome.err.isEmpty() && !outcome.err.contains("s3cret"),
                     qPrintable(options));
        }
    }

    void testsAWebhook() {
        const tests::WebhookServer server({tests::HttpServer::reply(403, {})});
        qputenv("SAMSA_WEBHOOK_URL", server.url().toUtf8());
        QCOMPARE(samsa(u"watch --test-webhook"_s).code, 1);
        QCOMPARE(samsa(u"watch --test-webhook --webhook-format teams"_s).code, 0);
        QVERIFY(server.posts().last().contains(u"attachments"));
        qputenv("SAMSA_WEBHOOK_HEADERS", "Authorization: Bearer s3cret-key");
        QCOMPARE(samsa(u"watch --test-webhook"_s).code, 0);
        QVERIFY(server.lastHead().contains("\r\nAuthorization: Bearer s3cret-key\r\n"));
        qputenv("SAMSA_WEBHOOK_HEADERS", "s3cret-key");
        const auto refused = samsa(u"watch --test-webhook"_s);
        QVERIFY2(refused.code == 2 && !refused.err.contains("s3cret"), refused.err);
    }

    void twoDeadBrokersOfThreeAreNotOk() {
        const tests::ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        const auto up = samsa(u"cluster up dev --port %1"_s.arg(port));
        QVERIFY2(up.code == 0, up.err);
        QCOMPARE(samsa(u"cluster kill dev 1"_s).code, 0);
        QCOMPARE(samsa(u"cluster kill dev 2"_s).code, 0);
        // The survivor may lead the quorum for another moment before it misses its followers.
        const QString watch =
            u"watch -b localhost:%1 --once --only brokers-down,offline,quorum --state"_s.arg(port + 2);
        const QDeadlineTimer deadline(kWaitMs);
        auto once = samsa(watch);
        while (lastOf(once.out, u"quorum").value(u"status").toString() == u"ok" && !deadline.hasExpired())
            once = samsa(watch);
        QVERIFY2(once.code == 3, once.out);
        for (const auto& alert : {u"brokers-down"_s, u"offline"_s, u"quorum"_s}) {
            const QString status = lastOf(once.out, alert).value(u"status").toString();
            QVERIFY2(status == u"firing" || status == u"unknown", once.out);
        }
        const auto state = QJsonDocument::fromJson(once.out.trimmed().split('\n').last());
        QVERIFY2(state[u"health"].toString() == u"bad" || state[u"health"].toString() == u"unknown", once.out);
    }

    void onceFindsLostMessagesAndDeadLetters() {
        const tests::ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto run = [](const QString& line, const QByteArray& input = {}) {
            const auto outcome = tests::run(QStringLiteral(SAMSA_TEST_PROGRAM),
                                            QProcess::splitCommand(line + u" -c dev --yes"_s), input);
            QVERIFY2(outcome.code == 0, outcome.err);
        };
        const auto port = QString::number(tests::ClusterHome::freePorts());
        QCOMPARE(samsa(u"cluster up dev --brokers 1 --port %1"_s.arg(port)).code, 0);
        run(u"topic create orders --partitions 1"_s);
        run(u"topic create orders.DLT --partitions 1"_s);
        // Saved rules add to the recommended ones, and the limit on disks must not depend on this machine.
        run(u"alert set disk --limit 99"_s);
        const auto fine = samsa(u"watch --all --once"_s);
        QCOMPARE(lastOf(fine.out, u"expired").value(u"status").toString(), u"ok");
        QCOMPARE(lastOf(fine.out, u"dead-letters").value(u"status").toString(), u"ok");

        run(u"produce orders"_s, QByteArray("order\n").repeated(50));
        const auto consume = [&port](const QString& until) {
            const QString line =
                u"-b localhost:%1 -G billing -X auto.offset.reset=earliest %2 orders"_s.arg(port, until);
            QCOMPARE(tests::run(u"kcat"_s, line.split(u' ')).code, 0);
        };
        consume(u"-c 5"_s);
        run(u"topic purge orders --offset 0:40 --no-copy"_s);
        run(u"produce orders.DLT -H kafka_dlt-original-topic=orders"_s, "order\n");
        const auto once = samsa(u"watch -c dev --once --only expired,dead-letters"_s);
        QVERIFY2(once.code == 3, once.out);
        QCOMPARE(lastOf(once.out, u"expired").value(u"status").toString(), u"firing");
        QCOMPARE(lastOf(once.out, u"dead-letters").value(u"status").toString(), u"firing");

        // Once the group has read on, only the record of a running watcher tells of the loss.
        QProcess watcher;
        const auto stop = qScopeGuard([&watcher] {
            watcher.terminate();
            watcher.waitForFinished(kWaitMs);
        });
        run(u"alert set expired --group billing"_s);
        watcher.start(QStringLiteral(SAMSA_TEST_PROGRAM), u"watch -c dev"_s.split(u' '));
        QByteArray out;
        QTRY_VERIFY_WITH_TIMEOUT(
            lastOf(out.append(watcher.readAllStandardOutput()), u"expired")[u"status"] == u"firing"_s, kWaitMs);
        consume(u"-e"_s);
        const auto later = samsa(u"watch -c dev --once --only expired"_s);
        QVERIFY2(later.code == 3, later.out);
        QVERIFY2(later.out.contains("\"status\":\"firing\""), later.out);
    }

    void followsASecureClusterThroughAnOutage() {
        const tests::ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto port = QString::number(tests::ClusterHome::freePorts());
        const auto up = samsa(u"cluster up dev --secure --port %1"_s.arg(port));
        QVERIFY2(up.code == 0, up.err);
        const QString watch =
            u"watch -b localhost:%1 --config \"%2/clusters/dev/security/admin.conf\" "_s.arg(port, home.path());

        const auto once = samsa(watch + u"--once --limit certificate=36500 --limit disk=1 --lag nobody=1"_s);
        QVERIFY2(once.code == 3, once.err);
        QCOMPARE(lastOf(once.out, u"offline").value(u"status").toString(), u"ok");
        QCOMPARE(lastOf(once.out, u"certificate").value(u"status").toString(), u"firing");
        QCOMPARE(lastOf(once.out, u"lag").value(u"status").toString(), u"unknown");
        QVERIFY2(lastOf(once.out, u"disk").value(u"value").isDouble(), once.out);

        const tests::WebhookServer server({tests::HttpServer::reply(200, {}), tests::HttpServer::reply(503, {})});
        qputenv("SAMSA_WEBHOOK_URL", server.url().toUtf8());
        QProcess process;
        process.start(
            QStringLiteral(SAMSA_TEST_PROGRAM),
            QProcess::splitCommand(
                watch + u"--heartbeat 1h --for 0 --mute 1h --mute brokers-down=0 --limit certificate=36500"_s));
        QByteArray out;
        const auto brokers = [&] {
            return lastOf(out += process.readAllStandardOutput(), u"brokers-down").value(u"status").toString();
        };
        QTRY_COMPARE_WITH_TIMEOUT(brokers(), u"ok", kWaitMs);
        QCOMPARE(samsa(u"cluster kill dev 2"_s).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(brokers(), u"firing", kWaitMs);
        QCOMPARE(samsa(u"cluster restart dev 2"_s).code, 0);
        QTRY_COMPARE_WITH_TIMEOUT(brokers(), u"resolved", kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(server.posts().contains(lastOf(out, u"brokers-down")), kWaitMs);
        process.terminate();
        QVERIFY(process.waitForFinished(kWaitMs));
        QVERIFY(process.exitStatus() == QProcess::NormalExit && process.exitCode() == 0);

        auto posts = server.posts();
        QCOMPARE(posts.takeFirst().value(u"status").toString(), u"heartbeat");
        QCOMPARE(posts[0], posts[1]); // the retry
        for (const auto& post : posts)
            QCOMPARE(post[u"alert"].toString(), u"brokers-down");
        const auto err = process.readAllStandardError();
        QVERIFY2(err.contains("HTTP 503") && !err.contains("s3cret") && !out.contains("s3cret"), err);
    }
};

SAMSA_TEST(WatchCommandTest)
#include "watch_command_test.moc"
