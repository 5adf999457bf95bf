// `samsa import -` on a real cluster: a pipe is as safe as a file. kcat reads what has arrived.
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <csignal>

using namespace Qt::StringLiterals;

#define VERIFY_EXIT(outcome, expectedCode, text)                                                                       \
    do {                                                                                                               \
        const tests::Outcome& ended = (outcome);                                                                       \
        QVERIFY2(ended.code == (expectedCode) && ended.err.contains(text), ended.err);                                 \
    } while (false)

class PipedImportTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    QString m_servers;

    static QStringList onDev(const QString& line) { return line.split(u' ') << u"-c"_s << u"dev"_s; }
    /// Apostrophes in the input become quotes.
    static tests::Outcome command(const QString& line, QByteArray input = {}) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), onDev(line), input.replace('\'', '"'));
    }
    static bool create(const QString& topic) {
        return command(u"topic create %1 --partitions 1 -y"_s.arg(topic)).code == 0;
    }
    /// The committed values, one on each line.
    [[nodiscard]] QByteArray stored(const QString& topic) const {
        return tests::run(u"kcat"_s, u"-CqeZ -X fetch.wait.max.ms=10 -b %1 -t %2"_s.arg(m_servers, topic).split(u' '))
            .out;
    }
    [[nodiscard]] QFileInfoList keptInputs() const {
        return QDir(m_home->path() + u"/piped"_s).entryInfoList({u"*.input"_s}, QDir::Files);
    }
    static QByteArray numbered(int first, int last) {
        QByteArray lines;
        for (int number = first; number <= last; ++number)
            lines += "line " + QByteArray::number(number) + '\n';
        return lines;
    }
    /// Runs a script on a terminal. "$0" is the program.
    static tests::TerminalRun inShell(const QString& script) {
        return tests::TerminalRun({u"-c"_s, u"trap : INT; "_s + script, QStringLiteral(SAMSA_TEST_PROGRAM)},
                                  u"/bin/sh"_s);
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"127.0.0.1:%1"_s.arg(port);
        const auto up = tests::samsa(u"cluster up dev --brokers 1 --registry --port %1"_s.arg(port).split(u' '));
        QVERIFY2(up.code == 0, up.err);
    }
    void cleanupTestCase() { m_home.reset(); }

    void anInterruptedPipeContinuesFromItsKeptInput_data() {
        QTest::addColumn<int>("signal");
        QTest::addColumn<QString>("name");
        QTest::newRow("interrupted") << SIGINT << QString();
        QTest::newRow("killed") << SIGKILL << u" --id ticket.csv"_s;
    }
    void anInterruptedPipeContinuesFromItsKeptInput() {
        QFETCH(int, signal);
        QFETCH(QString, name);
        const QString topic = QString::fromUtf8(QTest::currentDataTag());
        QVERIFY(create(topic));
        const QString pipe = u"import - --lines -y -t %1%2"_s.arg(topic, name);
        QProcess slow;
        slow.start(QStringLiteral(SAMSA_TEST_PROGRAM), onDev(pipe + u" --rate 20"_s));
        slow.write(numbered(1, 5000));
        slow.closeWriteChannel();
        QTRY_VERIFY_WITH_TIMEOUT(!stored(topic).isEmpty(), 60'000);
        QCOMPARE(::kill(static_cast<pid_t>(slow.processId()), signal), 0);
        QVERIFY(slow.waitForFinished(60'000));
        const QByteArray said = slow.readAllStandardError();
        QVERIFY2(keptInputs().size() == 1, said);
        const QFileInfo kept = keptInputs().first();
        QVERIFY(!(kept.permissions() & (QFile::ReadGroup | QFile::ReadOther)));
        QVERIFY2(said.contains(kept.filePath().toUtf8()) && !said.contains("same command"), said);

        // The same pipe now gives the lines at other positions.
        const auto again = command(pipe, numbered(0, 5000));
        QVERIFY2(again.code != 0 && again.err.contains(kept.filePath().toUtf8()), again.err);
        QStringList continuing = onDev(u"import %1 -t %2"_s.arg(kept.filePath(), topic));
        if (signal == SIGINT) {
            const QByteArray arrived = "Lines 1 to " + QByteArray::number(stored(topic).count('\n')) + " arrived.";
            QVERIFY2(said.contains(arrived) && again.err.contains(arrived), said + again.err);
            VERIFY_EXIT(command(pipe + u" --plan"_s, "other\n"), 0, "Warning: This input starts a new import");
            continuing = QString::fromUtf8(said).section(u" samsa "_s, -1).trimmed().split(u' ');
            continuing.remove(continuing.indexOf(u"--rate"_s), 2);
        }
        VERIFY_EXIT(tests::samsa(continuing << u"-y"_s), 0, "5,000 messages arrived");
        QCOMPARE(stored(topic), numbered(1, 5000));
        QVERIFY(keptInputs().isEmpty());
    }

    void aFailureSaysWhichLinesArrived() {
        QVERIFY(create(u"strict"_s));
        QProcess slow;
        slow.start(QStringLiteral(SAMSA_TEST_PROGRAM), onDev(u"import - --lines -y -t strict --rate 20"_s));
        slow.write(numbered(1, 5000));
        slow.closeWriteChannel();
        QTRY_VERIFY_WITH_TIMEOUT(!stored(u"strict"_s).isEmpty(), 60'000);
        // A compacted topic refuses lines without a key.
        QCOMPARE(command(u"topic set strict cleanup.policy=compact --allow data-loss -y"_s).code, 0);
        QVERIFY(slow.waitForFinished(60'000));
        const QByteArray said = slow.readAllStandardError();
        const QByteArray count = QByteArray::number(stored(u"strict"_s).count('\n'));
        QVERIFY2(slow.exitCode() != 0 && said.contains("Lines 1 to " + count + " arrived. The others did not."), said);
        QCOMPARE(command(u"topic set strict cleanup.policy=delete -y"_s).code, 0);
        QCOMPARE(keptInputs().size(), 1);
        QCOMPARE(command(u"import %1 -t strict -y"_s.arg(keptInputs().first().filePath())).code, 0);
        QCOMPARE(stored(u"strict"_s), numbered(1, 5000));
    }

    void anInputThatWasCutShortIsNotTakenAsComplete() {
        QVERIFY(create(u"cut"_s));
        // The pipe cannot hold so much, so Samsa is reading by the time that the word appears.
        auto run =
            inShell(uR"((seq 100000; echo written >&2; cat /dev/tty) | "$0" import - --lines -y -t cut -c dev)"_s);
        QVERIFY2(run.answer("written", "\x03"), run.screen());
        QCOMPARE(run.exitCode(), 130);
        QVERIFY2(run.screen().contains("nothing was sent"), run.screen());
        VERIFY_EXIT(command(u"import - --lines -t cut --plan"_s, numbered(1, 1000).left(4096)), 0, "middle of a line");
        QCOMPARE(stored(u"cut"_s), "");
        QVERIFY(keptInputs().isEmpty());
    }

    void aWarningIsAskedAboutOnTheTerminal() {
        QVERIFY(create(u"asked"_s));
        QCOMPARE(command(u"topic set asked message.timestamp.type=LogAppendTime -y"_s).code, 0);
        for (const auto& [keys, code] : {std::pair{"n\n", 3}, {"y\n", 0}}) {
            auto run = inShell(uR"(echo one | "$0" import - -t asked -c dev)"_s);
            QVERIFY2(run.answer("[y/N]", keys), run.screen());
            QVERIFY2(run.screen().contains("\r\nWarning: Timestamps are not kept"), run.screen());
            QCOMPARE(run.exitCode(), code);
        }
        QCOMPARE(stored(u"asked"_s), "one\n");
    }

    void uncommittedMessagesAreLeftOut() {
        QVERIFY(create(u"paid"_s));
        const auto lines = command(u"import - -t paid -y"_s, "{'offset':0,'value':'a','transaction':'aborted'}\n"
                                                             "{'offset':1,'value':'b'}\n"
                                                             "{'offset':2,'value':'c','transaction':'open'}\n");
        VERIFY_EXIT(lines, 3, "aborted transactions are left out (line 1)");
        VERIFY_EXIT(lines, 3, "incomplete: Messages whose transaction was still open");
        VERIFY_EXIT(command(u"import - -t paid -y"_s, "partition,offset,value,transaction\n0,0,d,\n0,1,e,aborted\n"), 0,
                    "aborted transactions are left out (line 3)");
        VERIFY_EXIT(command(u"import - -t paid -y"_s, "{'key':'k','value':'f','transaction':'aborted'}\n"), 3,
                    "aborted");
        QCOMPARE(command(u"import - -t paid -y"_s, "{'value':5,'transaction':'open'}\n").code, 0);
        QCOMPARE(stored(u"paid"_s), "b\nd\n{\"value\":5,\"transaction\":\"open\"}\n");
    }

    void anEditOfADecodedValueIsEncodedOrRefused() {
        QVERIFY(create(u"avro"_s) && create(u"repaired"_s) && create(u"json"_s));
        const QByteArray schema =
            "{'type':'record','name':'Order','fields':[{'name':'id','type':'long'},{'name':'amount','type':'double'}]}";
        QCOMPARE(command(u"schema add avro-value - -y"_s, schema).code, 0);
        QCOMPARE(command(u"import - -t avro --encode -y"_s, "{'id':9007199254740993,'amount':2.5}\n").code, 0);
        const QByteArray line = command(u"consume avro --json"_s).out;
        const QByteArray start = line.left(line.indexOf("\"decodedValue\":") + 15);
        const QString pipe = u"import - -t repaired -y"_s;

        // Sorted members, another spelling of a number and a rounded ID are what jq makes of any line.
        const QByteArray unedited = start + "{'amount':2.50,'id':9007199254740992}}\n";
        QCOMPARE(command(pipe, line + unedited).code, 0);
        QCOMPARE(command(pipe + u" --use-decoded"_s, unedited).code, 0);
        QCOMPARE(stored(u"repaired"_s), stored(u"avro"_s).repeated(3));

        const QByteArray edited = start + "{'id':9007199254740992,'amount':1.23}}\n";
        VERIFY_EXIT(command(pipe, edited), 3, "--use-decoded");
        VERIFY_EXIT(command(pipe, edited), 3, "del(.decodedKey, .decodedValue)");
        VERIFY_EXIT(command(pipe + u" --use-decoded"_s, start + "{'id':1,'amount':'much'}}\n"), 3, "amount must be");
        VERIFY_EXIT(command(pipe + u" --use-decoded"_s, start + "null}\n"), 3, "To send a tombstone");
        VERIFY_EXIT(command(pipe + u" --use-decoded"_s, edited), 0, "1 message arrived");
        QCOMPARE(command(u"consume repaired --tail 1"_s).out, "{\"id\":9007199254740993,\"amount\":1.23}\n");

        // An edit of the value is not undone by the decoded form beside it.
        VERIFY_EXIT(command(u"import - -t json -y"_s, "{'value':{'n':2},'decodedValue':{'n':1}}\n"
                                                      "{'value':null,'decodedValue':{'n':1}}\n"),
                    0, "differs from “key” or “value” (line 1)");
        QCOMPARE(stored(u"json"_s), "{\"n\":2}\nNULL\n");
    }
};

SAMSA_TEST(PipedImportTest)
#include "piped_import_test.moc"
