// `samsa import` and `samsa send` on a real cluster: what a script sees.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <csignal>

using namespace Qt::StringLiterals;
using tests::ClusterHome;
using tests::run;
using tests::samsa;

class ImportCommandTest : public QObject {
    Q_OBJECT
    static auto command(const QString& line, const QByteArray& input = {}) {
        return run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' '), input);
    }

private slots:
    void batchesSpreadOverPartitionsAndFitTheirTopic() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto up = command(u"cluster up dev --brokers 1 --port %1"_s.arg(ClusterHome::freePorts()));
        QVERIFY2(up.code == 0, up.err);
        const auto count = [](const QString& options) {
            return command(u"search -c dev -q --count --committed "_s + options).out.trimmed().toInt();
        };
        for (const auto& topic : {u"wide --partitions 12"_s, u"small --partitions 1"_s, u"dlq --partitions 1"_s})
            QCOMPARE(command(u"topic create %1 -c dev -y"_s.arg(topic)).code, 0);
        QCOMPARE(command(u"topic set small max.message.bytes=65536 -c dev -y"_s).code, 0);

        QCOMPARE(command(u"import - -t wide -c dev -y"_s, QByteArray("{\"n\":1}\n").repeated(90'000)).code, 0);
        for (int partition = 0; partition < 12; ++partition)
            QVERIFY(count(u"-t wide --where partition==%1"_s.arg(partition)) < 90'000);

        // Later transactions hand their messages over in groups, and hold more than the producer's queue.
        QByteArray numbers;
        for (int number = 0; number < 400'000; ++number)
            numbers += QByteArray::number(number) + '\n';
        QCOMPARE(command(u"topic create ordered --partitions 1 -c dev -y"_s).code, 0);
        QCOMPARE(command(u"import - -t ordered --lines -c dev -y"_s, numbers).code, 0);
        QVERIFY(command(u"consume ordered -c dev"_s).out == numbers);

        QByteArray letter = "{'value':'" + QByteArray(500, 'x') + "','headers':{'kafka_dlt-original-topic':'small'}}\n";
        letter.replace('\'', '"');
        QCOMPARE(command(u"import - -t dlq -c dev -y"_s, letter.repeated(3000)).code, 0);
        const auto back = command(u"replay -t dlq --to-original -c dev -y"_s);
        QVERIFY2(back.code == 0, back.err);
        QCOMPARE(count(u"-t small --text xxx"_s), 3000);
    }

    void sendsAndImportsWithTheTopicsSchema() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto up =
            samsa(u"cluster up dev --brokers 1 --registry --port %1"_s.arg(ClusterHome::freePorts()).split(u' '));
        QVERIFY2(up.code == 0, up.err);
        const QString program = QStringLiteral(SAMSA_TEST_PROGRAM);
        const auto onDev = [&program](const QString& line, QByteArray input = {}) {
            return run(program, line.split(u' ') << u"-c"_s << u"dev"_s, input.replace('\'', '"'));
        };
        const auto count = [&](const QString& topic, const QString& condition) {
            return onDev(u"search -q --count -t %1 --where %2"_s.arg(topic, condition)).out.trimmed().toInt();
        };
        QCOMPARE(onDev(u"topic create people --partitions 1 -y"_s).code, 0);
        QCOMPARE(onDev(u"topic create plain --partitions 1 -y"_s).code, 0);
        QCOMPARE(onDev(u"schema add people-value - -y"_s, "{'type':'record','name':'Person','fields':[{'name':'id','"
                                                          "type':'long'},{'name':'email','type':'string'}]}")
                     .code,
                 0);

        QCOMPARE(onDev(u"send -t people --generate 30 --plan"_s).code, 0);
        QCOMPARE(onDev(u"send -t people --generate 30"_s).code, 3);
        const auto generated = onDev(u"send -t people --generate 30 --json -y"_s);
        QVERIFY2(generated.json().value(u"verified") == u"30 messages"_s, generated.out + generated.err);
        QCOMPARE(count(u"people"_s, u"value.id>1000"_s), 30);

        // Standard input is one JSON value or one value for each line, and has no placeholders.
        QCOMPARE(onDev(u"send -t people --key-field id --header h=secret -y"_s,
                       "{\r\n'id': 1,\r\n'email': '{{secret}}'\r\n}\r\n")
                     .code,
                 0);
        QCOMPARE(
            onDev(u"send -t people -y"_s, "\xEF\xBB\xBF{'id':2,'email':'secret'}\n\n{'id':3,'email':'secret'}\n").code,
            0);
        const auto wrong = onDev(u"send -t people -y"_s, "{'id':4,'email':'a'}\n{'id':'x','email':'b'}\n");
        QVERIFY2(wrong.code == 2 && wrong.err.contains("message 2: id must be"), wrong.err);
        QCOMPARE(count(u"people"_s, u"value.id<10"_s), 3);
        QCOMPARE(count(u"people"_s, u"key==\"1\"&&value.email==\"{{secret}}\""_s), 1);
        const QByteArray log = onDev(u"audit list --json"_s).out;
        QVERIFY2(log.contains("SendMessages") && !log.contains("secret") && !log.contains("example.com"), log);

        // --skip continues an input, and binary data is not taken for Windows-1252.
        const QByteArray three = "{'id':21,'email':'a'}\n{'id':22,'email':'b'}\n{'id':23,'email':'c'}\n";
        QCOMPARE(onDev(u"send -t people --skip 3 -y"_s, three).code, 2);
        QCOMPARE(onDev(u"send -t people --skip 2 -y"_s, three).code, 0);
        QCOMPARE(count(u"people"_s, u"value.id>20&&value.id<30"_s), 1);
        QCOMPARE(count(u"people"_s, u"value.id==23"_s), 1);
        const auto binary = onDev(u"send -t plain -y"_s, "\x08\x96\x01");
        QVERIFY2(binary.code == 2 && binary.err.contains("binary data"), binary.err);

        // Another encoding has to be named.
        QCOMPARE(onDev(u"topic create cities --partitions 1 -y"_s).code, 0);
        for (const auto& verb : {u"send"_s, u"import -"_s}) {
            const auto unnamed = onDev(verb + u" -t cities -y"_s, "K\xF6ln\n");
            QVERIFY2(unnamed.code != 0 && (unnamed.out + unnamed.err).contains("--encoding"), unnamed.err);
            const auto named = onDev(verb + u" -t cities --encoding windows-1252 -y"_s, "K\xF6ln\n");
            QVERIFY2(named.code == 0, named.err);
        }
        QCOMPARE(onDev(u"consume cities"_s).out, QByteArray("Köln\nKöln\n"));

        // Plain text has to be asked for.
        const auto text = onDev(u"send -t people hello -y"_s);
        QVERIFY2(text.code == 2 && text.err.contains("--format text"), text.err);
        QVERIFY(onDev(u"send -t people hello --format text --plan"_s).out.contains("(--allow unreadable): people has"));
        const QByteArray line = "{'id':5,'email':'c'}\n";
        QCOMPARE(onDev(u"import - -t people -y"_s, line).code, 0);
        QVERIFY(onDev(u"search -q -t people --where value.id==5"_s).out.contains("\"value\":\"\\u0000"));
        const auto withheld =
            onDev(u"import - -t plain -y"_s, "{'topic':'a','partition':0,'offset':1,'withheld':'why'}\n");
        QVERIFY2(withheld.code == 3 && withheld.err.contains("withheld by masking"), withheld.err);

        QProcess slow;
        slow.start(program, u"send -c dev -t plain n-{{sequence}} --generate 100000 --rate 20 -y"_s.split(u' '));
        QTRY_VERIFY_WITH_TIMEOUT(count(u"plain"_s, u"value"_s) > 0, 60'000);
        QCOMPARE(::kill(static_cast<pid_t>(slow.processId()), SIGINT), 0);
        QVERIFY(slow.waitForFinished(60'000));
        QCOMPARE(slow.exitCode(), 130);
        const QByteArray said = slow.readAllStandardOutput();
        QVERIFY2(said.contains("stopped after " +
                               QLocale(QLocale::English).toString(count(u"plain"_s, u"value"_s)).toUtf8() +
                               " of 100,000"),
                 said);
    }

    void everyCommandEncodesJsonUnlessItIsAnExportOrText() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto up =
            command(u"cluster up dev --brokers 1 --registry --topic ids:1 --port %1"_s.arg(ClusterHome::freePorts()));
        QVERIFY2(up.code == 0, up.err);
        const auto onDev = [](QString line, QByteArray input = {}) {
            return command(line.replace(u'\'', u'"') + u" -c dev"_s, input.replace('\'', '"'));
        };
        const auto newest = [&onDev] { return onDev(u"consume ids --tail 1 --json"_s).out; };
        const auto encoded = [](int zigzag) {
            return "\"value\":\"\\u0000\\u0000\\u0000\\u0000\\u0001\\u000" + QByteArray::number(zigzag);
        };
        QCOMPARE(
            onDev(u"schema add ids-value - -y"_s, "{'type':'record','name':'R','fields':[{'name':'id','type':'long'}]}")
                .code,
            0);

        QCOMPARE(onDev(u"topic send ids {'id':1} -y"_s).code, 0);
        QVERIFY2(newest().contains(encoded(2)), newest());
        QCOMPARE(onDev(u"import - -t ids -y"_s, "{'key':'k','value':{'id':2}}\n").code, 0);
        QVERIFY2(newest().contains(encoded(4)), newest());
        QCOMPARE(onDev(u"import - -t ids --header-row --key-field id -y"_s, "id\n3.0\n").code, 0);
        QVERIFY2(newest().contains(encoded(6)) && newest().contains("\"key\":\"3\","), newest());

        const QByteArray exported = "{'topic':'a','partition':0,'offset':7,'value':'{\\'id\\':1}'}\n";
        const QList<std::pair<QString, QByteArray>> asTheyAre{{u"import - -t ids"_s, exported},
                                                              {u"import - -t ids --format text"_s, "{'id':1}\n"},
                                                              {u"topic send ids {'id':1} --format text"_s, {}}};
        for (const auto& [line, input] : asTheyAre) {
            QCOMPARE(onDev(u"topic send ids {'id':2} -y"_s).code, 0);
            const auto refused = onDev(line + u" -y"_s, input);
            QVERIFY2(refused.code == 3 && refused.err.contains("--allow unreadable"), refused.err);
            QCOMPARE(onDev(line + u" --allow unreadable -y"_s, input).code, 0);
            QVERIFY2(newest().contains("\"value\":\"{\\\"id\\\":1}\""), newest());
        }
        QCOMPARE(onDev(u"import - -t ids --encode --allow duplicates -y"_s, exported).code, 0);
        QVERIFY2(newest().contains(encoded(2)), newest());
    }

    /// The broker stores the first batch but loses its response, so the producer sends it again.
    void aRetryWithoutIdempotenceIsNotReportedAsOnce_data() {
        QTest::addColumn<bool>("idempotent");
        QTest::newRow("idempotent") << true;
        QTest::newRow("not idempotent") << false;
    }
    void aRetryWithoutIdempotenceIsNotReportedAsOnce() {
        QFETCH(bool, idempotent);
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto port = ClusterHome::freePorts();
        QCOMPARE(command(u"cluster up dev --brokers 1 --port %1"_s.arg(port)).code, 0);
        QCOMPARE(command(u"topic create orders --partitions 1 -y -c dev"_s).code, 0);
        QCOMPARE(command(u"cluster fault dev lose-response Produce --client shop --nth 1"_s).code, 0);
        QFile settings(home.path() + u"/shop.properties"_s);
        QVERIFY(settings.open(QIODevice::WriteOnly));
        settings.write("client.id=shop\n"); // Faults spare Samsa's own client ID.
        settings.write(idempotent ? "" : "enable.idempotence=False\n");
        settings.close();

        const QString target = u"-b 127.0.0.1:%1 -F %2"_s.arg(QString::number(port), settings.fileName());
        const QString import = u"import - --lines -t orders --without-transactions --id once -y "_s + target;
        const QByteArray lines = "one\ntwo\nthree\n";
        const auto sent = command(import, lines);
        QVERIFY2(sent.code == 0, sent.err);
        const int stored = command(u"search -q --count -t orders --where value -c dev"_s).out.trimmed().toInt();
        QVERIFY2(idempotent ? stored == 3 : stored > 3, QByteArray::number(stored));
        QCOMPARE(sent.err.contains("none was sent twice"), idempotent);
        QCOMPARE(sent.err.contains("up to 3 may have arrived twice"), !idempotent);
        QCOMPARE(sent.err.contains("Warning: The client settings have enable.idempotence=false"), !idempotent);
        QCOMPARE(sent.err.contains("may be out of order"), !idempotent);
        QCOMPARE(command(u"audit list --json -c dev"_s).out.contains("may have arrived twice"), !idempotent);
        QCOMPARE(command(import, lines).err.contains("may have arrived twice"), !idempotent);

        for (const int count : {1, 2}) {
            const auto composed = command(u"send one -t orders -y --generate %1 "_s.arg(count) + target);
            QVERIFY2(composed.code == 0, composed.err);
            QCOMPARE((composed.out + composed.err).contains("without idempotence"), !idempotent);
        }
    }

    void aRefusedMessageIsReportedByItsReasonNotItsValue() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        QCOMPARE(command(u"cluster up dev --brokers 1 --port %1"_s.arg(ClusterHome::freePorts())).code, 0);
        QCOMPARE(command(u"topic create orders --partitions 1 -y -c dev"_s).code, 0);
        QCOMPARE(command(u"topic set orders message.timestamp.before.max.ms=1000 -y -c dev"_s).code, 0);
        for (const int count : {1, 2}) { // One message and several are reported in different ways.
            const auto refused = command(
                u"send planted -t orders --timestamp 2020-01-01T00:00 --allow expiry -y -c dev --generate %1"_s.arg(
                    count));
            const QByteArray failure = refused.err.trimmed().split('\n').last();
            // librdkafka reports INVALID_RECORD instead if several records of one batch are refused.
            const bool isOneBatch = count > 1 && failure.contains("failed to validate record");
            QVERIFY2((isOneBatch || failure.contains("Invalid timestamp")) && !failure.contains("planted"),
                     refused.err);
            QCOMPARE(refused.code, isOneBatch ? 2 : 1);
        }
        const QByteArray audited = command(u"audit list --json -c dev"_s).out;
        QVERIFY2(audited.contains("Invalid timestamp") && !audited.contains("planted"), audited);
    }

    void importsOnARealCluster() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto port = ClusterHome::freePorts();
        const auto up = samsa({u"cluster"_s, u"up"_s, u"--brokers"_s, u"1"_s, u"--port"_s, QString::number(port)});
        QVERIFY2(up.code == 0, up.err);
        const QString servers = u"127.0.0.1:%1"_s.arg(port);
        const auto made = run(u"kcat"_s,
                              {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"orders"_s, u"-p"_s, u"0"_s, u"-K"_s, u":"_s,
                               u"-H"_s, u"source=web"_s},
                              "k-1:{\"n\":1}\nk-2:{\"n\":2}\n");
        QVERIFY2(made.code == 0, made.err);
        QVERIFY(run(u"kcat"_s, {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"copy"_s}, "first\n").code == 0);
        const auto count = [&](const char* what) {
            return samsa({u"search"_s, u"-b"_s, servers, u"-t"_s, u"copy"_s, u"--where"_s, QLatin1String(what),
                          u"--count"_s, u"-q"_s})
                .out.trimmed();
        };
        const QString program = QStringLiteral(SAMSA_TEST_PROGRAM);
        const QStringList here{u"-t"_s, u"copy"_s, u"--bootstrap-server"_s, servers};

        // What kcat prints goes in by a pipe; looking alone sends nothing.
        const auto printed =
            run(u"kcat"_s, {u"-C"_s, u"-b"_s, servers, u"-t"_s, u"orders"_s, u"-e"_s, u"-q"_s, u"-J"_s});
        const auto plan = run(program, QStringList{u"import"_s, u"-"_s, u"--dry-run"_s} + here, printed.out);
        QVERIFY2(plan.code == 0 && plan.err.contains("kcat -J, 2 messages") && plan.err.contains("k-1: {\"n\":1}"),
                 plan.err);
        QCOMPARE(count("key"), QByteArray("0"));
        const auto sent = run(program, QStringList{u"import"_s, u"-"_s, u"-y"_s} + here, printed.out);
        QVERIFY2(sent.code == 0 && sent.err.contains("2 messages arrived"), sent.err);
        QCOMPARE(count("key startsWith \"k-\" && headers.source == \"web\" && value.n > 0"), QByteArray("2"));

        QTemporaryDir files;
        const auto write = [&files](const char* name, const QByteArray& text) {
            QFile file(files.filePath(QLatin1String(name)));
            if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
                qFatal("the file was not written");
            return file.fileName();
        };
        // Keys from a column, and a client's settings with Kafka's name for the option.
        const QString settings =
            write("client.properties", "bootstrap.servers : " + servers.toLatin1() + "\nkey.serializer=a.B\n");
        const auto table = samsa({u"import"_s, write("a.csv", "sku;n\nA1;7\nB2;8\n"), u"-t"_s, u"copy"_s,
                                  u"--command-config"_s, settings, u"--key-field"_s, u"sku"_s, u"-y"_s});
        QVERIFY2(table.code == 0, table.err);
        QCOMPARE(count("key == \"A1\" && value.n == \"7\""), QByteArray("1"));

        // A line that is no message: nothing is sent, and it is named.
        const auto bad = samsa(
            QStringList{u"import"_s, write("bad.ndjson", "{\"value\":1}\n{\"value\":2}\n{\"valeu\":3}\n"), u"-y"_s} +
            here);
        QVERIFY2(bad.code == 3 && bad.err.contains("Line 3"), bad.err);

        // What looks like an export is refused unless plain lines are asked for; what is ambiguous is a warning.
        const QStringList keyed = QStringList{u"import"_s, write("keyed.txt", "k:{\"n\":3}\n"), u"-y"_s} + here;
        const auto refused = samsa(keyed);
        QVERIFY2(refused.code != 0 && refused.err.contains("--lines"), refused.err);
        QCOMPARE(samsa(keyed + QStringList{u"--lines"_s}).code, 0);
        QCOMPARE(count("value startsWith \"k:\""), QByteArray("1"));
        const auto warned =
            run(program, QStringList{u"import"_s, u"-"_s, u"--dry-run"_s} + here, "Offset:1\tk\tnull\n");
        QVERIFY2(warned.code == 0 && warned.err.contains("sent as tombstones"), warned.err);

        // A share group's dead letter without a copy of its record does not come back as a tombstone.
        QVERIFY(run(u"kcat"_s, {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"dlq"_s}, "first\n").code == 0);
        const QString letter = write("letter.json", R"({"value":null,"headers":{"__dlq.errors.topic":"copy"}})");
        QCOMPARE(samsa({u"import"_s, letter, u"-b"_s, servers, u"-t"_s, u"dlq"_s, u"-y"_s}).code, 0);
        const auto back = samsa({u"replay"_s, u"-b"_s, servers, u"-t"_s, u"dlq"_s, u"--to-original"_s, u"-y"_s});
        QVERIFY2(back.code != 0 && back.err.contains("it is empty and its original is gone"), back.err);

        QCOMPARE(samsa(QStringList{u"import"_s, u"/no/such/file"_s} + here).code, 1);
        QCOMPARE(samsa({u"import"_s, settings}).code, 2);
    }
};

SAMSA_TEST(ImportCommandTest)
#include "import_command_test.moc"
