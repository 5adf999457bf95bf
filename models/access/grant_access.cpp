#include "models/access/grant_access.h"

#include "models/access/alter_scram_user.h"
#include "models/access/names.h"
#include "models/access/text.h"
#include "models/changes/batch_change.h"
#include "models/operations/operation.h"

namespace models::access {

using namespace Qt::StringLiterals;
using operations::Plan;

namespace {

QString grantHeadline(const GrantRequest& request, const GrantReview& review) {
    const QString user = shown(review.user.name);
    const QString topic = shown(request.topic);
    if (review.isBlocked())
        return Text::tr("%1 will get more access, but not enough to use %2.").arg(user, topic);
    if (!request.reads)
        return Text::tr("%1 will be allowed to write to %2.").arg(user, topic);
    return (request.writes ? Text::tr("%1 will be allowed to write to %2, and to read it as the group %3.")
                           : Text::tr("%1 will be allowed to read %2 as the group %3."))
        .arg(user, topic, shown(request.group));
}

/// `parts` are the plans of the ACLs and of the login.
void addGrantParts(const QList<Plan>& parts, Plan& plan) {
    QStringList expectations;
    QStringList commands;
    QList<operations::Change> undos;
    for (const auto& part : parts) {
        expectations.append(part.expectation);
        commands.append(part.command);
        undos.append(part.undo);
        plan.lines += part.lines;
        plan.affected += part.affected;
    }
    plan.expectation = operations::fingerprint(expectations);
    if (!commands.contains(QString()))
        plan.command = commands.join(u'\n');
    plan.undo = changes::makeBatch(undos);
}

} // namespace

operations::ChangeType GrantAccess::type() {
    return {{{u"GrantAccess"_s, Text::tr("Give access")}}, {.kafka = true}};
}

QJsonObject GrantAccess::toJson() const {
    return {{u"kind"_s, u"GrantAccess"_s},
            {u"user"_s, request.user},
            {u"topic"_s, request.topic},
            {u"reads"_s, request.reads},
            {u"writes"_s, request.writes},
            {u"group"_s, request.group},
            {u"transactionalId"_s, request.transactionalId},
            {u"createsLogin"_s, request.createsLogin}};
}

Result<GrantAccess> GrantAccess::fromJson(const QJsonObject& json) {
    return GrantAccess{{json[u"user"].toString(), json[u"topic"].toString(), json[u"reads"].toBool(),
                        json[u"writes"].toBool(), json[u"group"].toString(), json[u"transactionalId"].toString(),
                        json[u"createsLogin"].toBool()}};
}

QList<QStringList> GrantAccess::commands() const {
    QList<QStringList> all;
    for (const auto& part : parts)
        all += part->commands();
    return all;
}

Result<Plan> GrantAccess::plan(operations::Context& context) const {
    const GrantReview review = TRY(reviewGrant(request, context));
    const QString user = shown(review.user.name);
    Plan plan;
    plan.title = Text::tr("Give %1 access to %2").arg(user, shown(request.topic));
    if (!review.changesSomething())
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("no ACL or login is missing"));
    QList<Plan> plans;
    if (review.aclPlan)
        plans.append(*review.aclPlan);
    if (review.addsLogin) {
        const auto& credential = review.user.credentials.first();
        const AlterScramUser login{
            {review.user.name, credential.mechanism, credential.iterations, nullptr}, true, password};
        plans.append(TRY(login.plan(context)));
        if (!plans.last().undo) // Planning it would replace a password.
            return fail(ErrorCode::ChangedMeanwhile, plan.title, Text::tr("%1 has just got a login").arg(user));
        plans.last().lines = {{Text::tr("Login of %1").arg(user), {}, nameOf(credential.mechanism)}};
        plan.consequences.append(Text::tr("The generated password is shown once. Samsa does not store it."));
    }
    GrantAccess decided{request, password};
    for (const auto& part : std::as_const(plans))
        decided.parts.append(part.change);
    addGrantParts(plans, plan);
    plan.change = decided;
    plan.action = review.addsLogin ? Text::tr("Create login and give access") : Text::tr("Give access");
    plan.doneText = review.isBlocked() ? Text::tr("Gave %1 part of the access to %2").arg(user, shown(request.topic))
                                       : Text::tr("Gave %1 access to %2").arg(user, shown(request.topic));
    plan.target = plan.subject = shown(review.principal);
    plan.headline = grantHeadline(request, review);
    plan.warnings = review.warnings;
    if (review.aclPlan) {
        plan.harms = review.aclPlan->harms;
        for (const auto& harm : std::as_const(plan.harms))
            plan.warnings.removeOne(harm.text);
        plan.safety = review.aclPlan->safety;
    }
    for (const auto& step : review.steps)
        plan.details.append(
            Text::tr("%1: %2 (%3)", "step, verdict, reason").arg(step.name, nameOf(step.after), step.reason));
    plan.result = {u"access"_s, review.principal, {{u"of"_s, request.topic}}, Text::tr("Check access")};
    plan.hasSteps = true;
    plan.undoText =
        review.addsLogin ? Text::tr("Can be undone. That also deletes the login.") : Text::tr("Can be undone.");
    return plan;
}

Result<QString> GrantAccess::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    QString report;
    for (qsizetype i = 0; i < parts.size(); ++i) {
        auto applied = parts[i]->apply(approved, context);
        if (!applied && i > 0) {
            applied.error().changedNothing = false;
            applied.error().why =
                Text::tr("the ACLs were added, but the login could not be created: %1").arg(applied.error().why);
        }
        report = TRY(applied);
    }
    return report;
}

Result<operations::Verified> GrantAccess::verify(const Plan& plan, operations::Context& context) const {
    QStringList texts;
    bool seen = true;
    for (const auto& part : parts) {
        const auto verified = TRY(part->verify(plan, context));
        texts.append(verified.text);
        seen = seen && verified.seen;
    }
    return operations::Verified{texts.join(u", "_s), seen};
}

void declareGrantAccess(operations::Registry& registry) {
    registry.addChange<GrantAccess>();
}

} // namespace models::access
