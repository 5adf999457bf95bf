// Colleagues with their own profiles and logins send the same dead letters again. kcat reads what has arrived.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTest>
#include <csignal>

using namespace Qt::StringLiterals;

class ResendRecordTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    std::optional<tests::ClusterHome> m_home;
    QTemporaryDir m_profiles;
    QString m_servers;
    QString m_topic; ///< Each test has its own, a dead-letter topic for it, and a group of the same name.

    [[nodiscard]] QString loginOf(const QString& user) const {
        return u"%1/clusters/dev/security/%2.conf"_s.arg(m_home->path(), user);
    }
    /// `who` is a login, followed by the name of a computer, as in "admin@laptop". %1 in `line` is the topic.
    void start(QProcess& process, const QString& who, QString line) const {
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_s, m_profiles.filePath(who));
        process.setProcessEnvironment(environment);
        process.start(QStringLiteral(SAMSA_TEST_PROGRAM), line.replace(u"%1"_s, m_topic).split(u' ')
                                                              << u"-b"_s << m_servers << u"-F"_s
                                                              << loginOf(who.section(u'@', 0, 0)));
    }
    static tests::Outcome finish(QProcess& process) {
        process.closeWriteChannel();
        const int code = process.waitForFinished(2 * kWaitMs) ? process.exitCode() : -1;
        return {code, process.readAllStandardOutput(), process.readAllStandardError()};
    }
    [[nodiscard]] tests::Outcome run(const QString& who, const QString& line, const QByteArray& input = {}) const {
        QProcess process;
        start(process, who, line);
        process.write(input);
        return finish(process);
    }
    [[nodiscard]] bool change(const QString& line, const QByteArray& input = {}) const {
        const auto done = run(u"admin"_s, line + u" -y"_s, input);
        if (done.code != 0)
            qWarning() << done.err;
        return done.code == 0;
    }
    [[nodiscard]] tests::Outcome sendBack(const QString& who, const QString& options = {}) const {
        return run(who, QString(u"replay %1.DLT --to-original -y "_s + options).trimmed());
    }
    [[nodiscard]] QByteArrayList read(const QString& topic, const QString& options = {}) const {
        const QString line = u"-Cqe -X fetch.wait.max.ms=10 -b %1 -t %2 %3"_s.arg(m_servers, topic, options);
        auto lines = tests::run(u"kcat"_s, line.split(u' ', Qt::SkipEmptyParts) << u"-F"_s << loginOf(u"admin"_s))
                         .out.split('\n');
        lines.removeAll(QByteArray());
        return lines;
    }

    /// The originals of these letters are gone, unless `offset` is that of a message that was sent again.
    [[nodiscard]] QByteArray letter(const QByteArray& value, qint64 offset) const {
        const QJsonObject headers{{u"kafka_dlt-original-topic"_s, m_topic},
                                  {u"kafka_dlt-original-partition"_s, u"0"_s},
                                  {u"kafka_dlt-original-offset"_s, QString::number(offset)},
                                  {u"kafka_dlt-original-consumer-group"_s, m_topic}};
        const QJsonObject message{{u"value"_s, QString::fromUtf8(value)}, {u"headers"_s, headers}};
        return QJsonDocument(message).toJson(QJsonDocument::Compact) + '\n';
    }
    [[nodiscard]] bool add(const QByteArray& letters, const QString& suffix = u".DLT"_s) const {
        return change(u"import - --without-transactions -t %1"_s + suffix, letters);
    }
    /// Returns their values.
    [[nodiscard]] QByteArrayList addLetters(int count, int first = 0) const {
        QByteArrayList values;
        QByteArray lines;
        for (int i = first; i < first + count; ++i)
            lines += letter(values.emplace_back("order-" + QByteArray::number(i)), 1'000'000 + i);
        return add(lines) ? values : QByteArrayList{"not added"};
    }
    /// The counts of open, waiting, read, failed-again and unknown messages, as a third computer sees them.
    [[nodiscard]] QString outcomes() const {
        const QJsonValue cause = run(u"admin@viewer"_s, u"topic dead-letters %1 --json"_s).json()[u"causes"][0];
        QStringList counts;
        for (const auto* column : {u"open", u"waiting", u"read", u"failedAgain", u"unknown"})
            counts << QString::number(cause[QStringView(column)].toInt(-1));
        return counts.join(u' ');
    }
    [[nodiscard]] bool commit(const QString& suffix, int offset) const {
        return change(u"group reset %1"_s + suffix + u" --allow skipping --set %1"_s + suffix + u":0="_s +
                      QString::number(offset));
    }
    [[nodiscard]] bool allowAlice(const QString& resources) const {
        return change(u"acl add alice --prefixed --operation Read --operation Write "_s + resources);
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"localhost:%1"_s.arg(port);
        const auto up = tests::samsa(u"cluster up dev --brokers 1 --secure --port %1"_s.arg(port).split(u' '));
        QVERIFY2(up.code == 0, up.err);
    }
    void init() {
        m_topic = QString::fromUtf8(QTest::currentTestFunction()) + QString::fromUtf8(QTest::currentDataTag());
        QVERIFY(change(u"topic create %1 --partitions 1"_s) && change(u"topic create %1.DLT --partitions 1"_s));
    }
    void cleanupTestCase() { m_home.reset(); }

    void aColleagueSendsOnlyWhatIsOpen() {
        const auto values = addLetters(3);
        const auto first = sendBack(u"admin"_s, u"--limit 2"_s);
        QVERIFY2(first.code == 0 && first.err.contains("will create the topic __samsa_resends"), first.err);
        const auto rest = sendBack(u"admin@laptop"_s);
        QVERIFY2(!rest.err.contains("will create"), rest.err);
        QVERIFY2(rest.code == 0 && rest.err.contains("2 dead letters are left out because admin already sent"),
                 rest.err);
        const auto none = sendBack(u"admin"_s);
        QVERIFY2(none.code == 0 && none.err.contains("no open dead letter"), none.err);
        QCOMPARE(read(m_topic), values);
        QCOMPARE(sendBack(u"admin"_s, u"--include-sent"_s).code, 0);
        QCOMPARE(read(m_topic), values + values);

        const QByteArray record = read(u"__samsa_resends"_s, u"-K ="_s).join();
        QVERIFY2(record.contains(m_topic.toUtf8()) && !record.contains("order-"), record);
        QVERIFY(!run(u"admin"_s, u"topic list"_s).out.contains("__samsa_resends"));
    }

    void runsThatStartTogetherSendEachLetterOnce_data() {
        QTest::addColumn<int>("count");
        QTest::newRow("Few") << 20;
        QTest::newRow("Many") << 3000;
    }
    void runsThatStartTogetherSendEachLetterOnce() {
        QFETCH(const int, count);
        const auto values = addLetters(count);
        std::array<QProcess, 3> runs;
        for (std::size_t i = 0; i < runs.size(); ++i)
            start(runs[i], u"admin@%1"_s.arg(i), u"replay %1.DLT --to-original -y"_s);
        for (auto& each : runs) {
            const auto ended = finish(each);
            QVERIFY2(ended.code == 0, ended.err);
        }
        QCOMPARE(read(m_topic), values);
    }

