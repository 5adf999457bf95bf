#include "models/providers/provider_admin_acls.h"

#include "embedded-broker/security/authorizer.h"
#include "models/base/names.h"
#include "models/operations/shell_text.h"
#include "models/providers/provider_admin_text.h"

#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace models::providers {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclResource;
using client::AclRule;

namespace {

using RuleSet = std::set<AclRule>;

/// Whether it is a name, or a prefix with a star after it.
bool isNameOrPrefix(const QString& pattern) {
    return !hasWildcards(QStringView(pattern).chopped(pattern.endsWith(u'*') ? 1 : 0));
}

QStringList namesMatching(const QString& pattern, QStringList names) {
    names.removeIf([&pattern](const QString& name) { return !matchesGlob(pattern, name); });
    return names;
}

/// The operations are those that Aiven's documentation lists for each permission.
RuleSet grantsOf(const SimpleAcl& acl, const AclState& state) {
    const bool admin = acl.permission == u"admin";
    const bool reads = admin || acl.permission == u"read" || acl.permission == u"readwrite";
    const bool writes = admin || acl.permission == u"write" || acl.permission == u"readwrite";
    const auto users =
        acl.user == u"*" || !hasWildcards(acl.user) ? QStringList{acl.user} : namesMatching(acl.user, state.users);
    const auto topics = isNameOrPrefix(acl.topic) ? QStringList{acl.topic} : namesMatching(acl.topic, state.topics);
    RuleSet rules;
    for (const auto& user : users) {
        const auto grant = [&](AclResource resource, const QString& name, const QList<AclOperation>& operations) {
            const bool prefixed = name.size() > 1 && name.endsWith(u'*');
            for (const auto operation : operations)
                rules.insert({resource, prefixed ? name.chopped(1) : name,
                              prefixed ? AclPattern::Prefixed : AclPattern::Literal, u"User:"_s + user, u"*"_s,
                              operation, client::AclPermission::Allow});
        };
        using enum AclOperation;
        for (const auto& topic : topics) {
            if (reads)
                grant(AclResource::Topic, topic, {Read, Describe});
            if (writes)
                grant(AclResource::Topic, topic, {Write, Describe});
            if (admin)
                grant(AclResource::Topic, topic, {Delete, Alter, DescribeConfigs, AlterConfigs});
        }
        if (reads)
            grant(AclResource::Group, u"*"_s, {Read, Describe, Delete});
        if (writes)
            grant(AclResource::TransactionalId, u"*"_s, {Write, Describe});
        if (admin)
            grant(AclResource::Cluster, u"kafka-cluster"_s, {Create});
    }
    return rules;
}

RuleSet effectiveSet(const AclState& state) {
    RuleSet rules;
    for (auto rule : state.stored.native) {
        rule.isGlob = true;
        rules.insert(rule);
    }
    for (const auto& acl : state.stored.simple)
        rules.merge(grantsOf(acl, state));
    return rules;
}

/// Whether the rules that differ from this one only in their operation allow its operation too.
bool isImplied(const RuleSet& rules, const AclRule& rule) {
    namespace security = broker::security;
    const auto type = static_cast<security::ResourceType>(rule.resource);
    const std::string all(security::kWildcard);
    security::AclSet acls;
    for (const auto operation : security::operationsOf(type)) {
        AclRule sibling = rule;
        sibling.operation = static_cast<AclOperation>(operation);
        if (rules.contains(sibling))
            acls.add({{static_cast<std::uint8_t>(operation)}},
                     {type, all, security::PatternType::Literal, all, all, operation, security::Permission::Allow});
    }
    return security::Authorizer(security::Authorizer::Options())
        .authorize(acls, all, all, static_cast<security::Operation>(rule.operation), type, all);
}

QString grantCommand(const QString& verb, const SimpleAcl& acl) {
    return operations::shellLine(
        {u"samsa"_s, u"acl"_s, verb, acl.user, u"--topic"_s, acl.topic, u"--grant"_s, acl.permission});
}

/// A simple ACL without a permission for the user and the topics of a rule, if one can name exactly those.
std::optional<SimpleAcl> simpleTargetOf(const AclRule& rule) {
    const QString user = rule.principal.mid(5);
    const bool prefixed = rule.pattern == AclPattern::Prefixed;
    if (rule.resource != AclResource::Topic || rule.permission != client::AclPermission::Allow || rule.host != u"*" ||
        !rule.principal.startsWith(u"User:") || (user != u"*" && hasWildcards(user)) ||
        (hasWildcards(rule.name) && (prefixed || rule.name != u"*")))
        return std::nullopt;
    return SimpleAcl{user, prefixed ? rule.name + u'*' : rule.name, {}};
}

std::unexpected<Error> wouldGrantMore(const QString& provider, const QList<AclRule>& open) {
    for (const auto& rule : open)
        if (auto acl = simpleTargetOf(rule)) {
            const auto asks = [&](AclOperation operation) {
                AclRule other = rule;
                other.operation = operation;
                return open.contains(other);
            };
            const bool writes = asks(AclOperation::Write);
            acl->permission = !writes ? u"read"_s : asks(AclOperation::Read) ? u"readwrite"_s : u"write"_s;
            return fail(ErrorCode::Refused, {},
                        AdminText::tr("%1 has only its own ACLs, and they would grant more than was asked: read also "
                                      "covers every consumer group, and write every transactional ID. If that is "
                                      "acceptable, add one of them: %2")
                            .arg(provider, grantCommand(u"add"_s, *acl)));
        }
    return fail(ErrorCode::Unsupported, {},
                AdminText::tr("%1 has only its own ACLs, which allow a user to read, write or administer topics from "
                              "any host. They cannot express this ACL.")
                    .arg(provider));
}

/// Adds the simple ACLs that grant `wanted` and nothing beyond `allowed`.
Result<void> addAsSimple(const QString& provider, const QList<AclRule>& wanted, const RuleSet& allowed, AclState& state,
                         AclDecision& decision) {
    RuleSet granted = effectiveSet(state);
    for (const auto& rule : wanted) {
        auto acl = simpleTargetOf(rule);
        if (!acl || granted.contains(rule))
            continue;
        for (const auto& permission : {u"admin"_s, u"readwrite"_s, u"read"_s, u"write"_s}) {
            acl->permission = permission;
            RuleSet grants = grantsOf(*acl, state);
            if (!grants.contains(rule) ||
                !std::ranges::all_of(grants, [&allowed](const AclRule& each) { return isImplied(allowed, each); }))
                continue;
            granted.merge(grants);
            decision.add.simple.append(*acl);
            state.stored.simple.append(*acl);
            break;
        }
    }
    auto open = wanted;
    open.removeIf([&granted](const AclRule& rule) { return granted.contains(rule); });
    if (!open.isEmpty())
        return wouldGrantMore(provider, open);
    return {};
}

Result<void> checkSimpleAcl(const SimpleAcl& acl) {
    static const QRegularExpression name(u"\\A[-._*?A-Za-z0-9]+\\z"_s);
    if (!name.match(acl.user).hasMatch() || !name.match(acl.topic).hasMatch())
        return fail(ErrorCode::Invalid, {},
                    AdminText::tr("the user and the topic consist of letters, digits, '.', '_', '-' and the wildcards "
                                  "* and ?"));
    if (!simplePermissions().contains(acl.permission))
        return fail(ErrorCode::Invalid, {}, AdminText::tr("the permission is read, write, readwrite or admin"));
    return {};
}

} // namespace

