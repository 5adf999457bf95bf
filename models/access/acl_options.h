#pragma once
// The options with which all `acl` commands name resources and operations.

#include "models/client/access_types.h"
#include "models/operations/operation.h"

namespace models::access {

struct NamedResource {
    client::AclResource type = client::AclResource::Topic;
    QString name;
};

/// The option for a type of resource, without its dashes: "topic". Empty for a type that this version does not know.
QString resourceOption(client::AclResource type);
/// --topic, --group and so on.
QList<operations::Parameter> resourceParameters(bool repeated);
QList<NamedResource> resourcesIn(const operations::Arguments& arguments);

operations::Parameter principalParameter(const QString& help, bool required);
operations::Parameter operationParameter(const QString& help);
QList<client::AclOperation> operationsIn(const operations::Arguments& arguments);

} // namespace models::access
