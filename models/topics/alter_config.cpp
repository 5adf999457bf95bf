#include "models/topics/alter_config.h"

#include "embedded-broker/base/java_properties.h"
#include "models/base/language.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/client/config_scope.h"
#include "models/operations/shell_text.h"
#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_topics.h"
#include "models/topics/cleanup_effects.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/setting_conflicts.h"
#include "models/topics/setting_guide.h"
#include "models/topics/text.h"
#include "models/topics/tiered_storage.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

using client::ConfigChange;
using client::ConfigEntry;
using client::ResourceKind;

const ConfigEntry* entryNamed(const QList<ConfigEntry>& entries, const QString& name) {
    const auto found = std::ranges::find(entries, name, &ConfigEntry::name);
    return found == entries.end() ? nullptr : &*found;
}

/// Kafka describes these settings of a broker only while they are set.
QList<ConfigEntry> withUnlistedSettings(QList<ConfigEntry> entries, const client::ConfigResource& resource) {
    static const QStringList unlisted{u"leader.replication.throttled.rate"_s, u"follower.replication.throttled.rate"_s,
                                      u"replica.alter.log.dirs.io.max.bytes.per.second"_s};
    for (const QString& name : unlisted)
        if (resource.kind == ResourceKind::Broker && entryNamed(entries, name) == nullptr)
            entries.append(
                {.name = name, .value = QString::number(std::numeric_limits<qint64>::max()), .synonyms = {}});
    return entries;
}

bool setsSecret(const AlterConfig& change, const ConfigChange& setting) {
    return setting.op != ConfigChange::Op::Reset &&
           (change.secrets.contains(setting.name) || isSecretSetting(setting.name));
}

/// Kafka reports no default for a setting that falls back to a broker's setting in another unit. This looks it up.
std::optional<QString> brokerFallback(operations::Context& context, const client::ConfigResource& resource,
                                      const ConfigEntry& entry) {
    static const QHash<QString, QStringList> fallbacks{
        {u"retention.ms"_s, {u"log.retention.ms"_s, u"log.retention.minutes"_s, u"log.retention.hours"_s}},
        {u"log.retention.ms"_s, {u"log.retention.minutes"_s, u"log.retention.hours"_s}},
        {u"segment.ms"_s, {u"log.roll.ms"_s, u"log.roll.hours"_s}},
        {u"log.roll.ms"_s, {u"log.roll.hours"_s}},
        {u"segment.jitter.ms"_s, {u"log.roll.jitter.ms"_s, u"log.roll.jitter.hours"_s}},
        {u"log.roll.jitter.ms"_s, {u"log.roll.jitter.hours"_s}},
        {u"flush.ms"_s, {u"log.flush.interval.ms"_s, u"log.flush.scheduler.interval.ms"_s}}};
    if (!fallbacks.contains(entry.name))
        return std::nullopt;
    const auto entries =
        changes::settingsOf(context, resource.kind == ResourceKind::Broker ? resource : client::allBrokers())
            .value_or(QList<ConfigEntry>());
    for (const auto& name : fallbacks.value(entry.name))
        if (const auto* fallback = entryNamed(entries, name); fallback != nullptr && fallback->value)
            return client::inUnitOf(entry, {name, *fallback->value, fallback->source});
    return std::nullopt;
}

/// One setting before and after the change. A value is missing if the broker does not reveal it.
struct SettingTransition {
    QString name;
    std::optional<QString> before;
    std::optional<QString> after;
    bool wasSet = false;
    bool isReset = false;
    bool isSecret = false;

    [[nodiscard]] operations::PlanLine line() const {
        const auto shown = [this](const std::optional<QString>& value, bool isDefault) {
            if (!isDefault)
                return isSecret ? maskedValue() : value.value_or(QString());
            if (!value || isSecret)
                return Text::tr("the default, which the broker does not reveal");
            const bool isUnlimited = value->toLongLong() == std::numeric_limits<qint64>::max();
            return Text::tr("%1 (default)").arg(isUnlimited ? settingShown(name, *value) : *value);
        };
        operations::PlanLine made{name, shown(before, !wasSet), shown(after, isReset)};
        if (after && !isSecret && settingShown(name, *after) != *after)
            made.note = before ? Text::tr("from %1 to %2").arg(settingShown(name, *before), settingShown(name, *after))
                               : settingShown(name, *after);
        return made;
    }
};

