// What is done about clients: quotas, and removing a member from its group.
#include "embedded-broker/protocol/messages/alter_client_quotas_request.h"
#include "embedded-broker/protocol/messages/alter_client_quotas_response.h"
#include "embedded-broker/protocol/messages/describe_client_quotas_request.h"
#include "embedded-broker/protocol/messages/describe_client_quotas_response.h"
#include "embedded-broker/protocol/messages/leave_group_request.h"
#include "embedded-broker/protocol/messages/leave_group_response.h"
#include "models/base/reason.h"
#include "models/wire/maintenance_calls.h"

namespace models::wire {

using namespace Qt::StringLiterals;

Result<QList<client::Quota>> MaintenanceClient::quotas() {
    // A filter without components matches every entity.
    const auto answer =
        TRY(m_router.any<protocol::DescribeClientQuotasResponse>(protocol::DescribeClientQuotasRequest{}, u"quotas"_s));
    TRY(errorIn(u"quotas"_s, answer));
    QList<client::Quota> all;
    if (!answer.entries)
        return all;
    for (const auto& entry : *answer.entries) {
        client::Quota quota;
        for (const auto& part : entry.entity)
            quota.entity.insert(QString::fromStdString(part.entityType),
                                part.entityName ? std::optional(QString::fromStdString(*part.entityName))
                                                : std::nullopt);
        for (const auto& each : entry.values)
            quota.limits.insert(QString::fromStdString(each.key), each.value);
        if (!quota.limits.isEmpty())
            all.append(quota);
    }
    return all;
}

Result<void> MaintenanceClient::alterQuota(const Approved&, const client::QuotaEntity& entity,
                                           const client::QuotaChanges& limits) {
    const QString what = Attempt::tr("change quota");
    protocol::AlterClientQuotasRequest request;
    auto& entry = request.entries.emplace_back();
    for (const auto& [type, name] : entity.asKeyValueRange()) {
        auto& part = entry.entity.emplace_back();
        part.entityType = type.toStdString();
        part.entityName = name ? std::optional(name->toStdString()) : std::nullopt;
    }
    for (const auto& [key, value] : limits.asKeyValueRange()) {
        auto& op = entry.ops.emplace_back();
        op.key = key.toStdString();
        op.value = value.value_or(0);
        op.remove = !value;
    }
    const auto answer =
        TRY(m_router.any<protocol::AlterClientQuotasResponse>(request, what, {}, RequestRouter::Kind::Change));
    for (const auto& each : answer.entries)
        if (auto done = errorIn(what, each); !done) {
            if (each.errorCode == 42) // INVALID_REQUEST is about a name or a value here
                done.error().code = ErrorCode::Invalid;
            return done;
        }
    return {};
}

Result<void> MaintenanceClient::removeMember(const Approved&, const QString& group, const client::GroupMember& member) {
    const QString what = Attempt::tr("remove member");
    protocol::LeaveGroupRequest request;
    request.groupId = group.toStdString();
    request.memberId = member.memberId.toStdString(); // up to version 2
    auto& leaving = request.members.emplace_back();
    leaving.memberId = request.memberId;
    leaving.reason = "removed by an administrator";
    if (!member.instanceId.isEmpty())
        leaving.groupInstanceId = member.instanceId.toStdString();
    const auto answer =
        TRY(askCoordinator<protocol::LeaveGroupResponse>(m_router, group, request, what, RequestRouter::Kind::Change,
                                                         [](const auto& response) { return response.errorCode; }));
    TRY(errorIn(what, answer));
    for (const auto& each : answer.members)
        TRY(errorIn(what, each));
    return {};
}

} // namespace models::wire
