// Share groups in the group coordinator, with a share coordinator that is slow or fails.

#include "embedded-broker/base/log.h"
#include "embedded-broker/groups/share_assignor.h"
#include "embedded-broker/groups/share_members.h"
#include "tests/embedded-broker/groups/consumer_fixture.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <random>

namespace broker::groups {
namespace {

struct ShareRig final : ConsumerFixture, ShareStateLink {
    StartOffsets states; ///< of the group "g"
    bool statesFail = false;
    int initializations = 0;
    std::int32_t stateEpoch = -1; ///< of the last initialization
    StateRevisions revisions;
    std::int64_t lastRevision = 0;
    std::vector<std::function<void()>> calls; ///< Each makes an initialization or a deletion arrive once more.
    bool holdsInspections = false;
    std::vector<Task> inspections;

    explicit ShareRig(std::int32_t maxSize = 200) {
        coordinator.addKind([this, maxSize](const GroupKind::Seams& seams) {
            return std::make_unique<ShareMembers>(seams, maxSize, *this);
        });
        reload();
    }

    void store(const TopicIdPartition& partition, Offset offset) {
        states[partition] = offset;
        revisions[partition].revision = ++lastRevision;
    }
    /// A call that fails has still taken effect, as after a timeout.
    void call(const StateRevisions& seen, const std::function<void(const TopicIdPartition&)>& change, Done done) {
        const auto arrive = [this, seen, change] {
            PartitionErrors errors;
            for (const auto& [partition, state] : seen) {
                const bool current = revisions[partition].revision == state.revision;
                if (current)
                    change(partition);
                if (!current || statesFail)
                    errors[partition] = GroupError::CoordinatorNotAvailable;
            }
            return errors;
        };
        calls.emplace_back(arrive);
        scheduler.after(milliseconds(10), [errors = arrive(), done = std::move(done)]() mutable { done(errors); });
    }
    void inspect(const std::string&, const PartitionSet& partitions, Inspected done) override {
        Task answer = [this, partitions, done = std::move(done)]() mutable {
            StateRevisions found;
            for (const auto& partition : partitions)
                found[partition] = revisions[partition];
            done(found, {});
        };
        if (holdsInspections)
            inspections.push_back(std::move(answer));
        else
            scheduler.post(std::move(answer));
    }
    void initialize(const std::string&, std::int32_t epoch, const StartOffsets& offsets, const StateRevisions& seen,
                    Done done) override {
        stateEpoch = epoch;
        ++initializations;
        const auto change = [this, epoch, offsets](const TopicIdPartition& partition) {
            store(partition, offsets.at(partition));
            revisions[partition].stateEpoch = epoch;
        };
        call(seen, change, std::move(done));
    }
    void remove(const std::string&, const StateRevisions& seen, Done done) override {
        const auto change = [this](const TopicIdPartition& partition) {
            states.erase(partition);
            revisions.erase(partition);
        };
        call(seen, change, std::move(done));
    }

    ShareMembers& members() { return *coordinator.holding<ShareMembers>("g").value(); }
    const ShareGroup* stored() { return members().findCommitted("g"); }
    GroupResult<ConsumerStatus> beat(const std::string& member, std::int32_t epoch = kJoinEpoch,
                                     const std::set<std::string>& topics = {"t"}) {
        std::optional<GroupResult<ConsumerStatus>> answer;
        members().heartbeat({"g", member, epoch, 1, "client", "/host", {}, topics},
                            [&answer](const GroupResult<ConsumerStatus>& result) { answer = result; });
        scheduler.run();
        return answer.value();
    }
    std::size_t partitionsAfter(Duration wait, const std::string& member) {
        scheduler.advance(wait);
        return beat(member).value().assignment.value().size();
    }
};

} // namespace

class ShareMembersTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { log::setLevel(log::Level::Error); }

    void theAssignorIsBalancedCompleteAndSticky() {
        for (std::size_t partitions = 1; partitions <= 12; ++partitions) {
            std::map<std::string, PartitionSet> topics;
            for (std::size_t i = 0; i < partitions; ++i)
                topics[i % 2 == 0 ? "t" : "u"].insert(
                    {reservedUuid(i % 2 == 0 ? 5 : 6), static_cast<PartitionIndex>(i)});
            std::map<std::string, ShareMember> members;
            for (std::size_t count = 1; count <= 30; ++count) {
                members[std::to_string(count * 7 % 31)].subscription.topics = {"t", "u"};
                const auto targets = assignShares(members, topics);
                std::map<TopicIdPartition, std::size_t> sharers;
                std::set<std::size_t> loads;
                for (const auto& [id, target] : targets) {
                    members[id].target = target;
                    loads.insert(target.size());
                    for (const auto& partition : target)
                        ++sharers[partition];
                }
                QVERIFY(*loads.begin() >= 1 && *loads.rbegin() <= *loads.begin() + 1);
                QCOMPARE(sharers.size(), partitions);
                for (const auto& [partition, number] : sharers)
                    QCOMPARE(number, (count + partitions - 1) / partitions);
                QVERIFY(assignShares(members, topics) == targets);
            }
        }
    }

