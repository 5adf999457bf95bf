#include "ui/review/accept_dialog.h"

#include "models/review/finding_commands.h"
#include "ui/changes/change_flow.h"
#include "ui/widgets/fields.h"

#include <QBoxLayout>
#include <QFormLayout>

namespace ui::review {

AcceptDialog::AcceptDialog(changes::ChangeFlow* flow, const models::review::Finding& finding, QWidget* near)
    : Dialog(tr("Accept this finding"), finding.sentence, near) {
    auto* reason = new QLineEdit(this);
    reason->setAccessibleName(tr("Reason"));
    reason->setPlaceholderText(tr("Why is this acceptable?"));
    auto* form = widgets::formLayout();
    form->addRow(tr("Reason"), reason);
    body()->addLayout(form);
    setFooterText(tr("It opens again if it gets worse."));
    connect(flow, &QObject::destroyed, this, &Dialog::dismiss);
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    auto* accept = addChoice(tr("Accept"), theme::ButtonKind::Primary, [this, flow, reason, finding] {
        flow->saveFrom(this, changeToAccept(finding, reason->text()));
    });
    accept->setEnabled(false);
    connect(reason, &QLineEdit::textChanged, this,
            [accept](const QString& text) { accept->setEnabled(!text.trimmed().isEmpty()); });
}

} // namespace ui::review
