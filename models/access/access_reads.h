#pragma once
// How the operations on ACLs and users reach the cluster. The calls block.

#include "models/base/plain_table.h"
#include "models/client/access_types.h"
#include "models/operations/context.h"

#include <chrono>

namespace models::wire {
class AccessClient;
}

namespace models::access {

inline constexpr std::chrono::seconds kAccessTimeout(5);

Result<wire::AccessClient*> accessClient(const operations::Context& context);
Result<QList<client::AclRule>> readAcls(operations::Context& context, const QList<client::AclRule>& named = {});
Result<QList<client::ScramUser>> readUsers(operations::Context& context);
/// Whether readAcls() failed because the cluster has no authorizer.
bool hasNoAuthorizer(const Result<QList<client::AclRule>>& rules);
QString noAuthorizerNote();
/// The SASL user of the connection. Empty if it logs in with a certificate, or not at all.
QString loginUser(const operations::Context& context);
/// False for everyone, for the anonymous user, for the name in a certificate, and for principals that are not users.
bool mayBeScramUser(const QString& principal);
/// Shows a name with its invisible characters written out, and gives programs the name itself.
PlainCell nameCell(const QString& name);

} // namespace models::access
