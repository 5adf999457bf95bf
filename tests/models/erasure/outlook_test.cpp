// Until when the values of a deleted key stay readable.
#include "models/erasure/outlook.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models::erasure;

class OutlookTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kHourMs = 3'600'000;
    static constexpr qint64 kDayMs = 24 * kHourMs;
    static constexpr qint64 kNowMs = 1'795'701'900'000;

    /// The partition holds one value of this age, and is about to get its tombstone.
    static Outlook outlookAfter(qint64 ageMs, const models::topics::SettingValues& settings, bool isRead = true) {
        const qint64 writtenMs = kNowMs - ageMs;
        models::compaction::PartitionSurvey partition;
        partition.end = partition.records = 1;
        partition.slices = {{.next = 1, .records = 1, .bytes = 100, .oldestMs = writtenMs, .newestMs = writtenMs}};
        partition.complete = isRead;
        models::compaction::TopicSurvey survey;
        survey.partitions = {partition};
        return outlookOf({{.values = 1, .newestValue = 0, .newestValueMs = writtenMs}},
                         models::topics::CleanupSettings::of(settings), survey, kNowMs);
    }
    static models::topics::SettingValues compacted(const QString& name = {}, qint64 value = 0) {
        return {{u"cleanup.policy"_s, u"compact"_s}, {name, QString::number(value)}};
    }
    static qint64 hoursUntil(const Outlook& outlook) { return (outlook.untilMs - kNowMs) / kHourMs; }

private slots:
    void waitsForTheActiveSegmentAndOffersADeadline() {
        const Outlook outlook = outlookAfter(3 * kDayMs, compacted());
        QCOMPARE(hoursUntil(outlook), 4 * 24);
        QVERIFY(outlook.sentences.join(u' ').contains(u"needs one more message in partition 0"));
        QCOMPARE(outlook.shorterLagMs, kHourMs);
        QVERIFY(!outlook.mayNeedWrite);
    }

    void aTombstoneThatOpensASegmentWaitsForAllOfIt() {
        QCOMPARE(hoursUntil(outlookAfter(30 * kDayMs, compacted())), 7 * 24);
    }

    void theOfferedDeadlineShortensTheWait() {
        const Outlook outlook = outlookAfter(3 * kDayMs, compacted(u"max.compaction.lag.ms"_s, kHourMs));
        QCOMPARE(hoursUntil(outlook), 1);
        QVERIFY(!outlook.shorterLagMs);
    }

    void aDeadlineThatCameAfterTheTombstoneMayBeOverAlready() {
        const qint64 writtenMs = kNowMs - 2 * kDayMs;
        models::compaction::PartitionSurvey partition;
        partition.end = partition.records = 2;
        partition.slices = {{.next = 1, .records = 1, .bytes = 100, .oldestMs = writtenMs, .newestMs = writtenMs},
                            {.first = 1, .next = 2, .records = 1, .bytes = 80, .oldestMs = kNowMs, .newestMs = kNowMs}};
        partition.complete = true;
        models::compaction::TopicSurvey survey;
        survey.partitions = {partition};
        const auto outlookWith = [&](const models::topics::SettingValues& settings) {
            return outlookOf({{.values = 1, .newestValue = 0, .newestValueMs = writtenMs, .tombstone = 1}},
                             models::topics::CleanupSettings::of(settings), survey, kNowMs);
        };
        QVERIFY(!outlookWith(compacted()).mayNeedWrite);
        const Outlook outlook = outlookWith(compacted(u"max.compaction.lag.ms"_s, kHourMs));
        QVERIFY(outlook.mayNeedWrite);
        QCOMPARE(hoursUntil(outlook), 0);
    }

    void theOfferRespectsTheMinimumLag() {
        QCOMPARE(outlookAfter(kDayMs, compacted(u"min.compaction.lag.ms"_s, kDayMs)).shorterLagMs, kDayMs);
    }

    void onlyRetentionEmptiesATopicThatIsNotCompacted() {
        const Outlook outlook = outlookAfter(2 * kDayMs, {});
        QCOMPARE(hoursUntil(outlook), 5 * 24);
        QVERIFY(!outlook.shorterLagMs);
        QVERIFY(outlookAfter(kDayMs, {{u"retention.ms"_s, u"-1"_s}}).sentences.first().contains(u"forever"));
    }

    void aPartitionThatWasNotReadGetsNoTime() {
        const Outlook outlook = outlookAfter(kDayMs, compacted(), false);
        QCOMPARE(outlook.untilMs, -1);
        QVERIFY(outlook.sentences.first().contains(u"7 days or longer"));
    }
};

SAMSA_TEST(OutlookTest)
#include "outlook_test.moc"
