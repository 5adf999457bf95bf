#include "models/access/acl_consequences.h"

#include "models/access/access_reads.h"
#include "models/access/acl_doubts.h"
#include "models/access/broker_security.h"
#include "models/access/stopped_groups.h"
#include "models/access/text.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/principal.h"
#include "models/operations/harm.h"
#include "models/providers/provider_admin.h"
#include "models/wire/admin_client.h"

#include <QSet>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclPermission;
using client::AclResource;
using client::AclRule;
using operations::Plan;

namespace {

constexpr int kSentencesMax = 6;

class Consequences {
public:
    Consequences(const AclTransition& change, const AuthorizerSettings& settings, operations::Context& context,
                 Plan& plan)
        : m_change(change)
        , m_before(change.before, settings)
        , m_after(change.after, settings)
        , m_known(readKnownNames(context))
        , m_context(context)
        , m_plan(plan) {}

    void noteReadersWithoutGroup() {
        QStringList readers;
        for (const auto& rule : m_change.added)
            if (rule.permission == AclPermission::Allow && rule.resource == AclResource::Topic &&
                includes(rule, AclOperation::Read) && rule.principal != kAnyUser)
                readers.append(rule.principal);
        readers.removeDuplicates();
        readers.removeIf([this](const QString& principal) { return !groupsOpenTo(m_after, principal).isEmpty(); });
        if (!readers.isEmpty())
            m_plan.warnings.append(missingGroupText(shown(changes::someOf(readers))));
    }

    void noteMissingLogins() {
        const QStringList known =
            m_before.principals() + m_known.principals + QStringList{u"User:"_s + loginUser(m_context)};
        const QSet<QString> familiar(known.begin(), known.end());
        QStringList strangers;
        for (const auto& rule : m_change.added)
            if (rule.permission == AclPermission::Allow && mayBeScramUser(rule.principal) &&
                !hasWildcards(rule.principal) && !familiar.contains(rule.principal))
                strangers.append(rule.principal.sliced(5));
        strangers.removeDuplicates();
        const auto acceptsScram = [this] {
            const LoginListener login = readBrokerSecurity(m_context).login;
            return login.isKnown && !login.mechanisms.isEmpty() && readUsers(m_context).has_value();
        };
        if (!strangers.isEmpty() && (!m_known.principals.isEmpty() || acceptsScram()))
            m_plan.warnings.append(
                Text::tr("The cluster has no SCRAM login for %1. Add one, unless the user logs in another way.")
                    .arg(shown(changes::someOf(strangers))));
    }

    void describeEffects() {
        const auto effects = effectsOf(m_change.before, m_change.after, m_known, m_before.settings());
        m_plan.consequences = sentencesOf(effects, kSentencesMax);
        QMap<QString, bool> loses;
        for (const auto& effect : effects)
            if (!effect.principal.isEmpty())
                loses[effect.principal] |= !effect.gained;
        for (const auto& [principal, isHarmed] : loses.asKeyValueRange())
            m_plan.affected.append({operations::Affected::Kind::User, shown(principal),
                                    isHarmed ? Text::tr("Loses access.") : Text::tr("Gains access."), isHarmed});
        noteUnmatchedPrefixes();
        if (m_plan.consequences.isEmpty())
            m_plan.consequences.append(Text::tr("Nobody's access changes."));
        m_plan.headline = effects.size() <= 1
                              ? m_plan.consequences.first()
                              : Text::tr("This will change what %1 may do.").arg(shown(changes::someOf(loses.keys())));
    }

    /// An ACL for an exact name is judged by that name. Only patterns depend on what the login can list.
    void noteHiddenNames() {
        const auto hasPattern = [all = m_change.added + m_change.removed](AclResource resource) {
            return std::ranges::any_of(all, [resource](const AclRule& rule) {
                return rule.resource == resource && (isWildcard(rule) || rule.pattern == AclPattern::Prefixed);
            });
        };
        const Certainty visible =
            weakest(hasPattern(AclResource::Topic) ? changes::topicVisibility(m_context) : Certainty(),
                    hasPattern(AclResource::Group) ? changes::groupVisibility(m_context) : Certainty());
        if (!visible.isExact())
            m_plan.warnings.append(
                Text::tr("The change may affect more than is listed, because %1.").arg(visible.reason));
    }

    /// Where the brokers allow everyone if no ACL is found, the first ACL for a resource shuts out all others. Returns
    /// whether that may happen.
    bool noteFirstRules() {
        const auto& allowsEveryone = m_before.settings().allowsEveryone;
        const QString resources = allowsEveryone == false ? QString() : onlyCoveredBy(m_change.added, m_before);
        if (resources.isEmpty())
            return false;
        m_plan.warnings.append(
            (allowsEveryone ? Text::tr("This is the first ACL for %1. The brokers allow everyone only where no ACL "
                                       "exists, so everyone else loses access, except super users.")
                            : Text::tr("This is the first ACL for %1. If the brokers run with "
                                       "allow.everyone.if.no.acl.found=true, everyone else loses access."))
                .arg(resources));
        return true;
    }

