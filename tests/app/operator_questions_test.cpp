// An operator's everyday questions, answered in the real window (operator_rig.h).
#include "models/client/properties_file.h"
#include "models/maintenance/cancel_moves.h"
#include "tests/app/operator_rig.h"

using models::maintenance::CancelMoves;

class OperatorQuestionsTest : public QObject, OperatorRig {
    Q_OBJECT

private slots:
    void initTestCase() { startCluster(); }
    void cleanupTestCase() { stopCluster(); }

    void whichGroupIsBehind() {
        task([&](User& user) {
            user.open(u"Consumers"_s);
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
            user.read(u"every replica is in sync"_s);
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
            user.read(u"^Broker %1 is down"_s.arg(replicas[1]));
            user.read(u"^Replicas are out of sync in"_s);
            user.press(u"Show topics"_s);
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
            user.open(u"Consumers"_s);
            user.row("Consumer groups", uR"(^billing\|classic\|)"_s);
            user.row("Consumer groups", uR"(^workers\|connect\|.*no offsets\|.*Kafka Connect)"_s);
            user.row("Consumer groups", uR"(^modern\|consumer\|)"_s);
            UNTIL(m_raw->joinShareGroup(u"queue"_s, u"orders"_s));
            UNTIL(m_raw->joinStreamsGroup(u"counts"_s, u"orders"_s));
            user.row("Consumer groups", uR"(^queue\|share\|)"_s);
            user.row("Consumer groups", uR"(^counts\|streams\|)"_s);
            listed += u"(?=.*queue +Share)(?=.*counts +Streams)"_s;
            done();
            agrees(u"groups @ --list"_s, listed);
        });
    }

    void quotas() {
        task([&](User& user) {
            user.open(u"Access"_s, u"Quotas"_s);
            user.press(u"Add quota"_s);
            user.fill({{"User", u"shop"_s}, {"Produce", u"2 MB/s"_s}});
            user.confirm();
            user.row("Quotas", u"shop.*2 MB/s"_s);
            done();
            agrees(u"configs @ --describe --entity-type users --entity-name shop"_s, u"producer_byte_rate=2000000"_s);
            undo(u"Change quota"_s);
            user.open(u"Access"_s, u"Quotas"_s);
            UNTIL(user.rows("Quotas").isEmpty());
        });
    }

    void whichTransactionHangs() {
        task([&](User& user) {
            create(u"payments"_s);
            UNTIL(m_raw->initTransactions(u"payer"_s));
            UNTIL(m_raw->produce(u"payments"_s, m_nowMs - 7'200'000, 10, true)); // without telling the coordinator
            user.open(u"Consumers"_s, u"Transactions"_s);
            user.read(u"^A transaction is hanging"_s);
            user.row("Open transactions", uR"(\|hanging\|.*payments 0)"_s);
            done();
            const QString producer = user.row("Producers", u"payments"_s)[0];
            const QString find = u"transactions @ find-hanging --topic payments --partition 0"_s;
            agrees(find, uR"(^payments\s+0\s+%1\s)"_s.arg(producer));
            user.choose("Open transactions", u"hanging"_s, {u"Abort transaction"_s});
            user.confirm(u"payments"_s);
            user.read(u"^No transaction is open"_s);
            done();
            agrees(find, uR"(Duration\(min\)\s*\z)"_s);
        });
    }

    void racksAndLogDirectories() {
        task([&](User& user) {
            user.open(u"Cluster"_s);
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
            user.open(u"Cluster"_s);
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
            user.open(u"Cluster"_s);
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
            user.press(u"All events"_s);
            user.row("All events",
                     uR"(Topic created\|The topic fresh was created)"_s); // also when another client did it
            user.open(u"History"_s);
            user.pick("Time", u"Last hour"_s);
            user.row("Changes", uR"(Create topic\|fresh\|.*kafka-topics.sh)"_s);
            done();
        });
    }

    /// This is not one of the tasks. It checks what the pages tell a user who may only read one topic.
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
            visit(u"brokers"_s, uR"((?s)\A(?=.*All 3 brokers are up)(?=.*limited access))"_s);
            user.row("Log directories", u"the login needs Describe"_s);
            visit(u"quotas"_s, u"(?i)not allowed|permission"_s);
            visit(u"transactions"_s, u"^No open transaction was found"_s);
            visit(u"groups"_s, u"limited access"_s);
        });
    }
};

SAMSA_TEST(OperatorQuestionsTest)
#include "operator_questions_test.moc"
