#include "ui/changes/change_flow.h"

#include "models/changes/outcome_text.h"
#include "ui/changes/plan_progress.h"
#include "ui/changes/plan_view.h"
#include "ui/shell/error_text.h"

namespace ui::changes {

using models::ErrorCode;
using models::changes::Applied;
using models::operations::Change;
using models::operations::Plan;

namespace {

bool mayBePartlyDone(const Plan& plan, ErrorCode code) {
    if (code == ErrorCode::ChangedMeanwhile || code == ErrorCode::ReadOnly || code == ErrorCode::Storage)
        return false; // Nothing was sent.
    return code == ErrorCode::TimedOut || code == ErrorCode::Cancelled || plan.hasSteps;
}

QString planFailureText(const models::Error& error, bool isUndo) {
    return isUndo && error.code == ErrorCode::ChangedMeanwhile ? ChangeFlow::tr("Not undone: %1.").arg(error.why)
                                                               : shell::failureSentence(error);
}

} // namespace

ChangeFlow::ChangeFlow(models::changes::ChangeService* service, shell::PageContext& context, QWidget* near)
    : QObject(near)
    , m_service(service)
    , m_context(context)
    , m_near(near) {}

ChangeFlow::Request ChangeFlow::requestFor(const Change& change, std::function<void()> done) const {
    return {[this, change](QObject* receiver, const auto& deliver) { m_service->plan(change, receiver, deliver); },
            std::move(done)};
}

void ChangeFlow::start(const Change& change, bool askIfSafe, std::function<void()> done) {
    if (const auto refusal = change ? m_service->refusal(change->type().needs) : std::nullopt)
        return m_context.notify({shell::failureSentence(*refusal), theme::Tone::Bad});
    begin(requestFor(change, std::move(done)), askIfSafe);
}

void ChangeFlow::startFrom(widgets::Dialog* form, const Change& change, const Refused& refused,
                           const std::function<void()>& done) {
    beginFrom(form, requestFor(change, done), refused);
}

void ChangeFlow::startFrom(widgets::Dialog* form, const models::operations::Operation& operation,
                           const models::operations::Arguments& arguments, const Refused& refused) {
    const auto plan = [this, operation, arguments](QObject* receiver, const auto& deliver) {
        m_service->plan(operation, arguments, receiver, deliver);
    };
    beginFrom(form, {plan}, refused);
}

void ChangeFlow::undo(const models::audit::AuditEntry& entry) {
    undoEntry(entry.id);
}

void ChangeFlow::undoLast() {
    if (m_undoEntry != 0)
        undoEntry(m_undoEntry);
}

void ChangeFlow::undoEntry(qint64 id) {
    const auto plan = [this, id](QObject* receiver, const auto& deliver) {
        m_service->planUndo(id, receiver, deliver);
    };
    begin({.plan = plan, .isUndo = true}, true);
}

void ChangeFlow::begin(const Request& request, bool askIfSafe, const QString& changed) {
    auto* progress = new PlanProgress(m_near);
    connect(this, &QObject::destroyed, progress, &PlanProgress::cancel);
    if (askIfSafe) { // Only the newest plan is shown, but every change that needs no dialog is applied.
        if (auto* earlier = qobject_cast<PlanProgress*>(m_pending))
            earlier->cancel();
        m_pending = progress;
    }
    request.plan(progress, [this, progress, request, askIfSafe, changed](const models::Result<Plan>& plan) {
        if (progress->isCancelled())
            return;
        const bool movedOn = progress->hasUserMovedOn();
        progress->cancel();
        if (!plan)
            return m_context.notify({planFailureText(plan.error(), request.isUndo), theme::Tone::Bad});
        if (!askIfSafe && plan->safety == models::operations::Safety::Safe && !m_service->locked())
            return apply(*plan, request, nullptr);
        if (!movedOn)
            return show(*plan, request, changed);
        const auto showNow = [self = QPointer(this), plan = *plan, request, changed] {
            if (self)
                self->show(plan, request, changed);
        };
        m_context.notify({tr("The plan \u201c%1\u201d is ready. Nothing has been changed.").arg(plan->title),
                          theme::Tone::Info, tr("Show the plan"), showNow, placeOf(m_near).cluster});
    });
}

void ChangeFlow::beginFrom(widgets::Dialog* form, const Request& request, const Refused& refused) {
    request.plan(this, [this, open = QPointer(form), request, refused](const models::Result<Plan>& plan) {
        if (!open || open->isHidden())
            return;
        if (!plan)
            return refused(plan.error());
        open->dismiss();
        show(*plan, request);
    });
}

void ChangeFlow::show(const Plan& plan, const Request& request, const QString& changed) {
    auto* dialog = openPlan(plan, m_service, m_context, m_near, changed);
    connect(dialog, &widgets::PlanDialog::approved, this, [this, plan, request, dialog] {
        dialog->setBusy(tr("Applying\u2026"));
        apply(plan, request, dialog);
    });
}

void ChangeFlow::apply(const Plan& plan, const Request& request, widgets::PlanDialog* dialog) {
    m_service->apply(plan, this,
                     [this, plan, request, shown = QPointer(dialog),
                      hadDialog = dialog != nullptr](const models::Result<Applied>& outcome) {
                         const bool isOpen = shown && !shown->isHidden();
                         if (outcome) {
                             if (isOpen)
                                 shown->dismiss();
                             announce(plan, *outcome);
                             if (request.done)
                                 request.done();
                             return;
                         }
                         const models::Error& error = outcome.error();
                         if (error.code == ErrorCode::ChangedMeanwhile && (isOpen || !hadDialog))
                             return planAgain(request, error, shown);
                         const QString sentence = shell::failureSentence(error);
                         const QString partly =
                             mayBePartlyDone(plan, error.code) ? tr("It may have been partly applied.") : QString();
                         if (!isOpen)
                             return m_context.notify(
                                 {partly.isEmpty() ? sentence : sentence + u' ' + partly, theme::Tone::Bad});
                         shown->setFailed(sentence);
                         if (!partly.isEmpty())
                             shown->setFooterText(partly);
                     });
}

void ChangeFlow::planAgain(const Request& request, const models::Error& refusal, widgets::PlanDialog* dialog) {
    const QString reason = tr("Nothing was changed, because %1.").arg(refusal.why);
    const QString changed = tr("%1 This is the new plan.").arg(reason);
    if (dialog == nullptr)
        return begin(request, true, changed);
    dialog->setBusy(tr("Planning again\u2026"));
    request.plan(this, [this, request, reason, changed, shown = QPointer(dialog)](const models::Result<Plan>& plan) {
        if (!shown || shown->isHidden())
            return;
        if (!plan)
            return shown->setOutdated(plan.error().code == ErrorCode::ChangedMeanwhile
                                          ? reason
                                          : reason + u' ' + shell::failureSentence(plan.error()));
        shown->dismiss();
        show(*plan, request, changed);
    });
}

void ChangeFlow::announce(const Plan& plan, const Applied& applied) {
    shell::Notice notice{models::changes::outcomeText(plan, applied),
                         applied.seen ? theme::Tone::Good : theme::Tone::Warn};
    notice.cluster = placeOf(m_near).cluster;
    m_undoEntry = plan.undo ? applied.auditRow : 0;
    m_undoTitle = plan.title;
    emit undoChanged();
    if (plan.undo) {
        notice.actionText = tr("Undo");
        notice.action = [self = QPointer(this), id = applied.auditRow] {
            if (self)
                self->undoEntry(id);
        };
    }
    m_context.notify(notice);
}

} // namespace ui::changes
