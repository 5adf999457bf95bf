#pragma once
// The forms for the users and ACLs that Aiven and OVHcloud manage. `flow` belongs to `page`.

#include "ui/changes/change_flow.h"

namespace ui::access {

/// Adds a user if `user` is empty, and otherwise resets its credentials. The generated password is shown once.
void askForProviderUser(const QString& provider, const QString& user, changes::ChangeFlow* flow,
                        shell::PageContext& context, QWidget* page);
/// Lists the provider's own ACLs, and adds or deletes them.
void openProviderAcls(const QString& provider, changes::ChangeFlow* flow, QWidget* page);

} // namespace ui::access
