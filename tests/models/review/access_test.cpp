// The checks of access, with the harmless ACLs that look like their risks.
#include "models/access/alter_acls.h"
#include "models/access/evaluator.h"
#include "models/changes/batch_change.h"
#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::review;
using namespace Qt::StringLiterals;

class AccessReviewTest : public QObject {
    Q_OBJECT
    using Operation = client::AclOperation;
    using Resource = client::AclResource;

    static client::AclRule acl(const QString& user, Operation operation, const QString& name,
                               Resource resource = Resource::Topic) {
        return {resource, name, client::AclPattern::Literal, u"User:"_s + user, u"*"_s, operation};
    }
    static client::AclRule prefixAcl(const QString& user, Operation operation, const QString& prefix) {
        auto rule = acl(user, operation, prefix);
        rule.pattern = client::AclPattern::Prefixed;
        return rule;
    }
    /// Only `orders` is being written, and only `billing` reads anything.
    static FactsBuilder cluster(const QList<client::AclRule>& acls) {
        FactsBuilder built;
        for (const auto& topic : {u"orders"_s, u"payments"_s, u"quiet"_s}) {
            built.topic(topic);
            built.facts.uses[topic].lastWriteMs = {kTestNowMs - (topic == u"orders" ? 1000 : 3 * kTestDayMs), {}};
        }
        built.group(u"billing"_s, {{{u"payments"_s, 0}, 0}}, 1);
        built.setOnBrokers(u"super.users"_s, u"User:root"_s);
        built.setOnBrokers(u"authorizer.class.name"_s, u"org.apache.kafka.metadata.authorizer.StandardAuthorizer"_s);
        built.facts.login = u"me"_s;
        built.facts.acls = acls;
        built.facts.users = QList<client::ScramUser>{{u"ana"_s, {}}, {u"ben"_s, {}}};
        return built;
    }
    static QList<Finding> findingsOf(const FactsBuilder& built) {
        return models::review::review(built.facts, accessChecks()).findings;
    }
    static QStringList idsOf(const FactsBuilder& built) {
        QStringList ids;
        for (const auto& finding : findingsOf(built))
            ids.append(finding.id());
        ids.sort();
        return ids;
    }
    static models::access::Evaluator applyFixes(FactsBuilder& built) {
        for (const auto& finding : findingsOf(built))
            if (const auto* change = changes::partsOf(finding.fix.change).first().as<models::access::AlterAcls>()) {
                built.facts.acls->removeIf([change](const auto& rule) { return change->remove.contains(rule); });
                built.facts.acls->append(change->add);
            }
        return models::access::Evaluator(*built.facts.acls);
    }
    static bool may(const models::access::Evaluator& evaluator, const QString& user, Operation operation,
                    const QString& topic) {
        return evaluator.allows({u"User:"_s + user, {}, Resource::Topic, topic}, operation);
    }

private slots:
    void harmlessAclsAreNotReported() {
        const auto built =
            cluster({prefixAcl(u"ana"_s, Operation::All, u"later."_s), acl(u"root"_s, Operation::All, u"*"_s),
                     acl(u"me"_s, Operation::All, u"*"_s), acl(u"ben"_s, Operation::Describe, u"*"_s),
                     acl(u"*"_s, Operation::Describe, u"*"_s), acl(u"*"_s, Operation::Read, u"quiet"_s),
                     acl(u"ana"_s, Operation::Read, u"*"_s, Resource::Group),
                     acl(u"ben"_s, Operation::Read, u"monthly"_s, Resource::Group),
                     acl(u"CN=web,O=Shop"_s, Operation::Write, u"orders"_s),
                     acl(u"ana"_s, Operation::Create, u"made"_s), acl(u"ana"_s, Operation::Write, u"made"_s),
                     acl(u"node"_s, Operation::ClusterAction, models::access::kClusterName, Resource::Cluster),
                     acl(u"node"_s, Operation::All, u"*"_s), acl(u"plain"_s, Operation::Read, u"payments"_s),
                     acl(u"plain"_s, Operation::Read, u"billing"_s, Resource::Group)});
        QCOMPARE(idsOf(built), QStringList());
    }

