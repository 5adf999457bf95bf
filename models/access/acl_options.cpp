#include "models/access/acl_options.h"

#include "models/access/names.h"
#include "models/access/text.h"

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclResource;

namespace {

/// By Kafka's name.
QMap<QString, AclOperation> knownOperations() {
    QMap<QString, AclOperation> all{{nameOf(AclOperation::All), AclOperation::All}};
    for (const auto type : resourceTypes())
        for (const auto operation : operationsOf(type))
            all.insert(nameOf(operation), operation);
    return all;
}

} // namespace

QString resourceOption(AclResource type) {
    static const QMap<AclResource, QString> options{{AclResource::Topic, u"topic"_s},
                                                    {AclResource::Group, u"group"_s},
                                                    {AclResource::Cluster, u"on-cluster"_s},
                                                    {AclResource::TransactionalId, u"transactional-id"_s},
                                                    {AclResource::DelegationToken, u"delegation-token"_s},
                                                    {AclResource::User, u"on-user"_s}};
    return options.value(type);
}

QList<operations::Parameter> resourceParameters(bool repeated) {
    using operations::Parameter;
    const auto named = [repeated](AclResource type, const QString& help,
                                  Parameter::Names completion = Parameter::Names::None) {
        return Parameter{.name = resourceOption(type), .help = help, .repeated = repeated, .completion = completion};
    };
    return {named(AclResource::Topic, Text::tr("The resource is this topic."), Parameter::Names::Topics),
            named(AclResource::Group, Text::tr("The resource is this group."), Parameter::Names::Groups),
            {.name = resourceOption(AclResource::Cluster),
             .type = Parameter::Type::Flag,
             .help = Text::tr("The resource is the cluster itself.")},
            named(AclResource::TransactionalId, Text::tr("The resource is this transactional ID.")),
            named(AclResource::DelegationToken, Text::tr("The resource is this delegation token.")),
            named(AclResource::User, Text::tr("The resource is this user, for whom tokens are created."))};
}

QList<NamedResource> resourcesIn(const operations::Arguments& arguments) {
    QList<NamedResource> resources;
    for (const auto type : resourceTypes()) {
        if (type != AclResource::Cluster)
            for (const auto& name : arguments.texts(resourceOption(type)))
                resources.append({type, name});
        else if (arguments.flag(resourceOption(type)))
            resources.append({type, kClusterName});
    }
    return resources;
}

operations::Parameter principalParameter(const QString& help, bool required) {
    return {.name = u"principal"_s, .help = help, .positional = true, .required = required};
}

operations::Parameter operationParameter(const QString& help) {
    return {.name = u"operation"_s, .help = help, .repeated = true, .choices = knownOperations().keys()};
}

QList<AclOperation> operationsIn(const operations::Arguments& arguments) {
    const auto known = knownOperations();
    QList<AclOperation> given;
    for (const auto& name : arguments.texts(u"operation"_s))
        if (!given.contains(known.value(name)))
            given.append(known.value(name));
    return given;
}

} // namespace models::access
