#include "models/access/grant_review.h"

#include "models/access/access_reads.h"
#include "models/access/text.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/providers/provider_admin.h"

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;
using client::AclRule;

namespace {

using StepState = JobStep::State;

/// A step, and the permissions that the broker checks for it.
struct StepNeeds {
    QString name;
    QList<AclRule> rules;
};

QString whyBadGrant(const GrantRequest& request) {
    const QString principal = clientPrincipal(request.user);
    if (principal.isEmpty() || principal.endsWith(u':') || request.topic.isEmpty())
        return Text::tr("enter a user and a topic");
    if (!request.reads && !request.writes)
        return Text::tr("choose reading, writing or both");
    if (request.reads && request.group.isEmpty())
        return Text::tr("a consumer needs a group");
    if (principal == kAnyUser || QString(request.topic + request.group + request.transactionalId).contains(u'*'))
        return Text::tr("a star would cover many names; to allow that much, write single ACLs");
    return {};
}

QList<StepNeeds> stepsOfJob(const GrantRequest& request, const BrokerSecurity& security) {
    using enum AclOperation;
    const auto need = [principal = clientPrincipal(request.user)](AclOperation operation, AclResource resource,
                                                                  const QString& name) {
        return AclRule{resource, name, client::AclPattern::Literal, principal, kWildcard, operation};
    };
    const auto onTopic = [&](AclOperation operation) { return need(operation, AclResource::Topic, request.topic); };
    QList<StepNeeds> steps{{Text::tr("Find the topic's partitions"), {onTopic(Describe)}}};
    if (request.reads) {
        const AclRule readGroup = need(Read, AclResource::Group, request.group);
        steps.append({Text::tr("Join the group"), {readGroup, need(Describe, AclResource::Group, request.group)}});
        steps.append({Text::tr("Read messages"), {onTopic(Read)}});
        steps.append({Text::tr("Commit offsets"), {readGroup, onTopic(Read)}});
    }
    if (!request.writes)
        return steps;
    steps.append({Text::tr("Write messages"), {onTopic(Write)}});
    steps.append(
        {Text::tr("Use idempotence"),
         {security.needsIdempotentWrite ? need(IdempotentWrite, AclResource::Cluster, kClusterName) : onTopic(Write)}});
    if (const QString& id = request.transactionalId; !id.isEmpty())
        steps.append(
            {Text::tr("Use transactions"),
             {need(Write, AclResource::TransactionalId, id), need(Describe, AclResource::TransactionalId, id)}});
    return steps;
}

Decision decideNeed(const Evaluator& evaluator, const AclRule& need) {
    return evaluator.decide({need.principal, {}, need.resource, need.name}, need.operation);
}

/// Describe is left out, because Read and Write include it. Topics come first. A resource that is open only because it
/// has no ACL gets one.
QList<AclRule> missingRules(const QList<StepNeeds>& steps, const Evaluator& evaluator) {
    QList<AclRule> missing;
    for (const auto& step : steps)
        for (const auto& need : step.rules)
            if (const Decision decision = decideNeed(evaluator, need);
                need.operation != AclOperation::Describe && !missing.contains(need) &&
                (decision.verdict != Verdict::Allowed || decision.rule < 0))
                missing.append(need);
    std::ranges::sort(missing, std::less());
    return missing;
}

std::pair<StepState, QString> judgeStep(const StepNeeds& step, const Evaluator& evaluator) {
    QStringList reasons;
    QStringList hosts;
    for (const auto& need : step.rules) {
        const Decision decision = decideNeed(evaluator, need);
        if (decision.verdict == Verdict::Denied)
            return {StepState::Denied, sentenceOf(evaluator.rules()[decision.rule])};
        if (decision.rule >= 0) {
            const AclRule& rule = evaluator.rules()[decision.rule];
            reasons.append(Text::tr("%1 on %2", "operation, resource").arg(nameOf(rule.operation), resourceText(rule)));
            hosts += decision.hostsThatDiffer;
        } else if (decision.verdict == Verdict::Allowed) {
            reasons.append(u"allow.everyone.if.no.acl.found"_s);
        } else {
            return {StepState::NoAcl, {}};
        }
    }
    reasons.removeDuplicates();
    hosts.removeDuplicates();
    const QString reason = reasons.join(u", "_s);
    return {StepState::Allowed,
            hosts.isEmpty() ? reason : Text::tr("%1, but not from %2").arg(reason, shown(changes::someOf(hosts)))};
}

/// Fills in how the user logs in, and returns that step.
JobStep reviewLogin(const GrantRequest& request, bool isManaged, operations::Context& context, GrantReview& review) {
    const auto step = [](StepState before, StepState after, const QString& reason) {
        return JobStep{Text::tr("Log in"), before, after, reason};
    };
    const auto unknown = [&step](const QString& why) { return step(StepState::Unknown, StepState::Unknown, why); };
    const auto& mechanisms = review.listener.mechanisms;
    if (!mayBeScramUser(review.principal))
        return unknown(Text::tr("This principal does not log in with a password."));
    if (mechanisms.isEmpty())
        return unknown(Text::tr("The cluster does not accept SCRAM, so its logins are kept elsewhere."));
    const auto users = readUsers(context);
    if (!users)
        return unknown(Text::tr("Samsa could not list the users: %1").arg(users.error().why));
    const auto user = std::ranges::find(*users, review.user.name, &client::ScramUser::name);
    if (user != users->end())
        review.user = *user;
    if (!isManaged)
        review.user.credentials.removeIf([&](const auto& each) { return !mechanisms.contains(each.mechanism); });
    review.lacksLogin = review.user.credentials.isEmpty();
    review.addsLogin = review.lacksLogin && request.createsLogin;
    if (review.addsLogin)
        review.user.credentials = {{mechanisms.first(), client::ScramUpsert().iterations}};
    else if (review.lacksLogin)
        return step(StepState::NoLogin, StepState::Unknown, Text::tr("The user has to log in another way."));
    if (!review.listener.isKnown && !isManaged)
        return step(review.lacksLogin ? StepState::NoLogin : StepState::Unknown, StepState::Unknown,
                    Text::tr("The brokers do not say whether they accept SCRAM."));
    return review.addsLogin ? step(StepState::NoLogin, StepState::Allowed, Text::tr("The new login"))
                            : step(StepState::Allowed, StepState::Allowed, Text::tr("The existing login"));
}

/// A provider that has only its own ACLs gets one of those.
Result<providers::AclDecision> decideGrantedAcls(const GrantRequest& request, const QList<AclRule>& missing,
                                                 operations::Context& context, GrantReview& review) {
    auto& provider = providers::providerOf(context);
    auto decision = provider.decideAcls(context, {missing}, {});
    if (decision || provider.name().isEmpty() ||
        (decision.error().code != ErrorCode::Refused && decision.error().code != ErrorCode::Unsupported))
        return decision;
    review.warnings.append(Text::tr("%1 has only its own ACLs. Read also covers every consumer group, and write every "
                                    "transactional ID.")
                               .arg(provider.name()));
    const QString permission = !request.writes ? u"read"_s : request.reads ? u"readwrite"_s : u"write"_s;
    return provider.decideAcls(context, {{}, {{review.user.name, request.topic, permission}}}, {});
}

/// The new ACLs hold for every host, which ends a limit to some hosts.
void warnOfHosts(const QList<AclRule>& missing, const Evaluator& before, GrantReview& review) {
    QStringList hosts;
    for (const auto& need : missing)
        hosts += decideNeed(before, need).hostsThatDiffer;
    hosts.removeDuplicates();
    if (!hosts.isEmpty())
        review.warnings.append(Text::tr("So far %1 has this access only from %2. The new ACLs allow every host.")
                                   .arg(shown(review.user.name), shown(changes::someOf(hosts))));
}

void warnOfGrant(const GrantRequest& request, const Evaluator& before, bool isSuperUser, operations::Context& context,
                 GrantReview& review) {
    const QString user = shown(review.user.name);
    QStringList denials;
    for (const auto& step : std::as_const(review.steps))
        if (step.after == StepState::Denied && !denials.contains(step.reason))
            denials.append(step.reason);
    for (const auto& denial : std::as_const(denials))
        review.warnings.append(
            Text::tr("%1 will still be refused, because a denial wins. Delete or narrow this ACL: %2.")
                .arg(user, denial));
    if (review.addsLogin && isSuperUser)
        review.warnings.append(Text::tr("%1 is a super user, so the new login may do everything.").arg(user));
    else if (review.addsLogin && before.principals().contains(review.principal))
        review.warnings.append(Text::tr("Other ACLs already name %1, and they apply to the new login too.").arg(user));
    const auto metadata = changes::metadataOf(context);
    if (metadata && changes::topicIn(*metadata, request.topic) == nullptr)
        review.warnings.append(Text::tr("There is no topic %1, or this login is not allowed to describe it. The ACLs "
                                        "will not let %2 create it.")
                                   .arg(shown(request.topic), user));
}

} // namespace

