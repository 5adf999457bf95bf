// Faults of leaders, groups and transactions, and --like-kafka. The supervisor asks:
//
//   "act"     {"words"}               {"done": false} unless this broker is responsible, else {"done": true, "text"}
//   "locate"  {"topic", "partition"}  {"leader", "replicas", "isr"}; the leader adds "endOffset" and "highWatermark"
//   "survey"                          {"partitions", "groups", "quorumLeader"}: users' topics, and this broker's groups
//   "groups"  {"topics"}              this broker's share of the call of that name in control/README.md
//   "names"   {"name"}                {"groups", "transactionalIds", "complete"}: what this broker coordinates. Long
//                                     lists are cut short, but keep "name".
//   "abort-transactions"  {"producers"}   {"done"}: aborts what these producer IDs have left open, up to the given
//   epochs

#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/lab/active_rules.h"
#include "embedded-broker/lab/cluster_faults_verbs.h"
#include "embedded-broker/metadata/quorum_controller.h"
#include "embedded-broker/replication/replica_manager.h"
#include "embedded-broker/transactions/transaction_coordinator.h"

#include <set>

namespace broker::lab {
namespace {

constexpr std::size_t kSurveyedMax = 1000;

class ClusterFaults final : public Part {
public:
    explicit ClusterFaults(const PartContext& context)
        : m_rules(context.rules)
        , m_broker(context.broker)
        , m_peers(context.broker.peers)
        , m_verbs(context) {
        context.supervisor.on("act", [this](const Json& body, const Reply& reply) {
            const auto rule = faults::parseRule(body.at("words").get<std::vector<std::string>>());
            if (!rule)
                return reply(std::unexpected(rule.error()));
            m_verbs.act(*rule, reply);
        });
        context.supervisor.on("locate", [this](const Json& body, const Reply& reply) {
            reply(locate({body.at("topic").get<std::string>(), body.at("partition").get<PartitionIndex>()}));
        });
        context.supervisor.on("survey", [this](const Json&, const Reply& reply) { reply(survey()); });
        context.supervisor.on("groups", [this](const Json& body, const Reply& reply) {
            reply(groupsReading(body.at("topics").get<std::set<std::string>>()));
        });
        context.supervisor.on("names", [this](const Json& body, const Reply& reply) {
            reply(names(body.at("name").get<std::string>()));
        });
        context.supervisor.on("abort-transactions", [this](const Json& body, const Reply& reply) {
            reply(Json{{"done", abortTransactionsOf(body.at("producers").get<std::map<ProducerId, ProducerEpoch>>())}});
        });
        m_rules.onChange([this] {
            setLikeKafka(m_rules.likeKafka());
            setLoading(std::ranges::any_of(m_rules.all(),
                                           [](const auto& rule) { return rule->verb == faults::Verb::Loading; }));
        });
    }
    ~ClusterFaults() override { setLoading(false); }
    ClusterFaults(const ClusterFaults&) = delete;
    ClusterFaults& operator=(const ClusterFaults&) = delete;

private:
    void setLikeKafka(bool on) {
        m_broker.likeKafka = on;
        m_broker.peers = on ? nullptr : m_peers; // Kafka names a dead broker to clients until it is fenced.
        if (m_broker.controller != nullptr)
            m_broker.controller->setLikeKafka(on);
        if (m_broker.groups != nullptr)
            m_broker.groups->setLikeKafka(on);
        if (m_broker.transactions != nullptr)
            m_broker.transactions->setLikeKafka(on);
    }

    void setLoading(bool any) {
        if (m_broker.groups == nullptr || m_broker.transactions == nullptr)
            return;
        if (!any) {
            m_broker.groups->setSeemsLoading({});
            return m_broker.transactions->setSeemsLoading({});
        }
        m_broker.groups->setSeemsLoading([this](const std::string& group, std::string_view clientId) {
            return !faults::isSamsaClient(clientId) && hitsLoading(group);
        });
        m_broker.transactions->setSeemsLoading([this](const std::string& id) { return hitsLoading(id); });
    }

    bool hitsLoading(const std::string& name) {
        const auto found = std::ranges::find_if(m_rules.all(), [&name](const auto& rule) {
            return rule->verb == faults::Verb::Loading && rule->name == name;
        });
        if (found == m_rules.all().end())
            return false;
        m_rules.countHits((*found)->id);
        return true;
    }

    /// Returns whether none was open. A successor with the same transactional ID has a higher epoch, so it is spared.
    bool abortTransactionsOf(const std::map<ProducerId, ProducerEpoch>& producers) {
        if (m_broker.transactions == nullptr)
            return false;
        const auto listing = m_broker.transactions->list();
        bool isDone = listing.error == transactions::TransactionError::None;
        for (const auto& [id, transaction] : listing.transactions) {
            const auto last = producers.find(transaction.producer.id);
            if (transaction.state != transactions::State::Ongoing || last == producers.end() ||
                last->second < transaction.producer.epoch)
                continue;
            isDone = false;
            m_broker.transactions->timeOut(id, [](transactions::TransactionError) {});
        }
        return isDone;
    }