    void aWideRightIsNarrowedToWhatMayBeRunning() {
        auto built = cluster({acl(u"ana"_s, Operation::All, u"*"_s),
                              acl(u"ana"_s, Operation::Read, u"billing"_s, Resource::Group),
                              acl(u"ana"_s, Operation::Alter, models::access::kClusterName, Resource::Cluster)});
        QCOMPARE(idsOf(built), QStringList{u"wide-access:User:ana"_s});
        const Fix advice = findingsOf(built).first().fix;
        QVERIFY(!advice.change && advice.sentence.contains(u"orders")); // She may be its producer.

        built.facts.acls->append(acl(u"ben"_s, Operation::Write, u"orders"_s));
        const auto after = applyFixes(built);
        QCOMPARE(idsOf(built), QStringList());
        QVERIFY(may(after, u"ana"_s, Operation::Read, u"payments"_s) &&
                !may(after, u"ana"_s, Operation::Write, u"orders"_s));
        QVERIFY(!may(after, u"ana"_s, Operation::Write, u"quiet"_s) &&
                !may(after, u"ana"_s, Operation::Delete, u"orders"_s));
    }

    void aRightOnEveryGroupDoesNotSayWhatAPrincipalReads() {
        auto built =
            cluster({acl(u"ana"_s, Operation::Read, u"*"_s), acl(u"ana"_s, Operation::Read, u"*"_s, Resource::Group)});
        const Fix advice = findingsOf(built).first().fix;
        QVERIFY(!advice.change && advice.sentence.contains(u"billing"));
        built.facts.acls->append({acl(u"ben"_s, Operation::Read, u"payments"_s),
                                  acl(u"ben"_s, Operation::Read, u"billing"_s, Resource::Group)});
        QVERIFY(!may(applyFixes(built), u"ana"_s, Operation::Read, u"payments"_s));
    }

    void everyRightOnEveryGroupIsNarrowedToReading() {
        auto built = cluster({acl(u"ana"_s, Operation::All, u"*"_s, Resource::Group)});
        QCOMPARE(idsOf(built), QStringList{u"wide-access:User:ana"_s});
        const auto after = applyFixes(built);
        QCOMPARE(idsOf(built), QStringList());
        QCOMPARE(
            after.allowed({u"User:ana"_s, {}, Resource::Group, u"billing"_s}, {Operation::Read, Operation::Delete}),
            QList{Operation::Read});
    }

    void aPrefixWithoutTopicsIsLeftOverUnlessTheyMayBeCreated() {
        auto built = cluster(
            {prefixAcl(u"ana"_s, Operation::Read, u"legacy."_s), prefixAcl(u"ana"_s, Operation::Read, u"pay"_s),
             prefixAcl(u"ben"_s, Operation::Create, u"team."_s), prefixAcl(u"ana"_s, Operation::Read, u"team.eu."_s),
             prefixAcl(u"ana"_s, Operation::Read, u"te"_s)});
        QCOMPARE(built.findings(u"acl-without-topic"_s).value(0).subjects, QStringList{u"legacy.*"_s});
        QCOMPARE(applyFixes(built).rules().size(), 4);
    }

    void aRightForEveryoneGoesToThoseWhoMayUseIt() {
        auto built = cluster(
            {acl(u"*"_s, Operation::All, u"*"_s), acl(u"ben"_s, Operation::Read, u"billing"_s, Resource::Group)});
        QCOMPARE(idsOf(built), QStringList{u"wide-access:User:*"_s});
        QCOMPARE(findingsOf(built).first().severity, Severity::Severe);
        built.facts.acls->append(acl(u"ana"_s, Operation::Write, u"orders"_s));
        QVERIFY(!findingsOf(built).first().fix.change); // Anyone else may be writing to orders, too.

        built.facts.uses[u"orders"_s].lastWriteMs.value = kTestNowMs - 3 * kTestDayMs;
        const auto after = applyFixes(built);
        QCOMPARE(idsOf(built), QStringList());
        QVERIFY(may(after, u"ben"_s, Operation::Read, u"payments"_s));
        QVERIFY(!may(after, u"ana"_s, Operation::Read, u"payments"_s) &&
                !may(after, u"new"_s, Operation::Write, u"orders"_s));
    }

