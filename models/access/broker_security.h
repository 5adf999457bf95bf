#pragma once
// What the settings of the brokers say about logins and ACLs. Apache Kafka hides some of them, and a login may not be
// allowed to read any, so each fact can be unknown.

#include "models/client/access_types.h"
#include "models/client/kafka_types.h"
#include "models/operations/context.h"

namespace models::access {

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
    LoginListener login;
};

/// `broker` is the one whose settings these are, at the address under which `connection` reaches it.
BrokerSecurity brokerSecurityIn(const QList<client::ConfigEntry>& settings, const client::Node& broker,
                                const client::ClientConfig& connection);
/// Asks the brokers once for each context, and blocks.
BrokerSecurity readBrokerSecurity(operations::Context& context);

} // namespace models::access
