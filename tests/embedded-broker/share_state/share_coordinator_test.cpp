// The share coordinator behind the persister, on a log that refuses, loses and delays writes.

#include "embedded-broker/base/java_hash.h"
#include "embedded-broker/base/log.h"
#include "embedded-broker/share/share_coordinator.h"
#include "embedded-broker/share/state_client.h"
#include "tests/support/manual_scheduler.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <random>

namespace broker::share {
namespace {

/// One broker with one partition of __share_group_state.
struct StateRig final : StateLog, StateRoute {
    tests::ManualScheduler scheduler;
    std::map<Offset, StateRecord> records;
    Offset end = 0;
    int appends = 0;
    int requests = 0;
    Outcome outcome = Outcome::Committed;
    bool keepsUnknownWrites = true;
    bool topicExists = true;
    LeaderEpoch epoch = 0;
    ShareCoordinator coordinator;
    StateClient client{scheduler, *this};

    explicit StateRig(StateConfig config = {})
        : coordinator(config, {scheduler, *this, [this](const Uuid&) { return topicExists ? 4 : 0; }}) {
        coordinator.setPartitionCount(1);
        failOver();
    }
    void failOver() { coordinator.elected(0, ++epoch); }

    void append(PartitionIndex, const std::vector<StateRecord>& batch, Function<void(Outcome, Offset)> done) override {
        ++appends;
        const Offset first = end;
        if (outcome == Outcome::Committed || (outcome != Outcome::Refused && keepsUnknownWrites))
            for (const auto& record : batch)
                records.emplace(end++, record);
        scheduler.after(milliseconds(2),
                        [done = std::move(done), result = outcome, first]() mutable { done(result, first); });
    }
    void load(PartitionIndex, Function<Result<void>(const StateRecord&, Offset)> each,
              Function<void(Result<void>)> done) override {
        scheduler.post([stored = records, each = std::move(each), done = std::move(done)]() mutable {
            for (const auto& [offset, record] : stored)
                if (const auto taken = each(record, offset); !taken)
                    return done(taken);
            done({});
        });
    }
    void prune(PartitionIndex, Offset offset) override { records.erase(records.begin(), records.lower_bound(offset)); }

    NodeId coordinatorOf(const StateKey&) override { return 1; }
    void send(NodeId, const std::vector<StateCall>& calls, Function<void(std::vector<StateResult>)> done) override {
        ++requests;
        struct Gathered {
            std::vector<StateResult> results;
            std::size_t left;
            Function<void(std::vector<StateResult>)> done;
        };
        const auto all =
            std::make_shared<Gathered>(std::vector<StateResult>(calls.size()), calls.size(), std::move(done));
        for (std::size_t i = 0; i < calls.size(); ++i)
            coordinator.execute(calls[i], [all, i](const StateResult& result) {
                all->results[i] = result;
                if (--all->left == 0)
                    all->done(all->results);
            });
    }

    static StateKey key(PartitionIndex partition = 0) { return {"g", reservedUuid(9), partition}; }
    StateResult await(const std::function<void(StatePersister::Done)>& call) {
        std::optional<StateResult> answer;
        call([&answer](const StateResult& result) { answer = result; });
        for (int i = 0; i < 5000 && !answer; ++i)
            scheduler.advance(milliseconds(5));
        return answer.value();
    }
    bool initialize(PartitionIndex partition = 0) {
        return await([&](auto done) { client.initialize(key(partition), 1, 0, kAnyRevision, std::move(done)); }).ok();
    }
    std::int64_t revision() {
        return await([&](auto done) { client.summary(key(), std::move(done)); }).state.revision;
    }
    /// Deletes the state, or resets it to the offset 3.
    StateResult erase(bool deletes, std::int64_t seen) {
        return await([&](auto done) {
            if (deletes)
                client.remove(key(), seen, std::move(done));
            else
                client.initialize(key(), 2, 3, seen, std::move(done));
        });
    }
    StateResult read(PartitionIndex partition = 0, LeaderEpoch leader = 0) {
        return await([&](auto done) { client.read(key(partition), leader, std::move(done)); });
    }
    StateResult write(const StoredState& change, PartitionIndex partition = 0) {
        return await([&](auto done) { client.write(key(partition), change, std::move(done)); });
    }
};

using DeliveryRanks = std::map<Offset, std::pair<int, int>>;

void raiseRanks(DeliveryRanks& ranks, const std::vector<StateBatch>& batches) {
    for (const auto& batch : batches)
        for (Offset offset = batch.firstOffset; offset <= batch.lastOffset; ++offset)
            ranks[offset] = std::max(ranks[offset], std::pair<int, int>(batch.deliveryCount, batch.deliveryState));
}

} // namespace

class ShareCoordinatorTest : public QObject {
    Q_OBJECT
    using KafkaError = protocol::KafkaError;

private slots:
    void initTestCase() { log::setLevel(log::Level::Error); }

