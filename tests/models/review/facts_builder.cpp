#include "tests/models/review/facts_builder.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

Settings defaultTopicSettings(int replicas) {
    const QMap<QString, QString> values = {{u"cleanup.policy"_s, u"delete"_s},
                                           {u"compression.type"_s, u"producer"_s},
                                           {u"delete.retention.ms"_s, u"86400000"_s},
                                           {u"max.compaction.lag.ms"_s, u"9223372036854775807"_s},
                                           {u"message.timestamp.type"_s, u"CreateTime"_s},
                                           {u"min.cleanable.dirty.ratio"_s, u"0.5"_s},
                                           {u"min.compaction.lag.ms"_s, u"0"_s},
                                           {u"min.insync.replicas"_s, replicas >= 3 ? u"2"_s : u"1"_s},
                                           {u"remote.storage.enable"_s, u"false"_s},
                                           {u"retention.bytes"_s, u"-1"_s},
                                           {u"retention.ms"_s, u"604800000"_s},
                                           {u"segment.bytes"_s, u"1073741824"_s},
                                           {u"segment.jitter.ms"_s, u"0"_s},
                                           {u"segment.ms"_s, u"604800000"_s},
                                           {u"unclean.leader.election.enable"_s, u"false"_s}};
    Settings settings;
    for (const auto& [name, value] : values.asKeyValueRange())
        settings.entries.insert(name, {name, value, client::ConfigSource::Default, true, false, false, {}});
    return settings;
}

} // namespace

FactsBuilder::FactsBuilder(int brokers) {
    constexpr qint64 kDiskBytes = 1'000'000'000'000;
    facts.nowMs = kTestNowMs;
    facts.quorum.emplace();
    facts.brokerSettings.emplace();
    facts.directories.emplace();
    facts.moves.emplace();
    facts.topicSettings.emplace();
    facts.groups.emplace();
    facts.acls.emplace();
    facts.users.emplace();
    for (int id = 1; id <= brokers; ++id) {
        facts.metadata.brokers.append({id, u"localhost"_s, 9090 + id, {}});
        facts.quorum->append({id, true, id == 1, 0, 0, {}});
        facts.brokerSettings->insert(id, {});
        facts.directories->insert(id, {{u"/data"_s, false, kDiskBytes, kDiskBytes, {}}});
    }
    facts.registeredBrokers = facts.metadata.brokers;
    setOnBrokers(u"allow.everyone.if.no.acl.found"_s, u"false"_s);
}

FactsBuilder& FactsBuilder::topic(const QString& name, int partitions, int replicas) {
    client::TopicState state{name, {}, name.startsWith(u"__"), {}, {}};
    for (int number = 0; number < partitions; ++number) {
        QList<int> ids;
        for (int replica = 0; replica < replicas; ++replica)
            ids.append(static_cast<int>((number + replica) % facts.metadata.brokers.size()) + 1);
        state.partitions.append({number, ids.first(), ids, ids});
    }
    auto& topics = facts.metadata.topics;
    topics.insert(std::ranges::lower_bound(topics, name, {}, &client::TopicState::name), state);
    facts.topicSettings->insert(name, defaultTopicSettings(replicas));
    for (int number = 0; number < partitions; ++number)
        log({name, number}, {.start = 0, .end = 0, .bytes = 0});
    return *this;
}

FactsBuilder& FactsBuilder::set(const QString& topic, const QString& name, const QString& value) {
    (*facts.topicSettings)[topic].entries[name] = {name, value, client::ConfigSource::Topic, false, false, false, {}};
    return *this;
}

FactsBuilder& FactsBuilder::setOnBrokers(const QString& name, const QString& value) {
    for (auto& settings : *facts.brokerSettings)
        settings.entries[name] = {name, value, client::ConfigSource::StaticBroker, true, true, false, {}};
    return *this;
}

FactsBuilder& FactsBuilder::log(const client::TopicPartition& partition, const PartitionLog& log) {
    facts.logs[partition] = log;
    const qint64 bytes = std::max<qint64>(log.bytes, 0);
    for (const int broker : std::as_const(this->partition(partition).replicas)) {
        auto& directory = (*facts.directories)[broker].first();
        directory.usableBytes -= bytes - directory.replicas.value(partition).bytes;
        directory.replicas[partition] = {bytes, false};
    }
    return *this;
}

GroupFacts& FactsBuilder::group(const QString& id, const QMap<client::TopicPartition, qint64>& commits, int members) {
    GroupFacts added{.listing = {id, members > 0 ? u"Stable"_s : u"Empty"_s, u"classic"_s, false}, .commits = commits};
    for (int member = 0; member < members; ++member)
        added.members.append({u"member-%1"_s.arg(member),
                              {},
                              id,
                              u"/127.0.0.1"_s,
                              member == 0 ? commits.keys() : QList<client::TopicPartition>()});
    return facts.groups->emplaceBack(added);
}

client::PartitionState& FactsBuilder::partition(const client::TopicPartition& partition) {
    const auto topic = std::ranges::lower_bound(facts.metadata.topics, partition.topic, {}, &client::TopicState::name);
    return topic->partitions[partition.partition];
}

QList<Finding> FactsBuilder::findings(const QString& kind) const {
    auto found = review(facts).findings;
    found.removeIf([&kind](const Finding& finding) { return !kind.isEmpty() && finding.kind != kind; });
    return found;
}

} // namespace models::review
