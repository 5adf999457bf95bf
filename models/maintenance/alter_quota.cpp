#include "models/maintenance/alter_quota.h"

#include "models/maintenance/cluster_lookup.h"
#include "models/maintenance/quotas.h"
#include "models/maintenance/text.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/wire/maintenance_client.h"

#include <cmath>

namespace models::maintenance {

using namespace Qt::StringLiterals;
using namespace operations;

namespace {

Result<QMap<QString, double>> limitsOf(Context& context, const client::QuotaEntity& entity) {
    auto* cluster = TRY(maintenanceOf(context));
    const auto quotas = TRY(cluster->quotas());
    const auto quota = std::ranges::find(quotas, entity, &client::Quota::entity);
    return quota != quotas.end() ? quota->limits : QMap<QString, double>();
}

/// The present values of the limits that `change` names.
Result<client::QuotaChanges> presentLimits(const AlterQuota& change, Context& context) {
    const auto limits = TRY(limitsOf(context, change.entity));
    client::QuotaChanges present;
    for (const auto& key : change.limits.keys())
        present.insert(key, limits.contains(key) ? std::optional(limits[key]) : std::nullopt);
    return present;
}

QString exactLimit(const std::optional<double>& value) {
    return value ? QString::number(*value, 'f', QLocale::FloatingPointShortest) : QString();
}

/// Returns "KEY=VALUE" for each limit that is set, and the keys of those that are removed.
std::pair<QStringList, QStringList> splitLimits(const client::QuotaChanges& limits) {
    QStringList set, removed;
    for (const auto& [key, value] : limits.asKeyValueRange())
        (value ? set : removed).append(value ? key + u'=' + exactLimit(value) : key);
    return {set, removed};
}

QString kafkaQuotaOptions(const AlterQuota& change) {
    QString options = u"--alter"_s;
    for (const auto& [type, name] : change.entity.asKeyValueRange())
        options += u" --entity-type "_s + (type == kQuotaClient ? u"clients"_s : shellQuoted(type + u's')) +
                   (name ? u" --entity-name "_s + shellQuoted(*name) : u" --entity-default"_s);
    const auto [set, removed] = splitLimits(change.limits);
    if (!set.isEmpty())
        options += u" --add-config "_s + shellQuoted(set.join(u','));
    if (!removed.isEmpty())
        options += u" --delete-config "_s + shellQuoted(removed.join(u','));
    return options;
}

/// The options are named after Kafka's entity types.
QList<Parameter> quotaParameters(const Parameter& limits) {
    const auto flag = [](const QString& type, const QString& help) {
        return Parameter{.name = u"default-"_s + type, .type = Parameter::Type::Flag, .help = help};
    };
    return {limits,
            {.name = kQuotaUser, .help = Text::tr("The user that the quota applies to.")},
            {.name = kQuotaClient, .help = Text::tr("The client ID that the quota applies to.")},
            {.name = kQuotaAddress, .help = Text::tr("The IP address that the quota applies to.")},
            flag(kQuotaUser, Text::tr("The quota applies to each user that has none of its own.")),
            flag(kQuotaClient, Text::tr("The quota applies to each client ID that has none of its own.")),
            flag(kQuotaAddress, Text::tr("The quota applies to each IP address that has none of its own."))};
}

Result<client::QuotaEntity> entityFrom(const Arguments& arguments) {
    client::QuotaEntity entity;
    for (const auto& type : {kQuotaUser, kQuotaClient, kQuotaAddress}) {
        const bool isDefault = arguments.flag(u"default-"_s + type);
        const QString name = type == kQuotaUser ? quotaUser(arguments.text(type)) : arguments.text(type);
        if (arguments.has(type) && (isDefault || name.isEmpty()))
            return fail(ErrorCode::Invalid, {}, Text::tr("Give either a name after --%1, or --default-%1.").arg(type));
        if (arguments.has(type) || isDefault)
            entity.insert(type, isDefault ? std::nullopt : std::optional(name));
    }
    if (entity.isEmpty())
        return fail(ErrorCode::Invalid, {}, Text::tr("Say whose quota it is with --user, --client-id or --ip."));
    if (entity.contains(kQuotaAddress) && entity.size() > 1)
        return fail(ErrorCode::Invalid, {},
                    Text::tr("A quota for an IP address cannot also name a user or a client ID."));
    return entity;
}

Result<void> requireLimitName(const QString& key, const client::QuotaEntity& entity) {
    QStringList keys;
    for (const auto& kind : quotaKinds())
        if (kind.ofAddress == entity.contains(kQuotaAddress))
            keys.append(kind.key);
    if (keys.contains(key))
        return {};
    return fail(
        ErrorCode::Invalid, {},
        Text::tr("\"%1\" is not a limit for %2. Use one of these: %3.").arg(key, entityText(entity), keys.join(u", ")));
}

Result<Change> quotaToSet(const Arguments& arguments, Context& /*context*/) {
    AlterQuota change{TRY(entityFrom(arguments)), {}};
    for (const auto& pair : arguments.texts(u"limit"_s)) {
        const QString key = pair.section(u'=', 0, 0), typed = pair.section(u'=', 1);
        TRY(requireLimitName(key, change.entity));
        // A script's 1.125 means the same in every locale.
        const double plain = typed.toDouble();
        const bool takesFractions = key == u"request_percentage" || key == u"controller_mutation_rate";
        const auto value = takesFractions && plain > 0 && std::isfinite(plain) ? plain : parseLimit(key, typed);
        if (!value)
            return fail(ErrorCode::Invalid, {}, key + u": "_s + value.error().why);
        change.limits.insert(key, *value);
    }
    return change;
}

Result<Change> quotaToUnset(const Arguments& arguments, Context& context) {
    AlterQuota change{TRY(entityFrom(arguments)), {}};
    const auto present = TRY(limitsOf(context, change.entity));
    if (present.isEmpty())
        return fail(ErrorCode::NotFound, Text::tr("Remove the quota of %1").arg(entityText(change.entity)),
                    Text::tr("there is no such quota"));
    for (const auto& key : arguments.has(u"limit"_s) ? arguments.texts(u"limit"_s) : present.keys()) {
        if (!present.contains(key))
            TRY(requireLimitName(key, change.entity));
        change.limits.insert(key, std::nullopt);
    }
    return change;
}

} // namespace

ChangeType AlterQuota::type() {
    return {{{u"AlterQuota"_s, Text::tr("Change quota")}}, {.kafka = true}};
}

Result<AlterQuota> AlterQuota::fromJson(const QJsonObject& json) {
    const QJsonObject names = json[u"entity"].toObject(), values = json[u"limits"].toObject();
    AlterQuota change;
    for (const auto& type : names.keys())
        change.entity.insert(type, names[type].isNull() ? std::nullopt : std::optional(names[type].toString()));
    for (const auto& key : values.keys())
        change.limits.insert(key, values[key].isNull() ? std::nullopt : std::optional(values[key].toDouble()));
    return change;
}

QJsonObject AlterQuota::toJson() const {
    QJsonObject values;
    for (const auto& [key, value] : limits.asKeyValueRange())
        values.insert(key, value ? QJsonValue(*value) : QJsonValue());
    return {{u"kind"_s, u"AlterQuota"_s}, {u"entity"_s, entityJson(entity)}, {u"limits"_s, values}};
}

QList<QStringList> AlterQuota::commands() const {
    QStringList options;
    for (const auto& [type, name] : entity.asKeyValueRange())
        options += name ? QStringList{u"--"_s + type, *name} : QStringList{u"--default-"_s + type};
    const auto [set, removed] = splitLimits(limits);
    QList<QStringList> all;
    if (!set.isEmpty())
        all.append(QStringList{u"quota"_s, u"set"_s} + set + options);
    if (!removed.isEmpty())
        all.append(QStringList{u"quota"_s, u"unset"_s} + removed + options);
    return all;
}

Result<Plan> AlterQuota::plan(Context& context) const {
    const auto present = TRY(presentLimits(*this, context));
    Plan plan;
    plan.target = entityText(entity);
    plan.subject = entity.value(kQuotaUser).value_or(QString());
    plan.title = Text::tr("Change the quota of %1").arg(plan.target);
    plan.action = Text::tr("Change quota");
    plan.doneText = Text::tr("Changed the quota of %1").arg(plan.target);
    plan.headline = Text::tr("The limits of %1 will change.").arg(plan.target);
    plan.headlineOfMany = [](int count) { return Text::tr("%n quota(s) will change.", nullptr, count); };
    plan.result = {.page = u"quotas"_s, .text = Text::tr("Open quotas")};
    AlterQuota decided{entity, {}}, back = decided;
    QStringList facts{u"quota"_s, entityKey(entity)};
    bool sets = false, removes = false;
    for (const auto& key : limits.keys()) {
        const auto before = present[key], after = limits[key];
        if (before == after)
            continue;
        const auto text = [&key](const std::optional<double>& value) {
            return value ? limitText(key, *value) : QString();
        };
        plan.lines.append(operations::essential({key, text(before), text(after)}));
        facts.append(key + u'=' + exactLimit(before));
        decided.limits.insert(key, after);
        back.limits.insert(key, before);
        (after ? sets : removes) = true;
    }
    if (plan.lines.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title, Text::tr("it already has these limits"));
    if (sets)
        plan.consequences.append(
            Text::tr("Each broker applies the limits separately, and slows down clients that exceed them."));
    if (removes)
        plan.consequences.append(
            Text::tr("Where a limit is removed, the next matching quota applies, if there is one."));
    if (sets && std::ranges::none_of(entity.values(), [](const auto& name) { return name.has_value(); }))
        plan.warnings.append(
            Text::tr("This is a default: it applies to everyone without a more specific quota, including Samsa."));
    plan.command = context.kafkaCommand("kafka-configs.sh", kafkaQuotaOptions(decided));
    if (sets)
        plan.affected.append({operations::Affected::Kind::Clients, plan.target,
                              Text::tr("Brokers slow these clients down when they exceed a limit.")});
    plan.safety = Safety::Disruptive;
    plan.undo = back;
    plan.undoText = Text::tr("Undo restores the previous values.");
    plan.titleOfMany = [](int count) { return Text::tr("Change %n quota(s)", nullptr, count); };
    plan.linesOmitTarget = true;
    plan.expectation = fingerprint(facts);
    plan.change = decided;
    return plan;
}

Result<QString> AlterQuota::apply(const client::ApprovedPlan& approved, Context& context) const {
    auto* cluster = TRY(maintenanceOf(context));
    TRY(cluster->alterQuota(approved, entity, limits));
    return QString();
}

Result<Verified> AlterQuota::verify(const Plan& /*plan*/, Context& context) const {
    return Verified{{}, TRY(presentLimits(*this, context)) == limits};
}

void declareAlterQuota(Registry& registry) {
    registry.addChange<AlterQuota>();
    registry.add(
        {.id = u"quota set"_s,
         .title = Text::tr("Set limits of a quota"),
         .description = Text::tr("Users and client IDs take producer_byte_rate, consumer_byte_rate, request_percentage "
                                 "and controller_mutation_rate. IP addresses take connection_creation_rate."),
         .parameters = quotaParameters({.name = u"limit"_s,
                                        .help = Text::tr("Limits per broker, as NAME=VALUE."),
                                        .positional = true,
                                        .required = true,
                                        .repeated = true}),
         .examples = {{u"consumer_byte_rate=20MB/s"_s, u"--user"_s, u"alice"_s},
                      {u"request_percentage=50"_s, u"--default-client-id"_s}},
         .change = quotaToSet});
    registry.add(
        {.id = u"quota unset"_s,
         .title = Text::tr("Remove limits from a quota"),
         .parameters = quotaParameters({.name = u"limit"_s,
                                        .help = Text::tr("The names of the limits. The default is all of them."),
                                        .positional = true,
                                        .repeated = true}),
         .examples = {{u"producer_byte_rate"_s, u"--user"_s, u"alice"_s}},
         .change = quotaToUnset});
}

} // namespace models::maintenance
