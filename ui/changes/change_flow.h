#pragma once
// Takes a change from the user's request to its outcome: it plans, shows the plan, applies it, and posts a notice with
// Undo. Pages call start() and need nothing else.

#include "models/operations/operation.h"
#include "ui/shell/page.h"

#include <QPointer>
#include <functional>

namespace models::changes {
class ChangeService;
struct Applied;
} // namespace models::changes
namespace models::audit {
struct AuditEntry;
}

namespace ui::widgets {
class Dialog;
class PlanDialog;
} // namespace ui::widgets

namespace ui::changes {

class ChangeFlow : public QObject {
    Q_OBJECT
public:
    /// `service` must outlive the flow, which is a child of `near`.
    ChangeFlow(models::changes::ChangeService* service, shell::PageContext& context, QWidget* near);

    [[nodiscard]] models::changes::ChangeService* service() const { return m_service; }

    /// Shows the plan of `change` and applies it when the user agrees. `done` runs after it was applied. If `askIfSafe`
    /// is false, a safe change to an unlocked cluster skips the dialog.
    void start(const models::operations::Change& change, bool askIfSafe = true, std::function<void()> done = {});
    using Refused = std::function<void(const models::Error&)>;
    /// The same from a form, which waits behind the plan: Back returns to it, and it closes with the plan. If no plan
    /// can be made, the form stays and `refused` is called; without `refused`, the form shows the reason.
    void startFrom(widgets::Dialog* form, const models::operations::Change& change, const Refused& refused = {},
                   const std::function<void()>& done = {});
    /// Like startFrom(), but a safe change skips the dialog, and the form stays until the change has been applied.
    void saveFrom(widgets::Dialog* form, const models::operations::Change& change, const Refused& refused = {},
                  const std::function<void()>& done = {});
    /// The same for the change that an operation makes of these arguments.
    void startFrom(widgets::Dialog* form, const models::operations::Operation& operation,
                   const models::operations::Arguments& arguments, const Refused& refused);
    struct Review {
        bool asksOnlyAboutWarnings = false; ///< A plan without warnings skips the dialog, unless the cluster is locked.
        std::function<bool()> isCurrent;    ///< False once the form has changed. Its plan is then no longer shown.
        std::function<void(const models::operations::Plan&)> approved;
        QString step = {};    ///< It follows the headline, and places the plan in a job of several.
        QString subject = {}; ///< A sentence that names what the plan is for. The audit log does not get it.
    };
    /// Like start(), for a change that the caller applies itself, as a running task.
    void review(const models::operations::Change& change, const Review& review);
    /// Takes back an audit entry in the same way, if the cluster is still as that change left it.
    void undo(const models::audit::AuditEntry& entry);

    /// The title of the last change that was made here, or an empty text if that cannot be undone. It is for a page's
    /// Undo command, because the notice that offers it may be gone.
    [[nodiscard]] QString undoTitle() const { return m_undoEntry != 0 ? m_undoTitle : QString(); }
    void undoLast();

signals:
    void undoChanged();

private:
    using Plan = models::operations::Plan;
    struct Request;
    [[nodiscard]] Request requestFor(const models::operations::Change& change, std::function<void()> done) const;
    [[nodiscard]] bool isLocked(const Plan& plan) const;
    void undoEntry(qint64 id);
    void begin(const Request& request, bool askIfSafe, const QString& changed = {});
    void beginFrom(widgets::Dialog* form, Request request, const Refused& refused);
    /// Returns null if the request's form has changed meanwhile.
    widgets::PlanDialog* show(const Plan& plan, const Request& request, const QString& changed = {});
    void setKeepsCopy(bool keeps, const Plan& plan, const Request& request, widgets::PlanDialog* dialog);
    void apply(const Plan& plan, const Request& request, widgets::PlanDialog* dialog);
    void takeOutcome(const Plan& plan, const Request& request, widgets::PlanDialog* dialog, bool hadDialog,
                     const models::Result<models::changes::Applied>& outcome);
    void planAgain(const Request& request, const models::Error& refusal, widgets::PlanDialog* dialog);
    void announce(const Plan& plan, const models::changes::Applied& applied);

    models::changes::ChangeService* m_service;
    shell::PageContext& m_context;
    QWidget* m_near;
    QPointer<QObject> m_pending; ///< Waits for the plan that is to be shown next.
    QString m_clusterKey;
    qint64 m_undoEntry = 0;
    QString m_undoTitle;
};

} // namespace ui::changes
