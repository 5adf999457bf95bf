// Giving access as one change, and the doubts about single ACLs, on a cluster that is made up.
#include "models/access/grant_access.h"
#include "tests/support/operation_rig.h"
#include "tests/support/ruled_cluster.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QTest>

namespace models::access {
void registerOperations(operations::Registry& registry);
}

using namespace models;
using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;
using client::AclRule;
using models::access::GrantAccess;
using models::access::GrantRequest;

namespace {

/// It has two brokers, with a plaintext listener and one for SCRAM logins.
struct ClusterWithListeners : tests::RuledCluster {
    QMap<QString, QString> settings{{u"listener.security.protocol.map"_s, u"OPEN:PLAINTEXT,LOGIN:SASL_PLAINTEXT"_s},
                                    {u"sasl.enabled.mechanisms"_s, u"PLAIN,SCRAM-SHA-512"_s},
                                    {u"super.users"_s, u"User:root"_s},
                                    {u"allow.everyone.if.no.acl.found"_s, u"false"_s}};

    Result<client::ClusterMetadata> metadata() override {
        auto metadata = RuledCluster::metadata();
        for (const int id : {1, 2}) {
            client::Node node;
            node.id = id;
            node.host = u"b%1"_s.arg(id);
            node.port = 1;
            metadata->brokers.append(node);
        }
        return metadata;
    }
    Result<QList<client::ConfigEntry>> configs(const client::ConfigResource& broker) override {
        if (settings.isEmpty())
            return fail(ErrorCode::NotAuthorized, {}, {});
        auto all = settings;
        all.insert(u"advertised.listeners"_s, u"OPEN://b%1:1,LOGIN://b%1:2"_s.arg(broker.name));
        QList<client::ConfigEntry> entries;
        for (const auto& [name, value] : all.asKeyValueRange())
            entries.append({.name = name, .value = value, .synonyms = {}});
        return entries;
    }
};

AclRule aclOfAlice(AclOperation operation, AclResource resource, const QString& name,
                   client::AclPermission permission = client::AclPermission::Allow) {
    return {resource, name, client::AclPattern::Literal, u"User:alice"_s, u"*"_s, operation, permission};
}

} // namespace

class GrantTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::OperationRig> m_rig;
    std::shared_ptr<ClusterWithListeners> m_cluster;
    const GrantRequest m_reader{u"alice"_s, u"orders"_s, true, false, u"reports"_s};

    models::access::GrantReview review(const GrantRequest& request) {
        operations::Context context(m_rig->info(), m_rig->backends);
        return reviewGrant(request, context).value();
    }
    QString verdicts(const GrantRequest& request) {
        QStringList all;
        for (const auto& step : review(request).steps)
            all.append(nameOf(step.before) + u'>' + nameOf(step.after));
        return all.join(u", "_s);
    }
    QString warningsOfAdding(const QString& topic) {
        return m_rig->plan("acl add", {{"principal", "alice"}, {"topic", topic}, {"operation", "Read"}})
            .value()
            .warnings.join(u'\n');
    }

