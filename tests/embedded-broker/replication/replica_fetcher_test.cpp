// A follower's fetcher against a leader that the test plays: answers that come too late must not touch what was begun since.

#include "embedded-broker/base/log.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/replication/replica_fetcher.h"
#include "embedded-broker/storage/directory.h"
#include "embedded-broker/storage/log_manager.h"
#include "tests/support/fake_disk.h"
#include "tests/support/manual_pool.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::replication;
using namespace tests;

namespace {

constexpr NodeId kSelf = 3;
constexpr NodeId kLeader = 2;

struct Asked {
    protocol::FetchRequest request;
    PeerLink::OnFetched done;
};

struct Leader final : PeerLink {
    std::deque<Asked> asked;
    void fetch(NodeId, const protocol::FetchRequest& request, OnFetched done) override { asked.push_back({request, std::move(done)}); }
};

struct Follower {
    FakeDisk disk;
    ManualScheduler scheduler;
    ManualPool pool{scheduler};
    std::unique_ptr<storage::LogManager> logs;
    Leader leader;
    std::shared_ptr<Partition> partition;
    std::unique_ptr<ReplicaFetcher> fetcher;
    std::int32_t session = 0;
    bool othersAreFenced = false;
    std::vector<IsrProposal> proposed;
    storage::LogConfig config;

    explicit Follower(bool compact = false) {
        config.compact = compact;
        if (const auto formatted = storage::formatDirectory(disk, "/data", {"cluster", kSelf, reservedUuid(150)}); !formatted)
            qFatal("format: %s", formatted.error().message.c_str());
        storage::LogManagerOptions options;
        options.logDirs = {"/data"};
        options.nodeId = kSelf;
        logs = std::make_unique<storage::LogManager>(storage::LogManagerSeams{disk, scheduler, pool}, options);
        if (const auto opened = logs->open(); !opened)
            qFatal("open: %s", opened.error().message.c_str());
        fetcher = std::make_unique<ReplicaFetcher>(
            ReplicaFetcher::Seams{.scheduler = scheduler, .link = leader, .self = kSelf, .selfEpoch = [] { return BrokerEpoch{9}; }, .clusterId = "cluster"},
            kLeader, FetcherSettings{});
        partition = make(0);
    }

    std::shared_ptr<Partition> make(PartitionIndex index) {
        auto log = logs->createLog({"records", index}, reservedUuid(200), config, std::nullopt);
        if (!log)
            qFatal("createLog: %s", log.error().message.c_str());
        auto made = std::make_shared<Partition>(
            Partition::Seams{
                .scheduler = scheduler,
                .self = kSelf,
                .selfEpoch = [] { return BrokerEpoch{9}; },
                .eligible = [this](NodeId, BrokerEpoch) { return !othersAreFenced; },
                .propose = [this](Partition&, const IsrProposal& proposal) { proposed.push_back(proposal); },
                .onFollowerSynced = [this](Partition& of, Offset end) { fetcher->synced(of, end); }},
            TopicPartition{"records", index}, reservedUuid(200), *log);
        made->watchLog();
        return made;
    }

