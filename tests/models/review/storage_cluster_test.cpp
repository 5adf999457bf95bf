// The findings about disks and waste on real brokers, and their fixes.
#include "models/review/open_clients.h"
#include "models/review/read_facts.h"
#include "models/review/review.h"
#include "models/wire/maintenance_client.h"
#include "tests/models/topics/topic_rig.h"
#include "tests/support/test_registry.h"

namespace models::maintenance {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;

class StorageClusterTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kOneDayMs = 86'400'000;
    tests::ProcessCluster m_brokers{2, 1};
    std::unique_ptr<tests::TopicRig> m_rig;

    /// The test's topics are alone on the cluster, but not on its disk, so the disk is said to be large and empty.
    review::Finding found(const QString& kind) const {
        auto context = m_rig->context();
        auto facts = review::readFacts(context).value();
        for (auto& directories : facts.directories.value())
            for (auto& directory : directories)
                directory.totalBytes = directory.usableBytes = 1'000'000'000'000;
        const auto findings = review::review(facts).findings;
        const auto finding = std::ranges::find(findings, kind, &review::Finding::kind);
        return finding == findings.end() ? review::Finding() : *finding;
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
        QVERIFY(m_rig->run(finding.fix.change).value().seen);
        QTRY_VERIFY(found(u"idle-topic"_s).subjects.isEmpty());
    }

    void aTopicGetsALimitAndCompression() {
        QVERIFY(createEverlasting(u"events"_s) && m_rig->write(u"events"_s, 2500));
        for (const auto& kind : {u"unlimited-growth"_s, u"uncompressed-topic"_s}) {
            QTRY_COMPARE(found(kind).subjects, QStringList{u"events"_s});
            QVERIFY(m_rig->run(found(kind).fix.change).value().seen);
            QTRY_VERIFY(found(kind).subjects.isEmpty());
            QVERIFY(m_rig->undo().value().seen);
            QTRY_COMPARE(found(kind).subjects, QStringList{u"events"_s});
        }
        QVERIFY(m_rig->run(u"topic delete", {{"topic", "events"}}).value().seen);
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
};

SAMSA_TEST(StorageClusterTest)
#include "storage_cluster_test.moc"
