// Ctrl+K and a time.
#include "app/desktop/time_places.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using app::desktop::messagesAt;

class TimePlacesTest : public QObject {
    Q_OBJECT
private slots:
    void aTimeLeadsToTheMessages() {
        const ui::shell::Location orders{u"c-1"_s, u"partitions"_s, u"orders"_s, {}};
        const auto items = messagesAt(orders, u"2026-11-26 14:00"_s);
        QCOMPARE(items.size(), 1);
        QCOMPARE(items[0].location.kind, u"messages"_s);
        QCOMPARE(items[0].location.name, u"orders"_s);
        const qint64 ms = QDateTime(QDate(2026, 11, 26), QTime(14, 0)).toMSecsSinceEpoch();
        QCOMPARE(QDateTime::fromString(items[0].location.view.value(u"time"_s), Qt::ISODateWithMs).toMSecsSinceEpoch(),
                 ms);
        QVERIFY(ui::shell::paletteScore(items[0].text, u"2026-11-26 14:00"_s) > 0); // else the palette drops it
        QCOMPARE(messagesAt({u"c-1"_s, u"overview"_s, {}, {}}, u"payments 2 h ago"_s).value(0).location.name,
                 u"payments"_s);
        QVERIFY(messagesAt({u"c-1"_s, u"overview"_s, {}, {}}, u"2 h ago"_s).isEmpty()); // of which topic?
        QVERIFY(messagesAt(orders, u"payments"_s).isEmpty());
        QVERIFY(messagesAt({}, u"14:00"_s).isEmpty());
    }
};

SAMSA_TEST(TimePlacesTest)
#include "time_places_test.moc"
