// ACLs that belong to no user or topic, ACLs that match nobody, and data that no ACL protects. An ACL is reported by
// only one check.
#include "models/access/access_reads.h"
#include "models/access/alter_acls.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/review/access_facts.h"
#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;
using client::AclPermission;
using client::AclResource;
using client::AclRule;

namespace {

/// The ACLs that allow something, can match, and are not too wide.
QList<AclRule> ordinaryAcls(const AccessFacts& acls) {
    QList<AclRule> rules = acls.evaluator().rules();
    rules.removeIf([&acls](const AclRule& rule) {
        return rule.permission != AclPermission::Allow || acls.isWide(rule) || !acls.whyIneffective(rule).isEmpty();
    });
    return rules;
}

/// Whether any listener gives a client a plain name in another way than by SCRAM.
bool hasLoginsBesideScram(const Facts& facts) {
    if (!facts.brokerSettings || facts.brokerSettings->isEmpty())
        return true;
    QStringList mechanisms;
    for (const auto& entry : facts.brokerSettings->first().entries)
        if (entry.name.endsWith(u"sasl.enabled.mechanisms"))
            mechanisms += entry.value.value_or(QString()).split(u',');
    return mechanisms.isEmpty() || mechanisms.filter(u"SCRAM-"_s).size() < mechanisms.size();
}

/// Why a principal that is no SCRAM user may well exist. It is empty if the list of users can tell.
QString whyUsersCannotTell(const Facts& facts) {
    const auto mapsCertificates = [](const client::ConfigEntry& entry) { // Each listener can have rules of its own.
        return entry.name.endsWith(u"ssl.principal.mapping.rules") && entry.value != u"DEFAULT"_s;
    };
    if (facts.brokerSettings && !facts.brokerSettings->isEmpty() &&
        std::ranges::any_of(facts.brokerSettings->first().entries, mapsCertificates))
        return Text::tr("certificates are mapped to plain user names");
    if (facts.users && facts.users->isEmpty() && hasLoginsBesideScram(facts))
        return Text::tr("the cluster's logins are kept outside Kafka");
    return {};
}

/// The principals that are neither SCRAM users nor administrators, and that no running group may be.
QSet<QString> principalsWithoutLogin(const Facts& facts, const AccessFacts& acls) {
    QSet<QString> missing;
    for (const auto& principal : acls.evaluator().principals())
        if (access::mayBeScramUser(principal) && !hasWildcards(principal) && !acls.isAdministrator(principal))
            missing.insert(principal);
    for (const auto& user : facts.users.value_or(QList<client::ScramUser>()))
        missing.remove(u"User:"_s + user.name);
    for (const auto& work : missing.isEmpty() ? QList<access::GroupWork>() : acls.work(false))
        for (const auto& principal : access::principalsFor(acls.evaluator(), work))
            missing.remove(principal);
    return missing;
}

Fix deletionOfAcls(const QList<AclRule>& rules) {
    return {Text::tr("Delete %n ACL(s).", nullptr, static_cast<int>(rules.size())), Text::tr("Delete ACLs"),
            access::AlterAcls{{}, rules}};
}

Finding missingUserFinding(const QString& principal, const QList<AclRule>& rules, bool mayLogInOtherwise) {
    Finding finding{.key = principal, .subjects = {principal}};
    finding.sentence = Text::tr("%1 has ACLs, but no login.").arg(access::shown(principal));
    finding.evidence = {Text::tr("Whoever gets a login of this name inherits these rights."), aclTable(rules)};
    finding.fix = deletionOfAcls(rules);
    if (mayLogInOtherwise) {
        finding.doubted = Text::tr("no SCRAM login");
        finding.sentence = Text::tr("%1 has ACLs, but %2.").arg(access::shown(principal), finding.doubted);
        finding.certainty = Certainty::atMost(Text::tr("the brokers also accept logins that Kafka cannot list"));
    }
    return finding;
}

Result<Checked> findAclsWithoutUser(const Facts& facts) {
    if (!facts.acls)
        return std::unexpected(facts.acls.error());
    if (facts.acls->isEmpty())
        return Checked();
    if (!facts.users || !facts.groups)
        return std::unexpected(facts.users ? facts.groups.error() : facts.users.error());
    const AccessFacts acls(facts);
    const auto missing = principalsWithoutLogin(facts, acls);
    if (const QString why = whyUsersCannotTell(facts); !why.isEmpty() && !missing.isEmpty())
        return fail(ErrorCode::Unsupported, {}, why);
    QMap<QString, QList<AclRule>> byPrincipal;
    for (const auto& rule : ordinaryAcls(acls))
        if (missing.contains(rule.principal))
            byPrincipal[rule.principal].append(rule);
    const bool mayLogInOtherwise = hasLoginsBesideScram(facts) || !acls.security().keepsCertificateNames;
    Checked checked;
    for (const auto& [principal, rules] : byPrincipal.asKeyValueRange()) {
        auto& finding = checked.findings.emplaceBack(missingUserFinding(principal, rules, mayLogInOtherwise));
        finding.fix = acls.unlessOpening(finding.fix);
        if (mayLogInOtherwise)
            finding.fix = withLockoutOfUnseenClients(finding.fix);
    }
    return checked;
}

/// Whether the ACL shows that its topics are yet to come. All on an exact name is what a deleted topic leaves behind.
bool expectsTopics(const AclRule& rule) {
    return rule.resource == AclResource::Topic && !access::isWildcard(rule) &&
           (rule.operation == client::AclOperation::Create ||
            (rule.operation == client::AclOperation::All && rule.pattern == client::AclPattern::Prefixed));
}

/// Groups come and go by themselves, so their ACLs are left alone.
QList<AclRule> aclsOfMissingTopics(const Facts& facts, const AccessFacts& acls) {
    QList<AclRule> rules = ordinaryAcls(acls);
    QList<AclRule> creations;
    std::ranges::copy_if(std::as_const(rules), std::back_inserter(creations), expectsTopics);
    QStringList expected;
    for (const auto& topic : facts.metadata.topics)
        expected.append(topic.name);
    std::ranges::transform(creations, std::back_inserter(expected), &AclRule::name);
    expected.sort();
    const access::Evaluator toCome(creations);
    const bool knowsUsers = facts.users && facts.groups && whyUsersCannotTell(facts).isEmpty();
    const auto reported = knowsUsers ? principalsWithoutLogin(facts, acls) : QSet<QString>();
    rules.removeIf([&](const AclRule& rule) {
        return rule.resource != AclResource::Topic || hasWildcards(rule.name) || isInternalTopic(rule.name) ||
               reported.contains(rule.principal) || !access::namesCoveredBy(rule, expected, 1).isEmpty() ||
               (rule.pattern == client::AclPattern::Prefixed && !toCome.nothingWritten(AclResource::Topic, rule.name));
    });
    return rules;
}

Result<Checked> findAclsWithoutTopic(const Facts& facts) {
    if (!facts.acls)
        return std::unexpected(facts.acls.error());
    if (facts.acls->isEmpty())
        return Checked();
    const AccessFacts acls(facts);
    const auto rules = aclsOfMissingTopics(facts, acls);
    if (rules.isEmpty())
        return Checked();
    if (!facts.topicVisibility.isExact())
        return fail(ErrorCode::NotAuthorized, {}, facts.topicVisibility.reason);
    Finding finding;
    for (const auto& rule : rules)
        finding.subjects.append(rule.pattern == client::AclPattern::Prefixed ? QString(rule.name + u'*') : rule.name);
    finding.subjects.removeDuplicates();
    finding.subjects.sort();
    finding.sentence =
        finding.subjects.size() == 1
            ? Text::tr("%1 has ACLs, but matches no topic.").arg(finding.subjects.first())
            : Text::tr("%n name(s) have ACLs, but match no topic.", nullptr, static_cast<int>(finding.subjects.size()));
    finding.evidence = {Text::tr("A new topic with such a name would be open to these principals."), aclTable(rules)};
    finding.fix = deletionOfAcls(rules);
    const auto mayCreateTopic = [&acls](const AclRule& rule) {
        const access::Question question{rule.principal, {}, AclResource::Topic, rule.name};
        return acls.evaluator().allows(question, client::AclOperation::Create);
    };
    if (std::ranges::any_of(rules, mayCreateTopic))
        finding.fix = withLockoutOfUnseenClients(finding.fix);
    return Checked{{finding}};
}

Finding ineffectiveFinding(const QList<AclRule>& rules, const AccessFacts& acls) {
    Finding finding{.subjects = subjectsOfAcls(rules)};
    finding.evidence.table = aclTable(rules);
    finding.evidence.table.columns.append({u"reason"_s, Text::tr("Reason")});
    for (qsizetype i = 0; i < rules.size(); ++i)
        finding.evidence.table.rows[i].cells.append({acls.whyIneffective(rules[i])});
    finding.evidence.headline = Text::tr("Kafka stores such an ACL without complaint, and never applies it.");
    return finding;
}

/// A denial that cannot be corrected stays, because deleting it would hide the gap without closing it.
Fix correctionOfDenials(const QList<AclRule>& denials, const AccessFacts& acls) {
    access::AlterAcls change;
    for (const auto& rule : denials)
        if (const auto corrected = access::admitted(rule, acls.dialectOf(rule))) {
            change.add.append(*corrected);
            change.remove.append(rule);
        }
    const QString byHand = Text::tr("Replace each denial with one that Kafka can match, as its reason says.");
    if (change.add.size() < denials.size())
        return {byHand};
    const access::Evaluator after(acls.evaluator().rules() + change.add, acls.evaluator().settings());
    for (const auto& work : acls.work(false))
        for (const auto& principal : access::principalsFor(acls.evaluator(), work))
            if (!access::mayDo(after, principal, work))
                return {byHand + u' ' + Text::tr("That can stop the running group %1.").arg(access::shown(work.group))};
    return {Text::tr("Correct %n denial(s). The clients that they were meant for are then refused.", nullptr,
                     static_cast<int>(denials.size())),
            Text::tr("Correct ACLs"), change};
}

Result<Checked> findIneffectiveAcls(const Facts& facts) {
    if (!facts.acls)
        return std::unexpected(facts.acls.error());
    const AccessFacts acls(facts);
    QList<AclRule> denials;
    QList<AclRule> grants;
    for (const auto& rule : *facts.acls)
        if (!acls.whyIneffective(rule).isEmpty())
            (rule.permission == AclPermission::Deny ? denials : grants).append(rule);
    Checked checked;
    if (!denials.isEmpty()) {
        auto& finding = checked.findings.emplaceBack(ineffectiveFinding(denials, acls));
        finding.key = u"deny"_s;
        finding.severity = Severity::Severe;
        finding.sentence = Text::tr("%n denial(s) can match no client, so nobody is refused.", nullptr,
                                    static_cast<int>(denials.size()));
        finding.fix = correctionOfDenials(denials, acls);
    }
    if (!grants.isEmpty()) {
        auto& finding = checked.findings.emplaceBack(ineffectiveFinding(grants, acls));
        finding.key = u"allow"_s;
        finding.sentence = Text::tr("%n ACL(s) can match no client, so nobody gains access.", nullptr,
                                    static_cast<int>(grants.size()));
        finding.fix = acls.unlessOpening(deletionOfAcls(grants));
        if (!acls.security().hasOnlyUsers) // Another authorizer or principal builder may match them.
            finding.fix = withLockoutOfUnseenClients(finding.fix);
    }
    return checked;
}

Result<Checked> findOpenAccess(const Facts& facts) {
    Finding finding{.severity = Severity::Moderate};
    if (!facts.hasAuthorizer) {
        finding.sentence = Text::tr("The cluster has no authorizer, so every client may do everything.");
        finding.evidence.headline = Text::tr("Whoever can connect may read and delete every topic.");
        finding.fix.sentence = Text::tr("Set authorizer.class.name on the brokers, and give each client its ACLs.");
        for (const auto& broker : facts.metadata.brokers)
            finding.subjects.append(brokerSubject(broker.id));
        return facts.isLocal ? Checked() : Checked{{finding}};
    }
    if (!facts.acls)
        return std::unexpected(facts.acls.error());
    const AccessFacts acls(facts);
    if (acls.security().allowsEveryone == false)
        return Checked();
    finding.evidence.table.columns = {{u"topic"_s, Text::tr("Topic")}};
    for (const auto& topic : facts.metadata.topics)
        if (!isInternalTopic(topic.name) && acls.evaluator().nothingWritten(AclResource::Topic, topic.name)) {
            finding.subjects.append(topic.name);
            finding.evidence.table.rows.append({topic.name, {{topic.name}}});
        }
    const bool isClusterOpen = acls.evaluator().nothingWritten(AclResource::Cluster, access::kClusterName);
    if (finding.subjects.isEmpty() && !isClusterOpen)
        return Checked();
    if (!acls.security().allowsEveryone)
        return fail(ErrorCode::Unsupported, {}, Text::tr("the brokers do not reveal allow.everyone.if.no.acl.found"));
    finding.sentence =
        isClusterOpen ? Text::tr("Every user may change ACLs and delete topics, because the cluster itself has no ACL.")
                      : Text::tr("Every user may read, write and delete %1.").arg(changes::someOf(finding.subjects));
    if (isClusterOpen)
        finding.subjects.append(access::kClusterName);
    finding.evidence.headline = Text::tr("The brokers allow everyone where no ACL exists.");
    finding.fix.sentence = Text::tr("Give each client its ACLs, and then turn off allow.everyone.if.no.acl.found.");
    return Checked{{finding}};
}

} // namespace

QList<Check> accessChecks() {
    return {{u"wide-access"_s, Area::Access, Text::tr("overly broad access"), findWideAccess},
            {u"open-access"_s, Area::Access, Text::tr("topics that no ACL protects"), findOpenAccess},
            {u"ineffective-acl"_s, Area::Access, Text::tr("ACLs that match nobody"), findIneffectiveAcls},
            {u"acl-without-user"_s, Area::Access, Text::tr("ACLs of missing users"), findAclsWithoutUser},
            {u"acl-without-topic"_s, Area::Access, Text::tr("ACLs of missing topics"), findAclsWithoutTopic}};
}

} // namespace models::review
