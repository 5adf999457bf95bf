// Replicas are placed by commands and on the Brokers page of a real cluster, while another tool moves a partition.
#include "models/maintenance/cancel_moves.h"
#include "models/maintenance/move_to_directory.h"
#include "models/maintenance/throttle_cleaner.h"
#include "models/maintenance/throttles.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_topic.h"
#include "models/wire/maintenance_client.h"
#include "models/workbench/all_operations.h"
#include "tests/support/operation_rig.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/operator_rig.h"
#include "tests/ui/maintenance/raw_clients.h"
#include "ui/maintenance/brokers_page.h"

#include <QPlainTextEdit>
#include <QSignalSpy>

using namespace models;
using namespace models::maintenance;
using namespace Qt::StringLiterals;

class PlacingTest : public QObject {
    Q_OBJECT
    tests::ProcessCluster m_cluster{3, 1, "auto.leader.rebalance.enable=false\nlog.dirs={dir},{dir}-b\n"};
    std::unique_ptr<tests::OperatorRig> m_window;
    std::unique_ptr<tests::OperationRig> m_command;   ///< It shares samsa.db with the window.
    std::unique_ptr<tests::OperationRig> m_otherTool; ///< It has its own.
    std::unique_ptr<wire::AdminClient> m_admin;

    QList<int> replicasOf(const QString& topic) {
        const auto metadata = m_admin->metadata().value();
        for (const auto& each : metadata.topics)
            if (each.name == topic)
                return each.partitions.value(0).replicas;
        return {};
    }
    bool settle() { return m_command->query("partition moves", {{"wait", "true"}, {"timeout", "60"}}).value().ok; }
    /// Creates a topic whose one replica is on broker 1.
    bool create(const QString& topic, int megabytes = 0) {
        if (!m_otherTool->run(topics::CreateTopic{{topic, 1, 1, {}}}) ||
            !tests::eventually([&] { return !replicasOf(topic).isEmpty(); }))
            return false;
        const tests::OperationRig::Given move{{"assignment", topic + u"-0=1"_s}, {"throttle", "none"}};
        if (replicasOf(topic) != QList{1} &&
            !tests::eventually([&] { return m_otherTool->run("partition assign", move).has_value(); }))
            return false;
        tests::RawClients raw(m_command->cluster.config);
        for (int i = 0; i < megabytes; ++i)
            if (!tests::eventually([&] { return raw.produce(topic, QDateTime::currentMSecsSinceEpoch(), 1'000'000); }))
                return false;
        return settle() && tests::eventually([&] { return replicasOf(topic) == QList{1}; });
    }
    /// "1=777 2=777": the leader's rate of each broker that has one.
    QString rates() {
        auto context = m_command->context();
        const auto set = brokerThrottles(context, m_admin->metadata().value().brokers).value().set;
        QStringList all;
        for (const auto& id : set.keys())
            all.append(id + u'=' + set[id][kLeaderThrottle]);
        return all.join(u' ');
    }
    QString directoryOf(const QString& topic, int broker) {
        const auto all = m_admin->maintenance().logDirectories(m_admin->metadata().value().brokers, std::nullopt);
        return homeOf(all[broker].value(), {topic, 0}).first;
    }

private slots:
    void initTestCase() {
        QVERIFY(m_cluster.start());
        session::SessionConfig config;
        config.key = config.name = u"dev"_s;
        config.cadence = session::Cadence::local();
        config.client.bootstrapServers = QString::fromStdString(m_cluster.bootstrap());
        m_window = std::make_unique<tests::OperatorRig>(config);
        m_command = std::make_unique<tests::OperationRig>(config.client);
        m_otherTool = std::make_unique<tests::OperationRig>(config.client);
        m_command->registry = m_otherTool->registry = workbench::allOperations();
        m_command->cluster.key = config.key;
        m_command->provide(m_window->database);
        m_admin = std::make_unique<wire::AdminClient>(config.client);
        EVENTUALLY(m_window->session.state() == session::SessionState::Connected);
    }
    void cleanup() { m_window->window.reset(); }
    void cleanupTestCase() { m_window.reset(); }