SettingTransition transitionOf(operations::Context& context, const AlterConfig& change, const ConfigChange& setting,
                               const ConfigEntry& entry) {
    SettingTransition transition{setting.name,
                                 entry.value,
                                 setting.value,
                                 client::isSetOn(change.resource, entry),
                                 setting.op == ConfigChange::Op::Reset,
                                 entry.sensitive || isSecretSetting(entry.name) || change.secrets.contains(entry.name)};
    if (!transition.before && !transition.wasSet)
        transition.before = brokerFallback(context, change.resource, entry);
    if (transition.isReset) {
        transition.after = transition.wasSet ? client::valueWithout(change.resource, entry) : transition.before;
        if (!transition.after)
            transition.after = brokerFallback(context, change.resource, entry);
    }
    return transition;
}

QString policySentence(const std::optional<QString>& policy) {
    if (!policy)
        return Text::tr("The brokers' default will decide which messages are kept.");
    const bool deletes = policy->contains(u"delete");
    if (policy->contains(u"compact"))
        return deletes ? Text::tr("Kafka will keep the latest message of each key, until retention deletes it.")
                       : Text::tr("Kafka will keep the latest message of each key, however old it is.");
    return deletes ? Text::tr("Kafka will delete messages by age or size, and compaction will be off.")
                   : Text::tr("Kafka will neither delete nor compact messages.");
}

/// Adds what follows from one setting. cleanup_effects.h counts the messages that are removed.
void describeConsequence(const SettingTransition& setting, operations::Plan& plan) {
    bool hadNumber = false;
    bool hasNumber = false;
    const qint64 before = setting.before.value_or(QString()).toLongLong(&hadNumber);
    const qint64 after = setting.after.value_or(QString()).toLongLong(&hasNumber);
    const bool shorter = !setting.after || (hadNumber && hasNumber && after >= 0 && (before < 0 || after < before));
    const auto disrupts = [&plan](const QString& sentence) {
        plan.consequences.append(sentence);
        plan.safety = std::max(plan.safety, operations::Safety::Disruptive);
    };
    if (setting.name == u"cleanup.policy")
        disrupts(policySentence(setting.after));
    else if (setting.name == u"min.insync.replicas" && hadNumber && hasNumber && after > before)
        disrupts(Text::tr("Producers with acks=all fail while fewer than %1 replicas are in sync.").arg(after));
    else if (setting.name == u"delete.retention.ms" && shorter)
        disrupts(Text::tr("Tombstones are removed sooner. A slow consumer that starts from the beginning may miss that "
                          "a key was deleted."));
    else if (setting.name == u"min.compaction.lag.ms" && shorter)
        disrupts(
            Text::tr("Older versions of a key are removed sooner. What compaction has removed cannot be restored."));
    else if (setting.name == u"min.cleanable.dirty.ratio")
        plan.consequences.append(Text::tr("This controls when partitions are compacted, not what is kept. What "
                                          "compaction has removed cannot be restored."));
    if (setting.after && !setting.isReset && !setting.isSecret)
        if (const QString warning = implausibleValueWarning(setting.name, *setting.after); !warning.isEmpty())
            plan.warnings.append(warning);
}

/// Warns if a higher min.insync.replicas is already out of reach, as it is while a broker is down.
void warnOfMissingReplicas(operations::Context& context, const QString& topic, const SettingTransition& setting,
                           operations::Plan& plan) {
    const qsizetype needed = setting.after.value_or(QString()).toInt();
    if (setting.name != u"min.insync.replicas" || needed <= setting.before.value_or(QString()).toInt())
        return;
    // Newer brokers never require more replicas than a partition has.
    const auto fallsShort = [needed](const client::PartitionState& each) {
        return each.inSync.size() < std::min(needed, each.replicas.size());
    };
    if (const auto state = findTopic(context, topic, {}); state && std::ranges::any_of(state->partitions, fallsShort))
        plan.warnings.append(
            Text::tr("Too few replicas are in sync now, so producers with acks=all will fail at once."));
}

QString nounOf(ResourceKind kind) {
    return kind == ResourceKind::Broker ? u"broker"_s : kind == ResourceKind::Group ? u"group"_s : u"topic"_s;
}

