#include "ui/changes/plan_view.h"

#include "models/changes/operator_check.h"
#include "ui/changes/operator_notice.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QTimer>

namespace ui::changes {

widgets::PlanText planText(const models::operations::Plan& plan, const QString& clusterName) {
    widgets::PlanText text;
    text.title = plan.title;
    text.target = clusterName;
    for (const auto& line : plan.lines)
        text.lines.append({line.what, line.before, line.after, line.note});
    for (const auto& assumption : plan.assumptions)
        if (!assumption.statement.isEmpty())
            text.assumptions.append(assumption.statement);
    text.losses = plan.losses;
    text.consequences = plan.consequences;
    text.warnings = plan.warnings;
    text.samsaCommand = plan.samsaCommand;
    text.command = plan.command;
    text.undo = plan.undoText;
    text.typeToConfirm = plan.typeToConfirm;
    text.doText = plan.action;
    text.destructive = plan.safety == models::operations::Safety::Destructive;
    return text;
}

widgets::PlanDialog* openPlan(const models::operations::Plan& plan, models::changes::ChangeService* service,
                              shell::PageContext& context, QWidget* near, const QString& changed) {
    const QString key = service->clusterKey();
    widgets::PlanText text = planText(plan, service->clusterName());
    text.changed = changed;
    text.showLog = [&context, key] { context.go({key, QStringLiteral("audit"), {}, {}}); };
    // The window's action unlocks the cluster of the page that is shown, and a plan may be for another one.
    const QPointer unlock = context.actions().find(QStringLiteral("cluster.unlock"));
    if (unlock && placeOf(near).cluster == key)
        text.unlock = [unlock] {
            if (unlock)
                unlock->trigger();
        };
    const qsizetype operatorWarnings = models::changes::operatorWarnings(plan).size();
    text.warnings.remove(0, operatorWarnings);
    if (models::changes::isKubectlCommand(plan.command))
        text.command.clear();
    auto* dialog = new widgets::PlanDialog(text, near);
    if (operatorWarnings > 0) // It comes after the lock, and before everything else.
        dialog->body()->insertWidget(1, new OperatorNotice(plan, dialog));

    const bool obeysLock = !plan.change || !plan.change->type().needs.onlySavedSettings();
    const auto followLock = [dialog, service = QPointer(service), obeysLock] {
        const bool locked = obeysLock && service && service->locked();
        dialog->setLocked(locked ? widgets::PlanDialog::tr("This is a preview: %1 is read-only until you unlock it.")
                                       .arg(service->clusterName())
                                 : QString());
    };
    auto* timer = new QTimer(dialog);
    QObject::connect(timer, &QTimer::timeout, dialog, followLock);
    timer->start(200);
    followLock();

    dialog->open();
    if (auto* name = dialog->findChild<QLineEdit*>())
        name->setFocus(Qt::TabFocusReason);
    return dialog;
}

shell::Location placeOf(const QWidget* widget) {
    for (; widget != nullptr; widget = widget->parentWidget())
        if (const auto* page = qobject_cast<const shell::Page*>(widget))
            return page->location();
    return {};
}

} // namespace ui::changes
