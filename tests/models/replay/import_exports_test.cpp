// Tables and the exports of other tools are read as what they are, or refused with the reason.
#include "models/replay/file_source.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::formats;
using namespace models::replay;
using namespace Qt::StringLiterals;

namespace {

/// "key|value|name=value,name=value|time". Null is ~, and empty parts at the end are left out.
QByteArray summaryOf(const client::Record& record) {
    QByteArrayList headers;
    for (const auto& header : record.headers)
        headers.append(header.name + '=' + header.value.value_or("~"));
    QByteArrayList parts{record.key.value_or("~"), record.value.value_or("~"), headers.join(','),
                         record.timestampMs < 0 ? QByteArray() : QByteArray::number(record.timestampMs)};
    while (parts.size() > 2 && parts.last().isEmpty())
        parts.removeLast();
    return parts.join('|');
}

/// The test data has backticks in place of double quotes.
QByteArray withQuotes(QByteArray text) {
    return text.replace('`', '"').replace("\"\"\"\n", "```\n");
}

QByteArray consoleExport(const QByteArray& value, const QByteArray& headers = {}) {
    return "[{`partitionID`:0,`offset`:4,`timestamp`:1765000000123,`compression`:`uncompressed`,`isTransactional`:"
           "false,`headers`:[" +
           headers +
           "],`key`:{`payload`:`k`,`encoding`:`text`,`isPayloadNull`:false,`schemaId`:0,`size`:1},`value`:" + value +
           "}]";
}

} // namespace

class ImportExportsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_home;

    Result<FileFacts> inspect(const QByteArray& bytes, const QString& name, const ImportOptions& options = {}) {
        QFile file(m_home.filePath(name));
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size() || !file.flush())
            qFatal("the file was not written");
        ReplayControl control;
        return inspectFile(file.fileName(), control, options);
    }

