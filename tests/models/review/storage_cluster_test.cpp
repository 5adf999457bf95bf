// The findings about disks and waste on real brokers, and their fixes.
#include "models/changes/cluster_reads.h"
#include "models/maintenance/elect_leaders.h"
#include "models/maintenance/throttle_notes.h"
#include "models/operations/harm.h"
#include "models/review/open_clients.h"
#include "models/review/read_facts.h"
#include "models/review/review_log.h"
#include "models/series/history.h"
#include "models/timeline/timeline_store.h"
#include "models/wire/maintenance_client.h"
#include "tests/models/topics/topic_rig.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

namespace models::maintenance {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;

class StorageClusterTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kOneDayMs = 86'400'000;
    static constexpr qint64 kDiskBytes = 1'000'000'000'000;
    tests::ProcessCluster m_brokers{2, 1, "transaction.partition.verification.enable=false\n"};
    std::unique_ptr<tests::TopicRig> m_rig;

    /// The test's topics are alone on the cluster, but not on its disk, so the test says how much of it is free.
    review::Finding found(const QString& kind, qint64 freeBytes = kDiskBytes) const {
        auto context = m_rig->context();
        auto facts = review::readFacts(context).value();
        for (auto& directories : facts.directories.value())
            for (auto& directory : directories) {
                directory.totalBytes = kDiskBytes;
                directory.usableBytes = freeBytes;
            }
        const auto findings = review::review(facts).findings;
        const auto finding = std::ranges::find(findings, kind, &review::Finding::kind);
        return finding == findings.end() ? review::Finding() : *finding;
    }

    /// Applies the fix, and returns true only if that needed the harm "data-loss" to be allowed.
    bool fixWithLoss(const review::Finding& finding) const {
        const auto plan = m_rig->plan(finding.fix.change).value();
        return operations::kindsOf(plan.harms) == QList{operations::HarmKind::DataLoss} && !m_rig->apply(plan) &&
               m_rig->apply(operations::withHarmsAllowed(plan)).value().seen;
    }

    bool createEverlasting(const QString& topic) const {
        return m_rig->create(topic) && m_rig->run(u"topic set", {{"topic", topic}, {"setting", "retention.ms=-1"}});
    }

private slots:
    void initTestCase() {
        QVERIFY(m_brokers.start());
        m_rig = std::make_unique<tests::TopicRig>(m_brokers);
        maintenance::registerOperations(m_rig->registry);
        m_rig->provide(std::make_shared<review::OpenClients>());
    }

    void anIdleTopicIsDeleted() {
        QVERIFY(createEverlasting(u"legacy"_s) && m_rig->write(u"legacy"_s, 200, 90 * kOneDayMs));
        QVERIFY(createEverlasting(u"revived"_s) && m_rig->write(u"revived"_s, 200, 90 * kOneDayMs));
        QVERIFY(m_rig->write(u"revived"_s, 1));
        QVERIFY(found(u"unlimited-growth"_s).subjects.isEmpty());
        const auto finding = found(u"idle-topic"_s);
        QCOMPARE(finding.subjects, QStringList{u"legacy"_s});
        QVERIFY(fixWithLoss(finding));
        QTRY_VERIFY(found(u"idle-topic"_s).subjects.isEmpty());
    }