private slots:
    void init() {
        m_rig = std::make_unique<tests::OperationRig>(client::ClientConfig{u"b1:1"_s, {}, {}});
        m_cluster = std::make_shared<ClusterWithListeners>();
        m_rig->provide<wire::AdminClient>(m_cluster);
        models::access::registerOperations(m_rig->registry);
    }

    void aNewReaderIsOneChangeWithOneUndo() {
        QCOMPARE(verdicts(m_reader),
                 u"no login>allowed, no ACL>allowed, no ACL>allowed, no ACL>allowed, no ACL>allowed"_s);
        QCOMPARE(review(m_reader).listener.connection.bootstrapServers, u"b1:2,b2:2"_s);
        const GrantAccess change{m_reader, std::make_shared<QByteArray>()};
        const auto plan = m_rig->plan(change).value();
        QCOMPARE(plan.headline, u"alice will be allowed to read orders as the group reports."_s);
        QCOMPARE(plan.warnings, QStringList());
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(m_cluster->rules, (QList{aclOfAlice(AclOperation::Read, AclResource::Topic, u"orders"_s),
                                          aclOfAlice(AclOperation::Read, AclResource::Group, u"reports"_s)}));
        QVERIFY(change.password->size() >= 32);
        QCOMPARE(m_cluster->password, *change.password);
        QCOMPARE(m_rig->entries().size(), 1);
        const auto files = QDir(m_rig->directory.path()).entryInfoList(QDir::Files);
        QVERIFY(!files.isEmpty());
        for (const auto& info : files) {
            QFile file(info.filePath());
            QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains(*change.password));
        }
        QVERIFY(m_rig->plan(change).error().code == ErrorCode::NothingToDo);
        QVERIFY(m_rig->undo().value().seen);
        QVERIFY(m_cluster->rules.isEmpty() && m_cluster->users.isEmpty());
    }

    void whatExistsIsLeftAloneAndSurvivesTheUndo() {
        const QList rules{aclOfAlice(AclOperation::All, AclResource::Topic, u"*"_s)};
        m_cluster->rules = rules;
        QVERIFY(review(m_reader).warnings.join(u' ').contains(u"apply to the new login too"));
        const auto withLogin = m_rig->plan(GrantAccess{m_reader}).value();
        m_cluster->users = {{u"alice"_s, {{client::ScramMechanism::Sha512, 4096}}}};
        QVERIFY(m_rig->apply(withLogin).error().code == ErrorCode::ChangedMeanwhile);
        QVERIFY(m_rig->apply(m_rig->plan(GrantAccess{m_reader}).value()).value().seen);
        QCOMPARE(m_cluster->rules.size(), 2);
        QVERIFY(m_cluster->password.isEmpty());
        QVERIFY(m_rig->undo().value().seen);
        QCOMPARE(m_cluster->rules, rules);
        QCOMPARE(m_cluster->users.size(), 1);
    }

    void aWriterGetsIdempotenceAndTransactions() {
        const GrantRequest writer{u"alice"_s, u"orders"_s, false, true, {}, u"tx"_s};
        QList rules{aclOfAlice(AclOperation::Write, AclResource::Topic, u"orders"_s),
                    aclOfAlice(AclOperation::Write, AclResource::TransactionalId, u"tx"_s)};
        QCOMPARE(review(writer).acls.add, rules);
        m_cluster->settings.insert(u"inter.broker.protocol.version"_s, u"2.7-IV2"_s);
        rules.insert(1, aclOfAlice(AclOperation::IdempotentWrite, AclResource::Cluster, u"kafka-cluster"_s));
        QCOMPARE(review(writer).acls.add, rules);
    }

    void aDenialIsNamedAndSuccessIsNotPromised() {
        m_cluster->users = {{u"alice"_s, {{client::ScramMechanism::Sha512, 4096}}}};
        m_cluster->rules = {
            aclOfAlice(AclOperation::Describe, AclResource::Group, u"*"_s, client::AclPermission::Deny)};
        QVERIFY2(verdicts(m_reader).startsWith(u"allowed>allowed, no ACL>allowed, no ACL>denied"),
                 qPrintable(verdicts(m_reader)));
        const auto plan = m_rig->plan(GrantAccess{m_reader}).value();
        QVERIFY(plan.headline.contains(u"not enough"));
        QVERIFY(plan.warnings.join(u' ').contains(u"Deny User:alice Describe on every Group"));
    }

    void aLimitToOneHostIsNotLiftedInSilence() {
        m_cluster->rules = {aclOfAlice(AclOperation::Read, AclResource::Topic, u"orders"_s)};
        m_cluster->rules.first().host = u"10.0.0.5"_s;
        QVERIFY(review(m_reader).warnings.join(u' ').contains(u"only from 10.0.0.5"));
    }

    void aSuperUserNeedsNoAcl() {
        const auto found = review({u"root"_s, u"orders"_s, true, false, u"g"_s});
        QVERIFY(!found.aclPlan && !found.isBlocked());
        QVERIFY(found.warnings.join(u' ').contains(u"the new login may do everything"));
    }

    void theFirstAclMayLockOthersOut() {
        m_cluster->settings.insert(u"allow.everyone.if.no.acl.found"_s, u"true"_s);
        const auto plan = m_rig->plan(GrantAccess{m_reader}).value();
        QVERIFY(plan.harms.value(0).text.contains(u"so everyone else loses access"));
        QVERIFY(review(m_reader).warnings.contains(plan.harms.first().text));
        QVERIFY(std::ranges::any_of(plan.affected, &operations::Affected::isHarmed));
        const tests::OperationRig::Given prefix{{"principal", "alice"}, {"topic", "ord*"}, {"operation", "Read"}};
        QCOMPARE(m_rig->plan("acl add", prefix).value().harms.size(), 1);
        m_cluster->settings.clear();
        QVERIFY(review(m_reader).warnings.join(u' ').contains(u"If the brokers run with"));
        QVERIFY(verdicts(m_reader).startsWith(u"no login>not known"));
    }

    void noLoginIsCreatedWhereItCouldNotBeUsed() {
        QVERIFY(!review({u"CN=alice"_s, u"orders"_s, false, true}).lacksLogin);
        m_cluster->settings.insert(u"listener.name.login.sasl.enabled.mechanisms"_s, u"SCRAM-SHA-256"_s);
        QVERIFY(review(m_reader).user.credentials.first().mechanism == client::ScramMechanism::Sha256);
        m_cluster->settings.insert(u"listener.name.login.sasl.enabled.mechanisms"_s, u"GSSAPI"_s);
        QVERIFY(verdicts(m_reader).startsWith(u"not known>not known, no ACL>allowed"));
        QVERIFY(m_rig->apply(m_rig->plan(GrantAccess{m_reader}).value()).value().seen);
        QVERIFY(m_cluster->users.isEmpty());
    }

    void aStarIsLeftToSingleAcls() {
        for (const GrantRequest& request :
             {GrantRequest{u"*"_s, u"orders"_s, false, true}, GrantRequest{u"alice"_s, u"*"_s, false, true},
              GrantRequest{u"alice"_s, u"orders"_s, true, false, u"*"_s}})
            QVERIFY(m_rig->plan(GrantAccess{request}).error().code == ErrorCode::Invalid);
    }

    void aNameThatNoTopicCanHaveIsRefused() {
        for (const auto& name : {u"orders "_s, u"or*ders"_s, u"orders,"_s, u".."_s, u"bestellungen-ä"_s}) {
            const auto added = m_rig->plan("acl add", {{"principal", "alice"}, {"topic", name}, {"operation", "Read"}});
            QVERIFY2(!added && added.error().code == ErrorCode::Invalid, qPrintable(name));
            const auto granted = m_rig->plan(GrantAccess{{u"alice"_s, name, false, true}});
            QVERIFY2(!granted && granted.error().code == ErrorCode::Invalid, qPrintable(name));
        }
        for (const auto& name : {u"orders"_s, u"*"_s, u"A.b_c-1"_s})
            QVERIFY(!warningsOfAdding(name).contains(u"match"));
    }

    void aCertificateGetsTheNameThatKafkaUses() {
        QCOMPARE(review({u"CN=alice, O=Shop"_s, u"orders"_s, false, true}).acls.add.first().principal,
                 u"User:CN=alice,O=Shop"_s);
    }

    void aSingleReadAclSaysWhatElseIsMissing() {
        QVERIFY(warningsOfAdding(u"orders"_s).contains(u"let User:alice join none"));
        QVERIFY(warningsOfAdding(u"orders"_s).contains(u"no SCRAM login for alice"));
        const auto check = [this] {
            return m_rig->query("acl check", {{"principal", "alice"}, {"topic", "payments"}, {"operation", "Read"}})
                .value();
        };
        m_cluster->rules = {aclOfAlice(AclOperation::Read, AclResource::Topic, u"payments"_s),
                            aclOfAlice(AclOperation::Read, AclResource::Group, u"g"_s, client::AclPermission::Deny),
                            aclOfAlice(AclOperation::Read, AclResource::Group, u"g"_s)};
        QVERIFY(check().ok && check().notes.join(u' ').contains(u"join none"));
        m_cluster->rules.append(aclOfAlice(AclOperation::Read, AclResource::Group, u"*"_s));
        QVERIFY(check().notes.join(u' ').contains(u"allow that for every Group."));
        QCOMPARE(warningsOfAdding(u"orders"_s), QString());
    }
};

SAMSA_TEST(GrantTest)
#include "grant_test.moc"
