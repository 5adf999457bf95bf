#include "ui/changes/change_flow.h"

#include "models/backup/keep_copy.h"
#include "models/base/flag_hints.h"
#include "models/changes/operator_check.h"
#include "models/changes/outcome_text.h"
#include "models/operations/harm.h"
#include "ui/changes/plan_progress.h"
#include "ui/changes/plan_view.h"
#include "ui/shell/error_text.h"

#include <QCoreApplication>
#include <QLineEdit>
#include <QTimer>

namespace ui::changes {

using models::ErrorCode;
using models::changes::Applied;
using models::operations::Change;
using models::operations::Plan;

namespace {

constexpr int kLongChangeMs = 2000;

QString extentOf(const Plan& plan, const models::Error& error) {
    return models::changes::mayHaveApplied(plan, error) ? ChangeFlow::tr("It may have been partly applied.")
           : error.changedNothing && error.code != ErrorCode::ReadOnly ? ChangeFlow::tr("Nothing was changed.")
                                                                       : QString();
}

QString planFailureText(const models::Error& error, bool isUndo) {
    return isUndo && error.code == ErrorCode::ChangedMeanwhile
               ? ChangeFlow::tr("Not undone: %1.").arg(models::withoutFlagHints(error.why))
               : shell::failureSentence(error);
}

shell::Notice outcomeNotice(const Plan& plan, const models::Result<Applied>& outcome, const QString& clusterKey) {
    if (!outcome)
        return {QString(shell::failureSentence(outcome.error()) + u' ' + extentOf(plan, outcome.error())).trimmed(),
                theme::Tone::Bad};
    shell::Notice notice{models::withoutFlagHints(models::changes::outcomeText(plan, *outcome)),
                         outcome->seen && outcome->leftOut.isEmpty() ? theme::Tone::Good : theme::Tone::Warn};
    if (!plan.result.page.isEmpty() && !clusterKey.isEmpty()) {
        notice.linkText = plan.result.text;
        notice.link = {clusterKey, plan.result.page, plan.result.name, plan.result.view};
    }
    return notice;
}

/// Such a plan is shown even if its change is safe.
bool needsAttention(const Plan& plan) {
    return !plan.harms.isEmpty() || !models::changes::operatorWarnings(plan).isEmpty();
}

/// Closes a plan without closing the form behind it.
void dismissAlone(widgets::PlanDialog* dialog, const widgets::Dialog* form) {
    if (form != nullptr)
        dialog->disconnect(form);
    dialog->dismiss();
}

} // namespace

/// What the user asked for. It is planned again if the cluster changes under its plan.
struct ChangeFlow::Request {
    std::function<void(QObject* receiver, std::function<void(models::Result<Plan>)> deliver)> plan;
    std::function<void()> done = {};
    bool isUndo = false;
    Review review = {};
    QPointer<widgets::Dialog> form = {};
    decltype(plan) firstPlan = {}; ///< Set while the user has changed whether a copy is kept.
    Refused failed = {};           ///< Set while the form waits for the outcome.
};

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

void ChangeFlow::review(const Change& change, const Review& review) {
    if (const auto refusal = m_service->refusal(change->type().needs))
        return m_context.notify({shell::failureSentence(*refusal), theme::Tone::Bad});
    Request request = requestFor(change, {});
    request.review = review;
    begin(request, !review.asksOnlyAboutWarnings);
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

void ChangeFlow::saveFrom(widgets::Dialog* form, const Change& change, const Refused& refused,
                          const std::function<void()>& done) {
    const auto closeForm = [open = QPointer(form), done] {
        if (open && !open->isHidden())
            open->dismiss();
        if (done)
            done();
    };
    Request request = requestFor(change, closeForm);
    request.failed = [this, open = QPointer(form), refused](const models::Error& error) {
        if (open && !open->isHidden())
            return refused ? refused(error) : open->setProblem(shell::whatFailed(error));
        m_context.notify({shell::failureSentence(error), theme::Tone::Bad});
    };
    beginFrom(form, request, refused);
}

bool ChangeFlow::isLocked(const Plan& plan) const {
    return m_service->locked() && !plan.change->type().needs.onlySavedSettings();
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
            return m_context.notify(
                {planFailureText(plan.error(), request.isUndo),
                 plan.error().code == ErrorCode::NothingToDo ? theme::Tone::Info : theme::Tone::Bad});
        const bool harmless = request.review.approved
                                  ? plan->warnings.isEmpty() && plan->losses.isEmpty() && plan->typeToConfirm.isEmpty()
                                  : plan->safety == models::operations::Safety::Safe;
        if (!askIfSafe && harmless && !isLocked(*plan) && !needsAttention(*plan))
            return apply(*plan, request, nullptr);
        if (!movedOn) {
            show(*plan, request, changed);
            return;
        }
        const auto showNow = [self = QPointer(this), plan = *plan, request, changed] {
            if (self)
                self->show(plan, request, changed);
        };
        m_context.notify({tr("The plan \u201c%1\u201d is ready. Nothing has been changed.").arg(plan->title),
                          theme::Tone::Info, tr("Show the plan"), showNow, placeOf(m_near).cluster});
    });
}

void ChangeFlow::beginFrom(widgets::Dialog* form, Request request, const Refused& refused) {
    request.form = form;
    if (!refused)
        form->setProblem({});
    request.plan(this, [this, request, refused](const models::Result<Plan>& plan) {
        if (!request.form || request.form->isHidden())
            return;
        if (!plan)
            return refused ? refused(plan.error()) : request.form->setProblem(shell::whatFailed(plan.error()));
        if (request.failed && plan->safety == models::operations::Safety::Safe && !isLocked(*plan) &&
            !needsAttention(*plan))
            return apply(*plan, request, nullptr);
        show(*plan, request);
    });
}

