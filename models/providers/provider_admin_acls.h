#pragma once
// How the simple ACLs of Aiven and OVHcloud relate to Kafka's. The functions are pure.

#include "models/providers/provider_admin.h"

namespace models::providers {

/// "read", "write", "readwrite" and "admin"
QStringList simplePermissions();
/// "read for alice on orders"
QString simpleAclText(const SimpleAcl& acl);
/// Whether Kafka's patterns can say what its wildcards say. If not, AclState needs names to match them with.
bool hasKafkaPatterns(const SimpleAcl& acl);

struct AclState {
    AclSet stored;
    QStringList users = {};
    QStringList topics = {};
};

/// All that the stored ACLs allow and deny, as Kafka's ACLs, sorted. A wildcard such as a?c gives one ACL for each name
/// that matches it.
QList<client::AclRule> effectiveRules(const AclState& state);

/// ProviderAdmin::decideAcls(). A Kafka ACL becomes a native one if the provider has those. Simple ACLs are added or
/// removed for Kafka ACLs only if that grants or takes away exactly what was asked.
Result<AclDecision> decideAclChange(const QString& provider, bool hasNative, const AclState& state, const AclSet& add,
                                    const AclSet& remove);

} // namespace models::providers