/// A loss comes first. Without one, the sentence about the new policy does, or else what is set.
QString headlineOf(const operations::Plan& plan, const QList<SettingTransition>& settings) {
    if (!plan.losses.isEmpty())
        return plan.losses.first();
    if (const auto policy = std::ranges::find(settings, u"cleanup.policy"_s, &SettingTransition::name);
        policy != settings.end())
        return policySentence(policy->after);
    if (settings.size() != 1)
        return Text::tr("%n setting(s) of %1 will change.", nullptr, static_cast<int>(settings.size()))
            .arg(plan.target);
    const auto& only = settings.first();
    return only.isSecret || only.after.value_or(QString()).isEmpty()
               ? Text::tr("The setting %1 of %2 will change.").arg(only.name, plan.target)
               : Text::tr("The setting %1 of %2 will be %3.")
                     .arg(only.name, plan.target, settingShown(only.name, *only.after));
}

Result<QList<client::ConfigResource>> resourcesIn(const operations::Arguments& arguments, ResourceKind kind,
                                                  operations::Context& context) {
    const QString text = arguments.text(nounOf(kind));
    if (kind == ResourceKind::Broker)
        return QList<client::ConfigResource>{TRY(parseBroker(text))};
    // The name of a group may contain commas.
    QStringList names{text};
    if (kind == ResourceKind::Topic)
        names = TRY(changes::topicsNamed(context, text.split(u',')));
    QList<client::ConfigResource> resources;
    for (const auto& name : std::as_const(names)) {
        if (name.isEmpty())
            return fail(ErrorCode::Invalid, text, Text::tr("a name is missing"));
        resources.append({kind, name});
    }
    return resources;
}

Result<operations::Change> makeSetConfig(ResourceKind kind, const operations::Arguments& arguments,
                                         operations::Context& context) {
    const auto resources = TRY(resourcesIn(arguments, kind, context));
    const auto plain = TRY(parseSettings(arguments.texts(u"setting"_s)));
    AlterConfig change{{}, plain};
    for (const auto& property :
         broker::readJavaProperties(broker::utf8OfProperties(arguments.bytes(u"secrets"_s).toStdString()))) {
        if (!property.separated || !property.valid)
            return fail(ErrorCode::Invalid, u"--secrets-file"_s,
                        Text::tr("line %1 is not NAME=VALUE").arg(property.line));
        change.secrets.append(QString::fromStdString(property.name));
        change.changes.append({ConfigChange::Op::Set, change.secrets.last(), QString::fromStdString(property.value)});
    }
    if (change.changes.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("settings"), Text::tr("give at least one setting as NAME=VALUE"));
    // If the settings cannot be read, the plan says why.
    const auto entries = changes::settingsOf(context, resources.first()).value_or(QList<ConfigEntry>());
    for (const auto& setting : plain)
        if (const auto* entry = entryNamed(entries, setting.name); entry != nullptr && entry->sensitive)
            return secretInArgument(setting.name);
    // An unknown name may be a part of a secret, so the error must not repeat it.
    for (const auto& name : std::as_const(change.secrets))
        if (!entries.isEmpty() && entryNamed(entries, name) == nullptr && !isSecretSetting(name))
            return fail(ErrorCode::Invalid, u"--secrets-file"_s,
                        Text::tr("each line must be NAME=VALUE, with a setting that the broker knows"));
    QList<operations::Change> all;
    for (const auto& resource : resources) {
        change.resource = resource;
        all.append(change);
    }
    return changes::makeBatch(all);
}

Result<operations::Change> makeUnsetConfig(ResourceKind kind, const operations::Arguments& arguments,
                                           operations::Context& context) {
    const auto resources = TRY(resourcesIn(arguments, kind, context));
    auto names = arguments.texts(u"setting"_s);
    names.removeDuplicates();
    QList<ConfigChange> settings;
    for (const auto& name : std::as_const(names)) {
        if (name.contains(u'='))
            return fail(ErrorCode::Invalid, name.section(u'=', 0, 0),
                        Text::tr("give only the name of the setting, without a value"));
        settings.append({ConfigChange::Op::Reset, name, {}});
    }
    QList<operations::Change> all;
    for (const auto& resource : resources)
        all.append(AlterConfig{resource, settings});
    return changes::makeBatch(all);
}

