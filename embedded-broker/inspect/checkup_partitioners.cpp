// The rule mixed-partitioners. One key in two partitions proves nothing, because an application may choose partitions
// itself. So a hash function must explain all keys of a connection, and enough of them to rule out chance.
#include "embedded-broker/inspect/checkup_context.h"
#include "embedded-broker/inspect/wording.h"

#include <cmath>
#include <fmt/format.h>
#include <unordered_map>

namespace broker::inspect {

namespace {

constexpr std::size_t kKeysPerTopicMax = 5000; ///< Further keys only help to tell the partitioner.
constexpr std::size_t kPlacedKeysMax = 200'000;
constexpr std::size_t kKeyWritersMax = 50'000;
constexpr std::size_t kConflictsMax = 200;
constexpr double kOddsAgainstChance = 1000;
/// Clients may place keys by the old partition count until they refresh their metadata.
constexpr WallMs kMetadataAgeMs = 300'000;

std::string_view hashName(unsigned partitioner) {
    return partitioner == kMurmur2 ? "murmur2" : partitioner == kCrc32 ? "CRC32" : "FNV-1a";
}

class PartitionerRules final : public CheckupRules {
public:
    explicit PartitionerRules(CheckupContext& context)
        : m_context(context) {}

    void observe(const ObservedClient& client, const Observation& seen) override {
        if (seen.kind != Observation::Kind::Stored)
            return;
        auto& topic = m_topics[seen.partition.topic];
        if (seen.partitionCount > topic.partitionCount) {
            const bool grew = topic.partitionCount > 0;
            clear(seen.partition.topic, topic);
            topic.partitionCount = seen.partitionCount;
            topic.trustedFromMs = grew ? seen.atMs + kMetadataAgeMs : 0;
        }
        if (seen.keys.empty() || seen.partitionCount != topic.partitionCount || seen.atMs < topic.trustedFromMs)
            return;
        if (!topic.writers.contains(seen.connection) && !m_context.hasRoom(m_writerCount, kKeyWritersMax, seen.atMs))
            return;
        const auto [found, isNew] = topic.writers.try_emplace(seen.connection);
        m_writerCount += isNew ? 1 : 0;
        KeyWriter& writer = found->second;
        writer.client = &client;
        for (const auto& [key, partitioners] : seen.keys) {
            writer.partitioners &= partitioners;
            if (writer.keys.size() < 16)
                writer.keys.insert(key);
            const Placement here{&writer, seen.partition.partition, seen.from, seen.atMs};
            const auto first = topic.keys.find(key);
            if (first == topic.keys.end()) {
                if (topic.keys.size() < kKeysPerTopicMax && m_keyCount < kPlacedKeysMax) {
                    topic.keys.emplace(key, here);
                    ++m_keyCount;
                }
            } else if (first->second.partition == here.partition) {
                m_hasAgreement = true;
            } else if (first->second.writer->partitioners != 0 && writer.partitioners != 0 &&
                       topic.conflicts.size() < kConflictsMax) {
                topic.conflicts.try_emplace(key, first->second, here);
            }
        }
    }

    void forgetOffsets(const std::optional<std::string>& only) override {
        for (auto& [name, topic] : m_topics) {
            if (only && name != *only)
                continue;
            clear(name, topic);
            if (topic.settled)
                outdateEvidence(topic.settled->evidence, only);
        }
    }

    void report(std::vector<Finding>& findings) override {
        for (const auto& [name, topic] : m_topics)
            if (const auto finding = topic.settled ? topic.settled : judge(name, topic))
                findings.push_back(*finding);
        if (m_hasAgreement)
            findings.push_back({.rule = "mixed-partitioners",
                                .title = "No topic is written with two partitioners",
                                .detail = "No key that was sampled was moved by a different hash function."});
    }

private:
    /// One connection that writes to a topic.
    struct KeyWriter {
        const ObservedClient* client = nullptr;
        unsigned partitioners = kMurmur2 | kCrc32 | kFnv1a; ///< Those that explain all of its keys.
        std::set<std::uint64_t> keys;
    };
    struct Placement {
        const KeyWriter* writer = nullptr;
        PartitionIndex partition = 0;
        Offset offset = 0;
        WallMs atMs = 0;
    };
    struct KeyedTopic {
        std::int32_t partitionCount = 0;
        WallMs trustedFromMs = 0;
        std::map<std::uint64_t, KeyWriter> writers;
        std::unordered_map<std::uint64_t, Placement> keys;
        std::map<std::uint64_t, std::pair<Placement, Placement>> conflicts;
        std::optional<Finding> settled; ///< What was found before the rest was cleared.
    };

