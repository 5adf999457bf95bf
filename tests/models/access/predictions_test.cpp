// What is admitted as an ACL, which groups a change stops, questions about patterns, and CSV.
#include "embedded-broker/metadata/features.h"
#include "models/access/acl_csv.h"
#include "models/access/alter_acls.h"
#include "models/access/broker_security.h"
#include "models/access/who_may.h"
#include "models/operations/harm.h"
#include "tests/support/operation_rig.h"
#include "tests/support/ruled_cluster.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTest>

namespace models::access {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;
using client::AclRule;
using models::access::AlterAcls;

static_assert(models::access::kSubnetAclLevel == broker::metadata::kCidrAclLevel);

namespace {

/// It has one broker, and the running group `billing`, which reads `payments`.
struct ClusterWithGroup : tests::RuledCluster {
    std::optional<QString> allowsEveryone = u"false"_s; ///< Apache Kafka hides the value.
    QString mappingRules = u"DEFAULT"_s;

    Result<client::ClusterMetadata> metadata() override {
        auto metadata = RuledCluster::metadata();
        metadata->brokers.emplaceBack().id = 1;
        for (const auto& name : {u"billing-totals-changelog"_s, u"other-totals-changelog"_s})
            metadata->topics.emplaceBack().name = name;
        return metadata;
    }
    Result<QList<client::ConfigEntry>> configs(const client::ConfigResource&) override {
        return QList<client::ConfigEntry>{
            {.name = u"allow.everyone.if.no.acl.found"_s, .value = allowsEveryone, .synonyms = {}},
            {.name = u"ssl.principal.mapping.rules"_s, .value = mappingRules, .synonyms = {}},
            {.name = u"authorizer.class.name"_s,
             .value = u"org.apache.kafka.metadata.authorizer.StandardAuthorizer"_s,
             .synonyms = {}}};
    }
    Result<QList<client::GroupListing>> groups() override {
        return QList<client::GroupListing>{{u"billing"_s, u"Stable"_s, u"classic"_s},
                                           {u"stopped"_s, u"Empty"_s, u"classic"_s}};
    }
    Result<client::GroupDescription> group(const QString& id) override {
        client::GroupDescription description;
        description.id = id;
        description.members = {{{}, {}, {}, u"/10.0.0.7"_s, {{u"payments"_s, 0}}}};
        return description;
    }
};

AclRule readRule(const QString& user, const QString& name, AclResource resource = AclResource::Topic) {
    return {resource, name, client::AclPattern::Literal, u"User:"_s + user};
}

AclRule asPrefix(AclRule rule) {
    rule.pattern = client::AclPattern::Prefixed;
    return rule;
}

AclRule asDenial(AclRule rule, const QString& host = u"*"_s) {
    rule.permission = client::AclPermission::Deny;
    rule.host = host;
    return rule;
}

AclRule onCluster(const QString& user, AclOperation operation, const QString& host = u"*"_s) {
    return {AclResource::Cluster,
            models::access::kClusterName,
            client::AclPattern::Literal,
            u"User:"_s + user,
            host,
            operation};
}

} // namespace

class PredictionsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::OperationRig> m_rig;
    std::shared_ptr<ClusterWithGroup> m_cluster;

    /// What the plan says about the group, or an empty text.
    QString fateOfGroup(const operations::Change& change) {
        QStringList all;
        const auto plan = m_rig->plan(change).value();
        for (const auto& each : plan.affected)
            if (each.kind == operations::Affected::Kind::Group)
                all.append(each.name + u": "_s + each.effect);
        return all.join(u'\n');
    }

    /// The words after --allow that the change needs.
    QString harmsOf(const operations::Change& change) {
        QStringList names;
        for (const auto kind : kindsOf(m_rig->plan(change).value().harms))
            names.append(nameOf(kind));
        return names.join(u' ');
    }

private slots:
    void init() {
        m_rig = std::make_unique<tests::OperationRig>(client::ClientConfig{u"a:1"_s, {}, {}});
        m_cluster = std::make_shared<ClusterWithGroup>();
        m_rig->provide<wire::AdminClient>(m_cluster);
        models::access::registerOperations(m_rig->registry);
    }

