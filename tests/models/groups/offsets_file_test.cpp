#include "models/groups/offsets_file.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class OffsetsFileTest : public QObject {
    Q_OBJECT

    static QString read(const QString& text, const QString& group = u"billing"_s) {
        const auto offsets = models::groups::parseOffsetsFile(text, group);
        return offsets ? models::groups::offsetsFileText(*offsets) : offsets.error().why;
    }

private slots:
    void everyFormGivesTheSameOffsets() {
        for (const auto& text : {u"shop.orders,1,7\nshop.orders,0,9007199254740993\n\n"_s,
                                 u"\"shop.orders\",0,9007199254740993\r\n\"shop.orders\",\"1\",\"7\""_s,
                                 u"Topic;Partition;Offset\nshop.orders;0;9007199254740993\nshop.orders; 1; 7\n;;\n"_s,
                                 u"shop.orders 0 9007199254740993\nshop.orders\t1\t7\nshop.orders 1 7\n"_s,
                                 u"group,topic,partition,offset\nbilling,shop.orders,0,9007199254740993\n"
                                 "audit,shop.orders,0,1\n\"billing\",shop.orders,1,7\n"_s})
            QCOMPARE(read(text), u"shop.orders,0,9007199254740993\nshop.orders,1,7\n"_s);
        QCOMPARE(read(u"\"a, \"\"b\"\"\",orders,0,1\na,orders,0,2"_s, u"a, \"b\""_s), u"orders,0,1\n"_s);
    }

    void whatCouldBeMisreadIsRefused() {
        for (const auto& [text, why] : {std::pair{u"\n"_s, u"the file has no offsets"_s},
                                        {u"topic,offset,partition\norders,42,0"_s, u"line 1 is not"_s},
                                        {u"orders,0,1\norders,1,-1"_s, u"line 2 is not"_s},
                                        {u"orders,0,1.2E+10"_s, u"line 1 is not"_s},
                                        {u"orders,0,"_s, u"line 1 is not"_s},
                                        {u"orders,0,1\norders,1,1,234"_s, u"line 2 does not have the same columns"_s},
                                        {u"billing,orders,1,45\nbilling,orders,0,\"1,200\""_s, u"line 2 is not"_s},
                                        {u"billing,orders,1,45\nbilling,orders,0,1,200"_s, u"line 2 is not"_s},
                                        {u"billing;orders;1;45\nbilling;orders;0;1,200"_s, u"line 2 is not"_s},
                                        {u"billing;orders;1;45\nbilling;orders;0;1 200"_s, u"line 2 is not"_s},
                                        {u"billing;orders;1;45\nbilling;orders;0;1.200"_s, u"line 2 is not"_s},
                                        {u"billing\torders\t1\t45\nbilling\torders\t0\t1 200"_s, u"line 2 is not"_s},
                                        {u"billing orders 1 45\nbilling orders 0 1,200"_s, u"line 2 is not"_s},
                                        {u"orders,0,1\norders,0,2"_s, u"gives orders-0 a second offset"_s},
                                        {u"audit,orders,0,1"_s, u"no offsets of billing"_s}})
            QVERIFY2(read(text).contains(why), qPrintable(read(text)));
    }
};

SAMSA_TEST(OffsetsFileTest)
#include "offsets_file_test.moc"
