// Messages as cells: decoded and exact, harmless in a spreadsheet, and sorted by what they mean.
#include "models/messages/row_order.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::messages;
using namespace Qt::StringLiterals;

class RecordCellsTest : public QObject {
    Q_OBJECT
    static RowSet rowsOf(const QByteArrayList& values) {
        RowSet rows{.topics = {{u"orders"_s}}};
        for (const auto& value : values) {
            models::client::Record record;
            record.offset = rows.records.size();
            record.value = value;
            rows.records.append(record);
            rows.sources.append(0);
        }
        return rows;
    }

private slots:
    void binaryFormatsGiveTheirFields() {
        const auto rows = rowsOf({"\x82\xa2id\x07\xa3who\xa4Zora", "\xc1\xff\x01secret"});
        const FieldPath id{u"value"_s, u"id"_s};
        const QList<Column> columns{{.title = u"id"_s, .path = id},
                                    {.title = u"rest"_s, .path = {u"value"_s}, .without = {id}}};
        QCOMPARE(rowsAsText(rows, columns),
                 u"id\trest\n7\t{\"who\":\"Zora\"}\n?\t(9 byte(s) that could not be decoded)\n"_s);
    }

    void cellsStayTextInASpreadsheet() {
        const auto rows = rowsOf({R"({"zip":"01067","total":-703.81,"id":9007199254740993})"});
        QList<Column> columns;
        for (const auto& name : {u"zip"_s, u"total"_s, u"id"_s})
            columns.append({.path = {u"value"_s, name}});
        QCOMPARE(rowsAsText(rows, columns), u"'01067\t-703.81\t'9007199254740993"_s);
    }

    void aWithheldMessageIsNotATombstone() {
        auto rows = rowsOf({""});
        rows.records[0].value.reset();
        rows.records[0].mask = std::make_shared<models::client::MaskNote>(QStringList(), u"It is not JSON."_s);
        QCOMPARE(rowsAsText(rows, {{.path = {u"value"_s}}}), u"(withheld)"_s);
    }

    void numbersSortAsNumbersAndMissingOnesLast() {
        const auto rows = rowsOf({"{\"n\":100}", "{}", "{\"n\":9007199254740993}", "{\"n\":-2.5}", "{\"n\":\"x\"}",
                                  "{\"n\":9007199254740992}", "{\"n\":9}"});
        const Column column{.path = {u"value"_s, u"n"_s}};
        std::atomic<bool> cancelled = false;
        QCOMPARE(orderByColumn(rows, column, false, cancelled), (QList<int>{3, 6, 0, 5, 2, 4, 1}));
        QCOMPARE(orderByColumn(rows, column, true, cancelled), (QList<int>{4, 2, 5, 0, 6, 3, 1}));
        cancelled = true;
        QVERIFY(orderByColumn(rows, column, true, cancelled).isEmpty());
    }
};

SAMSA_TEST(RecordCellsTest)
#include "record_cells_test.moc"