    void anAclThatMatchesNobodyIsCorrectedOrRefused_data() {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("written");
        QTest::addColumn<QString>("stored"); // It is empty if the ACL is refused.
        const auto row = [](const char* field, const char* written, const char* stored) {
            QTest::addRow("%s %s", field, written)
                << QString::fromUtf8(field) << QString::fromUtf8(written) << QString::fromUtf8(stored);
        };
        row("principal", "alice", "User:alice");
        row("principal", "user: alice", "User:alice");
        row("principal", "User:CN=a b, OU=Shop, C=DE", "User:CN=a b,OU=Shop,C=DE");
        row("principal", R"(CN=a, O="Shop, Inc.")", R"(User:CN=a,O=Shop\, Inc.)");
        row("principal", R"(User:CN=a,O=Shop\, Inc.)", R"(User:CN=a,O=Shop\, Inc.)");
        row("principal", "EMAILADDRESS=a@b, CN=a", "User:1.2.840.113549.1.9.1=#1603614062,CN=a");
        row("principal", "User:CN=*.example.org", "User:CN=*.example.org");
        for (const char* written : {"/C=DE/CN=a", "C = DE, CN = a", "User:app-*", "Users:alice", "User:", "cn=a,o=b",
                                    "CN=a, S=Bavaria", "CN=a, SERIALNUMBER=12"})
            row("principal", written, "");
        row("host", "/10.0.0.1", "10.0.0.1");
        row("host", "10.0.0.1/32", "10.0.0.1");
        row("host", "2001:DB8::1", "2001:db8:0:0:0:0:0:1");
        for (const char* written :
             {"localhost", "10.0.0.*", "10.0.0.1:9092", "10.0.0.1,10.0.0.2", "10.0.0.0/8", "0.0.0.0", "::"})
            row("host", written, "");
        row("name", "billing-*", "billing-");
        for (const char* written : {"*-billing", ".*", "billing "})
            row("name", written, "");
    }
    void anAclThatMatchesNobodyIsCorrectedOrRefused() {
        QFETCH(const QString, field);
        QFETCH(const QString, written);
        QFETCH(const QString, stored);
        const auto part = field == u"principal" ? &AclRule::principal
                          : field == u"host"    ? &AclRule::host
                                                : &AclRule::name;
        AclRule rule = readRule(u"a"_s, u"g"_s, AclResource::Group);
        rule.*part = written;
        const auto outcome = m_rig->run(AlterAcls{{rule}, {}});
        QCOMPARE(outcome.has_value(), !stored.isEmpty());
        if (!outcome) {
            QVERIFY(outcome.error().code == ErrorCode::Invalid && m_cluster->rules.isEmpty());
            return;
        }
        QCOMPARE(m_cluster->rules.first().*part, stored);
        QCOMPARE(m_cluster->rules.first().pattern == client::AclPattern::Prefixed, field == u"name");
    }

    void undoPutsBackAnAclThatMatchesNobody() {
        const QList rules{asDenial(readRule(u"CN=a, O=b"_s, u"pay*"_s), u"localhost"_s)};
        m_cluster->rules = rules;
        QVERIFY(
            m_rig->run("acl remove", {{"principal", "CN=a, O=b"}, {"topic", "pay*"}, {"deny", "true"}}).value().seen);
        QVERIFY(m_cluster->rules.isEmpty());
        const auto again = m_rig->plan(AlterAcls{.add = rules, .remove = {}, .restores = true}).value();
        QVERIFY(again.warnings.join(u' ').contains(u"matches nobody"));
        QVERIFY(m_rig->undo().value().seen);
        QCOMPARE(m_cluster->rules, rules);
    }

    void mappingRulesMayRenameACertificate() {
        const AlterAcls change{{readRule(u"cn=a,o=b"_s, u"orders"_s)}, {}};
        QVERIFY(!m_rig->plan(change));
        m_cluster->mappingRules = u"RULE:^.*$/$0/L"_s;
        QVERIFY(m_rig->plan(change));
    }

    void aRightOnTheClusterDeletesEveryTopic() {
        auto denial = asDenial(readRule(u"a"_s, u"orders"_s));
        denial.operation = AclOperation::All;
        const models::access::Evaluator evaluator(
            {onCluster(u"a"_s, AclOperation::All), denial, readRule(u"b"_s, u"orders"_s)});
        QVERIFY(evaluator.allows({u"User:a"_s, {}, AclResource::Topic, u"orders"_s}, AclOperation::Delete));
        const auto all =
            accessTo(evaluator, {{}, {}, AclResource::Topic, u"other"_s}, {u"other"_s}, AclOperation::Delete);
        QCOMPARE(all.value(0).principal, u"User:a"_s);
    }