    void follow(LeaderEpoch epoch) {
        partition->follow({.leader = kLeader, .leaderEpoch = epoch, .partitionEpoch = epoch + 1, .replicas = {1, 2, 3}, .isr = {2, 3}});
        fetcher->add(partition);
        settle();
    }
    void settle() {
        scheduler.run();
        while (pool.runOne())
            scheduler.run();
    }
    Asked take() {
        if (leader.asked.empty())
            qFatal("nothing was asked");
        auto first = std::move(leader.asked.front());
        leader.asked.pop_front();
        return first;
    }
    static protocol::FetchResponse answer(std::int32_t session) {
        protocol::FetchResponse response;
        response.sessionId = session;
        return response;
    }
    template <class Change>
    static protocol::FetchResponse about(std::int32_t session, Change change) {
        auto response = answer(session);
        auto& topic = response.responses.emplace_back();
        topic.topicId = reservedUuid(200);
        auto& partition = topic.partitions.emplace_back();
        partition.partitionIndex = 0;
        partition.highWatermark = 0;
        partition.logStartOffset = 0;
        change(partition);
        return response;
    }
    /// What the leader has been told that we want: the epoch of the newest request that names the partition.
    [[nodiscard]] LeaderEpoch askedEpoch() {
        LeaderEpoch epoch = kNoEpoch;
        for (const auto& asked : leader.asked)
            for (const auto& topic : asked.request.topics)
                for (const auto& each : topic.partitions)
                    epoch = each.currentLeaderEpoch;
        return epoch;
    }
    /// Answers the next fetch with a divergence. If the follower then asks for the leader's batch, it gets `shown`, and
    /// the same divergence again.
    void diverge(LeaderEpoch epoch, Offset endOffset, Offset leaderCommitted, const Slice& shown = {}) {
        const auto divergence = about(0, [&](auto& p) {
            p.divergingEpoch.epoch = epoch;
            p.divergingEpoch.endOffset = endOffset;
            p.highWatermark = leaderCommitted;
        });
        take().done(divergence);
        settle();
        if (leader.asked.empty() || leader.asked.front().request.replicaState.replicaId == kSelf)
            return;
        take().done(about(0, [&](auto& p) { p.records = protocol::Records(shown); }));
        scheduler.advance(seconds(1));
        while (leader.asked.front().request.topics.empty()) {
            take().done(answer(0));
            settle();
        }
        take().done(divergence);
        settle();
    }
    void append(const char* value, LeaderEpoch epoch) {
        protocol::RecordBatchBuilder builder;
        const auto bytes = asBytes(std::string_view(value));
        builder.append(1'700'000'000'000, config.compact ? std::optional(bytes) : std::nullopt, bytes);
        const auto appended = partition->log().appendAsLeader(builder.build(), epoch, {});
        QVERIFY2(appended, appended ? "" : appended.error().message.c_str());
        settle();
    }
};

Slice batchAt(Offset offset, LeaderEpoch epoch, std::string_view value) {
    protocol::RecordBatchBuilder builder({.baseOffset = offset, .partitionLeaderEpoch = epoch});
    builder.append(1'700'000'000'000, std::nullopt, asBytes(value));
    return builder.build();
}

} // namespace

class ReplicaFetcherTest : public QObject {
    Q_OBJECT
private slots:
    /// The other side: what was fetched while the follower was fenced counts the moment it is not, and the next one follows the answer.
    void aLeaderTakesInWhoIsUnfenced() {
        Follower f;
        f.othersAreFenced = true;
        f.partition->lead({.leader = kSelf, .leaderEpoch = 3, .partitionEpoch = 4, .replicas = {1, 2, kSelf}, .isr = {kSelf}});
        for (const NodeId follower : {1, 2}) {
            FetchParams params;
            params.replica = follower;
            params.replicaEpoch = 7;
            FetchEntry entry;
            entry.offset = 0;
            QVERIFY(f.partition->followerFetched(params, entry) == ReplicaError::None);
        }
        QVERIFY(f.proposed.empty());
        f.othersAreFenced = false;
        f.partition->eligibilityChanged();
        QCOMPARE(f.proposed.size(), std::size_t{1});
        QCOMPARE(f.proposed.front().isr.size(), std::size_t{2});
        f.partition->isrAnswered(
            AlterIsrResult::Accepted, f.proposed.front(),
            {.leader = kSelf, .leaderEpoch = 3, .partitionEpoch = 5, .replicas = {1, 2, kSelf}, .isr = {1, kSelf}});
        QCOMPARE(f.proposed.size(), std::size_t{2});
        QCOMPARE(f.proposed.back().isr.size(), std::size_t{3});
        // A refusal is no reason to ask the same again at once.
        f.partition->isrAnswered(AlterIsrResult::Ineligible, f.proposed.back(), {});
        QCOMPARE(f.proposed.size(), std::size_t{2});
    }

    /// The fetch makes it an in-sync replica. If it were elected while still in doubt, it would hand the lead back.
    void aPartitionThatJoinsAnIdleSessionHearsItsLeaderAtOnce() {
        Follower f;
        f.follow(3);
        f.take().done(Follower::answer(7));
        const auto joining = f.make(1);
        joining->setDoubt(Doubt::Crashed);
        joining->follow(f.partition->facts());
        f.fetcher->add(joining);
        f.settle();
        QCOMPARE(f.leader.asked.size(), std::size_t{2});
        f.take().done(Follower::answer(7));
        auto adding = f.take();
        QCOMPARE(adding.request.topics.at(0).partitions.at(0).partition, 1);
        QCOMPARE(adding.request.maxWaitMs, 0);
        adding.done(Follower::answer(7));
        QVERIFY(f.take().request.maxWaitMs > 0); // A doubt that lasts must not make it poll.
    }

