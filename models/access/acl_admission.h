#pragma once
// Kafka stores ACLs that can match nobody, and says nothing. Every new ACL passes through here, whichever command, form
// or file it comes from. The functions are pure.

#include "models/access/names.h"
#include "models/base/error.h"

namespace models::access {

/// How a cluster reads its ACLs, where clusters differ.
struct AclDialect {
    bool honorsSubnets = false;
    bool hasGlobs = false;     ///< * and ? are wildcards in principals and names, as they are at Aiven.
    bool hasOnlyUsers = false; ///< Every principal is known to have the type User.
    /// No rule or plug-in renames a certificate, so its principal is its subject as Java writes it.
    bool keepsCertificateNames = false;
};

/// Returns the ACL as Kafka has to store it to match what its author meant. If that is not clear, it fails with
/// Invalid, and the error's `why` is a translated clause that says what to write instead.
Result<client::AclRule> admitted(client::AclRule rule, const AclDialect& dialect);
/// The same for an ACL's host alone.
Result<QString> admittedHost(const QString& typed, const AclDialect& dialect);

/// Says what admitted() has changed, in one sentence for each part. The list is empty if it changed nothing.
QStringList correctionsOf(const client::AclRule& written, const client::AclRule& stored);

/// Why a stored ACL matches nobody, as a translated clause. It is empty if the ACL can match.
QString whyIneffective(const client::AclRule& rule, const AclDialect& dialect);

/// The principal under which Kafka knows the client that the user has named: "user:alice" becomes "User:alice", and a
/// certificate's name loses the spaces between its parts. A text that is no principal is only given a type.
QString clientPrincipal(const QString& typed);

/// The address as Kafka writes it. Invalid for anything else, such as the name of a host.
Result<QString> clientAddress(const QString& typed);

/// Invalid if the operation means nothing for this type of resource.
Result<void> checkOperation(client::AclOperation operation, client::AclResource type);

} // namespace models::access