    void aFixThatSparesAnAcceptedTopicKeepsItsHarm() {
        for (const auto& name : {u"archive"_s, u"forgotten"_s})
            QVERIFY(createEverlasting(name) && m_rig->write(name, 10, 90 * kOneDayMs));
        const review::Review idle{.takenMs = 1, .findings = {found(u"idle-topic"_s)}};
        auto& database = *m_rig->database;
        const QString cluster = m_rig->cluster.key;
        QVERIFY(review::record(database, cluster, idle));
        QVERIFY(review::storeAcceptance(database, cluster, u"idle-topic"_s,
                                        review::Acceptance{.subjects = {u"archive"_s}, .reason = u"Audits"_s}));
        QVERIFY(fixWithLoss(review::record(database, cluster, idle).value().findings.first()));
        QTRY_COMPARE(found(u"idle-topic"_s).subjects, QStringList{u"archive"_s});
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "archive"}}).value().seen);
    }

    void aTopicThatIsWrittenAfterAllIsNotDeleted() {
        QVERIFY(createEverlasting(u"backfill"_s) && m_rig->write(u"backfill"_s, 10, 90 * kOneDayMs));
        const auto fix = found(u"idle-topic"_s).fix.change;
        const auto plan = operations::withHarmsAllowed(m_rig->plan(fix).value());
        QVERIFY(m_rig->write(u"backfill"_s, 1, 89 * kOneDayMs));
        VERIFY_SAYS({m_rig->apply(plan).error().why}, u"has been written since");
        VERIFY_SAYS({m_rig->plan(fix).error().why}, u"has been written since");
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "backfill"}}).value().seen);
    }

    void aTopicWhoseOffsetsGrowIsNotIdle() {
        const auto history = series::History::open(m_rig->directory.filePath(u"history.db"_s)).value();
        m_rig->provide(history);
        for (const auto& name : {u"old-still"_s, u"old-slow"_s, u"old-watched"_s})
            QVERIFY(createEverlasting(name) && m_rig->write(name, 10, 90 * kOneDayMs));
        auto context = m_rig->context();
        auto watched = std::make_shared<timeline::Timeline>();
        watched->clusterId = changes::metadataOf(context).value().clusterId;
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        watched->topics[u"old-watched"_s].partitions.emplaceBack().ends.note(nowMs - kOneDayMs, 9);
        watched->topics[u"old-still"_s].partitions.emplaceBack().ends.points = {
            {nowMs - 90 * kOneDayMs, 0}, {nowMs - 89 * kOneDayMs, 10}, {nowMs, 10}};
        QVERIFY(timeline::saveTimeline(*history, m_rig->cluster.key, watched).result());
        QCOMPARE(found(u"idle-topic"_s).subjects, (QStringList{u"old-slow"_s, u"old-still"_s}));

        QVERIFY(m_rig->write(u"old-slow"_s, 1, 90 * kOneDayMs));
        QCOMPARE(found(u"idle-topic"_s).subjects, QStringList{u"old-still"_s});
        QCOMPARE(found(u"idle-topic"_s).subjects, QStringList{u"old-still"_s});
        for (const auto* name : {"old-still", "old-slow", "old-watched"})
            QVERIFY(m_rig->run(u"topic delete", {{"topic", name}}).value().seen);
    }

    void timestampsInSecondsDoNotMakeATopicIdle() {
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        QVERIFY(createEverlasting(u"seconds"_s) && m_rig->write(u"seconds"_s, 10, nowMs - nowMs / 1000));
        QCOMPARE(found(u"idle-topic"_s).subjects, QStringList());
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "seconds"}}).value().seen);
    }

    void aDiskFillsAtTheRateOfTheLastDays() {
        constexpr qint64 kFreeBytes = 10'000'000;
        QVERIFY(createEverlasting(u"clicks"_s));
        for (int day = 9; day >= 0; --day) // It gets 1 MB a day.
            QVERIFY(m_rig->write(u"clicks"_s, 1000, day * kOneDayMs + kOneDayMs / 2));
        const auto finding = found(u"disk-fills"_s, kFreeBytes);
        VERIFY_SAYS({finding.sentence}, u"about 10 day");
        QVERIFY(finding.subjects.contains(u"clicks"_s));
        QVERIFY(found(u"disk-fills"_s, 4 * kFreeBytes).subjects.isEmpty());
        QVERIFY(fixWithLoss(finding));
        QTRY_VERIFY(found(u"disk-fills"_s, kFreeBytes).subjects.isEmpty());
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "clicks"}}).value().seen);
    }

    void aHangingTransactionStopsCompactionButALiveOneDoesNot() {
        tests::RawClients live(m_rig->cluster.config), lost(m_rig->cluster.config);
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        const auto eventually = [](const std::function<bool()>& step) {
            bool done = false;
            return QTest::qWaitFor([&] { return done = done || step(); }, 60'000);
        };
        QVERIFY(m_rig->create(u"table-live"_s) && m_rig->create(u"table-lost"_s));
        QVERIFY(eventually([&] { return live.initTransactions(u"live"_s); }));
        QVERIFY(eventually([&] { return lost.initTransactions(u"lost"_s); }));
        QVERIFY(eventually([&] { return live.addToTransaction(u"table-live"_s); }));
        QVERIFY(eventually([&] { return live.produce(u"table-live"_s, nowMs, 10, true); }));
        QVERIFY(eventually([&] { return lost.produce(u"table-lost"_s, nowMs, 10, true); }));
        // These messages have no keys, so the topics could not be compacted from the start.
        const auto compact = m_rig->plan(u"topic set", {{"topic", "table-*"}, {"setting", "cleanup.policy=compact"}});
        QVERIFY(m_rig->apply(operations::withHarmsAllowed(compact.value())));

        QTRY_COMPARE(found(u"never-compacted"_s).subjects, QStringList{u"table-lost"_s});
        QVERIFY(fixWithLoss(found(u"never-compacted"_s)));
        QTRY_VERIFY(found(u"never-compacted"_s).subjects.isEmpty());
    }

    void aTopicGetsALimitAndCompression() {
        QVERIFY(createEverlasting(u"events"_s) && m_rig->write(u"events"_s, 10'500));
        for (const auto& kind : {u"unlimited-growth"_s, u"uncompressed-topic"_s}) {
            QTRY_COMPARE(found(kind).subjects, QStringList{u"events"_s});
            QVERIFY(kind == u"unlimited-growth" ? fixWithLoss(found(kind))
                                                : m_rig->run(found(kind).fix.change).value().seen);
            QTRY_VERIFY(found(kind).subjects.isEmpty());
            QVERIFY(m_rig->undo().value().seen);
            QTRY_COMPARE(found(kind).subjects, QStringList{u"events"_s});
        }
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "events"}}).value().seen);
    }

    void aTableWhoseKeysAreRewrittenDoesNotFillTheDisk() {
        constexpr qint64 kHourMs = 3'600'000;
        QVERIFY(m_rig->create(u"table"_s));
        for (const auto* setting : {"cleanup.policy=compact", "segment.ms=60000", "min.cleanable.dirty.ratio=0"})
            QVERIFY(m_rig->run(u"topic set", {{"topic", "table"}, {"setting", setting}}));
        QVERIFY(m_rig->write(u"table"_s, 5000, 300 * kOneDayMs));
        QVERIFY(m_rig->write(u"table"_s, 10, 2 * kHourMs) && m_rig->write(u"table"_s, 10));
        const auto oldestMs = [this] {
            auto context = m_rig->context();
            return review::readFacts(context).value().logs.value({u"table"_s, 0}).oldestMs;
        };
        QTRY_VERIFY_WITH_TIMEOUT(oldestMs() > QDateTime::currentMSecsSinceEpoch() - kOneDayMs, 60'000);
        // The 20 kB that are left are two hours old, but only 20 of 5,020 offsets are.
        QCOMPARE(found(u"disk-fills"_s, 1'000'000).subjects, QStringList());
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "table"}}).value().seen);
    }

    void skewedLeadersAreSpreadAndRestored() {
        const auto leaders = [this] {
            QList<int> ids;
            auto context = m_rig->context();
            for (const auto metadata = changes::metadataOf(context).value(); const auto& topic : metadata.topics)
                for (const auto& partition : topic.partitions)
                    if (topic.name == u"led" && partition.inSync.size() == 2)
                        ids.append(partition.leader);
            return ids;
        };
        QVERIFY(m_rig->run(u"topic create", {{"name", "led"}, {"partitions", "4"}, {"replicas", "2"}}));
        maintenance::ElectLeaders gather;
        for (int partition = 0; partition < 4; ++partition) {
            gather.partitions.append({u"led"_s, partition});
            gather.orders.insert({u"led"_s, partition}, {1, 2});
        }
        QVERIFY(m_rig->write(u"led"_s, 1500) && m_rig->run(gather));
        QTRY_COMPARE(found(u"skewed-leaders"_s).subjects, (QStringList{u"broker 1"_s, u"led"_s}));
        const auto fix = found(u"skewed-leaders"_s).fix.change;
        QVERIFY(m_rig->run(fix).value().seen);
        QTRY_COMPARE(leaders(), (QList{2, 2, 1, 1}));
        QVERIFY(m_rig->undo().value().seen);
        QTRY_COMPARE(leaders(), (QList{1, 1, 1, 1}));

        QVERIFY(m_rig->run(u"partition assign", {{"assignment", "led-0=1"}}));
        QTRY_COMPARE(leaders().size(), 3);
        const auto hasMoved = [&] {
            const auto plan = m_rig->plan(fix);
            return !plan && plan.error().why == u"the replicas of led-0 have moved";
        };
        QTRY_VERIFY(hasMoved());
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "led"}}).value().seen);
    }

    void skewedBrokersAreBalanced() {
        for (const auto& name : {u"left-1"_s, u"left-2"_s}) {
            QVERIFY(m_rig->create(name));
            const auto moved = m_rig->run(u"partition assign", {{"assignment", name + u"-0=1"_s}});
            QVERIFY2(moved || moved.error().code == ErrorCode::NothingToDo, qPrintable(moved.error().toString()));
        }
        QTRY_VERIFY(m_rig->context().backend<wire::AdminClient>().value()->maintenance().moves().value().isEmpty());
        QVERIFY(m_rig->write(u"left-1"_s, 1500) && m_rig->write(u"left-2"_s, 1500));
        QTRY_COMPARE(found(u"skewed-brokers"_s).subjects, (QStringList{u"broker 1"_s, u"left-1"_s, u"left-2"_s}));
        QVERIFY(m_rig->run(found(u"skewed-brokers"_s).fix.change));
        QTRY_VERIFY(m_rig->context().backend<wire::AdminClient>().value()->maintenance().moves().value().isEmpty());
        QTRY_VERIFY(found(u"skewed-brokers"_s).subjects.isEmpty());
    }

    void aThrottleThatNoMoveNeedsIsRemoved() {
        const QString kind = u"leftover-throttle"_s, list = u"follower.replication.throttled.replicas"_s;
        const auto setList = [&](const QString& replicas) {
            return m_rig->run(u"topic set", {{"topic", "lasting"}, {"setting", list + u'=' + replicas}}).value().seen;
        };
        const auto fixes = [&] {
            return m_rig->run(found(kind).fix.change) &&
                   QTest::qWaitFor([&] { return found(kind).subjects.isEmpty(); });
        };
        const auto readFacts = [this] {
            auto context = m_rig->context();
            return review::readFacts(context).value();
        };
        const auto moveAndBack = [this] {
            for (const auto* target : {"left-1-0=1,2", "left-1-0=1"})
                if (!m_rig->run(u"partition assign", {{"assignment", target}}) ||
                    !m_rig->query(u"partition moves", {{"wait", "true"}}))
                    return false;
            return true;
        };
        QVERIFY(m_rig->create(u"lasting"_s) && setList(u"*"_s) && moveAndBack());
        QTRY_VERIFY(found(kind).subjects.contains(u"left-1"_s));
        QVERIFY(fixes());
        QVERIFY(readFacts().ownThrottle.isEmpty());

        QVERIFY(moveAndBack()); // Without Samsa's notes, this is the throttle of another tool.
        auto context = m_rig->context();
        const auto own = maintenance::throttleNotesOf(context).value().own;
        QVERIFY(maintenance::forgetThrottleNotes(*m_rig->database, m_rig->cluster.key, own).result());
        QTRY_COMPARE(found(kind).subjects, QStringList{u"left-1"_s});
        QVERIFY(fixes());
        QCOMPARE(readFacts().settingsOf(u"lasting"_s)->text(list), u"*"_s);

        QVERIFY(setList(u"0:2"_s));
        QTRY_COMPARE(found(kind).subjects, QStringList{u"lasting"_s});
        auto moving = readFacts();
        moving.moves->insert({u"lasting"_s, 0}, {{1}, {2}});
        QVERIFY(!review::review(moving).find(kind));
        QVERIFY(fixes());
        QVERIFY(setList(u"0:2"_s)); // The rates are gone too, so a list throttles nothing.
        QTRY_COMPARE(found(kind).subjects, QStringList());
    }
};

SAMSA_TEST(StorageClusterTest)
#include "storage_cluster_test.moc"
