#include "models/base/moment.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTest>

using namespace models;

class MomentTest : public QObject {
    Q_OBJECT
private slots:
    void reads_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<qint64>("wanted");
        const auto at = [](int day, int hour, int minute, int second = 0) { return QDateTime(QDate(2026, 11, day), QTime(hour, minute, second)).toMSecsSinceEpoch(); };
        QTest::newRow("hours") << QStringLiteral("2 h") << at(26, 14, 0);
        QTest::newRow("hours ago") << QStringLiteral(" 2H ago ") << at(26, 14, 0);
        QTest::newRow("minutes") << QStringLiteral("90min") << at(26, 14, 30);
        QTest::newRow("days") << QStringLiteral("1 d") << at(25, 16, 0);
        QTest::newRow("clock before now") << QStringLiteral("9:05") << at(26, 9, 5);
        QTest::newRow("clock after now is yesterday's") << QStringLiteral("17:00:01") << at(25, 17, 0, 1);
        QTest::newRow("day") << QStringLiteral("2026-11-20") << at(20, 0, 0);
        QTest::newRow("date and time") << QStringLiteral("2026-11-20 14:00") << at(20, 14, 0);
        QTest::newRow("yesterday") << QStringLiteral("yesterday 14:00") << at(25, 14, 0);
        QTest::newRow("yesterday, said at length") << QStringLiteral("Yesterday at 2:05 PM") << at(25, 14, 5);
        QTest::newRow("today") << QStringLiteral("today") << at(26, 0, 0);
        QTest::newRow("weekday") << QStringLiteral("Monday 9:00") << at(23, 9, 0); // the 26th is a Thursday
        QTest::newRow("weekday of today") << QStringLiteral("thu 9:00") << at(26, 9, 0);
        QTest::newRow("now") << QStringLiteral("now") << at(26, 16, 0);
        QTest::newRow("several units") << QStringLiteral("1h30m") << at(26, 14, 30);
        QTest::newRow("a part of one") << QStringLiteral("1,5 h ago") << at(26, 14, 30);
        QTest::newRow("an hour ago") << QStringLiteral("an hour ago") << at(26, 15, 0);
        QTest::newRow("minus") << QStringLiteral("-2h") << at(26, 14, 0);
        const qint64 ms = at(20, 14, 0) + 123;
        QTest::newRow("seconds") << QString::number(ms / 1000) << ms - 123;
        QTest::newRow("seconds with a point") << QString::number(ms / 1000) + QStringLiteral(".123456") << ms;
        QTest::newRow("milliseconds") << QString::number(ms) << ms;
        QTest::newRow("microseconds") << QString::number(ms * 1000 + 7) << ms;
        QTest::newRow("nanoseconds") << QString::number(ms * 1'000'000 + 7) << ms;
        QTest::newRow("the beginning") << QStringLiteral("0") << 0LL;
        QTest::newRow("points") << QStringLiteral("20.11.2026 14:00") << at(20, 14, 0);
        QTest::newRow("points, small day") << QStringLiteral("3.11.2026") << at(3, 0, 0);
        QTest::newRow("slashes, day first") << QStringLiteral("20/11/2026 14:00") << at(20, 14, 0);
        QTest::newRow("slashes, month first") << QStringLiteral("11/20/2026 2:00 pm") << at(20, 14, 0);
        QTest::newRow("the same either way") << QStringLiteral("11/11/2026") << at(11, 0, 0);
        QTest::newRow("year first with slashes") << QStringLiteral("2026/11/20 14:00:05") << at(20, 14, 0, 5);
        QTest::newRow("named month") << QStringLiteral("20 Nov 2026 14:00") << at(20, 14, 0);
        QTest::newRow("named month first") << QStringLiteral("November 20, 2026 14:00") << at(20, 14, 0);
        QTest::newRow("without its year") << QStringLiteral("Nov 20 14:00:05") << at(20, 14, 0, 5);
        QTest::newRow("digits alone") << QStringLiteral("20261120") << at(20, 0, 0);
        QTest::newRow("digits with a clock") << QStringLiteral("20261120140005") << at(20, 14, 0, 5);
        const qint64 universal = QDateTime(QDate(2026, 11, 20), QTime(14, 0), Qt::UTC).toMSecsSinceEpoch();
        QTest::newRow("basic form") << QStringLiteral("20261120T140000Z") << universal;
        QTest::newRow("offset") << QStringLiteral("2026-11-20T16:30:00+02:30") << universal;
        QTest::newRow("offset without colon") << QStringLiteral("2026-11-20 09:00 -0500") << universal;
        QTest::newRow("offset of hours") << QStringLiteral("2026-11-20 15:00:00,000+01") << universal;
        QTest::newRow("Java's zoned time") << QStringLiteral("2026-11-20T15:00+01:00[Europe/Berlin]") << universal;
        QTest::newRow("nine digits of a second") << QStringLiteral("2026-11-20T14:00:00.000999999Z") << universal;
        QTest::newRow("a log's") << QStringLiteral("20/Nov/2026:15:00:00 +0100") << universal;
        QTest::newRow("a mail's") << QStringLiteral("Fri, 20 Nov 2026 14:00:00 GMT") << universal;
        QTest::newRow("universal") << QStringLiteral("2026-11-20T14:00:00.250Z") << QDateTime(QDate(2026, 11, 20), QTime(14, 0, 0, 250), Qt::UTC).toMSecsSinceEpoch();
    }
    void reads() {
        QFETCH(QString, text);
        QFETCH(qint64, wanted);
        const auto moment = parseMoment(text, QDateTime(QDate(2026, 11, 26), QTime(16, 0)).toMSecsSinceEpoch());
        QVERIFY2(moment.has_value(), qPrintable(text));
        QCOMPARE(*moment, wanted);
    }

    void refuses_data() {
        QTest::addColumn<QString>("text");
        for (const char* text : {"", "soon", "25:00", "12", "2 parsecs", "2026-13-01", "1969-01-01", "2026-02-30",
                                 "13 pm", "31.2.2026", "1234567", "99999 w", "noon", "14:00:", "2026-11-26 14:00 or so",
                                 "99999999999999999999", "14:00-15:00", "14:00+01:75", "2026-11-26T14:00[Asia/Tokyo]"})
            QTest::newRow(text) << QString::fromLatin1(text);
    }
    void refuses() {
        QFETCH(QString, text);
        const auto moment = parseMoment(text, 1'800'000'000'000);
        QVERIFY(!moment && moment.error().code == ErrorCode::Invalid && !moment.error().why.isEmpty());
    }

    void saysWhatCouldBeTwoDays() {
        const auto moment = parseMoment(QStringLiteral("04/05/2026 14:00"), 1'800'000'000'000);
        QVERIFY(!moment);
        QVERIFY2(moment.error().why.contains(QStringLiteral("2026-05-04")) &&
                     moment.error().why.contains(QStringLiteral("2026-04-05")),
                 qPrintable(moment.error().why));
    }

    void whatIsWrittenIsReadAnywhere() {
        for (const qint64 ms : {0LL, 1'764'165'600'123LL, 1'800'000'000'000LL}) {
            QCOMPARE(*parseMoment(momentText(ms)), ms);
            QVERIFY(QRegularExpression(QStringLiteral("(Z|[+-]\\d\\d:\\d\\d)$")).match(momentText(ms)).hasMatch());
        }
    }

    void lengths() {
        QCOMPARE(*parseDuration(QStringLiteral("1h30m")), 5'400'000);
        QCOMPARE(*parseDuration(QStringLiteral("90 s")), 90'000);
        QCOMPARE(*parseDuration(QStringLiteral("0")), 0);
        for (const char* text : {"", "5", "5 parsecs", "-5 s"})
            QVERIFY(!parseDuration(QString::fromLatin1(text)));
    }
};

SAMSA_TEST(MomentTest)
#include "moment_test.moc"
