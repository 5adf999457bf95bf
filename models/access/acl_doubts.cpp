#include "models/access/acl_doubts.h"

#include "models/access/text.h"
#include "models/changes/cluster_reads.h"

namespace models::access {

using client::AclOperation;
using client::AclPattern;
using client::AclResource;

QStringList groupsOpenTo(const Evaluator& evaluator, const QString& principal) {
    QStringList groups;
    for (const int index : evaluator.relevantRules({principal, {}, AclResource::Group, {}})) {
        const auto& rule = evaluator.rules()[index];
        if (rule.resource != AclResource::Group || rule.permission != client::AclPermission::Allow ||
            !includes(rule, AclOperation::Read))
            continue;
        // A pattern is tried with a name that only patterns match, so that a denial of one group does not hide it.
        const bool isPattern = isWildcard(rule) || rule.pattern == AclPattern::Prefixed;
        const Question question{principal, rule.host, AclResource::Group, isPattern ? rule.name + u'\x01' : rule.name};
        if (evaluator.allows(question, AclOperation::Read) && evaluator.allows(question, AclOperation::Describe))
            groups.append(resourceText(rule));
    }
    if (evaluator.settings().allowsEveryone.value_or(false) && evaluator.nothingWritten(AclResource::Group, kWildcard))
        groups.append(Text::tr("groups without an ACL"));
    groups.removeDuplicates();
    return groups;
}

QString missingGroupText(const QString& principals) {
    return Text::tr("Read on a topic is not enough for a consumer in a group: it also needs Read on its group, and the "
                    "ACLs let %1 join none.")
        .arg(principals);
}

GroupNote groupNote(const Evaluator& evaluator, const Question& question) {
    if (question.resource != AclResource::Topic || question.principal.isEmpty() ||
        evaluator.settings().superUsers.contains(question.principal) || !evaluator.allows(question, AclOperation::Read))
        return {};
    const QStringList groups = groupsOpenTo(evaluator, question.principal);
    if (groups.isEmpty())
        return {missingGroupText(shown(question.principal)), true};
    return {
        Text::tr("A consumer also needs Read on its group. The ACLs allow that for %1.").arg(changes::someOf(groups))};
}

} // namespace models::access
