#include "embedded-broker/share/dead_letter_batch.h"
#include "embedded-broker/share/led_partition.h"
#include "embedded-broker/share/share_sessions.h"
#include "tests/embedded-broker/share/queue_rig.h"
#include "tests/support/test_registry.h"
#include "tests/support/timeline_recorder.h"

#include <QTest>

using namespace broker;
using namespace broker::share;
using tests::QueueRig;

class SharePartitionTest : public QObject {
    Q_OBJECT

    static constexpr auto kAccept = AcknowledgeType::Accept;
    static constexpr auto kRelease = AcknowledgeType::Release;
    static constexpr auto kReject = AcknowledgeType::Reject;
    static constexpr auto kRenew = AcknowledgeType::Renew;

    static void start(QueueRig& rig, std::initializer_list<Offset> batches) {
        for (const Offset count : batches)
            rig.append(count);
        rig.elect();
    }

private slots:
    void acquiresWholeBatchesOrAnExactNumber() {
        QueueRig rig;
        start(rig, {5, 5, 5, 5});
        QCOMPARE(rig.fetch("a", {7, 3}), "0-4x1 5-9x1");
        QCOMPARE(rig.fetch("b", {2, 500, true}), "10-11x1");
        QCOMPARE(rig.fetch("c", {1, 500}), "12-14x1");
        QCOMPARE(rig.fetch("c"), "15-19x1");
        QCOMPARE(rig.fetch("c"), "");
        QVERIFY(rig.writes.empty());
    }

    void noticesAResetWithoutWriting() {
        for (const bool deleted : {false, true}) {
            QueueRig rig;
            start(rig, {5});
            rig.fetch("a");
            QCOMPARE(rig.acknowledge("a", {{0, 4, kAccept}}), "NONE");
            rig.partition->noticeReset();
            QVERIFY(rig.summaries.empty());

            rig.scheduler.advance(seconds(3));
            rig.partition->noticeReset();
            rig.partition->noticeReset();
            QCOMPARE(std::ssize(rig.summaries), 1);
            rig.summaries.back()({.state = rig.stored});
            QVERIFY(!rig.partition->isFenced());

            if (deleted)
                rig.stored.startOffset = kNoOffset;
            else
                ++rig.stored.stateEpoch;
            rig.scheduler.advance(seconds(3));
            rig.partition->noticeReset();
            QCOMPARE(std::ssize(rig.summaries), 2);
            rig.partition->confirmLeadership(rig.answerHere());
            QCOMPARE(rig.answer, "waiting");
            rig.summaries.back()({.state = rig.stored});
            QCOMPARE(rig.answer, "NOT_LEADER_OR_FOLLOWER");
            QVERIFY(rig.partition->isFenced());
            QVERIFY(rig.writes.empty());
        }
    }

    void isFreedWhenACheckIsNeverAnswered() {
        QueueRig rig;
        start(rig, {5});
        rig.scheduler.advance(seconds(3));
        rig.partition->noticeReset();
        QCOMPARE(std::ssize(rig.summaries), 1);
        rig.partition->confirmLeadership([owner = rig.partition](const ShareOutcome&) {});
        const std::weak_ptr partition = std::exchange(rig.partition, nullptr);
        rig.summaries.clear();
        QVERIFY(partition.expired());
    }

    void answersOnlyWhenTheWriteIsCommitted() {
        QueueRig rig;
        start(rig, {10});
        rig.fetch("a");
        QCOMPARE(rig.begin("a", {{0, 4, kAccept}, {5, 9, kRelease}}), "waiting");
        QCOMPARE(rig.fetch("b"), "");
        QCOMPARE(rig.partition->records().start(), 0);
        rig.finishWrite();
        QCOMPARE(rig.answer, "NONE");
        QCOMPARE(rig.wakes, 1);
        QCOMPARE(rig.stored.deliveryCompleteCount, 5);
        QCOMPARE(rig.partition->records().start(), 5);
        QCOMPARE(rig.fetch("b"), "5-9x2");
    }

