// What all generated commands have in common, through the real program: output, confirmation, the lock, undo, secrets
// and Ctrl+C. tests/app/operations takes each operation through its example.
#include "app/common/terminal.h"
#include "embedded-broker/platform/process.h"
#include "models/search/search.h"
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTcpServer>
#include <QTemporaryFile>
#include <QTest>
#include <csignal>
#include <librdkafka/rdkafka.h>

using namespace Qt::StringLiterals;

class CommandsTest : public QObject {
    Q_OBJECT

    static tests::Outcome typed(const QString& line, const QByteArray& input = {}) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QProcess::splitCommand(line), input);
    }
    static bool succeeds(const QString& line, const QByteArray& input = {}) {
        const auto outcome = typed(line, input);
        if (outcome.code != 0)
            qWarning() << line << outcome.code << outcome.err;
        return outcome.code == 0;
    }
    static bool exists(const QString& topic) {
        return typed(u"topic list -c dev --json"_s).out.contains('"' + topic.toUtf8() + '"');
    }
    static QByteArray auditLog() { return typed(u"audit list --json"_s).out; }
    [[nodiscard]] QString written(const QString& name, const QByteArray& content) const {
        QFile file(m_home->path() + u'/' + name);
        return file.open(QIODevice::WriteOnly) && file.write(content) == content.size() ? file.fileName() : QString();
    }

    std::unique_ptr<tests::ClusterHome> m_home;
    QString m_servers;

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qunsetenv("SAMSA_BROKER");
        qunsetenv("SAMSA_CLUSTER");
        qunsetenv("SAMSA_VAULT_PASSWORD_FILE");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"127.0.0.1:%1"_s.arg(port);
        QVERIFY(succeeds(u"cluster up dev --brokers 1 --port %1"_s.arg(port)));
    }
    /// Threads that nobody joins still use static objects then. The loader tells when it finalizes a library.
    void aCommandEndsWithoutDestroyingStaticObjects() {
#ifndef __GLIBC__
        QSKIP("This test needs the loader of the GNU C library.");
#endif
        const auto outcome = tests::run(u"env"_s, {u"LD_DEBUG=libs"_s, QStringLiteral(SAMSA_TEST_PROGRAM), u"group"_s,
                                                   u"list"_s, u"-c"_s, u"dev"_s, u"--json"_s});
        QCOMPARE(outcome.code, 0);
        QVERIFY(outcome.out.contains("groups") && outcome.err.contains("calling init"));
        QVERIFY(!outcome.err.contains("calling fini"));
    }

    void cleanupTestCase() { m_home.reset(); }

    void mistakesAreExplained_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QByteArray>("advice");
        QTest::newRow("noun") << u"topci list"_s << QByteArray("did you mean 'samsa topic'");
        QTest::newRow("verb") << u"topic lsit"_s << QByteArray("did you mean 'samsa topic list'");
        QTest::newRow("no verb") << u"topic"_s << QByteArray("describe");
        QTest::newRow("no command") << u"-c dev"_s << QByteArray("a command is missing");
        QTest::newRow("no cluster") << u"topic list"_s << QByteArray("-c NAME");
        QTest::newRow("two clusters") << u"topic list -c dev -c prod"_s << QByteArray("only once");
        QTest::newRow("empty cluster") << u"topic list --cluster="_s << QByteArray("needs a value");
        QTest::newRow("option") << u"topic create a --partitons 3"_s << QByteArray("did you mean --partitions");
        QTest::newRow("no topic") << u"topic create -c dev"_s << QByteArray("is required");
        QTest::newRow("no number") << u"topic create a --partitions x -c dev"_s << QByteArray("partitions");
        QTest::newRow("no value") << u"topic create a --set --plan -y -c dev"_s << QByteArray("--set needs a value");
        QTest::newRow("yes=maybe") << u"topic create a --yes=maybe -c dev"_s << QByteArray("takes no value");
        QTest::newRow("secret") << u"user set bob --password s3cret -c dev"_s << QByteArray("--password-file");
        QTest::newRow("secret as path") << u"user set bob --password-file s3cret -c dev"_s << QByteArray("opened");
        QTest::newRow("endless secret") << u"user set bob --password-file /dev/zero -c dev"_s << QByteArray("larger");
        QTest::newRow("no terminal") << u"user set bob -c dev -y"_s << QByteArray("--password-file");
        QTest::newRow("undo of no number") << u"undo last"_s << QByteArray("ID");
        QTest::newRow("mcp cannot unlock") << u"mcp --unlock prod"_s << QByteArray("unknown option --unlock");
    }
    void mistakesAreExplained() {
        QFETCH(QString, line);
        QFETCH(QByteArray, advice);
        const auto plain = typed(line);
        QCOMPARE(plain.code, 2);
        QVERIFY2(plain.out.isEmpty() && plain.err.contains(advice) && !plain.err.contains("s3cret"), plain.err);
        if (!line.startsWith(u"mcp"))
            QCOMPARE(typed(line + u" --json"_s).json()[u"error"_s].toObject().value(u"code").toString(), u"Invalid");
    }

    void aChangeNeedsConsent() {
        const auto planned = typed(u"topic create consent -c dev --plan --yes"_s);
        QVERIFY2(planned.code == 0 && planned.out.contains("consent"), planned.err);
        QCOMPARE(typed(u"topic create consent -c dev --dry-run"_s).out, planned.out);
        const auto unasked = typed(u"topic create consent -c dev"_s, "y\n");
        QCOMPARE(unasked.code, 3);
        QCOMPARE(unasked.out, planned.out);
        QVERIFY2(unasked.err.contains("--yes"), unasked.err);
        const auto refused = typed(u"topic create consent -c dev --json"_s).json();
        QVERIFY(refused[u"plan"].isObject() && refused[u"applied"] == false && refused[u"auditId"].isNull());
        QVERIFY(!exists(u"consent"_s));

        const auto done = typed(u"topic create consent --partitions=2 -b %1 --json -y"_s.arg(m_servers));
        QVERIFY2(done.code == 0, done.err);
        const auto outcome = done.json();
        QVERIFY(outcome[u"applied"].toBool() && outcome[u"seen"].toBool() && outcome[u"auditId"].toInt() > 0);
        QVERIFY(outcome[u"verified"].toString().contains(u"2 partitions"));
        QVERIFY(typed(u"topic list -c dev"_s).out.contains("\nconsent "));
    }

    void aTerminalAsks() {
        for (const auto& [keys, code] : {std::pair{"\n", 3}, {"\x04", 3}, {"\x03", 130}, {"y\n", 0}}) {
            QVERIFY(!exists(u"asked"_s));
            tests::TerminalRun create(u"topic create asked -c dev"_s.split(u' '));
            QVERIFY2(create.answer("[y/N]", keys), create.screen());
            QCOMPARE(create.exitCode(), code);
        }
        QVERIFY(succeeds(u"import - -t asked -c dev"_s, "{\"n\":1}\n"));
        for (const auto& [keys, code] : {std::pair{"y\n", 3}, {"asked\n", 0}}) {
            QVERIFY(exists(u"asked"_s));
            tests::TerminalRun remove(u"topic delete asked -c dev --json"_s.split(u' '));
            QVERIFY2(remove.answer("type 'asked'", keys), remove.screen());
            QVERIFY2(remove.screen().contains("DATA LOSS"), remove.screen());
            QCOMPARE(remove.exitCode(), code);
        }
        QVERIFY(!exists(u"asked"_s));
    }

    void undoFindsItsEntryAndItsCluster() {
        const auto hasSetting = [](const char* value) {
            return typed(u"topic describe undone -c dev --json"_s).out.contains(value);
        };
        QVERIFY(succeeds(u"topic create undone -c dev -y"_s));
        const auto first = typed(u"topic set undone max.message.bytes=123456 -c dev -y --json"_s).json();
        QVERIFY(succeeds(u"topic set undone segment.ms=7654321 -c dev -y"_s));
        QCOMPARE(typed(u"undo -c dev"_s).code, 3);
        QVERIFY(hasSetting("7654321"));
        QVERIFY(succeeds(u"undo -c dev -y"_s));
        QVERIFY(!hasSetting("7654321") && hasSetting("123456"));
        const QString byId = u"undo %1 -y"_s.arg(first[u"auditId"].toInt());
        QVERIFY(succeeds(byId));
        QVERIFY(!hasSetting("123456"));
        QVERIFY(typed(byId).code != 0);
        QCOMPARE(typed(u"undo 99999 -y"_s).code, 1);
    }

    void aByteOrderMarkIsNoPartOfAPassword() {
        for (const QByteArray& bytes : {QByteArray("\xEF\xBB\xBFpw\r\n"), QByteArray("\xFF\xFEp\0w\0\r\0\n\0", 10)}) {
            QTemporaryFile file;
            QVERIFY(file.open() && file.write(bytes) == bytes.size() && file.flush());
            QCOMPARE(app::common::readSecretText({}, file.fileName()).value_or(QByteArray()), "pw");
        }
    }

    void secretsAreNeverShown() {
        QVERIFY(succeeds(u"user set piped --password-file - -c dev -y"_s, "s3cret\n"));
        const QStringList set = u"user set typist -c dev -y"_s.split(u' ');
        tests::TerminalRun interrupted(set);
        QVERIFY2(interrupted.answer("password:", "s3c\x03"), interrupted.screen());
        QCOMPARE(interrupted.exitCode(), 130);
        QVERIFY(interrupted.echoes());
        for (const auto& [again, code] : {std::pair{"s3cert\n", 2}, {"s3cret\n", 0}}) {
            QVERIFY(!typed(u"user list -c dev"_s).out.contains("typist"));
            tests::TerminalRun run(set);
            QVERIFY2(run.answer("password:", "s3cret\n") && run.answer("again:", again), run.screen());
            QCOMPARE(run.exitCode(), code);
            QVERIFY2(!run.screen().contains("s3c") && run.echoes(), run.screen());
        }
        const auto users = typed(u"user list -c dev"_s).out;
        QVERIFY2(users.contains("piped") && users.contains("typist"), users);
        QVERIFY(!auditLog().contains("s3cret"));
    }

    void uncheckedCertificatesGetAWarning() {
        const QString settings = written(u"trusting.properties"_s, "enable.ssl.certificate.verification=false\n");
        for (const auto& option : {u"-F"_s, u"--config"_s}) {
            const auto outcome = typed(u"topic list --json -b %1 %2 %3"_s.arg(m_servers, option, settings));
            QVERIFY2(outcome.code == 0 && outcome.json()[u"ok"_s].toBool(), outcome.err);
            QCOMPARE(outcome.err.count("turns off certificate verification"), 1);
        }
    }

    void olderCommandsTakeAName() {
        QVERIFY(succeeds(u"topic create from -c dev -y"_s) && succeeds(u"topic create to -c dev -y"_s));
        QVERIFY(succeeds(u"import - -t from -c dev"_s, "{\"n\":1}\n{\"n\":2}\n"));
        QVERIFY(succeeds(u"replay -b %1 -t from --to-cluster dev --to-topic to"_s.arg(m_servers)));
        QCOMPARE(typed(u"search -c dev -t to --text n --count"_s).out, "2\n");
        const auto watched = typed(u"watch -c dev --once --only unreachable"_s);
        QVERIFY2(watched.code == 0 && watched.out.contains("\"dev\""), watched.out + watched.err);
        QVERIFY(succeeds(u"demo -c dev --duration 1"_s));
        QCOMPARE(typed(u"demo -c nowhere"_s).code, 3);
        const auto unknown = typed(u"search -c nowhere -t to --text n"_s);
        QVERIFY2(unknown.code == 1 && unknown.err.contains("nowhere"), unknown.err);
    }

    void aSearchThatEndsAtAnOpenTransactionIsIncomplete() {
        QVERIFY(succeeds(u"topic create held --partitions 1 -c dev -y"_s));
        QVERIFY(succeeds(u"import - -t held -c dev --without-transactions -y"_s, "{\"n\":1}\n"));
        auto* settings = rd_kafka_conf_new();
        rd_kafka_conf_set(settings, "bootstrap.servers", qPrintable(m_servers), nullptr, 0);
        rd_kafka_conf_set(settings, "transactional.id", "open", nullptr, 0);
        rd_kafka_conf_set(settings, "transaction.timeout.ms", "600000", nullptr, 0);
        const std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> producer(
            rd_kafka_new(RD_KAFKA_PRODUCER, settings, nullptr, 0), rd_kafka_destroy);
        QVERIFY(rd_kafka_init_transactions(producer.get(), 60'000) == nullptr);
        QVERIFY(rd_kafka_begin_transaction(producer.get()) == nullptr);
        std::string value = "{\"n\":2}";
        QCOMPARE(rd_kafka_producev(producer.get(), RD_KAFKA_V_TOPIC("held"),
                                   RD_KAFKA_V_VALUE(value.data(), value.size()), RD_KAFKA_V_END),
                 RD_KAFKA_RESP_ERR_NO_ERROR);
        QCOMPARE(rd_kafka_flush(producer.get(), 60'000), RD_KAFKA_RESP_ERR_NO_ERROR);

        const QString search = u"search -c dev -t held --text n --count"_s;
        const auto held = typed(search);
        QCOMPARE(held.out, "1\n");
        QCOMPARE(held.code, 3);
        QVERIFY2(held.err.contains("incomplete") && held.err.contains("open transaction") && !held.err.contains("done"),
                 held.err);
        QCOMPARE(typed(search + u" --uncommitted"_s).code, 0);

        // The window's search reports the transaction once, however often it continues, and only while it is open.
        models::search::Search window;
        models::search::SearchOptions committed;
        committed.scan.readCommitted = true;
        window.start({m_servers, {}, {}}, u"held"_s,
                     *models::search::Pattern::make(models::search::PatternKind::Text, u"n"_s), committed);
        QTRY_VERIFY_WITH_TIMEOUT(!window.isRunning(), 60'000);
        window.goOn();
        QTRY_VERIFY_WITH_TIMEOUT(!window.isRunning(), 60'000);
        QVERIFY(models::search::caveatsOf(window.coverage(), 1).gaps.size() == 1 && window.progress().matched == 1);

        QVERIFY(rd_kafka_commit_transaction(producer.get(), 60'000) == nullptr);
        QTRY_COMPARE_WITH_TIMEOUT(typed(search + u" --committed"_s).out, "2\n", 60'000);
        QCOMPARE(typed(search + u" --committed"_s).code, 0);
        window.goOn();
        QTRY_VERIFY_WITH_TIMEOUT(!window.isRunning(), 60'000);
        QVERIFY(models::search::caveatsOf(window.coverage(), 2).isComplete() && window.progress().matched == 2);
    }

    void anInterruptEndsAWaitingCommand() {
        for (const auto& line :
             {u"topic list"_s, u"topic create a -y"_s, u"search -t a --text a"_s, u"replay -t a --to-topic b"_s}) {
            QTcpServer silent;
            QVERIFY(silent.listen(QHostAddress::LocalHost));
            QProcess process;
            process.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                          line.split(u' ') << u"-b"_s << u"127.0.0.1:%1"_s.arg(silent.serverPort()));
            QVERIFY(silent.waitForNewConnection(60'000));
            ::kill(static_cast<pid_t>(process.processId()), SIGINT);
            QVERIFY(process.waitForFinished(60'000));
            QVERIFY2(process.exitStatus() == QProcess::NormalExit && process.exitCode() == 130, qPrintable(line));
        }
    }

    void anInterruptEndsALoginPlugInOfKubectl() {
        const QString kubectl = written(u"kubectl"_s, "#!/bin/sh\nsleep 300 &\necho $! >\"$0.pid\"\nwait\n");
        QVERIFY(QFile::setPermissions(kubectl, QFile::ReadOwner | QFile::ExeOwner));
        const QString settings =
            written(u"routed.properties"_s, "bootstrap.servers=kafka:9092\nsamsa.proxy=kubernetes://waits/kafka\n");
        QProcess process;
        process.start(u"env"_s, {u"PATH=%1:%2"_s.arg(m_home->path(), qEnvironmentVariable("PATH")),
                                 QStringLiteral(SAMSA_TEST_PROGRAM), u"topic"_s, u"list"_s, u"-F"_s, settings});
        QFile noted(kubectl + u".pid"_s);
        QTRY_VERIFY_WITH_TIMEOUT(noted.size() > 0, 60'000);
        QVERIFY(noted.open(QIODevice::ReadOnly));
        const auto runs = [plugIn = noted.readAll().trimmed().toInt()] {
            return std::ranges::any_of(platform::livingProcesses(),
                                       [&](const auto& each) { return each.pid == plugIn; });
        };
        QVERIFY(runs());
        ::kill(static_cast<pid_t>(process.processId()), SIGINT);
        QVERIFY(process.waitForFinished(60'000));
        QCOMPARE(process.exitCode(), 130);
        QTRY_VERIFY_WITH_TIMEOUT(!runs(), 30'000);
    }

    void aFullDiskIsAFailure() {
        QProcess process;
        process.setStandardOutputFile(u"/dev/full"_s);
        process.start(QStringLiteral(SAMSA_TEST_PROGRAM), u"topic list -c dev"_s.split(u' '));
        QVERIFY(process.waitForFinished(60'000));
        QCOMPARE(process.exitCode(), 1);
    }

    /// This comes last, because it locks the cluster.
    void aLockedClusterNeedsItsName() {
        QVERIFY(succeeds(u"connection add shop --servers %1 --production -y"_s.arg(m_servers)));
        const QString create = u"topic create locked -c shop"_s;
        const QByteArray before = auditLog();
        QVERIFY(succeeds(create + u" --plan"_s));
        QVERIFY(succeeds(create + u" --plan --unlock shop"_s));
        QCOMPARE(typed(create + u" --unlock shop"_s).code, 3);
        QCOMPARE(auditLog(), before);

        for (const auto& line : {create, QString(create + u" --unlock other"_s), u"topic create locked -c dev"_s,
                                 u"topic create locked -b "_s + m_servers}) {
            const auto refusals = auditLog().toLower().count("refused");
            const auto refused = typed(line + u" -y"_s);
            QVERIFY2(refused.code == 3 && refused.err.contains("--unlock") && refused.err.contains("shop"),
                     refused.err);
            QVERIFY2(auditLog().toLower().count("refused") > refusals, qPrintable(line));
        }
        QVERIFY(!exists(u"locked"_s));
        QVERIFY(!auditLog().contains("\"Unlock"));
        QVERIFY(succeeds(create + u" -y --unlock shop"_s));
        QVERIFY(exists(u"locked"_s));
        QVERIFY(auditLog().contains("\"Unlock"));
    }
};

SAMSA_TEST(CommandsTest)
#include "commands_test.moc"