    void theLastAclMayOpenATopic() {
        m_cluster->rules = {readRule(u"a"_s, u"orders"_s), onCluster(u"a"_s, AclOperation::Describe),
                            readRule(u"a"_s, u"deleted"_s)};
        const auto removal = [this](int place) { return AlterAcls{{}, {m_cluster->rules[place]}}; };
        QCOMPARE(harmsOf(removal(0)), QString());
        for (const auto& value : {std::optional(u"true"_s), std::optional<QString>()}) {
            m_cluster->allowsEveryone = value;
            QCOMPARE(harmsOf(removal(0)), u"leak"_s);
            QCOMPARE(harmsOf(removal(1)), u"leak"_s);
            QCOMPARE(harmsOf(removal(2)), QString());
        }
    }

    void theFirstAclMayLockOthersOut() {
        const AlterAcls unread{{readRule(u"a"_s, u"orders"_s)}, {}};
        const AlterAcls read{{readRule(u"a"_s, u"payments"_s)}, {}};
        const AlterAcls cluster{{onCluster(u"a"_s, AclOperation::IdempotentWrite)}, {}};
        QCOMPARE(harmsOf(unread) + harmsOf(read) + harmsOf(cluster), QString());
        m_cluster->allowsEveryone = u"true"_s;
        QCOMPARE(harmsOf(unread), u"lockout"_s);
        m_cluster->allowsEveryone.reset();
        QCOMPARE(harmsOf(read), u"lockout"_s);
        QCOMPARE(harmsOf(cluster), u"lockout"_s);
        QVERIFY(m_rig->run(unread).value().seen);
        QVERIFY(m_rig->undo().value().seen); // It deletes the last ACL, but the topic was as open before.
    }

    void aConnectionWithoutLoginCanLockItselfOut() {
        for (const auto& host : {u"*"_s, u"10.0.0.7"_s}) {
            m_cluster->rules = {onCluster(u"ANONYMOUS"_s, AclOperation::Alter, host)};
            QCOMPARE(harmsOf(AlterAcls{{}, m_cluster->rules}), u"lockout"_s);
            QCOMPARE(harmsOf(AlterAcls{{asDenial(m_cluster->rules.first(), u"10.0.0.7"_s)}, {}}), u"lockout"_s);
            QCOMPARE(harmsOf(AlterAcls{{onCluster(u"*"_s, AclOperation::All)}, m_cluster->rules}), QString());
        }
    }

    void whatWasCorrectedIsRemovedWithTheSameWords() {
        const tests::OperationRig::Given words{{"principal", "user:a"}, {"group", "g-*"}, {"operation", "Read"}};
        QVERIFY(m_rig->run("acl add", words).value().seen);
        QVERIFY(m_rig->run("acl remove", words).value().seen);
        QVERIFY(m_cluster->rules.isEmpty());
    }

    void aSubnetCountsOnlyWhereItIsHonored() {
        const auto denial = asDenial(readRule(u"a"_s, u"orders"_s), u"10.0.0.0/8"_s);
        m_cluster->rules = {readRule(u"a"_s, u"orders"_s), denial};
        const auto mayReadFrom = [this](const char* host) {
            return m_rig
                ->query("acl check", {{"principal", "a"}, {"topic", "orders"}, {"operation", "Read"}, {"host", host}})
                .value()
                .ok;
        };
        QVERIFY(mayReadFrom("10.1.2.3"));
        m_cluster->brokers.metadataVersion = models::access::kSubnetAclLevel;
        QVERIFY(!mayReadFrom("10.1.2.3") && mayReadFrom("11.1.2.3"));
        m_cluster->rules.removeLast();
        QCOMPARE(m_rig->plan(AlterAcls{{denial}, {}}).value().headline,
                 u"User:a loses Read on Topic orders from 10.0.0.0/8."_s);
    }