    void refusesAllOrNothing() {
        QueueRig rig;
        start(rig, {5, 5});
        rig.fetch("a", {5, 5});
        rig.fetch("b");
        QCOMPARE(rig.acknowledge("a", {{0, 4, kAccept}, {5, 5, kAccept}}), "INVALID_RECORD_STATE");
        QCOMPARE(rig.acknowledge("a", {{0, 2, kAccept}, {2, 4, kAccept}}), "INVALID_RECORD_STATE");
        QCOMPARE(rig.acknowledge("b", {{5, std::numeric_limits<Offset>::max(), kAccept}}), "INVALID_REQUEST");
        QVERIFY(rig.offsets.empty());
        QCOMPARE(rig.acknowledge("a", {{0, 4, kAccept}}), "NONE");
        QCOMPARE(rig.acknowledge("b", {{0, 9, kAccept}}), "NONE");
        QVERIFY(rig.partition->records().runs().empty());
    }

    void rollsBackWhenAWriteFails() {
        QueueRig rig;
        start(rig, {4});
        rig.fetch("a");
        rig.begin("a", {{0, 3, kAccept}});
        rig.finishWrite(false, false);
        QCOMPARE(rig.answer, "COORDINATOR_NOT_AVAILABLE");
        QCOMPARE(rig.acknowledge("a", {{0, 1, kAccept}}), "NONE");

        // The lock ends while the second attempt is under way.
        rig.begin("a", {{2, 3, kAccept}});
        rig.scheduler.advance(seconds(31));
        QCOMPARE(rig.fetch("b"), "");
        rig.finishWrite(false, false);
        rig.scheduler.advance(milliseconds(1));
        QCOMPARE(rig.fetch("b"), "2-3x2");
    }

    void locksEndUnlessRenewed() {
        QueueRig rig;
        start(rig, {4});
        rig.fetch("a");
        rig.scheduler.advance(seconds(20));
        QCOMPARE(rig.begin("a", {{2, 3, kRenew}}), "NONE");
        rig.scheduler.advance(seconds(11));
        QCOMPARE(rig.acknowledge("a", {{0, 1, kAccept}}), "INVALID_RECORD_STATE");
        QCOMPARE(rig.fetch("b"), "0-1x2");
        rig.settings.renewEnabled = false;
        QCOMPARE(rig.begin("a", {{2, 3, kRenew}}), "INVALID_RECORD_STATE");
        rig.partition->releaseAll("b", rig.answerHere());
        rig.commitAll();
        QCOMPARE(rig.acknowledge("a", {{2, 3, kAccept}}), "NONE");
        QCOMPARE(rig.fetch("a"), "0-1x3");
    }

    void isolatesARecordThatKeepsFailing() {
        tests::TimelineRecorder timeline;
        QueueRig rig;
        start(rig, {8});
        for (const auto& [expected, last] :
             {std::pair("0-7x1", 7), {"0-7x2", 7}, {"0-7x3", 7}, {"0-3x4", 3}, {"0-0x5", 0}}) {
            QCOMPARE(rig.fetch("a"), expected);
            rig.acknowledge("a", {{0, last, kRelease}});
        }
        QCOMPARE(rig.fetch("a"), "1-1x5");
        QCOMPARE(timeline.take(),
                 "The message at offset 0 of jobs-0 reached the delivery limit of share group workers");
    }

    void limitsWhatIsInFlight() {
        QueueRig rig;
        rig.settings.maxRecordLocks = 10;
        start(rig, {6, 6, 6});
        QCOMPARE(rig.fetch("a"), "0-11x1");
        rig.acknowledge("a", {{0, 0, kRelease}, {1, 11, kAccept}});
        QCOMPARE(rig.fetch("a"), "0-0x2");
        QVERIFY(!rig.partition->fetchOffset(rig.settings));
        rig.acknowledge("a", {{0, 0, kAccept}});
        QCOMPARE(rig.fetch("a"), "12-17x1");
    }

    void continuesWhenTheOldestRecordIsDeleted() {
        QueueRig rig;
        rig.settings.maxRecordLocks = 10;
        start(rig, {12, 1});
        rig.fetch("a");
        rig.acknowledge("a", {{0, 0, kRelease}, {1, 11, kAccept}});
        rig.partition->logStartMoved(1);
        QCOMPARE(rig.fetch("a"), "12-12x1");
    }

