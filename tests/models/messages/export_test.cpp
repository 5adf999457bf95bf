// Messages into files: every byte comes back from lines of JSON, and no spreadsheet runs a message.
#include "models/base/csv.h"
#include "models/messages/message_export.h"
#include "models/messages/record_cells.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::messages;

namespace {

QList<client::Record> records() {
    client::Record plain;
    plain.offset = 1;
    plain.timestampMs = 1'764'165'600'000;
    plain.key = QByteArray("a,\"b\"\nc");
    plain.value = QByteArray("=cmd|' /C calc'!A0");
    plain.headers = {{"source", QByteArray("web")}, {"none", std::nullopt}};
    client::Record bytes;
    bytes.partition = 2;
    bytes.offset = 9'876'543'210;
    bytes.value = QByteArray("\xFF\0", 2);
    client::Record tombstone;
    tombstone.key = QByteArray("k");
    return {plain, bytes, tombstone};
}

} // namespace

class MessageExportTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_home;

    QByteArray exported(ExportFormat format) {
        JobControl control;
        const QString path = m_home.filePath(QStringLiteral("out"));
        const auto count = exportMessages(records(), QStringLiteral("orders"), path, format, control);
        if (!count || *count != 3)
            return "failed";
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("not there");
    }

private slots:
    void linesOfJson() {
        const auto lines = exported(ExportFormat::JsonLines).split('\n');
        QCOMPARE(lines.size(), 4);
        const auto first = QJsonDocument::fromJson(lines[0]).object();
        QCOMPARE(first[QStringLiteral("value")].toString(), QStringLiteral("=cmd|' /C calc'!A0"));
        QCOMPARE(first[QStringLiteral("topic")].toString(), QStringLiteral("orders"));
        const auto second = QJsonDocument::fromJson(lines[1]).object();
        QCOMPARE(second[QStringLiteral("valueEncoding")].toString(), QStringLiteral("base64"));
        QCOMPARE(second[QStringLiteral("offset")].toInteger(), 9'876'543'210);
        QVERIFY(QJsonDocument::fromJson(lines[2]).object()[QStringLiteral("value")].isNull());
    }

    void everyFormatMarksAbortedAndOpenMessages() {
        const Transactions marks{{{0, 1}, wire::TransactionState::Aborted}, {{0, 0}, wire::TransactionState::Open}};
        const RowSet rows{records(), {0, 0, 0}, {{QStringLiteral("orders"), {}, marks}}};
        JobControl control;
        const QString path = m_home.filePath(QStringLiteral("marked"));
        const auto written = [&path](const Result<qint64>& count) {
            QFile file(path);
            return count && file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        const auto whole = [&](ExportFormat format) {
            return written(exportMessages(rows.records, rows.sources, rows.topics, path, format, control));
        };
        const QList<messages::Column> offset{{messages::Column::Kind::Offset, QStringLiteral("offset")}};
        const QByteArray lines = whole(ExportFormat::JsonLines), csv = whole(ExportFormat::ExactCsv);
        QVERIFY2(lines.count("\"transaction\":") == 2 && lines.contains("\"transaction\":\"aborted\""), lines);
        QVERIFY2(csv.contains(",headers,transaction\r\n") && csv.contains(",aborted\r\n") && csv.endsWith(",open\r\n"),
                 csv);
        QVERIFY(written(exportColumns(rows, offset, path, TableFormat::Spreadsheet, control))
                    .contains("offset,transaction\r\n1,aborted\r\n"));
        QVERIFY(!exported(ExportFormat::Csv).contains("transaction"));
    }

    void cellsForSpreadsheets() {
        const auto text = exported(ExportFormat::Csv);
        QVERIFY2(text.startsWith("topic,partition,offset,time,key,keyEncoding,value,valueEncoding,headers\r\n"), text);
        QVERIFY2(text.contains(",\"a,\"\"b\"\"\nc\",,'=cmd|' /C calc'!A0,,\"source=web; none\"\r\n"), text);
        QVERIFY2(text.contains("orders,2,9876543210,,,null,/wA=,base64,\r\n"), text);
        QVERIFY2(text.contains(",k,,,null,\r\n"), text);
        QVERIFY(exported(ExportFormat::ExactCsv).contains(",=cmd|' /C calc'!A0,"));
    }

    void textStaysTextAndNumbersStayNumbers() {
        const auto written = [](const char* text, SpreadsheetCell::Kind kind) {
            return spreadsheetLine({{QString::fromUtf8(text), kind}, {}}, u'\t').chopped(1).toUtf8();
        };
        for (const char* text :
             {"01067", "+491701234567", "1E5", "3-4", "1/2", "123456789012", "-12.5", "12 %", "(5)", "9 PM", "MARCH1",
              "1-Dec", "1234567890123456789", "=1+2", " @SUM(A1)", "＝1", "'01067"}) {
            QCOMPARE(written(text, SpreadsheetCell::Kind::Text), '\'' + QByteArray(text));
            QVERIFY2(hasSpreadsheetMark(u'\'' + QString::fromUtf8(text)), text);
        }
        for (const char* text :
             {"", "0", "1234", "A-1", "Zürich", "May", "market1", "'tis", "2026-11-26", "2026-11-26T14:00:00Z"})
            QCOMPARE(written(text, SpreadsheetCell::Kind::Text), text);
        for (const char* number : {"0", "-703.81", "1e-07", "999999999999999", "33.333333333333336", "1.5 MB",
                                   "5000.000000000000000000", "0.00000000000000000012"})
            QCOMPARE(written(number, SpreadsheetCell::Kind::Number), number);
        for (const char* number : {"9007199254740993", "99999999999999.99", "0.123456789012345678", "+5/s"})
            QCOMPARE(written(number, SpreadsheetCell::Kind::Number), '\'' + QByteArray(number));
    }

    void nothingHalf() {
        JobControl control;
        const auto refused = exportMessages(records(), QStringLiteral("orders"), m_home.filePath(QStringLiteral("no/such/folder/out")), ExportFormat::Csv, control);
        QVERIFY(!refused);
        QVERIFY(refused.error().code == ErrorCode::Storage);
        QVERIFY(!refused.error().why.isEmpty());
    }
};

SAMSA_TEST(MessageExportTest)
#include "export_test.moc"
