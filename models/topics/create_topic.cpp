#include "models/topics/create_topic.h"

#include "models/base/format.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/shell_text.h"
#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_topics.h"
#include "models/topics/delete_topic.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/setting_conflicts.h"
#include "models/topics/setting_guide.h"
#include "models/topics/text.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

/// Applies Kafka's own rule, so that the plan can refuse a name before the broker does.
QString whyBadTopicName(const QString& name) {
    if (name.isEmpty())
        return Text::tr("a topic needs a name");
    if (name.size() > 249)
        return Text::tr("a topic name can have at most 249 characters");
    if (name == u"." || name == u"..")
        return Text::tr("a topic cannot be called %1").arg(name);
    for (const QChar c : name)
        if (c.unicode() >= 128 || (!c.isLetterOrNumber() && c != u'.' && c != u'_' && c != u'-'))
            return Text::tr("a topic name can contain only letters, digits, '.', '_' and '-'");
    return {};
}

/// Fills in whatever `topic` leaves open from an existing topic.
Result<client::NewTopic> shapedLike(const QString& like, client::NewTopic topic, operations::Context& context) {
    const QString what = Text::tr("clone %1").arg(like);
    const auto original = TRY(findTopic(context, like, what));
    if (original.partitions.isEmpty())
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such topic"));
    if (topic.partitions <= 0)
        topic.partitions = static_cast<int>(original.partitions.size());
    if (topic.replicationFactor <= 0) {
        topic.replicationFactor = std::numeric_limits<int>::max();
        for (const auto& partition : original.partitions) // A moving partition has extra replicas.
            topic.replicationFactor = std::min(topic.replicationFactor, static_cast<int>(partition.replicas.size()));
    }
    const auto entries = TRY(changes::settingsOf(context, {client::ResourceKind::Topic, like}));
    for (const auto& entry : entries)
        if (entry.source == client::ConfigSource::Topic && entry.value &&
            !entry.name.endsWith(u".throttled.replicas") && !topic.configs.contains(entry.name))
            topic.configs.insert(entry.name, *entry.value);
    return topic;
}

/// The existing topic whose name differs from `name` only in dots and underscores, or an empty text.
QString topicWithSameMetrics(operations::Context& context, const client::ClusterMetadata& metadata,
                             const QString& name) {
    const auto folded = [](QString topic) { return topic.replace(u'.', u'_'); };
    const auto byFoldedName = context.once(u"topics/by-folded-name"_s, [&] {
        QHash<QString, QString> names;
        for (const auto& topic : metadata.topics)
            names.insert(folded(topic.name), topic.name);
        return names;
    });
    return byFoldedName.value(folded(name));
}

/// The settings in the order of their names, with secrets masked.
QMap<QString, QString> shownSettings(const client::NewTopic& topic) {
    QMap<QString, QString> settings;
    for (const auto& [name, value] : topic.configs.asKeyValueRange())
        settings.insert(name, isSecretSetting(name) ? maskedValue() : value);
    return settings;
}

/// Samsa's command and Kafka's differ only in the names of two options.
QStringList shapeOptions(const client::NewTopic& topic, const QString& replicasOption, const QString& settingOption) {
    QStringList words;
    if (topic.partitions > 0)
        words << u"--partitions"_s << QString::number(topic.partitions);
    if (topic.replicationFactor > 0)
        words << replicasOption << QString::number(topic.replicationFactor);
    const auto settings = shownSettings(topic);
    for (const auto& [name, value] : settings.asKeyValueRange())
        words << settingOption << name + u'=' + value;
    return words;
}

Result<operations::Change> makeCreateTopic(const operations::Arguments& arguments, operations::Context&) {
    CreateTopic change{
        {arguments.text(u"name"_s), arguments.integer(u"partitions"_s), arguments.integer(u"replicas"_s), {}},
        arguments.text(u"like"_s)};
    for (const auto& name : {u"partitions"_s, u"replicas"_s})
        if (arguments.integer(name, 1) < 1)
            return fail(ErrorCode::Invalid, u"--"_s + name,
                        Text::tr("it must be at least 1; leave it out for the broker's default"));
    const auto settings = TRY(parseSettings(arguments.texts(u"set"_s)));
    for (const auto& setting : settings)
        change.topic.configs.insert(setting.name, setting.value);
    return change;
}

} // namespace

operations::ChangeType CreateTopic::type() {
    return {{{u"CreateTopic"_s, Text::tr("Create topic")}}, {.kafka = true}};
}

QJsonObject CreateTopic::toJson() const {
    QJsonObject values;
    const auto settings = shownSettings(topic);
    for (const auto& [name, value] : settings.asKeyValueRange())
        values.insert(name, value);
    return {{u"kind"_s, u"CreateTopic"_s},
            {u"topic"_s, topic.name},
            {u"partitions"_s, topic.partitions},
            {u"replicas"_s, topic.replicationFactor},
            {u"settings"_s, values},
            {u"like"_s, like}};
}

Result<CreateTopic> CreateTopic::fromJson(const QJsonObject& json) {
    CreateTopic change{{json[u"topic"].toString(), json[u"partitions"].toInt(-1), json[u"replicas"].toInt(-1), {}},
                       json[u"like"].toString()};
    const auto values = json[u"settings"].toObject();
    for (auto it = values.begin(); it != values.end(); ++it)
        change.topic.configs.insert(it.key(), it->toString());
    return change;
}

QList<QStringList> CreateTopic::commands() const {
    auto words = QStringList{u"topic"_s, u"create"_s, topic.name} + shapeOptions(topic, u"--replicas"_s, u"--set"_s);
    if (!like.isEmpty())
        words << u"--like"_s << like;
    return {words};
}