    /// Follower 2 stays in sync over a restart, and the proposal for follower 1 still has its old broker epoch.
    void aRefusedExpansionOfAnIdlePartitionIsProposedAgain() {
        Follower f;
        f.partition->lead(
            {.leader = kSelf, .leaderEpoch = 3, .partitionEpoch = 4, .replicas = {1, 2, kSelf}, .isr = {kSelf, 2}});
        const auto fetch = [&](NodeId follower, BrokerEpoch epoch) {
            FetchParams params;
            params.replica = follower;
            params.replicaEpoch = epoch;
            FetchEntry entry;
            entry.offset = 0;
            QVERIFY(f.partition->followerFetched(params, entry) == ReplicaError::None);
        };
        fetch(2, 7);
        fetch(1, 8);
        fetch(2, 20);
        QCOMPARE(f.proposed.size(), std::size_t{1});
        f.partition->isrAnswered(AlterIsrResult::Ineligible, f.proposed.back(), {});
        f.scheduler.advance(seconds(1));
        QCOMPARE(f.proposed.size(), std::size_t{2});
        QVERIFY((f.proposed.back().isr == decltype(IsrProposal::isr){{kSelf, 9}, {2, 20}, {1, 8}}));
    }

    /// The answer to what was asked in an older epoch arrives after the metadata: the partition would wait for metadata that are here
    /// already, and never be fetched again.
    void aLateFencedAnswerDoesNotStopTheNewEpoch() {
        Follower f;
        f.follow(3);
        f.take().done(Follower::answer(77)); // the full request opens the session
        f.settle();
        auto late = f.take();                // waits at the leader, in epoch 3
        f.follow(4);
        late.done(Follower::about(77, [](auto& p) { p.errorCode = static_cast<std::int16_t>(protocol::KafkaError::FencedLeaderEpoch); }));
        f.settle();
        f.scheduler.advance(seconds(2));
        QCOMPARE(f.askedEpoch(), LeaderEpoch{4});
        f.take().done(Follower::answer(77));
        f.settle();
        QVERIFY(!f.leader.asked.empty()); // and on
    }

    /// The same with an answer that says to cut: it speaks of a history that a newer leader may have gone on with.
    void aLateDivergingAnswerCutsNothing() {
        Follower f;
        f.append("one", 3);
        f.append("two", 3);
        f.follow(3);
        f.take().done(Follower::answer(77));
        f.settle();
        auto late = f.take();
        f.follow(5);
        late.done(Follower::about(77, [](auto& p) {
            p.divergingEpoch.epoch = 2;
            p.divergingEpoch.endOffset = 0;
        }));
        f.settle();
        QCOMPARE(f.partition->log().logEndOffset(), Offset{2});
        QCOMPARE(f.askedEpoch(), LeaderEpoch{5});
    }

    void committedRecordsAreCutOnlyAfterAnUncleanElection() {
        Follower f;
        f.append("one", 3);
        f.append("two", 3);
        f.partition->takeLeaderOffsets(2, 0);
        const auto leaderEndsAtOne = [&](const PartitionFacts& facts) {
            f.partition->follow(facts);
            f.fetcher->add(f.partition);
            f.settle();
            f.take().done(Follower::about(0, [](auto& p) {
                p.divergingEpoch.epoch = 3;
                p.divergingEpoch.endOffset = 1;
                p.highWatermark = 1;
            }));
            f.settle();
            return f.partition->log().logEndOffset();
        };
        PartitionFacts facts{
            .leader = kLeader, .leaderEpoch = 4, .partitionEpoch = 5, .replicas = {1, 2, 3}, .isr = {kLeader, kSelf}};
        QCOMPARE(leaderEndsAtOne(facts), Offset{2});
        facts.isr = {kLeader};
        ++facts.partitionEpoch;
        QCOMPARE(leaderEndsAtOne(facts), Offset{2});
        facts.recovering = true;
        facts.uncleanEpoch = ++facts.leaderEpoch;
        QCOMPARE(leaderEndsAtOne(facts), Offset{1});
    }

