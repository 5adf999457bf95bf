// An operator's everyday changes, made in the real window (operator_rig.h) and undone from the audit log where Kafka
// allows it.
#include "models/changes/batch_change.h"
#include "tests/app/operator_rig.h"
#include "tests/support/webhook_server.h"

using models::changes::makeBatch;

class OperatorChangesTest : public QObject, OperatorRig {
    Q_OBJECT

    /// Of a group that has read two of the five messages in orders.
    void resetOffsets(const QString& id, const QString& tool, const QString& described) {
        auto& user = *m_user;
        user.open(u"Consumers"_s);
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
    QString retentionOf(const QString& name) {
        if (const auto settings = cluster().configs({client::ResourceKind::Topic, name}))
            for (const auto& entry : settings->entries)
                if (entry.name == u"retention.ms")
                    return entry.value.value_or(QString());
        return {};
    }

private slots:
    void initTestCase() { startCluster(); }
    void cleanupTestCase() { stopCluster(); }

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
            user.open(u"Cluster"_s);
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
            user.press(u"Give access…"_s);
            user.fill({{"User", u"mailer"_s}, {"Topic", u"big"_s}, {"Group", u"mail"_s}});
            user.confirm(); // Enter came before the preview.
            UNTIL(m_desk->dialog() && m_desk->dialog()->accessibleName() == u"Client settings for mailer");
            done();
            startOver();
            m_desk->main().go({m_key, u"access"_s, u"User:mailer"_s, {}});
            user.row("ACLs", uR"(User:mailer\|Group\|mail\|.*Read)"_s);
            user.row("ACLs", uR"(User:mailer\|Topic\|big\|.*Read)"_s);
            agrees(u"acls @ --list --principal User:mailer"_s,
                   uR"((?s)\A(?=.*name=mail,.*READ)(?=.*name=big,.*READ))"_s);
            undo(u"Give access"_s, u"ops"_s);
            user.open(u"Access"_s);
            UNTIL(!user.text().contains(u"Loading") && !m_desk->main().page()->header().pills.isEmpty());
            m_desk->action("access.refresh")->trigger();
            UNTIL(user.text().contains(u"No ACLs yet") || user.rows("ACLs").filter(u"mailer"_s).isEmpty());
        });
    }

    void aScramUser() {
        task([&](User& user) {
            user.open(u"Access"_s, u"Users"_s);
            user.press(u"Add user"_s);
            user.fill({{"User", u"mailer"_s}, {"Password", u"open sesame"_s}, {"Password again", u"open sesame"_s}});
            user.confirm();
            user.row("Users", u"^mailer.*SCRAM-SHA-512"_s);
            done();
            agrees(u"configs @ --describe --entity-type users --entity-name mailer"_s,
                   u"SCRAM-SHA-512=iterations=8192"_s);
            undo(u"Change user"_s, u"mailer"_s);
            m_desk->main().go({m_key, u"users"_s, {}, {}});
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
            user.open(u"Consumers"_s);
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
            user.press(u"Alerts"_s);
            user.press(u"Add recommended rules"_s);
            user.press(u"Set up webhook…"_s);
            user.fill({{"URL", team.url()}});
            user.fill(
                {{"Master password", u"a few long words"_s}, {"Repeat", u"a few long words"_s}}); // no keychain here
            user.read(u"also posted in JSON"_s);
            done();
            m_desk->services->alerts(m_key)->set(
                {problems::Problem::Kind::Lag, u"billing"_s, problems::Unit::Messages, 1, 0});
            const auto isOfLag = [](const QJsonObject& post) {
                return post[u"alert"_s] == u"lag"_s && post[u"group"_s] == u"billing"_s;
            };
            UNTIL(std::ranges::any_of(team.posts(), isOfLag));
        });
    }
};

SAMSA_TEST(OperatorChangesTest)
#include "operator_changes_test.moc"
