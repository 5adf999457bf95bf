// `samsa search` on a real cluster: what a script sees.
#include "models/messages/json_lines.h"
#include "models/store/state_paths.h"
#include "tests/models/search/message.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using tests::ClusterHome;
using tests::run;
using tests::samsa;

namespace {

QList<QJsonObject> lines(const QByteArray& out) {
    QList<QJsonObject> all;
    for (const auto& line : out.split('\n'))
        if (!line.isEmpty())
            all.append(QJsonDocument::fromJson(line).object());
    return all;
}

} // namespace

class SearchCommandTest : public QObject {
    Q_OBJECT
private slots:
    void findsOnARealCluster() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto port = ClusterHome::freePorts();
        const auto up = samsa({u"cluster"_s, u"up"_s, u"--brokers"_s, u"3"_s, u"--port"_s, QString::number(port)});
        QVERIFY2(up.code == 0, up.err);
        const QString servers = u"127.0.0.1:%1"_s.arg(port);
        QByteArray input;
        for (int i = 0; i < 3000; ++i)
            input += "k-" + QByteArray::number(i) + "\t{\"n\":" + QByteArray::number(i) + ",\"type\":\"" + (i % 3 == 0 ? "paid" : "placed") + "\"}\n";
        const auto produced = run(u"kcat"_s, {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"orders"_s, u"-K"_s, u"\t"_s, u"-H"_s, u"source=web"_s, u"-z"_s, u"zstd"_s}, input);
        QVERIFY2(produced.code == 0, produced.err);

        const QStringList here{u"search"_s, u"-b"_s, servers, u"-t"_s, u"orders"_s};
        QCOMPARE(run(u"kcat"_s, {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"payments"_s}, "{\"n\":7}\n{\"n\":7}\n").code, 0);
        const QStringList both = here + QStringList{u"-t"_s, u"payments,orders"_s, u"--where"_s, u"value.n == 7"_s};
        QCOMPARE(samsa(both + QStringList{u"--count"_s}).out, "3\n");
        const auto limited = lines(samsa(both + QStringList{u"--limit"_s, u"2"_s}).out);
        QCOMPARE(limited.size(), 2);
        QCOMPARE(limited[1][u"topic"_s].toString(), u"payments"_s);
        const auto missing = samsa(both + QStringList{u"-t"_s, u"deleted"_s});
        QCOMPARE(missing.code, 1);
        QCOMPARE(lines(missing.out).size(), 3);
        const auto one = samsa(here + QStringList{u"--text"_s, u"\"n\":1234,"_s});
        QVERIFY2(one.code == 0, one.err);
        const auto found = lines(one.out);
        QCOMPARE(found.size(), 1);
        QCOMPARE(found[0][u"topic"_s].toString(), u"orders"_s);
        QCOMPARE(found[0][u"key"_s].toString(), u"k-1234"_s);
        QCOMPARE(found[0][u"value"_s].toString(), u"{\"n\":1234,\"type\":\"placed\"}"_s);
        QCOMPARE(found[0][u"headers"_s].toArray()[0].toObject(), (QJsonObject{{u"key"_s, u"source"_s}, {u"value"_s, u"web"_s}}));
        QVERIFY(found[0][u"timestamp"_s].toInteger() > 1'000'000'000'000);
        QVERIFY(found[0][u"offset"_s].isDouble() && found[0][u"partition"_s].isDouble());
        QVERIFY2(one.err.contains("3000 scanned, 1 matched, 0 left"), one.err);

