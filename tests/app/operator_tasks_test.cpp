// An operator's 24 everyday questions and changes, in the real window on a secure cluster of three brokers. Each starts
// on the overview and may take five steps (counting_user.h). Changes are undone from the audit log where Kafka allows.
//
// With SAMSA_TEST_KAFKA_HOME, Kafka's own tools must say the same as the window. With SAMSA_TEST_ENGINE=apache as well,
// the brokers are that Kafka's. `tests/compatibility/run --only tasks` does both.
#include "models/access/alter_acls.h"
#include "models/changes/batch_change.h"
#include "models/client/properties_file.h"
#include "models/groups/reset_offsets.h"
#include "models/maintenance/cancel_moves.h"
#include "models/maintenance/move_partitions.h"
#include "models/topics/create_topic.h"
#include "tests/app/counting_user.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"
#include "tests/support/webhook_server.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QTranslator>

using namespace models;
using models::access::AlterAcls;
using models::changes::Applied, models::changes::makeBatch;
using models::groups::ResetOffsets;
using models::maintenance::CancelMoves, models::maintenance::MovePartitions;
using models::operations::Change, models::operations::Plan;
using models::topics::CreateTopic;
using namespace Qt::StringLiterals;
using tests::Stuck;
using User = tests::CountingUser;

class OperatorTasksTest : public QObject {
    Q_OBJECT
    static constexpr int kStepsMax = 5;
    const QString m_key = u"local:ops"_s;
    const QString m_kafka = qEnvironmentVariable("SAMSA_TEST_KAFKA_HOME");
    const bool m_apache = qEnvironmentVariable("SAMSA_TEST_ENGINE") == u"apache";
    const qint64 m_nowMs = QDateTime::currentMSecsSinceEpoch();
    QTranslator m_english;
    std::unique_ptr<tests::ClusterHome> m_home;
    std::unique_ptr<tests::Desk> m_desk;
    std::unique_ptr<tests::CountingUser> m_user;
    std::unique_ptr<tests::RawClients> m_raw;
    QString m_servers, m_directory;
    QStringList m_counts, m_tools;
    bool m_undone = false;

    session::ClusterSession& cluster() { return *m_desk->services->session(m_key); }
    session::Topic topic(const QString& name) {
        const auto* found = cluster().topics() ? cluster().topics()->find(name) : nullptr;
        return found != nullptr ? *found : session::Topic();
    }
    session::Group group(const QString& id) {
        const auto* found = cluster().groups() ? cluster().groups()->find(id) : nullptr;
        return found != nullptr ? *found : session::Group();
    }
    static QString ids(const QList<int>& brokers) {
        QStringList texts;
        for (const int id : brokers)
            texts.append(QString::number(id));
        return texts.join(u',');
    }

    /// Without the window, to set the scene.
    void apply(const Change& change) {
        QObject receiver;
        std::optional<Result<Applied>> outcome;
        auto* service = m_desk->services->changes(m_key);
        service->plan(change, &receiver, [&](const Result<Plan>& plan) {
            if (plan)
                service->apply(*plan, &receiver, [&](const auto& result) { outcome = result; });
            else
                outcome = std::unexpected(plan.error());
        });
        UNTIL(outcome);
        if (!*outcome)
            throw Stuck{outcome->error().toString()};
    }
    /// Two replicas of one partition, with messages that are two hours old.
    void create(const QString& name, int messages = 0, int bytes = 10) {
        apply(CreateTopic{{name, 1, 2, {}}});
        for (int i = 0; i < messages; ++i)
            UNTIL(m_raw->produce(name, m_nowMs - 7'200'000, bytes));
    }
    void commit(const QString& id, qint64 offset) {
        apply(ResetOffsets{id, ResetOffsets::To::Offset, offset, u"orders"_s, {}, {}});
    }
    void onBroker(broker::cluster::Action action, int id) {
        auto client = broker::cluster::ClusterClient::connect("ops");
        if (!client || !client->call({.action = action, .node = id}, broker::seconds(120)))
            throw Stuck{u"broker %1"_s.arg(id)};
    }