    void aLossOfAccessNamesTheRunningGroups() {
        const auto topic = readRule(u"a"_s, u"payments"_s);
        m_cluster->rules = {topic, readRule(u"a"_s, u"*"_s, AclResource::Group), readRule(u"a"_s, u"orders"_s)};
        m_cluster->users = {{u"a"_s, {{client::ScramMechanism::Sha512, 4096}}}};
        const QString stops = u"billing: It is running and will stop, unless it logs in as a super user."_s;
        QCOMPARE(fateOfGroup(AlterAcls{{}, {topic}}), stops);
        QCOMPARE(fateOfGroup(AlterAcls{{asDenial(topic, u"10.0.0.7"_s)}, {}}), stops);
        QCOMPARE(fateOfGroup(AlterAcls{{asDenial(topic, u"10.0.0.8"_s)}, {}}), QString());
        QCOMPARE(fateOfGroup(AlterAcls{{}, {readRule(u"a"_s, u"orders"_s)}}), QString());
        QCOMPARE(fateOfGroup(AlterAcls{{asPrefix(readRule(u"a"_s, u"pay"_s))}, {topic}}), QString());
        QVERIFY(fateOfGroup(m_rig->change("user delete", {{"user", "a"}}).value()).contains(u"when it next connects"));
        m_cluster->rules << readRule(u"b"_s, u"payments"_s) << readRule(u"b"_s, u"billing"_s, AclResource::Group);
        QCOMPARE(fateOfGroup(AlterAcls{{}, {topic}}),
                 u"billing: It is running, and will stop if it logs in as User:a."_s);
    }

    void aStreamsApplicationNeedsToWriteItsOwnTopics() {
        const auto writing = [](const QString& name) {
            auto rule = asPrefix(readRule(u"a"_s, name));
            rule.operation = AclOperation::Write;
            return rule;
        };
        m_cluster->rules = {readRule(u"a"_s, u"payments"_s), readRule(u"a"_s, u"billing"_s, AclResource::Group),
                            writing(u"billing-"_s), writing(u"other-"_s)};
        QVERIFY(fateOfGroup(AlterAcls{{}, {writing(u"billing-"_s)}}).contains(u"will stop"));
        QVERIFY(fateOfGroup(AlterAcls{{asDenial(writing(u"billing-"_s))}, {}}).contains(u"will stop"));
        QCOMPARE(fateOfGroup(AlterAcls{{}, {writing(u"other-"_s)}}), QString());
    }

    void theFirstAclStopsTheGroupsOfOthers() {
        const AlterAcls first{{readRule(u"a"_s, u"payments"_s)}, {}};
        QCOMPARE(fateOfGroup(first), QString());
        for (const auto& value : {std::optional(u"true"_s), std::optional<QString>()}) {
            m_cluster->allowsEveryone = value;
            QCOMPARE(fateOfGroup(first),
                     u"billing: It is running and will stop, unless it logs in as a super user or as User:a."_s);
            QCOMPARE(fateOfGroup(AlterAcls{{readRule(u"a"_s, u"orders"_s)}, {}}), QString());
        }
    }

    void aPatternGetsAWholeAnswer() {
        const QList rules{asPrefix(readRule(u"all"_s, u"pa"_s)),         readRule(u"eu"_s, u"pay.eu"_s),
                          asPrefix(readRule(u"later"_s, u"pay.asia"_s)), readRule(u"*"_s, u"pay.public"_s),
                          asDenial(readRule(u"guest"_s, u"*"_s)),        readRule(u"other"_s, u"orders"_s)};
        const models::access::Evaluator evaluator(rules, {.allowsEveryone = false});
        for (const auto& asked : {u"pay.*"_s, u"pay."_s}) {
            const models::access::Question question{{}, {}, AclResource::Topic, asked};
            QCOMPARE(whoMay(evaluator, question, namesAskedAbout(evaluator, question, {u"pay.eu"_s, u"pay.us"_s})),
                     u"Read: everyone (only pay.public), User:all, User:eu (only pay.eu), "
                     "User:later (only new names in pay.asia*), but not User:guest\nWrite: nobody"_s);
        }
        const models::access::Question ending{{}, {}, AclResource::Topic, u"*.eu"_s};
        QVERIFY(whoMay(evaluator, ending, namesAskedAbout(evaluator, ending, {}))
                    .contains(u"User:later (only new names in pay.asia*.eu)"));
        m_cluster->rules = rules;
        const auto answer = toJson(m_rig->query("acl check", {{"topic", "pay.*"}, {"operation", "Read"}}).value());
        QStringList principals;
        for (const QJsonValue row : answer[u"decisions"].toArray())
            if (row[u"verdict"].toString() == u"allowed")
                principals.append(row[u"principal"].toString());
        principals.removeDuplicates(); // A principal has a row for each deciding ACL.
        QCOMPARE(principals.join(u' '), u"User:* User:all User:eu User:later"_s);
        const auto mayReadAll = [this](const char* user) {
            return m_rig->query("acl check", {{"principal", user}, {"topic", "pay.*"}, {"operation", "Read"}})
                .value()
                .ok;
        };
        QVERIFY(mayReadAll("all") && !mayReadAll("eu"));
    }

