#include "embedded-broker/node/share_state_parts.h"

#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/groups/share_members.h"
#include "embedded-broker/node/broker_config.h"
#include "embedded-broker/node/coordinator_log.h"
#include "embedded-broker/node/share_settings.h"
#include "embedded-broker/node/share_state_links.h"
#include "embedded-broker/share/share_coordinator.h"

namespace broker::node {
namespace {

class ShareStateLog final : public share::StateLog {
public:
    explicit ShareStateLog(handlers::BrokerContext& broker)
        : m_log(std::string(share::kStateTopic), broker) {}

    void append(PartitionIndex partition, const std::vector<share::StateRecord>& records,
                Function<void(Outcome, Offset)> done) override {
        protocol::RecordBatchBuilder builder;
        for (const auto& record : records)
            builder.append(m_log.scheduler().wallNow(), record.key.bytes(),
                           record.value ? std::optional(record.value->bytes()) : std::nullopt);
        m_log.append(partition, builder.build(), 0,
                     [done = std::move(done)](replication::ReplicaError error, Offset first) mutable {
                         done(outcomeOf(error), first);
                     });
    }

    void load(PartitionIndex partition, Function<Result<void>(const share::StateRecord&, Offset)> each,
              Function<void(Result<void>)> done) override {
        m_log.load(
            partition,
            [each = std::move(each)](const auto& batch, const auto& record) mutable -> Result<void> {
                if (batch.isControl() || !record.key)
                    return {};
                return each(
                    {Slice::copy(*record.key), record.value ? std::optional(Slice::copy(*record.value)) : std::nullopt},
                    record.offset);
            },
            std::move(done));
    }

    void prune(PartitionIndex partition, Offset offset) override {
        const auto replica = m_log.led(partition);
        if (replica && offset > replica->log().logStartOffset())
            replica->deleteRecords(offset, [](replication::ReplicaError, Offset) {}, seconds(30));
    }

private:
    static Outcome outcomeOf(replication::ReplicaError error) {
        using enum replication::ReplicaError;
        if (error == None)
            return Outcome::Committed;
        if (error == NotEnoughReplicas || error == MessageTooLarge || error == RecordListTooLarge)
            return Outcome::Refused;
        return error == NotLeaderOrFollower || error == FencedLeaderEpoch || error == StorageError ? Outcome::NotLeader
                                                                                                   : Outcome::Unknown;
    }

    CoordinatorLog m_log;
};

class PersistedShareState final : public groups::ShareStateLink {
public:
    explicit PersistedShareState(share::StatePersister& persister)
        : m_persister(persister) {}

    void inspect(const std::string& groupId, const groups::PartitionSet& partitions, Inspected done) override {
        const auto found = std::make_shared<groups::StateRevisions>();
        const auto progress = start([found, done = std::move(done)](groups::PartitionErrors errors) mutable {
            done(std::move(*found), std::move(errors));
        });
        for (const auto& partition : partitions)
            m_persister.summary(
                {groupId, partition.topicId, partition.index},
                [found, partition, next = resultFor(progress, partition)](const share::StateResult& result) mutable {
                    if (result.ok())
                        (*found)[partition] = {result.state.stateEpoch, result.state.revision};
                    next(result);
                });
        progress->countDown();
    }

    void initialize(const std::string& groupId, std::int32_t stateEpoch, const groups::StartOffsets& offsets,
                    const groups::StateRevisions& states, Done done) override {
        const auto progress = start(std::move(done));
        for (const auto& [partition, state] : states)
            m_persister.initialize({groupId, partition.topicId, partition.index}, stateEpoch, offsets.at(partition),
                                   state.revision, resultFor(progress, partition));
        progress->countDown();
    }