    void noteLastRules() {
        const auto& allowsEveryone = m_before.settings().allowsEveryone;
        const QString resources = allowsEveryone == false ? QString() : onlyCoveredBy(m_change.removed, m_after);
        if (resources.isEmpty())
            return;
        m_plan.warnings.append((allowsEveryone
                                    ? Text::tr("This is the last ACL for %1. The brokers allow everyone where no ACL "
                                               "exists, so everyone gains access.")
                                    : Text::tr("This is the last ACL for %1. If the brokers run with "
                                               "allow.everyone.if.no.acl.found=true, everyone gains access."))
                                   .arg(resources));
    }

    void noteRunningGroups(bool shutsOutOthers) {
        QStringList suspects;
        const auto suspect = [&suspects](const QList<AclRule>& rules, AclPermission permission) {
            for (const auto& rule : rules)
                if (rule.permission == permission &&
                    (rule.resource == AclResource::Topic || rule.resource == AclResource::Group) &&
                    (includes(rule, AclOperation::Read) || includes(rule, AclOperation::Describe)))
                    suspects.append(hasWildcards(rule.principal) ? kAnyUser : rule.principal);
        };
        suspect(m_change.removed, AclPermission::Allow);
        suspect(m_change.added, AclPermission::Deny);
        if (shutsOutOthers)
            suspects.append(kAnyUser);
        suspects.removeDuplicates();
        if (!suspects.isEmpty())
            noteStoppedGroups(m_before, m_after, suspects, m_context, m_plan);
    }

    /// Adds a harm if the login takes away its own permission to change ACLs.
    void noteLockOut() {
        const QString user = changes::principalOf(m_context.cluster().config);
        const Question question{u"User:"_s + user, {}, AclResource::Cluster, kClusterName};
        if (user.isEmpty() || !m_before.allows(question, AclOperation::Alter) ||
            m_after.allows(question, AclOperation::Alter))
            return;
        m_plan.harms.append({operations::HarmKind::Lockout,
                             Text::tr("You are connected as %1 and would lose permission to change ACLs, unless that "
                                      "is a super user.")
                                 .arg(shown(question.principal))});
        m_plan.undoText = Text::tr("Only a super user, or another user who may change ACLs, can undo this.");
        m_plan.safety = operations::Safety::Destructive; // The user may have no way back.
    }

private:
    void noteUnmatchedPrefixes() {
        QStringList unmatched;
        for (const auto& rule : m_change.added)
            if ((rule.resource == AclResource::Topic || rule.resource == AclResource::Group) &&
                rule.pattern == AclPattern::Prefixed && namesCoveredBy(rule, m_known.of(rule.resource), 1).isEmpty())
                unmatched.append(resourceText(rule));
        unmatched.removeDuplicates();
        if (!unmatched.isEmpty())
            m_plan.consequences.append(Text::tr("No existing resource matches %1.").arg(changes::someOf(unmatched)));
    }

    /// Words the resources of those rules that cover a name for which `others` has no ACL.
    [[nodiscard]] QString onlyCoveredBy(const QList<AclRule>& rules, const Evaluator& others) const {
        QSet<QString> seen;
        QStringList resources;
        for (const auto& rule : rules) {
            const QString text = resourceText(rule);
            if (seen.contains(text))
                continue;
            seen.insert(text);
            const bool isPattern = rule.pattern != AclPattern::Literal || isWildcard(rule);
            if (std::ranges::any_of(isPattern ? namesCoveredBy(rule, m_known.of(rule.resource))
                                              : QStringList{rule.name},
                                    [&](const QString& name) { return others.nothingWritten(rule.resource, name); }))
                resources.append(text);
        }
        return changes::someOf(resources);
    }

    const AclTransition& m_change;
    Evaluator m_before;
    Evaluator m_after;
    KnownNames m_known;
    operations::Context& m_context;
    Plan& m_plan;
};

} // namespace

KnownNames readKnownNames(operations::Context& context) {
    KnownNames known;
    for (const auto& topic : changes::metadataOf(context).value_or(client::ClusterMetadata()).topics)
        known.topics.append(topic.name);
    if (const auto admin = context.backend<wire::AdminClient>())
        for (const auto& group : (*admin)->groups().value_or(QList<client::GroupListing>()))
            known.groups.append(group.id);
    for (const auto& user : readUsers(context).value_or(QList<client::ScramUser>()))
        known.principals.append(u"User:"_s + user.name);
    known.topics.sort();
    known.groups.sort();
    return known;
}

Result<void> describeConsequences(const AclTransition& change, bool warnsOfClients, operations::Context& context,
                                  Plan& plan) {
    const auto settings = TRY(readAuthorizerSettings(context, change.before + change.added));
    Consequences consequences(change, settings, context, plan);
    if (warnsOfClients) {
        consequences.noteReadersWithoutGroup();
        consequences.noteMissingLogins();
    }
    consequences.describeEffects();
    consequences.noteHiddenNames();
    consequences.noteRunningGroups(consequences.noteFirstRules());
    consequences.noteLastRules();
    if (providers::providerOf(context).name().isEmpty()) // A provider's token keeps the right to change ACLs.
        consequences.noteLockOut();
    return {};
}

} // namespace models::access
