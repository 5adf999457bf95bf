#include "models/access/acl_consequences.h"

#include "models/access/access_reads.h"
#include "models/access/acl_doubts.h"
#include "models/access/broker_security.h"
#include "models/access/stopped_groups.h"
#include "models/access/text.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/principal.h"
#include "models/client/token_settings.h"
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
using operations::HarmKind;
using operations::Plan;

namespace {

constexpr int kSentencesMax = 6;

QString resourcesText(const QList<AclRule>& rules) {
    QStringList texts;
    std::ranges::transform(rules, std::back_inserter(texts), resourceText);
    return changes::someOf(texts);
}

/// It is empty if the connection logs in under a name that is not known.
QString ownPrincipal(const client::ClientConfig& config) {
    if (const QString user = changes::principalOf(config); !user.isEmpty())
        return u"User:"_s + user;
    return client::mechanismOf(config).isEmpty() ? u"User:ANONYMOUS"_s : QString();
}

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
        const QStringList known = m_before.principals() + m_known.principals + m_change.newPrincipals +
                                  QStringList{u"User:"_s + loginUser(m_context)};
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

    /// Whether the effect is a gain on nothing but what the added ACLs spell out. A prefix that covers an existing
    /// topic says more than its row.
    [[nodiscard]] bool isLiteral(const Effect& effect) const {
        const auto isSpelledOut = [&](const QString& name) {
            return std::ranges::any_of(m_change.added, [&](const AclRule& rule) {
                const QString spelled = rule.pattern == AclPattern::Prefixed ? QString(rule.name + u'*') : rule.name;
                return rule.principal == effect.principal && rule.resource == effect.resource && spelled == name;
            });
        };
        return effect.gained && !effect.names.isEmpty() && effect.count <= effect.names.size() &&
               std::ranges::all_of(effect.names, isSpelledOut);
    }

