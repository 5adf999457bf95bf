#pragma once
// Inside models/access: ACLs as the engine's authorizer takes them. Both sides use Kafka's numbers.

#include "embedded-broker/security/acl.h"
#include "models/client/access_types.h"

namespace models::access {

inline broker::security::ResourceType forEngine(client::AclResource resource) {
    return static_cast<broker::security::ResourceType>(resource);
}

inline broker::security::Operation forEngine(client::AclOperation operation) {
    return static_cast<broker::security::Operation>(operation);
}

/// Before a controller looks at a topic's own ACLs, it lets those create or delete it who have that right on the
/// cluster.
inline bool isAlsoGrantedOnCluster(client::AclResource resource, client::AclOperation operation) {
    return resource == client::AclResource::Topic &&
           (operation == client::AclOperation::Create || operation == client::AclOperation::Delete);
}

/// An ACL that has only the rule's resource pattern.
inline broker::security::Acl patternForEngine(const client::AclRule& rule) {
    broker::security::Acl acl;
    acl.resourceType = forEngine(rule.resource);
    acl.resourceName = rule.name.toStdString();
    acl.patternType = static_cast<broker::security::PatternType>(rule.pattern);
    return acl;
}

inline broker::security::Acl forEngine(const client::AclRule& rule) {
    auto acl = patternForEngine(rule);
    acl.principal = rule.principal.toStdString();
    acl.host = rule.host.toStdString();
    acl.operation = forEngine(rule.operation);
    acl.permission = static_cast<broker::security::Permission>(rule.permission);
    return acl;
}

} // namespace models::access