    void aDeletedTopicLeavesAnAssignmentBeforeTheNextOneIsDue() {
        ShareRig rig;
        QVERIFY(rig.beat("a"));
        QCOMPARE(rig.partitionsAfter(seconds(1), "a"), 4U);
        const auto epoch = rig.stored()->assignmentEpoch;
        rig.cluster->deleteTopic("t");
        QCOMPARE(rig.partitionsAfter(milliseconds(1), "a"), 0U);
        QCOMPARE(rig.stored()->assignmentEpoch, epoch);
    }

    void aPartitionIsAssignedOnlyOnceItsStateExists() {
        ShareRig rig;
        rig.statesFail = true;
        QCOMPARE(rig.partitionsAfter({}, "a"), 0U);
        QCOMPARE(rig.partitionsAfter({}, "a"), 0U);
        QCOMPARE(rig.initializations, 1); // The first attempt is still under way.
        rig.statesFail = false;
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 0U);
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 4U);
        rig.cluster->addPartitions("t", 1);
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 4U);
        rig.reload(); // The answer goes to a coordinator that has resigned.
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 4U);
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 5U);
        QCOMPARE(rig.states.begin()->second, kNoOffset);
        QCOMPARE(rig.states.rbegin()->second, 0); // No record of the added partition is skipped.
    }

    void aCoordinatorThatWasReplacedSendsNoChange() {
        for (const bool deletes : {true, false}) {
            ShareRig rig;
            const TopicIdPartition partition{FakeClusterView::idOf("t"), 1};
            rig.members().alterOffsets("g", {{partition, 7}}, [](const auto&) {});
            rig.scheduler.advance(seconds(1));
            rig.holdsInspections = true;
            std::optional<bool> succeeded;
            const auto note = [&succeeded](const auto& result) { succeeded = result.has_value(); };
            if (deletes)
                rig.members().deleteOffsets("g", {partition.topicId}, note);
            else
                rig.members().alterOffsets("g", {{partition, 0}}, note);
            rig.scheduler.run();
            // The broker is paused. It does not know that its successor lets the group make progress.
            rig.store(partition, 40);
            rig.log.nextError = GroupError::NotCoordinator;
            QCOMPARE(rig.inspections.size(), 1U);
            rig.inspections.front()();
            rig.scheduler.advance(seconds(1));
            QVERIFY(succeeded == false);
            QCOMPARE(rig.states.at(partition), 40);
        }
    }

    void aPartitionIsNotAssignedWhileItIsReset() {
        ShareRig rig;
        QVERIFY(rig.beat("a"));
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 4U);
        QVERIFY(rig.beat("a", kLeaveEpoch));
        rig.holdsInspections = true;
        rig.members().alterOffsets("g", {{{FakeClusterView::idOf("t"), 1}, 7}}, [](const auto&) {});
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 3U);
        rig.inspections.front()();
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 4U);
    }

    void changesOfAGroupRunInTheirOrderAndAreAllAnswered() {
        for (const bool resigns : {false, true}) {
            ShareRig rig;
            const TopicIdPartition partition{FakeClusterView::idOf("t"), 1};
            std::string answers;
            const auto note = [&answers](const auto& result) { answers += result && result->empty() ? '+' : '-'; };
            rig.members().alterOffsets("g", {{partition, 7}}, note);
            rig.members().deleteOffsets("g", {partition.topicId}, note);
            rig.members().alterOffsets("g", {{partition, 9}}, note);
            if (resigns)
                rig.reload();
            rig.scheduler.advance(seconds(1));
            QCOMPARE(answers, resigns ? "---" : "+++");
            QVERIFY(resigns || rig.states.at(partition) == 9);
        }
    }

    /// The higher epoch fences a leader that still has the old state.
    void aStateIsReplacedWithAHigherEpoch() {
        ShareRig rig;
        const auto joined = rig.beat("a");
        std::int32_t unfinished = rig.stateEpoch;
        rig.reload();
        QVERIFY(rig.beat("a", joined.value().epoch));
        QCOMPARE(rig.initializations, 2);
        QVERIFY(rig.stateEpoch > unfinished);
        QCOMPARE(rig.stored()->epoch, rig.stateEpoch);
        QCOMPARE(rig.partitionsAfter(seconds(2), "a"), 4U);

        QVERIFY(rig.beat("a", kLeaveEpoch));
        for (int resets = 0; resets < 2; ++resets) {
            unfinished = rig.stateEpoch;
            rig.reload();
            rig.members().alterOffsets("g", {{{FakeClusterView::idOf("t"), 1}, 7}}, [](const auto&) {});
            rig.scheduler.run();
        }
        QVERIFY(rig.stateEpoch > unfinished);
        QCOMPARE(rig.stored()->assignmentEpoch, rig.stateEpoch);
    }

    void silentMembersAreRemovedAndTheGroupHasALimit() {
        ShareRig rig(2);
        QVERIFY(rig.beat("a") && rig.beat("b"));
        QVERIFY(rig.beat("c").error().error == GroupError::GroupMaxSizeReached);
        rig.reload();
        rig.scheduler.advance(seconds(30));
        QVERIFY(rig.beat("a"));
        rig.scheduler.advance(seconds(30));
        QCOMPARE(rig.stored()->members.size(), 1U);
        QVERIFY(rig.beat("b", 2).error().error == GroupError::UnknownMemberId);
    }

    void aMemberThatJoinsDuringADeletionKeepsTheGroup() {
        ShareRig rig;
        QVERIFY(rig.beat("a"));
        rig.scheduler.advance(seconds(2));
        QVERIFY(rig.beat("a", kLeaveEpoch));
        std::optional<GroupError> deleted;
        rig.coordinator.deleteGroup("g", [&deleted](GroupError error) { deleted = error; });
        QVERIFY(rig.beat("b"));
        QCOMPARE(rig.partitionsAfter(seconds(2), "b"), 0U); // This heartbeat initializes the state again.
        QCOMPARE(rig.partitionsAfter(seconds(2), "b"), 4U);
        QVERIFY(deleted == GroupError::NonEmptyGroup);
        QCOMPARE(rig.states.size(), 4U);
    }

    /// Assigned partitions have state, all state is known to the group, and a load finds what was committed.
    void seededHistories() {
        for (unsigned seed = 1; seed <= 40; ++seed) {
            std::mt19937 random(seed);
            const auto below = [&random](std::size_t count) { return random() % count; };
            ShareRig rig;
            rig.cluster->addPartitions("u", 2);
            const auto ignore = [](const auto&) {};
            for (int step = 0; step < 150; ++step) {
                constexpr std::array kFailures{GroupError::NotEnoughReplicas, GroupError::CoordinatorNotAvailable};
                rig.log.nextError = below(6) == 0 ? kFailures.at(below(2)) : GroupError::None;
                rig.log.keepsFailedWrites = rig.log.nextError == GroupError::CoordinatorNotAvailable && below(2) == 0;
                rig.statesFail = below(6) == 0;
                const std::string member(1, static_cast<char>('a' + below(2)));
                const auto action = below(12);
                if (action < 4) {
                    const auto status = rig.beat(member, kJoinEpoch, {below(2) == 0 ? "t" : "u"});
                    for (const auto& partition : status ? *status->assignment : PartitionSet())
                        QVERIFY2(rig.states.contains(partition), qPrintable(QString::number(seed)));
                } else if (action < 8) {
                    static_cast<void>(rig.beat(member, kLeaveEpoch));
                } else if (action == 8) {
                    rig.members().alterOffsets("g", {{{FakeClusterView::idOf("t"), 1}, step}}, ignore);
                } else if (action == 9) {
                    rig.members().deleteOffsets("g", {FakeClusterView::idOf("t")}, ignore);
                } else if (action == 10) {
                    rig.coordinator.deleteGroup("g", ignore);
                } else {
                    const auto before = rig.stored() ? std::optional(*rig.stored()) : std::nullopt;
                    rig.compact(below(rig.log.committed[0].size() + 1));
                    rig.reload();
                    QVERIFY2(before == (rig.stored() ? std::optional(*rig.stored()) : std::nullopt),
                             qPrintable(QString::number(seed)));
                }
                rig.scheduler.advance(milliseconds(below(2) == 0 ? 1 : 1100));
                // Old calls arrive once more, and change no state that exists.
                const auto states = rig.states;
                const auto revisions = rig.revisions;
                for (const auto& arrive : rig.calls)
                    arrive();
                QVERIFY2(std::ranges::includes(rig.states, states), qPrintable(QString::number(seed)));
                rig.states = states;
                rig.revisions = revisions;
                for (const auto& [partition, offset] : rig.states)
                    QVERIFY2(rig.stored() && rig.stored()->index.topicNames.contains(partition.topicId),
                             qPrintable(QString::number(seed)));
            }
            rig.log.nextError = GroupError::None;
            rig.statesFail = false;
            rig.scheduler.advance(seconds(60));
            rig.coordinator.deleteGroup("g", ignore);
            rig.scheduler.advance(seconds(1));
            QVERIFY2(!rig.stored() && rig.states.empty(), qPrintable(QString::number(seed)));
        }
    }
};

} // namespace broker::groups

using broker::groups::ShareMembersTest;
SAMSA_TEST(ShareMembersTest)
#include "share_members_test.moc"