QString nameOf(JobStep::State state) {
    switch (state) {
    case StepState::Allowed:
        return Text::tr("allowed");
    case StepState::Denied:
        return Text::tr("denied");
    case StepState::NoAcl:
        return Text::tr("no ACL");
    case StepState::NoLogin:
        return Text::tr("no login");
    case StepState::Unknown:
        break;
    }
    return Text::tr("not known");
}

bool GrantReview::isBlocked() const {
    return std::ranges::any_of(steps, [](const JobStep& step) {
        return step.after != StepState::Allowed && step.after != StepState::Unknown;
    });
}

Result<GrantReview> reviewGrant(const GrantRequest& request, operations::Context& context) {
    const QString what = Text::tr("give access");
    if (const QString why = whyBadGrant(request); !why.isEmpty())
        return fail(ErrorCode::Invalid, what, why);
    TRY(accessClient(context));
    const bool isManaged =
        TRY(providers::attempting(what, providers::providerOf(context).manages(providers::Area::Users)));
    GrantReview review;
    review.principal = clientPrincipal(request.user);
    review.user.name = review.principal.startsWith(u"User:") ? review.principal.sliced(5) : review.principal;
    const auto rules = TRY(readAcls(context, {{.name = {}, .principal = review.principal}}));
    const auto settings = TRY(readAuthorizerSettings(context, rules));
    const Evaluator before(rules, settings);
    const BrokerSecurity security =
        isManaged ? brokerSecurityIn({}, {}, context.cluster().config) : readBrokerSecurity(context);
    review.listener = security.login;
    review.steps.append(reviewLogin(request, isManaged, context, review));

    const auto job = stepsOfJob(request, security);
    const bool isSuperUser = security.superUsers && security.superUsers->contains(review.principal);
    Evaluator after = before;
    if (const auto missing = missingRules(job, before); !isSuperUser && !missing.isEmpty()) {
        const auto decision = TRY(providers::attempting(what, decideGrantedAcls(request, missing, context, review)));
        after = Evaluator(decision.after, settings);
        warnOfHosts(missing, before, review);
        review.acls = {.add = decision.add.native, .remove = {}, .addSimple = decision.add.simple};
        if (!decision.add.isEmpty()) {
            review.aclPlan = TRY(planAcls(review.acls, context, false));
            review.warnings += operations::textsOf(review.aclPlan->harms) + review.aclPlan->warnings;
        }
    }
    for (const auto& step : job) {
        const auto [state, reason] = judgeStep(step, after);
        review.steps.append(isSuperUser ? JobStep{step.name, StepState::Allowed, StepState::Allowed,
                                                  Text::tr("A super user needs no ACL.")}
                                        : JobStep{step.name, judgeStep(step, before).first, state, reason});
    }
    warnOfGrant(request, before, isSuperUser, context, review);
    return review;
}

} // namespace models::access
