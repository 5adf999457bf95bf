#include "ui/changes/plan_view.h"

#include "models/backup/keep_copy.h"
#include "models/base/flag_hints.h"
#include "models/changes/operator_check.h"
#include "models/operations/harm.h"
#include "ui/changes/operator_notice.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QTimer>
#include <algorithm>

namespace ui::changes {

namespace {

QString iconOf(models::operations::Affected::Kind kind) {
    using enum models::operations::Affected::Kind;
    switch (kind) {
    case Group:
        return QStringLiteral("group");
    case Producers:
        return QStringLiteral("send");
    case User:
        return QStringLiteral("access");
    case Connector:
        return QStringLiteral("connector");
    case Clients:
        break;
    }
    return QStringLiteral("client");
}

} // namespace

widgets::PlanText planText(const models::operations::Plan& plan) {
    using models::withoutFlagHints;
    const auto besideHeadline = [&plan](const QStringList& sentences) {
        QStringList shown;
        for (const auto& sentence : sentences)
            if (!plan.headline.contains(sentence))
                shown.append(withoutFlagHints(sentence));
        return shown;
    };
    widgets::PlanText text;
    text.headline = withoutFlagHints(plan.headline);
    for (const auto& line : plan.lines)
        text.lines.append({line.what, line.before,
                           plan.keepsCopy && line.isInCopy ? widgets::PlanBody::tr("only in your copy") : line.after,
                           line.note});
    for (const auto& harm : plan.harms)
        text.harms.append({withoutFlagHints(harm.text), consentText(harm.kind)});
    text.losses = besideHeadline(plan.losses);
    text.consequences = besideHeadline(plan.consequences);
    for (const auto& warning : plan.warnings) {
        const auto replacesIt = [&warning](const models::operations::Affected& each) {
            return !each.replaces.isEmpty() && warning.contains(each.replaces);
        };
        if (std::ranges::none_of(plan.affected, replacesIt))
            text.warnings.append(withoutFlagHints(warning));
    }
    for (const auto& each : plan.affected)
        text.affected.append({iconOf(each.kind), each.name, withoutFlagHints(each.effect), each.isHarmed});
    text.undo = withoutFlagHints(plan.undoText);
    text.destructive = plan.safety == models::operations::Safety::Destructive;
    text.copyTitle = widgets::PlanBody::tr("Keep a copy for %n day(s)", nullptr, models::backup::kCopyDays);
    text.copyNote = plan.copyNote;
    text.keepsCopy = plan.keepsCopy;
    text.details = plan.details;
    for (const auto& assumption : plan.assumptions)
        if (!assumption.statement.isEmpty())
            text.assumptions.append(assumption.statement);
    text.samsaCommand = plan.samsaCommand;
    text.command = plan.command;
    text.title = plan.title;
    text.typeToConfirm = plan.typeToConfirm;
    text.doText = plan.action;
    return text;
}

widgets::PlanDialog* openPlan(const models::operations::Plan& plan, models::changes::ChangeService* service,
                              shell::PageContext& context, QWidget* near) {
    return openPlan(plan, planText(plan), service, context, near);
}

widgets::PlanDialog* openPlan(const models::operations::Plan& plan, widgets::PlanText text,
                              models::changes::ChangeService* service, shell::PageContext& context, QWidget* near) {
    const auto cluster = service->target().info();
    const QString key = text.clusterKey = cluster.key;
    text.cluster = cluster.name;
    text.isProduction = cluster.production;
    text.details.append(widgets::PlanDialog::tr("The change will be recorded in History."));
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
