// Headers and lists of lines, as they are written on the command line.
#include "models/compose/header_text.h"
#include "models/replay/number_ranges.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models::compose;
using models::replay::NumberRanges;
using namespace Qt::StringLiterals;

class CommandTextTest : public QObject {
    Q_OBJECT
private slots:
    void aHeaderEndsItsName_data() {
        QTest::addColumn<QString>("name");
        QTest::newRow("a=b:c") << u"a"_s;
        QTest::newRow("source:web") << u"source"_s;
        QTest::newRow("signature:YWI=") << u"signature"_s;
        QTest::newRow("signature:YQ==") << u"signature"_s;
        QTest::newRow("next:https://shop.test/?page=2") << u"next"_s;
        QTest::newRow("type:text/plain;charset=utf-8") << u"type"_s;
        QTest::newRow("ce:type=") << u"ce:type"_s;
        QTest::newRow("ce:type=order") << u"ce:type"_s;
        QTest::newRow("http://shop.test/tenant=7") << u"http://shop.test/tenant"_s;
    }
    void aHeaderEndsItsName() {
        QFETCH(QString, name);
        const QString text = QString::fromUtf8(QTest::currentDataTag());
        QCOMPARE(text.left(headerSeparatorIn(text)), name);
    }

    void rangesAreJoinedAndCut() {
        const auto ranges = NumberRanges::parse(u"40-, 12 # and\n5-8,9,41-50"_s).value();
        QCOMPARE(ranges.text(), u"5-9,12,40-"_s);
        QCOMPARE(ranges.text(1), u"5-9,\u2026"_s);
        QCOMPARE(ranges.startingAt(9).text(), u"9,12,40-"_s);
        QVERIFY(ranges.contains(12) && ranges.contains(1'000'000) && !ranges.contains(4) && !ranges.contains(13));
        for (const auto& bad : {u""_s, u"0"_s, u"9-5"_s, u"-5"_s, u"x"_s})
            QVERIFY(!NumberRanges::parse(bad));
    }
};

SAMSA_TEST(CommandTextTest)
#include "command_text_test.moc"
