#include "ui/access/sentences.h"

#include <QCoreApplication>

namespace ui::access {

using models::access::Decision;
using models::access::Question;
using models::access::shown;
using models::access::Verdict;
using models::client::AclResource;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(AccessSentences)
};

QString what(const Question& question) {
    return question.resource == AclResource::Cluster ? Text::tr("the cluster") : Text::tr("%1 %2", "Topic, name").arg(models::access::nameOf(question.resource), shown(question.name));
}

QString from(const Question& question) { return question.host.isEmpty() ? QString() : Text::tr(" from %1").arg(shown(question.host)); }

QString someOf(const QStringList& names) {
    constexpr qsizetype kNamedMax = 12;
    const QString first = names.mid(0, kNamedMax).join(QStringLiteral(", "));
    return names.size() <= kNamedMax
               ? first
               : Text::tr("%1 and %n more", nullptr, static_cast<int>(names.size() - kNamedMax)).arg(first);
}

} // namespace

QString sentenceFor(const models::access::Evaluator& evaluator, const Question& question, const Decision& decision) {
    const QString operation = models::access::nameOf(decision.operation);
    const QString rule = decision.rule >= 0 ? models::access::sentenceOf(evaluator.rules()[decision.rule]) : QString();
    QString text;
    switch (decision.verdict) {
    case Verdict::Allowed:
        text = Text::tr("%1%2 is allowed by the ACL: %3.", "operation, from where, rule")
                   .arg(operation, from(question), rule);
        if (decision.implied)
            text += Text::tr(" %1 includes %2.", "operations").arg(models::access::nameOf(evaluator.rules()[decision.rule].operation), operation);
        break;
    case Verdict::Denied:
        text = Text::tr("%1%2 is denied by the ACL: %3.", "operation, from where, rule")
                   .arg(operation, from(question), rule);
        if (!decision.overruled.isEmpty())
            text += Text::tr(" Deny takes precedence over %n ACL(s) that would allow it.", nullptr,
                             static_cast<int>(decision.overruled.size()));
        break;
    case Verdict::NoRule:
        text = Text::tr("No ACL allows %1 %2 on %3%4, so it is denied unless that is a super user.",
                        "principal, operation, resource, from where")
                   .arg(shown(question.principal), operation, what(question), from(question));
        if (evaluator.nothingWritten(question.resource, question.name))
            text += Text::tr(" No ACL exists for it, so everyone is allowed if the brokers run with "
                             "allow.everyone.if.no.acl.found=true.");
        break;
    }
    if (!decision.hostsThatDiffer.isEmpty()) {
        const QString hosts = shown(decision.hostsThatDiffer.mid(0, 4).join(QStringLiteral(", ")));
        text += decision.verdict == Verdict::Allowed ? Text::tr(" Not from %1.").arg(hosts) : Text::tr(" From %1 it is allowed.").arg(hosts);
    }
    return text;
}

QString whoMay(const models::access::Evaluator& evaluator, const Question& question) {
    using models::client::AclOperation;
    QStringList principals;
    for (const int rule : evaluator.relevantRules(question))
        principals.append(evaluator.rules()[rule].principal);
    principals.removeDuplicates();
    principals.sort();
    auto operations = models::access::operationsOf(question.resource);
    if (operations.contains(AclOperation::Read) || operations.contains(AclOperation::Write))
        operations.removeIf([](auto each) { return each != AclOperation::Read && each != AclOperation::Write; });
    QStringList lines;
    for (const auto operation : std::as_const(operations)) {
        QStringList allowed, denied;
        bool everyone = false;
        for (const auto& principal : std::as_const(principals)) {
            const auto decision =
                evaluator.decide({principal, question.host, question.resource, question.name}, operation);
            const bool mostly = decision.verdict == Verdict::Allowed;
            const bool any = principal == models::access::kAnyUser;
            const QString name = any ? Text::tr("everyone") : shown(principal);
            everyone = everyone || (any && mostly);
            if (!decision.hostsThatDiffer.isEmpty())
                allowed.append(Text::tr("%1 (from some hosts)").arg(name));
            else
                (mostly ? allowed : denied).append(name);
        }
        QString who = allowed.isEmpty() ? Text::tr("nobody") : someOf(allowed);
        if (everyone && !denied.isEmpty())
            who = Text::tr("%1, but not %2").arg(who, someOf(denied));
        lines.append(Text::tr("%1: %2", "operation, principals").arg(models::access::nameOf(operation), who));
    }
    if (evaluator.nothingWritten(question.resource, question.name))
        lines.append(Text::tr("No ACL exists for it, so everyone is allowed if the brokers run with "
                              "allow.everyone.if.no.acl.found=true."));
    return lines.join(u'\n');
}

QString reservation(const std::optional<QStringList>& superUsers) {
    if (!superUsers)
        return Text::tr("Super users have full access too. The brokers do not report who they are: see super.users in "
                        "their configuration files.");
    if (superUsers->isEmpty())
        return Text::tr("There are no super users.");
    return Text::tr("Super users have full access, whatever the ACLs say: %1.").arg(shown(someOf(*superUsers)));
}

} // namespace ui::access
