// The condition that one click makes of a field or a key finds the message that it came from.
#include "models/search/condition_for.h"
#include "tests/support/test_registry.h"

#include <QTest>

class ConditionForTest : public QObject {
    Q_OBJECT
private slots:
    void fieldsAndKeys() {
        models::client::Record record;
        record.key = QByteArray("\0\1\xff", 3);
        record.value = "{\"a b\":\"x\\\"\\n\",\"lines\":[{\"n\":1},{\"n\":9007199254740993}],\"7\":null}";
        record.headers = {{"tries", QByteArray("\0\0\0\3", 4)}, {"trace.id", QByteArray("12")}};
        const auto of = [&record](const char* path) {
            return models::search::conditionForField(record, {}, QString::fromUtf8(path).split(u'/')).toUtf8();
        };
        QCOMPARE(of("value/a b"), "value[\"a b\"] == \"x\\\"\\u000a\"");
        QCOMPARE(of("value/lines/1/n"), "value.lines[*].n == 9007199254740993");
        QCOMPARE(of("value/7"), "value[\"7\"] == null");
        QCOMPARE(of("headers/tries"), "headers.tries == 3");
        QCOMPARE(of("headers/trace.id"), "headers[\"trace.id\"] == \"12\"");
        QCOMPARE(of("key"), "keyHex == \"0001ff\"");
        QCOMPARE(of("value/lines"), "");
        QCOMPARE(of("value/missing"), "");
        record.key = "A-1";
        QCOMPARE(of("key"), "key == \"A-1\"");
    }
};

SAMSA_TEST(ConditionForTest)
#include "condition_for_test.moc"
