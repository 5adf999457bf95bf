// ACLs and quotas.
#include "models/access/alter_acls.h"
#include "models/access/broker_security.h"
#include "models/changes/principal.h"
#include "models/maintenance/alter_quota.h"
#include "models/maintenance/quotas.h"
#include "models/state/comparison.h"
#include "models/state/text.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

/// One line for ACLs that differ only in their operation.
Difference differenceOfAcls(const QList<client::AclRule>& rules, bool isDeclared) {
    const client::AclRule& first = rules.first();
    QStringList operations;
    for (const auto& rule : rules)
        operations.append(access::nameOf(rule.operation));
    QString grant = (first.permission == client::AclPermission::Deny ? Text::tr("Deny %1") : Text::tr("Allow %1"))
                        .arg(operations.join(u", "));
    if (first.host != access::kWildcard)
        grant = Text::tr("%1 from %2").arg(grant, first.host);
    return {.action = Difference::Action::Create,
            .kind = Kind::Acls,
            .name = first.principal,
            .property = access::resourceText(first),
            .actual = isDeclared ? QString() : grant,
            .declared = isDeclared ? grant : QString(),
            .acl = first};
}

/// The rules of `these` that `those` lacks.
QList<client::AclRule> managedRulesOnlyIn(const Comparison& comparison, QList<client::AclRule> these,
                                          QList<client::AclRule> those) {
    std::sort(those.begin(), those.end());
    these.removeIf([&](const client::AclRule& rule) {
        return !comparison.manages(rule) || std::binary_search(those.cbegin(), those.cend(), rule);
    });
    return these;
}

void warnOfOwnAccess(Comparison& comparison, const access::AlterAcls& change) {
    const QString login = changes::principalOf(comparison.context.cluster().config);
    const QString principal = u"User:"_s + (login.isEmpty() ? u"ANONYMOUS"_s : login);
    QStringList resources;
    const auto collect = [&](const QList<client::AclRule>& rules, client::AclPermission permission) {
        for (const auto& rule : rules)
            if (rule.permission == permission && (rule.principal == principal || rule.principal == access::kAnyUser))
                resources.append(access::resourceText(rule));
    };
    collect(change.remove, client::AclPermission::Allow);
    collect(change.add, client::AclPermission::Deny);
    if (!resources.isEmpty())
        comparison
            .adaptations[Text::tr("The login that you are using loses access to %1, unless it is a super user.")] +=
            resources;
}

/// Returns the rules that can match. The others are not corrected, because the cluster would then never equal the file.
Result<QList<client::AclRule>> withoutIneffective(Comparison& comparison, QList<client::AclRule> rules) {
    if (rules.isEmpty())
        return rules;
    const auto dialect = TRY(access::readAclDialect(comparison.context, rules));
    rules.removeIf([&](const client::AclRule& rule) {
        const QString why = access::whyIneffective(rule, dialect);
        // Without a denial, the other ACLs would give more access than the file means to.
        const QString skipped = rule.permission == client::AclPermission::Deny
                                    ? QString()
                                    : Text::tr("These ACLs would match nobody here, and are skipped: %1.");
        if (!why.isEmpty())
            comparison.impossible(differenceOfAcls({rule}, true), Text::tr("This ACL cannot work: %1.").arg(why),
                                  skipped, access::sentenceOf(rule));
        return !why.isEmpty();
    });
    return rules;
}

} // namespace

Result<void> compareAcls(Comparison& comparison) {
    const auto& declared = *comparison.declared.acls;
    const auto actual = comparison.actual.state.acls.value_or(QList<client::AclRule>());
    access::AlterAcls change{managedRulesOnlyIn(comparison, declared, actual), {}};
    if (!comparison.actual.state.acls) {
        if (const auto count = static_cast<int>(change.add.size()); count > 0)
            comparison.impossible({.kind = Kind::Acls, .line = comparison.lineOf(Kind::Acls, {})},
                                  Text::tr("The cluster has no authorizer, so it cannot have ACLs."),
                                  Text::tr("This cluster has no authorizer, so it gets none of the file's %1."),
                                  Text::tr("%n ACL(s)", nullptr, count));
        return {};
    }
    change.add = TRY(withoutIneffective(comparison, change.add));
    for (const auto& rules : access::groupedByTarget(change.add))
        comparison.add(differenceOfAcls(rules, true));
    for (const auto& rules : access::groupedByTarget(managedRulesOnlyIn(comparison, actual, declared)))
        if (comparison.unlisted(differenceOfAcls(rules, false)))
            change.remove.append(rules);
    warnOfOwnAccess(comparison, change);
    if (!change.add.isEmpty() || !change.remove.isEmpty())
        comparison.addChange(Stage::Acls, change);
    return {};
}

void compareQuotas(Comparison& comparison) {
    struct Limits {
        client::QuotaEntity entity;
        QMap<QString, double> actual;
        QMap<QString, double> declared;
    };
    QMap<QString, Limits> all;
    const auto collect = [&](const QList<client::Quota>& quotas, QMap<QString, double> Limits::* side) {
        for (const auto& quota : quotas)
            if (comparison.manages(quota.entity)) {
                Limits& limits = all[maintenance::entityKey(quota.entity)];
                limits.entity = quota.entity;
                limits.*side = quota.limits;
            }
    };
    collect(*comparison.actual.state.quotas, &Limits::actual);
    collect(*comparison.declared.quotas, &Limits::declared);
    for (const auto& [key, limits] : std::as_const(all).asKeyValueRange()) {
        maintenance::AlterQuota change{limits.entity, {}};
        const QString name = maintenance::entityText(limits.entity);
        for (const auto& [limit, value] : limits.declared.asKeyValueRange()) {
            const bool exists = limits.actual.contains(limit);
            if (exists && limits.actual.value(limit) == value)
                continue;
            comparison.add({exists ? Difference::Action::Update : Difference::Action::Create,
                            Kind::Quotas,
                            name,
                            limit,
                            exists ? maintenance::limitText(limit, limits.actual.value(limit)) : QString(),
                            maintenance::limitText(limit, value),
                            {},
                            comparison.lineOf(Kind::Quotas, key)});
            change.limits.insert(limit, value);
        }
        for (const auto& [limit, value] : limits.actual.asKeyValueRange())
            if (!limits.declared.contains(limit) &&
                comparison.unlisted({.kind = Kind::Quotas,
                                     .name = name,
                                     .property = limit,
                                     .actual = maintenance::limitText(limit, value)}))
                change.limits.insert(limit, std::nullopt);
        if (!change.limits.isEmpty())
            comparison.addChange(Stage::Quotas, change);
    }
}

} // namespace models::state
