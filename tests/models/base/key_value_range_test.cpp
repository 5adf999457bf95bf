#include "models/base/key_value_range.h"
#include "tests/support/test_registry.h"

#include <QMap>
#include <QTest>

class KeyValueRangeTest : public QObject {
    Q_OBJECT
private slots:
    void aConstantMapIsNotCopied() {
        const QMap<int, int> map{{1, 2}};
        const auto range = map.asKeyValueRange();
        QVERIFY(map.isDetached());
        QCOMPARE(&(*range.begin()).second, &map.first());
    }
};

SAMSA_TEST(KeyValueRangeTest)
#include "key_value_range_test.moc"