    void theStreamsPresetCoversWhatAnApplicationNames() {
        QVERIFY(m_rig
                    ->run("acl add", {{"principal", "a"},
                                      {"preset", "streams"},
                                      {"application-id", "totals"},
                                      {"topic", "orders"},
                                      {"output-topic", "sales"}})
                    .value()
                    .seen);
        const models::access::Evaluator evaluator(m_cluster->rules);
        const auto may = [&evaluator](AclOperation operation, const QString& name,
                                      AclResource resource = AclResource::Topic) {
            return evaluator.allows({u"User:a"_s, {}, resource, name}, operation);
        };
        using enum AclOperation;
        QVERIFY(may(Read, u"orders"_s) && may(Write, u"sales"_s) && may(Read, u"totals"_s, AclResource::Group));
        QVERIFY(may(Create, u"totals-store-changelog"_s) && may(Delete, u"totals-key-repartition"_s));
        QVERIFY(may(Write, u"totals-0f3a-1"_s, AclResource::TransactionalId));
        QVERIFY(!may(Write, u"orders"_s) && !may(Read, u"totals2-store-changelog"_s));
    }

    void csvSurvivesTheRoundTrip() {
        const QList rules{
            asDenial(asPrefix(readRule(u"CN=zoë,O=a\\, b"_s, u"=A1;\"x\""_s, AclResource::Group)), u"10.100.100.100"_s),
            readRule(u"a"_s, u"007"_s), readRule(u"a"_s, u"'3-4"_s, AclResource::Group)};
        m_cluster->rules = rules;
        const QString csv = toJson(m_rig->query("acl export").value())[u"acls"][u"text"].toString();
        QVERIFY2(csv.contains(u"\nUser:a,TOPIC,LITERAL,'007,READ,ALLOW,*\n") && csv.contains(u"\"'=A1;"),
                 qPrintable(csv));
        QVERIFY(m_rig->plan("acl import", {{"file", csv}}).error().code == ErrorCode::NothingToDo);
        m_cluster->rules.clear();
        QVERIFY(m_rig->run("acl import", {{"file", csv}}).value().seen);
        QCOMPARE(m_cluster->rules, rules);
    }

    void csvIsReadAsPeopleSaveIt() {
        const QString plain = u"Principal,ResourceType,PatternType,ResourceName,Operation,PermissionType,Host\n"
                              "User:a,TRANSACTIONAL_ID,PREFIXED,tx-,WRITE,ALLOW,*\n"_s;
        const auto with = [&plain](const QString& old, const QString& fresh) {
            return QString(plain).replace(old, fresh);
        };
        const auto added = [this](const QString& text) {
            return m_rig->plan("acl import", {{"file", text}}).value().change.as<AlterAcls>()->add;
        };
        for (const QString& text :
             QStringList{with(u","_s, u";"_s), with(u","_s, u"\t"_s), with(u","_s, u" , "_s),
                         with(u"\n"_s, u"\r\n\r\n"_s), with(u"\n"_s, u"\r"_s), plain.toLower().remove(u"user:"_s),
                         QChar(0xFEFF) + plain, u"Our ACLs,,\n"_s + plain, plain + plain})
            QCOMPARE(added(text), added(plain));
        const auto refusal = [this](const QString& text) {
            return m_rig->change("acl import", {{"file", text}}).error().why;
        };
        QVERIFY(refusal(with(u",*"_s, u",localhost"_s)).startsWith(u"in row 2, “localhost” matches no client"));
        QVERIFY(refusal(with(u"WRITE"_s, u"READ"_s)).contains(u"Read does not apply"));
        // An export may have ACLs that match nobody. Corrected, they would give access.
        QVERIFY(refusal(with(u"PREFIXED,tx-"_s, u"LITERAL,tx-*"_s)).contains(u"“tx-*” matches nothing"));
        QVERIFY(refusal(with(u"User:"_s, u"user:"_s)).contains(u"as User:a"));
        QVERIFY(refusal(with(u"ALLOW"_s, u"YES"_s)).contains(u"DENY, ALLOW"));
        QVERIFY(refusal(with(u"Host"_s, u"Hots"_s)).contains(u"Host is missing"));
    }
};

SAMSA_TEST(PredictionsTest)
#include "predictions_test.moc"