    static Json placeOf(const metadata::PartitionState& state) {
        return {{"leader", state.leader}, {"replicas", state.replicas}, {"isr", state.isr}};
    }

    [[nodiscard]] Result<Json> locate(const TopicPartition& partition) const {
        const auto* state = m_broker.image->partition(partition.topic, partition.partition);
        if (state == nullptr)
            return std::unexpected(unknownPartition(*m_broker.image, partition));
        Json place = placeOf(*state);
        if (const auto replica = m_broker.replicas ? m_broker.replicas->find(partition) : nullptr;
            replica && replica->isLeader()) {
            place["endOffset"] = replica->log().logEndOffset();
            place["highWatermark"] = replica->highWatermark();
        }
        return place;
    }

    [[nodiscard]] int minIsrOf(const std::string& topic) const {
        const std::string key = "min.insync.replicas";
        auto value = m_broker.image->topicConfig(topic, key);
        if (const auto& cluster = m_broker.image->config(metadata::ResourceType::Broker, "");
            !value && cluster.contains(key))
            value = cluster.at(key);
        return value ? std::atoi(value->c_str()) : m_broker.settings.minInsyncReplicas;
    }

    [[nodiscard]] Json survey() const {
        Json partitions = Json::array();
        for (const auto& [name, topic] : m_broker.image->topics()) {
            if (name.starts_with("__") || name == "_schemas")
                continue;
            for (std::size_t i = 0; i < topic->partitions.size() && partitions.size() < kSurveyedMax; ++i) {
                Json& place = partitions.emplace_back(placeOf(*topic->partitions[i]));
                place["topic"] = name;
                place["partition"] = i;
                place["minIsr"] = std::min<std::int64_t>(minIsrOf(name), std::ssize(topic->partitions[i]->replicas));
            }
        }
        Json coordinated = Json::array();
        if (m_broker.groups != nullptr) {
            for (const auto listing = m_broker.groups->list(); const auto& group : listing.groups) {
                if (coordinated.size() == kSurveyedMax)
                    break;
                const auto members = m_broker.groups->members(group.groupId);
                coordinated.push_back({{"group", group.groupId},
                                       {"state", toString(group.state)},
                                       {"members", members ? members->size() : 0}});
            }
        }
        return {{"partitions", partitions}, {"groups", coordinated}, {"quorumLeader", m_broker.activeController()}};
    }

    /// By retention, deletion or compaction, as far as this broker's replicas show.
    [[nodiscard]] bool mayHaveLostMessages(const std::string& topic) const {
        for (PartitionIndex index = 0; index < std::ssize(m_broker.image->topic(topic)->partitions); ++index)
            if (const auto replica = m_broker.replicas ? m_broker.replicas->find({topic, index}) : nullptr;
                replica && (replica->log().logStartOffset() > 0 || replica->log().mayHaveGaps()))
                return true;
        return false;
    }

    [[nodiscard]] Json groupsReading(std::set<std::string> topics) const {
        std::erase_if(topics, [this](const std::string& topic) { return m_broker.image->topic(topic) == nullptr; });
        Json answer{{"topics", topics}, {"trimmed", Json::array()}, {"groups", Json::object()}};
        for (const auto& topic : topics)
            if (mayHaveLostMessages(topic))
                answer["trimmed"].push_back(topic);
        if (m_broker.groups == nullptr)
            return answer;
        for (const auto listing = m_broker.groups->list(); const auto& group : listing.groups) {
            Json& entry = answer["groups"][group.groupId];
            entry = {{"state", toString(group.state)}, {"clients", Json::array()}, {"offsets", Json::array()}};
            if (const auto members = m_broker.groups->members(group.groupId))
                for (const auto& member : *members)
                    entry["clients"].push_back(member.clientId);
            if (topics.empty())
                continue;
            const auto fetched = m_broker.groups->fetchOffsets(group.groupId);
            for (const auto& [place, commit] : fetched.offsets)
                entry["offsets"].push_back({place.topic, place.partition, commit.offset});
        }
        return answer;
    }

    [[nodiscard]] Json names(const std::string& wanted) const {
        Json answer{{"groups", Json::array()}, {"transactionalIds", Json::array()}, {"complete", true}};
        if (m_broker.groups == nullptr || m_broker.transactions == nullptr)
            return answer;
        const auto add = [&wanted](Json& list, const std::string& name) {
            if (list.size() < kSurveyedMax || name == wanted)
                list.push_back(name);
        };
        const auto groupListing = m_broker.groups->list();
        for (const auto& group : groupListing.groups)
            add(answer["groups"], group.groupId);
        const auto producerListing = m_broker.transactions->list();
        for (const auto& producer : producerListing.transactions)
            add(answer["transactionalIds"], producer.transactionalId);
        answer["complete"] = groupListing.error == groups::GroupError::None &&
                             producerListing.error == transactions::TransactionError::None;
        return answer;
    }

    ActiveRules& m_rules;
    handlers::BrokerContext& m_broker;
    handlers::PeerFacts* m_peers;
    ClusterVerbs m_verbs;
};

} // namespace

std::unique_ptr<Part> makeClusterFaults(const PartContext& context) {
    return std::make_unique<ClusterFaults>(context);
}

} // namespace broker::lab