    void clear(const std::string& name, KeyedTopic& topic) {
        auto settled = topic.settled ? topic.settled : judge(name, topic);
        m_keyCount -= topic.keys.size();
        m_writerCount -= topic.writers.size();
        topic = {};
        if (settled && settled->level == Level::Error)
            topic.settled = std::move(settled);
    }

    /// What the connections with one client ID have shown.
    struct Habits {
        std::map<unsigned, std::set<std::uint64_t>> keysByPartitioner;
        bool choosesPartitions = false;
    };

    static std::optional<Finding> judge(const std::string& name, const KeyedTopic& topic) {
        if (topic.conflicts.empty())
            return std::nullopt;
        std::map<std::string, Habits> habits;
        for (const auto& [connection, writer] : topic.writers) {
            auto& own = habits[writer.client->info.name];
            own.choosesPartitions = own.choosesPartitions || writer.partitioners == 0;
            for (const unsigned partitioner : {kMurmur2, kCrc32, kFnv1a})
                if ((writer.partitioners & partitioner) != 0)
                    own.keysByPartitioner[partitioner].insert(writer.keys.begin(), writer.keys.end());
        }
        // Returns the partitioner that explains the most keys of the client, and whether those are enough.
        const auto partitionerOf = [&](const Placement& placement) -> std::pair<unsigned, bool> {
            const auto& own = habits.at(placement.writer->client->info.name);
            unsigned best = 0;
            std::size_t most = 0;
            for (const auto& [partitioner, keys] : own.keysByPartitioner) {
                if ((placement.writer->partitioners & partitioner) != 0 && keys.size() > most) {
                    best = partitioner;
                    most = keys.size();
                }
            }
            return {own.choosesPartitions ? 0 : best,
                    std::pow(topic.partitionCount, static_cast<double>(most)) >= kOddsAgainstChance};
        };
        std::optional<Finding> result;
        for (const auto& [key, conflict] : topic.conflicts) {
            const auto [one, oneIsSure] = partitionerOf(conflict.first);
            const auto [other, otherIsSure] = partitionerOf(conflict.second);
            if (one == 0 || other == 0)
                continue;
            const Level level = oneIsSure && otherIsSure ? Level::Error : Level::Unknown;
            if (!result || level < result->level)
                result = describe(name, level, {conflict.first.writer, one}, {conflict.second.writer, other});
            if (level != result->level)
                continue;
            for (const Placement& placement : {conflict.first, conflict.second})
                addEvidence(result->evidence,
                            {fmt::format("{} put the key with hash {:08x} into partition {}, in the batch at offset {}",
                                         nameOf(placement.writer->client->info), key & 0xffffffffU, placement.partition,
                                         grouped(placement.offset)),
                             placement.atMs,
                             TopicPartition{name, placement.partition},
                             {placement.offset}});
        }
        return result;
    }

    static Finding describe(const std::string& topic, Level level, std::pair<const KeyWriter*, unsigned> one,
                            std::pair<const KeyWriter*, unsigned> other) {
        if (other.second == kMurmur2) // The one that differs from Java's default is asked to change.
            std::swap(one, other);
        const std::string uses =
            fmt::format("{} uses {} and {} uses {}", nameOf(one.first->client->info), hashName(one.second),
                        nameOf(other.first->client->info), hashName(other.second));
        Finding finding = about(
            other.first->client->info, Remedy::Murmur2,
            {.rule = "mixed-partitioners",
             .level = level,
             .title = fmt::format("Producers put the same key into different partitions of {}", topic),
             .detail = level == Level::Error ? uses + ", so the messages of a key lose their order."
                                             : fmt::format("Perhaps {}. There were too few keys to tell.", uses)});
        if (level == Level::Error && one.second != kMurmur2)
            finding.fix += fmt::format("; for {}: {}", nameOf(one.first->client->info),
                                       remedyFor(Remedy::Murmur2, one.first->client->info));
        return finding;
    }

    CheckupContext& m_context;
    std::map<std::string, KeyedTopic> m_topics;
    std::size_t m_keyCount = 0;
    std::size_t m_writerCount = 0;
    bool m_hasAgreement = false;
};

} // namespace

std::unique_ptr<CheckupRules> makePartitionerRules(CheckupContext& context) {
    return std::make_unique<PartitionerRules>(context);
}

} // namespace broker::inspect
