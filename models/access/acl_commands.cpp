// How a change of ACLs is written down: as JSON, and as the commands `acl add` and `acl remove`.
#include "models/access/access_reads.h"
#include "models/access/acl_admission.h"
#include "models/access/acl_options.h"
#include "models/access/alter_acls.h"
#include "models/access/presets.h"
#include "models/access/text.h"
#include "models/providers/provider_admin_acls.h"

#include <QJsonArray>

namespace models::access {

using namespace Qt::StringLiterals;
using client::AclOperation;
using client::AclPattern;
using client::AclPermission;
using client::AclResource;
using client::AclRule;

namespace {

QJsonArray rulesJson(const QList<AclRule>& rules) {
    QJsonArray json;
    for (const auto& rule : rules)
        json.append(QJsonObject{{u"resource"_s, static_cast<int>(rule.resource)},
                                {u"name"_s, rule.name},
                                {u"pattern"_s, static_cast<int>(rule.pattern)},
                                {u"principal"_s, rule.principal},
                                {u"host"_s, rule.host},
                                {u"operation"_s, static_cast<int>(rule.operation)},
                                {u"permission"_s, static_cast<int>(rule.permission)}});
    return json;
}

QList<AclRule> rulesInJson(const QJsonValue& json) {
    QList<AclRule> rules;
    for (const QJsonValue each : json.toArray())
        rules.append({static_cast<AclResource>(each[u"resource"].toInt()), each[u"name"].toString(),
                      static_cast<AclPattern>(each[u"pattern"].toInt()), each[u"principal"].toString(),
                      each[u"host"].toString(), static_cast<AclOperation>(each[u"operation"].toInt()),
                      static_cast<AclPermission>(each[u"permission"].toInt())});
    return rules;
}

QJsonArray simpleAclsJson(const QList<providers::SimpleAcl>& acls) {
    QJsonArray json;
    for (const auto& acl : acls)
        json.append(QJsonObject{{u"user"_s, acl.user}, {u"topic"_s, acl.topic}, {u"permission"_s, acl.permission}});
    return json;
}

QList<providers::SimpleAcl> simpleAclsInJson(const QJsonValue& json) {
    QList<providers::SimpleAcl> acls;
    for (const QJsonValue each : json.toArray())
        acls.append({each[u"user"].toString(), each[u"topic"].toString(), each[u"permission"].toString()});
    return acls;
}

/// In the order of Preset.
QStringList presetNames() {
    return {u"producer"_s, u"transactional-producer"_s, u"consumer"_s, u"admin"_s, u"streams"_s};
}

std::unexpected<Error> badAclArguments(const QString& why) {
    return fail(ErrorCode::Invalid, Text::tr("ACLs"), why);
}

/// An ACL with everything but the resource and the operation.
AclRule templateIn(const operations::Arguments& arguments) {
    AclRule rule;
    rule.principal = principalOf(arguments.text(u"principal"_s));
    rule.host = arguments.has(u"host"_s) ? arguments.text(u"host"_s) : kWildcard;
    rule.pattern = arguments.flag(u"prefixed"_s) ? AclPattern::Prefixed : AclPattern::Literal;
    rule.permission = arguments.flag(u"deny"_s) ? AclPermission::Deny : AclPermission::Allow;
    return rule;
}

Result<QList<AclRule>> presetRules(const operations::Arguments& arguments) {
    const QString name = arguments.text(u"preset"_s);
    const AclRule base = templateIn(arguments);
    if (arguments.has(u"operation"_s) || base.permission == AclPermission::Deny)
        return badAclArguments(Text::tr("a preset allows its own operations, so leave out --operation and --deny"));
    PresetRequest request;
    request.preset = static_cast<Preset>(presetNames().indexOf(name));
    request.principal = base.principal;
    request.host = base.host;
    request.idempotentCluster = arguments.flag(u"idempotent"_s);
    request.applicationId = arguments.text(u"application-id"_s);
    for (const auto& topic : arguments.texts(u"output-topic"_s))
        request.outputTopics.append({topic, base.pattern});
    if (request.preset == Preset::Streams && request.applicationId.isEmpty())
        return badAclArguments(Text::tr("the preset %1 needs --%2").arg(name, u"application-id"_s));
    QList<AclResource> needed;
    if (request.preset != Preset::Admin)
        needed << AclResource::Topic;
    if (request.preset == Preset::Consumer)
        needed << AclResource::Group;
    if (request.preset == Preset::TransactionalProducer)
        needed << AclResource::TransactionalId;
    const auto resources = resourcesIn(arguments);
    for (const auto type : resourceTypes()) {
        const bool given = std::ranges::count(resources, type, &NamedResource::type) > 0;
        if (given != needed.contains(type))
            return badAclArguments(
                (given ? Text::tr("the preset %1 does not take --%2") : Text::tr("the preset %1 needs --%2"))
                    .arg(name, resourceOption(type)));
    }
    // Each name is combined with the first of the other types, which together covers all of them.
    QList<AclRule> rules;
    for (qsizetype i = 0; i < std::max<qsizetype>(1, resources.size()); ++i) {
        const auto patternOf = [&](AclResource type) {
            const bool own = i < resources.size() && resources[i].type == type;
            return Pattern{own ? resources[i].name : arguments.text(resourceOption(type)), base.pattern};
        };
        request.topic = patternOf(AclResource::Topic);
        request.group = patternOf(AclResource::Group);
        request.transactionalId = patternOf(AclResource::TransactionalId);
        for (const auto& rule : rulesOf(request))
            if (!rules.contains(rule))
                rules.append(rule);
    }
    return rules;
}

/// One ACL for each resource and operation.
Result<QList<AclRule>> namedRules(const operations::Arguments& arguments) {
    const auto resources = resourcesIn(arguments);
    const auto given = operationsIn(arguments);
    if (given.isEmpty())
        return badAclArguments(Text::tr("choose --operation or --preset"));
    if (resources.isEmpty())
        return badAclArguments(Text::tr("name a resource, such as --topic orders"));
    const AclRule base = templateIn(arguments);
    QList<AclRule> rules;
    for (const auto& [type, name] : resources)
        for (const auto operation : given)
            rules.append({type, name, type == AclResource::Cluster ? AclPattern::Literal : base.pattern, base.principal,
                          base.host, operation, base.permission});
    return rules;
}

/// The ACLs that --grant names.
Result<QList<providers::SimpleAcl>> grantedAcls(const operations::Arguments& arguments) {
    const auto given = arguments.names();
    for (const auto& name : given)
        if (name != u"principal" && name != u"topic" && name != u"@topic" && name != u"grant" && name != u"prefixed" &&
            arguments.bytes(name) != "false")
            return badAclArguments(Text::tr("--grant does not take --%1").arg(name));
    const QString principal = principalOf(arguments.text(u"principal"_s));
    if (!arguments.has(u"topic"_s) || !principal.startsWith(u"User:"))
        return badAclArguments(Text::tr("--grant needs a user and --topic"));
    QList<providers::SimpleAcl> acls;
    for (const auto& topic : arguments.texts(u"topic"_s))
        acls.append(
            {principal.mid(5), arguments.flag(u"prefixed"_s) ? topic + u'*' : topic, arguments.text(u"grant"_s)});
    return acls;
}

Result<void> checkPresetOptions(const operations::Arguments& arguments) {
    const QString preset = arguments.text(u"preset"_s);
    const bool isStreams = preset == u"streams";
    if (arguments.flag(u"idempotent"_s) && !preset.endsWith(u"producer") && !isStreams)
        return badAclArguments(Text::tr("--idempotent belongs to the presets for producers"));
    for (const auto& option : {u"application-id"_s, u"output-topic"_s})
        if (arguments.has(option) && !isStreams)
            return badAclArguments(Text::tr("--%1 belongs to the preset streams").arg(option));
    return {};
}

Result<operations::Change> makeAddAcls(const operations::Arguments& arguments, operations::Context&) {
    if (arguments.has(u"grant"_s))
        return AlterAcls{{}, {}, TRY(grantedAcls(arguments))};
    TRY(checkPresetOptions(arguments));
    return AlterAcls{TRY(arguments.has(u"preset"_s) ? presetRules(arguments) : namedRules(arguments)), {}};
}

/// The ACL as it was typed if the cluster has that one, and otherwise as `acl add` would have stored it.
AclRule asStored(const AclRule& typed, const QList<AclRule>& stored) {
    const auto hasTarget = [&typed](const AclRule& rule) {
        return rule.principal == typed.principal && rule.resource == typed.resource && rule.name == typed.name &&
               (typed.host == kWildcard || rule.host == typed.host);
    };
    return std::ranges::any_of(stored, hasTarget) ? typed : admitted(typed, {}).value_or(typed);
}

/// The same for the principal's ACLs on one resource, or on all if `resource` has no name, whatever their operation.
QList<AclRule> storedOn(const NamedResource& resource, const operations::Arguments& arguments, QList<AclRule> stored) {
    AclRule wanted = templateIn(arguments);
    const bool onAny = resource.name.isEmpty();
    if (!onAny) {
        wanted.resource = resource.type;
        wanted.name = resource.name;
        wanted.operation = AclOperation::All;
        wanted = asStored(wanted, stored);
    } else if (std::ranges::count(stored, wanted.principal, &AclRule::principal) == 0) {
        wanted.principal = clientPrincipal(wanted.principal);
    }
    stored.removeIf([&](const AclRule& rule) {
        const bool onResource = onAny ? wanted.pattern != AclPattern::Prefixed || rule.pattern == wanted.pattern
                                      : rule.resource == wanted.resource && rule.name == wanted.name &&
                                            (rule.pattern == wanted.pattern || rule.resource == AclResource::Cluster);
        // An ACL that denies goes only if it is asked for, or with all others: removing it may grant access.
        const bool permission =
            rule.permission == wanted.permission || (onAny && wanted.permission == AclPermission::Allow);
        return rule.principal != wanted.principal || !onResource || !permission ||
               (arguments.has(u"host"_s) && rule.host != wanted.host);
    });
    return stored;
}

/// An ACL may have been stored with a list of topics as its name. Then that list means this ACL, not its parts.
Result<operations::Arguments> withStoredLists(const operations::Arguments& arguments, operations::Context& context) {
    if (!arguments.has(u"@topic"_s) || arguments.has(u"grant"_s))
        return arguments;
    const AclRule base = templateIn(arguments);
    const auto stored = TRY(readAcls(context, {base}));
    QStringList topics = arguments.texts(u"topic"_s);
    for (const auto& list : arguments.texts(u"@topic"_s))
        if (std::ranges::any_of(stored, [&](const AclRule& rule) {
                return rule.principal == base.principal && rule.resource == AclResource::Topic && rule.name == list;
            })) {
            for (const auto& part : list.split(u','))
                topics.removeOne(part.trimmed());
            topics.append(list);
        }
    operations::Arguments meant;
    for (const auto& name : arguments.names())
        for (const auto& value : name == u"topic" ? topics : arguments.texts(name))
            meant.add(name, value);
    return meant;
}

Result<operations::Change> makeRemoveAcls(const operations::Arguments& given, operations::Context& context) {
    const auto arguments = TRY(withStoredLists(given, context));
    if (arguments.has(u"grant"_s))
        return AlterAcls{{}, {}, {}, TRY(grantedAcls(arguments))};
    TRY(checkPresetOptions(arguments));
    const AclRule base = templateIn(arguments);
    const auto resources = resourcesIn(arguments);
    const bool isPreset = arguments.has(u"preset"_s);
    const bool isExact = isPreset || arguments.has(u"operation"_s);
    if (!isExact && resources.isEmpty() != arguments.flag(u"all"_s))
        return badAclArguments(Text::tr("either name a resource, such as --topic orders, or use --all"));
    QList<AclRule> rules;
    if (isExact)
        rules = TRY(isPreset ? presetRules(arguments) : namedRules(arguments));
    const auto stored = TRY(readAcls(context, {base}));
    for (auto& rule : rules)
        rule = asStored(rule, stored);
    if (isPreset)
        rules.removeIf([&stored](const AclRule& rule) { return !stored.contains(rule); });
    if (!isExact)
        for (const auto& resource : resources.isEmpty() ? QList{NamedResource()} : resources)
            rules += storedOn(resource, arguments, stored);
    if (rules.isEmpty())
        return fail(ErrorCode::NotFound, Text::tr("ACLs"), Text::tr("%1 has no such ACL").arg(shown(base.principal)));
    return AlterAcls{{}, rules};
}

} // namespace

operations::ChangeType AlterAcls::type() {
    return {{{u"AlterAcls"_s, Text::tr("Change ACLs")}}, {.kafka = true}};
}

QJsonObject AlterAcls::toJson() const {
    QJsonObject json{{u"kind"_s, u"AlterAcls"_s}, {u"add"_s, rulesJson(add)}, {u"remove"_s, rulesJson(remove)}};
    if (!addSimple.isEmpty() || !removeSimple.isEmpty()) {
        json.insert(u"addSimple"_s, simpleAclsJson(addSimple));
        json.insert(u"removeSimple"_s, simpleAclsJson(removeSimple));
    }
    return json;
}

Result<AlterAcls> AlterAcls::fromJson(const QJsonObject& json) {
    return AlterAcls{rulesInJson(json[u"add"]), rulesInJson(json[u"remove"]), simpleAclsInJson(json[u"addSimple"]),
                     simpleAclsInJson(json[u"removeSimple"]), true};
}

QList<QStringList> AlterAcls::commands() const {
    QList<QStringList> all;
    const auto addGrants = [&all](const QString& verb, const QList<providers::SimpleAcl>& acls) {
        for (const auto& acl : acls)
            all.append({u"acl"_s, verb, acl.user, u"--topic"_s, acl.topic, u"--grant"_s, acl.permission});
    };
    addGrants(u"add"_s, addSimple);
    for (const auto* rules : {&add, &remove})
        for (const auto& set : groupedByTarget(*rules)) {
            const AclRule& first = set.first();
            if (resourceOption(first.resource).isEmpty())
                return {}; // No command can name this type of resource.
            QStringList words{u"acl"_s, rules == &add ? u"add"_s : u"remove"_s, first.principal,
                              u"--"_s + resourceOption(first.resource)};
            if (first.resource != AclResource::Cluster)
                words << first.name;
            if (first.pattern == AclPattern::Prefixed)
                words << u"--prefixed"_s;
            for (const auto& rule : set)
                words << u"--operation"_s << nameOf(rule.operation);
            if (first.permission == AclPermission::Deny)
                words << u"--deny"_s;
            if (first.host != kWildcard)
                words << u"--host"_s << first.host;
            all.append(words);
        }
    addGrants(u"remove"_s, removeSimple);
    return all;
}

void declareAclCommands(operations::Registry& registry) {
    using operations::Parameter;
    QList<Parameter> parameters{
        principalParameter(Text::tr("Whose ACLs: alice, User:alice, or User:* for everyone."), true)};
    parameters
        << resourceParameters(true)
        << Parameter{.name = u"prefixed"_s,
                     .type = Parameter::Type::Flag,
                     .help =
                         Text::tr("All names are prefixes. Without this, orders-* is a prefix, and * stands for all.")}
        << operationParameter(Text::tr("The operation on each of the resources."))
        << Parameter{.name = u"preset"_s,
                     .help = Text::tr("The ACLs that this kind of client needs, instead of --operation."),
                     .choices = presetNames()}
        << Parameter{.name = u"application-id"_s,
                     .help = Text::tr("With the preset streams: the application.id. The application reads --topic.")}
        << Parameter{.name = u"output-topic"_s,
                     .help = Text::tr("With the preset streams: a topic to which the application writes."),
                     .repeated = true,
                     .completion = Parameter::Names::Topics}
        << Parameter{.name = u"idempotent"_s,
                     .type = Parameter::Type::Flag,
                     .help = Text::tr(
                         "With a producer's preset: include IdempotentWrite, which Kafka before 2.8 asks for.")}
        << Parameter{.name = u"deny"_s,
                     .type = Parameter::Type::Flag,
                     .help = Text::tr("The ACLs deny instead of allowing.")}
        << Parameter{.name = u"host"_s,
                     .help = Text::tr(
                         "The ACLs apply only to clients at this IP address or, from Kafka 4.4 on, in this subnet.")}
        << Parameter{.name = u"grant"_s,
                     .help = Text::tr("On Aiven and OVHcloud: the provider's own ACL with this permission on "
                                      "--topic, instead of --operation. It also covers all groups or "
                                      "transactional IDs."),
                     .choices = providers::simplePermissions()};
    registry.addChange<AlterAcls>();
    registry.add({
        .id = u"acl add"_s,
        .title = Text::tr("Add ACLs"),
        .parameters = parameters,
        .examples = {{u"alice"_s, u"--preset"_s, u"consumer"_s, u"--topic"_s, u"payments"_s, u"--group"_s,
                      u"billing"_s},
                     {u"User:shop"_s, u"--topic"_s, u"orders."_s, u"--prefixed"_s, u"--operation"_s, u"Write"_s},
                     {u"totals"_s, u"--preset"_s, u"streams"_s, u"--application-id"_s, u"totals"_s, u"--topic"_s,
                      u"orders"_s, u"--output-topic"_s, u"sales"_s}},
        .change = makeAddAcls,
    });
    parameters << Parameter{.name = u"all"_s,
                            .type = Parameter::Type::Flag,
                            .help =
                                Text::tr("Remove the principal's ACLs on all resources, including those that deny.")};
    registry.add({
        .id = u"acl remove"_s,
        .title = Text::tr("Remove ACLs"),
        .description = Text::tr(
            "Without --operation or --preset, it removes the principal's ACLs on the resource for every operation."),
        .parameters = parameters,
        .examples = {{u"alice"_s, u"--topic"_s, u"orders"_s, u"--operation"_s, u"Read"_s}, {u"alice"_s, u"--all"_s}},
        .change = makeRemoveAcls,
    });
}

} // namespace models::access
