// Brokers that lead far more partitions than the others, although other replicas could lead them.
#include "models/maintenance/elect_leaders.h"
#include "models/review/text.h"
#include "models/review/topic_storage.h"

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

/// Who leads the partitions of one topic.
struct TopicLeaders {
    const client::TopicState* state = nullptr;
    QMap<int, int> led = {}; ///< The number of partitions, by broker.

    /// Returns -1 unless one broker leads all of several partitions.
    [[nodiscard]] int soleLeader() const {
        constexpr qsizetype kPartitionsMin = 3;
        const auto& partitions = state->partitions;
        const int first = partitions.first().leader;
        return partitions.size() >= kPartitionsMin && led.value(first) == partitions.size() ? first : -1;
    }
};

/// Who leads the topics that matter.
struct Leadership {
    QList<TopicLeaders> topics = {};
    QMap<int, int> led = {}; ///< It has an entry for each broker that is up.
    int partitions = 0;

    [[nodiscard]] double share() const { return partitions / static_cast<double>(led.size()); }
    [[nodiscard]] bool isCrowded(int broker) const {
        constexpr double kFactor = 1.5;
        constexpr int kExcessMin = 5;
        return led.value(broker) >= std::max(kFactor * share(), share() + kExcessMin);
    }
    [[nodiscard]] bool isSkewed(const TopicLeaders& topic, int broker) const {
        return isCrowded(broker) || topic.soleLeader() == broker;
    }
};

/// While a replica is behind or moving, the leaders are not where they will stay.
bool hasChoiceOfLeaders(const Facts& facts, const client::TopicState& topic) {
    return std::ranges::all_of(topic.partitions, [&](const client::PartitionState& each) {
        return each.leader >= 0 && each.replicas.size() > 1 && each.inSync.size() == each.replicas.size() &&
               !facts.moves->contains({topic.name, each.partition});
    });
}

Leadership leadershipOf(const Facts& facts) {
    Leadership all;
    for (const auto& broker : facts.metadata.brokers)
        all.led.insert(broker.id, 0);
    for (const auto& topic : storedTopics(facts)) {
        qint64 bytes = 0;
        for (const auto& [partition, log] : topic.logs)
            bytes += std::max<qint64>(0, log.bytes);
        if (topic.logs.size() < 2 || bytes < kSkewBytesMin || topic.isIdle(facts.nowMs) ||
            !hasChoiceOfLeaders(facts, *topic.state))
            continue;
        auto& leaders = all.topics.emplaceBack(TopicLeaders{topic.state});
        for (const auto& partition : topic.state->partitions) {
            ++leaders.led[partition.leader];
            ++all.led[partition.leader];
            ++all.partitions;
        }
    }
    return all;
}

/// Takes partitions from the brokers that lead too many.
class LeaderSpreader {
public:
    explicit LeaderSpreader(const Leadership& before)
        : m_after(before) {
        // Where the preferred replicas are spread well, an election is enough.
        handOverAll(before, Candidates::Preferred);
        handOverAll(before, Candidates::All);
    }
    [[nodiscard]] const Leadership& after() const { return m_after; }
    [[nodiscard]] const maintenance::ElectLeaders& election() const { return m_election; }

private:
    enum class Candidates { Preferred, All };

    void handOverAll(const Leadership& before, Candidates candidates) {
        for (qsizetype i = 0; i < before.topics.size(); ++i) {
            auto& topic = m_after.topics[i];
            for (const auto& each : topic.state->partitions)
                if (before.isSkewed(before.topics[i], each.leader) &&
                    !m_handedOver.contains({topic.state->name, each.partition}))
                    handOver(topic, each, bestLeader(topic, each, candidates));
        }
    }

    /// Returns the present leader unless another one evens out the topic, or the cluster at no cost to the topic.
    [[nodiscard]] int bestLeader(const TopicLeaders& topic, const client::PartitionState& each,
                                 Candidates candidates) const {
        const auto ids = candidates == Candidates::All ? each.replicas : QList{each.leader, each.replicas.first()};
        return std::ranges::min(ids, {}, [&](int id) {
            const int own = id == each.leader ? 1 : 0;
            return std::tuple(topic.led.value(id) - own, m_after.led.value(id) - own, -own);
        });
    }