    void skipsAbortedCompactedAndDeletedRecords() {
        QueueRig rig;
        rig.append(2);
        rig.append(5000, true);
        rig.end += 1'000'000'000'000;
        start(rig, {3, 3});
        QCOMPARE(rig.fetch("a"), "0-1x1");
        rig.acknowledge("a", {{0, 1, kAccept}});
        QCOMPARE(rig.fetch("a", {3, 3}), "1000000005002-1000000005004x1");
        QCOMPARE(rig.partition->records().runs().size(), 1U);
        rig.acknowledge("a", {{rig.end - 6, rig.end - 4, kRelease}});
        rig.log.erase(rig.log.end() - 2);
        QCOMPARE(rig.fetch("a"), "1000000005005-1000000005007x1");
        rig.partition->logStartMoved(rig.end - 1);
        QCOMPARE(rig.acknowledge("a", {{rig.end - 3, rig.end - 1, kRelease}}), "NONE");
        QCOMPARE(rig.fetch("a"), "1000000005007-1000000005007x2");
    }

    void aNewLeaderDeliversWhatWasNotAcknowledged() {
        QueueRig rig;
        start(rig, {10, 2});
        rig.fetch("a", {10, 10});
        rig.acknowledge("a", {{3, 4, kAccept}, {7, 7, kRelease}});
        rig.elect();
        QCOMPARE(rig.fetch("b"), "0-2x1 5-6x1 7-7x2 8-11x1");
    }

    void aReplacedLeaderSendsNothing() {
        QueueRig rig;
        start(rig, {4});
        rig.partition->confirmLeadership(rig.answerHere());
        rig.commitAll();
        rig.partition->confirmLeadership(rig.answerHere());
        QCOMPARE(rig.answer, "NONE");

        // The broker is paused while a write is under way, and replaced before it sees the answer.
        rig.scheduler.advance(seconds(1));
        rig.partition->confirmLeadership(rig.answerHere());
        rig.scheduler.advance(seconds(3));
        rig.finishWrite();
        ++rig.stored.leaderEpoch;
        rig.commitAll();
        QCOMPARE(rig.answer, "NOT_LEADER_OR_FOLLOWER");
        QCOMPARE(rig.fetch("a"), "");
    }

    void aResetOfTheOffsetsFences() {
        QueueRig rig;
        start(rig, {4});
        rig.fetch("a");
        ++rig.stored.stateEpoch;
        QCOMPARE(rig.acknowledge("a", {{0, 3, kAccept}}), "NOT_LEADER_OR_FOLLOWER");
        QVERIFY(rig.partition->isFenced());
        QCOMPARE(rig.scheduler.pendingTimers(), 0U);
    }

    void theFirstStartOffsetSurvivesTheLeaderWithoutADelivery() {
        using Reset = GroupSettings::OffsetReset;
        for (const Reset reset : {Reset::Latest, Reset::ByDuration}) {
            QueueRig rig;
            rig.settings.offsetReset = reset;
            rig.append(7);
            rig.elect(7);
            rig.commitAll();
            rig.append(2);
            rig.elect(9);
            QCOMPARE(rig.fetch("a"), "7-8x1");
        }
    }

    void servesNothingUntilTheFirstStartOffsetIsStored() {
        QueueRig rig;
        rig.settings.offsetReset = GroupSettings::OffsetReset::Latest;
        rig.append(7);
        rig.elect(7);
        rig.append(2);
        QVERIFY(!rig.partition->fetchOffset(rig.settings));
        rig.finishWrite(false, false);
        QVERIFY(!rig.partition->fetchOffset(rig.settings));
        rig.finishWrite();
        QCOMPARE(rig.stored.startOffset, 7);
        QCOMPARE(rig.fetch("a"), "7-8x1");
    }

    void aPartitionThatWasDroppedStopsStoringItsStartOffset() {
        QueueRig rig;
        rig.settings.offsetReset = GroupSettings::OffsetReset::Latest;
        rig.elect(7);
        QVERIFY(rig.partition->isIdle());
        rig.partition->fence();
        QCOMPARE(std::ssize(rig.writes), 1);
        rig.finishWrite(false, false);
        QVERIFY(rig.writes.empty());
    }