    void nothingIsNarrowedWhileGroupsMayBeHidden() {
        auto built = cluster({acl(u"ana"_s, Operation::Read, u"*"_s)});
        QVERIFY(findingsOf(built).first().fix.change);
        built.facts.groupVisibility = Certainty::atLeast(u"broker 2 does not answer"_s);
        QVERIFY(!findingsOf(built).first().fix.change);
    }

    void eachLeftoverIsReportedOnce() {
        auto built =
            cluster({acl(u"gone"_s, Operation::Read, u"orders"_s), acl(u"gone"_s, Operation::Read, u"old"_s),
                     acl(u"ana"_s, Operation::Read, u"deleted"_s), acl(u"ana"_s, Operation::Read, u"orders"_s)});
        QCOMPARE(idsOf(built), (QStringList{u"acl-without-topic"_s, u"acl-without-user:User:gone"_s}));
        QCOMPARE(built.findings(u"acl-without-topic"_s).first().subjects, QStringList{u"deleted"_s});
        auto hidden = built;
        hidden.facts.topicVisibility = Certainty::atLeast(u"topics are hidden"_s);
        hidden.setOnBrokers(u"ssl.principal.mapping.rules"_s, u"RULE:^CN=(.*?),.*$/$1/"_s);
        QCOMPARE(idsOf(hidden), QStringList());
        applyFixes(built);
        QCOMPARE(*built.facts.acls, QList{acl(u"ana"_s, Operation::Read, u"orders"_s)});
    }

    void theAclsOfATopicThatItsProducerMayCreateNeedConsent() {
        const auto write = acl(u"ana"_s, Operation::Write, u"future"_s);
        const auto needsConsent = [](const QList<client::AclRule>& acls) { // Only a batch carries a harm.
            const auto fix = cluster(acls).findings(u"acl-without-topic"_s).first().fix;
            return fix.change.as<models::access::AlterAcls>() == nullptr;
        };
        QVERIFY(!needsConsent({write}));
        QVERIFY(needsConsent({write, acl(u"ana"_s, Operation::Create, u"kafka-cluster"_s, Resource::Cluster)}));
    }

    void aDenialIsCorrectedUnlessThatStopsAGroup() {
        auto denial = acl(u"ana"_s, Operation::Read, u"ord*"_s);
        denial.permission = client::AclPermission::Deny;
        auto built =
            cluster({denial, acl(u"ana"_s, Operation::Read, u"orders"_s), acl(u"ana"_s, Operation::Read, u"payments"_s),
                     acl(u"ana"_s, Operation::Read, u"billing"_s, Resource::Group)});
        QCOMPARE(idsOf(built), QStringList{u"ineffective-acl:deny"_s});
        auto stopping = built;
        stopping.facts.acls->first().name = u"pay*"_s;
        const Fix refused = findingsOf(stopping).first().fix;
        QVERIFY(!refused.change && refused.sentence.contains(u"billing"));
        QVERIFY(!may(applyFixes(built), u"ana"_s, Operation::Read, u"orders"_s));
    }

    void noFixTakesClusterActionFromWhatMayBeABroker() {
        const auto hasFix = [](const QString& user, const QString& mechanism) {
            auto built = cluster({acl(user, Operation::All, models::access::kClusterName, Resource::Cluster)});
            built.setOnBrokers(u"sasl.mechanism.inter.broker.protocol"_s, mechanism);
            return static_cast<bool>(findingsOf(built).first().fix.change);
        };
        QVERIFY(hasFix(u"ana"_s, u"PLAIN"_s));
        QVERIFY(!hasFix(u"ana"_s, u"SCRAM-SHA-512"_s));
        for (const auto& user : {u"CN=kafka-1"_s, u"ANONYMOUS"_s, u"*"_s})
            QVERIFY(!hasFix(user, u"PLAIN"_s));
    }