    void aLateCallDoesNotEraseProgress() {
        for (const bool deletes : {true, false}) {
            for (const int updatesPerSnapshot : {0, 500}) {
                StateRig rig({.updatesPerSnapshot = updatesPerSnapshot});
                QVERIFY(rig.initialize());
                const auto seen = rig.revision();
                QVERIFY(rig.write({.stateEpoch = 1, .startOffset = 40}).ok());
                rig.failOver();
                QVERIFY(rig.erase(deletes, seen).error == KafkaError::FencedStateEpoch);
                QCOMPARE(rig.read().state.startOffset, 40);
            }
        }
    }

    void aLateCallDoesNotEraseANewGroupOfTheSameName() {
        for (const bool deletes : {true, false}) {
            StateRig rig;
            const auto ofNothing = rig.revision();
            QVERIFY(rig.initialize());
            const auto ofOldGroup = rig.revision();
            QVERIFY(rig.erase(true, ofOldGroup).ok());
            QVERIFY(rig.initialize());
            for (const auto seen : {ofNothing, ofOldGroup})
                QVERIFY(rig.erase(deletes, seen).error == KafkaError::FencedStateEpoch);
            QCOMPARE(rig.read().state.startOffset, 0);
        }
    }

    void aCallSurvivesAFailoverAndTakesEffectOnce() {
        for (const bool deletes : {true, false}) {
            StateRig rig;
            QVERIFY(rig.initialize() && rig.write({.stateEpoch = 1, .startOffset = 40}).ok());
            const auto seen = rig.revision();
            rig.failOver();
            QVERIFY(rig.erase(deletes, seen).ok());
            const Offset end = rig.end;
            QVERIFY(rig.erase(deletes, seen).ok());
            QCOMPARE(rig.end, end);
            QCOMPARE(rig.read().state.startOffset, deletes ? kNoOffset : 3);
        }
    }

    void batchesAreCombinedByCountAndThenState() {
        const std::vector<StateBatch> expected{{2, 3, 0, 1}, {4, 4, 2, 1}, {5, 9, 0, 2}, {12, 12, 4, 1}};
        QVERIFY(combineBatches({{0, 9, 0, 1}, {4, 6, 2, 1}, {5, 7, 0, 2}, {8, 9, 0, 2}, {12, 12, 4, 1}, {20, 19, 2, 9}},
                               2) == expected);
        QCOMPARE(combineBatches({{0, INT64_MAX, 2, 1}}, 0).size(), 1U);
    }

    void keysAreKafkas() {
        const StateKey key{"a:b", reservedUuid(1), 7};
        QVERIFY(parseCoordinatorKey("a:b:AAAAAAAAAAAAAAAAAAAAAQ:7") == key);
        QCOMPARE(statePartitionOf(key, 50), partitionOfId("a:b:AAAAAAAAAAAAAAAAAAAAAQ:7", 50));
        for (const char* bad : {"", ":", "g:7", ":AAAAAAAAAAAAAAAAAAAAAQ:7", "g:x:7",
                                "g:AAAAAAAAAAAAAAAAAAAAAQ:", "g:AAAAAAAAAAAAAAAAAAAAAQ:7x"})
            QVERIFY2(!parseCoordinatorKey(bad), bad);
    }

    void callsOfOneTurnShareARequestAndWritesAreMerged() {
        StateRig rig;
        QVERIFY(rig.initialize(0) && rig.initialize(1));
        const int requests = rig.requests;
        const Offset end = rig.end;
        int answered = 0;
        for (Offset offset = 0; offset < 100; ++offset)
            rig.client.write(StateRig::key(static_cast<PartitionIndex>(offset % 2)),
                             {1, 0, 0, 1, {{offset, offset, 2, 1}}},
                             [&answered](const StateResult& result) { answered += result.ok() ? 1 : 0; });
        rig.scheduler.run();
        QCOMPARE(answered, 0); // Nothing is committed yet.
        rig.scheduler.advance(milliseconds(10));
        QCOMPARE(answered, 100);
        QCOMPARE(rig.requests - requests, 1);
        QCOMPARE(rig.end - end, 2);
        QCOMPARE(rig.read(1).state.batches.size(), 50U);
    }