Result<operations::Plan> CreateTopic::plan(operations::Context& context) const {
    if (const QString why = whyBadTopicName(topic.name); !why.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("create topic %1").arg(topic.name), why);
    auto& provider = providers::providerOf(context);
    const auto rules = TRY(provider.topicRules());
    const QString name = providers::fullName(rules, topic.name);
    const QString what = Text::tr("create topic %1").arg(name);
    if (const QString why = whyBadTopicName(name); !why.isEmpty()) // A prefix may have made it too long.
        return fail(ErrorCode::Invalid, what, why);
    const auto metadata = TRY(changes::metadataOf(context));
    if (changes::topicIn(metadata, name) != nullptr)
        return fail(ErrorCode::AlreadyExists, what, Text::tr("a topic with this name already exists"));
    operations::Plan plan;
    const auto wanted = TRY(like.isEmpty() ? Result<client::NewTopic>(topic) : shapedLike(like, topic, context));
    const auto decided = TRY(providers::attempting(what, providers::decideTopic(rules, wanted, plan.warnings)));
    ChangedSettings own;
    for (const auto& [setting, value] : decided.configs.asKeyValueRange())
        own.insert(setting, value);
    TRY(checkNewTopicSettings(context, what, own));
    if (decided.replicationFactor > metadata.brokers.size())
        return fail(ErrorCode::Invalid, what,
                    Text::tr("%1 replicas need %1 brokers, but the cluster has only %2 running")
                        .arg(decided.replicationFactor)
                        .arg(metadata.brokers.size()));
    const qint64 replicas = qint64{std::max(1, decided.partitions)} * std::max(1, decided.replicationFactor);
    TRY(providers::attempting(what, provider.reserve(context, name, replicas)));

    plan.change = CreateTopic{decided};
    plan.title = Text::tr("Create topic %1").arg(name);
    plan.action = Text::tr("Create topic");
    plan.doneText = Text::tr("Created topic %1").arg(name);
    plan.headline = Text::tr("The empty topic %1 will be created.").arg(name);
    plan.result = changes::topicLink(name);
    plan.target = plan.subject = name;
    const auto countText = [](int count) {
        return count > 0 ? format::count(count) : Text::tr("the broker's default");
    };
    plan.lines.append({Text::tr("partitions"), {}, countText(decided.partitions)});
    plan.lines.append({Text::tr("replicas"), {}, countText(decided.replicationFactor)});
    const auto settings = shownSettings(decided);
    for (const auto& [setting, value] : settings.asKeyValueRange()) {
        const QString meaning = settingShown(setting, value);
        plan.lines.append(operations::essential({setting, {}, value, meaning == value ? QString() : meaning}));
        if (const QString warning = implausibleValueWarning(setting, value); !warning.isEmpty())
            plan.warnings.append(warning);
        if (const QString limit = sizeLimitSentence(setting, value, decided.partitions); !limit.isEmpty())
            plan.consequences.append(limit);
    }
    if (const QString other = topicWithSameMetrics(context, metadata, name); !other.isEmpty())
        plan.warnings.append(
            Text::tr("%1 differs only in '.' and '_': their metrics collide, and Kafka refuses it").arg(other));
    if (decided.replicationFactor == 1 && metadata.brokers.size() > 1)
        plan.warnings.append(Text::tr("With a single replica, losing one broker loses messages."));
    plan.undo = DeleteTopic{name};
    plan.undoText = Text::tr("To undo it, delete the topic.");
    plan.expectation = operations::fingerprint({u"absent"_s, name});
    plan.command = context.kafkaCommand(
        "kafka-topics.sh", operations::shellLine(QStringList{u"--create"_s, u"--topic"_s, name} +
                                                 shapeOptions(decided, u"--replication-factor"_s, u"--config"_s)));
    TRY(provider.describe(providers::Area::Topics, plan));
    return plan;
}

Result<QString> CreateTopic::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(admin->createTopic(approved, topic));
    return QString();
}

Result<operations::Verified> CreateTopic::verify(const operations::Plan&, operations::Context& context) const {
    const auto metadata = TRY(changes::metadataOf(context));
    const auto* created = changes::topicIn(metadata, topic.name);
    if (created == nullptr || created->partitions.isEmpty())
        return operations::Verified{Text::tr("%1 is not listed yet").arg(topic.name), false};
    return operations::Verified{changes::sized(*created), true};
}

void declareCreateTopic(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<CreateTopic>();
    registry.add(
        {.id = u"topic create"_s,
         .title = Text::tr("Create a topic"),
         .parameters =
             {{.name = u"name"_s, .help = Text::tr("The name of the new topic."), .positional = true, .required = true},
              {.name = u"partitions"_s,
               .type = Parameter::Type::Integer,
               .help = Text::tr("The number of partitions. Without it, the broker decides.")},
              {.name = u"replicas"_s,
               .type = Parameter::Type::Integer,
               .help = Text::tr("The replication factor. Without it, the broker decides.")},
              {.name = u"set"_s,
               .help = Text::tr("A setting as NAME=VALUE. Durations and sizes take units, as in retention.ms=7d."),
               .repeated = true},
              {.name = u"like"_s,
               .help = Text::tr(
                   "Take the partition count, replication factor and settings from this topic, unless they are given."),
               .completion = Parameter::Names::Topics}},
         .examples = {{u"shipments"_s, u"--partitions"_s, u"3"_s, u"--replicas"_s, u"2"_s, u"--set"_s,
                       u"retention.ms=7d"_s},
                      {u"orders-copy"_s, u"--like"_s, u"orders"_s}},
         .change = makeCreateTopic});
}

} // namespace models::topics
