#include "models/changes/change_service.h"
#include "models/mirrors/fail_over.h"
#include "ui/changes/change_form.h"
#include "ui/mirrors/dialogs.h"
#include "ui/mirrors/mirrors_page.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QRegularExpression>

namespace ui::mirrors {

void openFailOverForm(const models::mirrors::MirrorFlow& mirror, const QStringList& groups, const QString& group,
                      const ClusterChoices& sources, changes::ChangeFlow* flow, QWidget* parent) {
    auto* form = new changes::ChangeForm(
        MirrorsPage::tr("Fail over a group"),
        MirrorsPage::tr("The group continues on %1 where it stopped on %2. It may read some messages twice.")
            .arg(flow->service()->clusterName(), mirror.source),
        flow, parent);
    auto* name = form->addChoices(MirrorsPage::tr("Group"), groups);
    name->setEditable(true);
    name->setInsertPolicy(QComboBox::NoInsert);
    name->setCompleter(nullptr); // It would turn a typed name into a longer one.
    name->setCurrentText(group);
    auto* source =
        form->addChoices(MirrorsPage::tr("Source cluster"),
                         QStringList{MirrorsPage::tr("Do not ask it; use only the checkpoints")} + sources.names);
    source->setCurrentIndex(static_cast<int>(sources.names.indexOf(sources.chosen)) + 1);
    auto* topics =
        form->addLine(MirrorsPage::tr("More topics"), MirrorsPage::tr("optional: topics without a checkpoint"));
    auto* rewind = new QCheckBox(MirrorsPage::tr("Rewind later offsets that the group has here"), form);
    form->addField({}, rewind);
    rewind->setAccessibleName(rewind->text());
    form->ask([=, alias = mirror.source]() -> changes::ChangeForm::Outcome {
        if (name->currentText().isEmpty())
            return changes::ChangeForm::wrong(MirrorsPage::tr("Choose a group."));
        static const QRegularExpression separator(QStringLiteral("[\\s,]+"));
        return models::mirrors::FailOverGroup{
            {name->currentText(), alias, source->currentIndex() > 0 ? source->currentText() : QString(),
             topics->text().split(separator, Qt::SkipEmptyParts), rewind->isChecked()}};
    });
}

} // namespace ui::mirrors