QStringList simplePermissions() {
    return {u"read"_s, u"write"_s, u"readwrite"_s, u"admin"_s};
}

QString simpleAclText(const SimpleAcl& acl) {
    return AdminText::tr("%1 for %2 on %3", "permission, user, topic").arg(acl.permission, acl.user, acl.topic);
}

bool hasKafkaPatterns(const SimpleAcl& acl) {
    return (acl.user == u"*" || !hasWildcards(acl.user)) && isNameOrPrefix(acl.topic);
}

QList<AclRule> effectiveRules(const AclState& state) {
    const RuleSet rules = effectiveSet(state);
    return {rules.begin(), rules.end()};
}

Result<AclDecision> decideAclChange(const QString& provider, bool hasNative, const AclState& state, const AclSet& add,
                                    const AclSet& remove) {
    AclDecision decision;
    decision.before = effectiveRules(state);
    AclState next = state;
    for (const auto& acl : remove.simple) {
        if (!state.stored.simple.contains(acl))
            return fail(ErrorCode::NotFound, {}, AdminText::tr("%1 has no ACL “%2”").arg(provider, simpleAclText(acl)));
        if (next.stored.simple.removeAll(acl) > 0)
            decision.remove.simple.append(acl);
    }
    for (const auto& acl : add.simple) {
        TRY(checkSimpleAcl(acl));
        if (next.stored.simple.contains(acl))
            continue;
        next.stored.simple.append(acl);
        decision.add.simple.append(acl);
    }

    // From here on, the effective ACLs may change only by the Kafka ACLs that were named.
    RuleSet kept = effectiveSet(next);
    RuleSet fromSimple;
    for (const auto& rule : remove.native) {
        kept.erase(rule);
        if (next.stored.native.removeAll(rule) > 0)
            decision.remove.native.append(rule);
        else if (!decision.remove.native.contains(rule))
            fromSimple.insert(rule);
    }
    QList<SimpleAcl> implied;
    for (const auto& acl : std::as_const(next.stored.simple))
        if (!implied.contains(acl) && std::ranges::any_of(grantsOf(acl, next), [&fromSimple](const AclRule& rule) {
                return fromSimple.contains(rule);
            }))
            implied.append(acl);
    next.stored.simple.removeIf([&implied](const SimpleAcl& acl) { return implied.contains(acl); });
    decision.remove.simple += implied;

    if (hasNative) {
        for (const auto& rule : add.native)
            if (!next.stored.native.contains(rule)) {
                next.stored.native.append(rule);
                decision.add.native.append(rule);
            }
    } else {
        RuleSet allowed = kept;
        allowed.insert(add.native.begin(), add.native.end());
        TRY(addAsSimple(provider, add.native, allowed, next, decision));
    }

    const RuleSet after = effectiveSet(next);
    for (const auto& acl : std::as_const(implied)) {
        const auto isLost = [&](const AclRule& rule) { return kept.contains(rule) && !after.contains(rule); };
        if (!hasKafkaPatterns(acl) || next.stored.simple.contains(acl) ||
            std::ranges::any_of(grantsOf(acl, next), isLost))
            return fail(ErrorCode::Refused, {},
                        AdminText::tr("it is part of %1's ACL “%2”, which grants more and can only be deleted as a "
                                      "whole: %3")
                            .arg(provider, simpleAclText(acl), grantCommand(u"remove"_s, acl)));
    }
    decision.after = {after.begin(), after.end()};
    return decision;
}

} // namespace models::providers
