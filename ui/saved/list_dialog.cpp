// The whole list, and the questions about one of its items.
#include "ui/saved/dialogs.h"
#include "ui/saved/text.h"
#include "ui/theme/icons.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QListWidget>

namespace ui::saved {

using namespace Qt::StringLiterals;

void askToRename(const QString& name, QWidget* near, const TakeName& rename) {
    auto* dialog = new widgets::Dialog(Text::tr("Rename"), {}, near);
    auto* field = new QLineEdit(name, dialog);
    field->setAccessibleName(Text::tr("Name"));
    field->setMaxLength(models::saved::kNameMax);
    dialog->body()->addWidget(field);
    dialog->addChoice(Text::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(Text::tr("Rename"), theme::ButtonKind::Primary,
                      [dialog, field, rename] { rename(field->text().simplified(), dialog); });
    dialog->open();
    field->setFocus();
    field->selectAll();
}

void askToDelete(const QString& name, QWidget* near, const TakeName& remove) {
    auto* dialog = new widgets::Dialog(Text::tr("Delete this saved item?"),
                                       Text::tr("“%1” will be deleted. This cannot be undone.").arg(name), near);
    dialog->addChoice(Text::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(Text::tr("Delete"), theme::ButtonKind::Danger, [dialog, name, remove] { remove(name, dialog); });
    dialog->open();
}

void showList(const QList<Entry>& entries, QWidget* near,
              const std::function<void(const QString&, const QString&)>& choose) {
    const QString hint = Text::tr("Nothing is saved yet. Press %1 in a search, a trace, a query, a repair or a draft.")
                             .arg(QKeySequence(Qt::CTRL | Qt::Key_S).toString(QKeySequence::NativeText));
    auto* dialog = new widgets::Dialog(Text::tr("Saved"), entries.isEmpty() ? hint : QString(), near);
    dialog->addChoice(Text::tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    if (entries.isEmpty())
        return dialog->open();
    auto* filter = new QLineEdit(dialog);
    filter->setAccessibleName(Text::tr("Filter"));
    filter->setPlaceholderText(Text::tr("Filter"));
    auto* list = new QListWidget(dialog);
    list->setAccessibleName(Text::tr("Saved"));
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setIconSize(QSize(1, 1) * theme::scaled(dialog, 15));
    dialog->body()->addWidget(filter);
    dialog->body()->addWidget(list);
    auto* noMatch = new widgets::PlainLabel(Text::tr("No saved item matches."), list->viewport(), theme::Face::Text,
                                            theme::Ink::Secondary);
    (new QVBoxLayout(list->viewport()))->addWidget(noMatch, 0, Qt::AlignCenter);
    const auto addVerb = [&](const QString& text, theme::ButtonKind kind, const QString& verb) {
        return dialog->addChoice(text, kind, [dialog, list, choose, verb] {
            const QString name = list->currentItem()->text();
            dialog->dismiss();
            choose(name, verb);
        });
    };
    const QList<QAction*> verbs{addVerb(Text::tr("Delete…"), theme::ButtonKind::Danger, u"delete"_s),
                                addVerb(Text::tr("Rename…"), theme::ButtonKind::Normal, u"rename"_s),
                                addVerb(Text::tr("Open"), theme::ButtonKind::Primary, {})};
    const auto fill = [entries, list, noMatch, verbs](const QString& words) {
        list->clear();
        for (const auto& entry : entries)
            if (entry.name.contains(words.trimmed(), Qt::CaseInsensitive))
                (new QListWidgetItem(theme::icon(iconOf(entry.kind)), entry.name, list))
                    ->setData(Qt::AccessibleDescriptionRole, titleOf(entry.kind));
        list->setCurrentRow(0);
        noMatch->setVisible(list->count() == 0);
        for (auto* verb : verbs)
            verb->setEnabled(list->count() > 0);
    };
    fill({});
    QObject::connect(filter, &QLineEdit::textChanged, list, fill);
    QObject::connect(list, &QListWidget::itemDoubleClicked, verbs.last(), &QAction::trigger);
    dialog->open();
    filter->setFocus();
}

} // namespace ui::saved