    void noFixOpensATopicToEveryone() {
        for (const auto& rule : {acl(u"gone"_s, Operation::Read, u"quiet"_s), acl(u"ana"_s, Operation::All, u"*"_s),
                                 acl(u"app-*"_s, Operation::Read, u"quiet"_s)}) {
            auto built = cluster(
                {rule, acl(u"ben"_s, Operation::Write, u"orders"_s), acl(u"ben"_s, Operation::Read, u"payments"_s)});
            built.setOnBrokers(u"allow.everyone.if.no.acl.found"_s, u"true"_s);
            QVERIFY(!applyFixes(built).nothingWritten(Resource::Topic, u"quiet"_s));
            built.facts.acls->append(acl(u"ben"_s, Operation::Describe, u"*"_s));
            applyFixes(built);
            QVERIFY(!built.facts.acls->contains(rule));
        }
    }

    void noFixOpensTheClusterToEveryone() {
        for (const auto& rule :
             {acl(u"ana"_s, Operation::Alter, models::access::kClusterName, Resource::Cluster),
              acl(u"gone"_s, Operation::Describe, models::access::kClusterName, Resource::Cluster)}) {
            auto built = cluster({rule, acl(u"ben"_s, Operation::Describe, u"*"_s)});
            built.setOnBrokers(u"allow.everyone.if.no.acl.found"_s, u"true"_s);
            QCOMPARE(idsOf(built).size(), 1);
            QVERIFY(!findingsOf(built).first().fix.change);
            built.facts.acls->removeFirst();
            QCOMPARE(idsOf(built), QStringList{u"open-access"_s});
        }
    }

    void aGroupMayHaveAStarInItsName() {
        auto built = cluster({acl(u"ana"_s, Operation::Read, u"etl*"_s, Resource::Group)});
        QCOMPARE(idsOf(built), QStringList{u"ineffective-acl:allow"_s});
        built.group(u"etl*"_s, {{{u"payments"_s, 0}, 0}}, 1);
        QCOMPARE(idsOf(built), QStringList());
    }

    void aListenerMayMapCertificatesToUsers() {
        auto built = cluster({acl(u"web"_s, Operation::Write, u"orders"_s)});
        built.setOnBrokers(u"listener.name.tls.ssl.principal.mapping.rules"_s, u"RULE:^CN=(.*?),.*$/$1/"_s);
        QCOMPARE(idsOf(built), QStringList());
    }

    void aPlugInMayKnowOtherPrincipals() {
        for (const auto& user : {u"web"_s, u"CN=web, O=Shop"_s}) {
            auto built = cluster({acl(user, Operation::Write, u"orders"_s)});
            built.setOnBrokers(u"sasl.enabled.mechanisms"_s, u"SCRAM-SHA-512"_s);
            const auto needsConsent = [&built] { // Only a batch carries a harm.
                return findingsOf(built).first().fix.change.as<models::access::AlterAcls>() == nullptr;
            };
            QVERIFY(!needsConsent());
            built.setOnBrokers(u"principal.builder.class"_s, u"org.example.Principals"_s);
            QVERIFY(needsConsent());
        }
    }

    void aHiddenSettingIsNotTakenForFine() {
        auto built = cluster({});
        const QString name = u"allow.everyone.if.no.acl.found"_s;
        built.facts.brokerSettings->first().entries.insert(name, {.name = name, .value = {}, .synonyms = {}});
        QCOMPARE(models::review::review(built.facts, accessChecks()).gaps.value(0).kind, u"open-access"_s);
    }

    void topicsThatNoAclProtectsAreReported() {
        auto built = cluster({acl(u"ana"_s, Operation::Read, u"orders"_s),
                              acl(u"me"_s, Operation::All, models::access::kClusterName, Resource::Cluster)});
        built.setOnBrokers(u"allow.everyone.if.no.acl.found"_s, u"true"_s);
        QCOMPARE(built.findings(u"open-access"_s).value(0).subjects, (QStringList{u"payments"_s, u"quiet"_s}));
        auto plain = cluster({});
        plain.facts.hasAuthorizer = false;
        QCOMPARE(idsOf(plain), QStringList{u"open-access"_s});
        plain.facts.isLocal = true;
        QCOMPARE(idsOf(plain), QStringList());
    }
};

SAMSA_TEST(AccessReviewTest)
#include "access_test.moc"
