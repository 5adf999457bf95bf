#include "ui/localcluster/users_dialog.h"

#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QHBoxLayout>
#include <QVBoxLayout>

namespace ui::localcluster {

using models::localcluster::LocalUser;

namespace {
const QString kHidden(12, QChar(0x2022));
}

UsersDialog::UsersDialog(const QString& cluster, const models::localcluster::LocalAccess& access, QWidget* near)
    : Dialog(tr("Users of %1").arg(cluster),
             tr("Clients log in with SASL_SSL. The files contain all settings, including the password."), near) {
    for (const auto& user : access.users)
        addUser(user, &user == &access.users.first());
    body()->addStretch(1);
    setFooterText(tr("Users that you added are under Access, with their client settings."));
    addChoice(tr("All users"), theme::ButtonKind::Quiet, [this] {
        dismiss();
        emit allUsersWanted();
    });
    addChoice(tr("Close"), theme::ButtonKind::Normal, [this] { dismiss(); });
}

void UsersDialog::addUser(const LocalUser& user, bool first) {
    auto* head = new QHBoxLayout;
    head->setSpacing(theme::kGap);
    head->addWidget(new widgets::PlainLabel(user.name, this, theme::Face::Medium));
    head->addWidget(new widgets::PlainLabel(first ? tr("has full access") : tr("no access initially"), this,
                                            theme::Face::Small, theme::Ink::Secondary));
    head->addStretch(1);
    body()->addLayout(head);
    auto* row = new QHBoxLayout;
    row->setSpacing(theme::kGap);
    auto* password = new widgets::PlainLabel(kHidden, this, theme::Face::Mono, theme::Ink::Secondary);
    password->setAccessibleName(tr("Password for %1").arg(user.name));
    row->addWidget(password);
    row->addStretch(1);
    auto* show = widgets::localAction(this, tr("Show"), [] {});
    connect(show, &QAction::triggered, password, [show, password, secret = user.password] {
        const bool hidden = password->text() == kHidden;
        password->setText(hidden ? secret : kHidden);
        show->setText(hidden ? tr("Hide") : tr("Show"));
    });
    auto* copy = widgets::localAction(
        this, tr("Copy"), [this, user] { emit copyWanted(user.password, tr("the password for %1").arg(user.name)); });
    row->addWidget((new widgets::Button(show, theme::ButtonKind::Quiet, this))->small());
    row->addWidget((new widgets::Button(copy, theme::ButtonKind::Quiet, this))->small());
    body()->addLayout(row);
    for (const auto& file : {user.javaSettings, user.librdkafkaSettings}) {
        auto* path = (new widgets::PlainLabel(file, this, theme::Face::MonoSmall, theme::Ink::Secondary))->shrinkable();
        path->setElide(Qt::ElideMiddle);
        body()->addWidget(path);
    }
}

} // namespace ui::localcluster
