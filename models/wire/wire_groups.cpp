// Consumer groups: of one broker all that it coordinates.
#include "embedded-broker/protocol/messages/consumer_group_describe_request.h"
#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/list_groups_request.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "models/base/reason.h"
#include "models/wire/all_groups.h"
#include "models/wire/conversions.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/promised.h"
#include "models/wire/request_router.h"
#include "models/wire/share_streams_groups.h"

#include <algorithm>

namespace models::wire {
namespace {

QString text(const std::string& utf8) {
    return QString::fromStdString(utf8);
}
QString text(const std::optional<std::string>& utf8) {
    return utf8 ? QString::fromStdString(*utf8) : QString();
}

client::GroupDescription describedBy(const client::Node& coordinator, const std::string& id, const std::string& state,
                                     const std::string& assignor, std::int16_t errorCode) {
    client::GroupDescription group;
    group.id = text(id);
    group.state = text(state);
    group.assignor = text(assignor);
    group.coordinator = coordinator;
    if (errorCode != 0)
        group.error = kafkaError(group.id, errorCode);
    return group;
}

} // namespace

QList<client::TopicPartition> assignmentOf(const broker::Slice& bytes) {
    QList<client::TopicPartition> all;
    if (bytes.empty())
        return all;
    protocol::Reader reader(bytes);
    reader.int16(); // version: later ones only append
    const auto topics = reader.arrayCount(false, true, 6);
    for (std::int32_t i = 0; i < topics && reader.ok(); ++i) {
        const QString topic = text(reader.string(false));
        const auto partitions = reader.arrayCount(false, true, 4);
        for (std::int32_t j = 0; j < partitions && reader.ok(); ++j)
            all.append({topic, reader.int32()});
    }
    if (!reader.ok())
        all.clear();
    std::sort(all.begin(), all.end());
    return all;
}

std::optional<client::GroupListing> listingOf(const protocol::ListGroupsResponse::ListedGroup& group) {
    static const QStringList kTypes{QStringLiteral("classic"), QStringLiteral("consumer"), QStringLiteral("share"),
                                    QStringLiteral("streams")};
    QString type = group.groupType.empty() ? QStringLiteral("Classic") : text(group.groupType);
    if (!kTypes.contains(type, Qt::CaseInsensitive))
        return std::nullopt; // of a later release, with requests of its own
    // Connect's workers, schema registries and others use classic groups for a protocol of their own.
    if (const QString own = text(group.protocolType);
        type.toLower() == u"classic" && !own.isEmpty() && !kTypes.contains(own, Qt::CaseInsensitive))
        type = own;
    return client::GroupListing{text(group.groupId), text(group.groupState), type, group.protocolType.empty()};
}

client::GroupDescription classicGroup(const client::Node& coordinator,
                                      const protocol::DescribeGroupsResponse::DescribedGroup& from) {
    auto group = describedBy(coordinator, from.groupId, from.groupState, from.protocolData, from.errorCode);
    for (const auto& member : from.members)
        group.members.append(
            {text(member.memberId), text(member.groupInstanceId), text(member.clientId), text(member.clientHost),
             assignmentOf(from.protocolType == "consumer" ? member.memberAssignment : broker::Slice())});
    std::ranges::sort(group.members, {}, &client::GroupMember::memberId);
    return group;
}

client::GroupDescription consumerGroup(const client::Node& coordinator,
                                       const protocol::ConsumerGroupDescribeResponse::DescribedGroup& from) {
    auto group = describedBy(coordinator, from.groupId, from.groupState, from.assignorName, from.errorCode);
    for (const auto& member : from.members) {
        QList<client::TopicPartition> assignment;
        for (const auto& topic : member.assignment.topicPartitions)
            for (const auto partition : topic.partitions)
                assignment.append({text(topic.topicName), partition});
        std::sort(assignment.begin(), assignment.end());
        group.members.append({text(member.memberId), text(member.instanceId), text(member.clientId),
                              text(member.clientHost), assignment});
    }
    std::ranges::sort(group.members, {}, &client::GroupMember::memberId);
    return group;
}

namespace {

/// The groups of one broker: their list, then at the same time their members and their offsets. Lives until the last of
/// its answers has come.
class GroupRound : public std::enable_shared_from_this<GroupRound> {
public:
    GroupRound(std::weak_ptr<ClientRuntime> runtime, Address broker, int brokerId, std::chrono::milliseconds patience,
               Promised<CoordinatedGroups>& promise)
        : m_runtime(std::move(runtime))
        , m_broker(std::move(broker))
        , m_self{brokerId, m_broker.host, m_broker.port, {}}
        , m_timeout(patience)
        , m_done(std::move(promise.done)) {}
    /// Nobody asks any more: all that was asked has had its answer, or there was nothing to ask.
    ~GroupRound() {
        if (m_error)
            m_done(std::unexpected(*m_error));
        else
            m_done(std::move(m_groups));
    }
    GroupRound(const GroupRound&) = delete;
    GroupRound& operator=(const GroupRound&) = delete;

