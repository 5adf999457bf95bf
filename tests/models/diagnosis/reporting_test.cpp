// What a diagnosis says beside its cause: figures, forecasts, one topic, and the chart.
#include "models/diagnosis/diagnoser.h"
#include "models/inventory/inventory.h"
#include "tests/models/diagnosis/scene.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>

using namespace models::diagnosis;
using namespace Qt::StringLiterals;
using test::Scene;

class ReportingTest : public QObject {
    Q_OBJECT

private slots:
    void aDoubtIsNotListedAsACause() {
        Scene scene;
        scene.addPartitions({10});
        scene.addMembers({0});
        const QJsonObject summary = summaryJson(scene.watch(170));
        QCOMPARE(summary[u"causes"].toVariant().toStringList(), QStringList{u"stuck"_s});
        QVERIFY(summary[u"evidence"].toString().contains(u"may also commit less often"));
    }

    void theRebalancesOfConnectWorkersRaiseNoAlarm() {
        Scene scene;
        scene.type = u"connect"_s;
        scene.state = u"CompletingRebalance"_s;
        scene.consumers = {{.name = u"worker"_s, .partitions = {}, .runs = false}};
        QCOMPARE(scene.watch(120).cause(), Cause::None);
    }

    void aChangeJustBeforeReplacesTheGuess() {
        using models::timeline::ClusterChange;
        Scene scene;
        scene.addPartitions({10, 10});
        scene.addMembers({100});
        scene.watch(120);
        const qint64 blockedMs = scene.nowMs;
        scene.consumers[0].speed = 0;
        QCOMPARE(scene.watch(170).cause(), Cause::Stuck);
        const auto findingAfter = [&scene](ClusterChange::Kind kind, const QString& topic, qint64 timeMs) {
            const QString acl = models::inventory::keyOf({.name = topic, .principal = u"User:billing"_s});
            History history = scene.history();
            history.changes = {{.id = 7,
                                .kind = kind,
                                .items = {{.subject = acl, .fromMs = timeMs - 20'000, .toMs = timeMs}},
                                .fromMs = timeMs - 20'000,
                                .toMs = timeMs,
                                .canUndo = true}};
            return diagnose(history).first();
        };
        const auto removed = ClusterChange::Kind::AclRemoved;
        const Finding named = findingAfter(removed, u"orders"_s, blockedMs + 5000);
        QVERIFY2(named.evidence.contains(u"An ACL was removed: Allow User:billing Read on Topic orders."),
                 qPrintable(named.evidence));
        QVERIFY(!named.evidence.contains(u"database"));
        QCOMPARE(named.next.command.join(u' '), u"state undo 7"_s);
        QCOMPARE(findingAfter(removed, u"payments"_s, blockedMs).changeId, 0);
        QCOMPARE(findingAfter(ClusterChange::Kind::AclAdded, u"orders"_s, blockedMs).changeId, 0);
        QCOMPARE(findingAfter(removed, u"orders"_s, scene.nowMs).changeId, 0);
        QCOMPARE(findingAfter(removed, u"orders"_s, blockedMs - 90'000).changeId, 0); // The group read on after it.
    }

    void aTopicHearsOnlyOfItsOwnPartitions() {
        Scene scene;
        scene.addPartitions({10, 10});
        scene.addPartitions({10, 10}, u"payments"_s);
        scene.addMembers({100});
        scene.partitions[3].poison = 0;
        QCOMPARE(scene.watch(60).cause(), Cause::Stuck);
        QCOMPARE(scene.last.headline(), u"The group is stuck in payments-1."_s);
        QVERIFY(scene.last.first().evidence.contains(u"may be waiting"));
        QVERIFY(!scene.last.first().next.command.contains(u"skip") && !scene.last.first().crashesAtMessage);
        QCOMPARE(scene.last.verdictOf({u"payments"_s, 1})->cause, Cause::Stuck);
        QCOMPARE(scene.last.verdictOf({u"payments"_s, 0})->cause, Cause::None);
        QCOMPARE(scene.last.catchUp.kind, Estimate::Kind::Never);

        const Diagnosis orders = diagnose(scene.history(), u"orders"_s);
        QCOMPARE(orders.cause(), Cause::None);
        QCOMPARE(orders.partitions.size(), 2);
        QVERIFY(orders.lag.value < 150);
        QCOMPARE(diagnose(scene.history(), u"payments"_s).cause(), Cause::Stuck);
    }

    void aBlockedMemberIsShownItsOldestMessage() {
        Scene scene;
        scene.addPartitions({20, 1});
        scene.addMembers({100});
        scene.watch(30);
        scene.consumers[0].blocks = true;
        scene.partitions[1].poison = scene.partitions[1].end;
        scene.partitions[0].rate = 0;
        scene.watch(10);
        scene.partitions[0].rate = 20;
        const Finding found = scene.watch(70).first();
        QCOMPARE(found.cause, Cause::Stuck);
        QCOMPARE(found.partitions.first().partition, 1);
        QCOMPARE(found.offset, scene.partitions[1].poison);
        QVERIFY(!found.next.command.contains(u"skip"));
    }

    void theCatchUpComesWithinItsRange() {
        Scene scene;
        scene.addPartitions({10, 10});
        scene.addMembers({50});
        scene.write(0, 3000);
        scene.write(1, 3000);
        scene.prelude(15);
        QCOMPARE(scene.watch(5).catchUp.kind, Estimate::Kind::Unknown);
        const Estimate estimate = scene.watch(35).catchUp;
        QCOMPARE(estimate.kind, Estimate::Kind::Within);
        QVERIFY(estimate.latestMs < 2 * estimate.earliestMs);
        const qint64 fromMs = scene.nowMs;
        while (scene.partitions[0].position < scene.partitions[0].end)
            scene.prelude(1);
        QVERIFY(scene.nowMs - fromMs >= estimate.earliestMs && scene.nowMs - fromMs <= estimate.latestMs);
    }

    void retentionIsForecastByTimeAndBySize() {
        Scene scene;
        scene.addPartitions({10});
        QCOMPARE(scene.watch(60).expiry.kind, Estimate::Kind::Unknown);
        const auto expiryUnder = [&scene](const Retention& retention) {
            scene.replies.retention.insert(u"orders"_s, retention);
            return scene.watch(1).expiry;
        };
        QCOMPARE(expiryUnder({true, 3'600'000, -1}).earliestMs / 10'000, 353);
        // The limit is 2,000 messages, of which 630 are there.
        const qint64 bySizeMs = expiryUnder({true, 3'600'000, 2'000'000}).earliestMs;
        QVERIFY(bySizeMs > 100'000 && bySizeMs < 137'000);
        QCOMPARE(expiryUnder({true, 30'000, -1}).earliestMs, 0);
    }

    void aBacklogWithoutALimitNeverExpires() {
        Scene scene;
        scene.addPartitions({10});
        scene.addPartitions({10}, u"refunds"_s);
        scene.addMembers({100});
        scene.partitions[1].poison = 100;
        scene.replies.retention = {{u"orders"_s, {true, 3'600'000, -1}}, {u"refunds"_s, {true, -1, -1}}};
        QCOMPARE(scene.watch(120).expiry.text, u"Never"_s);
        QCOMPARE(scene.last.expiry.detail, u"No retention limit applies to refunds-0."_s);
    }

    void aStoppedGroupLosesItsOffsetsBeforeItsMessages() {
        constexpr qint64 kDayMs = 86'400'000;
        Scene scene;
        scene.addPartitions({10});
        scene.replies.retention.insert(u"orders"_s, {true, 90 * kDayMs, -1});
        QCOMPARE(scene.watch(30).expiry.text, u"within 7 days"_s); // Samsa has not seen the last member leave.
        scene.addMembers({100});
        scene.watch(30);
        scene.stop(0);
        scene.replies.offsetsRetentionMs = 600'000;
        QCOMPARE(scene.watch(120).expiry.text, u"in about 8 min"_s);
        QVERIFY(scene.last.expiry.detail.contains(u"forgets"));
        QVERIFY(scene.inquirer.takeInquiry(scene.recorder.timeline(), u"billing"_s).offsetsRetention);
    }

    void offsetsMayExpireFirstAlthoughNobodySawTheGroupStop() {
        constexpr qint64 kHourMs = 3'600'000;
        for (const bool hasProtocol : {true, false}) {
            Scene scene;
            scene.hasProtocol = hasProtocol;
            scene.addPartitions({0});
            scene.write(0, 10);
            scene.nowMs += 3 * kHourMs;
            scene.replies.retention.insert(u"orders"_s, {true, 8 * kHourMs, -1});
            scene.replies.offsetsRetentionMs = 7 * kHourMs;
            QCOMPARE(scene.watch(30).expiry.text, u"in 4 h to 7 h"_s);
            QVERIFY(scene.last.expiry.detail.contains(u"forgets"));
        }
    }

    void withoutAPastTheOldestUnreadMessageLeads() {
        Scene scene;
        scene.addPartitions({0});
        scene.addMembers({0});
        scene.write(0, 10);
        scene.nowMs += 2 * 3'600'000LL;
        QCOMPARE(scene.watch(15).headline(), u"The oldest unread message is 2 h old."_s);
        QCOMPARE(scene.watch(150).cause(), Cause::Stuck);
        QVERIFY(scene.last.first().evidence.startsWith(u"The oldest unread message is 2 h old."));
    }

    void aSlowTopicHasARateBetweenItsMessages() {
        Scene scene;
        scene.addPartitions({0});
        scene.addMembers({100});
        for (int i = 0; i < 10; ++i) {
            scene.write(0, 1);
            scene.watch(50);
        }
        QCOMPARE(qRound(100 * scene.last.writtenPerSecond), 2);
    }

    void aTopicIsNamedOnceForAllItsPartitions() {
        Scene scene;
        scene.addPartitions(QList<double>(6, 10));
        scene.addMembers({0});
        scene.partitions[3].rate = 0;
        QCOMPARE(scene.watch(170).headline(),
                 u"The group is stuck in orders (partitions 0\u20132, 4, 5), or commits only rarely."_s);
    }

    void givesOneCauseOneActionAndRoundNumbers() {
        Scene scene;
        scene.addPartitions({10, 10, 10});
        scene.addMembers({14, 14});
        scene.replies.retention.insert(u"orders"_s, {true, -1, -1});
        scene.watch(90);
        QCOMPARE(scene.causes(), (QStringList{u"too-slow"_s, u"slow-member"_s}));
        QVERIFY2(QRegularExpression(uR"(^member-1 can't keep up\. It holds \d+% of the lag\.$)"_s)
                     .match(scene.last.headline())
                     .hasMatch(),
                 qPrintable(scene.last.headline()));
        QCOMPARE(scene.last.first().next.text, u"Add a third consumer."_s);
        QCOMPARE(scene.last.expiry.text, u"Never"_s);
        scene.consumers[0].speed = 22.5;
        QVERIFY2(QRegularExpression(uR"(^in about [2-4] min$)"_s).match(scene.watch(60).catchUp.text).hasMatch(),
                 qPrintable(scene.last.catchUp.text));
    }

    void saysHowManyMembersWouldHelp() {
        const auto stepAt = [](double speed) {
            Scene scene;
            scene.addPartitions(QList<double>(6, 10));
            scene.addMembers({speed, speed});
            return scene.watch(60).first();
        };
        QCOMPARE(stepAt(22).figures[u"membersNeeded"].toInt(), 3);
        QCOMPARE(stepAt(18).figures[u"membersNeeded"].toInt(), 6); // Two partitions are too much for one member.
        QCOMPARE(stepAt(6).next.kind, NextStep::Kind::AddPartitions);
    }

    void timestampsShowASurgeFromBefore() {
        const auto causeWith = [](qint64 clockErrorMs) {
            Scene scene;
            scene.addPartitions({10});
            scene.addMembers({15});
            Trail& earlier = scene.replies.earlierEnds[{u"orders"_s, 0}];
            for (int i = 0; i < 10; ++i) {
                scene.setRates(i < 7 ? 10 : 40);
                scene.prelude(20);
                earlier.note(scene.nowMs + clockErrorMs, scene.partitions[0].end);
            }
            return scene.watch(50).cause();
        };
        QCOMPARE(causeWith(0), Cause::Surge);
        QCOMPARE(causeWith(60'000), Cause::TooSlow);
    }

    void aSurgeBetweenTwoTimestampsIsMeasuredWithoutThatStretch() {
        Scene scene;
        scene.addPartitions({10});
        scene.addMembers({15});
        Trail& earlier = scene.replies.earlierEnds[{u"orders"_s, 0}];
        for (int i = 0; i < 3; ++i) {
            earlier.note(scene.nowMs, scene.partitions[0].end);
            scene.prelude(i < 2 ? 10 : 15);
        }
        const qint64 beganMs = scene.nowMs;
        scene.setRates(40);
        scene.prelude(15);
        const Finding found = scene.watch(50).first();
        QCOMPARE(qRound(found.figures[u"earlierWrittenPerSecond"].toDouble()), 10);
        QVERIFY(std::abs(found.sinceMs - beganMs) < 2000);
    }

    void aProducerThatStartsIsNoSurge() {
        for (int idleSeconds = 3; idleSeconds < 40; idleSeconds += 3) {
            Scene scene;
            scene.addPartitions({0});
            scene.addMembers({1});
            scene.watch(idleSeconds);
            scene.setRates(4);
            // By then, the trail has been thinned around the first write.
            QCOMPARE(scene.watch(300).cause(), Cause::TooSlow);
        }
    }

    void onlyAGroupThatIsBehindCostsQuestions() {
        Scene scene;
        scene.addPartitions({10});
        scene.addMembers({100});
        scene.watch(30);
        QVERIFY(scene.inquirer.takeInquiry(scene.recorder.timeline()).isEmpty());
        scene.consumers[0].speed = 1;
        scene.watch(30);
        const Inquiry inquiry = scene.inquirer.takeInquiry(scene.recorder.timeline());
        QVERIFY(inquiry.quotas && inquiry.earlierEnds.size() == 1 && inquiry.retention.isEmpty());
        QVERIFY(scene.inquirer.takeInquiry(scene.recorder.timeline()).isEmpty());
        QCOMPARE(scene.inquirer.takeInquiry(scene.recorder.timeline(), u"billing"_s).retention.values(),
                 QStringList{u"orders"_s});
    }

    void aSessionsGroupIsUnknownOnceItIsStale() {
        using namespace models::session;
        ClusterSession session({});
        auto* diagnoser = Diagnoser::of(&session);
        QCOMPARE(Diagnoser::of(&session), diagnoser);
        QCOMPARE(diagnoser->summary(u"billing"_s)->cause(), Cause::Unknown);
        GroupsSnapshot groups;
        Group& group = groups.groups.emplaceBack();
        group.id = u"billing"_s;
        group.lag = 0;
        GroupPartition& partition = group.partitions.emplaceBack();
        partition.partition = {u"orders"_s, 0};
        partition.committed = partition.end = 7;
        partition.lag = 0;
        SessionFiller::setState(session, SessionState::Connected);
        SessionFiller::show(session, {}, {}, groups, QDateTime::currentMSecsSinceEpoch());
        const auto summary = diagnoser->summary(u"billing"_s);
        QCOMPARE(summary->cause(), Cause::None);
        QCOMPARE(diagnoser->summary(u"billing"_s), summary);
        SessionFiller::setState(session, SessionState::Stale);
        QCOMPARE(diagnoser->summary(u"billing"_s)->cause(), Cause::Unknown);
    }
};

SAMSA_TEST(ReportingTest)
#include "reporting_test.moc"
