#pragma once
// Where Samsa keeps what must outlive its window. SAMSA_HOME moves all of it; every test sets it.

#include <QString>

namespace models::store {

/// SAMSA_HOME, else $XDG_DATA_HOME/samsa, else ~/.local/share/samsa. Made when missing, readable by its owner only.
QString stateDirectory();
/// stateDirectory()/samsa.db
QString databasePath();
/// stateDirectory()/history.db
QString historyPath();

/// False only if it is certain that the database has never been created: it and its spare copy are both missing.
bool mayHoldProfile(const QString& databasePath);
/// Earlier versions let others read some of Samsa's files and folders. The folder itself, and whatever else is in it,
/// stays as it is, because it may be shared on purpose.
void makeProfilePrivate(const QString& folder);

} // namespace models::store