    void start(const GroupSelection& selection = {});

private:
    [[nodiscard]] bool isSkipped(const client::GroupListing& listing) const {
        const auto skipped = m_skipped.constFind(listing.id);
        return skipped != m_skipped.cend() && *skipped == listing.state;
    }
    void takeList(const protocol::ListGroupsResponse& answer);
    void askAboutListed();
    void describeClassic(const QStringList& ids);
    void describeNew(const QStringList& ids);
    template <class Response, class Request>
    void describeOthers(const QStringList& ids);
    void fetchStartOffsets(const QStringList& ids);
    void fetchCommitted(const QStringList& ids);
    void fetchNextCommitted();
    void takeCommitted(const QString& id, std::int16_t errorCode, QList<client::CommittedOffset> offsets) {
        if (errorCode == 0)
            m_groups.committed.insert(id, std::move(offsets));
        else
            m_groups.committed.insert(id, std::unexpected(kafkaError(id, errorCode)));
    }

    /// `take` hears the response, `otherwise` an error; both with this object alive.
    template <class Response, class Request, class ResponseHandler, class Otherwise>
    void ask(Request request, const QString& what, Versions allowed, const ResponseHandler& take,
             const Otherwise& otherwise) {
        const auto runtime = m_runtime.lock();
        if (!runtime) {
            m_error = Error{ErrorCode::Cancelled, what, Reason::tr("cancelled"), 0};
            return;
        }
        runtime->ask<Response>(m_broker, std::move(request), what, m_timeout, allowed,
                               [self = shared_from_this(), take, otherwise](Result<Response> answer) {
                                   if (answer)
                                       take(*answer);
                                   else
                                       otherwise(answer.error());
                               });
    }
    template <class Response, class Request, class ResponseHandler>
    void ask(Request request, const QString& what, Versions allowed, const ResponseHandler& take) {
        ask<Response>(std::move(request), what, allowed, take, [this](const Error& error) { m_error = error; });
    }