    void anOutOfSyncFollowerCutsOnlyForAnUncleanElectionThatItMissed() {
        const auto endAfter = [](LeaderEpoch uncleanEpoch, Offset leaderEnd, Offset leaderCommitted) {
            Follower f;
            for (const char* value : {"one", "two", "three"})
                f.append(value, 3);
            f.partition->takeLeaderOffsets(3, 0);
            f.partition->follow({.leader = kLeader,
                                 .leaderEpoch = 7,
                                 .partitionEpoch = 9,
                                 .replicas = {1, 2, 3},
                                 .isr = {1, kLeader},
                                 .uncleanEpoch = uncleanEpoch});
            f.fetcher->add(f.partition);
            f.settle();
            f.take().done(Follower::about(0, [&](auto& p) {
                p.divergingEpoch.epoch = 3;
                p.divergingEpoch.endOffset = leaderEnd;
                p.highWatermark = leaderCommitted;
            }));
            f.settle();
            return f.partition->log().logEndOffset();
        };
        QCOMPARE(endAfter(0, 1, 1), Offset{3});
        QCOMPARE(endAfter(3, 1, 1), Offset{3});  // its records were written after that election
        QCOMPARE(endAfter(0, 1, 50), Offset{3}); // the leader has written other records since
        QCOMPARE(endAfter(0, 2, 50), Offset{3}); // one batch: the leader has yet to show its own
        QCOMPARE(endAfter(5, 1, 1), Offset{1});
    }

    /// A flipped bit in a batch's epoch is repaired this way.
    void oneCommittedBatchIsReplacedOnlyByTheSameRecords() {
        for (const bool same : {true, false}) {
            Follower f;
            f.append("one", 3);
            f.append("two", 3);
            f.partition->takeLeaderOffsets(2, 0);
            f.follow(7);
            QVERIFY(f.partition->judgeTruncation(1, 50) == Partition::Truncation::NeedsLeadersBatch);
            const auto own = f.partition->log().readBytes(1, 1, 2).value();
            const PeekedBatch leaders{1, 4, protocol::RecordBatchView::parse(own.bytes())->crc() + (same ? 0 : 1), 50};
            QVERIFY(f.partition->judgeTruncation(1, 50, leaders) ==
                    (same ? Partition::Truncation::Allowed : Partition::Truncation::Refused));
        }
    }

    void aBatchWhoseEpochHasFlippedIsReplacedInOneStepAndWithoutANotice() {
        Follower f;
        f.append("one", 3);
        f.append("two", 3);
        f.partition->takeLeaderOffsets(2, 0);
        f.follow(7);
        int notices = 0;
        log::onNotice([&](std::string_view) { ++notices; });
        f.diverge(3, 1, 2, batchAt(1, 5, "two"));
        log::onNotice({});
        QCOMPARE(f.partition->log().logEndOffset(), Offset{2});
        QCOMPARE(f.partition->log().latestEpoch(), LeaderEpoch{5});
        QCOMPARE(notices, 0);
    }

    /// The leader's next batch has an earlier epoch than the follower's last one. Either of the two has flipped.
    void aRaisedEpochIsReplacedOnlyIfTheLeadersCopyHasAnother() {
        for (const LeaderEpoch leaders : {3, 7}) {
            Follower f;
            f.append("one", 3);
            f.append("two", 7);
            f.partition->takeLeaderOffsets(2, 0);
            f.follow(7);
            for (const auto& batch : {batchAt(2, 3, "three"), batchAt(1, leaders, "two")}) {
                f.take().done(Follower::about(0, [&](auto& p) {
                    p.records = protocol::Records(batch);
                    p.highWatermark = kNoOffset;
                }));
                f.settle();
            }
            QCOMPARE(f.partition->log().logEndOffset(), Offset{2});
            QCOMPARE(f.partition->log().latestEpoch(), leaders);
        }
    }

    void droppedRecordsAreReportedAlsoIfTheLeadersEpochEndsBeyondThem() {
        Follower f;
        f.append("one", 1);
        f.append("two", 3);
        f.partition->takeLeaderOffsets(2, 0);
        f.partition->follow({.leader = kLeader,
                             .leaderEpoch = 4,
                             .partitionEpoch = 9,
                             .replicas = {1, 2, 3},
                             .isr = {kLeader},
                             .uncleanEpoch = 4});
        f.fetcher->add(f.partition);
        f.settle();
        std::string notice;
        log::onNotice([&](std::string_view sentence) { notice = sentence; });
        f.diverge(2, 12, 12);
        log::onNotice({});
        QVERIFY2(notice.contains("committed records from offset 1 to 2"), notice.c_str());
    }

