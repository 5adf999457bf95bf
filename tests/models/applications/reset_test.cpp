// Resets of applications and of groups that still commit, on a real broker.
#include "models/applications/reset_application.h"
#include "models/client/streams_commits.h"
#include "models/groups/delete_group.h"
#include "models/groups/recent_commits.h"
#include "models/operations/harm.h"
#include "models/session/observer.h"
#include "models/topics/create_topic.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTest>

namespace models::applications {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;
using applications::ResetApplication;

class ResetApplicationTest : public QObject {
    Q_OBJECT
    tests::ProcessCluster m_brokers{1, 1, "offsets.topic.num.partitions=1\noffsets.topic.replication.factor=1\n"};
    std::unique_ptr<tests::OperationRig> m_rig;
    std::unique_ptr<tests::OperationRig> m_job; ///< It commits. The commits in m_rig's own audit log would not count.

    wire::AdminClient& admin() { return *m_rig->context().backend<wire::AdminClient>().value(); }
    void create(const QString& names) {
        for (const auto& name : names.split(u' '))
            QVERIFY(m_rig->run(topics::CreateTopic{{name, 1, 1, {}}}));
    }
    bool commit(const QString& group, const QString& topic, qint64 offset, const QString& metadata = {}) {
        const client::CommittedOffset target{{topic, 0}, offset, -1, metadata, {}};
        return m_job
            ->run(groups::ResetOffsets{.group = group, .to = groups::ResetOffsets::To::Given, .targets = {target}})
            .has_value();
    }
    QStringList topicsOf(const QString& prefix) {
        QStringList names;
        const auto metadata = admin().metadata().value();
        for (const auto& topic : metadata.topics)
            if (topic.name.startsWith(prefix))
                names.append(topic.name);
        return names;
    }

private slots:
    void initTestCase() {
        QVERIFY2(m_brokers.start(), m_brokers.logs().c_str());
        const client::ClientConfig config{QString::fromStdString(m_brokers.bootstrap()), {}, {}};
        m_rig = std::make_unique<tests::OperationRig>(config);
        m_rig->provide(std::make_shared<session::Observer>(config));
        applications::registerOperations(m_rig->registry);
        m_job = std::make_unique<tests::OperationRig>(config);
        m_job->provide(std::make_shared<session::Observer>(config));
        create(u"orders"_s);
        QTRY_VERIFY_WITH_TIMEOUT(admin().committed(u"any"_s), 60'000); // The coordinator is ready.
    }
    void cleanupTestCase() {
        m_job.reset();
        m_rig.reset();
    }

    void itDeletesOnlyWhatIsCertainlyItsOwn() {
        create(u"shop-counts-changelog shop-by-user-repartition shop-eu-counts-changelog shop-top-ten-changelog"_s);
        QVERIFY(commit(u"shop"_s, u"orders"_s, 7, u"AgAAAZAAAAAA"_s));
        QVERIFY(commit(u"shop"_s, u"shop-by-user-repartition"_s, 0));
        const auto described =
            operations::toJson(m_rig->query("application describe", {{"application", "shop"}}).value());
        QCOMPARE(described[u"topics"].toArray().size(), 5);

        const auto stale = m_rig->plan(ResetApplication{u"shop"_s}).value();
        create(u"shop-late-changelog"_s);
        QVERIFY(m_rig->apply(stale).error().code == ErrorCode::ChangedMeanwhile);

        const auto plan = m_rig->plan(ResetApplication{u"shop"_s}).value();
        QCOMPARE(plan.lines.size(), 6);
        QCOMPARE(plan.typeToConfirm, u"shop"_s);
        QVERIFY(plan.warnings.join(u' ').contains(u"Local state stays"));
        QVERIFY(plan.warnings.join(u' ').contains(u"another application: shop-eu-counts-changelog"));
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(topicsOf(u"shop"_s), (QStringList{u"shop-eu-counts-changelog"_s, u"shop-top-ten-changelog"_s}));
        const auto committed = admin().committed(u"shop"_s).value();
        QVERIFY(committed.first().offset == 0 && client::isStreamsCommit(committed.first().metadata));

        QVERIFY(m_rig->plan(ResetApplication{u"shop"_s}).error().why.contains(u"shop-top-ten-changelog"));
        QVERIFY(m_rig->plan(ResetApplication{u"shop"_s, {u"orders"_s}}).error().code == ErrorCode::Invalid);
        QVERIFY(m_rig->run(ResetApplication{u"shop"_s, {u"shop-top-ten-changelog"_s}}));
        QCOMPARE(topicsOf(u"shop"_s), QStringList{u"shop-eu-counts-changelog"_s});
    }

    void anOrdinaryGroupIsNoApplication() {
        QVERIFY(commit(u"billing"_s, u"orders"_s, 3));
        QVERIFY(m_rig->plan(ResetApplication{u"billing"_s}).error().code == ErrorCode::NotFound);
    }

    void aGroupThatStillCommitsIsNoticed() {
        const auto warns = [this](const operations::Change& change) {
            return textsOf(m_rig->plan(change).value().harms).join(u' ').contains(u"still commits");
        };
        const groups::ResetOffsets reset{u"copier"_s};
        qint64 offset = 1;
        QVERIFY(commit(u"copier"_s, u"orders"_s, ++offset));
        QVERIFY(!warns(reset));
        QTRY_VERIFY_WITH_TIMEOUT(commit(u"copier"_s, u"orders"_s, ++offset) && warns(reset), 60'000);
        QVERIFY(warns(groups::DeleteGroup{u"copier"_s}));
        QVERIFY(commit(u"copier"_s, u"orders"_s, 1)); // Only a reset goes back.
        QVERIFY(!warns(reset));
    }

    void commitsEndWithAMemberOrALongPause() {
        using Kind = wire::GroupRecord::Kind;
        const auto record = [](Kind kind, qint64 timeMs) {
            return wire::GroupRecord{.kind = kind, .timeMs = timeMs, .group = u"job"_s, .committed = 0};
        };
        QList records{record(Kind::Commit, 0), record(Kind::Commit, 60'000), record(Kind::Commit, 120'000)};
        QVERIFY(groups::commitRunOf(records, u"job"_s).isOngoing(290'000));
        QVERIFY(!groups::commitRunOf(records, u"job"_s).isOngoing(310'000));
        QCOMPARE(groups::commitRunOf(records, u"jo"_s).count, 0);
        records.append(record(Kind::ClassicMembers, 121'000));
        QCOMPARE(groups::commitRunOf(records, u"job"_s).count, 0);
    }
};

SAMSA_TEST(ResetApplicationTest)
#include "reset_test.moc"