/// What differs between the commands for topics, brokers and groups.
struct ConfigCommands {
    ResourceKind kind;
    operations::Parameter::Names completion;
    QString resourceHelp;
    QString setTitle;
    QString unsetTitle;
    QList<QStringList> setExamples;
};

void declareSetAndUnset(operations::Registry& registry, const ConfigCommands& commands) {
    using operations::Parameter;
    const ResourceKind kind = commands.kind;
    const Parameter resource{.name = nounOf(kind),
                             .help = commands.resourceHelp,
                             .positional = true,
                             .required = true,
                             .completion = commands.completion};
    const auto& example = commands.setExamples.first();
    registry.add(
        {.id = nounOf(kind) + u" set"_s,
         .title = commands.setTitle,
         .description = Text::tr("Durations and sizes take units: 7d, 12h, 30min, 10s, 1GiB, 500MB, or none for no "
                                 "limit. A number without a unit is in Kafka's unit, usually milliseconds or bytes."),
         .parameters =
             {resource,
              {.name = u"setting"_s, .help = Text::tr("Settings as NAME=VALUE."), .positional = true, .repeated = true},
              {.name = u"secrets"_s,
               .type = Parameter::Type::Secret,
               .help = Text::tr(
                   "Settings whose values are secret, as NAME=VALUE lines in the format of Java properties.")}},
         .examples = commands.setExamples,
         .change = [kind](const operations::Arguments& arguments, operations::Context& context) {
             return makeSetConfig(kind, arguments, context);
         }});
    registry.add({.id = nounOf(kind) + u" unset"_s,
                  .title = commands.unsetTitle,
                  .parameters = {resource,
                                 {.name = u"setting"_s,
                                  .help = Text::tr("The names of the settings."),
                                  .positional = true,
                                  .required = true,
                                  .repeated = true}},
                  .examples = {{example[0], example[1].section(u'=', 0, 0)}},
                  .change = [kind](const operations::Arguments& arguments, operations::Context& context) {
                      return makeUnsetConfig(kind, arguments, context);
                  }});
}

} // namespace

QString kafkaConfigsCommand(const AlterConfig& change, const operations::Context& context) {
    QStringList set;
    QStringList reset;
    for (const auto& setting : change.changes) {
        const QString value = setsSecret(change, setting) ? maskedValue() : setting.value;
        if (setting.op == ConfigChange::Op::Reset)
            reset.append(setting.name);
        else // The tool takes a list in square brackets.
            set.append((value.contains(u',') ? u"%1=[%2]"_s : u"%1=%2"_s).arg(setting.name, value));
    }
    QStringList words{u"--alter"_s, u"--entity-type"_s, nounOf(change.resource.kind) + u's'};
    words += client::isAllBrokers(change.resource) ? QStringList{u"--entity-default"_s}
                                                   : QStringList{u"--entity-name"_s, change.resource.name};
    if (!set.isEmpty())
        words << u"--add-config"_s << set.join(u',');
    if (!reset.isEmpty())
        words << u"--delete-config"_s << reset.join(u',');
    return context.kafkaCommand("kafka-configs.sh", operations::shellLine(words));
}

operations::ChangeType AlterConfig::type() {
    return {{{u"AlterConfig"_s, Text::tr("Change settings")}}, {.kafka = true}};
}

QJsonObject AlterConfig::toJson() const {
    QJsonArray settings;
    for (const auto& setting : changes) {
        QJsonObject json{{u"name"_s, setting.name}};
        if (setsSecret(*this, setting))
            json.insert(u"secret"_s, true);
        else if (setting.op != ConfigChange::Op::Reset)
            json.insert(u"value"_s, setting.value);
        settings.append(json);
    }
    return {{u"kind"_s, u"AlterConfig"_s},
            {u"resource"_s, static_cast<int>(resource.kind)},
            {u"name"_s, resource.name},
            {u"settings"_s, settings}};
}