        const auto count = [&](const QStringList& what) { return samsa(here + what + QStringList{u"--count"_s, u"-q"_s}); };
        QCOMPARE(count({u"--where"_s, u"value.type == \"paid\" && value.n >= 1500"_s}).out, QByteArray("500\n"));
        QCOMPARE(count({u"--where"_s, u"type == \"paid\" && n >= 1500"_s}).out, QByteArray("500\n"));
        const auto mistyped = count({u"--where"_s, u"tpye == \"paid\""_s});
        QVERIFY2(mistyped.code == 2 && mistyped.out.isEmpty() && mistyped.err.contains("tpye"), mistyped.err);
        QCOMPARE(count({u"--where"_s, u"headers.source == \"web\" and partition in [0, 1, 2, 3, 4, 5]"_s}).out, QByteArray("3000\n"));
        QCOMPARE(count({u"--regex"_s, u"^k-29\\d\\d$"_s}).out, QByteArray("100\n"));
        QCOMPARE(count({u"--text"_s, u"nowhere"_s}).out, QByteArray("0\n"));
        QCOMPARE(count({u"--text"_s, u"nowhere"_s}).code, 0);
        QCOMPARE(count({u"--text"_s, u"nowhere"_s}).err, QByteArray());
        QCOMPARE(count({u"--text"_s, u"k-"_s, u"--from"_s, u"1 h ago"_s, u"--until"_s, u"2 h ago"_s}).code, 2);
        QCOMPARE(count({u"--text"_s, u"k-"_s, u"-p"_s, u"99"_s}).code, 1);
        QCOMPARE(count({u"--text"_s, u"k-"_s, u"-p"_s, u"0"_s, u"-p"_s, u"99"_s}).code, 3);
        QCOMPARE(lines(samsa(here + QStringList{u"--text"_s, u"paid"_s, u"--limit"_s, u"7"_s}).out).size(), 7);
        // A disk that is full is no reader who has seen enough.
        for (const QStringList& how : {QStringList{}, QStringList{u"--count"_s}}) {
            QProcess full;
            full.setStandardOutputFile(u"/dev/full"_s);
            full.start(QStringLiteral(SAMSA_TEST_PROGRAM), here + QStringList{u"--text"_s, u"paid"_s} + how);
            QVERIFY(full.waitForFinished(120'000));
            QCOMPARE(full.exitCode(), 1);
            QVERIFY(full.readAllStandardError().contains("cannot write to standard output"));
        }
        const auto all = lines(samsa(here + QStringList{u"--text"_s, u"k-"_s}).out);
        QCOMPARE(all.size(), 3000);
        QMap<qint64, qint64> last;
        for (const auto& line : all) { // in order within each partition
            const qint64 partition = line[u"partition"_s].toInteger();
            QVERIFY(line[u"offset"_s].toInteger() > last.value(partition, -1));
            last[partition] = line[u"offset"_s].toInteger();
        }

        // The condition does not need the value, but --decode does.
        const QByteArray avro("\0\0\0\0\7\6A-1\xc4\x13\n", 12);
        QCOMPARE(run(u"kcat"_s, {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"avro"_s}, avro).code, 0);
        const QStringList anyAvro{u"search"_s, u"-b"_s, servers, u"-t"_s, u"avro"_s, u"--where"_s, u"offset >= 0"_s};
        QCOMPARE(samsa(anyAvro).code, 0);
        const auto undecoded = samsa(anyAvro + QStringList{u"--decode"_s});
        QCOMPARE(undecoded.code, 3);
        QVERIFY2(undecoded.err.contains("of avro could not be decoded") && undecoded.err.contains("schema 7"),
                 undecoded.err);
        QCOMPARE(samsa(here + QStringList{u"--text"_s, u"k-7"_s, u"--decode"_s}).code, 0);

        QFile trusting(home.path() + u"/trusting.properties"_s);
        QVERIFY(trusting.open(QIODevice::WriteOnly));
        trusting.write("enable.ssl.certificate.verification=false\n");
        trusting.close();
        const auto warned = samsa(both + QStringList{u"--config"_s, trusting.fileName(), u"-q"_s});
        QCOMPARE(warned.code, 0);
        QCOMPARE(warned.err.count("turns off certificate verification"), 1);

        // A broker dies: its partitions have other leaders by then, or soon.
        QCOMPARE(samsa({u"cluster"_s, u"kill"_s, u"local"_s, u"2"_s}).code, 0);
        const auto survived = run(QStringLiteral(SAMSA_TEST_PROGRAM),
            {u"search"_s, u"-b"_s, u"127.0.0.1:%1,127.0.0.1:%2"_s.arg(port).arg(port + 1), u"-t"_s, u"orders"_s, u"--text"_s, u"k-"_s, u"--count"_s});
        QVERIFY2(survived.code == 0 && survived.out == "3000\n", survived.err);

        const auto wrong = samsa(here + QStringList{u"--where"_s, u"value.n >"_s});
        QCOMPARE(wrong.code, 2);
        QVERIFY2(wrong.err.contains("value.n >\n") && wrong.err.contains("^"), wrong.err);
        const auto unknown = samsa({u"search"_s, u"-b"_s, servers, u"-t"_s, u"no-such-topic"_s, u"--text"_s, u"x"_s});
        QCOMPARE(unknown.code, 1);
        QVERIFY2(unknown.err.contains("no-such-topic"), unknown.err);
        QVERIFY(samsa({u"cluster"_s, u"down"_s}).code == 0);
        const auto down = samsa(here + QStringList{u"--text"_s, u"x"_s});
        QCOMPARE(down.code, 1);
        QVERIFY(!down.err.isEmpty());
    }

    void masksForUsersAndAssistants() {
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto command = [](const QString& line) { return samsa(line.split(u' ')); };
        const auto port = ClusterHome::freePorts();
        QCOMPARE(command(u"cluster up dev --brokers 1 --port %1"_s.arg(port)).code, 0);
        const QString servers = u"127.0.0.1:%1"_s.arg(port);
        const QByteArray input = "{\"email\":\"ada@mail.test\",\"n\":1}\n{\"email\":\"bob@mail.test\",\"n\":\n";
        QCOMPARE(run(u"kcat"_s, {u"-P"_s, u"-b"_s, servers, u"-t"_s, u"orders"_s}, input).code, 0);
        QCOMPARE(command(u"connection add prod --production --yes --servers "_s + servers).code, 0);
        QCOMPARE(command(u"connection add second --yes --servers localhost:%1"_s.arg(port)).code, 0);
        QVERIFY(command(u"mask suggest orders -c prod"_s).out.contains("samsa mask add orders value.email"));
        const auto mistyped = command(u"mask add orders emial email -c prod --plan"_s);
        QCOMPARE((mistyped.out + mistyped.err).count("No message in a sample"), 1);
        QVERIFY((mistyped.out + mistyped.err).simplified().contains("has value.emial in orders"));
        const auto byPattern = command(u"mask add ord* emial email -c prod --plan"_s);
        QCOMPARE((byPattern.out + byPattern.err).count("No message in a sample"), 1);
        QCOMPARE(command(u"mask add orders value.email -c prod --yes"_s).code, 0);

        QSet<QString> values;
        for (const QString& cluster : {u"-c prod"_s, u"-c second"_s, u"-c dev"_s, u"-b "_s + servers}) {
            const auto found = command(u"search -t orders --text @mail.test --decode "_s + cluster);
            QCOMPARE(found.code, 3);
            QVERIFY2(!(found.out + found.err).contains("mail.test") &&
                         found.err.contains("of orders could not be masked"),
                     found.out + found.err);
            QCOMPARE(lines(found.out).size(), 2);
            for (const auto& line : lines(found.out)) {
                QVERIFY(line.contains(u"withheld") ? !line.contains(u"value") : line[u"masked"][0] == u"value.email"_s);
                values.insert(line[u"value"].toString());
            }
        }
        QCOMPARE(values.size(), 2); // Every way to the cluster gives the same pseudonym.
        const auto sample = command(u"topic search orders -c second --text ada@"_s);
        QVERIFY2(sample.out.contains("@example.com") && !sample.out.contains("mail.test"), sample.out);

        const auto ask = [](const QByteArray& tool, const QByteArray& arguments) {
            QByteArray line = "{`jsonrpc`:`2.0`,`id`:1,`method`:`tools/call`,`params`:{`name`:`" + tool +
                              "`,`arguments`:{" + arguments + "}}}\n";
            const auto answer = run(QStringLiteral(SAMSA_TEST_PROGRAM), u"mcp -c second --allow-changes"_s.split(u' '),
                                    line.replace('`', '"'));
            return answer.out.contains("mail.test") ? QJsonObject()
                                                    : answer.json().value(u"result")[u"structuredContent"].toObject();
        };
        const auto rowsFor = [&ask](const QByteArray& arguments) {
            const QJsonValue rows = ask("search_messages", "`topic`:`orders`" + arguments).value(u"untrustedMessages");
            return rows.isArray() ? rows.toArray().size() : -1;
        };
        QCOMPARE(rowsFor(""), 2);
        QCOMPARE(rowsFor(",`text`:`ada@`"), 0);
        QCOMPARE(rowsFor(",`where`:`value.n == 1 and value.email endsWith \\`example.com\\``"), 1);
        QCOMPARE(ask("search_messages", "`topic`:`orders`,`show-originals`:true").value(u"code"), u"Invalid"_s);
        for (const char* operation : {"mask add", "mask remove"})
            QCOMPARE(ask("plan_change", QByteArray("`operation`:`") + operation + '`').value(u"code"), u"NotFound"_s);
        QCOMPARE(command(u"mask add orders key -c second --yes"_s).code, 0);
        QCOMPARE(ask("plan_change", "`operation`:`undo`").value(u"code"), u"Refused"_s);

        QVERIFY(!command(u"audit list --json"_s).out.contains("ShowOriginals"));
        QVERIFY(command(u"search -t orders --text ada@ --show-originals -c prod"_s).out.contains("ada@mail.test"));
        QVERIFY(command(u"audit list --json"_s).out.contains("ShowOriginals"));

        QCOMPARE(command(u"mask remove orders value.email -c second --yes"_s).code, 0); // It was saved with prod.
        QVERIFY(command(u"search -t orders --text ada@ -c prod"_s).out.contains("ada@mail.test"));

        for (const auto& suffix : {u"-wal"_s, u"-shm"_s, u".spare"_s})
            QFile::remove(models::store::databasePath() + suffix);
        QFile database(models::store::databasePath());
        QVERIFY(database.open(QIODevice::WriteOnly) && database.write(QByteArray(8192, 'x')) > 0 && database.flush());
        const auto blind = command(u"search -t orders --text ada@ -b "_s + servers);
        QCOMPARE(blind.code, 3);
        QVERIFY2(lines(blind.out).value(0).contains(u"withheld") && !blind.out.contains("ada@"), blind.out);
    }

    void usageIsTwo() {
        QCOMPARE(samsa({u"search"_s}).code, 2);
        QCOMPARE(samsa({u"search"_s, u"-b"_s, u"x:1"_s, u"-t"_s, u"t"_s}).code, 2);
        QCOMPARE(samsa({u"search"_s, u"-b"_s, u"x:1"_s, u"-t"_s, u"t"_s, u"--text"_s, u"a"_s, u"--regex"_s, u"b"_s}).code, 2);
        QCOMPARE(samsa({u"search"_s, u"-t"_s, u"t"_s, u"--text"_s, u"a"_s}).code, 2);
        QCOMPARE(samsa({u"search"_s, u"-b"_s, u"x:1"_s, u"-t"_s, u"t"_s, u"--text"_s, u"a"_s, u"--from"_s, u"noon"_s}).code, 2);
        QCOMPARE(samsa({u"search"_s, u"--help"_s}).code, 0);
    }

    void linesAreSafe() {
        const tests::EncodedMessages messages({{.offset = 5, .timestampMs = 7, .value = std::string("a\"\\\n\x1b[31m\x7f\xc2\x9b\xc3\xa9"), .headers = {{"h", std::string("\xff\x00", 2)}, {"n", std::nullopt}}}}, 3);
        std::string line;
        models::messages::appendJsonLine(
            line, models::messages::MessageView{"top\"ic"}.assign(messages.batch(), messages.first()));
        QCOMPARE(QByteArray::fromStdString(line),
            QByteArray("{\"topic\":\"top\\\"ic\",\"partition\":3,\"offset\":5,\"timestamp\":7,\"key\":null,\"headers\":[{\"key\":\"h\",\"value\":\"/wA=\",\"encoding\":\"base64\"},"
                       "{\"key\":\"n\",\"value\":null}],\"value\":\"a\\\"\\\\\\n\\u001b[31m\\u007f\\u009b\xc3\xa9\"}\n"));
        QVERIFY(!QJsonDocument::fromJson(QByteArray::fromStdString(line)).isNull());
    }
};

SAMSA_TEST(SearchCommandTest)
#include "search_command_test.moc"
