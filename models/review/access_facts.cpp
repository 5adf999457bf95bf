#include "models/review/access_facts.h"

#include "models/access/alter_acls.h"
#include "models/changes/batch_change.h"
#include "models/operations/harm.h"
#include "models/review/text.h"

#include <set>

namespace models::review {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;
using client::AclRule;

namespace {

access::BrokerSecurity securityOf(const Facts& facts) {
    const bool isKnown = facts.brokerSettings && !facts.brokerSettings->isEmpty();
    return access::brokerSecurityIn(
        isKnown ? facts.brokerSettings->first().entries.values() : QList<client::ConfigEntry>(), {}, {});
}

bool allowsAnyOf(const AclRule& rule, const QList<AclOperation>& operations) {
    return std::ranges::any_of(operations, [&rule](AclOperation each) { return access::includes(rule, each); });
}

} // namespace

AccessFacts::AccessFacts(const Facts& facts)
    : m_facts(facts)
    , m_security(securityOf(facts))
    , m_evaluator(*facts.acls,
                  {m_security.superUsers.value_or(QStringList()), m_security.allowsEveryone, facts.honorsSubnets}) {
    for (const auto& principal : m_evaluator.settings().superUsers)
        m_administrators.insert(principal);
    if (!facts.login.isEmpty())
        m_administrators.insert(u"User:"_s + facts.login);
    for (const auto& rule : *facts.acls)
        if (rule.operation == AclOperation::ClusterAction && rule.permission == client::AclPermission::Allow &&
            rule.principal != access::kAnyUser)
            m_administrators.insert(rule.principal);
    for (const auto& topic : facts.metadata.topics)
        m_topics.append(topic.name);
    m_topics.sort();
    for (const auto& group : facts.groups.value_or(QList<GroupFacts>()))
        m_groups.insert(group.listing.id);
}

access::AclDialect AccessFacts::dialectOf(const AclRule& rule) const {
    return {m_facts.honorsSubnets, rule.isGlob, m_security.hasOnlyUsers, m_security.keepsCertificateNames};
}

QString AccessFacts::whyIneffective(AclRule rule) const {
    rule.operation = AclOperation::All;
    if (rule.resource == AclResource::Group && m_groups.contains(rule.name)) // A group ID may have stars and spaces.
        rule.name = u"group"_s;
    return access::whyIneffective(rule, dialectOf(rule));
}

bool AccessFacts::isWide(const AclRule& rule) const {
    using enum AclOperation;
    if (rule.permission != client::AclPermission::Allow || isAdministrator(rule.principal))
        return false;
    const bool isForAnyone =
        (rule.principal == access::kAnyUser || rule.principal == u"User:ANONYMOUS") && rule.host == access::kWildcard;
    const bool isForAllTopics = rule.resource == AclResource::Topic && access::isWildcard(rule);
    const bool isTooMuch =
        (isForAllTopics && allowsAnyOf(rule, {Read, Write, Delete, Alter, AlterConfigs})) ||
        // Delete alone is not reported, because Aiven and OVHcloud give it to every reader.
        (rule.resource == AclResource::Group && access::isWildcard(rule) && rule.operation == All) ||
        (rule.resource == AclResource::Cluster && allowsAnyOf(rule, {Alter, AlterConfigs, Delete})) ||
        (isForAnyone && rule.resource != AclResource::TransactionalId &&
         allowsAnyOf(rule, {Write, Delete, Alter, AlterConfigs, ClusterAction}));
    return isTooMuch && whyIneffective(rule).isEmpty();
}

bool AccessFacts::mayBeBroker(const QString& principal) const {
    if (!m_facts.users || !m_facts.brokerSettings || m_facts.brokerSettings->isEmpty())
        return true;
    const auto usesScram = [this](const QString& name) { return m_facts.brokerSetting(name).startsWith(u"SCRAM-"); };
    const auto isIt = [&principal](const client::ScramUser& user) { return principal == u"User:"_s + user.name; };
    return std::ranges::none_of(*m_facts.users, isIt) || usesScram(u"sasl.mechanism.inter.broker.protocol"_s) ||
           usesScram(u"sasl.mechanism.controller.protocol"_s);
}

Fix AccessFacts::unlessOpening(const Fix& fix) const {
    const auto* change = fix.change.as<access::AlterAcls>();
    if (change == nullptr || m_security.allowsEveryone == false)
        return fix;
    const std::set<AclRule> removed(change->remove.begin(), change->remove.end());
    const access::Evaluator added(change->add);
    const auto staysClosed = [&](AclResource resource, const QString& name) {
        return !added.nothingWritten(resource, name) ||
               std::ranges::any_of(m_evaluator.relevantRules({{}, {}, resource, name}),
                                   [&](int place) { return !removed.contains(m_evaluator.rules()[place]); });
    };
    const QString advice = Text::tr("Give %1 other ACLs before you delete these. Where none is left, "
                                    "allow.everyone.if.no.acl.found can let everyone in.");
    const bool allTopicsStayClosed = staysClosed(AclResource::Topic, access::kWildcard);
    for (const auto& rule : removed) {
        if (access::covers(rule, AclResource::Cluster, access::kClusterName) &&
            !staysClosed(AclResource::Cluster, access::kClusterName))
            return {advice.arg(access::resourceText(rule))};
        if (rule.resource != AclResource::Topic || allTopicsStayClosed)
            continue;
        for (const auto& topic : access::namesCoveredBy(rule, m_topics))
            if (!staysClosed(AclResource::Topic, topic))
                return {advice.arg(topic)};
    }
    return fix;
}

QList<access::GroupWork> AccessFacts::work(bool withStopped) const {
    QList<access::GroupWork> all;
    for (const auto& group : m_facts.groups.value_or(QList<GroupFacts>())) {
        client::GroupDescription description;
        description.id = group.listing.id;
        description.members = group.members;
        if (group.members.isEmpty() && (withStopped || group.isCommitting))
            description.members.emplaceBack();
        for (auto& member : description.members)
            if (member.assignment.isEmpty())
                member.assignment = group.commits.keys();
        all += access::workOf(description);
    }
    return all;
}

Fix withLockoutOfUnseenClients(Fix fix) {
    const QString harm = Text::tr("A producer, a tool or a consumer without a group may rely on these ACLs, and would "
                                  "be refused. Kafka does not report such clients.");
    if (fix.change)
        fix.change = changes::makeHarmfulBatch({fix.change}, {operations::HarmKind::Lockout, harm});
    return fix;
}

PlainTable aclTable(const QList<AclRule>& rules) {
    PlainTable table{{{u"acl"_s, Text::tr("ACL")}}};
    for (const auto& rule : rules)
        table.rows.append({QString::number(table.rows.size()), {{access::sentenceOf(rule)}}});
    return table;
}

QStringList subjectsOfAcls(const QList<AclRule>& rules) {
    QStringList subjects;
    for (const auto& rule : rules)
        subjects.append(rule.principal);
    for (const auto& rule : rules)
        if (rule.pattern == client::AclPattern::Literal && !access::isWildcard(rule) &&
            rule.resource != AclResource::Cluster)
            subjects.append(rule.name);
    subjects.removeDuplicates();
    return subjects;
}

} // namespace models::review