    void archivesAfterTheDeadLetterIsWritten() {
        QueueRig rig;
        rig.settings.deadLetterTopic = "dlq.jobs";
        rig.settings.deliveryCountLimit = 2;
        start(rig, {3});
        rig.fetch("a");
        rig.acknowledge("a", {{0, 0, kReject}, {1, 1, kRelease}, {2, 2, AcknowledgeType::Gap}});
        QCOMPARE(rig.fetch("a"), "1-1x2");
        rig.scheduler.advance(seconds(31));
        rig.commitAll();
        QCOMPARE(rig.letters.size(), 2U);
        QVERIFY(!rig.partition->isIdle());

        rig.letters.clear();
        rig.elect();
        QCOMPARE(rig.fetch("a"), "");
        QVERIFY((rig.finishLetters() == DeadLetterRange{0, 0, 1, true}));
        rig.commitAll();
        QCOMPARE(rig.partition->records().start(), 1);
        QVERIFY((rig.finishLetters() == DeadLetterRange{1, 1, 2, false}));
        rig.commitAll();
        QCOMPARE(rig.partition->records().start(), 3);
        QVERIFY(rig.partition->isIdle());
    }

    void deadLettersCopyWhatFits() {
        protocol::RecordBatchBuilder builder({.baseOffset = 10, .codec = protocol::Codec::Gzip});
        builder.appendAt(10, 1, asBytes("key"), asBytes("value"));
        builder.appendAt(12, 1, std::nullopt, asBytes(std::string(2000, 'x')));
        const Slice originals = builder.build();
        DeadLetterBatch letters("workers", {"jobs", 3}, 77, 1000);
        QCOMPARE(letters.add({10, 1'000'000'000, 4, true}, originals.bytes()), 14);
        const Slice batch = letters.build();
        QVERIFY(batch.size() <= 1000);
        std::string seen;
        const auto note = [&seen](const protocol::RecordView& record) {
            const auto headers = record.headers();
            seen += fmt::format("{}:{}={} ", asText(headers.at(2).value.value_or(Bytes{})),
                                asText(record.key.value_or(Bytes{})), asText(record.value.value_or(Bytes{})));
            return true;
        };
        QVERIFY(protocol::forEachRecord(protocol::RecordBatchView::parse(batch.bytes()).value(), note).has_value());
        QCOMPARE(seen, "10:key=value 11:= 12:= 13:= ");
    }

    void sessionsCountEpochsAndHaveLimits() {
        const auto nameOf = [](const ShareSessions::Found& found) {
            return std::string(found ? "NONE" : protocol::name(found.error()));
        };
        const std::vector<TopicIdPartition> two{{{}, 0}, {{}, 1}};
        const std::vector<TopicIdPartition> third{{{}, 2}};
        ShareSessions sessions(2, 4);
        QCOMPARE(nameOf(sessions.resume({"g", "a"}, 1)), "SHARE_SESSION_NOT_FOUND");
        const auto replaced = sessions.open({"g", "a"}, 1, two).value();
        QCOMPARE(nameOf(sessions.open({"g", "b"}, 1, two)), "NONE");
        QCOMPARE(nameOf(sessions.open({"g", "c"}, 1, {})), "SHARE_SESSION_LIMIT_REACHED");
        QCOMPARE(nameOf(sessions.resume({"g", "a"}, 1, third)), "SHARE_SESSION_LIMIT_REACHED");
        QCOMPARE(nameOf(sessions.resume({"g", "b"}, 1, {}, two)), "NONE");
        QCOMPARE(nameOf(sessions.resume({"g", "b"}, 1)), "INVALID_SHARE_SESSION_EPOCH");
        QCOMPARE(nameOf(sessions.resume({"g", "a"}, 1, third)), "NONE");
        QCOMPARE(nameOf(sessions.open({"g", "a"}, 2, two)), "NONE");
        QVERIFY(!sessions.remove(*replaced));
        QCOMPARE(sessions.ofConnection(1).size(), 1U);
        for (const auto& session : sessions.all())
            QVERIFY(sessions.remove(*session));
        QVERIFY(!sessions.hasGroup("g"));
    }

    void aResetByDurationFollowsTheLabsClock() {
        QCOMPARE(oldestTimestampWithin({}, 10'000, 3'000), 7'000);
        QCOMPARE(oldestTimestampWithin({{{9'000, 1'000}}}, 10'000, 3'000), 8'000);
        QCOMPARE(oldestTimestampWithin({{{9'000, 5'000}}}, 10'000, 3'000), 9'001);
    }
};

SAMSA_TEST(SharePartitionTest)
#include "share_partition_test.moc"
