#include "models/wire/offsets_topic.h"

#include "embedded-broker/protocol/messages/describe_groups_request.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "models/wire/admin_client.h"
#include "models/wire/conversions.h"
#include "models/wire/fetch.h"
#include "models/wire/promised.h"
#include "models/wire/request_router.h"
#include "models/wire/shared_connections.h"

#include <QDateTime>

namespace models::wire {

using namespace Qt::StringLiterals;

namespace {

class WireOffsetsTopic final : public OffsetsTopic {
public:
    explicit WireOffsetsTopic(const client::ClientConfig& config)
        : m_router(config)
        , m_admin(config) {}

    [[nodiscard]] qint64 nowMs() const override { return QDateTime::currentMSecsSinceEpoch(); }

    Result<OffsetsTopicLayout> layout() override {
        protocol::MetadataRequest request;
        request.allowAutoTopicCreation = false;
        request.topics->emplace_back().name = m_topic.toStdString();
        // Versions before 4 would create the topic.
        const auto metadata =
            metadataOf(TRY(m_router.any<protocol::MetadataResponse>(request, Attempt::tr("metadata"), {.first = 4})));
        if (metadata.topics.isEmpty())
            return std::unexpected(kafkaError(m_topic, kUnknownTopic));
        const auto& topic = metadata.topics.first();
        if (topic.error || topic.partitions.isEmpty())
            return std::unexpected(topic.error.value_or(kafkaError(m_topic, kUnknownTopic)));
        OffsetsTopicLayout found{metadata.clusterId, topic.topicId};
        m_leaders.clear();
        for (const auto& partition : topic.partitions) {
            found.leaders.append(partition.leader);
            for (const auto& node : metadata.brokers)
                if (node.id == partition.leader)
                    m_leaders.insert(partition.partition, {node.host, node.port});
        }
        return found;
    }

    Result<OffsetsTopicPositions> positions(int partition, const QList<qint64>& timesMs) override {
        return atLeader<OffsetsTopicPositions>(
            partition, [&](const Address& leader) { return positionsAt(leader, {m_topic, partition}, timesMs); });
    }

    Result<void> fetch(int partition, qint64 offset, qint64 bytesMax,
                       const std::function<void(std::string_view)>& take) override {
        const FetchPosition position{{m_topic, partition}, offset, static_cast<int>(bytesMax)};
        const auto request = fetchRequest({position}, {});
        return atLeader<void>(partition, [&](const Address& leader) -> Result<void> {
            const auto answer =
                TRY(m_router.at<protocol::FetchResponse>(leader, request, Attempt::tr("fetch"), kFetchVersions));
            if (answer.errorCode != 0)
                return std::unexpected(kafkaError(m_topic, answer.errorCode));
            const auto fetched = partitionsIn(answer);
            if (fetched.empty())
                return {}; // A quota has held the partition back.
            const auto& data = *fetched.front().second;
            if (data.errorCode != 0)
                return std::unexpected(kafkaError(m_topic, data.errorCode));
            take(data.records.slice().text());
            return {};
        });
    }

    Result<PresentGroup> group(const QString& id) override {
        auto offsets = sideBySide([&] { return m_admin.committed(id); });
        PresentGroup present;
        present.description = TRY(m_admin.group(id));
        present.offsets = TRY(offsets.get());
        const auto& description = present.description;
        if (description.members.isEmpty() && description.type.isEmpty() && !present.offsets.isEmpty()) {
            protocol::DescribeGroupsRequest request;
            request.groups = {id.toStdString()};
            const auto classic = m_router.at<protocol::DescribeGroupsResponse>(
                {description.coordinator.host, description.coordinator.port}, request,
                Attempt::tr("describe group %1").arg(id));
            if (classic && !classic->groups.empty() && classic->groups[0].groupState == "Empty")
                present.hasProtocol = !classic->groups[0].protocolType.empty();
        }
        return present;
    }

    Result<QHash<QString, QString>> topicNames() override {
        const auto metadata = TRY(m_admin.metadata());
        QHash<QString, QString> names;
        for (const auto& topic : metadata.topics)
            names.insert(topic.topicId, topic.name);
        return names;
    }

    void cancel() override {
        m_router.cancel();
        m_admin.cancel();
    }

private:
    static constexpr std::int16_t kUnknownTopic = 3;
    static constexpr std::int16_t kNoLeader = 5;
    static constexpr std::int16_t kOffsetNotAvailable = 78; ///< A new leader says so until it has caught up.
    static constexpr std::chrono::seconds kElectionWait{3};

    /// Asks the partition's leader, and follows it if it has moved.
    template <class T, class Ask>
    Result<T> atLeader(int partition, Ask ask) {
        const auto until = std::chrono::steady_clock::now() + kElectionWait;
        for (int attempt = 0;; ++attempt) {
            if (attempt > 0 || m_leaders.isEmpty())
                TRY(layout());
            Result<T> answer = std::unexpected(kafkaError(m_topic, kNoLeader));
            if (m_leaders.contains(partition))
                answer = ask(m_leaders.value(partition));
            const bool mayPass = !answer && (answer.error().code == ErrorCode::Unreachable ||
                                             answer.error().kafkaCode == kOffsetNotAvailable);
            if (!mayPass || !m_router.restBefore(until, attempt))
                return answer;
        }
    }

    /// A request may name a partition only once, so this sends several without waiting. The end is asked for first,
    /// so that no record before it can be missed by a time that finds nothing.
    Result<OffsetsTopicPositions> positionsAt(const Address& leader, const client::TopicPartition& partition,
                                              const QList<qint64>& timesMs) {
        using Response = protocol::ListOffsetsResponse;
        QList<client::OffsetQuery> queries{{partition, client::OffsetAt::Latest},
                                           {partition, client::OffsetAt::Earliest}};
        for (const qint64 timeMs : timesMs)
            queries.append({partition, client::OffsetAt::Timestamp, std::max<qint64>(timeMs, 0) + 1});
        const auto offsetIn = [topic = m_topic](const Response& answer) -> Result<qint64> {
            const auto results = offsetsIn(answer);
            if (results.isEmpty())
                return fail(ErrorCode::Corrupt, topic, Reason::tr("missing from the broker's response"));
            if (results.first().error)
                return std::unexpected(*results.first().error);
            return results.first().offset;
        };
        OffsetsTopicPositions found;
        std::vector<client::Answer<qint64>> asked;
        for (const auto& query : queries)
            asked.push_back(answered<Response>(*m_router.runtime(), leader,
                                               offsetsRequest({query}, RequestRouter::kWaitTimeout), m_topic,
                                               RequestRouter::kWaitTimeout, offsetsVersions({query}), offsetIn));
        found.end = TRY(asked[0].result());
        found.begin = TRY(asked[1].result());
        for (std::size_t index = 2; index < asked.size(); ++index) {
            const qint64 offset = TRY(asked[index].result());
            found.offsets.append(offset < 0 ? found.end : std::min(offset, found.end));
        }
        return found;
    }

    const QString m_topic = u"__consumer_offsets"_s;
    RequestRouter m_router;
    AdminClient m_admin;
    QHash<int, Address> m_leaders; ///< By partition.
};

} // namespace

std::shared_ptr<OffsetsTopic> OffsetsTopic::open(const client::ClientConfig& config) {
    SharedConnections connections;
    const SharedConnections::Use use(&connections);
    return std::make_shared<WireOffsetsTopic>(config);
}

} // namespace models::wire
