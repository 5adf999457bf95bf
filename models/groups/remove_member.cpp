#include "models/groups/remove_member.h"

#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/text.h"
#include "models/operations/operation.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

Result<client::GroupDescription> describeForRemoval(operations::Context& context, const QString& group) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    return admin->group(group);
}

Result<operations::Change> makeRemoveMember(const operations::Arguments& arguments, operations::Context& context) {
    const QString group = arguments.text(u"group"_s);
    const QString name = arguments.text(u"member"_s);
    const QString what = Text::tr("remove a member from %1").arg(group);
    const auto described = TRY(describeForRemoval(context, group));
    if (described.state == u"Dead")
        return fail(ErrorCode::NotFound, what, Text::tr("there is no such group"));
    for (const auto id :
         {&client::GroupMember::memberId, &client::GroupMember::instanceId, &client::GroupMember::clientId}) {
        const auto count = name.isEmpty() ? 0 : std::ranges::count(described.members, name, id);
        if (count == 1)
            return RemoveMember{group, *std::ranges::find(described.members, name, id)};
        if (count > 1)
            return fail(
                ErrorCode::Invalid, what,
                Text::tr("several members are called %1; use a member ID from `samsa group describe`").arg(name));
    }
    return fail(ErrorCode::NotFound, what, Text::tr("the group has no member %1").arg(name));
}

} // namespace

operations::ChangeType RemoveMember::type() {
    return {{{u"RemoveMember"_s, Text::tr("Remove member")}}, {.kafka = true}};
}

QJsonObject RemoveMember::toJson() const {
    return {{u"kind"_s, u"RemoveMember"_s},
            {u"group"_s, group},
            {u"member"_s, member.memberId},
            {u"instance"_s, member.instanceId}};
}

Result<RemoveMember> RemoveMember::fromJson(const QJsonObject& json) {
    RemoveMember change{json[u"group"].toString(), {}};
    change.member.memberId = json[u"member"].toString();
    change.member.instanceId = json[u"instance"].toString();
    return change;
}

QList<QStringList> RemoveMember::commands() const {
    return {{u"group"_s, u"remove-member"_s, group, member.memberId}};
}

Result<operations::Plan> RemoveMember::plan(operations::Context& context) const {
    operations::Plan plan;
    plan.target = plan.subject = group;
    plan.title = Text::tr("Remove a member from %1").arg(group);
    plan.action = Text::tr("Remove member");
    plan.doneText = Text::tr("Removed a member from %1").arg(group);
    plan.headline = Text::tr("The member will leave %1, and its partitions will be assigned again.").arg(group);
    plan.result = changes::groupLink(group);
    const auto described = TRY(describeForRemoval(context, group));
    if (!described.type.isEmpty())
        return fail(ErrorCode::Refused, plan.title,
                    Text::tr("Kafka cannot remove members of a %1 group; stop the client instead").arg(described.type));
    const auto present = std::ranges::find(described.members, member.memberId, &client::GroupMember::memberId);
    if (present == described.members.end())
        return fail(ErrorCode::NotFound, plan.title, Text::tr("it has already left the group"));
    plan.lines.append({member.memberId, changes::partitionCount(present->assignment.size()), {}});
    plan.affected.append({operations::Affected::Kind::Group, group,
                          Text::tr("Its members may pause while the group rebalances."), described.members.size() > 1});
    plan.consequences.append(
        Text::tr("The group rebalances. Messages that the member has read but not committed will be read again."));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("If the consumer is still running, it joins again by itself.");
    plan.expectation = operations::fingerprint({u"member"_s, group, member.memberId});
    return plan;
}

Result<QString> RemoveMember::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    TRY(admin->maintenance().removeMember(approved, group, member));
    return QString();
}

Result<operations::Verified> RemoveMember::verify(const operations::Plan&, operations::Context& context) const {
    const auto members = TRY(describeForRemoval(context, group)).members;
    return operations::Verified{Text::tr("the group has %n member(s)", nullptr, static_cast<int>(members.size())),
                                std::ranges::count(members, member.memberId, &client::GroupMember::memberId) == 0};
}

void declareRemoveMember(operations::Registry& registry) {
    registry.addChange<RemoveMember>();
    registry.add({
        .id = u"group remove-member"_s,
        .title = Text::tr("Remove a member from a group"),
        .description =
            Text::tr("Hands the member's partitions to the others without waiting for its session to time out."),
        .parameters = {{.name = u"group"_s,
                        .help = Text::tr("The group."),
                        .positional = true,
                        .required = true,
                        .completion = operations::Parameter::Names::Groups},
                       {.name = u"member"_s,
                        .help = Text::tr("The member's ID, its instance ID, or a client ID that no other member has."),
                        .positional = true,
                        .required = true}},
        .examples = {{u"shipping"_s, u"shipping-1"_s}},
        .change = makeRemoveMember,
    });
}

} // namespace models::groups
