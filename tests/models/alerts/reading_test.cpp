// Limits as they are typed, and the values that they are compared with.
#include "models/alerts/reading.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

class ReadingTest : public QObject {
    Q_OBJECT
private slots:
    void limitsAreChecked() {
        const auto limit = [](Kind kind, const QString& text) {
            const auto rule = withThreshold(defaultRule(kind), text);
            return rule ? u"%1 %2"_s.arg(rule->threshold).arg(unitOf(*rule)) : QString();
        };
        QCOMPARE(limit(Kind::Lag, u"10,000"_s), u"10000 messages");
        QCOMPARE(limit(Kind::Lag, u"5min"_s), u"300 seconds");
        QCOMPARE(limit(Kind::Lag, u"0"_s), u"0 messages");
        QCOMPARE(limit(Kind::Disk, u"90 %"_s), u"90 percent");
        for (const auto& text : {u""_s, u"100"_s, u"0"_s, u"8,5"_s, u"5 min"_s})
            QCOMPARE(limit(Kind::Disk, text), QString());
        for (const auto kind : kKinds) {
            QCOMPARE(limit(kind, u"-1"_s), QString());
            QCOMPARE(withThreshold(defaultRule(kind), typedThreshold(defaultRule(kind))).value(), defaultRule(kind));
        }
    }

    void theFullestDirectoryCountsAndGapsAreNeverFine() {
        using Disks = QList<wire::DiskUsage>;
        const auto rule = defaultRule(Kind::Disk);
        const Disks roomy{{u"/a"_s, false, 1000, 900}};
        const Disks full = roomy + Disks{{u"/b"_s, false, 100, 5}};
        QVERIFY(diskReading(rule, {}).awaited);
        QCOMPARE(diskReading(rule, {{u"1"_s, roomy}}).value, 10);
        QCOMPARE(
            diskReading(rule, {{u"1"_s, fail(ErrorCode::NotAuthorized, {}, u"CLUSTER_AUTHORIZATION_FAILED"_s, 31)}})
                .text,
            u"Cannot check broker 1: this login needs the Describe permission on the cluster");
        QCOMPARE(diskReading(rule, {{u"1"_s, fail(ErrorCode::Refused, {}, u"KAFKA_STORAGE_ERROR"_s, 56)}}).text,
                 u"Cannot check broker 1: it refused the request (kafka storage error)");
        for (const auto& gap :
             QList<Result<Disks>>{fail(ErrorCode::TimedOut, {}, {}), Disks{{u"/a"_s}}, Disks{{u"/a"_s, true}}}) {
            QVERIFY(!diskReading(rule, {{u"1"_s, roomy}, {u"2"_s, gap}}).value);
            QCOMPARE(diskReading(rule, {{u"1"_s, full}, {u"2"_s, gap}}).value, 95);
        }
        QVERIFY(!rule.isViolatedBy(85) && !rule.isClearedBy(84) && rule.isClearedBy(83));
    }

    void theFirstCertificateToExpireCounts() {
        constexpr qint64 day = 86'400'000;
        const auto rule = defaultRule(Kind::Certificate);
        PerBroker<wire::CertificateExpiry> brokers{
            {u"1"_s, QList<wire::CertificateExpiry>{{u"CN=broker"_s, 90 * day}, {u"CN=ca"_s, 20 * day}}}};
        QCOMPARE(certificateReading(rule, brokers, 0).value, 20);
        brokers.append({u"2"_s, fail(ErrorCode::TimedOut, {}, {})});
        QVERIFY(!certificateReading(rule, brokers, 6 * day).value);
        QCOMPARE(certificateReading(rule, brokers, 6 * day + 1).value, 13);
        const auto late = certificateReading(rule, brokers, 20 * day + 1);
        QCOMPARE(late.value, -1);
        QVERIFY(late.text.contains(u"Expired") && late.text.contains(u"CN=ca"));
    }
};

SAMSA_TEST(ReadingTest)
#include "reading_test.moc"
