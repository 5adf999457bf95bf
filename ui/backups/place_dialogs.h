#pragma once
// The dialogs of the Backups page. Those that ask for a place have a folder chooser, and take a typed bucket too.

#include "models/backup/address.h"
#include "models/store/backup_notes.h"
#include "ui/changes/change_flow.h"

namespace ui::backups {

using TakeAddress = std::function<void(const models::backup::Address&)>;

/// Asks for a place and its passphrase, and calls `opened` once the place could be read with them.
void askForBackup(const QString& place, changes::ChangeFlow* flow, const TakeAddress& opened, QWidget* near);
/// Leads to the plan of a backup like `last`, whose place may be empty. `made` is called once it has succeeded.
void askToBackUp(const models::store::BackupNote& last, const QString& passphrase, bool hasMasks,
                 changes::ChangeFlow* flow, const TakeAddress& made, QWidget* near);
/// Lists the damaged files that `backup verify` has found.
void showDamage(const models::operations::Answer& verified, QWidget* near);

} // namespace ui::backups