    void aRefusedWriteLeavesNoTraceAndAFenceSurvivesAFailover() {
        StateRig rig;
        QVERIFY(rig.initialize());
        rig.outcome = StateLog::Outcome::Refused;
        QVERIFY(rig.write({1, 0, 5, 0, {}}).error == KafkaError::CoordinatorNotAvailable);
        rig.outcome = StateLog::Outcome::Committed;
        QCOMPARE(rig.read(0, 3).state.startOffset, 0);
        rig.failOver();
        QVERIFY(rig.write({1, 2, 5, 0, {}}).error == KafkaError::FencedLeaderEpoch);
    }

    void anIdleKeyDoesNotKeepTheLogFromBeingPruned() {
        StateRig rig({.updatesPerSnapshot = 10});
        QVERIFY(rig.initialize(0) && rig.initialize(1));
        QVERIFY(rig.write({1, 0, 0, 1, {{3, 3, 2, 1}}}, 1).ok());
        for (Offset offset = 1; offset <= 100; ++offset)
            QVERIFY(rig.write({1, 0, offset, 0, {}}).ok());
        rig.scheduler.advance(seconds(1000));
        QCOMPARE(rig.records.size(), 2U);
        const int appends = rig.appends;
        rig.scheduler.advance(seconds(10'000));
        QCOMPARE(rig.appends, appends);
        rig.failOver();
        QCOMPARE(rig.read(0).state.startOffset, 100);
        QCOMPARE(rig.read(1).state.batches.size(), 1U);
    }

    void theStateOfADeletedTopicIsRemovedByTheNextCoordinatorToo() {
        StateRig rig;
        QVERIFY(rig.initialize());
        rig.topicExists = false;
        rig.failOver();
        rig.scheduler.advance(seconds(400));
        QVERIFY(rig.records.empty());
        rig.coordinator.resigned(0);
        rig.scheduler.advance(seconds(400));
        QCOMPARE(rig.scheduler.pendingTimers(), 0U);
    }

    /// What was confirmed is never lost, nothing is made up, and a load finds what the live coordinator had.
    void seededHistories() {
        for (unsigned seed = 1; seed <= 40; ++seed) {
            std::mt19937 random(seed);
            const auto below = [&random](unsigned count) { return static_cast<int>(random() % count); };
            StateRig rig({.updatesPerSnapshot = below(8), .pruneIntervalMs = 40, .coldSnapshotIntervalMs = 90});
            struct Model {
                DeliveryRanks sent, confirmed;
                Offset sentStart = 0, confirmedStart = 0;
            };
            std::array<Model, 3> models;
            QVERIFY(rig.initialize(0) && rig.initialize(1) && rig.initialize(2));
            int open = 0;
            for (int step = 0; step < 200; ++step) {
                const int partition = below(3);
                Model& model = models.at(static_cast<std::size_t>(partition));
                model.sentStart += below(2);
                const Offset first = model.sentStart + below(20);
                const StoredState change{1,
                                         0,
                                         model.sentStart,
                                         0,
                                         {{first, first + below(6), static_cast<std::int8_t>(2 * below(3)),
                                           static_cast<std::int16_t>(1 + below(3))}}};
                raiseRanks(model.sent, change.batches);
                ++open;
                rig.client.write(StateRig::key(partition), change, [&model, &open, change](const StateResult& result) {
                    --open;
                    if (!result.ok())
                        return;
                    raiseRanks(model.confirmed, change.batches);
                    model.confirmedStart = std::max(model.confirmedStart, change.startOffset);
                });
                rig.outcome = static_cast<StateLog::Outcome>(below(4) == 0 ? below(4) : 0);
                rig.keepsUnknownWrites = below(2) == 0;
                if (below(25) == 0)
                    rig.failOver();
                const bool outage = rig.outcome != StateLog::Outcome::Committed && below(30) == 0;
                rig.scheduler.advance(milliseconds(outage ? 11'000 : below(5)));
            }
            rig.outcome = StateLog::Outcome::Committed;
            rig.scheduler.advance(seconds(2));
            QCOMPARE(open, 0);
            for (int partition = 0; partition < 3; ++partition) {
                Model& model = models.at(static_cast<std::size_t>(partition));
                const StoredState live = rig.read(partition).state;
                DeliveryRanks stored;
                raiseRanks(stored, live.batches);
                bool good = model.confirmedStart > 0 && live.startOffset >= model.confirmedStart &&
                            live.startOffset <= model.sentStart;
                for (Offset offset = live.startOffset; offset < model.sentStart + 30; ++offset)
                    good = good && model.confirmed[offset] <= stored[offset] && stored[offset] <= model.sent[offset];
                rig.failOver();
                QVERIFY2(good && rig.read(partition).state == live, qPrintable(QString::number(seed)));
            }
        }
    }
};

} // namespace broker::share

using broker::share::ShareCoordinatorTest;
SAMSA_TEST(ShareCoordinatorTest)
#include "share_coordinator_test.moc"
