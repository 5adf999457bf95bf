#include "models/access/rule_rows.h"

#include "models/access/acl_admission.h"
#include "models/access/text.h"

#include <algorithm>

namespace models::access {
namespace {

bool isIdle(const client::AclRule& rule, const QStringList& sortedNames) {
    return namesCoveredBy(rule, sortedNames, 1).isEmpty();
}

QString hostNote(const client::AclRule& rule, const AuthorizerSettings& settings) {
    const bool canMatch = rule.host.indexOf(u'/') > 0 ? settings.honorsSubnets : clientAddress(rule.host) == rule.host;
    return (canMatch ? Text::tr("only from %1") : Text::tr("%1 matches no client")).arg(shown(rule.host));
}

} // namespace

RuleIndex RuleIndex::of(const QList<client::AclRule>& rules, const KnownNames* known,
                        const AuthorizerSettings& settings) {
    RuleIndex book;
    book.evaluator = Evaluator(rules, settings);
    book.keys.reserve(rules.size());
    QStringList topics, groups;
    if (known != nullptr) {
        topics = known->topics;
        groups = known->groups;
        topics.sort();
        groups.sort();
    }
    for (int i = 0; i < rules.size(); ++i) {
        const auto& rule = rules[i];
        book.keys.append(keyOf(rule));
        if (known != nullptr && ((rule.resource == client::AclResource::Topic && isIdle(rule, topics)) || (rule.resource == client::AclResource::Group && isIdle(rule, groups))))
            book.idle.insert(i);
    }
    return book;
}

QList<RuleRow> rowsOf(const RuleIndex& book, const QList<Decision>& decisions, client::AclOperation current) {
    QHash<int, QStringList> decides;
    QSet<int> overruled;
    int marked = -1;
    for (const auto& decision : decisions) {
        if (decision.rule >= 0)
            decides[decision.rule].append(nameOf(decision.operation));
        for (const int rule : decision.overruled)
            overruled.insert(rule);
        if (decision.operation == current)
            marked = decision.rule;
    }
    const auto& rules = book.evaluator.rules();
    QList<RuleRow> rows;
    rows.reserve(rules.size());
    for (int i = 0; i < rules.size(); ++i) {
        const auto& rule = rules[i];
        QStringList notes;
        if (const auto it = decides.constFind(i); it != decides.cend())
            notes.append(Text::tr("decides %1").arg(it->join(QStringLiteral(", "))));
        if (overruled.contains(i))
            notes.append(Text::tr("overruled"));
        if (rule.principal == kAnyUser)
            notes.append(Text::tr("everyone"));
        if (rule.host != kWildcard)
            notes.append(hostNote(rule, book.evaluator.settings()));
        if (book.idle.contains(i))
            notes.append(rule.resource == client::AclResource::Group ? Text::tr("matches no group")
                                                                     : Text::tr("matches no topic"));
        rows.append({rule, notes.join(QStringLiteral("; ")), i == marked, book.idle.contains(i), book.keys[i]});
    }
    return rows;
}

} // namespace models::access
