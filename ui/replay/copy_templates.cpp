#include "ui/replay/copy_templates.h"

#include "models/base/task.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/dialog.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QLineEdit>
#include <QListWidget>

namespace ui::replay {
namespace {

using models::compose::SavedTemplate;
using models::compose::TemplateKind;

struct TemplateText {
    Q_DECLARE_TR_FUNCTIONS(CopyTemplates)
};

constexpr int kTemplateIdRole = Qt::UserRole, kTemplateFormRole = Qt::UserRole + 1;

void fillTemplates(const TemplateShelf& shelf, widgets::Dialog* dialog, QListWidget* list) {
    models::task::run(
        dialog, [shelf] { return models::compose::listTemplates(*shelf.database, shelf.cluster, TemplateKind::Copy); },
        [dialog, list](const models::Result<QList<SavedTemplate>>& all) {
            list->clear();
            dialog->setFooterText(!all             ? shell::whatFailed(all.error())
                                  : all->isEmpty() ? TemplateText::tr("This cluster has no copy templates yet.")
                                                   : QString());
            for (const auto& saved : all.value_or(QList<SavedTemplate>())) {
                auto* item = new QListWidgetItem(saved.name, list);
                item->setData(kTemplateIdRole, saved.id);
                item->setData(kTemplateFormRole, saved.form);
            }
            list->setCurrentRow(0);
        });
}

} // namespace

void askToSaveTemplate(const TemplateShelf& shelf, const SavedTemplate& draft, QWidget* near,
                       const std::function<void(const QString&)>& saved) {
    auto* dialog = new widgets::Dialog(TemplateText::tr("Save template"),
                                       TemplateText::tr("It replaces a template of the same name."), near);
    auto* name = new QLineEdit(draft.name, dialog);
    name->setAccessibleName(TemplateText::tr("Name"));
    dialog->body()->addWidget(name);
    dialog->addChoice(TemplateText::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* save = dialog->addChoice(TemplateText::tr("Save"), theme::ButtonKind::Primary, [=] {
        SavedTemplate named = draft;
        named.name = name->text().trimmed();
        models::task::run(
            dialog,
            [shelf, named] {
                return models::compose::saveTemplate(*shelf.database, shelf.cluster, TemplateKind::Copy, named);
            },
            [dialog, saved, named](const models::Result<qint64>& id) {
                if (!id)
                    return dialog->setFooterText(shell::whatFailed(id.error()));
                dialog->dismiss();
                saved(named.name);
            });
    });
    QObject::connect(name, &QLineEdit::textChanged, save,
                     [save](const QString& text) { save->setEnabled(!text.trimmed().isEmpty()); });
    dialog->open();
    name->setFocus();
    name->selectAll();
}

void chooseTemplate(const TemplateShelf& shelf, QWidget* near, const std::function<void(const QJsonObject&)>& opened) {
    auto* dialog = new widgets::Dialog(TemplateText::tr("Copy templates"),
                                       TemplateText::tr("Opening one replaces the form."), near);
    auto* list = new QListWidget(dialog);
    list->setAccessibleName(TemplateText::tr("Templates"));
    dialog->body()->addWidget(list);
    dialog->addChoice(TemplateText::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* remove = dialog->addChoice(TemplateText::tr("Delete"), theme::ButtonKind::Danger, [shelf, dialog, list] {
        models::task::run(
            dialog,
            [shelf, id = list->currentItem()->data(kTemplateIdRole).toLongLong()] {
                return models::compose::removeTemplate(*shelf.database, id);
            },
            [shelf, dialog, list](const models::Result<void>& done) {
                if (done)
                    fillTemplates(shelf, dialog, list);
                else
                    dialog->setFooterText(shell::whatFailed(done.error()));
            });
    });
    auto* open = dialog->addChoice(TemplateText::tr("Open"), theme::ButtonKind::Primary, [dialog, list, opened] {
        const QJsonObject form = list->currentItem()->data(kTemplateFormRole).toJsonObject();
        dialog->dismiss();
        opened(form);
    });
    const auto follow = [list, remove, open](const QListWidgetItem* current) {
        list->setFocusPolicy(current != nullptr ? Qt::StrongFocus : Qt::NoFocus);
        remove->setEnabled(current != nullptr);
        open->setEnabled(current != nullptr);
    };
    follow(nullptr);
    QObject::connect(list, &QListWidget::currentItemChanged, open, follow);
    QObject::connect(list, &QListWidget::itemDoubleClicked, open, &QAction::trigger);
    fillTemplates(shelf, dialog, list);
    dialog->open();
    list->setFocus();
}

} // namespace ui::replay
