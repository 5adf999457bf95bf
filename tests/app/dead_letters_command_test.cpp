// Dead letters on the command line: their masks, their causes, and how a terminal shows them.
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

class DeadLettersCommandTest : public QObject {
    Q_OBJECT

    static constexpr const char* kIban = "DE44500105175407324931";
    std::optional<tests::ClusterHome> m_home;
    QTemporaryDir m_files;
    int m_otherPort = 0; ///< That of the cluster that is started last.

    static tests::Outcome run(const QString& line) { return tests::samsa(QProcess::splitCommand(line)); }
    static QByteArray printed(const QString& line) {
        const auto done = run(line);
        return (done.code == 0 ? QByteArray() : "failed: ") + done.out + done.err;
    }
    static QByteArray onTerminal(const QString& line) {
        tests::TerminalRun terminal(QProcess::splitCommand(line));
        return terminal.exitCode() == 0 ? terminal.screen() : "failed: " + terminal.screen();
    }
    static QByteArray letter(const QString& origin, int offset, const QString& exception, const QString& iban) {
        QJsonArray headers{QJsonObject{{u"key"_s, u"source"_s}, {u"value"_s, u"web"_s}}};
        for (const auto& [name, value] : {std::pair(u"topic"_s, origin),
                                          {u"partition"_s, u"0"_s},
                                          {u"offset"_s, QString::number(offset)},
                                          {u"connector.name"_s, u"ledger"_s},
                                          {u"exception.class.name"_s, u"shop."_s + exception},
                                          {u"exception.message"_s, u"No account "_s + iban},
                                          {u"exception.stacktrace"_s, u"at Ledger.book "_s + iban}})
            headers.append(QJsonObject{{u"key"_s, QString(u"__connect.errors."_s + name)}, {u"value"_s, value}});
        const QJsonObject message{{u"key"_s, u"order-%1"_s.arg(offset)},
                                  {u"value"_s, uR"({"iban":"%1"})"_s.arg(iban)},
                                  {u"headers"_s, headers}};
        return QJsonDocument(message).toJson(QJsonDocument::Compact) + '\n';
    }
    void import(const QString& topic, const QByteArray& lines) {
        QFile file(m_files.filePath(topic + u".jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(lines) == lines.size() && file.flush());
        const auto done = tests::samsa({u"import"_s, file.fileName(), u"-t"_s, topic, u"-c"_s, u"dev"_s, u"--yes"_s});
        QVERIFY2(done.code == 0, done.err);
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        for (const auto& cluster :
             {u"dev --topic orders:1,visits:1,visits.DLT:1,rejects:1,money:1,blobs:1"_s, u"other"_s}) {
            m_otherPort = tests::ClusterHome::freePorts();
            const auto up = run(u"cluster up %1 --brokers 1 --port %2"_s.arg(cluster).arg(m_otherPort));
            QVERIFY2(up.code == 0, up.err);
        }
        import(u"rejects"_s, letter(u"orders"_s, 7, u"NoAccount"_s, QLatin1String(kIban)) +
                                 letter(u"visits"_s, 8, u"Late"_s, u"OPEN-12345"_s));
        import(u"visits.DLT"_s, letter(u"visits"_s, 1, u"Late"_s, u"a"_s) + letter(u"visits"_s, 2, u"Late"_s, u"b"_s) +
                                    letter(u"visits"_s, 3, u"Broken"_s, u"c"_s));
        QCOMPARE(run(u"mask add orders value.iban=last4 -c dev --yes"_s).code, 0);
    }
    void cleanupTestCase() { m_home.reset(); }

    void masksFollowTheHeader_data() {
        QTest::addColumn<QString>("line");
        for (const char* line : {"consume rejects --json", "consume rejects", "topic search rejects --json",
                                 "sql \"SELECT value, headers FROM rejects\"", "topic dead-letters rejects"})
            QTest::newRow(line) << QString::fromUtf8(line);
    }
    void masksFollowTheHeader() {
        QFETCH(const QString, line);
        const QByteArray shown = printed(line + u" -c dev"_s);
        QVERIFY2(!shown.contains(kIban) && shown.contains("**4931") && shown.contains("OPEN-12345"), shown);
    }

    void queriesSeeOnlyTheSubstitute() {
        const QString count = u"sql \"SELECT count(*) AS n FROM rejects WHERE iban = '%1'\" --json -c dev"_s;
        QCOMPARE(run(count.arg(QLatin1String(kIban))).out, "{\"n\":0}\n");
        const auto found = run(count.arg(u"******************4931"_s));
        QCOMPARE(found.out, "{\"n\":1}\n");
        QVERIFY2(found.err.contains("dead letters of masked topics"), found.err);
        QVERIFY(printed(u"consume rejects --show-originals -c dev"_s).contains(kIban));
        QVERIFY(!printed(u"consume visits.DLT -c dev"_s).contains("mask"));
    }

    void copiesAndBackupsAreMasked() {
        const QByteArray plan = printed(u"replay rejects -c dev --to-cluster other --create-topics --yes"_s);
        QVERIFY2(!plan.startsWith("failed") && plan.contains("dead letters of masked topics"), plan);
        const QString folder = m_files.filePath(u"backup"_s);
        for (const auto& line : {u"backup create %1 -t rejects --masked -c dev --yes"_s,
                                 u"backup restore %1 --rename rejects=restored -c other --yes"_s}) {
            const QByteArray done = printed(line.arg(folder));
            QVERIFY2(!done.startsWith("failed"), done);
        }
        for (const auto& topic : {u"rejects"_s, u"restored"_s}) {
            const QByteArray copy = printed(u"consume %1 --json -c other"_s.arg(topic));
            QVERIFY2(!copy.contains(kIban) && copy.contains("**4931") && copy.contains("OPEN-12345"), copy);
        }
    }

    void anUnmaskedBackupIsAudited() {
        const auto backUp = [this](const QString& place, const QString& options) {
            return printed(u"backup create %1 %2 -c dev --yes"_s.arg(m_files.filePath(place), options));
        };
        const QByteArray refused = backUp(u"refused"_s, u"-t rejects"_s);
        QVERIFY2(refused.startsWith("failed") && refused.contains("--show-originals"), refused);
        const QByteArray done = backUp(u"plain"_s, u"-t rejects -t visits.DLT --show-originals"_s);
        QVERIFY2(!done.startsWith("failed") && done.count("holds dead letters of masked topics") == 1, done);
        QVERIFY(printed(u"audit list --json"_s).contains("a backup in"));
        QVERIFY(backUp(u"unmasked"_s, u"-t visits --masked"_s).contains("have no masking rules"));
    }

    void causesAreCounted() {
        const QByteArray sent = printed(u"replay visits.DLT --to-original --limit 1 -c dev --yes"_s);
        QVERIFY2(!sent.startsWith("failed"), sent);
        const auto answer = QJsonDocument::fromJson(run(u"dead-letters visits --json -c dev"_s).out);
        QStringList causes;
        for (const QJsonValue cause : answer[u"causes"].toArray()) {
            QStringList cells;
            for (const auto* column : {u"cause", u"count", u"open", u"unknown", u"origin", u"group"})
                cells.append(cause[QStringView(column)].toVariant().toString());
            causes.append(cells.join(u' '));
        }
        QCOMPARE(causes, (QStringList{u"shop.Late 2 1 1 visits ledger"_s, u"shop.Broken 1 1 0 visits ledger"_s}));
        QCOMPARE(answer[u"examples"][0][u"offset"].toInt(), 1);
        QVERIFY(answer[u"notes"].toArray().last().toString().contains(u"samsa replay visits.DLT --to-original -c dev"));
        const auto topics = QJsonDocument::fromJson(run(u"topic dead-letters --json -c dev"_s).out)[u"topics"];
        QCOMPARE(topics.toArray().size(), 1);
        QCOMPARE(topics[0][u"messages"][u"value"].toInt(), 4); // The import's transaction has left a marker.
        QCOMPARE(topics[0][u"messages"][u"certainty"].toString(), u"at-most"_s);
        QCOMPARE(topics[0][u"open"][u"value"].toInt(), 2);
    }

    void aTerminalShowsCauseAndOrigin() {
        const QByteArray screen = onTerminal(u"consume visits.DLT -c dev"_s);
        QVERIFY2(screen.contains("headers source=web\r\n  failed in visits  partition 0  offset 3  connector ledger\r\n"
                                 "  cause Broken: No account c\r\n"),
                 screen);
    }

    void aSearchOnATerminalIsForPeople() {
        import(u"blobs"_s, R"({"value":"CJYBEgNhYmP//g==","valueEncoding":"base64"})"
                           "\n");
        const QByteArray screen = onTerminal(u"search blobs --text abc -c dev"_s);
        for (const char* text : {"blobs  partition 0  offset 0", "--schema FILE", "done: 1 match in 1 message"})
            QVERIFY2(!screen.startsWith("failed") && screen.contains(text), screen);
        const QByteArray json = onTerminal(u"search blobs --text abc --json -c dev"_s);
        QVERIFY2(json.contains(R"("valueEncoding":"base64")") && json.contains("add --decode"), json);
        const auto piped = run(u"search blobs --text abc -c dev"_s);
        QVERIFY2(piped.out.startsWith('{') && !piped.err.contains("--decode"), piped.out + piped.err);
    }

    void aTerminalShowsTimesAndScales() {
        import(u"money"_s, "{\"key\":\"a\",\"value\":\"{\\\"total\\\":171.7}\"}\n");
        const QString query = u"sql \"SELECT max(timestamp), sum(total::decimal(9,2) * 2) FROM money\" -c dev"_s;
        const QString screen = QString::fromUtf8(onTerminal(query));
        QVERIFY2(screen.contains(QRegularExpression(uR"(\d{4}-\d\d-\d\d [\d:.]+ +343\.40\r)"_s)), qPrintable(screen));
        QVERIFY(QString::fromUtf8(run(query).out).contains(QRegularExpression(uR"(\d{13} +343\.4\n)"_s)));
    }

    /// It is the last test, because it locks the other cluster.
    void allowedMasksCoverMessagesOutsideTheSample() {
        for (const auto& line : {u"topic create mixed --partitions 1 -c dev --yes"_s,
                                 u"topic create mixed --partitions 1 -c other --yes"_s,
                                 uR"(topic send mixed "{"""email""":"""ann@shop.test"""}" -c other --yes)"_s,
                                 u"connection add shop --servers 127.0.0.1:%1 --production --yes"_s.arg(m_otherPort),
                                 u"mask add mixed value.email -c shop --unlock shop --yes"_s})
            QVERIFY2(run(line).code == 0, qPrintable(line));
        const QByteArray padding = QByteArray("{\"n\":1}\n").repeated(3000);
        import(u"mixed"_s, padding + run(u"consume mixed -c shop"_s).out + padding);
        const auto copied = run(u"replay mixed -c dev --to-cluster shop --unlock shop --allow masked"_s);
        QVERIFY2(copied.code == 0 && copied.err.contains("take the substitutes for real"), copied.err);
        const int entry =
            QJsonDocument::fromJson(run(u"audit list --json -c shop"_s).out)[u"entries"][0][u"id"].toInt();
        QVERIFY(printed(u"audit show %1 -c shop"_s.arg(entry)).contains("--allow masked"));
    }
};

SAMSA_TEST(DeadLettersCommandTest)
#include "dead_letters_command_test.moc"
