// Commands meet a full disk, a full standard output, a lost samsa.db, and a message that talks to the terminal.
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QDirIterator>
#include <QLocalSocket>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace {

/// A command that writes files. `name` is the command, followed by its option if that names the file.
struct Writer {
    const char* name;
    const char* first;   ///< It succeeds, and leaves the old content.
    const char* second;  ///< It meets the full disk.
    const char* folder;  ///< The one that is full. Commands run in "work", beside the profile "home".
    const char* watched; ///< The file or folder that must stay as it is.
};

const std::array kWriters{
    Writer{"acl export --output", "acl export -o out", "acl export -o out", "work", "work"},
    Writer{"review --report", "review --report out", "review --report out", "work", "work"},
    Writer{"finding list", "finding list --report out", "finding list --report out", "work", "work"},
    Writer{"group diagnose --report", "group diagnose billing --report out", "group diagnose billing --report out",
           "work", "work"},
    Writer{"group export --output", "group export billing -o out", "group export billing -o out", "work", "work"},
    Writer{"state export --output", "state export -o out", "state export -o out", "work", "work"},
    Writer{"state plan --output", "state plan ../state.yaml -o out", "state plan ../state.yaml -o out", "work", "work"},
    Writer{"backup create", "backup create place -t orders --yes", "backup create place -t orders --yes", "work",
           "work"},
    Writer{"topic purge", "topic purge orders --offset 0:1 --keep-copy --yes",
           "topic purge orders --offset 0:2 --keep-copy --yes", "home/copies", "home/copies"},
    Writer{"topic delete, with the copy that it keeps by itself", "topic delete first --yes",
           "topic delete second --yes", "home/copies", "home/copies"},
    Writer{"cluster snapshot", "cluster snapshot dev one", "cluster snapshot dev two", "home/clusters/dev/snapshots",
           "home/clusters/dev/snapshots"},
    Writer{"backup open", "backup create place -t orders --yes", "backup open place --name opened --yes",
           "home/clusters/opened", "work"},
    Writer{"cluster up, from a backup", "backup create place -t orders --yes", "cluster up opened --from-backup place",
           "home/clusters/opened/node-1", "work"},
#ifdef SAMSA_HAS_WINDOW
    Writer{"the window's picture", "--picture out.png --after 0", "--picture out.png --after 0", "work", "work"},
#endif
    Writer{"use", "use dev", "use local:dev", "home", "home/current-cluster"},
    Writer{"connection set-services", "connection set-services --connect-url http://localhost:1 --yes",
           "connection set-services --connect-url http://localhost:2 --yes", "home", "home/services"},
    Writer{"connection add", "connection add one --servers localhost:1 --yes",
           "connection add two --servers localhost:2 --yes", "home", "home/samsa.db.spare"},
    Writer{"connection add, with a secret", "connection add three --servers localhost:3 $SECRET --yes",
           "connection add four --servers localhost:4 $SECRET --yes", "home", "home/vault"},
    Writer{"mask add", "mask add people value.name --yes", "mask add people value.email --yes", "home",
           "home/samsa.db.spare"},
    Writer{"consume, with a decoder program", "consume orders -e --decoder 'cat -'; true",
           "consume orders -e --decoder cat", "home", "home/decoder-programs"},
    Writer{"cluster up", "cluster status dev", "cluster up other --brokers 1", "home",
           "home/clusters/dev/cluster.json"},
    // A run first empties its reports, so that an old one cannot pass for its own.
    Writer{"cluster run --junit", "version; : >out", "cluster run --junit out --waive no-client -- true", "work",
           "work"},
    Writer{"cluster run --fired", "version; : >out", "cluster run --chaos --fired out --waive no-client -- true",
           "work", "work"},
    Writer{"cluster run --shrink", "version; echo old >out",
           "cluster run --brokers 1 --checkup --chaos=../duplicate.faults --shrink=out -- sh ../send-one", "work",
           "work"},
};

QByteArray contentOf(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The content of a file, or of each file below a folder.
QMap<QString, QByteArray> filesAt(const QString& path) {
    QMap<QString, QByteArray> files;
    if (QFileInfo(path).isFile())
        files.insert(path, contentOf(path));
    for (QDirIterator it(path, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); it.hasNext();) {
        const QString file = it.next();
        files.insert(file, contentOf(file));
    }
    return files;
}

} // namespace

#define VERIFY_CODE(outcome, expected)                                                                                 \
    QVERIFY2((outcome).code == (expected), ((outcome).out + (outcome).err).constData())

class FilesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ClusterHome> m_clusters;
    QString m_root;

    /// Runs a line of the shell in the folder "work". `prefix` comes before the command.
    [[nodiscard]] tests::Outcome samsa(const QString& line, const QString& prefix = {}) const {
        return tests::run(u"sh"_s,
                          {u"-c"_s, u"cd '%1/work' && umask 022 && %2 \"$SAMSA\" %3"_s.arg(m_root, prefix, line)});
    }
    /// The prefix of a command for which this folder is full.
    [[nodiscard]] QString withFull(const QString& folder) const {
        return u"LD_PRELOAD='" SAMSA_FULL_FOLDER_LIBRARY "' SAMSA_TEST_FULL_FOLDER='%1/%2'"_s.arg(m_root, folder);
    }
    void write(const QString& name, const QByteArray& content) const {
        QFile file(m_root + u'/' + name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    void must(const QString& line) const {
        tests::Outcome outcome;
        const bool isDone =
            QTest::qWaitFor([&] { return outcome.code == 0 || (outcome = samsa(line)).code == 0; }, 30'000);
        QVERIFY2(isDone, (line.toUtf8() + ": " + outcome.err).constData());
    }

private slots:
    void initTestCase() {
        m_clusters = std::make_unique<tests::ClusterHome>();
        m_root = QFileInfo(m_clusters->path()).canonicalFilePath();
        QVERIFY(QDir(m_root).mkdir(u"work"_s));
        qputenv("SAMSA_HOME", m_root.toUtf8() + "/home");
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        qputenv("SAMSA", SAMSA_TEST_PROGRAM);
        qputenv("SAMSA_CLUSTER", "dev");
        qputenv("QT_QPA_PLATFORM", "offscreen");
        qputenv("SAMSA_VAULT_PASSWORD_FILE", m_root.toUtf8() + "/password");
        qputenv("SECRET", "--file ../login.properties --secrets vault");
        qputenv("ASAN_OPTIONS", qgetenv("ASAN_OPTIONS") + ":verify_asan_link_order=0");
        write(u"password"_s, "correct horse battery\n");
        write(u"login.properties"_s, "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.username=ada\n"
                                     "sasl.password=staple\n");
        write(u"state.yaml"_s, "topics:\n  planned: {partitions: 1}\n");
        write(u"duplicate.faults"_s, "lose-response Produce --nth 1\n");
        write(u"send-one"_s, "echo one | kcat -P -E -b $BOOTSTRAP_SERVERS -t orders");
        write(u"messages"_s, "{\"text\":\"a\\u001b[2Jb\\u009b2Jc\"}\n{\"text\":\"\xc2\x9b\"}\n{\"text\":\"plain\"}\n");
        write(u"person"_s, "{\"phone\":\"+49 30 5550123\"}\n");
        must(u"cluster up dev --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts()));
        for (const auto& topic : {u"orders"_s, u"notes"_s, u"people"_s, u"first"_s, u"second"_s}) {
            must(u"topic create %1 --partitions 1 --yes"_s.arg(topic));
            must(u"produce %1 <../%2"_s.arg(topic, topic == u"people" ? u"person"_s : u"messages"_s));
        }
        must(u"group reset billing --topic orders --to-latest --yes"_s);
    }
    void cleanupTestCase() { m_clusters.reset(); }

    void aFullDiskFailsTheCommandAndKeepsTheOldContent_data() {
        QTest::addColumn<int>("index");
        for (int i = 0; i < std::ssize(kWriters); ++i)
            QTest::newRow(kWriters.at(static_cast<std::size_t>(i)).name) << i;
    }

    void aFullDiskFailsTheCommandAndKeepsTheOldContent() {
        QFETCH(int, index);
        const Writer& writer = kWriters.at(static_cast<std::size_t>(index));
        QVERIFY(QDir(m_root + u"/work"_s).removeRecursively() && QDir(m_root).mkdir(u"work"_s));
        const auto first = samsa(QString::fromUtf8(writer.first));
        QVERIFY2(first.code == 0 || first.code == 3, first.err.constData()); // A plan that differs exits with 3.
        const QString watched = m_root + u'/' + QString::fromUtf8(writer.watched);
        const auto before = filesAt(watched);
        QVERIFY(!before.isEmpty());
        for (const auto& file : QByteArrayView(writer.name).startsWith("cluster run") ? QStringList() : before.keys())
            QVERIFY2(!QFile::permissions(file).testAnyFlags(QFile::ReadGroup | QFile::ReadOther), qPrintable(file));

        const auto second = samsa(QString::fromUtf8(writer.second), withFull(QString::fromUtf8(writer.folder)));
        QVERIFY2(second.code > 0, (second.out + second.err).constData());
        QVERIFY2(second.err.contains("No space left on device"), (second.out + second.err).constData());
        QCOMPARE(filesAt(watched), before);
        QVERIFY(!QFile::exists(m_root + u"/home/clusters/opened"_s));
    }

    void aPipedImportOnAFullDiskSendsAllOrNothing() {
        must(u"topic create piped --partitions 1 --yes"_s);
        const QString import = u"import - --lines -t piped --yes"_s;
        const auto refused = samsa(import, u"seq 3 | "_s + withFull(u"home"_s));
        QVERIFY2(refused.code > 0 && refused.err.endsWith("No space left on device\n"), refused.err.constData());
        QCOMPARE(samsa(u"consume piped -e"_s).out, "");

        // The kept input serves only to continue after an interruption.
        VERIFY_CODE(samsa(import, u"seq 3 | "_s + withFull(u"home/piped"_s)), 0);
        QCOMPARE(samsa(u"consume piped -e"_s).out, "1\n2\n3\n");
        QVERIFY(filesAt(m_root + u"/home/piped"_s).isEmpty());
    }

    /// The page of all commands is generated from their declarations.
    void everyOptionThatNamesAnOutputHasARow() {
        static const QRegularExpression option(uR"(^  (?:-\w,)?(--[\w-]+)[ =](FILE|DIR|DIRECTORY|FOLDER|PATH)\b)"_s);
        static const QRegularExpression heading(uR"(^##+ `samsa ([a-z -]+)`)"_s);
        const QStringList inputs =
            u"--certificate --chaos --config --consumer-key-file --client-secret-file --file --from-file "
            u"--headers-file --ids "
            "--input --key-file --key-schema --offsets-file --passphrase-file --password-file --private-key-file "
            "--registry-password-file --saved --schema --secret-file --secrets-file --state --to-config --token-file "
            "--url-file --value-file --webhook-file --webhook-headers-file"_s.split(u' ');
        QStringList outputs, rows;
        QString command;
        for (const auto& line : QString::fromUtf8(contentOf(QStringLiteral(SAMSA_COMMANDS_PAGE))).split(u'\n')) {
            if (const auto match = heading.match(line); match.hasMatch())
                command = match.captured(1);
            if (const auto match = option.match(line); match.hasMatch() && !inputs.contains(match.captured(1)))
                outputs.append(command + u' ' + match.captured(1));
        }
        for (const auto& writer : kWriters)
            if (const QString name = QString::fromUtf8(writer.name); name.contains(u" --"))
                rows.append(name);
        outputs.sort();
        rows.sort();
        QVERIFY2(outputs == rows, qPrintable(u"each of these needs a row, or is an input: "_s + outputs.join(u", "_s)));
    }

    void aFullStandardOutputIsAFailure_data() {
        QTest::addColumn<QString>("line");
        for (const auto* line : {"--version",
                                 "--help",
                                 "help topic",
                                 "topic list",
                                 "topic list --json",
                                 "topic create more --plan",
                                 "group export billing",
                                 "group export billing -o /dev/stdout",
                                 "state export",
                                 "consume notes -e",
                                 "search -t notes --text plain",
                                 "search -t notes --text plain --count",
                                 "trace plain",
                                 "sql 'SELECT * FROM notes'",
                                 "watch --once --only offline --state",
                                 "use",
                                 "cluster list",
                                 "cluster status dev --json",
                                 "cluster env dev",
                                 "cluster logs dev",
                                 "cluster --help",
                                 "cluster snapshots dev",
                                 "cluster run --brokers 1 --waive no-client -- \"$SAMSA\" demo --duration 1"})
            QTest::newRow(line) << QString::fromUtf8(line);
    }

    void aFullStandardOutputIsAFailure() {
        QFETCH(QString, line);
        const auto outcome = samsa(line + u" >/dev/full"_s);
        VERIFY_CODE(outcome, 1);
        QVERIFY2(outcome.err.contains("No space left on device"), outcome.err.constData());
    }

    void noMessageOrNameTalksToTheTerminal() {
        must(u"group reset 'a\u009b2Jb\x1b[2J' --topic notes --to-earliest --yes"_s);
        for (const auto& words : QList<QStringList>{{u"sql"_s, u"SELECT value.text FROM notes"_s, u"--format=csv"_s},
                                                    {u"sql"_s, u"SELECT value.text FROM notes"_s, u"--format=json"_s},
                                                    {u"sql"_s, u"SELECT value.text FROM notes"_s},
                                                    u"consume notes -e"_s.split(u' '),
                                                    u"search -t notes --text 2J --decode"_s.split(u' '),
                                                    u"group list"_s.split(u' '),
                                                    u"cluster logs dev"_s.split(u' '),
                                                    {u"group"_s, u"export"_s, u"a\u009b2Jb\x1b[2J"_s},
                                                    u"watch --once --only offline --state"_s.split(u' ')}) {
            tests::TerminalRun terminal(words);
            QVERIFY(terminal.exitCode() >= 0);
            const QByteArray shown = words.join(u' ').toUtf8() + ": " + terminal.screen();
            QVERIFY2(terminal.screen().contains("2J") || words[0] == u"group" || words[0] == u"cluster",
                     shown.constData());
            QVERIFY2(!terminal.screen().contains("\x1b[2J") && !terminal.screen().contains("\xc2\x9b"),
                     shown.constData());
        }
        QVERIFY(samsa(u"sql 'SELECT value.text FROM notes' --format csv"_s).out.contains("a\x1b[2Jb\xc2\x9b"));
    }

    void masksAndLocksOutliveTheDatabase_data() {
        QTest::addColumn<QString>("damage");
        QTest::newRow("emptied") << u": >../home/samsa.db;"_s;
        QTest::newRow("deleted") << u"rm ../home/samsa.db;"_s;
    }

    void masksAndLocksOutliveTheDatabase() {
        QFETCH(QString, damage);
        const QString servers = samsa(u"cluster status dev --json"_s).json()[u"bootstrapServers"].toString();
        if (!samsa(u"connection list"_s).out.contains("shop")) {
            must(u"mask add people value.phone --yes"_s);
            must(u"connection add shop --production --yes --servers "_s + servers);
        }
        const auto read = samsa(u"consume people -e -b "_s + servers, damage);
        QVERIFY2(read.out.contains("phone") && !read.out.contains("5550123"), (read.out + read.err).constData());
        QVERIFY2(read.err.contains("recovered all connections, locks and masks"), read.err.constData());
        QVERIFY(!samsa(u"connection list"_s).err.contains("recovered"));

        for (const auto& change :
             {QString(u"topic delete notes --yes -b "_s + servers), u"cluster fault dev kill 1"_s}) {
            const auto refused = samsa(change, damage);
            QVERIFY2(refused.code > 0 && refused.err.contains("marked production"), refused.err.constData());
        }
    }

    void theWindowTellsOfARecoveryOnce() {
#ifndef SAMSA_HAS_WINDOW
        QSKIP("This build has no window.");
#endif
        const QString home = m_root + u"/recovered"_s, door = m_root + u"/door"_s;
        VERIFY_CODE(samsa(u"connection add shop --servers localhost:1 --yes"_s, u"SAMSA_HOME='%1'"_s.arg(home)), 0);
        write(u"recovered/samsa.db"_s, "");
        QProcess window;
        window.start(u"env"_s, {u"SAMSA_HOME="_s + home, u"SAMSA_STATE_DOOR="_s + door, u"LANGUAGE=en"_s,
                                QStringLiteral(SAMSA_TEST_PROGRAM)});
        const auto shown = [&door] {
            QLocalSocket socket;
            socket.connectToServer(door);
            if (socket.waitForConnected() && socket.write("\n") == 1)
                while (!socket.canReadLine() && socket.waitForReadyRead()) {
                }
            return socket.isOpen() ? socket.readLine() : QByteArray();
        };
        QByteArray state;
        const auto showsRepair = [&] {
            state = shown();
            return state.contains("Samsa has repaired its database");
        };
        QTRY_VERIFY2_WITH_TIMEOUT(showsRepair(), (state + window.readAllStandardError()).constData(), 30'000);
        QVERIFY2(state.contains("recovered all connections, locks and masks"), state.constData());
        QVERIFY(!QFile::exists(home + u"/samsa.db.report-window"_s));
        window.kill();
        QVERIFY(window.waitForFinished());
    }
};

SAMSA_TEST(FilesTest)
#include "files_test.moc"
