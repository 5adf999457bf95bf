#include "ui/alerts/silence_dialog.h"

#include "models/alerts/alert_changes.h"
#include "models/base/moment.h"
#include "models/base/typed_words.h"
#include "ui/widgets/fields.h"

#include <QDateTime>
#include <QFormLayout>

namespace ui::alerts {

SilenceDialog::SilenceDialog(const models::alerts::Monitor& monitor, changes::ChangeFlow& flow,
                             const QStringList& selectedIds, QWidget* near)
    : Dialog(tr("Silence alerts"),
             tr("Silenced alerts appear only in the history. You are notified of any that are still firing when the "
                "silence ends."),
             near) {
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

    const auto silenceUntil = [this, &monitor, &flow, scope](qint64 untilMs) {
        models::alerts::SilenceRules change;
        for (const auto& id : scope->currentData().toStringList())
            if (monitor.rules().contains(id))
                change.untilMs.append({monitor.rules().value(id).alert.rule(), untilMs});
        flow.start(change, false);
        dismiss();
    };
    connect(&flow, &QObject::destroyed, this, &Dialog::dismiss);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    auto* end = addChoice(tr("End silence"), theme::ButtonKind::Normal, [silenceUntil] { silenceUntil(0); });
    auto* start = addChoice(tr("Silence"), theme::ButtonKind::Primary, [silenceUntil, duration] {
        if (const auto ms = models::parseDuration(duration->text()))
            silenceUntil(QDateTime::currentMSecsSinceEpoch() + *ms);
    });
    const auto check = [this, &monitor, scope, duration, start, end] {
        const bool valid = models::parseDuration(duration->text()).value_or(0) > 0;
        start->setEnabled(valid);
        end->setEnabled(std::ranges::any_of(scope->currentData().toStringList(), [&monitor](const QString& id) {
            return monitor.rules().value(id).silencedUntilMs > 0;
        }));
        widgets::setFieldState(duration, valid ? widgets::FieldState::Neutral : widgets::FieldState::Invalid);
        setFooterText(valid ? QString() : tr("Enter a duration such as 2 h."));
    };
    connect(scope, &QComboBox::currentIndexChanged, this, check);
    connect(duration, &QLineEdit::textChanged, this, check);
    check();
}

} // namespace ui::alerts
