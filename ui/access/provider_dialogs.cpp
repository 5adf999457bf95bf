#include "ui/access/provider_dialogs.h"

#include "models/access/alter_acls.h"
#include "models/access/alter_scram_user.h"
#include "models/access/names.h"
#include "models/base/task.h"
#include "models/changes/change_service.h"
#include "models/providers/provider_admin_acls.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>

namespace ui::access {

using namespace Qt::StringLiterals;

namespace {

struct ProviderText {
    Q_DECLARE_TR_FUNCTIONS(ProviderAccess)
};

QLineEdit* addNameField(QFormLayout* form, const QString& label, const QString& text, QWidget* parent) {
    auto* field = new QLineEdit(text, parent);
    field->setAccessibleName(label);
    widgets::setMono(field);
    form->addRow(label, field);
    return field;
}

/// Adds a line to the dialog, and returns a function that shows there why no plan could be made.
changes::ChangeFlow::Refused addRefusalLine(widgets::Dialog* dialog) {
    auto* problem = new widgets::PlainLabel({}, dialog, theme::Face::Small, theme::Ink::Bad);
    problem->setWordWrap(true);
    dialog->body()->addWidget(problem);
    return [problem = QPointer(problem)](const models::Error& error) {
        if (problem)
            problem->setText(shell::whatFailed(error));
    };
}

void showPassword(const QString& user, const QString& password, shell::PageContext& context, QWidget* page) {
    auto* dialog =
        new widgets::Dialog(ProviderText::tr("Password of %1").arg(models::access::shown(user)),
                            ProviderText::tr("Copy it now. Samsa does not store it or show it again."), page);
    auto* form = widgets::formLayout();
    addNameField(form, ProviderText::tr("Password"), password, dialog)->setReadOnly(true);
    dialog->body()->addLayout(form);
    dialog->addChoice(ProviderText::tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    dialog->addChoice(ProviderText::tr("Copy"), theme::ButtonKind::Primary, [dialog, password, &context] {
        context.copy(password, ProviderText::tr("the password"));
        dialog->dismiss();
    });
    dialog->open();
}

models::PlainTable simpleAclTable(const QList<models::providers::SimpleAcl>& acls) {
    models::PlainTable table{{{u"user"_s, ProviderText::tr("User")},
                              {u"topic"_s, ProviderText::tr("Topic")},
                              {u"permission"_s, ProviderText::tr("Permission")}}};
    using models::access::shown;
    for (const auto& acl : acls)
        table.rows.append(
            {QString::number(table.rows.size()), {{shown(acl.user)}, {shown(acl.topic)}, {shown(acl.permission)}}});
    return table;
}

} // namespace

void askForProviderUser(const QString& provider, const QString& user, changes::ChangeFlow* flow,
                        shell::PageContext& context, QWidget* page) {
    auto* dialog = new widgets::Dialog(
        user.isEmpty() ? ProviderText::tr("Add user")
                       : ProviderText::tr("Change password for %1").arg(models::access::shown(user)),
        ProviderText::tr("%1 generates the password, and Samsa shows it once. Grant access with ACLs.").arg(provider),
        page);
    auto* form = widgets::formLayout();
    auto* name = addNameField(form, ProviderText::tr("User"), user, dialog);
    name->setEnabled(user.isEmpty());
    dialog->body()->addLayout(form);
    const auto refused = addRefusalLine(dialog);
    dialog->addChoice(ProviderText::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* plan = dialog->addChoice(ProviderText::tr("Show the plan"), theme::ButtonKind::Primary, [=, &context] {
        models::access::AlterScramUser change{{}, true, std::make_shared<QByteArray>()};
        change.credential.user = name->text().trimmed();
        flow->startFrom(dialog, change, refused, [change, page, &context] {
            showPassword(change.credential.user, QString::fromUtf8(std::exchange(*change.generated, {})), context,
                         page);
        });
    });
    plan->setEnabled(!user.isEmpty());
    QObject::connect(name, &QLineEdit::textChanged, plan,
                     [plan](const QString& text) { plan->setEnabled(!text.trimmed().isEmpty()); });
    dialog->open();
}

void openProviderAcls(const QString& provider, changes::ChangeFlow* flow, QWidget* page) {
    using models::access::AlterAcls;
    auto* dialog = new widgets::Dialog(
        ProviderText::tr("%1's own ACLs").arg(provider),
        ProviderText::tr(
            "Read also covers every consumer group, and write every transactional ID. Names may contain * and ?."),
        page);
    auto* table = new widgets::PlainTableView(ProviderText::tr("Provider's ACLs"), simpleAclTable({}),
                                              {{u"user"_s, 180}, {u"permission"_s, 110}}, u"topic"_s, dialog);
    table->setEmptyText(ProviderText::tr("Loading the ACLs…"));
    dialog->body()->addWidget(table, 1);
    auto* form = widgets::formLayout();
    auto* user = addNameField(form, ProviderText::tr("User"), {}, dialog);
    auto* topic = addNameField(form, ProviderText::tr("Topic"), {}, dialog);
    auto* permission = new QComboBox(dialog);
    permission->setAccessibleName(ProviderText::tr("Permission"));
    permission->addItems(models::providers::simplePermissions());
    form->addRow(ProviderText::tr("Permission"), permission);
    dialog->body()->addLayout(form);
    const auto refused = addRefusalLine(dialog);

    const auto listed = std::make_shared<QList<models::providers::SimpleAcl>>();
    dialog->addChoice(ProviderText::tr("Close"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* remove = dialog->addChoice(ProviderText::tr("Delete selected"), theme::ButtonKind::Normal, [=] {
        AlterAcls change;
        for (const auto& key : table->selectedKeys())
            change.removeSimple.append(listed->value(key.toInt()));
        flow->startFrom(dialog, change, refused, {});
    });
    auto* add = dialog->addChoice(ProviderText::tr("Add"), theme::ButtonKind::Primary, [=] {
        AlterAcls change;
        change.addSimple.append({user->text().trimmed(), topic->text().trimmed(), permission->currentText()});
        flow->startFrom(dialog, change, refused, {});
    });
    const auto update = [=] {
        remove->setEnabled(!table->selectedKeys().isEmpty());
        add->setEnabled(!user->text().trimmed().isEmpty() && !topic->text().trimmed().isEmpty());
    };
    QObject::connect(table->selectionModel(), &QItemSelectionModel::selectionChanged, table, update);
    for (auto* field : {user, topic})
        QObject::connect(field, &QLineEdit::textChanged, table, update);
    update();

    models::task::run(
        table,
        [context = flow->service()->queryContext()]() mutable {
            return models::providers::providerOf(context).storedAcls(context);
        },
        [table, listed](const models::Result<models::providers::AclSet>& stored) {
            *listed = stored ? stored->simple : QList<models::providers::SimpleAcl>();
            table->setEmptyText(stored ? ProviderText::tr("There are none.") : shell::whatFailed(stored.error()));
            table->setRows(simpleAclTable(*listed));
        },
        models::task::Lane::Blocking);
    dialog->setPanelSize({680, 540});
    dialog->open();
}

} // namespace ui::access
