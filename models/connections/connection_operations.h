#pragma once
// What the operations of this folder share.

#include "models/connections/connection_profile.h"
#include "models/operations/operation.h"

namespace models::connections {

/// The saved connections as they are now.
Result<QList<ConnectionProfile>> savedConnections(const operations::Context& context);
/// The positional parameter "name", which takes a saved connection.
operations::Parameter connectionParameter();
/// The parameter "confirm", with which a command agrees to give up a connection's lock.
operations::Parameter confirmParameter();
/// Returns whether --confirm was given. Invalid if it names another connection.
Result<bool> isConfirmed(const operations::Arguments& arguments, const ConnectionProfile& profile);
/// The refusal to weaken a lock without confirmation.
Error confirmationNeeded(const ConnectionProfile& profile);

/// "writable", "read-only" or "production", as commands and JSON have it.
QString accessName(Access access);
std::optional<Access> accessNamed(const QString& name);
/// The same in the user's language.
QString accessText(Access access);
/// "in the keychain", "in the vault" or "not saved".
QString placeText(SecretStorage place);
/// Hides the password in a URL. The form does not accept such URLs, but further settings are free text.
QString withoutUrlPassword(const QString& value);
/// The connection's facts as the lines of a plan that adds or removes it.
QList<operations::PlanLine> planLinesOf(const ConnectionProfile& profile, bool removed);

} // namespace models::connections