private slots:
    void isRead_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("format");
        QTest::addColumn<QByteArrayList>("messages");
        QTest::addColumn<QString>("caveat");
        const auto row = [](const char* what, const QByteArray& bytes, const char* format, QByteArrayList messages,
                            const char* caveat = "") {
            for (auto& message : messages)
                message = withQuotes(message);
            QTest::newRow(what) << withQuotes(bytes) << QString::fromUtf8(format) << messages
                                << QString::fromUtf8(caveat);
        };
        const char* csv = "comma-separated values";
        row("an inch mark", "id,name\n1,Monitor 27` wide\n2,Cable\n", csv,
            {"~|{`id`:`1`,`name`:`Monitor 27\\` wide`}", "~|{`id`:`2`,`name`:`Cable`}"});
        row("years as columns", "region,2025,2026\nnorth,1,2\n", csv, {"~|{`region`:`north`,`2025`:`1`,`2026`:`2`}"});
        row("a space before a quote", "id, name, n\n1, `Smith,\nJ`, 2\n", csv,
            {"~|{`id`:`1`,`name`:`Smith,\\nJ`,`n`:`2`}"});
        row("counted columns", "name,1,2,3\na,7,8,9\n", csv, {"~|{`name`:`a`,`1`:`7`,`2`:`8`,`3`:`9`}"}, "has numbers");
        row("names in brackets", "[id],[name]\n1,a\n", csv, {"~|{`[id]`:`1`,`[name]`:`a`}"});
        row("times of day", "time,message\n14:00:05,up\n", csv, {"~|{`time`:`14:00:05`,`message`:`up`}"});
        row("a row of units", "length,mass\ncm,kg\n1,2\n", csv,
            {"~|{`length`:`cm`,`mass`:`kg`}", "~|{`length`:`1`,`mass`:`2`}"}, "units");
        row("a repeated name", "id,id,id_2\na,b,c\n", csv, {"~|{`id`:`a`,`id_3`:`b`,`id_2`:`c`}"});
        row("pandas' index", ",id\n0,7\n", csv, {"~|{`1`:`0`,`id`:`7`}"});
        row("pandas' numbered columns", ",0,1\n0,a,b\n", csv, {"~|{`1_2`:`0`,`0`:`a`,`1`:`b`}"});
        row("pandas' index before messages", ",key,value\n0,k,v\n", csv, {"k|v"});
        row("a trailing comma", "key,value,\nk,first order,\n", csv, {"k|first order"});
        row("a Markdown fence", "```\nid,name\n1,a\n```\n", csv, {"~|{`id`:`1`,`name`:`a`}"});
        row("names with spaces", "Item name,Price (EUR)\nDesk,90\n", csv,
            {"~|{`Item name`:`Desk`,`Price (EUR)`:`90`}"});
        row("a Markdown table", "| id | name |\n|---|:--|\n| 1 | a |\n", "pipe-separated values",
            {"~|{`id`:`1`,`name`:`a`}"});
        row("a title with a comma", "Orders, May\nid;price\n1;1,50\n", "semicolon-separated values",
            {"~|{`id`:`1`,`price`:`1,50`}"}, "above it");
        row("a short row", "id,n,m\n1,2\n", csv, {"~|{`id`:`1`,`n`:`2`,`m`:``}"}, "fewer cells");
        row("a row of totals", "id,n\nTotal,2\n", csv, {"~|{`id`:`Total`,`n`:`2`}"}, "Total");
        row("a column besides messages", "key,value,note\nk,v,n\n", csv, {"~|{`key`:`k`,`value`:`v`,`note`:`n`}"},
            "other columns");
        row("a series of readings", "timestamp,value\n1765000000123,21.5\n", csv, {"~|21.5||1765000000123"},
            "--values");
        row("two columns for the value", "message,content\na,b\n", csv, {"~|{`message`:`a`,`content`:`b`}"});
        row("only words", "firstName,Ort\nAnna,Bern\n", csv, {"~|{`firstName`:`Anna`,`Ort`:`Bern`}"});
        row("samsa trace",
            "{`topic`:`t`,`partition`:0,`offset`:1,`key`:`k`,`value`:`v`,`matched`:[`key`],`step`:`retry`}",
            "JSON messages, one per line", {"k|v"});
        row("data with a step", "{`value`:1,`step`:2}", "JSON values, one per line", {"~|{`value`:1,`step`:2}"});
        row("samsa search --decode",
            "{`topic`:`t`,`partition`:0,`offset`:1,`key`:`k`,`value`:`/"
            "w==`,`valueEncoding`:`base64`,`decodedValue`:{`n`:1}}",
            "JSON messages, one per line", {"k|\xFF"});
        const QByteArray kcat =
            "{`topic`:`t`,`partition`:0,`offset`:0,`tstype`:`create`,`ts`:1765000000123,`broker`:1,";
        row("kcat, binary",
            kcat + "`headers`:[`h`,`\xFE`],`key`:`\xC3\xBC`,`payload`:`\\u0000\\u0001\xC4\\u0013`}\n" + kcat +
                "`key`:`\xC3\xBC`,`payload`:null}\n",
            "kcat -J", {"\xC3\xBC|\0\x01\xC4\x13|h=\xFE|1765000000123"_ba, "\xC3\xBC|~||1765000000123"});
        row("kcat, headers by name", kcat + "`headers`:{`h`:[`a`,null]},`key`:null,`payload`:`v`}", "kcat -J",
            {"~|v|h=a,h=~|1765000000123"});
        const char* console = "Redpanda Console";
        row("Redpanda Console",
            consoleExport("{`payload`:{`n`:1},`encoding`:`json`,`schemaId`:0,`size`:7}",
                          "{`key`:`a`,`value`:{`payload`:`x`,`encoding`:`text`,`size`:1}},{`key`:`b`,`value`:{`payload`"
                          ":`\\`y\\``,`encoding`:`text`,`size`:1}}"),
            console, {"k|{`n`:1}|a=x,b=y|1765000000123"});
        row("Redpanda Console, tombstone",
            consoleExport("{`payload`:``,`encoding`:`null`,`isPayloadNull`:true,`size`:0}"), console,
            {"k|~||1765000000123"});
        row("Redpanda Console, raw data",
            consoleExport("{`payload`:{`n`:1},`rawPayload`:`/wE=`,`encoding`:`avro`,`schemaId`:3,`size`:2}"), console,
            {"k|\xFF\x01||1765000000123"});
        row("Redpanda Console, a JSON string", consoleExport("{`payload`:`a`,`encoding`:`json`,`size`:3}"), console,
            {"k|`a`||1765000000123"});
        row("Redpanda Console, reformatted", consoleExport("{`payload`:{`n`:1},`encoding`:`json`,`size`:8}"), console,
            {"k|{`n`:1}||1765000000123"}, "reformatted");
        row("kafka-ui, tombstone", "{\n\t`Offset`: 1,\n\t`Key`: `k`,\n\t`Partition`: 0,\n\t`Headers`: {}\n}",
            "kafka-ui", {"k|~"}, "tombstones");
        row("kafka-ui, CSV",
            "Value,Offset,Key,Partition,Headers,Timestamp\nv,1,k,0,`{``h``:``a``}`,2025-12-06T05:46:40.123Z\n", csv,
            {"k|v|h=a|1765000000123"});
        row("AKHQ",
            "[{`topic`:{`name`:`t`},`partition`:0,`offset`:1,`timestamp`:`2025-12-06T06:46:40.123+01:00[Europe/"
            "Berlin]`,`valueSchemaId`:null,"
            "`headers`:[{`key`:`h`,`value`:`a`}],`key`:`k`,`value`:`v`,`exceptions`:[],`truncated`:false}]",
            "AKHQ", {"k|v|h=a|1765000000123"});
        row("AKHQ, rows of its table",
            "[{`key`:``,`value`:`v`,`partition`:`0`,`offset`:`1`,`headers`:[],`schema`:{},`exceptions`:[]}]", "AKHQ",
            {"~|v"});
        row("rpk",
            "{\n  `topic`: `t`,\n  `key`: `k`,\n  `timestamp`: 1765000000123,\n  `partition`: 0,\n  `offset`: 0\n}\n"
            "{\n  `topic`: `t`,\n  `value`: `v`,\n  `headers`: [{`key`: `h`, `value`: `a`}],\n  `timestamp`: "
            "1765000000123,\n  `partition`: 0,\n  `offset`: 1\n}\n",
            "rpk", {"k|~||1765000000123", "~|v|h=a|1765000000123"}, "tombstones");
        row("kaf json",
            "{`headers`:[{`Key`:`dHJhY2U=`,`Value`:`/"
            "w==`},{`Key`:`type`,`Value`:null}],`key`:``,`offset`:1,`partition`:0,`payload`:{`n`:1},"
            "`timestamp`:`2025-12-06T06:46:40.12+01:00`}",
            "kaf", {"~|{`n`:1}|trace=\xFF,type=~|1765000000120"}, "rewrites JSON");
        row("kaf json-each-row",
            "{`topic`:`t`,`partition`:0,`offset`:1,`timestamp`:`2025-12-06T05:46:40.123Z`,`headers`:[{`key`:`h`,`value`"
            ":`a`}],`key`:`k`,`payload`:``}",
            "kaf", {"k||h=a|1765000000123"}, "tombstone");
        row("kafkactl",
            "{\n\t`Partition`: 0,\n\t`Offset`: 1,\n\t`Headers`: {`h`: `a`},\n\t`Key`: `k`,\n\t`Value`: null\n}\n",
            "kafkactl", {"k|~|h=a"});
        const char* kafka = "Kafka's console consumer";
        row("console consumer",
            "CreateTime:1765000000123\tPartition:0\tOffset:1\th:a:b,i:null\tk\t{`n`:1}\nNO_TIMESTAMP\tPartition:"
            "0\tOffset:2\tNO_HEADERS\tnull\tnull\n"
            "Processed a total of 2 messages\n",
            kafka, {"k|{`n`:1}|h=a:b,i=~|1765000000123", "~|~"}, "tombstones");
        row("console consumer, JSON keys", "Offset:1\t{`id`:1}\t\xFF\n", kafka, {"{`id`:1}|\xFF"});
        row("console consumer, no keys", "Offset:1\th:a\tv\nOffset:2\tNO_HEADERS\tw\n", kafka, {"~|v|h=a", "~|w"});
        row("Kafka Connect's JSON", "{`schema`:null,`payload`:1}", "JSON values, one per line",
            {"~|{`schema`:null,`payload`:1}"});
    }
    void isRead() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, format);
        QFETCH(QByteArrayList, messages);
        QFETCH(QString, caveat);
        for (const auto& name : {u"piped"_s, u"saved.csv"_s}) {
            const auto facts = inspect(bytes, name);
            QVERIFY2(facts, facts ? "" : qPrintable(facts.error().toString()));
            QCOMPARE(facts->problems.value(0).second, QString());
            QCOMPARE(facts->format.name, format);
            QByteArrayList found;
            for (const auto& record : facts->first)
                found.append(summaryOf(record));
            QCOMPARE(found, messages);
            QCOMPARE(facts->caveats.size(), caveat.isEmpty() ? 0 : 1);
            QVERIFY2(facts->caveats.value(0).contains(caveat), qPrintable(facts->caveats.value(0)));
        }
    }

    void aMissingKeyFieldIsReported() {
        const auto caveats = [this](const QString& field) {
            return inspect("id,name\n1,a\n2,b\n", u"keyed.csv"_s, {field}).value().caveats;
        };
        QCOMPARE(caveats(u"id"_s), QStringList());
        QCOMPARE(caveats(u"di"_s).filter(u"“di”"_s).size(), 1);
    }

    void isRefused_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char* what, const QByteArray& bytes, const char* reason) {
            QTest::newRow(what) << withQuotes(bytes) << QString::fromUtf8(reason);
        };
        row("a comment before JSON", "// exported\n[\n  {\n    `id`: 1\n  }\n]\n", "line 1 is not JSON");
        row("comments before JSON in one line", "# a\n# b\n[{`id`:1}]\n", "JSON begins in line 3");
        row("no header", "1,desk\n2,lamp\n", "does not name its columns");
        row("a header like its rows", "k1\tv1\nk2\tv2\n", "does not name its columns");
        row("too many cells", "id,name\n1,a,b\n2,c,d\n", "Wrong number of cells");
        row("an open quote", "id,name\n1,`a\n2,b\n", "does not end with one");
        row("a cell beyond the value", "key,value,\nk,a,b\n", "without a name");
        row("a table with unknown columns", "partition,offset,value,lag\n0,1,v,2\n", "“lag”");
        row("JSON with unknown fields", "{`partition`:0,`offset`:1,`value`:`v`,`metadata`:{}}", "“metadata”");
        row("a web API's answer", "{`results`:[{`partition`:0,`offset`:1,`value`:`v`}],`size`:1}", "jq .results");
        row("half a surrogate pair", "{`Value`:`\\ud800`,`Offset`:1,`Partition`:0}", "“Value”");
        row("a message in Latin-1", "{`key`:`k`,`value`:`K\xF6ln`}", "UTF-8");
        row("kcat -s avro", "{`topic`:`t`,`partition`:0,`offset`:0,`key`:null,`payload`:{`n`:1},`value_schema_id`:1}",
            "schema");
        row("kcat failed to decode",
            "{`topic`:`t`,`partition`:0,`offset`:0,`key`:null,`payload`:null,`payload_error`:`x`}", "could not decode");
        row("kcat -K", "k1:{`n`:1}\nk2:{`n`:2}\n", "keys followed by JSON");
        row("kcat -K, text", "k1:a\nk2:\n", "keys followed by values");
        row("kcat -f", "Topic t [0] at offset 1: a\nTopic t [0] at offset 2: b\n", "offsets");
        row("kcat's status", "a\nb\n% Reached end of topic t [0] at offset 2\n", "status lines");
        row("Redpanda Console, Avro", consoleExport("{`payload`:{`n`:1},`encoding`:`avro`,`schemaId`:3,`size`:6}"),
            "Include raw data");
        row("Redpanda Console, cut off", consoleExport("{`payload`:``,`encoding`:`text`,`size`:2000000}"),
            "not saved all");
        row("Redpanda Console, CSV",
            "timestamp,partitionID,offset,key,value,keySize,valueSize\n1,0,4,k,{`a`:1;`b`:2},1,13\n",
            "Redpanda Console's CSV");
        row("kafka-ui, binary", "{`Value`:`\xEF\xBF\xBD`,`Offset`:1,`Partition`:0}", "U+FFFD");
        row("kafka-ui, decoded",
            "{`partition`:0,`offset`:1,`timestampType`:`CREATE_TIME`,`content`:`1`,`valueSerde`:`Int64`}", "Int64");
        row("AKHQ, Avro", "[{`partition`:0,`offset`:1,`value`:`{}`,`schema`:{`value`:3},`exceptions`:[]}]", "schema");
        row("AKHQ, truncated", "[{`partition`:0,`offset`:1,`value`:`a`,`truncated`:true}]", "truncated");
        row("rpk, binary", "{`topic`:`t`,`value`:`\\u0000\\ufffd`,`timestamp`:1,`partition`:0,`offset`:0}", "U+FFFD");
        row("rpk --meta-only", "{`topic`:`t`,`key`:`k`,`value_size`:3,`timestamp`:1,`partition`:0,`offset`:0}",
            "--meta-only");
        row("kaf's text", "Key:         k\nPartition:   0\nOffset:      1\nTimestamp:   2025-12-06 05:46:40\nv\n",
            "kaf's text");
        row("kafkactl's YAML", "---\npartition: 0\noffset: 1\nvalue: v\n", "YAML");
        row("kafkactl's text", "k1#a\n#b\n", "keys followed by values");
        row("console consumer, JSON keys", "{`id`:1}\t{`n`:1}\n{`id`:2}\tnull\n", "keys followed by JSON");
        row("console consumer, another separator", "CreateTime:1|k|v\n", "default separators");
        row("console consumer, no values", "CreateTime:1\tNO_HEADERS\n", "told apart");
        row("console consumer, header or key", "CreateTime:1\tuser:7\tv\n", "told apart");
        row("console consumer, a line break", "CreateTime:1\tk\tfirst\nsecond\n", "line break");
    }
    void isRefused() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, reason);
        const auto facts = inspect(bytes, u"piped"_s);
        const QString why = facts ? facts->problems.value(0).second : facts.error().why;
        QVERIFY2(why.contains(reason), qPrintable(why));
        const auto saved = inspect(bytes, u"saved.csv"_s);
        QVERIFY(!saved || saved->problemCount > 0);
        const auto forced = inspect(bytes, u"piped"_s, {{}, false, true});
        QVERIFY(forced && forced->problemCount == 0);
        QCOMPARE(forced->messages, bytes.trimmed().count('\n') + 1);
        QCOMPARE(summaryOf(forced->first.first()), "~|" + bytes.split('\n').first());
    }

    void aRowThatCouldBeDataIsNoHeaderUnlessTheUserSaysSo() {
        for (const char separator : {'|', ',', ';', '\t'})
            for (QByteArray text : {"sku-1|apple\nsku-2|pear\nsku-3|plum\n", "alice|unknown\nbob|30\ncarol|41\n",
                                    "ERROR|none\nINFO|1\nWARN|2\n", "alice|admin\nbob|guest\ncarol|guest\n",
                                    "a7f|apple|red\n9c1|pear|green\nb22|plum|blue\n", "7|2020\n8|15\n9|16\n",
                                    "a|1|2|3\nb|4|5|6\nc|7|8|9\n", "name|Anna\ncity|Bern\ncountry|CH\n",
                                    "anna@a.test|on\nben@b.test|off\nc@c.test|on\n"})
                for (const auto& name : {u"piped"_s, u"saved.csv"_s}) {
                    const auto guessed = inspect(text.replace('|', separator), name);
                    QVERIFY2(!guessed && guessed.error().why.contains(u"--header-row"), text.constData());
                    const auto stated = inspect(text, name, {.keyField = {}, .hasHeader = true});
                    QVERIFY2(stated && stated->format.headerRow == 1 && stated->messages == 2, text.constData());
                }
    }

    void ordinaryTextStaysText() {
        for (const char* text :
             {"one\ntwo\n", "Thank you, and goodbye\nSee you, then\n", "https://a.test/#x\nhttps://b.test/#y\n",
              "error: a\nerror: b\n", "2026-11-26 14:00:00,123 INFO started\n2026-11-26 14:00:01,456 INFO stopped\n",
              "14:00:00 up\n14:00:01 down\n", "INFO:root:started\nWARNING:root:slow\n", "[INFO] started\n[WARN] slow\n",
              "[2026-11-26 14:00:00,123] INFO started\n[2026-11-26 14:00:01,456] INFO stopped\n"}) {
            const auto facts = inspect(text, u"piped"_s);
            QVERIFY2(facts && facts->format.content == ImportFormat::Content::Text && facts->messages == 2, text);
        }
    }

    void aTableMayHaveOneColumn() {
        const auto facts = inspect("note\nhello, you\nbye\n", u"saved.csv"_s);
        QVERIFY(facts);
        QCOMPARE(summaryOf(facts->first.value(0)), withQuotes("~|{`note`:`hello, you`}"));
    }
};

SAMSA_TEST(ImportExportsTest)
#include "import_exports_test.moc"
