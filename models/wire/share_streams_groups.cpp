#include "models/wire/share_streams_groups.h"

#include "embedded-broker/protocol/messages/alter_share_group_offsets_request.h"
#include "embedded-broker/protocol/messages/alter_share_group_offsets_response.h"
#include "models/base/reason.h"
#include "models/wire/maintenance_calls.h"

namespace models::wire {

using namespace Qt::StringLiterals;

namespace {

template <class Described>
client::GroupDescription groupHead(const client::Node& coordinator, const Described& from, const QString& type) {
    client::GroupDescription group;
    group.id = QString::fromStdString(from.groupId);
    group.state = QString::fromStdString(from.groupState);
    group.assignor = QString::fromStdString(std::optional<std::string>(from.assignorName).value_or(""));
    group.type = type;
    group.coordinator = coordinator;
    if (const auto described = errorIn(group.id, from); !described)
        group.error = described.error();
    return group;
}

template <class Member>
client::GroupMember memberHead(const Member& from) {
    return {QString::fromStdString(from.memberId),
            {},
            QString::fromStdString(from.clientId),
            QString::fromStdString(from.clientHost),
            {}};
}

template <class Tasks>
QStringList taskNames(const Tasks& tasks) {
    QStringList names;
    for (const auto& each : tasks)
        for (const int partition : each.partitions)
            names.append(QString::fromStdString(each.subtopologyId) + u'_' + QString::number(partition));
    return names;
}

template <class Response>
std::int16_t firstGroupCode(const Response& response) {
    return response.groups.empty() ? std::int16_t(0) : response.groups[0].errorCode;
}

template <class Response, class Request>
Result<std::optional<client::GroupDescription>> describeAs(RequestRouter& router, const client::Node& coordinator,
                                                           const QString& id) {
    Request request;
    request.groupIds = {id.toStdString()};
    const auto answer = askCoordinator<Response>(router, id, request, Attempt::tr("describe group %1").arg(id),
                                                 RequestRouter::Kind::Question, firstGroupCode<Response>);
    if (answer && answer->groups.empty())
        return std::nullopt;
    auto group = answer ? describedGroup(coordinator, answer->groups[0]) : client::GroupDescription();
    const auto error = answer ? group.error : answer.error();
    if (!error)
        return group;
    if (error->code == ErrorCode::NotFound || error->code == ErrorCode::Unsupported)
        return std::nullopt;
    return std::unexpected(*error);
}

} // namespace

client::GroupDescription describedGroup(const client::Node& coordinator,
                                        const protocol::ShareGroupDescribeResponse::DescribedGroup& from) {
    auto group = groupHead(coordinator, from, u"share"_s);
    for (const auto& each : from.members) {
        auto member = memberHead(each);
        for (const auto& topic : each.assignment.topicPartitions)
            for (const int partition : topic.partitions)
                member.assignment.append({QString::fromStdString(topic.topicName), partition});
        std::sort(member.assignment.begin(), member.assignment.end());
        group.members.append(member);
    }
    std::ranges::sort(group.members, {}, &client::GroupMember::memberId);
    return group;
}

client::GroupDescription describedGroup(const client::Node& coordinator,
                                        const protocol::StreamsGroupDescribeResponse::DescribedGroup& from) {
    auto group = groupHead(coordinator, from, u"streams"_s);
    QHash<QString, QStringList> sources;
    if (from.topology && from.topology->subtopologies)
        for (const auto& each : *from.topology->subtopologies) {
            client::Subtopology part{QString::fromStdString(each.subtopologyId), {}, {}, {}};
            for (const auto& topic : each.sourceTopics)
                part.reads.append(QString::fromStdString(topic));
            for (const auto& topic : each.repartitionSourceTopics)
                part.reads.append(QString::fromStdString(topic.name));
            for (const auto& topic : each.repartitionSinkTopics)
                part.repartitionsTo.append(QString::fromStdString(topic));
            for (const auto& topic : each.stateChangelogTopics)
                part.changelogs.append(QString::fromStdString(topic.name));
            sources.insert(part.id, part.reads);
            group.topology.append(part);
        }
    for (const auto& each : from.members) {
        auto member = memberHead(each);
        member.instanceId = QString::fromStdString(each.instanceId.value_or(""));
        member.activeTasks = taskNames(each.assignment.activeTasks);
        member.standbyTasks = taskNames(each.assignment.standbyTasks) + taskNames(each.assignment.warmupTasks);
        for (const auto& tasks : each.assignment.activeTasks)
            for (const auto& topic : sources.value(QString::fromStdString(tasks.subtopologyId)))
                for (const int partition : tasks.partitions)
                    member.assignment.append({topic, partition});
        std::sort(member.assignment.begin(), member.assignment.end());
        group.members.append(member);
    }
    std::ranges::sort(group.members, {}, &client::GroupMember::memberId);
    return group;
}

protocol::DescribeShareGroupOffsetsRequest startOffsetsRequest(const QStringList& groups) {
    protocol::DescribeShareGroupOffsetsRequest request;
    for (const auto& id : groups) {
        auto& group = request.groups.emplace_back();
        group.groupId = id.toStdString();
        group.topics = std::nullopt; // all
    }
    return request;
}

QHash<QString, Result<QList<client::CommittedOffset>>>
startOffsetsIn(const protocol::DescribeShareGroupOffsetsResponse& answer) {
    QHash<QString, Result<QList<client::CommittedOffset>>> all;
    for (const auto& group : answer.groups) {
        const auto id = QString::fromStdString(group.groupId);
        const auto read = [&]() -> Result<QList<client::CommittedOffset>> {
            TRY(errorIn(id, group));
            QList<client::CommittedOffset> offsets;
            for (const auto& topic : group.topics)
                for (const auto& each : topic.partitions) {
                    TRY(errorIn(id, each));
                    offsets.append({{QString::fromStdString(topic.topicName), each.partitionIndex},
                                    each.startOffset,
                                    each.leaderEpoch,
                                    {},
                                    std::nullopt,
                                    each.lag});
                }
            std::ranges::sort(offsets, std::less(), &client::CommittedOffset::partition);
            return offsets;
        };
        all.insert(id, read());
    }
    return all;
}

Result<std::optional<client::GroupDescription>>
shareOrStreamsGroup(RequestRouter& router, const client::Node& coordinator, const QString& id) {
    using namespace protocol;
    auto share = describeAs<ShareGroupDescribeResponse, ShareGroupDescribeRequest>(router, coordinator, id);
    if (!share || *share)
        return share;
    return describeAs<StreamsGroupDescribeResponse, StreamsGroupDescribeRequest>(router, coordinator, id);
}

Result<QList<client::CommittedOffset>> MaintenanceClient::startOffsets(const QString& shareGroup) {
    using Response = protocol::DescribeShareGroupOffsetsResponse;
    const auto answer = TRY(askCoordinator<Response>(m_router, shareGroup, startOffsetsRequest({shareGroup}),
                                                     Attempt::tr("start offsets"), RequestRouter::Kind::Question,
                                                     firstGroupCode<Response>));
    return startOffsetsIn(answer).value(shareGroup);
}

Result<void> MaintenanceClient::setStartOffsets(const Approved&, const QString& shareGroup,
                                                const QList<client::CommittedOffset>& offsets) {
    const QString what = Attempt::tr("set start offsets");
    protocol::AlterShareGroupOffsetsRequest request;
    request.groupId = shareGroup.toStdString();
    auto sorted = offsets;
    std::ranges::sort(sorted, std::less(), &client::CommittedOffset::partition);
    for (const auto& each : sorted) {
        if (const auto name = each.partition.topic.toStdString();
            request.topics.empty() || request.topics.back().topicName != name)
            request.topics.emplace_back().topicName = name;
        auto& partition = request.topics.back().partitions.emplace_back();
        partition.partitionIndex = each.partition.partition;
        partition.startOffset = each.offset;
    }
    const auto answer = TRY(askCoordinator<protocol::AlterShareGroupOffsetsResponse>(
        m_router, shareGroup, request, what, RequestRouter::Kind::Change,
        [](const auto& response) { return response.errorCode; }));
    TRY(errorIn(what, answer));
    PartitionErrors errors;
    for (const auto& topic : answer.responses)
        for (const auto& each : topic.partitions)
            errors.add(topic.topicName, each.partitionIndex, each);
    return errors.result(what);
}

} // namespace models::wire