#ifndef Q_OS_WIN
    void aFencedRunSaysWhoSentTheRest() {
        const auto values = addLetters(300);
        QProcess slow;
        start(slow, u"admin@slow"_s, u"replay %1.DLT --to-original --rate 1 -y"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!read(m_topic, u"-X isolation.level=read_uncommitted"_s).isEmpty(), kWaitMs);
        const auto pid = static_cast<pid_t>(slow.processId());
        QCOMPARE(::kill(pid, SIGSTOP), 0);
        const auto fast = sendBack(u"admin"_s);
        QCOMPARE(::kill(pid, SIGCONT), 0);
        QVERIFY2(fast.code == 0, fast.err);
        const auto fenced = finish(slow);
        QVERIFY2(fenced.code == 0 && fenced.err.contains("left out because admin already sent them"), fenced.err);
        QVERIFY2(!fenced.err.contains(": 0 messages arrived"), fenced.err);
        QCOMPARE(read(m_topic), values);
    }
#endif

    void aRunWaitsForTheEndOfTheRecord() {
        const auto values = addLetters(2);
        QCOMPARE(sendBack(u"admin"_s, u"--limit 1"_s).code, 0);
        QProcess other;
        other.start(u"kcat"_s,
                    u"-P -t __samsa_resends -K = -X transactional.id=other -b %1 -F"_s.arg(m_servers).split(u' ')
                        << loginOf(u"admin"_s));
        other.write(QByteArray("other=" + QByteArray(9000, 'x') + '\n').repeated(2)); // kcat reads in blocks.
        QTRY_VERIFY_WITH_TIMEOUT(
            read(u"__samsa_resends"_s, u"-X isolation.level=read_uncommitted -f %k\\n"_s).contains("other"), kWaitMs);
        QProcess waiting;
        start(waiting, u"admin@laptop"_s, u"replay %1.DLT --to-original -y"_s);
        QByteArray said;
        QTRY_VERIFY_WITH_TIMEOUT(said.append(waiting.readAllStandardError()).contains("transaction is open in __samsa"),
                                 kWaitMs);
        QCOMPARE(read(m_topic), values.first(1));
        QCOMPARE(finish(other).code, 0);
        QCOMPARE(finish(waiting).code, 0);
        QCOMPARE(read(m_topic), values);
    }

    void everyResendHasAnOutcome() {
        QCOMPARE(addLetters(4).size(), 4);
        QVERIFY(change(u"topic create %1-retry-0 --partitions 1"_s));
        QCOMPARE(sendBack(u"admin"_s, u"--limit 3"_s).code, 0);
        QCOMPARE(outcomes(), u"1 0 0 0 3"_s); // The group has never committed.
        QVERIFY(commit({}, 1));
        QCOMPARE(outcomes(), u"1 2 1 0 0"_s);
        QVERIFY(add(letter("order-1", 1), u"-retry-0"_s) && commit({}, 3));
        QCOMPARE(outcomes(), u"1 1 2 0 0"_s);
        QVERIFY(add(letter("order-1", 1)) && commit(u"-retry-0"_s, 1));
        QCOMPARE(outcomes(), u"1 0 2 1 0"_s);
        for (const QJsonValue listed : run(u"admin"_s, u"topic dead-letters --json"_s).json()[u"topics"].toArray())
            QVERIFY(listed[u"topic"] != QString(m_topic + u".DLT"_s) || listed[u"open"][u"value"] == 2);

        const auto again = sendBack(u"admin@laptop"_s, u"--json"_s);
        QVERIFY2(again.err.contains("2 messages are waiting for " + m_topic.toUtf8()), again.err);
        QCOMPARE(again.json()[u"outcomes"][u"waiting"].toInt(), 2);
        QCOMPARE(read(m_topic).join(' '), "order-0 order-1 order-2 order-3 order-1");
        QCOMPARE(outcomes(), u"0 2 2 0 0"_s);
    }

    void theOnlyReaderIsTheGroupThatALetterDoesNotName() {
        QVERIFY(add(letter("order-0", 1'000'000).replace("kafka_dlt-original-consumer-group", "other")));
        QCOMPARE(sendBack(u"admin"_s).code, 0);
        QCOMPARE(outcomes(), u"0 0 0 0 1"_s);
        QVERIFY(commit({}, 1));
        QCOMPARE(outcomes(), u"0 0 1 0 0"_s);
        QVERIFY(change(u"group reset %1-audit --allow skipping --set %1:0=1"_s));
        QCOMPARE(outcomes(), u"0 0 0 0 1"_s);
    }

    void anOpenTransactionMayHideANewLetter() {
        QCOMPARE(addLetters(1).size(), 1);
        QVERIFY(sendBack(u"admin"_s).code == 0 && commit({}, 1));
        QCOMPARE(outcomes(), u"0 0 1 0 0"_s);
        QProcess other;
        other.start(u"kcat"_s,
                    u"-P -t %1.DLT -K = -X transactional.id=open -b %2 -F"_s.arg(m_topic, m_servers).split(u' ')
                        << loginOf(u"admin"_s));
        other.write(QByteArray("other=" + QByteArray(9000, 'x') + '\n').repeated(2)); // kcat reads in blocks.
        QTRY_VERIFY_WITH_TIMEOUT(
            read(m_topic + u".DLT"_s, u"-X isolation.level=read_uncommitted -f %k\\n"_s).contains("other"), kWaitMs);
        QVERIFY(add(letter("order-0", 0)));
        QCOMPARE(outcomes(), u"0 0 0 0 1"_s);
        QCOMPARE(finish(other).code, 0);
        QCOMPARE(outcomes(), u"0 0 0 1 0"_s);
    }

    void restoredLettersStaySent() {
        const auto values = addLetters(4);
        QCOMPARE(sendBack(u"admin"_s, u"--limit 2"_s).code, 0);
        QVERIFY(change(u"topic delete %1.DLT"_s) && change(u"undo"_s));
        for (int run = 0; run < 3; ++run)
            QCOMPARE(sendBack(u"admin"_s, u"--limit 1"_s).code, 0);
        QCOMPARE(read(m_topic), values);
    }

    void onlyAFencedRunPromisesNoDuplicates() {
        QCOMPARE(addLetters(2).size(), 2);
        QVERIFY(sendBack(u"admin"_s, u"--limit 1"_s).err.contains("exactly once"));
        const auto plain = sendBack(u"admin"_s, u"--without-transactions"_s);
        QVERIFY2(plain.err.contains("none is missing") && !plain.err.contains("none was sent twice"), plain.err);
    }

    void aLoginThatCannotCheckNeedsConsent() {
        const auto values = addLetters(1);
        QCOMPARE(sendBack(u"admin"_s).code, 0);
        QVERIFY(allowAlice(u"--topic %1.DLT"_s) && change(u"topic set %1 cleanup.policy=compact --allow data-loss"_s));
        QVERIFY(change(u"acl add alice --operation Write --operation DescribeConfigs --topic %1"_s));
        QVERIFY(change(u"acl add alice --operation Describe --topic __samsa_resends"_s));
        QVERIFY(add(letter("keyed", 7).replace("\"value\"", "\"key\":\"k\",\"value\"")));
        const auto refused = sendBack(u"alice"_s, u"--offsets 0:1"_s);
        for (const char* text : {"others have already sent may be sent again", "duplicates", "overwriting"})
            QVERIFY2(refused.code == 3 && refused.err.contains(text), refused.err);
        QCOMPARE(read(m_topic), values);
        const auto sent = sendBack(u"alice"_s, u"--offsets 0:1 --allow duplicates --allow overwriting"_s);
        QVERIFY2(sent.code == 0 && !sent.err.contains("none was sent twice"), sent.err);
        QCOMPARE(read(m_topic), values + QByteArrayList{"keyed"});
        QVERIFY(change(u"acl remove alice --operation Describe --topic __samsa_resends"_s));
    }

    void aResendThatWasDeletedUnreadIsNotRead() {
        QCOMPARE(addLetters(3).size(), 3);
        QCOMPARE(sendBack(u"admin"_s).code, 0);
        QVERIFY(commit({}, 1));
        QCOMPARE(outcomes(), u"0 2 1 0 0"_s);
        QVERIFY(change(u"topic purge %1"_s));
        QCOMPARE(outcomes(), u"0 0 1 0 2"_s);
        const auto listed = run(u"admin"_s, u"topic dead-letters %1"_s);
        const QByteArray said = listed.out + listed.err;
        QVERIFY2(said.contains("--include-sent --offsets 0:1,0:2"), said);
        QCOMPARE(sendBack(u"admin"_s, u"--include-sent --offsets 0:1"_s).code, 0);
        QVERIFY(commit({}, 5)); // The marker of the first run is at offset 3.
        QCOMPARE(outcomes(), u"0 0 2 0 1"_s);
    }

    void entriesEndWithTheirLetters() {
        const auto tombstones = [this] {
            return read(u"__samsa_resends"_s, u"-Z -K ="_s).removeIf([this](const QByteArray& line) {
                return line.startsWith(m_topic.toUtf8()) && line.endsWith("=NULL");
            });
        };
        auto values = addLetters(1);
        QCOMPARE(sendBack(u"admin"_s).code, 0);
        QVERIFY(change(u"topic delete %1.DLT"_s) && change(u"topic create %1.DLT --partitions 1"_s));
        values += addLetters(1);
        QCOMPARE(sendBack(u"admin"_s).code, 0);
        QCOMPARE(tombstones(), 0); // The earlier topic may yet be restored.
        QVERIFY(change(u"topic purge %1.DLT"_s));
        values += addLetters(1, 1);
        QCOMPARE(sendBack(u"admin"_s).code, 0);
        QCOMPARE(tombstones(), 1);
        QCOMPARE(read(m_topic), values);
    }

    void aRestrictedLoginKeepsItsOwnRecord() {
        auto values = addLetters(2);
        QVERIFY(allowAlice(u"--topic %1"_s));
        const auto sent = sendBack(u"alice"_s);
        for (const char* text : {"Read and Write on the topic __samsa_resends", "not allowed to use transactions",
                                 "others have already sent may be sent again"})
            QVERIFY2(sent.code == 0 && sent.err.contains(text), sent.err);
        QVERIFY(sendBack(u"alice"_s).err.contains("no open dead letter"));
        QCOMPARE(outcomes(), u"2 0 0 0 0"_s);

        QVERIFY(change(u"acl add alice --prefixed --operation Write --transactional-id samsa-replay-"_s) &&
                change(u"acl add alice --prefixed --operation All --group samsa-replay- --topic __samsa_resends"_s));
        values += addLetters(1, 2);
        const auto shared = sendBack(u"alice"_s);
        QVERIFY2(shared.code == 0 && !shared.err.contains("Only this computer"), shared.err);
        QCOMPARE(outcomes(), u"2 0 0 0 1"_s);
        QCOMPARE(read(m_topic), values);
        QVERIFY(change(u"acl add alice --deny --operation Write --topic __samsa_resends"_s));
    }

    void aCommitWithoutAnAnswerReachesTheLocalRecord() {
        const auto values = addLetters(2);
        QVERIFY(allowAlice(u"--topic %1"_s) &&
                change(u"acl add alice --prefixed --operation All --group samsa-replay-"_s) &&
                change(u"acl add alice --prefixed --operation Write --transactional-id samsa-replay-letters:%1"_s));
        QVERIFY(QFile::copy(loginOf(u"alice"_s), loginOf(u"shop"_s)));
        QFile login(loginOf(u"shop"_s));
        QVERIFY(login.open(QIODevice::Append));
        login.write("\nclient.id=shop\n"); // Faults spare Samsa's own client ID.
        login.close();
        const QString fault = u"cluster fault dev error EndTxn UNKNOWN_SERVER_ERROR --after --client shop --nth 1"_s;
        QCOMPARE(tests::samsa(fault.split(u' ')).code, 0);
        const auto sent = sendBack(u"shop"_s);
        QVERIFY2(sent.code == 0 && sent.err.contains("Only this computer") && sent.err.contains("was interrupted"),
                 sent.err);
        QVERIFY(sendBack(u"shop"_s).err.contains("no open dead letter"));
        QCOMPARE(read(m_topic), values);
    }

    void aRewindTakesTheRecordAlong_data() {
        QTest::addColumn<QString>("who");
        QTest::newRow("Shared") << u"admin"_s;
        QTest::newRow("Local") << u"alice"_s;
    }
    void aRewindTakesTheRecordAlong() {
        QFETCH(const QString, who);
        const auto values = addLetters(2);
        QVERIFY(allowAlice(u"--topic %1"_s));
        QCOMPARE(tests::samsa({u"cluster"_s, u"snapshot"_s, u"dev"_s, who}).code, 0);
        QCOMPARE(sendBack(who).code, 0);
        QCOMPARE(tests::samsa({u"cluster"_s, u"rewind"_s, u"dev"_s, who}).code, 0);
        QCOMPARE(read(m_topic), QByteArrayList());
        const auto sent = sendBack(who);
        QVERIFY2(sent.code == 0, sent.err);
        QCOMPARE(read(m_topic), values);
    }
};

SAMSA_TEST(ResendRecordTest)
#include "resend_record_test.moc"