    void describeEffects() {
        const auto effects = effectsOf(m_change.before, m_change.after, m_known, m_before.settings());
        const bool repeatsRows =
            effects.size() > 1 && std::ranges::all_of(effects, [this](const Effect& each) { return isLiteral(each); });
        const QStringList sentences = sentencesOf(effects, kSentencesMax);
        m_plan.consequences = repeatsRows ? QStringList() : sentences;
        if (repeatsRows)
            m_plan.details += sentences;
        QMap<QString, bool> loses;
        for (const auto& effect : effects)
            if (!effect.principal.isEmpty())
                loses[effect.principal] |= !effect.gained;
        for (const auto& [principal, isHarmed] : loses.asKeyValueRange())
            m_plan.affected.append({operations::Affected::Kind::User, shown(principal),
                                    isHarmed ? Text::tr("Loses access.") : Text::tr("Gains access."), isHarmed});
        noteUnmatchedPrefixes();
        if (m_plan.consequences.isEmpty() && !repeatsRows)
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

    /// Where the brokers allow everyone if no ACL is found, the first ACL for a resource shuts out all others. Apache
    /// Kafka hides that setting. It is then a harm only if brokers and administrators, or running groups, are at stake.
    void noteFirstRules() {
        const auto first = onlyCovering(m_change.added, m_before);
        const bool stopsGroups = noteRunningGroups(!first.isEmpty());
        if (first.isEmpty())
            return;
        const bool isKnown = m_before.settings().allowsEveryone.has_value();
        const QString text =
            isKnown ? Text::tr("This is the first ACL for %1. The brokers allow everyone only where no ACL exists, so "
                               "everyone else loses access, except super users.")
                    : Text::tr("This is the first ACL for %1. If the brokers run with "
                               "allow.everyone.if.no.acl.found=true, everyone else loses access.");
        const bool isHarm =
            stopsGroups ||
            (isKnown ? guardsData(first) : std::ranges::count(first, AclResource::Cluster, &AclRule::resource) > 0);
        note(text.arg(resourcesText(first)), HarmKind::Lockout, isHarm);
    }

    void noteLastRules() {
        const auto last = onlyCovering(m_change.removed, m_after);
        if (last.isEmpty())
            return;
        const QString text = m_before.settings().allowsEveryone
                                 ? Text::tr("This is the last ACL for %1. The brokers allow everyone where no ACL "
                                            "exists, so everyone gains access.")
                                 : Text::tr("This is the last ACL for %1. If the brokers run with "
                                            "allow.everyone.if.no.acl.found=true, everyone gains access.");
        note(text.arg(resourcesText(last)), HarmKind::Leak, guardsData(last));
    }

    /// Adds a harm if the login takes away its own permission to change ACLs. The address under which the brokers see
    /// it is not known, so it may be any that an ACL names.
    void noteLockOut() {
        const QString principal = ownPrincipal(m_context.cluster().config);
        if (principal.isEmpty())
            return;
        const Question question{principal, {}, AclResource::Cluster, kClusterName};
        QStringList hosts{QString()};
        for (const auto* evaluator : {&m_before, &m_after})
            hosts += evaluator->decide(question, AclOperation::Alter).hostsThatDiffer;
        hosts.removeDuplicates();
        hosts.removeIf([&](const QString& host) {
            const Question fromHost{principal, host, question.resource, question.name};
            return !m_before.allows(fromHost, AclOperation::Alter) || m_after.allows(fromHost, AclOperation::Alter);
        });
        if (hosts.isEmpty())
            return;
        const QString who = hosts.first().isEmpty()
                                ? Text::tr("You are connected as %1 and would lose permission to change ACLs, unless "
                                           "that is a super user.")
                                      .arg(shown(principal))
                                : Text::tr("You are connected as %1 and would lose permission to change ACLs from %2, "
                                           "unless that is a super user.")
                                      .arg(shown(principal), shown(changes::someOf(hosts)));
        m_plan.harms.append({HarmKind::Lockout, who});
        m_plan.undoText = Text::tr("Only a super user, or another user who may change ACLs, can undo this.");
        m_plan.safety = operations::Safety::Destructive; // The user may have no way back.
    }

private:
    /// An undo only brings back what was there, so it is warned of but never refused.
    void note(const QString& text, HarmKind kind, bool isHarm) {
        if (isHarm && !m_change.isUndo)
            m_plan.harms.append({kind, text});
        else
            m_plan.warnings.append(text);
    }

    /// Returns whether any group can stop.
    bool noteRunningGroups(bool shutsOutOthers) {
        QStringList suspects;
        const auto suspect = [&suspects](const QList<AclRule>& rules, AclPermission permission) {
            for (const auto& rule : rules)
                if (rule.permission == permission &&
                    (rule.resource == AclResource::Topic || rule.resource == AclResource::Group) &&
                    (includes(rule, AclOperation::Read) || includes(rule, AclOperation::Write) ||
                     includes(rule, AclOperation::Describe)))
                    suspects.append(hasWildcards(rule.principal) ? kAnyUser : rule.principal);
        };
        suspect(m_change.removed, AclPermission::Allow);
        suspect(m_change.added, AclPermission::Deny);
        if (shutsOutOthers)
            suspects.append(kAnyUser);
        suspects.removeDuplicates();
        if (!suspects.isEmpty())
            noteStoppedGroups(m_before, m_after, suspects, m_context, m_plan);
        return std::ranges::count(m_plan.affected, operations::Affected::Kind::Group, &operations::Affected::kind) > 0;
    }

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

    /// One rule for each pattern that covers a name for which `others` has no ACL. The list is empty where that cannot
    /// matter, because the brokers are known to deny by default.
    [[nodiscard]] QList<AclRule> onlyCovering(const QList<AclRule>& rules, const Evaluator& others) const {
        if (others.settings().allowsEveryone == false)
            return {};
        QSet<QString> seen;
        QList<AclRule> found;
        for (const auto& rule : rules) {
            const QString text = resourceText(rule);
            if (seen.contains(text))
                continue;
            seen.insert(text);
            const bool isPattern = rule.pattern != AclPattern::Literal || isWildcard(rule);
            if (std::ranges::any_of(isPattern ? namesCoveredBy(rule, m_known.of(rule.resource))
                                              : QStringList{rule.name},
                                    [&](const QString& name) { return others.nothingWritten(rule.resource, name); }))
                found.append(rule);
        }
        return found;
    }

    /// Whether one of the rules is for the cluster, or for a topic that may exist.
    [[nodiscard]] bool guardsData(const QList<AclRule>& rules) const {
        return std::ranges::any_of(rules, [this](const AclRule& rule) {
            return rule.resource == AclResource::Cluster ||
                   (rule.resource == AclResource::Topic && (!namesCoveredBy(rule, m_known.topics, 1).isEmpty() ||
                                                            !changes::topicVisibility(m_context).isExact()));
        });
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
    consequences.noteFirstRules();
    consequences.noteLastRules();
    if (providers::providerOf(context).name().isEmpty()) // A provider's token keeps the right to change ACLs.
        consequences.noteLockOut();
    return {};
}

} // namespace models::access
