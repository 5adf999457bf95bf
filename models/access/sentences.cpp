#include "models/access/sentences.h"

#include "models/access/text.h"

namespace models::access {

using client::AclResource;

namespace {

QString askedResource(const Question& question) {
    return question.resource == AclResource::Cluster
               ? Text::tr("the cluster")
               : Text::tr("%1 %2", "Topic, name").arg(nameOf(question.resource), shown(question.name));
}

QString fromHost(const Question& question) {
    return question.host.isEmpty() ? QString() : Text::tr(" from %1").arg(shown(question.host));
}

QString firstNames(const QStringList& names) {
    constexpr qsizetype kNamedMax = 12;
    const QString first = names.mid(0, kNamedMax).join(QStringLiteral(", "));
    return names.size() <= kNamedMax
               ? first
               : Text::tr("%1 and %n more", nullptr, static_cast<int>(names.size() - kNamedMax)).arg(first);
}

} // namespace

QString sentenceFor(const Evaluator& evaluator, const Question& question, const Decision& decision) {
    const QString operation = nameOf(decision.operation);
    const QString rule = decision.rule >= 0 ? sentenceOf(evaluator.rules()[decision.rule]) : QString();
    QString text;
    switch (decision.verdict) {
    case Verdict::Allowed:
        text = Text::tr("%1%2 is allowed by the ACL: %3.", "operation, from where, rule")
                   .arg(operation, fromHost(question), rule);
        if (decision.implied)
            text += Text::tr(" %1 includes %2.", "operations")
                        .arg(nameOf(evaluator.rules()[decision.rule].operation), operation);
        break;
    case Verdict::Denied:
        text = Text::tr("%1%2 is denied by the ACL: %3.", "operation, from where, rule")
                   .arg(operation, fromHost(question), rule);
        if (!decision.overruled.isEmpty())
            text += Text::tr(" Deny takes precedence over %n ACL(s) that would allow it.", nullptr,
                             static_cast<int>(decision.overruled.size()));
        break;
    case Verdict::NoRule:
        text = Text::tr("No ACL allows %1 %2 on %3%4, so it is denied unless that is a super user.",
                        "principal, operation, resource, from where")
                   .arg(shown(question.principal), operation, askedResource(question), fromHost(question));
        if (evaluator.nothingWritten(question.resource, question.name))
            text += Text::tr(" No ACL exists for it, so everyone is allowed if the brokers run with "
                             "allow.everyone.if.no.acl.found=true.");
        break;
    }
    if (!decision.hostsThatDiffer.isEmpty()) {
        const QString hosts = shown(decision.hostsThatDiffer.mid(0, 4).join(QStringLiteral(", ")));
        text += decision.verdict == Verdict::Allowed ? Text::tr(" Not from %1.").arg(hosts)
                                                     : Text::tr(" From %1 it is allowed.").arg(hosts);
    }
    return text;
}

QStringList principalsAbout(const Evaluator& evaluator, const Question& question) {
    QStringList principals;
    for (const int rule : evaluator.relevantRules(question))
        principals.append(evaluator.rules()[rule].principal);
    principals.removeDuplicates();
    principals.sort();
    return principals;
}

QString whoMay(const Evaluator& evaluator, const Question& question) {
    using client::AclOperation;
    const QStringList principals = principalsAbout(evaluator, question);
    auto operations = operationsOf(question.resource);
    if (operations.contains(AclOperation::Read) || operations.contains(AclOperation::Write))
        operations.removeIf([](auto each) { return each != AclOperation::Read && each != AclOperation::Write; });
    QStringList lines;
    for (const auto operation : std::as_const(operations)) {
        QStringList allowed, denied;
        bool everyone = false;
        for (const auto& principal : principals) {
            const auto decision =
                evaluator.decide({principal, question.host, question.resource, question.name}, operation);
            const bool mostly = decision.verdict == Verdict::Allowed;
            const bool any = principal == kAnyUser;
            const QString name = any ? Text::tr("everyone") : shown(principal);
            everyone = everyone || (any && mostly);
            if (!decision.hostsThatDiffer.isEmpty())
                allowed.append(Text::tr("%1 (from some hosts)").arg(name));
            else
                (mostly ? allowed : denied).append(name);
        }
        QString who = allowed.isEmpty() ? Text::tr("nobody") : firstNames(allowed);
        if (everyone && !denied.isEmpty())
            who = Text::tr("%1, but not %2").arg(who, firstNames(denied));
        lines.append(Text::tr("%1: %2", "operation, principals").arg(nameOf(operation), who));
    }
    if (evaluator.nothingWritten(question.resource, question.name))
        lines.append(Text::tr("No ACL exists for it, so everyone is allowed if the brokers run with "
                              "allow.everyone.if.no.acl.found=true."));
    return lines.join(u'\n');
}

std::optional<QStringList> superUsersIn(const QList<client::ConfigEntry>& settings) {
    const auto entry = std::ranges::find(settings, QStringLiteral("super.users"), &client::ConfigEntry::name);
    if (entry == settings.end() || !entry->value)
        return std::nullopt;
    QStringList principals;
    for (const auto& each : entry->value->split(u';', Qt::SkipEmptyParts))
        principals.append(each.trimmed());
    return principals;
}

QString reservation(const std::optional<QStringList>& superUsers) {
    if (!superUsers)
        return Text::tr("Super users have full access too. The brokers do not report who they are: see super.users in "
                        "their configuration files.");
    if (superUsers->isEmpty())
        return Text::tr("There are no super users.");
    return Text::tr("Super users have full access, whatever the ACLs say: %1.").arg(shown(firstNames(*superUsers)));
}

} // namespace models::access
