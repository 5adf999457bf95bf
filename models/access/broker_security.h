#pragma once
// What the settings of the brokers say about logins and ACLs. Apache Kafka hides some of them, and a login may not be
// allowed to read any, so each fact can be unknown.

#include "models/access/acl_admission.h"
#include "models/access/evaluator.h"
#include "models/client/kafka_types.h"
#include "models/operations/context.h"

namespace models::wire {
class AdminClient;
}

namespace models::access {

/// The metadata.version from which the host of an ACL may be a subnet. It came with Kafka 4.4.
inline constexpr int kSubnetAclLevel = 32;

/// Where the clients of SCRAM users connect.
struct LoginListener {
    client::ClientConfig connection; ///< It has no secrets.
    /// The strongest comes first. The list is empty if no listener accepts SCRAM.
    QList<client::ScramMechanism> mechanisms = {};
    bool isKnown = false; ///< If this is false, the address is that of Samsa's connection and the mechanisms a guess.
};

struct BrokerSecurity {
    std::optional<QStringList> superUsers;
    std::optional<bool> allowsEveryone; ///< allow.everyone.if.no.acl.found
    bool needsIdempotentWrite = false;  ///< Before Kafka 2.8, Write on a topic was not enough for idempotence.
    /// The brokers use Apache Kafka's own authorizer and principals, so every principal has the type User.
    bool hasOnlyUsers = false;
    bool keepsCertificateNames = false; ///< See AclDialect.
    LoginListener login;
};

/// `broker` is the one whose settings these are, at the address under which `connection` reaches it.
BrokerSecurity brokerSecurityIn(const QList<client::ConfigEntry>& settings, const client::Node& broker,
                                const client::ClientConfig& connection);
/// Asks the brokers once for each context, and blocks.
BrokerSecurity readBrokerSecurity(operations::Context& context);

/// Whether the cluster reads a host such as 10.0.0.0/8 as a subnet. It asks the brokers only if one of `rules` has such
/// a host, and is false otherwise. These three functions block.
Result<bool> readHonorsSubnets(wire::AdminClient& admin, const QList<client::AclRule>& rules);
/// For evaluating `rules`.
Result<AuthorizerSettings> readAuthorizerSettings(operations::Context& context, const QList<client::AclRule>& rules);
/// For admitting `rules`.
Result<AclDialect> readAclDialect(operations::Context& context, const QList<client::AclRule>& rules);
bool hasSubnets(const QList<client::AclRule>& rules);

} // namespace models::access
