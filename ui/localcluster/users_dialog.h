#pragma once
// The users of a secure local cluster: their passwords, shown only when asked for, and their client settings.

#include "models/localcluster/local_cluster_service.h"
#include "ui/widgets/dialog.h"

namespace ui::localcluster {

class UsersDialog : public widgets::Dialog {
    Q_OBJECT
public:
    UsersDialog(const QString& cluster, const models::localcluster::LocalAccess& access, QWidget* near);

signals:
    void allUsersWanted();
    void copyWanted(const QString& text, const QString& what);

private:
    void addUser(const models::localcluster::LocalUser& user, bool first);
};

} // namespace ui::localcluster