    void handOver(TopicLeaders& topic, const client::PartitionState& each, int to) {
        if (to == each.leader)
            return;
        --topic.led[each.leader];
        ++topic.led[to];
        --m_after.led[each.leader];
        ++m_after.led[to];
        const client::TopicPartition partition{topic.state->name, each.partition};
        m_handedOver.insert(partition);
        m_election.partitions.append(partition);
        if (auto replicas = each.replicas; replicas.first() != to) {
            replicas.move(replicas.indexOf(to), 0);
            m_election.orders.insert(partition, replicas);
        }
    }

    Leadership m_after;
    QSet<client::TopicPartition> m_handedOver;
    maintenance::ElectLeaders m_election;
};

/// Returns -1 unless a broker is crowded, and other replicas can take a good part of its excess.
int mostCrowdedBroker(const Leadership& before, const Leadership& after) {
    const int broker = std::ranges::max(before.led.keys(), {}, [&before](int id) { return before.led.value(id); });
    const int relief = before.led.value(broker) - after.led.value(broker);
    return before.isCrowded(broker) && 3 * relief >= before.led.value(broker) - before.share() ? broker : -1;
}

/// Fills in the subjects and the sentence. It leaves them empty if nothing is skewed.
void wordSkewedLeaders(Finding& finding, const Leadership& before, int crowded) {
    QMap<int, QString> brokers;
    QStringList topics;
    for (const auto& topic : before.topics) {
        if (const int broker = topic.soleLeader(); broker >= 0) {
            brokers.insert(broker, brokerSubject(broker));
            topics.append(topic.state->name);
        }
    }
    if (crowded >= 0) {
        brokers.insert(crowded, brokerSubject(crowded));
        finding.sentence = Text::tr("Broker %1 leads %2 of the %3 partitions of the larger topics.")
                               .arg(QString::number(crowded), format::count(before.led.value(crowded)),
                                    format::count(before.partitions));
    } else if (topics.size() == 1) {
        finding.sentence =
            Text::tr("Broker %1 leads all partitions of %2.").arg(brokers.firstKey()).arg(topics.first());
    } else if (!topics.isEmpty()) {
        finding.sentence =
            Text::tr("In %Ln topic(s), one broker leads all partitions.", nullptr, static_cast<int>(topics.size()));
    }
    topics.sort();
    finding.subjects = brokers.values() + topics;
}

Result<Checked> checkSkewedLeaders(const Facts& facts) {
    if (!facts.directories || !facts.topicSettings)
        return std::unexpected(facts.directories ? facts.topicSettings.error() : facts.directories.error());
    if (!facts.moves)
        return std::unexpected(facts.moves.error());
    Checked checked{{}, directoryCompleteness(facts)};
    const Leadership before = leadershipOf(facts);
    const LeaderSpreader spreader(before);
    if (spreader.election().partitions.isEmpty())
        return checked;
    Finding finding;
    wordSkewedLeaders(finding, before, mostCrowdedBroker(before, spreader.after()));
    if (finding.subjects.isEmpty())
        return checked;
    finding.evidence = {Text::tr("A leader serves the producers and consumers of its partition. Other replicas are in "
                                 "sync and could lead."),
                        {{{u"broker"_s, Text::tr("Broker")},
                          {u"leads"_s, Text::tr("Leads"), true},
                          {u"after"_s, Text::tr("After the fix"), true}}}};
    for (const auto& [id, led] : before.led.asKeyValueRange())
        finding.evidence.table.rows.append(
            {QString::number(id),
             {{Text::tr("Broker %1").arg(id)}, countCell(led), countCell(spreader.after().led.value(id))}});
    finding.fix = {Text::tr("Let other replicas lead %Ln partition(s). No data is copied.", nullptr,
                            static_cast<int>(spreader.election().partitions.size())),
                   Text::tr("Change leaders"), spreader.election()};
    checked.findings.append(finding);
    return checked;
}

} // namespace

Check leaderCheck() {
    return {u"skewed-leaders"_s, Area::Disks, Text::tr("skewed leaders"), checkSkewedLeaders};
}

} // namespace models::review