    void theWindowCleansUpAfterACommandAndSparesAnotherTool() {
        QVERIFY(create(u"theirs"_s, 14) && create(u"ours"_s));
        const auto cleaner =
            std::make_unique<ThrottleCleaner>(&m_window->session, &m_window->changes, m_window->database);
        QSignalSpy removed(cleaner.get(), &ThrottleCleaner::removed);
        QVERIFY(m_otherTool->run("partition assign", {{"assignment", "theirs-0=2"}, {"throttle", "777"}}));
        QVERIFY(m_command->run("partition assign", {{"assignment", "ours-0=1,3"}}));
        EVENTUALLY(rates() == u"1=777 2=777 3=50000000");
        EVENTUALLY(cleaner->pendingText().contains(u"50 MB/s is still set on dev"));
        QVERIFY(!m_command->query("partition moves", {{"wait", "true"}, {"timeout", "1"}}).value().ok);
        m_window->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_window->row("Moves", uR"(^theirs-0.*\|(at least|about) \d+ (h|min))"_s) >= 0);
        QVERIFY(removed.isEmpty());

        QVERIFY(m_otherTool->run(CancelMoves{}));
        EVENTUALLY(removed.size() == 1 && cleaner->pendingText().isEmpty());
        EVENTUALLY(rates() == u"1=777 2=777");
        QVERIFY(m_otherTool->run("partition throttle", {{"remove", "true"}}));
        EVENTUALLY(rates().isEmpty());
    }

    void aFilePlacesReplicasInDirectoriesAndIsUndone() {
        const QString topic = u"filed"_s;
        QVERIFY(create(topic, 1));
        const auto path = [this](int broker, const char* suffix) {
            return QDir::cleanPath(QString::fromStdString(m_cluster.directory(broker) + suffix));
        };
        const QString home = directoryOf(topic, 1), other = path(1, home.endsWith(u"-b") ? "" : "-b");
        const QString file =
            uR"({"partitions": [{"topic": "filed", "partition": 0, "replicas": [2, 1], "log_dirs": ["%1", "%2"]}]})"_s
                .arg(path(2, "-b"), other);
        const auto outcome = m_command->run("partition reassign", {{"file", file}});
        QVERIFY2(outcome, outcome ? "" : qPrintable(outcome.error().toString()));
        QVERIFY(settle());
        EVENTUALLY(replicasOf(topic) == QList({2, 1}));
        QCOMPARE(directoryOf(topic, 1), other);
        QCOMPARE(directoryOf(topic, 2), path(2, "-b"));
        QVERIFY(m_command->undo() && settle());
        EVENTUALLY(replicasOf(topic) == QList{1} && directoryOf(topic, 1) == home);
    }

    void aMoveOfATopicThatWasCreatedAgainIsNotUndone() {
        const QString topic = u"reborn"_s;
        QVERIFY(create(topic));
        QVERIFY(m_command->run("partition assign", {{"assignment", "reborn-0=2"}}) && settle());
        QVERIFY(m_command->planUndo());
        QVERIFY(m_otherTool->run(topics::DeleteTopic{topic}));
        EVENTUALLY(replicasOf(topic).isEmpty());
        QVERIFY(create(topic) && m_otherTool->run("partition assign", {{"assignment", "reborn-0=2"}}) && settle());
        const auto undo = m_command->planUndo();
        QVERIFY(!undo);
        QVERIFY2(undo.error().why.contains(u"created again"), qPrintable(undo.error().why));
    }

    void thePageOffersTheThreeWaysToPlaceReplicas() {
        QVERIFY(create(u"heavy"_s, 4));
        m_window->open<ui::maintenance::BrokersPage>(u"brokers"_s);
        EVENTUALLY(m_window->trigger("balance"));
        QVERIFY(m_window->confirm() && settle());
        QCOMPARE(m_window->applied.last().title, u"Balance the brokers by size"_s);
        EVENTUALLY(replicasOf(u"heavy"_s) != QList{1});

        QVERIFY(m_window->trigger("assign"));
        m_window->named<QPlainTextEdit>("Partitions")->setPlainText(u"heavy-0=1,2,3"_s);
        QVERIFY(m_window->confirm() && settle());
        EVENTUALLY(replicasOf(u"heavy"_s) == QList({1, 2, 3}));

        QFile file(m_window->folder.filePath(u"moves.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"version": 1, "partitions": [{"topic": "heavy", "partition": 0, "replicas": [3]}]})");
        file.close();
        QVERIFY(m_window->trigger("reassign"));
        m_window->named<QLineEdit>("File")->setText(file.fileName());
        QVERIFY(m_window->confirm() && settle());
        EVENTUALLY(replicasOf(u"heavy"_s) == QList{3});
    }
};

SAMSA_TEST(PlacingTest)
#include "placing_test.moc"
