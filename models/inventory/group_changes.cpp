#include "models/inventory/group_changes.h"

#include "models/access/evaluator.h"
#include "models/inventory/inventory.h"
#include "models/maintenance/quotas.h"
#include "models/timeline/timeline.h"

#include <algorithm>

namespace models::inventory {
namespace {

using Kind = ClusterChange::Kind;
using Item = ClusterChange::Item;

bool isAboutReading(const GroupScope& group, const client::AclRule& rule) {
    using client::AclOperation;
    const auto coversTopic = [&rule](const QString& topic) {
        return access::covers(rule, client::AclResource::Topic, topic);
    };
    const bool isReading = rule.operation == AclOperation::Read || rule.operation == AclOperation::All ||
                           (rule.operation == AclOperation::Describe && rule.permission == client::AclPermission::Deny);
    return isReading && (access::covers(rule, client::AclResource::Group, group.group) ||
                         std::ranges::any_of(group.topics, coversTopic));
}

/// What a lower limit would do to the group.
Effect reachOfQuota(const GroupScope& group, const Item& item) {
    if (item.name != u"consumer_byte_rate" && item.name != u"request_percentage")
        return Effect::None;
    const client::QuotaEntity entity = entityIn(item.subject);
    if (const auto clientId = entity.value(maintenance::kQuotaClient))
        return group.clientIds.contains(*clientId) ? Effect::Throttles : Effect::None;
    const auto user = entity.value(maintenance::kQuotaUser);
    return !user || *user == group.group || group.clientIds.contains(*user) ? Effect::Throttles : Effect::MayThrottle;
}

bool isRetention(const QString& setting) {
    return setting.startsWith(u"retention.") || setting.startsWith(u"log.retention.") ||
           setting.endsWith(u"cleanup.policy");
}

/// A negative value is no limit. A default that is not known counts as the higher value.
bool lowersLimit(const Item& item) {
    const auto amountOf = [&item](const std::optional<QString>& value) {
        bool isNumber = false;
        const double amount = value.value_or(item.defaultValue).toDouble(&isNumber);
        return isNumber && amount >= 0 ? amount : std::numeric_limits<double>::infinity();
    };
    return amountOf(item.after) < amountOf(item.before);
}

bool shortensRetention(const Item& item) {
    if (!item.name.endsWith(u"cleanup.policy"))
        return isRetention(item.name) && lowersLimit(item);
    return item.after.value_or(item.defaultValue).contains(u"delete") &&
           !item.before.value_or(item.defaultValue).contains(u"delete");
}

bool concerns(const GroupScope& group, Kind kind, const Item& item) {
    switch (kind) {
    case Kind::AclAdded:
    case Kind::AclRemoved:
        return isAboutReading(group, aclIn(item.subject));
    case Kind::Quota:
        return reachOfQuota(group, item) == Effect::Throttles;
    case Kind::BrokerSetting:
        return isRetention(item.name);
    default:
        return group.topics.contains(item.subject);
    }
}

Effect effectOf(const GroupScope& group, Kind kind, const Item& item) {
    if (kind == Kind::Quota)
        return lowersLimit(item) ? reachOfQuota(group, item) : Effect::None;
    if (!concerns(group, kind, item))
        return Effect::None;
    switch (kind) {
    case Kind::AclAdded:
    case Kind::AclRemoved: {
        const bool isDenial = aclIn(item.subject).permission == client::AclPermission::Deny;
        return isDenial == (kind == Kind::AclAdded) ? Effect::Blocks : Effect::None;
    }
    case Kind::TopicDeleted:
    case Kind::TopicRecreated:
        return Effect::Blocks;
    case Kind::PartitionsAdded:
        return Effect::Reassigns;
    default:
        return shortensRetention(item) ? Effect::ExpiresSooner : Effect::None;
    }
}

std::optional<ClusterChange> withItems(const ClusterChange& change, const auto& isKept) {
    ClusterChange part = change;
    part.items.clear();
    std::ranges::copy_if(change.items, std::back_inserter(part.items), isKept);
    if (part.items.isEmpty())
        return std::nullopt;
    spanItems(part);
    return part;
}

} // namespace

GroupScope scopeOf(const timeline::GroupState& group, const QSet<QString>& topics) {
    GroupScope scope{group.group, topics};
    for (const auto* members : {&group.members, &group.departed})
        for (const auto& member : *members)
            scope.clientIds.insert(member.clientId);
    return scope;
}

GroupScope scopeOf(const timeline::GroupRecord& group) {
    QSet<QString> topics;
    for (const auto& progress : group.partitions)
        topics.insert(progress.partition.topic);
    return scopeOf(group, topics);
}

std::optional<ClusterChange> concerning(const GroupScope& group, const ClusterChange& change) {
    return withItems(change, [&](const Item& item) { return concerns(group, change.kind, item); });
}

std::optional<ClusterChange> affecting(const GroupScope& group, const ClusterChange& change,
                                       const QList<Effect>& effects) {
    return withItems(change, [&](const Item& item) { return effects.contains(effectOf(group, change.kind, item)); });
}

} // namespace models::inventory
