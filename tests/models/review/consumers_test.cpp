#include "models/review/read_groups.h"
#include "models/wire/all_groups.h"
#include "models/wire/group_records.h"
#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::review;

class ConsumersTest : public QObject {
    Q_OBJECT
    const client::TopicPartition m_orders{u"orders"_s, 0};

    /// The topic has 1,000 messages of 1 kB. billing has read 100, and its next one has this age.
    [[nodiscard]] FactsBuilder behindBy(qint64 ageMs, int members = 0) const {
        FactsBuilder cluster;
        cluster.topic(u"orders"_s).log(m_orders, {0, 1000, kTestNowMs - ageMs - kTestHourMs, kTestNowMs, 1'000'000});
        cluster.group(u"billing"_s, {{m_orders, 100}}, members).oldUnread[m_orders] = {kTestNowMs - ageMs, true, 50};
        return cluster;
    }
    static GroupFacts& billing(FactsBuilder& cluster) { return cluster.facts.groups->first(); }
    static QList<Finding> found(const FactsBuilder& cluster) {
        return review::review(cluster.facts, consumerChecks()).findings;
    }
    static QStringList commandsOf(const Finding& finding) {
        QStringList lines;
        for (const auto& words : finding.fix.change->commands())
            lines.append(words.join(u' '));
        return lines;
    }
    [[nodiscard]] wire::GroupRecord commitAt(qint64 agoMs, qint64 offset) const {
        return {.timeMs = kTestNowMs - agoMs, .group = u"billing"_s, .partition = m_orders, .committed = offset};
    }

private slots:
    void aGroupNearTheTimeLimitGetsLongerRetention() {
        auto cluster = behindBy(6 * kTestDayMs);
        const auto findings = found(cluster);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings[0].id(), u"retention-overtakes-group:billing"_s);
        QCOMPARE(findings[0].severity, Severity::Moderate);
        QCOMPARE(findings[0].subjects, (QStringList{u"billing"_s, u"orders"_s}));
        QCOMPARE(commandsOf(findings[0]), QStringList{u"topic set orders retention.ms=1209600000"_s});
        QVERIFY(found(cluster.set(u"orders"_s, u"retention.ms"_s, u"1209600000"_s)).isEmpty());
        QCOMPARE(found(behindBy(165 * kTestHourMs, 1)).value(0).severity, Severity::Severe);
    }
    void aGroupNearTheSizeLimitGetsMoreRoom() {
        auto cluster = behindBy(kTestHourMs);
        QVERIFY(found(cluster.set(u"orders"_s, u"retention.bytes"_s, u"2000000"_s)).isEmpty());
        const auto findings = found(cluster.set(u"orders"_s, u"retention.bytes"_s, u"1000000"_s));
        QCOMPARE(findings.size(), 1);
        QCOMPARE(commandsOf(findings[0]), QStringList{u"topic set orders retention.bytes=2097152"_s});
    }
    void aStoppedGroupThatLostItsPlaceIsReset() {
        auto cluster = behindBy(kTestHourMs);
        cluster.facts.logs[m_orders].start = 500;
        const auto findings = found(cluster);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(commandsOf(findings[0]), QStringList{u"group reset billing --topic orders:0 --to-earliest"_s});
        // Streams deletes a repartition topic's messages right after it has committed them.
        billing(cluster).members.append(client::GroupMember());
        QVERIFY(found(cluster).isEmpty());
    }
    void aShareGroupCannotLoseItsPlace() {
        auto cluster = behindBy(kTestHourMs);
        cluster.facts.logs[m_orders].start = 500;
        billing(cluster).listing.type = u"Share"_s;
        QVERIFY(found(cluster).isEmpty());
    }
    void longerRetentionDoesNotKeepTheOffsetsOfAStoppedGroup() {
        auto cluster = behindBy(6 * kTestDayMs);
        billing(cluster).lastActiveMs = kTestNowMs - 164 * kTestHourMs;
        const auto fixWith = [&cluster](const QString& minutes) {
            return found(cluster.setOnBrokers(u"offsets.retention.minutes"_s, minutes)).value(0).fix.sentence;
        };
        QVERIFY2(fixWith(u"10080"_s).contains(u"within 4 h,"), qPrintable(fixWith(u"10080"_s)));
        QVERIFY(!fixWith(u"525600"_s).contains(u"within"));
    }
    void whatOnlyLooksLikeOvertakingIsLeftAlone() {
        QVERIFY(found(behindBy(3 * kTestDayMs)).isEmpty());
        QVERIFY(found(behindBy(8 * kTestDayMs).set(u"orders"_s, u"cleanup.policy"_s, u"compact"_s)).isEmpty());

        auto catchingUp = behindBy(165 * kTestHourMs, 1);
        billing(catchingUp).readRates[m_orders] = 5;
        QVERIFY(found(catchingUp).isEmpty());
        billing(catchingUp).readRates[m_orders] = 0.001;
        QCOMPARE(found(catchingUp).size(), 1);

        auto unsubscribed = behindBy(165 * kTestHourMs, 1);
        billing(unsubscribed).members[0].assignment = {{u"payments"_s, 0}};
        QVERIFY(found(unsubscribed).isEmpty());
    }
    void abandonedGroupsAreOneFindingWithOnePlan() {
        auto cluster = behindBy(60 * kTestDayMs);
        cluster.set(u"orders"_s, u"retention.ms"_s, u"-1"_s);
        cluster.group(u"export"_s, {{m_orders, 1000}}).lastActiveMs = kTestNowMs - 40 * kTestDayMs;
        const auto findings = found(cluster);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings[0].id(), u"abandoned-group"_s);
        QCOMPARE(commandsOf(findings[0]), (QStringList{u"group delete billing"_s, u"group delete export"_s}));
    }
    void noGroupIsBothAbandonedAndOvertaken() {
        auto cluster = behindBy(40 * kTestDayMs);
        cluster.set(u"orders"_s, u"retention.ms"_s, QString::number(42 * kTestDayMs));
        QCOMPARE(found(cluster).size(), 1);
        QCOMPARE(found(cluster).value(0).kind, u"retention-overtakes-group"_s);
        billing(cluster).lastActiveMs = kTestNowMs - 40 * kTestDayMs;
        QCOMPARE(found(cluster).size(), 1);
        QCOMPARE(found(cluster).value(0).kind, u"abandoned-group"_s);
    }
    void whatOnlyLooksAbandonedIsLeftAlone() {
        const auto keptForever = [this](qint64 ageMs, int members) {
            return behindBy(ageMs, members).set(u"orders"_s, u"retention.ms"_s, u"-1"_s);
        };
        QVERIFY(found(keptForever(27 * kTestDayMs, 0)).isEmpty()); // A monthly job.
        QVERIFY(found(keptForever(60 * kTestDayMs, 1)).isEmpty());

        auto flink = keptForever(60 * kTestDayMs, 0);
        billing(flink).isCommitting = true;
        QVERIFY(found(flink).isEmpty());

        auto movedOn = keptForever(60 * kTestDayMs, 0);
        const client::TopicPartition payments{u"payments"_s, 0};
        movedOn.topic(payments.topic).log(payments, {0, 10, kTestNowMs - kTestDayMs, kTestNowMs - kTestHourMs, 100});
        billing(movedOn).commits[payments] = 10;
        QVERIFY(found(movedOn).isEmpty());
        billing(movedOn).commits[payments] = 8; // Two messages have arrived since its last run.
        QVERIFY(found(movedOn).isEmpty());
        billing(movedOn).commits[payments] = 0;
        QCOMPARE(found(movedOn).size(), 1);
    }
    void withoutGroupsNothingIsFine() {
        FactsBuilder cluster;
        cluster.facts.groups = groupFactsIn({{}, Certainty::unknown(u"no answer"_s)});
        QCOMPARE(review::review(cluster.facts, consumerChecks()).gaps.size(), 2);
    }
    void commitsTellActivityAndRates() {
        GroupFacts running{.listing = {u"billing"_s, {}, {}}};
        noteActivity(running, {commitAt(10'000, 100), commitAt(6000, 140), commitAt(2000, 200)}, kTestNowMs);
        QVERIFY(running.isCommitting);
        QCOMPARE(running.readRates.value(m_orders), 10.0);

        GroupFacts stuck{.listing = running.listing};
        noteActivity(stuck, {commitAt(10'000, 100), commitAt(6000, 100), commitAt(2000, 100)}, kTestNowMs);
        QVERIFY(stuck.isCommitting && stuck.readRates.isEmpty());

        GroupFacts expired{.listing = running.listing};
        noteActivity(expired, {commitAt(kTestDayMs, 100), commitAt(1000, -1)}, kTestNowMs);
        QVERIFY(!expired.isCommitting);
        QCOMPARE(expired.lastActiveMs, kTestNowMs - kTestDayMs);
    }
};

SAMSA_TEST(ConsumersTest)
#include "consumers_test.moc"