    /// The records before that batch may differ from the leader's, which the batch would then hide.
    void aBatchIsNotReplacedOnTopOfRecordsFromBeforeAnUncleanElection() {
        const auto endAfter = [](LeaderEpoch uncleanEpoch) {
            Follower f;
            f.append("one", 1);
            f.append("two", 3);
            f.partition->takeLeaderOffsets(2, 0);
            f.partition->follow({.leader = kLeader,
                                 .leaderEpoch = 7,
                                 .partitionEpoch = 9,
                                 .replicas = {1, 2, 3},
                                 .isr = {kLeader, kSelf},
                                 .uncleanEpoch = uncleanEpoch});
            f.fetcher->add(f.partition);
            f.settle();
            f.diverge(2, 1, 2, batchAt(1, 5, "two"));
            return f.partition->log().logEndOffset();
        };
        QCOMPARE(endAfter(0), Offset{2});
        QCOMPARE(endAfter(4), Offset{1});
    }

    void aFollowerIsInDoubtAfterItDropsWhatMayBeCommitted() {
        const auto doubtAfter = [](LeaderEpoch epoch, Offset leaderCommitted) {
            Follower f(epoch == kCompactedPast);
            f.append("one", 3);
            f.append("two", 3);
            f.follow(7);
            f.diverge(epoch, 1, leaderCommitted, batchAt(1, 5, "other"));
            return std::pair(f.partition->log().logEndOffset(), f.partition->doubt());
        };
        QVERIFY(doubtAfter(3, 1) == std::pair(Offset{1}, Doubt::None));
        QVERIFY(doubtAfter(3, 2) == std::pair(Offset{1}, Doubt::Crashed));
        QVERIFY(doubtAfter(kCompactedPast, 2) == std::pair(Offset{0}, Doubt::Crashed));
    }

    void aFollowerStartsOverOnlyIfItsLeaderHasCompactedPastIt() {
        const auto endAfter = [](LeaderEpoch epoch, Offset leaderEnd) {
            Follower f(true);
            f.append("one", 3);
            f.append("two", 5);
            f.append("three", 5);
            f.partition->takeLeaderOffsets(3, 0);
            f.follow(7);
            f.take().done(Follower::about(0, [&](auto& p) {
                p.divergingEpoch.epoch = epoch;
                p.divergingEpoch.endOffset = leaderEnd;
                p.highWatermark = 50;
            }));
            f.settle();
            return f.partition->log().logEndOffset();
        };
        QCOMPARE(endAfter(kCompactedPast, 0), Offset{0});
        QCOMPARE(endAfter(3, 1), Offset{3}); // the leader has written other records at these offsets
        QCOMPARE(endAfter(3, 10), Offset{3});
    }

    void aLeaderTellsOtherRecordsFromAGap() {
        const auto answerTo = [](Offset followersEnd) {
            Follower f(true);
            f.append("zero", 3);
            for (const Offset offset : {4, 10}) {
                protocol::RecordBatchBuilder builder({.baseOffset = offset, .partitionLeaderEpoch = 5});
                builder.append(1'700'000'000'000, asBytes("key"), asBytes("value"));
                f.partition->log().appendAsFollower(builder.build()).value();
            }
            f.settle();
            f.partition->lead(
                {.leader = kSelf, .leaderEpoch = 6, .partitionEpoch = 7, .replicas = {1, kSelf}, .isr = {kSelf}});
            const FetchEntry entry{.tp = {}, .topicId = {}, .offset = followersEnd, .lastFetchedEpoch = 3};
            return f.partition->read({.replica = 1}, entry, 1000, true).diverging.value().epoch;
        };
        QCOMPARE(answerTo(4), kCompactedPast);
        QCOMPARE(answerTo(7), LeaderEpoch{3}); // Offset 4 is of another epoch there.
    }

    void aReplicaThatHandedOverAfterAnUncleanElectionFollowsItsSuccessor() {
        Follower f;
        for (const char* value : {"one", "two", "three"})
            f.append(value, 3);
        f.partition->takeLeaderOffsets(3, 0);
        f.partition->follow({.leader = kLeader,
                             .leaderEpoch = 7,
                             .partitionEpoch = 9,
                             .replicas = {1, 2, 3},
                             .isr = {kLeader},
                             .recovering = true,
                             .elr = {kSelf},
                             .uncleanEpoch = 7});
        QVERIFY(f.partition->judgeTruncation(1, 1) == Partition::Truncation::Allowed);
    }