Result<AlterConfig> AlterConfig::fromJson(const QJsonObject& json) {
    const int kind = json[u"resource"].toInt(-1);
    if (kind < 0 || kind > static_cast<int>(ResourceKind::Group))
        return fail(ErrorCode::Corrupt, Text::tr("change settings"),
                    Text::tr("the entry does not say which topic, broker or group it is for"));
    AlterConfig change{{static_cast<ResourceKind>(kind), json[u"name"].toString()}, {}};
    for (const QJsonValue setting : json[u"settings"].toArray()) {
        const bool isSecret = setting[u"secret"].toBool();
        change.changes.append(
            {isSecret || setting[u"value"].isString() ? ConfigChange::Op::Set : ConfigChange::Op::Reset,
             setting[u"name"].toString(), setting[u"value"].toString()});
        if (isSecret)
            change.secrets.append(change.changes.last().name);
    }
    change.lacksSecrets = !change.secrets.isEmpty();
    return change;
}

QList<QStringList> AlterConfig::commands() const {
    QStringList set;
    QStringList unset;
    bool hasSecret = false;
    for (const auto& setting : changes) {
        if (setsSecret(*this, setting))
            hasSecret = true;
        else if (setting.op == ConfigChange::Op::Reset)
            unset.append(setting.name);
        else
            set.append(setting.name + u'=' + setting.value);
    }
    if (hasSecret)
        set << u"--secrets-file"_s << u"<secrets.properties>"_s;
    const QString name = client::isAllBrokers(resource) ? u"all"_s : resource.name;
    QList<QStringList> all;
    if (!set.isEmpty())
        all.append(QStringList{nounOf(resource.kind), u"set"_s, name} + set);
    if (!unset.isEmpty())
        all.append(QStringList{nounOf(resource.kind), u"unset"_s, name} + unset);
    return all;
}

Result<operations::Plan> AlterConfig::plan(operations::Context& context) const {
    const QString target = resourceText(resource);
    const QString what = Text::tr("configure %1").arg(target);
    if (lacksSecrets)
        return fail(ErrorCode::Invalid, what, Text::tr("secret values are not stored, so they must be entered again"));
    operations::Plan plan;
    if (resource.kind == ResourceKind::Topic) {
        const auto topic = TRY(findTopic(context, resource.name, what));
        plan.assumptions.append(changes::assumeSameTopic(topic));
        plan.titleOfMany = [](int count) { return Text::tr("Change settings of %n topic(s)", nullptr, count); };
        plan.result = {.page = u"topic-settings"_s, .name = resource.name, .text = Text::tr("Open settings")};
    }
    const auto entries = withUnlistedSettings(TRY(changes::settingsOf(context, resource)), resource);
    plan.title = Text::tr("Change settings of %1").arg(target);
    plan.action = Text::tr("Change settings");
    plan.doneText = Text::tr("Changed settings of %1").arg(target);
    plan.target = target;
    plan.linesOmitTarget = true;
    if (resource.kind == ResourceKind::Broker)
        plan.safety = operations::Safety::Disruptive;
    else
        plan.subject = resource.name;

    SettingValues before;
    for (const auto& entry : entries)
        if (entry.value)
            before.insert(entry.name, *entry.value);
    ChangedSettings after;
    auto& provider = providers::providerOf(context);
    AlterConfig decided = *this;
    if (resource.kind == ResourceKind::Topic) {
        const auto rules = TRY(provider.topicRules());
        decided.changes =
            TRY(providers::attempting(what, providers::decideSettings(rules, changes, entries, plan.warnings)));
    }
    AlterConfig undo{resource, {}};
    bool undoable = true;
    QList<SettingTransition> transitions;
    QStringList facts = [this] {
        const language::InEnglish english; // The fingerprint is stored, and compared when the change is undone.
        return QStringList{u"config"_s, resourceText(resource)};
    }();
    for (const auto& setting : std::as_const(decided.changes)) {
        const auto* entry = entryNamed(entries, setting.name);
        if (entry == nullptr)
            return fail(ErrorCode::Invalid, what,
                        Text::tr("the broker does not know the setting %1").arg(setting.name));
        if (entry->readOnly)
            return fail(ErrorCode::Refused, what,
                        Text::tr("%1 cannot be changed while the broker is running").arg(setting.name));
        if (setting.op != ConfigChange::Op::Set && setting.op != ConfigChange::Op::Reset)
            return fail(ErrorCode::Unsupported, what, Text::tr("give the whole value of %1").arg(setting.name));
        const auto transition = transitionOf(context, *this, setting, *entry);
        transitions.append(transition);
        plan.lines.append(operations::essential(transition.line()));
        describeConsequence(transition, plan);
        if (resource.kind == ResourceKind::Topic)
            warnOfMissingReplicas(context, resource.name, transition, plan);
        facts.append(setting.name + u'=' + entry->value.value_or(QString()) + (transition.wasSet ? QString() : u"*"_s));
        if (transition.before)
            before.insert(setting.name, *transition.before);
        after.insert(setting.name, transition.after);
        if (transition.isSecret && !decided.secrets.contains(setting.name))
            decided.secrets.append(setting.name);
        undoable = undoable && !(transition.wasSet && (!entry->value || transition.isSecret));
        undo.changes.append({transition.wasSet ? ConfigChange::Op::Set : ConfigChange::Op::Reset, setting.name,
                             transition.wasSet ? entry->value.value_or(QString()) : QString()});
    }
    if (resource.kind == ResourceKind::Topic)
        TRY(checkTopicSettings(context, what, before, after));
    decided.shortenedTopics = describeCleanup(context, resource, before, after, plan);
    if (undoable) {
        plan.undo = undo;
        plan.undoText = plan.losses.isEmpty()
                            ? Text::tr("Undo restores the previous values.")
                            : Text::tr("Undo restores the previous values, but does not bring back removed messages.");
    } else {
        plan.undoText = Text::tr("Cannot be undone: the cluster does not reveal the current secret.");
    }
    plan.command = kafkaConfigsCommand(decided, context);
    if (resource.kind == ResourceKind::Topic) {
        describeTiers(before, after, plan);
        TRY(provider.describe(providers::Area::Topics, plan));
    }
    plan.headline = headlineOf(plan, transitions);
    plan.expectation = operations::fingerprint(facts);
    plan.change = decided;
    return plan;
}

