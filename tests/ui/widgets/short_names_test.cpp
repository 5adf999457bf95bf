#include "tests/support/test_registry.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/short_names.h"

#include <QStringListModel>
#include <QTableView>
#include <QTest>

using namespace Qt::StringLiterals;
using ui::widgets::NameColumn;
using ui::widgets::ShortNames;

class ShortNamesTest : public QObject {
    Q_OBJECT
private slots:
    void dropsOnlyWholeSharedParts_data() {
        QTest::addColumn<QString>("names");
        QTest::addColumn<QString>("shortened");
        QTest::addColumn<QString>("pattern");
        QTest::newRow("both ends") << "prod.eu-west-1.order.created.v1 prod.eu-west-1.orders.recreated.v1"
                                   << "order.created orders.recreated"
                                   << "prod.eu-west-1.*.v1";
        QTest::newRow("one begins the other") << "prod.eu-west-1.orders prod.eu-west-1.orders.retries"
                                              << "orders orders.retries"
                                              << "prod.eu-west-1.*";
        QTest::newRow("the ends overlap") << "prod.eu-west-1.v1 prod.eu-west-1.payments.v1"
                                          << "v1 payments.v1"
                                          << "prod.eu-west-1.*";
        QTest::newRow("a dot at the end") << "prod.eu-west-1. prod.eu-west-1.payments.v1"
                                          << "eu-west-1. eu-west-1.payments.v1"
                                          << "prod.*";
        QTest::newRow("one name") << "prod.eu-west-1.payments.v1"
                                  << "prod.eu-west-1.payments.v1"
                                  << "";
        QTest::newRow("short names") << "orders.new orders.paid"
                                     << "orders.new orders.paid"
                                     << "";
    }
    void dropsOnlyWholeSharedParts() {
        QFETCH(QString, names);
        const ShortNames shortNames(names.split(u' '));
        QStringList shortened;
        for (const auto& name : names.split(u' '))
            shortened.append(shortNames.of(name));
        QTEST(shortened.join(u' '), "shortened");
        QTEST(shortNames.pattern(), "pattern");
    }

    void aColumnShortensItsLargestFamilyAndFollowsItsRows() {
        const QString payments = u"prod.eu-west-1.payments.v1"_s;
        const QString other = u"test.eu-west-1.payments.v1"_s;
        QStringListModel model({payments, u"prod.eu-west-1.shipments.v1"_s, other, u"console-consumer-4711"_s});
        QTableView view;
        view.setModel(&model);
        QCOMPARE(NameColumn::shortened(&view, 0, payments), payments);
        NameColumn::add(&view, 0);
        QCOMPARE(NameColumn::shortened(&view, 0, payments), u"…payments…"_s);
        QCOMPARE(NameColumn::shortened(&view, 0, other), other);
        model.setStringList({payments, u"prod.us-east-1.payments.v1"_s});
        QCOMPARE(NameColumn::shortened(&view, 0, payments), u"…eu-west-1…"_s);
    }
};

SAMSA_TEST(ShortNamesTest)
#include "short_names_test.moc"