widgets::PlanDialog* ChangeFlow::show(const Plan& plan, const Request& request, const QString& changed) {
    if (request.review.isCurrent && !request.review.isCurrent()) {
        m_context.notify({tr("The form has changed, so nothing was done. Try again."), theme::Tone::Warn});
        return nullptr;
    }
    const auto shown = std::make_shared<widgets::PlanDialog*>();
    widgets::PlanText text = planText(plan);
    text.changed = changed;
    if (!request.review.step.isEmpty())
        text.headline += u' ' + request.review.step;
    if (!request.review.subject.isEmpty())
        text.consequences.prepend(request.review.subject);
    if (request.form) {
        request.form->suspend();
        text.back = [shown, form = request.form] {
            dismissAlone(*shown, form);
            if (form)
                form->resume();
        };
    }
    if (!plan.copyNote.isEmpty() && !request.review.approved && !request.isUndo)
        text.setKeepsCopy = [self = QPointer(this), plan, request, shown](bool keeps) {
            if (self)
                self->setKeepsCopy(keeps, plan, request, *shown);
        };
    auto* dialog = *shown = openPlan(plan, text, m_service, m_context, m_near);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater); // It belongs to the window.
    if (request.form) {
        connect(dialog, &widgets::Dialog::closed, request.form, &widgets::Dialog::dismiss);
        connect(dialog, &QObject::destroyed, request.form, &QObject::deleteLater);
    }
    connect(dialog, &widgets::PlanDialog::approved, this, [this, plan, request, dialog] {
        dialog->setBusy(tr("Applying\u2026"));
        apply(withHarmsAllowed(plan), request, dialog);
    });
    return dialog;
}

void ChangeFlow::setKeepsCopy(bool keeps, const Plan& plan, const Request& request, widgets::PlanDialog* dialog) {
    Request other = request;
    other.plan =
        request.firstPlan ? request.firstPlan : requestFor(models::backup::withCopyChoice(plan.change, keeps), {}).plan;
    other.firstPlan = request.firstPlan ? nullptr : request.plan;
    dialog->setBusy(tr("Planning again\u2026"));
    other.plan(this, [this, plan, request, other, old = QPointer(dialog)](const models::Result<Plan>& planned) {
        if (!old || old->isHidden())
            return;
        const auto* typed = old->findChild<QLineEdit*>();
        dismissAlone(old, request.form);
        auto* next = planned ? show(*planned, other) : show(plan, request);
        if (!planned)
            next->setFailed(shell::failureSentence(planned.error()));
        auto* name = next->findChild<QLineEdit*>();
        if (name != nullptr && typed != nullptr)
            name->setText(typed->text());
    });
}

void ChangeFlow::apply(const Plan& plan, const Request& request, widgets::PlanDialog* dialog) {
    if (request.review.approved) {
        if (dialog != nullptr)
            dialog->dismiss();
        return request.review.approved(plan);
    }
    // Every change is a task of the window, which asks before it quits, and reports the outcome if this flow is gone.
    const auto progress = std::make_shared<shell::TaskProgress>();
    m_clusterKey = m_service->clusterKey();
    shell::RunningTask task{m_clusterKey, plan.title, [progress] { return *progress; }};
    if (plan.change->isLongRunning()) { // The status bar can stop it, and the dialog soon gets out of the way.
        task.stop = [change = plan.change] { change->stop(); };
        if (dialog != nullptr)
            QTimer::singleShot(kLongChangeMs, dialog, [progress, dialog] {
                if (!progress->finished && !dialog->isHidden())
                    dialog->dismiss();
            });
    } else {
        task.hiddenUntil.setRemainingTime(kLongChangeMs);
    }
    m_context.addTask(std::move(task));
    const auto deliver = [self = QPointer(this), progress, plan, request, key = m_clusterKey, shown = QPointer(dialog),
                          hadDialog = dialog != nullptr](const models::Result<Applied>& outcome) {
        progress->finished = true;
        if (!self) {
            progress->outcome = outcomeNotice(plan, outcome, key);
            return;
        }
        self->takeOutcome(plan, request, shown, hadDialog, outcome);
    };
    // The outcome is also delivered if the cluster, and with it the service, is removed meanwhile.
    m_service->apply(plan, QCoreApplication::instance(), deliver);
}

void ChangeFlow::takeOutcome(const Plan& plan, const Request& request, widgets::PlanDialog* dialog, bool hadDialog,
                             const models::Result<Applied>& outcome) {
    const bool isOpen = dialog != nullptr && !dialog->isHidden();
    if (outcome) {
        if (isOpen)
            dialog->dismiss();
        announce(plan, *outcome);
        if (request.done)
            request.done();
        return;
    }
    const models::Error& error = outcome.error();
    if (!hadDialog && request.failed)
        return request.failed(error);
    if (error.code == ErrorCode::ChangedMeanwhile && error.changedNothing && (isOpen || !hadDialog))
        return planAgain(request, error, dialog);
    if (!isOpen)
        return m_context.notify(outcomeNotice(plan, outcome, m_clusterKey));
    dialog->setFailed(shell::failureSentence(error));
    if (const QString extent = extentOf(plan, error); !extent.isEmpty())
        dialog->setFooterText(extent);
}

void ChangeFlow::planAgain(const Request& request, const models::Error& refusal, widgets::PlanDialog* dialog) {
    const QString reason = tr("Nothing was changed, because %1.").arg(models::withoutFlagHints(refusal.why));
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
        dismissAlone(shown, request.form);
        show(*plan, request, changed);
    });
}

void ChangeFlow::announce(const Plan& plan, const Applied& applied) {
    shell::Notice notice = outcomeNotice(plan, applied, m_clusterKey);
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
