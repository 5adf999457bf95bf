// Deletions of offsets meet writes that time out, and topics that are created again.
#include "tests/embedded-broker/groups/consumer_fixture.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using namespace broker::groups;

namespace {

struct RemovalFixture : ConsumerFixture {
    static constexpr TransactionalProducer kProducer{5, 0, 2};
    const Uuid oldId = FakeClusterView::idOf("x");
    const Uuid newId = FakeClusterView::idOf("t");

    [[nodiscard]] CommitRequest commitOf(Offset offset, const Uuid& topicId) const {
        CommitRequest commit{"g", -1, "", {}, {}};
        auto& item = commit.items.emplace_back();
        item.tp = {"t", 0};
        item.committed.offset = offset;
        item.committed.topicId = topicId;
        item.committed.commitTimestamp = scheduler.wallNow();
        return commit;
    }
    void commit(Offset offset, const Uuid& topicId) {
        coordinator.commit(commitOf(offset, topicId), [](const std::vector<GroupError>&) {});
        scheduler.run();
    }
    void commitInTransaction(Offset offset, const Uuid& topicId) {
        coordinator.commitInTransaction({commitOf(offset, topicId), kProducer}, [](const std::vector<GroupError>&) {});
        scheduler.run();
    }
    void endTransaction() {
        coordinator.endTransaction(0, {kProducer, true, 0}, [](GroupError) {});
        scheduler.run();
    }
    /// A write of another group, on the same shard.
    void writeSomethingElse() {
        auto other = commitOf(1, newId);
        other.groupId = "other";
        coordinator.commit(std::move(other), [](const std::vector<GroupError>&) {});
        scheduler.run();
    }
    void timeOut(const std::function<void()>& write) {
        log.nextError = GroupError::CoordinatorNotAvailable;
        log.keepsFailedWrites = true;
        write();
        scheduler.run();
        log.nextError = GroupError::None;
        log.keepsFailedWrites = false;
    }
    [[nodiscard]] Offset offset() const {
        const auto offsets = coordinator.fetchOffsets("g").offsets;
        return offsets.empty() ? kNoOffset : offsets.begin()->second.offset;
    }
    /// The offset as it is served now, and after a failover.
    [[nodiscard]] QList<Offset> offsetNowAndReloaded() {
        const Offset now = offset();
        reload();
        return {now, offset()};
    }
};

} // namespace

class OffsetRemovalTest : public QObject {
    Q_OBJECT
private slots:
    void aDeletionCoversACommitThatTimedOut() {
        for (const bool wholeGroup : {true, false}) {
            RemovalFixture f;
            f.timeOut([&] { f.commit(7, f.newId); });
            QCOMPARE(f.offset(), kNoOffset);
            if (wholeGroup)
                f.coordinator.deleteGroup("g", [](GroupError) {});
            else
                f.coordinator.deleteOffsets("g", {{"t", 0}}, [](GroupError, const std::vector<GroupError>&) {});
            f.scheduler.run();
            QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{kNoOffset, kNoOffset}));
        }
    }

    void writesThatTimedOutCountOnceALaterOneIsCommitted() {
        RemovalFixture f;
        f.timeOut([&] { f.commit(7, f.newId); });
        f.writeSomethingElse();
        QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{7, 7}));

        f.timeOut([&] { f.commitInTransaction(8, f.newId); });
        QVERIFY(!f.coordinator.fetchOffsets("g").unstable.empty());
        f.endTransaction();
        QVERIFY(f.coordinator.fetchOffsets("g").unstable.empty());
        QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{8, 8}));

        f.timeOut([&] { f.coordinator.deleteGroup("g", [](GroupError) {}); });
        f.writeSomethingElse();
        QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{kNoOffset, kNoOffset}));
    }

    void aLateRemovalSparesWhatIsPendingForTheNewTopic() {
        for (const bool inTransaction : {true, false}) {
            RemovalFixture f;
            f.commit(7, f.oldId);
            f.log.nextError = GroupError::NotEnoughReplicas;
            f.coordinator.topicsDeleted({"t"});
            f.scheduler.run();
            f.log.nextError = GroupError::None;
            f.log.hold = !inTransaction;
            if (inTransaction)
                f.commitInTransaction(8, f.newId);
            else
                f.commit(8, f.newId);
            f.scheduler.advance(seconds(2));
            f.log.release();
            f.endTransaction();
            QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{8, 8}));
        }
    }

    void aLateRemovalTakesWhatIsPendingIfTheTopicStaysDeleted() {
        for (const int endsAfter : {0, 2}) { // The removal is retried after a second.
            RemovalFixture f;
            f.commit(7, f.newId);
            f.commitInTransaction(8, f.newId);
            f.cluster->deleteTopic("t");
            f.log.nextError = GroupError::NotEnoughReplicas;
            f.coordinator.topicsDeleted({"t"});
            f.scheduler.run();
            f.log.nextError = GroupError::None;
            f.scheduler.advance(seconds(endsAfter));
            f.endTransaction();
            f.scheduler.advance(seconds(2 - endsAfter));
            QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{kNoOffset, kNoOffset}));
        }
    }

    /// A broker whose metadata lagged learns at once that it is the coordinator, and that the topic was created again.
    void aDeletionDuringTheLoadSparesTheNewTopic() {
        for (const bool inTransaction : {true, false}) {
            RemovalFixture f;
            if (inTransaction)
                f.commitInTransaction(8, f.newId);
            else
                f.commit(8, f.newId);
            f.coordinator.resigned(0);
            f.coordinator.elected(0, 2);
            f.coordinator.topicsDeleted({"t"});
            f.scheduler.run();
            f.endTransaction();
            QCOMPARE(f.offsetNowAndReloaded(), (QList<Offset>{8, 8}));
        }
    }
};

SAMSA_TEST(OffsetRemovalTest)
#include "offset_removal_test.moc"
