#include "models/access/sentences.h"

#include "models/access/text.h"

namespace models::access {

using client::AclResource;

namespace {

QString askedResource(const Question& question) {
    if (question.name.isEmpty())
        return Text::tr("these names");
    return question.resource == AclResource::Cluster
               ? Text::tr("the cluster")
               : Text::tr("%1 %2", "Topic, name").arg(nameOf(question.resource), shown(question.name));
}

QString fromHost(const Question& question) {
    return question.host.isEmpty() ? QString() : Text::tr(" from %1").arg(shown(question.host));
}

} // namespace

QString firstNames(const QStringList& names) {
    constexpr qsizetype kNamedMax = 12;
    const QString first = names.mid(0, kNamedMax).join(QStringLiteral(", "));
    return names.size() <= kNamedMax
               ? first
               : Text::tr("%1 and %n more", nullptr, static_cast<int>(names.size() - kNamedMax)).arg(first);
}

QString sentenceFor(const Evaluator& evaluator, const Question& question, const Decision& decision) {
    const QString operation = nameOf(decision.operation);
    const QString rule = decision.rule >= 0 ? sentenceOf(evaluator.rules()[decision.rule]) : QString();
    if (evaluator.settings().superUsers.contains(question.principal))
        return Text::tr("%1 is a super user.").arg(shown(question.principal));
    if (decision.verdict == Verdict::Allowed && decision.rule < 0)
        return Text::tr("%1 is allowed, because the brokers allow everyone where no ACL exists.").arg(operation);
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
        break;
    }
    if (!decision.hostsThatDiffer.isEmpty()) {
        const QString hosts = shown(decision.hostsThatDiffer.mid(0, 4).join(QStringLiteral(", ")));
        text += decision.verdict == Verdict::Allowed ? Text::tr(" Not from %1.").arg(hosts)
                                                     : Text::tr(" From %1 it is allowed.").arg(hosts);
    }
    return text;
}

QString noAclCaveat(const Evaluator& evaluator, AclResource resource, const QStringList& names) {
    const auto hasNoAcl = [&](const QString& name) { return evaluator.nothingWritten(resource, name); };
    if (evaluator.settings().allowsEveryone || std::ranges::none_of(names, hasNoAcl))
        return {};
    return names.size() == 1 ? Text::tr("No ACL exists for it, so everyone is allowed if the brokers run with "
                                        "allow.everyone.if.no.acl.found=true.")
                             : Text::tr("Some of these names have no ACL, so everyone is allowed there if the brokers "
                                        "run with allow.everyone.if.no.acl.found=true.");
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
