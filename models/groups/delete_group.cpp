#include "models/groups/delete_group.h"

#include "models/base/format.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/groups/create_group.h"
#include "models/groups/offset_plans.h"
#include "models/groups/recent_commits.h"
#include "models/groups/text.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"
#include "models/providers/provider_admin.h"
#include "models/providers/provider_admin_topics.h"
#include "models/wire/admin_client.h"

namespace models::groups {

using namespace Qt::StringLiterals;

operations::ChangeType DeleteGroup::type() {
    return {{{u"DeleteGroup"_s, Text::tr("Delete group")}}, {.kafka = true}};
}

QJsonObject DeleteGroup::toJson() const {
    return {{u"kind"_s, u"DeleteGroup"_s}, {u"group"_s, group}};
}

Result<DeleteGroup> DeleteGroup::fromJson(const QJsonObject& json) {
    return DeleteGroup{json[u"group"].toString()};
}

QList<QStringList> DeleteGroup::commands() const {
    return {{u"group"_s, u"delete"_s, group}};
}

Result<operations::Plan> DeleteGroup::plan(operations::Context& context) const {
    const QString what = Text::tr("delete group %1").arg(group);
    auto* admin = TRY(context.backend<wire::AdminClient>());
    auto& provider = providers::providerOf(context);
    if (const auto rules = TRY(provider.topicRules()); providers::fullName(rules, group) != group)
        return DeleteGroup{providers::fullName(rules, group)}.plan(context);
    const bool registered = TRY(provider.registeredGroups()).contains(group);
    if (!registered && TRY(provider.manages(providers::Area::Groups)))
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such group"));
    const auto described = TRY(admin->group(group));
    if (described.state == u"Dead" && !registered) // Kafka describes an unknown group like this.
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such group"));
    if (!described.members.isEmpty())
        return fail(
            ErrorCode::Refused, what,
            Text::tr("it has %n member(s): stop them first", nullptr, static_cast<int>(described.members.size())));
    const bool share = described.type == u"share";
    const auto committed = TRY(changes::groupOffsets(context, group, share));
    const auto metadata = TRY(changes::metadataOf(context));

    operations::Plan plan;
    plan.change = *this;
    plan.title = Text::tr("Delete group %1").arg(group);
    plan.action = Text::tr("Delete group");
    plan.doneText = Text::tr("Deleted group %1").arg(group);
    plan.headline = Text::tr("The group %1 will be deleted, along with its offsets in every topic.").arg(group);
    plan.headlineOfMany = [](int count) {
        return Text::tr("%n group(s) will be deleted, and lose their positions.", nullptr, count);
    };
    plan.titleOfMany = [](int count) { return Text::tr("Delete %n group(s)", nullptr, count); };
    plan.linesOmitTarget = true;
    plan.target = plan.subject = group;
    plan.safety = operations::Safety::Destructive;
    ResetOffsets back{group, ResetOffsets::To::Given, 0, {}, {}, {}, share};
    QStringList facts{u"group"_s, group};
    QStringList unreadable;
    for (const auto& offset : committed) {
        const QString partition = client::partitionName(offset.partition);
        plan.lines.append({partition, format::count(offset.offset), {}});
        facts.append(u"%1@%2"_s.arg(partition).arg(offset.offset));
        if (offset.error)
            unreadable.append(partition);
        else if (offset.offset >= 0)
            back.targets.append(offset);
    }
    plan.expectation = operations::fingerprint(facts);
    plan.losses.append(share ? Text::tr("Its start offsets, acknowledgements and delivery counts will be deleted.")
                             : Text::tr("Its committed offsets will be deleted."));
    plan.consequences.append(Text::tr("If consumers join this group again, %1 decides where they start.")
                                 .arg(share ? u"share.auto.offset.reset"_s : u"auto.offset.reset"_s));
    if (!share)
        warnIfStillCommitting(context, group, plan);
    if (!unreadable.isEmpty())
        plan.warnings.append(Text::tr("These offsets could not be read, so undo cannot restore them: %1.")
                                 .arg(changes::someOf(unreadable)));
    assumeSameTopics(metadata, back.targets, plan);
    if (const Certainty visible = assumeVisibility(context, plan); !visible.isExact())
        plan.warnings.append(Text::tr("The group may have more offsets than are listed, because %1. They are deleted "
                                      "too, and undo cannot restore them.")
                                 .arg(visible.reason));
    if (registered) { // The login may commit offsets only once the group exists again.
        plan.consequences.append(Text::tr("Consumers cannot join it until it is created again."));
        plan.undoText = Text::tr("Undo creates the group again, with its offsets.");
        plan.undo = CreateGroup{group, {}, back.targets};
    } else if (back.targets.isEmpty()) {
        plan.undoText = Text::tr("Cannot be undone: there are no offsets to restore.");
    } else {
        plan.undo = std::move(back);
        plan.undoText = share ? shareUndoText(0) : Text::tr("Undo restores these offsets.");
    }
    const char* tool = share                          ? "kafka-share-groups.sh"
                       : described.type == u"streams" ? "kafka-streams-groups.sh"
                                                      : "kafka-consumer-groups.sh";
    plan.command = context.kafkaCommand(tool, u"--delete --group "_s + operations::shellQuoted(group));
    TRY(provider.describe(providers::Area::Groups, plan));
    return plan;
}

Result<QString> DeleteGroup::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(admin->deleteGroup(approved, group));
    return QString();
}

Result<operations::Verified> DeleteGroup::verify(const operations::Plan&, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto listed = TRY(admin->groups());
    const bool there = std::ranges::count(listed, group, &client::GroupListing::id) > 0 ||
                       TRY(providers::providerOf(context).registeredGroups()).contains(group);
    return operations::Verified{there ? Text::tr("%1 still exists").arg(group) : Text::tr("Deleted %1").arg(group),
                                !there};
}

void declareDeleteGroup(operations::Registry& registry) {
    registry.addChange<DeleteGroup>();
    registry.add({
        .id = u"group delete"_s,
        .title = Text::tr("Delete groups"),
        .description = Text::tr("Deletes groups that have no members, with their offsets. Undo restores the offsets."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The groups to delete, or patterns such as 'test-*'."),
                        .positional = true,
                        .required = true,
                        .repeated = true,
                        .completion = operations::Parameter::Names::Groups}},
        .examples = {{u"billing"_s}},
        .change = [](const operations::Arguments& arguments,
                     operations::Context& context) -> Result<operations::Change> {
            const auto names = TRY(changes::groupsNamed(context, arguments.texts(u"group"_s)));
            QList<operations::Change> all;
            for (const auto& name : names)
                all.append(DeleteGroup{name});
            return changes::makeBatch(all);
        },
    });
}

} // namespace models::groups