    /// Runs kafka-NAME.sh until its output matches, and returns that. "@" stands for the way to the cluster.
    QString agrees(const QString& command, const QString& pattern) {
        if (m_kafka.isEmpty())
            return {};
        const QString access =
            u"--bootstrap-server %1 --command-config %2/security/admin.properties"_s.arg(m_servers, m_directory);
        auto words = QString(command).replace(u'@', access).split(u' ');
        m_tools.append(u"kafka-%1.sh"_s.arg(words.takeFirst()));
        QString said;
        for (const QDeadlineTimer deadline(40'000); !deadline.hasExpired();) {
            QProcess tool;
            tool.setProcessChannelMode(QProcess::MergedChannels);
            tool.start(m_kafka + u"/bin/"_s + m_tools.last(), words);
            UNTIL(tool.state() == QProcess::NotRunning);
            said = QString::fromUtf8(tool.readAll());
            if (tests::CountingUser::has(said, pattern))
                return said;
        }
        throw Stuck{u"%1 does not say %2:\n%3"_s.arg(command, pattern, said.right(1500))};
    }
    /// The steps since the overview are one way through the task.
    void done() {
        if (m_user->steps > kStepsMax)
            throw Stuck{u"it took %1 steps"_s.arg(m_user->steps)};
        m_counts.append(u"%1 steps, %2 fields"_s.arg(m_user->steps).arg(m_user->fields));
        picture(QString::number(m_counts.size()));
    }
    void startOver() {
        while (auto* dialog = m_desk->dialog())
            dialog->dismiss();
        m_desk->main().go({m_key, u"overview"_s, {}, {}});
        m_user->steps = m_user->fields = 0;
    }
    /// The newest change in the audit log that matches.
    void undo(const QString& pattern, const QString& typed = {}) {
        m_desk->main().go({m_key, u"audit"_s, {}, {}});
        m_user->select("Changes", pattern);
        m_user->press(u"Undo…"_s);
        m_user->confirm(typed);
        m_undone = true;
    }
    void picture(const QString& name) {
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            m_desk->main().grab().save(
                u"%1/%2-%3.png"_s.arg(folder, QLatin1String(QTest::currentTestFunction()), name));
    }
    void task(const std::function<void(tests::CountingUser&)>& work) {
        m_counts.clear();
        m_tools.clear();
        m_undone = false;
        startOver();
        try {
            work(*m_user);
        } catch (const Stuck& stuck) {
            picture(u"stuck"_s);
            QFAIL(qPrintable(stuck.what + u"\nThe window says:\n"_s + m_user->text().simplified()));
        }
        m_tools.removeDuplicates();
        if (!m_counts.isEmpty())
            qInfo().noquote() << m_counts.join(u"; ") + (m_undone ? u", undone"_s : QString()) << m_tools.join(u' ');
    }

    /// Of a group that has read two of the five messages in orders.
    void resetOffsets(const QString& id, const QString& tool, const QString& described) {
        auto& user = *m_user;
        user.open(u"Groups"_s);
        UNTIL(group(id).members.isEmpty() && group(id).lag == 3);
        user.choose("Consumer groups", u"^%1\\|"_s.arg(id), {u"Reset offsets"_s});
        user.press(u"Show the plan"_s);
        user.confirm();
        done();
        UNTIL(user.plan.contains(u"orders-0") && group(id).lag == 5);
        agrees(u"%1 @ --describe --group %2"_s.arg(tool, id), described);
        undo(uR"(Reset offsets\|)"_s + id);
        UNTIL(group(id).lag == 3);
    }
    /// Without anybody's doing.
    void throttleGoes() {
        UNTIL(m_desk->services->audit->newest(m_key, 1).result().value().first().target.startsWith(u"throttle"));
        m_desk->main().go({m_key, u"brokers"_s, {}, {}});
        m_user->row("Brokers", u"^1"_s);
        UNTIL(m_desk->main().page()->status().isEmpty());
    }
    QString retentionOf(const QString& name) {
        if (const auto settings = cluster().configs({client::ResourceKind::Topic, name}))
            for (const auto& entry : settings->entries)
                if (entry.name == u"retention.ms")
                    return entry.value.value_or(QString());
        return {};
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        Q_INIT_RESOURCE(samsa_translations);
        QVERIFY(m_english.load(u":/samsa/translations/samsa_en.qm"_s));
        QCoreApplication::installTranslator(&m_english);
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        auto up =
            u"cluster up ops --secure --json --racks 3 --log-dirs 2 --port %1"_s.arg(tests::ClusterHome::freePorts())
                .split(u' ');
        // Two replicas everywhere, so that a broker can be emptied.
        QStringList settings{u"auto.leader.rebalance.enable=false"_s,
                             u"min.insync.replicas=1"_s,
                             u"offsets.topic.replication.factor=2"_s,
                             u"offsets.topic.num.partitions=3"_s,
                             u"transaction.state.log.replication.factor=2"_s,
                             u"transaction.state.log.num.partitions=3"_s,
                             u"transaction.state.log.min.isr=1"_s,
                             u"transaction.partition.verification.enable=false"_s,
                             u"broker.session.timeout.ms=18000"_s};
        if (m_apache) {
            up += {u"--kafka-home"_s, m_kafka};
            settings +=
                {u"share.coordinator.state.topic.replication.factor=2"_s, u"share.coordinator.state.topic.min.isr=1"_s,
                 u"share.coordinator.state.topic.num.partitions=3"_s, u"broker.heartbeat.interval.ms=2000"_s};
        }
        for (const auto& setting : std::as_const(settings))
            up += {u"--set"_s, setting};
        const auto started = tests::samsa(up);
        QVERIFY2(started.code == 0, started.err.constData());
        m_servers = started.json()[u"bootstrapServers"_s].toString();
        m_directory = started.json()[u"dataDirectory"_s].toString();
        m_desk = std::make_unique<tests::Desk>(m_home->path());
        m_desk->main().resize(1280, 800);
        m_user = std::make_unique<tests::CountingUser>(*m_desk);
        QTRY_VERIFY_WITH_TIMEOUT(m_desk->services->session(m_key), 60'000);
        task([&](User&) {
            UNTIL(cluster().state() == session::SessionState::Connected);
            m_raw = std::make_unique<tests::RawClients>(cluster().config().client);
            create(u"orders"_s, 5);
            create(u"big"_s, 14, 900'000);
            commit(u"billing"_s, 2);
        });
    }
    void cleanupTestCase() {
        m_desk.reset();
        m_home.reset();
    }

    void whichGroupIsBehind() {
        task([&](User& user) {
            user.open(u"Groups"_s);
            const auto cells = user.row("Consumer groups", uR"(^billing\|classic\|empty\|0\|1\|3\|.*\d)"_s);
            done();
            agrees(u"consumer-groups @ --describe --group billing"_s,
                   uR"(^billing +orders +0 +2 +5 +%1 )"_s.arg(cells[5]));
        });
    }

    void whichTopicFillsTheDisk() {
        task([&](User& user) {
            user.open(u"Topics"_s);
            UNTIL(topic(u"big"_s).bytes > 12'600'000);
            user.row("Topics", uR"(^big\|.*\|12.6 MB\|)"_s);
            user.sortBy("Topics", u"Size"_s);
            if (!user.rows("Topics").first().startsWith(u"big|"))
                user.sortBy("Topics", u"Size"_s);
            UNTIL(user.rows("Topics").first().startsWith(u"big|"));
            done();
            agrees(u"log-dirs @ --describe --topic-list big"_s, uR"("big-0","size":%1,)"_s.arg(topic(u"big"_s).bytes));
        });
    }

    void whatIsUnderReplicatedAndWhy() {
        task([&](User& user) {
            const auto replicas =
                tests::waitUntil(u"big"_s, [&] {
                    const auto big = topic(u"big"_s);
                    return big.partitions.isEmpty() ? std::nullopt : std::optional(big.partitions[0].replicas);
                }).value();
            apply(MovePartitions{MovePartitions::Goal::ReplicationFactor, 3, {u"big"_s}, 1000});
            user.read(u"all replicas in sync"_s);
            user.follow(u"1 partition moving"_s);
            user.row("Moves", uR"(^big-0\|.*copying)"_s);
            UNTIL(cluster().topics()->underReplicated == 0);
            done();
            agrees(u"reassign-partitions @ --list"_s,
                   u"big-0: replicas: .* adding: %1"_s.arg(6 - replicas[0] - replicas[1]));
            apply(CancelMoves{});
            throttleGoes();

            startOver();
            onBroker(broker::cluster::Action::StopNode, replicas[1]);
            user.read(u"1 broker (is )?(down|stopped)"_s);
            user.follow(u"1 of 2 replicas"_s);
            user.row("Topics", uR"(^big\|.*1 under-replicated partition)"_s);
            done();
            agrees(u"topics @ --describe --under-replicated-partitions"_s,
                   uR"(Topic: big\s+Partition: 0\s.*Isr: %1\s)"_s.arg(ids(topic(u"big"_s).partitions[0].inSync)));
            onBroker(broker::cluster::Action::StartNode, replicas[1]);
            UNTIL(cluster().topics()->underReplicated == 0);
        });
    }

    void whoMayWriteToOrders() {
        task([&](User& user) {
            using namespace client;
            const auto rule = [](const QString& name, AclPattern pattern, const QString& who, AclPermission says) {
                return AclRule{AclResource::Topic, name, pattern, who, u"*"_s, AclOperation::Write, says};
            };
            apply(AlterAcls{{rule(u"ord"_s, AclPattern::Prefixed, u"User:shop"_s, AclPermission::Allow),
                             rule(u"*"_s, AclPattern::Literal, u"User:tester"_s, AclPermission::Allow),
                             rule(u"orders"_s, AclPattern::Literal, u"User:tester"_s, AclPermission::Deny)},
                            {}});
            user.open(u"Topics"_s);
            user.choose("Topics", uR"(^orders\|)"_s, {u"Show ACLs"_s});
            user.read(u"^Write: User:shop$"_s);
            user.read(m_apache ? u"^Super users.*do not report who they are"_s : u"^Super users.*: User:admin"_s);
            done();
            agrees(u"acls @ --list --topic orders --resource-pattern-type match"_s,
                   uR"((?s)\A(?=.*User:shop[^\n]*WRITE[^\n]*ALLOW)(?=.*User:tester[^\n]*WRITE[^\n]*DENY))"_s);
            agrees(u"configs @ --describe --all --entity-type brokers --entity-name 1"_s,
                   m_apache ? u"super.users=null sensitive=true"_s : u"super.users=User:admin "_s);
        });
    }

    void whichGroupsUseWhichProtocol() {
        task([&](User& user) {
            UNTIL(m_raw->joinClassicGroup(u"workers"_s, "connect"));
            UNTIL(m_raw->joinConsumerGroup(u"modern"_s, u"orders"_s));
            QString listed = uR"((?s)\A(?=.*billing +Classic)(?=.*workers +Classic +connect)(?=.*modern +Consumer))"_s;
            user.open(u"Groups"_s);
            user.row("Consumer groups", uR"(^billing\|classic\|)"_s);
            user.row("Consumer groups", uR"(^workers\|connect\|.*no offsets\|.*Kafka Connect)"_s);
            user.row("Consumer groups", uR"(^modern\|consumer\|)"_s);
            if (m_apache) {
                UNTIL(m_raw->joinShareGroup(u"queue"_s, u"orders"_s));
                UNTIL(m_raw->joinStreamsGroup(u"counts"_s, u"orders"_s));
                user.row("Consumer groups", uR"(^queue\|share\|)"_s);
                user.row("Consumer groups", uR"(^counts\|streams\|)"_s);
                listed += u"(?=.*queue +Share)(?=.*counts +Streams)"_s;
            }
            done();
            agrees(u"groups @ --list"_s, listed);
        });
    }

    void quotas() {
        task([&](User& user) {
            user.open(u"Quotas"_s);
            user.press(u"Add quota"_s);
            user.fill({{"User", u"shop"_s}, {"Produce", u"2 MB/s"_s}});
            user.confirm();
            user.row("Quotas", u"shop.*2 MB/s"_s);
            done();
            agrees(u"configs @ --describe --entity-type users --entity-name shop"_s, u"producer_byte_rate=2000000"_s);
            undo(u"Change quota"_s);
            user.open(u"Quotas"_s);
            UNTIL(user.rows("Quotas").isEmpty());
        });
    }

    void whichTransactionHangs() {
        task([&](User& user) {
            create(u"payments"_s);
            UNTIL(m_raw->initTransactions(u"payer"_s));
            UNTIL(m_raw->produce(u"payments"_s, m_nowMs - 7'200'000, 10, true)); // without telling the coordinator
            user.open(u"Transactions"_s);
            user.row("Open transactions", uR"(\|hanging\|.*payments 0)"_s);
            done();
            const QString producer = user.row("Producers", u"payments"_s)[0];
            const QString find = u"transactions @ find-hanging --topic payments --partition 0"_s;
            agrees(find, uR"(^payments\s+0\s+%1\s)"_s.arg(producer));
            user.choose("Open transactions", u"hanging"_s, {u"Abort transaction"_s});
            user.confirm(u"payments"_s);
            UNTIL(user.rows("Open transactions").isEmpty());
            done();
            agrees(find, uR"(Duration\(min\)\s*\z)"_s);
        });
    }

    void racksAndLogDirectories() {
        task([&](User& user) {
            user.open(u"Brokers"_s);
            user.showTab("Details", 0);
            const QString rack = user.row("Brokers", uR"(^2\|.*\|rack-2\|)"_s)[2];
            const QString path = user.row("Log directories", uR"(^2\|.*/data-2\|.*%)"_s)[1];
            UNTIL(user.rows("Log directories").size() == 6);
            done();
            agrees(u"cluster list-endpoints @"_s, uR"(^2 .* %1 )"_s.arg(rack));
            agrees(u"log-dirs @ --describe --broker-list 2"_s, uR"("logDir":"%1")"_s.arg(path));
        });
    }

    void versionsAndFeatureLevels() {
        task([&](User& user) {
            user.open(u"Brokers"_s);
            user.showTab("Details", 2);
            const QString version = user.row("Brokers", uR"(^1\|.*\|4\.\d\|)"_s)[3];
            const QString level = user.row("Features", uR"(^transaction.version\|\d)"_s)[1];
            // Kafka's tools have no name for the levels of later releases.
            const QString highest = user.row("Features", u"^metadata.version"_s)[2].section(u'\u2013', 1);
            done();
            agrees(
                u"features @ describe"_s,
                uR"((?s)\A(?=.*metadata.version[^\n]*SupportedMaxVersion: (%1-|UNKNOWN %3 ))(?=.*transaction.version[^\n]*FinalizedVersionLevel: %2\s))"_s
                    .arg(version, level, highest));
        });
    }

    void isTheQuorumHealthy() {
        task([&](User& user) {
            user.open(u"Brokers"_s);
            user.showTab("Details", 1);
            UNTIL(user.rows("Controllers").filter(u"|voter|following|"_s).size() == 2);
            const QString leader = user.row("Controllers", u"active controller"_s)[0];
            done();
            agrees(u"metadata-quorum @ describe --replication"_s,
                   uR"((?s)^%1\s[^\n]*Leader.*Follower.*Follower)"_s.arg(leader));
        });
    }

    void whatChangedInTheLastHour() {
        task([&](User& user) {
            UNTIL(cluster().topics());
            create(u"fresh"_s);
            user.row("What happened", uR"(topic created\|fresh)"_s); // also where somebody else did it
            user.open(u"Audit log"_s);
            user.pick("Time", u"Last hour"_s);
            user.row("Changes", uR"(Create topic\|fresh\|.*kafka-topics.sh)"_s);
            done();
        });
    }

    void retentionOfOneTopic() {
        task([&](User& user) {
            user.open(u"Topics"_s);
            user.choose("Topics", uR"(^orders\|)"_s, {u"Change a setting"_s});
            user.fill({{"Value", u"3 d"_s}});
            user.confirm();
            done();
            UNTIL(retentionOf(u"orders"_s) == u"259200000");
            agrees(u"configs @ --describe --topic orders"_s, u"retention.ms=259200000 "_s);
            undo(uR"(Change settings\|orders)"_s);
            UNTIL(retentionOf(u"orders"_s) == u"604800000");
        });
    }

    void retentionOfTenTopics() {
        task([&](User& user) {
            QList<Change> ten;
            for (int i = 0; i < 10; ++i)
                ten.append(CreateTopic{{u"log-%1"_s.arg(i), 1, 2, {}}});
            apply(makeBatch(ten));
            user.open(u"Topics"_s);
            for (auto* table : m_desk->main().page()->findChildren<ui::widgets::TableView*>())
                table->sortByColumn(0, Qt::AscendingOrder); // as before the other tasks
            UNTIL(user.rows("Topics").filter(u"log-"_s).size() == 10);
            user.drag("Topics", u"^log-0"_s, u"^log-9"_s);
            user.press(u"Change a setting"_s);
            user.fill({{"Value", u"1 d"_s}});
            user.confirm(u"10"_s);
            done();
            UNTIL(retentionOf(u"log-0"_s) == u"86400000" && retentionOf(u"log-9"_s) == u"86400000");
            agrees(u"topics @ --describe --topic log-.*"_s, u"(?s)(retention.ms=86400000.*){10}"_s);
            undo(uR"(Change settings\|log-0)"_s, u"10"_s);
            UNTIL(retentionOf(u"log-0"_s) == u"604800000" && retentionOf(u"log-9"_s) == u"604800000");
        });
    }

    void addPartitions() {
        task([&](User& user) {
            create(u"growing"_s);
            user.open(u"Topics"_s);
            user.choose("Topics", uR"(^growing\|)"_s, {u"Add partitions"_s});
            user.fill({{"New number of partitions", u"4"_s}});
            user.confirm();
            user.row("Topics", uR"(^growing\|4\|)"_s);
            done();
            agrees(u"topics @ --describe --topic growing"_s, uR"(PartitionCount: 4\s)"_s);
        });
    }

    void replicationFactorAndEmptyingABroker() {
        task([&](User& user) {
            const auto settled = [&](const QString& name, int replicas) {
                const auto partition = topic(name).partitions.value(0);
                return partition.inSync.size() == replicas && partition.replicas.size() == replicas;
            };
            user.open(u"Topics"_s);
            user.choose("Topics", uR"(^orders\|)"_s, {u"Replication factor"_s, u"3"_s});
            user.confirm();
            done();
            UNTIL(settled(u"orders"_s, 3));
            throttleGoes();
            agrees(u"topics @ --describe --topic orders"_s,
                   uR"((?s)\A(?!.*throttled).*Replicas: %1\s)"_s.arg(ids(topic(u"orders"_s).partitions[0].replicas)));
            undo(uR"(Move partitions\|orders)"_s);
            UNTIL(settled(u"orders"_s, 2));

            startOver();
            const int id = topic(u"big"_s).partitions.value(0).leader;
            const auto held = [&] {
                return cluster().topics()->moving > 0 ? -1 : cluster().brokers()->find(id)->replicas;
            };
            const int before = held();
            user.open(u"Brokers"_s);
            user.select("Brokers", u"^%1\\|"_s.arg(id));
            user.press(u"Move partitions"_s);
            user.press(u"Show the plan"_s);
            user.confirm();
            done();
            UNTIL(held() == 0);
            agrees(u"topics @ --describe"_s, uR"((?s)\A(?!.*Replicas: (\d,)*%1).*Topic: big)"_s.arg(id));
            undo(uR"(Move partitions\|broker)"_s);
            UNTIL(held() >= before && cluster().topics()->underReplicated == 0);
        });
    }

    void preferredLeaderElection() {
        task([&](User& user) {
            create(u"led"_s);
            UNTIL(topic(u"led"_s).partitions.value(0).inSync.size() == 2);
            const auto was = topic(u"led"_s).partitions[0].replicas;
            apply(MovePartitions{.targets = {{{u"led"_s, 0}, {was[1], was[0]}}}});
            UNTIL(topic(u"led"_s).partitions[0].replicas[0] == was[1]);
            user.follow(u"not preferred"_s);
            user.press(u"Elect preferred leaders"_s);
            user.confirm();
            done();
            UNTIL(topic(u"led"_s).partitions[0].leader == was[1] && cluster().topics()->notPreferred == 0);
            agrees(u"topics @ --describe --topic led"_s, uR"(Leader: %1\s+Replicas: %1,)"_s.arg(was[1]));
        });
    }

    void purgeATopic() {
        task([&](User& user) {
            create(u"spam"_s, 3);
            UNTIL(m_raw->produce(u"spam"_s, m_nowMs, 10));
            user.open(u"Topics"_s);
            user.choose("Topics", uR"(^spam\|)"_s, {u"Purge…"_s});
            user.fill({{"Time", u"1 h ago"_s}});
            user.confirm(u"spam"_s);
            done();
            user.row("Topics", uR"(^spam\|1\|2\|1\|)"_s);
            startOver();
            user.open(u"Topics"_s);
            user.choose("Topics", uR"(^spam\|)"_s, {u"Purge all messages"_s});
            user.confirm(u"spam"_s);
            done();
            user.row("Topics", uR"(^spam\|1\|2\|0\|)"_s);
            agrees(u"get-offsets @ --topic spam --time earliest"_s, u"^spam:0:4$"_s);
        });
    }

    void aclsForANewService() {
        task([&](User& user) {
            user.open(u"Access"_s);
            user.press(u"Add ACL"_s);
            user.fill({{"Purpose", u"Consumer"_s},
                       {"Principal", u"User:mailer"_s},
                       {"Name of the resource", u"big"_s},
                       {"Group", u"mail"_s}});
            user.confirm();
            done();
            m_desk->main().go({m_key, u"access"_s, u"User:mailer"_s, {}});
            user.row("ACLs", uR"(User:mailer\|Group\|mail\|.*Read)"_s);
            user.row("ACLs", uR"(User:mailer\|Topic\|big\|.*Read)"_s);
            agrees(u"acls @ --list --principal User:mailer"_s,
                   uR"((?s)\A(?=.*name=mail,.*READ)(?=.*name=big,.*READ))"_s);
            undo(u"Change ACLs"_s, u"User:mailer"_s);
            user.open(u"Access"_s);
            UNTIL(!user.text().contains(u"Loading") && !m_desk->main().page()->header().pills.isEmpty());
            m_desk->action("access.refresh")->trigger();
            UNTIL(user.text().contains(u"No ACLs yet") || user.rows("ACLs").filter(u"mailer"_s).isEmpty());
        });
    }

    void aScramUser() {
        task([&](User& user) {
            user.open(u"Access"_s);
            user.press(u"Add user"_s);
            user.fill({{"User", u"mailer"_s}, {"Password", u"open sesame"_s}, {"Password again", u"open sesame"_s}});
            user.confirm();
            user.row("Users", u"^mailer.*SCRAM-SHA-512"_s);
            done();
            agrees(u"configs @ --describe --entity-type users --entity-name mailer"_s,
                   u"SCRAM-SHA-512=iterations=8192"_s);
            undo(u"Change user"_s, u"mailer"_s);
            m_desk->main().go({m_key, u"access"_s, {}, {{u"show"_s, u"users"_s}}});
            UNTIL(user.rows("Users").filter(u"mailer"_s).isEmpty());
        });
    }

    void resetAClassicGroup() {
        task([&](User&) { resetOffsets(u"billing"_s, u"consumer-groups"_s, u"^billing +orders +0 +0 +5 +5 "_s); });
    }

    void resetAConsumerGroup() {
        task([&](User&) {
            UNTIL(m_raw->joinConsumerGroup(u"audit"_s, u"orders"_s));
            UNTIL(m_raw->joinConsumerGroup(u"audit"_s, u"orders"_s, true));
            commit(u"audit"_s, 2);
            resetOffsets(u"audit"_s, u"consumer-groups"_s, u"^audit +orders +0 +0 +5 +5 "_s);
            UNTIL(group(u"audit"_s).type.toLower() == u"consumer");
        });
    }

    void resetAShareGroup() {
        if (!m_apache)
            QSKIP("our engine has no share groups");
        task([&](User&) {
            UNTIL(m_raw->joinShareGroup(u"jobs"_s, u"orders"_s));
            UNTIL(m_raw->joinShareGroup(u"jobs"_s, u"orders"_s, true));
            commit(u"jobs"_s, 2);
            resetOffsets(u"jobs"_s, u"share-groups"_s, u"^jobs +orders +0 +0 +5\\b"_s);
        });
    }

    void deleteADeadGroup() {
        task([&](User& user) {
            commit(u"legacy"_s, 1);
            user.open(u"Groups"_s);
            user.choose("Consumer groups", uR"(^legacy\|)"_s, {u"Delete group"_s});
            user.confirm(u"legacy"_s);
            done();
            agrees(u"consumer-groups @ --list"_s, uR"((?s)\A(?!.*legacy).*billing)"_s);
            UNTIL(user.plan.contains(u"Undo restores these offsets.") && group(u"legacy"_s).id.isEmpty());
            undo(u"Delete group"_s);
            UNTIL(group(u"legacy"_s).lag == 4);
        });
    }

    void alertATeam() {
        task([&](User& user) {
            const tests::WebhookServer team;
            user.open(u"Alerts"_s);
            user.press(u"Add recommended rules"_s);
            user.press(u"Set up webhook…"_s);
            user.fill({{"URL", team.url()}});
            user.fill(
                {{"Master password", u"a few long words"_s}, {"Repeat", u"a few long words"_s}}); // no keychain here
            user.read(u"also posted in JSON"_s);
            done();
            m_desk->services->alerts(m_key)->set(alerts::Rule{u"billing"_s, alerts::Rule::Measure::Messages, 1, 0});
            UNTIL(!team.posts().isEmpty() && team.posts().last()[u"group"_s] == u"billing"_s);
        });
    }

    /// No task of its own: what the pages tell somebody who may only read one topic.
    void aRestrictedLogin() {
        task([&](User& user) {
            using namespace client;
            apply(AlterAcls{{{AclResource::Topic, u"orders"_s, AclPattern::Literal, u"User:alice"_s, u"*"_s,
                              AclOperation::Read, AclPermission::Allow}},
                            {}});
            connections::ConnectionProfile profile;
            profile.name = u"as alice"_s;
            profile.place = connections::SecretStorage::Session;
            profile.config = readPropertiesFile(m_directory + u"/security/alice.conf"_s).value();
            profile.config.bootstrapServers = m_servers;
            const QString key = m_desk->services->connections->save(profile);
            const auto visit = [&](const QString& page, const QString& says) {
                m_desk->main().go({key, page, {}, {}});
                user.read(says);
                picture(page);
            };
            visit(u"brokers"_s, u"(?s)3 of 3 up.*limited access"_s);
            user.row("Log directories", u"the login needs Describe"_s);
            visit(u"quotas"_s, u"(?i)not allowed|permission"_s);
            visit(u"transactions"_s, u"(?s)0 open.*(limited access|authoriz)"_s);
            visit(u"groups"_s, u"limited access"_s);
        });
    }
};

SAMSA_TEST(OperatorTasksTest)
#include "operator_tasks_test.moc"
