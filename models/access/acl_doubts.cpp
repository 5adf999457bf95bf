#include "models/access/acl_doubts.h"

#include "models/access/text.h"
#include "models/changes/cluster_reads.h"

#include <QRegularExpression>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclResource;

QString topicNameDoubt(const client::AclRule& rule) {
    static const QRegularExpression legal(u"\\A[A-Za-z0-9._-]{1,249}\\z"_s);
    const QString& name = rule.name;
    const bool isPrefix = rule.pattern == AclPattern::Prefixed;
    const bool isLegal = legal.match(name).hasMatch() && (isPrefix || (name != u"." && name != u".."));
    if (rule.resource != AclResource::Topic || isLegal || name.isEmpty() || name == kWildcard)
        return {};
    const QString doubt = isPrefix ? Text::tr("No topic name can begin with “%1”, so this ACL will match nothing.")
                                   : Text::tr("No topic can be named “%1”, so this ACL will match nothing.");
    const QString advice =
        name != name.trimmed() ? Text::tr("The name begins or ends with a space.")
        : name.contains(u',')  ? Text::tr("Each topic needs an ACL of its own.")
        : name.contains(u'*')
            ? Text::tr(
                  "A star is a wildcard only on its own. To match the beginning of names, use a prefix without it.")
            : Text::tr("Topic names have up to 249 letters, digits, dots, underscores and hyphens.");
    return doubt.arg(shown(name)) + u' ' + advice;
}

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
        if (evaluator.decide(question, AclOperation::Read).verdict == Verdict::Allowed &&
            evaluator.decide(question, AclOperation::Describe).verdict == Verdict::Allowed)
            groups.append(resourceText(rule));
    }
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
        evaluator.decide(question, AclOperation::Read).verdict != Verdict::Allowed)
        return {};
    const QStringList groups = groupsOpenTo(evaluator, question.principal);
    if (groups.isEmpty())
        return {missingGroupText(shown(question.principal)), true};
    return {
        Text::tr("A consumer also needs Read on its group. The ACLs allow that for %1.").arg(changes::someOf(groups))};
}

} // namespace models::access
