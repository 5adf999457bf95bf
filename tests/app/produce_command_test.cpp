// `samsa produce` on a real cluster. kcat reads what has arrived.
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>
#include <csignal>

using namespace Qt::StringLiterals;

class ProduceCommandTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    QString m_servers;

    static tests::Outcome command(const QString& line, const QByteArray& input = {}) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' '), input);
    }
    static bool create(const QString& topic) {
        return command(u"topic create %1 --partitions 1 -y -c dev"_s.arg(topic)).code == 0;
    }
    static bool createCompacted(const QString& topic, int partitions) {
        const QString line = u"topic create %1 --partitions %2 --set cleanup.policy=compact -y -c dev"_s;
        return command(line.arg(topic).arg(partitions)).code == 0;
    }
    /// The partitions and keys whose newest message is not a tombstone.
    [[nodiscard]] QByteArrayList liveKeys(const QString& topic) const {
        QByteArrayList live;
        for (const auto& line : stored(topic, u"%p %k %S"_s).split('\n')) {
            const QByteArray key = line.left(line.lastIndexOf(' '));
            live.removeAll(key);
            if (!line.isEmpty() && !line.endsWith(" -1"))
                live.append(key);
        }
        return live;
    }
    /// One line for each message. A null key or value is NULL, and its size is -1.
    [[nodiscard]] QByteArray stored(const QString& topic, const QString& format = u"%k=%s"_s) const {
        return tests::run(u"kcat"_s, u"-CqeZ -X fetch.wait.max.ms=10 -b %1 -t %2 -f"_s.arg(m_servers, topic).split(u' ')
                                         << format + u'\n')
            .out;
    }

    /// The first option --only-lines that the text advises.
    static QString adviceIn(const QByteArray& text) {
        const QRegularExpression option(uR"(again with --only-lines '?([^'\s]+))"_s);
        return u" --only-lines "_s + option.match(QString::fromUtf8(text)).captured(1);
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"127.0.0.1:%1"_s.arg(port);
        const auto up = command(u"cluster up dev --brokers 1 --registry --port %1"_s.arg(port));
        QVERIFY2(up.code == 0, up.err);
    }
    void cleanupTestCase() { m_home.reset(); }

    void linesBecomeMessages_data() {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QByteArray>("input");
        QTest::addColumn<QByteArray>("messages");
        const auto row = [](const char* topic, const char* options, const char* input, const char* messages) {
            QTest::newRow(topic) << QString::fromUtf8(options) << QByteArray(input) << QByteArray(messages);
        };
        row("windows", "-z zstd", "\xEF\xBB\xBFone\r\n\r\n{{two}}", "-1|3|one|\n-1|7|{{two}}|\n");
        row("separator", "-K :: -H h=1 -p 0", "a::x::y\nb::\n", "1|4|x::y|h=1\n1|0|NULL|h=1\n");
        row("objects", "-K :", "{\"id\":1}:{\"a\":2}\n{\"}:\":{\"b\":1}}:x\n", "8|7|{\"a\":2}|\n14|1|x|\n");
        row("quoted", "-K ,", "[1,2],x\n\"a\\\",b\",y\n", "5|1|x|\n7|1|y|\n");
        row("brackets", "-K :", "[a:b]:c\n", "2|4|b]:c|\n");
        row("tombstones", "-K \\t -Z", "a\t\n\tx\n", "1|-1|NULL|\n-1|1|x|\n");
        row("fixed", "--key abc -Z", "x\n\n", "3|1|x|\n3|-1|NULL|\n");
        row("console", "--property parse.key=true --property key.separator== --property null.marker=NIL",
            "a=NIL\nbb=x\n", "1|-1|NULL|\n2|1|x|\n");
        row("colons", "-H source:web -H signature:YWI=", "x\n", "-1|1|x|source=web,signature=YWI=\n");
        row("poison", "-p 0", "{\"id\": 1\n", "-1|8|{\"id\": 1|\n");
        row("pieces", "--format text", "{\n}\n", "-1|1|{|\n-1|1|}|\n");
        row("chosen", "--only-lines 2,4-", "a\nb\nc\nd\n", "-1|1|b|\n-1|1|d|\n");
        row("bytes", "--format base64", "YQpi\n", "-1|3|a\nb|\n");
    }
    void linesBecomeMessages() {
        QFETCH(QString, options);
        QFETCH(QByteArray, input);
        QFETCH(QByteArray, messages);
        const QString topic = QString::fromUtf8(QTest::currentDataTag());
        QVERIFY(create(topic));
        const auto sent = command(u"produce %1 -c dev --json %2"_s.arg(topic, options), input);
        QVERIFY2(sent.code == 0 && sent.json()[u"complete"].toBool(), sent.out + sent.err);
        QCOMPARE(sent.json()[u"acknowledged"].toInt(), messages.count('|') / 3);
        QCOMPARE(stored(topic, u"%K|%S|%s|%h"_s), messages);
    }

    void manyLinesKeepTheirOrder() {
        QVERIFY(create(u"many"_s));
        QByteArray lines;
        for (int i = 0; i < 170'000; ++i) // More than two portions, with one line that is longer than a read.
            lines += (i == 90'000 ? QByteArray(700'000, 'x') : QByteArray::number(i)) + '\n';
        QCOMPARE(command(u"produce many -c dev"_s, lines).out, "Sent to many: 170,000 messages\n");
        QVERIFY(stored(u"many"_s, u"%s"_s) == lines);
    }

    /// After the first portion, Samsa places the keys itself and hands the messages over in groups.
    void manyKeysArePlacedAsKcatPlacesThem() {
        QByteArray lines;
        for (int i = 0; i < 120'000; ++i) {
            const QByteArray value = i == 100'000 ? QByteArray(700'000, 'x') : QByteArray::number(i);
            lines += QByteArray::number(i % 977) + ':' + (i % 50 == 1 ? QByteArray() : value) + '\n';
        }
        for (const QString& topic : {u"ours"_s, u"kcats"_s})
            QCOMPARE(command(u"topic create %1 --partitions 5 -y -c dev"_s.arg(topic)).code, 0);
        QCOMPARE(command(u"produce ours -K : -Z -c dev"_s, lines).out, "Sent to ours: 120,000 messages\n");
        const QString kcat = u"-PZ -K : -X partitioner=murmur2 -X enable.idempotence=true -t kcats -b "_s + m_servers;
        QCOMPARE(tests::run(u"kcat"_s, kcat.split(u' '), lines).code, 0);
        const auto sorted = [this](const QString& topic) {
            auto messages = stored(topic, u"%p %o %k %S %s"_s).split('\n');
            std::ranges::sort(messages);
            return messages;
        };
        const auto ours = sorted(u"ours"_s);
        QCOMPARE(ours.size(), 120'001);
        QVERIFY(ours == sorted(u"kcats"_s));
    }

    void manyLinesWithoutAKeyAreSpreadEvenly() {
        QByteArray lines;
        for (qint64 i = 0; i < 400'000; ++i)
            lines += QByteArray::number(10'000'000'000'000 + i) + '\n';
        for (const QString& words : {u"spread"_s, u"headed -H a=b"_s}) {
            const QString topic = words.section(u' ', 0, 0);
            QCOMPARE(command(u"topic create %1 --partitions 2 -y -c dev"_s.arg(topic)).code, 0);
            QCOMPARE(command(u"produce %1 -c dev"_s.arg(words), lines).code, 0);
            // librdkafka places the first 80,000 by chance.
            const auto inFirst = stored(topic, u"%p"_s).count('0');
            QVERIFY2(inFirst > 155'000 && inFirst < 245'000, QByteArray::number(inFirst));
        }
    }

    void aLineIsSentAsItComesAndAnInterruptDropsHalfALine() {
        QVERIFY(create(u"live"_s));
        QProcess producer;
        producer.start(QStringLiteral(SAMSA_TEST_PROGRAM), u"produce live -c dev --json"_s.split(u' '));
        producer.write("first\nhal");
        QVERIFY(producer.waitForBytesWritten());
        QTRY_COMPARE_WITH_TIMEOUT(stored(u"live"_s), "NULL=first\n", 60'000);
        QCOMPARE(::kill(static_cast<pid_t>(producer.processId()), SIGINT), 0);
        QVERIFY(producer.waitForFinished(60'000));
        QCOMPARE(producer.exitCode(), 130);
        const auto said = QJsonDocument::fromJson(producer.readAllStandardOutput()).object();
        QCOMPARE(said[u"acknowledged"].toInt(), 1);
        QCOMPARE(said[u"complete"], QJsonValue(false));
        QCOMPARE(stored(u"live"_s), "NULL=first\n");
    }

    void anInterruptBetweenTwoLinesIsNoSuccess() {
        QVERIFY(create(u"cut"_s));
        tests::TerminalRun run({u"-c"_s, uR"(trap : INT; (echo one; cat /dev/tty) | "$0" produce cut -c dev)"_s,
                                QStringLiteral(SAMSA_TEST_PROGRAM)},
                               u"/bin/sh"_s);
        QTRY_COMPARE_WITH_TIMEOUT(stored(u"cut"_s), "NULL=one\n", 60'000);
        QVERIFY(run.answer("", "\x03"));
        QCOMPARE(run.exitCode(), 130);
        QVERIFY2(run.screen().contains("interrupted after line 1") && run.screen().contains("stopped after"),
                 run.screen());
    }

    void theAdviceToContinueRefusesAnotherInput() {
        QVERIFY(createCompacted(u"again"_s, 1));
        const QString produce = u"produce again -K : -Z -c dev"_s;
        QCOMPARE(command(produce, "a:1\nb:2\n").code, 0);
        const auto failed = command(produce, "a:\nb:\nbad\nd:4\n");
        QVERIFY2(failed.code != 0 && failed.err.contains("deletes: a") && failed.err.contains("deletes: b"),
                 failed.err);
        const QString continuing = produce + adviceIn(failed.err);
        for (const QByteArray input : {"c:3\nd:4\na:\nb:\n", "c:3\nd:4\n", "a:\n", ""}) {
            const auto refused = command(continuing, input);
            QVERIFY2(refused.code == 3 && refused.err.contains("the input has changed"), refused.err);
        }
        const auto second = command(continuing, "b:\na:\nc:3\nbad\n");
        QCOMPARE(command(produce + adviceIn(second.err), "a:\nb:\nc:3\nd:4\n").code, 0);
        QCOMPARE(stored(u"again"_s), "a=1\nb=2\na=NULL\nb=NULL\nc=3\nd=4\n");
    }

    void aDoubtfulTombstoneIsNotSentInSilence() {
        QVERIFY(createCompacted(u"urns"_s, 1));
        const QString produce = u"produce urns -K : -c dev"_s;
        const auto split = command(produce + u" -Z"_s, "cust:7:\n");
        QVERIFY2(split.code == 2 && split.err.contains("key contains the separator"), split.err);
        const auto meant = command(produce + u" -Z --format text"_s, "cust:7:\n");
        QVERIFY2(meant.code == 0 && meant.err.contains("No tombstone was sent"), meant.err);
        QCOMPARE(command(produce + u" --allow overwriting"_s, "a:\nb:\n").err.count("(--tombstones)"), 1);
        QCOMPARE(stored(u"urns"_s, u"%k %S"_s), "cust 2\na 0\nb 0\n");

        tests::TerminalRun run(
            {u"-c"_s, uR"(echo cust: | "$0" produce urns -K : -Z -c dev)"_s, QStringLiteral(SAMSA_TEST_PROGRAM)},
            u"/bin/sh"_s);
        QVERIFY2(run.answer("[y/N]", "n\n") && run.screen().contains("Tombstones delete their keys"), run.screen());
        QCOMPARE(run.exitCode(), 3);
        const auto unset = tests::samsa({u"consume"_s, u"urns"_s, u"--text"_s, QString(), u"-c"_s, u"dev"_s});
        QVERIFY2(unset.code == 2 && unset.out.isEmpty() && unset.err.contains("--text is empty"), unset.err);
        QCOMPARE(liveKeys(u"urns"_s).size(), 3);
    }

    void aDeadLetterThatReturnsThroughAPipeIsWarnedOf() {
        QVERIFY(create(u"tickets"_s));
        const QByteArray letter = R"({"key":"a","value":"x","headers":{"samsa-dlt-topic":"tickets"}})";
        for (const auto& line :
             {u"import - -t tickets"_s, u"produce tickets -H samsa-dlt-topic=tickets --format text"_s}) {
            const auto sent = command(line + u" -c dev"_s, letter);
            QVERIFY2(sent.code == 0 && sent.err.contains("replay --to-original"), sent.err);
        }
        QVERIFY(!command(u"produce tickets -H samsa-dlt-topic=other -c dev"_s, "x").err.contains("dead letters"));
    }

    void samsasOwnCommitsAreNoRunningJob() {
        QVERIFY(create(u"skipped"_s));
        QCOMPARE(command(u"produce skipped -c dev"_s, QByteArray("a\n").repeated(40)).code, 0);
        for (int offset = 0; offset < 40; ++offset) { // Commits in quick succession count as one.
            const auto reset = command(u"group reset billing --topic skipped --to-offset %1 -y -c dev"_s.arg(offset));
            QVERIFY2(reset.code == 0 && !(reset.out + reset.err).contains("still commits"), reset.out + reset.err);
        }
    }

    void aBadLineIsNamedAndThoseBeforeItHaveArrived() {
        QVERIFY(create(u"bad"_s));
        for (const QByteArray& line : QByteArrayList{"no separator", "k:" + QByteArray(2 << 20, 'x')}) {
            const auto sent = command(u"produce bad -K : -c dev --json"_s, "a:1\n\n" + line + "\nb:2\n");
            QVERIFY2(sent.code != 0 && sent.err.contains("line 3 was not sent"), sent.err);
            QCOMPARE(sent.json()[u"acknowledged"].toInt(), 1);
            QCOMPARE(sent.json()[u"uncertain"].toInt(-1), 0);
            QCOMPARE(sent.json()[u"lines"].toInt(), 2);
        }
        const auto exported = command(u"produce bad -c dev"_s, command(u"search -q -t bad --where value -c dev"_s).out);
        QVERIFY2(exported.code == 2 && exported.err.contains("samsa import"), exported.err);
        QCOMPARE(stored(u"bad"_s), "a=1\na=1\n");
        QVERIFY(command(u"produce nowhere -c dev"_s).err.contains("samsa topic create nowhere -c dev"));
    }

    void jsonOverSeveralLinesIsNotCut() {
        QVERIFY(create(u"pretty"_s));
        for (const QByteArray input : {"{\n  \"id\": 1\n}\n", "\n[{\"id\": 1,\n  \"tags\": []}]\n"}) {
            const auto sent = command(u"produce pretty -c dev"_s, input);
            QVERIFY2(sent.code == 2 && sent.err.contains("samsa import"), sent.err);
        }
        QCOMPARE(stored(u"pretty"_s), "");
    }

    void aLineThatTheBrokerWouldRefuseStopsTheRest() {
        QVERIFY(createCompacted(u"strict"_s, 1));
        QCOMPARE(command(u"topic set strict max.message.bytes=2000 -y -c dev"_s).code, 0);
        for (const QByteArray& line : QByteArrayList{":no key", "k:" + QByteArray(1930, 'x')}) {
            const auto sent = command(u"produce strict -K : -Z -c dev --json"_s, "a:1\n" + line + "\nb:2\n");
            QVERIFY2(sent.code != 0 && sent.err.contains("line 2 was not sent") && sent.err.contains("--only-lines 2-"),
                     sent.err);
            QCOMPARE(sent.json()[u"notSentLines"].toString(), u"2-"_s);
        }
        QCOMPARE(command(u"produce strict -K : -c dev"_s, "k:" + QByteArray(1929, 'x')).code, 0); // It just fits.
        QCOMPARE(stored(u"strict"_s, u"%k"_s), "a\na\nk\n");
    }

    /// The run has read on when the line is refused, and has found a later line that is wrong in another way.
    void linesThatWereReadAheadOfARefusedOneAreStillMissing() {
        QVERIFY(createCompacted(u"ahead"_s, 1));
        const QByteArray before = QByteArray("a:1\n").repeated(2500) + '\n';
        const auto sent = command(u"produce ahead -K : -Z -c dev --json"_s, before + ":no key\nb:2\nno separator\n");
        QVERIFY2(sent.code != 0 && sent.err.contains("line 2502 was not sent: it has no key"), sent.err);
        QCOMPARE(sent.json()[u"acknowledged"].toInt(), 2500);
        QCOMPARE(sent.json()[u"notSentLines"].toString(), u"2502-"_s);
        QCOMPARE(command(u"produce ahead -K : -c dev"_s + adviceIn(sent.err), before + "k:1\nb:2\n").code, 0);
        QCOMPARE(stored(u"ahead"_s), QByteArray("a=1\n").repeated(2500) + "k=1\nb=2\n");
    }

    /// The limit is lowered while the command runs, so only the broker knows it.
    void afterABrokersRefusalTheMissingLinesCanBeSent() {
        QCOMPARE(command(u"topic create holes --partitions 2 -y -c dev"_s).code, 0);
        QByteArray input = "first:0\n";
        QProcess producer;
        producer.start(QStringLiteral(SAMSA_TEST_PROGRAM), u"produce holes -K : -c dev --json"_s.split(u' '));
        producer.write(input);
        QVERIFY(producer.waitForBytesWritten());
        QTRY_COMPARE_WITH_TIMEOUT(stored(u"holes"_s), "first=0\n", 60'000);
        QCOMPARE(command(u"topic set holes max.message.bytes=2000 -y -c dev"_s).code, 0);
        // These two keys have different partitions.
        const QByteArray more = "abc:" + QByteArray(2500, 'x') + "\n21:small\n";
        input += more;
        producer.write(more);
        producer.closeWriteChannel();
        QVERIFY(producer.waitForFinished(60'000));
        const auto said = QJsonDocument::fromJson(producer.readAllStandardOutput()).object();
        const QString missing = said[u"notSentLines"].toString();
        const QByteArray advice = producer.readAllStandardError();
        QVERIFY2(missing == u"2" || missing == u"2-", advice);
        QCOMPARE(said[u"lines"].toInt(), 1);
        QCOMPARE(said[u"uncertain"].toInt(-1), 0);
        QCOMPARE(said[u"acknowledged"].toInt(), stored(u"holes"_s).count('\n'));
        QCOMPARE(command(u"topic set holes max.message.bytes=9000 -y -c dev"_s).code, 0);
        const QString continuing = u"produce holes -K : -c dev"_s + adviceIn(advice);
        if (missing == u"2") // A line after the hole has arrived, so it is compared before the hole is sent.
            QCOMPARE(command(continuing, QByteArray(input).replace("small", "other")).code, 3);
        QCOMPARE(command(continuing, input).code, 0);
        auto keys = stored(u"holes"_s, u"%k"_s).trimmed().split('\n');
        std::ranges::sort(keys);
        QCOMPARE(keys.join(' '), "21 abc first");
    }

    void tombstonesFindTheirKeysAfterPartitionsWereAdded() {
        QVERIFY(createCompacted(u"grown"_s, 7));
        QByteArray values, tombstones;
        for (int i = 0; i < 30; ++i) {
            values += "c" + QByteArray::number(i) + ":active\n";
            tombstones += "c" + QByteArray::number(i) + ":\n";
        }
        for (const auto* partition : {"0", "1"})
            QCOMPARE(command(u"produce grown -K : -c dev -p "_s + QLatin1String(partition), values).code, 0);
        const QByteArray lines = "c1:again\n" + tombstones + "other:\n";
        QCOMPARE(command(u"produce grown -K : -Z -c dev"_s, lines).code, 3); // The value might miss its key.
        const auto sent = command(u"produce grown -K : -Z --partitioner murmur2 -c dev"_s, lines);
        QVERIFY2(sent.code == 0 && sent.err.contains("partitions were added") &&
                     sent.err.contains("delete 60 values") && sent.err.contains("not found: other"),
                 sent.err);
        QCOMPARE(liveKeys(u"grown"_s), QByteArrayList());
    }

    /// The message fits its topic only if it is compressed.
    void everyCommandTakesACodec() {
        const QByteArray value(20'000, 'x');
        QVERIFY(create(u"roomy"_s));
        QCOMPARE(command(u"produce roomy --rate 100 -c dev"_s, value).code, 0);
        QCOMPARE(command(u"topic create tight --partitions 1 --set max.message.bytes=2000 -y -c dev"_s).code, 0);
        const QStringList lines{u"send -t tight"_s, u"topic send tight --value-file -"_s, u"produce tight"_s,
                                u"import - --lines -t tight"_s, u"replay roomy --to-topic tight"_s};
        for (const auto& line : lines) {
            QVERIFY2(command(line + u" --compression none -y -c dev"_s, value).code != 0, qPrintable(line));
            const auto sent = command(line + u" -z gzip -y -c dev"_s, value);
            QVERIFY2(sent.code == 0, sent.err);
        }
        QCOMPARE(stored(u"tight"_s, u"%S"_s), QByteArray("20000\n").repeated(lines.size()));
    }

    void anEventTypeIsNotGuessed() {
        QVERIFY(create(u"events"_s));
        for (const QByteArray name : {"Created", "Cancelled"}) {
            const QString subject = u"events-"_s + QString::fromLatin1(name);
            const QByteArray schema = "{\"type\":\"record\",\"name\":\"" + name +
                                      "\",\"fields\":[{\"name\":\"id\",\"type\":\"long\"},{\"name\":\"is" + name +
                                      "\",\"type\":\"boolean\",\"default\":true}]}";
            QCOMPARE(command(u"schema add %1 - -y -c dev"_s.arg(subject), schema).code, 0);
            QCOMPARE(command(u"produce events --subject %1 -c dev"_s.arg(subject), "{\"id\":1}\n").code, 0);
        }
        for (const auto& line : {u"send -t events"_s, u"produce events"_s, u"import - -t events"_s,
                                 u"topic send events --value-file -"_s}) {
            const auto asked = command(line + u" -y -c dev"_s, "{\"id\":2}\n");
            QVERIFY2(asked.code != 0 && asked.err.contains("(--subject): events-Cancelled, events-Created"), asked.err);
        }
        QCOMPARE(command(u"send -t events -y -c dev"_s, "{\"id\":3,\"isCreated\":false}").code, 0);
        QCOMPARE(command(u"consume events -c dev"_s).out,
                 "{\"id\":1,\"isCreated\":true}\n{\"id\":1,\"isCancelled\":true}\n{\"id\":3,\"isCreated\":false}\n");
    }

    void aTombstoneHasTheBytesOfAnOlderKeySchema() {
        QVERIFY(createCompacted(u"members"_s, 3));
        const QByteArray schema = R"({"type":"record","name":"K","fields":[{"name":"id","type":"long"}]})";
        QCOMPARE(command(u"schema add members-key - -y -c dev"_s, schema).code, 0);
        QCOMPARE(command(u"produce members -K = -c dev"_s, "{\"id\":40}=a\n{\"id\":41}=b\n").code, 0);
        const QByteArray later = schema.chopped(2) + R"(,{"name":"region","type":"string","default":"eu"}]})";
        QCOMPARE(command(u"schema add members-key - -y -c dev"_s, later).code, 0);
        const auto sent = command(uR"(send -t members --key {"id":40} --tombstone -y -c dev)"_s);
        QVERIFY2(sent.code == 0 && sent.out.contains(R"({"id":40} (partition )"), sent.out + sent.err);
        QCOMPARE(liveKeys(u"members"_s).size(), 1);
        QCOMPARE(command(u"produce members -K = -Z -c dev"_s, "{\"id\":41}=\n").code, 0);
        QCOMPARE(liveKeys(u"members"_s), QByteArrayList());
    }

    void aCopiedTombstoneSparesAKeyThatLivesInTheSource() {
        QVERIFY(createCompacted(u"moved"_s, 1) && createCompacted(u"moved-copy"_s, 1));
        const QByteArray schema = R"({"type":"record","name":"M","fields":[{"name":"id","type":"long"}]})";
        const QByteArray later = schema.chopped(3) + R"(,"default":0}]})";
        // The application has deleted the key under its first schema, and keeps it under the second.
        QCOMPARE(command(u"schema add moved-key - -y -c dev"_s, schema).code, 0);
        QCOMPARE(command(u"produce moved -K = -Z -c dev"_s, "{\"id\":40}=\n").code, 0);
        QCOMPARE(command(u"schema add moved-key - -y -c dev"_s, later).code, 0);
        QCOMPARE(command(u"produce moved -K = -c dev"_s, "{\"id\":40}=kept\n").code, 0);
        const QString replay = u"replay moved --to-topic moved-copy -c dev --offsets "_s;
        QCOMPARE(command(replay + u"0:1"_s).code, 0);
        const auto copied = command(replay + u"0:0"_s);
        QVERIFY2(copied.code == 0 && copied.err.contains("stays in moved-copy"), copied.err);
        QCOMPARE(liveKeys(u"moved-copy"_s).size(), 1);
    }

    void aTombstoneThatCannotBePlacedIsRefused() {
        QVERIFY(createCompacted(u"unread"_s, 3));
        QCOMPARE(command(u"produce unread -K : -c dev"_s, "a:1\n").code, 0);
        QCOMPARE(command(u"cluster fault dev error Fetch TOPIC_AUTHORIZATION_FAILED --topic unread"_s).code, 0);
        const QByteArray settings = "client.id=script\nbootstrap.servers=" + m_servers.toUtf8(); // Faults spare Samsa.
        QCOMPARE(command(u"connection add outside --file - -y"_s, settings).code, 0);
        const auto sent = command(u"produce unread -K : -Z -c outside"_s, "a:\n");
        QCOMPARE(command(u"connection remove outside -y"_s).code, 0);
        QCOMPARE(command(u"cluster heal dev"_s).code, 0);
        QVERIFY2(sent.code == 3 && sent.err.contains("can neither find the key"), sent.err);
        QCOMPARE(stored(u"unread"_s), "a=1\n");
    }

    void anEmptyValueStopsTheLinesForACompactedTopic() {
        QVERIFY(createCompacted(u"blanked"_s, 1));
        const QByteArray lines = "a:1\na:\nb:2\n";
        const auto sent = command(u"produce blanked -K : -c dev"_s, lines);
        QVERIFY2(sent.code == 3 && sent.err.contains("--allow overwriting"), sent.err);
        QCOMPARE(stored(u"blanked"_s), "a=1\n");
        QCOMPARE(command(u"produce blanked -K : --only-lines 2- --allow overwriting -c dev"_s, lines).code, 0);
        QCOMPARE(stored(u"blanked"_s, u"%k %S"_s), "a 1\na 0\nb 1\n");
    }

    void wantedLinesBeyondTheInputAreNamed() {
        QVERIFY(create(u"short"_s));
        const QString produce = u"produce short -c dev --only-lines "_s;
        const auto sent = command(produce + u"2,5-6"_s, "a\nb\n");
        QVERIFY2(sent.code == 0 && sent.err.contains("ends after line 2, but --only-lines also names 5-6"), sent.err);
        QVERIFY(!command(produce + u"3-"_s, "a\nb\n").err.contains("ends after"));
    }

    void valuesAreEncodedAndTheAuditLogHasNoContent() {
        const QByteArray schema = R"({"type":"record","name":"P","fields":[{"name":"id","type":"long"}]})";
        QCOMPARE(command(u"schema add people-value - -y -c dev"_s, schema).code, 0);
        const auto imported = command(u"import - -t people --create-topics --encode -c dev"_s, "{\"id\":1}\n");
        QVERIFY2(imported.code == 0, imported.err);
        const auto sent =
            command(u"produce people -k planted -H h=planted -c dev"_s, "{\"id\":2}\n{\"id\":\"planted\"}\n");
        QVERIFY2(sent.code == 2 && sent.err.contains("id must be") &&
                     sent.err.contains("line 2 was not sent: it does not fit the schema; 1 message arrived"),
                 sent.err);
        QCOMPARE(stored(u"people"_s, u"%S"_s), "6\n6\n");
        const QByteArray log = command(u"audit list --json -c dev"_s).out;
        QVERIFY2(log.contains("line 2 was not sent") && !log.contains("planted"), log);
    }

    /// It is the last test, because it locks the cluster.
    void aProtectedClusterNeedsAnUnlockAndRefusesMaskedLines() {
        QVERIFY(create(u"guarded"_s));
        QCOMPARE(command(u"connection add shop --servers %1 --production -y"_s.arg(m_servers)).code, 0);
        const QByteArray lines = "one\n{\"iban\":\"***\",\"maskedFields\":\"value.iban\"}\n";
        QCOMPARE(command(u"produce guarded -c shop"_s, lines).code, 3);
        const auto refused = command(u"produce guarded -c shop --unlock shop"_s, lines);
        QVERIFY2(refused.code == 3 && refused.err.contains("line 2") && refused.err.contains("--allow masked"),
                 refused.err);
        QCOMPARE(command(u"produce guarded -c shop --unlock shop --allow-masked"_s, lines).code, 0);
        QCOMPARE(stored(u"guarded"_s, u"%s"_s), "one\none\n{\"iban\":\"***\"}\n");

        const QString send = u"produce guarded -c shop --unlock shop"_s;
        QCOMPARE(command(send, R"({"email":"ann@shop.test"})").code, 0);
        QCOMPARE(command(u"mask add guarded value.email -c shop --unlock shop -y"_s).code, 0);
        const auto piped = command(send, command(u"consume guarded --tail 1 -c shop"_s).out);
        QVERIFY2(piped.code == 3 && piped.err.contains("value.email") && piped.err.contains("replay --set"), piped.err);

        const QString import = u"import - -t guarded -c shop --unlock shop -y"_s;
        const auto tombstone = command(import, R"({"key":"a","value":null,"masked":["value.email"]})");
        QVERIFY2(tombstone.code == 0, tombstone.err);
        QCOMPARE(command(import, R"({"key":"a","value":null,"masked":["key"]})").code, 3);

        QCOMPARE(command(send, R"({"iban":"DE89","plan":"a"})").code, 0);
        QCOMPARE(command(u"mask add guarded value.iban=remove -c shop --unlock shop -y"_s).code, 0);
        const auto erased = command(send, command(u"consume guarded --tail 1 -c shop"_s).out);
        QVERIFY2(erased.code == 3 && erased.err.contains("value.iban (missing"), erased.err);
        QCOMPARE(command(send, R"({"iban":"DE89","plan":"b"})").code, 0);
    }
};

SAMSA_TEST(ProduceCommandTest)
#include "produce_command_test.moc"
