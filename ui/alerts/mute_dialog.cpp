#include "ui/alerts/mute_dialog.h"

#include "models/alerts/alert_changes.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "ui/widgets/fields.h"

#include <QDateTime>
#include <QFormLayout>

namespace ui::alerts {

MuteDialog::MuteDialog(const models::alerts::Monitor& monitor, changes::ChangeFlow& flow,
                       const QStringList& selectedIds, QWidget* near)
    : Dialog(tr("Mute alerts"),
             tr("This also mutes problems that begin later. You are notified of any that remain afterwards."), near) {
    auto* scope = new QComboBox(this);
    scope->setAccessibleName(tr("Rules"));
    if (!selectedIds.isEmpty())
        scope->addItem(tr("%n selected rule(s)", nullptr, static_cast<int>(selectedIds.size())), selectedIds);
    scope->addItem(tr("all rules of this cluster"), QStringList(monitor.rules().keys()));
    auto* duration = new QLineEdit(models::localDuration(QStringLiteral("1 h")), this);
    duration->setAccessibleName(tr("For"));
    widgets::setMono(duration);
    auto* form = widgets::formLayout();
    form->addRow(tr("Rules"), scope);
    form->addRow(tr("For"), duration);
    body()->addLayout(form);

    const auto muteUntil = [this, &monitor, &flow, scope](qint64 untilMs) {
        models::alerts::MuteRules change;
        for (const auto& id : scope->currentData().toStringList()) {
            if (!monitor.rules().contains(id))
                continue;
            change.rules.append(monitor.rules().value(id).rule);
            change.rules.last().mutedUntilMs = untilMs;
        }
        flow.start(change, false);
        dismiss();
    };
    connect(&flow, &QObject::destroyed, this, &Dialog::dismiss);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    auto* end = addChoice(tr("Unmute"), theme::ButtonKind::Normal, [muteUntil] { muteUntil(0); });
    auto* start = addChoice(tr("Mute"), theme::ButtonKind::Primary, [muteUntil, duration] {
        if (const auto ms = models::parseDuration(duration->text()))
            muteUntil(QDateTime::currentMSecsSinceEpoch() + *ms);
    });
    const auto check = [this, &monitor, scope, duration, start, end] {
        const bool valid = models::parseDuration(duration->text()).value_or(0) > 0;
        start->setEnabled(valid);
        end->setEnabled(std::ranges::any_of(scope->currentData().toStringList(), [&monitor](const QString& id) {
            return monitor.rules().value(id).rule.mutedUntilMs > QDateTime::currentMSecsSinceEpoch();
        }));
        widgets::setFieldState(duration, valid ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
        setFooterText(valid ? QString() : tr("Enter a duration such as 2 h."));
    };
    connect(scope, &QComboBox::currentIndexChanged, this, check);
    connect(duration, &QLineEdit::textChanged, this, check);
    check();
}

} // namespace ui::alerts