    /// Its own high watermark is no proof: after a crash that of a new leader may be far below what was committed.
    void aFollowerIsInDoubtUntilItHasWhatItsLeaderBeganWith() {
        Follower leader;
        leader.append("one", 3);
        leader.partition->lead(
            {.leader = kSelf, .leaderEpoch = 4, .partitionEpoch = 5, .replicas = {1, 2, 3}, .isr = {1, 2, 3}});
        const auto toldAt = [&](Offset offset) {
            FetchEntry entry;
            entry.offset = offset;
            FetchOutcome outcome;
            leader.partition->refresh(outcome);
            leader.partition->hideStaleHighWatermark(entry, outcome);
            return outcome.highWatermark;
        };
        Follower f;
        f.partition->setDoubt(Doubt::Crashed);
        f.partition->takeLeaderOffsets(toldAt(0), 0);
        QVERIFY(f.partition->doubt() == Doubt::Crashed);
        f.append("one", 3);
        f.partition->takeLeaderOffsets(toldAt(1), 0);
        QVERIFY(f.partition->doubt() == Doubt::None);
    }

    /// A disk that takes long over one partition (or is full, or broken in that place) holds up nobody else.
    void aPartitionThatCannotSyncStopsOnlyItself() {
        Follower f;
        const auto other = f.make(1);
        other->follow({.leader = kLeader, .leaderEpoch = 3, .partitionEpoch = 4, .replicas = {1, 2, 3}, .isr = {2, 3}});
        f.fetcher->add(other);
        f.follow(3);
        const auto records = [] {
            protocol::BatchOptions options;
            options.partitionLeaderEpoch = 3;
            protocol::RecordBatchBuilder builder(options);
            builder.append(1'700'000'000'000, std::nullopt, asBytes(std::string_view("value")));
            return protocol::Records(builder.build());
        };
        auto both = Follower::about(77, [&](auto& p) { p.records = records(); });
        both.responses[0].partitions.push_back(both.responses[0].partitions[0]);
        both.responses[0].partitions[1].partitionIndex = 1;
        f.take().done(std::move(both));
        f.scheduler.run();
        QVERIFY(f.leader.asked.empty()); // nothing is acknowledged before it is synced
        const auto asksFor = [&](PartitionIndex index) {
            for (const auto& topic : f.leader.asked.back().request.topics)
                for (const auto& each : topic.partitions)
                    if (each.partition == index)
                        return each.fetchOffset;
            return kNoOffset;
        };
        while (f.partition->log().syncedEndOffset() == 0) {
            QVERIFY(f.pool.runOne(0)); // the first log's lane; the other's never runs
            f.scheduler.run();
        }
        QCOMPARE(other->log().syncedEndOffset(), Offset{0});
        f.scheduler.advance(milliseconds(99));
        QVERIFY(f.leader.asked.empty()); // most of the time they are done together
        f.scheduler.advance(milliseconds(2));
        QCOMPARE(f.leader.asked.size(), std::size_t{1});
        QCOMPARE(asksFor(0), Offset{1});
        QCOMPARE(f.leader.asked.back().request.forgottenTopicsData.at(0).partitions, std::vector<std::int32_t>{1});
        f.settle();
        QCOMPARE(other->log().syncedEndOffset(), Offset{1});
        QCOMPARE(asksFor(1), Offset{1}); // it is back
    }

    /// FENCED_LEADER_EPOCH in answer to the current epoch: the leader is ahead of our metadata, which call add() again.
    void aFencedAnswerWaitsForMetadata() {
        Follower f;
        f.follow(3);
        f.take().done(Follower::about(77, [](auto& p) { p.errorCode = static_cast<std::int16_t>(protocol::KafkaError::FencedLeaderEpoch); }));
        f.settle();
        f.scheduler.advance(seconds(2));
        QCOMPARE(f.askedEpoch(), kNoEpoch);
        f.leader.asked.clear();
        f.follow(4);
        QCOMPARE(f.askedEpoch(), LeaderEpoch{4});
    }
};

SAMSA_TEST(ReplicaFetcherTest)
#include "replica_fetcher_test.moc"
