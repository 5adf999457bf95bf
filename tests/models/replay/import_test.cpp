// Files as people have them: each form gives the same messages, and says what it was taken for.
#include "models/formats/import_encoder.h"
#include "models/formats/json_object_text.h"
#include "models/messages/message_export.h"
#include "models/replay/file_source.h"
#include "models/serdes/encoder.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>
#include <zlib.h>
#include <zstd.h>

using namespace models;
using namespace models::formats;
using namespace models::replay;
using namespace Qt::StringLiterals;

namespace {

using Pair = std::pair<std::optional<QByteArray>, std::optional<QByteArray>>;

/// One message: "k-12", {"order":12} at partition 0.
constexpr auto kKcat =
    R"({"topic":"orders","partition":0,"offset":12,"tstype":"create","ts":1765000000123,"broker":1,"headers":["trace","ab12","source",null],"key":"k-12","payload":"{\"order\":12}"})";
constexpr auto kKafkaUi = "{\n  \"Value\": \"{\\\"order\\\":12}\",\n  \"Offset\": 12,\n  \"Key\": \"k-12\",\n  "
                          "\"Partition\": 0,\n  \"Headers\": {\n    \"trace\": \"ab12\"\n  },\n"
                          "  \"Timestamp\": \"2025-12-06T05:46:40.123Z\"\n}\n";

QByteArray gzipped(const QByteArray& text) {
    z_stream stream{};
    deflateInit2(&stream, 6, Z_DEFLATED, 16 + MAX_WBITS, 8, Z_DEFAULT_STRATEGY);
    QByteArray out(static_cast<qsizetype>(deflateBound(&stream, static_cast<uLong>(text.size()))) + 64, '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.truncate(static_cast<qsizetype>(stream.total_out));
    deflateEnd(&stream);
    return out;
}
QByteArray zstandard(const QByteArray& text) {
    QByteArray out(static_cast<qsizetype>(ZSTD_compressBound(static_cast<size_t>(text.size()))), '\0');
    out.truncate(static_cast<qsizetype>(
        ZSTD_compress(out.data(), static_cast<size_t>(out.size()), text.data(), static_cast<size_t>(text.size()), 3)));
    return out;
}

} // namespace

class ImportTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_home;

    QString write(const QByteArray& bytes, const char* name = "messages") {
        QFile file(m_home.filePath(QLatin1String(name)));
        if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
            qFatal("the file was not written");
        return file.fileName();
    }
    /// All of the file, by the source that a replay reads.
    static QList<client::Record> messagesOf(const QString& path, const FileFacts& facts) {
        auto source = FileSource::open(path, facts);
        QList<client::Record> all;
        if (!source || !(*source)->assign({{0, 1}}))
            return all;
        for (;;) {
            const auto batch = (*source)->poll(3, 1 << 20, {});
            if (!batch)
                return {};
            all += batch->records;
            if (batch->endReached.contains(0))
                return all;
        }
    }

