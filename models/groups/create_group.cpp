#include "models/groups/create_group.h"

#include "models/base/format.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/delete_group.h"
#include "models/groups/offset_plans.h"
#include "models/groups/text.h"
#include "models/operations/operation.h"
#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_topics.h"
#include "models/wire/admin_client.h"

#include <QJsonArray>

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

Result<QList<client::CommittedOffset>> endsOfTopics(const QStringList& topics, const QString& what,
                                                    operations::Context& context) {
    const auto metadata = TRY(changes::metadataOf(context));
    QList<client::OffsetQuery> queries;
    for (const auto& name : topics) {
        const auto* topic = changes::topicIn(metadata, name);
        if (topic == nullptr)
            return fail(ErrorCode::NotFound, what, Text::tr("there is no topic %1").arg(name));
        for (const auto& partition : topic->partitions)
            queries.append({{name, partition.partition}, client::OffsetAt::Latest});
    }
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto ends = TRY(admin->offsets(queries, true));
    QList<client::CommittedOffset> offsets;
    for (const auto& end : ends) {
        if (end.error)
            return std::unexpected(*end.error);
        offsets.append({end.partition, end.offset, -1, {}, {}});
    }
    return offsets;
}

/// A provider that manages groups decides; otherwise Kafka does.
Result<bool> groupExists(const QString& group, operations::Context& context) {
    auto& provider = providers::providerOf(context);
    if (TRY(provider.manages(providers::Area::Groups)))
        return TRY(provider.registeredGroups()).contains(group);
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return TRY(admin->group(group)).state != u"Dead";
}

} // namespace

operations::ChangeType CreateGroup::type() {
    return {{{u"CreateGroup"_s, Text::tr("Create group")}}, {.kafka = true}};
}

QJsonObject CreateGroup::toJson() const {
    QJsonArray all;
    for (const auto& each : offsets)
        all.append(QJsonObject{{u"topic"_s, each.partition.topic},
                               {u"partition"_s, each.partition.partition},
                               {u"offset"_s, QString::number(each.offset)},
                               {u"leaderEpoch"_s, each.leaderEpoch},
                               {u"metadata"_s, each.metadata}});
    return {{u"kind"_s, u"CreateGroup"_s},
            {u"group"_s, group},
            {u"topics"_s, QJsonArray::fromStringList(topics)},
            {u"offsets"_s, all}};
}

Result<CreateGroup> CreateGroup::fromJson(const QJsonObject& json) {
    CreateGroup change{json[u"group"].toString(), json[u"topics"].toVariant().toStringList()};
    for (const QJsonValue each : json[u"offsets"].toArray())
        change.offsets.append({{each[u"topic"].toString(), each[u"partition"].toInt()},
                               each[u"offset"].toString().toLongLong(),
                               each[u"leaderEpoch"].toInt(-1),
                               each[u"metadata"].toString(),
                               {}});
    return change;
}

QList<QStringList> CreateGroup::commands() const {
    if (topics.isEmpty() && !offsets.isEmpty())
        return {}; // No command creates a group with given offsets.
    QStringList words{u"group"_s, u"create"_s, group};
    for (const auto& topic : topics)
        words << u"--topic"_s << topic;
    return {words};
}

Result<operations::Plan> CreateGroup::plan(operations::Context& context) const {
    const QString what = Text::tr("create group %1").arg(group);
    if (group.isEmpty())
        return fail(ErrorCode::Invalid, what, Text::tr("a group needs a name"));
    auto& provider = providers::providerOf(context);
    const auto rules = TRY(provider.topicRules());
    CreateGroup decided{providers::fullName(rules, group), topics, offsets};
    if (TRY(groupExists(decided.group, context)))
        return fail(ErrorCode::AlreadyExists, what, Text::tr("a group with this name already exists"));
    if (offsets.isEmpty() && !topics.isEmpty())
        decided.offsets = TRY(endsOfTopics(topics, what, context));
    if (decided.offsets.isEmpty() && !TRY(provider.manages(providers::Area::Groups)))
        return fail(ErrorCode::Invalid, what,
                    Text::tr("this cluster creates a group when its first consumer joins; to create it earlier, name "
                             "its topics (--topic)"));

    operations::Plan plan;
    plan.title = Text::tr("Create group %1").arg(decided.group);
    plan.action = Text::tr("Create group");
    plan.doneText = Text::tr("Created group %1").arg(decided.group);
    plan.headline = Text::tr("The group %1 will be created.").arg(decided.group);
    plan.result = changes::groupLink(decided.group);
    plan.target = plan.subject = decided.group;
    plan.lines.append({Text::tr("group"), {}, decided.group});
    for (const auto& each : std::as_const(decided.offsets))
        plan.lines.append({client::partitionName(each.partition), {}, format::count(each.offset)});
    if (decided.group != group)
        plan.warnings.append(
            Text::tr("On this %1 plan, every group's name begins with “%2”. Clients use the whole name.")
                .arg(rules.provider, rules.prefix));
    plan.consequences.append(decided.offsets.isEmpty() ? Text::tr("Consumers can join it.")
                                                       : Text::tr("Its consumers will start at these offsets."));
    assumeSameTopics(TRY(changes::metadataOf(context)), decided.offsets, plan);
    plan.expectation = operations::fingerprint({u"no-group"_s, decided.group});
    plan.undo = DeleteGroup{decided.group};
    plan.undoText = Text::tr("To undo it, delete the group.");
    plan.change = decided;
    TRY(provider.describe(providers::Area::Groups, plan));
    return plan;
}

Result<QString> CreateGroup::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    TRY(providers::providerOf(context).registerGroup(approved, group));
    if (offsets.isEmpty())
        return QString();
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto committed = TRY(admin->commitOffsets(approved, group, offsets));
    for (const auto& each : committed)
        if (each.error)
            return fail(each.error->code, each.error->what,
                        Text::tr("the offset of %1 could not be committed: %2")
                            .arg(client::partitionName(each.partition), each.error->why));
    return QString();
}

Result<operations::Verified> CreateGroup::verify(const operations::Plan&, operations::Context& context) const {
    const bool there = TRY(groupExists(group, context));
    return operations::Verified{(there ? Text::tr("%1 exists") : Text::tr("%1 is not listed yet")).arg(group), there};
}

void declareCreateGroup(operations::Registry& registry) {
    registry.addChange<CreateGroup>();
    registry.add({
        .id = u"group create"_s,
        .title = Text::tr("Create a consumer group"),
        .description = Text::tr("On Heroku's shared plans, a group has to be created before consumers can join it. "
                                "Elsewhere, create one so that it gets every message that arrives from now on."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The name of the new group."),
                        .positional = true,
                        .required = true,
                        .label = Text::tr("Name")},
                       {.name = u"topic"_s,
                        .help = Text::tr("The group starts at the current end of this topic."),
                        .repeated = true,
                        .completion = operations::Parameter::Names::Topics,
                        .label = Text::tr("Topics")}},
        .examples = {{u"invoicing"_s, u"--topic"_s, u"orders"_s}},
        .change = [](const operations::Arguments& arguments, operations::Context&) -> Result<operations::Change> {
            auto topics = arguments.texts(u"topic"_s);
            topics.removeDuplicates();
            return CreateGroup{arguments.text(u"group"_s), topics};
        },
    });
}

} // namespace models::groups
