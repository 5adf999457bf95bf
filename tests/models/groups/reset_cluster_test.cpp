// Offsets of a real group on a real broker: refused while somebody reads, set, and back again. SAMSA_TEST_SERVERS names
// another, empty cluster to do it on, SAMSA_TEST_PROPERTIES a file of settings for it (as kcat -F): Apache Kafka
// answers the same, and so does a cluster with TLS and logins.
#include "models/client/properties_file.h"
#include "models/groups/delete_group.h"
#include "models/groups/reset_offsets.h"
#include "models/session/cluster_session.h"
#include "models/session/observer.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/session_target.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QProcess>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using client::TopicPartition;
using groups::DeleteGroup;
using groups::ResetOffsets;
using topics::CreateTopic;
using To = ResetOffsets::To;

class ResetClusterTest : public QObject {
    Q_OBJECT
    static constexpr int kMessages = 30; ///< in each of three partitions
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    QString m_servers;
    QString m_properties;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<tests::OperationRig> m_rig;

    Result<operations::Plan> planned(const operations::Change& change) { return m_rig->plan(change); }
    Result<changes::Applied> applied(const operations::Plan& plan) { return m_rig->apply(plan); }
    QJsonValue answer(const char* id, const tests::OperationRig::Given& arguments) {
        const auto found = m_rig->query(id, arguments);
        if (!found)
            qWarning() << found.error().toString();
        return found ? toJson(*found) : QJsonObject();
    }
    QMap<int, qint64> committed() {
        QMap<int, qint64> all;
        auto offsets = m_session->handle()->committedOffsets(QStringLiteral("billing")).result();
        for (const auto& offset : offsets.value_or(QList<client::CommittedOffset>()))
            if (offset.offset >= 0)
                all.insert(offset.partition.partition, offset.offset);
        return all;
    }
    std::vector<std::string> withSettings(std::vector<std::string> command) const {
        if (!m_properties.isEmpty())
            command.insert(command.begin() + 1, {"-F", m_properties.toStdString()});
        return command;
    }
    QStringList reader() const {
        QStringList arguments;
        if (!m_properties.isEmpty())
            arguments = {QStringLiteral("-F"), m_properties};
        return arguments + QStringList{QStringLiteral("-q"),
                                       QStringLiteral("-b"),
                                       m_servers,
                                       QStringLiteral("-X"),
                                       QStringLiteral("auto.offset.reset=earliest"),
                                       QStringLiteral("-X"),
                                       QStringLiteral("session.timeout.ms=6000"),
                                       QStringLiteral("-G"),
                                       QStringLiteral("billing"),
                                       QStringLiteral("orders")};
    }

private slots:
    void initTestCase() {
        m_servers = qEnvironmentVariable("SAMSA_TEST_SERVERS");
        if (m_servers.isEmpty()) {
            m_cluster = std::make_unique<tests::ProcessCluster>(1, 1);
            QVERIFY(m_cluster->start());
            m_servers = QString::fromStdString(m_cluster->bootstrap());
        }
        session::SessionConfig config;
        config.key = QStringLiteral("c-1");
        config.name = QStringLiteral("dev");
        if (m_properties = qEnvironmentVariable("SAMSA_TEST_PROPERTIES"); !m_properties.isEmpty())
            config.client = client::readPropertiesFile(m_properties).value();
        config.client.bootstrapServers = m_servers;
        config.cadence = session::Cadence::local();
        m_session = std::make_unique<session::ClusterSession>(config);
        m_session->connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(m_session->state() == session::SessionState::Connected, 20'000);
        m_rig = std::make_unique<tests::OperationRig>(config.client);
        m_rig->registry = workbench::allOperations();
        m_rig->provide(std::make_shared<session::Observer>(config.client));
        const auto made = planned(CreateTopic{{QStringLiteral("orders"), 3, 1, {}}});
        QVERIFY(made.has_value() && applied(*made).has_value());
        std::string lines;
        for (int i = 0; i < kMessages; ++i)
            lines += "message\n";
        for (const char* partition : {"0", "1", "2"})
            QCOMPARE(
                tests::ProcessCluster::run(
                    withSettings({"kcat", "-P", "-b", m_servers.toStdString(), "-t", "orders", "-p", partition}), lines)
                    .exitCode,
                0);
        // A group that has read everything and gone.
        QProcess process;
        process.start(QStringLiteral("kcat"), reader() + QStringList{QStringLiteral("-e")});
        QVERIFY(process.waitForFinished(60'000) && process.exitCode() == 0);
        QTRY_COMPARE_WITH_TIMEOUT(committed().size(), 3, 20'000);
    }
    void cleanupTestCase() {
        m_rig.reset();
        m_session.reset();
        m_cluster.reset();
    }

    /// Changes have connections of their own: the same ones while the session's settings are, none without it.
    void connectionsEndWithTheSession() {
        session::ClusterSession other(m_session->config());
        other.connectToCluster();
        QTRY_VERIFY_WITH_TIMEOUT(other.state() == session::SessionState::Connected, 20'000);
        const auto target = workbench::targetOf(&other);
        const std::weak_ptr<operations::Backends> first = target.backends();
        QVERIFY(!first.expired());
        QVERIFY(target.backends() == first.lock());
        auto changed = other.config().client;
        changed.set(QStringLiteral("schema.registry.url"), QStringLiteral("http://127.0.0.1:1"));
        other.setClientConfig(changed);
        const std::weak_ptr<operations::Backends> second = target.backends();
        QVERIFY(first.expired() && !second.expired());
        other.disconnectFromCluster();
        QVERIFY(second.expired());
    }

    void setsAndUndoes() {
        const auto before = committed();
        QCOMPARE(before.value(0), kMessages);
        auto plan = planned(ResetOffsets{QStringLiteral("billing"), To::Shift, -10, {}, {}, {}});
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QCOMPARE(plan->lines.size(), 3);
        auto done = applied(*plan);
        QVERIFY2(done.has_value(), done ? "" : qPrintable(done.error().toString()));
        QVERIFY2(done->seen, qPrintable(done->verified));
        QCOMPARE(committed(), (QMap<int, qint64>{{0, kMessages - 10}, {1, kMessages - 10}, {2, kMessages - 10}}));
        QCOMPARE(m_rig->lastEntry().kind, QStringLiteral("ResetOffsets"));
        // The session sees how far it is behind now, and since when at least.
        QTRY_VERIFY_WITH_TIMEOUT(m_session->groups() && m_session->groups()->find(QStringLiteral("billing")) &&
                                     m_session->groups()->find(QStringLiteral("billing"))->lag == 30,
                                 20'000);
        const auto* group = m_session->groups()->find(QStringLiteral("billing"));
        QVERIFY(group->unreadSinceMs > 0);
        QTRY_VERIFY_WITH_TIMEOUT(m_session->topics()->bytes > 0,
                                 20'000); // our own connections ask, whatever the security
        // One partition only, and by time; then everything back, step by step.
        const auto first =
            planned(ResetOffsets{QStringLiteral("billing"), To::Earliest, 0, {}, {{QStringLiteral("orders"), 1}}, {}});
        QVERIFY(first.has_value() && applied(*first).has_value());
        QCOMPARE(committed().value(1), 0);
        QCOMPARE(committed().value(0), kMessages - 10);
        const auto back = planned(first->undo);
        QVERIFY(back.has_value() && applied(*back)->seen);
        const auto allBack = planned(plan->undo);
        QVERIFY(allBack.has_value() && applied(*allBack)->seen);
        QCOMPARE(committed(), before);
    }

    void undoForgetsWhatWasNotThere() {
        const auto made = planned(CreateTopic{{QStringLiteral("fresh"), 2, 1, {}}});
        QVERIFY(made.has_value() && applied(*made).has_value());
        const auto plan =
            planned(ResetOffsets{QStringLiteral("billing"), To::Earliest, 0, QStringLiteral("fresh"), {}, {}});
        QVERIFY2(plan.has_value(), plan ? "" : qPrintable(plan.error().toString()));
        QVERIFY(applied(*plan)->seen);
        const auto count = [this] {
            auto offsets = m_session->handle()->committedOffsets(QStringLiteral("billing")).result();
            return std::count_if(offsets->begin(), offsets->end(), [](const auto& offset) {
                return offset.partition.topic == QStringLiteral("fresh") && offset.offset >= 0;
            });
        };
        QCOMPARE(count(), 2);
        const auto undo = planned(plan->undo);
        QVERIFY2(undo.has_value(), undo ? "" : qPrintable(undo.error().toString()));
        const auto undone = applied(*undo);
        QVERIFY2(undone.has_value() && undone->seen,
                 undone ? qPrintable(undone->verified) : qPrintable(undone.error().toString()));
        QCOMPARE(count(), 0);
    }

    void aDeletedGroupComesBack() {
        const auto before = committed();
        QCOMPARE(before.size(), 3);
        const auto gone = planned(DeleteGroup{QStringLiteral("billing")});
        QVERIFY2(gone.has_value(), gone ? "" : qPrintable(gone.error().toString()));
        const auto deleted = applied(*gone);
        QVERIFY2(deleted.has_value() && deleted->seen,
                 deleted ? qPrintable(deleted->verified) : qPrintable(deleted.error().toString()));
        QVERIFY(committed().isEmpty());
        // Undone as the audit page does it: the entry says how.
        const auto undo = m_rig->planUndo();
        QVERIFY2(undo.has_value(), undo ? "" : qPrintable(undo.error().toString()));
        QVERIFY(applied(*undo)->seen);
        QCOMPARE(committed(), before);
        // And made anew, as kafka-consumer-groups --reset-offsets would.
        const auto again = planned(DeleteGroup{QStringLiteral("billing")});
        QVERIFY(again.has_value() && applied(*again)->seen);
        const auto made =
            planned(ResetOffsets{QStringLiteral("billing"), To::Offset, 7, QStringLiteral("orders"), {}, {}});
        QVERIFY2(made.has_value(), made ? "" : qPrintable(made.error().toString()));
        QVERIFY(applied(*made)->seen);
        QCOMPARE(committed(), (QMap<int, qint64>{{0, 7}, {1, 7}, {2, 7}}));
    }

    void undoNoticesARecreatedTopic() {
        const CreateTopic create{{u"recreated"_s, 1, 1, {}}};
        QVERIFY(m_rig->run(create)->seen);
        QVERIFY(m_rig->run(ResetOffsets{u"leaving"_s, To::Earliest, 0, u"recreated"_s})->seen);
        QVERIFY(m_rig->run(DeleteGroup{u"leaving"_s})->seen);
        const auto entry = m_rig->lastEntry();
        QVERIFY(m_rig->pipeline().planUndo(entry).has_value());
        QVERIFY(m_rig->run(topics::DeleteTopic{u"recreated"_s})->seen);
        QVERIFY(m_rig->run(create)->seen);
        const auto undo = m_rig->pipeline().planUndo(entry);
        QVERIFY(!undo && undo.error().code == ErrorCode::ChangedMeanwhile);
        QVERIFY2(undo.error().why.contains(u"recreated"), qPrintable(undo.error().why));
    }

    void oneLookCountsTheLagAndClaimsNoTrend() {
        QVERIFY(m_rig->run(ResetOffsets{u"slow"_s, To::Offset, 7, u"orders"_s})->seen);
        QVERIFY(m_rig->run(ResetOffsets{u"swift"_s, To::Latest, 0, u"orders"_s})->seen);
        QVERIFY(m_rig->run("group reset", {{"group", "strange"}, {"set", "orders:0=500"}})->seen);
        const auto listed = answer("group list", {{"pattern", "s*"}});
        const QJsonValue rows = listed[u"groups"];
        QCOMPARE(rows.toArray().size(), 3);
        QCOMPARE(rows[0][u"lag"].toObject(), toJson(Figure{3 * (kMessages - 7), {}}));
        QCOMPARE(rows[0][u"timeLag"][u"certainty"].toString(), u"exact"_s);
        QCOMPARE(rows[0][u"type"].toString(), u"classic"_s);
        QCOMPARE(rows[0][u"status"].toString(), u"unknown"_s);
        QCOMPARE(rows[1][u"status"].toString(), u"past-end"_s);
        QVERIFY(rows[1][u"lag"][u"value"].isNull());
        QCOMPARE(rows[2][u"status"].toString(), u"keeping-up"_s);
        QVERIFY(listed[u"notes"].toArray().last().toString().startsWith(u"To find out whether the lag"));

        const auto described = answer("group describe", {{"group", "slow"}});
        QCOMPARE(described[u"partitions"].toArray().size(), 3);
        QCOMPARE(described[u"partitions"][2][u"committed"].toInt(), 7);
        QCOMPARE(described[u"partitions"][2][u"lag"].toObject(), toJson(Figure{kMessages - 7, {}}));
        QVERIFY(m_rig->query("group describe", {{"group", "nobody"}}).error().code == ErrorCode::NotFound);
    }

    void refusesWhileSomebodyReads() {
        const auto early = planned(ResetOffsets{QStringLiteral("billing"), To::Earliest, 0, {}, {}, {}});
        QVERIFY(early.has_value());
        QProcess process;
        process.start(QStringLiteral("kcat"), reader());
        QVERIFY(process.waitForStarted(10'000));
        QTRY_VERIFY_WITH_TIMEOUT(m_session->groups() && m_session->groups()->find(QStringLiteral("billing")) &&
                                     !m_session->groups()->find(QStringLiteral("billing"))->members.isEmpty(),
                                 30'000);
        const auto plan = planned(ResetOffsets{QStringLiteral("billing"), To::Earliest, 0, {}, {}, {}});
        QVERIFY(!plan.has_value());
        QVERIFY(plan.error().code == ErrorCode::Refused);
        QVERIFY2(plan.error().why.contains(QStringLiteral("stop")), qPrintable(plan.error().why));
        // A plan of before is refused too, and nothing has moved.
        const auto before = committed();
        QVERIFY(applied(*early).error().code == ErrorCode::Refused);
        QCOMPARE(committed(), before);
        const auto member = answer("group describe", {{"group", "billing"}})[u"members"][0][u"memberId"].toString();
        QVERIFY(m_rig->change("group remove-member", {{"group", "billing"}, {"member", "nobody"}}).error().code ==
                ErrorCode::NotFound);
        QVERIFY(m_rig->run("group remove-member", {{"group", "billing"}, {"member", member}})->seen);
        process.terminate();
        QVERIFY(process.waitForFinished(20'000));
    }
};

SAMSA_TEST(ResetClusterTest)
#include "reset_cluster_test.moc"
