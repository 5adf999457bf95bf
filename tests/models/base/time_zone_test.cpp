#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/time_zone.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

class TimeZoneTest : public QObject {
    Q_OBJECT
private slots:
    void cleanup() { zone::set({}); }

    void timesAreShownAndTypedInThePreferredZone() {
        const qint64 moment = QDateTime({2026, 7, 1}, {22, 30}, Qt::UTC).toMSecsSinceEpoch();
        QVERIFY(zone::set(u"UTC"_s));
        QCOMPARE(format::dateTime(moment), u"2026-07-01 22:30:00.000"_s);
        QVERIFY(zone::set(u"Asia/Kolkata"_s));
        QCOMPARE(format::dateTime(moment), u"2026-07-02 04:00:00.000"_s);
        QCOMPARE(momentText(moment), u"2026-07-02T04:00:00.000+05:30"_s);
        for (const QString& text :
             {u"2026-07-02 04:00"_s, u"today 4:00"_s, u"202607020400"_s, u"2026-07-01 22:30 UTC"_s})
            QCOMPARE(parseMoment(text, moment + 1000).value_or(0), moment);
    }

    void anUnknownZoneChangesNothing() {
        QVERIFY(zone::set(u"UTC"_s));
        QVERIFY(!zone::set(u"Europe/Atlantis"_s));
        QCOMPARE(zone::id(), u"UTC"_s);
    }

    void daysFollowTheLanguage() {
        const QDate date(2026, 12, 24);
        QCOMPARE(format::day(date, true, QLocale(QLocale::English)), u"24 Dec 2026"_s);
        QVERIFY(format::day(date, false, QLocale(QLocale::German)).startsWith(u"24. Dez"));
        QCOMPARE(format::day(date, false, QLocale(QLocale::Chinese)), u"12月24日"_s);
        QCOMPARE(format::day(date, true, QLocale(QLocale::Chinese)), u"2026年12月24日"_s);
    }
};

SAMSA_TEST(TimeZoneTest)
#include "time_zone_test.moc"