    void remove(const std::string& groupId, const groups::StateRevisions& states, Done done) override {
        const auto progress = start(std::move(done));
        for (const auto& [partition, state] : states)
            m_persister.remove({groupId, partition.topicId, partition.index}, state.revision,
                               resultFor(progress, partition));
        progress->countDown();
    }

private:
    struct Progress {
        groups::PartitionErrors errors;
        std::size_t left = 1;
        Done done;
        void countDown() {
            if (--left == 0)
                done(std::move(errors));
        }
    };
    static std::shared_ptr<Progress> start(Done done) {
        auto progress = std::make_shared<Progress>();
        progress->done = std::move(done);
        return progress;
    }
    static share::StatePersister::Done resultFor(const std::shared_ptr<Progress>& progress,
                                                 const groups::TopicIdPartition& partition) {
        ++progress->left;
        return [progress, partition](const share::StateResult& result) {
            // A call that was fenced succeeds when the client repeats it.
            if (result.error == protocol::KafkaError::CoordinatorNotAvailable ||
                result.error == protocol::KafkaError::FencedStateEpoch)
                progress->errors[partition] = groups::GroupError::CoordinatorNotAvailable;
            else if (result.error == protocol::KafkaError::UnknownTopicOrPartition)
                progress->errors[partition] = groups::GroupError::UnknownTopicOrPartition;
            else if (!result.ok())
                progress->errors[partition] = groups::GroupError::UnknownServerError;
            progress->countDown();
        };
    }

    share::StatePersister& m_persister;
};

share::StateConfig shareStateConfig(const BrokerConfig& config) {
    return {static_cast<std::int32_t>(config.number("share.coordinator.snapshot.update.records.per.snapshot")),
            config.number("share.coordinator.state.topic.prune.interval.ms"),
            config.number("share.coordinator.cold.partition.snapshot.interval.ms")};
}

std::int32_t partitionsOfImageTopic(const metadata::TopicImage* topic) {
    return topic != nullptr ? static_cast<std::int32_t>(topic->partitions.size()) : 0;
}

} // namespace

struct ShareStateParts::Impl {
    Impl(const BrokerConfig& config, const TopicConfigs& configs, handlers::BrokerContext& context, Network& network,
         std::shared_ptr<const security::ByteVector> linkSecret)
        : broker(context)
        , settings(context.image, configs)
        , log(context)
        , coordinator(shareStateConfig(config),
                      {context.scheduler, log,
                       [&context](const Uuid& id) { return partitionsOfImageTopic(context.image->topic(id)); }})
        , links(context, network, config.interBrokerListener, std::move(linkSecret))
        , client(context.scheduler, links)
        , groupLink(client) {}

    handlers::BrokerContext& broker;
    ShareSettings settings;
    ShareStateLog log;
    share::ShareCoordinator coordinator;
    ShareStateLinks links;
    share::StateClient client;
    PersistedShareState groupLink;
};

ShareStateParts::ShareStateParts(const BrokerConfig& config, const TopicConfigs& configs,
                                 handlers::BrokerContext& broker, Network& network,
                                 std::shared_ptr<const security::ByteVector> linkSecret)
    : m_impl(std::make_unique<Impl>(config, configs, broker, network, std::move(linkSecret))) {
    broker.shareCoordinator = &m_impl->coordinator;
    broker.sharePersister = &m_impl->client;
    broker.shareSettings = &m_impl->settings;
    broker.endOffsets = std::bind_front(&ShareStateLinks::endOffsets, &m_impl->links);
    const auto maxSize = static_cast<std::int32_t>(config.number("group.share.max.size"));
    broker.groups->addKind([maxSize, &link = m_impl->groupLink](const groups::GroupKind::Seams& seams) {
        return std::make_unique<groups::ShareMembers>(seams, maxSize, link);
    });
}

ShareStateParts::~ShareStateParts() = default;

void ShareStateParts::imageChanged(bool topicsDeleted) {
    m_impl->coordinator.setPartitionCount(partitionsOfImageTopic(m_impl->broker.image->topic(share::kStateTopic)));
    if (topicsDeleted)
        m_impl->coordinator.topicsDeleted();
    m_impl->links.imageChanged();
    m_impl->client.retryNow();
}

void ShareStateParts::roleChanged(const TopicPartition& tp, bool leads, LeaderEpoch epoch) {
    if (tp.topic != share::kStateTopic)
        return;
    if (leads)
        m_impl->coordinator.elected(tp.partition, epoch);
    else
        m_impl->coordinator.resigned(tp.partition);
}

void ShareStateParts::shutdown() {
    m_impl->client.shutdown();
    m_impl->coordinator.shutdown();
}

} // namespace broker::node