Result<QString> AlterConfig::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(admin->alterConfigs(approved, resource, changes));
    return QString();
}

Result<operations::Verified> AlterConfig::verify(const operations::Plan&, operations::Context& context) const {
    const auto entries = TRY(changes::settingsOf(context, resource));
    // A provider may report a value as the default although it was just set.
    const bool byValue = resource.kind == ResourceKind::Topic && !providers::providerOf(context).name().isEmpty();
    QStringList values;
    bool seen = true;
    for (const auto& setting : changes) {
        const auto* entry = entryNamed(entries, setting.name);
        if (entry == nullptr)
            continue;
        const bool isSecret = entry->sensitive || secrets.contains(setting.name);
        values.append(setting.name + u'=' + (isSecret ? maskedValue() : entry->value.value_or(QString())));
        const bool isSet = client::isSetOn(resource, *entry);
        const bool hasValue = (isSet || byValue) && (isSecret || entry->value == setting.value);
        seen = seen && (setting.op == ConfigChange::Op::Reset ? !isSet : hasValue);
    }
    return operations::Verified{values.join(u", "), seen};
}

void declareAlterConfig(operations::Registry& registry) {
    using Names = operations::Parameter::Names;
    registry.addChange<AlterConfig>();
    declareSetAndUnset(registry,
                       {ResourceKind::Topic,
                        Names::Topics,
                        Text::tr("The topic, a pattern such as 'test-*', or several with commas between them."),
                        Text::tr("Change settings of topics"),
                        Text::tr("Reset settings of topics to their defaults"),
                        {{u"orders"_s, u"retention.ms=2h"_s}, {u"orders,payments"_s, u"retention.bytes=10GiB"_s}}});
    declareSetAndUnset(registry, {ResourceKind::Broker,
                                  Names::Brokers,
                                  Text::tr("A broker's ID, or \"all\" for the settings that all brokers share."),
                                  Text::tr("Change settings of running brokers"),
                                  Text::tr("Reset settings of brokers to their defaults"),
                                  {{u"all"_s, u"log.retention.ms=14d"_s}, {u"2"_s, u"num.io.threads=12"_s}}});
    declareSetAndUnset(registry, {ResourceKind::Group,
                                  Names::Groups,
                                  Text::tr("The group."),
                                  Text::tr("Change settings of a group"),
                                  Text::tr("Reset settings of a group to their defaults"),
                                  {{u"billing"_s, u"consumer.session.timeout.ms=50s"_s}}});
}

} // namespace models::topics