private slots:
    void everyFormIsRecognised_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QList<Pair>>("messages");
        const auto row = [](const char* what, const QByteArray& bytes, const char* name, const QList<Pair>& messages) {
            QTest::newRow(what) << bytes << QString::fromUtf8(name) << messages;
        };
        const Pair order{"k-12", "{\"order\":12}"};
        row("kcat",
            kKcat + QByteArray("\n{\"topic\":\"orders\",\"partition\":0,\"offset\":13,\"tstype\":\"create\",\"ts\":"
                               "1765000000124,\"broker\":1,\"key\":null,\"payload\":null}\n"),
            "kcat -J, 2 messages", {order, {std::nullopt, std::nullopt}});
        row("kafka-ui", kKafkaUi, "kafka-ui, 1 message", {order});
        row("kafka-ui, several", QByteArray("[") + kKafkaUi + "," + kKafkaUi + "]", "kafka-ui, 2 messages",
            {order, order});
        row("our own lines", "{\"key\":\"k-12\",\"value\":\"{\\\"order\\\":12}\"}\r\n{\"value\":\"b\"}",
            "JSON messages, one per line, 2 messages", {order, {std::nullopt, "b"}});
        row("objects, one a line", "{\"order\":12}\n{\"order\":13}\n", "JSON values, one per line, 2 messages",
            {{std::nullopt, "{\"order\":12}"}, {std::nullopt, "{\"order\":13}"}});
        row("an object with a value among others", "{\"value\":12,\"currency\":\"EUR\"}\n",
            "JSON values, one per line, 1 message", {{std::nullopt, "{\"value\":12,\"currency\":\"EUR\"}"}});
        row("pretty-printed", "{\n  \"order\": 12,\n  \"a\": \"x  y\\n\"\n}\n{\n  \"order\": 13\n}",
            "JSON values, 2 messages",
            {{std::nullopt, "{\"order\":12,\"a\":\"x  y\\n\"}"}, {std::nullopt, "{\"order\":13}"}});
        row("a list in one line", "[{\"order\":12}, {\"order\":13},\"text\",14]", "a JSON list of values, 4 messages",
            {{std::nullopt, "{\"order\":12}"},
             {std::nullopt, "{\"order\":13}"},
             {std::nullopt, "text"},
             {std::nullopt, "14"}});
        row("a list over lines", "[\n  {\"order\":12},\n  {\"order\":13}\n]\n", "a JSON list of values, 2 messages",
            {{std::nullopt, "{\"order\":12}"}, {std::nullopt, "{\"order\":13}"}});
        row("lists, one a line", "[1,2]\n[3]\n", "JSON values, one per line, 2 messages",
            {{std::nullopt, "[1,2]"}, {std::nullopt, "[3]"}});
        row("commas", "sku,name\nA1,\"x, \"\"y\"\"\nz\"\nB2,\n", "comma-separated values, 2 messages",
            {{std::nullopt, "{\"sku\":\"A1\",\"name\":\"x, \\\"y\\\"\\nz\"}"},
             {std::nullopt, "{\"sku\":\"B2\",\"name\":\"\"}"}});
        row("semicolons", "sep=;\r\nsku;price\r\nA1;1,50\r\n", "semicolon-separated values, 1 message",
            {{std::nullopt, "{\"sku\":\"A1\",\"price\":\"1,50\"}"}});
        row("tabs, columns of messages", "Orders of May\n\nKey\tValue\tPartition\nk-12\t\"{\"\"order\"\":12}\"\t0\n",
            "tab-separated values, 1 message", {order});
        row("a padded title", "Orders,\n,\nsku,n\nA1,7\n", "comma-separated values, 1 message",
            {{std::nullopt, R"({"sku":"A1","n":"7"})"}});
        row("carriage returns", "sku,n\rA1,7\rB2,8\r", "comma-separated values, 2 messages",
            {{std::nullopt, "{\"sku\":\"A1\",\"n\":\"7\"}"}, {std::nullopt, "{\"sku\":\"B2\",\"n\":\"8\"}"}});
        row("a separator at the end, blanks after others", "sku, n,\nA1, 7,\n", "comma-separated values, 1 message",
            {{std::nullopt, "{\"sku\":\"A1\",\"n\":\"7\"}"}});
        row("copied from a page", "```json\n[{\"order\":12}]\n```\n", "a JSON list of values, 1 message",
            {{std::nullopt, "{\"order\":12}"}});
        row("text", "first line\nand, a second one\n", "text, one message per line, 2 messages",
            {{std::nullopt, "first line"}, {std::nullopt, "and, a second one"}});
    }
    void everyFormIsRecognised() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, name);
        QFETCH(QList<Pair>, messages);
        const QString path = write(bytes);
        ReplayControl control;
        const auto facts = inspectFile(path, control);
        QVERIFY2(facts, facts ? "" : qPrintable(facts.error().toString()));
        QVERIFY2(facts->problemCount == 0, facts->problems.isEmpty() ? "" : qPrintable(facts->problems.first().second));
        QCOMPARE(describe(*facts), name);
        QList<Pair> found;
        for (const auto& record : messagesOf(path, *facts))
            found.append({record.key, record.value});
        QCOMPARE(found, messages);
    }

    void whatToolsSayBesidesIsKept() {
        ReplayControl control;
        const QString path = write(kKcat);
        const auto record = messagesOf(path, inspectFile(path, control).value()).value(0);
        QCOMPARE(record.timestampMs, 1'765'000'000'123);
        QCOMPARE(record.headers, (QList<client::Header>{{"trace", QByteArray("ab12")}, {"source", std::nullopt}}));
        const QString other = write(kKafkaUi);
        QCOMPARE(messagesOf(other, inspectFile(other, control).value()).value(0).timestampMs, 1'765'000'000'123);
    }

    /// Messages that go over many pieces of the file, in every writing.
    void everyWritingIsRead_data() {
        QTest::addColumn<QByteArray>("bytes");
        QByteArray text;
        for (int i = 0; i < 60'000; ++i)
            text += "{\"key\":\"Z\xC3\xBCrich " + QByteArray::number(i) +
                    "\",\"value\":{\"n\":" + QByteArray::number(i) + "}}\n";
        const QString decoded = QString::fromUtf8(text);
        const auto encoded = [&](QStringConverter::Encoding encoding) {
            QStringEncoder encoder(encoding, QStringConverter::Flag::WriteBom);
            return QByteArray(encoder(decoded));
        };
        QTest::newRow("UTF-8") << text;
        QTest::newRow("UTF-8, marked") << "\xEF\xBB\xBF" + text;
        QTest::newRow("no last end") << text.chopped(1);
        QTest::newRow("CRLF") << QByteArray(text).replace('\n', "\r\n");
        QTest::newRow("UTF-16 LE, marked") << encoded(QStringConverter::Utf16LE);
        QTest::newRow("UTF-16 BE, marked") << encoded(QStringConverter::Utf16BE);
        QTest::newRow("gzip") << gzipped(text);
        QTest::newRow("gzip of two") << gzipped(text.left(text.indexOf('\n') + 1)) +
                                            gzipped(text.sliced(text.indexOf('\n') + 1));
        QTest::newRow("zstd") << zstandard(text);
        QTest::newRow("zstd of UTF-16") << zstandard(encoded(QStringConverter::Utf16BE));
        QTest::newRow("a list") << '[' + QByteArray(text).replace('\n', ",\n").chopped(2) + ']';
    }
    void everyWritingIsRead() {
        QFETCH(QByteArray, bytes);
        const QString path = write(bytes);
        ReplayControl control;
        const auto facts = inspectFile(path, control);
        QVERIFY2(facts, facts ? "" : qPrintable(facts.error().toString()));
        QVERIFY2(facts->problemCount == 0, facts->problems.isEmpty() ? "" : qPrintable(facts->problems.first().second));
        QCOMPARE(facts->messages, 60'000);
        QCOMPARE(*facts->first[1].key, QByteArray("Zürich 1"));
        auto source = FileSource::open(path, *facts);
        QVERIFY(source && (*source)->assign({{0, 59'999}}));
        const auto last = (*source)->poll(10, 1 << 20, {});
        QCOMPARE(last->records.size(), 2);
        QCOMPARE(*last->records[1].value, QByteArray("{\"n\":59999}"));
    }

    void anotherEncodingHasToBeNamed_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("encoding");
        QTest::addColumn<QByteArray>("value");
        const QByteArray table = "name;city\r\nJ\xF6rg;K\xF6ln \x80\r\n";
        const QByteArray row = R"({"name":"Jörg","city":"Köln €"})";
        const QString windows = u"Windows-1252"_s;
        QTest::newRow("a table") << table << windows << row;
        QTest::newRow("a table in gzip") << gzipped(table) << windows << row;
        QTest::newRow("JSON") << QByteArray("{\"name\":\"J\xF6rg\",\"city\":\"K\xF6ln \x80\"}\n") << windows << row;
        QTest::newRow("a message") << QByteArray("{\"key\":\"k\",\"value\":\"K\xF6ln\"}\n") << windows
                                   << QByteArray("Köln");
        QTest::newRow("text") << QByteArray("K\xF6ln\n") << windows << QByteArray("Köln");
        QTest::newRow("UTF-16 without a mark")
            << QByteArray::fromHex("4b00f6006c006e000a00") << u"UTF-16LE"_s << QByteArray("Köln");
    }
    void anotherEncodingHasToBeNamed() {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, encoding);
        QFETCH(QByteArray, value);
        const QString path = write(bytes);
        ReplayControl control;
        const auto unnamed = inspectFile(path, control);
        const QString why = unnamed ? unnamed->problems.value(0).second : unnamed.error().why;
        QVERIFY2(why.contains(u"not UTF-8") && why.contains(u"--encoding"), qPrintable(why));
        const auto named = inspectFile(path, control, {.keyField = {}, .textEncoding = encoding});
        QVERIFY(named && named->problemCount == 0 && named->messages == 1);
        QCOMPARE(messagesOf(path, *named).value(0).value, std::optional(value));
    }

    void linesKeepTheirBytes() {
        const QString path = write("K\xF6ln\n");
        ReplayControl control;
        const auto facts = inspectFile(path, control, {.keyField = {}, .lines = true});
        QVERIFY(facts && facts->problemCount == 0);
        QCOMPARE(messagesOf(path, *facts).value(0).value, std::optional(QByteArray("K\xF6ln")));
    }

    void aDamagedArchiveIsSaid() {
        ReplayControl control;
        const QByteArray text = QByteArray("{\"value\":\"0123456789\"}\n").repeated(1000);
        for (const QByteArray& packed : {gzipped(text), zstandard(text)}) {
            const auto cut = inspectFile(write(packed.chopped(packed.size() / 2)), control);
            QVERIFY(!cut);
            QVERIFY2(cut.error().why.contains(u"gzip"_s) || cut.error().why.contains(u"zstd"_s),
                     qPrintable(cut.error().why));
        }
    }

    void theKeyIsTakenFromAField() {
        ReplayControl control;
        const QString path = write("{\"id\":7,\"customer\":{\"id\":\"anna\"}}\n{\"id\":8}\n");
        const auto keys = [&](const char* field) {
            QList<std::optional<QByteArray>> all;
            for (const auto& record :
                 messagesOf(path, inspectFile(path, control, {QLatin1String(field), false}).value()))
                all.append(record.key);
            return all;
        };
        QCOMPARE(keys("customer.id"), (QList<std::optional<QByteArray>>{"anna", std::nullopt}));
        QCOMPARE(keys("id"), (QList<std::optional<QByteArray>>{"7", "8"}));
        const QString table = write("sku;n\nA1;2\n", "table.csv");
        QCOMPARE(inspectFile(table, control, {u"sku"_s, false})->first[0].key, std::optional<QByteArray>("A1"));
    }

    void valuesStayValuesWhenAskedFor() {
        ReplayControl control;
        const auto facts = inspectFile(write("{\"value\":12}\n"), control, {{}, true});
        QCOMPARE(*facts->first[0].value, QByteArray("{\"value\":12}"));
    }

    void whatIsNoMessageIsNamed() {
        ReplayControl control;
        const auto refused = inspectFile(write(QByteArray("PK\x03\x04 and more")), control);
        QVERIFY(!refused && refused.error().code == ErrorCode::Unsupported);
        QVERIFY2(refused.error().why.contains(u"CSV"_s), qPrintable(refused.error().why));
        QVERIFY(!inspectFile(write(QByteArray("\x01\0\0\0\x02\0\0\0", 8)), control));
    }

    void aSpreadsheetsSerialDateIsRefused() {
        const serdes::SchemaPointer schema = *serdes::parseAvro(
            R"({"type":"record","name":"R","fields":[{"name":"n","type":"int"},
                {"name":"day","type":["null",{"type":"int","logicalType":"date"}]},
                {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}}]})");
        const auto problemOf = [&schema](const QByteArray& row, bool hasCells) {
            const ImportEncoder encoder(
                std::nullopt, sending::LoadedSchema{.encoder = serdes::Encoder::make(schema, {.ids = {7}}).value()},
                hasCells);
            client::Record record;
            record.value = row;
            QStringList caveats;
            const auto encoded = encoder.encode(record, caveats);
            return encoded ? QString() : encoded.error();
        };
        QCOMPARE(problemOf(R"({"n":"46352","day":"2026-11-26","at":"1795701900000"})", true), QString());
        QVERIFY(problemOf(R"({"n":"1","day":"46352","at":"1795701900000"})", true).contains(u"day is a number"));
        QVERIFY(problemOf(R"({"n":"1","day":"","at":"46352"})", true).contains(u"at is a number"));
        QCOMPARE(problemOf(R"({"n":1,"day":20783,"at":46352})", false), QString());
    }

    void aKeyFromAFieldIsThatFieldAsItIsEncoded() {
        const serdes::SchemaPointer schema = *serdes::parseAvro(
            R"({"type":"record","name":"R","fields":[{"name":"id","type":["null","long"]},{"name":"code","type":"string"},
                {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}}]})");
        const ImportEncoder encoder(
            std::nullopt, sending::LoadedSchema{.encoder = serdes::Encoder::make(schema, {.ids = {7}}).value()}, true);
        const auto keyOf = [&encoder](const QString& field) {
            client::Record record;
            record.value = R"({"id":"1001.0","code":"7.0","at":"1795701900000"})";
            record.key = fieldOfJson(viewOfBytes(*record.value), field);
            QStringList caveats;
            return encoder.encode(record, caveats, field) ? *record.key : QByteArray();
        };
        QCOMPARE(keyOf(u"id"_s), "1001");
        QCOMPARE(keyOf(u"code"_s), "7.0");
        QCOMPARE(keyOf(u"at"_s), "1795701900000");
    }

    void aRowIsEscapedAsQtEscapesIt() {
        QString text = u"Zürich 東京 😀"_s.repeated(100);
        for (char16_t unit = 0; unit < 0x100; ++unit)
            text += QChar(unit);
        JsonObjectText row;
        row.add(text, text);
        QCOMPARE(std::move(row).finish(), QJsonDocument(QJsonObject{{text, text}}).toJson(QJsonDocument::Compact));
    }

    void theFactsOfALargeFileAreInTheOrderOfItsLines() {
        QByteArray text;
        for (int line = 1; line <= 70'000; ++line) {
            const QByteArray state = line % 30'000 == 1 ? "aborted" : "committed";
            text += line % 5'000 == 0
                        ? QByteArray("{\"value\":\n")
                        : R"({"key":"k","value":)" + QByteArray::number(line) + ",\"transaction\":\"" + state + "\"}\n";
        }
        ReplayControl control;
        const auto facts = inspectFile(write(text), control).value();
        QCOMPARE(facts.messages, 70'000 - 14 - 3);
        QCOMPARE(facts.problemCount, 14);
        QCOMPARE(facts.problems.size(), FileFacts::kProblemsMax);
        QCOMPARE(facts.problems.last().first, 50'000);
        QCOMPARE(facts.exported.aborted.lines, 3);
        QCOMPARE(facts.exported.aborted.first, 1);
        QCOMPARE(facts.first.size(), FileFacts::kFirstMax);
        QCOMPARE(*facts.first.last().value, "6");
        QVERIFY(facts.digests.matches(70'000, "{\"value\":"));
    }

    void aSecondPlanReadsTheFileOnlyIfSomethingHasChanged() {
        ReplayControl control;
        const QString path = write("{\"n\":1}\n");
        auto earlier = inspectFile(path, control).value();
        earlier.messages = 99; // It shows where the facts come from.
        QCOMPARE(inspectFile(path, control, {}, {}, earlier)->messages, 99);
        QCOMPARE(inspectFile(path, control, {.keyField = u"n"_s}, {}, earlier)->messages, 1);
        write("{\"n\":1}\n{\"n\":2}\n");
        QCOMPARE(inspectFile(path, control, {}, {}, earlier)->messages, 2);
    }

    void aHeadAloneIsNoMessage() {
        ReplayControl control;
        QCOMPARE(inspectFile(write("sku,n\n", "head.csv"), control)->messages, 0);
        QCOMPARE(inspectFile(write(""), control)->messages, 0);
    }

    void problemsNameTheirLine() {
        ReplayControl control;
        const auto facts = inspectFile(
            write("[\n{\"key\":\"a\",\n\"value\":1},\n{\"key\":\"b\",\"value\":2},\n{\"value\":3,\"partition\":-9}\n]"),
            control);
        QCOMPARE(facts->messages, 2);
        QCOMPARE(facts->problems.value(0).first, 5);
    }

    void theApostrophesOfAQueryAreNotSent() {
        const QString path = m_home.filePath(u"query.csv"_s);
        for (const auto& [table, value] :
             {std::pair{"key,value\n'1,'01067\n", "01067"},
              {"zip,name\n'01067,'t Hooft\n", "{\"zip\":\"01067\",\"name\":\"'t Hooft\"}"}}) {
            QFile file(path);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(table) > 0 && file.flush());
            ReplayControl control;
            QCOMPARE(messagesOf(path, inspectFile(path, control).value()).first().value, QByteArray(value));
        }
    }

    void ourOwnTableComesBack_data() {
        QTest::addColumn<bool>("isExact");
        QTest::newRow("for spreadsheets") << false;
        QTest::newRow("exact") << true;
    }
    /// What the window exports comes back, also when a spreadsheet saved it again.
    void ourOwnTableComesBack() {
        QFETCH(const bool, isExact);
        client::Record record;
        record.partition = 3;
        record.offset = 7;
        record.timestampMs = 1'765'000'000'123;
        record.key = "k;1";
        record.headers = {{"source", QByteArray("web")}, {"none", std::nullopt}};
        QList<client::Record> records;
        for (const std::optional<QByteArray>& value :
             {std::optional<QByteArray>("=1+2"), std::optional<QByteArray>("{\"a\": \"x,\ny\"}"),
              std::optional<QByteArray>(QByteArray("\0\xFF", 2)), std::optional<QByteArray>()}) {
            record.value = value;
            records.append(record);
        }
        for (const QByteArray text : {"01067", "'01067", "''=1", "-1", "'tis", "@type", "a=b; c", "\xF8\x01"}) {
            record.key = record.value = text;
            record.headers = {{text, text}};
            records.append(record);
        }
        JobControl job;
        ReplayControl control;
        const QString path = m_home.filePath(u"export.csv"_s);
        QVERIFY(messages::exportMessages(
            records, u"orders"_s, path, isExact ? messages::ExportFormat::ExactCsv : messages::ExportFormat::Csv, job));
        const auto facts = inspectFile(path, control);
        QVERIFY2(facts && facts->problemCount == 0, facts ? qPrintable(facts->problems.value(0).second) : "");
        const auto back = messagesOf(path, *facts);
        QCOMPARE(back.size(), records.size());
        for (qsizetype i = 0; i < back.size(); ++i) {
            QCOMPARE(back[i].key, records[i].key);
            QCOMPARE(back[i].value, records[i].value);
            QCOMPARE(back[i].headers, records[i].headers);
            QCOMPARE(back[i].timestampMs, records[i].timestampMs);
        }
    }
};

SAMSA_TEST(ImportTest)
#include "import_test.moc"