    const std::weak_ptr<ClientRuntime> m_runtime;
    const Address m_broker;
    const client::Node m_self;
    const std::chrono::milliseconds m_timeout;
    broker::Function<void(Result<CoordinatedGroups>)> m_done;
    QHash<QString, QString> m_skipped;
    CoordinatedGroups m_groups;
    std::optional<Error> m_error;
    QStringList m_oneByOne; ///< whose offsets are asked for singly, and have not been yet
};

void GroupRound::start(const GroupSelection& selection) {
    m_skipped = selection.skipped;
    if (!std::ranges::all_of(selection.listed, [this](const auto& listing) { return isSkipped(listing); })) {
        m_groups.listings = selection.listed;
        askAboutListed();
        return;
    }
    ask<protocol::ListGroupsResponse>(protocol::ListGroupsRequest{}, Attempt::tr("list groups"), {},
                                      [this](const protocol::ListGroupsResponse& answer) { takeList(answer); });
}

void GroupRound::takeList(const protocol::ListGroupsResponse& answer) {
    if (answer.errorCode != 0) {
        m_error = kafkaError(Attempt::tr("list groups"), answer.errorCode);
        return;
    }
    for (const auto& from : answer.groups)
        if (const auto listing = listingOf(from))
            m_groups.listings.append(*listing);
    askAboutListed();
}

void GroupRound::askAboutListed() {
    QStringList classic, fresh, share, streams, all;
    for (const auto& listing : std::as_const(m_groups.listings)) {
        if (isSkipped(listing))
            continue;
        const QString type = listing.type.toLower();
        (type == u"consumer"  ? fresh
         : type == u"share"   ? share
         : type == u"streams" ? streams
                              : classic)
            .append(listing.id);
        if (type != u"share")
            all.append(listing.id);
    }
    if (!share.isEmpty()) {
        describeOthers<protocol::ShareGroupDescribeResponse, protocol::ShareGroupDescribeRequest>(share);
        fetchStartOffsets(share);
    }
    if (!streams.isEmpty())
        describeOthers<protocol::StreamsGroupDescribeResponse, protocol::StreamsGroupDescribeRequest>(streams);
    if (!classic.isEmpty())
        describeClassic(classic);
    if (!fresh.isEmpty())
        describeNew(fresh);
    if (!all.isEmpty())
        fetchCommitted(all);
}

void GroupRound::describeClassic(const QStringList& ids) {
    protocol::DescribeGroupsRequest request;
    for (const auto& id : ids)
        request.groups.push_back(id.toStdString());
    ask<protocol::DescribeGroupsResponse>(std::move(request), Attempt::tr("describe groups"), {},
                                          [this](const protocol::DescribeGroupsResponse& answer) {
                                              for (const auto& from : answer.groups)
                                                  m_groups.descriptions.append(classicGroup(m_self, from));
                                          });
}

void GroupRound::describeNew(const QStringList& ids) {
    protocol::ConsumerGroupDescribeRequest request;
    for (const auto& id : ids)
        request.groupIds.push_back(id.toStdString());
    ask<protocol::ConsumerGroupDescribeResponse>(std::move(request), Attempt::tr("describe groups"), {},
                                                 [this](const protocol::ConsumerGroupDescribeResponse& answer) {
                                                     for (const auto& from : answer.groups)
                                                         m_groups.descriptions.append(consumerGroup(m_self, from));
                                                 });
}

/// A failure affects only these groups: early releases list them, but speak other versions of the request.
template <class Response, class Request>
void GroupRound::describeOthers(const QStringList& ids) {
    Request request;
    for (const auto& id : ids)
        request.groupIds.push_back(id.toStdString());
    ask<Response>(
        std::move(request), Attempt::tr("describe groups"), {},
        [this](const Response& answer) {
            for (const auto& from : answer.groups)
                m_groups.descriptions.append(describedGroup(m_self, from));
        },
        [this, ids](const Error& error) {
            for (const auto& id : ids)
                m_groups.descriptions.append({id, {}, {}, m_self, {}, error});
        });
}

void GroupRound::fetchStartOffsets(const QStringList& ids) {
    ask<protocol::DescribeShareGroupOffsetsResponse>(
        startOffsetsRequest(ids), Attempt::tr("start offsets"), {},
        [this](const auto& answer) { m_groups.committed.insert(startOffsetsIn(answer)); },
        [this, ids](const Error& error) {
            for (const auto& id : ids)
                m_groups.committed.insert(id, std::unexpected(error));
        });
}

void GroupRound::fetchCommitted(const QStringList& ids) {
    protocol::OffsetFetchRequest request;
    for (const auto& id : ids) {
        auto& group = request.groups.emplace_back();
        group.groupId = id.toStdString();
        group.topics = std::nullopt; // all
    }
    ask<protocol::OffsetFetchResponse>(
        std::move(request), Attempt::tr("committed offsets"), kSeveralGroups,
        [this, ids](const protocol::OffsetFetchResponse& answer) {
            for (const auto& from : answer.groups)
                takeCommitted(text(from.groupId), from.errorCode, committedIn(text(from.groupId), from.topics));
            for (const auto& id : ids)
                if (!m_groups.committed.contains(id))
                    m_groups.committed.insert(
                        id, models::fail(ErrorCode::Corrupt, id, Reason::tr("missing from the broker's response")));
        },
        [this, ids](const Error& error) {
            if (error.code != ErrorCode::Unsupported) {
                m_error = error;
                return;
            }
            // Kafka before 3.0, Redpanda: one group a request, some of them on their way at once.
            constexpr int kAtOnce = 32;
            m_oneByOne = ids;
            for (int i = 0; i < kAtOnce; ++i)
                fetchNextCommitted();
        });
}

void GroupRound::fetchNextCommitted() {
    if (m_oneByOne.isEmpty() || m_error)
        return;
    const QString id = m_oneByOne.takeFirst();
    protocol::OffsetFetchRequest request;
    request.groupId = id.toStdString();
    request.topics = std::nullopt; // all
    ask<protocol::OffsetFetchResponse>(std::move(request), Attempt::tr("committed offsets"), kOneGroup,
                                       [this, id](const protocol::OffsetFetchResponse& answer) {
                                           takeCommitted(id, answer.errorCode, committedIn(id, answer.topics));
                                           fetchNextCommitted();
                                       });
}

} // namespace

client::Answer<CoordinatedGroups> WireClient::groups(const Address& broker, int brokerId, RequestTimeout patience,
                                                     const GroupSelection& selection) {
    auto promise = promised<CoordinatedGroups>();
    std::make_shared<GroupRound>(m_runtime, broker, brokerId, patience, promise)->start(selection);
    return promise.future;
}

AllGroups allGroups(const client::ClientConfig& config) {
    RequestRouter router(config);
    protocol::MetadataRequest request;
    request.allowAutoTopicCreation = false;
    request.topics.emplace().emplace_back().name = "__consumer_offsets";
    const auto answer = router.any<protocol::MetadataResponse>(request, Attempt::tr("metadata"), {.first = 4});
    if (!answer)
        return {{}, Certainty::unknown(answer.error().why)};
    const auto metadata = metadataOf(*answer);
    std::vector<client::Answer<CoordinatedGroups>> rounds;
    for (const auto& node : metadata.brokers) {
        auto promise = promised<CoordinatedGroups>();
        rounds.push_back(promise.future);
        std::make_shared<GroupRound>(router.runtime(), Address{node.host, node.port}, node.id,
                                     RequestRouter::kWaitTimeout, promise)
            ->start();
    }
    AllGroups all;
    for (const auto& topic : metadata.topics)
        if (std::ranges::any_of(topic.partitions, [](const auto& partition) { return partition.leader < 0; }))
            all.completeness = Certainty::atLeast(Reason::tr("the coordinator of some groups is unavailable"));
    // Kafka lists all groups only to a login that may describe the cluster, which this request needs too.
    for (const auto& each : MaintenanceClient(router).logDirectories(metadata.brokers, QList<client::TopicPartition>()))
        if (!each && each.error().code == ErrorCode::NotAuthorized)
            all.completeness = Certainty::atLeast(Reason::tr("some groups may not be visible to this login"));
    std::size_t failures = 0;
    for (const auto& round : rounds) {
        const auto groups = round.result();
        if (!groups) {
            all.completeness = ++failures == rounds.size() ? Certainty::unknown(groups.error().why)
                                                           : Certainty::atLeast(groups.error().why);
            continue;
        }
        all.listings += groups->listings;
        all.descriptions += groups->descriptions;
        all.committed.insert(groups->committed);
    }
    return all;
}

} // namespace models::wire
